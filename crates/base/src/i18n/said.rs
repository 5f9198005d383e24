//! A translatable message and its arguments, before they are formatted in any language.

/// The name of a catalogue message, with its arguments. `Display` formats it in the current language.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Said {
    name: &'static str,
    args: Vec<(&'static str, Arg)>,
}

/// An argument of a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Arg {
    /// Text that is not translated: a server's name, a user's input, or a key that selects a variant.
    Name(String),
    /// A number, which also selects singular or plural.
    Number(u64),
    /// A duration, in microseconds.
    Time(u64),
    /// A time since the start of the run, in microseconds.
    Moment(u64),
    /// A nested message.
    Said(Said),
    /// Several arguments, formatted as a list.
    All(Vec<Arg>),
}

impl Said {
    /// Creates a message without arguments. Prefer `say!`, which is checked against the catalogue.
    #[must_use]
    pub fn new(name: &'static str) -> Said {
        Said { name, args: Vec::new() }
    }

    /// Adds a named argument.
    pub fn set(&mut self, name: &'static str, arg: Arg) {
        self.args.push((name, arg));
    }

    /// The message's name in the catalogue.
    #[must_use]
    pub fn name(&self) -> &'static str {
        self.name
    }

    /// The message's arguments, with their names.
    #[must_use]
    pub fn args(&self) -> &[(&'static str, Arg)] {
        &self.args
    }

    /// Calls `see` with every [`Arg::Name`] argument, including those of nested messages.
    pub fn each_name(&self, see: &mut dyn FnMut(&str)) {
        self.args.iter().for_each(|(_, arg)| arg.each_name(see));
    }
}

impl Arg {
    fn each_name(&self, see: &mut dyn FnMut(&str)) {
        match self {
            Arg::Name(name) => see(name),
            Arg::Said(said) => said.each_name(see),
            Arg::All(all) => all.iter().for_each(|arg| arg.each_name(see)),
            Arg::Number(_) | Arg::Time(_) | Arg::Moment(_) => {}
        }
    }
}

impl From<String> for Arg {
    fn from(text: String) -> Arg {
        Arg::Name(text)
    }
}

impl From<&str> for Arg {
    fn from(text: &str) -> Arg {
        Arg::Name(text.into())
    }
}

impl From<Said> for Arg {
    fn from(said: Said) -> Arg {
        Arg::Said(said)
    }
}

impl From<u64> for Arg {
    fn from(number: u64) -> Arg {
        Arg::Number(number)
    }
}

impl From<u32> for Arg {
    fn from(number: u32) -> Arg {
        Arg::Number(number.into())
    }
}

impl From<usize> for Arg {
    fn from(number: usize) -> Arg {
        Arg::Number(number as u64)
    }
}

/// Selects the variant `yes` or `no`.
impl From<bool> for Arg {
    fn from(flag: bool) -> Arg {
        Arg::Name(if flag { "yes" } else { "no" }.into())
    }
}

/// Combines several values into one list argument: "S1, S2 and S3".
pub fn all<T: Into<Arg>>(things: impl IntoIterator<Item = T>) -> Arg {
    Arg::All(things.into_iter().map(Into::into).collect())
}

/// Creates a translatable message: `say!("vote-granted", voter, candidate, term = message.term)`. As in a
/// struct literal, `voter` is short for `voter = voter`.
#[doc(hidden)]
#[macro_export]
macro_rules! say {
    (@arg $key:ident) => { $crate::i18n::Arg::from($key) };
    (@arg $key:ident $value:expr) => { $crate::i18n::Arg::from($value) };
    ($name:literal $(, $key:ident $(= $value:expr)?)* $(,)?) => {{
        #[allow(unused_mut)]
        let mut said = $crate::i18n::Said::new($name);
        $(said.set(stringify!($key), $crate::i18n::say!(@arg $key $($value)?));)*
        said
    }};
}

/// Combines several clauses into one argument: "votes, saves and replies".
pub fn clauses(clauses: impl IntoIterator<Item = Said>) -> Arg {
    let mut clauses: Vec<Said> = clauses.into_iter().collect();
    let last = clauses.pop();
    let some = clauses.into_iter().reduce(|some, next| say!("clause-next", some, next));
    match (some, last) {
        (Some(some), Some(last)) => say!("clause-last", some, last).into(),
        (_, last) => all(last),
    }
}

pub use say;

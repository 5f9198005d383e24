//! What is said, in no language yet.

/// A message of the catalogue with its arguments. To be shown, it is written in the language of the page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Said {
    name: &'static str,
    args: Vec<(&'static str, Arg)>,
}

/// An argument of a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Arg {
    /// The same in every language: the name of a server, somebody's own text, a key that a message selects by.
    Name(String),
    /// A number, which also selects singular or plural.
    Number(u64),
    /// How long something takes, in microseconds.
    Time(u64),
    /// A moment of the run, in microseconds from its start.
    Moment(u64),
    /// Another message.
    Said(Said),
    /// Several, as a list.
    All(Vec<Arg>),
}

impl Said {
    /// A message without arguments. `say!` is the way to write this.
    #[must_use]
    pub fn new(name: &'static str) -> Said {
        Said { name, args: Vec::new() }
    }

    /// Gives it an argument.
    pub fn set(&mut self, name: &'static str, arg: Arg) {
        self.args.push((name, arg));
    }

    /// Its name in the catalogue.
    #[must_use]
    pub fn name(&self) -> &'static str {
        self.name
    }

    /// Its arguments by name.
    #[must_use]
    pub fn args(&self) -> &[(&'static str, Arg)] {
        &self.args
    }

    /// Shows every name in it, also those in messages within it.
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

/// Several things as one argument: "S1, S2 and S3".
pub fn all<T: Into<Arg>>(things: impl IntoIterator<Item = T>) -> Arg {
    Arg::All(things.into_iter().map(Into::into).collect())
}

/// A message of the catalogue with its arguments: `say!("vote-granted", voter, candidate, term = message.term)`. A name
/// that stands alone is an argument called like the variable.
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

/// Several clauses as one argument: "does this, does that and does a third thing".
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

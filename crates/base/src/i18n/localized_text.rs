//! A translatable message and its arguments, before they are formatted in any language.

/// The name of a catalogue message, with its arguments. `Display` formats it in the current language.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LocalizedText {
    name: &'static str,
    args: Vec<(&'static str, LocalizedTextArgument)>,
}

/// An argument of a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LocalizedTextArgument {
    /// Text that is not translated: a server's name, a user's input, or a key that selects a variant.
    Name(String),
    /// A number, which also selects singular or plural.
    Number(u64),
    /// A duration, in microseconds.
    Time(u64),
    /// A time since the start of the run, in microseconds.
    Moment(u64),
    /// A nested message.
    Said(LocalizedText),
    /// Several arguments, formatted as a list.
    All(Vec<LocalizedTextArgument>),
}

impl LocalizedText {
    /// Creates a message without arguments. Prefer `say!`, which is checked against the catalogue.
    #[must_use]
    pub fn new(name: &'static str) -> LocalizedText {
        LocalizedText { name, args: Vec::new() }
    }

    /// Adds a named argument.
    pub fn set(&mut self, name: &'static str, arg: LocalizedTextArgument) {
        self.args.push((name, arg));
    }

    /// The message's name in the catalogue.
    #[must_use]
    pub fn name(&self) -> &'static str {
        self.name
    }

    /// The message's arguments, with their names.
    #[must_use]
    pub fn args(&self) -> &[(&'static str, LocalizedTextArgument)] {
        &self.args
    }

    /// Calls `see` with every [`LocalizedTextArgument::Name`] argument, including those of nested messages.
    pub fn each_name(&self, see: &mut dyn FnMut(&str)) {
        self.args.iter().for_each(|(_, arg)| arg.each_name(see));
    }
}

impl LocalizedTextArgument {
    fn each_name(&self, see: &mut dyn FnMut(&str)) {
        match self {
            LocalizedTextArgument::Name(name) => see(name),
            LocalizedTextArgument::Said(text) => text.each_name(see),
            LocalizedTextArgument::All(all) => all.iter().for_each(|arg| arg.each_name(see)),
            LocalizedTextArgument::Number(_)
            | LocalizedTextArgument::Time(_)
            | LocalizedTextArgument::Moment(_) => {}
        }
    }
}

impl From<String> for LocalizedTextArgument {
    fn from(text: String) -> LocalizedTextArgument {
        LocalizedTextArgument::Name(text)
    }
}

impl From<&str> for LocalizedTextArgument {
    fn from(text: &str) -> LocalizedTextArgument {
        LocalizedTextArgument::Name(text.into())
    }
}

impl From<LocalizedText> for LocalizedTextArgument {
    fn from(text: LocalizedText) -> LocalizedTextArgument {
        LocalizedTextArgument::Said(text)
    }
}

impl From<u64> for LocalizedTextArgument {
    fn from(number: u64) -> LocalizedTextArgument {
        LocalizedTextArgument::Number(number)
    }
}

impl From<u32> for LocalizedTextArgument {
    fn from(number: u32) -> LocalizedTextArgument {
        LocalizedTextArgument::Number(number.into())
    }
}

impl From<usize> for LocalizedTextArgument {
    fn from(number: usize) -> LocalizedTextArgument {
        LocalizedTextArgument::Number(number as u64)
    }
}

/// Selects the variant `yes` or `no`.
impl From<bool> for LocalizedTextArgument {
    fn from(flag: bool) -> LocalizedTextArgument {
        LocalizedTextArgument::Name(if flag { "yes" } else { "no" }.into())
    }
}

/// Combines several values into one list argument: "S1, S2 and S3".
pub fn all<T: Into<LocalizedTextArgument>>(things: impl IntoIterator<Item = T>) -> LocalizedTextArgument {
    LocalizedTextArgument::All(things.into_iter().map(Into::into).collect())
}

/// Creates a translatable message: `say!("vote-granted", voter, candidate, term = message.term)`. As in a
/// struct literal, `voter` is short for `voter = voter`.
#[macro_export]
macro_rules! say {
    (@arg $key:ident) => { $crate::i18n::LocalizedTextArgument::from($key) };
    (@arg $key:ident $value:expr) => { $crate::i18n::LocalizedTextArgument::from($value) };
    ($name:literal $(, $key:ident $(= $value:expr)?)* $(,)?) => {{
        #[allow(unused_mut)]
        let mut text = $crate::i18n::LocalizedText::new($name);
        $(text.set(stringify!($key), $crate::i18n::say!(@arg $key $($value)?));)*
        text
    }};
}

/// Combines several clauses into one argument: "votes, saves and replies".
pub fn clauses(clauses: impl IntoIterator<Item = LocalizedText>) -> LocalizedTextArgument {
    let mut clauses: Vec<LocalizedText> = clauses.into_iter().collect();
    let last = clauses.pop();
    let some = clauses.into_iter().reduce(|some, next| say!("clause-next", some, next));
    match (some, last) {
        (Some(some), Some(last)) => say!("clause-last", some, last).into(),
        (_, last) => all(last),
    }
}

pub use say;

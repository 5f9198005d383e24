//! A translatable message and its arguments, before they are formatted in any language.

/// The name of a catalogue message, with its arguments. `Display` formats it in the current language.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LocalizedText {
    name: &'static str,
    args: Vec<(&'static str, TextArgument)>,
}

/// An argument of a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TextArgument {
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
    All(Vec<TextArgument>),
}

impl LocalizedText {
    /// Creates a message without arguments. Prefer `say!`, which is checked against the catalogue.
    #[must_use]
    pub fn new(name: &'static str) -> LocalizedText {
        LocalizedText { name, args: Vec::new() }
    }

    /// Adds a named argument.
    pub fn set(&mut self, name: &'static str, arg: TextArgument) {
        self.args.push((name, arg));
    }

    /// The message's name in the catalogue.
    #[must_use]
    pub fn name(&self) -> &'static str {
        self.name
    }

    /// The message's arguments, with their names.
    #[must_use]
    pub fn args(&self) -> &[(&'static str, TextArgument)] {
        &self.args
    }

    /// Calls `see` with every [`TextArgument::Name`] argument, including those of nested messages.
    pub fn each_name(&self, see: &mut dyn FnMut(&str)) {
        self.args.iter().for_each(|(_, arg)| arg.each_name(see));
    }
}

impl TextArgument {
    fn each_name(&self, see: &mut dyn FnMut(&str)) {
        match self {
            TextArgument::Name(name) => see(name),
            TextArgument::Said(text) => text.each_name(see),
            TextArgument::All(all) => all.iter().for_each(|arg| arg.each_name(see)),
            TextArgument::Number(_) | TextArgument::Time(_) | TextArgument::Moment(_) => {}
        }
    }
}

impl From<String> for TextArgument {
    fn from(text: String) -> TextArgument {
        TextArgument::Name(text)
    }
}

impl From<&str> for TextArgument {
    fn from(text: &str) -> TextArgument {
        TextArgument::Name(text.into())
    }
}

impl From<LocalizedText> for TextArgument {
    fn from(text: LocalizedText) -> TextArgument {
        TextArgument::Said(text)
    }
}

impl From<u64> for TextArgument {
    fn from(number: u64) -> TextArgument {
        TextArgument::Number(number)
    }
}

impl From<u32> for TextArgument {
    fn from(number: u32) -> TextArgument {
        TextArgument::Number(number.into())
    }
}

impl From<usize> for TextArgument {
    fn from(number: usize) -> TextArgument {
        TextArgument::Number(number as u64)
    }
}

/// Selects the variant `yes` or `no`.
impl From<bool> for TextArgument {
    fn from(flag: bool) -> TextArgument {
        TextArgument::Name(if flag { "yes" } else { "no" }.into())
    }
}

/// Combines several values into one list argument: "S1, S2 and S3".
pub fn all<T: Into<TextArgument>>(things: impl IntoIterator<Item = T>) -> TextArgument {
    TextArgument::All(things.into_iter().map(Into::into).collect())
}

/// Creates a translatable message: `say!("vote-granted", voter, candidate, term = message.term)`. As in a
/// struct literal, `voter` is short for `voter = voter`.
#[doc(hidden)]
#[macro_export]
macro_rules! say {
    (@arg $key:ident) => { $crate::i18n::TextArgument::from($key) };
    (@arg $key:ident $value:expr) => { $crate::i18n::TextArgument::from($value) };
    ($name:literal $(, $key:ident $(= $value:expr)?)* $(,)?) => {{
        #[allow(unused_mut)]
        let mut text = $crate::i18n::LocalizedText::new($name);
        $(text.set(stringify!($key), $crate::i18n::say!(@arg $key $($value)?));)*
        text
    }};
}

/// Combines several clauses into one argument: "votes, saves and replies".
pub fn clauses(clauses: impl IntoIterator<Item = LocalizedText>) -> TextArgument {
    let mut clauses: Vec<LocalizedText> = clauses.into_iter().collect();
    let last = clauses.pop();
    let some = clauses.into_iter().reduce(|some, next| say!("clause-next", some, next));
    match (some, last) {
        (Some(some), Some(last)) => say!("clause-last", some, last).into(),
        (_, last) => all(last),
    }
}

pub use say;

//! Holds the message catalogues of English and of the current language, and formats their messages.
//!
//! This is our own reader for a subset of Fluent. It stays because a caller's [`NameSpellingStyle`] spells terms for
//! a single message, and capitalises an argument that begins a sentence. `fluent-bundle` fixes the terms for
//! a whole bundle, and formats an argument without knowing its position. A test in `tests/locale` compares
//! the two readers on every message.

use super::localized_text::{LocalizedText, LocalizedTextArgument};
use super::name_style::NameSpellingStyle;
use super::{english_source, value_formatting};
use std::ops::Range;
use std::sync::{LazyLock, PoisonError, RwLock};

/// The messages of a language, by name.
struct MessageCatalogue {
    /// The language's Fluent files, concatenated.
    text: String,
    /// The byte ranges in `text` of each message's name and pattern, sorted by name.
    ranges: Vec<(Range<usize>, Range<usize>)>,
}

/// The catalogues that this process has loaded.
struct LoadedCatalogues {
    english: MessageCatalogue,
    /// The catalogue of the current language; empty for English.
    translation: MessageCatalogue,
    /// Supplies more English messages when one is missing.
    source: Option<fn() -> Option<String>>,
}

const EMPTY: MessageCatalogue = MessageCatalogue { text: String::new(), ranges: Vec::new() };

static CATALOGUES: LazyLock<RwLock<LoadedCatalogues>> = LazyLock::new(|| {
    let mut english = EMPTY;
    english.add(&english_source::load());
    RwLock::new(LoadedCatalogues { english, translation: EMPTY, source: None })
});

/// Adds the messages of a Fluent file to the English catalogue, replacing any of the same name.
///
/// ```
/// # use wavetank_base::i18n::{self, LocalizedText};
/// i18n::add("page-title = Raft in week 3");
/// assert_eq!(LocalizedText::new("page-title").to_string(), "Raft in week 3");
/// ```
pub fn add(file: &str) {
    update_catalogues(|known| known.english.add(file));
}

/// Switches to the language of this Fluent catalogue. Missing messages fall back to English, so an empty
/// catalogue selects English.
pub fn set_catalogue(catalogue: &str) {
    update_catalogues(|known| {
        known.translation = EMPTY;
        known.translation.add(catalogue);
    });
}

/// Returns the current language's catalogue, which a worker can pass to [`set_catalogue`]. It is empty for English.
#[must_use]
pub fn current_catalogue() -> String {
    read_catalogues(|known| known.translation.text.clone())
}

/// Registers a function that supplies more English messages when one is missing.
pub fn source(more: fn() -> Option<String>) {
    update_catalogues(|known| known.source = Some(more));
}

/// Adds any messages that the function registered with [`source`] returns now.
pub fn load_from_source() {
    if let Some(more) = read_catalogues(|known| known.source).and_then(|source| source()) {
        add(&more);
    }
}

/// Returns the sorted names of all loaded English messages and terms.
#[must_use]
pub fn names() -> Vec<String> {
    read_catalogues(|known| {
        let MessageCatalogue { text, ranges: places } = &known.english;
        places.iter().map(|(name, _)| text[name.clone()].into()).collect()
    })
}

fn pattern_of(name: &str) -> Option<String> {
    super::message_coverage::record_use(name);
    read_catalogues(|known| {
        known.translation.pattern(name).or_else(|| known.english.pattern(name)).map(String::from)
    })
}

fn update_catalogues(change: impl FnOnce(&mut LoadedCatalogues)) {
    change(&mut CATALOGUES.write().unwrap_or_else(PoisonError::into_inner));
}

fn read_catalogues<T>(look: impl FnOnce(&LoadedCatalogues) -> T) -> T {
    look(&CATALOGUES.read().unwrap_or_else(PoisonError::into_inner))
}

impl MessageCatalogue {
    fn add(&mut self, file: &str) {
        let start = self.text.len();
        self.text.push_str(file);
        self.text.push('\n');

        let mut found = locate_messages(&self.text[start..], start);
        // Put newer messages first, since `dedup_by` keeps the first of each name.
        found.reverse();
        found.append(&mut self.ranges);
        let text = &self.text;
        crate::collections::sort_by(&mut found, |one, other| text[one.0.clone()].cmp(&text[other.0.clone()]));
        found.dedup_by(|later, first| text[later.0.clone()] == text[first.0.clone()]);
        self.ranges = found;
    }

    fn pattern(&self, name: &str) -> Option<&str> {
        let at = self.ranges.binary_search_by(|(place, _)| self.text[place.clone()].cmp(name)).ok()?;
        Some(&self.text[self.ranges[at].1.clone()])
    }
}

/// Returns the byte ranges of each message's name and pattern, offset by `start`. A message or term begins in
/// the first column, and continues on lines that begin with a space or a closing brace.
fn locate_messages(file: &str, start: usize) -> Vec<(Range<usize>, Range<usize>)> {
    let mut found: Vec<(Range<usize>, Range<usize>)> = Vec::new();
    let mut at = start;
    for line in file.split_inclusive('\n') {
        let end = at + line.trim_end().len();
        let name = line.find('=').map(|equals| (line[..equals].trim_end(), at + equals + 1));
        match name {
            Some((name, pattern))
                if line.starts_with(|first: char| first.is_ascii_alphabetic() || first == '-') =>
            {
                found.push((at..at + name.len(), pattern..end));
            }
            _ if line.starts_with([' ', '}']) && !line.trim().is_empty() => {
                if let Some((_, pattern)) = found.last_mut() {
                    pattern.end = end;
                }
            }
            _ => {}
        }
        at += line.len();
    }
    found
}

/// Turns messages into text, for one position in the output.
#[derive(Clone, Copy)]
pub(super) struct CatalogueMessageFormatter<'a> {
    names: &'a dyn NameSpellingStyle,
    starts_sentence: bool,
}

impl<'a> CatalogueMessageFormatter<'a> {
    pub(super) fn new(names: &'a dyn NameSpellingStyle) -> Self {
        CatalogueMessageFormatter { names, starts_sentence: true }
    }

    /// Returns the formatter for the position after `text`.
    fn positioned_after(self, text: &str) -> Self {
        if text.is_empty() {
            self
        } else {
            CatalogueMessageFormatter { starts_sentence: text.ends_with(". "), ..self }
        }
    }

    /// An unknown message is shown by its name, since a gap in a catalogue is no reason to fail.
    pub(super) fn format_message(self, message: &LocalizedText) -> String {
        let pattern = pattern_of(message.name()).or_else(|| {
            load_from_source();
            pattern_of(message.name())
        });
        match pattern {
            // The catalogues must be unlocked here, because arguments can be messages too.
            Some(pattern) => self.format_pattern(&pattern, message),
            None => message.name().into(),
        }
    }

    pub(super) fn format_argument(self, argument: &LocalizedTextArgument) -> String {
        match argument {
            LocalizedTextArgument::Name(name) => {
                self.names.spell_argument(name, self.starts_sentence).unwrap_or_else(|| name.clone())
            }
            LocalizedTextArgument::Number(number) => value_formatting::format_number(*number),
            LocalizedTextArgument::Time(us) => value_formatting::format_duration(*us),
            LocalizedTextArgument::Moment(us) => value_formatting::format_timestamp(*us),
            LocalizedTextArgument::Said(message) => {
                let mut text = self.format_message(message);
                // These messages stand where names do, so they may begin a sentence.
                if self.starts_sentence
                    && message.name().starts_with("noun-")
                    && let Some(first) = text.get_mut(..1)
                {
                    first.make_ascii_uppercase();
                }
                text
            }
            LocalizedTextArgument::All(items) => {
                let mut texts = Vec::new();
                for item in items {
                    let starts_sentence = self.starts_sentence && texts.is_empty();
                    texts.push(CatalogueMessageFormatter { starts_sentence, ..self }.format_argument(item));
                }
                value_formatting::format_list(&texts)
            }
        }
    }

    /// Fills a pattern in with the arguments of `message`.
    fn format_pattern(self, pattern: &str, message: &LocalizedText) -> String {
        let mut text = String::with_capacity(pattern.len());
        let mut rest = pattern.trim();
        while let Some((before, placeable)) = rest.split_once('{') {
            text += before;
            let (inside, after) = placeable.split_at(find_closing_brace(placeable));
            text += &self.positioned_after(&text).format_placeable(inside.trim(), message);
            rest = after.strip_prefix('}').unwrap_or(after);
        }
        text + rest
    }

    /// Formats the text between two braces: a literal, a selection among variants, an argument, a term or another message.
    fn format_placeable(self, inside: &str, message: &LocalizedText) -> String {
        if let Some(literal) = inside.strip_prefix('"') {
            literal.strip_suffix('"').unwrap_or(literal).into()
        } else if let Some((selector, variants)) = inside.split_once("->") {
            self.format_pattern(select_variant(variants, argument_of(selector.trim(), message)), message)
        } else if inside.starts_with('$') {
            argument_of(inside, message).map(|argument| self.format_argument(argument)).unwrap_or_default()
        } else if let Some(spelling) = inside.strip_prefix('-').and_then(|term| self.names.spell_term(term)) {
            spelling.into()
        } else {
            // The referenced message gets the same arguments.
            pattern_of(inside).map_or_else(|| inside.into(), |pattern| self.format_pattern(&pattern, message))
        }
    }
}

/// Returns the position of the brace that closes the one just before `text`. Braces in string literals are
/// skipped.
fn find_closing_brace(text: &str) -> usize {
    let mut depth = 0;
    let (mut begins, mut literal) = (true, false);
    for (at, letter) in text.bytes().enumerate() {
        if letter == b'"' && (begins || literal) {
            literal = !literal;
        }
        begins = letter == b'{' || begins && letter == b' ';
        match letter {
            _ if literal => {}
            b'{' => depth += 1,
            b'}' if depth == 0 => return at,
            b'}' => depth -= 1,
            _ => {}
        }
    }
    text.len()
}

fn argument_of<'a>(name: &str, text: &'a LocalizedText) -> Option<&'a LocalizedTextArgument> {
    let name = name.strip_prefix('$')?;
    text.args().iter().find(|(other, _)| *other == name).map(|(_, argument)| argument)
}

/// Selects the variant that equals the argument, or else that of a number's plural category, or else the
/// default.
fn select_variant<'a>(variants: &'a str, argument: Option<&LocalizedTextArgument>) -> &'a str {
    let key = match argument {
        Some(LocalizedTextArgument::Number(number)) => number.to_string(),
        Some(argument) => argument.to_string(),
        None => String::new(),
    };
    // English counts one as singular. Chinese has no plural: its messages have no variant `one`.
    let plural = match argument {
        Some(LocalizedTextArgument::Number(1)) => "one",
        _ => "other",
    };

    let (mut chosen, mut rank) = ("", 0);
    for (own, star, pattern) in parse_variants(variants) {
        let own = match own {
            _ if own == key => 3,
            _ if own == plural && matches!(argument, Some(LocalizedTextArgument::Number(_))) => 2,
            _ => u8::from(star),
        };
        if own > rank {
            (chosen, rank) = (pattern, own);
        }
    }
    chosen
}

/// Returns the key of each variant, whether it is the default, and its pattern. Each variant begins on a new
/// line.
fn parse_variants(variants: &str) -> impl Iterator<Item = (&str, bool, &str)> {
    let mut rest = variants;
    std::iter::from_fn(move || {
        let (star, variant) = {
            let begin = rest.trim_start();
            (begin.starts_with('*'), begin.strip_prefix('*').unwrap_or(begin).strip_prefix('[')?)
        };
        let (key, pattern) = variant.split_once(']')?;
        let end = next_variant(pattern);
        rest = &pattern[end..];
        Some((key.trim(), star, pattern[..end].trim()))
    })
}

/// Returns the position of the next variant: the next line outside all braces that starts with a bracket.
fn next_variant(text: &str) -> usize {
    let mut at = 0;
    while let Some(line) = text[at..].find(['\n', '{']) {
        at += line;
        if text[at..].starts_with('{') {
            at += 1 + find_closing_brace(&text[at + 1..]);
            continue;
        }
        if text[at..].trim_start().trim_start_matches('*').starts_with('[') {
            return at;
        }
        at += 1;
    }
    text.len()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::i18n::{DefaultNameSpelling, all, say};

    /// Formats a pattern with these arguments.
    fn format_with_arguments(pattern: &str, args: &[(&'static str, LocalizedTextArgument)]) -> String {
        let mut message = LocalizedText::new("test");
        args.iter().for_each(|(name, arg)| message.set(name, arg.clone()));
        CatalogueMessageFormatter::new(&DefaultNameSpelling).format_pattern(pattern, &message)
    }

    #[test]
    fn arguments_fill_their_placeholders() {
        let args = [
            ("who", LocalizedTextArgument::from("S1")),
            ("n", LocalizedTextArgument::from(1234_u64)),
            ("voters", all(["S1", "S2"])),
        ];
        assert_eq!(
            format_with_arguments("{ $who } has {$n} votes of { $voters }", &args),
            "S1 has 1,234 votes of S1 and S2"
        );
        assert_eq!(format_with_arguments(" { \"{\" }x{ \"}\" } ", &[]), "{x}");
        // An argument is never parsed as Fluent syntax.
        assert_eq!(format_with_arguments("{ $who }!", &[("who", "{ $n }".into())]), "{ $n }!");
    }

    #[test]
    fn variants_are_chosen_by_text_by_number_and_by_plural() {
        let text = "{ $n ->\n    [0] none\n    [one] one { $what }\n   *[other] { $n } { $what }s\n}.";
        let render = |n: u64| format_with_arguments(text, &[("n", n.into()), ("what", "vote".into())]);
        assert_eq!([0, 1, 2].map(render), ["none.", "one vote.", "2 votes."]);
        let nested = "{ $a ->\n  [yes] { $b ->\n    [yes] both\n   *[no] one\n  }\n *[no] none\n}";
        let render = |a: bool, b: bool| format_with_arguments(nested, &[("a", a.into()), ("b", b.into())]);
        assert_eq!([render(true, true), render(true, false), render(false, true)], ["both", "one", "none"]);
    }

    #[test]
    fn a_file_has_messages_over_several_lines_and_remarks() {
        let file = "# A remark = none\nfirst = One\n\n## Group\nsecond = { $n ->\n    [one] =\n   *[other] b\n}\nthird=3\n";
        let found: Vec<(&str, &str)> = locate_messages(file, 0)
            .into_iter()
            .map(|(name, pattern)| (&file[name], file[pattern].trim()))
            .collect();
        assert_eq!(
            found,
            [("first", "One"), ("second", "{ $n ->\n    [one] =\n   *[other] b\n}"), ("third", "3")]
        );
    }

    #[test]
    fn a_catalogue_is_laid_over_another_and_taken_away_again() {
        let mut known = LoadedCatalogues { english: EMPTY, translation: EMPTY, source: None };
        known.english.add("vote = Vote\nterm = Term\n");
        known.english.add("vote = Ballot\n");
        assert_eq!(known.english.pattern("vote"), Some(" Ballot"), "the newer counts");
        assert_eq!(known.translation.pattern("vote"), None);
    }

    #[test]
    fn a_message_that_is_missing_shows_its_name() {
        assert_eq!(LocalizedText::new("no-such-message").to_string(), "no-such-message");
        assert_eq!(say!("list-none").to_string(), "none");
    }
}

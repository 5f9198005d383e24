//! Holds the message catalogues of English and of the current language.

use super::{english_source, say};
use fluent_syntax::ast::{Entry, Pattern, PatternElement};
use fluent_syntax::parser::parse_runtime;
use intl_pluralrules::{PluralRuleType, PluralRules};
use std::collections::BTreeMap;
use std::sync::{Arc, LazyLock, PoisonError, RwLock};
use unic_langid::LanguageIdentifier;

/// The messages and terms of a language, by name. A term's name begins with a hyphen.
#[derive(Default)]
pub(super) struct MessageCatalogue {
    pub(super) entries: BTreeMap<String, Arc<CatalogueEntry>>,
}

/// A message or term, with the plural rules of its language, if those are known.
pub(super) struct CatalogueEntry {
    pub(super) pattern: Pattern<String>,
    pub(super) plurals: Option<PluralRules>,
}

/// The catalogues that this process has loaded.
#[derive(Default)]
struct LoadedCatalogues {
    english: MessageCatalogue,
    /// The catalogue of the current language; empty for English.
    translation: MessageCatalogue,
    /// The text from which `translation` was parsed.
    translation_text: String,
    /// Supplies more English messages when one is missing.
    source: Option<fn() -> Option<String>>,
}

static CATALOGUES: LazyLock<RwLock<LoadedCatalogues>> = LazyLock::new(|| {
    let mut known = LoadedCatalogues::default();
    known.english.add(&english_source::load());
    RwLock::new(known)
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
        // A worker is given its catalogue with every job.
        if known.translation_text != catalogue {
            known.translation_text = catalogue.into();
            known.translation = MessageCatalogue::default();
            known.translation.add(catalogue);
        }
    });
}

/// Returns the current language's catalogue, which a worker can pass to [`set_catalogue`]. It is empty for English.
#[must_use]
pub fn current_catalogue() -> String {
    read_catalogues(|known| known.translation_text.clone())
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
    read_catalogues(|known| known.english.entries.keys().cloned().collect())
}

/// Returns a shared entry, so that the catalogues are unlocked while it is formatted: arguments can be messages too.
pub(super) fn find_entry(name: &str) -> Option<Arc<CatalogueEntry>> {
    super::message_coverage::record_use(name);
    read_catalogues(|known| {
        known.translation.entries.get(name).or_else(|| known.english.entries.get(name)).cloned()
    })
}

fn update_catalogues(change: impl FnOnce(&mut LoadedCatalogues)) {
    change(&mut CATALOGUES.write().unwrap_or_else(PoisonError::into_inner));
}

fn read_catalogues<T>(look: impl FnOnce(&LoadedCatalogues) -> T) -> T {
    look(&CATALOGUES.read().unwrap_or_else(PoisonError::into_inner))
}

impl MessageCatalogue {
    /// Adds a file's entries. One with a syntax error is left out, which `cargo xtask check` reports.
    pub(super) fn add(&mut self, file: &str) {
        let resource = parse_runtime(file.to_owned()).unwrap_or_else(|(rest, _errors)| rest);
        let patterns = Vec::from_iter(resource.body.into_iter().filter_map(|entry| match entry {
            Entry::Message(message) => Some((message.id.name, message.value?)),
            Entry::Term(term) => Some((format!("-{}", term.id.name), term.value)),
            _ => None,
        }));

        let plurals = find_plural_rules(&patterns);
        for (name, pattern) in patterns {
            self.entries.insert(name, Arc::new(CatalogueEntry { pattern, plurals: plurals.clone() }));
        }
    }
}

/// Returns the rules of the language that a file names in one of its messages. A file without that message is English.
fn find_plural_rules(patterns: &[(String, Pattern<String>)]) -> Option<PluralRules> {
    let wanted = say!("language-code");
    let named = patterns.iter().find(|(name, _)| name == wanted.name());
    let code = match named.and_then(|(_, pattern)| pattern.elements.first()) {
        Some(PatternElement::TextElement { value }) => value,
        _ => "en",
    };
    PluralRules::create(code.parse::<LanguageIdentifier>().ok()?, PluralRuleType::CARDINAL).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_later_message_replaces_an_earlier_one_and_a_broken_one_costs_only_itself() {
        let mut catalogue = MessageCatalogue::default();
        catalogue.add("vote = Vote\nbroken = { $\n-term = Term\n");
        catalogue.add("vote = Ballot\n");
        assert_eq!(Vec::from_iter(catalogue.entries.keys()), ["-term", "vote"]);
        let ballot = PatternElement::TextElement { value: "Ballot".into() };
        assert_eq!(catalogue.entries["vote"].pattern.elements, [ballot]);
    }
}

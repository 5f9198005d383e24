//! Fills a message's pattern in with its arguments.
//!
//! `fluent-bundle` would give wrong text, because a caller's [`NameSpellingStyle`] spells terms for a single message and
//! capitalises an argument that begins a sentence. A bundle fixes its terms, and formats an argument without knowing its
//! position. A test in `tests/locale` compares the two formatters on every message.

use super::catalogue::{CatalogueEntry, find_entry, load_from_source};
use super::localized_text::{LocalizedText, LocalizedTextArgument};
use super::name_style::NameSpellingStyle;
use super::value_formatting;
use fluent_syntax::ast::{Expression, InlineExpression, Pattern, PatternElement, Variant, VariantKey};
use fluent_syntax::unicode::unescape_unicode_to_string;
use intl_pluralrules::{PluralCategory, PluralRules};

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
        let entry = find_entry(message.name()).or_else(|| {
            load_from_source();
            find_entry(message.name())
        });
        entry.map_or_else(|| message.name().into(), |entry| self.format_entry(&entry, message))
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

    fn format_entry(self, entry: &CatalogueEntry, message: &LocalizedText) -> String {
        self.format_pattern(&entry.pattern, entry.plurals.as_ref(), message)
    }

    /// Fills a pattern in with the arguments of `message`.
    fn format_pattern(
        self,
        pattern: &Pattern<String>,
        plurals: Option<&PluralRules>,
        message: &LocalizedText,
    ) -> String {
        let mut text = String::new();
        for element in &pattern.elements {
            let here = self.positioned_after(&text);
            match element {
                PatternElement::TextElement { value } => text += value,
                PatternElement::Placeable { expression: Expression::Inline(inline) } => {
                    text += &here.format_inline(inline, message);
                }
                PatternElement::Placeable { expression: Expression::Select { selector, variants } } => {
                    if let Some(variant) = select_variant(variants, argument_of(selector, message), plurals) {
                        text += &here.format_pattern(&variant.value, plurals, message);
                    }
                }
            }
        }
        text
    }

    /// Formats a literal, a term, another message or an argument.
    fn format_inline(self, inline: &InlineExpression<String>, message: &LocalizedText) -> String {
        // The referenced message gets the same arguments.
        let refer_to = |name: &str| {
            find_entry(name).map_or_else(|| name.into(), |entry| self.format_entry(&entry, message))
        };
        match inline {
            InlineExpression::StringLiteral { value } => unescape_unicode_to_string(value).into(),
            InlineExpression::MessageReference { id, .. } => refer_to(&id.name),
            InlineExpression::TermReference { id, .. } => self
                .names
                .spell_term(&id.name)
                .map_or_else(|| refer_to(&format!("-{}", id.name)), String::from),
            _ => argument_of(inline, message)
                .map(|argument| self.format_argument(argument))
                .unwrap_or_default(),
        }
    }
}

fn argument_of<'a>(
    inline: &InlineExpression<String>,
    message: &'a LocalizedText,
) -> Option<&'a LocalizedTextArgument> {
    let InlineExpression::VariableReference { id } = inline else { return None };
    message.args().iter().find(|(name, _)| *name == id.name).map(|(_, argument)| argument)
}

/// Selects the variant that equals the argument, or else that of a number's plural category, or else the
/// default.
fn select_variant<'a>(
    variants: &'a [Variant<String>],
    argument: Option<&LocalizedTextArgument>,
    plurals: Option<&PluralRules>,
) -> Option<&'a Variant<String>> {
    let find = |wanted: &str| {
        variants.iter().find(|variant| {
            let (VariantKey::Identifier { name: key } | VariantKey::NumberLiteral { value: key }) =
                &variant.key;
            key == wanted
        })
    };
    let chosen = match argument {
        Some(LocalizedTextArgument::Number(number)) => {
            find(&number.to_string()).or_else(|| find(category_name(plurals?.select(*number).ok()?)))
        }
        Some(argument) => find(&argument.to_string()),
        None => None,
    };
    chosen.or_else(|| variants.iter().find(|variant| variant.default))
}

fn category_name(category: PluralCategory) -> &'static str {
    match category {
        PluralCategory::ZERO => "zero",
        PluralCategory::ONE => "one",
        PluralCategory::TWO => "two",
        PluralCategory::FEW => "few",
        PluralCategory::MANY => "many",
        PluralCategory::OTHER => "other",
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::i18n::catalogue::MessageCatalogue;
    use crate::i18n::{DefaultNameSpelling, all, say};

    /// Formats a pattern with these arguments, as a message of this language.
    fn format_in(language: &str, pattern: &str, args: &[(&'static str, LocalizedTextArgument)]) -> String {
        let mut catalogue = MessageCatalogue::default();
        catalogue.add(&format!("language-code = {language}\ntest = {pattern}"));
        let mut message = LocalizedText::new("test");
        args.iter().for_each(|(name, arg)| message.set(name, arg.clone()));
        CatalogueMessageFormatter::new(&DefaultNameSpelling)
            .format_entry(&catalogue.entries["test"], &message)
    }

    fn format_with_arguments(pattern: &str, args: &[(&'static str, LocalizedTextArgument)]) -> String {
        format_in("en", pattern, args)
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
    fn a_catalogue_has_the_plurals_of_its_language() {
        let text = "{ $n ->\n    [one] one\n    [few] few\n    [many] many\n   *[other] other\n}";
        let render = |language| [0, 1, 2, 5, 22_u64].map(|n| format_in(language, text, &[("n", n.into())]));
        assert_eq!(render("en"), ["other", "one", "other", "other", "other"]);
        assert_eq!(render("fr")[..2], ["one", "one"]);
        assert_eq!(render("pl"), ["many", "one", "few", "many", "few"]);
        assert_eq!(render("zh"), ["other"; 5]);
    }

    #[test]
    fn a_message_that_is_missing_shows_its_name() {
        assert_eq!(LocalizedText::new("no-such-message").to_string(), "no-such-message");
        assert_eq!(say!("list-none").to_string(), "none");
    }
}

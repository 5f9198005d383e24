//! Tests that `fluent-bundle` parses every catalogue file, and formats every message as our own formatter does.

use crate::common::folders::read_visible;
use fluent_bundle::{FluentArgs, FluentBundle, FluentResource, FluentValue};
use fluent_syntax::ast::{Entry, Expression, InlineExpression, Pattern, PatternElement, VariantKey};
use fluent_syntax::parser;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use wavetank::i18n::{LocalizedText, LocalizedTextArgument};

/// The arguments of a message, each with the keys of the variants that it selects among.
type ArgumentVariants = BTreeMap<String, BTreeSet<String>>;

/// The texts of all messages of a language, by name.
type MessagePatterns<'a> = BTreeMap<&'a str, Pattern<&'a str>>;

/// Returns the path and the text of each catalogue file of a language.
fn files(language: &str) -> Vec<(String, String)> {
    let folder = format!("{}/static/words/{language}", env!("CARGO_MANIFEST_DIR"));
    let files = read_visible(folder).map(|file| file.path());
    files.map(|path| (path.display().to_string(), fs::read_to_string(&path).unwrap())).collect()
}

fn languages() -> Vec<String> {
    let folder = format!("{}/static/words", env!("CARGO_MANIFEST_DIR"));
    let folders = read_visible(folder).map(|folder| folder.file_name());
    folders.map(|name| name.into_string().unwrap()).collect()
}

/// Collects the arguments of a message, including those of the messages that it refers to.
fn collect(pattern: &Pattern<&str>, all: &MessagePatterns, found: &mut ArgumentVariants) {
    for element in &pattern.elements {
        let PatternElement::Placeable { expression } = element else { continue };
        match expression {
            Expression::Inline(InlineExpression::VariableReference { id }) => {
                found.entry(id.name.into()).or_default();
            }
            Expression::Inline(InlineExpression::MessageReference { id, .. }) => {
                let pattern = all.get(id.name).unwrap_or_else(|| panic!("there is no message {}", id.name));
                collect(pattern, all, found);
            }
            Expression::Inline(_) => {}
            Expression::Select { selector, variants } => {
                let InlineExpression::VariableReference { id } = selector else {
                    panic!("a choice is by an argument")
                };
                let values = found.entry(id.name.into()).or_default();
                for variant in variants {
                    let (VariantKey::Identifier { name: key } | VariantKey::NumberLiteral { value: key }) =
                        variant.key;
                    values.insert(key.into());
                }
                variants.iter().for_each(|variant| collect(&variant.value, all, found));
            }
        }
    }
}

/// Returns the same argument value for both readers. `round` cycles through the variant keys, a plain text
/// and some numbers.
fn value(variants: &BTreeSet<String>, round: usize) -> (LocalizedTextArgument, FluentValue<'static>) {
    const NUMBERS: [u64; 5] = [0, 1, 2, 5, 21];
    let texts: Vec<String> = variants
        .iter()
        .filter(|key| !["one", "other"].contains(&key.as_str()) && key.parse::<u64>().is_err())
        .cloned()
        .chain(["S1".to_string()])
        .collect();
    let counts = variants.is_empty() || variants.iter().any(|key| key == "one" || key.parse::<u64>().is_ok());
    let at = round % (texts.len() + if counts { NUMBERS.len() } else { 0 });
    match texts.get(at) {
        Some(text) => (LocalizedTextArgument::from(text.as_str()), FluentValue::from(text.clone())),
        None => {
            let number = NUMBERS[at - texts.len()];
            (LocalizedTextArgument::from(number), FluentValue::from(number))
        }
    }
}

#[test]
fn fluent_reads_every_file_and_writes_every_message_as_we_do() {
    let _catalog = crate::lock_catalog();
    let mut compared = 0;
    for language in languages() {
        let files = files(&language);
        let mut bundle = FluentBundle::new(vec![language.parse().unwrap()]);
        bundle.set_use_isolating(false);
        for (path, text) in &files {
            let resource = FluentResource::try_new(text.clone())
                .unwrap_or_else(|(_, errors)| panic!("{path}: {errors:?}"));
            bundle.add_resource(resource).unwrap_or_else(|errors| panic!("{path}: {errors:?}"));
        }
        let together: Vec<&str> = files.iter().map(|(_, text)| text.as_str()).collect();
        wavetank::i18n::set_catalogue(&together.join("\n"));
        let parsed = files.iter().flat_map(|(_, text)| parser::parse(text.as_str()).unwrap().body);
        let all: MessagePatterns = parsed
            .filter_map(|entry| match entry {
                Entry::Message(message) => Some((message.id.name, message.value?)),
                _ => None,
            })
            .collect();
        for (path, text) in &files {
            for entry in parser::parse(text.as_str()).unwrap().body {
                let Entry::Message(message) = entry else { continue };
                let name: &'static str = message.id.name.to_string().leak();
                assert!(message.attributes.is_empty(), "{path}: {name} has attributes");
                let mut arguments = ArgumentVariants::new();
                collect(&all[name], &all, &mut arguments);
                for round in 0..40 {
                    let (mut ours, mut theirs) = (LocalizedText::new(name), FluentArgs::new());
                    for (place, (argument, variants)) in arguments.iter().enumerate() {
                        // Each argument cycles at its own rate, so that their values occur in many
                        // combinations.
                        let (our, their) = value(variants, round / (place + 1) + place);
                        ours.set(argument.clone().leak(), our);
                        theirs.set(argument.clone(), their);
                    }
                    let mut errors = Vec::new();
                    let pattern = bundle.get_message(name).unwrap().value().unwrap();
                    let expected = bundle.format_pattern(pattern, Some(&theirs), &mut errors);
                    assert_eq!(errors, [], "{path}: {name}");
                    assert_eq!(ours.to_string(), expected, "{path}: {name}, {ours:?}");
                    assert!(!expected.contains('\n'), "{path}: {name} has a line break in its text");
                    compared += 1;
                }
            }
        }
    }
    assert!(compared > 0);
}

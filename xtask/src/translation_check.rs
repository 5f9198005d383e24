//! Checks the code against the message catalogues. Every `say!` must name an existing message with exactly
//! its arguments, and every message must be used. Each translation must have the same messages and arguments
//! as English.

use crate::message_catalogue::{self, CatalogueMessage, ENGLISH};
use crate::repo_files;
use crate::rust_tokenizer::{RustToken, RustTokenKind, tokens};
use crate::subprocess::TaskResult;
use fluent_syntax::ast::Resource;
use fluent_syntax::serializer::serialize;
use std::collections::{BTreeMap, BTreeSet};

/// The folder of the catalogues, with a subfolder for each language.
const FOLDER: &str = "static/words";

/// The arguments of messages, by the messages' names.
type ArgumentsByMessage = BTreeMap<String, BTreeSet<String>>;

/// Reads all sources and catalogues, and says where they differ.
pub fn check() -> TaskResult {
    let mut faults = Vec::new();
    let mut say_calls: Vec<(String, SayMacroCall)> = Vec::new();
    for (path, text) in repo_files::sources()? {
        let (file, calls) = (path.display(), find_say_calls(&tokens(&text)));
        say_calls.extend(calls.into_iter().map(|call| (format!("{file}:{}", call.line), call)));
    }

    let mut english = read_language(ENGLISH, &mut faults)?;
    // A term, such as `-commitIndex`, is used by messages and not by the code.
    let text = message_catalogue::read_language(ENGLISH)?;
    let referenced =
        BTreeSet::from_iter(message_catalogue::parse(&text).into_iter().flat_map(|it| it.references));
    english.retain(|name, _| !(name.starts_with('-') && referenced.contains(name)));
    faults.extend(differences(&say_calls, &english));
    for code in message_catalogue::languages()? {
        if code != ENGLISH {
            read_language(&code, &mut faults)?;
            let (english, other) =
                (message_catalogue::read_language(ENGLISH)?, message_catalogue::read_language(&code)?);
            faults.extend(
                translation_mismatches(&english, &other)
                    .iter()
                    .map(|fault| format!("{FOLDER}/{code}: {fault}")),
            );
        }
    }
    faults.iter().for_each(|fault| eprintln!("{fault}"));
    match faults.len() {
        0 => Ok(()),
        n => Err(format!("{n} places where code and catalogue differ.")),
    }
}

/// `cargo xtask words LANGUAGE`: prints the English text of each message that a language lacks, and reports
/// its other differences from English.
pub fn print_untranslated(code: &str) -> TaskResult {
    let (english, other) =
        (message_catalogue::read_language(ENGLISH)?, message_catalogue::read_language(code)?);
    let known = message_arguments(&other);
    for path in repo_files::files_in(&repo_files::root().join(FOLDER).join(ENGLISH), ".ftl") {
        let text = repo_files::read(&path)?;
        let all = message_catalogue::parse(&text).into_iter();
        let lacking = Vec::from_iter(all.filter(|it| !known.contains_key(&it.name)).map(|it| it.entry));
        if !lacking.is_empty() {
            let file = path.file_name().unwrap_or_default().to_string_lossy();
            println!("# {FOLDER}/{code}/{file}\n");
            println!("{}", serialize(&Resource { body: lacking }));
        }
    }
    let faults = translation_mismatches(&english, &other);
    faults.iter().for_each(|fault| eprintln!("{fault}"));
    match faults.len() {
        0 => Ok(()),
        n => Err(format!("{n} places where {code} differs from English.")),
    }
}

/// `cargo xtask words --unsaid FILE`: lists the messages that no test wrote in a run with `WAVETANK_SAID=FILE`.
pub fn print_untested(file: &str) -> TaskResult {
    let all = message_arguments(&message_catalogue::read_language(ENGLISH)?);
    let unsaid = not_in(&repo_files::read(file)?, &all);
    unsaid.iter().for_each(|name| println!("{name}"));
    println!("xtask: the tests wrote {} of {} messages.", all.len() - unsaid.len(), all.len());
    Ok(())
}

/// Returns the messages that a coverage record lacks. The test program `locale` does not count, because it
/// formats every message directly.
fn not_in<'a>(record: &str, all: &'a ArgumentsByMessage) -> Vec<&'a str> {
    let lines = record.lines().filter_map(|line| line.split_once(' '));
    let used: BTreeSet<&str> =
        lines.filter(|(_, by)| !by.starts_with("locale-")).map(|(name, _)| name).collect();
    all.keys().map(String::as_str).filter(|name| !used.contains(name)).collect()
}

/// Lists a translation's missing and extra messages and arguments. It may omit an argument that English uses
/// only to select a variant.
fn translation_mismatches(english: &str, other: &str) -> Vec<String> {
    let (wanted, found) = (message_arguments(english), message_arguments(other));
    let (shown, found_shown) = (displayed_arguments(english), displayed_arguments(other));
    let mut faults = Vec::new();
    for (name, arguments) in &wanted {
        let Some(own) = found.get(name) else {
            faults.push(format!("`{name}` is not translated."));
            continue;
        };
        let strange = own.difference(arguments);
        faults.extend(strange.map(|argument| format!("`{name}` gets no argument `{argument}`.")));
        let lost = shown[name].difference(&found_shown[name]);
        faults.extend(lost.map(|argument| format!("`{name}` does not show `{argument}`.")));
    }
    let surplus = found.keys().filter(|name| !wanted.contains_key(*name));
    faults.extend(surplus.map(|name| format!("English has no message `{name}`.")));
    faults
}

/// Reads all messages of a language, and adds an error to `faults` for each duplicate and syntax error.
fn read_language(name: &str, faults: &mut Vec<String>) -> TaskResult<ArgumentsByMessage> {
    let mut all = ArgumentsByMessage::new();
    for path in repo_files::files_in(&repo_files::root().join(FOLDER).join(name), ".ftl") {
        let text = repo_files::read(&path)?;
        let errors = message_catalogue::list_syntax_errors(&text);
        faults.extend(errors.iter().map(|(line, what)| format!("{}:{line}: {what}.", path.display())));
        for (message, arguments) in message_arguments(&text) {
            if all.insert(message.clone(), arguments).is_some() {
                faults.push(format!("{}: `{message}` stands twice.", path.display()));
            }
        }
    }
    Ok(all)
}

/// Lists the messages and arguments that only the code has, or only the catalogue.
fn differences(say_calls: &[(String, SayMacroCall)], catalogue: &ArgumentsByMessage) -> Vec<String> {
    let mut faults = Vec::new();
    let mut used: BTreeSet<&str> = BTreeSet::new();
    for (place, call) in say_calls {
        let name = call.name.as_str();
        let Some(wanted) = catalogue.get(name) else {
            faults.push(format!("{place}: the catalogue has no message `{name}`."));
            continue;
        };
        used.insert(name);
        for missing in wanted.difference(&call.arguments) {
            faults.push(format!("{place}: `{name}` needs the argument `{missing}`."));
        }
        for surplus in call.arguments.difference(wanted) {
            faults.push(format!("{place}: `{name}` has no use for the argument `{surplus}`."));
        }
    }
    let surplus = catalogue.keys().filter(|name| !used.contains(name.as_str()));
    faults.extend(surplus.map(|name| format!("{FOLDER}: nobody says `{name}`.")));
    faults
}

/// One use of the `say!` macro: the message and the arguments that it names.
#[derive(Debug, PartialEq, Eq)]
struct SayMacroCall {
    line: u32,
    name: String,
    arguments: BTreeSet<String>,
}

/// Every `say!("name", argument, other = value)` among these tokens.
fn find_say_calls(tokens: &[RustToken]) -> Vec<SayMacroCall> {
    let kind = |at: usize| tokens.get(at).map(|token| &token.kind);
    let is = |at: usize, mark: char| kind(at) == Some(&RustTokenKind::Mark(mark));
    let mut found = Vec::new();
    for at in 0..tokens.len() {
        let begins =
            kind(at) == Some(&RustTokenKind::Name("say".into())) && is(at + 1, '!') && is(at + 2, '(');
        let Some(RustTokenKind::Text(name)) = kind(at + 3).filter(|_| begins) else { continue };
        let mut call = SayMacroCall { line: tokens[at].line, name: name.clone(), arguments: BTreeSet::new() };
        let mut depth = 1;
        for (inside, token) in tokens.iter().enumerate().skip(at + 3) {
            match &token.kind {
                RustTokenKind::Mark('(' | '[' | '{') => depth += 1,
                RustTokenKind::Mark(')' | ']' | '}') => depth -= 1,
                RustTokenKind::Name(argument) if depth == 1 && is(inside - 1, ',') => {
                    call.arguments.insert(argument.clone());
                }
                _ => {}
            }
            if depth == 0 {
                break;
            }
        }
        found.push(call);
    }
    found
}

/// Returns the arguments of each message in a Fluent file, including those of the messages that it refers to.
fn message_arguments(file: &str) -> ArgumentsByMessage {
    arguments(file, |message| &message.shown | &message.selectors)
}

/// Like [`message_arguments`], but without the arguments that only select a variant (`$name ->`).
fn displayed_arguments(file: &str) -> ArgumentsByMessage {
    arguments(file, |message| message.shown.clone())
}

/// Returns the arguments that `own` gives for each message and for those that it refers to.
fn arguments(file: &str, own: fn(&CatalogueMessage) -> BTreeSet<String>) -> ArgumentsByMessage {
    let messages = message_catalogue::parse(file);
    let direct: ArgumentsByMessage = messages.iter().map(|it| (it.name.clone(), own(it))).collect();
    let with_references = |message: &CatalogueMessage| {
        // A referenced message gets its arguments from the message that refers to it.
        let names = message.references.iter().chain([&message.name]);
        (message.name.clone(), names.filter_map(|name| direct.get(name)).flatten().cloned().collect())
    };
    messages.iter().map(with_references).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_that_only_the_test_of_the_catalogue_writes_is_unsaid() {
        let all = message_arguments("a = A\nb = B\nc = C\n");
        assert_eq!(not_in("a page\na locale-12\nb locale-12\n", &all), ["b", "c"]);
    }

    fn difference_messages(source: &str, file: &str) -> Vec<String> {
        let calls =
            find_say_calls(&tokens(source)).into_iter().map(|call| (format!("a.rs:{}", call.line), call));
        differences(&calls.collect::<Vec<_>>(), &message_arguments(file))
    }

    const FILE: &str = "# granted = no\ngranted = { $voter } votes for { $candidate }\nnone = { $n ->\n    [one] { $x }\n   *[other] y\n}\n";

    #[test]
    fn code_and_catalogue_agree() {
        let source = "say!(\"granted\", voter, candidate = all([a, b], c)); f(say!(\"none\", n = 1, x = say!(\"none\", x, n)));";
        assert_eq!(difference_messages(source, FILE), [""; 0]);
    }

    #[test]
    fn a_language_has_the_messages_of_english_and_shows_what_they_show() {
        let english = "a = { $n ->\n    [one] 1 vote\n   *[other] { $n } votes\n} of { $who }\nb = B\nc = { $on ->\n    [yes] on\n   *[no] off\n}\n";
        assert_eq!(translation_mismatches(english, "a = { $who } 的 { $n } 票\nb = 乙\nc = 开关\n"), [""; 0]);
        assert_eq!(
            translation_mismatches(english, "a = { $n } 票 { $whom }\nc = 开关\nd = 丁\n"),
            [
                "`a` gets no argument `whom`.",
                "`a` does not show `who`.",
                "`b` is not translated.",
                "English has no message `d`.",
            ]
        );
    }

    #[test]
    fn every_difference_is_reported_with_its_place() {
        let source = "\nsay!(\"granted\", voter, term);\nsay!(\"nome\")";
        assert_eq!(
            difference_messages(source, FILE),
            [
                "a.rs:2: `granted` needs the argument `candidate`.",
                "a.rs:2: `granted` has no use for the argument `term`.",
                "a.rs:3: the catalogue has no message `nome`.",
                "static/words: nobody says `none`.",
            ]
        );
    }
}

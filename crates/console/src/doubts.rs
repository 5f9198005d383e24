//! Finds writes that work, but probably do something else than was meant.

use super::command::Command;
use super::help::CommandHelp;
use super::parse::Place;
use super::tokenizer::{abbreviate, before_comment, looks_like_server, parse_server_and_role, split};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_sim::kv::Op;

/// The words that begin an assignment, here or in a programming language.
const ASSIGNING_WORDS: [&str; 8] = ["set", "put", "write", "update", "let", "var", "const", "int"];

/// Returns a warning about a line that was parsed as this command.
pub fn find_doubt(line: &str, command: &Command, place: Place) -> Option<LocalizedText> {
    let line = before_comment(line);
    let op = command.op()?;
    let (Op::Put { value, .. } | Op::Submit { text: value }) = op else { return None };
    // Quotes say that the text is meant as it stands.
    let is_quoted = split(line).is_ok_and(|words| words.iter().any(|word| word.quoted));
    if !is_quoted && names_receiver(value) {
        return Some(say!("console-receiver-in-value", value = abbreviate(value)));
    }

    match op {
        Op::Put { key, value }
            if place == Place::Script
                && let Some(near) = quote_proposed_key(line, command) =>
        {
            Some(say!("console-key-with-space", key = abbreviate(key), value = abbreviate(value), near))
        }
        Op::Put { key, value } if place == Place::Script && ["servers", "seed"].contains(&key.as_str()) => {
            Some(say!("console-taken-as-setup", key = key.as_str(), value = abbreviate(value)))
        }
        Op::Put { key, value } if let Some(near) = correct_assignment(line) => {
            Some(say!("console-odd-write", key = abbreviate(key), value = abbreviate(value), near))
        }
        _ => other_meaning(op),
    }
}

/// Returns a line such as `propose S1 my key=5` with its key in quotes.
fn quote_proposed_key(line: &str, command: &Command) -> Option<String> {
    let Command::Propose(server, Op::Put { key, value }) = command else {
        return None;
    };
    let words = split(line).ok()?;
    let [.., first, second] = &words[..] else { return None };
    let (key_end, meant_value) = value.split_once('=')?;
    let is_split = first.is(key) && second.is(value) && !key_end.is_empty();
    is_split.then(|| {
        format!(
            "propose {server} \"{} {}\" = {}",
            abbreviate(key),
            abbreviate(key_end),
            abbreviate(meant_value)
        )
    })
}

/// Whether a value has words such as `to S2` in it.
fn names_receiver(value: &str) -> bool {
    let words = split(value).unwrap_or_default();
    words
        .array_windows()
        .any(|[first, second]| ["to", "on", "at"].iter().any(|it| first.is(it)) && looks_like_server(second))
}

/// Returns the request that a line such as `z <- 3`, `x += 1` or `set w= 5` was probably meant to be.
pub(super) fn correct_assignment(line: &str) -> Option<String> {
    let line = line.trim();
    let (first, rest) = line.split_once(char::is_whitespace).unwrap_or((line, ""));
    let has_verb = ASSIGNING_WORDS.iter().any(|word| word.eq_ignore_ascii_case(first));
    let assignment = if has_verb { rest.trim_start() } else { line };

    let (key, rest) = assignment.split_at(assignment.find(|it: char| !it.is_alphanumeric() && it != '_')?);
    let signs = rest.trim_start();
    let (sign, value) = signs.split_at(signs.find(|it| !"<>-:=+*/".contains(it)).unwrap_or(signs.len()));
    // A space on one side only makes the sign part of the key or the value.
    let is_lopsided = rest.starts_with(char::is_whitespace) != value.starts_with(char::is_whitespace);
    let value = value.trim().trim_end_matches(';');
    let near = match (sign, value) {
        _ if key.is_empty() => return None,
        ("++", "") | ("+=", "1") => format!("increment {key}"),
        (_, "") => return None,
        ("+=" | "-=" | "*=" | "/=", _) => format!("{key} = VALUE"),
        ("<-" | ":=" | "==", _) => format!("{key} = {value}"),
        ("=", _)
            if has_verb
                && (is_lopsided
                    || CommandHelp::of(first).is_none() && !first.eq_ignore_ascii_case("update")) =>
        {
            format!("{key} = {value}")
        }
        _ => return None,
    };
    Some(abbreviate(&near))
}

/// Returns a hint for a write such as `set 1 FOLLOWER`, which changes a role in other Raft demos but sets a
/// key here.
#[must_use]
pub fn other_meaning(op: &Op) -> Option<LocalizedText> {
    let Op::Put { key, value } = op else { return None };
    let (server, role) = parse_server_and_role(key, value)?;
    Some(say!("console-taken-as-key", key = key.as_str(), value = value.as_str(), server, role))
}

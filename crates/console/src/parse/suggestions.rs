//! Guesses the command that a mistyped line was meant to be.

use super::super::help::{CommandHelp, is_tool_word};
use super::super::option_commands::{self, is_option};
use super::super::tokenizer::{CommandToken, SHOWN_MAX, unknown_name_error};
use wavetank_base::i18n::LocalizedText;
use wavetank_base::spelling::nearest;
use wavetank_raft::Rule;

/// Returns the error for an unknown command, with a suggestion.
pub(super) fn no_command(word: &CommandToken, rest: &[CommandToken]) -> LocalizedText {
    let setting =
        meant_option(word, rest).or_else(|| meant_rule(word, rest)).or_else(|| meant_switch(word, rest));
    unknown_name_error("command", &word.text, setting.as_deref().or_else(|| nearest_command(&word.text)))
}

/// Returns the command that is closest to a word. For a tool's earlier name, that is the command's own.
fn nearest_command(word: &str) -> Option<&'static str> {
    let near = nearest(word, CommandHelp::names())?;
    if is_tool_word(near) { CommandHelp::of(near).map(|help| help.name) } else { Some(near) }
}

/// The `rule` command that was probably meant by a line that has the name of a rule anywhere.
pub(super) fn meant_rule(first: &CommandToken, rest: &[CommandToken]) -> Option<String> {
    let words = std::iter::once(first).chain(rest).flat_map(|word| word.text.split(['=', ':', ',']));
    let rule: Rule = words.filter(|word| !is_option(word)).find_map(|word| word.parse().ok())?;
    Some(format!("rule {} {}", rule.name(), meant_position(first, rest)))
}

/// The command that was probably meant by a line such as `enable preVote` or `turn off the commit rule`.
fn meant_switch(first: &CommandToken, rest: &[CommandToken]) -> Option<String> {
    ["enable", "disable", "turn", "switch", "off", "without", "break"]
        .iter()
        .find(|verb| verb.eq_ignore_ascii_case(&first.text))?;
    let position = meant_position(first, rest);
    let mut options = rest.iter().filter_map(|word| option_commands::find_option(&word.text));
    Some(match options.find(|option| option_commands::values_of(option).contains(&position)) {
        Some(option) => format!("option {option} {position}"),
        None => format!("rule NAME {position}"),
    })
}

fn meant_position(first: &CommandToken, rest: &[CommandToken]) -> &'static str {
    let is_on =
        |word: &CommandToken| ["on", "enable", "true", "yes"].contains(&word.text.to_lowercase().as_str());
    if is_on(first) || rest.iter().any(is_on) { "on" } else { "off" }
}

/// The `option` command that was probably meant by a line that begins with the name of an option.
pub(super) fn meant_option(word: &CommandToken, rest: &[CommandToken]) -> Option<String> {
    let (name, value) = word.text.split_once('=').unwrap_or((&word.text, ""));
    let value = [value].into_iter().chain(rest.iter().map(|word| word.text.as_str()));
    let value = value.filter(|word| !word.is_empty() && *word != "=").collect::<Vec<_>>().join(" ");
    let switched = is_switch(&value).then(|| nearest(name, option_commands::option_names())).flatten();
    let option = option_commands::find_option(name).or(switched).filter(|_| !word.quoted)?;
    let value = if value.is_empty() { "VALUE" } else { &value };
    (value.chars().count() <= SHOWN_MAX).then(|| format!("option {option} {value}"))
}

/// Whether the text is on, off, yes or no, which suggests that an option was meant.
pub(super) fn is_switch(text: &str) -> bool {
    ["on", "off", "yes", "no"].iter().any(|known| known.eq_ignore_ascii_case(text))
}

/// Returns a line with the nearest command in the place of its first word.
pub(super) fn correct_first_word(line: &str) -> Option<String> {
    let (word, rest) = line.split_at(line.find(char::is_whitespace).unwrap_or(line.len()));
    // Almost every very short text is one letter away from some command.
    if word.chars().count() < 3 || line.chars().count() < 4 {
        return None;
    }
    Some(format!("{}{rest}", nearest(word, CommandHelp::names().filter(|name| !is_tool_word(name)))?))
}

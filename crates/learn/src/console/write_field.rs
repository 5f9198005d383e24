//! Translates what students type into their own Raft programs, where the console would take it for a write.

use super::command::ConsoleCommand;
use super::parse::{LINE_MAX, parse, parse_server_and_role};
use super::tokenizer::{CommandToken, split};
use crate::i18n::{LocalizedText, say};
use crate::kv::Op;

/// Returns the console's line for a line of the page's write field.
///
/// # Errors
/// For `exit` and `quit`, which have nothing to end.
pub fn translate_field_line(line: &str) -> Result<String, LocalizedText> {
    // The console reports a line that is too long or badly quoted.
    let words = if line.len() <= LINE_MAX { split(line).unwrap_or_default() } else { Vec::new() };
    match &words[..] {
        [word] if is_keyword(word, "exit") || is_keyword(word, "quit") => {
            Err(say!("console-nothing-to-exit", word = word.text.as_str()))
        }
        [word] if word.quoted && is_write_command(&word.text) => Ok(word.text.clone()),
        [set, server, role]
            if is_keyword(set, "set")
                && !server.quoted
                && !role.quoted
                && let Some((server, role)) = parse_server_and_role(&server.text, &role.text) =>
        {
            Ok(format!("state {server} {role}"))
        }
        _ => Ok(line.into()),
    }
}

fn is_keyword(word: &CommandToken, keyword: &str) -> bool {
    !word.quoted && word.text.eq_ignore_ascii_case(keyword)
}

/// Whether a text is a command such as `SET x=101`. Other text in quotes is replicated as it is.
fn is_write_command(text: &str) -> bool {
    let verb = text.split_whitespace().next().unwrap_or_default();
    ["set", "update"].iter().any(|known| known.eq_ignore_ascii_case(verb))
        && text.contains('=')
        && matches!(parse(text), Ok(ConsoleCommand::Ask(Op::Put { .. }, ..)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_lines_of_students_programs_are_translated_and_all_others_stay() {
        for (typed, meant) in [
            ("set 2 CANDIDATE", "state S2 candidate"),
            ("SET s5 Leader", "state S5 leader"),
            ("set 1 FOLLOWER", "state S1 follower"),
            ("\"SET x=101\"", "SET x=101"),
            ("'UPDATE status=active'", "UPDATE status=active"),
        ] {
            assert_eq!(translate_field_line(typed).unwrap(), meant);
        }
        for line in [
            "put 2 leader",
            "set 2 \"leader\"",
            "\"exit\"",
            "exit = 1",
            "\"set the table\"",
            "\"kill S1\"",
            "\"x",
        ] {
            assert_eq!(translate_field_line(line).unwrap(), line);
        }
        for line in ["exit", " QUIT "] {
            assert!(translate_field_line(line).unwrap_err().to_string().starts_with("Nothing was written"));
        }
    }
}

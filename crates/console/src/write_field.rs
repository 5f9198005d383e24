//! Reads a line of the page's write field, where students also type what their own Raft programs take.

use super::client_request::ClientRequest;
use super::command::{Command, RequestedServerRole};
use super::doubts::correct_assignment;
use super::parse::{LINE_MAX, Place, not_a_request, parse, parse_in};
use super::server_ref::ServerRef;
use super::tokenizer::{abbreviate, parse_server_and_role, split};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{ReadMode, ServerId};
use wavetank_sim::kv::Op;

/// A request whose client the page chooses: the operation, the server to try first, and the read mode.
pub type ParsedClientRequest = (Op, Option<ServerId>, Option<ReadMode>);

/// What a line of the write field asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FieldLine {
    /// The page sends its default request.
    Empty,
    /// A client's request.
    Request(ParsedClientRequest),
    /// A command of the console.
    Command(Command),
    /// The answer to `exit` or `quit`, which have nothing to end.
    Remark(LocalizedText),
}

impl FieldLine {
    /// Parses a line.
    ///
    /// # Errors
    /// If it is most likely a mistyped command or assignment.
    pub fn read(line: &str) -> Result<FieldLine, LocalizedText> {
        // The parser reports a line that is too long or badly quoted.
        let words = if line.len() <= LINE_MAX { split(line).unwrap_or_default() } else { Vec::new() };
        let command = match &words[..] {
            [word] if word.is("exit") || word.is("quit") => {
                return Ok(FieldLine::Remark(say!("console-nothing-to-exit", word = word.text.as_str())));
            }
            [word]
                if word.quoted
                    && let Some(write) = read_quoted_write(&word.text) =>
            {
                write
            }
            [set, server, role]
                if set.is("set")
                    && !server.quoted
                    && !role.quoted
                    && let Some((server, role)) = parse_server_and_role(&server.text, &role.text) =>
            {
                Command::State(server.into(), RequestedServerRole::named(role)?)
            }
            [_, ..] if let Some(near) = correct_assignment(line) => {
                return Err(say!("console-no-request", line = abbreviate(line.trim()), near));
            }
            _ => parse_in(line, Place::Field)?,
        };
        Ok(match command {
            Command::Nothing => FieldLine::Empty,
            Command::Ask(ClientRequest { op, from: None, to: None, mode }) => {
                FieldLine::Request((op, None, mode))
            }
            Command::Ask(ClientRequest { op, from: None, to: Some(ServerRef::Id(to)), mode }) => {
                FieldLine::Request((op, Some(to), mode))
            }
            command => FieldLine::Command(command),
        })
    }

    /// Parses a line where no command may run. Returns `None` if it is empty.
    ///
    /// # Errors
    /// If it is no request.
    pub fn read_request(line: &str) -> Result<Option<ParsedClientRequest>, LocalizedText> {
        match FieldLine::read(line)? {
            FieldLine::Empty => Ok(None),
            FieldLine::Request(request) => Ok(Some(request)),
            FieldLine::Command(_) => Err(not_a_request(line)),
            FieldLine::Remark(remark) => Err(remark),
        }
    }

    /// Whether the command's answer says more than the narrator, who sees only single messages.
    #[must_use]
    pub fn has_own_answer(command: &Command) -> bool {
        matches!(command, Command::Round(_))
    }
}

/// Reads a text such as `SET x=101` as a write. Other text in quotes is replicated as it is.
fn read_quoted_write(text: &str) -> Option<Command> {
    let verb = text.split_whitespace().next()?;
    let is_write =
        ["set", "update"].iter().any(|known| known.eq_ignore_ascii_case(verb)) && text.contains('=');
    let command = parse(text).ok().filter(|_| is_write)?;
    matches!(command.op(), Some(Op::Put { .. })).then_some(command)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_lines_of_students_programs_are_understood_and_all_others_stay() {
        for (typed, meant) in [
            ("set 2 CANDIDATE", "state S2 candidate"),
            ("SET s5 Leader", "state S5 leader"),
            ("set 1 FOLLOWER", "state S1 follower"),
            ("\"SET x=101\"", "SET x=101"),
            ("'UPDATE status=active'", "UPDATE status=active"),
            ("set 2 \"leader\"", "put 2 leader"),
            ("\"exit\"", "submit exit"),
            ("exit = 1", "put exit 1"),
            ("\"set the table\"", "submit set the table"),
            ("\"kill S1\"", "submit kill S1"),
        ] {
            let command = match FieldLine::read(typed).unwrap() {
                FieldLine::Request((op, None, None)) => op.into(),
                FieldLine::Command(command) => command,
                other => panic!("{typed}: {other:?}"),
            };
            assert_eq!(Ok(command), parse(meant), "{typed}");
        }
        for line in ["exit", " QUIT "] {
            assert!(
                FieldLine::read_request(line).unwrap_err().to_string().starts_with("Nothing was written")
            );
        }
    }
}

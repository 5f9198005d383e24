//! Parses the rounds, and `expect`.

use super::super::command::Command;
use super::super::option_commands::value_by_name;
use super::super::rounds::{MessageKind, RoundCommand};
use super::super::server_ref::ServerRef;
use super::super::tokenizer::CommandToken;
use super::CommandParser;
use super::script_commands::goal_error;
use wavetank_base::i18n::LocalizedText;
use wavetank_raft::Index;
use wavetank_sim::Endpoint;

impl CommandParser<'_> {
    /// Returns `None` for any other command, and for `deliver` and `drop` of the oldest message.
    pub(super) fn round_command(&self) -> Option<Result<Command, LocalizedText>> {
        Some(match (self.help.name, self.words) {
            ("elect", _) => self.elect().map(Command::Round),
            ("replicate", _) => self.replicate().map(Command::Round),
            ("retry", _) => self.retry().map(Command::Round),
            ("deliver", [ends @ .., kind]) if ends.len() == 2 => self.deliver(ends, kind).map(Command::Round),
            ("drop", [all]) if all.is("all") => Ok(Command::Round(RoundCommand::DropAll)),
            ("expect", _) => self.expect(),
            _ => return None,
        })
    }

    fn elect(&self) -> Result<RoundCommand, LocalizedText> {
        let [candidate, rest @ ..] = self.words else { return Err(self.usage_error()) };
        Ok(RoundCommand::Elect {
            candidate: self.server(candidate)?,
            voters: self.servers_after("by", rest)?,
        })
    }

    fn replicate(&self) -> Result<RoundCommand, LocalizedText> {
        let [leader, words @ ..] = self.words else { return Err(self.usage_error()) };
        let leader = self.server(leader)?;
        let mut words = CommandParser { words, ..*self }.split_arguments(&[',']);
        let is_unconfirmed = words.pop_if(|word| word.is("unconfirmed")).is_some();
        let is_unanswered = words.pop_if(|word| word.is("unanswered")).is_some();

        // `up to N` may come before or after the followers.
        let mut up_to = None;
        if let Some(at) = words.windows(3).position(|three| three[0].is("up") && three[1].is("to")) {
            up_to = Some(Index(words[at + 2].text.parse().map_err(|_| self.usage_error())?));
            words.drain(at..at + 3);
        }
        let followers = self.servers_after("to", &words)?;
        Ok(RoundCommand::Replicate { leader, followers, up_to, is_unanswered, is_unconfirmed })
    }

    fn retry(&self) -> Result<RoundCommand, LocalizedText> {
        let [client] = self.words else { return Err(self.usage_error()) };
        let Ok(Endpoint::Client(client)) = client.text.parse() else { return Err(self.usage_error()) };
        Ok(RoundCommand::Retry(client))
    }

    fn deliver(&self, ends: &[CommandToken], kind: &CommandToken) -> Result<RoundCommand, LocalizedText> {
        let (from, to) = CommandParser { words: ends, ..*self }.two_servers()?;
        let kinds = MessageKind::ALL.map(|kind| (kind.name(), kind));
        let kind = value_by_name(&kinds, &kind.text).ok_or_else(|| self.usage_error())?;
        Ok(RoundCommand::Deliver { from, to, kind })
    }

    fn expect(&self) -> Result<Command, LocalizedText> {
        let (_, goal) = self.line.trim().split_once(char::is_whitespace).ok_or_else(|| self.usage_error())?;
        goal.trim().parse().map(Command::Expect).map_err(|why| goal_error(&why))
    }

    /// Parses an optional list of servers that begins with a keyword.
    fn servers_after(
        &self,
        keyword: &str,
        words: &[CommandToken],
    ) -> Result<Option<Vec<ServerRef>>, LocalizedText> {
        match words {
            [] => Ok(None),
            [first, all] if first.is(keyword) && all.is("all") => Ok(None),
            [first, words @ ..] if first.is(keyword) => Ok(Some(CommandParser { words, ..*self }.servers()?)),
            _ => Err(self.usage_error()),
        }
    }
}

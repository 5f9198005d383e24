//! Parses the commands that are named after the tools of lessons, and the requests that name a server.

use super::super::client_request::ClientRequest;
use super::super::command::{Command, RequestedServerRole};
use super::super::help::CommandHelp;
use super::super::manual_commands::InFlightMessageAction;
use super::super::option_commands::value_by_name;
use super::super::server_ref::{EndpointRef, ServerRef};
use super::super::tokenizer::{CommandToken, looks_like_server, skip_article};
use super::{
    CommandParser, Place, is_text, names_server, not_a_request, parse_shorthand, read_command, read_text,
};
use wavetank_base::i18n::LocalizedText;
use wavetank_base::spelling::nearest;
use wavetank_raft::ReadMode;
use wavetank_sim::Endpoint;
use wavetank_sim::kv::Op;

impl CommandParser<'_> {
    /// Returns `None` for any other command.
    pub(super) fn tool_command(&self) -> Option<Result<Command, LocalizedText>> {
        Some(match self.help.name {
            "write" => self.write().map(Command::from),
            "at" => self.request_to_server(),
            "client" => self.local_request(),
            "write-here" | "read-here" | "read-memory" => self.request_here(),
            "step-down" => self.one_server().map(|id| Command::State(id, RequestedServerRole::Follower)),
            "send-heartbeat" => self.two_servers().map(|(from, to)| Command::Send(from, to, true)),
            "manual" | "heartbeat" | "propose" | "deliver" | "drop" | "hold" | "release" | "duplicate"
            | "exchange" => self.manual_command(),
            _ => return None,
        })
    }

    fn manual_command(&self) -> Result<Command, LocalizedText> {
        let on_message = |kind| self.endpoints().map(|(from, to)| Command::Message(kind, from, to));
        match (self.help.name, self.words) {
            ("manual", []) => Ok(Command::Manual(true)),
            ("manual", [word]) => value_by_name(&[("on", true), ("off", false)], &word.text)
                .map(Command::Manual)
                .ok_or_else(|| self.usage_error()),
            ("heartbeat", [word]) if let Some(EndpointRef::Server(server)) = parse_endpoint(word) => {
                Ok(Command::Heartbeat(server))
            }
            ("propose", _) => {
                let (server, rest) = self.split_server()?;
                let op = match parse_shorthand("", rest.words, |_| false) {
                    Some(op @ Op::Put { .. }) if !rest.words.first().is_some_and(looks_like_server) => op,
                    _ => rest.write()?,
                };
                Ok(Command::Propose(server, op))
            }
            ("deliver", _) => on_message(InFlightMessageAction::Deliver),
            ("drop", _) => on_message(InFlightMessageAction::Drop),
            ("hold", _) => on_message(InFlightMessageAction::Hold),
            ("release", _) => on_message(InFlightMessageAction::Release),
            ("duplicate", _) => on_message(InFlightMessageAction::Duplicate),
            ("exchange", _) => self.endpoints().map(|(from, to)| Command::Exchange(from, to)),
            _ => Err(self.usage_error()),
        }
    }

    /// Parses a message's sender and receiver.
    fn endpoints(&self) -> Result<(EndpointRef, EndpointRef), LocalizedText> {
        let [from, to] = self.words else { return Err(self.usage_error()) };
        parse_endpoint(from).zip(parse_endpoint(to)).ok_or_else(|| self.usage_error())
    }

    /// Returns the server that the first argument names, and a parser for the others.
    fn split_server(&self) -> Result<(ServerRef, Self), LocalizedText> {
        match skip_article(self.words) {
            [server, words @ ..] if names_server(server) => {
                Ok((self.server(server)?, CommandParser { words, line: &self.line[server.end..], ..*self }))
            }
            _ => Err(self.usage_error()),
        }
    }

    /// Returns the server that the first argument names, and the line after it.
    fn split_route(&self) -> Result<(ServerRef, &str), LocalizedText> {
        let (server, rest) = self.split_server()?;
        if rest.words.is_empty() { Err(self.usage_error()) } else { Ok((server, rest.line.trim())) }
    }

    /// Parses `x 5`, `x=5` or `x = 5`.
    fn write(&self) -> Result<Op, LocalizedText> {
        let pair = match self.words {
            // `write S1 x=5` is not meant to set the key S1.
            [first, ..] if looks_like_server(first) => None,
            [one] => one.text.split_once('=').filter(|(key, _)| !key.is_empty()),
            [key, value] => Some((key.text.as_str(), value.text.as_str())),
            [key, sign, value] if sign.text == "=" => Some((key.text.as_str(), value.text.as_str())),
            _ => None,
        };
        pair.map(|(key, value)| Op::put(key, value)).ok_or_else(|| self.usage_of_text())
    }

    fn request_to_server(&self) -> Result<Command, LocalizedText> {
        // Parsing a further route would recurse as deep as the line is long.
        let next = self.words.get(1).and_then(|word| CommandHelp::of(&word.text));
        if next.is_some_and(|help| ["at", "client"].contains(&help.name)) {
            return Err(self.usage_error());
        }
        let (server, line) = self.split_route()?;
        match read_command(line, Place::Console)? {
            Command::Ask(request) if request.from.is_none() => {
                Ok(Command::Ask(ClientRequest { to: Some(server), ..request }))
            }
            Command::Change(change, _) => Ok(Command::Change(change, Some(server))),
            _ => Err(self.usage_error()),
        }
    }

    fn local_request(&self) -> Result<Command, LocalizedText> {
        // A further `client` would recurse in the same way.
        if let [_, next, server, ..] = self.words
            && nearest(&next.text, ["client"].into_iter()).is_some()
            && names_server(server)
        {
            return Err(self.usage_error());
        }
        let (server, line) = self.split_route()?;
        let command = read_command(line, Place::Console)
            .or_else(|why| if is_text(line) { read_text(line) } else { Err(why) });
        match command? {
            Command::Ask(request) if request.from.is_none() => {
                Ok(Command::Ask(ClientRequest { from: Some(server), ..request }))
            }
            _ => Err(not_a_request(line)),
        }
    }

    fn request_here(&self) -> Result<Command, LocalizedText> {
        let (server, rest) = self.split_server()?;
        let (op, mode) = match (self.help.name, rest.words) {
            ("write-here", _) => (rest.write()?, None),
            ("read-here", [key]) => (Op::get(&key.text), None),
            ("read-memory", [key]) => (Op::get(&key.text), Some(ReadMode::Local)),
            _ => return Err(self.usage_of_text()),
        };
        Ok(Command::Ask(ClientRequest { op, from: Some(server), to: None, mode }))
    }
}

fn parse_endpoint(word: &CommandToken) -> Option<EndpointRef> {
    if word.is_leader() {
        return Some(EndpointRef::Server(ServerRef::Leader));
    }
    word.text.parse::<Endpoint>().ok().map(EndpointRef::from)
}

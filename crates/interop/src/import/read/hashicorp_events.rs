//! Parses hashicorp/raft's log lines about elections and membership, as text or as JSON.
//!
//! The messages come from `raft.go` and `api.go` in hashicorp/raft. Since 1.1.2 they have named fields, in
//! the format of hashicorp/go-hclog. Earlier versions embed the values in the message.

use super::line_splitter::match_pattern;
use super::server_log_preprocessor::{ServerLogLine, origin_from_prefix, split_json};
use crate::import::election_causes::KnownElectionCause;
use crate::import::timestamps::{self, parse_timestamp};
use serde::Deserialize;
use serde_json::{Map, Value};

/// A log line about an election or the membership.
pub(super) struct HashicorpEvent {
    pub(super) line: u64,
    pub(super) at_us: Option<i64>,
    /// The host, container or pod according to a log collector; empty if unknown.
    pub(super) origin: String,
    /// The program, where the name of the logger shows it. Vault, Nomad and Consul often share a host and its journal.
    pub(super) product: Option<&'static str>,
    /// The address of the logging server, unless it is a wildcard. Only changes of role in text logs have it.
    pub(super) address: Option<String>,
    /// Whether the line has the wording up to 1.1.1, when there was no PreVote.
    pub(super) has_old_wording: bool,
    pub(super) kind: HashicorpEventKind,
}

pub(super) enum HashicorpEventKind {
    /// The server starts, with these voters if it has a configuration.
    Start(Vec<String>),
    /// The server becomes a follower, of this leader if it knows one.
    Follower(Option<String>),
    /// The server tries to win this term. Since 1.7 a PreVote comes first, so it may never enter the term.
    Candidate(Option<u64>),
    Leader,
    /// The server has entered this term as a candidate. At DEBUG level it gives its ID.
    StartsElection(u64, Option<String>),
    Vote(u64, String),
    /// The server has won an election. The term is logged since 1.3.10.
    Won(Option<u64>),
    /// The leader changes the set of voters.
    Voters(Vec<String>),
    /// The server logs why it starts an election, steps down or refuses a vote.
    Cause(String, &'static KnownElectionCause),
}

/// A log line, split into prefix, logger, time, message and fields.
pub(super) struct HashicorpLogLine<'a> {
    prefix: &'a str,
    logger: String,
    at_us: Option<i64>,
    sentence: String,
    fields: Vec<(String, String)>,
    has_old_wording: bool,
}

/// The beginnings of relevant messages. The first letter is left out, because it was a capital up to 1.1.1.
const BEGINNINGS: [&str; 21] = [
    "ewer term discovered",
    "re-vote denied: found newer term",
    "ntering follower state",
    "ntering candidate state",
    "ntering leader state",
    "lection won",
    "lection timeout reached",
    "eartbeat timeout reached",
    "eartbeat timeout from ",
    "re-vote successful, starting election",
    "re-vote campaign failed",
    "ote granted: from=",
    "oting for self: term=",
    "nitial configuration: index=",
    "pdating configuration: command=",
    "ailed to contact quorum of nodes",
    "eer has newer term, stopping replication",
    "ost leadership because received a requestVote",
    "ew leader elected, stepping down",
    "ejecting vote ",
    "ejecting pre-vote request ",
];

/// Splits a text line into its prefix, its logger, and the message with its fields. Examples:
/// `2026-12-18T18:45:24.741Z [INFO]  storage.raft: election won: term=2`, or rqlite's `[raft] 2026/12/18 18:45:24 [INFO] election won`.
pub(super) fn split_text(line: &str) -> Option<(&str, &str, &str)> {
    line.contains("raft").then(|| split_at_logger(line)).flatten().or_else(|| split_at_sentence(line))
}

fn split_at_logger(line: &str) -> Option<(&str, &str, &str)> {
    let levels = ["[INFO]", "[DEBUG]", "[WARN]", "[ERROR]", "[ERR]", "[TRACE]"];
    let (prefix, rest) =
        levels.iter().filter_map(|level| line.split_once(level)).min_by_key(|(prefix, _)| prefix.len())?;
    let rest = rest.trim();
    match rest.split_once(": ") {
        Some((logger, rest)) if is_raft(logger) => Some((prefix, logger, rest)),
        _ => prefix.contains("[raft] ").then_some((prefix, "raft", rest)),
    }
}

/// Finds a message of hashicorp/raft after an unknown prefix.
fn split_at_sentence(line: &str) -> Option<(&str, &str, &str)> {
    // Reject most lines with a few cheap searches, before trying every known message.
    if !["ntering ", "lect", "ote ", "oting ", "onfiguration: ", "stepping down", "newer term"]
        .iter()
        .any(|it| line.contains(it))
    {
        return None;
    }

    let old = line.find("Node at ").filter(|at| line[*at..].contains("] entering "));
    let old = old.or_else(|| line.get(..line.find(" has newer term")?)?.rfind("peer "));
    let at = old.or_else(|| BEGINNINGS.iter().find_map(|words| line.find(words)?.checked_sub(1)))?;
    let (before, sentence) = line.split_at_checked(at)?;
    let before = before.trim_end().trim_end_matches(':');
    let (prefix, logger) = before.rsplit_once([' ', '\t']).unwrap_or(("", before));
    Some(if is_raft(logger) { (prefix, logger, sentence) } else { (before, "raft", sentence) })
}

/// Whether an address identifies a host, unlike a wildcard such as `[::]:8201`.
fn names_host(address: &str) -> bool {
    let host = address.rsplit_once(':').map_or(address, |(host, _)| host).trim_matches(['[', ']']);
    host.contains(|sign| !matches!(sign, '0' | ':' | '.'))
}

fn is_raft(logger: &str) -> bool {
    logger == "raft" || logger.ends_with(".raft") && !logger.contains(' ')
}

/// Rewrites a message of hashicorp/raft up to 1.1.1 into its later form.
fn modernise_message(text: &str) -> Option<String> {
    Some(if let Some([node, role, rest]) = match_pattern(text, "Node at {} entering {} state{}") {
        let term = rest.strip_prefix(" in term ").map(|term| format!(" term={term}")).unwrap_or_default();
        let leader = match_pattern(rest, " (Leader: {})").map(|[leader]| format!(" leader={leader}"));
        let leader = leader.unwrap_or_default();
        format!("entering {} state: node=\"Node at {node}\"{term}{leader}", role.to_lowercase())
    } else if let Some([peer]) = match_pattern(text, "peer {} has newer term") {
        format!("peer has newer term, stopping replication: peer=\"{peer}\"")
    } else if let Some([_, from, leader]) =
        match_pattern(text, "Rejecting vote {}from {} since we have a leader: {}")
    {
        format!("rejecting vote request since we have a leader: from={from} leader={leader}")
    } else if let Some([_, from, what, own, theirs]) =
        match_pattern(text, "Rejecting vote {}from {} since our last {} is greater ({}, {})")
    {
        let positions = format!("last-{what}=\"{own}\" last-candidate-{what}=\"{theirs}\"");
        format!("rejecting vote request since our last {what} is greater: from={from} {positions}")
    } else if let Some([from, term, tally]) =
        match_pattern(text, "Vote granted from {} in term {}. Tally: {}")
    {
        format!("vote granted: from={from} term={term} tally={tally}")
    } else if let Some([index, servers]) = match_pattern(text, "Initial configuration (index={}): {}") {
        format!("initial configuration: index={index} servers=\"{servers}\"")
    } else if let Some([_, servers]) = match_pattern(text, "Updating configuration with {}) to {}") {
        format!("updating configuration: servers=\"{servers}\"")
    } else {
        format!("election won: tally={}", text.strip_prefix("Election won. Tally: ")?)
    })
}

fn object(json: &str) -> Option<Map<String, Value>> {
    Map::deserialize(&mut serde_json::Deserializer::from_str(json)).ok()
}

fn fields_of(object: &Map<String, Value>) -> Vec<(String, String)> {
    let text = |value: &Value| match (value["ID"].as_str(), value["Address"].as_str()) {
        // Write a peer as the text format does.
        (Some(id), Some(address)) => format!("{{{} {id} {address}}}", value["Suffrage"]),
        _ => value.as_str().map_or_else(|| value.to_string(), String::from),
    };
    object.iter().map(|(name, value)| (name.clone(), text(value))).collect()
}

impl<'a> HashicorpLogLine<'a> {
    /// Parses a line. `highest_term` is that of the lines before it.
    pub(super) fn of(record: ServerLogLine<'a>, highest_term: Option<u64>) -> Option<HashicorpLogLine<'a>> {
        let of_json = HashicorpLogLine::of_json(record.text);
        if of_json.is_some() || record.text.contains("\"@message\"") {
            return of_json;
        }
        HashicorpLogLine::of_text(record, highest_term)
    }

    fn of_text(record: ServerLogLine<'a>, highest_term: Option<u64>) -> Option<HashicorpLogLine<'a>> {
        let (prefix, logger, text) = split_text(record.text)?;
        let reworded = modernise_message(text);
        let text = reworded.as_deref().unwrap_or(text);

        // zap's console format has the fields as JSON.
        let (text, json) = split_json(text).filter(|(text, _)| !text.contains('=')).unwrap_or((text, ""));
        // The fields begin with the first name before an equals sign.
        let names_at = text
            .find('=')
            .map_or(text.len(), |equals| text[..equals].rfind(' ').map_or(0, |space| space + 1));
        let (sentence, mut rest) = text.split_at(names_at);

        let mut fields = object(json).as_ref().map(fields_of).unwrap_or_default();
        while let Some((name, value)) = rest.split_once('=') {
            // A term that has lost a digit would hardly be above all earlier ones.
            let is_new_term = name.trim() == "term"
                && highest_term.is_some_and(|highest| value.parse().is_ok_and(|term: u64| term > highest));
            let ended = match value.strip_prefix('"') {
                Some(quoted) => quoted.split_once('"'),
                None => value.split_once(' ').or((!record.is_open || is_new_term).then_some((value, ""))),
            };
            let Some((value, after)) = ended else { break };
            fields.push((name.trim().into(), value.into()));
            rest = after;
        }

        let sentence = sentence.trim().trim_end_matches([':', '"']).into();
        Some(HashicorpLogLine {
            prefix,
            logger: logger.into(),
            at_us: timestamps::last_in_prefix(prefix),
            sentence,
            fields,
            has_old_wording: reworded.is_some(),
        })
    }

    fn of_json(line: &'a str) -> Option<HashicorpLogLine<'a>> {
        let (prefix, json) = split_json(line)?;
        let line = object(json)?;
        let text = |names: &[&str]| names.iter().find_map(|name| line.get(*name)?.as_str());
        let sentence = text(&["@message", "msg", "message"])?;
        let logger = text(&["@module", "logger"]).filter(|logger| is_raft(logger));
        let logger = logger.or_else(|| {
            split_at_sentence(sentence).filter(|(prefix, ..)| prefix.is_empty()).map(|_| "raft")
        })?;

        let at_us = text(&["@timestamp", "time", "ts", "timestamp"]).and_then(parse_timestamp);
        Some(HashicorpLogLine {
            prefix,
            logger: logger.into(),
            at_us,
            sentence: sentence.into(),
            fields: fields_of(&line),
            has_old_wording: false,
        })
    }

    fn field(&self, name: &str) -> Option<&str> {
        self.fields.iter().find(|(other, _)| other == name).map(|(_, value)| value.as_str())
    }

    pub(super) fn term(&self) -> Option<u64> {
        self.field("term")?.parse().ok()
    }

    /// The members in the line's configuration: suffrage, ID and address.
    fn members(&self) -> Option<impl Iterator<Item = [&str; 3]>> {
        let list = self.field("servers").filter(|list| list.ends_with(']'))?;
        Some(list.split('{').filter_map(|member| match_pattern(member, "Suffrage:{} ID:{} Address:{}}")))
    }

    fn voters(&self) -> Option<Vec<String>> {
        Some(
            self.members()?
                .filter(|[suffrage, ..]| *suffrage == "Voter")
                .map(|[_, id, _]| id.into())
                .collect(),
        )
    }

    /// Returns the pairs of server ID and address in the line.
    pub(super) fn addresses(&self) -> Vec<(&str, &str)> {
        let named = [
            ("from", "address"),
            ("leader-id", "leader-address"),
            ("leader-id", "leader"),
            ("last-leader-id", "last-leader-addr"),
            ("server-id", "server-addr"),
        ];
        let named = named.iter().filter_map(|(id, address)| self.field(id).zip(self.field(address)));
        let peers =
            ["peer", "target"].iter().filter_map(|name| match_pattern(self.field(name)?, "{{} {} {}}"));
        let members = peers.chain(self.members().into_iter().flatten()).map(|[_, id, address]| (id, address));
        named.chain(members).filter(|(id, address)| !id.is_empty() && names_host(address)).collect()
    }

    /// Returns the first of these fields that has a value.
    fn first_field(&self, names: &[&str]) -> Option<&str> {
        names.iter().find_map(|name| self.field(name).filter(|value| !value.is_empty()))
    }

    fn leader(&self) -> Option<&str> {
        self.first_field(&["leader-id", "leader-address", "leader"])
    }

    /// Returns the message that states a cause, followed by the servers, terms and log positions that it gives.
    fn with_details(&self, cause: &KnownElectionCause) -> String {
        let peer = self.first_field(&[
            "peer",
            "last-leader-id",
            "last-leader-addr",
            "last-leader",
            "from",
            "candidate",
        ]);
        let peer = peer.map(|peer| match_pattern(peer, "{{} {} {}}").map_or(peer, |[_, id, _]| id));
        let term = self.field("term").filter(|_| cause.is_higher_term());
        let positions = ["last-term", "last-candidate-term", "last-index", "last-candidate-index"];
        let details = [("peer", peer), ("leader", self.leader()), ("term", term)]
            .into_iter()
            .chain(positions.map(|name| (name, self.field(name))));

        let details: String =
            details.filter_map(|(name, value)| Some(format!(" {name}={}", value?))).collect();
        if details.is_empty() { self.sentence.clone() } else { format!("{}:{details}", self.sentence) }
    }

    /// Returns the line's event, or `None` if the line is irrelevant.
    pub(super) fn event(&self, line: u64) -> Option<HashicorpEvent> {
        let term = self.term();
        let kind = match self.sentence.as_str() {
            "initial configuration" => HashicorpEventKind::Start(self.voters()?),
            "updating configuration" => HashicorpEventKind::Voters(self.voters()?),
            "entering follower state" => HashicorpEventKind::Follower(self.leader().map(String::from)),
            "entering candidate state" => HashicorpEventKind::Candidate(term),
            "entering leader state" => HashicorpEventKind::Leader,
            "pre-vote successful, starting election" => HashicorpEventKind::StartsElection(term?, None),
            "voting for self" => {
                HashicorpEventKind::StartsElection(term?, self.field("id").map(String::from))
            }
            "vote granted" => HashicorpEventKind::Vote(term?, self.field("from")?.into()),
            "election won" => HashicorpEventKind::Won(term),
            sentence => KnownElectionCause::from_log_message(sentence)
                .map(|cause| HashicorpEventKind::Cause(self.with_details(cause), cause))?,
        };

        let node = ["node", "follower", "leader"].into_iter().find_map(|name| self.field(name));
        if node.is_none() && self.sentence.starts_with("entering") {
            // The line was truncated before the server's address.
            return None;
        }
        let address = node
            .filter(|_| !matches!(kind, HashicorpEventKind::Cause(..)))
            .and_then(|node| match_pattern(node, "Node at {} ["));
        let address =
            address.map(|[address]| address).filter(|address| names_host(address)).map(String::from);

        let products = [("nomad", "Nomad"), ("agent.", "Consul"), ("storage.", "Vault"), ("ha.", "Vault")];
        let product =
            products.iter().find(|(begin, _)| self.logger.starts_with(begin)).map(|(_, name)| *name);
        Some(HashicorpEvent {
            line,
            at_us: self.at_us,
            origin: origin_from_prefix(self.prefix),
            product,
            address,
            has_old_wording: self.has_old_wording,
            kind,
        })
    }
}

//! Reads elections from etcd's server log, as JSON, in the console format, or as the text that was the
//! default up to 3.4.
//!
//! The messages come from `raft.go` and `node.go` in etcd-io/raft, formerly `raft/` in etcd. Each names the
//! server that logs it. They say nothing about entries, acknowledgements or commits.

use super::line_splitter::match_pattern;
use super::server_log_preprocessor::{
    FactSequencesByServer, PendingServerNames, ServerLogLine, ServerLogParser, split_json,
};
use crate::import::cluster_log::{ImportedRole, IndexAndTerm, LogFactKind, ServerIndex};
use crate::import::election_causes::{KnownElectionCause, REJECTED, find_peer};
use crate::import::parsed_file_contents::{FactSequenceId, ImportedFileFacts, SkipReason};
use crate::import::timestamps::{self, parse_timestamp};
use serde::Deserialize;
use serde_json::Value;
use std::borrow::Cow;
use std::collections::HashMap;

/// The markers before a message in the text log: up to etcd 3.3, and outside raft in 3.4.
const TEXT_MARKS: [&str; 4] = [" | raft: ", " | etcdserver: ", " | embed: ", " | etcdserver/membership: "];

/// The phrases about votes up to etcd 3.0, each with its later form.
const OLD_WORDS: [(&str, &str); 5] = [
    ("] sent vote request ", "] sent MsgVote request "),
    (" received vote from ", " received MsgVoteResp from "),
    (" received vote rejection from ", " received MsgVoteResp rejection from "),
    ("] voted for ", "] cast MsgVote for "),
    ("] rejected vote from ", "] rejected MsgVote from "),
];

#[derive(Default, Deserialize)]
struct EtcdLogLine<'a> {
    ts: Option<Value>,
    #[serde(borrow, default)]
    msg: Cow<'a, str>,
    #[serde(borrow, rename = "local-member-id")]
    member: Option<Cow<'a, str>>,
    #[serde(borrow, rename = "local-member-attributes")]
    attributes: Option<Cow<'a, str>>,
    #[serde(borrow, rename = "cluster-id")]
    cluster: Option<Cow<'a, str>>,
    #[serde(borrow)]
    name: Option<Cow<'a, str>>,
    #[serde(borrow, rename = "removed-remote-peer-id")]
    removed: Option<Cow<'a, str>>,
}

#[derive(Default)]
pub(super) struct EtcdLogReader {
    sequences: FactSequencesByServer,
    names: PendingServerNames,
    writers: HashMap<ServerIndex, EtcdWriter>,
}

/// What is known of a server that has logged a line.
#[derive(Default)]
struct EtcdWriter {
    cluster: Option<String>,
    term: Option<u64>,
    /// The server's last role, with the term in which it took that role.
    role: Option<(ImportedRole, u64)>,
}

/// Splits a line of the console format that is about the server's identity into its prefix, its message and
/// its fields as JSON. The message follows the place in the source.
fn split_console(line: &str) -> Option<(&str, &str, &str)> {
    let (before, json) = split_json(line)?;
    let after_file = before.rsplit_once(".go:")?.1;
    let message = after_file.trim_start_matches(|letter: char| letter.is_ascii_digit());
    let prefix = before.strip_suffix(message)?;
    let message = message.trim();
    let is_identity =
        message.contains("local member") || ["starting an etcd server", "removed member"].contains(&message);
    is_identity.then_some((prefix, message, json))
}

/// Splits a line of the text log into its prefix and its message.
fn split_text(line: &str) -> Option<(&str, &str)> {
    if let Some(found) = TEXT_MARKS.iter().find_map(|mark| line.split_once(mark)) {
        return Some(found);
    }
    // The format of etcd 3.4: `raft2026/03/09 09:00:01 INFO: a1 became leader at term 5`
    let framed =
        line.match_indices("raft").find(|(at, _)| parse_timestamp(line[at + 4..].trim_start()).is_some());
    let level = framed.and_then(|(at, _)| Some(at + line[at..].find(": ")?));
    level.map(|level| (&line[..level], &line[level + 2..])).or_else(|| split_at_sentence(line))
}

/// Whether a Go program other than etcd has logged this line through etcd's raft.
pub(super) fn is_of_another_program(line: &str) -> bool {
    line.contains(".go:") && find_sentence(line).is_some_and(|(.., is_of_etcd)| !is_of_etcd)
}

/// Splits a line of etcd into an unknown prefix and a message of its raft.
fn split_at_sentence(line: &str) -> Option<(&str, &str)> {
    let (prefix, sentence, is_of_etcd) = find_sentence(line)?;
    is_of_etcd.then_some((prefix, sentence))
}

/// Finds a message of etcd's raft, which begins with its server's ID. Returns the prefix, the message, and
/// whether etcd wrote it.
///
/// Programs with many Raft groups log the same messages with short IDs, and are not one cluster.
fn find_sentence(line: &str) -> Option<(&str, &str, bool)> {
    const AFTER_ID: [&str; 15] = [
        " became ",
        " is starting a new election ",
        " no leader at term ",
        " cannot campaign at term ",
        " received MsgPreVoteResp ",
        " [logterm: ",
        " [term: ",
        " [term ",
        " received MsgVoteResp ",
        " received vote ",
        " stepped down to ",
        " switched to configuration ",
        " elected leader ",
        " changed leader ",
        " lost leader ",
    ];
    const ID_LENGTH_MIN: usize = 12;
    const LIBRARY_PATHS: [&str; 2] = ["etcd/raft/", "etcd.io/raft/"];
    if !line.contains("term") && !line.contains(" quorum is ") && !line.contains(" voters=(") {
        return None;
    }

    let end = AFTER_ID.iter().chain(&[" [peers: "]).filter_map(|words| line.find(words)).min()?;
    let before = line[..end].trim_end_matches(|letter: char| letter.is_ascii_hexdigit());
    let id_length = end - before.len();
    if id_length == 0 || before.ends_with(char::is_alphabetic) {
        return None;
    }

    // The path of the library's source has "etcd" in it, whichever program uses it.
    let names_etcd = before.contains("etcd") && !LIBRARY_PATHS.iter().any(|path| before.contains(path));
    let prefix =
        ["raft.node: ", "newRaft "].iter().find_map(|word| before.strip_suffix(word)).unwrap_or(before);
    let sentence = line[prefix.len()..].split(['"', '\t']).next()?;
    Some((prefix, sentence, id_length >= ID_LENGTH_MIN || names_etcd))
}

impl<'a> EtcdLogLine<'a> {
    fn of_json(json: &'a str) -> Option<EtcdLogLine<'a>> {
        EtcdLogLine::deserialize(&mut serde_json::Deserializer::from_str(json)).ok()
    }

    /// Converts a message of the text log to the fields of its JSON form.
    fn of_text(msg: &'a str) -> EtcdLogLine<'a> {
        let line = EtcdLogLine { msg: msg.into(), ..EtcdLogLine::default() };
        if let Some(name) = msg.strip_prefix("name = ") {
            return EtcdLogLine { msg: "starting an etcd server".into(), name: Some(name.into()), ..line };
        }
        match match_pattern(msg.trim_start_matches("re"), "starting member {} in cluster {}") {
            Some([member, rest]) => {
                let member = Some(member.into());
                let cluster = rest.split(' ').next().map(Cow::from);
                EtcdLogLine { msg: "starting local member".into(), member, cluster, ..line }
            }
            None => line,
        }
    }
}

impl ServerLogParser for EtcdLogReader {
    fn is_own(line: &str) -> bool {
        if !line.contains("\"msg\"") {
            return split_text(line).is_some() || split_console(line).is_some();
        }
        let signs =
            ["\"raft\"", "\"raft/", "local member", "\"starting an etcd server\"", "\"removed member\""];
        signs.iter().any(|sign| line.contains(sign)) || split_at_sentence(line).is_some()
    }

    fn record(&mut self, record: ServerLogLine, draft: &mut ImportedFileFacts) {
        let of_json = |(prefix, json)| {
            let line = EtcdLogLine::of_json(json).filter(|line| !line.msg.is_empty())?;
            let at_us = match &line.ts {
                Some(Value::String(text)) => parse_timestamp(text),
                Some(Value::Number(seconds)) => seconds.as_f64().map(|seconds| (seconds * 1e6) as i64),
                _ => None,
            };
            Some((prefix, at_us, line, false))
        };
        let of_console = |(prefix, msg, json)| {
            let line = EtcdLogLine { msg: Cow::Borrowed(msg), ..EtcdLogLine::of_json(json)? };
            Some((prefix, timestamps::last_in_prefix(prefix), line, false))
        };
        let of_text = |(prefix, msg)| {
            (
                prefix,
                timestamps::last_in_prefix(prefix),
                EtcdLogLine::of_text(str::trim_end(msg)),
                record.is_open,
            )
        };

        let parsed = split_json(record.text)
            .and_then(of_json)
            .or_else(|| split_console(record.text).and_then(of_console))
            .or_else(|| split_text(record.text).map(of_text));
        let recognised = parsed.and_then(|(prefix, at_us, line, is_open)| {
            self.read_line(prefix, &line, LogLinePosition { line: record.line, at_us, is_open }, draft)
        });
        if recognised.is_none() {
            draft.count_skipped(SkipReason::Details);
        }
    }
}

#[derive(Clone, Copy)]
struct LogLinePosition {
    line: u64,
    at_us: Option<i64>,
    /// Whether the line may be truncated.
    is_open: bool,
}

impl EtcdLogReader {
    /// Returns the fact sequence of the server that logged a line.
    fn sequence_of(
        &mut self,
        own: ServerIndex,
        place: LogLinePosition,
        draft: &mut ImportedFileFacts,
    ) -> FactSequenceId {
        let strand = self.sequences.sequence_for(own, None, place.at_us, draft);
        let cluster = &self.writers.entry(own).or_default().cluster;
        if cluster.is_some() {
            draft.sequences[strand].cluster.clone_from(cluster);
        }
        strand
    }

    /// Records the facts in a log line. Returns `None` if the line is irrelevant.
    fn read_line(
        &mut self,
        prefix: &str,
        line: &EtcdLogLine,
        place: LogLinePosition,
        draft: &mut ImportedFileFacts,
    ) -> Option<()> {
        if line.msg == "starting an etcd server" {
            self.names.remember(prefix, line.name.as_deref()?);
        } else if line.msg.contains("local member") && !place.is_open {
            let own = server_by_hex_id(line.member.as_deref()?, draft)?;
            let published =
                line.attributes.as_deref().and_then(|all| match_pattern(all, "{Name:{} ClientURLs"));
            let stated =
                line.msg.ends_with("starting local member").then(|| self.names.claim(prefix)).flatten();
            if let Some(name) = published.map(|[name]| name).or(stated.as_deref()) {
                draft.set_label(own, name);
            }
            self.writers.entry(own).or_default().cluster = Some(line.cluster.as_deref()?.into());
            self.sequence_of(own, place, draft);
        } else if let Some(id) = line.removed.as_deref().filter(|id| Some(*id) == line.member.as_deref()) {
            // A removed member shuts down. A leader does so without logging that it steps down.
            let own = server_by_hex_id(id, draft)?;
            let strand = self.sequence_of(own, place, draft);
            draft.add_fact(strand, own, place.line, place.at_us, LogFactKind::Left);
        } else {
            self.read_raft_message(&line.msg, place, draft)?;
        }
        Some(())
    }

    /// Records the facts in a message of etcd's raft library. Returns `None` if it has none.
    fn read_raft_message(
        &mut self,
        msg: &str,
        place: LogLinePosition,
        draft: &mut ImportedFileFacts,
    ) -> Option<()> {
        let LogLinePosition { line: at, at_us, is_open } = place;
        if let Some([own, voters]) = match_pattern(msg, "{} switched to configuration voters={}") {
            let own = server_by_hex_id(own, draft).filter(|_| voters.ends_with(')'))?;
            let strand = self.sequence_of(own, place, draft);
            // Voters are logged as `(1 2)`, or `(1 2)&&(1)` in joint consensus. Only here are IDs decimal,
            // not hexadecimal.
            let voters = voters.split(" learners").next()?.split(|letter: char| !letter.is_ascii_digit());
            let voters = voters.filter_map(|id| id.parse::<u64>().ok());
            let voters = voters.map(|id| draft.get_or_add_server(&format!("{id:x}"))).collect();
            draft.set_voters(strand, at, at_us, voters);
            return Some(());
        }

        if msg.starts_with("newRaft ") {
            return self.record_start(msg, place, draft);
        }
        if msg.starts_with("tocommit(") && self.writers.len() == 1 {
            // The server panics, because the leader believes that it has entries which it has lost.
            let own = *self.writers.keys().next()?;
            let strand = self.sequence_of(own, place, draft);
            draft.add_fact(strand, own, at, at_us, LogFactKind::Crashed);
            return Some(());
        }

        let renamed =
            OLD_WORDS.iter().find(|(old, _)| msg.contains(old)).map(|(old, new)| msg.replace(old, new));
        let current = renamed.as_deref().unwrap_or(msg);
        if let Some([_, kind, _]) = match_pattern(current, "{}] sent {} request to {}") {
            return self.record_request(current, kind, place, draft);
        }

        let parsed = parse_raft_message(current, draft);
        let proves_term =
            parsed.as_ref().is_some_and(|(own, who, what)| own == who && what.proven_term().is_some());
        let term = if proves_term { None } else { self.record_new_term(msg, place, draft) };
        let cause = self.record_cause(msg, place, draft);

        let Some((own, who, what)) = parsed else { return cause.or(term) };
        let writer = self.writers.entry(own).or_default();
        // In a truncated line, a term lower than the previous one has probably lost a digit.
        if is_open && (what.proven_term().is_none() || what.proven_term() < writer.term) {
            return None;
        }

        writer.term = what.proven_term().or(writer.term);
        if let LogFactKind::Role { role, term } = what {
            writer.role = Some((role, term));
        }
        let strand = self.sequence_of(own, place, draft);
        draft.add_fact(strand, who, at, at_us, what);
        Some(())
    }

    /// Records the term that a message mentions in passing, unless it is known already.
    fn record_new_term(
        &mut self,
        msg: &str,
        place: LogLinePosition,
        draft: &mut ImportedFileFacts,
    ) -> Option<()> {
        let term = find_own_term(msg).filter(|_| !place.is_open)?;
        let own = find_writer(msg, draft)?;
        let writer = self.writers.entry(own).or_default();
        if writer.term >= Some(term) {
            return None;
        }

        writer.term = Some(term);
        let strand = self.sequence_of(own, place, draft);
        draft.add_fact(strand, own, place.line, place.at_us, LogFactKind::Term { term });
        Some(())
    }

    /// Records a message in which a server says why it acts.
    fn record_cause(
        &mut self,
        msg: &str,
        place: LogLinePosition,
        draft: &mut ImportedFileFacts,
    ) -> Option<()> {
        let is_sure =
            !place.is_open && (!msg.contains(REJECTED) || has_newer_log_than_candidate(msg) == Some(true));
        KnownElectionCause::from_log_message(msg).filter(|_| is_sure)?;
        let own = find_writer(msg, draft)?;
        let strand = self.sequence_of(own, place, draft);
        draft.add_fact(strand, own, place.line, place.at_us, LogFactKind::Remark { text: msg.into() });

        // An excerpt may name the peer nowhere else.
        find_peer(msg).and_then(|peer| server_by_hex_id(peer, draft));
        Some(())
    }

    /// Records the election that a request for a vote belongs to, if its beginning is not in the file.
    fn record_request(
        &mut self,
        msg: &str,
        kind: &str,
        place: LogLinePosition,
        draft: &mut ImportedFileFacts,
    ) -> Option<()> {
        let role = match kind {
            "MsgPreVote" => ImportedRole::PreCandidate,
            "MsgVote" => ImportedRole::Candidate,
            _ => return None,
        };
        let term = find_own_term(msg).filter(|_| !place.is_open)?;
        let own = find_writer(msg, draft)?;
        let writer = self.writers.entry(own).or_default();
        if writer.role.replace((role, term)) == Some((role, term)) {
            return None;
        }

        writer.term = Some(term);
        let strand = self.sequence_of(own, place, draft);
        draft.add_fact(strand, own, place.line, place.at_us, LogFactKind::Role { role, term });
        self.record_cause(msg, place, draft)
    }

    /// Records a server's start, and the state that it loaded from its disk.
    fn record_start(
        &mut self,
        msg: &str,
        place: LogLinePosition,
        draft: &mut ImportedFileFacts,
    ) -> Option<()> {
        let form = "newRaft {} [peers: [{}], term: {}, commit: {}, applied: {}, lastindex: {}, lastterm: {}]";
        let [own, _, term, commit, _, last, _] = match_pattern(msg, form)?;
        let [term, commit, last] = [term, commit, last].map(|number| number.parse::<u64>().ok());
        let own = server_by_hex_id(own, draft)?;
        let term = term?;
        let found = [
            LogFactKind::Term { term },
            LogFactKind::LogEnd { index: last? },
            LogFactKind::Commit { index: commit? },
        ];

        let strand = self.sequence_of(own, place, draft);
        // The new process says "became follower" first, which must not read as the old one stepping down.
        let follows = LogFactKind::Role { role: ImportedRole::Follower, term };
        let early = draft.sequences[strand].facts.pop_if(|fact| fact.what == follows);
        draft.add_fact(strand, own, place.line, place.at_us, LogFactKind::Started);
        draft.rebuilds_configuration(strand);
        found.into_iter().for_each(|what| draft.add_fact(strand, own, place.line, place.at_us, what));
        draft.sequences[strand].facts.extend(early);
        Some(())
    }
}

/// Returns the server with this hexadecimal ID. Returns `None` for an invalid ID, or for 0.
fn server_by_hex_id(id: &str, draft: &mut ImportedFileFacts) -> Option<ServerIndex> {
    u64::from_str_radix(id, 16)
        .ok()
        .filter(|id| *id != 0)
        .map(|id| draft.get_or_add_server(&format!("{id:x}")))
}

/// Returns the server that logged a message of Raft.
fn find_writer(msg: &str, draft: &mut ImportedFileFacts) -> Option<ServerIndex> {
    server_by_hex_id(msg.trim_start_matches("raft.node: ").split(' ').next()?, draft)
}

/// Returns the term of the server that logged a message of Raft. It follows the server's ID, or "at term".
fn find_own_term(msg: &str) -> Option<u64> {
    let after_id = msg.split_once(' ')?.1;
    let bracketed = ["[term: ", "[term "].iter().find_map(|mark| after_id.strip_prefix(mark));
    let rest = bracketed.or_else(|| Some(msg.split_once(" at term ")?.1))?;
    rest.split(|letter: char| !letter.is_ascii_digit()).next()?.parse().ok()
}

/// Parses a Raft message into the server that logged it, the server that it is about, and the fact.
fn parse_raft_message(
    msg: &str,
    draft: &mut ImportedFileFacts,
) -> Option<(ServerIndex, ServerIndex, LogFactKind)> {
    let mut server = |id: &str| server_by_hex_id(id, draft);
    let term = |text: &str| text.split([':', ' ']).next()?.parse::<u64>().ok();
    if let Some([own, role, at]) = match_pattern(msg, "{} became {} at term {}") {
        let role = match role {
            "follower" => ImportedRole::Follower,
            "pre-candidate" => ImportedRole::PreCandidate,
            "candidate" => ImportedRole::Candidate,
            "leader" => ImportedRole::Leader,
            _ => return None,
        };
        let own = server(own)?;
        return Some((own, own, LogFactKind::Role { role, term: term(at)? }));
    }

    if let Some([own, leader, at]) = match_pattern(msg, "raft.node: {} elected leader {} at term {}") {
        let own = server(own)?;
        let leader = server(leader)?;
        return (own != leader).then_some((own, own, LogFactKind::Follows { term: term(at)?, leader }));
    }
    if let Some([own, _, leader, at]) =
        match_pattern(msg, "raft.node: {} changed leader from {} to {} at term {}")
    {
        let own = server(own)?;
        let leader = server(leader)?;
        return (own != leader).then_some((own, own, LogFactKind::Follows { term: term(at)?, leader }));
    }

    if let Some([own, to]) = match_pattern(msg, "{} starts to transfer leadership to {}") {
        let own = server(own.split(' ').next()?)?;
        return Some((own, own, LogFactKind::Transfer { to: server(to)? }));
    }

    // Take votes from the candidate's log too, since the voter's own log may be missing.
    if let Some([own, voter, at]) = match_pattern(msg, "{} received MsgVoteResp from {} at term {}") {
        let own = server(own)?;
        let voter = server(voter)?;
        let term = term(at)?;
        return Some((own, voter, LogFactKind::Vote { term, candidate: own, logs: None }));
    }
    if let Some([own, voter, at]) = match_pattern(msg, "{} received MsgVoteResp rejection from {} at term {}")
    {
        let own = server(own)?;
        let voter = server(voter)?;
        let term = term(at)?;
        return Some((own, voter, LogFactKind::Refused { term, candidate: own }));
    }
    parse_vote_decision(msg, &mut server, term)
}

/// Compares the last entries in a voter's decision (§5.4.1).
fn has_newer_log_than_candidate(msg: &str) -> Option<bool> {
    let [_, own_term, own_index, _, term, index, _] =
        match_pattern(msg, "{} [logterm: {}, index: {}, vote: {} [logterm: {}, index: {}] at term {}")?;
    let [own_term, own_index, term, index] =
        [own_term, own_index, term, index].map(|it| it.parse::<u64>().ok());
    Some((own_term?, own_index?) > (term?, index?))
}

/// Parses a voter's decision, which includes the last entries of both logs.
fn parse_vote_decision(
    msg: &str,
    server: &mut dyn FnMut(&str) -> Option<ServerIndex>,
    term: impl Fn(&str) -> Option<u64>,
) -> Option<(ServerIndex, ServerIndex, LogFactKind)> {
    let [own, own_term, own_index, decision, candidate, their_term, their_index, at] = match_pattern(
        msg,
        "{} [logterm: {}, index: {}, vote: {}Vote {} [logterm: {}, index: {}] at term {}",
    )?;
    // Skip the previous vote. The rest holds the decision, and whether it is a PreVote.
    let decision = decision.split_once("] ")?.1;
    let own = server(own)?;
    let term = term(at)?;
    let candidate = server(candidate.split(' ').next_back()?)?;
    let last =
        |term: &str, index: &str| Some(IndexAndTerm { term: term.parse().ok()?, index: index.parse().ok()? });
    let logs = Some(Box::new([last(own_term, own_index)?, last(their_term, their_index)?]));

    match decision {
        "cast Msg" => Some((own, own, LogFactKind::Vote { term, candidate, logs })),
        "cast MsgPre" | "rejected MsgPre" | "ignored MsgPre" => {
            Some((own, own, LogFactKind::PreVote { term, candidate, granted: decision == "cast MsgPre" }))
        }
        "rejected Msg" | "ignored Msg" => Some((own, own, LogFactKind::Refused { term, candidate })),
        _ => None,
    }
}

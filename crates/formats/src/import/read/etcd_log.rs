//! etcd's own log in JSON: what its raft says of elections, in English.
//!
//! The sentences are those of `raft.go` and `node.go` in etcd-io/raft, formerly `raft/` in etcd. Seen with 3.4.23 and 3.5.1, and
//! the same in the source of 3.6.0. There is nothing about entries, acknowledgements or commits in them.

use super::lines::{LineReader, parts};
use crate::import::account::{Last, Role, Server, What};
use crate::import::clock::moment;
use crate::import::draft::{Draft, Left, StrandId};
use serde::Deserialize;
use serde_json::Value;
use std::borrow::Cow;

/// What a line about Raft has in it. Looking for it is much faster than reading each line as JSON.
const SIGNS: [&str; 5] = [
    "\"logger\":\"raft\"",
    "\"caller\":\"raft/",
    "starting local member\"",
    "\"starting an etcd server\"",
    "\"removed member\"",
];

#[derive(Deserialize)]
struct Line<'a> {
    ts: Option<Value>,
    #[serde(borrow)]
    msg: Cow<'a, str>,
    #[serde(borrow, rename = "local-member-id")]
    member: Option<Cow<'a, str>>,
    #[serde(borrow, rename = "cluster-id")]
    cluster: Option<Cow<'a, str>>,
    #[serde(borrow)]
    name: Option<Cow<'a, str>>,
    #[serde(borrow, rename = "removed-remote-peer-id")]
    removed: Option<Cow<'a, str>>,
}

#[derive(Default)]
pub(super) struct EtcdLog {
    strand: Option<StrandId>,
    /// The server's name, told before its ID.
    name: Option<String>,
    cluster: Option<String>,
}

impl LineReader for EtcdLog {
    fn line(&mut self, line: &str, number: u64, draft: &mut Draft) {
        if !SIGNS.iter().any(|sign| line.contains(sign)) {
            return draft.left_out(Left::Lines);
        }
        // Collectors of logs put a time or a name before the JSON.
        let json = &line[line.find('{').unwrap_or(0)..];
        let Ok(line) = serde_json::from_str::<Line>(json) else { return draft.left_out(Left::Details) };
        let at_us = match &line.ts {
            Some(Value::String(text)) => moment(text),
            Some(Value::Number(seconds)) => seconds.as_f64().map(|seconds| (seconds * 1e6) as i64),
            _ => None,
        };
        if line.msg == "starting an etcd server" {
            self.name = line.name.map(Cow::into_owned);
        } else if line.msg.ends_with("starting local member") {
            self.cluster = line.cluster.map(Cow::into_owned);
            if let Some(id) = line.member {
                let own = draft.server(&id);
                self.strand(own, at_us, draft);
            }
        } else if let Some(id) = line.removed.filter(|id| Some(id) == line.member.as_ref()) {
            // It shuts down, and a leader does so without stepping down.
            let own = draft.server(&id);
            let strand = self.strand(own, at_us, draft);
            draft.tell(strand, own, number, at_us, What::Left);
        } else if self.raft(&line.msg, number, at_us, draft).is_none() {
            draft.left_out(Left::Details);
        }
    }
}

impl EtcdLog {
    /// The strand of the server that writes the log.
    fn strand(&mut self, own: Server, at_us: Option<i64>, draft: &mut Draft) -> StrandId {
        if let Some(name) = self.name.take() {
            draft.label(own, &name);
        }
        let strand =
            *self.strand.get_or_insert_with(|| draft.strand(None, Some(own), at_us.unwrap_or_default()));
        if let Some(cluster) = self.cluster.take() {
            draft.strands[strand].cluster = Some(cluster);
        }
        strand
    }

    /// Tells what a sentence of raft's says; nothing if that is nothing that an account holds.
    fn raft(&mut self, msg: &str, at: u64, at_us: Option<i64>, draft: &mut Draft) -> Option<()> {
        if let Some([own, voters]) = parts(msg, "{} switched to configuration voters={}") {
            let own = server(own, draft)?;
            let strand = self.strand(own, at_us, draft);
            // `(1 2)`, in joint consensus `(1 2)&&(1)`, then learners. These IDs are decimal, all others are not.
            let voters = voters.split(" learners").next()?.split(|letter: char| !letter.is_ascii_digit());
            let voters = voters.filter_map(|id| id.parse::<u64>().ok());
            let voters = voters.map(|id| draft.server(&format!("{id:x}"))).collect();
            draft.voters(strand, at, at_us, voters);
            return Some(());
        }
        let start =
            "newRaft {} [peers: [{}], term: {}, commit: {}, applied: {}, lastindex: {}, lastterm: {}]";
        if let Some([own, _, term, commit, _, last, _]) = parts(msg, start) {
            let own = server(own, draft)?;
            let strand = self.strand(own, at_us, draft);
            let [term, commit, last] = [term, commit, last].map(|number| number.parse::<u64>().ok());
            let what =
                [What::Term { term: term? }, What::LogEnd { index: last? }, What::Commit { index: commit? }];
            // The new process says "became follower" first, which must not read as the old one stepping down.
            let follows = What::Role { role: Role::Follower, term: term? };
            let early = draft.strands[strand].facts.pop_if(|fact| fact.what == follows);
            draft.tell(strand, own, at, at_us, What::Started);
            what.into_iter().for_each(|what| draft.tell(strand, own, at, at_us, what));
            draft.strands[strand].facts.extend(early);
            return Some(());
        }
        let (own, who, what) = sentence(msg, draft)?;
        let strand = self.strand(own, at_us, draft);
        draft.tell(strand, who, at, at_us, what);
        Some(())
    }
}

/// A server, by its ID in hexadecimal digits.
fn server(id: &str, draft: &mut Draft) -> Option<Server> {
    u64::from_str_radix(id, 16).ok().filter(|id| *id != 0).map(|id| draft.server(&format!("{id:x}")))
}

/// Who says a sentence, of whom, and what.
fn sentence(msg: &str, draft: &mut Draft) -> Option<(Server, Server, What)> {
    let mut server = |id: &str| server(id, draft);
    let term = |text: &str| text.split([':', ' ']).next()?.parse::<u64>().ok();
    if let Some([own, role, at]) = parts(msg, "{} became {} at term {}") {
        let role = match role {
            "follower" => Role::Follower,
            "pre-candidate" => Role::PreCandidate,
            "candidate" => Role::Candidate,
            "leader" => Role::Leader,
            _ => return None,
        };
        let own = server(own)?;
        return Some((own, own, What::Role { role, term: term(at)? }));
    }
    if let Some([own, leader, at]) = parts(msg, "raft.node: {} elected leader {} at term {}") {
        let (own, leader) = (server(own)?, server(leader)?);
        return (own != leader).then_some((own, own, What::Follows { term: term(at)?, leader }));
    }
    if let Some([own, _, leader, at]) = parts(msg, "raft.node: {} changed leader from {} to {} at term {}") {
        let (own, leader) = (server(own)?, server(leader)?);
        return (own != leader).then_some((own, own, What::Follows { term: term(at)?, leader }));
    }
    if let Some([own, to]) = parts(msg, "{} starts to transfer leadership to {}") {
        let own = server(own.split(' ').next()?)?;
        return Some((own, own, What::Transfer { to: server(to)? }));
    }
    // What a candidate hears: the voter's own log may not be here.
    if let Some([own, voter, at]) = parts(msg, "{} received MsgVoteResp from {} at term {}") {
        let (own, voter, term) = (server(own)?, server(voter)?, term(at)?);
        return Some((own, voter, What::Vote { term, candidate: own, logs: None }));
    }
    if let Some([own, voter, at]) = parts(msg, "{} received MsgVoteResp rejection from {} at term {}") {
        let (own, voter, term) = (server(own)?, server(voter)?, term(at)?);
        return Some((own, voter, What::Refused { term, candidate: own }));
    }
    answer(msg, &mut server, term)
}

/// What a voter decides. It says how both logs end.
fn answer(
    msg: &str,
    server: &mut dyn FnMut(&str) -> Option<Server>,
    term: impl Fn(&str) -> Option<u64>,
) -> Option<(Server, Server, What)> {
    let [own, own_term, own_index, decision, candidate, their_term, their_index, at] =
        parts(msg, "{} [logterm: {}, index: {}, vote: {}Vote {} [logterm: {}, index: {}] at term {}")?;
    // What stands between the brackets: the vote until now, the decision, and which kind of vote.
    let decision = decision.split_once("] ")?.1;
    let (own, term) = (server(own)?, term(at)?);
    let candidate = server(candidate.split(' ').next_back()?)?;
    let last = |term: &str, index: &str| Some(Last { term: term.parse().ok()?, index: index.parse().ok()? });
    let logs = Some(Box::new([last(own_term, own_index)?, last(their_term, their_index)?]));
    match decision {
        "cast Msg" => Some((own, own, What::Vote { term, candidate, logs })),
        "cast MsgPre" | "rejected MsgPre" | "ignored MsgPre" => {
            Some((own, own, What::PreVote { term, candidate, granted: decision == "cast MsgPre" }))
        }
        "rejected Msg" | "ignored Msg" => Some((own, own, What::Refused { term, candidate })),
        _ => None,
    }
}

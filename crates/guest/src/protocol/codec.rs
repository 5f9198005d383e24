//! Converts between the simulator's types and the JSON lines that a server under test exchanges
//! (`docs/protocol.md`).

use super::field_naming::FieldNaming;
use super::printed_output::{read_output, read_prints};
use super::server_step_record::{
    DeclaredExtensions, GuestEffect, GuestHandshake, GuestInput, GuestMessage, ReportedState,
    UnansweredRequest,
};
use super::used_names::UsedNames;
use crate::stages_and_checks::{CheckSubject, LineFocus};
use serde_json::{Value, json};
use std::collections::{BTreeMap, HashMap, VecDeque};
use std::sync::Arc;
use wavetank_raft::{
    AppendOutcome, DurableState, Entry, HardState, HeartbeatRound, Index, Log, Message, MessageBody, Payload,
    RoleName, ServerId, Term, TimerRange,
};
use wavetank_sim::kv::{KvCommand, Op};

const VERSION: u64 = 1;
const NUMBER_MAX: u64 = 1_000_000_000;
const EFFECTS_MAX: usize = 1000;
const ENTRIES_MAX: u64 = 10_000;
const TIMER_MS: std::ops::RangeInclusive<f64> = 1.0..=3_600_000.0;

/// A decoded value, or a clause that says why the JSON is invalid.
pub type DecodeResult<T> = Result<T, String>;

/// Why an answer is invalid, and which of the step's lines can have written that part.
#[derive(Debug)]
pub struct InvalidAnswer {
    pub why: String,
    pub focus: Option<LineFocus>,
}

impl From<String> for InvalidAnswer {
    fn from(why: String) -> InvalidAnswer {
        InvalidAnswer { why, focus: None }
    }
}

fn in_field(field: &'static [CheckSubject]) -> impl Fn(String) -> InvalidAnswer {
    move |why| InvalidAnswer { why, focus: Some(LineFocus::Subjects(field)) }
}

/// Shortens text from the server under test, so that it fits into a sentence.
pub fn excerpt(text: &str) -> String {
    match text.char_indices().nth(120) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.into(),
    }
}

fn invalid_field<T>(name: &str, expected: &str, value: &Value) -> DecodeResult<T> {
    let found = match value {
        Value::Null => {
            "missing or null. Names are case-sensitive, and 0 and false must be written out".into()
        }
        _ => excerpt(&value.to_string()),
    };
    Err(format!("`{name}` must be {expected}, but is {found}"))
}

fn number(object: &Value, name: &str) -> DecodeResult<u64> {
    match object[name].as_f64() {
        Some(number) if number.fract() == 0.0 && (0.0..=NUMBER_MAX as f64).contains(&number) => {
            Ok(number as u64)
        }
        _ => invalid_field(name, "a whole number from 0 to 1,000,000,000", &object[name]),
    }
}

fn flag(object: &Value, name: &str) -> DecodeResult<bool> {
    object[name].as_bool().map_or_else(|| invalid_field(name, "true or false", &object[name]), Ok)
}

fn text<'a>(object: &'a Value, name: &str) -> DecodeResult<&'a str> {
    object[name].as_str().map_or_else(|| invalid_field(name, "a string", &object[name]), Ok)
}

/// Reads a list field. Null or a missing field counts as empty, since many JSON libraries write an empty list
/// that way.
fn read_list_field<'a>(object: &'a Value, name: &str) -> DecodeResult<&'a [Value]> {
    match &object[name] {
        Value::Array(list) => Ok(list),
        Value::Null => Ok(&[]),
        other => invalid_field(name, "a list", other),
    }
}

pub fn write_hello(limit_ms: u128) -> String {
    format!(r#"{{"in":"hello","protocol":{VERSION},"limitMs":{limit_ms}}}"#)
}

pub fn read_hello(line: &str, stderr: &str) -> DecodeResult<GuestHandshake> {
    let answer: Value = serde_json::from_str(line).map_err(|why| format!("it is not JSON ({why})"))?;
    if let Some(text) = answer["error"]["text"].as_str() {
        return Err(excerpt(text));
    }
    if answer["protocol"] != VERSION {
        return invalid_field(
            "protocol",
            "1, the only version that this wavetank speaks",
            &answer["protocol"],
        );
    }

    let mut uses = DeclaredExtensions::default();
    for name in read_list_field(&answer, "uses")? {
        *match name.as_str() {
            Some("preVote") => &mut uses.pre_vote,
            Some("stickiness") => &mut uses.stickiness,
            Some("checkQuorum") => &mut uses.check_quorum,
            Some("ticks") => &mut uses.ticks,
            _ => return invalid_field("uses", "a list of preVote, stickiness, checkQuorum or ticks", name),
        } = true;
    }

    let election = &answer["electionTimeout"];
    Ok(GuestHandshake {
        uses,
        naming: FieldNaming::of(answer["language"].as_str().unwrap_or_default()),
        election: (!election.is_null()).then(|| timer_range(election)).transpose()?,
        hint: answer["hint"].as_str().map(excerpt),
        printed: read_output(&answer["printed"]),
        printed_with_stderr: read_prints(&answer, stderr),
        names: UsedNames::of_hello(&answer),
    })
}

/// Whether an answer's log begins with an entry of a negative term, which can't be decoded.
pub fn has_negative_placeholder(answer: &Value) -> bool {
    let log = &answer["state"]["log"];
    log["from"] == 1 && log["entries"][0]["term"].as_i64().is_some_and(i64::is_negative)
}

/// Encodes and decodes the protocol's JSON for one run, and remembers the string that represents each
/// command.
#[derive(Debug, Default)]
pub struct ProtocolCodec {
    servers: u8,
    texts: HashMap<Arc<[u8]>, String>,
    commands: HashMap<String, Arc<[u8]>>,
}

// Encoding: from the simulator's types to JSON.
impl ProtocolCodec {
    pub fn new(servers: u8) -> ProtocolCodec {
        ProtocolCodec { servers, ..ProtocolCodec::default() }
    }

    /// Returns the readable, unique string that represents a command. `None` for other payloads.
    pub fn command(&mut self, payload: &Payload) -> Option<&str> {
        let Payload::Command(bytes) = payload else { return None };
        Some(self.texts.entry(Arc::clone(bytes)).or_insert_with(|| {
            let mut text = KvCommand::decode(bytes).map_or(String::new(), |command| command.op.as_typed());
            while self.commands.contains_key(&text) {
                text.push('\'');
            }
            self.commands.insert(text.clone(), Arc::clone(bytes));
            text
        }))
    }

    fn write_entries<'a>(&mut self, entries: impl Iterator<Item = &'a Entry>) -> Value {
        entries.map(|entry| json!({"term": entry.term, "command": self.command(&entry.payload)})).collect()
    }

    pub fn write_disk(&mut self, DurableState { hard, log, .. }: &DurableState) -> Value {
        json!({"currentTerm": hard.term, "votedFor": hard.voted_for, "log": self.write_entries(log.iter())})
    }

    /// Encodes a message from a built-in server, with only the fields of Figure 2.
    pub fn write_message(&mut self, Message { from, term, body, .. }: &Message) -> Value {
        let vote_request = |kind, term, index, last_term| json!({"type": kind, "term": term, "candidateId": from, "lastLogIndex": index, "lastLogTerm": last_term});
        match body {
            MessageBody::RequestVote { last_index, last_term, .. } => {
                vote_request("RequestVote", term, last_index, last_term)
            }
            MessageBody::PreVote { asked, last_index, last_term } => {
                vote_request("PreVote", asked, last_index, last_term)
            }
            MessageBody::RequestVoteReply { granted, .. } => {
                json!({"type": "RequestVoteReply", "term": term, "voteGranted": granted})
            }
            MessageBody::PreVoteReply { asked, granted } => {
                json!({"type": "PreVoteReply", "term": if *granted { asked } else { term }, "voteGranted": granted})
            }
            MessageBody::AppendEntries { prev_index, prev_term, entries, leader_commit, .. } => json!({
                "type": "AppendEntries", "term": term, "leaderId": from, "prevLogIndex": prev_index,
                "prevLogTerm": prev_term, "entries": self.write_entries(entries.iter()), "leaderCommit": leader_commit,
            }),
            MessageBody::AppendEntriesReply { outcome, .. } => {
                json!({"type": "AppendEntriesReply", "term": term, "success": *outcome == AppendOutcome::Success})
            }
            _ => Value::Null,
        }
    }
}

// Decoding: from JSON to the simulator's types.
impl ProtocolCodec {
    fn server(&self, value: &Value, name: &str) -> DecodeResult<ServerId> {
        let id = match value.as_str().map(str::as_bytes) {
            Some(&[b'S', digit @ b'1'..=b'9']) => {
                ServerId::first(self.servers).nth(usize::from(digit - b'1'))
            }
            _ => None,
        };
        id.map_or_else(|| invalid_field(name, &format!("one of \"S1\" to \"S{}\"", self.servers), value), Ok)
    }

    fn optional_server(&self, object: &Value, name: &str) -> DecodeResult<Option<ServerId>> {
        let server =
            || self.server(&object[name], name).map_err(|why| format!("{why}. Use null for no server"));
        (!object[name].is_null()).then(server).transpose()
    }

    fn entry(&mut self, entry: &Value) -> DecodeResult<Entry> {
        let term = Term(number(entry, "term").map_err(|why| format!("in an entry, {why}"))?);
        if entry["command"].is_null() {
            return Ok(Entry { term, payload: Payload::Noop });
        }

        let text = text(entry, "command")?;
        if !self.commands.contains_key(text) {
            // No client sent this command. Accept it here, so that the mistake can be reported and drawn.
            let op = Op::Submit { text: excerpt(text) };
            let bytes =
                KvCommand { client: 0, serial: self.commands.len() as u32, session: false, op }.encode();
            self.texts.insert(Arc::clone(&bytes), text.into());
            self.commands.insert(text.into(), bytes);
        }
        Ok(Entry { term, payload: Payload::Command(Arc::clone(&self.commands[text])) })
    }

    fn entries(&mut self, object: &Value) -> DecodeResult<Vec<Entry>> {
        read_list_field(object, "entries")?.iter().map(|entry| self.entry(entry)).collect()
    }

    fn log(&mut self, change: &Value, before: &Log) -> DecodeResult<Log> {
        let mut log = before.clone();
        if change.is_null() {
            return Ok(log);
        }
        if !change.is_object() {
            return invalid_field("log", r#"like {"from":1,"entries":[…]}"#, change);
        }

        let (from, next) = (Index(number(change, "from")?), before.last_index().next());
        if !(Index(1)..=next).contains(&from) {
            return invalid_field(
                "from",
                &format!("from 1 to {next}, so that the log has no gap"),
                &change["from"],
            );
        }

        log.truncate_after(from.prev());
        log.extend(&self.entries(change)?);
        match log.last_index().0 {
            0..=ENTRIES_MAX => Ok(log),
            length => Err(format!("the log has {length} entries, and the limit is {ENTRIES_MAX}")),
        }
    }

    /// Reads nextIndex or matchIndex. Negative values are accepted, so that a later check can name the
    /// mistake.
    fn read_peer_indexes(&self, state: &Value, name: &str) -> DecodeResult<BTreeMap<ServerId, i64>> {
        let expected = r#"like {"S2":4,"S3":1}, with whole numbers up to 1,000,000,000"#;
        let one = |(peer, index): (&String, &Value)| match index.as_i64() {
            Some(index) if index.unsigned_abs() <= NUMBER_MAX => {
                Ok((self.server(&peer.as_str().into(), &format!("a key of {name}"))?, index))
            }
            _ => invalid_field(name, expected, &state[name]),
        };
        match &state[name] {
            Value::Null => Ok(BTreeMap::new()),
            Value::Object(indexes) => indexes.iter().map(one).collect(),
            other => invalid_field(name, expected, other),
        }
    }

    pub fn read_state(
        &mut self,
        answer: &Value,
        before: &ReportedState,
    ) -> Result<ReportedState, InvalidAnswer> {
        let state = &answer["state"];
        if !state.is_object() {
            return Ok(invalid_field("state", "an object", state)?);
        }

        let role = serde_json::from_value::<RoleName>(state["role"].clone())
            .or_else(|_| invalid_field("role", r#""follower", "candidate" or "leader""#, &state["role"]));
        let commit = number(state, "commitIndex")
            .map_err(|why| format!("{why}. Log indexes begin at 1, so it is 0 until an entry is committed"));
        Ok(ReportedState {
            role: role.map_err(in_field(&[CheckSubject::Role]))?,
            term: Term(number(state, "currentTerm").map_err(in_field(&[CheckSubject::Term]))?),
            vote: self.optional_server(state, "votedFor").map_err(in_field(&[CheckSubject::Vote]))?,
            log: self.log(&state["log"], &before.log).map_err(in_field(&[CheckSubject::Log]))?,
            commit: Index(commit.map_err(in_field(&[CheckSubject::Commit]))?),
            leader: self.optional_server(state, "leader")?,
            next: self.read_peer_indexes(state, "nextIndex").map_err(in_field(&[CheckSubject::Next]))?,
            matched: self.read_peer_indexes(state, "matchIndex").map_err(in_field(&[CheckSubject::Match]))?,
        })
    }

    pub fn read_effects(
        &mut self,
        answer: &Value,
        sender: &mut MessageDecodingContext,
        disk: &DurableState,
    ) -> Result<Vec<GuestEffect>, InvalidAnswer> {
        let listed = read_list_field(answer, "do")?;
        if listed.len() > EFFECTS_MAX {
            let why = format!("it has {} effects, and the limit is {EFFECTS_MAX}", listed.len());
            return Err(InvalidAnswer { why, focus: Some(LineFocus::Effect(EFFECTS_MAX)) });
        }
        let mut disk = disk.clone();
        let read = |(at, effect)| {
            let invalid = |why| InvalidAnswer { why, focus: Some(LineFocus::Effect(at)) };
            self.read_effect(effect, sender, &mut disk).map_err(invalid)
        };
        listed.iter().enumerate().map(read).collect()
    }

    fn read_effect(
        &mut self,
        effect: &Value,
        sender: &mut MessageDecodingContext,
        disk: &mut DurableState,
    ) -> DecodeResult<GuestEffect> {
        let has = |name| effect.get(name).is_some();
        Ok(if has("send") {
            let (json, to) = (&effect["send"], self.server(&effect["to"], "to")?);
            let earlier = sender.guess_request(json, to);
            GuestEffect::Send(self.read_message(json, sender, to, earlier)?)
        } else if has("reply") {
            let id = (!effect["id"].is_null()).then(|| number(effect, "id")).transpose()?;
            let earlier = id.filter(|id| *id != sender.step).map(|id| sender.find_request(id)).transpose()?;
            let to = match (earlier, sender.input) {
                (Some(UnansweredRequest { mail, .. }), _) | (None, GuestInput::Message(mail)) => {
                    mail.message.from
                }
                _ => {
                    return Err(
                        "it replies without having received a message. A later reply needs its request's `id`".into()
                    );
                }
            };
            GuestEffect::Send(self.read_message(&effect["reply"], sender, to, earlier)?)
        } else if let Some(save) = effect.get("save") {
            let (term, voted_for) =
                (Term(number(save, "currentTerm")?), self.optional_server(save, "votedFor")?);
            (disk.hard, disk.log) = (HardState { term, voted_for }, self.log(&save["log"], &disk.log)?);
            GuestEffect::Save(disk.clone())
        } else if has("apply") {
            GuestEffect::Apply(Index(number(effect, "apply")?))
        } else if has("timer") {
            GuestEffect::SetTimer(excerpt(text(effect, "timer")?), timer_range(effect)?)
        } else if has("cancel") {
            GuestEffect::CancelTimer(excerpt(text(effect, "cancel")?))
        } else {
            return invalid_field("do", "a list of send, reply, save, apply, timer or cancel", effect);
        })
    }

    fn read_message(
        &mut self,
        json: &Value,
        sender: &mut MessageDecodingContext,
        to: ServerId,
        earlier: Option<&UnansweredRequest>,
    ) -> DecodeResult<GuestMessage> {
        let kind = text(json, "type").map_err(|why| format!("in a message, {why}"))?;
        if to == sender.id {
            return Err(format!("it sends {} to itself", excerpt(kind)));
        }

        let request = earlier.map(|request| &request.mail).or(sender.request_of(to));
        let (term, body) =
            self.read_body(json, sender.term, request).map_err(|why| format!("in its {kind}, {why}"))?;
        sender.answered.extend(earlier.map(|request| request.id));
        let (json, earlier) = (Arc::new(json.clone()), earlier.cloned().map(Box::new));
        Ok(GuestMessage { message: Message { from: sender.id, to, term, body }, json, earlier })
    }

    fn read_body(
        &mut self,
        json: &Value,
        own_term: Term,
        request: Option<&GuestMessage>,
    ) -> DecodeResult<(Term, MessageBody)> {
        let (term, index) = (|name| number(json, name).map(Term), |name| number(json, name).map(Index));
        let request = request.map(|mail| (mail.message.term, &mail.message.body));
        let body = match (text(json, "type")?, request) {
            ("RequestVote", _) => {
                let (last_index, last_term) = (index("lastLogIndex")?, term("lastLogTerm")?);
                MessageBody::RequestVote { last_index, last_term, transfer: false }
            }
            ("PreVote", _) => {
                let (last_index, last_term) = (index("lastLogIndex")?, term("lastLogTerm")?);
                return Ok((own_term, MessageBody::PreVote { asked: term("term")?, last_index, last_term }));
            }
            ("AppendEntries", _) => MessageBody::AppendEntries {
                prev_index: index("prevLogIndex")?,
                prev_term: term("prevLogTerm")?,
                entries: self.entries(json)?.into_iter().collect(),
                leader_commit: index("leaderCommit")?,
                round: HeartbeatRound(0),
            },
            ("RequestVoteReply", Some((asked, MessageBody::RequestVote { .. }))) => {
                MessageBody::RequestVoteReply { asked, granted: flag(json, "voteGranted")? }
            }
            ("PreVoteReply", Some((_, MessageBody::PreVote { asked, .. }))) => {
                return Ok((
                    own_term,
                    MessageBody::PreVoteReply { asked: *asked, granted: flag(json, "voteGranted")? },
                ));
            }
            ("AppendEntriesReply", Some((asked, MessageBody::AppendEntries { prev_index, entries, .. }))) => {
                append_reply(json, asked, *prev_index, entries.len() as u64)?
            }
            ("RequestVoteReply" | "PreVoteReply" | "AppendEntriesReply", _) => {
                return Err("the receiver isn't waiting for a reply to such a request".into());
            }
            // In term 0, it means nothing to our servers.
            _ => return Ok((Term(0), MessageBody::Other)),
        };
        Ok((term("term")?, body))
    }
}

/// The facts about a server that are needed to decode the messages it sends in one step.
pub struct MessageDecodingContext<'a> {
    pub id: ServerId,
    pub term: Term,
    /// The number of the step, which is the `id` of its input.
    pub step: u64,
    pub input: &'a GuestInput,
    pub open: &'a VecDeque<UnansweredRequest>,
    /// The ids of the open requests that this step has answered so far.
    pub answered: Vec<u64>,
}

impl<'a> MessageDecodingContext<'a> {
    /// Returns this step's input, if it is a message from `peer`.
    fn request_of(&self, peer: ServerId) -> Option<&'a GuestMessage> {
        match self.input {
            GuestInput::Message(mail) if mail.message.from == peer => Some(mail),
            _ => None,
        }
    }

    fn find_request(&self, id: u64) -> DecodeResult<&'a UnansweredRequest> {
        let request = self.open.iter().find(|request| request.id == id);
        request.ok_or_else(|| {
            format!("it replies to the request with `id` {id}, which isn't waiting for a reply")
        })
    }

    /// Guesses which earlier request a reply without an id answers: the oldest of that type, preferring one
    /// whose outcome and term match the reply.
    fn guess_request(&self, reply: &Value, to: ServerId) -> Option<&'a UnansweredRequest> {
        let kind = reply["type"].as_str()?.strip_suffix("Reply")?;
        if self.request_of(to).is_some_and(|mail| mail.kind() == kind) {
            return None;
        }

        let accepts = reply["success"] == true || reply["voteGranted"] == true;
        let is_open = |request: &&UnansweredRequest| !self.answered.contains(&request.id);
        let requests = self.open.iter().filter(|it| it.mail.message.from == to && it.mail.kind() == kind);
        requests.filter(is_open).min_by_key(|it| (it.is_accepted != accepts, reply["term"] != it.term.0))
    }
}

/// Decodes an AppendEntriesReply. It confirms the entries of its request, or fewer if it has a lower
/// `matchIndex`.
fn append_reply(json: &Value, asked: Term, prev: Index, count: u64) -> DecodeResult<MessageBody> {
    let outcome = match flag(json, "success")? {
        true => AppendOutcome::Success,
        false if Term(number(json, "term")?) > asked => AppendOutcome::Stale,
        false => AppendOutcome::Mismatch { hint: None },
    };

    let is_claimed = outcome == AppendOutcome::Success && !json["matchIndex"].is_null();
    let end = if is_claimed { number(json, "matchIndex")?.min(prev.0 + count) } else { prev.0 + count };
    let prev_index = prev.min(Index(end));
    Ok(MessageBody::AppendEntriesReply {
        asked,
        prev_index,
        count: end - prev_index.0,
        outcome,
        round: HeartbeatRound(0),
    })
}

pub fn timer_range(effect: &Value) -> DecodeResult<TimerRange> {
    let us = |name| match effect[name].as_f64() {
        Some(ms) if TIMER_MS.contains(&ms) => Ok((ms * 1000.0).round() as u64),
        _ => invalid_field(name, "from 1 to 3,600,000 milliseconds", &effect[name]),
    };
    let (min_us, max_us) = (us("minMs")?, us("maxMs")?);
    if min_us > max_us {
        invalid_field("maxMs", "at least minMs", &effect["maxMs"])
    } else {
        Ok(TimerRange { min_us, max_us })
    }
}

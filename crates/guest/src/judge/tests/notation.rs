//! Parses the states, inputs and reactions in the test tables.
//!
//! - A state is a role and fields, such as `leader term=2 vote=S1 log=112 commit=1 next.S2=3 match.S2=2`. A log
//!   lists the terms of its entries; `a`, `b` and `c` are no-ops of the terms 1, 2 and 3.
//! - `given` also takes `servers=N` (else 3), `committed=N`, `saves`, `amongGuests`, and the names of extensions.
//! - An input is `start`, `command`, `timeout NAME` or a message.
//! - A reaction has parts between `;`: changes of the state, messages, `save`, `apply N`, `set NAME` and
//!   `cancel NAME`. Fields after `save` go to the disk only.
//! - A message is exchanged with S2 in the current term of S1, unless it has `peer=` or `term=`. Entries are named
//!   `INDEX/TERM`. Replies are `grant`, `deny`, `preGrant`, `success` and `failure`; `asked=` is the term of their
//!   request, `end=` its last index, and `match=` the optional `matchIndex`. With `late`, a reply answers the oldest
//!   open request.
//! - Every timer takes 40 ms, and deferred work may wait for 100 ms.

use crate::judge::{ServerObservations, StepCheckContext};
use crate::protocol::codec::ProtocolCodec;
use crate::protocol::field_naming::FieldNaming;
use crate::protocol::server_step_record::{
    DeclaredExtensions, ELECTION, GuestEffect, GuestInput, GuestMessage, GuestStep, ReportedState,
};
use std::collections::BTreeMap;
use wavetank_raft::{
    AppendOutcome, Configuration, DurableState, Entry, HeartbeatRound, Index, Message, MessageBody, Payload,
    RoleName, ServerId, Term, TimerRange,
};

const TIMER_US: u64 = 40_000;

/// The state of S1 between two steps, and the observations of it so far.
pub struct FakeServerUnderTest {
    pub context: StepCheckContext,
    pub observed: ServerObservations,
    state: ReportedState,
    disk: DurableState,
    number: u64,
    at_us: u64,
}

impl FakeServerUnderTest {
    /// Parses a `given` line into a server whose state is saved, and whose election or heartbeat timer runs.
    pub fn parse(given: &str) -> FakeServerUnderTest {
        let mut fields = parse_fields(given);
        let mut has = |name| fields.remove(name).is_some();
        let uses = DeclaredExtensions {
            pre_vote: has("preVote"),
            stickiness: has("stickiness"),
            check_quorum: has("checkQuorum"),
            ticks: has("ticks"),
        };
        let (saves, is_from_own_kind) = (has("saves"), has("amongGuests"));
        let servers = fields.remove("servers").map_or(3, number) as u8;
        let committed = fields.remove("committed").map(number);
        let mut state = ReportedState::from_disk(&DurableState::new(Configuration::of_first(servers)));
        update(&mut state, fields);
        let timer = if state.leads() { "heartbeat" } else { ELECTION };
        FakeServerUnderTest {
            context: StepCheckContext {
                servers,
                uses,
                naming: FieldNaming::Protocol,
                polls: uses.ticks,
                max_delay_us: Some(100_000),
                is_from_guest: is_from_own_kind,
                saves,
                committed: committed.map_or(state.commit, Index),
            },
            observed: ServerObservations {
                timers: [(timer.into(), u64::MAX)].into(),
                commit: state.commit,
                ..ServerObservations::default()
            },
            number: 0,
            at_us: 0,
            disk: to_disk(&state),
            state,
        }
    }

    pub fn step(&mut self, input: &str, reaction: &str) -> GuestStep {
        let before = self.state.clone();
        let input = match split_word(input) {
            ("start", "") => GuestInput::Start,
            ("command", "") => GuestInput::Command(command()),
            ("timeout", name) => {
                self.at_us += TIMER_US;
                GuestInput::Timer(name.into())
            }
            _ => GuestInput::Message(self.parse_mail(input, true).expect(input)),
        };
        let effects = reaction.split(';').filter_map(|part| self.react(part.trim())).collect();
        let after = self.state.clone();
        self.number += 1;
        let (number, at_us) = (self.number, self.at_us);
        let step = GuestStep {
            server: server("S1"),
            number,
            at_us,
            input,
            before,
            after,
            disk: self.disk.clone(),
            effects,
        };
        self.disk = step.disk_after().clone();
        step
    }

    fn react(&mut self, part: &str) -> Option<GuestEffect> {
        if let Some(mail) = self.parse_mail(part, false) {
            return Some(GuestEffect::Send(mail));
        }
        match split_word(part) {
            ("set", name) => {
                Some(GuestEffect::SetTimer(name.into(), TimerRange { min_us: TIMER_US, max_us: TIMER_US }))
            }
            ("cancel", name) => Some(GuestEffect::CancelTimer(name.into())),
            ("apply", index) => Some(GuestEffect::Apply(Index(number(index)))),
            ("save", fields) => {
                let mut saved = self.state.clone();
                update(&mut saved, parse_fields(fields));
                Some(GuestEffect::Save(to_disk(&saved)))
            }
            _ => {
                update(&mut self.state, parse_fields(part));
                None
            }
        }
    }

    /// Returns `None` if the text is not a message.
    fn parse_mail(&self, text: &str, is_received: bool) -> Option<GuestMessage> {
        let (kind, fields) = split_word(text);
        let mut fields = parse_fields(fields);
        let term = Term(fields.remove("term").map_or(self.state.term.0, number));
        let body = parse_body(kind, term, &mut fields)?;
        let peer = server(fields.remove("peer").unwrap_or("S2"));
        let message = if is_received {
            Message { from: peer, to: server("S1"), term, body }
        } else {
            Message { from: server("S1"), to: peer, term, body }
        };
        let mut json = ProtocolCodec::new(self.context.servers).write_message(&message);
        if let Some(index) = fields.remove("match") {
            json["matchIndex"] = number(index).into();
        }
        let earlier = fields.remove("late").map(|_| Box::new(self.observed.open[0].clone()));
        assert!(fields.is_empty(), "unknown fields in `{text}`");
        Some(GuestMessage { message, json: json.into(), earlier })
    }
}

/// Parses a message's body, and removes the fields that it uses from `fields`.
fn parse_body(kind: &str, term: Term, fields: &mut BTreeMap<&str, &str>) -> Option<MessageBody> {
    let asked = Term(fields.remove("asked").map_or(term.0, number));
    Some(match kind {
        "RequestVote" => {
            let (last_index, last_term) = position(fields.remove("last"));
            MessageBody::RequestVote { last_index, last_term, transfer: false }
        }
        "AppendEntries" => {
            let (prev_index, prev_term) = position(fields.remove("prev"));
            let entries = fields.remove("entries").unwrap_or_default().chars().map(entry).collect();
            let leader_commit = Index(fields.remove("commit").map_or(0, number));
            MessageBody::AppendEntries {
                prev_index,
                prev_term,
                entries,
                leader_commit,
                round: HeartbeatRound(0),
            }
        }
        "grant" | "deny" => MessageBody::RequestVoteReply { asked, granted: kind == "grant" },
        "preGrant" => MessageBody::PreVoteReply { asked, granted: true },
        "success" | "failure" => {
            let outcome = if kind == "success" {
                AppendOutcome::Success
            } else {
                AppendOutcome::Mismatch { hint: None }
            };
            let count = fields.remove("end").map_or(0, number);
            MessageBody::AppendEntriesReply {
                asked,
                prev_index: Index(0),
                count,
                outcome,
                round: HeartbeatRound(0),
            }
        }
        _ => return None,
    })
}

fn update(state: &mut ReportedState, fields: BTreeMap<&str, &str>) {
    for (name, value) in fields {
        match name.split_once('.').unwrap_or((name, "")) {
            ("follower", _) => state.role = RoleName::Follower,
            ("candidate", _) => state.role = RoleName::Candidate,
            ("leader", _) => state.role = RoleName::Leader,
            ("term", _) => state.term = Term(number(value)),
            ("vote", _) => state.vote = (value != "none").then(|| server(value)),
            ("commit", _) => state.commit = Index(number(value)),
            ("next", peer) => state.next.extend([(server(peer), number(value) as i64)]),
            ("match", peer) => state.matched.extend([(server(peer), number(value) as i64)]),
            ("log", _) => {
                state.log.truncate_after(Index(0));
                state.log.extend(&value.chars().map(entry).collect::<Vec<_>>());
            }
            _ => panic!("unknown word `{name}`"),
        }
    }
}

fn to_disk(state: &ReportedState) -> DurableState {
    DurableState { hard: state.hard(), log: state.log.clone(), snapshot: None, torn: None }
}

fn split_word(text: &str) -> (&str, &str) {
    text.split_once(' ').unwrap_or((text, ""))
}

fn parse_fields(text: &str) -> BTreeMap<&str, &str> {
    text.split_whitespace().map(|word| word.split_once('=').unwrap_or((word, ""))).collect()
}

fn number(text: &str) -> u64 {
    text.parse().expect(text)
}

fn server(name: &str) -> ServerId {
    ServerId::new(number(&name[1..]) as u8).expect(name)
}

fn position(text: Option<&str>) -> (Index, Term) {
    let (index, term) = text.unwrap_or("0/0").split_once('/').expect("an entry is named INDEX/TERM");
    (Index(number(index)), Term(number(term)))
}

fn command() -> Payload {
    Payload::Command([0].into())
}

fn entry(letter: char) -> Entry {
    match letter.to_digit(10) {
        Some(term) => Entry { term: Term(term.into()), payload: command() },
        None => Entry { term: Term(u64::from(letter) - u64::from('a') + 1), payload: Payload::Noop },
    }
}

//! Our own server behind the guest protocol, without a process.

use serde_json::{Value, json};
use std::collections::{BTreeMap, VecDeque};
use wavetank::raft::{
    AppendOutcome, Configuration, DurableState, Effect, Entry, HardState, HeartbeatRound, Index, Input,
    Message, MessageBody, Node, Options, Payload, Rule, Rules, ServerId, Term, Timer, Unobserved,
};
use wavetank_guest::GuestLineTransport;

pub struct BuiltinServerAsGuest {
    options: Options,
    rules: Rules,
    servers: BTreeMap<ServerId, (Node, DurableState, Index)>,
}

pub fn own(
    options: Options,
    off: &[Rule],
) -> impl Fn() -> Result<Box<dyn GuestLineTransport>, String> + Sync + use<> {
    let rules = Rules::without(off);
    move || {
        Ok(Box::new(BuiltinServerAsGuest { options, rules, servers: BTreeMap::new() })
            as Box<dyn GuestLineTransport>)
    }
}

fn read<T: serde::de::DeserializeOwned>(value: &Value) -> T {
    T::deserialize(value).unwrap()
}

fn read_entries(entries: &Value) -> Vec<Entry> {
    let payload = |command: &Value| {
        command.as_str().map_or(Payload::Noop, |text| Payload::Command(text.as_bytes().into()))
    };
    let entry = |entry: &Value| Entry { term: read(&entry["term"]), payload: payload(&entry["command"]) };
    entries.as_array().unwrap().iter().map(entry).collect()
}

fn write_entries<'a>(entries: impl Iterator<Item = &'a Entry>) -> Value {
    let command = |payload: &Payload| match payload {
        Payload::Command(bytes) => json!(String::from_utf8_lossy(bytes)),
        _ => Value::Null,
    };
    entries.map(|entry| json!({"term": entry.term, "command": command(&entry.payload)})).collect()
}

fn read_message(json: &Value, from: ServerId, node: &Node) -> Message {
    let (request, term): (_, Term) = (&json["request"], read(&json["term"]));
    let (asked, granted) = (|| read(&request["term"]), json["voteGranted"] == true);
    let (last_index, last_term) = (|| read(&json["lastLogIndex"]), || read(&json["lastLogTerm"]));
    let body = match json["type"].as_str().unwrap() {
        "RequestVote" => {
            MessageBody::RequestVote { last_index: last_index(), last_term: last_term(), transfer: false }
        }
        "PreVote" => MessageBody::PreVote { asked: term, last_index: last_index(), last_term: last_term() },
        "RequestVoteReply" => MessageBody::RequestVoteReply { asked: asked(), granted },
        "PreVoteReply" => MessageBody::PreVoteReply { asked: asked(), granted },
        "AppendEntries" => MessageBody::AppendEntries {
            prev_index: read(&json["prevLogIndex"]),
            prev_term: read(&json["prevLogTerm"]),
            entries: read_entries(&json["entries"]).into_iter().collect(),
            leader_commit: read(&json["leaderCommit"]),
            round: HeartbeatRound(0),
        },
        _ => MessageBody::AppendEntriesReply {
            asked: asked(),
            prev_index: read(&request["prevLogIndex"]),
            count: request["entries"].as_array().unwrap().len() as u64,
            outcome: match json["success"] == true {
                true => AppendOutcome::Success,
                false if term > asked() => AppendOutcome::Stale,
                false => AppendOutcome::Mismatch { hint: read(&json["hint"]) },
            },
            round: HeartbeatRound(0),
        },
    };
    Message { from, to: node.id(), term, body }
}

fn write_message(Message { term, body, .. }: &Message) -> Value {
    match body {
        MessageBody::RequestVote { last_index, last_term, .. } => {
            json!({"type": "RequestVote", "term": term, "lastLogIndex": last_index, "lastLogTerm": last_term})
        }
        MessageBody::PreVote { asked, last_index, last_term } => {
            json!({"type": "PreVote", "term": asked, "lastLogIndex": last_index, "lastLogTerm": last_term})
        }
        MessageBody::RequestVoteReply { granted, .. } => {
            json!({"type": "RequestVoteReply", "term": term, "voteGranted": granted})
        }
        MessageBody::PreVoteReply { asked, granted } => {
            json!({"type": "PreVoteReply", "term": if *granted { asked } else { term }, "voteGranted": granted})
        }
        MessageBody::AppendEntries { prev_index, prev_term, entries, leader_commit, .. } => json!({
            "type": "AppendEntries", "term": term, "prevLogIndex": prev_index, "prevLogTerm": prev_term,
            "entries": write_entries(entries.iter()), "leaderCommit": leader_commit,
        }),
        MessageBody::AppendEntriesReply { outcome, .. } => {
            let hint = if let AppendOutcome::Mismatch { hint } = outcome { *hint } else { None };
            json!({"type": "AppendEntriesReply", "term": term, "success": *outcome == AppendOutcome::Success, "hint": hint})
        }
        other => panic!("{other:?} is not in the protocol"),
    }
}

impl BuiltinServerAsGuest {
    fn input(&mut self, line: &Value, id: ServerId) -> Input {
        match line["in"].as_str().unwrap() {
            "start" => {
                let mut disk = DurableState::new(Configuration::of_first(
                    line["peers"].as_array().unwrap().len() as u8 + 1,
                ));
                disk.hard = HardState {
                    term: read(&line["disk"]["currentTerm"]),
                    voted_for: read(&line["disk"]["votedFor"]),
                };
                disk.log.extend(&read_entries(&line["disk"]["log"]));
                self.servers.insert(
                    id,
                    (Node::new(id, self.options, &disk, self.rules, &mut Unobserved), disk, Index(0)),
                );
                Input::Started
            }
            "timer" => Input::Fired(read::<Timer>(&line["name"])),
            "command" => {
                Input::Proposed(vec![Payload::Command(line["command"].as_str().unwrap().as_bytes().into())])
            }
            _ => Input::Received(read_message(&line["message"], read(&line["from"]), &self.servers[&id].0)),
        }
    }

    /// A write is durable within the step, and a message that waits for one is sent after it.
    fn step(&mut self, line: &Value) -> Value {
        let id: ServerId = read(&line["to"]);
        let mut inputs = VecDeque::from([self.input(line, id)]);
        let (node, disk, applied) = self.servers.get_mut(&id).unwrap();
        let (mut deeds, mut waiting, mut effects) = (Vec::new(), Vec::new(), Vec::new());
        while let Some(input) = inputs.pop_front() {
            node.step(input, self.rules, &mut Unobserved, &mut effects);
            for effect in effects.drain(..) {
                match effect {
                    Effect::Persist(write) => {
                        inputs.push_back(Input::Persisted(write.token, disk.write(&write)));
                        let log = write.log.map(
                            |log| json!({"from": log.from, "entries": write_entries(log.entries.iter())}),
                        );
                        deeds.push(json!({"save": {"currentTerm": disk.hard.term, "votedFor": disk.hard.voted_for, "log": log}}));
                    }
                    Effect::Send(message, after) => {
                        let send = json!({"send": write_message(&message), "to": message.to});
                        if after.is_some() { &mut waiting } else { &mut deeds }.push(send);
                    }
                    Effect::SetTimer(timer, range) => {
                        deeds.push(json!({"timer": timer, "minMs": range.min_us / 1000, "maxMs": range.max_us / 1000}));
                    }
                    Effect::CancelTimer(timer) => deeds.push(json!({"cancel": timer})),
                    Effect::Apply(upto) => {
                        deeds.extend(
                            (std::mem::replace(applied, upto).0 + 1..=upto.0)
                                .map(|index| json!({"apply": index})),
                        );
                    }
                    _ => {}
                }
            }
        }
        deeds.append(&mut waiting);
        let progress = || {
            node.configuration()
                .all_voters()
                .iter()
                .filter_map(|peer| Some((peer.to_string(), node.progress(peer)?)))
        };
        let state = json!({
            "role": node.role().name(), "currentTerm": node.term(), "votedFor": node.voted_for(), "commitIndex": node.commit(),
            "log": {"from": 1, "entries": write_entries(node.log().iter())}, "leader": node.leader(),
            "nextIndex": progress().map(|(peer, it)| (peer, it.next)).collect::<BTreeMap<_, _>>(),
            "matchIndex": progress().map(|(peer, it)| (peer, it.matched)).collect::<BTreeMap<_, _>>(),
        });
        json!({"state": state, "do": deeds})
    }
}

impl GuestLineTransport for BuiltinServerAsGuest {
    fn ask(&mut self, line: &str) -> Result<String, String> {
        let line: Value = serde_json::from_str(line).unwrap();
        if line["in"] != "hello" {
            return Ok(self.step(&line).to_string());
        }
        let Options { pre_vote, stickiness, check_quorum, .. } = self.options;
        let uses = [("preVote", pre_vote), ("stickiness", stickiness), ("checkQuorum", check_quorum)];
        let uses: Vec<&str> = uses.into_iter().filter(|(_, on)| *on).map(|(name, _)| name).collect();
        Ok(json!({"protocol": 1, "uses": uses}).to_string())
    }
}

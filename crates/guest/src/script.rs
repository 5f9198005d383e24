//! A guest's steps in words, a few lines each.

use crate::codec::excerpt;
use crate::raft::{Index, Log, RoleName, ServerId, TimerRange};
use crate::step::{Effect, Input, Mail, State, Step};
use serde_json::Value;

/// The fields of Figure 2 in its order, for the messages whose types end in each way.
const FIELDS: [(&str, &[&str]); 4] = [
    ("Vote", &["term", "lastLogIndex", "lastLogTerm"]),
    ("VoteReply", &["term", "voteGranted"]),
    ("AppendEntries", &["term", "prevLogIndex", "prevLogTerm", "entries", "leaderCommit"]),
    ("AppendEntriesReply", &["term", "success"]),
];
/// Fields that the rest of the line says already.
const IMPLIED: [&str; 4] = ["type", "candidateId", "leaderId", "request"];
const TERMS_SHOWN: usize = 24;
const EFFECTS_SHOWN: usize = 12;

pub fn role(role: RoleName) -> &'static str {
    match role {
        RoleName::Follower => "a follower",
        RoleName::PreCandidate => "a pre-candidate",
        RoleName::Candidate => "a candidate",
        RoleName::Leader => "leader",
    }
}

/// "S1, S2 and S3".
pub fn names(servers: impl IntoIterator<Item = ServerId>) -> String {
    let names: Vec<String> = servers.into_iter().map(|id| id.to_string()).collect();
    match names.split_last() {
        Some((last, others @ [_, ..])) => format!("{} and {last}", others.join(", ")),
        _ => names.concat(),
    }
}

pub fn entries(from: Index, to: Index) -> String {
    if from == to { format!("entry {from}") } else { format!("entries {from} to {to}") }
}

fn list(terms: Vec<String>) -> String {
    match terms.len().saturating_sub(TERMS_SHOWN) {
        0 => format!("[{}]", terms.join(" ")),
        hidden => format!("[({hidden} more) {}]", terms[hidden..].join(" ")),
    }
}

/// A log by the terms of its entries.
pub fn terms(log: &Log) -> String {
    list(log.iter().map(|entry| entry.term.to_string()).collect())
}

fn message(json: &Value) -> String {
    let Some(fields) = json.as_object() else { return String::new() };
    let kind = json["type"].as_str().unwrap_or_default();
    let own = FIELDS.iter().find(|(end, _)| kind.ends_with(end)).map_or(&["term"][..], |(_, names)| names);
    // A guest with one struct for all messages sends the fields of the others too.
    let is_extra =
        |name: &&str| !IMPLIED.contains(name) && FIELDS.iter().all(|(_, names)| !names.contains(name));
    let others = fields.keys().map(String::as_str).filter(is_extra);
    let field = |name: &str| {
        Some(match fields.get(name)? {
            Value::Array(entries) if name == "entries" => {
                format!("entries {}", list(entries.iter().map(|entry| entry["term"].to_string()).collect()))
            }
            value => excerpt(&format!("{name} {value}")),
        })
    };
    let fields: Vec<String> = own.iter().copied().chain(others.take(6)).filter_map(field).collect();
    format!("{}({})", excerpt(kind), fields.join(", "))
}

/// What happens to a server, as a clause after its name.
pub fn input(input: &Input) -> String {
    match input {
        Input::Start => "starts".into(),
        Input::Timer(name) => format!("gets the timer `{name}`"),
        Input::Command(_) => "gets a command".into(),
        Input::Message(Mail { message: received, json }) => {
            let request = json.get("request").map(|request| format!(", in answer to {}", message(request)));
            format!("gets {} from {}{}", message(json), received.from, request.unwrap_or_default())
        }
    }
}

fn state(state: &State) -> String {
    let vote = state.vote.map_or("nobody".into(), |id| id.to_string());
    let State { term, commit, log, .. } = state;
    let mut text = format!(
        "{} in term {term}, votedFor {vote}, log {}, commitIndex {commit}",
        role(state.role),
        terms(log)
    );
    for (name, indexes) in [("nextIndex", &state.next), ("matchIndex", &state.matched)] {
        if state.leads() && !indexes.is_empty() {
            let indexes: Vec<String> =
                indexes.iter().map(|(peer, index)| format!("{peer} {index}")).collect();
            text += &format!(", {name} {{{}}}", indexes.join(", "));
        }
    }
    text
}

fn length(TimerRange { min_us, max_us }: TimerRange) -> String {
    let [min, max] = [min_us, max_us].map(|us| us as f64 / 1000.0);
    if min_us == max_us { min.to_string() } else { format!("{min}–{max}") }
}

/// What a step did. The state is given if it is new, or if `is_first` says that the reader has not seen it.
pub fn outcome(step: &Step, is_first: bool) -> Vec<String> {
    // Equal messages to several servers share a line.
    let mut deeds: Vec<(String, Vec<ServerId>)> = Vec::new();
    let mut applied: Option<(Index, Index)> = None;
    for effect in &step.effects {
        // So do entries that are applied one after the other.
        applied = match (effect, applied) {
            (Effect::Apply(index), Some((first, last))) if *index == last.next() => {
                deeds.pop().map(|_| (first, *index))
            }
            (Effect::Apply(index), _) => Some((*index, *index)),
            _ => None,
        };
        let (deed, to) = match effect {
            Effect::Send(mail) => (format!("sends {}", message(&mail.json)), Some(mail.message.to)),
            Effect::Save(_) => ("saves".into(), None),
            Effect::Apply(index) => {
                (format!("applies {}", entries(applied.map_or(*index, |(first, _)| first), *index)), None)
            }
            Effect::SetTimer(name, range) => {
                (format!("sets the timer `{name}` to {} ms", length(*range)), None)
            }
            Effect::CancelTimer(name) => (format!("cancels the timer `{name}`"), None),
        };
        match deeds.last_mut() {
            Some((last, receivers)) if *last == deed && to.is_some() => receivers.extend(to),
            _ => deeds.push((deed, to.into_iter().collect())),
        }
    }
    let line = |(deed, to): (String, Vec<ServerId>)| {
        if to.is_empty() { deed } else { format!("{deed} to {}", names(to)) }
    };
    let hidden = deeds.len().saturating_sub(EFFECTS_SHOWN);
    let mut lines: Vec<String> = deeds.into_iter().take(EFFECTS_SHOWN).map(line).collect();
    lines.extend((hidden > 0).then(|| format!("does {hidden} more things")));
    let after = state(&step.after);
    if is_first || matches!(step.input, Input::Start) || after != state(&step.before) {
        lines.push(format!("is {after}"));
    }
    if lines.is_empty() {
        lines.push("does nothing".into());
    }
    lines
}

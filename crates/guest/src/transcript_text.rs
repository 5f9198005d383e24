//! Describes the steps of a server under test, for the transcript in a failure report.

use crate::protocol::codec::excerpt;
use crate::protocol::field_naming::FieldNaming;
use crate::protocol::server_step_record::{GuestEffect, GuestInput, GuestMessage, GuestStep, ReportedState};
use crate::verdict_text::{concat_text, in_braces, join_clauses, say};
use serde_json::Value;
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, all};
use wavetank_raft::{Index, Log, RoleName, ServerId, TimerRange};

/// Figure 2's message fields in its order, by the suffix of the message's type.
const FIELDS: [(&str, &[&str]); 4] = [
    ("Vote", &["term", "lastLogIndex", "lastLogTerm"]),
    ("VoteReply", &["term", "voteGranted"]),
    ("AppendEntries", &["term", "prevLogIndex", "prevLogTerm", "entries", "leaderCommit"]),
    ("AppendEntriesReply", &["term", "success"]),
];
/// Message fields that are omitted, because the rest of the transcript's line implies them.
const IMPLIED: [&str; 4] = ["type", "candidateId", "leaderId", "request"];
const OWN_FIELDS_SHOWN: usize = 12;
const TERMS_SHOWN: usize = 24;
const EFFECTS_SHOWN: usize = 12;

pub fn role(role: RoleName) -> LocalizedText {
    say!("verdict-role", role = format!("{role:?}"))
}

fn list(terms: Vec<String>) -> LocalizedTextArgument {
    match terms.len().saturating_sub(TERMS_SHOWN) {
        0 => format!("[{}]", terms.join(" ")).into(),
        hidden => say!("verdict-long-log", hidden, terms = terms[hidden..].join(" ")).into(),
    }
}

/// Describes a log by the terms of its entries, such as `[1 1 2]`.
pub fn terms(log: &Log) -> LocalizedTextArgument {
    list(log.iter().map(|entry| entry.term.to_string()).collect())
}

fn describe_message(json: &Value, naming: FieldNaming) -> String {
    let Some(fields) = json.as_object() else { return String::new() };
    let kind = json["type"].as_str().unwrap_or_default();
    let known = FIELDS.iter().find(|(end, _)| kind.ends_with(end));
    let own = known.map_or(&["term"][..], |(_, names)| names);
    // Hide the fields of other message types, which a server with one struct for all messages sends too.
    // The kits send only what the learner wrote.
    let hides_foreign = known.is_some() && naming == FieldNaming::Protocol;
    let is_foreign = |name: &str| hides_foreign && FIELDS.iter().any(|(_, names)| names.contains(&name));
    let is_extra = |name: &&str| !IMPLIED.contains(name) && !own.contains(name) && !is_foreign(name);
    let others: Vec<&str> = fields.keys().map(String::as_str).filter(is_extra).collect();

    let field = |name: &str| {
        Some(match fields.get(name)? {
            Value::Array(entries) if name == "entries" && own.contains(&name) => {
                format!("entries {}", list(entries.iter().map(|entry| entry["term"].to_string()).collect()))
            }
            value => excerpt(&format!("{} {}", naming.spell_field(name), naming.spell(&value.to_string()))),
        })
    };
    let names = own.iter().chain(others.iter().take(OWN_FIELDS_SHOWN));
    let mut fields: Vec<String> = names.copied().filter_map(field).collect();
    if others.len() > OWN_FIELDS_SHOWN {
        fields.push("…".into());
    }
    format!("{}({})", excerpt(kind), fields.join(", "))
}

/// Describes an input to a server, such as "S1 gets a command".
pub fn describe_input(server: ServerId, input: &GuestInput, naming: FieldNaming) -> LocalizedText {
    match input {
        GuestInput::Start => say!("verdict-input-start", server),
        GuestInput::Timer(name) => say!("verdict-input-timer", server, name = name.as_str()),
        GuestInput::Command(_) => say!("verdict-input-command", server),
        GuestInput::Message(GuestMessage { message: received, json, .. }) => {
            let (from, text) = (received.from, describe_message(json, naming));
            match json.get("request").map(|request| describe_message(request, naming)) {
                Some(request) => say!("verdict-input-reply", server, message = text, from, request),
                None => say!("verdict-input-message", server, message = text, from),
            }
        }
    }
}

fn describe_state(state: &ReportedState, naming: FieldNaming) -> LocalizedTextArgument {
    let vote: LocalizedTextArgument =
        state.vote.map_or_else(|| say!("verdict-nobody").into(), LocalizedTextArgument::from);
    let (term, commit, log) = (state.term, state.commit, terms(&state.log));
    let mut parts = vec![say!("verdict-step-state", role = role(state.role), term, vote, log, commit).into()];
    parts.extend(describe_indexes(state, naming));
    join_clauses(parts)
}

/// Describes a leader's nextIndex and matchIndex, if it reports them.
pub fn describe_indexes(state: &ReportedState, naming: FieldNaming) -> Vec<LocalizedTextArgument> {
    let mut parts = Vec::new();
    for (name, indexes) in [("nextIndex", &state.next), ("matchIndex", &state.matched)] {
        if state.leads() && !indexes.is_empty() {
            let indexes = indexes.iter().map(|(peer, index)| concat_text!(*peer, format!(" {index}")));
            parts.push(concat_text!(naming.spell(name), " ", in_braces(indexes)));
        }
    }
    parts
}

fn format_range_ms(TimerRange { min_us, max_us }: TimerRange) -> String {
    let [min, max] = [min_us, max_us].map(|us| us as f64 / 1000.0);
    if min_us == max_us { min.to_string() } else { format!("{min}–{max}") }
}

/// Describes the effects of a step, one per line.
pub fn describe_effects(step: &GuestStep, naming: FieldNaming) -> Vec<LocalizedTextArgument> {
    // Equal messages to several servers share a line.
    let mut deeds: Vec<(String, Vec<ServerId>)> = Vec::new();
    let mut applied: Option<(Index, Index)> = None;
    for effect in &step.effects {
        // Consecutive applied entries share a line.
        applied = match (effect, applied) {
            (GuestEffect::Apply(index), Some((first, last))) if *index == last.next() => {
                deeds.pop().map(|_| (first, *index))
            }
            (GuestEffect::Apply(index), _) => Some((*index, *index)),
            _ => None,
        };
        let (deed, to) = match effect {
            GuestEffect::Send(mail) => (describe_message(&mail.json, naming), Some(mail.message.to)),
            GuestEffect::Save(_) => (say!("verdict-step-saves").into(), None),
            GuestEffect::Apply(index) => {
                let (first, last) = applied.unwrap_or((*index, *index));
                (say!("verdict-step-applies", single = first == last, first, last).into(), None)
            }
            GuestEffect::SetTimer(name, range) => (
                say!("verdict-step-sets-timer", name = name.as_str(), ms = format_range_ms(*range)).into(),
                None,
            ),
            GuestEffect::CancelTimer(name) => {
                (say!("verdict-step-cancels-timer", name = name.as_str()).into(), None)
            }
        };
        match deeds.last_mut() {
            Some((last, receivers)) if *last == deed && to.is_some() => receivers.extend(to),
            _ => deeds.push((deed, to.into_iter().collect())),
        }
    }

    let line = |(deed, to): (String, Vec<ServerId>)| {
        if to.is_empty() {
            LocalizedTextArgument::from(deed)
        } else {
            say!("verdict-step-sends", message = deed, to = all(to)).into()
        }
    };
    let hidden = deeds.len().saturating_sub(EFFECTS_SHOWN);
    let mut lines: Vec<LocalizedTextArgument> = deeds.into_iter().take(EFFECTS_SHOWN).map(line).collect();
    lines.extend((hidden > 0).then(|| say!("verdict-step-more", hidden).into()));
    lines
}

/// Describes a step's effects, and then the server's state if it changed or this is the transcript's first
/// step.
pub fn describe_outcome(step: &GuestStep, is_first: bool, naming: FieldNaming) -> Vec<LocalizedTextArgument> {
    let mut lines = describe_effects(step, naming);
    let after = describe_state(&step.after, naming);
    if is_first
        || matches!(step.input, GuestInput::Start)
        || after.to_string() != describe_state(&step.before, naming).to_string()
    {
        lines.push(after);
    }
    if lines.is_empty() {
        lines.push(say!("verdict-step-nothing").into());
    }
    lines
}

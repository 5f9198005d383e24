//! Recognises the paper's fields by their values in a calm run, where their names don't tell. It also finds
//! indexes that a solution always keeps one higher or lower than the paper.

use crate::go_lab::protocol::command_conversion::command_payload;
use crate::go_lab::protocol::kit_protocol::{GoFieldOverrides, GoOwnField, PaperRpcKind};
use crate::go_lab::protocol::rpc_conversion::SentRpcMessage;
use crate::go_lab::step_recorder::RecordedLabStep;
use crate::protocol::server_step_record::{GuestStep, ReportedState};
use std::collections::{BTreeMap, BTreeSet};
use wavetank_raft::{Index, Log};

const OFFSETS: [i64; 3] = [0, -1, 1];

/// A server at a moment when all have applied everything.
pub struct SettledServerSample {
    pub fields: Vec<GoOwnField>,
    pub state: ReportedState,
    pub applied: Log,
    /// The index of its newest snapshot.
    pub snapshot: Index,
}

fn find_number(fields: &[GoOwnField], name: &str) -> Option<i64> {
    let value = &fields.iter().find(|field| field.name == name)?.value;
    value.parse().ok().or_else(|| value.parse::<bool>().ok().map(i64::from))
}

fn with_offset(path: &str, offset: i64) -> String {
    if offset == 0 { path.into() } else { format!("{path}{offset:+}") }
}

/// Finds the field that says where a trimmed log begins, and how many placeholders that log has. Returns
/// whether there is one.
pub fn infer_snapshot_index(samples: &[SettledServerSample], overrides: &mut GoFieldOverrides) -> bool {
    let trimmed = || samples.iter().filter(|sample| sample.snapshot > Index(0));
    let placeholders = trimmed().map(|sample| {
        let length =
            sample.fields.iter().find(|field| field.name.starts_with("len("))?.value.parse::<u64>().ok()?;
        (length + sample.snapshot.0).checked_sub(sample.applied.last_index().0)
    });
    let [Some(placeholders)] = Vec::from_iter(placeholders.collect::<BTreeSet<_>>())[..] else {
        return false;
    };
    overrides.placeholders = placeholders;
    if overrides.fields.contains_key("snapshotIndex") {
        return true;
    }

    let fits = |name: &str, offset: i64| {
        let read = |sample: &SettledServerSample| {
            find_number(&sample.fields, name).map_or(0, |it| it.saturating_add(offset))
        };
        samples.iter().all(|sample| read(sample).max(0) == sample.snapshot.0 as i64)
    };
    // The fields of the log's first entry come last, which is right: an empty log has none.
    let names =
        trimmed().next().into_iter().flat_map(|sample| &sample.fields).map(|field| field.name.as_str());
    let mut candidates = names.flat_map(|name| OFFSETS.map(|offset| (name, offset)));
    let Some((name, offset)) = candidates.find(|(name, offset)| fits(name, *offset)) else { return false };
    overrides.fields.insert("snapshotIndex".into(), with_offset(name, offset));
    true
}

/// Finds the offsets of commitIndex, matchIndex and nextIndex. Returns that of commitIndex.
pub fn infer_offsets(samples: &[SettledServerSample], overrides: &mut GoFieldOverrides) -> i64 {
    let mut infer = |name: &str, read: fn(&ReportedState) -> Vec<i64>| {
        let differences = samples.iter().flat_map(|sample| {
            read(&sample.state)
                .into_iter()
                .map(|value| (sample.applied.last_index().0 as i64).saturating_sub(value))
        });
        match Vec::from_iter(differences.collect::<BTreeSet<_>>())[..] {
            [offset @ (-1 | 1)] if !overrides.fields.contains_key(name) => {
                overrides.fields.insert(name.into(), with_offset("", offset));
                offset
            }
            _ => 0,
        }
    };
    infer("matchIndex", |state| state.matched.values().copied().collect());
    infer("nextIndex", |state| state.next.values().map(|next| next.saturating_sub(1)).collect());
    infer("commitIndex", |state| vec![state.commit.0 as i64])
}

/// Finds the fields of RPCs, by comparing their values with the sender's state.
pub fn infer_rpc_fields(steps: &[RecordedLabStep], commit_offset: i64, overrides: &mut GoFieldOverrides) {
    let mut samples: BTreeMap<(&str, &str), Vec<(&SentRpcMessage, i64)>> = BTreeMap::new();
    for RecordedLabStep { step, sent, .. } in steps {
        for message in sent {
            for (name, expected) in list_expected_values(step, message, commit_offset) {
                samples.entry((name, &message.source.type_name)).or_default().push((message, expected));
            }
        }
    }

    let mut inferred: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for ((name, type_name), samples) in samples {
        inferred.entry(name).or_default().extend(infer_rpc_field(name, type_name, &samples));
    }
    for (name, paths) in inferred.into_iter().filter(|(_, paths)| !paths.is_empty()) {
        overrides.fields.entry(name.into()).or_insert(paths.join(","));
    }
}

/// Lists the values that the paper's fields have to have in a message, as far as the step shows. A flag is 1.
fn list_expected_values(
    step: &GuestStep,
    sent: &SentRpcMessage,
    commit_offset: i64,
) -> Vec<(&'static str, i64)> {
    let GuestStep { before, after, .. } = step;
    let mut values = Vec::new();
    let mut add_position = |index_name, term_name, index: i64| {
        values.push((index_name, index));
        let term = after.log.term_at(Index(index.max(0) as u64)).filter(|_| index > 0);
        values.extend(term.map(|term| (term_name, term.0 as i64)));
    };

    if sent.is_reply() {
        if sent.is(PaperRpcKind::RequestVote) {
            values.push(("voteGranted", 1));
        } else if sent.is(PaperRpcKind::AppendEntries) {
            values.push(("success", 1));
        }
    } else if sent.is(PaperRpcKind::RequestVote) {
        add_position("lastLogIndex", "lastLogTerm", after.log.last_index().0 as i64);
    } else if sent.is(PaperRpcKind::AppendEntries) {
        if let Some(index) = find_previous_index(&after.log, sent) {
            add_position("prevLogIndex", "prevLogTerm", index);
        }
        if before.commit == after.commit {
            values.push(("leaderCommit", after.commit.0 as i64 + commit_offset));
        }
    } else if let Some(snapshot) = sent.source.snapshot.filter(|it| it.index > 0) {
        add_position("lastIncludedIndex", "lastIncludedTerm", snapshot.index as i64);
    }

    // A reply may have the term from before its request, and a pre-vote that of the next election.
    if sent.is(sent.source.kind) && (!sent.is_reply() || before.term == after.term) {
        values.push(("term", after.term.0 as i64));
    }
    values
}

/// Returns the index before a request's entries, from the place of its first command in the sender's log.
fn find_previous_index(log: &Log, sent: &SentRpcMessage) -> Option<i64> {
    let entries = sent.list_entries();
    let offset = entries.iter().position(|entry| entry.command > 0)?;
    let payload = command_payload(Some(entries[offset].command));
    Some(log.iter().position(|entry| entry.payload == payload)? as i64 - offset as i64)
}

/// Returns an override, unless the field is read well already, or no single one fits.
fn infer_rpc_field(name: &str, type_name: &str, samples: &[(&SentRpcMessage, i64)]) -> Option<String> {
    let is_flag = matches!(name, "voteGranted" | "success");
    let offsets =
        if name.ends_with("Index") || name == "leaderCommit" { &OFFSETS[..] } else { &OFFSETS[..1] };
    let fits = |read: &dyn Fn(&SentRpcMessage) -> Option<i64>, offset: i64| {
        let fitting = samples.iter().filter(|(sent, expected)| read(sent) == Some(expected - offset)).count();
        // A calm run has refusals too, but few.
        if is_flag { 2 * fitting > samples.len() } else { fitting == samples.len() }
    };

    // A field with the usual name is not replaced, since it may be wrong because of a bug.
    if !samples[0].0.mail.json[name].is_null() {
        let offset = offsets.iter().find(|offset| fits(&|sent| sent.mail.json[name].as_i64(), **offset))?;
        return (*offset != 0).then(|| with_offset("", *offset));
    }

    let mut candidates = Vec::new();
    for field in &samples[0].0.source.fields {
        let read = |sent: &SentRpcMessage| find_number(&sent.source.fields, &field.name);
        let is_right_type = field.value.parse::<bool>().is_ok() == is_flag;
        if let Some(offset) = offsets.iter().find(|offset| is_right_type && fits(&read, **offset)) {
            candidates.push((score_name(name, &field.name), with_offset(&field.name, *offset)));
        }
    }
    candidates.sort();
    let (score, path) = candidates.pop()?;
    let is_unique = candidates.last().is_none_or(|(other, _)| *other < score);
    is_unique.then(|| format!("{type_name}.{path}"))
}

/// Scores a name by the words of the paper's name that it has, and then by having none of another field.
fn score_name(paper: &str, own: &str) -> (usize, bool) {
    let paper = paper.to_lowercase();
    let own = own.to_lowercase();
    let words =
        ["last", "prev", "log", "includ", "index", "term", "leader", "commit", "vote", "grant", "success"];
    let shared = words.iter().filter(|word| paper.contains(*word) && own.contains(*word)).count();
    let has_no_other = words.iter().all(|word| paper.contains(word) || !own.contains(word));
    (shared, has_no_other)
}

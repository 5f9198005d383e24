//! Short labels for servers, entries, messages and faults, shared by pictures and panels.

use std::fmt::Display;
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, all, say};
use wavetank_raft::{
    AppendOutcome, Configuration, Message, MessageBody, Payload, ReadMode, RoleName, ServerSet,
    SnapshotOutcome, Term,
};
use wavetank_sim::guest_values;
use wavetank_sim::kv::{KvCommand, Op};
use wavetank_sim::options::EnumOption;
use wavetank_sim::{
    ClientReply, PacketContent, PeriodicFaultSchedule, RequestOutcome, ScheduledFaultKind, Server, World,
};

/// A label and a value, as listed in a panel. The names of Raft's fields are not translated.
pub type LabelledValue = (LocalizedTextArgument, LocalizedTextArgument);

pub fn line(
    name: impl Into<LocalizedTextArgument>,
    value: impl Into<LocalizedTextArgument>,
) -> LabelledValue {
    (name.into(), value.into())
}

/// Turns a clause into a sentence, by capitalising it and adding a full stop.
#[must_use]
pub fn clause_to_sentence(clause: impl Display) -> String {
    format!("{}{}", capitalise(clause), say!("full-stop"))
}

#[must_use]
pub fn capitalise(clause: impl Display) -> String {
    let clause = clause.to_string();
    let mut letters = clause.chars();
    let first = letters.next().map(|first| first.to_ascii_uppercase().to_string()).unwrap_or_default();
    first + letters.as_str()
}

/// The CSS classes that colour terms. The first is for term 0, which has no leader.
pub const TERM_CLASSES: [&str; 13] =
    ["t0", "t1", "t2", "t3", "t4", "t5", "t6", "t7", "t8", "t9", "t10", "t11", "t12"];

/// Returns a term's index in [`TERM_CLASSES`]. Colours repeat after twelve terms, so the number is always
/// shown too.
#[must_use]
pub fn term_colour(term: u64) -> usize {
    term.checked_sub(1).map_or(0, |n| n as usize % (TERM_CLASSES.len() - 1) + 1)
}

/// The class that gives a term its colour.
#[must_use]
pub fn term_class(term: Term) -> &'static str {
    TERM_CLASSES[term_colour(term.0)]
}

/// Returns a server's role, or "crashed" or "retired".
#[must_use]
pub fn role_label(server: &Server) -> LocalizedText {
    say!("panel-role", role = role_name(server))
}

/// Returns a server's role, and whether it is paused.
#[must_use]
pub fn state_label(world: &World, server: &Server) -> LocalizedText {
    let is_unknown = world.is_black_box() && server.up && !server.node.is_leader();
    let role = if is_unknown { say!("stage-role", role = "unknown") } else { role_label(server) };
    say!("panel-state-of", role, paused = server.paused)
}

/// Formats an entry's term, or `?` if a guest does not reveal it.
#[must_use]
pub fn entry_term_text(term: Term) -> String {
    if term == guest_values::UNKNOWN_TERM { "?".into() } else { term.to_string() }
}

fn role_name(server: &Server) -> &'static str {
    let summary = server.summary();
    match (summary.up, summary.role) {
        _ if server.retired => "retired",
        (false, _) => "crashed",
        (true, RoleName::Follower) => "follower",
        (true, RoleName::Candidate) => "candidate",
        (true, RoleName::Leader) => "leader",
        (true, RoleName::PreCandidate) => "pre-candidate",
    }
}

/// Formats a playback speed, such as `1/50` or `2`.
#[must_use]
pub fn speed_text(speed: f64) -> String {
    if speed < 0.95 {
        let part = 1.0 / speed;
        let part = if part < 10.0 { (part * 10.0).round() / 10.0 } else { part.round() };
        return format!("1/{part}");
    }
    format!("{}", (speed * 10.0).round() / 10.0)
}

/// Shortens a text to at most `most` characters, ending it with an ellipsis.
#[must_use]
pub fn truncate_with_ellipsis(text: &str, most: usize) -> String {
    if text.chars().count() <= most {
        return text.to_owned();
    }
    text.chars().take(most.saturating_sub(1)).chain(['…']).collect()
}

/// Shortens a server's name to at most `most` characters. A `host:port` keeps its end, where such names
/// differ.
#[must_use]
pub fn clip_name(name: &str, most: usize) -> String {
    let backwards = |text: &str| text.chars().rev().collect::<String>();
    if name.contains(':') {
        backwards(&truncate_with_ellipsis(&backwards(name), most))
    } else {
        truncate_with_ellipsis(name, most)
    }
}

/// Formats the payload of a log entry.
#[must_use]
pub fn payload_text(payload: &Payload) -> String {
    match payload {
        Payload::Noop => say!("panel-noop").into(),
        Payload::Command(bytes) => match KvCommand::decode(bytes) {
            Some(command) => command.op.as_typed(),
            None => say!("panel-unreadable").into(),
        },
        Payload::Configuration(configuration) => configuration.to_string(),
    }
}

/// Like [`payload_text`], but short for a configuration, and empty for the placeholder entries of typed states
/// and lessons.
#[must_use]
pub fn command_text(payload: &Payload) -> String {
    let is_placeholder = |command: KvCommand| command.client == 0 && command.op.is_placeholder();
    match payload {
        Payload::Command(bytes) if KvCommand::decode(bytes).is_some_and(is_placeholder) => String::new(),
        // The short form names only voters.
        Payload::Configuration(new) if new.learners.is_empty() => configuration_text(new),
        _ => payload_text(payload),
    }
}

/// Describes a configuration briefly enough to stand beside a server, such as `{1,2,3}+{1–5}`.
#[must_use]
pub fn configuration_text(configuration: &Configuration) -> String {
    let list = |voters: ServerSet| {
        let numbers: Vec<u8> = voters.iter().map(|id| id.number()).collect();
        let run = |run: &[u8]| match run {
            [first, _, _, .., last] => format!("{first}–{last}"),
            _ => run.iter().map(u8::to_string).collect::<Vec<_>>().join(","),
        };
        format!(
            "{{{}}}",
            numbers.chunk_by(|one, next| one + 1 == *next).map(run).collect::<Vec<_>>().join(",")
        )
    };

    if configuration.is_joint() {
        format!("{}+{}", list(configuration.outgoing), list(configuration.voters))
    } else if configuration.voters.is_empty() {
        say!("stage-configuration-none").into()
    } else {
        say!("stage-configuration", voters = list(configuration.voters)).into()
    }
}

/// Returns the label for a message kind from [`content_name`].
#[must_use]
pub fn kind_label(kind: &'static str) -> LocalizedText {
    say!("panel-message", kind)
}

/// Returns a message's kind, as a selector for the translation catalogue.
#[must_use]
pub fn content_name(content: &PacketContent) -> &'static str {
    match content {
        PacketContent::Raft(message) => message_name(message),
        PacketContent::Request { .. } => "request",
        PacketContent::Response { .. } => "response",
    }
}

fn message_name(message: &Message) -> &'static str {
    match &message.body {
        MessageBody::RequestVote { .. } => "RequestVote",
        MessageBody::RequestVoteReply { granted: true, .. } => "vote",
        MessageBody::RequestVoteReply { granted: false, .. } => "vote-refused",
        MessageBody::AppendEntries { entries, .. } if entries.is_empty() => "heartbeat",
        MessageBody::AppendEntries { .. } => "AppendEntries",
        MessageBody::AppendEntriesReply { outcome: AppendOutcome::Success, .. } => "accepted",
        MessageBody::AppendEntriesReply { .. } => "refused",
        MessageBody::PreVote { .. } => "PreVote",
        MessageBody::PreVoteReply { granted: true, .. } => "pre-vote",
        MessageBody::PreVoteReply { granted: false, .. } => "pre-vote-refused",
        MessageBody::InstallSnapshot { .. } => "InstallSnapshot",
        MessageBody::InstallSnapshotReply { outcome: SnapshotOutcome::Installed, .. } => "installed",
        MessageBody::InstallSnapshotReply { outcome: SnapshotOutcome::Stale, .. } => "snapshot-refused",
        MessageBody::InstallSnapshotReply { .. } => "chunk",
        MessageBody::TimeoutNow => "TimeoutNow",
        MessageBody::ReadIndex { .. } => "ReadIndex",
        MessageBody::ReadIndexReply { index: Some(_), .. } => "read-index",
        MessageBody::ReadIndexReply { .. } => "read-index-refused",
        MessageBody::Other => "other",
    }
}

/// Lists a message's fields.
#[must_use]
pub fn content_lines(content: &PacketContent) -> Vec<LabelledValue> {
    match content {
        PacketContent::Raft(message) => message_lines(message),
        PacketContent::Request { serial, op, session, mode } => {
            let mut lines = vec![line(say!("panel-line-operation"), op.as_typed())];
            lines.push(line(say!("panel-line-number"), *serial));
            if matches!(op, Op::Get { .. }) {
                lines.push(line(say!("panel-line-read"), mode_text(*mode)));
            }
            lines.extend(session.then(|| line(say!("panel-line-session"), say!("panel-once"))));
            lines
        }
        PacketContent::Response { serial, answer } => {
            vec![
                line(say!("panel-line-reply"), answer_text(answer)),
                line(say!("panel-line-number"), *serial),
            ]
        }
    }
}

/// Lists the fields of a message between servers, with the names of Figure 2.
fn message_lines(message: &Message) -> Vec<LabelledValue> {
    let mut lines = vec![line("term", message.term)];
    match &message.body {
        MessageBody::RequestVote { last_index, last_term, transfer } => {
            lines.push(line("candidateId", message.from));
            lines.push(line("lastLogIndex", *last_index));
            lines.push(line("lastLogTerm", *last_term));
            lines.extend(transfer.then(|| line(say!("panel-line-transfer"), say!("panel-transfer-asked"))));
        }
        MessageBody::PreVote { asked, last_index, last_term } => {
            lines.push(line(say!("panel-line-next-term"), *asked));
            lines.push(line("lastLogIndex", *last_index));
            lines.push(line("lastLogTerm", *last_term));
        }
        MessageBody::PreVoteReply { asked, granted } => {
            lines.push(line("voteGranted", granted.to_string()));
            lines.push(line(say!("panel-line-next-term"), *asked));
        }
        MessageBody::InstallSnapshot {
            last_index,
            last_term,
            configuration,
            offset,
            data,
            done,
            round: _,
        } => {
            lines.push(line("lastIncludedIndex", *last_index));
            lines.push(line("lastIncludedTerm", *last_term));
            if !guest_values::is_install_snapshot(&message.body) {
                lines.push(line(say!("panel-line-configuration"), configuration.to_string()));
                lines.push(line("offset", *offset));
                lines.push(line("data", say!("panel-bytes", bytes = data.0.len())));
                lines.push(line("done", done.to_string()));
            }
        }
        MessageBody::InstallSnapshotReply { last_index, outcome, .. } => {
            lines.push(line("lastIncludedIndex", *last_index));
            let says = match outcome {
                SnapshotOutcome::Stale => say!("panel-stale"),
                SnapshotOutcome::More { offset } => say!("panel-snapshot-more", offset = *offset),
                SnapshotOutcome::Installed => say!("panel-snapshot-installed"),
            };
            lines.push(line(say!("panel-line-reply"), says));
        }
        MessageBody::Other => {}
        MessageBody::TimeoutNow => {
            lines.push(line(say!("panel-line-request"), say!("panel-timeout-now", server = message.to)));
        }
        MessageBody::ReadIndex { .. } => {
            lines.push(line(say!("panel-line-request"), say!("panel-read-index")))
        }
        MessageBody::ReadIndexReply { asked, index, .. } => {
            let says = match index {
                Some(index) => say!("panel-read-index-reply", index = *index),
                None => say!("panel-not-leader"),
            };
            lines.push(line(say!("panel-line-reply"), says));
            lines.push(line(say!("panel-line-asked"), *asked));
        }
        MessageBody::RequestVoteReply { asked, granted } => {
            lines.push(line("voteGranted", granted.to_string()));
            lines.push(line(say!("panel-line-asked"), *asked));
        }
        MessageBody::AppendEntries { prev_index, prev_term, entries, leader_commit, round } => {
            lines.push(line("leaderId", message.from));
            lines.push(line("prevLogIndex", *prev_index));
            lines.push(line("prevLogTerm", *prev_term));
            let listed = (prev_index.0 + 1..).zip(entries.iter()).take(ENTRIES_MAX).map(|(index, entry)| {
                let what = truncate_with_ellipsis(&payload_text(&entry.payload), 24);
                say!("panel-entry", index, what, term = entry.term)
            });
            let more = entries.len().saturating_sub(ENTRIES_MAX);
            lines.push(line(
                "entries",
                match entries.len() {
                    0 => say!("panel-no-entries"),
                    _ => say!("panel-entries", entries = all(listed), more),
                },
            ));
            lines.push(line("leaderCommit", *leader_commit));
            lines.extend((round.0 > 0).then(|| line(say!("panel-line-round"), round.0)));
        }
        MessageBody::AppendEntriesReply { asked, prev_index, count, outcome, round } => {
            lines.push(line("success", (*outcome == AppendOutcome::Success).to_string()));
            lines.extend(refusal_text(outcome).map(|why| line(say!("panel-line-why"), why)));
            let entries = say!("panel-entries-after", count = *count, index = *prev_index);
            lines.push(line(say!("panel-line-entries-asked"), entries));
            lines.push(line(say!("panel-line-asked"), *asked));
            lines.extend((round.0 > 0).then(|| line(say!("panel-line-round"), round.0)));
        }
    }
    lines
}

/// The maximum number of a message's entries that are listed individually.
const ENTRIES_MAX: usize = 6;

/// Why a follower did not append what it was sent.
fn refusal_text(outcome: &AppendOutcome) -> Option<LocalizedText> {
    match outcome {
        AppendOutcome::Success => None,
        AppendOutcome::Stale => Some(say!("panel-stale")),
        AppendOutcome::Mismatch { hint: None } => Some(say!("panel-mismatch")),
        AppendOutcome::Mismatch { hint: Some(hint) } => Some(match hint.term {
            Some(term) => say!("panel-conflict", term, index = hint.index),
            None => say!("panel-log-short", index = hint.index),
        }),
    }
}

/// Returns the label of a read mode.
#[must_use]
pub fn mode_text(mode: ReadMode) -> LocalizedText {
    say!("panel-read-mode", mode = mode.name())
}

/// Formats a server's reply to a client.
#[must_use]
pub fn answer_text(answer: &ClientReply) -> LocalizedText {
    match answer {
        ClientReply::Done(output) => say!("panel-answer-done", output = output.to_string()),
        ClientReply::NotLeader(Some(leader)) => say!("panel-answer-other", leader = *leader),
        ClientReply::NotLeader(None) => say!("panel-answer-nobody"),
        ClientReply::Erased => say!("panel-answer-erased"),
    }
}

/// Formats the final outcome of a client's request.
#[must_use]
pub fn outcome_text(outcome: &RequestOutcome) -> String {
    match outcome {
        RequestOutcome::Done(output) => format!("✓ {output}"),
        RequestOutcome::Failed => say!("panel-outcome-failed").into(),
        RequestOutcome::Unknown => say!("panel-outcome-unknown").into(),
    }
}

/// Returns a fault's label and a sentence that describes it.
#[must_use]
pub fn fault_text(fault: ScheduledFaultKind) -> (LocalizedText, LocalizedText) {
    match fault {
        ScheduledFaultKind::Links(preset) => {
            (say!("panel-fault-links", links = preset.title()), preset.sentence())
        }
        _ => (say!("panel-fault", fault = fault.name()), say!("panel-fault-sentence", fault = fault.name())),
    }
}

/// A schedule in a few words: "crash a server every 5 s for 1 s".
#[must_use]
pub fn schedule_text(schedule: &PeriodicFaultSchedule) -> LocalizedText {
    let fault = fault_text(schedule.fault).0;
    let every = LocalizedTextArgument::Time(schedule.every_us);
    match schedule.for_us {
        Some(us) => say!("panel-schedule-for", fault, every, length = LocalizedTextArgument::Time(us)),
        None => say!("panel-schedule", fault, every),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_guests_own_message_is_not_taken_for_one_of_rafts() {
        let [from, to] = ["S1", "S2"].map(|name| name.parse().unwrap());
        let content = PacketContent::Raft(Message { from, to, term: Term(1), body: MessageBody::Other });
        assert_eq!(kind_label(content_name(&content)).to_string(), "Other message");
    }

    #[test]
    fn a_no_op_is_named_and_a_placeholder_is_not() {
        let of = |client, op| Payload::Command(KvCommand { client, serial: 0, session: false, op }.encode());
        let placeholder = wavetank_sim::notation::entry(Term(2), wavetank_raft::Index(3)).payload;
        let typed = of(1, Op::Submit { text: "2.3".into() });
        let payloads = [Payload::Noop, placeholder, typed, of(0, Op::put("x", "1"))];
        assert_eq!(payloads.each_ref().map(command_text), ["no-op", "", "2.3", "x = 1"]);
    }

    #[test]
    fn a_configuration_entry_reads_as_beside_a_server_unless_that_would_omit_learners() {
        let four = Configuration::of_first(4);
        let joint = Configuration { outgoing: Configuration::of_first(3).voters, ..four };
        let learning =
            Configuration { learners: Configuration::of_first(5).voters.minus(four.voters), ..four };
        let text = |configuration| command_text(&Payload::Configuration(configuration));
        assert_eq!([four, joint].map(text), ["config {1–4}", "{1,2,3}+{1–4}"]);
        assert!(text(learning).contains("S5"));
    }

    #[test]
    fn an_entry_that_is_no_command_is_unreadable() {
        assert_eq!(payload_text(&Payload::Command([0xff].as_slice().into())), "(unreadable)");
    }
}

//! Short labels for messages and state changes in exported diagrams.

use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, say};
use wavetank_raft::{AppendOutcome, MessageBody, RoleName, SnapshotOutcome};
use wavetank_sim::{ClientReply, PacketContent, ServerSummary};

/// Returns the label of a message's arrow.
pub(super) fn message_label(content: &PacketContent) -> LocalizedText {
    let message = match content {
        PacketContent::Request { op, .. } => return say!("format-request", op = op),
        PacketContent::Response { answer, .. } => {
            return match answer {
                ClientReply::Done(output) => say!("format-response", output = output),
                ClientReply::NotLeader(_) => say!("format-not-leader"),
                ClientReply::Erased => say!("format-erased"),
            };
        }
        PacketContent::Raft(message) => message,
    };

    let (kind, detail): (&str, LocalizedTextArgument) = match &message.body {
        MessageBody::RequestVote { .. } => ("requestVote", message.term.into()),
        MessageBody::RequestVoteReply { granted, .. } => {
            (if *granted { "vote" } else { "noVote" }, message.term.into())
        }
        MessageBody::PreVote { asked, .. } => ("preVote", (*asked).into()),
        MessageBody::PreVoteReply { asked, granted } => {
            (if *granted { "wouldVote" } else { "wouldNotVote" }, (*asked).into())
        }
        MessageBody::AppendEntries { entries, .. } if entries.is_empty() => {
            ("heartbeat", message.term.into())
        }
        MessageBody::AppendEntries { prev_index, entries, .. } => {
            let first = prev_index.0 + 1;
            let last = prev_index.0 + entries.len() as u64;
            let range = if first == last { first.to_string() } else { format!("{first}–{last}") };
            ("append", range.into())
        }
        MessageBody::AppendEntriesReply { outcome, prev_index, count, .. } => match outcome {
            AppendOutcome::Success => ("matches", (prev_index.0 + count).into()),
            AppendOutcome::Stale => ("stale", message.term.into()),
            AppendOutcome::Mismatch { .. } => ("mismatch", prev_index.0.into()),
        },
        MessageBody::InstallSnapshot { last_index, .. } => ("snapshot", last_index.0.into()),
        MessageBody::InstallSnapshotReply { last_index, outcome, .. } => match outcome {
            SnapshotOutcome::Stale => ("stale", message.term.into()),
            SnapshotOutcome::More { .. } => ("more", last_index.0.into()),
            SnapshotOutcome::Installed => ("matches", last_index.0.into()),
        },
        MessageBody::TimeoutNow => ("timeoutNow", message.term.into()),
        MessageBody::ReadIndex { .. } => ("readIndex", message.term.into()),
        MessageBody::ReadIndexReply { .. } => ("readIndexReply", message.term.into()),
        MessageBody::Other => ("other", message.term.into()),
    };
    say!("format-message", kind, detail)
}

/// Returns a label if a server's role changed or its commitIndex advanced.
pub(super) fn state_change_label(before: &ServerSummary, after: &ServerSummary) -> Option<LocalizedText> {
    let term = after.term;
    let role = match after.role {
        _ if !after.up => "down",
        RoleName::Leader => "leader",
        RoleName::Candidate => "candidate",
        RoleName::PreCandidate => "preCandidate",
        RoleName::Follower => "follower",
    };

    let stands_again = after.role == RoleName::Candidate && after.term != before.term;
    if before.up != after.up || before.role != after.role || stands_again {
        return Some(say!("format-role", role, term));
    }
    (after.commit > before.commit).then(|| say!("format-commit", index = after.commit))
}

/// Replaces control characters, and the Unicode line separators of Java and JavaScript, with spaces.
pub(super) fn on_one_line(text: &str) -> String {
    text.replace(|letter: char| letter.is_control() || matches!(letter, '\u{2028}' | '\u{2029}'), " ")
}

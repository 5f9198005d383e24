//! Hashes events into a run's digest, in a fixed encoding. The digest covers deliveries, timers, writes and
//! state changes, but not rule checks, causes or explanations.

use wavetank_raft::{
    AppendOutcome, Configuration, Entry, HeartbeatRound, Index, Message, MessageBody, Payload, ReadMode,
    RoleName, ServerId, SnapshotOutcome, Term, Timer,
};
use wavetank_sim::kv::{KvCommand, KvOutput};
use wavetank_sim::{ClientReply, Digest, Event, EventKind, PacketContent, PacketName, ServerSummary};

/// Hashes an event into a digest.
pub fn digest_event(digest: &mut Digest, event: &Event) {
    digest.word(event.at_us);
    digest.word(option(event.server));

    match &event.what {
        EventKind::Acted { action, refused } => {
            digest.word(1);
            // Actions are few, and their wire form is frozen.
            digest.bytes(serde_json::to_string(action).unwrap_or_default().as_bytes());
            digest.word(u64::from(refused.is_some()));
        }
        EventKind::Fired { timer } => {
            digest.word(2);
            // Stored digests have a guest's own timer as the quorum timer.
            digest.word(if *timer == Timer::Custom { Timer::Quorum } else { *timer } as u64);
        }
        EventKind::Delivered { message, content } => {
            digest.word(3);
            digest_packet(digest, message, content);
        }
        EventKind::Dropped { message, content, reason } => {
            digest.word(4);
            digest_packet(digest, message, content);
            digest.word(*reason as u64);
        }
        EventKind::Queued { message, content } => {
            digest.word(8);
            digest_packet(digest, message, content);
        }
        EventKind::Synced { token } => {
            digest.word(5);
            digest.word(token.0);
        }
        EventKind::Woke { client, serial, timed_out } => {
            digest.word(6);
            digest.word(u64::from(client.0) << 33 | u64::from(*serial) << 1 | u64::from(*timed_out));
        }
        EventKind::Ticked { client } => {
            digest.word(7);
            digest.word(u64::from(client.0));
        }
    }

    if let Some(change) = &event.change {
        digest_summary(digest, &change.after);
    }
}

fn option(server: Option<ServerId>) -> u64 {
    server.map_or(0, |id| u64::from(id.number()))
}

fn digest_packet(digest: &mut Digest, name: &PacketName, content: &PacketContent) {
    let PacketName { from, to, sent_us, k, copy } = *name;
    digest.word(u64::from(from.code()) << 8 | u64::from(to.code()));
    digest.word(sent_us);
    digest.word(u64::from(k) << 8 | u64::from(copy));

    match content {
        PacketContent::Raft(message) => digest_message(digest, message),
        PacketContent::Request { serial, op, session, mode } => {
            let command = KvCommand { client: 0, serial: *serial, session: *session, op: op.clone() };
            digest.bytes(&command.encode());
            if *mode != ReadMode::Log {
                digest.word(*mode as u64);
            }
        }
        PacketContent::Response { serial, answer } => {
            digest.word(11 << 32 | u64::from(*serial));
            match answer {
                ClientReply::Done(KvOutput::Done) => digest.word(0),
                ClientReply::Done(KvOutput::NoSession) => digest.word(3),
                ClientReply::Done(KvOutput::Outdated) => digest.word(4),
                // These strings are part of the frozen encoding. They must not follow the texts that users
                // see.
                ClientReply::Done(KvOutput::Value(value)) => {
                    digest.bytes(value.as_deref().unwrap_or("(nothing)").as_bytes());
                }
                ClientReply::Done(KvOutput::Cas { swapped: true, .. }) => digest.bytes(b"OK"),
                ClientReply::Done(KvOutput::Cas { was: Some(was), .. }) => {
                    digest.bytes(format!("not changed, it was {was}").as_bytes());
                }
                ClientReply::Done(KvOutput::Cas { was: None, .. }) => {
                    digest.bytes(b"not changed, there was nothing");
                }
                ClientReply::NotLeader(leader) => digest.word(1 << 8 | option(*leader)),
                ClientReply::Erased => digest.word(2),
            }
        }
    }
}

fn digest_message(digest: &mut Digest, message: &Message) {
    let end = |digest: &mut Digest, Term(term): Term, Index(index): Index| {
        digest.word(term);
        digest.word(index);
    };

    digest.word(message.term.0);
    match &message.body {
        MessageBody::RequestVote { last_index, last_term, transfer } => {
            digest.word(21 | u64::from(*transfer) << 32);
            end(digest, *last_term, *last_index);
        }
        MessageBody::RequestVoteReply { asked, granted } => {
            digest.word(22 << 1 | u64::from(*granted));
            digest.word(asked.0);
        }
        MessageBody::PreVote { asked, last_index, last_term } => {
            digest.word(25);
            digest.word(asked.0);
            end(digest, *last_term, *last_index);
        }
        MessageBody::PreVoteReply { asked, granted } => {
            digest.word(26 << 1 | u64::from(*granted));
            digest.word(asked.0);
        }
        MessageBody::InstallSnapshot { last_index, last_term, configuration, offset, data, done, round } => {
            digest.word(27 << 1 | u64::from(*done));
            end(digest, *last_term, *last_index);
            digest_configuration(digest, configuration);
            digest.word(*offset);
            digest.bytes(&data.0);
            digest.word(round.0);
        }
        MessageBody::InstallSnapshotReply { asked, last_index, offset, outcome, round } => {
            digest.word(28);
            end(digest, *asked, *last_index);
            digest.word(*offset);
            digest.word(round.0);
            digest.word(match outcome {
                SnapshotOutcome::Stale => 0,
                SnapshotOutcome::Installed => 1,
                SnapshotOutcome::More { offset } => 2 + offset,
            });
        }
        MessageBody::TimeoutNow => digest.word(29),
        MessageBody::ReadIndex { read } => {
            digest.word(30);
            digest.word(read.0);
        }
        MessageBody::ReadIndexReply { asked, read, index } => {
            digest.word(31 << 1 | u64::from(index.is_some()));
            end(digest, *asked, index.unwrap_or_default());
            digest.word(read.0);
        }
        // Stored digests have these words for it: those of a ReadIndex reply that no node has asked for.
        MessageBody::Other => [31 << 1, 0, 0, u64::MAX].into_iter().for_each(|word| digest.word(word)),
        MessageBody::AppendEntries { prev_index, prev_term, entries, leader_commit, round } => {
            digest_round(digest, *round);
            digest.word(23);
            end(digest, *prev_term, *prev_index);
            digest.word(leader_commit.0);
            entries.iter().for_each(|entry| digest_entry(digest, entry));
        }
        MessageBody::AppendEntriesReply { asked, prev_index, count, outcome, round } => {
            digest_round(digest, *round);
            digest.word(24);
            end(digest, *asked, *prev_index);
            digest.word(*count);
            match outcome {
                AppendOutcome::Success => digest.word(0),
                AppendOutcome::Stale => digest.word(1),
                AppendOutcome::Mismatch { hint: None } => digest.word(2),
                AppendOutcome::Mismatch { hint: Some(hint) } => {
                    end(digest, hint.term.unwrap_or_default(), hint.index);
                }
            }
        }
    }
}

/// Hashes a heartbeat round, unless it is 0, as in runs that use no feature that counts rounds.
fn digest_round(digest: &mut Digest, round: HeartbeatRound) {
    if round > HeartbeatRound(0) {
        digest.word(30 << 48 | round.0);
    }
}

fn digest_configuration(digest: &mut Digest, configuration: &Configuration) {
    let Configuration { voters, outgoing, learners, auto_leave } = configuration;
    for servers in [voters, outgoing, learners] {
        digest.word(servers.iter().fold(0, |bits, id| bits | 1 << id.number()));
    }
    digest.word(u64::from(*auto_leave));
}

fn digest_entry(digest: &mut Digest, entry: &Entry) {
    digest.word(entry.term.0);
    match &entry.payload {
        Payload::Noop => digest.word(0),
        Payload::Command(bytes) => digest.bytes(bytes),
        Payload::Configuration(configuration) => {
            digest.word(u64::MAX);
            digest_configuration(digest, configuration);
        }
    }
}

fn digest_summary(digest: &mut Digest, summary: &ServerSummary) {
    let role = match summary.role {
        RoleName::Follower => 0,
        RoleName::Candidate => 1,
        RoleName::Leader => 2,
        RoleName::PreCandidate => 3,
    };

    digest.word(role << 2 | u64::from(summary.up) << 1 | u64::from(summary.paused));
    digest.word(summary.term.0);
    digest.word(option(summary.voted_for) << 8 | option(summary.leader));
    digest.word(summary.last_index.0);
    digest.word(summary.last_term.0);
    digest.word(summary.durable_index.0);
    digest.word(summary.commit.0);
    digest.word(summary.applied.0);
    if summary.first_index > Index(1) {
        digest.word(summary.first_index.0);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use wavetank_raft::ReadId;

    #[test]
    fn a_guests_own_message_has_the_digest_that_documents_store() {
        let stored = MessageBody::ReadIndexReply { asked: Term(0), read: ReadId(u64::MAX), index: None };
        let [from, to] = ["S1", "S2"].map(|name| name.parse().unwrap());
        let [now, then] = [MessageBody::Other, stored].map(|body| {
            let mut digest = Digest::default();
            digest_message(&mut digest, &Message { from, to, term: Term(3), body });
            digest
        });
        assert_eq!(now, then);
    }
}

//! Sentences for a leader that advances its commitIndex (§5.3, §5.4.2).

use crate::sentences::event_category::EventCategory;
use crate::sentences::formatting::format_entry_range;
use crate::sentences::guards::{find_broken, find_guard};
use crate::sentences::past_log_entries::command_before;
use crate::sentences::sentence_builder::{EventSentenceBuilder, begin_sentence};
use crate::sentences::sentence_claims::SentenceClaim;
use crate::sentences::trace_context::{EventDescriptionContext, change_of};
use crate::sentences::vote_and_replica_counts::{self, describe_share};
use wavetank_base::i18n::say;
use wavetank_raft::{GuardValue, RoleName, Rule, ServerId, quorum};
use wavetank_sim::Event;

/// Whether a leader's commitIndex rises in this event.
pub(crate) fn advances_commit_index(event: &Event) -> bool {
    let (before, after) = change_of(event);
    before.role == RoleName::Leader && after.commit > before.commit
}

/// Describes which entries the leader commits, and on which servers it counted them.
pub(crate) fn describe_commit(
    event: &Event,
    leader: ServerId,
    scene: EventDescriptionContext,
) -> EventSentenceBuilder {
    let (before, after) = change_of(event);
    let index = after.commit;
    let configuration = before.configuration;
    let rise = SentenceClaim::Commit { server: leader, from: before.commit, to: index };

    if let Some(guard) = find_broken(event, Rule::CommitAfterQuorum) {
        let counted = if let GuardValue::Index(stored) = guard.left { stored } else { before.commit };
        let entries = format_entry_range(before.commit.max(counted).next(), index);
        let text = say!("event-commits-early", leader, entries);
        return begin_sentence(EventCategory::Commit, &["§5.3", "§5.4.2"], text)
            .at_index(index)
            .with_claims([rise]);
    }

    let vote_and_replica_counts::CountedReplicas { servers: on, complete, assumed } =
        vote_and_replica_counts::count_replicas(scene, event, leader, index);
    let single = before.commit.next() == index;
    let entries = match single.then(|| command_before(event, index, scene)).flatten() {
        Some((_, command)) => say!("event-command-at", command, index),
        None => format_entry_range(before.commit.next(), index),
    };

    let off = |rule| find_guard(event, rule).is_some_and(|guard| !guard.on);
    let mut counted = configuration.all_voters();
    if off(Rule::LearnersNotCounted) {
        counted = counted.or(configuration.members());
    }
    if off(Rule::LeaderOutsideNotCounted) {
        counted.insert(leader);
    }
    let on = on.and(counted);
    let majority = quorum::is_quorum(&configuration, on);

    // Report the leader's count: with a rule off, a counted server may lack the entry.
    let text = if complete || majority {
        say!(
            "event-commits",
            leader,
            entries,
            on,
            share = describe_share(&configuration, on),
            majority,
            assumed
        )
    } else {
        say!("event-commits-somehow", leader, entries)
    };
    let copies = complete.then_some(SentenceClaim::Copies { leader, index, on, majority });
    begin_sentence(EventCategory::Commit, &["§5.3", "§5.4.2"], text)
        .at_index(index)
        .with_claims([rise])
        .with_claims(copies)
}

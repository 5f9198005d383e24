//! Order (Figure 2): on every server, snapshot index ≤ lastApplied ≤ commitIndex ≤ last log index. On a
//! leader, matchIndex < nextIndex for every follower.

use super::ViolationDraft;
use super::server_before_and_after::{CheckedServerFields, ServerBeforeAndAfter};
use wavetank_base::i18n::say;
use wavetank_raft::{FollowerProgress, Index, LeaderState, ServerId, ServerSet};
use wavetank_sim::Server;

/// Checks the order of a server's own indexes.
pub(super) fn check(look: &ServerBeforeAndAfter) -> Option<ViolationDraft> {
    let CheckedServerFields { base, applied, commit, last, .. } = look.now;
    (![base, applied, commit, last].is_sorted())
        .then(|| index_order_finding(look.id, [base, applied, commit, last]))
}

#[cold]
fn index_order_finding(id: ServerId, [base, applied, commit, last]: [Index; 4]) -> ViolationDraft {
    let (index, sentence) = if base > applied {
        (base, say!("property-snapshot-not-applied", server = id, base, applied))
    } else if applied > commit {
        (applied, say!("property-applied-not-committed", server = id, applied, commit))
    } else {
        (commit, say!("property-committed-not-there", server = id, commit, last))
    };

    let finding = ViolationDraft::new([id], sentence).at(index);
    let finding = finding.value(say!("property-fact-snapshot"), base).value("lastApplied", applied);
    finding.value("commitIndex", commit).value(say!("property-fact-log-end"), last)
}

/// If `server` is a leader, returns the first follower with matchIndex ≥ nextIndex.
pub(super) fn find_disordered_progress(server: &Server) -> Option<(ServerId, FollowerProgress)> {
    let node = &server.node;
    let leading = node.leadership()?;
    let mut peers = node.configuration().members();
    peers.remove(node.id());
    first_disordered(leading, peers)
}

fn first_disordered(leading: &LeaderState, peers: ServerSet) -> Option<(ServerId, FollowerProgress)> {
    let mut known = peers.iter().map(|peer| (peer, &leading.progress[peer.slot()]));
    known.find(|(_, progress)| progress.matched >= progress.next).map(|(peer, progress)| (peer, *progress))
}

/// Builds the finding for a follower with matchIndex ≥ nextIndex.
#[cold]
pub(super) fn progress_finding(
    leader: ServerId,
    (peer, progress): (ServerId, FollowerProgress),
) -> ViolationDraft {
    let FollowerProgress { next, matched, .. } = progress;
    let sentence = say!("property-next-not-behind-match", leader, peer, matched, next);
    let label = |field: &str| say!("property-fact-of-follower", field, peer);
    ViolationDraft::new([leader, peer], sentence)
        .at(matched)
        .value(label("nextIndex"), next)
        .value(label("matchIndex"), matched)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Property;
    use wavetank_sim::EventId;

    // No disabled rule produces this violation, so the test builds the state directly.
    #[test]
    fn what_is_sent_next_lies_behind_what_is_known_to_be_there() {
        let [s1, s2, s3] = [1, 2, 3].map(|n| ServerId::new(n).unwrap());
        let mut leading = LeaderState::default();
        let peers = [s2, s3].into_iter().collect();
        for (next, matched, in_order) in
            [(1, 0, true), (8, 7, true), (8, 3, true), (7, 7, false), (2, 5, false)]
        {
            leading.progress[s2.slot()] =
                FollowerProgress { next: Index(9), matched: Index(8), ..FollowerProgress::default() };
            leading.progress[s3.slot()] = FollowerProgress {
                next: Index(next),
                matched: Index(matched),
                ..FollowerProgress::default()
            };
            let found = first_disordered(&leading, peers);
            assert_eq!(found.map(|(peer, _)| peer), (!in_order).then_some(s3), "{next} {matched}");
        }
        let found = first_disordered(&leading, peers).expect("the last one of the table");
        let violation = progress_finding(s1, found).into_violation(Property::Order, EventId(4), 10);
        assert_eq!(
            violation.sentence.to_string(),
            "S1 knows that S3's log matches its own up to entry 5 (matchIndex), but its nextIndex for S3 is only 2."
        );
        assert_eq!((violation.index, violation.events), (Some(Index(5)), vec![EventId(4)]));
        let labels: Vec<String> = violation.values.iter().map(|fact| fact.label.to_string()).collect();
        assert_eq!(labels, ["nextIndex for S3", "matchIndex for S3"]);
    }

    // Only the last of these happens with a rule off. The others guard against a mistake in the core.
    #[test]
    fn the_first_two_indexes_that_are_out_of_order_are_named() {
        let cases = [
            ([5, 4, 6, 7], "S1's snapshot covers the log up to 5, but S1 has applied entries only up to 4."),
            ([1, 5, 4, 7], "S1 applied entries up to 5, but its commitIndex is only 4."),
            ([1, 2, 5, 4], "S1's commitIndex is 5, but its log ends at 4."),
        ];
        for (indexes, words) in cases {
            let finding = index_order_finding(ServerId::new(1).unwrap(), indexes.map(Index));
            let violation = finding.into_violation(Property::Order, EventId(4), 10);
            assert_eq!((violation.index, violation.sentence.to_string().as_str()), (Some(Index(5)), words));
        }
    }
}

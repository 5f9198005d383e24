//! Election Safety (Figure 3, §5.2): at most one leader can be elected in a given term.

use super::ViolationDraft;
use super::segmented_vec::SegmentedVec;
use super::server_before_and_after::ServerBeforeAndAfter;
use super::violation::configuration_label;
use wavetank_base::i18n::say;
use wavetank_raft::{ServerId, Term};
use wavetank_sim::EventId;

/// Remembers the leader of each term.
#[derive(Clone, Debug, Default)]
pub(super) struct ElectionSafetyChecker {
    /// Sorted by term.
    leaders: SegmentedVec<FirstLeaderOfTerm>,
    /// The further leaders of those terms, each of which violates the property.
    rivals: Vec<(Term, ServerId)>,
}

/// The first leader of a term, and the event in which it became leader.
#[derive(Clone, Copy, Debug)]
struct FirstLeaderOfTerm {
    term: Term,
    leader: ServerId,
    event: EventId,
    /// False if the leader of an older term adopted this term without stepping down (§5.1).
    elected: bool,
}

impl ElectionSafetyChecker {
    pub(super) fn check(&mut self, look: &ServerBeforeAndAfter) -> Option<ViolationDraft> {
        if !look.newly_leads() {
            return None;
        }

        let (term, id) = (look.now.term, look.id);
        let Some(&FirstLeaderOfTerm { leader: first, event, elected, .. }) =
            self.leaders.find(term, |led| led.term)
        else {
            self.leaders.insert(
                FirstLeaderOfTerm { term, leader: id, event: look.event, elected: !look.took_over() },
                |led| led.term,
            );
            return None;
        };
        if first != id && !self.rivals.contains(&(term, id)) {
            self.rivals.push((term, id));
        }
        (first != id).then(|| two_leaders_finding(look, first, event, elected))
    }

    /// Returns the event in which `leader` became the leader of `term`, if it was that term's first leader.
    pub(super) fn election_event(&self, leader: ServerId, term: Term) -> Option<EventId> {
        let led = self.leaders.find(term, |led| led.term)?;
        (led.leader == leader).then_some(led.event)
    }

    pub(super) fn leader_of(&self, term: Term) -> Option<ServerId> {
        self.leaders.find(term, |led| led.term).map(|led| led.leader)
    }

    pub(super) fn leaders(&self) -> impl Iterator<Item = (Term, ServerId)> {
        self.leaders.iter().map(|led| (led.term, led.leader))
    }

    pub(super) fn rivals(&self) -> &[(Term, ServerId)] {
        &self.rivals
    }
}

#[cold]
fn two_leaders_finding(
    look: &ServerBeforeAndAfter,
    first: ServerId,
    event: EventId,
    elected: bool,
) -> ViolationDraft {
    let (term, id) = (look.now.term, look.id);
    let (first_elected, second_elected) = (elected, !look.took_over());
    let sentence = say!("property-two-leaders", term, first, second = id, first_elected, second_elected);

    let mut finding =
        ViolationDraft::new([first, id], sentence).caused_by([event]).value(say!("property-fact-term"), term);
    for id in [first, id] {
        if let Some(server) = look.world.server(id) {
            finding = finding.value(configuration_label(id), *server.node.configuration());
        }
    }
    finding
}

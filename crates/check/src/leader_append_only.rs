//! Leader Append-Only (Figure 3, §5.3): a leader never overwrites or deletes entries in its log; it
//! only appends new entries.

use super::ViolationDraft;
use super::election_safety::ElectionSafetyChecker;
use super::server_before_and_after::ServerBeforeAndAfter;
use wavetank_base::i18n::say;

pub(super) fn check(look: &ServerBeforeAndAfter, leaders: &ElectionSafetyChecker) -> Option<ViolationDraft> {
    let from = look.log_from?;
    let led = look.before.leads() && look.leads() && look.before.term == look.now.term && !look.restarted;
    if !led || from > look.before.last {
        return None;
    }

    let (id, term) = (look.id, look.now.term);
    let sentence = say!("property-leader-overwrote", leader = id, term, index = from);
    let finding = ViolationDraft::new([id], sentence).at(from).caused_by(leaders.election_event(id, term));
    Some(
        finding
            .value(say!("property-fact-log-ended"), look.before.last)
            .value(say!("property-fact-written"), from),
    )
}

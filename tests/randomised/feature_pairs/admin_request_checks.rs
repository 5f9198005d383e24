//! Checks administrative requests: a refusal's reason is true, a new server catches up before it votes, and
//! an aborted change is reported.

use super::combined_checker::ObservedEvent;
use wavetank::raft::{Guard, RefusalReason, RoleName, Rule, Timer};
use wavetank::sim::{Action, ActionRefusal, EventKind};

/// Checks an event and the decisions made in it. Returns a description of the failure, if any.
pub fn look(sight: ObservedEvent, guards: &[Guard]) -> Option<String> {
    untrue_refusal(sight).or_else(|| empty_voter(sight)).or_else(|| silent_end(sight, guards))
}

/// Detects a transfer that was refused because its target is no voter, although it is one.
fn untrue_refusal(ObservedEvent { world, event, .. }: ObservedEvent) -> Option<String> {
    let EventKind::Acted {
        action: Action::Transfer { .. },
        refused: Some(ActionRefusal::Declined { server, why }),
    } = &event.what
    else {
        return None;
    };
    let RefusalReason::NoVoter { server: of } = why else { return None };
    let configuration = world.server(*server)?.node.configuration();
    let votes = configuration.all_voters().contains(*of);
    votes.then(|| format!("{server} says that {of} has no vote, and it has one in {configuration}"))
}

/// Detects a leader that makes a non-member a voter at once, although catch-up is on (§6, D4.2.1).
fn empty_voter(ObservedEvent { world, event, .. }: ObservedEvent) -> Option<String> {
    let change = event.change.as_ref()?;
    let leads = change.before.role == RoleName::Leader && change.after.role == RoleName::Leader;
    let (before, after) = (change.before.configuration, change.after.configuration);
    let new = after.all_voters().minus(before.members());
    let empty = leads && world.options().raft.catch_up_rounds > 0 && !new.is_empty();
    empty.then(|| format!("{new} became voters of {after} without catching up first"))
}

/// Detects a change that was aborted after a slow catch-up without the error that D4.2.1 requires.
fn silent_end(ObservedEvent { world, event, .. }: ObservedEvent, guards: &[Guard]) -> Option<String> {
    let EventKind::Fired { timer: Timer::CatchUp } = event.what else { return None };
    let leading = world.server(event.server?)?.node.leadership()?;
    let says_so = guards.iter().any(|guard| guard.rule == Rule::LearnersCatchUpFirst && guard.refused());
    let silent = leading.catch_up.is_none() && !says_so;
    silent.then(|| "a change whose new servers did not catch up was given up, and no event says so".into())
}

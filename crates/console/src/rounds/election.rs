//! `elect`: a server times out, and only the named voters hear of it (§5.2).

use super::super::output::describe_refusal;
use super::stage::{MessageKind, Stage};
use wavetank_base::i18n::LocalizedText;
use wavetank_explain::story::{Aim, Denial};
use wavetank_raft::{MessageBody, RoleName, ServerId, ServerSet, Timer};
use wavetank_sim::Action;

/// The most attempts to reach the term of voters that refuse in silence.
const ATTEMPTS_MAX: u64 = 100;

pub(super) fn elect(
    stage: &mut Stage,
    candidate: ServerId,
    named: Option<ServerSet>,
) -> Result<Aim, LocalizedText> {
    stage.check_servers(candidate, named)?;
    let node = stage.node(candidate);
    let members = node.configuration().all_voters();
    let timeout = Action::Fire { server: candidate, timer: Timer::Election };
    // A leader has no election timer, so it has to step down first.
    let step_down = node.is_leader().then_some(Action::StepDown { server: candidate });
    stage.world().check(step_down.as_ref().unwrap_or(&timeout)).map_err(|why| describe_refusal(&why))?;

    let mut voters = named.unwrap_or(members);
    voters.remove(candidate);

    stage.stop_time();
    step_down.and_then(|action| stage.act(action));
    forget_leaders(stage, voters.iter().chain([candidate]));

    let mut may_lack_term = false;
    for _ in 0..count_attempts(stage, candidate, voters) {
        stage.drop_requests();
        stage.act(timeout.clone());
        for role in [RoleName::PreCandidate, RoleName::Candidate] {
            if stage.node(candidate).role().name() == role {
                may_lack_term = ask_voters(stage, candidate, voters);
            }
        }
        if stage.node(candidate).is_leader() || !may_lack_term {
            break;
        }
    }
    stage.drop_requests();
    Ok(Aim::Elect { candidate, voters })
}

/// Ends the voters' memory of a leader, which time cannot end while it is stopped (D4.2.3). A lease rests on that
/// memory, so all leases end first (D6.4.1).
fn forget_leaders(stage: &mut Stage, voters: impl Iterator<Item = ServerId>) {
    for server in stage.world().ids() {
        for timer in [Timer::LeaseA, Timer::LeaseB] {
            stage.act(Action::Fire { server, timer });
        }
    }
    for server in voters {
        stage.act(Action::Fire { server, timer: Timer::Stickiness });
    }
}

/// A candidate that is behind learns the voters' term from its first attempt, unless they refuse in silence.
fn count_attempts(stage: &Stage, candidate: ServerId, voters: ServerSet) -> u64 {
    let own = stage.node(candidate).term();
    let gap = voters.iter().map(|id| stage.node(id).term().0.saturating_sub(own.0)).max().unwrap_or(0);
    1 + gap.min(if stage.world().options().raft.silent_refusal { ATTEMPTS_MAX } else { 1 })
}

/// All voters get the request before any reply arrives, so the order of their names does not matter. Returns whether a
/// higher term could change an answer. A server that hears a leader may still be ahead in its term.
fn ask_voters(stage: &mut Stage, candidate: ServerId, voters: ServerSet) -> bool {
    let mut may_lack_term = false;
    let mut denials = Vec::new();
    let mut votes = Vec::new();
    for voter in voters.iter() {
        let request =
            stage.waiting(candidate, voter).rfind(|it| MessageKind::of(it) == Some(MessageKind::Vote));
        let request = request.map(|packet| packet.name).filter(|_| stage.can_reach(candidate, voter));
        let Some(answer) = request.and_then(|name| stage.ask(name)) else { continue };

        let denial = stage.event(answer.arrival).and_then(Denial::of);
        let can_reply = !stage.is_cut(voter, candidate);
        match answer.reply {
            Some((name, body)) if is_granted(&body) => votes.extend(can_reply.then_some(name)),
            Some((name, _)) => {
                may_lack_term |= denial != Some(Denial::OldLog);
                denials.extend(can_reply.then_some(name));
            }
            None => may_lack_term |= denial.is_some_and(|it| it != Denial::OldLog),
        }
    }

    // A denial with a later term ends the candidacy, and must not depose a leader that has just been elected.
    for reply in denials.into_iter().chain(votes) {
        stage.deliver(reply);
    }
    may_lack_term
}

fn is_granted(reply: &MessageBody) -> bool {
    matches!(
        reply,
        MessageBody::RequestVoteReply { granted: true, .. } | MessageBody::PreVoteReply { granted: true, .. }
    )
}

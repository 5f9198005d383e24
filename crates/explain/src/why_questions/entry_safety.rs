//! Answers whether an entry can still be lost, by trying to construct a run that loses it.

use super::answer::{AnswerDemonstrationRun, QuestionAnswer};
use super::context::QuestionContext;
use super::entries::{is_committed, term_of};
use super::fault_model_compliance::{is_sound, lying_disks, was_always_sound};
use super::rule_to_figure2_line::Figure2Line;
use super::{LogEntryRef, RunQuestion, ServerWhyQuestion};
use crate::sentences::{forecast_election, rules_off};
use wavetank_base::i18n::{LocalizedTextArgument, clauses, say};
use wavetank_raft::{Index, Message, MessageBody, Rule, ServerId, Term, Timer};
use wavetank_sim::kv::Op;
use wavetank_sim::{Action, Packet, PacketContent, Server, World};
use wavetank_timeline::Run;

/// The most elections that a server starts in an attempt to overwrite the entry.
const ELECTIONS_MAX: u32 = 6;
/// How many election timeouts to wait for the followers to delete the entry.
const WAIT_TIMEOUTS: u64 = 8;

/// Whether an entry is safe, could still be lost, or neither is known.
pub(super) fn explain_safety(view: QuestionContext, slot: LogEntryRef) -> QuestionAnswer {
    let index = slot.index;
    let world = view.world();
    let sound = was_always_sound(view.run);
    let Some(term) = term_of(view, slot) else {
        if sound && slot.log.is_none() && view.run.checker().committed_at(index).is_some() {
            // The entry exists only in snapshots.
            return QuestionAnswer::new(say!("answer-safe", index))
                .with_rule(Rule::LogUpToDate)
                .follow_up(RunQuestion::Committed(slot));
        }
        return QuestionAnswer::new(say!("answer-no-entry", index)).follow_up(RunQuestion::Erased(slot));
    };

    let committed = is_committed(view.run, slot);
    if !committed && view.run.checker().committed_at(index).is_some() {
        return QuestionAnswer::new(say!("answer-will-be-lost"))
            .join(super::entries::explain_commitment(view, slot));
    }
    if committed && sound {
        return QuestionAnswer::new(say!("answer-safe", index))
            .with_rule(Rule::LogUpToDate)
            .follow_up(RunQuestion::Committed(slot));
    }

    let causes = broken_assumptions(world);
    let answer = match find_loss(view.run, index, term) {
        Some((winner, shown)) => {
            let mut answer =
                QuestionAnswer::new(say!("answer-can-be-lost", index, winner, committed, causes));
            answer.run = Some(Box::new(shown));
            answer.follow_up(RunQuestion::Server(ServerWhyQuestion::WINS, winner))
        }
        None => QuestionAnswer::new(say!("answer-undecided", index, committed, causes)),
    };
    answer.with_figure2_line(Figure2Line::VoteGrant).follow_up(RunQuestion::Committed(slot))
}

/// Lists why Raft's guarantees may not apply: rules that are off, disks that lie, or earlier faults of that
/// kind.
fn broken_assumptions(world: &World) -> LocalizedTextArgument {
    if is_sound(world) {
        return say!("answer-cause-earlier").into();
    }
    let (count, servers) = (world.rules().off().count(), lying_disks(world));
    let rules = (count > 0).then(|| say!("answer-cause-rules", count, rules = rules_off(world.rules())));
    let disks = (!servers.is_empty()).then(|| say!("answer-cause-disks", count = servers.len(), servers));
    clauses(rules.into_iter().chain(disks))
}

/// Whether a log has the entry, or a snapshot that covers it.
fn has_entry(server: &Server, index: Index, term: Term) -> bool {
    let log = server.node.log();
    log.base_index() >= index || log.term_at(index) == Some(term)
}

/// Whether a message would bring the entry to another server.
fn carries_entry(packet: &Packet, index: Index, term: Term) -> bool {
    let PacketContent::Raft(Message { body: MessageBody::AppendEntries { prev_index, entries, .. }, .. }) =
        &packet.content
    else {
        return false;
    };
    let mut brought = entries.iter().zip(prev_index.next().0..);
    brought.any(|(entry, at)| (Index(at), entry.term) == (index, term))
}

/// A run from here on in which every running server loses the entry, and the server that overwrites it.
fn find_loss(run: &Run, index: Index, term: Term) -> Option<(ServerId, AnswerDemonstrationRun)> {
    let without = run.world().servers().iter().filter(|it| !it.retired && !has_entry(it, index, term));
    let without: Vec<ServerId> = without.map(|server| server.node.id()).collect();
    without.into_iter().find_map(|winner| Some((winner, try_overwrite(run, winner, index, term)?)))
}

fn leads(run: &Run, id: ServerId) -> bool {
    run.world().server(id).is_some_and(|server| server.up && server.node.is_leader())
}

/// Tries to elect `winner` and have it overwrite the entry, using only ordinary faults and repairs.
fn try_overwrite(run: &Run, winner: ServerId, index: Index, term: Term) -> Option<AnswerDemonstrationRun> {
    let from = run.world().events();
    let mut run = run.clone();
    let options = run.world().options();
    let patience_us = options.raft.election.max_us;
    // One round trip with its disk writes. Waiting longer would let other servers start elections.
    let round_us = 2 * options.link.latency.max_us + 3 * options.fsync.max_us;

    heal_all(&mut run);
    // Crash the other leaders, which would keep replicating the entry.
    let leaders = run.world().servers().iter().filter(|it| it.up && it.node.is_leader());
    let leaders: Vec<ServerId> = leaders.map(|it| it.node.id()).filter(|id| *id != winner).collect();
    for server in &leaders {
        run.act(Action::Crash { server: *server }).ok()?;
    }
    let on_the_way = run.world().network().packets().filter(|packet| carries_entry(packet, index, term));
    let on_the_way: Vec<_> = on_the_way.map(|packet| packet.name).collect();
    for message in on_the_way {
        run.act(Action::Drop { message }).ok()?;
    }

    for _ in 0..ELECTIONS_MAX {
        if leads(&run, winner) {
            break;
        }
        let ballot = forecast_election(run.world(), winner).ok()?;
        if !ballot.wins && !ballot.led {
            return None;
        }
        // Servers that heard a leader just now refuse for a while.
        let waits = if ballot.wins { 0 } else { patience_us };
        let now_us = run.world().now_us();
        run.run_until(now_us + waits);
        let _ = run.act(Action::Fire { server: winner, timer: Timer::Election });
        let until_us = run.world().now_us() + round_us;
        while !leads(&run, winner) && run.next_us().is_some_and(|next_us| next_us <= until_us) {
            run.step();
        }
    }
    if !leads(&run, winner) {
        return None;
    }

    for server in leaders {
        run.act(Action::Restart { server }).ok()?;
    }
    while run.world().server(winner)?.node.log().last_index() < index {
        let op = Op::Put { key: "x".into(), value: "2".into() };
        run.act(Action::Propose { server: winner, op }).ok()?;
    }

    let until_us = run.world().now_us() + WAIT_TIMEOUTS * patience_us;
    let kept = |run: &Run| run.world().servers().iter().any(|it| it.up && has_entry(it, index, term));
    while kept(&run) {
        if run.next_us().is_none_or(|next_us| next_us > until_us) {
            return None;
        }
        run.step();
    }
    Some(AnswerDemonstrationRun::record_since(&run, from))
}

/// Restarts and resumes all servers, restores all links, stops fault schedules and leaves manual mode.
fn heal_all(run: &mut Run) {
    let world = run.world();
    let mut actions = Vec::new();
    if world.is_manual() {
        actions.push(Action::Manual { on: false });
    }
    if !world.schedules().running().is_empty() {
        actions.push(Action::Calm);
    }
    if world.network().any_cut() {
        actions.push(Action::Heal);
    }
    for server in world.servers().iter().filter(|it| !it.retired) {
        let id = server.node.id();
        if !server.up {
            actions.push(Action::Restart { server: id });
        } else if server.paused {
            actions.push(Action::Resume { server: id });
        }
    }

    for action in actions {
        // A refused repair was not needed.
        let _ = run.act(action);
    }
}

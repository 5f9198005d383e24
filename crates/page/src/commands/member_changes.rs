//! Adds or removes a server in one gesture, with whatever Raft needs first.

use super::dispatch::{Steps, try_steps};
use crate::state::run_store::{NoticeKind, RunStore, sides};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_explain::sentences::reached;
use wavetank_raft::{ConfigChange, Rule, ServerId};
use wavetank_sim::kv::Op;
use wavetank_sim::{Action, ActionRefusal, World};
use wavetank_timeline::RUN_US_MAX;

/// How many of the longest election timeouts a change waits for a leader that can take it.
const PATIENCE: u64 = 20;
/// The command by which a leader gets an entry of its own term. It changes no value.
const NO_OP: &str = "no-op";

/// What has to happen before a leader takes a membership change.
enum Prerequisite {
    /// An election, a commit or another change has to end.
    Time,
    /// This leader has to append an entry of its own term.
    OwnEntry(ServerId),
}

fn find_prerequisite(world: &World) -> Option<Prerequisite> {
    let Some(leader) = world.leader().filter(|server| server.is_active()) else {
        return Some(Prerequisite::Time);
    };
    let (node, log) = (&leader.node, leader.node.log());
    let is_deposed = reached(world, node.id())
        .iter()
        .any(|id| world.server(id).is_some_and(|it| it.node.term() > node.term()));
    if is_deposed {
        return Some(Prerequisite::Time);
    }
    let is_changing =
        log.configuration_index() > node.commit() && world.rules().is_on(Rule::OneChangeAtATime);
    let is_busy = node.leadership().is_some_and(|it| it.transfer.is_some() || it.catch_up.is_some());
    let lacks_commit = log.term_at(node.commit()) != Some(node.term())
        && world.rules().is_on(Rule::ChangeAfterOwnTermCommit);
    if lacks_commit && !is_busy && log.last_term() != node.term() {
        return Some(Prerequisite::OwnEntry(node.id()));
    }
    (lacks_commit || is_changing || is_busy).then_some(Prerequisite::Time)
}

/// Runs until a leader can take a change, or until that seems hopeless. Returns what the user should know about it.
fn prepare(steps: &mut Steps) -> Result<Option<LocalizedText>, ActionRefusal> {
    let start_us = steps.world().now_us();
    let end_us = (start_us + PATIENCE * steps.world().options().raft.election.max_us).min(RUN_US_MAX);
    let mut note = None;
    while let Some(prerequisite) = find_prerequisite(steps.world()).filter(|_| !steps.world().is_manual()) {
        match prerequisite {
            Prerequisite::OwnEntry(server) => {
                steps.act(Action::Propose { server, op: Op::Submit { text: NO_OP.into() } })?;
                note = Some(say!("act-committed-first", server));
            }
            Prerequisite::Time if steps.driver.next_us().is_some_and(|next_us| next_us <= end_us) => {
                steps.driver.step();
                note.get_or_insert_with(|| say!("act-waited-first"));
            }
            Prerequisite::Time => break,
        }
    }
    Ok(note)
}

fn report(run_store: &RunStore, result: Result<Vec<LocalizedText>, ActionRefusal>) {
    match result {
        Ok(notes) if notes.is_empty() => {}
        Ok(notes) => {
            run_store.notify_about_action(Vec::from_iter(notes.into_iter().map(String::from)).join(" "))
        }
        Err(refusal) => run_store.notify(NoticeKind::Error, say!("page-refused", why = refusal.to_string())),
    }
}

/// Starts the next server, and has the leader add it by this change.
pub fn add_server(run_store: &RunStore, change: fn(ServerId) -> ConfigChange) {
    let add = |mut steps: Steps| {
        let known = steps.world().servers().len() as u8;
        let server = ServerId::new(known + 1).ok_or(ActionRefusal::Full)?;
        let note = prepare(&mut steps)?;
        steps.act(Action::Boot { server })?;
        if let Some(partition) = sides::place_new_servers(steps.world(), known) {
            steps.act(partition)?;
        }
        steps.act(Action::Change { change: change(server), at: None })?;
        Ok(Vec::from_iter(note))
    };
    report(run_store, try_steps(run_store, add));
}

/// Has the leader remove a server.
pub fn remove_server(run_store: &RunStore, server: ServerId) {
    let remove = |mut steps: Steps| {
        let mut notes = Vec::from_iter(prepare(&mut steps)?);
        // A follower never hears of its removal, and would start one election after another (§6).
        if steps.world().server(server).is_some_and(|it| it.up && !it.node.is_leader()) {
            steps.act(Action::Crash { server })?;
            notes.push(say!("act-stopped-first", server));
        }
        steps.act(Action::Change { change: ConfigChange::Remove(server), at: None })?;
        Ok(notes)
    };
    report(run_store, try_steps(run_store, remove));
}

//! The caption of a moment: the story's last line, and below it the condition that lasts.

use super::narrator::Narrator;
use super::round::{Round, Topic};
use crate::explain::{describe_share, reached, situation};
use crate::i18n::say;
use crate::raft::{RoleName, ServerId};
use crate::sim::{Server, World};
use crate::timeline::Run;
use crate::why_questions::move_headline::find_most_important;
use crate::why_questions::{RunHeadline, RunQuestion};

/// The part of the story that a caption tells.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum CaptionScope {
    /// All of it.
    Run,
    /// A step of a lesson. Its actions are not told, since the lesson may have made them.
    Lesson {
        /// The first event after the step's set-up.
        since: u64,
        /// The first event of a move that has come to rest. The move's most important event is then told, not its last.
        move_start: Option<u64>,
    },
}

/// Returns the caption of the run's current moment, or `None` before anything has happened.
#[must_use]
pub fn caption(narrator: &mut Narrator, run: &Run, scope: CaptionScope) -> Option<RunHeadline> {
    narrator.follow(run);
    let mut round = narrator.rounds().last();
    let mut chosen = None;
    if let CaptionScope::Lesson { since, move_start } = scope {
        if run.world().events() <= since {
            return None;
        }
        chosen = move_start.and_then(|start| find_most_important(run, start.max(since)));
        round =
            round.filter(|round| chosen.is_none() && round.last().id.0 >= since && !is_plain_action(round));
    }

    let told = round.map(|round| narrator.headline.get_or_init(|| narrator.tell(round, run).headline(run)));
    let chosen = chosen.or(told.cloned());
    // The second line must not give the next headline away. A lesson may stop before that comes.
    let is_early =
        |it| scope == CaptionScope::Run && chosen.is_some() && narrator.selector.will_tell(it, run.world());
    let obstacle = situation(run.world()).filter(|it| !is_early(*it));
    let condition = describe_slow_disk(run.world())
        .or_else(|| Some(RunHeadline::of_situation(run, obstacle?)))
        .or_else(|| describe_hopeless(narrator, run.world()));

    let Some(mut headline) = chosen else {
        let is_idle = narrator.rounds().is_empty() && !narrator.is_whole();
        return condition.or_else(|| {
            is_idle.then(|| narrator.headline.get_or_init(|| describe_idle(run.world())).clone())
        });
    };
    let tells_condition = round.is_some_and(|round| matches!(round.topic, Topic::Condition(_)));
    if let Some(condition) = condition
        && !tells_condition
    {
        // Users know why they have acted, so *Why?* then explains the condition.
        if round.is_some_and(Round::is_action) {
            headline.question = condition.question;
        }
        headline.detail = condition.text;
    }
    Some(headline)
}

/// Whether a round is an action in which no server decides anything.
fn is_plain_action(round: &Round) -> bool {
    round.is_action() && round.last().guards.is_empty()
}

fn describe_slow_disk(world: &World) -> Option<RunHeadline> {
    Some(RunHeadline::new(
        &say!("story-slow-disk", server = slow_disk(world)?).to_string(),
        RunQuestion::Progress,
    ))
}

/// Describes a candidate that the story has found to be in a minority.
fn describe_hopeless(narrator: &Narrator, world: &World) -> Option<RunHeadline> {
    let mut servers = narrator.selector.list_hopeless().filter_map(|id| world.server(id));
    let node = &servers
        .find(|it| {
            it.is_active() && matches!(it.summary().role, RoleName::Candidate | RoleName::PreCandidate)
        })?
        .node;
    let reached = reached(world, node.id());
    let share = describe_share(node.configuration(), reached);
    Some(RunHeadline::new(
        &say!("story-cannot-win", server = node.id(), alone = reached.len() == 1, share).to_string(),
        RunQuestion::Progress,
    ))
}

fn describe_idle(world: &World) -> RunHeadline {
    let text = match world.leader() {
        Some(leader) => say!("story-idle-leader", leader = leader.node.id(), term = leader.node.term()),
        None => say!("story-idle"),
    };
    RunHeadline::new(&text.to_string(), RunQuestion::Progress)
}

/// While there is no leader, a server whose write is slow enough to make elections time out. An election needs two writes in a row (D3.8).
fn slow_disk(world: &World) -> Option<ServerId> {
    let mut running = world.servers().iter().filter(|server| server.up);
    if world.is_manual() || running.clone().any(|server| server.node.is_leader()) {
        return None;
    }

    let write_us = |server: &Server| {
        server.disk.queue.front().map_or(0, |write| write.done_us.saturating_sub(write.from_us))
    };
    let slow = |server: &&Server| {
        !server.waiting.is_empty() && write_us(server) >= world.options().election.min_us / 2
    };
    running.find(slow).map(|server| server.node.id())
}

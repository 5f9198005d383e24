//! Repeats a student's moves after the teacher has changed the start of a task.
//!
//! A recording names moments by the clock, and messages by when they were sent. Another start changes both, so the old
//! run is replayed beside the new one to see what each move meant.

use crate::LessonTask;
use crate::progress::{Solution, SubmittedSolution};
use std::mem::discriminant;
use wavetank_sim::{Action, Packet, PacketContent, PacketName};
use wavetank_timeline::{Recording, ReplayCursor, Run, RunTimestamp};

/// A student's run, and the one in which its moves are repeated.
struct Replay {
    old: Run,
    new: Run,
    /// The time of the old run that corresponds to the present of the new one, before any move.
    turn_us: u64,
    events_max: u64,
}

/// Returns the runs that a solution's moves produce from the task's start. They have yet to be graded.
pub(crate) fn replay_moves(
    work: &SubmittedSolution,
    task: &LessonTask,
    events_max: u64,
) -> Vec<SubmittedSolution> {
    let Solution::Run { from, run } = &work.solution else { return Vec::new() };
    let replays = [Replay::at_start(run, task, events_max), Replay::at_turn(run, *from, task, events_max)];
    let solutions = replays.into_iter().filter_map(|replay| replay?.finish(run, *from));
    solutions.map(|solution| SubmittedSolution { solution, ..work.clone() }).collect()
}

impl Replay {
    /// Begins after the `start` block, so that the student keeps their own way through the steps before the task.
    fn at_start(recording: &Recording, task: &LessonTask, events_max: u64) -> Option<Replay> {
        let given = task.given();
        let has_earlier_moves = task.begun().actions().len() > given.actions.len();
        if !has_earlier_moves || !recording.actions.starts_with(&given.actions) {
            return None;
        }

        let (old, _) = replay_until(recording, events_max, |run| run.actions().len() == given.actions.len())?;
        Some(Replay { old, new: Run::replay(given).ok()?, turn_us: given.end.at_us, events_max })
    }

    /// Begins at the student's turn, after the lesson's own way through the steps before the task.
    fn at_turn(recording: &Recording, turn: u64, task: &LessonTask, events_max: u64) -> Option<Replay> {
        let (mut old, rest) = replay_until(recording, events_max, |run| run.world().events() >= turn)?;
        let new = task.begun().clone();

        // The turn began between two events. Within those bounds, assume that its time hasn't changed.
        let latest_us = rest.next_us(&mut old).unwrap_or(recording.end.at_us);
        let turn_us = new.world().now_us().min(latest_us).max(old.world().now_us());
        Some(Replay { old, new, turn_us, events_max })
    }

    fn finish(mut self, recording: &Recording, turn: u64) -> Option<Solution> {
        let began_us = self.new.world().now_us();
        let mut from = self.new.world().events();
        for done in recording.actions.get(self.old.actions().len()..)? {
            self.advance(done.when, began_us)?;
            if self.old.world().events() <= turn {
                from = self.new.world().events();
            }

            // Recordings include refused actions, so a refusal is not an error here.
            if let Some(action) = self.translate(&done.action) {
                let _ = self.new.act(action);
            }
            let _ = self.old.act(done.action.clone());
        }

        self.advance(recording.end, began_us)?;
        Some(Solution::of_run(from, self.new.recording()))
    }

    /// Brings the old run to a moment, and lets as much happen in the new one.
    fn advance(&mut self, moment: RunTimestamp, began_us: u64) -> Option<()> {
        let before = self.old.stamp();
        run_until(&mut self.old, moment, self.events_max)?;

        let now = self.new.stamp();
        let waited_us =
            if self.new.world().is_manual() { 0 } else { moment.at_us.saturating_sub(self.turn_us) };
        // The student may have acted between the events of one instant, such as before a write reached the disk.
        let k = if self.old.next_us().is_none_or(|next_us| next_us > moment.at_us) {
            u32::MAX
        } else if moment.at_us == before.at_us {
            now.k.saturating_add(moment.k.saturating_sub(before.k))
        } else {
            moment.k
        };
        let at_us = now.at_us.max(began_us + waited_us);
        run_until(&mut self.new, RunTimestamp { at_us, k }, self.events_max)
    }

    /// Returns an action for the new run. `None` if that has no message like the one that the action names.
    fn translate(&self, action: &Action) -> Option<Action> {
        let mut action = action.clone();
        if let Action::Drop { message }
        | Action::Deliver { message }
        | Action::Hold { message }
        | Action::Release { message }
        | Action::Duplicate { message } = &mut action
            && let Some(packet) = self.old.world().network().packet(*message)
        {
            // Count from the newest, since a start's own messages are older than those that the student caused.
            let newer = list_alike(&self.old, packet).iter().filter(|name| **name > packet.name).count();
            let alike = list_alike(&self.new, packet);
            *message = *alike.iter().nth_back(newer).or(alike.first())?;
        }
        Some(action)
    }
}

/// Lists the messages of one kind that are in flight on a packet's link, oldest first.
fn list_alike(run: &Run, packet: &Packet) -> Vec<PacketName> {
    let kind = |packet: &Packet| match &packet.content {
        PacketContent::Raft(message) => Some(discriminant(&message.body)),
        // A link to or from a client carries only one kind.
        PacketContent::Request { .. } | PacketContent::Response { .. } => None,
    };
    let on_link = run.world().network().between(packet.name.from, packet.name.to);
    let names = on_link.filter(|other| kind(other) == kind(packet)).map(|other| other.name);
    wavetank_base::collections::by_key(names, |name| *name)
}

fn replay_until(
    recording: &Recording,
    events_max: u64,
    is_there: impl Fn(&Run) -> bool,
) -> Option<(Run, ReplayCursor)> {
    let (mut run, mut rest) = ReplayCursor::begin(recording).ok()?;
    while !is_there(&run) {
        if !rest.step(&mut run, &mut |_, _| {}) || run.world().events() > events_max {
            return None;
        }
    }
    Some((run, rest))
}

fn run_until(run: &mut Run, moment: RunTimestamp, events_max: u64) -> Option<()> {
    let mut rest = ReplayCursor::rest(&[], moment);
    while rest.step(run, &mut |_, _| {}) {
        if run.world().events() > events_max {
            return None;
        }
    }
    Some(())
}

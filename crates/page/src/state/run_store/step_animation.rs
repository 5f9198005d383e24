//! Animates single steps, so that a cause appears before its effect. The run changes at once, and the picture
//! catches up through copies of it.
//!
//! Only the picture and its caption show those copies, through `with_shown`. Buttons, goals and panels read the run
//! itself, so they never lag behind.

use super::{RunStore, SPEED_DEFAULT};
use crate::browser::user_preferences::reduced_motion;
use std::collections::VecDeque;
use std::mem::discriminant;
use wavetank_sim::{Action, Endpoint, PacketName};
use wavetank_timeline::Run;

/// The most actions of one input that are animated. A program that acts faster gets no animation, and pays for no copies.
const ACTIONS_MAX: usize = 24;
/// The same limit for a round, and the longest that its animation takes, in real milliseconds.
const ROUND_ACTIONS_MAX: usize = 200;
const ROUND_MS: f64 = 2400.0;
/// The longest that a whole step takes, and the usual time of one phase and of a departure.
const STEP_MS: f64 = 5000.0;
const PHASE_MS: f64 = 400.0;
const DEPART_MS: f64 = 550.0;
/// How much of a wait is shown, in virtual microseconds: enough for a message and its reply.
const WAIT_US_MAX: f64 = 40_000.0;
/// The same for an example, whose timers are worth watching: a whole election timeout.
const STORY_WAIT_US_MAX: f64 = 300_000.0;
/// A step of more events is not animated, since the picture's copy would have to repeat them all.
const WAIT_EVENTS_MAX: u64 = 20_000;

/// What moves in one phase of an animation.
#[derive(Clone, Debug, PartialEq)]
pub enum AnimatedMovement {
    /// Messages reach their receivers, which have not changed yet.
    Arrive(Vec<PacketName>),
    /// New messages leave their senders.
    Depart(Vec<PacketName>),
    Drop(Vec<PacketName>),
    /// Virtual time passes, in microseconds.
    Wait {
        from_us: f64,
        to_us: f64,
    },
}

/// How much of the virtual time that a step takes is animated.
#[derive(Clone, Copy)]
pub(super) enum ShownTime {
    None,
    UntilUs(u64),
    All,
    /// Like `All`, with long waits.
    Story,
}

struct StepAnimationPhase {
    /// The copy of the run that is shown during this phase.
    run: Run,
    movement: AnimatedMovement,
    duration_ms: f64,
}

impl StepAnimationPhase {
    /// Returns the eased progress after this time, from 0 to 1.
    fn progress(&self, elapsed_ms: f64) -> f64 {
        let part = elapsed_ms / self.duration_ms;
        part * part * (3.0 - 2.0 * part)
    }
}

#[derive(Default)]
pub(super) struct SingleSteppingAnimation {
    phases: VecDeque<StepAnimationPhase>,
    /// How long the first phase has been shown.
    elapsed_ms: f64,
    /// How many calls have moved the run since the last frame. They belong to one input.
    calls: usize,
    /// The first event of the last input.
    move_start: Option<u64>,
}

fn list_new_messages(before: &Run, after: &Run) -> Vec<PacketName> {
    let names = after.world().network().packets().map(|packet| packet.name);
    names.filter(|name| before.world().network().packet(*name).is_none()).collect()
}

/// The two servers between which an action sends or handles a message, in either direction.
fn find_link(action: &Action) -> Option<[Endpoint; 2]> {
    let (from, to) = match *action {
        Action::Deliver { message } | Action::Drop { message } => (message.from, message.to),
        Action::Send { from, to, .. } => (Endpoint::Server(from), Endpoint::Server(to)),
        _ => return None,
    };
    Some([from.min(to), from.max(to)])
}

/// Takes the first action, and those of the same kind that are next on other links. Only the picture gets this order.
fn take_wave(pending: &mut Vec<Action>) -> Vec<Action> {
    let kind = pending.first().map(discriminant);
    let end = pending.iter().position(|action| find_link(action).is_none()).unwrap_or(pending.len()).max(1);
    let mut links = Vec::new();
    let is_next = |action: &mut Action| {
        let is_first = !links.contains(&find_link(action));
        links.push(find_link(action));
        is_first && Some(discriminant(action)) == kind
    };
    pending.extract_if(..end, is_next).collect()
}

impl SingleSteppingAnimation {
    fn push(&mut self, run: &Run, movement: AnimatedMovement, duration_ms: f64) {
        match (self.phases.back_mut().map(|phase| &mut phase.movement), movement) {
            (Some(AnimatedMovement::Drop(dropped)), AnimatedMovement::Drop(more)) => dropped.extend(more),
            (_, movement) => {
                self.phases.push_back(StepAnimationPhase { run: run.clone(), movement, duration_ms });
            }
        }
    }

    /// Adds the phases of the actions between two moments of one instant. The links act together, so that a round is one
    /// short animation.
    fn add_phases(&mut self, mut run: Run, end: &Run) {
        let actions = end.actions().get(run.actions().len()..).unwrap_or_default();
        if actions.len() > ROUND_ACTIONS_MAX {
            return;
        }

        let first_phase = self.phases.len();
        let mut pending: Vec<Action> = actions.iter().map(|stamped| stamped.action.clone()).collect();
        while !pending.is_empty() {
            let wave = take_wave(&mut pending);
            self.push_handled(&run, &wave);

            let before = run.clone();
            for action in wave {
                if run.act(action).is_ok() {
                    run.run_until(run.world().now_us());
                }
            }
            if pending.is_empty() {
                run = end.clone();
            }

            let sent = list_new_messages(&before, &run);
            if !sent.is_empty() && run.world().is_manual() {
                self.push(&run, AnimatedMovement::Depart(sent), DEPART_MS);
            }
        }

        // A part of a figure has several rounds, each after a crash, a timeout or a write.
        let causes = actions.iter().filter(|stamped| find_link(&stamped.action).is_none()).count();
        self.shorten(first_phase, (ROUND_MS * causes.max(1) as f64).min(STEP_MS));
    }

    /// Adds the phases in which time passes from `from_us` to `until_us`. Of each stretch between two actions, only the end
    /// is shown, since the heartbeats of a whole wait would flicker.
    fn add_waits(&mut self, mut run: Run, mut from_us: f64, end: &Run, until_us: u64, wait_us: f64) {
        let actions = end.actions().get(run.actions().len()..).unwrap_or_default();
        let events = end.world().events().saturating_sub(run.world().events());
        if actions.len() > ACTIONS_MAX || events > WAIT_EVENTS_MAX {
            return;
        }
        if events == 1 {
            return self.push(&run, AnimatedMovement::Wait { from_us, to_us: until_us as f64 }, PHASE_MS);
        }

        let first_phase = self.phases.len();
        let actions =
            actions.iter().filter(|it| it.when.at_us < until_us).map(|it| (it.when.at_us, Some(&it.action)));
        for (to_us, action) in actions.chain([(until_us, None)]) {
            from_us = from_us.max(to_us as f64 - wait_us);
            if from_us < to_us as f64 {
                run.run_until(from_us as u64);
                let duration_ms = ((to_us as f64 - from_us) / 1000.0 / SPEED_DEFAULT).max(PHASE_MS);
                self.push(&run, AnimatedMovement::Wait { from_us, to_us: to_us as f64 }, duration_ms);
                run.run_until(to_us);
                from_us = to_us as f64;
            }
            // The run has taken this action, and a refusal would change only the picture.
            let _ = action.map(|action| run.act(action.clone()));
        }
        self.shorten(first_phase, STEP_MS);
    }

    /// Speeds up the phases from this one on, if together they take longer than `most_ms`.
    fn shorten(&mut self, first_phase: usize, most_ms: f64) {
        let total_ms: f64 = self.phases.range(first_phase..).map(|phase| phase.duration_ms).sum();
        if total_ms > most_ms {
            self.phases.range_mut(first_phase..).for_each(|phase| phase.duration_ms *= most_ms / total_ms);
        }
    }

    /// Adds the phase in which these actions of one kind deliver or drop their messages.
    fn push_handled(&mut self, run: &Run, wave: &[Action]) {
        let names = wave.iter().filter_map(|action| match *action {
            Action::Deliver { message } | Action::Drop { message } => Some(message),
            _ => None,
        });
        match wave.first() {
            Some(Action::Deliver { .. }) => {
                self.push(run, AnimatedMovement::Arrive(names.collect()), PHASE_MS)
            }
            Some(Action::Drop { .. }) if run.world().is_manual() => {
                self.push(run, AnimatedMovement::Drop(names.collect()), PHASE_MS)
            }
            _ => {}
        }
    }

    /// Lets real time pass. Returns whether the picture has changed.
    fn advance(&mut self, passed_ms: f64) -> bool {
        self.calls = 0;
        let Some(phase) = self.phases.front_mut() else { return false };
        self.elapsed_ms += passed_ms;
        if self.elapsed_ms >= phase.duration_ms {
            self.phases.pop_front();
            self.elapsed_ms = 0.0;
        } else if let AnimatedMovement::Wait { from_us, to_us } = phase.movement {
            phase.run.run_until((from_us + (to_us - from_us) * phase.progress(self.elapsed_ms)) as u64);
        }
        true
    }
}

impl RunStore {
    /// Calls `read` with the run as the picture shows it, which lags behind during an animation.
    pub fn with_shown<T>(&self, read: impl FnOnce(&Run) -> T) -> T {
        let animation = self.0.animation.borrow();
        let timeline = self.0.timeline.borrow();
        read(animation.phases.front().map_or_else(|| timeline.run(), |phase| &phase.run))
    }

    /// Returns the current movement and its eased progress, from 0 to 1.
    pub fn movement(&self) -> Option<(AnimatedMovement, f64)> {
        let animation = self.0.animation.borrow();
        let phase = animation.phases.front()?;
        Some((phase.movement.clone(), phase.progress(animation.elapsed_ms)))
    }

    pub fn is_animating(&self) -> bool {
        !self.0.animation.borrow().phases.is_empty()
    }

    /// The virtual time that the picture shows, in microseconds.
    pub fn shown_us(&self) -> f64 {
        match self.is_animating().then(|| self.movement()).flatten() {
            Some((AnimatedMovement::Wait { from_us, to_us }, part)) => from_us + (to_us - from_us) * part,
            _ => self.0.playback.view_us(),
        }
    }

    /// The first event of the user's last action or step. `None` once the run has played on.
    pub fn move_start(&self) -> Option<u64> {
        self.0.animation.borrow().move_start
    }

    /// Ends the animation, so that the picture shows the run as it is.
    pub(super) fn reset_animation(&self, move_start: Option<u64>) {
        self.0
            .animation
            .replace(SingleSteppingAnimation { move_start, ..SingleSteppingAnimation::default() });
    }

    pub(super) fn advance_animation(&self, passed_ms: f64) {
        if self.0.animation.borrow_mut().advance(passed_ms) {
            self.0.updates.request_urgent();
        }
    }

    /// Calls `act`, and queues the animation of its actions. Time that passes is not shown.
    pub(super) fn animate<T>(&self, act: impl FnOnce() -> T) -> T {
        self.animate_step(ShownTime::None, act)
    }

    /// Calls `forward` to advance the run, and queues its animation. New user input cancels the previous one.
    pub(super) fn animate_step<T>(&self, time: ShownTime, forward: impl FnOnce() -> T) -> T {
        let mut animation = self.0.animation.take();
        if animation.calls == 0 || animation.calls >= ACTIONS_MAX {
            let move_start = Some(self.with_run(|run| run.world().events()));
            animation = SingleSteppingAnimation {
                calls: animation.calls,
                move_start,
                ..SingleSteppingAnimation::default()
            };
        }
        animation.calls += 1;

        // Without frames nothing would end an animation, and a guest's step can't be done again in a copy.
        let is_seen = self.0.updates.has_frames() && !self.0.playback.is_hidden() && !reduced_motion();
        let stands_still = self.is_manual() || !self.is_playing();
        let is_wanted = is_seen && stands_still && animation.calls <= ACTIONS_MAX && !self.has_guests();
        let before =
            is_wanted.then(|| (self.with_run(Run::clone), self.0.playback.view_us(), self.generation()));

        let result = forward();
        if let Some((run, view_us, _)) = before.filter(|(.., generation)| *generation == self.generation()) {
            self.with_run(|end| {
                let end_us = end.world().now_us();
                let until_us = match time {
                    ShownTime::None => view_us as u64,
                    ShownTime::UntilUs(until_us) => until_us.min(end_us),
                    ShownTime::All | ShownTime::Story => end_us,
                };
                if end_us as f64 <= view_us {
                    animation.add_phases(run, end);
                } else if until_us as f64 > view_us {
                    let wait_us =
                        if matches!(time, ShownTime::Story) { STORY_WAIT_US_MAX } else { WAIT_US_MAX };
                    animation.add_waits(run, view_us, end, until_us, wait_us);
                }
            });
        }
        self.0.animation.replace(animation);
        result
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use wavetank_raft::{ServerId, Timer};
    use wavetank_sim::Setup;

    fn list_terms(run: &Run) -> Vec<u64> {
        run.world().servers().iter().map(|server| server.node.term().0).collect()
    }

    #[test]
    fn a_message_departs_and_arrives_before_its_receiver_changes() {
        let mut run = Run::new(&Setup::new(3, 1)).unwrap();
        run.act(Action::Manual { on: true }).unwrap();
        let start = run.clone();
        run.act(Action::Fire { server: ServerId::new(1).unwrap(), timer: Timer::Election }).unwrap();
        run.run_until(0);
        let requests = list_new_messages(&start, &run);
        run.act(Action::Deliver { message: requests[0] }).unwrap();
        run.run_until(0);
        let reply =
            list_new_messages(&start, &run).into_iter().filter(|name| !requests.contains(name)).collect();

        let mut animation = SingleSteppingAnimation::default();
        animation.add_phases(start, &run);
        let phases: Vec<_> =
            animation.phases.iter().map(|it| (it.movement.clone(), list_terms(&it.run))).collect();
        let expected = [
            (AnimatedMovement::Depart(requests.clone()), vec![1, 0, 0]),
            (AnimatedMovement::Arrive(vec![requests[0]]), vec![1, 0, 0]),
            (AnimatedMovement::Depart(reply), list_terms(&run)),
        ];
        assert_eq!(phases, expected);
        assert_eq!(list_terms(&run).iter().sum::<u64>(), 2);
    }

    #[test]
    fn a_step_in_running_time_shows_its_last_messages_on_their_way() {
        let start = Run::new(&Setup::new(5, 1)).unwrap();
        let mut end = start.clone();
        while end.world().leader().is_none() {
            end.step();
        }
        let mut animation = SingleSteppingAnimation::default();
        animation.add_waits(start, 0.0, &end, end.world().now_us(), WAIT_US_MAX);

        let mut shown = Vec::new();
        while let Some(phase) = animation.phases.front() {
            assert!(phase.run.world().leader().is_none(), "the effect comes last");
            shown.push(list_terms(&phase.run).iter().sum::<u64>());
            animation.advance(16.0);
        }
        assert!(shown.is_sorted() && shown[0] <= 1 && shown.last() == Some(&5), "{shown:?}");
        assert!((25..100).contains(&shown.len()), "{}", shown.len());
    }

    #[test]
    fn a_round_moves_the_messages_of_all_links_together() {
        use wavetank_scripts::what_if::Transcript;
        let play = |text: &str| Transcript::play(text).unwrap().run;
        for servers in [3, 5, 9] {
            for (before, round) in
                [("manual", "elect S1"), ("elect S1\npropose S1 x = 1\ndrop all", "replicate S1")]
            {
                let before = format!("servers {servers}\n{before}");
                let mut animation = SingleSteppingAnimation::default();
                animation.add_phases(play(&before), &play(&format!("{before}\n{round}")));
                let arrivals = animation.phases.iter().filter_map(|phase| match &phase.movement {
                    AnimatedMovement::Arrive(names) => Some(names.len()),
                    _ => None,
                });
                assert_eq!(Vec::from_iter(arrivals), [servers - 1; 2], "{round}");
                assert!(animation.phases.iter().map(|phase| phase.duration_ms).sum::<f64>() < ROUND_MS + 1.0);
            }
        }
    }
}

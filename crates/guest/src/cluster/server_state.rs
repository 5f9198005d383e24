//! Tracks one server under test: its last reported state, and its named timers, which are mapped onto the
//! simulator's.

use crate::judge::ServerObservations;
use crate::protocol::server_step_record::{ELECTION, GuestEffect, GuestStep, ReportedState};
use crate::verdict_text::say;
use std::collections::BTreeMap;
use wavetank_raft::{DurableState, Index, ServerId, Timer, TimerRange};
use wavetank_sim::guest_server_interface::GuestStepResult;
use wavetank_sim::within;

/// How many timers of a server may run at once.
const TIMERS_MAX: usize = 100;

fn world_timer(name: &str) -> Timer {
    match name {
        ELECTION => Timer::Election,
        "heartbeat" => Timer::Heartbeat,
        _ => Timer::Custom,
    }
}

/// The state and timers of one server under test, since its last start.
pub struct GuestServerState {
    pub state: ReportedState,
    pub observed: ServerObservations,
    /// The number of inputs that the server has received.
    pub inputs: u64,
    /// The running timers, each with the earliest time on the server's clock at which it can fire.
    timers: BTreeMap<String, u64>,
    /// How far the server's clock is ahead of the simulation, so that a manually fired timer does not appear
    /// early.
    pub ahead_us: u64,
}

impl GuestServerState {
    /// Creates a server that starts from this disk. It keeps the clock offset that it had before its crash.
    pub fn new(disk: &DurableState, earlier: Option<&GuestServerState>) -> GuestServerState {
        GuestServerState {
            state: ReportedState::from_disk(disk),
            observed: ServerObservations::default(),
            inputs: 0,
            timers: BTreeMap::new(),
            ahead_us: earlier.map_or(0, |server_state| server_state.ahead_us),
        }
    }

    fn earliest(&self, is_candidate: impl Fn(Timer) -> bool) -> Option<(&String, u64)> {
        let candidates = self.timers.iter().filter(|(name, _)| is_candidate(world_timer(name)));
        candidates.map(|(name, due_us)| (name, *due_us)).min_by_key(|(_, due_us)| *due_us)
    }

    /// The timer that is due first, of those that `is_candidate` accepts.
    pub fn next_timer(&self, is_candidate: impl Fn(Timer) -> bool) -> Option<Timer> {
        self.earliest(is_candidate).map(|(name, _)| world_timer(name))
    }

    /// Expires the server's earliest timer that maps to `timer`, and returns its name.
    pub fn fire(&mut self, timer: Timer, now_us: u64) -> Option<String> {
        let (name, due_us) = self.earliest(|other| other == timer)?;
        let name = name.clone();
        self.timers.remove(&name);
        self.ahead_us = self.ahead_us.max(due_us.saturating_sub(now_us));
        Some(name)
    }

    /// Returns the server's current state for the simulator, without any effects.
    pub fn report(&self, servers: u8) -> GuestStepResult {
        let state = &self.state;
        let index = |indexes: &BTreeMap<ServerId, i64>, id| {
            indexes.get(&id).map(|index| Index((*index).max(0) as u64))
        };
        let progress = |id| {
            let matched = index(&state.matched, id).unwrap_or(self.observed.acknowledged(id));
            (index(&state.next, id).unwrap_or_default(), matched)
        };

        GuestStepResult {
            role: state.role,
            hard: state.hard(),
            leader: state.leader,
            granted: self.observed.term.votes.iter().copied().chain(state.vote).collect(),
            commit: state.commit,
            log: None,
            progress: ServerId::first(if state.leads() { servers } else { 0 }).map(progress).collect(),
            effects: Vec::new(),
        }
    }

    /// Converts a step's timers and applied entries into simulator effects. `draw` returns the step's nth
    /// random number.
    pub fn translate_effects(
        &mut self,
        step: &GuestStep,
        draw: impl Fn(u64) -> u64,
    ) -> Result<Vec<wavetank_raft::Effect>, String> {
        let mut effects = Vec::new();
        let mut shared_changes = step.timer().is_some_and(|name| world_timer(name) == Timer::Custom);
        for (nth, effect) in (0..).zip(&step.effects) {
            match effect {
                GuestEffect::Apply(index) => {
                    effects.push(wavetank_raft::Effect::Apply(*index.min(&self.state.log.last_index())));
                }
                GuestEffect::SetTimer(name, range) if world_timer(name) == Timer::Custom => {
                    self.timers
                        .insert(name.clone(), step.at_us + within(draw(nth), range.min_us, range.max_us));
                    shared_changes = true;
                }
                GuestEffect::SetTimer(name, range) => {
                    self.timers.insert(name.clone(), step.at_us + range.min_us);
                    effects.push(wavetank_raft::Effect::SetTimer(world_timer(name), *range));
                }
                GuestEffect::CancelTimer(name) => {
                    self.timers.remove(name);
                    match world_timer(name) {
                        Timer::Custom => shared_changes = true,
                        timer => effects.push(wavetank_raft::Effect::CancelTimer(timer)),
                    }
                }
                GuestEffect::Send(_) | GuestEffect::Save(_) => {}
            }
        }

        if self.timers.len() > TIMERS_MAX {
            return Err(say!("verdict-timer-limit", limit = TIMERS_MAX).into());
        }
        effects.extend(shared_changes.then(|| self.shared_timer(step.at_us)));
        Ok(effects)
    }

    fn shared_timer(&self, at_us: u64) -> wavetank_raft::Effect {
        self.earliest(|timer| timer == Timer::Custom).map_or(
            wavetank_raft::Effect::CancelTimer(Timer::Custom),
            |(_, due_us)| {
                let length_us = due_us.saturating_sub(at_us).max(1);
                wavetank_raft::Effect::SetTimer(
                    Timer::Custom,
                    TimerRange { min_us: length_us, max_us: length_us },
                )
            },
        )
    }
}

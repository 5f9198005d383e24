//! One server of a guest: its last reported state and its timers, in the world's terms.

use crate::judge::Ledger;
use crate::raft::{self, Durable, Index, ServerId, Timer};
use crate::sim::guest::Report;
use crate::step::{ELECTION, Effect, State};
use std::collections::BTreeMap;

/// The world's timers, for a guest's names in the order of their first use.
const TIMERS: [Timer; 8] = [
    Timer::Election,
    Timer::Heartbeat,
    Timer::Quorum,
    Timer::Transfer,
    Timer::CatchUp,
    Timer::Stickiness,
    Timer::LeaseA,
    Timer::LeaseB,
];

/// One server of a guest, since its start.
pub struct Seat {
    pub state: State,
    pub ledger: Ledger,
    /// The names of its timers, by their place in [`TIMERS`], each with the earliest time at which it is due.
    timers: Vec<(String, u64)>,
    /// How far its clock is ahead. A timer that is fired by hand must not look early.
    pub ahead_us: u64,
}

impl Seat {
    /// A server that starts from this disk. Its clock goes on from its earlier life.
    pub fn new(disk: &Durable, earlier: Option<&Seat>) -> Seat {
        Seat {
            state: State::from_disk(disk),
            ledger: Ledger::default(),
            timers: vec![(ELECTION.into(), 0), ("heartbeat".into(), 0)],
            ahead_us: earlier.map_or(0, |seat| seat.ahead_us),
        }
    }

    /// The guest's name for a timer that fires now.
    pub fn fire(&mut self, timer: Timer, now_us: u64) -> Option<String> {
        let (name, due_us) = self.timers.get(TIMERS.iter().position(|one| *one == timer)?)?;
        self.ahead_us = self.ahead_us.max(due_us.saturating_sub(now_us));
        Some(name.clone())
    }

    /// A step in which nothing happens.
    pub fn report(&self, servers: u8) -> Report {
        let state = &self.state;
        let index = |indexes: &BTreeMap<ServerId, i64>, id| {
            indexes.get(&id).map(|index| Index((*index).max(0) as u64))
        };
        let progress = |id| {
            let matched = index(&state.matched, id).unwrap_or(self.ledger.acknowledged(id));
            (index(&state.next, id).unwrap_or_default(), matched)
        };
        Report {
            role: state.role,
            hard: state.hard(),
            leader: state.leader,
            granted: self.ledger.term.votes.iter().copied().chain(state.vote).collect(),
            commit: state.commit,
            log: None,
            progress: ServerId::first(if state.leads() { servers } else { 0 }).map(progress).collect(),
            effects: Vec::new(),
        }
    }

    /// What the world does for a timer, or an entry to apply.
    pub fn carry_out(&mut self, effect: &Effect, now_us: u64) -> Result<Option<raft::Effect>, String> {
        let place = |name: &str| self.timers.iter().position(|(known, _)| known == name);
        Ok(match effect {
            Effect::Apply(index) => Some(raft::Effect::Apply(*index.min(&self.state.log.last_index()))),
            Effect::CancelTimer(name) => place(name).map(|place| raft::Effect::CancelTimer(TIMERS[place])),
            Effect::SetTimer(name, range) => {
                let place = place(name).unwrap_or(self.timers.len());
                let timer = *TIMERS.get(place).ok_or_else(|| {
                    format!(
                        "it sets the timer `{name}`, but a server may have only 6 names besides `election` \
                     and `heartbeat`"
                    )
                })?;
                self.timers.resize(self.timers.len().max(place + 1), (name.clone(), 0));
                self.timers[place].1 = now_us + self.ahead_us + range.min_us;
                Some(raft::Effect::SetTimer(timer, *range))
            }
            Effect::Send(_) | Effect::Save(_) => None,
        })
    }
}

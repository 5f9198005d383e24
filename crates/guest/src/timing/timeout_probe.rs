//! Measures a server's election timeout before the tests: the server is started alone, and its timers run
//! until it starts an election. Nothing is checked here, and a server that fails gives no measurement.

use super::time_scale::GuestTimeScale;
use super::unsupported_timeout::{SUPPORTED_TIMEOUTS, UnsupportedTimeout};
use crate::program::connection::GuestConnection;
use crate::protocol::codec::timer_range;
use crate::protocol::server_step_record::ELECTION;
use crate::stages_and_checks::CourseStage;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use wavetank_raft::TimerRange;

/// How often the server is started. One that randomises its own timeouts shows their range only over several
/// samples.
const SAMPLES: u64 = 12;
/// The search for a deadline gives up at this time, which is over an hour.
const DEADLINE_MAX_US: u64 = 1 << 32;

/// The server under test, running as S1 of three servers without a network.
struct ElectionTimeoutProbe<'a> {
    guest: &'a mut GuestConnection,
    stage: CourseStage,
    /// Whether each timer runs for the upper end of its range, and not for the lower one.
    is_slow: bool,
    now_us: u64,
    due_us: BTreeMap<String, u64>,
    term: Value,
}

/// How long a server took to start an election.
struct ElectionTimeoutSample {
    waited_us: u64,
    polls: bool,
}

pub fn measure_timing(guest: &mut GuestConnection, stage: CourseStage) -> GuestTimeScale {
    let mut samples: Vec<ElectionTimeoutSample> =
        (0..SAMPLES).map_while(|seed| sample(guest, stage, seed, None)).collect();
    let is_complete = samples.len() as u64 == SAMPLES;

    // Also measure after a message. The first timeout may be longer than the others, and a server that sleeps
    // and then checks a flag only differs from one with a timer once it has received something.
    let vote =
        json!({"type": "RequestVote", "term": 1, "candidateId": "S2", "lastLogIndex": 0, "lastLogTerm": 0});
    let heartbeat = json!({
        "type": "AppendEntries", "term": 1, "leaderId": "S2", "prevLogIndex": 0, "prevLogTerm": 0, "entries": [],
        "leaderCommit": 0,
    });
    let messages = [(CourseStage::Win, vote), (CourseStage::Lead, heartbeat.clone())]
        .into_iter()
        .filter(|(first, _)| *first <= stage);
    samples.extend(messages.filter_map(|(_, message)| sample(guest, stage, 0, Some(message))));

    let polls = guest.hello.uses.ticks || samples.iter().any(|sample| sample.polls);
    let measured = find_range(&samples);
    let election = guest.hello.election.or(measured);
    let mut timing = election
        .map_or(GuestTimeScale { polls, ..GuestTimeScale::PAPER }, |range| GuestTimeScale::new(range, polls));

    if stage >= CourseStage::Lead && guest.hello.election.is_none() {
        let after_heartbeat: Vec<_> =
            (0..SAMPLES).map_while(|seed| sample(guest, stage, seed, Some(heartbeat.clone()))).collect();
        timing.follower_timeout = find_range(&after_heartbeat).unwrap_or(timing.follower_timeout);
    }

    timing.unsupported = election.and_then(|range| UnsupportedTimeout::find(range, polls));
    // The samples miss a timeout that outlasts them, and one that is shorter than the server's ticks.
    let is_one_tick = polls && measured.is_some_and(|range| range.min_us == range.max_us);
    if timing.unsupported.is_none()
        && (!is_complete || is_one_tick)
        && let Some(ElectionTimeoutSample { waited_us, polls }) = find_deadline(guest, stage)
    {
        timing.unsupported =
            UnsupportedTimeout::find(TimerRange { min_us: waited_us, max_us: waited_us }, polls);
        // Otherwise the server would be blamed for lacking the election timer, which stage 2 first asks for.
        timing.polls |= polls && timing.unsupported.is_some() && stage > CourseStage::Vote;
    }
    timing
}

fn find_range(samples: &[ElectionTimeoutSample]) -> Option<TimerRange> {
    let times = || samples.iter().map(|sample| sample.waited_us);
    Some(TimerRange { min_us: times().min()?, max_us: times().max()? })
}

/// Finds the server's first deadline by firing its timer at other times than it asked for.
fn find_deadline(guest: &mut GuestConnection, stage: CourseStage) -> Option<ElectionTimeoutSample> {
    // An odd seed takes the upper end of a timer's range.
    const SEED: u64 = 1;
    let timers = ElectionTimeoutProbe::start(guest, stage, SEED)?.due_us;
    let (name, due_us) =
        timers.get_key_value(ELECTION).or_else(|| timers.iter().min_by_key(|(_, due_us)| **due_us))?;
    let mut stands_at = |now_us| {
        let mut server = ElectionTimeoutProbe::start(guest, stage, SEED)?;
        server.now_us = now_us;
        server.fire(name)
    };

    // A server that does not look at the clock has its timer's length as its timeout.
    if stands_at(0)? {
        return Some(ElectionTimeoutSample { waited_us: *due_us, polls: name != ELECTION });
    }

    let (mut early_us, mut late_us) = (0, 1);
    while !stands_at(late_us)? {
        if late_us >= DEADLINE_MAX_US {
            return None;
        }
        (early_us, late_us) = (late_us, 2 * late_us);
    }
    while late_us - early_us > 1 {
        let middle_us = early_us.midpoint(late_us);
        if stands_at(middle_us)? {
            late_us = middle_us;
        } else {
            early_us = middle_us;
        }
    }
    Some(ElectionTimeoutSample { waited_us: late_us, polls: true })
}

fn sample(
    guest: &mut GuestConnection,
    stage: CourseStage,
    seed: u64,
    message: Option<Value>,
) -> Option<ElectionTimeoutSample> {
    let mut server = ElectionTimeoutProbe::start(guest, stage, seed)?;
    if let Some(message) = message {
        server.step(json!({"in": "message", "id": 2, "from": "S2", "message": message}))?;
    }
    server.wait()
}

impl<'a> ElectionTimeoutProbe<'a> {
    fn start(guest: &'a mut GuestConnection, stage: CourseStage, seed: u64) -> Option<Self> {
        let (is_slow, due_us) = (seed % 2 == 1, BTreeMap::new());
        let mut server = ElectionTimeoutProbe { guest, stage, is_slow, now_us: 0, due_us, term: Value::Null };
        let disk = json!({"currentTerm": 0, "votedFor": null, "log": []});
        // Spread the seeds, since similar ones give similar first random numbers in some languages.
        let seed = (seed + 1) * 2_654_435_761 % (1 << 31);
        server.step(json!({"in": "start", "seed": seed, "peers": ["S2", "S3"], "disk": disk}))?;
        Some(server)
    }

    fn wait(mut self) -> Option<ElectionTimeoutSample> {
        let mut timeouts = 0;
        loop {
            let (name, due_us) = self.due_us.iter().min_by_key(|(_, due_us)| **due_us)?;
            let (name, is_election) = (name.clone(), name == ELECTION);
            if *due_us > 2 * SUPPORTED_TIMEOUTS.max_us {
                return None;
            }

            self.now_us = self.due_us.remove(&name)?;
            timeouts += u32::from(is_election);
            if self.fire(&name)? {
                return Some(ElectionTimeoutSample {
                    waited_us: self.now_us,
                    polls: !is_election || timeouts > 1,
                });
            }
        }
    }

    /// Fires a timer, and returns whether the server starts an election. `None` if it fails.
    fn fire(&mut self, name: &str) -> Option<bool> {
        // The first stage has no handler for the timeout yet.
        if name == ELECTION && self.stage == CourseStage::Vote {
            return Some(true);
        }
        self.step(json!({"in": "timer", "name": name}))
    }

    /// Gives the server an input, and returns whether it starts an election. `None` if it fails.
    fn step(&mut self, mut input: Value) -> Option<bool> {
        if self.guest.is_broken {
            return None;
        }
        (input["to"], input["nowMs"]) = ("S1".into(), (self.now_us as f64 / 1000.0).into());
        let answer = self.guest.ask(&input.to_string()).ok().filter(|answer| answer["error"].is_null())?;

        let term = std::mem::replace(&mut self.term, answer["state"]["currentTerm"].clone());
        let mut stands = answer["state"]["role"] != "follower" || term != self.term;
        for effect in answer["do"].as_array().into_iter().flatten() {
            stands |= matches!(effect["send"]["type"].as_str(), Some("RequestVote" | "PreVote"));
            if let Some(name) = effect["timer"].as_str() {
                let TimerRange { min_us, max_us } = timer_range(effect).ok()?;
                self.due_us.insert(name.into(), self.now_us + if self.is_slow { max_us } else { min_us });
            } else if let Some(name) = effect["cancel"].as_str() {
                self.due_us.remove(name);
            }
        }
        Some(stands)
    }
}

//! Measures a server's election timeout before the tests: the server is started alone, and its timers run
//! until it starts an election. Nothing is checked here, and a server that fails gives no measurement.

use crate::codec::timer_range;
use crate::connection::GuestConnection;
use crate::raft::TimerRange;
use crate::server_step_record::ELECTION;
use crate::stages_and_checks::CourseStage;
use crate::time_scale::{GuestTimeScale, SUPPORTED_TIMEOUTS};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// How often the server is started. One that randomises its own timeouts shows their range only over several
/// samples.
const SAMPLES: u64 = 12;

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

    // Also measure after a message. The first timeout may be longer than the others, and a server that sleeps
    // and then checks a flag only differs from one with a timer once it has received something.
    let vote =
        json!({"type": "RequestVote", "term": 1, "candidateId": "S2", "lastLogIndex": 0, "lastLogTerm": 0});
    let heartbeat = json!({
        "type": "AppendEntries", "term": 1, "leaderId": "S2", "prevLogIndex": 0, "prevLogTerm": 0, "entries": [],
        "leaderCommit": 0,
    });
    let messages = [(CourseStage::Win, vote), (CourseStage::Lead, heartbeat)]
        .into_iter()
        .filter(|(first, _)| *first <= stage);
    samples.extend(messages.filter_map(|(_, message)| sample(guest, stage, 0, Some(message))));

    let polls = guest.hello.uses.ticks || samples.iter().any(|sample| sample.polls);
    let times = || samples.iter().map(|sample| sample.waited_us);
    let measured = times().min().zip(times().max()).map(|(min_us, max_us)| TimerRange { min_us, max_us });
    guest
        .hello
        .election
        .or(measured)
        .map_or(GuestTimeScale { polls, ..GuestTimeScale::PAPER }, |range| GuestTimeScale::new(range, polls))
}

fn sample(
    guest: &mut GuestConnection,
    stage: CourseStage,
    seed: u64,
    message: Option<Value>,
) -> Option<ElectionTimeoutSample> {
    let (is_slow, due_us) = (seed % 2 == 1, BTreeMap::new());
    let mut server = ElectionTimeoutProbe { guest, stage, is_slow, now_us: 0, due_us, term: Value::Null };
    let disk = json!({"currentTerm": 0, "votedFor": null, "log": []});
    // Spread the seeds, since similar ones give similar first random numbers in some languages.
    let seed = (seed + 1) * 2_654_435_761 % (1 << 31);
    server.step(json!({"in": "start", "seed": seed, "peers": ["S2", "S3"], "disk": disk}))?;
    if let Some(message) = message {
        server.step(json!({"in": "message", "id": 2, "from": "S2", "message": message}))?;
    }
    server.wait()
}

impl ElectionTimeoutProbe<'_> {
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
            // The first stage has no handler for the timeout yet.
            if is_election && self.stage == CourseStage::Vote
                || self.step(json!({"in": "timer", "name": name}))?
            {
                return Some(ElectionTimeoutSample {
                    waited_us: self.now_us,
                    polls: !is_election || timeouts > 1,
                });
            }
        }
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

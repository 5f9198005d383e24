//! A live run of a learner's code, which the learner steers on the page. The sandbox simulates ahead of the
//! page, and broken rules do not end the run.

use crate::cluster::protocol_host::GuestUnderTest;
use crate::cluster::test_cluster_run::{GuestTestRun, empty_followers};
use crate::protocol::printed_output::with_mark;
use crate::report::failure_report::FindingDescription;
use crate::stages_and_checks::CourseStage;
use crate::verdict_text::say;
use serde::{Deserialize, Serialize};
use wavetank_raft::{ServerId, ServerSet};
use wavetank_sim::{Setup, notation};
use wavetank_timeline::{Recording, RunTimestamp, TimedAction, Timeline, moment};

/// The most steps in a live run. Each action replays the whole run, which takes some seconds at this length
/// in Python.
pub const LIVE_STEPS_MAX: usize = 30_000;
/// The most steps whose printed output is sent to the page.
const PRINTED_STEPS_MAX: usize = 5000;

/// A request to simulate a run with a learner's code up to a given time.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct LearnerCodeRunRequest {
    /// The cluster's size, seed and options.
    pub setup: Setup,
    /// The servers that run the learner's code.
    pub seats: ServerSet,
    /// The cluster's first state in the shorthand notation. Without one, all logs are empty.
    #[serde(default)]
    pub start: String,
    /// The learner's code gets the inputs of this stage. Before the one that saves, its state is saved for it.
    pub stage: CourseStage,
    /// All actions of the run. The first ones boot the learner's servers, and may be omitted if there are no
    /// others.
    pub actions: Vec<TimedAction>,
    /// The simulated time to advance to.
    pub until_us: u64,
}

/// The result of simulating a run with a learner's code.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct LearnerCodeRunResult {
    /// The recording with the answers of the learner's servers. It ends at the last action.
    pub recording: Recording,
    /// The number of events that the recorded answers cover.
    pub events: u64,
    /// What the servers printed, with the number of each step's event and its server.
    pub printed: Vec<(u64, ServerId, String)>,
    /// The error that ended the run, if a handler failed.
    pub error: Option<String>,
    /// The source line at which a handler failed.
    pub line: Option<u64>,
    /// Whether the run has reached its limit of steps.
    pub is_full: bool,
}

impl LearnerCodeRunRequest {
    /// Returns the request that continues the open branch of a timeline.
    #[must_use]
    pub fn continuing(timeline: &Timeline, stage: CourseStage, until_us: u64) -> LearnerCodeRunRequest {
        let Recording { setup, start, actions, .. } = timeline.recording();
        LearnerCodeRunRequest {
            setup: setup.clone(),
            seats: timeline.run().world().guest_ids(),
            start: start.shorthand().unwrap_or_default().into(),
            stage,
            actions: actions.clone(),
            until_us,
        }
    }

    pub(crate) fn begin(&self, examinee: GuestUnderTest) -> GuestTestRun {
        let start =
            notation::parse(&self.start).ok().filter(|it| it.len() == usize::from(self.setup.servers));
        let start = start.unwrap_or_else(|| empty_followers(self.setup.servers));
        GuestTestRun::new(examinee, &self.setup, &start, self.seats, false)
    }

    /// Whether `trial` is a prefix of the requested run, and so can be continued.
    pub(crate) fn extends_run(&self, trial: &GuestTestRun) -> bool {
        let is_ahead =
            |rest: &[TimedAction]| rest.first().is_none_or(|next| next.when >= moment(&trial.world));
        (trial.world.setup(), trial.world.guest_ids()) == (&self.setup, self.seats)
            && self.actions.strip_prefix(&trial.actions[..]).is_some_and(is_ahead)
    }

    pub(crate) fn play(&self, trial: &mut GuestTestRun) -> LearnerCodeRunResult {
        for stamped in self.actions.iter().skip(trial.actions.len()) {
            trial.replay(stamped);
        }
        while has_room(trial) && trial.step(self.until_us) {}
        LearnerCodeRunResult::of(trial)
    }
}

fn has_room(trial: &GuestTestRun) -> bool {
    trial.host().answers.0.len() < LIVE_STEPS_MAX
}

impl LearnerCodeRunResult {
    pub(crate) fn of(trial: &GuestTestRun) -> LearnerCodeRunResult {
        let end = trial.actions.last().map_or(RunTimestamp::default(), |last| last.when);
        let (is_full, actions) = (!has_room(trial), trial.actions.clone());
        let recording = Recording { actions, end, ..trial.recording() };

        let printed = list_prints(trial);
        let host = trial.host();
        let last = host.steps.active.last();
        let describe = |finding| {
            let trace = last.map_or("", |turn| &turn.trace);
            format!("{}\n{trace}", FindingDescription::of(finding).sentence).trim_end().into()
        };
        LearnerCodeRunResult {
            recording,
            events: trial.world.events(),
            printed,
            error: host.finding.as_ref().map(describe),
            line: last.and_then(|turn| turn.line),
            is_full,
        }
    }
}

/// Returns the first outputs of a run, by event number. That of the file's top level joins the first step's.
fn list_prints(trial: &GuestTestRun) -> Vec<(u64, ServerId, String)> {
    let host = trial.host();
    let mut prints: Vec<(u64, ServerId, String)> = Vec::new();
    for (position, turn) in host.steps.iter().enumerate() {
        let top_level = if position == 0 { host.hello.printed.as_str() } else { "" };
        if top_level.is_empty() && turn.printed.is_empty() {
            continue;
        }
        if prints.len() == PRINTED_STEPS_MAX {
            prints.push((
                turn.event.0,
                turn.server,
                with_mark(&turn.printed, &say!("verdict-later-output-cut")),
            ));
            break;
        }
        prints.push((turn.event.0, turn.server, format!("{top_level}{}", turn.printed)));
    }
    prints
}

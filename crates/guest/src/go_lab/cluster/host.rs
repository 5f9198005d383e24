//! Connects the simulator to the process that runs a Go solution: forwards each input, checks the answer, and
//! converts it into effects.

use super::server_state::GoLabServerState;
use crate::cluster::guest_host::GuestHost;
use crate::go_lab::checks::applied_commands::AppliedCommandsChecker;
use crate::go_lab::checks::findings::{RunFindings, TimedFinding};
use crate::go_lab::checks::message_flood::FloodDetector;
use crate::go_lab::checks::snapshot_rules::SavedSnapshotChecker;
use crate::go_lab::checks::start_results::StartResultChecker;
use crate::go_lab::fields::doubtful_fields::DoubtfulFields;
use crate::go_lab::fields::state_inference::{ObservedLabCluster, ObservedVotesAndLeaders};
use crate::go_lab::part::GoLabPart;
use crate::go_lab::protocol::command_conversion::{command_number, command_payload, empty_disk};
use crate::go_lab::protocol::kit_protocol::{
    GoFieldOverrides, GoKitConnection, GoKitError, GoKitInput, GoKitResponse, GoKitRunSettings,
    GoroutineLockWait, PaperRpcKind,
};
use crate::go_lab::protocol::pending_rpcs::PendingRpcs;
use crate::go_lab::protocol::rpc_conversion::SentRpcMessage;
use crate::go_lab::step_recorder::{LabStepRecorder, RecordedLabStep};
use crate::judge::GuestTestFinding;
use crate::program::process::lock;
use crate::protocol::server_step_record::{GuestInput, GuestStep, ReportedState};
use crate::stages_and_checks::JudgeCheck;
use crate::timing::time_scale::GuestTimeScale;
use crate::transcript_step::{FailureTranscriptStep, RecordedStepSummary};
use crate::verdict_text::say;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use wavetank_base::i18n::{LocalizedText, NameSpellingStyle};
use wavetank_check::{Property, Violation};
use wavetank_raft::{Index, ServerId};
use wavetank_sim::guest_server_interface::{GuestStepInput, GuestStepResult};
use wavetank_sim::{Event, EventKind, PacketName, Setup};
use wavetank_timeline::guest_steps::{RecordedGuestStep, RecordedGuestSteps};

/// A run ends after this much work. The faults and the check of recovery have lower limits of their own.
const WORK_MAX: u64 = 300_000;
/// Sending this many entries is about as much work as a step.
const ENTRIES_PER_STEP: u64 = 16;
/// The Go solution under test, with the settings of its runs.
#[derive(Clone, Copy)]
pub struct GoSolutionUnderTest<'a> {
    pub kit: &'a Arc<Mutex<GoKitConnection>>,
    pub part: GoLabPart,
    pub timing: GuestTimeScale,
    pub overrides: &'a GoFieldOverrides,
    /// The checks that need these fields are left out.
    pub doubts: &'a [DoubtfulFields],
    /// Whether the solution is tested without reading its state.
    pub is_black_box: bool,
    /// A check that ends the run when it is broken. The run continues after other rules are broken, to show
    /// the consequences.
    pub stops_at: Option<JudgeCheck>,
    /// Whether the steps are kept, for a report.
    pub records: bool,
}

pub struct GoLabHost {
    kit: Arc<Mutex<GoKitConnection>>,
    timing: GuestTimeScale,
    overrides: GoFieldOverrides,
    doubts: Vec<DoubtfulFields>,
    is_black_box: bool,
    records: bool,
    servers: BTreeMap<ServerId, GoLabServerState>,
    calls: PendingRpcs,
    cluster: ObservedLabCluster,
    pub applied: AppliedCommandsChecker,
    start_results: StartResultChecker,
    saved_snapshots: Vec<SavedSnapshotChecker>,
    pub steps: u64,
    entries_sent: u64,
    /// Ends the replay of an endless run where its flood begins. Other runs have none, since a burst may pass.
    flood: Option<FloodDetector>,
    pub findings: RunFindings,
    pub recorder: LabStepRecorder,
    answers: RecordedGuestSteps,
}

impl GoLabHost {
    pub fn new(examinee: GoSolutionUnderTest, setup: &Setup) -> GoLabHost {
        let GoSolutionUnderTest { kit, part, timing, overrides, doubts, is_black_box, stops_at, records } =
            examinee;
        let seed = setup.seed.0;
        let saves = part >= GoLabPart::C;
        let compacts = part == GoLabPart::D;
        let settings = GoKitRunSettings {
            servers: setup.servers,
            seed,
            snapshot_every: if compacts { 2 + seed % 9 } else { 0 },
            slow_reader: compacts && seed % 4 < 2,
            reads_memory: !is_black_box,
            reads_disk: saves,
            records,
            overrides: overrides.clone(),
        };

        let mut host = GoLabHost {
            kit: Arc::clone(kit),
            timing,
            overrides: overrides.clone(),
            doubts: doubts.to_vec(),
            is_black_box,
            records,
            servers: BTreeMap::new(),
            calls: PendingRpcs::default(),
            cluster: ObservedLabCluster {
                servers: setup.servers,
                saves,
                elections: ObservedVotesAndLeaders::default(),
                committed: empty_disk(setup.servers).log,
            },
            applied: AppliedCommandsChecker::new(setup.servers),
            start_results: StartResultChecker::default(),
            saved_snapshots: vec![SavedSnapshotChecker::default(); setup.servers.into()],
            steps: 0,
            entries_sent: 0,
            flood: (stops_at == Some(JudgeCheck::EndlessMessages))
                .then(|| FloodDetector::new(timing.longest_us)),
            findings: RunFindings::new(stops_at),
            recorder: LabStepRecorder::default(),
            answers: RecordedGuestSteps::default(),
        };

        let begun = lock(kit).begin_run(&settings);
        match begun {
            Ok(answer) => host.recorder.printed_first = answer.printed,
            Err(error) => host.fail(error.check, None, say!("lab-init-fails"), error.quote),
        }
        host
    }

    pub fn state(&self, server: ServerId) -> Option<&ReportedState> {
        self.servers.get(&server).map(GoLabServerState::state)
    }

    pub fn asks_for_vote(&self, packet: PacketName) -> bool {
        let sent = self.calls.find(packet).and_then(|id| self.calls.get(id));
        sent.is_some_and(|sent| sent.is(PaperRpcKind::RequestVote) && !sent.is_reply())
    }

    /// Returns the longest current wait for a lock among a server's goroutines.
    pub fn inspect(&self, server: ServerId) -> Option<GoroutineLockWait> {
        let mut wait = lock(&self.kit).step(server, GoKitInput::Inspect, 0, &[]).ok()?.deadlock?;
        // Only a recorded run knows the source lines.
        wait.lines.retain(|_| self.records);
        Some(wait)
    }

    fn fail(&mut self, check: JudgeCheck, server: Option<ServerId>, sentence: LocalizedText, quote: String) {
        let finding = GuestTestFinding::new(check, server, sentence.into());
        self.findings.add(TimedFinding { quote, ..self.findings.timestamp(finding) });
    }

    fn read_input(&self, call: &GuestStepInput) -> Option<GoKitInput> {
        Some(match (call.input, call.event.map(|event| &event.what)) {
            (wavetank_raft::Input::Started, _) => GoKitInput::Start,
            (wavetank_raft::Input::Proposed(payloads), _) => {
                GoKitInput::Command(command_number(payloads.first()?)?)
            }
            (_, Some(EventKind::Delivered { message, .. })) => {
                GoKitInput::Message(self.calls.find(*message)?)
            }
            _ => GoKitInput::Wake,
        })
    }

    /// Gives a server one input, and returns the ids of the messages that it sends.
    fn take_step(
        &mut self,
        call: &GuestStepInput,
        server_state: &mut GoLabServerState,
        input: GoKitInput,
    ) -> Option<Vec<u64>> {
        let server = call.server;
        let at_us = call.world.now_us();
        self.steps += 1;
        let answer = lock(&self.kit).step(server, input, at_us, &self.calls.take_lost(server));
        let has_failed = answer.is_err();
        let mut answer = answer.unwrap_or_else(|GoKitError { check, quote, partial }| {
            let is_panic = check == JudgeCheck::HandlerFails;
            self.fail(check, Some(server), say!("lab-step-fails", server, is_panic), quote);
            *partial
        });

        let received = if let GoKitInput::Message(id) = input { self.calls.deliver(id) } else { None };
        let sent = self.calls.send(server, server_state.term(&answer), std::mem::take(&mut answer.sent));
        self.entries_sent += sent.iter().map(SentRpcMessage::count_entries).sum::<u64>();
        let input = match (input, &received) {
            (GoKitInput::Start, _) => GuestInput::Start,
            (GoKitInput::Command(number), _) => GuestInput::Command(command_payload(Some(number))),
            (_, Some(received)) => GuestInput::Message(received.mail.clone()),
            _ => GuestInput::Timer(String::new()),
        };

        let was_state_current = server_state.is_state_current;
        let mails = sent.iter().map(|it| it.mail.clone()).collect();
        let step = server_state.step(input, &mut answer, mails, at_us, &mut self.cluster);
        if !has_failed {
            // Causes come before their consequences.
            if let Some(finding) = self.saved_snapshots[server.slot()].check(server, &answer) {
                self.record(finding);
            }
            if !self.is_black_box {
                self.judge(server_state, &step, &sent, &answer);
            }
            self.check_interface(&step, &answer, was_state_current && server_state.is_state_current);
        }
        if let Some(finding) = sent.iter().find_map(|it| self.flood.as_mut()?.add(at_us, it)) {
            self.record(finding);
        }

        let ids = sent.iter().map(|it| it.id).collect();
        if self.records {
            self.recorder.add(RecordedLabStep { event: call.id, step, received, sent, answer, has_failed });
        }
        (!has_failed).then_some(ids)
    }

    fn judge(
        &mut self,
        server_state: &mut GoLabServerState,
        step: &GuestStep,
        sent: &[SentRpcMessage],
        answer: &GoKitResponse,
    ) {
        // Once one server's step could not be checked, the observations of the others are unreliable too.
        if self.findings.obstacle.is_none() {
            let is_reply_late = step.received().is_some() && self.calls.is_handling(step.server);
            self.findings.obstacle = server_state.find_obstacle(answer, sent, is_reply_late, &self.overrides);
        }
        if self.findings.obstacle.is_none() {
            let saved = answer.stored.map(|stored| Index(stored.snapshot.index));
            for finding in server_state.judge(step, sent, saved, &self.cluster, &self.doubts) {
                self.record(finding);
            }
        }
        self.cluster.note_committed(&step.after.log, step.after.commit);
    }

    /// Checks what even a black box shows.
    fn check_interface(&mut self, step: &GuestStep, answer: &GoKitResponse, is_state_current: bool) {
        let server = step.server;
        if let Some(at) = answer.busy.as_deref() {
            self.record(GuestTestFinding::note(JudgeCheck::BusyLoop, say!("lab-busy-loop", at)));
        }
        if let Some(field) = answer.lower_case.as_deref() {
            self.record(GuestTestFinding::note(JudgeCheck::LowerCaseField, say!("lab-lower-case", field)));
        }

        let mut results = answer.started.iter();
        let wrong = results
            .find_map(|result| self.start_results.add(*result, step, is_state_current))
            .or_else(|| {
                let mut applied = answer.applied.iter();
                applied.find_map(|it| {
                    self.applied.add(server, it).or_else(|| self.start_results.check_applied(it))
                })
            });
        if let Some(finding) = wrong {
            self.findings.end_with(finding);
        }
    }
}

impl GuestHost for GoLabHost {
    const JUDGES_TIMERS: bool = false;

    fn answer(&mut self, call: &GuestStepInput) -> Option<GuestStepResult> {
        let (server, now_us, input) = (call.server, call.world.now_us(), self.read_input(call)?);
        self.findings.now = (call.id, now_us);
        if self.count_steps() >= WORK_MAX {
            let sentence = say!("lab-endless-messages", steps = self.steps);
            self.record(GuestTestFinding::new(JudgeCheck::EndlessMessages, server, sentence.into()));
            return None;
        }

        let earlier = self.servers.remove(&server).filter(|_| input != GoKitInput::Start);
        let mut server_state = earlier.unwrap_or_else(|| {
            self.applied.restart(server);
            self.saved_snapshots[server.slot()].restart();
            GoLabServerState::new(server, call.world.servers().len() as u8, self.is_black_box)
        });

        // Run overdue timers in a step of their own, so that their effects are not attributed to the input.
        let is_behind = input != GoKitInput::Wake && server_state.wakes.is_overdue(now_us);
        let mut sent = Vec::new();
        for input in [GoKitInput::Wake, input].into_iter().skip(usize::from(self.is_black_box || !is_behind))
        {
            if !self.is_over() {
                sent.extend(self.take_step(call, &mut server_state, input)?);
            }
        }

        let mut report = server_state.report(call.world, &self.applied, &self.cluster);
        let has_fired = matches!(input, GoKitInput::Start | GoKitInput::Wake);
        report.effects.extend(server_state.wakes.schedule(call, has_fired, self.timing));
        report.effects.extend(
            self.calls.dispatch(sent).into_iter().map(|message| wavetank_raft::Effect::Send(message, None)),
        );

        self.servers.insert(server, server_state);
        if self.records {
            self.answers.0.push(RecordedGuestStep {
                event: call.id,
                at_us: now_us,
                server,
                report: report.clone(),
            });
        }
        Some(report)
    }

    fn on_event(&mut self, event: &Event) {
        self.calls.on_event(event);
    }

    /// Reports only Election Safety. The other properties depend on fields that a solution may use in its own
    /// way.
    fn on_violations(&mut self, violations: &[Violation], server: Option<ServerId>) {
        if let Some(violation) = violations.iter().find(|it| it.property == Property::ElectionSafety) {
            self.record(GuestTestFinding::of_violation(violation, server));
        }
    }

    fn record(&mut self, finding: GuestTestFinding) {
        self.findings.add(self.findings.timestamp(finding));
    }

    fn fatal_finding(&self) -> Option<&GuestTestFinding> {
        self.findings.end.as_ref().map(|end| &end.finding)
    }

    fn timing(&self) -> GuestTimeScale {
        self.timing
    }

    fn answers(&self) -> &RecordedGuestSteps {
        &self.answers
    }

    /// Long messages count as several steps, since this bounds a run's work.
    fn count_steps(&self) -> u64 {
        self.steps + self.entries_sent / ENTRIES_PER_STEP
    }

    fn list_steps(&self) -> Vec<RecordedStepSummary> {
        self.recorder.summarise()
    }

    fn describe_step(
        &self,
        nth: usize,
        is_first: bool,
        _is_timed: bool,
        names: &dyn NameSpellingStyle,
    ) -> FailureTranscriptStep {
        self.recorder.describe(nth, is_first, names)
    }
}

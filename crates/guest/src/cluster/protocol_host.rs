//! Connects the simulator to a program that speaks the guest protocol: forwards each input, checks the
//! answer, and converts it into effects.

use super::guest_host::GuestHost;
use super::server_state::GuestServerState;
use crate::judge::{GuestTestFinding, StepCheckContext, explain_flood, judge};
use crate::program::connection::{GuestConnection, describe_error};
use crate::program::process::lock;
use crate::protocol::codec::{
    InvalidAnswer, MessageDecodingContext, ProtocolCodec, has_negative_placeholder,
};
use crate::protocol::own_fields::OwnFields;
use crate::protocol::printed_output::{read_output, read_prints};
use crate::protocol::protocol_steps::{GuestInputAndAnswer, ProtocolSteps};
use crate::protocol::server_step_record::{
    DeclaredExtensions, ELECTION, GuestHandshake, GuestInput, GuestMessage, GuestStep, ReportedState, suffix,
};
use crate::protocol::used_names::UsedNames;
use crate::replay::replay_probe::ReplayProbe;
use crate::replay::step_replay::{InputLog, ShownStep, StepLines};
use crate::stages_and_checks::{CourseStage, FindingSeverity, JudgeCheck, MistakeConsequence};
use crate::timing::time_scale::GuestTimeScale;
use crate::transcript_step::{FailureTranscriptStep, RecordedStepSummary, with_timestamp};
use crate::transcript_text;
use crate::verdict_text::{join_clauses, say};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::{Arc, Mutex};
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, NameSpellingStyle};
use wavetank_check::Violation;
use wavetank_raft::{DiskWrite, DurableState, Index, Message, MessageBody, ServerId, WriteToken};
use wavetank_sim::guest_server_interface::{GuestStepInput, GuestStepResult};
use wavetank_sim::{
    Event, EventId, EventKind, PacketContent, PacketName, RandomSamplePurpose, World, sample,
};
use wavetank_timeline::guest_steps::{RecordedGuestStep, RecordedGuestSteps};

pub const STEPS_MAX: usize = 100_000;
/// The most steps in a run, including the idle ticks of a server that polls its timeouts.
const TICKS_MAX: usize = 2_000_000;

/// The program under test, with the stage, time scale and strictness of its tests.
#[derive(Clone, Copy)]
pub struct GuestUnderTest<'a> {
    pub guest: &'a Arc<Mutex<GuestConnection>>,
    pub stage: CourseStage,
    pub timing: GuestTimeScale,
    pub tolerance: FindingTolerance,
    pub detail: RunDetail,
    /// The most steps in a run, apart from idle ticks.
    pub steps_max: usize,
}

/// How much a run keeps of its steps. Each level takes more time than the one before.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum RunDetail {
    /// What the checks need.
    Checks,
    /// Also all inputs, so that a step can be traced.
    Inputs,
    /// Also the servers' own fields, for a report.
    Fields,
}

impl GuestUnderTest<'_> {
    pub fn with_fields(self) -> Self {
        GuestUnderTest { detail: RunDetail::Fields, ..self }
    }

    pub fn for_live_run(self) -> Self {
        GuestUnderTest { tolerance: FindingTolerance::Live, detail: RunDetail::Inputs, ..self }
    }
}

/// Which findings a test run continues after.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FindingTolerance {
    /// Every deviation from Figure 2 ends the run.
    Strict,
    /// Harmless deviations from Figure 2 are only noted.
    Habits,
    /// The run continues even after errors, to show their consequences.
    Errors,
    /// It also continues after a violated property, which the page shows by itself.
    Live,
}

/// A message's original JSON, and that of the request it answers, if known.
#[derive(Clone)]
struct OriginalMessageJson {
    json: Arc<Value>,
    request: Option<Arc<Value>>,
}

/// Drives and checks all servers under test in one run.
pub struct JsonProtocolGuestHost {
    guest: Arc<Mutex<GuestConnection>>,
    pub hello: GuestHandshake,
    stage: CourseStage,
    pub timing: GuestTimeScale,
    tolerance: FindingTolerance,
    detail: RunDetail,
    steps_max: usize,
    /// How long a server may defer required work, such as a reply.
    pub max_delay_us: Option<u64>,
    codec: ProtocolCodec,
    pub servers: BTreeMap<ServerId, GuestServerState>,
    /// The JSON of the messages sent so far.
    packets: HashMap<PacketName, OriginalMessageJson>,
    /// The messages of the current step, which the simulator has not named yet.
    outgoing: Vec<OriginalMessageJson>,
    /// The request that arrived in each event, kept so that it can be attached to its reply.
    requests: HashMap<EventId, Arc<Value>>,
    committed: Index,
    names: UsedNames,
    probe: ReplayProbe,
    pub inputs: InputLog,
    pub steps: ProtocolSteps,
    pub answers: RecordedGuestSteps,
    /// The finding that ended the run.
    pub finding: Option<GuestTestFinding>,
    pub notes: Vec<GuestTestFinding>,
    /// Whether property violations are ignored, for example because the server lacks a rule of a later stage.
    pub ignores_properties: bool,
    /// The checks that were broken without ending the run.
    pub tolerated: BTreeSet<JudgeCheck>,
}

impl GuestHost for JsonProtocolGuestHost {
    const JUDGES_TIMERS: bool = true;

    fn answer(&mut self, call: &GuestStepInput) -> Option<GuestStepResult> {
        let report = self.step(call).map_err(|finding| self.finding = Some(finding)).ok()?;
        let at_us = call.world.now_us();
        self.answers.0.push(RecordedGuestStep {
            event: call.id,
            at_us,
            server: call.server,
            report: report.clone(),
        });
        Some(report)
    }

    fn record(&mut self, mut finding: GuestTestFinding) {
        finding.naming = self.hello.naming;
        if finding.habit.is_some() && self.tolerance == FindingTolerance::Strict {
            finding.kind = FindingSeverity::Error;
        }
        // In a cluster with built-in servers, this otherwise harmless deviation can violate a property.
        self.ignores_properties |= finding.habit == Some(MistakeConsequence::SafeAmongOwnKind);

        match finding.kind {
            FindingSeverity::Note if self.notes.iter().any(|note| note.check == finding.check) => {}
            FindingSeverity::Note => self.notes.push(finding),
            _ if self.tolerates_errors() => drop(self.tolerated.insert(finding.check)),
            _ => drop(self.finding.get_or_insert(finding)),
        }
    }

    /// Stores the JSON of outgoing messages under the names that the simulator gave them.
    fn on_event(&mut self, event: &Event) {
        let between_servers = event.sent.iter().filter(|name| name.to.server().is_some());
        self.packets.extend(between_servers.copied().zip(self.outgoing.drain(..)));

        if let EventKind::Delivered { message: name, content: PacketContent::Raft(message) } = &event.what
            && let Some(written) =
                self.packets.get(&PacketName { copy: 0, ..*name }).filter(|_| message.is_request())
        {
            self.requests.insert(event.id, Arc::clone(&written.json));
        }
        if let Some(change) = &event.change {
            self.committed = self.committed.max(change.after.commit);
        }
    }

    fn on_violations(&mut self, violations: &[Violation], server: Option<ServerId>) {
        if let Some(violation) = violations.first().filter(|_| !self.ignores_properties) {
            self.finding.get_or_insert_with(|| GuestTestFinding::of_violation(violation, server));
        }
    }

    fn fatal_finding(&self) -> Option<&GuestTestFinding> {
        self.finding.as_ref()
    }

    fn timing(&self) -> GuestTimeScale {
        self.timing
    }

    fn answers(&self) -> &RecordedGuestSteps {
        &self.answers
    }

    fn count_steps(&self) -> u64 {
        self.answers.0.len() as u64
    }

    fn list_steps(&self) -> Vec<RecordedStepSummary> {
        let summarise = |(position, turn): (usize, &GuestInputAndAnswer)| RecordedStepSummary {
            event: turn.event,
            at_us: turn.at_us,
            server: turn.server,
            has_printed: !turn.printed.is_empty(),
            is_idle: self.steps.is_idle(position),
        };
        self.steps.iter().enumerate().map(summarise).collect()
    }

    fn describe_step(
        &self,
        nth: usize,
        is_first: bool,
        is_timed: bool,
        names: &dyn NameSpellingStyle,
    ) -> FailureTranscriptStep {
        let turn = self.steps.get(nth);
        let naming = self.hello.naming;
        let mut input: LocalizedTextArgument =
            transcript_text::describe_input(turn.server, &turn.input, naming).into();
        if is_timed {
            input = with_timestamp(turn.at_us, input);
        } else if !is_first && matches!(turn.input, GuestInput::Start) {
            input = say!("verdict-input-restart", server = turn.server).into();
        }

        let describe = |step| transcript_text::describe_outcome(step, is_first, naming);
        let mut outcome: Vec<LocalizedTextArgument> = turn.step.iter().flat_map(describe).collect();
        let changes = turn.fields.describe(self.steps.fields_before(nth));
        if changes.is_some() && outcome == [say!("verdict-step-nothing").into()] {
            outcome.clear();
        }

        // The first and the last step show all of the server's own fields, and the others their changes.
        let shows_all = is_first || self.steps.active.last().is_some_and(|last| last.event == turn.event);
        let fields = if shows_all { turn.fields.describe(None) } else { changes };
        outcome.extend(fields.map(LocalizedTextArgument::from));

        FailureTranscriptStep {
            input: input.format_with(names),
            printed: turn.printed.clone(),
            outcome: outcome.iter().map(|line| line.format_with(names)).collect(),
        }
    }
}

impl JsonProtocolGuestHost {
    pub fn new(examinee: GuestUnderTest, servers: u8, committed: Index) -> JsonProtocolGuestHost {
        let GuestUnderTest { guest, stage, timing, tolerance, detail, steps_max } = examinee;
        let hello = lock(guest).hello.clone();
        JsonProtocolGuestHost {
            guest: Arc::clone(guest),
            names: hello.names.clone(),
            hello,
            stage,
            timing,
            tolerance,
            detail,
            steps_max,
            max_delay_us: Some(timing.scale_short(100_000)),
            codec: ProtocolCodec::new(servers),
            servers: BTreeMap::new(),
            packets: HashMap::new(),
            outgoing: Vec::new(),
            requests: HashMap::new(),
            committed,
            probe: ReplayProbe::default(),
            inputs: InputLog::default(),
            steps: ProtocolSteps::default(),
            answers: RecordedGuestSteps::default(),
            finding: None,
            notes: Vec::new(),
            ignores_properties: tolerance == FindingTolerance::Live,
            tolerated: BTreeSet::new(),
        }
    }

    pub fn tolerates_errors(&self) -> bool {
        matches!(self.tolerance, FindingTolerance::Errors | FindingTolerance::Live)
    }

    /// Lists facts about the guest's use of the protocol that may explain a finding. The run can't continue
    /// afterwards.
    pub fn find_protocol_slips(&self, finding: &GuestTestFinding) -> Vec<LocalizedText> {
        let mut slips = Vec::from_iter(self.suggest_reply_call(finding));
        slips.extend(self.probe.find_slip(&mut lock(&self.guest)));
        slips.extend(self.names.describe_ignored());
        slips
    }

    /// Describes a step, so far without its lines.
    pub fn show_step(&self, turn: &GuestInputAndAnswer) -> ShownStep {
        let naming = self.hello.naming;
        let indexes =
            turn.step.iter().flat_map(|step| transcript_text::describe_indexes(&step.after, naming));
        ShownStep {
            event: turn.event.0,
            server: turn.server,
            input: self.describe_input(turn),
            printed: turn.printed.clone(),
            indexes: join_clauses(indexes.collect()).format_with(&naming),
            fields: turn.fields.list(None),
            lines: StepLines::Unknown,
            logged: turn.logged,
        }
    }

    /// Traces a step, and returns whether the run can go on afterwards.
    pub fn trace_live(&self, step: &mut ShownStep) -> bool {
        self.inputs.trace_live(&mut lock(&self.guest), step)
    }

    /// Says how a kit sends a reply, if the finding is about a request that got none.
    fn suggest_reply_call(&self, finding: &GuestTestFinding) -> Option<LocalizedText> {
        let call = self.hello.naming.reply_call()?;
        let server = finding.server?;
        let unanswered = self.servers.get(&server)?.observed.open.back()?;
        let mut steps = self.steps.active.iter().filter_map(|turn| turn.step.as_ref());
        let last = steps.rfind(|it| it.server == server && it.received().is_some_and(Message::is_request))?;

        let needs_reply = matches!(finding.check, JudgeCheck::GrantVote | JudgeCheck::AcceptMatchingEntries);
        (needs_reply && unanswered.id == last.number).then(|| say!("verdict-reply-call", call))
    }

    fn step(&mut self, call: &GuestStepInput) -> Result<GuestStepResult, GuestTestFinding> {
        let (id, disk) = (call.server, &call.world.servers()[call.server.slot()].disk.durable);
        if *call.input == wavetank_raft::Input::Started {
            self.servers.insert(id, GuestServerState::new(disk, self.servers.get(&id)));
        }
        let Some(mut server_state) = self.servers.remove(&id) else {
            return Err(GuestTestFinding::new(
                JudgeCheck::Protocol,
                id,
                say!("verdict-never-started", server = id).into(),
            ));
        };

        let report = match self.input(call, &mut server_state).filter(|input| self.is_in_stage(input)) {
            Some(input) => self.handle_input(call, &mut server_state, input, disk),
            None => Ok(server_state.report(call.world.servers().len() as u8)),
        };
        self.servers.insert(id, server_state);
        report
    }

    /// Whether the learner has a handler for this input by the current stage. A server that declares
    /// extensions gets all inputs.
    fn is_in_stage(&self, input: &GuestInput) -> bool {
        let first = match input {
            GuestInput::Start => CourseStage::Vote,
            GuestInput::Timer(name) if name == ELECTION => CourseStage::Win,
            GuestInput::Timer(_) => CourseStage::Vote,
            GuestInput::Command(_) => CourseStage::Commit,
            GuestInput::Message(mail) => first_stage(&mail.message),
        };
        first <= self.stage || self.hello.uses != DeclaredExtensions::default()
    }

    fn input(&mut self, call: &GuestStepInput, server_state: &mut GuestServerState) -> Option<GuestInput> {
        Some(match call.input {
            wavetank_raft::Input::Started => GuestInput::Start,
            wavetank_raft::Input::Fired(timer) => {
                GuestInput::Timer(server_state.fire(*timer, call.world.now_us())?)
            }
            wavetank_raft::Input::Proposed(payloads) => GuestInput::Command(payloads.first()?.clone()),
            wavetank_raft::Input::Received(message) => {
                GuestInput::Message(self.incoming_message(message, call.event?)?)
            }
            _ => return None,
        })
    }

    fn incoming_message(&mut self, message: &Message, event: &Event) -> Option<GuestMessage> {
        let EventKind::Delivered { message: name, .. } = &event.what else { return None };
        let name = PacketName { copy: 0, ..*name };
        let ours =
            || OriginalMessageJson { json: Arc::new(self.codec.write_message(message)), request: None };
        let OriginalMessageJson { mut json, request } = self.packets.entry(name).or_insert_with(ours).clone();

        // Unless it is late, a reply was sent in the event in which its request arrived.
        let request = request.as_ref().or(event.causes[0].and_then(|cause| self.requests.get(&cause)));
        if let Some(request) = request.filter(|_| !message.is_request() && message.body != MessageBody::Other)
        {
            Arc::make_mut(&mut json)["request"] = Value::clone(request);
        }
        Some(GuestMessage { message: message.clone(), json, earlier: None })
    }

    /// Returns the members of an input's JSON object.
    fn encode_input(
        &mut self,
        call: &GuestStepInput,
        server_state: &GuestServerState,
        input: &GuestInput,
        disk: &DurableState,
    ) -> String {
        let (id, world) = (call.server, call.world);
        let (kind, fields) = match input {
            GuestInput::Start => {
                let peers: Vec<ServerId> = world.ids().filter(|peer| *peer != id).collect();
                // The seed has 31 bits, so that it fits an integer in every language.
                let seed = sample(
                    world.setup().seed,
                    RandomSamplePurpose::ElectionTimeout,
                    0,
                    id.number().into(),
                    world.now_us(),
                ) >> 33;
                (
                    "start",
                    format!(
                        r#""seed":{seed},"peers":{},"disk":{}"#,
                        json!(peers),
                        self.codec.write_disk(disk)
                    ),
                )
            }
            GuestInput::Timer(name) => ("timer", format!(r#""name":{}"#, json!(name))),
            GuestInput::Command(payload) => {
                ("command", format!(r#""command":{}"#, json!(self.codec.command(payload))))
            }
            GuestInput::Message(mail) => (
                "message",
                format!(
                    r#""id":{},"from":"{}","message":{}"#,
                    server_state.inputs, mail.message.from, mail.json
                ),
            ),
        };

        let now_ms = (world.now_us() + server_state.ahead_us) as f64 / 1000.0;
        format!(r#""in":"{kind}","to":"{id}","nowMs":{now_ms},{fields}"#)
    }

    fn handle_input(
        &mut self,
        call: &GuestStepInput,
        server_state: &mut GuestServerState,
        input: GuestInput,
        disk: &DurableState,
    ) -> Result<GuestStepResult, GuestTestFinding> {
        let (id, at_us) = (call.server, call.world.now_us());
        server_state.inputs += 1;
        let members = self.encode_input(call, server_state, &input, disk);
        let mut turn = GuestInputAndAnswer {
            event: call.id,
            at_us,
            server: id,
            input,
            step: None,
            printed: String::new(),
            fields: OwnFields::default(),
            logged: None,
            line: None,
            trace: String::new(),
        };

        let step = self.exchange(&members, &mut turn, server_state, disk);
        let report = step.as_ref().map_err(GuestTestFinding::clone).and_then(|step| {
            self.check_and_convert_step(step, server_state, call.world)
                .map_err(|what| self.handler_finding(&turn, JudgeCheck::Protocol, what))
        });
        turn.step = step.ok();

        if self.finding.is_none() && turn.step.as_ref().is_some_and(GuestStep::is_idle_tick) {
            self.steps.add_idle_tick(turn);
        } else {
            self.steps.active.push(turn);
        }
        report
    }

    fn handler_finding(
        &self,
        turn: &GuestInputAndAnswer,
        check: JudgeCheck,
        what: impl Into<LocalizedTextArgument>,
    ) -> GuestTestFinding {
        let message = say!(
            "verdict-in-handler",
            handler = handler(&turn.input),
            input = self.describe_input(turn),
            what = what.into()
        );
        GuestTestFinding::new(check, turn.server, message.into())
    }

    fn describe_input(&self, turn: &GuestInputAndAnswer) -> String {
        transcript_text::describe_input(turn.server, &turn.input, self.hello.naming).into()
    }

    fn exchange(
        &mut self,
        members: &str,
        turn: &mut GuestInputAndAnswer,
        server_state: &GuestServerState,
        disk: &DurableState,
    ) -> Result<GuestStep, GuestTestFinding> {
        if self.steps.active.len() >= self.steps_max || self.answers.0.len() >= TICKS_MAX {
            let limit = self.answers.0.len();
            let flood = explain_flood(&self.steps.decoded(), limit).filter(|_| limit < TICKS_MAX);
            let what = say!("verdict-step-limit", limit);
            let finding =
                flood.unwrap_or_else(|| self.handler_finding(turn, JudgeCheck::EndlessMessages, what));
            return Err(GuestTestFinding { naming: self.hello.naming, ..finding });
        }

        let wish = if self.detail == RunDetail::Fields { r#","wantsFields":true"# } else { "" };
        let line = format!("{{{members}{wish}}}");
        let answer = lock(&self.guest).ask(&line);
        self.probe.add_input(line);
        turn.printed = read_prints(answer.as_ref().unwrap_or(&Value::Null), &lock(&self.guest).stderr);
        let answer = answer.map_err(|(check, what)| self.handler_finding(turn, check, what))?;
        self.names.add_answer(&answer);
        if self.detail >= RunDetail::Inputs {
            let is_start = matches!(turn.input, GuestInput::Start);
            turn.logged = Some(self.inputs.add(turn.server, is_start, members, &answer));
        }
        turn.fields = OwnFields::read(&answer["fields"]);
        turn.line = answer["error"]["line"].as_u64();
        turn.trace = read_output(&answer["error"]["trace"]);

        if has_negative_placeholder(&answer) {
            let sentence = say!("verdict-placeholder", server = turn.server).into();
            return Err(GuestTestFinding::new(JudgeCheck::NoPlaceholderEntry, turn.server, sentence));
        }

        let after = self.codec.read_state(&answer, &server_state.state);
        // With a nextIndex below 1, the handler may crash or send an invalid request. Report that cause
        // instead of the symptom.
        let is_before_log =
            |after: &ReportedState| after.leads() && after.next.values().any(|next| *next < 1);
        let has_known_cause = self.stage >= CourseStage::Commit && after.as_ref().is_ok_and(is_before_log);
        if !answer["error"].is_null() && !has_known_cause {
            let (error, place) =
                describe_error(&answer["error"], handler(&turn.input), self.describe_input(turn));
            let finding = GuestTestFinding::new(JudgeCheck::HandlerFails, turn.server, place.into());
            return Err(GuestTestFinding { error: Some(error), ..finding });
        }

        let read = after.and_then(|after| {
            let (id, step, input, open) =
                (turn.server, server_state.inputs, &turn.input, &server_state.observed.open);
            let mut sender =
                MessageDecodingContext { id, term: after.term, step, input, open, answered: Vec::new() };
            let effects = self.codec.read_effects(&answer, &mut sender, disk);
            Ok((after, if has_known_cause { effects.unwrap_or_default() } else { effects? }))
        });
        let invalid = |InvalidAnswer { why, focus }| {
            let what = say!("verdict-invalid-answer", why = self.hello.naming.spell_quoted(&why));
            GuestTestFinding { focus, ..self.handler_finding(turn, JudgeCheck::Protocol, what) }
        };
        let (after, effects) = read.map_err(invalid)?;

        let (server, input, before) = (turn.server, turn.input.clone(), server_state.state.clone());
        let (number, at_us) = (server_state.inputs, turn.at_us + server_state.ahead_us);
        Ok(GuestStep { server, number, at_us, input, before, after, disk: disk.clone(), effects })
    }

    fn judge(&mut self, step: &GuestStep, server_state: &mut GuestServerState, world: &World) {
        let context = StepCheckContext {
            servers: world.servers().len() as u8,
            uses: self.hello.uses,
            naming: self.hello.naming,
            polls: self.timing.polls,
            max_delay_us: self.max_delay_us,
            is_from_guest: step.received().is_some_and(|message| world.guest_ids().contains(message.from)),
            saves: self.stage >= CourseStage::Survive,
            committed: self.committed,
        };

        for finding in judge(step, context, &mut server_state.observed) {
            if finding.check.stage() <= self.stage {
                self.record(finding);
            } else {
                self.ignores_properties |= finding.kind != FindingSeverity::Note
                    || finding.habit == Some(MistakeConsequence::SafeAmongOwnKind);
            }
        }
    }

    /// Checks a step against Figure 2, and converts it into state and effects for the simulator.
    fn check_and_convert_step(
        &mut self,
        step: &GuestStep,
        server_state: &mut GuestServerState,
        world: &World,
    ) -> Result<GuestStepResult, String> {
        self.judge(step, server_state, world);

        server_state.state = step.after.clone();
        let log = suffix(&step.before.log, &step.after.log);
        let mut report = GuestStepResult { log, ..server_state.report(world.servers().len() as u8) };

        // Until the stage that teaches persistence, the server's state is saved automatically.
        let (hard, log) = if self.stage >= CourseStage::Survive {
            (step.disk_after().hard, &step.disk_after().log)
        } else {
            (report.hard, &step.after.log)
        };
        // The property checker treats a reported vote as final, so hide one that is neither saved nor
        // revealed: a crash may undo it.
        if hard != report.hard && !server_state.observed.term.has_revealed_vote {
            report.hard.voted_for = None;
        }
        let log = suffix(&step.disk.log, log);
        if hard != step.disk.hard || log.is_some() {
            report.effects.push(wavetank_raft::Effect::Persist(DiskWrite {
                token: WriteToken(0),
                hard: Some(hard),
                snapshot: None,
                log,
            }));
        }

        let (seed, server) = (world.setup().seed, u64::from(step.server.number()));
        let draw = |nth| sample(seed, RandomSamplePurpose::ElectionTimeout, nth + 1, server, step.at_us);
        report.effects.extend(server_state.translate_effects(step, draw)?);

        // Sort by receiver, so that the iteration order of the server's map of peers does not affect the run.
        let mut sent: Vec<&GuestMessage> = step.sent().collect();
        sent.retain(|mail| {
            first_stage(&mail.message) <= self.stage.max(CourseStage::Win)
                || self.hello.uses != DeclaredExtensions::default()
        });
        sent.sort_by_key(|mail| mail.message.to);
        let written = |mail: &&GuestMessage| OriginalMessageJson {
            json: Arc::clone(&mail.json),
            request: mail.earlier.as_ref().map(|request| Arc::clone(&request.mail.json)),
        };
        self.outgoing = sent.iter().map(written).collect();
        report
            .effects
            .extend(sent.into_iter().map(|mail| wavetank_raft::Effect::Send(for_world(&mail.message), None)));
        Ok(report)
    }
}

/// Raises a reply's term to at least that of its request. Built-in servers would otherwise drop a reply that
/// the tested implementation itself may accept.
fn for_world(message: &Message) -> Message {
    match message.body {
        MessageBody::RequestVoteReply { asked, .. } | MessageBody::AppendEntriesReply { asked, .. } => {
            Message { term: message.term.max(asked), ..message.clone() }
        }
        _ => message.clone(),
    }
}

/// Returns the first stage of the course in which the server under test receives this type of message.
fn first_stage(message: &Message) -> CourseStage {
    match message.body {
        MessageBody::RequestVote { .. } => CourseStage::Vote,
        MessageBody::AppendEntries { .. } | MessageBody::AppendEntriesReply { .. } => CourseStage::Lead,
        _ => CourseStage::Win,
    }
}

fn handler(input: &GuestInput) -> &str {
    match input {
        GuestInput::Start => "start",
        GuestInput::Timer(_) => "timer",
        GuestInput::Command(_) => "command",
        GuestInput::Message(_) => "message",
    }
}

//! Connects the simulator to a program that speaks the guest protocol: forwards each input, checks the
//! answer, and converts it into effects.

use crate::check::Violation;
use crate::checks::{Check, Cost, Kind, Stage};
use crate::codec::{Codec, Sender};
use crate::guest::{Guest, PRINTED_MAX, describe_error};
use crate::guest_host::GuestHost;
use crate::judge::{Context, Finding, judge};
use crate::process::lock;
use crate::raft::{self, Body, Durable, Index, Message, MessageProtocol, ServerId, Token, Write};
use crate::script;
use crate::seat::Seat;
use crate::sim::guest::{Call, Report};
use crate::sim::{Content, Event, EventId, PacketName, Purpose, What, World, draw};
use crate::step::{ELECTION, Hello, Input, Mail, State, Step, Uses, suffix};
use crate::timeline::answers::{Answer, Answers};
use crate::timing::Timing;
use crate::words::say;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::{Arc, Mutex};

const STEPS_MAX: usize = 100_000;
/// The most steps in a run, including the idle ticks of a server that polls its timeouts.
const TICKS_MAX: usize = 2_000_000;

/// The program under test, with the stage, time scale and strictness of its tests.
#[derive(Clone, Copy)]
pub struct Examinee<'a> {
    pub guest: &'a Arc<Mutex<Guest>>,
    pub stage: Stage,
    pub timing: Timing,
    pub tolerance: Tolerance,
}

/// Which findings a test run continues after.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tolerance {
    /// Every deviation from Figure 2 ends the run.
    Strict,
    /// Harmless deviations from Figure 2 are only noted.
    Habits,
    /// The run continues even after errors, to show their consequences.
    Errors,
}

/// A message's original JSON, and that of the request it answers, if known.
#[derive(Clone)]
struct WrittenMessage {
    json: Arc<Value>,
    request: Option<Arc<Value>>,
}

/// One input to a server under test, and the server's answer.
#[derive(Clone, Debug)]
pub struct Turn {
    pub event: EventId,
    pub at_us: u64,
    pub server: ServerId,
    pub input: Input,
    pub before: State,
    /// The decoded step. `None` if the server failed or its answer was invalid.
    pub step: Option<Step>,
    pub printed: String,
    /// The source line at which the server's handler failed.
    pub line: Option<u64>,
}

/// Drives and checks all servers under test in one run.
pub struct Host {
    guest: Arc<Mutex<Guest>>,
    pub hello: Hello,
    stage: Stage,
    pub timing: Timing,
    tolerance: Tolerance,
    /// How long a server may defer required work, such as a reply.
    pub patience_us: Option<u64>,
    codec: Codec,
    pub seats: BTreeMap<ServerId, Seat>,
    /// The JSON of the messages sent so far.
    packets: HashMap<PacketName, WrittenMessage>,
    /// The messages of the current step, which the simulator has not named yet.
    leaving: Vec<WrittenMessage>,
    /// The request that arrived in each event, kept so that it can be attached to its reply.
    requests: HashMap<EventId, Arc<Value>>,
    committed: Index,
    /// All steps except idle ticks.
    pub turns: Vec<Turn>,
    pub answers: Answers,
    /// The finding that ended the run.
    pub finding: Option<Finding>,
    pub notes: Vec<Finding>,
    /// Whether property violations are ignored, for example because the server lacks a rule of a later stage.
    pub is_unfinished: bool,
    /// The checks that were broken without ending the run.
    pub tolerated: BTreeSet<Check>,
}

impl GuestHost for Host {
    fn answer(&mut self, call: &Call) -> Option<Report> {
        let report = self.step(call).map_err(|finding| self.finding = Some(finding)).ok()?;
        let at_us = call.world.now_us();
        self.answers.0.push(Answer { event: call.id, at_us, server: call.server, report: report.clone() });
        Some(report)
    }

    fn record(&mut self, mut finding: Finding) {
        finding.sentence = finding.sentence.format_with(&self.hello.naming).into();
        if finding.habit.is_some() && self.tolerance == Tolerance::Strict {
            finding.kind = Kind::Error;
        }
        // In a cluster with built-in servers, this otherwise harmless deviation can violate a property.
        self.is_unfinished |= finding.habit == Some(Cost::SafeAmongOwnKind);

        match finding.kind {
            Kind::Note if self.notes.iter().any(|note| note.check == finding.check) => {}
            Kind::Note => self.notes.push(finding),
            _ if self.tolerates_errors() => drop(self.tolerated.insert(finding.check)),
            _ => drop(self.finding.get_or_insert(finding)),
        }
    }

    /// Stores the JSON of outgoing messages under the names that the simulator gave them.
    fn note(&mut self, event: &Event) {
        let between_servers = event.sent.iter().filter(|name| name.to.server().is_some());
        self.packets.extend(between_servers.copied().zip(self.leaving.drain(..)));

        if let What::Delivered { message: name, content: Content::Raft(message) } = &event.what
            && let Some(written) =
                self.packets.get(&PacketName { copy: 0, ..*name }).filter(|_| message.is_request())
        {
            self.requests.insert(event.id, Arc::clone(&written.json));
        }
        if let Some(change) = &event.change {
            self.committed = self.committed.max(change.after.commit);
        }
    }

    fn note_violations(&mut self, violations: &[Violation], server: Option<ServerId>) {
        if let Some(violation) = violations.first().filter(|_| !self.is_unfinished) {
            self.finding.get_or_insert_with(|| Finding::of_violation(violation, server));
        }
    }

    fn is_over(&self) -> bool {
        self.finding.is_some()
    }

    fn timing(&self) -> Timing {
        self.timing
    }

    fn answers(&self) -> &Answers {
        &self.answers
    }
}

impl Host {
    pub fn new(examinee: Examinee, servers: u8, committed: Index) -> Host {
        let Examinee { guest, stage, timing, tolerance } = examinee;
        Host {
            guest: Arc::clone(guest),
            hello: lock(guest).hello.clone(),
            stage,
            timing,
            tolerance,
            patience_us: Some(timing.short(100_000)),
            codec: Codec::new(servers),
            seats: BTreeMap::new(),
            packets: HashMap::new(),
            leaving: Vec::new(),
            requests: HashMap::new(),
            committed,
            turns: Vec::new(),
            answers: Answers::default(),
            finding: None,
            notes: Vec::new(),
            is_unfinished: false,
            tolerated: BTreeSet::new(),
        }
    }

    pub fn tolerates_errors(&self) -> bool {
        self.tolerance == Tolerance::Errors
    }

    fn step(&mut self, call: &Call) -> Result<Report, Finding> {
        let (id, disk) = (call.server, &call.world.servers()[call.server.slot()].disk.durable);
        if *call.input == raft::Input::Started {
            self.seats.insert(id, Seat::new(disk, self.seats.get(&id)));
        }
        let Some(mut seat) = self.seats.remove(&id) else {
            return Err(Finding::new(Check::Protocol, id, say!("verdict-never-started", server = id).into()));
        };

        let report = match self.input(call, &mut seat).filter(|input| self.is_in_stage(input)) {
            Some(input) => self.turn(call, &mut seat, input, disk),
            None => Ok(seat.report(call.world.servers().len() as u8)),
        };
        self.seats.insert(id, seat);
        report
    }

    /// Whether the learner has a handler for this input by the current stage. A server that declares
    /// extensions gets all inputs.
    fn is_in_stage(&self, input: &Input) -> bool {
        let first = match input {
            Input::Start => Stage::Vote,
            Input::Timer(name) if name == ELECTION => Stage::Win,
            Input::Timer(_) => Stage::Vote,
            Input::Command(_) => Stage::Commit,
            Input::Message(mail) => first_stage(&mail.message),
        };
        first <= self.stage || self.hello.uses != Uses::default()
    }

    fn input(&mut self, call: &Call, seat: &mut Seat) -> Option<Input> {
        Some(match call.input {
            raft::Input::Started => Input::Start,
            raft::Input::Fired(timer) => Input::Timer(seat.fire(*timer, call.world.now_us())?),
            raft::Input::Proposed(payloads) => Input::Command(payloads.first()?.clone()),
            raft::Input::Received(message) => Input::Message(self.mail(message, call.event?)?),
            _ => return None,
        })
    }

    fn mail(&mut self, message: &Message, event: &Event) -> Option<Mail> {
        let What::Delivered { message: name, .. } = &event.what else { return None };
        let name = PacketName { copy: 0, ..*name };
        let ours = || WrittenMessage { json: Arc::new(self.codec.write_message(message)), request: None };
        let WrittenMessage { mut json, request } = self.packets.entry(name).or_insert_with(ours).clone();

        // Unless it is late, a reply was sent in the event in which its request arrived.
        let request = request.as_ref().or(event.causes[0].and_then(|cause| self.requests.get(&cause)));
        if let Some(request) =
            request.filter(|_| !message.is_request() && message.protocol() == MessageProtocol::Raft)
        {
            Arc::make_mut(&mut json)["request"] = Value::clone(request);
        }
        Some(Mail { message: message.clone(), json, earlier: None })
    }

    fn line(&mut self, call: &Call, seat: &Seat, input: &Input, disk: &Durable) -> String {
        let (id, world) = (call.server, call.world);
        let (kind, fields) = match input {
            Input::Start => {
                let peers: Vec<ServerId> = world.ids().filter(|peer| *peer != id).collect();
                // The seed has 31 bits, so that it fits an integer in every language.
                let seed =
                    draw(world.setup().seed, Purpose::ElectionTimeout, 0, id.number().into(), world.now_us())
                        >> 33;
                (
                    "start",
                    format!(
                        r#""seed":{seed},"peers":{},"disk":{}"#,
                        json!(peers),
                        self.codec.write_disk(disk)
                    ),
                )
            }
            Input::Timer(name) => ("timer", format!(r#""name":{}"#, json!(name))),
            Input::Command(payload) => {
                ("command", format!(r#""command":{}"#, json!(self.codec.command(payload))))
            }
            Input::Message(mail) => (
                "message",
                format!(r#""id":{},"from":"{}","message":{}"#, seat.inputs, mail.message.from, mail.json),
            ),
        };

        let now_ms = (world.now_us() + seat.ahead_us) as f64 / 1000.0;
        format!(r#"{{"in":"{kind}","to":"{id}","nowMs":{now_ms},{fields}}}"#)
    }

    fn turn(
        &mut self,
        call: &Call,
        seat: &mut Seat,
        input: Input,
        disk: &Durable,
    ) -> Result<Report, Finding> {
        let (id, at_us) = (call.server, call.world.now_us());
        seat.inputs += 1;
        let line = self.line(call, seat, &input, disk);
        let (before, printed) = (seat.state.clone(), String::new());
        let mut turn =
            Turn { event: call.id, at_us, server: id, input, before, step: None, printed, line: None };

        let step = self.exchange(&line, &mut turn, seat, disk);
        let report = step.as_ref().map_err(Finding::clone).and_then(|step| {
            self.report(step, seat, call.world).map_err(|what| self.in_handler(&turn, Check::Protocol, what))
        });
        turn.step = step.ok();

        let is_idle = turn.printed.is_empty() && turn.step.as_ref().is_some_and(Step::is_idle_tick);
        if !is_idle || self.finding.is_some() {
            self.turns.push(turn);
        }
        report
    }

    fn in_handler(&self, turn: &Turn, check: Check, what: String) -> Finding {
        let said = say!(
            "verdict-in-handler",
            handler = handler(&turn.input),
            input = self.describe_input(turn),
            what
        );
        Finding::new(check, turn.server, said.into())
    }

    fn describe_input(&self, turn: &Turn) -> String {
        script::input(turn.server, &turn.input, self.hello.naming).into()
    }

    fn exchange(
        &mut self,
        line: &str,
        turn: &mut Turn,
        seat: &Seat,
        disk: &Durable,
    ) -> Result<Step, Finding> {
        if self.turns.len() >= STEPS_MAX || self.answers.0.len() >= TICKS_MAX {
            let what = say!("verdict-step-limit", limit = self.answers.0.len()).into();
            return Err(self.in_handler(turn, Check::Protocol, what));
        }

        let answer = lock(&self.guest).ask(line);
        let answer = answer.map_err(|(check, what)| self.in_handler(turn, check, what))?;
        turn.printed = answer["printed"].as_str().unwrap_or_default().chars().take(PRINTED_MAX).collect();
        turn.line = answer["error"]["line"].as_u64();

        let after = self.codec.read_state(&answer, &seat.state);
        // With a nextIndex below 1, the handler may crash or send an invalid request. Report that cause
        // instead of the symptom.
        let is_before_log = |after: &State| after.leads() && after.next.values().any(|next| *next < 1);
        let has_known_cause = self.stage >= Stage::Commit && after.as_ref().is_ok_and(is_before_log);
        if !answer["error"].is_null() && !has_known_cause {
            let sentence = describe_error(&answer["error"], handler(&turn.input), self.describe_input(turn));
            return Err(Finding::new(Check::HandlerFails, turn.server, sentence.into()));
        }

        let read = after.and_then(|after| {
            let (id, step, input, open) = (turn.server, seat.inputs, &turn.input, &seat.ledger.open);
            let mut sender = Sender { id, term: after.term, step, input, open, answered: Vec::new() };
            let effects = self.codec.read_effects(&answer, &mut sender, disk);
            Ok((after, if has_known_cause { effects.unwrap_or_default() } else { effects? }))
        });
        let invalid =
            |why| self.in_handler(turn, Check::Protocol, say!("verdict-invalid-answer", why).into());
        let (after, effects) = read.map_err(invalid)?;

        let (server, input, before) = (turn.server, turn.input.clone(), seat.state.clone());
        let (number, at_us) = (seat.inputs, turn.at_us + seat.ahead_us);
        Ok(Step { server, number, at_us, input, before, after, disk: disk.clone(), effects })
    }

    fn judge(&mut self, step: &Step, seat: &mut Seat, world: &World) {
        let context = Context {
            servers: world.servers().len() as u8,
            uses: self.hello.uses,
            naming: self.hello.naming,
            polls: self.timing.polls,
            patience_us: self.patience_us,
            is_from_own_kind: step
                .received()
                .is_some_and(|message| world.guest_seats().contains(message.from)),
            saves: self.stage >= Stage::Survive,
            committed: self.committed,
        };

        for finding in judge(step, context, &mut seat.ledger) {
            if finding.check.stage() <= self.stage {
                self.record(finding);
            } else {
                self.is_unfinished |=
                    finding.kind != Kind::Note || finding.habit == Some(Cost::SafeAmongOwnKind);
            }
        }
    }

    /// Checks a step against Figure 2, and converts it into state and effects for the simulator.
    fn report(&mut self, step: &Step, seat: &mut Seat, world: &World) -> Result<Report, String> {
        self.judge(step, seat, world);

        seat.state = step.after.clone();
        let log = suffix(&step.before.log, &step.after.log);
        let mut report = Report { log, ..seat.report(world.servers().len() as u8) };

        // Until the stage that teaches persistence, the server's state is saved automatically.
        let (hard, log) = if self.stage >= Stage::Survive {
            (step.disk_after().hard, &step.disk_after().log)
        } else {
            (report.hard, &step.after.log)
        };
        // The property checker treats a reported vote as final, so hide one that is neither saved nor
        // revealed: a crash may undo it.
        if hard != report.hard && !seat.ledger.term.has_told_vote {
            report.hard.voted_for = None;
        }
        let log = suffix(&step.disk.log, log);
        if hard != step.disk.hard || log.is_some() {
            report.effects.push(raft::Effect::Persist(Write {
                token: Token(0),
                hard: Some(hard),
                snapshot: None,
                log,
            }));
        }

        let (seed, server) = (world.setup().seed, u64::from(step.server.number()));
        let draw = |nth| draw(seed, Purpose::ElectionTimeout, nth + 1, server, step.at_us);
        report.effects.extend(seat.carry_out(step, draw)?);

        // Sort by receiver, so that the iteration order of the server's map of peers does not affect the run.
        let mut sent: Vec<&Mail> = step.sent().collect();
        sent.retain(|mail| {
            first_stage(&mail.message) <= self.stage.max(Stage::Win) || self.hello.uses != Uses::default()
        });
        sent.sort_by_key(|mail| mail.message.to);
        let written = |mail: &&Mail| WrittenMessage {
            json: Arc::clone(&mail.json),
            request: mail.earlier.as_ref().map(|request| Arc::clone(&request.mail.json)),
        };
        self.leaving = sent.iter().map(written).collect();
        report
            .effects
            .extend(sent.into_iter().map(|mail| raft::Effect::Send(for_world(&mail.message), None)));
        Ok(report)
    }
}

/// Raises a reply's term to at least that of its request. Built-in servers would otherwise drop a reply that
/// the tested implementation itself may accept.
fn for_world(message: &Message) -> Message {
    match message.body {
        Body::RequestVoteReply { asked, .. } | Body::AppendEntriesReply { asked, .. } => {
            Message { term: message.term.max(asked), ..message.clone() }
        }
        _ => message.clone(),
    }
}

/// Returns the first stage of the course in which the server under test receives this type of message.
fn first_stage(message: &Message) -> Stage {
    match message.body {
        Body::RequestVote { .. } => Stage::Vote,
        Body::AppendEntries { .. } | Body::AppendEntriesReply { .. } => Stage::Lead,
        _ => Stage::Win,
    }
}

fn handler(input: &Input) -> &str {
    match input {
        Input::Start => "start",
        Input::Timer(_) => "timer",
        Input::Command(_) => "command",
        Input::Message(_) => "message",
    }
}

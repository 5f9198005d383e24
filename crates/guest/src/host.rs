//! Between the world and a guest's program: it passes each input on, has the answer judged, and reports it.

use crate::checks::{Check, Kind, Stage};
use crate::codec::{Codec, Sender};
use crate::guest::{Guest, PRINTED_MAX, failure};
use crate::judge::{Context, Finding, judge};
use crate::process::lock;
use crate::raft::{self, Body, Durable, Index, Log, Message, ServerId, Suffix, Token, Write};
use crate::script;
use crate::seat::Seat;
use crate::sim::guest::{Call, Guests, Report};
use crate::sim::{Content, Event, EventId, PacketName, Purpose, What, draw};
use crate::step::{Input, Mail, State, Step, Uses, common_prefix};
use crate::timeline::answers::{Answer, Answers};
use crate::words::say;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::fmt;
use std::sync::{Arc, Mutex};

const STEPS_MAX: usize = 100_000;
/// An input that a guest got, and what came of it.
#[derive(Clone, Debug)]
pub struct Turn {
    pub event: EventId,
    pub at_us: u64,
    pub server: ServerId,
    pub input: Input,
    pub before: State,
    /// Nothing if the answer was no step.
    pub step: Option<Step>,
    pub printed: String,
    /// Where in the guest's code it failed.
    pub line: Option<u64>,
}

/// The guests of one run.
pub struct Host {
    guest: Arc<Mutex<Guest>>,
    uses: Uses,
    stage: Stage,
    codec: Codec,
    pub seats: BTreeMap<ServerId, Seat>,
    /// What guests wrote in the messages that they sent, and in the step under way.
    packets: HashMap<PacketName, Arc<Value>>,
    leaving: Vec<Arc<Value>>,
    /// The request that arrived in each event, for its reply.
    requests: HashMap<EventId, Arc<Value>>,
    committed: Index,
    pub turns: Vec<Turn>,
    pub answers: Answers,
    /// What ended the run.
    pub finding: Option<Finding>,
    pub notes: Vec<Finding>,
    /// Whether a rule of a later stage was broken, so that Raft's properties can't be expected to hold.
    pub is_unfinished: bool,
    /// The checks that were broken, if the run goes on in spite of them.
    pub tolerated: Option<BTreeSet<Check>>,
}

pub struct SharedHost(pub Mutex<Host>);

impl fmt::Debug for SharedHost {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Host")
    }
}

impl Guests for SharedHost {
    fn step(&self, call: &Call) -> Option<Report> {
        let host = &mut *lock(&self.0);
        if host.finding.is_some() {
            return None;
        }
        let report = host.step(call).map_err(|finding| host.finding = Some(finding)).ok()?;
        let at_us = call.world.now_us();
        host.answers.0.push(Answer { event: call.id, at_us, server: call.server, report: report.clone() });
        Some(report)
    }
}

impl Host {
    pub fn new(guest: &Arc<Mutex<Guest>>, stage: Stage, servers: u8, committed: Index) -> Host {
        Host {
            guest: Arc::clone(guest),
            uses: lock(guest).uses,
            stage,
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
            tolerated: None,
        }
    }

    /// Learns the names that the world gave to messages, once an event is over.
    pub fn note(&mut self, event: &Event) {
        let between_servers = event.sent.iter().filter(|name| name.to.server().is_some());
        self.packets.extend(between_servers.copied().zip(self.leaving.drain(..)));
        if let What::Delivered { message: name, content: Content::Raft(message) } = &event.what
            && let Some(json) =
                self.packets.get(&PacketName { copy: 0, ..*name }).filter(|_| message.is_request())
        {
            self.requests.insert(event.id, Arc::clone(json));
        }
        if let Some(change) = &event.change {
            self.committed = self.committed.max(change.after.commit);
        }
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

    /// A learner has no handlers yet for what later stages bring. A guest with extensions is past that.
    fn is_in_stage(&self, input: &Input) -> bool {
        let first = match input {
            Input::Start => Stage::Vote,
            Input::Timer(_) => Stage::Win,
            Input::Command(_) => Stage::Commit,
            Input::Message(mail) => first_stage(&mail.message),
        };
        first <= self.stage || self.uses != Uses::default()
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
        let written = self.packets.entry(name).or_insert_with(|| Arc::new(self.codec.write_message(message)));
        let mut json = Arc::clone(written);
        // A reply was sent in the event in which its request arrived.
        let request = event.causes[0].and_then(|cause| self.requests.get(&cause));
        if let Some(request) = request.filter(|_| !message.is_request() && !message.is_unknown()) {
            Arc::make_mut(&mut json)["request"] = Value::clone(request);
        }
        Some(Mail { message: message.clone(), json })
    }

    fn line(&mut self, call: &Call, seat: &Seat, input: &Input, disk: &Durable) -> String {
        let (id, world) = (call.server, call.world);
        let (kind, fields) = match input {
            Input::Start => {
                let peers: Vec<ServerId> = world.ids().filter(|peer| *peer != id).collect();
                // 31 bits, which every language has.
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
            Input::Message(mail) => {
                ("message", format!(r#""from":"{}","message":{}"#, mail.message.from, mail.json))
            }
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
        let (id, servers, at_us) = (call.server, call.world.servers().len() as u8, call.world.now_us());
        let line = self.line(call, seat, &input, disk);
        let (before, printed) = (seat.state.clone(), String::new());
        let mut turn =
            Turn { event: call.id, at_us, server: id, input, before, step: None, printed, line: None };
        let step = self.exchange(&line, &mut turn, seat, disk);
        let finding = |(check, what): (Check, String)| {
            let input = script::input(id, &turn.input);
            Finding::new(
                check,
                id,
                say!("verdict-in-handler", handler = handler(&turn.input), input, what).into(),
            )
        };
        let step = step.map_err(finding);
        let report = match &step {
            Ok(step) => {
                self.report(step, seat, servers, at_us).map_err(|what| finding((Check::Protocol, what)))
            }
            Err(finding) => Err(finding.clone()),
        };
        turn.step = step.ok();
        self.turns.push(turn);
        report
    }

    fn exchange(
        &mut self,
        line: &str,
        turn: &mut Turn,
        seat: &Seat,
        disk: &Durable,
    ) -> Result<Step, (Check, String)> {
        if self.turns.len() >= STEPS_MAX {
            let what = say!("verdict-step-limit", limit = STEPS_MAX).into();
            return Err((Check::Protocol, what));
        }
        let answer = lock(&self.guest).ask(line)?;
        turn.printed = answer["printed"].as_str().unwrap_or_default().chars().take(PRINTED_MAX).collect();
        turn.line = answer["error"]["line"].as_u64();
        if let Some(error) = answer.get("error").filter(|error| !error.is_null()) {
            return Err((Check::HandlerFails, failure(error)));
        }
        let invalid = |why: String| (Check::Protocol, say!("verdict-invalid-answer", why).into());
        let after = self.codec.read_state(&answer, &seat.state).map_err(invalid)?;
        let sender = Sender { id: turn.server, term: after.term, input: &turn.input };
        let effects = match self.codec.read_effects(&answer, &sender, disk) {
            // A request that begins before the log can't be read, but the judge names its cause.
            Err(_)
                if self.stage >= Stage::Commit
                    && after.leads()
                    && after.next.values().any(|next| *next < 1) =>
            {
                Vec::new()
            }
            effects => effects.map_err(invalid)?,
        };
        let (server, input, before) = (turn.server, turn.input.clone(), seat.state.clone());
        Ok(Step { server, input, before, after, disk: disk.clone(), effects })
    }

    /// Judges a step, and puts it in the world's terms.
    fn report(&mut self, step: &Step, seat: &mut Seat, servers: u8, now_us: u64) -> Result<Report, String> {
        let saves = self.stage >= Stage::Survive;
        let context = Context { servers, uses: self.uses, saves, committed: self.committed };
        for finding in judge(step, context, &mut seat.ledger) {
            match (finding.kind, finding.check.stage() <= self.stage) {
                (Kind::Note, true) if self.notes.iter().all(|note| note.check != finding.check) => {
                    self.notes.push(finding)
                }
                (Kind::Note, _) => {}
                (_, true) => match &mut self.tolerated {
                    Some(tolerated) => drop(tolerated.insert(finding.check)),
                    None => self.finding = self.finding.take().or(Some(finding)),
                },
                (_, false) => self.is_unfinished = true,
            }
        }
        seat.state = step.after.clone();
        let mut report = Report { log: suffix(&step.before.log, &step.after.log), ..seat.report(servers) };
        // Until the stage that teaches saving, all is saved for the guest.
        let (hard, log) = if saves {
            (step.disk_after().hard, &step.disk_after().log)
        } else {
            (report.hard, &step.after.log)
        };
        let log = suffix(&step.disk.log, log);
        if hard != step.disk.hard || log.is_some() {
            report.effects.push(raft::Effect::Persist(Write {
                token: Token(0),
                hard: Some(hard),
                snapshot: None,
                log,
            }));
        }
        for effect in &step.effects {
            report.effects.extend(seat.carry_out(effect, now_us)?);
        }
        // The order of a guest's map of peers must not matter.
        let mut sent: Vec<&Mail> = step.sent().collect();
        sent.retain(|mail| {
            first_stage(&mail.message) <= self.stage.max(Stage::Win) || self.uses != Uses::default()
        });
        sent.sort_by_key(|mail| mail.message.to);
        self.leaving = sent.iter().map(|mail| Arc::clone(&mail.json)).collect();
        report.effects.extend(sent.into_iter().map(|mail| raft::Effect::Send(mail.message.clone(), None)));
        Ok(report)
    }
}

/// The first stage in which a guest gets such a message.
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

/// What turns one log into the other.
fn suffix(old: &Log, new: &Log) -> Option<Suffix> {
    let from = (old != new).then(|| common_prefix(old, new).next())?;
    Some(Suffix { from, entries: new.slice(from, u64::MAX) })
}

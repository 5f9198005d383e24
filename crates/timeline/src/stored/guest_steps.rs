//! Reads and writes the start of a run with guests. It is one text:
//!
//! - a line `guests`, with their count, their ids, then a 1 if they are black boxes, and a 2 if they may append
//!   commands late;
//! - a line with the cluster in shorthand;
//! - a line of numbers for each step, which keeps the page's parser small.

use crate::guest_steps::{GuestStart, RecordedGuestStep, RecordedGuestSteps};
use std::fmt::Write as _;
use std::sync::Arc;
use wavetank_raft::{
    AppendOutcome, Configuration, DiskWrite, Effect, Entries, Entry, HardState, HeartbeatRound, Index,
    LogSuffix, Message, MessageBody, Payload, RoleName, ServerId, ServerSet, Snapshot, SnapshotOutcome,
    SnapshotWrite, Term, Timer, TimerRange, WriteToken,
};
use wavetank_sim::EventId;
use wavetank_sim::guest_server_interface::GuestStepResult;
use wavetank_sim::guest_values;

pub(super) const HEADER: &str = "guests ";
const BLACK_BOX_FLAG: u64 = 1;
const LATE_APPENDS_FLAG: u64 = 2;
/// The bound on parsed numbers, which keeps their sums from overflowing.
const NUMBER_MAX: u64 = 1 << 40;
const ROLES: [RoleName; 4] =
    [RoleName::Follower, RoleName::Candidate, RoleName::Leader, RoleName::PreCandidate];
const TIMERS: [Timer; 3] = [Timer::Election, Timer::Heartbeat, Timer::Custom];
/// The number of the first of [`TIMERS`].
const FIRST_TIMER: u64 = 3;
const OUTCOMES: [AppendOutcome; 3] =
    [AppendOutcome::Success, AppendOutcome::Stale, AppendOutcome::Mismatch { hint: None }];

/// Reads what follows [`HEADER`]. An error holds the number of the damaged line.
#[inline(never)]
pub(super) fn read(text: &str) -> Result<GuestStart, usize> {
    let mut lines = text.lines();
    let mut reader = GuestStepReader { numbers: Vec::new(), commands: Vec::new() };
    let header = reader.line(lines.next().unwrap_or_default(), GuestStepReader::header);
    let (guest_ids, [is_black_box, allows_late_appends]) = header.ok_or(1_usize)?;
    let shorthand = lines.next().unwrap_or_default().into();

    let step = |(number, line)| reader.line(line, GuestStepReader::answer).ok_or(number);
    let steps = RecordedGuestSteps((3..).zip(lines).map(step).collect::<Result<_, usize>>()?).into();
    Ok(GuestStart { shorthand, guest_ids, is_black_box, allows_late_appends, steps })
}

struct GuestStepReader {
    /// The rest of the line, last number first.
    numbers: Vec<u64>,
    commands: Vec<Payload>,
}

impl GuestStepReader {
    fn line<T>(&mut self, line: &str, read: fn(&mut GuestStepReader) -> Option<T>) -> Option<T> {
        for word in line.rsplit(' ') {
            self.numbers.push(word.parse().ok().filter(|number| *number < NUMBER_MAX)?);
        }
        read(self).filter(|_| self.numbers.is_empty())
    }

    fn number(&mut self) -> Option<u64> {
        self.numbers.pop()
    }

    fn one_of<T: Copy>(&mut self, all: &[T]) -> Option<T> {
        all.get(usize::try_from(self.number()?).ok()?).copied()
    }

    fn server(&mut self) -> Option<Option<ServerId>> {
        Some(ServerId::new(u8::try_from(self.number()?).ok()?))
    }

    fn servers(&mut self) -> Option<ServerSet> {
        let mut servers = ServerSet::EMPTY;
        for _ in 0..self.number()? {
            servers.insert(self.server()??);
        }
        Some(servers)
    }

    fn header(&mut self) -> Option<(ServerSet, [bool; 2])> {
        let servers = self.servers()?;
        let read = |flag| self.numbers.pop_if(|next| *next == flag).is_some();
        Some((servers, [BLACK_BOX_FLAG, LATE_APPENDS_FLAG].map(read)))
    }

    fn timer(&mut self) -> Option<Timer> {
        TIMERS.get(usize::try_from(self.number()?.checked_sub(FIRST_TIMER)?).ok()?).copied()
    }

    fn hard(&mut self) -> Option<HardState> {
        Some(HardState { term: Term(self.number()?), voted_for: self.server()? })
    }

    /// Reads a payload: 0 for a no-op, or else a command's number, followed by its bytes on first use.
    fn read_payload(&mut self) -> Option<Payload> {
        let Some(known) = usize::try_from(self.number()?).ok()?.checked_sub(1) else {
            return Some(Payload::Noop);
        };
        if known == self.commands.len() {
            let mut bytes = Vec::new();
            for _ in 0..self.number()? {
                bytes.push(u8::try_from(self.number()?).ok()?);
            }
            self.commands.push(Payload::Command(bytes.into()));
        }
        self.commands.get(known).cloned()
    }

    fn entries(&mut self) -> Option<Entries> {
        let mut entries = Vec::new();
        for _ in 0..self.number()? {
            entries.push(Entry { term: Term(self.number()?), payload: self.read_payload()? });
        }
        Some(entries.into_iter().collect())
    }

    fn suffix(&mut self) -> Option<Option<LogSuffix>> {
        Some(match self.number()? {
            0 => None,
            from => Some(LogSuffix { from: Index(from), entries: self.entries()? }),
        })
    }

    fn body(&mut self) -> Option<MessageBody> {
        let [kind, a, b, c] = [self.number()?, self.number()?, self.number()?, self.number()?];
        let round = HeartbeatRound(0);
        Some(match kind {
            0 => MessageBody::RequestVote { last_index: Index(a), last_term: Term(b), transfer: false },
            1 => MessageBody::RequestVoteReply { asked: Term(a), granted: b == 1 },
            2 => MessageBody::PreVote { asked: Term(a), last_index: Index(b), last_term: Term(c) },
            3 => MessageBody::PreVoteReply { asked: Term(a), granted: b == 1 },
            4 => {
                let (prev_index, prev_term, leader_commit) = (Index(a), Term(b), Index(c));
                MessageBody::AppendEntries {
                    prev_index,
                    prev_term,
                    leader_commit,
                    entries: self.entries()?,
                    round,
                }
            }
            5 => {
                let outcome = self.one_of(&OUTCOMES)?;
                MessageBody::AppendEntriesReply {
                    asked: Term(a),
                    prev_index: Index(b),
                    count: c,
                    outcome,
                    round,
                }
            }
            7 => guest_values::create_install_snapshot(Index(a), Term(b)),
            8 => {
                let outcome = if c == 1 { SnapshotOutcome::Installed } else { SnapshotOutcome::Stale };
                MessageBody::InstallSnapshotReply {
                    asked: Term(a),
                    last_index: Index(b),
                    offset: 0,
                    outcome,
                    round,
                }
            }
            _ => MessageBody::Other,
        })
    }

    fn effect(&mut self, from: ServerId) -> Option<Effect> {
        Some(match self.number()? {
            0 => {
                let (to, term) = (self.server()??, Term(self.number()?));
                Effect::Send(Message { from, to, term, body: self.body()? }, None)
            }
            1 => self.disk_write(None)?,
            2 => Effect::Apply(Index(self.number()?)),
            3 => {
                let timer = self.timer()?;
                Effect::SetTimer(timer, TimerRange { min_us: self.number()?, max_us: self.number()? })
            }
            4 => Effect::CancelTimer(self.timer()?),
            5 => Effect::Restore(self.snapshot()?),
            6 => {
                let snapshot = self.snapshot()?;
                self.disk_write(Some(snapshot))?
            }
            _ => return None,
        })
    }

    fn snapshot(&mut self) -> Option<Arc<Snapshot>> {
        Some(guest_values::create_snapshot(
            Index(self.number()?),
            Term(self.number()?),
            Configuration::NOBODY,
        ))
    }

    fn disk_write(&mut self, snapshot: Option<Arc<Snapshot>>) -> Option<Effect> {
        // The world decides from the log whether its tail is kept.
        let snapshot = snapshot.map(|snapshot| SnapshotWrite { snapshot, keep: true });
        let hard = Some(self.hard()?);
        Some(Effect::Persist(DiskWrite { token: WriteToken(0), hard, snapshot, log: self.suffix()? }))
    }

    fn answer(&mut self) -> Option<RecordedGuestStep> {
        let (event, at_us, server) = (EventId(self.number()?), self.number()?, self.server()??);
        let mut report = GuestStepResult {
            role: self.one_of(&ROLES)?,
            hard: self.hard()?,
            leader: self.server()?,
            granted: self.servers()?,
            commit: Index(self.number()?),
            log: self.suffix()?,
            progress: Vec::new(),
            effects: Vec::new(),
        };

        for _ in 0..self.number()? {
            report.progress.push((Index(self.number()?), Index(self.number()?)));
        }
        while !self.numbers.is_empty() {
            report.effects.push(self.effect(server)?);
        }
        Some(RecordedGuestStep { event, at_us, server, report })
    }
}

pub(super) fn write(start: &GuestStart) -> String {
    let mut writer = GuestStepWriter { text: HEADER.into(), commands: Vec::new() };
    writer.servers(start.guest_ids);
    writer.numbers(start.is_black_box.then_some(BLACK_BOX_FLAG));
    writer.numbers(start.allows_late_appends.then_some(LATE_APPENDS_FLAG));
    writer.end_line();

    writer.text += &start.shorthand;
    writer.text.push('\n');

    for answer in &start.steps.0 {
        writer.answer(answer);
        writer.end_line();
    }
    writer.text
}

struct GuestStepWriter {
    text: String,
    commands: Vec<Arc<[u8]>>,
}

fn server_code(server: Option<ServerId>) -> u64 {
    server.map_or(0, |id| id.number().into())
}

fn position_of<T: PartialEq>(all: &[T], one: &T) -> u64 {
    all.iter().position(|other| other == one).unwrap_or(all.len()) as u64
}

impl GuestStepWriter {
    fn numbers(&mut self, numbers: impl IntoIterator<Item = u64>) {
        for number in numbers {
            // Writing to a string never fails.
            let _ = write!(self.text, "{number} ");
        }
    }

    fn end_line(&mut self) {
        self.text.pop();
        self.text.push('\n');
    }

    fn servers(&mut self, servers: ServerSet) {
        self.numbers([servers.len().into()]);
        self.numbers(servers.iter().map(Some).map(server_code));
    }

    fn entries(&mut self, entries: &[Entry]) {
        self.numbers([entries.len() as u64]);
        for Entry { term, payload } in entries {
            let Payload::Command(bytes) = payload else {
                self.numbers([term.0, 0]);
                continue;
            };

            let known = position_of(&self.commands, bytes);
            self.numbers([term.0, known + 1]);
            if known == self.commands.len() as u64 {
                self.commands.push(Arc::clone(bytes));
                self.numbers([bytes.len() as u64]);
                self.numbers(bytes.iter().map(|byte| u64::from(*byte)));
            }
        }
    }

    fn suffix(&mut self, suffix: Option<&LogSuffix>) {
        self.numbers([suffix.map_or(0, |suffix| suffix.from.0)]);
        if let Some(suffix) = suffix {
            self.entries(&suffix.entries);
        }
    }

    fn body(&mut self, body: &MessageBody) {
        match body {
            MessageBody::RequestVote { last_index, last_term, .. } => {
                self.numbers([0, last_index.0, last_term.0, 0])
            }
            MessageBody::RequestVoteReply { asked, granted } => {
                self.numbers([1, asked.0, u64::from(*granted), 0])
            }
            MessageBody::PreVote { asked, last_index, last_term } => {
                self.numbers([2, asked.0, last_index.0, last_term.0])
            }
            MessageBody::PreVoteReply { asked, granted } => {
                self.numbers([3, asked.0, u64::from(*granted), 0])
            }
            MessageBody::AppendEntries { prev_index, prev_term, entries, leader_commit, .. } => {
                self.numbers([4, prev_index.0, prev_term.0, leader_commit.0]);
                self.entries(entries);
            }
            MessageBody::AppendEntriesReply { asked, prev_index, count, outcome, .. } => {
                self.numbers([5, asked.0, prev_index.0, *count, position_of(&OUTCOMES, outcome)]);
            }
            MessageBody::InstallSnapshot { last_index, last_term, .. } => {
                self.numbers([7, last_index.0, last_term.0, 0])
            }
            MessageBody::InstallSnapshotReply { asked, last_index, outcome, .. } => {
                self.numbers([8, asked.0, last_index.0, u64::from(*outcome == SnapshotOutcome::Installed)]);
            }
            _ => self.numbers([6, 0, 0, 0]),
        }
    }

    fn effect(&mut self, effect: &Effect) {
        match effect {
            Effect::Send(message, _) => {
                self.numbers([0, server_code(Some(message.to)), message.term.0]);
                self.body(&message.body);
            }
            Effect::Persist(write) => {
                let hard = write.hard.unwrap_or_default();
                match &write.snapshot {
                    Some(SnapshotWrite { snapshot, .. }) => {
                        self.numbers([6, snapshot.index.0, snapshot.term.0])
                    }
                    None => self.numbers([1]),
                }
                self.numbers([hard.term.0, server_code(hard.voted_for)]);
                self.suffix(write.log.as_ref());
            }
            Effect::Apply(index) => self.numbers([2, index.0]),
            Effect::Restore(snapshot) => self.numbers([5, snapshot.index.0, snapshot.term.0]),
            Effect::SetTimer(timer, range) => {
                self.numbers([3, FIRST_TIMER + position_of(&TIMERS, timer), range.min_us, range.max_us])
            }
            Effect::CancelTimer(timer) => self.numbers([4, FIRST_TIMER + position_of(&TIMERS, timer)]),
            _ => {}
        }
    }

    fn answer(&mut self, RecordedGuestStep { event, at_us, server, report }: &RecordedGuestStep) {
        self.numbers([event.0, *at_us, server_code(Some(*server)), position_of(&ROLES, &report.role)]);
        self.numbers([report.hard.term.0, server_code(report.hard.voted_for), server_code(report.leader)]);
        self.servers(report.granted);
        self.numbers([report.commit.0]);
        self.suffix(report.log.as_ref());
        self.numbers([report.progress.len() as u64]);
        self.numbers(report.progress.iter().flat_map(|(next, matched)| [next.0, matched.0]));
        report.effects.iter().for_each(|effect| self.effect(effect));
    }
}

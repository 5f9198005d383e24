//! The console without its user interface: executes lines, and keeps the command history.

use super::command::{COMMANDS, Command, DiskChange, Help, Target};
use super::hands::Hands;
use super::line::{Line, error, table, text, why_not};
use super::options::{self, Setting};
use super::parse::{other_meaning, parse};
use super::{answers, elect, members};
use crate::explain::span;
use crate::i18n::{all, say};
use crate::raft::{ServerId, ServerSet, Timer};
use crate::sim::{Action, Refusal};
use crate::timeline::{Actor, Run, Stamp};

/// The most lines in the history.
const HISTORY_MAX: usize = 500;

/// The state of a console session.
#[derive(Clone, Debug, Default)]
pub struct Shell {
    history: Vec<String>,
    /// While the user browses the history: the current index, and the unsent input.
    place: Option<(usize, String)>,
    /// The serial number of C1's last request whose outcome was reported.
    told: u32,
}

impl Shell {
    /// Creates a console with an empty history.
    #[must_use]
    pub fn new() -> Shell {
        Shell::default()
    }

    /// Switches to this run. Requests that have already finished will not be reported.
    pub fn attach(&mut self, run: &Run) {
        self.told = last_finished(run);
    }

    /// Executes a line, and returns its output.
    pub fn execute(&mut self, line: &str, run: &mut dyn Actor) -> Vec<Line> {
        self.execute_noting(line, run, &mut |_, _| ())
    }

    /// Executes a line, and calls `note` with each action before it is applied.
    pub fn execute_noting(
        &mut self,
        line: &str,
        run: &mut dyn Actor,
        note: &mut dyn FnMut(Stamp, &Action),
    ) -> Vec<Line> {
        self.remember(line);
        match parse(line) {
            Ok(command) => self.carry_out(command, &mut Hands { run, note }),
            Err(why) => vec![error(why)],
        }
    }

    fn carry_out(&self, command: Command, executor: &mut Hands) -> Vec<Line> {
        match command {
            Command::Status => vec![answers::status(executor.run.run().world())],
            Command::Ask(op, to, mode) => {
                let note = other_meaning(&op).map(text);
                std::iter::once(executor.act_and_say(Action::Submit { op, to, mode, client: None }, 0))
                    .chain(note)
                    .collect()
            }
            Command::ShowLog(None) => vec![answers::logs(executor.run.run().world())],
            Command::ShowLog(Some(server)) => answers::log(executor.run.run().world(), server),
            Command::Kill(servers) => each(executor, servers, |server| Action::Crash { server }),
            Command::Restart(servers) => each(executor, servers, |server| Action::Restart { server }),
            Command::Pause(servers) => each(executor, servers, |server| Action::Pause { server }),
            Command::Resume(servers) => each(executor, servers, |server| Action::Resume { server }),
            Command::Timeout(servers) => {
                let fire = |server| executor.act_and_say(Action::Fire { server, timer: Timer::Election }, 1);
                servers.into_iter().map(fire).collect()
            }
            Command::State(server, target) => vec![become_that(executor, server, target)],
            Command::Shorthand => vec![Line::Text(executor.run.run().shorthand())],
            Command::Open(state) => vec![Line::Begin(state)],
            Command::Partition(groups) => vec![partition(executor, groups)],
            Command::Cut(from, to) => vec![executor.act_and_say(Action::Cut { from, to }, 0)],
            Command::Mend(from, to) => vec![executor.act_and_say(Action::Mend { from, to }, 0)],
            Command::Send(from, to, empty) => vec![executor.act_and_say(Action::Send { from, to, empty }, 0)],
            Command::Heal => vec![executor.act_and_say(Action::Heal, 0)],
            Command::Links(Some(preset)) => vec![executor.act_and_say(Action::LinkPreset { preset }, 0)],
            Command::Links(None) => vec![answers::link_presets()],
            Command::Schedule(fault, every_us, for_us) => {
                vec![executor.act_and_say(Action::Schedule { fault, every_us, for_us }, 0)]
            }
            Command::Schedules => vec![answers::schedules(executor.run.run().world())],
            Command::Workload(Some(workload)) => vec![executor.act_and_say(Action::Workload(workload), 0)],
            Command::Workload(None) => vec![answers::workload(executor.run.run().world())],
            Command::Calm => vec![executor.act_and_say(Action::Calm, 0)],
            Command::Change(change) => members::change(executor, change),
            Command::Boot(server) => vec![members::boot(executor, server)],
            Command::Configurations => vec![members::configurations(executor.run.run().world())],
            Command::Transfer(to) => vec![executor.act_and_say(Action::Transfer { to, at: None }, 0)],
            Command::Snapshot(servers) => each(executor, servers, |server| Action::Snapshot { server }),
            Command::Tear(servers) => servers.into_iter().map(|server| tear(executor, server)).collect(),
            Command::Wipe(servers) => each(executor, servers, |server| Action::Wipe { server }),
            Command::Clock(server, ppm) => vec![executor.act_and_say(Action::SetClock { server, ppm }, 0)],
            Command::Disk(server, change) => disk(executor, server, change),
            Command::Set(setting) if setting.is_of_link() => {
                let actions = setting.link_actions(executor.run.run().world());
                actions.into_iter().map(|action| executor.act_and_say(action, 0)).collect()
            }
            Command::Set(setting) => set(executor, &setting),
            Command::Fuzz(plan, runs) => vec![Line::Hunt(plan, runs)],
            Command::Options => vec![options::table(executor.run.run().world().options())],
            Command::Rule(rule, on) => {
                let off = executor.run.run().world().rules().set(rule, on);
                vec![executor.act_and_say(Action::SetRules { off }, 0)]
            }
            Command::Rules => vec![answers::rules(executor.run.run().world().rules())],
            Command::History => self.history.iter().cloned().map(Line::Text).collect(),
            Command::Help(Some(help)) => help_of(help),
            Command::Help(None) => vec![help_table()],
            Command::Clear => vec![Line::Clear],
            Command::Nothing => Vec::new(),
        }
    }

    /// Returns a line for each of C1's requests that has finished since the last call.
    pub fn poll(&mut self, run: &Run) -> Vec<Line> {
        let last = last_finished(run);
        // After a reset or a step back, requests that finish again are reported again.
        let told = std::mem::replace(&mut self.told, last).min(last);
        let Some(client) = run.world().clients().first() else { return Vec::new() };
        let news: Vec<Line> =
            client.finished.iter().filter(|one| one.serial > told).map(answers::finished).collect();
        let missed = (last - told) as usize - news.len().min((last - told) as usize);
        let missed = (missed > 0).then(|| text(say!("console-missed", count = missed)));
        missed.into_iter().chain(news).collect()
    }

    // Command history.

    fn remember(&mut self, line: &str) {
        self.place = None;
        let line = line.trim();
        if line.is_empty() || self.history.last().is_some_and(|last| last == line) {
            return;
        }
        if self.history.len() == HISTORY_MAX {
            self.history.remove(0);
        }
        self.history.push(line.to_string());
    }

    /// Returns the previous line of the history, or `None` at its start. `typed` is the current input.
    pub fn older(&mut self, typed: &str) -> Option<String> {
        let (place, draft) = match self.place.take() {
            Some((place, draft)) => (place, draft),
            None => (self.history.len(), typed.to_string()),
        };
        let older = place.checked_sub(1);
        self.place = Some((older.unwrap_or(place), draft)).filter(|(place, _)| *place < self.history.len());
        self.history.get(older?).cloned()
    }

    /// Returns the next line of the history, or at its end the input from before the user browsed it.
    pub fn newer(&mut self) -> Option<String> {
        let (place, draft) = self.place.take()?;
        match self.history.get(place + 1) {
            Some(line) => {
                self.place = Some((place + 1, draft));
                Some(line.clone())
            }
            None => Some(draft),
        }
    }
}

fn last_finished(run: &Run) -> u32 {
    let client = run.world().clients().first();
    client.and_then(|client| client.finished.back()).map_or(0, |finished| finished.serial)
}

fn each(executor: &mut Hands, servers: Vec<ServerId>, action: fn(ServerId) -> Action) -> Vec<Line> {
    servers.into_iter().map(|server| executor.act_and_say(action(server), 0)).collect()
}

/// Crashes a server during a write. If no write is pending, explains how to get one.
fn tear(executor: &mut Hands, server: ServerId) -> Line {
    match executor.act(Action::Tear { server }) {
        Ok(id) => Line::Text(executor.say(id)),
        Err(Refusal::Nonsense { why }) => {
            let world = executor.run.run().world();
            let own = world.server(server).and_then(|server| server.disk.fsync);
            let lasts = span(own.unwrap_or(world.options().fsync));
            error(say!("console-tear", why, lasts, server, manual = world.is_manual()))
        }
        Err(refusal) => why_not(&refusal),
    }
}

/// Sets an option, and reports any new warnings about the options.
fn set(executor: &mut Hands, setting: &Setting) -> Vec<Line> {
    let before = executor.run.run().world().options().clone();
    let mut options = before.clone();
    if let Err(why) = setting.put(&mut options) {
        return vec![error(why)];
    }
    if options == before {
        return vec![why_not(&Refusal::Already)];
    }

    let known = before.warnings();
    let told = setting.told(&options);
    match executor.act(Action::SetOptions { options: options.clone().into() }) {
        Err(refusal) => vec![why_not(&refusal)],
        Ok(_) => {
            let warnings = options.warnings().into_iter().filter(|warning| !known.contains(warning));
            std::iter::once(text(told)).chain(warnings.map(Line::Text)).collect()
        }
    }
}

/// Changes one setting of a disk, and warns if the disk is now too slow.
fn disk(executor: &mut Hands, server: ServerId, change: DiskChange) -> Vec<Line> {
    let world = executor.run.run().world();
    let options = world.options().clone();
    let now = world.server(server).map(|server| &server.disk);
    let (lies, fsync) = now.map_or((false, None), |disk| (disk.lies, disk.fsync));
    let action = match change {
        DiskChange::Lies(lies) => Action::SetDisk { server, lies, fsync },
        DiskChange::Fsync(fsync) => Action::SetDisk { server, lies, fsync },
        DiskChange::Stall(for_us) => Action::StallDisk { server, for_us },
    };

    let line = executor.act_and_say(action, 0);
    let warnings = match (change, &line) {
        (DiskChange::Fsync(Some(range)), Line::Text(_)) => options.warnings_of_disk(range),
        _ => Vec::new(),
    };
    std::iter::once(line).chain(warnings.into_iter().map(Line::Text)).collect()
}

/// Partitions the network. A single group is separated from all other servers.
fn partition(executor: &mut Hands, mut groups: Vec<ServerSet>) -> Line {
    if let [one] = groups.as_slice() {
        let others = executor.run.run().world().ids().collect::<ServerSet>().minus(*one);
        if !others.is_empty() {
            groups.push(others);
        }
    }
    executor.act_and_say(Action::Partition { groups }, 0)
}

fn become_that(executor: &mut Hands, server: ServerId, target: Target) -> Line {
    let leads = executor.run.run().world().server(server).is_some_and(|s| s.up && s.node.is_leader());
    match target {
        Target::Follower => executor.act_and_say(Action::StepDown { server }, 0),
        Target::Leader => match elect::elect(executor, server) {
            Ok(said) => text(said),
            Err(why) => error(why),
        },
        Target::Candidate => {
            // A leader has no election timer: it steps down first, as it may at any time.
            if leads && let Err(refusal) = executor.act(Action::StepDown { server }) {
                return why_not(&refusal);
            }
            executor.act_and_say(Action::Fire { server, timer: Timer::Election }, 1)
        }
    }
}

fn help_of(help: &Help) -> Vec<Line> {
    let mut lines = vec![text(say!("console-help-line", usage = help.usage(), does = help.does()))];
    if !help.aliases.is_empty() {
        lines.push(text(say!("console-aliases", names = all(help.aliases.iter().copied()))));
    }
    lines
}

fn help_table() -> Line {
    table(&["command", "does"], COMMANDS.iter().map(|help| vec![help.usage(), help.does().into()]))
}

//! The command language of lessons: console commands, plus commands that let time pass.

use super::LessonError;
use crate::check::goal::{Goal, GoalMonitor};
use crate::console::manual_commands::ManualCommand;
use crate::console::{
    self, AssignmentKind, CommandHelp, ConsoleCommand, ConsoleOutput, ConsoleShell, OptionAssignment,
    unknown_name_error,
};
use crate::i18n::{LocalizedText, say};
use crate::kv::Op;
use crate::raft::{ServerId, Timer};
use crate::sim::{Action, Endpoint};
use crate::spelling::nearest;
use crate::timeline::Run;

pub use crate::console::manual_commands::InFlightMessageAction;

/// The commands that blocks have besides those of the console.
pub(super) const BLOCK_COMMANDS: [&str; 4] = ["wait", "until", "servers", "seed"];

/// Returns examples and a description of one of [`BLOCK_COMMANDS`], for the manual.
pub(super) fn describe_block_command(name: &str) -> (&'static [&'static str], String) {
    let seconds = WAIT_US_MAX / 1_000_000;
    match name {
        "wait" => (
            &["wait 300ms", "wait 3 events"],
            format!("Let up to {seconds} s of simulated time pass, or let a number of events happen."),
        ),
        "until" => (
            &["until leaders = 1"],
            format!("Let time pass until a [goal](goals.md) holds. The command fails after {seconds} s."),
        ),
        "servers" => {
            (&["servers 3"], "Set the size of a new cluster. Only a lesson's `start` block takes it.".into())
        }
        "seed" => (
            &["seed 5"],
            "Set the seed of the random timeouts and delays. Only a lesson's `start` block takes it.".into(),
        ),
        _ => (&[], String::new()),
    }
}

/// The longest that a goal is waited for, in microseconds.
const WAIT_US_MAX: u64 = 60_000_000;
/// The most events that one command waits for.
const EVENTS_MAX: u64 = 200_000;
/// The most events of a lesson's run. A lesson may come from anywhere, and has to open at once.
const RUN_EVENTS_MAX: u64 = 100_000;

/// The command for sites. Alone, it does nothing to a run, but the commands after it keep the sites' links right.
pub(super) const SITES_COMMAND: &str = "sites";

/// A block of commands in a lesson.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LessonScript {
    /// The commands, each with its line number.
    pub moves: Vec<(usize, ScriptCommand)>,
    /// The line at which the block begins.
    pub line: usize,
}

/// One command.
#[derive(Clone, Debug, PartialEq)]
pub enum ScriptCommand {
    /// A command of the console.
    Typed(String),
    /// `manual`, `manual off`: enters or leaves manual mode, in which no time passes.
    Manual(bool),
    /// `wait 300ms`: this many microseconds go by.
    Wait(u64),
    /// `wait 3 events`: time goes by until that number of events has happened.
    Events(u64),
    /// `until GOAL`: advances time until the goal holds.
    Until(Goal),
    /// `heartbeat S1`: the leader's heartbeat timer fires.
    Heartbeat(ServerId),
    /// `deliver S1 S2`, `drop`, `hold`, `release`: acts on the first message in flight between the two.
    Message(InFlightMessageAction, Endpoint, Endpoint),
    /// `exchange S1 S2`: the first message arrives, and then the first one back.
    Exchange(Endpoint, Endpoint),
    /// `propose S1 x=5`: a write for a leader, from a client that waits for no answer.
    Propose(ServerId, Op),
    /// `at S1 put x 5`: the client sends a request to that server first.
    At(ServerId, String),
    /// `{"crash":{"server":"S1"}}`: any action, as a saved run has it. Some have no command.
    Saved(Box<Action>),
}

impl ScriptCommand {
    /// Parses a command.
    ///
    /// # Errors
    /// What is wrong, and the correct syntax.
    pub(super) fn parse(line: &str) -> Result<ScriptCommand, LocalizedText> {
        let line = line.trim();
        let (word, rest) = line.split_once(char::is_whitespace).unwrap_or((line, ""));
        let rest = rest.trim();
        if line.starts_with('{') {
            let action = serde_json::from_str(line).map(|action| ScriptCommand::Saved(Box::new(action)));
            return action.map_err(|why| say!("lesson-no-action", why = why.to_string()));
        }

        match word {
            "wait" if rest.ends_with(" events") => match rest.trim_end_matches(" events").parse::<u64>() {
                Ok(events) if events <= EVENTS_MAX => Ok(ScriptCommand::Events(events)),
                Ok(_) => Err(say!("lesson-wait-too-long", most = EVENTS_MAX)),
                Err(_) => Err(say!("lesson-move-usage", usage = "wait 3 events")),
            },
            "wait" => console::parse_time(rest)
                .filter(|us| *us <= WAIT_US_MAX)
                .map(ScriptCommand::Wait)
                .ok_or_else(|| say!("lesson-no-time", found = rest)),
            "until" => rest
                .parse()
                .map(ScriptCommand::Until)
                .map_err(|why: crate::check::goal::GoalParseError| goal_error(&why)),
            "at" => match rest.split_once(' ').map(|(server, line)| (server.parse(), line)) {
                Some((Ok(server), line)) if matches!(console::parse(line)?, ConsoleCommand::Ask(..)) => {
                    Ok(ScriptCommand::At(server, line.into()))
                }
                _ => Err(say!("lesson-move-usage", usage = "at S1 put x 5")),
            },
            "propose" => propose(rest).map_or_else(|| ScriptCommand::parse_for_console(line), Ok),
            _ => ScriptCommand::parse_for_console(line).map_err(|why| reword_unknown(word, why)),
        }
    }

    fn parse_for_console(line: &str) -> Result<ScriptCommand, LocalizedText> {
        Ok(match console::parse(line)? {
            ConsoleCommand::Nothing | ConsoleCommand::Clear | ConsoleCommand::Open(_) => {
                return Err(say!("lesson-no-move", found = line));
            }
            ConsoleCommand::Set(OptionAssignment(AssignmentKind::Manual(command))) => match command {
                ManualCommand::Mode(on) => ScriptCommand::Manual(on),
                ManualCommand::Heartbeat(server) => ScriptCommand::Heartbeat(server),
                ManualCommand::Propose(server, op) => ScriptCommand::Propose(server, op),
                ManualCommand::Message(kind, from, to) => ScriptCommand::Message(kind, from, to),
                ManualCommand::Exchange(from, to) => ScriptCommand::Exchange(from, to),
                ManualCommand::Duplicate(..) => ScriptCommand::Typed(line.into()),
            },
            _ => ScriptCommand::Typed(line.into()),
        })
    }

    /// Returns the command's first word.
    pub(super) fn keyword(&self) -> &str {
        match self {
            // `client = 5` writes a key, and needs none of the tools for local clients.
            ScriptCommand::Typed(line) if line.starts_with("client ") && console::request(line).is_ok() => "",
            ScriptCommand::Typed(line) => match line.split_once(char::is_whitespace).unwrap_or((line, "")) {
                // `fire = 5` writes a key too.
                (word, rest)
                    if console::is_tool_word(word) && rest.trim_start().starts_with(['=', '←', '?']) =>
                {
                    ""
                }
                (word, _) => word,
            },
            ScriptCommand::Manual(_) => "manual",
            ScriptCommand::Wait(_) | ScriptCommand::Events(_) => "wait",
            ScriptCommand::Until(_) => "until",
            ScriptCommand::Heartbeat(_) => "heartbeat",
            ScriptCommand::Message(InFlightMessageAction::Deliver, ..) => "deliver",
            ScriptCommand::Message(InFlightMessageAction::Drop, ..) => "drop",
            ScriptCommand::Message(InFlightMessageAction::Hold, ..) => "hold",
            ScriptCommand::Message(InFlightMessageAction::Release, ..) => "release",
            ScriptCommand::Exchange(..) => "exchange",
            ScriptCommand::Propose(..) => "propose",
            ScriptCommand::At(..) => "at",
            ScriptCommand::Saved(_) => "{",
        }
    }

    /// Whether this is the command `sites`, and not a write to a key of that name.
    pub(super) fn is_sites(&self) -> bool {
        let ScriptCommand::Typed(line) = self else { return false };
        self.keyword().eq_ignore_ascii_case(SITES_COMMAND)
            && matches!(console::parse(line), Ok(ConsoleCommand::Set(_)))
    }

    /// Executes the command.
    pub(super) fn perform(&self, run: &mut Run, shell: &mut ConsoleShell) -> Result<(), LocalizedText> {
        match self {
            ScriptCommand::Typed(line) => {
                let trouble =
                    |line: ConsoleOutput| if let ConsoleOutput::Error(why) = line { Some(why) } else { None };
                match shell.execute(line, run).into_iter().find_map(trouble) {
                    Some(why) => Err(say!("lesson-refused", command = line.as_str(), why)),
                    None => Ok(()),
                }
            }
            ScriptCommand::Manual(on) => act(run, Action::Manual { on: *on }),
            ScriptCommand::Wait(us) => advance_to(run, run.world().now_us() + us),
            ScriptCommand::Events(events) => {
                (0..*events).all(|_| run.step().is_some());
                Ok(())
            }
            ScriptCommand::Until(goal) => wait_for(run, goal),
            ScriptCommand::Propose(server, op) => {
                act(run, Action::Propose { server: *server, op: op.clone() })
            }
            ScriptCommand::At(server, line) => match console::parse(line)? {
                ConsoleCommand::Ask(op, _, mode) => {
                    act(run, Action::Submit { op, to: Some(*server), mode, client: None })
                }
                _ => Ok(()),
            },
            ScriptCommand::Saved(action) => act(run, (**action).clone()),
            ScriptCommand::Heartbeat(server) => {
                act(run, Action::Fire { server: *server, timer: Timer::Heartbeat })
            }
            ScriptCommand::Message(hand, from, to) => act(run, hand.on_oldest(run, *from, *to)?),
            ScriptCommand::Exchange(from, to) => {
                [(*from, *to), (*to, *from)].into_iter().try_for_each(|(from, to)| {
                    act(run, InFlightMessageAction::Deliver.on_oldest(run, from, to)?)
                })
            }
        }
    }
}

impl LessonScript {
    /// Parses one command per line.
    ///
    /// # Errors
    /// The first invalid line.
    pub fn read(lines: &[String]) -> Result<LessonScript, LessonError> {
        let read = |(line, text): (usize, &String)| match ScriptCommand::parse(text) {
            Ok(one) => Ok((line, one)),
            Err(what) => Err(LessonError { line, what }),
        };
        Ok(LessonScript { line: 1, moves: (1..).zip(lines).map(read).collect::<Result<_, LessonError>>()? })
    }

    /// Executes all commands.
    ///
    /// # Errors
    /// The first command that fails.
    pub fn perform(&self, run: &mut Run) -> Result<(), LessonError> {
        let mut shell = ConsoleShell::new();
        self.moves.iter().try_for_each(|(line, one)| {
            let done = one.perform(run, &mut shell).and_then(|()| is_bounded(run));
            done.map_err(|what| LessonError { line: *line, what })
        })
    }
}

/// Returns the lesson's error message for an invalid condition.
pub(super) fn goal_error(why: &crate::check::goal::GoalParseError) -> LocalizedText {
    say!("lesson-goal", why = why.to_string())
}

/// Adapts the console's error for an unknown first word to a block, which has more commands and no `help`.
fn reword_unknown(word: &str, why: LocalizedText) -> LocalizedText {
    match nearest(word, BLOCK_COMMANDS.into_iter().chain(CommandHelp::names())) {
        _ if ["servers", "seed"].contains(&word) => say!("lesson-only-at-start", word),
        _ if ["sleep", "run", "advance"].contains(&word) => unknown_name_error("command", word, Some("wait")),
        Some(near) if BLOCK_COMMANDS.contains(&near) => unknown_name_error("command", word, Some(near)),
        _ if why == unknown_name_error("command", word, None) => {
            unknown_name_error("blockCommand", word, None)
        }
        _ => why,
    }
}

fn propose(rest: &str) -> Option<ScriptCommand> {
    let (server, write) = rest.split_once(' ')?;
    let (key, value) = write.trim().split_once('=')?;
    Some(ScriptCommand::Propose(server.parse().ok()?, Op::Put { key: key.into(), value: value.into() }))
}

pub(super) fn is_bounded(run: &Run) -> Result<(), LocalizedText> {
    let most = RUN_EVENTS_MAX;
    if run.world().events() > most { Err(say!("lesson-too-much", most)) } else { Ok(()) }
}

/// Advances the run to `until_us`, within the limit on events.
pub(super) fn advance_to(run: &mut Run, until_us: u64) -> Result<(), LocalizedText> {
    while run.next_us().is_some_and(|next_us| next_us <= until_us) {
        is_bounded(run)?;
        run.step();
    }
    run.run_until(until_us);
    Ok(())
}

/// Applies an action. In manual mode, disk writes complete at once, as on the page.
pub(super) fn act(run: &mut Run, action: Action) -> Result<(), LocalizedText> {
    let done = run.act(action);
    if run.world().is_manual() {
        run.run_until(run.world().now_us());
    }
    done.map(drop).map_err(|refusal| refusal.said())
}

fn wait_for(run: &mut Run, goal: &Goal) -> Result<(), LocalizedText> {
    let mut monitor = GoalMonitor::new(goal.clone());
    let (until_us, events) = (run.world().now_us() + WAIT_US_MAX, run.world().events() + EVENTS_MAX);
    while !monitor.observe(&(run.world(), run.checker())) {
        let next_us = run.next_us().filter(|next_us| *next_us <= until_us);
        if next_us.is_none() || run.world().events() > events {
            return Err(say!("lesson-never", goal = goal.to_string()));
        }
        run.step();
    }
    Ok(())
}

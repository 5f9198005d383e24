//! Plays the commands of a file one by one, and decides when time passes between them.

use std::ops::Range;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_check::goal::Goal;
use wavetank_console::{
    Command, ConsoleOutput, ConsoleShell, Place, ServerRef, SiteCommand, check_goal, find_doubt,
};
use wavetank_explain::sentences::end_sentence;
use wavetank_explain::story::MoveStory;
use wavetank_lessons::LessonError;
use wavetank_lessons::script::{RUN_EVENTS_MAX, act, advance_to, is_bounded, perform};
use wavetank_raft::{ServerId, Timer};
use wavetank_sim::sites::SiteOperation;
use wavetank_sim::{Action, EventKind, World};
use wavetank_timeline::{Run, StartState};

/// How many of the longest election timeouts pass between two commands. That allows for two split votes.
const TIMEOUTS: u64 = 3;

/// A played file of commands.
#[non_exhaustive]
pub struct Scenario {
    /// The run after the last command.
    pub run: Run,
    /// The answers to commands that change nothing, such as `status`, each with the number of events before it.
    pub answers: Vec<(u64, ConsoleOutput)>,
    /// What came of each round.
    pub rounds: Vec<ToldRound>,
    /// The lines that probably do something else than was meant.
    pub warnings: Vec<LessonError>,
    /// The `expect` that did not hold. The run ends there.
    pub unmet: Option<LessonError>,
    /// Whether the rules for rounds hold by now.
    pub(crate) is_staged: bool,
    /// Where each command begins, after the pause before it.
    pub(crate) starts: Vec<CommandStart>,
}

#[derive(Clone, Copy)]
pub(crate) struct CommandStart {
    pub(crate) line: usize,
    /// The numbers of events, actions, answers and rounds before the command.
    pub(crate) events: u64,
    pub(crate) actions: usize,
    pub(crate) answers: usize,
    pub(crate) rounds: usize,
}

/// A line such as `elect S3`, which is told as one step.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct ToldRound {
    /// The numbers of its events.
    pub events: Range<u64>,
    /// Its time.
    pub at_us: u64,
    /// What the narrator says of it.
    pub story: MoveStory,
}

pub(super) struct Player {
    pub(super) scenario: Scenario,
    shell: ConsoleShell,
    /// Whether time has passed since the last action.
    has_waited: bool,
    /// The lines with `expect` since the last command. The next one decides whether a pause comes before them.
    expected: Vec<(usize, Goal)>,
    /// The line of an `expect` that could not be checked.
    faulty_line: Option<usize>,
}

impl Player {
    pub(super) fn new(mut run: Run, is_staged: bool, begins_running: bool) -> Player {
        let mut rounds = Vec::new();
        if is_staged && !begins_running && act(&mut run, Action::Manual { on: true }).is_ok() {
            rounds.push(ToldRound {
                events: 0..run.world().events(),
                at_us: 0,
                story: say!("script-staged").into(),
            });
        }
        Player {
            scenario: Scenario {
                run,
                answers: Vec::new(),
                rounds,
                warnings: Vec::new(),
                unmet: None,
                is_staged,
                starts: Vec::new(),
            },
            shell: ConsoleShell::new(),
            has_waited: false,
            expected: Vec::new(),
            faulty_line: None,
        }
    }

    pub(super) fn has_stopped(&self) -> bool {
        self.scenario.unmet.is_some()
    }

    pub(super) fn play(&mut self, line: usize, text: &str, command: Command) -> Result<(), LocalizedText> {
        if let Command::Expect(goal) = command {
            self.expected.push((line, goal));
            return if self.world().is_manual() { self.check_expected() } else { Ok(()) };
        }

        let is_wait = command.is_wait();
        let is_setup = self.world().now_us() == 0 && sets_up(&command);
        if !is_wait && !is_setup {
            self.pause_before(line, &command)?;
        }
        self.check_expected()?;
        if self.has_stopped() {
            return Ok(());
        }

        self.warn(line, find_doubt(text, &command, Place::Script));
        let before = self.world().events();
        self.begin_line(line);
        if command == Command::BeginRounds {
            self.begin_rounds()?;
        } else if self.scenario.is_staged && self.world().is_manual() {
            self.execute_staged(line, text, command)?;
        } else {
            self.execute(text, command)?;
        }
        self.has_waited = is_wait || self.has_waited && self.world().events() == before;
        is_bounded(&self.scenario.run)
    }

    /// Whatever happens from here to the next line is this line's outcome.
    pub(super) fn begin_line(&mut self, line: usize) {
        self.scenario.starts.push(CommandStart {
            line,
            events: self.world().events(),
            actions: self.scenario.run.actions().len(),
            answers: self.scenario.answers.len(),
            rounds: self.scenario.rounds.len(),
        });
    }

    fn begin_rounds(&mut self) -> Result<(), LocalizedText> {
        let Scenario { run, answers, is_staged, .. } = &mut self.scenario;
        *is_staged = true;
        if !run.world().is_manual() {
            return act(run, Action::Manual { on: true });
        }
        answers.push((run.world().events(), ConsoleOutput::Text(end_sentence(say!("script-staged")))));
        Ok(())
    }

    /// Lets the last command have its effect.
    pub(super) fn finish(mut self, last_line: usize) -> Result<Scenario, LessonError> {
        if !self.has_stopped() {
            self.settle().and_then(|()| self.check_expected()).map_err(|what| self.blame(last_line, what))?;
        }
        Ok(self.scenario)
    }

    /// Returns the error for a failure while this line was played.
    pub(super) fn blame(&self, line: usize, what: LocalizedText) -> LessonError {
        // The shared check of the run's size speaks of a lesson.
        let is_too_long = self.world().events() > RUN_EVENTS_MAX;
        let what = if is_too_long { say!("script-too-much", most = RUN_EVENTS_MAX) } else { what };
        LessonError { line: self.faulty_line.unwrap_or(line), what }
    }

    pub(super) fn world(&self) -> &World {
        self.scenario.run.world()
    }

    pub(super) fn warn(&mut self, line: usize, warning: Option<LocalizedText>) {
        self.scenario.warnings.extend(warning.map(|what| LessonError { line, what }));
    }

    fn check_expected(&mut self) -> Result<(), LocalizedText> {
        for (line, goal) in std::mem::take(&mut self.expected) {
            let unmet =
                check_goal(&goal, &self.scenario.run).inspect_err(|_| self.faulty_line = Some(line))?;
            if let Some(what) = unmet {
                self.scenario.unmet = Some(LessonError { line, what });
                break;
            }
        }
        Ok(())
    }

    pub(super) fn execute(&mut self, text: &str, command: Command) -> Result<(), LocalizedText> {
        let Scenario { run, answers, rounds, .. } = &mut self.scenario;
        let before = run.world().events();
        match command {
            Command::Servers(_) | Command::Seed(_) | Command::Open(_) => {
                Err(say!("script-only-at-top", command = text))
            }
            Command::Clear | Command::Fuzz(..) => Err(say!("lesson-no-move", found = text)),
            Command::Round(round) => {
                let aim = round.play_on(run).map_err(|why| say!("lesson-refused", command = text, why))?;
                rounds.push(ToldRound {
                    events: before..run.world().events(),
                    at_us: run.world().now_us(),
                    story: MoveStory::tell(run, before, aim),
                });
                Ok(())
            }
            command => {
                let answer = perform(text, command, run, &mut self.shell)?;
                // The story tells the actions.
                if run.world().events() == before {
                    answers.extend(answer.into_iter().map(|output| (before, output)));
                }
                Ok(())
            }
        }
    }

    /// Lets the pause before a command pass, and warns if that changes what the command meets.
    fn pause_before(&mut self, line: usize, command: &Command) -> Result<(), LocalizedText> {
        let run = &self.scenario.run;
        let is_typed = run.world().now_us() == 0 && matches!(run.start(), StartState::State(_));
        let typed = is_typed.then(|| run.shorthand());
        let before = run.world().events();
        self.settle()?;

        let run = &self.scenario.run;
        let warning = match command {
            _ if typed.is_some_and(|typed| typed != run.shorthand()) => {
                Some(say!("script-state-changed", state = run.shorthand()))
            }
            Command::Timeout(servers) => find_first_timeout(run, before)
                .filter(|first| !servers.contains(&ServerRef::Id(*first)))
                .map(|server| say!("script-earlier-timeout", server)),
            _ => None,
        };
        self.warn(line, warning);
        Ok(())
    }

    /// Leaves time for an election, and for the user's requests to end, unless the file has said how long to wait.
    fn settle(&mut self) -> Result<(), LocalizedText> {
        let run = &mut self.scenario.run;
        while !self.has_waited && !run.world().is_manual() {
            advance_to(run, run.world().now_us() + TIMEOUTS * run.world().options().raft.election.max_us)?;
            self.has_waited =
                run.world().clients().iter().all(|client| client.id.is_background() || client.call.is_none());
        }
        Ok(())
    }
}

/// Whether a command at the top of a file is meant to come before the first election.
fn sets_up(command: &Command) -> bool {
    match command {
        Command::Timeout(servers) => !servers.contains(&ServerRef::Leader),
        command => configures(command),
    }
}

/// Whether a command only changes the conditions under which the servers run.
pub(super) fn configures(command: &Command) -> bool {
    match command {
        Command::Sites(SiteCommand::Operate(SiteOperation::Crash | SiteOperation::CutOff, _)) => false,
        Command::Option(_) | Command::Sites(_) | Command::Manual(_) | Command::Rule(..) => true,
        // A line that names the leader has to wait for one.
        Command::Latency { from, to, .. } => ![from, to].contains(&&ServerRef::Leader),
        _ => false,
    }
}

/// Returns the first server whose election timer has run out since this event.
fn find_first_timeout(run: &Run, since: u64) -> Option<ServerId> {
    let events = run.events().iter().rev().take_while(|event| event.id.0 >= since);
    events.filter(|event| event.what == EventKind::Fired { timer: Timer::Election }).last()?.server
}

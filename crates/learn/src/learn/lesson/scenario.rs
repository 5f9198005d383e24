//! Plays a file of commands as a person at the console would: each waits until the one before has had its effect.

use super::LessonError;
use super::script::{ScriptCommand, advance_to, is_bounded};
use crate::console::{self, AssignmentKind, ConsoleCommand, ConsoleOutput, ConsoleShell, OptionAssignment};
use crate::i18n::{LocalizedText, say};
use crate::sim::{Setup, notation};
use crate::timeline::{Run, StartState};

/// How many of the longest election timeouts pass between two commands. That allows for two split votes.
const TIMEOUTS: u64 = 3;
/// The command that leaves those out.
const NO_PAUSE: &str = "wait 0ms";

/// A played file of commands.
#[non_exhaustive]
pub struct Scenario {
    /// The run after the last command.
    pub run: Run,
    /// The answers to commands that change nothing, such as `status`, each with the number of events before it.
    pub answers: Vec<(u64, ConsoleOutput)>,
}

/// Plays one command per line, after an optional `state S1:L1 1 / …`. Lines that begin with `#` are comments.
///
/// # Errors
/// The first line that is invalid or fails.
pub fn play(text: &str, setup: &Setup) -> Result<Scenario, LessonError> {
    play_lines(text, setup).map_err(|LessonError { line, what }| {
        let mut hurried = Vec::from_iter(text.lines().take(line));
        hurried.insert(hurried.len().saturating_sub(1), NO_PAUSE);
        let is_too_late = play_lines(&hurried.join("\n"), setup).is_ok();
        LessonError {
            line,
            what: if is_too_late { say!("lesson-too-late", what, command = NO_PAUSE) } else { what },
        }
    })
}

fn play_lines(text: &str, setup: &Setup) -> Result<Scenario, LessonError> {
    let lines = (1..).zip(text.trim_start_matches('\u{feff}').lines().map(str::trim));
    let mut lines = lines.filter(|(_, line)| !line.is_empty() && !line.starts_with('#')).peekable();

    let (mut last, first) = lines.peek().copied().unwrap_or((1, ""));
    let run = match console::parse(first) {
        Ok(ConsoleCommand::Open(state)) => {
            lines.next();
            let servers = notation::parse(&state).map_or(setup.servers, |states| states.len() as u8);
            Run::from_start(
                &Setup { servers, ..setup.clone() },
                StartState::State(notation::with_votes(&state)),
            )
        }
        _ => Run::new(setup),
    };
    let run =
        run.map_err(|why| LessonError { line: last, what: say!("lesson-no-start", why = why.to_string()) })?;

    let mut player = Player {
        scenario: Scenario { run, answers: Vec::new() },
        shell: ConsoleShell::new(),
        has_waited: false,
    };
    for (line, command) in lines {
        player.play(command).map_err(|what| LessonError { line, what })?;
        last = line;
    }
    player.settle().map_err(|what| LessonError { line: last, what })?;
    Ok(player.scenario)
}

struct Player {
    scenario: Scenario,
    shell: ConsoleShell,
    /// Whether time has passed since the last action.
    has_waited: bool,
}

impl Player {
    fn play(&mut self, line: &str) -> Result<(), LocalizedText> {
        let command = ScriptCommand::parse(line)?;
        let is_wait =
            matches!(command, ScriptCommand::Wait(_) | ScriptCommand::Events(_) | ScriptCommand::Until(_));
        let is_setup = self.scenario.run.world().now_us() == 0 && sets_up(&command);
        if !is_wait && !is_setup {
            self.settle()?;
        }

        let before = self.scenario.run.world().events();
        match command {
            ScriptCommand::Typed(_) => self.execute(line)?,
            _ => command.perform(&mut self.scenario.run, &mut self.shell)?,
        }
        self.has_waited = is_wait || self.has_waited && self.scenario.run.world().events() == before;
        is_bounded(&self.scenario.run)
    }

    fn execute(&mut self, line: &str) -> Result<(), LocalizedText> {
        let Scenario { run, answers } = &mut self.scenario;
        let before = run.world().events();
        for output in self.shell.execute(line, run) {
            match output {
                ConsoleOutput::Error(why) => return Err(say!("lesson-refused", command = line, why)),
                ConsoleOutput::Hunt(..) => return Err(say!("lesson-no-move", found = line)),
                // The story tells the actions.
                _ if run.world().events() > before => {}
                _ => answers.push((before, output)),
            }
        }
        Ok(())
    }

    /// Leaves time for an election, and for the user's requests to end, unless the file has said how long to wait.
    fn settle(&mut self) -> Result<(), LocalizedText> {
        let run = &mut self.scenario.run;
        while !self.has_waited && !run.world().is_manual() {
            advance_to(run, run.world().now_us() + TIMEOUTS * run.world().options().election.max_us)?;
            self.has_waited =
                run.world().clients().iter().all(|client| client.id.is_background() || client.call.is_none());
        }
        Ok(())
    }
}

/// Whether a command at the top of a file is meant to come before the first election.
fn sets_up(command: &ScriptCommand) -> bool {
    let ScriptCommand::Typed(line) = command else { return matches!(command, ScriptCommand::Manual(_)) };
    match console::parse(line) {
        Ok(ConsoleCommand::Set(OptionAssignment(
            AssignmentKind::LocalRequest(_) | AssignmentKind::Manual(_),
        ))) => false,
        Ok(ConsoleCommand::Set(_)) => !["kill", "crash", "stop", "partition"].contains(&command.keyword()),
        other => matches!(other, Ok(ConsoleCommand::Rule(..) | ConsoleCommand::Timeout(_))),
    }
}

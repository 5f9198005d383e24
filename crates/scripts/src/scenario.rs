//! Plays a file of commands.
//!
//! A file with rounds stops time, unless it begins with `manual off`. Any other plays as a person at the console would:
//! each command waits until the one before has had its effect. The line `rounds` changes from that to stopped time.

mod player;
mod staged;

use player::{Player, configures};
pub use player::{Scenario, ToldRound};
pub(crate) use staged::find_sent_entries;
use std::collections::BTreeMap;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_console::{Command, CommandHelp, Place, RunOptionValue};
use wavetank_lessons::LessonError;
use wavetank_sim::{Setup, notation};
use wavetank_timeline::{Run, StartState};

/// The command that leaves out the pause between two others.
pub(crate) const NO_PAUSE: &str = "wait 0ms";

/// A line that is neither empty nor a comment.
pub(crate) struct Line<'a> {
    pub(crate) number: usize,
    text: &'a str,
    pub(crate) command: Result<Command, LocalizedText>,
}

/// Plays one command per line, after an optional `servers`, `seed` and `state`. A `#` begins a comment.
///
/// # Errors
/// The first line that is invalid or fails. An `expect` that does not hold is no error: see [`Scenario::unmet`].
pub fn play(text: &str, setup: &Setup) -> Result<Scenario, LessonError> {
    play_before(text, setup, usize::MAX).map_err(|error| add_hint(text, setup, error))
}

/// Plays the lines above the one with this number, with the timing that they have in the whole text.
pub(crate) fn play_before(text: &str, setup: &Setup, end: usize) -> Result<Scenario, LessonError> {
    let lines = read_lines(text);
    play_lines(&lines[..lines.partition_point(|line| line.number < end)], setup, is_staged(&lines))
}

/// Plays the lines before the first that fails, and returns that line's error too. Without a command, time is stopped.
///
/// # Errors
/// If the setup is invalid.
pub(crate) fn play_until_error(
    text: &str,
    setup: &Setup,
) -> Result<(Scenario, Option<LessonError>), LessonError> {
    let lines = read_lines(text);
    let is_staged = is_staged(&lines);
    let (mut kept, mut failure) = (&lines[..], None);
    loop {
        match play_lines(kept, setup, is_staged || kept.iter().all(describes_cluster)) {
            Ok(played) => return Ok((played, failure.map(|error| add_hint(text, setup, error)))),
            Err(error) => {
                let Some((_, earlier)) = kept.split_last() else { return Err(error) };
                kept = &earlier[..earlier.partition_point(|line| line.number < error.line)];
                failure = Some(error);
            }
        }
    }
}

/// Says so if a line fails only because of the pause before it.
fn add_hint(text: &str, setup: &Setup, LessonError { line, what }: LessonError) -> LessonError {
    let mut hurried = Vec::from_iter(text.lines().take(line));
    hurried.insert(hurried.len().saturating_sub(1), NO_PAUSE);
    // A later round stops time in the earlier lines too.
    let played = play_lines(&read_lines(&hurried.join("\n")), setup, is_staged(&read_lines(text)));
    let is_too_late = played.is_ok_and(|played| played.unmet.is_none());
    LessonError {
        line,
        what: if is_too_late { say!("lesson-too-late", what, command = NO_PAUSE) } else { what },
    }
}

/// Whether any line is meant as a command. If none is, the text is probably something else.
#[must_use]
pub fn has_commands(text: &str) -> bool {
    read_lines(text).iter().any(|line| {
        let word = line.text.split_whitespace().next().unwrap_or_default();
        line.command.is_ok()
            || CommandHelp::of(word).is_some()
            || wavetank_console::SCRIPT_COMMANDS.contains(&word)
    })
}

pub(crate) fn read_lines(text: &str) -> Vec<Line<'_>> {
    let lines = (1..).zip(text.trim_start_matches('\u{feff}').lines().map(str::trim));
    let lines = lines.filter(|(_, text)| !text.is_empty() && !text.starts_with('#'));
    lines
        .map(|(number, text)| Line { number, text, command: wavetank_console::parse_in(text, Place::Script) })
        .collect()
}

/// Whether the rules for rounds hold from the top: the script begins with `rounds`, or a round comes before that line.
pub(crate) fn is_staged(lines: &[Line]) -> bool {
    let is_marker = |line: &Line| line.command == Ok(Command::BeginRounds);
    lines.iter().find(|line| !describes_cluster(line)).is_some_and(is_marker)
        || lines.iter().take_while(|line| !is_marker(line)).any(stops_time)
}

fn play_lines(lines: &[Line], setup: &Setup, is_staged: bool) -> Result<Scenario, LessonError> {
    let (head, body) = lines.split_at(lines.iter().take_while(|line| describes_cluster(line)).count());
    let begins_running = body.first().is_some_and(|it| it.command == Ok(Command::Manual(false)));

    // The first timers start with the run, so an action would come too late for them.
    let first_timeouts = find_first_timeouts(lines);
    let mut setup = setup.clone();
    for (&line, setting) in &first_timeouts {
        let applied = setting.apply(&mut setup.options).and_then(|()| setup.options.check());
        applied.map_err(|what| LessonError { line, what })?;
    }
    let mut player = Player::new(start(head, setup)?, is_staged, begins_running);

    for Line { number, text, command } in &body[usize::from(begins_running)..] {
        if first_timeouts.contains_key(number) {
            player.begin_line(*number);
            continue;
        }
        let played = command.clone().and_then(|command| player.play(*number, text, command));
        played.map_err(|what| player.blame(*number, what))?;
        if player.has_stopped() {
            break;
        }
    }
    player.finish(lines.last().map_or(1, |line| line.number))
}

pub(crate) fn describes_cluster(line: &Line) -> bool {
    matches!(line.command, Ok(Command::Servers(_) | Command::Seed(_) | Command::Open(_)))
}

pub(crate) fn stops_time(line: &Line) -> bool {
    matches!(&line.command, Ok(Command::Round(round)) if round.stops_time())
}

/// Returns the lines that set the election timeout before anything has happened, by their numbers.
pub(crate) fn find_first_timeouts<'a>(lines: &'a [Line]) -> BTreeMap<usize, &'a RunOptionValue> {
    let mut body = lines.iter().skip_while(|line| describes_cluster(line)).peekable();
    // Further down, `rounds` has a pause before it.
    body.next_if(|line| line.command == Ok(Command::BeginRounds));
    let settings = body.take_while(|line| line.command.as_ref().is_ok_and(configures));
    let timeouts = settings.filter_map(|line| match &line.command {
        Ok(Command::Option(setting)) if setting.name() == "election" => Some((line.number, setting)),
        _ => None,
    });
    timeouts.collect()
}

/// Starts the run that the first lines describe.
fn start(head: &[Line], mut setup: Setup) -> Result<Run, LessonError> {
    let mut start = StartState::Empty;
    let mut size = None;
    for Line { number, text, command } in head {
        let refuse = |what| Err(LessonError { line: *number, what });
        let servers = match command {
            Ok(Command::Seed(seed)) => {
                setup.seed = *seed;
                continue;
            }
            Ok(Command::Servers(servers)) => *servers,
            Ok(Command::Open(state)) if start == StartState::Empty => {
                start = StartState::State(notation::with_votes(state));
                notation::parse(state).map_or(setup.servers, |states| states.len() as u8)
            }
            _ => return refuse(say!("script-only-at-top", command = *text)),
        };
        if let Some(earlier) = size.replace(servers).filter(|earlier| *earlier != servers) {
            return refuse(say!(
                "script-other-count",
                servers = u64::from(servers),
                earlier = u64::from(earlier)
            ));
        }
        setup.servers = servers;
    }

    let line = head.last().map_or(1, |line| line.number);
    Run::from_start(&setup, start)
        .map_err(|why| LessonError { line, what: say!("lesson-no-start", why = why.to_string()) })
}

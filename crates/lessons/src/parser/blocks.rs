//! Parses a step's fenced blocks.

use super::super::earlier_commands::is_early_command;
use super::super::format::{LessonFormat, uncapitalise_command};
use super::super::line_roles::{LineRole, StepPart};
use super::super::markdown_line_parser::fence_name;
use super::super::script::{LessonCommand, LessonScript};
use super::super::{LessonError, LessonStartBlock, LessonStep};
use super::{LessonParser, majorities};
use std::collections::BTreeMap;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_base::spelling::nearest;
use wavetank_console::{Command, Place, parse_seed, parse_server_count};
use wavetank_sim::kv::Op;
use wavetank_sim::notation;
use wavetank_timeline::StartState;

/// The names of fenced blocks that hold commands.
const BLOCKS: [&str; 4] = ["start", "then", "solution", "wrong"];
/// The blocks that format 2 adds.
const BLOCKS_2: [&str; 3] = ["play", "measure", "majorities"];
/// The commands with a tool's name that lessons have had from the start.
const EARLY_TOOL_COMMANDS: [&str; 9] =
    ["manual", "heartbeat", "deliver", "drop", "hold", "release", "exchange", "propose", "at"];

impl LessonParser<'_> {
    pub(super) fn block(&mut self, name: &str, step: &mut LessonStep) {
        let begin = self.line;
        let name = name.to_lowercase();
        let meant = nearest(&name, BLOCKS.into_iter().chain(BLOCKS_2));
        self.part = meant.map_or(StepPart::Run, StepPart::of);

        let mut lines = Vec::new();
        loop {
            match self.next() {
                None => return self.report(begin, say!("lesson-open-block")),
                Some(line) if fence_name(line) == Some("") => break,
                Some(line) => lines.push((self.line, line)),
            }
        }

        let is_of_format_2 = self.format.has_presentation() && ["play", "measure"].contains(&name.as_str());
        if !is_of_format_2 && !majorities::is_block(&name, &lines) && is_code_sample(&name, &lines) {
            if let Some(meant) = meant {
                self.add_finding(begin, say!("lesson-block-as-code", meant));
            } else if name != "text" && has_only_commands(&lines) {
                self.add_finding(begin, say!("lesson-commands-as-code"));
            }
            return self.add_code_sample(begin, &lines);
        }

        self.note_keyword(&name, begin);
        let commands = self.strip_comments(&name, &lines);
        if ["solution", "wrong"].contains(&name.as_str()) {
            self.set_role(begin, LineRole::Secret);
        }
        if is_of_format_2 && name == "measure" {
            return self.take_experiment(begin, &lines);
        }
        self.parse_commands(
            &name,
            begin,
            commands.iter().map(|(at, line)| (*at, line.as_str())).collect(),
            step,
        );
    }

    /// Returns a block's commands, and keeps its comments from students.
    fn strip_comments(&mut self, name: &str, lines: &[(usize, &str)]) -> Vec<(usize, String)> {
        let mut commands = Vec::new();
        for &(number, line) in lines.iter().filter(|(_, line)| !line.is_empty()) {
            let command = match line.split_once('#') {
                // An experiment has the same comments in every format.
                Some((parameter, _)) if name == "measure" => parameter.trim_end(),
                _ => self.format.strip_comment(line),
            };
            if command.is_empty() {
                self.roles[number - 1] = LineRole::Secret;
                continue;
            }
            if command != line {
                self.roles[number - 1] = LineRole::Redacted(command.into());
            }
            commands.push((number, self.format.normalise_command(command.trim())));
        }
        commands
    }

    fn parse_commands(&mut self, name: &str, begin: usize, lines: Vec<(usize, &str)>, step: &mut LessonStep) {
        if lines.is_empty() && !["start", "wrong"].contains(&name) {
            self.add_finding(begin, say!("lesson-empty-block"));
        }
        if self.format.has_presentation() && self.take_slider_position(name, begin, &lines, step) {
            return;
        }

        match (name, &mut step.question) {
            ("majorities", _) => self.parse_majorities(begin, lines),
            ("start", _) => step.opening = Some(self.parse_start_block(begin, lines)),
            ("then", Some(question)) => question.then = Some(self.script(begin, &lines)),
            ("then", None) => self.report(begin, say!("lesson-event-without-question")),
            ("play", _) if self.format.has_presentation() => {
                step.plays = true;
                step.solutions.push(self.script(begin, &lines));
            }
            ("solution", _) => step.solutions.push(self.script(begin, &lines)),
            ("wrong", _) => step.wrong_ways.push(self.script(begin, &lines)),
            _ if BLOCKS_2.contains(&name) => self.report(begin, say!("lesson-needs-format", word = name)),
            _ => {
                self.line = begin;
                self.unknown("block", name, &[BLOCKS.as_slice(), &BLOCKS_2].concat());
            }
        }
    }

    fn script(&mut self, line: usize, lines: &[(usize, &str)]) -> LessonScript {
        let mut moves = Vec::new();
        for (line, text) in lines {
            let written = self.written[line - 1].trim();
            // Only the whole line shows whether its comment has taken the place of a value.
            let whole = if self.format.strip_comment(written) == written { text } else { written };
            match self.format.read_command(whole).and_then(|it| LessonCommand::new(*line, text, it)) {
                Ok(one) => {
                    self.compare_with_script(*line, text, written);
                    moves.push(one);
                }
                Err(what) => self.report(*line, what),
            }
        }
        LessonScript::new(line, moves)
    }

    /// Warns if an earlier format makes a line write something else than it would in a script.
    pub(super) fn compare_with_script(&mut self, line: usize, command: &str, written: &str) {
        if let Ok(command) = self.format.read_command(command)
            && let Some(Op::Put { key, value }) = command.op()
            && LessonFormat::Three.read_command(written).as_ref() != Ok(&command)
        {
            let what = say!("lesson-earlier-write", key = key.as_str(), value = value.as_str());
            self.lesson.warnings.push(LessonError { line, what });
        }
    }

    /// Parses a `start` block: the lines that set up the cluster, and the commands that then run.
    pub(super) fn parse_start_block(&mut self, begin: usize, lines: Vec<(usize, &str)>) -> LessonStartBlock {
        let mut block = LessonStartBlock { line: begin, ..LessonStartBlock::default_cluster() };
        let mut commands = Vec::new();
        let mut settings = BTreeMap::new();
        let mut has_begun = false;
        for (line, text) in lines {
            let setting = uncapitalise_command(text);
            let is_command = has_begun && self.format.keeps_command_order() && !is_about_cluster(&setting);
            let Some(result) = (!is_command).then(|| set_up(&mut block, &setting)).flatten() else {
                // Stopping time changes nothing that a setting could come too late for.
                has_begun |= self.format.read_command(text) != Ok(Command::Manual(true));
                commands.push((line, text));
                continue;
            };

            if let Err(what) = result {
                self.report(line, what);
            } else if has_begun {
                self.add_finding(line, say!("lesson-applies-first", movable = !is_about_cluster(&setting)));
            } else if let Some((earlier, _)) = settings.insert(subject_of(&setting), (line, setting)) {
                self.add_finding(earlier, say!("lesson-replaced", line = line.to_string()));
            }
        }

        for (line, text) in settings.into_values() {
            if text
                .strip_prefix("servers ")
                .is_some_and(|it| parse_server_count(it).is_ok_and(|it| it != block.setup.servers))
            {
                self.add_finding(line, say!("lesson-other-count", servers = u64::from(block.setup.servers)));
            }
        }
        LessonStartBlock { script: self.script(begin, &commands), ..block }
    }
}

/// Applies a line to the setup or the state. Returns `None` if it is about neither.
fn set_up(block: &mut LessonStartBlock, text: &str) -> Option<Result<(), LocalizedText>> {
    let LessonStartBlock { setup, start, .. } = block;
    Some(match text.split_once(' ').unwrap_or((text, "")) {
        ("servers", value) => parse_server_count(value).map(|servers| setup.servers = servers),
        ("seed", value) => parse_seed(value).map(|seed| setup.seed = seed),
        _ if is_state(text) => {
            // A state may have a line for each server.
            let whole = match &start {
                StartState::State(before) if !text.starts_with("S1") => format!("{before} / {text}"),
                _ => text.into(),
            };
            state(&whole).map(|servers| (setup.servers, *start) = (servers, StartState::State(whole)))
        }
        _ => match wavetank_console::read_command(text, Place::Console).ok()? {
            Command::Option(setting) => setting.apply(&mut setup.options),
            Command::Rule(rule, on) => {
                setup.rules_off = setup.rules_off.set(rule, on);
                Ok(())
            }
            _ => return None,
        },
    })
}

/// Whether a line sets what no command can change.
fn is_about_cluster(text: &str) -> bool {
    is_state(text) || matches!(text.split(' ').next(), Some("servers" | "seed"))
}

/// Returns what a line of the setup sets, such as `S1`, `seed` or `option loss`.
fn subject_of(text: &str) -> Vec<String> {
    let words = text.split([' ', ':', '=']).filter(|word| !word.is_empty());
    words.take(if is_about_cluster(text) { 1 } else { 2 }).map(String::from).collect()
}

fn is_state(line: &str) -> bool {
    line.strip_prefix('S').is_some_and(|rest| rest.starts_with(|digit: char| digit.is_ascii_digit()))
}

/// Whether a fenced block is a code sample to display. One whose name resembles a command block's, or that
/// holds only commands, is probably a typo instead.
fn is_code_sample(name: &str, lines: &[(usize, &str)]) -> bool {
    // A stored lesson may show a history such as “write x 1”, which was no command then.
    let is_history = |line: &str| {
        let word = line.split(' ').next().unwrap_or(line);
        wavetank_console::is_tool_word(word) && !EARLY_TOOL_COMMANDS.contains(&word)
    };
    let is_command = |line: &str| {
        is_early_command(line) && !is_history(line) || is_state(line) || line.starts_with("servers ")
    };
    let all_commands = lines
        .iter()
        .map(|(_, line)| uncapitalise_command(line.trim()))
        .all(|line| line.is_empty() || is_command(&line));
    name == "text" || nearest(name, BLOCKS.into_iter()).is_none() && !all_commands
}

/// Like the test in [`is_code_sample`], but it also knows comments and the lines that released lessons show as code.
fn has_only_commands(lines: &[(usize, &str)]) -> bool {
    let uncommented =
        lines.iter().map(|(_, line)| uncapitalise_command(line.split('#').next().unwrap_or(line).trim()));
    let mut lines = uncommented.filter(|line| !line.is_empty()).peekable();
    lines.peek().is_some() && lines.all(|line| is_about_cluster(&line) || is_early_command(&line))
}

fn state(text: &str) -> Result<u8, LocalizedText> {
    notation::parse(text).map(|states| states.len() as u8).map_err(|why| say!("lesson-no-state", why))
}

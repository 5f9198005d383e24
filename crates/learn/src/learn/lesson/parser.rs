//! Parses a lesson file, collecting all errors.

pub(super) mod experiments;
mod majorities;
mod presentation_directives;
mod questions;

use super::display_settings::{self, LessonImage, LessonPresentation, StepPresentation};
use super::experiment_step::ExperimentLessonStep;
use super::markdown_line_parser::{
    self, DIRECTIVES, DIRECTIVES_2, HEAD, HEAD_2, checkbox_item, fence_name, is_horizontal_rule,
    list_item_text, numbered_item, split_keyword,
};
use super::script::{LessonScript, ScriptCommand, goal_error};
use super::tools_for_actions::TOOLS;
use super::{
    AnswerChoice, ChoiceCorrectnessRule, FewestMoves, InlineSpan, LabelledGoal, Lesson, LessonError,
    LessonStartBlock, LessonStep, Paragraph, PredictionQuestion, inline_markup,
};
use crate::check::goal::Goal;
use crate::collections::sort_by_key;
use crate::console::{self, AssignmentKind, ConsoleCommand, OptionAssignment};
use crate::i18n::{LocalizedText, all, say};
use crate::raft::MAX_SERVERS;
use crate::sim::{Seed, Setup, notation};
use crate::spelling::nearest;
use crate::timeline::StartState;
use std::iter::Peekable;
use std::str::Lines;

/// The longest lesson, in bytes.
pub const TEXT_MAX: usize = 100_000;

/// The names of fenced blocks that hold commands.
const BLOCKS: [&str; 4] = ["start", "then", "solution", "wrong"];

/// Parses a lesson. `text.parse::<Lesson>()` does the same, with an error that works with `?`.
///
/// # Errors
/// All syntax errors, sorted by line.
pub fn parse(text: &str) -> Result<Lesson, Vec<LessonError>> {
    parse_presented(text).map(|(lesson, _)| lesson)
}

/// Parses a lesson and its presentation settings.
///
/// # Errors
/// All syntax errors, sorted by line.
pub fn parse_presented(text: &str) -> Result<(Lesson, LessonPresentation), Vec<LessonError>> {
    if text.len() > TEXT_MAX {
        let what = say!("lesson-too-long", bytes = text.len(), most = TEXT_MAX);
        return Err(vec![LessonError { line: 1, what }]);
    }
    let text = markdown_line_parser::normalised(text);
    // Earlier versions took “Goal: …” for prose. Their lessons still open, and `judge` points at such paragraphs.
    read(&text, true).or_else(|errors| read(&text, false).map_err(|_| errors))
}

fn read(text: &str, lenient: bool) -> Result<(Lesson, LessonPresentation), Vec<LessonError>> {
    let (lines, presentation) = (
        text.lines().peekable(),
        presentation_directives::is_declared(text).then(LessonPresentation::default),
    );
    let mut parser = LessonParser {
        lines,
        line: 0,
        errors: Vec::new(),
        lenient,
        presentation,
        shown: presentation_directives::initial_step_presentation(None),
        assignment: None,
        start: StartState::Empty,
        claims: Vec::new(),
        measured: ExperimentLessonStep::default(),
        colon_lines: Vec::new(),
    };

    let mut lesson = parser.lesson();
    sort_by_key(&mut parser.errors, |error| error.line);
    if !parser.errors.is_empty() {
        return Err(parser.errors);
    }

    let mut presentation = match parser.presentation {
        Some(read) => LessonPresentation { is_format_2: true, ..read },
        None => LessonPresentation::plain(&lesson),
    };
    presentation.colon_lines = parser.colon_lines;
    presentation.is_assignment = parser.assignment.is_some();
    let version = |with_key| display_settings::version(&lesson, &presentation, text, with_key);
    (presentation.version, presentation.students_version) = match parser.assignment {
        Some(named) => (named.clone(), named),
        None => (version(true), version(false)),
    };
    super::sites::update_links_throughout(&mut lesson, &mut presentation);
    Ok((lesson, presentation))
}

struct LessonParser<'a> {
    lines: Peekable<Lines<'a>>,
    /// The line that was read last, from 1.
    line: usize,
    errors: Vec<LessonError>,
    /// Whether to accept syntax that earlier versions read as prose: capitalised directives, and other
    /// bullets and separators.
    lenient: bool,
    /// In format 2: the steps so far, and the one that is being read.
    presentation: Option<LessonPresentation>,
    shown: StepPresentation,
    /// In the students' copy of a lesson: the version of that lesson.
    assignment: Option<String>,
    /// The state of the last `start` block.
    start: StartState,
    /// This step's `reachable` and `impossible` choices: each one's line, and whether it says `reachable`.
    claims: Vec<(usize, bool)>,
    /// The current step's lines about an experiment.
    measured: ExperimentLessonStep,
    colon_lines: Vec<(usize, String)>,
}

impl<'a> LessonParser<'a> {
    fn next(&mut self) -> Option<&'a str> {
        let line = self.lines.next()?;
        self.line += 1;
        Some(line.trim_end())
    }

    fn report(&mut self, line: usize, what: LocalizedText) {
        self.errors.push(LessonError { line, what });
    }

    /// Returns the value, or reports the error at the current line.
    fn ok_or_report<T>(&mut self, read: Result<T, LocalizedText>) -> Option<T> {
        read.map_err(|what| self.report(self.line, what)).ok()
    }

    fn lesson(&mut self) -> Lesson {
        let mut lesson =
            Lesson { title: String::new(), minutes: 0, source: String::new(), par: None, steps: Vec::new() };
        self.skip_empty_lines();
        match self.next().and_then(|line| line.trim_start().strip_prefix('#')) {
            Some(title) => lesson.title = title.trim_start_matches('#').trim().into(),
            None => self.report(1, say!("lesson-no-title")),
        }
        self.parse_header(&mut lesson);

        let mut step = LessonStep::begin(self.line + 1);
        while let Some(line) = self.next() {
            if line == "---" || self.lenient && is_horizontal_rule(line) {
                let next = LessonStep::begin(self.line + 1);
                self.end_step(std::mem::replace(&mut step, next), &mut lesson);
            } else {
                self.step_line(line, &mut step);
            }
        }
        self.end_step(step, &mut lesson);
        self.number_steps(&mut lesson);
        lesson
    }

    fn skip_empty_lines(&mut self) {
        while self.lines.peek().is_some_and(|line| line.trim().is_empty()) {
            self.next();
        }
    }

    /// Parses the header below the title. It ends at a blank line, unless another header keyword follows.
    fn parse_header(&mut self, lesson: &mut Lesson) {
        let mut minutes = false;
        while let Some(line) = self.next_of_head() {
            let (name, value) =
                split_keyword(line, self.head_words()).or(line.split_once(':')).unwrap_or((line, ""));
            let unit = ["minutes", "mins", "min"].iter().find_map(|unit| value.strip_suffix(unit));
            let (value, number) = (value.trim(), unit.unwrap_or(value).trim().parse::<u32>());
            match (name, number) {
                ("minutes", Ok(number @ 1..)) => (lesson.minutes, minutes) = (number, true),
                ("par", _) if let Ok(par @ FewestMoves { gestures: 1.., .. }) = value.parse() => {
                    lesson.par = Some(par)
                }
                ("assignment", _)
                    if value.len() == 8 && value.bytes().all(|byte| byte.is_ascii_hexdigit()) =>
                {
                    self.assignment = Some(value.into());
                }
                ("source", _) => lesson.source = value.into(),
                ("minutes" | "par", _) => {
                    self.report(self.line, say!("lesson-no-number", name, found = value))
                }
                _ if self.presentation.is_some() => self.head_of_format_2(name, value),
                _ => self.unknown("head", name, &HEAD_2[..4]),
            }
        }
        if !minutes {
            // In an empty file, the line number is still 0.
            self.report(self.line.max(1), say!("lesson-no-minutes"));
        }
    }

    fn head_words(&self) -> &'static [&'static str] {
        if self.presentation.is_some() { &HEAD_2 } else { &HEAD }
    }

    fn next_of_head(&mut self) -> Option<&'a str> {
        let mut filled = self.lines.clone().filter(|line| !line.trim().is_empty());
        if self.lenient && filled.next().is_some_and(|line| split_keyword(line, self.head_words()).is_some())
        {
            self.skip_empty_lines();
        }
        let more = self.lines.peek().is_some_and(|line| !line.trim().is_empty() && !is_horizontal_rule(line));
        more.then(|| self.next()).flatten()
    }

    fn unknown(&mut self, kind: &str, found: &str, known: &[&str]) {
        let kind = say!("lesson-kind", kind);
        let what = match nearest(found, known.iter().copied()) {
            Some(near) => say!("lesson-misspelled", kind, found, near),
            None => say!("lesson-unknown", kind, found, known = all(known.iter().copied())),
        };
        self.report(self.line, what);
    }

    /// Checks the finished step, and adds it to the lesson.
    fn end_step(&mut self, mut step: LessonStep, lesson: &mut Lesson) {
        self.end_majorities(&step);
        self.end_question(&mut step);
        self.end_measured(&step);
        self.end_in_format_2(&mut step);
        if step.prose.is_empty() {
            self.report(step.line, say!("lesson-empty-step"));
        }
        if !step.goals.is_empty() && step.solutions.is_empty() && self.assignment.is_none() {
            self.report(step.goals[0].line, say!("lesson-no-solution"));
        }
        lesson.steps.push(step);
    }

    fn step_line(&mut self, line: &'a str, step: &mut LessonStep) {
        if let Some(block) = fence_name(line).filter(|_| self.lenient || line.starts_with("```")) {
            return self.block(block, step);
        }

        let question = step.question.as_mut();
        let is_asking =
            self.assignment.is_none() && question.as_ref().is_some_and(|it| it.because.is_empty());
        let is_marked = |text: &&str| text.contains("::") || checkbox_item(text).is_some();
        let bullet = list_item_text(line)
            .filter(|text| is_asking || is_marked(text))
            .or(numbered_item(line).filter(is_marked));
        if let Some(choice) = bullet.filter(|_| self.lenient || line.starts_with("- ")) {
            let choice = self.choice(choice);
            return match (question, choice) {
                (Some(question), Some(choice)) => question.choices.push(choice),
                (None, _) => self.report(self.line, say!("lesson-choice-without-question")),
                _ => {}
            };
        }

        if let Some((question, reply)) = question.zip(line.trim_start().strip_prefix("> ")) {
            let reply = self.text(reply);
            return match question.choices.last_mut() {
                Some(choice) => choice.reply = Some(reply),
                None => self.report(self.line, say!("lesson-reply-without-choice")),
            };
        }

        match split_keyword(line, &DIRECTIVES).filter(|_| self.lenient).or(lower_case_keyword(line)) {
            Some((word, rest)) => self.directive(word, rest.trim(), step),
            None if line.trim().is_empty() => {}
            None => self.parse_paragraph(line, step),
        }
    }

    /// Parses a paragraph, up to a blank line. Each list item and heading is a paragraph of its own.
    fn parse_paragraph(&mut self, first: &str, step: &mut LessonStep) {
        if let Some((_, heading)) =
            first.split_once("# ").filter(|(marks, _)| marks.bytes().all(|mark| mark == b'#'))
        {
            return step.prose.push(vec![InlineSpan::Strong(heading.trim().into())]);
        }
        if let Some((words, address)) =
            markdown_line_parser::parse_image(first).filter(|_| self.presentation.is_some())
        {
            self.shown.pictures.push(LessonImage { paragraph: step.prose.len(), address: address.into() });
            return step.prose.push(vec![InlineSpan::Plain(words.into())]);
        }

        self.note_colon(first);
        let mut words = list_item_text(first)
            .map_or_else(|| first.trim_start_matches([' ', '>']).to_owned(), |item| format!("• {item}"));
        let is_numbered = numbered_item(first).is_some();
        // A line of a paragraph may well begin with the “8.” of “Figure 8.”
        let is_next_item =
            |line: &str| numbered_item(line).is_some() && (is_numbered || line.trim_start().starts_with('1'));
        while self.lines.peek().is_some_and(|line| continues_paragraph(line) && !is_next_item(line)) {
            let line = self.next().unwrap_or_default();
            self.note_colon(line);
            words.push(' ');
            words.push_str(line.trim());
        }

        let text = self.text(&words);
        step.prose.push(text);
    }

    fn note_colon(&mut self, line: &str) {
        self.colon_lines.extend(line.contains([':', '：']).then(|| (self.line, line.into())));
    }

    fn text(&mut self, text: &str) -> Paragraph {
        self.ok_or_report(inline_markup::parse_paragraph(text)).unwrap_or_default()
    }

    fn directive(&mut self, word: &str, rest: &'a str, step: &mut LessonStep) {
        match word {
            "tools" if self.presentation.is_some() => {
                self.shown.tools = (!rest.eq_ignore_ascii_case("all")).then(|| self.tools(rest));
            }
            "tools" => step.tools = Some(self.tools(rest)),
            "ask" => {
                let text = self.text(rest);
                if step.question.is_some() {
                    self.report(self.line, say!("lesson-second-question"));
                }
                let (line, because) = (self.line, Paragraph::new());
                step.question =
                    Some(PredictionQuestion { line, text, choices: Vec::new(), because, then: None });
            }
            "because" => {
                let because = self.text(rest);
                match &mut step.question {
                    Some(question) => question.because = because,
                    None => self.report(self.line, say!("lesson-reason-without-question")),
                }
            }
            _ if DIRECTIVES_2.contains(&word) && self.presentation.is_none() => {
                self.report(self.line, say!("lesson-needs-format", word));
            }
            "goal" | "kept" => {
                let part = match experiments::split_condition(rest).filter(|_| self.presentation.is_some()) {
                    // No run reaches this goal: only the experiment's results do.
                    Some((words, condition)) => {
                        self.measured.goals.push((self.line, condition.trim().into()));
                        self.labelled_goal(&format!("{words}:: leaders < 0"))
                    }
                    None => self.labelled_goal(rest),
                };
                step.goals.extend(part);
                self.shown.kept.push(word == "kept");
            }
            "show" | "focus" | "point" | "values" | "do" | "slider" | "inserted" => {
                self.directive_of_format_2(word, rest)
            }
            "select" | "number" | "points" | "order" => self.about_answer(word, rest, step),
            "wrong" => step.wrong.extend(self.labelled_goal(rest)),
            "hint" if rest.eq_ignore_ascii_case("search") => step.searchable = true,
            "hint" => {
                let hint = self.text(rest);
                step.hints.push(hint);
            }
            "otherwise" => step.otherwise = Some(self.text(rest)),
            _ => self.unknown("directive", word, &[DIRECTIVES.as_slice(), &DIRECTIVES_2].concat()),
        }
    }

    fn tools(&mut self, rest: &str) -> Vec<String> {
        let spelled = |name: &str| {
            TOOLS
                .iter()
                .find(|(act, _)| act.eq_ignore_ascii_case(name))
                .map_or(name, |(act, _)| *act)
                .to_owned()
        };
        let names: Vec<String> = rest.split(',').map(str::trim).map(spelled).collect();
        for name in &names {
            if !TOOLS.iter().any(|(act, _)| act == name) {
                let known: Vec<&str> = TOOLS.iter().map(|(act, _)| *act).collect();
                self.unknown("tool", name, &known);
            }
        }
        names
    }

    /// Parses `text :: condition`.
    fn labelled_goal(&mut self, rest: &str) -> Option<LabelledGoal> {
        let Some((text, goal)) = rest.rsplit_once("::") else {
            self.report(self.line, say!("lesson-no-condition"));
            return None;
        };
        let goal = self.goal(goal)?;
        Some(LabelledGoal { line: self.line, text: self.text(text), goal })
    }

    fn goal(&mut self, text: &str) -> Option<Goal> {
        self.ok_or_report(text.trim().parse::<Goal>().map_err(|why| goal_error(&why)))
    }

    fn choice(&mut self, rest: &str) -> Option<AnswerChoice> {
        let measured = self.take_measured_answer(rest);
        let rest = measured.unwrap_or(rest);
        let (text, right) = match (checkbox_item(rest), rest.rsplit_once("::")) {
            (Some((text, right)), _) => (text, ChoiceCorrectnessRule::Stated(right)),
            (None, _) if measured.is_some() => {
                self.report(self.line, say!("measure-needs-mark"));
                (rest, ChoiceCorrectnessRule::Stated(false))
            }
            (None, Some((text, claim))) if ["reachable", "impossible"].contains(&claim.trim()) => {
                self.claims.push((self.line, claim.trim() == "reachable"));
                (text, ChoiceCorrectnessRule::Stated(false))
            }
            (None, Some((text, goal))) => (text, ChoiceCorrectnessRule::If(self.goal(goal)?)),
            (None, None) => {
                self.report(self.line, say!("lesson-undecided-choice"));
                return None;
            }
        };
        Some(AnswerChoice { line: self.line, text: self.text(text), right, reply: None })
    }

    // Commands.

    fn block(&mut self, name: &str, step: &mut LessonStep) {
        let begin = self.line;
        let mut lines = Vec::new();
        loop {
            match self.next() {
                None => return self.report(begin, say!("lesson-open-block")),
                Some(line) if fence_name(line) == Some("") => break,
                Some(line) => lines.push((self.line, line)),
            }
        }

        let name = name.to_lowercase();
        if self.presentation.is_some() && self.take_measured_block(&name, begin, &lines, step) {
            return;
        }
        let plays = name == "play" && self.presentation.is_some();
        let is_drawing = majorities::is_block(&name, &lines);
        if !plays && !is_drawing && is_code_sample(&name, &lines) {
            let code: Vec<&str> = lines.iter().map(|(_, line)| *line).collect();
            return step.prose.push(vec![InlineSpan::Code(code.join("\n") + "\n")]);
        }

        let commands: Vec<(usize, String)> =
            lines.iter().map(|(number, line)| (*number, uncapitalise_command(line))).collect();
        let lines = commands.iter().map(|(number, line)| (*number, line.as_str()));
        let (name, lines): (&str, Vec<_>) =
            (&name, lines.filter(|(_, line)| !line.is_empty() && !line.starts_with('#')).collect());
        if is_drawing {
            return self.parse_majorities(begin, lines);
        }
        if name == "start" {
            step.opening = Some(self.parse_start_block(begin, lines));
            return;
        }

        let script = self.script(begin, &lines);
        match (name, &mut step.question) {
            ("then", Some(question)) => question.then = Some(script),
            ("then", None) => self.report(begin, say!("lesson-event-without-question")),
            _ if plays => {
                self.shown.plays = true;
                step.solutions.push(script);
            }
            ("solution", _) => step.solutions.push(script),
            ("wrong", _) => step.wrong_ways.push(script),
            _ => {
                let end = std::mem::replace(&mut self.line, begin);
                self.unknown("block", name, &BLOCKS);
                self.line = end;
            }
        }
    }

    fn script(&mut self, line: usize, lines: &[(usize, &str)]) -> LessonScript {
        let mut moves = Vec::new();
        for (line, text) in lines {
            match ScriptCommand::parse(text) {
                Ok(one) => moves.push((*line, one)),
                Err(what) => self.report(*line, what),
            }
        }
        LessonScript { line, moves }
    }

    /// Parses a `start` block. Lines that set the setup or state apply first, and the others become commands.
    fn parse_start_block(&mut self, begin: usize, lines: Vec<(usize, &str)>) -> LessonStartBlock {
        let (mut setup, mut start, mut rest) = (Setup::new(5, 1), StartState::Empty, Vec::new());
        for (line, text) in lines {
            let (word, value) = text.split_once(' ').unwrap_or((text, ""));
            let set = match word {
                "servers" => count(value).map(|servers| setup.servers = servers),
                "seed" => seed(value).map(|seed| setup.seed = seed),
                _ if is_state(text) => {
                    // A state may have a line for each server.
                    let whole = match &start {
                        StartState::State(before) if !text.starts_with("S1") => format!("{before} / {text}"),
                        _ => text.into(),
                    };
                    state(&whole).map(|servers| (setup.servers, start) = (servers, StartState::State(whole)))
                }
                _ => match console::parse(text) {
                    Ok(ConsoleCommand::Set(OptionAssignment(AssignmentKind::Run(setting)))) => {
                        setting.apply(&mut setup.options)
                    }
                    Ok(ConsoleCommand::Rule(rule, on)) => {
                        setup.rules_off = setup.rules_off.set(rule, on);
                        Ok(())
                    }
                    _ => {
                        rest.push((line, text));
                        Ok(())
                    }
                },
            };
            if let Err(what) = set {
                self.report(line, what);
            }
        }
        LessonStartBlock { line: begin, setup, start, script: self.script(begin, &rest) }
    }
}

impl LessonStep {
    pub(super) fn begin(line: usize) -> LessonStep {
        LessonStep {
            line,
            prose: Vec::new(),
            opening: None,
            tools: None,
            searchable: false,
            missing: Vec::new(),
            question: None,
            goals: Vec::new(),
            hints: Vec::new(),
            wrong: Vec::new(),
            otherwise: None,
            solutions: Vec::new(),
            wrong_ways: Vec::new(),
        }
    }
}

/// Whether a line belongs to the paragraph above it.
pub(super) fn continues_paragraph(line: &str) -> bool {
    let begins = fence_name(line).or(list_item_text(line)).is_some()
        || line.trim_start().starts_with("> ")
        || line.starts_with('#');
    !begins
        && !is_directive(line)
        && markdown_line_parser::parse_image(line).is_none()
        && !line.trim().is_empty()
        && !is_horizontal_rule(line)
}

pub(super) fn is_directive(line: &str) -> bool {
    split_keyword(line, &DIRECTIVES).or(lower_case_keyword(line)).is_some()
}

/// Splits off a lowercase word before a colon, even an unknown one. Prose would begin with a capital.
fn lower_case_keyword(line: &str) -> Option<(&str, &str)> {
    line.split_once(": ")
        .filter(|(word, _)| !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_lowercase()))
}

fn is_state(line: &str) -> bool {
    line.strip_prefix('S').is_some_and(|rest| rest.starts_with(|digit: char| digit.is_ascii_digit()))
}

/// A line of a block, without the capital that a word processor gives it.
fn uncapitalise_command(line: &str) -> String {
    let line = line.trim();
    let (word, rest) = line.split_at(line.find(' ').unwrap_or(line.len()));
    if word.bytes().all(|byte| byte.is_ascii_alphabetic()) { word.to_lowercase() + rest } else { line.into() }
}

/// Whether a fenced block is a code sample to display. One whose name resembles a command block's, or that
/// holds only commands, is probably a typo instead.
fn is_code_sample(name: &str, lines: &[(usize, &str)]) -> bool {
    let is_command =
        |line: &str| is_state(line) || line.starts_with("servers ") || ScriptCommand::parse(line).is_ok();
    let all_commands = lines
        .iter()
        .map(|(_, line)| uncapitalise_command(line))
        .all(|line| line.is_empty() || is_command(&line));
    name == "text" || nearest(name, BLOCKS.into_iter()).is_none() && !all_commands
}

fn count(text: &str) -> Result<u8, LocalizedText> {
    let count = text.trim().parse().ok().filter(|count| (1..=MAX_SERVERS).contains(count));
    count.ok_or_else(|| say!("lesson-no-count", most = u64::from(MAX_SERVERS), found = text))
}

fn seed(text: &str) -> Result<Seed, LocalizedText> {
    text.trim().parse().map(Seed).map_err(|_| say!("lesson-no-number", name = "seed", found = text))
}

fn state(text: &str) -> Result<u8, LocalizedText> {
    notation::parse(text).map(|states| states.len() as u8).map_err(|why| say!("lesson-no-state", why))
}

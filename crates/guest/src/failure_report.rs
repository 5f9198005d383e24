//! The report of a failed test: the verdict, a transcript of the steps that show it, and a recording for the
//! page.

use crate::explain::action_message;
use crate::failure_diagram::{self, FailureDiagramRow};
use crate::guest_host::GuestHost;
use crate::i18n::{DefaultNameSpelling, LocalizedTextArgument, NameSpellingStyle, all};
use crate::judge::GuestTestFinding;
use crate::server_step_record::{GuestHandshake, GuestInput};
use crate::sim::{Action, EventId};
use crate::stages_and_checks::{FindingSeverity, JudgeCheck};
use crate::test_cluster_run::GuestTestRun;
use crate::timeline::{CAPTION_MAX, Caption, RunDocument, TimedAction};
use crate::transcript_text;
use crate::verdict_text::{in_braces, say};
use serde::{Deserialize, Serialize};

/// How many of its last steps the report of a timed run lists.
pub const STEPS_SHOWN: usize = 4;
const FAULTS_SHOWN: usize = 12;

/// The description of one problem in a server under test, formatted for its author.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct FindingDescription {
    /// Error, stall or note.
    pub kind: FindingSeverity,
    /// The name of the check.
    pub check: String,
    /// What happened, with the values that were compared.
    pub sentence: String,
    /// The source of the broken rule, such as a part of Figure 2.
    pub source: String,
    /// The mistake's possible consequence.
    pub cost: String,
}

/// A failed test: the verdict, and the run that demonstrates it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct GuestTestFailure {
    /// The description of the problem.
    #[serde(flatten)]
    pub verdict: FindingDescription,
    /// The name of the test that failed.
    pub test: String,
    /// How many inputs the server under test got, not counting starts.
    pub inputs: usize,
    /// The last faults that were injected into the run.
    pub faults: Vec<String>,
    /// The last steps of the server under test.
    pub script: Vec<FailureTranscriptStep>,
    /// The recorded run. It includes the tested server's outputs, so it replays without that server's code.
    #[serde(skip)]
    pub run: Option<RunDocument>,
    /// The broken rule, in one sentence.
    #[serde(skip)]
    pub(crate) rule: String,
    #[serde(skip)]
    pub(crate) check: Option<JudgeCheck>,
    /// The line at which a handler failed.
    #[serde(skip)]
    pub(crate) line: Option<u64>,
    #[serde(skip)]
    pub(crate) picture: Vec<FailureDiagramRow>,
}

/// One step in the transcript of a failed test: the server's input, its printed output, and what it did.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct FailureTranscriptStep {
    pub input: String,
    pub printed: String,
    pub outcome: Vec<String>,
}

impl FindingDescription {
    pub(crate) fn of(finding: &GuestTestFinding) -> FindingDescription {
        FindingDescription::with_names(finding, &DefaultNameSpelling)
    }

    pub(crate) fn with_names(
        finding: &GuestTestFinding,
        names: &dyn NameSpellingStyle,
    ) -> FindingDescription {
        let (kind, check, stop) = (finding.kind, finding.check, say!("full-stop").to_string());
        let sentence = finding.sentence.format_with(names);
        let sentence = sentence.trim_end_matches('.').trim_end_matches(&stop);
        let sentence = if sentence.ends_with(['\n', '?']) {
            sentence.trim_end().into()
        } else {
            format!("{sentence}{stop}")
        };

        FindingDescription {
            kind,
            check: check.name(),
            sentence,
            source: check.source().into(),
            cost: finding.cost().describe().into(),
        }
    }
}

/// Counts the inputs that the servers under test got, except for starts.
pub fn count_inputs(trial: &GuestTestRun) -> usize {
    trial.host().exchanges.iter().filter(|turn| !matches!(turn.input, GuestInput::Start)).count()
}

pub fn with_timestamp(at_us: u64, what: impl Into<LocalizedTextArgument>) -> LocalizedTextArgument {
    say!("verdict-at", ms = at_us / 1000, what = what.into()).into()
}

impl GuestTestFailure {
    pub(crate) fn without_run(finding: &GuestTestFinding) -> GuestTestFailure {
        GuestTestFailure {
            verdict: FindingDescription::of(finding),
            test: String::new(),
            inputs: 0,
            faults: Vec::new(),
            script: Vec::new(),
            run: None,
            rule: finding.check.rule().into(),
            check: Some(finding.check),
            line: None,
            picture: Vec::new(),
        }
    }

    pub(crate) fn of(trial: &GuestTestRun, finding: &GuestTestFinding, test: String) -> GuestTestFailure {
        let (mut verdict, is_timed) = (FindingDescription::of(finding), !trial.world.is_manual());
        let GuestHandshake { naming, hint, .. } = trial.host().hello.clone();
        // Omit the hint about a misspelt field if the exception's text already has one.
        let hint = hint.filter(|_| !verdict.sentence.contains("Did you mean"));
        verdict.sentence.extend(hint.map(|hint| format!(" {hint}")));

        let mut turns = trial.host().exchanges.clone();
        if is_timed {
            turns.retain(|turn| finding.server.is_none_or(|server| turn.server == server));
            turns.drain(..turns.len().saturating_sub(STEPS_SHOWN));
        }

        let mut script = Vec::new();
        for (nth, turn) in turns.iter().enumerate() {
            let mut input = LocalizedTextArgument::from(transcript_text::describe_input(
                turn.server,
                &turn.input,
                naming,
            ));
            if is_timed {
                input = with_timestamp(turn.at_us, input);
            } else if nth > 0 && matches!(turn.input, GuestInput::Start) {
                input = say!("verdict-input-restart", server = turn.server).into();
            }
            let outcome =
                turn.step.iter().flat_map(|step| transcript_text::describe_outcome(step, nth == 0, naming));
            script.push(FailureTranscriptStep {
                input: input.format_with(&naming),
                printed: turn.printed.clone(),
                outcome: outcome.map(|line| line.format_with(&naming)).collect(),
            });
        }

        let run = captioned_document(trial, &verdict, turns.iter().map(|turn| turn.event).zip(&script));
        let faults = if is_timed { describe_faults(trial, &naming, |_| true) } else { Vec::new() };
        GuestTestFailure {
            verdict,
            test,
            inputs: count_inputs(trial),
            faults,
            script,
            run,
            rule: finding.check.rule().format_with(&naming),
            check: Some(finding.check),
            line: turns.last().and_then(|turn| turn.line),
            picture: failure_diagram::build_rows(trial, finding),
        }
    }

    /// Formats the verdict and the transcript for a terminal.
    #[must_use]
    pub fn to_terminal_text(&self) -> String {
        let FindingDescription { sentence, source, check, cost, .. } = &self.verdict;
        let mut text = format!("{sentence}\n\n  Rule: {source} ({check})\n  Cost: {cost}\n");
        if self.script.is_empty() {
            return text;
        }

        text += &format!("\nFound in {}.", self.test);
        if !self.faults.is_empty() {
            text += &format!(" What happened to the cluster:\n  {}\n", self.faults.join("\n  "));
        } else {
            text.push(' ');
        }
        text += &match self.inputs {
            0 => "The start shows it:\n".into(),
            1 => "One input shows it:\n".into(),
            inputs if inputs < self.script.len() => format!("{inputs} inputs show it:\n"),
            inputs => format!("The last steps, of {inputs} in the run:\n"),
        };

        for FailureTranscriptStep { input, printed, outcome } in &self.script {
            text += &format!("  {input}\n");
            text.extend(printed.lines().map(|line| format!("      | {line}\n")));
            text.extend(outcome.iter().map(|line| format!("      {line}\n")));
        }
        text + "A log is shown by the terms of its entries.\n"
    }
}

/// Describes the last actions of a run that `is_shown` accepts, one per line.
pub fn describe_faults<H: GuestHost>(
    trial: &GuestTestRun<H>,
    names: &dyn NameSpellingStyle,
    is_shown: impl Fn(&Action) -> bool,
) -> Vec<String> {
    let starts = trial.world.guest_ids().len() as usize;
    let is_fault = |it: &&TimedAction| {
        !matches!(it.action, Action::SetOptions { .. } | Action::Workload(_)) && is_shown(&it.action)
    };
    let line =
        |it: &TimedAction| with_timestamp(it.when.at_us, describe_action(&it.action)).format_with(names);

    let mut lines: Vec<String> = trial.actions.iter().skip(starts).filter(is_fault).map(line).collect();
    let hidden = lines.len().saturating_sub(FAULTS_SHOWN);
    if hidden > 0 {
        lines.splice(..hidden, [say!("verdict-faults-earlier", hidden).into()]);
    }
    lines
}

fn describe_action(action: &Action) -> LocalizedTextArgument {
    match action {
        Action::Propose { server, .. } => say!("verdict-fault-command", server = *server).into(),
        // Each server has to be an argument of its own, so that the Go lab can number it from 0.
        Action::Partition { groups } => {
            let groups =
                all(groups.iter().map(|group| in_braces(group.iter().map(LocalizedTextArgument::from))));
            say!("deed-partition", by = "ask", groups).into()
        }
        action => action_message(action).into(),
    }
}

/// Returns the run as a document for the page, with the transcript's steps and the verdict as captions.
pub fn captioned_document<'a, H: GuestHost>(
    trial: &GuestTestRun<H>,
    verdict: &FindingDescription,
    steps: impl Iterator<Item = (EventId, &'a FailureTranscriptStep)>,
) -> Option<RunDocument> {
    let caption = |until, text: String| Caption { until, text: text.chars().take(CAPTION_MAX).collect() };
    let step =
        |(event, FailureTranscriptStep { input, printed, outcome }): (EventId, &FailureTranscriptStep)| {
            let text = say!("verdict-caption-input", input = input.as_str()).to_string();
            let text = outcome.iter().fold(text, |before, line| {
                say!("verdict-caption-outcome", before, line = line.as_str()).into()
            });
            let text = printed
                .lines()
                .fold(text, |before, line| say!("verdict-caption-printed", before, line).into());
            caption(event.0 + 1, text)
        };

    let FindingDescription { sentence, source, cost, check, .. } = verdict.clone();
    let mut captions: Vec<Caption> = steps.map(step).collect();
    // The page steps by events, so the verdict shares its caption with a step of the last event.
    let end = trial.world.events();
    let last_step = captions.pop_if(|last| last.until == end).map(|last| last.text).unwrap_or_default();
    let text = say!("verdict-caption-end", sentence, source, cost, last_step).to_string();
    captions.push(caption(end, text.trim_end().into()));

    let mut document = RunDocument::with_digests(&trial.recording()).ok()?;
    document.name = say!("verdict-run-name", check).into();
    let branch = document.branches.first_mut()?;
    (branch.name, branch.captions) = (document.name.clone(), captions);
    Some(document)
}

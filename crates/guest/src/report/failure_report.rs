//! The report of a failed test: the verdict, a transcript of the steps that show it, and a recording for the
//! page.

use super::deciding_step::find_deciding_step;
use super::print_samples::describe_top_level;
use super::transcript::{describe_faults, describe_step, find_last_prints, find_last_steps, write_whole_run};
use crate::cluster::guest_host::GuestHost;
use crate::cluster::test_cluster_run::GuestTestRun;
use crate::judge::GuestTestFinding;
use crate::program::connection::GuestConnection;
use crate::protocol::server_step_record::{GuestHandshake, GuestInput};
use crate::replay::line_trace::{LineFact, write_marks};
use crate::replay::step_replay::{InputLog, ShownStep, StepLines};
use crate::stages_and_checks::{CheckSubject, FindingSeverity, JudgeCheck, LineFocus};
use crate::transcript_step::FailureTranscriptStep;
use crate::verdict_text::say;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use wavetank_base::i18n::{DefaultNameSpelling, NameSpellingStyle};
use wavetank_explain::sentences::CaptionText;
use wavetank_sim::EventId;
use wavetank_timeline::{Caption, RunDocument};

/// Is told of an error as soon as a test finds it, with the test's name. Any thread may call it, so the order
/// varies, and the final verdict may be about another error.
pub type FindingListener<'a> = &'a (dyn Fn(&str, &FindingDescription) + Sync);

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
    /// The steps of the server at fault up to the deciding one, and the last in which any server printed.
    pub script: Vec<FailureTranscriptStep>,
    /// More facts about the run, which need not be the failure's cause.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub remarks: Vec<String>,
    /// The lines that touched the check's subject in the deciding step.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub line_fact: Option<LineFact>,
    /// All faults and steps of the run, as text.
    #[serde(skip)]
    pub whole_run: String,
    /// The recorded run. It includes the tested server's outputs, so it replays without that server's code.
    #[serde(skip)]
    pub run: Option<RunDocument>,
    /// The verdict's sentence as the page shows it.
    #[serde(skip)]
    pub(crate) caption: CaptionText,
    /// The broken rule, in one sentence.
    #[serde(skip)]
    pub(crate) rule: String,
    #[serde(skip)]
    pub(crate) check: Option<JudgeCheck>,
    /// The line at which a handler failed.
    #[serde(skip)]
    pub(crate) line: Option<u64>,
    /// The steps at the end of `script`, with their lines once they are traced.
    #[serde(skip)]
    pub steps: Vec<ShownStep>,
    /// The index of the deciding step in `steps`.
    #[serde(skip)]
    pub deciding: Option<usize>,
    /// Whether that step came before the one in which the problem showed.
    #[serde(skip)]
    pub(crate) is_decided_earlier: bool,
    #[serde(skip)]
    pub(crate) focus: LineFocus,
    /// The run's inputs, until the steps are traced.
    #[serde(skip)]
    pub(crate) inputs_to_trace: InputLog,
}

impl FindingDescription {
    pub(crate) fn of(finding: &GuestTestFinding) -> FindingDescription {
        FindingDescription::with_names(finding, &finding.naming)
    }

    pub(crate) fn with_names(
        finding: &GuestTestFinding,
        names: &dyn NameSpellingStyle,
    ) -> FindingDescription {
        let (kind, check, stop) = (finding.kind, finding.check, say!("full-stop").to_string());
        let error = finding.error.as_ref().map(|error| format!("{error} ")).unwrap_or_default();
        let sentence = error + &finding.sentence.format_with(names);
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
            source: finding.source().into(),
            cost: finding.cost().describe().into(),
        }
    }
}

/// A verdict as the page shows it.
pub(crate) struct PageVerdict<'a> {
    pub(crate) caption: CaptionText,
    pub(crate) cost: String,
    /// How the steps before the verdict spell names.
    names: &'a dyn NameSpellingStyle,
}

impl<'a> PageVerdict<'a> {
    pub(crate) fn of(finding: &GuestTestFinding, names: &'a dyn NameSpellingStyle) -> PageVerdict<'a> {
        let mut caption = CaptionText::of_spelled(&finding.sentence, &finding.naming);
        if let Some(error) = &finding.error {
            caption = CaptionText::of_parts([error.clone(), caption.headline, caption.detail]);
        }
        PageVerdict { caption: caption.break_headline(), cost: finding.cost().describe().into(), names }
    }
}

/// Counts the inputs that the servers under test got, except for starts.
pub fn count_inputs(trial: &GuestTestRun) -> usize {
    trial.host().steps.active.iter().filter(|turn| !matches!(turn.input, GuestInput::Start)).count()
}

impl GuestTestFailure {
    pub(crate) fn without_run(finding: &GuestTestFinding) -> GuestTestFailure {
        GuestTestFailure {
            verdict: FindingDescription::of(finding),
            test: String::new(),
            inputs: 0,
            faults: Vec::new(),
            script: Vec::new(),
            remarks: Vec::new(),
            whole_run: String::new(),
            run: None,
            caption: PageVerdict::of(finding, &DefaultNameSpelling).caption,
            rule: finding.check.rule().into(),
            check: Some(finding.check),
            line: None,
            line_fact: None,
            steps: Vec::new(),
            deciding: None,
            is_decided_earlier: false,
            focus: finding.focus(),
            inputs_to_trace: InputLog::default(),
        }
    }

    /// Writes the report of a run of any kind of server. It shows the steps at the positions `shown`, and the
    /// last ones that printed.
    pub(crate) fn with_steps<H: GuestHost>(
        trial: &GuestTestRun<H>,
        finding: &GuestTestFinding,
        mut shown: BTreeSet<usize>,
        (verdict, names): (FindingDescription, &dyn NameSpellingStyle),
        page: PageVerdict,
    ) -> GuestTestFailure {
        let steps = trial.host().list_steps();
        shown.extend(find_last_prints(&steps));
        let describe = |names: &dyn NameSpellingStyle| -> Vec<FailureTranscriptStep> {
            shown.iter().map(|nth| describe_step(trial, *nth, Some(nth) == shown.first(), names)).collect()
        };

        let events = shown.iter().map(|nth| steps[*nth].event);
        GuestTestFailure {
            inputs: steps.iter().filter(|step| !step.is_idle).count(),
            faults: describe_faults(trial, names),
            script: describe(names),
            whole_run: write_whole_run(trial, names),
            run: captioned_document(trial, &verdict, &page, events.zip(&describe(page.names))),
            verdict,
            caption: page.caption,
            rule: finding.check.rule().format_with(names),
            ..GuestTestFailure::without_run(finding)
        }
    }

    /// Writes the report of a run of a program that speaks the guest protocol.
    pub(crate) fn of(trial: &GuestTestRun, finding: &GuestTestFinding, test: String) -> GuestTestFailure {
        let mut verdict = FindingDescription::of(finding);
        let GuestHandshake { naming, hint, printed, printed_with_stderr, .. } = trial.host().hello.clone();
        // Omit the hint about a misspelt field if the exception's text already has one.
        let hint = hint.filter(|_| !verdict.sentence.contains("Did you mean"));
        let mut remarks = hint.map(|hint| format!(" {hint}")).unwrap_or_default();
        remarks.extend(trial.host().find_protocol_slips(finding).iter().map(|slip| format!("\n{slip}")));
        verdict.sentence += &remarks;
        let mut page = PageVerdict::of(finding, &naming);
        page.caption.detail += &remarks;

        let earlier = find_earlier_step(trial, finding);
        let summaries = trial.host().list_steps();
        let mut shown = match earlier {
            _ if trial.world.is_manual() => trial.host().steps.active_positions().collect(),
            Some((nth, _)) => find_last_steps(&summaries, Some(summaries[nth].server), summaries[nth].event),
            None => find_last_steps(&summaries, finding.server, EventId(trial.world.events())),
        };
        let deciding = earlier.map(|(nth, _)| nth).or(shown.last().copied());
        let turn = deciding.map(|nth| trial.host().steps.get(nth).clone());
        let (line, trace) = turn.map(|turn| (turn.line, turn.trace)).unwrap_or_default();

        let mut focus = earlier.map_or(finding.focus(), |(_, focus)| focus);
        // A server that polls a deadline restarts it in a field of its own.
        if trial.timing().polls && focus == LineFocus::Subjects(&[CheckSubject::ElectionTimer]) {
            focus = LineFocus::default();
        }

        shown.extend(find_last_prints(&summaries));
        let steps = {
            let host = trial.host();
            shown.iter().map(|nth| host.show_step(host.steps.get(*nth))).collect()
        };
        let inputs_to_trace = trial.host().inputs.clone();
        let mut failure = GuestTestFailure {
            test,
            inputs: count_inputs(trial),
            line,
            steps,
            deciding: shown.iter().position(|nth| Some(*nth) == deciding),
            is_decided_earlier: earlier.is_some(),
            focus,
            inputs_to_trace,
            ..GuestTestFailure::with_steps(trial, finding, shown, (verdict, &naming), page)
        };

        if let Some(top_level) = describe_top_level(printed_with_stderr) {
            failure.whole_run.insert_str(0, &top_level.to_text());
        }
        if let Some(top_level) = describe_top_level(printed) {
            failure.script.insert(0, top_level);
        }
        if !trace.is_empty() {
            failure.whole_run += &format!("\n{trace}\n");
            failure.remarks.push(trace);
        }
        failure
    }

    /// Adds the lines that ran in the steps that are shown. The program must be the one that failed.
    pub(crate) fn trace(&mut self, guest: &mut GuestConnection) {
        let deciding = self.deciding.and_then(|at| self.steps[at].logged);
        let others = match self.focus {
            LineFocus::Effect(_) => LineFocus::default(),
            focus => focus,
        };
        let focus = |logged| if Some(logged) == deciding { self.focus } else { others };
        std::mem::take(&mut self.inputs_to_trace).trace(guest, &mut self.steps, &focus);
        if let Some(StepLines::Ran(_, fact)) = self.deciding.map(|at| &self.steps[at].lines) {
            self.line_fact.clone_from(fact);
        }
    }

    /// Whether the report has steps that [`Self::trace`] could add to.
    pub(crate) fn can_be_traced(&self) -> bool {
        self.steps.iter().any(|step| step.logged.is_some())
    }

    /// Returns the transcript, in which the deciding step ends with its lines and what each of them did.
    pub(crate) fn script_with_lines(&self) -> Vec<FailureTranscriptStep> {
        let mut script = self.script.clone();
        if let Some(at) = self.deciding {
            let told = &mut script[self.script.len() - self.steps.len() + at];
            match &self.steps[at].lines {
                StepLines::Ran(marks, _) => told.outcome.extend(write_marks(marks)),
                StepLines::Differs => told.outcome.push(say!("verdict-step-differs").into()),
                StepLines::Unknown => {}
            }
        }
        script
    }

    /// Formats the verdict and the transcript for a terminal.
    #[must_use]
    pub fn to_terminal_text(&self) -> String {
        let FindingDescription { sentence, source, check, cost, .. } = &self.verdict;
        let mut text = format!("{sentence}\n\n  Rule: {source} ({check})\n  Cost: {cost}\n");
        if let Some(fact @ LineFact { text: said, file, lines, .. }) = &self.line_fact {
            let place = lines.last().map(|line| format!(" ({file}:{line})")).unwrap_or_default();
            let callers = fact.describe_callers().map(|it| format!(" {it}")).unwrap_or_default();
            text += &format!("  Deciding step: {said}{place}{callers}\n");
        }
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
            0 => "It happens when the server starts:\n".into(),
            1 => "One input is enough to show it:\n".into(),
            inputs if inputs < self.script.len() => format!("{inputs} inputs are enough to show it:\n"),
            inputs => format!("The run has {inputs} inputs. These steps lead up to the deciding step:\n"),
        };

        text.extend(self.script_with_lines().iter().map(FailureTranscriptStep::to_text));
        text += "Each log is shown as a list of its entries' terms.\n";
        text.extend(self.remarks.iter().map(|remark| format!("\n{remark}\n")));
        text
    }
}

/// Returns the position of the deciding step among the kept ones, unless it is simply the server's last.
fn find_earlier_step(trial: &GuestTestRun, finding: &GuestTestFinding) -> Option<(usize, LineFocus)> {
    let host = trial.host();
    let (step, focus) = find_deciding_step(&host.steps.decoded(), finding, trial.world.servers().len())?;
    let position =
        host.steps.iter().position(|turn| turn.step.as_ref().is_some_and(|it| std::ptr::eq(it, step)));
    Some((position?, focus))
}

/// Returns the run as a document for the page, with the transcript's steps and the verdict as captions.
fn captioned_document<'a, H: GuestHost>(
    trial: &GuestTestRun<H>,
    verdict: &FindingDescription,
    page: &PageVerdict,
    steps: impl Iterator<Item = (EventId, &'a FailureTranscriptStep)>,
) -> Option<RunDocument> {
    let end = trial.world.events();
    let step =
        |(event, FailureTranscriptStep { input, printed, outcome }): (EventId, &FailureTranscriptStep)| {
            // The verdict says what the last step did. Both would leave a phone no room for the picture.
            let outcome = if event.0 + 1 == end { &[][..] } else { outcome };
            let text = outcome.iter().fold(String::new(), |before, line| {
                say!("verdict-caption-outcome", before, line = line.as_str()).into()
            });
            let text = printed
                .lines()
                .fold(text, |before, line| say!("verdict-caption-printed", before, line).into());
            CaptionText::new(input, text.trim_start()).until(event.0 + 1)
        };

    let FindingDescription { source, check, .. } = verdict.clone();
    let mut captions: Vec<Caption> = steps.map(step).collect();
    // An event may have two steps, but only one caption.
    captions.dedup_by(|later, earlier| {
        let is_same_event = later.until == earlier.until;
        if is_same_event {
            std::mem::swap(later, earlier);
        }
        is_same_event
    });
    // The page steps by events, so the verdict shares its caption with a step of the last event.
    let last_step = captions
        .pop_if(|last| last.until == end)
        .map(|last| format!("{} {}", last.headline, last.detail))
        .unwrap_or_default();
    let CaptionText { headline, detail } = page.caption.clone();
    let detail =
        say!("verdict-caption-end", detail, source, cost = page.cost.as_str(), last_step).to_string();
    captions.push(CaptionText { headline, detail: detail.trim().replace('\n', " ") }.until(end));

    let mut document = RunDocument::with_digests(&trial.recording()).ok()?;
    document.name = say!("verdict-run-name", check).into();
    let branch = document.branches.first_mut()?;
    (branch.name, branch.captions) = (document.name.clone(), captions);
    Some(document)
}

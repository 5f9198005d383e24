//! Prepares an imported log for display: its key events as steps, each with the servers' states. The view's
//! size is bounded, however long the log is.

use super::cluster_log::{
    ImportedClusterLog, ImportedEntryKind, ImportedFile, ImportedLogFormat, LogFactKind, ServerIndex, place,
};
use super::diagram::{ImportedDiagramEvent, diagram};
use super::goal_search::find_goal;
use super::key_events::{first_and_last_key_events, notes};
use super::property_checks::{ImportedLogCheckResult, LogPropertyVerdict, judge};
use super::server_state_reconstruction::{ClusterLogReplay, ImportedServerState, ServerStateField};
use serde::{Deserialize, Serialize};
use wavetank_base::collections;
use wavetank_base::i18n::{LocalizedText, all, say};
use wavetank_base::spelling::printable;
use wavetank_check::goal::Goal;
use wavetank_raft::{MAX_SERVERS, ServerId};

/// The number of key events kept from each end of a long log.
const STEPS_KEPT: usize = 1000;
/// The number of entries kept from the end of each log in a step.
const ENTRIES_KEPT: usize = 48;
/// The number of damaged places that are named for each file.
const DAMAGE_SHOWN: usize = 5;

/// An imported log prepared for display, with all text already translated.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ClusterLogView {
    /// The system and cluster, such as "etcd, cluster f559c29cf9c42a8b".
    pub title: String,
    /// The servers' display names.
    pub servers: Vec<String>,
    /// Sentences on how much of each file was read, and on its damage.
    pub files: Vec<String>,
    /// Caveats about the log, such as corrected clocks.
    pub notes: Vec<String>,
    /// The key events, in order.
    pub steps: Vec<ImportedKeyEventView>,
    /// The space-time diagram, with a point for every step; empty if the files have neither messages nor vector clocks.
    pub diagram: Vec<ImportedDiagramEvent>,
    /// Whether the files have terms and roles. A ShiViz log may be of any system.
    pub is_raft: bool,
    /// The results of the property checks.
    pub verdicts: Vec<PropertyVerdictView>,
    /// The result of the search for a goal, if one was given.
    pub goal: Option<GoalSearchResultView>,
}

/// The result of searching an imported log for a goal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct GoalSearchResultView {
    /// The result, or why there is none.
    pub sentence: String,
    /// The first step at which the goal holds.
    pub step: Option<usize>,
}

/// A key event of an imported log, with the changes to the servers' states.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ImportedKeyEventView {
    /// The fact that the step describes, as an index into [`ImportedClusterLog::facts`].
    pub fact: usize,
    /// The time since the files' first timestamp, if known.
    pub at_us: Option<u64>,
    /// The server that the step is about.
    pub server: ServerIndex,
    /// The description of the event.
    pub sentence: String,
    /// The source file and position.
    pub place: String,
    /// Whether the step violates a property.
    pub violates: bool,
    /// Whether the server's process starts.
    pub starts: bool,
    /// How many steps were left out before this one.
    pub left_out: usize,
    /// The servers that have changed since the step before.
    pub changed: Vec<ImportedServerView>,
}

/// A server at one step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ImportedServerView {
    /// The server's known Raft state.
    #[serde(flatten)]
    pub standing: ImportedServerState,
    /// The terms and kinds of the server's last log entries, if the files have them.
    pub entries: Vec<(u64, ImportedEntryKind)>,
    /// Whether the server is known to have crashed or left.
    pub down: bool,
    /// The index of the server's side of the partition, if the network is split.
    pub group: Option<usize>,
    /// The source location of each of [`ServerStateField::ALL`].
    places: Vec<Option<String>>,
}

impl ImportedServerView {
    /// Returns the file and position that a field's value comes from, if the value is known.
    #[must_use]
    pub fn place(&self, field: ServerStateField) -> Option<&str> {
        self.places.get(field as usize)?.as_deref()
    }
}

/// The result of a property check, for display.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct PropertyVerdictView {
    /// The check's name, or several names if they are undecided for the same reason.
    pub question: String,
    /// Whether the check passed.
    pub verdict: LogPropertyVerdict,
    /// Explains the verdict.
    pub sentence: String,
    /// The step that violates the property.
    pub step: Option<usize>,
}

/// Returns the title of an imported log: its system and cluster.
#[must_use]
pub fn title(cluster_log: &ImportedClusterLog) -> LocalizedText {
    let system = cluster_log.system.name();
    let is_group = cluster_log.system.family() == ImportedLogFormat::Nats;
    match cluster_log.cluster.as_deref() {
        Some(cluster) => {
            say!("foreign-title-cluster", is_group, system, cluster = printable(cluster).as_ref())
        }
        None => system,
    }
}

/// Returns a sentence that maps `S1`, `S2`, … in goals to the servers' real names.
#[must_use]
pub fn goal_names<'a>(names: impl Iterator<Item = &'a String>) -> LocalizedText {
    let pairs = ServerId::first(MAX_SERVERS).zip(names).map(|(id, name)| format!("{id} = {name}"));
    say!("foreign-goal-names", names = all(pairs))
}

/// Describes how much of a file was read and skipped, then its damage.
#[must_use]
pub fn describe_file(file: &ImportedFile) -> Vec<LocalizedText> {
    let name = file.name.as_str();
    let kind = file.system.file();
    let facts = file.facts;
    let read = match file.left_out.is_empty() {
        true => say!("foreign-read", name, kind, facts),
        false => {
            let left_out = all(file.left_out.iter().map(|left| left.what.clone()));
            say!("foreign-read-partly", name, kind, facts, left_out)
        }
    };

    let damage = file.damage.iter().take(DAMAGE_SHOWN);
    let damage = damage
        .map(|damage| say!("foreign-damage", place = place(file, damage.at), what = damage.what.clone()));
    let more = file.damage.len().saturating_sub(DAMAGE_SHOWN);
    let more = (more > 0).then(|| say!("foreign-more-damage", count = more));
    std::iter::once(read).chain(damage).chain(more).collect()
}

impl ClusterLogView {
    /// Builds the view of an imported log.
    #[must_use]
    pub fn of(cluster_log: &ImportedClusterLog) -> ClusterLogView {
        ClusterLogView::with_goal(cluster_log, None)
    }

    /// Builds the view, with an extra step for the first moment at which `goal` holds.
    #[must_use]
    pub fn with_goal(cluster_log: &ImportedClusterLog, goal: Option<&Goal>) -> ClusterLogView {
        let judgements = judge(cluster_log);
        let mut lines = key_events_and_violations(cluster_log, &judgements);
        let goal = goal.map(|goal| add_goal_line(cluster_log, &judgements, goal, &mut lines));
        // Add a final step, which shows the state after all remaining facts.
        lines.extend(
            cluster_log
                .facts
                .len()
                .checked_sub(1)
                .map(|last| KeyEventDescription::at(last, say!("foreign-end"))),
        );

        let steps = attach_server_states(cluster_log, lines);
        ClusterLogView {
            title: title(cluster_log).into(),
            servers: cluster_log.servers.iter().map(|named| named.name.clone()).collect(),
            files: cluster_log.files.iter().flat_map(describe_file).map(String::from).collect(),
            notes: notes(cluster_log).into_iter().map(String::from).collect(),
            verdicts: check_views(&judgements, &steps),
            diagram: diagram(cluster_log, &steps.iter().map(|step| step.fact).collect::<Vec<_>>()),
            is_raft: cluster_log.system.reports_terms(),
            steps,
            goal,
        }
    }
}

/// Converts the results for display. Undecided checks come last, grouped by their reason.
fn check_views(
    judgements: &[ImportedLogCheckResult],
    steps: &[ImportedKeyEventView],
) -> Vec<PropertyVerdictView> {
    let (unknown, known): (Vec<_>, Vec<_>) =
        judgements.iter().partition(|judgement| judgement.verdict == LogPropertyVerdict::Unknown);
    let answers = known.chunks(1).chain(unknown.chunk_by(|one, next| one.sentence == next.sentence));
    let verdicts = answers.map(|same| {
        let sentence = String::from(same[0].sentence.clone());
        PropertyVerdictView {
            question: all(same.iter().map(|judgement| judgement.question.name())).to_string(),
            verdict: same[0].verdict,
            step: steps.iter().position(|step| step.violates && step.sentence == sentence),
            sentence,
        }
    });
    verdicts.collect()
}

/// The text of a step, before the servers' states are added.
struct KeyEventDescription {
    fact: usize,
    sentence: LocalizedText,
    violates: bool,
    left_out: usize,
}

impl KeyEventDescription {
    fn at(fact: usize, sentence: LocalizedText) -> KeyEventDescription {
        KeyEventDescription { fact, sentence, violates: false, left_out: 0 }
    }
}

/// Returns the key events and the violations, in order.
fn key_events_and_violations(
    cluster_log: &ImportedClusterLog,
    judgements: &[ImportedLogCheckResult],
) -> Vec<KeyEventDescription> {
    let (key_events, left_out) = first_and_last_key_events(cluster_log, STEPS_KEPT);
    let mut lines: Vec<KeyEventDescription> =
        key_events.into_iter().map(|line| KeyEventDescription::at(line.fact, line.sentence)).collect();
    if let Some(line) = lines.get_mut(STEPS_KEPT) {
        line.left_out = left_out;
    }

    for judgement in judgements.iter().filter(|judgement| judgement.verdict == LogPropertyVerdict::Violated) {
        let line = |fact: &usize| KeyEventDescription {
            violates: true,
            ..KeyEventDescription::at(*fact, judgement.sentence.clone())
        };
        lines.extend(judgement.facts.iter().max().map(line));
    }
    collections::sort_by_key(&mut lines, |line| (line.fact, line.violates));
    lines
}

/// Looks for a goal, and adds a line where it holds.
fn add_goal_line(
    cluster_log: &ImportedClusterLog,
    judgements: &[ImportedLogCheckResult],
    goal: &Goal,
    lines: &mut Vec<KeyEventDescription>,
) -> GoalSearchResultView {
    let insert = |fact| {
        let step = lines.partition_point(|line| line.fact <= fact);
        lines.insert(step, KeyEventDescription::at(fact, say!("foreign-goal-step", goal = goal.to_string())));
        step
    };
    match find_goal(cluster_log, judgements, goal) {
        Ok(sought) => GoalSearchResultView {
            sentence: sought.sentence(cluster_log).into(),
            step: sought.fact.map(insert),
        },
        Err(sentence) => GoalSearchResultView { sentence, step: None },
    }
}

/// Replays the log to add the servers' states to each line.
fn attach_server_states(
    cluster_log: &ImportedClusterLog,
    lines: Vec<KeyEventDescription>,
) -> Vec<ImportedKeyEventView> {
    let start = cluster_log.facts.iter().find_map(|fact| fact.at_us).unwrap_or(0);
    let mut replay = ClusterLogReplay::of(cluster_log);
    let mut happened = 0;
    let mut rows = vec![None; cluster_log.servers.len()];

    let step = |KeyEventDescription { fact: number, violates, sentence, left_out }| {
        let starts = happened <= number && cluster_log.facts[number].what == LogFactKind::Started;
        while happened <= number && replay.apply_next_fact(&mut |_, _, _| {}) {
            happened += 1;
        }

        let now = (0..).zip(&mut rows).filter_map(|(server, before)| {
            let state = replay.server_state(server);
            let fault = (replay.is_down(server), replay.partition_side(server));
            let now = (replay.sources(&state), state, replay.last_entries(server, ENTRIES_KEPT), fault);
            let (sources, state, entries, (down, group)) =
                (before.as_ref() != Some(&now)).then(|| before.insert(now).clone())?;
            let places = sources.map(|fact| Some(cluster_log.place(&cluster_log.facts[fact?]).into()));
            Some(ImportedServerView { standing: state, entries, down, group, places: places.into() })
        });

        let fact = &cluster_log.facts[number];
        ImportedKeyEventView {
            fact: number,
            changed: now.collect(),
            at_us: fact.at_us.and_then(|at_us| at_us.checked_sub(start)?.try_into().ok()),
            server: fact.server,
            sentence: sentence.into(),
            place: cluster_log.place(fact).into(),
            starts,
            violates,
            left_out,
        }
    };
    lines.into_iter().map(step).collect()
}

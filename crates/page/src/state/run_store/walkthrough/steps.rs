//! The steps of a walkthrough: an author's captions, and after them the narrator's lines.
//!
//! The narrator's lines are found when the run opens. They are never stored as captions, because `step=N` in a link
//! would then count them (`numbering.rs`).

use crate::state::run_store::caption::MarkedCaption;
use crate::state::run_store::stepping::{QUIET_EVENTS, find_stop};
use wavetank_explain::sentences::CaptionText;
use wavetank_explain::story::{self, CaptionScope, Narrator, Subject};
use wavetank_explain::why_questions::RunHeadline;
use wavetank_sim::{Action, EventId};
use wavetank_timeline::{Branch, BranchId, Recording, ReplayCursor, Run, Timeline};

/// The most steps that are shown one by one. Violations and the end of the run follow them.
const STEPS_MAX: usize = 300;
/// The most steps that `step=N` counts. Links rely on it.
const NUMBERED_MAX: usize = 300;

/// What one press of *Next* shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    pub(super) branch: BranchId,
    /// The number of events at its end.
    pub until: u64,
    pub text: CaptionText,
    /// `None` for an author's caption.
    pub(super) narration: Option<Narration>,
    /// In a script, the number of lines that have begun by then.
    pub(super) lines: usize,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Narration {
    pub caption: MarkedCaption,
    pub at_us: u64,
    pub is_time_stopped: bool,
}

impl Step {
    pub(super) fn authored(branch: BranchId, until: u64, text: CaptionText) -> Step {
        Step { branch, until, text, narration: None, lines: 0 }
    }

    fn narrated(branch: BranchId, run: &Run, caption: (RunHeadline, Subject)) -> Step {
        let (world, RunHeadline { text, detail, .. }) = (run.world(), &caption.0);
        let step = Step::authored(branch, world.events(), CaptionText::new(text, detail));
        let (at_us, is_time_stopped) = (world.now_us(), world.is_manual());
        Step { narration: Some(Narration { caption: Some(caption), at_us, is_time_stopped }), ..step }
    }
}

/// Whether the steps begin with an author's captions.
pub(super) fn has_author(steps: &[Step]) -> bool {
    steps.first().is_some_and(|step| step.narration.is_none())
}

/// Lists the captions of these branches. A child branch contributes only those after its fork.
pub(super) fn list_captions(timeline: &Timeline, branches: &[BranchId]) -> Vec<Step> {
    let own = |(n, branch): (usize, &Branch)| {
        let fork = branch.origin().filter(|_| n > 0).map_or(0, |(_, fork)| fork);
        let captions = branch.captions().iter().filter(|caption| caption.until > fork);
        Vec::from_iter(captions.map(|it| Step::authored(branch.id(), it.until, CaptionText::of_caption(it))))
    };
    branches.iter().filter_map(|id| timeline.find_branch(*id)).enumerate().flat_map(own).collect()
}

/// Lists the narrator's steps after the first `from` events. `None` if the recording is invalid, or has more than
/// `events_max` events.
pub(super) fn narrate(
    recording: &Recording,
    branch: BranchId,
    from: u64,
    events_max: u64,
) -> Option<Vec<Step>> {
    let (mut run, mut cursor) = ReplayCursor::begin(recording).ok()?;
    while run.world().events() < from.min(events_max + 1) && cursor.step(&mut run, &mut |_, _| {}) {}

    let mut narrator = Narrator::default();
    // Each step has the first event of its round, since a round that grows replaces its step.
    let mut steps: Vec<(Option<EventId>, Step)> = Vec::new();
    let mut news = from;
    while run.world().events() <= events_max {
        let (before, known) = (run.world().events(), run.violations().len());
        if !cursor.step(&mut run, &mut |_, _| news = before) {
            return Some(steps.into_iter().map(|(_, step)| step).collect());
        }

        if let Some(violation) = run.violations().get(known).filter(|_| steps.len() < 2 * STEPS_MAX) {
            let caption = (RunHeadline::of_violation(violation), Subject::default());
            steps.push((None, Step::narrated(branch, &run, caption)));
        } else if before - news < QUIET_EVENTS && steps.len() < STEPS_MAX {
            let Some(first) = find_stop(&mut narrator, &run, before) else { continue };
            let Some(caption) = story::marked_caption(&mut narrator, &run, CaptionScope::Run) else {
                continue;
            };
            steps.retain(|(other, _)| *other != Some(first));
            steps.push((Some(first), Step::narrated(branch, &run, caption)));
            news = before;
        }
    }
    None
}

/// Returns a step that tells the end of a recording, if that lies after the first `from` events.
fn tell_end(recording: &Recording, branch: BranchId, from: u64) -> Option<Step> {
    let (mut run, mut cursor) = ReplayCursor::begin(recording).ok()?;
    while cursor.step(&mut run, &mut |_, _| {}) {}
    let caption = story::marked_caption(&mut Narrator::default(), &run, CaptionScope::Run)?;
    (run.world().events() > from).then(|| Step::narrated(branch, &run, caption))
}

/// Lists the steps of these branches. `None` if the narrator would have to read more than `events_max` events.
pub(super) fn list_steps(
    timeline: &Timeline,
    branches: &[BranchId],
    from: u64,
    events_max: u64,
) -> Option<Vec<Step>> {
    let mut steps = list_captions(timeline, branches);
    let [id] = *branches else { return Some(steps) };
    let recording = timeline.find_branch(id)?.recording();

    let told = narrate(recording, id, steps.last().map_or(from, |step| step.until), events_max);
    let told = told.or_else(|| (!steps.is_empty()).then(Vec::new))?;
    let is_cut_short = told.len() >= STEPS_MAX;
    steps.extend(told);
    if is_cut_short || steps.is_empty() {
        steps.extend(tell_end(recording, id, steps.last().map_or(from, |step| step.until)));
    }
    Some(steps)
}

/// Lists the moments that `step=N` counts in a run without captions: one for each action or violation after the first
/// `from` events. Links and programs rely on them, so they must not change.
pub(super) fn list_action_ends(recording: &Recording, from: u64) -> Vec<u64> {
    let mut ends = Vec::new();
    let Ok((mut run, mut cursor)) = ReplayCursor::begin(recording) else { return ends };
    while run.world().events() < from && cursor.step(&mut run, &mut |_, _| {}) {}

    while ends.len() < NUMBERED_MAX {
        let known = run.violations().len();
        let mut acted = None;
        if !cursor.step(&mut run, &mut |_, action| acted = Some(action.clone())) {
            break;
        }

        let events = run.world().events();
        match (acted, ends.last_mut()) {
            // In manual mode, dropped messages and automatic events join the previous step.
            (None | Some(Action::Drop { .. }), Some(end)) if run.world().is_manual() => *end = events,
            (None, _) if run.violations().len() > known => ends.push(events),
            (None | Some(Action::Manual { .. }), _) => {}
            (Some(_), _) => ends.push(events),
        }
    }
    ends
}

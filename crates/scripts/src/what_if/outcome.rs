//! Tells what came of one line of a script.

use crate::run_report::story_text;
use crate::scenario::Scenario;
use std::ops::Range;
use wavetank_base::i18n::say;
use wavetank_console::ConsoleOutput;
use wavetank_explain::sentences::{EventDescriptionContext, end_sentence, sentence};
use wavetank_explain::story::has_deed;
use wavetank_explain::why_questions::RunHeadline;
use wavetank_sim::{Action, Event, EventId, EventKind};
use wavetank_timeline::Run;

/// How many of the narrator's last sentences follow the first, for a line after which time passes.
const LAST_SENTENCES: usize = 3;
/// A line may act on every server.
const HEADLINES_MAX: usize = 9;

/// How a line has fared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LineStatus {
    /// A comment, or an empty line.
    Comment,
    /// A command that has run.
    Played,
    /// An impossible line, or an `expect` that does not hold.
    Failed,
    /// A command after the one that failed.
    Unplayed,
}

impl LineStatus {
    /// The name for programs and style sheets.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            LineStatus::Comment => "comment",
            LineStatus::Played => "played",
            LineStatus::Failed => "failed",
            LineStatus::Unplayed => "unplayed",
        }
    }
}

/// A line of a script, with its outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScriptLine {
    /// The line as it was written.
    pub text: String,
    /// How it has fared.
    pub status: LineStatus,
    /// What has happened, in order and as whole sentences.
    pub words: Vec<String>,
    /// For a round, the headline and the detail that sum it up, with the question for *Why?*.
    pub summary: Option<RunHeadline>,
    /// Why the line probably does something else than was meant.
    pub warnings: Vec<String>,
    /// The number of events once the line has had its effect.
    pub until: u64,
}

/// Fills in what came of the command in the line of this number, if it has begun.
pub(super) fn tell_command(
    played: &Scenario,
    story: &[story_text::Line],
    number: usize,
    line: &mut ScriptLine,
) {
    let Ok(at) = played.starts.binary_search_by_key(&number, |start| start.line) else { return };
    let (start, next) = (played.starts[at], played.starts.get(at + 1));
    line.until = next.map_or(played.run.world().events(), |next| next.events);
    let round = played.rounds[start.rounds..next.map_or(played.rounds.len(), |next| next.rounds)].first();
    line.summary = round.map(|round| round.story.caption.clone());

    let events = start.events..line.until;
    line.words = match round {
        Some(round) => round.story.sentences.iter().map(end_sentence).collect(),
        None if !events.is_empty() && played.run.event(EventId(events.start)).is_none() => {
            vec![say!("script-forgotten").into()]
        }
        None => tell_events(&played.run, story, events),
    };
    let answers = &played.answers[start.answers..next.map_or(played.answers.len(), |next| next.answers)];
    line.words.extend(answers.iter().flat_map(|(_, answer)| format_answer(answer)));
}

/// Returns the headlines of a command's own actions as one, and then the last one's details and the latest news. An
/// earlier one's details would come out of order.
fn tell_events(run: &Run, story: &[story_text::Line], events: Range<u64>) -> Vec<String> {
    let is_action =
        |id: u64| run.event(EventId(id)).is_some_and(|it| matches!(it.what, EventKind::Acted { .. }));
    let time_of = |id: u64| run.event(EventId(id)).map(|it| it.at_us);
    let is_request = run
        .event(EventId(events.start))
        .is_some_and(|it| matches!(it.what, EventKind::Acted { action: Action::Submit { .. }, .. }));
    // The votes or copies that one sentence tells may arrive during several lines.
    let told = story.iter().filter(|told| {
        let first_own = told.events.get(told.events.partition_point(|id| *id < events.start));
        first_own.is_some_and(|id| events.contains(id))
    });
    // A timeout or a delivery by hand is the event after its action.
    let is_by_hand =
        |id: u64| is_action(id) || id > events.start && is_action(id - 1) && time_of(id) == time_of(id - 1);
    let is_result = |told: &story_text::Line| {
        let has_result = |id: &u64| run.event(EventId(*id)).is_some_and(|it| it.finished.is_some());
        !told.is_routine && told.events.iter().any(has_result)
    };
    let (mut own, mut news): (Vec<_>, Vec<_>) = told.partition(|told| {
        told.events.first().is_some_and(|first| events.contains(first) && is_by_hand(*first))
    });
    // What a client learns is the outcome of its request. The steps on the way there are not.
    if is_request && let Some(result) = own.iter().chain(&news).copied().rfind(|told| is_result(told)) {
        own = vec![result];
        news.clear();
    }

    // Routine is left out, unless the line has waited for it or has nothing else to tell.
    let has_news = !own.is_empty() || news.iter().any(|told| !told.is_routine);
    let routine = news.last().copied().filter(|last| {
        last.is_routine && (!has_news || own.is_empty() && last.events.last() == Some(&(events.end - 1)))
    });
    news.retain(|told| !told.is_routine);
    let is_wait = own.is_empty() && !is_action(events.start);
    if own.is_empty() && !is_wait {
        own.extend(news.drain(..news.len().min(1)));
    }
    // Of the earlier news, only what clients learn is kept.
    let first_kept = news.len().saturating_sub(if is_wait { 1 } else { LAST_SENTENCES });
    let kept = news.into_iter().enumerate().filter(|(at, told)| *at >= first_kept || is_result(told));
    let mut news = Vec::from_iter(kept.map(|(_, told)| told).chain(routine));
    news.drain(..news.len().saturating_sub(HEADLINES_MAX));

    // A line that only waits has no deed of its own, so its news leads.
    let leading = if own.is_empty() { std::mem::take(&mut news) } else { own };
    if leading.is_empty() {
        return Vec::from_iter((!events.is_empty()).then(|| tell_minor_change(run, events)));
    }
    let headline =
        Vec::from_iter(leading.iter().take(HEADLINES_MAX).map(|told| end_sentence(&told.headline))).join(" ");
    let latest = news.iter().map(|told| &told.headline);
    // After the same action on several servers, the last one's details would seem to be about all of them.
    let kind_of = |told: &story_text::Line| match &run.event(EventId(*told.events.first()?))?.what {
        EventKind::Acted { action, .. } => Some(std::mem::discriminant(action)),
        _ => None,
    };
    let is_repeated =
        matches!(leading[..], [.., one, last] if kind_of(last).is_some() && kind_of(one) == kind_of(last));
    let details = if is_repeated { &[][..] } else { &leading[leading.len() - 1].details };
    [headline].into_iter().chain(details.iter().chain(latest).map(end_sentence)).collect()
}

/// Tells the last change among events that are all too small for the story, such as a write that reaches the disk.
fn tell_minor_change(run: &Run, events: Range<u64>) -> String {
    let changes =
        |event: &Event| has_deed(event) || event.change.as_ref().is_some_and(|it| it.before != it.after);
    match events.rev().filter_map(|id| run.event(EventId(id))).find(|event| changes(event)) {
        Some(event) => {
            end_sentence(RunHeadline::of_event(run, &sentence(event, EventDescriptionContext::of(run))).text)
        }
        None => say!("script-nothing-new").into(),
    }
}

fn format_answer(answer: &ConsoleOutput) -> Vec<String> {
    match answer {
        ConsoleOutput::Text(text) => vec![text.clone()],
        ConsoleOutput::Table { head, rows } => {
            [head].into_iter().chain(rows).map(|row| row.join(" · ")).collect()
        }
        _ => Vec::new(),
    }
}

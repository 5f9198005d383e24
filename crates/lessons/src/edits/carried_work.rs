//! A student's work on all texts of a lesson, in the terms of the present one.

use super::matching::{ItemMatch, Predecessor, list_items, match_items};
use super::{ChoiceFate, Decisions, ItemChange, ItemEdit};
use crate::progress::{LessonProgress, RecordedAnswer, SubmittedSolution};
use crate::shown_lesson::{ItemKind, ShownItem};
use crate::{AnswerKind, HIDDEN, ShownLesson};

/// Progress in one text of a lesson. Releases up to 0.5 did not store what was shown.
pub type StoredWork<'a> = (&'a LessonProgress, Option<&'a ShownLesson>);

/// The work that counts for a lesson.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct CarriedWork {
    /// The answers and solutions, with the present numbers of steps, choices and goals. Those that are uncertain
    /// are left out.
    pub progress: LessonProgress,
    /// The items that the student has only seen in another form, or not at all.
    pub edits: Vec<ItemEdit>,
    /// Where each answer is stored.
    pub sources: Vec<AnswerSource>,
    /// Solutions to tasks that have changed, which only a replay can judge. Each says whether its scene is today's.
    pub(crate) earlier_runs: Vec<(SubmittedSolution, bool)>,
}

/// Where the answer to a question is stored.
#[derive(Clone, Debug, PartialEq)]
pub struct AnswerSource {
    /// The question's present step.
    pub step: usize,
    /// The name of the progress, and the step there.
    pub stored: (String, usize),
    /// Whether the answer counts.
    pub is_certain: bool,
    /// Whether it is stored with the question's words.
    pub(crate) has_words: bool,
}

/// What one stored text has for one of today's items.
#[derive(Default)]
struct Attempt {
    /// `None` if the text has today's item.
    edit: Option<ItemEdit>,
    answer: Option<RecordedAnswer>,
    has_work: bool,
    has_words: bool,
    /// Whether the item's step was on the student's screen.
    was_on_screen: bool,
}

impl Attempt {
    /// Whether the text has today's item, or one that counts as the same.
    fn is_same_item(&self) -> bool {
        matches!(self.change(), None | Some(ItemChange::Same))
    }

    fn change(&self) -> Option<ItemChange> {
        self.edit.as_ref().map(|edit| edit.change)
    }
}

impl From<LessonProgress> for CarriedWork {
    /// Takes the progress in a lesson that is never edited.
    fn from(progress: LessonProgress) -> CarriedWork {
        CarriedWork { progress, ..CarriedWork::default() }
    }
}

impl CarriedWork {
    /// Combines the work on one lesson, which is given from oldest to newest. Progress without a [`ShownLesson`] has
    /// to be of the present version.
    #[must_use]
    pub fn of(stored: &[StoredWork], now: &ShownLesson, decisions: &Decisions) -> CarriedWork {
        let mut work = CarriedWork::default();
        let items = list_items(now);
        let mut attempts: Vec<Vec<Attempt>> = items.iter().map(|_| Vec::new()).collect();
        for &(progress, shown) in stored {
            if let Some(shown) = shown {
                let earlier = list_items(shown);
                for (found, attempts) in match_items(&earlier, &items, decisions).iter().zip(&mut attempts) {
                    attempts.push(work.add_match(progress, found));
                }
            } else {
                let tasks = LessonProgress { answers: Vec::new(), ..progress.clone() };
                work.progress.merge(&LessonProgress::default(), &tasks);
                for (item, attempts) in items.iter().zip(&mut attempts) {
                    attempts.push(work.add_by_position(progress, item[0].shown));
                }
            }
            work.progress.lesson.clone_from(&progress.lesson);
            work.progress.step = progress.step;
            work.progress.done |= progress.done;
        }

        for (item, attempts) in items.iter().zip(&attempts) {
            work.choose(item[0].shown.step, attempts);
        }
        work
    }

    fn add_by_position(&mut self, from: &LessonProgress, item: &ShownItem) -> Attempt {
        let step = item.step;
        let answer = find_answer(from, step).filter(|_| !item.is_task());
        let stored = (from.lesson.clone(), step);
        self.sources.extend(answer.map(|_| AnswerSource {
            step,
            stored,
            is_certain: true,
            has_words: false,
        }));
        Attempt { answer, has_work: answer.is_some(), was_on_screen: true, ..Attempt::default() }
    }

    fn add_match(&mut self, from: &LessonProgress, found: &ItemMatch) -> Attempt {
        let step = found.now[0].shown.step;
        let mut change = found.change;
        let mut attempt = Attempt { has_words: true, ..Attempt::default() };
        for earlier in &found.before {
            attempt.was_on_screen |=
                from.seen.as_ref().is_none_or(|steps| steps.contains(&earlier.seen.step));
            if earlier.seen.is_task() {
                attempt.has_work |= self.add_runs(from, earlier);
            } else if let Some(stored) = find_answer(from, earlier.seen.step) {
                let is_same = matches!(change, None | Some(ItemChange::Same));
                let is_certain = is_same && !has_unpaired_choice(stored.chosen, earlier);
                if is_certain {
                    let right = renumber(stored.right, earlier).filter(|_| stored.right != HIDDEN);
                    let right = right.unwrap_or(stored.right);
                    attempt.answer =
                        renumber(stored.chosen, earlier).map(|chosen| RecordedAnswer { chosen, right });
                } else if is_same {
                    change = Some(ItemChange::Undecided);
                }
                attempt.has_work = true;
                let stored = (from.lesson.clone(), earlier.seen.step);
                self.sources.push(AnswerSource { step, stored, is_certain, has_words: true });
            }
        }
        attempt.edit = change.map(|change| ItemEdit::new(found, change, attempt.has_work));
        attempt
    }

    /// Adds the solutions to an earlier task, and returns whether there are any.
    fn add_runs(&mut self, from: &LessonProgress, earlier: &Predecessor) -> bool {
        let (before, now) = (earlier.seen, earlier.now.shown);
        let step = now.step;
        let works = from.works.iter().filter(|work| work.step == before.step);
        let with_goals = |work: &SubmittedSolution, goals| SubmittedSolution { step, goals, ..work.clone() };
        let has_runs = works.clone().next().is_some();

        let has_same_scene = before.scene == now.scene;
        if !has_same_scene || before.options != now.options {
            let goals = || (0..now.options.len()).collect();
            self.earlier_runs.extend(works.map(|work| (with_goals(work, goals()), has_same_scene)));
            return has_runs;
        }

        let reached = from.reached.iter().filter(|(at, _)| *at == before.step);
        let task = LessonProgress {
            reached: reached.map(|(_, goal)| (step, *goal)).collect(),
            works: works.map(|work| with_goals(work, work.goals.clone())).collect(),
            best: from.best,
            looked: from.looked,
            ..LessonProgress::default()
        };
        self.progress.merge(&LessonProgress::default(), &task);
        has_runs
    }

    /// Takes the work on today's item if there is any, and otherwise the latest that may still count.
    fn choose(&mut self, step: usize, attempts: &[Attempt]) {
        let worked = || attempts.iter().filter(|it| it.has_work);
        let on_today = || worked().filter(|it| it.edit.is_none());
        let counting =
            on_today().next().or_else(|| worked().rfind(|it| it.change() != Some(ItemChange::Excused)));
        if let Some(counting) = counting {
            // Two hidden answers arise only by loading a file from another computer, and neither is the first.
            let is_hidden = |it: &Attempt| it.has_words && it.answer.is_some_and(|it| it.right == HIDDEN);
            if is_hidden(counting) && on_today().any(|it| is_hidden(it) && it.answer != counting.answer) {
                return self.doubt(step, ItemChange::Conflict);
            }
            self.progress.answers.extend(counting.answer.map(|answer| (step, answer)));
            return self.edits.extend(counting.edit.clone());
        }

        // A student who has seen today's item is not excused from it.
        let has_seen = attempts.iter().any(|it| it.is_same_item() && it.was_on_screen);
        let edit = if has_seen {
            let replaced = worked().next_back().and_then(|it| it.edit.clone());
            replaced.map(|edit| ItemEdit { change: ItemChange::Replaced, ..edit })
        } else {
            let changed = attempts.iter().filter(|it| !it.is_same_item());
            changed.max_by_key(|it| (it.change(), it.has_work)).and_then(|it| it.edit.clone())
        };
        self.edits.extend(edit);
    }

    /// Takes back the answer to a question, since it can't be marked.
    pub(crate) fn doubt(&mut self, step: usize, change: ItemChange) {
        self.progress.answers.retain(|(at, _)| *at != step);
        self.edits.retain(|edit| edit.step != step || edit.is_task);
        self.edits.push(ItemEdit { step, change, has_work: true, ..ItemEdit::default() });
    }
}

fn find_answer(progress: &LessonProgress, step: usize) -> Option<RecordedAnswer> {
    progress.answers.iter().find(|(at, _)| *at == step).map(|(_, answer)| *answer)
}

/// Lists what became of each choice in an earlier answer, with the positions of today's file.
fn follow_choices(answer: usize, earlier: &Predecessor) -> Vec<ChoiceFate> {
    let kind = if earlier.seen.kind == ItemKind::Several { AnswerKind::Several } else { AnswerKind::One };
    let chosen = earlier.before.choices.iter().enumerate().filter(|(_, (_, at))| kind.has(answer, *at));
    let follow = |(index, _): (usize, _)| match earlier.choices[index] {
        ChoiceFate::Kept(to) => ChoiceFate::Kept(earlier.now.choices[to].1),
        fate => fate,
    };
    chosen.map(follow).collect()
}

fn has_unpaired_choice(answer: usize, earlier: &Predecessor) -> bool {
    follow_choices(answer, earlier).contains(&ChoiceFate::Unpaired)
}

/// Returns an earlier answer in today's numbers, unless today's question can't be answered that way.
fn renumber(answer: usize, earlier: &Predecessor) -> Option<usize> {
    let kept = follow_choices(answer, earlier).into_iter().filter_map(|fate| match fate {
        ChoiceFate::Kept(at) => Some(at),
        ChoiceFate::Removed | ChoiceFate::Unpaired => None,
    });
    let kept: Vec<usize> = kept.collect();
    match (earlier.seen.kind, earlier.now.shown.kind) {
        (ItemKind::Number, ItemKind::Number) => Some(answer),
        (ItemKind::One | ItemKind::Several, ItemKind::One) => {
            kept.first().copied().filter(|_| kept.len() == 1)
        }
        (ItemKind::One | ItemKind::Several, ItemKind::Several) => {
            kept.iter().try_fold(0, |bits, at| Some(bits | 1_usize.checked_shl(*at as u32)?))
        }
        _ => None,
    }
}

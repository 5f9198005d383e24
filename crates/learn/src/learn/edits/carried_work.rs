//! A student's work on all texts of a lesson, in the terms of the present one.

use super::matching::{ItemMatch, is_task, match_items, match_options};
use super::{ItemChange, ItemEdit};
use crate::learn::lesson::shown_lesson::{ItemKind, ShownItem};
use crate::learn::lesson::{AnswerKind, HIDDEN, ShownLesson};
use crate::learn::progress::{LessonProgress, RecordedAnswer, SubmittedSolution};

/// Progress in one text of a lesson. Releases up to 0.5 did not store what was shown.
pub type StoredWork<'a> = (&'a LessonProgress, Option<&'a ShownLesson>);

/// The work that counts for a lesson.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct CarriedWork {
    /// The answers and solutions, with the present numbers of steps, choices and goals. Those that are uncertain
    /// are left out.
    pub progress: LessonProgress,
    /// The items that have changed since the student worked on them.
    pub edits: Vec<ItemEdit>,
    /// Where each answer is stored.
    pub sources: Vec<AnswerSource>,
    /// The steps whose solutions were stored with what the student saw.
    pub(in crate::learn) matched_tasks: Vec<usize>,
    /// Those of them whose solutions come from another text.
    pub(in crate::learn) earlier_tasks: Vec<usize>,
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
    /// The present choices that the student had. `None` if that is not known.
    pub(in crate::learn) seen: Option<Vec<usize>>,
}

/// One stored answer to a present question.
struct Candidate {
    source: AnswerSource,
    answer: Option<RecordedAnswer>,
    edit: Option<ItemEdit>,
}

impl Candidate {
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
    /// Combines the work on one lesson. Progress without a [`ShownLesson`] has to be of the present version.
    #[must_use]
    pub fn of(stored: &[StoredWork], now: &ShownLesson) -> CarriedWork {
        let mut work = CarriedWork::default();
        let mut candidates = Vec::new();
        let mut added: Option<Vec<ItemEdit>> = None;
        for &(progress, shown) in stored {
            let new = match shown {
                Some(shown) => work.add_matched(progress, &match_items(shown, now), &mut candidates),
                None => work.add_by_position(progress, &mut candidates),
            };
            let is_unseen = |edit: &ItemEdit| added.as_ref().is_none_or(|added| added.contains(edit));
            added = Some(new.into_iter().filter(is_unseen).collect());
            work.progress.lesson.clone_from(&progress.lesson);
            work.progress.step = progress.step;
            work.progress.done |= progress.done;
        }

        // A solution that counts settles what became of any other.
        let CarriedWork { progress, edits, .. } = &mut work;
        edits.retain(|edit| {
            !edit.change.is_uncertain() || progress.works.iter().all(|it| it.step != edit.step)
        });
        edits.dedup();
        work.choose_answers(&candidates);
        work.edits.extend(added.unwrap_or_default());
        work
    }

    fn add_by_position(
        &mut self,
        progress: &LessonProgress,
        candidates: &mut Vec<Candidate>,
    ) -> Vec<ItemEdit> {
        self.progress
            .merge(&LessonProgress::default(), &LessonProgress { answers: Vec::new(), ..progress.clone() });
        candidates.extend(progress.answers.iter().map(|&(step, answer)| Candidate {
            source: AnswerSource {
                step,
                stored: (progress.lesson.clone(), step),
                is_certain: true,
                seen: None,
            },
            answer: Some(answer),
            edit: None,
        }));
        Vec::new()
    }

    /// Adds the solutions, and the answers as candidates. Returns the items that this text did not have.
    fn add_matched(
        &mut self,
        progress: &LessonProgress,
        matches: &[ItemMatch],
        candidates: &mut Vec<Candidate>,
    ) -> Vec<ItemEdit> {
        let is_unedited = matches.iter().all(|it| it.change.is_none() && it.before[0].step == it.now.step);
        for found in matches {
            for before in &found.before {
                if is_task(before) {
                    self.add_task(progress, before, found, is_unedited);
                } else {
                    candidates.extend(carry_answer(progress, before, found));
                }
            }
        }
        let added = matches.iter().filter(|found| found.before.is_empty());
        added.map(|found| ItemEdit::new(None, found.now, ItemChange::Added)).collect()
    }

    fn add_task(&mut self, from: &LessonProgress, before: &ShownItem, found: &ItemMatch, is_unedited: bool) {
        let step = found.now.step;
        let works = from.works.iter().filter(|work| work.step == before.step);
        if works.clone().next().is_some() {
            self.edits.extend(found.change.map(|change| ItemEdit::new(Some(before), found.now, change)));
            self.matched_tasks.push(step);
            self.earlier_tasks.extend((!is_unedited).then_some(step));
        }
        if found.change.is_some_and(ItemChange::is_uncertain) {
            return;
        }

        let goals = match_options(before, found.now);
        let renumber = |goal: &usize| *goals.get(*goal)?;
        let reached = from.reached.iter().filter(|(at, _)| *at == before.step);
        let task = LessonProgress {
            reached: reached.filter_map(|(_, goal)| Some((step, renumber(goal)?))).collect(),
            works: Vec::from_iter(works.map(|work| SubmittedSolution {
                step,
                goals: work.goals.iter().filter_map(renumber).collect(),
                ..work.clone()
            })),
            best: from.best,
            looked: from.looked,
            ..LessonProgress::default()
        };
        self.progress.merge(&LessonProgress::default(), &task);
    }

    /// Takes the answer to each question that has changed least.
    fn choose_answers(&mut self, candidates: &[Candidate]) {
        for (at, first) in candidates.iter().enumerate() {
            let step = first.source.step;
            self.sources.push(first.source.clone());
            if candidates[..at].iter().any(|other| other.source.step == step) {
                continue;
            }

            let all = candidates[at..].iter().filter(|it| it.source.step == step);
            let best = all.clone().min_by_key(|it| it.change()).unwrap_or(first);
            // Two hidden answers arise only by loading a file from another computer, and neither is the first.
            let is_recorded =
                |it: &Candidate| it.source.seen.is_some() && it.answer.is_some_and(|it| it.right == HIDDEN);
            let is_rival =
                |it: &Candidate| is_recorded(it) && it.change() == best.change() && it.answer != best.answer;
            if is_recorded(best) && all.clone().any(is_rival) {
                let words = Default::default();
                self.edits.push(ItemEdit { step, is_task: false, change: ItemChange::Conflict, words });
            } else {
                self.progress.answers.extend(best.answer.map(|answer| (step, answer)));
                self.edits.extend(best.edit.clone());
            }
        }
    }

    /// Takes back the answer or the solution of an item, since it can't be marked.
    pub(in crate::learn) fn doubt(&mut self, step: usize, is_task: bool, change: ItemChange) {
        if is_task {
            self.progress.works.retain(|work| work.step != step);
        } else {
            self.progress.answers.retain(|(at, _)| *at != step);
        }
        let earlier = self.edits.extract_if(.., |edit| (edit.step, edit.is_task) == (step, is_task)).last();
        self.edits.push(ItemEdit {
            step,
            is_task,
            change,
            words: earlier.map(|it| it.words).unwrap_or_default(),
        });
    }

    /// Whether the student's work on an item can't be marked.
    #[must_use]
    pub fn is_uncertain(&self, step: usize, is_task: bool) -> bool {
        self.edits.iter().any(|it| (it.step, it.is_task) == (step, is_task) && it.change.is_uncertain())
    }
}

/// Translates the answer to an earlier question, if there is one.
fn carry_answer(progress: &LessonProgress, before: &ShownItem, found: &ItemMatch) -> Option<Candidate> {
    let (_, stored) = progress.answers.iter().find(|(step, _)| *step == before.step)?;
    let options = match_options(before, found.now);
    let is_same_question = !found.change.is_some_and(ItemChange::is_uncertain);
    let chosen = renumber(stored.chosen, before.kind, &options).filter(|_| is_same_question);
    let right = renumber(stored.right, before.kind, &options).filter(|_| stored.right != HIDDEN);

    let change = if is_same_question && chosen.is_none() { Some(ItemChange::Choice) } else { found.change };
    Some(Candidate {
        source: AnswerSource {
            step: found.now.step,
            stored: (progress.lesson.clone(), before.step),
            is_certain: chosen.is_some(),
            seen: Some(options.into_iter().flatten().collect()),
        },
        answer: chosen.map(|chosen| RecordedAnswer { chosen, right: right.unwrap_or(stored.right) }),
        edit: change.map(|change| ItemEdit::new(Some(before), found.now, change)),
    })
}

/// Gives the choices of an answer their present numbers.
fn renumber(answer: usize, kind: ItemKind, options: &[Option<usize>]) -> Option<usize> {
    match kind {
        ItemKind::One => *options.get(answer)?,
        ItemKind::Several => {
            let mut chosen =
                options.iter().enumerate().filter(|(at, _)| AnswerKind::Several.has(answer, *at));
            chosen.try_fold(0, |bits, (_, now)| Some(bits | 1_usize.checked_shl((*now)? as u32)?))
        }
        ItemKind::Number | ItemKind::Task => Some(answer),
    }
}

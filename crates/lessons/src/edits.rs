//! Carries students' work over a teacher's edits. **An answer counts only for the question that the student saw**,
//! unless the teacher decides otherwise. It is stored with the [`ShownLesson`] in which it was given, and matched anew
//! with each later text.

mod carried_work;
mod decisions;
mod matching;
mod replayed_moves;
mod words;

pub use carried_work::{AnswerSource, CarriedWork, StoredWork};
pub use decisions::{ChoiceFate, DECISIONS_FILE, Decision, Decisions, choice_letter};
pub(super) use replayed_moves::replay_moves;

use crate::ShownLesson;
use crate::shown_lesson::ShownItem;
use matching::{ItemMatch, Overlap, Predecessor, Version, list_items, overlap};
use serde::{Deserialize, Serialize};
use wavetank_base::i18n::say;
use wavetank_base::spelling::shortened_to;

/// The most characters that are quoted of a text, and the most earlier items or choices that are listed. Only a
/// forged file comes near either.
const QUOTE_MAX: usize = 5000;
const LISTED_MAX: usize = 100;

/// What an edit means for one student's work on a question or a task.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum ItemChange {
    /// The teacher says that it is still the same.
    Same,
    /// The teacher says that it is new, and the student has seen it since.
    Replaced,
    /// It has no predecessor, and the student has not seen it.
    Added,
    /// The teacher says that it is new, and the student has not seen it.
    Excused,
    /// The teacher has yet to say whether it is the same.
    #[default]
    Undecided,
    /// The key marks the student's choice as a second right one, without `select: any`.
    SecondKey,
    /// The simulation contradicts the key.
    RefutedKey,
    /// The student's files have different answers.
    Conflict,
}

impl ItemChange {
    /// Whether the item can't be marked.
    #[must_use]
    pub fn is_uncertain(self) -> bool {
        self >= ItemChange::Undecided
    }

    /// Whether the teacher is offered a decision.
    #[must_use]
    pub fn is_open(self) -> bool {
        matches!(self, ItemChange::Added | ItemChange::Undecided)
    }

    /// Selects the variant of a message.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            ItemChange::Same => "same",
            ItemChange::Replaced => "replaced",
            ItemChange::Added => "added",
            ItemChange::Excused => "excused",
            ItemChange::Undecided => "undecided",
            ItemChange::SecondKey => "secondKey",
            ItemChange::RefutedKey => "refutedKey",
            ItemChange::Conflict => "conflict",
        }
    }
}

/// A question or a task, as the teacher is shown it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Wording {
    /// A digest of its words and its cluster.
    pub id: String,
    /// With the text above it.
    pub text: String,
    /// The choices in alphabetical order, or the conditions of a task.
    pub choices: Vec<String>,
}

impl Wording {
    fn of(Version { shown, id, choices, .. }: &Version) -> Wording {
        let quote = |text: &str| shortened_to(QUOTE_MAX, text.trim().into());
        Wording {
            id: id.clone(),
            text: quote(&format!("{} {}", shown.intro, shown.text)),
            choices: choices.iter().take(LISTED_MAX).map(|(_, at)| quote(&shown.options[*at])).collect(),
        }
    }

    fn print(&self, label: &str, number: &dyn Fn(usize) -> String) -> String {
        let choices = self.choices.iter().enumerate().map(|(at, it)| format!("\n      {}) {it}", number(at)));
        format!("\n  {label} ({})\n    {}{}", self.id, self.text, choices.collect::<String>())
    }
}

/// What a question or a task may have been before.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EarlierWording {
    /// The earlier words.
    pub wording: Wording,
    /// What became of each choice, as far as that is known. A task has none.
    pub choices: Vec<ChoiceFate>,
    /// What differs apart from the words, as sentences.
    pub remark: String,
}

/// A question or task that has changed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ItemEdit {
    /// Its present step, from 0.
    pub step: usize,
    /// Whether it is a task rather than a question.
    pub is_task: bool,
    /// How it has changed.
    pub change: ItemChange,
    /// The earlier items that it may replace.
    pub before: Vec<EarlierWording>,
    /// Its present words.
    pub now: Wording,
    /// Whether the student has answered or solved the earlier item.
    pub has_work: bool,
    /// The earlier item in the student's language. It is empty if the words are the same, or the item is unknown.
    pub quote: String,
}

impl ItemEdit {
    fn new(found: &ItemMatch, change: ItemChange, has_work: bool) -> ItemEdit {
        let own = found.now[0].shown;
        let describe = |Predecessor { before, now, choices, .. }: &Predecessor| EarlierWording {
            wording: Wording::of(before),
            choices: choices.iter().take(if own.is_task() { 0 } else { LISTED_MAX }).copied().collect(),
            remark: say!(
                "edit-differs",
                in_scene = before.shown.scene != now.shown.scene,
                in_kind = before.shown.kind != now.shown.kind
            )
            .into(),
        };
        let mut edit = ItemEdit {
            step: own.step,
            is_task: own.is_task(),
            change,
            before: found.before.iter().take(LISTED_MAX).map(describe).collect(),
            now: Wording::of(&found.now[found.now.len() - 1]),
            has_work,
            quote: String::new(),
        };
        if let [only] = &found.before[..] {
            edit.now = Wording::of(only.now);
            if quote(only.seen, own) != quote(own, only.seen) {
                edit.quote = quote(only.seen, own);
            }
        }
        edit
    }

    /// Says in one sentence what the change means.
    #[must_use]
    pub fn summarise(&self) -> String {
        say!("edit-item", step = self.step + 1, task = self.is_task, change = self.change.name()).into()
    }

    /// The decision that today's item is an earlier one, whose choices have these fates.
    #[must_use]
    pub fn decide_same(&self, earlier: &EarlierWording, choices: Vec<ChoiceFate>) -> Decision {
        Decision::Same { before: earlier.wording.id.clone(), now: self.now.id.clone(), choices }
    }

    /// The decision that today's item is none of the earlier ones.
    #[must_use]
    pub fn decide_new(&self) -> Decision {
        let before = self.before.iter().map(|it| it.wording.id.clone()).collect();
        Decision::New { before, now: self.now.id.clone() }
    }

    /// Prints the old and new words, and the lines that the teacher can choose from. Each line begins with a line break.
    #[must_use]
    pub fn print_options(&self, decisions: &Decisions) -> String {
        let mut text = String::new();
        for earlier in &self.before {
            text += &earlier.wording.print(&say!("edit-before").to_string(), &choice_letter);
            if !earlier.remark.is_empty() {
                text += &format!("\n    {}", earlier.remark.trim());
            }
        }
        text += &self.now.print(&say!("edit-now").to_string(), &|at| (at + 1).to_string());

        let (task, file) = (self.is_task, decisions.file.as_str());
        if !self.before.is_empty() {
            let has_gaps = self.before.iter().any(|it| it.choices.contains(&ChoiceFate::Unpaired));
            text += &format!("\n  {}", say!("edit-if-same", task, file, count = self.before.len(), has_gaps));
        }
        for earlier in &self.before {
            text += &format!("\n    {}", self.decide_same(earlier, earlier.choices.clone()));
        }
        format!("{text}\n  {}\n    {}", say!("edit-if-new", task, file), self.decide_new())
    }
}

/// Quotes an item, but only the text above it and the choices that the other doesn't have.
fn quote(item: &ShownItem, other: &ShownItem) -> String {
    let intro = Some(&item.intro).filter(|intro| **intro != other.intro && !intro.is_empty());
    let options = item.options.iter().filter(|option| !other.options.contains(option) && !item.is_task());
    let parts: Vec<&str> = intro.into_iter().chain([&item.text]).chain(options).map(String::as_str).collect();
    shortened_to(QUOTE_MAX, parts.join(" / "))
}

/// Whether two texts have the words of a question or a goal in common.
#[must_use]
pub fn is_related(before: &ShownLesson, now: &ShownLesson) -> bool {
    let now = list_items(now);
    list_items(before).iter().any(|old| now.iter().any(|new| overlap(old, new) >= Overlap::Text))
}

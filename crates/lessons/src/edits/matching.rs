//! Finds the questions and tasks of one text of a lesson in another. Only an identical item counts by itself. Any
//! other pair is a proposal, on which the teacher decides.

use super::words::{Words, count_unshared};
use super::{ChoiceFate, Decisions, ItemChange};
use crate::shown_lesson::{ShownItem, ShownLesson, digest};
use wavetank_base::collections::sort;

/// The most that two texts may differ, in percent, if one is to be proposed as a correction of the other.
const UNSHARED_PERCENT_MAX: usize = 40;

/// Orders the earlier items that one of today's may be a correction of. The first field counts most.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Distance {
    words: usize,
    has_other_scene: bool,
}

/// How much two items have in common. Each level includes those before it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Overlap {
    Nothing,
    /// Both are questions, or both are tasks.
    Role,
    Text,
    Intro,
    Choices,
    Everything,
}

/// A question or a task in one language, ready to be compared.
pub(super) struct Version<'a> {
    pub shown: &'a ShownItem,
    pub id: String,
    intro: Words,
    text: Words,
    /// Each with its position in the file. They are sorted, so that decisions survive a reordering.
    pub choices: Vec<(Words, usize)>,
}

/// An item in the student's language first, and in the original last.
pub(super) type Item<'a> = Vec<Version<'a>>;

pub(super) fn list_items(lesson: &ShownLesson) -> Vec<Item<'_>> {
    let count = lesson.0.first().map_or(0, Vec::len);
    let item = |at| lesson.0.iter().filter_map(|items| items.get(at)).map(Version::of).collect();
    (0..count).map(item).collect()
}

impl<'a> Version<'a> {
    fn of(shown: &'a ShownItem) -> Version<'a> {
        let intro = Words::of_markdown(&shown.intro);
        let text = Words::of(&shown.text);
        let mut choices: Vec<_> = shown.options.iter().map(|it| Words::of(it)).zip(0..).collect();
        sort(&mut choices);

        let kind = (shown.kind as u8).to_string();
        let parts = [&kind, &shown.scene, &intro.0, &text.0].into_iter();
        let id = digest(parts.chain(choices.iter().map(|(words, _)| &words.0)).map(String::as_str));
        Version { shown, id, intro, text, choices }
    }

    fn overlap(&self, now: &Version) -> Overlap {
        if self.shown.is_task() != now.shown.is_task() {
            Overlap::Nothing
        } else if !self.text.matches(&now.text) {
            Overlap::Role
        } else if !self.intro.matches(&now.intro) {
            Overlap::Text
        } else if self.choices.len() != now.choices.len() || self.pair_equal_choices(now).contains(&None) {
            Overlap::Intro
        } else if (self.shown.kind, &self.shown.scene) != (now.shown.kind, &now.shown.scene) {
            Overlap::Choices
        } else {
            Overlap::Everything
        }
    }

    /// `None` unless both ask for nearly the same thing.
    fn distance(&self, now: &Version) -> Option<Distance> {
        let (unshared, all) = count_unshared(&self.text.0, &now.text.0);
        if self.shown.is_task() != now.shown.is_task() || 100 * unshared > UNSHARED_PERCENT_MAX * all {
            return None;
        }

        let [one, other] = [self, now].map(|version| {
            let choices = version.choices.iter().map(|(words, _)| words.0.as_str());
            version.intro.0.clone() + &String::from_iter(choices)
        });
        Some(Distance {
            words: unshared + count_unshared(&one, &other).0,
            has_other_scene: self.shown.scene != now.shown.scene,
        })
    }

    fn pair_equal_choices(&self, now: &Version) -> Vec<Option<usize>> {
        let mut pairs = Pairs { partners: vec![None; now.choices.len()], earlier: self.choices.len() };
        pairs.add_first(&|from, to| {
            self.shown.options[self.choices[from].1] == now.shown.options[now.choices[to].1]
        });
        pairs.add_unique(&|from, to| self.choices[from].0.matches(&now.choices[to].0));
        pairs.partners
    }

    fn pair_choices(&self, now: &Version) -> Vec<ChoiceFate> {
        let mut pairs = Pairs { partners: self.pair_equal_choices(now), earlier: self.choices.len() };
        pairs.add_unique(&|_, _| true);
        let left = if pairs.partners.contains(&None) { ChoiceFate::Unpaired } else { ChoiceFate::Removed };
        let fate =
            |from| pairs.partners.iter().position(|it| *it == Some(from)).map_or(left, ChoiceFate::Kept);
        (0..pairs.earlier).map(fate).collect()
    }
}

/// Pairs today's items or choices with earlier ones. The conditions take an earlier index and one of today's.
struct Pairs {
    /// The earlier partner of each of today's.
    partners: Vec<Option<usize>>,
    /// How many earlier ones there are.
    earlier: usize,
}

impl Pairs {
    fn leftovers(&self) -> impl Iterator<Item = usize> {
        (0..self.earlier).filter(|from| !self.partners.contains(&Some(*from)))
    }

    fn add_first(&mut self, fits: &dyn Fn(usize, usize) -> bool) {
        for to in 0..self.partners.len() {
            let found = self.partners[to].or_else(|| self.leftovers().find(|from| fits(*from, to)));
            self.partners[to] = found;
        }
    }

    /// Pairs only leftovers that fit each other and nothing else.
    fn add_unique(&mut self, fits: &dyn Fn(usize, usize) -> bool) {
        let free: Vec<usize> = (0..self.partners.len()).filter(|to| self.partners[*to].is_none()).collect();
        for &to in &free {
            let found: Vec<usize> = self.leftovers().filter(|from| fits(*from, to)).take(2).collect();
            if let [from] = found[..]
                && free.iter().all(|other| *other == to || !fits(from, *other))
            {
                self.partners[to] = Some(from);
            }
        }
    }

    /// Pairs the closest leftovers, then the next closest, and so on. At a tie it leaves the rest to the teacher.
    fn add_closest(&mut self, distance: &dyn Fn(usize, usize) -> Option<Distance>) {
        let free = (0..self.partners.len()).filter(|to| self.partners[*to].is_none());
        let pairs = free.flat_map(|to| self.leftovers().map(move |from| (from, to)));
        let measured = pairs.filter_map(|(from, to)| Some((distance(from, to)?, from, to)));
        let mut open = Vec::from_iter(measured);
        sort(&mut open);

        while let Some(&(least, from, to)) = open.first() {
            let rivals = open.extract_if(.., |pair| pair.1 == from || pair.2 == to);
            if rivals.filter(|pair| pair.0 == least).count() > 1 {
                return;
            }
            self.partners[to] = Some(from);
        }
    }
}

/// An earlier item beside one of today's, in the language in which they were compared.
pub(super) struct Predecessor<'a> {
    /// The item as the student saw it.
    pub seen: &'a ShownItem,
    pub before: &'a Version<'a>,
    pub now: &'a Version<'a>,
    /// Indexes are those of the sorted choices.
    pub choices: Vec<ChoiceFate>,
}

/// One of today's items, and what it was before.
pub(super) struct ItemMatch<'a> {
    pub now: &'a Item<'a>,
    /// One item if that is known or proposed, and else all that it may have been. An added item has none.
    pub before: Vec<Predecessor<'a>>,
    /// `None` if the student saw the same item.
    pub change: Option<ItemChange>,
}

/// Lists two items side by side in each combination of languages, since those aren't stored.
fn combine<'a>(
    old: &'a [Version<'a>],
    new: &'a [Version<'a>],
) -> impl Iterator<Item = (&'a Version<'a>, &'a Version<'a>)> {
    old.iter().flat_map(move |before| new.iter().map(move |now| (before, now)))
}

/// Chooses the language in which two items are compared: the student's if they are identical in it, and else the
/// original, unless only the translation has changed.
fn choose_language<'a>(old: &'a Item<'a>, new: &'a Item<'a>) -> (&'a Version<'a>, &'a Version<'a>) {
    let is_identical = |(before, now): &(&Version, &Version)| before.overlap(now) == Overlap::Everything;
    let originals = (&old[old.len() - 1], &new[new.len() - 1]);
    let changed = if is_identical(&originals) && new.len() > 1 { (&old[0], &new[0]) } else { originals };
    combine(&old[..1], new).find(is_identical).unwrap_or(changed)
}

pub(super) fn overlap<'a>(old: &'a Item<'a>, new: &'a Item<'a>) -> Overlap {
    let (before, now) = choose_language(old, new);
    before.overlap(now)
}

/// Matches each of today's items with the earlier ones.
pub(super) fn match_items<'a>(
    old: &'a [Item<'a>],
    new: &'a [Item<'a>],
    decisions: &Decisions,
) -> Vec<ItemMatch<'a>> {
    let find_decided = |from: usize, to: usize| {
        let mut alike =
            combine(&old[from], &new[to]).filter(|(before, now)| before.overlap(now) > Overlap::Nothing);
        alike.find_map(|(before, now)| {
            let choices = decisions.find_same(&before.id, &now.id)?;
            // After a typo in the choices, the teacher is asked again.
            let exists = |fate: &ChoiceFate| match fate {
                ChoiceFate::Kept(at) => *at < now.choices.len(),
                other => *other == ChoiceFate::Removed,
            };
            let is_whole =
                now.shown.is_task() || choices.len() == before.choices.len() && choices.iter().all(exists);
            is_whole.then_some(Predecessor { seen: old[from][0].shown, before, now, choices })
        })
    };
    let propose = |from: usize, to: usize| {
        let (before, now) = choose_language(&old[from], &new[to]);
        Predecessor { seen: old[from][0].shown, before, now, choices: before.pair_choices(now) }
    };
    let shares = |level, from: usize, to: usize| overlap(&old[from], &new[to]) >= level;

    let mut pairs = Pairs { partners: vec![None; new.len()], earlier: old.len() };
    pairs.add_first(&|from, to| {
        combine(&old[from], &new[to]).any(|(before, now)| before.id == now.id)
            && shares(Overlap::Everything, from, to)
    });
    pairs.add_unique(&|from, to| shares(Overlap::Everything, from, to));
    let identical = pairs.partners.clone();
    pairs.add_first(&|from, to| find_decided(from, to).is_some());
    for level in [Overlap::Choices, Overlap::Intro, Overlap::Text] {
        pairs.add_unique(&|from, to| shares(level, from, to));
    }
    pairs.add_closest(&|from, to| {
        let (before, now) = choose_language(&old[from], &new[to]);
        before.distance(now)
    });
    pairs.add_unique(&|from, to| shares(Overlap::Role, from, to));

    let describe = |(to, now): (usize, &'a Item<'a>)| {
        if let Some(from) = identical[to] {
            return ItemMatch { now, before: vec![propose(from, to)], change: None };
        }
        let partner = pairs.partners[to];
        if let Some(decided) = partner.and_then(|from| find_decided(from, to)) {
            return ItemMatch { now, before: vec![decided], change: Some(ItemChange::Same) };
        }

        let candidates: Vec<usize> = match partner {
            Some(from) => vec![from],
            None => pairs.leftovers().filter(|from| shares(Overlap::Role, *from, to)).collect(),
        };
        let is_unlike = |from: &usize| {
            combine(&old[*from], now).any(|(before, now)| decisions.is_new(Some(&before.id), &now.id))
        };
        let change =
            if now.iter().any(|it| decisions.is_new(None, &it.id)) && candidates.iter().all(is_unlike) {
                ItemChange::Excused
            } else if candidates.is_empty() {
                ItemChange::Added
            } else if partner.is_some() && decisions.assumes_same {
                ItemChange::Same
            } else {
                ItemChange::Undecided
            };
        ItemMatch {
            now,
            before: candidates.iter().map(|from| propose(*from, to)).collect(),
            change: Some(change),
        }
    };
    new.iter().enumerate().map(describe).collect()
}

//! Finds the questions and tasks of one text of a lesson in another.

use super::ItemChange;
use super::wording::{ALIKE, Trigrams, is_alike, is_negated, replaces_number};
use crate::collections::{by_key, sort_by_key};
use crate::learn::lesson::shown_lesson::{ItemKind, ShownItem, ShownLesson};
use std::cmp::Reverse;

/// Words of this many bytes identify a question, unlike “True or false?”.
const DISTINCTIVE: usize = 25;
/// The least part of their trigrams, in percent, that two texts of a lesson in one language share.
const SAME_LANGUAGE: u32 = 25;
/// By how much a pair's score has to lead, for the pair to be certain.
const MARGIN: u32 = 30;
/// Pairs are scored only up to this number, since files come from outside. Beyond it, edited items are uncertain.
const PAIRS_MAX: usize = 10_000;

/// An item of the present lesson, and what it was before.
pub(super) struct ItemMatch<'a> {
    pub now: &'a ShownItem,
    /// One item if that is known, else all that it may have been. A new item has none.
    pub before: Vec<&'a ShownItem>,
    /// `None` if only its place, or that of its options, differs.
    pub change: Option<ItemChange>,
}

/// Matches each item of `now` with those of `before`.
pub(super) fn match_items<'a>(before: &'a ShownLesson, now: &'a ShownLesson) -> Vec<ItemMatch<'a>> {
    let (old, new) = choose_language(before, now);
    let mut partners: Vec<Option<usize>> = vec![None; new.len()];
    let mut is_taken = vec![false; old.len()];
    for (at, item) in new.iter().enumerate() {
        partners[at] = (0..old.len()).find(|other| !is_taken[*other] && is_same(&old[*other], item));
        partners[at].into_iter().for_each(|other| is_taken[other] = true);
    }

    let pairs = rank_pairs(old, new, &is_taken, &partners);
    let mut is_doubtful = vec![false; new.len()];
    for (rank, &(score, from, to)) in pairs.iter().enumerate() {
        if is_taken[from] || partners[to].is_some() {
            continue;
        }
        let is_rival = |&(_, other_from, other_to): &(u32, usize, usize)| {
            (other_from == from || other_to == to) && !is_taken[other_from] && partners[other_to].is_none()
        };
        let rivals = pairs[rank + 1..].iter().take_while(|pair| pair.0 + MARGIN > score);
        for (_, _, other) in rivals.filter(|pair| is_rival(pair)) {
            (is_doubtful[to], is_doubtful[*other]) = (true, true);
        }
        if !is_doubtful[to] {
            (is_taken[from], partners[to]) = (true, Some(from));
        }
    }

    let describe = |(now, partner): (&'a ShownItem, Option<usize>)| match partner {
        Some(from) => ItemMatch { now, before: vec![&old[from]], change: compare(&old[from], now) },
        None => {
            let left =
                old.iter().zip(&is_taken).filter(|(it, is_taken)| !**is_taken && is_task(it) == is_task(now));
            let before: Vec<_> = left.map(|(it, _)| it).collect();
            let change = Some(if before.is_empty() { ItemChange::Added } else { ItemChange::Meaning });
            ItemMatch { now, before, change }
        }
    };
    new.iter().zip(partners).map(describe).collect()
}

pub(super) fn is_task(item: &ShownItem) -> bool {
    item.kind == ItemKind::Task
}

/// Returns the items of both in one language: the student's, if the present lesson has it.
fn choose_language<'a>(before: &'a ShownLesson, now: &'a ShownLesson) -> (&'a [ShownItem], &'a [ShownItem]) {
    let words =
        |items: &[ShownItem]| Trigrams::of(&items.iter().map(|it| it.text.as_str()).collect::<String>());
    let mut best = (0, (&[][..], &[][..]));
    for old in &before.0 {
        for new in &now.0 {
            let likeness = if old == new { 101 } else { words(old).likeness(&words(new)) + 1 };
            if likeness > best.0 {
                best = (likeness, (old, new));
            }
        }
        if best.0 > SAME_LANGUAGE {
            break;
        }
    }
    best.1
}

fn sorted_options(item: &ShownItem) -> Vec<&str> {
    by_key(item.options.iter().map(String::as_str), |option| *option)
}

fn has_same_words(one: &ShownItem, other: &ShownItem) -> bool {
    (one.kind, &one.text, &one.intro) == (other.kind, &other.text, &other.intro)
        && sorted_options(one) == sorted_options(other)
}

fn is_same(one: &ShownItem, other: &ShownItem) -> bool {
    one.scene == other.scene && has_same_words(one, other)
}

/// Lists the pairs of unmatched items that may be one, with their scores, from the best down.
fn rank_pairs(
    old: &[ShownItem],
    new: &[ShownItem],
    is_taken: &[bool],
    partners: &[Option<usize>],
) -> Vec<(u32, usize, usize)> {
    let parts = |at: usize, item: &ShownItem| {
        (at, [&item.text, &item.intro, &item.options.join(" ")].map(|words| Trigrams::of(words)))
    };
    let froms: Vec<_> = (0..old.len()).filter(|at| !is_taken[*at]).map(|at| parts(at, &old[at])).collect();
    let tos: Vec<_> =
        (0..new.len()).filter(|at| partners[*at].is_none()).map(|at| parts(at, &new[at])).collect();
    if froms.len() * tos.len() > PAIRS_MAX {
        return Vec::new();
    }

    let mut pairs = Vec::new();
    for (from, old_parts) in &froms {
        for (to, new_parts) in &tos {
            let (before, now) = (&old[*from], &new[*to]);
            let [text, intro, options] = [0, 1, 2].map(|part| old_parts[part].likeness(&new_parts[part]));
            if is_task(before) == is_task(now) && (text >= ALIKE || is_recognisable(before, now)) {
                let exact =
                    50 * u32::from(before.scene == now.scene) + 200 * u32::from(has_same_words(before, now));
                // Questions often differ in one number alone, which changes few trigrams.
                let numbers = 100 * u32::from(!replaces_number(&before.text, &now.text));
                pairs.push((2 * text + intro + options + exact + numbers, *from, *to));
            }
        }
    }
    sort_by_key(&mut pairs, |pair| Reverse(pair.0));
    pairs
}

/// Whether two items are so alike that the later is the earlier in other words.
fn is_recognisable(before: &ShownItem, now: &ShownItem) -> bool {
    let has_same_options = sorted_options(before) == sorted_options(now);
    let is_distinctive = |words: &str| words.len() >= DISTINCTIVE;
    let is_asked_above = !is_distinctive(&before.text) && !before.intro.is_empty();
    let whole = |item: &ShownItem| format!("{} {}", item.intro, item.text);

    has_same_options && (is_task(now) || is_distinctive(&now.options.concat()))
        || is_alike(&before.text, &now.text) && (!is_asked_above || is_alike(&before.intro, &now.intro))
        || !is_distinctive(&now.text) && is_asked_above && is_alike(&whole(before), &whole(now))
}

/// Says how an item has changed.
fn compare(before: &ShownItem, now: &ShownItem) -> Option<ItemChange> {
    let has_other_meaning = if is_task(now) {
        // A run is judged by the conditions, whatever their words.
        sorted_options(before) != sorted_options(now)
    } else {
        before.kind != now.kind
            || !is_recognisable(before, now)
            || is_negated(&before.text, &now.text)
            || replaces_number(&before.text, &now.text)
            || replaces_number(&before.intro, &now.intro)
    };

    let has_other_scene = before.scene != now.scene;
    if has_other_meaning {
        Some(ItemChange::Meaning)
    } else if has_other_scene && (before.pictured || now.pictured) {
        Some(ItemChange::Subject)
    } else if !has_same_words(before, now) {
        Some(ItemChange::Words)
    } else {
        has_other_scene.then_some(ItemChange::Picture)
    }
}

/// Returns the present number of each earlier option, if it has one for certain.
pub(super) fn match_options(before: &ShownItem, now: &ShownItem) -> Vec<Option<usize>> {
    let (old, new) = (&before.options, &now.options);
    let mut exact: Vec<Option<usize>> = Vec::new();
    for option in old {
        exact.push((0..new.len()).find(|at| new[*at] == *option && !exact.contains(&Some(*at))));
    }

    let is_pair = |from: usize, to: usize| {
        let (one, other) = (&old[from], &new[to]);
        exact[from].is_none()
            && !exact.contains(&Some(to))
            && is_alike(one, other)
            && !is_negated(one, other)
            && !replaces_number(one, other)
    };
    let find_reworded = |from: usize| {
        let mut found = (0..new.len()).filter(|to| is_pair(from, *to));
        let to = found.next().filter(|_| found.next().is_none())?;
        (0..old.len()).all(|other| other == from || !is_pair(other, to)).then_some(to)
    };
    let is_small = old.len() * new.len() <= PAIRS_MAX;
    (0..old.len()).map(|from| exact[from].or_else(|| is_small.then(|| find_reworded(from))?)).collect()
}

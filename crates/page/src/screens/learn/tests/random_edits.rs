//! A student answers in two languages while the teacher edits the quiz at random, and then decides at random. Each mark
//! is the one that follows from what the student saw and chose.

use super::*;
use crate::screens::learn::state::returned_work::ItemResult;
use rand::rngs::Xoshiro256PlusPlus;
use rand::{RngExt, SeedableRng};
use std::collections::BTreeMap;

const SEEDS: u64 = 400;
const ROUNDS: usize = 3;

/// A text, a rewording of it, and a text that looks alike but means something else.
type Wordings = [&'static str; 3];

const QUESTIONS: [Wordings; 6] = [
    [
        "May a leader overwrite its entries?",
        "Can a leader replace its entries?",
        "Must a leader keep its entries?",
    ],
    ["Can a committed entry be lost?", "Can a committed entry vanish?", "Can an uncommitted entry be lost?"],
    ["What if term > currentTerm?", "What happens if term > currentTerm?", "What if term < currentTerm?"],
    ["Can S1 beat S2?", "Could S1 defeat S2?", "Can S2 beat S1?"],
    ["Which of these are kept?", "Which of these survive?", "Which of these are lost?"],
    ["Elect it", "Make it the leader", "Win the term"],
];
const INTROS: Wordings =
    ["The leader does restart.", "The leader comes back.", "The leader does not restart."];
const CHOICES: [Wordings; 4] = [
    ["Yes", "Yes, always", "Yes, rarely"],
    ["One server may fail", "One failure is fine", "Two servers may fail"],
    ["It is deleted", "It is overwritten", "It is applied"],
    ["The largest", "The greatest", "The smallest"],
];
/// This question and the task have a cluster of their own.
const PICTURED: usize = 3;
const SEVERAL_RIGHT: usize = 4;
const TASK_ID: usize = 5;

/// A question or the task.
#[derive(Clone, Default)]
struct Item {
    wording: usize,
    intro: usize,
    cluster: usize,
    /// Each with its wording.
    choices: Vec<(usize, usize)>,
    /// The task has none. Its first choice says which server has to win, and how the goal is put.
    key: Vec<usize>,
    /// Whether it has other spacing, emphasis and articles.
    is_retyped: bool,
}

/// What makes an item the one that a student saw: its ID, wording, intro, cluster and sorted choices.
type Form = (usize, usize, usize, Option<usize>, Vec<(usize, usize)>);

#[derive(Clone)]
struct Quiz {
    items: Vec<Item>,
    /// The item of each step, or `None` for text.
    steps: Vec<Option<usize>>,
}

impl Item {
    fn winner(&self) -> usize {
        self.choices[0].0 % 2 + 1
    }
}

impl Quiz {
    fn write_step(&self, id: usize, is_translated: bool) -> String {
        let item = &self.items[id];
        let write = |words: &str| match (is_translated, item.is_retyped) {
            (true, _) => format!("译 {words}"),
            (_, true) => format!("*{}*", words.replace("The l", "L").replace(" a ", "  ")),
            _ => words.to_owned(),
        };
        let start =
            format!("```start\nS1:F3 1 / S2:F3 1{} / S3:F3 1\nmanual\n```\n", "2".repeat(item.cluster));
        let words = write(QUESTIONS[id][item.wording]);
        if id == TASK_ID {
            let winner = item.winner();
            let term = ["", " and term(S3) = 4", " and leaders = 1"][item.choices[0].1];
            return format!(
                "…\n\n{start}tools: timeout, deliver\ngoal: {words} :: role(S{winner}) = leader{term}\n```solution\ntimeout S{winner}\nexchange S{winner} S3\n```\n"
            );
        }

        let mut text = format!(
            "{}\n\n{}ask: {words}\n",
            write(INTROS[item.intro]),
            if id == PICTURED { &start } else { "" }
        );
        for (choice, wording) in &item.choices {
            let mark = if item.key.contains(choice) { 'x' } else { ' ' };
            text += &format!("- [{mark}] {}\n", write(CHOICES[*choice][*wording]));
        }
        let select = if item.key.len() > 1 { "select: any\n" } else { "" };
        text + if id == SEVERAL_RIGHT { "select: all\n" } else { select }
    }

    fn write(&self, is_translated: bool) -> String {
        let steps = self
            .steps
            .iter()
            .map(|id| id.map_or("See you.\n".into(), |id| self.write_step(id, is_translated)));
        format!("# Quiz\nformat: 3\nminutes: 2\n\n{}", steps.collect::<Vec<_>>().join("\n---\n\n"))
    }

    fn edit(&mut self, rng: &mut Xoshiro256PlusPlus) {
        let [step, other] = [(); 2].map(|()| rng.random_range(0..self.steps.len()));
        let id = rng.random_range(0..self.items.len());
        let item = &mut self.items[id];
        let at = rng.random_range(0..item.choices.len());
        let choice = item.choices[at].0;
        let wording = rng.random_range(0..3);
        match rng.random_range(0..14) {
            0 => self.steps.swap(step, other),
            1 => item.choices.swap(0, at),
            2 => self.steps.insert(step, None),
            3 => item.key = vec![choice],
            4 if !item.key.contains(&choice) => item.key.push(choice),
            5 => item.is_retyped ^= true,
            6 => item.wording = wording,
            7 => item.intro = wording,
            8 => item.choices[at].1 = wording,
            9 => item.choices.iter_mut().for_each(|it| it.1 = wording),
            10 if !self.steps.contains(&Some(id)) => self.steps.insert(step, Some(id)),
            10 if self.steps.iter().flatten().count() > 1 => _ = self.steps.remove(step),
            11 => item.cluster ^= 1,
            12 if item.choices.len() > 2 && !item.key.contains(&choice) => _ = item.choices.remove(at),
            13 if item.choices.iter().all(|it| it.0 != other % 4) => item.choices.insert(at, (other % 4, 0)),
            _ => {}
        }
    }

    fn form(&self, id: usize) -> Option<Form> {
        let step = self.steps.iter().position(|it| *it == Some(id))?;
        let item = &self.items[id];
        if id == TASK_ID {
            return Some((id, item.wording, 0, Some(item.cluster), vec![(item.winner(), item.choices[0].1)]));
        }
        // A step shows the last cluster before it, or else the first one.
        let around = self.steps[..=step].iter().rev().chain(&self.steps).flatten();
        let cluster =
            around.copied().find(|id| [PICTURED, TASK_ID].contains(id)).map(|id| self.items[id].cluster);
        let mut choices = item.choices.clone();
        choices.sort_unstable();
        Some((id, item.wording, item.intro, cluster, choices))
    }

    fn open(&self, tab: &StudentTab, is_translated: bool, decisions: &Decisions) -> ShownLesson {
        let [original, copy] = [false, is_translated].map(|it| without_solutions(&self.write(it)).unwrap());
        let mut shown = ShownLesson::of(&original);
        assert_eq!(shown, ShownLesson::of(&self.write(false)));
        if is_translated {
            shown.add_translation(&copy);
        }
        tab.open_shown(&copy, shown.clone(), decisions, false, 1);

        let mut other_key = self.clone();
        other_key.items.iter_mut().for_each(|item| item.key = vec![item.choices[0].0]);
        assert_eq!(without_solutions(&other_key.write(is_translated)).unwrap(), copy);
        shown
    }
}

/// What the student has seen and done.
#[derive(Default)]
struct History {
    texts: Vec<(Quiz, ShownLesson)>,
    /// The choices that were last given for each form, and the index of that text.
    given: BTreeMap<Form, (Vec<usize>, usize)>,
}

impl History {
    fn work(&mut self, tab: &StudentTab, quiz: &Quiz, rng: &mut Xoshiro256PlusPlus) {
        let shown = quiz.open(tab, rng.random(), &Decisions::default());
        for (step, id) in quiz.steps.iter().enumerate() {
            tab.go_to(step);
            let Some(id) = id.filter(|_| rng.random()) else { continue };
            let (item, form) = (&quiz.items[id], quiz.form(id).unwrap());
            let mut places = vec![rng.random_range(0..item.choices.len())];
            if id == SEVERAL_RIGHT {
                places.extend(Some(rng.random_range(0..item.choices.len())).filter(|at| *at != places[0]));
            }
            let mut chosen: Vec<usize> = places.iter().map(|at| item.choices[*at].0).collect();
            chosen.sort_unstable();
            match id {
                TASK_ID => tab.store_solution(&quiz.write(false), step),
                // The page stores nothing when an answer is repeated.
                _ if self.given.get(&form).is_some_and(|it| it.0 == chosen) => continue,
                SEVERAL_RIGHT => tab.answer(places.iter().map(|at| 1 << at).sum()),
                _ => tab.answer(places[0]),
            }
            self.given.insert(form, (chosen, self.texts.len()));
        }
        self.texts.push((quiz.clone(), shown));
    }

    /// Works out an item's points, or `None` if they depend on a decision that is not made. `is_same` is that decision.
    fn expect(&self, file: &StoredProgress, quiz: &Quiz, id: usize, is_same: Option<bool>) -> Option<u32> {
        let (item, today) = (&quiz.items[id], quiz.form(id).unwrap());
        let mark = |(chosen, _): &(Vec<usize>, usize)| {
            let left: Vec<_> =
                chosen.iter().filter(|it| item.choices.iter().any(|own| own.0 == **it)).collect();
            let count = if id == SEVERAL_RIGHT { item.key.len() } else { 1 };
            u32::from(id != TASK_ID && left.len() == count && left.iter().all(|it| item.key.contains(it)))
        };
        let mut given = self.given.iter().filter(|(form, _)| form.0 == id);
        if id == TASK_ID && given.any(|(form, _)| form.4[0].0 == item.winner()) {
            return Some(1);
        }
        if let Some(answer) = self.given.get(&today) {
            return Some(mark(answer));
        }

        // The file has its texts in the order in which they were last used.
        let place = |text: usize| {
            file.record.lessons.iter().position(|it| file.shown(&it.lesson) == Some(&self.texts[text].1))
        };
        let seen = (0..self.texts.len()).filter(|text| place(*text).is_some());
        let forms: Vec<Form> = seen.filter_map(|text| self.texts[text].0.form(id)).collect();
        let earlier = self.given.iter().filter(|(form, _)| form.0 == id).map(|(_, answer)| answer);
        match (is_same?, earlier.max_by_key(|(_, text)| place(*text))) {
            (true, Some(latest)) => Some(mark(latest)),
            (true, None) => Some(u32::from(forms.is_empty())),
            (false, _) => Some(u32::from(!forms.contains(&today))),
        }
    }
}

/// Finds a text in a table, as a teacher would recognise it.
fn recognise(table: &[Wordings], text: &str) -> Option<usize> {
    let plain = |text: &str| text.to_lowercase().replace("the l", "l").replace(" a ", " ");
    table.iter().position(|all| all.iter().any(|words| plain(text).ends_with(&plain(words))))
}

/// Answers the first open question. `is_same` has the teacher's opinion on each item.
fn decide(edit: &ItemEdit, is_same: &[bool]) -> String {
    let id = recognise(&QUESTIONS, &edit.now.text).unwrap();
    let earlier =
        edit.before.iter().find(|it| is_same[id] && recognise(&QUESTIONS, &it.wording.text) == Some(id));
    let Some(earlier) = earlier else { return edit.decide_new().to_string() };
    let pair = |text: &String| {
        let now = edit.now.choices.iter().position(|it| recognise(&CHOICES, it) == recognise(&CHOICES, text));
        now.map_or(ChoiceFate::Removed, ChoiceFate::Kept)
    };
    edit.decide_same(earlier, earlier.wording.choices.iter().filter(|_| !edit.is_task).map(pair).collect())
        .to_string()
}

#[test]
fn each_mark_follows_from_what_the_student_saw_and_the_teacher_decided() {
    let seeds = if std::env::var_os("WAVETANK_LONG").is_some() { SEEDS } else { SEEDS / 10 };
    let mut outcomes = BTreeMap::new();
    for seed in 0..seeds {
        let rng = &mut Xoshiro256PlusPlus::seed_from_u64(seed);
        let item = Item { choices: vec![(0, 0), (1, 0), (2, 0)], key: vec![0], ..Item::default() };
        let steps = (0..=TASK_ID).filter(|id| *id == 0 || rng.random_ratio(3, 4)).map(Some).collect();
        let mut quiz = Quiz { items: vec![item; TASK_ID + 1], steps };

        let (tab, mut history) = (StudentTab::at(&Rc::default(), "/"), History::default());
        for _ in 0..ROUNDS {
            history.work(&tab, &quiz, rng);
            (0..rng.random_range(1..8)).for_each(|_| quiz.edit(rng));
        }
        if history.given.is_empty() {
            continue;
        }

        let (file, text) = (tab.file(), quiz.write(false));
        let is_same: Vec<bool> = quiz.items.iter().map(|_| rng.random()).collect();
        let undecided = tab.grade(&text);
        let mut lines = String::new();
        let (class, decisions) = loop {
            let decisions = Decisions::parse("", &lines).unwrap();
            let class = tab.grade_decided(&text, &decisions);
            let Some(edit) = open_edits(&class).into_iter().next() else { break (class, decisions) };
            assert!(lines.lines().count() < 100, "seed {seed}: {edit:?}");
            lines += &(decide(&edit, &is_same) + "\n");
        };

        tab.open_returned(&text, &decisions);
        let returned = tab.lesson().returned.clone().unwrap();
        assert_eq!(returned.score().0.to_string(), read_cell(&class, "Points"), "seed {seed}");
        quiz.open(&tab, rng.random(), &decisions);
        let missing = tab.lesson().assignment().unwrap().missing();
        for item in &returned.items {
            let (step, id) = (item.step, quiz.steps[item.step].unwrap());
            let head = format!("Step {}: {}", step + 1, if id == TASK_ID { "task" } else { "question" });
            let [before, after] = [&undecided, &class].map(|class| read_cell(class, &head).parse().ok());
            let context = format!("seed {seed}, {head}\n{lines}\n{text}");
            assert_eq!(after, history.expect(&file, &quiz, id, Some(is_same[id])), "{context}");

            // Without work, a mark of 0 needs no decision.
            let is_blank = history.given.keys().all(|form| form.0 != id);
            assert_eq!(
                before.filter(|it| !is_blank || *it > 0),
                history.expect(&file, &quiz, id, None),
                "{context}"
            );
            if id != TASK_ID {
                let is_answered = matches!(item.result, ItemResult::Earned | ItemResult::Wrong);
                assert_eq!(missing.iter().all(|(at, _)| *at != step), is_answered, "{context}");
            }
            *outcomes.entry(format!("{:?}, decided: {}", item.result, before.is_none())).or_insert(0) += 1;
        }
    }
    println!("{outcomes:#?}");
    for result in ["Earned", "Wrong", "Excused", "Outdated"] {
        assert!(outcomes.contains_key(&format!("{result}, decided: true")), "{result}");
    }
}

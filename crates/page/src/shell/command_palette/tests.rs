//! Tests the ranking of the command palette's results against lists of queries.

use super::lesson_and_example_index::{PaletteSearchCorpus, parse_for_search};
use super::source::{CommandPaletteResult, CommandPaletteTarget, find_results};
use crate::commands::CommandContext;
use crate::screens::learn::course::summary::sections::{SummarySection, read_sections};
use crate::screens::learn::state::course_index::CourseIndexEntry;
use crate::shell::random_navigation_tests::open_page;
use crate::state::run_store::{NoAutosave, RunStore};
use std::fs;
use std::rc::Rc;
use wavetank_lessons::parse;
use wavetank_sim::Setup;
use wavetank_timeline::StartState;

fn read(path: &str) -> String {
    fs::read_to_string(format!("../../static/lessons/{path}")).unwrap()
}

fn read_summary(language: &str) -> Vec<SummarySection> {
    let read = |language| fs::read_to_string(format!("../../static/summary/{language}.md"));
    read_sections(&read("en").unwrap(), read(language).ok().as_deref())
}

fn read_corpus(language: &str) -> PaletteSearchCorpus {
    let rows: Vec<CourseIndexEntry> = serde_json::from_str(&read("en/index.json")).unwrap();
    let lesson = |row: &CourseIndexEntry| {
        (
            row.lesson.clone(),
            parse_for_search(&row.lesson, &read(&format!("{language}/{}.md", row.lesson))).unwrap(),
        )
    };
    let mut files = vec![read("search/en.txt"), read(&format!("search/{language}.txt"))];
    files.dedup();
    PaletteSearchCorpus::new(
        &rows.iter().filter(|row| row.successor.is_none()).map(lesson).collect::<Vec<_>>(),
        &read_summary(language),
        &files,
    )
}

/// What the palette lists in a cluster that has a leader.
fn search(corpus: &PaletteSearchCorpus, typed: &str) -> Vec<CommandPaletteResult> {
    let run_store = RunStore::new_headless(&Setup::new(5, 7), StartState::Empty, &NoAutosave, true).unwrap();
    run_store.run_for(500_000);
    find_results(
        &CommandContext {
            run_store: &run_store,
            page: &open_page(&Rc::default(), Rc::default(), &run_store),
        },
        corpus,
        typed,
    )
}

fn name_of(find: &CommandPaletteResult) -> String {
    match &find.target {
        CommandPaletteTarget::Lesson(link) => link.name.clone(),
        CommandPaletteTarget::Summary(anchor) => format!("#{anchor}"),
        CommandPaletteTarget::Example(name) => name.to_string(),
        _ => find.label.clone(),
    }
}

/// Each file is `SET.LANGUAGE.txt`. `--nocapture` shows the misses.
#[test]
fn questions_have_an_answer_among_the_first_three_results() {
    let mut failed = Vec::new();
    for file in fs::read_dir("../../tests/data/questions/search").unwrap().map(Result::unwrap) {
        let name = file.file_name().into_string().unwrap();
        if name.starts_with('.') {
            continue;
        }
        let corpus = read_corpus(name.split('.').nth(1).unwrap());
        let text = fs::read_to_string(file.path()).unwrap();
        let lines: Vec<&str> =
            text.lines().filter(|line| !line.is_empty() && !line.starts_with('#')).collect();
        let mut hits = 0;
        for line in &lines {
            let fields: Vec<&str> = line.split(" | ").collect();
            let found = search(&corpus, fields[0]);
            let first: Vec<String> = found.iter().take(3).map(name_of).collect();
            if fields[1].split([' ', ',']).any(|accepted| first.iter().any(|name| name == accepted)) {
                hits += 1;
            } else {
                println!("{line}\n    found {first:?}");
            }
        }
        println!("{name}: {hits} of {}", lines.len());
        let percent = if name.starts_with("tuning") { 95 } else { 80 };
        failed.extend((hits * 100 < lines.len() * percent).then_some(name));
    }
    assert!(failed.is_empty(), "{failed:?}");
}

#[test]
fn good_matches_about_the_run_acts_and_terms_stay_first() {
    let corpus = read_corpus("en");
    let text = fs::read_to_string("../../tests/data/questions/search_first.txt").unwrap();
    for (typed, label) in text.lines().filter_map(|line| line.split_once(" | ")) {
        assert_eq!(search(&corpus, typed)[0].label, label, "{typed}");
    }
    assert!(search(&corpus, "xyzzy").is_empty());
}

#[test]
fn a_teachers_question_is_found_but_not_by_its_answer() {
    let text = "# Zoo\nformat: 2\nminutes: 1\n\nLook.\n\n---\n\nGuess.\n\nask: Which animal?\n- [x] Zebra\n- [ ] Okapi\nbecause: Zebra.\nending: Zebra.";
    let corpus =
        PaletteSearchCorpus::new(&[("zoo.md".into(), parse_for_search("zoo.md", text).unwrap())], &[], &[]);
    assert_eq!(search(&corpus, "animals")[0].label, "Which animal?");
    assert!(search(&corpus, "zebra").is_empty());
}

#[test]
fn everyday_questions_name_places_that_exist() {
    let text = read("search/en.txt") + &read("search/zh.txt");
    let sections = read_summary("en");
    for (key, _) in text.lines().filter_map(|line| line.split_once(": ")) {
        let exists = match key.split_once(' ') {
            Some((name, step)) => {
                parse(&read(&format!("en/{name}.md"))).unwrap().steps.len() >= step.parse().unwrap()
            }
            None if key.starts_with('#') => sections.iter().any(|section| section.anchor == key[1..]),
            None => crate::panels::examples::names().any(|name| name == key),
        };
        assert!(exists, "{key}");
    }
}

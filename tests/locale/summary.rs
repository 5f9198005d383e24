//! The summary's links are true in each of its languages.

use crate::common::folders::read_visible;
use std::fs;
use std::path::Path;
use wavetank::i18n::set_catalogue;
use wavetank::learn::broken_rules::TABLE;
use wavetank::timeline::{Recording, Run};

/// Each language's catalogue, and its words for a rule that is harmless or has no switch.
const LANGUAGES: [(&str, &[&str], [&str; 2]); 2] =
    [("en", &[], ["Harmless", "No switch"]), ("zh", wavetank::i18n::CHINESE, ["无害", "没有开关"])];

/// Checks each summary, with the catalogue of its language.
fn check_summaries(check: impl Fn(&str, [&str; 2])) {
    let _catalogue = crate::lock_catalog();
    for file in read_visible("static/summary") {
        let path = file.path();
        let (_, catalogue, words) = LANGUAGES.iter().find(|it| path.file_stem().unwrap() == it.0).unwrap();
        set_catalogue(&catalogue.join("\n"));
        check(&fs::read_to_string(path).unwrap(), *words);
    }
}

/// Returns the words and the value of each link such as `[words](?parameter=value)`.
fn list_links<'a>(text: &'a str, parameter: &str) -> Vec<(&'a str, &'a str)> {
    let links = text.split('[').filter_map(|rest| rest.split_once(&format!("](?{parameter}=")));
    links.map(|(words, rest)| (words, rest.split([')', '&']).next().unwrap())).collect()
}

#[test]
fn each_linked_recording_violates_the_property_that_its_link_names() {
    check_summaries(|text, _| {
        let links = list_links(text, "show");
        assert!(!links.is_empty());
        for (words, name) in links {
            let json = fs::read_to_string(format!("static/broken/{name}.json")).expect(name);
            let run = Run::replay(&Recording::from_json(&json).unwrap()).unwrap();
            let violations = run.checker().violations().iter();
            let violated: Vec<String> = violations.map(|it| it.property.name().to_string()).collect();
            assert!(violated.iter().any(|it| it == words), "{name} violates {violated:?}, not {words}");
        }
    });
}

#[test]
fn each_rule_has_a_lesson_and_says_what_happens_without_it() {
    check_summaries(|text, words @ [harmless, _]| {
        for (_, name) in list_links(text, "lesson") {
            assert!(Path::new(&format!("static/lessons/en/{name}.md")).exists(), "{name}");
        }

        let tables = text.split("\n\n").filter(|block| block.starts_with('|') && block.contains("](?"));
        let mut harmless_rows = 0;
        for row in tables.flat_map(|table| table.lines().skip(2)) {
            let cells: Vec<&str> = row.trim_matches('|').split('|').map(str::trim).collect();
            let [_, lesson, without] = cells[..] else { panic!("{row}") };
            assert!(!list_links(lesson, "lesson").is_empty(), "{row}");
            assert!(words.contains(&without) || !list_links(without, "show").is_empty(), "{row}");
            harmless_rows += usize::from(without == harmless);
        }
        assert_eq!(harmless_rows, TABLE.iter().filter(|demo| demo.falls.is_none()).count());
    });
}

/// The page gives a translated section the address of the English one in its place.
#[test]
fn a_translation_has_the_same_headings() {
    let list_levels = |text: &str| -> Vec<_> {
        text.lines().filter(|line| line.starts_with('#')).map(|line| line.find(' ')).collect()
    };
    let english = list_levels(&fs::read_to_string("static/summary/en.md").unwrap());
    check_summaries(|text, _| assert_eq!(list_levels(text), english));
}

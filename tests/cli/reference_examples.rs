//! The example at the top of a reference page prints what the page shows.

use super::{command, decode_output, expect_exit, file, folder};
use std::fs;

fn first_block<'a>(page: &'a str, language: &str) -> &'a str {
    page.split_once(&format!("```{language}\n")).unwrap().1.split_once("```").unwrap().0
}

#[test]
fn the_first_example_of_a_page_prints_the_lines_below_it() {
    let folder = folder("reference-examples");
    for (name, code) in [("goals", 0), ("options", 0), ("broken-rules", 1), ("formats", 0)] {
        let page = fs::read_to_string(file(&format!("docs/{name}.md"))).unwrap();
        let mut printed = String::new();
        for line in first_block(&page, "sh").lines() {
            let words = shlex::split(line).unwrap();
            let output = decode_output(command(&[]).args(&words[1..]).current_dir(&folder).output().unwrap());
            assert_eq!(output.code, code, "{line}: {}", output.err);
            printed = output.out;
        }
        for part in first_block(&page, "text").split('…') {
            assert!(printed.contains(part.trim()), "{name}: {part} is not in {printed}");
        }
    }
}

#[test]
fn the_help_of_measure_describes_the_parameters() {
    assert!(expect_exit(&["measure", "--help"], 0).contains("`down=2` starts with two followers crashed."));
}

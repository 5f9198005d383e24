//! The help lists every command, fits a terminal, and has examples that work.

use super::file_arguments::create_inputs;
use super::new_and_test_server::in_folder;
use super::{command, decode_output, expect_exit, file};
use crate::folders::read_visible;
use crate::interpreter::PYTHON;
use std::fs;

/// Returns the commands that a help lists, in its order.
fn list_commands(help: &str) -> Vec<&str> {
    let rows = help.split_once("Options:").unwrap().0.lines().filter_map(|line| line.strip_prefix("  "));
    rows.filter_map(|row| row.split(' ').next()).filter(|name| !["", "help"].contains(name)).collect()
}

#[test]
fn every_command_is_in_a_group_and_is_completed() {
    let help = expect_exit(&["--help"], 0);
    assert!(help.contains("\nTeach:\n  lesson ") && help.lines().all(|line| line.len() <= 80), "{help}");
    let mut grouped = list_commands(&help);
    grouped.push("help");
    grouped.sort_unstable();

    let script = expect_exit(&["completions", "bash"], 0);
    let mut completed: Vec<&str> =
        script.lines().filter_map(|line| line.trim().strip_prefix("wavetank,")?.strip_suffix(')')).collect();
    completed.sort_unstable();
    assert_eq!(grouped, completed);
    for shell in ["zsh", "fish", "powershell"] {
        assert!(expect_exit(&["completions", shell], 0).contains("step-limit"), "{shell}");
    }
}

#[test]
fn every_help_is_wrapped_and_its_examples_run() {
    let folder = create_inputs("examples");
    fs::create_dir(folder.join("logs")).unwrap();
    fs::copy(file("tests/data/foreign/ovsdb/replaced/a.db"), folder.join("logs/a.db")).unwrap();
    let mut names: Vec<String> =
        list_commands(&expect_exit(&["--help"], 0)).into_iter().map(String::from).collect();
    names.extend(
        list_commands(&expect_exit(&["lesson", "--help"], 0)).iter().map(|name| format!("lesson {name}")),
    );

    for name in names {
        let help = in_folder(&folder, &format!("{name} --help")).out;
        assert!(help.lines().all(|line| line.chars().count() <= 80), "{help}");
        // clap's own note on `-h` is no example.
        assert!(!help.replace("'-h'", "").contains(" '"), "cmd.exe has no single quotes: {help}");
        let section = help.split_once("Examples:\n").expect(&name).1.split("\n\n").next().unwrap();
        assert!(section.contains(&format!("  wavetank {name}")), "{help}");

        for line in section.lines().filter(|line| !line.starts_with("  #")) {
            let words = shlex::split(line.strip_prefix("  wavetank ").expect(line)).unwrap();
            let words: Vec<&str> = words.iter().map(String::as_str).collect();
            let expected = match words[..] {
                // The starter is incomplete, and the recording has a violation.
                ["test", ..] | ["run", "run.json"] => 1,
                // Shards and facts are missing.
                ["merge" | "together", ..] => 3,
                _ => 0,
            };
            let output = decode_output(command(&words).current_dir(&folder).output().unwrap());
            assert_eq!(output.code, expected, "{line}\n{}{}", output.out, output.err);
        }
    }
}

#[test]
fn common_mistakes_get_the_right_command() {
    let folder = create_inputs("hints");
    for (line, hint) in [
        ("serve", "`npx wavetank serve`"),
        ("test server.py", &format!("wavetank test -- {PYTHON} server.py")),
    ] {
        let output = in_folder(&folder, line);
        assert!(output.code == 2 && output.err.contains(hint), "{}", output.err);
    }
}

/// Returns the topic of each page that a part of `docs/SUMMARY.md` lists.
fn list_pages(contents: &str) -> Vec<&str> {
    let pages = contents.lines().filter_map(|line| line.split_once("](")?.1.strip_suffix(".md)"));
    pages.map(|page| if page == "README" { "manual" } else { page }).collect()
}

#[test]
fn the_topics_are_the_pages_of_the_manual_and_the_guides_are_named() {
    let contents = fs::read_to_string(file("docs/SUMMARY.md")).unwrap();
    let help = expect_exit(&["--help"], 0);
    let topics = help.split_once("a part of the manual:").unwrap().1.trim_end().trim_end_matches('.');
    assert_eq!(Vec::from_iter(topics.split(',').map(str::trim)), list_pages(&contents));

    for topic in list_pages(&contents) {
        let page =
            fs::read_to_string(file(&format!("docs/{}.md", topic.replace("manual", "README")))).unwrap();
        let title = page.lines().find_map(|line| line.strip_prefix("# "));
        assert_eq!(expect_exit(&["help", topic], 0).lines().next(), title);
    }
    for guide in list_pages(contents.split("\n# ").find(|part| part.starts_with("Guides")).unwrap()) {
        assert!(help.contains(&format!("\n  wavetank help {guide} ")), "{help}");
    }
}

#[test]
fn a_topic_describes_its_links_and_pictures_and_has_no_comments() {
    let read = |topic| Vec::from_iter(expect_exit(&["help", topic], 0).split_whitespace()).join(" ");
    let guide = read("real-cluster");
    for words in [
        "[Picture: The terms and events of three etcd servers]",
        "etcd.zip (on the page: manual/examples/etcd.zip)",
        "(on the page: ?import)",
        "condition (`wavetank help goals`)",
    ] {
        assert!(guide.contains(words), "{words}: {guide}");
    }
    assert!(!read("commands").contains("<!--"));
}

#[test]
fn no_message_or_help_says_tape_or_gesture_or_cites_a_file_of_the_manual() {
    let help = expect_exit(&["--help"], 0);
    let helps = list_commands(&help).into_iter().map(|name| expect_exit(&[name, "--help"], 0));
    let catalogues = read_visible(file("static/words/en"));
    for text in helps.chain(catalogues.map(|entry| fs::read_to_string(entry.path()).unwrap())) {
        for line in text.to_lowercase().lines().filter(|line| !line.starts_with('#')) {
            // Users don't see the names of messages and variables.
            let mut words = line.split(|letter: char| !letter.is_alphabetic() && !"-$".contains(letter));
            assert!(!words.any(|word| ["tape", "gesture"].contains(&word.trim_end_matches('s'))), "{line}");
            assert!(!line.contains("docs/"), "{line}");
        }
    }
}

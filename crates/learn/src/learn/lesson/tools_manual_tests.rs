//! Checks `docs/commands.md` against the tables of tools and commands.

use super::script::{BLOCK_COMMANDS, ScriptCommand};
use super::tools_for_actions::{find_tools, tool_names, tools_for_command};
use super::{TOOLS, parse};
use crate::console::{self, COMMANDS, CommandHelp};
use std::collections::BTreeSet;

const MANUAL: &str = include_str!("../../../../../docs/commands.md");

/// Returns the pieces of code in each cell, for all table rows with this many cells.
fn rows<const CELLS: usize>() -> impl Iterator<Item = [Vec<String>; CELLS]> {
    let code = |cell: &str| cell.split('`').skip(1).step_by(2).map(|it| it.replace("\\|", "|")).collect();
    let rows = MANUAL.lines().filter(|line| line.starts_with("| `"));
    rows.filter_map(move |row| Vec::from_iter(row.split_terminator(" |").map(code)).try_into().ok())
}

#[test]
fn each_tool_has_a_row_and_a_command_of_its_name() {
    let mut listed = BTreeSet::new();
    for [name, _, example, other_names] in rows() {
        let name = &name[0];
        let [tool] = find_tools(name)[..] else { panic!("{name} is not one tool") };
        assert_eq!(ScriptCommand::parse(&example[0]).unwrap().keyword(), name);
        assert!(tools_for_command(name).any(|it| it == tool), "{name}");
        assert!(other_names.iter().all(|other| find_tools(other) == [tool]), "{name}");
        listed.insert(name.clone());
    }
    assert_eq!(listed, tool_names().into_iter().map(String::from).collect());

    for ((released, _), name) in TOOLS.iter().zip(tool_names()) {
        assert_eq!(CommandHelp::of(released).map(|help| help.name), Some(name));
    }
}

#[test]
fn each_command_has_an_example_that_parses() {
    let examples: Vec<String> = rows().flat_map(|[examples, _]| examples).collect();
    for example in &examples {
        let lesson = parse(&format!("# A\nminutes: 1\n\nGo.\n\n```start\n{example}\n```\n"));
        assert!(lesson.is_ok() || console::parse(example).is_ok(), "{example}");
    }
    for name in COMMANDS.iter().map(|help| help.name).chain(BLOCK_COMMANDS) {
        assert!(examples.iter().any(|example| example.split(' ').next() == Some(name)), "{name}");
    }
}

//! Colour, progress and the pager appear on a capable terminal, and nowhere else.

use super::file_arguments::create_inputs;
use crate::interpreter::PYTHON;
use std::path::Path;
use std::process::{Command, Stdio};

const GREEN: &str = "\x1b[32m";
const RED: &str = "\x1b[31m";

/// Runs a command on a pseudo-terminal, and returns all that it printed.
fn run_on_terminal(folder: &Path, line: &str, variables: &[(&str, &str)]) -> String {
    let mut python = Command::new(PYTHON);
    python.args(["-c", "import pty, sys; pty.spawn(sys.argv[1:])", env!("CARGO_BIN_EXE_wavetank")]);
    for name in ["NO_COLOR", "CLICOLOR", "CLICOLOR_FORCE"] {
        python.env_remove(name);
    }
    python.env("TERM", "xterm").envs(variables.iter().copied());
    let output = python.args(line.split(' ')).current_dir(folder).stdin(Stdio::null()).output().unwrap();
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn verdicts_are_coloured_unless_the_environment_forbids_it() {
    let folder = create_inputs("terminal-colour");
    for (line, colour, verdict) in [
        ("run run.json", RED, "Election Safety was violated"),
        ("fuzz --seeds 0..1 --length 1s", GREEN, "All properties held."),
        ("check-history history.json", GREEN, "1 operation: linearizable."),
        ("test --stage 1 -- python3 server.py", RED, "Stage 1, Vote: FAILED."),
    ] {
        let coloured = run_on_terminal(&folder, line, &[]);
        assert!(coloured.contains(&format!("{colour}{verdict}")), "{coloured:?}");
        let plain = run_on_terminal(&folder, line, &[("NO_COLOR", "1")]);
        assert!(plain.contains(verdict) && !plain.contains(colour), "{plain:?}");
        let dumb = run_on_terminal(&folder, line, &[("TERM", "dumb"), ("CI", "true")]);
        assert!(dumb.contains(verdict) && !dumb.contains('\x1b'), "{dumb:?}");
    }
    assert!(!run_on_terminal(&folder, "run run.json --json", &[]).contains(RED));
}

#[test]
fn progress_is_shown_unless_the_terminal_is_dumb() {
    for (term, is_shown) in [("xterm", true), ("dumb", false)] {
        let text = run_on_terminal(Path::new("."), "fuzz --seeds 0..2 --length 1s", &[("TERM", term)]);
        assert_eq!(text.contains(" a second, "), is_shown, "{text:?}");
    }
}

#[test]
fn the_manual_goes_through_the_pager_if_there_is_one() {
    for (pager, start) in [("tr a-z A-Z", "THE COMMAND LINE"), ("", "The command line")] {
        assert!(run_on_terminal(Path::new("."), "help command-line", &[("PAGER", pager)]).starts_with(start));
    }
}

//! `cargo xtask pars`: searches for the fewest moves that solve each challenge and experiment. A challenge's
//! number is written into its lesson, in every language. The tests in `tests/it/learn` write the experiments'
//! numbers into a separate file.
//!
//! A lesson's line `par:` is the only place for its number: the index, the page and the tests read it there.

use crate::repo_files;
use crate::subprocess::{TaskResult, cargo, command, format_command_line, output, run};
use std::path::Path;

const LESSONS: &str = "static/lessons";
/// The language whose lessons are searched. The others have the same commands.
const SEARCHED: &str = "en";
const PAR: &str = "par: ";

/// Searches for the fewest moves of every challenge, and corrects the lessons that state another number.
pub fn update_lessons() -> TaskResult {
    // Building this test, which is run below, also builds the command line.
    let test = ["test", "--test", "it", "learn::fewest_moves::"];
    run(cargo().args(test).arg("--no-run"))?;
    let program =
        repo_files::target_dir().join("debug").join(format!("wavetank{}", std::env::consts::EXE_SUFFIX));
    let folder = repo_files::root().join(LESSONS);
    let mut changed = 0;
    for path in repo_files::files(&folder.join(SEARCHED), ".md") {
        let Some(declared) = par_of(&repo_files::read(&path)?) else { continue };
        let name = path.file_name().unwrap_or_default();
        let mut search = command(&program);
        search.args(["lesson", "par"]).arg(&path);
        let found = output(&mut search).and_then(|text| par_of(&text));
        let found = found.ok_or_else(|| format!("`{}` has found no par.", format_command_line(&search)))?;
        println!("{:<24} {found}", name.to_string_lossy());
        if found != declared {
            changed += 1;
            println!("  It was {declared}.");
            for lesson in
                repo_files::files(&folder, ".md").iter().filter(|file| file.file_name() == Some(name))
            {
                correct(lesson, &found)?;
            }
        }
    }
    if changed > 0 {
        println!(
            "The first solution of a challenge takes as many moves as its par: see `wavetank lesson check`."
        );
        println!("`WAVETANK_GOLDEN=write cargo test --test it learn::lessons::` renews the index.");
    }
    run(cargo().args(test).env("WAVETANK_GOLDEN", "write"))
}

/// Returns the value of the line `par:`, the fewest moves, in a lesson or in a search's output.
fn par_of(text: &str) -> Option<String> {
    text.lines().find_map(|line| Some(line.strip_prefix(PAR)?.trim().to_owned()))
}

fn correct(path: &Path, par: &str) -> TaskResult {
    repo_files::write(path, &with_par(&repo_files::read(path)?, par))
}

fn with_par(text: &str, par: &str) -> String {
    let line = |line: &str| if line.starts_with(PAR) { format!("{PAR}{par}\n") } else { format!("{line}\n") };
    text.lines().map(line).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_fewest_moves_are_found_and_corrected_in_place() {
        let text = "# Two kings\nminutes: 2\npar: 4\n\nMake two leaders.\n";
        assert_eq!(par_of(text).as_deref(), Some("4"));
        assert_eq!(with_par(text, "5"), text.replace('4', "5"));
        assert_eq!(par_of("# Votes\nminutes: 5\n"), None);
    }
}

//! Pictures are drawn from views: in `ui/picture`, only the files called `source.rs` look at the run.

use crate::project;
use crate::run::Outcome;
use crate::tokens::{Kind, Token, tokens};

/// The types that hold a run.
const HOLDERS: [&str; 3] = ["Run", "Timeline", "World"];

/// Reads every source of the pictures and says where one looks at the run.
pub fn check() -> Outcome {
    let root = project::root();
    let mut count = 0;
    for path in project::files(&root.join("src/ui/picture"), ".rs") {
        if path.ends_with("source.rs") {
            continue;
        }
        let file = path.strip_prefix(&root).unwrap_or(&path);
        for line in looks(&project::read(&path)?) {
            eprintln!("{}:{line}: looks at the run.", file.display());
            count += 1;
        }
    }
    match count {
        0 => Ok(()),
        n => Err(format!("{n} lines that draw look at the run: move that to the picture's source.rs.")),
    }
}

/// The lines that name a run, or get at one. A closure gets the run without naming its type, so the ways to it count too.
fn looks(source: &str) -> Vec<u32> {
    let all = tokens(source);
    let mut lines: Vec<u32> =
        (0..all.len()).filter(|at| is_look(&all[*at..])).map(|at| all[at].line).collect();
    lines.dedup();
    lines
}

/// Whether these tokens begin with a look at the run.
fn is_look(from: &[Token]) -> bool {
    let name = |at: usize| match from.get(at).map(|token| &token.kind) {
        Some(Kind::Name(name)) => name.as_str(),
        Some(Kind::Mark('.')) => ".",
        Some(Kind::Mark('(')) => "(",
        _ => "",
    };
    HOLDERS.contains(&name(0))
        || matches!((name(0), name(1), name(2)), ("tank", ".", "with" | "look") | (".", "run" | "world", "("))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_run_is_found_by_its_type_and_by_the_ways_to_it() {
        let cases = [
            ("use crate::timeline::{Run, Target};", true),
            ("fn span(world: &World) {}", true),
            ("tank.with(|it| it.events().len())", true),
            ("self.tank.look(|it| it.known_us())", true),
            ("other.with(|it| it.world().now_us())", true),
            ("use crate::timeline::{Tape, Target};", false),
            ("Places { known, ..run.places }", false),
            ("easel.look(|board| board.cursor)", false),
            ("tank.select(None); // Not the Run.", false),
        ];
        for (source, found) in cases {
            assert_eq!(looks(source).contains(&1), found, "{source}");
        }
    }
}

//! `cargo xtask weigh`: what the page that `cargo xtask dist` has made consists of.

use crate::project;
use crate::run::{Outcome, cargo, command, run};
use crate::setup;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Prints the sizes of files as they go over the wire, then what the modules are made of, in raw bytes.
pub fn weigh() -> Outcome {
    let dist = project::root().join("dist");
    let made = project::target().join("page");
    let modules = modules(&dist)?;
    setup::node()?;
    run(command("node").arg("tests/page/sizes.mjs").arg(&dist))?;
    println!();
    let named = modules.iter().map(|(name, _)| made.join(name));
    for (named, (_, published)) in named.clone().zip(&modules) {
        run(cut("same").arg(named).arg(published))
            .map_err(|_| "dist/ is of another build than target/page: `cargo xtask dist` makes both.")?;
    }
    run(cut("weigh").args(named))
}

fn cut(word: &str) -> Command {
    let mut cut = cargo();
    cut.args(["run", "--quiet", "--package", "wasm-split", "--", word]);
    cut
}

/// The modules in a folder with a page, each with the name of the same module with names.
fn modules(folder: &Path) -> Outcome<Vec<(&'static str, PathBuf)>> {
    let files = project::files_in(folder, ".wasm");
    let find = |start: &str| {
        let begins =
            |path: &&PathBuf| path.file_name().is_some_and(|name| name.to_string_lossy().starts_with(start));
        files.iter().find(begins).cloned()
    };
    match (find("page-"), find("late-").zip(find("tools-"))) {
        (Some(first), Some((late, tools))) => {
            Ok(vec![("first.named.wasm", first), ("late.named.wasm", late), ("tools.named.wasm", tools)])
        }
        (Some(whole), None) => Ok(vec![("whole.named.wasm", whole)]),
        (None, _) => Err("there is no page in dist/ to weigh: `cargo xtask dist` builds it.".into()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::fs;

    #[test]
    fn a_page_is_weighed_whole_or_in_parts() {
        let folder = std::env::temp_dir().join(format!("wavetank-weigh-{}", std::process::id()));
        fs::create_dir_all(&folder).unwrap();
        let names =
            || modules(&folder).map(|modules| modules.iter().map(|(name, _)| *name).collect::<Vec<_>>());
        assert!(names().unwrap_err().contains("no page in dist/"));
        fs::write(folder.join("page-01.wasm"), "").unwrap();
        assert_eq!(names().unwrap(), ["whole.named.wasm"]);
        fs::write(folder.join("late-01.wasm"), "").unwrap();
        fs::write(folder.join("tools-01.wasm"), "").unwrap();
        assert_eq!(names().unwrap(), ["first.named.wasm", "late.named.wasm", "tools.named.wasm"]);
        fs::remove_dir_all(folder).unwrap();
    }
}

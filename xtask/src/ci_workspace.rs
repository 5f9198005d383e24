//! Tests `.ci/workspace`, which copies a clone to where Cargo's output from earlier runs is.

use crate::repo_files::{self, write};
use std::fs::{self, File};
use std::path::Path;
use std::process::{self, Command};
use std::time::{Duration, SystemTime};

const COMPILED: &str = "target/debug/wavetank";

fn run(program: &mut Command, folder: &Path) {
    assert!(program.current_dir(folder).status().unwrap().success());
}

#[test]
fn the_copy_has_the_clones_files_and_cargos_output_and_only_changed_files_are_newer() {
    let folder = std::env::temp_dir().join(format!("wavetank-workspace-{}", process::id()));
    let [first, second, copy] = ["first", "second", "copy"].map(|name| folder.join(name));
    let make_clone = |clone: &Path, files: &[(&str, &str)]| {
        for (name, text) in [(".gitignore", "/target\n/dist\n"), ("same", "same")].iter().chain(files) {
            write(&clone.join(name), text).unwrap();
        }
        run(Command::new("git").args(["init", "--quiet"]), clone);
        run(Command::new("git").args(["add", "--all"]), clone);
    };
    let copy_from = |clone| run(Command::new(repo_files::root().join(".ci/workspace")).arg(&copy), clone);
    let read = |name| fs::read_to_string(copy.join(name)).ok();
    let modified = |name| fs::metadata(copy.join(name)).unwrap().modified().unwrap();

    make_clone(&first, &[("edited", "old"), ("deleted", ""), ("damaged", "whole")]);
    copy_from(&first);
    let copied_at = modified("same");
    for leftover in [COMPILED, "target/assets/page.css", "dist/index.html", "stray", "damaged"] {
        write(&copy.join(leftover), "leftover").unwrap();
    }

    // An edit has to look new to Cargo even if its file is older than the last build.
    make_clone(&second, &[("edited", "staged"), ("deleted", ""), ("damaged", "whole")]);
    for (name, text) in [("edited", "new"), ("untracked", "new"), ("dist/ignored", "")] {
        write(&second.join(name), text).unwrap();
    }
    let long_ago = SystemTime::now() - Duration::from_hours(24);
    File::open(second.join("edited")).unwrap().set_modified(long_ago).unwrap();
    fs::remove_file(second.join("deleted")).unwrap();
    copy_from(&second);

    for (name, text) in
        [("edited", "new"), ("untracked", "new"), ("damaged", "whole"), (COMPILED, "leftover")]
    {
        assert_eq!(read(name).as_deref(), Some(text), "{name}");
    }
    for name in ["deleted", "stray", "dist", "target/assets"] {
        assert!(!copy.join(name).exists(), "{name}");
    }
    assert_eq!(modified("same"), copied_at);
    assert!(modified("edited") >= modified(COMPILED));
    fs::remove_dir_all(folder).unwrap();
}

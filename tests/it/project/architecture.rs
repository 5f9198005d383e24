//! Checks the documentation's claims about the source code.

use crate::common::folders::read_visible;
use std::path::{Path, PathBuf};

/// Every Rust file below a folder.
fn sources(folder: &Path) -> Vec<PathBuf> {
    let entries = read_visible(folder).map(|entry| entry.path());
    let files = entries.flat_map(|path| if path.is_dir() { sources(&path) } else { vec![path] });
    files.filter(|path| path.extension().is_some_and(|extension| extension == "rs")).collect()
}

/// Only the dispatcher may call the run store's `apply_action` and `apply_actions`. Any other caller would
/// bypass the open lesson's restrictions.
#[test]
fn actions_reach_the_run_store_only_through_the_dispatcher() {
    let ui = Path::new(env!("CARGO_MANIFEST_DIR")).join("crates/page/src");
    let mut naming = sources(&ui);
    naming.retain(|path| std::fs::read_to_string(path).unwrap().contains("apply_action"));
    naming.sort();
    assert_eq!(
        naming,
        [ui.join("commands/dispatch.rs"), ui.join("state/run_store.rs")],
        "call `commands::dispatch_action` instead"
    );
}

/// Plain `cargo test` has to be quick, and to work without Go.
#[test]
fn every_slow_test_is_ignored_by_plain_cargo_test() {
    let mut count = 0;
    for path in sources(&Path::new(env!("CARGO_MANIFEST_DIR")).join("tests")) {
        let text = std::fs::read_to_string(&path).unwrap();
        let Some((_, rest)) = text.split_once("\nmod slow {") else { continue };
        for test in rest.split("\n}\n").next().unwrap().split("#[test]").skip(1) {
            assert!(test.trim_start().starts_with("#[ignore = \"slow\"]"), "{}", path.display());
            count += 1;
        }
    }
    assert!(count > 0);
}

/// `crates/raft/README.md` maps the paper's sections to functions.
#[test]
fn every_function_that_the_table_of_sections_names_exists() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let text = std::fs::read_to_string(root.join("crates/raft/README.md")).unwrap();
    let mut named = 0;
    let table = text.split("## Where the paper's sentences are").nth(1).unwrap();
    let table = table.split("\n## ").next().unwrap();
    let is_row = |line: &&str| line.starts_with("| §") || line.starts_with("| D");
    for row in table.lines().filter(is_row) {
        let columns: Vec<&str> = row.split('|').map(str::trim).collect();
        let file = columns[2].trim_matches('`');
        let source = std::fs::read_to_string(root.join("crates/raft/src").join(file)).unwrap();
        for function in columns[3].split(", ").map(|name| name.trim_matches('`')) {
            let defined = ["(", "<"].iter().any(|next| source.contains(&format!("fn {function}{next}")));
            assert!(defined, "{file} has no function {function}, which crates/raft/README.md names");
            named += 1;
        }
    }
    assert!(named > 80, "only {named} functions are named");
}

/// Cargo notices a changed file in such a folder by itself, but not a new one.
#[test]
fn every_folder_that_is_compiled_in_is_watched_by_a_build_script() {
    let mut count = 0;
    for entry in read_visible(Path::new(env!("CARGO_MANIFEST_DIR")).join("crates")) {
        let script = std::fs::read_to_string(entry.path().join("build.rs")).unwrap_or_default();
        for path in sources(&entry.path()) {
            let source = std::fs::read_to_string(&path).unwrap();
            for rest in source.split("include_dir!(\"$CARGO_MANIFEST_DIR/").skip(1) {
                let (folder, _) = rest.split_once('"').unwrap();
                assert!(script.contains(&format!("rerun-if-changed={folder}\"")), "{path:?}: {folder}");
                count += 1;
            }
        }
    }
    assert!(count > 0);
}

#[test]
fn no_two_public_types_of_the_engine_share_a_name() {
    let mut files_by_name = std::collections::BTreeMap::<String, Vec<PathBuf>>::new();
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("crates");
    let crates = read_visible(&root);
    let engine =
        crates.map(|entry| entry.path()).filter(|path| !path.ends_with("page") && !path.ends_with("cli"));
    for path in engine.flat_map(|folder| sources(&folder)) {
        for line in std::fs::read_to_string(&path).unwrap().lines() {
            let words: Vec<&str> =
                line.trim().split(|letter: char| !letter.is_alphanumeric() && letter != '_').collect();
            if let ["pub", "struct" | "enum" | "trait" | "type", name, ..] = words[..]
                && !name.is_empty()
            {
                files_by_name.entry(name.into()).or_default().push(path.clone());
            }
        }
    }
    assert!(files_by_name.contains_key("Node"));

    files_by_name.retain(|_, files| files.len() > 1);
    assert!(files_by_name.is_empty(), "{files_by_name:#?}");
}

//! `cargo xtask check`: formatting, lints and the project's own static checks.

use crate::subprocess::{NamedSubtask, TaskResult, cargo, command, format_duration, npm, output, run};
use crate::{
    doc_links, import_cycles, layer_check, local_path_lint, python_kit, repo_files, setup, translation_check,
    view_separation, wasm_tool_versions,
};
use std::path::Path;
use std::time::Instant;

/// The checks that only `--long` includes. Each compiles the engine once more, for code that rarely changes.
const LONG_CHECKS: [&str; 2] = ["clippy, peers", "docs"];

/// Runs the checks, or the one called `--only`, then says which failed.
pub fn check(only: Option<&str>, is_long: bool) -> TaskResult {
    if only.is_none() {
        setup::ensure_rustup_components()?;
        setup::wasm_target()?;
    }
    let checks: [NamedSubtask; 20] = [
        ("versions agree", || wasm_tool_versions::read().map(drop)),
        ("lock files", check_lockfiles),
        ("layers", layer_check::check),
        ("cycles", import_cycles::check),
        ("views", view_separation::check),
        ("links", doc_links::check),
        ("words", translation_check::check),
        ("no machine paths, no registry addresses", local_path_lint::check),
        ("fmt", fmt),
        ("javascript lint", || run_lint_script("lint")),
        ("javascript types", || run_lint_script("types")),
        ("python kit", python_kit::check),
        ("python lint", python_lint),
        ("python types", python_types),
        ("go lint", go_lint),
        ("shell lint", shell_lint),
        ("clippy, native", clippy_native),
        ("clippy, wasm32", clippy_wasm),
        ("clippy, peers", clippy_peers),
        ("docs", docs),
    ];
    if only.is_some_and(|only| checks.iter().all(|(name, _)| *name != only)) {
        return Err(format!("`--only` takes one of: {}.", checks.map(|(name, _)| name).join("; ")));
    }
    let mut failed = Vec::new();
    let is_wanted = |name: &str| match only {
        Some(only) => only == name,
        None => is_long || !LONG_CHECKS.contains(&name),
    };
    for (name, check) in checks.into_iter().filter(|(name, _)| is_wanted(name)) {
        println!("xtask: checking {name} …");
        let start = Instant::now();
        match check() {
            Ok(()) => println!("xtask: {name}: fine ({}).", format_duration(start.elapsed())),
            Err(sentence) => {
                eprintln!("xtask: {name}: {sentence}");
                failed.push(name);
            }
        }
    }
    if failed.is_empty() { Ok(()) } else { Err(format!("to be mended: {}.", failed.join("; "))) }
}

/// Checks that every Cargo.lock is up to date. Otherwise cargo would choose new versions, or fail under
/// `--locked`.
fn check_lockfiles() -> TaskResult {
    let listed = output(command("git").args(["ls-files", "--", "Cargo.lock", "*/Cargo.lock"]));
    let listed =
        listed.filter(|list| !list.is_empty()).ok_or("`git ls-files` has not listed the lock files.")?;
    let is_old = |lock: &&str| {
        let manifest = Path::new(lock).with_file_name("Cargo.toml");
        let mut metadata = cargo();
        metadata.args(["metadata", "--locked", "--format-version", "1", "--manifest-path"]).arg(manifest);
        output(&mut metadata).is_none()
    };
    let old: Vec<&str> = listed.lines().filter(is_old).collect();
    match old[..] {
        [] => Ok(()),
        _ => Err(format!(
            "out of date: {}. `cargo metadata --manifest-path` with the Cargo.toml beside it brings it up to date.",
            old.join(", ")
        )),
    }
}

/// Checks the formatting of all Cargo workspaces.
fn fmt() -> TaskResult {
    run(cargo().args(["fmt", "--all", "--check"]))?;
    run(cargo().args(["fmt", "--manifest-path", "peers/Cargo.toml", "--check"]))?;
    run(cargo().args(["fmt", "--manifest-path", "peers/guests/Cargo.toml", "--check"]))
}

fn python_lint() -> TaskResult {
    let ruff = setup::from_pypi("ruff", "0.17.9")?;
    let options = ["--quiet", "--no-cache", "--config", "tools/lint/ruff.toml"];
    let folders = ["crates/guest/kits", "static/write", "tests/guest"];
    run(command(&ruff).arg("check").args(options).args(folders))?;
    run(command(&ruff).args(["format", "--check"]).args(options).args(folders))
}

fn python_types() -> TaskResult {
    let sources = ["crates/guest/kits", "static/write/host.py"];
    let mut mypy = command(setup::from_pypi("mypy", "2.5.0")?);
    run(mypy.args(["--strict", "--cache-dir"]).arg(repo_files::target_dir().join("mypy")).args(sources))
}

fn go_lint() -> TaskResult {
    let modules = [setup::GO_KIT, "tests/lab/src"];
    match output(command(setup::ensure_go()?.join("gofmt")).arg("-l").args(modules)).as_deref() {
        Some("") => modules.into_iter().try_for_each(|module| run(&mut setup::go_command("vet", module)?)),
        files => Err(format!("run `gofmt -w` on {}.", files.unwrap_or("the Go files"))),
    }
}

fn shell_lint() -> TaskResult {
    setup::require_node()?;
    run(command("node")
        .args(["tools/lint/check.mjs", "shell"])
        .env("SHELLCHECK", setup::ensure_shellcheck()?))
}

/// Runs a script of tools/lint.
fn run_lint_script(script: &str) -> TaskResult {
    setup::node_modules("tools/lint")?;
    // The type check needs the declarations in the code editor's npm package.
    setup::node_modules(".")?;
    run(npm().args(["--prefix", "tools/lint", "run", "--silent", script]))
}

fn clippy_native() -> TaskResult {
    // `--all-targets` leaves the slow programs out, even if they are named beside it.
    [&["--all-targets"][..], &crate::testing::SLOW_PROGRAMS].into_iter().try_for_each(|targets| {
        let mut clippy = cargo();
        clippy.args(["clippy", "--workspace", "--features", "cli,page,npm,jobs,judge"]).args(targets);
        run(clippy.args(["--", "-D", "warnings"]))
    })
}

/// Runs clippy on the code that is built for WebAssembly: the page, the npm package, and all that
/// `cargo test --target wasm32-unknown-unknown` compiles.
fn clippy_wasm() -> TaskResult {
    let mut clippy = cargo();
    clippy.args([
        "clippy",
        "--features",
        "page,npm,jobs,judge",
        "--target",
        setup::WASM,
        "--lib",
        "--tests",
        "--examples",
    ]);
    clippy.args(["--bin=page", "--bin=jobs", "--bin=judge", "--bin=trials", "--bin=wavetank"]);
    run(clippy.args(["--", "-D", "warnings"]))
}

/// Runs clippy on the workspaces in `peers`. With one folder and one profile, they share their dependencies.
fn clippy_peers() -> TaskResult {
    ["peers/Cargo.toml", "peers/guests/Cargo.toml"].into_iter().try_for_each(|manifest| {
        let mut clippy = cargo();
        clippy.args(["clippy", "--locked", "--all-targets", "--manifest-path", manifest]);
        clippy.arg("--target-dir").arg(repo_files::target_dir().join("peers"));
        clippy.envs([("CARGO_PROFILE_DEV_DEBUG", "false"), ("CARGO_PROFILE_DEV_OPT_LEVEL", "0")]);
        run(clippy.args(["--", "-D", "warnings"]))
    })
}

/// Runs rustdoc with the features of the page and the npm package, so that it covers every module.
fn docs() -> TaskResult {
    let mut doc = cargo();
    doc.args(["doc", "--no-deps", "--lib", "--features", "page,npm"]).args(setup::FOR_WASM);
    run(doc.args(["--package", "wavetank*"]).env("RUSTDOCFLAGS", "-D warnings"))
}

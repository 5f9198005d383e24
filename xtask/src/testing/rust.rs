//! The phases whose tests are written in Rust.

use super::counts::{TestCounts, run_rust};
use super::{TestSelection, TestTier};
use crate::browser_setup::{self, ChromeInstallation};
use crate::subprocess::{TaskResult, cargo, format_command_line, output, run, run_streaming};
use crate::wasm_build_tools::BuildTool;
use crate::{campaign_doc_tests, repo_files, setup};
use std::path::PathBuf;
use std::process::Command;

/// Cargo's arguments for every native test build. They never vary, so that no crate is rebuilt with other
/// features.
const NATIVE: [&str; 3] = ["--workspace", "--features", "cli,page"];

/// The packages whose tests take long to compile or to run: one that uses the engine, and one that doesn't.
const RANDOMISED: &str = "randomised";
const STANDALONE: &str = "figure2";

/// In the other packages, slow tests have this in their module path.
const SLOW_MODULE: &str = "slow::";

/// Runs the quick native tests: the engine, the command line, and the parts of the page that need no browser.
pub fn native(selection: TestSelection) -> TaskResult<TestCounts> {
    let mut test = prepare_native(selection)?;
    test.args(select_quick_packages()).args(selection.filter).args(["--", "--skip", SLOW_MODULE]);
    run_rust(&mut test, selection.times)
}

fn select_quick_packages() -> impl Iterator<Item = &'static str> {
    NATIVE.into_iter().chain([STANDALONE, RANDOMISED].into_iter().flat_map(|name| ["--exclude", name]))
}

/// The native tests that [`native`] leaves out.
pub fn slow(selection: TestSelection) -> TaskResult<TestCounts> {
    let mut modules = prepare_native(selection)?;
    modules.args(select_quick_packages()).args(["--tests", selection.filter.unwrap_or(SLOW_MODULE)]);
    modules.env("PATH", setup::add_go_to_path()?);
    // With `--package`, the engine would get other features and be built again.
    let mut randomised = prepare_native(selection)?;
    randomised.args(NATIVE).args(["--test", RANDOMISED]).args(selection.filter);
    let mut standalone = prepare_native(selection)?;
    standalone.args(["--package", STANDALONE]).args(selection.filter);
    let rust: TaskResult<TestCounts> =
        [modules, randomised, standalone].iter_mut().map(|tests| run_rust(tests, selection.times)).sum();
    Ok([rust?, go_kit(selection)?].into_iter().sum())
}

/// Runs the tests of the Go module, and counts them as one test.
fn go_kit(selection: TestSelection) -> TaskResult<TestCounts> {
    if selection.filter.is_some_and(|filter| !setup::GO_KIT.contains(filter)) {
        return Ok(TestCounts::default());
    }
    let mut test = setup::go_command("test", setup::GO_KIT)?;
    println!("xtask: {}", format_command_line(&test));
    run_streaming(test.arg("-count=1"), |_| ()).map(TestCounts::single)
}

fn prepare_native(selection: TestSelection) -> TaskResult<Command> {
    setup::ensure_python()?;
    setup::require_node()?;
    let mut test = cargo();
    test.args(["test", "--no-fail-fast"]);
    if selection.tier == TestTier::Long {
        // The long tier runs so many seeds that optimising the test code pays off.
        test.args(["--config", "profile.dev.opt-level=1"]);
    }
    selection.set_tier_variable(&mut test);
    Ok(test)
}

/// Builds the command line as the native tests do, and returns its path.
pub fn build_cli() -> TaskResult<PathBuf> {
    let built = output(cargo().args(["test", "--no-run", "--test", "cli"]).args(select_quick_packages()));
    built.ok_or("the command line does not compile: `cargo build --features cli` says why.")?;
    Ok(repo_files::target_dir().join("debug").join(format!("wavetank{}", std::env::consts::EXE_SUFFIX)))
}

/// The tests of tests/browser, which Rust's own harness cannot run: wasm-bindgen's opens a browser.
pub fn wasm(selection: TestSelection) -> TaskResult<TestCounts> {
    let browser = browser_setup::set_up()?;
    setup::wasm_target()?;
    let runner = BuildTool::WasmBindgen.find_or_install()?.with_file_name("wasm-bindgen-test-runner");
    let mut test = cargo();
    test.args(["test", "--no-fail-fast", "--test", "browser"]).args(setup::FOR_WASM);
    // These tests hardly run these crates, so optimising them would only cost time.
    for name in ["explain", "explore", "formats", "learn"] {
        test.arg(format!("--config=profile.dev.package.wavetank-{name}.opt-level=0"));
    }
    test.args(selection.filter)
        .env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", runner)
        .env("CHROMEDRIVER", &browser.driver)
        .env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", capabilities(&browser)?)
        // In seconds. The default of 20 is too short for hundreds of seeds on a slow machine.
        .env("WASM_BINDGEN_TEST_TIMEOUT", "600");
    run_rust(&mut test, selection.times)
}

/// Tells chromedriver which browser to open, and how.
fn capabilities(browser: &ChromeInstallation) -> TaskResult<PathBuf> {
    let file = repo_files::target_dir().join("xtask").join("webdriver.json");
    // For paths, Rust's `{:?}` quoting is valid JSON.
    let text = format!(
        r#"{{ "goog:chromeOptions": {{ "binary": {:?}, "args": ["disable-gpu", "no-first-run", "disable-background-networking"] }} }}"#,
        browser.chrome.display().to_string()
    );
    repo_files::write(&file, &text).map(|()| file)
}

/// Compares the protocol, the search and the linearizability checker with other programs, and tests the
/// examples of distributed fuzzing.
pub fn peers(selection: TestSelection) -> TaskResult<TestCounts> {
    let wanted = |name: &&str| selection.filter.is_none_or(|filter| name.contains(filter));
    let run = |name: &str| match name {
        "engines" => {
            campaign_doc_tests::test().map(|(passed, failed)| TestCounts { passed, failed, skipped: 0 })
        }
        "guests" => guests(selection),
        mode => compare(mode),
    };
    let names = ["differential", "figure2", "histories", "guests", "engines"];
    Ok(names.into_iter().filter(wanted).map(run).map(TestCounts::or_failure).sum())
}

/// Runs `wavetank test` on third-party Raft libraries.
fn guests(selection: TestSelection) -> TaskResult<TestCounts> {
    setup::node_modules("peers/guests/liferaft")?;
    let adapters = ["--manifest-path", "peers/guests/Cargo.toml", "--target-dir", "peers/guests/target"];
    run(cargo().args(["build", "--quiet", "--locked"]).args(adapters))?;
    let mut test = cargo();
    test.args(["test", "--test", "guest"]).args(select_quick_packages()).args(["--", "--ignored"]);
    run_rust(selection.set_tier_variable(&mut test), selection.times)
}

fn compare(mode: &str) -> TaskResult<TestCounts> {
    let mut run = cargo();
    run.args(["run", "--release", "--manifest-path", "peers/Cargo.toml", "--", mode]);
    println!("xtask: {}", format_command_line(&run));
    run_streaming(&mut run, |_| ()).map(TestCounts::single)
}

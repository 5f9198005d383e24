//! The phases that run `tests/browser` in a headless browser, with wasm-bindgen-test.

use super::TestSelection;
use super::counts::{TestCounts, run_rust};
use crate::browser_setup::{self, DrivenBrowser};
use crate::subprocess::{TaskResult, cargo, command};
use crate::wasm_build_tools::BuildTool;
use crate::{repo_files, setup, system_packages};
use std::process::Command;

/// Builds only the tests that a browser runs, as the development page is built, so that the two share their crates.
pub fn test(selection: TestSelection) -> TaskResult<TestCounts> {
    let browser = match browser_setup::find_any() {
        Ok(browser) => browser,
        Err(advice) => return skip(&advice, system_packages::is_ci()),
    };
    let mut test = cargo();
    test.args(["test", "--no-fail-fast", "--test", "browser", "--features", "no-catalog"])
        .args(setup::FOR_WASM);
    test.args(["--package", "wavetank", "--profile", "dev-wasm"]).args(selection.filter);
    run_in_browser(selection, &mut test, &browser)
}

/// Runs the two commands with which Rust developers usually run such tests.
pub fn test_usual_commands(selection: TestSelection) -> TaskResult<TestCounts> {
    let chrome = browser_setup::find_chrome()?;
    let mut plain = cargo();
    plain.args(["test", "--target", setup::WASM]);
    let mut wasm_pack = command(BuildTool::WasmPack.find_or_install()?);
    wasm_pack.args(["test", "--headless", "--chrome", "--chromedriver"]).arg(&chrome.driver);

    let mut total = TestCounts::default();
    for mut test in [plain, wasm_pack] {
        let counts = run_in_browser(selection, &mut test, &chrome)?;
        // The runner succeeds even if it finds no tests.
        total += counts.with_status(counts.passed >= count_tests()?);
    }
    Ok(total)
}

fn run_in_browser(
    selection: TestSelection,
    test: &mut Command,
    browser: &DrivenBrowser,
) -> TaskResult<TestCounts> {
    setup::wasm_target()?;
    let capabilities = repo_files::target_dir().join("xtask").join("webdriver.json");
    repo_files::write(&capabilities, &browser.format_capabilities())?;
    test.env("PATH", setup::extend_path(vec![BuildTool::TestRunner.find_folder()?])?)
        .env(browser.driver_variable(), &browser.driver)
        .env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", capabilities);
    run_rust(test, selection.times)
}

/// Counts the tests as skipped. CI must not pass without them.
fn skip(advice: &str, is_ci: bool) -> TaskResult<TestCounts> {
    if is_ci {
        return Err(advice.into());
    }
    println!("xtask: the tests in a browser are skipped, because {advice}");
    println!("xtask: then `cargo xtask test --only wasm` runs them.");
    Ok(TestCounts { skipped: count_tests()?, ..TestCounts::default() })
}

fn count_tests() -> TaskResult<u64> {
    let files = repo_files::rust_files("tests/browser")?;
    Ok(files.iter().map(|(_, text)| text.matches("#[wasm_bindgen_test]").count() as u64).sum())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn without_a_browser_the_tests_are_skipped_except_in_ci() {
        let counts = skip("there is no browser.", false).unwrap();
        assert!(counts.skipped > 0 && counts.passed + counts.failed == 0, "{counts}");
        assert_eq!(skip("there is no browser.", true), Err("there is no browser.".into()));
    }
}

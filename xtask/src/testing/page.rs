//! The test phases that drive the page in a browser.

use super::counts::TestCounts;
use super::javascript_tests::{self, NodeTestEnvVars};
use super::{TestSelection, TestTier};
use crate::subprocess::TaskResult;
use crate::wasm_build_tools::BuildTool;
use crate::{browser_setup, setup, trunk};
use std::path::PathBuf;

/// The book generators in which embedding a run is tested, in the latest versions that conda-forge has.
const BOOKS: [&str; 2] = ["mdbook=0.5", "quarto=1.9"];

/// Runs one short end-to-end test of the development page, which `cargo xtask serve` shows.
pub fn journeys(selection: TestSelection) -> TaskResult<TestCounts> {
    let files = vec!["tests/page/journeys/cluster.test.mjs".into()];
    run(selection, files, || environment(trunk::build_development()?))
}

/// Runs all browser tests of the page, or one shard of them.
pub fn all(selection: TestSelection) -> TaskResult<TestCounts> {
    let (index, count) = selection.shard;
    let files =
        [javascript_tests::files("tests/page")?, javascript_tests::files("tests/page/journeys")?].concat();
    run(selection, files.into_iter().skip(index).step_by(count).collect(), || {
        let mut environment = environment(selection.build_site()?)?;
        browser_setup::install_optional_browsers();
        // Override the earlier `CHROME`, since CI may only just have installed the headless shell.
        environment.push(("CHROME", browser_setup::for_page_tests()?.into()));
        if selection.tier == TestTier::Long {
            // The tests of runs embedded in books are skipped if these programs can't be installed.
            match setup::ensure_conda_packages(&BOOKS) {
                Ok(folder) => environment.push(("WAVETANK_BOOKS", folder.into())),
                Err(why) => println!("xtask: {why}"),
            }
        }
        Ok(environment)
    })
}

/// Tests `trunk serve` in a fresh checkout.
pub fn trunk(selection: TestSelection) -> TaskResult<TestCounts> {
    run(selection, vec!["tests/page/builds/trunk.test.mjs".into()], || {
        setup::node_modules("tests/page")?;
        Ok(vec![
            ("CHROME", browser_setup::ensure_chrome()?.into()),
            ("WAVETANK_TRUNK", BuildTool::Trunk.find_or_install()?.into()),
        ])
    })
}

/// Runs the files that the filter selects. If there are none, nothing is built.
fn run(
    selection: TestSelection,
    files: Vec<PathBuf>,
    prepare: impl Fn() -> TaskResult<NodeTestEnvVars>,
) -> TaskResult<TestCounts> {
    let files = javascript_tests::filter_files(selection, files);
    Ok(if files.is_empty() {
        TestCounts::default()
    } else {
        javascript_tests::run_files(selection, &files, &prepare()?)
    })
}

fn environment(site: PathBuf) -> TaskResult<NodeTestEnvVars> {
    setup::node_modules("tests/page")?;
    Ok(vec![("CHROME", browser_setup::ensure_chrome()?.into()), ("WAVETANK_SITE", site.into())])
}

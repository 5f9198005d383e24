//! The repository's build, check and test commands: `cargo xtask <command>`.
//!
//! Every command first installs the tools that it lacks. An error is one sentence that says what to do.

#![cfg(not(target_arch = "wasm32"))]

mod bench;
mod bindgen_shim;
mod browser_setup;
mod campaign_doc_tests;
#[cfg(all(test, target_os = "linux"))]
mod ci_workspace;
mod compare_builds;
mod doc_links;
#[cfg(test)]
mod engine_sharing;
mod fewest_moves;
mod import_cycles;
mod imports;
mod layer_check;
mod local_path_lint;
mod manual;
mod message_catalogue;
mod npm;
mod python_kit;
mod repo_files;
mod rust_tokenizer;
mod screenshots;
mod setup;
mod static_checks;
mod subprocess;
mod system_packages;
mod testing;
mod tool_cache;
mod translation_check;
mod trunk;
mod trunk_cache;
mod view_separation;
mod wasm_build_tools;
mod wasm_tool_versions;

use clap::{Parser, Subcommand};
use std::num::NonZeroU16;
use std::process::ExitCode;
use subprocess::TaskResult;

/// Builds, checks and tests Wavetank. Each command installs the tools that it needs.
#[derive(Parser)]
#[command(bin_name = "cargo xtask")]
struct Arguments {
    #[command(subcommand)]
    task: Task,
    /// Install system packages without asking
    #[arg(long, global = true)]
    yes: bool,
}

#[derive(Subcommand)]
enum Task {
    /// Build the page, and serve it on http://127.0.0.1:8080
    Serve {
        /// Open the page in a browser
        #[arg(long)]
        open: bool,
        #[arg(long, default_value = "8080")]
        port: NonZeroU16,
        /// Serve the optimised build
        #[arg(long)]
        release: bool,
    },
    /// Run the tests, by default the quick tier
    Test(testing::TestArguments),
    /// Check formatting, lints, types, layers, messages, links and versions
    Check {
        /// Run only this check
        #[arg(long, value_name = "NAME")]
        only: Option<String>,
        /// Also run rustdoc, and Clippy on peers/
        #[arg(long)]
        long: bool,
    },
    /// Join the modules of the Python kit into wavetank.py
    Kit,
    /// Search for the fewest moves of every challenge, and write them into its lesson
    Pars,
    /// List the messages that a language doesn't have yet (docs/languages.md)
    Words {
        #[arg(required_unless_present = "unsaid")]
        language: Option<String>,
        /// List the messages that no test wrote into this file instead (static/README.md)
        #[arg(long, value_name = "FILE", conflicts_with = "language")]
        unsaid: Option<String>,
    },
    /// Build the optimised page in dist/, and print its sizes
    Dist {
        #[arg(long, value_name = "URL")]
        public_url: Option<String>,
    },
    /// Bundle styles, scripts, messages and the manual, as Trunk's hook does
    Scripts,
    /// Rebuild only the manual of a built site
    Manual {
        #[arg(long, value_name = "SITE", default_value = "target/site")]
        out: String,
    },
    /// Print the sizes of the files in dist/
    Weigh,
    /// Build the npm package, with the optimised page in it
    Npm {
        /// Copy the package to this folder
        #[arg(long, value_name = "DIR")]
        out: Option<String>,
        /// Build the workers and the package with this Cargo profile instead of `release`
        #[arg(long, value_name = "NAME")]
        profile: Option<String>,
    },
    /// Measure the simulator natively, in the browser and beside its peers
    Bench(bench::BenchArguments),
    /// Take screenshots of the page in shots/
    Shots,
}

fn main() -> ExitCode {
    let result = match bindgen_shim::real_program() {
        Some(real) => bindgen_shim::run_if_changed(&real, &Vec::from_iter(std::env::args().skip(1))),
        None => dispatch(Arguments::parse()),
    };
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(sentence) => {
            if !sentence.is_empty() {
                eprintln!("xtask: {sentence}");
            }
            ExitCode::FAILURE
        }
    }
}

fn dispatch(arguments: Arguments) -> TaskResult {
    if arguments.yes {
        system_packages::allow_without_asking();
    }
    match arguments.task {
        Task::Serve { open, port, release } => trunk::serve(port.get(), release, open),
        Task::Test(arguments) => testing::test(&arguments),
        Task::Check { only, long } => static_checks::check(only.as_deref(), long),
        Task::Kit => python_kit::write(),
        Task::Pars => fewest_moves::update_lessons(),
        Task::Words { unsaid: Some(file), .. } => translation_check::print_untested(&file),
        Task::Words { language, .. } => translation_check::print_untranslated(&language.unwrap_or_default()),
        Task::Dist { public_url } => trunk::dist(public_url.as_deref()),
        Task::Scripts => trunk::prepare_assets(),
        Task::Manual { out } => manual::rebuild(&out),
        Task::Weigh => trunk::print_sizes(),
        Task::Npm { out, profile } => npm::npm(out.as_deref(), profile.as_deref()),
        Task::Bench(arguments) => bench::bench(&arguments),
        Task::Shots => screenshots::take_screenshots(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn is_accepted(line: &str) -> bool {
        Arguments::try_parse_from(["xtask"].into_iter().chain(line.split(' '))).is_ok()
    }

    #[test]
    fn options_are_checked_before_anything_is_built() {
        let right =
            ["test votes --long --only slow,page --yes", "bench --lighthouse --against old", "words zh"];
        let wrong = ["serve --port 0", "bench --rounds 3", "bench --builds old --rounds 0", "words"];
        assert_eq!(right.map(is_accepted), [true; 3]);
        assert_eq!(wrong.map(is_accepted), [false; 4]);
    }
}

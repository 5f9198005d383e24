//! The repository's build, check and test commands: `cargo xtask <command>`.
//!
//! Every command first installs the tools that it lacks. An error is one sentence that says what to do.

mod bench;
mod bindgen_shim;
mod browser_setup;
mod campaign_doc_tests;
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
mod options;
mod python_kit;
mod repo_files;
mod rust_tokenizer;
mod screenshots;
mod setup;
mod static_checks;
mod subprocess;
mod testing;
mod tool_cache;
mod translation_check;
mod trunk;
mod trunk_cache;
mod view_separation;
mod wasm_build_tools;
mod wasm_tool_versions;

use options::TaskArguments;
use std::process::ExitCode;
use subprocess::TaskResult;

const USAGE: &str = "\
Usage: cargo xtask <command>

  serve [--open] [--port N] [--release]   build the page and serve it on http://127.0.0.1:8080
  test [FILTER]                           the quick tier: native and wasm
       [--full | --long]                  all that CI runs; also more seeds and outside programs
       [--only PHASE,…] [--shard K/N]     some phases, of any tier; a part of the page's test files
  check [--only WHAT]                     formatting, lints, types, layers, words, links, versions
        [--long]                          also rustdoc, and Clippy on peers/
  kit                                     join the modules of the Python kit into wavetank.py
  pars                                    the fewest moves of every challenge, by search, into its lesson
  words LANGUAGE                          what a language lacks, to be translated (docs/languages.md)
  words --unsaid FILE                     the messages that no test wrote (static/README.md)
  dist [--public-url URL]                 the optimised page in dist/, with its sizes
  scripts                                 styles, scripts, messages and the manual: Trunk's hook
  manual [--out SITE]                     only the manual, into a built site; by default target/site
  weigh                                   the sizes of the files in dist/
  npm [--out DIR]                         the npm package, with the optimised page in it
  bench                                   measurements: native, in the browser, against peers
  bench --against DIR [--rounds N]        the page in dist/ beside another build of it, in turn
  bench --builds DIR [--rounds N]         the simulator beside that of another checkout, in turn
  bench --lighthouse [DIR]                Lighthouse on a page; with --against on two, in turn
  shots                                   screenshots of the page in shots/

Each command sets up what it needs and is missing. It asks before it installs a system package, unless you add --yes.";

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).filter(|word| word != browser_setup::YES).collect();
    let result = match bindgen_shim::real_program() {
        Some(real) => bindgen_shim::run_if_changed(&real, &arguments),
        None => dispatch(&arguments),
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

/// Hands the rest of the command line to the command that it names.
fn dispatch(arguments: &[String]) -> TaskResult {
    let Some((command, rest)) = arguments.split_first() else {
        println!("{USAGE}");
        return Err("name one of the commands above.".into());
    };
    match command.as_str() {
        "serve" => trunk::serve(&TaskArguments::parse(rest, &["--open", "--release"], &["--port"])?),
        "test" => testing::test(rest),
        "check" => TaskArguments::parse(rest, &["--long"], &["--only"])
            .and_then(|options| static_checks::check(&options)),
        "kit" => TaskArguments::parse(rest, &[], &[]).and_then(|_| python_kit::write()),
        "pars" => TaskArguments::parse(rest, &[], &[]).and_then(|_| fewest_moves::update_lessons()),
        "words" => match rest {
            [flag, file] if flag == "--unsaid" => translation_check::print_untested(file),
            [code] => translation_check::print_untranslated(code),
            _ => Err("name a language, such as `zh`.".into()),
        },
        "dist" => trunk::dist(&TaskArguments::parse(rest, &[], &["--public-url"])?),
        "npm" => npm::npm(&TaskArguments::parse(rest, &[], &["--out"])?),
        "bench" => {
            let values = ["--against", "--builds", "--rounds", "--lighthouse"];
            bench::bench(&TaskArguments::parse(rest, &["--lighthouse"], &values)?)
        }
        "scripts" => TaskArguments::parse(rest, &[], &[]).and_then(|_| trunk::prepare_assets()),
        "manual" => manual::rebuild(&TaskArguments::parse(rest, &[], &["--out"])?),
        "weigh" => TaskArguments::parse(rest, &[], &[]).and_then(|_| trunk::print_sizes()),
        "shots" => TaskArguments::parse(rest, &[], &[]).and_then(|_| screenshots::take_screenshots()),
        "help" | "--help" | "-h" => {
            println!("{USAGE}");
            Ok(())
        }
        other => Err(format!("there is no command `{other}`; `cargo xtask help` lists them.")),
    }
}

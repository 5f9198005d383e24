//! `wavetank test`: tests a Raft server of one's own, stage by stage.

mod campaign;
mod early_report;
mod go_build;
mod go_lab;
mod junit;
mod server_files;
mod whole_run_file;

use crate::exit::{CliError, CliOutcome, CliResult, file_error};
use crate::formatting::{PYTHON, json_line, pluralise, quote_for_shell};
use crate::interrupt;
use crate::output_file::{OutputFile, print_beside};
use crate::overwrite_check::check_outputs;
use crate::progress::ProgressLine;
use crate::shared_arguments::value_parsers;
use crate::shared_arguments::value_parsers::{output_folder, thread_count};
use crate::terminal::{StyledTerminalText, print_diagnostic, print_report};
use clap::Args;
use early_report::EarlyFindingReport;
use serde::Serialize;
use std::ffi::OsString;
use std::ops::Range;
use std::path::PathBuf;
use std::sync::Mutex;
use std::time::Duration;
use wavetank_guest::{
    CourseStage, FAULTS_DURATION_US, GuestLaunchConfig, GuestLineTransport, GuestTestKind, GuestTestSuite,
    StageOutcome,
};

#[derive(Args)]
#[command(after_help = HELP_NOTES)]
pub struct TestServerArgs {
    /// Run only this stage: 1 Vote, 2 Win, 3 Lead, 4 Follow, 5 Commit, 6 Survive, 7 Storm
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u8).range(1..=7))]
    stage: Option<u8>,
    /// Each seed gives other tests; the same seed gives the same output
    #[arg(long, value_name = "N", default_value_t = 0)]
    seed: u32,
    /// Go on to the later stages after a failure, and list all checks that drills break
    #[arg(long)]
    keep_going: bool,
    /// Fail for every departure from Figure 2, also one that is otherwise a note
    #[arg(long)]
    strict: bool,
    /// Print one line of JSON instead of text
    #[arg(long)]
    json: bool,
    /// Also write a JUnit XML report, with one test case for each stage
    #[arg(long, value_name = "FILE")]
    junit: Option<OutputFile>,
    /// Where to write the first failing run, which opens on the page; its text goes beside it
    #[arg(short, long, value_name = "FILE", default_value = "failure.wavetank.json")]
    out: OutputFile,
    /// The real time that your server may take for one step
    #[arg(long, value_name = "TIME", default_value = "2s", value_parser = value_parsers::parse_duration)]
    step_limit: Duration,
    /// How many copies of your program run at once [default: one for each core]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=1024))]
    threads: Option<u16>,
    /// Run the storms of these seeds as a campaign, instead of the stages
    #[arg(long, value_name = "FROM..TO", value_parser = value_parsers::parse_seeds, requires = "out_dir")]
    #[arg(conflicts_with_all = ["stage", "seed", "keep_going", "strict", "json", "junit", "out"])]
    seeds: Option<Range<u64>>,
    /// Run only part I of N of the campaign
    #[arg(long, value_name = "I/N", value_parser = value_parsers::parse_shard, requires = "seeds")]
    shard: Option<(u64, u64)>,
    /// The campaign's folder, for `wavetank merge`
    #[arg(long, value_name = "DIR", requires = "seeds", value_parser = output_folder())]
    out_dir: Option<PathBuf>,
    #[arg(help = format!("Your server, such as: {PYTHON} server.py"))]
    #[arg(value_name = "PROGRAM", required_unless_present = "lab", trailing_var_arg = true)]
    program: Vec<OsString>,
    #[command(flatten)]
    lab: go_lab::GoLabArgs,
}

const PAGE_HINT: &str =
    "To serve the page, run `trunk serve` in its source. Or use a release's package, which is in no
        registry: first `npm install ./wavetank.tgz`, and then `npx wavetank`.";

const HELP_NOTES: &str = "\
Ends with 0 if the stages pass, 1 if one fails, and 2 if the program can't be started or the lab can't be built. \
`wavetank new python` writes a starter. `wavetank help first-server` is the guide, `wavetank help write-your-own` the reference, and `wavetank help protocol` is for \
other languages. `wavetank help go-lab` describes --lab.";

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct ServerTestResults {
    format: &'static str,
    version: u32,
    seed: u32,
    passed: bool,
    stages: Vec<TestStageResult>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct TestStageResult {
    stage: u8,
    name: String,
    status: TestStageStatus,
    #[serde(flatten)]
    outcome: StageOutcome,
    /// The command that shows the failure again.
    repeat: Option<String>,
    /// Where the failing run was written.
    file: Option<String>,
    /// Where all its steps and prints were written as text.
    text_file: Option<String>,
    #[serde(flatten)]
    lab: Option<go_lab::Figure2CheckCoverage>,
}

#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
enum TestStageStatus {
    Passed,
    Failed,
    Skipped,
}

pub fn test(arguments: &TestServerArgs) -> CliResult {
    check_outputs(arguments.outputs(), [])?;
    for output in arguments.outputs() {
        if server_files::is_server_file(output, &arguments.program) {
            let why = "this may be a file of the server under test. Choose another path for the output.";
            return Err(file_error(output, why));
        }
    }

    // If this run ends without a verdict, a grader must not find the previous student's.
    if let Some(path) = arguments.junit.as_ref().filter(|path| !path.is_stdout() && path.is_file()) {
        path.write_text("")?;
    }
    if let Some(folder) = &arguments.lab.folder {
        return go_lab::test(arguments, folder);
    }

    let launch = GuestLaunchConfig {
        words: arguments.program.clone(),
        limit: arguments.step_limit,
        stop: interrupt::enable_graceful_stop_with_children(),
    };
    // A program that can't be started is a mistake in the command, and no verdict on a server.
    let first = launch
        .start()
        .map_err(|why| CliError::Message(server_files::suggest_command(&arguments.program).unwrap_or(why)))?;
    let first = Mutex::new(Some(first));
    let start = || {
        let first = first.lock().ok().and_then(|mut first| first.take());
        Ok(Box::new(first.map_or_else(|| launch.start(), Ok)?) as Box<dyn GuestLineTransport>)
    };
    let suite = GuestTestSuite::new(&start, arguments.step_limit, thread_count(arguments.threads));
    let suite = if arguments.strict { suite.strict() } else { suite };

    let (Some(seeds), Some(folder)) = (&arguments.seeds, &arguments.out_dir) else {
        let early = EarlyFindingReport::default();
        return run_stages(arguments, &suite.reporting_to(&|test, found| early.print(test, found)), &early);
    };
    match suite.digest() {
        Err(failure) if !interrupt::is_requested() => {
            print_report(&failure.to_terminal_text()).map(|()| CliOutcome::Negative)
        }
        digest => {
            let test_fault_run = |seed, shrinks| Ok(suite.test_fault_run(seed, shrinks).into());
            campaign::run_shard(
                arguments,
                digest.unwrap_or_default(),
                FAULTS_DURATION_US,
                &test_fault_run,
                seeds,
                folder,
            )
        }
    }
}

fn run_stages(arguments: &TestServerArgs, suite: &GuestTestSuite, early: &EarlyFindingReport) -> CliResult {
    let mut stages: Vec<TestStageResult> = Vec::new();
    for stage in
        CourseStage::ALL.into_iter().filter(|stage| arguments.stage.is_none_or(|one| one == *stage as u8))
    {
        let is_first_failure = stages.iter().all(|done| done.status == TestStageStatus::Passed);
        let mut result = TestStageResult::new(stage as u8, format!("{stage:?}"));
        if is_first_failure || arguments.keep_going {
            early.begin_stage();
            result.run(arguments, suite, stage, is_first_failure)?;
            if !arguments.json {
                let head = format!("Stage {}, {stage:?}", stage as u8);
                let task = format!(" This stage adds {}.", stage.task());
                arguments.print(&result.format_text(&head, &task, &stages, arguments.keep_going))?;
            }
        }
        stages.push(result);
    }

    let ending = if arguments.stage.is_none() {
        "\nAll seven stages pass. Each --seed gives other tests.\n"
    } else {
        ""
    };
    write_reports(arguments, stages, ending)
}

/// Writes the JSON and JUnit reports. The text report ends with `ending` if all stages passed.
fn write_reports(arguments: &TestServerArgs, stages: Vec<TestStageResult>, ending: &str) -> CliResult {
    let passed = stages.iter().all(|stage| stage.status == TestStageStatus::Passed);
    let results =
        ServerTestResults { format: "wavetank-test", version: 1, seed: arguments.seed, passed, stages };
    if arguments.json {
        arguments.print(&StyledTerminalText::plain(json_line(&results)))?;
    } else if passed {
        arguments.print(&StyledTerminalText::plain(ending))?;
    }
    if let Some(path) = &arguments.junit {
        path.write_text(&junit::report(&results))?;
    }
    Ok(if passed { CliOutcome::Success } else { CliOutcome::Negative })
}

impl TestStageResult {
    fn new(stage: u8, name: String) -> TestStageResult {
        TestStageResult {
            stage,
            name,
            status: TestStageStatus::Skipped,
            outcome: StageOutcome::default(),
            repeat: None,
            file: None,
            text_file: None,
            lab: None,
        }
    }

    fn run(
        &mut self,
        arguments: &TestServerArgs,
        suite: &GuestTestSuite,
        stage: CourseStage,
        saves: bool,
    ) -> Result<(), CliError> {
        let mut progress = ProgressLine::new();
        let outcome = suite.stage(stage, arguments.seed.into(), &mut |kind, done, all| {
            let what = match kind {
                GuestTestKind::StepTest => "drills",
                GuestTestKind::Scenario => "scenes",
                GuestTestKind::FaultRun => "storms",
                GuestTestKind::EarlierStage => "stages",
            };
            progress.show(|| format!("Stage {}, {stage:?}: {done} of {all} {what}", stage as u8));
            !interrupt::is_requested()
        });
        if interrupt::is_requested() {
            return Err(CliError::Interrupted(format!("stopped in stage {}.", self.stage)));
        }
        self.conclude(outcome, arguments.repeat_command(stage), arguments, saves);
        Ok(())
    }

    fn conclude(&mut self, outcome: StageOutcome, repeat: String, arguments: &TestServerArgs, saves: bool) {
        self.outcome = outcome;
        self.status =
            if self.outcome.failure.is_some() { TestStageStatus::Failed } else { TestStageStatus::Passed };
        let Some(failure) = &self.outcome.failure else { return };
        self.repeat = Some(repeat);

        if saves && let Some(run) = &failure.run {
            match arguments.out.write_text(&run.to_json()) {
                Ok(()) if !arguments.out.is_stdout() => {
                    self.file = Some(arguments.out.display().to_string());
                    self.text_file = whole_run_file::write(&arguments.out, failure);
                }
                // The verdict matters more than its file.
                Err(CliError::Message(why)) => print_diagnostic(&why),
                _ => {}
            }
        }
    }

    fn format_text(
        &self,
        head: &str,
        task: &str,
        earlier: &[TestStageResult],
        tells_all: bool,
    ) -> StyledTerminalText {
        let StageOutcome { drills, scenes, storms: fault_runs, steps, notes, failure, .. } = &self.outcome;
        let mut text = match failure {
            None => {
                let runs = [(drills, "drill"), (scenes, "scene"), (fault_runs, "storm"), (steps, "step")];
                let runs: Vec<String> =
                    runs.iter().filter(|(n, _)| **n > 0).map(|(n, what)| pluralise(**n, what)).collect();
                format!("{head}: passed ({})\n", runs.join(", "))
            }
            Some(failure) => {
                format!("{head}: FAILED.{task}\n\n{}\n", failure.to_terminal_text())
            }
        };

        if tells_all {
            for other in &self.outcome.others {
                text += &format!("Also: {} ({}; {})\n", other.sentence, other.source, other.check);
            }
        }
        let is_new =
            |check: &str| earlier.iter().flat_map(|it| &it.outcome.notes).all(|note| note.check != check);
        for note in notes.iter().filter(|note| failure.is_none() && is_new(&note.check)) {
            text += &format!(
                "  Note: {}\n    Rule: {} ({})\n    Cost: {}\n",
                note.sentence, note.source, note.check, note.cost
            );
        }

        text.extend(self.repeat.iter().map(|command| format!("Repeat: {command}\n")));
        text.extend(self.text_file.iter().map(|file| format!("Read:   {file} has every step and print\n")));
        if let Some(file) = &self.file {
            let legend = if self.lab.is_some() { ", where S1 is your server 0" } else { "" };
            text += &format!("Watch:  drop {file} onto Wavetank's page{legend}.\n        {PAGE_HINT}\n");
        }
        StyledTerminalText::verdict(
            if failure.is_some() { CliOutcome::Negative } else { CliOutcome::Success },
            &text,
        )
    }
}

impl TestServerArgs {
    fn outputs(&self) -> impl Iterator<Item = &OutputFile> {
        self.junit.iter().chain([&self.out])
    }

    fn print(&self, text: &StyledTerminalText) -> Result<(), CliError> {
        print_beside(text, self.outputs())
    }

    fn repeat_command(&self, stage: CourseStage) -> String {
        let mut command = format!("wavetank test --stage {}", stage as u8);
        if self.seed != 0 {
            command += &format!(" --seed {}", self.seed);
        }
        if self.strict {
            command += " --strict";
        }
        command += &self.write_step_limit();
        let words: Vec<String> =
            self.program.iter().map(|word| quote_for_shell(&word.to_string_lossy())).collect();
        format!("{command} -- {}", words.join(" "))
    }

    fn write_step_limit(&self) -> String {
        let is_default = self.step_limit == Duration::from_secs(2);
        if is_default { String::new() } else { format!(" --step-limit {}ms", self.step_limit.as_millis()) }
    }
}

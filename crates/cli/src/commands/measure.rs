//! `wavetank measure`: runs an experiment, and prints statistics for each of its settings.

use crate::exit::{CliError, CliOutcome, CliResult};
use crate::formatting::{format_table, json_line};
use crate::interrupt;
use crate::output_file::{OutputFile, print_beside};
use crate::overwrite_check::check_outputs;
use crate::progress::ProgressLine;
use crate::shared_arguments::value_parsers::thread_count;
use crate::terminal::StyledTerminalText;
use clap::{Args, ValueEnum};
use serde::Serialize;
use serde_json::Number;
use wavetank_experiments::{
    Experiment, ExperimentResults, PercentileStatistic, ResultFocus, SettingTrialResults, SweepCoverage,
    SweepResults, TrialDistribution, parameter_help, preset_names,
};

const UNTRIED: &str = "Only these settings were tried. `--svg FILE --plot dots` tries the slider's whole range, and names the best.";

#[derive(Args)]
#[command(after_help = list_presets())]
pub struct MeasureArgs {
    /// failover, commit, availability, or a ready-made experiment
    experiment: String,
    /// Compare up to six values of a parameter, as in timeout=150-155,150-300, or pairs, as in timeout/heartbeat=150/50,1000/100
    #[arg(long, value_name = "NAME=VALUES")]
    vary: Option<String>,
    /// Set a parameter in all settings, as in latency=30-40; can be repeated
    #[arg(long, value_name = "NAME=VALUE", long_help = describe_parameters())]
    set: Vec<String>,
    /// Number of servers, 1 to 9 [default: 5, or the experiment's]
    #[arg(long, value_name = "N")]
    servers: Option<String>,
    /// Trials of each setting, at most 1000000 [default: 1000, or the experiment's]
    #[arg(long, value_name = "N")]
    trials: Option<String>,
    /// The first seed [default: 1]
    #[arg(long, value_name = "N")]
    seed: Option<String>,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
    /// Write every trial's value as CSV
    #[arg(long, value_name = "FILE")]
    csv: Option<OutputFile>,
    /// Write the plot as SVG
    #[arg(long, value_name = "FILE")]
    svg: Option<OutputFile>,
    /// What the SVG shows
    #[arg(long, value_name = "VIEW", default_value = "curves", requires = "svg")]
    plot: SvgPlotView,
    /// Write the worst trial, which opens on the page just before the moment that matters
    #[arg(short, long, value_name = "FILE")]
    out: Option<OutputFile>,
    /// Number of threads [default: one per core]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=1024))]
    threads: Option<u16>,
}

#[derive(Clone, Copy, PartialEq, ValueEnum)]
enum SvgPlotView {
    /// A cumulative curve for each setting
    Curves,
    /// The median against the setting; also measures along the whole slider
    Dots,
}

fn describe_parameters() -> String {
    let mut text = String::from(
        "Set a parameter in all settings; can be repeated. It takes the options of a run, as in latency=30-40, and these:",
    );
    for help in parameter_help::parameters() {
        text += &format!("\n\n{}\n  {}", help.example, help.about);
        if !help.default.is_empty() {
            text += &format!(" [default: {}]", help.default);
        }
    }
    text
}

fn list_presets() -> String {
    let presets: Vec<&str> = preset_names().collect();
    format!(
        "Ready-made experiments: {}\n\nTimes take a unit, as in limit=10s; bare numbers are milliseconds. `wavetank help options` lists the parameters and options.",
        presets.join(", ")
    )
}

impl MeasureArgs {
    fn read_experiment(&self) -> Result<Experiment, CliError> {
        let flags = [
            ("vary", &self.vary),
            ("servers", &self.servers),
            ("trials", &self.trials),
            ("seed", &self.seed),
        ];
        let flags = flags.into_iter().filter_map(|(name, value)| Some(format!("{name}={}", value.as_ref()?)));
        let lines: Vec<String> =
            [self.experiment.clone()].into_iter().chain(self.set.clone()).chain(flags).collect();
        Experiment::parse(&lines.join("\n")).map_err(|why| CliError::Message(why.to_string()))
    }

    fn outputs(&self) -> impl Iterator<Item = &OutputFile> {
        self.csv.iter().chain(&self.svg).chain(&self.out)
    }
}

pub fn measure(arguments: &MeasureArgs) -> CliResult {
    let experiment = arguments.read_experiment()?;
    let json_output = arguments.json.then(|| OutputFile::new("-"));
    check_outputs(arguments.outputs().chain(&json_output), [])?;

    interrupt::enable_graceful_stop();
    let mut progress = ProgressLine::new();
    let mut go_on = |(done, all): (usize, usize)| {
        progress.show(|| format!("{done} of {all} trials"));
        !interrupt::is_requested()
    };
    let threads = thread_count(arguments.threads);
    let results = ExperimentResults::new(experiment).complete(threads, |results| go_on(results.progress()));
    let sweep = (arguments.plot == SvgPlotView::Dots)
        .then(|| SweepResults::new(results.clone(), SweepCoverage::WholeCurve).complete(threads, go_on));
    drop(progress);

    let distributions: Vec<TrialDistribution> =
        results.curves().iter().map(SettingTrialResults::distribution).collect();
    let words = match arguments.json {
        true => json_line(&summarise(&results, &distributions)),
        false => tabulate(&results, sweep.as_ref(), &distributions),
    };
    print_beside(&StyledTerminalText::plain(words), arguments.outputs())?;

    arguments.csv.iter().try_for_each(|path| path.write_text(&results.to_csv()))?;
    if let Some(path) = &arguments.svg {
        path.write_text(&sweep.as_ref().map_or_else(|| results.to_svg(), SweepResults::to_svg))?;
    }
    if let Some(path) = &arguments.out {
        record_worst(&results, &distributions).into_iter().try_for_each(|run| path.write_text(&run))?;
    }
    let is_complete = results.is_complete() && sweep.is_none_or(|sweep| sweep.is_complete());
    Ok(if is_complete { CliOutcome::Success } else { CliOutcome::Interrupted })
}

/// Returns the worst trial of all settings as a JSON document that the page opens.
fn record_worst(results: &ExperimentResults, distributions: &[TrialDistribution]) -> Option<String> {
    let begun = distributions.iter().enumerate().filter(|(_, it)| it.count() > 0);
    let (curve, distribution) = begun.max_by_key(|(_, it)| it.badness(PercentileStatistic::Worst))?;
    let rank = distribution.rank(PercentileStatistic::Worst);
    let run = results.replay(curve, distribution.get(rank)?.trial)?;
    Some(run.to_document(&results.describe(curve, distribution, rank)?.to_string()).to_json() + "\n")
}

fn tabulate(
    results: &ExperimentResults,
    sweep: Option<&SweepResults>,
    distributions: &[TrialDistribution],
) -> String {
    let (experiment, metric) = (results.experiment(), results.experiment().metric());
    let head = ["setting", "mean", "median", "99%", "worst", "worst seed", "unfinished"].map(String::from);
    let row = |(curve, it): (&SettingTrialResults, &TrialDistribution)| {
        let worst = it.get(it.rank(PercentileStatistic::Worst))?;
        let mean = it.mean().map_or("unknown".into(), |mean| metric.rounded(mean).into());
        let [median, p99] = [PercentileStatistic::Median, PercentileStatistic::P99]
            .map(|of| metric.describe(it.value(of)).into());
        let (seed, unfinished) = (experiment.seed(worst.trial).to_string(), it.unfinished().to_string());
        let name = curve.name_as(&experiment.varied_name());
        Some([name, mean, median, p99, metric.describe(worst.value).into(), seed, unfinished])
    };
    let number_columns = 1..head.len();
    let rows = [head].into_iter().chain(results.curves().iter().zip(distributions).filter_map(row));

    let (done, all) = results.progress();
    let ending = if done == all {
        let focus = ResultFocus::default();
        let findings =
            sweep.and_then(SweepResults::describe_best_range).into_iter().chain(results.headline(&focus));
        let untried = (sweep.is_none() && experiment.slider().is_some()).then(|| UNTRIED.into());
        findings
            .chain(results.caveats(&focus))
            .map(String::from)
            .chain(untried)
            .collect::<Vec<_>>()
            .join("\n")
    } else {
        format!("Stopped by Ctrl-C after {done} of {all} trials.")
    };
    format!(
        "{}\n{}\n\n{}\n{ending}\n",
        results.title(),
        results.conditions(),
        format_table(rows, number_columns)
    )
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct ExperimentSummaryJson {
    format: &'static str,
    version: u32,
    experiment: String,
    metric: &'static str,
    unit: &'static str,
    first_seed: String,
    complete: bool,
    settings: Vec<SettingStatisticsJson>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct SettingStatisticsJson {
    setting: String,
    trials: usize,
    unfinished: usize,
    mean: Option<Number>,
    best: Option<Number>,
    median: Option<Number>,
    p99: Option<Number>,
    worst: Option<Number>,
    worst_seed: Option<String>,
}

fn summarise(results: &ExperimentResults, distributions: &[TrialDistribution]) -> ExperimentSummaryJson {
    let (experiment, metric) = (results.experiment(), results.experiment().metric());
    let number = |value: Option<u32>| metric.exact(value?).parse().ok();
    let setting = |(curve, it): (&SettingTrialResults, &TrialDistribution)| SettingStatisticsJson {
        setting: curve.name(),
        trials: it.count(),
        unfinished: it.unfinished(),
        mean: number(it.mean()),
        best: number(it.value(PercentileStatistic::Best)),
        median: number(it.value(PercentileStatistic::Median)),
        p99: number(it.value(PercentileStatistic::P99)),
        worst: number(it.value(PercentileStatistic::Worst)),
        worst_seed: it
            .get(it.rank(PercentileStatistic::Worst))
            .map(|worst| experiment.seed(worst.trial).to_string()),
    };
    ExperimentSummaryJson {
        format: "wavetank-measure",
        version: 1,
        experiment: experiment.expanded(),
        metric: metric.name(),
        unit: metric.unit(),
        first_seed: experiment.seed(0).to_string(),
        complete: results.is_complete(),
        settings: results.curves().iter().zip(distributions).map(setting).collect(),
    }
}

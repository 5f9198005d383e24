//! The arguments of `wavetank fuzz`.

use crate::campaign::shard_file::shard_seeds;
use crate::interrupt;
use crate::output_file::OutputFile;
use crate::shared_arguments::recording_files::SaveRecordingArgs;
use crate::shared_arguments::value_parsers::{
    output_folder, parse_deadline, parse_duration, parse_length_us, parse_seeds, parse_shard,
};
use clap::builder::ArgPredicate;
use clap::{Args, ValueEnum};
use std::hash::{BuildHasher, RandomState};
use std::ops::Range;
use std::path::PathBuf;
use std::time::{Duration, Instant};
use wavetank_fuzz::rule_needs::choose_plan;
use wavetank_fuzz::{FuzzConfig, FuzzFeatureSet};
use wavetank_raft::{Rule, Rules};
use wavetank_sim::SimOptions;

#[derive(Args)]
#[command(after_help = HELP_NOTES)]
pub struct FuzzArgs {
    /// Seeds, one run each: 0..1000 is a thousand runs, 7..8 is one
    #[arg(long, value_name = "A..B", value_parser = parse_seeds, default_value = "0..100", default_value_if("budget", ArgPredicate::IsPresent, None))]
    pub seeds: Option<Range<u64>>,
    /// Run only this part of the seeds, to share them among machines: 2/8 is the second of eight parts
    #[arg(long, value_name = "I/N", value_parser = parse_shard)]
    pub shard: Option<(u64, u64)>,
    /// Stop after this much real time, such as 55m. Without --seeds, they start at a random one, which is printed
    #[arg(long, value_name = "TIME", value_parser = parse_deadline, overrides_with = "budget")]
    pub budget: Option<Instant>,
    /// Which faults occur [default: figure2, or all if a rule that is off needs it]
    #[arg(long, value_enum)]
    pub plan: Option<FaultPlanArg>,
    /// How long faults occur in each run, in simulated time
    #[arg(long, value_name = "TIME", default_value = "1m", value_parser = parse_length_us)]
    pub length: u64,
    /// Whom the faults end for. The cluster then has 20 simulated seconds to recover
    #[arg(long, value_enum, default_value = "drawn")]
    pub ending: FaultEndingArg,
    /// Number of servers, 1 to 9 [default: drawn from the seed]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u8).range(1..=9))]
    pub servers: Option<u8>,
    /// Turn this rule off (`wavetank rules` lists them); can be repeated
    #[arg(long, value_name = "RULE", value_delimiter = ',')]
    pub off: Vec<Rule>,
    /// Restrict the runs to Figure 2 of the paper, with one entry per AppendEntries
    #[arg(long)]
    pub paper: bool,
    /// Continue after a violation, and count the runs that have one
    #[arg(long)]
    pub all: bool,
    /// Number of threads [default: one per core]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=1024))]
    pub threads: Option<u16>,
    /// Also print how often each kind of event happened
    #[arg(long, conflicts_with = "out_dir")]
    pub counts: bool,
    /// Print the result as one line of JSON
    #[arg(long)]
    pub json: bool,
    /// Write the recording of the first run with a violation to this file
    #[arg(short, long, value_name = "FILE")]
    pub out: Option<OutputFile>,
    #[command(flatten)]
    pub saving: SaveRecordingArgs,
    /// Write the recording of the first run without a violation to this file
    #[arg(long, value_name = "FILE")]
    pub keep: Option<OutputFile>,
    /// First turn this rule off, and go on only if that is found [default rule: oneVotePerTerm]
    #[arg(long, value_name = "RULE", num_args = 0..=1, default_missing_value = "oneVotePerTerm")]
    pub canary: Option<Rule>,
    /// End with 0 also if a property was violated, so that a job engine does not take it for a failure
    #[arg(long)]
    pub finds_ok: bool,
    /// Run a campaign: keep the results of the shard as a file in this folder, and continue it if it is there. `wavetank
    /// merge` adds the files up
    #[arg(long, value_name = "DIR", conflicts_with_all = ["out", "keep", "json"], value_parser = output_folder())]
    pub out_dir: Option<PathBuf>,
    /// In a campaign, stop a run after this much real time, and count it as a find
    #[arg(long, value_name = "TIME", value_parser = parse_duration, default_value = "10m", requires = "out_dir")]
    pub run_limit: Duration,
    /// In a campaign, how often the file is written
    #[arg(long, value_name = "TIME", value_parser = parse_duration, default_value = "1m", requires = "out_dir")]
    pub save_every: Duration,
}

const HELP_NOTES: &str = "\
A seed gives the same run only within one version of wavetank, which the output names. --out keeps the run itself.";

#[derive(Clone, Copy, ValueEnum)]
pub enum FaultPlanArg {
    /// Crashes, partitions, lost and duplicated messages: what Figure 2 has to survive
    Figure2,
    /// The same and torn writes and clock drift, with membership changes, transfers, snapshots and reads
    All,
}

#[derive(Clone, Copy, ValueEnum)]
pub enum FaultEndingArg {
    /// All servers or a majority, drawn from the seed
    Drawn,
    /// All servers: links, servers and disks work again
    Healed,
    /// A random majority; all other faults stay
    Majority,
    /// Nobody: the run ends while faults occur
    Never,
}

impl FaultEndingArg {
    fn to_engine(self) -> wavetank_fuzz::HealingMode {
        match self {
            FaultEndingArg::Drawn => wavetank_fuzz::HealingMode::Drawn,
            FaultEndingArg::Healed => wavetank_fuzz::HealingMode::Healed,
            FaultEndingArg::Majority => wavetank_fuzz::HealingMode::Majority,
            FaultEndingArg::Never => wavetank_fuzz::HealingMode::Never,
        }
    }
}

impl FuzzArgs {
    /// Returns the fuzzer's configuration for these seeds.
    pub fn fuzz_config(&self, seeds: Range<u64>) -> FuzzConfig {
        FuzzConfig {
            plan: match self.plan {
                Some(FaultPlanArg::Figure2) => FuzzFeatureSet::Figure2,
                Some(FaultPlanArg::All) => FuzzFeatureSet::All,
                None => choose_plan(Rules::without(&self.off), self.paper),
            },
            servers: self.servers.unwrap_or(0),
            until_us: self.length,
            ending: self.ending.to_engine(),
            off: Rules::without(&self.off),
            all: self.all,
            stop: interrupt::enable_graceful_stop(),
            ..FuzzConfig::new(seeds)
        }
    }

    /// Applies `--paper` to a run's options.
    pub fn apply_paper_flag(&self, options: &mut SimOptions) {
        if self.paper {
            *options = options.clone().restricted_to_paper();
        }
    }

    /// Whether the time of `--budget` has run out.
    pub fn is_time_up(&self) -> bool {
        self.budget.is_some_and(|end| Instant::now() >= end)
    }

    /// Returns the seeds of this shard. Without `--seeds`, the range starts at a random seed and is
    /// open-ended.
    pub fn own_seeds(&self) -> Range<u64> {
        match &self.seeds {
            Some(seeds) => shard_seeds(seeds, self.shard),
            // `RandomState` is std's source of randomness. Halving the number leaves room for the seeds after
            // it.
            None => RandomState::new().hash_one(0) >> 1..u64::MAX,
        }
    }
}

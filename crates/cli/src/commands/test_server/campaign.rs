//! `wavetank test --seeds`: tests a user's server under random faults, as one shard of a campaign.

use super::TestServerArgs;
use crate::campaign::lab_coverage::{BLACK_BOX_RUNS, PARTLY_JUDGED_RUNS, describe_lab_coverage};
use crate::campaign::shard_file::{
    CampaignFinding, CampaignFindingCause, CampaignSettings, CampaignShard, CampaignTotals, shard_seeds,
};
use crate::campaign::shard_writer::{CampaignShardWriter, describe_shard, open_shard};
use crate::exit::{CliError, CliOutcome, CliResult};
use crate::interrupt;
use crate::shared_arguments::value_parsers::thread_count;
use crate::terminal::print_report;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::path::Path;
use std::time::Duration;
use wavetank_fuzz::{FuzzFeatureSet, HealingMode, for_seeds};
use wavetank_guest::StageOutcome;
use wavetank_raft::Rules;
use wavetank_sim::{Digest, Seed};
use wavetank_timeline::SEMANTICS;

const SAVE_EVERY: Duration = Duration::from_secs(10);

/// The result of one fault run.
pub struct TestedRun {
    pub outcome: StageOutcome,
    pub is_black_box: bool,
    /// Sentences on what was not checked, and why.
    pub limits: Vec<String>,
}

impl From<StageOutcome> for TestedRun {
    fn from(outcome: StageOutcome) -> TestedRun {
        TestedRun { outcome, is_black_box: false, limits: Vec::new() }
    }
}

/// Plays the fault run of a seed, and shrinks its failure if the flag is set.
type FaultRunFn<'a> = &'a (dyn Fn(u64, bool) -> Result<TestedRun, String> + Sync);

pub fn run_shard(
    arguments: &TestServerArgs,
    digest: Digest,
    length_us: u64,
    test_fault_run: FaultRunFn,
    seeds: &Range<u64>,
    folder: &Path,
) -> CliResult {
    if interrupt::is_requested() {
        return Err(CliError::Interrupted("stopped before the first storm.".into()));
    }

    let recipe = CampaignSettings {
        wavetank: env!("CARGO_PKG_VERSION").into(),
        semantics: SEMANTICS,
        digest: digest.to_string(),
        plan: FuzzFeatureSet::Figure2,
        length_us,
        ending: HealingMode::Healed,
        servers: None,
        off: Rules::ALL_ON,
        paper: false,
        guest: true,
    };
    let wanted = CampaignShard::new(
        recipe,
        Some(seeds.clone()),
        arguments.shard.unwrap_or((1, 1)),
        &shard_seeds(seeds, arguments.shard),
    );

    let (path, shard) = open_shard(folder, wanted)?;
    let mut writer = CampaignShardWriter::new(path, shard, None);
    writer.save()?;

    let mut limits = BTreeSet::new();
    while !writer.shard.is_done() && !interrupt::is_requested() {
        let left = writer.shard.next_seed()..writer.shard.end.map_or(0, |end| end.0);
        for_seeds(
            left,
            thread_count(arguments.threads),
            |seed| test_fault_run(seed, false),
            |seed, outcome| {
                // `merge` can't run the user's server, so the first failure of each check is shrunk here.
                let is_known = |check: &str| {
                    writer
                        .shard
                        .sums
                        .finds
                        .iter()
                        .any(|find| find.what == CampaignFindingCause::Guest(check.into()))
                };
                let outcome = outcome.and_then(|run| match &run.outcome.failure {
                    Some(failure) if !is_known(&failure.verdict.check) => test_fault_run(seed, true),
                    _ => Ok(run),
                });
                // Ctrl-C kills the server under test, which must not count as its failure.
                !interrupt::is_requested()
                    && match outcome {
                        Ok(run) => {
                            limits.extend(run.limits.iter().cloned());
                            writer.add_run(to_totals(seed, run), SAVE_EVERY)
                        }
                        Err(why) => {
                            writer.error = Some(CliError::Message(why));
                            false
                        }
                    }
            },
        );
        writer.error.take().map_or(Ok(()), Err)?;
        writer.save()?;
    }

    let mut text = describe_shard(&writer.path, &writer.shard);
    text += &describe_lab_coverage(&writer.shard.sums.counts);
    text.extend(limits.iter().map(|limit| format!("  {limit}\n")));
    print_report(&text)?;
    Ok(match () {
        () if interrupt::is_requested() => CliOutcome::Interrupted,
        () if writer.shard.sums.failed_runs() > 0 => CliOutcome::Negative,
        () => CliOutcome::Success,
    })
}

fn to_totals(seed: u64, TestedRun { outcome, is_black_box, limits }: TestedRun) -> CampaignTotals {
    let find = outcome.failure.map(|mut failure| CampaignFinding {
        what: CampaignFindingCause::Guest(failure.verdict.check.clone()),
        runs: 1,
        seed: Seed(seed),
        recording: None,
        run: failure.run.take(),
        failure: Some(failure),
    });

    let judged = if is_black_box { 0 } else { outcome.steps };
    let mut counts = BTreeMap::from([("steps judged".to_owned(), judged)]);
    if is_black_box {
        counts.insert(BLACK_BOX_RUNS.into(), 1);
    } else if !limits.is_empty() {
        counts.insert(PARTLY_JUDGED_RUNS.into(), 1);
    }
    CampaignTotals { runs: 1, simulated_us: outcome.simulated_us, counts, finds: find.into_iter().collect() }
}

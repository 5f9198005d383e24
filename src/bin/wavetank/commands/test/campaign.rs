//! `wavetank test --seeds`: tests a user's server under random faults, as one shard of a campaign.

use super::TestArgs;
use crate::arguments::values::threads;
use crate::campaign::shard::{Find, Recipe, Shard, Sums, What, shard_seeds};
use crate::campaign::shard_writer::{ShardWriter, describe_shard, open_shard};
use crate::exit::{CliError, CliOutcome, CliResult};
use crate::interrupt;
use crate::terminal::report;
use std::ops::Range;
use std::path::Path;
use std::time::Duration;
use wavetank::explore::{Ending, Plan, for_seeds};
use wavetank::raft::Rules;
use wavetank::sim::{Digest, Seed};
use wavetank::timeline::SEMANTICS;
use wavetank_guest::Outcome;

const SAVE_EVERY: Duration = Duration::from_secs(10);

/// Plays the fault run of a seed, and shrinks its failure if the flag is set.
type PlayStorm<'a> = &'a (dyn Fn(u64, bool) -> Result<Outcome, String> + Sync);

pub fn work(
    arguments: &TestArgs,
    digest: Digest,
    length_us: u64,
    storm: PlayStorm,
    seeds: &Range<u64>,
    folder: &Path,
) -> CliResult {
    if interrupt::asked() {
        return Err(CliError::Interrupted("stopped before the first storm.".into()));
    }

    let recipe = Recipe {
        wavetank: env!("CARGO_PKG_VERSION").into(),
        semantics: SEMANTICS,
        digest: digest.to_string(),
        plan: Plan::Figure2,
        length_us,
        ending: Ending::Healed,
        servers: None,
        off: Rules::ALL_ON,
        paper: false,
        guest: true,
    };
    let wanted = Shard::new(
        recipe,
        Some(seeds.clone()),
        arguments.shard.unwrap_or((1, 1)),
        &shard_seeds(seeds, arguments.shard),
    );

    let (path, shard) = open_shard(folder, wanted)?;
    let mut writer = ShardWriter::new(path, shard, None);
    writer.keep()?;

    while !writer.shard.is_done() && !interrupt::asked() {
        let left = writer.shard.next()..writer.shard.end.map_or(0, |end| end.0);
        for_seeds(
            left,
            threads(arguments.threads),
            |seed| storm(seed, false),
            |seed, outcome| {
                // `merge` can't run the user's server, so the first failure of each check is shrunk here.
                let is_known = |check: &str| {
                    writer.shard.sums.finds.iter().any(|find| find.what == What::Guest(check.into()))
                };
                let outcome = outcome.and_then(|outcome| match &outcome.failure {
                    Some(failure) if !is_known(&failure.verdict.check) => storm(seed, true),
                    _ => Ok(outcome),
                });
                // Ctrl-C kills the server under test, which must not count as its failure.
                !interrupt::asked()
                    && match outcome {
                        Ok(outcome) => writer.take(sums(seed, outcome), SAVE_EVERY),
                        Err(why) => {
                            writer.trouble = Some(CliError::Message(why));
                            false
                        }
                    }
            },
        );
        writer.trouble.take().map_or(Ok(()), Err)?;
        writer.keep()?;
    }

    report(&describe_shard(&writer.path, &writer.shard))?;
    Ok(match () {
        () if interrupt::asked() => CliOutcome::Interrupted,
        () if writer.shard.sums.hits() > 0 => CliOutcome::Negative,
        () => CliOutcome::Success,
    })
}

fn sums(seed: u64, outcome: Outcome) -> Sums {
    let find = outcome.failure.map(|mut failure| Find {
        what: What::Guest(failure.verdict.check.clone()),
        runs: 1,
        seed: Seed(seed),
        recording: None,
        run: failure.run.take(),
        failure: Some(failure),
    });
    let counts = [("steps judged".to_owned(), outcome.steps)].into();
    Sums { runs: 1, simulated_us: outcome.simulated_us, counts, finds: find.into_iter().collect() }
}

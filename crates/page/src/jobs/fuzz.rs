//! The fuzzing job: continues a run under random faults, with one seed after another.

use super::job_update::{FuzzJobFinding, FuzzJobProgress, JobUpdate};
use serde::{Deserialize, Serialize};
use std::sync::Arc;
use wavetank_base::i18n::say;
use wavetank_fuzz::{FuzzConfig, FuzzExampleRun, FuzzFeatureSet, fuzz_seeds};
use wavetank_raft::Rules;
use wavetank_timeline::{Recording, Run};

/// The parameters of a fuzzing job.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct FuzzRequest {
    /// The run that each attempt continues.
    pub from: Recording,
    /// Which faults occur.
    pub plan: FuzzFeatureSet,
    /// The maximum number of runs. Each run's number is its seed.
    pub runs: u64,
    /// How long each run's faults last, in simulated seconds.
    pub seconds: u64,
}

pub(super) fn run_fuzzer(request: &FuzzRequest, report: &dyn Fn(JobUpdate)) -> Result<JobUpdate, String> {
    let run = Run::replay(&request.from).map_err(|why| why.to_string())?;
    run.world().check_own_code()?;
    if let Some(violation) = run.violations().first() {
        return Err(say!("run-hunt-violated", property = violation.property.name()).into());
    }

    let from = run.world().events();
    let mut totals = FuzzJobProgress { untested: run.world().rules(), ..FuzzJobProgress::default() };
    let config = FuzzConfig {
        plan: request.plan,
        until_us: request.seconds * 1_000_000,
        from: Some(Arc::new(run)),
        ..FuzzConfig::new(0..0)
    };

    // Run one seed at a time, to report progress after each and stop at the first violation.
    for seed in 0..request.runs {
        let outcome =
            fuzz_seeds(&FuzzConfig { seeds: seed..seed + 1, ..config.clone() }, 1, |_| {}, |_| true);
        totals = FuzzJobProgress {
            runs: totals.runs + 1,
            seconds: totals.seconds + outcome.simulated_us / 1_000_000,
            untested: Rules::without(&Vec::from_iter(
                totals.untested.off().filter(|rule| outcome.counts.of(rule.name()) == 0),
            )),
        };
        if let Some(FuzzExampleRun { violation: Some(violation), recording, .. }) = outcome.first {
            let property = violation.property;
            let until = violation.event.0 + 1;
            let sentence = violation.sentence.to_string();
            let caught = FuzzJobFinding { property, sentence, recording, from, until };
            return Ok(JobUpdate::Hunted(totals, Some(Box::new(caught))));
        }
        report(JobUpdate::Hunting(totals));
    }
    Ok(JobUpdate::Hunted(totals, None))
}

//! The fuzzing job: continues a run under random faults, with one seed after another.

use super::news::{Caught, Hunted, News};
use crate::explore::{Hit, Hunt, Plan, hunt};
use crate::i18n::say;
use crate::timeline::{Recording, Run};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The parameters of a fuzzing job.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Storms {
    /// The run that each attempt continues.
    pub from: Recording,
    /// Which faults occur.
    pub plan: Plan,
    /// The maximum number of runs. Each run's number is its seed.
    pub runs: u64,
    /// How long each run's faults last, in simulated seconds.
    pub seconds: u64,
}

pub(super) fn go(request: &Storms, report: &dyn Fn(News)) -> Result<News, String> {
    let run = Run::replay(&request.from).map_err(|why| why.to_string())?;
    run.world().check_own_code()?;
    if let Some(violation) = run.violations().first() {
        return Err(say!("run-hunt-violated", property = violation.property.name()).into());
    }

    let from = run.world().events();
    let config = Hunt {
        plan: request.plan,
        until_us: request.seconds * 1_000_000,
        from: Some(Arc::new(run)),
        ..Hunt::new(0..0)
    };

    let mut totals = Hunted::default();
    // Run one seed at a time, to report progress after each and stop at the first violation.
    for seed in 0..request.runs {
        let outcome = hunt(&Hunt { seeds: seed..seed + 1, ..config.clone() }, 1, |_| {}, |_| true);
        totals = Hunted { runs: totals.runs + 1, seconds: totals.seconds + outcome.simulated_us / 1_000_000 };
        if let Some(Hit { violation: Some(violation), recording, .. }) = outcome.first {
            let property = violation.property;
            let until = violation.event.0 + 1;
            let sentence = violation.sentence.to_string();
            let caught = Caught { property, sentence, recording, from, until };
            return Ok(News::Hunted(totals, Some(Box::new(caught))));
        }
        report(News::Hunting(totals));
    }
    Ok(News::Hunted(totals, None))
}

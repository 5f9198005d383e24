//! The hunt in the worker: the run goes on from here under random faults, again and again.

use super::news::{Caught, Hunted, News};
use crate::explore::{Hit, Hunt, Plan, hunt};
use crate::i18n::say;
use crate::timeline::{Recording, Run};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// What befalls the cluster, and how often.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Storms {
    /// The run, up to the moment from which it goes on.
    pub from: Recording,
    /// Which faults occur.
    pub plan: Plan,
    /// How many runs there are at most. Their number is their seed.
    pub runs: u64,
    /// How many seconds the faults last in each.
    pub seconds: u64,
}

pub(super) fn go(storms: &Storms, tell: &dyn Fn(News)) -> Result<News, String> {
    let run = Run::replay(&storms.from).map_err(|why| why.to_string())?;
    run.world().check_own_code()?;
    if let Some(violation) = run.violations().first() {
        return Err(say!("run-hunt-violated", property = violation.property.name()).into());
    }
    let from = run.world().events();
    let storm = Hunt {
        plan: storms.plan,
        until_us: storms.seconds * 1_000_000,
        from: Some(Arc::new(run)),
        ..Hunt::new(0..0)
    };
    let mut sums = Hunted::default();
    // One by one: whoever looks on is told after each, and the last one is the one that was found.
    for seed in 0..storms.runs {
        let came = hunt(&Hunt { seeds: seed..seed + 1, ..storm.clone() }, 1, |_| {}, |_| true);
        sums = Hunted { runs: sums.runs + 1, seconds: sums.seconds + came.simulated_us / 1_000_000 };
        if let Some(Hit { violation: Some(violation), recording, .. }) = came.first {
            let (property, until) = (violation.property, violation.event.0 + 1);
            let sentence = violation.sentence.to_string();
            let caught = Caught { property, sentence, recording, from, until };
            return Ok(News::Hunted(sums, Some(Box::new(caught))));
        }
        tell(News::Hunting(sums));
    }
    Ok(News::Hunted(sums, None))
}

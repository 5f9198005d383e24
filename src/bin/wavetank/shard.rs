//! A shard of a campaign, as a file: what the runs of its seeds have come to, and how far it is.
//!
//! **A file counts the seeds from its first one on, each once and without a gap.** It is written whole or not at all. So a
//! worker that is killed loses only what it has done since, and the next one goes on where the file ends.

use crate::input::text;
use crate::output::{Fail, about, write};
use crate::watchman::Unfinished;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;
use std::ops::Range;
use std::path::Path;
use wavetank::explore::{Ending, Fingerprint, Hit, Plan, Report};
use wavetank::raft::{Rule, Rules};
use wavetank::sim::Seed;
use wavetank::timeline::{Document, Recording};
use wavetank_guest::Failure;

const FORMAT: &str = "wavetank-shard";
const VERSION: u32 = 1;
/// The version of a guest's shard, which earlier releases refuse.
const GUEST_VERSION: u32 = 2;
/// The longest file that is read, in bytes.
const BYTES_MAX: u64 = 1 << 30;

/// A shard of a campaign.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Shard {
    format: String,
    version: u32,
    /// What makes its runs.
    pub recipe: Recipe,
    /// All seeds of the campaign: the first, and the one after the last. None where each shard has begun with a random
    /// one, and goes on until its time is up.
    pub campaign: Option<[Seed; 2]>,
    /// Which part of the campaign this is, and of how many.
    pub shard: [u64; 2],
    /// Its first seed.
    pub from: Seed,
    /// The one after its last; not known before the time is up, where it is that which ends it.
    pub end: Option<Seed>,
    /// With this rule off, a property was violated: so the campaign sees violations.
    pub canary: Option<Rule>,
    /// How long it was worked on, in milliseconds.
    pub worked_ms: u64,
    /// What its runs have come to.
    pub sums: Sums,
    /// Seeds further on whose runs did not come back.
    pub given_up: Vec<(Seed, Unfinished)>,
}

/// What makes runs: with the same recipe, a seed gives the same one.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Recipe {
    pub wavetank: String,
    pub semantics: u32,
    /// The digest of a run of seed 0, by which builds of one version are told apart.
    pub digest: String,
    pub plan: Plan,
    pub length_us: u64,
    pub ending: Ending,
    pub servers: Option<u8>,
    pub off: Rules,
    pub paper: bool,
    /// Whether the servers are somebody else's. Then `digest` is that of their answers in some storms.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub guest: bool,
}

/// What runs have come to.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Sums {
    pub runs: u64,
    pub simulated_us: u64,
    /// How often what happened.
    pub counts: BTreeMap<String, u64>,
    /// What was found, each once.
    pub finds: Vec<Find>,
}

/// What some runs have in common that should not be.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Find {
    pub what: What,
    /// In how many runs.
    pub runs: u64,
    /// The smallest of them.
    pub seed: Seed,
    /// Its recording, up to the violation; none where the run did not come back.
    pub recording: Option<Recording>,
    /// Of a guest: the verdict with its script, and the run with its answers.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub failure: Option<Failure>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub run: Option<Document>,
}

/// What was found. Finds of one cause are equal in it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum What {
    /// A violation.
    Violation(Fingerprint),
    /// A run that did not come back.
    Unfinished(Unfinished),
    /// A check that a guest fails.
    Guest(String),
}

impl Shard {
    /// A shard without a run.
    pub fn new(recipe: Recipe, campaign: Option<Range<u64>>, shard: (u64, u64), seeds: &Range<u64>) -> Shard {
        let end = campaign.is_some().then_some(Seed(seeds.end));
        Shard {
            format: FORMAT.into(),
            version: if recipe.guest { GUEST_VERSION } else { VERSION },
            recipe,
            campaign: campaign.map(|Range { start, end }| [Seed(start), Seed(end)]),
            shard: [shard.0, shard.1],
            from: Seed(seeds.start),
            end,
            canary: None,
            worked_ms: 0,
            sums: Sums::default(),
            given_up: Vec::new(),
        }
    }

    /// Reads the file, if there is one.
    pub fn read(path: &Path) -> Result<Option<Shard>, Fail> {
        if !path.exists() {
            return Ok(None);
        }
        let text = text(path, BYTES_MAX)?;
        let broken = |why: String| {
            about(
                path,
                format!(
                    "not a whole shard of a campaign ({why}). Remove the file, and its seeds are run again."
                ),
            )
        };
        let header: Value = serde_json::from_str(&text).map_err(|why| broken(why.to_string()))?;
        let known = if header["recipe"]["guest"] == true { GUEST_VERSION } else { VERSION };
        match (header["format"].as_str(), header["version"].as_u64()) {
            (Some(FORMAT), Some(version)) if version > known.into() => {
                return Err(about(
                    path,
                    format!("written by a later wavetank (version {version}). Use that one."),
                ));
            }
            (Some(FORMAT), _) => {}
            _ => return Err(broken(format!("its format is not {FORMAT}"))),
        }
        let shard: Shard = serde_json::from_str(&text).map_err(|why| broken(why.to_string()))?;
        if shard.end.is_some_and(|end| shard.next() > end.0)
            || shard.from.0.checked_add(shard.sums.runs).is_none()
        {
            return Err(broken("it has more runs than seeds".into()));
        }
        Ok(Some(shard))
    }

    /// Writes the file.
    pub fn save(&self, path: &Path) -> Result<(), Fail> {
        let text =
            serde_json::to_string(self).map_err(|why| about(path, format!("can't be written ({why}).")))?;
        write(path, &(text + "\n"))
    }

    /// The first seed that has had no run.
    pub fn next(&self) -> u64 {
        self.from.0.saturating_add(self.sums.runs)
    }

    /// Whether all its seeds have had their runs.
    pub fn is_done(&self) -> bool {
        self.end == Some(Seed(self.next()))
    }
}

impl Recipe {
    /// In what another recipe differs, if it does: the first such field, with both values.
    pub fn difference(&self, other: &Recipe) -> Option<String> {
        let fields = |recipe| serde_json::to_value(recipe).unwrap_or_default();
        let (own, others) = (fields(self), fields(other));
        if self.guest != other.guest {
            return Some("only one of them tests a server of your own".into());
        }
        let (name, value) = own.as_object()?.iter().find(|(name, value)| others[name.as_str()] != **value)?;
        Some(format!("{name} is {value} there and {} here", others[name.as_str()]))
    }
}

impl Sums {
    /// What one run has come to.
    pub fn of(report: Report) -> Sums {
        let find = report.first.and_then(|Hit { seed, violation, recording }| {
            let what = What::Violation(Fingerprint::of(&recording, &violation?));
            Some(Find {
                what,
                runs: 1,
                seed: Seed(seed),
                recording: Some(recording),
                failure: None,
                run: None,
            })
        });
        Sums {
            runs: report.runs,
            simulated_us: report.simulated_us,
            counts: report.counts.iter().map(|(what, times)| (what.to_owned(), times)).collect(),
            finds: find.into_iter().collect(),
        }
    }

    /// A run that did not come back.
    pub fn lost(seed: u64, why: Unfinished) -> Sums {
        let find = Find {
            what: What::Unfinished(why),
            runs: 1,
            seed: Seed(seed),
            recording: None,
            failure: None,
            run: None,
        };
        Sums { runs: 1, finds: vec![find], ..Sums::default() }
    }

    /// Takes in what other runs have come to. The order makes no difference.
    pub fn add(&mut self, other: Sums) {
        self.runs += other.runs;
        self.simulated_us += other.simulated_us;
        for (what, times) in other.counts {
            *self.counts.entry(what).or_default() += times;
        }
        for find in other.finds {
            match self.finds.binary_search_by(|known| known.what.cmp(&find.what)) {
                Ok(place) => self.finds[place].add(find),
                Err(place) => self.finds.insert(place, find),
            }
        }
    }

    /// In how many runs something was found.
    pub fn hits(&self) -> u64 {
        self.finds.iter().map(|find| find.runs).sum()
    }
}

impl Find {
    fn add(&mut self, other: Find) {
        let runs = self.runs + other.runs;
        if other.size() < self.size() {
            *self = other;
        }
        self.runs = runs;
    }

    /// The fewer actions, the smaller; then the earlier its end.
    fn size(&self) -> (usize, u64, Seed) {
        if let Some(failure) = &self.failure {
            return (failure.inputs, 0, self.seed);
        }
        let recording = self.recording.as_ref();
        let size = recording.map_or((0, 0), |recording| (recording.actions.len(), recording.end.at_us));
        (size.0, size.1, self.seed)
    }
}

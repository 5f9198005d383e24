//! The file that holds the results and progress of one shard of a fuzzing campaign.
//!
//! **A file covers consecutive seeds, each exactly once**, and is replaced atomically. So a killed worker
//! loses only the runs since its last save, and the next worker resumes where the file ends.

use crate::campaign::watchdog::FuzzRunAbortReason;
use crate::exit::{CliError, file_error};
use crate::fuzz_text::{describe_untested, suggest_fuzzing};
use crate::input_file::InputFile;
use crate::output_file::OutputFile;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;
use std::ops::Range;
use std::path::Path;
use wavetank_fuzz::{FuzzExampleRun, FuzzFeatureSet, FuzzReport, HealingMode, ViolationFingerprint};
use wavetank_guest::GuestTestFailure;
use wavetank_raft::{Rule, Rules};
use wavetank_sim::Seed;
use wavetank_timeline::{Recording, RunDocument};

const FORMAT: &str = "wavetank-shard";
const VERSION: u32 = 1;
/// The format version for campaigns that test a user's server. Earlier releases refuse it.
const GUEST_VERSION: u32 = 2;
/// The longest file that is read, in bytes.
const BYTES_MAX: u64 = 1 << 30;

/// One worker's range of seeds in a campaign, and its results so far.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct CampaignShard {
    format: String,
    version: u32,
    pub recipe: CampaignSettings,
    /// The half-open range of the whole campaign's seeds. `None` if each shard starts at a random seed and
    /// runs until its time is up.
    pub campaign: Option<[Seed; 2]>,
    /// The number of this shard, counted from 1, and the number of shards.
    pub shard: [u64; 2],
    /// The shard's first seed.
    pub from: Seed,
    /// The seed after the shard's last. `None` while a shard that is limited only by time is running.
    pub end: Option<Seed>,
    /// The rule that was turned off to check that the campaign can find violations.
    pub canary: Option<Rule>,
    /// The real time spent on this shard.
    pub worked_ms: u64,
    pub sums: CampaignTotals,
    /// Seeds not yet counted in `sums` whose runs panicked or hung. They are not run again.
    pub given_up: Vec<(Seed, FuzzRunAbortReason)>,
}

/// The settings and the build that, together with a seed, determine a run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct CampaignSettings {
    pub wavetank: String,
    pub semantics: u32,
    /// The digest of seed 0's run, which distinguishes builds of one version.
    pub digest: String,
    pub plan: FuzzFeatureSet,
    pub length_us: u64,
    pub ending: HealingMode,
    pub servers: Option<u8>,
    pub off: Rules,
    pub paper: bool,
    /// Whether a user's server is tested. Then `digest` covers its answers in some fault runs.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub guest: bool,
}

/// The totals of a set of runs.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct CampaignTotals {
    pub runs: u64,
    pub simulated_us: u64,
    /// Event counters by name, such as `crashes`.
    pub counts: BTreeMap<String, u64>,
    /// The distinct findings, sorted by cause.
    pub finds: Vec<CampaignFinding>,
}

/// One kind of failure, with the smallest run that shows it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct CampaignFinding {
    pub what: CampaignFindingCause,
    /// The number of runs that failed in this way.
    pub runs: u64,
    /// The seed of the smallest such run.
    pub seed: Seed,
    /// That run up to the violation; `None` if it did not finish, or tested a user's server.
    pub recording: Option<Recording>,
    /// For a user's server: the failed check, with the inputs that led to it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub failure: Option<GuestTestFailure>,
    /// For a user's server: the failing run, with the server's answers.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub run: Option<RunDocument>,
}

/// The cause by which findings are grouped.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum CampaignFindingCause {
    Violation(ViolationFingerprint),
    /// A run that panicked or hung.
    Unfinished(FuzzRunAbortReason),
    /// The name of a check that a user's server fails.
    Guest(String),
}

impl CampaignShard {
    /// Returns a shard with no runs yet.
    pub fn new(
        recipe: CampaignSettings,
        campaign: Option<Range<u64>>,
        shard: (u64, u64),
        seeds: &Range<u64>,
    ) -> CampaignShard {
        let end = campaign.is_some().then_some(Seed(seeds.end));
        CampaignShard {
            format: FORMAT.into(),
            version: if recipe.guest { GUEST_VERSION } else { VERSION },
            recipe,
            campaign: campaign.map(|Range { start, end }| [Seed(start), Seed(end)]),
            shard: [shard.0, shard.1],
            from: Seed(seeds.start),
            end,
            canary: None,
            worked_ms: 0,
            sums: CampaignTotals::default(),
            given_up: Vec::new(),
        }
    }

    /// Reads a shard's file. `None` if the file does not exist.
    pub fn read(path: &Path) -> Result<Option<CampaignShard>, CliError> {
        if !path.exists() {
            return Ok(None);
        }

        let text = InputFile::new(path).read_text(BYTES_MAX)?;
        let broken = |why: String| {
            file_error(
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
                return Err(file_error(
                    path,
                    format!("written by a later wavetank (version {version}). Use that one."),
                ));
            }
            (Some(FORMAT), _) => {}
            _ => return Err(broken(format!("its format is not {FORMAT}"))),
        }

        let shard: CampaignShard = serde_json::from_str(&text).map_err(|why| broken(why.to_string()))?;
        if shard.end.is_some_and(|end| shard.next_seed() > end.0)
            || shard.from.0.checked_add(shard.sums.runs).is_none()
        {
            return Err(broken("it has more runs than seeds".into()));
        }
        Ok(Some(shard))
    }

    pub fn save(&self, path: &Path) -> Result<(), CliError> {
        let text = serde_json::to_string(self)
            .map_err(|why| file_error(path, format!("can't be written ({why}).")))?;
        OutputFile::new(path).write_text(&(text + "\n"))
    }

    /// Returns the first seed that has not been run.
    pub fn next_seed(&self) -> u64 {
        self.from.0.saturating_add(self.sums.runs)
    }

    /// Whether all seeds of the shard have been run.
    pub fn is_done(&self) -> bool {
        self.end == Some(Seed(self.next_seed()))
    }
}

impl CampaignSettings {
    /// Names the rules that were off, but that no run broke. Shards of other versions may not have counted that.
    pub fn describe_untested(&self, counts: &BTreeMap<String, u64>) -> String {
        let count = |name: &str| counts.get(name).copied().unwrap_or(0);
        if self.wavetank == env!("CARGO_PKG_VERSION") {
            return describe_untested(self.off, self.plan, self.paper, count);
        }

        let version = &self.wavetank;
        let describe = |rule| {
            format!(
                "It is unknown whether the rule {rule} was tested: wavetank {version} may not have counted that.\n{}",
                suggest_fuzzing(rule)
            )
        };
        self.off.off().filter(|rule| count(rule.name()) == 0).map(describe).collect()
    }

    /// Describes the first field in which `other` differs, with both values.
    pub fn describe_difference(&self, other: &CampaignSettings) -> Option<String> {
        let fields = |recipe| serde_json::to_value(recipe).unwrap_or_default();
        let (own, others) = (fields(self), fields(other));
        if self.guest != other.guest {
            return Some("only one of them tests a server of your own".into());
        }
        let (name, value) = own.as_object()?.iter().find(|(name, value)| others[name.as_str()] != **value)?;
        Some(format!("{name} is {value} there and {} here", others[name.as_str()]))
    }
}

impl CampaignTotals {
    /// Returns the totals of the fuzzer's report on a single run.
    pub fn from_report(report: FuzzReport) -> CampaignTotals {
        let find = report.first.and_then(|FuzzExampleRun { seed, violation, recording }| {
            let what = CampaignFindingCause::Violation(ViolationFingerprint::of(&recording, &violation?));
            Some(CampaignFinding {
                what,
                runs: 1,
                seed: Seed(seed),
                recording: Some(recording),
                failure: None,
                run: None,
            })
        });
        CampaignTotals {
            runs: report.runs,
            simulated_us: report.simulated_us,
            counts: report.counts.iter().map(|(what, times)| (what.to_owned(), times)).collect(),
            finds: find.into_iter().collect(),
        }
    }

    /// Returns the totals of one run that panicked or hung.
    pub fn from_aborted_run(seed: u64, why: FuzzRunAbortReason) -> CampaignTotals {
        let find = CampaignFinding {
            what: CampaignFindingCause::Unfinished(why),
            runs: 1,
            seed: Seed(seed),
            recording: None,
            failure: None,
            run: None,
        };
        CampaignTotals { runs: 1, finds: vec![find], ..CampaignTotals::default() }
    }

    /// Adds other totals. The result does not depend on the order of additions.
    pub fn add(&mut self, other: CampaignTotals) {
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

    /// Returns the number of runs with a finding.
    pub fn failed_runs(&self) -> u64 {
        self.finds.iter().map(|find| find.runs).sum()
    }
}

impl CampaignFinding {
    fn add(&mut self, other: CampaignFinding) {
        let runs = self.runs + other.runs;
        if other.size_key() < self.size_key() {
            *self = other;
        }
        self.runs = runs;
    }

    /// Returns a key that orders runs by their number of actions, then by length.
    fn size_key(&self) -> (usize, u64, Seed) {
        if let Some(failure) = &self.failure {
            return (failure.inputs, 0, self.seed);
        }
        let recording = self.recording.as_ref();
        let size = recording.map_or((0, 0), |recording| (recording.actions.len(), recording.end.at_us));
        (size.0, size.1, self.seed)
    }
}

/// Returns the seeds of shard `i` of `n`. The shards differ in length by at most one.
pub fn shard_seeds(seeds: &Range<u64>, shard: Option<(u64, u64)>) -> Range<u64> {
    let Some((which, of)) = shard else { return seeds.clone() };
    let length = u128::from(seeds.end - seeds.start);
    let end = |part: u64| seeds.start + (length * u128::from(part) / u128::from(of)) as u64;
    end(which - 1)..end(which)
}

/// Returns the number of the shard, counted from 1, that contains `seed`.
pub fn shard_of(seeds: &Range<u64>, seed: u64, of: u64) -> u64 {
    let length = u128::from(seeds.end - seeds.start);
    // That is the first shard whose end lies after the seed.
    (u128::from(seed - seeds.start + 1) * u128::from(of)).div_ceil(length) as u64
}

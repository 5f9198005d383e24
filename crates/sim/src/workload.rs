//! The workload of background clients, which send random requests at a fixed rate.

use super::ids::ClientId;
use super::options::is_off;
use super::range_checks::SPAN_US_MAX;
use super::rng::{RandomSamplePurpose, Seed, happens, sample, within};
use crate::kv::Op;
use serde::{Deserialize, Serialize};
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, say};
use wavetank_raft::ReadMode;

/// How many background clients there can be: C2 to C6.
pub const BACKGROUND_MAX: u8 = 5;
/// The shortest time between two requests of a client, in microseconds.
const EVERY_US_MIN: u64 = 100;
/// The most distinct keys in a workload.
const KEYS_MAX: u32 = 1000;

/// The rate and mix of the background clients' requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Workload {
    /// How many clients there are, from C2 on; 0: the workload ends, and [`super::SimOptions::workload_every_us`]
    /// is in force again.
    pub clients: u8,
    /// The interval between a client's requests, in microseconds. A client skips its turn while it awaits an
    /// answer.
    #[serde(default, skip_serializing_if = "is_off")]
    pub every_us: u64,
    /// How many requests in a million are reads.
    #[serde(default, skip_serializing_if = "is_off")]
    pub reads_ppm: u32,
    /// How many requests in a million are increments. Requests that are neither reads nor increments are
    /// puts.
    #[serde(default, skip_serializing_if = "is_off")]
    pub increments_ppm: u32,
    /// How many keys there are: k0, k1 and so on.
    #[serde(default = "five", skip_serializing_if = "is_five")]
    pub keys: u32,
    /// How many requests in a million go to k0; the others are spread evenly over all other keys. Without
    /// it all keys are alike.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hot_ppm: Option<u32>,
    /// How reads are answered (D6.4); without it, as the options say.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mode: Option<ReadMode>,
}

fn five() -> u32 {
    5
}

fn is_five(keys: &u32) -> bool {
    *keys == 5
}

impl Default for Workload {
    /// One client that writes to five keys, twenty times a second.
    fn default() -> Workload {
        Workload {
            clients: 1,
            every_us: 50_000,
            reads_ppm: 0,
            increments_ppm: 0,
            keys: 5,
            hot_ppm: None,
            mode: None,
        }
    }
}

impl Workload {
    /// Returns a workload without clients, which stops the current one.
    #[must_use]
    pub fn none() -> Workload {
        Workload { clients: 0, every_us: 0, ..Workload::default() }
    }

    /// Validates the workload.
    ///
    /// # Errors
    /// When a number is out of bounds.
    pub fn check(&self) -> Result<(), LocalizedText> {
        let million = 1_000_000;
        let (reads, increments) = (self.reads_ppm, self.increments_ppm);
        match self {
            Workload { clients: 0, .. } => Ok(()),
            Workload { clients, .. } if *clients > BACKGROUND_MAX => {
                Err(say!("cannot-so-many-clients", most = u64::from(BACKGROUND_MAX)))
            }
            Workload { every_us, .. } if !(EVERY_US_MIN..=SPAN_US_MAX).contains(every_us) => {
                Err(say!("cannot-ask-so-often", every = LocalizedTextArgument::Time(*every_us)))
            }
            Workload { keys, .. } if !(1..=KEYS_MAX).contains(keys) => {
                Err(say!("cannot-so-many-keys", keys = u64::from(*keys), most = u64::from(KEYS_MAX)))
            }
            _ if reads > million || increments > million - reads => Err(say!("cannot-share-above-all")),
            Workload { hot_ppm: Some(hot), .. } if *hot > million => Err(say!("cannot-hot-key-above-all")),
            _ => Ok(()),
        }
    }

    /// Samples the operation for a client's request with this serial number.
    pub(super) fn sample_operation(&self, seed: Seed, client: ClientId, serial: u32) -> Op {
        let word = |k| sample(seed, RandomSamplePurpose::Workload, u64::from(client.0), u64::from(serial), k);
        let last = u64::from(self.keys.saturating_sub(1));
        let number = match self.hot_ppm {
            Some(hot_ppm) if last == 0 || happens(word(1), hot_ppm) => 0,
            Some(_) => within(word(2), 1, last),
            None => within(word(2), 0, last),
        };
        let key = format!("k{number}");

        let kind = within(word(0), 0, 999_999);
        let (reads, increments) = (u64::from(self.reads_ppm), u64::from(self.increments_ppm));
        match kind {
            kind if kind < reads => Op::Get { key },
            kind if kind < reads + increments => Op::Increment { key },
            // Values are unique, so a read identifies the write that it saw.
            _ => Op::Put { key, value: (u64::from(serial) * 10 + u64::from(client.0)).to_string() },
        }
    }
}

//! Keyed randomness. Each sample is a hash of the seed and a key that says what it is for, so it does not
//! depend on earlier samples. Two runs that differ by one message get the same samples for everything else.

use serde::{Deserialize, Serialize};
use std::fmt;
use wavetank_base::i18n::say;

/// The random seed of a run. It is serialised as text, since a JavaScript number cannot hold every u64.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Seed(pub u64);

impl fmt::Display for Seed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl std::str::FromStr for Seed {
    type Err = String;

    fn from_str(text: &str) -> Result<Seed, String> {
        text.trim()
            .parse()
            .map(Seed)
            .map_err(|_| say!("error-no-seed", text, most = u64::MAX.to_string()).into())
    }
}

impl Serialize for Seed {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for Seed {
    fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Seed, D::Error> {
        let text = std::borrow::Cow::<str>::deserialize(deserializer)?;
        text.parse().map_err(serde::de::Error::custom)
    }
}

/// What a random sample is used for. Each variant describes the rest of its key (see [`sample`]).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RandomSamplePurpose {
    /// The length of an election timeout, keyed by server, term, and the number of timeouts fired in that
    /// term.
    ElectionTimeout,
    /// A message's latency, keyed by directed link, time bucket, and ordinal in that bucket.
    Latency,
    /// Whether a message is lost. Keyed like its latency.
    Loss,
    /// Whether a message is duplicated. Keyed like its latency.
    Duplication,
    /// The latency of a duplicate. Keyed like the original's.
    CopyLatency,
    /// The duration of a disk write, keyed by server, time bucket, and ordinal in that bucket.
    Fsync,
    /// The target of a scheduled fault, keyed by the fault's number, the count of earlier injections, and 0
    /// or a server's number.
    Schedule,
    /// A background request, keyed by client, serial number, and the decision: 0 for the operation, 1 for
    /// whether to use the hot key, 2 for the other key.
    Workload,
    /// Which message in flight a fuzzer perturbs, and how. Keyed by 0, the event count, and an ordinal.
    MessageFault,
    /// The next actions of an adversary, or of a guest's fault run. Keyed by 0, a moment, and an ordinal.
    FaultActions,
}

impl RandomSamplePurpose {
    /// Returns the purpose's number, and a salt for two that share one. Changing either changes how runs replay.
    const fn key(self) -> (u64, u64) {
        match self {
            RandomSamplePurpose::ElectionTimeout => (1, 0),
            RandomSamplePurpose::Latency => (2, 0),
            RandomSamplePurpose::MessageFault => (2, 1 << 56),
            RandomSamplePurpose::FaultActions => (2, 1 << 57),
            RandomSamplePurpose::Loss => (3, 0),
            RandomSamplePurpose::Duplication => (4, 0),
            RandomSamplePurpose::CopyLatency => (5, 0),
            RandomSamplePurpose::Fsync => (6, 0),
            RandomSamplePurpose::Schedule => (7, 0),
            RandomSamplePurpose::Workload => (8, 0),
        }
    }
}

/// Returns 64 pseudo-random bits, determined by the seed and the key `(purpose, subject, moment, k)`.
#[must_use]
pub fn sample(seed: Seed, purpose: RandomSamplePurpose, subject: u64, moment: u64, k: u64) -> u64 {
    KeyedSampler::new(seed, purpose).sample(subject, moment, k)
}

/// A source of samples for one seed and purpose, which hashes those two only once.
#[derive(Clone, Copy, Debug)]
pub(super) struct KeyedSampler(u64);

impl KeyedSampler {
    pub(super) fn new(seed: Seed, purpose: RandomSamplePurpose) -> KeyedSampler {
        let (number, salt) = purpose.key();
        // Each word is folded in by a finalizer whose every output bit depends on every input bit
        // (Stafford's "Mix13", as in SplitMix64).
        KeyedSampler(mix(seed.0 ^ number.wrapping_mul(0x9e37_79b9_7f4a_7c15)) ^ salt)
    }

    #[inline]
    pub(super) fn sample(self, subject: u64, moment: u64, k: u64) -> u64 {
        mix(mix(self.0 ^ (subject << 40) ^ k) ^ moment)
    }
}

fn mix(mut z: u64) -> u64 {
    z = z.wrapping_add(0x9e37_79b9_7f4a_7c15);
    z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ (z >> 31)
}

/// Maps a sample to `min..=max`. The range is cut to fewer than 2³² values, which in microseconds is 71
/// minutes.
#[must_use]
pub fn within(draw: u64, min: u64, max: u64) -> u64 {
    let span = max.saturating_sub(min).min(u64::from(u32::MAX) - 1) + 1;
    min + (((draw >> 32) * span) >> 32)
}

/// Maps a sample to true with a probability of `per_million` in a million.
#[must_use]
pub fn happens(draw: u64, per_million: u32) -> bool {
    within(draw, 0, 999_999) < u64::from(per_million)
}

/// The shape of a distribution over a range.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum DistributionShape {
    /// Every length is as likely as any other.
    #[default]
    Uniform,
    /// Most are near the shortest, a few come near the longest: like a real network.
    LongTail,
}

/// The quantiles of the long-tailed distribution, in 1/1024 of its range, at steps of 1/16. Half of all
/// values lie in the first tenth.
const LONG_TAIL: [u64; 17] = [0, 8, 17, 27, 38, 50, 64, 80, 98, 120, 146, 178, 218, 270, 340, 480, 1024];

impl DistributionShape {
    /// Maps a sample to `min..=max` with this distribution.
    #[must_use]
    pub fn within(self, draw: u64, min: u64, max: u64) -> u64 {
        match self {
            DistributionShape::Uniform => within(draw, min, max),
            DistributionShape::LongTail => {
                let place = (draw >> 60) as usize;
                let (low, high) = (LONG_TAIL[place], LONG_TAIL[place + 1]);
                let span = max.saturating_sub(min).min(u64::from(u32::MAX));
                within(draw << 4, min + span * low / 1024, min + span * high / 1024)
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Computed once; if one of these changes, every recording replays differently and the semantics
    /// version has to grow.
    #[test]
    fn golden_draws() {
        let of = |seed, purpose, subject, moment, k| sample(Seed(seed), purpose, subject, moment, k);
        let draws = [
            of(7, RandomSamplePurpose::ElectionTimeout, 1, 0, 0),
            of(7, RandomSamplePurpose::Latency, 0x12, 146, 0),
            of(7, RandomSamplePurpose::Latency, 0x12, 146, 1),
            of(u64::MAX, RandomSamplePurpose::Fsync, 9, u64::MAX, u64::MAX),
        ];
        assert_eq!(
            draws,
            [4972115546770246781, 13102675801703973939, 18110377056805451514, 2443154924569728402]
        );
    }

    #[test]
    fn a_draw_stays_in_its_range_and_reaches_both_ends() {
        for shape in [DistributionShape::Uniform, DistributionShape::LongTail] {
            let values: Vec<u64> = (0..5000)
                .map(|k| shape.within(sample(Seed(1), RandomSamplePurpose::Latency, 3, 5, k), 10, 15))
                .collect();
            assert_eq!((values.iter().min(), values.iter().max()), (Some(&10), Some(&15)), "{shape:?}");
        }
        assert_eq!(within(u64::MAX, 4, 4), 4);
        assert_eq!(within(0, 0, u64::MAX), 0);
    }

    #[test]
    fn one_in_ten_is_one_in_ten() {
        let count = (0..100_000)
            .filter(|&k| happens(sample(Seed(3), RandomSamplePurpose::Loss, 1, 2, k), 100_000))
            .count();
        assert!((9_700..10_300).contains(&count), "{count}");
        assert!((0..1000).all(|k| !happens(sample(Seed(3), RandomSamplePurpose::Loss, 1, 2, k), 0)));
        assert!((0..1000).all(|k| happens(sample(Seed(3), RandomSamplePurpose::Loss, 1, 2, k), 1_000_000)));
    }

    #[test]
    fn names_that_differ_in_one_word_give_unrelated_draws() {
        let mut seen = std::collections::BTreeSet::new();
        for subject in 0..20 {
            for moment in 0..50 {
                for k in 0..10 {
                    assert!(seen.insert(sample(Seed(1), RandomSamplePurpose::Latency, subject, moment, k)));
                }
            }
        }
    }
}

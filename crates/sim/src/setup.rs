//! The parameters of a run: cluster size, seed, options and rules.

use super::options::SimOptions;
use super::rng::Seed;
use serde::{Deserialize, Serialize};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{MAX_SERVERS, Rules};

/// The parameters with which a run starts.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Setup {
    /// How many servers, 1 to 9.
    pub servers: u8,
    /// The seed of all random values.
    pub seed: Seed,
    /// Timings, network, disk, clients, and variants of the protocol.
    #[serde(default)]
    pub options: SimOptions,
    /// The rules that are switched off.
    #[serde(default)]
    pub rules_off: Rules,
}

impl Setup {
    /// Servers S1 to S`servers`, and everything else as it is by default.
    #[must_use]
    pub fn new(servers: u8, seed: u64) -> Setup {
        Setup { servers, seed: Seed(seed), options: SimOptions::default(), rules_off: Rules::ALL_ON }
    }

    /// Validates the setup.
    ///
    /// # Errors
    /// When there are too few or too many servers, or by [`SimOptions::check`].
    pub fn check(&self) -> Result<(), LocalizedText> {
        if !(1..=MAX_SERVERS).contains(&self.servers) {
            return Err(say!(
                "cannot-so-many-servers",
                servers = u64::from(self.servers),
                most = u64::from(MAX_SERVERS)
            ));
        }
        self.options.check()
    }

    /// A stricter [`Setup::check`] for a newly entered setup, as opposed to one from a recording.
    ///
    /// # Errors
    /// As [`Setup::check`], and by [`SimOptions::check_new`].
    pub fn check_new(&self) -> Result<(), LocalizedText> {
        self.check().and_then(|()| self.options.check_new())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::options::ms;
    use wavetank_raft::{ReadMode, TimerRange};

    #[test]
    fn the_presets_make_sense_and_draw_no_warning() {
        for options in [SimOptions::default(), SimOptions::raftscope()] {
            assert_eq!(options.check(), Ok(()));
            assert_eq!(options.warnings(), [] as [String; 0]);
        }
    }

    #[test]
    fn what_makes_no_sense_is_refused_or_warned_about_in_a_sentence() {
        let set = |change: fn(&mut SimOptions)| {
            let mut options = SimOptions::default();
            change(&mut options);
            options
        };
        assert!(set(|o| o.raft.heartbeat_us = 400_000).warnings()[0].contains("step down"));
        assert!(set(|o| o.raft.election = ms(20, 300)).warnings().len() == 2);
        assert!(set(|o| o.raft.election = ms(150, 150)).warnings()[0].contains("split"));
        assert!(
            set(|o| (o.raft.lease, o.raft.noop) = (true, true)).warnings()[0].contains("need stickiness")
        );
        assert!(set(|o| o.reads = ReadMode::ReadIndex).warnings()[0].contains("no-op"));
        assert!(
            set(|o| o.raft.election = ms(300, 150)).check().unwrap_err().to_string().contains("reversed")
        );
        assert!(
            set(|o| o.raft.election = ms(0, 150)).check().unwrap_err().to_string().contains("out of range")
        );
        assert!(set(|o| o.raft.heartbeat_us = 0).check().unwrap_err().to_string().contains("for heartbeat"));
        let error_text = |options: SimOptions| options.check().unwrap_err().to_string();
        assert_eq!(
            error_text(set(|o| o.link.loss_ppm = 2_000_000)),
            "200% is out of range for loss; use 0% to 100%"
        );
        assert_eq!(
            error_text(set(|o| o.client_timeout_us = 0)),
            "0 ms is out of range for clientTimeout; use 1 ms to 600 s"
        );
        assert_eq!(
            error_text(set(|o| o.raft.election = TimerRange { min_us: 1500, max_us: 600_050_000 })),
            "1.5 ms to 600.05 s is out of range for election; use 1 µs to 600 s"
        );
        assert_eq!(
            error_text(set(|o| o.workload_every_us = 7)),
            "7 µs is out of range for workloadEvery; use 0 for none, or 100 µs to 600 s"
        );
        assert!(set(|o| o.fsync.max_us = u64::MAX).check().is_err());
        assert!(Setup::new(0, 1).check().is_err() && Setup::new(10, 1).check().is_err());
        assert_eq!(Setup::new(9, u64::MAX).check(), Ok(()));
    }

    #[test]
    fn a_setup_reads_back_from_json_and_missing_options_are_the_default() {
        let setup = Setup::new(5, u64::MAX);
        let json = serde_json::to_string(&setup).unwrap();
        assert_eq!(serde_json::from_str::<Setup>(&json).unwrap(), setup);
        assert_eq!(
            serde_json::from_str::<Setup>(r#"{"servers":5,"seed":"18446744073709551615"}"#).unwrap(),
            setup
        );
        assert!(serde_json::from_str::<Setup>(r#"{"servers":5,"seed":"1","color":1}"#).is_err());
    }
}

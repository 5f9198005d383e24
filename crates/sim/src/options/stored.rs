//! The options as files, links and digests have them: one flat object, **whose order never changes**.

use super::{Bootstrap, NetworkLinkOptions, SimOptions, is_off};
use serde::{Deserialize, Serialize};
use wavetank_raft::{Backtracking, ReadMode, TimerRange};

/// Declares each stored field with its place in [`SimOptions`]. Those under `optional` are left out while they are off.
macro_rules! stored_options {
    ($($name:ident: $kind:ty = $($place:ident).+,)* @optional $($later:ident: $later_kind:ty = $($later_place:ident).+,)*) => {
        #[derive(Serialize, Deserialize)]
        #[serde(default, rename_all = "camelCase", deny_unknown_fields)]
        struct StoredOptions {
            $($name: $kind,)*
            $(#[serde(skip_serializing_if = "is_off")] $later: $later_kind,)*
        }

        impl From<SimOptions> for StoredOptions {
            fn from(options: SimOptions) -> StoredOptions {
                StoredOptions { $($name: options.$($place).+,)* $($later: options.$($later_place).+,)* }
            }
        }

        impl From<StoredOptions> for SimOptions {
            fn from(stored: StoredOptions) -> SimOptions {
                let mut options = SimOptions::default();
                $(options.$($place).+ = stored.$name;)*
                $(options.$($later_place).+ = stored.$later;)*
                options
            }
        }
    };
}

stored_options! {
    election: TimerRange = raft.election,
    heartbeat_us: u64 = raft.heartbeat_us,
    link: NetworkLinkOptions = link,
    fsync: TimerRange = fsync,
    noop: bool = raft.noop,
    backtracking: Backtracking = raft.backtracking,
    max_entries: u32 = raft.max_entries,
    client_timeout_us: u64 = client_timeout_us,
    client_attempts: u32 = client_attempts,
    workload_every_us: u64 = workload_every_us,
    @optional
    window: u32 = raft.window,
    write_before_send: bool = raft.write_before_send,
    pre_vote: bool = raft.pre_vote,
    check_quorum: bool = raft.check_quorum,
    stickiness: bool = raft.stickiness,
    lease: bool = raft.lease,
    drift_ppm: u32 = raft.drift_ppm,
    catch_up_rounds: u32 = raft.catch_up_rounds,
    snapshot_every: u32 = raft.snapshot_every,
    snapshot_chunk: u32 = raft.snapshot_chunk,
    sessions: bool = sessions,
    session_life: u32 = session_life,
    reads: ReadMode = reads,
    hand_over_on_removal: bool = raft.hand_over_on_removal,
    stand_after_loss: bool = raft.stand_after_loss,
    silent_refusal: bool = raft.silent_refusal,
    unanimous_start: bool = raft.unanimous_start,
    bootstrap: Bootstrap = bootstrap,
    paper: bool = paper,
}

wavetank_base::stored_as!(SimOptions, StoredOptions);

impl Default for StoredOptions {
    fn default() -> StoredOptions {
        SimOptions::default().into()
    }
}

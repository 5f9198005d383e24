//! The simulated world: virtual time, a network, disks, servers and clients. It does not depend on the
//! checker or the page.
//!
//! **The world depends on nothing but its setup and the actions done to it.** Time is a number of
//! microseconds, events happen in a fixed order ([`World::step`]), and every random value is a hash of the
//! seed and a key ([`sample()`]).

// The unit tests are native. Only `tests/browser` runs in WebAssembly.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod action;
mod action_refusal;
pub mod chaos;
pub(crate) mod client;
mod disk;
mod event;
mod fault_schedule;
pub mod guest_values;
mod ids;
mod initial_disk;
pub mod kv;
mod link_failure_presets;
mod network;
pub mod notation;
pub mod options;
mod packet_content;
mod range_checks;
mod rng;
mod scheduled_fault_kinds;
mod server;
mod setup;
mod site_layout;
pub mod sites;
mod workload;
mod world;

pub use action::{Action, CLOCK_PPM_MAX, CLOCK_PPM_MIN};
pub use action_refusal::ActionRefusal;
pub use client::{ActiveRequest, Client, QUEUE_MAX, QueuedRequest};
pub use disk::{Disk, PendingWrite};
pub use event::{
    Digest, Event, EventId, EventKind, ExecutedSessionCommand, FinishedRequest, GuardList, RequestOutcome,
    SentPackets, ServerImplementationKind, ServerStateChange, ServerSummary, StepFactsForChecker,
    vote_refused,
};
pub use fault_schedule::{FaultSchedules, PeriodicFaultSchedule, ScheduledRecovery};
pub use ids::{ClientId, Endpoint, PacketName};
pub use initial_disk::Bootstrap;
pub use link_failure_presets::{CutLinks, LinkPreset, LinkPresetServers};
pub use network::{Network, Packet, cuts_between};
pub use options::{NetworkLinkOptions, SimOptions};
pub use packet_content::{ClientReply, DropReason, PacketContent};
pub use range_checks::SPAN_US_MAX;
pub use rng::{DistributionShape, RandomSamplePurpose, Seed, happens, sample, within};
pub use scheduled_fault_kinds::ScheduledFaultKind;
pub use server::{MessageAwaitingWrite, PendingClientRead, ProposedRequest, RunningTimer, Server};
pub use setup::Setup;
pub use workload::{BACKGROUND_MAX, Workload};
pub use world::{DynEventSink, EventSink, World, WorldObserver, guest_server_interface};

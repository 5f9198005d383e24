//! The simulated world: virtual time, a network, disks, servers and clients. It does not depend on the
//! checker or the page.
//!
//! **The world depends on nothing but its setup and the actions done to it.** Time is a number of
//! microseconds, events happen in a fixed order ([`World::step`]), and every random value is a hash of the
//! seed and a key ([`sample()`]).

mod action;
mod bootstrap;
mod bounds;
pub mod chaos;
pub(crate) mod client;
mod disk;
mod event;
mod fault;
mod fault_schedule;
mod ids;
mod link_presets;
mod network;
pub mod notation;
pub mod options;
mod packet_content;
mod rng;
mod server;
mod setup;
mod workload;
mod world;

pub use action::{Action, ActionRefusal, CLOCK_PPM_MAX, CLOCK_PPM_MIN};
pub use bootstrap::Bootstrap;
pub use bounds::SPAN_US_MAX;
pub use client::{ActiveRequest, Client, QUEUE_MAX, QueuedRequest};
pub use disk::{Disk, PendingWrite};
#[doc(hidden)]
pub use event::StepSource;
pub use event::{
    Digest, Event, EventId, EventKind, ExecutedCommand, FinishedRequest, GuardList, RequestOutcome,
    SentPackets, ServerChange, ServerSummary, StepReport, vote_refused,
};
pub use fault::ScheduledFault;
pub use fault_schedule::{FaultSchedule, FaultSchedules, ScheduledRecovery};
pub use ids::{ClientId, Endpoint, PacketName};
pub use link_presets::{CutLinks, LinkPreset, PresetRoles};
pub use network::{Network, Packet, cuts_between};
pub use options::{LinkOptions, SimOptions};
pub use packet_content::{ClientReply, DropReason, PacketContent};
#[doc(hidden)]
pub use rng::FaultChoice;
pub use rng::{DistributionShape, SamplePurpose, Seed, happens, sample, within};
pub use server::{MessageAwaitingWrite, PendingClientRead, ProposedRequest, RunningTimer, Server};
pub use setup::Setup;
pub use workload::{BACKGROUND_MAX, Workload};
#[doc(hidden)]
pub use world::guest;
pub use world::{DynEventSink, EventSink, World, WorldObserver};

#[doc(hidden)]
pub use crate::compat::sim::*;

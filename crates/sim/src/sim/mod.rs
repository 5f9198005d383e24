//! The simulated world: virtual time, a network, disks, servers and clients. It does not depend on the
//! checker or the page.
//!
//! **The world depends on nothing but its setup and the actions done to it.** Time is a number of
//! microseconds, events happen in a fixed order ([`World::step`]), and every random value is a hash of the
//! seed and a key ([`draw()`]).

mod action;
mod bootstrap;
mod bounds;
pub mod chaos;
mod client;
mod content;
mod disk;
mod event;
mod fault;
mod names;
mod net;
pub mod notation;
pub mod options;
mod presets;
mod rng;
mod schedule;
mod server;
mod setup;
mod workload;
mod world;

pub use action::{Action, CLOCK_PPM_MAX, CLOCK_PPM_MIN, Refusal};
pub use bootstrap::Bootstrap;
pub use bounds::SPAN_US_MAX;
pub use client::{Call, Client, QUEUE_MAX, Wish};
pub use content::{Answer, Content, DropReason};
pub use disk::{Disk, Pending};
#[doc(hidden)]
pub use event::StepSource;
pub use event::{
    Brief, Change, Digest, Event, EventId, Finished, Guards, Outcome, Sent, Stepped, TookEffect, What,
    vote_refused,
};
pub use fault::Fault;
pub use names::{ClientId, Endpoint, PacketName};
pub use net::{Network, Packet, cuts_between};
pub use options::{Link, Options};
pub use presets::{Cuts, LinkPreset, Places};
#[doc(hidden)]
pub use rng::FaultChoice;
pub use rng::{Purpose, Seed, Shape, draw, happens, within};
pub use schedule::{Ending, Schedule, Schedules};
pub use server::{Read, Request, Running, Server, Waiting};
pub use setup::Setup;
pub use workload::{BACKGROUND_MAX, Workload};
#[doc(hidden)]
pub use world::guest;
pub use world::{Anyone, Audience, Watch, World};

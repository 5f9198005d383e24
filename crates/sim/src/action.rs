//! Actions, by which a user or a script changes the simulation, and the reasons for refusing one.

use super::ids::{ClientId, Endpoint, PacketName};
use super::link_failure_presets::LinkPreset;
use super::options::{NetworkLinkOptions, SimOptions};
use super::scheduled_fault_kinds::ScheduledFaultKind;
use super::workload::Workload;
use crate::kv::Op;
use serde::{Deserialize, Serialize};
use std::fmt;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{
    ConfigChange, Index, MAX_SERVERS, ReadMode, RefusalReason, Rule, Rules, ServerId, ServerSet, Timer,
    TimerRange,
};

/// An intervention in the simulation, such as a fault or a client request. An action without a valid target
/// has no effect, and its event holds the reason.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase", deny_unknown_fields)]
pub enum Action {
    /// Crashes a server. State that is not on its disk is lost.
    Crash {
        /// The server's id.
        server: ServerId,
    },
    /// Restarts a crashed server from its disk.
    Restart {
        /// The server's id.
        server: ServerId,
    },
    /// Freezes a server. Incoming messages and expired timers wait until it resumes; nothing is lost.
    Pause {
        /// The server's id.
        server: ServerId,
    },
    /// Resumes a paused server.
    Resume {
        /// The server's id.
        server: ServerId,
    },
    /// Fires a running timer now.
    Fire {
        /// The server that owns the timer.
        server: ServerId,
        /// The timer to fire.
        timer: Timer,
    },
    /// A candidate or leader becomes a follower of the same term, as it may at any time.
    StepDown {
        /// The server's id.
        server: ServerId,
    },
    /// Makes a server send a peer the request that its role calls for: RequestVote or AppendEntries.
    Send {
        /// The sender.
        from: ServerId,
        /// The receiver.
        to: ServerId,
        /// Whether to send a heartbeat: AppendEntries without entries, even if the follower lacks some.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        empty: bool,
    },
    /// Drops a message in flight.
    Drop {
        /// The message's name.
        message: PacketName,
    },
    /// Delivers a message now.
    Deliver {
        /// The message's name.
        message: PacketName,
    },
    /// Keeps a message from arriving until it is released.
    Hold {
        /// The message's name.
        message: PacketName,
    },
    /// Releases a held message.
    Release {
        /// The message's name.
        message: PacketName,
    },
    /// Adds a copy of a message in flight. In manual mode, it may name a waiting client's request that is no longer in
    /// flight. The client's timer then runs out, so that it sends the request again or gives up.
    Duplicate {
        /// The message's name.
        message: PacketName,
    },
    /// Messages in this direction no longer arrive.
    Cut {
        /// The sender whose messages are dropped.
        from: ServerId,
        /// The receiver.
        to: ServerId,
    },
    /// Messages in this direction arrive again.
    Mend {
        /// The sender.
        from: ServerId,
        /// The receiver.
        to: ServerId,
    },
    /// Cuts all links between servers that share no group. A server in no group is isolated.
    Partition {
        /// The groups of connected servers. They may overlap.
        groups: Vec<ServerSet>,
    },
    /// All links work again.
    Heal,
    /// Sets latency, loss and duplication for one direction of a link. Without `from` and `to`, sets the
    /// default for all links.
    SetLink {
        /// The sender. Requires `to`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        from: Option<ServerId>,
        /// The receiver. Requires `from`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        to: Option<ServerId>,
        /// The new settings.
        link: NetworkLinkOptions,
    },
    /// Overwrites a leader's nextIndex for a follower, as far as matchIndex and its log allow. nextIndex is
    /// only a guess, so a wrong value should do no harm.
    Mislead {
        /// The leader.
        leader: ServerId,
        /// The follower whose nextIndex changes.
        follower: ServerId,
        /// The new nextIndex.
        next: Index,
    },
    /// Replaces the simulation's options.
    SetOptions {
        /// The complete new options.
        options: Box<SimOptions>,
    },
    /// Changes which of Raft's rules are switched off.
    SetRules {
        /// The rules that are off.
        off: Rules,
    },
    /// Switches manual mode, in which time stops and only actions fire timers or deliver messages. Disks
    /// finish their writes at once.
    Manual {
        /// Whether to enter manual mode.
        on: bool,
    },
    /// The command goes straight to this server, as from a client that does not wait for an answer.
    Propose {
        /// The server's id.
        server: ServerId,
        /// The operation to append to the log.
        op: Op,
    },
    /// Makes a client send a request to the cluster.
    Submit {
        /// The requested operation.
        op: Op,
        /// The server to ask first; without one, the server that the client believes to lead.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        to: Option<ServerId>,
        /// How a read is served (D6.4). Defaults to the mode in the options.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        mode: Option<ReadMode>,
        /// The sending client. Defaults to [the user's](ClientId::PERSON).
        #[serde(default, skip_serializing_if = "Option::is_none")]
        client: Option<ClientId>,
    },
    /// Starts a new server with an empty disk and no configuration.
    Boot {
        /// The new server's id, which must be the first unused one.
        server: ServerId,
    },
    /// An administrator asks the leader to change the configuration (§6).
    Change {
        /// The membership change.
        change: ConfigChange,
        /// The server to ask. Defaults to the leader.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<ServerId>,
    },
    /// An administrator asks the leader to hand its leadership over (D3.10).
    Transfer {
        /// The intended new leader.
        to: ServerId,
        /// The server to ask. Defaults to the leader.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<ServerId>,
    },
    /// Makes a server replace its applied entries with a snapshot (§7).
    Snapshot {
        /// The server's id.
        server: ServerId,
    },
    /// Crashes a server during a write, which leaves some whole entries and one partial entry on its disk.
    Tear {
        /// The server's id.
        server: ServerId,
    },
    /// Destroys a server's disk. A server with a new id and an empty disk replaces it.
    Wipe {
        /// The server's id.
        server: ServerId,
    },
    /// The server's clock runs fast, or slow: its next timers are shorter, or longer.
    SetClock {
        /// The server's id.
        server: ServerId,
        /// The drift in parts per million. Negative values make the clock slow.
        ppm: i32,
    },
    /// Changes how a server's disk behaves. Writes in progress keep their durations.
    SetDisk {
        /// The server's id.
        server: ServerId,
        /// Whether the disk acknowledges writes before they are durable, which Raft does not tolerate.
        lies: bool,
        /// How long a write takes on this disk. Defaults to the range in the options.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        fsync: Option<TimerRange>,
    },
    /// Stalls a server's disk: neither current nor new writes become durable for a while. A crash loses them,
    /// and does not end the stall.
    StallDisk {
        /// The server's id.
        server: ServerId,
        /// The stall's duration in microseconds.
        for_us: u64,
    },
    /// Replaces all cut links with a named pattern, which may depend on the current leader and logs.
    LinkPreset {
        /// The pattern of failed links.
        preset: LinkPreset,
    },
    /// Injects a fault periodically, starting after one period. Replaces any schedule of the same fault.
    Schedule {
        /// The fault to inject.
        fault: ScheduledFaultKind,
        /// The period in microseconds. 0 ends the schedule; faults already injected still end as planned.
        every_us: u64,
        /// How long each fault lasts, in microseconds. `None` makes it permanent.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        for_us: Option<u64>,
    },
    /// Ends all fault schedules. Faults already injected still end as planned.
    Calm,
    /// Sets the background clients' workload, replacing any earlier one and the one in the options.
    Workload(Workload),
}

/// The lowest clock drift, in parts per million: a tenth of normal speed.
pub const CLOCK_PPM_MIN: i32 = -900_000;
/// The highest clock drift, in parts per million: ten times normal speed.
pub const CLOCK_PPM_MAX: i32 = 9_000_000;

impl Action {
    /// The default client sends `op` to the server that it believes to lead.
    #[must_use]
    pub fn submit(op: Op) -> Action {
        Action::Submit { op, to: None, mode: None, client: None }
    }

    /// Crashes `server`.
    #[must_use]
    pub fn crash(server: ServerId) -> Action {
        Action::Crash { server }
    }

    /// Restarts `server` from its disk.
    #[must_use]
    pub fn restart(server: ServerId) -> Action {
        Action::Restart { server }
    }

    /// Whether Raft does not claim to tolerate this action (D3.8), so that no property is guaranteed
    /// afterwards.
    #[must_use]
    pub fn is_outside_fault_model(&self, rules: Rules) -> bool {
        match self {
            Action::SetDisk { lies, .. } => *lies,
            // Leases rely on this timer running its full length. Firing it early amounts to unbounded clock
            // drift.
            Action::Fire { timer: Timer::Stickiness, .. } => true,
            Action::Wipe { .. } => !rules.is_on(Rule::FreshIdentity),
            _ => false,
        }
    }

    /// Whether the action needs a feature that is not in Figure 2 of the paper.
    #[must_use]
    pub fn is_beyond_paper(&self) -> bool {
        match self {
            Action::Boot { .. }
            | Action::Change { .. }
            | Action::Transfer { .. }
            | Action::Snapshot { .. }
            | Action::Wipe { .. }
            | Action::Mislead { .. }
            | Action::StepDown { .. }
            | Action::Schedule { fault: ScheduledFaultKind::Transfer, .. } => true,
            Action::Submit { mode, .. } | Action::Workload(Workload { mode, .. }) => {
                mode.is_some_and(|mode| mode != ReadMode::Log)
            }
            Action::SetOptions { options } => !options.paper,
            // In Figure 2, heartbeats are for idle periods: a leader with unsent entries sends those.
            Action::Send { empty, .. } => *empty,
            _ => false,
        }
    }
}

/// Why an action would do nothing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum ActionRefusal {
    /// There is no such server in this cluster.
    NoSuchServer {
        /// The requested server.
        server: ServerId,
        /// The cluster's size.
        servers: u8,
    },
    /// The server has crashed.
    Down {
        /// The server's id.
        server: ServerId,
    },
    /// The server is running.
    Up {
        /// The server's id.
        server: ServerId,
    },
    /// The server is paused.
    Paused {
        /// The server's id.
        server: ServerId,
    },
    /// The server is not paused.
    NotPaused {
        /// The server's id.
        server: ServerId,
    },
    /// The server has no such timer running.
    NoTimer {
        /// The server's id.
        server: ServerId,
        /// The requested timer.
        timer: Timer,
    },
    /// The server is already a follower.
    Follows {
        /// The server's id.
        server: ServerId,
    },
    /// The server does not lead, so it takes no commands.
    NotLeader {
        /// The server's id.
        server: ServerId,
    },
    /// The server has no request to send to that peer.
    NothingToSend {
        /// The server's id.
        server: ServerId,
        /// The intended receiver.
        peer: ServerId,
    },
    /// No message of this name is in flight.
    NoSuchMessage {
        /// The message's name.
        message: PacketName,
    },
    /// The message is held already.
    Held {
        /// The message's name.
        message: PacketName,
    },
    /// The message is not held.
    NotHeld {
        /// The message's name.
        message: PacketName,
    },
    /// A client's connection does not duplicate messages.
    ClientLink,
    /// The message's receiver is down or paused.
    ReceiverGone {
        /// The unavailable receiver.
        receiver: Endpoint,
    },
    /// A server is always connected with itself.
    SameServer {
        /// The server's id.
        server: ServerId,
    },
    /// The action needs a leader, and there is none.
    NoLeader,
    /// The server has lost its disk, and its id is never used again.
    Retired {
        /// The server's id.
        server: ServerId,
    },
    /// The cluster already has the maximum number of servers.
    Full,
    /// The server received the request and declined it.
    Declined {
        /// The server's id.
        server: ServerId,
        /// The server's reason.
        why: RefusalReason,
    },
    /// The run is restricted to Figure 2 of the paper, which has no such thing ([`SimOptions::paper`]).
    BeyondPaper,
    /// The world is already in the requested state.
    Already,
    /// The action's arguments are invalid.
    Nonsense {
        /// What is wrong, and what to do.
        why: LocalizedText,
    },
}

impl ActionRefusal {
    /// Returns the reason as a clause without a full stop.
    #[must_use]
    pub fn said(&self) -> LocalizedText {
        match self {
            ActionRefusal::NoSuchServer { server, servers } => {
                say!("cannot-no-server", server = *server, last = format!("S{servers}"))
            }
            ActionRefusal::Down { server } => say!("cannot-while-down", server = *server),
            ActionRefusal::Up { server } => say!("cannot-while-up", server = *server),
            ActionRefusal::Paused { server } => say!("cannot-while-paused", server = *server),
            ActionRefusal::NotPaused { server } => say!("cannot-resume", server = *server),
            ActionRefusal::NoTimer { server, timer: Timer::Election } => {
                say!("cannot-fire-election", server = *server)
            }
            ActionRefusal::NoTimer { server, timer: Timer::Heartbeat } => {
                say!("cannot-fire-heartbeat", server = *server)
            }
            ActionRefusal::NoTimer { server, .. } => say!("cannot-fire", server = *server),
            ActionRefusal::Follows { server } => say!("cannot-step-down", server = *server),
            ActionRefusal::NotLeader { server } => say!("cannot-take-command", server = *server),
            ActionRefusal::NothingToSend { server, peer } => {
                say!("cannot-send", server = *server, peer = *peer, itself = server == peer)
            }
            ActionRefusal::NoSuchMessage { message } => say!("cannot-no-message", message = *message),
            ActionRefusal::Held { message } => say!("cannot-hold", message = *message),
            ActionRefusal::NotHeld { message } => say!("cannot-release", message = *message),
            ActionRefusal::ClientLink => say!("cannot-duplicate-of-client"),
            ActionRefusal::ReceiverGone { receiver } => say!("cannot-receive", receiver = *receiver),
            ActionRefusal::SameServer { server } => say!("cannot-cut-itself", server = *server),
            ActionRefusal::NoLeader => say!("cannot-without-leader"),
            ActionRefusal::Retired { server } => say!("cannot-return", server = *server),
            ActionRefusal::Full => say!("cannot-add", last = format!("S{MAX_SERVERS}")),
            ActionRefusal::Declined { server, why } => {
                say!("cannot-declined", server = *server, why = why.said())
            }
            ActionRefusal::BeyondPaper => say!("cannot-beyond-paper"),
            ActionRefusal::Already => say!("cannot-already"),
            ActionRefusal::Nonsense { why } => why.clone(),
        }
    }
}

impl fmt::Display for ActionRefusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.said().fmt(f)
    }
}

impl std::error::Error for ActionRefusal {}

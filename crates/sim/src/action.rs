//! Actions, by which a user or a script changes the simulation.
//!
//! **An action describes itself**, so a new kind needs only its effect on the world, its words and its controls elsewhere.

use super::ids::{ClientId, PacketName};
use super::link_failure_presets::LinkPreset;
use super::options::{NetworkLinkOptions, SimOptions};
use super::scheduled_fault_kinds::ScheduledFaultKind;
use super::workload::Workload;
use crate::kv::Op;
use serde::{Deserialize, Serialize};
use wavetank_raft::{ConfigChange, Index, ReadMode, Rule, Rules, ServerId, ServerSet, Timer, TimerRange};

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

    /// Returns the server that a fault or a request hits, if the action is of that simple kind.
    fn server(&self) -> Option<ServerId> {
        match self {
            Action::Crash { server }
            | Action::Restart { server }
            | Action::Pause { server }
            | Action::Resume { server }
            | Action::Fire { server, .. }
            | Action::StepDown { server }
            | Action::Propose { server, .. }
            | Action::Boot { server }
            | Action::Snapshot { server }
            | Action::Tear { server }
            | Action::Wipe { server }
            | Action::SetClock { server, .. }
            | Action::SetDisk { server, .. }
            | Action::StallDisk { server, .. } => Some(*server),
            _ => None,
        }
    }

    /// Returns the server at which the action takes place, if there is one.
    #[must_use]
    pub fn target(&self) -> Option<ServerId> {
        match self {
            Action::Send { from: server, .. } | Action::Mislead { leader: server, .. } => Some(*server),
            Action::Submit { to: at, .. } | Action::Transfer { at, .. } | Action::Change { at, .. } => *at,
            Action::Deliver { message } => message.to.server(),
            Action::Drop { message }
            | Action::Hold { message }
            | Action::Release { message }
            | Action::Duplicate { message } => message.from.server(),
            _ => self.server(),
        }
    }

    /// Returns the servers that the action names.
    #[must_use]
    pub fn servers(&self) -> ServerSet {
        match self {
            Action::Submit { to: at, .. } | Action::Change { at, .. } => at.iter().copied().collect(),
            Action::Transfer { to, at } => at.iter().chain([to]).copied().collect(),
            Action::Mislead { leader: from, follower: to, .. }
            | Action::Send { from, to, .. }
            | Action::Cut { from, to }
            | Action::Mend { from, to } => [*from, *to].into_iter().collect(),
            Action::Partition { groups } => groups.iter().fold(ServerSet::EMPTY, |all, group| all.or(*group)),
            Action::SetLink { from, to, .. } => from.iter().chain(to).copied().collect(),
            _ => self.server().into_iter().collect(),
        }
    }

    /// Returns the tools of a lesson that can produce the action. There are none for settings, and for faults that no
    /// step can offer by name.
    #[must_use]
    pub fn tools(&self) -> &'static [&'static str] {
        match self {
            Action::Submit { op, client: Some(client), .. } if client.is_local() => match op {
                // A step that offers `write-here` also lets the write field read on each side.
                Op::Get { .. } => &["read-here", "read-memory", "write-here"],
                _ => &["write-here"],
            },
            Action::Submit { .. } => &["ask", "ask-server"],
            Action::Propose { .. } => &["propose"],
            Action::Fire { .. } => &["fire"],
            Action::Crash { .. } => &["crash"],
            Action::Restart { .. } => &["restart"],
            Action::Pause { .. } => &["pause-server"],
            Action::Resume { .. } => &["resume-server"],
            Action::StepDown { .. } => &["step-down"],
            Action::Snapshot { .. } => &["snapshot"],
            Action::Wipe { .. } => &["wipe"],
            Action::Tear { .. } => &["tear"],
            Action::Deliver { .. } => &["deliver"],
            Action::Drop { .. } => &["drop"],
            Action::Hold { .. } => &["hold"],
            Action::Release { .. } => &["release"],
            Action::Duplicate { .. } => &["duplicate"],
            Action::Send { .. } => &["send", "send-heartbeat"],
            Action::Cut { .. } => &["cut-way"],
            Action::Mend { .. } => &["mend-way"],
            Action::Partition { .. } => &["partition"],
            Action::Heal => &["heal"],
            Action::Manual { .. } => &["manual"],
            Action::Change { change: ConfigChange::Remove(_), .. } => &["remove"],
            Action::Change { change: ConfigChange::Leave, .. } => &["leave-joint"],
            Action::Boot { .. } | Action::Change { .. } => &["add"],
            Action::Transfer { .. } => &["make-leader"],
            _ => &[],
        }
    }

    /// Returns the action as a typed command, for the kinds that have a simple one. The caller must verify it,
    /// since a link may carry several messages.
    #[must_use]
    pub fn command(&self) -> Option<String> {
        let handled = |hand: &str, name: &PacketName| Some(format!("{hand} {} {}", name.from, name.to));
        Some(match self {
            Action::Crash { server } => format!("kill {server}"),
            Action::Restart { server } => format!("restart {server}"),
            Action::Pause { server } => format!("pause {server}"),
            Action::Resume { server } => format!("resume {server}"),
            Action::Snapshot { server } => format!("snapshot {server}"),
            Action::Tear { server } => format!("tear {server}"),
            Action::Wipe { server } => format!("wipe {server}"),
            Action::StepDown { server } => format!("state {server} follower"),
            Action::Fire { server, timer: Timer::Election } => format!("timeout {server}"),
            Action::Fire { server, timer: Timer::Heartbeat } => format!("heartbeat {server}"),
            Action::Send { from, to, empty } => {
                format!("send {from} {to}{}", if *empty { " empty" } else { "" })
            }
            Action::Deliver { message } => return handled("deliver", message),
            Action::Drop { message } => return handled("drop", message),
            Action::Hold { message } => return handled("hold", message),
            Action::Release { message } => return handled("release", message),
            Action::Cut { from, to } => format!("cut {from} {to}"),
            Action::Mend { from, to } => format!("mend {from} {to}"),
            Action::Partition { groups } => {
                let group = |group: &ServerSet| group.iter().map(|id| format!("{id} ")).collect::<String>();
                format!("partition {}", groups.iter().map(group).collect::<Vec<_>>().join("| ")).trim().into()
            }
            Action::Heal => "heal".into(),
            Action::Manual { on } => if *on { "manual" } else { "manual off" }.into(),
            Action::Boot { server } => format!("boot {server}"),
            Action::Change { change: ConfigChange::Add(server), at: None } => format!("add {server}"),
            Action::Change { change: ConfigChange::Remove(server), at: None } => format!("remove {server}"),
            Action::Change { change: ConfigChange::Leave, at: None } => "leave".into(),
            Action::Transfer { to, at: None } => format!("transfer {to}"),
            Action::Propose { server, op: Op::Put { key, value } } => {
                format!("propose {server} {key}={value}")
            }
            _ => return None,
        })
    }

    /// Returns the name under which a fuzzer's report counts such actions, if it does.
    #[must_use]
    pub fn counter(&self) -> Option<&'static str> {
        Some(match self {
            Action::Crash { .. } => "crashes",
            Action::Tear { .. } => "writes torn",
            Action::Wipe { .. } => "disks wiped",
            Action::Restart { .. } => "restarts",
            Action::Pause { .. } => "pauses",
            Action::Partition { .. } => "partitions",
            Action::Cut { .. } => "cuts in one direction",
            Action::LinkPreset { .. } => "link presets",
            Action::Schedule { .. } => "schedules",
            Action::SetLink { .. } => "links changed",
            Action::SetOptions { .. } => "options changed",
            Action::SetClock { .. } => "clocks set",
            Action::SetDisk { .. } => "disks changed",
            Action::StallDisk { .. } => "disks stalled",
            Action::Workload(_) => "workloads",
            Action::Send { empty: true, .. } => "heartbeats sent by hand",
            Action::Fire { .. } => "timers fired by hand",
            Action::StepDown { .. } => "leaders told to step down",
            Action::Manual { on: true } => "moments taken in hand",
            Action::Hold { .. } => "messages held",
            Action::Deliver { .. } => "messages delivered by hand",
            Action::Boot { .. } => "servers started",
            Action::Change { .. } => "changes begun",
            Action::Transfer { .. } => "transfers begun",
            Action::Snapshot { .. } => "snapshots taken by hand",
            _ => return None,
        })
    }

    /// Whether the action always counts as a move in a challenge: a timeout, a request or the beginning of a fault.
    #[must_use]
    pub fn is_move(&self) -> bool {
        matches!(
            self,
            Action::Fire { timer: Timer::Election, .. }
                | Action::Submit { .. }
                | Action::Propose { .. }
                | Action::Crash { .. }
                | Action::StepDown { .. }
                | Action::Cut { .. }
                | Action::Partition { .. }
                | Action::LinkPreset { .. }
                | Action::Duplicate { .. }
                | Action::Change { .. }
                | Action::Transfer { .. }
                | Action::Snapshot { .. }
                | Action::Tear { .. }
                | Action::Wipe { .. }
                | Action::SetClock { .. }
                | Action::SetDisk { .. }
                | Action::StallDisk { .. }
                | Action::Schedule { .. }
                | Action::Workload(_)
                | Action::Manual { on: false }
        )
    }

    /// Whether guests cannot support the action under the options `now`. They implement only Figure 2, choose their own
    /// messages, and have disks that never fail.
    #[must_use]
    pub fn needs_own_code(&self, now: &SimOptions) -> bool {
        match self {
            Action::SetOptions { options } => {
                let SimOptions { link, client_timeout_us, client_attempts, .. } = **options;
                **options != SimOptions { link, client_timeout_us, client_attempts, ..now.clone() }
            }
            Action::Submit { mode, .. } => mode.is_some(),
            Action::SetRules { .. }
            | Action::StepDown { .. }
            | Action::Send { .. }
            | Action::Mislead { .. }
            | Action::Boot { .. }
            | Action::Change { .. }
            | Action::Transfer { .. }
            | Action::Snapshot { .. }
            | Action::Tear { .. }
            | Action::Wipe { .. }
            | Action::SetDisk { .. }
            | Action::StallDisk { .. } => true,
            _ => false,
        }
    }

    /// Whether the action begins or ends a fault of a server, a disk or a link. It leaves out a partition, whose
    /// sentence chooses its category itself.
    #[must_use]
    pub fn is_fault_or_repair(&self) -> bool {
        matches!(
            self,
            Action::Crash { .. }
                | Action::Restart { .. }
                | Action::Tear { .. }
                | Action::Pause { .. }
                | Action::Resume { .. }
                | Action::SetClock { .. }
                | Action::StallDisk { .. }
                | Action::LinkPreset { .. }
                | Action::Cut { .. }
                | Action::Mend { .. }
                | Action::Heal
                | Action::Wipe { .. }
                | Action::SetDisk { .. }
        )
    }

    /// Returns the sections of the paper or the dissertation that are about this action.
    #[must_use]
    pub fn sections(&self) -> &'static [&'static str] {
        match self {
            Action::Crash { .. } => &["§5.5", "D3.8"],
            Action::Restart { .. } | Action::Tear { .. } => &["D3.8"],
            Action::Pause { .. } | Action::Resume { .. } => &["§5.5"],
            Action::SetClock { .. } => &["D6.4.1"],
            Action::StallDisk { .. } => &["D3.8", "D10.2.1"],
            Action::LinkPreset { preset: LinkPreset::OneWay } => &["D6.2"],
            Action::LinkPreset { preset: LinkPreset::ConstrainedElection } => &["§5.4.1"],
            Action::LinkPreset { preset: LinkPreset::QuorumLoss | LinkPreset::Chained } => &["§5.2"],
            Action::StepDown { .. } => &["§5.1"],
            Action::Propose { .. } => &["§5.3"],
            Action::Schedule { fault: ScheduledFaultKind::Transfer, every_us: 1.., .. }
            | Action::Transfer { .. } => &["D3.10"],
            Action::Boot { .. } => &["D4.2.1"],
            Action::Snapshot { .. } => &["§7"],
            Action::Mislead { .. } => &["Fig. 2"],
            _ => &[],
        }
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

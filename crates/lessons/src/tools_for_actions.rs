//! The tools that a step can offer, and the script commands and actions that correspond to each.

use std::mem::discriminant;
use wavetank_console::rounds::RoundCommand;
use wavetank_console::{
    Command, CommandHelp, InFlightMessageAction, MembershipChange, RequestedServerRole, SiteCommand,
};
use wavetank_sim::Action;
use wavetank_sim::sites::SiteOperation;

/// Each tool, by the name of its page command, with the commands whose names offer it too. A test checks the
/// names against the page's table.
pub const TOOLS: &[(&str, &[&str])] = &[
    ("ask", &["set", "put", "get", "read", "delete", "append", "cas", "increment"]),
    ("ask-server", &["at", "submit"]),
    ("write-here", &["client"]),
    ("read-here", &["client"]),
    ("read-memory", &["client"]),
    ("propose", &["propose"]),
    ("fire", &["timeout", "heartbeat", "elect"]),
    ("crash", &["kill", "crash"]),
    ("restart", &["restart"]),
    ("pause-server", &["pause"]),
    ("resume-server", &["resume"]),
    ("step-down", &["state"]),
    ("snapshot", &["snapshot"]),
    ("wipe", &["wipe"]),
    ("tear", &["tear"]),
    ("deliver", &["deliver", "exchange", "elect", "replicate", "retry"]),
    ("drop", &["drop", "elect", "replicate", "retry"]),
    ("hold", &["hold"]),
    ("release", &["release"]),
    ("duplicate", &["retry"]),
    ("send", &["send", "replicate"]),
    ("send-heartbeat", &["send"]),
    ("cut-way", &["cut"]),
    ("mend-way", &["mend"]),
    ("partition", &["partition"]),
    ("heal", &["heal"]),
    ("manual", &["manual"]),
    ("add", &["add"]),
    ("remove", &["remove"]),
    ("make-leader", &["transfer"]),
    ("leave-joint", &["leave"]),
];

/// The name of each tool whose page command is called differently. It is also that of its script command.
const NAMES: [(&str, &str); 10] = [
    ("ask", "write"),
    ("ask-server", "at"),
    ("fire", "timeout"),
    ("crash", "kill"),
    ("pause-server", "pause"),
    ("resume-server", "resume"),
    ("cut-way", "cut"),
    ("mend-way", "mend"),
    ("make-leader", "transfer"),
    ("leave-joint", "leave"),
];

/// Returns the name that the manual and all messages use for one of [`TOOLS`].
pub(super) fn tool_name(tool: &'static str) -> &'static str {
    NAMES.iter().find(|(known, _)| *known == tool).map_or(tool, |(_, name)| name)
}

/// Returns what one of [`TOOLS`] gives the learner, for the manual.
pub(super) fn describe_tool(tool: &'static str) -> &'static str {
    match tool_name(tool) {
        "write" => "A field for writes, reads and other requests.",
        "at" => "A button that sends a write to a chosen server first.",
        "propose" => "A button that appends a write to a leader's log.",
        "write-here" => {
            "A button that writes through the client at a server. If the step also offers `write`, the field \
             for requests gets a button for each side of a partition."
        }
        "read-here" => "A button that reads through the client at a server.",
        "read-memory" => "A button that reads a server's memory.",
        "timeout" => "A button that makes a server time out, or a leader send heartbeats.",
        "kill" => "A button that crashes a server.",
        "restart" => "A button that restarts a server.",
        "pause" => "A button that pauses a server.",
        "resume" => "A button that resumes a server.",
        "step-down" => "A button that makes a server a follower.",
        "snapshot" => "A button that makes a server take a snapshot.",
        "wipe" => "A button that erases a disk.",
        "tear" => "A button that crashes a server during a write.",
        "deliver" => "The learner can deliver a message in the picture of the cluster.",
        "drop" => "The learner can drop a message in the picture of the cluster.",
        "hold" => "The learner can hold back a message in the picture of the cluster.",
        "release" => "The learner can release a held message in the picture of the cluster.",
        "duplicate" => "The learner can duplicate a message in the picture of the cluster.",
        "send" => "A button that makes a candidate or leader send its request to one server again.",
        "send-heartbeat" => "A button that sends one follower a heartbeat.",
        "cut" => "A button that cuts a link in one direction.",
        "mend" => "A button that restores a link in one direction.",
        "partition" => "A button that cuts off a server.",
        "heal" => "A button that restores all links.",
        "manual" => "A button that stops time, or lets it run.",
        "add" => "A button that adds a server.",
        "remove" => "A button that removes a server.",
        "transfer" => "A button that transfers leadership.",
        "leave" => "A button that leaves a joint configuration.",
        _ => "",
    }
}

pub(super) fn tool_names() -> Vec<&'static str> {
    TOOLS.iter().map(|(tool, _)| tool_name(tool)).collect()
}

/// Returns the tools that a word in `tools:` offers: the one of that name, or else those of that command.
pub(super) fn find_tools(word: &str) -> Vec<&'static str> {
    match TOOLS.iter().find(|(tool, _)| tool.eq_ignore_ascii_case(word)) {
        Some((tool, _)) => vec![tool],
        None => CommandHelp::of(word).into_iter().flat_map(|help| tools_for_name(help.name)).collect(),
    }
}

fn tools_for_name(command: &str) -> impl Iterator<Item = &'static str> {
    TOOLS
        .iter()
        .filter(move |(tool, commands)| {
            commands.contains(&command) || [*tool, tool_name(tool)].contains(&command)
        })
        .map(|(act, _)| *act)
}

/// Returns the tools with which a learner does what a command does. There are none for settings and for waiting.
pub(super) fn tools_for_command(command: &Command) -> &'static [&'static str] {
    match command {
        Command::Ask(request) if request.from.is_some() => &["write-here", "read-here", "read-memory"],
        Command::Ask(_) => &["ask", "ask-server"],
        Command::Propose(..) => &["propose"],
        Command::Kill(_) | Command::Sites(SiteCommand::Operate(SiteOperation::Crash, _)) => &["crash"],
        Command::Restart(_) | Command::Sites(SiteCommand::Operate(SiteOperation::Restart, _)) => &["restart"],
        Command::Pause(_) => &["pause-server"],
        Command::Resume(_) => &["resume-server"],
        Command::Timeout(_) | Command::Heartbeat(_) => &["fire"],
        Command::State(_, RequestedServerRole::Follower) => &["step-down"],
        Command::State(..) => &["step-down", "fire"],
        Command::Snapshot(_) => &["snapshot"],
        Command::Tear(_) => &["tear"],
        Command::Wipe(_) => &["wipe"],
        Command::Partition(_) => &["partition"],
        Command::Sites(SiteCommand::Operate(SiteOperation::CutOff, _)) => &["partition", "cut-way"],
        Command::Cut(..) => &["cut-way"],
        Command::Mend(..) => &["mend-way"],
        Command::Heal => &["heal"],
        Command::Manual(_) => &["manual"],
        Command::Send(..) => &["send", "send-heartbeat"],
        Command::Message(InFlightMessageAction::Deliver, ..)
        | Command::Exchange(..)
        | Command::Round(RoundCommand::Deliver { .. }) => &["deliver"],
        Command::Message(InFlightMessageAction::Drop, ..) | Command::Round(RoundCommand::DropAll) => {
            &["drop"]
        }
        Command::Message(InFlightMessageAction::Hold, ..) => &["hold"],
        Command::Message(InFlightMessageAction::Release, ..) => &["release"],
        Command::Message(InFlightMessageAction::Duplicate, ..) => &["duplicate"],
        Command::Round(RoundCommand::Elect { .. }) => &["fire", "deliver", "drop"],
        Command::Round(RoundCommand::Replicate { .. }) => &["deliver", "drop", "send"],
        Command::Round(RoundCommand::Retry(_)) => &["deliver", "drop", "duplicate"],
        Command::Change(MembershipChange::Remove(_), _) => &["remove"],
        Command::Change(MembershipChange::Leave, _) => &["leave-joint"],
        Command::Change(MembershipChange::Add(_), _) => &["add"],
        Command::Transfer(_) => &["make-leader"],
        _ => &[],
    }
}

/// Whether a button with this command may perform an action of this kind.
pub(super) fn may_perform(command: &Command, action: &Action) -> bool {
    match (command, action) {
        (Command::Round(round), Action::Manual { on: true }) => round.stops_time(),
        (Command::Round(RoundCommand::Replicate { up_to, .. }), Action::SetOptions { .. }) => up_to.is_some(),
        (Command::Round(RoundCommand::Elect { .. }), Action::StepDown { .. })
        | (Command::Round(RoundCommand::Replicate { .. }), Action::Fire { .. } | Action::Mislead { .. })
        | (
            Command::Change(MembershipChange::Learner(_) | MembershipChange::Joint { .. }, _),
            Action::Change { .. } | Action::Boot { .. },
        )
        | (Command::Boot(_), Action::Boot { .. })
        | (Command::Option(_), Action::SetOptions { .. } | Action::SetLink { .. })
        | (Command::Latency { .. } | Command::Sites(SiteCommand::Arrange { .. }), Action::SetLink { .. })
        | (Command::Links(_), Action::LinkPreset { .. })
        | (Command::Rule(..), Action::SetRules { .. })
        | (Command::Clock(..), Action::SetClock { .. })
        | (Command::Disk(..), Action::SetDisk { .. } | Action::StallDisk { .. })
        | (Command::Schedule(..), Action::Schedule { .. })
        | (Command::Calm, Action::Calm)
        | (Command::Workload(_), Action::Workload(_)) => true,
        (Command::Saved(saved), _) => discriminant(&**saved) == discriminant(action),
        _ => tools_for_command(command).iter().any(|tool| action.tools().contains(tool)),
    }
}

//! The tools that a step can offer, and the script commands and actions that correspond to each.

use crate::kv::Op;
use crate::raft::ConfigChange;
use crate::sim::Action;

/// Each tool, by the name of its page command, with the equivalent script commands. A test checks the names
/// against the page's table.
pub const TOOLS: &[(&str, &[&str])] = &[
    ("ask", &["set", "put", "get", "read", "delete", "append", "cas", "increment"]),
    ("ask-server", &["at", "submit"]),
    ("write-here", &["client"]),
    ("read-here", &["client"]),
    ("read-memory", &["client"]),
    ("propose", &["propose"]),
    ("fire", &["timeout", "heartbeat"]),
    ("crash", &["kill", "crash"]),
    ("restart", &["restart"]),
    ("pause-server", &["pause"]),
    ("resume-server", &["resume"]),
    ("step-down", &["state"]),
    ("snapshot", &["snapshot"]),
    ("wipe", &["wipe"]),
    ("tear", &["tear"]),
    ("deliver", &["deliver", "exchange"]),
    ("drop", &["drop"]),
    ("hold", &["hold"]),
    ("release", &["release"]),
    ("duplicate", &[]),
    ("send", &["send"]),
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

/// Returns the tools that correspond to a script command. Commands such as `wait` need none.
pub(super) fn tools_for_command(command: &str) -> impl Iterator<Item = &'static str> {
    TOOLS.iter().filter(move |(_, commands)| commands.contains(&command)).map(|(act, _)| *act)
}

/// Returns the tools that can produce an action. There are none for settings, and for faults that no step can
/// offer by name.
pub(super) fn tools_for_action(action: &Action) -> &'static [&'static str] {
    match action {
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

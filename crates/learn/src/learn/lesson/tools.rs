//! The acts that a step can be restricted to, and by which commands a solution does the same.

use crate::raft::Change;
use crate::sim::Action;

/// Acts by their names on the page, each with the commands of a lesson's scripts that do the same. A test of the page holds them
/// against its table of acts.
pub const TOOLS: &[(&str, &[&str])] = &[
    ("ask", &["set", "put", "get", "read", "delete", "append", "cas", "increment"]),
    ("ask-server", &["at", "submit"]),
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

/// The acts that do what a command does; none if it needs no act of the table, as time that goes by.
pub(super) fn acts_for(command: &str) -> impl Iterator<Item = &'static str> {
    TOOLS.iter().filter(move |(_, commands)| commands.contains(&command)).map(|(act, _)| *act)
}

/// The acts that can produce an action. There are none for settings, and for faults that no step can offer by name.
pub(super) fn acts_of(action: &Action) -> &'static [&'static str] {
    match action {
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
        Action::Change { change: Change::Remove(_), .. } => &["remove"],
        Action::Change { change: Change::Leave, .. } => &["leave-joint"],
        Action::Boot { .. } | Action::Change { .. } => &["add"],
        Action::Transfer { .. } => &["make-leader"],
        _ => &[],
    }
}

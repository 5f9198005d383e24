//! The commands, and what `help` says of each.

use super::options::Setting;
use crate::explore::Plan;
use crate::i18n::{Said, say};
use crate::kv::Op;
use crate::raft::{Change, ReadMode, Rule, ServerId, ServerSet, TimerRange};
use crate::sim::{Fault, LinkPreset, Workload};

/// What a server is to become, by legal means.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// It steps down.
    Follower,
    /// It times out.
    Candidate,
    /// It times out until it wins.
    Leader,
}

/// What is to be different about a disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DiskChange {
    /// It says that writes are done before they are, or does not.
    Lies(bool),
    /// How long a write takes on it; None: as long as on any other.
    Fsync(Option<TimerRange>),
    /// It stands still for that long, in microseconds.
    Stall(u64),
}

/// A command that was understood.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// All servers in a table.
    Status,
    /// Something for the cluster, asked through client C1; of a certain server first, or of whoever the
    /// client believes to lead; a read in that mode, or as the options say.
    Ask(Op, Option<ServerId>, Option<ReadMode>),
    /// The logs of all servers, or one log entry by entry.
    ShowLog(Option<ServerId>),
    /// Servers crash.
    Kill(Vec<ServerId>),
    /// Servers restart from their disks.
    Restart(Vec<ServerId>),
    /// Servers stand still.
    Pause(Vec<ServerId>),
    /// Servers go on.
    Resume(Vec<ServerId>),
    /// A server's election timer fires now.
    Timeout(Vec<ServerId>),
    /// A server becomes something.
    State(ServerId, Target),
    /// The state of all servers in shorthand.
    Shorthand,
    /// A new run begins in this state, in shorthand.
    Open(String),
    /// The network falls apart into these groups.
    Partition(Vec<ServerSet>),
    /// The second no longer hears the first.
    Cut(ServerId, ServerId),
    /// The second hears the first again.
    Mend(ServerId, ServerId),
    /// A fault is brought about that often, for that long each time, in microseconds; 0: no longer.
    Schedule(Fault, u64, Option<u64>),
    /// All schedules in a table.
    Schedules,
    /// All schedules end.
    Calm,
    /// Background clients ask that from now on; nothing: what they ask is shown.
    Workload(Option<Workload>),
    /// The first sends the second its request of the moment, or a heartbeat.
    Send(ServerId, ServerId, bool),
    /// Everyone hears everyone.
    Heal,
    /// The links fail in that way; without one, all ways in a table.
    Links(Option<LinkPreset>),
    /// The configuration changes; servers that join and are not there start first.
    Change(Change),
    /// A new, empty server starts: that one, or the next.
    Boot(Option<ServerId>),
    /// The configuration that each server goes by.
    Configurations,
    /// Somebody else is to lead.
    Transfer(ServerId),
    /// Servers take snapshots.
    Snapshot(Vec<ServerId>),
    /// Servers crash in the middle of a write.
    Tear(Vec<ServerId>),
    /// Servers lose their disks.
    Wipe(Vec<ServerId>),
    /// A server's clock runs fast or slow, by this many parts per million.
    Clock(ServerId, i32),
    /// A server's disk is to be different in this; it stays as it is in everything else.
    Disk(ServerId, DiskChange),
    /// An option is set.
    Set(Setting),
    /// Continue from here with random faults, in this many runs, until a property is violated.
    Fuzz(Plan, u64),
    /// All options in a table.
    Options,
    /// A rule is switched on or off.
    Rule(Rule, bool),
    /// All rules in a table.
    Rules,
    /// What was typed.
    History,
    /// All commands, or one.
    Help(Option<&'static Help>),
    /// An empty console.
    Clear,
    /// Nothing was typed.
    Nothing,
}

/// What `help` knows of a command.
#[derive(Debug, PartialEq, Eq)]
pub struct Help {
    /// Its name.
    pub name: &'static str,
    /// Other names for it.
    pub aliases: &'static [&'static str],
    /// The ways to write it.
    forms: &'static [&'static str],
}

macro_rules! commands {
    ($($name:literal $([$($alias:literal),+])?: $($form:literal)|+;)+) => {
        /// All commands, in the order of `help`.
        pub const COMMANDS: &[Help] = &[$(
            Help { name: $name, aliases: &[$($($alias),+)?], forms: &[$($form),+] },
        )+];
    };
}

#[rustfmt::skip]
commands! {
    "status": "status";
    "show_log" ["log"]: "show_log [S1]";
    "set": "set VALUE" | "set x=100" | "set OPTION VALUE";
    "put": "put KEY VALUE";
    "get" ["read"]: "get KEY [--mode log|readIndex|lease|local|follower] [--at S2]";
    "delete" ["del"]: "delete KEY";
    "append": "append KEY VALUE";
    "cas": "cas KEY OLD NEW";
    "increment" ["incr"]: "increment KEY";
    "submit": "submit [S1] \"ANY TEXT\"";
    "kill" ["crash", "stop"]: "kill S1 …";
    "restart" ["start"]: "restart S1 …";
    "pause": "pause S1 …";
    "resume": "resume S1 …";
    "timeout": "timeout S1 …";
    "state": "state S1 follower|candidate|leader" | "state S1:L2 12 c1 / S2:F2 12 / S3:x1" | "state";
    "partition": "partition S1 S2 | S3 S4 S5";
    "cut": "cut S1 S2";
    "mend": "mend S1 S2";
    "latency": "latency S1 S2 25ms|10-40ms|common [oneway]";
    "links": "links [PRESET]";
    "schedule" ["every"]: "schedule crash|crashLeader|pause|cut|partition|links PRESET|transfer|stallDisk 5s [for 1s]" | "schedule [FAULT] stop" | "schedule";
    "workload" ["load"]: "workload N clients 50ms [reads 50%] [increments 10%] [keys 5] [hot 80%] [mode readIndex]" | "workload stop" | "workload";
    "send": "send S1 S2 [empty]";
    "heal": "heal";
    "config" ["members"]: "config";
    "add": "add S6";
    "learner": "learner S6";
    "remove": "remove S2";
    "joint": "joint S1 S2 S6 [learners S7] [manual]";
    "leave": "leave";
    "boot": "boot [S6]";
    "transfer": "transfer S3";
    "snapshot" ["compact"]: "snapshot S1 …";
    "tear": "tear S2 …";
    "wipe": "wipe S2 …";
    "clock": "clock S2 +10%|-10%|0";
    "disk": "disk S2 3s|1-5ms|common|stall 2s|lies|honest";
    "option": "option NAME VALUE";
    "options": "options";
    "fuzz" ["hunt"]: "fuzz [RUNS] [all]";
    "rule": "rule NAME on|off";
    "rules": "rules";
    "history": "history";
    "help" ["?"]: "help [COMMAND]";
    "clear" ["cls"]: "clear";
}

impl Help {
    /// The command of that name or alias, whatever its case.
    #[must_use]
    pub fn of(name: &str) -> Option<&'static Help> {
        let is = |known: &str| known.eq_ignore_ascii_case(name);
        COMMANDS.iter().find(|help| is(help.name) || help.aliases.iter().any(|alias| is(alias)))
    }

    /// How it is written.
    #[must_use]
    pub fn usage(&self) -> String {
        let forms = self.forms.iter().map(ToString::to_string);
        forms.reduce(|some, next| say!("console-or", some, next).into()).unwrap_or_default()
    }

    /// What it does.
    #[must_use]
    pub fn does(&self) -> Said {
        say!("console-help", command = self.name)
    }

    /// All names of all commands.
    pub fn names() -> impl Iterator<Item = &'static str> {
        COMMANDS.iter().flat_map(|help| std::iter::once(help.name).chain(help.aliases.iter().copied()))
    }
}

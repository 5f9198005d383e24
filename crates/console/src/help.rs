//! The names and forms of the commands, and what `help` says of each.

use wavetank_base::i18n::{LocalizedText, say};

/// The names and syntax of a command, for `help`.
#[derive(Debug, PartialEq, Eq)]
pub struct CommandHelp {
    /// The command's name.
    pub name: &'static str,
    /// Other names for the command.
    pub aliases: &'static [&'static str],
    /// The accepted forms of the command.
    pub forms: &'static [&'static str],
}

/// A row is `name [aliases]: forms => group [examples];`.
macro_rules! commands {
    ($($name:literal $([$($alias:literal),+])?: $($form:literal)|+ => $group:ident $examples:expr;)+) => {
        /// All commands, in the order of `help`.
        pub const COMMANDS: &[CommandHelp] = &[$(
            CommandHelp { name: $name, aliases: &[$($($alias),+)?], forms: &[$($form),+] },
        )+];

        /// The manual's group and examples for each of [`COMMANDS`]. They are apart, so that the page's
        /// download does not contain them.
        pub const COMMAND_EXAMPLES: &[(&str, &[&str])] = &[$((stringify!($group), &$examples)),+];
    };
}

#[rustfmt::skip]
commands! {
    "status": "status" => console ["status"];
    "show_log" ["log"]: "show_log [S1]" => console ["show_log", "show_log S1"];
    "set": "set VALUE" | "set x=100" | "set OPTION VALUE" => requests ["set x=5"];
    "put": "put KEY VALUE" => requests ["put x 5"];
    "write" ["ask"]: "write KEY VALUE" => requests ["write x 5"];
    "get" ["read"]: "get KEY [--mode log|readIndex|lease|local|follower] [--at S2]"
        => requests ["get x", "get x --mode readIndex --at S2"];
    "delete" ["del"]: "delete KEY" => requests ["delete x"];
    "append": "append KEY VALUE" => requests ["append x \"and more\""];
    "cas": "cas KEY OLD NEW" => requests ["cas x 5 6", "cas x - 1"];
    "increment" ["incr"]: "increment KEY" => requests ["increment n"];
    "submit": "submit [S1] \"ANY TEXT\"" => requests ["submit \"any text\""];
    "at" ["ask-server"]: "at S1 put x 5" => requests ["at S1 write x 5"];
    "propose": "propose S1 x=5" => requests ["propose S1 x=5"];
    "client": "client S3 put x 1" | "client S3 get x [--mode local]" => requests ["client S3 increment n"];
    "write-here": "write-here S3 KEY VALUE" => requests ["write-here S3 x 5"];
    "read-here": "read-here S3 KEY" => requests ["read-here S3 x"];
    "read-memory": "read-memory S3 KEY" => requests ["read-memory S3 x"];
    "kill" ["crash", "stop"]: "kill S1 …" | "kill site A" => servers ["kill S2", "kill site A"];
    "restart" ["start"]: "restart S1 …" | "restart site A" => servers ["restart S2", "restart site A"];
    "pause" ["pause-server"]: "pause S1 …" => servers ["pause S2"];
    "resume" ["resume-server"]: "resume S1 …" => servers ["resume S2"];
    "timeout" ["fire"]: "timeout S1 …" => servers ["timeout S2"];
    "heartbeat": "heartbeat S1" => servers ["heartbeat S1"];
    "step-down": "step-down S1" => servers ["step-down S1"];
    "state": "state S1 follower|candidate|leader" | "state S1:L2 12 c1 / S2:F2 12 / S3:x1" | "state"
        => servers ["state S2 leader"];
    "partition": "partition S1 S2 | S3 S4 S5" | "partition site A"
        => network ["partition S1", "partition S1 S2 | S3 S4 S5", "partition site A"];
    "cut" ["cut-way"]: "cut S1 S2" => network ["cut S1 S2"];
    "mend" ["mend-way"]: "mend S1 S2" => network ["mend S1 S2"];
    "latency": "latency S1 S2 25ms|10-40ms|common [oneway]" => network ["latency S1 S2 25ms"];
    "sites": "sites 1|2|3|2+2+1|AABBC [60/80/140]" | "sites" => network ["sites 2+2+1 60/80/140"];
    "links": "links [PRESET]" => network ["links bridge"];
    "schedule" ["every"]: "schedule crash|crashLeader|pause|cut|partition|links PRESET|transfer|stallDisk 5s [for 1s]" | "schedule [FAULT] stop" | "schedule"
        => repeated ["schedule crash 5s for 1s", "schedule stop"];
    "workload" ["load"]: "workload N clients 50ms [reads 50%] [increments 10%] [keys 5] [hot 80%] [mode readIndex]" | "workload stop" | "workload"
        => repeated ["workload 3 clients 50ms reads 50%", "workload stop"];
    "elect": "elect S3 [by S4 S5]" => rounds ["elect S3", "elect S3 by S4 S5"];
    "replicate": "replicate S1 [to S2 S3] [up to 2] [unanswered|unconfirmed]"
        => rounds ["replicate S1", "replicate S1 to S2 S3 up to 2 unanswered"];
    "retry": "retry C1" => rounds ["retry C1"];
    "expect": "expect GOAL" => rounds ["expect leaders = 1"];
    "send": "send S1 S2 [empty]" => messages ["send S1 S2"];
    "send-heartbeat": "send-heartbeat S1 S2" => messages ["send-heartbeat S1 S2"];
    "manual": "manual [off]" => messages ["manual", "manual off"];
    "deliver": "deliver S1 S2 [vote|append|reply]" => messages ["deliver S1 S2", "deliver S3 S1 vote"];
    "exchange": "exchange S1 S2" => messages ["exchange S1 S2"];
    "drop": "drop S1 S2" | "drop all" => messages ["drop S1 S2", "drop S1 C1", "drop all"];
    "hold": "hold S1 S2" => messages ["hold S1 S2"];
    "release": "release S1 S2" => messages ["release S1 S2"];
    "duplicate": "duplicate S1 S2" => messages ["duplicate S1 S2"];
    "heal": "heal" => network ["heal"];
    "config" ["members"]: "config" => console ["config"];
    "add": "add S6" => membership ["add S6"];
    "learner": "learner S6" => membership ["learner S6"];
    "remove": "remove S2" => membership ["remove S2"];
    "joint": "joint S1 S2 S6 [learners S7] [manual]" => membership ["joint S1 S2 S6"];
    "leave" ["leave-joint"]: "leave" => membership ["leave"];
    "boot": "boot [S6]" => membership ["boot S6"];
    "transfer" ["make-leader"]: "transfer S3" => membership ["transfer S3"];
    "snapshot" ["compact"]: "snapshot S1 …" => servers ["snapshot S1"];
    "tear": "tear S2 …" => servers ["tear S2"];
    "wipe": "wipe S2 …" => servers ["wipe S2"];
    "clock": "clock S2 +10%|-10%|0" => servers ["clock S2 +10%"];
    "disk": "disk S2 3s|1-5ms|common|stall 2s|lies|honest" => servers ["disk S2 50ms", "disk S2 stall 2s"];
    "option": "option NAME VALUE" => settings ["option preVote on", "option election 150-600ms"];
    "options": "options" => settings ["options"];
    "fuzz" ["hunt"]: "fuzz [RUNS] [all]" => console ["fuzz 1000"];
    "rule": "rule NAME on|off" => settings ["rule oneVotePerTerm off"];
    "rules": "rules" => settings ["rules"];
    "history": "history" => console ["history"];
    "help" ["?"]: "help [COMMAND]" => console ["help", "help schedule"];
    "clear" ["cls"]: "clear" => console ["clear"];
}

/// The names that the console has taken from lessons and scripts. They aren't reserved, because they are
/// common words: a key may have such a name, and a text may begin with one.
#[rustfmt::skip]
const TOOL_WORDS: [&str; 29] = [
    "write", "ask", "at", "ask-server", "propose", "write-here", "read-here", "read-memory", "pause-server",
    "resume-server", "fire", "heartbeat", "step-down", "cut-way", "mend-way", "send-heartbeat", "manual", "deliver",
    "exchange", "drop", "hold", "release", "duplicate", "leave-joint", "make-leader",
    "elect", "replicate", "retry", "expect",
];

/// Whether a word names a tool that acts on a server.
pub fn is_tool_word(word: &str) -> bool {
    TOOL_WORDS.iter().any(|known| known.eq_ignore_ascii_case(word))
}

impl CommandHelp {
    /// The command of that name or alias, whatever its case.
    #[must_use]
    pub fn of(name: &str) -> Option<&'static CommandHelp> {
        let is = |known: &str| known.eq_ignore_ascii_case(name);
        COMMANDS.iter().find(|help| is(help.name) || help.aliases.iter().any(|alias| is(alias)))
    }

    /// Returns the command's syntax.
    #[must_use]
    pub fn usage(&self) -> String {
        let forms = self.forms.iter().map(ToString::to_string);
        forms.reduce(|some, next| say!("console-or", some, next).into()).unwrap_or_default()
    }

    /// Returns the command's description.
    #[must_use]
    pub fn does(&self) -> LocalizedText {
        say!("console-help", command = self.name)
    }

    /// All names of all commands.
    pub fn names() -> impl Iterator<Item = &'static str> {
        COMMANDS.iter().flat_map(|help| std::iter::once(help.name).chain(help.aliases.iter().copied()))
    }
}

/// Returns the names of all commands, without aliases.
pub(super) fn command_names() -> impl Iterator<Item = &'static str> {
    COMMANDS.iter().map(|help| help.name)
}

//! What `fuzz` and `merge` say about the coverage of their runs.

use wavetank_fuzz::FuzzFeatureSet;
use wavetank_fuzz::rule_needs::{RuleNeed, describe_unfuzzed};
use wavetank_raft::{Rule, Rules};

/// The counters whose names in JSON and in shards are not Raft's words, each with the words to print.
const COUNTER_WORDS: [(&str, &str); 24] = [
    ("actions that did nothing", "faults that were refused"),
    ("asked or refused before standing", "elections put off by PreVote"),
    ("changes begun", "membership changes begun"),
    ("commands answered from memory", "duplicate commands answered from a session"),
    ("counts of a leader outside", "majorities counted by a leader outside the configuration"),
    ("counts with learners", "majorities counted in a cluster with learners"),
    ("leaders due", "checks that a connected majority elects a leader"),
    ("leaders without a quorum", "leaders that stepped down by CheckQuorum"),
    ("link presets", "partial partitions"),
    ("majorities that hear others", "healed majorities that faulty servers still reach"),
    ("moments taken in hand", "periods in manual mode"),
    ("pieces of snapshots", "InstallSnapshot requests"),
    ("questions before standing", "PreVote requests"),
    ("reads confirmed by a round", "reads confirmed by ReadIndex"),
    ("requests to stand at once", "TimeoutNow requests"),
    ("restarts with a lease about", "restarted servers that waited for a lease to expire"),
    ("schedules", "recurring faults"),
    ("second copies that arrived", "duplicate messages delivered"),
    ("snapshots before a suffix", "snapshots installed with later entries kept"),
    ("storms that ended for a majority", "runs in which only a majority was healed"),
    ("storms that ended for everyone", "runs in which all servers were healed"),
    ("transfers begun", "leadership transfers begun"),
    ("votes withheld", "vote requests ignored while a leader is known"),
    ("writes", "writes to disks"),
];

/// Returns a line for each counter above 0.
pub fn format_counts<'a>(counts: impl Iterator<Item = (&'a str, u64)>) -> String {
    let describe = |name: &str| match COUNTER_WORDS.iter().find(|it| it.0 == name) {
        Some((_, words)) => (*words).into(),
        None if name.parse::<Rule>().is_ok() => format!("decisions that broke the rule {name}"),
        None => name.replace("by hand", "by the fuzzer"),
    };
    let mut lines = Vec::from_iter(counts.filter(|it| it.1 > 0).map(|(name, times)| (describe(name), times)));
    lines.sort();
    lines.iter().map(|(what, times)| format!("{times:>12} {what}\n")).collect()
}

/// Returns the line that names a command with everything that a rule needs.
pub fn suggest_fuzzing(rule: Rule) -> String {
    format!("To test it: wavetank fuzz --plan all --off {rule}\n")
}

/// Returns two lines for each rule that was off, but that no run broke. `count` reads a counter.
pub fn describe_untested(
    off: Rules,
    plan: FuzzFeatureSet,
    is_paper: bool,
    count: impl Fn(&str) -> u64,
) -> String {
    let describe = |rule| {
        let advice = match RuleNeed::of(rule).is_none_or(|need| need.is_fuzzed(plan, is_paper)) {
            true => "More seeds, longer runs or another number of servers may test it.\n".into(),
            false => suggest_fuzzing(rule),
        };
        format!("{}\n{advice}", describe_unfuzzed(rule, plan, is_paper))
    };
    off.off().filter(|rule| count(rule.name()) == 0).map(describe).collect()
}

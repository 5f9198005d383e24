//! Tab completion of commands, servers, rules and keys.

use super::help::{CommandHelp, command_names};
use super::membership;
use super::option_commands;
use super::rounds::MessageKind;
use super::tokenizer::{quote_unless_plain, split, texts};
use wavetank_raft::{ReadMode, Rule};
use wavetank_sim::options::EnumOption;
use wavetank_sim::sites::site_letter;
use wavetank_sim::{LinkPreset, ScheduledFaultKind};
use wavetank_timeline::Run;

/// The most completions offered.
const OFFERED_MAX: usize = 100;

/// Returns each line that results from completing the last word of `prefix`.
#[must_use]
pub fn complete(prefix: &str, run: &Run) -> Vec<String> {
    let Ok(words) = split(prefix) else { return Vec::new() };
    let fresh = prefix.is_empty() || prefix.ends_with(char::is_whitespace);
    let begun = if fresh { "" } else { prefix.rsplit(char::is_whitespace).next().unwrap_or_default() };
    if begun.contains(['"', '\'']) {
        return Vec::new();
    }

    let kept = &prefix[..prefix.len() - begun.len()];
    let before = texts(&words[..words.len() - usize::from(!fresh)]);
    let fits = |candidate: &String| {
        let start = candidate.get(..begun.len());
        start.is_some_and(|start| start.eq_ignore_ascii_case(begun)) && candidate.len() > begun.len()
    };

    let mut offers: Vec<String> = candidates(&before, begun, run).into_iter().filter(fits).collect();
    offers.truncate(OFFERED_MAX);
    offers.into_iter().map(|offer| format!("{kept}{offer}")).collect()
}

fn candidates(before: &[&str], begun: &str, run: &Run) -> Vec<String> {
    let own = |names: &[&str]| names.iter().map(ToString::to_string).collect::<Vec<String>>();
    let servers = || run.world().ids().map(|id| id.to_string()).collect::<Vec<String>>();
    let Some((name, arguments)) = before.split_first() else {
        let all = command_names().map(ToString::to_string);
        let main: Vec<String> = all.collect();
        // A compound such as `read-here` must not hide the alias `read`.
        let fits =
            main.iter().any(|name| !name.contains('-') && name.starts_with(&begun.to_ascii_lowercase()));
        return if fits { main } else { CommandHelp::names().map(ToString::to_string).collect() };
    };

    let Some(help) = CommandHelp::of(name) else { return Vec::new() };
    let sites = run.world().sites().map_or(0, |layout| layout.groups().len());
    match (help.name, arguments.len()) {
        ("kill" | "restart" | "partition", 0) if sites > 0 => [servers(), own(&["site"])].concat(),
        ("kill" | "restart" | "partition", 1) if arguments[0].eq_ignore_ascii_case("site") => {
            (0..sites).map(|site| site_letter(site).into()).collect()
        }
        ("sites", 0) => own(&["1", "2", "3"]),
        ("sites", 1) => own(&["60", "60/80/140"]),
        ("kill" | "restart" | "pause" | "resume" | "timeout" | "snapshot" | "tear" | "wipe", _) => servers(),
        ("show_log" | "state" | "submit" | "client" | "remove" | "transfer" | "clock" | "disk", 0)
        | ("cut" | "mend" | "send", 0..=1) => servers(),
        ("at" | "propose" | "write-here" | "read-here" | "read-memory" | "heartbeat" | "step-down", 0)
        | ("send-heartbeat" | "deliver" | "exchange" | "drop" | "hold" | "release" | "duplicate", 0..=1) => {
            servers()
        }
        ("deliver", 2) => own(&MessageKind::ALL.map(MessageKind::name)),
        ("elect", 1) => own(&["by"]),
        ("replicate", 1) => own(&["to", "up to", "unanswered", "unconfirmed"]),
        ("replicate", 3..) => [servers(), own(&["up to", "unanswered", "unconfirmed"])].concat(),
        ("elect" | "replicate", _) => servers(),
        ("manual", 0) => own(&["off"]),
        ("send", 2) => own(&["empty"]),
        ("add" | "learner", 0) => with_next(servers(), run),
        ("fuzz", 0..=1) => own(&["all"]),
        ("boot", 0) => with_next(Vec::new(), run),
        ("joint", _) => with_next(servers(), run).into_iter().chain(own(&["learners", "manual"])).collect(),
        ("links", 0) => own(&LinkPreset::ALL.map(LinkPreset::name)),
        ("schedule", 0) => own(&ScheduledFaultKind::PLAIN.map(ScheduledFaultKind::name))
            .into_iter()
            .chain(own(&["links", "stop"]))
            .collect(),
        ("workload", 0) => own(&["1", "2", "3", "4", "5", "stop"]),
        ("workload", 1) => own(&["clients"]),
        ("workload", 3..) if arguments.last().is_some_and(|last| last.eq_ignore_ascii_case("mode")) => {
            own(&ReadMode::default().names())
        }
        ("workload", 3..) => own(&["reads", "increments", "keys", "hot", "mode"]),
        ("schedule", 1) if arguments[0].eq_ignore_ascii_case("links") => {
            own(&LinkPreset::ALL.map(LinkPreset::name)).into_iter().chain(own(&["stop"])).collect()
        }
        ("schedule", 1) => own(&["stop"]),
        ("schedule", 2..=3) => own(&["for", "stop"]),
        ("clock", 1) => own(&["+10%", "-10%", "0"]),
        ("disk", 1) => own(&["3s", "1-5ms", "common", "stall", "lies", "honest"]),
        ("disk", 2) if arguments[1].eq_ignore_ascii_case("stall") => own(&["2s"]),
        ("set" | "option", 0) => own(&option_commands::option_names().collect::<Vec<_>>()),
        ("set" | "option", 1) => own(&option_commands::values_of(arguments[0])),
        ("get", _) if arguments.last().is_some_and(|last| last.eq_ignore_ascii_case("--mode")) => {
            own(&ReadMode::default().names())
        }
        ("get", _) if arguments.last().is_some_and(|last| last.eq_ignore_ascii_case("--at")) => servers(),
        ("get", 1..) => own(&["--mode", "--at"]),
        ("partition", _) => servers().into_iter().chain(["|".to_string()]).collect(),
        ("state", 1) => own(&["follower", "candidate", "leader"]),
        ("rule", 0) => Rule::ALL.iter().map(|rule| rule.name().to_string()).collect(),
        ("rule", 1) => own(&["on", "off"]),
        ("help", 0) => command_names().map(ToString::to_string).collect(),
        ("write" | "put" | "get" | "delete" | "append" | "cas" | "increment", 0) => known_store_keys(run),
        _ => Vec::new(),
    }
}

/// Appends the next free server id.
fn with_next(servers: Vec<String>, run: &Run) -> Vec<String> {
    let next = membership::next_name(run.world()).map(|id| id.to_string());
    servers.into_iter().chain(next).collect()
}

/// The keys that any server knows, in quotes where they need them.
fn known_store_keys(run: &Run) -> Vec<String> {
    let stores = run.world().servers().iter().flat_map(|server| server.store.iter());
    let keys = stores.map(|(key, _)| key).filter(|key| !key.is_empty());
    std::collections::BTreeSet::from_iter(keys).into_iter().map(quote_unless_plain).collect()
}

//! The arguments that limit a state-space search, and the text that describes those limits.

use crate::exit::CliOutcome;
use crate::formatting::pluralise;
use crate::fuzz_text::suggest_fuzzing;
use crate::interrupt;
use crate::progress::ProgressLine;
use crate::shared_arguments::value_parsers::{parse_size, thread_count};
use clap::{Args, ValueEnum};
use wavetank_base::i18n::all;
use wavetank_fuzz::rule_needs::list_unsearched;
use wavetank_raft::{Rule, Rules};
use wavetank_search::{
    SearchBoundKind, SearchBounds, SearchConfig, SearchResult, SearchStepGranularity as Step,
    SearchStopReason, search, suggest_bounds,
};

#[derive(Args)]
pub struct SearchLimitArgs {
    /// Turn this rule off (`wavetank rules` lists them); can be repeated
    #[arg(long, value_name = "RULE", value_delimiter = ',')]
    off: Vec<Rule>,
    /// What counts as one move
    #[arg(long, value_enum, default_value = "move")]
    grain: SearchGranularityArg,
    /// Maximum number of moves in a run
    #[arg(long, value_name = "N", default_value_t = 1000, value_parser = clap::value_parser!(u32).range(..=1_000_000))]
    max: u32,
    /// Highest term [default: 4, or two more than at the start; for `reach`, that of the state]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..=TERM_AND_LOG_MAX))]
    terms: Option<u64>,
    /// Longest log [default: 3, or two more than at the start; for `reach`, that of the state]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(..=TERM_AND_LOG_MAX))]
    logs: Option<u64>,
    /// Maximum number of restarts in a run
    #[arg(long, value_name = "N", default_value_t = 2)]
    restarts: u8,
    /// Maximum number of messages held at once, or in flight with --grain message [default: 1 held, 8 in flight]
    #[arg(long, value_name = "N")]
    messages: Option<u8>,
    /// Let messages be lost (only with --grain message; otherwise they may stay in flight forever)
    #[arg(long)]
    drops: bool,
    /// No heartbeats while entries wait: fewer states, but runs that need such a heartbeat are not found
    #[arg(long)]
    no_heartbeats: bool,
    /// Stop when the search uses this much memory
    #[arg(long, value_name = "SIZE", default_value = "2GiB", value_parser = parse_size)]
    memory: u64,
    /// Number of threads [default: one per core]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=1024))]
    threads: Option<u16>,
}

/// The highest term, and the longest log, that a search takes.
pub const TERM_AND_LOG_MAX: u64 = 1000;

#[derive(Clone, Copy, ValueEnum)]
enum SearchGranularityArg {
    /// A timeout, a request with its reply, a command, a crash with restart, or a message held back
    Move,
    /// The same, but each message is sent in one move and arrives in another
    Message,
}

impl SearchLimitArgs {
    /// The rules in force.
    pub fn rules(&self) -> Rules {
        Rules::without(&self.off)
    }

    /// The granularity of the search's steps.
    pub fn granularity(&self) -> Step {
        match self.grain {
            SearchGranularityArg::Move => Step::Gesture,
            SearchGranularityArg::Message => Step::Message,
        }
    }

    /// Overrides the limits of `usual` with those given on the command line.
    pub fn override_limits(&self, usual: SearchConfig) -> SearchConfig {
        let bounds = SearchBounds {
            term_max: self.terms.unwrap_or(usual.bounds.term_max),
            log_max: self.logs.unwrap_or(usual.bounds.log_max),
            restarts_max: self.restarts,
            messages_max: self.messages.unwrap_or(usual.bounds.messages_max),
            drops: self.drops,
            heartbeats: !self.no_heartbeats,
            ..usual.bounds
        };
        let threads = thread_count(self.threads);
        let stop = interrupt::enable_graceful_stop();
        SearchConfig { bounds, steps_max: self.max, bytes_max: self.memory, threads, stop, ..usual }
    }
}

/// Runs a search, with a progress line.
pub fn search_with_progress(within: &SearchConfig) -> SearchResult {
    let mut progress = ProgressLine::new();
    search(within, |at| {
        progress.show(|| {
            let mib = at.bytes >> 20;
            let (steps, states) = (pluralise(at.depth.into(), "move"), pluralise(at.states, "state"));
            format!("{steps} deep, {states}, {} in the queue, {mib} MiB", at.frontier)
        });
        true
    })
}

/// Maps the reason why a search stopped to an exit status.
pub fn search_outcome(ended: SearchStopReason) -> CliOutcome {
    match ended {
        SearchStopReason::Found => CliOutcome::Success,
        SearchStopReason::Exhausted => CliOutcome::Negative,
        SearchStopReason::Cancelled => CliOutcome::Interrupted,
        SearchStopReason::Steps | SearchStopReason::States | SearchStopReason::Memory => {
            CliOutcome::LimitReached
        }
    }
}

/// Returns the name of a stop reason in JSON output.
pub fn stop_reason_name(ended: SearchStopReason) -> &'static str {
    match ended {
        SearchStopReason::Found => "found",
        SearchStopReason::Exhausted => "exhausted",
        SearchStopReason::Steps => "steps",
        SearchStopReason::States => "states",
        SearchStopReason::Memory => "memory",
        SearchStopReason::Cancelled => "interrupted",
    }
}

/// The bounds of a search, in words.
pub fn describe_bounds(within: &SearchConfig) -> String {
    let SearchBounds { term_max, log_max, restarts_max, messages_max, .. } = within.bounds;
    let mut bounds = vec![
        format!("terms ≤ {term_max}"),
        format!("log length ≤ {log_max}"),
        format!("restarts ≤ {restarts_max}"),
        match within.grain {
            Step::Gesture => format!("messages held ≤ {messages_max}"),
            Step::Message => format!("messages in flight ≤ {messages_max}"),
        },
    ];
    if !within.bounds.heartbeats {
        bounds.push("no heartbeats while entries wait".to_owned());
    }
    if within.rules.off().count() > 0 {
        bounds.push(format!("rules off: {}", all(within.rules.off().map(Rule::name))));
    }
    bounds.join(", ")
}

/// Returns two lines for each rule that is off, but that plays no part in a search.
pub fn describe_unsearched(within: &SearchConfig) -> String {
    list_unsearched(within.rules)
        .map(|(rule, sentence)| format!("{sentence}\n{}", suggest_fuzzing(rule)))
        .collect()
}

/// Suggests other limits as flags, such as `--terms 5`. `None` if no change would help.
pub fn suggest_flags(within: &SearchConfig, found: &SearchResult) -> Option<String> {
    let flag = |(bound, value): (SearchBoundKind, u64)| format!("--{} {value}", bound.name());
    let flags: Vec<String> = suggest_bounds(within, found).into_iter().map(flag).collect();
    (!flags.is_empty()).then(|| flags.join(" "))
}

/// How much of the state space a search has seen.
pub fn describe_explored(found: &SearchResult) -> String {
    let (states, steps) =
        (pluralise(found.progress.states, "state"), pluralise(found.progress.steps, "transition"));
    format!("{states} and {steps} explored")
}

/// Formats a size in the largest unit that divides it exactly.
pub fn format_size(bytes: u64) -> String {
    let units = [(1 << 30, "GiB"), (1 << 20, "MiB"), (1 << 10, "KiB")];
    let unit = units.into_iter().find(|(unit, _)| bytes >= *unit && bytes.is_multiple_of(*unit));
    unit.map_or_else(|| pluralise(bytes, "byte"), |(unit, name)| format!("{} {name}", bytes / unit))
}

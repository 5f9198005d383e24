//! Sums up a run: its setup, its leaders and its commits.

use std::fmt::Write as _;
use wavetank_base::collections::by_key;
use wavetank_base::i18n::{LocalizedTextArgument, all};
use wavetank_check::{PropertyChecker, Violation};
use wavetank_explain::sentences::{end_sentence, find_lost_majority};
use wavetank_raft::Rule;
use wavetank_sim::notation::{self, ClusterStatePattern, UnreachableReason};
use wavetank_sim::{Action, World};
use wavetank_timeline::{Recording, StartState};

/// How many leaders are listed.
const LEADERS_MAX: usize = 12;

/// Formats the totals of a recording that has ended in this world.
#[must_use]
pub fn format_totals(recording: &Recording, world: &World, checker: &PropertyChecker) -> String {
    let mut text = String::new();
    let servers = world.setup().servers;
    let seed = world.setup().seed;
    let _ = writeln!(
        text,
        "{}, seed {seed}. {}.",
        pluralise(servers.into(), "server"),
        describe_rules(recording)
    );
    if let Some(against) = explain_unreachable_start(&recording.start) {
        let _ = writeln!(text, "Initial state: {against}");
    }
    let assumed = recording.start.shorthand().map(notation::describe_assumed).unwrap_or_default();
    for sentence in
        assumed.into_iter().chain(checker.violations().first().and_then(|it| recording.blame_start(it)))
    {
        let _ = writeln!(text, "{sentence}");
    }
    let _ = writeln!(
        text,
        "{} in {}.",
        pluralise(world.events(), "event"),
        LocalizedTextArgument::Time(world.now_us())
    );

    let elected = by_key(checker.leaders().chain(checker.rival_leaders().iter().copied()), |(term, _)| *term);
    let leaders = Vec::from_iter(elected.iter().map(|(term, leader)| format!("{leader} in term {term}")));
    let more = leaders.len().saturating_sub(LEADERS_MAX);
    let _ = match leaders.len() {
        0 => writeln!(text, "No leader was elected."),
        _ if more > 0 => {
            let last = leaders[more..].iter();
            writeln!(text, "Leaders: {}; {more} earlier ones are not shown.", all(last.cloned()))
        }
        _ => writeln!(text, "Leaders: {}.", all(leaders)),
    };
    if let Some(&(_, last)) = elected.last()
        && world.server(last).is_some_and(|server| !server.up)
    {
        let _ = writeln!(text, "{last} is down at the end.");
    }
    if world.guest_ids().is_empty()
        && let Some(obstacle) = find_lost_majority(world)
    {
        let _ = writeln!(text, "{}", end_sentence(obstacle.said(world)));
    }

    let _ = match checker.committed().0 {
        0 => writeln!(text, "Nothing was committed."),
        1 => writeln!(text, "1 entry was committed."),
        committed => writeln!(text, "{committed} entries were committed."),
    };
    text
}

/// Returns the verdict on a run without a violation.
#[must_use]
pub fn describe_success(world: &World) -> &'static str {
    if world.is_black_box() {
        "Election Safety and State Machine Safety held. Too little is known to check the others.\n"
    } else {
        "All properties held.\n"
    }
}

/// Formats a violation, with the values that caused it.
#[must_use]
pub fn describe_violation(violation: &Violation) -> String {
    let Violation { property, at_us, values, sentence, .. } = violation;
    let mut text = format!(
        "{property} was violated at {}, in event {}:\n",
        LocalizedTextArgument::Moment(*at_us),
        violation.event.0
    );
    let _ = writeln!(text, "  {sentence}");
    for value in values {
        let _ = writeln!(text, "  - {}: {}", value.label, value.text);
    }
    text
}

/// Names each rule that is off at any time of the run.
fn describe_rules(recording: &Recording) -> String {
    let mut rules = recording.setup.rules_off;
    for done in &recording.actions {
        if let Action::SetRules { off } = done.action {
            rules = off.off().fold(rules, |rules, rule| rules.set(rule, false));
        }
    }
    match rules.off().count() {
        0 => "All rules are on".into(),
        _ => format!("Rules off: {}", all(rules.off().map(Rule::name))),
    }
}

/// The maximum number of reasons that are printed.
const OBJECTIONS_MAX: usize = 5;

/// Formats the reasons why a state is unreachable, one on each line.
#[must_use]
pub fn format_objections(objections: &[UnreachableReason]) -> String {
    let mut text = format!("{}:", notation::unreachable());
    for objection in objections.iter().take(OBJECTIONS_MAX) {
        text.push_str("\n  - ");
        text.push_str(&objection.to_string());
    }
    let more = objections.len().saturating_sub(OBJECTIONS_MAX);
    if more > 0 {
        text.push_str(&format!("\n  - And {more} more."));
    }
    text
}

/// Explains why a run's start state is unreachable. `None` if no reason is known.
#[must_use]
pub fn explain_unreachable_start(start: &StartState) -> Option<String> {
    let text = start.shorthand()?;
    let objections = ClusterStatePattern::parse(text).ok()?.objections_at_any_size();
    (!objections.is_empty()).then(|| format_objections(&objections))
}

/// Formats a number with its noun: `1 run`, `2 runs`.
#[must_use]
pub fn pluralise(number: u64, what: &str) -> String {
    format!("{number} {what}{}", if number == 1 { "" } else { "s" })
}

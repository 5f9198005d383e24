//! Each rule's recording shows damage with the rule off, and a refused step and no damage with it on.
//!
//! `WAVETANK_GOLDEN=write cargo test --test it learn::kill_matrix::` writes `static/broken/index.json` and the generated parts of
//! `docs/broken-rules.md`.

use crate::common::folders::read_visible;
use crate::common::{broken_rule_replays, generated};

use broken_rule_replays::{
    BrokenRuleResult, PropertyViolation, RECORDINGS, judge_all, list_violations, recording, replay,
};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::OnceLock;
use wavetank::check::Property;
use wavetank::learn::broken_rules::{TABLE, costs_only_availability};
use wavetank::learn::lesson::experiment;
use wavetank::learn::rule_pairs_report;
use wavetank::raft::{Rule, Rules};
use wavetank::sim::SimOptions;

const INDEX: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/static/broken/index.json");

/// All recordings, judged once.
fn judged() -> &'static [BrokenRuleResult] {
    static JUDGED: OnceLock<Vec<BrokenRuleResult>> = OnceLock::new();
    JUDGED.get_or_init(judge_all)
}

#[test]
fn each_rule_is_caught_by_the_property_that_it_is_for() {
    for BrokenRuleResult { row, falls, .. } in judged() {
        let falls: Vec<Property> = falls.iter().map(|fall| fall.property).collect();
        let Some(property) = row.falls else { continue };
        assert!(
            falls.contains(&property),
            "{}: {property} is to fall, and what falls is {falls:?}",
            row.name()
        );
    }
}

/// For each property, the rules that the paper or the dissertation says protect it. Without such a rule, it
/// must be violated.
const PURPOSE: [(Property, &str); 7] = [
    (
        Property::ElectionSafety,
        "oneVotePerTerm quorumOfAll voteSurvivesCrash termSurvivesCrash voteKeptWithinTerm \
         termAndVoteTogether stepDownOnHigherTerm dropStaleReplies configurationOnAppend oneChangeAtATime \
         jointPhase snapshotCarriesConfiguration",
    ),
    (
        Property::LeaderCompleteness,
        "logUpToDate lengthBreaksTies lastTermFirst logSurvivesCrash replyAfterFsync \
         replyAfterFsync.heartbeat leaderCountsSelfWhenDurable commitAfterQuorum matchFromRequest \
         truncateOnlyOnConflict refuseStaleAppend commitOnlyCurrentTerm snapshotKeepsSuffix \
         leaderOutsideNotCounted learnersNotCounted changeAfterOwnTermCommit freshIdentity",
    ),
    (Property::LogMatching, "prevLogIndex prevLogTerm deleteConflicts newTailReplacesSuffix"),
    (Property::StateMachineSafety, "commitUpToLastNew commitUpToLastNew.lateReply heartbeatChecked"),
    (
        Property::Linearizability,
        "readConfirmed readAfterOwnTermCommit leaseBoundedByDrift leaseGivenUpOnTransfer \
         leaseNeedsStickiness",
    ),
    (Property::AtMostOnce, "sessions"),
    (
        Property::Liveness,
        "randomisedTimeouts voteTimerOnlyOnGrant appendTimerOnlyCurrent preVote checkQuorum stickiness \
         removedLeaderStepsDownAfterCommit",
    ),
];

#[test]
fn the_table_names_the_property_that_a_rule_is_made_for() {
    for (property, names) in PURPOSE {
        for name in names.split_whitespace() {
            let row = TABLE.iter().find(|row| row.name() == name).expect("it has a row");
            assert_eq!(row.falls, Some(property), "{name}");
        }
    }
    let harmless: Vec<Rule> = TABLE.iter().filter(|row| row.falls.is_none()).map(|row| row.rule).collect();
    assert_eq!(harmless, [Rule::RefuseStaleVoteRequest], "every other rule has a recording");
}

#[test]
fn where_a_leader_lacks_what_is_committed_state_machines_part_in_the_end() {
    let incomplete = |one: &&BrokenRuleResult| one.row.falls == Some(Property::LeaderCompleteness);
    let place =
        |one: &BrokenRuleResult, property| one.falls.iter().position(|fall| fall.property == property);
    for one in judged().iter().filter(incomplete) {
        let first = place(one, Property::LeaderCompleteness);
        let then = place(one, Property::StateMachineSafety);
        assert!(first.is_some() && then > first, "{}: {:?}", one.row.name(), one.falls);
    }
}

#[test]
fn the_table_says_what_else_a_recording_depends_on() {
    let parts = |options: &SimOptions| -> BTreeMap<String, serde_json::Value> {
        serde_json::from_value(serde_json::to_value(options).unwrap()).unwrap()
    };
    let usual = parts(&SimOptions::default());
    for row in TABLE.iter().filter(|row| row.falls.is_some()) {
        let setup = recording(row).setup;
        let off: Vec<Rule> = [row.rule].iter().chain(row.besides).copied().collect();
        assert_eq!(setup.rules_off, Rules::without(&off), "{}", row.name());
        let unusual =
            parts(&setup.options).into_iter().filter(|(name, value)| usual.get(name) != Some(value));
        assert_eq!(unusual.map(|(name, _)| name).collect::<Vec<_>>(), row.options, "{}", row.name());
    }
}

#[test]
fn what_is_off_besides_breaks_nothing_by_itself_and_hides_the_rest() {
    let rows: Vec<_> = TABLE.iter().filter(|row| !row.besides.is_empty()).collect();
    assert!(!rows.is_empty());
    for row in rows {
        // Every row is already checked to violate nothing with its rule on and the other listed rules off.
        let alone = replay(&recording(row), Rules::without(&[row.rule]));
        assert_eq!(list_violations(row, &alone), [], "{}: the others are not needed", row.name());
    }
}

#[test]
fn every_recording_that_ships_is_in_the_table() {
    let listed: BTreeSet<String> = RECORDINGS.iter().map(|(name, _)| format!("{name}.json")).collect();
    let folder = std::path::Path::new(INDEX).parent().unwrap();
    let mut there: BTreeSet<String> =
        read_visible(folder).map(|file| file.file_name().into_string().unwrap()).collect();
    assert!(there.remove("index.json"));
    assert_eq!(there, listed);
    let table = TABLE.iter().filter(|row| row.falls.is_some());
    assert_eq!(listed, table.map(|row| format!("{}.json", row.name())).collect());
}

#[test]
fn the_index_is_what_was_found() {
    generated::check_file(INDEX, &broken_rule_replays::index(judged()));
}

#[test]
fn the_page_is_what_was_found() {
    generated::check_page(
        "broken-rules.md",
        &[("properties", property_table()), ("rules", rule_table()), ("pairs", pair_tables())],
    );
}

#[test]
fn an_experiment_names_a_property_only_if_its_recording_violates_it() {
    for BrokenRuleResult { row, falls, .. } in judged() {
        let Some(property) = row.falls else { continue };
        let is_violated = falls.iter().any(|fall| fall.event.is_some());
        assert_eq!(costs_only_availability(row.rule), !is_violated, "{}", row.name());
        let lesson = experiment(&recording(row), &[row.rule], property, None, None);
        for text in [lesson.title, format!("{:?}", lesson.steps[0].prose())] {
            assert_eq!(text.contains(&property.to_string()), is_violated, "{}: {text}", row.name());
        }
    }
}

fn property_table() -> String {
    let rows = Property::ALL.map(|property| format!("| {property} | {} |\n", property.sentence()));
    format!("| property | what Wavetank checks |\n|---|---|\n{}", rows.concat())
}

fn rule_table() -> String {
    let rows: String = judged().iter().map(rule_row).collect();
    format!("| rule off | what the rule says | violated |\n|---|---|---|\n{rows}")
}

fn rule_row(BrokenRuleResult { row, falls, .. }: &BrokenRuleResult) -> String {
    let name = row.name();
    let statement = format!("{} ({})", row.rule.title(), row.rule.section());
    let Some(protected) = row.falls else {
        return format!("| `{name}` | {statement} | nothing: [harmless](#the-harmless-rule) |\n");
    };
    let label = |PropertyViolation { property, .. }: &PropertyViolation| {
        if *property == protected { format!("**{property}**") } else { property.to_string() }
    };
    // Without an event, it is a missed goal, which the checker does not report.
    let violated: Vec<String> = falls.iter().filter(|fall| fall.event.is_some()).map(label).collect();
    let violated = if violated.is_empty() {
        "nothing: [costs availability](#rules-that-protect-availability)".into()
    } else {
        violated.join(", ")
    };
    let besides: String = row.besides.iter().map(|rule| format!(", with `{rule}` off")).collect();
    format!("| [`{name}`](../?show={name}){besides} | {statement} | {violated} |\n")
}

/// The report of `wavetank together`, with its headings one level down.
fn pair_tables() -> String {
    let lines = include_str!("../../../docs/together.ndjson").lines();
    let facts: Vec<_> = lines.map(|line| serde_json::from_str(line).expect(line)).collect();
    format!("#{}", rule_pairs_report::document(&facts).replace("\n#", "\n##"))
}

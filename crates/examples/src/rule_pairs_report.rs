//! The report of `wavetank together`: which rules need each other. `docs/broken-rules.md` includes it.

use std::fmt::Write as _;
use wavetank_raft::Rule;
use wavetank_search::rule_pair_interactions::{
    EXTENTS, InterdependentRulePair, PROPERTIES, RULES, RuleDependencyKind, RulePairSearchResult, SERVERS,
    extents, fewest_steps, is_harmless, plan_search, rows, rule_sets,
};

/// Renders the search results as Markdown.
#[must_use]
pub fn document(facts: &[RulePairSearchResult]) -> String {
    let mut text = String::from(HEAD);
    write_scope(&mut text, facts);
    let rows = rows(facts);
    for (kind, title, words, none_found) in SECTIONS {
        let of_kind: Vec<&InterdependentRulePair> = rows.iter().filter(|row| row.kind == kind).collect();
        if of_kind.is_empty() {
            let _ = write!(text, "\n{none_found}\n");
        } else {
            let _ = write!(text, "\n## {title}\n\n{words}\n\n");
            write_table(&mut text, facts, &of_kind);
        }
    }
    write_single_rules(&mut text, facts);
    text
}

const HEAD: &str = "# Rules that need each other

One rule can hide that another is missing. To find such pairs, a search turned off two rules at a time, and tried every
run within the bounds below. The tables give the length of a run in moves. A move is one timeout, one request with its
reply, one command, one restart, or one message that is held back or released.

The search covers only the rules of Figure 2. Its model has no clocks, configurations, snapshots, reads or sessions, and
its writes reach the disk at once.
";

/// For each kind of pair: a title, a description, and the sentence that replaces both if there is no such pair.
const SECTIONS: [(RuleDependencyKind, &str, &str, &str); 3] = [
    (
        RuleDependencyKind::Together,
        "Neither does anything alone",
        "With one of the two rules off, no property is violated within the bounds. With both off, one is.",
        "Within these bounds, no two rules that are each harmless to turn off violate a property together.",
    ),
    (
        RuleDependencyKind::Masked,
        "One masks the other",
        "The rule in the first column violates nothing alone. With the second one off as well it matters: a property \
         is violated that the second rule alone does not violate, or in fewer moves than without it.",
        "Within these bounds, no rule that is harmless to turn off makes another rule's absence worse.",
    ),
    (
        RuleDependencyKind::Besides,
        "Each violates something, and together they violate something else",
        "Turning off either rule of a row violates some property. The property in the row is violated only with \
         both rules off.",
        "Within these bounds, no two harmful omissions violate a further property together.",
    ),
];

/// Writes the bounds of the searches, and how many were exhaustive.
fn write_scope(text: &mut String, facts: &[RulePairSearchResult]) {
    let states: u64 = facts.iter().map(|fact| fact.states).sum();
    let pairs = rule_sets(facts).into_iter().filter(|set| set.len() == 2);
    let (worth, rest): (Vec<_>, Vec<_>) = pairs.partition(|pair| plan_search(facts, pair).is_some());
    let (pairs, rest) = (worth.len(), rest.len());
    let _ = write!(
        text,
        "\nThere are {SERVERS} servers and {} rules, which make {} pairs. The search checks the four properties of the last table. \
         It skips {rest} pairs, since turning off their rules one at a time already violates all four, and each \
         of the two rules at least one. The other {pairs} pairs were searched within these \
         bounds. The third set of bounds is only for pairs in which one rule alone violates nothing:\n\n",
        RULES.len(),
        pairs + rest,
    );

    for within in EXTENTS {
        let of_pairs = facts.iter().filter(|fact| fact.within == within && fact.off.len() == 2);
        let (whole, ended): (Vec<&RulePairSearchResult>, Vec<&RulePairSearchResult>) =
            of_pairs.partition(|fact| fact.whole);
        let asked = worth.iter().filter(|pair| extents(facts, pair).contains(&within)).count();
        let missing = asked - whole.len() - ended.len();
        let _ = write!(text, "- {within}: every run was tried for {} pairs", whole.len());
        let _ = match (ended.len(), missing) {
            (0, 0) => writeln!(text, "."),
            (ended, missing) => writeln!(text, ", {ended} ended by memory, {missing} not tried."),
        };
    }
    let _ = writeln!(text, "\nAll searches together looked at {states} states.");
}

fn write_table(text: &mut String, facts: &[RulePairSearchResult], rows: &[&InterdependentRulePair]) {
    text.push_str("| off | and off | property | fewest moves | alone |\n|---|---|---|---:|---:|\n");
    for row in rows {
        // The rule that is masked comes first.
        let [one, other] = row.off;
        let swaps = row.kind == RuleDependencyKind::Masked && !is_harmless(facts, one);
        let [one, other] = if swaps { [other, one] } else { [one, other] };
        let alone = row.alone.map_or("never".to_owned(), |alone| format!("{alone}"));
        let _ = writeln!(text, "| `{one}` | `{other}` | {} | {} | {alone} |", row.property, row.gestures);
    }
}

/// Writes the table of fewest moves to each violation with a single rule off.
fn write_single_rules(text: &mut String, facts: &[RulePairSearchResult]) {
    text.push_str(
        "\n## Each rule alone\n\nEach cell has the fewest moves that violate a property with one rule off. It is \
         empty if no run within the bounds does so. With three servers, counting a vote twice \
         makes no new majority, so the row of `countVotesOnce` is empty.\n\n| off |",
    );
    PROPERTIES.iter().for_each(|property| {
        let _ = write!(text, " {property} |");
    });
    let _ = write!(text, "\n|---|{}\n", "---:|".repeat(PROPERTIES.len()));
    let cell = |rule: Rule, property| match fewest_steps(facts, &[rule], property) {
        Some(move_count) => format!(" {move_count} |"),
        None => " |".to_owned(),
    };
    for rule in RULES {
        let cells: String = PROPERTIES.iter().map(|&property| cell(rule, property)).collect();
        let _ = writeln!(text, "| `{rule}` |{cells}");
    }
}

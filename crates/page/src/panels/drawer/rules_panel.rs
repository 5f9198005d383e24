//! The drawer's tab *Rules*: a switch for each rule of Raft, and a run that shows why it is needed.

use super::rule_recordings::{BrokenRuleRecordingEntry, fetch_index};
use crate::browser::hooks::clone;
use crate::browser::host::spawn_local;
use crate::labels::clause_to_sentence;
use crate::panels::figure2::{Figure2Panel, set_rules};
use crate::runs::examples::{self, Opening};
use crate::state::drawer::{DrawerPlace, DrawerTab};
use crate::state::hooks::{use_page, use_run_store, use_store, use_view};
use crate::state::page_handle::PageHandle;
use crate::state::page_state::FIRST_OPEN_GROUP;
use crate::state::run_store::RunStore;
use crate::state::store::StoreRef;
use crate::widgets::button::button;
use crate::widgets::fields::value_of;
use crate::widgets::glossary_tooltip::with_tooltips;
use crate::widgets::localized_html::IntoHtml;
use crate::widgets::setting_rows::{folded_group, setting_row, switch};
use std::rc::Rc;
use wavetank_base::i18n::{LocalizedText, all, say};
use wavetank_raft::{Rule, Rules};
use yew::prelude::*;

/// The folded groups in display order, each with its rules. The most basic rules come first.
#[rustfmt::skip]
const GROUPS: [(&str, &[Rule]); 8] = {
    use Rule::*;
    [
        (FIRST_OPEN_GROUP, &[
            StepDownOnHigherTerm, OneVotePerTerm, VoteKeptWithinTerm, LogUpToDate, LastTermFirst,
            LengthBreaksTies, QuorumOfAll, CountVotesOnce, CandidateStepsBack, RefuseStaleVoteRequest,
            DropStaleReplies,
        ]),
        ("timer-rules", &[
            RandomisedTimeouts, VoteTimerOnlyOnGrant, AppendTimerOnlyCurrent, PreVote, PreVoteLogUpToDate,
            CheckQuorum, Stickiness, TransferWaitsForCatchUp,
        ]),
        ("replication-rules", &[
            RefuseStaleAppend, PrevLogIndex, PrevLogTerm, HeartbeatChecked, DeleteConflicts,
            TruncateOnlyOnConflict, NewTailReplacesSuffix, MatchFromRequest,
        ]),
        ("commit-rules", &[
            CommitAfterQuorum, CommitOnlyCurrentTerm, CommitUpToLastNew, LeaderCountsSelfWhenDurable,
        ]),
        ("persistence-rules", &[
            TermSurvivesCrash, VoteSurvivesCrash, LogSurvivesCrash, ReplyAfterFsync, TermAndVoteTogether,
            ChecksumEndsLog, FreshIdentity,
        ]),
        ("membership-rules", &[
            ConfigurationOnAppend, OneChangeAtATime, ChangeAfterOwnTermCommit, JointPhase, LearnersNotCounted,
            LearnersCatchUpFirst, LeaderOutsideNotCounted, RemovedLeaderStepsDownAfterCommit,
        ]),
        ("snapshot-rules", &[
            SnapshotOnlyIfNewer, SnapshotKeepsSuffix, SnapshotCarriesConfiguration, SnapshotCarriesSessions,
        ]),
        ("client-rules", &[
            Sessions, ReadConfirmed, ReadAfterOwnTermCommit, LeaseBoundedByDrift, LeaseGivenUpOnTransfer,
            LeaseNeedsStickiness, RestartedVoterWaits,
        ]),
    ]
};

pub fn place_of(rule: Rule) -> DrawerPlace {
    let group = GROUPS.into_iter().find(|(_, rules)| rules.contains(&rule)).map(|(name, _)| name);
    DrawerPlace { group, ..DrawerTab::Rules.row(rule.name()) }
}

/// Returns a rule's name in a few words, which fit on one line.
pub fn label(rule: Rule) -> LocalizedText {
    say!("panel-rule-label", rule = rule.name())
}

/// The index of recordings, kept while the tab is closed. `None` until it is fetched.
#[derive(Clone, Default)]
pub struct RuleRecordingIndex(Option<Result<Rc<Vec<BrokenRuleRecordingEntry>>, String>>);

/// Fetches the index of recordings, unless it is already loaded.
pub fn load_index(store: &StoreRef<RuleRecordingIndex>) {
    if !matches!(store.read().0, Some(Ok(_))) {
        spawn_local(clone!([store], async move {
            let index = fetch_index().await;
            store.update(|state| state.0 = Some(index));
        }));
    }
}

/// A button in the header that counts the disabled rules, and switches them all back on.
#[component]
pub fn RulesOffButton() -> Html {
    let run_store = use_run_store();
    let off = use_view(|run_store| run_store.rules().off().map(Rule::name).collect::<Vec<_>>());
    if off.is_empty() {
        return html! {};
    }
    let onclick = move |_: MouseEvent| set_rules(&run_store, Rules::ALL_ON);
    html! {
        <button type="button" class="button small rules-off" {onclick} title={say!("panel-rules-off-hint", rules = all(off.iter().copied())).to_string()}>
            { say!("panel-rules-off", count = off.len()).into_html() }
        </button>
    }
}

/// Lists the rules in folded groups, or those that match the search.
#[component]
pub fn RulesPanel() -> Html {
    let (page, run_store) = (use_page(), use_run_store());
    let store = use_store(run_store.panel_store::<RuleRecordingIndex>());
    use_effect_with((), clone!([store], move |()| load_index(&store)));
    let index = store.read().0.clone();
    let recordings = index.clone().and_then(Result::ok).unwrap_or_default();
    let in_force = *use_view(RunStore::rules);

    // A search would hide a rule to which the palette leads.
    let search = use_state_eq(String::new);
    use_effect_with(page.tab_requests, clone!([search], move |_| search.set(String::new())));
    let oninput = clone!([search], move |event: InputEvent| search.set(value_of(&event)));
    let words: Vec<String> = search.to_lowercase().split_whitespace().map(str::to_owned).collect();
    let all_rules = GROUPS.into_iter().flat_map(|(_, rules)| rules).copied();
    let found: Vec<Rule> = all_rules.filter(|rule| matches_search(*rule, &recordings, &words)).collect();

    let draw_rules = |rules: &[Rule]| {
        rules.iter().map(|rule| draw_rule(&page, *rule, in_force, &recordings)).collect::<Html>()
    };
    let draw_group = |(name, rules): (&'static str, &[Rule])| {
        let off = rules.iter().filter(|rule| !in_force.is_on(**rule)).count();
        folded_group(
            &page,
            name,
            say!("panel-group", name).into(),
            say!("panel-rules-summary", off).into(),
            &|| draw_rules(rules),
        )
    };
    let figure_2 = || html! { <Figure2Panel /> };
    let find = say!("panel-rules-find").to_string();

    html! {
        <div class="settings rules">
            <input class="field" type="search" name="rule" value={(*search).clone()} {oninput} aria-label={find.clone()} placeholder={find} autocomplete="off" />
            if let Some(Err(sentence)) = &index {
                <p class="trouble" role="alert">{ sentence }{ " " }{ button("reload-rules", say!("panel-try-again"), "small", move || load_index(&store)) }</p>
            }
            <p class="unseen" role="status">{ say!("panel-rules-count", count = found.len()).into_html() }</p>
            if found.is_empty() { <p>{ say!("panel-rules-none").into_html() }</p> }
            if words.is_empty() {
                <div>{ for GROUPS.map(draw_group) }</div>
                { folded_group(&page, "figure-2", say!("figure2-title").into(), String::new(), &figure_2) }
            } else {
                <div>{ draw_rules(&found) }</div>
            }
        </div>
    }
}

/// Whether every search word occurs in the rule's names and texts, or in the name of what it protects.
fn matches_search(rule: Rule, recordings: &[BrokenRuleRecordingEntry], words: &[String]) -> bool {
    let risk = recordings.iter().find(|row| row.rule == rule).and_then(BrokenRuleRecordingEntry::risk);
    let risk = risk.map(|risk| risk.name().to_string()).unwrap_or_default();
    let text =
        format!("{} {} {} {} {} {risk}", rule.name(), label(rule), rule.title(), rule.section(), rule.off());
    words.iter().all(|word| text.to_lowercase().contains(word))
}

fn draw_rule(
    page: &PageHandle,
    rule: Rule,
    in_force: Rules,
    recordings: &[BrokenRuleRecordingEntry],
) -> Html {
    let (run_store, is_on) = (page.run_store(), in_force.is_on(rule));
    // Read the rules at the time of the click, since another may have been switched after this row was drawn.
    let onchange = Callback::from(clone!([run_store], move |_| set_rules(
        &run_store,
        run_store.rules().set(rule, !is_on)
    )));

    let recordings: Vec<_> = recordings.iter().filter(|row| row.rule == rule).collect();
    let about = html! {
        <>
            <p>{ clause_to_sentence(rule.title()) }{ " " }<span class="option-section">{ rule.section() }</span>{ " " }<code>{ rule.name() }</code></p>
            <p>{ with_tooltips(say!("panel-rule-off", what = rule.off()), true) }</p>
            if !is_on && recordings.iter().any(|row| row.recording.is_some()) {
                <p class="warning">{ say!("panel-rule-needs-faults").into_html() }</p>
            }
            <div>{ for recordings.iter().map(|row| draw_recording(page, row)) }</div>
        </>
    };
    let label = label(rule).to_string();
    setting_row(page, rule.name(), label.clone(), switch(rule.name(), label, is_on, onchange), about)
}

/// Offers the run without a rule, or says why nothing breaks.
fn draw_recording(page: &PageHandle, row: &BrokenRuleRecordingEntry) -> Html {
    let Some(file) = &row.recording else { return html! { <p>{ row.description().into_html() }</p> } };
    let (page, file, rule) = (page.clone(), file.clone(), row.rule);
    let onclick = move |_: MouseEvent| play_recording(&page, &file);
    html! {
        <p>
            <button type="button" class="button small primary" {onclick} aria-label={say!("panel-show-rule", rule = rule.name()).to_string()}>{ say!("panel-show-me").into_html() }</button>
            { " " }{ row.description() }
        </p>
    }
}

pub fn play_recording(page: &PageHandle, file: &str) {
    examples::open(page, file.trim_end_matches(".json"), Opening::Playing);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_rule_is_in_one_group_and_has_a_label_of_its_own() {
        let mut listed: Vec<Rule> = GROUPS.into_iter().flat_map(|(_, rules)| rules).copied().collect();
        listed.sort();
        assert_eq!(listed, Rule::ALL);
        let labels =
            std::collections::BTreeSet::from_iter(listed.iter().map(|rule| label(*rule).to_string()));
        assert_eq!(labels.len(), listed.len());
    }
}

//! The membership panel, which shows each server's place in the configuration, and requests changes.

mod source;

use crate::browser::hooks::clone;
use crate::commands::{self, ActionButton, CommandButtonLocation, CommandTarget};
use crate::labels::{LabelledValue, line};
use crate::state::hooks::use_view;
use crate::state::run_store::RunStore;
use crate::state::run_store::membership::joint_sentence;
use crate::widgets::fields::{select_field, value_of};
use crate::widgets::localized_html::IntoHtml;
use source::MembersView;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::quorum::majority_of;
use wavetank_raft::{ConfigChange, Configuration, MAX_SERVERS, ServerId, ServerSet};
use wavetank_sim::Action;
use yew::prelude::*;

/// Returns the sets of voters that each need a majority, labelled for the catalogue.
fn voter_sets(configuration: &Configuration) -> Vec<(&'static str, ServerSet)> {
    if configuration.is_joint() {
        vec![("old", configuration.outgoing), ("new", configuration.voters)]
    } else {
        vec![("only", configuration.voters)]
    }
}

/// Describes the learners, including those that still vote in the old configuration.
fn learners_sentences(configuration: &Configuration) -> Vec<LocalizedText> {
    let only = configuration.learners.minus(configuration.outgoing);
    let both = configuration.learners.and(configuration.outgoing);
    let own = (!only.is_empty()).then(|| say!("panel-learners", servers = only));
    own.into_iter().chain(both.iter().map(|server| say!("panel-learner-votes", server))).collect()
}

/// Returns a line for each required majority, with how many of its voters are in `have`. `what` names the
/// things counted: votes, or copies of an entry.
pub fn majority_count_lines(
    configuration: &Configuration,
    what: &LocalizedText,
    have: ServerSet,
) -> Vec<LabelledValue> {
    let majority = |(of, voters): (&str, ServerSet)| {
        let (count, need) = (have.and(voters).len(), majority_of(voters.len()));
        let value = say!("panel-majority", count, voters = voters.len(), need, enough = count >= need);
        line(say!("panel-majority-of", of, what = what.clone()), value)
    };
    voter_sets(configuration).into_iter().map(majority).collect()
}

/// Counts the voters and the non-voting members.
pub fn summary(run_store: &RunStore) -> String {
    let now = source::members(run_store).configuration;
    say!(
        "panel-members-summary",
        joint = now.is_joint(),
        count = now.voters.len(),
        learners = now.learners.len()
    )
    .into()
}

/// The kinds of membership, by their names in the catalogue and the form.
const ROLES: [&str; 3] = ["voter", "learner", "outside"];

fn role(configuration: &Configuration, id: ServerId) -> usize {
    match () {
        () if configuration.voters.contains(id) => 0,
        () if configuration.learners.contains(id) => 1,
        () => 2,
    }
}

/// Describes a server's membership, in both configurations during joint consensus.
fn role_text(configuration: &Configuration, id: ServerId, retired: bool) -> LocalizedText {
    let new = ROLES[role(configuration, id)];
    let is = match (configuration.outgoing.contains(id), configuration.is_joint(), new) {
        (true, _, "voter") => "both",
        (true, _, "learner") => "old-learner",
        (true, ..) => "old",
        (false, true, "voter") => "new",
        _ => new,
    };
    say!("panel-member", is, retired)
}

/// The table of members, with the form that changes the configuration.
#[component]
pub fn MembershipPanel() -> Html {
    let view = use_view(source::members);
    let MembersView { configuration: now, ids, retired, unready_leader } = &*view;

    // The membership chosen for each server, or `None` to leave it unchanged.
    let wanted = use_state(|| [None::<usize>; MAX_SERVERS as usize]);
    let manual = use_state(|| false);
    use_effect_with(*now, clone!([wanted], move |_| wanted.set([None; MAX_SERVERS as usize])));

    let to_be = |id: ServerId| wanted[id.slot()].unwrap_or(role(now, id));
    let of = |which: usize| ids.iter().copied().filter(|id| to_be(*id) == which).collect::<ServerSet>();
    let joint = ConfigChange::Joint { voters: of(0), learners: of(1), manual: *manual };
    let differs = ids.iter().any(|id| to_be(*id) != role(now, *id));

    let draw_choice = |id: ServerId| {
        let choices = (0..).zip(ROLES).map(|(n, is)| (n, is, say!("panel-member", is, retired = false)));
        let choose = clone!([wanted], move |role| {
            let mut all = *wanted;
            all[id.slot()] = Some(role);
            wanted.set(all);
        });
        select_field("role", say!("panel-member-next", server = id), choices, to_be(id), choose)
    };
    let stay = clone!([manual], move |event: Event| manual.set(value_of(&event) == "yes"));

    html! {
        <>
            <p>
                { joint_sentence(now).unwrap_or_else(|| say!("panel-quorum", need = majority_of(now.voters.len()), voters = now.voters).into()) }
                { for learners_sentences(now).into_iter().map(|sentence| format!(" {sentence}")) }
            </p>
            if let Some(leader) = *unready_leader { <p class="warning">{ say!("panel-members-unready", leader).into_html() }</p> }
            { commands::button_group(say!("panel-members-add"), CommandButtonLocation::Members, CommandTarget::All) }
            <h4>{ say!("panel-members-change", joint = now.is_joint()).into_html() }</h4>
            <table class="peers members">
                <thead><tr><th scope="col">{ say!("panel-server").into_html() }</th><th scope="col">{ say!("panel-members-now").into_html() }</th>if !now.is_joint() { <th scope="col">{ say!("panel-members-next").into_html() }</th> }</tr></thead>
                <tbody>{ for ids.iter().map(|id| html! {
                    <tr key={id.number()}>
                        <th scope="row">{ id.to_string() }</th>
                        <td>{ role_text(now, *id, retired.contains(*id)).into_html() }</td>
                        if !now.is_joint() { <td>{ draw_choice(*id) }</td> }
                    </tr>
                }) }</tbody>
            </table>
            if !now.is_joint() {
                <label class="check"><input type="checkbox" checked={*manual} onchange={stay} />{ say!("panel-members-stay") }</label>
                if differs {
                    <ActionButton action={Action::Change { change: joint, at: None }} label={say!("panel-members-ask").to_string()} hint={say!("panel-members-ask-hint").to_string()} class="primary" />
                } else {
                    <p class="faint">{ say!("panel-members-choose").into_html() }</p>
                }
            }
        </>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn during_joint_consensus_each_majority_is_counted_for_itself() {
        let set = |ids: &[u8]| ids.iter().filter_map(|n| ServerId::new(*n)).collect::<ServerSet>();
        let simple = Configuration::of_first(3);
        let counted = |configuration, have| {
            let lines = majority_count_lines(configuration, &say!("panel-votes"), set(have));
            lines.into_iter().map(|(name, value)| format!("{name}: {value}")).collect::<Vec<_>>()
        };
        assert_eq!(counted(&simple, &[1, 4]), ["Votes: 1 of 3 (2 needed)"]);
        let joint = Configuration { outgoing: set(&[3, 4, 5, 6]), ..simple };
        let expected =
            ["Votes, old configuration: 2 of 4 (3 needed)", "Votes, new configuration: 3 of 3 (2 needed) ✓"];
        assert_eq!(counted(&joint, &[1, 2, 3, 4]), expected);
        assert!(joint_sentence(&simple).is_none());
        let sentence = joint_sentence(&joint).unwrap_or_default();
        assert!(["S3", "S4", "S5", "S6"].iter().all(|name| sentence.contains(name)), "{sentence}");
    }

    #[test]
    fn a_learner_of_the_new_configuration_may_still_vote_in_the_old_one() {
        let set = |ids: &[u8]| ids.iter().filter_map(|n| ServerId::new(*n)).collect::<ServerSet>();
        let now = Configuration {
            outgoing: set(&[1, 2]),
            voters: set(&[1, 3]),
            learners: set(&[2, 4]),
            ..Configuration::default()
        };
        let words: Vec<String> = learners_sentences(&now).into_iter().map(String::from).collect();
        assert_eq!(
            words,
            [
                "Non-voting: S4. A non-voting member receives the log but does not count towards a majority.",
                "S2 still votes in the old configuration, but not in the new one.",
            ]
        );
        let is = |n| role_text(&now, ServerId::new(n).unwrap(), false).to_string();
        assert_eq!(
            [is(1), is(2), is(3), is(4)],
            [
                "voter in the old and the new configuration",
                "voter in the old configuration, non-voting in the new one",
                "voter in the new configuration",
                "non-voting member"
            ]
        );
        assert!(learners_sentences(&Configuration::of_first(3)).is_empty());
    }
}

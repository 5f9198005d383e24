//! Turns a state that the user entered into the start of a run, by filling in the omitted fields.
//!
//! A run stores its start in shorthand, followed by the typed text if that differs. So a recording keeps its meaning when the
//! reader of pasted texts changes, and can be played without that reader.

use super::pasted::TYPED;
use super::server_pattern::end_of;
use super::votes::VotedState;
use super::{ClusterStatePattern, ServerPattern, ServerShorthand, objections, shorthand_parser};
use wavetank_base::i18n::{LocalizedText, all, say};
use wavetank_raft::{RoleName, Term};

/// Reads the shorthand of a cluster as the start of a run. See [`ClusterStatePattern::filled`] for what is left out.
///
/// # Errors
/// A sentence that names the unreadable part and what was expected there.
pub fn parse(text: &str) -> Result<Vec<ServerShorthand>, String> {
    VotedState::parse(text).map(|state| state.servers)
}

/// Fills in omitted terms, if that is needed and enough to make the state pass the reachability checks:
/// figures of logs seldom give terms. Otherwise returns `text` unchanged.
#[must_use]
pub fn with_terms(text: &str) -> String {
    shorthand_parser::read(text)
        .ok()
        .and_then(|servers| choose_terms(&servers))
        .map_or(text.into(), |state| state.to_string())
}

/// The stored form of a typed state, with the votes that it needs.
/// [`parse`] reads the same servers from it as [`ClusterStatePattern::parse`].
#[must_use]
pub fn start_text(text: &str) -> String {
    let pattern = ClusterStatePattern::parse(text).ok().filter(|_| !text.contains(TYPED));
    pattern.map_or(text.into(), |pattern| starting_in(text, &VotedState::of(&pattern.servers)))
}

/// Like [`start_text`], with the terms of [`with_terms`]. The original text is kept, with its names and
/// omissions.
#[must_use]
pub fn start_text_with_terms(text: &str) -> String {
    let states = ClusterStatePattern::parse(text).ok().and_then(|pattern| choose_terms(&pattern.servers));
    states.map_or_else(|| start_text(text), |states| starting_in(text, &states))
}

fn starting_in(text: &str, state: &VotedState) -> String {
    let state = state.with_assumed_votes();
    if VotedState::parse(text).is_ok_and(|read| read == state) {
        return text.into();
    }
    format!("{state}{TYPED}{}", text.split_once(TYPED).map_or(text, |(_, typed)| typed))
}

/// Like [`start_text`], for text in shorthand.
#[must_use]
pub fn with_votes(text: &str) -> String {
    VotedState::parse(text).map_or(text.into(), |state| starting_in(text, &state))
}

/// Names the logs and the votes that a stored start has, but the text that was typed for it has not.
#[must_use]
pub fn describe_assumed(start: &str) -> Vec<LocalizedText> {
    let (Ok(typed), Ok(stored)) = (ClusterStatePattern::parse(start), VotedState::parse(start)) else {
        return Vec::new();
    };
    let list = |is: fn(&ServerPattern) -> bool| {
        Some(Vec::from_iter(typed.servers.iter().filter(|it| is(it)).map(|it| it.server)))
            .filter(|it| !it.is_empty())
    };
    let unknown = list(|it| it.log_end().is_none()).map(|it| say!("state-assumed-empty", servers = all(it)));
    let made_up = list(|it| it.last_entry.is_some()).map(|it| say!("state-assumed-logs", servers = all(it)));

    let pairs = typed.servers.iter().zip(stored.votes).filter(|(it, _)| it.vote.is_none());
    let votes = Vec::from_iter(
        pairs.filter_map(|(it, vote)| Some(say!("state-vote", voter = it.server, vote = vote?))),
    );
    let votes = (!votes.is_empty()).then(|| say!("state-assumed-votes", votes = all(votes)));
    [unknown, made_up, votes].into_iter().flatten().collect()
}

fn choose_terms(servers: &[ServerPattern]) -> Option<VotedState> {
    let VotedState { servers: mut states, votes } = VotedState::of(servers);
    let last = |state: &ServerShorthand| end_of(&state.entries);
    let leader = states.iter().position(|state| state.role == Some(RoleName::Leader));
    let leader = leader.filter(|_| !objections(&states).is_empty())?;

    // Give the leader a new term. A server with a more up-to-date log did not vote for it, and may not know
    // of that term.
    let newest = states.iter().map(|state| state.term).max().unwrap_or_default();
    if servers[leader].term.is_none() {
        states[leader].term = newest.next();
    }

    let (term, own) = (states[leader].term, last(&states[leader]));
    let before = Term(term.0.saturating_sub(1));
    for (n, state) in states.iter_mut().enumerate() {
        if n != leader && servers[n].term.is_none() {
            state.term = if last(state) > own { before } else { term }.max(state.term);
        }
    }

    objections(&states).is_empty().then_some(VotedState { servers: states, votes })
}

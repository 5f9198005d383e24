//! Can this happen? The one function that the page, the package and the command line ask about a typed state.

use super::gesture::Gesture;
use super::plan::{Planner, Reign};
use super::steps::Steps;
use super::way::way;
use crate::i18n::{Said, all, say};
use crate::raft::{MAX_SERVERS, RoleName, ServerId, Term};
use crate::sim::notation::{Objection, Pattern, ServerPattern, Shorthand, objections};

/// The highest term, and the longest log, for which a run is planned: each is a step or more.
const HIGHEST: u64 = 300;
/// The most choices of the leaders' terms that are planned for.
const CHOICES_MAX: usize = 12;

/// Whether Raft can reach a typed state, with all rules on.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Answer {
    /// A state that has all that was typed: the one that `steps` lead to, or else the one to search for.
    pub state: Vec<Shorthand>,
    /// A run from servers that have never run, if one could be put together.
    pub steps: Option<Vec<Gesture>>,
    /// What speaks against the state, whatever is chosen for what was left out. If there are neither steps nor objections, only a
    /// search can tell.
    pub objections: Vec<Objection>,
    /// What was chosen for what was left out, in whole sentences.
    pub choices: Vec<Said>,
}

/// Answers without a search. Chooses the terms, commit indexes and further servers that were left out.
#[must_use]
pub fn answer(pattern: &Pattern) -> Answer {
    let against = pattern.objections();
    let larger = || {
        let sizes = (pattern.servers.len() as u8 + 1..=MAX_SERVERS)
            .filter(|size| pattern.may_be_part && size % 2 == 1);
        sizes
            .filter_map(|size| pattern.of_size(size))
            .filter(|larger| larger.objections().is_empty())
            .find_map(|larger| construct(&larger))
    };
    let (state, steps) = match if against.is_empty() { construct(pattern) } else { larger() } {
        Some((state, steps)) => (state, Some(steps)),
        None if against.is_empty() => (completions(pattern).next().unwrap_or_else(|| pattern.filled()), None),
        None => {
            return Answer {
                state: pattern.filled(),
                steps: None,
                objections: against,
                choices: names(pattern).into_iter().collect(),
            };
        }
    };
    let is_chosen = state != pattern.filled()
        || pattern.servers.iter().any(|server| server.term.is_none()) && pattern.highest_term() > Term(0);
    let written = state.iter().map(Shorthand::to_string).collect::<Vec<_>>().join(" / ");
    let chosen = is_chosen.then(|| say!("state-chosen", state = written));
    let part = against.first().map(|why| {
        say!("state-part", servers = state.len(), typed = pattern.servers.len(), why = why.to_string())
    });
    Answer {
        state,
        steps,
        objections: Vec::new(),
        choices: [names(pattern), chosen, part].into_iter().flatten().collect(),
    }
}

/// Which server is which, if they were typed with other names.
fn names(pattern: &Pattern) -> Option<Said> {
    let renamed = || {
        pattern.servers.iter().filter(|server| !server.name.eq_ignore_ascii_case(&server.server.to_string()))
    };
    renamed().next().map(|_| {
        say!(
            "state-names",
            names = all(renamed().map(|server| format!("{} = {}", server.server, server.name)))
        )
    })
}

fn construct(pattern: &Pattern) -> Option<(Vec<Shorthand>, Vec<Gesture>)> {
    let by_way = |state: Vec<Shorthand>| way(&state).map(|steps| (state, steps));
    let is_small = pattern.highest_term().0 <= HIGHEST
        && pattern.servers.iter().flat_map(|server| &server.entries).all(|log| log.len() as u64 <= HIGHEST);
    let by_plan = || {
        let patterns = pattern
            .with_leader_terms()
            .0
            .into_iter()
            .filter(|pattern| is_small && pattern.objections().is_empty());
        patterns.take(CHOICES_MAX).find_map(|pattern| perform(&pattern))
    };
    // Only `way` commits entries.
    by_way(pattern.filled())
        .or_else(by_plan)
        .or_else(|| completions(pattern).take(CHOICES_MAX).find_map(by_way))
}

/// Whole states that fit and that nothing speaks against: with the least terms, and then with all servers in the latest one.
fn completions(pattern: &Pattern) -> impl Iterator<Item = Vec<Shorthand>> {
    let committed = pattern.servers.iter().filter_map(|server| server.commit).max().unwrap_or_default();
    let complete = move |pattern: &Pattern, later: u64| {
        let (mut states, top) = (pattern.filled(), pattern.highest_term().0);
        for (state, typed) in states.iter_mut().zip(&pattern.servers) {
            let stands = u64::from(typed.role == Some(RoleName::Candidate));
            state.term = typed.term.unwrap_or(Term(top + later + stands));
            if typed.leads() && typed.commit.is_none() {
                state.commit.0 = committed.0.min(state.entries.len() as u64);
            }
        }
        states
    };
    let chosen = pattern
        .with_leader_terms()
        .0
        .into_iter()
        .flat_map(move |pattern| [0, 1].map(|later| complete(&pattern, later)));
    std::iter::once(pattern.filled()).chain(chosen).filter(|states| objections(states).is_empty())
}

/// Plans a run and does it in the model. What comes out is held against the pattern, so a run that is returned is right.
fn perform(pattern: &Pattern) -> Option<(Vec<Shorthand>, Vec<Gesture>)> {
    let planner = Planner::new(pattern);
    let ids: Vec<ServerId> = pattern.servers.iter().map(|server| server.server).collect();
    let mut steps = Steps::new(ids.len());
    for reign in planner.plan()? {
        let leader = ids[reign.leader];
        time_out_until(&mut steps, leader, reign.term);
        for voter in (0..ids.len()).filter(|voter| {
            *voter != reign.leader && planner.takes_part(*voter, reign.term) && reign.has_vote_of(*voter)
        }) {
            if steps.role(leader) != RoleName::Leader {
                steps.ask(leader, ids[voter]);
            }
        }
        replicate(&mut steps, &reign, &ids)?;
    }
    pattern.servers.iter().for_each(|server| settle(&mut steps, server));
    let state = |server: &ServerPattern| match server.role {
        Some(_) => steps.state(server.server),
        None => Shorthand { role: None, commit: Default::default(), ..steps.state(server.server) },
    };
    let states: Vec<Shorthand> = pattern.servers.iter().map(state).collect();
    pattern.fits(&states).then_some((states, steps.done))
}

/// A leader has no election timer, so it restarts first. A single server becomes the leader at each timeout.
fn time_out_until(steps: &mut Steps, server: ServerId, term: Term) {
    while steps.term(server) < term {
        if steps.role(server) == RoleName::Leader {
            steps.restart(server);
        }
        steps.stand(server, term);
    }
}

/// The leader makes its entries one by one, and gives each server what the plan says.
fn replicate(steps: &mut Steps, reign: &Reign, ids: &[ServerId]) -> Option<()> {
    let leader = ids[reign.leader];
    for length in reign.elected_with..=reign.log.len() {
        if length > reign.elected_with {
            steps.request(leader);
        }
        for (server, _) in reign.gives.iter().filter(|(_, given)| *given == length) {
            steps.give(leader, ids[*server], false)?;
        }
    }
    Some(())
}

/// A server comes to its last term, and to what it is there.
fn settle(steps: &mut Steps, typed: &ServerPattern) {
    let server = typed.server;
    let stands = typed.role == Some(RoleName::Candidate) && steps.role(server) != RoleName::Candidate;
    let now = steps.term(server);
    time_out_until(steps, server, typed.term.unwrap_or(if stands { now.next() } else { now }));
    if typed.role == Some(RoleName::Follower) && steps.role(server) != RoleName::Follower {
        steps.restart(server);
    }
}

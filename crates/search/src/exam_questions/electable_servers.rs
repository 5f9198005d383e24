//! Computes which servers can win an election in a new term, and with whose votes (§5.4.1).

use serde::Serialize;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{ServerId, ServerSet, quorum};
use wavetank_sim::notation::{ClusterStatePattern, ServerPattern};

/// Whether one server could win an election, and with whose votes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ServerElectability {
    /// The candidate.
    pub server: ServerId,
    /// Whether the candidate can win; `None` if that depends on a log that the user omitted.
    pub can_win: Option<bool>,
    /// The servers whose logs allow them to vote for the candidate, including itself.
    pub votes: ServerSet,
    /// The voters that are down, if the candidate cannot win until some of them restart.
    pub restarts: ServerSet,
}

pub(super) fn list_candidates(pattern: &ClusterStatePattern) -> Vec<ServerElectability> {
    pattern.servers.iter().map(|candidate| candidacy(&pattern.servers, candidate)).collect()
}

fn candidacy(servers: &[ServerPattern], candidate: &ServerPattern) -> ServerElectability {
    let grants = |voter: &ServerPattern| match (voter.log_end(), candidate.log_end()) {
        _ if voter.server == candidate.server => Some(true),
        (Some(own), Some(other)) => Some(other >= own),
        _ => None,
    };
    let those = |is: &dyn Fn(&ServerPattern) -> bool| -> ServerSet {
        servers.iter().filter(|server| is(server)).map(|server| server.server).collect()
    };
    let is_majority = |set: ServerSet| set.len() >= quorum::majority_of(servers.len() as u32);

    let votes = those(&|it| grants(it) == Some(true));
    let possible = those(&|it| grants(it) != Some(false));
    let running = votes.minus(those(&|it| it.role.is_none()));
    let must_wait = is_majority(votes) && (!is_majority(running) || candidate.role.is_none());

    ServerElectability {
        server: candidate.server,
        can_win: (is_majority(votes) == is_majority(possible)).then(|| is_majority(votes)),
        votes,
        restarts: if must_wait { votes.minus(running) } else { ServerSet::EMPTY },
    }
}

impl ServerElectability {
    pub(super) fn describe(&self, servers: usize) -> LocalizedText {
        let ServerElectability { server, can_win, votes, restarts } = *self;
        let verdict = if restarts.is_empty() { super::verdict_selector(can_win) } else { "later" };
        let count = votes.len();
        say!("sheet-candidate", verdict, server, votes, count, servers, restarts, down = restarts.len())
    }
}

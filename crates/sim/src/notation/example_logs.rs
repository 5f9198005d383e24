//! Makes up logs for servers of which only the last entry is known. A run needs them, but no answer may rest on them.

use super::ServerPattern;
use wavetank_raft::Term;

/// Returns the servers, with a log in place of each last entry.
pub(super) fn with_example_logs(servers: &[ServerPattern]) -> Vec<ServerPattern> {
    let complete = |server: &ServerPattern| match server.last_entry {
        Some((term, index)) => {
            let entries = Some(build_leader_log(servers, term, index.0 as usize));
            ServerPattern { entries, last_entry: None, ..server.clone() }
        }
        None => server.clone(),
    };
    servers.iter().map(complete).collect()
}

/// The first `length` entries of the leader of `term`. All logs that end in a term are prefixes of that one (§5.3).
/// The term begins as late as it can, so that the logs agree on as much as they can.
fn build_leader_log(servers: &[ServerPattern], term: Term, length: usize) -> Vec<Term> {
    let ends = || servers.iter().filter_map(ServerPattern::log_end).filter(|(_, index)| index.0 > 0);
    let shortest = ends().filter(|end| end.0 == term).map(|(_, index)| index.0 as usize).min().unwrap_or(1);
    let typed = servers.iter().flat_map(|server| &server.entries).find(|log| log.contains(&term));

    let mut log = match (typed, ends().map(|end| end.0).filter(|other| *other < term).max()) {
        (Some(typed), _) => typed.iter().copied().take_while(|it| *it < term).take(shortest - 1).collect(),
        (None, Some(earlier)) => build_leader_log(servers, earlier, shortest - 1),
        (None, None) => Vec::new(),
    };
    log.resize(length, term);
    log
}

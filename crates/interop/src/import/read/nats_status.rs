//! Reads the status of a NATS server's Raft groups, from its monitoring endpoint `/raftz`. See `RaftzGroup`
//! in `server/monitor.go` of nats-io/nats-server. Tested with 2.15.1.

use super::FormatReader;
use crate::import::cluster_log::{ImportedRole, LogFactKind};
use crate::import::parsed_file_contents::{ImportedFileFacts, SkipReason};
use serde_json::Value;

pub(super) struct NatsStatusReader;

impl FormatReader for NatsStatusReader {
    fn read(&mut self, bytes: &[u8], last: bool, draft: &mut ImportedFileFacts) -> usize {
        let Some(Value::Object(accounts)) = super::parse_json_document(bytes, last, draft) else { return 0 };
        let text = String::from_utf8_lossy(bytes);
        let mut line = 1;
        let mut rest = &text[..];
        for (name, group) in accounts.values().filter_map(Value::as_object).flatten() {
            // Find the group's line by searching forward: both the file and this map are sorted by name.
            if let Some(at) = rest.find(&format!("\"{name}\"")) {
                line += rest[..at].matches('\n').count() as u64;
                rest = &rest[at..];
            }
            if read_group(name, group, line, draft).is_none() {
                draft.count_skipped(SkipReason::Details);
            }
        }
        bytes.len()
    }
}

/// Records the state of one Raft group. Returns `None` if a required field is missing.
fn read_group(name: &str, group: &Value, at: u64, draft: &mut ImportedFileFacts) -> Option<()> {
    let server = |field: &str| group.get(field)?.as_str().filter(|id| !id.is_empty());
    let number = |field: &str| group.get(field)?.as_u64();
    let own = draft.get_or_add_server(server("id")?);
    let term = number("term")?;
    let strand = draft.add_sequence(Some(name.into()), Some(own), 0);

    let mut all = vec![LogFactKind::Term { term }];
    all.extend(number("pindex").map(|index| LogFactKind::LogEnd { index }));
    all.extend(number("committed").map(|index| LogFactKind::Commit { index }));
    let vote = server("voted_for").map(|id| draft.get_or_add_server(id));
    all.extend(vote.map(|candidate| LogFactKind::Vote { term, candidate, logs: None }));
    match server("state")? {
        "LEADER" => all.push(LogFactKind::Role { role: ImportedRole::Leader, term }),
        "CANDIDATE" => all.push(LogFactKind::Role { role: ImportedRole::Candidate, term }),
        "FOLLOWER" => match server("leader").map(|id| draft.get_or_add_server(id)) {
            Some(leader) => all.push(LogFactKind::Follows { term, leader }),
            None => all.push(LogFactKind::Role { role: ImportedRole::Follower, term }),
        },
        // The server no longer takes part in the group.
        "CLOSED" => {}
        _ => draft.count_skipped(SkipReason::Details),
    }

    for (id, peer) in group.get("peers").and_then(Value::as_object).into_iter().flatten() {
        if let Some(label) = peer.get("name").and_then(Value::as_str) {
            let peer = draft.get_or_add_server(id);
            draft.set_label(peer, label);
        }
    }
    all.into_iter().for_each(|what| draft.add_fact(strand, own, at, None, what));
    Some(())
}

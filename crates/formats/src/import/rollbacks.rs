//! Finds servers that restarted in a lower term or without data. Raft assumes that this never happens, so it
//! explains later violations.

use super::cluster_log::{ClusterLog, ServerIndex};
use super::replay::{ServerRollback, replay};
use crate::i18n::{LocalizedText, say};

/// Returns all rollbacks in order, each with the index of the fact that reveals it.
pub(super) fn rollbacks(cluster_log: &ClusterLog) -> Vec<(usize, ServerRollback)> {
    let mut found = Vec::new();
    replay(cluster_log, |state, number, fact| {
        found.extend(state.rollback(&fact.what).map(|rollback| (number, rollback)))
    });
    found
}

impl ServerRollback {
    /// Describes the rollback as a clause without a full stop.
    pub(super) fn describe(self, cluster_log: &ClusterLog, server: ServerIndex) -> LocalizedText {
        let server = cluster_log.name(server);
        match self {
            ServerRollback::Term { was, is } => say!("foreign-back-in-lower-term", server, was, is),
            ServerRollback::Empty => say!("foreign-back-empty", server),
        }
    }
}

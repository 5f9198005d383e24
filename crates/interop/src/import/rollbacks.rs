//! Finds servers that restarted in a lower term or without data. Raft assumes that this never happens, so it
//! explains later violations.

use super::cluster_log::{ImportedClusterLog, ServerIndex};
use super::server_state_reconstruction::{PersistentStateRollback, replay};
use wavetank_base::i18n::{LocalizedText, say};

/// Returns all rollbacks in order, each with the index of the fact that reveals it.
pub(super) fn find_rollbacks(cluster_log: &ImportedClusterLog) -> Vec<(usize, PersistentStateRollback)> {
    let mut found = Vec::new();
    replay(cluster_log, |state, number, fact| {
        found.extend(state.detect_rollback(&fact.what).map(|rollback| (number, rollback)))
    });
    found
}

impl PersistentStateRollback {
    /// Describes the rollback as a clause without a full stop.
    pub(super) fn describe(self, cluster_log: &ImportedClusterLog, server: ServerIndex) -> LocalizedText {
        let server = cluster_log.name(server);
        match self {
            PersistentStateRollback::Term { was, is } => say!("foreign-back-in-lower-term", server, was, is),
            PersistentStateRollback::Empty => say!("foreign-back-empty", server),
        }
    }
}

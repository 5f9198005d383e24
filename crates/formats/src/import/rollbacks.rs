//! Finds servers that restarted in a lower term or without data. Raft assumes that this never happens, so it
//! explains later violations.

use super::account::{Account, Server};
use super::replay::{Rollback, replay};
use crate::i18n::{Said, say};

/// Returns all rollbacks in order, each with the index of the fact that reveals it.
pub(super) fn rollbacks(account: &Account) -> Vec<(usize, Rollback)> {
    let mut found = Vec::new();
    replay(account, |state, number, fact| {
        found.extend(state.rollback(&fact.what).map(|rollback| (number, rollback)))
    });
    found
}

impl Rollback {
    /// Describes the rollback as a clause without a full stop.
    pub(super) fn said(self, account: &Account, server: Server) -> Said {
        let server = account.name(server);
        match self {
            Rollback::Term { was, is } => say!("foreign-back-in-lower-term", server, was, is),
            Rollback::Empty => say!("foreign-back-empty", server),
        }
    }
}

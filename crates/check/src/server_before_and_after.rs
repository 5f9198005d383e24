//! The input of each property's check: one server's state before and after a step.

use wavetank_raft::{Configuration, Index, Node, RoleName, ServerId, Term};
use wavetank_sim::{EventId, Server, World};

/// The fields of a server that the checker compares to detect what a step changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct CheckedServerFields {
    pub(super) up: bool,
    pub(super) role: RoleName,
    pub(super) term: Term,
    pub(super) voted_for: Option<ServerId>,
    /// The index of the last entry.
    pub(super) last: Index,
    pub(super) last_term: Term,
    /// The last index that the snapshot covers, or 0.
    pub(super) base: Index,
    pub(super) commit: Index,
    pub(super) applied: Index,
    pub(super) configuration: Configuration,
}

impl CheckedServerFields {
    pub(super) fn of(server: &Server) -> CheckedServerFields {
        let node = &server.node;
        CheckedServerFields {
            up: server.up,
            role: node.role().name(),
            term: node.term(),
            voted_for: node.voted_for(),
            last: node.log().last_index(),
            last_term: node.log().last_term(),
            base: node.log().base_index(),
            commit: node.commit(),
            applied: node.applied(),
            configuration: *node.configuration(),
        }
    }

    /// Whether the server is up and believes that it is the leader.
    pub(super) fn leads(&self) -> bool {
        self.up && self.role == RoleName::Leader
    }
}

/// One server's state before and after a step.
pub(super) struct ServerBeforeAndAfter<'a> {
    pub(super) world: &'a World,
    pub(super) event: EventId,
    pub(super) server: &'a Server,
    pub(super) node: &'a Node,
    pub(super) id: ServerId,
    pub(super) now: CheckedServerFields,
    pub(super) before: CheckedServerFields,
    /// The first log index that the step wrote, if any.
    pub(super) log_from: Option<Index>,
    /// Whether the server booted or restarted in this step.
    pub(super) restarted: bool,
}

impl ServerBeforeAndAfter<'_> {
    /// Whether the server is a leader after the step.
    pub(super) fn leads(&self) -> bool {
        self.now.leads()
    }

    /// Whether the server became the leader of its current term in this step.
    pub(super) fn newly_leads(&self) -> bool {
        let led = self.before.leads() && self.before.term == self.now.term && !self.restarted;
        self.leads() && !led
    }

    /// Whether the server was a leader before the step too. For a new term's leader, this means that it
    /// failed to step down (§5.1).
    pub(super) fn took_over(&self) -> bool {
        self.kept_running() && self.before.leads()
    }

    /// Whether the server was up before and after the step, without a restart.
    pub(super) fn kept_running(&self) -> bool {
        self.before.up && self.now.up && !self.restarted
    }
}

//! Why a client gives up on its request (§8).

use super::cluster::Cluster;
use wavetank_raft::{ServerId, ServerSet};
use wavetank_sim::{DropReason, Endpoint, Event, EventKind, FinishedRequest, RequestOutcome};

/// What stands between a client and its answer at the moment when it gives up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hindrance {
    /// Its own server, or the one that it has asked, is down or paused.
    Stopped(ServerId),
    /// Its latest request to this server was lost, or the reply was.
    Lost(ServerId),
    NoLeader,
    /// This leader is out of a local client's reach.
    Unreachable(ServerId),
    /// This leader reaches no majority.
    Isolated(ServerId),
    /// The leader has no majority until these servers have finished writing.
    Unsaved {
        leader: ServerId,
        servers: ServerSet,
    },
}

/// Whether a client ends its request without a result in this event.
pub fn gives_up(event: &Event) -> bool {
    event.finished.as_ref().is_some_and(|done| !matches!(done.outcome, RequestOutcome::Done(_)))
}

/// Returns `None` if nothing is amiss any more. `earlier` has the events before the request ended, newest first.
pub fn find_hindrance<'a>(
    done: &FinishedRequest,
    cluster: &Cluster,
    earlier: impl Iterator<Item = &'a Event>,
) -> Option<Hindrance> {
    let host = done.client.local_server();
    if let Some(host) = host.filter(|id| !cluster.state(*id).up) {
        return Some(Hindrance::Stopped(host));
    }

    let client = Endpoint::Client(done.client);
    let mut asked = None;
    for event in earlier.take_while(|event| event.at_us >= done.called_us) {
        if let Some(request) = event.sent.iter().rfind(|name| name.from == client) {
            asked = request.to.server();
            break;
        }
        if let EventKind::Dropped { message, reason: DropReason::Lost | DropReason::ByHand, .. } = event.what
            && (message.from == client || message.to == client)
        {
            return message.from.server().or(message.to.server()).map(Hindrance::Lost);
        }
    }

    let stopped = asked.filter(|id| !cluster.running().contains(*id)).map(Hindrance::Stopped);
    let Some(newest) = cluster.leader() else { return Some(Hindrance::NoLeader) };
    // A replaced leader that doesn't know it keeps the request.
    let in_reach = host.map_or(cluster.running(), |host| cluster.reached(host));
    let leaders = Vec::from_iter(cluster.leaders().into_iter().filter(|id| in_reach.contains(*id)));
    let Some(leader) = asked.filter(|id| leaders.contains(id)).or(leaders.first().copied()) else {
        return Some(Hindrance::Unreachable(newest));
    };
    if !cluster.reaches_majority(leader) {
        return Some(Hindrance::Isolated(leader));
    }
    cluster.find_unsaved(leader).map(|servers| Hindrance::Unsaved { leader, servers }).or(stopped)
}

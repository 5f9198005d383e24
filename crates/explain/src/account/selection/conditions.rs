//! Selects what is said of the whole cluster: a condition that lasts, or the ending of a scene.

use super::{News, Selector};
use crate::account::conditions::{ClusterProgressObstacle, list_conditions};
use crate::account::deed::find_message;
use crate::account::round::Topic;
use wavetank_raft::{Index, MessageBody, ServerId, ServerSet, Term, Timer};
use wavetank_sim::{Event, EventKind};
use wavetank_timeline::Run;

/// A condition that has been told.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Told {
    CannotCommit(ServerId, Term, Option<Index>),
    CannotWin(ServerId),
    /// This term's vote is split, or its leader has an older rival.
    Rivalry(Term),
}

impl Selector {
    /// Selects a condition of this server that has not been told, if the event is an occasion for it.
    pub(super) fn select_condition(&mut self, event: &Event, server: ServerId) -> Option<News> {
        let is_tick = matches!(event.what, EventKind::Fired { timer: Timer::Heartbeat });
        // The denials come first, unless the user chooses which messages arrive.
        let is_count = find_message(event).is_some_and(|message| {
            matches!(message.body, MessageBody::RequestVoteReply { granted, .. } if !granted || self.by_hand == Some(event.id))
        });
        if !self.is_sound || !(is_tick || is_count) {
            return None;
        }

        let own = self.cluster.state(server);
        let (condition, what) =
            list_conditions(&self.cluster, &self.since_fault).into_iter().find_map(|condition| {
                let what = match condition {
                    ClusterProgressObstacle::SplitVote { term } if own.term == term => Told::Rivalry(term),
                    _ if !is_tick => return None,
                    ClusterProgressObstacle::TwoLeaders { new, .. } if new == server => {
                        Told::Rivalry(own.term)
                    }
                    ClusterProgressObstacle::CannotWin { candidate } if candidate == server => {
                        Told::CannotWin(server)
                    }
                    _ if !self.has_replicated(server) => return None,
                    ClusterProgressObstacle::StuckWrite { leader, index, .. } if leader == server => {
                        Told::CannotCommit(server, own.term, Some(index))
                    }
                    ClusterProgressObstacle::LeaderCutOff { leader, .. } if leader == server => {
                        Told::CannotCommit(server, own.term, None)
                    }
                    _ => return None,
                };
                let is_known = self.cluster.knows_links() || matches!(what, Told::Rivalry(_));
                (is_known && !self.told.contains(&what)).then_some((condition, what))
            })?;

        self.told.push(what);
        // That a leader cannot commit one write says the same of all later ones.
        if let Told::CannotCommit(_, term, Some(_)) = what {
            self.told.push(Told::CannotCommit(server, term, None));
        }
        Some((Topic::Condition(condition), false))
    }

    /// Whether the members that a leader reaches have had their round.
    fn has_replicated(&self, leader: ServerId) -> bool {
        let own = self.cluster.state(leader);
        let members = self.cluster.reached(leader).and(own.configuration.members());
        members.iter().all(|id| self.cluster.state(id).last_index >= own.last_index)
    }

    pub(super) fn select_ending(&mut self, event: &Event, run: &Run) -> Option<News> {
        if !self.is_sound || !self.cluster.knows_links() || !matches!(event.what, EventKind::Fired { .. }) {
            return None;
        }
        let hopeless = self.told.iter().fold(ServerSet::EMPTY, |all, told| match *told {
            Told::CannotWin(server) => all.or(self.cluster.reached(server)),
            _ => all,
        });
        Some((Topic::Ending(self.scene.end(event, &self.cluster, hopeless, run)?), false))
    }
}

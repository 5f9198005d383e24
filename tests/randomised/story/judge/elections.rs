//! Judges what is said of timeouts, votes and roles.

use super::*;

impl Judge<'_> {
    /// The events since the timer that has just run out was set.
    fn waited(&self) -> impl Iterator<Item = &Event> {
        self.run
            .events()
            .iter()
            .rev()
            .take_while(|it| Some(it.id) > self.round.last().causes[0])
            .map(AsRef::as_ref)
    }

    /// Whether no request of the server's own term has come from a leader while its timer ran.
    fn heard_nothing(&self, server: &Node) -> bool {
        !self.waited().any(|it| {
            matches!(&it.what, EventKind::Delivered { content: PacketContent::Raft(message), .. }
                if message.to == server.id() && message.term == server.term() && matches!(message.body, MessageBody::AppendEntries { .. }))
        })
    }

    pub(super) fn election(&self, said: Said) -> Option<bool> {
        let (before, now) = self.step()?;
        let is_in_term = || now.term().0 == said.number("term");
        let campaigns =
            || said.server("server") == now.id() && now.voted_for() == Some(now.id()) && is_in_term();
        let times_out = matches!(self.round.last().what, EventKind::Fired { .. });
        let is_denied = !self.grants();
        Some(match said.0.name() {
            "event-does" => said.servers("server") == self.actors(),
            "event-starts-election" => times_out && campaigns(),
            "story-misses-heartbeats" => times_out && campaigns() && self.heard_nothing(before),
            "story-asks-pre-votes" => {
                matches!(now.role(), Role::PreCandidate { .. })
                    && (!said.has("no heartbeat") || self.heard_nothing(before))
            }
            "story-keeps-term" => before.term() == now.term(),
            "story-silence" => before.leader() == Some(said.server("leader")) && self.silence(said)?,
            "story-is-removed" => self.before.iter().any(|it| {
                it.log().last_term() >= now.log().last_term()
                    && !it.configuration().members().contains(now.id())
            }),
            "story-check-quorum" => {
                self.run.world().options().raft.check_quorum && before.is_leader() && !now.is_leader()
            }
            "story-still-heard" => {
                let listeners =
                    self.running().map(|it| it.node.id()).filter(|id| self.is_open(now.id(), *id));
                is_quorum(now.configuration(), listeners.collect())
            }
            "story-knew-no-leader" => before.leader().is_none() && self.heard_nothing(before),
            "story-no-majority" => {
                matches!(before.role(), Role::Candidate { .. } | Role::PreCandidate { .. })
            }
            "event-after-split-vote" => self.is_split(Term(said.number("term"))),
            "story-has-pre-votes" => {
                campaigns() && matches!(self.body()?, MessageBody::PreVoteReply { granted: true, .. })
            }
            "story-takes-over" => campaigns() && *self.body()? == MessageBody::TimeoutNow,
            "story-votes" => now.voted_for() == Some(said.server("candidate")),
            "story-one-vote" => {
                is_in_term()
                    && said.servers("rivals").contains(now.id())
                        != matches!(before.role(), Role::Follower { .. })
            }
            "story-newer-term" => is_in_term() && before.term() < now.term(),
            "story-pre-votes" => {
                said.servers("servers") == self.actors() && !is_denied && now.term().0 < said.number("term")
            }
            "story-denials" => said.servers("servers") == self.actors() && is_denied && self.denial(said)?,
            "story-contested" => {
                let mut candidates = Vec::new();
                let mut have_voted = true;
                for event in self.round.events() {
                    let EventKind::Delivered { message, .. } = event.what else { return Some(false) };
                    let (candidate, voter) = (message.from.server()?, self.node(event.server?));
                    have_voted &= voter.term().0 > said.number("term")
                        || voter.voted_for().is_some_and(|vote| vote != candidate);
                    candidates.push(candidate);
                }
                is_denied
                    && is_in_term()
                    && have_voted
                    && said.servers("candidates") == candidates.into_iter().collect()
            }
            "story-yields" => {
                let gave_up = said.reason(&[
                    (" down and", before.is_leader()),
                    (" candidac", matches!(before.role(), Role::Candidate { .. })),
                    (" PreVotes", matches!(before.role(), Role::PreCandidate { .. })),
                ])?;
                gave_up
                    && matches!(now.role(), Role::Follower { .. })
                    && said.servers("servers") == self.actors()
            }
            "story-no-vote" => {
                said.servers("servers") == self.actors()
                    && !(is_in_term() && now.voted_for() == Some(said.server("candidate")))
            }
            "story-guest-role" => {
                let has_role = said.reason(&[
                    ("becomes leader", now.is_leader()),
                    ("a candidate", matches!(now.role(), Role::Candidate { .. })),
                    ("steps down", before.is_leader() && !now.is_leader()),
                    ("a follower", matches!(now.role(), Role::Follower { .. })),
                ])?;
                has_role && said.server("server") == now.id() && is_in_term()
            }
            "story-follows" => now.leader() == Some(said.server("leader")),
            "story-old-leader" => {
                said.servers("servers") == self.actors() && said.number("term") < now.term().0
            }
            "story-removes-itself" => {
                !now.is_leader() && !now.configuration().all_voters().contains(now.id())
            }
            _ => return None,
        })
    }

    /// Whether the last step's reply grants a vote or a PreVote. It may still wait for the disk.
    fn grants(&self) -> bool {
        let event = self.round.last();
        let sent = self.run.world().network().packets().filter_map(|it| match &it.content {
            PacketContent::Raft(message) if event.sent.contains(&it.name) => Some(message),
            _ => None,
        });
        let waiting = self.server(event.server.unwrap()).waiting.iter().rev().take(event.waiting as usize);
        sent.chain(waiting.map(|it| &it.message)).any(|it| {
            matches!(
                it.body,
                MessageBody::PreVoteReply { granted: true, .. }
                    | MessageBody::RequestVoteReply { granted: true, .. }
            )
        })
    }

    fn silence(&self, said: Said) -> Option<bool> {
        let leader = self.server(said.server("leader"));
        let id = said.server("server");
        let leads = leader.is_active() && leader.node.is_leader();
        let loss = self.waited().find_map(|it| match it.what {
            EventKind::Dropped { message, reason, .. }
                if (message.from.server(), message.to.server()) == (Some(leader.node.id()), Some(id)) =>
            {
                Some(reason)
            }
            _ => None,
        });
        said.reason(&[
            ("has crashed", !leader.up),
            ("is paused", leader.paused),
            ("no longer leader", !leader.node.is_leader()),
            ("has removed", !leader.node.configuration().members().contains(id)),
            ("cut link", leads && loss == Some(DropReason::Cut)),
            ("was dropped", leads && loss == Some(DropReason::ByHand)),
            ("were lost", leads && loss == Some(DropReason::Lost)),
            ("not arrived in time", leads && loss.is_none()),
        ])
    }

    fn denial(&self, said: Said) -> Option<bool> {
        let (before, now) = self.step()?;
        let (MessageBody::RequestVote { last_index, last_term, .. }
        | MessageBody::PreVote { last_index, last_term, .. }) = self.body()?
        else {
            return None;
        };
        let least_term = now.term().0 + u64::from(said.has("PreVote"));
        let withholds = self
            .round
            .last()
            .guards
            .iter()
            .any(|it| it.refused() && [Rule::Stickiness, Rule::PreVote].contains(&it.rule));
        said.reason(&[
            ("already voted", now.voted_for().is_some_and(|it| it != said.server("candidate"))),
            ("out of date", (*last_term, *last_index) < (now.log().last_term(), now.log().last_index())),
            ("too low", said.number("term") < least_term),
            ("still have a leader", withholds && before.leader().is_some()),
            ("may still be active", withholds),
        ])
    }
}

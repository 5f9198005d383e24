//! Judges each message of the story, by its name, its arguments and the English words of its reason.

use std::collections::BTreeSet;
use wavetank::i18n::{LocalizedText, LocalizedTextArgument};
use wavetank::kv::{KvCommand, KvOutput, Op};
use wavetank::raft::quorum::is_quorum;
use wavetank::raft::{Index, MessageBody, Node, Payload, ReadMode, Role, Rule, ServerId, ServerSet, Term};
use wavetank::sim::{
    Action, ClientId, DropReason, Endpoint, Event, EventKind, PacketContent, RequestOutcome, Server,
};
use wavetank::story::Round;
use wavetank::timeline::Run;

pub fn servers_in(text: &str) -> Vec<ServerId> {
    text.split(|it: char| !it.is_ascii_alphanumeric())
        .filter(|it| it.starts_with('S'))
        .filter_map(|it| it.parse().ok())
        .collect()
}

/// Returns the first index at which a step has replaced or added an entry.
pub fn first_change(before: &Node, after: &Node) -> u64 {
    let from = before.log().first_index().max(after.log().first_index()).0;
    (from..)
        .find(|it| before.log().get(Index(*it)).is_none_or(|old| Some(old) != after.log().get(Index(*it))))
        .unwrap()
}

/// Whether `text` names these entries of a log, by their indexes or by what they hold.
fn names(text: &str, node: &Node, from: u64, to: u64) -> bool {
    let holds = |index| match node.log().get(Index(index)).map(|entry| &entry.payload) {
        Some(Payload::Noop) => text.contains("no-op"),
        Some(Payload::Configuration(_)) => {
            ["configuration", "addition", "motion of", "removal"].iter().any(|it| text.contains(it))
        }
        Some(Payload::Command(bytes)) => match KvCommand::decode(bytes).unwrap().op {
            Op::Register { .. } => text.contains("session"),
            op => text.contains(&String::from_iter(op.as_typed().chars().take(40))),
        },
        // A snapshot has taken its place.
        None => index < node.log().first_index().0,
    };
    let range = if from == to { format!("entry {from}") } else { format!("entries {from}–{to}") };
    from <= to && (text.replace(',', "").contains(&range) || (from..=to).all(holds))
}

/// Whether `holds` stays true of a server for a second, or until a schedule acts.
fn stays(run: &Run, id: ServerId, holds: impl Fn(&Node) -> bool) -> bool {
    let mut copy = run.clone();
    while copy.world().now_us() < run.world().now_us() + 1_000_000 && copy.step().is_some() {
        if matches!(copy.events().back().unwrap().what, EventKind::Acted { .. }) {
            break;
        }
        if !holds(&copy.world().server(id).unwrap().node) {
            return false;
        }
    }
    true
}

/// A message, with its arguments as English text.
#[derive(Clone, Copy)]
struct Said<'a>(&'a LocalizedText);

impl Said<'_> {
    fn text(self, name: &str) -> String {
        self.0
            .args()
            .iter()
            .find(|it| it.0 == name)
            .unwrap_or_else(|| panic!("{name} in {:?}", self.0))
            .1
            .to_string()
    }

    fn servers(self, name: &str) -> ServerSet {
        servers_in(&self.text(name)).into_iter().collect()
    }

    fn server(self, name: &str) -> ServerId {
        servers_in(&self.text(name))[0]
    }

    fn number(self, name: &str) -> u64 {
        self.text(name).replace(',', "").parse().unwrap()
    }

    fn has(self, words: &str) -> bool {
        self.0.to_string().contains(words)
    }

    /// Returns the verdict on the first of these phrases that the message has, or `None` if it has none.
    fn reason(self, verdicts: &[(&str, bool)]) -> Option<bool> {
        verdicts.iter().find(|(words, _)| self.has(words)).map(|(_, holds)| *holds)
    }
}

/// A run just after the last event of a round, and the nodes as they were before that event.
pub struct Judge<'a> {
    pub run: &'a Run,
    pub round: &'a Round,
    pub before: &'a [Node],
}

impl Judge<'_> {
    /// Judges a message and the story's messages within it. Returns the name of one that is untrue.
    pub fn check(
        &self,
        message: &LocalizedText,
        judged: &mut BTreeSet<&'static str>,
    ) -> Result<(), &'static str> {
        let judges = [
            Self::election,
            Self::log,
            Self::client,
            Self::action,
            Self::condition,
            Self::outcome,
            Self::open_issue,
        ];
        let holds = judges.iter().find_map(|judge| judge(self, Said(message)));
        judged.insert(message.name());
        if !holds.unwrap_or_else(|| panic!("cannot judge {}: {message}", message.name())) {
            return Err(message.name());
        }
        message.args().iter().try_for_each(|(_, argument)| self.check_argument(argument, judged))
    }

    fn check_argument(
        &self,
        argument: &LocalizedTextArgument,
        judged: &mut BTreeSet<&'static str>,
    ) -> Result<(), &'static str> {
        match argument {
            LocalizedTextArgument::Said(inner) if inner.name().starts_with("story-") => {
                self.check(inner, judged)
            }
            LocalizedTextArgument::All(all) => all.iter().try_for_each(|it| self.check_argument(it, judged)),
            _ => Ok(()),
        }
    }

    fn server(&self, id: ServerId) -> &Server {
        self.run.world().server(id).unwrap()
    }

    fn node(&self, id: ServerId) -> &Node {
        &self.server(id).node
    }

    fn running(&self) -> impl Iterator<Item = &Server> {
        self.run.world().servers().iter().filter(|it| it.is_active())
    }

    fn reached(&self, id: ServerId) -> ServerSet {
        let cuts = self.run.world().network().cuts();
        let ids = self.running().map(|it| it.node.id());
        ids.filter(|other| !cuts[id.slot()].contains(*other) && !cuts[other.slot()].contains(id)).collect()
    }

    fn has_majority(&self, id: ServerId) -> bool {
        is_quorum(self.node(id).configuration(), self.reached(id))
    }

    fn actors(&self) -> ServerSet {
        self.round.events().iter().filter_map(|it| it.server).collect()
    }

    /// The node that has taken the last step, before and after it.
    fn step(&self) -> Option<(&Node, &Node)> {
        let id = self.round.last().server?;
        Some((self.before.get(id.slot())?, self.node(id)))
    }

    fn body(&self) -> Option<&MessageBody> {
        let EventKind::Delivered { content: PacketContent::Raft(message), .. } = &self.round.last().what
        else {
            return None;
        };
        Some(&message.body)
    }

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

    fn election(&self, said: Said) -> Option<bool> {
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
                self.run.world().options().check_quorum && before.is_leader() && !now.is_leader()
            }
            "story-still-heard" => {
                let listeners = self.running().map(|it| it.node.id()).collect::<ServerSet>();
                is_quorum(
                    now.configuration(),
                    listeners.minus(self.run.world().network().cuts()[now.id().slot()]),
                )
            }
            "story-knew-no-leader" => before.leader().is_none() && self.heard_nothing(before),
            "story-no-majority" => {
                matches!(before.role(), Role::Candidate { .. } | Role::PreCandidate { .. })
            }
            "event-after-split-vote" => self.stays_undecided(Term(said.number("term"))),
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
            ("not come in time", leads && loss.is_none()),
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
            ("too old", said.number("term") < least_term),
            ("still have a leader", withholds && before.leader().is_some()),
            ("may still be active", withholds),
        ])
    }

    fn stays_undecided(&self, term: Term) -> bool {
        self.run.checker().leader_of(term).is_none()
            && self
                .run
                .world()
                .ids()
                .all(|id| stays(self.run, id, |later| later.term() != term || !later.is_leader()))
    }

    fn log(&self, said: Said) -> Option<bool> {
        let (before, now) = self.step()?;
        let from = first_change(before, now);
        let last = now.log().last_index().0;
        let old_last = before.log().last_index();
        let stores = |name| names(&said.text(name), now, from, last);
        let mut committed = before.commit().0 + 1..=now.commit().0;
        let was_committed =
            |index| self.run.checker().committed_at(index).map(|it| it.0) == before.log().term_at(index);
        Some(match said.0.name() {
            "story-stores" => from > old_last.0 && stores("entries"),
            "story-writes-slowly" => stores("entries") && !self.server(now.id()).waiting.is_empty(),
            "story-catches-up" => self.run.checker().committed().0 >= from && stores("entries"),
            "story-replaces" => names(&said.text("old"), before, from, old_last.0) && stores("new"),
            "story-older" => before.log().term_at(Index(from)) != now.log().term_at(Index(from)),
            "story-never-committed" => !was_committed(Index(from)),
            "story-learns" | "story-also-learns" | "event-commits-somehow" => {
                names(&said.text("entries"), now, *committed.start(), *committed.end())
            }
            "story-includes" => committed.any(|index| names(&said.text("entry"), now, index, index)),
            "story-commits-older" => now.log().term_at(now.commit()) == Some(Term(said.number("term"))),
            "story-counted" => is_quorum(before.configuration(), said.servers("on")),
            "story-configuration" => {
                said.servers("members") == now.configuration().members()
                    && said.has("both") == now.configuration().is_joint()
            }
            "story-resends" => {
                matches!(self.run.event(self.round.last().causes[0]?)?.what, EventKind::Fired { .. })
            }
            "story-moves-on" => {
                names(&said.text("entry"), now, last, last)
                    && said.servers("ready").minus(now.configuration().voters).is_empty()
            }
            "story-installs" | "story-compacts" => now.log().first_index().0 == said.number("upto") + 1,
            "story-installs-why" => matches!(self.body()?, MessageBody::InstallSnapshot { .. }),
            "story-snapshot-holds" => before.log().first_index() < now.log().first_index(),
            "story-snapshot-erases" => {
                names(&said.text("old"), before, old_last.0, old_last.0) && !was_committed(old_last)
            }
            // The message around each of these has shown that it stands for an entry of its kind.
            "story-no-op" => said.has("no-op"),
            "story-change" | "story-members" => self.configuration(said)?,
            _ => return None,
        })
    }

    /// Whether some server has made this change of its configuration.
    fn configuration(&self, said: Said) -> Option<bool> {
        let changes = self.run.events().iter().filter_map(|it| it.change.as_ref());
        let mut changes = changes
            .map(|it| (it.before.configuration, it.after.configuration))
            .filter(|(old, new)| old != new);
        if said.0.name() == "story-members" {
            return Some(changes.any(|(_, new)| {
                new.members() == said.servers("members") && new.is_joint() == said.has("joint")
            }));
        }
        let id = said.server("servers");
        changes.try_fold(false, |is_found, (old, new)| {
            let fits = said.reason(&[
                ("as non-voting", !old.members().contains(id) && new.learners.contains(id)),
                ("addition", !old.members().contains(id) && new.voters.contains(id)),
                ("promotion", old.learners.contains(id) && new.voters.contains(id)),
                ("demotion", old.voters.contains(id) && new.learners.contains(id)),
                ("removal", old.members().contains(id) && !new.members().contains(id)),
            ])?;
            Some(is_found || fits)
        })
    }

    fn client(&self, said: Said) -> Option<bool> {
        let event = self.round.last();
        let result = || self.run.events().iter().rfind(|it| it.finished.is_some()).unwrap();
        let outcome = || &result().finished.as_ref().unwrap().outcome;
        Some(match said.0.name() {
            "story-reads" => match outcome() {
                RequestOutcome::Done(KvOutput::Value(Some(value))) => {
                    said.has(&String::from_iter(value.chars().take(20)))
                }
                _ => said.has("no value"),
            },
            "story-absent" => *outcome() == RequestOutcome::Done(KvOutput::Value(None)),
            "story-reads-stale" => {
                // The cause of the answer's arrival is the step in which the server gave it.
                let answered = self.run.event(result().causes[0]?)?;
                answered.change.as_ref()?.after.applied < self.run.checker().committed()
                    || !self.run.violations().is_empty()
            }
            "story-gets" => matches!(outcome(), RequestOutcome::Done(output)
                if *output == KvOutput::Value(None) || said.has(&String::from_iter(output.to_string().chars().take(20)))),
            "story-no-value" | "story-no-value-why" => !matches!(outcome(), RequestOutcome::Done(_)),
            "story-unknown" | "story-unknown-why" => *outcome() == RequestOutcome::Unknown,
            "story-failed" | "story-erased" | "story-erased-why" => *outcome() == RequestOutcome::Failed,
            "story-crosses" => {
                let sent = self.run.events().iter().rev().flat_map(|it| it.sent.iter());
                let mut sent = sent.filter(|it| it.from == event.sent[0].from);
                let [to, from] = [(); 2].map(|()| sent.next().unwrap().to);
                to == Endpoint::Server(said.server("to")) && self.run.world().network().is_cut(from, to)
            }
            "story-no-side" => matches!(event.sent[0].from, Endpoint::Client(id) if !id.is_local()),
            "story-reads-memory" | "story-may-be-stale" => {
                matches!(
                    event.what,
                    EventKind::Delivered {
                        content: PacketContent::Request { mode: ReadMode::Local, .. },
                        ..
                    }
                )
            }
            "story-read-confirmed" => event.guards.iter().any(|it| it.rule == Rule::ReadConfirmed && it.held),
            "story-opens-session" | "story-sends-next" => self.run.world().network().packets().any(|it| {
                it.name == event.sent[0]
                    && matches!(it.content, PacketContent::Request { op: Op::Register { .. }, .. })
            }),
            _ => return None,
        })
    }

    fn action(&self, said: Said) -> Option<bool> {
        let EventKind::Acted { action, .. } = &self.round.last().what else { return None };
        let sites = wavetank::sim::sites::SiteLayout::from_world(self.run.world());
        Some(match (said.0.name(), action) {
            ("story-drops", Action::Drop { .. }) | ("story-links", Action::SetLink { .. }) => {
                said.number("count") == self.round.events().len() as u64
            }
            ("story-sites", _) => said.number("count") == sites?.groups().len() as u64,
            ("story-disk-speed", Action::SetDisk { server, fsync, .. }) => {
                said.server("server") == *server && said.has(&wavetank::explain::duration((*fsync)?.max_us))
            }
            _ => (*said.0 == sites?.describe_round_trips()).then_some(true)?,
        })
    }

    fn condition(&self, said: Said) -> Option<bool> {
        let (_, now) = self.step()?;
        let never_commits = |leader: &Node, index| {
            leader.is_leader()
                && stays(self.run, leader.id(), |later| {
                    later.term() != leader.term() || later.commit().0 < index
                })
        };
        Some(match said.0.name() {
            "situation-stuck" | "situation-cannot-hear" => {
                let last = now.log().last_index().0;
                let stuck = (now.commit().0 + 1..=last)
                    .rev()
                    .find(|index| names(&said.text("what"), now, *index, *index));
                (stuck.is_some() || said.has("new writes"))
                    && !self.has_majority(now.id())
                    && never_commits(now, stuck.unwrap_or(last + 1))
            }
            "story-cannot-win" => {
                !self.has_majority(now.id())
                    && stays(self.run, now.id(), |later| later.term() != now.term() || !later.is_leader())
            }
            "situation-needs" => said.number("enough") == u64::from(now.configuration().voters.len() / 2 + 1),
            "situation-replaced" => {
                self.node(said.server("new")).is_leader() && now.term().0 < said.number("term")
            }
            "situation-leaders" => {
                said.servers("leaders") == self.run.world().leaders().iter().map(|it| it.node.id()).collect()
            }
            "situation-leaders-allowed" => {
                let old = self.node(said.server("old"));
                old.term().0 < said.number("term") && never_commits(old, old.log().last_index().0 + 1)
            }
            "situation-split" => self.stays_undecided(Term(said.number("term"))),
            "situation-next-election" => self.run.checker().leader_of(now.term()).is_none(),
            _ => return None,
        })
    }

    fn leader(&self) -> Option<&Node> {
        self.running().map(|it| &it.node).filter(|it| it.is_leader()).max_by_key(|it| it.term())
    }

    fn outcome(&self, said: Said) -> Option<bool> {
        let committed = self.run.checker().committed();
        let all_run = self.running().count() == self.run.world().servers().len();
        let agree = || !super::endings::is_uneven(self.run) && said.has("running") != all_run;
        let commands = || {
            (1..=committed.0).filter_map(|index| {
                match self.run.checker().entry_committed_at(Index(index))?.0.payload {
                    Payload::Command(bytes) => KvCommand::decode(&bytes),
                    _ => None,
                }
            })
        };
        let duplicates =
            || commands().map(|one| (commands().filter(|other| *other == one).count() as u64, one));
        Some(match said.0.name() {
            "story-applied" => agree() && self.names_any(said, self.leader()?, 1, committed.0),
            "story-repaired" => agree(),
            "story-gone" => self.run.events().iter().filter_map(|it| it.change.as_ref()).any(|it| {
                let (index, term) = (it.before.last_index, it.before.last_term);
                it.log_from.is_some_and(|from| from <= index)
                    && self.running().all(|it| it.node.log().term_at(index) != Some(term))
            }),
            "story-lasts" => self.leader()?.commit() == self.leader()?.log().last_index(),
            "story-misses-entry" => said
                .servers("servers")
                .iter()
                .all(|id| !self.server(id).is_active() && self.node(id).log().last_index() < committed),
            "story-new-members" => said.servers("members") == self.leader()?.configuration().members(),
            "story-leads" | "story-leads-without" => {
                let leader = self.node(said.server("leader"));
                let absent = leader.configuration().members().minus(self.reached(leader.id()));
                let is_named =
                    if said.has("without") { said.servers("absent") == absent } else { absent.is_empty() };
                leader.is_leader()
                    && leader.term().0 == said.number("term")
                    && self.has_majority(leader.id())
                    && is_named
            }
            "story-heartbeats" => self.leader()?.configuration().members().len() > 1,
            "story-can-commit" => {
                self.has_majority(self.leader()?.id()) && self.leader()?.log().last_index() >= committed
            }
            "story-duplicate" => duplicates().any(|(copies, it)| {
                copies == said.number("copies")
                    && said.has(&it.op.as_typed())
                    && it.session == said.has("skipped")
            }),
            "story-duplicate-why" => {
                duplicates().any(|(copies, it)| copies > 1 && it.session == said.has("remembers"))
            }
            _ => return None,
        })
    }

    fn names_any(&self, said: Said, node: &Node, from: u64, to: u64) -> bool {
        (from..=to).any(|index| names(&said.text("entry"), node, index, index))
    }

    /// Whether `holds` comes true of the leader once the links work, if the leader gets a write and keeps its term.
    fn after_write(&self, leader: &Node, holds: impl Fn(&Run) -> bool) -> bool {
        let mut run = self.run.clone();
        let client = Some(ClientId::local_to(leader.id()));
        for action in [
            Action::Calm,
            Action::Submit { op: Op::put("next", "1"), to: None, mode: None, client },
            Action::Heal,
        ] {
            let _ = run.act(action);
        }
        run.run_until(run.world().now_us() + 5_000_000);
        let later = &run.world().server(leader.id()).unwrap().node;
        later.term() != leader.term() || later.commit() <= leader.log().last_index() || holds(&run)
    }

    fn open_issue(&self, said: Said) -> Option<bool> {
        let committed = self.run.checker().committed();
        let leader = || self.node(said.server("leader"));
        let last = |node: &Node| node.log().last_index().0;
        let ends_in_entry =
            |node: &Node| self.names_any(said, node, last(node), last(node)) && node.commit().0 < last(node);
        let all =
            |holds: &dyn Fn(&Node) -> bool| said.servers("servers").iter().all(|id| holds(self.node(id)));
        Some(match said.0.name() {
            "story-no-leader" | "story-needs-election" => {
                self.leader().is_none_or(|it| last(it) < committed.0)
            }
            "story-stranded" => {
                leader().is_leader() && ends_in_entry(leader()) && !self.has_majority(leader().id())
            }
            "story-needs-majority" => {
                self.run.world().leaders().iter().any(|it| !self.has_majority(it.node.id()))
            }
            "story-unapplied" => {
                let is_forgotten =
                    self.run.world().servers().iter().all(|it| it.summary().applied < committed);
                self.names_any(said, leader(), leader().commit().0 + 1, committed.0)
                    && (is_forgotten || !said.has("no server"))
            }
            "story-old-term" => ends_in_entry(leader()) && leader().log().last_term() < leader().term(),
            "story-needs-commit" | "story-needs-own-term" => self.after_write(leader(), |run| {
                run.checker()
                    .committed_at(leader().log().last_index())
                    .is_some_and(|it| it.0 == leader().log().last_term())
            }),
            "story-cut-off" => all(&|it| {
                !self.reached(leader().id()).contains(it.id())
                    && self.names_any(said, leader(), it.commit().0 + 1, leader().commit().0)
            }),
            "story-needs-links" => self.run.world().network().any_cut(),
            "story-needs-repair" => self.running().map(|it| &it.node).any(|it| {
                let winner = self.run.checker().committed_at(it.log().last_index());
                ends_in_entry(it) && winner.is_some_and(|winner| winner.0 != it.log().last_term())
            }),
            "story-surplus" => all(&|it| ends_in_entry(it) && last(it) > last(leader()).max(committed.0)),
            "story-needs-overwrite" => self.after_write(leader(), |run| {
                let members =
                    self.running().filter(|it| leader().configuration().members().contains(it.node.id()));
                let mut longer = members.filter(|it| last(&it.node) > last(leader()));
                longer.all(|it| {
                    run.world().server(it.node.id()).unwrap().node.log().last_term() == leader().term()
                })
            }),
            "story-outside" => {
                said.servers("servers").and(self.leader()?.configuration().members()).is_empty()
            }
            "story-delayed" => all(&|it| last(it) <= last(leader()) && it.commit().0 < last(leader())),
            "story-needs-time" => leader().is_leader(),
            _ => return None,
        })
    }
}

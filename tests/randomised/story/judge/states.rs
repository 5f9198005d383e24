//! Judges what is said of the whole cluster: conditions and endings.

use super::*;

impl Judge<'_> {
    pub(super) fn condition(&self, said: Said) -> Option<bool> {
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
            "situation-all-lost" => self.is_all_lost(),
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
            "situation-split" => self.is_split(Term(said.number("term"))),
            "situation-next-election" => self.run.checker().leader_of(now.term()).is_none(),
            _ => return None,
        })
    }

    fn leader(&self) -> Option<&Node> {
        self.running().map(|it| &it.node).filter(|it| it.is_leader()).max_by_key(|it| it.term())
    }

    pub(super) fn outcome(&self, said: Said) -> Option<bool> {
        let committed = self.run.checker().committed();
        let all_run = self.running().count() == self.run.world().servers().len();
        let agree = || !super::super::endings::is_uneven(self.run) && said.has("running") != all_run;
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
            "story-applied" => {
                let members = self.leader()?.configuration().members();
                let mut running = self.running().filter(|it| members.contains(it.node.id()));
                let have_applied =
                    if said.has("member") { running.all(|it| it.applied == committed) } else { agree() };
                have_applied && self.names_any(said, self.leader()?, 1, committed.0)
            }
            "story-repaired" => agree(),
            "story-gone" => self.run.events().iter().filter_map(|it| it.change.as_ref()).any(|it| {
                let (index, term) = (it.before.last_index, it.before.last_term);
                it.log_from.is_some_and(|from| from <= index)
                    && self.running().all(|it| it.node.log().term_at(index) != Some(term))
            }),
            "story-lasts" => self.leader()?.commit() == self.leader()?.log().last_index(),
            "story-misses-entry" => said.servers("servers").iter().all(|id| {
                !self.server(id).is_active()
                    && !self.server(id).retired
                    && self.node(id).log().last_index() < committed
            }),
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
        let ids = || self.run.world().ids();
        for (from, to) in ids().flat_map(|from| ids().map(move |to| (from, to))) {
            if loses_all(self.run, from, to) {
                let _ = run.act(Action::SetLink { from: Some(from), to: Some(to), link: Default::default() });
            }
        }
        for action in [
            Action::Calm,
            Action::Manual { on: false },
            Action::Submit { op: Op::put("next", "1"), to: None, mode: None, client },
            Action::Heal,
        ] {
            let _ = run.act(action);
        }
        run.run_until(run.world().now_us() + 5_000_000);
        let later = &run.world().server(leader.id()).unwrap().node;
        later.term() != leader.term() || later.commit() <= leader.log().last_index() || holds(&run)
    }

    pub(super) fn open_issue(&self, said: Said) -> Option<bool> {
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
            "story-needs-links" => {
                let ids = || self.run.world().ids();
                ids().any(|from| ids().any(|to| !self.is_open(from, to)))
            }
            "story-unsaved" => {
                let leader = leader();
                let rest = self.reached(leader.id()).minus(said.servers("servers"));
                leader.is_leader()
                    && self.has_majority(leader.id())
                    && !is_quorum(leader.configuration(), rest)
                    && all(&|it| it.durable_index() <= leader.commit() && last(it) > leader.commit().0)
            }
            "story-needs-disks" => self.running().any(|it| !it.disk.queue.is_empty()),
            "story-needs-repair" => {
                let it = self.node(said.server("server"));
                let winner = self.run.checker().committed_at(it.log().last_index());
                ends_in_entry(it) && winner.is_some_and(|winner| winner.0 != it.log().last_term())
            }
            "story-twin" => (1..=committed.0).map(Index).any(|index| {
                let Some((entry, _)) = self.run.checker().entry_committed_at(index) else { return false };
                let Payload::Command(bytes) = &entry.payload else { return false };
                (index.0, entry.term.0) != (said.number("index"), said.number("term"))
                    && match KvCommand::decode(bytes).unwrap().op {
                        Op::Register { .. } => said.has("session"),
                        op => said.has(&String::from_iter(op.as_typed().chars().take(20))),
                    }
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
            "story-differs" if said.has("not committed or applied") => {
                self.server(leader().id()).applied.0 < last(leader())
            }
            "story-differs" => all(&|it| {
                (last(it), it.log().last_term()) != (last(leader()), leader().log().last_term())
                    || self.server(it.id()).applied < committed
            }),
            "story-needs-time" => leader().is_leader(),
            _ => return None,
        })
    }
}

//! Judges what is said of entries, snapshots and configurations.

use super::*;

impl Judge<'_> {
    pub(super) fn log(&self, said: Said) -> Option<bool> {
        // The message around each of these has shown that it stands for an entry of its kind.
        match said.0.name() {
            "story-no-op" => return Some(said.has("no-op")),
            "story-change" | "story-members" => return self.configuration(said),
            _ => {}
        }

        let (before, now) = self.step()?;
        let from = first_change(before, now);
        let last = now.log().last_index().0;
        let old_last = before.log().last_index();
        let stores = |name| names(&said.text(name), now, from, last);
        let mut committed = before.commit().0 + 1..=now.commit().0;
        let was_committed =
            |index| self.run.checker().committed_at(index).map(|it| it.0) == before.log().term_at(index);
        Some(match said.0.name() {
            "story-adds" => from > old_last.0 && stores("entries"),
            "story-stores" => {
                // While time is stopped, the write is the next event.
                let mut run = self.run.clone();
                run.run_until(run.world().now_us());
                let is_on_disk = |id| run.world().server(id).unwrap().node.durable_index().0 >= last;
                from > old_last.0 && stores("entries") && is_on_disk(now.id())
            }
            "story-waits-for-disk" => said
                .servers("servers")
                .iter()
                .all(|id| self.round.events().iter().any(|it| it.server == Some(id) && it.waiting > 0)),
            "deed-appended" => now.is_leader() && said.number("index") == last && stores("command"),
            "story-writes-slowly" => stores("entries") && !self.server(now.id()).waiting.is_empty(),
            "story-catches-up" => self.run.checker().committed().0 >= from && stores("entries"),
            "story-replaces" => {
                let differs = before.log().term_at(Index(from)) != now.log().term_at(Index(from));
                names(&said.text("old"), before, from, old_last.0)
                    && stores("new")
                    && (differs || !said.has("the old"))
            }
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
                self.server(said.server("leader")).up
                    && matches!(self.run.event(self.round.last().causes[0]?)?.what, EventKind::Fired { .. })
            }
            "story-moves-on" => {
                names(&said.text("entry"), now, last, last)
                    && said.servers("ready").minus(now.configuration().voters).is_empty()
            }
            "story-installs" | "story-compacts" => now.log().first_index().0 == said.number("upto") + 1,
            "story-snapshot-replaces-log" => {
                let end = now.log().last_index();
                now.log().base_index() == end
                    && before.log().term_at(end).is_some_and(|term| term != now.log().last_term())
            }
            "story-installs-why" => matches!(self.body()?, MessageBody::InstallSnapshot { .. }),
            "story-snapshot-holds" => before.log().first_index() < now.log().first_index(),
            "story-snapshot-erases" => {
                names(&said.text("old"), before, old_last.0, old_last.0) && !was_committed(old_last)
            }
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
}

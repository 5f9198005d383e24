//! Chooses the caption's text from the state and the recent events of the run.

use super::RunStore;
use crate::explain::{EventDescriptionContext, HeadlineLookupResult, headline, sentence, situation};
use crate::i18n::say;
use crate::raft::ServerId;
use crate::sim::sites::SiteLayout;
use crate::sim::{Action, EventId, EventKind, Server, World};
use crate::timeline::Run;
use crate::why_questions::RunHeadline;
use crate::why_questions::move_headline::{find_most_important, last_decision};
use std::rc::Rc;

/// Caches the caption, so that each event is described only once.
#[derive(Default)]
pub struct CaptionCache {
    generation: u64,
    /// In a lesson, the first event after its set-up.
    since: Option<u64>,
    /// The first event that has not been examined yet.
    next: u64,
    /// The caption for the latest significant event.
    key_event: Option<Rc<RunHeadline>>,
    /// The caption that was returned last.
    shown: Option<Rc<RunHeadline>>,
}

impl CaptionCache {
    /// If `since` is given, ignores all earlier events and all actions.
    pub fn begin_at(&mut self, since: Option<u64>) {
        if self.since != since {
            *self = CaptionCache { since, generation: u64::MAX, ..CaptionCache::default() };
        }
    }

    /// Returns the current caption: a violation, else a notable state of the cluster, else the latest
    /// significant event. After a learner's move in a lesson, that is the move's most important event.
    pub fn update(&mut self, run_store: &RunStore) -> Option<Rc<RunHeadline>> {
        let key_event = self.latest_key_event(run_store);
        let violated = run_store.shown_violation().map(|it| RunHeadline::of_violation(&it));
        let is_at_rest = !run_store.is_playing() && !run_store.is_animating();
        let move_start = if run_store.walkthrough().is_some() { self.since } else { run_store.move_start() };
        let start = self.since.zip(move_start).map(|(since, moved)| since.max(moved)).filter(|_| is_at_rest);

        self.shown = run_store.with_shown(|run| {
            let key_event =
                start.and_then(|start| find_most_important(run, start)).map(Rc::new).or(key_event);
            if self.since.is_some_and(|since| run.world().events() <= since) {
                return None;
            }

            let problem = violated.or_else(|| Some(RunHeadline::of_situation(run, situation(run.world())?)));
            let mut status = problem.map(Rc::new).or(key_event)?;
            if let Some(server) = slow_disk(run.world()).filter(|_| run.violations().is_empty()) {
                Rc::make_mut(&mut status).detail = say!("panel-caption-disk", server).into();
            }
            if self.since.is_none()
                && run.violations().is_empty()
                && let Some(server) = find_missed_leader(run.world())
            {
                Rc::make_mut(&mut status).detail = say!("panel-caption-missed-leader", server).into();
            }
            Some(status)
        });
        self.shown.clone()
    }

    /// Returns the caption for the latest significant event.
    fn latest_key_event(&mut self, run_store: &RunStore) -> Option<Rc<RunHeadline>> {
        run_store.with_shown(|run| {
            let happened = run.events().back().map_or(0, |event| event.id.0 + 1);
            if self.generation != run_store.generation() || happened < self.next {
                *self = CaptionCache {
                    generation: run_store.generation(),
                    since: self.since,
                    ..CaptionCache::default()
                };
            }

            let from = self.next.max(self.since.unwrap_or(0));
            match headline(run, EventId(from)) {
                // In manual mode the learner delivers each message, so describe even routine ones.
                HeadlineLookupResult::NoNews
                    if self.since.is_some() && run.world().is_manual() && happened > from =>
                {
                    self.key_event = last_decision(run, from).map(Rc::new).or(self.key_event.take());
                }
                HeadlineLookupResult::Found(sentence) if sentence.acted && self.since.is_some() => {
                    self.key_event = last_decision(run, from).map(Rc::new).filter(|_| run.world().is_manual())
                }
                HeadlineLookupResult::Found(sentence) if sentence.acted && run.world().is_manual() => {
                    let decision = last_decision(run, sentence.about.event.0).map(Rc::new);
                    self.key_event =
                        decision.or_else(|| Some(Rc::new(RunHeadline::of_event(run, &sentence))));
                }
                HeadlineLookupResult::Found(sentence) => {
                    let caption = describe_site_links(run, sentence.about.event)
                        .unwrap_or_else(|| RunHeadline::of_event(run, &sentence));
                    self.key_event = Some(Rc::new(caption));
                }
                HeadlineLookupResult::NoNews => {}
                // The old sentence may no longer be true.
                HeadlineLookupResult::Unknown => self.key_event = None,
            }

            self.next = happened;
            self.key_event.clone()
        })
    }

    /// Returns the previous caption without updating it, unless the run has been replaced.
    pub fn previous_caption(&mut self, run_store: &RunStore) -> Option<Rc<RunHeadline>> {
        if self.generation == run_store.generation() { self.shown.clone() } else { self.update(run_store) }
    }
}

/// If `last` ends a series of changes to the links of sites, describes their cause: new sites, or the action before.
fn describe_site_links(run: &Run, last: EventId) -> Option<RunHeadline> {
    let sites = SiteLayout::from_world(run.world())?;
    let earlier = (0..=last.0).rev().map_while(|id| match &run.event(EventId(id))?.what {
        EventKind::Acted { action, refused: None } => Some(action),
        _ => None,
    });
    let links =
        earlier.clone().take_while(|action| matches!(action, Action::SetLink { from: Some(_), .. })).count();

    if links < 2 {
        return None;
    }

    let before = EventId(last.0.saturating_sub(links as u64));
    let is_cause = match earlier.clone().nth(links) {
        Some(Action::SetOptions { options }) => run.event(before)?.old_options.as_ref()?.link != options.link,
        other => matches!(other, Some(Action::Boot { .. } | Action::Wipe { .. })),
    };
    if is_cause {
        return describe_event(run, before);
    }

    let mut caption = describe_event(run, last)?;
    caption.text = say!("panel-caption-sites", count = sites.groups().len()).into();
    caption.detail = format!("{}{}", sites.describe_round_trips(), say!("full-stop"));
    Some(caption)
}

/// Returns the new leader while the client waits in a cut-off site, whose servers send it back to their old one.
fn find_missed_leader(world: &World) -> Option<ServerId> {
    let [new, old, ..] = world.leaders()[..] else { return None };
    let sites = SiteLayout::from_world(world)?;
    let client = world.clients().first().filter(|client| client.call.is_some())?;
    let is_apart = world.network().cuts()[new.node.id().slot()].contains(client.target);
    (is_apart && sites.site_of(client.target) == sites.site_of(old.node.id())).then(|| new.node.id())
}

fn describe_event(run: &Run, id: EventId) -> Option<RunHeadline> {
    Some(RunHeadline::of_event(run, &sentence(run.event(id)?, EventDescriptionContext::of(run))))
}

/// While there is no leader, a server whose write is slow enough to make elections time out. An election needs two writes in a row (D3.8).
fn slow_disk(world: &World) -> Option<ServerId> {
    let mut running = world.servers().iter().filter(|server| server.up);
    if world.is_manual() || running.clone().any(|server| server.node.is_leader()) {
        return None;
    }

    let write_us = |server: &Server| {
        server.disk.queue.front().map_or(0, |write| write.done_us.saturating_sub(write.from_us))
    };
    let slow = |server: &&Server| {
        !server.waiting.is_empty() && write_us(server) >= world.options().election.min_us / 2
    };
    running.find(slow).map(|server| server.node.id())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::learn::lesson::parse;

    #[test]
    fn an_overwrite_is_described_rather_than_the_replies_after_it() {
        let start =
            "S1:L3 13 c1 / S2:F3 13 c1 / S3:F3 12 c1\nmanual\nexchange S1 S3\nexchange S1 S3\nexchange S1 S2";
        let lesson = parse(&format!("# A\nminutes: 1\n\nA.\n\n```start\n{start}\n```\n")).unwrap();
        let status = find_most_important(&lesson.opening(0).unwrap(), 0).unwrap();
        assert!(status.text.starts_with("S3 ") && status.detail.contains("never committed"), "{status:?}");
    }
}

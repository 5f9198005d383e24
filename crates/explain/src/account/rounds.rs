//! Gathers a run's events into rounds, and keeps up as the run goes on.

use super::cluster::Cluster;
use super::deed::Deed;
use super::hindrance::gives_up;
use super::round::{Round, Topic};
use super::selection::Selector;
use super::soundness::was_sound_before;
use std::collections::VecDeque;
use std::sync::Arc;
use wavetank_sim::{Action, Event, EventId, EventKind};
use wavetank_timeline::Run;

/// The rounds of a stretch of a run.
#[derive(Clone, Debug, Default)]
pub struct Account {
    /// The events that were read. Sentences see no others, so they do not depend on how long the run's trace is.
    pub trace: VecDeque<Arc<Event>>,
    /// In the order of their last events.
    pub rounds: Vec<Round>,
    pub(super) selector: Selector,
}

impl Account {
    /// Reads a run's whole trace.
    pub fn of(run: &Run) -> Account {
        let mut account = Account::before(run, 0);
        for event in run.events() {
            account.read(event, run);
        }
        account
    }

    /// Returns an empty account that is ready to read the run's trace from this position on.
    pub fn before(run: &Run, position: usize) -> Account {
        let cluster = Cluster::before(run.events().range(position..).map(AsRef::as_ref), run.world());
        let is_sound = run.events().get(position).is_some_and(|event| was_sound_before(run, event));
        Account { selector: Selector::new(cluster, is_sound), ..Account::default() }
    }

    /// Takes the next event. Returns whether it is part of a round, which is then the last.
    pub fn read(&mut self, event: &Arc<Event>, run: &Run) -> bool {
        let news = self.selector.select(event, &self.trace, run);
        self.trace.push_back(Arc::clone(event));
        let Some((topic, is_routine)) = news else { return false };

        let mut round = match self.find_round(event, topic) {
            Some(place) => self.rounds.remove(place),
            None => {
                let cluster =
                    (topic.is_state() || gives_up(event)).then(|| Arc::new(self.selector.cluster.clone()));
                Round {
                    events: Vec::new(),
                    topic,
                    is_routine,
                    is_sound: true,
                    is_in_move: self.selector.is_move,
                    cluster,
                }
            }
        };
        round.events.push(Arc::clone(event));
        round.is_routine &= is_routine;
        round.is_sound &= self.selector.is_sound;
        self.rounds.push(round);
        true
    }

    /// Returns the place of the earlier round that an event belongs to.
    fn find_round(&self, event: &Event, topic: Topic) -> Option<usize> {
        let mut rounds = self.rounds.iter().enumerate().rev();
        if matches!(topic, Topic::Link | Topic::Drop) {
            let (place, round) = rounds.next()?;
            let is_alike = round.topic == topic || topic == Topic::Link && sets_links(round.last());
            return (is_alike && round.last().at_us == event.at_us).then_some(place);
        }
        if !topic.is_shared() {
            return None;
        }

        // A round that grows moves to the end, so it must not pass what it may have caused, such as a commit.
        let sent_us = self.find_sending_us(event)?;
        let mut concurrent = rounds.take_while(|(_, round)| {
            round.last().at_us >= sent_us
                && (round.topic.is_shared() || round.topic == Topic::Deed(Deed::Finishes))
        });
        let (place, _) = concurrent.find(|(_, round)| round.topic.is_told_with(topic))?;
        Some(place)
    }

    /// Returns when the message or action behind an event set out.
    fn find_sending_us(&self, event: &Event) -> Option<u64> {
        match event.what {
            EventKind::Delivered { message, .. } => Some(message.sent_us),
            EventKind::Synced { .. } => {
                let position = event.causes[0]?.0.checked_sub(self.trace.front()?.id.0)?;
                self.find_sending_us(self.trace.get(position as usize).filter(|cause| cause.id < event.id)?)
            }
            _ => Some(event.at_us),
        }
    }

    /// Drops all but the latest `kept` events, and the rounds that have ended before those.
    pub fn forget(&mut self, kept: usize) {
        self.trace.drain(..self.trace.len().saturating_sub(kept));
        let first = self.trace.front().map(|event| event.id);
        self.rounds.retain(|round| Some(round.last().id) >= first);
    }

    /// Whether the events that were read go back to the start of the run.
    pub fn is_whole(&self) -> bool {
        self.trace.front().is_none_or(|event| event.id == EventId(0))
    }

    /// Whether the run is sound, and only routine is to be expected until the next action.
    pub fn is_at_rest(&self) -> bool {
        let Selector { is_sound, scene, cluster, .. } = &self.selector;
        *is_sound && self.trace.back().is_some_and(|event| scene.is_at_rest(event.at_us, cluster))
    }

    /// Whether the run is sound, and its scene ends unless there is more news.
    pub fn is_closing(&self) -> bool {
        let Selector { is_sound, scene, cluster, .. } = &self.selector;
        *is_sound && self.trace.back().is_some_and(|event| scene.is_closing(event.at_us, cluster))
    }
}

/// Whether an action sets a link, or makes the page set the links between sites anew.
fn sets_links(event: &Event) -> bool {
    let EventKind::Acted { action, refused: None } = &event.what else { return false };
    match action {
        Action::SetOptions { options } => {
            event.old_options.as_ref().is_some_and(|old| old.link != options.link)
        }
        _ => matches!(
            action,
            Action::SetLink { from: Some(_), .. } | Action::Boot { .. } | Action::Wipe { .. }
        ),
    }
}

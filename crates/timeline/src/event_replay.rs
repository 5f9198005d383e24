//! Replays a recording, and streams its events to a listener such as an exporter.

use crate::{Recording, RecordingError, StoppableReplayObserver, UntracedReplayResult, digest_event, play};
use std::collections::VecDeque;
use std::sync::Arc;
use std::{fmt, io};
use wavetank_check::PropertyChecker;
use wavetank_raft::Guard;
use wavetank_sim::{Digest, Event, EventSink, StepFactsForChecker, World};

/// An event that has just been replayed, with its context.
#[derive(Clone, Copy, Debug)]
pub struct ReplayedEvent<'a> {
    /// The world right after the event.
    pub world: &'a World,
    /// The event.
    pub event: &'a Event,
    /// The checker of Raft's properties.
    pub checker: &'a PropertyChecker,
    /// Up to [`ReplayListener::remembers`] recent events, oldest first and including this one.
    pub trace: &'a VecDeque<Arc<Event>>,
}

/// Receives the events of a replay.
pub trait ReplayListener {
    /// How many recent events the listener needs as context.
    fn remembers(&self) -> usize;

    /// Called before the first event.
    ///
    /// # Errors
    /// An error stops the replay.
    fn begin(&mut self, recording: &Recording, world: &World) -> io::Result<()>;

    /// Called after each event.
    ///
    /// # Errors
    /// An error stops the replay.
    fn hear(&mut self, moment: ReplayedEvent) -> io::Result<()>;

    /// Called after the last event.
    ///
    /// # Errors
    /// If the listener cannot finish its output.
    fn end(&mut self, _: &World) -> io::Result<()> {
        Ok(())
    }
}

/// Passes one replay to two listeners.
impl<A: ReplayListener, B: ReplayListener> ReplayListener for (A, B) {
    fn remembers(&self) -> usize {
        self.0.remembers().max(self.1.remembers())
    }

    fn begin(&mut self, recording: &Recording, world: &World) -> io::Result<()> {
        self.0.begin(recording, world)?;
        self.1.begin(recording, world)
    }

    fn hear(&mut self, moment: ReplayedEvent) -> io::Result<()> {
        self.0.hear(moment)?;
        self.1.hear(moment)
    }

    fn end(&mut self, world: &World) -> io::Result<()> {
        self.0.end(world)?;
        self.1.end(world)
    }
}

/// A listener chosen at run time.
impl<L: ReplayListener + ?Sized> ReplayListener for Box<L> {
    fn remembers(&self) -> usize {
        (**self).remembers()
    }

    fn begin(&mut self, recording: &Recording, world: &World) -> io::Result<()> {
        (**self).begin(recording, world)
    }

    fn hear(&mut self, moment: ReplayedEvent) -> io::Result<()> {
        (**self).hear(moment)
    }

    fn end(&mut self, world: &World) -> io::Result<()> {
        (**self).end(world)
    }
}

/// An optional listener.
impl<L: ReplayListener> ReplayListener for Option<L> {
    fn remembers(&self) -> usize {
        self.as_ref().map_or(0, ReplayListener::remembers)
    }

    fn begin(&mut self, recording: &Recording, world: &World) -> io::Result<()> {
        self.as_mut().map_or(Ok(()), |listener| listener.begin(recording, world))
    }

    fn hear(&mut self, moment: ReplayedEvent) -> io::Result<()> {
        self.as_mut().map_or(Ok(()), |listener| listener.hear(moment))
    }

    fn end(&mut self, world: &World) -> io::Result<()> {
        self.as_mut().map_or(Ok(()), |listener| listener.end(world))
    }
}

/// Why a replay stopped before its end.
#[derive(Debug)]
pub enum EventReplayError {
    /// The recording is invalid.
    Recording(RecordingError),
    /// The listener returned an error.
    Listener(io::Error),
}

impl fmt::Display for EventReplayError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            EventReplayError::Recording(why) => why.fmt(f),
            EventReplayError::Listener(why) => why.fmt(f),
        }
    }
}

impl std::error::Error for EventReplayError {}

impl From<RecordingError> for EventReplayError {
    fn from(why: RecordingError) -> EventReplayError {
        EventReplayError::Recording(why)
    }
}

/// The final state of a replay.
#[derive(Clone, Debug)]
pub struct ReplayFinalState {
    /// The world at the end.
    pub world: World,
    /// The checker, with any violations that it found.
    pub checker: PropertyChecker,
    /// The digest of everything that happened.
    pub digest: Digest,
}

/// Replays a recording, and passes each event to `listener`.
///
/// # Errors
/// If the recording is invalid, or the listener fails.
pub fn replay_into(
    recording: &Recording,
    listener: &mut dyn ReplayListener,
) -> Result<ReplayFinalState, EventReplayError> {
    let played = play(recording, |world| CheckingEventForwarder {
        result: listener.begin(recording, world),
        listener,
        checker: PropertyChecker::new(world),
        digest: Digest::default(),
        trace: VecDeque::new(),
    });

    let UntracedReplayResult { world, watch, .. } = played?;
    let CheckingEventForwarder { listener, checker, digest, result: went, .. } = watch;
    went.and_then(|()| listener.end(&world)).map_err(EventReplayError::Listener)?;
    Ok(ReplayFinalState { world, checker, digest })
}

/// Checks and hashes each event, and forwards it to a listener.
struct CheckingEventForwarder<'a> {
    listener: &'a mut dyn ReplayListener,
    checker: PropertyChecker,
    digest: Digest,
    trace: VecDeque<Arc<Event>>,
    /// The listener's first error, if any.
    result: io::Result<()>,
}

impl EventSink for CheckingEventForwarder<'_> {
    fn watches(&self) -> bool {
        true
    }

    fn hear(
        &mut self,
        world: &World,
        step: &StepFactsForChecker,
        event: Option<Event>,
        guards: &mut Vec<Guard>,
    ) {
        self.checker.check_step(world, step);
        let Some(mut event) = event.map(Arc::new) else { return };
        digest_event(&mut self.digest, &event);
        if let Some(event) = Arc::get_mut(&mut event) {
            event.guards = guards[..].into();
        }

        if self.result.is_err() {
            return;
        }

        let remembers = self.listener.remembers();
        if remembers > 0 {
            if self.trace.len() == remembers {
                self.trace.pop_front();
            }
            self.trace.push_back(Arc::clone(&event));
        }

        let moment = ReplayedEvent { world, event: &event, checker: &self.checker, trace: &self.trace };
        self.result = self.listener.hear(moment);
    }
}

impl StoppableReplayObserver for CheckingEventForwarder<'_> {
    fn has_seen_enough(&mut self) -> bool {
        self.result.is_err()
    }
}

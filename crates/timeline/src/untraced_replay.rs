//! Replays a recording for an observer, without the cost of the trace and digest of a [`Run`](super::Run).

use super::{EVENTS_MAX, Recording, RecordingError, RunTimestamp, StartState};
use wavetank_raft::Guard;
use wavetank_sim::{DynEventSink, EventSink, Setup, World};

/// The result of replaying a recording for an observer.
#[derive(Debug)]
pub struct UntracedReplayResult<W> {
    /// The world at the end.
    pub world: World,
    /// The observer.
    pub watch: W,
    /// The actual timestamps of the replayed actions. A recorded `k` may exceed the number of events at its
    /// time.
    pub moments: Vec<RunTimestamp>,
}

/// An event sink that can stop a replay early.
pub trait StoppableReplayObserver: EventSink {
    /// Whether to stop the replay. Called after every event and every action.
    fn has_seen_enough(&mut self) -> bool;
}

/// Replays a recording to its end, or until the observer stops it.
///
/// # Errors
/// If the recording is invalid.
pub fn play<W: StoppableReplayObserver>(
    recording: &Recording,
    watch: impl FnOnce(&World) -> W,
) -> Result<UntracedReplayResult<W>, RecordingError> {
    recording.check()?;
    let mut world = recording.start.world(&recording.setup)?;
    let mut watch = watch(&world);
    let moments = play_to(recording, &mut world, &mut watch)?;
    Ok(UntracedReplayResult { world, watch, moments })
}

/// Runs the replay, and returns the actual timestamps of its actions.
fn play_to(
    recording: &Recording,
    world: &mut World,
    watch: &mut dyn StoppableReplayObserver,
) -> Result<Vec<RunTimestamp>, RecordingError> {
    let (mut moments, mut guards) = (Vec::new(), Vec::new());
    for stamped in &recording.actions {
        go_to(stamped.when, world, watch, &mut guards)?;
        if watch.has_seen_enough() {
            return Ok(moments);
        }

        moments.push(moment(world));
        // Recordings include refused actions, so a refusal is not an error here.
        let _ = world.act(&stamped.action, &mut DynEventSink::of(watch, &mut guards));
    }

    go_to(recording.end, world, watch, &mut guards)?;
    Ok(moments)
}

fn go_to(
    moment: RunTimestamp,
    world: &mut World,
    watch: &mut dyn StoppableReplayObserver,
    guards: &mut Vec<Guard>,
) -> Result<(), RecordingError> {
    while !watch.has_seen_enough() {
        if world.events() > EVENTS_MAX {
            return Err(RecordingError::TooManyEvents(EVENTS_MAX));
        }
        if world.step_before(moment.at_us, moment.k, &mut DynEventSink::of(watch, guards)).is_none() {
            world.pass_to(moment.at_us);
            break;
        }
    }
    Ok(())
}

/// Returns the world's current moment as a timestamp.
#[must_use]
pub fn moment(world: &World) -> RunTimestamp {
    RunTimestamp { at_us: world.now_us(), k: world.at_instant() }
}

/// Whether an event is due before the given moment.
pub(super) fn happens_before(world: &mut World, RunTimestamp { at_us, k }: RunTimestamp) -> bool {
    let Some(next_us) = world.next_us() else { return false };
    let here = if next_us > world.now_us() { 0 } else { world.at_instant() };
    next_us < at_us || next_us == at_us && here < k
}

impl StartState {
    /// Builds the initial world of a run.
    ///
    /// # Errors
    /// If the setup or the starting state is invalid.
    pub fn world(&self, setup: &Setup) -> Result<World, RecordingError> {
        setup.check().map_err(RecordingError::Setup)?;
        match self {
            StartState::Empty => Ok(World::new(setup)),
            StartState::State(text) => World::from_shorthand(setup, text).map_err(RecordingError::Start),
            StartState::Guests(guests) => guests.world(setup).map_err(RecordingError::Start),
        }
    }
}

//! Reads from a run what its clients asked and saw.

use std::collections::BTreeMap;
use wavetank_base::collections::{sort, sort_by_key};
use wavetank_check::history::{HistoryOperation, OperationReturn};
use wavetank_check::{Property, Violation};
use wavetank_raft::Payload;
use wavetank_sim::kv::{KvCommand, Op};
use wavetank_sim::{
    Action, ClientId, Endpoint, Event, EventKind, FinishedRequest, RequestOutcome, SimOptions, World,
};
use wavetank_timeline::Run;

/// The most finished requests that are read from the trace.
const REQUESTS_MAX: usize = 400;
/// About this many requests are in view.
const RECENT: usize = 4;

/// What is known of a request besides its operation.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Request {
    /// When the client got its answer or gave up. `None` while it waits.
    pub end: Option<u64>,
    /// Whether it is known to have had no effect.
    pub has_failed: bool,
    /// Whether this is a second copy of a write, which the client sent after a timeout (§8).
    pub is_resent: bool,
    /// Whether the run's own checks have found the answer stale or wrong.
    pub is_reported: bool,
}

/// A run's latest requests in the order of their calls. Their times only count calls and answers, since in manual
/// mode all of them happen in one microsecond.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RunHistory {
    /// The requests as the linearizability checker sees them.
    pub operations: Vec<HistoryOperation>,
    /// Further facts about each operation, in the same order.
    pub requests: Vec<Request>,
    /// Whether these are all requests since the store was empty.
    pub is_whole: bool,
    /// No request is missing that ended after this time.
    pub known_from: u64,
}

/// A time in microseconds, and the place among the events of that time.
type Stamp = (u64, u64);

/// An event can end one request and begin the next.
fn stamp(event: &Event, is_call: bool) -> Stamp {
    (event.at_us, 2 * event.id.0 + 2 + u64::from(is_call))
}

struct Call<'a> {
    client: u8,
    op: &'a Op,
    start: Stamp,
    end: Option<(Stamp, &'a FinishedRequest)>,
    /// How many attempts have gone unanswered, if that is still known.
    timeouts: Option<u64>,
}

impl RunHistory {
    /// Reads the requests that a run still remembers. `begins_empty` says whether it began without writes.
    #[must_use]
    pub fn of_run(run: &Run, begins_empty: bool) -> RunHistory {
        let finished = run.events().iter().enumerate().rev().filter(|(_, event)| event.finished.is_some());
        let first = finished.map(|(place, _)| place + 1).nth(REQUESTS_MAX).unwrap_or(0);
        let mut calls = read_trace(run, first);
        let start = run.events().get(first).map_or((run.world().now_us(), 0), |event| stamp(event, false));
        let is_ordered = add_earlier(run, start.0, &mut calls);
        sort_by_key(&mut calls, |call| call.start);

        let mut stamps: Vec<Stamp> =
            calls.iter().flat_map(|it| it.end.map(|end| end.0).into_iter().chain([it.start])).collect();
        sort(&mut stamps);
        let count_before = |stamp: Stamp| stamps.partition_point(|other| *other < stamp) as u64;
        let made: usize = run.world().clients().iter().map(|client| client.serial as usize).sum();
        let is_from_start = first == 0 && run.events().len() as u64 == run.world().events();
        let has_all =
            is_from_start || is_ordered && calls.iter().filter(|call| call.client > 0).count() == made;

        let known_from = if has_all { 0 } else { count_before(start) };
        let mut history =
            RunHistory { is_whole: has_all && begins_empty, known_from, ..RunHistory::default() };
        let options = list_options(run, first, start.0);
        calls.iter().for_each(|call| history.add(run, call, call.count_copies(&options), &count_before));
        history
    }

    fn add(&mut self, run: &Run, call: &Call, copies: u64, count_before: &dyn Fn(Stamp) -> u64) {
        let end = call.end.map(|(stamp, _)| count_before(stamp));
        let finished = call.end.map(|(_, finished)| finished);
        let open = HistoryOperation {
            client: call.client.into(),
            op: call.op.clone(),
            call_us: count_before(call.start),
            done: None,
        };
        let done = match (end, finished.map(|it| &it.outcome)) {
            (Some(at_us), Some(RequestOutcome::Done(output))) => {
                Some(OperationReturn { at_us, answer: output.clone().into() })
            }
            _ => None,
        };

        // No client waits for a command that was proposed at a server.
        let end = if call.client == 0 { Some(open.call_us) } else { end };
        self.operations.push(HistoryOperation { done, ..open.clone() });
        self.requests.push(Request {
            end,
            has_failed: finished.is_some_and(|it| it.outcome == RequestOutcome::Failed),
            is_resent: false,
            is_reported: finished.is_some_and(|it| is_reported(run, it)),
        });

        for _ in 0..copies {
            self.operations.push(open.clone());
            self.requests.push(Request { end, is_resent: true, ..Request::default() });
        }
    }

    /// Whether no log or store of a world has a value for any key.
    #[must_use]
    pub fn is_empty_at(world: &World) -> bool {
        let has_key = |payload: &Payload| match payload {
            Payload::Command(bytes) => KvCommand::decode(bytes).is_some_and(|it| it.op.key().is_some()),
            _ => false,
        };
        world.servers().iter().all(|it| {
            it.store.iter().next().is_none() && !it.node.log().iter().any(|entry| has_key(&entry.payload))
        })
    }

    /// Returns the key of the user's last request if that is among the latest, or else that of the last answer.
    #[must_use]
    pub fn default_key(&self) -> Option<&str> {
        let keyed = self.operations.iter().rev().filter(|it| it.op.key().is_some());
        let own = keyed.clone().take(RECENT).find(|it| !ClientId(it.client as u8).is_background());
        own.or_else(|| keyed.max_by_key(|it| it.done.as_ref().map(|done| done.at_us)))?.op.key()
    }
}

/// Whether the run's own checks have found an answer stale or wrong.
#[must_use]
pub fn is_reported(run: &Run, done: &FinishedRequest) -> bool {
    let is_about = |it: &Violation| {
        // In manual mode, all requests end at the same time.
        it.at_us == done.returned_us
            && run.event(it.event).is_none_or(|event| event.finished.as_deref() == Some(done))
    };
    run.checker().stale_read(done).is_some()
        || run.violations().iter().any(|it| it.property == Property::Linearizability && is_about(it))
}

/// Returns the options that a run has had, each with its start. The trace counts from its event `first` on.
fn list_options(run: &Run, first: usize, start_us: u64) -> Vec<(Stamp, &SimOptions)> {
    let earlier = run.actions().iter().take_while(|done| done.when.at_us < start_us);
    let later = run.events().range(first..).filter_map(|event| match &event.what {
        EventKind::Acted { action, refused: None } => Some((stamp(event, false), action)),
        _ => None,
    });
    let changes = earlier.map(|done| ((done.when.at_us, 0), &done.action)).chain(later).filter_map(
        |(start, action)| match action {
            Action::SetOptions { options } => Some((start, &**options)),
            _ => None,
        },
    );
    std::iter::once(((0, 0), &run.world().setup().options)).chain(changes).collect()
}

impl Call<'_> {
    /// Returns how many more times the request may have taken effect, since it was sent again without a session (§8).
    fn count_copies(&self, options: &[(Stamp, &SimOptions)]) -> u64 {
        let since = &options[options.partition_point(|it| it.0 <= self.start).saturating_sub(1)..];
        if since[0].1.sessions || ClientId(self.client).is_local() || matches!(self.op, Op::Get { .. }) {
            return 0;
        }
        let estimate = |(end, _): (Stamp, _)| {
            let timeout_us =
                since.iter().take_while(|it| it.0 <= end).map(|it| it.1.client_timeout_us).min()?;
            (end.0 - self.start.0).checked_div(timeout_us)
        };
        self.timeouts.or_else(|| estimate(self.end?)).unwrap_or(0)
    }
}

/// Reads the requests that end in the trace from its event `first` on, and those that still wait.
fn read_trace(run: &Run, first: usize) -> Vec<Call<'_>> {
    // For each busy client, when it first sent its request, and how often it has timed out since.
    let mut busy: BTreeMap<ClientId, (Stamp, u64)> = BTreeMap::new();
    let mut calls = Vec::new();
    for event in run.events().range(first..) {
        match &event.what {
            EventKind::Woke { client, timed_out: true, .. } => {
                busy.get_mut(client).into_iter().for_each(|it| it.1 += 1)
            }
            EventKind::Acted { action: Action::Propose { op, .. }, refused: None } if op.key().is_some() => {
                calls.push(Call { client: 0, op, start: stamp(event, true), end: None, timeouts: Some(0) });
            }
            _ => {}
        }

        if let Some(done) = event.finished.as_deref() {
            let seen = busy.remove(&done.client).filter(|(start, _)| start.0 == done.called_us);
            let start = seen.map_or((done.called_us, 1), |it| it.0);
            calls.push(Call {
                client: done.client.0,
                op: &done.op,
                start,
                end: Some((stamp(event, false), done)),
                timeouts: seen.map(|it| it.1),
            });
        }
        if let Some(Endpoint::Client(client)) = event.sent.first().map(|name| name.from) {
            busy.entry(client).or_insert((stamp(event, true), 0));
        }
    }

    for (client, call) in run.world().clients().iter().filter_map(|it| Some((it.id, it.call.as_ref()?))) {
        let seen = busy.get(&client).map(|it| it.0).filter(|start| start.0 == call.called_us);
        let start = seen.unwrap_or((call.called_us, 1));
        calls.push(Call {
            client: client.0,
            op: &call.op,
            start,
            end: None,
            timeouts: Some(call.unanswered.into()),
        });
    }
    calls
}

/// Adds what clients and the list of actions remember from before the trace. Returns whether times alone give their
/// order, which they don't in manual mode.
fn add_earlier<'a>(run: &'a Run, start_us: u64, calls: &mut Vec<Call<'a>>) -> bool {
    let mut is_ordered = true;
    for done in run
        .world()
        .clients()
        .iter()
        .flat_map(|client| &client.finished)
        .filter(|it| it.returned_us < start_us)
    {
        let is_instant = done.called_us == done.returned_us;
        is_ordered &= !is_instant;
        let end = Some(((done.returned_us, if is_instant { 2 } else { 0 }), done));
        calls.push(Call {
            client: done.client.0,
            op: &done.op,
            start: (done.called_us, 1),
            end,
            timeouts: None,
        });
    }

    for done in run.actions().iter().take_while(|done| done.when.at_us < start_us) {
        if let Action::Propose { op, .. } = &done.action
            && op.key().is_some()
        {
            calls.push(Call { client: 0, op, start: (done.when.at_us, 0), end: None, timeouts: Some(0) });
        }
    }
    is_ordered
}

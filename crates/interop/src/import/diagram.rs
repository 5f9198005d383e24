//! Builds the space-time diagram of an imported log: its events in order, and the messages between them.
//!
//! No format gives messages an ID. So arrows are inferred from equal contents or from vector clocks, and
//! marked if uncertain. That is why the chart of a simulated run (`story::chart`) can't draw it: that chart groups events by
//! their causes and words them from the servers' states, and a log has neither.

use super::cluster_log::{ImportedClusterLog, ImportedMessage, LogFact, LogFactKind, ServerIndex};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, HashMap};
use std::ops::Range;
use wavetank_base::i18n::{LocalizedText, say};

/// The maximum number of events in a diagram. Of a longer log, those nearest to the key events are kept.
pub const POINTS_MAX: usize = 20_000;
/// The most senders that are considered for one event with a vector clock.
const SENDERS_MAX: usize = 64;
/// The most characters in a label.
const LABEL_MAX: usize = 40;

/// An event in the diagram.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ImportedDiagramEvent {
    /// An index into [`ImportedClusterLog::facts`].
    pub fact: usize,
    /// The server at which the event happened.
    pub server: ServerIndex,
    /// The kind of message, or the beginning of the event's text, as in the file.
    pub label: Option<String>,
    /// Describes the message sent or received. `None` for other events, which the view's steps describe.
    pub sentence: Option<String>,
    /// The source file and position.
    pub place: String,
    /// How many events were left out before this one.
    pub left_out: usize,
    /// The messages that arrive here, unless their sending was left out.
    pub arrows: Vec<ImportedMessageArrow>,
}

/// An arrow for a message, stored at the event that receives it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportedMessageArrow {
    /// The index of the sending event in the diagram.
    pub from: usize,
    /// Whether only this event can have sent the message, unless the network duplicated one.
    pub certain: bool,
}

/// Builds the diagram around the facts with the ascending indexes `steps`. It is empty if the files have
/// neither messages nor vector clocks.
pub(super) fn diagram(cluster_log: &ImportedClusterLog, steps: &[usize]) -> Vec<ImportedDiagramEvent> {
    let facts = &cluster_log.facts;
    if facts.iter().all(|fact| label(fact).is_none()) {
        return Vec::new();
    }

    let is_drawn = |fact: &usize| label(&facts[*fact]).is_some() || steps.binary_search(fact).is_ok();
    let events: Vec<usize> = (0..facts.len()).filter(is_drawn).collect();
    let centres: Vec<usize> = steps.iter().filter_map(|step| events.binary_search(step).ok()).collect();
    // Every event with a vector clock is a key event, so no context is added around those.
    let reach = if facts.iter().any(|fact| clock(fact).is_some()) { 0 } else { events.len() };

    let mut points = Vec::new();
    let mut next = 0;
    for event in ranges_around(&centres, reach, events.len()).into_iter().flatten() {
        points.push(point(cluster_log, events[event], event - next));
        next = event + 1;
    }

    link_messages(facts, &mut points);
    link_clocks(facts, &mut points);
    points
}

/// Disjoint ranges of `0..count` around the centres. Their reach shrinks until they fit into a diagram.
fn ranges_around(centres: &[usize], reach: usize, count: usize) -> Vec<Range<usize>> {
    let mut end = 0;
    let around = |centre: &usize| {
        let start = centre.saturating_sub(reach).max(end);
        end = (centre + reach + 1).min(count);
        start..end
    };
    let all: Vec<_> = centres.iter().map(around).collect();
    let fits = all.iter().map(Range::len).sum::<usize>() <= POINTS_MAX;
    if fits || reach == 0 { all } else { ranges_around(centres, reach * 3 / 4, count) }
}

fn label(fact: &LogFact) -> Option<&str> {
    match &fact.what {
        LogFactKind::Sent { message } | LogFactKind::Received { message } => Some(&message.kind),
        LogFactKind::Event { text, .. } => Some(text),
        _ => None,
    }
}

fn point(cluster_log: &ImportedClusterLog, number: usize, left_out: usize) -> ImportedDiagramEvent {
    let fact = &cluster_log.facts[number];
    ImportedDiagramEvent {
        fact: number,
        server: fact.server,
        label: label(fact).map(|label| label.chars().take(LABEL_MAX).collect()),
        sentence: sentence(cluster_log, &fact.what).map(String::from),
        place: cluster_log.place(fact).into(),
        left_out,
        arrows: Vec::new(),
    }
}

fn sentence(cluster_log: &ImportedClusterLog, what: &LogFactKind) -> Option<LocalizedText> {
    let (LogFactKind::Sent { message } | LogFactKind::Received { message }) = what else { return None };
    let ImportedMessage { ref kind, from, to, term, index, entries, reject, .. } = **message;
    let from = cluster_log.name(from);
    let to = cluster_log.name(to);
    let sent = matches!(what, LogFactKind::Sent { .. });
    let fields = say!("foreign-message-fields", term, index, entries, reject);
    Some(say!("foreign-message", sent, kind = kind.as_ref(), from, to, fields))
}

/// Returns the position of a fact in the diagram, or `None` if it is not drawn.
#[must_use]
pub fn point_of(points: &[ImportedDiagramEvent], fact: usize) -> Option<usize> {
    points.binary_search_by_key(&fact, |point| point.fact).ok()
}

/// The sending events of messages that can't be told apart, such as heartbeats.
#[derive(Default)]
struct IdenticalMessageMatcher {
    in_flight: Vec<usize>,
    last: Option<usize>,
    /// Whether several copies were in flight at once, so that a receipt can't be matched with certainty.
    is_ambiguous: bool,
}

impl IdenticalMessageMatcher {
    fn send(&mut self, fact: usize) {
        self.is_ambiguous = !self.in_flight.is_empty();
        self.in_flight.push(fact);
        self.last = Some(fact);
    }

    /// Returns the index of the send that matches this receive, and whether the match is certain.
    ///
    /// It picks the latest unmatched send, so that a lost heartbeat does not shift all later arrows. If every
    /// send is matched, the network has duplicated the last one.
    fn match_receipt(&mut self) -> Option<(usize, bool)> {
        self.in_flight.pop().map(|fact| (fact, !self.is_ambiguous)).or(self.last.map(|fact| (fact, false)))
    }
}

/// Adds an arrow for each message that is received. Only messages equal to one in the diagram take up memory.
fn link_messages(facts: &[LogFact], points: &mut [ImportedDiagramEvent]) {
    let received = points.iter().filter_map(|point| match &facts[point.fact].what {
        LogFactKind::Received { message } => Some((&**message, IdenticalMessageMatcher::default())),
        _ => None,
    });
    let mut all: HashMap<&ImportedMessage, IdenticalMessageMatcher> = received.collect();

    for (number, fact) in facts.iter().enumerate() {
        let (LogFactKind::Sent { message } | LogFactKind::Received { message }) = &fact.what else {
            continue;
        };
        let Some(copies) = all.get_mut(&**message) else { continue };
        if matches!(fact.what, LogFactKind::Sent { .. }) {
            copies.send(number);
        } else if let Some((sent, certain)) = copies.match_receipt()
            && let Some((from, to)) = point_of(points, sent).zip(point_of(points, number))
        {
            points[to].arrows.push(ImportedMessageArrow { from, certain });
        }
    }
}

/// An entry of a vector clock. It names an event: its server, and its number there.
type VectorClockEntry = (ServerIndex, u64);

fn clock(fact: &LogFact) -> Option<&[VectorClockEntry]> {
    if let LogFactKind::Event { clock, .. } = &fact.what { Some(clock) } else { None }
}

/// Adds arrows as ShiViz does: to each event from those that its server first learns of there.
fn link_clocks(facts: &[LogFact], points: &mut [ImportedDiagramEvent]) {
    let mut latest: HashMap<ServerIndex, &[VectorClockEntry]> = HashMap::new();
    let mut drawn = HashMap::new();
    for (number, fact) in facts.iter().enumerate() {
        let Some(clock) = clock(fact) else { continue };
        let before = latest.insert(fact.server, clock).unwrap_or_default();
        let Some(point) = point_of(points, number) else { continue };

        let before: BTreeMap<ServerIndex, u64> =
            wavetank_base::collections::collect_by_insertion(before.iter().copied());
        let is_new =
            |(server, count): &VectorClockEntry| *server != fact.server && before.get(server) < Some(count);
        let new_entries: Vec<VectorClockEntry> = clock.iter().copied().filter(is_new).collect();
        points[point].arrows = direct_arrows(&new_entries, &drawn);
        drawn.extend(clock.iter().find(|tick| tick.0 == fact.server).map(|own| (*own, (point, clock))));
    }
}

/// Returns arrows from the newly learnt events `new_entries`, except those implied transitively by another of them.
fn direct_arrows(
    new_entries: &[VectorClockEntry],
    drawn: &HashMap<VectorClockEntry, (usize, &[VectorClockEntry])>,
) -> Vec<ImportedMessageArrow> {
    let mut left: BTreeMap<ServerIndex, u64> =
        wavetank_base::collections::collect_by_insertion(new_entries.iter().copied());
    for sender in new_entries.iter().take(SENDERS_MAX) {
        for (server, count) in drawn.get(sender).into_iter().flat_map(|(_, clock)| *clock) {
            if *server != sender.0 && left.get(server).is_some_and(|new| new <= count) {
                left.remove(server);
            }
        }
    }

    let senders: Vec<_> = left.into_iter().take(SENDERS_MAX).map(|tick| drawn.get(&tick)).collect();
    // An event missing from the diagram may have relayed the others, so their arrows would not be direct.
    let certain = new_entries.len() <= SENDERS_MAX && senders.iter().all(Option::is_some);
    senders.into_iter().flatten().map(|(from, _)| ImportedMessageArrow { from: *from, certain }).collect()
}

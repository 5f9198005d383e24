//! Checks one key's linearizability during a run, by tracking every value that the key may have.
//!
//! This is Lowe's just-in-time linearization (Testing for Linearizability, 2017). When an operation returns,
//! it must have taken effect. So each *candidate* linearization is extended by the pending operations in
//! every order, ending with this one. Only the resulting candidates are kept. If there are none, the response
//! is a violation.
//!
//! An *unanswered* operation may take effect once, at any later time. Of two candidates with the same state,
//! the one that has used a subset of the unanswered operations subsumes the other. With too many candidates,
//! checking pauses until an operation that overlaps no other reveals the value. With too many unanswered
//! operations, it stops for good.

use super::sequential_model::{self, RegisterValue, apply_operation, only_reads, overwrites};
use std::sync::Arc;
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, say};
use wavetank_sim::EventId;
use wavetank_sim::kv::{KvOutput, Op};

/// The maximum number of unanswered operations on a key. Each needs a bit of a `u128`.
const UNANSWERED_MAX: usize = u128::BITS as usize;
/// The maximum number of possible values that a violation's message lists.
const REPORTED_STATES_MAX: usize = 3;
/// The maximum number of candidate linearizations to explore for one response.
const CANDIDATES_MAX: usize = 400;

/// An operation that a client has called.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct InvokedOperation {
    /// A number that is unique among the run's operations.
    pub(super) id: u64,
    /// The calling client, or 0 for a manual proposal.
    pub(super) client: u8,
    pub(super) op: Op,
    pub(super) call_us: u64,
    /// The event of the call.
    pub(super) event: EventId,
}

impl InvokedOperation {
    fn describe(&self) -> LocalizedText {
        let (op, at) = (&self.op, LocalizedTextArgument::Moment(self.call_us));
        // Where time stands still, everything happens at 0 ms.
        let is_timed = self.call_us > 0;
        match self.client {
            0 => say!("property-proposal", op, at, is_timed),
            client => say!("property-request", client = wavetank_sim::ClientId(client), op, at, is_timed),
        }
    }

    /// Returns the operation's key as a message names it.
    pub(super) fn key_label(&self) -> LocalizedTextArgument {
        match self.op.key() {
            Some("") | None => say!("property-the-value").into(),
            Some(key) => key.into(),
        }
    }
}

/// The outcome of one possible order of the operations so far.
#[derive(Clone, Debug)]
struct CandidateLinearization {
    state: RegisterValue,
    /// The pending operations that have already taken effect, sorted by ID, with the output that each must
    /// return.
    applied_pending: Vec<(u64, KvOutput)>,
    /// A bit set of the unanswered operations that have taken effect.
    applied_unanswered: u128,
    /// The operation that wrote `state`. Used only for messages, and ignored when candidates are compared.
    last_writer: Option<Arc<InvokedOperation>>,
}

impl CandidateLinearization {
    /// Returns this candidate extended by one operation, and that operation's output.
    fn apply(&self, asked: &Arc<InvokedOperation>) -> (CandidateLinearization, KvOutput) {
        let (state, output) = apply_operation(&asked.op, &self.state);
        let wrote = if state == self.state && !overwrites(&asked.op) {
            &self.last_writer
        } else {
            &Some(asked.clone())
        };
        (
            CandidateLinearization {
                state,
                applied_pending: self.applied_pending.clone(),
                applied_unanswered: self.applied_unanswered,
                last_writer: wrote.clone(),
            },
            output,
        )
    }

    fn has_early(&self, id: u64) -> bool {
        self.applied_pending.iter().any(|(early, _)| *early == id)
    }
}

/// A set of candidate linearizations, none of which subsumes another.
#[derive(Clone, Debug, Default)]
struct CandidateLinearizations(Vec<CandidateLinearization>);

impl CandidateLinearizations {
    /// Adds a candidate and removes those that it subsumes. Returns false if it is subsumed itself.
    fn insert(&mut self, way: CandidateLinearization) -> bool {
        let same = |a: &CandidateLinearization, b: &CandidateLinearization| {
            a.state == b.state && a.applied_pending == b.applied_pending
        };
        if self
            .0
            .iter()
            .any(|other| other.applied_unanswered & !way.applied_unanswered == 0 && same(other, &way))
        {
            return false;
        }

        self.0
            .retain(|other| !(way.applied_unanswered & !other.applied_unanswered == 0 && same(other, &way)));
        self.0.push(way);
        true
    }
}

/// How much the checker knows about a key's possible values.
#[derive(Clone, Debug)]
enum PossibleKeyValues {
    /// One of these candidates is the true one.
    Candidates(CandidateLinearizations),
    /// The value is unknown until an operation that overlaps no other reveals it.
    Unknown,
    /// The key is no longer checked.
    GivenUp,
}

/// Checks the responses for one key as they arrive.
#[derive(Clone, Debug)]
pub(super) struct OnlineKeyLinearizabilityChecker {
    known: PossibleKeyValues,
    /// The operations that were called and have not returned.
    pending: Vec<Arc<InvokedOperation>>,
    /// The ID of the pending operation that has overlapped no other, if any.
    alone: Option<u64>,
    /// The unanswered operations that may still take effect, indexed by their bit.
    unanswered: Vec<Option<UnansweredOperation>>,
}

/// An operation that will never get a response, but may still take effect.
#[derive(Clone, Debug)]
struct UnansweredOperation {
    invocation: Arc<InvokedOperation>,
    /// A bit set of the slots that hold an identical operation. Bits of emptied slots are stale, and never
    /// read.
    identical_slots: u128,
}

/// The result of checking one response.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum ResponseConsistencyVerdict {
    /// Some linearization explains the response.
    Consistent,
    /// No linearization explains the response.
    Wrong(InconsistentResponse),
    /// The response was not checked, since the key's value is unknown.
    Undecided,
}

/// A response that no linearization explains, with the details for its report.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct InconsistentResponse {
    pub(super) sentence: LocalizedText,
    pub(super) asked: Arc<InvokedOperation>,
    /// The output that the client received, or `None` if the operation was reported as failed.
    pub(super) answered: Option<KvOutput>,
    /// The values that the key could have had, each with the operation that wrote it.
    pub(super) could_be: Vec<LocalizedText>,
    pub(super) by: Vec<Arc<InvokedOperation>>,
}

impl OnlineKeyLinearizabilityChecker {
    /// Creates the checker for a key that starts absent if `known` is true, or else with an unknown value.
    pub(super) fn new(known: bool) -> OnlineKeyLinearizabilityChecker {
        let start = CandidateLinearization {
            state: None,
            applied_pending: Vec::new(),
            applied_unanswered: 0,
            last_writer: None,
        };
        let known = if known {
            PossibleKeyValues::Candidates(CandidateLinearizations(vec![start]))
        } else {
            PossibleKeyValues::Unknown
        };
        OnlineKeyLinearizabilityChecker { known, pending: Vec::new(), alone: None, unanswered: Vec::new() }
    }

    /// Records the call of an operation.
    pub(super) fn record_call(&mut self, asked: Arc<InvokedOperation>) {
        self.alone = self.pending.is_empty().then_some(asked.id);
        self.pending.push(asked);
    }

    /// Records a retry of operation `id`. Both attempts may take effect, in either order.
    pub(super) fn call_again(&mut self, id: u64) {
        let Some(asked) = self.pending.iter().find(|asked| asked.id == id).cloned() else { return };
        let Some(bit) = self.add_unanswered(asked) else { return };
        let PossibleKeyValues::Candidates(ways) = &mut self.known else { return };

        for mut way in ways.0.clone() {
            if way.has_early(id) {
                way.applied_pending.retain(|(early, _)| *early != id);
                way.applied_unanswered |= bit;
                ways.insert(way);
            }
        }
    }

    /// Records that operation `id` will get no response, so that its outcome is unknown.
    pub(super) fn abandon(&mut self, id: u64) {
        let Some(asked) = self.take(id) else { return };
        let bit = if only_reads(&asked.op) { Some(0) } else { self.add_unanswered(asked) };
        let (Some(bit), PossibleKeyValues::Candidates(ways)) = (bit, &mut self.known) else { return };

        for mut way in std::mem::take(ways).0 {
            if way.has_early(id) {
                way.applied_pending.retain(|(early, _)| *early != id);
                way.applied_unanswered |= bit;
            }
            ways.insert(way);
        }
    }

    /// Records that operation `id` has definitely failed, and checks that no client saw its effect.
    pub(super) fn fail(&mut self, id: u64) -> ResponseConsistencyVerdict {
        let (Some(asked), PossibleKeyValues::Candidates(ways)) = (self.take(id), &mut self.known) else {
            return ResponseConsistencyVerdict::Undecided;
        };

        ways.0.retain(|way| !way.has_early(id));
        if !ways.0.is_empty() {
            return ResponseConsistencyVerdict::Consistent;
        }

        self.known = PossibleKeyValues::Unknown;
        let sentence = say!("property-failure-seen", request = asked.describe());
        ResponseConsistencyVerdict::Wrong(InconsistentResponse {
            sentence,
            asked,
            answered: None,
            could_be: Vec::new(),
            by: Vec::new(),
        })
    }

    /// Records a command that no client waits for, which may take effect at any time from now on.
    pub(super) fn call_without_reply(&mut self, asked: Arc<InvokedOperation>) {
        if !only_reads(&asked.op) {
            self.add_unanswered(asked);
        }
    }

    /// Checks the response to operation `id`.
    pub(super) fn complete(&mut self, id: u64, output: &KvOutput, at_us: u64) -> ResponseConsistencyVerdict {
        let Some(asked) = self.take(id) else { return ResponseConsistencyVerdict::Undecided };
        match &self.known {
            PossibleKeyValues::GivenUp => ResponseConsistencyVerdict::Undecided,
            PossibleKeyValues::Unknown => {
                self.learn_from(&asked, output);
                ResponseConsistencyVerdict::Undecided
            }
            PossibleKeyValues::Candidates(ways) => match self.extend_candidates(ways, &asked, output) {
                Some(next) if next.0.is_empty() => {
                    let why = explain_inconsistency(ways, &asked, output, at_us);
                    self.known = PossibleKeyValues::Unknown;
                    ResponseConsistencyVerdict::Wrong(why)
                }
                Some(next) => {
                    self.known = PossibleKeyValues::Candidates(next);
                    self.drop_applied_unanswered();
                    ResponseConsistencyVerdict::Consistent
                }
                None => {
                    self.known = PossibleKeyValues::Unknown;
                    self.learn_from(&asked, output);
                    ResponseConsistencyVerdict::Undecided
                }
            },
        }
    }

    fn take(&mut self, id: u64) -> Option<Arc<InvokedOperation>> {
        let at = self.pending.iter().position(|asked| asked.id == id)?;
        Some(self.pending.remove(at))
    }

    /// Adds an unanswered operation and returns its bit. If all slots are full, gives up on the key.
    fn add_unanswered(&mut self, asked: Arc<InvokedOperation>) -> Option<u128> {
        if matches!(self.known, PossibleKeyValues::GivenUp) {
            return None;
        }

        let at = self.unanswered.iter().position(Option::is_none).unwrap_or(self.unanswered.len());
        if at == UNANSWERED_MAX {
            (self.known, self.unanswered) = (PossibleKeyValues::GivenUp, Vec::new());
            return None;
        }

        self.unanswered.resize(self.unanswered.len().max(at + 1), None);
        let (bit, mut alike) = (1 << at, 0);
        for (place, other) in self.unanswered.iter_mut().enumerate() {
            let Some(other) = other else { continue };
            if other.invocation.op == asked.op {
                other.identical_slots |= bit;
                alike |= 1 << place;
            } else {
                other.identical_slots &= !bit;
            }
        }

        self.unanswered[at] = Some(UnansweredOperation { invocation: asked, identical_slots: alike });
        Some(bit)
    }

    /// Frees the slots of the unanswered operations that have taken effect in every candidate.
    fn drop_applied_unanswered(&mut self) {
        let PossibleKeyValues::Candidates(ways) = &mut self.known else { return };
        let tied = ways.0.iter().fold(u128::MAX, |tied, way| tied & way.applied_unanswered);
        if tied == 0 {
            return;
        }

        ways.0.iter_mut().for_each(|way| way.applied_unanswered &= !tied);
        for (at, loose) in self.unanswered.iter_mut().enumerate() {
            if tied >> at & 1 == 1 {
                *loose = None;
            }
        }
    }

    /// Returns all extensions of the candidates in which `asked` has taken effect with `output`. `None` if
    /// there are too many.
    fn extend_candidates(
        &self,
        ways: &CandidateLinearizations,
        asked: &Arc<InvokedOperation>,
        output: &KvOutput,
    ) -> Option<CandidateLinearizations> {
        let mut next = CandidateLinearizations::default();
        let mut seen = CandidateLinearizations::default();
        let wanted = self.required_state(asked, output);
        let mut looked_at = 0;
        let mut to_do: Vec<(CandidateLinearization, bool)> = Vec::new();

        for way in &ways.0 {
            match way.applied_pending.iter().position(|(early, _)| *early == asked.id) {
                Some(at) if way.applied_pending[at].1 == *output => {
                    let mut way = way.clone();
                    way.applied_pending.remove(at);
                    next.insert(way);
                }
                Some(_) => {}
                None => to_do.push((way.clone(), false)),
            }
        }

        while let Some((way, after_loose)) = to_do.pop() {
            looked_at += 1;
            if looked_at > CANDIDATES_MAX {
                return None;
            }

            let (after, answer) = way.apply(asked);
            let fits = answer == *output;
            if fits {
                next.insert(after);
            }

            let mut others = self.pending.iter().filter(|other| !way.has_early(other.id)).peekable();
            // Except after an append, the response determines the new value, so other orders add nothing.
            if fits && others.peek().is_none() && !matches!(asked.op, Op::Append { .. }) {
                continue;
            }

            for other in others {
                let (mut after, answer) = way.apply(other);
                let place = after.applied_pending.partition_point(|(id, _)| *id < other.id);
                after.applied_pending.insert(place, (other.id, answer));
                if seen.insert(after.clone()) {
                    to_do.push((after, false));
                }
            }

            for after in self.apply_each_unanswered(&way, after_loose) {
                let leads_on = wanted.as_ref().is_none_or(|wanted| has_prefix(wanted, &after.state));
                if leads_on && seen.insert(after.clone()) {
                    to_do.push((after, true));
                }
            }
        }
        Some(next)
    }

    /// Returns the value that the response observed, if only unanswered writes and appends can precede it.
    /// Then only prefixes of that value are worth exploring.
    fn required_state(&self, asked: &InvokedOperation, output: &KvOutput) -> Option<RegisterValue> {
        let appends = |loose: &UnansweredOperation| {
            matches!(loose.invocation.op, Op::Append { .. }) || overwrites(&loose.invocation.op)
        };
        let only_appends = self.pending.is_empty() && self.unanswered.iter().flatten().all(appends);
        match (&asked.op, output) {
            (Op::Get { .. }, KvOutput::Value(was)) | (_, KvOutput::Cas { was, .. }) if only_appends => {
                Some(was.as_deref().map(Into::into))
            }
            _ => None,
        }
    }

    /// Returns the extensions of `way` by one unanswered operation. Skips duplicates, and writes that would
    /// only overwrite the previous unanswered operation.
    fn apply_each_unanswered(
        &self,
        way: &CandidateLinearization,
        after_loose: bool,
    ) -> Vec<CandidateLinearization> {
        let mut after = Vec::new();
        let mut before: u128 = 0;
        for (at, loose) in self.unanswered.iter().enumerate() {
            let Some(UnansweredOperation { invocation: asked, identical_slots: alike }) =
                loose.as_ref().filter(|_| way.applied_unanswered >> at & 1 == 0)
            else {
                continue;
            };

            let is_first = alike & before == 0;
            before |= 1 << at;
            if !is_first || after_loose && overwrites(&asked.op) {
                continue;
            }

            let (mut next, _) = way.apply(asked);
            if next.state != way.state {
                next.applied_unanswered |= 1 << at;
                after.push(next);
            }
        }
        after
    }

    /// Recovers an unknown value from the response to an operation that overlapped no other.
    ///
    /// All unanswered operations then count as unused. That may miss a violation, but never reports a false
    /// one.
    fn learn_from(&mut self, asked: &Arc<InvokedOperation>, output: &KvOutput) {
        let state = match (&asked.op, output) {
            _ if self.alone != Some(asked.id) => return,
            (Op::Append { .. }, _) => return,
            (Op::Get { .. } | Op::Increment { .. }, KvOutput::Value(value)) => {
                value.as_deref().map(Into::into)
            }
            (Op::Cas { .. }, KvOutput::Cas { swapped: false, was }) => was.as_deref().map(Into::into),
            (op, _) => match op {
                Op::Put { value, .. } | Op::Set { value } | Op::Cas { value, .. } => {
                    Some(value.as_str().into())
                }
                _ => None,
            },
        };

        let way = CandidateLinearization {
            state,
            applied_pending: Vec::new(),
            applied_unanswered: 0,
            last_writer: Some(asked.clone()),
        };
        self.known = PossibleKeyValues::Candidates(CandidateLinearizations(vec![way]));
    }
}

/// Whether appends can turn `state` into `whole`.
fn has_prefix(whole: &RegisterValue, state: &RegisterValue) -> bool {
    match (whole, state) {
        (Some(whole), Some(state)) => whole.starts_with(&**state),
        (None, Some(_)) => false,
        (_, None) => true,
    }
}

/// Explains why no linearization produces `output`.
fn explain_inconsistency(
    ways: &CandidateLinearizations,
    asked: &Arc<InvokedOperation>,
    output: &KvOutput,
    at_us: u64,
) -> InconsistentResponse {
    let request = asked.describe();
    let when = say!("property-when", at = LocalizedTextArgument::Moment(at_us), is_timed = at_us > 0);
    let early = |way: &CandidateLinearization| {
        way.applied_pending.iter().find(|(id, _)| *id == asked.id).map(|(_, output)| output.clone())
    };
    let earlier: Vec<KvOutput> = ways.0.iter().filter_map(early).collect();

    let mut could_be: Vec<LocalizedText> = Vec::new();
    let mut by: Vec<Arc<InvokedOperation>> = Vec::new();
    for CandidateLinearization { state, last_writer: wrote, .. } in &ways.0 {
        let state = sequential_model::describe_value(state);
        let state = match wrote {
            Some(wrote) => say!("property-state-after", state, request = wrote.describe()),
            None => say!("property-state-from-start", state),
        };
        if !could_be.contains(&state) {
            could_be.push(state);
            by.extend(wrote.clone());
        }
    }

    let more = could_be.len().saturating_sub(REPORTED_STATES_MAX);
    could_be.truncate(REPORTED_STATES_MAX);
    by.truncate(REPORTED_STATES_MAX);
    let either = could_be.iter().cloned().reduce(|some, next| say!("property-or", some, next));
    let either = either.unwrap_or_else(|| say!("property-nothing"));

    let quoted = |output: &KvOutput| output.in_sentence(output.to_string());
    let sentence = match &earlier[..] {
        // The operation has already taken effect in every candidate, because other clients saw its result.
        [seen, ..] if earlier.len() == ways.0.len() => {
            say!("property-reply-against-others", request, output = quoted(output), when, seen = quoted(seen))
        }
        _ => say!(
            "property-reply-impossible",
            request,
            output = quoted(output),
            when,
            key = asked.key_label(),
            either,
            more
        ),
    };
    InconsistentResponse { sentence, asked: asked.clone(), answered: Some(output.clone()), could_be, by }
}

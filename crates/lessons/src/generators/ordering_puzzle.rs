//! Generates puzzles in which the learner puts six events into a possible order.
//!
//! **An order is right if the cluster can go through exactly those events, each with the listed
//! description.** The simulator decides that by trying every possible trigger at each position. The order in
//! which the events were generated is irrelevant.

use super::quiz_generator;
use crate::markdown::Block;
use crate::script::LessonScript;
use crate::{InlineSpan, Lesson, LessonStartBlock, LessonStep};
use rand::rngs::Xoshiro256PlusPlus;
use rand::{Rng, SeedableRng};
use std::ops::RangeInclusive;
use wavetank_base::collections;
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, say};
use wavetank_explain::sentences::{EventDescriptionContext, sentence};
use wavetank_raft::{Rule, Rules, ServerId, Timer};
use wavetank_sim::kv::Op;
use wavetank_sim::{Action, Endpoint, EventKind, PacketContent, Setup, within};
use wavetank_timeline::{Run, StartState};

/// How many events are to be put in order.
pub const EVENTS: usize = 6;
const SERVERS: u8 = 3;
/// The most attempts at generating a suitable puzzle.
const TRIES: u64 = 400;
/// The accepted number of right orders: enough to show that several exist, and few enough to need thought.
const ORDERS: RangeInclusive<usize> = 2..=40;
/// The rules that are turned off to generate the impossible event.
const FORBIDDING: [Rule; 5] = [
    Rule::OneVotePerTerm,
    Rule::LogUpToDate,
    Rule::PrevLogIndex,
    Rule::PrevLogTerm,
    Rule::CommitOnlyCurrentTerm,
];

/// The input that triggers an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PuzzleEventTrigger {
    /// A server's election timer fires.
    Timeout(ServerId),
    /// A client's command reaches a leader.
    Command(ServerId),
    /// A message from the first arrives at the second.
    Message(ServerId, ServerId),
}

/// One of the events to put in order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OrderingPuzzleEvent {
    /// The event's trigger.
    pub cause: PuzzleEventTrigger,
    /// What happens: a sentence without a full stop.
    pub text: LocalizedText,
}

/// A puzzle of six events to order, and one that cannot happen.
#[derive(Clone, Debug)]
pub struct OrderingPuzzle {
    /// A one-step lesson with the initial state and the instructions.
    pub lesson: Lesson,
    /// The events, shuffled.
    pub events: Vec<OrderingPuzzleEvent>,
    /// The index of the event that is impossible in any position.
    pub odd: usize,
    /// Every right order of the possible events.
    pub orders: Vec<Vec<usize>>,
    start: Run,
}

/// Ignores `start` and `orders`, which follow from the other fields.
impl PartialEq for OrderingPuzzle {
    fn eq(&self, other: &OrderingPuzzle) -> bool {
        (&self.lesson, &self.events, self.odd) == (&other.lesson, &other.events, other.odd)
    }
}

/// The result of checking an order of events.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OrderingPuzzleVerdict {
    /// The order is possible and complete.
    Right,
    /// The order is possible, but omits this possible event.
    Missing(usize),
    /// The order is impossible.
    Wrong {
        /// The first position whose event cannot happen.
        place: usize,
        /// What happens there instead. `None` if the event's trigger is unavailable.
        instead: Option<LocalizedText>,
        /// The failing event and another that are swapped: every right order has the first before the second.
        pair: Option<(usize, usize)>,
    },
}

/// Generates the puzzle for a seed. `None` if no suitable one was found.
#[must_use]
pub fn sorting(seed: u64) -> Option<OrderingPuzzle> {
    (0..TRIES).find_map(|n| {
        let drawn = seed.wrapping_mul(TRIES).wrapping_add(n);
        try_generate(
            quiz_generator::random_run(drawn, SERVERS)?.shorthand(),
            &mut PuzzleRng(Xoshiro256PlusPlus::seed_from_u64(drawn)),
        )
    })
}

fn try_generate(state: String, dice: &mut PuzzleRng) -> Option<OrderingPuzzle> {
    let lesson = lesson(state);
    let start = lesson.opening(0).ok()?;
    let mut events = sample_events(&start, dice)?;

    let from = [start.clone()];
    let orders = |events: &[OrderingPuzzleEvent]| {
        let mut orders = Vec::new();
        visit_sequences(&from, events, &mut Vec::new(), &mut |way, _| {
            if way.len() == EVENTS {
                orders.push(way.to_vec());
            }
            orders.len() <= *ORDERS.end()
        });
        orders
    };
    if !ORDERS.contains(&orders(&events).len()) {
        return None;
    }

    let impossible = find_impossible_event(&from, &events, dice)?;
    let text = impossible.text.clone();
    events.push(impossible);
    dice.shuffle(&mut events);
    let odd = events.iter().position(|event| event.text == text)?;
    Some(OrderingPuzzle { orders: orders(&events), lesson, events, odd, start })
}

fn lesson(state: String) -> Lesson {
    let prose = [say!("sort-about"), say!("sort-task")].map(|text| vec![InlineSpan::Plain(text.into())]);
    let script = LessonScript::stopping_time();
    let opening =
        LessonStartBlock { line: 1, setup: Setup::new(SERVERS, 1), start: StartState::State(state), script };
    let step = LessonStep {
        line: 1,
        blocks: prose.map(Block::Paragraph).into(),
        opening: Some(opening),
        ..LessonStep::default()
    };
    Lesson {
        title: say!("sort-title").into(),
        minutes: 3,
        source: String::new(),
        par: None,
        steps: vec![step],
        ..Lesson::default()
    }
}

/// The random number generator of one puzzle.
struct PuzzleRng(Xoshiro256PlusPlus);

impl PuzzleRng {
    /// Returns a random index below `length`.
    fn below(&mut self, length: usize) -> usize {
        within(self.0.next_u64(), 0, length.saturating_sub(1) as u64) as usize
    }

    fn shuffle<T>(&mut self, things: &mut [T]) {
        (1..things.len()).for_each(|last| things.swap(last, self.below(last + 1)));
    }
}

impl PuzzleEventTrigger {
    /// Returns all triggers that are available now.
    fn available(run: &Run) -> Vec<PuzzleEventTrigger> {
        let servers = run.world().servers().iter().filter(|server| server.up);
        let own = servers.map(|server| match server.node.id() {
            leader if server.node.is_leader() => PuzzleEventTrigger::Command(leader),
            other => PuzzleEventTrigger::Timeout(other),
        });
        let messages = run.world().network().packets().filter_map(|packet| {
            let (from, to) = (packet.name.from.server()?, packet.name.to.server()?);
            Some(PuzzleEventTrigger::Message(from, to))
        });
        let mut all: Vec<PuzzleEventTrigger> = own.collect();
        for message in messages {
            if !all.contains(&message) {
                all.push(message);
            }
        }
        all
    }

    /// Returns the alternative actions for this trigger.
    fn actions(self, run: &Run) -> Vec<Action> {
        match self {
            PuzzleEventTrigger::Timeout(server) => vec![Action::Fire { server, timer: Timer::Election }],
            PuzzleEventTrigger::Command(server) => {
                vec![Action::Propose { server, op: Op::Put { key: "x".into(), value: "1".into() } }]
            }
            PuzzleEventTrigger::Message(from, to) => {
                let own = run.world().network().between(Endpoint::Server(from), Endpoint::Server(to));
                let raft = own.filter(|packet| matches!(packet.content, PacketContent::Raft(_)));
                let mut names: Vec<_> = raft.map(|packet| packet.name).collect();
                collections::sort(&mut names);
                names.into_iter().map(|message| Action::Deliver { message }).collect()
            }
        }
    }

    /// Returns the resulting run and description for each of the trigger's actions.
    fn outcomes(self, run: &Run) -> impl Iterator<Item = (Run, LocalizedText)> {
        self.actions(run).into_iter().filter_map(|action| act_and_describe(run, action))
    }
}

/// Applies an action to a copy of the run, and describes its effect. Disk writes complete at once.
fn act_and_describe(before: &Run, action: Action) -> Option<(Run, LocalizedText)> {
    let mut run = before.clone();
    let new = run.world().events();
    run.act(action).ok()?;

    let is_hand = |what: &EventKind| {
        matches!(what, EventKind::Acted { action: Action::Fire { .. } | Action::Deliver { .. }, .. })
    };
    let event = run.events().iter().find(|event| event.id.0 >= new && !is_hand(&event.what))?;
    let text = if let EventKind::Acted { action: Action::Propose { server, .. }, .. } = &event.what {
        let after = &event.change.as_ref()?.after;
        say!("sort-command", leader = *server, index = after.last_index, term = after.term)
    } else {
        // Leave the manual trigger and any wait for the disk out of the description.
        let mut event = (**event).clone();
        (event.causes[1], event.waiting) = (None, 0);
        sentence(&event, EventDescriptionContext::of(&run)).text
    };

    run.run_until(run.world().now_us());
    Some((run, text))
}

/// Samples six consecutive events. `None` if two have the same description.
fn sample_events(start: &Run, dice: &mut PuzzleRng) -> Option<Vec<OrderingPuzzleEvent>> {
    let (mut run, mut events) = (start.clone(), Vec::<OrderingPuzzleEvent>::new());
    while events.len() < EVENTS {
        let mut causes = PuzzleEventTrigger::available(&run);
        let messages: Vec<PuzzleEventTrigger> =
            causes.iter().copied().filter(|cause| matches!(cause, PuzzleEventTrigger::Message(..))).collect();
        if !messages.is_empty() && dice.below(4) > 0 {
            // Prefer deliveries, which depend on earlier events. Independent events would fit in any order.
            causes = messages;
        }

        let cause = causes[dice.below(causes.len())];
        let (after, text) = cause.outcomes(&run).next()?;
        if events.iter().any(|event| event.text == text) {
            return None;
        }
        events.push(OrderingPuzzleEvent { cause, text });
        run = after;
    }
    Some(events)
}

/// Returns every run in which `event` happens next, with its listed description.
fn runs_after(runs: &[Run], event: &OrderingPuzzleEvent) -> Vec<Run> {
    let ways = runs.iter().flat_map(|run| event.cause.outcomes(run));
    ways.filter(|(_, text)| *text == event.text).map(|(run, _)| run).collect()
}

/// Calls `see` for each possible sequence of the events, starting with the empty one, and its resulting runs.
/// Stops when `see` returns `false`.
fn visit_sequences(
    runs: &[Run],
    events: &[OrderingPuzzleEvent],
    way: &mut Vec<usize>,
    see: &mut dyn FnMut(&[usize], &[Run]) -> bool,
) -> bool {
    see(way, runs)
        && (0..events.len()).all(|next| {
            let after = if way.contains(&next) { Vec::new() } else { runs_after(runs, &events[next]) };
            if after.is_empty() {
                return true;
            }
            way.push(next);
            let more = visit_sequences(&after, events, way, see);
            way.pop();
            more
        })
}

/// An event that could happen somewhere among these if a rule were off, and never can with all rules on.
fn find_impossible_event(
    start: &[Run],
    events: &[OrderingPuzzleEvent],
    dice: &mut PuzzleRng,
) -> Option<OrderingPuzzleEvent> {
    let mut some: Vec<OrderingPuzzleEvent> = Vec::new();
    visit_sequences(start, events, &mut Vec::new(), &mut |_, runs| {
        let mut broken = runs[0].clone();
        let _ = broken.act(Action::SetRules { off: Rules::without(&FORBIDDING) });
        for cause in PuzzleEventTrigger::available(&broken) {
            for (_, text) in cause.outcomes(&broken) {
                let Some(text) = strip_rule_off_note(&text) else { continue };
                if !some.iter().any(|event| event.text == text) {
                    some.push(OrderingPuzzleEvent { cause, text });
                }
            }
        }
        true
    });

    visit_sequences(start, events, &mut Vec::new(), &mut |_, runs| {
        some.retain(|event| runs_after(runs, event).is_empty());
        !some.is_empty()
    });
    (!some.is_empty()).then(|| some.swap_remove(dice.below(some.len())))
}

/// Removes the final remark that a rule is off. `None` if the text has no such remark.
fn strip_rule_off_note(text: &LocalizedText) -> Option<LocalizedText> {
    let arg = |wanted: &str| text.args().iter().find(|(name, _)| *name == wanted).map(|(_, arg)| arg);
    match (arg("first"), arg("next")) {
        (Some(LocalizedTextArgument::Said(first)), Some(LocalizedTextArgument::Said(next)))
            if next.name() == "event-rule-off" =>
        {
            Some(first.clone())
        }
        _ => None,
    }
}

impl OrderingPuzzle {
    /// Checks an order. Also returns the run that plays it, up to its end or its first deviation.
    #[must_use]
    pub fn judge(&self, order: &[usize]) -> (OrderingPuzzleVerdict, Run) {
        let mut runs = vec![self.start.clone()];
        for (place, event) in order.iter().enumerate() {
            let next = runs_after(&runs, &self.events[*event]);
            if !next.is_empty() {
                runs = next;
                continue;
            }

            let instead = runs.iter().find_map(|run| self.events[*event].cause.outcomes(run).next());
            let (run, instead) = match instead {
                Some((run, text)) => (run, Some(text)),
                None => (runs.swap_remove(0), None),
            };
            return (
                OrderingPuzzleVerdict::Wrong {
                    place,
                    instead,
                    pair: self.find_misordered_event(order, place),
                },
                run,
            );
        }

        let missing = (0..self.events.len()).find(|event| *event != self.odd && !order.contains(event));
        (missing.map_or(OrderingPuzzleVerdict::Right, OrderingPuzzleVerdict::Missing), runs.swap_remove(0))
    }

    /// Finds an event whose order with the one at `place` is the reverse in every right order.
    fn find_misordered_event(&self, order: &[usize], place: usize) -> Option<(usize, usize)> {
        let event = order[place];
        let always = |&(first, then): &(usize, usize)| {
            let at = |order: &[usize], wanted| order.iter().position(|event| *event == wanted);
            let right = |order: &Vec<usize>| Some(at(order, first)? < at(order, then)?);
            self.orders.iter().all(|order| right(order) == Some(true))
        };
        let later = order[place + 1..].iter().map(|other| (*other, event));
        let earlier = order[..place].iter().map(|other| (event, *other));
        later.chain(earlier).find(always)
    }

    /// Describes a verdict, with positions counted from 1.
    #[must_use]
    pub fn said(&self, verdict: &OrderingPuzzleVerdict, order: &[usize]) -> LocalizedText {
        let line = |event: usize| order.iter().position(|other| *other == event).map_or(0, |place| place + 1);
        match verdict {
            OrderingPuzzleVerdict::Right => say!("sort-right", others = self.orders.len() - 1),
            OrderingPuzzleVerdict::Missing(event) => {
                say!("sort-missing", event = self.events[*event].text.clone())
            }
            OrderingPuzzleVerdict::Wrong { place, instead, pair } => {
                let why = match (instead, self.events[order[*place]].cause) {
                    (Some(instead), _) => say!("sort-instead", instead = instead.clone()),
                    (None, PuzzleEventTrigger::Message(from, to)) => say!("sort-no-message", from, to),
                    (None, PuzzleEventTrigger::Command(server)) => say!("sort-no-leader", server),
                    (None, PuzzleEventTrigger::Timeout(server)) => say!("sort-no-timer", server),
                };
                let (first, then) = pair.map_or((0, 0), |(first, then)| (line(first), line(then)));
                say!("sort-wrong", line = place + 1, why, first, then)
            }
        }
    }
}

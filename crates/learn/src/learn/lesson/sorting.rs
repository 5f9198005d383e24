//! Generates puzzles in which the learner puts six events into a possible order.
//!
//! **An order is right if the cluster can go through exactly those events, each with the listed
//! description.** The simulator decides that by trying every possible trigger at each position. The order in
//! which the events were generated is irrelevant.

use super::script::Script;
use super::{Lesson, Move, Opening, Span, Step, quiz};
use crate::collections;
use crate::explain::{Scene, sentence};
use crate::i18n::{Arg, Said, say};
use crate::kv::Op;
use crate::raft::{Rule, Rules, ServerId, Timer};
use crate::sim::{Action, Content, Endpoint, Setup, What, within};
use crate::timeline::{Run, Start};
use rand::rngs::Xoshiro256PlusPlus;
use rand::{Rng, SeedableRng};
use std::ops::RangeInclusive;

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
pub enum Cause {
    /// A server's election timer fires.
    Timeout(ServerId),
    /// A client's command reaches a leader.
    Command(ServerId),
    /// A message from the first arrives at the second.
    Message(ServerId, ServerId),
}

/// One of the events to put in order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Happening {
    /// The event's trigger.
    pub cause: Cause,
    /// What happens: a sentence without a full stop.
    pub text: Said,
}

/// A puzzle of six events to order, and one that cannot happen.
#[derive(Clone, Debug)]
pub struct Sorting {
    /// A one-step lesson with the initial state and the instructions.
    pub lesson: Lesson,
    /// The events, shuffled.
    pub events: Vec<Happening>,
    /// The index of the event that is impossible in any position.
    pub odd: usize,
    /// Every right order of the possible events.
    pub orders: Vec<Vec<usize>>,
    start: Run,
}

/// Ignores `start` and `orders`, which follow from the other fields.
impl PartialEq for Sorting {
    fn eq(&self, other: &Sorting) -> bool {
        (&self.lesson, &self.events, self.odd) == (&other.lesson, &other.events, other.odd)
    }
}

/// The result of checking an order of events.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The order is possible and complete.
    Right,
    /// The order is possible, but omits this possible event.
    Missing(usize),
    /// The order is impossible.
    Wrong {
        /// The first position whose event cannot happen.
        place: usize,
        /// What happens there instead. `None` if the event's trigger is unavailable.
        instead: Option<Said>,
        /// The failing event and another that are swapped: every right order has the first before the second.
        pair: Option<(usize, usize)>,
    },
}

/// Generates the puzzle for a seed. `None` if no suitable one was found.
#[must_use]
pub fn sorting(seed: u64) -> Option<Sorting> {
    (0..TRIES).find_map(|n| {
        let drawn = seed.wrapping_mul(TRIES).wrapping_add(n);
        attempt(quiz::state(drawn, SERVERS)?, &mut Dice(Xoshiro256PlusPlus::seed_from_u64(drawn)))
    })
}

fn attempt(state: String, dice: &mut Dice) -> Option<Sorting> {
    let lesson = lesson(state);
    let start = lesson.opening(0).ok()?;
    let mut events = found(&start, dice)?;

    let from = [start.clone()];
    let orders = |events: &[Happening]| {
        let mut orders = Vec::new();
        each_way(&from, events, &mut Vec::new(), &mut |way, _| {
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

    let impossible = impossible(&from, &events, dice)?;
    let text = impossible.text.clone();
    events.push(impossible);
    dice.shuffle(&mut events);
    let odd = events.iter().position(|event| event.text == text)?;
    Some(Sorting { orders: orders(&events), lesson, events, odd, start })
}

fn lesson(state: String) -> Lesson {
    let prose = [say!("sort-about"), say!("sort-task")].map(|said| vec![Span::Plain(said.into())]);
    let script = Script { line: 1, moves: vec![(1, Move::Manual(true))] };
    let opening = Opening { line: 1, setup: Setup::new(SERVERS, 1), start: Start::State(state), script };
    let step = Step { prose: prose.into(), opening: Some(opening), ..Step::begin(1) };
    Lesson {
        title: say!("sort-title").into(),
        minutes: 3,
        source: String::new(),
        par: None,
        steps: vec![step],
    }
}

/// The random number generator of one puzzle.
struct Dice(Xoshiro256PlusPlus);

impl Dice {
    /// Returns a random index below `length`.
    fn below(&mut self, length: usize) -> usize {
        within(self.0.next_u64(), 0, length.saturating_sub(1) as u64) as usize
    }

    fn shuffle<T>(&mut self, things: &mut [T]) {
        (1..things.len()).for_each(|last| things.swap(last, self.below(last + 1)));
    }
}

impl Cause {
    /// Returns all triggers that are available now.
    fn all(run: &Run) -> Vec<Cause> {
        let servers = run.world().servers().iter().filter(|server| server.up);
        let own = servers.map(|server| match server.node.id() {
            leader if server.node.is_leader() => Cause::Command(leader),
            other => Cause::Timeout(other),
        });
        let messages = run.world().network().packets().filter_map(|packet| {
            let (from, to) = (packet.name.from.server()?, packet.name.to.server()?);
            Some(Cause::Message(from, to))
        });
        let mut all: Vec<Cause> = own.collect();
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
            Cause::Timeout(server) => vec![Action::Fire { server, timer: Timer::Election }],
            Cause::Command(server) => {
                vec![Action::Propose { server, op: Op::Put { key: "x".into(), value: "1".into() } }]
            }
            Cause::Message(from, to) => {
                let own = run.world().network().between(Endpoint::Server(from), Endpoint::Server(to));
                let raft = own.filter(|packet| matches!(packet.content, Content::Raft(_)));
                let mut names: Vec<_> = raft.map(|packet| packet.name).collect();
                collections::sort(&mut names);
                names.into_iter().map(|message| Action::Deliver { message }).collect()
            }
        }
    }

    /// Returns the resulting run and description for each of the trigger's actions.
    fn happens(self, run: &Run) -> impl Iterator<Item = (Run, Said)> {
        self.actions(run).into_iter().filter_map(|action| happen(run, action))
    }
}

/// Applies an action to a copy of the run, and describes its effect. Disk writes complete at once.
fn happen(before: &Run, action: Action) -> Option<(Run, Said)> {
    let mut run = before.clone();
    let new = run.world().events();
    run.act(action).ok()?;

    let is_hand = |what: &What| {
        matches!(what, What::Acted { action: Action::Fire { .. } | Action::Deliver { .. }, .. })
    };
    let event = run.events().iter().find(|event| event.id.0 >= new && !is_hand(&event.what))?;
    let text = if let What::Acted { action: Action::Propose { server, .. }, .. } = &event.what {
        let after = &event.change.as_ref()?.after;
        say!("sort-command", leader = *server, index = after.last_index, term = after.term)
    } else {
        // Leave the manual trigger and any wait for the disk out of the description.
        let mut event = (**event).clone();
        (event.causes[1], event.waiting) = (None, 0);
        sentence(&event, Scene::of(&run)).text
    };

    run.run_until(run.world().now_us());
    Some((run, text))
}

/// Samples six consecutive events. `None` if two have the same description.
fn found(start: &Run, dice: &mut Dice) -> Option<Vec<Happening>> {
    let (mut run, mut events) = (start.clone(), Vec::<Happening>::new());
    while events.len() < EVENTS {
        let mut causes = Cause::all(&run);
        let messages: Vec<Cause> =
            causes.iter().copied().filter(|cause| matches!(cause, Cause::Message(..))).collect();
        if !messages.is_empty() && dice.below(4) > 0 {
            // Prefer deliveries, which depend on earlier events. Independent events would fit in any order.
            causes = messages;
        }

        let cause = causes[dice.below(causes.len())];
        let (after, text) = cause.happens(&run).next()?;
        if events.iter().any(|event| event.text == text) {
            return None;
        }
        events.push(Happening { cause, text });
        run = after;
    }
    Some(events)
}

/// Returns every run in which `event` happens next, with its listed description.
fn after(runs: &[Run], event: &Happening) -> Vec<Run> {
    let ways = runs.iter().flat_map(|run| event.cause.happens(run));
    ways.filter(|(_, text)| *text == event.text).map(|(run, _)| run).collect()
}

/// Calls `see` for each possible sequence of the events, starting with the empty one, and its resulting runs.
/// Stops when `see` returns `false`.
fn each_way(
    runs: &[Run],
    events: &[Happening],
    way: &mut Vec<usize>,
    see: &mut dyn FnMut(&[usize], &[Run]) -> bool,
) -> bool {
    see(way, runs)
        && (0..events.len()).all(|next| {
            let after = if way.contains(&next) { Vec::new() } else { after(runs, &events[next]) };
            if after.is_empty() {
                return true;
            }
            way.push(next);
            let more = each_way(&after, events, way, see);
            way.pop();
            more
        })
}

/// An event that could happen somewhere among these if a rule were off, and never can with all rules on.
fn impossible(start: &[Run], events: &[Happening], dice: &mut Dice) -> Option<Happening> {
    let mut some: Vec<Happening> = Vec::new();
    each_way(start, events, &mut Vec::new(), &mut |_, runs| {
        let mut broken = runs[0].clone();
        let _ = broken.act(Action::SetRules { off: Rules::without(&FORBIDDING) });
        for cause in Cause::all(&broken) {
            for (_, text) in cause.happens(&broken) {
                let Some(text) = forbidden(&text) else { continue };
                if !some.iter().any(|event| event.text == text) {
                    some.push(Happening { cause, text });
                }
            }
        }
        true
    });

    each_way(start, events, &mut Vec::new(), &mut |_, runs| {
        some.retain(|event| after(runs, event).is_empty());
        !some.is_empty()
    });
    (!some.is_empty()).then(|| some.swap_remove(dice.below(some.len())))
}

/// Removes the final remark that a rule is off. `None` if the text has no such remark.
fn forbidden(text: &Said) -> Option<Said> {
    let arg = |wanted: &str| text.args().iter().find(|(name, _)| *name == wanted).map(|(_, arg)| arg);
    match (arg("first"), arg("next")) {
        (Some(Arg::Said(first)), Some(Arg::Said(next))) if next.name() == "event-rule-off" => {
            Some(first.clone())
        }
        _ => None,
    }
}

impl Sorting {
    /// Checks an order. Also returns the run that plays it, up to its end or its first deviation.
    #[must_use]
    pub fn judge(&self, order: &[usize]) -> (Verdict, Run) {
        let mut runs = vec![self.start.clone()];
        for (place, event) in order.iter().enumerate() {
            let next = after(&runs, &self.events[*event]);
            if !next.is_empty() {
                runs = next;
                continue;
            }

            let instead = runs.iter().find_map(|run| self.events[*event].cause.happens(run).next());
            let (run, instead) = match instead {
                Some((run, text)) => (run, Some(text)),
                None => (runs.swap_remove(0), None),
            };
            return (Verdict::Wrong { place, instead, pair: self.pair(order, place) }, run);
        }

        let missing = (0..self.events.len()).find(|event| *event != self.odd && !order.contains(event));
        (missing.map_or(Verdict::Right, Verdict::Missing), runs.swap_remove(0))
    }

    /// Finds an event whose order with the one at `place` is the reverse in every right order.
    fn pair(&self, order: &[usize], place: usize) -> Option<(usize, usize)> {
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
    pub fn said(&self, verdict: &Verdict, order: &[usize]) -> Said {
        let line = |event: usize| order.iter().position(|other| *other == event).map_or(0, |place| place + 1);
        match verdict {
            Verdict::Right => say!("sort-right", others = self.orders.len() - 1),
            Verdict::Missing(event) => say!("sort-missing", event = self.events[*event].text.clone()),
            Verdict::Wrong { place, instead, pair } => {
                let why = match (instead, self.events[order[*place]].cause) {
                    (Some(instead), _) => say!("sort-instead", instead = instead.clone()),
                    (None, Cause::Message(from, to)) => say!("sort-no-message", from, to),
                    (None, Cause::Command(server)) => say!("sort-no-leader", server),
                    (None, Cause::Timeout(server)) => say!("sort-no-timer", server),
                };
                let (first, then) = pair.map_or((0, 0), |(first, then)| (line(first), line(then)));
                say!("sort-wrong", line = place + 1, why, first, then)
            }
        }
    }
}

//! Six events to be put into an order in which they can happen.
//!
//! **An order is right if the cluster can go through the events one after the other, nothing happens in between, and each event reads as
//! it does in the list.** The engine decides that: at every place it tries whatever could bring the event about. The order in which the
//! events were once found counts for nothing.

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
/// The most attempts at finding six events that are worth it.
const TRIES: u64 = 400;
/// How many orders are right: with one, nothing shows that several can be; with many, there is nothing to find out.
const ORDERS: RangeInclusive<usize> = 2..=40;
/// Without one of these rules the event could happen that can't.
const FORBIDDING: [Rule; 5] = [
    Rule::OneVotePerTerm,
    Rule::LogUpToDate,
    Rule::PrevLogIndex,
    Rule::PrevLogTerm,
    Rule::CommitOnlyCurrentTerm,
];

/// What brings an event about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    /// A server's election timer fires.
    Timeout(ServerId),
    /// A client's command reaches a leader.
    Command(ServerId),
    /// A message from the first arrives at the second.
    Message(ServerId, ServerId),
}

/// An event of the list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Happening {
    /// What brings it about.
    pub cause: Cause,
    /// What happens: a sentence without a full stop.
    pub text: Said,
}

/// Six events, and one that can't happen.
#[derive(Clone, Debug)]
pub struct Sorting {
    /// The state from which they happen, and what it is about.
    pub lesson: Lesson,
    /// The events, shuffled.
    pub events: Vec<Happening>,
    /// The one of them that can't happen, wherever it is put.
    pub odd: usize,
    /// Every right order of the others.
    pub orders: Vec<Vec<usize>>,
    start: Run,
}

/// The start follows from the lesson.
impl PartialEq for Sorting {
    fn eq(&self, other: &Sorting) -> bool {
        (&self.lesson, &self.events, self.odd) == (&other.lesson, &other.events, other.odd)
    }
}

/// What the engine says of an order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// It can happen.
    Right,
    /// It can happen, but this event was left out, and can happen as well.
    Missing(usize),
    /// It can't.
    Wrong {
        /// The first place at which an event can't happen.
        place: usize,
        /// What happens there instead; without it, nothing brings the event about.
        instead: Option<Said>,
        /// Two events, one of them that one, that stand here the wrong way round: in every right order the first comes before the second.
        pair: Option<(usize, usize)>,
    },
}

/// The events of that seed.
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

/// Draws of one question.
struct Dice(Xoshiro256PlusPlus);

impl Dice {
    /// A place in a list that is so long.
    fn below(&mut self, length: usize) -> usize {
        within(self.0.next_u64(), 0, length.saturating_sub(1) as u64) as usize
    }

    fn shuffle<T>(&mut self, things: &mut [T]) {
        (1..things.len()).for_each(|last| things.swap(last, self.below(last + 1)));
    }
}

impl Cause {
    /// Everything that could bring an event about now.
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

    /// The actions that are this.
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

    /// Every way in which this can happen now: the run after it, and what has happened.
    fn happens(self, run: &Run) -> impl Iterator<Item = (Run, Said)> {
        self.actions(run).into_iter().filter_map(|action| happen(run, action))
    }
}

/// Does something, and says what happened. Disks finish at once.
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
        // The list tells what happens, and neither that it was done by hand nor what waits for a disk.
        let mut event = (**event).clone();
        (event.causes[1], event.waiting) = (None, 0);
        sentence(&event, Scene::of(&run)).text
    };
    run.run_until(run.world().now_us());
    Some((run, text))
}

/// Six events that happen one after the other, each of which reads differently.
fn found(start: &Run, dice: &mut Dice) -> Option<Vec<Happening>> {
    let (mut run, mut events) = (start.clone(), Vec::<Happening>::new());
    while events.len() < EVENTS {
        let mut causes = Cause::all(&run);
        let messages: Vec<Cause> =
            causes.iter().copied().filter(|cause| matches!(cause, Cause::Message(..))).collect();
        if !messages.is_empty() && dice.below(4) > 0 {
            // Events that have nothing to do with each other can happen in any order.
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

/// The runs after an event: one for each way in which it can happen as it reads.
fn after(runs: &[Run], event: &Happening) -> Vec<Run> {
    let ways = runs.iter().flat_map(|run| event.cause.happens(run));
    ways.filter(|(_, text)| *text == event.text).map(|(run, _)| run).collect()
}

/// Shows each sequence of these events that can happen, from none of them on, with the runs that are then possible; as long as `see`
/// wants to see more.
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

/// What a sentence says that ends with the remark that a rule is off.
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
    /// Whether the events can happen in this order, and the run that shows it: up to its end, or to what happens instead.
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

    /// The event at that place and another one, if they stand the other way round in every right order.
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

    /// A verdict in words. Lines are counted from 1, as they stand in that order.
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

//! Evaluates a goal on a cluster's state, and updates the goal's memory of earlier states.

use super::kind::Kind;
use super::parser::VARIABLES_MAX;
use super::syntax::{Domain, Expr, Recall, Relation, Variable};
use super::words::Word;
use super::{Memory, Scene, can_win};
use crate::check::Property;
use crate::check::outlook::{EntryFate, Outlook};
use crate::raft::{Configuration, Index, MAX_SERVERS, Node, RoleName, Rules, ServerId, Term, quorum};
use crate::sim::notation::Shorthand;
use std::cell::OnceCell;

/// The value of an expression in a goal.
#[derive(Clone, Copy)]
enum Value<'a> {
    Truth(bool),
    Number(i128),
    Server(Option<ServerId>),
    Role(Option<RoleName>),
    Log(Terms<'a>),
}

/// A log in a comparison: a server's log, or a literal list of terms.
#[derive(Clone, Copy)]
enum Terms<'a> {
    Of(&'a Node),
    Typed(&'a [Term]),
}

/// Evaluates expressions on one state of the cluster.
struct Look<'a, S> {
    scene: &'a S,
    memory: u64,
    /// The current value of each variable. A server is stored as its number.
    values: [u64; VARIABLES_MAX],
    /// Computed on first use, since it may need a search.
    outlook: OnceCell<Option<Outlook>>,
}

impl<'a, S> Look<'a, S> {
    fn new(scene: &'a S, memory: u64) -> Self {
        Look { scene, memory, values: [0; VARIABLES_MAX], outlook: OnceCell::new() }
    }
}

pub(super) fn is_decided(expr: &Expr, scene: &impl Scene) -> bool {
    !expr.asks_fate() || Look::new(scene, 0).outlook().is_some_and(|outlook| outlook.is_complete())
}

pub(super) fn holds(condition: &Expr, scene: &impl Scene, memory: Memory) -> bool {
    Look::new(scene, memory.0).truth(condition)
}

pub(super) fn number(number: &Expr, scene: &impl Scene) -> u64 {
    Look::new(scene, 0).number(number)
}

pub(super) fn remember(condition: &Expr, scene: &impl Scene, memory: Memory) -> Memory {
    let mut look = Look::new(scene, memory.0);
    look.note(condition);
    Memory(look.memory)
}

// Updating the memory.
impl<S: Scene> Look<'_, S> {
    /// Sets the memory bit of each `once` and `lost` whose condition holds now. Inner expressions go first,
    /// since outer ones may read their bits.
    fn note(&mut self, expr: &Expr) {
        expr.parts().into_iter().for_each(|part| self.note(part));
        match expr {
            Expr::Once(part, recall) => self.note_where(recall, &recall.axes, |look| look.truth(part)),
            Expr::Lost { index, of, recall } => {
                self.note_where(recall, &recall.axes, |look| look.stands(index, of));
            }
            _ => {}
        }
    }

    fn note_where(&mut self, recall: &Recall, axes: &[Variable], mut is_so: impl FnMut(&mut Self) -> bool) {
        self.each(axes, 0, false, &mut |look| {
            let bit = look.bit(recall);
            if look.memory & bit == 0 && is_so(look) {
                look.memory |= bit;
            }
            true
        });
    }

    /// Returns the memory bit for the variables' current values.
    fn bit(&self, recall: &Recall) -> u64 {
        recall.bit(&self.values)
    }

    /// Calls `look` for each assignment of `variables[from..]`. Stops and returns false as soon as it returns
    /// false. With `differ`, no two variables are the same server.
    fn each(
        &mut self,
        variables: &[Variable],
        from: usize,
        differ: bool,
        look: &mut dyn FnMut(&mut Self) -> bool,
    ) -> bool {
        let Some(variable) = variables.get(from) else { return look(self) };
        let values = match variable.domain {
            Domain::Servers => 1..=u64::from(self.scene.servers().min(MAX_SERVERS)),
            Domain::Numbers(first, last) => first..=last,
        };

        for value in values {
            self.values[variable.slot] = value;
            let taken =
                |other: &Variable| other.domain == Domain::Servers && self.values[other.slot] == value;
            let is_taken =
                differ && variable.domain == Domain::Servers && variables[..from].iter().any(taken);
            if !is_taken && !self.each(variables, from + 1, differ, look) {
                return false;
            }
        }
        true
    }
}

// Evaluating expressions.
impl<'a, S: Scene> Look<'a, S> {
    fn truth(&mut self, expr: &Expr) -> bool {
        matches!(self.value(expr), Value::Truth(true))
    }

    /// Evaluates a term or an index. A result out of range becomes `u64::MAX`, which matches no real one.
    fn number(&mut self, expr: &Expr) -> u64 {
        match self.value(expr) {
            Value::Number(number) => u64::try_from(number).unwrap_or(u64::MAX),
            _ => u64::MAX,
        }
    }

    fn server(&mut self, expr: &Expr) -> Option<ServerId> {
        match self.value(expr) {
            Value::Server(server) => server,
            _ => None,
        }
    }

    fn value<'v>(&mut self, expr: &'v Expr) -> Value<'v>
    where
        'a: 'v,
    {
        match expr {
            Expr::Number(number) => Value::Number(i128::from(*number)),
            Expr::Server(id) => Value::Server(Some(*id)),
            Expr::Nobody => Value::Server(None),
            Expr::Role(role) => Value::Role(Some(*role)),
            Expr::Log(terms) => Value::Log(Terms::Typed(terms)),
            Expr::Variable(variable) => match (variable.domain, self.values[variable.slot]) {
                (Domain::Servers, number) => Value::Server(u8::try_from(number).ok().and_then(ServerId::new)),
                (Domain::Numbers(..), number) => Value::Number(i128::from(number)),
            },
            Expr::Word(word, arguments) => self.word(*word, arguments),
            Expr::Count(variables, part) => {
                let mut count = 0;
                self.each(variables, 0, true, &mut |look| {
                    count += i128::from(look.truth(part));
                    true
                });
                Value::Number(count)
            }
            Expr::Sum(parts) => Value::Number(parts.iter().fold(0, |sum, (minus, part)| {
                let Value::Number(number) = self.value(part) else { return sum };
                if *minus { sum - number } else { sum + number }
            })),
            condition => Value::Truth(self.condition(condition)),
        }
    }

    fn condition(&mut self, expr: &Expr) -> bool {
        match expr {
            Expr::Committed { index, of, within } => {
                let index = Index(self.number(index));
                let Some((term, in_term)) = self.scene.committed(index) else { return false };
                let mut is = |wanted: &Option<Box<Expr>>, term: Term| {
                    wanted.as_ref().is_none_or(|wanted| self.number(wanted) == term.0)
                };
                is(of, term) && is(within, in_term)
            }
            Expr::Lost { index, of, recall } => {
                self.memory & self.bit(recall) != 0 && !self.stands(index, of)
            }
            Expr::Violated(Some(property)) => self.scene.violated(*property),
            Expr::Violated(None) => Property::ALL.into_iter().any(|property| self.scene.violated(property)),
            Expr::Once(_, recall) => self.memory & self.bit(recall) != 0,
            Expr::Compare(relation, one, other) => self.compare(*relation, one, other),
            Expr::Not(part) => !self.truth(part),
            Expr::And(parts) => parts.iter().all(|part| self.truth(part)),
            Expr::Or(parts) => parts.iter().any(|part| self.truth(part)),
            Expr::Implies(premise, conclusion) => !self.truth(premise) || self.truth(conclusion),
            Expr::Any(variables, part) => !self.each(variables, 0, true, &mut |look| !look.truth(part)),
            Expr::All(variables, part) => self.each(variables, 0, true, &mut |look| look.truth(part)),
            // The parser allows no other expression as a condition.
            _ => false,
        }
    }

    fn compare(&mut self, relation: Relation, one: &Expr, other: &Expr) -> bool {
        let equal = match (self.value(one), self.value(other)) {
            (Value::Number(one), Value::Number(other)) => return in_order(relation, one, other),
            (Value::Server(one), Value::Server(other)) => one == other,
            (Value::Role(one), Value::Role(other)) => one == other,
            (Value::Log(one), Value::Log(other)) => self.same_terms(one, other),
            _ => false,
        };
        equal == (relation == Relation::Equal)
    }

    fn word<'v>(&mut self, word: Word, arguments: &'v [Expr]) -> Value<'v>
    where
        'a: 'v,
    {
        let scene = self.scene;
        let number = |number: u64| Value::Number(i128::from(number));
        let [one, other] = [arguments.first(), arguments.get(1)];

        match word.arguments() {
            [] => {
                let leads = |id: &ServerId| role(scene, *id) == Some(RoleName::Leader);
                let servers = u32::from(scene.servers());
                return number(u64::from(match word {
                    Word::Servers => servers,
                    Word::Majority => quorum::majority_of(servers),
                    _ => ServerId::first(scene.servers()).filter(leads).count() as u32,
                }));
            }
            [Kind::Number] => {
                let given = one.map_or(u64::MAX, |one| self.number(one));
                let committed = || scene.committed(Index(given)).unwrap_or_default();
                return match word {
                    Word::LeaderOf => Value::Server(scene.leader_of(Term(given))),
                    Word::CommittedTerm => number(committed().0.0),
                    _ => number(committed().1.0),
                };
            }
            _ => {}
        }

        let id = one.and_then(|one| self.server(one));
        let Some((id, node)) = id.and_then(|id| Some((id, scene.node(id)?))) else { return nothing(word) };
        match word {
            Word::Up => Value::Truth(scene.up(id)),
            Word::CanWin => Value::Truth(can_win(scene, id)),
            Word::Role => Value::Role(role(scene, id)),
            Word::Term => number(node.term().0),
            Word::Vote => Value::Server(node.voted_for()),
            Word::Leader => Value::Server(node.leader().filter(|_| scene.up(id))),
            Word::Log => Value::Log(Terms::Of(node)),
            Word::Last => number(node.log().last_index().0),
            Word::LastTerm => number(node.log().last_term().0),
            Word::Snapshot => number(node.log().base_index().0),
            Word::Commit => number(node.commit().0),
            Word::Applied => number(node.applied().0),
            Word::TermAt => {
                let index = other.map_or(u64::MAX, |other| self.number(other));
                number(self.term_at(node, Index(index)).unwrap_or_default().0)
            }
            Word::Safe | Word::Open | Word::Doomed => {
                let index = Index(other.map_or(u64::MAX, |other| self.number(other)));
                let fate = self
                    .term_at(node, index)
                    .zip(self.outlook.get_or_init(|| self.outlook()).as_ref())
                    .map(|(term, it)| it.fate(index, term));
                Value::Truth(matches!(
                    (word, fate),
                    (Word::Safe, Some(EntryFate::Safe))
                        | (Word::Open, Some(EntryFate::Open))
                        | (Word::Doomed, Some(EntryFate::Doomed))
                ))
            }
            _ => match other.and_then(|other| self.server(other)) {
                Some(peer) => self.of_two(word, node, peer),
                None => nothing(word),
            },
        }
    }

    /// Evaluates a built-in function that takes two servers.
    fn of_two<'v>(&self, word: Word, node: &Node, peer: ServerId) -> Value<'v> {
        let progress = node.progress(peer).filter(|_| self.scene.up(node.id())).unwrap_or_default();
        match word {
            Word::Voter => Value::Truth(node.configuration().all_voters().contains(peer)),
            Word::WouldVote => {
                let recency = |node: &Node| (node.log().last_term(), node.log().last_index());
                Value::Truth(self.scene.node(peer).is_some_and(|peer| recency(peer) >= recency(node)))
            }
            Word::Next => Value::Number(progress.next.0.into()),
            Word::Match => Value::Number(progress.matched.0.into()),
            Word::Agree => self.scene.node(peer).map_or(nothing(word), |peer| {
                let ends = node.log().last_index().min(peer.log().last_index());
                let differ =
                    |index: &u64| self.term_at(node, Index(*index)) != self.term_at(peer, Index(*index));
                Value::Number((1..=ends.0).find(differ).map_or(ends.0, |index| index - 1).into())
            }),
            _ => nothing(word),
        }
    }

    /// Computes which logs future leaders can have. `None` unless all rules are on and all servers are
    /// voters.
    fn outlook(&self) -> Option<Outlook> {
        let scene = self.scene;
        let state = |server: ServerId| {
            let node = scene.node(server)?;
            let terms = (1..=node.log().last_index().0).map(|index| self.term_at(node, Index(index)));
            let (role, entries) = (role(scene, server), terms.collect::<Option<_>>()?);
            (*node.configuration() == Configuration::of_first(scene.servers())).then(|| Shorthand {
                server,
                role,
                term: node.term(),
                covered: 0,
                entries,
                commit: node.commit(),
            })
        };

        let servers: Vec<Shorthand> = ServerId::first(scene.servers()).map(state).collect::<Option<_>>()?;
        (scene.rules() == Rules::ALL_ON).then(|| Outlook::of(&servers))
    }

    /// Returns the term of a server's entry. For a compacted entry, uses the term that was committed at that
    /// index.
    fn term_at(&self, node: &Node, index: Index) -> Option<Term> {
        let log = node.log();
        match log.term_at(index).filter(|_| index > Index(0)) {
            None if index < log.base_index() => self.scene.committed(index).map(|(term, _)| term),
            term => term,
        }
    }

    /// Whether any server, even a crashed one, has the entry with this index and term.
    fn stands(&mut self, index: &Expr, of: &Expr) -> bool {
        let (index, term) = (Index(self.number(index)), Term(self.number(of)));
        let mut nodes = ServerId::first(self.scene.servers()).filter_map(|id| self.scene.node(id));
        nodes.any(|node| self.term_at(node, index) == Some(term))
    }

    fn same_terms(&self, one: Terms, other: Terms) -> bool {
        let length = |terms: Terms| match terms {
            Terms::Of(node) => node.log().last_index().0,
            Terms::Typed(terms) => terms.len() as u64,
        };
        let term = |terms: Terms, index: u64| match terms {
            Terms::Of(node) => self.term_at(node, Index(index)),
            Terms::Typed(terms) => terms.get(index as usize - 1).copied(),
        };

        length(one) == length(other) && (1..=length(one)).all(|index| term(one, index) == term(other, index))
    }
}

/// A server's role; one that is down has none.
fn role(scene: &impl Scene, id: ServerId) -> Option<RoleName> {
    scene.node(id).filter(|_| scene.up(id)).map(|node| node.role().name())
}

/// Returns the result of a built-in function for a server that does not exist.
fn nothing<'v>(word: Word) -> Value<'v> {
    match word.result() {
        Kind::Truth => Value::Truth(false),
        Kind::Number => Value::Number(0),
        Kind::Server => Value::Server(None),
        Kind::Role => Value::Role(None),
        Kind::Log => Value::Log(Terms::Typed(&[])),
    }
}

fn in_order(relation: Relation, one: i128, other: i128) -> bool {
    match relation {
        Relation::Equal => one == other,
        Relation::Unequal => one != other,
        Relation::Less => one < other,
        Relation::AtMost => one <= other,
        Relation::More => one > other,
        Relation::AtLeast => one >= other,
    }
}

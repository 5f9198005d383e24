//! Evaluates a goal on a cluster's state, and updates the goal's memory of earlier states.

use super::builtins::GoalBuiltin;
use super::client_result::{RequestStatus, value_read};
use super::expr_type::GoalExprType;
use super::parser::VARIABLES_MAX;
use super::syntax::{ComparisonOperator, GoalExpr, GoalMemoryBitRange, QuantifiedVariable, QuantifierDomain};
use super::{GoalContext, GoalMemory, can_win};
use crate::Property;
use crate::entry_fate::{ElectableLogs, EntryFate};
use std::cell::OnceCell;
use wavetank_raft::{Configuration, Index, MAX_SERVERS, Node, RoleName, Rules, ServerId, Term, quorum};
use wavetank_sim::notation::ServerShorthand;
use wavetank_sim::{Client, ClientId};

/// The value of an expression in a goal.
#[derive(Clone, Copy)]
enum GoalValue<'a> {
    Truth(bool),
    Number(i128),
    Server(Option<ServerId>),
    Role(Option<RoleName>),
    Log(GoalLogOperand<'a>),
    Text(Option<&'a str>),
    Status(Option<RequestStatus>),
    /// What a client has read before any value came back. No comparison with it holds.
    Undefined,
}

impl GoalValue<'_> {
    fn to_number(self) -> Option<i128> {
        match self {
            GoalValue::Number(number) => Some(number),
            GoalValue::Text(text) => text?.parse().ok(),
            _ => None,
        }
    }
}

/// A log in a comparison: a server's log, or a literal list of terms.
#[derive(Clone, Copy)]
enum GoalLogOperand<'a> {
    Of(&'a Node),
    Typed(&'a [Term]),
}

/// Evaluates expressions on one state of the cluster.
struct GoalEvaluator<'a, S> {
    context: &'a S,
    memory: u64,
    /// The current value of each variable. A server is stored as its number.
    values: [u64; VARIABLES_MAX],
    /// Computed on first use, since it may need a search.
    electable_logs: OnceCell<Option<ElectableLogs>>,
}

impl<'a, S> GoalEvaluator<'a, S> {
    fn new(scene: &'a S, memory: u64) -> Self {
        GoalEvaluator { context: scene, memory, values: [0; VARIABLES_MAX], electable_logs: OnceCell::new() }
    }
}

pub(super) fn is_decided(expr: &GoalExpr, scene: &impl GoalContext) -> bool {
    if expr.needs_world() && scene.simulated_world().is_none() {
        return false;
    }
    !expr.asks_fate()
        || GoalEvaluator::new(scene, 0).electable_logs().is_some_and(|outlook| outlook.is_complete())
}

pub(super) fn holds(condition: &GoalExpr, scene: &impl GoalContext, memory: GoalMemory) -> bool {
    GoalEvaluator::new(scene, memory.0).truth(condition)
}

pub(super) fn number(number: &GoalExpr, scene: &impl GoalContext) -> u64 {
    GoalEvaluator::new(scene, 0).eval_number(number)
}

pub(super) fn remember(condition: &GoalExpr, scene: &impl GoalContext, memory: GoalMemory) -> GoalMemory {
    let mut look = GoalEvaluator::new(scene, memory.0);
    look.update_memory(condition);
    GoalMemory(look.memory)
}

// Updating the memory.
impl<S: GoalContext> GoalEvaluator<'_, S> {
    /// Sets the memory bit of each `once` and `lost` whose condition holds now. Inner expressions go first,
    /// since outer ones may read their bits.
    fn update_memory(&mut self, expr: &GoalExpr) {
        expr.children().into_iter().for_each(|part| self.update_memory(part));
        match expr {
            GoalExpr::Once(part, recall) => {
                self.set_bits_where(recall, &recall.axes, |look| look.truth(part))
            }
            GoalExpr::Lost { index, of, recall } => {
                self.set_bits_where(recall, &recall.axes, |look| look.is_in_any_log(index, of));
            }
            _ => {}
        }
    }

    fn set_bits_where(
        &mut self,
        recall: &GoalMemoryBitRange,
        axes: &[QuantifiedVariable],
        mut is_so: impl FnMut(&mut Self) -> bool,
    ) {
        self.for_each_binding(axes, 0, false, &mut |look| {
            let bit = look.memory_bit(recall);
            if look.memory & bit == 0 && is_so(look) {
                look.memory |= bit;
            }
            true
        });
    }

    /// Returns the memory bit for the variables' current values.
    fn memory_bit(&self, recall: &GoalMemoryBitRange) -> u64 {
        recall.mask_for(&self.values)
    }

    /// Calls `look` for each assignment of `variables[from..]`. Stops and returns false as soon as it returns
    /// false. With `differ`, no two variables are the same server.
    fn for_each_binding(
        &mut self,
        variables: &[QuantifiedVariable],
        from: usize,
        differ: bool,
        look: &mut dyn FnMut(&mut Self) -> bool,
    ) -> bool {
        let Some(variable) = variables.get(from) else { return look(self) };
        let values = match variable.domain {
            QuantifierDomain::Servers => 1..=u64::from(self.context.servers().min(MAX_SERVERS)),
            QuantifierDomain::Numbers(first, last) => first..=last,
        };

        for value in values {
            self.values[variable.slot] = value;
            let taken = |other: &QuantifiedVariable| {
                other.domain == QuantifierDomain::Servers && self.values[other.slot] == value
            };
            let is_taken =
                differ && variable.domain == QuantifierDomain::Servers && variables[..from].iter().any(taken);
            if !is_taken && !self.for_each_binding(variables, from + 1, differ, look) {
                return false;
            }
        }
        true
    }
}

// Evaluating expressions.
impl<'a, S: GoalContext> GoalEvaluator<'a, S> {
    fn truth(&mut self, expr: &GoalExpr) -> bool {
        matches!(self.value(expr), GoalValue::Truth(true))
    }

    /// Evaluates a term or an index. A result out of range becomes `u64::MAX`, which matches no real one.
    fn eval_number(&mut self, expr: &GoalExpr) -> u64 {
        self.value(expr).to_number().and_then(|number| u64::try_from(number).ok()).unwrap_or(u64::MAX)
    }

    fn server(&mut self, expr: &GoalExpr) -> Option<ServerId> {
        match self.value(expr) {
            GoalValue::Server(server) => server,
            _ => None,
        }
    }

    fn value<'v>(&mut self, expr: &'v GoalExpr) -> GoalValue<'v>
    where
        'a: 'v,
    {
        match expr {
            GoalExpr::Number(number) => GoalValue::Number(i128::from(*number)),
            GoalExpr::Server(id) => GoalValue::Server(Some(*id)),
            GoalExpr::NoServer => GoalValue::Server(None),
            GoalExpr::Role(role) => GoalValue::Role(Some(*role)),
            GoalExpr::Log(terms) => GoalValue::Log(GoalLogOperand::Typed(terms)),
            GoalExpr::Text(text) => GoalValue::Text(text.as_deref()),
            GoalExpr::Status(status) => GoalValue::Status(*status),
            GoalExpr::Variable(variable) => match (variable.domain, self.values[variable.slot]) {
                (QuantifierDomain::Servers, number) => {
                    GoalValue::Server(u8::try_from(number).ok().and_then(ServerId::new))
                }
                (QuantifierDomain::Numbers(..), number) => GoalValue::Number(i128::from(number)),
            },
            GoalExpr::Word(word, arguments) if word.needs_world() => {
                self.call_on_world(*word, arguments).unwrap_or(default_result(*word))
            }
            GoalExpr::Word(word, arguments) => self.call_builtin(*word, arguments),
            GoalExpr::Count(variables, part) => {
                let mut count = 0;
                self.for_each_binding(variables, 0, true, &mut |look| {
                    count += i128::from(look.truth(part));
                    true
                });
                GoalValue::Number(count)
            }
            GoalExpr::Sum(parts) => GoalValue::Number(parts.iter().fold(0, |sum, (minus, part)| {
                let GoalValue::Number(number) = self.value(part) else { return sum };
                if *minus { sum - number } else { sum + number }
            })),
            condition => GoalValue::Truth(self.condition(condition)),
        }
    }

    fn condition(&mut self, expr: &GoalExpr) -> bool {
        match expr {
            GoalExpr::Committed { index, of, within } => {
                let index = Index(self.eval_number(index));
                let Some((term, in_term)) = self.context.committed(index) else { return false };
                let mut is = |wanted: &Option<Box<GoalExpr>>, term: Term| {
                    wanted.as_ref().is_none_or(|wanted| self.eval_number(wanted) == term.0)
                };
                is(of, term) && is(within, in_term)
            }
            GoalExpr::Lost { index, of, recall } => {
                self.memory & self.memory_bit(recall) != 0 && !self.is_in_any_log(index, of)
            }
            GoalExpr::Violated(Some(property)) => self.context.violated(*property),
            GoalExpr::Violated(None) => {
                Property::ALL.into_iter().any(|property| self.context.violated(property))
            }
            GoalExpr::Once(_, recall) => self.memory & self.memory_bit(recall) != 0,
            GoalExpr::Compare(relation, one, other) => self.compare(*relation, one, other),
            GoalExpr::Not(part) => !self.truth(part),
            GoalExpr::And(parts) => parts.iter().all(|part| self.truth(part)),
            GoalExpr::Or(parts) => parts.iter().any(|part| self.truth(part)),
            GoalExpr::Implies(premise, conclusion) => !self.truth(premise) || self.truth(conclusion),
            GoalExpr::Any(variables, part) => {
                !self.for_each_binding(variables, 0, true, &mut |look| !look.truth(part))
            }
            GoalExpr::All(variables, part) => {
                self.for_each_binding(variables, 0, true, &mut |look| look.truth(part))
            }
            // The parser allows no other expression as a condition.
            _ => false,
        }
    }

    fn compare(&mut self, relation: ComparisonOperator, one: &GoalExpr, other: &GoalExpr) -> bool {
        let equal = match (self.value(one), self.value(other)) {
            (GoalValue::Number(one), GoalValue::Number(other)) => {
                return compare_numbers(relation, one, other);
            }
            (GoalValue::Server(one), GoalValue::Server(other)) => one == other,
            (GoalValue::Role(one), GoalValue::Role(other)) => one == other,
            (GoalValue::Log(one), GoalValue::Log(other)) => self.same_terms(one, other),
            (GoalValue::Status(one), GoalValue::Status(other)) => one == other,
            (GoalValue::Text(one), GoalValue::Text(other)) if !relation.is_ordering() => one == other,
            (GoalValue::Undefined, _) | (_, GoalValue::Undefined) => return false,
            (one, other) => {
                return match one.to_number().zip(other.to_number()) {
                    Some((one, other)) => compare_numbers(relation, one, other),
                    None => relation == ComparisonOperator::Unequal,
                };
            }
        };
        equal == (relation == ComparisonOperator::Equal)
    }

    fn call_builtin<'v>(&mut self, word: GoalBuiltin, arguments: &'v [GoalExpr]) -> GoalValue<'v>
    where
        'a: 'v,
    {
        let scene = self.context;
        let number = |number: u64| GoalValue::Number(i128::from(number));
        let [one, other] = [arguments.first(), arguments.get(1)];

        match word.arguments() {
            [] => {
                let leads = |id: &ServerId| role(scene, *id) == Some(RoleName::Leader);
                let servers = u32::from(scene.servers());
                return number(u64::from(match word {
                    GoalBuiltin::Servers => servers,
                    GoalBuiltin::Majority => quorum::majority_of(servers),
                    _ => ServerId::first(scene.servers()).filter(leads).count() as u32,
                }));
            }
            [GoalExprType::Number] => {
                let given = one.map_or(u64::MAX, |one| self.eval_number(one));
                let committed = || scene.committed(Index(given)).unwrap_or_default();
                return match word {
                    GoalBuiltin::LeaderOf => GoalValue::Server(scene.leader_of(Term(given))),
                    GoalBuiltin::CommittedTerm => number(committed().0.0),
                    _ => number(committed().1.0),
                };
            }
            _ => {}
        }

        let id = one.and_then(|one| self.server(one));
        let Some((id, node)) = id.and_then(|id| Some((id, scene.node(id)?))) else {
            return default_result(word);
        };
        match word {
            GoalBuiltin::Up => GoalValue::Truth(scene.up(id)),
            GoalBuiltin::CanWin => GoalValue::Truth(can_win(scene, id)),
            GoalBuiltin::Role => GoalValue::Role(role(scene, id)),
            GoalBuiltin::Term => number(node.term().0),
            GoalBuiltin::Vote => GoalValue::Server(node.voted_for()),
            GoalBuiltin::Leader => GoalValue::Server(node.leader().filter(|_| scene.up(id))),
            GoalBuiltin::Log => GoalValue::Log(GoalLogOperand::Of(node)),
            GoalBuiltin::Last => number(node.log().last_index().0),
            GoalBuiltin::LastTerm => number(node.log().last_term().0),
            GoalBuiltin::Snapshot => number(node.log().base_index().0),
            GoalBuiltin::Commit => number(node.commit().0),
            GoalBuiltin::Applied => number(node.applied().0),
            GoalBuiltin::TermAt => {
                let index = other.map_or(u64::MAX, |other| self.eval_number(other));
                number(self.term_at(node, Index(index)).unwrap_or_default().0)
            }
            GoalBuiltin::Safe | GoalBuiltin::Open | GoalBuiltin::Doomed => {
                let index = Index(other.map_or(u64::MAX, |other| self.eval_number(other)));
                let fate = self
                    .term_at(node, index)
                    .zip(self.electable_logs.get_or_init(|| self.electable_logs()).as_ref())
                    .map(|(term, it)| it.fate(index, term));
                GoalValue::Truth(matches!(
                    (word, fate),
                    (GoalBuiltin::Safe, Some(EntryFate::Safe))
                        | (GoalBuiltin::Open, Some(EntryFate::Open))
                        | (GoalBuiltin::Doomed, Some(EntryFate::Doomed))
                ))
            }
            _ => match other.and_then(|other| self.server(other)) {
                Some(peer) => self.call_with_two_servers(word, node, peer),
                None => default_result(word),
            },
        }
    }

    /// Evaluates `value`, `result` or `read`.
    fn call_on_world(&mut self, word: GoalBuiltin, arguments: &[GoalExpr]) -> Option<GoalValue<'a>> {
        Some(match (word, arguments) {
            (GoalBuiltin::Value, [server, GoalExpr::Text(Some(key))]) => {
                let id = self.server(server)?;
                GoalValue::Text(self.context.simulated_world()?.server(id)?.store.get(key))
            }
            (GoalBuiltin::Result, [client]) => GoalValue::Status(RequestStatus::of(self.client(client)?)),
            (GoalBuiltin::Read, [client]) => GoalValue::Text(value_read(self.client(client)?)?),
            _ => return None,
        })
    }

    fn client(&mut self, expr: &GoalExpr) -> Option<&'a Client> {
        let id = match expr {
            GoalExpr::Client(id) => *id,
            server => ClientId::local_to(self.server(server)?),
        };
        self.context.simulated_world()?.client(id)
    }

    /// Evaluates a built-in function that takes two servers.
    fn call_with_two_servers<'v>(&self, word: GoalBuiltin, node: &Node, peer: ServerId) -> GoalValue<'v> {
        let progress = node.progress(peer).filter(|_| self.context.up(node.id())).unwrap_or_default();
        match word {
            GoalBuiltin::Voter => GoalValue::Truth(node.configuration().all_voters().contains(peer)),
            GoalBuiltin::WouldVote => {
                let recency = |node: &Node| (node.log().last_term(), node.log().last_index());
                GoalValue::Truth(self.context.node(peer).is_some_and(|peer| recency(peer) >= recency(node)))
            }
            GoalBuiltin::Next => GoalValue::Number(progress.next.0.into()),
            GoalBuiltin::Match => GoalValue::Number(progress.matched.0.into()),
            GoalBuiltin::Agree => self.context.node(peer).map_or(default_result(word), |peer| {
                let ends = node.log().last_index().min(peer.log().last_index());
                let differ =
                    |index: &u64| self.term_at(node, Index(*index)) != self.term_at(peer, Index(*index));
                GoalValue::Number((1..=ends.0).find(differ).map_or(ends.0, |index| index - 1).into())
            }),
            _ => default_result(word),
        }
    }

    /// Computes which logs future leaders can have. `None` unless all rules are on and all servers are
    /// voters.
    fn electable_logs(&self) -> Option<ElectableLogs> {
        let scene = self.context;
        let state = |server: ServerId| {
            let node = scene.node(server)?;
            let terms = (1..=node.log().last_index().0).map(|index| self.term_at(node, Index(index)));
            let (role, entries) = (role(scene, server), terms.collect::<Option<_>>()?);
            (*node.configuration() == Configuration::of_first(scene.servers())).then(|| ServerShorthand {
                server,
                role,
                term: node.term(),
                covered: 0,
                entries,
                commit: node.commit(),
            })
        };

        let servers: Vec<ServerShorthand> =
            ServerId::first(scene.servers()).map(state).collect::<Option<_>>()?;
        (scene.rules() == Rules::ALL_ON).then(|| ElectableLogs::of(&servers))
    }

    /// Returns the term of a server's entry. For a compacted entry, uses the term that was committed at that
    /// index.
    fn term_at(&self, node: &Node, index: Index) -> Option<Term> {
        let log = node.log();
        match log.term_at(index).filter(|_| index > Index(0)) {
            None if index < log.base_index() => self.context.committed(index).map(|(term, _)| term),
            term => term,
        }
    }

    /// Whether any server, even a crashed one, has the entry with this index and term.
    fn is_in_any_log(&mut self, index: &GoalExpr, of: &GoalExpr) -> bool {
        let (index, term) = (Index(self.eval_number(index)), Term(self.eval_number(of)));
        let mut nodes = ServerId::first(self.context.servers()).filter_map(|id| self.context.node(id));
        nodes.any(|node| self.term_at(node, index) == Some(term))
    }

    fn same_terms(&self, one: GoalLogOperand, other: GoalLogOperand) -> bool {
        let length = |terms: GoalLogOperand| match terms {
            GoalLogOperand::Of(node) => node.log().last_index().0,
            GoalLogOperand::Typed(terms) => terms.len() as u64,
        };
        let term = |terms: GoalLogOperand, index: u64| match terms {
            GoalLogOperand::Of(node) => self.term_at(node, Index(index)),
            GoalLogOperand::Typed(terms) => terms.get(index as usize - 1).copied(),
        };

        length(one) == length(other) && (1..=length(one)).all(|index| term(one, index) == term(other, index))
    }
}

/// A server's role; one that is down has none.
fn role(scene: &impl GoalContext, id: ServerId) -> Option<RoleName> {
    scene.node(id).filter(|_| scene.up(id)).map(|node| node.role().name())
}

/// Returns the result of a built-in function for a server or client that does not exist.
fn default_result<'v>(word: GoalBuiltin) -> GoalValue<'v> {
    match word.result() {
        GoalExprType::Truth => GoalValue::Truth(false),
        GoalExprType::Number => GoalValue::Number(0),
        GoalExprType::Server => GoalValue::Server(None),
        GoalExprType::Role => GoalValue::Role(None),
        GoalExprType::Log => GoalValue::Log(GoalLogOperand::Typed(&[])),
        GoalExprType::Result => GoalValue::Status(None),
        GoalExprType::Value | GoalExprType::Client => GoalValue::Undefined,
    }
}

fn compare_numbers(relation: ComparisonOperator, one: i128, other: i128) -> bool {
    match relation {
        ComparisonOperator::Equal => one == other,
        ComparisonOperator::Unequal => one != other,
        ComparisonOperator::Less => one < other,
        ComparisonOperator::AtMost => one <= other,
        ComparisonOperator::More => one > other,
        ComparisonOperator::AtLeast => one >= other,
    }
}

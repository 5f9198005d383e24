//! Evaluates a goal on a partly known state, in Kleene's three-valued logic: true, false or unknown (`None`).
//!
//! Numbers are intervals, so one known leader decides `leaders >= 1` whatever the other servers are. This is
//! separate from `eval.rs`, which a search calls for every state and which must stay fast.

use super::Goal;
use super::builtins::GoalBuiltin;
use super::expr_type::GoalExprType;
use super::parser::VARIABLES_MAX;
use super::partly_known_state::{PartialClusterState, PartialCommitInfo, PartialServerState};
use super::syntax::{ComparisonOperator, GoalExpr, QuantifiedVariable, QuantifierDomain};
use crate::Property;
use std::collections::BTreeSet;
use wavetank_raft::{RoleName, ServerId, ServerSet, Term, quorum};

type ThreeValuedBool = Option<bool>;

fn not(truth: ThreeValuedBool) -> ThreeValuedBool {
    truth.map(|truth| !truth)
}

fn any(truths: impl IntoIterator<Item = ThreeValuedBool>) -> ThreeValuedBool {
    NumberInterval::exactly(0).is_below(NumberInterval::count(truths))
}

fn all(truths: impl IntoIterator<Item = ThreeValuedBool>) -> ThreeValuedBool {
    not(any(truths.into_iter().map(not)))
}

fn same<T: PartialEq>(one: Option<T>, other: Option<T>) -> ThreeValuedBool {
    Some(one? == other?)
}

/// The inclusive lower and upper bounds of a partly known number.
#[derive(Clone, Copy)]
struct NumberInterval(i128, i128);

impl NumberInterval {
    fn exactly(number: u64) -> NumberInterval {
        NumberInterval(number.into(), number.into())
    }

    fn of(number: Option<u64>) -> NumberInterval {
        number.map_or(NumberInterval(0, u64::MAX.into()), NumberInterval::exactly)
    }

    fn count(truths: impl IntoIterator<Item = ThreeValuedBool>) -> NumberInterval {
        truths.into_iter().fold(NumberInterval(0, 0), |NumberInterval(least, most), truth| {
            NumberInterval(least + i128::from(truth == Some(true)), most + i128::from(truth != Some(false)))
        })
    }

    /// Returns the number if it is known exactly. One out of range becomes `u64::MAX`, which matches no real
    /// term or index.
    fn exact_value(self) -> Option<u64> {
        (self.0 == self.1).then(|| u64::try_from(self.0).unwrap_or(u64::MAX))
    }

    fn is_below(self, other: NumberInterval) -> ThreeValuedBool {
        if self.1 < other.0 { Some(true) } else { (self.0 >= other.1).then_some(false) }
    }

    fn equals(self, other: NumberInterval) -> ThreeValuedBool {
        not(any([self.is_below(other), other.is_below(self)]))
    }
}

/// A log in a comparison: a server's log, or a literal list of terms.
#[derive(Clone, Copy)]
enum LogComparisonOperand<'a> {
    Of(ServerId),
    Typed(&'a [Term]),
}

/// The state that built-in functions see when their server argument is `none`.
const NO_SERVER: PartialServerState = PartialServerState {
    up: Some(false),
    role: Some(None),
    term: Some(0),
    vote: Some(None),
    leader: Some(None),
    last: Some(0),
    commit: Some(0),
    voters: Some(ServerSet::EMPTY),
};

/// Evaluates a goal on successive, partly known states.
#[derive(Clone, Debug)]
pub struct ThreeValuedGoalMonitor<'a> {
    condition: &'a GoalExpr,
    past: ThreeValuedGoalMemory,
    missing: BTreeSet<&'static str>,
}

/// A goal's memory bits: the conditions that certainly held earlier, and those that may have.
#[derive(Clone, Copy, Debug, Default)]
struct ThreeValuedGoalMemory {
    surely: u64,
    maybe: u64,
}

impl<'a> ThreeValuedGoalMonitor<'a> {
    /// Creates a monitor that has seen no state yet.
    #[must_use]
    pub fn new(goal: &'a Goal) -> ThreeValuedGoalMonitor<'a> {
        ThreeValuedGoalMonitor {
            condition: &goal.condition,
            past: ThreeValuedGoalMemory::default(),
            missing: BTreeSet::new(),
        }
    }

    /// Observes the next state. Returns whether the goal holds in it, or `None` if too little is known.
    pub fn observe(&mut self, evidence: &dyn PartialClusterState) -> Option<bool> {
        let mut look = ThreeValuedGoalEvaluator {
            evidence,
            past: self.past,
            values: [0; VARIABLES_MAX],
            missing: BTreeSet::new(),
        };
        look.update_memory(self.condition);
        let truth = look.truth(self.condition);

        self.past = look.past;
        if truth.is_none() {
            self.missing.extend(look.missing);
        }
        truth
    }

    /// Returns the names of the functions whose values were unknown when the goal could not be decided.
    pub fn missing(&self) -> impl Iterator<Item = &'static str> {
        self.missing.iter().copied()
    }
}

/// Evaluates expressions on one partly known state.
struct ThreeValuedGoalEvaluator<'a> {
    evidence: &'a dyn PartialClusterState,
    past: ThreeValuedGoalMemory,
    values: [u64; VARIABLES_MAX],
    missing: BTreeSet<&'static str>,
}

// Variables and memory.
impl ThreeValuedGoalEvaluator<'_> {
    /// Returns `value`, and records the function name `word` if the value is unknown.
    fn record_if_unknown<T>(&mut self, word: &'static str, value: Option<T>) -> Option<T> {
        self.missing.extend(value.is_none().then_some(word));
        value
    }

    /// Calls `see` for each assignment of `variables`. If the bit set `taken` is given, server variables
    /// differ from its members and from each other.
    fn for_each_binding(
        &mut self,
        variables: &[QuantifiedVariable],
        taken: Option<u16>,
        see: &mut dyn FnMut(&mut Self),
    ) {
        let Some((variable, rest)) = variables.split_first() else { return see(self) };
        let values = match variable.domain {
            QuantifierDomain::Servers => 1..=self.evidence.servers().len() as u64,
            QuantifierDomain::Numbers(first, last) => first..=last,
        };

        for value in values {
            let bit = if variable.domain == QuantifierDomain::Servers { 1 << value } else { 0 };
            if taken.is_none_or(|taken| taken & bit == 0) {
                self.values[variable.slot] = value;
                self.for_each_binding(rest, taken.map(|taken| taken | bit), see);
            }
        }
    }

    fn cases(&mut self, variables: &[QuantifiedVariable], part: &GoalExpr) -> Vec<ThreeValuedBool> {
        let mut truths = Vec::new();
        self.for_each_binding(variables, Some(0), &mut |look| truths.push(look.truth(part)));
        truths
    }

    /// Updates the memory bits for the current state, inner expressions first.
    fn update_memory(&mut self, expr: &GoalExpr) {
        expr.children().into_iter().for_each(|part| self.update_memory(part));
        let (GoalExpr::Once(_, recall) | GoalExpr::Lost { recall, .. }) = expr else { return };
        self.for_each_binding(&recall.axes, None, &mut |look| {
            let truth = match expr {
                GoalExpr::Once(part, _) => look.truth(part),
                GoalExpr::Lost { index, of, .. } => look.is_in_any_log(index, of),
                _ => None,
            };

            let bit = recall.mask_for(&look.values);
            look.past.surely |= if truth == Some(true) { bit } else { 0 };
            look.past.maybe |= if truth == Some(false) { 0 } else { bit };
        });
    }

    fn recalled(&self, bit: u64) -> ThreeValuedBool {
        if self.past.surely & bit != 0 { Some(true) } else { (self.past.maybe & bit == 0).then_some(false) }
    }
}

// Conditions.
impl ThreeValuedGoalEvaluator<'_> {
    fn truth(&mut self, expr: &GoalExpr) -> ThreeValuedBool {
        let (word, truth) = match expr {
            GoalExpr::Word(word, arguments) => (word.name(), self.predicate(*word, arguments)),
            GoalExpr::Committed { index, of, within } => {
                ("committed", self.committed(index, of.as_deref(), within.as_deref()))
            }
            GoalExpr::Lost { index, of, recall } => (
                "lost",
                all([self.recalled(recall.mask_for(&self.values)), not(self.is_in_any_log(index, of))]),
            ),
            GoalExpr::Once(_, recall) => ("once", self.recalled(recall.mask_for(&self.values))),
            GoalExpr::Violated(Some(property)) => ("violated", self.evidence.violated(*property)),
            GoalExpr::Violated(None) => {
                ("violated", any(Property::ALL.map(|one| self.evidence.violated(one))))
            }
            _ => return self.connective(expr),
        };
        self.record_if_unknown(word, truth)
    }

    fn connective(&mut self, expr: &GoalExpr) -> ThreeValuedBool {
        match expr {
            GoalExpr::Compare(relation, one, other) => self.compare(*relation, one, other),
            GoalExpr::Not(part) => not(self.truth(part)),
            GoalExpr::And(parts) => all(parts.iter().map(|part| self.truth(part))),
            GoalExpr::Or(parts) => any(parts.iter().map(|part| self.truth(part))),
            GoalExpr::Implies(premise, conclusion) => any([not(self.truth(premise)), self.truth(conclusion)]),
            GoalExpr::Any(variables, part) => any(self.cases(variables, part)),
            GoalExpr::All(variables, part) => all(self.cases(variables, part)),
            _ => None,
        }
    }

    fn predicate(&mut self, word: GoalBuiltin, arguments: &[GoalExpr]) -> ThreeValuedBool {
        match (word, arguments) {
            (GoalBuiltin::Up, [server]) => self.server_state(server).up,
            (GoalBuiltin::Voter, [server, peer]) => {
                let voters = self.server_state(server).voters?;
                Some(self.server(peer)?.is_some_and(|peer| voters.contains(peer)))
            }
            // Only the simulator can try an election.
            _ => None,
        }
    }

    fn commit_at(&mut self, index: &GoalExpr) -> PartialCommitInfo {
        self.number(index).exact_value().map(|index| self.evidence.committed(index)).unwrap_or_default()
    }

    fn committed(
        &mut self,
        index: &GoalExpr,
        of: Option<&GoalExpr>,
        within: Option<&GoalExpr>,
    ) -> ThreeValuedBool {
        let commit = self.commit_at(index);
        let mut is = |wanted: Option<&GoalExpr>, term| {
            wanted.map_or(Some(true), |wanted| self.number(wanted).equals(NumberInterval::of(term)))
        };
        all([commit.happened, is(of, commit.of), is(within, commit.within)])
    }

    fn compare(&mut self, relation: ComparisonOperator, one: &GoalExpr, other: &GoalExpr) -> ThreeValuedBool {
        if one.kind() == GoalExprType::Value
            || matches!(other.kind(), GoalExprType::Value | GoalExprType::Result)
        {
            // Logs show neither stores nor clients, and a value need not even be a number.
            for side in [one, other] {
                if let GoalExpr::Word(word, _) = side
                    && word.needs_world()
                {
                    self.missing.insert(word.name());
                }
            }
            return None;
        }
        match relation {
            ComparisonOperator::Equal => self.equal(one, other),
            ComparisonOperator::Unequal => not(self.equal(one, other)),
            ComparisonOperator::Less => self.number(one).is_below(self.number(other)),
            ComparisonOperator::More => self.compare(ComparisonOperator::Less, other, one),
            ComparisonOperator::AtLeast => not(self.compare(ComparisonOperator::Less, one, other)),
            ComparisonOperator::AtMost => not(self.compare(ComparisonOperator::Less, other, one)),
        }
    }

    fn equal(&mut self, one: &GoalExpr, other: &GoalExpr) -> ThreeValuedBool {
        match one.kind() {
            GoalExprType::Number => self.number(one).equals(self.number(other)),
            GoalExprType::Server => same(self.server(one), self.server(other)),
            GoalExprType::Role => same(self.role(one), self.role(other)),
            GoalExprType::Log => {
                let (one, other) = (self.eval_log(one)?, self.eval_log(other)?);
                let length = NumberInterval::of(self.length(one));
                let ends = [NumberInterval::of(self.length(other)), self.common_prefix(one, other)];
                self.record_if_unknown("log", all(ends.map(|end| end.equals(length))))
            }
            GoalExprType::Truth | GoalExprType::Value | GoalExprType::Client | GoalExprType::Result => None,
        }
    }
}

// Servers and numbers.
impl ThreeValuedGoalEvaluator<'_> {
    fn server(&mut self, expr: &GoalExpr) -> Option<Option<ServerId>> {
        match expr {
            GoalExpr::Server(id) => Some(Some(*id)),
            GoalExpr::Variable(variable) => Some(ServerId::new(self.values[variable.slot] as u8)),
            GoalExpr::Word(word, arguments) => {
                let argument = arguments.first()?;
                let server = match word {
                    GoalBuiltin::Vote => self.server_state(argument).vote,
                    GoalBuiltin::Leader => self.server_state(argument).leader,
                    _ => self.evidence.leader_of(self.number(argument).exact_value()?),
                };
                self.record_if_unknown(word.name(), server)
            }
            _ => Some(None),
        }
    }

    fn server_state(&mut self, server: &GoalExpr) -> PartialServerState {
        let Some(id) = self.server(server) else { return PartialServerState::default() };
        id.and_then(|id| self.evidence.servers().get(id.slot()).copied()).unwrap_or(NO_SERVER)
    }

    fn role(&mut self, expr: &GoalExpr) -> Option<Option<RoleName>> {
        let role = match expr {
            GoalExpr::Role(role) => Some(Some(*role)),
            _ => self.server_state(expr.children().first()?).role,
        };
        self.record_if_unknown("role", role)
    }

    fn number(&mut self, expr: &GoalExpr) -> NumberInterval {
        match expr {
            GoalExpr::Number(number) => NumberInterval::exactly(*number),
            GoalExpr::Variable(variable) => NumberInterval::exactly(self.values[variable.slot]),
            GoalExpr::Count(variables, part) => NumberInterval::count(self.cases(variables, part)),
            GoalExpr::Sum(parts) => parts.iter().fold(NumberInterval(0, 0), |sum, (minus, part)| {
                let NumberInterval(least, most) = self.number(part);
                if *minus {
                    NumberInterval(sum.0 - most, sum.1 - least)
                } else {
                    NumberInterval(sum.0 + least, sum.1 + most)
                }
            }),
            GoalExpr::Word(word, arguments) => {
                let span = self.numeric_builtin(*word, arguments).unwrap_or(NumberInterval::of(None));
                self.record_if_unknown(word.name(), span.exact_value());
                span
            }
            _ => NumberInterval::of(None),
        }
    }

    fn numeric_builtin(&mut self, word: GoalBuiltin, arguments: &[GoalExpr]) -> Option<NumberInterval> {
        let servers = self.evidence.servers();
        let leads = |server: &PartialServerState| Some(server.role? == Some(RoleName::Leader));
        Some(NumberInterval::exactly(match (word, arguments) {
            (GoalBuiltin::Servers, _) => servers.len() as u64,
            (GoalBuiltin::Majority, _) => quorum::majority_of(servers.len() as u32).into(),
            (GoalBuiltin::Leaders, _) => return Some(NumberInterval::count(servers.iter().map(leads))),
            (GoalBuiltin::Term, [server]) => self.server_state(server).term?,
            (GoalBuiltin::Last, [server]) => self.server_state(server).last?,
            (GoalBuiltin::Commit, [server]) => self.server_state(server).commit?,
            (GoalBuiltin::CommittedTerm, [index]) => self.commit_at(index).of?,
            (GoalBuiltin::CommittedIn, [index]) => self.commit_at(index).within?,
            (GoalBuiltin::LastTerm, [server]) => {
                self.eval_log(server).and_then(|log| self.term_at(log, self.length(log)?))?
            }
            (GoalBuiltin::TermAt, [server, index]) => {
                let (log, index) = (self.eval_log(server)?, self.number(index).exact_value()?);
                self.term_at(log, index)?
            }
            (GoalBuiltin::Agree, [one, other]) => {
                let (one, other) = (self.eval_log(one)?, self.eval_log(other)?);
                return Some(self.common_prefix(one, other));
            }
            // Imported logs do not reveal `applied`, `next`, `match` or `snapshot`.
            _ => return None,
        }))
    }
}

// Logs.
impl ThreeValuedGoalEvaluator<'_> {
    /// Evaluates a log expression. A server expression means that server's log.
    fn eval_log<'e>(&mut self, expr: &'e GoalExpr) -> Option<LogComparisonOperand<'e>> {
        match expr {
            GoalExpr::Log(terms) => Some(LogComparisonOperand::Typed(terms)),
            GoalExpr::Word(GoalBuiltin::Log, arguments) => self.eval_log(arguments.first()?),
            server => {
                Some(self.server(server)?.map_or(LogComparisonOperand::Typed(&[]), LogComparisonOperand::Of))
            }
        }
    }

    fn length(&self, log: LogComparisonOperand) -> Option<u64> {
        match log {
            LogComparisonOperand::Of(id) => self.evidence.servers().get(id.slot()).unwrap_or(&NO_SERVER).last,
            LogComparisonOperand::Typed(terms) => Some(terms.len() as u64),
        }
    }

    /// See [`PartialClusterState::stretch`].
    fn same_term_range(&self, log: LogComparisonOperand, index: u64) -> Option<(u64, u64)> {
        match log {
            LogComparisonOperand::Of(id) => self.evidence.stretch(id, index),
            LogComparisonOperand::Typed(terms) => Some((terms.get(index as usize - 1)?.0, index)),
        }
    }

    fn term_at(&self, log: LogComparisonOperand, index: u64) -> Option<u64> {
        if index == 0 || index > self.length(log)? {
            Some(0)
        } else {
            Some(self.same_term_range(log, index)?.0)
        }
    }

    /// The last index up to which two logs have the same terms. It goes term by term, since real logs are long.
    fn common_prefix(&self, one: LogComparisonOperand, other: LogComparisonOperand) -> NumberInterval {
        let (Some(end), Some(other_end)) = (self.length(one), self.length(other)) else {
            return NumberInterval::of(None);
        };

        let (end, mut agreed) = (end.min(other_end), 0);
        while agreed < end {
            match self.same_term_range(one, agreed + 1).zip(self.same_term_range(other, agreed + 1)) {
                Some((one, other)) if one.0 == other.0 => agreed = one.1.min(other.1),
                Some(_) => break,
                None => return NumberInterval(agreed.into(), end.into()),
            }
        }
        NumberInterval::exactly(agreed)
    }

    /// Whether the entry of that index and term is in any log.
    fn is_in_any_log(&mut self, index: &GoalExpr, of: &GoalExpr) -> ThreeValuedBool {
        let (index, term) = (self.number(index).exact_value()?, self.number(of).exact_value()?);
        let servers = ServerId::first(self.evidence.servers().len() as u8);
        any(servers.map(|id| Some(self.term_at(LogComparisonOperand::Of(id), index)? == term && term > 0)))
    }
}

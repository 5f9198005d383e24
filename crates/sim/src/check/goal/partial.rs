//! Evaluates a goal on a partly known state, in Kleene's three-valued logic: true, false or unknown (`None`).
//!
//! Numbers are intervals, so one known leader decides `leaders >= 1` whatever the other servers are. This is
//! separate from `eval.rs`, which a search calls for every state and which must stay fast.

use super::Goal;
use super::evidence::{Committed, Evidence, Known};
use super::kind::Kind;
use super::parser::VARIABLES_MAX;
use super::syntax::{Domain, Expr, Relation, Variable};
use super::words::Word;
use crate::check::Property;
use crate::raft::{RoleName, ServerId, ServerSet, Term, quorum};
use std::collections::BTreeSet;

type Truth = Option<bool>;

fn not(truth: Truth) -> Truth {
    truth.map(|truth| !truth)
}

fn any(truths: impl IntoIterator<Item = Truth>) -> Truth {
    Span::exactly(0).is_below(Span::count(truths))
}

fn all(truths: impl IntoIterator<Item = Truth>) -> Truth {
    not(any(truths.into_iter().map(not)))
}

fn same<T: PartialEq>(one: Option<T>, other: Option<T>) -> Truth {
    Some(one? == other?)
}

/// The inclusive lower and upper bounds of a partly known number.
#[derive(Clone, Copy)]
struct Span(i128, i128);

impl Span {
    fn exactly(number: u64) -> Span {
        Span(number.into(), number.into())
    }

    fn of(number: Option<u64>) -> Span {
        number.map_or(Span(0, u64::MAX.into()), Span::exactly)
    }

    fn count(truths: impl IntoIterator<Item = Truth>) -> Span {
        truths.into_iter().fold(Span(0, 0), |Span(least, most), truth| {
            Span(least + i128::from(truth == Some(true)), most + i128::from(truth != Some(false)))
        })
    }

    /// Returns the number if it is known exactly. One out of range becomes `u64::MAX`, which matches no real
    /// term or index.
    fn known(self) -> Option<u64> {
        (self.0 == self.1).then(|| u64::try_from(self.0).unwrap_or(u64::MAX))
    }

    fn is_below(self, other: Span) -> Truth {
        if self.1 < other.0 { Some(true) } else { (self.0 >= other.1).then_some(false) }
    }

    fn equals(self, other: Span) -> Truth {
        not(any([self.is_below(other), other.is_below(self)]))
    }
}

/// A log in a comparison: a server's log, or a literal list of terms.
#[derive(Clone, Copy)]
enum Terms<'a> {
    Of(ServerId),
    Typed(&'a [Term]),
}

/// The state that built-in functions see when their server argument is `none`.
const NOBODY: Known = Known {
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
pub struct Inquiry<'a> {
    condition: &'a Expr,
    past: Past,
    missing: BTreeSet<&'static str>,
}

/// A goal's memory bits: the conditions that certainly held earlier, and those that may have.
#[derive(Clone, Copy, Debug, Default)]
struct Past {
    surely: u64,
    maybe: u64,
}

impl<'a> Inquiry<'a> {
    /// Creates a monitor that has seen no state yet.
    #[must_use]
    pub fn new(goal: &'a Goal) -> Inquiry<'a> {
        Inquiry { condition: &goal.condition, past: Past::default(), missing: BTreeSet::new() }
    }

    /// Observes the next state. Returns whether the goal holds in it, or `None` if too little is known.
    pub fn look(&mut self, evidence: &dyn Evidence) -> Option<bool> {
        let mut look =
            Look { evidence, past: self.past, values: [0; VARIABLES_MAX], missing: BTreeSet::new() };
        look.note(self.condition);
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
struct Look<'a> {
    evidence: &'a dyn Evidence,
    past: Past,
    values: [u64; VARIABLES_MAX],
    missing: BTreeSet<&'static str>,
}

// Variables and memory.
impl Look<'_> {
    /// Returns `value`, and records the function name `word` if the value is unknown.
    fn noted<T>(&mut self, word: &'static str, value: Option<T>) -> Option<T> {
        self.missing.extend(value.is_none().then_some(word));
        value
    }

    /// Calls `see` for each assignment of `variables`. If the bit set `taken` is given, server variables
    /// differ from its members and from each other.
    fn each(&mut self, variables: &[Variable], taken: Option<u16>, see: &mut dyn FnMut(&mut Self)) {
        let Some((variable, rest)) = variables.split_first() else { return see(self) };
        let values = match variable.domain {
            Domain::Servers => 1..=self.evidence.servers().len() as u64,
            Domain::Numbers(first, last) => first..=last,
        };

        for value in values {
            let bit = if variable.domain == Domain::Servers { 1 << value } else { 0 };
            if taken.is_none_or(|taken| taken & bit == 0) {
                self.values[variable.slot] = value;
                self.each(rest, taken.map(|taken| taken | bit), see);
            }
        }
    }

    fn cases(&mut self, variables: &[Variable], part: &Expr) -> Vec<Truth> {
        let mut truths = Vec::new();
        self.each(variables, Some(0), &mut |look| truths.push(look.truth(part)));
        truths
    }

    /// Updates the memory bits for the current state, inner expressions first.
    fn note(&mut self, expr: &Expr) {
        expr.parts().into_iter().for_each(|part| self.note(part));
        let (Expr::Once(_, recall) | Expr::Lost { recall, .. }) = expr else { return };
        self.each(&recall.axes, None, &mut |look| {
            let truth = match expr {
                Expr::Once(part, _) => look.truth(part),
                Expr::Lost { index, of, .. } => look.stands(index, of),
                _ => None,
            };

            let bit = recall.bit(&look.values);
            look.past.surely |= if truth == Some(true) { bit } else { 0 };
            look.past.maybe |= if truth == Some(false) { 0 } else { bit };
        });
    }

    fn recalled(&self, bit: u64) -> Truth {
        if self.past.surely & bit != 0 { Some(true) } else { (self.past.maybe & bit == 0).then_some(false) }
    }
}

// Conditions.
impl Look<'_> {
    fn truth(&mut self, expr: &Expr) -> Truth {
        let (word, truth) = match expr {
            Expr::Word(word, arguments) => (word.name(), self.predicate(*word, arguments)),
            Expr::Committed { index, of, within } => {
                ("committed", self.committed(index, of.as_deref(), within.as_deref()))
            }
            Expr::Lost { index, of, recall } => {
                ("lost", all([self.recalled(recall.bit(&self.values)), not(self.stands(index, of))]))
            }
            Expr::Once(_, recall) => ("once", self.recalled(recall.bit(&self.values))),
            Expr::Violated(Some(property)) => ("violated", self.evidence.violated(*property)),
            Expr::Violated(None) => ("violated", any(Property::ALL.map(|one| self.evidence.violated(one)))),
            _ => return self.connected(expr),
        };
        self.noted(word, truth)
    }

    fn connected(&mut self, expr: &Expr) -> Truth {
        match expr {
            Expr::Compare(relation, one, other) => self.compare(*relation, one, other),
            Expr::Not(part) => not(self.truth(part)),
            Expr::And(parts) => all(parts.iter().map(|part| self.truth(part))),
            Expr::Or(parts) => any(parts.iter().map(|part| self.truth(part))),
            Expr::Implies(premise, conclusion) => any([not(self.truth(premise)), self.truth(conclusion)]),
            Expr::Any(variables, part) => any(self.cases(variables, part)),
            Expr::All(variables, part) => all(self.cases(variables, part)),
            _ => None,
        }
    }

    fn predicate(&mut self, word: Word, arguments: &[Expr]) -> Truth {
        match (word, arguments) {
            (Word::Up, [server]) => self.known(server).up,
            (Word::Voter, [server, peer]) => {
                let voters = self.known(server).voters?;
                Some(self.server(peer)?.is_some_and(|peer| voters.contains(peer)))
            }
            // Only the simulator can try an election.
            _ => None,
        }
    }

    fn commit_at(&mut self, index: &Expr) -> Committed {
        self.number(index).known().map(|index| self.evidence.committed(index)).unwrap_or_default()
    }

    fn committed(&mut self, index: &Expr, of: Option<&Expr>, within: Option<&Expr>) -> Truth {
        let commit = self.commit_at(index);
        let mut is = |wanted: Option<&Expr>, term| {
            wanted.map_or(Some(true), |wanted| self.number(wanted).equals(Span::of(term)))
        };
        all([commit.happened, is(of, commit.of), is(within, commit.within)])
    }

    fn compare(&mut self, relation: Relation, one: &Expr, other: &Expr) -> Truth {
        match relation {
            Relation::Equal => self.equal(one, other),
            Relation::Unequal => not(self.equal(one, other)),
            Relation::Less => self.number(one).is_below(self.number(other)),
            Relation::More => self.compare(Relation::Less, other, one),
            Relation::AtLeast => not(self.compare(Relation::Less, one, other)),
            Relation::AtMost => not(self.compare(Relation::Less, other, one)),
        }
    }

    fn equal(&mut self, one: &Expr, other: &Expr) -> Truth {
        match one.kind() {
            Kind::Number => self.number(one).equals(self.number(other)),
            Kind::Server => same(self.server(one), self.server(other)),
            Kind::Role => same(self.role(one), self.role(other)),
            Kind::Log => {
                let (one, other) = (self.log(one)?, self.log(other)?);
                let length = Span::of(self.length(one));
                let ends = [Span::of(self.length(other)), self.agree(one, other)];
                self.noted("log", all(ends.map(|end| end.equals(length))))
            }
            Kind::Truth => None,
        }
    }
}

// Servers and numbers.
impl Look<'_> {
    fn server(&mut self, expr: &Expr) -> Option<Option<ServerId>> {
        match expr {
            Expr::Server(id) => Some(Some(*id)),
            Expr::Variable(variable) => Some(ServerId::new(self.values[variable.slot] as u8)),
            Expr::Word(word, arguments) => {
                let argument = arguments.first()?;
                let server = match word {
                    Word::Vote => self.known(argument).vote,
                    Word::Leader => self.known(argument).leader,
                    _ => self.evidence.leader_of(self.number(argument).known()?),
                };
                self.noted(word.name(), server)
            }
            _ => Some(None),
        }
    }

    fn known(&mut self, server: &Expr) -> Known {
        let Some(id) = self.server(server) else { return Known::default() };
        id.and_then(|id| self.evidence.servers().get(id.slot()).copied()).unwrap_or(NOBODY)
    }

    fn role(&mut self, expr: &Expr) -> Option<Option<RoleName>> {
        let role = match expr {
            Expr::Role(role) => Some(Some(*role)),
            _ => self.known(expr.parts().first()?).role,
        };
        self.noted("role", role)
    }

    fn number(&mut self, expr: &Expr) -> Span {
        match expr {
            Expr::Number(number) => Span::exactly(*number),
            Expr::Variable(variable) => Span::exactly(self.values[variable.slot]),
            Expr::Count(variables, part) => Span::count(self.cases(variables, part)),
            Expr::Sum(parts) => parts.iter().fold(Span(0, 0), |sum, (minus, part)| {
                let Span(least, most) = self.number(part);
                if *minus { Span(sum.0 - most, sum.1 - least) } else { Span(sum.0 + least, sum.1 + most) }
            }),
            Expr::Word(word, arguments) => {
                let span = self.measure(*word, arguments).unwrap_or(Span::of(None));
                self.noted(word.name(), span.known());
                span
            }
            _ => Span::of(None),
        }
    }

    fn measure(&mut self, word: Word, arguments: &[Expr]) -> Option<Span> {
        let servers = self.evidence.servers();
        let leads = |server: &Known| Some(server.role? == Some(RoleName::Leader));
        Some(Span::exactly(match (word, arguments) {
            (Word::Servers, _) => servers.len() as u64,
            (Word::Majority, _) => quorum::majority_of(servers.len() as u32).into(),
            (Word::Leaders, _) => return Some(Span::count(servers.iter().map(leads))),
            (Word::Term, [server]) => self.known(server).term?,
            (Word::Last, [server]) => self.known(server).last?,
            (Word::Commit, [server]) => self.known(server).commit?,
            (Word::CommittedTerm, [index]) => self.commit_at(index).of?,
            (Word::CommittedIn, [index]) => self.commit_at(index).within?,
            (Word::LastTerm, [server]) => {
                self.log(server).and_then(|log| self.term_at(log, self.length(log)?))?
            }
            (Word::TermAt, [server, index]) => {
                let (log, index) = (self.log(server)?, self.number(index).known()?);
                self.term_at(log, index)?
            }
            (Word::Agree, [one, other]) => {
                let (one, other) = (self.log(one)?, self.log(other)?);
                return Some(self.agree(one, other));
            }
            // Imported logs do not reveal `applied`, `next`, `match` or `snapshot`.
            _ => return None,
        }))
    }
}

// Logs.
impl Look<'_> {
    /// Evaluates a log expression. A server expression means that server's log.
    fn log<'e>(&mut self, expr: &'e Expr) -> Option<Terms<'e>> {
        match expr {
            Expr::Log(terms) => Some(Terms::Typed(terms)),
            Expr::Word(Word::Log, arguments) => self.log(arguments.first()?),
            server => Some(self.server(server)?.map_or(Terms::Typed(&[]), Terms::Of)),
        }
    }

    fn length(&self, log: Terms) -> Option<u64> {
        match log {
            Terms::Of(id) => self.evidence.servers().get(id.slot()).unwrap_or(&NOBODY).last,
            Terms::Typed(terms) => Some(terms.len() as u64),
        }
    }

    /// See [`Evidence::stretch`].
    fn stretch(&self, log: Terms, index: u64) -> Option<(u64, u64)> {
        match log {
            Terms::Of(id) => self.evidence.stretch(id, index),
            Terms::Typed(terms) => Some((terms.get(index as usize - 1)?.0, index)),
        }
    }

    fn term_at(&self, log: Terms, index: u64) -> Option<u64> {
        if index == 0 || index > self.length(log)? { Some(0) } else { Some(self.stretch(log, index)?.0) }
    }

    /// The last index up to which two logs have the same terms. It goes term by term, since real logs are long.
    fn agree(&self, one: Terms, other: Terms) -> Span {
        let (Some(end), Some(other_end)) = (self.length(one), self.length(other)) else {
            return Span::of(None);
        };

        let (end, mut agreed) = (end.min(other_end), 0);
        while agreed < end {
            match self.stretch(one, agreed + 1).zip(self.stretch(other, agreed + 1)) {
                Some((one, other)) if one.0 == other.0 => agreed = one.1.min(other.1),
                Some(_) => break,
                None => return Span(agreed.into(), end.into()),
            }
        }
        Span::exactly(agreed)
    }

    /// Whether the entry of that index and term is in any log.
    fn stands(&mut self, index: &Expr, of: &Expr) -> Truth {
        let (index, term) = (self.number(index).known()?, self.number(of).known()?);
        let servers = ServerId::first(self.evidence.servers().len() as u8);
        any(servers.map(|id| Some(self.term_at(Terms::Of(id), index)? == term && term > 0)))
    }
}

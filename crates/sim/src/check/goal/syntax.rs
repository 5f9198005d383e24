//! The syntax tree of a goal, and its canonical text form.

use super::kind::Kind;
use super::words::{ROLES, Word};
use crate::check::Property;
use crate::i18n::{Said, say};
use crate::raft::{MAX_SERVERS, RoleName, ServerId, Term};
use crate::sim::notation;
use std::fmt;

/// A comparison operator of the goal language.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Relation {
    Equal,
    Unequal,
    Less,
    AtMost,
    More,
    AtLeast,
}

impl Relation {
    pub(super) const ALL: [(&str, Relation); 6] = [
        ("=", Relation::Equal),
        ("!=", Relation::Unequal),
        ("<", Relation::Less),
        ("<=", Relation::AtMost),
        (">", Relation::More),
        (">=", Relation::AtLeast),
    ];

    /// Whether this is `<`, `<=`, `>` or `>=`, which apply only to numbers.
    pub(super) fn orders(self) -> bool {
        !matches!(self, Relation::Equal | Relation::Unequal)
    }
}

/// The values that a quantified variable ranges over.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Domain {
    /// Any server of the cluster.
    Servers,
    /// An inclusive range of numbers.
    Numbers(u64, u64),
}

/// A variable that `any`, `all` or `count` binds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Variable {
    pub(super) name: String,
    /// The variable's index in the evaluator's array of values.
    pub(super) slot: usize,
    pub(super) domain: Domain,
}

/// The memory bits of one `once` or `lost`. They start at `first`, with one bit for each assignment of the
/// variables in `axes`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Recall {
    pub(super) first: u32,
    pub(super) axes: Vec<Variable>,
}

impl Recall {
    /// Returns the mask of the bit for these values of the variables.
    #[inline]
    pub(super) fn bit(&self, values: &[u64]) -> u64 {
        let place = self.axes.iter().fold(0, |place, axis| {
            let (from, size) = match axis.domain {
                Domain::Servers => (1, u64::from(MAX_SERVERS)),
                Domain::Numbers(from, to) => (from, to - from + 1),
            };
            place * size + (values[axis.slot] - from)
        });
        1 << (u64::from(self.first) + place)
    }
}

/// An expression of the goal language.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Expr {
    Number(u64),
    Server(ServerId),
    Nobody,
    Role(RoleName),
    Log(Vec<Term>),
    Variable(Variable),
    Word(Word, Vec<Expr>),
    /// `committed(index of term … in term …)`, where both terms are optional.
    Committed {
        index: Box<Expr>,
        of: Option<Box<Expr>>,
        within: Option<Box<Expr>>,
    },
    /// The entry with this index and term was once in a log, and is now in none.
    Lost {
        index: Box<Expr>,
        of: Box<Expr>,
        recall: Recall,
    },
    Violated(Option<Property>),
    Once(Box<Expr>, Recall),
    Count(Vec<Variable>, Box<Expr>),
    /// The operands, each with a flag that is true if it is subtracted.
    Sum(Vec<(bool, Expr)>),
    Compare(Relation, Box<Expr>, Box<Expr>),
    Not(Box<Expr>),
    And(Vec<Expr>),
    Or(Vec<Expr>),
    Implies(Box<Expr>, Box<Expr>),
    Any(Vec<Variable>, Box<Expr>),
    All(Vec<Variable>, Box<Expr>),
}

impl Expr {
    pub(super) fn kind(&self) -> Kind {
        match self {
            Expr::Number(_) | Expr::Count(..) | Expr::Sum(_) => Kind::Number,
            Expr::Server(_) | Expr::Nobody => Kind::Server,
            Expr::Role(_) => Kind::Role,
            Expr::Log(_) => Kind::Log,
            Expr::Variable(Variable { domain: Domain::Servers, .. }) => Kind::Server,
            Expr::Variable(Variable { domain: Domain::Numbers(..), .. }) => Kind::Number,
            Expr::Word(word, _) => word.result(),
            _ => Kind::Truth,
        }
    }

    /// Returns the direct subexpressions.
    pub(super) fn parts(&self) -> Vec<&Expr> {
        match self {
            Expr::Number(_)
            | Expr::Server(_)
            | Expr::Nobody
            | Expr::Role(_)
            | Expr::Log(_)
            | Expr::Variable(_)
            | Expr::Violated(_) => Vec::new(),
            Expr::Word(_, parts) | Expr::And(parts) | Expr::Or(parts) => parts.iter().collect(),
            Expr::Sum(parts) => parts.iter().map(|(_, part)| part).collect(),
            Expr::Committed { index, of, within } => {
                [Some(index), of.as_ref(), within.as_ref()].into_iter().flatten().map(AsRef::as_ref).collect()
            }
            Expr::Lost { index: one, of: other, .. }
            | Expr::Compare(_, one, other)
            | Expr::Implies(one, other) => vec![one, other],
            Expr::Not(part)
            | Expr::Once(part, _)
            | Expr::Count(_, part)
            | Expr::Any(_, part)
            | Expr::All(_, part) => vec![part],
        }
    }

    /// See [`super::Goal::names_old_terms`].
    pub(super) fn names_old_terms(&self) -> bool {
        let names = matches!(
            self,
            Expr::Word(Word::LeaderOf | Word::CommittedIn, _) | Expr::Committed { within: Some(_), .. }
        );
        names || self.parts().into_iter().any(Expr::names_old_terms)
    }

    /// Whether the expression uses `safe`, `open` or `doomed`.
    pub(super) fn asks_fate(&self) -> bool {
        matches!(self, Expr::Word(Word::Safe | Word::Open | Word::Doomed, _))
            || self.parts().into_iter().any(Expr::asks_fate)
    }

    /// See [`super::Goal::fits_search`].
    pub(super) fn beyond_search(&self) -> Option<Said> {
        let beyond = match self {
            Expr::Word(Word::Leader, _) => Some(say!("goal-search-leader")),
            // A search merges states that these functions could distinguish.
            Expr::Word(word @ (Word::Safe | Word::Open | Word::Doomed), _) => {
                Some(say!("goal-search-fate", word = word.name()))
            }
            Expr::Violated(Some(property)) if !Property::FIGURE_3.contains(property) => {
                Some(say!("goal-search-property", property = property.name()))
            }
            _ => None,
        };
        beyond.or_else(|| self.parts().into_iter().find_map(Expr::beyond_search))
    }

    /// Whether the expression needs parentheses as an operand of `and`, `or` or `not`.
    fn is_loose(&self) -> bool {
        matches!(self, Expr::And(_) | Expr::Or(_) | Expr::Implies(..) | Expr::Any(..) | Expr::All(..))
    }
}

/// Displays an expression, in parentheses if the flag is set.
struct Closed<'a>(&'a Expr, bool);

impl fmt::Display for Closed<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.1 { write!(f, "({})", self.0) } else { self.0.fmt(f) }
    }
}

impl fmt::Display for Expr {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Expr::Number(number) => number.fmt(f),
            Expr::Server(id) => id.fmt(f),
            Expr::Nobody => f.write_str("none"),
            Expr::Role(role) => f.write_str(role_name(*role)),
            Expr::Log(terms) if terms.is_empty() => f.write_str("empty"),
            Expr::Log(terms) => f.write_str(&notation::write_terms(terms)),
            Expr::Variable(variable) => f.write_str(&variable.name),
            Expr::Word(word, arguments) => {
                f.write_str(word.name())?;
                if arguments.is_empty() {
                    return Ok(());
                }
                let arguments: Vec<String> = arguments.iter().map(Expr::to_string).collect();
                write!(f, "({})", arguments.join(", "))
            }
            Expr::Committed { index, of, within } => {
                write!(f, "committed({index}")?;
                of.iter().try_for_each(|term| write!(f, " of term {term}"))?;
                within.iter().try_for_each(|term| write!(f, " in term {term}"))?;
                f.write_str(")")
            }
            Expr::Lost { index, of, .. } => write!(f, "lost({index} of term {of})"),
            Expr::Violated(None) => f.write_str("violated"),
            Expr::Violated(Some(property)) => write!(f, "violated({})", property.word()),
            Expr::Once(part, _) => write!(f, "once({part})"),
            Expr::Count(variables, part) => write!(f, "count({}: {part})", Variables(variables)),
            Expr::Sum(parts) => {
                for (number, (minus, part)) in parts.iter().enumerate() {
                    match (number, minus) {
                        (0, _) => {}
                        (_, true) => f.write_str(" - ")?,
                        (_, false) => f.write_str(" + ")?,
                    }
                    write!(f, "{}", Closed(part, matches!(part, Expr::Sum(_))))?;
                }
                Ok(())
            }
            Expr::Compare(relation, one, other) => {
                let sign =
                    Relation::ALL.iter().find(|(_, known)| known == relation).map_or("", |(sign, _)| sign);
                write!(f, "{one} {sign} {other}")
            }
            Expr::Not(part) => {
                write!(f, "not {}", Closed(part, part.is_loose() || matches!(**part, Expr::Compare(..))))
            }
            Expr::And(parts) => join(f, parts, "and"),
            Expr::Or(parts) => join(f, parts, "or"),
            Expr::Implies(one, other) => write!(f, "{} implies {other}", Closed(one, one.is_loose())),
            Expr::Any(variables, part) => write!(f, "any {}: {part}", Variables(variables)),
            Expr::All(variables, part) => write!(f, "all {}: {part}", Variables(variables)),
        }
    }
}

fn join(f: &mut fmt::Formatter<'_>, parts: &[Expr], by: &str) -> fmt::Result {
    for (number, part) in parts.iter().enumerate() {
        if number > 0 {
            write!(f, " {by} ")?;
        }
        write!(f, "{}", Closed(part, part.is_loose()))?;
    }
    Ok(())
}

struct Variables<'a>(&'a [Variable]);

impl fmt::Display for Variables<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (number, Variable { name, domain, .. }) in self.0.iter().enumerate() {
            write!(f, "{}{name}", if number == 0 { "" } else { ", " })?;
            if let Domain::Numbers(from, to) = domain {
                write!(f, " in {from}..{to}")?;
            }
        }
        Ok(())
    }
}

pub(super) fn role_name(role: RoleName) -> &'static str {
    let [follower, pre_candidate, candidate, leader] = ROLES;
    match role {
        RoleName::Follower => follower,
        RoleName::PreCandidate => pre_candidate,
        RoleName::Candidate => candidate,
        RoleName::Leader => leader,
    }
}

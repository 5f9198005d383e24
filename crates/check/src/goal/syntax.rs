//! The syntax tree of a goal, and its canonical text form.

use super::builtins::{GoalBuiltin, ROLES};
use super::client_result::RequestStatus;
use super::expr_type::GoalExprType;
use super::lexer::QUOTES;
use crate::Property;
use std::fmt;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{MAX_SERVERS, RoleName, ServerId, Term};
use wavetank_sim::{ClientId, notation};

/// A comparison operator of the goal language.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ComparisonOperator {
    Equal,
    Unequal,
    Less,
    AtMost,
    More,
    AtLeast,
}

impl ComparisonOperator {
    pub(super) const ALL: [(&str, ComparisonOperator); 6] = [
        ("=", ComparisonOperator::Equal),
        ("!=", ComparisonOperator::Unequal),
        ("<", ComparisonOperator::Less),
        ("<=", ComparisonOperator::AtMost),
        (">", ComparisonOperator::More),
        (">=", ComparisonOperator::AtLeast),
    ];

    /// Whether this is `<`, `<=`, `>` or `>=`, which apply only to numbers.
    pub(super) fn is_ordering(self) -> bool {
        !matches!(self, ComparisonOperator::Equal | ComparisonOperator::Unequal)
    }
}

/// The values that a quantified variable ranges over.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum QuantifierDomain {
    /// Any server of the cluster.
    Servers,
    /// An inclusive range of numbers.
    Numbers(u64, u64),
}

/// A variable that `any`, `all` or `count` binds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct QuantifiedVariable {
    pub(super) name: String,
    /// The variable's index in the evaluator's array of values.
    pub(super) slot: usize,
    pub(super) domain: QuantifierDomain,
}

/// The memory bits of one `once` or `lost`. They start at `first`, with one bit for each assignment of the
/// variables in `axes`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct GoalMemoryBitRange {
    pub(super) first: u32,
    pub(super) axes: Vec<QuantifiedVariable>,
}

impl GoalMemoryBitRange {
    /// Returns the mask of the bit for these values of the variables.
    #[inline]
    pub(super) fn mask_for(&self, values: &[u64]) -> u64 {
        let place = self.axes.iter().fold(0, |place, axis| {
            let (from, size) = match axis.domain {
                QuantifierDomain::Servers => (1, u64::from(MAX_SERVERS)),
                QuantifierDomain::Numbers(from, to) => (from, to - from + 1),
            };
            place * size + (values[axis.slot] - from)
        });
        1 << (u64::from(self.first) + place)
    }
}

/// An expression of the goal language.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum GoalExpr {
    Number(u64),
    Server(ServerId),
    NoServer,
    Role(RoleName),
    Log(Vec<Term>),
    /// A key or a value.
    Text(Option<String>),
    Client(ClientId),
    Status(Option<RequestStatus>),
    Variable(QuantifiedVariable),
    Word(GoalBuiltin, Vec<GoalExpr>),
    /// `committed(index of term … in term …)`, where both terms are optional.
    Committed {
        index: Box<GoalExpr>,
        of: Option<Box<GoalExpr>>,
        within: Option<Box<GoalExpr>>,
    },
    /// The entry with this index and term was once in a log, and is now in none.
    Lost {
        index: Box<GoalExpr>,
        of: Box<GoalExpr>,
        recall: GoalMemoryBitRange,
    },
    Violated(Option<Property>),
    Once(Box<GoalExpr>, GoalMemoryBitRange),
    Count(Vec<QuantifiedVariable>, Box<GoalExpr>),
    /// The operands, each with a flag that is true if it is subtracted.
    Sum(Vec<(bool, GoalExpr)>),
    Compare(ComparisonOperator, Box<GoalExpr>, Box<GoalExpr>),
    Not(Box<GoalExpr>),
    And(Vec<GoalExpr>),
    Or(Vec<GoalExpr>),
    Implies(Box<GoalExpr>, Box<GoalExpr>),
    Any(Vec<QuantifiedVariable>, Box<GoalExpr>),
    All(Vec<QuantifiedVariable>, Box<GoalExpr>),
}

impl GoalExpr {
    pub(super) fn kind(&self) -> GoalExprType {
        match self {
            GoalExpr::Number(_) | GoalExpr::Count(..) | GoalExpr::Sum(_) => GoalExprType::Number,
            GoalExpr::Server(_) | GoalExpr::NoServer => GoalExprType::Server,
            GoalExpr::Role(_) => GoalExprType::Role,
            GoalExpr::Log(_) => GoalExprType::Log,
            GoalExpr::Text(_) => GoalExprType::Value,
            GoalExpr::Client(_) => GoalExprType::Client,
            GoalExpr::Status(_) => GoalExprType::Result,
            GoalExpr::Variable(QuantifiedVariable { domain: QuantifierDomain::Servers, .. }) => {
                GoalExprType::Server
            }
            GoalExpr::Variable(QuantifiedVariable { domain: QuantifierDomain::Numbers(..), .. }) => {
                GoalExprType::Number
            }
            GoalExpr::Word(word, _) => word.result(),
            _ => GoalExprType::Truth,
        }
    }

    /// Returns the direct subexpressions.
    pub(super) fn children(&self) -> Vec<&GoalExpr> {
        match self {
            GoalExpr::Number(_)
            | GoalExpr::Server(_)
            | GoalExpr::NoServer
            | GoalExpr::Role(_)
            | GoalExpr::Log(_)
            | GoalExpr::Text(_)
            | GoalExpr::Client(_)
            | GoalExpr::Status(_)
            | GoalExpr::Variable(_)
            | GoalExpr::Violated(_) => Vec::new(),
            GoalExpr::Word(_, parts) | GoalExpr::And(parts) | GoalExpr::Or(parts) => parts.iter().collect(),
            GoalExpr::Sum(parts) => parts.iter().map(|(_, part)| part).collect(),
            GoalExpr::Committed { index, of, within } => {
                [Some(index), of.as_ref(), within.as_ref()].into_iter().flatten().map(AsRef::as_ref).collect()
            }
            GoalExpr::Lost { index: one, of: other, .. }
            | GoalExpr::Compare(_, one, other)
            | GoalExpr::Implies(one, other) => vec![one, other],
            GoalExpr::Not(part)
            | GoalExpr::Once(part, _)
            | GoalExpr::Count(_, part)
            | GoalExpr::Any(_, part)
            | GoalExpr::All(_, part) => vec![part],
        }
    }

    /// See [`super::Goal::names_old_terms`].
    pub(super) fn names_old_terms(&self) -> bool {
        let names = matches!(
            self,
            GoalExpr::Word(GoalBuiltin::LeaderOf | GoalBuiltin::CommittedIn, _)
                | GoalExpr::Committed { within: Some(_), .. }
        );
        names || self.children().into_iter().any(GoalExpr::names_old_terms)
    }

    /// Whether the expression uses `safe`, `open` or `doomed`.
    pub(super) fn asks_fate(&self) -> bool {
        matches!(self, GoalExpr::Word(GoalBuiltin::Safe | GoalBuiltin::Open | GoalBuiltin::Doomed, _))
            || self.children().into_iter().any(GoalExpr::asks_fate)
    }

    /// See [`super::Goal::needs_world`].
    pub(super) fn needs_world(&self) -> bool {
        matches!(self, GoalExpr::Word(word, _) if word.needs_world())
            || self.children().into_iter().any(GoalExpr::needs_world)
    }

    /// See [`super::Goal::fits_search`].
    pub(super) fn unsupported_in_search(&self) -> Option<LocalizedText> {
        let beyond = match self {
            GoalExpr::Word(GoalBuiltin::Leader, _) => Some(say!("goal-search-leader")),
            GoalExpr::Word(word, _) if word.needs_world() => {
                Some(say!("goal-search-clients", word = word.name()))
            }
            // A search merges states that these functions could distinguish.
            GoalExpr::Word(word @ (GoalBuiltin::Safe | GoalBuiltin::Open | GoalBuiltin::Doomed), _) => {
                Some(say!("goal-search-fate", word = word.name()))
            }
            GoalExpr::Violated(Some(property)) if !Property::FIGURE_3.contains(property) => {
                Some(say!("goal-search-property", property = property.name()))
            }
            _ => None,
        };
        beyond.or_else(|| self.children().into_iter().find_map(GoalExpr::unsupported_in_search))
    }

    /// Whether the expression needs parentheses as an operand of `and`, `or` or `not`.
    fn needs_parentheses(&self) -> bool {
        matches!(
            self,
            GoalExpr::And(_)
                | GoalExpr::Or(_)
                | GoalExpr::Implies(..)
                | GoalExpr::Any(..)
                | GoalExpr::All(..)
        )
    }
}

/// Displays an expression, in parentheses if the flag is set.
struct MaybeParenthesized<'a>(&'a GoalExpr, bool);

impl fmt::Display for MaybeParenthesized<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.1 { write!(f, "({})", self.0) } else { self.0.fmt(f) }
    }
}

impl fmt::Display for GoalExpr {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            GoalExpr::Number(number) => number.fmt(f),
            GoalExpr::Server(id) => id.fmt(f),
            GoalExpr::NoServer | GoalExpr::Text(None) | GoalExpr::Status(None) => f.write_str("none"),
            GoalExpr::Text(Some(text)) => {
                let (open, close) =
                    QUOTES.into_iter().find(|(_, close)| !text.contains(*close)).unwrap_or(QUOTES[0]);
                write!(f, "{open}{text}{close}")
            }
            GoalExpr::Client(id) => id.fmt(f),
            GoalExpr::Status(Some(status)) => f.write_str(status.name()),
            GoalExpr::Role(role) => f.write_str(role_name(*role)),
            GoalExpr::Log(terms) if terms.is_empty() => f.write_str("empty"),
            GoalExpr::Log(terms) => f.write_str(&notation::write_terms(terms)),
            GoalExpr::Variable(variable) => f.write_str(&variable.name),
            GoalExpr::Word(word, arguments) => {
                f.write_str(word.name())?;
                if arguments.is_empty() {
                    return Ok(());
                }
                let arguments: Vec<String> = arguments.iter().map(GoalExpr::to_string).collect();
                write!(f, "({})", arguments.join(", "))
            }
            GoalExpr::Committed { index, of, within } => {
                write!(f, "committed({index}")?;
                of.iter().try_for_each(|term| write!(f, " of term {term}"))?;
                within.iter().try_for_each(|term| write!(f, " in term {term}"))?;
                f.write_str(")")
            }
            GoalExpr::Lost { index, of, .. } => write!(f, "lost({index} of term {of})"),
            GoalExpr::Violated(None) => f.write_str("violated"),
            GoalExpr::Violated(Some(property)) => write!(f, "violated({})", property.word()),
            GoalExpr::Once(part, _) => write!(f, "once({part})"),
            GoalExpr::Count(variables, part) => {
                write!(f, "count({}: {part})", QuantifiedVariablesFormatter(variables))
            }
            GoalExpr::Sum(parts) => {
                for (number, (minus, part)) in parts.iter().enumerate() {
                    match (number, minus) {
                        (0, _) => {}
                        (_, true) => f.write_str(" - ")?,
                        (_, false) => f.write_str(" + ")?,
                    }
                    write!(f, "{}", MaybeParenthesized(part, matches!(part, GoalExpr::Sum(_))))?;
                }
                Ok(())
            }
            GoalExpr::Compare(relation, one, other) => {
                let sign = ComparisonOperator::ALL
                    .iter()
                    .find(|(_, known)| known == relation)
                    .map_or("", |(sign, _)| sign);
                write!(f, "{one} {sign} {other}")
            }
            GoalExpr::Not(part) => {
                write!(
                    f,
                    "not {}",
                    MaybeParenthesized(
                        part,
                        part.needs_parentheses() || matches!(**part, GoalExpr::Compare(..))
                    )
                )
            }
            GoalExpr::And(parts) => join(f, parts, "and"),
            GoalExpr::Or(parts) => join(f, parts, "or"),
            GoalExpr::Implies(one, other) => {
                write!(f, "{} implies {other}", MaybeParenthesized(one, one.needs_parentheses()))
            }
            GoalExpr::Any(variables, part) => {
                write!(f, "any {}: {part}", QuantifiedVariablesFormatter(variables))
            }
            GoalExpr::All(variables, part) => {
                write!(f, "all {}: {part}", QuantifiedVariablesFormatter(variables))
            }
        }
    }
}

fn join(f: &mut fmt::Formatter<'_>, parts: &[GoalExpr], by: &str) -> fmt::Result {
    for (number, part) in parts.iter().enumerate() {
        if number > 0 {
            write!(f, " {by} ")?;
        }
        write!(f, "{}", MaybeParenthesized(part, part.needs_parentheses()))?;
    }
    Ok(())
}

struct QuantifiedVariablesFormatter<'a>(&'a [QuantifiedVariable]);

impl fmt::Display for QuantifiedVariablesFormatter<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (number, QuantifiedVariable { name, domain, .. }) in self.0.iter().enumerate() {
            write!(f, "{}{name}", if number == 0 { "" } else { ", " })?;
            if let QuantifierDomain::Numbers(from, to) = domain {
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

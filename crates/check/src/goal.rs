//! The goal language: conditions on a cluster's current and earlier states, which users type to search or
//! stop a run.
//!
//! Examples are `leaders >= 2`, `committed(1 of term 1 in term 3)` and `any i in 1..3, t in 1..4: lost(i of
//! term t)`. `docs/goals.md` has the grammar, and a tested example of every function.
//!
//! `once(…)` and `lost(…)` refer to earlier states. They need [`Goal::remembers`] bits, which the caller
//! carries from state to state in a [`GoalMemory`]. The number is known after parsing, so a search knows the size
//! of its states in advance.

mod builtins;
mod client_result;
mod eval;
mod expr_type;
mod hypothetical_election;
mod lexer;
mod parse_primary;
mod parser;
mod partly_known_state;
mod syntax;
mod three_valued_eval;

use crate::{Property, PropertyChecker};
use expr_type::GoalExprType;
use std::fmt;
use std::str::FromStr;
use syntax::GoalExpr;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{Index, Node, Rules, ServerId, Term};
use wavetank_sim::World;

pub use builtins::words;
pub use hypothetical_election::can_win;
pub use partly_known_state::{PartialClusterState, PartialCommitInfo, PartialServerState};
pub use three_valued_eval::ThreeValuedGoalMonitor;

/// The longest goal, in bytes.
pub const GOAL_MAX: usize = 4000;
/// The maximum size of a goal's memory, in bits.
pub const MEMORY_MAX: u32 = 64;

/// A condition on the state of a cluster and its past.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Goal {
    condition: GoalExpr,
    facts: GoalMetadata,
}

/// Facts about a goal that the parser collects.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct GoalMetadata {
    /// The highest server ID that the goal mentions.
    highest: Option<ServerId>,
    /// Whether the goal has a memory bit for each server.
    remembers_servers: bool,
    /// The number of memory bits that the goal needs.
    bits: u32,
    /// See [`Goal::needs_world`].
    needs_world: bool,
}

/// A goal's memory of earlier states: one bit for each `once(…)` and each assignment of its variables. Bits
/// are never cleared.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct GoalMemory(pub u64);

/// A syntax or type error in a goal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GoalParseError {
    /// The position of the error, in characters from 1.
    pub column: usize,
    /// The error message, with a suggested fix.
    pub what: LocalizedText,
}

impl fmt::Display for GoalParseError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        say!("goal-error", column = self.column, what = self.what.clone()).fmt(f)
    }
}

impl std::error::Error for GoalParseError {}

/// The cluster state on which a goal is evaluated, with its history of leaders, commits and violations.
pub trait GoalContext {
    /// Returns the number of servers, which are numbered from S1.
    fn servers(&self) -> u8;
    /// Returns a server's node. For a crashed server, this is the state that it would recover from disk.
    fn node(&self, id: ServerId) -> Option<&Node>;
    /// Whether the server runs.
    fn up(&self, id: ServerId) -> bool;
    /// The rules in force.
    fn rules(&self) -> Rules;
    /// Returns the first leader of `term`, if it had one.
    fn leader_of(&self, term: Term) -> Option<ServerId>;
    /// Returns the term of the first entry committed at `index`, and the term in which it was committed.
    fn committed(&self, index: Index) -> Option<(Term, Term)>;
    /// Whether `property` has been violated.
    fn violated(&self, property: Property) -> bool;
    /// Returns the world whose stores and clients `value`, `result` and `read` ask about. Without one, a goal that
    /// uses them is [not decided](Goal::is_decided), and neither it nor its negation holds.
    fn simulated_world(&self) -> Option<&World> {
        None
    }
}

impl Goal {
    /// Whether the goal holds in this state. First update `memory` for the state with [`Goal::remember`].
    #[must_use]
    pub fn holds(&self, scene: &impl GoalContext, memory: GoalMemory) -> bool {
        self.has_world_if_needed(scene) && eval::holds(&self.condition, scene, memory)
    }

    /// Returns `memory` updated with this state. Call it for every state in order, including the first,
    /// before [`Goal::holds`].
    #[must_use]
    pub fn remember(&self, scene: &impl GoalContext, memory: GoalMemory) -> GoalMemory {
        if self.facts.bits == 0 { memory } else { eval::remember(&self.condition, scene, memory) }
    }

    /// Whether the goal can be evaluated exactly in this state. `safe`, `open` and `doomed` can't always be
    /// decided, and `value`, `result` and `read` need a [world](GoalContext::simulated_world).
    #[must_use]
    pub fn is_decided(&self, scene: &impl GoalContext) -> bool {
        eval::is_decided(&self.condition, scene)
    }

    /// Returns the number of memory bits that the goal needs: 0 unless it uses `once` or `lost`.
    #[must_use]
    pub fn remembers(&self) -> u32 {
        self.facts.bits
    }

    /// Whether the goal distinguishes servers, by naming one or by having a memory bit for each. If not,
    /// permuting server IDs does not affect it.
    #[must_use]
    pub fn names_servers(&self) -> bool {
        self.facts.highest.is_some() || self.facts.remembers_servers
    }

    /// Whether the goal asks for a term's leader or for the term of a commit. If not, a search may forget
    /// both for terms that all servers have left.
    #[must_use]
    pub fn names_old_terms(&self) -> bool {
        self.condition.names_old_terms()
    }

    /// Whether the goal asks for a key's value or a client's result.
    #[must_use]
    pub fn needs_world(&self) -> bool {
        self.facts.needs_world
    }

    fn has_world_if_needed(&self, scene: &impl GoalContext) -> bool {
        !self.needs_world() || scene.simulated_world().is_some()
    }

    /// Checks that the goal asks for nothing that is unknown in a run with guests, if this is one.
    ///
    /// # Errors
    /// A message that says what is unknown.
    pub fn fits_guests(&self, has_guests: bool) -> Result<(), String> {
        if has_guests && self.needs_world() { Err(say!("goal-guest-values").into()) } else { Ok(()) }
    }

    /// Checks that a state-space search can evaluate the goal. A search tracks only the properties of Figure
    /// 3, and neither clients nor which leader a follower knows.
    ///
    /// # Errors
    /// A message that names the unsupported part.
    pub fn fits_search(&self) -> Result<(), String> {
        self.condition.unsupported_in_search().map_or(Ok(()), |why| Err(why.into()))
    }

    /// Checks that the goal is valid for a cluster of this size.
    ///
    /// # Errors
    /// A message, if the goal names a server that does not exist.
    pub fn fits(&self, servers: u8) -> Result<(), String> {
        match self.facts.highest {
            Some(id) if id.number() > servers => {
                Err(say!("cannot-no-server", server = id, last = format!("S{servers}")).into())
            }
            _ => Ok(()),
        }
    }
}

impl FromStr for Goal {
    type Err = GoalParseError;

    fn from_str(text: &str) -> Result<Goal, GoalParseError> {
        let (condition, facts) = parser::parse(text, GoalExprType::Truth)?;
        Ok(Goal { condition, facts })
    }
}

impl fmt::Display for Goal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.condition.fmt(f)
    }
}

/// A numeric expression in the goal language, such as `count(s: canWin(s))`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NumericGoalExpr(GoalExpr);

impl NumericGoalExpr {
    /// See [`Goal::is_decided`].
    #[must_use]
    pub fn is_decided(&self, scene: &impl GoalContext) -> bool {
        eval::is_decided(&self.0, scene)
    }

    /// Evaluates the expression in this state. Returns `None` if the result is negative, or is no number.
    #[must_use]
    pub fn value(&self, scene: &impl GoalContext) -> Option<u64> {
        if self.0.needs_world() {
            scene.simulated_world()?;
        }
        Some(eval::number(&self.0, scene)).filter(|number| *number != u64::MAX)
    }
}

impl FromStr for NumericGoalExpr {
    type Err = GoalParseError;

    fn from_str(text: &str) -> Result<NumericGoalExpr, GoalParseError> {
        match parser::parse(text, GoalExprType::Number)? {
            (number, GoalMetadata { bits: 0, .. }) => Ok(NumericGoalExpr(number)),
            _ => Err(GoalParseError { column: 1, what: say!("goal-number-of-past") }),
        }
    }
}

impl fmt::Display for NumericGoalExpr {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// Evaluates a goal on the successive states of a run, and keeps the goal's memory.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GoalMonitor {
    goal: Goal,
    memory: GoalMemory,
}

impl GoalMonitor {
    /// Creates a monitor that has seen no state yet.
    #[must_use]
    pub fn new(goal: Goal) -> GoalMonitor {
        GoalMonitor { goal, memory: GoalMemory::default() }
    }

    /// Observes the next state, and returns whether the goal holds in it.
    pub fn observe(&mut self, scene: &impl GoalContext) -> bool {
        self.memory = self.goal.remember(scene, self.memory);
        self.goal.holds(scene, self.memory)
    }
}

/// A simulated run: the world supplies the current state, and the checker the history.
impl GoalContext for (&World, &PropertyChecker) {
    fn servers(&self) -> u8 {
        self.0.servers().len() as u8
    }

    fn node(&self, id: ServerId) -> Option<&Node> {
        self.0.server(id).map(|server| &server.node)
    }

    fn up(&self, id: ServerId) -> bool {
        self.0.server(id).is_some_and(|server| server.up)
    }

    fn rules(&self) -> Rules {
        self.0.rules()
    }

    fn leader_of(&self, term: Term) -> Option<ServerId> {
        self.1.leader_of(term)
    }

    fn committed(&self, index: Index) -> Option<(Term, Term)> {
        self.1.committed_at(index)
    }

    fn violated(&self, property: Property) -> bool {
        self.1.violations().iter().any(|violation| violation.property == property)
    }

    fn simulated_world(&self) -> Option<&World> {
        // A guest's own state machine and snapshots are not reported.
        self.0.guest_ids().is_empty().then_some(self.0)
    }
}

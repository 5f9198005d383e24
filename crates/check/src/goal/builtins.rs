//! The built-in functions and keywords of the goal language.

use super::client_result::RequestStatus;
use super::expr_type::GoalExprType;

macro_rules! words {
    ($($word:ident = $name:literal ($($argument:ident),*) $result:ident;)+) => {
        /// A built-in function of the goal language.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub(super) enum GoalBuiltin {
            $($word,)+
        }

        impl GoalBuiltin {
            pub(super) const ALL: &[GoalBuiltin] = &[$(GoalBuiltin::$word),+];

            /// Returns the function's name in goals.
            pub(super) fn name(self) -> &'static str {
                match self { $(GoalBuiltin::$word => $name),+ }
            }

            /// Returns the argument types. A function without arguments is written without parentheses.
            pub(super) fn arguments(self) -> &'static [GoalExprType] {
                match self { $(GoalBuiltin::$word => &[$(GoalExprType::$argument),*]),+ }
            }

            /// Returns the result type.
            pub(super) fn result(self) -> GoalExprType {
                match self { $(GoalBuiltin::$word => GoalExprType::$result),+ }
            }
        }
    };
}

words! {
    Servers = "servers" () Number;
    Majority = "majority" () Number;
    Leaders = "leaders" () Number;
    Up = "up" (Server) Truth;
    Role = "role" (Server) Role;
    Term = "term" (Server) Number;
    Vote = "vote" (Server) Server;
    Leader = "leader" (Server) Server;
    Log = "log" (Server) Log;
    Last = "last" (Server) Number;
    LastTerm = "lastTerm" (Server) Number;
    TermAt = "termAt" (Server, Number) Number;
    Agree = "agree" (Server, Server) Number;
    Snapshot = "snapshot" (Server) Number;
    Commit = "commit" (Server) Number;
    Applied = "applied" (Server) Number;
    Next = "next" (Server, Server) Number;
    Match = "match" (Server, Server) Number;
    Voter = "voter" (Server, Server) Truth;
    CanWin = "canWin" (Server) Truth;
    WouldVote = "wouldVote" (Server, Server) Truth;
    Safe = "safe" (Server, Number) Truth;
    Open = "open" (Server, Number) Truth;
    Doomed = "doomed" (Server, Number) Truth;
    LeaderOf = "leaderOf" (Number) Server;
    CommittedTerm = "committedTerm" (Number) Number;
    CommittedIn = "committedIn" (Number) Number;
    Value = "value" (Server, Value) Value;
    Result = "result" (Client) Result;
    Read = "read" (Client) Value;
}

/// The paper's names. A goal is written back with the short ones, so both give a lesson the same version.
const PAPER_NAMES: [(&str, GoalBuiltin); 10] = [
    ("currentTerm", GoalBuiltin::Term),
    ("votedFor", GoalBuiltin::Vote),
    ("leaderId", GoalBuiltin::Leader),
    ("lastLogIndex", GoalBuiltin::Last),
    ("lastLogTerm", GoalBuiltin::LastTerm),
    ("lastIncludedIndex", GoalBuiltin::Snapshot),
    ("commitIndex", GoalBuiltin::Commit),
    ("lastApplied", GoalBuiltin::Applied),
    ("nextIndex", GoalBuiltin::Next),
    ("matchIndex", GoalBuiltin::Match),
];

impl GoalBuiltin {
    /// Looks up a function by name, ignoring case.
    pub(super) fn from_name(name: &str) -> Option<GoalBuiltin> {
        let mut names = GoalBuiltin::ALL.iter().map(|word| (word.name(), *word)).chain(PAPER_NAMES);
        names.find(|(known, _)| known.eq_ignore_ascii_case(name)).map(|(_, word)| word)
    }

    /// Whether the function asks about a store or a client, which only a timed run has.
    pub(super) fn needs_world(self) -> bool {
        matches!(self, GoalBuiltin::Value | GoalBuiltin::Result | GoalBuiltin::Read)
    }

    /// Whether variables may not have this name. Names added after release 53864b0 are not reserved, so
    /// that older goals stay valid.
    pub(super) fn is_reserved(name: &str) -> bool {
        use GoalBuiltin::{Doomed, Open, Read, Result, Safe, Value, WouldVote};
        GoalBuiltin::ALL.iter().any(|word| {
            word.name().eq_ignore_ascii_case(name)
                && !matches!(word, WouldVote | Safe | Open | Doomed | Value | Result | Read)
        })
    }
}

/// Built-in names that have their own syntax.
pub(super) const SPECIAL_FORMS: [&str; 6] = ["count", "once", "committed", "lost", "violated", "empty"];
/// Keywords, which can't be used as variable names.
pub(super) const KEYWORDS: [&str; 9] = ["and", "or", "not", "implies", "any", "all", "of", "in", "none"];
/// The role literals.
pub(super) const ROLES: [&str; 4] = ["follower", "preCandidate", "candidate", "leader"];

/// Returns all function names and keywords of the goal language, for autocompletion.
pub fn words() -> impl Iterator<Item = &'static str> {
    let of_table = GoalBuiltin::ALL.iter().map(|word| word.name());
    // `leader` is both a role and a function, so list it only once.
    let roles = ROLES.into_iter().filter(|role| GoalBuiltin::from_name(role).is_none());
    let of_paper = PAPER_NAMES.map(|(name, _)| name);
    of_table
        .chain(roles)
        .chain(SPECIAL_FORMS)
        .chain(KEYWORDS)
        .chain(of_paper)
        .chain(RequestStatus::ALL.map(RequestStatus::name))
}

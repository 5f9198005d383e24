//! Describes a run in natural language: a sentence for each event, the values that each guard compared, and
//! the reasons for votes and commits.
//!
//! Each sentence comes with the facts that it states, as data ([`Claim`]). `tests/storms/claims.rs` checks
//! them against the run.
//!
//! **Text never influences a run.** It is generated from events on demand, and no digest, recording or check
//! depends on it.

mod actions;
mod append;
mod claim;
mod client;
mod commit;
mod compare;
mod disk;
mod draft;
mod filter;
mod guards;
mod guests;
mod kind;
mod matters;
mod phrases;
mod quorums;
mod roles;
mod rule_words;
mod scene;
mod sentence;
mod side_effects;
mod situation;
mod snapshots;
mod split;
mod standing;
mod story;
mod terms;
mod timers;
mod votes;
mod what_if;
mod why;
mod words;
mod written;

pub use actions::load;
pub use claim::{Because, Claim, Fate, Written};
pub use compare::difference;
pub use filter::Filter;
pub use guards::{because, decided_by, decides, reason};
pub use kind::Kind;
pub use matters::{Headline, headline, is_headline, is_repeated_refusal, is_routine, matters};
pub use phrases::{action_message, option_value, phrase};
pub use scene::Scene;
pub use sentence::{About, Sentence, sentence};
pub use situation::{Situation, situation};
#[doc(hidden)]
pub use situation::{can_reach, reached};
pub use split::split_term;
pub use standing::standing;
pub use story::{StoryItem, election_of, fold_elections};
pub use what_if::{Ballot, Verdict, ballot, would_vote};
pub(crate) use why::all_absent;
pub use why::{Vote, absent, who_believes, why_not_committed, why_vote};
pub use words::{duration, list, members, rules_off, span, split_headline};
pub(crate) use written::written;

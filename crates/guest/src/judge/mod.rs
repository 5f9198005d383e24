//! The judge checks single steps of a server under test against Figure 2. It never compares them with what
//! our own server would have done.
//!
//! It keeps its own count of the votes and acknowledgements that really arrived. A step that endangers safety
//! or liveness is an error. A *habit* is a harmless deviation from Figure 2, and is only a note unless the
//! tests are strict.

mod candidate;
mod disk;
mod follower;
mod leader;
mod obligations;
mod terms;
#[cfg(test)]
mod tests;
mod timers;
mod voter;

pub use follower::allowed_log;

use crate::check::Violation;
use crate::checks::{Check, Cost, Kind};
use crate::i18n::{Arg, Said};
use crate::naming::Naming;
use crate::raft::{Index, MessageProtocol, ServerId, Term};
use crate::step::{Input, OpenRequest, Step, Uses};
use crate::words::{say, with_hint};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// A problem found in a server under test.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    pub check: Check,
    pub kind: Kind,
    /// What happened, with the values that were compared.
    pub sentence: Arg,
    /// How many other mistakes would explain the step as well. The least ambiguous finding is reported.
    pub doubt: usize,
    pub server: Option<ServerId>,
    /// The minor consequence, if this is a harmless deviation from Figure 2.
    pub habit: Option<Cost>,
}

impl Finding {
    pub fn new(check: Check, server: impl Into<Option<ServerId>>, sentence: Arg) -> Finding {
        Finding { check, kind: Kind::Error, sentence, doubt: 0, server: server.into(), habit: None }
    }

    pub fn of_violation(violation: &Violation, server: Option<ServerId>) -> Finding {
        let (property, what) = (violation.property.name(), violation.sentence.clone());
        Finding::new(Check::Property, server, say!("verdict-violated", property, what).into())
    }

    pub fn into_habit(self, cost: Cost) -> Finding {
        Finding { kind: Kind::Note, habit: Some(cost), ..self }
    }

    pub fn cost(&self) -> Cost {
        self.habit.unwrap_or(self.check.cost())
    }
}

/// The facts observed about one server since it started, kept independently of the state that it reports.
#[derive(Debug, Default)]
pub struct Ledger {
    /// The server's running timers, each with the earliest time at which it can fire.
    pub timers: BTreeMap<String, u64>,
    pub open: VecDeque<OpenRequest>,
    /// The highest index that the server has applied.
    pub applied: Index,
    /// The highest commitIndex that the server has reported.
    commit: Index,
    /// The peers that granted this server a vote in an earlier term.
    old_votes: Vec<ServerId>,
    pub term: TermLedger,
}

impl Ledger {
    /// Returns the index up to which a follower has acknowledged this leader's log.
    pub fn acknowledged(&self, peer: ServerId) -> Index {
        self.term.acknowledged.get(&peer).copied().unwrap_or_default()
    }

    /// Whether the server has deferred work, such as a reply, to one of its timers.
    pub fn has_duties(&self) -> bool {
        !self.term.duties.is_empty()
    }
}

/// The facts observed about one server in its current term.
#[derive(Debug, Default)]
pub struct TermLedger {
    /// Granted votes, with duplicates.
    pub votes: Vec<ServerId>,
    refusals: Vec<ServerId>,
    /// The leader that the server has heard from in this term.
    leader: Option<ServerId>,
    /// The index up to which the server's log is known to match the leader's.
    pub verified: Index,
    /// The index up to which each follower has acknowledged this server's log.
    acknowledged: BTreeMap<ServerId, Index>,
    /// The followers whose last reply was a refusal.
    pub refusing: BTreeSet<ServerId>,
    /// The highest leaderCommit that the server has received.
    pub leader_commit: Index,
    /// The peers that were sent RequestVote.
    asked: BTreeSet<ServerId>,
    /// The peers that were sent AppendEntries.
    told: BTreeSet<ServerId>,
    duties: Vec<obligations::OpenDuty>,
    /// Whether the server has revealed its vote, by a message or by becoming leader.
    pub has_told_vote: bool,
}

/// The cluster's facts and the test's settings that are needed to check a step.
#[derive(Clone, Copy, Debug)]
pub struct Context {
    pub servers: u8,
    pub uses: Uses,
    pub naming: Naming,
    /// Whether the server polls its election timeout instead of setting the `election` timer.
    pub polls: bool,
    /// How long required work, such as a reply, may be deferred. With `None`, as long as any timer runs.
    pub patience_us: Option<u64>,
    /// Whether the input came from another instance of the tested implementation.
    pub is_from_own_kind: bool,
    /// Whether the server must persist its own state, which early stages do for it.
    pub saves: bool,
    /// The highest index that any server has committed.
    pub committed: Index,
}

struct Judge<'a> {
    step: &'a Step,
    me: ServerId,
    context: Context,
    ledger: &'a mut Ledger,
    findings: Vec<Finding>,
    /// Whether the server has given its vote to this step's request, or taken its entries.
    is_accepted: bool,
}

/// Checks one step, and returns all findings, causes before their consequences.
pub fn judge(step: &Step, context: Context, ledger: &mut Ledger) -> Vec<Finding> {
    if matches!(step.input, Input::Start) {
        *ledger = Ledger::default();
    } else if step.after.term != step.before.term {
        let ended = std::mem::take(&mut ledger.term);
        ledger.old_votes.extend(ended.votes);
    }

    let mut judge =
        Judge { step, me: step.server, context, ledger, findings: Vec::new(), is_accepted: false };
    judge.start();
    judge.term();
    judge.vote_request();
    judge.candidacy();
    judge.vote();
    judge.vote_count();
    judge.append_request();
    judge.leadership();
    judge.commit_index();
    judge.requests();
    judge.timers();
    judge.late_replies();
    judge.duties();
    judge.applying();
    judge.saving();
    judge.findings
}

impl Judge<'_> {
    fn flag(&mut self, check: Check, said: Said) {
        self.flag_doubtful(check, 0, said);
    }

    fn remark(&mut self, check: Check, said: Said) {
        self.findings.push(Finding { kind: Kind::Note, ..Finding::new(check, self.me, said.into()) });
    }

    fn note_habit(&mut self, check: Check, cost: Cost, said: Said) {
        self.findings.push(Finding::new(check, self.me, said.into()).into_habit(cost));
    }

    /// Adds a hint on how to declare an extension such as PreVote, if the server appears to use it.
    fn suggest_extension(&self, said: Said, extension: &str, looks_like_it: bool) -> Said {
        let (naming, line) =
            (format!("{:?}", self.context.naming), self.context.naming.declaration(extension));
        if looks_like_it {
            with_hint(said, say!("verdict-hint-extension", extension, naming, line))
        } else {
            said
        }
    }

    fn flag_doubtful(&mut self, check: Check, doubt: usize, said: Said) {
        self.findings.push(Finding { doubt, ..Finding::new(check, self.me, said.into()) });
    }

    fn majority(&self) -> usize {
        usize::from(self.context.servers) / 2 + 1
    }

    fn peers(&self) -> impl Iterator<Item = ServerId> + use<> {
        let me = self.me;
        ServerId::first(self.context.servers).filter(move |id| *id != me)
    }

    /// Whether the input is a message of a custom type, which may have any effect.
    fn is_unknown_input(&self) -> bool {
        self.step.received().is_some_and(|message| message.protocol() == MessageProtocol::Unknown)
    }
}

fn name(server: Option<ServerId>) -> Arg {
    server.map_or_else(|| say!("verdict-nobody").into(), Arg::from)
}

fn last_entry((term, index): (Term, Index)) -> Said {
    say!("verdict-log-end", index, term)
}

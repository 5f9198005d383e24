//! The judge checks single steps of a server under test against Figure 2. It never compares them with what
//! our own server would have done.
//!
//! It keeps its own count of the votes and acknowledgements that really arrived. A step that endangers safety
//! or liveness is an error. A *habit* is a harmless deviation from Figure 2, and is only a note unless the
//! tests are strict.

mod candidate;
mod deferred_obligations;
mod flood;
mod follower;
mod leader;
mod persistence;
mod rules_for_all_servers;
#[cfg(test)]
mod tests;
mod timers;
mod voter;

pub use flood::explain_flood;

use crate::protocol::field_naming::FieldNaming;
use crate::protocol::server_step_record::{
    DeclaredExtensions, GuestInput, GuestStep, StepKey, UnansweredRequest,
};
use crate::stages_and_checks::{CheckSubject, FindingSeverity, JudgeCheck, LineFocus, MistakeConsequence};
use crate::verdict_text::{say, with_hint};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument};
use wavetank_check::{Property, Violation};
use wavetank_raft::{Index, MessageBody, Payload, ServerId, Term};

/// A problem found in a server under test.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GuestTestFinding {
    pub check: JudgeCheck,
    pub kind: FindingSeverity,
    /// What happened, with the values that were compared.
    pub sentence: LocalizedTextArgument,
    /// The text of the exception with which a handler failed. It matters most to the learner, so it leads the verdict.
    pub error: Option<String>,
    /// How the sentence spells the names of fields.
    pub naming: FieldNaming,
    /// How many other mistakes would explain the step as well. The least ambiguous finding is reported.
    pub ambiguity: usize,
    pub server: Option<ServerId>,
    /// The minor consequence, if this is a harmless deviation from Figure 2.
    pub habit: Option<MistakeConsequence>,
    /// The property that is violated, if the checker of properties found this.
    pub property: Option<Property>,
    /// The server to which something should have been sent, or whose reply was ignored.
    pub peer: Option<ServerId>,
    /// The deciding step, if that is an earlier one. It is boxed because every step's `Result` has room for a finding.
    pub step: Option<Box<StepKey>>,
    /// What to look for in that step's lines, if the check doesn't say it exactly enough.
    pub focus: Option<LineFocus>,
}

impl GuestTestFinding {
    pub fn new(
        check: JudgeCheck,
        server: impl Into<Option<ServerId>>,
        sentence: LocalizedTextArgument,
    ) -> GuestTestFinding {
        GuestTestFinding {
            check,
            kind: FindingSeverity::Error,
            sentence,
            error: None,
            naming: FieldNaming::default(),
            ambiguity: 0,
            server: server.into(),
            habit: None,
            property: None,
            peer: None,
            step: None,
            focus: None,
        }
    }

    pub fn focus(&self) -> LineFocus {
        let subjects = self.check.subjects();
        let request = self.peer.filter(|_| subjects == [CheckSubject::Message]).map(LineFocus::Request);
        self.focus.or(request).unwrap_or(LineFocus::Subjects(subjects))
    }

    pub fn of_violation(violation: &Violation, server: Option<ServerId>) -> GuestTestFinding {
        let (property, what) = (violation.property.name(), violation.sentence.clone());
        let sentence = say!("verdict-violated", property, what).into();
        GuestTestFinding {
            property: Some(violation.property),
            ..GuestTestFinding::new(JudgeCheck::Property, server, sentence)
        }
    }

    /// Cites the broken requirement. Only five of the properties are in Figure 3.
    pub fn source(&self) -> LocalizedText {
        let source = match self.property {
            Some(Property::Monotone | Property::Order) => "State",
            Some(Property::OneVote | Property::Liveness) => "Election",
            Some(Property::DurableCommit) => "Safety",
            Some(Property::LatestConfiguration) => "Membership",
            Some(Property::AtMostOnce | Property::Linearizability) => "Clients",
            Some(
                Property::ElectionSafety
                | Property::LeaderAppendOnly
                | Property::LogMatching
                | Property::LeaderCompleteness
                | Property::StateMachineSafety,
            )
            | None => return self.check.source(),
        };
        say!("verdict-source", source)
    }

    pub fn into_habit(self, cost: MistakeConsequence) -> GuestTestFinding {
        GuestTestFinding { kind: FindingSeverity::Note, habit: Some(cost), ..self }
    }

    pub fn cost(&self) -> MistakeConsequence {
        self.habit.unwrap_or(self.check.cost())
    }
}

/// The facts observed about one server since it started, kept independently of the state that it reports.
#[derive(Debug, Default)]
pub struct ServerObservations {
    /// The server's running timers, each with the earliest time at which it can fire.
    pub timers: BTreeMap<String, u64>,
    pub open: VecDeque<UnansweredRequest>,
    /// The highest index that the server has applied.
    pub applied: Index,
    /// The highest commitIndex that the server has reported.
    commit: Index,
    /// The peers that granted this server a vote in an earlier term.
    old_votes: Vec<ServerId>,
    /// The commands that the server got as leader, and has not appended yet.
    held_commands: Vec<Payload>,
    pub term: TermObservations,
}

impl ServerObservations {
    /// Returns the index up to which a follower has acknowledged this leader's log.
    pub fn acknowledged(&self, peer: ServerId) -> Index {
        self.term.acknowledged.get(&peer).copied().unwrap_or_default()
    }

    /// Records the commitIndex that a server has restored from its snapshot.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn restore_commit(&mut self, commit: Index) {
        self.commit = commit;
    }

    /// Records an acknowledgement that came by other means than a reply to AppendEntries.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn acknowledge(&mut self, peer: ServerId, index: Index) {
        let known = self.term.acknowledged.entry(peer).or_default();
        *known = index.max(*known);
    }

    /// Whether the server has deferred work, such as a reply, to one of its timers.
    pub fn has_obligations(&self) -> bool {
        !self.term.obligations.is_empty()
    }
}

/// The facts observed about one server in its current term.
#[derive(Debug, Default)]
pub struct TermObservations {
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
    sent_append: BTreeSet<ServerId>,
    obligations: Vec<deferred_obligations::PendingObligation>,
    /// Whether the server has revealed its vote, by a message or by becoming leader.
    pub has_revealed_vote: bool,
}

/// The cluster's facts and the test's settings that are needed to check a step.
#[derive(Clone, Copy, Debug)]
pub struct StepCheckContext {
    pub servers: u8,
    pub uses: DeclaredExtensions,
    pub naming: FieldNaming,
    /// Whether the server polls its election timeout instead of setting the `election` timer.
    pub polls: bool,
    /// How long required work, such as a reply, may be deferred. With `None`, as long as any timer runs.
    pub max_delay_us: Option<u64>,
    /// Whether the input came from another instance of the tested implementation.
    pub is_from_guest: bool,
    /// Whether the server must persist its own state, which early stages do for it.
    pub saves: bool,
    /// The highest index that any server has committed.
    pub committed: Index,
}

struct GuestStepChecker<'a> {
    step: &'a GuestStep,
    me: ServerId,
    context: StepCheckContext,
    observed: &'a mut ServerObservations,
    findings: Vec<GuestTestFinding>,
    /// Whether the server has given its vote to this step's request, or taken its entries.
    is_accepted: bool,
}

/// Checks one step, and returns all findings, causes before their consequences.
pub fn judge(
    step: &GuestStep,
    context: StepCheckContext,
    ledger: &mut ServerObservations,
) -> Vec<GuestTestFinding> {
    if matches!(step.input, GuestInput::Start) {
        *ledger = ServerObservations::default();
    } else if step.after.term != step.before.term {
        let ended = std::mem::take(&mut ledger.term);
        ledger.old_votes.extend(ended.votes);
    }

    let mut judge = GuestStepChecker {
        step,
        me: step.server,
        context,
        observed: ledger,
        findings: Vec::new(),
        is_accepted: false,
    };
    judge.check_restored_state();
    judge.check_term();
    judge.check_request_vote();
    judge.check_election_start();
    judge.check_voted_for();
    judge.check_vote_count();
    judge.check_append_entries();
    judge.check_leader();
    judge.check_commit_index();
    judge.check_sent_messages();
    judge.check_timers();
    judge.check_late_replies();
    judge.check_obligations();
    judge.check_applied();
    judge.check_persistence();
    judge.findings
}

impl GuestStepChecker<'_> {
    fn report_error(&mut self, check: JudgeCheck, message: LocalizedText) {
        self.report_ambiguous_error(check, 0, message);
    }

    fn report_note(&mut self, check: JudgeCheck, message: LocalizedText) {
        self.findings.push(GuestTestFinding {
            kind: FindingSeverity::Note,
            ..GuestTestFinding::new(check, self.me, message.into())
        });
    }

    fn note_habit(&mut self, check: JudgeCheck, cost: MistakeConsequence, message: LocalizedText) {
        self.findings.push(GuestTestFinding::new(check, self.me, message.into()).into_habit(cost));
    }

    /// Adds a hint on how to declare an extension such as PreVote, if the server appears to use it.
    fn suggest_extension(
        &self,
        message: LocalizedText,
        extension: &str,
        looks_like_it: bool,
    ) -> LocalizedText {
        let (naming, line) =
            (format!("{:?}", self.context.naming), self.context.naming.extension_declaration(extension));
        if looks_like_it {
            with_hint(message, say!("verdict-hint-extension", extension, naming, line))
        } else {
            message
        }
    }

    fn report_ambiguous_error(&mut self, check: JudgeCheck, doubt: usize, message: LocalizedText) {
        self.findings.push(GuestTestFinding {
            ambiguity: doubt,
            ..GuestTestFinding::new(check, self.me, message.into())
        });
    }

    /// Runs checks whose findings are all about the same lines.
    fn check_with_focus(&mut self, focus: LineFocus, check: impl FnOnce(&mut Self)) {
        let known = self.findings.len();
        check(self);
        self.findings[known..].iter_mut().for_each(|finding| finding.focus = Some(focus));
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
        self.step.received().is_some_and(|message| message.body == MessageBody::Other)
    }
}

fn server_or_nobody(server: Option<ServerId>) -> LocalizedTextArgument {
    server.map_or_else(|| say!("verdict-nobody").into(), LocalizedTextArgument::from)
}

fn last_entry((term, index): (Term, Index)) -> LocalizedText {
    say!("verdict-log-end", index, term)
}

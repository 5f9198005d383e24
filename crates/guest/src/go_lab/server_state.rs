//! Tracks one server of a Go solution since its last start, and converts its answers into checkable steps and
//! simulator state.

use super::applied_commands::AppliedCommandsChecker;
use super::kit_protocol::{GetStateResult, GoKitResponse};
use super::rpc_and_command_conversion::{empty_disk, unsigned};
use super::severity::FindingSeverityContext;
use super::state_inference::{GoRaftStateFields, ObservedVotesAndLeaders};
use crate::judge::{GuestTestFinding, ServerObservations, StepCheckContext, judge};
use crate::raft::{
    self, DiskWrite, DurableState, HardState, Index, MessageBody, RoleName, ServerId, Term, WriteToken,
};
use crate::server_step_record::{GuestEffect, GuestInput, GuestMessage, GuestStep, ReportedState, suffix};
use crate::sim::Server;
use crate::sim::guest_server_interface::GuestStepResult;
use crate::stages_and_checks::{FindingSeverity, JudgeCheck};
use crate::verdict_text::concat_text;

pub struct GoLabServerState {
    server: ServerId,
    is_black_box: bool,
    public: GetStateResult,
    memory: GoRaftStateFields,
    disk: GoRaftStateFields,
    state: ReportedState,
    observed: ServerObservations,
    steps: u64,
    /// The term in which the server last asked for votes, until it wins.
    candidacy: Option<Term>,
    /// The latest term in which the server heard from a leader, and that leader.
    heard: Option<(Term, ServerId)>,
    /// The source location that last persisted state.
    saved_at: Option<String>,
    /// When the solution's next timer is due.
    pub due_us: Option<u64>,
    /// When the server was last woken.
    pub woken_us: u64,
    /// When the simulator will wake the server next.
    pub timer_us: Option<u64>,
}

impl GoLabServerState {
    pub fn new(server: ServerId, servers: u8, is_black_box: bool) -> GoLabServerState {
        GoLabServerState {
            server,
            is_black_box,
            public: GetStateResult::default(),
            memory: GoRaftStateFields::new(servers),
            disk: GoRaftStateFields::new(servers),
            state: ReportedState::from_disk(&empty_disk(servers)),
            observed: ServerObservations::default(),
            steps: 0,
            candidacy: None,
            heard: None,
            saved_at: None,
            due_us: None,
            woken_us: 0,
            timer_us: None,
        }
    }

    pub fn state(&self) -> &ReportedState {
        &self.state
    }

    /// Returns the server's term after this answer.
    pub fn term(&self, answer: &GoKitResponse) -> Term {
        Term(unsigned(answer.state.unwrap_or(self.public).term))
    }

    /// Updates the tracked state from the Go process's answer, and returns the step that the server took.
    pub fn step(
        &mut self,
        input: GuestInput,
        answer: &mut GoKitResponse,
        sent: Vec<GuestMessage>,
        at_us: u64,
        elections: &mut ObservedVotesAndLeaders,
    ) -> GuestStep {
        let (server, term) = (self.server, self.term(answer));
        let received = if let GuestInput::Message(mail) = &input { Some(&mail.message) } else { None };

        self.steps += 1;
        self.due_us = answer.wake_us;
        self.public = answer.state.unwrap_or(self.public);
        self.saved_at = answer.saved.clone().or(self.saved_at.take());
        answer.memory.take().into_iter().for_each(|change| self.memory.update(change));

        sent.iter().for_each(|mail| elections.note_sent(&mail.message));
        let asks = |mail: &GuestMessage| {
            matches!(mail.message.body, MessageBody::RequestVote { .. }) && mail.message.term == term
        };
        let stands = self.steps > 1
            && ObservedVotesAndLeaders::starts_election(server, &self.memory, self.state.term, received);
        if stands || sent.iter().any(asks) {
            self.candidacy = Some(term);
            elections.note_candidate(term, server);
        }
        if let Some(message) =
            received.filter(|it| matches!(it.body, MessageBody::AppendEntries { .. }) && it.term == term)
        {
            self.heard = Some((term, message.from));
        }
        if self.public.is_leader {
            self.candidacy = None;
            elections.note_leader(term, server);
        }

        let disk = elections.read_disk(server, &self.disk);
        answer.disk.take().into_iter().for_each(|change| self.disk.update(change));
        let save = answer.saved.is_some().then(|| GuestEffect::Save(elections.read_disk(server, &self.disk)));
        let effects = save.into_iter().chain(sent.into_iter().map(GuestEffect::Send)).collect();

        let after = self.read_state(term, elections);
        let before = std::mem::replace(&mut self.state, after.clone());
        GuestStep { server, number: self.steps, at_us, input, before, after, disk, effects }
    }

    fn read_state(&self, term: Term, elections: &ObservedVotesAndLeaders) -> ReportedState {
        let role = match () {
            () if self.public.is_leader => RoleName::Leader,
            () if self.candidacy == Some(term) && !self.is_black_box => RoleName::Candidate,
            () => RoleName::Follower,
        };
        ReportedState { term, ..elections.read_state(self.server, role, &self.memory) }
    }

    /// Returns the reason why this step can't be checked against Figure 2, if there is one.
    pub fn find_obstacle(
        &self,
        answer: &GoKitResponse,
        step: &GuestStep,
        is_handling: bool,
    ) -> Option<String> {
        let is_late = matches!(step.input, GuestInput::Message(_)) && is_handling;
        Some(match answer.missing.first() {
            Some(field) => format!("no field of it fits {field}. Name one with --field {field}=PATH"),
            None if answer.is_blocked || answer.state.is_none() => "it holds its lock while it waits".into(),
            None if is_late => "a handler waits before it replies".into(),
            None if self.public.term < 0 => "its terms begin below 0".into(),
            None if self.public.term != self.memory.fields.current_term => {
                "GetState's term is not that of the field. Name the field with --field currentTerm=PATH"
                    .into()
            }
            None => return None,
        })
    }

    /// Checks a step against Figure 2, and returns its first error and its notes.
    pub fn judge(
        &mut self,
        step: &GuestStep,
        servers: u8,
        saves: bool,
        committed: Index,
        elections: &ObservedVotesAndLeaders,
    ) -> Vec<GuestTestFinding> {
        // A start can't be checked: the disk's content is itself inferred from the state in which a server
        // starts.
        if matches!(step.input, GuestInput::Start) {
            return Vec::new();
        }

        // Ignore requests of other terms: a goroutine may send or repeat a request long after it was built.
        let is_old = |mail: &GuestMessage| mail.message.is_request() && mail.message.term != step.after.term;
        let mut step = step.clone();
        step.effects.retain(|effect| match effect {
            GuestEffect::Send(mail) => !is_old(mail),
            effect => matches!(effect, GuestEffect::Save(_)),
        });

        let (uses, naming) = Default::default();
        let context = StepCheckContext {
            servers,
            uses,
            naming,
            polls: true,
            max_delay_us: None,
            is_from_guest: true,
            saves,
            committed,
        };
        let judged =
            FindingSeverityContext { step: &step, confirmed: self.observed.term.verified, elections };
        let findings =
            judge(&step, context, &mut self.observed).into_iter().filter_map(|it| judged.classify(it));
        let findings = findings.chain(find_unsaved_win(&step).filter(|_| saves));

        // Keep only the first error, since causes are listed before their consequences.
        let (mut errors, notes): (Vec<_>, Vec<_>) =
            findings.partition(|finding| finding.kind == FindingSeverity::Error);
        errors.truncate(1);
        errors.into_iter().chain(notes).map(|finding| self.add_save_line(finding)).collect()
    }

    fn add_save_line(&self, mut finding: GuestTestFinding) -> GuestTestFinding {
        if matches!(
            finding.check,
            JudgeCheck::TermSurvivesCrash | JudgeCheck::VoteSurvivesCrash | JudgeCheck::LogSurvivesCrash
        ) {
            let hint = match &self.saved_at {
                Some(at) => format!(
                    ". It is not in the state that it last saved, at {at}, or Make does not read it back"
                ),
                None => ". It has saved nothing since it started".into(),
            };
            finding.sentence = concat_text!(finding.sentence, hint);
        }
        finding
    }

    /// Returns the server's state, as a change to the simulator's copy in `mirror`.
    pub fn report(
        &self,
        mirror: &Server,
        applied: &AppliedCommandsChecker,
        saves: bool,
        elections: &ObservedVotesAndLeaders,
    ) -> GuestStepResult {
        let (state, server) = (&self.state, self.server);
        let leader = self
            .heard
            .filter(|(term, _)| *term == state.term && !self.is_black_box)
            .map(|(_, leader)| leader);

        let log = if self.is_black_box { applied.log(server) } else { state.log.clone() };
        let applied = if self.is_black_box {
            log.last_index()
        } else {
            applied.last_index(server).min(log.last_index())
        };
        let mut effects: Vec<_> =
            (mirror.applied.0 + 1..=applied.0).map(|index| raft::Effect::Apply(Index(index))).collect();

        // Until part C, which has crashes, the solution's state is saved automatically.
        let disk = match saves {
            true => elections.read_disk(server, &self.disk),
            false => DurableState { hard: state.hard(), log: state.log.clone(), snapshot: None, torn: None },
        };
        let written = suffix(&mirror.disk.durable.log, &disk.log);
        if !self.is_black_box && (written.is_some() || disk.hard != mirror.disk.durable.hard) {
            effects.push(raft::Effect::Persist(DiskWrite {
                token: WriteToken(0),
                hard: Some(disk.hard),
                snapshot: None,
                log: written,
            }));
        }

        let progress = |peer| {
            let index = |indexes: &std::collections::BTreeMap<ServerId, i64>| {
                indexes.get(&peer).map(|it| Index(unsigned(*it)))
            };
            (
                index(&state.next).unwrap_or_default(),
                index(&state.matched).unwrap_or(self.observed.acknowledged(peer)),
            )
        };
        let peers = if state.leads() && !self.is_black_box {
            mirror.node.configuration().voters
        } else {
            Default::default()
        };

        GuestStepResult {
            role: if leader.is_some() && !state.leads() { RoleName::Follower } else { state.role },
            hard: HardState { term: state.term, voted_for: state.vote },
            leader,
            granted: self.observed.term.votes.iter().copied().chain(state.vote).collect(),
            commit: state.commit.max(applied),
            log: suffix(mirror.node.log(), &log),
            progress: peers.iter().map(progress).collect(),
            effects,
        }
    }
}

/// Reports a server that became leader without having persisted its vote for itself.
fn find_unsaved_win(step: &GuestStep) -> Option<GuestTestFinding> {
    let (server, term) = (step.server, step.after.term);
    let is_saved = step.disk_after().hard == HardState { term, voted_for: Some(server) };
    if !step.wins() || is_saved {
        return None;
    }

    let predicate = format!(" became leader of term {term} without having saved its vote for itself");
    Some(GuestTestFinding::new(JudgeCheck::VoteSurvivesCrash, server, concat_text!(server, predicate)))
}

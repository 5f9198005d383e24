//! Tracks one server of a Go solution since its last start, and converts its answers into checkable steps and
//! simulator state.
//!
//! A server that speaks our protocol reports its state and names its timers (`crate::cluster::server_state`). A Go
//! solution does neither, so this works its state out from what it saves, sends and applies.

use super::state_mirror::{compare_disks, compare_logs};
use super::wake_schedule::GoServerWakeSchedule;
use crate::go_lab::checks::applied_commands::AppliedCommandsChecker;
use crate::go_lab::checks::last_save::LastSave;
use crate::go_lab::checks::severity::FindingSeverityContext;
use crate::go_lab::checks::snapshot_rules::SnapshotStepFacts;
use crate::go_lab::checks::vote_rules::{find_leaders_vote, find_unsaved_win};
use crate::go_lab::fields::doubtful_fields::DoubtfulFields;
use crate::go_lab::fields::state_inference::{
    GoRaftStateFields, ObservedLabCluster, ObservedVotesAndLeaders,
};
use crate::go_lab::protocol::command_conversion::{empty_disk, unsigned};
use crate::go_lab::protocol::kit_protocol::{GetStateResult, GoFieldOverrides, GoKitResponse};
use crate::go_lab::protocol::rpc_conversion::SentRpcMessage;
use crate::judge::{GuestTestFinding, ServerObservations, StepCheckContext, judge};
use crate::protocol::server_step_record::{GuestEffect, GuestInput, GuestMessage, GuestStep, ReportedState};
use crate::stages_and_checks::{FindingSeverity, JudgeCheck};
use crate::verdict_text::say;
use wavetank_base::i18n::LocalizedText;
use wavetank_raft::{DurableState, HardState, Index, MessageBody, RoleName, ServerId, Term};
use wavetank_sim::guest_server_interface::GuestStepResult;
use wavetank_sim::{Server, World};

pub struct GoLabServerState {
    server: ServerId,
    is_black_box: bool,
    public: GetStateResult,
    /// Whether `public` is from the last step.
    pub is_state_current: bool,
    /// The index after which the log began before the last step.
    earlier_snapshot: Index,
    /// Whether a snapshot seemed to cover entries that nobody has committed.
    is_snapshot_misread: bool,
    memory: GoRaftStateFields,
    disk: GoRaftStateFields,
    state: ReportedState,
    observed: ServerObservations,
    steps: u64,
    /// The term in which the server last asked for votes, until it wins.
    candidacy: Option<Term>,
    /// The latest term in which the server heard from a leader, and that leader.
    heard: Option<(Term, ServerId)>,
    last_save: LastSave,
    pub wakes: GoServerWakeSchedule,
}

impl GoLabServerState {
    pub fn new(server: ServerId, servers: u8, is_black_box: bool) -> GoLabServerState {
        GoLabServerState {
            server,
            is_black_box,
            public: GetStateResult::default(),
            is_state_current: false,
            earlier_snapshot: Index(0),
            is_snapshot_misread: false,
            memory: GoRaftStateFields::new(servers),
            disk: GoRaftStateFields::new(servers),
            state: ReportedState::from_disk(&empty_disk(servers)),
            observed: ServerObservations::default(),
            steps: 0,
            candidacy: None,
            heard: None,
            last_save: LastSave::default(),
            wakes: GoServerWakeSchedule::default(),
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
        cluster: &mut ObservedLabCluster,
    ) -> GuestStep {
        let (server, term) = (self.server, self.term(answer));
        let received = if let GuestInput::Message(mail) = &input { Some(&mail.message) } else { None };

        self.steps += 1;
        self.public = answer.state.unwrap_or(self.public);
        self.is_state_current = !answer.is_blocked && !answer.is_old && answer.state.is_some();
        self.earlier_snapshot = self.memory.snapshot_index();
        if let Some(change) = answer.memory.take() {
            // A leader may commit entries and trim them in one step.
            cluster.note_committed(&self.memory.log, Index(change.snapshot_index));
            self.is_snapshot_misread |= !self.memory.update(change, &cluster.committed);
        }

        let elections = &mut cluster.elections;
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
        let is_from_leader = |body: &MessageBody| {
            matches!(body, MessageBody::AppendEntries { .. } | MessageBody::InstallSnapshot { .. })
        };
        if let Some(message) = received.filter(|it| is_from_leader(&it.body) && it.term == term) {
            self.heard = Some((term, message.from));
        }
        if self.public.is_leader {
            self.candidacy = None;
            elections.note_leader(term, server);
        }

        let disk = elections.read_disk(server, &self.disk);
        if let Some(change) = answer.disk.take() {
            self.is_snapshot_misread |= !self.disk.update(change, &cluster.committed);
        }
        let save = answer.saved.is_some().then(|| GuestEffect::Save(elections.read_disk(server, &self.disk)));
        let effects = save.into_iter().chain(sent.into_iter().map(GuestEffect::Send)).collect();

        let after = self.read_state(term, elections);
        let before = std::mem::replace(&mut self.state, after.clone());
        let step = GuestStep { server, number: self.steps, at_us, input, before, after, disk, effects };
        self.last_save.note_step(&step, answer);
        self.wakes.note_step(&step, answer.wake_us);
        step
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
        sent: &[SentRpcMessage],
        is_reply_late: bool,
        overrides: &GoFieldOverrides,
    ) -> Option<LocalizedText> {
        let unread = sent.iter().find_map(|it| Some((it.source.method.as_str(), it.missing?)));
        Some(match (answer.missing.first(), unread) {
            (Some(field), _) => {
                say!("lab-obstacle-field", field = field.as_str(), advice = overrides.advise(field))
            }
            (_, Some((method, "entries"))) => say!("lab-obstacle-own-rpc", method),
            (_, Some((method, field))) => {
                say!("lab-obstacle-rpc-field", method, field, advice = overrides.advise(field))
            }
            _ if answer.is_blocked || answer.state.is_none() => say!("lab-obstacle-lock"),
            _ if is_reply_late => say!("lab-obstacle-late-reply"),
            _ if self.public.term < 0 => say!("lab-obstacle-negative-term"),
            _ if self.public.term != self.memory.fields.current_term => say!("lab-obstacle-term"),
            _ if self.is_snapshot_misread => say!("lab-obstacle-applied", field = "snapshotIndex"),
            _ => return None,
        })
    }

    /// Checks a step against Figures 2 and 13, and returns its first error and its notes. `saved` is the index of
    /// the snapshot that it has saved.
    pub fn judge(
        &mut self,
        step: &GuestStep,
        sent: &[SentRpcMessage],
        saved: Option<Index>,
        cluster: &ObservedLabCluster,
        doubts: &[DoubtfulFields],
    ) -> Vec<GuestTestFinding> {
        let ObservedLabCluster { servers, saves, ref elections, ref committed } = *cluster;
        // A start can't be checked: the disk's content is itself inferred from the state in which a server
        // starts.
        if matches!(step.input, GuestInput::Start) {
            self.observed.restore_commit(step.after.commit);
            return Vec::new();
        }

        // A goroutine may send or repeat a request long after it was built: in a later term, or after its
        // election has ended.
        let has_leader = step.before.leads() && step.after.leads()
            || self.heard.is_some_and(|(term, _)| term == step.after.term);
        let is_old = |mail: &GuestMessage| {
            let is_vote = matches!(mail.message.body, MessageBody::RequestVote { .. });
            mail.message.is_request() && mail.message.term != step.after.term || is_vote && has_leader
        };
        let sent: Vec<&SentRpcMessage> = sent.iter().filter(|it| !is_old(&it.mail)).collect();
        let mut step = step.clone();
        step.effects.retain(|effect| match effect {
            GuestEffect::Send(mail) => !is_old(mail),
            effect => matches!(effect, GuestEffect::Save(_)),
        });

        // The entries in a snapshot are committed, so no follower has to confirm them.
        let snapshot = self.memory.snapshot_index();
        for (peer, matched) in step.after.matched.iter().filter(|(_, it)| **it <= snapshot.0 as i64) {
            self.observed.acknowledge(*peer, Index(unsigned(*matched)));
        }
        let on_disk = self.disk.snapshot_index();
        let facts = SnapshotStepFacts {
            step: &step,
            sent: &sent,
            before: self.earlier_snapshot,
            after: snapshot,
            on_disk,
            saved,
        };
        let broken = facts.check();

        let (uses, naming) = Default::default();
        let context = StepCheckContext {
            servers,
            uses,
            naming,
            polls: true,
            max_delay_us: None,
            is_from_guest: true,
            saves,
            committed: committed.last_index(),
        };
        let judged =
            FindingSeverityContext { step: &step, confirmed: self.observed.term.verified, elections };
        let findings =
            judge(&step, context, &mut self.observed).into_iter().filter_map(|it| judged.classify(it));
        let findings = broken
            .into_iter()
            .chain(findings)
            .chain(find_unsaved_win(&step).filter(|_| saves))
            .chain(find_leaders_vote(&step, elections))
            .filter(|it| !doubts.iter().any(|fields| fields.are_needed_by(it.check, &step)));

        // Keep only the first error, since causes are listed before their consequences.
        let (mut errors, notes): (Vec<_>, Vec<_>) =
            findings.partition(|finding| finding.kind == FindingSeverity::Error);
        errors.truncate(1);
        errors.into_iter().chain(notes).map(|finding| self.add_hint(finding)).collect()
    }

    fn add_hint(&self, mut finding: GuestTestFinding) -> GuestTestFinding {
        let snapshot = self.memory.snapshot_index();
        let sentence = match finding.check {
            JudgeCheck::TermSurvivesCrash => {
                self.last_save.explain(self.server, "currentTerm", finding.sentence)
            }
            JudgeCheck::VoteSurvivesCrash => {
                self.last_save.explain(self.server, "votedFor", finding.sentence)
            }
            JudgeCheck::LogSurvivesCrash => self.last_save.explain(self.server, "log", finding.sentence),
            JudgeCheck::LogUpToDate | JudgeCheck::LastTermFirst | JudgeCheck::LengthBreaksTies
                if snapshot > Index(0) =>
            {
                let term = self.memory.log.term_at(snapshot).unwrap_or_default();
                let rest = self.memory.log.last_index().0 - snapshot.0;
                let hint = say!("lab-hint-snapshot", snapshot, term, rest);
                say!("verdict-with-hint", finding = finding.sentence, hint)
            }
            _ => return finding,
        };
        finding.sentence = sentence.into();
        finding
    }

    /// Returns the index after which the simulator's copy of the log is to begin. Its check of State Machine
    /// Safety reads the log after a step, so entries stay there until it has seen one server apply them.
    fn choose_shown_snapshot(&self, world: &World, applied: &AppliedCommandsChecker) -> Index {
        let snapshot = self.memory.snapshot_index();
        let copy = world.servers()[self.server.slot()].node.log();
        let is_seen = applied.conflict.is_none() && world.servers().iter().any(|it| it.applied >= snapshot);
        let has_entries = copy.term_at(snapshot) == self.memory.log.term_at(snapshot);
        if has_entries && !is_seen { copy.base_index().min(snapshot) } else { snapshot }
    }

    /// Returns the server's state, as a change to the simulator's copy in `world`.
    pub fn report(
        &self,
        world: &World,
        applied: &AppliedCommandsChecker,
        cluster: &ObservedLabCluster,
    ) -> GuestStepResult {
        let (state, server) = (&self.state, self.server);
        let mirror: &Server = &world.servers()[server.slot()];
        let leader = self
            .heard
            .filter(|(term, _)| *term == state.term && !self.is_black_box)
            .map(|(_, leader)| leader);

        let log = if self.is_black_box { applied.log(server) } else { &state.log };
        let change = compare_logs(mirror.node.log(), log, self.choose_shown_snapshot(world, applied));
        let mut effects =
            Vec::from_iter(change.snapshot.map(|write| wavetank_raft::Effect::Restore(write.snapshot)));
        let applied = applied.last_index(server).min(log.last_index());
        effects.extend(
            (mirror.applied.0 + 1..=applied.0).map(|index| wavetank_raft::Effect::Apply(Index(index))),
        );

        // Until part C, which has crashes, the solution's state is saved automatically.
        let disk = if cluster.saves {
            cluster.elections.read_disk(server, &self.disk)
        } else {
            DurableState { hard: state.hard(), log: state.log.clone(), snapshot: None, torn: None }
        };
        if !self.is_black_box {
            effects.extend(compare_disks(&mirror.disk.durable, &disk, self.disk.snapshot_index()));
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
            log: change.suffix,
            progress: peers.iter().map(progress).collect(),
            effects,
        }
    }
}

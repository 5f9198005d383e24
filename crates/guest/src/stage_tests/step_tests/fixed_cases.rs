//! The fixed step tests of each stage. They enumerate the cases of its rules, so that coverage does not
//! depend on a seed.

use super::{StepTest, StepTestMove, StepTestMoveRecorder};
use crate::cluster::protocol_host::GuestUnderTest;
use crate::cluster::test_cluster_run::GuestTestRun;
use crate::stages_and_checks::CourseStage;
use StepTestInstruction::*;
use wavetank_raft::{Index, Options, RoleName, ServerId, Term, Timer};
use wavetank_sim::notation::ServerShorthand;
use wavetank_sim::{Setup, SimOptions};

/// One instruction of a test case. The server under test is S1, and a `u8` is the number of a built-in
/// server.
#[derive(Clone, Copy)]
enum StepTestInstruction {
    /// S1 times out and starts an election.
    BecomesCandidate,
    /// S1 starts an election and collects votes until it wins.
    Wins,
    /// S1's election timer runs out, even if S1 is the leader.
    TimesOut,
    /// Time passes until S1's next heartbeat.
    Heartbeat,
    Command,
    Restarts,
    PeerTimesOut(u8),
    PeerWins(u8),
    /// The given leader sends S1 its entries from the given index on, or with `true` only a heartbeat.
    Appends(u8, u64, bool),
    /// Delivers S1's newest message to the given server.
    Sends(u8),
    /// Delivers the given server's newest message to S1.
    Gets(u8),
    /// Like `Gets`, but a duplicate stays in flight.
    GetsCopy(u8),
    /// Delivers the given server's oldest message to S1.
    GetsLate(u8),
    /// Delivers S1's newest request to the given server, and then the reply.
    RoundTrip(u8),
}

/// A fixed step test: an initial cluster, and instructions that expand into moves.
pub struct StepTestCase {
    start: Vec<ServerShorthand>,
    /// The most entries that a built-in leader sends in one message.
    max_entries: u32,
    instructions: Vec<StepTestInstruction>,
}

fn id(number: u8) -> ServerId {
    ServerId::new(number).expect("cases have up to five servers")
}

/// Builds a case whose servers start as followers, each given by its term and the terms of its entries.
fn case(servers: &[(u64, &str)], cues: &[&[StepTestInstruction]]) -> StepTestCase {
    let follower = |(number, (term, log)): (u8, &(u64, &str))| ServerShorthand {
        server: id(number),
        role: Some(RoleName::Follower),
        term: Term(*term),
        covered: 0,
        entries: log.bytes().map(|digit| Term((digit - b'0').into())).collect(),
        commit: Index(0),
    };
    StepTestCase {
        start: (1..).zip(servers).map(follower).collect(),
        max_entries: 64,
        instructions: cues.concat(),
    }
}

/// Returns a cluster in term 2, in which S1 has the log `own` and all other servers the log `others`.
fn cluster_with_logs<'a>(servers: u8, own: &'a str, others: &'a str) -> Vec<(u64, &'a str)> {
    (1..=servers).map(|number| (2, if number == 1 { own } else { others })).collect()
}

fn each_peer(servers: u8, cue: fn(u8) -> StepTestInstruction) -> Vec<StepTestInstruction> {
    (2..=servers).map(cue).collect()
}

impl StepTestCase {
    fn led_by(mut self, leader: u8, commit: u64) -> StepTestCase {
        let state = &mut self.start[id(leader).slot()];
        (state.role, state.commit) = (Some(RoleName::Leader), Index(commit));
        self
    }
}

pub fn cases(stage: CourseStage) -> Vec<StepTestCase> {
    match stage {
        CourseStage::Vote => voting_cases(),
        CourseStage::Win => {
            [3, 4, 5].into_iter().flat_map(vote_counting_cases).chain(vote_requests_by_role()).collect()
        }
        CourseStage::Lead => heartbeats_by_role(),
        CourseStage::Follow => append_cases(),
        CourseStage::Commit => {
            [3, 4, 5].into_iter().flat_map(leader_cases).chain(commands_and_applying()).collect()
        }
        CourseStage::Survive => persistence_cases(),
        CourseStage::Storm => Vec::new(),
    }
}

/// RequestVote cases: all combinations of the request's term, an earlier vote, and the candidate's last term
/// and log length. S1 is in term 6 when S2 asks.
fn voting_cases() -> Vec<StepTestCase> {
    let theirs = ["133", "1333", "13", "14", "144", "1444", "12", "122", "1222", ""];
    let logs = [("", ""), ("", "1")].into_iter().chain(theirs.map(|theirs| ("133", theirs)));
    let (asks, rival_asks) = ([PeerTimesOut(2), Gets(2)], [PeerTimesOut(3), Gets(3)]);

    let mut all = Vec::new();
    for (own, theirs) in logs {
        let mut add = |term, their_term, cues: &[&[StepTestInstruction]]| {
            all.push(case(&[(term, own), (their_term, theirs), (5, own), (5, "1"), (5, "1")], cues));
        };
        for their_term in [6, 5, 4] {
            add(6, their_term, &[&asks]);
            add(5, their_term, &[&rival_asks, &asks]);
        }

        // S2 has asked in term 6 before.
        add(5, 5, &[&asks, &asks]);
        add(5, 5, &[&[PeerTimesOut(2), GetsCopy(2), Gets(2)]]);
        add(5, 4, &[&[PeerTimesOut(2)], &asks, &[GetsLate(2)]]);
    }
    all.push(case(&cluster_with_logs(3, "1", "1"), &[&rival_asks, &[Restarts], &asks]));
    all
}

/// Cases in which a candidate's votes are granted, refused, duplicated, or from an earlier election.
fn vote_counting_cases(servers: u8) -> Vec<StepTestCase> {
    let (equal, each) = (cluster_with_logs(servers, "1", "1"), |cue| each_peer(servers, cue));
    let mut ahead = equal.clone();
    ahead[1].0 = 5;
    let outvoted = [PeerTimesOut(servers), PeerTimesOut(servers), Gets(servers)];
    vec![
        case(&equal, &[&[BecomesCandidate], &each(RoundTrip)]),
        case(&cluster_with_logs(servers, "1", "11"), &[&[BecomesCandidate], &each(RoundTrip)]),
        case(&equal, &[&[BecomesCandidate, Sends(2), GetsCopy(2), Gets(2)]]),
        case(&equal, &[&[BecomesCandidate], &each(Sends), &[BecomesCandidate], &each(GetsLate)]),
        case(&equal, &[&[BecomesCandidate, RoundTrip(2), BecomesCandidate, RoundTrip(3)]]),
        case(&equal, &[&[BecomesCandidate], &each(Sends), &outvoted, &each(GetsLate)]),
        case(&ahead, &[&[BecomesCandidate, RoundTrip(2)]]),
        case(&equal, &[&[BecomesCandidate, Restarts]]),
        case(&equal, &[&[Wins, TimesOut]]),
    ]
}

/// The initial term and the instructions that make S1 a follower, a candidate or a leader in term 3.
const ROLES: [(u64, &[StepTestInstruction]); 3] = [(3, &[]), (2, &[BecomesCandidate]), (2, &[Wins])];

/// RequestVote cases: all combinations of S1's role, the request's term, and whether the candidate's log is
/// behind.
fn vote_requests_by_role() -> Vec<StepTestCase> {
    let mut all = Vec::new();
    for (term, role) in ROLES {
        for (their_term, theirs) in [1, 2, 3].into_iter().flat_map(|term| [(term, "1"), (term, "")]) {
            all.push(case(
                &[(term, "1"), (2, "1"), (their_term, theirs)],
                &[role, &[PeerTimesOut(3), Gets(3)]],
            ));
        }
    }
    all
}

/// Heartbeats of each term to S1 in each role, and S1's own heartbeats. Logs are empty, since learners
/// implement them in a later stage.
fn heartbeats_by_role() -> Vec<StepTestCase> {
    let (heartbeat, empty) = ([Appends(3, 1, true)], cluster_with_logs(3, "", ""));
    let mut all = vec![
        case(&empty, &[&[PeerWins(3), Gets(3)], &heartbeat]),
        case(&empty, &[&[Wins, Heartbeat, RoundTrip(2), RoundTrip(3), Heartbeat]]),
        case(&empty, &[&[Wins, PeerTimesOut(3), PeerTimesOut(3), Heartbeat, RoundTrip(3), Heartbeat]]),
    ];
    for (term, role) in ROLES {
        all.push(case(&[(term, ""), (2, ""), (2, "")], &[role, &heartbeat]).led_by(3, 0));
        // No term has two leaders.
        if !matches!(role, [Wins]) {
            all.push(case(&[(term, ""), (3, ""), (3, "")], &[role, &heartbeat]).led_by(3, 0));
        }
        all.push(case(&[(term, ""), (2, ""), (3, "")], &[role, &[PeerWins(3)], &heartbeat]));
    }
    all
}

/// AppendEntries cases: all combinations of S1's log, prevLogIndex, the number of entries and leaderCommit.
fn append_cases() -> Vec<StepTestCase> {
    let mut all = Vec::new();
    for own in ["", "1", "11", "112", "11222", "113", "1133"] {
        let servers = [(3, own), (3, "1133"), (3, "1133")];
        for (next, commit) in (1..=5).flat_map(|next| [(next, 1), (next, 4)]) {
            for (max_entries, is_empty) in [(64, false), (1, false), (64, true)] {
                let case = case(&servers, &[&[Appends(2, next, is_empty)]]).led_by(2, commit);
                all.push(StepTestCase { max_entries, ..case });
            }
        }
        // A short request arrives after all entries are committed.
        all.push(case(&servers, &[&[Appends(2, 1, false), Appends(2, 2, true)]]).led_by(2, 4));
    }
    all
}

/// Cases with S1 as leader: various follower logs, with replies that are prompt, reordered, duplicated, or
/// from an earlier term.
fn leader_cases(servers: u8) -> Vec<StepTestCase> {
    let rounds = [[Heartbeat].to_vec(), each_peer(servers, RoundTrip)].concat().repeat(3);
    let deposed = [PeerTimesOut(3), Gets(3), RoundTrip(3)];
    let mut all = Vec::new();
    for others in ["12", "1", "", "111"] {
        let mut add =
            |cues: &[&[StepTestInstruction]]| all.push(case(&cluster_with_logs(servers, "12", others), cues));
        add(&[&[Wins], &rounds, &[Command], &rounds]);
        add(&[&[Wins], &rounds, &[Command, Heartbeat, Sends(2), Command, Heartbeat, Gets(2)]]);
        add(&[&[Wins], &[Heartbeat, Sends(2), GetsCopy(2), Gets(2)].repeat(4)]);
        add(&[&[Wins, Sends(2), GetsCopy(2)], &rounds, &[GetsLate(2)], &rounds]);
        add(&[&[Wins, Command], &rounds, &[Command, Heartbeat, Sends(2)], &deposed, &[Wins, GetsLate(2)]]);
    }
    all
}

/// Cases in which S1 gets a command in each role, or learns of committed entries over several messages.
fn commands_and_applying() -> impl Iterator<Item = StepTestCase> {
    let commands = ROLES.map(|(term, role)| case(&[(term, "1"), (2, "1"), (2, "1")], &[role, &[Command]]));
    let learns = |commit| {
        let cues = [Appends(2, 1, false), Appends(2, 3, false), Appends(2, 5, true)];
        let case = case(&[(3, ""), (3, "1133"), (3, "1133")], &[&cues]).led_by(2, commit);
        StepTestCase { max_entries: 2, ..case }
    };
    commands.into_iter().chain([1, 4].map(learns))
}

/// Cases in which S1 crashes after each kind of step that must be persisted.
fn persistence_cases() -> Vec<StepTestCase> {
    let made: [&[StepTestInstruction]; 4] = [
        &[PeerTimesOut(2), Gets(2)],
        &[BecomesCandidate],
        &[Wins],
        &[Wins, Command, Heartbeat, RoundTrip(2)],
    ];
    let own = made.map(|cues| case(&cluster_with_logs(3, "1", "1"), &[cues, &[Restarts]]));
    let refusal = case(&cluster_with_logs(3, "11", "1"), &[&[PeerTimesOut(2), Gets(2), Restarts]]);
    let appended = ["", "1", "12", "122"].map(|own| {
        case(&[(2, own), (3, "13"), (3, "13")], &[&[Appends(2, 1, false), Restarts]]).led_by(2, 0)
    });
    own.into_iter().chain([refusal]).chain(appended).collect()
}

impl StepTestMoveRecorder {
    fn deliver(&mut self, from: u8, to: u8, again: bool) {
        let newest = self.in_flight_between(id(from), id(to)).next_back();
        newest.inspect(|&message| self.play(StepTestMove::Deliver { message, again }));
    }

    /// Completes S1's RPCs with one peer after another, until its role and term satisfy `is_done`.
    fn ask_until(&mut self, is_done: impl Fn(RoleName, Term) -> bool) {
        for peer in self.peers() {
            if !is_done(self.runner.role(id(1)), self.runner.test_run.server(id(1)).node.term()) {
                self.execute(RoundTrip(peer.number()));
            }
        }
    }

    fn execute(&mut self, cue: StepTestInstruction) {
        let guest = &self.runner.test_run.server(id(1)).node;
        let (leads, term) = (guest.is_leader(), guest.term());
        match cue {
            BecomesCandidate | Wins if leads => {}
            BecomesCandidate => {
                self.time_out();
                // A server with PreVote raises its term only after a round of replies.
                self.ask_until(|_, new| new > term);
            }
            Wins => {
                self.execute(BecomesCandidate);
                self.ask_until(|role, _| role == RoleName::Leader);
            }
            TimesOut => self.time_out(),
            Heartbeat => self.play(StepTestMove::Wait),
            Command => self.play(StepTestMove::Propose(id(1))),
            Restarts => self.play(StepTestMove::Restart),
            PeerTimesOut(peer) => self.play(StepTestMove::Fire(id(peer), Timer::Election)),
            PeerWins(peer) => self.elect(id(peer)),
            Appends(leader, next, empty) => {
                self.play(StepTestMove::Send { from: id(leader), next: Index(next), empty });
                self.deliver(leader, 1, false);
            }
            Sends(peer) => self.deliver(1, peer, false),
            Gets(peer) => self.deliver(peer, 1, false),
            GetsCopy(peer) => self.deliver(peer, 1, true),
            GetsLate(peer) => {
                let oldest = self.in_flight_between(id(peer), id(1)).next();
                oldest.inspect(|&message| self.play(StepTestMove::Deliver { message, again: false }));
            }
            RoundTrip(peer) => [Sends(peer), Gets(peer)].into_iter().for_each(|cue| self.execute(cue)),
        }
    }
}

impl StepTestCase {
    pub fn play(&self, examinee: GuestUnderTest) -> (StepTest, GuestTestRun) {
        let options = SimOptions {
            raft: Options { max_entries: self.max_entries, ..Options::default() },
            ..SimOptions::default()
        };
        let setup = Setup { options, ..Setup::new(self.start.len() as u8, 0) };
        let step_test = StepTest { setup, start: self.start.clone(), moves: Vec::new() };

        let mut recorder = StepTestMoveRecorder::new(examinee, &step_test, true);
        for cue in &self.instructions {
            if !recorder.runner.test_run.is_over() {
                recorder.execute(*cue);
            }
        }
        recorder.finish(step_test)
    }
}

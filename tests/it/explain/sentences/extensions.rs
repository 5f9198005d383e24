//! Tests the exact sentences for the dissertation's extensions, in short scenarios.

use super::{s, sentences};
use wavetank::kv::Op;
use wavetank::raft::{ConfigChange, ReadMode, Rule, Rules, ServerSet, Timer, TimerRange};
use wavetank::sim::{Action, Setup, SimOptions};
use wavetank::timeline::{Run, StartState};

pub(super) fn set(numbers: &[u8]) -> ServerSet {
    numbers.iter().map(|&n| s(n)).collect()
}

pub(super) fn later(run: &mut Run, ms: u64) {
    run.run_until(run.world().now_us() + ms * 1000);
}

pub(super) fn act(run: &mut Run, action: Action) {
    run.act(action.clone()).unwrap_or_else(|refusal| panic!("{action:?}: {refusal}"));
}

fn submit(run: &mut Run, op: Op, mode: Option<ReadMode>) {
    act(run, Action::Submit { op, to: Some(s(1)), mode, client: None });
}

pub(super) fn put(run: &mut Run) {
    submit(run, Op::Put { key: "x".into(), value: "1".into() }, None);
}

fn get(run: &mut Run, mode: ReadMode) {
    submit(run, Op::Get { key: "x".into() }, Some(mode));
}

pub(super) fn change(run: &mut Run, change: ConfigChange) {
    act(run, Action::Change { change, at: None });
}

/// A short run from a state in which S1 leads, and its expected sentences.
struct ExpectedSentencesCase {
    name: &'static str,
    state: &'static str,
    options: fn(&mut SimOptions),
    off: &'static [Rule],
    script: fn(&mut Run),
    expected: &'static [&'static str],
}

pub(super) const THREE: &str = "S1:L2 11 c2 / S2:F2 11 c2 / S3:F2 11 c2";
const LONG: &str = "S1:L2 1111 c4 / S2:F2 1111 c4 / S3:F1";

fn plain_options(_: &mut SimOptions) {}

const STORIES: &[ExpectedSentencesCase] = &[
    ExpectedSentencesCase {
        name: "PreVote: a server asks before it stands",
        state: "S1:x1 11 / S2:F1 11 / S3:F1 11",
        options: |o| o.raft.pre_vote = true,
        off: &[],
        script: |run| later(run, 1000),
        expected: &[
            " times out. It asks for PreVotes before it starts an election for term 2 (§5.2, D9.6).",
            " a PreVote for term 2, which does not change S",
            " wins the PreVote round with 2 of 3 servers: S2 and S3. It becomes a candidate in term 2 (D9.6, §5.2).",
        ],
    },
    ExpectedSentencesCase {
        name: "PreVote: nobody is deposed that is heard",
        state: THREE,
        options: |o| o.raft.pre_vote = true,
        off: &[],
        script: |run| {
            later(run, 100);
            act(run, Action::Cut { from: s(1), to: s(2) });
            act(run, Action::Fire { server: s(2), timer: Timer::Election });
            later(run, 100);
        },
        expected: &[
            "S2 times out. It asks for PreVotes before it starts an election for term 3 (§5.2, D9.6).",
            "S3 denies S2 a PreVote for term 3: it has recently heard from a leader (D9.6).",
            "S1 denies S2 a PreVote for term 3: it is the leader itself (D9.6).",
            "S2 learns that S3 denied its PreVote request for term 3 (D9.6).",
        ],
    },
    ExpectedSentencesCase {
        name: "PreVote off by its rule",
        state: THREE,
        options: |o| o.raft.pre_vote = true,
        off: &[Rule::PreVote],
        script: |run| act(run, Action::Fire { server: s(2), timer: Timer::Election }),
        expected: &[
            "S2 times out and becomes a candidate in term 3. A rule is off here: a server starts an election only after learning that a majority",
        ],
    },
    ExpectedSentencesCase {
        name: "CheckQuorum: heard, and not heard",
        state: THREE,
        options: |o| o.raft.check_quorum = true,
        off: &[],
        script: |run| {
            later(run, 500);
            act(run, Action::Partition { groups: vec![set(&[1]), set(&[2, 3])] });
            later(run, 700);
        },
        expected: &[
            "S1 remains leader: it is in touch with 3 of 3 servers (S1, S2 and S3)",
            "S1 steps down: it has not heard from another voter recently (D6.2).",
        ],
    },
    ExpectedSentencesCase {
        name: "stickiness: a vote request is ignored, and the term with it",
        state: THREE,
        options: |o| o.raft.stickiness = true,
        off: &[],
        script: |run| {
            later(run, 100);
            act(run, Action::Fire { server: s(2), timer: Timer::Election });
            later(run, 30);
            act(run, Action::Crash { server: s(1) });
            later(run, 600);
        },
        expected: &[
            "S3 denies S2's vote request for term 3 and stays in term 2: it has recently heard from a leader (D4.2.3).",
            "S1 denies S2's vote request for term 3 and stays in term 2: it is the leader itself (D4.2.3).",
            "S3 can grant votes again because it has not heard from a leader for the minimum election timeout (D4.2.3, D9.6).",
        ],
    },
    ExpectedSentencesCase {
        name: "transfer to a server that has everything",
        state: THREE,
        options: |o| o.raft.stickiness = true,
        off: &[],
        script: |run| {
            put(run);
            later(run, 300);
            act(run, Action::Transfer { to: s(3), at: None });
            put(run);
            later(run, 400);
        },
        expected: &[
            "A leadership transfer to S3 begins. S1 stops accepting commands and sends TimeoutNow to S3 (D3.10).",
            "S1 is transferring its leadership to S3, so C1's request x = 1 waits (D3.10).",
            "S3 receives S1's TimeoutNow (a request to start an election immediately). It becomes a candidate in term 3 (D3.10).",
            "A leader asked for this election, so S2 does not withhold its vote",
            "S1 is no longer leader and rejects the pending commands from C1",
        ],
    },
    ExpectedSentencesCase {
        name: "transfer to a server that lags, and one that is given up",
        state: LONG,
        options: |o| o.raft.noop = true,
        off: &[],
        script: |run| {
            act(run, Action::Transfer { to: s(3), at: None });
            later(run, 300);
            let leader = run.world().servers().iter().find(|server| server.node.is_leader()).unwrap();
            assert_eq!(leader.node.id(), s(3));
            act(run, Action::Crash { server: s(2) });
            act(run, Action::Transfer { to: s(2), at: None });
            later(run, 400);
        },
        expected: &[
            "A leadership transfer to S3 begins. S1 stops accepting commands and first sends S3 any entries that S3 is missing (D3.10).",
            "S3 has caught up, so S1 sends it TimeoutNow, a request to start an election immediately (§5.3, D3.10).",
            "The timeout for S3's leadership transfer to S2 expired. S3 cancels the transfer, remains leader and accepts commands again (D3.10).",
        ],
    },
    ExpectedSentencesCase {
        name: "a server is added, then removed",
        state: THREE,
        options: plain_options,
        off: &[],
        script: |run| {
            put(run);
            later(run, 200);
            act(run, Action::Boot { server: s(4) });
            change(run, ConfigChange::Add(s(4)));
            run.act(Action::Change { change: ConfigChange::Remove(s(2)), at: None }).unwrap_err();
            later(run, 300);
            change(run, ConfigChange::Remove(s(1)));
            later(run, 100);
        },
        expected: &[
            "S4 starts. Its disk is empty and it does not belong to a cluster yet, so it waits to be added (D4.2.1).",
            "The leader is asked to add S4. S1 appends the configuration S1, S2, S3 and S4 as entry 4 and sends it to S2, S3 and S4. It takes effect immediately (D4.1).",
            "Cannot remove S2: S1 refuses, because the configuration change at index 4 is not committed yet (D4.1).",
            "S2 adopts the configuration S1, S2, S3 and S4 immediately",
            " 3 of 4 servers: S1, S2 and S3. The configuration S1, S2, S3 and S4 is committed (§5.3, §5.4.2, §6).",
            "The leader is asked to remove S1. S1 appends the configuration S2, S3 and S4 as entry 5 and sends it to S2, S3 and S4. It takes effect immediately. S1 remains leader until the configuration is committed, but it no longer counts itself towards a majority",
            "S1 steps down because it is not a voter in the committed configuration (§5.3, §5.4.2, §6).",
        ],
    },
    ExpectedSentencesCase {
        name: "no change before an entry of the leader's own term",
        state: THREE,
        options: plain_options,
        off: &[],
        script: |run| {
            run.act(Action::Change { change: ConfigChange::Remove(s(3)), at: None }).unwrap_err();
            later(run, 50);
        },
        expected: &[
            "Cannot remove S3: S1 refuses, because it has not committed an entry from its current term yet (with the ‘noop’ option, a new leader appends one immediately) (D4.1).",
        ],
    },
    ExpectedSentencesCase {
        name: "a new server catches up before it votes",
        state: THREE,
        options: |o| o.raft.catch_up_rounds = 10,
        off: &[],
        script: |run| {
            put(run);
            later(run, 200);
            act(run, Action::Boot { server: s(4) });
            act(run, Action::Fire { server: s(4), timer: Timer::Election });
            change(run, ConfigChange::Add(s(4)));
            act(run, Action::Cut { from: s(1), to: s(4) });
            later(run, 200);
            act(run, Action::Heal);
            later(run, 400);
        },
        expected: &[
            "S4 times out. It does not belong to a cluster yet and waits to be added (D4.2.1).",
            "S1 appends the configuration S1, S2 and S3 (non-voting: S4) as entry 4 and sends it to S2, S3 and S4. It takes effect immediately. S4 receives the log and becomes a voter once it has caught up (D4.2.1).",
            "S4 did not catch up with S1 in time, so another catch-up round begins (D4.2.1).",
            "S4 has caught up and can now vote: S1 adopts the configuration S1, S2, S3 and S4 immediately",
        ],
    },
    ExpectedSentencesCase {
        name: "joint consensus",
        state: THREE,
        options: plain_options,
        off: &[],
        script: |run| {
            put(run);
            later(run, 200);
            act(run, Action::Boot { server: s(4) });
            act(run, Action::Boot { server: s(5) });
            let joint = ConfigChange::Joint { voters: set(&[1, 4, 5]), learners: set(&[2]), manual: false };
            change(run, joint);
            later(run, 300);
        },
        expected: &[
            "S1 appends the configuration S1, S4 and S5 (new) together with S1, S2 and S3 (old), plus the non-voting S2 as entry 4 and sends it to S2, S3, S4 and S5. It takes effect immediately. Until it is committed, majorities of both the old and the new voters are required (§6).",
            " old voters: S1, S2, S3 and S4. The joint configuration is committed, so S1 moves on to the configuration S1, S4 and S5 (",
            " of 3 voters: S1 and S4. The configuration S1, S4 and S5 (",
        ],
    },
    ExpectedSentencesCase {
        name: "a configuration goes with its entry",
        state: THREE,
        options: plain_options,
        off: &[],
        script: |run| {
            put(run);
            later(run, 200);
            act(run, Action::Partition { groups: vec![set(&[1]), set(&[2, 3])] });
            change(run, ConfigChange::Remove(s(3)));
            later(run, 700);
            act(
                run,
                Action::Submit {
                    op: Op::Set { value: "7".into() },
                    to: Some(s(2)),
                    mode: None,
                    client: None,
                },
            );
            later(run, 1500);
            act(run, Action::Heal);
            later(run, 700);
        },
        expected: &[
            "The entry with the newer configuration is gone, so S1 returns to the configuration S1, S2 and S3",
        ],
    },
    ExpectedSentencesCase {
        name: "snapshots are taken, sent in pieces and installed",
        state: LONG,
        options: |o| o.raft.snapshot_chunk = 20,
        off: &[],
        script: |run| {
            act(run, Action::Partition { groups: vec![set(&[1, 2]), set(&[3])] });
            put(run);
            later(run, 100);
            act(run, Action::Snapshot { server: s(1) });
            run.act(Action::Snapshot { server: s(1) }).unwrap_err();
            act(run, Action::Snapshot { server: s(2) });
            later(run, 50);
            act(run, Action::Crash { server: s(1) });
            act(run, Action::Restart { server: s(1) });
            later(run, 1500);
            act(run, Action::Heal);
            later(run, 2000);
        },
        expected: &[
            "S1 takes a snapshot. The snapshot covers the log up to entry 5, and those entries are removed from the log once the snapshot is on disk (§7).",
            "Cannot make S1 take a snapshot: S1 refuses, because its log holds no applied entries to compact, or a snapshot is being written.",
            "S1 has written its snapshot up to entry 5 to disk. It discards the log entries that the snapshot covers (§7, D3.8).",
            "a snapshot up to entry 5 and no log entries",
            "S3 receives bytes 0–19 of S",
            "learns that S3 needs the snapshot from byte 20 on. It sends",
            "'s snapshot up to entry 5. It does not have the snapshot's last entry, so it discards its whole log (§7).",
            "'s snapshot up to entry 5 to disk. It sends its reply to S",
        ],
    },
    ExpectedSentencesCase {
        name: "snapshots are taken by themselves",
        state: THREE,
        options: |o| o.raft.snapshot_every = 3,
        off: &[],
        script: |run| {
            put(run);
            later(run, 200);
        },
        expected: &[" takes a snapshot up to entry 3 and writes it to disk (§5.3, §5.4.2, §7)."],
    },
    ExpectedSentencesCase {
        name: "reads: by a round, by a lease, by whoever is asked",
        state: THREE,
        options: |o| {
            (o.raft.lease, o.raft.stickiness, o.raft.drift_ppm) = (true, true, 100_000);
        },
        off: &[],
        script: |run| {
            get(run, ReadMode::ReadIndex);
            act(run, Action::Propose { server: s(1), op: Op::Set { value: "7".into() } });
            later(run, 5);
            act(run, Action::Partition { groups: vec![set(&[1]), set(&[2, 3])] });
            later(run, 50);
            act(run, Action::Heal);
            later(run, 500);
            get(run, ReadMode::ReadIndex);
            later(run, 200);
            get(run, ReadMode::Lease);
            later(run, 200);
            get(run, ReadMode::Local);
            later(run, 200);
            act(run, Action::Crash { server: s(2) });
            act(run, Action::Restart { server: s(2) });
            act(run, Action::Fire { server: s(3), timer: Timer::Election });
        },
        expected: &[
            "S3 times out. It does not start an election: it has recently heard from a leader, which may still hold a lease (D6.4.1).",
            "C1 sends ‘get x’ (by ReadIndex) to S1 (D6.4).",
            "C1 sends ‘get x’ (under the leader's lease) to S1 (D6.4).",
            "C1's request ‘get x’ (by ReadIndex) waits until S1 has committed an entry from its own term (D6.4).",
            "S1 records commitIndex 3 for C1's request ‘get x’ (by ReadIndex) and checks with S2 and S3 that it is still the leader (D6.4).",
            "A majority has confirmed that S1 is still leader, so S1 answers the reads from C1",
            "S1 answers C1's read immediately. It holds a lease, so it doesn't have to check that it is still the leader (D6.4.1).",
            "S1 answers C1's request ‘get x’ (local read) immediately from its own state, which may be stale. It has applied its log up to entry 3 (D6.4).",
            "S1's lease, or its attempt to get one, has expired. Without a lease, S1 answers reads with ReadIndex (D6.4.1).",
            "S2 restarts. It starts as a follower and recovers term 2 and 3 log entries from its disk. Since a leader may still hold a lease, it will deny vote requests for one minimum election timeout (D3.8, D6.4.1).",
        ],
    },
    ExpectedSentencesCase {
        name: "sessions: opened, ended, and a command that comes twice",
        state: THREE,
        options: |o| {
            (o.sessions, o.client_timeout_us) = (true, 100_000);
        },
        off: &[],
        script: |run| {
            submit(run, Op::Increment { key: "n".into() }, None);
            later(run, 300);
            submit(run, Op::Increment { key: "n".into() }, None);
            act(run, Action::Partition { groups: vec![set(&[1]), set(&[2, 3])] });
            later(run, 140);
            act(run, Action::Heal);
            later(run, 500);
        },
        expected: &[
            "S1 appends a request for a session to its log as entry 3.",
            "S1's reply reaches C1: the session is open. C1 now sends its command to S1 (D6.3).",
            "It skips a duplicate command, which it has already applied",
        ],
    },
    ExpectedSentencesCase {
        name: "a session ends",
        state: THREE,
        options: |o| {
            (o.sessions, o.session_life) = (true, 2);
        },
        off: &[],
        script: |run| {
            put(run);
            later(run, 300);
            for _ in 0..4 {
                act(run, Action::Propose { server: s(1), op: Op::Set { value: "1".into() } });
            }
            later(run, 300);
            put(run);
            later(run, 300);
        },
        expected: &[
            "It skips a command that has no session",
            "S1's reply reaches C1: the session has expired. C1 asks S1 for a new one (D6.3).",
        ],
    },
    ExpectedSentencesCase {
        name: "disks and clocks",
        state: "S1:L2 11 c2 / S2:F2 11 c2 / S3:F2 11 c2 / S4:F2 11 c2",
        options: plain_options,
        off: &[],
        script: |run| {
            act(run, Action::Propose { server: s(1), op: Op::Set { value: "7".into() } });
            act(run, Action::Tear { server: s(1) });
            act(run, Action::Restart { server: s(1) });
            act(run, Action::SetClock { server: s(2), ppm: -105_000 });
            act(run, Action::SetClock { server: s(2), ppm: 0 });
            act(run, Action::SetDisk { server: s(3), lies: true, fsync: None });
            act(run, Action::SetDisk { server: s(3), lies: false, fsync: None });
            let fsync = Some(TimerRange { min_us: 100_000, max_us: 200_000 });
            act(run, Action::SetDisk { server: s(3), lies: false, fsync });
            run.act(Action::SetDisk { server: s(3), lies: false, fsync }).unwrap_err();
            act(run, Action::SetDisk { server: s(3), lies: true, fsync: None });
            act(run, Action::StallDisk { server: s(3), for_us: 1_500_000 });
            act(run, Action::Wipe { server: s(4) });
            run.act(Action::Restart { server: s(4) }).unwrap_err();
            act(run, Action::Wipe { server: s(5) });
        },
        expected: &[
            "S1 crashes in the middle of a write. Its disk has complete entries up to index 2 and at most part of the next one (D3.8).",
            "A checksum reveals an incomplete entry at the end of its log, so the server removes that entry (D3.8).",
            "S2's clock now runs 10.5% slow. Raft's safety does not depend on clocks, but leases do (D6.4.1).",
            "S2's clock now runs at normal speed (D6.4.1).",
            "The settings of S3's disk change. The disk now reports writes as complete before they have finished. This is outside Raft's fault model, so no property is guaranteed (D3.8).",
            "The settings of S3's disk change. The disk no longer reports writes as complete before they have finished (D3.8).",
            "The settings of S3's disk change. Each write now takes 100 ms to 200 ms. Anything that depends on this disk is delayed by that much, but a leader may be able to commit using the other servers' disks (D10.2.1).",
            "Cannot make each write to S3's disk take 100 ms to 200 ms: that is already the case.",
            "The settings of S3's disk change. The disk has the default speed again. The disk now reports writes as complete before they have finished",
            "S3's disk stalls for 1.5 s. Anything that depends on a disk write has to wait, and the write is lost if the server crashes in the meantime (D3.8, D10.2.1).",
            "S4's disk is wiped. S4 cannot return. Another server starts with an empty disk and a new name, and waits to be added (D3.8, D4.1).",
            "Cannot restart S4: S4 has lost its disk",
            "S5's disk is wiped. S5 cannot return. Another server starts with an empty disk and a new name, and waits to be added (D3.8, D4.1).",
        ],
    },
    ExpectedSentencesCase {
        name: "a candidate that everybody has refused; one entry lost in a crash",
        state: "S1:F2 1 c1 / S2:F2 11 c1 / S3:F2 11 c1",
        options: plain_options,
        off: &[],
        script: |run| {
            act(run, Action::Fire { server: s(1), timer: Timer::Election });
            later(run, 100);
            act(run, Action::Fire { server: s(2), timer: Timer::Election });
            later(run, 100);
            act(run, Action::Propose { server: s(2), op: Op::Set { value: "7".into() } });
            act(run, Action::Crash { server: s(2) });
        },
        expected: &[
            "S1 does not have enough votes in term 3 yet. All the other voters have replied, so it does not ask again (§5.2).",
            "S2 crashes. Entry 3 was not on disk yet and is lost (§5.5, D3.8).",
        ],
    },
    ExpectedSentencesCase {
        name: "a wiped server that comes back under its old name; term and vote written apart",
        state: THREE,
        options: plain_options,
        off: &[Rule::FreshIdentity, Rule::TermAndVoteTogether],
        script: |run| {
            act(run, Action::Wipe { server: s(3) });
            act(run, Action::Fire { server: s(2), timer: Timer::Election });
            later(run, 100);
        },
        expected: &[
            "S3's disk is wiped. The server returns under its old name with no memory of its votes or entries. This is outside Raft's fault model. A rule is off here",
            "S2 has written term 3 (but not yet its vote) to disk. It requests votes from",
        ],
    },
];

#[test]
fn short_scenarios_give_the_exact_sentences() {
    let mut missing = Vec::new();
    for scenario in STORIES {
        let servers = scenario.state.split('/').count() as u8;
        let mut setup = Setup { rules_off: Rules::without(scenario.off), ..Setup::new(servers, 7) };
        (scenario.options)(&mut setup.options);
        let mut run = Run::from_start(&setup, StartState::State(scenario.state.into())).unwrap();
        (scenario.script)(&mut run);
        let all: Vec<String> = sentences(&run).iter().map(ToString::to_string).collect();
        for expected in scenario.expected.iter().filter(|says| !all.iter().any(|text| text.contains(**says)))
        {
            missing.push(format!("{}: missing: {expected}\n{}", scenario.name, all.join("\n")));
        }
    }
    assert!(missing.is_empty(), "{}", missing.join("\n\n"));
}

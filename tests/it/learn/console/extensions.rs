//! Commands for what the dissertation adds: members, leadership, snapshots, reads, disks, clocks, options.

use super::{answer, ask, cluster, in_state, later, leader, role, s, say, table};
use std::collections::BTreeSet;
use wavetank::console::{
    COMMANDS, ClientRequest, Command, ConsoleOutput, ConsoleShell, MembershipChange, complete, parse,
};
use wavetank::kv::Op;
use wavetank::raft::{Options, ReadMode, RoleName, Rule, ServerId, ServerSet, Timer, TimerRange};
use wavetank::sim::{Action, LinkPreset, SimOptions};
use wavetank::timeline::Run;

fn set(numbers: &[u8]) -> ServerSet {
    numbers.iter().map(|&n| s(n)).collect()
}

/// Returns five servers whose leader has committed an entry of its term, and which removed servers cannot
/// disrupt.
fn settled() -> (Run, ServerId, Vec<ServerId>) {
    let mut run = cluster();
    for option in ["preVote", "stickiness"] {
        texts(&mut run, &format!("set {option} on"));
    }
    ask(&mut run, "put x 1");
    let leader = leader(&run).unwrap();
    let others = run.world().ids().filter(|&id| id != leader).collect();
    (run, leader, others)
}

fn texts(run: &mut Run, line: &str) -> Vec<String> {
    let lines = say(run, line).into_iter().map(|output| match output {
        ConsoleOutput::Text(text) => text,
        other => panic!("{line}: {other:?}"),
    });
    lines.collect()
}

fn voters(run: &Run, id: ServerId) -> ServerSet {
    run.world().server(id).unwrap().node.configuration().voters
}

#[test]
fn a_server_that_is_added_is_started_first() {
    let (mut run, leader, _) = settled();
    let output = texts(&mut run, "add s6");
    assert!(output[0].starts_with("S6 starts. Its disk is empty"), "{output:?}");
    assert!(
        output[1]
            .contains(&format!("{leader} appends the configuration S1, S2, S3, S4, S5 and S6 as entry 2")),
        "{output:?}"
    );
    assert_eq!(voters(&run, leader), ServerSet::first(6));
    let why = answer(&mut run, "add S7").unwrap_err();
    assert!(why.contains("not committed yet. That change has to be committed first"), "{why}");
    assert!(run.world().server(s(7)).is_none(), "nothing is begun that is not done");
    later(&mut run, 1000);
    assert_eq!(voters(&run, s(6)), ServerSet::first(6), "the new one has heard of it");
    assert_eq!(
        answer(&mut run, "add S6").unwrap_err(),
        format!("Nothing was done: {leader} refuses, because that would not change the configuration.")
    );
    assert!(answer(&mut run, "add S9").unwrap_err().contains("the next unused server name is S7"));
    assert!(answer(&mut run, "remove s6").unwrap().contains("S1, S2, S3, S4 and S5 as entry 3"));
    later(&mut run, 500);
    assert!(answer(&mut run, "learner S6").unwrap().contains("(non-voting: S6)"));
    later(&mut run, 500);
    assert_eq!(run.world().server(leader).unwrap().node.configuration().learners, set(&[6]));
    assert_eq!(run.violations(), []);
}

#[test]
fn nobody_can_be_added_while_nobody_leads_or_may_decide() {
    let mut run = in_state("S1:F2 11 / S2:F2 11 / S3:F2 11");
    assert_eq!(
        answer(&mut run, "add S4").unwrap_err(),
        "Nothing was done: there is no active leader at the moment."
    );
    assert_eq!(run.world().servers().len(), 3);
    let mut run = in_state("S1:L2 11 c2 / S2:F2 11 / S3:F2 11");
    let why = answer(&mut run, "add S4").unwrap_err();
    assert!(
        why.ends_with("(with the ‘noop’ option, a new leader appends one immediately). Run ‘put x 1’ first, and ‘replicate leader’ too if time is stopped."),
        "{why}"
    );
    assert_eq!(run.world().servers().len(), 3);
    let why = answer(&mut run, "add S4 S5").unwrap_err();
    assert!(why.starts_with("Add or remove one server at a time (D4.1)"), "{why}");
}

#[test]
fn a_joint_change_is_begun_and_left() {
    let (mut run, leader, _) = settled();
    let output = texts(&mut run, &format!("joint {leader}, S6 s7 learners S8 manual"));
    assert_eq!(output.len(), 4, "three servers start, then they join: {output:?}");
    assert!(output[3].contains("Until the cluster leaves joint consensus"), "{output:?}");
    later(&mut run, 500);
    let (_, rows) = table(&mut run, "members");
    let row = &rows[leader.slot()];
    let expected = ["2", "S1, S2, S3, S4 and S5, until ‘leave’", "S8", "2 of 3 and 3 of 5"];
    assert_eq!(row[2..], expected.map(String::from));
    let why = answer(&mut run, "remove S6").unwrap_err();
    assert!(why.ends_with("leave it first. The command for that is ‘leave’."), "{why}");
    assert!(answer(&mut run, "leave").unwrap().contains("appends the configuration"));
    later(&mut run, 500);
    let (head, rows) = table(&mut run, "config");
    assert_eq!(head, ["Server", "Voters", "Since entry", "Joint with", "Non-voting", "Quorum"]);
    assert_eq!(rows[leader.slot()][2..], ["3", "–", "S8", "2 of 3"].map(String::from));
    let states =
        |run: &mut Run| table(run, "status").1.into_iter().map(|row| row[1].clone()).collect::<Vec<_>>();
    let now = states(&mut run);
    assert_eq!(
        (now[leader.slot()].as_str(), now[5].as_str(), now[7].as_str()),
        ("leader", "follower", "non-voting member")
    );
    assert_eq!(now.iter().filter(|state| state.ends_with("removed")).count(), 4, "{now:?}");
    assert!(answer(&mut run, "boot").unwrap().starts_with("S9 starts."));
    assert_eq!(states(&mut run)[8], "not added yet");
    assert!(answer(&mut run, "boot").unwrap_err().contains("have been used"));
    assert!(answer(&mut run, "leave").unwrap_err().contains("not in a joint configuration"));
    assert_eq!(run.violations(), []);
}

#[test]
fn leadership_is_handed_over() {
    let (mut run, leader, others) = settled();
    let text = answer(&mut run, &format!("transfer {}", others[1])).unwrap();
    assert!(text.contains("leadership transfer"), "{text}");
    later(&mut run, 300);
    assert_eq!(super::leader(&run), Some(others[1]));
    let why = answer(&mut run, &format!("transfer {}", others[1])).unwrap_err();
    assert!(why.contains("it is already the leader"), "{why}");
    assert!(answer(&mut run, "transfer S9").unwrap_err().contains("there is no S9"));
    later(&mut run, 200);
    let why = answer(&mut run, &format!("state {leader} leader")).unwrap_err();
    let advice = format!("‘transfer {leader}’ asks it to transfer leadership to {leader}.");
    assert!(why.ends_with(&advice), "{why}");
    texts(&mut run, &format!("kill {}", others[1]));
    run.run_until(run.world().now_us() + 160_000);
    if super::leader(&run).is_none() && role(&run, leader) == RoleName::Follower {
        let text = answer(&mut run, &format!("state {leader} leader")).unwrap();
        assert!(text.contains("is the leader for term"), "{text}");
    }
}

#[test]
fn snapshots_torn_writes_lost_disks_clocks_and_lies() {
    let (mut run, leader, others) = settled();
    let [a, b, c, ..] = others[..] else { panic!("five servers") };
    assert!(
        answer(&mut run, &format!("snapshot {leader}"))
            .unwrap()
            .contains("The snapshot covers the log up to entry 1")
    );
    later(&mut run, 50);
    assert_eq!(
        answer(&mut run, &format!("show_log {leader}")).unwrap(),
        format!("{leader}'s log is empty. A snapshot covers everything up to entry 1.")
    );
    ask(&mut run, "put y 2");
    let lines = say(&mut run, &format!("log {leader}"));
    assert_eq!(lines[0], ConsoleOutput::Text("A snapshot covers the log up to entry 1.".into()));
    assert!(
        matches!(&lines[1], ConsoleOutput::Table { rows, .. } if rows.len() == 1 && rows[0][0] == "2"),
        "{lines:?}"
    );
    let why = answer(&mut run, &format!("tear {a}")).unwrap_err();
    assert!(
        why.ends_with(&format!("is not writing entries at the moment. A write takes 500 µs to 1.5 ms. Make writes slow with ‘disk {a} 50ms’, or step until {a} writes entries.")),
        "{why}"
    );
    run.act(Action::Propose { server: leader, op: Op::Set { value: "1".into() } }).unwrap();
    assert!(answer(&mut run, &format!("tear {leader}")).unwrap().contains("in the middle of a write"));
    answer(&mut run, &format!("restart {leader}")).unwrap();
    assert!(answer(&mut run, &format!("wipe {a}")).unwrap().contains(&format!("{a} cannot return")));
    assert_eq!(
        (run.world().servers().len(), table(&mut run, "status").1[a.slot()][1].as_str()),
        (6, "disk lost")
    );
    for (rate, ppm) in [("+10%", 100_000), ("-10%", -100_000), ("250ppm", 250), ("0.5%", 5000), ("0", 0)] {
        assert!(
            answer(&mut run, &format!("clock {b} {rate}")).unwrap().contains("'s clock now runs"),
            "{rate}"
        );
        assert_eq!(run.world().server(b).unwrap().clock_ppm, ppm);
    }
    assert!(
        answer(&mut run, &format!("clock {b} fast"))
            .unwrap_err()
            .contains("‘fast’ is not a clock rate. Write +10%")
    );
    assert!(
        answer(&mut run, &format!("clock {b} 0"))
            .unwrap_err()
            .contains("Nothing to do: that is already the case")
    );
    assert!(answer(&mut run, &format!("clock {b} -99%")).unwrap_err().contains("a clock can be off by"));
    assert!(answer(&mut run, &format!("disk {c} LIES")).unwrap().contains("outside Raft's fault model"));
    assert!(run.world().server(c).unwrap().disk.lies);
    assert!(
        answer(&mut run, &format!("disk {c} 1-5ms")).unwrap().contains("Each write now takes 1 ms to 5 ms")
    );
    let disk = |run: &Run| run.world().server(c).unwrap().disk.clone();
    let own = |min_us, max_us| Some(TimerRange { min_us, max_us });
    assert_eq!((disk(&run).lies, disk(&run).fsync), (true, own(1000, 5000)), "one thing changes at a time");
    assert!(
        answer(&mut run, &format!("disk {c} honest"))
            .unwrap()
            .contains("no longer reports writes as complete")
    );
    assert_eq!((disk(&run).lies, disk(&run).fsync), (false, own(1000, 5000)));
    let slow = texts(&mut run, &format!("disk {c} 3s"));
    assert!(slow[0].contains("Each write now takes 3 s") && slow[1].contains("election timeout"), "{slow:?}");
    assert_eq!(disk(&run).fsync, own(3_000_000, 3_000_000));
    assert!(
        answer(&mut run, &format!("disk {c} stall 2s"))
            .unwrap()
            .contains(&format!("{c}'s disk stalls for 2 s"))
    );
    assert_eq!(disk(&run).stalls_until_us, run.world().now_us() + 2_000_000);
    for wrong in ["stall", "stall soon"] {
        let why = answer(&mut run, &format!("disk {c} {wrong}")).unwrap_err();
        assert!(
            why.ends_with(&format!("Specify how long the disk stalls, for example ‘disk {c} stall 2s’.")),
            "{why}"
        );
    }
    assert!(answer(&mut run, &format!("disk {c} 5-1ms")).unwrap_err().contains("reversed"));
    assert!(answer(&mut run, &format!("disk {c} Common")).unwrap().contains("has the default speed again"));
    assert_eq!(disk(&run).fsync, None);
    assert!(answer(&mut run, "disk S9 3s").unwrap_err().contains("there is no S9"));
    assert!(answer(&mut run, &format!("disk {c} maybe")).unwrap_err().contains("‘lies’ or ‘honest’"));
}

#[test]
fn reads_of_every_kind_are_answered() {
    let (mut run, _, others) = settled();
    texts(&mut run, "set lease on");
    later(&mut run, 500);
    for line in
        ["read x", "get x --mode readindex", "get --mode=lease x", "read x --mode local", "get x --MODE log"]
    {
        assert!(ask(&mut run, line).ends_with(": 1"), "{line}");
    }
    let old = others[0];
    texts(&mut run, &format!("pause {old}"));
    texts(&mut run, &format!("resume {old}"));
    assert!(ask(&mut run, &format!("get x --mode local --at {old}")).ends_with(": 1"));
    assert_eq!(
        parse("read k --at s2 --mode Lease"),
        Ok(Command::Ask(ClientRequest {
            to: Some(s(2).into()),
            mode: Some(ReadMode::Lease),
            ..Op::get("k").into()
        }))
    );
    assert_eq!(parse("get \"--mode\""), Ok(Op::get("--mode").into()));
    for (line, says) in [
        ("get", "Usage: get KEY"),
        ("get a b", "Text with spaces goes in quotes."),
        ("get a --mode", "is not a read mode. Use log, readIndex, lease, local or follower."),
        ("get a --mode fast", "‘fast’ is not a read mode"),
        ("get a --at x", "‘x’ is not a server"),
        ("get a --from S1", "Usage: get KEY"),
    ] {
        assert!(parse(line).unwrap_err().to_string().contains(says), "{line}: {:?}", parse(line));
    }
    assert!(ask(&mut run, "increment n").ends_with(": 1"));
    assert!(ask(&mut run, "incr n").ends_with(": 2"));
}

/// Every option of the simulator, by the names that files have for them.
fn names_in_files() -> BTreeSet<String> {
    let all = SimOptions {
        raft: Options {
            window: 1,
            write_before_send: true,
            pre_vote: true,
            check_quorum: true,
            stickiness: true,
            lease: true,
            drift_ppm: 1,
            catch_up_rounds: 1,
            hand_over_on_removal: true,
            stand_after_loss: true,
            silent_refusal: true,
            unanimous_start: true,
            snapshot_every: 1,
            snapshot_chunk: 1,
            ..Options::default()
        },
        bootstrap: wavetank::sim::Bootstrap::Members,
        sessions: true,
        session_life: 1,
        reads: ReadMode::Local,
        paper: true,
        ..SimOptions::default()
    };
    let json = serde_json::to_value(&all).unwrap();
    let link = json["link"].as_object().unwrap().keys();
    json.as_object().unwrap().keys().filter(|key| *key != "link").chain(link).cloned().collect()
}

#[test]
fn every_option_is_listed_and_can_be_set() {
    let mut run = cluster();
    let (head, rows) = table(&mut run, "options");
    assert_eq!(head, ["Option", "Value", "What it does"]);
    assert_eq!(table(&mut run, "option").1, rows);
    let names = names_in_files();
    assert_eq!(rows.len(), names.len(), "{names:?}");
    for name in names {
        let why = parse(&format!("option {name} (")).unwrap_err().to_string();
        assert!(why.contains(" takes "), "{name}: {why}");
    }
    for (line, says) in [
        (
            "set preVote on",
            "preVote is now on. Before a server increments its term, it asks the others whether it could win an election. (D9.6)",
        ),
        ("SET PREVOTE OFF", "preVote is now off"),
        ("option checkQuorum=on", "checkQuorum is now on"),
        ("option election 200-400ms", "election is now 200 ms to 400 ms"),
        ("set heartbeat 30", "heartbeat is now 30 ms"),
        ("set heartbeatUs 40000", "heartbeat is now 40 ms"),
        ("set latency 1ms 2ms", "latency is now 1 ms to 2 ms"),
        ("set loss 5%", "loss is now 5%"),
        ("set lossPpm 2500", "loss is now 0.25%"),
        ("set duplicate 0.1%", "duplicate is now 0.1%"),
        ("set shape longtail", "shape is now longTail"),
        ("set backtracking ConflictHints", "backtracking is now conflictHints"),
        ("set reads readindex", "reads is now readIndex"),
        ("set snapshotEvery 8", "snapshotEvery is now 8"),
        ("set snapshotEvery off", "snapshotEvery is now 0"),
        ("set workloadEvery 1s", "workloadEvery is now 1 s"),
        ("set driftPpm 1000", "drift is now 0.1%"),
    ] {
        let output = texts(&mut run, line);
        assert!(output[0].starts_with(says), "{line}: {output:?}");
    }
    let options = run.world().options();
    assert_eq!(
        (options.raft.election.min_us, options.raft.heartbeat_us, options.link.loss_ppm),
        (200_000, 40_000, 2500)
    );
    assert_eq!(
        (options.reads, options.raft.check_quorum, options.raft.pre_vote),
        (ReadMode::ReadIndex, true, false)
    );
    let output = texts(&mut run, "set lease on");
    assert!(
        output[1].starts_with("Leases need stickiness"),
        "what one may not have thought of is said: {output:?}"
    );
    for (line, says) in [
        ("set lease on", "Nothing to do: that is already the case."),
        (
            "set lease maybe",
            "lease takes on or off, not ‘maybe’. Once a leader has received replies from a majority",
        ),
        ("set election 300-150ms", "Nothing was done: the election range 300 ms to 150 ms is reversed"),
        ("set heartbeat soon", "heartbeat takes a time such as 50ms or 1.5s"),
        ("set loss 5", "loss takes a percentage such as 5%"),
        ("set maxEntries 99999999999", "maxEntries takes a whole number"),
        ("set maxEntries 0", "Nothing was done: 0 is out of range for maxEntries"),
        ("set preVote", "preVote is an option. Write ‘option preVote VALUE’ to set it, or use quotes"),
        ("option prevot on", "There is no option ‘prevot’. Did you mean ‘preVote’?"),
        ("option colour red", "There is no option ‘colour’. ‘options’ lists all options."),
        (
            "set prevot on",
            "There is no option ‘prevot’. Did you mean ‘preVote’? To set a key, write ‘put prevot on’.",
        ),
        ("set los=5", "There is no option ‘los’. Did you mean ‘loss’? To set a key, write ‘put los 5’."),
        (
            "set colour on",
            "There is no option ‘colour’. ‘options’ lists all options. To set a key, write ‘put colour on’.",
        ),
        ("lease on", "There is no command ‘lease’. Did you mean ‘option lease on’?"),
        ("prevote=on", "There is no command ‘prevote=on’. Did you mean ‘option preVote on’?"),
        ("prevot off", "There is no command ‘prevot’. Did you mean ‘option preVote off’?"),
        ("election", "There is no command ‘election’. Did you mean ‘option election VALUE’?"),
        ("set loss 200%", "Nothing was done: 200% is out of range for loss; use 0% to 100%."),
    ] {
        let why = answer(&mut run, line).unwrap_err();
        assert!(why.starts_with(says), "{line}: {why}");
    }
    assert!(matches!(parse("set colour red"), Ok(Command::Ask(ClientRequest { op: Op::Put { .. }, .. }))));
    assert!(matches!(parse("set 'prevot' on"), Ok(Command::Ask(ClientRequest { op: Op::Put { .. }, .. }))));
    assert!(matches!(parse("set colour \"on\""), Ok(Command::Ask(ClientRequest { op: Op::Put { .. }, .. }))));
    assert!(matches!(parse("set prevot"), Ok(Command::Ask(ClientRequest { op: Op::Set { .. }, .. }))));
    assert!(matches!(parse("set 'lease'"), Ok(Command::Ask(ClientRequest { op: Op::Set { .. }, .. }))));
    assert!(matches!(parse("put lease on"), Ok(Command::Ask(ClientRequest { op: Op::Put { .. }, .. }))));
}

#[test]
fn a_pre_candidate_is_shown_as_one() {
    let (mut run, _, others) = settled();
    answer(&mut run, &format!("partition {}", others[0])).unwrap();
    run.act(Action::Fire { server: others[0], timer: Timer::Election }).unwrap();
    assert_eq!(table(&mut run, "status").1[others[0].slot()][1], "pre-candidate");
}

#[test]
fn what_is_wrong_is_reported_with_what_to_write() {
    for (line, says) in [
        ("add", "Usage: add S6 –"),
        ("remove S1 S2", "Add or remove one server at a time"),
        ("add x", "‘x’ is not a server"),
        ("transfer S1 S2", "Usage: transfer S3 –"),
        ("joint", "Usage: joint S1 S2 S6 [learners S7] [manual] –"),
        ("joint learners S2", "Usage: joint"),
        ("joint S1 learners S2 learners S3", "Usage: joint"),
        ("joint S1 x", "‘x’ is not a server"),
        ("leave now", "Usage: leave –"),
        ("boot S1 S2", "Usage: boot [S6] –"),
        ("snapshot", "Usage: snapshot S1 … –"),
        ("wipe", "Usage: wipe S2 … –"),
        ("clock S1", "Usage: clock S2"),
        ("clock S1 +-5%", "is not a clock rate"),
        ("clock S1 5", "‘5’ is not a clock rate"),
        ("disk S1", "Usage: disk S2 3s|1-5ms|common|stall 2s|lies|honest –"),
        ("send S1", "Usage: send S1 S2 [empty] –"),
        ("send S1 S2 full", "Usage: send"),
        ("send empty", "Usage: send"),
        ("send S1 S1", "Name two different servers"),
        ("config all", "Usage: config –"),
        ("options all", "Usage: options –"),
        ("increment", "Usage: increment KEY –"),
        ("lerner S6", "Did you mean ‘learner’?"),
    ] {
        let why = parse(line).unwrap_err().to_string();
        assert!(why.contains(says), "{line}: {why}");
    }
    let change = |line| match parse(line) {
        Ok(Command::Change(change, None)) => change,
        other => panic!("{line}: {other:?}"),
    };
    let joint = |voters: &[u8], learners: &[u8], manual| MembershipChange::Joint {
        voters: voters.iter().map(|number| s(*number).into()).collect(),
        learners: learners.iter().map(|number| s(*number).into()).collect(),
        manual,
    };
    assert_eq!(change("joint S1,S2 S6"), joint(&[1, 2, 6], &[], false));
    assert_eq!(change("JOINT s1 LEARNERS s2 s3 MANUAL"), joint(&[1], &[2, 3], true));
    assert_eq!(change("leave"), MembershipChange::Leave);
}

#[test]
fn tab_completes_the_new_commands_too() {
    let run = cluster();
    let table: &[(&str, &[&str])] = &[
        ("tra", &["transfer"]),
        ("add S6", &[]),
        ("add S", &["add S1", "add S2", "add S3", "add S4", "add S5", "add S6"]),
        ("boot ", &["boot S6"]),
        ("joint S1 l", &["joint S1 learners"]),
        ("set prev", &["set preVote"]),
        ("set preVote o", &["set preVote on", "set preVote off"]),
        ("option reads re", &["option reads readIndex"]),
        ("get k --m", &["get k --mode"]),
        ("get k --mode le", &["get k --mode lease"]),
        ("get k --at S1", &[]),
        ("disk S1 l", &["disk S1 lies"]),
        ("disk S1 s", &["disk S1 stall"]),
        ("send S1 S2 ", &["send S1 S2 empty"]),
        ("disk S1 stall ", &["disk S1 stall 2s"]),
        ("clock S1 +", &["clock S1 +10%"]),
        ("rea", &["read", "read-here", "read-memory"]),
        ("links qu", &["links quorumLoss"]),
        ("schedule cr", &["schedule crash", "schedule crashLeader"]),
        ("schedule links b", &["schedule links bridge"]),
        ("schedule pause 5s f", &["schedule pause 5s for"]),
    ];
    for (prefix, expected) in table {
        assert_eq!(complete(prefix, &run), *expected, "{prefix}");
    }
}

#[test]
fn links_fail_in_ways_that_have_names() {
    let mut run = in_state("S1:L1 1 / S2 1 / S3 1");
    let text = answer(&mut run, "links ONEWAY").unwrap();
    assert_eq!(
        text,
        "Links are cut in the pattern ‘one way’. Remaining links: S1→S2, S1→S3 and S2–S3 (D6.2)."
    );
    let (_, rows) = table(&mut run, "links");
    let names: Vec<&str> = rows.iter().map(|row| row[0].as_str()).collect();
    assert_eq!(names, LinkPreset::ALL.map(LinkPreset::name));
    for (line, words) in [
        ("links brigde", "There is no link preset ‘brigde’. Did you mean ‘bridge’?"),
        ("links ring", "needs at least 4 servers"),
        ("links oneWay", "Nothing to do: that is already the case"),
        ("links S1 S2", "Usage: links [PRESET] –"),
    ] {
        let why = answer(&mut run, line).unwrap_err();
        assert!(why.contains(words), "{line}: {why}");
    }
}

#[test]
fn faults_are_scheduled_shown_and_ended() {
    let mut run = in_state("S1:L1 1 / S2 1 / S3 1");
    assert_eq!(
        answer(&mut run, "schedule").unwrap(),
        "There are no schedules. ‘schedule crash 5s for 1s’ adds one."
    );
    let text = answer(&mut run, "schedule crash 5s for 1s").unwrap();
    assert_eq!(text, "From now on, a random server crashes every 5 s, for 1 s each time.");
    answer(&mut run, "every LINKS bridge 250").unwrap();
    later(&mut run, 100);
    let (_, rows) = table(&mut run, "schedule");
    assert_eq!(rows, [["crash", "5 s", "1 s", "4.9 s"], ["links bridge", "250 ms", "permanently", "150 ms"]]);
    answer(&mut run, "schedule links stop").unwrap();
    answer(&mut run, "schedule pause 1s").unwrap();
    assert_eq!(
        answer(&mut run, "schedule stop").unwrap(),
        "All schedules end. Faults already in progress last as long as planned."
    );
    assert!(run.world().schedules().running().is_empty());
    for (line, words) in [
        ("schedule explode 5s", "‘explode’ can't be scheduled. These faults can: crash, crashLeader, pause"),
        ("schedule crash", "Usage: schedule crash|crashLeader"),
        ("schedule crash 5 s", "Usage: schedule crash|crashLeader"),
        ("schedule crash often", "‘often’ is not a time above 0. Write 5s, 250ms or 800us."),
        ("schedule crash 0", "‘0’ is not a time"),
        ("schedule crash 5s for ever", "‘ever’ is not a time"),
        ("schedule links 5s", "There is no link preset ‘5s’."),
        ("schedule crash 999us", "a schedule's interval must be between 1 ms and 600 s"),
        ("schedule crash stop", "no schedule for ‘crash’ is active"),
    ] {
        let why = answer(&mut run, line).unwrap_err();
        assert!(why.contains(words), "{line}: {why}");
    }
}

#[test]
fn background_clients_are_set_to_work_shown_and_stopped() {
    let mut run = in_state("S1:L1 1 / S2 1 / S3 1");
    let nothing = "There are no background clients. ‘workload 3 clients 50ms reads 50%’ starts three.";
    assert_eq!(answer(&mut run, "workload").unwrap(), nothing);
    let line = "workload 3 clients 50ms reads 50% increments 12.5% hot 80% mode readIndex";
    let expected = "C2 to C4 each send a request for one of 5 keys (80% of requests use k0) every 50 ms: 50% reads, 12.5% increments and 37.5% writes. Reads are answered by ReadIndex.";
    assert_eq!(answer(&mut run, line).unwrap(), expected);
    assert_eq!(answer(&mut run, "workload").unwrap(), expected);
    assert_eq!(
        answer(&mut run, "load 1 client 1s keys 1").unwrap(),
        "C2 sends a request for the same key every 1 s: 100% writes."
    );
    answer(&mut run, "workload stop").unwrap();
    assert_eq!(answer(&mut run, "workload").unwrap(), nothing);
    for (line, words) in [
        ("workload 3", "Usage: workload N clients 50ms"),
        ("workload three clients 5ms", "Usage: workload N clients 50ms"),
        ("workload 3 clients 5ms reads", "Usage: workload N clients 50ms"),
        ("workload 3 clients 5ms reads half", "‘half’ is not a percentage"),
        ("workload 3 clients soon", "‘soon’ is not a time"),
        ("workload 3 clients 5ms mode now", "‘now’ is not a read mode"),
        ("workload 300 clients 5ms", "there can be up to 5 background clients"),
    ] {
        let why = answer(&mut run, line).unwrap_err();
        assert!(why.contains(words), "{line}: {why}");
    }
}

#[test]
fn the_latency_of_one_link_is_set_and_given_back() {
    use wavetank::sim::Endpoint::Server;
    let mut run = in_state("S1:L1 1 / S2 1 / S3 1");
    let most = |run: &Run| {
        [(2, 3), (3, 2), (1, 2)]
            .map(|(a, b)| run.world().network().link(Server(s(a)), Server(s(b))).latency.max_us)
    };
    assert_eq!(ConsoleShell::new().execute("latency S2 S3 25ms", &mut run).len(), 2);
    assert_eq!(most(&run), [25_000, 25_000, 15_000]);
    answer(&mut run, "latency S3 S2 common oneway").unwrap();
    assert_eq!(most(&run), [25_000, 15_000, 15_000]);
    for (line, words) in [
        ("latency 25ms", "option latency"),
        ("latency S2 S3 soon", "‘soon’"),
        ("latency S2 S7 5ms oneway", "no S7"),
    ] {
        let why = answer(&mut run, line).unwrap_err();
        assert!(why.contains(words), "{line}: {why}");
    }
}

#[test]
fn every_action_of_a_command_is_announced_in_order() {
    let (mut run, ..) = settled();
    let before = run.recording().actions.len();
    let mut noted = Vec::new();
    for line in ["joint S1 S6 S7", "set preVote off", "wipe S2 S3", "add S9 S8", "read x --mode local"] {
        ConsoleShell::new()
            .execute_noting(line, &mut run, &mut |when, action| noted.push((when, action.clone())));
    }
    let recorded = run.recording().actions.into_iter().skip(before);
    assert_eq!(noted, recorded.map(|stamped| (stamped.when, stamped.action)).collect::<Vec<_>>());
    let boots = noted.iter().filter(|(_, action)| matches!(action, Action::Boot { .. })).count();
    assert_eq!((boots, noted.len()), (2, 7));
}

#[test]
fn every_command_has_a_line_that_does_it() {
    let lines = [
        "status",
        "show_log",
        "set 5",
        "put x 1",
        "get x",
        "delete x",
        "append x 1",
        "cas x - 1",
        "increment n",
        "submit hello",
        "sites 2",
        "latency S1 S2 25ms",
        "kill S5",
        "restart S5",
        "pause S4",
        "resume S4",
        "timeout S3",
        "state S3 follower",
        "partition S1",
        "links bridge",
        "schedule crash 5s for 1s",
        "workload 2 clients 50ms",
        "heal",
        "cut S1 S2",
        "mend S1 S2",
        "config",
        "add S6",
        "learner S6",
        "remove S6",
        "joint S1 S2 S3 manual",
        "leave",
        "boot",
        "transfer S2",
        "snapshot S1",
        "client S1 put x 1",
        "tear S1",
        "wipe S4",
        "clock S1 +10%",
        "disk S1 lies",
        "disk S1 1-5ms",
        "send S1 S2",
        "send S1 S2 empty",
        "write x 1",
        "at S1 put x 1",
        "propose S1 x=1",
        "write-here S1 x 1",
        "read-here S1 x",
        "read-memory S1 x",
        "heartbeat S1",
        "step-down S1",
        "send-heartbeat S1 S2",
        "deliver S1 S2",
        "exchange S1 S2",
        "drop S1 S2",
        "hold S1 S2",
        "release S1 S2",
        "duplicate S1 S2",
        "elect S2",
        "retry C1",
        "replicate S2",
        "expect leaders = 9",
        "manual off",
        "disk S1 stall 2s",
        "option preVote on",
        "options",
        "fuzz 50 all",
        "rule oneVotePerTerm off",
        "rules",
        "history",
        "help",
        "clear",
    ];
    let names: BTreeSet<&str> = lines.iter().map(|line| line.split(' ').next().unwrap()).collect();
    assert_eq!(names, COMMANDS.iter().map(|help| help.name).collect());
    let mut run = cluster();
    let mut shell = ConsoleShell::new();
    for line in lines {
        assert!(parse(line).is_ok(), "{line}");
        let before = run.world().events();
        let output = shell.execute(line, &mut run);
        assert!(!output.is_empty() || line == "history", "{line} says what it did");
        let asks = matches!(
            output.first(),
            Some(ConsoleOutput::Table { .. } | ConsoleOutput::Clear | ConsoleOutput::Hunt(..))
        ) || matches!(line, "history" | "help");
        let refused = matches!(output.first(), Some(ConsoleOutput::Error(_)));
        assert!(asks || refused || run.world().events() > before, "{line} does something: {output:?}");
        later(&mut run, 400);
    }
    assert!(!run.world().rules().is_on(Rule::OneVotePerTerm));
}

//! Tests the headlines of ongoing problems and of events, and that an election is one item.

use super::extensions::{THREE, act, change, later, set};
use super::{by_hand, deliver, put, s, settle, start_election};
use std::collections::BTreeSet;
use wavetank::explain::{EventDescriptionContext, election_of, fold_elections, sentence, situation};
use wavetank::kv::Op;
use wavetank::raft::{ConfigChange, Index, Rule, Rules, ServerId, Timer, TimerRange};
use wavetank::sim::{Action, Setup};
use wavetank::story::{CaptionScope, Narrator, caption};
use wavetank::timeline::{Run, StartState};
use wavetank::why_questions::{LogEntryRef, RunHeadline, RunQuestion};

fn status(run: &Run) -> Option<RunHeadline> {
    situation(run.world()).map(|situation| RunHeadline::of_situation(run, situation))
}

/// Returns the headline of the last event whose sentence contains `part`.
fn last_headline(run: &Run, part: &str) -> RunHeadline {
    let sentence = super::sentences(run).into_iter().rfind(|sentence| sentence.to_string().contains(part));
    RunHeadline::of_event(run, &sentence.expect(part))
}

#[track_caller]
fn assert_says(run: &Run, text: &str, detail: &str) {
    let status = status(run).unwrap();
    assert_eq!((status.text.as_str(), status.detail.as_str()), (text, detail));
}

/// Returns the item of each election, with its number of events.
fn elections(run: &Run) -> Vec<(String, usize)> {
    let scene = EventDescriptionContext::of(run);
    let described: Vec<_> = run.events().iter().map(|event| (event, sentence(event, scene))).collect();
    let lines: Vec<_> = described
        .iter()
        .map(|(event, event_sentence)| (event_sentence, election_of(event, event_sentence)))
        .filter(|(_, term)| term.is_some())
        .collect();
    let items = fold_elections(&lines).into_iter();
    items
        .map(|item| (item.summary.as_ref().unwrap_or(&lines[item.main].0.text).to_string(), item.lines.len()))
        .collect()
}

/// Five servers, of which S1 leads term 1.
fn led() -> Run {
    let state = StartState::State("S1:L1 / S2:F1 / S3:F1 / S4:F1 / S5:F1".into());
    let mut run = Run::from_start(&Setup::new(5, 7), state).unwrap();
    later(&mut run, 100);
    run
}

fn propose(run: &mut Run, server: ServerId, key: &str, value: &str) {
    act(run, Action::Propose { server, op: Op::put(key, value) });
    later(run, 100);
}

#[test]
fn too_few_running_servers_are_the_headline_unless_a_rule_is_off() {
    let mut run = led();
    act(&mut run, Action::Crash { server: s(3) });
    act(&mut run, Action::Crash { server: s(4) });
    assert_eq!(status(&run), None);
    act(&mut run, Action::Pause { server: s(5) });
    later(&mut run, 100);
    assert_says(
        &run,
        "Only 2 of 5 servers are running: nothing can be committed",
        "It takes 3 to make a majority",
    );
    act(&mut run, Action::Crash { server: s(1) });
    assert_says(
        &run,
        "Only 1 of 5 servers is running: no leader can be elected",
        "It takes 3 to make a majority",
    );
    act(&mut run, Action::SetRules { off: Rules::without(&[Rule::QuorumOfAll]) });
    assert_eq!(situation(run.world()), None);
}

#[test]
fn joint_consensus_needs_both_majorities_running() {
    let mut run = Run::from_start(&Setup::new(3, 7), StartState::State(THREE.into())).unwrap();
    propose(&mut run, s(1), "x", "1");
    act(&mut run, Action::Boot { server: s(4) });
    act(&mut run, Action::Boot { server: s(5) });
    change(&mut run, ConfigChange::Joint { voters: set(&[1, 4, 5]), learners: set(&[]), manual: true });
    later(&mut run, 500);
    act(&mut run, Action::Crash { server: s(4) });
    act(&mut run, Action::Crash { server: s(5) });
    later(&mut run, 100);
    let text = "Only 1 of 3 new and 3 of 3 old voters are running: nothing can be committed";
    assert_says(&run, text, "Joint consensus needs a majority of both the old and the new voters");
}

#[test]
fn a_leader_in_a_minority_is_followed_from_the_partition_to_the_loss_of_its_entry() {
    let mut run = led();
    act(&mut run, Action::Partition { groups: vec![set(&[1, 2]), set(&[3, 4, 5])] });
    assert_says(
        &run,
        "S1 cannot commit new writes: it can reach only 2 of 5 servers",
        "It takes 3 to make a majority",
    );
    later(&mut run, 1000);
    let (new, term) = run.world().leader().map(|it| (it.node.id(), it.node.term())).unwrap();
    assert_eq!(
        status(&run).unwrap().text,
        format!("There are two leaders: S1 in term 1 and {new} in term {term}")
    );

    propose(&mut run, s(1), "x", "7");
    let detail = format!("It does not yet know that {new} is the leader for term {term}");
    assert_says(&run, "S1 cannot commit x = 7: it can reach only 2 of 5 servers", &detail);
    let why = status(&run).unwrap().why(&run).question;
    assert_eq!(why, RunQuestion::Committed(LogEntryRef { index: Index(1), log: Some(s(1)) }));

    propose(&mut run, new, "y", "4");
    act(&mut run, Action::Heal);
    later(&mut run, 500);
    let lost = last_headline(&run, " discards ");
    assert!(lost.text.ends_with(" discards x = 7 from term 1 (entry 1)"), "{lost:?}");
    assert_eq!(lost.detail, "It was never committed, so Raft allows this");
}

#[test]
fn a_link_that_works_one_way_does_not_count() {
    let mut run = led();
    for from in [3, 4, 5] {
        act(&mut run, Action::Cut { from: s(from), to: s(1) });
    }
    propose(&mut run, s(1), "x", "7");
    let text = status(&run).unwrap().text;
    assert_eq!(text, "S1 cannot commit x = 7: it can reach S3, S4 and S5 but cannot hear their replies");
}

#[test]
fn a_copy_of_a_committed_entry_that_a_late_request_removes_is_not_called_uncommitted() {
    // Figure 8 (e), while a request of term 3 is still on its way to S4.
    let mut run = by_hand("S1:L4 124 c3 / S2:F4 124 / S3:F4 124 / S4:F2 12 / S5:L3 13", &[]);
    act(&mut run, Action::Mislead { leader: s(5), follower: s(4), next: Index(2) });
    act(&mut run, Action::Send { from: s(5), to: s(4), empty: false });
    deliver(&mut run, 5, 4);
    let lost = last_headline(&run, " discards ");
    assert_eq!(lost.text, "S4 discards entry 2 to match S5's log");
    assert!(run.violations().is_empty() && !lost.detail.contains("never"), "{lost:?}");
}

#[test]
fn a_client_that_waits_for_a_crashed_server_is_the_headline_until_it_retries() {
    let mut run = led();
    act(&mut run, put("x", "1"));
    later(&mut run, 300);
    act(&mut run, Action::Crash { server: s(1) });
    assert_eq!(last_headline(&run, "S1 crashes").detail, "It was the leader for term 1");
    act(&mut run, put("x", "2"));
    assert_says(
        &run,
        "C1 is waiting for S1, which has crashed",
        "The client has to time out before it can try another server",
    );
    later(&mut run, 2000);
    assert_eq!(status(&run), None);
}

#[test]
fn a_violation_names_its_property_first() {
    let mut run = by_hand("S1:F1 1 / S2:F1 1 / S3:F1 1", &[Rule::QuorumOfAll]);
    start_election(&mut run, 1);
    start_election(&mut run, 2);
    let violated = RunHeadline::of_violation(&run.violations()[0]);
    assert_eq!(violated.text, "Election Safety is violated");
    assert!(violated.detail.starts_with("Term 2 has two leaders"), "{violated:?}");
}

#[test]
fn the_disk_is_mentioned_only_if_it_is_slow_or_stalled() {
    let slow = Action::SetDisk {
        server: s(2),
        lies: false,
        fsync: Some(TimerRange { min_us: 50_000, max_us: 50_000 }),
    };
    let stalls = |server| Action::StallDisk { server, for_us: 50_000 };
    for (action, mentioned) in [(slow, true), (stalls(s(2)), true), (stalls(s(3)), false)] {
        let mut run = led();
        act(&mut run, action);
        act(&mut run, Action::Fire { server: s(2), timer: Timer::Election });
        let text = super::event_text(&run, run.events().back().unwrap());
        assert_eq!(text.contains("disk"), mentioned, "{text}");
    }
}

#[test]
fn the_key_events_have_one_item_for_each_election() {
    let mut run = by_hand("S1:F1 / S2:F1 / S3:F1", &[]);
    start_election(&mut run, 1);
    start_election(&mut run, 2);
    deliver(&mut run, 1, 2);
    assert_eq!(elections(&run), [("S1 and S2 compete to become leader in term 2".into(), 3)]);
    for (from, to) in [(1, 3), (3, 1), (2, 3), (1, 2)] {
        deliver(&mut run, from, to);
    }
    settle(&mut run);
    let won = "S1 becomes leader in term 2. It was elected by 2 of 3 servers: S1 and S3";
    assert_eq!(elections(&run), [(won.into(), 6)]);
}

/// Returns the captions of a run with writes, crashes, restarts, partitions and repairs.
fn shown_in_ordinary_run(seed: u64) -> Vec<(String, bool)> {
    let mut run = Run::new(&Setup::new(5, seed)).unwrap();
    let mut narrator = Narrator::default();
    let (mut shown, mut last) = (Vec::new(), None);
    for round in 0..10 {
        for _ in 0..90 {
            later(&mut run, 10);
            let now =
                caption(&mut narrator, &run, CaptionScope::Run).map(|status| (status.text, status.detail));
            if let Some((text, detail)) = now.clone().filter(|_| now != last) {
                shown.extend([(text, true), (detail, false)]);
            }
            last = now;
        }
        let dice = (seed * 10 + round + 1).wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 40;
        let any = s((dice / 8 % 5) as u8 + 1);
        let leader = run.world().leader().map_or(any, |server| server.node.id());
        let down =
            run.world().servers().iter().find(|server| !server.up).map_or(any, |server| server.node.id());
        let minority = [leader, any].into_iter().collect();
        // A refused action is not ordinary, so it is tried on a copy.
        let fault = match dice % 8 {
            0 | 1 => Action::Crash { server: leader },
            2 => Action::Crash { server: any },
            3 | 4 => Action::Restart { server: down },
            _ if run.world().network().any_cut() => Action::Heal,
            _ => Action::Partition { groups: vec![minority, set(&[1, 2, 3, 4, 5]).minus(minority)] },
        };
        if run.clone().act(fault.clone()).is_ok() {
            act(&mut run, fault);
        }
        if round % 2 == 0 {
            act(&mut run, put(["x", "y"][dice as usize / 64 % 2], &(round + 1).to_string()));
        }
    }
    shown.retain(|(text, _)| !text.is_empty());
    shown
}

#[test]
fn ordinary_runs_are_described_without_sections_arrows_or_you() {
    let shown: BTreeSet<_> = (0..10).flat_map(shown_in_ordinary_run).collect();
    assert!(shown.len() > 200, "{}", shown.len());
    for (text, is_headline) in shown {
        // With `--nocapture`, the texts can be proofread.
        println!("{} {text}.", if is_headline { "headline:" } else { "line:" });
        assert!(!["§", "←", "You ", "you "].iter().any(|unwanted| text.contains(unwanted)), "{text}");
    }
}

//! Tests which events are key events, and which are routine.

use super::{by_hand, deliver, put, s, sentences};
use std::sync::Arc;
use wavetank::explain::{
    EventCategory, EventDescriptionContext, EventFilter, EventSentence, HeadlineLookupResult, headline,
    is_headline, is_key_event, is_repeated_refusal, sentence,
};
use wavetank::kv::Op;
use wavetank::raft::{Index, Rule, Rules, ServerId, Term, Timer, TimerRange};
use wavetank::sim::{Action, ClientId, Event, EventId, EventKind, NetworkLinkOptions, Setup, SimOptions};
use wavetank::timeline::Run;
use wavetank::why_questions::{is_harmless_deletion, split_vote};

/// Returns the sentences of a run's key events, and those of the others.
fn partition_sentences(run: &Run) -> (Vec<String>, Vec<String>) {
    let (key_events, rest): (Vec<EventSentence>, Vec<EventSentence>) =
        sentences(run).into_iter().partition(is_key_event);
    let texts = |sentences: Vec<EventSentence>| sentences.iter().map(ToString::to_string).collect();
    (texts(key_events), texts(rest))
}

fn leader(run: &Run) -> Option<ServerId> {
    let leader = run.world().servers().iter().find(|server| server.up && server.node.is_leader());
    leader.map(|server| server.node.id())
}

/// An election, a command, a crash of the leader, and the next election.
fn plain_run() -> (Run, ServerId) {
    let mut run = Run::new(&Setup::new(3, 7)).unwrap();
    run.run_until(600_000);
    run.act(put("x", "1")).unwrap();
    run.run_until(900_000);
    let first = leader(&run).expect("somebody was elected");
    run.act(Action::Crash { server: first }).unwrap();
    run.run_until(2_000_000);
    assert!(leader(&run).is_some(), "somebody else was elected");
    (run, first)
}

#[test]
fn elections_commits_and_crashes_are_the_key_events_of_a_run() {
    let (run, first) = plain_run();
    let (key_events, _) = partition_sentences(&run);
    for expected in [
        format!("{first} times out and becomes a candidate in term 1"),
        format!("{first} becomes leader in term 1"),
        format!("{first} commits x = 1 (entry 1)"),
        format!("{first} crashes"),
        " becomes leader in term 2".into(),
    ] {
        let times = key_events.iter().filter(|text| text.contains(&expected)).count();
        assert_eq!(times, 1, "{expected}\n{}", key_events.join("\n"));
    }
}

#[test]
fn heartbeats_single_votes_acknowledgements_and_writes_are_not_key_events() {
    let (run, first) = plain_run();
    let (key_events, rest) = partition_sentences(&run);
    for expected in [
        format!("{first} sends heartbeats"),
        format!("receives {first}'s heartbeat and resets its election timer"),
        format!("{first} receives S"),
        format!(" votes for {first} in term 1"),
        format!("appends entry 1 from {first}"),
        " to disk".into(),
    ] {
        assert!(rest.iter().any(|text| text.contains(&expected)), "{expected}\n{}", rest.join("\n"));
        let texts: Vec<&String> = key_events.iter().filter(|text| text.contains(&expected)).collect();
        assert!(texts.is_empty(), "{expected}: {texts:#?}");
    }
    assert!(
        key_events.len() * 10 < rest.len(),
        "{} of {} events",
        key_events.len(),
        key_events.len() + rest.len()
    );
}

/// Delivers S1's next request to S2. Returns whether that is a key event, and its sentence.
fn request(run: &mut Run, empty: bool) -> (bool, String) {
    let before = run.events().len();
    run.act(Action::Send { from: s(1), to: s(2), empty }).unwrap();
    deliver(run, 1, 2);
    let arrives =
        |event: &&Arc<Event>| event.server == Some(s(2)) && matches!(event.what, EventKind::Delivered { .. });
    let event = run.events().iter().skip(before).find(arrives).expect("it arrives");
    let sentence = sentence(event, EventDescriptionContext::of(run));
    (is_key_event(&sentence), sentence.to_string())
}

#[test]
fn a_deleted_entry_matters_and_one_that_is_there_already_does_not() {
    let mut run = by_hand("S1:L3 13 / S2:F3 12 / S3:F3 1", &[]);
    // Deliver the leader's initial heartbeat.
    deliver(&mut run, 1, 2);
    for (deletes, does) in [(true, "discards entry 2 to match S1's log"), (false, "already has entry 2")] {
        run.act(Action::Mislead { leader: s(1), follower: s(2), next: Index(2) }).unwrap();
        let (matters, text) = request(&mut run, false);
        assert!(text.contains(does), "{text}");
        assert_eq!(matters, deletes, "{text}");
    }
}

#[test]
fn a_deletion_is_harmless_only_if_no_rule_was_ever_off_and_no_disk_has_lied() {
    let is_harmless_after = |actions: &[Action]| {
        let mut run = by_hand("S1:L3 13 / S2:F3 12 / S3:F3 1", &[]);
        deliver(&mut run, 1, 2);
        for action in actions {
            run.act(action.clone()).unwrap();
        }
        run.act(Action::Mislead { leader: s(1), follower: s(2), next: Index(2) }).unwrap();
        assert!(request(&mut run, false).1.contains("discards entry 2"));
        sentences(&run).iter().any(|sentence| is_harmless_deletion(&run, sentence))
    };
    assert!(is_harmless_after(&[]));
    assert!(!is_harmless_after(&[Action::SetDisk { server: s(3), lies: true, fsync: None }]));
    let off_and_on = [Rules::without(&[Rule::LogUpToDate]), Rules::ALL_ON];
    assert!(!is_harmless_after(&off_and_on.map(|off| Action::SetRules { off })));
}

#[test]
fn a_deposed_leader_matters_and_a_follower_that_follows_on_does_not() {
    let mut run = by_hand("S1:L2 / S2:L1 / S3:F2", &[]);
    let (matters, text) = request(&mut run, true);
    assert!(matters && text.contains("S2 steps down: term 2 has begun"), "{text}");
    let (matters, text) = request(&mut run, true);
    assert!(!matters && text.contains("receives S1's heartbeat and resets its election timer"), "{text}");
}

#[test]
fn whatever_you_do_and_every_fault_matters() {
    let run = super::busy();
    let all = sentences(&run);
    for sentence in
        all.iter().filter(|sentence| [EventCategory::Action, EventCategory::Fault].contains(&sentence.kind))
    {
        assert!(is_key_event(sentence), "{sentence}");
    }
    // The key-event filter agrees, and still hides the excluded categories.
    let without_faults = EventFilter::STORY.toggled(EventCategory::Fault);
    for sentence in &all {
        assert_eq!(EventFilter::STORY.passes(sentence), is_key_event(sentence), "{sentence}");
        assert_eq!(
            without_faults.passes(sentence),
            is_key_event(sentence) && sentence.kind != EventCategory::Fault
        );
        assert!(EventFilter::STORY.toggled_key_events().passes(sentence), "{sentence}");
    }
}

#[test]
fn your_own_request_is_the_headline_at_once_and_those_of_the_background_client_are_not_key_events() {
    let options = SimOptions { workload_every_us: 100_000, ..SimOptions::default() };
    let mut run = Run::new(&Setup { options, ..Setup::new(3, 7) }).unwrap();
    run.run_until(600_000);
    let direct = Action::Propose { server: leader(&run).unwrap(), op: Op::Increment { key: "n".into() } };
    for action in [put("x", "1"), put("y", "2"), direct] {
        let event = run.act(action).unwrap();
        assert!(
            matches!(headline(&run, event), HeadlineLookupResult::Found(event_sentence) if event_sentence.about.event == event)
        );
    }
    let tick = run
        .events()
        .iter()
        .rfind(|event| matches!(event.what, EventKind::Ticked { .. }) && !event.sent.is_empty());
    assert!(!is_key_event(&sentence(tick.unwrap(), EventDescriptionContext::of(&run))));
}

/// Asserts that exactly these key events mention a request.
fn assert_steps(run: &Run, request: &str, expected: &[&str]) {
    let key_events = partition_sentences(run).0;
    let steps: Vec<&String> = key_events.iter().filter(|line| line.contains(request)).collect();
    let fit = steps.iter().zip(expected).all(|(line, part)| line.contains(part));
    assert!(fit && steps.len() == expected.len(), "{steps:#?}");
}

#[test]
fn a_submitted_write_is_described_from_request_to_reply_and_those_of_the_workload_are_not() {
    // The second client also sends the workload's requests.
    for client in [ClientId::PERSON, ClientId::SECOND] {
        let options = SimOptions { workload_every_us: 300_000, ..SimOptions::default() };
        let mut run = Run::new(&Setup { options, ..Setup::new(3, 7) }).unwrap();
        run.run_until(1_000_000);
        let to = ServerId::first(3).find(|id| Some(*id) != leader(&run));
        let op = Op::Put { key: "x".into(), value: "1".into() };
        let sent = run.act(Action::Submit { op, to, mode: None, client: Some(client) }).unwrap();
        run.run_until(1_199_000);
        let found = headline(&run, sent);
        assert!(
            matches!(&found, HeadlineLookupResult::Found(sentence) if sentence.to_string().contains(" commits ")),
            "{found:?}"
        );
        run.run_until(2_000_000);
        assert_steps(&run, "x = 1", &[" sends ", " redirects ", " appends ", " commits ", " tells "]);
        // For a write of the workload, only the commit is a key event.
        let (key_events, rest) = partition_sentences(&run);
        assert!(
            key_events.iter().all(|line| !line.contains(" k") || line.contains(" commits k")),
            "{key_events:#?}"
        );
        assert!(rest.iter().any(|line| line.contains("appends k")));
    }
}

#[test]
fn a_commit_is_the_headline_even_if_its_entries_were_appended_long_before() {
    let link = NetworkLinkOptions {
        latency: TimerRange { min_us: 450_000, max_us: 550_000 },
        ..NetworkLinkOptions::default()
    };
    let election = TimerRange { min_us: 3_000_000, max_us: 6_000_000 };
    let options = SimOptions { link, election, heartbeat_us: 40_000, ..SimOptions::default() };
    let mut run = Run::new(&Setup { options, ..Setup::new(9, 3) }).unwrap();
    run.run_until(5_000_000);
    let server = leader(&run).unwrap();
    for n in 0..200 {
        run.act(Action::Propose { server, op: Op::Submit { text: n.to_string() } }).unwrap();
    }
    run.run_until(10_000_000);
    let HeadlineLookupResult::Found(sentence) = headline(&run, EventId(0)) else { panic!("nothing is news") };
    assert!(sentence.to_string().starts_with(&format!("{server} commits entries 193–200")), "{sentence}");
}

#[test]
fn a_request_to_a_crashed_server_is_reported_as_lost_and_is_the_headline_until_the_client_retries() {
    let (mut run, first) = plain_run();
    let sent = run.act(put("x", "2")).unwrap();
    run.run_until(2_050_000);
    let HeadlineLookupResult::Found(sentence) = headline(&run, sent) else { panic!("the request is news") };
    let lost = format!("C1's request x = 2 does not reach {first}, which is down");
    let waits = "C1 waits for a reply until it times out";
    assert_eq!(sentence.text.to_string(), format!("{lost}. {waits}"));
    assert_steps(&run, "x = 2", &[" sends ", &lost]);
}

#[test]
fn a_client_that_asks_again_matters_and_one_that_asks_does_not() {
    let (mut run, first) = plain_run();
    let again =
        |run: &Run| partition_sentences(run).0.iter().filter(|line| line.contains(" retries ")).count();
    assert_eq!(again(&run), 0);
    // The client still targets the crashed leader.
    assert_eq!(run.world().clients()[0].target, first);
    run.act(put("x", "2")).unwrap();
    run.run_until(6_000_000);
    assert_eq!(again(&run), 1, "{:#?}", partition_sentences(&run));
}

#[test]
fn a_refused_vote_matters_and_is_the_headline_until_the_election_is_won() {
    let mut run = by_hand("S1:F1 / S2:F1 / S3:F1", &[]);
    for server in [s(1), s(2)] {
        run.act(Action::Fire { server, timer: Timer::Election }).unwrap();
    }
    super::settle(&mut run);
    let mut arrival = |from, to| {
        deliver(&mut run, from, to);
        let event =
            run.events().iter().rfind(|event| matches!(event.what, EventKind::Delivered { .. })).unwrap();
        let event_sentence = sentence(event, EventDescriptionContext::of(&run));
        (is_key_event(&event_sentence), is_headline(event, &event_sentence, &run))
    };
    assert_eq!(arrival(1, 2), (true, true), "S2 refuses");
    assert_eq!(arrival(1, 3), (false, false), "S3 votes");
    assert_eq!(arrival(3, 1), (true, true), "S1 wins");
    assert_eq!(arrival(2, 3), (true, false), "S3 refuses the rival");
}

#[test]
fn the_key_events_name_a_split_vote_once_when_the_next_election_starts() {
    let named = |run: &Run| -> Vec<String> {
        partition_sentences(run).0.into_iter().filter(|line| line.contains("split vote")).collect()
    };
    let mut run = by_hand("S1:F1 / S2:F1 / S3:F1", &[]);
    run.act(Action::Crash { server: s(3) }).unwrap();
    // S1 leaves term 2 while it can still win. Then S1 and S2 share the votes of term 3.
    for server in [1, 1, 2, 2] {
        super::start_election(&mut run, server);
    }
    assert_eq!(named(&run), [""; 0]);
    assert_eq!(split_vote(&run), Some(Term(3)));
    super::start_election(&mut run, 2);
    super::start_election(&mut run, 1);
    let [line] = &named(&run)[..] else { panic!("{:#?}", partition_sentences(&run).0) };
    assert!(line.starts_with("S2 times out"), "{line}");
    assert!(line.contains("Term 3 ended in a split vote"), "{line}");
}

#[test]
fn a_split_vote_is_named_although_a_server_crashed_long_ago() {
    let mut run = Run::new(&Setup::new(3, 7)).unwrap();
    run.act(Action::Crash { server: s(3) }).unwrap();
    run.run_until(60_000_000);
    run.act(Action::StepDown { server: leader(&run).unwrap() }).unwrap();
    let fire = |run: &mut Run, n| run.act(Action::Fire { server: s(n), timer: Timer::Election }).unwrap();
    fire(&mut run, 1);
    fire(&mut run, 2);
    run.run_until(60_100_000);
    let term = split_vote(&run).expect("each has voted for itself");
    fire(&mut run, 1);
    let last = partition_sentences(&run).0.pop().unwrap();
    assert!(last.contains(&format!("Term {} ended in a split vote", term.0)), "{last}");
}

#[test]
fn a_refusal_is_repeated_only_by_the_same_voter_for_the_same_candidate_and_term() {
    let mut run = by_hand("S1:F1 / S2:F1 1 / S3:F1 1 / S4:F1", &[]);
    let repeats = |run: &mut Run, from, to| {
        deliver(run, from, to);
        let event =
            run.events().iter().rfind(|event| matches!(event.what, EventKind::Delivered { .. })).unwrap();
        assert!(sentence(event, EventDescriptionContext::of(run)).to_string().contains("denies its vote"));
        is_repeated_refusal(event, EventDescriptionContext::of(run))
    };
    super::start_election(&mut run, 1);
    super::start_election(&mut run, 4);
    assert!(!repeats(&mut run, 1, 2));
    run.act(Action::Send { from: s(1), to: s(2), empty: false }).unwrap();
    assert!(repeats(&mut run, 1, 2));
    assert!(!repeats(&mut run, 1, 3), "another voter");
    assert!(!repeats(&mut run, 4, 2), "another candidate");
    super::start_election(&mut run, 1);
    assert!(!repeats(&mut run, 1, 2), "another term");
}

#[test]
fn a_command_of_free_text_is_quoted() {
    let mut run = by_hand("S1:L1 / S2:F1 / S3:F1", &[]);
    run.act(Action::Propose { server: s(1), op: Op::Submit { text: "two".into() } }).unwrap();
    let all: Vec<String> = sentences(&run).iter().map(ToString::to_string).collect();
    assert!(all.iter().any(|text| text.contains("S1 appends ‘two’ to its log")), "{all:#?}");
}

#[test]
fn a_headline_is_found_behind_a_minute_of_heartbeats_and_is_unknown_once_the_trace_has_lost_it() {
    let mut run = Run::new(&Setup::new(5, 7)).unwrap();
    run.run_until(60_000_000);
    let HeadlineLookupResult::Found(sentence) = headline(&run, EventId(0)) else {
        panic!("the election was not found")
    };
    assert!(sentence.to_string().contains("becomes leader in term 1"), "{sentence}");
    assert_eq!(headline(&run, EventId(sentence.about.event.0 + 1)), HeadlineLookupResult::NoNews);
    run.run_until(600_000_000);
    assert_eq!(headline(&run, EventId(0)), HeadlineLookupResult::Unknown);
}

#[test]
fn a_change_of_options_names_those_that_changed_and_their_values() {
    let mut options = SimOptions { noop: true, ..SimOptions::default() };
    let mut run = Run::new(&Setup { options: options.clone(), ..Setup::new(3, 7) }).unwrap();
    let mut set = |options: &SimOptions| {
        run.act(Action::SetOptions { options: options.clone().into() }).unwrap();
        partition_sentences(&run).0.pop().unwrap()
    };
    (options.link.latency.max_us, options.link.loss_ppm, options.link.duplicate_ppm) =
        (80_000, 125_000, 1000);
    assert_eq!(
        set(&options),
        "The options change so that ‘latency’ is 10 ms to 80 ms, ‘loss’ is 12.5% and ‘duplicate’ is 0.1%."
    );
    (options.noop, options.link.loss_ppm) = (false, 0);
    assert_eq!(set(&options), "The options change so that ‘noop’ is off and ‘loss’ is 0%.");
}

//! Tests the story of whole scenes, as a learner reads it.

use crate::common::seeds;
use crate::common::{s, server};
use wavetank::kv::KvOutput;
use wavetank::learn::scenario::play;
use wavetank::sim::{ClientId, RequestOutcome, Setup};
use wavetank::story::{Advice, CaptionScope, Narrator, advise, caption, story};
use wavetank::timeline::{Run, SeekTarget, Timeline};
use wavetank::why_questions::{RunQuestion, now};

const GOLDEN: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/golden/stories.txt");
const PARTITION: &str =
    "partition S1 S2\nclient S1 x = 2\nclient S3 x = 3\nclient S1 get x --mode local\nheal";

/// Each scene: its name, the number of servers, the commands before it, and its own.
const SCENES: [(&str, u8, &str, &str); 6] = [
    ("An election", 5, "wait 0ms", "wait 1s"),
    ("A write", 5, "timeout S2", "x = 1"),
    ("A split vote", 4, "latency S1 S2 5ms\nlatency S3 S4 5ms\nwait 1ms", "timeout S1 S3"),
    ("A leader's crash", 5, "timeout S1\nx = 1", "kill S1\nwait 10ms\ny = 2"),
    ("A restart", 3, "timeout S1\nx = 1", "kill S3\ny = 2\nrestart S3"),
    ("A partition", 5, "timeout S1\nx = 1", PARTITION),
];

fn run_of(commands: &str, servers: u8, seed: u64) -> Run {
    play(commands, &Setup::new(servers, seed)).unwrap().run
}

fn headlines(run: &Run) -> Vec<String> {
    story(run).iter().map(|line| line.headline(run).text).collect()
}

fn read_caption(run: &Run) -> (String, String) {
    let shown = caption(&mut Narrator::default(), run, CaptionScope::Run).unwrap();
    (shown.text, shown.detail)
}

#[track_caller]
fn assert_told_in_order(run: &Run, parts: &[&str]) {
    let all = headlines(run);
    let mut rest = all.iter();
    for part in parts {
        assert!(
            rest.any(|line| line.contains(part)),
            "‘{part}’ is missing, with seed {}: {all:#?}",
            run.world().setup().seed
        );
    }
}

#[test]
fn the_captions_of_six_scenes_are_the_golden_ones() {
    let mut text = String::new();
    for (name, servers, before, commands) in SCENES {
        let run = run_of(&format!("{before}\n{commands}"), servers, 1);
        let mut timeline = Timeline::of(&run.recording()).unwrap();
        text += &format!("# {name}\n");
        for line in &story(&run)[story(&run_of(before, servers, 1)).len()..] {
            timeline.seek(SeekTarget::Events(line.events.last().unwrap().0 + 1), u64::MAX);
            let (headline, detail) = read_caption(timeline.run());
            assert_eq!(headline, line.headline(&run).text);
            text += &format!("{headline}.\n");
            if !detail.is_empty() {
                text += &format!("    {detail}.\n");
            }
        }
    }
    if std::env::var("WAVETANK_GOLDEN").is_ok_and(|it| it == "write") {
        std::fs::write(GOLDEN, &text).unwrap();
    }
    assert_eq!(text, std::fs::read_to_string(GOLDEN).unwrap());
}

fn check_textbook_scene(servers: u8, seed: u64, old: u8, minority: &[u8], pause: &str) {
    let far = (1..=servers).find(|n| !minority.contains(n)).unwrap();
    let side: String = minority.iter().map(|n| format!(" S{n}")).collect();
    let commands = format!(
        "x = 1\npartition{side}\n{pause}client S{old} x = 2\n{pause}client S{far} x = 3\nclient S{old} get x --mode local"
    );

    let split = run_of(&commands, servers, seed);
    let outcomes = |n| {
        Vec::from_iter(
            split
                .world()
                .client(ClientId::local_to(s(n)))
                .unwrap()
                .finished
                .iter()
                .map(|it| it.outcome.clone()),
        )
    };
    assert_eq!(
        outcomes(old),
        [RequestOutcome::Unknown, RequestOutcome::Done(KvOutput::Value(Some("1".into())))],
        "{commands}"
    );
    assert_eq!(outcomes(far), [RequestOutcome::Done(KvOutput::Done)], "{commands}");
    for n in 1..=servers {
        let node = &server(&split, n).node;
        assert_eq!(
            (node.log().last_index().0, node.commit().0),
            (2, if minority.contains(&n) { 1 } else { 2 }),
            "{commands}"
        );
    }
    assert!(read_caption(&split).1.contains("has committed x = 3, but"));

    let run = run_of(&format!("{commands}\nheal"), servers, seed);
    assert!(
        run.violations().is_empty() && (1..=servers).all(|n| server(&run, n).store.get("x") == Some("3")),
        "{commands}"
    );
    assert_told_in_order(
        &run,
        &[
            "splits",
            "appends x = 2",
            "cannot commit x = 2",
            "gives up on x = 2",
            "which is stale",
            "heals",
            "x = 2 with x = 3",
        ],
    );
    assert_told_in_order(
        &run,
        &[
            "splits",
            "becomes leader",
            "appends x = 3",
            "commits x = 3",
            "x = 3 succeeded",
            "heals",
            &format!("S{old} steps down"),
        ],
    );
    for once in ["appends x = 2", &format!("S{old} cannot commit x = 2"), "two leaders"] {
        assert_eq!(
            headlines(&run).iter().filter(|line| line.contains(once)).count(),
            1,
            "{once}: {commands}"
        );
    }
}

#[test]
fn the_textbook_scene_holds_for_every_minority_around_the_leader() {
    let mut scenes = 0;
    for (servers, seed) in
        [3, 5, 7].into_iter().flat_map(|servers| (1..=seeds(10)).map(move |seed| (servers, seed)))
    {
        let old = run_of("x = 1", servers, seed).world().leader().unwrap().node.id().number();
        let subsets =
            (0..1 << servers).map(|bits| Vec::from_iter((1..=servers).filter(|n| bits >> (n - 1) & 1 == 1)));
        for minority in subsets.filter(|it| it.contains(&old) && it.len() <= usize::from(servers / 2)) {
            // One learner waits for each effect, and another acts before the majority has a leader.
            for pause in ["", "wait 1ms\n"] {
                check_textbook_scene(servers, seed, old, &minority, pause);
            }
            scenes += 1;
        }
    }
    assert_eq!(scenes, seeds(10) * (1 + 5 + 22));
}

#[test]
fn a_client_without_a_side_is_said_to_cross_the_partition() {
    let run = run_of("timeout S1\nx = 1\nwait 1ms\npartition S1\nheal", 5, 1);
    assert_told_in_order(
        &run,
        &[
            "cannot commit x = 1",
            "C1 crosses the partition and asks S2",
            "commits x = 1",
            "the old x = 1 with the leader's x = 1",
        ],
    );
}

#[test]
fn a_minority_without_a_leader_is_told_once_that_it_cannot_win() {
    let run = run_of("timeout S1\npartition S5\nwait 3s", 5, 1);
    assert!(read_caption(&run).1.starts_with("S5 cannot win"));
    let told = headlines(&run);
    assert_eq!(
        told.iter().filter(|line| *line == "S5 cannot win: it is not in touch with any other server").count(),
        1
    );
}

#[test]
fn a_condition_stays_on_the_second_line_through_other_faults() {
    let run = run_of("timeout S1\npartition S1\nwait 1ms\nclient S1 x = 2\nkill S5\nwait 0ms", 5, 1);
    assert_eq!(
        read_caption(&run),
        ("S5 crashes".into(), "S1 cannot commit x = 2: it cannot reach any other server".into())
    );
}

#[test]
fn messages_that_are_moved_by_hand_tell_a_split_vote_too() {
    let run = run_of("manual\ntimeout S1 S2\nexchange S1 S3\nexchange S2 S4\ndrop S1 S2\ndrop S2 S1", 4, 1);
    assert_told_in_order(
        &run,
        &["S3 votes for S1", "S1 receives S3's vote", "The vote is split", "2 messages are dropped"],
    );
}

#[test]
fn the_headlines_have_the_news_of_rafts_extensions() {
    let stranded = "partition S1\nclient S1 x = 2";
    for (commands, parts) in [
        ("remove S1", &["has no vote, so it steps down"][..]),
        ("transfer S2", &["S2 is told to take over and becomes a candidate"]),
        ("set preVote on\nkill S1", &["asks for PreVotes", "would vote", "PreVotes and becomes a candidate"]),
        ("disk S2 3s\ndisk S3 3s\nclient S1 x = 2", &["S2 and S3 get x = 2 but have to wait"]),
        (&format!("learner S4\n{stranded}"), &["S1 cannot commit x = 2"]),
        (&format!("{stranded}\nclient S2 x = 3\nsnapshot S2 S3\nheal"), &["snapshot and loses x = 2"]),
    ] {
        assert_told_in_order(&run_of(&format!("timeout S1\nx = 1\n{commands}"), 3, 1), parts);
    }
}

#[test]
fn a_long_wait_leaves_the_caption_true() {
    assert_eq!(
        read_caption(&run_of("timeout S1\nwait 60s", 5, 1)).0,
        "S1 is the leader for term 1 and keeps sending heartbeats"
    );
    assert_eq!(
        read_caption(&run_of("rule logUpToDate off\ntimeout S1\nwait 60s", 5, 1)).0,
        "Nothing has changed for a while"
    );
    let cut = "timeout S1\npartition S1\nclient S1 x = 2\nclient S2 x = 3\nwait 60s";
    let (headline, detail) = read_caption(&run_of(cut, 5, 1));
    assert!(format!("{headline} {detail}").contains("x = 2 will be overwritten"), "{headline} {detail}");
    let (headline, detail) = read_caption(&run_of(&format!("{cut}\nheal\nuntil commit(S1) = 1"), 5, 1));
    assert!(
        headline.ends_with("overwrites x = 2 with x = 3") && detail.contains("never committed"),
        "{headline} {detail}"
    );
}

#[test]
fn the_suggested_questions_fit_the_partition() {
    let run = run_of("timeout S1\nx = 1\npartition S1\nclient S3 x = 3\nclient S1 x = 2\nwait 200ms", 5, 1);
    assert!(now(&run).contains(&RunQuestion::Client(ClientId::local_to(s(1)))));
    let why = caption(&mut Narrator::default(), &run, CaptionScope::Run).unwrap().why(&run);
    let answer = format!("{:?}", why.answer(&run));
    assert!(answer.contains("is committed at that index") && !answer.contains("Erased"), "{answer}");
}

#[test]
fn a_request_that_needs_a_session_is_not_said_to_be_sent() {
    for wait in ["1ms", "1s"] {
        let run = run_of(&format!("set sessions on\ntimeout S1\nclient S1 x = 1\nwait {wait}"), 3, 1);
        assert_told_in_order(&run, &["The client at S1 asks S1 to open a session"]);
    }
}

#[test]
fn the_caption_closes_a_scene() {
    let retried = "increment n; until last(S2) > commit(S2); kill S1; wait 2s";
    for (commands, headline, detail) in [
        ("", "Every server has applied x = 1", "every later leader"),
        ("x?", "C1 has read x = 1", ""),
        ("kill S3", "S1 is leader in term 1 without replies from S3", "every committed entry"),
        ("partition S1; client S1 x = 2; heal", "S1 still has the uncommitted x = 2", "until the next write"),
        ("x?; kill S1 S2 S3; restart S1 S2 S3", "no server knows that x = 1 is committed", "the next write"),
        ("propose S1 y=1; wait 18ms; kill S1", "cannot commit y = 1 yet", "its current term 2"),
        (retried, "‘increment n’, has taken effect twice", "client session"),
        (&format!("option sessions on; y = 1; {retried}"), "a duplicate is skipped", "session"),
        ("pause S1; y = 2", "Every running server has applied y = 2", "S1 doesn't have the entry"),
        ("add S4", "consists of S1, S2, S3 and S4", ""),
        ("remove S1; wait 2s; y = 2", "Every running member has applied y = 2", "S1 is not a member"),
        ("kill S3; y = 1; restart S3", "All servers are up to date again", ""),
        (
            "crash S1 S2; wipe S1 S2",
            "stuck for good: S1 and S2 have lost their disks",
            "S4 and S5 can't help",
        ),
        ("wipe S3; add S4", "consists of S1, S2, S3 and S4", "S3 has lost its disk and will never return"),
        (
            "partition S1; client S1 x = 5; client S2 x = 5",
            "has committed x = 5",
            "S1's uncommitted x = 5 (entry 2 from term 1) will be overwritten",
        ),
        ("disk S2 3s; disk S3 3s; kill S1", "", "disk is slow enough to make elections time out"),
    ] {
        let told = read_caption(&run_of(&format!("timeout S1; x = 1; {commands}").replace("; ", "\n"), 3, 1));
        assert!(told.0.contains(headline) && told.1.contains(detail), "{commands}: {told:?}");
    }
}

#[test]
fn a_wipe_names_the_replacement() {
    let run = run_of("timeout S1\nwipe S1 S2", 3, 1);
    let details = Vec::from_iter(story(&run).iter().map(|line| line.headline(&run).detail));
    for new in ["The new server S4", "The new server S5"] {
        assert!(details.iter().any(|detail| detail.starts_with(new)), "{details:#?}");
    }
}

#[test]
fn each_headline_has_its_reason_or_its_news() {
    for (servers, seed, commands, part) in [
        (3, 1, "option preVote on; timeout S1; cut S1 S3", "deny S3 a PreVote: they still have a leader"),
        (5, 3, "timeout S1; partition S1 S2", "The vote is split"),
        (3, 1, "timeout S1; kill S2; wait 0ms; timeout S3", "S1 steps down and votes for S3"),
        (3, 13, "timeout S1; option loss 40%; wait 6s", "gets no heartbeat"),
        (
            3,
            1,
            "option snapshotEvery 2; timeout S1; a = 1; b = 2",
            "S2 and S3 replace their logs up to entry 2",
        ),
        (3, 1, "timeout S1; x = 1; remove S3", "S1 commits the removal of S3"),
        (2, 1, "timeout S1; x = 1; learner S3; kill S2", "it can reach only 1 of 2 voters"),
        (3, 1, "timeout S1; option loss 5%", "‘loss’ is 5%"),
        (3, 1, "timeout S1; client S1 x = 1", "S1's reply reaches its client"),
        (3, 1, "timeout S1; who = It’s Dr. Who", "appends ‘who = It’s Dr. Who’ to its log"),
    ] {
        assert_told_in_order(&run_of(&commands.replace("; ", "\n"), servers, seed), &[part]);
    }
}

#[test]
fn advice_alone_leads_from_a_partition_to_the_overwrite() {
    for (servers, seed) in [3, 5, 7].into_iter().flat_map(|servers| (1..=10).map(move |seed| (servers, seed)))
    {
        let mut commands = "timeout S1\nx = 1\npartition S1\nwait 3s".to_owned();
        for value in 2..5 {
            commands += &match advise(&run_of(&commands, servers, seed)) {
                Some(Advice::WriteAtOld(id) | Advice::WriteAtNew(id)) => format!("\nclient {id} x = {value}"),
                Some(Advice::Heal) => "\nheal".into(),
                other => panic!("{other:?} after {commands}"),
            };
        }
        let run = run_of(&commands, servers, seed);
        assert_told_in_order(
            &run,
            &["cannot commit x = 2", "overwrites x = 2 with x = 3", "up to date again"],
        );
        assert_eq!(advise(&run), None);
    }
}

#[test]
fn a_move_is_told_by_its_overwrite_and_not_by_the_replies_after_it() {
    let moves = "state S1:L3 13 c1 / S2:F3 13 c1 / S3:F3 12 c1\nmanual\nexchange S1 S3\nexchange S1 S3\nexchange S1 S2";
    let scope = CaptionScope::Lesson { since: 0, move_start: Some(0) };
    let told = caption(&mut Narrator::default(), &run_of(moves, 3, 1), scope).unwrap();
    assert!(told.text.starts_with("S3 ") && told.detail.contains("never committed"), "{told:?}");
}

#[test]
fn a_lost_election_is_told_by_its_denials_and_not_by_the_last_vote() {
    let moves = "state S1:F2 2 / S2:F2 2 / S3:F2 2 / S4:F2 11 / S5:F2 11\nmanual\nelect S5";
    let scope = CaptionScope::Lesson { since: 0, move_start: Some(0) };
    let told = caption(&mut Narrator::default(), &run_of(moves, 5, 1), scope).unwrap();
    assert!(told.text.contains("S3 den"), "{told:?}");
}

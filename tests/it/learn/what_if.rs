//! Scripts as the page edits them: each line's outcome, the lines for gestures, and the verdict at the end.

use crate::common::{least, seeds};
use rand::rngs::Xoshiro256PlusPlus as Random;
use rand::{RngExt, SeedableRng};
use wavetank::console::ConsoleShell;
use wavetank::learn::scenario;
use wavetank::learn::what_if::{LINES_MAX, LineStatus, ScriptOutlook, Transcript, editing, moves, start};
use wavetank::raft::{RoleName, ServerId};
use wavetank::sim::{Action, Setup};
use wavetank::timeline::Run;

const STORIES: &str = include_str!("../../data/tables/scripts.txt");

/// Plays lines that are separated by semicolons.
fn play(lines: &str) -> Transcript {
    Transcript::play(&lines.replace("; ", "\n")).unwrap()
}

fn list_statuses(played: &Transcript) -> Vec<&'static str> {
    played.lines.iter().map(|line| line.status.name()).collect()
}

fn s(number: u8) -> ServerId {
    ServerId::new(number).unwrap()
}

#[test]
fn a_script_gives_the_run_of_its_file_and_tells_each_line() {
    let timed = ["timeout S1\nx = 1\nkill S4", "x = 1\nwait 2s\ncrash leader\nuntil leaders = 1\nstatus"];
    for text in STORIES.split("\n\n").skip(1).chain(timed) {
        let played = Transcript::play(text).unwrap();
        assert_eq!(
            played.run.recording(),
            scenario::play(text, &Setup::new(5, 1)).unwrap().run.recording(),
            "{text}"
        );
        assert_eq!(played.failure(), None, "{text}");
        for line in played
            .lines
            .iter()
            .filter(|it| it.status == LineStatus::Played && !it.text.starts_with("servers"))
        {
            assert!(!line.words.is_empty(), "{}", line.text);
        }
        let ends = Vec::from_iter(played.captions().iter().map(|step| step.until));
        assert!(ends.is_sorted_by(|one, next| one < next), "{text}");
        assert_eq!(ends.last(), Some(&played.run.world().events()), "{text}");
    }
}

#[test]
fn a_winner_is_told_the_help_that_it_needs() {
    for (faults, help) in [
        ("partition S1", "S1 can only win after the network heals."),
        ("crash S1", "S1 can only win after a restart."),
        ("crash S1; partition S1", "S1 can only win after a restart and after the network heals."),
        (
            "crash S1 S2",
            "S1 and S2 can only win after a restart. S3 can only win after another server restarts.",
        ),
    ] {
        let outlook = ScriptOutlook::of(&play(&format!("servers 3; elect S1; {faults}")).run);
        assert_eq!(outlook.help.join(" "), help);
    }
}

#[test]
fn a_line_for_several_servers_has_no_detail_about_only_one() {
    let played = play("servers 3; elect S1 by S2; propose S1 x = 1; crash S1 S3; restart S1 S3");
    assert_eq!(played.lines[4].words, ["S1 restarts. S3 restarts."]);
}

#[test]
fn each_line_has_its_own_outcome() {
    let played = Transcript::play(&start::sample()).unwrap();
    let headlines = Vec::from_iter(
        (1..played.lines.len())
            .map(|at| played.caption(at).until(0))
            .map(|it| it.headline + "\n" + &it.detail),
    );
    for (headline, part) in headlines.iter().zip([
        "S1 becomes leader",
        "x = 1",
        "S2 stores x = 1",
        "S1 crashes",
        "S3 is not elected",
    ]) {
        assert!(headline.contains(part), "{headlines:#?}");
    }
}

#[test]
fn a_line_names_all_its_servers_and_a_round_has_an_outcome_even_if_nothing_moves() {
    let played =
        play("elect S1; partition S1; replicate S1; crash S4 S5; heal; timeout S3; replicate S1 to S2 S3");
    assert!(
        played.is_step(2) && played.lines[2].words[0].contains("cut off from S1"),
        "{:?}",
        played.lines[2]
    );
    assert_eq!(played.lines[3].words[0], "S4 crashes. S5 crashes.");
    assert_eq!(play("elect S1; crash S1 S2").lines[1].words, ["S1 crashes. S2 crashes."], "S2 was no leader");
    assert!(format!("{:?}", played.captions().last()).contains("S1 steps down"));
}

#[test]
fn a_read_keeps_its_answer_and_timeouts_their_servers_when_lines_follow() {
    let played = play(
        "servers 3; elect S1; propose S1 x = 1; replicate S1; elect S3 by S2; propose S3 x = 2; replicate S3 to S2; \
                       read-memory S1 x; timeout S2; heal",
    );
    assert!(played.lines[7].words[0].contains("stale"), "{:?}", played.lines[7].words);
    let headline = &play("elect S1; crash S1; timeout S2 S3; drop all").lines[2].words[0];
    assert!(headline.contains("S2") && headline.contains("S3"), "{headline}");
}

#[test]
fn a_line_that_waits_tells_how_the_wait_ends() {
    let played = play("wait 1s; x = 1; wait 1s; wait 1s");
    let headlines = [0, 2, 3].map(|at| played.lines[at].words[0].as_str());
    assert!(headlines[0].contains("lead") && headlines[1].contains("applie"), "{headlines:?}");
    assert_eq!(headlines[2], "Nothing new happens.");
    let long = play("x = 1; wait 60s; wait 60s; wait 60s");
    assert_eq!(
        long.lines[0].words,
        ["Too much has happened since this line ran, so its result can't be shown."]
    );
}

#[test]
fn a_line_tells_what_happens_even_if_it_has_happened_before() {
    let outcome = |script: &str, line: &str| {
        let played = Transcript::play(script).unwrap();
        played.lines.iter().find(|it| it.text == line).unwrap().words.join(" ")
    };
    let tie = outcome(&super::catalogue::read_script("tied-vote"), "until term(S3) = 3");
    assert!(tie.contains("S3 times out again and becomes a candidate in term 3"), "{tie}");
    let read = outcome(&super::catalogue::read_script("outdated-read"), "wait 40ms");
    assert!(read.contains("which is stale"), "{read}");
}

#[test]
fn nothing_new_happens_only_while_no_server_changes() {
    for fault in ["crash S1", "partition S1 S2", "x = 1", "option loss 100%", "crash S1 S2 S3"] {
        let played = play(&format!("timeout S1; wait 100ms; {fault}{}", "; wait 7ms".repeat(100)));
        for (at, line) in played.lines.iter().enumerate() {
            let events = played.run.events().iter();
            let mut own = events.filter(|it| (played.count_events(at)..line.until).contains(&it.id.0));
            let has_changed = own.any(|it| it.change.as_ref().is_some_and(|it| it.before != it.after));
            assert!(!has_changed || line.words != ["Nothing new happens."], "{fault}: line {at}");
        }
    }
}

#[test]
fn a_script_stops_before_an_impossible_line_and_keeps_the_rest() {
    for (lines, at, why) in [
        ("elect S1; crash S1; # Then; replicate S1; restart S1", 3, "S1"),
        ("elect S1; elcet S2; crash S1", 1, "elect"),
        ("crash S2; replicate S1", 1, "not a leader"),
        ("elect S1; expect leaders = 2; crash S1", 1, "S1:L1"),
        ("servers 3; state S1:F1 / S2:F1; elect S1", 1, "size"),
        ("servers 99; elect S1", 0, "9"),
    ] {
        let played = play(lines);
        assert_eq!(played.failure(), Some(at), "{lines}");
        assert!(played.lines[at].words[0].contains(why), "{lines}: {:?}", played.lines[at].words);
        assert!(list_statuses(&played)[at + 1..].iter().all(|it| *it == "unplayed"), "{lines}");
        assert_eq!(played.text().trim(), lines.replace("; ", "\n"));
        assert_eq!(
            (played.run.world().now_us(), played.run.world().events()),
            (0, played.lines[at].until),
            "{lines}"
        );
    }
}

#[test]
fn comments_lead_the_captions_unless_they_are_part_of_a_value() {
    let played =
        play("# First; # Then?; elect S1; expect leaders = 1; propose S1 x = '1 # kept'; crash S1 # Gone");
    let captions =
        Vec::from_iter(played.captions().into_iter().map(|step| step.headline + "\n" + &step.detail));
    assert!(captions[0].starts_with("First.\nThen? S1 becomes leader"), "{captions:?}");
    assert!(captions[1].starts_with("S1") && captions[1].contains("1 # kept"), "{captions:?}");
    assert!(captions[2].starts_with("Gone.\nS1 crashes"), "{captions:?}");
    assert_eq!(played.count_done(played.captions()[0].until), 4);
}

#[test]
fn a_script_past_the_limit_is_refused() {
    assert!(Transcript::play(&"heal\n".repeat(LINES_MAX)).is_ok());
    for text in ["heal\n".repeat(LINES_MAX + 1), "#".repeat(5_000_000)] {
        assert!(Transcript::play(&text).err().unwrap().to_string().contains("at most 500 lines"));
    }
}

#[test]
fn no_edit_starts_or_stops_the_clock_unasked() {
    let show = |text: String| text.trim().replace('\n', "; ");
    for (edited, expected) in [
        (editing::insert("servers 3\n", 1, "crash S1"), "servers 3; rounds; crash S1"),
        (editing::insert("servers 3\n", 1, "elect S1"), "servers 3; elect S1"),
        (editing::replace("# Why\nelect S1\ncrash S2\n", 1, ""), "rounds; # Why; crash S2"),
        (editing::replace("manual\ncrash S2\n", 0, ""), "crash S2"),
        (editing::insert("x = 1\n", 1, "crash S1"), "x = 1; crash S1"),
        (editing::insert("x = 1\n", 1, "elect S1"), "x = 1; rounds; elect S1"),
        (editing::insert("x = 1\n", 1, "wait 1s"), "x = 1; wait; wait 1s"),
        (editing::insert("x = 1\nwait 1s\n", 1, "crash S1"), "x = 1; wait 0ms; crash S1; wait 1s"),
        (editing::insert("servers 3\n", 1, "manual off"), "servers 3; manual off"),
        (
            editing::insert("option noop on\nx = 1\n", 1, "option election 1-2s"),
            "option noop on; option election 1-2s; x = 1",
        ),
        (editing::insert("x = 1\n", 0, "elect S1"), "elect S1; x = 1"),
        (editing::insert("x = 1\n", 0, "manual"), "manual; x = 1"),
        (editing::replace("manual off\nx = 1\nelect S1\n", 0, ""), "x = 1; elect S1"),
        (editing::insert("servers 5\nseed 2\nelect S1\n", 3, "servers 3"), "servers 3; seed 2; elect S1"),
        (editing::insert("state S1:F1\nheal\n", 2, "servers 3"), "state S1:F1; servers 3; heal"),
        (editing::insert("servers 5\n", 1, "state S1:L1 1 / S2:F1"), "state S1:L1 1 / S2:F1"),
        (editing::paste("servers 3\n", 1, "x = 1\nkill S2"), "servers 3; x = 1; kill S2"),
        (editing::paste("servers 3\n", 1, "servers 7\nelect S1"), "servers 7; elect S1"),
        (editing::paste("elect S1\nheal\n", 1, "crash S1\nelect S2"), "elect S1; crash S1; elect S2; heal"),
    ] {
        assert_eq!(show(edited), expected);
    }
}

#[test]
fn a_line_that_is_no_command_fails_with_its_usage_and_is_no_state() {
    for (line, usage) in [("retry", "retry C1"), ("crash", "S1"), ("elect", "elect S3"), ("servers 12", "9")]
    {
        let played = Transcript::play(&editing::insert("elect S1\n", 1, line)).unwrap();
        assert_eq!((played.failure(), played.lines[1].text.as_str()), (Some(1), line));
        assert!(played.lines[1].words[0].contains(usage), "{:?}", played.lines[1].words);
    }
}

#[test]
fn an_added_line_never_changes_the_events_of_earlier_ones() {
    let lines = "x = #; increment n; get x; crash S#; restart S#; timeout S#; partition S#; heal; propose S# y = 1; \
                 elect S#; replicate leader; retry C1; drop all; wait 200ms; wait 3 events; until leaders = 1; manual; \
                 manual off; rounds; wait; status; option preVote on; expect leaders < 3; client S# z = 1";
    let lines = Vec::from_iter(lines.split("; "));
    let mut added = 0;
    for seed in 0..seeds(900) {
        let random = &mut Random::seed_from_u64(seed);
        let draw = |random: &mut Random| {
            lines[random.random_range(0..lines.len())].replace('#', &random.random_range(1..=3).to_string())
        };
        let mut live = Run::new(&Setup::new(3, seed)).unwrap();
        live.run_until(random.random_range(0..900_000));
        let start = match seed % 3 {
            0 => start::empty(3),
            1 => start::from_moment(&live),
            _ => format!("servers 3\n{}\n{}\n", draw(random), draw(random)),
        };

        let mut before = Transcript::play(&start).unwrap();
        for _ in 0..8 {
            let wanted = if random.random_bool(0.7) { usize::MAX } else { random.random_range(0..12) };
            let at = editing::find_place(&before.text(), wanted).min(before.lines.len());
            let text = editing::insert(&before.text(), at, &draw(random));
            let after = Transcript::play(&text).unwrap();
            if before.failure().is_some() || after.failure().is_some() {
                continue;
            }

            let earlier = String::from_iter(before.lines[..at].iter().map(|line| format!("{}\n", line.text)));
            // Above the first move there is nothing to change.
            if editing::has_moves(&earlier.replace("manual off", "")) {
                let events = |played: &Transcript, count: u64| {
                    Vec::from_iter(played.run.events().iter().take(count as usize).cloned())
                };
                let kept = after
                    .lines
                    .iter()
                    .position(|it| it.text == "rounds")
                    .filter(|top| *top < at && before.lines[*top].text != "rounds");
                let ends = [before.count_events(at), after.count_events(at + usize::from(kept.is_some()))];
                assert!(
                    events(&before, ends[0]) == events(&after, ends[1]),
                    "{}\nbecame\n{text}",
                    before.text()
                );
                added += 1;
            }
            before = after;
        }
    }
    assert!(added > least(2500), "{added}");
}

#[test]
fn a_winners_button_leaves_the_story_before_it_as_it_was() {
    for lines in
        ["wait 1s; x = 1; crash leader", "servers 3; # Why; timeout S2; x = 1; partition S2", "kill S2"]
    {
        let before = play(lines);
        let winners = ScriptOutlook::of(&before.run).winners;
        assert!(!winners.is_empty(), "{lines}");
        for (id, added) in winners {
            let text = editing::insert(&before.text(), usize::MAX, &added.join("\n"));
            let after = Transcript::play(&text).unwrap();
            assert_eq!(after.failure(), None, "{text}");
            assert!(after.run.actions().starts_with(before.run.actions()), "{text}");
            assert!(after.run.world().server(id).unwrap().node.is_leader(), "{text}");
        }
    }
}

#[test]
fn scripts_are_told_from_prose() {
    assert!(STORIES.split("\n\n").skip(1).all(editing::is_script));
    assert!(editing::is_script("\u{feff}elect S1\r\nelcet S2\r\n"));
    for prose in [
        "The entry reaches only S2, the leader crashes, and S3 is elected by S4 and S5.",
        "Elect a leader first.\nCrash it after x = 1 is written.\nWhat happens then?",
        "条目只到达了 S2，然后领导者崩溃，S3 当选。",
    ] {
        assert!(editing::is_prose(prose) && !editing::is_script(prose), "{prose}");
    }
    assert!(!editing::is_prose("hello") && !editing::is_script("# Only a title"));
}

#[test]
fn the_verdict_follows_figure_8() {
    let up_to_c = "elect S1; propose S1 x=2; replicate S1 to S2; crash S1; elect S5 by S3 S4; propose S5 x=3; crash S5; restart S1; \
                   elect S1 by S2 S3; replicate S1 to S3";
    for (more, sentences, winners) in [
        ("", "x = 2 can still be kept or lost. x = 3 can still be kept or lost.", vec![1, 2, 3, 5]),
        ("; propose S1 x=4; replicate S1 to S2 S3", "x = 3 can never be committed.", vec![1, 2, 3]),
        (
            "; rule logUpToDate off",
            "There is no verdict on the entries once a rule is off or a property is violated.",
            vec![],
        ),
        ("; boot S6", "There is no verdict on the entries unless all servers are voters.", vec![]),
    ] {
        let played = play(&format!("{up_to_c}{more}"));
        assert_eq!(played.failure().map(|at| &played.lines[at].words), None, "{more}");
        let outlook = ScriptOutlook::of(&played.run);
        assert_eq!(
            (outlook.sentences.join(" ").as_str(), Vec::from_iter(outlook.winners.iter().map(|(id, _)| *id))),
            (sentences, winners.into_iter().map(s).collect())
        );
    }
}

#[test]
fn the_verdict_tells_equal_commands_apart_and_knows_a_dead_end() {
    for (lines, verdict) in [
        (
            "propose S1 x = 5; elect S2 by S3; propose S2 x = 5; replicate S2 to S3",
            "Entry 1 of term 1 can never be",
        ),
        ("wipe S1 S2", "The cluster is stuck for good: S1 and S2 have lost their disks"),
        ("wipe S2", "There is no verdict"),
    ] {
        let sentences = ScriptOutlook::of(&play(&format!("servers 3; elect S1; {lines}")).run).sentences;
        assert!(sentences[0].starts_with(verdict), "{sentences:?}");
    }
    // The leader can still remove the wiped server, and is a majority then.
    let rescued = "servers 2; elect S1; propose S1 x = 1; replicate S1; wipe S2";
    assert!(!ScriptOutlook::of(&play(rescued).run).sentences[0].contains("stuck"));
    assert_eq!(play(&format!("{rescued}; remove S2; expect commit(S1) = 2")).failure(), None);
}

/// Returns a script of possible lines, chosen at random.
fn write_random_script(seed: u64) -> String {
    let mut random = Random::seed_from_u64(seed);
    let servers = random.random_range(3..=7);
    let option = ["", "option stickiness on\n", "option preVote on\n"][seed as usize % 3];
    let mut text = format!("servers {servers}\n{option}elect S1\n");
    assert_eq!(Transcript::play(&text).unwrap().failure(), None, "{text}");
    for value in 0..25 {
        let [a, b, c] = [0; 3].map(|_| s(random.random_range(1..=servers)));
        let line = match random.random_range(0..12) {
            0 | 1 => format!("elect {a} by {b} {c}"),
            2..=4 => format!("propose leader x = {value}"),
            5..=7 => format!("replicate leader to {b} {c}"),
            8 => format!("crash {a}"),
            9 => format!("restart {a}"),
            10 => format!("partition {a}"),
            _ => format!("elect {a}"),
        };
        let longer = format!("{text}{line}\n");
        if Transcript::play(&longer).unwrap().failure().is_none() {
            text = longer;
        }
    }
    text
}

#[test]
fn the_offered_winners_are_exactly_those_whose_button_elects_them() {
    let mut losers = 0;
    // S3 needs the vote of S1, which still leads an old term.
    let sticky = "servers 3\noption stickiness on\nelect S1\nelect S2 by S3\npropose S2 x = 1\n";
    for text in (0..seeds(200)).map(write_random_script).chain([sticky.into()]) {
        let run = Transcript::play(&text).unwrap().run;
        let winners = ScriptOutlook::of(&run).winners;
        for id in run.world().ids() {
            let offer = winners.iter().find(|(winner, _)| *winner == id).map(|(_, lines)| lines.join("\n"));
            let stopped = run
                .world()
                .servers()
                .iter()
                .filter(|it| !it.up)
                .map(|it| format!("restart {}\n", it.node.id()));
            let heal = if run.world().network().any_cut() { "heal\n" } else { "" };
            let best_chance = format!("{}{heal}elect {id}", String::from_iter(stopped));
            let longer = format!("{text}{}", offer.as_ref().unwrap_or(&best_chance));
            let played = Transcript::play(&longer).unwrap();
            assert_eq!(played.failure(), None, "{longer}");
            assert_eq!(played.run.world().server(id).unwrap().node.is_leader(), offer.is_some(), "{longer}");
            losers += usize::from(offer.is_none());
        }
    }
    assert!(losers > 0);
}

#[test]
fn a_split_vote_leaves_several_candidates_and_no_leader_of_their_term() {
    for servers in 2..=9 {
        for before in
            ["manual", "elect S1; propose S1 x = 1", "elect S1; crash S1"].into_iter().take(servers - 1)
        {
            let before = format!("servers {servers}; {before}");
            let lines = moves::split_vote(&play(&before).run).expect(&before);
            let played = play(&format!("{before}; {}", lines.join("; ")));
            let nodes = Vec::from_iter(played.run.world().servers().iter().map(|server| &server.node));
            let candidates =
                Vec::from_iter(nodes.iter().filter(|node| node.role().name() == RoleName::Candidate));
            assert!(played.failure().is_none() && candidates.len() > 1, "{before}");
            assert_eq!(played.run.checker().leader_of(candidates[0].term()), None, "{before}");
        }
    }
    assert_eq!(moves::split_vote(&play("servers 1").run), None);
}

#[test]
fn an_action_is_written_as_a_line_that_applies_it() {
    let played = play("elect S1; heartbeat S1; state S1 follower; timeout S1");
    assert_eq!(played.failure(), None);
    let mut actions = vec![Action::Crash { server: s(2) }, Action::Cut { from: s(1), to: s(2) }];
    actions.extend(
        played.run.world().network().packets().map(|packet| Action::Deliver { message: packet.name }),
    );
    for action in actions {
        let line = moves::write_action(&played.run, &action).unwrap();
        assert!(!line.starts_with('{'), "{line}");
        let longer = Transcript::play(&(played.text() + &line)).unwrap();
        assert_eq!(longer.run.actions().last().unwrap().action, action, "{line}");
    }
}

#[test]
fn a_script_begins_exactly_at_the_present_moment_or_says_what_it_leaves_out() {
    // The second scene ends during a disk write.
    const WRITING_SEED: u64 = 37;
    let scenes = [
        ("x = 1; crash S2", 700, true),
        ("partition S1 S2; client S1 x = 1; client S4 x = 2; cut S3 S4", 1500, true),
        ("manual; timeout S1; deliver S1 S2", 0, true),
        ("partition S1 S2; x = 1", 200_000, false),
    ];
    for (seed, (commands, wait_ms, is_exact)) in
        (0..seeds(50)).chain([WRITING_SEED]).flat_map(|seed| scenes.map(|scene| (seed, scene)))
    {
        let mut run = Run::new(&Setup::new(5, seed)).unwrap();
        run.run_until(if wait_ms > 0 { 1_000_000 + 37 * seed } else { 0 });
        commands.split("; ").for_each(|line| _ = ConsoleShell::new().execute(line, &mut run));
        run.run_until(run.world().now_us() + wait_ms * 1000);

        let text = start::from_moment(&run);
        let played = Transcript::play(&text).unwrap();
        assert_eq!(played.failure(), None, "{text}");
        assert_eq!(text.starts_with("# This state leaves out"), !is_exact, "{text}");
        assert_eq!(played.run.shorthand(), run.shorthand(), "{text}");
        assert_eq!(played.run.world().network().cuts(), run.world().network().cuts(), "{text}");
        assert!(played.run.world().is_manual(), "{text}");
    }
}

#[test]
fn once_time_runs_the_waiting_copies_are_lost() {
    let mut run = moves::let_time_run(&play("elect S1; propose S1 x = 1; crash S1").run);
    run.run_until(2_000_000);
    assert!(run.world().leader().is_some_and(|leader| leader.node.log().last_index().0 == 0));
}

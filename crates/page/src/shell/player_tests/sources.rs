//! Every source of a run is told alike in every place, and addresses and programs keep their own count of steps.

use super::{Tab, read};
use crate::runs::address_bar::{AddressedRun, open_run};
use wavetank_scripts::what_if::Transcript;
use wavetank_sim::{Action, Setup};
use wavetank_timeline::{Caption, Recording, Run, RunDocument, SeekTarget};

const LECTURE: &str = "timeout S1\nx = 1\npartition S1 S2\nclient S1 x = 2\nclient S3 x = 3\nheal";
const ROUNDS: &str = "# A lone leader\nelect S1\npartition S1\npropose S1 x = 1\ndrop all\ncrash S2\nreplicate S1 to S2\nelect S3";

fn record(script: &str) -> Recording {
    Transcript::play(script).unwrap().run.recording()
}

fn open(address: &str, run: &AddressedRun) -> Tab {
    let tab = Tab::open(address);
    open_run(&tab.run(), run, address);
    tab
}

fn open_file(address: &str, recording: Recording) -> Tab {
    open(address, &AddressedRun::File(RunDocument::of(recording).to_json()))
}

/// Opens a run as a search does, with a caption for its first move only.
fn open_result(address: &str) -> Tab {
    let tab = Tab::open(address);
    let recording = Recording::from_json(&read("../../static/broken/oneVotePerTerm.json")).unwrap();
    let captions = vec![Caption { until: 4, headline: "A first move.".into(), detail: String::new() }];
    tab.run().walkthroughs().open_as_walkthrough(recording, "Found", captions, 0).unwrap();
    tab
}

type Source = (&'static str, fn(&str) -> Tab, &'static str);

/// Each source, how an address opens it, and words from its captions.
const SOURCES: [Source; 8] = [
    (
        "figure",
        |place| Tab::open(&format!("{place}&show=figure-8")),
        "is on a majority, but it is not committed",
    ),
    ("rule", |place| Tab::open(&format!("{place}&show=figure-8-broken")), "S5 becomes leader in term 3"),
    ("rounds", |place| open(place, &AddressedRun::Script(ROUNDS.into())), "A lone leader. S1 becomes leader"),
    ("script", |place| open(place, &AddressedRun::Script(LECTURE.into())), "overwrite x = 2 with x = 3"),
    ("file", |place| open_file(place, record(LECTURE)), "overwrite x = 2 with x = 3"),
    (
        "link",
        |place| open(place, &AddressedRun::Link(RunDocument::of(record(LECTURE)).to_link().unwrap())),
        "There are two leaders",
    ),
    ("result", open_result, "Election Safety is violated"),
    (
        "guest",
        |place| open(place, &AddressedRun::File(read("../../tests/data/golden/guest.wavetank.json"))),
        "S1",
    ),
];

#[test]
fn each_source_is_told_alike_in_each_place_and_back_undoes_each_next() {
    for (name, open, words) in SOURCES {
        let tell = |place| {
            let tab = open(place);
            // A judge's run has captions, and opens at the failure where it was stored.
            assert!(
                place == "?explore" || name == "guest" || tab.run().walkthroughs().is_at_start(),
                "{name} in {place}"
            );
            while tab.press("previous-caption") {}
            let start = tab.digest();
            let stops = tab.play();
            assert!(stops.iter().any(|(caption, _)| caption.contains(words)), "{name}: {stops:#?}");

            for stop in stops.iter().rev() {
                assert_eq!((tab.caption(), tab.digest()), *stop, "{name} in {place}");
                assert!(tab.press("previous-caption"));
            }
            assert_eq!((tab.digest(), tab.press("previous-caption")), (start, false), "{name} in {place}");

            tab.play();
            tab.run().seek(SeekTarget::End);
            tab.run().finish_seek();
            assert_eq!(tab.digest(), stops.last().unwrap().1, "{name} in {place} stops before its outcome");
            stops
        };
        let [explored, presented, embedded] = ["?explore", "?present", "?embed"].map(tell);
        assert!(explored == presented && explored == embedded, "{name}");
    }
}

#[test]
fn a_saved_run_stops_at_each_sentence_of_the_terminal() {
    let run = Transcript::play(LECTURE).unwrap().run;
    let lines = wavetank_explain::story::story(&run).into_iter().filter(|line| !line.is_routine);
    let told =
        Vec::from_iter(open_file("?embed", run.recording()).play().into_iter().map(|(caption, _)| caption));
    assert_eq!(told, Vec::from_iter(lines.map(|line| line.headline(&run).text)));
}

#[test]
fn with_time_stopped_no_step_is_only_a_lost_or_idle_message() {
    let stops = Tab::open("?show=figure-8-broken").play();
    let idle = ["dropped", "sends its next request", "receives", "Manual mode", "resets"];
    assert!(!stops.iter().any(|(caption, _)| idle.iter().any(|it| caption.contains(it))), "{stops:#?}");
}

#[test]
fn with_time_stopped_a_refusal_is_a_step() {
    let script = "state S1:L4 12 / S2:F4 12 / S3:F4 1\nmanual\ndeliver S1 S2\ndeliver S2 S1\ncrash S3";
    let stops = open_file("?embed", record(script)).play();
    assert!(stops[0].0.contains("commits nothing") && stops.len() == 2, "{stops:#?}");
}

#[test]
fn addresses_and_programs_still_count_actions() {
    let recording = record(LECTURE);
    for number in 1..=recording.actions.len() {
        let tab = open_file(&format!("?step={number}"), recording.clone());
        assert_eq!(tab.run().recording().actions, recording.actions[..number]);
        assert_eq!(tab.run().now_us(), recording.actions[number - 1].when.at_us);

        let stepped = open_file("?embed", recording.clone());
        assert!((0..number).all(|_| stepped.press("next-step")));
        assert_eq!(stepped.digest(), tab.digest());
        assert_eq!(stepped.press("next-step"), number < recording.actions.len());
        tab.press("previous-step");
        assert_eq!(tab.run().recording().actions.len(), number - 1);
    }
    let tab = Tab::open("?show=figure-8-broken&step=20");
    assert_eq!(tab.run().walkthroughs().count_numbered(), Some((20, 49)));
    assert_eq!(Tab::open("?show=double-vote&step=5").run().count_events(), 13, "S2 has restarted");
}

#[test]
fn a_program_steps_by_events_through_a_link_that_names_no_step() {
    let tab = open_file("", record(LECTURE));
    let end = tab.run().count_events();
    assert!(tab.run().walkthroughs().has_walkthrough() && tab.press("previous-step"));
    assert_eq!(tab.run().count_events(), end - 1);
    assert!(tab.press("next-step") && tab.press("next-step"));
    assert_eq!(tab.run().count_events(), end + 1);
}

#[test]
fn a_long_run_has_steps_only_if_asked_and_they_reach_its_end() {
    let mut run = Run::new(&Setup::new(5, 3)).unwrap();
    run.run_until(200_000_000);
    run.act(Action::crash(run.world().leader().unwrap().node.id())).unwrap();
    run.run_until(201_000_000);
    assert!(!open_file("", run.recording()).run().walkthroughs().has_walkthrough());

    let stops = open_file("?embed", run.recording()).play();
    assert!(stops.iter().any(|(caption, _)| caption.ends_with("becomes leader in term 2")), "{stops:#?}");
    assert_eq!(stops.last().unwrap().1, run.digest().to_string());
}

#[test]
fn a_script_keeps_later_outcomes_to_itself_until_its_end_was_seen() {
    let tab = open("?explore", &AddressedRun::Script(ROUNDS.into()));
    tab.press("next-caption");
    assert!(!tab.run().scripts().script().unwrap().is_known);
    tab.play();
    tab.press("previous-caption");
    assert!(tab.run().scripts().script().unwrap().is_known);

    let stopped = open("?embed", &AddressedRun::Script("elect S1\ncrash S9".into()));
    assert!(stopped.run().notices().current().unwrap().text.to_string().contains("line 2"));
}

//! Tests what captions and *Why?* say of stalled disks, lost messages, and messages that outlive their sender.

use wavetank::explain::{EventDescriptionContext, sentence};
use wavetank::learn::scenario::play;
use wavetank::raft::Index;
use wavetank::sim::Setup;
use wavetank::story::{Advice, CaptionScope, Narrator, advise, caption, story};
use wavetank::timeline::Run;
use wavetank::why_questions::{QuestionAtEvent, RunQuestion};

const STALLED: &str = "disk S3 stall 5s; wait 0ms; disk S4 stall 5s; wait 0ms; disk S5 stall 5s; wait 0ms";

/// Plays commands that are separated by semicolons, once S1 leads.
fn run_of(servers: u8, commands: &str) -> Run {
    let text = format!("timeout S1; wait 200ms; {commands}").replace("; ", "\n");
    play(&text, &Setup::new(servers, 1)).unwrap().run
}

fn read_story(run: &Run) -> String {
    story(run).iter().map(|line| line.list_sentences(run).join(". ") + ".\n").collect()
}

/// Returns the caption, and then the answer that its *Why?* gives.
fn ask_why(run: &Run) -> (String, String) {
    let shown = caption(&mut Narrator::default(), run, CaptionScope::Run).unwrap();
    (format!("{}. {}", shown.text, shown.detail), shown.why(run).answer(run).text)
}

#[track_caller]
fn assert_has(text: &str, part: &str) {
    assert!(text.contains(part), "‘{part}’ is missing in:\n{text}");
}

#[test]
fn an_entry_that_a_crash_can_still_lose_is_not_said_to_be_stored() {
    for before in [STALLED, "wait 0ms"] {
        let commands = format!("{before}; client S1 x = 1; until last(S3) = 1; crash S3; wait 10ms");
        let told = read_story(&run_of(5, &commands));
        assert_has(&told, "was not on disk yet and is lost");
        assert!(!told.contains("store"), "{told}");
    }
}

#[test]
fn stalled_disks_are_the_reason_from_the_write_to_the_ending() {
    for (wait, told) in [
        ("50ms", "S3, S4 and S5 have to wait for their slow disks"),
        ("650ms", "unknown. S1 cannot commit: S3, S4 and S5 are still writing to disk"),
        ("2s", "S1 cannot commit: S3, S4 and S5 are still writing to disk. An entry counts"),
    ] {
        let run = run_of(5, &format!("{STALLED}; client S1 x = 1; wait {wait}"));
        let (shown, answer) = ask_why(&run);
        assert_has(&shown, told);
        assert_has(&answer, "stored only on S1 and S2");
        assert_has(&answer, "S3, S4 and S5, which are still writing to disk");
        let progress = QuestionAtEvent::from(RunQuestion::Progress).answer(&run).text;
        assert!(progress.starts_with("Not at the moment"), "{progress}");
    }
}

#[test]
fn a_disk_is_no_longer_called_slow_once_its_stall_is_over() {
    let told =
        read_story(&run_of(3, "disk S3 stall 1s; wait 0ms; client S1 x = 1; wait 2s; client S1 y = 2"));
    assert_eq!(told.matches("slow disk").count(), 1, "{told}");
}

#[test]
fn a_client_that_gives_up_gets_the_reason() {
    for (faults, reason) in [
        ("partition S1; wait 0ms; client S1 x = 1", "leader S1 is in touch with only 1 of 3 servers"),
        ("crash S1 S2; client S3 x = 1", "No running server is the leader"),
        ("partition S3; client S3 x = 1", "can't reach the leader, S1"),
        ("pause S1; client S1 x = 1", "S1 is paused"),
        ("option loss 100%; client S1 get x", "between the client and S1 was lost"),
    ] {
        let told = read_story(&run_of(3, &format!("{faults}; wait 15s")));
        assert_has(told.lines().find(|line| line.contains("gives up on")).expect(&told), reason);
    }
}

#[test]
fn what_a_server_sent_before_its_crash_is_told_as_arriving() {
    let told = read_story(&run_of(3, "client S1 x = 1; until commit(S1) = 1; crash S1; wait 500ms"));
    assert_has(
        &told,
        "S1's reply reaches its client: x = 1 succeeded. S1 sent the message before it crashed.",
    );

    let told = read_story(&run_of(3, "client S1 x = 1; wait 80ms; crash S1; wait 100ms"));
    assert_has(&told, "learn that x = 1 is committed. S1 sent the message before it crashed.");
}

#[test]
fn total_loss_is_not_blamed_on_a_split_vote() {
    let run = run_of(5, "option loss 100%; wait 2s");
    let told = read_story(&run);
    assert_has(
        &told,
        "cannot win: it is not in touch with any other server. The network loses every message.",
    );
    assert!(!told.contains("split"), "{told}");
    let sentences = run.events().iter().map(|it| sentence(it, EventDescriptionContext::of(&run)).to_string());
    assert_eq!(sentences.filter(|it| it.contains("split")).count(), 0);
    assert_has(&ask_why(&run).0, "No server can reach a majority");
    assert_has(&QuestionAtEvent::from(RunQuestion::Progress).answer(&run).text, "every message");
    assert_ne!(advise(&run), Some(Advice::Heal));
}

#[test]
fn why_answers_what_an_ending_says() {
    let retried = "increment n; until last(S2) > commit(S2); kill S1; wait 2s";
    for (commands, ending, answer) in [
        (
            "partition S1; client S1 x = 2; client S2 x = 3; heal",
            "x = 2 was overwritten",
            "The lost entry held x = 2",
        ),
        (
            "partition S3; wait 0ms; until role(S3) = candidate; wait 55ms",
            "S3 cannot win",
            "S3 would not win",
        ),
        ("kill S3; y = 1; restart S3", "up to date again", "S3 appends entry 1"),
        (retried, "has taken effect twice", "Without a session"),
        (&format!("option sessions on; y = 1; {retried}"), "a duplicate is skipped", "only the first"),
        ("x = 1; kill S1 S2 S3; restart S1 S2 S3", "no server knows", "an entry from its own term"),
        ("kill S1 S2; wipe S1 S2", "stuck for good", "lost their disks"),
        ("disk S2 3s; disk S3 3s; kill S1", "disk is slow enough", "disk is too slow"),
        (
            "x = 1; partition S1; wait 1s; client S2 x = 2; client S3 x = 2; client S1 get x --mode local; wait 30ms",
            "which is stale",
            "x = 2 was already committed",
        ),
    ] {
        let (shown, answered) = ask_why(&run_of(3, commands));
        assert_has(&shown, ending);
        assert_has(&answered, answer);
    }
}

#[test]
fn a_request_that_is_committed_once_is_not_explained_as_a_repeat() {
    let asked = QuestionAtEvent::from(RunQuestion::Repeated(Index(1)));
    assert_has(&asked.answer(&run_of(3, "x = 1; x = 1")).text, "doesn't hold a request");
}

//! Tests recordings with an older semantics version. One whose digests match is upgraded. Otherwise the
//! divergence is reported, and the recording keeps its version until the user continues it.

use crate::common;

use common::s;
use wavetank::explain;
use wavetank::sim::{Action, Digest, Setup};
use wavetank::timeline::{
    BranchData, BranchId, Recording, ReplayDivergenceRange, ReplayMatchStatus, Run, RunDocument, RunDriver,
    RunPosition, RunTimestamp, SEMANTICS, SeekTarget, StartState, Timeline,
};

/// A run of five servers in which one crashes, with its digests.
fn made_here() -> RunDocument {
    let mut timeline = Timeline::new(&Setup::new(5, 7), StartState::Empty).expect("it makes a run");
    timeline.run_until(20_000_000);
    timeline.act(Action::Crash { server: s(1) }).expect("it is up");
    timeline.run_until(30_000_000);
    let document = timeline.document();
    assert!(document.branches[0].marks.len() > 2, "{:?}", document.branches[0].marks);
    document
}

/// Returns the same run, labelled with an older semantics version.
fn earlier() -> RunDocument {
    let mut document = made_here();
    for branch in &mut document.branches {
        branch.recording.semantics = SEMANTICS - 1;
    }
    document
}

/// Returns the older run, with wrong digests from the second one on.
fn different() -> RunDocument {
    let mut document = earlier();
    document.branches[0].marks.iter_mut().skip(1).for_each(|mark| mark.digest = Digest(7));
    document
}

fn opened(document: &RunDocument, to: SeekTarget) -> Timeline {
    let text = document.to_json();
    let read = RunDocument::from_text(&text).expect("what was written can be read");
    let mut timeline = Timeline::open(&read).expect("it opens");
    while !timeline.seek(to, 1000) {}
    timeline
}

fn differs(status: ReplayMatchStatus) -> ReplayDivergenceRange {
    match status {
        ReplayMatchStatus::Differs(differs) => differs,
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_run_of_earlier_semantics_that_runs_as_it_did_is_taken_over_without_a_word() {
    let timeline = opened(&earlier(), SeekTarget::End);
    let branch = timeline.branch();
    assert_eq!((branch.replay_status(), branch.recorded_semantics()), (ReplayMatchStatus::Own, 1));
    assert_eq!(explain::describe_replay_status(branch.replay_status(), branch.recorded_semantics()), None);
    let stored = timeline.document();
    assert_eq!(stored.branches[0].recording.semantics, SEMANTICS);
    assert_eq!(stored.branches[0].marks, made_here().branches[0].marks);
}

#[test]
fn before_its_end_nothing_of_it_is_taken_over() {
    let events = earlier().branches[0].marks[1].events;
    let timeline = opened(&earlier(), SeekTarget::Events(events));
    assert_eq!(timeline.branch().replay_status(), ReplayMatchStatus::Open);
    assert_eq!(timeline.document().branches, earlier().branches);
}

#[test]
fn a_run_that_goes_differently_says_from_which_event_and_time_on_and_why() {
    let timeline = opened(&different(), SeekTarget::End);
    let marks = made_here().branches[0].marks.clone();
    let branch = timeline.branch();
    let ReplayDivergenceRange { same_until, by } = differs(branch.replay_status());
    assert_eq!((same_until.events, by.events), (marks[0].events, marks[1].events));
    // The reported times match a replay that stops at those events.
    for place in [same_until, by] {
        let there = opened(&made_here(), SeekTarget::Events(place.events));
        assert_eq!(there.run().world().now_us(), place.at_us);
    }
    let sentence = explain::describe_replay_status(branch.replay_status(), branch.recorded_semantics())
        .expect("there is something to say");
    let moment = |place: RunPosition| wavetank::i18n::LocalizedTextArgument::Moment(place.at_us);
    for part in [
        format!(
            "The first difference comes after event {} ({}) and no later than event {} ({}).",
            same_until.events,
            moment(same_until),
            by.events,
            moment(by)
        ),
        "The run was made by an earlier version (semantics 1; this version's is 2)".into(),
    ] {
        assert!(sentence.contains(&part), "{part}: {sentence}");
    }
}

#[test]
fn a_run_that_goes_differently_stays_in_its_document_as_it_was() {
    let mut timeline = opened(&different(), SeekTarget::End);
    assert_eq!(timeline.document().branches, different().branches);
    // Seeking does not change the document either.
    while !timeline.seek(SeekTarget::Time(1_000_000), 1000) {}
    assert_eq!(timeline.document().branches, different().branches);
}

#[test]
fn a_run_that_is_shorter_here_differs_as_well() {
    let mut document = earlier();
    let end = document.branches[0].marks.last_mut().expect("there is an end");
    end.events += 40;
    let by = end.events;
    let timeline = opened(&document, SeekTarget::End);
    let ReplayDivergenceRange { same_until, by: found } = differs(timeline.branch().replay_status());
    assert_eq!((found.events, found.at_us), (by, 30_000_000));
    assert!(same_until.events > 0 && same_until.events < by);
    let status = document.branches[0].replay_status().expect("it makes a run");
    assert_eq!(differs(status), ReplayDivergenceRange { same_until, by: found });
}

/// One way to continue a run.
type ContinueRunFn = fn(&mut Timeline);

#[test]
fn whoever_goes_on_goes_on_by_the_current_semantics() {
    let ways: [(&str, ContinueRunFn); 4] = [
        ("time goes by", |timeline| timeline.run_until(31_000_000)),
        ("a step", |timeline| assert!(timeline.step())),
        ("an action", |timeline| assert!(timeline.act(Action::Restart { server: s(1) }).is_ok())),
        ("by word", Timeline::continue_with_current_semantics),
    ];
    for (name, go_on) in ways {
        let mut timeline = opened(&different(), SeekTarget::End);
        go_on(&mut timeline);
        assert_eq!(timeline.branch().replay_status(), ReplayMatchStatus::GoneOn, "{name}");
        let stored = timeline.document();
        assert_eq!(stored.branches[0].recording.semantics, SEMANTICS, "{name}");
        let again = opened(&stored, SeekTarget::End);
        assert_eq!(
            again.branch().replay_status(),
            ReplayMatchStatus::Own,
            "{name}: its digests are made anew"
        );
        assert_eq!(again.run().digest(), timeline.run().digest(), "{name}");
    }
}

#[test]
fn whoever_acts_in_its_past_leaves_it_as_it_was_in_a_branch_of_the_current_semantics() {
    let mut timeline = opened(&different(), SeekTarget::End);
    while !timeline.seek(SeekTarget::Time(15_000_000), 1000) {}
    timeline.act(Action::Crash { server: s(2) }).expect("it is up");
    timeline.run_until(16_000_000);
    let stored = timeline.document();
    assert_eq!(stored.branches[0], different().branches[0]);
    assert_eq!(stored.branches[1].recording.semantics, SEMANTICS);
    // A document may mix branches of both versions.
    let mut again = opened(&stored, SeekTarget::End);
    assert_eq!(again.branch().replay_status(), ReplayMatchStatus::Own);
    assert!(again.switch(BranchId(0)));
    while !again.seek(SeekTarget::End, 1000) {}
    differs(again.branch().replay_status());
}

#[test]
fn a_recording_without_digests_is_not_reported_to_run_as_it_did() {
    let mut document = earlier();
    document.branches[0].marks.clear();
    let timeline = opened(&document, SeekTarget::End);
    let branch = timeline.branch();
    assert_eq!(branch.replay_status(), ReplayMatchStatus::Unmarked);
    let sentence = explain::describe_replay_status(branch.replay_status(), branch.recorded_semantics())
        .expect("that is worth a word");
    assert!(sentence.contains("may replay differently here"), "{sentence}");
    assert_eq!(timeline.document().branches, document.branches);
    let plain = RunDocument::from_text(&document.branches[0].recording.to_json()).expect("a recording");
    assert_eq!(plain.branches[0].replay_status(), Ok(ReplayMatchStatus::Unmarked));
    // Where nothing has happened yet, nothing can differ.
    let start = Recording { semantics: 1, ..Recording::new(Setup::new(3, 1), StartState::Empty) };
    assert_eq!(RunDocument::of(start.clone()).branches[0].replay_status(), Ok(ReplayMatchStatus::Own));
    assert_eq!(
        opened(&RunDocument::of(start), SeekTarget::End).branch().replay_status(),
        ReplayMatchStatus::Own
    );
}

#[test]
fn the_replay_status_is_the_same_without_a_timeline() {
    let status = |document: &RunDocument| document.branches[0].replay_status().expect("it makes a run");
    assert_eq!(status(&earlier()), ReplayMatchStatus::Own);
    assert_eq!(status(&made_here()), ReplayMatchStatus::Own);
    assert_eq!(status(&different()), opened(&different(), SeekTarget::End).branch().replay_status());
    let mut cut_short = different();
    cut_short.branches[0].marks.truncate(1);
    assert_eq!(status(&cut_short), ReplayMatchStatus::Own, "after the last digest nobody can tell");
}

#[test]
fn a_file_of_the_current_semantics_that_was_changed_says_something_else() {
    let mut document = made_here();
    document.branches[0].marks[1].digest = Digest(7);
    let timeline = opened(&document, SeekTarget::End);
    let branch = timeline.branch();
    let sentence = explain::describe_replay_status(branch.replay_status(), branch.recorded_semantics())
        .expect("there is something to say");
    assert!(sentence.contains("the file was changed") && !sentence.contains("earlier"), "{sentence}");
}

#[test]
fn what_a_run_records_of_itself_is_of_the_semantics_by_which_it_ran() {
    let BranchData { recording, .. } = different().branches.remove(0);
    assert_eq!(Run::replay(&recording).expect("it makes a run").recording().semantics, SEMANTICS);
    let timeline = opened(&different(), SeekTarget::End);
    assert_eq!(timeline.run().recording().semantics, SEMANTICS);
    let mut timeline = Timeline::new(&Setup::new(3, 1), StartState::Empty).expect("it makes a run");
    let added_id = timeline.add(&recording, "Told here", Vec::new()).expect("it makes a run");
    let added = timeline.find_branch(added_id).expect("it is there");
    assert_eq!((added.recording().semantics, added.replay_status()), (SEMANTICS, ReplayMatchStatus::Own));
    assert_eq!(added.recording().end, RunTimestamp { at_us: 30_000_000, ..recording.end });
}

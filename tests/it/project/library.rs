//! What a user of the Rust library expects of it as a whole.

use crate::common::folders::read_visible;
use std::error::Error;
use wavetank::learn::lesson::{self, Lesson};
use wavetank::raft::ServerId;
use wavetank::sim::{Action, Setup};
use wavetank::timeline::{self, Run};
use wavetank::{check, explore, export, i18n, raft, sim};

type Failure = Box<dyn Error + Send + Sync>;

/// The test is that it compiles. These are the bounds of `anyhow` too.
const _: fn() = || {
    fn is_error<E: Error + Send + Sync + 'static>() {}
    is_error::<check::goal::GoalParseError>();
    is_error::<explore::SearchStepReplayError>();
    is_error::<explore::ShrinkError>();
    is_error::<explore::measure::ExperimentError>();
    is_error::<export::EventReplayError>();
    is_error::<i18n::LocalizedText>();
    is_error::<lesson::LessonError>();
    is_error::<lesson::LessonErrors>();
    is_error::<raft::ConfigChangeError>();
    is_error::<raft::RefusalReason>();
    is_error::<sim::ActionRefusal>();
    is_error::<timeline::DocumentError>();
    is_error::<timeline::RecordingError>();
    is_error::<timeline::link::LinkError>();
    is_error::<timeline::link::ShareLinkTooLong>();
};

#[test]
fn a_refusal_passes_through_the_question_mark_with_its_sentence() {
    let crash_a_stranger = || -> Result<(), Failure> {
        let server: ServerId = "S7".parse()?;
        Run::new(&Setup::new(3, 1))?.act(Action::crash(server))?;
        Ok(())
    };
    let sentence = crash_a_stranger().unwrap_err().to_string();
    assert!(sentence.contains("S7"), "{sentence}");
}

#[test]
fn all_errors_of_a_lesson_pass_through_the_question_mark() {
    let read = |text: &str| -> Result<Lesson, Failure> { Ok(text.parse()?) };
    let good = include_str!("../../../static/earlier-lessons/en/votes.md");
    assert_eq!(read(good).ok(), Some(lesson::parse(good).unwrap()));

    let bad = "# Title\nminutes: soon\n\nText.\n\n```start\nkil S1\n```\n";
    let errors = lesson::parse(bad).unwrap_err();
    assert!(errors.len() > 1);
    let printed = read(bad).unwrap_err().to_string();
    assert_eq!(Vec::from_iter(printed.lines()), Vec::from_iter(errors.iter().map(ToString::to_string)));
}

#[test]
fn every_chinese_file_is_built_in() {
    let folder = read_visible(concat!(env!("CARGO_MANIFEST_DIR"), "/static/words/zh"));
    for file in folder.map(|entry| entry.path()) {
        let text = std::fs::read_to_string(&file).unwrap();
        assert!(i18n::CHINESE.contains(&text.as_str()), "src/chinese.rs lacks {}", file.display());
    }
}

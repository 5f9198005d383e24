//! The course as a whole: its words come in order, its steps need no menu, and its practice explains each case.

use super::lessons::{names, text};
use wavetank::learn::lesson::{LEVEL_MAX, Span, parse_presented, question};

/// A lesson's lines for the reader, in small letters.
fn prose(name: &str) -> String {
    let text = text("en", name);
    let outside_blocks = text.split("```").step_by(2).flat_map(str::lines);
    let is_setting = |line: &&str| ["show:", "tools:", "source:"].iter().any(|word| line.starts_with(word));
    let said = outside_blocks.filter(|line| !is_setting(line)).map(|line| line.split(" :: ").next().unwrap());
    said.collect::<Vec<_>>().join("\n").to_lowercase()
}

#[test]
fn no_lesson_uses_a_word_before_the_one_that_teaches_it() {
    let taught = [
        ("term", "votes"),
        ("heartbeat", "commit"),
        ("commitindex", "commit"),
        ("nextindex", "consistency"),
        ("matchindex", "consistency"),
        ("session", "once"),
        ("prevote", "disruption"),
        ("snapshot", "snapshots"),
        ("configuration", "membership"),
    ];
    for (word, lesson) in taught {
        let uses = |name: &&str| {
            prose(name)
                .split(|it: char| !it.is_alphabetic())
                .any(|it| it.strip_suffix('s').unwrap_or(it) == word)
        };
        assert_eq!(names().find(uses), Some(lesson), "{word}");
    }
}

#[test]
fn no_step_sends_the_learner_to_a_menu() {
    for name in names() {
        for words in
            ["“tools”", "“options”", "“rules”", "“examples”", "below the logs", "manual mode", "panel"]
        {
            assert!(!prose(name).contains(words), "{name}: {words}");
        }
    }
}

#[test]
fn the_tour_has_short_sentences_three_acts_and_one_prediction() {
    let (lesson, presentation) = parse_presented(&text("en", "tour")).unwrap();
    assert!(presentation.is_tour && lesson.steps.iter().all(|step| step.prose.len() == 1));
    assert!(lesson.steps.iter().filter(|step| !step.goals.is_empty()).count() >= 3);
    assert_eq!(lesson.steps.iter().filter(|step| step.question.is_some()).count(), 1);
}

#[test]
fn a_generated_question_explains_its_own_case_and_claims_no_fresh_election() {
    let mut explained = 0;
    for seed in 0..48 {
        let Some(quiz) = question(seed, seed as u32 / 12 % (LEVEL_MAX + 1)) else { continue };
        let asked = quiz.lesson.steps[0].question.clone().unwrap();
        assert!(!format!("{:?}", asked.text).contains("just been elected"), "{seed}");
        // Whether a log can exist is settled by a run or an objection instead.
        if !format!("{:?}", asked.text).contains("Could Raft reach") {
            let Span::Plain(case) = &asked.because[0] else { panic!("{seed}") };
            assert!(
                asked.because.len() > 1 && case.contains(|it: char| it.is_ascii_digit()),
                "{seed}: {case}"
            );
            explained += 1;
        }
    }
    assert!(explained > 30, "{explained}");
}

//! Generates the laboratory's lessons: one or two rules are off, and the learner is told only which property
//! to violate.

use crate::markdown::Block;
use crate::{
    FewestMoves, InlineSpan, LabelledGoal, Lesson, LessonScript, LessonStartBlock, LessonStep, Paragraph,
};
use wavetank_base::i18n::{LocalizedText, all, say};
use wavetank_check::Property;
use wavetank_raft::Rule;
use wavetank_sim::Action;
use wavetank_timeline::Recording;

/// These rules matter only if a server crashes during a write. In manual mode, the page leaves no time for that.
const MID_WRITE: [Rule; 4] = [
    Rule::LeaderCountsSelfWhenDurable,
    Rule::ReplyAfterFsync,
    Rule::TermAndVoteTogether,
    Rule::ChecksumEndsLog,
];

/// Builds a lesson that starts in the initial state of `recording`, which violates `property` without
/// `rules`. `description` describes the recording, and is the last hint. `par` is the fewest moves, if known.
#[must_use]
pub fn experiment(
    recording: &Recording,
    rules: &[Rule],
    property: Property,
    description: Option<LocalizedText>,
    par: Option<FewestMoves>,
) -> Lesson {
    let by_hand =
        matches!(recording.actions.first().map(|first| &first.action), Some(Action::Manual { on: true }));
    let opening = LessonStartBlock {
        line: 1,
        setup: recording.setup.clone(),
        start: recording.start.clone(),
        script: if by_hand { LessonScript::stopping_time() } else { LessonScript::new(1, Vec::new()) },
    };

    let (name, mut prose) = if target_failure(rules).is_some() {
        (say!("lab-availability"), vec![text(say!("lab-task-availability"))])
    } else {
        let task = say!("lab-task", count = rules.len(), property = property.name());
        (property.name(), vec![text(task), text(property.sentence())])
    };
    prose.push(text(if rules.iter().any(|rule| MID_WRITE.contains(rule)) {
        say!("lab-how-disks")
    } else {
        say!("lab-how", manual = by_hand)
    }));

    let (sentence, goal) = match target_failure(rules) {
        Some((damage, goal)) => (say!("lab-goal-damage", damage), goal.parse().ok()),
        None => {
            (say!("lab-goal", property = name.clone()), format!("violated({})", property.word()).parse().ok())
        }
    };

    let mut sections: Vec<&str> = rules.iter().map(|rule| rule.section()).collect();
    sections.dedup();
    let task = LessonStep {
        line: 1,
        blocks: prose.into_iter().map(Block::Paragraph).collect(),
        opening: Some(opening),
        missing: rules.to_vec(),
        goals: goal
            .map(|goal| LabelledGoal { line: 1, text: text(sentence), goal, is_kept: true })
            .into_iter()
            .collect(),
        hints: [say!("lab-hint-section", count = rules.len(), sections = all(sections.iter().copied()))]
            .into_iter()
            .chain(rules.iter().map(|rule| say!("lab-hint-rule", off = rule.off())))
            .chain(description)
            .map(text)
            .collect(),
        ..LessonStep::default()
    };

    let solved = rules.iter().map(|rule| say!("lab-solved", title = rule.title(), section = rule.section()));
    let end = LessonStep {
        line: 1,
        blocks: solved
            .chain([say!("lab-repair", count = rules.len())])
            .map(text)
            .map(Block::Paragraph)
            .collect(),
        ..LessonStep::default()
    };
    let title = say!("lab-title", property = name).into();
    Lesson {
        title,
        minutes: 5,
        source: sections.join(", "),
        par,
        steps: vec![task, end],
        ..Lesson::default()
    }
}

/// The damage to aim for, as its key in the catalogue and a goal. Without these rules a cluster loses availability in ways that the
/// checker of Liveness tolerates.
fn target_failure(rules: &[Rule]) -> Option<(&'static str, &'static str)> {
    Some(match rules {
        [Rule::TransferWaitsForCatchUp | Rule::PreVoteLogUpToDate] => {
            ("election", "any l, s: role(l) = leader and role(s) = candidate and last(s) < commit(l)")
        }
        [Rule::LearnersCatchUpFirst] => {
            ("voter", "any l, s: role(l) = leader and voter(l, s) and last(s) + 100 < commit(l)")
        }
        [Rule::RemovedLeaderStepsDownAfterCommit] => {
            ("removed", "any a, b: not up(a) and not voter(a, a) and voter(b, a) and role(b) = candidate")
        }
        _ => return None,
    })
}

fn text(text: LocalizedText) -> Paragraph {
    vec![InlineSpan::Plain(text.into())]
}

//! Names from earlier releases, kept so that programs written against them still compile. Do not use them here.
//!
//! Each module below is re-exported, hidden from the docs, by the module that had those names.

use crate::learn::lesson::{
    GoalTracker, Lesson, LessonError, LessonStep, LessonTask, RunDisqualificationReason,
};
use crate::learn::lesson_recorder::LessonDraft;
use wavetank_explore::SearchConfig;
use wavetank_sim::timeline::{Recording, RecordingError, Run};

pub mod console {
    pub use crate::console::{
        CommandHelp as Help, ConsoleCommand as Command, ConsoleOutput as Line, ConsoleShell as Shell,
        OptionAssignment as Setting, ParsedClientRequest as Request, RequestedServerRole as Target,
    };
}

pub mod learn {
    pub use crate::learn::{
        broken_rules as broken, custom_lesson_ids as own, lesson_recorder as author, progress as record,
        rule_pairs_report as together, stored_progress as saved,
    };
}

pub mod learn_lesson_recorder {
    pub use crate::learn::lesson_recorder::{
        DraftLessonGoal as Aim, LessonAuthoringStage as Part, LessonDraft as Draft,
        SuggestedLessonGoal as Proposal,
    };
}

pub mod learn_broken_rules {
    pub use crate::learn::broken_rules::BrokenRuleDemo as Broken;
}

pub mod learn_figure2 {
    pub use crate::learn::figure2::RaftSourceExcerpt as Excerpt;
}

pub mod learn_grade {
    pub use crate::learn::grade::{
        AssignmentGrader as Assignment, QuizQuestionStatistics as Item, StudentGrade as Grade,
        TaskGradingOutcome as Outcome,
    };
}

pub mod learn_lesson {
    pub use crate::learn::lesson::{
        AnswerChoice as Choice, ChoiceCorrectnessRule as Right, ExperimentLessonStep as MeasureStep,
        FewestMoves as Par, GeneratedQuizQuestion as Quiz, GoalTracker as Watch,
        InFlightMessageAction as Hand, InlineReferenceTarget as Thing, InlineSpan as Span,
        LabelledGoal as Part, LearnerStuckReason as Stuck, LessonButtonOrSlider as Control,
        LessonError as Flaw, LessonImage as Picture, LessonPresentation as Presentation,
        LessonScript as Script, LessonStartBlock as Opening, LessonStep as Step, LessonTask as Task,
        OrderingPuzzle as Sorting, OrderingPuzzleEvent as Happening, OrderingPuzzleVerdict as Verdict,
        Paragraph as Text, PredictionQuestion as Question, PuzzleEventTrigger as Cause,
        QuizEvidenceRun as Evidence, RunDisqualificationReason as Foul, ScriptCommand as Move,
        TaskAttempt as Attempt, parse_presented as parse_built_in,
    };
}

pub mod learn_progress {
    pub use crate::learn::progress::{
        CourseProgress as Record, LessonProgress as Progress, ProgressFileIntegrity as Seal,
        RecordedAnswer as Answer, SubmittedSolution as Work,
    };
}

pub mod learn_stored_progress {
    pub use crate::learn::stored_progress::StoredProgress as Saved;
}

#[doc(hidden)]
impl LessonDraft {
    pub fn goes_on(&self, run: &Recording) -> bool {
        self.continues_from_turn(run)
    }

    pub fn gestures(&self) -> Result<u32, RecordingError> {
        self.solution_moves()
    }

    pub fn written(&self) -> Result<String, RecordingError> {
        self.to_markdown()
    }

    pub fn quest(&self) -> String {
        self.search_goal()
    }
}

#[doc(hidden)]
impl LessonStep {
    pub fn happen(&self, run: &mut Run) -> Result<(), LessonError> {
        self.play_predicted_event(run)
    }
}

#[doc(hidden)]
impl Lesson {
    pub fn quest(&self) -> Result<(Run, SearchConfig), LessonError> {
        self.solution_search()
    }

    pub fn quest_of(&self, at: usize) -> Result<(Run, SearchConfig), LessonError> {
        self.solution_search_of(at)
    }
}

#[doc(hidden)]
impl LessonTask {
    pub fn foul(&self, run: &Recording) -> Option<RunDisqualificationReason> {
        self.disqualification(run)
    }

    pub fn misses_the_point(&self, run: &Recording) -> bool {
        self.succeeds_with_rules_on(run)
    }
}

#[doc(hidden)]
impl GoalTracker {
    pub fn gestures(&self) -> u32 {
        self.moves()
    }
}

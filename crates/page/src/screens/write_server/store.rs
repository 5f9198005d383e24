//! The state of *Write your own*, apart from the code. It outlives the components, so a test result survives
//! a visit to another screen.

use super::shown_run::ShownRun;
use crate::state::learner_code::LearnerCodeStore;
use crate::state::page_handle::PerScreenStore;
use crate::state::setup::screen_route::{EditorContent, LearnerCodeLink};
use crate::state::store::namespaced_storage::NamespacedStorage;
use std::rc::Rc;
use wavetank_base::i18n::{LocalizedTextArgument, say};
use wavetank_grading::submitted_servers::normalise_code;
use wavetank_guest::page_jobs::{PageFailureReport, PagePassReport, SandboxTestProgress, SandboxTestResult};
use wavetank_guest::{CourseStage, LANGUAGES, ProgrammingLanguage};
use wavetank_timeline::link;

const LANGUAGE: &str = "write.language";
const STAGE: &str = "write.stage";

#[derive(Clone, Debug, PartialEq)]
pub enum LearnerCodeTestOutcome {
    Untested,
    /// This stage passed.
    Passed(CourseStage, PagePassReport),
    Failed(Rc<PageFailureReport>),
    /// The code could not be run, perhaps because of this line.
    Stopped(LocalizedTextArgument, Option<u64>),
}

/// The kind of job that the sandbox is running.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SandboxJobKind {
    Test,
    Cost,
    Watch,
}

pub struct WriteServerStore {
    storage: NamespacedStorage,
    own_language: ProgrammingLanguage,
    link: Option<LearnerCodeLink>,
    /// The code from a shared link. It is shown in place of the learner's, and is not stored.
    pub linked: Option<(ProgrammingLanguage, String)>,
    pub stage: CourseStage,
    pub outcome: LearnerCodeTestOutcome,
    /// The code that the outcome is about, if it is about any.
    pub judged_code: Option<String>,
    /// The run beside the editor.
    pub run: Option<Rc<ShownRun>>,
    /// Whether a narrow screen shows the result in place of the code.
    pub is_result_tab_open: bool,
    /// Whether the fold with steps and prints is open. It stays so from test to test.
    pub is_fold_open: bool,
    /// The running job. Clearing this cancels it.
    pub progress: Option<(SandboxJobKind, SandboxTestProgress)>,
    /// How far Python has loaded, in percent, while it is loading.
    pub python_loaded: Option<u64>,
}

/// Returns a course stage's number, as used in messages and in the browser's storage.
pub fn stage_number(stage: CourseStage) -> String {
    (stage as u8).to_string()
}

fn unpack(link: &LearnerCodeLink) -> Result<Option<(ProgrammingLanguage, String)>, String> {
    let Some(code) = link::code(&link.hash) else { return Ok(None) };
    let code = normalise_code(&code.map_err(|why| why.to_string())?)?;
    Ok(Some((ProgrammingLanguage::named(&link.language).ok_or(say!("write-link-no-language"))?, code)))
}

impl PerScreenStore for WriteServerStore {
    const IS_PER_STUDENT: bool = true;

    fn load(storage: NamespacedStorage) -> WriteServerStore {
        let stored = storage.get(STAGE).unwrap_or_default();
        let language = storage.get(LANGUAGE).and_then(|name| ProgrammingLanguage::named(&name));
        WriteServerStore {
            storage,
            own_language: language.unwrap_or(LANGUAGES[0]),
            link: None,
            linked: None,
            stage: CourseStage::ALL
                .into_iter()
                .find(|stage| stage_number(*stage) == stored)
                .unwrap_or(CourseStage::Vote),
            outcome: LearnerCodeTestOutcome::Untested,
            judged_code: None,
            run: None,
            is_result_tab_open: false,
            is_fold_open: false,
            progress: None,
            python_loaded: None,
        }
    }
}

impl WriteServerStore {
    /// The language of the code that is shown.
    pub fn language(&self) -> ProgrammingLanguage {
        self.linked.as_ref().map_or(self.own_language, |(language, _)| *language)
    }

    /// Shows an outcome, and ends the running job and the run.
    pub fn show_outcome(&mut self, outcome: LearnerCodeTestOutcome) {
        self.outcome = outcome;
        self.judged_code = None;
        self.run = None;
        self.progress = None;
    }

    /// Shows the outcome of running `code`.
    pub fn show_verdict(&mut self, outcome: LearnerCodeTestOutcome, code: String) {
        self.show_outcome(outcome);
        self.judged_code = Some(code);
    }

    /// Whether the outcome is about other code than this.
    pub fn is_outdated(&self, code: &str) -> bool {
        self.judged_code.as_ref().is_some_and(|judged| judged != code)
    }

    /// Whether a run is shown, or about to be.
    pub fn has_run(&self) -> bool {
        self.run.is_some() || matches!(self.outcome, LearnerCodeTestOutcome::Passed(..))
    }

    pub fn open_stage(&mut self, stage: CourseStage) {
        self.storage.set(STAGE, &stage_number(stage));
        self.stage = stage;
        self.is_result_tab_open = false;
        self.show_outcome(LearnerCodeTestOutcome::Untested);
    }

    pub fn open_language(&mut self, language: ProgrammingLanguage) {
        self.storage.set(LANGUAGE, language.name);
        self.own_language = language;
        self.show_outcome(LearnerCodeTestOutcome::Untested);
    }

    /// Shows the code that the address names. If it asks for stages, opens the first that is not passed, or
    /// else the last. A stage that is open already keeps its result.
    pub fn follow_address(&mut self, content: &EditorContent, code: &LearnerCodeStore) {
        self.follow_link(if let EditorContent::Linked(link) = content { Some(link) } else { None });

        let stages = content.stages();
        let unpassed = stages.iter().find(|stage| !code.has_passed(self.own_language, **stage));
        if let Some(&stage) = unpassed.or(stages.last())
            && stage != self.stage
        {
            self.open_stage(stage);
        }
    }

    /// Shows the code of a link, or else the learner's.
    pub fn follow_link(&mut self, link: Option<&LearnerCodeLink>) {
        if self.link.as_ref() == link {
            return;
        }
        self.link = link.cloned();
        let unpacked = link.map_or(Ok(None), unpack);
        self.show_outcome(match &unpacked {
            Ok(_) => LearnerCodeTestOutcome::Untested,
            Err(why) => {
                LearnerCodeTestOutcome::Stopped(say!("write-link-damaged", why = why.as_str()).into(), None)
            }
        });
        self.is_result_tab_open = unpacked.is_err();
        self.linked = unpacked.unwrap_or_default();
    }

    /// Returns the open stage, or all stages if it is the last one or the code came from a link.
    pub fn stages_to_test(&self) -> Vec<CourseStage> {
        if self.stage == CourseStage::Storm || self.linked.is_some() {
            CourseStage::ALL.into()
        } else {
            vec![self.stage]
        }
    }

    /// Shows a test's result, and records the passed stages unless the code came from a link. The learner may
    /// have typed on since the code was `tested`.
    pub fn finish_test(
        &mut self,
        stages: &[CourseStage],
        reply: SandboxTestResult,
        tested: String,
        code: &mut LearnerCodeStore,
    ) {
        let (failed, outcome) = match reply {
            SandboxTestResult::Failed(report) => {
                (Some(report.stage), LearnerCodeTestOutcome::Failed(report.into()))
            }
            SandboxTestResult::Passed(report) => {
                (None, LearnerCodeTestOutcome::Passed(stages[stages.len() - 1], report))
            }
            SandboxTestResult::Watched(_) | SandboxTestResult::Traced(_) => return,
        };

        let counts =
            |stage: &CourseStage| self.linked.is_none() && failed.is_none_or(|failed| *stage <= failed);
        for stage in stages.iter().copied().filter(counts) {
            if Some(stage) == failed {
                code.record_failure(self.own_language, stage, &tested);
            } else {
                code.record_pass(self.own_language, stage, &tested);
            }
        }
        self.show_verdict(outcome, tested);
    }

    /// Returns the name of the method that the learner should edit first in the open stage.
    pub fn first_method_to_edit(&self) -> &'static str {
        let names = match self.stage {
            CourseStage::Vote => ["on_request_vote", "onRequestVote"],
            CourseStage::Win | CourseStage::Lead => ["on_timer", "onTimer"],
            CourseStage::Follow => ["on_append_entries", "onAppendEntries"],
            CourseStage::Commit => ["on_command", "onCommand"],
            CourseStage::Survive | CourseStage::Storm => ["on_message", "onMessage"],
        };
        names[usize::from(self.language() != LANGUAGES[0])]
    }
}

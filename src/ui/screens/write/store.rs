//! The state of *Write your own*, apart from the code. It outlives the components, so a test result survives
//! a visit to another screen.

use crate::grading::servers::checked;
use crate::i18n::say;
use crate::timeline::link;
use crate::ui::state::code::CodeStore;
use crate::ui::state::page::ScreenStore;
use crate::ui::state::setup::screen::CodeLink;
use crate::ui::state::store::storage::KeyStorage;
use std::rc::Rc;
use wavetank_guest::jobs::{Done, Reply, Report};
use wavetank_guest::{LANGUAGES, Language, Stage, Verdict};

const LANGUAGE: &str = "write.language";
const STAGE: &str = "write.stage";

#[derive(Clone, Debug, PartialEq)]
pub enum TestOutcome {
    Untested,
    /// This stage passed, with these notes.
    Passed(Stage, Vec<Verdict>),
    Failed(Rc<Report>),
    /// The code could not be run, perhaps because of this line.
    Stopped(String, Option<u64>),
}

/// The kind of job that the sandbox is running.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Activity {
    Test,
    Cost,
    Watch,
}

pub struct WriteStore {
    storage: KeyStorage,
    own_language: Language,
    link: Option<CodeLink>,
    /// The code from a shared link. It is shown in place of the learner's, and is not stored.
    pub linked: Option<(Language, String)>,
    pub stage: Stage,
    pub outcome: TestOutcome,
    /// The running job. Clearing this cancels it.
    pub progress: Option<(Activity, Done)>,
    /// How far Python has loaded, in percent, while it is loading.
    pub python_loaded: Option<u64>,
}

/// Returns a course stage's number, as used in messages and in the browser's storage.
pub fn number(stage: Stage) -> String {
    (stage as u8).to_string()
}

fn unpack(link: &CodeLink) -> Result<Option<(Language, String)>, String> {
    let Some(code) = link::code(&link.hash) else { return Ok(None) };
    let code = checked(&code.map_err(|why| why.to_string())?)?;
    Ok(Some((Language::named(&link.language).ok_or(say!("write-link-no-language"))?, code)))
}

impl ScreenStore for WriteStore {
    const IS_PER_STUDENT: bool = true;

    fn load(storage: KeyStorage) -> WriteStore {
        let stored = storage.get(STAGE).unwrap_or_default();
        let language = storage.get(LANGUAGE).and_then(|name| Language::named(&name));
        WriteStore {
            storage,
            own_language: language.unwrap_or(LANGUAGES[0]),
            link: None,
            linked: None,
            stage: Stage::ALL.into_iter().find(|stage| number(*stage) == stored).unwrap_or(Stage::Vote),
            outcome: TestOutcome::Untested,
            progress: None,
            python_loaded: None,
        }
    }
}

impl WriteStore {
    /// The language of the code that is shown.
    pub fn language(&self) -> Language {
        self.linked.as_ref().map_or(self.own_language, |(language, _)| *language)
    }

    /// Shows an outcome, and ends the running job.
    pub fn show(&mut self, outcome: TestOutcome) {
        self.outcome = outcome;
        self.progress = None;
    }

    pub fn open_stage(&mut self, stage: Stage) {
        self.storage.set(STAGE, &number(stage));
        self.stage = stage;
        self.show(TestOutcome::Untested);
    }

    pub fn open_language(&mut self, language: Language) {
        self.storage.set(LANGUAGE, language.name);
        self.own_language = language;
        self.show(TestOutcome::Untested);
    }

    /// Shows the code of a link, or else the learner's.
    pub fn follow_link(&mut self, link: Option<&CodeLink>) {
        if self.link.as_ref() == link {
            return;
        }
        self.link = link.cloned();
        let unpacked = link.map_or(Ok(None), unpack);
        self.show(match &unpacked {
            Ok(_) => TestOutcome::Untested,
            Err(why) => TestOutcome::Stopped(say!("write-link-damaged", why = why.as_str()).into(), None),
        });
        self.linked = unpacked.unwrap_or_default();
    }

    /// Returns the open stage, or all stages if it is the last one or the code came from a link.
    pub fn stages_to_test(&self) -> Vec<Stage> {
        if self.stage == Stage::Storm || self.linked.is_some() { Stage::ALL.into() } else { vec![self.stage] }
    }

    /// Shows a test's result, and records the passed stages unless the code came from a link.
    pub fn finish_test(&mut self, reply: Reply, code: &mut CodeStore) {
        let stages = self.stages_to_test();
        let (failed, outcome) = match reply {
            Reply::Failed(report) => (Some(report.stage), TestOutcome::Failed(report.into())),
            Reply::Passed(notes) => (None, TestOutcome::Passed(stages[stages.len() - 1], notes)),
            Reply::Watched(_) => return,
        };

        let counts = |stage: &Stage| self.linked.is_none() && failed.is_none_or(|failed| *stage <= failed);
        for stage in stages.into_iter().filter(counts) {
            code.set_passed(self.own_language, stage, Some(stage) != failed);
        }
        self.show(outcome);
    }

    /// Returns the name of the method that the learner should edit first in the open stage.
    pub fn handler(&self) -> &'static str {
        let names = match self.stage {
            Stage::Vote => ["on_request_vote", "onRequestVote"],
            Stage::Win | Stage::Lead => ["on_timer", "onTimer"],
            Stage::Follow => ["on_append_entries", "onAppendEntries"],
            Stage::Commit => ["on_command", "onCommand"],
            Stage::Survive | Stage::Storm => ["on_message", "onMessage"],
        };
        names[usize::from(self.language() != LANGUAGES[0])]
    }
}

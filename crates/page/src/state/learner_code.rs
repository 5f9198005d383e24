//! Stores the server code that a learner writes. Each edit is saved at once. Code that is replaced as a whole
//! is kept as an earlier version, and never deleted. Each stage also keeps the code that last passed it.
//!
//! This store belongs to `state` rather than to the editor's screen because the course's progress includes the code.

use super::page_handle::PerScreenStore;
use crate::state::store::namespaced_storage::NamespacedStorage;
use wavetank_guest::{CourseStage, LANGUAGES, ProgrammingLanguage};

/// Whether a stage has been passed, and by which code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StageStatus {
    NotPassed,
    /// The stage's last test passed, but the code has changed since.
    Outdated,
    /// The current code has passed it, or a later stage, which includes its tests.
    Passed,
}

/// A learner's code, earlier versions and passed stages in one programming language.
#[derive(Clone, Default, PartialEq)]
struct LearnerCodeAndProgress {
    code: Option<String>,
    /// Earlier versions. A restored one stays in this list, so a write that fails halfway cannot lose it.
    earlier: Vec<String>,
    /// The stages whose last test passed, with whatever code.
    passed: Vec<CourseStage>,
    /// For each stage, the code that last passed it. It stays when other code fails the stage.
    passing_code: [Option<String>; CourseStage::ALL.len()],
}

impl LearnerCodeAndProgress {
    fn replace(&mut self, code: Option<String>) {
        if let Some(old) = self.code.take().filter(|old| Some(old) != code.as_ref()) {
            self.keep_as_earlier(old);
        }
        self.code = code;
    }

    fn keep_as_earlier(&mut self, code: String) {
        self.earlier.retain(|version| *version != code);
        self.earlier.insert(0, code);
    }
}

/// The work of this tab, and what the storage held when it was last read or written.
#[derive(Default)]
struct TabSyncedServerCode {
    own: LearnerCodeAndProgress,
    stored: LearnerCodeAndProgress,
}

fn to_digit(stage: &CourseStage) -> char {
    char::from(b'0' + *stage as u8)
}

fn to_index(stage: CourseStage) -> usize {
    stage as usize - 1
}

fn passing_code_key(stage: CourseStage) -> String {
    format!(".stage{}", to_digit(&stage))
}

impl TabSyncedServerCode {
    /// Takes the changes of other tabs. If they conflict with unsaved code, that becomes an earlier version.
    fn read(&mut self, storage: &NamespacedStorage, language: ProgrammingLanguage) {
        let get = |part: &str| storage.get(&format!("server.{}{part}", language.name));
        let digits = get(".passed").unwrap_or_default();
        let new = LearnerCodeAndProgress {
            code: get(""),
            earlier: get(".earlier").and_then(|json| serde_json::from_str(&json).ok()).unwrap_or_default(),
            passed: CourseStage::ALL.into_iter().filter(|stage| digits.contains(to_digit(stage))).collect(),
            passing_code: CourseStage::ALL.map(|stage| get(&passing_code_key(stage))),
        };

        let TabSyncedServerCode { own, stored } = self;
        if new.earlier != stored.earlier {
            own.earlier.retain(|version| !stored.earlier.contains(version) && !new.earlier.contains(version));
            own.earlier.extend_from_slice(&new.earlier);
        }

        if own.code == stored.code {
            own.code.clone_from(&new.code);
        } else if new.code != stored.code {
            own.replace(new.code.clone());
        }

        if new.passed != stored.passed {
            own.passed.clone_from(&new.passed);
        }
        for (index, code) in new.passing_code.iter().enumerate() {
            if *code != stored.passing_code[index] {
                own.passing_code[index].clone_from(code);
            }
        }
        *stored = new;
    }

    /// Stores the changes. Stops at the first failure, so code is overwritten only once its earlier version
    /// is stored.
    fn write(&mut self, storage: &NamespacedStorage, language: ProgrammingLanguage) -> Option<()> {
        let key = |part: &str| format!("server.{}{part}", language.name);
        let set = |part: &str, text: &str| storage.set(&key(part), text).then_some(());
        let TabSyncedServerCode { own, stored } = self;
        if own.earlier != stored.earlier {
            set(".earlier", &serde_json::to_string(&own.earlier).ok()?)?;
            stored.earlier.clone_from(&own.earlier);
        }
        if own.code != stored.code {
            set("", own.code.as_ref()?)?;
            stored.code.clone_from(&own.code);
        }
        if own.passed != stored.passed {
            set(".passed", &own.passed.iter().map(to_digit).collect::<String>())?;
            stored.passed.clone_from(&own.passed);
        }
        // These come last, so that a copy that does not fit never keeps an edit from being stored.
        for (index, stage) in CourseStage::ALL.into_iter().enumerate().rev() {
            if own.passing_code[index] != stored.passing_code[index] {
                let part = passing_code_key(stage);
                match &own.passing_code[index] {
                    Some(code) => set(&part, code)?,
                    None => storage.remove(&key(&part)),
                }
                stored.passing_code[index].clone_from(&own.passing_code[index]);
            }
        }
        Some(())
    }
}

/// One student's code. What a full storage refuses stays in memory, and each change or refresh tries to store it again.
pub struct LearnerCodeStore {
    storage: NamespacedStorage,
    slots: [TabSyncedServerCode; LANGUAGES.len()],
}

impl PerScreenStore for LearnerCodeStore {
    const IS_PER_STUDENT: bool = true;

    fn load(storage: NamespacedStorage) -> LearnerCodeStore {
        let mut store = LearnerCodeStore { storage, slots: Default::default() };
        store.refresh();
        store
    }

    fn refresh(&mut self) {
        for (slot, language) in self.slots.iter_mut().zip(LANGUAGES) {
            slot.read(&self.storage, language);
            slot.write(&self.storage, language);
        }
    }
}

fn find_slot(language: ProgrammingLanguage) -> usize {
    LANGUAGES.iter().position(|other| *other == language).unwrap_or(0)
}

impl LearnerCodeStore {
    /// Whether all changes are in the storage.
    pub fn is_saved(&self) -> bool {
        self.slots.iter().all(|slot| slot.own == slot.stored)
    }

    pub fn written(&self, language: ProgrammingLanguage) -> Option<String> {
        self.slots[find_slot(language)].own.code.clone()
    }

    /// Returns the other versions, in the order in which they are restored.
    pub fn earlier_versions(&self, language: ProgrammingLanguage) -> Vec<String> {
        let own = &self.slots[find_slot(language)].own;
        own.earlier.iter().filter(|version| Some(*version) != own.code.as_ref()).cloned().collect()
    }

    pub fn status(&self, language: ProgrammingLanguage, stage: CourseStage) -> StageStatus {
        let own = &self.slots[find_slot(language)].own;
        if own.code.is_some() && own.passing_code[to_index(stage)..].contains(&own.code) {
            StageStatus::Passed
        } else if own.passed.contains(&stage) {
            StageStatus::Outdated
        } else {
            StageStatus::NotPassed
        }
    }

    /// Whether the learner has got past a stage, with the current code or with earlier code.
    pub fn has_passed(&self, language: ProgrammingLanguage, stage: CourseStage) -> bool {
        self.status(language, stage) != StageStatus::NotPassed
    }

    /// Returns those of `stages` that only earlier code has passed.
    pub fn outdated_stages(&self, language: ProgrammingLanguage, stages: &[CourseStage]) -> Vec<CourseStage> {
        stages
            .iter()
            .copied()
            .filter(|stage| self.status(language, *stage) == StageStatus::Outdated)
            .collect()
    }

    pub fn has_passing_code(&self, language: ProgrammingLanguage, stage: CourseStage) -> bool {
        self.slots[find_slot(language)].own.passing_code[to_index(stage)].is_some()
    }

    /// The stages whose passing code is not the current code, latest first. Code that passed several stages
    /// goes by the latest.
    pub fn restorable_stages(&self, language: ProgrammingLanguage) -> Vec<CourseStage> {
        let own = &self.slots[find_slot(language)].own;
        let stages = CourseStage::ALL.into_iter().rev().filter(|stage| {
            let index = to_index(*stage);
            let code = &own.passing_code[index];
            code.is_some() && *code != own.code && !own.passing_code[index + 1..].contains(code)
        });
        stages.collect()
    }

    fn change(&mut self, language: ProgrammingLanguage, change: impl FnOnce(&mut LearnerCodeAndProgress)) {
        self.refresh();
        let slot = &mut self.slots[find_slot(language)];
        change(&mut slot.own);
        slot.write(&self.storage, language);
    }

    /// Stores an edit of `before`. If another tab has changed the code since, its version becomes an earlier one.
    pub fn edit(&mut self, language: ProgrammingLanguage, before: &str, after: &str) {
        self.storage.persist();
        self.change(language, |own| {
            own.code.take_if(|code| code == before);
            own.replace(Some(after.into()));
        });
    }

    pub fn replace(&mut self, language: ProgrammingLanguage, code: &str) {
        self.change(language, |own| own.replace(Some(code.into())));
    }

    /// Replaces the code with imported code, and clears the passed stages.
    pub fn replace_with_imported(&mut self, language: ProgrammingLanguage, code: &str) {
        self.replace(language, code);
        self.change(language, |own| own.passed.clear());
    }

    /// Adds the code from a progress file. The file may be older, so existing code stays current and keeps
    /// its passed stages. The file's code then becomes an earlier version.
    pub fn merge(&mut self, language: ProgrammingLanguage, code: &str) {
        self.change(language, |own| match &own.code {
            None => own.code = Some(code.into()),
            Some(own_code) if own_code == code || own.earlier.iter().any(|version| version == code) => {}
            Some(_) => own.earlier.insert(0, code.into()),
        });
    }

    /// Brings back the latest earlier version. Repeating it leads through all versions, and back to the first.
    pub fn restore_earlier(&mut self, language: ProgrammingLanguage) {
        self.change(language, |own| {
            own.earlier.retain(|version| Some(version) != own.code.as_ref());
            own.earlier.extend(own.code.take());
            own.code = own.earlier.first().cloned();
        });
    }

    /// Brings back the code that passed a stage.
    pub fn restore_passing(&mut self, language: ProgrammingLanguage, stage: CourseStage) {
        self.change(language, |own| {
            if let Some(code) = own.passing_code[to_index(stage)].clone() {
                own.replace(Some(code));
            }
        });
    }

    /// Marks a stage and the earlier ones as passed, and keeps the code that passed it.
    pub fn record_pass(&mut self, language: ProgrammingLanguage, stage: CourseStage, code: &str) {
        self.change(language, |own| {
            own.passed =
                CourseStage::ALL.into_iter().filter(|it| *it <= stage || own.passed.contains(it)).collect();
            own.passing_code[to_index(stage)] = Some(code.into());
        });
    }

    /// Marks a stage as failed. If the same code once passed a more lenient test, it becomes an earlier version.
    pub fn record_failure(&mut self, language: ProgrammingLanguage, stage: CourseStage, code: &str) {
        self.change(language, |own| {
            own.passed.retain(|it| *it != stage);
            for later in CourseStage::ALL.into_iter().filter(|it| *it >= stage) {
                if let Some(old) = own.passing_code[to_index(later)].take_if(|old| old == code) {
                    own.passed.retain(|it| *it != later);
                    own.keep_as_earlier(old);
                }
            }
        });
    }
}

//! The edits of lessons that touch a class's work, each named once.

use super::mark_sheet::MarkSheet;
use wavetank_base::collections::sort_by_key;
use wavetank_base::i18n::say;
use wavetank_lessons::edits::{Decisions, ItemEdit};

/// An edit, and how many files have work from before it.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct ClassEdit {
    /// The title of its assignment.
    pub title: String,
    /// What has changed.
    pub edit: ItemEdit,
    files: usize,
}

impl ClassEdit {
    /// Names the item, and says what the edit means.
    #[must_use]
    pub fn summarise(&self) -> String {
        say!("grade-edit", title = self.title.as_str(), edit = self.edit.summarise(), files = self.files)
            .into()
    }
}

impl MarkSheet {
    /// Lists the edits on which the teacher can decide, or else all others.
    #[must_use]
    pub fn list_edits(&self, is_open: bool) -> Vec<ClassEdit> {
        let mut found: Vec<(usize, ClassEdit)> = Vec::new();
        for work in self.files.iter().flat_map(|file| &file.works) {
            for edit in work.edits.iter().filter(|edit| edit.change.is_open() == is_open) {
                let before = if is_open { edit.before.clone() } else { Vec::new() };
                let edit = ItemEdit { before, has_work: false, quote: String::new(), ..edit.clone() };
                match found.iter_mut().find(|(column, it)| *column == work.column && it.edit == edit) {
                    Some((_, known)) => known.files += 1,
                    None => {
                        let title = self.columns[work.column].title.clone();
                        found.push((work.column, ClassEdit { title, edit, files: 1 }));
                    }
                }
            }
        }
        sort_by_key(&mut found, |(column, it)| (*column, it.edit.step));
        found.into_iter().map(|(_, edit)| edit).collect()
    }

    pub(super) fn describe_settled_edits(&self) -> Vec<String> {
        self.list_edits(false).iter().map(ClassEdit::summarise).collect()
    }

    /// Asks about each open edit, for a terminal.
    pub(super) fn ask_about_edits(&self, decisions: &Decisions) -> Vec<String> {
        let ask = |it: &ClassEdit| it.summarise() + &it.edit.print_options(decisions);
        self.list_edits(true).iter().map(ask).collect()
    }
}

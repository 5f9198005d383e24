//! Collects what became of the files that were opened together, and words it.

use crate::state::run_store::NoticeKind;
use wavetank_base::i18n::{all, say};

#[derive(Default)]
pub struct OpenedFilesReport {
    pub is_run_shown: bool,
    pub added_runs: usize,
    pub added_lessons: usize,
    /// The hidden files and folders within dropped folders.
    pub hidden: Vec<String>,
    /// Each reason, with the files that were refused for it.
    refusals: Vec<(String, Vec<String>)>,
}

impl OpenedFilesReport {
    pub fn refuse(&mut self, file: String, why: impl Into<String>) {
        let why = why.into();
        match self.refusals.iter_mut().find(|(known, _)| *known == why) {
            // A file may hold several runs with the same fault.
            Some((_, files)) if files.contains(&file) => {}
            Some((_, files)) => files.push(file),
            None => self.refusals.push((why, vec![file])),
        }
    }

    /// Returns at most one error and one note, with a line for each outcome. Notices show one at a time, and only
    /// a few are kept.
    pub fn into_messages(self) -> Vec<(NoticeKind, String)> {
        let errors = self.refusals.into_iter().map(|(why, files)| describe_refusal(files, why)).collect();

        let mut notes = Vec::new();
        if self.is_run_shown {
            notes.push(say!("run-file-shown").into());
        }
        if self.added_runs > 0 {
            notes.push(say!("run-files-added", count = self.added_runs).into());
        }
        if self.added_lessons > 0 {
            notes.push(say!("file-lessons-added", count = self.added_lessons).into());
        }
        if !self.hidden.is_empty() {
            notes.push(describe_refusal(self.hidden, say!("file-hidden").into()));
        }

        let messages: [(NoticeKind, Vec<String>); 2] =
            [(NoticeKind::Note, notes), (NoticeKind::Error, errors)];
        let messages = messages.into_iter().filter(|(_, lines)| !lines.is_empty());
        messages.map(|(kind, lines)| (kind, lines.join("\n"))).collect()
    }
}

fn describe_refusal(files: Vec<String>, why: String) -> String {
    if let [file] = &files[..] {
        return say!("run-file-not-added", file = file.as_str(), why).into();
    }
    let files = all(files.into_iter().map(|file| say!("file-quoted", file)));
    say!("run-files-not-added", files, why).into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_error_names_every_refused_file_beside_its_reason() {
        let mut report = OpenedFilesReport::default();
        for number in 0..100 {
            report.refuse(format!("{number}.txt"), format!("Reason {}.", number % 70));
        }

        let [(NoticeKind::Error, text)] = &report.into_messages()[..] else { panic!() };
        assert_eq!(text.lines().next(), Some("‘0.txt’ and ‘70.txt’ were not added. Reason 0."));
        for number in 0..100 {
            let line = text.lines().find(|line| line.contains(&format!("‘{number}.txt’"))).unwrap();
            assert!(line.ends_with(&format!("Reason {}.", number % 70)), "{line}");
        }
    }
}

//! A course's marks as a table of texts, with a row for each student.

use super::mark_sheet::{MarkSheet, MarkedWork, StudentMark, StudentMarks};
use wavetank_base::collections::by_key;
use wavetank_base::i18n::{LocalizedText, all, say};

impl MarkSheet {
    /// The heads of the columns, and then a line for each student. A missing mark is an empty cell.
    #[must_use]
    pub fn table(&self) -> Vec<Vec<String>> {
        // A single code assignment leaves room to say how each mark came about.
        let is_only_code = matches!(&self.columns[..], [column] if column.stages.is_some());
        let name = |column: &str| String::from(say!("grade-course-column", column));

        let mut head = vec![name("file"), name("student")];
        if is_only_code {
            head.extend([name("passed"), name("language")]);
        }
        for column in &self.columns {
            head.push(say!("grade-course-points", title = column.title.as_str(), most = column.most).into());
        }
        head.push(name("notes"));

        let mut table = vec![head];
        for student in self.students() {
            let files = student.files.iter().map(|file| file.name.as_str());
            let mut line = vec![files.collect::<Vec<_>>().join("; "), student.typed_names()];
            if is_only_code {
                line.extend(student.describe_best_server());
            }
            line.extend(student.marks.iter().map(|mark| format_number(mark.points())));
            line.push(self.list_notes(&student).join("; "));
            table.push(line);
        }
        table
    }

    /// Lists the remarks on a student's files and works. Each says what it is about, if there is a choice.
    pub(super) fn list_notes(&self, student: &StudentMarks) -> Vec<String> {
        let mut notes = Vec::new();
        for file in &student.files {
            let file_name = (student.files.len() > 1).then_some(file.name.as_str());
            notes.extend(file.notes.iter().map(|note| prefix(&[file_name], note)));

            for work in file.works.iter().filter(|work| !self.is_superseded(student, work)) {
                let title = (self.columns.len() > 1).then_some(self.columns[work.column].title.as_str());
                let has_rival = file.works.iter().filter(|other| other.column == work.column).count() > 1;
                let language = work.code.as_ref().filter(|_| has_rival).map(|code| code.language.as_str());
                notes.extend(work.notes.iter().map(|note| prefix(&[file_name, title, language], note)));
            }
        }

        notes.extend(self.list_conflicts(student));
        notes
    }

    /// Whether another file has all of this work on a lesson. Its notes may then contradict the student's mark.
    fn is_superseded(&self, student: &StudentMarks, work: &MarkedWork) -> bool {
        let is_marked = work.points.is_some() && work.uncertain.is_empty();
        is_marked
            && self.columns[work.column].stages.is_none()
            && student.fullest_attempts(work.column).iter().all(|(_, fullest)| !std::ptr::eq(*fullest, work))
    }

    /// Says in which lessons and steps a student's files disagree.
    pub(super) fn list_conflicts(&self, student: &StudentMarks) -> Vec<String> {
        let lessons = self.columns.iter().enumerate().filter(|(_, column)| column.stages.is_none());
        lessons
            .filter_map(|(at, column)| explain_conflict(student, at, &column.title))
            .map(String::from)
            .collect()
    }
}

fn explain_conflict(student: &StudentMarks, column: usize, title: &str) -> Option<LocalizedText> {
    let attempts = student.fullest_attempts(column);
    if attempts.len() < 2 {
        return None;
    }

    let items = attempts.iter().flat_map(|(_, work)| &work.done);
    let differing = items.filter(|item| attempts.iter().any(|(_, work)| !work.done.contains(item)));
    let mut steps = by_key(differing.map(|item| item.step + 1), |step| *step);
    steps.dedup();

    let files = attempts
        .iter()
        .filter_map(|(file, work)| Some(say!("grade-attempt", file = &*file.name, points = work.points?)));
    let has_mark = student.marks[column] != StudentMark::Conflicting;
    Some(say!(
        "grade-marks-differ",
        title,
        files = all(files),
        count = steps.len(),
        steps = all(steps),
        has_mark
    ))
}

fn prefix(subjects: &[Option<&str>], note: &str) -> String {
    let subjects: Vec<&str> = subjects.iter().flatten().copied().collect();
    if subjects.is_empty() {
        return note.into();
    }
    say!("grade-refused", file = subjects.join(", "), why = note).into()
}

fn join_distinct<'a>(texts: impl Iterator<Item = &'a str>) -> String {
    let mut distinct = Vec::new();
    for text in texts {
        if !text.is_empty() && !distinct.contains(&text) {
            distinct.push(text);
        }
    }
    distinct.join("; ")
}

impl StudentMarks<'_> {
    /// The names or IDs that were typed in the student's files.
    pub fn typed_names(&self) -> String {
        join_distinct(self.files.iter().map(|file| file.student.as_str()))
    }

    /// Returns the number of passed stages and the language of the server with the most points.
    fn describe_best_server(&self) -> [String; 2] {
        let Some(best) = self.works().max_by_key(|work| work.points) else { return Default::default() };
        let language = best.code.as_ref().map(|code| code.language.clone());
        [format_number(best.stages_passed), language.unwrap_or_default()]
    }
}

fn format_number(number: Option<u32>) -> String {
    number.map(|number| number.to_string()).unwrap_or_default()
}

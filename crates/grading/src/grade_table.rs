//! The grades as a table of texts, and the statistics as sentences.

use super::lesson_grades::{ClassGrades, GradedFile};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_lessons::edits::ItemChange;
use wavetank_lessons::grade::{QuizQuestionStatistics, StudentGrade, TaskGradingOutcome};

/// How many columns come before those of single questions and tasks.
pub const SUMMARY_COLUMNS: usize = 6;

impl ClassGrades {
    /// Returns the points earned, and the maximum.
    #[must_use]
    pub fn points(&self, grade: &StudentGrade) -> (u32, u32) {
        self.assignment.sum_points(grade)
    }

    /// The most points that can be earned.
    #[must_use]
    pub fn most_points(&self) -> u32 {
        self.points(&self.assignment.grade(&Default::default())).1
    }

    /// How many tasks a grade has solved.
    #[must_use]
    pub fn reached(grade: &StudentGrade) -> usize {
        grade.tasks.iter().filter(|outcome| **outcome == TaskGradingOutcome::Reached).count()
    }

    /// Formats an answer to the question of a step.
    #[must_use]
    pub fn answer_text(&self, step: usize, answer: usize) -> String {
        self.assignment.lesson().steps[step].answer_kind().text(answer)
    }

    /// The heads of the columns, and then a line for each file. A file that was not graded has empty cells.
    #[must_use]
    pub fn table(&self) -> Vec<Vec<String>> {
        let head = self.head();
        let columns = head.len();
        let line = |row: &GradedFile| {
            let mut line = self.line(row);
            line.resize(columns, String::new());
            line
        };
        [head].into_iter().chain(self.rows.iter().map(line)).collect()
    }

    fn head(&self) -> Vec<String> {
        let (assignment, questions) = (&self.assignment, &self.assignment.questions);
        let blank = assignment.grade(&Default::default());
        let column = |column: &str, step: usize, most: String| {
            say!("grade-column", column, step = step + 1, most).into()
        };
        let sums = [self.most_points() as usize, questions.len(), blank.tasks.len()];
        let summary = [
            ("file", 0),
            ("student", 0),
            ("points", sums[0]),
            ("right", sums[1]),
            ("reached", sums[2]),
            ("notes", 0),
        ];
        let mut head: Vec<String> =
            summary.iter().map(|(name, most)| column(name, 0, most.to_string())).collect();
        let items = questions
            .iter()
            .map(|(step, _)| ("question", *step))
            .chain(assignment.tasks().map(|step| ("task", step)));
        for ((name, step), (worth, _)) in items.zip(assignment.points(&blank)) {
            head.push(column(name, step, worth.to_string()));
        }
        for (step, _) in questions {
            let accepted = assignment.accepted(*step).iter().map(|answer| self.answer_text(*step, *answer));
            head.push(column("answer", *step, accepted.collect::<Vec<_>>().join(" / ")));
        }
        head
    }

    fn line(&self, row: &GradedFile) -> Vec<String> {
        let mut line = vec![row.file.clone(), row.student.clone()];
        if row.grade.is_none() {
            line.resize(SUMMARY_COLUMNS - 1, String::new());
            line.push(say!("grade-not-graded", why = row.notes.join("; ")).into());
            return line;
        }
        line.push(self.total(row).map(|points| points.to_string()).unwrap_or_default());
        let Some(grade) = row.itemised() else {
            line.resize(SUMMARY_COLUMNS - 1, String::new());
            line.push(row.list_notes().join("; "));
            return line;
        };
        line.extend([self.assignment.right(grade), ClassGrades::reached(grade)].map(|sum| sum.to_string()));
        line.push(row.list_notes().join("; "));
        let questions = self.assignment.questions.iter().map(|(step, _)| (*step, false));
        let items = questions.chain(self.assignment.tasks().map(|step| (step, true)));
        for ((step, is_task), (worth, is_earned)) in items.zip(self.assignment.points(grade)) {
            line.push(match row.change(step, is_task) {
                Some(change) if change.is_uncertain() => String::new(),
                Some(ItemChange::Excused) => worth.to_string(),
                _ => (worth * u32::from(is_earned)).to_string(),
            });
        }
        for ((step, _), answer) in self.assignment.questions.iter().zip(&grade.answers) {
            line.push(answer.map(|answer| self.answer_text(*step, answer)).unwrap_or_default());
        }
        line
    }

    /// How many files were graded, how many were not, and the mean of the points.
    #[must_use]
    pub fn summary(&self) -> LocalizedText {
        let graded = self.rows.iter().filter_map(|row| self.total(row)).count();
        let points: Vec<f64> = self.counted_rows().filter_map(|row| self.total(row)).map(f64::from).collect();
        let counted = points.len();
        let mean = format!("{:.1}", points.iter().sum::<f64>() / counted.max(1) as f64);
        say!("grade-summary", graded, counted, files = self.rows.len(), mean, system = self.system_files)
    }

    /// A sentence for each question that was answered.
    #[must_use]
    pub fn statistics(&self) -> Vec<String> {
        let sentence = |item: QuizQuestionStatistics| {
            let QuizQuestionStatistics { step, answered, right, .. } = item;
            let is_single = self.assignment.lesson().steps[step - 1].answer_kind() == &Default::default();
            let favourite = item.favourite.map(|(answer, times)| {
                let answer = self.answer_text(step - 1, answer - usize::from(is_single));
                say!("grade-favourite", answer, times)
            });
            let tells =
                item.tells.map(|tells| say!("grade-correlation", correlation = format!("{tells:.2}")));
            let parts = [Some(say!("grade-item", step, right, answered)), favourite, tells];
            parts.into_iter().flatten().map(String::from).collect::<Vec<_>>().join("; ")
        };
        self.question_statistics().into_iter().filter(|item| item.answered > 0).map(sentence).collect()
    }
}

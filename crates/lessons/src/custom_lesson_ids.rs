//! Identifies custom lessons, which come from a file, a link or the recorder. A lesson's name is a digest of
//! its text, so authors need not choose one, and an edit makes a new lesson.

use crate::Lesson;
use wavetank_sim::Digest;

/// The prefix of a custom lesson's name.
pub const OWN: &str = "own:";

/// The name of a lesson by its text. The ends of lines, which differ between systems, do not count.
#[must_use]
pub fn name_of(text: &str) -> String {
    let mut digest = Digest::default();
    for line in text.trim().lines() {
        digest.bytes(line.trim_end().as_bytes());
        digest.bytes(b"\n");
    }
    format!("{OWN}{digest}")
}

/// Returns an id that survives edits to the prose: the version and a digest of the title. The version alone
/// is ambiguous, since two quizzes may have their right answers in the same positions.
#[must_use]
pub fn version_of(lesson: &Lesson) -> String {
    format!("{}{}", lesson.version, title_suffix(&lesson.title))
}

/// Returns the end of [`version_of`] a lesson with this title.
#[must_use]
pub fn title_suffix(title: &str) -> String {
    let mut digest = Digest::default();
    digest.bytes(title.as_bytes());
    format!("-{:.8}", digest.to_string())
}

/// Whether a file is a lesson, by its name and its beginning.
#[must_use]
pub fn is_lesson(file: &str, head: &str) -> bool {
    let is_markdown = [".md", ".markdown"].iter().any(|end| file.to_lowercase().ends_with(end));
    let mut lines = head.lines().map(str::trim).filter(|line| !line.is_empty());
    let has_title = lines.next().is_some_and(|line| line.starts_with('#'));
    is_markdown || has_title && lines.take(8).any(|line| line.to_lowercase().starts_with("minutes"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lesson_keeps_its_name_on_another_system_and_gets_a_new_one_with_a_new_text() {
        let name = name_of("# A\nminutes: 1\n\nText.\n");
        assert_eq!(name, name_of("# A\r\nminutes: 1\r\n\r\nText.\r\n"));
        assert_ne!(name, name_of("# A\nminutes: 2\n\nText.\n"));
        assert!(name.starts_with(OWN));
    }

    #[test]
    fn lessons_are_distinguished_from_logs_and_runs() {
        assert!(is_lesson("Votes.MD", "anything"));
        assert!(is_lesson("votes.txt", "# Votes\nminutes: 5\n"));
        assert!(!is_lesson("etcd.log", "# a comment\nraft: became follower\n"));
        assert!(!is_lesson("run.json", "{\"format\":1}"));
    }
}

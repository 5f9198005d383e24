//! Normalises the path of a lesson, so that a teacher's file can be compared with the address that students
//! opened.

/// The folder of a published site that has the teacher's files.
pub(super) const COURSE: &str = "course";

/// A lesson's path in Unicode form NFC, without its language suffix and file extension.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct NormalisedLessonPath {
    pub(super) folders: Vec<String>,
    pub(super) stem: String,
}

impl NormalisedLessonPath {
    pub(super) fn of(path: &str) -> NormalisedLessonPath {
        let mut folders: Vec<String> =
            to_nfc(path).split(['/', '\\']).filter(|it| *it != ".").map(String::from).collect();
        let name = folders.pop().unwrap_or_default();
        let name =
            [".md", ".markdown", ".txt"].iter().find_map(|ending| name.strip_suffix(ending)).unwrap_or(&name);
        let stem =
            [".en", ".zh"].iter().find_map(|language| name.strip_suffix(language)).unwrap_or(name).into();
        NormalisedLessonPath { folders, stem }
    }

    /// Returns the folders without the leading `course` that publishing adds.
    pub(super) fn folders_in_course(&self) -> &[String] {
        &self.folders[usize::from(self.folders.first().is_some_and(|first| first == COURSE))..]
    }
}

/// The text in Unicode's form NFC. macOS often has file names in the other form.
#[cfg(not(target_arch = "wasm32"))]
pub(super) fn to_nfc(text: &str) -> String {
    unicode_normalization::UnicodeNormalization::nfc(text).collect()
}

/// The text in Unicode's form NFC, using JavaScript's built-in tables.
#[cfg(target_arch = "wasm32")]
pub(super) fn to_nfc(text: &str) -> String {
    js_sys::JsString::from(text).normalize("NFC").into()
}

//! The programming languages for which Wavetank provides starter code and a support library.

/// A programming language that the page can run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ProgrammingLanguage {
    /// The identifier in files, URLs and the browser's storage.
    pub name: &'static str,
    /// The name that is shown to users.
    pub title: &'static str,
    /// The name of a server's file.
    pub file: &'static str,
}

/// The supported languages, the default first.
pub const LANGUAGES: [ProgrammingLanguage; 2] = [
    ProgrammingLanguage { name: "python", title: "Python", file: "server.py" },
    ProgrammingLanguage { name: "javascript", title: "JavaScript", file: "server.mjs" },
];

impl ProgrammingLanguage {
    /// Looks a language up by its identifier, such as `python`.
    pub fn named(name: &str) -> Option<ProgrammingLanguage> {
        LANGUAGES.into_iter().find(|language| language.name == name)
    }

    /// Returns the language of a file, judging by its extension.
    pub fn of_file(path: &str) -> Option<ProgrammingLanguage> {
        match path.to_lowercase().trim_end_matches(".txt").rsplit('.').next()? {
            "py" => Some(LANGUAGES[0]),
            "mjs" | "js" => Some(LANGUAGES[1]),
            _ => None,
        }
    }
}

//! Extracts the source code of students' Raft servers from their files. Nothing here runs it.

use super::mark_sheet::SubmittedCode;
use wavetank_base::i18n::{LocalizedText, say};
pub use wavetank_guest::{LANGUAGES, ProgrammingLanguage};
use wavetank_lessons::stored_progress::StoredProgress;

/// The longest code of a server, in bytes.
pub const CODE_MAX: usize = 200_000;

/// Normalises line endings to `\n`. Fails if the code is longer than [`CODE_MAX`].
pub fn normalise_code(code: &str) -> Result<String, LocalizedText> {
    match code.len() {
        0..=CODE_MAX => Ok(code.replace("\r\n", "\n").replace('\r', "\n")),
        _ => Err(say!("write-too-long", most = CODE_MAX)),
    }
}

/// Finds the servers in a file of code or of progress. It is a [`ServerFinder`](crate::ServerFinder).
#[must_use]
pub fn find(path: &str, text: &str) -> Vec<Result<SubmittedCode, LocalizedText>> {
    if let Some(language) = ProgrammingLanguage::of_file(path) {
        // A student may hand in the kit beside the server, and platforms rename files.
        return vec![if is_kit(text) { Err(say!("grade-only-kit")) } else { read_server(language, text) }];
    }
    let Ok(saved) = StoredProgress::parse(text) else { return Vec::new() };
    LANGUAGES
        .into_iter()
        .filter_map(|language| Some(read_server(language, saved.server(language.name)?)))
        .collect()
}

fn read_server(language: ProgrammingLanguage, code: &str) -> Result<SubmittedCode, LocalizedText> {
    Ok(SubmittedCode { language: language.name.into(), source: normalise_code(code)? })
}

/// Whether the code is Wavetank's own support library, of any release, with no server pasted into it.
fn is_kit(code: &str) -> bool {
    code.trim_start_matches(['"', '/', ' ']).starts_with("Wavetank's kit for a Raft server in ")
        && !code
            .lines()
            .map(str::trim_start)
            .any(|line| line.starts_with("run(") || line.starts_with("class Server"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use wavetank_guest::{JAVASCRIPT, PYTHON};

    #[test]
    fn servers_are_found_in_progress_in_files_of_code_and_below_the_kit() {
        let found = |path: &str, text: &str| {
            let describe = |server: Result<SubmittedCode, LocalizedText>| match server {
                Ok(code) => format!("{} {}", code.language, code.source.lines().last().unwrap().trim()),
                Err(why) => why.to_string(),
            };
            find(path, text).into_iter().map(describe).collect::<Vec<_>>().join(", ")
        };
        let mut saved = StoredProgress::default();
        assert_eq!(found("a.json", &saved.to_file()), "");
        saved.set_server("python", "x = 1\r");
        saved.set_server("javascript", "let x;\n");
        assert_eq!(found("a.json", &saved.to_file()), "python x = 1, javascript let x;");
        assert_eq!(found("b/Server.PY", "y = 2\r\n"), "python y = 2");
        assert!(found("c.js", &" ".repeat(CODE_MAX + 1)).contains("limit of 200,000 bytes"));

        for [(name, server), (_, kit)] in [PYTHON, JAVASCRIPT] {
            assert!(found(name, kit).contains("kit"), "{name}");
            assert!(found(name, &format!("{kit}{server}")).contains("run(Server)"), "{name}");
        }
    }
}

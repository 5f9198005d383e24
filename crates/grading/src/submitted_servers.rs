//! Extracts the source code of students' Raft servers from their files. Nothing here runs it.

use super::submission_walker::{SubmissionWalker, UnpackTotals};
use super::submitted_file::SubmissionPath;
use crate::i18n::{LocalizedText, say};
use crate::import;
use crate::learn::progress::RECORD_MAX;
use crate::learn::stored_progress::StoredProgress;
use serde::{Deserialize, Serialize};
#[doc(hidden)]
pub use wavetank_guest::{LANGUAGES, ProgrammingLanguage};

/// The longest code of a server, in bytes.
pub const CODE_MAX: usize = 200_000;

/// One server that a student has handed in, or a file that has none.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ServerSubmission {
    /// The file's path.
    pub file: String,
    /// The name or ID that the student has typed, or empty.
    pub student: String,
    /// The server, or the reason why the file has none.
    pub server: Result<SubmittedCode, String>,
}

/// The source code of a student's server, with its language.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SubmittedCode {
    /// The language of `code`.
    #[serde(with = "language_by_name")]
    pub language: ProgrammingLanguage,
    /// The source, with `\n` as its line ending.
    pub code: String,
}

mod language_by_name {
    use super::ProgrammingLanguage;
    use serde::{Deserialize, Deserializer, Serializer, de::Error};

    pub fn serialize<S: Serializer>(
        language: &ProgrammingLanguage,
        serializer: S,
    ) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(language.name)
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<ProgrammingLanguage, D::Error> {
        ProgrammingLanguage::named(&String::deserialize(deserializer)?)
            .ok_or_else(|| D::Error::custom("unknown language"))
    }
}

/// Normalises line endings to `\n`. Fails if the code is longer than [`CODE_MAX`].
pub fn normalise_code(code: &str) -> Result<String, LocalizedText> {
    match code.len() {
        0..=CODE_MAX => Ok(code.replace("\r\n", "\n").replace('\r', "\n")),
        _ => Err(say!("write-too-long", most = CODE_MAX)),
    }
}

/// The student's name, and the servers in a file of code or of progress.
fn extract_student_servers(
    path: &str,
    bytes: &[u8],
) -> Result<(String, Vec<(ProgrammingLanguage, String)>), LocalizedText> {
    let text = import::text(bytes, RECORD_MAX)?;
    if let Some(language) = ProgrammingLanguage::of_file(path) {
        return Ok((String::new(), vec![(language, normalise_code(&text)?)]));
    }
    let saved = StoredProgress::parse(&text)?;
    let server = |language: ProgrammingLanguage| {
        Some(normalise_code(saved.server(language.name)?).map(|code| (language, code)))
    };
    Ok((saved.student(), LANGUAGES.into_iter().filter_map(server).collect::<Result<_, _>>()?))
}

/// Whether the code is Wavetank's own support library, of any release, with no server pasted into it.
fn is_kit(code: &str) -> bool {
    code.trim_start_matches(['"', '/', ' ']).starts_with("Wavetank's kit for a Raft server in ")
        && !code.lines().any(|line| line.starts_with("run("))
}

/// Extracts the servers from the files of these names and sizes. `bytes` reads a file by its index.
pub fn find(
    files: &[(String, u64)],
    bytes: &dyn Fn(usize) -> Result<Vec<u8>, LocalizedText>,
) -> Result<Vec<ServerSubmission>, LocalizedText> {
    let mut rows = Vec::new();
    let mut take = |path: &SubmissionPath, bytes: Result<Vec<u8>, LocalizedText>| {
        let path = path.name.as_str();
        let mut add = |student: &str, server| {
            rows.push(ServerSubmission { file: path.into(), student: student.into(), server });
        };
        match bytes.and_then(|bytes| extract_student_servers(path, &bytes)) {
            // A student may hand in the kit beside the server, and platforms rename files.
            Ok((_, servers)) if ProgrammingLanguage::of_file(path).is_some() && is_kit(&servers[0].1) => {}
            Ok((student, servers)) if servers.is_empty() => {
                add(&student, Err(say!("grade-no-server").into()))
            }
            Ok((student, servers)) => servers
                .into_iter()
                .for_each(|(language, code)| add(&student, Ok(SubmittedCode { language, code }))),
            Err(why) => add("", Err(why.into())),
        }
    };
    let mut walk = SubmissionWalker { totals: &mut UnpackTotals::default(), take: &mut take };
    for (at, (path, size)) in files.iter().enumerate() {
        walk.visit_file(&SubmissionPath::default().join(path), *size, &|| bytes(at))?;
    }
    Ok(rows)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn servers_are_found_in_progress_and_in_files_of_code() {
        let mut saved = StoredProgress::default();
        saved.set_student("a1");
        saved.set_server("python", "x = 1\n");
        saved.set_server("javascript", "let x;\n");
        let utf16 =
            [0xfeff].into_iter().chain("y = 2\r\n".encode_utf16()).flat_map(u16::to_le_bytes).collect();
        let files: [(&str, Vec<u8>); 6] = [
            ("a.json", saved.to_file().into()),
            ("b/Server.PY", utf16),
            ("b/studentb_101_9002_wavetank-1.py", wavetank_guest::PYTHON[1].1.into()),
            ("b/kit.mjs", wavetank_guest::JAVASCRIPT[1].1.into()),
            ("c.json", StoredProgress::default().to_file().into()),
            ("d.js", vec![b' '; CODE_MAX + 1]),
        ];
        let sizes: Vec<_> =
            files.iter().map(|(path, bytes)| (path.to_string(), bytes.len() as u64)).collect();
        let rows = find(&sizes, &|at| Ok(files[at].1.clone())).unwrap();
        let sent: Vec<ServerSubmission> =
            serde_json::from_str(&serde_json::to_string(&rows).unwrap()).unwrap();
        let lines = sent.iter().map(|ServerSubmission { file, student, server }| match server {
            Ok(server) => format!("{file}|{student}|{}|{}", server.language.name, server.code),
            Err(why) => format!("{file}|{student}||{why}"),
        });
        assert_eq!(
            lines.collect::<Vec<_>>(),
            [
                "a.json|a1|python|x = 1\n",
                "a.json|a1|javascript|let x;\n",
                "b/Server.PY||python|y = 2\n",
                "c.json|||it holds no server",
                "d.js|||The code has more than 200,000 bytes, which is the limit.",
            ]
        );
    }
}

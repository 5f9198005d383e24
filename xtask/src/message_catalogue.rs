//! Reads the messages in `static/words`.

use crate::repo_files;
use crate::subprocess::TaskResult;

/// The language that all others are translations of.
pub const ENGLISH: &str = "en";
const FOLDER: &str = "static/words";

/// Returns the codes of all languages that have a catalogue.
pub fn languages() -> TaskResult<Vec<String>> {
    let folders = repo_files::read_visible(&repo_files::root().join(FOLDER))
        .map_err(|error| format!("{FOLDER} cannot be read: {error}."))?;
    let mut codes: Vec<String> =
        folders.iter().filter_map(|folder| folder.file_name().into_string().ok()).collect();
    codes.sort();
    Ok(codes)
}

/// Returns the source text of each message of a language, without comments.
pub fn read_language(code: &str) -> TaskResult<Vec<String>> {
    let folder = repo_files::root().join(FOLDER).join(code);
    if !folder.is_dir() {
        return Err(format!(
            "there is no folder {FOLDER}/{code}; docs/languages.md says how a language is added."
        ));
    }
    let files = repo_files::files_in(&folder, ".ftl").into_iter().map(repo_files::read);
    Ok(split_messages(&files.collect::<TaskResult<Vec<String>>>()?.join("\n")))
}

/// Splits a Fluent file into its messages and terms, each of which begins in the first column.
pub fn split_messages(file: &str) -> Vec<String> {
    let mut found: Vec<String> = Vec::new();
    for line in file.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        if line.starts_with(|first: char| first.is_ascii_alphabetic() || first == '-') {
            found.push(String::new());
        }
        if let Some(message) = found.last_mut() {
            message.push_str(line.trim_end());
            message.push('\n');
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    const FILE: &str = "# Remark\n\nrole-name = { $role ->\n    [leader] leader\n   *[other] follower\n}\n## Group\nvote = Vote\nnever = No\n";

    #[test]
    fn messages_keep_their_variants_and_lose_remarks() {
        let role = "role-name = { $role ->\n    [leader] leader\n   *[other] follower\n}\n";
        assert_eq!(split_messages(FILE), [role, "vote = Vote\n", "never = No\n"]);
    }
}

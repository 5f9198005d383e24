//! The words of the published page (`crates/base/src/i18n`), in one file for each part of its module.

use crate::project;
use crate::run::Outcome;

/// The language that all others are translations of.
pub const ENGLISH: &str = "en";
const FOLDER: &str = "static/words";

/// All languages, by their codes.
pub fn languages() -> Outcome<Vec<String>> {
    let folders = std::fs::read_dir(project::root().join(FOLDER))
        .map_err(|error| format!("{FOLDER} cannot be read: {error}."))?;
    let mut codes: Vec<String> =
        folders.filter_map(|folder| folder.ok()?.file_name().into_string().ok()).collect();
    codes.sort();
    Ok(codes)
}

/// The messages of a language, one a piece, without remarks.
pub fn language(code: &str) -> Outcome<Vec<String>> {
    let folder = project::root().join(FOLDER).join(code);
    if !folder.is_dir() {
        return Err(format!(
            "there is no folder {FOLDER}/{code}; docs/languages.md says how a language is added."
        ));
    }
    let files = project::files_in(&folder, ".ftl").into_iter().map(project::read);
    Ok(messages(&files.collect::<Outcome<Vec<String>>>()?.join("\n")))
}

/// The messages of a file: each begins at the beginning of a line.
pub fn messages(file: &str) -> Vec<String> {
    let mut found: Vec<String> = Vec::new();
    for line in file.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        if line.starts_with(|first: char| first.is_ascii_alphabetic()) {
            found.push(String::new());
        }
        if let Some(message) = found.last_mut() {
            message.push_str(line.trim_end());
            message.push('\n');
        }
    }
    found
}

/// Takes out the messages whose names stand in a module's memory, as a file. A name that is there by chance costs a few bytes
/// and nothing else.
pub fn take_named(messages: &mut Vec<String>, memory: &[u8]) -> String {
    // Text without anything that can't be part of a name, so that looking through it is quick.
    let is_of_name = |byte: &u8| byte.is_ascii_alphanumeric() || *byte == b'-';
    let runs = memory.split(|byte| !is_of_name(byte)).filter(|run| run.len() > 2);
    let text: String = runs.flat_map(|run| [std::str::from_utf8(run).unwrap_or_default(), " "]).collect();
    let name = |message: &str| message.split([' ', '=']).next().unwrap_or_default().to_string();
    messages.extract_if(.., |message| text.contains(&name(message))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const FILE: &str = "# Remark\n\nrole-name = { $role ->\n    [leader] leader\n   *[other] follower\n}\n## Group\nvote = Vote\nnever = No\n";

    #[test]
    fn a_part_gets_the_messages_that_it_can_name_and_no_earlier_part_has() {
        let mut left = messages(FILE);
        assert_eq!(take_named(&mut left, b"\0\x01vote\0"), "vote = Vote\n");
        assert_eq!(
            take_named(&mut left, b"\0\x01vote\0xrole-namey\xff"),
            "role-name = { $role ->\n    [leader] leader\n   *[other] follower\n}\n"
        );
        assert_eq!(left, ["never = No\n"]);
    }
}

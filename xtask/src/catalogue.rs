//! The words of the published page (`crates/base/src/i18n`), in two files: what its first half can say, and the rest.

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

/// The messages that a module can name, since their names stand in its data, and the others. A name that is there by chance costs
/// a few bytes and nothing else.
pub fn split(messages: &[String], module: &[u8]) -> (String, String) {
    // Text without anything that can't be part of a name, so that looking through it is quick.
    let is_of_name = |byte: &u8| byte.is_ascii_alphanumeric() || *byte == b'-';
    let runs = module.split(|byte| !is_of_name(byte)).filter(|run| run.len() > 2);
    let text: String = runs.flat_map(|run| [std::str::from_utf8(run).unwrap_or_default(), " "]).collect();
    let name = |message: &str| message.split([' ', '=']).next().unwrap_or_default().to_string();
    let (first, late): (Vec<&String>, Vec<&String>) =
        messages.iter().partition(|message| text.contains(&name(message)));
    let file = |messages: Vec<&String>| messages.into_iter().map(String::as_str).collect();
    (file(first), file(late))
}

#[cfg(test)]
mod tests {
    use super::*;

    const FILE: &str = "# Remark\n\nrole-name = { $role ->\n    [leader] leader\n   *[other] follower\n}\n## Group\nvote = Vote\nnever = No\n";

    #[test]
    fn the_first_file_has_what_the_first_half_can_say() {
        let all = messages(FILE);
        assert_eq!(all.len(), 3);
        let (first, late) = split(&all, b"\0asm\x01vote\0xrole-namey\xff");
        assert_eq!(
            first,
            "role-name = { $role ->\n    [leader] leader\n   *[other] follower\n}\nvote = Vote\n"
        );
        assert_eq!(late, "never = No\n");
    }
}

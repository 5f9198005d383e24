//! The English messages that a program starts with. `build.rs` chooses among the three sources.

/// Users of the library and of the command line need no files.
#[cfg(english = "built_in")]
pub(super) fn load() -> String {
    super::english_catalogue::ENGLISH.join("\n")
}

/// This repository's debug builds read the files, so that a reworded message needs no compiling.
#[cfg(english = "files")]
pub(super) fn load() -> String {
    let folder = env!("WAVETANK_ENGLISH");
    read_folder(folder).unwrap_or_else(|error| {
        eprintln!(
            "A debug build reads its messages from {folder}: {error}. A release build has them built in."
        );
        String::new()
    })
}

/// The page, its workers and the npm package supply the messages themselves.
#[cfg(english = "none")]
pub(super) fn load() -> String {
    String::new()
}

#[cfg(any(test, english = "files"))]
fn read_folder(folder: &str) -> std::io::Result<String> {
    let mut paths = std::collections::BTreeSet::new();
    for entry in std::fs::read_dir(folder)? {
        paths.insert(entry?.path());
    }
    paths.retain(|path| path.extension().is_some_and(|extension| extension == "ftl"));

    let texts: std::io::Result<Vec<String>> = paths.iter().map(std::fs::read_to_string).collect();
    Ok(texts?.join("\n"))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The other tests read the folder, and would not notice.
    #[test]
    fn every_english_file_is_built_in() {
        let files = read_folder(concat!(env!("CARGO_MANIFEST_DIR"), "/../../static/words/en")).unwrap();
        let built_in = crate::i18n::english_catalogue::ENGLISH.join("\n");
        assert!(built_in == files, "english_catalogue.rs has to list all files of static/words/en, in order");
    }
}

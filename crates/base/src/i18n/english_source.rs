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
    // On some disks, macOS keeps the attributes of `a.ftl` in `._a.ftl`.
    paths.retain(|path| path.file_name().is_some_and(|name| !name.as_encoded_bytes().starts_with(b".")));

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

    #[test]
    fn hidden_files_are_not_read() {
        let folder = std::env::temp_dir().join(format!("wavetank-words-{}", std::process::id()));
        std::fs::create_dir_all(&folder).unwrap();
        std::fs::write(folder.join("a.ftl"), "vote = Vote").unwrap();
        std::fs::write(folder.join("._a.ftl"), b"\xff").unwrap();

        let text = read_folder(folder.to_str().unwrap());
        std::fs::remove_dir_all(folder).unwrap();
        assert_eq!(text.unwrap(), "vote = Vote");
    }
}

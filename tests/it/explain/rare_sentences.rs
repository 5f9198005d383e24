//! Triggers, with real inputs, the messages that no other test produces. `static/README.md` says how to find
//! them.

mod files;
mod lessons;
mod runs;

use std::fmt::Display;

fn lines(sentences: impl IntoIterator<Item = impl Display>) -> String {
    sentences.into_iter().map(|sentence| sentence.to_string()).collect::<Vec<_>>().join("\n")
}

fn error<T>(result: Result<T, impl Display>) -> String {
    result.map_or_else(|why| why.to_string(), |_| "(accepted)".into())
}

/// Each text contains its fragment. All mismatches are reported at once.
#[track_caller]
fn check<'a>(cases: impl IntoIterator<Item = (String, &'a str)>) {
    let mut wrong = Vec::new();
    for (text, fragment) in cases {
        let text = text.replace(['\u{a0}', '\u{202f}'], " ");
        match text.lines().find(|line| line.contains(fragment)) {
            // With `--nocapture`, the whole sentences can be proofread.
            Some(line) => println!("{line}"),
            None => wrong.push(format!("“{fragment}” is not in:\n{text}\n")),
        }
    }
    assert!(wrong.is_empty(), "{}", lines(wrong));
}

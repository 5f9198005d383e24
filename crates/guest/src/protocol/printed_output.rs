//! Limits what a server under test prints, and marks where it is cut.

use crate::verdict_text::say;
use serde_json::Value;
use wavetank_base::i18n::LocalizedText;

/// How many characters are kept of what a step prints, and of an error. The kits stop collecting a little
/// later (`kits/python/output.py`, `kits/wavetank.mjs`), so change them together with this.
pub const PRINTED_MAX: usize = 2000;

/// Reads a text field of an answer, which may be missing. A text that is too long is cut, and says so.
pub fn read_output(field: &Value) -> String {
    cut(field.as_str().unwrap_or_default())
}

/// Returns an answer's `printed`, followed by the standard error of its step. A line in both counts once,
/// since the JavaScript kit writes to both.
pub fn read_prints(answer: &Value, stderr: &str) -> String {
    let printed = answer["printed"].as_str().unwrap_or_default();
    let mut text = printed.to_owned();
    for line in stderr.lines().filter(|line| printed.lines().all(|known| known != *line)) {
        if !text.is_empty() && !text.ends_with('\n') {
            text.push('\n');
        }
        text.extend([line, "\n"]);
    }
    cut(&text)
}

/// Also drops the carriage returns of Windows, which a report would show as escapes.
fn cut(text: &str) -> String {
    let kept = match text.char_indices().nth(PRINTED_MAX) {
        Some((end, _)) => with_mark(&text[..end], &say!("verdict-output-cut", limit = PRINTED_MAX)),
        None => text.into(),
    };
    kept.replace("\r\n", "\n")
}

/// Appends a line that says why the output ends here.
pub fn with_mark(printed: &str, mark: &LocalizedText) -> String {
    format!("{}\n{mark}\n", printed.trim_end_matches('\n'))
}

#[cfg(test)]
mod tests {
    #[test]
    fn standard_error_follows_printed_without_repeating_it() {
        let answer = serde_json::json!({"printed": "both\nterm 1"});
        assert_eq!(super::read_prints(&answer, "both\n1\n1"), "both\nterm 1\n1\n1\n");
    }
}

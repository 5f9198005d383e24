//! The connection to a guest, which is the program under test: sends it an input, and classifies its failures
//! to answer.

use super::process::{GuestLineTransport, LINE_MAX, describe_long_line};
use super::program_pool::PooledConnection;
use crate::protocol::codec::excerpt;
use crate::protocol::printed_output::PRINTED_MAX;
use crate::protocol::server_step_record::GuestHandshake;
use crate::stages_and_checks::JudgeCheck;
use crate::verdict_text::say;
use serde_json::Value;
use std::time::{Duration, Instant};
use wavetank_base::i18n::LocalizedText;

/// A running program under test that has completed its handshake.
pub struct GuestConnection {
    pub program: Box<dyn GuestLineTransport>,
    pub hello: GuestHandshake,
    /// The wall-clock time limit for one answer.
    pub limit: Duration,
    /// Whether the program must not be used again, because it has exited, broken the protocol or is too slow.
    pub is_broken: bool,
    /// What the program wrote to its standard error for its latest answer.
    pub stderr: String,
}

impl PooledConnection for GuestConnection {
    fn is_broken(&self) -> bool {
        self.is_broken
    }
}

impl GuestConnection {
    pub fn ask(&mut self, line: &str) -> Result<Value, (JudgeCheck, String)> {
        // `Instant` is unavailable in a browser, where the sandbox ends an endless loop from outside.
        let begun = cfg!(not(target_arch = "wasm32")).then(Instant::now);
        self.is_broken = true;
        let text = self.program.ask(line);
        self.stderr = self.program.take_stderr();
        let text = text
            // A process stops reading at this length, but the page's sandbox has no pipe.
            .and_then(|text| {
                if (text.len() as u64) < LINE_MAX { Ok(text) } else { Err(describe_long_line(LINE_MAX)) }
            })
            .map_err(|what| (JudgeCheck::HandlerFails, say!("verdict-program", what).into()))?;
        let answer = serde_json::from_str(&text).ok().filter(Value::is_object);
        let answer: Value = answer.ok_or_else(|| (JudgeCheck::Protocol, not_json(&text)))?;

        // Our support libraries report an endless loop as an error after a timeout, and each replay would
        // take as long.
        let is_slow =
            answer["error"]["exhausted"] == true || begun.is_some_and(|it| it.elapsed() >= self.limit / 2);
        self.is_broken = if answer["error"].is_null() { answer["state"].is_null() } else { is_slow };
        Ok(answer)
    }
}

/// Returns the text in the `error` field of an answer, with its full stop, and a sentence that says where it happened.
pub fn describe_error(error: &Value, handler: &str, input: String) -> (String, LocalizedText) {
    let text = error["text"].as_str().map_or_else(|| error.to_string(), |text| text.replace("\r\n", "\n"));
    let mut text: String = text.trim_end().chars().take(PRINTED_MAX).collect();
    text.extend((!text.ends_with(['.', '?', '!'])).then_some('.'));
    let place = error["file"].as_str().zip(error["line"].as_u64());
    let place = place.map(|(file, line)| format!("{}:{line}", excerpt(file))).unwrap_or_default();
    (text, say!("verdict-failed", has_place = !place.is_empty(), place, handler, input))
}

fn not_json(line: &str) -> String {
    match serde_json::from_str::<Value>(line) {
        Err(why) if line.starts_with('{') => {
            say!("verdict-not-json", answer = excerpt(line), why = why.to_string()).into()
        }
        _ => say!("verdict-stray-output", line = excerpt(line)).into(),
    }
}

//! The pages of the manual that `wavetank help TOPIC` prints.

use super::markdown_to_text;
use crate::exit::CliError;
use crate::terminal::{is_dumb, print_report};
use std::io::{self, IsTerminal, Write};
use std::process::{Command, Stdio};

/// The name and the Markdown of each page.
const TOPICS: [(&str, &str); 14] = [
    ("command-line", include_str!("../../../../docs/command-line.md")),
    ("commands", include_str!("../../../../docs/commands.md")),
    ("goals", include_str!("../../../../docs/goals.md")),
    ("states", include_str!("../../../../docs/states.md")),
    ("lessons", include_str!("../../../../docs/lessons.md")),
    ("teaching", include_str!("../../../../docs/teaching.md")),
    ("formats", include_str!("../../../../docs/formats.md")),
    ("foreign-files", include_str!("../../../../docs/foreign-files.md")),
    ("systems", include_str!("../../../../docs/systems.md")),
    ("campaigns", include_str!("../../../../docs/campaigns.md")),
    ("experiments", include_str!("../../../../docs/experiments.md")),
    ("write-your-own", include_str!("../../../../docs/write-your-own.md")),
    ("go-lab", include_str!("../../../../docs/go-lab.md")),
    ("protocol", include_str!("../../../../docs/protocol.md")),
];

pub fn list_topics() -> String {
    TOPICS.map(|(name, _)| name).join(", ")
}

/// Makes messages cite `wavetank help TOPIC`, since an installed program has no folder `docs`.
pub fn cite_as_commands() {
    wavetank::i18n::add(
        &TOPICS.map(|(name, _)| format!("-manual-{name} = `wavetank help {name}`\n")).concat(),
    );
}

/// Returns a page as wrapped plain text. Its name may be in the singular.
pub fn render_topic(name: &str) -> Result<String, CliError> {
    let unknown = || {
        CliError::Message(format!(
            "there is no command or topic ‘{name}’. The topics are {}. `wavetank --help` lists the commands.",
            list_topics()
        ))
    };
    TOPICS
        .iter()
        .find(|(topic, _)| *topic == name || topic.strip_suffix('s') == Some(name))
        .map(|(_, text)| markdown_to_text::render(text))
        .ok_or_else(unknown)
}

/// Prints a text, on a terminal through `$PAGER` or `less`.
pub fn print_paged(text: &str) -> Result<(), CliError> {
    if io::stdout().is_terminal() && !is_dumb() && run_pager(text).is_some() {
        return Ok(());
    }
    print_report(text)
}

/// Returns `None` if no pager could be started.
fn run_pager(text: &str) -> Option<()> {
    let words = shlex::split(&std::env::var("PAGER").unwrap_or_else(|_| "less".into()))?;
    let (program, arguments) = words.split_first()?;
    let mut pager = Command::new(program).args(arguments).stdin(Stdio::piped()).spawn().ok()?;

    // Ctrl-C is meant for the pager, and the reader may quit before the end.
    crate::interrupt::enable_graceful_stop();
    if let Some(mut stdin) = pager.stdin.take() {
        let _ = stdin.write_all(text.as_bytes());
    }
    pager.wait().ok().map(drop)
}

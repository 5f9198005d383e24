//! Plays a file of commands under the program's flags, and words what is wrong with it.

use super::story_text::{EVENTS_MAX, Story, TableFormatter};
use crate::scenario::{self, Scenario};
use wavetank_lessons::{LessonError, TEXT_MAX};
use wavetank_sim::Setup;
use wavetank_sim::options::presets::preset;
use wavetank_timeline::Run;

/// The flags that set up the cluster.
#[derive(Clone, Debug, Default)]
pub struct ClusterFlags {
    /// `--servers`.
    pub servers: Option<u8>,
    /// `--seed`.
    pub seed: Option<u64>,
    /// `--preset`, with a name that the caller has checked.
    pub preset: Option<String>,
}

impl ClusterFlags {
    /// Returns the cluster for a file that describes none.
    #[must_use]
    pub fn setup(&self) -> Setup {
        let mut setup = Setup::new(self.servers.unwrap_or(5), self.seed.unwrap_or(1));
        if let Some(chosen) = self.preset.as_ref().and_then(|name| preset(name, &setup.options)) {
            setup.options = chosen;
        }
        setup
    }
}

/// Why a file can't be played.
pub struct ScriptFailure {
    /// A sentence to follow the file's name.
    pub message: String,
    /// What came of the commands above the line that failed.
    played: Option<Box<Scenario>>,
}

impl ScriptFailure {
    /// Formats the story up to the line that failed, unless no command came before it.
    #[must_use]
    pub fn format_story(&self, format_table: TableFormatter) -> Option<String> {
        let script = self.played.as_deref().filter(|played| !played.starts.is_empty())?;
        let run = Run::replay_keeping(&script.run.recording(), EVENTS_MAX).ok()?;
        Some(Story { run: &run, script: Some(script) }.format(format_table))
    }
}

/// Plays a file.
///
/// # Errors
/// If a line fails, or the file contradicts a flag.
pub fn play_file(text: &str, setup: &Setup, flags: &ClusterFlags) -> Result<Scenario, ScriptFailure> {
    let refuse = |message| Err(ScriptFailure { message, played: None });
    if text.len() > TEXT_MAX {
        return refuse(format!(
            "this is no recording, and a file of commands may have at most {TEXT_MAX} bytes."
        ));
    }

    let played = scenario::play(text, setup).map_err(|LessonError { line, what }| {
        let doubt = match scenario::has_commands(text) {
            true => "",
            false => "this is not a Wavetank run but some other text. As commands, it fails in ",
        };
        let played = scenario::play_before(text, setup, line).ok().map(Box::new);
        ScriptFailure { message: format!("{doubt}line {line}: {what}"), played }
    })?;

    let Setup { servers, seed, .. } = *played.run.world().setup();
    if flags.servers.is_some_and(|asked| asked != servers) {
        return refuse(format!("its state has {servers} servers. Remove --servers."));
    }
    if flags.seed.is_some_and(|asked| asked != seed.0) {
        return refuse(format!("it sets the seed {seed}. Remove --seed."));
    }
    Ok(played)
}

/// Formats a warning, to follow the file's name.
#[must_use]
pub fn format_warning(LessonError { line, what }: &LessonError) -> String {
    format!("line {line}: warning: {what}")
}

/// Formats the verdict on a script that an `expect` has stopped.
#[must_use]
pub fn format_unmet(LessonError { line, what }: &LessonError) -> String {
    format!("The script stopped in line {line}: {what}\n")
}

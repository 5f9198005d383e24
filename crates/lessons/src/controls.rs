//! A step's buttons and sliders.

use super::LessonCommand;
use super::format::LessonFormat;
use std::ops::RangeInclusive;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_console::{Command, ConsoleShell};
use wavetank_raft::ServerId;
use wavetank_sim::Action;
use wavetank_timeline::Run;

/// A button or a slider.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct LessonButtonOrSlider {
    /// The control's label.
    pub label: String,
    /// The slider's range. `None` for a button.
    pub range: Option<RangeInclusive<u32>>,
    /// Whether the simulation starts playing after the commands.
    pub plays: bool,
    /// Its commands, with `{}` for a slider's value.
    commands: Vec<String>,
    /// Whether the lesson has sites, whose links have to follow the commands.
    pub(super) updates_links: bool,
}

impl LessonButtonOrSlider {
    /// Reads what follows `do:` or `slider:`.
    pub(super) fn parse(
        text: &str,
        is_slider: bool,
        format: LessonFormat,
    ) -> Result<LessonButtonOrSlider, LocalizedText> {
        let usage = || {
            let usage = match is_slider {
                true => "slider: Timeout :: option election 150-{150..600}ms",
                false => "do: Crash S1 :: kill S1",
            };
            say!("lesson-move-usage", usage)
        };

        let (label, commands) = text.split_once("::").ok_or_else(usage)?;
        let (commands, range) = match is_slider {
            true => {
                without_range(commands).map(|(commands, range)| (commands, Some(range))).ok_or_else(usage)?
            }
            false => (commands.into(), None),
        };

        let mut commands = format.upgrade_control(&commands);
        let plays = commands.pop_if(|last| last == "play").is_some();
        let control =
            LessonButtonOrSlider { label: label.trim().into(), range, plays, commands, updates_links: false };

        if control.moves(control.first_value())?.iter().any(|one| one.command.is_wait()) {
            return Err(say!("lesson-control-waits"));
        }
        if control.label.is_empty() { Err(usage()) } else { Ok(control) }
    }

    /// Returns the slider's initial value, or 0 for a button.
    #[must_use]
    pub fn first_value(&self) -> u32 {
        self.range.as_ref().map_or(0, |range| *range.start())
    }

    /// Returns the commands, with the slider at `value`.
    pub(super) fn fill_commands(&self, value: u32) -> impl Iterator<Item = String> {
        self.commands.iter().map(move |command| match self.range {
            Some(_) => command.replace("{}", &value.to_string()),
            None => command.clone(),
        })
    }

    fn moves(&self, value: u32) -> Result<Vec<LessonCommand>, LocalizedText> {
        // Errors are reported at the control's line, so the commands need none.
        self.fill_commands(value).map(|command| LessonCommand::parse(0, &command)).collect()
    }

    /// Returns the servers that the control's commands name.
    pub(super) fn servers(&self) -> impl Iterator<Item = ServerId> {
        let words = self.commands.iter().flat_map(|command| command.split(' '));
        words.filter(|word| word.starts_with('S')).filter_map(|word| word.parse().ok())
    }

    /// Returns the commands, with the slider at its initial value.
    pub(super) fn list_commands(&self) -> impl Iterator<Item = Command> + use<> {
        self.moves(self.first_value()).unwrap_or_default().into_iter().map(|one| one.command)
    }

    /// Whether the control sends a request from the client at a server.
    #[must_use]
    pub fn uses_local_client(&self) -> bool {
        self.list_commands().any(|command| matches!(command, Command::Ask(request) if request.from.is_some()))
    }

    /// Whether a command may act on a message in flight.
    pub(super) fn picks_messages(&self) -> bool {
        self.list_commands().any(|command| {
            matches!(
                command,
                Command::Message(..) | Command::Exchange(..) | Command::Round(_) | Command::Saved(_)
            )
        })
    }

    /// Returns the actions that the control would perform, with its slider at `value`.
    ///
    /// # Errors
    /// Why one of its commands would fail.
    pub fn actions(&self, run: &Run, value: u32) -> Result<Vec<Action>, LocalizedText> {
        let mut tried = run.clone();
        let mut shell = ConsoleShell::new();
        shell.set_updates_links(self.updates_links);
        self.moves(value)?.iter().try_for_each(|one| one.perform(&mut tried, &mut shell))?;
        Ok(tried.actions()[run.actions().len()..].iter().map(|done| done.action.clone()).collect())
    }
}

/// The text with `{}` in the place of a range such as `{150..600}`, and that range.
fn without_range(text: &str) -> Option<(String, RangeInclusive<u32>)> {
    let (before, rest) = text.split_once('{')?;
    let (range, after) = rest.split_once('}')?;
    let (least, most) = range.split_once("..")?;
    let range = least.parse().ok()?..=most.parse().ok()?;
    (!range.is_empty()).then(|| (format!("{before}{{}}{after}"), range))
}

//! Page commands: everything that the user can do, as one table ([`all`]). Buttons, shortcuts, `?do=` in
//! URLs, `window.wavetank.do` and the tools of lessons are all derived from it.
//!
//! **To add a command, add a row** to the file of its group.
//!
//! **Every action reaches the run through `dispatch.rs`**, which checks the open lesson's restrictions first
//! (`tests/it/project/architecture.rs`). A control that builds its own action, such as a form, needs no row:
//! it calls [`act`].

mod button;
mod cluster;
mod door;
mod members;
mod messages;
mod offered;
mod page;
mod requests;
mod seas;
mod servers;
mod time;

pub use button::{ActionButton, DoButton, draw_at, draw_named, group};
pub use door::{act, attempt, execute, refusal};
pub use offered::{Offer, offer};
pub use page::FILES_ID;
pub use requests::{ask, is_console_command, next as next_request};
pub use seas::{SEAS, Sea};

use crate::i18n::{Said, all as list, say};
use crate::learn::lesson::TOOLS;
use crate::raft::ServerId;
use crate::sim::{Action, PacketName, World};
use crate::ui::state::page::Page;
use crate::ui::state::tank::{Selected, Tank, Tone};
use crate::ui::words::{clip, sentence};
use offered::is_offered;

/// How many characters of an unknown command an error message quotes.
const QUOTED_COMMAND_MAX: usize = 40;
/// How many characters of an unknown server's name an error message quotes.
const QUOTED_SERVER_MAX: usize = 20;

/// The thing that a command is applied to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum On {
    /// The whole run, or the page.
    All,
    Server(ServerId),
    /// A message in flight.
    Message(PacketName),
    /// One direction of a link: sender, receiver.
    Way(ServerId, ServerId),
}

/// The kind of target that a command needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    All,
    Server,
    Message,
    Way,
}

impl Kind {
    /// The kind's name in `window.wavetank.acts()` and in the catalogue.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Kind::All => "all",
            Kind::Server => "server",
            Kind::Message => "message",
            Kind::Way => "way",
        }
    }
}

/// Where a command's button appears.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// In no group of buttons. The command has a shortcut.
    Nowhere,
    /// The playback controls.
    Play,
    /// The controls for the whole cluster.
    Cluster,
    /// The controls shown while a partition is being built.
    Partition,
    /// The buttons that begin a run.
    Begin,
    /// The top of the page.
    Header,
    /// The bar below the header, while the tools are open.
    Toolbar,
    /// The toolbar's file menu.
    File,
    /// The toolbar's row for fault presets and membership.
    Stage,
    /// The menu of fault presets.
    Seas,
    /// The panel of members.
    Members,
    /// A server's details: the general commands.
    Server,
    /// A server's details: membership changes and leadership transfer.
    Membership,
    /// A server's details: disk, snapshot and clock.
    Faults,
    /// A server's details: sending a message to a peer.
    Sends,
    /// A message's details.
    Message,
    /// One direction of a link.
    Way,
}

/// The state that a command reads and changes.
#[derive(Clone, Copy)]
pub struct Scene<'a> {
    pub tank: &'a Tank,
    pub page: &'a Page,
}

impl Scene<'_> {
    /// Calls `read` with the world at the current moment.
    fn world<T>(&self, read: impl FnOnce(&World) -> T) -> T {
        self.tank.with(|run| read(run.world()))
    }
}

/// A command's label or tooltip.
#[derive(Clone, Copy)]
pub enum Text {
    None,
    Is(fn() -> Said),
    /// Depends on the state and the target.
    Of(fn(&Scene, On) -> Said),
}

impl Text {
    fn resolve(self, context: &Scene, target: On) -> Option<Said> {
        match self {
            Text::None => None,
            Text::Is(text) => Some(text()),
            Text::Of(text) => Some(text(context, target)),
        }
    }
}

/// What a command does when it runs.
#[derive(Clone, Copy)]
pub enum Does {
    /// Applies these actions in order. The command is disabled if the world would refuse the first.
    Actions(fn(&World, On) -> Vec<Action>),
    /// Calls a function, for example to control playback or open a dialog.
    This(fn(&Scene, On)),
}

/// Something that the user can do: one row of the command table.
#[derive(Clone, Copy)]
pub struct Do {
    /// The command's id in `data-do`, `?do=` and `window.wavetank.do`.
    pub name: &'static str,
    pub on: Kind,
    pub place: Place,
    /// Whether the command also appears right beside the selected server or message.
    pub beside: bool,
    /// The keyboard shortcut, spelled as in the list of shortcuts. Empty if there is none.
    pub key: &'static str,
    /// The equivalent console command. Empty if there is none.
    pub command: &'static str,
    /// The text on the button.
    pub label: Text,
    /// The tooltip: a sentence without a full stop.
    pub hint: Text,
    /// The description in the list of shortcuts, if it differs from the hint.
    pub told: Option<fn() -> Said>,
    /// Additional CSS classes for the button.
    pub class: &'static str,
    /// The button's icon, as an SVG path in a 20 × 20 box.
    pub icon: Option<fn(&Scene) -> &'static str>,
    /// For a toggle, whether it is on.
    pub pressed: Option<fn(&Scene) -> bool>,
    /// The text that screen readers announce instead of the label.
    pub spoken: Option<fn(&Scene) -> Said>,
    /// Whether the command is shown in the current state.
    pub shows: fn(&Scene, On) -> bool,
    /// A reason to disable the command other than the world's refusal, as a clause without a full stop.
    pub unless: fn(&Scene, On) -> Option<Said>,
    pub does: Does,
}

/// The default values of a command. Each row lists only its differences.
const ROW: Do = Do {
    name: "",
    on: Kind::All,
    place: Place::Nowhere,
    beside: false,
    key: "",
    command: "",
    label: Text::None,
    hint: Text::None,
    told: None,
    class: "",
    icon: None,
    pressed: None,
    spoken: None,
    shows: |_, _| true,
    unless: |_, _| None,
    does: Does::This(|_, _| {}),
};

/// Defines a command that has a shortcut and no button.
const fn shortcut(name: &'static str, key: &'static str, help: fn() -> Said, callback: fn(&Scene, On)) -> Do {
    Do { name, key, told: Some(help), does: Does::This(callback), ..ROW }
}

/// Commands are compared by name, which is unique.
impl PartialEq for Do {
    fn eq(&self, other: &Do) -> bool {
        self.name == other.name
    }
}

/// Lists all commands, in the order of their buttons.
pub fn all() -> impl Iterator<Item = &'static Do> {
    [time::ROWS, cluster::ROWS, seas::ROWS, members::ROWS, servers::ROWS, messages::ROWS, page::ROWS]
        .into_iter()
        .flatten()
}

/// Finds a command by name.
pub fn named(name: &str) -> Option<&'static Do> {
    all().find(|command| command.name == name)
}

/// Lists the commands whose buttons are at a location.
pub fn at(place: Place) -> impl Iterator<Item = &'static Do> {
    all().filter(move |command| command.place == place)
}

/// The current appearance of a command's button.
#[derive(Clone, Debug, PartialEq)]
pub struct Look {
    pub label: Option<Said>,
    pub hint: Option<Said>,
    /// For a toggle, whether it is on.
    pub pressed: Option<bool>,
    pub icon: Option<&'static str>,
    /// The text that screen readers announce instead of the label.
    pub spoken: Option<Said>,
    /// Why the button is disabled, if it is.
    pub why_not: Option<String>,
}

impl Do {
    /// Returns the appearance of the command's button, or `None` if it is hidden.
    #[must_use]
    pub fn look(&self, context: &Scene, target: On) -> Option<Look> {
        if !self.is_offered(context.tank) || !(self.shows)(context, target) {
            return None;
        }

        Some(Look {
            label: self.label.resolve(context, target),
            hint: self.hint.resolve(context, target),
            pressed: self.pressed.map(|pressed| pressed(context)),
            icon: self.icon.map(|icon| icon(context)),
            spoken: self.spoken.map(|spoken| spoken(context)),
            why_not: self.why_not(context, target),
        })
    }

    /// Whether the open lesson allows this command. Lessons restrict only commands that affect the cluster.
    fn is_offered(&self, tank: &Tank) -> bool {
        let is_restrictable =
            matches!(self.does, Does::Actions(_)) || TOOLS.iter().any(|(name, _)| *name == self.name);
        !is_restrictable || is_offered(tank, self.name)
    }

    /// Returns why the command is unavailable now, as a clause without a full stop.
    #[must_use]
    pub fn why_not(&self, context: &Scene, target: On) -> Option<String> {
        if !self.is_offered(context.tank) {
            return Some(say!("act-not-in-lesson").into());
        }
        if let Some(why) = (self.unless)(context, target) {
            return Some(why.into());
        }

        let Does::Actions(actions) = self.does else { return None };
        let first = context.world(|world| actions(world, target).into_iter().next());
        first.and_then(|action| door::refusal(context.tank, &action)).map(|why| why.to_string())
    }

    /// Returns the command's description for the list of shortcuts.
    #[must_use]
    pub fn in_the_list_of_keys(&self, context: &Scene) -> String {
        self.told.map_or(self.hint, Text::Is).resolve(context, On::All).map(String::from).unwrap_or_default()
    }

    /// Runs the command, or shows a notice that says why it is unavailable.
    pub fn perform(&self, context: &Scene, target: On) {
        if let Some(why) = self.why_not(context, target) {
            return context.tank.notify(Tone::Trouble, sentence(why));
        }

        match self.does {
            Does::This(callback) => callback(context, target),
            Does::Actions(actions) => {
                for action in context.world(|world| actions(world, target)) {
                    door::act(context.tank, action);
                }
            }
        }
    }

    /// Returns the selected item as the command's target. The error tells the user what to select first.
    pub fn on_selected(&self, tank: &Tank) -> Result<On, String> {
        match (self.on, tank.selected()) {
            (Kind::All, _) => Ok(On::All),
            (Kind::Server, Some(Selected::Server(id))) => Ok(On::Server(id)),
            (Kind::Message, Some(Selected::Message(name))) => Ok(On::Message(name)),
            (Kind::Way, Some(Selected::Link(from, to))) => Ok(On::Way(from, to)),
            (kind, _) => Err(say!("act-select-first", kind = kind.name()).into()),
        }
    }
}

/// Parses and runs a command such as `crash S1` or `crash:S1`. An error is a message for the user.
pub fn perform_named(context: &Scene, text: &str) -> Result<(), String> {
    let mut words = text.split([' ', ':', '+']).filter(|word| !word.is_empty());
    let name = words.next().unwrap_or_default();
    let command = named(name).ok_or_else(|| {
        say!(
            "act-unknown",
            name = clip(name, QUOTED_COMMAND_MAX),
            names = list(all().map(|command| command.name))
        )
        .to_string()
    })?;

    let target = match command.on {
        Kind::All => On::All,
        Kind::Server => On::Server(parse_server(context, name, words.next())?),
        Kind::Way => {
            On::Way(parse_server(context, name, words.next())?, parse_server(context, name, words.next())?)
        }
        Kind::Message => command.on_selected(context.tank)?,
    };

    if let Some(why) = command.why_not(context, target) {
        return Err(why);
    }
    command.perform(context, target);
    Ok(())
}

/// Parses an argument of the command `name` as a server that exists.
fn parse_server(context: &Scene, name: &str, word: Option<&str>) -> Result<ServerId, String> {
    let word = word.ok_or_else(|| say!("act-needs-server", name).to_string())?;
    match word.to_ascii_uppercase().parse::<ServerId>() {
        Ok(id) if context.world(|world| world.server(id).is_some()) => Ok(id),
        _ => Err(say!("act-no-server", server = clip(word, QUOTED_SERVER_MAX)).into()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::console::COMMANDS;

    #[test]
    fn every_command_has_a_name_of_its_own() {
        let names: Vec<&str> = all().map(|command| command.name).collect();
        let different = crate::collections::Set::from_iter(names.iter().copied());
        assert_eq!(names.len(), different.len());
        assert!(names.iter().all(|name| !name.is_empty() && !name.contains([' ', ':'])), "{names:?}");
    }

    #[test]
    fn what_has_no_button_has_a_key() {
        let lost: Vec<&str> = all()
            .filter(|command| command.place == Place::Nowhere && command.key.is_empty())
            .map(|command| command.name)
            .collect();
        assert_eq!(lost, [""; 0]);
    }

    #[test]
    fn two_commands_share_a_key_only_if_one_takes_the_others_place() {
        for command in all().filter(|command| !command.key.is_empty()) {
            let same: Vec<&Do> =
                all().filter(|other| other.key == command.key && other.name != command.name).collect();
            assert!(
                same.iter().all(|other| {
                    let selection = [command.on, other.on].iter().filter(|on| **on == Kind::All).count() == 1;
                    selection || other.on == command.on && other.place == command.place
                }),
                "{}: {}",
                command.key,
                command.name
            );
            assert!(same.len() <= 1, "{}", command.key);
        }
    }

    #[test]
    fn every_command_that_a_lesson_can_offer_is_there() {
        for (name, _) in TOOLS {
            assert!(named(name).is_some(), "{name}");
        }
    }

    #[test]
    fn the_console_knows_each_command_that_a_page_command_names() {
        for command in all().filter(|command| !command.command.is_empty()) {
            assert!(
                COMMANDS.iter().any(|help| help.name == command.command),
                "{}: {}",
                command.name,
                command.command
            );
        }
    }

    #[test]
    fn every_button_has_words_and_says_what_it_is_for() {
        for command in all() {
            assert!(
                !matches!(command.label, Text::None) || command.place == Place::Nowhere,
                "{}",
                command.name
            );
            assert!(!matches!(command.hint, Text::None) || command.told.is_some(), "{}", command.name);
            if let Text::Is(hint) = command.hint {
                let hint = hint().to_string();
                assert!(!hint.ends_with('.'), "{}: {hint}", command.name);
            }
        }
    }
}

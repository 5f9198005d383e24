//! Submits the client requests that the user types into the write field.

use super::offered::is_restricted;
use crate::console::{Command, other_meaning, parse, request};
use crate::explain::{Scene, sentence};
use crate::i18n::say;
use crate::raft::{ReadMode, ServerId};
use crate::sim::Action;
use crate::ui::state::tank::{Tank, Tone};
use crate::ui::words;

/// Returns the default request for an empty field: writes to x, y and z in turn, with increasing values.
#[must_use]
pub fn next(tank: &Tank) -> String {
    let asked = tank.with(|run| {
        let client = &run.world().clients()[0];
        client.serial as usize + client.queue.len()
    });
    format!("{} = {}", ["x", "y", "z"][asked % 3], asked + 1)
}

/// Whether the text is a command for the console and may run there. In a restricted step of a lesson none may, since the console
/// ignores restrictions.
#[must_use]
pub fn is_console_command(tank: &Tank, text: &str) -> bool {
    !is_restricted(tank) && !matches!(parse(text), Ok(Command::Ask(..) | Command::Nothing) | Err(_))
}

/// Parses and submits a client request, or the default one if `text` is empty. `mode` overrides the options'
/// read mode. Returns whether the request was sent; if not, a notice says why.
pub fn ask(tank: &Tank, text: &str, to: Option<ServerId>, mode: Option<ReadMode>) -> bool {
    let text = if text.trim().is_empty() { next(tank) } else { text.to_owned() };
    let (op, own_to, own_mode) = match request(&text) {
        Ok(request) => request,
        Err(why) => {
            tank.notify(Tone::Trouble, why);
            return false;
        }
    };

    let note = other_meaning(&op);
    let to = own_to.or(to);
    // The steps of a lesson count on the order of requests, which only a single client keeps.
    let client = to.filter(|_| !is_restricted(tank)).and_then(|to| tank.with(|run| run.world().stand_in(to)));
    let action = Action::Submit { op, to, mode: own_mode.or(mode), client };
    let sent = match super::attempt(tank, action) {
        Ok(event) => event,
        Err(refusal) => {
            tank.notify(Tone::Trouble, say!("act-not-sent", why = refusal.to_string()));
            return false;
        }
    };

    // A client sends one request at a time, so tell the user if this one is queued.
    let waits = tank.with(|run| {
        let waits = client.is_none() && !run.world().clients()[0].queue.is_empty();
        waits.then(|| run.event(sent).map(|event| sentence(event, Scene::of(run)).text)).flatten()
    });
    if let Some(waits) = waits {
        tank.notify(Tone::Note, words::sentence(waits));
    }
    if let Some(note) = note {
        tank.notify(Tone::Note, note);
    }
    true
}

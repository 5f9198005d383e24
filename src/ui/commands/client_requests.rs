//! Submits the client requests that the user types into the write field.

use super::lesson_restrictions::is_restricted;
use crate::console::{ConsoleCommand, other_meaning, parse, request};
use crate::explain::{EventDescriptionContext, sentence};
use crate::i18n::say;
use crate::raft::{ReadMode, ServerId};
use crate::sim::Action;
use crate::ui::labels;
use crate::ui::state::run_store::{NoticeKind, RunStore};

/// Returns the default request for an empty field: writes to x, y and z in turn, with increasing values.
#[must_use]
pub fn default_request(run_store: &RunStore) -> String {
    let asked = run_store.with_run(|run| {
        let client = &run.world().clients()[0];
        client.serial as usize + client.queue.len()
    });
    format!("{} = {}", ["x", "y", "z"][asked % 3], asked + 1)
}

/// Whether the text is a command for the console and may run there. In a restricted step of a lesson none may, since the console
/// ignores restrictions.
#[must_use]
pub fn is_console_command(run_store: &RunStore, text: &str) -> bool {
    !is_restricted(run_store)
        && !matches!(parse(text), Ok(ConsoleCommand::Ask(..) | ConsoleCommand::Nothing) | Err(_))
}

/// Parses and submits a client request, or the default one if `text` is empty. `mode` overrides the options'
/// read mode. Returns whether the request was sent; if not, a notice says why.
pub fn submit_request(
    run_store: &RunStore,
    text: &str,
    to: Option<ServerId>,
    mode: Option<ReadMode>,
) -> bool {
    let text = if text.trim().is_empty() { default_request(run_store) } else { text.to_owned() };
    let (op, own_to, own_mode) = match request(&text) {
        Ok(request) => request,
        Err(why) => {
            run_store.notify(NoticeKind::Error, why);
            return false;
        }
    };

    let note = other_meaning(&op);
    let to = own_to.or(to);
    // The steps of a lesson count on the order of requests, which only a single client keeps.
    let client = to
        .filter(|_| !is_restricted(run_store))
        .and_then(|to| run_store.with_run(|run| run.world().spare_client(to)));
    let action = Action::Submit { op, to, mode: own_mode.or(mode), client };
    let sent = match super::try_dispatch(run_store, action) {
        Ok(event) => event,
        Err(refusal) => {
            run_store.notify(NoticeKind::Error, say!("act-not-sent", why = refusal.to_string()));
            return false;
        }
    };

    // A client sends one request at a time, so tell the user if this one is queued.
    let waits = run_store.with_run(|run| {
        let waits = client.is_none() && !run.world().clients()[0].queue.is_empty();
        waits
            .then(|| run.event(sent).map(|event| sentence(event, EventDescriptionContext::of(run)).text))
            .flatten()
    });
    if let Some(waits) = waits {
        run_store.notify(NoticeKind::Note, labels::clause_to_sentence(waits));
    }
    if let Some(note) = note {
        run_store.notify(NoticeKind::Note, note);
    }
    true
}

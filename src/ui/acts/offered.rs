//! What can be done to the cluster: everything, or what the open step of a lesson needs.

use crate::i18n::say;
use crate::learn::lesson::Task;
use crate::sim::{Action, Refusal};
use std::cell::RefCell;
use std::rc::Rc;

/// What a step of a lesson offers.
pub struct Offer {
    /// The names of its acts.
    pub acts: Vec<String>,
    /// Its task, which judges single actions, whichever control they come from.
    pub task: Option<Rc<Task>>,
}

thread_local! {
    static OFFER: RefCell<Option<Offer>> = const { RefCell::new(None) };
}

/// Offers only this from now on, or everything again.
pub fn offer(offer: Option<Offer>) {
    OFFER.set(offer);
}

/// Whether a step of a lesson decides what is offered.
pub(super) fn is_restricted() -> bool {
    OFFER.with_borrow(Option::is_some)
}

/// Whether the act of that name is offered.
pub(super) fn is_offered(act: &str) -> bool {
    OFFER.with_borrow(|offer| offer.as_ref().is_none_or(|offer| offer.acts.iter().any(|name| name == act)))
}

/// Refuses an action that the step's task forbids.
pub(super) fn allow(action: &Action) -> Result<(), Refusal> {
    match OFFER.with_borrow(|offer| offer.as_ref()?.task.as_ref()?.forbids(action)) {
        Some(_) => Err(Refusal::Nonsense { why: say!("act-not-in-lesson") }),
        None => Ok(()),
    }
}

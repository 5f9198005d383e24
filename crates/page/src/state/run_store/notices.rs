//! The queue of notices for the user. One is shown at a time.

use super::updates::Updates;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wavetank_base::i18n::LocalizedTextArgument;
use wavetank_timeline::Run;

/// The most notices that are kept, so that a folder of bad files does not take a click for each.
const NOTICES_MAX: usize = 8;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoticeKind {
    /// Information that disappears after a while.
    Note,
    /// A note from whoever shared the link.
    Sender,
    /// An operation failed.
    Error,
}

/// A message for the user, shown until it is dismissed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UserNotice {
    pub id: u64,
    pub kind: NoticeKind,
    pub text: LocalizedTextArgument,
}

/// A notice's id, and the test of whether its cause lasts.
type NoticeCause = (u64, Box<dyn Fn(&Run) -> bool>);

/// The notices, the current one first, each with whether it has been on the screen.
#[derive(Default)]
struct NoticeQueue(Vec<(UserNotice, bool)>);

impl NoticeQueue {
    /// A new notice replaces the notes that were shown, and covers the rest. It waits only for errors and senders' notes that are
    /// about to be shown.
    fn add(&mut self, new: UserNotice) {
        self.remove_shown(NoticeKind::Note);
        self.0.retain(|(old, _)| old.text != new.text);
        let place = self.0.iter().take_while(|(old, shown)| !shown && old.kind != NoticeKind::Note).count();
        self.0.insert(place, (new, false));
        if self.0.len() > NOTICES_MAX {
            let last = self.0.iter().rposition(|(old, _)| old.kind != NoticeKind::Sender);
            self.0.remove(last.unwrap_or(0));
        }
    }

    fn remove_shown(&mut self, tone: NoticeKind) {
        self.0.retain(|(notice, shown)| !(*shown && notice.kind == tone));
    }
}

/// A run's notices. `RunStore::notify` is short for adding one.
pub struct Notices {
    queue: RefCell<NoticeQueue>,
    causes: RefCell<Vec<NoticeCause>>,
    are_notes_muted: Cell<bool>,
    next_id: Cell<u64>,
    updates: Rc<Updates>,
}

impl Notices {
    pub(super) fn new(updates: Rc<Updates>) -> Notices {
        Notices {
            queue: RefCell::default(),
            causes: RefCell::default(),
            are_notes_muted: Cell::new(false),
            next_id: Cell::new(0),
            updates,
        }
    }

    /// The notice to show.
    #[must_use]
    pub fn current(&self) -> Option<UserNotice> {
        self.queue.borrow().0.first().map(|(notice, _)| notice.clone())
    }

    /// Shows a notice, and returns the id by which it can be dismissed. It replaces any queued notice with the same text.
    pub fn add(&self, tone: NoticeKind, text: LocalizedTextArgument) -> u64 {
        let id = self.next_id.replace(self.next_id.get() + 1);
        if tone != NoticeKind::Note || !self.are_notes_muted.get() {
            self.queue.borrow_mut().add(UserNotice { id, kind: tone, text });
        }
        self.updates.request_urgent();
        id
    }

    /// Shows a note for as long as its cause `lasts`.
    pub fn add_while(&self, text: impl Into<LocalizedTextArgument>, lasts: impl Fn(&Run) -> bool + 'static) {
        let id = self.add(NoticeKind::Note, text.into());
        self.causes.borrow_mut().push((id, Box::new(lasts)));
    }

    /// Takes away the notes whose cause has ended.
    pub(super) fn dismiss_outdated(&self, run: &Run) {
        let mut causes = self.causes.borrow_mut();
        for (id, _) in causes.extract_if(.., |(_, lasts)| !lasts(run)) {
            self.dismiss(id);
        }
    }

    /// Drops all passing notes, also from now on. They are about storage and panels, which an embedded run does not have.
    pub fn mute_notes(&self) {
        self.queue.borrow_mut().0.retain(|(notice, _)| notice.kind != NoticeKind::Note);
        self.are_notes_muted.set(true);
    }

    /// Records that a notice is on the screen. Only then can another one replace it.
    pub fn mark_shown(&self, id: u64) {
        for (notice, shown) in &mut self.queue.borrow_mut().0 {
            *shown |= notice.id == id;
        }
    }

    /// Takes away the notes and errors that have been shown.
    pub fn dismiss_shown(&self) {
        self.queue.borrow_mut().0.retain(|(notice, shown)| !shown || notice.kind == NoticeKind::Sender);
        self.updates.request_urgent();
    }

    /// Takes away the errors that have been shown. The caller requests the update.
    pub(super) fn remove_shown_errors(&self) {
        self.queue.borrow_mut().remove_shown(NoticeKind::Error);
    }

    /// Moves the notices to the run that replaces this one on screen. A sender's note stays with its run.
    pub fn move_to(&self, to: &Notices) {
        if std::ptr::eq(self, to) {
            return;
        }
        let moves = |(notice, _): &mut (UserNotice, bool)| notice.kind != NoticeKind::Sender;
        let moved: Vec<_> = self.queue.borrow_mut().0.extract_if(.., moves).collect();
        for (notice, _) in moved {
            to.add(notice.kind, notice.text);
        }
    }

    /// Takes a notice away, which shows the next one.
    pub fn dismiss(&self, id: u64) {
        self.queue.borrow_mut().0.retain(|(notice, _)| notice.id != id);
        self.updates.request_urgent();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn add(queue: &mut NoticeQueue, tone: NoticeKind, id: u64) {
        queue.add(UserNotice { id, kind: tone, text: id.to_string().into() });
    }

    fn ids(queue: &NoticeQueue) -> Vec<u64> {
        queue.0.iter().map(|(notice, _)| notice.id).collect()
    }

    #[test]
    fn errors_that_were_not_shown_come_first_and_outlast_a_success() {
        let mut queue = NoticeQueue::default();
        for (id, tone) in (1..).zip([NoticeKind::Error, NoticeKind::Error, NoticeKind::Note]) {
            add(&mut queue, tone, id);
        }
        assert_eq!(ids(&queue), [1, 2, 3]);
        queue.0[0].1 = true;
        queue.remove_shown(NoticeKind::Error);
        assert_eq!(ids(&queue), [2, 3]);
    }

    #[test]
    fn a_new_notice_shows_at_once_and_a_senders_note_stays_behind_it() {
        let mut queue = NoticeQueue::default();
        for (id, tone) in
            (1..).zip([NoticeKind::Sender, NoticeKind::Note, NoticeKind::Note, NoticeKind::Error])
        {
            add(&mut queue, tone, id);
            assert_eq!(ids(&queue), if id == 1 { vec![1] } else { vec![id, 1] });
            queue.0[0].1 = true;
        }
        (10..30).for_each(|id| add(&mut queue, NoticeKind::Error, id));
        assert_eq!(ids(&queue), [10, 11, 12, 13, 14, 15, 16, 1]);
    }

    #[test]
    fn a_senders_note_stays_with_its_run_and_a_muted_run_takes_only_errors() {
        let [from, to] = [(); 2].map(|()| Notices::new(Updates::new()));
        for (id, tone) in (1..).zip([NoticeKind::Sender, NoticeKind::Error, NoticeKind::Note]) {
            add(&mut from.queue.borrow_mut(), tone, id);
        }
        to.mute_notes();
        from.move_to(&to);
        assert_eq!(ids(&from.queue.borrow()), [1]);
        assert_eq!(Vec::from_iter(to.queue.borrow().0.iter().map(|(it, _)| it.kind)), [NoticeKind::Error]);
    }
}

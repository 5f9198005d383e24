//! Paces playback for the caption's reader: each frame tells [`Reading`](super::reading::Reading) what the run has done.

use super::RunStore;
use super::caption::MarkedCaption;
use super::reading::Reader;
use std::rc::Rc;
use wavetank_timeline::Timeline;

impl RunStore {
    /// Paces playback for a caption, until the result is dropped. A lesson passes its step's first event.
    #[must_use]
    pub fn wait_for_reader(&self, since: Option<u64>) -> Rc<Reader> {
        self.0.reading.borrow_mut().add_reader(since)
    }

    /// Returns the reader, unless a walkthrough or the user's own moves set the pace.
    fn reader(&self) -> Option<Reader> {
        let reader = self.0.reading.borrow().reader()?;
        (!self.walkthroughs().has_walkthrough() && !self.is_manual()).then_some(reader)
    }

    /// Returns the reader if playback waits for it.
    pub(super) fn awaited_reader(&self) -> Option<Reader> {
        if self.0.playback.is_speed_automatic() { self.reader() } else { None }
    }

    /// Returns the caption that playback holds, if it holds one.
    pub(super) fn held_caption(&self, since: Option<u64>) -> Option<MarkedCaption> {
        let reading = self.0.reading.borrow();
        let caption = reading.caption()?;
        let is_current = self.is_playing() && reading.has_played_to(self.count_events());
        (is_current && self.reader()?.since == since).then(|| caption.clone())
    }

    /// Lets real time pass at the start of a frame. Returns the highest speed that leaves the reader enough time.
    pub(super) fn continue_reading(&self, passed_ms: f64) -> Option<f64> {
        if !self.0.reading.borrow().has_played_to(self.count_events()) {
            self.0.reading.borrow_mut().cancel();
            if let Some(reader) = self.awaited_reader() {
                self.with_timeline(|timeline| self.note_line(timeline, reader));
            }
        }
        if self.0.reading.borrow().caption().is_none() {
            self.hold_caption(self.reader()?);
        }

        let is_awaited = self.awaited_reader().is_some();
        self.0.reading.borrow_mut().pass_time(passed_ms, is_awaited, self.0.playback.view_us())
    }

    /// Takes note of the latest event. Returns whether it completes a line that playback has to wait for.
    pub(super) fn note_line(&self, timeline: &Timeline, reader: Reader) -> bool {
        self.0.reading.borrow_mut().note_line(timeline, &mut self.0.narrator.borrow_mut(), reader)
    }

    /// At the end of a frame, moves the caption on if it has had its time and the story's last line is finished.
    pub(super) fn update_caption(&self) {
        let Some(reader) = self.reader() else { return self.0.reading.borrow_mut().cancel() };
        if self.with_run(|run| self.0.reading.borrow_mut().end_frame(run, &mut self.0.narrator.borrow_mut()))
        {
            self.hold_caption(reader);
        }
    }

    /// Shows the story's last line, and starts its time.
    fn hold_caption(&self, reader: Reader) {
        let caption = self.tell_moment(reader.since);
        self.0.reading.borrow_mut().hold(caption, self.count_events());
        self.0.updates.mark_changed();
    }
}

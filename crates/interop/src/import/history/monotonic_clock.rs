//! Assigns strictly increasing timestamps to the events of an imported history.

/// Issues strictly increasing times in microseconds. A file's clock may be too coarse to show the order of
/// its events, but the linearizability checker sees only times.
#[derive(Debug, Default)]
pub(super) struct MonotonicClock {
    next_us: u64,
}

impl MonotonicClock {
    /// Returns the next event's time: the file's time `said_us` if that is late enough, or else the next free
    /// one.
    pub(super) fn next_timestamp(&mut self, said_us: Option<u64>) -> u64 {
        let at_us = said_us.unwrap_or(0).max(self.next_us);
        self.next_us = at_us.saturating_add(1);
        at_us
    }
}

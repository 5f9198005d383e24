//! Times that tell an order.

/// Gives out times in microseconds, each later than the one before: events in a file have an order, though its clock may
/// be too coarse to show it. The judge goes by times, so two events must never share one by chance.
#[derive(Debug, Default)]
pub(super) struct Clock {
    next_us: u64,
}

impl Clock {
    /// The time of the next event, which the file says was at this time, if it says so.
    pub(super) fn at(&mut self, said_us: Option<u64>) -> u64 {
        let at_us = said_us.unwrap_or(0).max(self.next_us);
        self.next_us = at_us.saturating_add(1);
        at_us
    }
}

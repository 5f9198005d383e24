//! A server's simulated disk: its durable state and the writes in progress.

use super::event::EventId;
use super::rng::{RandomSamplePurpose, Seed, sample, within};
use std::collections::VecDeque;
use wavetank_raft::{DiskWrite, DurableState, Index, ServerId, Term, TimerRange, WriteToken};

/// The width of the time buckets that key the random duration of a write, in microseconds.
const BUCKET_US: u64 = 1024;

/// A simulated disk. Writes become durable in the order in which they began.
#[derive(Clone, Debug)]
pub struct Disk {
    seed: Seed,
    server: ServerId,
    /// The state that survives a crash.
    pub durable: DurableState,
    /// The writes in progress, which a crash loses.
    pub queue: VecDeque<PendingWrite>,
    /// Whether the disk acknowledges writes before they are durable. That is outside Raft's fault model.
    pub lies: bool,
    /// How long a write takes on this disk. Defaults to [`super::SimOptions::fsync`].
    pub fsync: Option<TimerRange>,
    /// The end of the disk's stall, in microseconds. No write becomes durable earlier.
    pub stalls_until_us: u64,
    /// For a lying disk: the state that it has acknowledged, and the acknowledged writes that are not durable
    /// yet.
    write_cache: Option<Box<(DurableState, VecDeque<PendingWrite>)>>,
    /// The time bucket of the last write, and how many earlier writes began in that bucket.
    last: (u64, u64),
}

/// How long a lying disk caches an acknowledged write before it is durable, in microseconds.
const CACHED_US: u64 = 1_000_000;

/// Where a log ends: the index and the term of its last entry.
pub type WrittenLogEnd = (Index, Term);

/// A disk write in progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PendingWrite {
    /// The data to write.
    pub write: DiskWrite,
    /// When the write began, in microseconds.
    pub from_us: u64,
    /// When the write will be durable, in microseconds.
    pub done_us: u64,
    /// The event that began the write.
    pub cause: EventId,
}

impl Disk {
    /// Creates an idle disk that holds `durable`.
    #[must_use]
    pub fn new(seed: Seed, server: ServerId, durable: DurableState) -> Disk {
        Disk {
            seed,
            server,
            durable,
            queue: VecDeque::new(),
            lies: false,
            fsync: None,
            stalls_until_us: 0,
            write_cache: None,
            last: (0, 0),
        }
    }

    /// Begins a write. Its duration is sampled from the disk's own range, or else from `common`.
    pub fn begin(&mut self, write: DiskWrite, common: TimerRange, now_us: u64, cause: EventId) {
        let fsync = self.fsync.unwrap_or(common);
        let bucket = now_us / BUCKET_US;
        self.last = if self.last.0 == bucket { (bucket, self.last.1 + 1) } else { (bucket, 0) };
        let draw = sample(
            self.seed,
            RandomSamplePurpose::Fsync,
            u64::from(self.server.number()),
            bucket,
            self.last.1,
        );
        let takes_us = within(draw, fsync.min_us, fsync.max_us);

        let before = self.queue.back().map_or(0, |earlier| earlier.done_us);
        self.queue.push_back(PendingWrite {
            write,
            from_us: now_us,
            done_us: before.max(now_us + takes_us).max(self.stalls_until_us),
            cause,
        });
    }

    /// When the next write is durable.
    #[inline]
    #[must_use]
    pub fn next_done_us(&self) -> Option<u64> {
        self.queue.front().map(|pending| pending.done_us)
    }

    /// Completes the next write. Returns its token, the event that began it, and the end of the log that it
    /// wrote.
    pub fn finish(&mut self, now_us: u64) -> Option<(WriteToken, EventId, Option<WrittenLogEnd>)> {
        let pending = self.queue.pop_front()?;
        let (token, cause) = (pending.write.token, pending.cause);
        let last = if self.lies {
            self.acknowledge_early(pending, now_us)
        } else {
            self.durable.write(&pending.write)
        };
        Some((token, cause, last))
    }

    /// Acknowledges a write, but only puts it into the cache.
    fn acknowledge_early(&mut self, pending: PendingWrite, now_us: u64) -> Option<WrittenLogEnd> {
        self.flush(now_us);
        let durable = &self.durable;
        let pretended = self.write_cache.get_or_insert_with(|| Box::new((durable.clone(), VecDeque::new())));
        let last = pretended.0.write(&pending.write);
        let done_us = self.stalls_until_us.max(now_us + CACHED_US);
        pretended.1.push_back(PendingWrite { done_us, ..pending });
        last
    }

    /// Sets whether the disk acknowledges writes early. Turning that off flushes the cache.
    pub fn set_lies(&mut self, lies: bool) {
        self.lies = lies;
        if !lies {
            self.flush(u64::MAX);
        }
    }

    /// Keeps current and new writes from becoming durable before `until_us`.
    pub fn stall(&mut self, until_us: u64) {
        self.stalls_until_us = until_us;
        let cached = self.write_cache.iter_mut().flat_map(|pretended| &mut pretended.1);
        for pending in self.queue.iter_mut().chain(cached) {
            pending.done_us = pending.done_us.max(until_us);
        }
    }

    /// Swaps in a new disk that holds `durable`, with the default speed and no stall.
    pub fn replace(&mut self, durable: DurableState) {
        (self.durable, self.fsync, self.stalls_until_us) = (durable, None, 0);
    }

    /// Makes the cached writes durable that are due by `now_us`.
    fn flush(&mut self, now_us: u64) {
        let Some(pretended) = &mut self.write_cache else { return };
        while let Some(pending) = pretended.1.pop_front_if(|pending| pending.done_us <= now_us) {
            self.durable.write(&pending.write);
        }
        if pretended.1.is_empty() {
            self.write_cache = None;
        }
    }

    /// A crash: what is not durable is lost.
    pub fn crash(&mut self, now_us: u64) {
        self.flush(now_us);
        self.write_cache = None;
        self.queue.clear();
    }

    /// Returns the number of log entries in the oldest unfinished write.
    #[must_use]
    pub fn writing_entries(&self) -> usize {
        let suffix = self.queue.front().and_then(|pending| pending.write.log.as_ref());
        suffix.map_or(0, |suffix| suffix.entries.len())
    }

    /// Simulates a crash that leaves the current write partly done.
    pub fn tear(&mut self, now_us: u64) {
        self.flush(now_us);
        if let Some(pending) = self.queue.front()
            && self.write_cache.is_none()
        {
            self.durable.tear(&pending.write);
        }
        self.crash(now_us);
    }
}

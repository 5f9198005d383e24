//! Measures the CPU time of the current thread.

use std::time::Instant;

/// Returns the CPU seconds that `work` takes, or wall-clock seconds if the system does not report CPU time.
pub fn measure_seconds(work: impl FnOnce()) -> f64 {
    let (before, start) = (thread_cpu_ns(), Instant::now());
    work();
    match (before, thread_cpu_ns()) {
        (Some(before), Some(after)) => (after - before) as f64 / 1e9,
        _ => start.elapsed().as_secs_f64(),
    }
}

/// Returns this thread's CPU time in nanoseconds. `None` except on Linux.
fn thread_cpu_ns() -> Option<u64> {
    std::fs::read_to_string("/proc/thread-self/schedstat").ok()?.split(' ').next()?.parse().ok()
}

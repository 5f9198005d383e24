//! Gates decide which part of the published page some code is in (`tools/wasm-split/README.md`).
//!
//! Code that is reached only through a gate goes into the gate's part, and the gate waits for that part. All other code is in the
//! learner's part. So once that has arrived, no call can miss its code. In a page that is not split, every gate is open.

use js_sys::Promise;
use std::hint::black_box;
use std::pin::Pin;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};

/// The part with everything that is behind no gate.
pub const LEARNER: u8 = 1;
/// The part with answers to *Why?*, details, examples and practice.
pub const DETAILS: u8 = 2;
/// The part with everything else but experiments.
pub const TOOLS: u8 = 3;
/// The last part: experiments, and checking and grading lessons, which may have to run some.
pub const MEASURE: u8 = 4;

// These throw where the page has no loader (`static/late.js`).
#[wasm_bindgen(js_namespace = wavetankLate)]
extern "C" {
    #[wasm_bindgen(catch)]
    fn has(part: u8) -> Result<bool, JsValue>;
    #[wasm_bindgen(catch)]
    fn arrival(part: u8) -> Result<Promise, JsValue>;
    #[wasm_bindgen(catch, js_name = announceWait)]
    fn show_notice(part: u8) -> Result<(), JsValue>;
    #[wasm_bindgen(catch, js_name = loadNow)]
    fn load_now(part: u8) -> Result<(), JsValue>;
}

/// Whether a part has arrived.
pub fn is_loaded(part: u8) -> bool {
    !cfg!(target_arch = "wasm32") || has(part).unwrap_or(true)
}

/// Waits for a part without a notice.
pub async fn wait_for(part: u8) {
    if !is_loaded(part)
        && let Ok(promise) = arrival(part)
    {
        // It never fails: the loader offers to try again.
        let _ = JsFuture::from(promise).await;
    }
}

/// Tells the user that the page waits for a part, unless it has arrived.
pub fn announce_wait(part: u8) {
    let _ = show_notice(part);
}

/// The splitter finds this function by its name.
#[inline(never)]
fn enter<const PART: u8, T, F: FnOnce() -> T>(work: F) -> T {
    // Without a constant of its own, the optimisers could merge it with a function that is no gate.
    black_box(0x6a7e_0000 + u32::from(PART));
    work()
}

/// Calls code of a part that has arrived. The opaque pointer keeps wasm-opt from inlining the gate.
pub(super) fn call<const PART: u8, T, F: FnOnce() -> T>(work: F) -> T {
    black_box(enter::<PART, T, F> as fn(F) -> T)(work)
}

/// Runs `work` at once if its part is there, and otherwise when it arrives.
pub fn spawn<const PART: u8>(work: impl FnOnce() + 'static) {
    spawn_boxed(PART, Box::new(|| call::<PART, _, _>(work)));
}

fn spawn_boxed(part: u8, work: Box<dyn FnOnce()>) {
    if is_loaded(part) {
        return work();
    }
    announce_wait(part);
    spawn_local(async move {
        wait_for(part).await;
        work();
    });
}

/// Awaits a part, and then a future whose code is in it.
pub async fn run<'a, const PART: u8, T>(work: impl Future<Output = T> + 'a) -> T {
    announce_wait(PART);
    wait_for(PART).await;
    // Only the vtable leads to the future's code, and only the gate to the vtable.
    call::<PART, Pin<Box<dyn Future<Output = T> + 'a>>, _>(|| Box::pin(work)).await
}

/// For callers that can't wait, such as scripts: blocks until a part is there.
///
/// # Errors
/// If a part can't be fetched. Then `work` does not run.
pub fn call_blocking<const PART: u8, T>(work: impl FnOnce() -> T) -> Result<T, JsValue> {
    if !is_loaded(PART) {
        load_now(PART)?;
    }
    Ok(call::<PART, _, _>(work))
}

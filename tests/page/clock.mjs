// The clock of test pages. It counts frames instead of real time, so a slow machine shows the same moments as a fast one.

/** Runs in the page before it loads, and installs `window.testClock`. Each real frame counts as `frameMs`. */
export function installClock(frameMs) {
  if (window !== window.top) return;
  /** The most that the page accepts for one frame. */
  const STEP_MS = 50;
  const STEPS_PER_PAINT = 60;
  const PATIENCE_MS = 60_000;

  const { requestAnimationFrame: requestFrame, setTimeout: setTimer, clearTimeout: clearTimer } = window;
  const callbacks = new Map();
  const timers = new Map();
  let nowMs = 0;
  let lastId = 0;
  let isRequested = false;

  function runFrame(passedMs) {
    window.testClock.beforeFrame?.();
    nowMs += passedMs;
    for (const [id, callback] of Array.from(callbacks)) {
      if (callbacks.delete(id)) callback(nowMs);
    }
  }

  window.requestAnimationFrame = (callback) => {
    if (!isRequested) {
      isRequested = true;
      requestFrame(() => {
        isRequested = false;
        runFrame(window.testClock.frameMs);
      });
    }
    callbacks.set(++lastId, callback);
    return lastId;
  };
  window.cancelAnimationFrame = (id) => callbacks.delete(id);

  // Timers keep real time, but `skip` can fire them early.
  window.setTimeout = (callback, delayMs = 0, ...values) => {
    const id = setTimer(fire, delayMs);
    function fire() {
      window.clearTimeout(id);
      callback(...values);
    }
    timers.set(id, { fire, delayMs });
    return id;
  };
  window.clearTimeout = (id) => {
    timers.delete(id);
    clearTimer(id);
  };

  /** Yew renders in a microtask, and after 16 ms leaves the rest to a timer without a delay. */
  async function rendered() {
    await Promise.resolve();
    while (timers.values().some(({ delayMs }) => delayMs === 0)) await new Promise((resolve) => setTimer(resolve));
  }

  /** One frame, without painting. */
  function step(passedMs) {
    runFrame(passedMs);
    return rendered();
  }

  async function playUntil(isDone) {
    const end = performance.now() + PATIENCE_MS;
    for (let count = 1; !isDone(); count++) {
      if (performance.now() > end) throw new Error(`playing did not lead to ${isDone}`);
      if (callbacks.size === 0 || count % STEPS_PER_PAINT === 0) await new Promise((resolve) => requestFrame(resolve));
      else runFrame(STEP_MS);
      await rendered();
    }
  }

  async function waitUntil(isDone) {
    const end = performance.now() + PATIENCE_MS;
    while (!isDone()) {
      if (performance.now() > end) throw new Error(`waiting did not lead to ${isDone}`);
      await new Promise((resolve) => setTimer(resolve, 10));
    }
  }

  async function skip(ms) {
    for (let passedMs = 0; passedMs < ms; passedMs += STEP_MS) await step(STEP_MS);
    for (const [id, { fire, delayMs }] of Array.from(timers)) {
      if (delayMs <= ms && timers.has(id)) fire();
    }
  }

  window.testClock = { frameMs, beforeFrame: null, rendered, step, playUntil, waitUntil, skip };
}

/** Runs in the page before it loads, and makes the seeds that it draws repeatable. `window.name` counts them across reloads. */
export function fixSeeds() {
  const getRandomValues = crypto.getRandomValues.bind(crypto);
  crypto.getRandomValues = (bytes) => {
    if (bytes.byteLength !== 4) return getRandomValues(bytes);
    window.name = String(Number(window.name) + 1);
    new DataView(bytes.buffer, bytes.byteOffset).setUint32(0, Number(window.name) * 2_654_435_761, true);
    return bytes;
  };
}

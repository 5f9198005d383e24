// The clock of test pages. It counts frames instead of real time, so a slow machine shows the same moments as a fast one.

/**
 * Runs in the page before it loads, and installs `window.testClock`. Each real frame counts as `frameMs`. With `slowRenders`,
 * every render's effects come late, as they do by chance on a busy machine.
 */
export function installClock(frameMs, slowRenders = false) {
  if (window !== window.top) return;
  /** The most that the page accepts for one frame. */
  const STEP_MS = 50;
  const STEPS_PER_PAINT = 60;
  const PATIENCE_MS = 60_000;
  /** Yew renders in a microtask, and after this long leaves the effects to a timer without a delay. */
  const YEW_DEADLINE_MS = 16;
  const SLOW_TIMER_MS = 150;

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
    const id = setTimer(fire, slowRenders && delayMs === 0 ? SLOW_TIMER_MS : delayMs);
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

  if (slowRenders) {
    // Yew reads its deadline from `Date.now`, which here jumps with each call within one microtask.
    const { now } = Date;
    let calls = 0;
    Date.now = () => {
      if (calls === 0) queueMicrotask(() => (calls = 0));
      return now() + YEW_DEADLINE_MS * calls++;
    };
  }

  /** Waits until Yew has rendered and run the effects. */
  async function rendered() {
    const findDue = () => timers.values().find(({ delayMs }) => delayMs === 0);
    await Promise.resolve();
    while (findDue()) {
      await new Promise((resolve) => setTimer(resolve));
      if (slowRenders) await findDue()?.fire();
    }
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
    await rendered();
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

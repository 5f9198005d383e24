// Answers `wantsLines` in the page, from a twin of the server that is built from instrumented code.
//
// The twin gets the same inputs as the server, and supplies only `ran`. The answer stays the server's own, because
// browsers quote the code in their errors, and count its columns in a stack.

import { createGuest, IO, realNow, takePrinted } from "../../crates/guest/kits/wavetank.mjs";

/** @import { Recorder, ServerClass, Tracer } from "../../crates/guest/kits/wavetank.mjs" */
/** @import { instrument, Probe } from "./tracer.js" */

/** @typedef {(line: string) => string} Guest */

/** The twin is slower than the server, so after a longer step it might not end within the limit. */
const MAX_STEP_MS = 150;

/**
 * @param {Guest} guest
 * @param {string} file the name for `ran`
 * @param {string} source
 * @param {string} tracerScript the bundle of tracer.js, which is run only when lines are first wanted
 * @returns {Guest}
 */
export function addTracing(guest, file, source, tracerScript) {
  /** @type {Guest | null | undefined} Null if the source can't be traced. */
  let twin;
  /** The servers whose twins have kept in step since their start. */
  const followed = new Set();

  return (text) => {
    if (followed.size === 0 && !text.includes('"wantsLines"')) return guest(text);
    const input = JSON.parse(text);
    if (input.in === "start") followed[input.wantsLines ? "add" : "delete"](input.to);
    if (!followed.has(input.to)) return guest(text);

    const startMs = realNow();
    const answer = guest(text);
    const isQuick = realNow() - startMs <= MAX_STEP_MS;
    if (twin === undefined) twin = createTwin(file, source, tracerScript);
    const own = JSON.parse(answer);
    const traced = twin && isQuick && JSON.parse(twin(text));
    if (traced && summarize(traced) === summarize(own)) return JSON.stringify({ ...own, ran: traced.ran });
    followed.delete(input.to);
    return answer;
  };
}

/**
 * The parts of an answer in which a twin must agree with its server.
 * @param {Record<string, unknown>} answer
 */
function summarize(answer) {
  return JSON.stringify([answer.state, answer.do, answer.printed, "error" in answer]);
}

/**
 * @param {string} file
 * @param {string} source
 * @param {string} tracerScript
 */
function createTwin(file, source, tracerScript) {
  /** @type {ServerClass | undefined} */
  let Server;
  const run = (/** @type {ServerClass} */ value) => void (Server ??= value);
  const { probe, tracer } = createProbe(file);
  try {
    /** @type {{ instrument: typeof instrument }} */
    const bundle = new Function(`"use strict";${tracerScript}\nreturn tracer;`)();
    bundle.instrument(source)(probe, { run, IO });
  } catch {
    return null;
  } finally {
    // The learner has already seen what the top level prints.
    takePrinted();
  }
  return Server ? createGuest(Server, () => [], tracer) : null;
}

/**
 * Connects the instrumented code to the recorder of the step that is being traced, if any.
 * @param {string} file
 * @returns {{ probe: Probe, tracer: Tracer }}
 */
function createProbe(file) {
  /** @type {Recorder | undefined} */
  let recorder;
  /** @type {number[]} The lines of the calls and assignments that have begun, the innermost last. */
  const entered = [];
  /** @type {Probe} */
  const probe = {
    at(line) {
      if (!recorder?.isListening) return;
      recorder.credit();
      recorder.mark({ file, line });
      recorder.countLine();
    },
    after(line, caller) {
      if (!recorder?.isListening) return;
      const place = line > 0 ? { file, line, caller: caller || undefined } : undefined;
      if (place) recorder.mark(place);
      recorder.credit(() => place, place);
    },
    enter(line) {
      if (recorder) entered.push(line);
      return line;
    },
    leave(line, value, caller) {
      // An exception leaves its lines behind.
      entered.length = Math.max(0, entered.lastIndexOf(line));
      probe.after(line, caller);
      return value;
    },
    caller: () => entered.at(-1) ?? 0,
    watch(object) {
      if (recorder?.isListening) recorder.watch(object);
    },
  };
  /** @type {Tracer} */
  const tracer = (current) => {
    recorder = current;
    entered.length = 0;
    return () => (recorder = undefined);
  };
  return { probe, tracer };
}

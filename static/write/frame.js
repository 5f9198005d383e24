// One frame with its worker, as the page sees it. Whatever the worker sends is untrusted.

/** @import { Request } from "./worker.js" */

/**
 * The last report before a timeout: the worker began this step, or it finished it. Null if there was none.
 * @typedef {{ step: number, running: boolean } | null} Position
 * @typedef {{ text: string, snapshot?: Uint8Array } | { silentAt: Position }} Outcome
 * @typedef {"isolation" | "fetch" | "load" | "stopped" | "failed" | "closed"} Code
 */

/** Silence is counted in ticks, which stop while the computer sleeps or the page is busy. */
const TICK_MS = 100;
const MAX_ERROR_LENGTH = 2000;

export class SandboxError extends Error {
  /**
   * @param {Code} code
   * @param {string} message
   * @param {number} [line]
   */
  constructor(code, message, line) {
    super(message);
    this.code = code;
    this.line = line;
  }
}

export class Frame {
  #element = document.createElement("iframe");
  #port;
  /** @type {{ receive(data: any): void, fail(error: SandboxError): void } | null} */
  #pending = null;
  /** @type {SandboxError | null} */
  #ended = null;

  /** @param {string} script the bundle of worker.js */
  constructor(script) {
    const url = new URL("guest.html", import.meta.url);
    const { port1, port2 } = new MessageChannel();
    this.#port = port1;
    port1.addEventListener("message", ({ data }) => (this.#pending ? this.#pending.receive(data) : this.#refuse()));
    port1.start();
    const element = this.#element;
    const start = () => {
      if (!element.contentDocument?.getElementById("guest")) this.close(new SandboxError("fetch", url.pathname));
      else element.contentWindow?.postMessage(script, url.origin, [port2]);
    };
    element.addEventListener("load", start, { once: true });
    element.hidden = true;
    element.src = url.href;
    document.body.append(element);
  }

  /**
   * Sends a request and waits for its result. A silence beyond the limit closes the frame.
   * @param {Request} request
   * @param {(position: Position) => number} limitMs
   * @param {(json: string) => void} [onProgress]
   * @returns {Promise<Outcome>}
   */
  async send(request, limitMs, onProgress) {
    if (this.#ended) throw this.#ended;
    let timer;
    try {
      return await new Promise((resolve, reject) => {
        /** @type {Position} */
        let position = null;
        let ticks = 0;
        timer = setInterval(() => {
          if (ticks++ * TICK_MS < limitMs(position)) return;
          resolve({ silentAt: position });
          this.close();
        }, TICK_MS);
        const receive = (/** @type {any} */ data) => {
          const { type, step, text } = data ?? {};
          ticks = 0;
          if ((type === "step" || type === "stepped") && Number.isSafeInteger(step)) position = { step, running: type === "step" };
          else if (typeof text !== "string") this.#refuse();
          else if (type === "progress") onProgress?.(text);
          else if (type === "done") resolve({ text, snapshot: request.type === "snapshot" ? data.snapshot : undefined });
          else this.close(readError(request, data));
        };
        this.#pending = { receive, fail: reject };
        // oxlint-disable-next-line unicorn/require-post-message-target-origin -- A port takes no origin.
        this.#port.postMessage(request);
      });
    } finally {
      clearInterval(timer);
      this.#pending = null;
    }
  }

  /** Removing the frame ends its worker. */
  close(error = new SandboxError("closed", "The sandbox was closed.")) {
    this.#ended ??= error;
    this.#port.close();
    this.#element.remove();
    this.#pending?.fail(error);
  }

  #refuse() {
    this.close(new SandboxError("failed", "The sandbox sent an unexpected message."));
  }
}

/**
 * Takes the code from the request where it can, since the worker runs a learner's code after `prepare`.
 * @param {Request} request
 * @param {{ code: unknown, text: string, line: any }} error
 */
function readError({ type }, { code, text, line }) {
  const message = text.slice(0, MAX_ERROR_LENGTH);
  if (type === "load") return new SandboxError("load", message, Number.isSafeInteger(line) && line > 0 ? line : undefined);
  return new SandboxError(type === "prepare" && code === "isolation" ? code : "failed", message);
}

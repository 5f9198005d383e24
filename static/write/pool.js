// Runs the parts of a job in two sandboxes at once. The result is the same as if they ran in turn.

import { SandboxError } from "./frame.js";
import { createSandbox } from "./sandbox.js";

/**
 * Starts sandboxes for one source. The second one is started only for a job of several parts.
 * @param {"python" | "javascript"} language
 */
export function createPool(language) {
  const sandboxes = [createSandbox(language)];
  let closed = false;

  /**
   * Returns the replies up to the first failure. The progress is that of the first unfinished part.
   * @param {string} source
   * @param {string[]} parts
   * @param {string} words
   * @param {(json: string) => void} onProgress
   */
  async function run(source, parts, words, onProgress) {
    if (closed) throw new SandboxError("closed", "The sandbox was closed.");
    if (parts.length > sandboxes.length && navigator.hardwareConcurrency > 1) sandboxes[1] ??= createSandbox(language);
    /** @type {{ reply: Promise<string>, progress?: string }[]} */
    const begun = [];
    /** @type {string[]} */
    const replies = [];
    let hasFailed = false;

    /** @param {ReturnType<typeof createSandbox>} sandbox */
    function beginNext(sandbox) {
      const nth = begun.length;
      if (hasFailed || nth === parts.length) return;
      const tell = (/** @type {string} */ json) => {
        begun[nth].progress = json;
        if (nth === replies.length) onProgress(json);
      };
      const reply = sandbox.run(source, parts[nth], words, tell);
      begun.push({ reply });
      // This runs before the loop below hears of the reply, so the next part has begun by then.
      reply.then(
        (text) => (isPass(text) ? beginNext(sandbox) : (hasFailed = true)),
        () => (hasFailed = true),
      );
    }

    sandboxes.forEach(beginNext);
    for (let nth = 0; nth < parts.length && replies.every(isPass); nth++) {
      if (begun[nth].progress) onProgress(begun[nth].progress ?? "");
      replies.push(await begun[nth].reply);
    }
    return replies;
  }

  return {
    run,
    close() {
      closed = true;
      for (const sandbox of sandboxes) sandbox.close();
    },
  };
}

/** @param {string} reply */
function isPass(reply) {
  return reply.startsWith('{"Passed"');
}

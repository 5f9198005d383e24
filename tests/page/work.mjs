// Work for the page's worker, to measure how fast it is.

/** A search as the native bench makes it: gestures of three servers. */
export const wanted = {
  goal: "violated", from: null, servers: 3, rulesOff: [], messages: false,
  terms: 4, entries: 3, restarts: 2, held: 1, steps: 1000, memoryMb: 160,
};

/** In the page: does a job in the worker, and says how far its last progress was, and when. */
export function searched(job) {
  window.wavetank.pause();
  const address = (name) => new URL(document.querySelector(`meta[name="${name}"]`).content, document.baseURI).href;
  const file = document.querySelector('meta[name="page-worker"]')?.content ?? "worker.js";
  const worker = new Worker(file, { type: "module" });
  return new Promise((resolve, reject) => {
    let first = null;
    let last = null;
    worker.onmessage = ({ data }) => {
      const news = JSON.parse(data);
      const now = performance.now();
      if (news.progress) {
        first ??= now;
        last = { states: news.progress.states, seconds: (now - first) / 1000 };
      } else if (news.notFound) {
        worker.terminate();
        resolve(last);
      } else {
        reject(new Error(data));
      }
    };
    // Builds up to 0.3, which `--against` may compare, take `words` and have no such element.
    const catalogue = document.querySelector('meta[name="words-en"]')?.content;
    // Up to 0.4, the page's own module does the jobs.
    const owner = document.querySelector('meta[name="page-jobs-wasm"]') ? "page-jobs" : "page";
    worker.postMessage({ module: address(`${owner}-module`), wasm: address(`${owner}-wasm`), catalogue, words: "", job, files: [] });
  });
}

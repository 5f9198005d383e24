// Long work beside the page, in the page's own module or in that of trials (src/bin/trials.rs). Each message has a job, and the
// first also says where the module and its messages are. Answers go back as they come, in the order of the jobs.

/** @typedef {(job: string, files: File[]) => void} RunJob */

/** @param {string} address */
async function download(address) {
  const response = await fetch(address);
  if (!response.ok) throw new Error(`${response.url}: HTTP ${response.status}`);
  return response;
}

/**
 * Starts a module. Trials need no catalogue.
 * @param {{ module: string, wasm: string, catalogue?: string }} addresses
 * @returns {Promise<RunJob>}
 */
async function start({ module, wasm, catalogue }) {
  const [{ default: init, runTrials }, code, words] = await Promise.all([
    import(module),
    download(wasm),
    catalogue && download(catalogue).then((response) => response.text()),
  ]);
  await init({ module_or_path: code });
  if (runTrials) return (job) => postMessage(runTrials(job));
  // The page's module has put this function there, since it found no page.
  return (job, files) => Reflect.get(self, "wavetankWork")(job, words, postMessage.bind(self), files);
}

/** @type {Promise<RunJob> | undefined} */
let started;

addEventListener("message", async ({ data }) => {
  try {
    started ??= start(data);
    (await started)(data.job, data.files);
  } catch (error) {
    postMessage(JSON.stringify({ failed: `The worker failed: ${error}` }));
  }
});

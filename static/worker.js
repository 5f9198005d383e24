// Long work beside the page: the page's own module, started a second time in a worker. Each message has a job, and the first
// also says where the module and its messages are. Answers go back as they come.

/** Starts the module, and returns the text of the catalogue. */
const start = async (module, wasm, catalogue) => {
  const [{ default: init }, ...responses] = await Promise.all([import(module), fetch(wasm), fetch(catalogue)]);
  const failed = responses.find(({ ok }) => !ok);
  if (failed) throw new Error(`${failed.url}: HTTP ${failed.status}`);
  await init({ module_or_path: responses[0] });
  return responses[1].text();
};

onmessage = async ({ data: { module, wasm, catalogue, job, files } }) => {
  try {
    const words = module && (await start(module, wasm, catalogue));
    // The module has put this function there, since it found no page.
    self.wavetankWork(job, words, (news) => postMessage(news), files);
  } catch (error) {
    postMessage(JSON.stringify({ failed: `The worker failed: ${error}` }));
  }
};

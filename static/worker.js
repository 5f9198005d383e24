// Long work beside the page: the page's own module, started a second time in a worker. Each message has a job, and the first
// also says where the module lies and how many of its parts are needed. Answers go back as they come.

onmessage = async ({ data: { module, wasm, parts, words, job, files } }) => {
  try {
    if (module) await (await import(module)).default({ module_or_path: wasm, parts });
    // The module has put this function there, since it found no page.
    self.wavetankWork(job, words, (news) => postMessage(news), files);
  } catch (error) {
    postMessage(JSON.stringify({ failed: `The worker failed: ${error}` }));
  }
};

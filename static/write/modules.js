// Loads scripts in the worker, whose policy allows them only from blob: addresses.

/** @param {string} source */
export function moduleUrl(source) {
  return URL.createObjectURL(new Blob([source], { type: "text/javascript" }));
}

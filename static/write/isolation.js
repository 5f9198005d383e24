// What the worker does before any learner's code runs: it checks that it is isolated, and gives up what it doesn't need.

/** Globals that start threads, send messages or end the worker. The policy and the opaque origin deal with the rest. */
const REMOVED = ["Worker", "SharedWorker", "BroadcastChannel", "MessageChannel", "WebTransport", "postMessage", "reportError", "close"];
/** Classes whose methods are called on the port, on the judge's callbacks or on its memory. */
const FROZEN = ["MessageEvent", "Function", "Uint8Array", "DataView", "TextDecoder", "TextEncoder"];

/**
 * Removes what a browser offers in spite of the opaque origin: WebKit gives such a worker a cache storage of its own, and
 * service workers. Pyodide would try `importScripts`, which the policy reports as an error.
 */
export function removeUnusedApis() {
  removeProperties(globalThis, ["caches", "importScripts"]);
  removeProperties(navigator, ["serviceWorker"]);
}

/**
 * Deletes properties from an object and its prototypes.
 * @param {object} object
 * @param {string[]} names
 */
function removeProperties(object, names) {
  for (let owner = object; owner; owner = Object.getPrototypeOf(owner)) {
    for (const name of names) Reflect.deleteProperty(owner, name);
  }
}

/** Says what is wrong with the isolation, if anything. No probe names a real address. */
export async function findLeak() {
  if (globalThis.origin !== "null") return "The worker has the page's origin.";
  /** @type {[string, () => unknown][]} */
  const probes = [
    ["The policy that blocks the network is not in force.", () => fetch("data:,")],
    ["IndexedDB is open to the worker.", openDatabase],
    ["The cache storage is open to the worker.", () => caches.keys()],
    ["The file storage is open to the worker.", () => navigator.storage.getDirectory()],
  ];
  for (const [leak, probe] of probes) {
    try {
      await probe();
      return leak;
    } catch {
      // Refused, as it must be.
    }
  }
  return undefined;
}

function openDatabase() {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open("wavetank-probe");
    request.addEventListener("success", resolve);
    request.addEventListener("error", reject);
  });
}

export function lockGlobals() {
  removeProperties(globalThis, REMOVED);
  for (const name of FROZEN) {
    Object.freeze(Reflect.get(globalThis, name).prototype);
    Object.defineProperty(globalThis, name, { writable: false, configurable: false });
  }
  Object.freeze(Object.getPrototypeOf(Uint8Array.prototype));
  Object.freeze(WebAssembly.Memory.prototype);
}

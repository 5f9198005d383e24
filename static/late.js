// The loader of a page that was cut in parts (docs/loading.md): starts the first, has each further one fetched once the one
// before is drawn, and says so if it does not come. `cargo xtask dist` puts this in front of wasm-bindgen's glue, in which `begin`
// and `imports` are its own functions, and fills in the names of files: WORDS, and STYLES and PARTS, which have a style sheet and [module, words]
// for the learner's part and for the tools. Where the page ships whole, PARTS is empty. `trunk serve` does without.

import { begin, imports } from "./glue.js";

/** A file beside this one. */
const beside = (name) => new URL(`./${name}`, import.meta.url);

const inPage = typeof document === "object";

/** How many of PARTS are in place. */
let placed = 0;
const resolvers = [];
const [arrived, complete] = PARTS.map(() => new Promise((resolve) => resolvers.push(resolve)));
/**
 * For the module (src/ui/browser/late.rs) and for tests. `arrived` resolves with the learner's part, and `complete` with the last,
 * when `state` becomes "here" and `at` has the time. `asked` has the times of synchronous fetches, of which there should be none.
 */
const told = (globalThis.wavetankLate ??= { state: PARTS.length ? "waiting" : "here", arrived, complete, at: null, asked: [] });

/** What a part imports: the functions of JavaScript, and under "" the first part's exports and the slots of its table. */
let shared = null;

/** What the page says, for the module to take: src/ui/browser/language.rs. */
const words = (globalThis.wavetankWords ??= []);

/** Puts one of PARTS in place, unless the last resort was quicker. */
const place = (index, module) => {
  if (placed > index) return;
  new WebAssembly.Instance(module, shared);
  placed += 1;
  if (placed === PARTS.length) Object.assign(told, { state: "here", at: performance.now() });
  resolvers[index]();
  // The last resort comes here in the middle of the module's work, which has to end first.
  if (inPage) queueMicrotask(release);
};

/** The text of a file, for which everything waits. */
const textNow = (name, charset) => {
  const request = new XMLHttpRequest();
  request.open("GET", beside(name), false);
  request.overrideMimeType(`text/plain; charset=${charset}`);
  request.send();
  if (request.status !== 200) throw new Error(`a part of the page did not load: ${request.status}`);
  return request.responseText;
};

/** The last resort: code is called that needs `count` of PARTS, so everything waits for them. */
const placeNow = (count) => {
  while (placed < count) {
    const [wasm, text] = PARTS[placed];
    told.asked.push(performance.now());
    words.push(textNow(text, "utf-8"));
    // A synchronous request gives no bytes, but text in which each byte is a character.
    place(placed, new WebAssembly.Module(Uint8Array.from(textNow(wasm, "x-user-defined"), (letter) => letter.charCodeAt(0))));
  }
};

/** A file, or an error. */
const answer = async (url, options) => {
  const response = await fetch(url, options);
  if (!response.ok) throw new Error(`the server returned ${response.status}`);
  return response;
};

/** Has the words of a file ready for the module. */
const learn = async (name, options) => words.push(await (await answer(beside(name), options)).text());

/** Compiles a module while it comes, also from a server that does not say what it is. */
const compiled = async (url, options) => {
  const response = await answer(url, options);
  const streams = response.headers.get("content-type")?.startsWith("application/wasm") && WebAssembly.compileStreaming;
  return streams ? WebAssembly.compileStreaming(response) : WebAssembly.compile(await response.arrayBuffer());
};

/**
 * The same in a worker, which runs this very file. Receiving megabytes would hold up the frames of a running cluster. Where there
 * is no such worker, the page does it itself.
 */
const compiledAside = (url, options) =>
  new Promise((resolve) => {
    const worker = new Worker(import.meta.url, { type: "module", name: "compiler" });
    worker.onmessage = worker.onmessageerror = worker.onerror = ({ data }) => {
      worker.terminate();
      resolve(data);
    };
    worker.postMessage([url.href, options]);
  })
    .catch(() => {})
    .then((outcome) => (outcome?.failed ? Promise.reject(new Error(outcome.failed)) : (outcome ?? compiled(url, options))));

if (!inPage && globalThis.name === "compiler") {
  onmessage = ({ data }) => compiled(...data).then(postMessage, ({ message }) => postMessage({ failed: message })).catch(() => postMessage(null));
}

/** Lets the browser draw and handle input between two long pieces of work. */
const nextTask = () => new Promise((resolve) => setTimeout(resolve));

/** The module of a part, once its words and the styles are there too. */
const fetchPart = async (index, compile, options) => {
  const [wasm, text] = PARTS[index];
  const [module] = await Promise.all([compile(beside(wasm), options), learn(text, options), inPage && style(index)]);
  await nextTask();
  return module;
};

/** Starts the page with as few parts as it needs. A worker has no use for less than all. */
export default async ({ module_or_path: url }) => {
  const object = { ...imports(), late: { load: placeNow } };
  const parts = PARTS.slice(0, inPage ? needed() : PARTS.length).map((_, index) => fetchPart(index, compiled));
  const [module, , ...modules] = await Promise.all([compiled(url), learn(WORDS), ...parts]);
  const instance = new WebAssembly.Instance(module, object);
  const { exports } = instance;
  shared = { ...object, "": new Proxy({}, { get: (_, name) => exports[name] ?? exports.$t0.get(+name) }) };
  modules.forEach((part, index) => place(index, part));
  await nextTask();
  if (inPage && placed < PARTS.length) {
    HELD.forEach((kind) => addEventListener(kind, hold, { capture: true, passive: false }));
    fetchRest();
  } else if (inPage && !PARTS.length) {
    STYLES.forEach((_, index) => style(index));
    stay();
  }
  begin(instance, module);
};

/** How many of PARTS the page needs before it starts. */
const needed = () => {
  const names = [...new URLSearchParams(location.search).keys()];
  // A teacher's lesson may need anything.
  if (document.querySelector("[name=course-title]") || location.search.includes(".md")) return 2;
  if (location.hash.length > 1 || names.some((name) => !/^(seed|servers|lesson|step)$/.test(name))) return 2;
  try {
    // The run that a tab goes on with may have anything in it.
    if (localStorage["wavetank.tools"] === "on" || sessionStorage["wavetank.tab"]) return 2;
    // The first part knows a theme, its own language, and what every visit leaves. Other projects may share the origin.
    if (Object.keys(localStorage).some((key) => /^wavetank\.(?!journal\.|(theme|language)$)/.test(key))) return 1;
  } catch {
    // Forbidden: then there is nothing in it either.
  }
  return document.documentElement.lang === "en" && names.every((name) => name === "seed") ? 0 : 1;
};

/** Resolves when the page has drawn what it can draw by now. */
const drawn = () =>
  new Promise((resolve) => {
    addEventListener("wavetank-drawn", () => requestAnimationFrame(() => setTimeout(resolve)), { once: true });
    // A tab in the background has no frames.
    setTimeout(resolve, 3000);
  });

/** Fetches the missing parts in turn. Fetched together, they would share the line; fetched earlier, they would delay frames. */
const fetchRest = async () => {
  for (let index = placed; index < PARTS.length; index += 1) {
    await drawn();
    let options;
    while (placed <= index) {
      try {
        place(index, await fetchPart(index, compiledAside, options));
      } catch (error) {
        if (placed <= index) await failed(error, [arrived, complete][index]);
        // What a cache holds may be what was wrong.
        options = { cache: "reload" };
      }
    }
  }
};

/** Says that a part did not come. Resolves when the user retries, or when a synchronous fetch brings the part. */
const failed = async (error, arrival) => {
  console.info(`A part of the page did not load: ${error.message}`);
  told.state = "failed";
  const before = placed;
  const isReplaced = await replaced();
  if (placed === before) {
    const text = "Part of Wavetank did not load. The cluster keeps running, but panels and tools are missing. Check the connection.";
    await Promise.race([arrival, new Promise((again) => (isReplaced ? sayReplaced() : say("alert", text, "Try again", again)))]);
  }
  if (placed < PARTS.length) told.state = "waiting";
  if (placed === before) say("status", WAITING);
};

/** Whether what is published now is another build: its page names another script than this one. */
const replaced = async () => {
  try {
    const response = await fetch(new URL(".", document.baseURI), { cache: "no-store" });
    return response.ok && !(await response.text()).includes(import.meta.url.split("/").pop());
  } catch {
    return false;
  }
};

/* Input that would need a missing part waits, and is handled when that has arrived. */

const WAITING = "One moment: the rest of Wavetank is still loading.";
/** Dispatched again later. */
const KEPT = ["click", "dblclick", "auxclick", "contextmenu", "keydown", "keyup", "input", "change", "submit", "hashchange", "popstate"];
/** Of no use later. */
const DROPPED = [
  ..."pointerdown pointerup pointermove pointerover pointerout pointerenter pointerleave pointercancel".split(" "),
  ..."mousedown mouseup mousemove mouseover mouseout mouseenter mouseleave wheel".split(" "),
  ..."touchstart touchmove touchend dragstart dragenter dragover drop paste".split(" "),
];
const HELD = [...KEPT, ...DROPPED];
/** The controls that the learner's part handles (tests/page/learner.mjs). */
const LEARNER = "main,[data-do=show-lessons],[data-do=show-examples],[data-do=explore],[data-do=start-course]";
/** The events that wait, each with its target. */
const held = [];

const isField = (target) => target.matches?.("input:not([type=range]), textarea, select, [contenteditable]");

/** Whether an event may need the tools: files, another address, a shortcut, or a control that is not the learner's. */
const needsTools = ({ type, key, ctrlKey, metaKey }, target) => {
  if (/^(dr|paste|hash|pop)/.test(type)) return true;
  if (type === "keydown") return isField(target) ? (ctrlKey || metaKey) && key === "k" : /^[^\d ]$/.test(key);
  const control = type !== "keyup" && KEPT.includes(type) && target.closest?.("button, input, select");
  return control && (!control.closest(LEARNER) || control.matches("[data-do=show-story]"));
};

const hold = (event) => {
  const { target, type } = event;
  const own = target.closest?.("#late button") && !/^(dragover|drop)$/.test(type);
  // Once something waits, all that follows does, so that the order is kept.
  if (!own && placed && !held.length && !needsTools(event, target)) return;
  if (!(target instanceof Node) && !KEPT.includes(type)) return;
  event.stopImmediatePropagation();
  // The notice's own button works at once. The module must not hear of it, since its listeners may be missing.
  if (own) return type === "click" && target.onclick();
  // Else the browser would open the file.
  if (["dragover", "drop"].includes(type)) event.preventDefault();
  if (!KEPT.includes(type)) return;
  // Keys that write into a field, move through the page or belong to the browser do so now.
  const writes = type.startsWith("key") && (isField(target) || event.ctrlKey || event.metaKey || event.altKey || event.key === "Tab");
  if (event.cancelable && !writes) event.preventDefault();
  held.push([event, target]);
  if (told.state === "waiting") say("status", WAITING);
};

/** A part has arrived: dispatches what was held, in its order. What needs a further part is held again. */
const release = () => {
  document.getElementById("late")?.remove();
  if (placed === PARTS.length) {
    HELD.forEach((kind) => removeEventListener(kind, hold, { capture: true }));
    stay();
  }
  for (let index = 0; index < placed; index += 1) style(index);
  for (const [event, target] of held.splice(0)) {
    if (target.isConnected !== false) target.dispatchEvent(new event.constructor(event.type, event));
  }
};

/**
 * Has the page kept for a visit without a network (static/offline.js). Some browsers and frames don't allow it: then it needs one.
 * Storing all files costs frames on a slow machine, so it waits for the first election to pass, or for the first input.
 */
const stay = async () => {
  await new Promise((resolve) => {
    setTimeout(resolve, 10_000);
    for (const kind of ["pointerup", "keyup"]) addEventListener(kind, resolve, { once: true });
  });
  await navigator.serviceWorker?.register(new URL("offline.js", document.baseURI)).catch(() => {});
};

const styling = [];

/** Fetches the styles of one of PARTS. The page works without them, and after a failure the next call tries again. */
const style = (index) =>
  (styling[index] ??= new Promise((resolve) => {
    const link = Object.assign(document.createElement("link"), { rel: "stylesheet", href: beside(STYLES[index]), onload: resolve });
    link.onerror = () => {
      link.remove();
      styling[index] = null;
      resolve();
    };
    document.head.append(link);
  }));

const sayReplaced = () =>
  say("alert", "A new version of Wavetank has been published. Reload the page to use it; your run is kept.", "Reload", () => location.reload());

/** A sentence at the foot of the page, and what can be done. */
const say = (role, text, name, act) => {
  let notice = document.getElementById("late");
  if (!notice) {
    notice = document.createElement("div");
    notice.id = "late";
    document.body.append(notice);
  }
  notice.setAttribute("role", role);
  notice.replaceChildren(text);
  if (!name) return;
  const button = document.createElement("button");
  button.className = "button";
  button.textContent = name;
  button.onclick = act;
  notice.append(" ", button);
};

/** A piece that is fetched on demand did not come: was it that the page was published anew? */
if (inPage) {
  addEventListener("wavetank-missing", async () => {
    if (PARTS.length && (await replaced())) sayReplaced();
  });
}

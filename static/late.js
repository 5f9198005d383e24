// The loader of the published page (tools/wasm-split/README.md): starts the first part, fetches the others in turn, and says so
// if one does not come. `cargo xtask dist` bundles it with wasm-bindgen's glue, and fills in the names of files: WORDS, and for
// each later part [module, words] in PARTS and a style sheet or "" in STYLES. Where the page ships whole, PARTS is empty.

import { begin, imports } from "./glue.js";

/** A file beside this one. */
const beside = (name) => new URL(`./${name}`, import.meta.url);

const inPage = typeof document === "object";

/** How many of PARTS are in place. */
let placed = 0;
/** How many of PARTS the user waits for. */
let awaited = 0;
/** Whether a call into the module was cut short. Its state can't be trusted then. */
let halted = false;
const resolvers = [];
const arrivals = PARTS.map(() => new Promise((resolve) => resolvers.push(resolve)));
/**
 * For the module (src/ui/browser/gate.rs), which counts PARTS from 1, and for tests. With the last part, `state` becomes "here"
 * and `at` has the time. `asked` has the times of synchronous fetches.
 */
const told = (globalThis.wavetankLate ??= {
  state: PARTS.length ? "waiting" : "here",
  at: null,
  asked: [],
  has: (part) => placed >= Math.min(part, PARTS.length),
  arrival: (part) => arrivals[part - 1],
  announceWait: (part) => {
    awaited = Math.max(awaited, part);
    if (placed >= part) return;
    if (told.state === "waiting") say("status", "waiting");
    else document.getElementById("late")?.style.removeProperty("display");
  },
  loadNow: (part) => placeNow(part),
});

/** What a part imports: the functions of JavaScript, and under "" the first part's exports and the slots of its table. */
let shared = null;

/** What the page says, for the module to take: src/ui/browser/language.rs. */
const words = (globalThis.wavetankWords ??= []);

/** Puts one of PARTS in place, unless the last resort was quicker. */
const place = (index, module) => {
  if (placed > index || halted) return;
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

/** Blocks until `count` of PARTS are in place: for `window.wavetank`, whose calls can't wait, and as the last resort. */
const placeNow = (count) => {
  if (halted) throw new Error(TEXTS.en.halted);
  while (placed < count) {
    const [wasm, text] = PARTS[placed];
    told.asked.push(performance.now());
    words.push(textNow(text, "utf-8"));
    // A synchronous request gives no bytes, but text in which each byte is a character.
    place(placed, new WebAssembly.Module(Uint8Array.from(textNow(wasm, "x-user-defined"), (letter) => letter.charCodeAt(0))));
  }
};

/** The last resort: the first part calls a function that its profile has missed. An error can't unwind Rust, so it ends the module. */
const placeOrHalt = (count) => {
  try {
    placeNow(count);
  } catch (error) {
    say("alert", "halted", "reload", () => location.reload());
    halted = true;
    throw error;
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

/** Starts the page with as few parts as it needs, or a worker with `parts` of them. */
export default async ({ module_or_path: url, parts: count }) => {
  const object = { ...imports(), late: { load: placeOrHalt } };
  const parts = PARTS.slice(0, inPage ? needed() : count).map((_, index) => fetchPart(index, compiled));
  const [module, , ...modules] = await Promise.all([compiled(url), learn(WORDS), ...parts]);
  const instance = new WebAssembly.Instance(module, object);
  const { exports } = instance;
  shared = { ...object, "": new Proxy({}, { get: (_, name) => exports[name] ?? exports.$t0.get(+name) }) };
  modules.forEach((part, index) => place(index, part));
  await nextTask();
  if (inPage && placed < PARTS.length) {
    if (!placed) HELD.forEach((kind) => addEventListener(kind, hold, { capture: true, passive: false }));
    fetchRest();
  } else if (inPage && !PARTS.length) {
    STYLES.forEach((_, index) => style(index));
    stay();
  }
  begin(instance, module);
};

/** How many of PARTS there are up to the tools. The last one has experiments, which wait for it themselves. */
const TOOLS = 3;

/** How many of PARTS the page needs before it starts. */
const needed = () => {
  const names = [...new URLSearchParams(location.search).keys()];
  // A teacher's lesson may need anything.
  if (document.querySelector("[name=course-title]") || location.search.includes(".md")) return TOOLS;
  if (location.hash.length > 1 || names.some((name) => !/^(seed|servers|lesson|step)$/.test(name))) return TOOLS;
  try {
    // A restored run may need any part. A returning visitor has them all in the cache.
    if (localStorage["wavetank.tools"] === "on" || sessionStorage["wavetank.tab"]) return PARTS.length;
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
    // Only the first two parts are drawn unasked.
    if (index < 2) await drawn();
    let options;
    while (placed <= index && !halted) {
      try {
        place(index, await fetchPart(index, compiledAside, options));
      } catch (error) {
        if (placed <= index) await failed(error, arrivals[index]);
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
    await Promise.race([arrival, new Promise((again) => (isReplaced ? sayReplaced() : say("alert", "failed", "again", again)))]);
  }
  if (placed < PARTS.length) told.state = "waiting";
  if (placed === before) say("status", "waiting");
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

/* Input waits for the learner's part. From then on, the module itself waits for what it lacks. */

/** Dispatched again later. */
const KEPT = ["click", "dblclick", "auxclick", "contextmenu", "keydown", "keyup", "input", "change", "submit", "hashchange", "popstate"];
/** Of no use later. */
const DROPPED = [
  ..."pointerdown pointerup pointermove pointerover pointerout pointerenter pointerleave pointercancel".split(" "),
  ..."mousedown mouseup mousemove mouseover mouseout mouseenter mouseleave wheel".split(" "),
  ..."touchstart touchmove touchend dragstart dragenter dragover drop paste".split(" "),
];
const HELD = [...KEPT, ...DROPPED];
/** The events that wait, each with its target. */
const held = [];

const isField = (target) => target.matches?.("input:not([type=range]), textarea, select, [contenteditable]");

const hold = (event) => {
  const { target, type } = event;
  const own = target.closest?.("#late button") && !/^(dragover|drop)$/.test(type);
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
  told.announceWait(1);
};

/** A part has arrived: dispatches what was held, in its order. */
const release = () => {
  if (placed >= awaited) document.getElementById("late")?.remove();
  HELD.forEach((kind) => removeEventListener(kind, hold, { capture: true }));
  if (placed === PARTS.length) stay();
  for (let index = 0; index < placed; index += 1) style(index).catch(() => {});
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

/** Fetches the styles of one of PARTS. After a failure, the next call tries again. */
const style = (index) =>
  (styling[index] ??= new Promise((resolve, reject) => {
    if (!STYLES[index]) return resolve();
    const link = Object.assign(document.createElement("link"), { rel: "stylesheet", href: beside(STYLES[index]), onload: resolve });
    link.onerror = () => {
      link.remove();
      styling[index] = null;
      reject(new Error(`${STYLES[index]} did not arrive`));
    };
    document.head.append(link);
  }));

/** The loader can't rely on the catalogues, which come with the parts. */
const TEXTS = {
  en: {
    waiting: "One moment: the rest of Wavetank is still loading.",
    failed: "Part of Wavetank did not load. The cluster keeps running, but panels and tools are missing. Check the connection.",
    halted: "Part of Wavetank did not load. Check the connection and reload the page; your run is kept.",
    replaced: "A new version of Wavetank has been published. Reload the page to use it; your run is kept.",
    again: "Try again",
    close: "Close",
    reload: "Reload",
  },
  zh: {
    waiting: "请稍候：Wavetank 的其余部分仍在加载。",
    failed: "Wavetank 的一部分未能加载。集群仍在运行，但缺少面板和工具。请检查网络连接。",
    halted: "Wavetank 的一部分未能加载。请检查网络连接并重新加载页面；你的运行已保存。",
    replaced: "Wavetank 已发布新版本。请重新加载页面；你的运行已保存。",
    again: "重试",
    close: "关闭",
    reload: "重新加载",
  },
};

const sayReplaced = () => say("alert", "replaced", "reload", () => location.reload());

/** A sentence at the foot of the page, and what can be done, by their names in TEXTS. */
const say = (role, text, name, act) => {
  if (halted) return;
  const texts = TEXTS[document.documentElement.lang] ?? TEXTS.en;
  let notice = document.getElementById("late");
  if (!notice) {
    notice = document.createElement("div");
    notice.id = "late";
    document.body.append(notice);
  }
  notice.style.removeProperty("display");
  notice.setAttribute("role", role);
  notice.replaceChildren(texts[text]);
  const offer = (label, onclick) => notice.append(" ", Object.assign(document.createElement("button"), { className: "button", textContent: texts[label], onclick }));
  if (name) offer(name, act);
  // It may cover controls that still work. It comes back when the user asks for what is missing.
  if (text === "failed") offer("close", () => (notice.style.display = "none"));
};

/** A piece that is fetched on demand did not come: was it that the page was published anew? */
if (inPage) {
  addEventListener("wavetank-missing", async () => {
    if (PARTS.length && (await replaced())) sayReplaced();
  });
}

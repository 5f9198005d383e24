// The loader of a page that was cut in two (docs/two-halves.md): starts the first half, has the second fetched once
// the first is drawn, and says so if it does not come. `cargo xtask dist` puts this in front of
// wasm-bindgen's glue, in which `begin` and `imports` are its own functions, and fills in the names of files: LATE and STYLE,
// WORDS and LATE_WORDS. Where the page ships whole, LATE and LATE_WORDS are empty. `trunk serve` does without.

import { begin, imports } from "./glue.js";

/** The files of the second half, beside this one. */
const beside = (name) => new URL(`./${name}`, import.meta.url);

const inPage = typeof document === "object";

let tell = null;
const here = new Promise((resolve) => (tell = resolve));
/**
 * For the module, which may wait for `arrived`; for tests, and for those who wonder: `asked` has the times of synchronous
 * fetches, of which there should be none.
 */
const told = (globalThis.wavetankLate ??= { arrived: here });
Object.assign(told, { state: LATE ? "waiting" : "here", at: null, asked: [] });
if (!LATE) tell();

/** What the second half shares with the first: the functions of JavaScript, memory, tables and globals. */
let shared = null;
let arriving = null;

/** What the page says, for the module to take: src/ui/browser/language.rs. */
const words = (globalThis.wavetankWords ??= []);

/** Puts the second half in place. Nothing may be awaited between the question and the answer. */
const place = (module) => {
  if (told.state === "here") return;
  new WebAssembly.Instance(module, shared);
  told.state = "here";
  told.at = performance.now();
  tell();
  arrived();
};

/** The text of a file, for which everything waits. */
const textNow = (name, charset) => {
  const request = new XMLHttpRequest();
  request.open("GET", beside(name), false);
  request.overrideMimeType(`text/plain; charset=${charset}`);
  request.send();
  if (request.status !== 200) throw new Error(`the second half of the page did not load: ${request.status}`);
  return request.responseText;
};

/** The last resort: code of the second half is called before it is there, so everything waits for it. */
const placeNow = () => {
  if (told.state === "here") return;
  told.asked.push(performance.now());
  words.push(textNow(LATE_WORDS, "utf-8"));
  // A synchronous request gives no bytes, but text in which each byte is a character.
  const bytes = Uint8Array.from(textNow(LATE, "x-user-defined"), (letter) => letter.charCodeAt(0));
  place(new WebAssembly.Module(bytes));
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

/** The second half, with its words and styles. */
const second = async (compile, options) => {
  const [module] = await Promise.all([compile(beside(LATE), options), learn(LATE_WORDS, options), inPage && style()]);
  await nextTask();
  return module;
};

/** Fetches the second half, once at a time. */
const arrive = (options) => {
  arriving ??= second(compiledAside, options).then(place).finally(() => (arriving = null));
  return arriving;
};

/** Starts the page: as quickly as it can be, where all that is asked for is a fresh run. A worker has no use for half a page. */
export default async ({ module_or_path: url }) => {
  const object = imports();
  if (LATE) object.late = { load: placeNow };
  const both = LATE && !(inPage && fresh());
  const [module, late] = await Promise.all([compiled(url), both ? second(compiled) : null, learn(WORDS)]);
  const instance = new WebAssembly.Instance(module, object);
  shared = { ...object, "": instance.exports };
  if (late) place(late);
  await nextTask();
  if (LATE && inPage && !late) {
    HELD.forEach((kind) => addEventListener(kind, hold, { capture: true, passive: false }));
    // Unpacking and validating the second half would take the processor from the first frames.
    addEventListener("wavetank-drawn", () => requestAnimationFrame(() => setTimeout(firstAttempt)), { once: true });
    // A tab in the background has no frames.
    setTimeout(firstAttempt, 3000);
  } else if (inPage && !LATE) {
    style();
    stay();
  }
  begin(instance, module);
};

/** Whether the page begins anew, in English: no run in the address, none in this tab, nothing preferred, and nothing set up but by a seed. */
const fresh = () => {
  try {
    // What every visit leaves, a theme and its own language, the first half knows.
    const ours = Object.keys(localStorage).filter((key) => !/^wavetank\.(journal\.|(theme|language)$)/.test(key));
    if (sessionStorage.length > 0 || ours.length > 0) return false;
  } catch {
    // Forbidden: then there is nothing in it either.
  }
  const names = [...new URLSearchParams(location.search).keys()];
  return document.documentElement.lang === "en" && location.hash.length < 2 && names.every((name) => name === "seed");
};

/** Looks for the second half in the background, and says if it does not come. */
const attempt = async (options) => {
  if (arriving || told.state === "here") return;
  try {
    await arrive(options);
  } catch (error) {
    if (told.state === "here") return;
    told.state = "failed";
    console.info(`The second half of the page did not load: ${error.message}`);
    if (await replaced()) return sayReplaced();
    say("alert", "Part of Wavetank did not load. The cluster keeps running, but panels and tools are missing. Check the connection.", "Try again", again);
  }
};

/** After a failure, people decide when to try again. */
const firstAttempt = () => told.state === "waiting" && attempt();

const again = () => {
  if (told.state !== "failed") return;
  told.state = "waiting";
  say("status", WAITING);
  // What a cache holds may be what was wrong.
  attempt({ cache: "reload" });
};

/** Whether what is published now is another build: its page names another second half. */
const replaced = async () => {
  try {
    const response = await fetch(new URL(".", document.baseURI), { cache: "no-store" });
    return response.ok && !(await response.text()).includes(LATE);
  } catch {
    return false;
  }
};

/* What somebody does before the second half is there would need it. It waits, and is done then. */

const WAITING = "One moment: the rest of Wavetank is still loading.";
/** Done again when the second half is there. */
const KEPT = ["click", "dblclick", "auxclick", "contextmenu", "keydown", "keyup", "input", "change", "submit", "hashchange", "popstate"];
/** Of no use later. */
const DROPPED = [
  ..."pointerdown pointerup pointermove pointerover pointerout pointerenter pointerleave pointercancel".split(" "),
  ..."mousedown mouseup mousemove mouseover mouseout mouseenter mouseleave wheel".split(" "),
  ..."touchstart touchmove touchend dragstart dragenter dragover drop paste".split(" "),
];
const HELD = [...KEPT, ...DROPPED];
const held = [];

const isField = (target) => target instanceof Element && target.matches("input, textarea, select, [contenteditable]");

const hold = (event) => {
  if (!(event.target instanceof Node) && !KEPT.includes(event.type)) return;
  event.stopImmediatePropagation();
  // The notice's own button works at once. The module must not hear of it, since its listeners need the second half.
  if (event.target.closest?.("#late button") && !/^(dragover|drop)$/.test(event.type)) return event.type === "click" && event.target.onclick();
  // Else the browser would open the file.
  if (["dragover", "drop"].includes(event.type)) event.preventDefault();
  if (!KEPT.includes(event.type)) return;
  const { target, type } = event;
  // Keys that write into a field, move through the page or belong to the browser do so now.
  const writes = type.startsWith("key") && (isField(target) || event.ctrlKey || event.metaKey || event.altKey || event.key === "Tab");
  if (event.cancelable && !writes) event.preventDefault();
  held.push(() => target.isConnected !== false && target.dispatchEvent(new event.constructor(type, event)));
  if (told.state === "waiting") say("status", WAITING);
};

/** Everything is there: what was held is done, in its order. */
const arrived = () => {
  if (!inPage) return;
  HELD.forEach((kind) => removeEventListener(kind, hold, { capture: true }));
  document.getElementById("late")?.remove();
  style();
  stay();
  held.splice(0).forEach((event) => event());
};

/** Has the page kept for a visit without a network (static/offline.js). Some browsers and frames don't allow it: then it needs one. */
const stay = () => navigator.serviceWorker?.register(new URL("offline.js", document.baseURI)).catch(() => {});

let styling = null;

/** Fetches the styles of what only the second half shows. The page works without them, and after a failure the next call tries again. */
const style = () =>
  (styling ??= new Promise((resolve) => {
    const link = Object.assign(document.createElement("link"), { rel: "stylesheet", href: beside(STYLE), onload: resolve });
    link.onerror = () => {
      link.remove();
      styling = null;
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
    if (LATE && (await replaced())) sayReplaced();
  });
}

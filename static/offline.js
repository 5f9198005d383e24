// The service worker of the published page: after one visit, Wavetank works without a network. tools/site/finish.mjs fills in
// FILES, the paths of all files beside index.html. Other projects may share the origin and even lie within the scope, so this
// touches only its own files.
"use strict";

const { scope } = registration;
const CACHE = `wavetank ${scope}`;
/** The cache that earlier versions shared among all copies of Wavetank on an origin. */
const SHARED_CACHE = "wavetank";
/** Files in it that only those versions had. */
const RETIRED = /^(late|language-zh)-[0-9a-f]{16}\.\w+$/;

/** The part of the name of a file or its folder that tells its content. Such a file never changes. */
const HASH = /-[0-9a-f]{16}(?=\.\w+$|\/)/;
/** The page itself is kept under the empty path. */
const PATHS = ["", ...FILES];
const STEMS = new Set(PATHS.map((path) => path.replace(HASH, "")));

/** The path within the scope, without what an address asks of the page: a seed, a lesson. */
const pathOf = (url) => url.slice(scope.length).split(/[?#]/)[0].replace(/^index\.html$/, "").replace(/^manual\/$/, "$&index.html");

/** Whether a file belongs to this copy of Wavetank, in this build or another. */
const isOwn = (url) => url.startsWith(scope) && STEMS.has(pathOf(url).replace(HASH, ""));

/** The manual and Write your own are each kept once they were used, and the large Python files once that language was. */
const groupOf = (path) => {
  if (path.startsWith("manual/")) return "manual";
  if (!/^write[-/]/.test(path)) return "page";
  return /\/python[^/]*$/.test(path) ? "python" : "write";
};

const listKept = async () => (await (await caches.open(CACHE)).keys()).map(({ url }) => pathOf(url));

const add = async (paths) => {
  const requests = paths.map((path) => new Request(scope + path, { cache: HASH.test(path) ? "default" : "no-cache" }));
  await (await caches.open(CACHE)).addAll(requests);
};

/** Keeps this build, all or nothing. The files of an earlier one stay as long as a tab shows it. */
const keep = async () => {
  const used = new Set(["page", ...(await listKept()).map(groupOf)]);
  await add(PATHS.filter((path) => used.has(groupOf(path))));
};

/** Fetches only what is missing, since each page of the manual asks for its group again. */
const keepGroup = async (group) => {
  const kept = await listKept();
  await add(PATHS.filter((path) => groupOf(path) === group && !kept.includes(path)));
};

/** Deletes the entries whose address `goes`, and the cache if none is left. */
const prune = async (name, goes) => {
  const cache = await caches.open(name);
  await Promise.all((await cache.keys()).filter(({ url }) => goes(url)).map((request) => cache.delete(request)));
  if ((await cache.keys()).length === 0) await caches.delete(name);
};

/** Files of earlier builds go. */
const tidy = async () => {
  await prune(CACHE, (url) => !PATHS.includes(pathOf(url)));
  await prune(SHARED_CACHE, (url) => isOwn(url) || (url.startsWith(scope) && RETIRED.test(pathOf(url))));
  await clients.claim();
};

/** Some hosts redirect `x.html` to `x`, and a browser refuses to navigate to a stored response that was redirected. */
const dropRedirect = (response) => (response?.redirected ? new Response(response.body, response) : response);

/** From the network, or from the cache if the network or the host fails. What never changes is not asked for twice, unless the page doubts it. */
const answer = async (request) => {
  const path = pathOf(request.url);
  const cache = await caches.open(CACHE);
  const kept = dropRedirect(await cache.match(scope + path));
  if (kept && HASH.test(path) && request.cache !== "reload") return kept;
  try {
    const response = await fetch(request);
    if (kept && response.status >= 500) return kept;
    // The page is not among FILES: a newer one would name files that are not kept yet. A full storage keeps no more.
    if (response.status === 200 && FILES.includes(path)) cache.put(scope + path, response.clone()).catch(() => {});
    return response;
  } catch (error) {
    if (kept) return kept;
    throw error;
  }
};

addEventListener("install", (event) => event.waitUntil(keep()));
addEventListener("activate", (event) => event.waitUntil(tidy()));
addEventListener("message", (event) => event.waitUntil(keepGroup(event.data)));
addEventListener("fetch", (event) => {
  const { method, url } = event.request;
  if (method === "GET" && isOwn(url)) event.respondWith(answer(event.request));
});

// The offline copy: one cache, which can hold several builds without mixing them.
//
// A file with a hash in its path is stored under that path, and any other under its path and its build. The page is stored
// last, so it always names a complete build. An older worker reads what a newer one stores: another layout needs another cache.

import { isPacked, unpack } from "../unpack.js";

export const worker = /** @type {ServiceWorkerGlobalScope & { BUILD: string, FILES: string[] }} */ (/** @type {unknown} */ (self));
export const { scope } = worker.registration;
/** This worker's build, and its files except index.html. tools/site/finish.mjs fills them in. */
export const { BUILD, FILES } = worker;
/** The part of the name of a file or its folder that tells its content. Such a file never changes. */
export const HASH = /-[0-9a-f]{16}(?=\.\w+$|\/)/;

const CACHE = `wavetank builds ${scope}`;
/** The cache of release 0.5, and the one that still earlier releases shared among all sites of an origin. */
const OLD_CACHE = `wavetank ${scope}`;
const SHARED_CACHE = "wavetank";
/** Files that only earlier releases had. */
const RETIRED = /^(late|language-zh|page|words)-[0-9a-f]{16}\.\w+$/;
const STEMS = new Set(["", ...FILES].map((path) => path.replace(HASH, "")));

/**
 * The path within the scope, without a query. That of the page is empty.
 * @param {string} url
 */
export const pathOf = (url) => url.slice(scope.length).split(/[?#]/)[0].replace(/^index\.html$/, "").replace(/^manual\/$/, "$&index.html");

/**
 * Whether a file belongs to this site, in this build or another. Other projects may lie within the scope.
 * @param {string} path
 */
export const isOwn = (path) => STEMS.has(path.replace(HASH, ""));

/** @param {Response} response */
const buffer = async (response) => new Response(await response.arrayBuffer(), response);

/** @type {(path: string, build?: string) => string} */
const keyOf = (path, build) => (path === "" || HASH.test(path) ? scope + path : `${scope}${path}?${build}`);

/** @type {(path: string, build?: string) => Promise<Response | undefined>} */
export const read = (path, build) => caches.match(keyOf(path, build), { cacheName: CACHE, ignoreVary: true });

/**
 * @param {string} path
 * @param {Response} response
 * @param {string} [build]
 */
export async function write(path, response, build) {
  // If a full storage dropped the stream halfway, the decoder would stay locked.
  const file = isPacked(path, response) ? await buffer(unpack(response)) : response;
  await (await caches.open(CACHE)).put(keyOf(path, build), file);
}

/** @param {Response | undefined} page */
export const buildOf = async (page) => page && /build-[0-9a-f]{16}/.exec(await page.clone().text())?.[0];

/**
 * A host may answer every unknown path with index.html.
 * @param {string} path
 * @param {Response} response
 */
export const isFile = (path, { status, headers }) =>
  status === 200 && (path === "" || path.endsWith(".html") || !headers.get("content-type")?.startsWith("text/html"));

/**
 * Downloads a whole file, as the host has it now.
 * @param {string} path
 */
export async function download(path) {
  const response = await fetch(scope + path, { cache: HASH.test(path) ? "default" : "no-cache" });
  if (!isFile(path, response)) throw new Error(`The host does not have ${scope}${path}.`);
  // Some hosts redirect `x.html` to `x`, and a browser refuses to navigate to a stored response that was redirected.
  return buffer(response);
}

/**
 * Stores a file with a hash, unless it is there.
 * @param {string} path
 */
export async function keepHashed(path) {
  if (!(await read(path))) await write(path, await download(path));
}

/**
 * The manual and Write your own are each kept once they were used, and the large Python files once that language was.
 * @param {string} path
 */
function groupOf(path) {
  if (path.startsWith("manual/")) return "manual";
  if (!/^write[-/]/.test(path)) return "page";
  return /\/python[^/]*$/.test(path) ? "python" : "write";
}

/** @param {string} name of a cache */
async function listKeys(name) {
  return (await caches.has(name)) ? (await (await caches.open(name)).keys()).map(({ url }) => url) : [];
}

/** Downloads the page, and fails if the host has gone on to another build. */
async function downloadOwnPage() {
  const page = await download("");
  if ((await buildOf(page)) !== BUILD) throw new Error("The host has another build.");
  return page;
}

/**
 * Stores what is missing of a group of this build.
 * @param {string} group
 */
export async function keepGroup(group) {
  const kept = await listKeys(CACHE);
  const missing = FILES.filter((path) => groupOf(path) === group && !kept.includes(keyOf(path, BUILD)));
  await Promise.all(missing.filter((path) => HASH.test(path)).map(keepHashed));

  // Only the page tells which build a file without a hash came from.
  const unhashed = missing.filter((path) => !HASH.test(path));
  if (unhashed.length === 0) return;
  const responses = await Promise.all(unhashed.map(download));
  await downloadOwnPage();
  await Promise.all(unhashed.map((path, index) => write(path, responses[index], BUILD)));
}

/** Stores this build, with the groups that were used so far, and makes it the one that opens without a network. */
export async function keepBuild() {
  const kept = [...(await listKeys(CACHE)), ...(await listKeys(OLD_CACHE))];
  const groups = new Set(["page", ...kept.map(pathOf).map(groupOf)]);
  await Promise.all([...groups].map(keepGroup));
  await write("", await downloadOwnPage());
}

/**
 * Deletes entries, and the cache if none is left.
 * @param {string} name
 * @param {(url: string) => boolean} isStale
 */
async function prune(name, isStale) {
  const cache = await caches.open(name);
  await Promise.all((await cache.keys()).filter(({ url }) => isStale(url)).map((request) => cache.delete(request)));
  if ((await cache.keys()).length === 0) await caches.delete(name);
}

export async function deleteOtherBuilds() {
  const keys = new Set(["", ...FILES].map((path) => keyOf(path, BUILD)));
  await prune(CACHE, (url) => !keys.has(url));
  await caches.delete(OLD_CACHE);
  await prune(SHARED_CACHE, (url) => url.startsWith(scope) && (isOwn(pathOf(url)) || RETIRED.test(pathOf(url))));
}

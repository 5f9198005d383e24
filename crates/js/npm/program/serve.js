// Serves a folder to this computer only. It is written here, since the package has to install from its tarball without a registry.

import { once } from "node:events";
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { extname, join } from "node:path";
import { Mistake } from "./mistake.js";

const HOST = "127.0.0.1";
/** A browser keeps runs and progress by port, so the port should be the same each time. */
const PORT = 8080;

/** @type {Record<string, string>} */
const TYPES = {
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".mjs": "text/javascript; charset=utf-8",
  ".css": "text/css; charset=utf-8",
  ".json": "application/json",
  ".wasm": "application/wasm",
  ".woff2": "font/woff2",
  ".svg": "image/svg+xml",
  ".png": "image/png",
  ".jpg": "image/jpeg",
  ".jpeg": "image/jpeg",
  ".gif": "image/gif",
  ".webp": "image/webp",
  ".htm": "text/html; charset=utf-8",
  ".pdf": "application/pdf",
  ".mp4": "video/mp4",
  ".webm": "video/webm",
};

/** @typedef {(path: string) => Promise<string | Buffer | undefined>} Reader Reads a file by its path in the site. */

/**
 * @param {string} folder
 * @returns {Reader}
 */
const createFolderReader = (folder) => (path) => readFile(join(folder, path));

/**
 * The file that a request asks for. No name in its path may begin with a dot, so it is neither hidden nor outside the folder.
 * @param {Reader} read
 * @param {string} url
 */
async function find(read, url) {
  const path = decodeURIComponent(url.split("?")[0]).replace(/\/$/, "/index.html");
  const body = /^[^/]|[/\\]\.|:/.test(path) ? undefined : await read(path.slice(1));
  if (body === undefined) return undefined;
  return { type: TYPES[extname(path).toLowerCase()] ?? (body.includes("\0") ? "application/octet-stream" : "text/plain; charset=utf-8"), body };
}

/**
 * Where to redirect a request for a folder without its slash. The address is relative, so it stays on this host.
 * @param {Reader} read
 * @param {string} url
 */
async function findRedirect(read, url) {
  const [path] = url.split("?");
  const index = await find(read, `${path}/`).catch(() => undefined);
  return index && `./${path.split("/").at(-1)}/${url.slice(path.length)}`;
}

/**
 * @param {Reader} read
 * @param {string} url
 */
async function answer(read, url) {
  const file = await find(read, url).catch(() => undefined);
  const headers = { "content-type": file?.type ?? "text/plain", "cache-control": "no-cache", "x-content-type-options": "nosniff" };
  if (file) return { status: 200, headers, body: file.body };

  const location = await findRedirect(read, url);
  if (location) return { status: 301, headers: { ...headers, location }, body: Buffer.from("Moved.\n") };
  return { status: 404, headers, body: Buffer.from("Not found.\n") };
}

/**
 * The response to a request for a file, for the page's tests.
 * @param {string} folder
 * @param {string} url
 */
export const answerRequest = (folder, url) => answer(createFolderReader(folder), url);

/**
 * @param {string} folder A site, or a course's folder.
 * @param {string} page The built page.
 * @returns {Promise<Reader>}
 */
async function open(folder, page) {
  /** @param {string} name */
  const has = (name) => existsSync(join(folder, name));
  // A course may have an index.html of its own, but only a site has the service worker.
  if (has("course.md") && !has("offline.js")) {
    // A site needs no simulator, so that is loaded only here.
    const { Preview } = await import("./preview.js");
    const preview = new Preview(folder, page);
    return async (path) => preview.read(path);
  }
  if (!has("index.html")) throw new Mistake(`${folder} has no index.html and no course.md. Give a site, or a course's folder with its course.md.`);
  return createFolderReader(folder);
}

/**
 * @param {import("node:http").Server} server
 * @param {number} port
 * @returns {Promise<boolean>} Whether the port was free.
 */
async function listen(server, port) {
  try {
    await once(server.listen(port, HOST), "listening");
    return true;
  } catch (error) {
    if (/** @type {NodeJS.ErrnoException} */ (error).code === "EADDRINUSE") return false;
    throw error;
  }
}

/**
 * @param {string} folder A site, or a course's folder.
 * @param {string} page The built page.
 * @param {string | undefined} port As it was typed; 0 takes any free one.
 * @returns {Promise<string>} The address.
 */
export async function serve(folder, page, port) {
  if (port !== undefined && !(/^\d+$/.test(port) && Number(port) < 65_536)) throw new Mistake(`\`${port}\` is no port. Give a number up to 65535.`);
  const read = await open(folder, page);
  const server = createServer(async (request, response) => {
    const { status, headers, body } = await answer(read, request.url ?? "/");
    response.writeHead(status, headers).end(body);
  });
  const listens = (await listen(server, Number(port ?? PORT))) || (port === undefined && (await listen(server, 0)));
  if (!listens) throw new Mistake(`port ${port} is taken. Give another one, or leave out --port.`);
  return `http://${HOST}:${/** @type {import("node:net").AddressInfo} */ (server.address()).port}/`;
}

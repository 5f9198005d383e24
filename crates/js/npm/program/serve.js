// Serves a site, or the preview of a course, to this computer only.

import { once } from "node:events";
import { existsSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join } from "node:path";
import { unescape } from "node:querystring";
import { contentType, send } from "./libraries.js";
import { Mistake } from "./mistake.js";

const HOST = "127.0.0.1";
/** A browser keeps runs and progress by port, so the port should be the same each time. */
const PORT = 8080;
const NOT_FOUND = "Not found.\n";

/** @import { IncomingMessage, ServerResponse } from "node:http" */
/** @typedef {(path: string, request: IncomingMessage, response: ServerResponse) => void} Handler The path is still percent-encoded. */

/**
 * Redirects to the same address with a slash after its path if there is an index.html. The address is relative, so it stays on this host.
 * @param {ServerResponse} response
 * @param {boolean} hasIndex
 */
function redirectOrRefuse(response, hasIndex) {
  const location = `./${response.req.url?.replace(/^[^?]*\/([^?]*)/, "$1/")}`;
  if (hasIndex) response.writeHead(301, { location }).end();
  else response.writeHead(404, { "content-type": "text/plain", "content-length": NOT_FOUND.length }).end(NOT_FOUND);
}

/**
 * @param {string} root
 * @returns {Handler}
 */
const serveFolder = (root) => (path, request, response) =>
  send(request, path, { root })
    .on("directory", (/** @type {unknown} */ _, /** @type {string} */ folder) => redirectOrRefuse(response, existsSync(join(folder, "index.html"))))
    .on("error", () => redirectOrRefuse(response, false))
    .pipe(response);

/**
 * `send` reads only from the disk, and a preview is in memory.
 * @param {import("./preview.js").Preview} preview
 * @returns {Handler}
 */
const servePreview = (preview) => (path, _, response) => {
  const file = unescape(path).replace(/\/$/, "/index.html").slice(1);
  const body = preview.read(file);
  if (body === undefined) redirectOrRefuse(response, preview.read(`${file}/index.html`) !== undefined);
  else response.writeHead(200, { "content-type": contentType(extname(file)) || "application/octet-stream" }).end(body);
};

/**
 * @param {string} folder A site, or a course's folder.
 * @param {string} page The built page.
 * @returns {Promise<Handler>}
 */
async function open(folder, page) {
  /** @param {string} name */
  const has = (name) => existsSync(join(folder, name));
  // A course may have an index.html of its own, but only a site has the service worker.
  if (has("course.md") && !has("offline.js")) {
    // A site needs no simulator, so that is loaded only here.
    const { Preview } = await import("./preview.js");
    return servePreview(new Preview(folder, page));
  }
  if (!has("index.html")) throw new Mistake(`${folder} has no index.html and no course.md. Give a site, or a course's folder with its course.md.`);
  return serveFolder(folder);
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
  const handle = await open(folder, page);
  const server = createServer((request, response) => {
    response.setHeader("cache-control", "no-cache").setHeader("x-content-type-options", "nosniff");
    handle(request.url?.split("?")[0] ?? "/", request, response);
  });
  const listens = (await listen(server, Number(port ?? PORT))) || (port === undefined && (await listen(server, 0)));
  if (!listens) throw new Mistake(`port ${port} is taken. Give another one, or leave out --port.`);
  return `http://${HOST}:${/** @type {import("node:net").AddressInfo} */ (server.address()).port}/`;
}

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
};

/**
 * The file that a request asks for. No name in its path may begin with a dot, so it is neither hidden nor outside the folder.
 * @param {string} folder
 * @param {string} url
 */
async function find(folder, url) {
  const path = decodeURIComponent(url.split("?")[0]);
  if (/[/\\]\.|:/.test(path)) throw new Mistake("not served");
  const file = join(folder, path.endsWith("/") ? `${path}index.html` : path);
  return { type: TYPES[extname(file).toLowerCase()] ?? "text/plain; charset=utf-8", body: await readFile(file) };
}

/**
 * The response to a request for a file. The page's tests use it too.
 * @param {string} folder
 * @param {string} url
 */
export async function answerRequest(folder, url) {
  const file = await find(folder, url).catch(() => null);
  const headers = { "content-type": file?.type ?? "text/plain", "cache-control": "no-cache", "x-content-type-options": "nosniff" };
  return { status: file ? 200 : 404, headers, body: file?.body ?? Buffer.from("Not found.\n") };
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
 * @param {string} folder
 * @param {string | undefined} port As it was typed; 0 takes any free one.
 * @returns {Promise<string>} The address.
 */
export async function serve(folder, port) {
  if (port !== undefined && !(/^\d+$/.test(port) && Number(port) < 65_536)) throw new Mistake(`\`${port}\` is no port. Give a number up to 65535.`);
  if (!existsSync(join(folder, "index.html"))) throw new Mistake(`${folder} has no index.html. \`wavetank course DIR\` makes a site.`);
  const server = createServer(async (request, response) => {
    const { status, headers, body } = await answerRequest(folder, request.url ?? "/");
    response.writeHead(status, headers).end(body);
  });
  const listens = (await listen(server, Number(port ?? PORT))) || (port === undefined && (await listen(server, 0)));
  if (!listens) throw new Mistake(`port ${port} is taken. Give another one, or leave out --port.`);
  return `http://${HOST}:${/** @type {import("node:net").AddressInfo} */ (server.address()).port}/`;
}

// Serves a folder as GitHub Pages does: at the root of a host or below it, compressed, and cached for ten minutes.
// On its own: node serve.mjs FOLDER [BASE] [PORT]

import { createServer } from "node:http";
import { fileURLToPath } from "node:url";
import xz from "xz-decompress";
import { answerRequest } from "../../crates/js/npm/program/serve.js";
import { zipped } from "./sizes.mjs";

/** Has `convert(body)` work only when a file's body has changed. */
function remember(convert) {
  const last = new Map();
  return (file, body) => {
    if (!last.get(file)?.body.equals(body)) last.set(file, { body, result: convert(body) });
    return last.get(file).result;
  };
}

/** The contents of an xz file. */
export const unpackXz = async (bytes) => Buffer.from(await new Response(new xz.XzReadableStream(new Blob([bytes]).stream())).arrayBuffer());

const compressOnce = remember(zipped);
const unpackOnce = remember(unpackXz);

/**
 * Serves `folder` at http://127.0.0.1:PORT and `base` (which starts and ends with `/`).
 * Gives the address, the list of answers so far ({ path, status, bytes } each, bytes as sent), and
 * `close()`. Without `compress`, files are sent as they are. With `unpack`, packed files are sent as the offline
 * copy has them, which saves a third of the work of a load. `intercept(path, body, response)` may answer a request itself.
 */
export async function serve(folder, { base = "/", port = 0, compress = true, unpack = false, intercept } = {}) {
  const answers = [];
  const server = createServer(async (request, response) => {
    const path = decodeURIComponent(new URL(request.url, "http://localhost").pathname);
    const file = request.url.slice(base.length - 1);
    let { status, headers, body } = path.startsWith(base) ? await answerRequest(folder, file) : { status: 404, body: "Not found.\n" };
    await intercept?.(path, body, response);
    if (response.headersSent) return;
    if (status === 200) headers["cache-control"] = "max-age=600";
    if (status === 200 && unpack && path.endsWith(".xz")) {
      headers["content-type"] = "application/wasm";
      body = await unpackOnce(folder + file, body);
    }
    if (status === 200 && compress && /\bgzip\b/.test(request.headers["accept-encoding"] ?? "") && !/\.(png|woff2)$/.test(path)) {
      Object.assign(headers, { "content-encoding": "gzip", vary: "accept-encoding" });
      body = await compressOnce(folder + file, body);
    }
    answers.push({ path, status, bytes: body.length });
    // Without the length, frames that fetch the large development module at once fail in Chromium.
    response.writeHead(status, { ...headers, "content-length": body.length }).end(body);
  });
  await new Promise((ready) => server.listen(port, "127.0.0.1", ready));
  const url = `http://127.0.0.1:${server.address().port}${base}`;
  const close = () => {
    server.closeAllConnections();
    return new Promise((closed) => server.close(closed));
  };
  return { url, answers, close };
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [folder = "dist", base = "/", port = "8080"] = process.argv.slice(2);
  const { url } = await serve(folder, { base, port: Number(port) });
  console.log(`${folder} at ${url}`);
}

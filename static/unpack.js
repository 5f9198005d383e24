// A release publishes the page's module as xz (tools/pack), which is smaller than what hosts make of it.

// Browsers can unpack only gzip for a script. This decoder streams, so the module compiles while it arrives.
import { XzReadableStream } from "xz-decompress";

const WASM = "application/wasm";

/**
 * The offline copy has the module under the same path, but unpacked.
 * @param {string} path
 * @param {Response} response
 */
export const isPacked = (path, response) => path.endsWith(".xz") && response.headers.get("content-type") !== WASM;

/** @param {Response} response */
export const unpack = ({ body }) => new Response(body && new XzReadableStream(body), { headers: { "content-type": WASM } });

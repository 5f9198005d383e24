// A release publishes the page's module as xz (tools/pack), which is smaller than what hosts make of it.

// Browsers can unpack only gzip for a script. This decoder streams, so the module compiles while it arrives.
import { XzReadableStream } from "xz-decompress";

const WASM = "application/wasm";

/**
 * Unpacks the module. Any other file is returned as it is, and so is the module from the offline copy.
 * @param {string} path
 * @param {Response} response
 */
export function unpack(path, response) {
  if (!path.endsWith(".xz") || !response.body || response.headers.get("content-type") === WASM) return response;
  return new Response(new XzReadableStream(response.body), { headers: { "content-type": WASM } });
}

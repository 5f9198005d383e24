// The one way from a user's bytes to text. The module decodes them, as it does for the page and the native program.

import { readText } from "../core.js";
import { Mistake } from "./mistake.js";
// It loads the simulator.
// oxlint-disable-next-line import/no-unassigned-import
import "../node.js";

/** The limit for a file of a course. */
export const COURSE_BYTES_MAX = 16_000_000;
/** The limit for a lesson or a script. */
const BYTES_MAX = 100_000;

/**
 * Returns nothing if the bytes aren't text, or if there are too many.
 * @param {Uint8Array} bytes
 */
export const tryDecode = (bytes) => readText(bytes, COURSE_BYTES_MAX);

/**
 * @param {string} file The name to give in an error.
 * @param {Uint8Array} bytes
 * @param {number} bytesMax
 */
export function decode(file, bytes, bytesMax = BYTES_MAX) {
  const text = readText(bytes, bytesMax);
  if (text !== undefined) return text;
  throw new Mistake(bytes.length > bytesMax ? `${file} is longer than ${bytesMax} bytes.` : `${file} can't be read as text. Save it as UTF-8, with at most ${bytesMax} bytes.`);
}

import { getSystemErrorMap } from "node:util";

/** Wrong usage, or a file that can't be read or written. Its message says what to do instead. */
export class Mistake extends Error {}

/**
 * @param {unknown} error
 * @param {string[]} codes
 */
export const hasCode = (error, ...codes) => codes.includes(/** @type {NodeJS.ErrnoException} */ (error).code ?? "");

/**
 * Names the file that was asked for. Node's message has a temporary file's name, or none.
 * @param {string} path
 * @param {unknown} error
 */
export function writeError(path, error) {
  const { errno = 0, message } = /** @type {NodeJS.ErrnoException} */ (error);
  const cause = getSystemErrorMap().get(errno)?.[1] ?? message;
  let advice = "Choose another path";
  if (hasCode(error, "ENOSPC", "EDQUOT", "EFBIG")) advice = "Free some space, or choose another path";
  if (hasCode(error, "ENOENT")) advice = "Choose another path, in a folder that exists";
  return new Mistake(`${path}: can't be written (${cause}). ${advice}.`);
}

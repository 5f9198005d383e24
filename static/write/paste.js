// Indents pasted code to fit the place where it lands.

/**
 * A language's width of one level, and the end of a line that opens one.
 * @typedef {{ size: number, opener: RegExp }} Indentation
 * @typedef {{ code: string, width: number }} Line
 */

const CLOSER = /^(?:[)\]}]|(?:else|elif|except|finally)\b)/;
const UNFINISHED = /^(?!#|\/\/).*(?:[,\\=?]|&&|\|\||=>|\s[-+*/]|\b(?:and|or))$/;
const CONTINUATION = /^(?:[.?:]|&&|\|\|)/;

/**
 * Returns the text to put in place of the selection, so that the block keeps its shape and its first line starts at the
 * caret. Returns undefined if the text is to be pasted as it is.
 * @param {string} pasted
 * @param {string} value the editor's text
 * @param {number} start
 * @param {number} end
 * @param {Indentation} indentation
 */
export function fitPaste(pasted, value, start, end, indentation) {
  const indent = value.slice(0, start).split("\n").at(-1) ?? "";
  if (!/^[ \t]+$/.test(indent) || pasted.trim() === "") return undefined;

  const { size } = indentation;
  const lines = pasted.split(/\r\n?|\n/).map((text) => readLine(text, size));
  // A block that was copied from its first character has lost the indentation of that line.
  if (lines[0].code && lines[0].width === 0) lines[0].width = guessFirstWidth(lines.filter(({ code }) => code), indentation);
  const shift = readLine(indent, size).width - (lines.find(({ code }) => code)?.width ?? 0);

  const fitted = lines.map(({ code, width }) => code && writeIndent(Math.max(width + shift, 0), indent, size) + code);
  fitted[0] = lines[0].code;
  // After a final line break, the rest of the caret's line needs its indentation back.
  if (fitted.at(-1) === "" && value[end - 1] !== "\n") fitted[fitted.length - 1] = indent;
  const text = fitted.join("\n");
  return text === pasted ? undefined : text;
}

/**
 * @param {string} text
 * @param {number} size
 * @returns {Line}
 */
function readLine(text, size) {
  const code = text.trimStart();
  let width = 0;
  for (const space of text.slice(0, text.length - code.length)) width += space === "\t" ? size - (width % size) : 1;
  return { code, width };
}

/**
 * Uses tabs if the caret's line does, since Python refuses a mixture.
 * @param {number} width
 * @param {string} model
 * @param {number} size
 */
function writeIndent(width, model, size) {
  return model.startsWith("\t") ? "\t".repeat(Math.floor(width / size)) + " ".repeat(width % size) : " ".repeat(width);
}

/**
 * Infers from the later lines how far the first one was indented.
 * @param {Line[]} lines without blank ones
 * @param {Indentation} indentation
 */
function guessFirstWidth([first, second, ...rest], { size, opener }) {
  if (!second) return 0;
  const opens = opener.test(first.code) || UNFINISHED.test(first.code.trimEnd()) || CONTINUATION.test(second.code);
  if (CLOSER.test(second.code)) return opens ? second.width : second.width + size;
  if (!opens) return second.width;

  // The line that ends the inner block is the better guide, as the code may use another width for a level.
  const outer = rest.find(({ width }) => width < second.width);
  if (outer && (outer.width === 0 || CLOSER.test(outer.code))) return outer.width;
  return Math.max(second.width - size, outer?.width ?? 0);
}

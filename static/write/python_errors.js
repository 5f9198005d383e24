// Rewords MicroPython's errors, and says where the cause may be that it is not CPython.

/** @typedef {{ text: string, file?: string, line?: number, exhausted?: boolean }} Failure */

const OUT_OF_MEMORY = "The server ran out of memory. Does a list or a string grow without end?";
const TOO_DEEP = "The calls are nested too deeply. Does a function call itself without end?";

/** @type {[RegExp, string][]} Valid Python that MicroPython can't parse. */
const MISSING_SYNTAX = [
  [/^\s*match\s.*:\s*(#.*)?$/, "the match statement"],
  [/[[({,]\s*\*\*?\s*[\w[({]/, "unpacking with * or ** in a list, tuple, set or dict"],
  [/,\s*\/\s*[,)]/, "positional-only parameters"],
  [/^\s*(type\s+\w+\s*=|(def|class)\s+\w+\[)/, "type parameters and the type statement"],
];

/** @param {string} what */
const lacks = (what) => `The page runs MicroPython, which lacks ${what}. Do without, or download the file and use wavetank test.`;

/**
 * @param {string} text
 * @param {string} code the line at fault
 */
function reword(text, code) {
  if (text.startsWith("MemoryError")) return OUT_OF_MEMORY;
  if (/recursion|call stack|pystack exhausted/.test(text)) return TOO_DEEP;
  const syntax = text.startsWith("SyntaxError") && MISSING_SYNTAX.find(([pattern]) => pattern.test(code));
  if (syntax) return `${text}. ${lacks(syntax[1])}`;
  const lacksColon = /^\s*(if|elif|else|for|while|def|class)\b[^:]*$/.test(code);
  if (text.startsWith("SyntaxError") && lacksColon) return `${text}. Is a colon missing at the end of the line?`;
  const module = /^ImportError: no module named '(.*)'/.exec(text);
  if (module) return `${text}. ${lacks(`the module ${module[1]}`)}`;
  // These may also be typing mistakes.
  const isBuiltIn = /^AttributeError: (module |type object )?'[a-z]\w*'/.test(text);
  const isImported = text.startsWith("ImportError: can't import name") && !code.includes("wavetank");
  const isKeyword = /^TypeError: .*(take keyword arguments|extra keyword arguments)/.test(text);
  if (isBuiltIn || isImported || isKeyword || text.startsWith("NotImplementedError: ")) {
    return `${text}. If this works in your own Python, then MicroPython, which the page runs, lacks it.`;
  }
  return text;
}

/**
 * @param {Failure} failure
 * @param {string} source
 * @returns {Failure}
 */
export function explain(failure, source) {
  const text = reword(failure.text, source.split("\n")[(failure.line ?? 0) - 1] ?? "");
  return { ...failure, text, exhausted: text === OUT_OF_MEMORY || text === TOO_DEEP };
}

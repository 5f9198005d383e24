// "Take our part": puts our code for a stage into the learner's class.
//
// In parts-*.txt, a line "== Stage 3, with a, b" begins a part, and blank lines separate its methods. These methods, and the
// earlier ones that the line names, replace the learner's. Other helpers are added only if missing, since the learner may
// have built on them. The constructor's lines are appended. The marker goes above the first method.

// @ts-expect-error -- The bundler imports this file as text.
import javascriptParts from "./parts-javascript.txt";
// @ts-expect-error -- The bundler imports this file as text.
import pythonParts from "./parts-python.txt";

/**
 * A method in the source. It starts after its indentation, and ends before its last line break.
 * @typedef {{ name: string, indent: string, start: number, end: number }} Method
 */

/**
 * @typedef {object} Syntax
 * @property {string} parts
 * @property {string} constructorName
 * @property {string} comment what begins a comment
 * @property {string} level one level of indentation in `parts`
 * @property {RegExp} literals matches comments, as its first group, and strings
 * @property {(code: string, start: number) => Method[]} findMethods of the class whose header ends at `start`
 */

/** @typedef {{ stage: number, methods: Map<string, string>, reused: string[] }} Part */

const MARKER = "Wavetank's part for stage";
const OUR_NAMES = /(?<=(?:self|this)\.)our\w+/g;
/** The first line of a method, or of a field with an arrow function. */
const JAVASCRIPT_METHOD =
  /^([ \t]*)(?:(?:async|static|get|set) +)*(?!(?:if|for|while|switch|catch|function)\b)([\w$#]+)\s*(?:=\s*)?\([^()]*\)\s*(?:=>\s*)?\{/gm;

/** @type {Record<string, Syntax>} */
const SYNTAXES = {
  python: {
    parts: pythonParts,
    constructorName: "__init__",
    comment: "#",
    level: "    ",
    literals: /(#.*)|("""|''')(?:\\[^]|[^\\])*?\2|(["'])(?:\\[^]|[^\\\n])*?\3/g,
    findMethods: findPythonMethods,
  },
  javascript: {
    parts: javascriptParts,
    constructorName: "constructor",
    comment: "//",
    level: "  ",
    literals: /(\/\/.*|\/\*[^]*?\*\/)|`(?:\\[^]|[^\\`])*`|(["'])(?:\\[^]|[^\\\n])*?\2|(?<=[(,=] ?)\/(?:\\.|[^\\\n/])+\//g,
    findMethods: findJavaScriptMethods,
  },
};

/**
 * The stages whose parts are in the source, in ascending order.
 * @param {string} source
 * @returns {number[]}
 */
export function takenParts(source) {
  return [1, 2, 3, 4, 5, 6].filter((stage) => new RegExp(`(#|//) ${MARKER} ${stage}\\b`).test(source));
}

/**
 * Returns the source with our code for a stage from 1 to 6. Throws if it has no server class.
 * @param {"python" | "javascript"} language
 * @param {string} source
 * @param {number} stage
 * @returns {string}
 */
export function takePart(language, source, stage) {
  const syntax = SYNTAXES[language];
  const parts = parseParts(syntax.parts);
  const part = parts.find((candidate) => candidate.stage === stage);
  if (!part) throw new Error(`There is no part for stage ${stage}.`);

  // The newest version of a method counts, so that an earlier part does not undo a later one that was taken.
  const taken = takenParts(source);
  const known = parts.filter((other) => other.stage <= stage || taken.includes(other.stage));
  const ours = new Map(known.flatMap((other) => [...other.methods]));
  const replaced = [...part.methods.keys(), ...part.reused].filter((name) => name !== syntax.constructorName);

  let text = source.replace(/\r\n?/g, "\n");
  const present = findServer(syntax, text).map((method) => method.name);
  // A set also visits what is added during the loop.
  const names = new Set(replaced);
  for (const name of names) {
    const code = ours.get(name) ?? "";
    if (replaced.includes(name) || !present.includes(name)) text = putMethod(syntax, text, name, code);
    for (const helper of code.match(OUR_NAMES) ?? []) if (ours.has(helper)) names.add(helper);
  }
  const lines = part.methods.get(syntax.constructorName)?.match(/(?:self|this)\..*/g) ?? [];
  for (const line of lines) text = appendToConstructor(syntax, text, line);
  if (!taken.includes(stage)) text = addMarker(syntax, text, replaced[0], stage);
  return source.includes("\r\n") ? text.replaceAll("\n", "\r\n") : text;
}

/**
 * @param {string} file
 * @returns {Part[]}
 */
function parseParts(file) {
  const sections = file.replaceAll("\r\n", "\n").split("\n== Stage ").slice(1);
  return sections.map((section) => {
    const [header, ...methods] = section.trim().split("\n\n");
    return {
      stage: Number.parseInt(header),
      methods: new Map(methods.map((code) => [code.slice(0, code.indexOf("(")).replace("def ", ""), code])),
      reused: header.split(", with ")[1]?.split(", ") ?? [],
    };
  });
}

/**
 * Overwrites comments with NUL and strings with quotes, line breaks included, so that searches find only code.
 * @param {Syntax} syntax
 * @param {string} text
 */
function mask(syntax, text) {
  return text.replace(syntax.literals, (literal, comment) => (comment ? "\0" : '"').repeat(literal.length));
}

/**
 * The methods of the class that the source runs.
 * @param {Syntax} syntax
 * @param {string} text
 */
function findServer(syntax, text) {
  const code = mask(syntax, text);
  const name = /(?<![.\w])run\(\s*(\w+)\s*\)/.exec(code)?.[1] ?? "Server";
  const header = new RegExp(`\\bclass +${name}\\b[^:{]*[:{]`).exec(code);
  const methods = header ? syntax.findMethods(code, header.index + header[0].length) : [];
  if (!methods.some((method) => method.name === syntax.constructorName)) {
    throw new Error(`There is no class ${name} with a constructor.`);
  }
  return methods;
}

/**
 * Of two methods with one name, the last is the one that runs.
 * @param {Method[]} methods
 * @param {string} name
 */
function findMethod(methods, name) {
  return methods.findLast((method) => method.name === name);
}

/**
 * How many more brackets the code opens than it closes.
 * @param {string} code
 */
function countOpenBrackets(code) {
  return code.split(/[([{]/).length - code.split(/[)\]}]/).length;
}

/** @type {Syntax["findMethods"]} */
function findPythonMethods(code, start) {
  /** @type {Method[]} */
  const methods = [];
  /** @type {Method | undefined} */
  let current;
  for (const line of code.slice(start).matchAll(/\n([ \t]*)(\S.*)/g)) {
    const [whole, indent, statement] = line;
    const end = start + line.index + whole.length;
    const name = /^(?:async +)?def +(\w+)/.exec(statement)?.[1];
    const isComment = statement.startsWith("\0");
    // A half-written method may leave a bracket open, which must not swallow the rest of the file.
    const isOpen = current && countOpenBrackets(code.slice(current.start, current.end)) > 0;
    const isContinued = isOpen && !/^(def |class |if __name__|run\()/.test(statement) && !isComment;
    if (current && (indent.length > current.indent.length || isContinued)) current.end = end;
    else if (isComment) continue;
    else if (indent === "") break;
    else if (name) methods.push((current = { name, indent, start: end - statement.length, end }));
    else current = undefined;
  }
  return methods;
}

/**
 * The position after the brace that closes the block whose content begins at `start`.
 * @param {string} code
 * @param {number} start
 */
function findBlockEnd(code, start) {
  let depth = 1;
  for (const brace of code.slice(start).matchAll(/[{}]/g)) {
    depth += brace[0] === "{" ? 1 : -1;
    if (depth === 0) return start + brace.index + 1;
  }
  return code.length;
}

/** @type {Syntax["findMethods"]} */
function findJavaScriptMethods(code, start) {
  // Where a half-written method leaves the braces unbalanced, indentation has to tell where things end.
  const isBalanced = code.split("{").length === code.split("}").length;
  const classEnd = isBalanced ? findBlockEnd(code, start) - 1 : start + code.slice(start).search(/^\}|^run\(|$(?![^])/m);
  const headers = [...code.slice(start, classEnd).matchAll(JAVASCRIPT_METHOD)];
  /** @type {Method[]} */
  const methods = [];
  for (const { 0: header, 1: indent, 2: name, index } of headers) {
    const from = start + index + indent.length;
    if (from < (methods.at(-1)?.end ?? 0)) continue;
    const next = headers.find((other) => other.index > index && other[1].length <= indent.length);
    const body = code.slice(from, next ? start + next.index : classEnd).replaceAll("\0", " ");
    const end = isBalanced ? findBlockEnd(code, start + index + header.length) : from + body.trimEnd().length;
    methods.push({ name, indent, start: from, end });
  }
  return methods;
}

/**
 * Replaces a method, or adds it after the last one, with the indentation of the class.
 * @param {Syntax} syntax
 * @param {string} text
 * @param {string} name
 * @param {string} code
 */
function putMethod(syntax, text, name, code) {
  const methods = findServer(syntax, text);
  const old = findMethod(methods, name);
  const { indent } = methods[0];
  const level = indent || syntax.level;
  const indented = code.replace(/\n( *)/g, (_, spaces) => `\n${indent}${level.repeat(spaces.length / syntax.level.length)}`);
  if (old) return text.slice(0, old.start) + indented + text.slice(old.end);
  const { end } = methods[methods.length - 1];
  return `${text.slice(0, end)}\n\n${indent}${indented}${text.slice(end)}`;
}

/**
 * Appends a line, unless the constructor already mentions its field or helper.
 * @param {Syntax} syntax
 * @param {string} text
 * @param {string} line
 */
function appendToConstructor(syntax, text, line) {
  const { indent, start, end } = /** @type {Method} */ (findMethod(findServer(syntax, text), syntax.constructorName));
  const code = mask(syntax, text).slice(start, end);
  const [name] = line.match(OUR_NAMES) ?? [];
  if (code.match(OUR_NAMES)?.some((other) => other === name)) return text;
  const bodyIndent = /\n([ \t]+)(?:self|this)\./.exec(code)?.[1] ?? indent + syntax.level;
  const position = syntax === SYNTAXES.python ? end : start + code.slice(0, -1).trimEnd().length;
  return `${text.slice(0, position)}\n${bodyIndent}${line}${text.slice(position)}`;
}

/**
 * Adds the marker above a method and its documentation, where it outlasts the method's replacement.
 * @param {Syntax} syntax
 * @param {string} text
 * @param {string} name
 * @param {number} stage
 */
function addMarker(syntax, text, name, stage) {
  const { indent, start } = /** @type {Method} */ (findMethod(findServer(syntax, text), name));
  const before = text.slice(0, start);
  const position = before.trimEnd().endsWith("*/") ? before.lastIndexOf("/*") : start;
  return `${text.slice(0, position)}${syntax.comment} ${MARKER} ${stage}\n${indent}${text.slice(position)}`;
}

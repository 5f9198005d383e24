// The parts of node:util that the JavaScript kit and console.log need in a browser.

const MAX_DEPTH = 2;
const MAX_ITEMS = 100;

/** @param {unknown} value */
const tag = (value) => Object.prototype.toString.call(value).slice(8, -1);

export const types = {
  isAsyncFunction: (/** @type {unknown} */ value) => /^Async(Generator)?Function$/.test(tag(value)),
  isGeneratorObject: (/** @type {unknown} */ value) => /^(Async)?Generator$/.test(tag(value)),
};

/**
 * Shows a value on one line, much as Node does.
 * @param {unknown} value
 */
export function inspect(value) {
  return show(value, 0);
}

/**
 * Joins the arguments of console.log.
 * @param {unknown[]} values
 */
export function format(...values) {
  const plain = (/** @type {unknown} */ value) => (typeof value === "string" ? value : inspect(value));
  const [first, ...rest] = values;
  if (typeof first !== "string" || rest.length === 0) return values.map(plain).join(" ");
  const filled = first.replace(/%[%sdifoO]/g, (mark) => (mark === "%%" ? "%" : rest.length > 0 ? plain(rest.shift()) : mark));
  return [filled, ...rest.map(plain)].join(" ");
}

/**
 * @param {any} value
 * @param {number} depth
 * @returns {string}
 */
function show(value, depth) {
  if (typeof value === "string") return `'${JSON.stringify(value).slice(1, -1).replaceAll('\\"', '"')}'`;
  if (typeof value === "bigint") return `${value}n`;
  if (typeof value === "function") return value.name ? `[Function: ${value.name}]` : "[Function (anonymous)]";
  if (typeof value !== "object" || value === null || value instanceof Error || value instanceof RegExp) return String(value);
  if (value instanceof Date) return String(value.toJSON());
  const name = value.constructor?.name || "Object";
  if (depth > MAX_DEPTH) return `[${name}]`;

  const inner = (/** @type {unknown} */ item) => show(item, depth + 1);
  if (Array.isArray(value)) return list("[", value, inner, "]");
  if (value instanceof Set) return list(`Set(${value.size}) {`, [...value], inner, "}");
  if (value instanceof Map) return list(`Map(${value.size}) {`, [...value], (pair) => pair.map(inner).join(" => "), "}");
  return list(name === "Object" ? "{" : `${name} {`, Object.keys(value), (key) => `${key}: ${inner(value[key])}`, "}");
}

/**
 * @template T
 * @param {string} open
 * @param {T[]} items
 * @param {(item: T) => string} showItem
 * @param {string} close
 */
function list(open, items, showItem, close) {
  const shown = items.slice(0, MAX_ITEMS).map(showItem);
  if (items.length > MAX_ITEMS) shown.push(`... ${items.length - MAX_ITEMS} more items`);
  return shown.length > 0 ? `${open} ${shown.join(", ")} ${close}` : open + close;
}

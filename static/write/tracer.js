// Rewrites a learner's module into a function that reports its lines. With acorn, this is a bundle of its own.
//
// Each statement, and each later line of an expression, begins with `at(line)`. Each expression that can change
// something is wrapped in `leave(enter(line), value)`, so a change is seen before any other line can be blamed for it.
// A helper notes which line it was entered from.

import { parse } from "acorn";

/**
 * What the rewritten code calls. `enter` returns its line and `leave` its value. A line that is not known is 0.
 * @typedef {object} Probe
 * @property {(line: number) => void} at
 * @property {(line: number, caller?: number) => void} after
 * @property {(line: number) => number} enter
 * @property {(line: number, value: unknown, caller: number) => unknown} leave
 * @property {() => number} caller The line that was entered last, and not left yet.
 * @property {(object: unknown) => void} watch
 */

/** @typedef {Record<string, any>} Node */

/** Statements whose first line has no code that runs. */
const SILENT = /^(?:Block|Empty|Try|DoWhile)Statement$|^(?:Function|Import|Export\w+)Declaration$/;
const WRITE = /^(?:Assignment|Update|Call|New|TaggedTemplate)Expression$/;
/** In a wrapper, these would lose the name that they get from their place. */
const DEFINITION = /^(?:Function|ArrowFunction|Class)Expression$/;
/** The places, as `Type.key`, in which any expression may stand. A callee, for example, would lose its `this`. */
const VALUE = /\.(?:arguments|expressions|test|update|discriminant|consequent|alternate|right)$|^(?:ArrayExpression\.elements|(?:Binary|Logical)Expression\.left|(?:ReturnStatement|ThrowStatement|SpreadElement)\.argument|VariableDeclarator\.init)$/;
/** The places whose code runs at another time than the statement around it. */
const DEFERRED = /^(?:(?:For|While|DoWhile)Statement\.(?:test|update)|AssignmentPattern\.right|ArrowFunctionExpression\.body|PropertyDefinition\.value)$/;

/**
 * Returns a function that runs the module's top level. Throws if the source needs to be a module, as for `import.meta`.
 * @param {string} source
 * @returns {(probe: Probe, kit: object) => void}
 */
export function instrument(source) {
  let name = "$probe";
  while (source.includes(name)) name += "$";
  const rewriter = new Rewriter(source, name);
  const body = rewriter.rewrite(parse(source, { ecmaVersion: "latest", sourceType: "module", locations: true }), []);
  const code = `"use strict";const ${name}Caller = 0;${rewriter.imports.join("")}${body.replace(/^#!/, "//")}`;
  return /** @type {any} */ (new Function(name, `${name}Kit`, code));
}

/**
 * Lists a node's children in the order of the source, each with its key.
 * @param {Node} node
 * @returns {[string, Node][]}
 */
function listChildren(node) {
  // A shorthand property has its name twice.
  const entries = Object.entries(node).filter(([key]) => !(node.shorthand && key === "key"));
  /** @type {[string, Node][]} */
  const children = entries.flatMap(([key, value]) => [value].flat().map((child) => /** @type {[string, Node]} */ ([key, child])));
  return children.filter(([, child]) => child?.type).toSorted(([, one], [, other]) => one.start - other.start);
}

/** @param {Node} node */
const lineOf = (node) => node.loc.start.line;

/**
 * The line of an assignment's target, or of a call's name; 0 if it may be one of several.
 * @param {Node} node
 * @returns {number}
 */
function findWritingLine(node) {
  if (node.type === "ChainExpression") return (node.expression.callee ?? node).loc.end.line === lineOf(node) ? lineOf(node) : 0;
  const target = node.left ?? node.argument ?? node.callee ?? node.tag;
  if (target.type === "MemberExpression" && !target.computed) return target.loc.end.line;
  return lineOf(target) === target.loc.end.line ? lineOf(target) : 0;
}

/**
 * Whether a call is inside an optional chain, where a wrapper would stop `?.` from skipping the rest.
 * @param {Step[]} path
 */
function isInChain(path) {
  return path.findLast(({ key }) => key !== "callee" && key !== "object")?.parent.type === "ChainExpression";
}

/** @typedef {{ parent: Node, key: string }} Step One step from the root towards a node. */

class Rewriter {
  /** @type {string[]} Declarations that replace the imports. They go first, as imports are hoisted. */
  imports = [];

  /**
   * @param {string} source
   * @param {string} probe the name of the `Probe`
   */
  constructor(source, probe) {
    this.source = source;
    this.probe = probe;
  }

  /**
   * @param {Node} node
   * @param {Step[]} path
   * @returns {string}
   */
  rewrite(node, path) {
    if (node.type === "ImportDeclaration") return this.replaceImport(node);
    if (node.type.startsWith("Export")) return this.removeExport(node, path);

    let code = "";
    let position = path.length > 0 ? node.start : 0;
    for (const [key, child] of listChildren(node)) {
      code += this.source.slice(position, child.start) + this.rewrite(child, [...path, { parent: node, key }]);
      position = child.end;
    }
    code += this.source.slice(position, node.end);

    if (path.length === 0) return code;
    if (/Statement$|Declaration$/.test(node.type)) return this.wrapStatement(node, path, code);
    if (node.type === "ClassBody") return `{#${this.probe} = ${this.probe}.watch(this);${code.slice(1)}`;
    // A field exists only after its value is computed, so a hidden field behind it looks for the change.
    if (node.type === "PropertyDefinition") return `${code};#${this.probe}${node.start} = ${this.probe}.after(${node.static ? 0 : lineOf(node)});`;
    return this.markLine(node, path, this.wrapWrite(node, path, code));
  }

  /** @param {Node} node */
  replaceImport(node) {
    for (const { local, imported } of node.specifiers) {
      const member = imported ? `[${JSON.stringify(imported.name ?? imported.value)}]` : "";
      this.imports.push(`const ${local.name} = ${this.probe}Kit${member};`);
    }
    return ";";
  }

  /**
   * @param {Node} node
   * @param {Step[]} path
   */
  removeExport({ declaration }, path) {
    if (!declaration) return ";";
    if (declaration.type.endsWith("Declaration") && declaration.id !== null) return `;${this.rewrite(declaration, path)}`;
    // A default export without a name is an expression, although acorn calls some of them declarations.
    return `;(${this.rewrite({ ...declaration, type: declaration.type.replace("Declaration", "Expression") }, path)});`;
  }

  /**
   * @param {Node} node
   * @param {Step[]} path
   * @param {string} code
   */
  wrapStatement(node, path, code) {
    const { parent, key } = path[path.length - 1];
    const { probe } = this;
    if (parent.type.includes("Function")) {
      // Only a plain function can be a constructor without being in a class.
      const mayConstruct = parent.type !== "ArrowFunctionExpression" && path.at(-2)?.parent.type !== "MethodDefinition";
      // A callback is a part of the function around it, and a handler such as `onRequestVote` is no helper.
      const name = (parent.id ?? path.at(-2)?.parent.key)?.name;
      const caller = name ? `const ${probe}Caller = ${/^on[A-Z]/.test(name) ? 0 : `${probe}.caller()`};` : "";
      return `{${caller}${mayConstruct ? `new.target && ${probe}.watch(this);` : ""}${code.slice(1)}`;
    }
    // What an exception has interrupted must not be credited to a later line.
    if (parent.type === "CatchClause" || key === "finalizer") return `{${probe}.after(0);${code.slice(1)}`;
    // Nothing may come between a label and its loop, or into the header of a loop.
    if (["LabeledStatement", "TryStatement"].includes(parent.type) || key === "init" || key === "left") return code;

    let inner = node;
    while (inner.type === "LabeledStatement") inner = inner.body;
    let prefix = SILENT.test(inner.type) ? "" : `${probe}.at(${lineOf(inner)});`;
    if (/^For(?:In|Of)/.test(parent.type)) prefix = `${probe}.after(${findWritingLine(parent)});${prefix}`;
    return Array.isArray(parent[key]) ? prefix + code : `{${prefix}${code}}`;
  }

  /**
   * @param {Node} node
   * @param {Step[]} path
   * @param {string} code
   */
  wrapWrite(node, path, code) {
    const { parent, key } = path[path.length - 1];
    const { probe } = this;
    // A chain may have calls in it. One that is itself called or deleted must stay a reference.
    const isChain = node.type === "ChainExpression" && key !== "callee" && key !== "tag" && parent.operator !== "delete";
    const isWrite = WRITE.test(node.type) || node.operator === "delete" || isChain;
    return isWrite && !isInChain(path) ? `(${probe}.leave(${probe}.enter(${findWritingLine(node)}), ${code}, ${probe}Caller))` : code;
  }

  /**
   * @param {Node} node
   * @param {Step[]} path
   * @param {string} code
   */
  markLine(node, path, code) {
    const { parent, key } = path[path.length - 1];
    if (DEFINITION.test(node.type) || node.type === "SpreadElement" || node.type === "PrivateIdentifier") return code;
    const place = `${parent.type}.${key}`;
    const owner = path.at(-2)?.parent;
    const isPropertyValue = place === "Property.value" && owner?.type === "ObjectExpression";
    const isLater = lineOf(node) > lineOf(isPropertyValue ? owner : parent) || parent.type === "SpreadElement";
    if (!DEFERRED.test(place) && !(isLater && (isPropertyValue || VALUE.test(place)))) return code;
    return `${parent.shorthand ? `${code}: ` : ""}(${this.probe}.at(${lineOf(node)}), ${code})`;
  }
}

// `wavetank help TOPIC`: the pages of the manual, which the package has in docs/.

import { readFileSync } from "node:fs";

const WIDTH = 80;
const INDENT = "    ";

/** @param {string} name */
const readPage = (name) => readFileSync(new URL(`../docs/${name}.md`, import.meta.url), "utf8");

/** @param {string} page */
const topicOf = (page) => (page === "README" ? "manual" : page);

const listPages = () => [...readPage("SUMMARY").matchAll(/\]\(([\w-]+)\.md\)/g)].map(([, page]) => page);

export const listTopics = () => listPages().map(topicOf).join(", ");

/** A fenced block, inline code, a comment, or a link or picture. Code comes first, since it may hold the others. */
const MARKUP = /^ *(?<fence>`{3,})[^`\n]*\n(?<block>[^]*?)^ *\k<fence>$|(?<ticks>`+).+?\k<ticks>|<!--[^]*?-->\n*|(?<picture>!?)\[(?<words>(?:[^[\]]|\[[^[\]]*\])*)\]\((?<address>[^)\s]+)\)/gm;

/**
 * Says where a link leads, as the native program does.
 * @param {string} address
 */
function describeLink(address) {
  if (address === "SUMMARY.md") return " (`npx wavetank --help`)";
  const page = /^([\w-]+)\.md(#|$)/.exec(address)?.[1];
  if (page !== undefined) return ` (\`npx wavetank help ${topicOf(page)}\`)`;
  if (address.startsWith("../?")) return ` (on the page: ${address.slice("../".length)})`;
  if (address.startsWith("examples/")) return ` (on the page: manual/${address})`;
  return address.includes("://") ? ` <${address}>` : "";
}

/**
 * Replaces the parts of Markdown that read badly in a terminal.
 * @param {string} markdown
 * @returns {string}
 */
export function simplifyMarkdown(markdown) {
  return markdown.replaceAll(MARKUP, (whole, ...rest) => {
    const { block, ticks, picture, words, address } = rest.at(-1);
    if (block !== undefined) return block.trimEnd().replaceAll(/^(?=.)/gm, INDENT);
    if (ticks !== undefined) return whole;
    if (address === undefined) return whole.endsWith("\n\n") ? "\n" : "";
    return picture ? `[Picture: ${words}]` : simplifyMarkdown(words) + describeLink(address);
  });
}

/**
 * Wraps only at spaces, so that flags and addresses stay whole.
 * @param {string} text
 * @param {string} start What the first line begins with. The others are indented as far.
 */
export function wrap(text, start = "") {
  const [first, ...words] = text.trim().split(/[ \n]+/);
  const lines = [start + first];
  for (const word of words) {
    if (`${lines.at(-1)} ${word}`.length <= WIDTH) lines[lines.length - 1] += ` ${word}`;
    else lines.push(" ".repeat(start.length) + word);
  }
  return lines.join("\n");
}

/**
 * If a table is too wide, each row's first cell heads a list of its other cells.
 * @param {string} table
 */
function wrapTable(table) {
  const lines = table.split("\n");
  if (lines.every((line) => line.length <= WIDTH)) return table;

  const [heads, , ...rows] = lines.map((line) => line.split(/(?<!\\)\|/).slice(1, -1).map((cell) => cell.trim().replaceAll("\\|", "|")));
  const labels = heads.slice(1).map((head) => (head && heads.length > 2 ? `${head}: ` : ""));
  return rows.flatMap(([name, ...cells]) => [wrap(name), ...cells.flatMap((cell, at) => (cell ? wrap(labels[at] + cell, INDENT) : []))]).join("\n");
}

/** A table, or a paragraph or list item with the lines that continue it. Code is indented further, and stays as it is. */
const BLOCK = /^(?<table>\|.*(?:\n\|.*)*)|^(?<start> {0,3}(?:- |\d+\. )?)(?<prose>\S.*(?:\n {0,3}(?!- |\d+\. |\|)\S.*)*)/gm;

/** @param {string} text */
export function wrapBlocks(text) {
  return text.replaceAll(BLOCK, (...match) => {
    const { table, start, prose } = match.at(-1);
    return table ? wrapTable(table) : wrap(prose, start);
  });
}

/**
 * Returns a page as text, if there is one. Its name may be in the singular.
 * @param {string} name
 */
export function renderTopic(name) {
  const page = listPages().find((one) => [name, `${name}s`].includes(topicOf(one)));
  return page && wrapBlocks(simplifyMarkdown(readPage(page))).trimEnd();
}

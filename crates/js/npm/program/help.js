// `wavetank help TOPIC`: the pages of the manual, which the package has in docs/.

import { readFileSync } from "node:fs";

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
    if (block !== undefined) return block.trimEnd().replaceAll(/^(?=.)/gm, "    ");
    if (ticks !== undefined) return whole;
    if (address === undefined) return whole.endsWith("\n\n") ? "\n" : "";
    return picture ? `[Picture: ${words}]` : simplifyMarkdown(words) + describeLink(address);
  });
}

/**
 * Returns a page as text, if there is one. Its name may be in the singular.
 * @param {string} name
 */
export function renderTopic(name) {
  const page = listPages().find((one) => [name, `${name}s`].includes(topicOf(one)));
  return page && simplifyMarkdown(readPage(page)).trimEnd();
}

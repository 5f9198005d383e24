// Adds to mdBook's HTML what its template cannot, so that a page needs no script to be read.

import { highlightText, languages } from "prism-code-editor/prism";

const LANGUAGES = ["bash", "go", "javascript", "json", "markup", "python", "rust", "typescript", "yaml"];
await Promise.all(LANGUAGES.map((name) => import(`prism-code-editor/prism/languages/${name}`)));

/** A table with a longer row, in characters, does not fit a phone. */
const NARROW_ROW_MAX = 60;

/** @param {string} html */
const stripTags = (html) => html.replaceAll(/<[^>]*>/g, "");

/** @param {string} html */
const unescapeText = (html) => html.replaceAll("&lt;", "<").replaceAll("&gt;", ">").replaceAll("&amp;", "&");

/** @param {string} html */
const unwrapEmptyLinks = (html) => html.replaceAll(/<a href="">([^]*?)<\/a>/g, "$1");

/**
 * A reader follows a guide beside its run.
 * @param {string} html
 */
const openRunsInNewTab = (html) => html.replaceAll(/<a (?=href="\.\.\/[?"])/g, '<a target="_blank" ');

/** @param {string} html */
function highlightCode(html) {
  return html.replaceAll(/(<code class="language-(\w+)">)([^<]*)/g, (whole, tag, language, code) =>
    language in languages ? tag + highlightText(unescapeText(code), language) : whole,
  );
}

/**
 * Labels the cells of a wide table, which a phone shows one below the other.
 * @param {string} table
 */
function labelCells(table) {
  if (table.split("</tr>").every((row) => stripTags(row).trim().length <= NARROW_ROW_MAX)) return table;
  const labels = [...table.matchAll(/<th\b[^>]*>(.*?)<\/th>/g)].map(([, heading]) => stripTags(heading).replaceAll('"', "&quot;"));
  let cell = 0;
  return table.replace("<table>", '<table class="wide">').replaceAll("<td", () => `<td data-label="${labels[cell++ % labels.length]}"`);
}

/**
 * Links each picture to its file, where it can be enlarged, unless it is a link already.
 * @param {string} html
 */
function linkPictures(html) {
  return html.replaceAll(/<a [^]*?<\/a>|<img [^>]*?src="([^"]*)"[^>]*>/g, (whole, file) => (file ? `<a class="enlarge" href="${file}">${whole}</a>` : whole));
}

/**
 * Marks the page in the contents, and lists its sections there.
 * @param {string} html
 * @param {string} file
 */
function expandContents(html, file) {
  const items = [...html.matchAll(/<h2 id="([^"]*)">(.*?)<\/h2>/g)].map(([, id, title]) => `<li><a href="#${id}">${stripTags(title)}</a></li>`);
  const sections = items.length > 1 ? `<ol class="sections">${items.join("")}</ol>` : "";
  return html.replaceAll(/<span class="chapter-link-wrapper"><a href="([^"]*)">(.*?)<\/a><\/span>/g, (whole, href, title) =>
    href === file ? `<a href="${href}" aria-current="page">${title}</a>${sections}` : whole,
  );
}

/**
 * @param {string} html
 * @param {string} file Its name in manual/.
 */
export function finishPage(html, file) {
  const text = linkPictures(openRunsInNewTab(unwrapEmptyLinks(highlightCode(html))));
  const page = expandContents(text, file).replaceAll(/<table>[^]*?<\/table>/g, labelCells);
  // An empty corner is no heading, and keys can scroll only what takes the focus.
  return page.replaceAll(/<th\b[^>]*><\/th>/g, "<td></td>").replaceAll(/<pre\b|<div class="table-wrapper"/g, '$& tabindex="0"');
}

// The layout of LICENSES.txt: a list of components, then each distinct text once.

/**
 * @typedef {object} Component
 * @property {string} name
 * @property {string} licence
 * @property {string[]} notes Lines under its name, such as its source and copyright holders.
 * @property {string[]} texts
 */

const BLANK_COPYRIGHT = /^.*copyright.*[<[{](year|yyyy)[>\]}].*\n*/im;
const APACHE_APPENDIX = /APPENDIX: How to apply[^]*?limitations under the License\./;

/**
 * Removes what is only a template: an appendix of the Apache licence, or a copyright line, that nobody has filled in.
 * @param {string} text
 */
function cleanText(text) {
  return text
    .replaceAll("\r", "")
    .replace(APACHE_APPENDIX, (appendix) => (BLANK_COPYRIGHT.test(appendix) ? "" : appendix))
    .replace(BLANK_COPYRIGHT, "")
    .replace(/^\s*\n/, "")
    .trimEnd();
}

/**
 * @param {string} title
 * @param {Component[]} components
 */
export function formatNotices(title, components) {
  /** @type {Map<string, { number: number, text: string }>} Texts that differ only in white space share a key. */
  const distinct = new Map();

  const entries = components.map(({ name, licence, notes, texts }) => {
    const references = texts.map(cleanText).map((text) => {
      const key = text.replaceAll(/\s+/g, "");
      const entry = distinct.get(key) ?? { number: distinct.size + 1, text };
      distinct.set(key, entry);
      return `[${entry.number}]`;
    });
    const heading = [`${name}: ${licence}`, ...new Set(references)].join(" ");
    return [heading, ...notes].join("\n  ");
  });

  const sections = [...distinct.values()].map(({ number, text }) => `======== [${number}] ========\n\n${text}`);
  return `${title}\nNumbers in brackets refer to the texts after the list.\n\n${[...entries, ...sections].join("\n\n")}\n`;
}

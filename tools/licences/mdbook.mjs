// What the manual has of mdBook: its search. The copyright lines are from the heads of the scripts.

/** The only scripts that are published, in the order in which they have to run. */
export const MDBOOK_SCRIPTS = [
  { file: "elasticlunr.min.js", name: "elasticlunr", licence: "MIT", note: "Copyright 2017 Oliver Nightingale, Wei Song" },
  { file: "mark.min.js", name: "mark.js", licence: "MIT", note: "Copyright 2014-2018 Julian Kühnel" },
  { file: "searcher.js", name: "mdBook", licence: "MPL-2.0", note: "Source: https://github.com/rust-lang/mdBook" },
];

/**
 * @param {(id: string) => string} readSpdx
 * @returns {import("./format.mjs").Component[]}
 */
export function listMdBook(readSpdx) {
  return MDBOOK_SCRIPTS.map(({ name, licence, note }) => ({ name: `${name}, in the manual's search`, licence, notes: [note], texts: [readSpdx(licence)] }));
}

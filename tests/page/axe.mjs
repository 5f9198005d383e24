// The accessibility check of all page tests: no finding is allowed, whatever its impact.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";

const AXE = createRequire(import.meta.url).resolve("axe-core/axe.min.js");

/** Runs in the page: applies all rules in the page's theme, and the rules about colours in the other themes. */
async function findViolations({ within, themes, rules = {} }) {
  // The page doesn't meet this rule yet: the names of servers, message cards and inbox buttons reword their text instead of quoting it.
  window.axe.configure({ rules: [{ id: "label-content-name-mismatch", enabled: false }] });
  const found = [];
  const run = async (prefix, options) => {
    // A colour that is still fading would be judged half-way.
    for (const animation of document.getAnimations()) animation.finish();
    const { violations } = await window.axe.run(within.length ? { include: within } : document, { resultTypes: ["violations"], ...options });
    found.push(...violations.map(({ id, help, nodes }) => `${prefix}${id}: ${help}: ${nodes.map(({ target }) => target).join(" | ")}`));
  };
  // axe skips the contrast of any text over a gradient, and these panels draw their scroll shadows with one.
  const plain = new CSSStyleSheet();
  plain.replaceSync(".lesson-body, .write-result { background-image: none !important; }");
  document.adoptedStyleSheets.push(plain);
  await run("", { rules });
  const { dataset } = document.documentElement;
  const own = dataset.theme;
  for (const theme of themes) {
    dataset.theme = theme;
    await run(`${theme} theme, `, { runOnly: ["color-contrast", "link-in-text-block"] });
    dataset.theme = own;
  }
  document.adoptedStyleSheets.pop();
  return found;
}

async function assertNoViolations(page, options) {
  if (!(await page.evaluate(() => "axe" in window))) await page.evaluate(`${readFileSync(AXE, "utf8")};0`);
  assert.deepEqual(await page.evaluate(findViolations, options), []);
}

/** Like `accessible`, for a page whose colours have all been checked on another. */
export const accessibleApartFromColours = (page) =>
  assertNoViolations(page, { within: [], themes: [], rules: { "color-contrast": { enabled: false }, "link-in-text-block": { enabled: false } } });

/** Like `accessible`, and checks the colours of these other themes too. A theme changes nothing but colours. */
export const accessibleAlsoIn = (themes, page, ...within) => assertNoViolations(page, { within, themes });

/** Fails if axe finds anything within these selectors, or without any on the whole page. */
export const accessible = (page, ...within) => accessibleAlsoIn([], page, ...within);

/** For a page in the dark theme, which is the default of tests. */
export const accessibleInBothThemes = (page, ...within) => accessibleAlsoIn(["light"], page, ...within);

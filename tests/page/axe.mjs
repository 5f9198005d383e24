// The accessibility check of all page tests: no finding is allowed, whatever its impact.

import AxeBuilder from "@axe-core/playwright";
import assert from "node:assert/strict";

/** Fails if axe finds anything within these selectors, or without any on the whole page. */
export async function accessible(page, ...within) {
  // Otherwise axe opens a tab for each check, which only frames of other origins need.
  const axe = new AxeBuilder({ page }).setLegacyMode();
  for (const selector of within) axe.include(selector);
  const say = ({ id, help, nodes }) => `${id}: ${help}: ${nodes.map(({ target }) => target).join(" | ")}`;
  assert.deepEqual((await axe.analyze()).violations.map(say), []);
}

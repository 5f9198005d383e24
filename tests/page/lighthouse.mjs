// Lighthouse on the published page, served compressed; beside another build of it if one is named. Medians with the
// least and the greatest of five runs, as a phone and as a desktop, builds and forms in turn.
// node lighthouse.mjs LIGHTHOUSE DIST [OTHER]

import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { print } from "./figures.mjs";
import { POP_UPS } from "./lib.mjs";
import { serve } from "./serve.mjs";

const [lighthouse, ...folders] = process.argv.slice(2);
const ROUNDS = 5;
const CATEGORIES = { performance: "performance", accessibility: "accessibility", "best-practices": "best practices", seo: "SEO" };
/** Names of figures, by audit, with what one unit of Lighthouse's is in theirs. */
const AUDITS = {
  "first-contentful-paint": ["first paint, ms", 1],
  "speed-index": ["speed index, ms", 1],
  "largest-contentful-paint": ["largest paint, ms", 1],
  "total-blocking-time": ["blocking time, ms", 1],
  "cumulative-layout-shift": ["layout shift, thousandths", 1000],
  interactive: ["interactive, ms", 1],
  "total-byte-weight": ["bytes sent, with headers", 1],
};
const FORMS = { mobile: [], desktop: ["--preset=desktop"] };
/** Features that Lighthouse 12.8 turns off. Chromium heeds only the last `--disable-features`, so ours repeats them. */
const OFF_IN_LIGHTHOUSE = [
  ...["Translate", "OptimizationHints", "MediaRouter", "DialMediaRouteProvider", "CalculateNativeWinOcclusion"],
  ...["InterestFeedContentSuggestions", "CertificateTransparencyComponentUpdater", "AutofillServerCommunication", "PrivacySandboxSettings4"],
];

const root = process.getuid?.() === 0 ? " --no-sandbox" : "";
const builds = await Promise.all(folders.map(async (folder) => ({ folder, server: await serve(folder), found: {} })));
for (const form of Object.keys(FORMS)) {
  for (const build of builds) build.found[form] = [];
}
for (let round = 0; round < ROUNDS; round += 1) {
  for (const form of Object.keys(FORMS)) {
    for (let turn = 0; turn < builds.length; turn += 1) {
      const { found, server } = builds[(round + turn) % builds.length];
      found[form].push(await figures(server.url, FORMS[form]));
    }
  }
}
await Promise.all(builds.map(({ server }) => server.close()));
for (const form of Object.keys(FORMS)) {
  console.log(`\nLighthouse, ${form}, ${ROUNDS} runs`);
  const names = [...Object.values(CATEGORIES), ...Object.values(AUDITS).map(([name]) => name)];
  const rows = names.map((name) => [name, ...builds.map(({ found }) => found[form].map((run) => run[name]))]);
  print(folders, rows);
}

/** One run: scores of 100, milliseconds, bytes. */
async function figures(url, flags) {
  // Lighthouse loads the page while the browser still starts. On two cores, its pop-ups would stretch the page's tasks.
  const off = `--disable-features=${[...OFF_IN_LIGHTHOUSE, ...POP_UPS]}`;
  const chrome = `--chrome-flags=--headless=new --disable-gpu --no-first-run ${off}${root}`;
  const only = `--only-categories=${Object.keys(CATEGORIES)}`;
  const words = [lighthouse, url, "--quiet", "--output=json", "--output-path=stdout", only, chrome, ...flags];
  const env = { ...process.env, CHROME_PATH: process.env.CHROME };
  const { stdout } = await promisify(execFile)(process.execPath, words, { env, maxBuffer: 1 << 28 });
  const { categories, audits, runtimeError } = JSON.parse(stdout);
  if (runtimeError) throw new Error(runtimeError.message);
  const scores = Object.entries(CATEGORIES).map(([id, name]) => [name, 100 * categories[id].score]);
  const rest = Object.entries(AUDITS).map(([id, [name, unit]]) => [name, unit * audits[id].numericValue]);
  return Object.fromEntries([...scores, ...rest]);
}

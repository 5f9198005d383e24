// Takes a picture of each moment, in each size, theme and language: FOLDER/moment-size-theme-language.png.
// node shots.mjs DIST FOLDER [MOMENT…]

import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { SIZES, THEMES, launch, started, watch } from "./lib.mjs";
import { moments, settled } from "./moments.mjs";
import { serve } from "./serve.mjs";

const [dist = "dist", folder = "shots", ...names] = process.argv.slice(2);
const chosen = names.length ? moments.filter(({ name }) => names.includes(name)) : moments;

await mkdir(folder, { recursive: true });
const server = await serve(dist);
const browser = await launch();
let faulty = 0;
for (const moment of chosen) {
  for (const [size, viewport] of Object.entries(SIZES)) {
    for (const theme of THEMES) faulty += await take(moment, size, viewport, theme);
  }
}
await browser.close();
await server.close();
process.exitCode = faulty ? 1 : 0;

/** Takes a picture in each language; 1 if they could not be taken or something went wrong on the way, else 0. */
async function take(moment, size, viewport, theme) {
  const name = `${moment.name}-${size}-${theme}`;
  const context = await browser.newContext({ viewport, colorScheme: theme });
  const page = await context.newPage();
  const troubles = watch(page, server.url);
  try {
    await page.goto(server.url + (moment.query ?? ""));
    await started(page);
    await moment.prepare(page);
    const shoot = (language) => page.screenshot({ path: join(folder, `${name}-${language}.png`), fullPage: moment.fullPage ?? false });
    await shoot("en");
    // Moments find their buttons by English names, so the language is switched afterwards.
    await page.evaluate(() => window.wavetank.do("language"));
    await page.locator("html:lang(zh)").waitFor();
    await settled(page);
    await shoot("zh");
  } catch (error) {
    troubles.push(error.message);
  } finally {
    await context.close();
  }
  console.log(troubles.length ? `${name}: ${troubles.join("; ")}` : `${name}-{en,zh}.png`);
  return troubles.length ? 1 : 0;
}

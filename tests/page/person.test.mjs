// The page as a person uses it: mouse, touch and keyboard act; `window.wavetank` only looks, and lets
// virtual time go by where a test would have to wait.

import assert from "node:assert/strict";
import { test } from "node:test";
import { SIZES, call, chooseSpeed, file, harness, pauseAt, playUntil, showPanel, skipTime } from "./lib.mjs";
import { withReuse } from "./reuse.mjs";

const { open, reuse, close } = withReuse(harness());

const state = (page) => call(page, "state");
const runFor = (page, ms) => call(page, "runFor", ms);
const server = (page, id) => page.locator(`.stage .server[data-server=${id}]`);
const button = (page, name) => page.getByRole("button", { name });

/** A page with an elected leader, paused. With `options`, no other test shares it. */
async function elected(t, options) {
  const page = await (options ? open(t, { reducedMotion: true, ...options }) : reuse(t));
  await pauseAt(page, 2000);
  const { leaders } = await state(page);
  assert.equal(leaders.length, 1);
  return { page, leader: leaders[0] };
}

test("the minority's leader stays visible, can't commit, and is deposed on healing", async (t) => {
  const { page, leader } = await elected(t);
  const ids = ["S1", "S2", "S3", "S4", "S5"].filter((id) => id !== leader);
  await call(page, "act", { partition: { groups: [[leader, ids[0]], ids.slice(1)] } });
  await call(page, "act", { propose: { server: leader, op: { put: { key: "lost", value: "1" } } } });
  await runFor(page, 3000);
  const cut = await state(page);
  assert.equal(cut.leaders.length, 2, "two leaders, of different terms");
  assert.ok(cut.leaders.includes(leader));
  const old = cut.servers.find(({ id }) => id === leader);
  assert.equal(old.log.length, 1);
  assert.equal(old.commit, 0);
  assert.deepEqual(cut.violations, []);
  await page.waitForFunction((leader) => {
    const label = [...document.querySelectorAll("[aria-label]")].map((e) => e.getAttribute("aria-label"));
    return label.some((text) => text.startsWith(`${leader}, leader`));
  }, leader);
  await page.locator("[data-do=heal]").click();
  await runFor(page, 1000);
  const healed = await state(page);
  assert.equal(healed.leaders.length, 1);
  assert.notEqual(healed.leaders[0], leader);
});

test("a server dragged away from the others is cut off, and dragged to one of them it is not", async (t) => {
  const { page, leader } = await elected(t);
  const stage = await page.getByRole("region", { name: "Stage" }).boundingBox();
  const other = ["S3", "S4"].find((id) => id !== leader);
  const drag = async (to) => {
    const now = await server(page, leader).boundingBox();
    await page.mouse.move(now.x + now.width / 2, now.y + Math.min(now.height, now.width) / 2);
    await page.mouse.down();
    await page.mouse.move(to.x, to.y, { steps: 4 });
    await page.mouse.up();
  };
  await drag({ x: stage.x + stage.width - 30, y: stage.y + 30 });
  await page.waitForFunction((id) => (window.wavetank.state().cuts[id] ?? []).length === 4, leader);
  const box = await server(page, other).boundingBox();
  await drag({ x: box.x + box.width / 2, y: box.y - 20 });
  await page.waitForFunction(() => Object.keys(window.wavetank.state().cuts).length === 0);
});

test("a message is dropped, doubled, held and delivered by click", async (t) => {
  const { page, leader } = await elected(t);
  await server(page, leader).click();
  await button(page, /^Send heartbeats now/).click();
  const count = async () => (await state(page)).messages.length;
  const first = () => button(page, new RegExp(`^AppendEntries.* from ${leader} to `)).first();
  const before = await count();
  assert.ok(before >= 4, `${before} heartbeats are on their way`);
  await first().click({ force: true });
  await button(page, /^Drop/).click();
  assert.equal(await count(), before - 1);
  await first().click({ force: true });
  await button(page, /^Duplicate/).click();
  assert.equal(await count(), before);
  await button(page, /^Hold/).click();
  assert.equal((await state(page)).messages.filter(({ held }) => held).length, 1);
  await button(page, /^Deliver now/).click();
  assert.equal((await state(page)).messages.filter(({ held }) => held).length, 0);
});

test("with the keyboard alone: pause, step, select, crash, restart, write, ask for the keys", async (t) => {
  const page = await reuse(t);
  await pauseAt(page, 400);
  await call(page, "play");
  await page.keyboard.press("Space");
  const { events } = await state(page);
  await skipTime(page, 300);
  assert.equal((await state(page)).events, events, "time stands still");
  await page.keyboard.press(".");
  await page.waitForFunction((events) => window.wavetank.state().events === events + 1, events);
  await page.keyboard.press("3");
  await page.keyboard.press("Alt+x");
  await page.waitForFunction(() => !window.wavetank.state().servers[2].up);
  await page.keyboard.press("Alt+x");
  await page.waitForFunction(() => window.wavetank.state().servers[2].up);
  await page.keyboard.press("Alt+c");
  await runFor(page, 2000);
  assert.ok((await state(page)).servers.every(({ commit }) => commit === 1));
  await page.keyboard.press("?");
  await page.getByRole("dialog").waitFor();
  await page.keyboard.press("Escape");
  await page.getByRole("dialog").waitFor({ state: "hidden" });
});

test("everything that acts is reached by at most 44 Tab stops and arrow keys, and pressed by Enter", async (t) => {
  const page = await open(t);
  const reached = new Set();
  const note = async () => {
    const [name, row] = await page.evaluate(() => {
      const { activeElement: element } = document;
      return [(element?.getAttribute("aria-label") ?? element?.textContent ?? "").trim(), element?.closest("[role=toolbar]")?.querySelectorAll("button").length ?? 0];
    });
    reached.add(name);
    return row;
  };
  let stops = 0;
  for (; stops <= 44; stops += 1) {
    await page.keyboard.press("Tab");
    if (await page.evaluate(() => document.activeElement === document.body)) break;
    for (let others = await note(); others > 1; others -= 1) {
      await page.keyboard.press("ArrowRight");
      await note();
    }
  }
  assert.ok(stops > 20 && stops <= 44, `${stops}`);
  // The timeline's button is in the menu of the clock, which is one of those stops.
  assert.ok(reached.has((await page.locator(".clock").textContent()).trim()));
  await page.locator(".clock").press("Enter");
  for (let left = await page.locator("#speed-menu :is(button, input)").count(); left > 0; left -= 1) {
    await page.keyboard.press("Tab");
    await note();
  }
  await page.keyboard.press("Escape");
  const names = [...reached];
  for (const expected of [/^S1, /, /^S5, /, /^Play/, /^Next/, /^Partition/, /^Timeline/, /^Present/, /^Events/]) {
    assert.ok(names.some((name) => expected.test(name)), `${expected} is reached: ${names.join(" | ")}`);
  }
  await server(page, "S4").focus();
  await page.keyboard.press("Enter");
  await button(page, /^Crash$/).focus();
  await page.keyboard.press("Enter");
  await page.waitForFunction(() => !window.wavetank.state().servers[3].up);
});

test("controls that would do nothing are disabled and say why", async (t) => {
  const { page } = await elected(t);
  await call(page, "do", "crash-leader");
  const crash = button(page, "Crash leader");
  assert.ok(await crash.evaluate((element) => element.disabled || element.getAttribute("aria-disabled") === "true"));
  const why = await crash.evaluate((element) => `${element.title} ${element.getAttribute("aria-description") ?? ""}`);
  assert.match(why, /\w{3,}/, "it says why");
});

test("the speed goes from 1/1000 to 10 times, and stays where it was put", async (t) => {
  const page = await open(t, { query: "?seed=7", playing: true, frameMs: 0 });
  const label = page.locator(".speed-text");
  await chooseSpeed(page, "Home");
  assert.equal(await label.innerText(), "1/1000 ×");
  await chooseSpeed(page, "End");
  await skipTime(page, 1500);
  assert.equal(await label.innerText(), "10 ×");
});

test("a setup from the address is taken; what makes no sense is said, and what is wrong does no harm", async (t) => {
  const page = await open(t, { query: "?servers=3&seed=11&election=200-400&heartbeat=500&latency=5-6" });
  const { servers, seed } = await state(page);
  assert.equal(servers.length, 3);
  assert.equal(seed, "11");
  await showPanel(page, "Cluster");
  await page.getByText("depose a working leader again and again").first().waitFor();
  await close(page);

  const wrong = await open(t, { query: "?servers=99&seed=<b>x</b>&election=300-100" });
  assert.equal((await state(wrong)).servers.length, 5);
  await wrong.getByText("99").first().waitFor();
  assert.equal(await wrong.locator("b", { hasText: "x" }).count(), 0);
});

test("a recording file dropped onto the page is done again; a wrong one is refused in a sentence", async (t) => {
  const { page, leader } = await elected(t);
  await call(page, "act", { crash: leader });
  await runFor(page, 1000);
  const recording = JSON.stringify(await call(page, "recording"));
  const digest = await call(page, "digest");
  const drop = (text) => page.evaluate((text) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([text], "run.wavetank.json", { type: "application/json" }));
    const target = document.querySelector("main");
    for (const type of ["dragenter", "dragover", "drop"]) {
      target.dispatchEvent(new DragEvent(type, { bubbles: true, cancelable: true, dataTransfer: transfer }));
    }
  }, text);
  await page.getByRole("button", { name: "Start over" }).click();
  await page.waitForFunction((digest) => window.wavetank.digest() !== digest, digest);
  await drop(recording);
  await page.waitForFunction((digest) => window.wavetank.digest() === digest, digest);
  await drop(recording.slice(0, recording.length / 2));
  await page.getByText("may have been cut off").first().waitFor();
  assert.equal(await call(page, "digest"), digest, "what ran is untouched");
  await drop(JSON.stringify({ ...JSON.parse(recording), format: 7 }));
  await page.getByText(/this copy of Wavetank only reads/).first().waitFor();
  assert.equal(await call(page, "digest"), digest);
});

test("on a phone, a finger drags a server away", async (t) => {
  const { page } = await elected(t, { size: SIZES.phone, touch: true });
  const box = await server(page, "S3").boundingBox();
  const [x, y] = [box.x + box.width / 2, box.y + box.width / 2 - 8];
  const finger = await page.context().newCDPSession(page);
  const touch = (type, ...touchPoints) => finger.send("Input.dispatchTouchEvent", { type, touchPoints });
  await touch("touchStart", { x, y });
  for (let step = 1; step <= 15; step += 1) await touch("touchMove", { x: x + 3 * step, y: y + 6 * step });
  await touch("touchEnd");
  await page.waitForFunction(() => window.wavetank.state().cuts.S3?.length === 4);
});

test("with reduced motion nothing travels: messages stand at steps of their way", async (t) => {
  const page = await open(t, { query: "?seed=7", reducedMotion: true, frameMs: 0 });
  await pauseAt(page, 160);
  await call(page, "speed", 0.02);
  await call(page, "play");
  await playUntil(page, () => window.wavetank.state().messages.length > 0);
  const places = await page.evaluate(async () => {
    const seen = new Set();
    // While time goes by, messages are painted onto the canvas beside the stage.
    const context = document.querySelector(".stage + canvas").getContext("2d");
    const drawImage = context.drawImage.bind(context);
    context.drawImage = (image, x, y, width, height) => {
      seen.add(`${Math.round(x + width / 2)} ${Math.round(y + height / 2)}`);
      drawImage(image, x, y, width, height);
    };
    for (let frame = 0; frame < 90; frame += 1) await window.testClock.step(1000 / 60);
    return [...seen].length;
  });
  assert.ok(places > 0, "messages are painted");
  assert.ok(places < 45, `${places} different places in 90 frames: that is travel, not steps`);
});

test("L opens RaftScope's log replication scenario, and the list of keys says which of its keys differ", async (t) => {
  const { page } = await elected(t);
  await page.keyboard.press("Alt+l");
  const servers = async (look) => (await state(page)).servers.map(look);
  assert.deepEqual(await servers(({ up }) => up), [true, true, false, false, false]);
  assert.deepEqual(await servers(({ log }) => log.length), [3, 0, 0, 0, 0]);
  await page.keyboard.press("Alt+b");
  await runFor(page, 1000);
  assert.deepEqual(await servers(({ commit }) => commit), [3, 3, 3, 3, 3]);
  await page.keyboard.press("?");
  await page.getByRole("dialog").getByText("timers cannot be spread or aligned").waitFor();
});

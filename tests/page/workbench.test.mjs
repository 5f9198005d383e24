// The workbench: stage and logs never leave the screen, one line tells what mattered, and examples are a click away.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { SIZES, UNLESS_LONG, call, chooseSpeed, drawn, harness, pauseAt, playUntil, resize, showPanel, showRule, skipTime, started, withLong } from "./lib.mjs";
import { withReuse } from "./reuse.mjs";

const { open, reuse } = withReuse(harness());

const caption = (page) => page.locator(".caption-text");

test("a time stays on one line in the caption and in the story", async (t) => {
  const page = await reuse(t);
  await call(page, "act", { schedule: { fault: "pause", everyUs: 4_000_000, forUs: 700_000 } });
  for (const place of [caption(page), page.locator(".feed-text").last()]) {
    const time = place.getByText("700 ms", { exact: true });
    assert.equal(await time.evaluate((it) => getComputedStyle(it).whiteSpace), "nowrap");
    assert.match(await place.innerText(), /every 4 s, for 700 ms/);
  }
});

test("heartbeats are no news, a crash is", async (t) => {
  const page = await reuse(t);
  await pauseAt(page, 400);
  await caption(page).getByText(/keeps sending heartbeats/).waitFor();
  const before = await caption(page).innerText();
  await call(page, "runFor", 500);
  assert.equal(await caption(page).innerText(), before);
  assert.equal(await page.locator(".feed-row").count() < 10, true, "the story has no heartbeats either");
  await page.locator("[data-do=crash-leader]").click();
  await caption(page).getByText(/^S\d crashes/).waitFor();
});

test("the story folds the heartbeats since its last row into one line", async (t) => {
  const page = await reuse(t);
  await pauseAt(page, 600);
  const line = page.getByText("Since then, only routine events such as heartbeats.");
  await line.waitFor();
  await call(page, "do", "crash-leader");
  await line.waitFor({ state: "hidden" });
  await call(page, "runFor", 2000);
  await line.getByRole("button", { name: "See every event" }).click();
  await page.locator(".feed-row").nth(50).waitFor();
  assert.equal(await line.count(), 0);
  await page.locator("[data-do=story]").click();
});

test("two leaders are said to be allowed", async (t) => {
  const page = await reuse(t);
  await pauseAt(page, 400);
  const [leader] = await page.evaluate(() => window.wavetank.state().leaders);
  const others = ["S1", "S2", "S3", "S4", "S5"].filter((id) => id !== leader);
  await call(page, "act", { partition: { groups: [[leader, others[0]], others.slice(1)] } });
  await call(page, "runFor", 1500);
  await page.locator(".caption-allowed").getByText(`Raft allows this: ${leader} has not heard of term`).waitFor();
});

/** One example for each variant of `ExampleSource` in crates/learn/src/learn/examples.rs. */
const EXAMPLES = ["figure-6", "figure-7", "figure-10", "one-way", "swell", "raft-47", "ratis-130"];

test("every kind of example opens, and says nothing of trouble", async (t) => {
  // A run that plays would change by itself, as if the next example had opened.
  const page = await open(t, { frameMs: 0, reducedMotion: true });
  await showPanel(page, "Examples");
  const names = await page.locator("[data-example]").evaluateAll((all) => all.map((it) => it.dataset.example));
  assert.ok(names.length >= 16);
  for (const name of UNLESS_LONG ? EXAMPLES : names) {
    await page.evaluate(async (name) => {
      const { wavetank, testClock } = window;
      wavetank.pause();
      wavetank.do("show-examples");
      await testClock.step(0);
      const before = JSON.stringify(wavetank.document());
      document.querySelector(`[data-example=${name}]`).click();
      await testClock.waitUntil(() => JSON.stringify(wavetank.document()) !== before);
      await testClock.step(0);
    }, name);
    assert.equal(await page.locator(".notice.trouble").count(), 0, name);
  }
});

test("a tip leads from one thing to the next, and the last one is gone for good", async (t) => {
  const page = await open(t, { query: "?seed=7", tools: false, reducedMotion: true });
  const offer = (name) => page.locator(`.tip[data-tip=${name}]`).waitFor();
  await offer("write");
  await pauseAt(page, 400);
  await page.getByRole("textbox", { name: /^Client request/ }).fill("x=1");
  await page.keyboard.press("Enter");
  await call(page, "runFor", 300);
  await offer("crash");
  await page.locator("[data-do=crash-leader]").click();
  assert.equal(await page.locator(".tip").count(), 0, "there is no leader to drag");
  await call(page, "runFor", 600);
  await offer("partition");
  const { leaders } = await call(page, "state");
  const others = ["S1", "S2", "S3", "S4", "S5"].filter((id) => !leaders.includes(id));
  await call(page, "act", { partition: { groups: [leaders, others] } });
  await offer("leaders");
  await call(page, "runFor", 1500);
  for (const [tip, write] of [["write-old", "x = 2"], ["write-new", "x = 3"]]) {
    await offer(tip);
    const [server] = (await page.locator(".tip").innerText()).match(/S\d/);
    await page.getByRole("textbox", { name: /^Client request/ }).fill(`client ${server} ${write}`);
    await page.keyboard.press("Enter");
    await call(page, "runFor", 1000);
  }
  await offer("heal");
  await call(page, "do", "heal");
  await caption(page).getByText("The network heals").waitFor();
  assert.equal(await page.locator(".tip").count(), 0, "the old leader has yet to step down");
  await call(page, "runFor", 500);
  await caption(page).getByText("up to date again").waitFor();
  await offer("back");
  await call(page, "seek", { ms: 500 });
  await offer("why");
  await page.reload();
  await offer("why");
  await page.locator("[data-do=why]").click();
  await page.locator(".tip").waitFor({ state: "detached" });
  await page.reload();
  await started(page);
  assert.equal(await page.locator(".tip").count(), 0);
});

test("a level of random faults changes the run that is open, and the level in force is pressed", async (t) => {
  const page = await open(t, { query: "?seed=7&do=sea-swell", size: { width: 1280, height: 720 } });
  const level = () => page.locator(".segments [aria-pressed=true]").allInnerTexts();
  await showPanel(page, "Recurring faults");
  assert.deepEqual(await level(), ["Light"]);
  await page.getByRole("button", { name: "Random faults: Heavy" }).click();
  assert.deepEqual([await level(), await page.locator("[name=loss]").inputValue()], [["Heavy"], "8"]);
  assert.equal(await page.locator("[data-do=calm]").innerText(), "Stop schedules (3)");
  assert.ok(await page.locator(".hands").evaluate((row) => row.scrollWidth <= row.clientWidth), "Stop faults fits into the row");
  await call(page, "do", "calm");
  assert.deepEqual(await level(), []);
  await call(page, "do", "sea-calm");
  assert.deepEqual(await level(), ["Off"]);
  const { actions } = await call(page, "recording");
  assert.equal(actions.filter(({ action }) => action.setOptions).length, 3);
});

// A phone: nothing scrolls but what lies between header and thumb, and what explains is a sheet.

const sheetTop = (page) => page.locator(".rail").evaluate((rail) => rail.getBoundingClientRect().top);
/** Waits until the sheet has come to rest at this height. */
const stands = (page, stop) =>
  page.waitForFunction(
    (stop) => {
      const rail = document.querySelector(".rail");
      return rail.dataset.stop === stop && rail.getAnimations().length === 0;
    },
    stop,
  );

for (const size of withLong([{ width: 320, height: 568 }, SIZES.phone], [{ width: 768, height: 1024 }])) {
  test(`on a phone the page does not scroll, and a sheet has three heights, at ${size.width} × ${size.height}`, async (t) => {
    const page = await open(t, { query: "?seed=7", size, touch: true, reducedMotion: true });
    await pauseAt(page, 400);
    await call(page, "act", { propose: { server: "S2", op: { put: { key: "x", value: "1" } } } });
    const scrolls = () => page.evaluate(() => {
      const { scrollHeight, scrollWidth } = document.documentElement;
      return [scrollWidth - innerWidth, scrollHeight - innerHeight];
    });
    assert.deepEqual(await scrolls(), [0, 0]);
    await stands(page, "low");
    const bottom = (selector) => page.locator(selector).first().evaluate((it) => it.getBoundingClientRect().bottom);
    assert.ok((await bottom(".top")) < 110, "one or two rows of header");
    if (size.height > 800) assert.ok((await bottom(".logs")) <= (await sheetTop(page)), "stage and logs are in sight");
    const low = await sheetTop(page);
    // A tab and whatever is chosen bring it up; the leader stays in sight above it.
    await page.getByRole("tab", { name: "Rules" }).tap();
    await stands(page, "half");
    const half = await sheetTop(page);
    assert.ok(half < low - 100);
    const handle = page.getByRole("button", { name: "Raise or lower the panels" });
    await handle.tap();
    await stands(page, "high");
    assert.ok((await sheetTop(page)) < half - 100);
    await handle.tap();
    await stands(page, "low");
    await page.locator(".server").first().tap();
    await stands(page, "half");
    await page.getByRole("button", { name: "Why is S1 not the leader?" }).waitFor();
    assert.ok((await page.locator(".server.selected .body").boundingBox()).y < half);
    assert.deepEqual(await scrolls(), [0, 0]);
    if (size.height > 800) assert.ok((await bottom(".ask")) <= (await sheetTop(page)), "the client's input is in sight");
    await page.getByRole("button", { name: "Collapse" }).tap();
    await stands(page, "low");
    await page.locator(".server").first().tap();
    await stands(page, "half");
  });
}

test("a finger moves the sheet, which comes to rest at the nearest height", async (t) => {
  const page = await open(t, { query: "?seed=7", size: SIZES.phone, reducedMotion: true });
  const { x, y, width, height } = await page.locator(".rail-handle").boundingBox();
  await page.mouse.move(x + width / 2, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width / 2, y - 200, { steps: 4 });
  const top = await sheetTop(page);
  assert.ok(Math.abs(top - (y - 200)) < 20, `it follows: ${top}`);
  await page.mouse.up();
  await stands(page, "half");
});

test("a message can be chosen while it moves", async (t) => {
  const page = await open(t, { query: "?seed=7&latency=100", reducedMotion: false });
  await pauseAt(page, 500);
  await chooseSpeed(page, "Home");
  const message = page.locator(".packet").first();
  const name = await message.getAttribute("aria-label");
  const { x, y, width, height } = await message.boundingBox();
  await page.keyboard.press("Space");
  await page.waitForFunction(() => document.querySelectorAll(".packet").length === 0);
  await page.mouse.click(x + width / 2, y + height / 2);
  await page.keyboard.press("Space");
  await page.locator(".packet.selected").waitFor();
  assert.equal(await page.locator(".packet.selected").getAttribute("aria-label"), name);
});

test("messages that were sent together rest apart, and a click reaches each", async (t) => {
  const page = await open(t, { query: "?seed=7&latency=100", reducedMotion: false });
  // A candidate that times out again sends its requests along the same links.
  for (let n = 0; n < 3; n += 1) await call(page, "act", { fire: { server: "S2", timer: "election" } });
  await call(page, "runFor", 50);
  const packets = await page.locator(".packet[aria-label$='from S2 to S5']").all();
  assert.ok(packets.length > 1);
  for (const packet of packets) {
    await call(page, "do", "close");
    await packet.locator(".packet-hit").click({ force: true });
    assert.equal(await page.locator(".packet.selected").getAttribute("data-message"), await packet.getAttribute("data-message"));
  }
});

test("the actions beside a server crash it, cut it off and bring it back", async (t) => {
  const page = await open(t, { tools: false, reducedMotion: true });
  const actions = page.locator(".beside-actions");
  const use = async (name) => {
    await page.keyboard.press("Escape");
    await page.locator(".server[data-server=S3]").click();
    if (name === "Restart") await accessible(page, ".picture");
    await actions.getByText(name, { exact: true }).click();
    await actions.waitFor({ state: "detached" });
  };
  await use("Cut off");
  assert.deepEqual((await call(page, "state")).cuts.S3, ["S1", "S2", "S4", "S5"]);
  for (const name of ["Reconnect", "Crash", "Restart"]) await use(name);
  const done = (await call(page, "recording")).actions.map(({ action }) => (typeof action === "string" ? action : `${Object.keys(action)} ${Object.values(action)[0].server}`));
  assert.deepEqual(done.slice(1), ["heal", "crash S3", "restart S3"]);
});

test("cutting off and reconnecting one server leaves the other sides as they are", async (t) => {
  const page = await reuse(t);
  for (const act of ["cut-off S1", "cut-off S2", "reconnect S1"]) await call(page, "do", act);
  assert.deepEqual((await call(page, "state")).cuts, { S1: ["S2"], S2: ["S1", "S3", "S4", "S5"], S3: ["S2"], S4: ["S2"], S5: ["S2"] });
});

test("the choice of sides, which programs can open, has one button that cuts, and needs a server on each side", async (t) => {
  const page = await reuse(t, { setup: { servers: 3 } });
  await call(page, "do", "partition");
  assert.deepEqual(await page.locator(".hands button").allInnerTexts(), ["Cut A | B", "Cancel"]);

  const possible = [];
  for (const server of await page.locator(".stage .server").all()) {
    await server.click();
    possible.push(await page.locator("[data-do=cut]").isEnabled());
  }
  assert.deepEqual(possible, [true, true, false]);
});

test("a term in the details explains itself in full, over everything", async (t) => {
  const page = await reuse(t);
  // An election would move the term from under the pointer.
  await pauseAt(page, 400);
  await page.locator(".server[data-server=S3]").click();
  const term = page.locator(".details .term").first();
  await term.hover();
  const tip = page.locator(".term-tip");
  await tip.waitFor();
  const inSight = await tip.evaluate((tip) => {
    const { left, right, top, bottom } = tip.getBoundingClientRect();
    const corners = [[left + 3, top + 3], [right - 3, bottom - 3]];
    return corners.every(([x, y]) => tip.contains(document.elementFromPoint(x, y)));
  });
  assert.ok(inSight, "no corner is cut off or covered");
});

test("what stands under the stage stays while somebody points at it, and votes that are split are announced", async (t) => {
  const page = await reuse(t);
  await pauseAt(page, 400);
  const caption = page.locator(".caption-text");
  const before = await caption.innerText();
  await caption.hover();
  for (const server of ["S1", "S3", "S4", "S5"]) await call(page, "act", { fire: { server, timer: "election" } });
  await call(page, "runFor", 40);
  assert.ok((await caption.innerText()).startsWith(before), "the sentence is still there");
  await page.mouse.move(5, 300);
  await page.waitForFunction((before) => !document.querySelector(".caption-text").textContent.startsWith(before), before);
  await caption.filter({ hasText: "The vote is split: no candidate can win term 2." }).waitFor();
});

/** Runs until a deposed leader has just lost an entry, and returns that server. The rules in `off` are off by then. */
async function loseEntry(page, off = []) {
  const leader = await page.evaluate((off) => {
    const { wavetank } = window;
    wavetank.runFor(1000);
    const [leader] = wavetank.state().leaders;
    const others = ["S1", "S2", "S3", "S4", "S5"].filter((id) => id !== leader);
    wavetank.act({ partition: { groups: [[leader, others[0]], others.slice(1)] } });
    wavetank.act({ propose: { server: leader, op: { put: { key: "lost", value: "1" } } } });
    wavetank.runFor(2000);
    const newest = wavetank.state().leaders.find((id) => id !== leader);
    wavetank.act({ propose: { server: newest, op: { put: { key: "new", value: "2" } } } });
    wavetank.runFor(200);
    wavetank.act("heal");
    if (off.length) wavetank.act({ setRules: { off } });
    return leader;
  }, off);
  await drawn(page);
  await page.evaluate((leader) => {
    const { wavetank } = window;
    const logs = () => wavetank.state().servers.find(({ id }) => id === leader).log;
    while (JSON.stringify(logs()).includes("lost")) wavetank.runFor(1);
  }, leader);
  return leader;
}

test("while a rule is off, the caption does not say that Raft allows a deletion", async (t) => {
  const page = await reuse(t);
  await loseEntry(page, ["truncateOnlyOnConflict"]);
  await caption(page).getByText(/overwrites/).waitFor();
  assert.doesNotMatch(await page.locator(".caption").textContent(), /Raft allows this/);
});

test("a deleted entry leaves a ghost for two seconds, which answers why it was deleted", async (t) => {
  const page = await reuse(t);
  const leader = await loseEntry(page);
  const ghost = page.locator(".picture .ghost", { hasText: `${leader} lost` });
  await ghost.waitFor();
  await page.locator(".caption").getByText("The old entry was never committed, so Raft allows this.").waitFor();
  assert.match(await ghost.locator("title").textContent(), new RegExp(`^${leader} lost the entry lost = 1 .term 1. at index 1`));
  assert.equal(await page.locator(`[data-log=${leader}] .cell-text`).first().textContent(), "new = 2", "its successor keeps its room");
  await ghost.click();
  await page.locator(".details").getByText(/deleted/).first().waitFor();
  await call(page, "runFor", 2100);
  await ghost.waitFor({ state: "detached" });
  assert.equal(await page.locator(".answer-figure .ghost").count(), 1, "the answer still draws it");
  // The mark on the tape stays.
  await page.locator(".tape-jumps select").selectOption("deletion");
  await page.locator("[data-do=jump-back]").click();
  await ghost.waitFor();
});

test("a lost entry gets its emphasis once, and none with reduced motion", async (t) => {
  for (const reducedMotion of [false, true]) {
    const page = await reuse(t, { reducedMotion });
    await page.evaluate(() => {
      window.animated = [];
      window.onanimationstart = ({ target }) => window.animated.push(target.closest(".ghost")?.closest("[data-log]").dataset.log);
    });
    const leader = await loseEntry(page);
    await page.locator(`[data-log=${leader}] .ghost`).waitFor();
    // The row around the ghost changes.
    const [server] = (await call(page, "state")).leaders;
    await call(page, "act", { propose: { server, op: { put: { key: "more", value: "3" } } } });
    await call(page, "runFor", 300);
    const rows = await page.evaluate(() => window.animated);
    assert.equal(rows.filter((row) => row === leader).length, reducedMotion ? 0 : 1);
  }
});

test("buttons that unfold or adjust the timeline have no outline, unlike those that act on the cluster", async (t) => {
  const page = await reuse(t);
  const outlined = (name) => page.locator(`[data-do=${name}]`).evaluate((it) => getComputedStyle(it).borderTopColor !== "rgba(0, 0, 0, 0)");
  assert.deepEqual(await Promise.all(["cut-off-leader", "timeline", "zoom-whole"].map(outlined)), [true, false, false]);
});

test("a row of buttons is one stop of the Tab key, and arrow keys go on in it", async (t) => {
  const page = await reuse(t);
  const focused = () => page.evaluate(() => document.activeElement.closest("[role=toolbar]")?.querySelectorAll("button").length);
  const named = () => page.evaluate(() => document.activeElement.dataset.do);
  await page.locator("[data-do=zoom-in]").focus();
  assert.ok((await focused()) > 2);
  const first = await named();
  await page.keyboard.press("ArrowRight");
  const second = await named();
  assert.notEqual(second, first);
  await page.keyboard.press("Tab");
  assert.ok(!["zoom-whole", "measure", first, second].includes(await named()), "the next stop is outside the row");
  await page.keyboard.press("Shift+Tab");
  assert.ok(await focused());
});

test("time stands still while the sides of a partition are chosen, and goes on afterwards", async (t) => {
  const page = await reuse(t);
  await call(page, "play");
  const now = () => call(page, "state").then(({ nowUs }) => nowUs);
  await call(page, "do", "partition");
  const before = await now();
  await skipTime(page, 300);
  assert.equal(await now(), before);
  await page.keyboard.press("Escape");
  await page.waitForFunction((before) => window.wavetank.state().nowUs > before, before);
});

test("the sentence about a pattern of cuts is shown whole on a laptop", async (t) => {
  const page = await open(t, { query: "?seed=7", size: SIZES.tablet });
  await showPanel(page, "Patterns");
  const shown = await page.locator(".link-presets p").evaluate((about) => {
    const { left, right } = about.getBoundingClientRect();
    return getComputedStyle(about).opacity === "1" && about.scrollHeight <= about.clientHeight + 1 && left >= 0 && right <= innerWidth;
  });
  assert.ok(shown);
});

test("bringing all servers back leaves out one that has lost its disk", async (t) => {
  const page = await reuse(t);
  await call(page, "act", { wipe: { server: "S1" } });
  await call(page, "act", { crash: { server: "S2" } });
  await page.keyboard.press("Alt+b");
  const { actions } = await call(page, "recording");
  assert.deepEqual(actions.slice(2).map(({ action }) => action), [{ restart: { server: "S2" } }]);
});

test("Back returns to the run that a link has replaced", async (t) => {
  const page = await open(t, { query: "?seed=7" });
  await call(page, "act", { submit: { op: { put: { key: "mine", value: "1" } } } });
  await page.goto(`${page.url().split(/[?#]/)[0]}?show=figure-8`);
  await started(page);
  await page.waitForFunction(() => window.wavetank.document().name.startsWith("Figure 8"));
  await page.goBack();
  await started(page);
  const { setup, actions } = await call(page, "recording");
  assert.deepEqual([setup.seed, actions.length], ["7", 1]);
});

test("a run begun anew opens as the first one did, and to undo nothing leads back to the run before", async (t) => {
  const page = await reuse(t);
  await pauseAt(page, 400);
  await call(page, "act", { submit: { op: { put: { key: "mine", value: "1" } } } });
  await page.keyboard.press("0");
  await playUntil(page, () => window.wavetank.recording().actions.length === 0 && window.wavetank.state().leaders.length === 1);
  await page.keyboard.press("Control+z");
  await page.waitForFunction(() => window.wavetank.recording().actions.length === 1);
});

test("a request that waits for the one before says so", async (t) => {
  const page = await reuse(t);
  const ask = async (text) => {
    await page.locator(".ask input").fill(text);
    await page.keyboard.press("Enter");
  };
  await ask("x=1");
  await ask("y=2");
  await page.locator(".notice").getByText(/^The client at S\d will send y = 2 as soon as it can\.$/).waitFor();
  const [story, notice] = await Promise.all([".tab-panel", ".notice"].map((it) => page.locator(it).boundingBox()));
  assert.ok(story.y + story.height <= notice.y, "the notice covers none of the story");
});

test("a request to another server does not wait: the client there sends it", async (t) => {
  const page = await reuse(t);
  for (const text of ['submit S1 "one"', 'submit S5 "two"']) {
    await page.locator(".ask input").fill(text);
    await page.keyboard.press("Enter");
  }
  await caption(page).getByText(/^The client at S5 sends ‘two’ to S5/).waitFor();
});

test("a rule that is turned off points to its example, and is named in words", async (t) => {
  const page = await reuse(t);
  const row = await showRule(page, "oneVotePerTerm");
  await row.getByRole("button", { name: "Show me" }).waitFor();
  await row.getByRole("switch").click();
  await row.getByText(/‘Show me’ opens a run .* ‘Hunt from here’/).waitFor();
  await page.locator(".caption").getByText(/off: ‘a server votes for at most one candidate/).waitFor();
});

for (const reducedMotion of [false, true]) {
  test(`a commit is emphasised ${reducedMotion ? "nowhere under reduced motion" : "once, in the leader's log"}`, async (t) => {
    const page = await reuse(t, { reducedMotion });
    await pauseAt(page, 400);
    const { id } = (await call(page, "state")).servers.find(({ role }) => role === "leader");
    await page.locator(".logs").evaluate((logs) => {
      window.emphasised = [];
      logs.addEventListener("transitionrun", ({ target, propertyName }) => {
        if (propertyName === "stroke-width") window.emphasised.push(target.closest("[data-log]").dataset.log);
      });
    });
    await call(page, "act", { propose: { server: id, op: { put: { key: "x", value: "1" } } } });
    await call(page, "runFor", 18);
    await page.locator(".cell.open").nth(4).waitFor();
    await call(page, "runFor", 200);
    await page.locator(".cell.committed").nth(4).waitFor();
    await call(page, "runFor", 200);
    assert.deepEqual(await page.evaluate(() => window.emphasised), reducedMotion ? [] : [id]);
  });
}

test("on tall phones the sheet leaves the input field free, and a refusal is shown above the stage", async (t) => {
  const page = await open(t, { size: SIZES.phone, touch: true, reducedMotion: true });
  for (const [width, height] of [[360, 780], [412, 823], [390, 844]]) {
    await resize(page, { width, height });
    const [field, sheet] = await Promise.all([".ask input", ".rail"].map((it) => page.locator(it).boundingBox()));
    assert.ok(field.y + field.height <= sheet.y, JSON.stringify({ height, field, sheet }));
  }

  await page.locator(".ask input").fill("stauts");
  await page.keyboard.press("Enter");
  const notice = await page.locator(".notice").first().boundingBox();
  const stage = await page.locator(".stage-panel").boundingBox();
  assert.ok(notice.y + notice.height <= stage.y, JSON.stringify({ notice, stage }));
});

test("the export dialog offers the reference of its formats, also under a sub-path", async (t) => {
  const page = await open(t, { query: "?seed=7", base: "/wavetank/" });
  await page.keyboard.press("Alt+o");
  await page.locator("[name=export-what][value=trace]").check();
  const address = await page.getByRole("link", { name: "“Formats” in the manual" }).evaluate((link) => link.href);
  assert.match(await (await fetch(address)).text(), /<h2 id="trace"/);
});

test("caption and story tell of an election that lies a minute of heartbeats back", async (t) => {
  const page = await reuse(t);
  await pauseAt(page, 400);
  const [first] = (await call(page, "state")).leaders;
  await call(page, "act", { crash: { server: first } });
  await call(page, "runFor", 60_000);
  const [second] = (await call(page, "state")).leaders;
  assert.match(await page.locator(".caption").innerText(), new RegExp(`${second} leads term 2`));
  assert.match(await page.locator(".feed").innerText(), new RegExp(`${first} crashes[^]*${second} becomes leader`));
});

test("a selection is shown in the next frame, also at a speed at which the picture changes only now and then", async (t) => {
  // Frames follow each other by a millisecond, so the picture's own turn never comes during the test.
  const page = await open(t, { query: "?seed=7", frameMs: 1, playing: true });
  await call(page, "speed", 1);
  for (const server of ["S1", "S2", "S3"]) {
    await page.getByRole("button", { name: new RegExp(`^${server}\\W`) }).first().press("Enter");
    assert.deepEqual(await page.locator(".details h2").allInnerTexts(), [server]);
  }
});

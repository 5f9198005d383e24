// What the page says in rare states: unusual runs, wrong input, damaged files, and a browser that refuses.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { call, drawn, file, harness, rendered, showPanel, started } from "./lib.mjs";

const { open } = harness();

const does = (page, name) => page.locator(`[data-do="${name}"]`);
const button = (page, name) => page.getByRole("button", { name, exact: true });
const shows = (within, text) => within.getByText(text).first().waitFor();
const notice = (page, text) => shows(page.locator(".notices"), text);
const act = (page, action) => call(page, "act", action);
const put = (value) => ({ op: { put: { key: "x", value } } });
const upload = (name, text) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) });
const choose = (page, name, text) => page.locator("header input[type=file]").setInputFiles(upload(name, text));

/** Text that does not compress: 44 characters for each of `count`. */
const noise = (count, salt = "") =>
  Array.from({ length: count }, (_, n) => createHash("sha256").update(`${salt} ${n}`).digest("base64")).join("");

/** Goes to a fresh run of the same setup, before its first event. */
const rewind = async (page) => call(page, "load", { ...(await call(page, "recording")), actions: [], end: { atUs: 0, k: 0 } });

/** A page, paused before the first event of its run. */
const begun = (t, query, options) => open(t, { query, reducedMotion: true, ...options });

/** Opens the page at another address. */
async function visit(page, query) {
  await page.goto(new URL(query, page.url()).href);
  await started(page);
}

/** Loads a state in compact notation. */
async function loadState(page, text) {
  await showPanel(page, "State");
  await page.locator("[name=open-state]").fill(text);
  await button(page, "Load state").click();
}

/** Moves the pointer along the whole tape and across its lanes, and returns all that the tape says on the way. */
async function tips(page) {
  await does(page, "zoom-whole").click();
  return page.locator(".tape-scope").evaluate((tape) => {
    const { left, top, width, height } = tape.getBoundingClientRect();
    const lines = new Set();
    for (let x = 0; x < width; x += 1) {
      const at = { clientX: left + x, clientY: top + ((x * 7) % height) };
      tape.dispatchEvent(new PointerEvent("pointermove", { ...at, pointerType: "mouse", bubbles: true }));
      for (const line of document.querySelector(".tape-tip").textContent.split("\n").slice(1)) lines.add(line);
    }
    return [...lines].join("\n");
  });
}

test("the tape names each kind of mark under the pointer", async (t) => {
  const page = await begun(t, "?seed=7&servers=3");
  await call(page, "runFor", 1000);
  const [leader] = (await call(page, "state")).leaders;
  const others = ["S1", "S2", "S3"].filter((id) => id !== leader);
  await act(page, { submit: put("kept") });
  await call(page, "runFor", 500);
  await act(page, { snapshot: { server: leader } });
  await act(page, { partition: { groups: [[leader], others] } });
  await act(page, { propose: { server: leader, ...put("lost") } });
  await call(page, "runFor", 1000);
  await act(page, { propose: { server: others[0], ...put("other") } });
  await act(page, "heal");
  await call(page, "runFor", 500);
  await act(page, { boot: { server: "S4" } });
  await act(page, { schedule: { fault: "crash", everyUs: 700_000, forUs: 100_000 } });
  await act(page, { schedule: { fault: "partition", everyUs: 1_000_000, forUs: 100_000 } });
  await call(page, "runFor", 2300);
  await act(page, "calm");
  await act(page, { partition: { groups: [["S1"], ["S2"], ["S3"], ["S4"]] } });
  await act(page, { submit: put("unanswered") });
  await call(page, "runFor", 15_000);
  const said = await tips(page);
  assert.match(said, new RegExp(`^${leader} commits up to index \\d`, "m"));
  assert.match(said, new RegExp(`^${leader}: snapshot up to index \\d$`, "m"));
  assert.match(said, new RegExp(`^${leader} loses its entries from index \\d on$`, "m"));
  assert.match(said, new RegExp(`^cut off from ${others[0]}.+${others[1]}$`, "m"));
  assert.match(said, /^▾ .+ \(and 2 more here\)$/m);
  assert.match(said, /^scheduled fault or repair on S\d/m);
  assert.match(said, /^scheduled fault or repair( \(and \d more here\))?$/m);
  assert.match(said, /^C\d gives up on request \d; its outcome is unknown$/m);
  assert.deepEqual(said.match(/^.+: not added yet$/gm), ["S4: not added yet"]);
});

test("a run says when it has nothing to undo, to jump to or to do, and when its branches are alike or too many", async (t) => {
  const page = await begun(t, "?seed=7&servers=1");
  await page.keyboard.press("Control+z");
  await notice(page, "Nothing to undo.");
  await rewind(page);
  await call(page, "runFor", 600);
  await page.locator(".tape-jumps select").selectOption("deletion");
  await does(page, "jump-back").click();
  await notice(page, "No earlier deletion of a log entry.");

  const result = page.locator(".compare-result");
  await call(page, "seek", "start");
  await call(page, "do", "fork");
  await call(page, "runFor", 600);
  await showPanel(page, "Branches");
  await does(page, "compare").click();
  await shows(result, /^No difference found between .+ and .+, compared event by event\.$/);
  await act(page, { schedule: { fault: "pause", everyUs: 60_000_000 } });
  await does(page, "compare").click();
  await shows(result, /^In .+, nothing more happens\.$/);
  await call(page, "do", "undo");
  await act(page, { schedule: { fault: "pause", everyUs: 90_000_000 } });
  // To the same end; the half microsecond guards against rounding down.
  await call(page, "runFor", (600_000.5 - (await call(page, "state")).nowUs) / 1000);
  await does(page, "compare").click();
  await shows(result, "No difference: servers, logs, state machines and replies to clients are the same.");

  await act(page, "calm");
  await act(page, { crash: { server: "S1" } });
  await call(page, "runFor", 1000);
  await page.locator("[data-do=next-caption]").click();
  await notice(page, "Nothing more will happen on its own.");
  await does(page, "jump-on").click();
  await notice(page, "No later deletion of a log entry found.");

  await page.evaluate(() => {
    for (let n = 0; n < 63; n += 1) {
      window.wavetank.seek("start");
      window.wavetank.do("fork");
      window.wavetank.runFor(600);
    }
  });
  await notice(page, "This run has reached the limit of 64 branches");
});

test("forms refuse wrong input, and schedules and workloads can be stopped", async (t) => {
  const page = await begun(t);
  await showPanel(page, "Recurring faults");
  const schedule = async (every) => {
    await page.locator("[name=every]").fill(every);
    await page.locator("[name=for]").fill("");
    await does(page, "schedule").click();
  };
  await schedule("0");
  await notice(page, "The interval must be at least 1 ms.");
  await schedule("often");
  await notice(page, /^No schedule was started: .+\.$/);
  await schedule("2000");
  const stop = page.getByRole("button", { name: /^Stop: every 2.*s, crash/ });
  assert.equal(await stop.innerText(), "Stop");
  await stop.click();
  await stop.waitFor({ state: "detached" });

  // The field limits characters, and the notation bytes.
  await loadState(page, "é".repeat(2001));
  await shows(page, "the text is 4,002 bytes long, but 4,000 is the maximum");
  await loadState(page, "S1:P1 1 / S2:F1 1 / S3:F1 1");
  await does(page, "find-way").click();
  await shows(page, /^This search is not possible: the search does not cover PreVote/);
  await page.locator(".rail-back").click();
  await loadState(page, "S1:L2 12 c2 / S2:L2 22 c2 / S3:L2 11 c2 / S4:L2 2 c1 / S5:L2 1 c1");
  // The first action ends the answer sheet, and leaves the short note.
  await act(page, { crash: { server: "S5" } });
  await shows(page, /^And \d+ more reasons\.$/);
});

test("a violation by lying disks is marked on the tape, and can be neither repaired nor hunted", async (t) => {
  const page = await begun(t, "?seed=7&servers=3");
  await call(page, "runFor", 1000);
  await page.evaluate(() => {
    const { wavetank } = window;
    for (const server of ["S1", "S2", "S3"]) wavetank.act({ setDisk: { server, lies: true } });
    wavetank.act({ submit: { op: { put: { key: "x", value: "1" } } } });
    wavetank.runFor(200);
    for (const server of ["S1", "S2", "S3"]) wavetank.act({ crash: { server } });
    for (const server of ["S1", "S2", "S3"]) wavetank.act({ restart: { server } });
    wavetank.runFor(1000);
  });
  await drawn(page);
  assert.match(await tips(page), /^Violated: \w+/m);
  await button(page, "Turn on all rules and replay").click();
  await notice(page, "All rules were on in this run.");
  await showPanel(page, "Search");
  await button(page, "Hunt from here").click();
  await shows(page, /is already violated here\. Go back to a moment before the violation\./);

  // The same run without a rule that has nothing to do with it.
  const recording = await call(page, "recording");
  await visit(page, "?seed=7&servers=3&off=snapshotOnlyIfNewer");
  await call(page, "pause");
  await call(page, "load", { ...recording, setup: (await call(page, "recording")).setup });
  await button(page, "Turn the rule on and replay").click();
  await notice(page, "No rule that you turned on blocked anything, yet a property is violated");
});

test("exports, links and files say what the browser refused", async (t) => {
  const page = await begun(t, "?seed=7&off=oneVotePerTerm");
  const dialog = page.getByRole("dialog");
  const exported = async (what, refusal) => {
    await dialog.getByRole("radio", { name: what, exact: true }).check();
    await page.evaluate(refusal);
    await does(page, "export-save").click();
  };
  await file(page, "Export");
  await dialog.getByRole("radio", { name: "Logs", exact: true }).check();
  const format = dialog.getByRole("combobox", { name: "Format" });
  await format.selectOption({ index: 0 });
  const [download] = await Promise.all([page.waitForEvent("download"), does(page, "export-save").click()]);
  const svg = await readFile(await download.path(), "utf8");
  assert.match(svg, />no entries</);
  assert.match(svg, /5 servers · without \w+/);
  await format.selectOption({ index: 1 });
  await exported("Logs", () => void (HTMLCanvasElement.prototype.toBlob = (done) => done(null)));
  await shows(dialog, "The browser could not create the picture. Try again, or choose SVG.");
  await exported("Recording", () => void (URL.createObjectURL = undefined));
  await shows(dialog, "The browser did not save the file. Allow downloads and try again.");
  await exported("Recording", () => void (window.Blob = undefined));
  await shows(dialog, "The browser has no room left for the file.");
  await visit(page, "?seed=8");

  await call(page, "pause");
  await act(page, { submit: put(noise(80)) });
  await does(page, "share").click();
  await shows(dialog, "Some chat and email apps cut off links longer than 2,000 to 8,000 characters.");
  await page.keyboard.press("Escape");
  await page.evaluate(() => delete window.CompressionStream);
  await does(page, "share").click();
  await shows(dialog, "This browser is too old to pack a run into a link.");
  await page.keyboard.press("Escape");

  await page.evaluate(() => delete window.Worker);
  await showPanel(page, "Search");
  await button(page, "Hunt from here").click();
  await shows(page, "The worker could not be started.");

  const dataTransfer = await page.evaluateHandle(() => {
    const data = new DataTransfer();
    data.items.add(new File([" ".repeat(33 << 20)], "large.wavetank.json"));
    return data;
  });
  await page.dispatchEvent("body", "dragover", { dataTransfer });
  await shows(page, "Drop the files to open them");
  await page.dispatchEvent("body", "drop", { dataTransfer });
  await shows(page, /The file is 33 MB; the maximum for a run is 32 MB\./);
  await page.evaluate(() => void (Blob.prototype.arrayBuffer = () => Promise.reject(new DOMException("gone", "NotReadableError"))));
  await choose(page, "lesson.md", "# Gone");
  await shows(page, "The file could not be read. Choose it again.");
});

test("missing or damaged words, lists, lessons and stored runs are explained", async (t) => {
  const page = await begun(t, "?seed=7", { expected: [/words-/, /Failed to load resource/] });
  await page.route("**/words-*", (route) => route.abort());
  await does(page, "language").click();
  await notice(page, /^The page could not switch to /);
  await page.unroute("**/words-*");

  const damaged = (route) => route.fulfill({ body: "damaged" });
  // A list that was read once is kept, so this one has to be damaged from the start.
  const other = await open(t, { prepare: (fresh) => fresh.route(/broken\/index\.json/, damaged) });
  await showPanel(other, "Rules");
  await shows(other, /The list of demonstrations cannot be read \(.+\)\. Reload the page\./);
  const lessons = /lessons\/en\/index\.json/;
  await page.route(lessons, damaged);
  await showPanel(page, "Legend");
  await page.locator("[data-do=show-lessons]").click();
  await shows(page, /^The list cannot be read \(expected value at line 1 column 1\)$/);
  await page.unroute(lessons);
  await showPanel(page, "Legend");
  await page.locator("[data-do=show-lessons]").click();
  await page.locator('.course-map input[accept^=".json"]').setInputFiles(upload("progress.json", "[]"));
  await notice(page, "This file contains no lesson progress: it is some other JSON.");

  await page.route(/lessons\/en\/votes\.md/, damaged);
  await visit(page, "?lesson=no.such");
  await notice(page, "There is no such lesson.");
  for (const [lesson, text] of [
    ["lab:nothing", "There is no such experiment."],
    ["own:0", "This lesson is no longer kept in this browser."],
    ["shared", "The address contains no lesson."],
    ["votes", /^This lesson can't be opened \(.+\)/],
  ]) {
    await page.evaluate((lesson) => {
      history.pushState(null, "", `?lesson=${lesson}`);
      dispatchEvent(new PopStateEvent("popstate"));
    }, lesson);
    await notice(page, text);
  }

  // The storage answers with damaged text, or with nothing.
  for (const [stored, text] of [
    ["damaged", /The run in this tab cannot be opened again\. \w+/],
    [undefined, "The run in this tab is no longer in the browser's storage."],
  ]) {
    await visit(page, `?seed=${stored ? 8 : 9}`);
    await page.addInitScript((stored) => {
      localStorage.clear();
      Object.defineProperty(window, "wavetankKept", {
        configurable: true,
        set: (kept) => Object.defineProperty(window, "wavetankKept", { value: { ...kept, text: async () => stored } }),
      });
    }, stored);
    await page.reload();
    await notice(page, text);
  }
});

test("a lesson of one's own says when it cannot be stored, solved, linked or judged", async (t) => {
  const page = await begun(t, "?seed=7");
  const fence = "```";
  const lesson = (text) =>
    ["# Alone", "minutes: 1", "", text, "", `${fence}start`, "servers 1", "manual", fence, "goal: S1 is in term 99 :: term(S1) = 99"]
      .concat("hint: search", `${fence}solution`, "timeout S1", fence, "")
      .join("\n");
  await page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  });
  await choose(page, "alone.md", lesson(`Go on.\n\n${noise(1000)}`));
  await notice(page, "This browser could not store the lesson, so it will be gone when you reload.");
  await button(page, "Hint").click();
  await shows(page, "The search found no solution within its limits, but there may be one.");
  await page.route(/worker-\w+\.js/, (route) => route.fulfill({ contentType: "text/javascript", body: 'postMessage("damaged")' }));
  await button(page, "Hint").click();
  await shows(page, /^The search could not run\. The worker's answer could not be read: /);
  await does(page, "show-lessons").click();
  await does(page, "own-share").click();
  await shows(page, "This lesson is too long for a link. Save it as a file instead.");

  const answers = ["- Two. :: leaders = 2", "  > No.", "- Three. :: leaders = 3", "  > No."];
  const question = ["ask: How many lead?", ...answers, `${fence}then`, "timeout S1", fence, "because: Nobody has voted."];
  await choose(page, "odd.md", ["# Odd", "minutes: 1", "", "Guess.", "", `${fence}start`, "servers 3", "manual", fence, ...question, ""].join("\n"));
  await page.locator(".lesson").locator("[data-choice]").first().click();
  await notice(page, "None of the answers fits what happened.");
});

test("the page obeys its earliest call", async (t) => {
  // A program that calls the page as early as it can.
  const early = () =>
    Object.defineProperty(window, "wavetank", {
      configurable: true,
      set(value) {
        Object.defineProperty(window, "wavetank", { value });
        value.do("keys");
      },
    });
  const page = await begun(t, "?seed=7&servers=3", { prepare: (page) => page.addInitScript(early) });
  await page.getByRole("dialog").getByRole("button", { name: "Close" }).click();
});

// Each of these continues the run of the one before.
test("a long session", async (t) => {
  const page = await begun(t, "?seed=7&servers=3");

  await t.test("a feed line says that its event has left memory", async () => {
    // A line of the feed outlives its event, and is then folded and unfolded again.
    await call(page, "runFor", 1000);
    for (const action of ["crash", "restart"]) await act(page, { [action]: { server: "S1" } });
    await page.locator(".feed-line").last().click();
    await call(page, "runFor", 210_000);
    await page.locator(".feed-line").last().click();
    await page.locator(".feed-line").last().click();
    await shows(page, "This event is no longer in memory.");
  });

  await t.test("the tape says which part of a file is not replayed yet", async () => {
    // A file that opens at the start of its run. The run between has another seed, to show when the file is open.
    await call(page, "seek", "start");
    const saved = JSON.stringify(await call(page, "document"));
    const recording = await call(page, "recording");
    await call(page, "load", { ...recording, setup: { ...recording.setup, seed: "8" } });
    await choose(page, "start.wavetank.json", saved);
    await page.waitForFunction(() => window.wavetank.state().seed === "7");
    await does(page, "zoom-whole").click();
    await page.locator(".tape-scope").hover();
    await shows(page.locator(".tape-tip"), "not replayed yet; click to go there");
  });

  await t.test("a selected event says that it is in another branch", async () => {
    await rewind(page);
    await call(page, "runFor", 1000);
    await call(page, "do", "diagram");
    await page.locator(".figure text", { hasText: "leader of term" }).last().click();
    await call(page, "do", "diagram");
    await call(page, "seek", "start");
    await act(page, { crash: { server: "S1" } });
    await shows(page, "This event belongs to another run or another branch.");
    await page.keyboard.press("Escape");
  });

  await t.test("the worker says that it cannot read a job", async () => {
    // A job is damaged on its way to the worker.
    await page.evaluate(() => {
      const { postMessage } = Worker.prototype;
      Worker.prototype.postMessage = function (message) {
        postMessage.call(this, { ...message, job: "damaged" });
      };
    });
    await showPanel(page, "Search");
    await button(page, "Hunt from here").click();
    await shows(page, "The worker could not read its job: expected value at line 1 column 1.");
  });

  await t.test("a run says that it has reached its maximum length", async () => {
    // While all servers are down, two hours pass at once.
    for (const server of ["S2", "S3"]) await act(page, { crash: { server } });
    await call(page, "runFor", 7_200_000);
    await call(page, "play");
    await notice(page, "This run has reached its maximum length.");
  });

  await t.test("the list of runs says that one is gone", async () => {
    // The list still has a run that the storage has lost.
    await showPanel(page, "Runs");
    await page.evaluate(() => void (window.wavetankKept.text = async () => undefined));
    await page.locator(".run-row").last().getByRole("button", { name: "Duplicate" }).click();
    await shows(page, "This run no longer exists. Another tab may have deleted it.");
    await page.keyboard.press("Escape");
  });

  await t.test("a comparison says where it stopped", async () => {
    // A branch of more than 400,000 events.
    await rewind(page);
    await call(page, "runFor", 4_010_000);
    await call(page, "seek", "start");
    await act(page, { crash: { server: "S1" } });
    await showPanel(page, "Branches");
    const busy = await page.locator(".compare").evaluate(async (panel) => {
      panel.querySelector("[data-do=compare]").click();
      await new Promise((done) => requestAnimationFrame(done));
      return panel.querySelector("[role=status]").textContent;
    });
    assert.match(busy, /^Replaying both branches/);
    await rendered(page);
    await shows(page, "Only the first 400,000 events of each branch were compared.");
  });

  await t.test("a run says that it has reached the maximum of actions", async () => {
    // Actions without an effect count as well.
    await rewind(page);
    await page.evaluate(() => {
      const actions = Array.from({ length: 99_999 }, (_, k) => ({ when: { atUs: 0, k }, action: "heal" }));
      window.wavetank.load({ ...window.wavetank.recording(), actions, end: { atUs: 0, k: actions.length } });
    });
    await act(page, { crash: { server: "S1" } });
    await notice(page, "This run has reached the maximum of 100,000 actions.");
  });
});

test("a seek beyond the longest run stops there and says so", async (t) => {
  const page = await begun(t, "?seed=7&servers=9&heartbeat=1");
  // A file opens at its start, before anyone knows how many events it has.
  const saved = await call(page, "document");
  const { recording } = saved.branches[0];
  [recording.setup.seed, recording.end.atUs] = ["8", 3_600_000_000];
  await choose(page, "long.wavetank.json", JSON.stringify(saved));
  await page.waitForFunction(() => window.wavetank.state().seed === "8");
  await call(page, "seek", "end");
  await notice(page, "That moment lies beyond 5,000,000 events");
});

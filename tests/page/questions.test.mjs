// Questions and their answers, as a person asks them: from one input, and from the thing that they are about. States and exact
// answers are those of `tests/it/explain/why_questions.rs`.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { accessibleInBothThemes } from "./axe.mjs";
import { SIZES, UNLESS_LONG, call, harness, pauseAt, showPanel, withLong } from "./lib.mjs";
import { withReuse } from "./reuse.mjs";

const { open, reuse } = withReuse(harness());

const read = (name) => readFileSync(new URL(`../questions/${name}`, import.meta.url), "utf8");
const runs = JSON.parse(read("runs.json"));

/** The questions of each state, with all that belongs to their answers. */
const states = read("answers.txt")
  .split(/^## /m)
  .slice(1)
  .map((part) => {
    const [name, ...cases] = part.split(/\n\n/);
    const questions = cases.filter(Boolean).map((text) => {
      const [question, answer, ...more] = text.trim().split("\n").map((line) => line.trim());
      const of = (mark) => more.filter((line) => line.startsWith(mark)).map((line) => line.slice(2));
      return { question: question.slice(2), answer, points: of("- "), line: of("= ")[0], run: of("> ").length > 0 };
    });
    return { name, questions };
  });

const state = (page) => call(page, "state");
const button = (page, name) => page.getByRole("button", { name });
const panel = (page) => page.locator("#details");
const finds = (page) => page.locator("#palette-list").getByRole("option");
const palette = (page) => page.locator("dialog[open]").getByRole("combobox", { name: "Search or ask a question" });

/** A page that stands at the end of a recorded state. */
async function at(t, name) {
  const page = await reuse(t);
  await call(page, "load", runs[name]);
  return page;
}

/** Types a question into the input that finds everything, and takes the first find. */
async function ask(page, text) {
  await (await openSearch(page)).fill(text);
  const first = finds(page).first();
  const found = (await first.locator(".palette-label").innerText()).trim();
  await page.keyboard.press("Enter");
  await palette(page).waitFor({ state: "detached" });
  return found;
}

/** What the panel answers. */
async function answered(page) {
  await panel(page).locator(".answer .answer-text").first().waitFor();
  return page.evaluate(() => {
    const panel = document.getElementById("details");
    const answer = panel.querySelector(".answer");
    return {
      question: panel.querySelector("h2, h3").innerText,
      answer: answer.querySelector(".answer-text").innerText,
      points: [...answer.querySelectorAll(":scope > ul > li")].map((point) => point.innerText),
      line: answer.querySelector(".answer-line[data-line]")?.dataset.line,
      run: panel.querySelector("[data-do=show-run]") !== null,
    };
  });
}

/** Between them, the answers in these states have every part: points, a line of Figure 2 and a run. */
const SAMPLE = ["Figure 8: an entry of an older term on a majority", "the newest log is down"];

// What might have happened to a message is asked at the message.
const typed = states.filter(({ questions }) => !questions[0].question.startsWith("What if"));

for (const { name, questions } of UNLESS_LONG ? SAMPLE.map((name) => typed.find((state) => state.name === name)) : typed) {
  test(`asked from one input: ${name}`, async (t) => {
    const page = await at(t, name);
    const { events } = await state(page);
    for (const { question } of questions) {
      assert.equal(await ask(page, question), question);
      const answer = await answered(page);
      // Some are asked of two logs.
      const expected = questions.filter((one) => one.question === question);
      const same = expected.find((one) => one.answer === answer.answer) ?? expected[0];
      assert.deepEqual(answer, same);
    }
    assert.equal((await state(page)).events, events, "to ask changes nothing");
  });
}

/** The message that each of these states is about, by the end of its words on the stage. */
const MESSAGES = {
  "one of three servers is down, and the first vote request is on its way": "from S2 to S1",
  "a client's write is on its way": "from C1 to S1",
  "a heartbeat is on its way": "from S2 to S1",
};

const select = (page, way) => page.locator(`.packet[aria-label$="${way}"]`).first().click({ force: true });
const server = (page, id) => page.locator(`.stage .server[data-server=${id}]`);
const rows = (page) =>
  panel(page)
    .locator(".lines > div")
    .evaluateAll((rows) => Object.fromEntries(rows.map((row) => [...row.children].map((part) => part.textContent))));

for (const [name, way] of Object.entries(MESSAGES)) {
  test(`asked at the message: ${name}`, { skip: way !== "from C1 to S1" && UNLESS_LONG }, async (t) => {
    const page = await at(t, name);
    const digest = await call(page, "digest");
    for (const expected of states.find((state) => state.name === name).questions) {
      await select(page, way);
      await panel(page).getByRole("button", { name: expected.question }).click();
      await panel(page).getByRole("heading", { name: expected.question }).waitFor();
      assert.deepEqual(await answered(page), expected);
    }
    assert.equal(await call(page, "digest"), digest, "nothing has happened to the run");
    await button(page, "Show this run").click();
    await page.locator("[data-do=next-caption]").first().waitFor();
    await button(page, /^Back to previous/).click();
    await page.waitForFunction((digest) => window.wavetank.digest() === digest, digest);
  });
}

/** The fifteenth question is answered by a search: from which state, for what, within which limits, and the answer. */
const EVER = [
  [
    "votes and logs do not survive a crash",
    "violated(ElectionSafety)",
    { Restarts: 1 },
    "Yes. The shortest run has 4 moves (149 states explored).",
  ],
  [
    "Figure 7: entries that conflict",
    "violated(ElectionSafety)",
    {},
    "No: it never happens within these limits (72 states explored). To search further, raise the limits for new terms, new entries, restarts and messages in flight.",
  ],
  [
    "Figure 8: an entry of an older term on a majority",
    "termAt(S1, 2) = 3",
    { Steps: 3 },
    "Not within 3 moves (226 states explored). Allow more moves to find longer runs.",
  ],
];

for (const [name, goal, limits, expected] of EVER) {
  test(`can this ever happen: ${name}`, { skip: UNLESS_LONG }, async (t) => {
    const page = await open(t);
    await call(page, "load", runs[name]);
    await showPanel(page, "Search");
    await page.getByLabel("Goal", { exact: true }).fill(goal);
    await page.getByLabel("From the current state").check();
    await page.getByText("Limits", { exact: true }).click();
    const all = { "New terms": 1, "New entries": 0, Restarts: 0, "Messages in flight at once": 0, ...limits };
    for (const [label, value] of Object.entries(all)) await page.getByLabel(label, { exact: true }).fill(`${value}`);
    await page.locator("[data-do=search]").click();
    const answer = await page.locator("p.search-result, .search-result > p").innerText({ timeout: 60_000 });
    // The rate depends on the machine.
    assert.equal(answer.replace(/, [\d,]+ per second/, ""), expected);
  });
}

/** Five servers after their first election, paused; S2 leads. */
const elected = (t) => at(t, "five servers after their first election");

test("causes are followed one by one, and back; an event is shown at its moment", async (t) => {
  const page = await elected(t);
  await server(page, "S2").click();
  await panel(page).getByRole("button", { name: "Why is S2 the leader?" }).click();
  assert.match((await answered(page)).answer, /^S2 was elected leader of term 1 at /);
  await panel(page).getByRole("button", { name: "Why did S2 start an election?" }).click();
  await panel(page).getByRole("heading", { name: "Why did S2 start an election?" }).waitFor();
  assert.match((await answered(page)).answer, /^S2 timed out at /);
  const shown = panel(page).locator("[data-event]").first();
  const event = Number(await shown.getAttribute("data-event"));
  await shown.click();
  await page.waitForFunction((events) => window.wavetank.state().events === events, event + 1);
  await button(page, "← Previous question").click();
  await panel(page).getByRole("heading", { name: /S2/ }).waitFor();
});

test("an answer is true of the branch in which it is asked", async (t) => {
  const page = await elected(t);
  await ask(page, "why s2 leader");
  const before = await answered(page);
  assert.equal(before.question, "Why is S2 the leader?");
  await call(page, "seek", { ms: 390 });
  await page.keyboard.press("Escape");
  await call(page, "act", { crash: "S2" });
  await ask(page, "why is s2 not the leader");
  assert.deepEqual(await answered(page), {
    question: "Why is S2 not the leader?",
    answer: "S2 has been down since 390.00 ms.",
    points: [],
    line: undefined,
    run: false,
  });
  await page.keyboard.press("Escape");
  await showPanel(page, "Branches");
  await page.locator(".branch-row").first().getByRole("button").first().click();
  await page.waitForFunction(() => window.wavetank.state().leaders.length === 1);
  await ask(page, "why s2 leader");
  assert.deepEqual(await answered(page), before);
});

test("a message says what its receiver will do and why; once it is delivered, its reply is selected", async (t) => {
  const page = await reuse(t, { setup: { servers: 3 } });
  await call(page, "load", { ...(await call(page, "recording")), start: { state: "S1:F2 11 / S2:F2 122 c1 / S3:F2 11" } });
  await page.keyboard.press("1");
  await page.keyboard.press("Alt+t");
  const term = page.locator(".inside-disk dd").first();
  assert.equal(await term.textContent(), "2 writing 3", "the new term is not on disk yet");
  await call(page, "runFor", 3);
  assert.equal(await term.textContent(), "3 was 2");
  await select(page, "from S1 to S2");
  await panel(page)
    .getByText("S2 denies its vote to S1 in term 3: S1's log is out of date. S1's last entry is from term 1 (lastLogTerm), but S2's is from term 2 (§5.4.1).")
    .waitFor();
  await panel(page).getByText("What the receiver would check").click();
  await panel(page).locator(".feed-guards li").first().waitFor();
  await button(page, /^Deliver now/).click();
  await call(page, "runFor", 3);
  await panel(page).getByRole("heading", { name: "Message S2 → S1" }).waitFor();
});

test("an entry tells who wrote it, where it is, and by which rule it is committed", async (t) => {
  const page = await at(t, "the write is committed");
  await page.locator(".cell").first().click();
  const { answer, line } = await answered(page);
  assert.match(answer, /^S2 commits x = 1 \(entry 1\)\. It counted acknowledgements from 3 of 5 servers/);
  assert.equal(line, "leaderCommits");
  const facts = await rows(page);
  assert.equal(facts.Command, "x = 1");
  assert.match(facts.Appended, /^by S2 at /);
  assert.equal(facts["On the disks of"], "S1, S2, S3, S4 and S5");
});

test("a client's request is told from its call to its outcome", async (t) => {
  const page = await at(t, "the write is committed");
  await page.locator("[data-client=C1]").click();
  assert.match((await answered(page)).answer, /^After .* ms, C1 learned that x = 1 was carried out\./);
  const life = await panel(page).locator("[data-event]").allInnerTexts();
  assert.match(life.join("\n"), / sends [^]* appends [^]* commits [^]* tells C1 that x = 1 succeeded/);
});

test("one input finds commands, examples, terms and searches, also while one types elsewhere", async (t) => {
  const page = await elected(t);
  await page.locator(".ask input").focus();
  assert.equal(await ask(page, "crash s3"), "Crash S3");
  assert.equal((await state(page)).servers[2].up, false);
  assert.equal(await ask(page, "what is a quorum"), "What does ‘majority’ mean?");
  assert.match((await answered(page)).answer, /^More than half of the voters\./);
  await page.keyboard.press("Control+k");
  await palette(page).fill("xyzzy");
  await page.getByText("Nothing found.").waitFor();
  await palette(page).fill("heal");
  await finds(page).filter({ hasText: "Not possible now" }).first().waitFor();
  await palette(page).fill("two leaders same term");
  await finds(page).filter({ hasText: "Two leaders in the same term" }).first().click();
  await page.getByRole("tab", { name: "Search", selected: true }).waitFor();
});

/** Opens the input in any language, and waits for the lessons. */
async function openSearch(page) {
  await page.keyboard.press("Control+k");
  await page.locator(".palette [role=status]").getByText(/\d/).waitFor();
  return page.locator(".palette input");
}

for (const [language, text] of withLong([["zh", "为什么需要第三个数据中心"]], [["en", "why a third data center"]])) {
  test(`ordinary words find a lesson's step, and from there an example: ${language}`, async (t) => {
    const page = await open(t, { query: `?seed=7&lang=${language}`, tools: false });
    await (await openSearch(page)).fill(text);
    await page.keyboard.press("Enter");
    await page.locator('.lesson[data-step="4"]').waitFor();
    assert.match(page.url(), /lesson=sites/);
    await (await openSearch(page)).fill("corrupted disk");
    await finds(page).filter({ hasText: "ArcadeDB" }).click();
    await page.locator(".lesson").waitFor({ state: "detached" });
    await page.getByText(/ArcadeDB/).first().waitFor();
  });
}

test("a question about a lesson's run is answered in Explore", async (t) => {
  const page = await open(t, { query: "?lesson=votes&step=4", tools: false });
  await page.locator(".lesson").waitFor();
  await ask(page, "why s1 leader");
  assert.match((await answered(page)).answer, /^S1 was elected/);
});

test("a teacher's lesson is searched, and fetched again after a failed download", async (t) => {
  const json = ["zoo.md", "reads"].map((lesson) => ({ lesson, group: "basics", title: lesson, minutes: 1 }));
  const prepare = (page) => page.route("**/lessons/en/index.json", (route) => route.fulfill({ json }));
  const page = await open(t, { newTab: true, prepare, expected: [/404|zoo\.md/] });
  await (await openSearch(page)).fill("can a leader answer reads from memory");
  await page.getByText("Some lessons could not be loaded").waitFor();
  await finds(page).filter({ hasText: "Can a leader answer a read from memory?" }).waitFor();
  await page.keyboard.press("Escape");
  await palette(page).waitFor({ state: "detached" });
  await page.route("**/zoo.md", (route) => route.fulfill({ body: "# At the zoo\nminutes: 1\n\nZebras vote." }));
  await (await openSearch(page)).fill("zebra");
  await finds(page).filter({ hasText: "At the zoo" }).click();
  await page.locator(".lesson").getByText("Zebras vote.").waitFor();
});

test("the box speaks the console's language, and sends no mistyped command", async (t) => {
  const page = await elected(t);
  const type = async (text) => {
    await page.locator(".ask input").fill(text);
    await page.keyboard.press("Enter");
  };
  const notice = (text) => page.locator(".notice").getByText(text).waitFor();
  const queue = async () => {
    await call(page, "runFor", 300);
    return (await state(page)).servers[1].log.length;
  };
  await type("put y 2");
  const before = await queue();
  assert.equal(before, 1);
  await type("gte y");
  await notice("‘gte y’ was not sent. Did you mean ‘get y’?");
  assert.equal(await page.locator(".ask input").inputValue(), "gte y", "it can be mended");
  assert.equal(await queue(), before);
  await type("put 1 FOLLOWER");
  await notice("This sets the key ‘1’ to ‘FOLLOWER’. To make S1 a follower, type ‘state S1 follower’ in the console.");
  assert.equal(await queue(), before + 1);
});

test("Space plays and pauses whatever was clicked last; T and A bring elections, Q asks why", async (t) => {
  const page = await elected(t);
  const playing = () => button(page, /^Pause$/).first().waitFor();
  await showPanel(page, "Members");
  await page.keyboard.press("Space");
  await playing();
  await page.keyboard.press("Space");
  await button(page, /^Play$/).first().waitFor();
  await page.keyboard.press("Alt+a");
  await call(page, "runFor", 2);
  const candidates = (await state(page)).servers.filter(({ role }) => role === "candidate");
  assert.equal(candidates.length, 2);
  await page.keyboard.press("Alt+q");
  await panel(page).locator(".answer-text").waitFor();
});

test("axe finds nothing in questions, answers and what is selected", async (t) => {
  const page = await open(t, { size: SIZES.phone, reducedMotion: true });
  await pauseAt(page, 400);
  await ask(page, "Which servers could win an election now?");
  await accessibleInBothThemes(page, "#details");
  await page.keyboard.press("Escape");
  await page.keyboard.press("2");
  await accessibleInBothThemes(page, "#details");
  await page.keyboard.press("Control+k");
  await palette(page).fill("leader");
  await accessibleInBothThemes(page, "dialog[open]");
});

test("a refused vote is in the story, and can be asked about without naming a server", async (t) => {
  const page = await at(t, "a voter with a newer log, and one that has voted");
  await showPanel(page, "Events");
  await page.locator(".feed-election .feed-line").first().click();
  assert.match(await page.locator(".feed-rows").innerText(), /denies/);
  assert.match(await ask(page, "why was a vote refused"), /^Why did S\d not vote for S\d\?$/);
});

test("a server's sessions are listed under its memory, and its snapshot under its disk", async (t) => {
  const page = await reuse(t);
  await call(page, "act", { setOptions: { sessions: true, snapshotEvery: 2, workloadEveryUs: 100_000 } });
  await call(page, "runFor", 3000);
  await page.locator(".stage .server .body").first().click({ force: true });
  const under = (part) => page.locator(`.details .inside-${part}`).textContent();
  assert.match(await under("memory"), /Session of C2/);
  assert.match(await under("disk"), /snapshot/);
  assert.doesNotMatch(await under("disk"), /Session/);
});

test("a follower's timer drains, and each heartbeat fills it again", async (t) => {
  const page = await open(t, { reducedMotion: false });
  await pauseAt(page, 2000);
  const drained = [];
  for (let step = 0; step < 7; step += 1) {
    await call(page, "runFor", 10);
    drained.push(Number(await page.locator(".stage .arc-election").first().getAttribute("stroke-dashoffset")));
  }
  const changes = drained.slice(1).map((now, step) => Math.sign(now - drained[step]));
  assert.deepEqual(new Set(changes), new Set([1, -1]), String(drained));
});

test("a question about something that has not happened says so, and leads to an example", async (t) => {
  const page = await at(t, "five servers after their first election");
  assert.equal(await ask(page, "why was the vote refused"), "Why was a vote denied?");
  assert.equal((await answered(page)).answer, "No vote has been denied so far in this run.");
  await panel(page).locator("[data-do=show-example]").click();
  await page.locator(".playback").waitFor();
});

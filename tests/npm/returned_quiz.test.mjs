// One quiz from the installed package: published, answered in Chinese, corrected, answered again, graded and returned.

import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { atStep, card, press } from "../page/course.mjs";
import { launch, started } from "../page/lib.mjs";
import { serve } from "../page/serve.mjs";
import { linkPackage } from "./lib.mjs";
import { workplace } from "./outside.mjs";

const PROGRAM = "node node_modules/wavetank/program/main.js";
const ENGLISH = { overwrite: "May a leader overwrite its own entries?", yes: "True", no: "False", crashes: (count) => `How many crashes do ${count} servers survive?` };
const CHINESE = { overwrite: "领导者可以覆盖自己的条目吗？", yes: "正确", no: "错误", crashes: (count) => `${count} 台服务器能承受多少次崩溃？` };

function writeQuiz(words, isCorrected) {
  const choices = [`- [ ] ${words.yes}`, `- [x] ${words.no}`];
  const steps = [
    `show: none\nask: ${words.overwrite}\n${(isCorrected ? choices.toReversed() : choices).join("\n")}\npoints: 2\nbecause: Leader Append-Only.`,
    `ask: ${words.crashes(isCorrected ? 9 : 7)}\nnumber: ${isCorrected ? 4 : 3}`,
    "Store 42.\n\n```start\nS1:L1 / S2:F1 v1 / S3:F1 v1\n```\ntools: client\ngoal: Stored :: value(S1, x) = 42\npoints: 4\n```solution\nclient S1 x = 42\nwait 500ms\n```",
    "Hand in.",
  ];
  if (isCorrected) steps.unshift("See you on Tuesday.");
  return `# Quiz\nformat: 3\nminutes: 2\n\n${steps.join("\n\n---\n\n")}\n`;
}

test("a corrected quiz keeps its marks, and comes back with the key", async (t) => {
  const place = workplace();
  t.after(() => place.remove());
  linkPackage(place.folder);
  const publish = (marker, isCorrected) => {
    place.write("c/course.md", `# Raft\n- quiz.md (${marker})\n`);
    place.write("c/quiz.md", writeQuiz(ENGLISH, isCorrected));
    place.write("c/quiz.zh.md", writeQuiz(CHINESE, isCorrected));
    const { status, stdout, stderr } = place.run(`${PROGRAM} course c`);
    assert.equal(status, 0, stderr);
    return stdout + stderr;
  };
  publish("assignment", false);

  const server = await serve(join(place.folder, "site"), { base: "/ds/", compress: false, unpack: true });
  const browser = await launch();
  t.after(() => browser.close().then(() => server.close()));
  const page = await browser.newPage({ serviceWorkers: "block", viewport: { width: 1440, height: 900 } });
  const session = await page.context().newCDPSession(page);
  const visit = async (query) => {
    // The host lets a browser keep its files for ten minutes, and each visit is on another day.
    await session.send("Network.clearBrowserCache");
    await page.goto(`${server.url}?${query}`);
    await started(page);
  };
  const answer = async (number) => {
    await page.locator("[name=answer]").fill(number);
    await press(page, "lesson-next");
  };
  const handIn = async () => {
    await page.locator("[name=student]").fill("ada");
    const [file] = await Promise.all([page.waitForEvent("download"), page.locator("[data-do=hand-in]").click()]);
    await file.saveAs(join(place.folder, "ada_101_9001_work.json"));
  };
  const grade = (assignment) => place.run(`${PROGRAM} grade ada_101_9001_work.json --assignment ${assignment} --format canvas`);

  await visit("lesson=course/quiz.md&lang=zh");
  await card(page).locator("[data-choice]", { hasText: CHINESE.no }).click();
  assert.equal(await page.locator(".scene").count(), 0);
  await press(page, "lesson-next");
  await page.locator(".scene").waitFor();
  await answer("3");
  await card(page).getByRole("textbox").fill("x = 42");
  await card(page).locator("[data-tool=write-here]").click();
  await card(page).locator("[data-target=S1]").click();
  await press(page, "play");
  await page.locator("[data-solved=true]").waitFor();
  await press(page, "lesson-next");
  await handIn();

  assert.match(publish("assignment", true), /quiz\.md: warning: the question in step 3 has changed[^]*7 servers[^]*9 servers/);
  for (const assignment of ["c", "c/quiz.md"]) {
    const { status, stdout, stderr } = grade(assignment);
    assert.deepEqual([status, stdout.includes(",101,")], [1, false]);
    assert.ok([ENGLISH.crashes(7), ENGLISH.crashes(9), "the rest earns 6"].every((part) => stderr.includes(part)), stderr);
    assert.match(grade(`${assignment} --assume-same`).stdout, /^ada,101,,6$/m);
  }

  // The teacher decides on the page, and the program and the site read the saved file.
  await visit("grade&lang=en");
  await page.locator("[name=grade-folder]").setInputFiles(join(place.folder, "c"));
  await page.locator("[name=grade-files]").setInputFiles(join(place.folder, "ada_101_9001_work.json"));
  await page.locator("[data-do=edit-new]").click();
  await page.locator(".grades-table", { hasText: "excused from the new question in step 3" }).waitFor();
  await page.locator("[data-do=decisions-undo]").click();
  await page.locator("[data-do=edit-same]").click();
  await page.getByText("Graded: 1 of 1.").waitFor();
  const [decisions] = await Promise.all([page.waitForEvent("download"), page.locator("[data-do=decisions-save]").click()]);
  await decisions.saveAs(join(place.folder, "c", decisions.suggestedFilename()));
  assert.match(grade("c").stdout, /^ada,101,,6$/m);

  await visit("lesson=course/quiz.md&step=3");
  await card(page).getByText("please answer it again").waitFor();
  publish("assignment", true);
  await visit("grade");
  await page.locator("[name=grade-folder]").setInputFiles(join(place.folder, "c"));
  await page.locator("[name=grade-files]").setInputFiles(join(place.folder, "ada_101_9001_work.json"));
  await page.getByText("Graded: 1 of 1.").waitFor();
  await visit("lesson=course/quiz.md&step=3");
  await card(page).getByText("Your answer still counts.").waitFor();
  await press(page, "lesson-change");
  await answer("5");
  await visit("lesson=course/quiz.md&step=5");
  await page.locator('[data-missing="0"]').waitFor();
  await handIn();

  assert.doesNotMatch(publish("returned", true), /warning/);
  assert.match(grade("c").stdout, /^ada,101,,6$/m);
  await visit("lesson=course/quiz.md");
  await card(page).getByText("6 of 7 points").waitFor();
  await visit("learn");
  await page.locator('[data-lesson="course/quiz.md"]', { hasText: "Returned" }).click();
  await card(page).getByText("6 of 7 points").waitFor();
  await card(page).locator("[data-do=lesson-result][data-result=right]").click();
  await atStep(page, 2);
  assert.match(await card(page).locator(".choice.chosen.right").innerText(), /False\s+Your answer/);
  await card(page).getByText("Leader Append-Only.").waitFor();
  await press(page, "lesson-results");
  await card(page).locator("[data-do=lesson-result][data-result=wrong]").click();
  assert.equal(await page.locator("[name=answer]").inputValue(), "5");
});

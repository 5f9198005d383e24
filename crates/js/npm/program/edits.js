// Compares a course's assignments with those of its earlier site, and says what the edits mean for students' work.

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { FOLDER } from "./course.js";

/** @param {string} path */
const readIfPresent = (path) => (existsSync(path) ? readFileSync(path, "utf8") : "");

/** @param {string | Buffer} lesson A students' copy names its version, and any other lesson none. */
const readVersion = (lesson) => /^assignment: *(\w+)/m.exec(String(lesson))?.[1];

/**
 * Whether a site stores answers by position alone, as those of 0.5 and earlier do. Their maps name no originals.
 * @param {string} out
 */
const isPositional = (out) => !readIfPresent(join(out, "lessons/en/index.json")).includes('"original":');

/** @param {string | Buffer} lesson A students' copy, in which no choice is ticked. */
const listChoices = (lesson) => Array.from(String(lesson).matchAll(/^- \[ \] (.*)/gm), ([, words]) => words);

/**
 * Says what an edit means for answers that are stored by position.
 * @param {string} published The students' earlier copy.
 * @param {string | Buffer} copy Their new one.
 * @param {{ lesson: string, out: string }} place
 */
function describePositionalEdit(published, copy, { lesson, out }) {
  const [before, now] = [published, copy].map(readVersion);
  if (!before || !now) return [];
  if (before !== now) {
    return [
      `This assignment's version changed from ${before} to ${now}, and the earlier site stored answers by position. Students begin it anew. ` +
        `To grade their earlier work, get the earlier file from your backup or version control, keep it outside ${out}, and run: ` +
        `npx wavetank grade HANDED-IN --assignment EARLIER.md --address "${lesson}"`,
    ];
  }

  const [old, choices] = [published, copy].map(listChoices);
  const moved = old.find((choice, at) => choice !== choices[at] && choices.includes(choice) && old.includes(choices[at]));
  if (!moved) return [];
  return [`The choice “${moved}” has moved, and the earlier site stored answers by position, so those answers now mean another choice. If students have begun, move it back and use “order:”.`];
}

/**
 * Returns a warning for each edit that touches a question or a task.
 * @param {import("./course.js").Course} course
 * @param {string} folder The teacher's.
 * @param {string} out
 */
export function listEdits(course, folder, out) {
  return course.entries.flatMap(({ rows }) => {
    const { lesson, original = "" } = rows("en");
    const path = original.slice(FOLDER.length + 1);
    const text = course.graded.get(path);
    const published = text === undefined ? "" : readIfPresent(join(out, original));
    if (text === undefined || published === "") return [];

    const warnings = course.decisions.askAboutEdits(published, text);
    if (isPositional(out)) warnings.push(...describePositionalEdit(published, course.files.get(path) ?? "", { lesson, out }));
    return warnings.map((warning) => `${join(folder, path)}: warning: ${warning}`);
  });
}

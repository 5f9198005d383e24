// Reads expected.json for the two tests that check it. README.md describes the rows.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";

export const STORED = import.meta.dirname;

const TABLE = JSON.parse(readFileSync(join(STORED, "expected.json"), "utf8"));

/** Each row also gets a test's name, and functions that find its release's files. */
export const ROWS = Object.entries(TABLE).flatMap(([release, rows]) =>
  rows.map(({ files = [], ...row }) => {
    const path = (file) => join(STORED, release, file);
    const read = (file) => readFileSync(path(file), "utf8");
    const details = [files[0], row.link, row.address, row.args, row.note].filter(Boolean);
    return { ...row, files, path, read, name: `${release} ${row.check}: ${details.join(", ")}` };
  }),
);

export const needsBrowser = (row) => row.check.startsWith("page ");

const isObject = (value) => value !== null && typeof value === "object" && !Array.isArray(value);

/** Drops the fields that `expected` doesn't name, because a later release may add some. Lists keep all their items. */
export function project(actual, expected) {
  if (Array.isArray(actual) && Array.isArray(expected)) return actual.map((item, at) => project(item, expected[at]));
  if (!isObject(actual) || !isObject(expected) || Object.keys(expected).length === 0) return actual;
  return Object.fromEntries(Object.keys(expected).map((key) => [key, project(actual[key], expected[key])]));
}

export const assertYields = (actual, expected) => assert.deepEqual(project(actual, expected), expected);

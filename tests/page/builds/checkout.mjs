// A checkout in which nothing was built or installed yet.

import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const ROOT = join(import.meta.dirname, "../../..");

/** Copies what a clone would have, with the changes that are not committed yet. Returns the options for a process in it. */
export function copyCheckout() {
  const cwd = mkdtempSync(join(tmpdir(), "wavetank-checkout-"));
  const listed = execFileSync("git", ["ls-files", "-z", "--cached", "--others", "--exclude-standard"], { cwd: ROOT, encoding: "utf8" });
  for (const file of listed.split("\0")) {
    if (file && existsSync(join(ROOT, file))) cpSync(join(ROOT, file), join(cwd, file));
  }
  return { cwd, env: { ...process.env, CARGO_TARGET_DIR: undefined } };
}

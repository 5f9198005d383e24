// Runs programs as somebody does who has only Node: in an empty folder, with no Rust on the PATH and no registry.

import assert from "node:assert/strict";
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { started } from "../page/lib.mjs";
import { PACKAGE } from "./lib.mjs";

/** An environment whose PATH has only Node's programs and a shell. It needs Unix. */
function isolate(home) {
  const bin = join(home, "bin");
  mkdirSync(bin);
  for (const name of ["node", "npm", "npx", "sh"]) symlinkSync(execFileSync("sh", ["-c", `command -v ${name}`], { encoding: "utf8" }).trim(), join(bin, name));
  return { PATH: bin, HOME: home, npm_config_offline: "true", npm_config_audit: "false" };
}

/** An empty folder, and what runs commands in it: sh, or cmd.exe on Windows. `remove` deletes it. */
export function workplace({ withRust = false, name = "work" } = {}) {
  const root = mkdtempSync(join(tmpdir(), "wavetank-outside-"));
  const folder = join(root, name);
  mkdirSync(folder);
  const env = withRust ? process.env : isolate(root);
  const options = { cwd: folder, env, encoding: "utf8" };
  const run = (line) => (process.platform === "win32" ? spawnSync(line, { ...options, shell: true }) : spawnSync("/bin/sh", ["-ec", line], options));
  return {
    folder,
    run,
    must(line) {
      const { status, stdout, stderr } = run(line);
      assert.equal(status, 0, `${line}\n${stdout}${stderr}`);
      return stdout;
    },
    write(path, content) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), content);
    },
    /** Starts a server that ends with the test, and returns the address that it prints. */
    async start(t, line) {
      const child = spawn("/bin/sh", ["-c", line], { cwd: folder, env, detached: true, stdio: ["ignore", "pipe", "inherit"] });
      t.after(() => process.kill(-child.pid));
      const [printed] = await Promise.race([once(child.stdout, "data"), once(child, "exit")]);
      const [address] = /http:\/\/127\.0\.0\.1:\d+\//.exec(String(printed)) ?? assert.fail(`${line}: ${printed}`);
      return address;
    },
    remove: () => rmSync(root, { recursive: true, force: true }),
  };
}

/** Packing takes seconds, so the tests of a file share one archive. */
let archive;

/** Puts the package there as a release has it. */
export function pack(place) {
  const target = join(place.folder, "wavetank.tgz");
  if (archive) return writeFileSync(target, archive);
  renameSync(join(place.folder, place.must(`npm pack --silent "${PACKAGE}"`).trim()), target);
  archive = readFileSync(target);
}

/** The page at this address elects a leader, and commits what is typed. */
export async function electsAndCommits(browser, address) {
  const page = await browser.newPage();
  await page.goto(`${address}?seed=7`);
  await started(page);
  // The page plays by itself, but a busy machine gives it too few frames to get far.
  await page.waitForFunction(() => window.wavetank.state().nowUs > 0);
  const afterASecond = () => page.evaluate(() => window.wavetank.runFor(1000) && window.wavetank.state());
  assert.equal((await afterASecond()).leaders.length, 1);
  await page.locator(".ask .field").fill("x=42");
  await page.keyboard.press("Enter");
  await page.waitForFunction(() => window.wavetank.recording().actions.length > 0);
  assert.deepEqual((await afterASecond()).servers.map((server) => server.store.x), Array(5).fill("42"));
  await page.close();
}

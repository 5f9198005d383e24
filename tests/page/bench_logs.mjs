// Time and peak memory for large etcd logs, at the command line and on the page in dist/. Never a test; Linux only.
// Usage: node tests/page/bench_logs.mjs WAVETANK [MEGABYTES…], where WAVETANK is the path of the binary.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { DIST, launch, started } from "./lib.mjs";
import { serve } from "./serve.mjs";

const [binary, ...sizes] = process.argv.slice(2);
const REAL = gunzipSync(readFileSync(new URL("../data/foreign/etcd-3.5.1/replaced/n1.log.gz", import.meta.url))).toString();
/** A real log, and its lines about Raft alone: a cluster that does nothing but hold elections. */
const SAMPLES = { "as written": REAL, "only Raft": REAL.match(/^.*"logger":"raft".*\n/gm).join("") };

/** Repeats a sample with ever later terms and days, since lines that are repeated exactly are read once. */
function write(path, sample, megabytes) {
  writeFileSync(path, "");
  for (let bytes = 0, later = 0; bytes < megabytes * 1e6; later += 10) {
    const day = new Date(Date.UTC(2027, 0, later / 10)).toISOString().slice(0, 10);
    const text = sample.replaceAll(/\d{4}-\d\d-\d\dT/g, `${day}T`).replace(/(term:? )(\d+)/g, (_, word, term) => word + (Number(term) + later));
    appendFileSync(path, text);
    bytes += text.length;
  }
}

/** The most memory that a process has had so far, in MB; 0 once it has ended. */
function peak(pid) {
  try {
    return Math.round((readFileSync(`/proc/${pid}/status`, "utf8").match(/VmHWM:\s*(\d+)/)[1] * 1024) / 1e6);
  } catch {
    return 0;
  }
}

const since = (start) => `${((performance.now() - start) / 1000).toFixed(2)} s`;

async function natively(path) {
  const start = performance.now();
  const child = spawn(binary, ["open", path], { stdio: "ignore" });
  let most = 0;
  const watch = setInterval(() => (most = Math.max(most, peak(child.pid))), 2);
  const [code] = await once(child, "exit").finally(() => clearInterval(watch));
  if (code !== 0) throw new Error(`wavetank open exited with ${code}`);
  return `${since(start)}, ${most} MB`;
}

/** Until the tape is drawn. The memory is that of the tab's whole process, which includes the worker. */
async function onPage(path, url) {
  const browser = await launch();
  try {
    const page = await browser.newPage();
    await page.goto(url);
    await started(page);
    const { processInfo } = await (await browser.newBrowserCDPSession()).send("SystemInfo.getProcessInfo");
    const most = () => Math.max(...processInfo.filter(({ type }) => type === "renderer").map(({ id }) => peak(id)));
    const [before, start] = [most(), performance.now()];
    await page.locator("#open-files").setInputFiles(path);
    await page.locator(".foreign-tape").waitFor({ timeout: 600_000 });
    return `${since(start)}, ${most() - before} MB on top of the tab's ${before} MB`;
  } finally {
    await browser.close();
  }
}

const folder = mkdtempSync(join(tmpdir(), "wavetank-"));
const server = await serve(DIST, { base: "/" });
try {
  console.log("Targets for 100 MB: under 5 s natively; under 10 s and 256 MB on the page.");
  for (const megabytes of sizes.length ? sizes : [100, 500]) {
    for (const [name, sample] of Object.entries(SAMPLES)) {
      const path = join(folder, "etcd.log");
      write(path, sample, megabytes);
      console.log(`${megabytes} MB, ${name}: natively ${await natively(path)}; on the page ${await onPage(path, server.url)}`);
    }
  }
} finally {
  await server.close();
  rmSync(folder, { recursive: true });
}

// Compares what a frame and a far seek cost in two builds, in turns: microseconds of the main thread's processor time.
// node bench_frames.mjs DIST OTHER [ROUNDS] [SCENE]

import { print } from "./figures.mjs";
import { SIZES, launch, started } from "./lib.mjs";
import { serve } from "./serve.mjs";

const [dist, other, rounds = "5", only = ""] = process.argv.slice(2);
const FRAMES = 240;
const SEEKS = 20;

const WRITE = { submit: { op: { put: { key: "x", value: "1" } }, client: "C12" } };
const CUT = { partition: { groups: [["S1", "S2"], ["S3", "S4", "S5"]] } };
const BUSY = { setOptions: { workloadEveryUs: 100_000 } };

/** Each scene begins under the leader S2. A number is a wait, in milliseconds. Without a speed, the narrator sets the pace. */
const SCENES = [
  { name: "Logs, busy", steps: [BUSY, 3000], speed: 1 / 3 },
  { name: "Logs, a narrated write", steps: [WRITE] },
  { name: "Messages, busy", steps: [BUSY, 3000], speed: 1 / 3, view: "view-messages" },
  { name: "Messages, a new partition", steps: [CUT, WRITE, 3000], speed: 1 / 3, view: "view-messages" },
  { name: "Messages, an old partition", steps: [CUT, WRITE, 60_000], speed: 1 / 3, view: "view-messages" },
  { name: "a far seek", steps: [BUSY, 300_000], seeks: SEEKS },
].filter(({ name }) => name.includes(only));

/** Runs in the page. */
function prepare({ steps, speed, view }) {
  const { wavetank } = window;
  wavetank.pause();
  wavetank.runFor(1000 - wavetank.state().nowUs / 1000);
  if (view) wavetank.do(view);
  if (speed) wavetank.speed(speed);
  for (const step of steps) {
    if (typeof step === "number") wavetank.runFor(step);
    else wavetank.act(step);
  }
}

/** Runs in the page. */
async function play([frames, seeks]) {
  const { wavetank } = window;
  const endMs = wavetank.state().nowUs / 1000;
  if (!seeks) wavetank.play();
  for (let done = 0; done < (seeks ?? frames); done += 1) {
    if (seeks) wavetank.seek({ ms: (((done * 7) % seeks) * endMs) / seeks });
    await new Promise((resolve) => requestAnimationFrame(resolve));
  }
  wavetank.pause();
}

async function measure(server, scene) {
  const page = await browser.newPage({ viewport: SIZES.wide, serviceWorkers: "block" });
  await page.goto(`${server.url}?seed=7`);
  await started(page);
  await page.evaluate(prepare, scene);
  await started(page);

  const session = await page.context().newCDPSession(page);
  await session.send("Performance.enable");
  const readMs = async () => 1000 * (await session.send("Performance.getMetrics")).metrics.find(({ name }) => name === "ThreadTime").value;
  const before = await readMs();
  await page.evaluate(play, [FRAMES, scene.seeks]);
  const ms = (await readMs()) - before;
  await page.close();
  return (1000 * ms) / (scene.seeks ?? FRAMES);
}

const browser = await launch();
const servers = await Promise.all([dist, other].map((folder) => serve(folder, { compress: false })));
const rows = [];
for (const scene of SCENES) {
  const times = [[], []];
  for (let round = 0; round < Number(rounds); round += 1) {
    for (const build of round % 2 ? [1, 0] : [0, 1]) times[build].push(await measure(servers[build], scene));
  }
  rows.push([`${scene.name}, µs`, ...times]);
}
print(["this build", "the other"], rows);
await browser.close();
await Promise.all(servers.map((server) => server.close()));

// Every kind of action. MESSAGE stands for the name of a message.

export const ACTIONS = [
  { pause: "S1" }, { resume: "S1" }, { crash: "S2" }, { restart: "S2" }, { fire: "S3" }, { stepDown: "S3" },
  { send: ["S1", "S2"] }, { send: { from: "S2", to: "S1", empty: true } }, { hold: "MESSAGE" }, { release: "MESSAGE" }, { duplicate: "MESSAGE" },
  { deliver: "MESSAGE" }, { drop: "MESSAGE" }, { cut: ["S1", "S2"] }, { mend: ["S1", "S2"] },
  { partition: [["S1", "S2"], ["S3", "S4", "S5"]] }, { linkPreset: "bridge" }, { heal: true },
  { schedule: { fault: "pause", everyUs: 100_000, forUs: 50_000 } }, { schedule: { fault: { links: "ring" }, everyUs: 70_000 } }, { calm: true }, { heal: true },
  { workload: { clients: 3, everyUs: 50_000, readsPpm: 500_000, hotPpm: 800_000, mode: "readIndex" } }, { workload: { clients: 0 } },
  { setLink: { from: "S1", to: "S2", link: { lossPpm: 5 } } }, { mislead: { leader: "S1", follower: "S2", next: 1 } },
  { setOptions: { noop: true } }, { setRules: [] }, { propose: { server: "S1", op: { set: { value: "1" } } } },
  { submit: { cas: { key: "x", expect: null, value: "1" } } }, { submit: { op: { get: { key: "x" } }, mode: "lease" } },
  { submit: { increment: { key: "n" } } }, { boot: "S6" }, { change: { learner: "S6" } }, { change: { add: "S6" } },
  { change: { joint: { voters: ["S1", "S2", "S3", "S4", "S5"], manual: true } } }, { change: "leave" },
  { transfer: "S4" }, { snapshot: "S1" }, { tear: "S5" }, { restart: "S5" }, { setClock: { server: "S1", ppm: 100 } },
  { setDisk: { server: "S1", lies: false } }, { setDisk: { server: "S1", lies: false, fsync: { minUs: 5, maxUs: 90_000 } } },
  { stallDisk: { server: "S2", forUs: 100_000 } }, { manual: true }, { manual: false }, { wipe: "S5" }, { boot: "S7" },
];

// For Node and its like: the module is read from the disk, and ready when the import is.

import { readFileSync } from "node:fs";
import { addWords, initSync } from "./core.js";
import { citeAsCommands } from "./simulation.js";
import words from "./words.js";

initSync({ module: readFileSync(new URL("./core_bg.wasm", import.meta.url)) });
addWords(citeAsCommands(words));

export { Simulation, WavetankError } from "./simulation.js";

// For browsers: the module is fetched from beside this file, and ready when the import is.

import init, { addWords } from "./core.js";
import { citeAsCommands } from "./simulation.js";
import words from "./words.js";

await init({ module_or_path: new URL("./core_bg.wasm", import.meta.url) });
addWords(citeAsCommands(words));

export { Simulation, WavetankError } from "./simulation.js";

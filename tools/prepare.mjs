// npm's `prepare` script. It builds the package when someone installs it from a git URL.

import { spawnSync } from "node:child_process";

// npm also runs this after `npm ci` in a clone, where nobody wants a release build. For a git URL it runs `npm install`.
const isCloneSetup = process.env.npm_command === "ci" && process.env.npm_config_local_prefix === process.cwd();

if (!isCloneSetup) {
  const { error, status } = spawnSync("cargo", ["xtask", "npm", "--out", "package"], { stdio: "inherit" });
  if (error) console.error(`Building Wavetank from its source needs Rust, but cargo could not be run: ${error.message}`);
  process.exitCode = status ?? 1;
}

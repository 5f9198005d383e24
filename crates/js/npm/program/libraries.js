// The libraries that the program uses. The package has to install without a registry, so tools/package.mjs replaces
// this file with a bundle. List each library in tools/licences.mjs too.

// Express's file server. sirv is smaller, but it doesn't find `Q%26A.md`, and it serves hidden files if the folder can change.
// @ts-expect-error -- The package has no types.
export { default as send } from "send";
// The content types that `send` uses, for files that are only in memory.
// @ts-expect-error -- The package has no types.
export { contentType } from "mime-types";

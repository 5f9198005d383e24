// What the package's program takes from wasm-bindgen's core.js (crates/js/src/lessons.rs). It is no part of the package's interface.

export function checkLesson(
  bytes: Uint8Array,
  isAssignment: boolean,
): { flaws: [number, string][]; text: string; title: string; minutes: number; par: number | null; version: string; pictures: string[] };

export function readText(bytes: Uint8Array, bytesMax: number): string | undefined;

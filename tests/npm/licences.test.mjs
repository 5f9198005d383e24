// tools/licences.mjs, and the notices in the package and in a course.

import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, existsSync, readFileSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { formatNotices } from "../../tools/licences/format.mjs";
import { PYODIDE_PARTS, PYODIDE_VERSION } from "../../tools/licences/pyodide.mjs";
import { hostTarget, listStandardLibrary } from "../../tools/licences/rust.mjs";
import { PACKAGE, ROOT, read } from "./lib.mjs";
import { workplace } from "./outside.mjs";

function createWorkplace(t) {
  const place = workplace();
  t.after(place.remove);
  return place;
}

/** Runs the generator of the checkout in `root` from another folder. `text` is null if it wrote nothing. */
function generate(t, product, root = ROOT) {
  const { folder } = createWorkplace(t);
  const file = join(folder, "out.txt");
  const { status, stderr } = spawnSync(process.execPath, [join(root, "tools/licences.mjs"), product, "out.txt"], { cwd: folder, encoding: "utf8" });
  return { status, stderr, text: existsSync(file) ? readFileSync(file, "utf8") : null };
}

/** Runs the generator in a checkout without node_modules, whose only dependency has these manifest lines and files. */
function generateWithCrate(t, manifest, files = {}) {
  const place = createWorkplace(t);
  const root = join(place.folder, "app");
  place.write("app/Cargo.toml", '[package]\nname = "app"\n[features]\ndefault = []\n[dependencies]\nsample.path = "../sample"');
  place.write("app/src/lib.rs", "");
  place.write("sample/Cargo.toml", `[package]\nname = "sample"\nversion = "1.2.3"\n${manifest}`);
  place.write("sample/src/lib.rs", "");
  for (const [path, text] of Object.entries(files)) place.write(`sample/${path}`, text);
  for (const path of ["tools/licences.mjs", "tools/licences", "package.json", "LICENSE-MIT", "LICENSE-APACHE"]) {
    cpSync(join(ROOT, path), join(root, path), { recursive: true });
  }
  execFileSync("cargo", ["generate-lockfile", "--offline", "--quiet"], { cwd: root });
  return generate(t, "program", root);
}

/** Returns a component's entry with the texts that it refers to, or "" if it is not listed. */
function findNotice(text, name) {
  const sections = text.split(/^======== \[\d+\] ========$/m);
  const entry = sections[0].split("\n\n").find((each) => new RegExp(`^${name}[ ,:]`).test(each)) ?? "";
  return entry + [...entry.matchAll(/\[(\d+)\]/g)].map(([, number]) => sections[number]).join("");
}

const MIT = /Copyright[^]*Permission is hereby granted/;
const IN_ALL_PRODUCTS = {
  Wavetank: /The Wavetank authors[^]*Apache License/,
  "Rust's standard library": /The Rust Project Developers[^]*UNICODE LICENSE/,
  "rustc-demangle": MIT,
  rawzip: /Permission is hereby granted/,
};
const PRODUCTS = {
  site: {
    listed: {
      yew: MIT,
      slab: MIT,
      "The font Inter": /SIL OPEN FONT LICENSE/,
      "prism-code-editor": MIT,
      acorn: MIT,
      "xz-decompress": /Steve Sanderson[^]*Igalia[^]*Permission is hereby granted/,
      mdBook: /Source: [^]*Mozilla Public License/,
      elasticlunr: MIT,
      "mark.js": MIT,
      Pyodide: /Source: [^]*Mozilla Public License/,
      CPython: /PYTHON SOFTWARE FOUNDATION LICENSE/,
      libffi: MIT,
    },
    absent: ["clap"],
  },
  package: { listed: { "wasm-bindgen": MIT, dlmalloc: MIT, send: MIT, "mime-db": MIT, ms: MIT }, absent: ["yew", "clap", "Pyodide"] },
  program: { listed: { clap: MIT, include_dir: MIT }, absent: ["wasm-bindgen", "dlmalloc", "Pyodide"] },
};

for (const [product, { listed, absent }] of Object.entries(PRODUCTS)) {
  test(`the notices of the ${product} list what it bundles, with no placeholder and nothing of this machine`, (t) => {
    const { status, stderr, text } = generate(t, product);
    assert.deepEqual([status, stderr], [0, ""]);
    for (const [name, pattern] of Object.entries({ ...IN_ALL_PRODUCTS, ...listed })) assert.match(findNotice(text, name), pattern, name);
    for (const name of [...absent, "proptest", "serde_derive", "wavetank-raft"]) assert.equal(findNotice(text, name), "", name);

    assert.equal(text.match(/[<[{](year|yyyy|owner|name|copyright)\b.*|&#?\w+;|undefined|registry[+./]|crates\.io|npmjs/gi), null);
    for (const path of [ROOT, `${homedir()}/`]) assert.ok(!text.includes(path), path);
  });
}

test("a crate's notices include its declared file and those in subfolders", (t) => {
  const files = { "terms.txt": "Own terms.", NOTICE: "A notice.", "src/copied/LICENSE": "Other terms.", "src/license.rs": "// Code." };
  const notice = findNotice(generateWithCrate(t, 'license-file = "terms.txt"', files).text, "sample");
  assert.deepEqual(notice.trim().split(/\n+/).slice(1), ["A notice.", "Other terms.", "Own terms."]);
});

test("a crate without a licence file gets the standard text, in its authors' name", (t) => {
  const notice = findNotice(generateWithCrate(t, 'license = "MIT"\nauthors = ["Ada <ada@example.org>"]').text, "sample");
  assert.match(notice, /Copyright Ada\n+MIT License\n+Permission is hereby granted/);
});

test("a crate whose licence can't be established is an error", (t) => {
  const cases = [
    ["", "declares no licence"],
    ['license = "ISC"', "ships no text of its licence, ISC"],
    ['license = "(Zlib OR MIT OR 0BSD) AND ISC"', "ships no text of its licence, (Zlib OR MIT OR 0BSD) AND ISC"],
  ];
  for (const [manifest, reason] of cases) {
    const result = generateWithCrate(t, manifest, { NOTICE: "Not a licence." });
    assert.deepEqual(result, { status: 1, stderr: `licences: The crate sample 1.2.3 ${reason}.\n`, text: null });
  }
});

test("an unknown product is an error", (t) => {
  const { status, stderr } = generate(t, "page");
  assert.equal(status, 1);
  assert.match(stderr, /Usage: .*site\|package\|program/);
});

test("a toolchain without notices gives a warning, and one with unreadable notices an error", (t) => {
  const place = createWorkplace(t);
  const warn = t.mock.method(console, "warn", () => {});
  assert.match(formatNotices("", listStandardLibrary(hostTarget(), place.folder)), MIT);
  assert.equal(warn.mock.callCount(), 1);

  place.write("COPYRIGHT-library.html", "<p>Another layout</p>");
  assert.throws(() => listStandardLibrary(hostTarget(), place.folder), /unknown format/);
});

test("equal texts appear once, and only blank templates are removed", () => {
  const apache = read("LICENSE-APACHE");
  const texts = [apache, apache.replaceAll("\n", "\r\n  "), apache.replace(/\[yyyy\].*/, "2020 Ada"), `${apache}\nAn exception.`];
  const text = formatNotices("", [{ name: "sample", licence: "Apache-2.0", notes: [], texts }]);
  assert.match(text, /^sample: Apache-2.0 \[1\] \[2\] \[3\]$/m);
  assert.deepEqual(text.match(/APPENDIX|yyyy|2020 Ada|An exception/g), ["APPENDIX", "2020 Ada", "An exception"]);
});

const readPyodide = (name) => readFileSync(join(ROOT, "node_modules/pyodide", name));

test("the list of Pyodide's parts is for the installed version, and its files show them", () => {
  // A small library may export nothing, so each upgrade needs a look at the build files.
  assert.equal(JSON.parse(readPyodide("package.json")).version, PYODIDE_VERSION, "Review tools/licences/pyodide.mjs for this version.");
  const content = Buffer.concat(["pyodide.asm.wasm", "pyodide.asm.mjs", "python_stdlib.zip"].map(readPyodide)).toString("latin1");
  assert.deepEqual(PYODIDE_PARTS.filter(({ marker }) => marker && !marker.test(content)), []);
});

test("each library that python.wasm exports is in the list of Pyodide's parts", () => {
  // A C library gives its functions one prefix. Below this size, the groups are mostly families of libc's functions.
  const LIBRARY_SIZE = 15;
  const OWN_OR_CPP = /^_*(Js|pyproxy)|^_Z/;

  const groups = new Map();
  for (const { name } of WebAssembly.Module.exports(new WebAssembly.Module(readPyodide("pyodide.asm.wasm")))) {
    if (OWN_OR_CPP.test(name)) continue;
    const prefix = /[A-Z]?[a-z]+|[A-Z]+/.exec(name)?.[0];
    groups.set(prefix, [...(groups.get(prefix) ?? []), name]);
  }

  const libraries = [...groups].filter(([, names]) => names.length >= LIBRARY_SIZE);
  assert.notEqual(libraries.length, 0);
  const unlisted = libraries.filter(([, names]) => !PYODIDE_PARTS.some(({ marker }) => marker?.test(names.join(" "))));
  assert.deepEqual(unlisted.map(([prefix]) => prefix), []);
});

test("the built package packs its notices and the page's, and generating them again gives the same bytes", (t) => {
  const [{ files }] = Object.values(JSON.parse(createWorkplace(t).must(`npm pack --dry-run --json "${PACKAGE}"`)));
  for (const [product, path] of Object.entries({ package: "LICENSES.txt", site: "page/LICENSES.txt" })) {
    assert.ok(files.some((file) => file.path === path), `${path} is not packed.`);
    assert.equal(readFileSync(join(PACKAGE, path), "utf8"), generate(t, product).text, `${path} differs.`);
  }
});

test("a course of the built package has the page's notices", (t) => {
  const place = createWorkplace(t);
  place.write("course/course.md", "# Raft\n- votes\n");
  place.must(`node "${join(PACKAGE, "program/main.js")}" course course --out site`);
  assert.equal(readFileSync(join(place.folder, "site/LICENSES.txt"), "utf8"), readFileSync(join(PACKAGE, "page/LICENSES.txt"), "utf8"));
});

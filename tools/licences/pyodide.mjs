// What Pyodide contains. Its npm package has no notices, so the parts are listed here and the texts come from SPDX.
// After an upgrade, compare each group with the files that its comment names, and then raise the version.

export const PYODIDE_VERSION = "314.0.8";

/**
 * @typedef {object} Part
 * @property {string} name
 * @property {string | null} licence An SPDX identifier, or null for the public domain.
 * @property {string} [copyright] Absent if the licence's text has it, or the part states none.
 * @property {string} [note]
 * @property {RegExp} [marker] Shows the part in Pyodide's files, for the tests. Some parts leave no string there.
 */

/** @type {Part[]} */
export const PYODIDE_PARTS = [
  // Pyodide: Makefile.envs, cpython/Makefile, cpython/Setup.local, and the copied code in src/js.
  { name: "hiwire", licence: "MPL-2.0", note: "Source: https://github.com/pyodide/hiwire", marker: /hiwire_/ },
  {
    name: "libffi",
    licence: "MIT",
    copyright: "1996-2022 Anthony Green, Red Hat, Inc; 2018-2023 Hood Chatham, Brion Vibber, Kleis Auke Wolthuizen; and others",
    marker: /ffi_call/,
  },
  { name: "SQLite", licence: "blessing", marker: /sqlite3_open/ },
  { name: "liblzma", licence: null, marker: /lzma_code/ },
  { name: "Zstandard", licence: "BSD-3-Clause", copyright: "Meta Platforms, Inc. and affiliates", marker: /(ZSTD|FSE|HUF)_/ },
  { name: "zlib", licence: "Zlib", copyright: "1995-2024 Jean-loup Gailly and Mark Adler", marker: /(de|in)flate_copyright/ },
  { name: "bzip2", licence: "bzip2-1.0.6", marker: /BZ2_/ },
  { name: "stackframe and error-stack-parser", licence: "MIT", copyright: "2017 Eric Wendelin and other contributors", marker: /parseV8OrIE/ },
  { name: "@arrowood.dev/socket", licence: "MIT", copyright: "2023 Ethan Arrowood", marker: /startTls/ },

  // CPython: Doc/license.rst, Modules/_hacl and Modules/expat.
  {
    name: "CPython",
    licence: "Python-2.0.1",
    copyright: "2001 Python Software Foundation",
    note: "Pyodide's changes are in cpython/patches of its source. Modules in python_stdlib.zip keep their own notices.",
    marker: /Py_Initialize/,
  },
  { name: "Expat", licence: "MIT", copyright: "1998-2000 Thai Open Source Software Center Ltd and Clark Cooper; 2001-2025 Expat maintainers", marker: /expat_\d/ },
  { name: "HACL*", licence: "MIT", copyright: "2016-2022 INRIA, CMU and Microsoft Corporation; 2022-2023 HACL* Contributors", marker: /Hacl_/ },
  { name: "libmpdec", licence: "BSD-2-Clause", copyright: "2008-2020 Stefan Krah", marker: /libmpdec: / },
  { name: "mimalloc", licence: "MIT", copyright: "2018-2021 Microsoft Corporation, Daan Leijen", marker: /mimalloc: / },
  { name: "Mersenne Twister", licence: "BSD-3-Clause", copyright: "1997-2002 Makoto Matsumoto and Takuji Nishimura", marker: /Mersenne Twister/ },
  { name: "cfuhash", licence: "BSD-3-Clause", copyright: "2005 Don Owens", marker: /_Py_hashtable_/ },
  { name: "pyzstd", licence: "BSD-3-Clause", copyright: "2020-present Ma Lin and contributors", marker: /PyInit__zstd/ },
  { name: "Unicode Character Database", licence: "Unicode-3.0", marker: /PyInit_unicodedata/ },
  { name: "uvloop", licence: "MIT", copyright: "2015-2021 MagicStack Inc.", marker: /asyncio\/sslproto\.py/ },
  { name: "tomllib", licence: "MIT", copyright: "2021 Taneli Hukkinen", marker: /tomllib\// },
  { name: "SipHash", licence: "MIT", copyright: "2013 Marek Majkowski" },
  { name: "Global Unbounded Sequences", licence: "BSD-2-Clause", copyright: "2019, 2020 Jeffrey Roberson" },
  { name: "dtoa", licence: "dtoa" },

  // Emscripten: LICENSE, third_party/mini-lz4.js, and system/lib with musl's COPYRIGHT.
  { name: "Emscripten", licence: "MIT", copyright: "2010-2014 Emscripten authors", marker: /emscripten_|__syscall_/ },
  { name: "Node.js path functions", licence: "MIT", copyright: "Joyent, Inc. and other Node contributors", marker: /normalizeArray/ },
  { name: "MiniLZ4", licence: "MIT", copyright: "2012 Pierre Curto", marker: /MiniLZ4/ },
  { name: "libc++, libc++abi, libunwind and compiler-rt", licence: "Apache-2.0", note: "From LLVM, with the LLVM exception.", marker: /__cxa_|__atomic_/ },
  { name: "dlmalloc", licence: null },
  {
    name: "musl",
    licence: "MIT",
    copyright: "2005-2020 Rich Felker, et al.; 2008 Stephen L. Moshier; 2011 Valentin Ochs; 2017-2018 Arm Limited",
    marker: /pthread_|posix_/,
  },
  { name: "Sun's maths functions", licence: "SunPro", marker: /lgamma_r/ },
  { name: "FreeBSD's maths functions", licence: "BSD-2-Clause", copyright: "2003-2011 David Schultz; 2003-2009 Steven G. Kargl, Bruce D. Evans", marker: /ccosh/ },
  { name: "TRE", licence: "BSD-2-Clause", copyright: "2001-2008 Ville Laurikari", marker: /regcomp/ },
  { name: "FreeSec", licence: "BSD-3-Clause", copyright: "1994 David Burren; 2000, 2002, 2010, 2012 Solar Designer", marker: /crypt_r/ },
];

/**
 * @param {(id: string) => string} readLicence Returns the text for an SPDX identifier.
 * @returns {import("./format.mjs").Component[]}
 */
export function listPyodide(readLicence) {
  const notes = ["In python.js, python.wasm and python_stdlib.zip.", `Source: https://github.com/pyodide/pyodide/tree/${PYODIDE_VERSION}`];
  const parts = PYODIDE_PARTS.map(({ name, licence, copyright, note }) => ({
    name: `${name}, in Pyodide`,
    licence: licence ?? "public domain",
    notes: [copyright && `Copyright (c) ${copyright}`, note].filter((line) => line !== undefined),
    texts: licence ? [readLicence(licence)] : [],
  }));
  return [{ name: `Pyodide ${PYODIDE_VERSION}`, licence: "MPL-2.0", notes, texts: [readLicence("MPL-2.0")] }, ...parts];
}

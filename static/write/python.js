// Runs a learner's server.py in MicroPython, behind the guest protocol.

// @ts-expect-error The package has no types.
import createModule from "@micropython/micropython-webassembly-pyscript/micropython.mjs";
// @ts-expect-error The bundler imports this file as text.
import kitSource from "../../crates/guest/kits/wavetank.py";
// @ts-expect-error The bundler imports this file as text.
import hostSource from "./host.py";
import { explain } from "./python_errors.js";
// @ts-expect-error The bundler imports this file as text.
import standInsSource from "./stand_ins.py";

/** @import { Failure } from "./python_errors.js" */
/** @typedef {(argument: string) => string} HostFunction */

const MAX_MEMORY_BYTES = 256 << 20;
const FIRST_HEAP_BYTES = 2 << 20;
const PYTHON_STACK_WORDS = 16 << 10;
const MAX_PRINTED = 2000;

/**
 * Starts MicroPython and the kit. The result loads a server, once, and gives the function that answers a line.
 * @param {ArrayBuffer} wasm
 * @returns {Promise<(source: string) => (line: string) => string>}
 */
export async function prepare(wasm) {
  /** @type {number[]} */
  const printed = [];
  const files = {
    "empty.py": "",
    "host.py": hostSource,
    "kit.py": kitSource.split(/^# Shared with the page: .*$/m)[1],
    "stand_ins.py": standInsSource,
  };
  const findFunction = await startPython(wasm, files, (byte) => {
    // A character has up to four bytes.
    if (printed.length < 4 * MAX_PRINTED) printed.push(byte);
  });
  const [load, step] = ["load", "step"].map(findFunction);

  return (source) => {
    const failure = loadServer(source, load);
    if (failure) throw Object.assign(new Error(failure.text), { line: failure.line });
    return (line) => {
      printed.length = 0;
      let answer;
      try {
        answer = step(line);
      } catch (error) {
        answer = JSON.stringify({ error: { text: String(error) } });
      }
      if (answer.startsWith('{"error"')) answer = JSON.stringify({ error: explain(JSON.parse(answer).error, source) });
      if (printed.length === 0) return answer;
      const text = [...new TextDecoder().decode(Uint8Array.from(printed))].slice(0, MAX_PRINTED).join("");
      return `${answer.slice(0, -1)},"printed":${JSON.stringify(text)}}`;
    };
  };
}

/**
 * @param {string} source
 * @param {HostFunction} load
 * @returns {Failure | null}
 */
function loadServer(source, load) {
  try {
    /** @type {Failure | null} */
    const failure = JSON.parse(load(source));
    return failure && explain(failure, source);
  } catch (error) {
    return explain({ text: String(error) }, source);
  }
}

// The interpreter

/** The package's tag for a string, in a value of three words: tag, length and address. */
const STRING_TAG = 5;
const VALUE_BYTES = 12;

/**
 * Starts MicroPython, imports host.py, and gives a way to find its functions.
 *
 * The package's `loadMicroPython` needs a URL, can't limit memory, and hands Python the global object.
 * So this calls the exports of the pinned build directly.
 * @param {ArrayBuffer} wasm
 * @param {Record<string, string>} files
 * @param {(byte: number) => void} stdout
 * @returns {Promise<(name: string) => HostFunction>}
 */
async function startPython(wasm, files, stdout) {
  const compiled = await WebAssembly.compile(wasm);
  /** @type {any} */
  let native;
  const runtime = await new Promise((resolve, reject) => {
    /**
     * @param {Record<string, any>} imports
     * @param {(instance: WebAssembly.Instance) => void} receive
     */
    function instantiateWasm(imports, receive) {
      const resize = imports.env.emscripten_resize_heap;
      imports.env.emscripten_resize_heap = (/** @type {number} */ bytes) => bytes >>> 0 <= MAX_MEMORY_BYTES && resize(bytes);
      const connect = replaceInvokers(imports.env);
      WebAssembly.instantiate(compiled, imports)
        .then((instance) => {
          native = instance.exports;
          connect(native);
          return receive(instance);
        })
        .catch(reject);
    }
    createModule({ instantiateWasm, stdin: () => null, stdout, stderr: () => {} }).then(resolve, reject);
  });
  for (const [name, text] of Object.entries(files)) runtime.FS.writeFile(name, text);
  native.mp_js_init(PYTHON_STACK_WORDS, FIRST_HEAP_BYTES);
  native.proxy_c_init();

  const [encoder, decoder] = [new TextEncoder(), new TextDecoder()];
  const [argument, result] = [native.malloc(VALUE_BYTES), native.malloc(VALUE_BYTES)];
  const words = (/** @type {number} */ address) => new Int32Array(native.memory.buffer, address, 3);

  /** @param {string} text */
  function writeString(text) {
    const capacity = 3 * text.length + 1;
    const address = native.malloc(capacity);
    if (address === 0) throw new Error("MemoryError");
    const bytes = new Uint8Array(native.memory.buffer, address, capacity);
    const length = encoder.encodeInto(text, bytes).written;
    bytes[length] = 0;
    return { address, length };
  }

  /** Gives the text of a string or the handle of an object, or throws an exception, whose tag is negative. */
  function readResult() {
    const [tag, value, address] = words(result);
    if (tag >= 0 && tag !== STRING_TAG) return value;
    const text = decoder.decode(new Uint8Array(native.memory.buffer, address, value));
    if (tag === STRING_TAG) return text;
    native.free(address);
    throw new Error(text.trim().split("\n").at(-1));
  }

  native.mp_js_do_import(writeString("host").address, result);
  const host = readResult();
  return (name) => {
    native.proxy_c_to_js_lookup_attr(host, writeString(name).address, result);
    const handle = readResult();
    return (text) => {
      // MicroPython frees the argument.
      const { address, length } = writeString(text);
      words(argument).set([STRING_TAG, length, address]);
      native.proxy_c_to_js_call(handle, 1, argument, result);
      return String(readResult());
    };
  };
}

/**
 * The interpreter makes nearly every call through an imported `invoke_…`, which catches C's longjmp.
 * The package's versions check their function table on each call, which takes most of the time.
 * @param {Record<string, any>} env
 * @returns {(native: any) => void} to be called with the exports
 */
function replaceInvokers(env) {
  /** @type {Function[]} */
  let functions;
  /** @type {any} */
  let exports;
  /** @type {() => number} */
  let getStack;
  // Spreading the arguments would be slower.
  /** @type {(index: number, ...args: number[]) => unknown} */
  const invoke = (index, a, b, c, d, e, f, g) => {
    const stack = getStack();
    try {
      return functions[index](a, b, c, d, e, f, g);
    } catch (error) {
      // oxlint-disable-next-line no-underscore-dangle -- Emscripten's name.
      exports._emscripten_stack_restore(stack);
      if (typeof error !== "number") throw error;
      return exports.setThrew(1, 0);
    }
  };
  for (const name of Object.keys(env)) if (name.startsWith("invoke_")) env[name] = invoke;
  return (native) => {
    // oxlint-disable-next-line no-underscore-dangle -- Emscripten's name.
    const table = native.__indirect_function_table;
    functions = Array.from({ length: table.length }, (_, index) => table.get(index));
    exports = native;
    getStack = native.emscripten_stack_get_current;
  };
}

// Tests which failed requests the harness holds against the page.

import assert from "node:assert/strict";
import { EventEmitter } from "node:events";
import { test } from "node:test";
import { watch } from "./lib.mjs";

function isTrouble(url, errorText) {
  const page = new EventEmitter();
  const troubles = watch(page, "http://localhost/");
  page.emit("requestfailed", { url: () => url, failure: () => ({ errorText }), resourceType: () => "script" });
  return troubles.length > 0;
}

test("a sandbox may be closed while it imports a module, but any other failed blob is a fault", () => {
  assert.equal(isTrouble("blob:null/8fdd0b22", "net::ERR_ABORTED"), false);
  assert.equal(isTrouble("blob:null/8fdd0b22", "net::ERR_FILE_NOT_FOUND"), true);
  assert.equal(isTrouble("blob:http://localhost/8fdd0b22", "net::ERR_ABORTED"), true);
});

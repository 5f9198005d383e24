// How "Take our part" edits a learner's source. Needs no browser.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { test } from "node:test";

const entry = join(import.meta.dirname, "../../static/write/parts.js");
const { build } = createRequire(entry)("esbuild");
const bundle = await build({ entryPoints: [entry], bundle: true, format: "esm", loader: { ".txt": "text" }, write: false });
const { takePart, takenParts } = await import(`data:text/javascript,${encodeURIComponent(bundle.outputFiles[0].text)}`);

const STAGES = [1, 2, 3, 4, 5, 6];
const readKit = (name) => readFileSync(new URL(`../../crates/guest/kits/${name}`, import.meta.url), "utf8").replaceAll("\r\n", "\n");
const count = (text, piece) => text.split(piece).length - 1;

const LANGUAGES = {
  python: {
    starter: readKit("server.py"),
    level: "    ",
    voteHeader: "m: RequestVote) -> None:\n",
    timerHeader: "    def on_timer(",
    decoys: `        text = """\n    def on_timer(self):\nclass Server:\n"""\n# a comment\n        pair = (1,\n2)\n        doomed()\n`,
    unfinished: ["        if doomed(m.term,\n", '        print("doomed\n'],
    helper: "    # Mine.\n    @staticmethod\n    def mine():\n        return 1\n\n",
    otherClass: "class Other:\n    def on_request_vote(self):\n        pass\n\n\n",
    termCheck: "def our_check_term(self, term):\n",
    votes: "self.our_votes = set()",
    definition: (name) => `def ${name}(`,
  },
  javascript: {
    starter: readKit("server.mjs"),
    level: "  ",
    voteHeader: "onRequestVote(candidate, m) {\n",
    timerHeader: "  /**\n   * A timer",
    decoys: "    const text = `\n  }\n  onTimer() {{`; // }\n    const inner = {\n  onTimer() {},\n  };\n    /* } */ doomed('}', /[}]/);\n",
    unfinished: ["    if (doomed) {\n", "    doomed(); }\n"],
    helper: "  // Mine.\n  static mine() {\n    return 1;\n  }\n\n",
    otherClass: "class Other {\n  onRequestVote() {}\n}\n\n",
    termCheck: "ourCheckTerm(term) {\n",
    votes: "this.ourVotes = new Set()",
    definition: (name) => `\n  ${name}(`,
  },
};

for (const [language, sample] of Object.entries(LANGUAGES)) {
  const { starter } = sample;
  const take = (source, ...stages) => stages.reduce((text, stage) => takePart(language, text, stage), source);
  const inVoteHandler = (code) => starter.replace(sample.voteHeader, () => sample.voteHeader + code);

  test(`${language}: markers list the parts taken, and outlast later parts`, () => {
    assert.deepEqual(takenParts(starter), []);
    assert.deepEqual(takenParts(take(starter, 4, 2)), [2, 4]);
    assert.deepEqual(takenParts(take(starter, ...STAGES)), STAGES);
  });

  test(`${language}: each part brings every helper that it calls, once`, () => {
    for (const source of [...STAGES.map((stage) => take(starter, stage)), take(starter, ...STAGES)]) {
      for (const [, name] of source.matchAll(/\.(our\w+)\(/g)) assert.equal(count(source, sample.definition(name)), 1, name);
    }
  });

  test(`${language}: taking a part again changes nothing, even after later parts`, () => {
    const all = take(starter, ...STAGES);
    for (const stage of STAGES) assert.equal(take(all, stage), all, `stage ${stage}`);
  });

  test(`${language}: the constructor gets each line once`, () => {
    const source = take(starter, 2, 3, 5);
    assert.equal(count(source.slice(0, source.search(/on_?message/i)), sample.votes), 1);
  });

  test(`${language}: the learner's helpers and other classes stay`, () => {
    const own = starter.replace(sample.timerHeader, sample.helper + sample.timerHeader).replace("class Server", `${sample.otherClass}$&`);
    const source = take(own, ...STAGES);
    assert.ok(source.includes(sample.helper));
    assert.ok(source.includes(sample.otherClass));
  });

  test(`${language}: an edited helper of ours stays if the part only calls it`, () => {
    const edited = `${sample.termCheck}${sample.level.repeat(2)}mine()\n`;
    assert.ok(take(take(starter, 1).replace(sample.termCheck, edited), 4).includes(edited));
  });

  test(`${language}: strings, comments and nested code do not end a method`, () => {
    assert.equal(take(inVoteHandler(sample.decoys), 1), take(starter, 1));
  });

  test(`${language}: a half-written handler is replaced, and nothing after it`, () => {
    for (const code of sample.unfinished) assert.equal(take(inVoteHandler(code), 1), take(starter, 1));
  });

  test(`${language}: our code follows the learner's indentation and line ends`, () => {
    for (const level of ["\t", "   "]) {
      const restyle = (text) => text.replace(new RegExp(`^(${sample.level})+`, "gm"), (all) => all.replaceAll(sample.level, level));
      const convert = (text) => restyle(text).replaceAll("\n", "\r\n");
      assert.equal(take(convert(starter), ...STAGES), convert(take(starter, ...STAGES)));
    }
  });

  test(`${language}: the class may have another name`, () => {
    const rename = (text) => text.replace("class Server", "class Node").replace("run(Server)", "run(Node)");
    assert.equal(take(rename(starter), 2), rename(take(starter, 2)));
  });

  test(`${language}: stage 6 only adds lines`, () => {
    const lines = take(starter, 6).split("\n");
    let position = 0;
    for (const line of starter.split("\n")) {
      position = lines.indexOf(line, position) + 1;
      assert.ok(position > 0, line);
    }
  });

  test(`${language}: a source without a class, or a stage without a part, is an error`, () => {
    for (const source of ["", "run(Server)", starter.replace("class Server", "")]) assert.throws(() => take(source, 1), /no class Server/);
    assert.throws(() => take(starter, 7), /no part/);
  });
}

// A learner writes a wrong handler, reads the verdict, mends it and passes the first stage, in both languages.

import assert from "node:assert/strict";
import { test } from "node:test";
import { harness, playUntil } from "../lib.mjs";
import { control, editor, enter, marks, openWrite, patch, verdict } from "../write.mjs";

const { open } = harness();

const HANDLERS = {
  python: {
    header: "m: RequestVote) -> None:\n",
    free: "self.voted_for in (None, candidate)",
    body: `        if m.term > self.current_term:
            self.current_term, self.voted_for = m.term, None
        last = (self.log[-1].term if self.log else 0, len(self.log))
        yes = m.term == self.current_term and FREE and (m.last_log_term, m.last_log_index) >= last
        if yes:
            self.voted_for = candidate
        self.io.reply(RequestVoteReply(self.current_term, yes))
`,
    always: "True",
  },
  javascript: {
    header: "onRequestVote(candidate, m) {\n",
    free: "[null, candidate].includes(this.votedFor)",
    body: `    if (m.term > this.currentTerm) [this.currentTerm, this.votedFor] = [m.term, null];
    const isNewer = (m.lastLogTerm - (this.log.at(-1)?.term ?? 0) || m.lastLogIndex - this.log.length) >= 0;
    const voteGranted = m.term === this.currentTerm && FREE && isNewer;
    if (voteGranted) this.votedFor = candidate;
    this.io.reply({ type: "RequestVoteReply", term: this.currentTerm, voteGranted });
`,
    always: "true",
  },
};

for (const [language, { header, body, free, always }] of Object.entries(HANDLERS)) {
  test(`${language}: a wrong vote is named, and the mended handler passes`, async (t) => {
    const page = await openWrite(open, t, { language, frameMs: 0, slowRenders: true });
    const starter = await editor(page).inputValue();
    const written = (condition) => patch(starter, header, header + body.replace("FREE", condition));
    await enter(page, written(always));
    assert.match(await verdict(page), /already voted|had voted|has voted/);
    assert.match(await page.locator(".write-fact").textContent(), /^Line \d+ set voted_?for to 'S\d'\.$/i);
    assert.match((await marks(page, "named"))[0][0], /voted_?for = candidate/i);
    await enter(page, written(free));
    assert.match(await verdict(page), /^Stage 1 passes/);
    await page.locator(".write-scene").waitFor({ timeout: 60_000 });
    await playUntil(page, () => document.querySelector(".caption").textContent.includes("S1 votes for S2"));
    await control(page, "next-stage").click();
    await page.getByText("Make your server win an election").waitFor();
  });
}

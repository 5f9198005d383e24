#!/usr/bin/env bash
# liferaft: which candidates get a server's vote.
#
# Package: npm, liferaft 1.0.0. The voter's log is an adapter that ends at index 5, term 2.
#
# A good engineer would guess that a candidate whose log is behind is refused (§5.4.1). It is refused only if both its last index and
# its last term are behind.
#
# Usage: tools/real-systems/liferaft.sh
# It works in a temporary folder and exits with 1 if this has changed.
set -euo pipefail
. "$(dirname "$0")/common.sh"
work_in_a_temporary_folder
npm install --prefix . --silent --ignore-scripts liferaft@1.0.0

cat > vote.cjs <<'JS'
const Raft = require("liferaft");
const [index, term] = process.argv.slice(2).map(Number);
class Log {
  getLastInfo = async () => ({ index: 5, term: 2, committedIndex: 5 });
}
const request = { type: "vote", state: Raft.CANDIDATE, term: 3, address: "candidate", last: { index, term } };
new Raft("voter", { Log }).emit("data", request, (reply) => {
  console.log(reply.data.granted ? "granted" : "refused");
  process.exit();
});
JS
expect "a shorter log of the same term" granted "$(node vote.cjs 4 2)"
expect "a log as long, of an older term" granted "$(node vote.cjs 5 1)"
expect "a shorter log of an older term" refused "$(node vote.cjs 4 1)"
finished

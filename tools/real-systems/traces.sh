#!/usr/bin/env bash
# Logs that two projects publish as examples of their formats, opened by us.
#
# Sources: github.com/etcd-io/raft of August 2026, the trace of its TLA+ specification; github.com/DistributedClocks/shiviz of November 2021,
# the log of a Chord ring.
#
# A good engineer would guess that a log for ShiViz has a clock on one line and its event on the next. Many have them the other way round, or
# both on one line, and only an expression that people type on ShiViz's page says so.
#
# Usage: tools/real-systems/traces.sh, after `cargo build --release --features cli --bin wavetank`; WAVETANK names another binary, and RAFT and
# SHIVIZ other places of the repositories.
# It works in a temporary folder and exits with 1 if something else is read.
set -euo pipefail
. "$(dirname "$0")/common.sh"
wavetank=$(realpath "${WAVETANK:-$(dirname "$0")/../../target/release/wavetank}")
work_in_a_temporary_folder

checkout raft "${RAFT:-https://github.com/etcd-io/raft}" cdfbeed3149e6dd1c7881853d8ed5993ffcd6be2 tla
checkout shiviz "${SHIVIZ:-https://github.com/DistributedClocks/shiviz}" ea00d3d48b2e4a2adc3c87c27d2f0119100ce36a log
mv raft/tla/example.ndjson shiviz/log/chord.log .

# The last state of each server, from the lines alone.
cat > last.py <<'PY'
import json, sys
last = {}
for line in map(json.loads, open(sys.argv[1])):
    last[line["event"]["nid"]] = line["event"]
for server, event in sorted(last.items(), key=lambda item: int(item[0])):
    print(server, event["state"]["term"], event["log"], event["state"]["commit"], event["role"] == "StateLeader")
PY
cat > ours.py <<'PY'
import json, sys
(account,) = json.load(sys.stdin)["accounts"]
names = [server["name"] for server in account["servers"]]
for at in sorted(account["standings"], key=lambda standing: int(names[standing["server"]])):
    print(names[at["server"]], at["term"], at["last"] or 0, at["commit"] or 0, at["role"] == "leader")
PY
expect "the last states in etcd's example" "$(python3 last.py example.ndjson)" "$("$wavetank" open --json example.ndjson | python3 ours.py)"
expect "events in the log of the Chord ring" "$(grep -cE '^[^ ]+ \{"' chord.log)" \
    "$("$wavetank" open --json chord.log | grep -o '"what":"event"' | wc -l)"
finished

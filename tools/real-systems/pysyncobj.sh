#!/usr/bin/env bash
# PySyncObj on three servers: what it leaves on disk, and how it votes.
#
# Packages: PyPI pysyncobj 0.3.17.
#
# A good engineer would guess:
#   1. A journal is a history, as write-ahead logs are. It is not: a replaced entry is overwritten, and term, vote and
#      commitIndex are in a second file, which is written anew for each change. Neither file names its server.
#   2. Its first entry was created by a leader. It was not: every journal begins with an entry of term 0.
#   3. Its servers log elections. They log nothing at all.
#   4. A leader that loses its majority steps down within a few election timeouts (1.4 s at most). It leads on for 30 s.
#
# It also pauses the leader, which follows its successor when it resumes, adds a fourth server, and removes a follower.
#
# Usage: tools/real-systems/pysyncobj.sh [FOLDER]
# It works in a temporary folder, on loopback, and exits with 1 if anything of this has changed. With FOLDER, the
# servers' files are kept there, with what `getStatus()` said when they were copied.
set -euo pipefail
. "$(dirname "$0")/common.sh"
keep=${1:-}
[ -z "$keep" ] || { mkdir -p "$keep"; keep=$(realpath "$keep"); }
work_in_a_temporary_folder

pypi pysyncobj==0.3.17
cat > node.py <<'PY'
"""A server with a counter. SIGUSR1 makes it print its status, and SIGUSR2 add one."""
import json, queue, signal, sys
from pysyncobj import SyncObj, SyncObjConf, replicated

class Counter(SyncObj):
    def __init__(self, own, others, journal):
        super().__init__(own, others, SyncObjConf(journalFile=journal, dynamicMembershipChange=True))
        self.value = 0

    @replicated
    def add(self):
        self.value += 1

counter = Counter(sys.argv[2], sys.argv[3:], sys.argv[1])
asked = queue.SimpleQueue()
signal.signal(signal.SIGUSR1, lambda *_: asked.put("status"))
signal.signal(signal.SIGUSR2, lambda *_: asked.put("add"))
while True:
    try:
        what = asked.get(timeout=0.05)
    except queue.Empty:
        continue
    if what == "add":
        counter.add()
    else:
        print(json.dumps({**counter.getStatus(), "value": counter.value}, default=str), flush=True)
PY
cat > journal.py <<'PY'
"""Prints the entries of a journal as index:term, then what the file beside it has."""
import pickle, struct, sys
data = open(sys.argv[1], "rb").read()
at, end = 40, struct.unpack("<I", data[36:40])[0]
entries = []
while at < end:
    size, index, term = struct.unpack("<IQQ", data[at:at + 20])
    entries.append(f"{index}:{term}")
    at += size + 8
print(*entries, sorted(pickle.load(open(sys.argv[1] + ".meta", "rb")).items()))
PY

read -r a b c d <<< "$(free_ports 4)"
declare -A address=([n1]=127.0.0.1:$a [n2]=127.0.0.1:$b [n3]=127.0.0.1:$c [n4]=127.0.0.1:$d)
start() { # SERVER
    local n others=()
    for n in $(without "$1" n1 n2 n3); do others+=("${address[$n]}"); done
    python/bin/python node.py "$1.journal" "${address[$1]}" "${others[@]}" >> "$1.out" 2>> "$1.log" &
    echo $! > "$1.pid"
    disown
}
has_printed() { [ "$(wc -l < "$1.out")" -gt "$2" ]; }
status() { # SERVER: prints what it says now
    local before; before=$(wc -l < "$1.out")
    kill -USR1 "$(cat "$1.pid")"
    until_true has_printed "$1" "$before"
    tail -1 "$1.out"
}
leader() { local n; for n; do grep -q '"state": 2' <<< "$(status "$n")" && echo "$n" || true; done; }
has_leader() { [ -n "$(leader "$@")" ]; }
field() { status "$1" | grep -o "\"$2\": [0-9]*" | cut -d' ' -f2; } # SERVER NAME
says() { [ "$(field "$1" "$2")" = "$3" ]; } # SERVER NAME VALUE
count_to() { # VALUE SERVER…: their leader adds one, and all of them reach this value
    local n
    until_true has_leader "${@:2}"
    kill -USR2 "$(cat "$(leader "${@:2}").pid")"
    for n in "${@:2}"; do until_true says "$n" value "$1"; done
}
admin() { timeout 20 syncobj_admin -conn "${address[$1]}" "$2" "${address[$3]}" | cut -d' ' -f1,2; } # SERVER -add|-remove SERVER
stage() { # NAME SERVER…: keeps the files of all servers, and the status of these
    [ -n "$keep" ] || return 0
    local to=$keep/$1 n
    mkdir -p "$to"
    sleep 2 # Each writes its commitIndex once a second.
    for n in "${@:2}"; do status "$n" > "$to/$n.status"; done
    cp n?.journal n?.journal.meta "$to"
}

start n1; start n2; start n3
sleep 2
until_true has_leader n1 n2 n3
old=$(leader n1 n2 n3); others=$(echo n1 n2 n3 | sed "s/$old//")
kill -USR2 "$(cat "$old.pid")"
has_written() { [ "$(python journal.py "$1.journal" | cut -d'[' -f1 | wc -w)" -ge "$2" ]; }
until_true has_written "$old" 3
expect "the first entry" "1:0" "$(python journal.py "$old.journal" | cut -d' ' -f1)"
kill_hard "$old"
until_true has_leader $others
set -- $others
new=$(leader $others)
kill -USR2 "$(cat "$new.pid")"
until_true has_written "$new" 5
start "$old"
until_true has_written "$old" 5
sleep 2
expect "different logs" 1 "$(for n in n1 n2 n3; do python journal.py $n.journal | cut -d'[' -f1; done | sort -u | wc -l)"
expect "what the servers logged" "" "$(cat n?.log)"
stage . n1 n2 n3

# Pause the leader.
old=$(leader n1 n2 n3); others=$(without "$old" n1 n2 n3)
pause "$old"
count_to 3 $others
stage paused $others
resume "$old"; until_true says "$old" value 3
expect "a paused leader is a follower after it resumes" yes "$(whether says "$old" state 0)"
stage resumed n1 n2 n3

# Add a server, and remove a follower.
until_true has_leader n1 n2 n3
expect "adding a server" "SUCCESS ADD" "$(admin "$(leader n1 n2 n3)" -add n4)"
start n4; until_true has_written n4 8
count_to 4 n1 n2 n3 n4
stage added n1 n2 n3 n4
old=$(leader n1 n2 n3 n4)
set -- $(without "$old" n1 n2 n3)
members=$(without "$1" n1 n2 n3 n4)
kill_hard "$1"
expect "removing a server" "SUCCESS REMOVE" "$(admin "$old" -remove "$1")"
count_to 5 $members
stage removed $members

# Two of the four servers are now a majority. One is not.
old=$(leader $members); others=$(without "$old" $members)
kill_hard "$old"
count_to 6 $others
stage two-left $others
new=$(leader $others)
kill_hard "$(without "$new" $others)"
sleep 27; expect "it leads after 27 s without a majority" yes "$(whether has_leader "$new")"
sleep 6; expect "it leads after 33 s" no "$(whether has_leader "$new")"
finished

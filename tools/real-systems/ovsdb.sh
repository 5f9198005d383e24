#!/usr/bin/env bash
# Open vSwitch's clustered database, OVSDB, on three servers: what its files hold, and what its own checker lets pass.
#
# Package: Debian 12, openvswitch-common and openvswitch-switch 3.1.0-2+deb12u1 (ovsdb-server, ovsdb-tool).
#
# A good engineer would guess:
#   1. `ovsdb-tool check-cluster` fails if a committed entry was replaced. It does not if that was the last committed
#      one: the comparison is one off (`index < commit_index`, in ovsdb/ovsdb-tool.c). It prints a remark and exits
#      with 0.
#   2. It fails if two servers have committed different entries at one index. It does not: it compares entries of equal
#      terms and what stands before them, so State Machine Safety is not among what it checks.
#   3. `Log: [2, 9]` in cluster/status means entries 2 to 9. It means 2 to 8.
#   4. A server that replaced an entry has lost a write. Only one that was never committed: the file keeps both.
#   5. A follower that is paused for 5 s (SIGSTOP) starts an election when it resumes. It does not.
#   6. A leader that loses its majority becomes a follower. It becomes a candidate, and keeps raising its term alone.
#
# It also pauses the leader, which follows its successor when it resumes, adds a fourth server, and has the leader leave,
# which transfers leadership first.
#
# Usage: tools/real-systems/ovsdb.sh [FOLDER]
# It works in a temporary folder, on Unix sockets, and exits with 1 if anything of this has changed. With FOLDER, the
# files that the servers wrote are kept there, with what `cluster/status` said when they were copied.
set -euo pipefail
. "$(dirname "$0")/common.sh"
keep=${1:-}
[ -z "$keep" ] || { mkdir -p "$keep"; keep=$(realpath "$keep"); }
work_in_a_temporary_folder

debian openvswitch-common=3.1.0-2+deb12u1 openvswitch-switch=3.1.0-2+deb12u1 libxdp1
expect "version" "ovsdb-server (Open vSwitch) 3.1.0" "$(ovsdb-server --version | head -1)"
export OVS_RUNDIR=$PWD OVS_LOGDIR=$PWD

cat > schema.json <<'JSON'
{"name":"notes","version":"1.0.0","tables":{"note":{"columns":{"text":{"type":"string"}},"isRoot":true}}}
JSON

start() { # SERVER
    run "$1" ovsdb-server --unixctl="$PWD/$1.ctl" --remote="punix:$1.sock" --no-chdir -vconsole:off -vfile:off "$1.db"
}
status() { ovs-appctl --timeout=3 -t "$PWD/$1.ctl" cluster/status notes; }
role() { status "$1" 2>/dev/null | sed -n 's/^Role: //p'; }
term() { status "$1" | sed -n 's/^Term: //p'; }
has_members() { [ "$(status "$1" | grep -c ' at unix:')" = "$2" ]; } # SERVER COUNT
leader() { # SERVER…: prints the leader among them
    for server; do [ "$(role "$server")" != leader ] || echo "$server"; done
}
has_leader() { [ -n "$(leader "$@")" ]; }
write() { # SERVER TEXT
    timeout 10 ovsdb-client transact "unix:$1.sock" \
        "[\"notes\",{\"op\":\"insert\",\"table\":\"note\",\"row\":{\"text\":\"$2\"}}]" 2>&1
}
joined() { status "$1" 2>/dev/null | grep -q '^Status: cluster member'; }
applied() { # All of them have the same end of their logs, and have committed it.
    local ends
    ends=$(for server; do status "$server" | grep -E '^(Log|Entries not yet committed|Term):'; done | sort | uniq -c)
    [ "$(wc -l <<< "$ends")" = 3 ] && grep -q 'committed: 0' <<< "$ends"
}
stage() { # NAME SERVER…: keeps files and status of this moment
    [ -n "$keep" ] || return 0
    local to=$keep/$1 server
    shift
    mkdir -p "$to"
    for server; do
        cp "$server.db" "$to/"
        ! [ -S "$server.ctl" ] || status "$server" > "$to/$server.status" 2> /dev/null || rm -f "$to/$server.status"
    done
}

# Elect, write.
ovsdb-tool create-cluster a.db schema.json unix:a.raft
start a; until_true has_leader a
ovsdb-tool join-cluster b.db notes unix:b.raft unix:a.raft
ovsdb-tool join-cluster c.db notes unix:c.raft unix:a.raft
start b; until_true joined b
start c; until_true joined c
write a one > /dev/null; write b two > /dev/null
until_true applied a b c
stage healthy a b c
said=$(status a | sed -n 's/^Log: //p')
entries=$(grep -ao '"index":[0-9]*' a.db | sort -t: -k2n | tail -1 | cut -d: -f2)
expect "one past the end" "[2, $((entries + 1))]" "$said"
expect "the first leader's term" 1 "$(grep -a -m 1 '"leader":' a.db | grep -o '"term":[0-9]*' | cut -d: -f2)"
expect "its first entry has no data" "index:2 term:1" "$(grep -a -m 1 '"index":' a.db | tr -d '{}"' | tr , '\n' | sort | xargs)"
expect "its vote is on disk" yes "$(whether grep -a '"vote":' a.db)"
expect "the log stands on a snapshot" '"prev_index":1' "$(grep -ao '"prev_index":[0-9]*' a.db)"
expect "a healthy cluster" "0:" "$(code_and_words ovsdb-tool check-cluster a.db b.db c.db)"

# Kill the leader, write, let it come back.
old=$(leader a b c); others=$(tr -d "$old " <<< "a b c" | fold -w1)
kill_hard "$old"; rm -f "$old.ctl"
until_true has_leader $others
write "$(leader $others)" three > /dev/null
stage killed a b c
start "$old"; until_true applied a b c
stage rejoined a b c

# A write that only its leader has: both followers are gone. It is never committed, and replaced later.
old=$(leader a b c); others=$(tr -d "$old " <<< "a b c" | fold -w1)
for server in $others; do kill_hard "$server"; done
write "$old" lost > /dev/null &
lost=$!
until_true grep -aq '"lost"' "$old.db"
kill_hard "$old"; wait "$lost" || true
for server in $others; do start "$server"; done
until_true has_leader $others
write "$(leader $others)" four > /dev/null
start "$old"; until_true applied a b c
stage replaced a b c
said=$(code_and_words ovsdb-tool check-cluster a.db b.db c.db)
echo "check-cluster after an uncommitted entry was replaced: $said"
expect "a replaced uncommitted entry" "0:$old.db: record N truncates log from N to N entries" \
    "$(sed 's/ [0-9][0-9]*/ N/g' <<< "$said")"
for server in a b c; do kill_hard "$server"; done

# Faults, put into copies of these files with right lengths and hashes.
cat > seed.py <<'PY'
"""Changes records of an OVSDB file and writes it again, with the right lengths and hashes."""
import hashlib, json, sys

def records(path):
    data = open(path, "rb").read()
    while data:
        head, data = data.split(b"\n", 1)
        length = int(head.split()[2])
        yield json.loads(data[:length])
        data = data[length:]

def write(path, found):
    with open(path, "wb") as out:
        for record in found:
            body = (json.dumps(record, separators=(",", ":")) + "\n").encode()
            out.write(b"OVSDB CLUSTER %d %s\n" % (len(body), hashlib.sha1(body).hexdigest().encode()) + body)

what, source, target = sys.argv[1:4]
found = list(records(source))
entries = [n for n, record in enumerate(found) if "index" in record]
commits = [n for n, record in enumerate(found) if "commit_index" in record]
last = found[commits[-1]]["commit_index"]
if what == "replace":     # The last committed entry is replaced by another one of a later term.
    term = max(record.get("term", 0) for record in found) + 1
    found += [{"term": term}, {"term": term, "index": last}, {"commit_index": last}]
elif what == "vote":      # The last vote is followed by one for somebody else in the same term.
    at = [n for n, record in enumerate(found) if "vote" in record][-1]
    other = next(sid for record in found for sid in record.get("servers", record.get("prev_servers", {}))
                 if sid != found[at]["vote"])
    found.insert(at + 1, {"term": found[at]["term"], "vote": other})
elif what == "entry":     # A committed entry has other contents.
    at = [n for n in entries if "data" in found[n]][0]
    found[at]["data"][1]["_comment"] = "changed"
write(target, found)
PY
seeded() { # FAULT: prints how check-cluster ends on it
    local folder=seeded-$1
    mkdir -p "$folder"; cp a.db b.db c.db "$folder/"
    python3 seed.py "$1" b.db "$folder/b.db"
    (cd "$folder" && code_and_words ovsdb-tool check-cluster a.db b.db c.db | tee check-cluster.txt)
    [ -z "$keep" ] || { mkdir -p "$keep/$folder"; cp "$folder"/* "$keep/$folder/"; }
}
for fault in vote entry replace; do
    seeded "$fault" > said.txt
    echo "check-cluster with a seeded fault ($fault): $(head -c 300 said.txt)"
    case $fault in
        vote) expect "$fault" "1:" "$(head -c 2 said.txt)" ;;
        entry) expect "$fault" "1:" "$(head -c 2 said.txt)" ;;
        replace) expect "the last committed entry replaced, and committed again as another" "0:" "$(head -c 2 said.txt)" ;;
    esac
done

# The servers start again from their own, unchanged files. Pause a follower, then the leader.
for server in a b c; do start "$server"; done
until_true has_leader a b c; until_true applied a b c
old=$(leader a b c); others=$(without "$old" a b c); before=$(term "$old")
set -- $others
sleep 3 # Lets all of them reconnect.
pause "$1"; sleep 5; resume "$1"; sleep 2
expect "terms that a follower paused for 5 s adds" 0 "$(($(term "$1") - before))"
pause "$old"
until_true has_leader $others
write "$(leader $others)" five > /dev/null
until_true applied $others
stage paused a b c
resume "$old"; until_true applied a b c
expect "a paused leader after it resumes" follower "$(role "$old")"
stage resumed a b c

# Add a server, and have the leader leave.
ovsdb-tool join-cluster d.db notes unix:d.raft unix:a.raft unix:b.raft unix:c.raft
start d; until_true joined d; until_true has_members d 4
write d six > /dev/null
until_true applied a b c d
stage added a b c d
old=$(leader a b c d); members=$(without "$old" a b c d)
ovs-appctl --timeout=3 -t "$PWD/$old.ctl" cluster/leave notes
for server in $members; do until_true has_members "$server" 3; done
until_true grep -aq '"note":"left"' "$old.db"
expect "the last notes of a leader that left" "transfer leadership,left" \
    "$(grep -ao '"note":"[^"]*' "$old.db" | cut -d'"' -f4 | tail -2 | paste -sd,)"
kill_hard "$old"
write "$(leader $members)" seven > /dev/null
until_true applied $members
stage removed a b c d

# Two of the four servers are now a majority. One is not.
old=$(leader $members); others=$(without "$old" $members)
kill_hard "$old"
until_true has_leader $others
new=$(leader $others)
write "$new" eight > /dev/null
until_true applied $others
stage two-left a b c d
before=$(term "$new")
kill_hard "$(without "$new" $others)"; sleep 8
expect "a leader after 8 s without a majority" candidate "$(role "$new")"
expect "its term has risen more than once" yes "$(whether [ "$(term "$new")" -ge $((before + 2)) ])"
finished

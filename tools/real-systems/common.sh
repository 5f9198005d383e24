# What the scripts here share. Each runs a real, public package in a temporary folder and clears everything away.

# From now on everything happens in a folder that is removed at the end, with all processes that were started.
work_in_a_temporary_folder() {
    folder=$(mktemp -d)
    trap clear_away EXIT
    cd "$folder"
}

clear_away() {
    local pid
    for pid in $(cat "$folder"/*.pid "$folder"/*/*.pid 2> /dev/null); do kill -KILL "$pid" 2> /dev/null || true; done
    cd /
    rm -rf "$folder"
}

# debian PACKAGE[=VERSION]…: unpacks packages of Debian into the folder, without installing them.
debian() {
    mkdir -p packages root
    (cd packages && apt-get download -qq "$@" 2> /dev/null) || { echo "apt-get can't download $*; run apt-get update" >&2; exit 2; }
    local package
    for package in packages/*.deb; do dpkg -x "$package" root; done
    export PATH=$PWD/root/usr/bin:$PWD/root/usr/sbin:$PATH
    export LD_LIBRARY_PATH=$PWD/root/usr/lib/$(uname -m)-linux-gnu
}

# pypi PACKAGE==VERSION…: installs packages of PyPI into the folder.
pypi() {
    python3 -m venv python
    python/bin/pip --quiet --disable-pip-version-check install "$@"
    export PATH=$PWD/python/bin:$PATH
}

# conda PACKAGE=VERSION…: installs programs of conda-forge into the folder, and sets programs to where they are. PROGRAMS names a
# folder that has them already.
conda() {
    programs=${PROGRAMS:-$PWD/conda/bin}
    [ -n "${PROGRAMS:-}" ] || micromamba create --quiet --yes --prefix "$PWD/conda" --override-channels --channel conda-forge "$@"
    export PATH=$programs:$PATH
}

# checkout FOLDER REPOSITORY COMMIT PATH…: these paths of a public repository, as they were then.
checkout() {
    git init --quiet "$1"
    git -C "$1" fetch --quiet --depth 1 "$2" "$3"
    git -C "$1" checkout --quiet FETCH_HEAD -- "${@:4}"
}

# newer_tlc: sets tla2tools to a class path with a TLC that reads and writes JSON, which no package of PyPI has. TLA2TOOLS names one
# that is there already; else it is built from its source of April 2026.
newer_tlc() {
    tla2tools=${TLA2TOOLS:-}
    [ -z "$tla2tools" ] || return 0
    local tools=$PWD/tlaplus/tlatools/org.lamport.tlatools
    checkout tlaplus https://github.com/tlaplus/tlaplus cc6b616cf7e7384a8335e74f36c446a0cede5bad tlatools/org.lamport.tlatools/{src,lib}
    tla2tools=$tools/out:$tools/src:$(find "$tools/lib" -name '*.jar' | tr '\n' ':')
    find "$tools/src" -name '*.java' > sources
    javac -nowarn -proc:none -encoding UTF-8 -d "$tools/out" -cp "$tla2tools" @sources 2> javac.txt || { cat javac.txt >&2; exit 1; }
}

# run NAME COMMAND…: starts a process in the background, and remembers it by name.
run() {
    local name=$1
    shift
    "$@" >> "$name.out" 2>&1 &
    echo $! > "$name.pid"
    disown
}

# kill_hard NAME: kills it as a loss of power would.
kill_hard() {
    local pid
    pid=$(cat "$1.pid")
    kill -KILL "$pid" 2> /dev/null || true
    while kill -0 "$pid" 2> /dev/null; do sleep 0.05; done
    rm -f "$1.pid"
}

# stop NAME SIGNAL: asks it to end, and waits until it has.
stop() {
    kill "-$2" "$(cat "$1.pid")"
    until_true has_ended "$1"
    rm -f "$1.pid"
}
has_ended() { ! kill -0 "$(cat "$1.pid")"; }

# pause NAME, resume NAME: stops a process, and lets it continue. Messages sent to it meanwhile wait in its sockets.
pause() { kill -STOP "$(cat "$1.pid")"; }
resume() { kill -CONT "$(cat "$1.pid")"; }

# without NAME NAME…: prints the names that differ from the first.
without() {
    local name
    for name in "${@:2}"; do [ "$name" = "$1" ] || echo "$name"; done
}

# whether COMMAND…: prints yes if it succeeds, and no otherwise.
whether() {
    if "$@" > /dev/null 2>&1; then echo yes; else echo no; fi
}

# until_true COMMAND…: waits until it succeeds, for a minute at most.
until_true() {
    local end=$((SECONDS + 60))
    until "$@" > /dev/null 2>&1; do
        [ "$SECONDS" -lt "$end" ] || { echo "waited a minute in vain for: $*" >&2; exit 1; }
        sleep 0.2
    done
}

# code_and_words COMMAND…: its exit code, a colon, and what it printed.
code_and_words() {
    local words code=0
    words=$("$@" 2>&1) || code=$?
    echo "$code:$words"
}

# expect WHAT WANTED SEEN: says what was seen, and fails at the end if it is something else.
expect() {
    if [ "$2" = "$3" ]; then
        echo "as before: $1: $3"
    else
        echo "CHANGED: $1: expected ‘$2’, saw ‘$3’" >&2
        changed=1
    fi
}

finished() {
    exit "${changed:-0}"
}

# free_ports N: so many TCP ports of the loopback interface that nobody uses now.
free_ports() {
    python3 - "$1" <<'PY'
import socket, sys
sockets = [socket.socket() for _ in range(int(sys.argv[1]))]
for one in sockets: one.bind(("127.0.0.1", 0))
print(*(one.getsockname()[1] for one in sockets))
PY
}

# failovers FOLDER: takes a cluster through two failovers and two changes of members, in the current folder. What the servers printed is
# kept in FOLDER, unless that is empty, with status.tsv. The script defines these functions:
#   found                  starts n1, n2 and n3 as a new cluster
#   serve SERVER           starts a server again
#   leads SERVER           prints term, name, ID and Raft address, with tabs, if the system says that this server leads
#   voters LEADER          prints how many servers vote
#   follows SERVER LEADER  succeeds if the server knows this leader
#   put LEADER KEY         writes
#   retire LEADER          ends its leadership in an orderly way
#   add LEADER             adds and starts n4
#   remove LEADER SERVER   removes and stops a follower
failovers() {
    local to=$1 up=(n1 n2 n3) chief old n
    printf 'phase\tterm\tleader\tleader_id\tleader_address\n' > status.tsv
    found
    phase elected 3
    for n in a b c; do until_true put "$chief" "$n"; done
    phase written 3

    old=$chief
    kill_hard "$old"
    mapfile -t up < <(without "$old" n1 n2 n3)
    phase leader-killed 3
    until_true put "$chief" d
    serve "$old"; up=(n1 n2 n3)
    phase restarted 3

    old=$chief
    retire "$old"
    mapfile -t up < <(without "$old" n1 n2 n3)
    phase leader-retired 3
    until_true put "$chief" e
    [ -e "$old.pid" ] || serve "$old"
    up=(n1 n2 n3)
    phase rejoined 3

    add "$chief"; up=(n1 n2 n3 n4)
    phase added 4
    until_true put "$chief" f
    old=$(without "$chief" n1 n2 n3 | sed -n 1p)
    remove "$chief" "$old"
    mapfile -t up < <(without "$old" n1 n2 n3 n4)
    phase "removed-$old" 3

    if [ -n "$to" ]; then
        mkdir -p "$to"
        cp status.tsv "$to"
        for n in n1 n2 n3 n4; do
            sed "s#$folder#/srv#g; s#\b$(uname -n)\b#host#g" "$n.out" | gzip -9n > "$to/$n.log.gz"
        done
    fi
    for n in "${up[@]}"; do kill_hard "$n"; done
}

# phase NAME VOTERS: waits until the servers that are up follow one of them, sets chief to it, and adds a row to status.tsv.
phase() {
    local row
    until_true steady "$2"
    printf '%s\t%s\n' "$1" "$row" | tee -a status.tsv
}
steady() {
    local n
    row=$(for n in "${up[@]}"; do leads "$n" || true; done)
    chief=$(cut -f2 <<< "$row")
    [ "$(wc -w <<< "$chief")" = 1 ] && [ "$(voters "$chief")" = "$1" ] || return 1
    for n in "${up[@]}"; do follows "$n" "$chief" || return 1; done
    sleep 2
    [ "$(leads "$chief")" = "$row" ]
}

# lines PATTERN: how many lines that the servers printed match it.
lines() { cat n?.out | grep -cE -- "$1" || true; }

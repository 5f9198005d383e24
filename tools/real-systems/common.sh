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

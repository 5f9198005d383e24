#!/usr/bin/env bash
# hashicorp/raft on three servers: what its log says of elections.
#
# Packages: Debian 12's golang-github-hashicorp-raft-dev 1.1.2-1, built with golang-1.19.
#
# A good engineer would guess:
#   1. A server that votes says so. It does not: only the candidate tells who voted for it, at level DEBUG, and a voter says
#      something only when it refuses.
#   2. The line of a new leader has its term. It has not: "election won" has the votes, and "entering leader state" has the
#      server. The term is that of the last "entering candidate state".
#
# Usage: tools/real-systems/hashicorp.sh [FOLDER]
# It works in a temporary folder, on loopback, and exits with 1 if anything of this has changed. With FOLDER, the
# servers' logs are kept there, with what `raft.Stats()` said when they were copied.
set -euo pipefail
. "$(dirname "$0")/common.sh"
keep=${1:-}
[ -z "$keep" ] || { mkdir -p "$keep"; keep=$(realpath "$keep"); }
work_in_a_temporary_folder

debian golang-1.19-go=1.19.8-2 golang-1.19-src=1.19.8-2 golang-github-hashicorp-raft-dev=1.1.2-1 \
    golang-github-armon-go-metrics-dev golang-github-hashicorp-go-{hclog,msgpack,immutable-radix}-dev \
    golang-github-hashicorp-golang-lru-dev golang-github-fatih-color-dev golang-github-mattn-go-{isatty,colorable}-dev \
    golang-golang-x-sys-dev
cat > node.go <<'GO'
// One of three servers, with its log in memory. SIGUSR1 makes it print what raft.Stats() says, and SIGUSR2 write an entry.
package main

import (
	"encoding/json"
	"fmt"
	"io"
	"net"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
)

type nothing struct{}

func (nothing) Apply(*raft.Log) interface{}          { return nil }
func (nothing) Snapshot() (raft.FSMSnapshot, error)  { return nothing{}, nil }
func (nothing) Restore(from io.ReadCloser) error     { return from.Close() }
func (nothing) Persist(sink raft.SnapshotSink) error { return sink.Close() }
func (nothing) Release()                             {}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func main() {
	own := os.Args[1]
	config := raft.DefaultConfig()
	config.LocalID = raft.ServerID(own)
	config.Logger = hclog.New(&hclog.LoggerOptions{Name: "raft", Level: hclog.Debug, JSONFormat: os.Args[3] == "json"})
	address, err := net.ResolveTCPAddr("tcp", own)
	must(err)
	transport, err := raft.NewTCPTransport(own, address, 3, time.Second, io.Discard)
	must(err)
	store := raft.NewInmemStore()
	var servers []raft.Server
	for _, one := range strings.Split(os.Args[2], ",") {
		servers = append(servers, raft.Server{ID: raft.ServerID(one), Address: raft.ServerAddress(one)})
	}
	node, err := raft.NewRaft(config, nothing{}, store, store, raft.NewDiscardSnapshotStore(), transport)
	must(err)
	must(node.BootstrapCluster(raft.Configuration{Servers: servers}).Error())
	signals := make(chan os.Signal, 9)
	signal.Notify(signals, syscall.SIGUSR1, syscall.SIGUSR2)
	for asked := range signals {
		if asked == syscall.SIGUSR2 {
			node.Apply([]byte("x"), time.Second)
			continue
		}
		stats := node.Stats()
		stats["leader"] = string(node.Leader())
		stats["id"] = own
		line, _ := json.Marshal(stats)
		fmt.Println(string(line))
	}
}
GO
GOROOT=$PWD/root/usr/lib/go-1.19 GOPATH=$PWD/root/usr/share/gocode GO111MODULE=off GOCACHE=$PWD/cache \
    root/usr/lib/go-1.19/bin/go build -o node node.go

read -r a b c <<< "$(free_ports 3)"
declare -A address=([n1]=127.0.0.1:$a [n2]=127.0.0.1:$b [n3]=127.0.0.1:$c)
start() { # SERVER FORMAT
    ./node "${address[$1]}" "${address[n1]},${address[n2]},${address[n3]}" "$2" >> "$1.stats" 2>> "$1.log" &
    echo $! > "$1.pid"
    disown
}
stats() { # SERVER: prints what it says now
    local before; before=$(wc -l < "$1.stats")
    kill -USR1 "$(cat "$1.pid")"
    until [ "$(wc -l < "$1.stats")" -gt "$before" ]; do sleep 0.05; done
    tail -1 "$1.stats"
}
leader() { local n; for n; do grep -q '"state":"Leader"' <<< "$(stats "$n")" && echo "$n" || true; done; }
has_leader() { [ -n "$(leader "$@")" ]; }
followed() { # SERVER…: all know a leader
    local n; for n; do ! grep -q '"leader":""' <<< "$(stats "$n")" || return 1; done
}

start n1 text; start n2 text; start n3 json
sleep 0.5
until_true has_leader n1 n2 n3
old=$(leader n1 n2 n3); others=$(echo n1 n2 n3 | sed "s/$old//")
kill -USR2 "$(cat "$old.pid")"
kill_hard "$old"
until_true has_leader $others; until_true followed $others
new=$(leader $others)
other=$(echo "$others" | sed "s/$new//" | xargs)
term=$(stats "$new" | grep -o '"term":"[0-9]*"' | grep -o '[0-9]*')
expect "lines of a voter about its vote" 0 "$(grep 'vote granted' "$other.log" | grep -cE "term\"?[=:]$term" || true)"
expect "a term in the line of the election that was won" "" "$(grep -h 'election won' "$new.log" | grep -o 'term=[0-9]*' || true)"
if [ -n "$keep" ]; then
    for n in n1 n2 n3; do cp "$n.log" "$keep/$n.log"; done
    for n in $others; do stats "$n" > "$keep/$n.status"; done
fi
finished

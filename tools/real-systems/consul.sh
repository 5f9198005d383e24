#!/usr/bin/env bash
# Consul on three servers, without clients: what its default log says of elections.
#
# Packages: conda-forge's consul 1.7.3.
#
# A good engineer would guess:
#   1. The line of a new leader has its term. In this version it has not: the term is that of the last "entering candidate state".
#
# Autopilot is told to keep dead servers, so that the members change only when this script changes them.
#
# Usage: tools/real-systems/consul.sh [FOLDER]
# It works in a temporary folder, on loopback, and exits with 1 if anything of this has changed. With FOLDER, the
# servers' logs are kept there, with what `consul info` and `consul operator raft list-peers` said after each phase.
# shellcheck disable=SC2329 # common.sh calls these functions.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "$0")/common.sh"
keep=${1:-}
[ -z "$keep" ] || { mkdir -p "$keep"; keep=$(realpath "$keep"); }
work_in_a_temporary_folder

version=1.7.3
conda "consul=$version"
bare=(env -i "HOME=$folder" CHECKPOINT_DISABLE=1)
declare -A http rpc serf
for n in n1 n2 n3 n4; do read -r "http[$n]" "rpc[$n]" "serf[$n]" < <(free_ports 3); done

ctl() { timeout 20 "${bare[@]}" "CONSUL_HTTP_ADDR=127.0.0.1:${http[$1]}" "$programs/consul" "${@:2}"; }
info() { ctl "$1" info | awk -v name="$2" '$1 == name { print $3 }'; }

serve() {
    cat > "$1.hcl" <<HCL
node_name            = "$1"
data_dir             = "$1"
server               = true
bootstrap_expect     = 3
bind_addr            = "127.0.0.1"
client_addr          = "127.0.0.1"
disable_update_check = true
retry_join           = ["127.0.0.1:${serf[n1]}", "127.0.0.1:${serf[n2]}", "127.0.0.1:${serf[n3]}"]
retry_interval       = "1s"
ports {
  http     = ${http[$1]}
  server   = ${rpc[$1]}
  serf_lan = ${serf[$1]}
  serf_wan = -1
  dns      = -1
}
autopilot {
  cleanup_dead_servers = false
}
HCL
    run "$1" "${bare[@]}" "$programs/consul" agent -config-file="$1.hcl"
}
found() { serve n1; serve n2; serve n3; }
leads() {
    [ "$(info "$1" state)" = Leader ] || return 1
    ctl "$1" operator raft list-peers | awk -v OFS='\t' -v term="$(info "$1" term)" '$4 == "leader" { print term, $1, $2, $3 }'
}
voters() { ctl "$1" operator raft list-peers | awk '$5 == "true"' | wc -l; }
follows() { [ "$(info "$1" leader_addr)" = "127.0.0.1:${rpc[$2]}" ]; }
put() { ctl "$1" kv put "$2" 1; }
retire() { stop "$1" TERM; } # It stays a member.
add() { serve n4; }
remove() {
    ctl "$2" leave > /dev/null
    until_true has_ended "$2"
    rm "$2.pid"
}

failovers "${keep:+$keep/consul-$version/default}"
expect "elections won" 3 "$(lines 'agent.server.raft: election won')"
expect "of these, with a term" 0 "$(lines 'election won.*term=')"
finished

#!/usr/bin/env bash
# Nomad on three servers, without clients: what its default log says of elections.
#
# Packages: conda-forge's nomad 1.11.3.
#
# A good engineer would guess:
#   1. The log says who voted. At the default level it does not: "election won" has only the term and the number of votes.
#
# Autopilot is told to keep dead servers, so that the members change only when this script changes them.
#
# Usage: tools/real-systems/nomad.sh [FOLDER]
# It works in a temporary folder, on loopback, and exits with 1 if anything of this has changed. With FOLDER, the
# servers' logs are kept there, with what `nomad agent-info` and `nomad operator raft list-peers` said after each phase.
# shellcheck disable=SC2329 # common.sh calls these functions.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "$0")/common.sh"
keep=${1:-}
[ -z "$keep" ] || { mkdir -p "$keep"; keep=$(realpath "$keep"); }
work_in_a_temporary_folder

version=1.11.3
conda "nomad=$version"
bare=(env -i "HOME=$folder" CHECKPOINT_DISABLE=1)
declare -A http rpc serf
for n in n1 n2 n3 n4; do read -r "http[$n]" "rpc[$n]" "serf[$n]" < <(free_ports 3); done

ctl() { timeout 10 "${bare[@]}" "NOMAD_ADDR=http://127.0.0.1:${http[$1]}" "$programs/nomad" "${@:2}"; }
info() { ctl "$1" agent-info | awk -v name="$2" '$1 == name { print $3 }'; }

serve() {
    cat > "$1.hcl" <<HCL
name                 = "$1"
data_dir             = "$PWD/$1"
bind_addr            = "127.0.0.1"
disable_update_check = true
leave_on_terminate   = true
ports {
  http = ${http[$1]}
  rpc  = ${rpc[$1]}
  serf = ${serf[$1]}
}
advertise {
  http = "127.0.0.1"
  rpc  = "127.0.0.1"
  serf = "127.0.0.1"
}
server {
  enabled          = true
  bootstrap_expect = 3
  server_join {
    retry_join     = ["127.0.0.1:${serf[n1]}", "127.0.0.1:${serf[n2]}", "127.0.0.1:${serf[n3]}"]
    retry_interval = "1s"
  }
}
autopilot {
  cleanup_dead_servers = false
}
consul {
  address          = "unix://$PWD/no-consul"
  auto_advertise   = false
  server_auto_join = false
  client_auto_join = false
}
HCL
    run "$1" "${bare[@]}" "$programs/nomad" agent -config="$1.hcl"
}
found() { serve n1; serve n2; serve n3; }
leads() {
    [ "$(info "$1" state)" = Leader ] || return 1
    ctl "$1" operator raft list-peers |
        awk -v OFS='\t' -v term="$(info "$1" term)" '$4 == "leader" { sub(/\.global$/, "", $1); print term, $1, $2, $3 }'
}
voters() { ctl "$1" operator raft list-peers | awk '$5 == "true"' | wc -l; }
follows() { [ "$(info "$1" leader_addr)" = "127.0.0.1:${rpc[$2]}" ]; }
put() { ctl "$1" namespace apply "$2"; }
retire() { stop "$1" INT; } # It stays a member. After SIGTERM it leaves.
add() { serve n4; }
remove() { stop "$2" TERM; }

failovers "${keep:+$keep/nomad-$version/default}"
expect "elections won" 3 "$(lines 'nomad.raft: election won: term=')"
expect "lines that name a voter" 0 "$(lines 'vote granted')"
finished

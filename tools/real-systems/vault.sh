#!/usr/bin/env bash
# Vault with integrated storage on three servers: what its log says of elections, as text, as JSON, and at level DEBUG.
#
# Packages: conda-forge's vault 2.0.1. It also needs jq.
#
# A good engineer would guess:
#   1. The first leader that Vault names is of term 2. It is of term 3: `vault operator init` starts Raft, wins term 2 and seals
#      the server again, and no status command answers meanwhile. So status.tsv has no row for term 2.
#
# The term in status.tsv is the leader's "last_term" in `vault operator raft autopilot state`.
#
# Usage: tools/real-systems/vault.sh [FOLDER]
# It works in a temporary folder, on loopback, and exits with 1 if anything of this has changed. With FOLDER, the
# servers' logs are kept there, with what the status commands said after each phase.
# shellcheck disable=SC2329 # common.sh calls these functions.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "$0")/common.sh"
keep=${1:-}
[ -z "$keep" ] || { mkdir -p "$keep"; keep=$(realpath "$keep"); }
work_in_a_temporary_folder

version=2.0.1
conda "vault=$version"
declare -A api cluster
# Vault prints the names of its environment variables, so it gets few. The last keeps a database driver from looking for a cloud.
bare=(env -i "HOME=$folder" CHECKPOINT_DISABLE=1 SNOWFLAKE_DISABLE_PLATFORM_DETECTION=true)

ctl() { "${bare[@]}" "VAULT_ADDR=http://${api[$1]}" "VAULT_TOKEN=$token" VAULT_CLIENT_TIMEOUT=20 VAULT_MAX_RETRIES=0 "$programs/vault" "${@:2}"; }
answers() { ctl "$1" read sys/seal-status; }
sealed_server() { # SERVER
    mkdir -p "$1"
    cat > "$1.hcl" <<HCL
api_addr      = "http://${api[$1]}"
cluster_addr  = "https://${cluster[$1]}"
disable_mlock = true
storage "raft" {
  path    = "$1"
  node_id = "$1"
}
listener "tcp" {
  address         = "${api[$1]}"
  cluster_address = "${cluster[$1]}"
  tls_disable     = true
}
HCL
    run "$1" "${bare[@]}" "$programs/vault" server -config="$1.hcl" "${options[@]}"
    until_true answers "$1"
}
unseal() { ctl "$1" operator unseal "$key" > /dev/null; }
join() { # LEADER SERVER
    sealed_server "$2"
    until_true ctl "$2" operator raft join "http://${api[$1]}"
    unseal "$2"
}

found() {
    local secrets
    sealed_server n1
    secrets=$(ctl n1 operator init -key-shares=1 -key-threshold=1 -format=json)
    key=$(jq -r '.unseal_keys_b64[0]' <<< "$secrets") token=$(jq -r .root_token <<< "$secrets")
    unseal n1
    until_true ctl n1 secrets enable kv
    join n1 n2; join n1 n3
}
serve() { sealed_server "$1"; unseal "$1"; }
leads() {
    ctl "$1" read -format=json sys/leader | jq -e .data.is_self > /dev/null || return 1
    ctl "$1" operator raft autopilot state -format=json |
        jq -er --arg n "$1" 'select(.Leader == $n) | .Servers[$n] | select(.LastTerm > 0) | [.LastTerm, .Name, .ID, .Address] | @tsv'
}
voters() { ctl "$1" operator raft list-peers -format=json | jq '[.data.config.servers[] | select(.voter)] | length'; }
follows() { [ "$(ctl "$1" read -field=leader_cluster_address sys/leader)" = "https://${cluster[$2]}" ]; }
put() { ctl "$1" write "kv/$2" value=1; }
retire() { ctl "$1" operator step-down > /dev/null; }
add() { join "$1" n4; }
remove() {
    ctl "$1" operator raft remove-peer "$2" > /dev/null
    sleep 2
    stop "$2" TERM
}

scenario() { # NAME [OPTION…]
    local n ports options=("${@:2}") key='' token=''
    echo "== $1"
    for n in n1 n2 n3 n4; do
        read -ra ports < <(free_ports 2)
        api[$n]=127.0.0.1:${ports[0]} cluster[$n]=127.0.0.1:${ports[1]}
    done
    mkdir "$1"; cd "$1"
    failovers "${keep:+$keep/vault-$version/$1}"
    expect "the first term with a status" 3 "$(sed -n 2p status.tsv | cut -f2)"
    expect "elections won in term 2" 1 "$(lines 'election won.*term(=|":)2\b')"
    expect "the unseal key or the token in a log" no "$(whether grep -F -e "$key" -e "$token" n?.out)"
    cd ..
}
scenario default
scenario json -log-format=json
scenario debug -log-level=debug
finished

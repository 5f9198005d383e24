#!/usr/bin/env bash
# Canonical's libraft: the first term of a cluster, and what a new leader appends.
#
# Packages: Debian 12's libraft2 and libraft-dev 0.15.0-1. The servers run on the clock, network and disks of the library's own
# `raft_fixture`, so every run is the same.
#
# A good engineer would guess:
#   1. Every leader was elected. A single voter leads term 1 without a vote, not even its own. Three voters elect a leader for term 2.
#   2. A new leader appends a no-op. It appends nothing: the log still ends with the configuration at index 1.
#
# Usage: tools/real-systems/libraft.sh
# It needs a C compiler, works in a temporary folder, and exits with 1 if anything of this has changed.
set -euo pipefail
. "$(dirname "$0")/common.sh"
work_in_a_temporary_folder
debian libraft2=0.15.0-1 libraft-dev=0.15.0-1 libuv1 liblz4-1

cat > cluster.c <<'C'
#include <assert.h>
#include <raft/fixture.h>
#include <stdio.h>
#include <stdlib.h>

static struct raft_fixture cluster;
static struct raft_fsm machine = {.version = 1};

int main(int count, char **arguments) {
    unsigned size = atoi(arguments[1]);
    struct raft_configuration voters;
    assert(!raft_fixture_initialize(&cluster));
    for (unsigned n = 0; n < size; n++) assert(!raft_fixture_grow(&cluster, &machine));
    assert(!raft_fixture_configuration(&cluster, size, &voters));
    assert(!raft_fixture_bootstrap(&cluster, &voters) && !raft_fixture_start(&cluster));
    raft_fixture_step_until_elapsed(&cluster, 5000);

    struct raft *first = raft_fixture_get(&cluster, 0);
    printf("PreVote %d, timeout %u, heartbeat %u\n", first->pre_vote, first->election_timeout, first->heartbeat_timeout);
    for (int round = 0; round < 2; round++) {
        printf("%s, term %llu, vote on disk %llu, last index %llu\n", raft_state(first) == RAFT_LEADER ? "leader" : "no leader",
               first->current_term, raft_fixture_voted_for(&cluster, 0), raft_last_index(first));
        for (unsigned n = 1; n < size; n++) raft_fixture_saturate(&cluster, n, 0);
        raft_fixture_step_until_state_is(&cluster, 0, RAFT_FOLLOWER, 3000);
    }
}
C
cc cluster.c -o cluster -I root/usr/include -L "$LD_LIBRARY_PATH" -lraft
line() { ./cluster "$1" 2> /dev/null | sed -n "$2p"; }
expect "defaults" "PreVote 0, timeout 1000, heartbeat 100" "$(line 3 1)"
expect "a single voter after 5 s" "leader, term 1, vote on disk 0, last index 1" "$(line 1 2)"
expect "the first of three after 5 s" "leader, term 2, vote on disk 1, last index 1" "$(line 3 2)"
expect "the same without a majority" "no leader, term 2, vote on disk 1, last index 1" "$(line 3 3)"
finished

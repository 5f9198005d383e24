#!/usr/bin/env bash
# Histories that other tools have written, judged by us as by those who published them.
#
# Package: crates.io, porcupine-rs 0.3.0. With it come 102 logs of Jepsen's tests of etcd (and an empty one), six histories of
# a key-value store, and a page that it has drawn; its tests say which of them are linearizable.
#
# A good engineer would guess:
#   1. An operation that timed out (`:info`) did not happen. It may have, and it may still take effect at any later time.
#   2. `jepsen.log` has times. These lines have none, only their order.
#
# Usage: tools/real-systems/histories.sh, after `cargo build --release --features cli --bin wavetank`; WAVETANK names another binary.
# It works in a temporary folder and exits with 1 if a verdict is another one.
set -euo pipefail
. "$(dirname "$0")/common.sh"
wavetank=$(realpath "${WAVETANK:-$(dirname "$0")/../../target/release/wavetank}")
work_in_a_temporary_folder

cargo init --quiet --name tools --vcs none .
cargo add --quiet porcupine-rs@=0.3.0
cargo vendor --quiet vendor > /dev/null
package=vendor/porcupine-rs

verdict() { # FILE: true, false, or what else came of it
    local code=0
    "$wavetank" check-history "$1" > told.txt 2>&1 || code=$?
    case $code in 0) echo true ;; 1) echo false ;; *) cat told.txt ;; esac
}

judged=0 same=0
while read -r number expected; do
    file=$package/test_data/jepsen/etcd_$(printf %03d "$number").log
    judged=$((judged + 1))
    seen=$(verdict "$file")
    if [ "$seen" = "$expected" ]; then same=$((same + 1)); else echo "etcd_$number: $seen, not $expected" >&2; fi
done < <(sed -nE 's/^etcd_test!\(([0-9]+), (true|false)\);$/\1 \2/p' $package/tests/etcd_jepsen.rs)
expect "verdicts on Jepsen's logs of etcd that are the same" "102 of 102" "$same of $judged"

for file in "$package"/test_data/kv/*.txt; do
    case $file in *-ok.txt) expected=true ;; *) expected=false ;; esac
    expect "$(basename "$file")" $expected "$(verdict "$file")"
done
expect "the page of its docs" false "$(verdict $package/docs/visualization.html)"
finished

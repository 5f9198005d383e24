#!/usr/bin/env bash
# ra, the Raft of RabbitMQ's quorum queues: the first term and the first entries of a cluster.
#
# Package: Debian 12's rabbitmq-server 3.10.8-1.1+deb12u1. Three servers of its ra run in one Erlang node, without the broker.
#
# A good engineer would guess that a server which has never heard from a leader starts an election. In a new cluster none does,
# until the program asks for one. The first leader then has term 1, and commits an entry at index 1 before any client writes.
#
# Usage: tools/real-systems/rabbitmq.sh
# It works in a temporary folder and exits with 1 if this has changed.
set -euo pipefail
. "$(dirname "$0")/common.sh"
work_in_a_temporary_folder
debian rabbitmq-server=3.10.8-1.1+deb12u1 erlang-base erlang-crypto
export ROOTDIR=$PWD/root/usr/lib/erlang EMU=beam PROGNAME=erl
export BINDIR=$(echo "$ROOTDIR"/erts-*/bin) ERL_LIBS=$(echo "$PWD/root/usr/lib/rabbitmq/lib"/*/plugins)

"$BINDIR/erlexec" -noshell -kernel logger_level error -eval '
    ra:start_in("data"),
    [First | _] = All = [{Name, node()} || Name <- [a, b, c]],
    [ok = ra:start_server(default, cluster, One, {simple, fun erlang:max/2, 0}, All) || One <- All],
    Tell = fun() ->
        timer:sleep(10000),
        {ok, {Applied, _}, Leader} = ra:local_query(First, fun(State) -> State end),
        io:format("~w ~w~n", [Applied, Leader =:= First])
    end,
    Tell(), ra:trigger_election(First), Tell(), halt().' > seen.txt || { cat seen.txt >&2; exit 1; }
expect "last applied {index,term}, and whether it leads, after 10 s" "{0,0} false" "$(sed -n 1p seen.txt)"
expect "the same after it was asked to stand" "{1,1} true" "$(sed -n 2p seen.txt)"
finished

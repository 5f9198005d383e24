# The four views of a run: their menu, the charts of messages and requests, and the inside of a server.

view-menu = Choose a view of the run
view-name = { $view ->
    [messages] Messages
    [clients] Clients
    [inside] Inside a server
   *[logs] Logs
}
view-about = { $view ->
    [messages] Show who sent what to whom, as a space-time diagram
    [clients] Show what the clients requested and whether one order explains their answers
    [inside] Show a server's memory and disk
   *[logs] Show each server's entries and values
}
view-earlier = Show earlier ones
view-later = Show later ones

## Messages

view-heartbeats = { $shown ->
    [yes] Hide heartbeats
   *[no] Show all heartbeats
}
view-messages-hint = { $empty ->
    [yes] Messages appear here as they are sent.
   *[no] Select an arrow to see its causes and effects, or an entry's name to follow that entry.
}
view-messages-keys = Messages over time. The arrow keys move between them, and Enter highlights causes and effects.
view-follows-entry = The path of entry { $index } from term { $term } is highlighted.
view-cone = { $event }. Nothing that is faded can be a cause or an effect of this event.
chart-verb = { $what ->
    [redirects] redirects
    [noLeader] knows no leader
    [crashes] crashes
    [starts] starts
    [pauses] pauses
    [resumes] resumes
    [timesOut] times out
    [votes] votes
    [wouldVote] would vote
    [denies] denies
    [rejects] rejects
    [stepsDown] steps down
    [installs] installs snapshot
    [snapshot] takes snapshot
    [cuts] links cut
    [heals] healed
    [heartbeat] heartbeat
   *[reply] reply
}
chart-leads = leader of term { $term }
chart-from = from { $ms } ms
chart-undrawn = { $count ->
    [one] 1 earlier message is still on its way
   *[other] { $count } earlier messages are still on their way
}
chart-log = { $what ->
    [appends] appends
    [adds] adds
    [overwrites] overwrites with
    [commits] commits
   *[applies] applies
} { $entries }
chart-entries = { $one ->
    [yes] entry { $to }
   *[no] entries { $from }–{ $to }
}
chart-link = { $from } → { $to } { $cut ->
    [yes] cut
   *[no] mended
}
chart-arrow = { $kind } from { $from } to { $to } { $fate ->
    [lost] is lost
    [travels] is on its way
   *[arrives] arrives
}

## Clients

view-dots = takes effect
view-no-requests = No client has sent a request yet.
view-clients-keys = Requests over time. The arrow keys move between them, and Enter shows the order for the selected request's key.
view-register = the value
view-order = { $verdict ->
    [unanswered] No recent request for { $key } has an answer.
    [latest] One order explains the latest answers for { $key }.
    [none] No order explains all answers for { $key }: a single server could not have given them.
    [tooHard] Too many requests for { $key } overlap, so the search for an order gave up.
    [incomplete] No order is shown for { $key } because its earlier writes are not known here.
   *[all] One order explains all answers for { $key }.
}
view-other-keys = { $verdict } Select a request to check its key.
chart-side = One side of the partition: { $servers }.
chart-client = client
chart-client-at = at { $server }
chart-no-client = no client
chart-no-value = nothing
chart-waiting = { $request } (waiting)
chart-resent = { $request } (unanswered try)
chart-bar-dot = { $bar }; dot { $number } of those shown
chart-bar-marked = { $bar }; no order explains this answer
chart-missed = { $read ->
    [yes] began after { $request } had ended
   *[no] began after { $request } was confirmed
}
chart-unexplained = no order gives this answer

## Inside a server

view-which-server = Server
view-server = { $server }
inside-memory = Memory
inside-memory-about = { $up ->
    [yes] lost in a crash
   *[no] empty: the server is down
}
inside-disk = Disk
inside-disk-about = survives a crash
inside-role = role
inside-machine = state machine
inside-no-values = empty
inside-was = was
inside-log-end = { $index ->
    [0] empty
   *[other] up to { $index }
}
inside-unsaved = { $writing ->
    [yes] writing { $value }
   *[no] not saved: { $value }
}
inside-held = “{ $kind }” for { $to } is held back until the disk has finished writing.
inside-read = { $waits ->
    [leader] waits until this server has applied the leader's readIndex
    [commit] waits until an entry from this term is committed
    [majority] readIndex { $index }; waits for a majority to confirm the leader
   *[apply] readIndex { $index }; waits until that entry is applied
}
inside-read-of = Read at { $follower }
inside-clock = Clock
inside-clock-rate = { $slow ->
    [yes] { $percent }% slow
   *[no] { $percent }% fast
}
inside-unknown = { $retired ->
    [yes] { $server } has lost its disk, so it has no state.
   *[no] { $server }'s votedFor, log and commitIndex are unknown because its code doesn't report them.
}

## Logs

log-some-values = { $more ->
    [0] { $values }
   *[other] { $values }, { $more } more
}
log-count-values = { $count ->
    [one] 1 value
   *[other] { $count } values
}
log-snapshot-end = { $form ->
    [whole] snapshot · last index { $index }, last term { $term }
    [named] snapshot to { $index }, term { $term }
    [short] last index { $index }, term { $term }
   *[tiny] to { $index }, term { $term }
}
view-rules-off = { $count ->
    [one] A rule of Raft is off
   *[other] { $count } rules of Raft are off
}
view-rules-off-named = { $count ->
    [one] Rule off: “{ $rules }”
   *[other] Rules off: “{ $rules }”
}


## The proof

proof-title = Why a later leader has the entry
proof-entry = entry { $index }
proof-counted = copies counted in term { $term }
proof-election = election in term { $term }
proof-witness = witness { $server }
proof-own-vote = candidate
proof-answer = { $refuses ->
    [yes] denies vote
   *[no] votes for { $candidate }
}
proof-candidate-log = { $has ->
    [yes] { $server } has it too
   *[no] { $server } doesn't have it
}
proof-keeping = { $fate ->
    [late] voted first
    [survived] crashed, kept it
    [lost] lost it
   *[kept] kept it
}
proof-link = { $link ->
    [overlap] Overlap
    [order] Order
    [persistence] Persistence
   *[comparison] Comparison
}
proof-state = { $state ->
    [holds] Holds
    [broken] Broken
    [unknown] Unknown
   *[untested] Not tested
}
proof-question = { $link ->
    [overlap] Is a server in both groups?
    [order] Did it store the entry first?
    [persistence] Did it keep the entry?
   *[comparison] Did its vote protect the entry?
}
proof-holds = { $link ->
    [overlap] { $server } is in both groups.
    [order] { $server } stored { $entry } before the vote.
   *[persistence] { $server } still had it at the election.
}
proof-broken = { $link ->
    [order] { $server } voted before it had { $entry }.
    [persistence] { $server } had lost { $entry } by the election.
   *[comparison] { $server } voted for { $candidate }, which didn't have it.
}
proof-no-witness = { $is_broken ->
    [yes] No server is in both groups.
   *[no] The cluster's members changed in between.
}
proof-unknown = The recent events don't show this.
proof-own-log = { $server } itself is the candidate.
proof-granted = { $server } voted for { $candidate }, which had it too.
proof-refused = { $lacks ->
    [yes] { $server } denied its vote to { $candidate }.
   *[no] { $server } compared logs and denied its vote to { $candidate }.
}
proof-no-election = No election has followed the commit of { $entry }.
proof-outcome = { $outcome ->
    [with] { $candidate } was elected with { $entry } in its log.
    [without] { $candidate } was elected without { $entry }.
    [won] { $candidate } was elected.
    [lacking] { $candidate } didn't have { $entry } and has not been elected.
   *[open] { $candidate } has not been elected.
}
proof-spoken-commit = In term { $term }, { $leader } counted { $servers } and committed { $entry }.
proof-spoken-election = In term { $term }, { $servers } took part in the election that { $candidate } started.


## The sheet of Raft on one page

summary-sheet-title = { $part ->
    [elect] 1. Elect one leader
    [copy] 2. Copy its log
   *[keep] 3. Never lose a commit
}
# A slash begins the next rule.
summary-sheet-rules = { $part ->
    [elect] Each election begins a new term. / A server votes once per term. / Random timeouts make ties rare.
    [copy] A follower accepts an entry only if the entry before it matches. / The leader's entries replace conflicting ones. / A leader commits an entry from its current term once a majority has stored it. Earlier entries are committed with it. / Servers apply committed entries in order.
   *[keep] A server saves its term, vote and log before it replies. / It rejects requests from a lower term. / It won't vote for a server whose log is behind. The higher last term wins, and length breaks ties.
}
summary-sheet-roles = A follower that times out becomes a candidate. With a majority of the votes, it becomes the leader. Any server that sees a higher term becomes a follower.
summary-sheet-logs = The leader S1 has three entries, S2 has two, and S3 has one. The first two entries are committed.
summary-sheet-committed = committed
summary-sheet-reference = The reference: all rules, the proof, and common questions

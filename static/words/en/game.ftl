# The game, Make it vanish.

game-title = Make it vanish
game-invitation = Play the game: make a payment vanish
game-play = Play the game
game-about = { $state ->
    [done] Game · done
    [begun] Game · { $rules } of 5 rules found
   *[new] Game · needs no lesson first
}
game-place = Round { $round } of { $rounds }
game-place-done = All rounds won
game-place-shared = A friend’s attack
game-payment = { $item ->
    [0] Bike { $price }
    [1] Rent { $price }
    [2] Taxi { $price }
    [3] Gift { $price }
    [4] Coat { $price }
   *[other] Tea { $price }
}

# The rules. `ties` and `newer-first` are `longer` and `newer`, once the bank has both.
game-card = { $card ->
    [disk] Keep the log on disk
    [majority] Confirm only with two copies
    [longer] Never vote for a shorter log
    [newer] Never vote for a log that ends in an older term
    [ties] If two logs end in the same term, never vote for the shorter
    [newer-first] Vote by a log’s last term, and let its length only break ties
   *[fresh] Confirm an old term’s payment only together with a new one
}
game-card-failed = Did not stop it
game-rules = { $none ->
    [yes] This bank lacks five safety rules
   *[no] Rules:
}
game-rule = { $card ->
    [disk] Log on disk
    [majority] Two copies
    [longer] No vote for a shorter log
    [newer] No vote for an older log
    [ties] Length breaks ties
    [newer-first] Newer last term wins
   *[fresh] Old payments wait
}
game-to-lesson = Open its lesson

# The picture and the receipts
game-servers = The bank’s servers
game-server-spoken = { $server }, { $leads ->
    [yes] leader
   *[no] not a leader
}, term { $term }: { $empty ->
    [yes] no payments
   *[no] { $entries }
}
game-entry-spoken = { $payment } from term { $term }
game-arrow = { $word ->
    [pay] pay
    [copy] copy
    [elect] vote
    [restart] crash
   *[no] ✕ no
}
game-receipts = { $count ->
    [0] Nothing confirmed
   *[other] Confirmed
}{ $earlier ->
    [0] {""}
   *[other] {" "}(+{ $earlier })
}
game-held-by = on { $servers }
game-vanished = Vanished
game-goal = { $goal ->
    [confirm] Goal: get a payment confirmed
    [elect] Goal: try to elect a server that lacks one
   *[erase] Goal: erase one from every server
}

# The controls
game-moves = { $leads ->
    [yes] Moves of { $server }, a leader
   *[no] Moves of { $server }
}
game-select = Press another server for its moves
game-verb = { $verb ->
    [pay] Take a payment
    [copy] Copy its log to
    [elect] Run for leader: ask
   *[restart] Crash and restart
}
game-move = { $verb ->
    [pay] { $actor } takes a payment
    [copy] { $actor } copies to { $target }
    [elect] { $actor } asks { $target } to vote
   *[restart] { $actor } crashes
}
game-attack = The attack
game-attacks = Watch your attacks fail
game-round-attack = ▸ Round { $round }
game-mark = { $mark ->
    [guessed] first change: you guessed it
    [differs] first change
   *[guess] your guess
}
game-undo = Undo
game-start-over = Reset
game-help = { $nudged ->
    [yes] Show a move
   *[no] Hint
}
game-set-trap = Set the trap for me
game-next = { $label ->
    [why] See why it is safe
    [skip] Just show me
    [watch] Watch it
    [pick] Pick another rule
    [own] Now attack it yourself
    [keep] Keep this rule
    [try] Find out why
    [attack] Keep attacking
   *[next] Next
}
game-again = New game
game-to-proof = Learn the proof
game-to-course = Course
game-invite = Invite a friend, without spoilers
game-share-attack = Ask a friend: which rule stops my attack?

# A caption is two short sentences. The second has a name that ends in `-more`, or serves several captions.
game-begin = Get the bank to confirm a payment, then make it vanish.
game-begin-more = Each of its three servers keeps a list of payments, called a log.
game-round = { $card ->
    [disk] Logs now survive a crash.
    [majority] A payment now needs two copies to be confirmed.
    [longer] No server votes for a log shorter than its own.
    [newer] No server votes for a log that ends in an older term.
   *[other] Voters now compare last terms first, and then lengths.
}
game-round-more = Find another way to make a confirmed payment vanish.
game-paid = { $actor } writes { $payment } in its log.
game-paid-more = { $confirmed ->
    [yes] The bank confirms it at once, with only one copy.
   *[no] The bank waits for a second copy before it confirms.
}
game-not-leader = { $actor } can’t do that: it is not a leader.
game-not-leader-more = Only a server that has won a vote takes payments and copies them.
game-copied = { $actor } copies its log to { $target }.
game-overwrote = { $actor }’s log overwrites { $payment } on { $target }.
game-nothing-to-copy = { $actor } has nothing that { $target } lacks.
game-confirmed = { $payment } has a second copy, so the bank confirms it.
game-withheld = { $payment } is from the old term { $term }, so the bank does not confirm it yet.
game-extra-stays = { $payment } stays: only a different payment in its slot would erase it.
game-logs-equal = { $empty ->
    [yes] Both logs are empty.
   *[no] Both logs are the same.
}
game-deposed = { $target } rejects the copy: { $actor }’s term is over.
game-steps-down = { $server } has now heard of a newer term, so it stops leading.
game-forgotten = { $target } gets nothing.
game-forgotten-more = { $actor } won’t send again what { $target } had before its crash.
game-elected = { $actor } is elected, and its turn as leader is term { $term }.
game-elected-more = Two votes of three are enough: its own and { $target }’s.
game-old-leader = Nobody has told { $server }, which still thinks that it leads.
game-refused = { $why ->
    [empty] { $target } refuses to vote: { $actor }’s log is empty.
    [older] { $target } refuses to vote: { $actor }’s log ends in an older term.
   *[shorter] { $target } refuses to vote: { $actor }’s log is shorter.
}
game-refused-more = Without a second vote, { $actor } can’t lead.
game-restarted = { $log ->
    [lost] { $actor } crashes, and forgets its log.
    [kept] { $actor } crashes, and gets its log back from disk.
   *[empty] { $actor } crashes, but has no payment to lose.
}
game-restarted-more = { $led ->
    [yes] It loses only its place as leader.
   *[no] Nothing has changed.
}
game-unconfirmed = { $payment } was never confirmed, so that does not count.
game-last-copy = That was the last copy of { $payment }.
game-still-on = { $payment } is still on { $servers }.

# Hints
game-nudge = { $idea ->
    [memory] The servers keep their logs only in memory.
    [memories] Both copies are only in memory.
    [copy] The bank confirms a payment that only one server has.
    [any] Any server can be elected, even one that missed a payment.
    [old] A log can be long enough, and still hold the wrong payment.
    [short] Two logs can end in the same term, though one is shorter.
    [figure] An old payment can be confirmed late, after a newer one was taken.
   *[raft] A confirmed payment is on two servers.
}
game-nudge-more = { $idea ->
    [memory] What would a crash do to a confirmed payment?
    [memories] Nothing says that only one server may crash.
    [copy] Another leader could copy a different payment over it.
    [any] That leader could copy a different payment over it.
    [old] Let S1 keep a payment to itself, while the others confirm theirs.
    [short] Confirm two payments, and give one server only the first.
    [figure] The server with the newer one can still be elected.
   *[raft] Whom could the third one ask for a vote?
}
game-hint = Try this: { $next }.
game-hint-more = Its button is highlighted.
game-trap = Five moves set the trap.
game-trap-more = Watch the terms of the two payments.
game-trap-set = The trap is set: S2 lacks the confirmed payment.
game-trap-set-more = Yet its log ends in a newer term, so it can win a vote.
game-out-of-moves = An attack has at most { $most } moves.
game-out-of-moves-more = Press Reset, and try a shorter one.

# After a win
game-won = The bank confirmed { $payment }, and now no server has it!
game-pick = Now defend the bank: which rule would have stopped you?
game-pick-shared = Which rule would stop this attack?
game-pick-last = Press this rule to try it against the attack.
game-trial = The same attack, against the new rule.
game-trial-more = Will a move turn out differently?
game-guess = Which move will the new rule change first?
game-guess-more = Press your guess in the list of moves.
game-stopped = The rule stops this attack.
game-no-receipt = { $payment } is still erased, but the bank never confirmed it.
game-nothing-lost = No confirmed payment has vanished.
game-still-works = The attack still works.
game-still-works-more = Raft needs this rule too, but against another attack.
game-needs-two = No rule on offer stops it alone, so keep this one and add another.
game-revived = Your attack from round { $round } beats these rules too.
game-revived-more = It wins this round for you.
game-shared = A friend made this bank lose a confirmed payment.
game-shared-more = Watch the attack, and find the rule that stops it.

# The end
game-secure = You have added Raft’s five missing rules.
game-secure-more = Now no attack can make a confirmed payment vanish.
game-review = Your attack from round { $round }, against all five rules.
game-reviewed = Raft stops this attack.
game-last-task = Only a leader that lacks a payment could erase it.
game-last-task-more = Confirm a payment, then try to elect the server without it.
game-proof = This is why { $payment } cannot vanish.
game-proof-more = Any two voters include a witness: a server that stored it.

# Errors
game-bad-link = The attack in this link can’t be shown: { $why }. Here is your own game.
game-unknown-word = “{ $word }” is neither a list of moves nor a rule that can come next
game-too-many-moves = it has more than { $most } moves
game-attack-fails = it makes no confirmed payment vanish
game-unread = Your stored game can’t be read, perhaps because a newer version wrote it. It is kept, and this game won’t be saved.

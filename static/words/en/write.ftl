## Write your own: the place

page-write = { $is_short ->
    [yes] Write
   *[no] Write your own
}
write-loading = Loading the editor …
write-loading-python = Loading Python. You can read and type meanwhile …
write-retry = Try again
write-not-fetched = { $file } did not load. Check the connection.
write-stages = Stages
write-stage = { $has_passed ->
    [yes] ✓
   *[no] { $stage }
} { $name }
write-editor = Code of { $file }
write-keys = Ctrl+Enter tests. To leave the editor, press Esc and then Tab.
write-result = Result and help
write-test = { $is_running ->
    [yes] Cancel
   *[no] { $is_linked ->
        [yes] Run
       *[no] Test
    }
}
write-working = { $activity ->
    [test] Testing stage { $stage } …
    [cost] Trying random faults, to see this go wrong …
   *[watch] Starting your servers …
}
write-watch = Watch it run
write-watch-with = { $ours ->
    [0] { $guests } of your servers
   *[other] { $guests } of yours with { $ours } of ours
}

## The guide

write-rules = { $is_last ->
    [yes] What a storm does
   *[no] What Figure 2 asks for
}
write-lesson = Open the lesson that teaches this
write-hint = { $is_first ->
    [yes] { $can_skip ->
        [yes] Stuck? Get a hint, or skip this stage
       *[no] Stuck? Get a hint
    }
   *[no] Another hint
}
write-take-part = Skip: take our part for this stage
write-skip-cost = If you hand in your code, a skipped stage earns nothing.
write-no-class = Our part needs the class Server of the starter, which this code lacks.

## Assignments

write-stage-list = { $count ->
    [one] stage { $numbers }
   *[other] stages { $numbers }
}
write-asked = Your task: { $stages }
write-all-passed = You have passed { $stages }. Test again after any change.
write-missing = Not passed yet: { $stages }.
write-skipped = You skipped { $stages }. A skipped stage earns nothing.

## Results

write-passed = Stage { $stage } passes. { $what }
write-next = Next stage: { $name }
write-note = Worth knowing, though it fails no stage: { $note } What it can cost: { $cost }
write-outdated = You have changed the code since this result.
write-other-stage = This is a test of stage { $stage }.
write-at-line = Line { $line }: { $why }
write-rule = { $source }: { $rule }
write-row = { $part ->
    [before] { $server } before
    [input] The input
    [after] { $server } after
    [allowed] The log that Figure 2 allows
   *[stuck] { $server }
}
write-term = term { $term }
write-vote = { $has_voted ->
    [yes] voted for { $vote }
   *[no] has not voted
}
write-legend = A cell shows index, term and command, and is filled once committed.
write-legend-list = A message lists its entries by their terms, in brackets.
write-empty-log = No entries here.
write-log-is-empty = empty log
write-step-printed = Your code prints
write-steps = The steps that led here, with what you printed
write-prints = What you printed, each text once
write-more-prints = Your code printed more than is shown here.
write-save-run = Save all steps as text
write-show-run = Show them in the cluster
write-cost = See what this can cost
write-cost-told = What this can cost: { $cost }
write-cost-own = Random faults led your own server to this. Step back to see how. Your code is under Write your own.
write-cost-ours = This is our server with a mistake like yours. Your code is under Write your own.
write-cost-none = The random faults that were tried led to no disaster. Others may.
write-stopped = Your code stopped answering. Look for a loop without end, or for data that keeps growing.
write-no-isolation = This browser can't keep code away from the network and from your data, so the page does not run it ({ $why }). Download the file, and use `wavetank test`.
write-failed = The test could not be run: { $why }
judge-no-answer = did not return within { $seconds } s, or used up the memory. Look for a loop without end

## The file

write-switch = Switch to { $language }
write-download = Download { $file }
write-open = Open a file …
write-link = Copy a link to this code
write-reset = Start again
write-earlier = Bring back the previous version
write-restore = Bring back what passed stage { $stage }: { $name }
write-replaced = The code has been replaced. The menu under { $file } brings back the previous version.
write-not-saved = This browser does not store your code. Download it before you leave.
write-too-long = The code has more than { $most } bytes, which is the limit.
write-not-code = The page runs Python (.py) and JavaScript (.mjs or .js).
write-not-opened = { $file } was not opened. { $why }
write-link-copied = The link is copied. Its code runs only when the reader presses Run.
write-link-too-long = This code is too long for a link. Download it instead.
write-link-no-language = it names no language that the page runs
write-link-damaged = The code in this link can't be opened. Reason: { $why }
write-linked = This code came with a link. It is only text until you press Run, and then it can reach neither the network nor your data.
write-keep = Edit it as mine
write-own = Back to my code

## A learner's servers on the stage

watch-seats = { $is_live ->
    [yes] Stop your code on { $seats }
   *[no] Close the recording: { $seats }
}
watch-leave = Back to our servers
watch-error = Your servers can't go on. { $why }
watch-full = This run has reached its limit of { $most } steps of your servers. Go back in time, or start another under Write your own.
watch-no-more-answers = The recording ends here, and its code is not running. Start a new run under Write your own.
guest-not-deterministic = { $server } gave two different answers to the same inputs, so the run can't go on. Look for data that servers share.
cannot-without-own-code = this needs Wavetank's own code in every server, and some servers here run other code

## Grading

grade-servers = Write your own Raft (the students' code)
grade-servers-run = { $is_running ->
    [yes] Cancel
   *[no] Run their code in isolation
}
grade-servers-done = { $done } of { $all } done.

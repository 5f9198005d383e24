# Experiments: many trials, and the plot of their results.

## The plot

measure-title = { $metric ->
    [failover] Time from a crash until all agree on a leader
    [election] Time until all agree on a leader
    [commit] Time from a write to its answer
   *[availability] Share of writes answered within { $within }
}
measure-title-by = { $what }, by { $compared }
measure-deadline = their deadline
measure-parameter = { $name ->
    [election] election timeout
    [timeout] election timeout
    [heartbeat] heartbeat interval
    [latency] one-way latency
    [fsync] disk write time
    [loss] message loss
    [servers] number of servers
    [down] servers down
    [every] time between faults
    [for] length of a fault
    [within] deadline
    [clientTimeout] client timeout
    [clientLatency] client latency
    [clientLoss] loss on the clients' links
    [disk] disk write time
    [rtt] round trip between sites
    [leader] place of the leader
    [site] lost site
    [preVote] PreVote
    [checkQuorum] CheckQuorum
   *[other] { $name }
}
measure-servers = { $servers ->
    [one] 1 server
   *[other] { $servers } servers
}
measure-of-servers = { $servers } { $what }
measure-label = { $kind ->
    [share] { $value }%
    [down] { $value } down
    [siteDown] site { $value } down
    [leader] { $value } leading
    [leaderSite] site { $value } leading
    [oneSite] one site
    [timers] { $value } timers
    [logs] { $value } logs
    [shape] { $value ->
        [longTail] long-tailed latency
       *[uniform] uniform latency
    }
    [flag] { $name } { $value ->
        [yes] on
       *[no] off
    }
   *[other] { $name } { $value }
}
measure-fault = { $name ->
    [none] no faults
    [crash] random crashes
    [crashLeader] leader crashes
    [pause] pauses
    [cut] cut links
    [partition] partitions
    [transfer] leadership transfers
    [stallDisk] stalled disks
    [crashSite] site crashes
    [cutSite] a cut-off site
   *[other] link failure “{ $name }”
}
measure-condition = { $name ->
    [election] timeout { $label }
    [heartbeat] heartbeat { $label }
    [latency] latency { $label }
    [rtt] round trip { $label }
    [fsync] disk { $label }
    [disk] disk { $label }
    [loss] { $label } loss
    [duplicate] { $label } duplicated
    [drift] drift { $label }
    [every] a fault every { $label }
    [for] faults lasting { $label }
    [within] deadline { $label }
    [limit] limit { $label }
    [duration] trials of { $label }
    [clientLatency] client latency { $label }
    [clientLoss] { $label } loss for clients
    [clientTimeout] client timeout { $label }
    [workloadEvery] a write every { $label }
   *[other] { $label }
}
measure-first-leader = { $server } leads at first
measure-down-servers = { $label } means { $servers }
measure-trials-each = { $trials ->
    [one] 1 trial each
   *[other] { $trials } trials each
}
measure-y-axis = { $metric ->
    [availability] Share of trials at least this good
   *[other] Cumulative share of trials
}
measure-share = { $name ->
    [none] 0%
    [median] median
   *[p99] 99%
}
measure-unfinished = unfinished
measure-point = { $label }, { $is_worst ->
    [yes] the worst trial
   *[no] trial { $rank } of { $trials }
}: { $value } (seed { $seed })
measure-progress = { $done } of { $all } trials

## The headline

measure-sentences = { $first } { $second }
measure-at-slider = With { $setting }: { $text }
measure-metric = { $name ->
    [failover] time to agree on a leader
    [commit] write time
   *[availability] availability
}
measure-quantity = { $statistic ->
    [best] The best { $metric }
    [p99] The 99th-percentile { $metric }
    [worst] The worst { $metric }
    [mean] Mean { $metric }
    [unfinished] The number of unfinished trials
   *[median] Median { $metric }
}
measure-values = { $quantity } is { $values }.
measure-together = { $some } / { $next }
measure-value-with = { $value } with { $setting }
measure-unknown-value = unknown
measure-count-of = { $count } of { $trials }
measure-p99 = 99% of the trials { $metric ->
    [availability] reach at least { $value }
   *[other] finish within { $value }
}.
measure-difference = { $quantity } is { $metric ->
    [availability] higher
   *[other] shorter
} with { $better } ({ $better_value }) than with { $worse } ({ $worse_value }).
measure-also-same = It is about the same with { $settings }.
measure-same = { $quantity } is about the same with { $settings }: { $range }.
measure-undecided = { $quantity } is { $range } with { $settings }. With this number of trials, the gap could be chance.
measure-unfair = { $quantity } is { $range } with { $settings }. Some had fewer faults, so the settings can't be ranked.
measure-range = { $least } to { $most }
measure-best-range = { $quantity } is best with the { $parameter } { $ranges }.
measure-best-span = { $is_one ->
    [yes] at { $least }
   *[no] from { $least } to { $most }
}
measure-best-for = { $value } ({ $setting })

## What else decided a result

measure-caveat-with = With { $setting }: { $fact }
measure-caveat-others = { $count ->
    [1] Results with { $setting } are affected too.
   *[other] { $count } more settings are affected.
}
measure-time-limit = { $count } of { $trials } trials { $metric ->
    [failover] elected no leader
   *[commit] got no answer
} before the limit of { $limit }.
measure-partial-leader = In { $count } of { $trials } trials, a leader was elected, but not all running servers agreed on it before the limit of { $limit }.
measure-advise-links = A server can't hear from a leader over a link that loses every message.
measure-advise-failover = Use the “failover” experiment to see these elections.
measure-no-election = There is no result because this cluster can't elect a leader. In { $count } trials that began without one, none was elected within { $limit }.
measure-local-majority = The leader's site has a majority, so a write doesn't have to wait for another site.
measure-advise-leader = Use “leader” to put the leader in another site.
measure-no-load = Bandwidth and processor time are not simulated. In a real cluster, each added server means more work for the leader.
measure-event-limit = The simulator stopped { $count } of { $trials } trials at its limit of { $most } events.
measure-gave-up = The client gave up in { $count } of { $trials } trials.
measure-always-late = No write met the deadline of { $within }.
measure-skipped = { $count } of { $due } faults were skipped because { $fault ->
    [crashLeader] there was no leader to crash
   *[other] they had no target
}, which can make the result look better.
measure-missed-leader = In { $count } of { $trials } trials, leadership moved to another site, so later faults missed the leader.
measure-lost-leader = The leader had to step down in { $count } of { $trials } trials.
measure-stuck-clients = In { $count } of { $trials } trials, clients kept writing to a leader that was cut off.
measure-client-retried = In { $count } of { $trials } trials, the client waited out its timeout of { $timeout } and sent the write again.
measure-client-waits = A client waits { $timeout } before it tries another server, so a write can be late even if Raft recovers quickly.
measure-client-distance = A write's time includes the client's round trip of { $round_trip } ms.
measure-timed-session = A client's first write also opens a session, so that write takes twice as long.
measure-advise-raise = Raise “{ $name }”.
measure-advise-random = Equal timeouts split the vote; timeout={ $timeout } makes them random.
measure-advise-one-fault = For a single fault, set “duration” to 1.5 times “every”.
measure-advise-loss = Lower “loss”, so that some messages arrive.
measure-advise-timeout = Collecting votes can take longer than the election timeout. Raise “timeout”.
measure-advise-events = { $metric ->
    [availability] Lower “duration”, or raise “within”.
   *[other] Lower “limit”, or use longer timeouts.
}
measure-advise-skipped = To even out the faults, raise “every” and “duration”.
measure-advise-retries = { $has_loss ->
    [yes] Set clientLoss=0 to lose only Raft's messages.
   *[no] “clientTimeout” sets that wait.
}
measure-advise-check-quorum = With checkQuorum=yes, that leader steps down.
measure-advise-client-timeout = Lower “clientTimeout”.
measure-advise-client-latency = Set clientLatency=0 to leave that time out.
measure-advise-defaults = Set defaults=2 to leave that out.

## The page

measure-heading = A thousand trials at once
measure-preset = { $name ->
    [figure-16] Why are timeouts random? (Figure 16, top)
    [figure-16-scale] How short can a timeout be? (Figure 16, bottom)
    [wan] Elections across a continent
    [cluster-size] Do more servers slow a write down?
    [packet-loss] What do lost messages cost?
    [pre-vote] What does PreVote buy?
    [continent] Which timeout keeps a cluster available?
   *[other] Your own experiment
}
measure-about = Plot what usually happens and watch any one of the trials.
measure-choose = Experiment
measure-plot = The plot. Left and right move along a curve, up and down change the curve, and Enter opens the trial.
measure-predict-first = The trials begin when you have answered.
measure-watch = Watch this trial
measure-stop = Stop
measure-resume = Continue
measure-column = { $name ->
    [setting] Setting
    [median] Median
    [p99] 99%
    [worst] Worst
   *[unfinished] Unfinished
}
measure-save = Save as { $format }
measure-not-saved = The browser did not save the file. Allow downloads and try again.
measure-copy = Copy link
measure-not-copied = The link is in the address bar: copy it from there.
measure-change = Change the experiment
measure-change-about = The first line is failover, commit or availability. Each other line sets one parameter, as in latency=30-40; times without a unit are milliseconds. With defaults=2, the same lines work in a lesson's “measure” block.
measure-run = Measure
measure-opened = { $point }. Press Play to watch it. Your browser's Back button returns to the plot.
measure-back = Back to the plot

## Errors

measure-no-experiment = There is no experiment “{ $name }”. The experiments are { $metrics }, and the ready-made ones are { $presets }.
measure-is-preset = “{ $name }” sets a cluster's options. Name an experiment such as failover, and add preset={ $name }.
measure-is-experiment = that is an experiment, so its name goes first, in place of failover, commit or availability
measure-too-long = An experiment can have at most { $most } characters.
measure-misspelled = There is no parameter “{ $name }”. Did you mean “{ $near }”?
measure-unknown = There is no parameter “{ $name }”. Besides a run's options, such as latency and preVote, there are { $known }.
measure-link-usage = “{ $name }” is not a single link or disk. Write latency.S1-S4=10, loss.S1>S4=5 for one direction, or disk.S3=100. All other parameters, such as the timeout, are the same for all servers.
measure-enter-leader = enter a server such as S3, or a site such as B
measure-enter-sites = it needs sites, such as sites=2+2+1
measure-defaults = defaults cannot be “{ $value }”: use 1 or 2.
measure-no-server = There is no { $server } in a cluster of { $servers }. Raise “servers”.
measure-no-site = There is no site { $site }. Give every setting enough sites, as in sites=2+2+1.
measure-site-needs-fault = “site” only chooses the target of fault=crashSite or fault=cutSite. To place the servers, use “sites”.
measure-site-already-down = The fault targets a site that is already down. Choose another “site”.
measure-cannot-vary = “{ $name }” is the same for all settings and can't be varied.
measure-needs-sites = { $what } needs at least two sites.
measure-leader-and-down = { $is_failover ->
    [yes] In a failover, the leader must be in the site that goes down.
   *[no] The leader can't be in the site that is down.
}
measure-no-first-leader = With timers=fresh and down=0, nobody leads at first. Leave “leader” out.
measure-needs-rules = Experiments run with all of Raft's rules. Turn them on first.
measure-no-effect = “{ $name }” has no effect on { $metric }. Leave it out.
measure-twice = “{ $name }” is given twice. Leave one out.
measure-wrong-value = { $name } cannot be “{ $value }”: { $why }.
measure-enter-span = enter a time from 1 ms to { $minutes } minutes
measure-sentence = This cannot be measured: { $why }.
measure-trials = trials cannot be “{ $value }”: use 1 to { $most }.
measure-vary-usage = Name a parameter and its values, as in vary=election=150-155,150-300. For pairs, write vary=timeout/heartbeat=150/50,1000/100.
measure-slider-usage = Name a parameter and a rising range of whole numbers in braces, as in slider=election=150-{"{"}150..600{"}"}.
measure-no-slider = This experiment has no slider to move.
measure-off-slider = The slider cannot be at “{ $value }”: use { $least } to { $most }.
measure-too-many-settings = That makes { $count } settings. Compare at most { $most }, including the slider's setting.
measure-no-majority = With { $down } of { $servers } servers down, no majority is left. { $is_site ->
    [yes] To survive the loss of a site, put fewer than half of the servers in that site.
   *[no] { $down ->
        [one] It takes 3 servers to survive the loss of one.
       *[other] Use more servers or take fewer of them down.
    }
}
measure-no-crash = The leader that crashes counts as down, so “down” must be at least 1. For an election with all servers, add timers=fresh.
measure-no-stable-leader = The heartbeat must be shorter than the minimum election timeout, or there is no stable leader to crash.
measure-too-short = The duration must be longer than “every” and “within”.
measure-fault-needs = This fault needs at least { $least } servers.
measure-claim-usage = “{ $text }” is not a comparison such as median(1) < 400 or p99(1) > 2 * median(1). Use best, median, p99, worst, mean or unfinished, with a curve from 1 to { $curves }.

## In lessons

measure-no-block = This needs a “measure” block, in this step or the one before.
measure-with-run = A step with an experiment cannot have commands, tools, or goals that are not measured. Its solution is one line, such as at=300.
measure-needs-mark = Mark this answer with [x] or [ ]. The checker then runs the experiment to see whether the mark is right.
measure-deserves-mark = This answer's condition holds, so its mark is [x]. Measured: { $values }.
measure-wrong-mark = This answer is marked as { $right ->
    [yes] right, but its condition does not hold
   *[no] wrong, but its condition holds
}. Measured: { $values }.
measure-goal-met = You reached this with { $setting }.
measure-goal-missed = With the slider at { $at }, the goal on line { $line } is not reached. Measured: { $values }.
measure-slow-check = Checking this lesson's experiments can take minutes, and students wait for them too. Lower “trials” or “duration” to shorten the wait.

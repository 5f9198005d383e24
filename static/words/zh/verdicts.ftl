# 对他人所写服务器的评判（crates/guest）。
#
# 结论末尾不写句号，由代码补上。第一句还会单独用作标题。

## 代码中的名称。不要翻译：评判程序会按学习者所用的编程语言来拼写。

-currentTerm = currentTerm
-votedFor = votedFor
-commitIndex = commitIndex
-nextIndex = nextIndex
-matchIndex = matchIndex
-lastLogIndex = lastLogIndex
-lastLogTerm = lastLogTerm
-prevLogIndex = prevLogIndex
-prevLogTerm = prevLogTerm
-leaderCommit = leaderCommit
-voteGranted = voteGranted
-true = true
-false = false

## 多条结论共用的部分

verdict-concat = { $first }{ $second }
verdict-with-hint = { $finding }。{ $hint }
verdict-hint-overdue = 它已经有 { $ms } ms 可以做这件事
verdict-hint-extension = { $extension ->
    [preVote] 如果这是 PreVote
    [stickiness] 如果它在有领导者时忽略候选人
    [checkQuorum] 如果这是 CheckQuorum
   *[ticks] 如果它轮询截止时间或者计数 tick
}，请在{ $naming ->
    [Protocol] 对 `hello` 的回答中
   *[other] 你的类中
}用 `{ $line }` 声明
verdict-late-acceptance = { $server } 当时没有处理 { $to } 的 { $kind }，却在之后的一步中接受了它。只有回复可以推迟
verdict-nobody = null
verdict-role = { $role ->
    [Follower] 跟随者
    [PreCandidate] 预候选人
    [Candidate] 候选人
   *[Leader] 领导者
}
# 接在“它的日志”之后。
verdict-log-end = { $index ->
    [0] 为空
   *[other] 以任期 { $term } 的条目 { $index } 结尾
}
verdict-long-log = [（另有 { $hidden } 个）{ $terms }]

## 任期、commitIndex 和应用

verdict-term-falls = { $server } 把 { -currentTerm } 从 { $before } 降到了 { $after }
verdict-term-without-cause = { $server } 从任期 { $before } 进入了任期 { $after }，但既没有定时器到期，也没有消息带着这个任期
verdict-term-not-adopted = { $server } 仍停留在任期 { $term }，但 { $from } 的 { $kind } 带着更高的任期 { $told }
verdict-no-step-down = { $from } 的 { $kind } 使 { $server } 从任期 { $term } 进入了任期 { $told }，但它仍是{ $role }。任何服务器看到更高的任期，都要变为跟随者
verdict-commit-falls-by-min = { $server } 把 { -commitIndex } 从 { $before } 降到了 { $after }。AppendEntries 较短时，Figure 2 自己的 min() 就会这样；多数实现会保留较大的值
verdict-commit-falls = { $server } 把 { -commitIndex } 从 { $before } 降到了 { $after }
verdict-commit-without-leader = { $server } 把 { -commitIndex } 提高到了 { $after }，但还没有领导者提交过这个条目
verdict-applied-uncommitted = { $server } 应用了条目 { $index }，但它的 { -commitIndex } 是 { $commit }，日志中有 { $last } 个条目
verdict-applied-zero = { $server } 应用了条目 0，但第一个条目的索引是 1
verdict-applied-again = { $server } 已经应用到条目 { $applied }，却又应用了一次条目 { $index }
verdict-applied-out-of-order = { $server } 还没有应用条目 { $skipped }，就应用了条目 { $index }

## 投票

verdict-vote-refused-and-granted = { $server } 拒绝了 { $from } 的请求，随后却又同意了它
verdict-vote-wrongly-granted = { $server } 在任期 { $term } 投票给了 { $from }，但{ $why }
verdict-vote-set-anyway = { $server } 没有同意 { $from } 的请求（因为{ $why }），却仍把 { -votedFor } 设成了 { $from }
verdict-why-later-term = 它已经处于任期 { $term }
verdict-why-voted = 它在该任期已经投票给了 { $other }
verdict-why-older-log = 候选人 { $from } 的日志不如它的新：对方的日志{ $theirs }，它自己的{ $own }
verdict-vote-not-recorded = { $server } 在任期 { $term } 把选票投给了 { $from }，但它的 { -votedFor } 是 { $vote }
verdict-vote-withheld = { $server } { $refused ->
    [yes] 拒绝了
   *[no] 没有回复
} { $from } 在任期 { $term } 的投票请求，但它在该任期没有投票给别人，而且 { $from } 的日志足够新：对方的日志{ $theirs }，它自己的{ $own }
verdict-hint-old-vote = 它投给 { $old } 的那一票属于任期 { $term }，所以任期增大时要清空 { -votedFor }
verdict-hint-term-first = 要先比较任期，任期较大的日志更新
verdict-vote-not-repeated = { $server } 在任期 { $term } 已经投票给 { $from }，但请求再次到达时却拒绝了。第一次的回复可能已经丢失
verdict-vote-changed = { $server } 在任期 { $term } 之内把 { -votedFor } 从 { $old } 改成了 { $new }
verdict-vote-kept = { $server } 进入新任期 { $term } 后，仍保留着任期 { $before } 的 { -votedFor } = { $old }
verdict-vote-unasked = { $server } 把 { -votedFor } 设成了 { $new }，但 { $new } 在这一步并没有请求投票

## 选举

verdict-no-election = { $server } 在任期 { $before } 作为{ $was }超时，现在是任期 { $term } 的{ $role }。它应当成为任期 { $next } 的候选人
verdict-no-vote-for-self = { $server } 成为了任期 { $term } 的候选人，但它的 { -votedFor } 是 { $vote }
verdict-not-all-asked = { $server } 成为了任期 { $term } 的候选人，却没有向 { $unasked } 发送 RequestVote
verdict-tally = { $names } 的选票（{ $servers } 台服务器中的 { $count } 台）
verdict-early-win = { $server } 只得到 { $tally }，就成为了任期 { $term } 的领导者
verdict-hint-refusal = 拒绝不算选票
verdict-hint-duplicate = 同一条回复到达两次，仍然只算一票
verdict-hint-earlier-election = 以前的选举中得到的选票不算数
verdict-hint-miscounts = 不止一种错误能解释这一步：它可能{ $mistakes }，或者把不足 { $majority } 票当成了多数派
verdict-miscount-refusal = 把拒绝算成了选票
verdict-miscount-duplicate = 把同一条回复算了两次
verdict-miscount-earlier-election = 算上了以前的选举中的选票
verdict-hint-majority = 多数派需要 { $majority } 票
verdict-win-without-candidacy = { $server } 已经不是候选人，却成为了任期 { $term } 的领导者
verdict-no-win = { $server } 已经得到 { $tally }，却仍是任期 { $term } 的候选人

## 定时器

verdict-leader-without-timer = { $server } 是任期 { $term } 的领导者，却没有任何定时器在运行，因此不会再发送心跳。定时器只触发一次
verdict-candidate-without-timer = { $server } 是任期 { $term } 的候选人，却没有 `{ $timer }` 定时器在运行，因此永远不会重试。定时器只触发一次
verdict-no-election-timer = { $server } 是{ $role }，却没有名为 `{ $timer }` 的定时器在运行，因此永远不会发起选举
verdict-no-reset-on-vote = { $server } 投票给了 { $from }，却没有重置选举定时器
verdict-reset-without-vote = { $server } 没有同意 { $from } 的请求，却重置了选举定时器
verdict-reset-for-new-term = { $server } 没有同意 { $from } 的请求，却因其中更高的任期重新开始了选举超时。许多库都这样做，但图 2 不这样做
verdict-no-timeout = { $cause ->
    [start] { $server } 没有收到任何消息，却在 { $ms } ms 内都没有发起选举
    [candidate] 没有人回复 { $server }，它却在 { $ms } ms 内只发起了一次选举
    [deposed] { $server } 卸任后没有收到领导者的消息，却在 { $ms } ms 内都没有发起选举
    [refusals] { $server } 只是在拒绝投票请求，却在 { $ms } ms 内都没有发起选举。拒绝不应重新开始超时
   *[oldLeader] { $server } 只收到较早任期的领导者的消息，却在 { $ms } ms 内都没有发起选举。这类消息不应重新开始超时
}
verdict-timeout-drawn-once = { $server } 每次选举前都等待 { $ms } ms，其他服务器也各自沿用同一个超时。请每次重新抽取
verdict-unsupported-timeout = { $ms } ms 的选举超时太{ $is_short ->
    [yes] 短
   *[no] 长
}。定时器以毫秒为单位，论文用的是 150 到 300{ $polls ->
    [yes] 。请检查截止时间和时钟的单位是否一致
   *[no] { "" }
}
verdict-no-first-heartbeat = { $server } 赢得了任期 { $term }，却没有立即向 { $untold } 发送心跳
verdict-slow-heartbeat = { $server } 发给 { $to } 的两次心跳相隔 { $ms } ms，而选举超时最短只有 { $shortest } ms
verdict-neglected = { $is_once ->
    [yes] { $server } 是领导者，却有 { $ms } ms 没有向 { $peers } 发送心跳
   *[no] { $server } 是领导者，发给 { $peers } 的心跳却屡次迟到，间隔长达 { $ms } ms
}。选举超时最短只有 { $shortest } ms
verdict-reset-for-old-leader = { $server } 已处于任期 { $own }，却因 { $from } 在任期 { $term } 的 AppendEntries 重置了选举定时器
verdict-no-reset-on-append = { $server } 收到任期 { $term } 的领导者 { $from } 的 AppendEntries，却没有重置选举定时器。无论日志是否匹配，都要重置

## 接收 AppendEntries

verdict-append-refused-and-accepted = { $server } 拒绝了 { $leader } 的 AppendEntries，随后却又接受了它
verdict-no-step-back = { $leader } 的 AppendEntries 表明它是任期 { $term } 的领导者，但 { $server } 仍是候选人
verdict-append-request = { $empty ->
    [yes] { $leader } 的空 AppendEntries
   *[no] { $leader } 的 AppendEntries
}
verdict-append-wrongly-accepted = { $server } 接受了 { $request }，但{ $why }
verdict-append-refused-with-effect = { $server } 拒绝了 { $request }（因为{ $why }），却仍然{ $changed }
verdict-append-with-effect = { $server } 因 { $request } 而{ $changed }，但{ $why }
verdict-why-old-request = 该请求来自任期 { $term }，而 { $server } 已经处于任期 { $own }
verdict-why-no-entry = 请求的 { -prevLogIndex } 是 { $prev }，而它自己的日志{ $end }
verdict-why-other-term = 请求的 { -prevLogTerm } 是 { $term }，而它自己的条目 { $prev } 属于任期 { $own }
verdict-changed-log = 把日志从 { $before } 改成了 { $after }
verdict-changed-commit = 把 { -commitIndex } 提高到了 { $commit }
verdict-changed-role = 退位了
verdict-append-not-accepted = { $server } { $refused ->
    [yes] 拒绝了
   *[no] 没有回复
} { $leader } 的 AppendEntries，但任期 { $term } 并未过时，而且{ $prev_index ->
    [0] 为 0 的 { -prevLogIndex } 与任何日志都匹配
   *[other] 它自己的条目 { $prev_index } 属于任期 { $prev_term }，与 { -prevLogTerm } 一致
}
verdict-match-overstated = { $server } 回复的 { -matchIndex } 是 { $claimed }，但只能确定它的日志到索引 { $known } 为止与 { $leader } 的一致
verdict-deleted = { $single ->
    [yes] { $server } 删除了条目 { $first }，但 { $leader } 的 AppendEntries 与它并不冲突
   *[no] { $server } 删除了条目 { $first } 至 { $last }，但 { $leader } 的 AppendEntries 与它们并不冲突
}
verdict-conflict-kept = { $server } 保留了自己的条目 { $conflict }，但 { $leader } 的 AppendEntries 在该位置是任期 { $theirs } 的条目
verdict-tail-kept = { $server } 替换了冲突的条目 { $conflict }，却保留了它后面的条目 { $differs }
verdict-appended-again = { $server } 把 { $leader } 发来的、自己已有的条目又追加了一遍
verdict-wrong-entry = { $server } 接受了 { $leader } 的 AppendEntries，但它的条目 { $differs } 不是该位置应有的条目
verdict-hint-log = { $same ->
    [yes] 它报告的日志没有变化，仍是 { $after }，但应当是 { $expected }
   *[no] 它的日志原来是 { $before }，现在是 { $after }，但应当是 { $expected }
}
verdict-commit-beyond-leader = { $server } 把 { -commitIndex } 提高到了 { $commit }，但 { -leaderCommit } 只有 { $told }
verdict-commit-beyond-request = { $server } 把 { -commitIndex } 提高到了 { $commit }，但 { $leader } 的 AppendEntries 只到索引 { $last }。此后的条目未必与 { $leader } 的相同

## 领导者，以及服务器发送的消息

verdict-office-given-up = { $server } 原是任期 { $term } 的领导者，没有看到更高的任期就变成了{ $role }
verdict-log-changed-unasked = { $server } 身为{ $role }，没有收到 AppendEntries 就把日志从 { $before } 改成了 { $after }
verdict-leader-changed-log = { $server } 把日志从 { $before } 改成了 { $after }。领导者从不删除或修改条目
verdict-appended-wrong-term = { $server } 是任期 { $own } 的领导者，追加的条目 { $index } 却带着任期 { $term }
verdict-appended-unasked = { $server } 追加了条目 { $index }，但其中的命令并不是客户端在它担任领导者时交给它的，或者已经追加过
verdict-hint-no-op = 空操作（no-op）的命令是 null，在 Python 中是 None
verdict-hint-forwarding = Wavetank 不支持转发：跟随者忽略命令，客户端随后会改试另一台服务器
verdict-next-not-raised = { $peer } 刚刚确认了条目 { $end }，{ $server } 却让 { -nextIndex }[{ $peer }] 停在 { $next }
verdict-match-falls = { $server } 把 { -matchIndex }[{ $peer }] 从 { $old } 降到了 { $matched }。回复可能乱序到达，所以要保留较大的值
verdict-match-too-high = { $server } { $cause }有了 { -matchIndex }[{ $peer }] = { $matched }，但 { $peer } 在任期 { $term } { $confirmed ->
    [0] 还没有确认任何条目
   *[other] 只确认到条目 { $confirmed }
}。{ $wins ->
    [yes] 领导者在每个任期开始时，都要把其他服务器的 { -matchIndex } 设为 0
   *[no] 成功的回复只确认其 `request` 中的内容：{ -prevLogIndex } 加上条目数
}
verdict-cause-other-server = 因 { $from } 的回复而
verdict-cause-win = 刚成为领导者就
verdict-cause-old-reply = 因较早任期的回复而
verdict-cause-refusal = 因一次拒绝而
verdict-cause-reply = 在收到回复后
verdict-cause-no-reply = 没有收到回复就
verdict-next-below-one = { $server } 把 { -nextIndex }[{ $peer }] 设成了 { $next }，但第一个条目的索引是 1{ $is_refusal ->
    [yes] {"。"}同一次拒绝可能到达不止一次
   *[no] {""}
}
verdict-next-for-other-server = { $server } 因 { $from } 的拒绝，把 { -nextIndex }[{ $peer }] 从 { $old } 降到了 { $next }
verdict-next-for-old-refusal = { $server } 因较早任期的一次拒绝，把 { -nextIndex }[{ $peer }] 从 { $old } 降到了 { $next }
verdict-next-for-old-request = { $server } 把 { -nextIndex }[{ $peer }] 从 { $old } 降到了 { $next }，但 { $peer } 拒绝的只是较早任期的请求
verdict-commit-beyond-log = { $server } 把 { -commitIndex } 提高到了 { $commit }，但它的日志{ $end }
verdict-commit-without-majority = { $server } 提交了条目 { $commit }，但在任期 { $term } 只能确定它存在于 { $names } 上（{ $servers } 台服务器中的 { $count } 台）
verdict-commit-of-old-term = { $server } 是任期 { $term } 的领导者，却通过统计副本提交了任期 { $old } 的条目 { $commit }。只有当前任期的条目才能这样提交
verdict-sent-wrong-term = { $server } 发给 { $to } 的 { $kind } 带着任期 { $term }，但它的 { -currentTerm } 是 { $own }
verdict-sent-wrong-last = { $server } 发送了 { -lastLogIndex } { $last_index } 和 { -lastLogTerm } { $last_term }，但它的日志{ $end }
verdict-sent-without-office = { $server } 只是{ $role }，却向 { $to } 发送了 AppendEntries
verdict-sent-wrong-previous = { $server } 向 { $to } 发送了 { -prevLogIndex } { $prev_index } 和 { -prevLogTerm } { $prev_term }，但它自己在索引 { $prev_index } 处的任期是 { $term }
verdict-sent-missing-previous = { $server } 向 { $to } 发送了 { -prevLogIndex } { $prev_index } 和 { -prevLogTerm } { $prev_term }，但它的日志{ $end }
verdict-sent-wrong-entries = { $server } 发给 { $to } 的条目，并不是它自己日志中紧接 { -prevLogIndex } { $prev_index } 的那些：将落在索引 { $index } 处的不是它的条目 { $index }
verdict-sent-wrong-commit = { $server } 向 { $to } 发送了 { -leaderCommit } { $leader_commit }，但它的 { -commitIndex } 是 { $commit }

## 启动与保存

verdict-started-as = { $server } 启动时的角色是{ $role }
verdict-started-with-commit = { $server } 启动时 { -commitIndex } 是 { $commit }，但该条目尚未提交。它应当从 0 开始
verdict-started-with-term = { $server } 启动时 { -currentTerm } 是 { $own }，但磁盘上的是 { $saved }
verdict-started-with-vote = { $server } 启动时 { -votedFor } 是 { $own }，但磁盘上的是 { $saved }
verdict-started-with-log = { $server } 启动时日志是 { $own }，但磁盘上的是 { $saved }
verdict-placeholder = { $server } 的日志开头有一个占位条目。请只报告真实的条目：列表中第一个条目的索引是 1
verdict-counted-unsaved = { $server } 提交条目 { $commit } 时把自己也算了进去，但它磁盘上的日志只有 { $saved }
verdict-saved-late = { $server } 先向 { $to } 发送了 { $kind }，之后才保存{ $unsaved }
verdict-not-saved = { $server } 向 { $to } 发送了 { $kind }，却没有保存{ $unsaved }
verdict-unsaved-term = 任期 { $term }（当时磁盘上是任期 { $saved }）
verdict-unsaved-vote = 投给 { $vote } 的选票
verdict-unsaved-entry = 条目 { $missing }
verdict-saved-wrong-term = { $server } 保存了任期 { $saved }，但它的 { -currentTerm } 是 { $own }
verdict-saved-wrong-vote = { $server } 在任期 { $term } 保存了 { -votedFor } = { $vote }，覆盖了投给 { $old } 的选票
verdict-saved-wrong-log = { $server } 保存了日志 { $saved }，但它的日志是 { $own }

## 停滞，以及只有完整运行才能发现的问题

verdict-no-leader = 多数派之间可以通信，但 { $seconds } s 内没有服务器成为领导者。最新的任期是 { $latest }
verdict-leaders-lost = 网络正常，却接连有 { $count } 位领导者失去了领导权。领导者必须不断向每台服务器发送 AppendEntries，间隔要远小于选举超时
verdict-command-not-appended = { $leader } 是领导者，却没有追加客户端的命令
verdict-stall = 网络正常运行 { $seconds } s 后，{ $what }
verdict-stall-log = { $server } 的日志仍是 { $log }，而领导者 { $leader } 的是 { $leaders }
verdict-hint-reply = 领导者的每条 AppendEntries 都需要回复
verdict-hint-go-back = { $server } 一直在拒绝，所以 { $leader } 必须继续往前回退
verdict-hint-send = { $leader } 没有发送 { $server } 缺少的条目
verdict-stall-match = { $peer } 已经确认了条目 { $index }，但领导者 { $leader } 的 { -matchIndex }[{ $peer }] 仍是 { $matched }。成功的回复确认了其 `request` 中的内容
verdict-stall-commit = 领导者 { $leader } 的 { -commitIndex } 仍是 { $commit }，但它本任期的条目 { $index } 已经存在于 { $names } 上，构成了多数派
verdict-stall-follower-commit = { $server } 已有条目 { $index }，也收到了 { -leaderCommit } { $told }，但它的 { -commitIndex } 仍是 { $commit }
verdict-stall-leader-commit = { $leader } 仍未通过 { -leaderCommit } 告诉 { $server } 条目 { $index } 已提交
verdict-stall-apply = { $server } 只应用到条目 { $applied }，但它的 { -commitIndex } 是 { $commit }
verdict-single-server = 只有一台服务器的集群无法工作。{ $what }
verdict-not-covered = 这个阶段的测试都没能让你的服务器{ $situation ->
    [Votes] 投出一票
    [Leads] 赢得选举
    [GetsOldVote] 在身为候选人时收到较早一次选举的选票
    [SendsHeartbeat] 发送心跳
    [DeletesConflict] 删除冲突的条目
    [Commits] 作为领导者提交条目
   *[LeadsAgain] 在不重启的情况下再次成为领导者
}，所以有一部分没有测到。请先确认前面的阶段都能通过
verdict-violated = { $property }被违反。{ $what }
verdict-fixed-timeout = 五台服务器每次都恰好在 { $ms } ms 后超时。请从一个范围中抽取选举超时

## 结论出自哪项测试

verdict-scene = { $scene ->
    [neededVote] 选举需要你的一票
    [timeouts] 五台服务器超时
    [roughElection] 被瓜分、重复和迟到的选票
    [lostLeaders] 两次失去领导者
    [repaired] 我们的领导者修复 Figure 7 的日志
    [oneCommand] 三台服务器上的一条命令
    [repairs] 你的领导者修复 Figure 7 的日志
    [ownRepairs] 你的服务器彼此修复图 7 的日志
    [figure8] Figure 8 的旧条目
    [bareMajority] 刚好够多数派
    [clients] 分区期间的客户端
    [crash] 每一步之后都崩溃一次
    [grantedVotes] 你的服务器一再投票
    [refusedVotes] 无法当选的候选人不断请求投票
    [deposed] 你的领导者被罢免
    [singleServer] 只有一台服务器的集群
    [heartbeats] 我们的领导者发送心跳
    [oldLeader] 已被取代的领导者发送心跳
    [idleLeader] 你的领导者无事可做
    [lostEntries] 你的领导者发出的条目丢失了
   *[other] { $scene }
}
verdict-test-drill = 一次演练
verdict-test-scene = 场景“{ $name }”
verdict-test-storm = 风暴 { $seed }
verdict-earlier-stage = 这个测试来自第 { $stage } 阶段，该阶段的规则仍然适用。

## 程序出错。具体情况（$what、$why）为英文

verdict-no-hello = 程序还没有回答 `hello` 就出了问题：{ $what }
verdict-wrong-hello = 程序对 `hello` 的回答是 `{ $answer }`：{ $why }
verdict-program = 程序出了问题：{ $what }
verdict-failed = { $has_place ->
    [yes] { $input }时，它在 { $handler } 处理函数中出错，位置是 { $place }
   *[no] { $input }时，它在 { $handler } 处理函数中出错
}
verdict-not-json = 回答 `{ $answer }` 不是有效的 JSON（{ $why }）
verdict-stray-output = 程序向标准输出写了 `{ $line }`，但标准输出只能用于回答。请把这类文字放进 `printed`，或写到标准错误
verdict-never-started = { $server } 从未启动
verdict-in-handler = { $input }时，在 { $handler } 处理函数中，{ $what }
verdict-step-limit = 运行达到了 { $limit } 步的上限。请检查是否有消息在无休止地相互触发
verdict-flood = { $cause ->
    [rejection] 你的领导者对已经处理过的拒绝再次重试
    [success] 你的领导者不断用新请求回应成功的回复
    [timer] 你的定时器“{ $name }”触发得太频繁
   *[other] 你的服务器不断用更多消息回应 { $name }
}。运行在 { $limit } 步后被停止，其中 { $count } 步{ $cause ->
    [rejection] 在收到拒绝后发送了请求。拒绝可能重复或迟到，每一份都会引发又一串重试。只有被拒绝的请求仍然对应该服务器的 { -nextIndex } 时才重试
    [success] 在收到成功回复后发送了请求。只有对方还需要尚未发送的条目时才再次发送
    [timer] 属于这个定时器。定时器以毫秒计，心跳用 50 左右就够了
   *[other] 是这样的。所示的这一步是 { $server } 第一次再度收到同一条消息
}
verdict-timer-limit = 它同时运行的定时器超过了 { $limit } 个
verdict-invalid-answer = 回答无效：{ $why }

## 使用协议时的疏漏。各条在结论下方单独成行，自带句号，且未必是失败的原因

verdict-reply-call = 要回复，请调用 `{ $call }`。处理函数的返回值不会被发送。
verdict-servers-share = 你的各台服务器共用了数据：其中一台在输入相同、单独运行时给出了不同的回答。所有服务器都在同一个进程中，所以每台都要有自己的变量。
verdict-sender-missing = 你的服务器会读取 `{ $field }`，但它自己发出的 { $kind } 没有在该字段中写明发送者。请同时发送该字段，或改为读取输入的 `from`。
verdict-ignored-types = Wavetank 没有把类型为 { $types } 的消息算作请求或回复。它只认识 { $known }。
verdict-ignored-key = Wavetank 忽略了{ $place }中的 `{ $key }`。你是想写 `{ $meant }` 吗？
verdict-ignored-keys = Wavetank 忽略了{ $place }中的 { $keys }，它在那里只认识 { $known }。
verdict-ignored-place = { $kind ->
    [hello] 对 `hello` 的回答
    [answer] 回答
    [entry] 日志条目
    [saved] 你的 `save` 对象
    [effect] 你的 `{ $name }` 操作
   *[other] 你的 `{ $name }` 对象
}

## 相同的输入得到两种回答：同一条结论的四行

verdict-differs = 相同的输入得到了两种不同的回答。{ $input }时，
verdict-differs-first = 第一次它{ $outcome }；
verdict-differs-second = 第二次它{ $outcome }。
verdict-differs-hint = 请检查是否用到了真实时间、并非来自 `seed` 的随机数，或服务器之间共享的数据。如需随机的超时，请给定时器一个范围
verdict-differs-hint-kit = 请检查是否有服务器共用的全局变量（例如在类之外创建的随机数生成器），或来自操作系统的随机数。如需随机的超时，请给定时器一个范围

## 步骤记录：服务器收到了什么

verdict-input-program = 你的程序启动
verdict-input-in-test = 在{ $test }中：{ $input }
verdict-input-start = { $server } 启动
verdict-input-restart = { $server } 崩溃并重新启动
verdict-input-timer = { $server } 的定时器 `{ $name }` 到期
verdict-input-command = { $server } 收到一条命令
verdict-input-message = { $server } 收到 { $from } 的 { $message } 消息
verdict-input-reply = { $server } 收到 { $from } 对 { $request } 的 { $message } 回复

## 步骤记录：它做了什么。各条或单独列出，或接在“它”之后

verdict-step-sends = 向 { $to } 发送 { $message }
verdict-step-saves = 保存状态
verdict-step-applies = { $single ->
    [yes] 应用条目 { $first }
   *[no] 应用条目 { $first } 至 { $last }
}
verdict-step-sets-timer = 把定时器 `{ $name }` 设为 { $ms } ms
verdict-step-cancels-timer = 取消定时器 `{ $name }`
verdict-step-more = 还做了 { $hidden } 件事
verdict-step-state = 现在是任期 { $term } 的{ $role }，{ -votedFor } { $vote }，日志 { $log }，{ -commitIndex } { $commit }
verdict-step-fields = 持有字段 { $fields }
verdict-step-nothing = 什么也没做
verdict-step-fails = 出错了
verdict-step-runs = 执行 { $file }:{ $lines }
verdict-step-differs = 在重放时回答不同，所以不知道执行了哪些行

## The lines of a step. These are facts, and never say that a line is the cause

verdict-line-does = { $kind ->
    [send] 发给 { $to }
    [reply] 回复 { $to }
    [late] 回复较早的请求
    [timer] 设置定时器 { $what }
    [cancel] 取消定时器 { $what }
    [save] 保存
   *[apply] 应用条目 { $what }
}
verdict-line-did = { $kind ->
    [send] 向 { $to } 发送了 { $what }
    [reply] 回复了 { $to }
    [late] 回复了较早的请求
    [timer] 设置了定时器 `{ $what }`
    [cancel] 取消了定时器 `{ $what }`
    [save] 进行了保存
   *[apply] 应用了条目 { $what }
}
verdict-line-set = 把 `{ $field }` 设为 { $value }
verdict-line = 第 { $line } 行{ $did }。
verdict-lines = 第 { $lines } 行{ $subject ->
    [Message] 发送了消息
    [Request] 向 { $field } 发送了请求
    [Timer] 设置或取消了定时器
    [ElectionTimer] 设置或取消了定时器 `election`
    [Save] 进行了保存
    [Apply] 应用了条目
   *[other] 改变了 `{ $field }`
}。
verdict-line-callers = 这段代码由{ $is_one ->
    [yes] 第
   *[no] 第
} { $lines } 行调用。
verdict-no-line = 这一步没有任何一行{ $subject ->
    [Message] 发送消息
    [Request] 向 { $field } 发送请求
    [Timer] 设置定时器
    [ElectionTimer] 设置定时器 `election`
    [Save] 进行保存
    [Apply] 应用条目
   *[other] 改变 `{ $field }`
}。

## Where printed output ends

verdict-output-cut = [已截断：只保留前 { $limit } 个字符]
verdict-ticks-cut = [已截断：此后只重设自身的定时器，其输出不再保留]
verdict-later-output-cut = [已截断：此后的输出不再保留]

## 故障，以及运行的字幕

verdict-at = { $ms } ms 时，{ $what }
verdict-faults-earlier = （此前还有 { $hidden } 个事件）
verdict-caption-outcome = { $before }它{ $line }。
verdict-caption-printed = { $before }它输出了“{ $line }”。
verdict-caption-end = { $detail }（{ $source }。）{ $cost }{ $last_step }
verdict-run-name = 你的服务器：{ $check ->
    [property] 违反了一条性质
   *[other] { $check }
}

## 各项检查：出处、违反的代价，以及它的要求

verdict-source = { $source ->
    [Handler] 无论输入是什么，处理函数都必须返回
    [Append] Figure 2，AppendEntries
    [AppendArguments] Figure 2，AppendEntries，参数
    [AppendResults] Figure 2，AppendEntries，结果
    [Append1] Figure 2，AppendEntries，第 1 步
    [Append2] Figure 2，AppendEntries，第 2 步
    [Append3] Figure 2，AppendEntries，第 3 步
    [Append4] Figure 2，AppendEntries，第 4 步
    [Append5] Figure 2，AppendEntries，第 5 步
    [VoteArguments] Figure 2，RequestVote，参数
    [Vote1] Figure 2，RequestVote，第 1 步
    [Vote2] Figure 2，RequestVote，第 2 步
    [UpToDate] Figure 2，RequestVote，第 2 步；§5.4.1
    [AllApply] Figure 2，服务器规则，所有服务器，第 1 条
    [AllTerm] Figure 2，服务器规则，所有服务器，第 2 条
    [Candidate1] Figure 2，服务器规则，候选人，第 1 条
    [Candidate2] Figure 2，服务器规则，候选人，第 2 条
    [Candidate3] Figure 2，服务器规则，候选人，第 3 条
    [Candidate4] Figure 2，服务器规则，候选人，第 4 条
    [FollowerTimeout] Figure 2，服务器规则，跟随者，第 2 条
    [Leader1] Figure 2，服务器规则，领导者，第 1 条
    [Leader2] Figure 2，服务器规则，领导者，第 2 条
    [Leader3] Figure 2，服务器规则，领导者，第 3 条
    [Leader4] Figure 2，服务器规则，领导者，第 4 条
    [Figure8] Figure 2，服务器规则，领导者，第 4 条；Figure 8
    [State] Figure 2，状态
    [Persistent] Figure 2，状态，持久状态
    [LeaderState] Figure 2，状态，领导者的易失状态
    [Refusals] Figure 2，两种 RPC 的第 1、2 步
    [TermField] Figure 2，每条消息的 term 字段
    [Compaction] §7
    [SnapshotArguments] 图 13，参数
    [Snapshot5] 图 13，第 5 步；§7
    [Snapshot6] 图 13，第 6 步
    [Snapshot7] 图 13，第 7 步
    [Limit] Wavetank 对一次运行的步数上限
    [Lab] { -manual-go-lab }
    [Figure3] Figure 3
    [AppendOnly] Figure 3，领导者只追加
    [Figure4] Figure 4
    [StartRole] Figure 4；§5.2
    [Protocol] { -manual-protocol }
    [WriteYourOwn] { -manual-write-your-own }
    [Basics] §5.1
    [Replication] §5.1、§5.3
    [Election] §5.2
    [Safety] §5.4
    [Membership] §6
    [Clients] §8
   *[other] { $source }
}
verdict-cost = { $cost ->
    [TwoLeaders] 同一任期可能出现两位领导者，互相覆盖对方的条目。
    [StaleLeader] 已被取代的领导者可能继续工作，覆盖较新的条目。
    [LostWrite] 客户端已被告知写入完成，这次写入却可能丢失。
    [LogsDiffer] 各服务器可能在同一索引处应用不同的命令。
    [NoLeader] 集群可能一直没有领导者。
    [LateLeader] 一台无法胜选的服务器可能让其他服务器一直不发起选举。
    [Elections] 不必要的选举会赶走正常的领导者。
    [NoProgress] 客户端会永远等下去。
    [Behind] 跟随者会永远落后。
    [Slow] 条目会被不必要地重发。
    [WrongState] 状态机与日志不再一致，客户端会得到错误的结果。
    [Untested] 无法继续测试这台服务器。
    [Unrepeatable] 失败无法重现，也无法缩短。
    [OffByOne] Wavetank 读到的每个索引都会差一。
    [ForgottenPromise] 如果在两者之间崩溃，服务器会忘记自己的承诺。
    [WrongWinner] 不该胜选的服务器可能胜选并抹掉已提交的条目，或者无人胜选。
    [RefusalIgnored] 被拒绝的请求仍然生效。
    [SplitVotes] 候选人同时超时，一次又一次地瓜分选票。
    [LateElection] 已被取代的领导者可能推迟下一次选举。
    [EarlyApply] 跟随者会过早应用条目，或永远不应用。
    [Miscounted] 领导者会把这台服务器没有的条目也统计进去。
    [ErasedEntries] 迟到的消息会抹掉领导者已统计过的条目，写入可能因此丢失。
    [AppliedTwice] 条目可能被应用两次。
    [WrongCommands] 命令会丢失，或被应用两次。
    [StaleReply] 较早任期的回复可能造成第二位领导者，或使写入丢失。
    [BeforeLog] 下一条 AppendEntries 会指向日志起点之前的条目。
    [BrokenGuarantee] Raft 的一项保证被破坏了。
    [Crash] 服务器会在这里崩溃。
    [Nothing] 只要没有条目被应用两次，就没有影响。
    [LikeLostMessage] 不会比丢失一条消息更糟。
    [SafeAmongOwnKind] 只有当所有服务器总是发送日志的全部剩余部分时，这才安全。遇到其他领导者时，服务器可能在同一索引处应用不同的命令。
    [LaterElection] 无法当选的候选人每参选一次，就可能把下一次选举推迟一个超时。
    [SameRivals] 超时几乎相同的两台服务器可能连续多次瓜分选票。
    [EarlyElection] 领导者正常时跟随者也可能超时，从而多出一次选举。
    [NoSingleServer] 只有一台服务器的集群什么也做不了。更大的集群不受影响。
    [BusyCore] 它会占满一个处理器核心，可能使课程的测试超时。
    [GrowingLog] 日志会无限增长。
    [ZeroField] 解码的一方只会得到它的零值。
    [CourseTest] Raft 允许这样做，但课程的测试可能失败。
    [Frozen] 重启之前，这台服务器不会再做任何事。
    [Flood] 这些消息挤占了其他所有工作，运行无法完成。
    [NoHarmSeen] 这偏离了 Figure 2，但在这些运行中没有造成危害。
    [Unproven] 那里的错误不会被发现。
    [WrongScale] 即使服务器遵守所有规则，依赖时间的测试也可能失败。
   *[other] { $cost }
}
verdict-rule = { $check ->
    [protocol] 程序对每个输入都用一行 JSON 回答，格式须符合协议。
    [deterministic] 相同的输入必须总是得到相同的回答。
    [noPlaceholderEntry] 报告的日志只包含真实的条目，第一个条目的索引是 1。
    [termSurvivesCrash] 服务器先保存 { -currentTerm } 再告诉别人，重启后要把它读回来。
    [voteSurvivesCrash] 服务器先保存 { -votedFor } 再发出相关的消息，重启后要把它读回来。
    [logSurvivesCrash] 服务器先保存条目再确认它们，重启后要把它们读回来。
    [startAsFollower] 无论之前是什么角色，服务器启动时都是跟随者，{ -commitIndex } 为 0。
    [replyAfterFsync] 先保存，再发送：消息所承诺的内容必须已经落盘。
    [leaderCountsSelfWhenDurable] 领导者自己的副本保存之后，才能计入多数派。
    [adoptHigherTerm] 服务器在请求或回复中看到更高的任期，就要采用这个任期。
    [termNeverFalls] { -currentTerm } 只增不减。
    [termOnlyByRule] 只有发起选举或得知更高的任期时，任期才会改变。
    [stepDownOnHigherTerm] 领导者或候选人看到更高的任期，要立即变为跟随者。
    [refuseStaleVoteRequest] 任期低于投票者的候选人得不到选票。
    [oneVotePerTerm] 在每个任期中，服务器最多投票给一个候选人。
    [voteKeptWithinTerm] { -votedFor } 一旦设定，在任期改变之前就保持不变。
    [recordVote] { -votedFor } 记录的必须正是本任期得到这台服务器选票的候选人。
    [grantVote] 只要候选人的任期没有过时、日志不落后，而选票还没给别人，就要投给它。
    [logUpToDate] 日志落后于投票者的候选人得不到选票。
    [lastTermFirst] 比较两份日志时，先看最后一个条目的任期：任期大的更新，与长度无关。
    [lengthBreaksTies] 如果两份日志的最后任期相同，候选人的日志不能比投票者的短。
    [clearVoteInNewTerm] 每个新任期都有新的一票，所以任期增大时要清空 { -votedFor }。
    [sendCurrentTerm] 每条请求和回复都要带上发送者的 { -currentTerm }。
    [stopAfterRefusal] 一旦拒绝，处理就到此为止：不再执行该请求的其余步骤。
    [startElection] 选举定时器到期时，跟随者把任期加一，成为候选人。
    [newElectionOnTimeout] 候选人要让选举定时器保持运行，到期后在下一个任期重试。
    [electionTimerRuns] 不是领导者的服务器，选举定时器必须始终在运行。
    [voteForSelf] 新的候选人把票投给自己，并记入 { -votedFor }。
    [askAllServers] 新的候选人要向其他每台服务器请求投票。
    [describeLastEntry] { -lastLogIndex } 和 { -lastLogTerm } 描述候选人的最后一个条目；日志为空时都是 0。
    [quorumOfAll] 候选人需要全体服务器中过半数的选票，没有回复的服务器也算在总数里。
    [countOnlyGranted] 只有 { -voteGranted } 为 { -true } 的回复才算选票。
    [countVotesOnce] 每台服务器的选票只算一次，无论它的回复到达多少次。
    [leadOnMajority] 候选人得到多数派的选票（包括自己的一票）后，立即成为领导者。
    [resetTimerOnGrant] 服务器投出选票时，要重置选举定时器。
    [voteTimerOnlyOnGrant] 跟随者拒绝投票时，不重置选举定时器。
    [randomisedTimeouts] 每次选举超时都随机选取，这样服务器很少会同时超时。
    [electLeader] 只要多数派能相互通信，就应当很快选出领导者。
    [refuseStaleAppend] 来自较低任期的 AppendEntries 要被拒绝，且不产生任何影响。
    [candidateStepsBack] 候选人收到本任期领导者的消息后，放弃竞选并跟随它。
    [resetTimerOnAppend] 当前领导者的每条 AppendEntries 都会重置选举定时器，即使日志不匹配。
    [appendTimerOnlyCurrent] 来自较低任期的 AppendEntries 不会重置选举定时器。
    [leaderKeepsOffice] 领导者在得知更高的任期之前，一直是领导者。
    [onlyLeaderSends] 只有领导者才发送 AppendEntries。
    [sendHeartbeats] 领导者要不断向每台服务器发送 AppendEntries，频繁到没有选举定时器会到期。
    [describePreviousEntry] { -prevLogIndex } 和 { -prevLogTerm } 描述领导者日志中紧挨在所发条目之前的那个条目。
    [sendOwnEntries] 请求中的条目必须是领导者日志中紧接 { -prevLogIndex } 的条目，中间不能有空缺。
    [sendCommitIndex] 每条 AppendEntries 中的 { -leaderCommit } 就是领导者自己的 { -commitIndex }。
    [prevLogIndex] 如果日志还没到 { -prevLogIndex }，跟随者要拒绝请求。
    [prevLogTerm] 如果 { -prevLogIndex } 处条目的任期不是 { -prevLogTerm }，跟随者要拒绝请求。
    [heartbeatChecked] 不带条目的 AppendEntries 也要同样与日志核对。
    [acceptMatchingEntries] 只要任期没有过时、前一个条目匹配，跟随者就要接受请求并回复。
    [appendOnlyNew] 跟随者已有的条目不再重复追加。
    [deleteConflicts] 如果新条目与已有条目索引相同而任期不同，已有条目必须删除。
    [appendNewEntries] 跟随者接受请求后，其中的每个条目都要在日志中正确的索引处。
    [truncateOnlyOnConflict] 只有新条目与已有条目索引相同而任期不同时，才删除条目。
    [newTailReplacesSuffix] 删除冲突的条目时，它后面的所有条目也一并删除。
    [commitUpToLeaderCommit] 跟随者的 { -commitIndex } 不能超过领导者通过 { -leaderCommit } 告知的值。
    [commitUpToLastNew] 跟随者最多提交到请求所及之处：{ -prevLogIndex } 加上条目数。
    [commitNeverFalls] 服务器运行期间，{ -commitIndex } 只增不减。
    [followLeaderCommit] 跟随者接受请求后，要在请求所及的范围内把 { -commitIndex } 提高到 { -leaderCommit }。
    [onlyLeaderAppends] 不是领导者的服务器要忽略命令，日志只能通过 AppendEntries 改变。
    [leaderAppendOnly] 领导者只在日志末尾追加，不改动已有的条目。
    [appendCommand] 领导者把客户端的每条命令追加到日志一次，并标上当前任期。
    [resetMatchIndex] 新领导者对别人的日志一无所知，所以每个 { -matchIndex } 都从 0 开始。
    [creditTheSender] 一条回复只改变其发送者的 { -nextIndex } 和 { -matchIndex }。
    [matchFromRequest] { -matchIndex } 最多提高到被接受的请求所及之处：{ -prevLogIndex } 加上条目数。
    [dropStaleReplies] 只有针对本任期、当前角色下所发请求的回复才算数。
    [nextIndexAtLeastOne] 被拒绝后 { -nextIndex } 会减小，但不能小于 1。
    [backOffOnlyOnMismatch] 只有跟随者因日志不匹配而拒绝时，领导者才减小 { -nextIndex }。
    [commitAfterQuorum] 领导者确知多数派拥有某个条目之后，才能提交它。
    [commitOnlyCurrentTerm] 领导者只为本任期的条目统计副本；更早的条目随之一并提交。
    [applyOnlyCommitted] { -commitIndex } 到达某个条目之后，才能应用它。
    [applyOnce] 在两次启动之间，服务器对每个条目只应用一次。
    [applyInOrder] 条目从索引 1 开始按日志顺序应用，不跳过任何命令。
    [raiseMatchIndex] 跟随者接受条目后，领导者要提高它对应的 { -matchIndex } 和 { -nextIndex }。
    [retryAfterMismatch] 跟随者的日志不匹配时，领导者要减小 { -nextIndex }，并从那里重试。
    [sendNewEntries] 领导者向每个跟随者发送从 { -nextIndex } 开始的条目，直到对方全部拥有。
    [commitOnMajority] 多数派拥有领导者本任期的某个条目后，领导者要把 { -commitIndex } 提高到那里。
    [applyCommitted] 每台服务器都要应用 { -commitIndex } 及其之前的所有条目。
    [property] 无论发生什么崩溃或丢失，Raft 的各项保证在任何时刻都必须成立。
    [handlerFails] 即使消息迟到、重复或出乎意料，处理函数也必须正常结束。
    [commitFallsByMin] 较短的请求可能经由 min() 使 { -commitIndex } 变小，但保留较大的值更稳妥。
    [matchIndexFalls] 在一个任期内 { -matchIndex } 应当只增不减，即使较早的回复迟到。
    [backOffOnOldRefusal] 对较早任期请求的拒绝与日志无关，所以 { -nextIndex } 不必改变。
    [raiseNextIndex] 跟随者接受条目后，它的 { -nextIndex } 要移到这些条目之后。
    [heartbeatOnElection] 新领导者立即向每台服务器发送心跳。
    [heartbeatInterval] 心跳的间隔要短于最短的选举超时。
    [singleServer] 单台服务器自己就是多数派，所以它不需要任何回复就能当选和提交。
    [deadlock] 任何 goroutine 都不能永远等待一把锁。
    [endlessMessages] 只有当回复改变了要发送的内容时，服务器才立即重发请求。
    [restoreSnapshot] 被应用的快照必须是其索引处的状态。
    [startResult] Start 返回服务器是否为领导者、所在的任期，以及命令将被应用的索引。
    [saveSnapshot] 保存的快照必须覆盖保存的日志之前的全部内容。
    [sendOwnSnapshot] InstallSnapshot 携带的必须是 lastIncludedIndex 处的状态。
    [snapshotOnlyIfNewer] 快照只能取代更旧的快照。
    [snapshotKeepsSuffix] 快照最后一个条目之后的条目必须保留。
    [discardConflictingLog] 与快照冲突的日志必须丢弃。
    [snapshotKeepsLastEntry] 服务器必须记住快照最后一个条目的索引和任期。
    [trimLog] 快照取代它所覆盖的条目。
    [lowerCaseField] 要发送或保存的字段必须以大写字母开头。
    [slowElection] 几秒之内就能选出领导者。
    [manyRpcs] 空闲的领导者每秒大约发送十次心跳。
    [noOpEntry] 实验的日志只包含 Start 的命令。
    [slowBacktracking] 领导者一次跳过一整个任期的冲突条目。
    [busyLoop] 用于等待的循环必须休眠或阻塞。
    [timeoutInRange] 选举超时应在 50 到 5000 毫秒之间。
    [coverage] 只有测试让服务器经历了所需的每种情形，这个阶段才算通过。
   *[other] { $check }
}

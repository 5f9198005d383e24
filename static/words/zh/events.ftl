# 服务器、消息和客户端发生了什么：每个事件一句话，句末没有句号。分句没有主语，接在服务器名之后。

event-more = { $first }。{ $next }
event-does = { $server } { $does }
event-does-too = 它{ $does }
event-sent-before-crash = 这条消息是 { $server } 在崩溃之前发出的
event-waits-for-disk = { $server } 的磁盘很慢，它的消息要等写盘完成
event-rule-off = 这里有一条规则已停用：{ $rule }
event-bare = 发生了某件事，但没有已知的细节

## 占投票成员的多少

event-share = { $all_vote ->
    [yes] { $all } 台服务器中的 { $some } 台
   *[no] { $all } 个投票成员中的 { $some } 个
}
event-share-joint = { $all } 个新投票成员中的 { $some } 个，{ $all_old } 个旧投票成员中的 { $some_old } 个

## 服务器因一条消息而放弃什么：分句

event-steps-down = 退位
event-abandons-candidacy = 放弃竞选
event-abandons-pre-vote = 放弃预投票
event-for-higher-term = { $does }：任期 { $term } 已经开始
event-for-older-leader = { $does }（它追随较早任期 { $term } 的领导者 { $leader }）

## 任期

event-higher-term = { $then ->
    [leader] { $to } 退位：它从 { $from } 得知任期 { $term } 已经开始
    [candidate] { $to } 放弃竞选：它从 { $from } 得知任期 { $term } 已经开始
    [pre-candidate] { $to } 放弃预投票：它从 { $from } 得知任期 { $term } 已经开始
    [follower] { $to } 从 { $from } 得知任期 { $term } 已经开始
   *[keeps-role] { $to } 采用了 { $from } 回复中的任期 { $term }，但保持原来的角色
}
event-stale-reply = { $to } 忽略 { $from } 对 { $request } 的回复：它回复的是任期 { $asked } 的请求，而 { $to } 已处于任期 { $term }
event-leads-on = { $to } 收到 { $from } 来自更高任期 { $term } 的 { $request }。它采用了该任期，但没有回复，仍然担任领导者。在正确的 Raft 中，它会退位
event-two-leaders = { $same ->
    [yes] { $to } 收到 { $from } 来自任期 { $term } 的 { $request }，而它自己就是该任期的领导者。什么都没有改变。在正确的 Raft 中，任何任期都不会有两个领导者
   *[no] { $to } 收到 { $from } 来自任期 { $sent } 的 { $request }，而它自己是任期 { $term } 的领导者。什么都没有改变。在正确的 Raft 中，它会拒绝该请求
}

## 选举定时器和候选人

event-election-timeout = { $server } 超时
event-starts-election = { $again ->
    [yes] { $server } 再次超时，成为任期 { $term } 的候选人
   *[no] { $server } 超时，成为任期 { $term } 的候选人
}
event-becomes-candidate = { $again ->
    [yes] 它再次成为候选人，任期为 { $term }
   *[no] 它成为任期 { $term } 的候选人
}
event-after-split-vote = 任期 { $term } 以选票瓜分告终
event-keeps-waiting = { $heard ->
    [yes] 它不发起选举：它最近收到过领导者的消息，而该领导者可能仍持有租约
   *[no] 它不发起选举：它刚刚启动，而某个领导者可能仍持有租约
}
event-asks-for-pre-votes = { $again ->
    [yes] 它再次请求任期 { $term } 的预投票
   *[no] 它在发起任期 { $term } 的选举之前先请求预投票
}
event-knows-no-cluster = 它还不属于任何集群，正在等待被添加
event-has-no-vote = 它不是投票成员，所以不发起选举
event-forgets-leader = { $server } 不再把 { $leader } 视为领导者

event-repeats-vote-request = { $pre ->
    [yes] { $server } 仍未得到 { $to } 的回复，于是重发预投票请求
   *[no] { $server } 仍未得到 { $to } 的回复，于是重发投票请求
}
event-no-majority-yet = { $pre ->
    [yes] { $server } 尚未获得多数派的预投票
   *[no] { $server } 在任期 { $term } 中尚未获得足够的选票
}。{ $why ->
    [waits] 待任期和选票落盘后，它会重发请求
    [alone] 它自己的选票尚未落盘
   *[answered] 其他投票成员都已回复，所以它不再询问
}

## 投票

event-votes = { $again ->
    [yes] 重申在任期 { $term } 中投给 { $candidate } 的选票
   *[no] 在任期 { $term } 中投票给 { $candidate }
}
event-votes-in-own-term = 在任期 { $term } 中投票给 { $candidate }，以答复任期 { $asked } 的请求
event-refuses-vote = 拒绝在任期 { $term } 中投票给 { $candidate }：{ $why }

event-ignores-vote-request = { $voter } 拒绝 { $candidate } 在任期 { $term } 中的投票请求，并留在任期 { $own }：{ $why }
event-leader-wants-election = 这次选举是由领导者要求的，所以 { $voter } 不会拒绝参与投票

event-is-leader = 它自己就是领导者
event-heard-leader = 它最近收到过领导者的消息
event-just-started = 它刚刚启动，而某个领导者可能仍持有租约
event-is-in-term = 它已处于任期 { $term }
event-voted-already = { $itself ->
    [yes] 它已投票给自己
   *[no] 它已投票给 { $other }
}
event-log-taken-for-old = 它认为 { $candidate } 的日志陈旧，但事实并非如此
event-log-behind = { $candidate } 的日志不够新
event-log-empty = { $candidate } 的日志为空，而 { $voter } 的不为空
event-log-of-older-term = { $candidate } 的最后一个条目来自任期 { $term }（lastLogTerm），而 { $voter } 的来自任期 { $own_term }
event-log-shorter = 两份日志的最后任期都是 { $term }，但 { $candidate } 的日志止于条目 { $last }（lastLogIndex），而 { $voter } 的止于条目 { $own_last }

event-wins = { $majority ->
    [yes] { $candidate } 成为任期 { $term } 的领导者。{ $voters } 投票给它（{ $share }）
   *[no] { $candidate } 未获多数票却成为任期 { $term } 的领导者。只有 { $voters } 投票给它（{ $share }）
}
event-wins-somehow = { $candidate } 获得足够的选票，成为任期 { $term } 的领导者
event-candidates = { $candidates } 竞选任期 { $term } 的领导者
event-would-win = { $majority ->
    [yes] { $candidate } 已获得 { $voters } 的预投票（{ $share }）
   *[no] { $candidate } 只获得了 { $voters } 的预投票（{ $share }）
}
event-would-win-somehow = { $candidate } 已获得足够的预投票
event-majority-of-answers = 这是已回复的服务器中的多数：{ $answered }
event-stale-votes = 其中包括 { $voters } 在较早任期中的选票
event-votes-counted-twice = 加上重复的选票，共计 { $counted } 票

event-vote-without-effect = { $granted ->
    [yes] { $voter } 的选票不起作用
   *[no] { $voter } 的拒绝不起作用
}：{ $why ->
    [counted] { $candidate } 已经计入了它
    [leader] { $candidate } 已经是领导者
   *[over] { $candidate } 已不是候选人
}
event-vote-refused = { $candidate } 得知 { $voter } 拒绝在任期 { $term } 中投票给它
event-vote-counted = { $candidate } 收到 { $voter } 的选票。在任期 { $term } 中，它已有 { $voters } 的选票（{ $share }），尚未达到多数派
event-vote-not-all = { $candidate } 收到 { $voter } 的选票。它在任期 { $term } 中已获得 { $voters } 的选票（{ $share }），但日志为空时需要全部选票
event-vote-received = { $candidate } 收到 { $voter } 的选票，但要赢得任期 { $term } 的选举还需要更多

event-grants-pre-vote = { $voter } 同意 { $candidate } 对任期 { $term } 的预投票，而 { $voter } 自身没有任何改变
event-refuses-pre-vote = { $voter } 拒绝 { $candidate } 对任期 { $term } 的预投票：{ $why }
event-pre-vote-too-late = { $voter } 对任期 { $term } 的预投票回复不起作用：{ $candidate } 已不再等待它
event-pre-vote-answered = { $granted ->
    [yes] { $candidate } 收到 { $voter } 对任期 { $term } 的预投票
   *[no] { $candidate } 得知 { $voter } 拒绝了对任期 { $term } 的预投票
}

## 心跳和 AppendEntries

event-heartbeats = { $snapshots ->
    [yes] { $server } 向 { $to } 发送心跳、缺少的条目或快照分块
   *[no] { $server } 向 { $to } 发送心跳或缺少的条目
}
event-no-heartbeats = { $waits ->
    [yes] 待磁盘写入完成后，{ $server } 会向跟随者发送 AppendEntries
   *[no] { $server } 没有可以发送心跳的跟随者
}

event-rejects-old-append = { $to } 拒绝 { $from } 的 AppendEntries：它来自任期 { $sent }，而 { $to } 已处于任期 { $term }
event-rejects-append = 拒绝 { $from } 的 AppendEntries：{ $why }
event-hears-leader = { $new ->
    [yes] 现在跟随 { $from }
   *[no] 收到 { $from } 的心跳，重置选举定时器
}
event-learns-commit = 从 { $leader } 得知{ $entries } 已提交
event-discards-command = 丢弃任期 { $term } 的 { $command }（条目 { $index }）
event-entries = { $fate ->
    [stored] 追加来自 { $leader } 的{ $entries }
    [replacing] 改用 { $leader } 的{ $entries }
    [deleted] 丢弃{ $entries }，以便与 { $leader } 的日志一致
    [cut] 未检查是否与 { $leader } 的日志冲突就丢弃{ $entries }
    [kept] 不顾与 { $leader } 的日志冲突，保留{ $entries }
   *[present] 已经有来自 { $leader } 的{ $entries }
}

event-log-too-short = { $last ->
    [0] 它的日志为空。它在 prevLogIndex { $prev } 处没有条目
   *[other] 它缺少条目 { $prev }。请求的 prevLogIndex 为 { $prev }，而它的日志止于条目 { $last }
}
event-other-term = 它的条目 { $prev } 来自任期 { $own }，而不是任期 { $leaders }。请求的 prevLogIndex 为 { $prev }，prevLogTerm 为 { $leaders }

event-heartbeat-answered = { $leader } 收到 { $follower } 对心跳的回复
event-log-matches = { $leader } 得知 { $follower } 的日志到条目 { $upto } 为止与自己的一致
event-acknowledged = { $leader } 收到 { $follower } 对{ $entries } 的确认
event-log-differs = { $lowered ->
    [yes] { $follower } 拒绝了 { $leader } 的 AppendEntries，所以 { $leader } 调低 { $follower } 的 nextIndex 并重试
   *[no] { $leader } 忽略 { $follower } 的拒绝，因为它针对的是较早的 AppendEntries，或 { $follower } 已确认过的条目
}
event-hint-short = { $follower } 拒绝了 { $leader } 的 AppendEntries，所以 { $leader } 调低 { $follower } 的 nextIndex 并重试。{ $follower } 提示自己从索引 { $index } 起没有条目
event-hint-term = { $follower } 拒绝了 { $leader } 的 AppendEntries，所以 { $leader } 调低 { $follower } 的 nextIndex 并重试。{ $follower } 提示自己任期 { $term } 的条目从索引 { $index } 开始，因此 { $leader } 可以退到该索引，或退到自己该任期的条目之后
event-append-rejected = { $leader } 得知 { $follower } 拒绝了它的 AppendEntries
event-leads-no-more = { $follower } 对 { $request } 的回复不起作用：{ $leader } 已不是领导者
event-stale-refusal = { $follower } 因 { $leader } 的任期较早而拒绝了它的请求。这与 { $follower } 的日志无关

## 提交

event-commits = { $majority ->
    [yes] { $assumed ->
        [yes] { $leader } 提交{ $entries }。它计入了 { $on }（{ $share }）
       *[no] { $leader } 提交{ $entries }。{ $on } 已确认（{ $share }）
    }
   *[no] { $leader } 未获多数派确认就提交{ $entries }。它只计入了 { $on }（{ $share }）
}
event-commits-somehow = { $leader } 提交{ $entries }
event-command-at = 命令 { $command }（条目 { $index }）
event-commits-early = { $leader } 在得知多数派拥有副本之前就提交{ $entries }
event-commits-no-old-term = { $follower } 确认了到条目 { $upto } 为止的日志，但 { $leader } 还不能提交。副本足够的最后一个条目来自任期 { $old }，而不是当前任期 { $term }

## 快照

event-rejects-snapshot = { $to } 拒绝 { $from } 到条目 { $upto } 为止的快照：它发送于任期 { $sent }，而 { $to } 已处于任期 { $term }
event-receives-snapshot = 收到 { $from } 到条目 { $upto } 为止的快照
event-ignores-snapshot = 忽略该快照，因为 commitIndex 已涵盖其中的内容
event-receives-piece = 收到 { $from } 到条目 { $upto } 为止的快照的第 { $first_byte }–{ $last_byte } 字节
event-asks-for-rest = 请求其余部分
event-installs-snapshot = 用 { $from } 到条目 { $upto } 为止的快照替换自己的状态机
event-log-under-snapshot = { $log ->
    [kept] 保留日志中其后的条目
    [lost] 丢弃整个日志，包括其后的条目
   *[differs] 不保留日志中的任何条目，因为其中没有索引和任期都相同的条目
}

event-snapshot-installed = { $sends ->
    [yes] { $leader } 得知 { $follower } 已拥有到条目 { $upto } 为止的整个快照。{ $leader } 继续发送其后的内容
   *[other] { $leader } 得知 { $follower } 已拥有到条目 { $upto } 为止的整个快照
}
event-snapshot-wanted = { $sends ->
    [yes] { $leader } 得知 { $follower } 需要从第 { $byte } 字节开始的快照。它发送从该处开始的分块
    [no] { $follower } 曾请求从第 { $byte } 字节开始的快照，但 { $leader } 已不再等待这条回复
   *[unknown] { $leader } 得知 { $follower } 需要从第 { $byte } 字节开始的快照
}
event-takes-snapshot = { $server } 生成到条目 { $upto } 为止的快照，并写入磁盘

## 磁盘

event-written = { $lies ->
    [yes] { $server } 的磁盘声称写入完成：{ $what }
   *[no] { $server } 写盘完成：{ $what }
}
event-write-some = 一些数据
event-write-state = 状态机的快照
event-write-snapshot = { $from } 到条目 { $upto } 为止的快照
event-write-own-snapshot = 它自己到条目 { $upto } 为止的快照
event-write-shorter-log = 截短后的日志
event-write-own-vote = 在任期 { $term } 中投给自己的选票
event-write-vote = 在任期 { $term } 中投给 { $candidate } 的选票
event-write-term = { $new ->
    [yes] 新的任期 { $term }
   *[no] 任期 { $term }，没有选票
}
event-write-term-first = 任期 { $term }（尚不包括选票）

event-compacts-log = 它丢弃已包含在快照中的日志条目
event-requests-votes = 它向 { $to } 请求投票
event-sends-vote = 它把选票发送给 { $to }
event-sends-replies = { $count ->
    [1] 它向 { $to } 发送回复
   *[other] 它向 { $to } 发送 { $count } 条消息
}
event-sends-waiting = 它向 { $to } 发送等待中的消息

## 配置

event-configuration = { $why ->
    [entry] { $server } 立即采用配置 { $members }
    [deleted] 含有较新配置的条目已被删除，所以 { $server } 恢复使用配置 { $members }
    [snapshot] { $server } 采用快照中的配置 { $members }
    [joint] 联合配置已提交，所以 { $server } 立即改用配置 { $members }
   *[other] { $server } 现在使用配置 { $members }
}
event-promotes = { $promoted } 追上日志后可以投票：{ $server } 立即采用配置 { $members }
event-configuration-committed = 配置 { $members } 已提交
event-leaves-at-once = { $server } 不是该配置中的投票成员，因此退位
event-leaves = { $server } 退位，因为一个不包含它作为投票成员的配置已提交

event-catch-up-fails = { $single ->
    [yes] { $leader } 取消成员变更：{ $learners } 追赶得不够快，仍为学习者
   *[no] { $leader } 取消成员变更：并非所有新服务器都追赶得够快，它们仍为学习者
}。请在日志复制追上之后重试
event-round-too-long = { $single ->
    [yes] { $learners } 未能及时追上 { $leader }，所以再进行一轮
   *[no] 并非所有新服务器都及时追上了 { $leader }，所以再进行一轮
}

## 领导权：转移、多数派检查、租约、读取

event-receives-timeout-now = 收到 { $from } 的 TimeoutNow，即立即接任的请求
event-starts-no-election = { $why ->
    [old] 不发起选举，因为该请求来自较早的任期
    [leads] 不发起选举，因为它已经是领导者
   *[no-vote] 不发起选举，因为它不是投票成员
}
event-sends-timeout-now = { $caught_up ->
    [yes] { $to } 已追上日志，所以 { $leader } 向它发送 TimeoutNow，即立即接任的请求
   *[no] { $leader } 向 { $to } 发送 TimeoutNow，即立即接任的请求，尽管 { $to } 可能尚未追上日志
}
event-leaves-by-transfer = { $leader } 不是已提交配置中的投票成员，它在退位之前把领导权转移给 { $to }
event-transfer-fails = { $manual ->
    [yes] { $server } 向 { $to } 转移领导权的定时器由手动触发
   *[no] { $server } 向 { $to } 转移领导权已超时
}
event-transfer-ends = { $leads_on ->
    [yes] { $server } 取消转移，继续担任领导者，并重新接受命令
   *[no] { $server } 取消转移并退位，因为它不是配置中的投票成员
}
event-appends-what-waited = { $server } 追加此前等待的命令：{ $entries }
event-turns-waiting-away = { $server } 已不是领导者，因此拒绝 { $clients } 等待中的命令

event-quorum-check = { $leads_on ->
    [yes] { $leader } 继续担任领导者：它与 { $share }（{ $heard }）保持着联系
   *[no] { $alone ->
        [yes] { $leader } 退位：它最近没有收到其他投票成员的消息
       *[no] { $leader } 退位：它只与 { $share }（{ $heard }）保持着联系
    }
}
event-quorum-check-needless = { $server } 不再需要检查自己能否联系到多数派
event-considers-votes-again = { $manual ->
    [yes] { $server } 又可以投票了，因为它的粘性定时器由手动触发
   *[no] { $server } 又可以投票了，因为在最短选举超时时间内没有收到任何领导者的消息
}

event-lease-expires = { $server } 的租约，或它获取租约的尝试，已经到期。没有租约时，{ $server } 通过 ReadIndex 回答读请求
event-reads = { $confirmed ->
    [yes] 多数派已确认 { $server } 仍是领导者，所以 { $server } 回答 { $clients } 的读请求
   *[no] { $server } 回答 { $clients } 的读请求
}
event-reads-by-lease = { $server } 凭租约回答 { $clients } 的读请求
event-command-skipped = { $why ->
    [applied] 已经应用过的命令不会再次应用
    [late] 到达过晚的命令不会应用
   *[no-session] 没有会话的命令不会应用
}

## 保存过的运行

event-run-place = 事件 { $event }（{ $time }）
event-run-differs-by = 不晚于{ $by }
event-run-differs-between = 在{ $same_until }之后，不晚于{ $by }
event-run-differs = { $earlier ->
    [yes] 本次运行的重放与保存时不同。第一处差异出现的位置：{ $place }。它由较早的版本创建（语义版本 { $made_by }；当前版本为 { $semantics }），而当前版本对某些情况的模拟有所不同。
   *[no] 本次运行的重放与保存时不同。第一处差异出现的位置：{ $place }。它与当前版本使用相同的语义（{ $semantics }），所以要么文件被改动过，要么程序有缺陷。
}
event-run-unmarked = 本次运行由较早的版本创建（语义版本 { $made_by }；当前版本为 { $semantics }），且没有保存可供比较的摘要，因此在这里的运行可能有所不同。

## 当前的状况。第一句是标题。

situation-too-few = { $count ->
    [0] 没有投票成员在运行
   *[other] 只有 { $share }在运行
}：{ $leads ->
    [yes] 无法提交任何条目
   *[no] 无法选出领导者
}
situation-not-connected = 没有服务器能联系到多数派：{ $leads ->
    [yes] 无法提交任何条目
   *[no] 无法选出领导者
}
situation-all-lost = 网络会丢失每一条消息
situation-needs = { $joint ->
    [yes] 联合共识需要新旧投票成员各自的多数派
   *[no] 多数派需要 { $enough } 台
}
situation-stuck = { $alone ->
    [yes] { $leader } 无法提交 { $what }：它联系不到其他任何服务器
   *[no] { $leader } 无法提交 { $what }：它只能联系到 { $share }
}
situation-cannot-hear = { $leader } 无法提交 { $what }：它的消息能到达 { $unheard }，但它收不到回复
situation-replaced = 它还不知道 { $new } 已是任期 { $term } 的领导者
situation-new-writes = 新的写入
situation-leaders = 现在有 { $count } 个领导者：{ $leaders }
situation-leader = { $server }（任期 { $term }）
situation-leaders-allowed = Raft 允许这种情况：{ $old } 还不知道任期 { $term }，但它无法提交此后的写入
situation-client-waits = { $client } 在等待已崩溃的 { $server }
situation-client-timeout = 它要等到超时才能尝试其他服务器
situation-client-misses = 现在的领导者是 { $leader }，但 { $client } 要等到超时才能重试
situation-split = 选票被瓜分：没有候选人能赢得任期 { $term }
situation-next-election = 下一次超时会发起新的选举
situation-never-committed = 被丢弃的内容从未提交，所以 Raft 允许这样做
situation-violated = { $property }被违反。{ $what }

## 运行他人代码的服务器

event-guest-input = { $input ->
    [election] { $server } 超时
    [timer] { $server } 的一个定时器到期
    [command] { $server } 收到一条命令
   *[start] { $server } 以你的代码启动
}
event-guest-receives = { $server } 收到 { $from } 的{ $what }
event-guest-role = 现在是任期 { $term } 的{ $role ->
    [unknown] 非领导者
    [leader] 领导者
    [follower] 跟随者
   *[candidate] 候选人
}
event-guest-snapshot = 有了到索引 { $upto } 的快照
event-guest-entries = { $deed ->
    [applies] 应用
    [deletes] 删除
    [appends] 追加
   *[commits] 提交
}{ $entries }
event-guest-silent = 没有给出应答

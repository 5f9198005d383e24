# 人和定时故障做了什么，以及请求时如何称呼；客户端做了什么。

deed-crash = { $by ->
    [done] { $server } 崩溃
    [schedule] 定时故障使 { $server } 崩溃
   *[ask] 使 { $server } 崩溃
}
deed-restart = { $by ->
    [done] { $server } 重启
    [schedule] 定时故障结束，{ $server } 重启
   *[ask] 重启 { $server }
}
deed-pause = { $by ->
    [done] { $server } 暂停
    [schedule] 定时故障暂停了 { $server }
   *[ask] 暂停 { $server }
}
deed-resume = { $by ->
    [done] { $server } 恢复运行
    [schedule] 定时故障结束，{ $server } 恢复运行
   *[ask] 恢复 { $server }
}
deed-cut = { $by ->
    [done] 从 { $from } 到 { $to } 的链路被切断
    [schedule] 定时故障切断了从 { $from } 到 { $to } 的链路
   *[ask] 切断从 { $from } 到 { $to } 的链路
}
deed-restore = { $by ->
    [done] 从 { $from } 到 { $to } 的链路恢复
    [schedule] 定时故障结束，从 { $from } 到 { $to } 的链路恢复
   *[ask] 恢复从 { $from } 到 { $to } 的链路
}
deed-partition = { $by ->
    [done] 网络分成 { $groups }
    [schedule] 定时故障把网络分成 { $groups }
   *[ask] 把网络分成 { $groups }
}
deed-heal = { $by ->
    [done] 网络恢复：所有链路重新连通
    [schedule] 定时故障结束，所有链路恢复
   *[ask] 恢复所有链路
}
deed-link-preset = { $by ->
    [done] 链路按“{ $preset }”模式被切断
    [schedule] 定时故障按“{ $preset }”模式切断了链路
   *[ask] 按“{ $preset }”模式切断链路
}
deed-transfer = { $by ->
    [done] 开始把领导权转移给 { $to }
    [schedule] 定时任务请求把领导权转移给 { $to }
   *[ask] 把领导权转移给 { $to }
}
deed-stall-disk = { $by ->
    [done] { $server } 的磁盘卡住 { $time }
    [schedule] 定时故障使 { $server } 的磁盘卡住 { $time }
   *[ask] 使 { $server } 的磁盘卡住 { $time }
}
deed-fire = { $by ->
    [done] { $server } 的{ $timer }定时器被提前触发
   *[ask] 触发 { $server } 的{ $timer }定时器
}
deed-timer = { $timer ->
    [election] 选举
    [heartbeat] 心跳
    [quorum] 多数派检查
    [custom] 自定义
    [stickiness] 粘性
    [lease] 租约
    [transfer] 领导权转移
   *[catchUp] 追赶
}
deed-step-down = { $by ->
    [done] { $server } 被要求退位
   *[ask] 使 { $server } 退位
}
deed-send = { $by ->
    [done] { $from } 向 { $to } 发送下一个请求
   *[ask] 让 { $from } 向 { $to } 发送下一个请求
}
deed-send-heartbeat = { $by ->
    [done] { $from } 向 { $to } 发送心跳
   *[ask] 让 { $from } 向 { $to } 发送心跳
}
deed-drop = { $by ->
    [done] { $from } 发给 { $to } 的一条消息被丢弃
   *[ask] 丢弃 { $from } 发给 { $to } 的一条消息
}
deed-deliver = { $by ->
    [done] { $from } 发给 { $to } 的一条消息被送达
   *[ask] 送达 { $from } 发给 { $to } 的一条消息
}
deed-hold = { $by ->
    [done] { $from } 发给 { $to } 的一条消息被扣留
   *[ask] 扣留 { $from } 发给 { $to } 的一条消息
}
deed-release = { $by ->
    [done] { $from } 发给 { $to } 的一条消息被放行
   *[ask] 放行 { $from } 发给 { $to } 的一条消息
}
deed-duplicate = { $by ->
    [done] { $from } 发给 { $to } 的一条消息被复制
   *[ask] 重复发送 { $from } 发给 { $to } 的一条消息
}
deed-client-retries = { $client } 的定时器被提前触发
deed-set-link = { $by ->
    [done] 从 { $from } 到 { $to } 的消息现在需要 { $latency }
   *[ask] 让从 { $from } 到 { $to } 的消息需要 { $latency }
}{ $loses ->
    [yes] ，丢失率为 { $loss }%
   *[no] {""}
}
deed-set-links = { $by ->
    [done] 消息现在默认需要 { $latency }
   *[ask] 让消息默认需要 { $latency }
}{ $loses ->
    [yes] ，丢失率为 { $loss }%
   *[no] ，不会丢失
}
deed-mislead = { $by ->
    [done] { $leader } 对 { $follower } 的 nextIndex 被设为 { $next }
   *[ask] 把 { $leader } 对 { $follower } 的 nextIndex 设为 { $next }
}
deed-options = { $by ->
    [done] 选项已更改
   *[ask] 更改选项
}
deed-options-set = 选项已更改：{ $options }
deed-option-value = “{ $option }”设为 { $value }
deed-rules-on = { $by ->
    [done] 所有规则均已启用
   *[ask] 启用所有规则
}
deed-rules = { $by ->
    [done] 从现在起停用：{ $rules }
   *[ask] 只停用 { $rules }
}
deed-manual = { $by ->
    [done] 已进入手动模式。在触发定时器或送达消息之前，什么都不会发生
   *[ask] 切换到手动模式
}
deed-automatic = { $by ->
    [done] 已离开手动模式。时间继续流逝
   *[ask] 离开手动模式
}
deed-propose = { $by ->
    [done] { $server } 把 { $command } 追加到日志
   *[ask] 向 { $server } 的日志直接追加 { $command }
}
deed-some-command = 一条命令
deed-submit = 发送{ $request }
deed-boot = { $by ->
    [done] { $server } 启动
   *[ask] 启动 { $server }
}
deed-snapshot = { $by ->
    [done] { $server } 生成快照
   *[ask] 让 { $server } 生成快照
}
deed-tear = { $by ->
    [done] { $server } 在写入的中途崩溃
   *[ask] 在 { $server } 写入的中途使它崩溃
}
deed-wipe = { $by ->
    [done] { $server } 的磁盘被清空
   *[ask] 清空 { $server } 的磁盘
}
deed-clock = { $by ->
    [done] { $server } 的时钟现在{ $speed }
   *[ask] 让 { $server } 的时钟{ $speed }
}
deed-speed = { $speed ->
    [fast] 快 { $percent }%
    [slow] 慢 { $percent }%
   *[right] 恢复准确
}
deed-disk = { $by ->
    [done] { $server } 的磁盘设置已更改
   *[ask] { $how ->
        [lies] 使 { $server } 的磁盘过早确认写入
        [slow] 使 { $server } 的每次写盘耗时 { $time }
       *[usual] 使 { $server } 的磁盘与其他服务器的相同
    }
}
deed-schedule = { $by ->
    [done] 从现在起，每隔 { $every } { $fault }
   *[ask] 设置定时故障：每隔 { $every } { $fault }
}
deed-schedule-for = { $by ->
    [done] 从现在起，每隔 { $every } { $fault }，每次持续 { $time }
   *[ask] 设置定时故障：每隔 { $every } { $fault }，每次持续 { $time }
}
deed-fault = { $fault ->
    [crash] 使一台随机的服务器崩溃
    [crashLeader] 使领导者崩溃
    [pause] 暂停一台随机的服务器
    [cut] 在一个方向上切断一条随机的链路
    [partition] 把网络随机分成两半
    [links] 按“{ $preset }”模式切断链路
    [transfer] 请求领导者转移领导权
   *[stallDisk] 使一台随机服务器的磁盘卡住
}
deed-schedule-end = { $by ->
    [done] 定时故障“{ $fault }”已停止。已经开始的故障会持续到原定的时间；永久的故障不会结束
   *[ask] 停止定时故障“{ $fault }”
}
deed-calm = { $by ->
    [done] 所有定时故障已停止。已经开始的故障会持续到原定的时间；永久的故障不会结束
   *[ask] 停止所有定时故障
}
deed-workload = { $clients ->
    [0] 停止负载
   *[other] 启动 { $clients } 个客户端的负载
}
deed-change = { $by ->
    [done] 领导者被要求{ $change }
   *[ask] { $change }
}
deed-change-add = 添加 { $server }
deed-change-learner = 把 { $server } 设为学习者
deed-change-remove = 移除 { $server }
deed-change-joint = 通过联合共识把配置改为 { $members }
deed-change-leave = 离开联合配置

deed-schedule-idle = 定时故障“{ $fault }”这次没有起作用：{ $why }
deed-refused = { $by ->
    [schedule] 定时故障未能{ $deed }：{ $why }
   *[done] 无法{ $deed }：{ $why }
}

deed-lost = { $one ->
    [yes] 条目 { $from } 尚未落盘，因此丢失
   *[no] 条目 { $from }–{ $to } 尚未落盘，因此丢失
}
deed-lost-vote = 它最新的任期或投票尚未落盘，因此丢失
deed-led = 它原是任期 { $term } 的领导者
deed-restarted = 它是跟随者，从磁盘恢复{ $state }
deed-state-term = 任期 { $term }
deed-state-vote = { $itself ->
    [yes] 投给自己的选票
   *[no] 投给 { $candidate } 的选票
}
deed-state-snapshot = 到条目 { $index } 为止的快照
deed-state-entries = { $count ->
    [0] 空的日志
   *[other] { $count } 个日志条目
}
deed-torn-removed = 校验和发现其日志末尾有残缺的条目，已将其删除
deed-vote-waits = 某个领导者可能持有租约，因此在最短选举超时时间内，该服务器视同刚刚收到过领导者的消息
deed-torn = { $index ->
    [0] 它的磁盘上至多有第一个条目的一部分
   *[other] 它的磁盘上有到 { $index } 为止的完整条目，下一个条目至多只有一部分
}
deed-paused = 到达的消息会等到它恢复运行
deed-resumed = 它现在收到期间到达的消息
deed-booted = 它的磁盘为空，不知道任何集群，因此等待被添加
deed-snapshot-taken = 快照包含到条目 { $index } 为止的日志；快照落盘后，这些条目会从日志中移除
deed-leases-depend = Raft 的安全性不依赖时钟，但租约依赖时钟
deed-stalled = 依赖写入的一切都会等待；如果期间崩溃，写入会丢失
deed-unheard = { $to } 不再收到 { $from } 的消息
deed-heard = { $to } 又能收到 { $from } 的消息
deed-cut-both = { $a } 与 { $b } 之间的链路现在双向都被切断
deed-unheard-both = 双方都收不到对方的消息
deed-restore-both = { $a } 与 { $b } 之间的链路双向都已恢复
deed-heard-both = 双方都能收到对方的消息
deed-links-left = { $some ->
    [yes] 剩余的链路为 { $links }
   *[no] 没有剩余的链路
}
deed-stepped-down = 它现在是同一任期的跟随者
deed-wiped-same = 它以原来的名字返回，却不记得自己的投票和条目，这超出了 Raft 的故障模型
deed-wiped-other = { $server } 无法返回。另一台磁盘为空、名字不同的服务器启动，等待被添加
deed-disk-unknown = 它如实应答，速度为默认值
deed-disk-slow = 现在每次写入耗时 { $time }。必须先写入此磁盘的一切都要等待这么久，但领导者或许可以借助其他服务器的磁盘来提交
deed-disk-usual = 它恢复到默认速度
deed-disk-lies = 它现在会在写入完成之前就确认，这超出了 Raft 的故障模型，因此无法保证任何性质
deed-disk-honest = 它不再在写入完成之前就确认
deed-proposed = { $sent ->
    [yes] 它是任期 { $term } 的条目 { $index }，由 { $server } 发送给 { $to }
   *[no] 它是任期 { $term } 的条目 { $index }
}
deed-configuration = { $sent ->
    [yes] { $leader } 把配置 { $members } 追加为条目 { $index }，并发送给 { $to }
   *[no] { $leader } 把配置 { $members } 追加为条目 { $index }
}
deed-configuration-later = { $leader } 把请求的配置追加为条目 { $index }
deed-in-force = { $how ->
    [committed] 它在提交之后生效
    [catchUp] 它立即生效。{ $server } 接收日志，追上之后成为投票成员
    [joint] 它立即生效。在它提交之前，需要新旧投票成员各自的多数派
    [manual] 它立即生效。在集群离开它之前，需要新旧投票成员各自的多数派
    [stepsDown] 它立即生效，{ $server } 退位
    [counted] 它立即生效。{ $server } 继续领导到它提交为止，并仍计入自己
    [notCounted] 它立即生效。{ $server } 继续领导到它提交为止，但不再计入自己
   *[now] 它立即生效
}
deed-stays-learner = { $server } 追上日志之后仍是学习者
deed-catches-up = { $server } 追上日志之后成为投票成员
deed-catch-up = 新服务器追上日志之后成为投票成员
deed-takes-over = { $caught_up ->
    [yes] { $leader } 停止接受命令，并向 { $to } 发送 TimeoutNow
   *[no] { $leader } 停止接受命令，并先向 { $to } 发送它可能缺少的条目
}

deed-load-ends = 负载停止。已经开始的请求会继续
deed-load = { $clients ->
    [1] C2 每隔 { $every } 向{ $keys }发送一个请求：{ $mix }
   *[other] C2 到 { $last } 各自每隔 { $every } 向{ $keys }发送一个请求：{ $mix }
}
deed-load-reads = 读取方式：{ $mode }
deed-share = { $op ->
    [reads] { $percent }% 读取
    [increments] { $percent }% 递增
   *[writes] { $percent }% 写入
}
deed-keys = { $keys ->
    [1] 同一个键
   *[other] { $keys } 个键之一
}
deed-keys-hot = { $keys }（其中 { $percent }% 发给 k0）
deed-read-mode = { $mode ->
    [log] 经过日志
    [readIndex] ReadIndex
    [lease] 凭领导者的租约
    [local] 由被询问的服务器在本地回答
   *[follower] 由跟随者回答
}

# 未送达的消息。what 是下面的一种消息。
deed-dropped = { $reason ->
    [lost] 网络丢失了 { $from } 发给 { $to } 的{ $what }
    [cut] 链路已切断，{ $to } 收不到 { $from } 的{ $what }
    [down] { $to } 已停机，收不到 { $from } 的{ $what }
   *[byHand] { $from } 发给 { $to } 的{ $what }被丢弃
}
deed-awaits-timeout = { $client } 会等待答复，直到超时
deed-queued = { $to } 已暂停，稍后才会处理 { $from } 的{ $what }
deed-message = { $kind ->
    [response] 答复
    [requestVote] 投票请求（任期 { $term }）
    [vote] 选票（任期 { $term }）
    [refusal] 拒绝投票的回复（任期 { $term }）
    [heartbeat] 心跳
    [appendEntriesReply] 对 AppendEntries 的回复
    [preVote] 预投票请求（任期 { $term }）
    [preVoteGranted] 预投票（任期 { $term }）
    [preVoteRefused] 拒绝预投票的回复（任期 { $term }）
    [installSnapshotReply] 对 InstallSnapshot 的回复
    [timeoutNow] 接任请求（TimeoutNow）
    [readIndex] 读索引请求（ReadIndex）
    [unknown] 消息
   *[readIndexReply] 对 ReadIndex 请求的回复
}
deed-message-append = 带有{ $entries } 的 AppendEntries
deed-message-snapshot = 到条目 { $index } 为止的快照（InstallSnapshot）
deed-entries = { $one ->
    [yes] 条目 { $from }
   *[no] 条目 { $from }–{ $to }
}

# 客户端。请求接在“C1 的”之后，或单独出现。
deed-request = { $session ->
    [yes] 会话请求
   *[no] 请求 { $command }
}
deed-command = { $kind ->
    [session] 建立会话的请求
    [readIndex] { $op }（ReadIndex 读）
    [lease] { $op }（租约读）
    [local] { $op }（本地读）
    [follower] { $op }（跟随者读）
   *[log] { $op }
}
deed-own-client = 它的客户端
deed-submitted = { $client } 向 { $server } 发送 { $command }
deed-submitted-here = { $client } 发送 { $command }
deed-submitted-later = { $client } 将在当前请求之后发送 { $command }
deed-submitted-later-to = { $client } 将在当前请求之后向 { $server } 发送 { $command }
deed-submitted-when-able = { $client } 会尽快发送 { $command }
deed-cannot-connect = { $client } 无法连接：{ $server } 已宕机
deed-cannot-follow = { $client } 联系不上 { $leader }。它稍等片刻，再询问自己的服务器
deed-read-local = { $server } 根据自己的状态立即回答 { $client } 的{ $request }，返回的可能是旧值。它已应用到条目 { $applied } 为止的日志
deed-read-follower = { $waits ->
    [yes] { $server } 自己处理 { $client } 的{ $request }。它向 { $leader } 请求 ReadIndex 的消息正在等待自己的磁盘
   *[no] { $server } 自己处理 { $client } 的{ $request }，并先向 { $leader } 请求 ReadIndex
}
deed-redirects = { $server } 让 { $client } 改问 { $leader }。只有领导者才能接受 { $command }
deed-turns-away = { $server } 拒绝 { $client }：它不知道谁是领导者。只有领导者才能接受 { $command }
deed-waits-for-transfer = { $server } 正在把领导权转移给 { $to }，因此推迟处理 { $client } 的{ $request }
deed-appended = { $sent ->
    [yes] { $server } 把 { $command } 追加到日志，作为条目 { $index }。它把该条目发送给 { $to }
   *[no] { $server } 把 { $command } 追加到日志，作为条目 { $index }
}
deed-index-asked = { $leader } 收到 { $follower } 的 ReadIndex 请求。{ $how ->
    [deposed] 请求的任期 { $term } 高于它自己的任期，因此 { $leader } 变为跟随者
    [notLeader] 但 { $leader } 不是任期 { $term } 的领导者
    [waits] 回复要等到 { $leader } 提交自己任期内的条目
   *[noted] 它记下 commitIndex { $commit }，并检查自己是否仍是领导者
}
deed-index-came = { $how ->
    [answers] { $follower } 收到 { $leader } 的 ReadIndex { $index }。它的日志已应用到该处，因此回答读请求
    [waits] { $follower } 收到 { $leader } 的 ReadIndex { $index }。它的日志只应用到条目 { $applied }，因此还不能回答读请求
    [late] { $follower } 收到 { $leader } 的 ReadIndex { $index }，但已不再需要它
   *[none] { $follower } 没有得到 ReadIndex，因为 { $leader } 当时不是任期 { $term } 的领导者
}
deed-read = { $how ->
    [lease] { $server } 持有租约，不确认自己是否仍是领导者，就立即回答 { $client } 的读请求
    [now] { $server } 立即回答 { $client } 的{ $request }
    [ownTerm] 在提交自己任期内的条目之前，{ $server } 推迟回答 { $client } 的{ $request }
    [nextRound] { $server } 记下 commitIndex { $commit }，用于 { $client } 的{ $request }。当前这轮心跳之后，它会确认自己仍是领导者
    [noLease] { $server } 没有有效的租约。它记下 commitIndex { $commit }，用于 { $client } 的{ $request }，并向 { $to } 确认自己仍是领导者
   *[round] { $server } 记下 commitIndex { $commit }，用于 { $client } 的{ $request }，并向 { $to } 确认自己仍是领导者
}
deed-answered = { $server } 的答复到达 { $client }：{ $how ->
    [done] { $command } 已成功
    [nothing] { $command } 没有读到值
   *[other] { $command } 返回{ $output }
}
deed-answered-ended = { $server } 的答复到达 { $client }：会话已过期
deed-answered-last = { $server } 的答复到达 { $client }，后者不再重试
deed-answered-late = { $server } 的答复到达 { $client }，但后者已不再等待它
deed-told-leader = { $server } 的答复到达 { $client }：领导者是 { $leader }。{ $client } 接下来询问 { $next }
deed-told-wait = { $server } 的答复到达 { $client }：它当时不是领导者。{ $client } 稍等片刻后重试
deed-told-erased = { $server } 的答复到达 { $client }。命令在日志中已被另一个条目取代，所以 { $client } 会重新发送
deed-told-session-ended = { $server } 的答复到达 { $client }：会话已过期。{ $client } 向 { $next } 请求新的会话
deed-told-session = { $server } 的答复到达 { $client }：会话已打开。{ $client } 接下来把命令发送给 { $next }
deed-outcome = { $outcome ->
    [done] { $client } 的 { $command } 返回了{ $output }
    [failed] { $client } 的请求 { $command } 失败。它没有执行，以后也不会执行
   *[unknown] { $client } 放弃 { $command }，不知道其结果。它可能已经执行，可能以后执行，也可能永远不会执行
}
deed-woke-asks = { $timed_out ->
    [yes] { $client } 超时，改向 { $server } 重试
   *[no] { $client } 向 { $server } 重试
}
deed-ticked = 后台客户端 { $client } 向 { $server } 发送新的请求
deed-ticked-busy = 后台客户端 { $client } 仍在等待上一个请求，因此不发送新的请求

deed-told = Wavetank：{ $servers } 台服务器，种子 { $seed }，从开始到 { $end }。
deed-told-off = 从一开始就停用的规则：{ $rules }。

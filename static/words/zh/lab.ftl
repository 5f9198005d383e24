lab-command = { $is_known ->
    [yes] 命令 { $number }
   *[no] 一个从未传给 Start 的值
}
lab-commands-differ = 状态机安全性被违反。在 { $at }，{ $server } 在索引 { $index } 应用了{ $command }，而{ $is_same ->
    [yes] 它自己
   *[no] {" "}{ $by }{" "}
}曾在此处应用{ $first }
lab-applied-out-of-order = 在 { $at }，{ $server } 应用了索引 { $index }，但下一个索引是 { $next }{ $is_first ->
    [yes] ：它已重启，而服务既没有快照，也没有任何命令
   *[no] {""}
}
lab-applied-again = 在 { $at }，{ $server } 再次应用了索引 { $index }。它已经应用到了索引 { $last }
lab-applied-after-snapshot = 在 { $at }，{ $server } 应用了索引 { $index }，但服务已经从它那里得到了到索引 { $snapshot } 的快照
lab-snapshot-applied-late = 在 { $at }，{ $server } 应用了到索引 { $index } 的快照，但它已经应用过索引 { $last }。这会使服务倒退
lab-snapshot-foreign = 在 { $at }，{ $server } 应用了索引 { $index } 的快照，但其字节并非来自任何一次 Snapshot 调用
lab-snapshot-mislabelled = 在 { $at }，{ $server } 应用的快照的 SnapshotIndex 为 { $index }，但其字节是索引 { $real } 处的状态
lab-start-denies = { $server } 的 Start({ $command }) 返回 false，但 GetState 表明它是任期 { $term } 的领导者
lab-start-wrong-term = { $server } 的 Start({ $command }) 返回任期 { $returned }，但 GetState 表明它是任期 { $term } 的领导者
lab-start-wrong-index = { $server } 的 Start({ $command }) 返回了{ $is_leader ->
    [yes] 索引 { $returned }
   *[no] {" "}false
}，但该命令是在索引 { $index } 应用的
lab-log-not-trimmed = { $server } 从不裁剪日志。Snapshot 已调用到索引 { $index }，但它保存的状态只增不减，已达 { $bytes } 字节。课程的测试只允许 { $most } 字节

lab-saves-no-snapshot = 在 { $at }，{ $server } 保存了{ $is_empty ->
    [yes] 一个空快照
   *[no] 并非来自 Snapshot 调用的字节
}，取代了它到索引 { $before } 的快照。{ $is_first ->
    [yes] 这是它重启后的第一次保存。Make 必须读回快照，并且每次保存都必须带上它
   *[no] 每次保存都必须带上当前的快照
}
lab-saves-older-snapshot = 在 { $at }，{ $server } 保存了到索引 { $index } 的快照，取代了它到索引 { $before } 的较新快照
lab-saves-log-without-snapshot = { $server } 保存的日志从索引 { $index } 之后开始，但{ $is_empty ->
    [yes] 没有快照
   *[no] 快照只到索引 { $saved }
}
lab-saves-log-without-index = { $server } 已把日志裁剪到索引 { $index }，但重启后它会以为日志从索引 { $restored } 之后开始。这个索引必须保存并读回
lab-snapshot-goes-back = { $server } 把到索引 { $before } 的快照换成了只到索引 { $index } 的旧快照
lab-snapshot-drops-suffix = { $server } 把日志裁剪到索引 { $index }，并丢失了{ $is_one ->
    [yes] 条目 { $first }
   *[no] 条目 { $first } 到 { $last }
}。它的条目 { $index } 与快照的任期 { $term } 相同，因此必须保留其后的所有条目
lab-snapshot-keeps-conflict = { $server } 安装了止于索引 { $index }、任期 { $term } 的快照，却保留了其后的条目。它自己的条目 { $index } 的任期是 { $own }，因此必须丢弃整个日志
lab-sends-other-snapshot = 在 { $at }，{ $server } 发送的快照的 lastIncludedIndex 为 { $index }，但其字节{ $content ->
    [empty] 是空的
   *[other] 是索引 { $real } 处的状态
}
lab-forgets-snapshot = 在 { $at }，{ $server } 请求投票时的 lastLogIndex 为 { $index }，但它的日志止于索引 { $last }。它没有算上快照中的 { $snapshot } 个条目
lab-snapshot-wrong-term = 在 { $at }，{ $server } 发送的 { $method } 把索引 { $index }（快照中的最后一个条目）的任期写成 { $term }。该条目的任期是 { $real }，服务器必须记住它，重启后也一样
lab-hint-snapshot = 它的快照止于索引 { $snapshot }、任期 { $term }，其后有 { $rest } 个条目

lab-unsaved-win = { $server } 成为了任期 { $term } 的领导者，却没有保存投给自己的票
lab-lost-in-restart = { $server } 重启后会丢失 { $field }。在 { $at } 保存时它是 { $value }，但 Make 从这次保存中恢复出的是 { $restored }。请检查保存的内容是否包含它、Make 是否把它读回，以及 Make 之后是否又覆盖了它
lab-votes-twice = { $server } 在任期 { $term } 把票投给了{ $is_second_own ->
    [yes] 自己
   *[no] {" "}{ $second }
}，但它在 { $ms } ms 已经把同一任期的票投给了{ $is_first_own ->
    [yes] 自己
   *[no] {" "}{ $first }
}
lab-hint-restarted = 它在两次投票之间重启过。请检查它是否在设置任期和选票之后保存，以及 Make 是否恢复了这两项
lab-hint-not-restarted = 它在两次投票之间没有重启。请检查它设置、清除和判断选票的地方
lab-hint-saved = 它上次保存是在 { $at }
lab-hint-saved-value = 它上次在 { $at } 保存时，{ $field } 是 { $value }
lab-hint-never-saved = 它启动以来什么都没有保存
lab-stall = 网络正常，但 { $server } 在 { $seconds } 秒内没有应用命令 { $command } 或其后的命令。领导者是 { $leader }，{ $server } 最后应用的索引是 { $last }
lab-deadlock = { $server } 从 { $ms } ms 起一直处于死锁
lab-step-fails = { $server } { $is_panic ->
    [yes] 发生了 panic
   *[no] 无法继续测试
}
lab-init-fails = 包在初始化时出错
lab-endless-messages = 服务器不停地发送消息：这次运行已有 { $steps } 步
lab-flood = { $caller } 发给 { $callee } 的请求无休止地重复：{ $ms } ms 内有 { $count } 个。它不断在 { $at } 发送 { $request }，{ $has_reply ->
    [yes] 得到的回复是 { $reply }。请检查它如何处理这个回复，以及再次发送前是否等待
   *[no] 却没有得到回复。请检查它再次发送前是否等待
}
lab-not-repeated = 同一场风暴第二次的经过不同。代码可能读取了文件、地址或其他外部内容。第一次：{ $first }

lab-busy-loop = { $at } 处的循环在空转，既不休眠也不阻塞
lab-lower-case = 字段 { $field } 以小写字母开头，因此既不会被发送，也不会被保存
lab-slow-election = 第一次选举用了 { $ms } ms。TestInitialElection 大约只等 { $most } ms
lab-many-rpcs = 三台空闲的服务器一秒内发出 { $count } 次 RPC。TestCount 只允许 { $most } 次
lab-no-op = 第一条命令得到索引 { $index }，就像前面有空操作一样。TestBasicAgree 期望索引 1
lab-slow-backtracking = 领导者试了 { $count } 次才找到 { $entries } 个冲突条目的起点。TestFigure8Unreliable 和 TestBackup 可能超时

lab-test-calm = 一次没有故障的运行
lab-at = 在 { $ms } ms：{ $sentence }
lab-page-legend = { $sentence }S1 是你的 0 号服务器。
lab-also = 这次运行中还有，在 { $ms } ms：{ $sentence }（{ $source }）
lab-final-fields = 结束时，{ $server } 的状态为 { $fields }。
lab-panic-old-snapshot = 服务刚刚调用了 Snapshot({ $index })，而 { $server } 已有到索引 { $saved } 的快照。InstallSnapshot 在服务忙碌时到达，就会出现这种情况。
lab-panic-after-restart = { $server } 带着到索引 { $snapshot } 的快照重启，但它的 { $field } 只有 { $value }。

lab-input-wake = { $server } 醒来
lab-input-command = { $server } 收到 Start({ $command })
lab-step-returns = 从 Start({ $command }) 返回 { $results }
lab-step-calls = 在 { $at } 向 { $to } 发送 { $message }
lab-step-applies = 在 { $at } 应用{ $is_one ->
    [yes] 索引 { $index }
   *[no] 索引 { $index } 到 { $last }
}
lab-step-applies-snapshot = 在 { $at } 应用到索引 { $index } 的快照
lab-step-starts-with-snapshot = 保存有到索引 { $index } 的快照，服务读取了它
lab-step-snapshot-call = 收到服务的 Snapshot({ $index })
lab-step-cond-install = 对索引 { $index } 的 CondInstallSnapshot 返回 { $result }
lab-step-service-pauses = 的服务正忙，最多 { $ms } ms 内不读取 applyCh
lab-step-saves = 在 { $at } 保存{ $has_snapshot ->
    [yes] ，其中的快照到索引 { $snapshot }
   *[no] {""}
}
lab-step-restores = 重启后的 { $field } 会是 { $restored }，而不是 { $value }
lab-step-role = { $is_leader ->
    [yes] 是任期 { $term } 的领导者
   *[no] 处于任期 { $term }，不是领导者
}
lab-step-fields = { $is_whole ->
    [yes] 的状态为
   *[no] 的状态变为
} { $fields }
lab-prints-cut = [已截断：另有 { $bytes } 字节]

lab-obstacle-silent = 它还不发送任何 RPC
lab-obstacle-calm = 还没能从快照看出它如何存放快照，它就出错了
lab-obstacle-field = 它没有与 { $field } 相符的字段。{ $advice }
lab-obstacle-rpc-field = 它的 { $method } 没有与 { $field } 相符的字段。{ $advice }
lab-obstacle-own-rpc = 它的 { $method } 不是论文中的任何一种 RPC
lab-obstacle-lock = 它在等待时持有锁
lab-obstacle-late-reply = 有处理函数在回复之前等待
lab-obstacle-negative-term = 它的任期从负数开始
lab-obstacle-term = GetState 返回的任期与字段不符。请用 --field currentTerm=PATH 指明字段
lab-obstacle-applied = 它的 { $field } 与它应用的内容不符。请用 --field { $field }=PATH 指明字段

lab-field-advice = 请用 --field { $field }=PATH 指明{ $wanted }
lab-field-refused = --field { $field }={ $path } 未被采用，因为它指的不是{ $wanted }
lab-field-type = { $kind ->
    [flag] 回复中一个导出的 bool 字段。状态码无法读取，但可以在它旁边加一个 bool 字段
    [log] 一个由带任期和命令的条目组成的切片或映射
    [numbers] 一个整数切片或映射
   *[number] 一个整数字段
}
lab-unchecked = 需要 { $fields ->
    [MatchIndex] matchIndex
    [Votes] votedFor 或 voteGranted
    [LastEntry] lastLogIndex 或 lastLogTerm
   *[Replication] commitIndex 或 AppendEntries
} 字段的规则没有检查。一次平稳的运行表明，要么代码有错，要么某个字段的含义与图 2 不同：{ $finding }。

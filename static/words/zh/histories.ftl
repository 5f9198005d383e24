# 从文件读取的其他系统的历史。末尾没有句号的，由调用方添加。
history-is-none = 这不是历史，而是{ $kind }。{ $instead }
history-in-line = 第 { $line } 行：{ $why }
history-in-operation = 第 { $number } 个操作：{ $why }
history-no-operations = 文件中没有客户端操作，或只有失败的操作，因此无可检查
history-no-time = “{ $field }”不是时间；请使用整数微秒、带小数的秒，或 2026-03-09T09:00:01.5Z 这样的日期
history-key-unclear = 这些操作没有“key”，但字段 { $field } 可能是它们的键。如果是，请将其改名为“key”。如果所有操作都针对同一个寄存器，请删除该字段，或给它们相同的“key”
history-edn-end = 文件在某个值的中间结束
history-edn-deep = 值的嵌套超过 { $most } 层
history-edn-bracket = 此处不应出现“{ $bracket }”；请检查它前面的括号
history-edn-escape = “\u{ $digits }”不是含四位十六进制数的转义
history-jepsen-event = 事件必须有 :process、:type 和 :f
history-jepsen-kind = “{ $kind }”不是事件类型；请使用 :invoke、:ok、:fail 或 :info
history-not-invoked = 进程 { $process } 完成了它从未调用的操作。文件是否缺少开头？
history-mixed-keys = 这个值缺少调用中带有的键或版本
history-write-changes = 这次写入完成时的值与调用时不同。键和版本按 [key value] 和 [version value] 读取，调用中的版本为 nil
history-cas-values = cas 需要两个值：[预期值 新值]，且新值不能是 nil
history-unknown-operation = “{ $name }”不是可以检查的操作，或者不能以这种形式检查。只支持寄存器和键值存储：read、write、cas、get、put、append（须带值）和 delete
history-unknown-number = “Op { $number }”不是可以检查的操作。只支持 MIT 课程的键值存储：0（get）、1（put）和 2（append）
history-unknown-description = “{ $name }”不是可以检查的操作，或者不能以这种形式检查。只支持 MIT 课程和 Porcupine 自带测试中的模型：get('x') -> 'a'、put('x', 'a')、append('x', 'a')、read() -> 1、write(1) 和 cas(1, 2) -> ok
history-page-cut = 此 Porcupine 页面没有数据。它是否被截断了？
history-page-without = { $notes ->
    [0] 此 Porcupine 页面没有客户端操作，因此没有可检查的内容
   *[other] 此 Porcupine 页面没有客户端操作，只有 { $notes } 条注释，因此没有可检查的内容；可用 `wavetank open` 查看
}
history-returns-before = 操作 { $number } 的返回早于调用

# 客户端的名称以及键所存的值，用于有关操作的句子。
history-process = 进程 { $process }
history-client = 客户端 { $client }
history-version = 版本 { $version }
history-version-value = { $value }（版本 { $version }）

# 关于如何读取历史的说明。
history-failed = { $count } 个操作失败，从未生效，因此已省略。
history-failed-write-read = 值 { $value } 被读到过，但只有一次报告为失败的写入含有它（文件中的第 { $event } 个事件）。
history-no-times = 文件中没有可读取的时间，因此显示的时间是事件的编号。
history-open-line = 最后一行没有换行符，可能不完整。
history-initial = 假定每个键的初始值为 { $value }。
history-assumed-empty = 假定每个键在开始时为空。
history-no-key = 没有“key”的操作被视为针对同一个寄存器“{ $register }”，并忽略了这些字段：{ $fields }。如果其中之一是键，请将其改名为“key”。
history-pairs-are-values = 并非每个调用都是二元组，因此二元组被视为同一个寄存器的值，而不是键和值。
history-versioned = { $unchecked ->
    [0] 值按 [version value] 读取，写入必须遵循版本的顺序。
   *[other] 值按 [version value] 读取。如果某次写入从未完成，则只检查该键的值而不检查版本（这样的键有 { $unchecked } 个）。
}
history-overlap = 警告：{ $overlap }。这些操作按其时间判定。
history-seconds = 20.0 或 "20" 这样的时间没有单位，因此按秒读取。如果本意是微秒，请把所有时间写成不带引号的整数。
history-jepsen-seconds = 20.0 这样的时间没有单位，因此按秒读取。如果本意是纳秒，请把它们写成整数。
history-times-converted = 时间显示为自第一个时间起的微秒数。同一时刻的返回和调用视为重叠。

# 页面上的历史。
history-title = { $count ->
    [1] 客户端历史
   *[other] { $count } 份客户端历史
}
history-not-checked = 无法检查
history-reading = 正在读取…
history-judging = 已检查 { $judged } 个键，共 { $keys } 个，用了 { $steps } 步…
history-progress = 检查进度
history-operations = 对 { $count } 个操作运行了检查。
history-undecided = { $megabytes } MB 内存不足以得出结论。命令行可以使用更多内存：wavetank check-history --memory 4GB。
history-picture = 各客户端的操作随时间的分布
history-save = 保存图片
history-initial-field = 每个键的初始值
history-again = 重新检查

# 历史的图片。
history-picture-title = { $verdict ->
    [yes] 线性一致：此顺序可以解释所有结果
    [no] 不是线性一致的
   *[other] 未得出结论：图中是找到的最长有效顺序
}
history-picture-part = 显示了 { $shown } 个操作，共 { $all } 个。
history-picture-nobody = 未知
history-picture-signs = 圆点：操作生效的一种顺序。末端开口：从未得到回复。红色：没有顺序能解释这个回复。

# 供其他程序使用的运行：其中的名称，以及各格式无法表达的内容。
format-keys-left-out = 已省略：{ $keys }。该格式无法表达对这些键的某些操作。
format-etcd-note = Wavetank 的一次运行。时间从 1000000000 s 开始。不记录预投票、TimeoutNow 和 ReadIndex。
format-itf-note = raft.tla 的变量，不含 messages、elections、allLogs 和 voterLog。nextIndex 和 matchIndex 是领导者的。
format-noop = no-op
format-tla-paper = raft.tla 只涵盖论文的 Figure 2，而此次运行不限于这一范围。请用选项“paper”开始运行，然后导出。
format-tla-start = raft.tla 从空日志开始，而此次运行从给定的状态开始。请导出从空日志开始的运行。
format-request = { $op }
format-response = { $output }
format-not-leader = 不是领导者
format-erased = 已被其他条目替换
format-message = { $kind ->
    [requestVote] RequestVote，任期 { $detail }
    [vote] 投票，任期 { $detail }
    [noVote] 拒绝投票，任期 { $detail }
    [preVote] 预投票请求，任期 { $detail }
    [wouldVote] 预投票，任期 { $detail }
    [wouldNotVote] 拒绝预投票，任期 { $detail }
    [heartbeat] 心跳，任期 { $detail }
    [append] AppendEntries { $detail }
    [matches] 日志匹配到 { $detail }
    [stale] 已拒绝，当前任期为 { $detail }
    [mismatch] 在 { $detail } 处不匹配
    [snapshot] InstallSnapshot，到 { $detail } 为止
    [more] 需要快照（到 { $detail } 为止）的下一部分
    [timeoutNow] TimeoutNow，任期 { $detail }
    [readIndex] ReadIndex，任期 { $detail }
    [other] 其他消息
   *[readIndexReply] ReadIndex 的回复，任期 { $detail }
}
format-role = { $role ->
    [leader] 领导者，任期 { $term }
    [candidate] 候选人，任期 { $term }
    [preCandidate] 预候选人，任期 { $term }
    [follower] 跟随者，任期 { $term }
    [paused] 已暂停，任期 { $term }
   *[down] 已崩溃，任期 { $term }
}
format-commit = commitIndex { $index }
format-sequence-more = 省略了此前的 { $count } 行。

# Raft 的性质，以及它们如何被违反。

# 前五项是论文 Figure 3 中的性质。
property-title = { $property ->
    [ElectionSafety] 选举安全性
    [LeaderAppendOnly] 领导者只追加
    [LogMatching] 日志匹配
    [LeaderCompleteness] 领导者完整性
    [StateMachineSafety] 状态机安全性
    [Monotone] 单调性
    [DurableCommit] 提交持久性
    [OneVote] 一任期一票
    [Order] 索引有序
    [LatestConfiguration] 使用最新配置
    [AtMostOnce] 最多一次
    [Linearizability] 线性一致性
   *[Liveness] 活性
}
property-sentence = { $property ->
    [ElectionSafety] 在一个给定的任期内，最多选出一个领导者。
    [LeaderAppendOnly] 领导者从不覆盖或删除自己日志中的条目，只追加新条目。
    [LogMatching] 如果两份日志含有索引和任期都相同的条目，那么它们到该条目为止（含该条目）完全相同。
    [LeaderCompleteness] 在某个任期中提交的条目，必然存在于所有更高任期的领导者的日志中。
    [StateMachineSafety] 任何两台服务器都不会在同一索引处应用不同的条目。
    [Monotone] 服务器的任期从不减小；在它运行期间，commitIndex 和 lastApplied 也从不减小。
    [DurableCommit] 已提交的条目存储在多数派的磁盘上，并且每台可能当选的服务器都拥有它。
    [OneVote] 一台服务器在每个任期中最多投票给一个候选人。
    [Order] 在每台服务器上，快照的末尾不晚于 lastApplied，lastApplied 不大于 commitIndex，而 commitIndex 位于日志之内。领导者对每个跟随者的 matchIndex 都小于 nextIndex。
    [LatestConfiguration] 服务器始终使用自己日志中的最新配置。
    [AtMostOnce] 无论一条命令发送多少次，它最多生效一次。
    [Linearizability] 在客户端看来，数据只有一份：每个操作都像是在调用与返回之间的某一时刻生效。
   *[Liveness] 故障结束之后，很快会选出领导者，日志趋于一致，请求得到处理。
}

property-entry = 任期 { $term }，{ $content }
property-noop = no-op
property-no-command = 不是命令的字节
property-end-of-snapshot = 快照的最后一个条目，任期 { $term }
property-in-snapshot = 包含在到 { $last } 为止的快照中
property-beyond-log = 无；日志止于 { $last }
property-last-entry = { $index }，任期 { $term }

property-voters = { $voters }
property-joint-voters = { $old }（旧）和 { $new }（新）
property-voters-and-others = { $voters }，学习者 { $others }

property-took-effect-twice = { $client } 的命令 { $serial } 在 { $server } 上生效了两次：在索引 { $first } 处，以及在索引 { $second } 处。
property-not-on-majority = { $count ->
    [0] { $server } 提交了条目 { $index }（任期 { $term }），而它不在任何投票成员的磁盘上。
   *[other] { $server } 提交了条目 { $index }（任期 { $term }），而当时投票成员中只有 { $holders } 已将它落盘，这不是 { $configuration } 的多数派。
}
property-could-lead = { $server } 可能由 { $voters } 选为领导者，尽管它缺少条目 { $index }（任期 { $term }），而 { $by } 已在任期 { $in_term } 中提交了该条目。
property-two-leaders = { $first_elected ->
    [yes] { $second_elected ->
        [yes] 任期 { $term } 有两个领导者：{ $first } 和 { $second } 都在该任期中当选。
       *[no] 任期 { $term } 有两个领导者：{ $first } 在该任期中当选，而较早任期的领导者 { $second } 采用了该任期却没有退位。
    }
   *[no] { $second_elected ->
        [yes] 任期 { $term } 有两个领导者：较早任期的领导者 { $first } 采用了该任期却没有退位，而 { $second } 在该任期中当选。
       *[no] 任期 { $term } 有两个领导者：{ $first } 和 { $second } 都是较早任期的领导者，采用了该任期却没有退位。
    }
}
property-old-configuration = { $in_snapshot ->
    [yes] { $server } 使用的配置是 { $used }，但最新的配置（位于它到索引 { $index } 为止的快照中）是 { $latest }。
   *[no] { $server } 使用的配置是 { $used }，但最新的配置（位于其日志的条目 { $index }）是 { $latest }。
}
property-leader-overwrote = 任期 { $term } 的领导者 { $leader } 覆盖或删除了自己日志中的条目 { $index }。
property-leader-lacks = { $leader } 是任期 { $term } 的领导者，却缺少条目 { $index }（任期 { $of_term }），而 { $by } 已在任期 { $in_term } 中提交了该条目。
property-other-content = { $same ->
    [yes] { $first } 上任期 { $term } 的条目 { $index } 的内容与之前不同。
   *[no] 任期 { $term } 的条目 { $index } 在 { $first } 和 { $second } 上内容不同。
}
property-other-predecessor = { $same ->
    [yes] 在 { $first } 上，任期 { $term } 的条目 { $index } 的前一条目原先来自任期 { $was }，现在却来自任期 { $is }。
   *[no] 任期 { $term } 的条目 { $index }，在 { $first } 上其前一条目来自任期 { $was }，在 { $second } 上则来自任期 { $is }。
}
property-decreased = { $server } 的 { $what } 从 { $was } 减小到 { $is }。
property-restarted-behind = { $server } 重启后处于任期 { $term }，尽管它磁盘上的任期是 { $on_disk }。
property-two-votes = { $itself ->
    [first] { $server } 在任期 { $term } 中投了两次票：投给自己和 { $second }。
    [second] { $server } 在任期 { $term } 中投了两次票：投给 { $first } 和自己。
   *[neither] { $server } 在任期 { $term } 中投了两次票：投给 { $first } 和 { $second }。
}
property-snapshot-not-applied = { $server } 的快照包含到 { $base } 为止的日志，但它只应用了到 { $applied } 为止的条目。
property-applied-not-committed = { $server } 应用了到 { $applied } 为止的条目，但它的 commitIndex 只有 { $commit }。
property-committed-not-there = { $server } 的 commitIndex 为 { $commit }，但它的日志止于 { $last }。
property-next-not-behind-match = { $leader } 已知 { $peer } 的日志与自己的日志到条目 { $matched }（matchIndex）为止一致，但为 { $peer } 记录的 nextIndex 只有 { $next }。
property-snapshots-differ = { $same ->
    [yes] { $first } 两次应用了到 { $index } 为止的日志，但两次的快照不同。
   *[no] { $first } 和 { $second } 都应用了到 { $index } 为止的日志，但它们的快照不同。
}
property-applied-other-command = { $same ->
    [yes] 在索引 { $index } 处，{ $first } 先应用了一条命令，后来又应用了另一条。
   *[no] 在索引 { $index } 处，{ $first } 和 { $second } 应用了不同的命令。
}
property-applied-other = { $same ->
    [yes] 在索引 { $index } 处，{ $first } 先应用了任期 { $one } 的条目，后来又应用了{ $equal ->
        [yes] 同一任期的另一个条目。
       *[no] 另一个条目，其任期为 { $other }。
    }
   *[no] 在索引 { $index } 处，{ $first } 应用了任期 { $one } 的条目，而 { $second } 应用了{ $equal ->
        [yes] 同一任期的另一个条目。
       *[no] 另一个条目，其任期为 { $other }。
    }
}

property-elections-go-on = 在 { $time } 内，没有任何因素妨碍 { $servers } 选出稳定的领导者，但它们的任期仍在上升：从 { $was } 升到了 { $is }。
property-no-leader = 在 { $time } 内，没有任何因素妨碍 { $servers } 选出领导者，但任期 { $term } 中仍没有正常工作的领导者。
property-follower-behind = 在 { $at }，领导者 { $leader } 的日志中已有到 { $index } 为止的条目。{ $follower } 能收到它的消息，却只提交了到 { $commit } 为止的条目。
property-no-reply = { $client } 在 { $at } 发送了 { $op }，至今没有得到结果，尽管最迟从 { $since } 起 { $leader } 就领导着多数派。

property-entry-number = 条目 { $index }
property-fact-on = { $server } 上
property-fact-on-disk = { $server } 的磁盘上
property-fact-uses = { $server } 的配置
property-fact-configuration = 配置
property-fact-latest-configuration = 日志中的最新配置
property-fact-committed = 已提交的条目
property-fact-last-entry = { $server } 的最后一个条目
property-fact-term = 任期
property-fact-log-ended = 日志原来的末尾
property-fact-written = 写入的第一个索引
property-fact-previous-term = { $server } 上前一条目的任期
property-fact-before = 之前的 { $what }
property-fact-now = 现在的 { $what }
property-fact-first-vote = 第一张选票
property-fact-second-vote = 第二张选票
property-fact-snapshot = 快照的末尾
property-fact-log-end = 日志的末尾
property-fact-of-follower = { $peer } 的 { $field }
property-fact-fingerprint = { $server } 的快照的哈希值
property-fact-applied = { $server } 应用的条目
property-fact-undisturbed = 不受干扰的时间
property-fact-commit = { $server } 的 commitIndex
property-fact-sent = 发送时刻
property-fact-reply = 对 { $client } 的 { $op } 的答复
property-fact-could-be = { $key } 的可能值

property-request = { $client } 的 { $op }{ $is_timed ->
    [yes] （发送于 { $at }）
   *[no] {""}
}
property-proposal = 直接提议的 { $op }{ $is_timed ->
    [yes] （{ $at }）
   *[no] {""}
}
property-when = { $is_timed ->
    [yes] 在 { $at }{" "}
   *[no] {""}
}
property-the-value = 无名键
property-value = “{ $value }”
property-nothing = 无值
property-failed = 失败
property-failure-seen = { $request }失败了，但其他客户端已经看到了它的效果。
property-state-after = { $request }之后为{ $state }
property-state-from-start = { $state }，与开始时相同
property-or = { $some }，或{ $next }
property-reply-impossible = { $more ->
    [0] { $request }{ $when }返回了{ $output }，任何操作顺序都无法解释这一结果。{ $key } 的可能值：{ $either }。
   *[other] { $request }{ $when }返回了{ $output }，任何操作顺序都无法解释这一结果。{ $key } 的可能值：{ $either }，或另外 { $more } 个值。
}
property-reply-against-others = { $request }{ $when }返回了{ $output }，但先前给其他客户端的答复只允许{ $seen }。

property-operation-of = { $client } 的 { $op }
property-operation-done = { $op }（调用于 { $call }，在 { $ret } 返回{ $answer }）
property-operation-open = { $op }（调用于 { $call }，从未返回）
property-value-impossible = { $operation }无法排入对“{ $key }”的操作序列。在它返回之前调用的操作，无论如何排序都不会产生{ $value }。
property-no-place-after = { $operation }无法排入对“{ $key }”的操作序列。在最长的有效顺序中，{ $before }之后的值为{ $value }。
property-no-place = { $operation }无法排入对“{ $key }”的操作序列。在最长的有效顺序中，它之前的值为{ $value }。

kv-open-session = 打开会话
kv-nothing = （无值）
kv-not-changed = 未更改，值为 { $was }
kv-not-changed-nothing = 未更改，原来没有值
kv-no-session = 没有会话
kv-outdated = 已过时
kv-mismatch = 未更改

# 目标（docs/goals.md）中的错误，接在“第 5 列：”之后。
goal-error = 第 { $column } 列：{ $what }
goal-found = “{ $text }”
goal-end = 末尾
goal-too-long = 目标有 { $bytes } 字节；上限为 { $most }
goal-no-sign = “{ $sign }”在目标中没有意义
goal-no-log = { $found }不是日志，日志的写法如 9.10.12
goal-close-parenthesis = 它与前面的“(”配对
goal-no-condition = 这里缺少值或条件，例如“leaders >= 2”
goal-unexpected = 这里不应出现{ $found }
goal-no-server = { $found }不是服务器；请写 S1 到 S{ $most }
goal-takes-parentheses = “{ $word }”需要带括号的参数
goal-misspelled = 无法识别{ $found }；是指“{ $near }”吗？
goal-unknown-variable = 无法识别{ $found }；请写 S1 到 S{ $most }，或在前面加上“any { $word }: …”
goal-unknown = 无法识别{ $found }
goal-write = 请写 { $example }
goal-lost-needs-term = 条目由索引和任期共同确定；请写 lost(2 of term 1)
goal-needs-term = 这里缺少“term”，例如“2 of term 1”
goal-needs-property = { $found }之前缺少一项性质，例如 ElectionSafety
goal-property-misspelled = { $found }不是性质；是指“{ $near }”吗？
goal-no-property = { $found }不是性质；可用的性质有 { $known }
goal-remembers-too-much = 此目标需要记住 { $bits } 个事实，而上限为 { $most }；请使用较短的范围或较少的变量
goal-closes-nothing = 这个“)”没有配对的“(”
goal-needs-connection = 这里不应出现{ $found }；请用“and”或“or”连接条件
goal-too-many-values = 要尝试的值太多；请使用较少的变量、较短的范围，或用“and”连接多个“(any …: …)”
goal-needs-sign = 这里缺少“{ $sign }”；{ $why }
goal-too-deep = 括号和条件嵌套过深；最多 { $most } 层
goal-needs-colon = 变量之后用冒号引出条件，例如“any s: up(s)”
goal-needs-variable = { $found }之前缺少变量，例如“any s: up(s)”
goal-reserved = { $found }是保留字；请为变量选择其他名称，例如 s
goal-variable-twice = 变量{ $found }已经存在；请选择其他名称
goal-too-many-variables = 这里的变量太多；最多 { $most } 个
goal-needs-range = 范围请写成 1..3
goal-range-reversed = 范围 { $range } 颠倒了；请把较小的数字放在前面
goal-needs-number = { $found }之前缺少数字
goal-number-too-large = { $found }太大；最多 { $most } 位数字
goal-condition-compared = 条件不能互相比较；请用“and”或“or”连接条件，或用“not”对条件取反
goal-no-order = { $kind ->
    [server] 只有数字能比较大小，而这是服务器；请使用 = 或 !=
    [role] 只有数字能比较大小，而这是角色；请使用 = 或 !=
    [log] 只有数字能比较大小，而这是日志；请使用 = 或 !=
   *[other] 只有数字能比较大小；请使用 = 或 !=
}
goal-compares-two = 一次只能比较两个值；请写“1 < x and x < 3”
goal-number-no-log = { $number } 不是日志；请写出各条目的任期，例如 1122，或写“empty”
goal-kind = { $found ->
    [truth] 条件
    [number] 数字
    [server] 服务器
    [role] 角色
    [value] 键的值
    [result] 客户端的结果
   *[log] 日志
}
goal-needs-comparison = 这里应为条件，而这是{ $found }；请进行比较，例如“{ $example }”
goal-number-no-server = 这里应为服务器，而这是数字；服务器 1 请写 S1
goal-wrong-kind = { $wanted ->
    [truth] 这里应为条件，而这是{ $found }
    [number] 这里应为数字，而这是{ $found }
    [server] 这里应为服务器，而这是{ $found }
    [role] 这里应为角色，而这是{ $found }
    [value] 这里应为值，例如 5、"text" 或 none，而这是{ $found }
   *[log] 这里应为日志，而这是{ $found }
}
goal-open-quote = 这个引号没有闭合
goal-needs-quotes = 文本要放在引号中；请写 "{ $word }"
goal-no-client = 这里应为客户端；请写 C1，或用 S3 表示 S3 处的客户端
goal-no-result = 结果是 waiting、done、failed、unknown 或 none；要比较客户端读到的值，请写“read(C1) = 5”
goal-guest-values = 运行中有你自己的服务器时，“value”“result”和“read”是未知的
goal-search-clients = 搜索中没有键和客户端，因此不能使用“{ $word }(…)”
goal-search-leader = 搜索不记录服务器追随哪个领导者，因此不能使用“leader(…)”
goal-search-fate = “{ $word }(…)”涉及未来，搜索无法询问
goal-number-of-past = 数值中不能使用“once”或“lost”
goal-search-property = 搜索只检查 Figure 3 中的性质，而{ $property }不在其中

goal-not-from-paper = 启用“paper”选项的运行每次只发送一个条目，因此不能从它开始搜索
goal-no-such-message = 途中没有这样的消息
goal-no-pre-vote = 搜索不包括预投票，而 { $server } 是预候选人；请写 C 或 F
goal-no-snapshot = { $server } 的部分日志在快照中；请写出所有条目的任期
goal-logs-too-long = 日志太长，无法搜索
goal-extent = 任期不超过 { $terms }，日志不超过 { $logs }，重启不超过 { $restarts }，扣留的消息不超过 { $held }
goal-run-constructed = 这次运行是直接构造的；可能还有更短的。
goal-run-shortest = 这是最短的运行（已搜索 { $states } 个状态）。
goal-no-run-within = { $advised ->
    [yes] 没有已知的不变式排除此状态，但在搜索的限制内没有运行能到达它（已搜索全部 { $states } 个状态）。有些步骤被限制排除；要继续搜索，请传入 { $bounds }。
   *[no] 没有已知的不变式排除此状态，但在搜索的限制内没有运行能到达它（已搜索全部 { $states } 个状态）。
}
rule-need = { $what ->
    [timers] 运行中的计时器
    [torn] 不完整的写入
    [disks] 磁盘丢失
    [transfers] 领导权转移
    [members] 成员变更
    [snapshots] 快照
   *[reads] 绕过日志的读取
}
rule-need-option = 选项 { $option }
rule-not-searched = 规则 { $rule } 没有得到检验。它需要{ $need }，而搜索中没有。
rule-not-fuzzed = 规则 { $rule } 没有得到检验。它需要{ $need }，而这些运行中没有。
rule-not-met = 规则 { $rule } 没有得到检验。没有哪次运行遇到它会改变的决定。
rule-needs = 它需要{ $need }。
goal-no-run-of-steps = 在搜索的限制内，不超过 { $depth } 步的运行都无法到达此状态（已搜索 { $states } 个状态）。
goal-no-run-in-memory = { $advised ->
    [yes] 在搜索的限制内，不超过 { $depth } 步的运行都无法到达此状态。随后内存耗尽（{ $mib } MiB，已搜索 { $states } 个状态）。可能存在更长的运行。限制越严，状态越少；请传入 { $bounds }。
   *[no] 在搜索的限制内，不超过 { $depth } 步的运行都无法到达此状态。随后内存耗尽（{ $mib } MiB，已搜索 { $states } 个状态）。可能存在更长的运行。限制越严，状态越少。
}
goal-no-run-of-states = { $advised ->
    [yes] 在搜索的限制内，不超过 { $depth } 步的运行都无法到达此状态（已搜索 { $states } 个状态）。可能存在更长的运行；请允许更多状态，或使用更严的限制：{ $bounds }。
   *[no] 在搜索的限制内，不超过 { $depth } 步的运行都无法到达此状态（已搜索 { $states } 个状态）。可能存在更长的运行；请允许更多状态。
}

goal-step-timeout = { $server } 发生选举超时
goal-step-rpc = { $heartbeat ->
    [yes] { $from } 向 { $to } 发送心跳，不带新条目，并收到回复
   *[no] { $from } 向 { $to } 发送请求，并收到回复
}
goal-step-command = { $server } 收到客户端命令
goal-step-restart = { $server } 崩溃并重启
goal-step-crash = { $server } 崩溃
goal-step-hold-request = { $heartbeat ->
    [yes] { $from } 向 { $to } 发送心跳，不带新条目；该心跳滞留在途中
   *[no] { $from } 向 { $to } 发送请求；该请求滞留在途中
}
goal-step-hold-reply = { $heartbeat ->
    [yes] { $from } 向 { $to } 发送心跳，不带新条目；回复滞留在途中
   *[no] { $from } 向 { $to } 发送请求；回复滞留在途中
}
goal-step-release = { $answered ->
    [yes] 一直滞留的消息到达，回复也随之返回：{ $message }
   *[no] 一直滞留的消息到达：{ $message }
}
goal-step-mislead = { $leader } 对 { $follower } 的 nextIndex 被手动设为 { $next }
goal-step-beat = { $server } 发送心跳
goal-step-send = { $heartbeat ->
    [yes] { $from } 向 { $to } 发送心跳，不带新条目
   *[no] { $from } 向 { $to } 发送请求
}
goal-step-deliver = 消息到达：{ $message }
goal-message-entries = { $from } 发给 { $to } 的 AppendEntries（{ $entries }，任期 { $term }）
goal-step-drop = 消息丢失：{ $message }
goal-message = { $kind ->
    [requestVote] { $from } 发给 { $to } 的投票请求（任期 { $term }）
    [granted] { $from } 投给 { $to } 的选票（任期 { $term }）
    [refused] { $from } 拒绝投票给 { $to } 的回复（任期 { $term }）
    [preVote] { $from } 发给 { $to } 的预投票请求（任期 { $term }）
    [preVoteReply] { $from } 发给 { $to } 的预投票回复（任期 { $term }）
    [heartbeat] { $from } 发给 { $to } 的心跳（任期 { $term }）
    [appendEntriesReply] { $from } 发给 { $to } 的 AppendEntries 回复（任期 { $term }）
    [installSnapshot] { $from } 发给 { $to } 的 InstallSnapshot（任期 { $term }）
    [installSnapshotReply] { $from } 发给 { $to } 的 InstallSnapshot 回复（任期 { $term }）
    [timeoutNow] { $from } 发给 { $to } 的 TimeoutNow（任期 { $term }）
    [readIndex] { $from } 发给 { $to } 的 ReadIndex 请求（任期 { $term }）
    [other] { $from } 发给 { $to } 的消息（任期 { $term }）
   *[readIndexReply] { $from } 发给 { $to } 的 ReadIndex 回复（任期 { $term }）
}

goal-shrink-called-off = 搜索更短的运行时，尚无结果就被取消了。
goal-nothing-violated = 此录制中没有性质被违反。
goal-not-violated = 此录制中{ $property }没有被违反。
goal-never-holds = 在此录制中，“{ $goal }”从未成立。

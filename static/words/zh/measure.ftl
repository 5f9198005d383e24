# Experiments: many trials, and the plot of their results.

## The plot

measure-title = { $metric ->
    [failover] 从崩溃到所有服务器认可新领导者的时间
    [election] 所有服务器认可领导者所需的时间
    [commit] 从写入到收到答复的时间
   *[availability] 在 { $within } 内得到答复的写入比例
}
measure-title-by = { $what }（按{ $compared }）
measure-deadline = 各自的期限
measure-parameter = { $name ->
    [election] 选举超时
    [timeout] 选举超时
    [heartbeat] 心跳间隔
    [latency] 单向延迟
    [fsync] 写盘时间
    [loss] 消息丢失率
    [servers] 服务器数量
    [down] 宕机服务器数
    [every] 故障间隔
    [for] 故障时长
    [within] 期限
    [clientTimeout] 客户端超时
    [clientLatency] 客户端延迟
    [clientLoss] 客户端链路的丢失率
    [disk] 写盘时间
    [rtt] 站点间的往返时间
    [leader] 领导者的位置
    [site] 故障站点
    [sites] 站点
    [preset] 预设
    [fault] 故障
    [preVote] PreVote
    [checkQuorum] CheckQuorum
   *[other] { $name }
}
measure-servers = { $servers } 台服务器
measure-of-servers = { $servers } { $what }
measure-label = { $kind ->
    [share] { $value }%
    [down] { $value } 台宕机
    [timers] { $value ->
        [fresh] 计时器同时启动
       *[running] 计时器已在运行
    }
    [logs] { $value ->
        [uneven] 日志长短不一
       *[even] 日志相同
    }
    [siteDown] 站点 { $value } 宕机
    [leader] 领导者为 { $value }
    [leaderSite] 领导者在站点 { $value }
    [oneSite] 一个站点
    [shape] { $value ->
        [longTail] 长尾延迟
       *[uniform] 均匀分布的延迟
    }
    [flag] { $name } { $value ->
        [yes] 开
       *[no] 关
    }
   *[other] { $name } { $value }
}
measure-fault = { $name ->
    [none] 无故障
    [crash] 随机崩溃
    [crashLeader] 领导者崩溃
    [pause] 暂停
    [cut] 链路切断
    [partition] 分区
    [transfer] 领导权转移
    [stallDisk] 磁盘卡顿
    [crashSite] 站点崩溃
    [cutSite] 站点被隔离
   *[other] 链路故障“{ $name }”
}
measure-condition = { $name ->
    [election] 超时 { $label }
    [heartbeat] 心跳 { $label }
    [latency] 延迟 { $label }
    [fsync] 写盘 { $label }
    [loss] 丢失 { $label }
    [duplicate] 重复 { $label }
    [drift] 漂移 { $label }
    [rtt] 往返 { $label }
    [disk] 写盘 { $label }
    [within] 期限 { $label }
    [clientLatency] 客户端延迟 { $label }
    [clientLoss] 客户端丢失 { $label }
    [every] 每 { $label } 一次故障
    [for] 故障持续 { $label }
    [limit] 上限 { $label }
    [duration] 每次试验 { $label }
    [clientTimeout] 客户端超时 { $label }
    [workloadEvery] 每 { $label } 写入一次
   *[other] { $label }
}
measure-first-leader = 起初由 { $server } 领导
measure-down-servers = { $label }指 { $servers }
measure-trials-each = 各试验 { $trials } 次
measure-y-axis = { $metric ->
    [availability] 不低于此值的试验比例
   *[other] 试验的累计比例
}
measure-share = { $name ->
    [none] 0%
    [median] 中位数
   *[p99] 99%
}
measure-unfinished = 未完成
measure-point = { $label }，{ $is_worst ->
    [yes] 最差的一次试验
   *[no] { $trials } 次中排第 { $rank } 的试验
}：{ $value }（种子 { $seed }）
measure-progress = 已试验 { $done } 次，共 { $all } 次

## The headline

measure-sentences = { $first }{ $second }
measure-at-slider = { $setting }：{ $text }
measure-metric = { $name ->
    [failover] 就领导者达成一致所需时间
    [commit] 写入时间
   *[availability] 可用性
}
measure-quantity = { $statistic ->
    [best] { $metric }的最佳值
    [p99] { $metric }的第 99 百分位数
    [worst] { $metric }的最差值
    [mean] { $metric }的平均值
    [unfinished] 未完成的试验数
   *[median] { $metric }的中位数
}
measure-values = { $quantity }：{ $values }。
measure-together = { $some } / { $next }
measure-value-with = { $value }（{ $setting }）
measure-unknown-value = 未知
measure-count-of = { $trials } 次中的 { $count } 次
measure-p99 = 99% 的试验{ $metric ->
    [availability] 至少达到 { $value }
   *[other] 在 { $value } 内完成
}。
measure-difference = { $quantity }：{ $better }（{ $better_value }）{ $metric ->
    [availability] 高于
   *[other] 短于
} { $worse }（{ $worse_value }）。
measure-also-same = { $settings } 的结果大致相同。
measure-same = { $settings } 时，{ $quantity }大致相同：{ $range }。
measure-undecided = { $settings } 时，{ $quantity }为 { $range }。以这样的试验次数，差距可能出于偶然。
measure-unfair = { $settings } 时，{ $quantity }为 { $range }。有的设置少经历了故障，因此无法排名。
measure-range = { $least } 到 { $most }
measure-best-range = { $parameter }为 { $ranges } 时，{ $quantity }最好。
measure-best-span = { $is_one ->
    [yes] { $least }
   *[no] { $least } 到 { $most }
}
measure-best-for = { $value }（{ $setting }）

## What else decided a result

measure-caveat-with = { $setting }：{ $fact }
measure-caveat-others = { $count ->
    [1] 同样受影响的还有：{ $setting }。
   *[other] 另有 { $count } 种设置也受影响。
}
measure-time-limit = { $trials } 次试验中有 { $count } 次在 { $limit } 的上限之前{ $metric ->
    [failover] 没有选出领导者
   *[commit] 没有得到答复
}。
measure-partial-leader = { $trials } 次试验中有 { $count } 次选出了领导者，但在 { $limit } 的上限之前，并非所有运行中的服务器都认可它。
measure-advise-links = 链路丢失所有消息时，服务器听不到另一端的领导者。
measure-advise-failover = 实验“failover”可以显示它的选举。
measure-no-election = 这个集群选不出领导者，所以没有结果。在没有领导者的 { $count } 次试验中，都未能在 { $limit } 内选出领导者。
measure-local-majority = 领导者所在的站点已有多数派，因此写入无需等待其他站点。
measure-advise-leader = 用“leader”可把领导者放到其他站点。
measure-no-load = 没有模拟带宽和处理器时间。每增加一台服务器，真实的领导者就有更多工作。
measure-event-limit = { $trials } 次试验中有 { $count } 次因达到 { $most } 个事件的上限而被模拟器停止。
measure-gave-up = { $trials } 次试验中有 { $count } 次客户端放弃了。
measure-always-late = 没有写入能在 { $within } 的期限内完成。
measure-skipped = { $due } 次故障中有 { $count } 次因{ $fault ->
    [crashLeader] 没有可崩溃的领导者
   *[other] 没有目标
}而被跳过，结果可能因此显得更好。
measure-missed-leader = { $trials } 次试验中有 { $count } 次领导权转到了其他站点，之后的故障没有击中领导者。
measure-lost-leader = { $trials } 次试验中有 { $count } 次领导者被罢免。
measure-stuck-clients = { $trials } 次试验中有 { $count } 次，客户端一直向被隔离的领导者写入。
measure-client-retried = { $trials } 次试验中有 { $count } 次，客户端等满 { $timeout } 的超时后重发了写入。
measure-client-waits = 客户端要等 { $timeout } 才尝试另一台服务器，所以即使 Raft 很快恢复，写入也可能超期。
measure-client-distance = 写入时间包含客户端 { $round_trip } ms 的往返时间。
measure-timed-session = 客户端的第一次写入还要打开会话，所需时间因此加倍。
measure-advise-raise = 请增大“{ $name }”。
measure-advise-random = 相同的超时会导致选票瓜分；timeout={ $timeout } 可使超时随机。
measure-advise-one-fault = 若只要一次故障，请把“duration”设为“every”的 1.5 倍。
measure-advise-loss = 请降低“loss”，让一些消息能够到达。
measure-advise-timeout = 一轮投票可能比选举超时还长。请增大“timeout”。
measure-advise-events = { $metric ->
    [availability] 请减小“duration”或增大“within”。
   *[other] 请减小“limit”或使用更长的超时。
}
measure-advise-skipped = 要让故障次数相同，请增大“every”和“duration”。
measure-advise-retries = { $has_loss ->
    [yes] 设置 clientLoss=0 可只丢失 Raft 的消息。
   *[no] “clientTimeout”决定这段等待。
}
measure-advise-check-quorum = 设置 checkQuorum=yes 后，它会退位。
measure-advise-client-timeout = 请减小“clientTimeout”。
measure-advise-client-latency = 设置 clientLatency=0 可将其排除。
measure-advise-defaults = 设置 defaults=2 可将其排除。

## The page

measure-heading = 一次看一千次试验
measure-preset = { $name ->
    [figure-16] 超时为什么要随机？（Figure 16 上图）
    [figure-16-scale] 超时可以多短？（Figure 16 下图）
    [wan] 横跨大陆的选举
    [cluster-size] 服务器越多，写入越慢吗？
    [packet-loss] 消息丢失的代价有多大？
    [pre-vote] PreVote 有什么好处？
    [continent] 多长的超时能让集群保持可用？
   *[other] 你自己的实验
}
measure-about = 画出通常会发生什么，并观看其中任意一次试验。
measure-choose = 实验
measure-plot = 图表。左右方向键沿曲线移动，上下方向键切换曲线，Enter 打开该次试验。
measure-predict-first = 先预测，然后开始试验。
measure-watch = 观看这次试验
measure-stop = 停止
measure-resume = 继续
measure-column = { $name ->
    [setting] 设置
    [median] 中位数
    [p99] 99%
    [worst] 最差
   *[unfinished] 未完成
}
measure-save = 保存为 { $format }
measure-not-saved = 浏览器没有接收文件。请允许下载后重试。
measure-copy = 复制链接
measure-not-copied = 链接就在地址栏中，请从那里复制。
measure-change = 修改实验
measure-change-about = 第一行是 failover、commit 或 availability。其余每行设置一个参数，例如 latency=30-40；不带单位的时间按毫秒计。加上 defaults=2，同样的几行也可以写在课程的“measure”块中。
measure-run = 测量
measure-opened = { $point }。按“播放”观看。浏览器的“后退”按钮可回到图表。
measure-back = 返回图表

## Errors

measure-no-experiment = 没有名为“{ $name }”的实验。实验有 { $metrics }，现成的实验有 { $presets }。
measure-is-preset = “{ $name }”设置的是集群的选项。请先写出实验（例如 failover），再加上 preset={ $name }。
measure-is-experiment = 这是一个实验，它的名称应写在最前面，代替 failover、commit 或 availability
measure-too-long = 一个实验最多 { $most } 个字符。
measure-misspelled = 没有参数“{ $name }”。你是指“{ $near }”吗？
measure-unknown = 没有参数“{ $name }”。除了 latency、preVote 等运行选项，还有 { $known }。
measure-link-usage = “{ $name }”不是单条链路或单块磁盘。请写成 latency.S1-S4=10、单向的 loss.S1>S4=5，或 disk.S3=100。超时等其他参数对所有服务器都相同。
measure-enter-leader = 请输入服务器（如 S3）或站点（如 B）
measure-enter-sites = 它需要站点，例如 sites=2+2+1
measure-defaults = defaults 不能是“{ $value }”：请使用 1 或 2。
measure-no-server = { $servers } 台服务器的集群中没有 { $server }。请增大“servers”。
measure-no-site = 没有站点 { $site }。请让每种设置都有足够的站点，例如 sites=2+2+1。
measure-site-needs-fault = “site”指定 fault=crashSite 或 fault=cutSite 发生在哪个站点。要放置服务器，请使用“sites”。
measure-site-already-down = 故障针对的站点已经宕机。请选择另一个“site”。
measure-cannot-vary = “{ $name }”对所有设置都相同，不能变化。
measure-needs-sites = { $what } 至少需要两个站点。
measure-leader-and-down = { $is_failover ->
    [yes] 在 failover 中，领导者必须位于宕机的站点。
   *[no] 领导者不能位于宕机的站点。
}
measure-no-first-leader = timers=fresh 且 down=0 时，起初没有领导者。请去掉“leader”。
measure-needs-rules = 实验在 Raft 的全部规则下运行。请先打开所有规则。
measure-no-effect = “{ $name }”对 { $metric } 没有影响，请去掉它。
measure-twice = “{ $name }”出现了两次，请去掉一个。
measure-wrong-value = { $name } 不能是“{ $value }”：{ $why }。
measure-enter-span = 请输入 1 ms 到 { $minutes } 分钟的时间
measure-sentence = 无法测量：{ $why }。
measure-trials = trials 不能是“{ $value }”：请使用 1 到 { $most }。
measure-vary-usage = 请写出参数及其取值，例如 vary=election=150-155,150-300。成对比较请写 vary=timeout/heartbeat=150/50,1000/100。
measure-slider-usage = 请写出参数，并在花括号中给出递增的整数范围，例如 slider=election=150-{"{"}150..600{"}"}。
measure-no-slider = 这个实验没有可移动的滑块。
measure-off-slider = 滑块不能位于“{ $value }”：请使用 { $least } 到 { $most }。
measure-too-many-settings = 这里有 { $count } 种设置。最多比较 { $most } 种，包括滑块的那一种。
measure-no-majority = { $servers } 台服务器中有 { $down } 台宕机，就没有多数派了。{ $is_site ->
    [yes] 要承受一个站点的丢失，其中的服务器必须少于一半。
   *[no] { $down ->
        [1] 要承受一台服务器的丢失，需要 3 台服务器。
       *[other] 请增加服务器，或减少宕机数。
    }
}
measure-no-crash = 崩溃的领导者也算宕机，所以 down 至少为 1。要测量所有服务器都在的选举，请加上 timers=fresh。
measure-no-stable-leader = 心跳间隔必须短于最短的选举超时，否则没有稳定的领导者可供崩溃。
measure-too-short = duration 必须长于“every”和“within”。
measure-fault-needs = 这种故障至少需要 { $least } 台服务器。
measure-claim-usage = “{ $text }”不是 median(1) < 400 或 p99(1) > 2 * median(1) 这样的比较。请使用 best、median、p99、worst、mean 或 unfinished，曲线编号为 1 到 { $curves }。

## In lessons

measure-no-block = 这需要本步骤或上一步中有“measure”块。
measure-with-run = 带有实验的步骤不能有命令、工具或不靠测量的目标。它的解答只有一行，例如 at=300。
measure-needs-mark = 请用 [x] 或 [ ] 标记这个答案。检查器随后会测量标记是否正确。
measure-deserves-mark = 这个答案的条件成立，所以应标为 [x]。测得：{ $values }。
measure-wrong-mark = 这个答案被标为{ $right ->
    [yes] 正确，但它的条件不成立
   *[no] 错误，但它的条件成立
}。测得：{ $values }。
measure-goal-met = 达到目标时的设置：{ $setting }。
measure-goal-missed = 滑块位于 { $at } 时，没有达到第 { $line } 行的目标。测得：{ $values }。
measure-slow-check = 检查本课的实验可能需要几分钟，学生也要等待这些实验。减小“trials”或“duration”可以缩短时间。

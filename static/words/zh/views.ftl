# 一次运行的四种视图：菜单、消息图、请求图，以及服务器内部。

view-menu = 选择运行的视图
view-name = { $view ->
    [messages] 消息
    [clients] 客户端
    [inside] 服务器内部
   *[logs] 日志
}
view-about = { $view ->
    [messages] 用时空图显示谁向谁发送了什么
    [clients] 显示客户端的请求，以及是否有一种顺序能解释所有回复
    [inside] 显示一台服务器的内存和磁盘
   *[logs] 显示每台服务器的条目和值
}
view-earlier = 显示更早的
view-later = 显示更晚的

## Messages

view-heartbeats = { $shown ->
    [yes] 隐藏心跳
   *[no] 显示全部心跳
}
view-messages-hint = { $empty ->
    [yes] 消息发出后会显示在这里。
   *[no] 选择箭头可查看它的前因后果，选择条目的名称可跟踪该条目。
}
view-messages-keys = 按时间排列的消息。用方向键在消息之间移动，按 Enter 突出显示前因后果。
view-follows-entry = 突出显示：任期 { $term } 的条目 { $index } 的经历。
view-cone = { $event }。变淡的部分既不可能是它的原因，也不可能是它的结果。
chart-verb = { $what ->
    [redirects] 重定向
    [noLeader] 不知道领导者
    [crashes] 崩溃
    [starts] 启动
    [pauses] 暂停
    [resumes] 恢复
    [timesOut] 超时
    [votes] 投票
    [wouldVote] 愿意投票
    [denies] 拒绝投票
    [rejects] 拒绝
    [stepsDown] 退位
    [installs] 安装快照
    [snapshot] 生成快照
    [cuts] 链路切断
    [heals] 网络恢复
    [heartbeat] 心跳
   *[reply] 回复
}
chart-leads = 任期 { $term } 的领导者
chart-from = { $ms } ms 起
chart-undrawn = { $count } 条更早的消息仍在途中
chart-log = { $what ->
    [appends] 追加
    [adds] 加入
    [overwrites] 覆盖为
    [commits] 提交
   *[applies] 应用
} { $entries }
chart-entries = { $one ->
    [yes] 条目 { $to }
   *[no] 条目 { $from }–{ $to }
}
chart-link = { $from } → { $to } { $cut ->
    [yes] 切断
   *[no] 恢复
}
chart-arrow = { $from } 发给 { $to } 的 { $kind } { $fate ->
    [lost] 已丢失
    [travels] 正在途中
   *[arrives] 已到达
}

## Clients

view-dots = 生效时刻
view-no-requests = 还没有客户端发送请求。
view-clients-keys = 按时间排列的请求。用方向键在请求之间移动，按 Enter 显示该请求所用键的顺序。
view-register = 该值
view-order = { $verdict ->
    [unanswered] { $key } 最近的请求都没有得到回复。
    [latest] 有一种顺序能解释 { $key } 最近的回复。
    [none] 没有一种顺序能解释 { $key } 的所有回复：单台服务器不可能给出这些回复。
    [tooHard] { $key } 的重叠请求太多，已放弃搜索顺序。
    [incomplete] 这里不知道 { $key } 更早的写入，因此不显示顺序。
   *[all] 有一种顺序能解释 { $key } 的所有回复。
}
view-other-keys = { $verdict }选择一个请求可检查它的键。
chart-side = 分区的一侧：{ $servers }。
chart-client = 客户端
chart-client-at = { $server } 处
chart-no-client = 无客户端
chart-no-value = 无值
chart-waiting = { $request }（等待中）
chart-resent = { $request }（未获答复的那次）
chart-bar-dot = { $bar }；图中第 { $number } 个圆点
chart-bar-marked = { $bar }；没有顺序能解释这个回复
chart-missed = { $read ->
    [yes] 开始于 { $request } 结束之后
   *[no] 开始于 { $request } 得到确认之后
}
chart-unexplained = 没有顺序能得出这个回复

## Inside a server

view-which-server = 服务器
view-server = { $server }
inside-memory = 内存
inside-memory-about = { $up ->
    [yes] 崩溃时丢失
   *[no] 已清空：服务器已崩溃
}
inside-disk = 磁盘
inside-disk-about = 崩溃后仍保留
inside-role = 角色
inside-machine = 状态机
inside-no-values = 空
inside-was = 原为
inside-log-end = { $index ->
    [0] 空
   *[other] 到 { $index }
}
inside-unsaved = { $writing ->
    [yes] 正在写入 { $value }
   *[no] 未保存：{ $value }
}
inside-held = 发给 { $to } 的“{ $kind }”要等磁盘写完才发出。
inside-read = { $waits ->
    [leader] 等待本服务器应用到领导者给出的 readIndex
    [commit] 等待本任期的条目提交
    [majority] readIndex { $index }；等待多数派确认领导者
   *[apply] readIndex { $index }；等待该条目被应用
}
inside-read-of = { $follower } 处的读取
inside-clock = 时钟
inside-clock-rate = { $slow ->
    [yes] 慢 { $percent }%
   *[no] 快 { $percent }%
}
inside-unknown = { $retired ->
    [yes] { $server } 已丢失磁盘，没有任何状态。
   *[no] { $server } 的 votedFor、日志和 commitIndex 未知：它的代码不报告这些值。
}

## Logs

log-some-values = { $more ->
    [0] { $values }
   *[other] { $values }，另有 { $more } 个
}
log-count-values = { $count } 个值
log-snapshot-end = { $form ->
    [whole] 快照 · 最后索引 { $index }，最后任期 { $term }
    [named] 快照到 { $index }，任期 { $term }
    [short] 最后索引 { $index }，任期 { $term }
   *[tiny] 到 { $index }，任期 { $term }
}
view-rules-off = 已关闭 Raft 的 { $count } 条规则
view-rules-off-named = 已关闭 { $count } 条规则：“{ $rules }”


## 证明

proof-title = 为什么以后的领导者有该条目
proof-entry = 条目 { $index }
proof-counted = 任期 { $term } 计入的副本
proof-election = 任期 { $term } 的选举
proof-witness = 见证者 { $server }
proof-own-vote = 候选人
proof-answer = { $refuses ->
    [yes] 拒绝 { $candidate }
   *[no] 投给 { $candidate }
}
proof-candidate-log = { $has ->
    [yes] { $server } 也有它
   *[no] { $server } 没有它
}
proof-keeping = { $fate ->
    [late] 先投了票
    [survived] 崩溃后仍保留
    [lost] 丢失了
   *[kept] 仍然保留
}
proof-link = { $link ->
    [overlap] 重叠
    [order] 顺序
    [persistence] 持久
   *[comparison] 比较
}
proof-state = { $state ->
    [holds] 成立
    [broken] 断开
    [unknown] 未知
   *[untested] 未检验
}
proof-question = { $link ->
    [overlap] 有服务器同在两组中吗？
    [order] 它先存储了条目吗？
    [persistence] 它保留了条目吗？
   *[comparison] 它的投票保护了条目吗？
}
proof-holds = { $link ->
    [overlap] { $server } 同在两组中。
    [order] { $server } 参加选举前就存储了 { $entry }。
   *[persistence] 选举时 { $server } 仍然有它。
}
proof-broken = { $link ->
    [order] { $server } 投票时还没存储 { $entry }。
    [persistence] 选举时 { $server } 已丢失 { $entry }。
   *[comparison] { $candidate } 没有它，{ $server } 却投了票。
}
proof-no-witness = { $is_broken ->
    [yes] 没有服务器同在两组中。
   *[no] 集群的成员在此期间变了。
}
proof-unknown = 从最近的事件看不出这一点。
proof-own-log = { $server } 自己就是候选人。
proof-granted = { $server } 投给了同样有它的 { $candidate }。
proof-refused = { $lacks ->
    [yes] { $server } 拒绝了没有它的 { $candidate }。
   *[no] { $server } 比较日志后拒绝了 { $candidate }。
}
proof-no-election = { $entry } 提交之后还没有选举。
proof-outcome = { $outcome ->
    [with] { $candidate } 当选了，日志里有 { $entry }。
    [without] { $candidate } 没有 { $entry }，却当选了。
    [won] { $candidate } 当选了。
    [lacking] { $candidate } 没有 { $entry }，也没有当选。
   *[open] { $candidate } 没有当选。
}
proof-spoken-commit = 在任期 { $term }，{ $leader } 计入了 { $servers }，并提交了 { $entry }。
proof-spoken-election = 在任期 { $term }，{ $servers } 参加了 { $candidate } 发起的选举。


## “一页读懂 Raft”的图解

summary-sheet-title = { $part ->
    [elect] 1. 选出一个领导者
    [copy] 2. 复制它的日志
   *[keep] 3. 提交了就不丢失
}
summary-sheet-rules = { $part ->
    [elect] 每场选举开启一个新任期。 / 每台服务器每个任期只投一票。 / 随机超时让平票很少发生。
    [copy] 前一个条目匹配，跟随者才接受新条目。 / 领导者的条目会取代冲突的条目。 / 当前任期的条目存到多数派后，领导者就提交它。之前的条目随之提交。 / 服务器按顺序应用已提交的条目。
   *[keep] 服务器先保存任期、投票和日志，再回复。 / 它拒绝来自旧任期的请求。 / 它不给日志落后的候选人投票。先比最后条目的任期，相同再比长度。
}
summary-sheet-roles = 跟随者超时后成为候选人，得到多数票后成为领导者。任何服务器见到更高的任期都会成为跟随者。
summary-sheet-logs = 领导者 S1 有三个条目，S2 有两个，S3 有一个。前两个条目已提交。
summary-sheet-committed = 已提交
summary-sheet-reference = 参考：全部规则、证明和常见问题

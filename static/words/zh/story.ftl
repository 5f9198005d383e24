story-misses-heartbeats = { $server } 收不到心跳而超时，成为任期 { $term } 的候选人
story-asks-pre-votes = { $silent ->
    [yes] { $server } 收不到心跳而超时，并请求 PreVote
   *[no] { $server } 超时，并请求 PreVote
}
story-keeps-term = 在多数派愿意投票给它之前，{ $server } 保持任期不变，所以不会迫使领导者退位
story-silence = { $why ->
    [down] 它的领导者 { $leader } 已崩溃
    [paused] 它的领导者 { $leader } 已暂停
    [stepped-down] { $leader } 已不再是领导者
    [removed] { $leader } 已把 { $server } 移出集群，不再向它发送消息
    [cut] { $leader } 仍是领导者，但切断的链路挡住了它的心跳
    [by-hand] { $leader } 仍是领导者，但它发给 { $server } 的上一个心跳被丢弃了
    [lost] { $leader } 仍是领导者，但它发给 { $server } 的心跳丢失了
   *[late] { $leader } 仍是领导者，但它的下一个心跳没有及时到达
}
story-is-removed = 最新的配置不包含 { $server }，但它仍在发起选举
story-knew-no-leader = 它不知道谁是领导者，也没有心跳来重置它的计时器
story-no-majority = 它的上一次尝试没有及时赢得多数派

story-votes = 投票给 { $candidate }
story-one-vote = { $yielding ->
    [0] 每台服务器在任期 { $term } 只有一票
   *[other] 任期 { $term } 已经开始，所以 { $rivals } 放弃自己的竞选
}
story-newer-term = 任期 { $term } 已经开始，领导者遇到更新的任期就要让位
story-pre-votes = { $servers } 愿意在任期 { $term } 投票给 { $candidate }
story-denials = { $pre ->
    [yes] { $servers } 拒绝给 { $candidate } PreVote
   *[no] { $servers } 拒绝在任期 { $term } 投票给 { $candidate }
}：{ $why ->
    [voted] 它们已经投过票
    [log] 它的日志不够新
    [leader] 它们仍有领导者
    [wait] 可能仍有领导者在任
   *[term] 它的任期太旧
}
story-contested = { $candidates } 被已在任期 { $term } 投过票的服务器拒绝
story-cannot-win = { $alone ->
    [yes] { $server } 无法当选：它联系不到其他服务器
   *[no] { $server } 无法当选：它只能联系到 { $share }
}
story-has-pre-votes = { $server } 得到足够的 PreVote，成为任期 { $term } 的候选人
story-takes-over = { $server } 被要求接任，成为任期 { $term } 的候选人
story-check-quorum = 这是 CheckQuorum 扩展的要求，在基本的 Raft 中它会继续担任领导者
story-still-heard = 它的心跳仍能到达，所以其他服务器不会取代它
story-removes-itself = { $server } 提交了自己没有投票权的配置，并退位
story-old-leader = { $servers } 拒绝 { $leader } 的消息：任期 { $term } 已经结束

story-stores = 存下 { $entries }
story-adds = 把 { $entries } 加入日志
story-writes-slowly = 收到 { $entries }，但必须等待缓慢的磁盘
story-catches-up = 追赶进度：从 { $leader } 得到 { $entries }
story-replaces = { $is_alike ->
    [yes] 用领导者的 { $new } 覆盖旧的 { $old }
   *[no] 用 { $new } 覆盖 { $old }
}
story-learns = 得知 { $entries } 已提交
story-follows = 跟随 { $leader }
story-yields = { $role ->
    [leader] { $servers } 退位
    [candidate] { $servers } 放弃竞选
   *[other] { $servers } 不再请求 PreVote
}，并{ $does }
story-installs = 接受 { $leader } 的快照，它涵盖到条目 { $upto } 为止的日志
story-snapshot-erases = 接受 { $leader } 的快照，并失去 { $old }
story-snapshot-replaces-log = 用 { $leader } 的快照替换自己的整个日志，因为两者冲突
story-installs-why = 领导者用快照代替它已丢弃的条目
story-compacts = { $servers } 用快照替换到条目 { $upto } 为止的日志
story-snapshot-holds = 快照保存着这些条目产生的值
story-counted = 它统计到 { $share }的确认：{ $on }
story-commits-older = 任期 { $term } 的一个条目已在多数派上，它之前的所有条目也随之提交
story-includes = 其中包括{ $entry }
story-moves-on = { $count ->
    [0] { $leader } 接着追加{ $entry }
   *[other] { $ready } 已赶上进度，所以 { $leader } 追加{ $entry }
}
story-also-learns = { $leader } 的消息还表明 { $entries } 已提交
story-never-committed = 旧条目从未提交，所以 Raft 允许这样做
story-waits-for-disk = { $servers } 必须等缓慢的磁盘写完才能回复
story-resends = { $leader } 随每次心跳重发条目，直到得到确认
story-configuration = { $joint ->
    [yes] 从现在起，每个决定都需要新旧投票成员各自的多数派
   *[no] 配置 { $members } 立即生效
}
story-no-op = no-op
story-change = { $kind ->
    [voter] 添加 { $servers } 的条目
    [promotion] 给予 { $servers } 投票权的条目
    [learner] 把 { $servers } 添加为非投票成员的条目
    [demotion] 收回 { $servers } 投票权的条目
   *[removal] 移除 { $servers } 的条目
}
story-members = { $joint ->
    [yes] 联合配置
   *[no] 配置
} { $members }
story-twin = { $entry }（任期 { $term } 的条目 { $index }）

story-crosses = { $client } 越过分区，去询问 { $to }
story-no-side = 与服务器处的客户端不同，它不属于任何一侧
story-reads-memory = { $server } 用自己内存中的值回答 { $command }
story-may-be-stale = 它不询问其他服务器，所以可能是旧值
story-read-confirmed = { $server } 回答读请求：多数派确认它仍是领导者
story-reads = { $past ->
    [yes] { $client } 已读到 { $read }
   *[no] { $client } 读到 { $read }
}
story-reads-stale = { $reads }，这是旧值：{ $newer } 已提交
story-absent = { $key }没有值
story-opens-session = { $client } 请求 { $server } 打开会话
story-sends-next = 之后它将发送 { $command }
story-gets = { $client } 的 { $command } 得到 { $output }
story-erased = { $client } 得知 { $command } 失败了
story-erased-why = 另一个条目在它的位置上被提交
story-no-value = { $client } 放弃 { $command }
story-no-value-why = 安全的读需要领导者能收到多数派的回复，并且已提交过自己任期的条目
story-failed = { $client } 放弃 { $command }：它没有生效
story-unknown = { $client } 放弃 { $command }：结果未知
story-server-stopped = { $up ->
    [yes] { $server } 已暂停
   *[no] { $server } 已停机
}
story-request-lost = 客户端与 { $server } 之间的一条消息丢失了
story-no-one-leads = 运行中的服务器里没有领导者
story-leader-unreachable = 客户端联系不到领导者 { $leader }
story-leader-isolated = 领导者 { $leader } 只能联系到 { $share }
story-unknown-why = 得不到回复，客户端就无从知道写入是否生效

story-applied = { $who ->
    [all] 每台服务器
    [running] 每台运行中的服务器
   *[members] 每个运行中的成员
}都已应用 { $entry }
story-lasts = 该条目已提交，所以之后的每个领导者都会拥有它
story-misses-entry = { $servers } 还没有它，恢复运行后会赶上进度
story-wiped-members = { $servers } 丢失了磁盘，不会再回来，但在被移除之前仍算作成员
story-new-members = 集群现在的成员是 { $members }
story-repaired = { $all ->
    [yes] 所有服务器
   *[no] 所有运行中的服务器
}都已赶上进度，值也一致
story-gone = 未提交的 { $entry } 已被覆盖，这是 Raft 允许的
story-leads = { $how ->
    [alone] { $leader } 领导任期 { $term }，它自己就构成多数派
    [guest] { $leader } 领导任期 { $term }，没有需要复制的内容
   *[heartbeats] { $leader } 领导任期 { $term }，并不断发送心跳
}
story-heartbeats = 每次心跳都会重置跟随者的计时器，所以只要心跳不断就不会有选举
story-leads-without = { $leader } 收不到 { $absent } 的回复，仍领导任期 { $term }：{ $share }已经足够
story-can-commit = { $any ->
    [yes] 它拥有所有已提交的条目，也有多数派来继续提交
   *[no] 它能联系到多数派，这是提交写入所必需的
}
story-duplicate = { $session ->
    [yes] { $command } 在日志中出现了 { $copies } 次，但重复的会被跳过
   *[no] 同一个请求 { $command } 生效了 { $copies } 次
}
story-duplicate-why = { $session ->
    [yes] 客户端的会话记得最后应用的是哪个请求
   *[no] 该请求再次到达，而只有客户端会话才能把它与新请求区分开
}

story-dead-end = 集群永远无法继续：{ $servers } 丢失了磁盘，其余投票者凑不成多数派
story-cannot-replace = { $new } 也帮不上忙，因为添加服务器同样需要多数派
story-no-leader = 没有现任领导者来修复日志或告知哪些条目已提交
story-needs-election = 选举需要多数派的服务器在运行，并且能互相联系
story-stranded = { $leader } 仍然无法提交 { $entry }：它收不到多数派的回复
story-needs-majority = 该条目要等到足够多的服务器恢复运行并能互相联系
story-unapplied = { $forgot ->
    [yes] 崩溃之后，没有服务器知道 { $entry } 已提交
   *[no] { $leader } 的日志中有 { $entry }，但它不知道该条目已提交
}
story-needs-commit = { $forgot ->
    [yes] 日志是安全的：{ $leader } 提交下一次写入时，服务器就会得到其中的值
   *[no] 新领导者要提交一个自己任期的条目（例如下一次写入）才能得知这一点
}
story-old-term = { $leader } 还不能提交 { $entry }：该条目来自更早的任期
story-needs-own-term = { $leader } 需要先有自己任期 { $term } 的条目，所以下一次写入会把两者一起提交
story-cut-off = { $leader } 已提交 { $entry }，但 { $servers } 与它失去了联系
story-needs-links = 网络恢复后就会赶上进度
story-needs-repair = 网络恢复后，{ $server } 上未提交的 { $entry } 将被覆盖
story-surplus = { $servers } 仍有未提交的 { $entry }，而领导者 { $leader } 没有
story-needs-overwrite = { $cut ->
    [yes] 网络恢复后，{ $leader } 处的写入会覆盖它
   *[no] 只有冲突才会移除条目，所以它会保留到下一次写入
}
story-outside = { $servers } 不是集群的成员，所以得不到新条目
story-unsaved = { $leader } 无法提交：{ $servers } 仍在写盘
story-needs-disks = 条目写入磁盘之后才计入多数派
story-delayed = { $count ->
    [0] { $leader } 仍在等待确认
   *[other] { $servers } 落后于 { $leader }
}：消息或磁盘受到了阻滞
story-needs-time = { $leader } 会不断发送缺少的内容，直到得到确认

story-guest-role = { $role ->
    [leader] { $server } 成为任期 { $term } 的领导者
    [candidate] { $server } 成为任期 { $term } 的候选人
    [deposed] { $server } 退位，现处于任期 { $term }
   *[follower] { $server } 成为任期 { $term } 的跟随者
}
story-no-vote = { $servers } 没有在任期 { $term } 投票给 { $candidate }
story-differs = { $count ->
    [0] { $leader } 有尚未提交或应用的条目
   *[other] { $servers } 的日志与 { $leader } 的不同，或缺少已提交的值
}

story-takes-no-part = { $why ->
    [wiped] { $servers } 丢失了磁盘，不会再回来
    [down] { $servers } 已崩溃
    [paused] { $servers } 已暂停
    [cut] { $servers } 收不到 { $sender } 的消息
    [reply-cut] { $servers } 的回复因链路切断而到不了 { $sender }
    [no-voter] { $servers } 在 { $sender } 的配置中不是投票者
    [no-member] { $servers } 不在 { $sender } 的配置中
   *[not-asked] { $sender } 发给 { $servers } 的请求丢失了
}
story-not-elected = { $pre ->
    [yes] { $candidate } 没有当选：它只得到{ $share }的 PreVote
   *[no] { $candidate } 没有当选：它只得到{ $share }的选票
}
story-no-candidate = { $candidate } 没有当选，最终是跟随者
story-nothing-new = { $servers } 收到 { $leader } 的消息，但没有得到新条目
story-uncommitted = { $why ->
    [minority] { $leader } 不能提交 { $entry }：只有{ $share }有它
    [old-term] 虽然{ $share }有 { $entry }，{ $leader } 仍不能提交它，因为它来自任期 { $term }
   *[unacknowledged] { $leader } 不能提交 { $entry }：多数派已经有它，但 { $leader } 只知道{ $share }有
}
story-counts-own-term = { $leader } 必须提交一个当前任期 { $term } 的条目，这会同时提交它之前的所有条目
story-keeps-tail = { $server } 仍保留着 { $leader } 没有的 { $entry }，因为还没有请求与之冲突
story-cannot-repair = { $leader } 无法修复 { $server } 的日志，因为 { $server } 丢失了它已经确认过的条目
story-never-resends = 领导者不会重发已被确认的条目，所以只能等下一任领导者
story-unaware = { $servers } 要到 { $leader } 的下一个请求才会得知这次提交
story-no-message = 途中没有消息
story-skipped = 此处省略 { $count } 步

story-wiped = { $server } 的磁盘被清空，所以 { $server } 再也不能回来
story-replacement = 新服务器 { $new } 带着空磁盘启动，等待被加入集群
story-disk-speed = { $server } 的磁盘现在每次写入耗时 { $time }
story-sites = { $count } 个站点之间的链路已设置
story-links = { $count } 条链路有了新的设置
story-drops = { $count } 条消息被丢弃
story-slow-disk = { $server } 的磁盘慢到足以让选举超时
story-idle = 已有一段时间没有变化

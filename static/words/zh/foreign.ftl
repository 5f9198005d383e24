# 其他系统写出的文件，以及这些文件的内容。

foreign-system = { $system ->
    [Ovsdb] OVSDB
    [EtcdWal] etcd
    [EtcdLog] etcd
    [EtcdTrace] etcd 的 Raft
    [Nats] NATS
    [NatsStatus] NATS
    [PySyncObj] PySyncObj
    [Hashicorp] hashicorp/raft
    [Tlc] TLA+ 规约
    [TlcJson] TLA+ 规约
    [Itf] 规约
    [Tester] MIT 6.5840 测试
   *[Shiviz] ShiViz
}
foreign-file = { $system ->
    [Ovsdb] OVSDB 集群文件
    [EtcdWal] etcd 预写日志
    [EtcdLog] etcd 的运行日志
    [EtcdTrace] etcd 的 Raft 的跟踪记录
    [Nats] NATS 的运行日志
    [NatsStatus] NATS 的状态
    [PySyncObj] PySyncObj 的日志文件
    [Hashicorp] hashicorp/raft 的运行日志
    [Tlc] TLC 的反例
    [TlcJson] TLC 的反例
    [Itf] ITF 跟踪记录
    [Tester] 6.5840 测试程序的页面
   *[Shiviz] ShiViz 日志
}
foreign-title-cluster = { $is_group ->
    [yes] { $system }，Raft 组 { $cluster }
   *[no] { $system }，集群 { $cluster }
}
foreign-place = { $file }，{ $unit ->
    [byte] 第 { $at } 字节
    [state] 第 { $at } 个状态
    [annotation] { $file }，第 { $at } 条注释
   *[line] 第 { $at } 行
}

# 完全无法读取的文件。第一个参数是“Jepsen 历史”之类。
foreign-not-read = { $kind ->
    [Empty] 这是空文件。
    [Run] 这是{ $what }。`wavetank run` 可以重放它。
    [Trace] 这是{ $what }。`wavetank run` 可以从录制重放该运行。
    [Words] 这是{ $what }。`wavetank run` 可以从录制重放该运行。
    [History] 这是{ $what }。`wavetank check-history` 可以检查它是否线性一致。
    [Porcupine] 这是{ $what }。`wavetank check-history` 可以检查它是否线性一致。
    [Jepsen] 这是{ $what }。`wavetank check-history` 可以检查历史是否线性一致。
   *[other] 这是{ $what }，不是 Wavetank 能读取的 Raft 日志。可读取的文件见{ -manual-foreign-files }。
}
foreign-several-runs = 此文件含有多次运行，每行一次。请在页面的“运行”中添加它，或把其中一行交给 `wavetank run`。
foreign-other-log = { $system ->
    [ovsdb] 这是 OVSDB 的文本日志，Wavetank 不读取它。请改为打开各服务器的数据库文件。
    [kafka] 这是 Kafka 的日志，Wavetank 不读取 KRaft。支持的格式见{ -manual-foreign-files }。
    [groups] 这似乎是 Dgraph、CockroachDB 或其他运行多个 etcd Raft 组的程序的日志。Wavetank 不读取它，否则会把所有的组当成一个集群。支持的格式见{ -manual-foreign-files }。
   *[tikv] 这似乎是 raft-rs 或 TiKV 的日志，Wavetank 不读取它。支持的格式见{ -manual-foreign-files }。
}
foreign-several-writers = 这份 hashicorp/raft 日志似乎混有多台服务器的行（从第 { $line } 行起），而这些行没有注明主机。请为每台服务器提供单独的文件，或保留日志收集器的前缀。
foreign-document-too-large = 整体为一个 JSON 值的文件最多 { $megabytes } MB、{ $values } 个值，此文件超出了限制。请减少导出的状态或变量。
foreign-state-too-large = 第 { $line } 行的状态超过 { $megabytes } MB。请减少输出的变量。
foreign-no-files = 没有读到任何内容：这些文件都不是 Wavetank 能读取的 Raft 日志。
foreign-two-reasons = { $first }{ $second }
foreign-nothing-read = 没有从 { $files }（{ $kind }）中读到任期、投票或领导者，因此无法判定。{ $system ->
    [Nats] NATS 只有在 `debug: true`（或 -D）时才记录选举。
    [Hashicorp] 只有候选人会记录任期，需要 INFO 级别（rqlite：-raft-log-level INFO）和 hashicorp/raft 1.0 及以上。请加上其他服务器在选举期间的日志。
    [EtcdLog] etcd 在 info 级别记录选举。请提供包含启动或选举的那部分日志。
    [Tlc] Wavetank 读取反例中的状态，其中须有变量 `currentTerm`。
   *[other] 这类文件须包含的内容见{ -manual-foreign-files }。
}
foreign-record-too-long = 有一条记录超过 256 MB。文件是否已损坏？
foreign-gzip-damaged = 此 gzip 文件已损坏。请重新复制。
file-too-long = 文件超过了此类文件 { $most } 字节的上限。请缩短或拆分文件，或检查是否选错了文件。
file-binary = 这是二进制数据，不是文本文件。是否选错了文件？如果没有选错，请另存为 UTF-8。
file-hidden = 隐藏的文件和文件夹不会被读取。
file-archive = 这是 { $kind } 压缩包。请先解压；只有 gzip 可以直接读取。
file-not-utf-8 = 此文件的编码不是 UTF-8。请另存为 UTF-8 后重试。
foreign-gzip-cut-off = gzip 文件缺少末尾；之前的内容都已读取

# 已读取的文件中的损坏。
foreign-cut-off = 最后一条记录不完整，崩溃之后会出现这种情况
foreign-open-line = 最后一行没有换行符，可能不完整
foreign-torn = 最后一次写入不完整，如同崩溃之后；etcd 会丢弃它及其后的内容
foreign-missing-segment = 缺少前一个分段，其中的条目和投票未知
foreign-hash = 记录与其校验和不符，已跳过
foreign-no-more-records = 这些字节不是记录，因此未读取文件的其余部分
foreign-no-record = 这些字节无法作为记录读取，已跳过
foreign-no-json = 记录不是预期格式的 JSON，已跳过
foreign-no-header = 没有可读的文件头说明文件由哪台服务器写出，已跳过此记录
foreign-unknown-record = 记录的类型未知，已跳过
foreign-no-value = 此状态中有一个变量不是 TLA+ 的值
foreign-no-term = 此状态没有为每台服务器给出任期的变量 `currentTerm`，已跳过
foreign-missing-entries = { $count ->
    [1] 在此之前缺少条目 { $from }
   *[other] 在此之前缺少条目 { $from } 到 { $to }
}
foreign-damage = { $place }：{ $what }
foreign-more-damage = 另有至少 { $count } 处损坏

# 从文件中读取的内容。
foreign-read = { $name }：{ $kind }，{ $facts } 个事件
foreign-read-partly = { $name }：{ $kind }，{ $facts } 个事件；已省略：{ $left_out }

# 文件中有而没有采用的内容。
foreign-left-out = { $what ->
    [Lines] { $count } 行与 Raft 无关的内容
    [Details] { $count } 行或条其他 Raft 内容
    [Answers] { $count } 个任期未知的投票答复
    [Unattributed] { $count } 行无法确定所属服务器的内容
    [Terms] { $count } 个任期未知的新领导者
    [Variables] 规约的 { $count } 个变量
   *[Operations] { $count } 个客户端操作，可用 `wavetank check-history` 检查
}
foreign-beyond = { $count } 条超出限制（{ $limit ->
    [LineLength] 每行 1 MB
    [Names] 1024 个服务器名，每个 1024 字节
    [Strands] 256 个 Raft 组或写入的服务器
    [Reversed] 最新行在前的日志 128 MB
    [Events] 1,000,000 个事件
    [Records] 2,000,000 条记录
   *[Facts] 256 MB 的事件
}）的记录
foreign-limit = { $file } 有 { $what }
foreign-limit-note = 没有读完全部内容：{ $limit }。请拆分或筛选该文件。
foreign-copy = 全部内容，因为 { $file } 中也有

# 经过。末尾没有句号：每句单独成行。
foreign-starts = { $server } 启动
foreign-starts-again = { $server } 重新启动
foreign-back-in-lower-term = { $server } 曾处于任期 { $was }，重启后却处于任期 { $is }：其磁盘丢失了数据，或从备份恢复
foreign-back-empty = { $server } 重启后为空：其数据已被删除
foreign-election = { $server } 发起任期 { $term } 的选举
foreign-tries = { $has_term ->
    [yes] { $server } 试图赢得任期 { $term }
   *[no] { $server } 试图当选
}
foreign-leads-unknown-term = { $server } 成为领导者，这些文件没有给出其任期
foreign-follows-again = { $has_tried ->
    [yes] { $server } 没有获胜，重新成为跟随者
   *[no] { $server } 退为跟随者
}
foreign-because = { $event }，因为它{ $cause }
foreign-states-cause = { $server } { $cause }
foreign-cause = { $cause ->
    [newerLog] 的日志比 { $peer } 的更新
    [heartbeat] 没有及时收到领导者{ $has_peer ->
        [yes] {" "}{ $peer }{" "}
       *[no] {""}
    }的消息
    [election] 没有及时得到多数票
    [preVote] 的预投票没有得到多数票
    [quorum] 联系不上多数派
    [term] { $has_peer ->
        [yes] 从 { $peer }{" "}
       *[no] {""}
    }得知了更高的任期{ $has_term ->
        [yes] （{ $term }）
       *[no] {""}
    }
    [leader] 得知了新的领导者
    [lease] 刚收到过领导者的消息（租约尚未过期）
    [transfer] 应 { $peer } 的要求接任
    [asksVote] 向 { $peer } 请求投票
    [asksPreVote] 向 { $peer } 请求预投票
    [denied] 的预投票请求被 { $peer } 拒绝
    [follows] 跟随 { $peer }
    [lost] 不再以 { $peer } 为领导者
    [noVoter] 不是投票者，因此不发起选举
    [noPeers] 不知道任何其他服务器，因此不发起选举
   *[other] 拒绝投票给{ $has_peer ->
        [yes] {" "}{ $peer }
       *[no] 一位候选人
    }，因为{ $cause ->
        [refusesLease] 它仍有领导者{ $has_leader ->
            [yes] （{ $leader }）
           *[no] {""}
        }
        [refusesNonVoter] 在它的配置中该候选人不是投票者
       *[refusesLog] 它自己的日志更新
    }
}
foreign-own-log-end = { $cause }；它的日志止于条目 { $index }（任期 { $term }）
foreign-log-ends = { $cause }；它的日志止于条目 { $own_index }（任期 { $own_term }），候选人的止于条目 { $index }（任期 { $term }）
foreign-last-terms = { $cause }；它的日志止于任期 { $own_term }，候选人的止于任期 { $term }
foreign-last-indexes = { $cause }；它的日志止于条目 { $own_index }，候选人的止于条目 { $index }
foreign-but-says = { $why }{ $line }。
foreign-votes = { $server } 在任期 { $term } 中投票给 { $candidate }
foreign-refuses = 处于任期 { $term } 的 { $server } 拒绝投票给 { $candidate }
foreign-leads = { $server } 成为任期 { $term } 的领导者
foreign-led-by-votes = { $leader } 是任期 { $term } 的领导者：多数派投票给它，并且存在该任期的条目
foreign-steps-down = { $server } 不再担任任期 { $term } 的领导者
foreign-follows = { $server } 跟随任期 { $term } 的领导者 { $leader }
foreign-commits = { $count ->
    [1] { $server } 提交条目 { $to }
   *[other] { $server } 提交条目 { $from } 到 { $to }
}
foreign-replaces = { $count ->
    [1] { $server } 用另一个条目替换条目 { $from }（任期 { $was }）
   *[other] { $server } 用其他条目替换条目 { $from } 到 { $to }（从任期 { $was } 起）
}
foreign-voters = { $server } 使用的配置中，投票成员为 { $voters }
foreign-transfers = { $server } 开始把领导权转移给 { $to }
foreign-leaves = { $server } 离开集群
foreign-pre-vote = { $granted ->
    [yes] { $server } 在任期 { $term } 中同意 { $candidate } 的预投票
   *[no] { $server } 在任期 { $term } 中拒绝 { $candidate } 的预投票
}
foreign-numbered = 服务器 { $number }
foreign-crashes = { $server } 崩溃
foreign-splits = 网络分裂为 { $groups }
foreign-heals = 所有运行中的服务器都已连通
foreign-remark = { $text }
foreign-end = 文件到此结束
foreign-event = { $server }：{ $text }
foreign-unseen = { $system ->
    [Ovsdb] 这些文件记录了磁盘上的内容，不含消息、崩溃和重启，并且只有领导者的写入带有时间。
    [EtcdWal] 预写日志记录了磁盘上的内容，不含消息。时间、重启和领导者记录在同一服务器上 etcd 的运行日志中。
    [EtcdLog] etcd 的运行日志记录选举和重启，不含条目，也几乎不含提交；member/wal 中的预写日志包含这些内容。
    [EtcdTrace] 跟踪记录包含每条消息，但不含条目的任期和内容。
    [Nats] 日志记录选举，不含条目，也几乎不含提交。
    [NatsStatus] 状态只反映一个时刻。此前发生的事在服务器的运行日志中。
    [PySyncObj] 日志文件只含日志中现有的条目，旁边的文件含最后的任期和 commitIndex。两者都不含选举。
    [Hashicorp] 日志记录选举。其中没有条目和提交，只有服务器成为候选人时才有任期，只有 DEBUG 级别才有投票。这里假定这些文件属于同一个集群，且每个 JSON 文件属于一台服务器。
    [Tlc] 这里是规约的各个状态，依次排列。其中的消息未被读取。
    [TlcJson] 这里是规约的各个状态，依次排列。其中的消息未被读取。
    [Itf] 这里是规约的各个状态，依次排列。其中的消息未被读取。
    [Tester] 测试程序记录它造成的分区、崩溃以及所做的检查，但不记录服务器的投票和条目。
   *[Shiviz] 日志说明哪些事件可能影响了哪些其他事件，不涉及任期、投票和条目。
}
foreign-unseen-by-both = 预写日志记录条目、投票和提交，服务器的运行日志记录选举和重启。只有后者带有时间；两者都不含携带条目的消息。
foreign-clock = 从事件的因果顺序来看，{ $server } 的时钟至少慢了 { $by }。它的时间已经校正。
foreign-rollback-note = { $cause }（{ $place }）。Raft 假定这种情况不会发生。

# 结论。
foreign-up-to-date-votes = 日志够新才得票
foreign-two-leaders = 任期 { $term } 有两个领导者：{ $one } 和 { $other }。
foreign-after-rollback = 首先，{ $cause }。随后：{ $violation }
foreign-outdated-vote = { $voter } 投票给了 { $candidate }，后者的日志止于条目 { $index }（任期 { $term }），而前者自己的日志止于条目 { $own_index }（任期 { $own_term }），更新（§5.4.1）。
foreign-replaced-committed = { $server } 用任期 { $is } 的条目替换了条目 { $index }（任期 { $was }），尽管它已提交该条目。
foreign-deleted-committed = { $server } 删除了条目 { $index }，尽管它已提交该条目。
foreign-committed-other = 在索引 { $index } 处，{ $first } 提交了任期 { $one } 的条目，而 { $second } 提交了{ $equal ->
    [yes] 同一任期的另一个条目。
   *[no] 另一个条目，其任期为 { $other }。
}
foreign-compared = { $question ->
    [ElectionSafety] 领导者被提到 { $count } 次
    [LeaderAppendOnly] 领导者追加了 { $count } 个条目
    [LogMatching] { $count } 个条目与其副本作了比较
    [LeaderCompleteness] { $count } 个领导者的日志
    [OneVote] { $count } 张选票
    [UpToDateVotes] { $count } 张选票
    [Monotone] { $count } 个任期和 commitIndex，均未减小
    [Order] { $count } 个 commitIndex，均未超出日志
   *[StateMachineSafety] { $count } 个条目
}
foreign-missing = { $missing ->
    [leaders] 这些文件没有指明任何领导者，或者没有它的条目
    [votes] 这些文件没有任何赞成票
    [logEnds] 这些文件没有就任何赞成票说明投票者和候选人的日志止于何处
    [disks] 这些文件没有说明磁盘上有什么
    [commits] 这些文件没有任何提交
    [entries] 这些文件没有任何日志条目
    [otherLogs] 这些文件没有任何条目的第二份副本
   *[laterLeaders] 这些文件没有任何在提交之后当选的领导者的日志
}

# 页面上的内容。
foreign-page-title = 真实日志
foreign-page-title-mixed = 真实日志和客户端历史
foreign-page-other-files = 其他文件
foreign-page-incomplete = 有些日志无法读取，因此判定并不完整。
foreign-page-choose = 请选择真实集群的日志或客户端操作的历史，也可以把它们拖放或粘贴到这里。
foreign-page-pasted = 粘贴的文本
foreign-page-not-a-log = 粘贴的文本不是 Wavetank 能读取的 Raft 日志或历史。支持的格式见{ -manual-foreign-files }。
foreign-page-reading = 正在读取文件…
foreign-page-cluster = 集群
foreign-page-empty = 这些文件没有涉及选举、条目或提交。
foreign-page-back = 上一步
foreign-page-on = 下一步
foreign-page-step = 经过中的步骤
foreign-page-at = { $at } 之后
foreign-page-tape = 任期和领导者，每台服务器一行
foreign-page-leads = 任期 { $term } 的领导者
foreign-page-most = { $count } 台服务器中前 { $shown } 台的日志：
foreign-page-entry = { $kind ->
    [Configuration] 配置
    [Noop] no-op
   *[Data] 数据
}
foreign-page-ends = { $last ->
    [0] 空日志
   *[other] 日志到条目 { $last } 为止，但这些文件不含条目
}
foreign-page-properties = Raft 的性质
foreign-page-verdict = { $verdict ->
    [Held] 成立（{ $why }）。
    [Violated] 被违反。{ $why }
   *[Unknown] 无法判定：{ $why }。
}
foreign-page-show = 查看
foreign-page-story = 经过
foreign-page-left-out = 此处省略了 { $count } 行。`wavetank open --all` 可以全部输出。
foreign-page-files = 这些文件的内容
foreign-page-diagram = 时空图：每台服务器一行，每条消息一个箭头
foreign-page-no-messages = 没有时空图：它需要消息或向量时钟，而从这些文件中没有读到。
foreign-page-event-back = 上一个事件
foreign-page-event-on = 下一个事件
foreign-page-uncertain = 虚线箭头表示不确定：文件中有多条相同的消息，或缺少某个事件。
foreign-page-gap = 点线处省略了 { $count } 个事件及其箭头。`wavetank open --json` 可以输出全部事件。
foreign-message = { $sent ->
    [yes] { $from } 向 { $to } 发送 { $kind }（{ $fields }）
   *[no] { $to } 收到来自 { $from } 的 { $kind }（{ $fields }）
}
foreign-message-fields = { $reject ->
    [yes] 拒绝，任期：{ $term }，索引：{ $index }，条目数：{ $entries }
   *[no] 任期：{ $term }，索引：{ $index }，条目数：{ $entries }
}
foreign-page-server = 这一步的服务器
foreign-page-server-next = 转到它的下一步
foreign-page-unknown = 这些文件到此尚无记录
foreign-page-field = { $field ->
    [Term] 任期
    [Role] 角色
    [Leader] 本任期的领导者
    [Vote] 投票给
    [Last] 最后的日志索引
   *[Commit] commitIndex
}
foreign-page-role = { $role ->
    [Leader] 领导者
    [Candidate] 候选人
    [PreCandidate] 预候选人
   *[Follower] 跟随者
}
foreign-page-faults = 虚线：候选者。细线：宕机。三角形：启动。分区期间，只有字母相同的服务器才能互相通信。

# 目标。
foreign-goal = 目标
foreign-goal-find = 查找
foreign-goal-about = 查找条件首次成立的时刻。
foreign-goal-names = 服务器：{ $names }。
foreign-goal-step = 目标成立：{ $goal }
foreign-goal-holds = 目标首次成立于 { $place }。
foreign-goal-holds-by = 目标成立于 { $place }。它也可能更早成立，但那时这些文件无法确定{ $missing }。
foreign-goal-beyond = 无法判定该目标：从未见它成立，但 { $limit }。
foreign-goal-never = 在这些文件中，目标在任何时刻都不成立。
foreign-goal-undecided = 无法判定目标：未见它成立，但在 { $moments } 个时刻中的 { $undecided } 个，这些文件无法确定{ $missing }。
foreign-goal-servers = 目标最多适用于 { $most } 台服务器，而这些文件中的服务器更多。

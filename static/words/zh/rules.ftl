# Raft 的规则、每条规则比较什么，以及停用后会怎样。

rule-title = { $rule ->
    [stepDownOnHigherTerm] 看到更高任期的服务器变为跟随者
    [dropStaleReplies] 忽略对较早任期的请求的回复
    [randomisedTimeouts] 选举超时在一个范围内随机选取
    [voteTimerOnlyOnGrant] 只有投出选票时，投票请求才会重置选举定时器
    [appendTimerOnlyCurrent] 只有任期为当前任期的 AppendEntries 才会重置选举定时器
    [refuseStaleVoteRequest] 拒绝来自较早任期的投票请求
    [oneVotePerTerm] 服务器在每个任期中最多投票给一个候选人，先到先得
    [voteKeptWithinTerm] 服务器的投票在任期结束之前保持不变
    [logUpToDate] 候选人的日志至少与投票者的一样新，才能得到选票
    [lastTermFirst] 最后一个条目的任期较大的日志更新
    [lengthBreaksTies] 如果两份日志的最后任期相同，较长的更新
    [quorumOfAll] 候选人需要全体投票成员（包括已崩溃的）中多数派的选票
    [candidateStepsBack] 收到本任期领导者消息的候选人变为跟随者
    [refuseStaleAppend] 拒绝来自较早任期的 AppendEntries
    [prevLogIndex] 如果日志在 prevLogIndex 处没有条目，则拒绝 AppendEntries
    [prevLogTerm] 如果 prevLogIndex 处的条目任期不同，则拒绝 AppendEntries
    [heartbeatChecked] 心跳必须与其他 AppendEntries 通过同样的一致性检查
    [deleteConflicts] 删除与领导者冲突的条目
    [truncateOnlyOnConflict] 只在条目冲突之处截断日志
    [newTailReplacesSuffix] 条目冲突时，其后的所有条目也一并删除
    [commitUpToLastNew] 跟随者把 commitIndex 设为 leaderCommit 与最后一个新条目的索引中较小的一个
    [matchFromRequest] matchIndex 只包含被确认的请求中的内容
    [leaderCountsSelfWhenDurable] 条目落盘后，领导者才计入自己的副本
    [commitAfterQuorum] 条目存储在多数派上之后才会提交
    [commitOnlyCurrentTerm] 领导者只对自己任期内的条目通过统计副本来提交
    [replyAfterFsync] 消息所依赖的状态落盘之后，服务器才发送该消息
    [termSurvivesCrash] currentTerm 在崩溃后仍然保留
    [voteSurvivesCrash] votedFor 在崩溃后仍然保留
    [logSurvivesCrash] 日志在崩溃后仍然保留
    [termAndVoteTogether] 任期和投票在一次写入中保存
    [checksumEndsLog] 日志末尾的残缺条目由校验和发现，并在重启时删除
    [freshIdentity] 丢失磁盘的服务器只能以新的身份重新加入
    [preVote] 多数派表示会投票给它之后，服务器才发起选举
    [checkQuorum] 在一个选举超时时间内没有收到多数派消息的领导者退位
    [stickiness] 最近收到过领导者消息的服务器忽略投票请求
    [transferWaitsForCatchUp] 领导权只转移给拥有领导者全部日志的服务器
    [configurationOnAppend] 服务器使用日志中的最新配置，无论它是否已提交
    [oneChangeAtATime] 前一次配置变更提交之后，才能开始下一次
    [changeAfterOwnTermCommit] 领导者提交了自己任期内的条目之后，才能变更配置
    [jointPhase] 涉及多个投票成员的变更要经过联合配置
    [learnersNotCounted] 学习者（无投票权的成员）接收日志，但不计入多数派
    [learnersCatchUpFirst] 新服务器追上日志之后，才成为投票成员
    [leaderOutsideNotCounted] 不在配置中的领导者不计入自己
    [removedLeaderStepsDownAfterCommit] 移除自己的领导者继续领导，直到该变更提交
    [snapshotOnlyIfNewer] 忽略内容不超出 commitIndex 的快照
    [snapshotKeepsSuffix] 安装快照时，保留其后的日志条目
    [snapshotCarriesConfiguration] 快照包含配置
    [snapshotCarriesSessions] 快照包含客户端会话
    [sessions] 对已经应用过的命令，从会话中取出结果来答复，而不再次应用
    [readConfirmed] 多数派确认领导者之后，才回答读请求
    [readAfterOwnTermCommit] 领导者提交了自己任期内的条目之后，才回答读请求
    [leaseBoundedByDrift] 租约比选举超时短，差值为所容许的时钟漂移
    [leaseGivenUpOnTransfer] 领导者请求另一台服务器接任时，放弃自己的租约
    [leaseNeedsStickiness] 只有能收到领导者消息的服务器拒绝投票时，租约才有效
    [restartedVoterWaits] 使用租约时，重启的服务器在一个选举超时时间内不投票
    [countVotesOnce] 重复到达的选票只计一次
   *[preVoteLogUpToDate] 服务器的日志至少与投票者的一样新，才能得到预投票
}

rule-turned-off = { $rule ->
    [stepDownOnHigherTerm] 看到更高任期的候选人或领导者采用该任期，但保持原来的角色。
    [dropStaleReplies] 对较早任期的请求的回复，按当前回复处理。
    [randomisedTimeouts] 每次选举超时都取范围内的最小值。
    [voteTimerOnlyOnGrant] 每个投票请求都会重置选举定时器，即使拒绝投票。
    [appendTimerOnlyCurrent] 来自较早任期的 AppendEntries 也会重置选举定时器。
    [refuseStaleVoteRequest] 来自较早任期的投票请求，按当前请求处理。
    [oneVotePerTerm] 服务器可以在同一任期内投票给多个候选人。
    [voteKeptWithinTerm] 服务器收到本任期领导者的消息时（即使拒绝其条目），以及在任期内退位时，都会忘记自己的投票。
    [logUpToDate] 无论候选人的日志如何，都投出选票。
    [lastTermFirst] 只比较两份日志的长度。
    [lengthBreaksTies] 只比较两个最后条目的任期。
    [quorumOfAll] 只需已答复的服务器中的多数。
    [candidateStepsBack] 收到本任期领导者消息的候选人仍是候选人。
    [refuseStaleAppend] 来自较早任期的 AppendEntries，按当前请求处理。
    [prevLogIndex] 缺少前一条目的新条目，直接追加到日志末尾。
    [prevLogTerm] prevLogIndex 处的条目可以是任何任期。
    [heartbeatChecked] 不带条目的 AppendEntries 跳过一致性检查，leaderCommit 适用于跟随者的整个日志。
    [deleteConflicts] 保留与领导者冲突的条目。
    [truncateOnlyOnConflict] 追加新条目之前，删除 prevLogIndex 之后的所有内容。
    [newTailReplacesSuffix] 保留最后一个新条目之后的条目，即使它们之前的条目已被替换。
    [commitUpToLastNew] 跟随者把 commitIndex 设为 leaderCommit 与自己日志末尾中较小的一个。
    [matchFromRequest] 只要跟随者确认了请求，就认为它拥有领导者的全部日志。
    [leaderCountsSelfWhenDurable] 条目落盘之前，领导者就计入自己的副本。
    [commitAfterQuorum] 领导者不等多数派存储条目就提交。
    [commitOnlyCurrentTerm] 存储在多数派上的条目一律提交，无论其任期如何（Figure 8）。
    [replyAfterFsync] 消息所依赖的状态尚未落盘，就发送消息。
    [termSurvivesCrash] 重启的服务器从任期 0 开始。
    [voteSurvivesCrash] 重启的服务器不记得自己的投票。
    [logSurvivesCrash] 重启的服务器日志为空。
    [termAndVoteTogether] 任期和投票先后写入，而依赖两者的消息在第一次写入后就发送。
    [checksumEndsLog] 被中断的写入留下的残缺条目，被当作有效条目。
    [freshIdentity] 磁盘被清空的服务器以原来的名字返回。
    [preVote] 选举超时的跟随者立即发起选举，而服务器即使能收到领导者的消息也同意预投票。
    [checkQuorum] 即使没有多数派响应，领导者也继续领导。
    [stickiness] 服务器即使最近收到过领导者的消息，也会投票。
    [transferWaitsForCatchUp] 立即发送 TimeoutNow，无论接收者的日志如何。
    [configurationOnAppend] 配置提交之后才生效。
    [oneChangeAtATime] 一次配置变更尚在进行时，可以开始另一次。
    [changeAfterOwnTermCommit] 领导者提交自己任期内的条目之前，就可以变更配置。
    [jointPhase] 集群直接切换到新配置。
    [learnersNotCounted] 学习者存储的条目也计入多数派。
    [learnersCatchUpFirst] 新服务器一经添加就成为投票成员。
    [leaderOutsideNotCounted] 不在配置中的领导者计入自己。
    [removedLeaderStepsDownAfterCommit] 移除自己的领导者一追加该变更就退位。
    [snapshotOnlyIfNewer] 即使服务器已提交的内容超出快照，也会安装快照。
    [snapshotKeepsSuffix] 安装快照时丢弃整个日志。
    [snapshotCarriesConfiguration] 安装快照的服务器保留原来的配置。
    [snapshotCarriesSessions] 快照不包含客户端会话。
    [sessions] 重复到达的命令会应用两次。
    [readConfirmed] 领导者不确认自己是否仍是领导者，就回答读请求。
    [readAfterOwnTermCommit] 新领导者从一开始就认为自己的 commitIndex 是最新的。
    [leaseBoundedByDrift] 租约与最短的选举超时一样长，并以领导者自己的时钟计时。
    [leaseGivenUpOnTransfer] 转移领导权的领导者保留自己的租约。
    [leaseNeedsStickiness] 即使服务器在能收到领导者消息时也会投票，仍然使用租约。
    [restartedVoterWaits] 重启的服务器立即投票，尽管它可能刚刚收到过领导者的消息。
    [countVotesOnce] 同一张选票每到达一次，就计一票。
   *[preVoteLogUpToDate] 无论服务器的日志如何，都同意预投票。
}

recording-without-rule = { $recording ->
    [stepDownOnHigherTerm] S1 是任期 2 的领导者，得知了由 S2 领导的任期 3。它采用任期 3，却继续领导。
    [dropStaleReplies] S1 成为任期 3 的候选人时，任期 2 中投给它的两张选票到达，并被计入任期 3。同样的两个投票者在任期 3 中选出了 S5。
    [randomisedTimeouts] 所有服务器同时超时，并投票给自己。每次选举都是如此。
    [voteTimerOnlyOnGrant] S1 的日志太短，无法获胜，但它的时钟偏快。它的每个投票请求都会重置那些有可能获胜的服务器的定时器。
    [appendTimerOnlyCurrent] S1 是较早任期的领导者，不知道该任期已经结束。它的心跳使有可能获胜的 S3 无法发起选举。
    [refuseStaleVoteRequest] 对较早任期的请求投出的选票不起作用。回复携带投票者更高的任期，从而结束了竞选。自己已进入更高任期的候选人会丢弃该回复，因为它回复的是较早的请求。
    [oneVotePerTerm] S2 在同一任期内既投票给 S1，也投票给 S3。
    [voteKeptWithinTerm] S1 凭自己的一票赢得选举，随后退位并忘记了这一票，又在同一任期内帮助选出 S3。
    [voteKeptWithinTerm-heard] S2 投票给 S1，收到 S1 的第一次心跳后忘记了自己的投票，然后又投票给 S3，因为 S3 在同一任期的请求迟到了。
    [logUpToDate] S3 缺少一个已提交的条目。S2 拥有该条目，却仍投票给 S3，于是 S3 获胜。
    [lastTermFirst] S3 的日志比 S2 的长，但最后的任期较早。S2 投票给 S3，尽管 S3 缺少 S2 的最后一个条目，而该条目已提交。
    [lengthBreaksTies] S3 的日志与 S2 的日志最后任期相同，但缺少最后一个条目，而该条目已提交。S2 仍投票给 S3。
    [quorumOfAll] S1 和 S5 都被隔离。它们各自凭已答复的服务器中的多数赢得选举，而答复的只有自己。
    [candidateStepsBack] S4 仍是候选人，尽管 S2 领导着它所在的任期。它从 S2 得知集群已经缩小，于是对五台服务器来说不够的选票，对三台就足够了。
    [refuseStaleAppend] 来自任期 2 的一个迟到的条目，替换了在任期 3 中提交的条目。
    [prevLogIndex] S2 只有一个条目，却把领导者的第四个条目直接追加在它后面。
    [prevLogTerm] S2 追加了领导者的第四个条目，尽管它前面的条目任期不同。
    [heartbeatChecked] 心跳携带领导者的 commitIndex，于是 S2 提交了一个其他服务器都没有的条目。
    [deleteConflicts] S2 保留了与领导者冲突的第二个条目，并把领导者的第三个条目追加在它后面。
    [truncateOnlyOnConflict] 两个请求乱序到达。迟到的请求携带的条目较少，于是 S2 删除了一个自己已经确认的条目。
    [newTailReplacesSuffix] S2 把第二个条目替换为领导者的，却保留了自己原来跟在旧条目后面的第三个条目。
    [commitUpToLastNew] 在条目等待发送期间，S1 向 S2 发送心跳。它们的日志只有第一个条目一致，但 S2 也提交了自己的第二个条目。
    [commitUpToLastNew-lateReply] S1 处理了来自任期 2 的一个迟到的拒绝，因此把 nextIndex 降得过低。它的下一个请求止于 S2 自己的最后一个条目之前，而 S2 提交了该条目。
    [matchFromRequest] S2 确认了一次心跳，S1 由此认为 S2 也拥有 S1 后来追加的条目。
    [leaderCountsSelfWhenDurable] S3 提交了一个只在 S2 的磁盘上的条目。该条目写入 S3 自己的磁盘之前，S3 崩溃，随后帮助选出了 S1。
    [commitAfterQuorum] S1 提交了一个其他服务器都没有的条目，而 S2 在缺少该条目的情况下当选。
    [commitOnlyCurrentTerm] Figure 8：S1 在后来的任期中再次成为领导者，统计到自己任期 2 的条目有三份副本，便提交了它。随后最后条目任期为 3 的 S5 在缺少该条目的情况下当选。
    [replyAfterFsync] S2 确认了一个条目，在条目落盘之前崩溃，随后帮助选出了缺少该条目的 S3。
    [replyAfterFsync-heartbeat] S2 还在写入条目时，就在对心跳的回复中确认自己的日志匹配。它随后崩溃，并帮助选出了缺少该条目的 S3。
    [termSurvivesCrash] S2 投票给 S1，重启后处于任期 0，又在已投票给 S1 的任期中投票给 S3。
    [voteSurvivesCrash] S2 投票给 S1，重启后不记得自己的投票，又在同一任期内投票给 S3。
    [logSurvivesCrash] S2 确认了一个已提交的条目。它重启后日志为空，于是帮助选出了缺少该条目的 S3。
    [termAndVoteTogether] S2 在新任期已落盘而投票尚未落盘时，就把选票发送给 S1。它随后崩溃，又在同一任期内投票给 S3。
    [checksumEndsLog] S2 在写入条目时断电。重启后，它把残缺部分当作完整的条目，应用了其他服务器都没有应用的内容。
    [freshIdentity] 两台服务器拥有一个已提交的条目，S2 是其中之一。它丢失了磁盘，以原来的名字返回，并帮助选出了缺少该条目的 S3。
    [preVote] S3 收不到任何消息，但所有服务器都能收到它的消息。它接连发起选举，每个更高的任期都会使一个本可以为其他所有服务器工作的领导者下台。
    [checkQuorum] 其他服务器能收到 S1 的消息，但 S1 收不到它们的消息。它无法提交任何条目，而它的心跳又使其他服务器无法选出能够提交的领导者。
    [stickiness] S4 已被移除，但自己并不知道。它接连发起选举，每个更高的任期都会使一个本可以为整个集群工作的领导者下台。
    [transferWaitsForCatchUp] S3 还缺少十个条目时就被要求接任。它发起选举，但其他服务器都不能投票给它。
    [configurationOnAppend] 两次配置变更之后，S2 重启，并使用三台服务器的旧配置。它赢得这三台中的两台，而 S4 赢得五台中的三台。
    [oneChangeAtATime] S1 同时添加 S4 和 S5，并由五台服务器中的三台选为领导者。原来三台中的两台对这两次变更一无所知，选出了 S2。
    [changeAfterOwnTermCommit] 2015 年发现的缺陷：从四台服务器开始，S1 添加一台，S2 在另一个任期中移除一台。两个新配置的多数派没有共同的服务器。
    [jointPhase] 集群一步从三台扩大到五台服务器。五台中的三台选出 S1，原来三台中的两台选出 S2。
    [learnersNotCounted] S1 提交了一个只有 S1 和学习者 S4 拥有的条目。S2 和 S3 随后选出了缺少该条目的领导者。
    [learnersCatchUpFirst] S4 的日志还是空的，就在 S3 停机时成为投票成员。在 S4 收到全部日志之前，无法提交任何条目。
    [leaderOutsideNotCounted] S1 已移除自己，却仍计入自己对某个条目的副本，而此外只有 S2 拥有该条目。S3 和 S4 随后选出了缺少该条目的领导者。
    [removedLeaderStepsDownAfterCommit] S1 移除自己，在 S2 收到该变更之前就退位，并被关闭。S2 永远需要 S1 的选票。
    [snapshotOnlyIfNewer] 快照的一个迟到的副本，使 S2 忘记了在该快照之后提交的条目。
    [snapshotKeepsSuffix] S2 安装快照，并丢弃了日志中快照之后已提交的条目。
    [snapshotCarriesConfiguration] 快照使 S2 越过了两次配置变更，但 S2 仍使用三台服务器的旧配置。它赢得这三台中的两台，而 S4 赢得五台中的三台。
    [snapshotCarriesSessions] S2 安装了不含客户端会话的快照。它跳过了一条已经得到确认的命令，后来成为领导者。
    [sessions] 答复丢失，客户端重复发送命令，于是 x 递增了两次。
    [readConfirmed] S1 不知道 S3 已是新的领导者，并且写入了 x。S1 用旧值回答了读请求。
    [readAfterOwnTermCommit] S2 是新的领导者，还不知道自己日志中的 x = 1 已经提交。它回答读请求时没有包含这一写入。
    [leaseBoundedByDrift] S1 的时钟偏慢，其他时钟偏快，因此 S1 的租约比它们的选举超时更长。它们选出了 S3，而 S1 用旧值回答了读请求。
    [leaseGivenUpOnTransfer] S1 把领导权转移给 S3，但不知道 S3 已成为领导者。它凭仍然持有的租约回答了读请求。
    [leaseNeedsStickiness] S2 刚刚收到 S1 的消息，却仍投票给 S3。S1 随后凭租约回答了读请求。
    [restartedVoterWaits] S2 刚刚收到 S1 的消息，重启后立即投票给 S3。S1 随后凭租约回答了读请求。
    [countVotesOnce] S2 的选票两次到达 S1，被计为两票。加上 S1 自己的一票，就有了五票中的三票。S3、S4 和 S5 在同一任期内选出了 S5。
   *[preVoteLogUpToDate] S3 缺少一个条目，又收不到领导者 S1 稀少的心跳。S2 有一段时间没有收到 S1 的消息，于是同意了 S3 的预投票。S3 更高的任期随后使 S1 下台，尽管 S3 永远无法获胜。
}

rule-no-server = 没有服务器
rule-members = { $kind ->
    [joint] { $voters } 加上旧成员 { $outgoing }
    [learning] { $voters }（学习者：{ $learners }）
    [jointAndLearning] { $voters } 加上旧成员 { $outgoing }（学习者：{ $learners }）
   *[simple] { $voters }
}
rule-span = { $fixed ->
    [yes] { $from }
   *[no] { $from } 到 { $to }
}
rule-log-end = 索引 { $index }（任期 { $term }）

# 某一步为何如此：why-reason 是规则比较的内容，why-refusal 是规则启用时的结果，why-anyway 是规则停用时的结果。
why-refused = { $reason }，{ $then }
why-passed-anyway = { $reason }。该规则已停用，{ $then }

why-reason = { $rule ->
    [refuseStaleVoteRequest] { $held ->
        [yes] 请求的任期为 { $left }，不早于投票者的任期 { $right }
       *[no] 请求的任期为 { $left }，而投票者已处于任期 { $right }
    }
    [oneVotePerTerm] { $held ->
        [yes] { $left ->
            [none] 投票者在该任期中尚未投票，因此可以投票给 { $right }
           *[other] 投票者在该任期中已投票给 { $left }，而现在是 { $right } 再次请求
        }
       *[no] 投票者在该任期中已投票给 { $left }
    }
    [countVotesOnce] 这张选票已经计入，再计入副本会使总数从 { $left } 增加到 { $right }
    [lastTermFirst] { $held ->
        [yes] 只比较两份日志的长度也会得到相同的结果
       *[no] { $left ->
            [yes] 候选人的日志较短，但最后一个条目的任期更高
           *[no] 候选人的日志至少一样长，但最后一个条目的任期更早
        }
    }
    [lengthBreaksTies] { $held ->
        [yes] 只比较最后条目的任期也会得到相同的结果
       *[no] { $left ->
            [yes] 候选人的最后一个条目任期更早，但它的日志至少一样长
           *[no] 候选人的最后一个条目任期并不更早，但它的日志较短
        }
    }
    [voteKeptWithinTerm] { $left ->
        [none] 该服务器在该任期中尚未投票
       *[other] 该服务器在该任期中投票给了 { $left }
    }
    [quorumOfAll] { $held ->
        [yes] 全体投票成员都已答复（{ $left }）
       *[no] 投票成员为 { $left }，但只有 { $right } 已答复
    }
    [candidateStepsBack] 该服务器处于任期 { $left }，在请求选票时收到了领导者的消息
    [stepDownOnHigherTerm] 该服务器处于任期 { $left }，而消息的任期为 { $right }
    [preVote] 选举会使任期从 { $left } 升到 { $right }
    [preVoteAsked] { $held ->
        [yes] 投票者最近没有收到过领导者的消息，自己也不是领导者
       *[no] 投票者最近收到过领导者的消息，或自己就是领导者，或刚刚重启
    }
    [checkQuorum] { $held ->
        [yes] 领导者统计到最近 { $left } 有响应，这是 { $right } 的多数派
       *[no] 领导者统计到最近只有 { $left } 有响应，这不是 { $right } 的多数派
    }
    [stickiness] { $held ->
        [yes] { $right ->
            [yes] 这次选举是由领导者要求的
           *[no] 该服务器最近没有收到过领导者的消息，自己也不是领导者
        }
       *[no] 该服务器最近收到过领导者的消息，或自己就是领导者，或刚刚重启，而且没有领导者要求这次选举
    }
    [transferWaitsForCatchUp] { $left ->
        [0] 尚不知目标服务器是否拥有任何条目，而领导者的日志止于索引 { $right }
       *[other] 已知目标服务器的日志到索引 { $left } 为止匹配，而领导者的日志止于索引 { $right }
    }
    [randomisedTimeouts] { $held ->
        [yes] 选举超时始终为 { $left }
       *[no] 选举超时的范围为 { $left }
    }
    [voteTimerOnlyOnGrant] { $held ->
        [yes] 已投出选票，这会重置选举定时器
       *[no] 拒绝了投票，而只有投出选票才会重置选举定时器
    }
    [appendTimerOnlyCurrent] AppendEntries 的任期为 { $left }，而该服务器已处于任期 { $right }
    [dropStaleReplies] { $held ->
        [yes] 回复针对的是任期 { $left } 的请求，该任期的回复仍然有效
       *[no] 回复针对的是任期 { $left } 的请求，而现在只有任期 { $right } 的回复有效
    }
    [refuseStaleAppend] { $held ->
        [yes] 领导者的请求任期为 { $left }，不早于该服务器的任期 { $right }
       *[no] 领导者的请求任期为 { $left }，而该服务器已处于任期 { $right }
    }
    [prevLogIndex] { $held ->
        [yes] prevLogIndex 为 { $left }，日志止于索引 { $right }
       *[no] prevLogIndex 为 { $left }，而日志止于索引 { $right }
    }
    [prevLogTerm] { $held ->
        [yes] { $left ->
            [0] prevLogIndex 为 0，所有日志在此处都匹配
           *[other] 在两份日志中，prevLogIndex 处的条目任期均为 { $left }
        }
       *[no] { $left ->
            [none] 日志中已没有 prevLogIndex 处的条目，而 prevLogTerm 为 { $right }
           *[other] prevLogIndex 处的条目任期为 { $left }，而 prevLogTerm 为 { $right }
        }
    }
    [heartbeatChecked] { $held ->
        [yes] { $left ->
            [yes] 请求通过了一致性检查
           *[no] 请求携带条目，且未通过一致性检查
        }
       *[no] 心跳未通过一致性检查
    }
    [deleteConflicts] 日志与领导者的日志只到索引 { $left } 为止匹配，但它止于索引 { $right }
    [truncateOnlyOnConflict] 日志到索引 { $left } 为止没有冲突，而 prevLogIndex 为 { $right }
    [newTailReplacesSuffix] { $right ->
        [0] 新条目之后没有需要删除的条目
       *[other] 被替换的条目之后还有 { $right } 个条目
    }
    [commitUpToLastNew] { $held ->
        [yes] 根据此请求，日志已提交到索引 { $left }
       *[no] 此请求只确认了到索引 { $left } 为止的日志，而 leaderCommit 允许到索引 { $right }
    }
    [matchFromRequest] 被确认的请求包含到索引 { $left } 为止的日志，而领导者的日志止于索引 { $right }
    [leaderCountsSelfWhenDurable] 领导者的日志已落盘到索引 { $left }，内存中到索引 { $right }
    [commitAfterQuorum] { $left ->
        [0] 领导者尚未统计到任何存储在多数派上的条目，而它的日志止于索引 { $right }
       *[other] 领导者统计到多数派拥有到索引 { $left } 为止的日志，而它自己的日志止于索引 { $right }
    }
    [commitOnlyCurrentTerm] { $held ->
        [yes] 统计到存储在多数派上的最后一个条目来自任期 { $left }，即领导者的当前任期
       *[no] 统计到存储在多数派上的最后一个条目来自任期 { $left }，而领导者处于任期 { $right }
    }
    [replyAfterFsync] 该消息依赖第 { $left } 次写盘，而它尚未完成
    [termSurvivesCrash] 磁盘上的任期为 { $left }
    [voteSurvivesCrash] { $left ->
        [none] 磁盘上没有投票
       *[other] 磁盘上的投票是投给 { $left } 的
    }
    [logSurvivesCrash] 磁盘上的日志止于索引 { $left }
    [termAndVoteTogether] 该服务器需要保存任期和投票
    [checksumEndsLog] 被中断的写入在索引 { $left } 处留下了残缺的条目，此前的日志完整到索引 { $right }
    [freshIdentity] { $left } 丢失了磁盘，也就丢失了任期、投票和日志
    [configurationOnAppend] { $held ->
        [yes] 日志中的最新配置 { $left } 与已知最后提交的配置相同
       *[no] 日志中的最新配置为 { $left }，而已知最后提交的配置为 { $right }
    }
    [oneChangeAtATime] { $held ->
        [yes] 最新配置位于索引 { $left }，commitIndex 为 { $right }，因此它已提交
       *[no] 最新配置位于索引 { $left }，而 commitIndex 只有 { $right }
    }
    [changeAfterOwnTermCommit] { $held ->
        [yes] 最后提交的条目来自任期 { $left }，即领导者自己的任期
       *[no] { $left ->
            [0] 尚不知有任何条目已提交，而领导者处于任期 { $right }
           *[other] 已知最后提交的条目来自任期 { $left }，而领导者处于任期 { $right }
        }
    }
    [jointPhase] 新配置为 { $right }，应先经过的联合配置为 { $left }
    [learnersNotCounted] 多数派的投票成员拥有到索引 { $left } 为止的日志；如果计入学习者，则为索引 { $right }
    [leaderOutsideNotCounted] 多数派的投票成员拥有到索引 { $left } 为止的日志；如果计入领导者，则为索引 { $right }
    [learnersCatchUpFirst] { $left ->
        [0] 新服务器最多可以用 { $right } 轮来追赶
       *[other] 新服务器已用了 { $right } 轮中的 { $left } 轮来追赶
    }
    [removedLeaderStepsDownAfterCommit] 领导者不是新配置中的投票成员
    [snapshotOnlyIfNewer] { $held ->
        [yes] 快照包含到索引 { $left } 为止的日志，而 commitIndex 只有 { $right }
       *[no] 快照只包含到索引 { $left } 为止的日志，而 commitIndex 已是 { $right }
    }
    [snapshotKeepsSuffix] { $left ->
        [yes] 日志中包含快照的最后一个条目
       *[no] 日志中不包含快照的最后一个条目，因此无法保留任何日志
    }
    [snapshotCarriesConfiguration] { $held ->
        [yes] 快照中的配置 { $left } 正是该服务器已在使用的配置
       *[no] 快照中的配置为 { $left }，而该服务器之前使用的是 { $right }
    }
    [snapshotCarriesSessions] { $left ->
        [0] 快照不包含客户端会话
       *[other] 快照包含 { $left } 个客户端会话
    }
    [sessionsRepeated] 客户端的会话表明命令 { $left } 已经应用过
    [sessionsLate] 这是客户端的命令 { $left }，而它的会话已到命令 { $right }
    [sessions] 这是客户端的命令 { $left }，但该客户端没有有效的会话
    [readConfirmed] { $held ->
        [yes] 读请求需要多数派答复第 { $left } 轮心跳，而第 { $right } 轮已得到答复
       *[no] { $right ->
            [0] 读请求需要多数派答复第 { $left } 轮心跳，而尚无任何一轮得到答复
           *[other] 读请求需要多数派答复第 { $left } 轮心跳，而最近得到答复的是第 { $right } 轮
        }
    }
    [readAfterOwnTermCommit] { $held ->
        [yes] 最后提交的条目来自任期 { $left }，即领导者自己的任期
       *[no] { $left ->
            [0] 尚不知有任何条目已提交，而领导者处于任期 { $right }
           *[other] 已知最后提交的条目来自任期 { $left }，而领导者处于任期 { $right }
        }
    }
    [leaseBoundedByDrift] 考虑所容许的时钟漂移，租约为 { $left }；不考虑则为 { $right }
    [leaseGivenUpOnTransfer] { $held ->
        [yes] 领导者在该任期中没有请求另一台服务器接任
       *[no] 领导者在该任期中已请求另一台服务器接任
    }
    [leaseNeedsStickiness] { $held ->
        [yes] 服务器在能收到领导者消息时拒绝投票
       *[no] 服务器即使能收到领导者的消息，也可能投票
    }
   *[restartedVoterWaits] 该服务器刚刚启动，之前可能收到过领导者的消息
}

why-refusal = { $rule ->
    [refuseStaleVoteRequest] 因此拒绝该请求
    [oneVotePerTerm] 因此不再投票给 { $right }
    [logUpToDate] 因此拒绝投票
    [preVoteLogUpToDate] 因此拒绝预投票
    [countVotesOnce] 因此忽略该副本
    [lastTermFirst] 因此以最后的任期为准
    [lengthBreaksTies] 因此以长度为准
    [voteKeptWithinTerm] 因此这一投票在任期结束之前保持不变
    [quorumOfAll] 因此仍需要全体投票成员中的多数派
    [candidateStepsBack] 因此变为跟随者
    [stepDownOnHigherTerm] 因此该服务器变为跟随者
    [preVote] 因此该服务器先询问多数派是否会投票给它
    [preVoteAsked] 因此不会投票
    [checkQuorum] 因此退位
    [stickiness] 因此现在不参与选举
    [transferWaitsForCatchUp] 因此暂不发送 TimeoutNow
    [randomisedTimeouts] 因此这一次是从该范围中随机选取的
    [voteTimerOnlyOnGrant] 因此定时器继续计时
    [appendTimerOnlyCurrent] 因此选举定时器继续计时
    [dropStaleReplies] 因此忽略它
    [refuseStaleAppend] 因此拒绝该请求
    [prevLogIndex] 因此该请求未通过一致性检查
    [prevLogTerm] 因此该请求未通过一致性检查
    [heartbeatChecked] 因此像其他未通过检查的 AppendEntries 一样被拒绝
    [deleteConflicts] 因此删除冲突的条目
    [truncateOnlyOnConflict] 因此只删除冲突的条目
    [newTailReplacesSuffix] 因此冲突之后的所有条目也一并删除
    [commitUpToLastNew] 因此 commitIndex 不会推进到 { $left } 之后
    [matchFromRequest] 因此该回复不确认索引 { $left } 之后的任何条目
    [leaderCountsSelfWhenDurable] 因此领导者只计入自己到索引 { $left } 为止的副本
    [commitAfterQuorum] { $left ->
        [0] 因此 commitIndex 不前进
       *[other] 因此 commitIndex 不会推进到 { $left } 之后
    }
    [commitOnlyCurrentTerm] 因此不通过统计副本来提交它
    [replyAfterFsync] 因此等写入完成后再发送
    [termSurvivesCrash] 因此该服务器重启后处于该任期
    [voteSurvivesCrash] 因此该服务器仍受其约束
    [logSurvivesCrash] 因此该服务器重启后拥有该日志
    [termAndVoteTogether] 因此在一次写入中保存，崩溃也无法将两者分开
    [checksumEndsLog] 因此校验和不匹配，残缺部分被删除
    [freshIdentity] 因此不得以该名字返回
    [configurationOnAppend] 因此该服务器使用最新的配置
    [oneChangeAtATime] 因此下一次变更必须等待
    [changeAfterOwnTermCommit] 因此还不能变更配置
    [jointPhase] 因此其间需要新旧投票成员各自的多数派
    [learnersNotCounted] 但学习者没有投票权，不予计入
    [leaderOutsideNotCounted] 但领导者不是投票成员，因此不计入自己
    [learnersCatchUpFirst] { $left ->
        [0] 因此先作为学习者加入
       *[other] 因此中止该变更
    }
    [removedLeaderStepsDownAfterCommit] 因此只领导到该配置提交为止
    [snapshotOnlyIfNewer] 因此忽略该快照
    [snapshotKeepsSuffix] 因此保留其后的条目
    [snapshotCarriesConfiguration] 因此该服务器改用快照中的配置
    [snapshotCarriesSessions] 因此该服务器知道哪些命令已经应用过
    [sessionsRepeated] 因此不再次应用该命令
    [sessionsLate] 因此该命令到达过晚，不予应用
    [sessions] 因此不应用该命令，因为它之前可能已经应用过
    [readConfirmed] 因此读请求等待，因为此时可能已有另一个领导者
    [readAfterOwnTermCommit] 因此读请求等待，因为实际提交的可能多于领导者所知
    [leaseBoundedByDrift] 因此租约以较短的时间为准
    [leaseGivenUpOnTransfer] 因此它的租约不再有效
    [leaseNeedsStickiness] 因此不使用租约
   *[restartedVoterWaits] 因此视同收到过，以防该领导者持有租约
}

why-anyway = { $rule ->
    [refuseStaleVoteRequest] 因此按当前请求处理
    [oneVotePerTerm] 因此也可以投票给 { $right }
    [logUpToDate] 因此投票时不考虑日志
    [preVoteLogUpToDate] 因此预投票时不考虑日志
    [countVotesOnce] 因此该副本又计为一票
    [lastTermFirst] 因此只比较长度
    [lengthBreaksTies] 因此只比较最后的任期
    [voteKeptWithinTerm] 因此它忘记了这次投票，可以再次投票
    [quorumOfAll] 因此只需已答复的服务器中的多数
    [candidateStepsBack] 因此该服务器继续请求选票
    [stepDownOnHigherTerm] 因此该服务器采用该任期，但保持原来的角色
    [preVote] 因此该服务器不先询问就发起选举
    [preVoteAsked] 因此它仍可能表示会投票
    [checkQuorum] 因此它继续领导，尽管可能已选出另一个领导者
    [stickiness] 因此它仍然参与选举
    [transferWaitsForCatchUp] 因此立即发送 TimeoutNow
    [randomisedTimeouts] 因此这一次与其他各次一样，都是 { $right }
    [voteTimerOnlyOnGrant] 因此仍重置定时器
    [appendTimerOnlyCurrent] 因此仍重置选举定时器
    [dropStaleReplies] 因此仍处理它
    [refuseStaleAppend] 因此按当前领导者的请求处理
    [prevLogIndex] 因此把新条目追加到日志末尾
    [prevLogTerm] 因此忽略这一差异
    [heartbeatChecked] 因此不经检查就接受心跳
    [deleteConflicts] 因此保留冲突的条目
    [truncateOnlyOnConflict] 因此删除 prevLogIndex 之后的所有条目
    [newTailReplacesSuffix] 因此保留它们，尽管它们与前面的条目可能已不匹配
    [commitUpToLastNew] 因此到索引 { $right } 为止的条目都视为已提交
    [matchFromRequest] 因此认为跟随者拥有全部日志
    [leaderCountsSelfWhenDurable] 因此领导者计入自己到索引 { $right } 为止的副本
    [commitAfterQuorum] 因此到索引 { $right } 为止的条目都视为已存储在多数派上
    [commitOnlyCurrentTerm] 因此通过统计副本来提交它，尽管后来的领导者仍可能替换它
    [replyAfterFsync] 因此立即发送
    [termSurvivesCrash] 因此该服务器重启后处于任期 { $right }
    [voteSurvivesCrash] 因此该服务器忘记了它，可以再次投票
    [logSurvivesCrash] 因此该服务器重启后的日志止于索引 { $right }
    [termAndVoteTogether] 因此先后保存，崩溃可能将两者分开
    [checksumEndsLog] 因此把残缺部分当作条目
    [freshIdentity] 因此它以原来的名字返回，却不记得自己的投票和条目
    [configurationOnAppend] 因此该服务器使用已知最后提交的配置
    [oneChangeAtATime] 因此第一次变更尚在进行时就可以开始第二次
    [changeAfterOwnTermCommit] 因此它可以开始变更，尽管先前领导者的变更可能仍在进行
    [jointPhase] 因此新配置立即生效，而它的多数派不必与旧的多数派有交集
    [learnersNotCounted] 因此学习者与投票成员一样计入
    [leaderOutsideNotCounted] 因此领导者计入自己，尽管它不是投票成员
    [learnersCatchUpFirst] { $left ->
        [0] 因此它立即成为投票成员，即使日志为空
       *[other] 因此再进行一轮
    }
    [removedLeaderStepsDownAfterCommit] 因此它一追加该配置就退位
    [snapshotOnlyIfNewer] 因此仍安装该快照，此后应用的内容全部丢失
    [snapshotKeepsSuffix] 因此其后的条目也被丢弃
    [snapshotCarriesConfiguration] 因此该服务器保留自己的配置
    [snapshotCarriesSessions] 因此该服务器丢弃会话，无法判断哪些命令已经应用过
    [sessionsRepeated] 因此再次应用该命令
    [sessionsLate] 因此仍应用该命令，尽管它到达过晚
    [sessions] 因此在没有会话的情况下应用该命令
    [readConfirmed] 因此立即回答读请求，尽管此时可能已有另一个领导者
    [readAfterOwnTermCommit] 因此读请求使用当前的 commitIndex，尽管实际提交的可能多于领导者所知
    [leaseBoundedByDrift] 因此租约以较长的时间为准，尽管其他时钟可能更快
    [leaseGivenUpOnTransfer] 因此它仍依赖自己的租约
    [leaseNeedsStickiness] 因此仍可使用租约，尽管可能已选出另一个领导者
   *[restartedVoterWaits] 因此它可以立即投票，尽管该领导者可能持有租约
}

why-logs = { $ends }，{ $verdict }
why-log-ends = { $which ->
    [bothEmpty] 两份日志都为空
    [candidateEmpty] 候选人的日志为空，投票者的日志止于索引 { $voter_index }，任期 { $voter_term }
    [voterEmpty] 投票者的日志为空，候选人的日志止于索引 { $candidate_index }，任期 { $candidate_term }
    [same] 两份日志都止于索引 { $voter_index }，任期 { $voter_term }
    [lengths] 两份日志的最后任期都是 { $voter_term }，候选人的日志止于索引 { $candidate_index }，投票者的止于索引 { $voter_index }
   *[terms] 候选人的最后一个条目任期为 { $candidate_term }，投票者的为 { $voter_term }
}
why-log-verdict = { $verdict ->
    [upToDate] 因此候选人的日志至少一样新
    [behind] 因此候选人的日志不够新
    [passes] 但候选人的日志被视为足够新
   *[fails] 但候选人的日志被视为不够新
}

why-vote = { $how ->
    [granted] { $voter } 投票给了 { $candidate }，因为{ $reason }
    [refused] { $voter } 没有投票给 { $candidate }，因为{ $reason }
    [anyway] 由于有规则停用，{ $voter } 投票给了 { $candidate }，尽管{ $reason }
   *[unexplained] { $voter } 投票给了 { $candidate }
}
why-pre-vote = { $how ->
    [granted] { $voter } 表示会投票给 { $candidate }，因为{ $reason }
    [refused] { $voter } 表示不会投票给 { $candidate }，因为{ $reason }
    [anyway] 由于有规则停用，{ $voter } 表示会投票给 { $candidate }，尽管{ $reason }
   *[unexplained] { $voter } 表示会投票给 { $candidate }
}
why-would-vote = { $how ->
    [granted] 在任期 { $term } 中，{ $voter } 会投票给 { $candidate }，因为{ $reason }
    [refused] 在任期 { $term } 中，{ $voter } 不会投票给 { $candidate }，因为{ $reason }
    [anyway] 由于有规则停用，在任期 { $term } 中 { $voter } 会投票给 { $candidate }，尽管{ $reason }
   *[unexplained] 在任期 { $term } 中，{ $voter } 会投票给 { $candidate }
}
why-unknown-of-guests = 这里有些服务器运行的不是 Wavetank 的代码。事件记录只显示它们做了什么，而不知道原因
why-own-vote = { $voter } 会投票给自己

why-no-majority = 只有 { $voters } 会投票给它
why-would-refuse = { $voter } 会拒绝投票，因为{ $reason }
why-every-vote = 启用选项 unanimousStart 时，日志为空的候选人需要全部选票
why-no-contact = 无法联系到 { $servers }

why-no-such-server = 没有 { $server }（最后一台服务器是 { $last }）
why-server-down = { $server } 已停机
why-not-a-voter = { $voter } 不是投票成员，因此 { $candidate } 不会请求它投票
why-lease-silence = { $server } 可能收到过某个领导者的消息，而该领导者可能仍持有租约，因此它不发起选举
why-no-vote = { $server } 不是投票成员，因此它不发起选举。请先把它设为投票成员

why-committed = 条目 { $index } 已提交。{ $server } 的 commitIndex 为 { $commit }。
why-no-leader = 目前没有领导者，而只有领导者才能提交条目 { $index }（§5.3）。
why-no-entry = { $leader } 是领导者，但没有条目 { $index }。它的日志止于索引 { $last }。
why-old-term = 条目 { $index } 已存储在多数派上（{ $voters }），但它来自任期 { $entry_term }，而 { $leader } 是任期 { $term } 的领导者。{ $on ->
    [yes] 较早任期的条目不通过统计副本来提交。它会与任期 { $term } 中第一个存储在多数派上的条目一并提交（§5.4.2）。
   *[no] 禁止通过统计副本来提交它的规则已停用，所以下一次对新条目的确认就会提交它（§5.4.2）。
}
why-not-stored = { $known ->
    [yes] 据 { $leader } 所知，条目 { $index } 只存储在 { $servers } 上。
   *[no] 据 { $leader } 所知，还没有服务器存储条目 { $index }。
}
why-needed = { $joint ->
    [yes] 它需要 { $of } 个新投票成员中的 { $enough } 个，以及 { $of_old } 个旧投票成员中的 { $enough_old } 个，而 { $missing } 尚未确认（§5.3、§6）。
   *[no] 它需要 { $of } 个投票成员中的 { $enough } 个，而 { $missing } 尚未确认（§5.3）。
}
why-absent = { $why ->
    [down] { $server }（已停机）
    [paused] { $server }（已暂停）
    [unheard] { $server }（能收到请求，但回复的链路已切断）
    [lost] { $server }（链路会丢失每一条消息）
    [writing] { $server }（仍在写盘）
   *[cut] { $server }（链路已切断）
}
why-all-absent = { $why ->
    [down] { $servers }（均已停机）
    [paused] { $servers }（均已暂停）
    [unheard] { $servers }（都能收到请求和心跳，但回复的链路已切断）
    [lost] { $servers }（链路都会丢失每一条消息）
    [writing] { $servers }（都仍在写盘）
   *[cut] { $servers }（链路均已切断）
}
why-learners = 学习者不计入：{ $learners }（D4.2.1）。
why-leader-outside = { $leader } 是领导者但不是投票成员，因此不计入它自己的副本（§6）。
why-more = { $first }{ $next }

why-belief = { $role ->
    [retired] { $server } 丢失了磁盘，无法返回。
    [down] { $server } 已停机。
    [leader] { $server } 认为自己是任期 { $term } 的领导者。
    [preCandidate] { $server } 不知道有领导者，正在确认自己能否赢得选举。
    [candidate] { $server } 不知道有领导者，是任期 { $term } 的候选人。
    [follower] { $server } 认为 { $leader } 是任期 { $term } 的领导者。
   *[alone] { $server } 不知道任期 { $term } 有领导者。
}

why-differs-length = { $a }经过 { $events_a } 个事件，止于 { $end_a }；{ $b }经过 { $events_b } 个事件，止于 { $end_b }。
why-differs-leader = 任期 { $term } 的领导者在{ $a }中是 { $one }，在{ $b }中是 { $other }。
why-differs-server = { $server } 在{ $a }中{ $one }，在{ $b }中{ $other }。
why-differs-log = 从条目 { $index } 起，{ $server } 的日志在{ $a }中为{ $one }，在{ $b }中为{ $other }。
why-differs-commit = { $server } 的 commitIndex 在{ $a }中为 { $one }，在{ $b }中为 { $other }。
why-differs-value = { $single ->
    [yes] 存储的值在{ $a }中为{ $one }，在{ $b }中为{ $other }。
   *[no] “{ $key }”的值在{ $a }中为{ $one }，在{ $b }中为{ $other }。
}
why-differs-request = { $client } 的{ $request }（编号 { $serial }）在{ $a }中{ $one }，在{ $b }中{ $other }。
why-differs-property = { $property }在{ $a }中{ $one }，在{ $b }中{ $other }。
why-differs-more = 此类差异另有 { $count } 处未列出。
why-nobody = 无
why-state = { $role ->
    [leader] 是任期 { $term } 的领导者
    [follower] 是任期 { $term } 的跟随者
    [candidate] 是任期 { $term } 的候选人
    [preCandidate] 是任期 { $term } 的预候选人
    [down] 已停机，任期 { $term }
   *[missing] 不存在
}
why-log-terms = { $more ->
    [0] { $one ->
        [yes] 一个任期为 { $terms } 的条目
       *[no] 任期 { $terms }
    }
   *[other] 任期 { $terms }，另有 { $more } 个
}
why-no-entries = 没有条目
why-value = “{ $value }”
why-no-value = 无值
why-request-state = { $state ->
    [notSent] 没有发送
    [waiting] 仍在等待
    [done] 返回{ $output }
    [failed] 失败
   *[unknown] 结果未知
}
why-property-state = { $violated ->
    [yes] 在 { $at } 被违反
   *[no] 成立
}

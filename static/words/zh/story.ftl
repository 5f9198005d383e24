story-votes = { $servers } 投票给 { $candidate }。{ $yielding ->
    [0] 每台服务器在任期 { $term } 只有一票
   *[other] 任期 { $term } 已经开始，所以 { $rivals } 放弃自己的竞选
}
story-pre-votes = { $servers } 愿意在任期 { $term } 投票给 { $candidate }
story-denials = { $pre ->
    [yes] { $servers } 拒绝给 { $candidate } PreVote
   *[no] { $servers } 拒绝投票给 { $candidate }
}：{ $why ->
    [voted] 它们已经投过票
    [log] 它的日志不够新
    [leader] 可能仍有领导者在任
   *[term] 它的任期太旧
}
story-cannot-win = { $alone ->
    [yes] { $server } 无法当选：它联系不到其他服务器
   *[no] { $server } 无法当选：它只能联系到 { $share }
}
story-asks-pre-votes = { $server } 超时，并请求 PreVote。在多数派愿意投票给它之前，它保持任期不变
story-has-pre-votes = { $server } 得到足够的 PreVote，成为任期 { $term } 的候选人
story-takes-over = { $server } 被要求接任，成为任期 { $term } 的候选人
story-removes-itself = { $server } 提交了自己没有投票权的配置，并退位
story-old-leader = { $servers } 拒绝 { $leader } 的消息：任期 { $term } 已经结束

story-stores = 存下 { $entries }
story-writes-slowly = 收到 { $entries }，但必须等待缓慢的磁盘
story-catches-up = 追赶进度：从 { $leader } 得到 { $entries }
story-replaces = 用 { $new } 覆盖 { $old }
story-learns = 得知 { $entries } 已提交
story-follows = 跟随 { $leader }
story-yields = { $role ->
    [leader] { $servers } 退位
    [candidate] { $servers } 放弃竞选
   *[other] { $servers } 不再请求 PreVote
}，并{ $does }
story-snapshot-erases = { $server } 接受 { $leader } 的快照，并失去 { $old }
story-also-learns = { $leader } 的消息还表明 { $entries } 已提交
story-never-committed = 旧条目从未提交，所以 Raft 允许这样做
story-configuration = 配置 { $members } 立即生效
story-no-op = no-op
story-new-configuration = 新配置
story-older = 旧的 { $entries }

story-crosses = { $client } 越过分区，去询问 { $to }。与服务器处的客户端不同，它不属于任何一侧
story-reads-memory = { $server } 用自己内存中的值回答 { $command }。它不询问其他服务器，所以可能是旧值
story-read-confirmed = { $server } 回答读请求：多数派确认它仍是领导者
story-reads = { $client } 读到 { $read }
story-reads-stale = { $client } 读到 { $read }，这是旧值：{ $newer } 已提交
story-absent = { $key }没有值
story-opens-session = { $client } 请求 { $server } 打开会话。之后它将发送 { $command }
story-gets = { $client } 的 { $command } 得到 { $output }
story-erased = { $client } 得知 { $command } 失败了。另一个条目在它的位置上被提交
story-no-value = { $client } 放弃 { $command }
story-failed = { $client } 放弃 { $command }：它没有生效
story-unknown = { $client } 放弃 { $command }：结果未知。得不到回复，客户端就无从知道写入是否生效

story-sites = { $count } 个站点之间的链路已设置
story-links = { $count } 条链路有了新的设置
story-drops = { $count } 条消息被丢弃
story-slow-disk = { $server } 的磁盘慢到足以让选举超时
story-idle = 已有一段时间没有变化
story-idle-leader = { $leader } 领导任期 { $term }。已有一段时间没有变化

# 自己的课程：通过操作录制，从文件打开，分享给他人。

## 已经成立的条件，可选作目标：不带句号的句子

author-violated = { $property }被违反
author-lost = 任期 { $term } 的条目 { $index } 已不在任何日志中
author-leaders = 有 { $count } 台服务器同时是领导者
author-leader = { $server } 是领导者
author-committed = 条目 { $index } 已提交
author-equal = 所有日志都相同
author-log = { $count ->
    [0] { $server } 的日志为空
   *[other] { $server } 的日志中各条目的任期为 { $terms }
}
author-last = { $server } 的日志到达条目 { $count }
author-commit = { $server } 知道条目 { $index } 已提交
author-follows = { $server } 跟随 { $leader }
author-voter = { $joined ->
    [yes] { $server } 有投票权
   *[no] { $server } 不再有投票权
}
author-down = { $server } 已停机
author-candidate = { $server } 是候选人
author-vote = { $server } 投票给了 { $candidate }
author-snapshot = { $server } 的快照已覆盖条目 { $index }
author-cannot-win = { $server } 无法赢得选举
author-term = { $server } 已到达任期 { $term }

## 来自文件和链接的课程

own-title = 教师专区
own-opened = 你自己的课程
own-about = 打开别人编写的课程，或自己录制一课。课程保存在此浏览器中。
own-no-solutions = 学生版：不含答案和解法
own-open = 打开课程文件
own-record = 录制课程
own-share = 分享
own-remove = 移除
own-removed = 已移除“{ $title }”。
own-undo = 撤销
own-link = 分享的课程
own-no-link = 地址中没有课程。请重新复制整个链接。
own-gone = 此浏览器中已没有这一课。请重新打开它的文件或链接。
own-not-kept = 此浏览器无法保存它，重新加载后它会消失。请把它保存为文件。如果存储空间已满，请在“学习”标签页中移除一些课程。
own-link-too-long = 这一课太长，无法放入链接。请改为保存为文件。
own-flaws = 课程中的问题
own-flaws-title = { $opened ->
    [yes] { $file } 有些地方与它所说的不符
   *[no] 无法打开 { $file }
}
own-flaws-close = 关闭此列表
own-not-checked = { $file } 尚未检查。{ $why }

## 录制课程

studio-part = { $part ->
    [turn] 学生从哪里开始
    [solution] 解法
    [goals] 目标
    [title] 标题
    [task] 任务
    [hint] 提示
   *[reply] 对错误做法的答复
}{ $optional ->
    [yes] （可选）
   *[no] {""}
}
studio-about = { $part ->
    [turn] { $done ->
        [yes] 学生从这一刻开始。你可以另选一个时刻，然后重新演示解法。
       *[no] 把集群带到学生将看到的状态：让服务器崩溃、停住时间、扣留消息。
    }
    [solution] { $done ->
        [yes] 页面可以演示你刚才的操作。
       *[no] 现在请做学生要做的事。
    }
    [goals] 以下条件在此期间成立。请选择哪些算作目标，并用你自己的话表述。
   *[reply] 从学生开始的地方，演示一个他们会犯的错误。页面会识别它，并给出你的答复。
}
studio-turn = { $again ->
    [yes] 改为从这里开始
   *[no] 学生从这里开始
}
studio-goal = { $again ->
    [yes] 改用这个解法
   *[no] 这就是目标
}
studio-back = 回到起点
studio-wrong = 这是错误的做法
studio-told-by = 识别依据
studio-words = 用你的话表述目标 { $goal }
studio-field = { $name ->
    [title] 课程的名称
    [task] 学生要做什么，为什么
    [hint] 对卡住的人有帮助的话
    [reply] 你的答复
   *[end] 这一课说明了什么（可选）
}
studio-elsewhere = 此运行不是从学生开始的地方继续的。请回到起点，从那里开始操作。
studio-nothing = { $wrong ->
    [yes] 目前还没有什么能把这种做法与你的解法区分开。请继续，直到出现解法不会带来的结果。
   *[no] 从学生的回合开始以来，还没有发生可以作为目标的事。请先演示解法。
}
studio-file = 你的课程
studio-challenge = 作为挑战：需要 { $gestures } 步
studio-search = 有更短的做法吗？
studio-searching = 已搜索 { $states } 个状态
studio-shorter = { $gestures } 步就够了。
studio-take = 采用那个解法
studio-shortest = 没有找到更短的做法。
studio-not-shorter = 在本课程中，那种解法并不更短，或未能达成目标。搜索假定集群静止：时间停住，且没有在途消息。
studio-discard = 重新开始
studio-try = 试一试

## 讲义

handout-no = 图片或文件
handout-yes = 课堂讲义
handout-about = 学生阅读时空图，填写日志最后的内容。答案单独占一页。讲义到页面所显示的时刻为止。
handout-from = { $timed ->
    [yes] 开始于（毫秒）
   *[no] 从第几个操作之后开始
}
handout-title-field = 标题（可选）
handout-preview = 讲义打印后的样子
handout-print = 打印，或保存为 PDF
handout-title = 日志中有什么？
handout-name = 姓名：______________________________
handout-before = { $time }的集群
handout-happens = 接下来发生的事情
handout-after = 请填写 { $time }的集群：每台服务器的角色、任期和 commitIndex，以及每个条目的任期和命令。在每台服务器知道已提交的条目下画线。
handout-key = 答案：{ $title }
handout-solution = { $time }的集群
handout-committed = 双下划线：服务器知道该条目已提交。崩溃的服务器已忘记其 commitIndex，即为 0。
handout-column = { $column ->
    [server] 服务器
    [role] 角色
    [term] 任期
   *[commit] commitIndex
}

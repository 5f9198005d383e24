# 供教师使用：答案单、讲义和评分。

## 答案单

sheet-begin = 根据日志生成答案单
sheet-heading = 初始状态的答案单
sheet-title = 这些日志允许发生什么？
sheet-working = 正在求解……
sheet-print = 打印为练习题
sheet-run = 到达此状态的一次运行
sheet-assumptions = 集群有 { $servers } 台服务器。所有规则均已开启，没有在途消息，没有网络分区，崩溃的服务器可以重启。
sheet-definitions = 每格中是条目的任期。若未来的每个领导者都有某条目，则它是安全的；若都没有，则它注定丢失；否则为未定。领导者刚刚当选，每次回退一个条目。
sheet-server = { $server }：{ $role ->
    [leader] 领导者
    [candidate] 候选人
    [preCandidate] 预候选人
    [crashed] 已崩溃
   *[follower] 跟随者
}{ $has_term ->
    [yes] ，任期 { $term }
   *[no] {""}
}{ $has_commit ->
    [yes] ，commitIndex 为 { $commit }
   *[no] {""}
}，{ $log ->
    [any] 任意日志。
    [last] 最后一个条目的索引为 { $last_index }，任期为 { $last_term }。
    [empty] 日志为空。
   *[terms] 日志为 { $terms }。
}
sheet-question = { $question ->
    [reading] 状态是如何解读的？
    [occurs] 这个状态可能出现吗？
    [elections] 谁能在新任期中当选？靠谁的选票？
    [entries] 每个条目是安全、未定，还是注定丢失？
   *[repairs] 领导者向每个跟随者发送什么，直到其日志修复？
}
sheet-occurs = { $verdict ->
    [yes] 可能，经过一次 { $steps } 步的运行。
    [no] 不可能。
   *[unknown] 未知：既没有找到通向它的运行，也没有找到排除它的理由。
}
sheet-candidate = { $verdict ->
    [yes] { $server } 能当选，选票来自 { $votes }。
    [later] { $server } 能靠 { $votes } 的选票当选，但在 { $restarts } 这 { $down } 台都宕机时不能。
    [no] { $server } 不能当选：只能得到 { $votes } 的选票，即 { $servers } 票中的 { $count } 票。
   *[unknown] { $server }：未知，因为缺少日志。
}
sheet-range = { $several ->
    [yes] 条目 { $first }–{ $last }
   *[no] 条目 { $first }
}
sheet-entry = 任期 { $term } 的{ $entries }，位于 { $servers }：{ $fate ->
    [safe] 安全。
    [open] 未定。{ $with } 当选则保留，{ $against } 当选则不保留。
    [later] 未定，因为一次修复或一个新条目可以改变谁能当选。
    [doomed] 注定丢失。
   *[unknown] 未知。它取决于未给出的内容，或者搜索已达到限制。
}
sheet-no-entries = 没有条目。
sheet-no-logs = 未知，因为缺少日志。
sheet-no-such-log = 没有答案，因为服务器不可能处于这种状态。
sheet-no-leader = 没有领导者来修复日志。请标出一个，例如 { $server }:L。
sheet-repairs = { $leader } 刚刚当选，每次回退一个条目。每个请求写作 prevLogIndex/prevLogTerm。
sheet-leader-term = 没有给出 { $leader } 的任期，所以假定它赢得了一个新任期。如果它仍是任期 { $term } 的领导者，{ $follower } 会拒绝它的第一个请求，{ $leader } 随即退位。
sheet-repair = { $follower } { $rejections ->
    [0] {""}
   *[other] 拒绝 { $rejected }，然后
}接受 { $accepted }{ $has_entries ->
    [yes] ，其中带有{ $entries }
   *[no] {""}
}。{ $deleted ->
    [0] {""}
   *[other] 它删除 { $deleted } 个条目。
}{ $surplus ->
    [0] {""}
   *[other] 在领导者追加条目之前，它的日志仍多出 { $surplus } 个条目。
}
sheet-deposed = { $follower } 的任期更新，因此它拒绝第一个请求，{ $leader } 随即退位。

## 讲义

handout-at = { $time } 时
handout-at-start = 第 1 步之前
handout-at-end = 最后一步之后
handout-votes = votedFor：{ $votes }。
handout-progress = { $server } 的 nextIndex/matchIndex 为 { $known }。
handout-granted = { $server } 已得到 { $votes } 的选票。
handout-options = 选项：{ $options }。
handout-rules = 已关闭的规则：{ $rules }。
handout-refused = 没有效果：{ $action }。
handout-arrives = { $to } 收到来自 { $from } 的 { $kind }：{ $fields }。
handout-reply = { $to } 收到 { $from } 的回复。
handout-lost = 从 { $from } 到 { $to } 的一条消息丢失。
handout-no-arrival = 一条消息被投递。

## 交作业

hand-in = 交给老师
hand-in-name = 你的姓名或学号
hand-in-saved = 请在下载内容中查找 { $file }，并把该文件交给老师。

## 评分

grade-bad-stages = “{ $text }”不是阶段范围。请写成 1-3 这样的形式，且在 1 到 { $most } 之间。
grade-outside-course = { $target } 不是课程文件夹中的文件。
grade-link-outside-course = 链接 { $address } 没有指向课程文件夹中的文件。请写相对于本文件的路径，例如 quiz.md。
grade-bad-course-address = 页面无法理解“?{ $query }”。页面地址形如 ?write&stages=1-3、?measure=figure-16、?show=figure-8 和 ?servers=7。
grade-bad-course-parameter = 此地址中的“{ $name }={ $value }”不起作用（{ $why }）。
grade-words-beside-link = 作业条目必须以链接开头。请把其他文字写进链接文本，或放在链接之后。
grade-not-returnable = 只有你自己的课才能标上“(returned)”。要为内置的课或代码评分，请写“(assignment)”。
grade-title = 为全班评分
grade-about = 选择你的课程，或把它的文件或整门课程的文件夹拖到这里。然后添加学生的文件，或 Moodle、Canvas 给出的 zip。任何内容都不会离开这台电脑。
grade-choose = 选择课程……
grade-clear = 移除学生的文件
grade-files = 选择文件
grade-folder = 选择文件夹
grade-missing = { $lesson ->
    [yes] 还缺少课程。
   *[no] 课程已就绪。
}目前的学生文件数：{ $files }。
grade-working = 正在评分
grade-save = 保存为 Excel 文件
grade-refused = { $file }：{ $why }
grade-students-copy = 这是学生版，其中没有答案。请使用你自己的课程文件。
grade-too-many = 文件超过 { $most } 个。请分批评分。
grade-unpacks-too-large = 压缩包解压后超过 { $megabytes } MB。请分批评分。
grade-unreadable = 无法读取（{ $why }）
grade-zip-damaged = zip 压缩包已损坏或不完整。请重新下载。
grade-zip-empty = zip 压缩包是空的。
grade-zip-encrypted = zip 压缩包有密码。请先解压，再对文件夹评分。
grade-zip-method = zip 压缩包使用了少见的压缩方式。请先解压，再对文件夹评分。
grade-unread = 无法读取本课的进度（{ $why }）；它可能是由更新的版本保存的
grade-not-begun = 没有开始课程“{ $lesson }”
grade-other-version = 完成的是课程“{ $lesson }”的另一个版本；请用那个版本的文件评分{ $is_published ->
    [yes] ：把它指定为作业，地址为 { $address }
   *[no] {""}
}
grade-other-lesson = 完成的不是课程“{ $lesson }”，或者是它的另一个版本
grade-other-title = 完成的课程步骤相同但标题不同；请用那个文件评分
grade-other-name = 完成的是步骤相同的“{ $name }”；把课程文件改成这个名字即可评分
grade-other-folder = 作业做的是 { $names }，{ $is_published ->
    [yes] 那是同名的另一课
   *[no] 无法确定那是否就是本课
}；若就是本课，请给出该地址
grade-namesakes = 无法确定 { $names } 中哪个是本课；请给出它的地址
grade-ambiguous = 有 { $count } 份不同的作业，其课程的步骤和名称或标题都与本课相同，无法确定以哪份为准
grade-other-copy = 另一份标题和步骤相同的副本上的作业未计入
grade-address = 学生打开本课的地址
grade-address-unknown = 未知地址
grade-inner-too-large = 此压缩包解压后超过 { $megabytes } MB。请解压后单独评阅该学生的文件。
grade-no-id = { $file } 不在给 { $platform } 的文件中：{ $why }。
grade-id-missing = 从文件名看不出它属于谁
grade-id-conflict = 它的路径中有两名学生的 ID（{ $one } 和 { $other }）。请给不属于该学生的压缩包或文件改名
grade-id-ambiguous = 文件名中有三个连续的数字，学生的 ID 可能是 { $one }，也可能是 { $other }。如果是前者，请在第三个数字前加一个字母
grade-id-anonymous = 匿名下载没有可用的 ID
grade-id-joined = 学生姓名以数字结尾，无法确定“{ $text }”中的 ID 从哪里开始。请在 ID 前加一个连字符
grade-id-team = “{ $name }”像是一个小组，Moodle 会忽略小组的 ID，或把它当成某名学生的 ID
grade-class-archive = { $file } 的名称像是一名学生的压缩包，但其中有多名学生的文件。已把它当作全班文件的一部分读取。
grade-nested-too-deep = 此压缩包在其他压缩包中嵌套得太深。请先解压，再对其中的文件评分。
grade-no-mark = 未包含 { $name }（{ $id }）：{ $cause ->
    [conflict] 其多个文件的分数不同。
    [partly] 其部分作业未能评分。
   *[none] 其文件都未能评分。
}
grade-absent = { $name }（{ $id }）没有开始 { $titles }。{ $is_moodle ->
    [yes] 总分中按 0 分计。
   *[no] 该单元格为空，会清除 Canvas 中已有的成绩。
}
grade-moodle-zero = { $name }（{ $id }）得 0 分，较新版本的 Moodle 会跳过 0 分。请手动录入。
grade-moodle-sum = Moodle 的评分表只接受一个分数，因此文件中是各列的总和，满分 { $most }。
grade-moodle-ids = { $name } 有 { $one } 和 { $other } 两个 ID，因此占两行。Moodle 的 ID 只属于一项作业：除非这是两名学生，否则请按各自的作业分别为每次下载评分。
grade-canvas-quiz = 对于上传到测验的文件，Canvas 会把学生的姓名和 ID 连在一起。如果姓名以数字结尾，请在该文件名的 ID 前加一个连字符。
grade-canvas-title = Canvas 会把“{ $title }”中的 { $id } 当作作业的 ID。如果它不是，请修改这个列标题。
grade-system-files = 已略过的系统文件（如 .DS_Store）：{ $system } 个。
grade-no-outline = 此文件夹中没有 course.md，无法知道有哪些作业。
grade-no-assignments = { $is_empty ->
    [yes] course.md 中没有任何一行标有“(assignment)”。
   *[no] 没有可以评分的作业。{ $reasons }
}
grade-no-column = 表中没有 { $title } 这一列：{ $why }
grade-idle-marker = course.md 第 { $line } 行没有对应的列：“(assignment)”必须照此拼写，并放在条目所在行的末尾。
grade-guessed-marker = course.md 第 { $line } 行被视为作业标记。标记应写作“(assignment)”，并放在条目所在行的末尾。
grade-course-files = 作为课程自身文件读取的文件：{ $count } 个
grade-not-gradable = 只有课或代码才能作为作业。
grade-built-in-missing = 没有找到这个名字的内置课。你自己的课的文件名以 .md 结尾。
grade-lesson-missing = 课程文件夹中没有它的文件。
grade-code-needs-page = 代码要在页面上评分，它在那里隔离运行。
grade-code-title = { $is_all ->
    [yes] Raft
   *[no] Raft 第 { $stages } 阶段
}
grade-no-work = { $has_lessons ->
    [yes] 其中没有这些作业的内容
   *[no] 其中没有服务器代码
}
grade-marks-differ = { $title }：{ $files } 有 { $count } 步不同（第 { $steps } 步）{ $has_mark ->
    [yes] ，但不影响分数
   *[no] ；请只保留应计分的文件
}
grade-repeated = { $repeat ->
    [included] 未计入，因为该学生名下的另一个文件已包含这些作答
    [outscored] 未计入，因为另一份同名文件的得分不低于这一份
    [sameMark] 未计入，因为该学生的另一个文件得分相同
    [conflicting] 未计入，因为它与该学生的另一个文件相矛盾
   *[namesake] 另一个同名学生的文件作答不同；如果两个文件来自同一名学生，请只保留应计分的那个
}
grade-attempt = { $file }（{ $points } 分）
grade-flawed-lesson = { $flaw }修正本课的这个错误之前，分数可能不对。
grade-whole-course = 已对整门课程评分，因此分数可能与之前下载的不同。若只评这次下载对应的作业，请加上 --only 和它的文件名或标题。
grade-which = 这次下载对应哪些作业？
grade-which-note = { $is_chosen ->
    [yes] 只对这些作业评分并保存。
   *[no] 尚未选择，因此对整门课程评分。分数可能与之前下载的不同。
}
grade-choice = { $name }（“{ $title }”）
grade-flawed-choice = { $name }（无法评分：{ $why }）
grade-bad-choice = { $is_ambiguous ->
    [yes] “{ $typed }”对应多项作业。
   *[no] “{ $typed }”不是本课程的作业。
}请从 { $choices } 中选择。
grade-course-column = { $column ->
    [file] 文件
    [student] 姓名或学号
    [passed] 通过的阶段
    [language] 语言
   *[notes] 备注
}
grade-course-points = { $title }（满分 { $most }）
grade-course-summary = 已评分：{ $rows } 份中的 { $graded } 份。共读取 { $files } 个文件。{ $system ->
    [0] {""}
   *[other] { grade-system-files }
}
grade-only-kit = 这是 Wavetank 的工具包，其中没有服务器
grade-no-verdict = 沙箱没有给出结论
grade-server-skipped = 第 { $stages } 阶段已跳过，不得分
grade-server-failed = 第 { $stage } 阶段未通过：{ $verdict }
grade-save-for = 保存给 { $platform }
grade-waiting = 尚未运行
grade-uncertain = { $count ->
   *[other] 第 { $steps } 步
}没有分数，因此没有总分；其余部分得 { $points } 分
grade-edit = { $title }，{ $edit }文件数：{ $files }。
grade-earlier-version = 完成的是本课的较早版本，得 { $points } 分（满分 { $most }）；总分已按本版本折算
grade-excused = 第 { $step } 步的新{ -edit-noun }免做，并获得该题的 { $points ->
   *[other] { $points } 分
}
-edit-noun = { $task ->
    [yes] 任务
   *[no] 问题
}
edit-item = 第 { $step } 步的{ -edit-noun }{ $change ->
    [same] 已更改，但仍算作同一题。此前的作答按现在的答案评分。
    [replaced] 是新题。见过它却没有作答的学生在此不得分。
    [added] 是新增的。没有见过它的学生在此不得分。
    [excused] 是新题。没有见过它的学生免做。
    [undecided] 已更改。在你决定它是否仍是同一题之前，此前的作答不予评分。
    [secondKey] 有多个正确选项，选了靠后一项的答案不予评分。若要接受每一项，请添加“select: any”。
    [refutedKey] 的答案与模拟结果矛盾。在你改正答案或其条件之前，作答不予评分。
   *[conflict] 有来自不同电脑的两个答案，均不予评分。
}
edit-before = 原来
edit-now = 现在
edit-differs = { $in_scene ->
    [yes] 当时显示的是另一个集群或实验。
   *[no] {""}
}{ $in_kind ->
    [yes] 当时的作答方式不同。
   *[no] {""}
}
edit-if-same = 如果是同一个{ -edit-noun }，请把{ $count ->
   *[other] 对应的一行
}加入 { $file }，此前的作答将按现在的答案评分。{ $has_gaps ->
    [yes] 请把每个 ? 换成该选项现在的编号，或“none”。
   *[no] {""}
}
edit-if-new = 如果是新{ -edit-noun }，且你想把分数给没有见过它的学生，请把这一行加入 { $file }。
edit-bad-decision = { $file }:{ $line }：{ $is_unfinished ->
    [yes] 请把每个 ? 换成该选项现在的编号，或“none”。
   *[no] 这一行不是决定。请从“grade”的输出中复制一行，例如“same 1a2b3c4d 5e6f7a8b a=2 b=1”或“new 1a2b3c4d 5e6f7a8b”。
}
edit-same = 同一个{ -edit-noun }
edit-new = 新{ -edit-noun }
edit-explained = { $can_be_same ->
    [yes] “同一个{ -edit-noun }”会按现在的答案给此前的作答评分。
   *[no] {""}
}“新{ -edit-noun }”会让没有见过它的学生免做，并把分数给他们。
edit-choice-open = 请选择它现在是哪一项…
edit-choice-gone = 已删除
edit-choice-now = 现在是“{ $text }”
edit-unsaved = 下面的分数包含你在这里做出的 { $count ->
   *[other] { $count } 个决定
}。{ $is_draft ->
    [yes] {""}
   *[no] 请把 { $file } 保存到课程文件旁边并重新发布，学生才能看到相同的结果。
}
edit-save = 保存决定
edit-undo = 撤销上一个决定
grade-other-text = 使用了本课的另一份文本，已根据其运行识别
grade-edited = 文件在保存后被编辑过
grade-no-digest = 文件缺少摘要，因此被编辑过
grade-outcome = 第 { $step } 步：运行{ $outcome ->
    [elsewhere] 从另一个状态开始
    [rules] 切换了 Raft 的规则
    [tools] 使用了任务未提供的工具
    [missed] 没有达成目标
   *[broken] 无法重放（{ $why }）
}
grade-not-graded = 未评分：{ $why }
grade-column = { $column ->
    [file] 文件
    [student] 姓名或学号
    [points] 得分（满分 { $most }）
    [right] 答对（共 { $most }）
    [reached] 完成的任务（共 { $most }）
    [notes] 备注
    [question] 第 { $step } 步：问题（满分 { $most }）
    [task] 第 { $step } 步：任务（满分 { $most }）
   *[answer] 第 { $step } 步：作答（答案：{ $most }）
}
grade-summary = 已评分：{ $files } 个中的 { $graded } 个。{ $counted ->
    [0] {""}
   *[other] 平均分：{ $mean }。
}{ $system ->
    [0] {""}
   *[other] { grade-system-files }
}
grade-item = 第 { $step } 步：{ $answered } 人中 { $right } 人答对
grade-favourite = 答案 { $answer } 被选了 { $times } 次
grade-correlation = 与其他问题的相关系数为 { $correlation }

# 简体中文。英文以 static/words/en 为准；术语表见 static/README.md，约定见 docs/languages.md。
#
# 论文 Figure 2 的字段名（commitIndex、votedFor…）、RPC 名、命令名和选项名保持原文。

language-code = zh

time-us = { $number } µs
time-ms = { $number } ms
time-s = { $number } s

list-none = 无
list-next = { $some }、{ $next }
list-last = { $some }、{ $last }
clause-next = { $some }，{ $next }
clause-last = { $some }，{ $last }
full-stop = 。

page-title = Wavetank：浏览器标签页里的 Raft 集群
page-title-grading = 评分
page-title-import = 真实集群的日志
page-no-language = 无法切换到{ $language }。{ $why }
act-language = { $name }
act-language-hint = { $next ->
    [zh] 用中文显示本页
   *[en] Show this page in English
}

quoted = “{ $text }”

noun-local-client = { $server } 处的客户端

# 手册的页面。
-manual-commands = 英文手册的“Commands and tools”
-manual-foreign-files = 英文手册的“Logs of real clusters”
-manual-formats = 英文手册的“Formats”
-manual-go-lab = 英文手册的“MIT's Go lab”
-manual-goals = 英文手册的“Goals”
-manual-lessons = 英文手册的“Lessons”
-manual-protocol = 英文手册的“The guest protocol”
-manual-write-your-own = 英文手册的“Testing your server”
manual-citation = { $page ->
    [commands] { -manual-commands }
    [foreign-files] { -manual-foreign-files }
    [formats] { -manual-formats }
    [go-lab] { -manual-go-lab }
    [goals] { -manual-goals }
    [lessons] { -manual-lessons }
    [protocol] { -manual-protocol }
   *[write-your-own] { -manual-write-your-own }
}
manual-see = 详见{ $citation }。
manual-title = { $page ->
    [explore] 英文指南：探索集群
    [what-if] 英文指南：问一句“如果…”
    [first-server] 英文指南：动手写 Raft
    [first-lesson] 英文指南：编写一课
    [first-course] 英文指南：开设课程
    [real-cluster] 英文指南：分析真实集群
    [page] 页面说明
    [course] 内置课程
    [commands] 命令与工具
    [experiments] 实验
    [write-your-own] 测试你的服务器
    [lessons] 课程文件
    [grading] 评分
    [foreign-files] 真实集群的日志
   *[index] 完整手册
}

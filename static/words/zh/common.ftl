# 简体中文。英文以 static/words/en 为准；术语表见 static/README.md，约定见 docs/languages.md。
#
# 论文 Figure 2 的字段名（commitIndex、votedFor…）、RPC 名、命令名和选项名保持原文。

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
page-no-language = 无法切换到{ $language }。{ $why }
act-language = { $name }
act-language-hint = { $next ->
    [zh] 用中文显示本页
   *[en] Show this page in English
}

quoted = “{ $text }”

noun-local-client = { $server } 处的客户端

# 手册的页面。
-manual-foreign-files = docs/foreign-files.md
-manual-formats = docs/formats.md
-manual-commands = docs/commands.md
-manual-goals = docs/goals.md
-manual-lessons = docs/lessons.md

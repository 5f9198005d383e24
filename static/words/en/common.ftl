# What every message can be made of: times, lists.

time-us = { $number } µs
time-ms = { $number } ms
time-s = { $number } s

list-none = none
list-next = { $some }, { $next }
list-last = { $some } and { $last }

# Clauses as a list: "does this, does that and does a third thing"; and what ends a sentence.
clause-next = { $some }, { $next }
clause-last = { $some } and { $last }
full-stop = .

# Languages. The button that switches names the other language in that language.

page-title = Wavetank: a Raft cluster in a browser tab
page-no-language = The page could not switch to { $language }. { $why }
act-language = { $name }
act-language-hint = { $next ->
    [zh] 用中文显示本页
   *[en] Show this page in English
}

# A name or a piece of free text within a sentence.
quoted = ‘{ $text }’

# A message whose name begins with "noun-" gets a capital letter at the start of a sentence.
noun-local-client = the client at { $server }

# Pages of the manual. The command line replaces these with its own help.
-manual-foreign-files = docs/foreign-files.md
-manual-formats = docs/formats.md
-manual-commands = docs/commands.md
-manual-goals = docs/goals.md
-manual-lessons = docs/lessons.md

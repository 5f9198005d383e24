# What every message can be made of: times, lists.

# The language whose plural rules choose among variants such as `[one]`.
language-code = en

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
page-title-grading = Grading
page-title-import = Logs of a real cluster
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

# Pages of the manual. The page makes these words links, and the programs replace them with their own help.
-manual-commands = “Commands and tools” in the manual
-manual-foreign-files = “Logs of real clusters” in the manual
-manual-formats = “Formats” in the manual
-manual-go-lab = “MIT's Go lab” in the manual
-manual-goals = “Goals” in the manual
-manual-lessons = “Lessons” in the manual
-manual-protocol = “The guest protocol” in the manual
-manual-write-your-own = “Testing your server” in the manual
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
manual-see = See { $citation }.
manual-title = { $page ->
    [explore] Guide: Explore a cluster
    [what-if] Guide: Ask “what if?”
    [first-server] Guide: Write your own Raft
    [first-lesson] Guide: Write a lesson
    [first-course] Guide: Run a course
    [real-cluster] Guide: Ask about a real cluster
    [page] The page
    [course] The built-in course
    [commands] Commands and tools
    [experiments] Experiments
    [write-your-own] Testing your server
    [lessons] Lessons
    [grading] Grading
    [foreign-files] Logs of real clusters
   *[index] The whole manual
}

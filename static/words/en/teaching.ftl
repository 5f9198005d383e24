# For teachers: answer sheets, handouts and grades.

## The answer sheet

sheet-begin = Answer sheet from logs
sheet-heading = Answer sheet for the starting state
sheet-title = What do these logs allow?
sheet-working = Working out the answers …
sheet-print = Print as an exercise
sheet-run = A run that leads here
sheet-assumptions = The cluster has { $servers ->
    [one] 1 server
   *[other] { $servers } servers
}. All rules are on, no message is in flight, there is no partition, and crashed servers may restart.
sheet-definitions = Each cell holds an entry's term. An entry is safe if every future leader will have it, doomed if no future leader will have it, and open otherwise. The leader has just been elected, and it repairs logs by going back one entry at a time.
sheet-server = { $server }: { $role ->
    [leader] leader
    [candidate] candidate
    [preCandidate] pre-candidate
    [crashed] crashed
   *[follower] follower
}{ $has_term ->
    [yes] , term { $term }
   *[no] {""}
}{ $has_commit ->
    [yes] , commitIndex { $commit }
   *[no] {""}
}, { $log ->
    [any] any log.
    [last] last entry at index { $last_index }, from term { $last_term }.
    [empty] empty log.
   *[terms] log { $terms }.
}
sheet-question = { $question ->
    [reading] How did Wavetank interpret the state?
    [occurs] Can this state occur?
    [elections] Who can win an election in a new term, and with whose votes?
    [entries] Is each entry safe, open or doomed?
   *[repairs] What does the leader send to each follower until the follower's log is repaired?
}
sheet-occurs = { $verdict ->
    [yes] Yes, in a run of { $steps ->
        [one] 1 move
       *[other] { $steps } moves
    }.
    [no] No.
   *[unknown] Not known: the search found neither a run that reaches this state nor a reason why it is impossible.
}
sheet-candidate = { $verdict ->
    [yes] { $server } can win, with the votes of { $votes }.
    [later] { $server } can win with the votes of { $votes }, but not while { $restarts } { $down ->
        [one] is
       *[other] are all
    } down.
    [no] { $server } cannot win: it gets only { $votes }, { $count } of { $servers }.
   *[unknown] { $server }: not known, since logs are missing.
}
sheet-range = { $several ->
    [yes] entries { $first }–{ $last }
   *[no] entry { $first }
}
sheet-entry = Term { $term }, { $entries }, on { $servers }: { $fate ->
    [safe] safe.
    [open] open. It survives with { $with } as leader, but not with { $against }.
    [later] open, since a repair or a new entry can change who can win.
    [doomed] doomed.
   *[unknown] not known. It depends on what was left out, or the search ended at its limit.
}
sheet-no-entries = There are no entries.
sheet-no-logs = Not known, since logs are missing.
sheet-no-such-log = There is no answer, since no server can be in this state.
sheet-no-leader = There is no leader to repair the logs. Mark one, as in { $server }:L.
sheet-repairs = { $leader } has just been elected and goes back one entry after each rejection. Each request is given as prevLogIndex/prevLogTerm.
sheet-leader-term = No term was given for { $leader }, so it is assumed to have won a new term. If it is instead still the leader for term { $term }, { $follower } rejects its first request and { $leader } steps down.
sheet-repair = { $follower } { $rejections ->
    [0] {""}
   *[other] rejects { $rejected }, then{" "}
}accepts { $accepted }{ $has_entries ->
    [yes] {" "}with { $entries }
   *[no] {""}
}.{ $deleted ->
    [0] {""}
    [one] {" "}It deletes 1 entry.
   *[other] {" "}It deletes { $deleted } entries.
}{ $surplus ->
    [0] {""}
   *[other] {" "}Its log stays longer than the leader's by { $surplus } until the leader appends an entry.
}
sheet-deposed = { $follower } has a higher term, so it rejects the first request and { $leader } steps down.

## Handouts

handout-at = at { $time }
handout-at-start = before step 1
handout-at-end = after the last step
handout-votes = votedFor: { $votes }.
handout-progress = { $server } has nextIndex/matchIndex { $known }.
handout-granted = { $server } has the votes of { $votes }.
handout-options = Options: { $options }.
handout-rules = Rules that are off: { $rules }.
handout-refused = This has no effect: { $action }.
handout-arrives = { $to } receives { $kind } from { $from }: { $fields }.
handout-reply = { $to } receives { $from }'s reply.
handout-lost = A message from { $from } to { $to } is lost.
handout-no-arrival = A message is delivered.

## Handing in

hand-in = Hand in to a teacher
hand-in-name = Your name or ID
hand-in-saved = Look for { $file } in your downloads, and give that file to your teacher.

## Grades

grade-bad-stages = “{ $text }” is not a range of stages. Write a range such as 1-3, using stages from 1 to { $most }.
grade-outside-course = { $target } is not a file in the course folder.
grade-link-outside-course = The link { $address } doesn't lead to a file in the course folder. Write a path relative to this file, such as quiz.md.
grade-bad-course-address = Wavetank does not understand “?{ $query }”. Its addresses look like ?write&stages=1-3, ?measure=figure-16, ?show=figure-8 and ?servers=7.
grade-bad-course-parameter = ‘{ $name }={ $value }’ in this address has no effect ({ $why }).
grade-words-beside-link = An assignment begins with its link. Put other words into the link's text, or after the link.
grade-not-returnable = Only a lesson of your own can be marked “(returned)”. To grade a built-in lesson or code, write “(assignment)”.
grade-title = Grade a class
grade-about = Choose your lesson, or drop its file or your course folder here. Then add your students' files, or the zip from Moodle or Canvas. Nothing leaves this computer.
grade-choose = Choose the lesson …
grade-clear = Remove the students' files
grade-files = Choose files
grade-folder = Choose a folder
grade-missing = { $lesson ->
    [yes] The lesson is missing.
   *[no] The assignment is loaded.
} Students' files so far: { $files }.
grade-working = Grading
grade-save = Save for Excel
grade-refused = { $file }: { $why }
grade-students-copy = This is the students' copy, which has no answers. Use your own copy of the lesson.
grade-too-many = There are more than { $most } files. Unpack them and grade them in parts.
grade-unpacks-too-large = The archives unpack to more than { $megabytes } MB. Grade the class in parts.
grade-unreadable = it can't be read ({ $why })
grade-zip-damaged = The zip archive is damaged or incomplete. Download it again.
grade-zip-empty = The zip archive is empty.
grade-zip-encrypted = The zip archive has a password. Unpack it and grade the folder.
grade-zip-method = The zip archive uses a rare compression method. Unpack it and grade the folder.
grade-unread = the progress in this lesson can't be read ({ $why }); a later version may have saved it
grade-not-begun = the lesson ‘{ $lesson }’ was not begun
grade-other-version = the work is on another version of the lesson ‘{ $lesson }’; grade against that version's file{ $is_published ->
    [yes] : give it as the assignment, with the address { $address }
   *[no] {""}
}
grade-other-lesson = the work is on a lesson other than ‘{ $lesson }’, or on another version of it
grade-other-title = the work is on a lesson with the same steps but a different title; grade against that file
grade-other-name = the work is on ‘{ $name }’, which has the same steps; to grade this work, give your lesson file that name
grade-other-folder = the work is on { $names }, { $is_published ->
    [yes] another lesson of this name
   *[no] and it is not clear whether that is this lesson
}; if that is the lesson you are grading, give its address
grade-namesakes = it is not clear which of { $names } is this lesson; give its address
grade-ambiguous = { $count } lessons have these steps and this name or title, but the work on them differs, so it is not clear which one counts
grade-other-copy = work on another copy with this title and these steps was not counted
grade-address = Students opened this lesson at
grade-address-unknown = an unknown address
grade-inner-too-large = This archive unpacks to more than { $megabytes } MB. Unpack it and grade the student's file alone.
grade-no-id = { $file } is not in the file for { $platform }: { $why }.
grade-id-missing = its name does not identify a student
grade-id-conflict = its path has the IDs of two students, { $one } and { $other }. Rename the archive or file that has the wrong ID
grade-id-ambiguous = its name has three numbers in a row, so the student's ID may be { $one } or { $other }. If the ID is the first number, put a letter before the third number
grade-id-anonymous = an anonymous download has no usable IDs
grade-id-joined = the student's name ends in digits, so it is not clear where the ID begins in “{ $text }”. Put a hyphen before the ID
grade-id-team = “{ $name }” looks like a team, whose ID Moodle would ignore or mistake for a student's ID
grade-class-archive = { $file } is named like one student's archive but contains several students' files. It was read as part of the download for the whole class.
grade-nested-too-deep = This archive is nested too deeply in other archives. Unpack it and grade its files.
grade-no-mark = { $name } ({ $id }) is left out: { $cause ->
    [conflict] their files have different marks.
    [partly] some of their work was not graded.
   *[none] none of their files was graded.
}
grade-absent = { $name } ({ $id }) has not begun { $titles }. { $is_moodle ->
    [yes] That counts as 0 in the sum.
   *[no] The cell is empty, which clears a grade that Canvas already has.
}
grade-moodle-zero = { $name } ({ $id }) has 0 points, which recent versions of Moodle skip. Enter that mark by hand.
grade-moodle-sum = Moodle's worksheet takes one mark, so the file has the sum of all columns, out of { $most }.
grade-moodle-ids = { $name } has two IDs, { $one } and { $other }, and so two rows. A Moodle ID is valid for only one assignment. Unless these are two different students, grade each download separately, for its own assignment.
grade-canvas-quiz = In uploads to a quiz, Canvas joins each student's name and ID. If a name ends in a digit, put a hyphen before the ID in that file's name.
grade-canvas-title = Canvas reads the { $id } in “{ $title }” as an assignment ID. If it is not an ID, change that heading.
grade-system-files = System files left out, such as .DS_Store: { $system }.
grade-no-outline = This folder has no course.md, which says what the assignments are.
grade-no-assignments = { $is_empty ->
    [yes] No line of course.md is marked “(assignment)”.
   *[no] Nothing can be graded. { $reasons }
}
grade-no-column = { $title } has no column: { $why }
grade-idle-marker = Line { $line } of course.md doesn't add a column: “(assignment)” has to be spelt exactly like that and come at the end of an item's own line.
grade-guessed-marker = Line { $line } of course.md is taken to mark an assignment. The marker is spelt “(assignment)”, at the end of an item's own line.
grade-course-files = Files treated as part of the course: { $count }
grade-not-gradable = Only a lesson or code can be an assignment.
grade-built-in-missing = No built-in lesson of this name was found. The name of your own lesson ends in .md.
grade-lesson-missing = Its file is not in the course folder.
grade-code-needs-page = Code is graded in the browser, where it runs in isolation.
grade-code-title = { $is_all ->
    [yes] Raft
   *[no] Raft, stages { $stages }
}
grade-no-work = { $has_lessons ->
    [yes] it has no work on these assignments
   *[no] it doesn't contain a server
}
grade-marks-differ = { $title }: { $files } differ in { $count ->
    [one] step
   *[other] steps
} { $steps }{ $has_mark ->
    [yes] , which does not change the mark
   *[no] ; keep only the file that counts
}
grade-repeated = { $repeat ->
    [included] not counted, because another file with this student's name has all of this work
    [outscored] not counted, because another file with this student's name has at least as many points
    [sameMark] not counted, because another file from this student earns the same mark
    [conflicting] not counted, because another file from this student contradicts it
   *[namesake] another file with this student's name has different work; if both are from one student, keep only the one that counts
}
grade-attempt = { $file } ({ $points ->
    [one] 1 point
   *[other] { $points } points
})
grade-flawed-lesson = { $flaw } Marks may be wrong until this flaw in the lesson is fixed.
grade-whole-course = The whole course was graded, so these marks can differ from those of an earlier download. To grade only the assignment that this download is for, add --only and its file or title.
grade-which = Which assignments is this download for?
grade-which-note = { $is_chosen ->
    [yes] Only these are graded and saved.
   *[no] None is chosen, so the whole course is graded. Its marks can differ from those of an earlier download.
}
grade-choice = { $name } (“{ $title }”)
grade-flawed-choice = { $name } (which can't be graded: { $why })
grade-bad-choice = { $is_ambiguous ->
    [yes] “{ $typed }” fits several assignments.
   *[no] “{ $typed }” is not an assignment in this course.
} Choose from { $choices }.
grade-course-column = { $column ->
    [file] Files
    [student] Name or ID
    [passed] Stages passed
    [language] Language
   *[notes] Notes
}
grade-course-points = { $title } (of { $most })
grade-course-summary = Graded: { $graded } of { $rows }. Files read: { $files }.{ $system ->
    [0] {""}
   *[other] {" "}{ grade-system-files }
}
grade-only-kit = it is Wavetank's kit, without a server
grade-no-verdict = the sandbox gave no verdict
grade-server-skipped = skipped stages earn no points: stage { $stages }
grade-server-failed = stage { $stage } fails: { $verdict }
grade-save-for = Save for { $platform }
grade-waiting = it has not been run yet
grade-uncertain = { $count ->
    [one] step { $steps } has
   *[other] steps { $steps } have
} no mark, so there is no total; the rest earns { $points }
grade-edit = { $title }, { $edit } Files: { $files }.
grade-earlier-version = did an earlier version of this lesson and earned { $points } of { $most } there; the total is scaled to this version
grade-excused = excused from the new { -edit-noun } in step { $step }, and given its { $points ->
    [one] point
   *[other] { $points } points
}
-edit-noun = { $task ->
    [yes] task
   *[no] question
}
edit-item = the { -edit-noun } in step { $step } { $change ->
    [same] has changed, but counts as the same one. Earlier work is marked with today's key.
    [replaced] is new. Students who saw this { -edit-noun } but didn't complete it get no points for it.
    [added] was added. Students who haven't seen it get no points for it.
    [excused] is new. Students who haven't seen it are excused.
    [undecided] has changed, so earlier work gets no mark until you decide whether it is still the same one.
    [secondKey] has several right choices, but only the first is accepted, so students who chose another right one get no mark. To accept them all, add “select: any”.
    [refutedKey] has a key that the simulation contradicts, so its answers get no mark until you correct the key or its condition.
   *[conflict] has two answers from different computers, so it gets no mark.
}
edit-before = Before
edit-now = Now
edit-differs = { $in_scene ->
    [yes] It was shown with another cluster or experiment.
   *[no] {""}
}{ $in_kind ->
    [yes] {" "}It took another kind of answer.
   *[no] {""}
}
edit-if-same = If it is the same { -edit-noun }, add { $count ->
    [one] this line
   *[other] the line with that { -edit-noun }'s ID
} to { $file }, and earlier work will be marked with today's key.{ $has_gaps ->
    [yes] {" "}Replace each ? with the number that the choice has now, or with “none”.
   *[no] {""}
}
edit-if-new = If it is a new { -edit-noun } and you want to give full points for it to students who haven't seen it, add this line to { $file }.
edit-bad-decision = { $file }:{ $line }: { $is_unfinished ->
    [yes] Replace each ? with the number that the choice has now, or with “none”.
   *[no] This line isn't a decision. Copy one from the output of “grade”, such as “same 1a2b3c4d 5e6f7a8b a=2 b=1” or “new 1a2b3c4d 5e6f7a8b”.
}
edit-same = Same { -edit-noun }
edit-new = New { -edit-noun }
edit-explained = { $can_be_same ->
    [yes] “Same { -edit-noun }” marks the earlier work with today's key.{" "}
   *[no] {""}
}“New { -edit-noun }” excuses the students who haven't seen the { -edit-noun } and gives them full points for it.
edit-choice-open = Choose what it is now…
edit-choice-gone = was removed
edit-choice-now = is now “{ $text }”
edit-unsaved = The marks below include { $count ->
    [one] the decision
   *[other] the { $count } decisions
} that you made here.{ $is_draft ->
    [yes] {""}
   *[no] {" "}Save { $file } beside your lessons and publish again, so that students see the same result.
}
edit-save = Save decisions
edit-undo = Undo the last decision
grade-other-text = the work was done on a differently worded lesson and was recognised by its runs
grade-edited = the file was edited after it was saved
grade-no-digest = the file's digest is missing, so it was edited
grade-outcome = step { $step }: the run { $outcome ->
    [elsewhere] begins in another state
    [rules] turns rules of Raft on or off
    [tools] uses a tool that the task does not offer
    [missed] does not reach the goal
   *[broken] can't be replayed ({ $why })
}
grade-not-graded = not graded: { $why }
grade-column = { $column ->
    [file] File
    [student] Name or ID
    [points] Points (of { $most })
    [right] Right answers (of { $most })
    [reached] Tasks solved (of { $most })
    [notes] Notes
    [question] Step { $step }: question (of { $most })
    [task] Step { $step }: task (of { $most })
   *[answer] Step { $step }: answer (key: { $most })
}
grade-summary = Graded: { $graded } of { $files }.{ $counted ->
    [0] {""}
   *[other] {" "}Mean points: { $mean }.
}{ $system ->
    [0] {""}
   *[other] {" "}{ grade-system-files }
}
grade-item = step { $step }: { $right } of { $answered } right
grade-favourite = answer { $answer } was chosen { $times ->
    [one] 1 time
   *[other] { $times } times
}
grade-correlation = correlation with the other questions { $correlation }

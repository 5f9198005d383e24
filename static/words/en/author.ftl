# Lessons of one's own: recorded by playing, opened from files, shared.

## What has come true, as goals to choose from: sentences without a full stop

author-violated = { $property } is violated
author-lost = Entry { $index } (term { $term }) is no longer in any log
author-leaders = { $count } servers are leaders at the same time
author-leader = { $server } leads
author-committed = Entry { $index } is committed
author-equal = All logs are the same
author-log = { $count ->
    [0] { $server }'s log is empty
    [one] { $server }'s log has one entry, from term { $terms }
   *[other] { $server }'s log has entries from terms { $terms }
}
author-last = { $server }'s log reaches { $count ->
    [one] entry 1
   *[other] entry { $count }
}
author-commit = { $server } knows that entry { $index } is committed
author-follows = { $server } follows { $leader }
author-voter = { $joined ->
    [yes] { $server } is a voter
   *[no] { $server } is no longer a voter
}
author-down = { $server } is down
author-candidate = { $server } is a candidate
author-vote = { $server } has voted for { $candidate }
author-snapshot = { $server } has a snapshot that covers entry { $index }
author-cannot-win = { $server } can't win an election
author-term = { $server } has reached term { $term }

## Lessons from files and links

own-title = For teachers
own-opened = Your own lessons
own-about = Open a lesson file, or record your own lesson. Lessons stay in this browser.
own-no-solutions = For students: without answers and solutions
own-open = Open a lesson file
own-record = Record a lesson
own-share = Share
own-remove = Remove
own-removed = “{ $title }” was removed.
own-undo = Undo
own-link = The shared lesson
own-no-link = The address contains no lesson. Copy the whole link again.
own-gone = This lesson is no longer kept in this browser. Open its file or its link again.
own-not-kept = This browser could not store the lesson, so it will be gone when you reload. Save it as a file. If the storage is full, remove lessons in the “Learn” tab.
own-link-too-long = This lesson is too long for a link. Save it as a file instead.
own-flaws = What is wrong with the lesson
own-flaws-title = { $opened ->
    [yes] { $file } doesn't do everything it claims to
   *[no] { $file } can't be opened
}
own-flaws-close = Close this list
own-not-checked = { $file } has not been checked. { $why }

## Recording a lesson

studio-part = { $part ->
    [turn] Where the student begins
    [solution] The solution
    [goals] The goal
    [title] Title
    [task] Task
    [hint] Hint
   *[reply] Reply to a mistake
}{ $optional ->
    [yes] {" "}(optional)
   *[no] {""}
}
studio-about = { $part ->
    [turn] { $done ->
        [yes] The student begins at this moment. You can choose another moment and then play the solution again.
       *[no] Set up the cluster as the student should find it: crash servers, stop time, hold messages.
    }
    [solution] { $done ->
        [yes] Wavetank can demonstrate this solution.
       *[no] Now play the solution yourself.
    }
    [goals] These conditions became true during your solution. Choose the ones that count and put them in your own words.
   *[reply] Starting where the students begin, act out a mistake that they will make. Wavetank will recognise the mistake and show your reply.
}
studio-turn = { $again ->
    [yes] Begin here instead
   *[no] The student begins here
}
studio-goal = { $again ->
    [yes] Use this solution instead
   *[no] Set the goal here
}
studio-back = Back to the beginning
studio-wrong = This is the mistake
studio-told-by = Recognised by
studio-words = Describe the goal { $goal } in your own words
studio-field = { $name ->
    [title] Name of the lesson
    [task] The student's task, and the reason for it
    [hint] Help for students who are stuck
    [reply] Your reply
   *[end] What the lesson has shown (optional)
}
studio-elsewhere = This run does not continue from the point where the student begins. Go back to the beginning and play from there.
studio-nothing = { $wrong ->
    [yes] Nothing distinguishes this mistake from your solution yet. Continue until something happens that the solution doesn't cause.
   *[no] Nothing that can serve as a goal has happened since the student's turn began. Play the solution first.
}
studio-file = Your lesson
studio-challenge = A challenge: { $gestures ->
    [one] it takes 1 move
   *[other] it takes { $gestures } moves
}
studio-search = Is there a shorter solution?
studio-searching = { $states } { $states ->
    [one] state
   *[other] states
} searched
studio-shorter = { $gestures ->
    [one] 1 move is enough.
   *[other] { $gestures } moves are enough.
}
studio-take = Use that solution
studio-shortest = No shorter solution was found.
studio-not-shorter = In this lesson, that solution either misses a goal or is no shorter than yours. The search assumes a cluster at rest, with time stopped and no messages in flight.
studio-discard = Start over
studio-try = Try it

## Handouts

handout-no = Picture or file
handout-yes = Handout for a class
handout-about = Students read the diagram and fill in what the logs contain at the end. The answer key is on a separate page. The handout ends at the moment currently shown.
handout-from = { $timed ->
    [yes] Begins at (ms)
   *[no] Begins after action
}
handout-title-field = Title (optional)
handout-preview = The handout, as it will be printed
handout-print = Print, or save as PDF
handout-title = What do the logs contain?
handout-name = Name: ______________________________
handout-before = The cluster { $time }
handout-happens = What happens next
handout-after = Fill in the cluster's state { $time }: each server's role, term and commitIndex, and each entry's term and command. Underline the entries that each server knows to be committed.
handout-key = Answer key: { $title }
handout-solution = The cluster { $time }
handout-committed = Underlined twice: the server knows that the entry is committed. A crashed server has forgotten its commitIndex, which is 0.
handout-column = { $column ->
    [server] Server
    [role] Role
    [term] Term
   *[commit] commitIndex
}

package sim

import (
	"fmt"
	"reflect"
	"slices"
	"time"
)

const maxSentences = 5

// Enter runs f, which calls the solution's method of this name. Only waits
// inside such calls count as deadlocks.
func Enter(method string, f func()) {
	g := current
	g.entry = method
	f()
	g.entry = ""
	g.abandonLocks()
}

// Deadlock explains the oldest wait for a lock inside Enter. It returns no sentences if there is none.
func (s *Scheduler) Deadlock() (since time.Duration, sentences []string) {
	var oldest *goroutine
	for _, g := range s.goroutines() {
		if g.entry != "" && g.wait.lock != nil && (oldest == nil || g.wait.since < oldest.wait.since) {
			oldest = g
		}
	}
	if oldest == nil {
		return 0, nil
	}
	wanted := oldest.wait.lock.lock
	sentence, next := explainLock(wanted)
	sentences = []string{sentence, oldest.wait.stack.LockLine() + " waits for that lock."}
	explained := []*lock{wanted}
	var visited []*goroutine
	for next != nil && !slices.Contains(visited, next) && len(sentences) < maxSentences {
		visited = append(visited, next)
		if claim := next.wait.lock; claim == nil {
			sentence, next = s.explainChannel(next, explained[len(explained)-1])
		} else if !slices.Contains(explained, claim.lock) {
			explained = append(explained, claim.lock)
			sentence, next = explainLock(claim.lock)
		} else {
			break
		}
		if sentence != "" {
			sentences = append(sentences, sentence)
		}
	}
	return oldest.wait.since, sentences
}

// explainLock says what the holder is doing, and returns it if it is blocked by something else.
func explainLock(l *lock) (string, *goroutine) {
	h := l.holds[0]
	g := h.owner
	start := fmt.Sprintf("The lock taken at %s is still held: its goroutine ", h.stack.LockLine())
	switch claim := g.wait.lock; {
	case h.abandoned:
		return start + "returned without unlocking it.", nil
	case claim == nil || claim.lock != l:
		return start + g.activity(l) + ".", g
	case !claim.write && !h.write && l.waitingWriter() != nil:
		return start + fmt.Sprintf("tries to take it again at %s, behind a writer that waits at %s.",
			claim.stack.LockLine(), l.waitingWriter().stack.LockLine()), nil
	default:
		return start + fmt.Sprintf("tries to take it again at %s.", claim.stack.LockLine()), nil
	}
}

// explainChannel says what the goroutine that should unblock g is doing, and returns that goroutine.
func (s *Scheduler) explainChannel(g *goroutine, subject *lock) (string, *goroutine) {
	for _, op := range g.wait.operations {
		for _, other := range s.goroutines() {
			if other == g || op.channel.IsNil() || !other.channels.has(op.end.opposite()) {
				continue
			}
			role := "sends on"
			if op.end.send {
				role = "receives from"
			}
			inside := ""
			if other.entry != "" {
				inside = "is inside " + other.entry + " and "
			}
			return fmt.Sprintf("The goroutine that %s the channel %s%s.", role, inside, other.activity(subject)), other
		}
	}
	return "", nil
}

// activity completes "the goroutine ...", in a text about the given lock.
func (g *goroutine) activity(subject *lock) string {
	switch w := g.wait; {
	case w.reason == "":
		return "is running"
	case w.lock != nil && w.lock.lock == subject:
		return "waits for the same lock at " + w.stack.LockLine()
	case w.lock != nil:
		return "waits for another lock at " + w.stack.LockLine()
	case w.stack.Line() == "":
		return w.reason
	default:
		return w.reason + " at " + w.stack.Line()
	}
}

// recentChannels holds the channels that a goroutine used last, to find who should serve one.
type recentChannels []usedChannel

type usedChannel struct {
	end     channelEnd
	channel reflect.Value // keeps the address from being reused
}

func (r *recentChannels) add(op *Operation) {
	const capacity = 16
	if !r.has(op.end) {
		*r = append((*r)[max(len(*r)+1-capacity, 0):], usedChannel{op.end, op.channel})
	}
}

func (r recentChannels) has(end channelEnd) bool {
	return slices.ContainsFunc(r, func(used usedChannel) bool { return used.end == end })
}

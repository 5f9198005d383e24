package sim

import "time"

const (
	turnsPerCheck = 8
	turnsPerYield = 16 * turnsPerCheck
	pollInterval  = 5 * time.Millisecond
)

// The loops that have been found busy in this run.
var busyLoops = map[string]bool{}

// A Loop counts the turns that one execution of a loop takes while no time passes.
type Loop struct {
	turns   int
	instant uint64
}

// Turn is called at the top of the loop's body. Beyond the limit, the loop counts as busy.
func (l *Loop) Turn(at string, limit int) {
	l.turns++
	if l.turns%turnsPerCheck == 0 {
		l.check(at, limit)
	}
}

func (l *Loop) check(at string, limit int) {
	g := current
	s := g.scheduler
	if g == outside || l.instant != s.instant {
		*l = Loop{instant: s.instant}
		return
	}
	if !busyLoops[at] {
		if l.turns < limit {
			if l.turns%turnsPerYield == 0 {
				Gosched()
			}
			return
		}
		busyLoops[at] = true
		s.notes.busy = append(s.notes.busy, at)
	}
	g.spinsAt = at
	if len(g.held) > 0 && g.pauseBelow == 0 {
		// The loop may release its lock further down. If so, pause there.
		g.pauseBelow = len(g.held)
		return
	}
	g.poll()
}

// poll pauses a busy loop until the next input or the next poll.
func (g *goroutine) poll() {
	s := g.scheduler
	g.pauseBelow = 0
	if len(s.pollers) == 0 {
		s.pollTimer.fire = s.wakePollers
		s.arm(&s.pollTimer, pollInterval)
	}
	signal := &Signal{}
	s.pollers = append(s.pollers, signal)
	signal.block(wait{reason: "spins in the loop at " + g.spinsAt})
}

func (s *Scheduler) wakePollers() {
	s.pollTimer.stop()
	s.beginInstant(s.now)
	fireAll(&s.pollers)
}

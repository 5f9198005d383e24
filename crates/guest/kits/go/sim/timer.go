package sim

import (
	"container/heap"
	"time"
)

const (
	// Real timers are about this coarse, and finer ones would make Sleep(10) very costly.
	minDelay = time.Millisecond
	// Sums of times must not overflow.
	maxDelay = 100 * 365 * 24 * time.Hour
	// Real timers are always a little late, and solutions rely on that when they compare times.
	maxLateness = 50 * time.Microsecond
)

// A timer calls a function that must not block.
type timer struct {
	fire      func()
	scheduler *Scheduler // nil unless the timer is set
	when      time.Duration
	sequence  uint64
	index     int
}

// After calls f, which must not block, after a delay.
func (s *Scheduler) After(delay time.Duration, f func()) {
	s.arm(&timer{fire: f}, delay)
}

func (s *Scheduler) arm(t *timer, delay time.Duration) {
	s.armAt(t, s.now+clamp(delay)+s.Between(time.Microsecond, maxLateness))
}

func (s *Scheduler) armAt(t *timer, when time.Duration) {
	s.armed++
	t.scheduler = s
	t.when = (when + time.Microsecond - 1).Truncate(time.Microsecond)
	t.sequence = s.armed
	heap.Push(&s.timers, t)
}

func clamp(delay time.Duration) time.Duration {
	return min(max(delay, minDelay), maxDelay)
}

// stop returns whether the timer was set.
func (t *timer) stop() bool {
	if t.scheduler == nil {
		return false
	}
	heap.Remove(&t.scheduler.timers, t.index)
	t.scheduler = nil
	return true
}

type timerHeap []*timer

func (h timerHeap) Len() int { return len(h) }

func (h timerHeap) Less(i, j int) bool {
	if h[i].when != h[j].when {
		return h[i].when < h[j].when
	}
	return h[i].sequence < h[j].sequence
}

func (h timerHeap) Swap(i, j int) {
	h[i], h[j] = h[j], h[i]
	h[i].index = i
	h[j].index = j
}

func (h *timerHeap) Push(item any) {
	t := item.(*timer)
	t.index = len(*h)
	*h = append(*h, t)
}

func (h *timerHeap) Pop() any {
	last := (*h)[len(*h)-1]
	*h = (*h)[:len(*h)-1]
	return last
}

package sim

import "wavetank/lab/trace"

// notes holds what a server did that has not been reported yet.
type notes struct {
	saved trace.Stack
	busy  []string
}

// Saving is called by the Persister's methods that write.
func Saving() {
	current.scheduler.notes.saved = trace.Capture()
}

// TakeSave returns the line of the last save since the previous call, or "".
func (s *Scheduler) TakeSave() string {
	saved := s.notes.saved
	s.notes.saved = trace.Stack{}
	return saved.SaveLine()
}

// TakeBusyLoop returns the line of a busy loop that has not been reported, or "".
func (s *Scheduler) TakeBusyLoop() (at string) {
	if len(s.notes.busy) > 0 {
		at = s.notes.busy[0]
		s.notes.busy = s.notes.busy[1:]
	}
	return at
}

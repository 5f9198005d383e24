package protocol

import (
	"bytes"
	"io"
	"slices"
)

// The server and its worker take turns reading the same standard input. Each
// passes on what it has read but not answered.
const (
	// RunVariable is the environment variable with the worker's "run" line.
	RunVariable = "WAVETANK_RUN"
	// PendingVariable is the environment variable with the input after that line.
	PendingVariable = "WAVETANK_PENDING"
	// RunOverStatus is the exit status of a worker whose standard error holds pending input.
	RunOverStatus = 3
)

// A Reader reads lines, and exposes what it has read ahead.
type Reader struct {
	Source  io.Reader
	Pending []byte
}

// ReadLine returns the next line with its line end, or false at the end of the input.
func (r *Reader) ReadLine() ([]byte, bool) {
	for {
		if end := bytes.IndexByte(r.Pending, '\n') + 1; end > 0 {
			line := r.Pending[:end:end]
			r.Pending = r.Pending[end:]
			return line, true
		}
		if len(r.Pending) == cap(r.Pending) {
			r.Pending = slices.Grow(r.Pending, 4096)
		}
		count, err := r.Source.Read(r.Pending[len(r.Pending):cap(r.Pending)])
		r.Pending = r.Pending[:len(r.Pending)+count]
		if count == 0 && err != nil {
			if len(r.Pending) == 0 {
				return nil, false
			}
			r.Pending = append(r.Pending, '\n')
		}
	}
}

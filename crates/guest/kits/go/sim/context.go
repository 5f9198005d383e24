package sim

import (
	"context"
	"time"
)

// A cancelContext wraps a real context that only the scheduler cancels.
type cancelContext struct {
	context.Context
	cancelReal context.CancelCauseFunc
	parent     context.Context
	children   []*cancelContext
	deadline   time.Time
	timer      timer
	err        error
}

type cancelContextKey struct{}

func newContext(parent context.Context) *cancelContext {
	c := &cancelContext{parent: parent}
	c.Context, c.cancelReal = context.WithCancelCause(context.WithoutCancel(parent))
	inherit := func() { c.cancel(parent.Err(), context.Cause(parent)) }
	ancestor, _ := parent.Value(cancelContextKey{}).(*cancelContext)
	switch {
	case parent.Done() == nil:
	case parent.Err() != nil:
		inherit()
	case ancestor != nil && ancestor.Done() == parent.Done():
		ancestor.children = append(ancestor.children, c)
	default:
		Go(func() {
			if Select(false, &From(parent.Done()).Operation, &From(c.Done()).Operation) == 0 {
				inherit()
			}
		})
	}
	return c
}

func (c *cancelContext) cancel(err, cause error) {
	if c.err != nil {
		return
	}
	if cause == nil {
		cause = err
	}
	c.err = err
	c.timer.stop()
	c.cancelReal(cause)
	wakeAll(c.Done())
	for _, child := range c.children {
		child.cancel(err, cause)
	}
	c.children = nil
}

func (c *cancelContext) Err() error { return c.err }

func (c *cancelContext) Deadline() (time.Time, bool) {
	if c.deadline.IsZero() {
		return c.parent.Deadline()
	}
	return c.deadline, true
}

func (c *cancelContext) Value(key any) any {
	if key == (cancelContextKey{}) {
		return c
	}
	return c.Context.Value(key)
}

// WithCancel replaces context.WithCancel.
func WithCancel(parent context.Context) (context.Context, context.CancelFunc) {
	c, cancel := WithCancelCause(parent)
	return c, func() { cancel(nil) }
}

// WithCancelCause replaces context.WithCancelCause.
func WithCancelCause(parent context.Context) (context.Context, context.CancelCauseFunc) {
	c := newContext(parent)
	return c, func(cause error) { c.cancel(context.Canceled, cause) }
}

// WithDeadline replaces context.WithDeadline.
func WithDeadline(parent context.Context, deadline time.Time) (context.Context, context.CancelFunc) {
	return WithDeadlineCause(parent, deadline, nil)
}

// WithDeadlineCause replaces context.WithDeadlineCause.
func WithDeadlineCause(parent context.Context, deadline time.Time, cause error) (context.Context, context.CancelFunc) {
	if earlier, ok := parent.Deadline(); ok && earlier.Before(deadline) {
		return WithCancel(parent)
	}
	c := newContext(parent)
	c.deadline = deadline
	c.timer.fire = func() { c.cancel(context.DeadlineExceeded, cause) }
	if delay := Until(deadline); delay <= 0 {
		c.timer.fire()
	} else if c.err == nil {
		current.scheduler.arm(&c.timer, delay)
	}
	return c, func() { c.cancel(context.Canceled, nil) }
}

// WithTimeout replaces context.WithTimeout.
func WithTimeout(parent context.Context, timeout time.Duration) (context.Context, context.CancelFunc) {
	return WithDeadline(parent, Now().Add(timeout))
}

// WithTimeoutCause replaces context.WithTimeoutCause.
func WithTimeoutCause(parent context.Context, timeout time.Duration, cause error) (context.Context, context.CancelFunc) {
	return WithDeadlineCause(parent, Now().Add(timeout), cause)
}

// ContextAfterFunc replaces context.AfterFunc.
func ContextAfterFunc(parent context.Context, f func()) (stop func() bool) {
	c := newContext(parent)
	stopped := false
	Go(func() {
		Receive(c.Done())
		if !stopped {
			f()
		}
	})
	return func() bool {
		if c.err != nil {
			return false
		}
		stopped = true
		c.cancel(context.Canceled, nil)
		return true
	}
}

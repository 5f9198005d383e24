package sim

import "sync"

// Cond replaces sync.Cond.
type Cond struct {
	L       sync.Locker
	waiters []condWaiter
}

type condWaiter struct {
	signal    *Signal
	scheduler *Scheduler
}

// NewCond replaces sync.NewCond.
func NewCond(l sync.Locker) *Cond { return &Cond{L: l} }

func (c *Cond) Wait() {
	signal := &Signal{}
	c.waiters = append(c.waiters, condWaiter{signal, current.scheduler})
	c.L.Unlock()
	signal.Wait("waits on a condition variable")
	c.L.Lock()
}

func (c *Cond) Signal() {
	for len(c.waiters) > 0 {
		first := c.waiters[0]
		c.waiters = c.waiters[1:]
		if !first.scheduler.crashed {
			first.signal.Fire()
			return
		}
	}
}

func (c *Cond) Broadcast() {
	for len(c.waiters) > 0 {
		c.Signal()
	}
}

// WaitGroup replaces sync.WaitGroup.
type WaitGroup struct {
	count   int
	waiters []*Signal
}

func (w *WaitGroup) Add(delta int) {
	w.count += delta
	if w.count < 0 {
		panic("sync: negative WaitGroup counter")
	}
	if w.count == 0 {
		fireAll(&w.waiters)
	}
}

func (w *WaitGroup) Done() { w.Add(-1) }

func (w *WaitGroup) Go(f func()) {
	w.Add(1)
	Go(func() {
		defer w.Done()
		f()
	})
}

func (w *WaitGroup) Wait() {
	if w.count > 0 {
		signal := &Signal{}
		w.waiters = append(w.waiters, signal)
		signal.Wait("waits for a WaitGroup")
	}
}

// Once replaces sync.Once.
type Once struct {
	mutex Mutex
	done  bool
}

func (o *Once) Do(f func()) {
	if o.done {
		return
	}
	o.mutex.Lock()
	defer o.mutex.Unlock()
	if !o.done {
		defer func() { o.done = true }()
		f()
	}
}

// OnceFunc replaces sync.OnceFunc.
func OnceFunc(f func()) func() {
	var once Once
	return func() { once.Do(f) }
}

// OnceValue replaces sync.OnceValue.
func OnceValue[T any](f func() T) func() T {
	var value T
	do := OnceFunc(func() { value = f() })
	return func() T {
		do()
		return value
	}
}

// OnceValues replaces sync.OnceValues.
func OnceValues[A, B any](f func() (A, B)) func() (A, B) {
	var first A
	var second B
	do := OnceFunc(func() { first, second = f() })
	return func() (A, B) {
		do()
		return first, second
	}
}

// Pool replaces sync.Pool, whose contents depend on the garbage collector.
type Pool struct {
	New   func() any
	items []any
}

func (p *Pool) Put(item any) { p.items = append(p.items, item) }

func (p *Pool) Get() (item any) {
	if last := len(p.items) - 1; last >= 0 {
		item = p.items[last]
		p.items = p.items[:last]
	} else if p.New != nil {
		item = p.New()
	}
	return item
}

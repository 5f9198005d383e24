// Package programs holds concurrent programs whose result does not depend on the schedule.
package programs

import (
	"context"
	"errors"
	"fmt"
	"math/rand"
	"runtime"
	"sort"
	"sync"
	"sync/atomic"
	. "time"
)

// Run returns one line for each program.
func Run() (output string) {
	for _, program := range table {
		output += fmt.Sprintln(program.name+":", program.run())
	}
	return output
}

type numbers chan int

type counter struct {
	sync.Mutex
	value int
}

func (c *counter) add(done *sync.WaitGroup, amounts ...int64) {
	defer done.Done()
	for _, amount := range amounts {
		c.Lock()
		value := c.value
		runtime.Gosched()
		c.value = value + int(amount)
		c.Unlock()
	}
}

func list(values ...any) []any { return values }

func recovered(f func()) (value any) {
	defer func() { value = recover() }()
	f()
	return nil
}

func send[T any](channel chan<- T, value T) { channel <- value }

func either(a, b <-chan int) int {
	select {
	case value := <-a:
		return value
	case value := (<-b):
		return -value
	}
}

var table = []struct {
	name string
	run  func() []any
}{
	{"closed channel", func() []any {
		c := make(numbers, 2)
		c <- 1
		length := len(c)
		close(c)
		first, firstOK := <-c
		var second, secondOK = (<-c)
		return list(length, cap(c), first, firstOK, second, secondOK,
			recovered(func() { c <- 2 }), recovered(func() { close(c) }))
	}},
	{"close wakes waiters", func() []any {
		in, out := make(chan int), make(chan int)
		results := make(chan any)
		go func() { results <- recovered(func() { in <- 1 }) }()
		go func() { results <- <-out }()
		Sleep(Millisecond)
		go close(in)
		first := <-results
		close(out)
		return list(first, <-results)
	}},
	{"nil channel", func() []any {
		var c chan int
		select {
		case c <- 1:
		case <-c:
		case <-After(Millisecond):
			return list(recovered(func() { close(c) }))
		}
		return nil
	}},
	{"full buffer keeps order", func() (got []any) {
		c := make(chan any, 2)
		go func() {
			defer close(c)
			for i := 0; i < 6; i++ {
				c <- i
			}
			c <- nil
		}()
		for value := range c {
			got = append(got, value)
		}
		return got
	}},
	{"select", func() (got []any) {
		a, b := make(chan int), make(chan int, 1)
		go send(a, 4)
		got = append(got, either(a, b))
		slots := map[string]int{}
		var ok bool
		for i := 0; i < 2; i++ {
			select {
			case b <- 7:
			case slots["b"], ok = <-b:
			}
		}
		select {
		case <-b:
		default:
			b <- 2
		}
		return append(got, slots, ok, 8/<-b)
	}},
	{"labels", func() (got []any) {
		c := make(chan int, 9)
		for i := 0; i < 9; i++ {
			c <- i
		}
	first:
		for {
			select {
			case value := <-c:
				if value == 0 {
					continue first
				} else if value == 1 {
					break
				} else if value == 3 {
					break first
				}
				got = append(got, value)
			}
		}
	second:
		for value := range c {
			for range map[int]int{1: 1} {
				if value == 4 {
					continue second
				} else if value == 6 {
					break second
				}
			}
			value := value * 10
			got = append(got, value)
		}
	again:
		if <-c < 8 {
			goto again
		}
		return append(got, len(c))
	}},
	{"go evaluates arguments first", func() []any {
		var c counter
		var done sync.WaitGroup
		for i := int64(0); i < 5; i++ {
			done.Add(2)
			go c.add(&done, i, 100, 1<<i)
			go c.add(&done, []int64{i, i}...)
		}
		done.Wait()
		return list(c.value)
	}},
	{"cond", func() (got []any) {
		cond := sync.NewCond(&sync.Mutex{})
		var done sync.WaitGroup
		for i := 3; i >= 0; i-- {
			done.Add(1)
			go func(turn int) {
				defer done.Done()
				cond.L.Lock()
				defer cond.L.Unlock()
				for len(got) != turn {
					cond.Wait()
				}
				got = append(got, turn)
				cond.Broadcast()
			}(i)
		}
		done.Wait()
		return got
	}},
	{"waiting writer blocks readers", func() []any {
		var m sync.RWMutex
		m.RLock()
		shared, exclusive := m.TryRLock(), m.TryLock()
		m.RUnlock()
		locked := make(chan bool)
		go func() {
			m.Lock()
			locked <- true
		}()
		for m.TryRLock() {
			m.RLocker().Unlock()
		}
		m.RUnlock()
		return list(shared, exclusive, <-locked, m.TryRLock())
	}},
	{"once and spinning", func() []any {
		var once sync.Once
		var calls, finished int32
		for i := 0; i < 3; i++ {
			go func() {
				defer atomic.AddInt32(&finished, 1)
				once.Do(func() { Sleep(Millisecond); calls++ })
				runtime.Goexit()
			}()
		}
		for atomic.LoadInt32(&finished) < 3 {
		}
		return list(calls)
	}},
	{"reset of a fired timer", func() []any {
		timer := NewTimer(Millisecond)
		Sleep(50 * Millisecond)
		wasActive := timer.Reset(Hour)
		select {
		case <-timer.C:
			return list(wasActive, "stale", timer.Stop(), timer.Stop())
		default:
			return list(wasActive, "empty", timer.Stop(), timer.Stop())
		}
	}},
	{"ticker and AfterFunc", func() []any {
		start := Now()
		ticker := NewTicker(2 * Millisecond)
		defer ticker.Stop()
		<-ticker.C
		<-ticker.C
		fired := make(chan bool)
		AfterFunc(Hour, func() { fired <- true }).Reset(Millisecond)
		return list(<-fired, Since(start) > 5*Millisecond)
	}},
	{"contexts", func() []any {
		parent, cancel := context.WithCancelCause(context.Background())
		child, stop := context.WithTimeout(context.WithValue(parent, "key", 1), Hour)
		defer stop()
		short, stopShort := context.WithTimeout(child, Millisecond)
		defer stopShort()
		<-short.Done()
		before := child.Err()
		go cancel(errors.New("cause"))
		<-child.Done()
		return list(short.Err(), before, child.Err(), context.Cause(child), short.Value("key"))
	}},
	{"loop variables", func() []any {
		c := make(chan int, 2)
		c <- 1
		c <- 2
		close(c)
		var pointers []*int
		for i := 0; i < 2; i++ {
			pointers = append(pointers, &i)
		}
		for value := range c {
			pointers = append(pointers, &value)
		}
		for key := range map[int]bool{1: true, 2: true} {
			pointers = append(pointers, &key)
		}
		return list(*pointers[0], *pointers[2], pointers[4] == pointers[5])
	}},
	{"map ranges", func() []any {
		entries := map[*counter]int{{}: 1, new(counter): 2}
		entries[&counter{}] = 3
		var values []int
		var value int
		for _, value = range entries {
			values = append(values, value)
		}
		sort.Ints(values)
		turns := 0
		for range entries {
			turns++
			clear(entries)
		}
		var shared sync.Map
		shared.Store("a", rand.Intn(1))
		shared.Range(func(_, value any) bool {
			values = append(values, value.(int))
			return true
		})
		return list(values, turns)
	}},
}

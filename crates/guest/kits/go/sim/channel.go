package sim

import (
	"reflect"

	"wavetank/lab/trace"
)

// A Sender fixes the element type first, so that a value converts to it as in a send statement.
type Sender[T any] struct{ channel chan<- T }

// To returns the Sender of a channel.
func To[T any](channel chan<- T) Sender[T] { return Sender[T]{channel} }

// Send replaces the send statement.
func (s Sender[T]) Send(value T) { Select(false, s.Case(value)) }

// Case returns a send for Select.
func (s Sender[T]) Case(value T) *Operation {
	op := newOperation(reflect.ValueOf(s.channel), reflect.ValueOf(&value).Elem(), true)
	op.sender = trace.Capture()
	return &op
}

// A Receiver is a receive for Select, with its result.
type Receiver[T any] struct {
	Operation
	Value T
}

// From returns a Receiver for a channel.
func From[T any](channel <-chan T) *Receiver[T] {
	r := &Receiver[T]{}
	r.Operation = newOperation(reflect.ValueOf(channel), reflect.ValueOf(&r.Value).Elem(), false)
	return r
}

// Next receives a value, and returns false if the channel is closed and empty.
func (r *Receiver[T]) Next() bool {
	r.OK = false
	Select(false, &r.Operation)
	return r.OK
}

// Receive replaces the receive operator.
func Receive[T any](channel <-chan T) T {
	value, _ := ReceiveOK(channel)
	return value
}

// ReceiveOK replaces the receive operator with two results.
func ReceiveOK[T any](channel <-chan T) (T, bool) {
	r := From(channel)
	r.Next()
	return r.Value, r.OK
}

// RangeChannel starts a range loop. The zero value declares the loop's variable.
func RangeChannel[T any](channel <-chan T) (r *Receiver[T], zero T) {
	return From(channel), zero
}

// ReceiveValue receives from an unbuffered channel of any type, and names the line that sent.
func ReceiveValue(channel reflect.Value) (value reflect.Value, sentAt string, ok bool) {
	op := newOperation(channel, reflect.New(channel.Type().Elem()).Elem(), false)
	Select(false, &op)
	return op.value, op.sender.Line(), op.OK
}

// Close replaces close.
func Close[T any](channel chan<- T) {
	MaybeSwitch()
	close(channel)
	wakeAll(channel)
}

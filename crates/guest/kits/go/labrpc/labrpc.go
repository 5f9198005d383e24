// Package labrpc stands in for the course's package of that name.
package labrpc

// A ClientEnd is one server's connection to another.
type ClientEnd struct {
	call func(method string, args, reply any) bool
}

// NewClientEnd returns an end whose calls go to the given function.
func NewClientEnd(call func(method string, args, reply any) bool) *ClientEnd {
	return &ClientEnd{call}
}

// Call sends a request and waits. It returns false if the request or the reply was lost.
func (e *ClientEnd) Call(method string, args, reply any) bool {
	return e.call(method, args, reply)
}

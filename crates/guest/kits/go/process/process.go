// Package process prepares the worker process. Every file of the solution
// depends on it, so it does that before any of the student's code runs.
package process

import (
	"encoding/json"
	"fmt"
	"io"
	"log"
	"os"
	"runtime/debug"

	"wavetank/lab/protocol"
)

// The real streams. Those in package os lead nowhere.
var (
	Stdin  = os.Stdin
	Stdout = os.Stdout
	Stderr = os.Stderr
)

// Run is the line that started this worker.
var Run protocol.Input

func init() {
	if err := json.Unmarshal([]byte(os.Getenv(protocol.RunVariable)), &Run); err != nil {
		log.Fatal("the worker must be started by the server")
	}
	null, err := os.OpenFile(os.DevNull, os.O_RDWR, 0)
	if err != nil {
		panic(err)
	}
	os.Stdin = null
	os.Stdout = null
	os.Stderr = null
	log.SetOutput(io.Discard)
	enforceLimits()
}

// Fail ends the run as an uncaught panic would. The solution cannot recover from it.
func Fail(text string) {
	fmt.Fprintf(Stderr, "panic: %s\n\n%s", text, debug.Stack())
	os.Exit(2)
}

//go:build !go1.23
// +build !go1.23

package main

import (
	"log"
	"runtime"
)

func main() {
	log.SetFlags(0)
	log.Fatalf("Testing a lab needs Go 1.23 or later, but this is %s.", runtime.Version())
}

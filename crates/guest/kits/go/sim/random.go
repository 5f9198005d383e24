package sim

import (
	"io"
	"math/rand"
	randv2 "math/rand/v2"
)

// These replace the shared generators of math/rand, math/rand/v2 and
// crypto/rand. Generators that a solution seeds itself stay real.
var (
	Rand                   = rand.New(source{})
	RandV2                 = randv2.New(source{})
	CryptoReader io.Reader = source{}
)

// A source draws from the scheduler of the running goroutine.
type source struct{}

func (source) Uint64() uint64 { return current.scheduler.random.Uint64() }
func (source) Int63() int64   { return current.scheduler.random.Int64() }

// Seed does nothing: in the course's tester, servers take turns on the shared
// generator, so one seed does not give them the same numbers.
func (source) Seed(int64) {}

func (source) Read(bytes []byte) (int, error) { return Rand.Read(bytes) }

type integer interface {
	~int | ~int8 | ~int16 | ~int32 | ~int64 | ~uint | ~uint8 | ~uint16 | ~uint32 | ~uint64 | ~uintptr
}

// RandN replaces N of math/rand/v2.
func RandN[T integer](n T) T {
	if n <= 0 {
		panic("invalid argument to N")
	}
	return T(RandV2.Uint64N(uint64(n)))
}

// CryptoText replaces Text of crypto/rand.
func CryptoText() string {
	const alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567"
	text := make([]byte, 26)
	for i := range text {
		text[i] = alphabet[RandN(len(alphabet))]
	}
	return string(text)
}

// Package labgob stands in for the course's package of that name. It is gob,
// without the course's printed warnings.
package labgob

import (
	"encoding/gob"
	"io"
)

type (
	LabEncoder = gob.Encoder
	LabDecoder = gob.Decoder
)

func NewEncoder(w io.Writer) *LabEncoder  { return gob.NewEncoder(w) }
func NewDecoder(r io.Reader) *LabDecoder  { return gob.NewDecoder(r) }
func Register(value any)                  { gob.Register(value) }
func RegisterName(name string, value any) { gob.RegisterName(name, value) }

// Package labgob stands in for the lab's package of that name. It is encoding/gob under other names.
package labgob

import (
	"encoding/gob"
	"io"
)

type (
	LabEncoder = gob.Encoder
	LabDecoder = gob.Decoder
)

func NewEncoder(w io.Writer) *LabEncoder { return gob.NewEncoder(w) }
func NewDecoder(r io.Reader) *LabDecoder { return gob.NewDecoder(r) }

func Register(value interface{})                  { gob.Register(value) }
func RegisterName(name string, value interface{}) { gob.RegisterName(name, value) }

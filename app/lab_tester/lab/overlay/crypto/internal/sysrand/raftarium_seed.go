// Gives crypto/rand the seeded generator, because some solutions draw their timeouts from it.

package sysrand

import "runtime"

func raftariumRand() uint64 { return runtime.RaftariumRand() }

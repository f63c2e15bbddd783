// The Lock methods, which tell the harness who calls them. edits.txt renames the original ones.

package sync

import (
	"internal/runtime/sys"
	"runtime"
	"unsafe"
)

//go:noinline
func (m *Mutex) Lock() {
	runtime.RaftariumReach(unsafe.Pointer(m), sys.GetCallerPC(), false)
	m.raftariumLock()
	runtime.RaftariumReach(unsafe.Pointer(m), sys.GetCallerPC(), true)
}

//go:noinline
func (rw *RWMutex) Lock() {
	runtime.RaftariumReach(unsafe.Pointer(rw), sys.GetCallerPC(), false)
	rw.raftariumLock()
	runtime.RaftariumReach(unsafe.Pointer(rw), sys.GetCallerPC(), true)
}

//go:noinline
func (rw *RWMutex) RLock() {
	runtime.RaftariumReach(unsafe.Pointer(rw), sys.GetCallerPC(), false)
	rw.raftariumRLock()
	runtime.RaftariumReach(unsafe.Pointer(rw), sys.GetCallerPC(), true)
}

//go:build go1.25

// The CPU time of this process on Windows.

package harness

import (
	"syscall"
	"time"
)

func cpuTime() time.Duration {
	var created, exited, kernel, user syscall.Filetime
	self, _ := syscall.GetCurrentProcess() // Neither call can fail for the process itself.
	_ = syscall.GetProcessTimes(self, &created, &exited, &kernel, &user)
	units := func(t syscall.Filetime) int64 { return int64(t.HighDateTime)<<32 | int64(t.LowDateTime) }
	return time.Duration(units(kernel)+units(user)) * 100 * time.Nanosecond
}

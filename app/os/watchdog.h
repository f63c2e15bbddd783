// Kills child process groups when this process ends without doing so itself, as after SIGKILL or a
// crash. Private to app/os. Not on Windows, where job objects have that effect.
//
// All functions are thread-safe. The first call starts the watchdog process; if that fails, they
// have no effect.
#pragma once

namespace app::watchdog {

// Returns an environment entry, "NAME=1", with a name unique to this process. On Linux, the
// watchdog also kills every process that has inherited it, even if that has left its group.
[[nodiscard]] const char* Marker();

// Adds a process group to those that are killed.
void Watch(int group);
// Removes a process group. Call it after killing the group, since the id may be reused.
// REQUIRES: the group is being watched.
void Forget(int group);

}  // namespace app::watchdog

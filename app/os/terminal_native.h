// The parts of app/os/terminal.h that each system implements differently. Internal to app/os.
#pragma once

#include <cstdio>
#include <vector>

#include "app/os/terminal.h"

namespace app::native {

// Returns the numbers of the signals in `set` that this system has.
[[nodiscard]] std::vector<int> SignalsIn(TerminationSignals::Set set);
// Called after a write to `file` has failed. On a system without SIGPIPE, exits if that is because
// the reader of a pipe has gone.
void OnWriteError(std::FILE* file);

}  // namespace app::native

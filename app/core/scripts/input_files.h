// Reads the files that a user opens: one script, or the files of a JSON trace.
#pragma once

#include <string>
#include <variant>
#include <vector>

#include "app/os/result.h"
#include "raft/json_trace/trace_run.h"

namespace app::core {

// The text of a script, in UTF-8, or a trace with at least one run.
using Input = std::variant<std::string, raft::json_trace::Trace>;

// Strips a byte order mark and converts UTF-16 to UTF-8. Windows editors write both.
[[nodiscard]] std::string DecodeByBom(std::string bytes);

// Tells a script from a trace by its contents; several files can only be a trace. Each file is read
// once, so it may be a pipe. A trace may have any size. REQUIRES: `paths` is not empty.
[[nodiscard]] Result<Input> ReadInput(const std::vector<std::string>& paths);

// Like `ReadInput`, but converts a trace to the script that replays its first run.
[[nodiscard]] Result<std::string> ReadAsScript(const std::vector<std::string>& paths);

}  // namespace app::core

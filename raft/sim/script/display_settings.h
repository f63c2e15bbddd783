// The scope of the display settings: `show`, `hide`, `fields`, `name` and `footnote`. A `cluster`
// line resets them, so that no example of a script depends on the one before it.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "raft/sim/script/script.h"

namespace raft::sim {

// Returns the settings that apply to all clusters: the first of `lines`, if nothing but settings
// and `seed` precede the first `cluster` line. Otherwise the result is empty.
[[nodiscard]] std::span<const Script::Line> SharedSettings(std::span<const Script::Line> lines);

// Returns those of the first `line_count` lines of `script` whose settings apply after them, in
// order: the `SharedSettings`, and all lines from the last `cluster` on.
[[nodiscard]] std::vector<const Script::Line*> LinesInForce(const Script& script,
                                                            std::size_t line_count);

}  // namespace raft::sim

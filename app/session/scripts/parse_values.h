// Parsers for the durations and number ranges used in flags, links and commands.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "raft/sim/script/script.h"
#include "raft/sim/types/time.h"
#include "render/state/export_options.h"

namespace app::session {

using raft::sim::ParseExactNumber;

// Parses a duration in script syntax, such as "300ms". Returns nullopt if it is invalid.
[[nodiscard]] std::optional<raft::sim::Micros> ParseDuration(const std::string& text);

using render::views::NumberRange;
// Parses "1..10000" or a single number. Returns nullopt if it is invalid or descending.
[[nodiscard]] std::optional<NumberRange> ParseNumberRange(std::string_view text);

}  // namespace app::session

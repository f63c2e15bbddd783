// Parsers for the durations and number ranges used in flags, links and commands.
#pragma once

#include <optional>
#include <string_view>

#include "raft/sim/script/token_reader.h"
#include "render/state/export_options.h"

namespace app::core {

using raft::sim::ParseDuration;
using raft::sim::ParseExactNumber;

using render::views::NumberRange;
// Parses "1..10000" or a single number. Returns nullopt if it is invalid or descending.
[[nodiscard]] std::optional<NumberRange> ParseNumberRange(std::string_view text);

}  // namespace app::core

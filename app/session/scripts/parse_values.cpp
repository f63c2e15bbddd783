// Parses durations, using the script parser, and number ranges.

#include "app/session/scripts/parse_values.h"

#include <cstddef>
#include <variant>

#include "raft/sim/commands/time_commands.h"

namespace app::session {

std::optional<raft::sim::Micros> ParseDuration(const std::string& text) {
    const auto parsed = raft::sim::ParseLine("run " + text);
    const auto* command = parsed ? std::get_if<raft::sim::Command>(&*parsed) : nullptr;
    const auto* run = command != nullptr ? command->As<raft::sim::RunFor>() : nullptr;
    return run != nullptr ? std::optional(run->duration) : std::nullopt;
}

std::optional<NumberRange> ParseNumberRange(std::string_view text) {
    const std::size_t dots = text.find("..");
    const auto first = ParseExactNumber<std::uint64_t>(text.substr(0, dots));
    const auto last = dots == std::string_view::npos
                          ? first
                          : ParseExactNumber<std::uint64_t>(text.substr(dots + 2));
    if (!first.has_value() || !last.has_value() || *last < *first) return std::nullopt;
    return NumberRange{*first, *last};
}

}  // namespace app::session

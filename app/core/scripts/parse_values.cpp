// Parses number ranges.

#include "app/core/scripts/parse_values.h"

#include <cstddef>

namespace app::core {

std::optional<NumberRange> ParseNumberRange(std::string_view text) {
    const std::size_t dots = text.find("..");
    const auto first = ParseExactNumber<std::uint64_t>(text.substr(0, dots));
    const auto last = dots == std::string_view::npos
                          ? first
                          : ParseExactNumber<std::uint64_t>(text.substr(dots + 2));
    if (!first.has_value() || !last.has_value() || *last < *first) return std::nullopt;
    return NumberRange{*first, *last};
}

}  // namespace app::core

// Compresses a script into URL-safe characters, for the story= parameter of a link.
//
//     1.LENGTH.DATA.SUM      format version, text length in bytes, compressed text, checksum
//
// Published links must keep working for years, so format 1 must never change.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace app {

inline constexpr std::size_t kPackedTextMax = 20'000;

// Compresses `text`. REQUIRES: text.size() <= kPackedTextMax.
[[nodiscard]] std::string PackText(std::string_view text);
// Decompresses `packed`, which is untrusted. Returns nullopt if it is truncated or corrupt.
[[nodiscard]] std::optional<std::string> UnpackText(std::string_view packed);

}  // namespace app

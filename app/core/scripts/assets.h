// Access to the files embedded in the executable: scenarios, lessons, translations and fonts.
//
// The build embeds every file under assets/ by its relative path ("scenarios/figure-8.raft"). Under
// "fonts/" it embeds fonts subset to the characters that the program's texts use. A font that is
// not installed at build time is left out.
#pragma once

#include <optional>
#include <span>
#include <string_view>

namespace app::core {

struct Asset {
    std::string_view path{};   // "scenarios/first-election.raft"
    std::string_view bytes{};  // Followed by a zero byte that is not counted.
};

// Returns all embedded files, sorted by path. They have static lifetime.
[[nodiscard]] std::span<const Asset> Assets();

// Returns the contents of the embedded file at `path`, or nullopt if there is none.
[[nodiscard]] std::optional<std::string_view> FindAsset(std::string_view path);

}  // namespace app::core

// Fuzzy text matching for the command palette and for search fields.
#pragma once

#include <string>
#include <string_view>

namespace render {

// Scores how well an item matches `query`; higher is better and 0 is no match. Every word of the
// query must match, in any order, ignoring ASCII case. From best to worst, a word matches at the
// start of a word of `title`, inside one, anywhere in `about`, or as a subsequence of a word of
// `title`. REQUIRES: `query` is not blank.
[[nodiscard]] int MatchScore(std::string_view query, std::string_view title,
                             std::string_view about);

// Returns whether `text` contains only whitespace.
[[nodiscard]] bool IsBlank(std::string_view text);

}  // namespace render

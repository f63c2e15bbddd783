// Splits a pasted table into lines and cells, and removes the markup of the program that it is
// from: a spreadsheet, Markdown, LaTeX, a wiki, an email or a terminal.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace raft::verify {

struct PastedLine {
    std::size_t number = 0;  // From 1.
    std::string_view text{};
    // Trimmed. A line whose words are separated only by spaces has one cell. Blank cells at the end
    // are left out, and so are the columns that are blank in all lines at the start.
    std::vector<std::string> cells{};
    bool has_columns = false;  // Its separators are tabs, bars or ampersands.
    bool follows_blank_line = false;
};

// Returns the lines that have more than blanks, rules and markup. `text` must outlive them.
[[nodiscard]] std::vector<PastedLine> PastedLinesOf(std::string_view text);

}  // namespace raft::verify

// Splits text from a spreadsheet, a slide, CSV, Markdown or LaTeX into lines and cells.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace raft::sim {

struct PastedLine {
    std::string text{};                // Without markup, for messages.
    std::vector<std::string> cells{};  // Trimmed. The last one is not blank.
    std::string comment{};             // What has been taken out of the cells.
    // The column of a comment that fills its cell and begins with "#". In a heading, that is a
    // title such as "# of entries".
    std::optional<std::size_t> number_sign_column{};

    // Appends to `comment`.
    void AddComment(std::string_view more);
};

struct PastedGrid {
    std::vector<PastedLine> lines{};  // Without blank lines, rules and leading blank columns.
    // Whether the text has a delimiter other than spaces. If not, each line has one cell.
    bool is_delimited = false;
    std::vector<std::string> comment_lines{};  // Those that have nothing but a comment.
};

// Accepts any text, and takes out the comments that begin with a sign. Markup that is not known
// stays in its cell.
[[nodiscard]] PastedGrid SplitPastedText(std::string_view text);

}  // namespace raft::sim

// Finds the comments that begin with a sign, such as "// slow", in the text of a pasted table.
#pragma once

#include <cstddef>
#include <string_view>

namespace raft::sim {

// Returns the offset of the first comment in `text`, which is a line or a cell, or else the size of
// `text`. For a cell, `earlier_cells` is the text of the line before it. A sign is no comment in
// quotes, in a heading such as "#1", or in a command such as "x←3".
[[nodiscard]] std::size_t FindComment(std::string_view text, std::string_view earlier_cells = {});

// Returns whether a word of `text` begins with a digit, as an entry does and "S1" does not.
[[nodiscard]] bool HasNumberWord(std::string_view text);

}  // namespace raft::sim

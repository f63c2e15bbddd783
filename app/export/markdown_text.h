// Escapes text for Markdown.
#pragma once

#include <string>
#include <string_view>

namespace app::exports {

// U+2060, which is invisible and keeps a parser from recognizing a sequence that it interrupts.
inline constexpr const char* kWordJoiner = "\xE2\x81\xA0";

// Returns `text` on one line, with a backslash before each character in `special`.
[[nodiscard]] std::string WithBackslashes(std::string_view text, std::string_view special);

// Returns `text` with word joiners where Quarto would otherwise find a shortcode.
[[nodiscard]] std::string WithoutShortcodes(std::string_view text);

// Returns `text` on one line, escaped so that CommonMark, Pandoc, Marp, reveal.js and Quarto show
// it literally.
[[nodiscard]] std::string MarkdownText(std::string_view text);

}  // namespace app::exports

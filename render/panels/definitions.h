// Glossary terms in running text, and the card that defines one.
//
// Pointing at a term, or reaching it with Tab, shows the card. A click, a tap or Enter keeps it
// open (`Dialog::kDefinition`), with a button that opens the term's lesson.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "render/state/html_writer.h"
#include "render/state/view.h"

namespace render::views {

// Draws the lines of one wrapped paragraph into the current window. `first_line_position` is the
// position of the first line as for `Canvas::Text`, and the others follow `line_height` apart. If
// the view has controls, every term can be pointed at, and the first use of each in the window is
// underlined.
void DrawLinesWithTerms(const View& view, Canvas& canvas, std::span<const std::string> lines,
                        Vec2 first_line_position, float line_height, const TextStyle& style);

// Makes `rect` of the current window define `word`. Does nothing if it is not a glossary term.
void DefineWordAt(const View& view, const Rect& rect, std::string_view word);

// Draws the open card.
void DrawDefinition(const View& view, Vec2 screen);
// Draws the card of the term being pointed at, unless one is open. Call after all text is drawn.
void DrawHoveredDefinition(const View& view, Vec2 screen);

// Returns where a rule is stated, such as "Raft paper §5.3" for "§5.3" or "Dissertation §4.1" for
// "dissertation §4.1". Several references are separated by "; ".
[[nodiscard]] std::string CitationText(std::string_view section, Language language);

// Writes `text`, with a link for each glossary term that is not yet in `linked_terms`.
void WriteWithTerms(const View& view, HtmlWriter& html, std::string_view text,
                    std::vector<const raft::course::GlossaryEntry*>& linked_terms);

}  // namespace render::views

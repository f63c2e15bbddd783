// Extracts the text of a frame from Dear ImGui's draw lists, and finds clipped or overlapping text.
//
// Glyphs are identified by their texture coordinates in the font atlas, so all text is found,
// regardless of which code drew it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "render/widgets/geometry.h"

namespace app {

// A run of glyphs without a gap: usually a word, in Chinese a whole label.
struct DrawnWord {
    std::string text{};
    render::Rect box{};
    render::Rect clip{};
    std::size_t window = 0;  // The index of its draw list. Later lists are drawn on top.
    std::size_t order = 0;   // The drawing order within the frame.
    bool symbol = false;     // It is part of a message's symbol.
};

// A filled quad that hides what was drawn before it.
struct Occluder {
    render::Rect box{};
    std::size_t window = 0;
    std::size_t order = 0;
};

struct FrameText {
    std::vector<DrawnWord> words{};
    std::vector<Occluder> occluders{};
    std::size_t quads = 0;  // The number of quads read.
};

// Reads the frame that `ImGui::Render` has just finished.
[[nodiscard]] FrameText ReadFrameText();

// Returns where the last occurrence of `text` starts in the frame, or nullopt. Spaces in the frame
// are ignored, so `text` must have none.
[[nodiscard]] std::optional<render::Vec2> FindFrameText(const std::string& text);

// Returns the visible words that a clip rectangle cuts off sideways or at mid-height.
[[nodiscard]] std::vector<std::string> ClippedWords(const FrameText& picture);
// Returns the pairs of visible words that overlap within one window. Symbols may cross.
[[nodiscard]] std::vector<std::string> OverlappingWords(const FrameText& picture);

}  // namespace app

// Compares the characters that were drawn with the glyphs of ImGui's fonts.
#include "render/widgets/text_log.h"

#include <algorithm>

#include "imgui.h"
#include "raft/base/text.h"

namespace render {

using raft::_;  // NOLINT(bugprone-reserved-identifier)

void TextLog::NoteCharacters(std::string_view text) {
    while (!text.empty()) {
        const auto [code, bytes] = raft::FirstUtf8Char(text);
        if (code >= 0xA0 && !characters_.contains(bytes)) characters_.emplace(bytes);
        text.remove_prefix(bytes.size());
    }
}

void TextLog::NoteMisfit(std::string_view text) {
    constexpr std::size_t kQuotedBytesMax = 36;
    const std::string start(raft::TruncateUtf8(text.substr(0, text.find('\n')), kQuotedBytesMax));
    if (std::ranges::count(misfit_starts_, start) == 0) misfit_starts_.push_back(start);
}

raft::LocalizedText TextLog::MissingCharacters(const UiFonts& fonts) const {
    constexpr std::size_t kListedMax = 40;
    std::vector<std::string> missing;
    for (const std::string& character : characters_) {
        const char32_t code = raft::FirstUtf8Char(character).code_point;
        // The other fonts have the same fallbacks.
        if (fonts.regular == nullptr || (code <= IM_UNICODE_CODEPOINT_MAX &&
                                         fonts.regular->IsGlyphInFont(static_cast<ImWchar>(code))))
            continue;
        const bool is_blank = raft::Trim(raft::AsciiLookalike(code).value_or(character)).empty();
        missing.push_back(is_blank ? raft::CodePointName(code) : character);
    }
    if (missing.empty()) return {};
    if (missing.size() > kListedMax) {
        missing.resize(kListedMax);
        missing.emplace_back("…");
    }
    return raft::FormatText(
        _("Raftarium's fonts lack these characters, so it cannot draw them: "
          "{characters}; only the text of an SVG or PowerPoint file keeps them"),
        {{"characters", raft::Join(missing, " ")}});
}

std::vector<raft::LocalizedText> TextLog::Warnings(const UiFonts& fonts) const {
    std::vector<raft::LocalizedText> warnings;
    if (auto missing = MissingCharacters(fonts); !missing.empty())
        warnings.push_back(std::move(missing));
    for (const std::string& start : misfit_starts_) {
        warnings.push_back(raft::FormatText(
            _("the text that begins with \"{start}\" does not fit; shorten it, or split it"),
            {{"start", start}}));
    }
    return warnings;
}

}  // namespace render

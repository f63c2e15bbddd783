// Tests that the fonts cover every character that the program can show, in every language.
//
// Also checks that digits have equal width, so that the clock does not jitter, and that the fonts
// stay small. Queries ImGui's fonts without a window.
#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <string>
#include <string_view>
#include <vector>

#include "app/core/scripts/assets.h"
#include "app/shell/frame.h"
#include "imgui.h"
#include "raft/base/data_file.h"
#include "raft/base/text.h"
#include "tests/harness.h"

namespace app::fonts_test {

namespace {

constexpr const char* kNoChinese = "this build has no Chinese font (third_party/install)";

// An ImGui context with the program's fonts and no renderer.
class FontsInMemory {
  public:
    explicit FontsInMemory(bool serif = false) {
        ImGui::CreateContext();
        ImGuiIO& io = ImGui::GetIO();
        io.IniFilename = nullptr;
        io.DisplaySize = {100, 100};
        io.BackendFlags |= ImGuiBackendFlags_RendererHasTextures;
        fonts = shell::LoadFonts(1, serif);
        ImGui::NewFrame();
    }
    ~FontsInMemory() {
        ImGui::EndFrame();
        for (ImTextureData* texture : ImGui::GetPlatformIO().Textures) {
            texture->SetTexID(ImTextureID_Invalid);
            texture->SetStatus(ImTextureStatus_Destroyed);
        }
        ImGui::DestroyContext();
    }
    FontsInMemory(const FontsInMemory&) = delete;
    FontsInMemory& operator=(const FontsInMemory&) = delete;

    [[nodiscard]] std::array<ImFont*, 3> All() const {
        return {fonts.regular, fonts.semibold, fonts.mono};
    }

    render::UiFonts fonts{};
};

std::vector<unsigned> CodePoints(std::string_view text) {
    std::vector<unsigned> points;
    for (const raft::Utf8Char& character : raft::Utf8Chars(text))
        points.push_back(character.code_point);
    return points;
}

bool Has(ImFont* font, unsigned point) {
    return point <= IM_UNICODE_CODEPOINT_MAX && font->IsGlyphInFont(static_cast<ImWchar>(point));
}

std::string Hexadecimal(unsigned point) {
    std::array<char, 16> text{};
    std::snprintf(text.data(), text.size(), "U+%04X", point);
    return text.data();
}

float Advance(ImFont* font, float size, unsigned point) {
    return font->GetFontBaked(size)->GetCharAdvance(static_cast<ImWchar>(point));
}

// Returns the index of the merged font that supplies the glyph.
unsigned SourceOf(ImFont* font, unsigned point) {
    return font->GetFontBaked(15)->FindGlyph(static_cast<ImWchar>(point))->SourceIdx;
}

}  // namespace

TEST_CASE("fonts: every character of our texts has a glyph in every font") {
    const auto ours = core::FindAsset("fonts/characters.txt");
    if (!ours || !core::FindAsset("fonts/NotoSansSC-Regular.otf")) {
        return Skip(kNoChinese);
    }
    std::vector<unsigned> wanted = CodePoints(*ours);
    CHECK(wanted.size() > 100);
    for (unsigned point = ' '; point <= '~'; ++point) wanted.push_back(point);
    for (const bool serif : {false, true}) {
        const FontsInMemory loaded(serif);
        for (ImFont* font : loaded.All()) {
            REQUIRE(font != nullptr);
            CAPTURE(std::string(font->GetDebugName()));
            for (const unsigned point : wanted) {
                INFO(Hexadecimal(point));
                CHECK(Has(font, point));
            }
        }
    }
}

TEST_CASE("fonts: what the build collected includes every embedded text") {
    const auto ours = core::FindAsset("fonts/characters.txt");
    if (!ours) {
        return Skip("this build has no fonttools (third_party/install)");
    }
    const std::vector<unsigned> collected = CodePoints(*ours);
    std::vector<core::Asset> texts(core::Assets().begin(), core::Assets().end());
    for (const auto& file : raft::EmbeddedDataFiles()) texts.push_back({file.name, file.bytes});
    for (const core::Asset& asset : texts) {
        if (asset.path.starts_with("fonts/")) continue;
        INFO(asset.path);
        for (const unsigned point : CodePoints(asset.bytes)) {
            if (point < 0x80) continue;
            INFO(Hexadecimal(point));
            CHECK(std::ranges::binary_search(collected, point));
        }
    }
}

TEST_CASE("fonts: the symbols of a proof about quorums or timing have glyphs") {
    if (!core::FindAsset("fonts/NotoSansSC-Regular.otf")) return Skip(kNoChinese);
    const FontsInMemory loaded;
    for (ImFont* font : loaded.All()) {
        for (const unsigned point : CodePoints("⌊⌋∩∪∀∃∈⊆≪≫≡⊥δεΩ①")) CHECK(Has(font, point));
    }
}

TEST_CASE("fonts: typed Chinese has glyphs in both weights") {
    if (!core::FindAsset("fonts/NotoSansSC-Regular.otf")) {
        return Skip(kNoChinese);
    }
    const FontsInMemory loaded;
    std::size_t characters = 0;
    std::size_t in_one_weight = 0;
    for (unsigned point = 0x4E00; point <= 0x9FFF; ++point) {
        const bool regular = Has(loaded.fonts.regular, point);
        if (regular) characters += 1;
        if (regular != Has(loaded.fonts.semibold, point)) in_one_weight += 1;
    }
    CHECK(characters >= 6763);
    CHECK(in_one_weight == 0);
    // The first and last hanzi of GB2312, a rare one, and sentence punctuation.
    for (const unsigned point : {0x554AU, 0x9F44U, 0x778CU, 0x3002U, 0xFF0CU, 0xFF01U}) {
        for (ImFont* font : loaded.All()) CHECK(Has(font, point));
        CHECK(SourceOf(loaded.fonts.semibold, point) == 1);  // The bold Chinese face follows Inter.
    }
}

TEST_CASE("fonts: Chinese is as large as the Latin beside it") {
    if (!core::FindAsset("fonts/NotoSansSC-Regular.otf")) {
        return Skip(kNoChinese);
    }
    const FontsInMemory loaded;
    // At these line heights, the em size is 30.
    const std::array<float, 3> sizes{36.306F, 36.306F, 39.6F};
    for (std::size_t i = 0; i < sizes.size(); ++i) {
        CAPTURE(i);
        CHECK(Advance(loaded.All().at(i), sizes.at(i), 0x9886) ==
              doctest::Approx(30).epsilon(0.01));
    }
}

TEST_CASE("fonts: all digits are equally wide, at every size") {
    const FontsInMemory loaded;
    for (ImFont* font : loaded.All()) {
        if (font == nullptr) continue;
        CAPTURE(std::string(font->GetDebugName()));
        for (const float size : {12.5F, 15.5F, 20.0F, 45.0F}) {
            for (unsigned digit = '1'; digit <= '9'; ++digit) {
                CHECK(Advance(font, size, digit) == doctest::Approx(Advance(font, size, '0')));
            }
        }
    }
}

TEST_CASE("fonts: the embedded fonts stay within their size limits") {
    for (const core::Asset& asset : core::Assets()) {
        if (!asset.path.starts_with("fonts/")) continue;
        INFO(asset.path);
        // conda-forge's Noto has TrueType outlines, which are larger than Debian's CFF outlines.
        const std::size_t chinese = asset.bytes.starts_with("OTTO") ? 1'700'000 : 2'200'000;
        CHECK(asset.bytes.size() < (asset.path.starts_with("fonts/Noto") ? chinese : 60'000));
    }
}

}  // namespace app::fonts_test

// Tests line breaking: at spaces in English, between characters in Chinese, and around punctuation.
#include "render/widgets/widgets.h"

#include <doctest/doctest.h>

#include <random>
#include <string>

#include "tests/render/headless.h"

namespace render::views::text_lines_test {

namespace {

using Lines = std::vector<std::string>;

// Wraps `text` in ImGui's default font, which is monospaced.
Lines Wrapped(std::string_view text, float characters) {
    ImFont* font = ImGui::GetFont();
    constexpr float kSize = 13;
    const float one = font->CalcTextSizeA(kSize, 1e6F, 0, "x").x;
    Lines lines;
    for (const std::string_view line : WrapLines(font, kSize, text, one * characters + 0.5F)) {
        lines.emplace_back(line);
    }
    return lines;
}

struct Screen {
    HeadlessScreen screen{};
    Screen() { screen.Frame(); }
};

}  // namespace

TEST_CASE("lines: English breaks at spaces, and inside a word that is too long") {
    const Screen screen;
    CHECK(Wrapped("a leader in term 4", 9) == Lines{"a leader", "in term 4"});
    CHECK(Wrapped("abcdefghij", 4) == Lines{"abcd", "efgh", "ij"});
    CHECK(Wrapped("it has x = 2", 10) == Lines{"it has", "x = 2"});
    CHECK(Wrapped("", 4).empty());
    CHECK(Wrapped("one\ntwo", 20) == Lines{"one", "two"});
}

TEST_CASE("lines: a number stays with the word before it and with its unit") {
    const Screen screen;
    CHECK(Wrapped("it has entry 1 too", 12) == Lines{"it has", "entry 1 too"});
    CHECK(Wrapped("with prevLogIndex 0", 18) == Lines{"with", "prevLogIndex 0"});
    CHECK(Wrapped("yes, 150 ms", 9) == Lines{"yes,", "150 ms"});
    CHECK(Wrapped("log 1 1 2 2", 7) == Lines{"log 1 1", "2 2"});
}

TEST_CASE("lines: a set of up to five servers stays on one line") {
    const Screen screen;
    CHECK(Wrapped("two of {S1 S2 S3} and more", 14) == Lines{"two of", "{S1 S2 S3} and", "more"});
    CHECK(Wrapped("of {S1 S2 S3 S4 S5 S6}", 12) == Lines{"of {S1 S2 S3", "S4 S5 S6}"});
}

TEST_CASE("lines: Chinese breaks between characters, never before a closing mark") {
    const Screen screen;
    CHECK(Wrapped("领导者提交条目", 4) == Lines{"领导者提", "交条目"});
    CHECK(Wrapped("领导者提，交", 4) == Lines{"领导者", "提，交"});
    CHECK(Wrapped("领导者（甲）", 4) == Lines{"领导者", "（甲）"});
}

TEST_CASE("lines: wrapping loses no text and exceeds no width") {
    const Screen screen;
    std::mt19937 random(7);  // A fixed seed.
    const Lines pieces{"a", "bc", " ", "任期", "，", "（", "）", "3", "AppendEntries", "…"};
    for (int i = 0; i < 300; ++i) {
        std::string text;
        for (int j = 0; j < 30; ++j) text += pieces[random() % pieces.size()];
        std::string all;
        for (const std::string& line : Wrapped(text, 8)) {
            all += line;
            CHECK(Wrapped(line, 8).size() <= 1);
        }
        const auto bare = [](std::string from) {
            std::erase(from, ' ');
            return from;
        };
        CHECK(bare(all) == bare(text));
    }
}

}  // namespace render::views::text_lines_test

// Tests the logs with the real fonts: their size in Present mode, and that no text overlaps.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "render/state/view_kinds.h"
#include "tests/app/helpers.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/input_driver.h"

namespace app::logs_legibility_test {

namespace {

// Returns the text of the logs in the last frame.
FrameText TextOfLogs(const views::UiState& ui) {
    const render::Rect area = ui.layout.is_compact ? ui.layout.tabbed_panel : ui.layout.logs;
    FrameText text = ReadFrameText();
    std::erase_if(text.words,
                  [&](const DrawnWord& word) { return !area.Contains(word.box.center()); });
    return text;
}

// A partition with a leader on each side, a tally and a consistency check.
std::string Partitioned(int servers) {
    return "cluster " + std::to_string(servers) +
           "\nset latency 10ms\ntimeout S2\nrun until leader\nput key 12345\nrun 200ms\n"
           "isolate S2\nput x 3 to S2\ntimeout S3\nrun until leader S3\n"
           "put y 4 to S3 as C2 at-once\nrun until S1 holds 2:y=4\n";
}

// Votes, and entries that a follower has just deleted.
const std::string kDiverged =
    "set noop on\nset latency 10ms\nset election-timeout 5s..9s\ngiven S1 term 12 log [1:x=1 "
    "12:y=2]\n"
    "given S2 term 11 log [1:x=1 11:a=1 11:b=2 11:c=3]\ntimeout S1\n";

std::vector<std::string> Scripts(int servers) {
    const std::string cluster = "cluster " + std::to_string(servers) + "\n";
    return {Partitioned(servers), cluster + kDiverged + "run until delivered RequestVote S1 S2\n",
            cluster + kDiverged + "run until log S2 [1 12 13]\n",
            cluster + "timeout S1\nput x 1\nrun until commit 1\nchange {S1 S2}\nrun 1ms\n"};
}

}  // namespace

TEST_CASE("logs and cluster: in Present mode, entries have large text, and none is under 2.5%") {
    for (const render::Vec2 size : {render::Vec2{1280, 720}, {1920, 1080}, {1024, 768}}) {
        for (const std::string& script : Scripts(5)) {
            CAPTURE(size.y);
            CAPTURE(script);
            core::Workspace workspace = PlayedToEnd(script);
            views::UiState ui;
            workspace.place().in_present_mode = true;
            InputDriver driver(workspace, ui, size);
            for (int i = 0; i < 3; ++i) driver.DrawFrame();
            float tallest = 0;
            for (const DrawnWord& word : TextOfLogs(ui).words) {
                if (word.text.find_first_of("0123456789") == std::string::npos) continue;
                CAPTURE(word.text);
                // A digit is 0.6 of its font size.
                CHECK(word.box.height() >= size.y * 0.025F * 0.6F);
                tallest = std::max(tallest, word.box.height());
            }
            // The digits of the largest text are as high as a whole line of the least.
            CHECK(tallest >= size.y * 0.025F);
            for (const DrawnWord& word : ReadFrameText().words) {
                if (!ui.layout.main_view.Contains(word.box.center()) ||
                    word.text.find_first_of("0123456789") == std::string::npos)
                    continue;
                CAPTURE(word.text);
                CHECK(word.box.height() >= size.y * 0.025F * 0.6F);
            }
        }
    }
}

TEST_CASE("logs: at 1280x720, eight columns fit beside the states, and six in Present mode") {
    for (const bool is_presented : {false, true}) {
        const int column_count = is_presented ? 6 : 8;
        std::string script = "cluster 5\ntimeout S1\nrun 100ms\n";
        for (int index = 1; index <= column_count; ++index) script += "put x 1\nrun 100ms\n";
        core::Workspace workspace = PlayedToEnd(script);
        views::UiState ui{.settings = {.reduced_motion = true}};
        workspace.place().in_present_mode = is_presented;
        InputDriver driver(workspace, ui, {1280, 720});
        for (int i = 0; i < 3; ++i) driver.DrawFrame();
        std::string text;
        for (const DrawnWord& word : TextOfLogs(ui).words) text += word.text;
        std::string row;
        for (int index = 1; index <= column_count; ++index) row += "1x=1";
        int row_count = 0;
        for (auto at = text.find(row); at != text.npos; at = text.find(row, at + 1)) ++row_count;
        CHECK_MESSAGE(row_count == 5, text);
    }
}

TEST_CASE("logs: no text overlaps or is cut off, for 3 to 9 servers and on a phone") {
    for (int servers = 3; servers <= 9; ++servers) {
        for (const std::string& script : Scripts(servers)) {
            core::Workspace workspace = PlayedToEnd(script);
            for (const render::Vec2 size : {render::Vec2{1280, 720}, {390, 844}}) {
                views::UiState ui{
                    .settings = {.reduced_motion = true, .dock_view = views::ViewById("logs")}};
                InputDriver driver(workspace, ui, size);
                for (int variant = 0; variant < 4; ++variant) {
                    ui.settings.language = static_cast<raft::Language>(variant % 2);
                    workspace.place().in_present_mode = variant >= 2;
                    for (int i = 0; i < 2; ++i) driver.DrawFrame();
                    CAPTURE(script);
                    CAPTURE(size.x);
                    CAPTURE(variant);
                    const FrameText text = TextOfLogs(ui);
                    CHECK(text.words.size() > 5);
                    CHECK(Joined(OverlappingWords(text)) == "");
                    CHECK(Joined(ClippedWords(text)) == "");
                }
            }
        }
    }
}

}  // namespace app::logs_legibility_test

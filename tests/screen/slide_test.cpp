// Tests that videos, stage-only images and figures contain no hints, keys, buttons or links, and
// that video titles and captions are large enough.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "app/cli/render_command.h"
#include "app/core/workspace/open_script.h"
#include "app/export/figures/export_setup.h"
#include "app/shell/frame.h"
#include "render/screen/screen.h"
#include "render/state/view_kinds.h"
#include "tests/null_backend.h"
#include "tests/screen/frame_text.h"

namespace app::slide_test {

namespace views = render::views;

namespace {

std::vector<DrawnWord> WordsOf(core::Workspace& workspace, std::vector<const char*> call) {
    call.insert(call.begin(), {"x", "--size", "1280x720", "-o"});
    cli::CommandLine args("render", {call.begin(), call.end()});
    cli::RenderOptions options;
    REQUIRE_FALSE(cli::ParseRenderOptions(args, options).has_value());
    views::UiState ui = exports::UiStateFor(options, workspace.run().script());
    ui.scale = ui.settings.user_ui_scale;
    const NullBackend screen(1280, 720);
    const render::UiFonts fonts = shell::LoadFonts(1);
    for (int i = 0; i < 3; ++i) {
        ImGui::NewFrame();
        shell::RunFrame(workspace, ui, fonts, {}, 0);
        ImGui::Render();
        NullBackend::AcknowledgeTextures();
    }
    return ReadFrameText().words;
}

std::string TextOf(const std::vector<DrawnWord>& words) {
    std::string text;
    for (const DrawnWord& word : words) text += word.text;
    return text;
}

// Returns the first interactive-only word in `text`, or "".
std::string WordOfWindowIn(std::string text) {
    std::erase(text, ' ');  // Spaces are not drawn.
    for (std::string word :
         {"Esc", "Click", "click", "Press", "Ctrl", "The key", "wheel", "you did", "Scenarios",
          "Continue", "Back", "Whole run", "Next stage", "Show all events", "change the cluster",
          "try it", "English", "JSON"}) {
        std::erase(word, ' ');
        if (text.find(word) != text.npos) return word;
    }
    return {};
}

}  // namespace

TEST_CASE("render: no view contains interactive-only text, at the start or in mid-run") {
    for (const raft::sim::Micros at : {0, 600'000}) {
        core::Workspace workspace{core::LoadScript("leader-crash").value()};
        workspace.run().document().SkipTo(at);
        CHECK(WordOfWindowIn(TextOf(WordsOf(workspace, {"a.png"}))) != "");
        for (const views::ViewSpec& row : views::kViewSpecs) {
            CAPTURE(row.id);
            CHECK(WordOfWindowIn(TextOf(
                      WordsOf(workspace, {"a.png", "--alone", "--main-view", row.id}))) == "");
            CHECK(WordOfWindowIn(TextOf(WordsOf(workspace, {"a.gif", "--view", row.id}))) == "");
            views::UiState ui;
            ui.picture.selected_target = {raft::course::TargetKind::kServer, 1, 0};
            const auto figure = exports::DrawFigure(
                workspace.run(), ui,
                exports::FigureOptions{.views = {*views::FindViewById(row.id)}});
            CHECK(WordOfWindowIn(exports::SvgOf(figure.value())) == "");
        }
    }
    core::Workspace lesson{core::LoadScript("lesson-04-log-replication").value()};
    lesson.run().GoToPage(2);
    CHECK(WordOfWindowIn(TextOf(WordsOf(lesson, {"a.gif"}))) == "");
}

TEST_CASE("render: the letters of a video's title and caption are a thirtieth of its height") {
    core::Workspace workspace{core::LoadScript("leader-crash").value()};
    int large = 0;
    for (const DrawnWord& word : WordsOf(workspace, {"a.mp4", "--title", "Takeover"})) {
        if ((word.text.starts_with("Takeover") || word.text.starts_with("five")) &&
            word.box.height() >= 720.0F / 30)
            large += 1;
    }
    CHECK(large == 2);
}

}  // namespace app::slide_test

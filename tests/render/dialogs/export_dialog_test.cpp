// Tests the figure export dialog and display lists.
//
// The preview and the saved file must match the selection and show a single point in time. A
// display list must replay identically at any size.
#include <doctest/doctest.h>

#include <array>

#include "render/state/edited_panel.h"
#include "render/state/view_kinds.h"
#include "render/widgets/display_list.h"
#include "render/widgets/svg_canvas.h"
#include "tests/render/find_item.h"
#include "tests/render/headless.h"
#include "tests/render/recording_canvas.h"
#include "tests/translation_checks.h"

namespace render::views::figure_test {

using Intents = std::vector<Intent>;

TEST_CASE("figures: the selection is previewed, then saved") {
    HeadlessScreen screen;
    std::vector<ExportRequest> shown;
    screen.app_state.default_save_path = [](const std::string& ending, const std::string&) {
        return "/tmp/a" + ending;
    };
    screen.app_state.render_figure = [&](const ExportRequest& request) {
        shown.push_back(request);
        return FigurePreview();
    };
    const auto save_of_preview = [&](const std::string& path) {
        ExportRequest request = shown.back();
        request.options.output_path = path;
        return Intents{SaveExport{request}};
    };
    screen.Frame();
    screen.Run("Export a figure, clip or slides");
    REQUIRE_FALSE(shown.empty());
    CHECK(shown.back().options.figure->views == std::vector{ViewById("ring"), ViewById("logs")});
    CHECK(screen.Press(ImGuiKey_Enter) == save_of_preview("/tmp/a.pdf"));

    const Rect dialog = WindowRect("###export-sheet");
    const auto click = [&](const char* id) { return ClickItem(screen, dialog, {id}); };
    for (const char* const id : {"###Cluster", "###Column", "###PNG"}) click(id);
    CHECK(shown.back().options.figure->views == std::vector{ViewById("logs")});
    CHECK(shown.back().options.figure->width_mm == 88.9);
    CHECK(ClickItem(screen, dialog, {"###Save"}) == save_of_preview("/tmp/a.png"));
    click("###Slides");
    click("###PPTX");
    CHECK(shown.back().is_slide_deck);
    CHECK(ClickItem(screen, dialog, {"###Save"}) == save_of_preview("/tmp/a.pptx"));
    CHECK(screen.ui.IsOpen(Dialog::kExport));
    screen.Press(ImGuiKey_Escape);
    CHECK_FALSE(screen.ui.IsOpen(Dialog::kExport));
}

TEST_CASE("figures: an author chooses the servers and the time range") {
    HeadlessScreen screen;
    screen.app_state.default_save_path = [](const std::string& ending, const std::string&) {
        return "/a" + ending;
    };
    ExportRequest shown;
    screen.app_state.render_figure = [&](const ExportRequest& request) {
        shown = request;
        return FigurePreview();
    };
    screen.Play("cluster 3\ntimeout S1\nrun 200ms\n");
    screen.Frame();
    screen.Run("Export a figure, clip or slides");
    const Rect dialog = WindowRect("###export-sheet");
    const Rect options{dialog.min, dialog.min + Vec2{270, 400}};
    const auto click = [&](const char* id) { ClickItem(screen, options, {id}); };
    // The last server stays.
    for (const char* const id : {"###S1", "###S3", "###S2"}) click(id);
    CHECK(shown.hidden_servers == std::vector{raft::NodeId{1}, raft::NodeId{3}});
    CHECK_FALSE(shown.options.figure->range_start);
    click("###Diagram");
    const Micros proposed_start = shown.options.figure->range_start.value().offset;
    CHECK_FALSE(shown.options.figure->range_end);
    const Vec2 strip = FindItem(screen, {dialog.min, dialog.center()}, {"###range"}).value();
    screen.Click({dialog.min.x + 0.3F * dialog.width(), strip.y});
    screen.Click({dialog.min.x + 0.6F * dialog.width(), strip.y});
    screen.Frame();
    CHECK(shown.options.figure->range_start.value().offset != proposed_start);
    CHECK(shown.options.figure->range_end.value().offset < screen.history.now());
}

TEST_CASE("figures: the clients of a sequence diagram can be switched off") {
    HeadlessScreen screen;
    screen.app_state.default_save_path = [](const std::string& ending, const std::string&) {
        return "/a" + ending;
    };
    std::vector<raft::sim::ScreenPart> hidden;
    screen.app_state.render_figure = [&](const ExportRequest& request) {
        hidden = request.options.figure.value().hidden_parts;
        return FigurePreview();
    };
    screen.Play("cluster 3\ntimeout S1\nrun 100ms\nput x 1\nrun 100ms\n");
    screen.Frame();
    screen.Run("Export a figure, clip or slides");
    const auto hides_clients_after = [&](const char* id) {
        ClickItem(screen, WindowRect("###export-sheet"), {id});
        return std::ranges::count(hidden, raft::sim::ScreenPart::kClients) > 0;
    };
    CHECK_FALSE(hides_clients_after("###Diagram"));
    CHECK(hides_clients_after("###Client lanes"));
    CHECK_FALSE(hides_clients_after("###Diagram"));
}

TEST_CASE("figures: editing one panel of a summary changes nothing else") {
    HeadlessScreen screen;
    screen.app_state.default_save_path = [](const std::string& ending, const std::string&) {
        return "/a" + ending;
    };
    ExportRequest shown;
    screen.app_state.render_figure = [&](const ExportRequest& request) {
        shown = request;
        return FigurePreview();
    };
    SummaryFigure summary{.options = {.views = {ViewById("logs")},
                                      .times = {{.kind = TimeSpec::Kind::kBookmark}},
                                      .hidden_parts = {raft::sim::ScreenPart::kLegend},
                                      .added_parts = {raft::sim::ScreenPart::kValues}}};
    for (const char* const caption : {"One.", "Two.", "Three."}) {
        screen.Play("run 1ms\n");
        summary.moments.push_back({screen.history.position(), "Same title", caption});
    }
    screen.Play("run 1ms\n");
    screen.app_state.summary_figure = [&] { return summary; };
    screen.Frame();
    screen.Run("Export a figure, clip or slides");
    const auto click = [&](const char* id) {
        ClickItem(screen, WindowRect("###export-sheet"), {id});
        for (int i = 0; i < 15; ++i) screen.Frame();  // The preview waits for a pause in typing.
    };
    const std::vector<FigureMoment>& steps = summary.moments;
    click("###Summary");
    CHECK(shown.moments == steps);
    click("###remove-1");
    CHECK(shown.moments == std::vector{steps[0], steps[2]});
    for (const char* const id : {"###moment-1", "###moment-3", "###caption-3"}) click(id);
    ImGui::GetIO().AddInputCharactersUTF8("Four.");
    for (const char* const id : {"###Figure", "###Summary"}) click(id);
    const FigureMoment added{screen.history.position(), "4.0 ms", "Four."};
    CHECK(shown.moments == std::vector{steps[0], steps[1], steps[2], added});
    CHECK(shown.options.figure == summary.options);

    // Typed texts outlast a change of the run, while the other texts follow it.
    click("###caption-0");
    ImGui::GetIO().AddInputCharactersUTF8("Mine.");
    for (int i = 0; i < 3; ++i) screen.Frame();
    CHECK(shown.moments.at(0) == steps[0]);
    click("###Summary");
    const std::string typed = shown.moments.at(0).caption;
    REQUIRE(typed != steps[0].caption);
    const auto panels_after = [&](const char* lines) {
        screen.Play(lines);
        for (int i = 0; i < 3; ++i) screen.Frame();
        return shown.moments;
    };
    summary.moments[0].title = "New title";
    const FigureMoment first{steps[0].position, "New title", typed};
    CHECK(panels_after("run 1ms\n") == std::vector{first, steps[1], steps[2], added});
    CHECK(panels_after("goto 3500us\ncrash S1\nrun 5ms\n") ==
          std::vector{first, steps[1], steps[2]});
    CHECK(panels_after("switch main\n") == std::vector{first, steps[1], steps[2], added});
}

TEST_CASE("figures: added and removed panels outlast a step and a language, and become slides") {
    HeadlessScreen screen;
    screen.app_state.default_save_path = [](const std::string& ending, const std::string&) {
        return "/a" + ending;
    };
    ExportRequest shown;
    screen.app_state.render_figure = [&](const ExportRequest& request) {
        shown = request;
        return FigurePreview();
    };
    screen.Play("cluster 3\nrun 1ms\ncrash S3\nrun 1ms\n");
    screen.app_state.summary_figure = [&] {
        return SummaryFigure{{{screen.history.position(), "Outcome", "Nobody leads."}}};
    };
    screen.Frame();
    screen.Run("Export a figure, clip or slides");
    const auto only_panel = [&] {
        for (int i = 0; i < 3; ++i) screen.Frame();
        REQUIRE(shown.moments.size() == 1);
        return shown.moments[0].title + ": " + shown.moments[0].caption;
    };
    const Rect dialog = WindowRect("###export-sheet");
    for (const char* const id :
         {"###Summarize the whole run", "###moment-0", "###remove-1", "###Logs"})
        ClickItem(screen, dialog, {id});
    screen.Play("run 1ms\n");
    screen.history.ReplaceWith(screen.history);  // As Redo can.
    CHECK(only_panel() == "S3 crashes: S3 crashed.");
    CHECK(shown.options.figure.value().views.size() == 2);
    ClickItem(screen, dialog, {"###Slides"});
    screen.ui.settings.language = kChinese;
    CHECK(only_panel().starts_with("S3 崩溃"));
    CHECK(shown.is_slide_deck);
}

TEST_CASE("figures: an edited panel applies whenever the current branch has its moment") {
    HeadlessScreen screen;
    std::vector<EditedPanel> panels;
    screen.app_state.edited_panels = &panels;
    screen.app_state.default_save_path = [](const std::string& ending, const std::string&) {
        return "/a" + ending;
    };
    ExportRequest shown;
    screen.app_state.render_figure = [&](const ExportRequest& request) {
        shown = request;
        return FigurePreview();
    };
    const auto play = [&](const char* lines) {
        screen.Play(lines);
        for (int i = 0; i < 3; ++i) screen.Frame();
    };
    const auto click = [&](const char* id) {
        ClickItem(screen, WindowRect("###export-sheet"), {id});
    };
    play("cluster 3\nrun 400ms\n");
    screen.Run("Export a figure, clip or slides");
    for (int i = 0; i < 2; ++i) click("###moment-1");
    CHECK(panels.empty());

    click("###moment-1");
    const raft::sim::Position chosen = panels.at(0).panel.position;
    const auto has_chosen_panel = [&] {
        return std::ranges::count(shown.moments, chosen, &FigureMoment::position) == 1;
    };
    play("run 1ms\ncrash S2\n");
    CHECK(has_chosen_panel());
    play("goto 10ms\ncrash S1\nrun 400ms\n");
    CHECK(shown.moments.size() == 1);
    play("switch main\ngoto end\n");
    CHECK(has_chosen_panel());
}

TEST_CASE("figures: a long list of moments is shown in parts") {
    HeadlessScreen screen;
    screen.app_state.default_save_path = [](const std::string& ending, const std::string&) {
        return "/a" + ending;
    };
    screen.Play("cluster 3\n");
    for (int i = 1000; i < 1120; ++i) screen.Play("bookmark \"b" + std::to_string(i) + "\"\n");
    screen.Frame();
    screen.Run("Export a figure, clip or slides");
    const Rect dialog = WindowRect("###export-sheet");
    const Rect list{{dialog.max.x - 270, dialog.min.y}, dialog.max};
    const auto settle = [&] {
        for (int i = 0; i < 4; ++i) screen.Frame();
    };
    settle();
    CHECK(screen.ShowsText("The moment on screen"));
    screen.MoveTo(list.center());
    ImGui::GetIO().AddMouseWheelEvent(0, 1000);
    settle();
    CHECK(screen.ShowsText("b1070"));
    CHECK_FALSE(screen.ShowsText("b1069"));
    ClickItem(screen, list, {"###Earlier moments"});
    settle();
    CHECK(screen.ShowsText("b1069"));
}

TEST_CASE("figures: LaTeX gets the document's own line width, unless that would enlarge much") {
    CHECK(LatexIncluding("a.pdf", 88.9) == R"(\includegraphics[width=\linewidth]{a.pdf})");
    CHECK(LatexIncluding("a.pdf", 40.5) == R"(\includegraphics[width=40.5mm]{a.pdf})");
}

TEST_CASE("figures: the web app offers only the formats that it can write") {
    HeadlessScreen screen;
    screen.app_state.can_write_pdf = screen.app_state.can_export_clips = false;
    screen.app_state.default_save_path = [](const std::string& ending, const std::string&) {
        return "/a" + ending;
    };
    screen.Frame();
    screen.Run("Export a figure, clip or slides");
    const Intents intents = screen.Press(ImGuiKey_Enter);
    CHECK(intents.at(0).As<SaveExport>()->request.options.output_path == "/a.svg");
    CHECK(screen.ShowsText("Summary"));
    for (const char* const label : {"Clip", "Slides"}) CHECK_FALSE(screen.ShowsText(label));
    // Only the note about the desktop app names PDF.
    const Vec2 svg = FindItem(screen, WindowRect("###export-sheet"), {"###SVG"}).value();
    CHECK_FALSE(FindItem(screen, {svg - Vec2{80, 4}, svg + Vec2{160, 12}}, {"###PDF"}));
    CHECK(screen.ShowsText("The desktop app"));
}

TEST_CASE("figures: the web app names no folder, since the browser chooses that") {
    HeadlessScreen screen;
    screen.app_state.choose_file = [] {};
    screen.app_state.default_save_path = [](const std::string& ending, const std::string&) {
        return "/b/a" + ending;
    };
    screen.Frame();
    screen.Run("Export a figure, clip or slides");
    const Intents intents = screen.Press(ImGuiKey_Enter);
    CHECK(intents.at(0).As<SaveExport>()->request.options.output_path == "a.pdf");
    screen.ui.last_export_path = "/b/a.pdf";
    screen.app_state.notice.tone = Tone::kGood;
    for (int i = 0; i < 3; ++i) screen.Frame();
    CHECK(screen.ShowsText("downloads"));
    CHECK_FALSE(screen.ShowsText("Copy path"));
}

TEST_CASE("figures: file names are quoted in the command and in Markdown") {
    CHECK(RenderCommandOf({.output_path = "/a/it's.png"}, "/a/-b.raft") ==
          R"(raftarium render ./-b.raft -o 'it'\''s.png')");
    CHECK(MarkdownIncluding("a b.svg", "log [1]") == R"(![log \[1\]](<a b.svg>))");
}

TEST_CASE("figures: opening the dialog pauses playback") {
    HeadlessScreen screen;
    screen.app_state.playing = true;
    screen.Frame();
    CHECK(screen.Run("Export a figure, clip or slides") == Intents{Pause{}});
}

TEST_CASE("figures: a display list replays identically, also at twice the size") {
    const auto draw = [](Canvas& canvas, float by) {
        const Stroke line{{1, 2, 3}, 2 * by, 3 * by, 4 * by};
        const std::array<Vec2, 3> points{Vec2{0, 0} * by, Vec2{5, 0} * by, Vec2{5, 5} * by};
        canvas.PushClip({{0, 0}, Vec2{90, 90} * by});
        canvas.Disc(Vec2{10, 20} * by, 5 * by, {1, 2, 3});
        canvas.Arc(Vec2{10, 20} * by, 5 * by, {0, 0.5F}, line);
        canvas.Line(Vec2{1, 2} * by, Vec2{3, 4} * by, line);
        canvas.Polyline(points, line);
        canvas.Polygon(points, {4, 5, 6});
        canvas.FillRect({Vec2{1, 1} * by, Vec2{8, 9} * by}, 2 * by, {7, 8, 9});
        canvas.StrokeRect({Vec2{1, 1} * by, Vec2{8, 9} * by}, 2 * by, line);
        canvas.BeginRotation(Vec2{4, 4} * by, 0.1F);
        canvas.Text(Vec2{30, 40} * by, "S1 & S2", {{1, 1, 1}, 14 * by});
        canvas.EndRotation();
        canvas.PopClip();
    };
    RecordingCanvas metrics;
    DisplayList sketch(metrics);
    draw(sketch, 1);
    for (const float by : {1.0F, 2.0F}) {
        SvgCanvas straight(metrics);
        SvgCanvas again(metrics);
        draw(straight, by);
        sketch.DrawOn(again, {}, by);
        const Rect area{{0, 0}, {200, 200}};
        CHECK(again.File(area, 50, "", "") == straight.File(area, 50, "", ""));
    }
}

TEST_CASE("export dialog: in the web app too, the figure of each slide has that slide's view") {
    HeadlessScreen screen;
    screen.app_state.can_write_pdf = screen.app_state.can_export_clips = false;
    screen.app_state.default_save_path = [](const std::string& ending, const std::string&) {
        return "/a" + ending;
    };
    screen.app_state.narration.kind = RunKind::kLecture;
    for (const char* const id : {"roles", "terms"}) {
        screen.app_state.narration.slide.view_id = id;
        screen.ui.dialogs.clear();
        screen.Frame();
        screen.Run("Export a figure, clip or slides");
        const Intents intents = screen.Press(ImGuiKey_Enter);
        const ExportOptions& options = intents.at(0).As<SaveExport>()->request.options;
        CHECK(options.figure.value().views == std::vector{FindViewById(id).value()});
    }
}

TEST_CASE("export dialog: it proposes slides for a lecture, and only there") {
    HeadlessScreen screen({1920, 1080});
    screen.Play("cluster 3\n");
    screen.app_state.can_export_clips = true;
    for (const RunKind kind : {RunKind::kLecture, RunKind::kSandbox}) {
        screen.app_state.narration.kind = kind;
        screen.ui.dialogs.clear();
        screen.Run("Export a figure, clip or slides");
        for (int i = 0; i < 3; ++i) screen.Frame();
        CHECK(screen.ShowsText("PPTX") == (kind == RunKind::kLecture));
    }
}

}  // namespace render::views::figure_test

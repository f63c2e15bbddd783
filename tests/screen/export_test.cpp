// Tests the export dialog with the mouse: the command that it shows must reproduce its file.
#include <doctest/doctest.h>

#include <cstdlib>
#include <filesystem>
#include <iomanip>
#include <sstream>
#include <string>
#include <vector>

#include "app/cli/subcommands.h"
#include "app/core/runs/export_script.h"
#include "app/core/scripts/scenarios.h"
#include "app/core/storage/settings_file.h"
#include "app/export/figures/export_setup.h"
#include "app/export/figures/figure_files.h"
#include "app/export/figures/output_files.h"
#include "app/export/slides/deck.h"
#include "app/os/files.h"
#include "app/os/system.h"
#include "render/state/html_state.h"
#include "render/state/view_kinds.h"
#include "tests/app/helpers.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/input_driver.h"

namespace app::export_test {

namespace {

constexpr const char* kPartition =
    "# title: Split\ncluster 3\nname S2 \"Bob\"\ntimeout S1\nrun 50ms\nisolate S1\n"
    "put x 1 to S1\nrun 20ms\nnote log S1 1 \"only here\"\nbookmark \"cut off\"\n"
    "timeout S2\nrun until leader S2\nput x 2 to S2 as C2\nrun until S2 commit 1\nheal\n"
    "run until S1 commit 1\nrun 3ms\n";

bool Has(const std::string& text, const std::string& part) {
    return text.find(part) != std::string::npos;
}

// The window after `kPartition`, in an empty current directory, with the export dialog open.
struct ExportFixture {
    ExportFixture() {
        std::filesystem::current_path(folder.path());
        // Beyond the script, so that the export cannot be drawn from that alone.
        for (const char* const line : {"crash S3", "run 7ms"})
            workspace.Apply(views::RunCommandText{line});
        Settle();
        Open();
    }
    ~ExportFixture() { std::filesystem::current_path(previous_folder); }
    ExportFixture(const ExportFixture&) = delete;
    ExportFixture& operator=(const ExportFixture&) = delete;

    void Settle() {
        for (int i = 0; i < 3; ++i) driver.DrawFrame();
    }
    void Click(const std::string& text) {
        const auto at = FindFrameText(text);
        REQUIRE_MESSAGE(at.has_value(), text);
        driver.Click(*at + render::Vec2{2, 0});
        Settle();
    }
    // Scrolls down the list of moments until the one with `text` is well in sight, and clicks it.
    void ClickMoment(const std::string& text) {
        const render::Vec2 list = FindFrameText("Moments").value() + render::Vec2{0, 300};
        driver.MoveTo(list);
        driver.Scroll(100);
        for (int i = 0; i < 15; ++i) {
            Settle();
            if (const auto at = FindFrameText(text); at && at->y < list.y) break;
            driver.Scroll(-1);
        }
        Settle();
        Click(text);
    }
    void Open() {
        Click("Share");
        Click("Exportafigure");
        REQUIRE(ui.IsOpen(views::Dialog::kExport));
    }

    // Saves `file`, and returns it after checking that the dialog's command makes the same.
    std::string SaveAndReproduce(const std::string& file) {
        Click("CopySavescript");
        command = ImGui::GetClipboardText();
        Click("Save");
        while (ui.export_progress) driver.DrawFrame();
        Settle();
        // An edited figure comes with its script.
        std::filesystem::remove(std::filesystem::path(file).replace_extension(".raft"));
        REQUIRE_MESSAGE(folder.Names() == Lines{file},
                        workspace.run().document().notice().text.english());
        std::string saved = folder.Read(file).value();
        std::filesystem::remove(file);
        Click("Savescript");
        Lines words;
        std::istringstream line(command);
        for (std::string word; line >> std::quoted(word, '\'');) words.push_back(word);
        REQUIRE(words.front() == "raftarium");
        INFO(command);
        REQUIRE(cli::RunProgram({words.begin() + 1, words.end()}, {}) == 0);
        CHECK((folder.Read(file).value() == saved));
        return saved;
    }

    const std::filesystem::path previous_folder = std::filesystem::current_path();
    const exports::TemporaryFolder folder;
    core::Workspace workspace = PlayedToEnd(kPartition);
    views::UiState ui;
    InputDriver driver{workspace, ui, {1600, 900}};
    std::string command;
};

}  // namespace

TEST_CASE_FIXTURE(ExportFixture, "export: the command reproduces the default figure") {
    Click("SVG");
    CHECK(FindFrameText("![Split]("));
    const std::string svg = SaveAndReproduce("raftarium-split-1.svg");
    CHECK(Has(svg, raft::explain::TimeText(workspace.run().cluster().now())));
    CHECK(Has(svg, ">Bob<"));
    CHECK_FALSE(Has(svg, "nextIndex"));
}

TEST_CASE_FIXTURE(ExportFixture, "export: the command reproduces each choice for a figure") {
    ui.settings.custom_server_positions = {{0.123F, 0.2F}, {0.9F, 0.31F}, {0.5F, 0.877F}};
    ui.picture.selected_target = {raft::course::TargetKind::kServer, 1, 0};
    ui.settings.uses_classroom_names = true;
    Settle();
    for (const char* const choice : {"Timers", "Votes", "nextIndex", "Latestevent", "Commands",
                                     "Diagram", "Insideaserver", "PDF"})
        Click(choice);
    driver.Scroll(-100);
    Settle();
    Click("Column");
    driver.Scroll(100);
    Settle();
    CHECK(FindFrameText("\\includegraphics[width=\\linewidth]{raftarium-split-1.pdf}"));
    Click("PNG");
    (void)SaveAndReproduce("raftarium-split-1.png");
    for (const char* const flag : {"--with timers,progress", "--without votes", "--focus", "--from",
                                   "--width 88.9mm", "--select S2", "--positions 0.12:0.2,"})
        CHECK_MESSAGE(Has(command, flag), command);
    CHECK(Has(folder.Read("raftarium-split-1.raft").value(), "hide commands"));
}

TEST_CASE_FIXTURE(ExportFixture, "export: milestones and bookmarks become panels, in order") {
    const raft::sim::Position position = workspace.run().history().position();
    Click("SVG");
    for (const char* const moment : {"Bookmark:cutoff", "Bobwaselected"}) ClickMoment(moment);
    const std::string svg = SaveAndReproduce("raftarium-split-1.svg");
    CHECK(Has(svg, ">(a) cut off<"));
    // Neither the messages nor the moment on screen go away by themselves.
    CHECK_FALSE(Has(command, "--no-messages"));
    CHECK(Has(svg, ">only here<"));
    CHECK(Has(svg, "(b) Bob wins term 2: Bob was elected"));
    CHECK(Has(svg, ">(c) S3 crashes<"));
    CHECK(Has(svg, "(a) cut off: A Raft cluster"));
    CHECK(workspace.run().history().position() == position);
}

TEST_CASE_FIXTURE(ExportFixture, "export: one click draws the summary, as the command does") {
    for (const char* const choice : {"SVG", "Summary"}) Click(choice);
    const std::string svg = SaveAndReproduce("raftarium-split-1.svg");
    CHECK(Has(command, " --figure logs --at bookmarks "));
    CHECK((Has(svg, ") cut off<") && Has(svg, ">only here<") && Has(svg, ") Bob ")));
    REQUIRE(WriteFileAtomically("a.raft", std::string(kPartition) + "crash S3\nrun 7ms\n").ok());
    REQUIRE(cli::RunProgram({"render", "a.raft", "--summary", "-o", "a.svg"}, {}) == 0);
    CHECK((folder.Read("a.svg").value() == svg));
}

TEST_CASE_FIXTURE(ExportFixture,
                  "export: a saved summary opens with all panels, each listed once") {
    for (const char* const choice : {"SVG", "Summary", "Savescript"}) Click(choice);
    const std::string saved = folder.Read("raftarium-split-1.raft").value();
    driver.Press(ImGuiKey_Escape);
    workspace.NarrateLaterScripts();
    workspace.Apply(views::OpenScenario{folder.PathOf("raftarium-split-1.raft")});
    Settle();
    workspace.Apply(views::GoToTime{0});
    Settle();
    REQUIRE(workspace.run().history().now() == 0);
    Open();
    Click("Savescript");
    const std::string before_render = saved.substr(0, saved.rfind("render "));
    CHECK(folder.Read("raftarium-split-2.raft").value().starts_with(before_render));
    auto& page = ui.view_state.Of<views::HtmlPage>();
    page.is_enabled = true;
    Settle();
    CHECK(Has(page.parts[views::HtmlPage::kDialog], ". Bookmark: "));
    // Pandoc prints the Markdown's text as the caption, so it is only the title.
    CHECK(Has(page.parts[views::HtmlPage::kDialog], "![Split]("));
}

TEST_CASE_FIXTURE(ExportFixture,
                  "export: slides have the edited panels, with marks that are not red") {
    views::ExportRequest request{
        .options = {.output_path = "deck.pdf"},
        .moments = core::SummaryFigureOf(
                       workspace.run(), ui.settings.language,
                       [](const auto& /*request*/) { return render::views::FigurePreview(); })
                       .moments,
        .is_slide_deck = true};
    request.moments.at(0).caption = "My own words.";
    REQUIRE(exports::DesktopPlatform().save_figure(workspace.run(), ui, request).ok());
    const auto preview = exports::DesktopPlatform().preview_figure(workspace.run(), ui, request);
    const exports::Figure overview{
        std::const_pointer_cast<render::DisplayList>(preview.display_list)};
    CHECK(Has(exports::SvgOf(overview), "My own words."));
    const auto color_of_note = [&](bool is_summary) {
        const auto deck =
            exports::DrawDeck({{.script = ScriptOf(kPartition), .is_summary = is_summary}}, {});
        const std::string svg = exports::SvgOf(deck.value().slides.at(0).figure);
        return svg.substr(svg.rfind("fill=", svg.find(">only here<")), 14);
    };
    for (const bool is_summary : {false, true})
        CHECK(color_of_note(is_summary) == "fill=\"#0B69CC\"");
}

TEST_CASE("export: the diagram of a captioned panel begins at the previous panel") {
    core::Workspace workspace = PlayedToEnd(
        "cluster 3\ntimeout S1\nrun 30ms\nput x 1 to S1\nrun 30ms\nbookmark \"a\"\n"
        "run 10ms\ncrash S1\nbookmark \"b\" title \"Crash\" caption \"S1 crashed.\"\n");
    views::UiState ui;
    const auto figure =
        exports::DrawFigure(workspace.run(), ui,
                            {.views = {views::ViewById("diagram")},
                             .times = {{.kind = views::TimeSpec::Kind::kBookmark}}});
    const std::string svg = exports::SvgOf(figure.value());
    REQUIRE(Has(svg, ">write x=1<"));
    CHECK(svg.find(">write x=1<") == svg.rfind(">write x=1<"));
}

TEST_CASE_FIXTURE(ExportFixture, "export: an edited figure is saved with its script") {
    const auto retitle_and_save = [&](const char* title) {
        driver.Click(FindFrameText("Titlesandcaptions").value() + render::Vec2{60, 24});
        Settle();
        driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_A);
        driver.Type(title);
        Settle();
        driver.Click(FindFrameText(".svgBrowse").value() + render::Vec2{-40, 4});
        Settle();
        driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_A);
        driver.Type("mine\n");
        Settle();
        if (!ui.IsOpen(views::Dialog::kConfirmation)) return;
        driver.DrawFrame(raft::sim::kSecond);  // Or else it would be a double click.
        Click("Replace");
    };
    Click("SummaryClip");
    Click("SVG");
    retitle_and_save("First");
    CHECK(FindFrameText("itsscriptasmine.raft"));
    const std::string figure = folder.Read("mine.svg").value();
    REQUIRE(Has(figure, "First"));
    std::filesystem::remove("mine.svg");
    REQUIRE(cli::RunProgram({"render", "mine.raft"}, {}) == 0);
    CHECK((folder.Read("mine.svg").value() == figure));

    retitle_and_save("Second");
    CHECK(Has(folder.Read("mine.raft").value(), "Second"));

    // A script that someone has written or changed stays.
    REQUIRE(WriteFileAtomically("mine.raft", "# By hand\n").ok());
    retitle_and_save("Third");
    CHECK(folder.Read("mine.raft").value() == "# By hand\n");
    CHECK(Has(folder.Read("mine-2.raft").value(), "Third"));
    Click("CopySavescript");
    CHECK(std::string(ImGui::GetClipboardText()).starts_with("raftarium render mine-2.raft "));
}

TEST_CASE_FIXTURE(ExportFixture, "export: the command reproduces titles and servers") {
    Click("SVG");
    ClickMoment("Bookmark:cutoff");
    CHECK(FindFrameText("mmhigh"));
    driver.Click(FindFrameText("Titlesandcaptions").value() + render::Vec2{60, 24});
    Settle();
    driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_A);
    Settle();
    ImGui::GetIO().AddInputCharactersUTF8("Before \"it\" heals");
    Settle();
    // The check box of S3, after those of S1 and Bob.
    driver.Click(FindFrameText("Servers").value() + render::Vec2{124, 24});
    Settle();
    const std::string svg = SaveAndReproduce("raftarium-split-1.svg");
    CHECK(Has(svg, ">(a) Before &quot;it&quot; heals<"));
    CHECK(Has(svg, ">only here<"));
    CHECK(Has(svg, ">Bob<"));
    CHECK_FALSE(Has(svg, ">S3<"));
}

TEST_CASE_FIXTURE(ExportFixture, "export: only the marks and views that apply are offered") {
    CHECK(FindFrameText("Timers"));
    Click("Cluster");
    for (const char* const text : {"Timers", "Insideaserver", "Membership"})
        CHECK_FALSE_MESSAGE(FindFrameText(text), std::string(text));
    CHECK(FindFrameText("Commitmarks"));
}

TEST_CASE_FIXTURE(ExportFixture, "export: in HTML, two sliders set the time axis") {
    Click("Diagram");
    auto& page = ui.view_state.Of<views::HtmlPage>();
    page.is_enabled = true;
    Settle();
    for (const auto& [label, step] : {std::pair("Start time", "10"), std::pair("End time", "30")}) {
        page.input.key = std::string("export-sheet ") + label;
        page.input.value = step;
        Settle();
    }
    CHECK(Has(page.parts[views::HtmlPage::kDialog], "--from 10ms --to 30ms"));
}

TEST_CASE("export: a rejection is a moment, and the dialog warns of what a figure lacks") {
    core::Workspace workspace = PlayedToEnd(
        "cluster 2\ngiven S1 term 2 log [1:x=1 1:x=1 1:x=1 1:x=1 1:x=1 1:x=1 1:x=1 1:x=1 2:x=1 "
        "2:y=123]\ntimeout S1\nrun 100ms\n");
    views::UiState ui{.settings = {.figure_width_mm = 88.9F}};
    InputDriver driver{workspace, ui, {1600, 900}};
    driver.DrawFrame();
    ui.Open(views::Dialog::kExport);
    for (int i = 0; i < 4; ++i) driver.DrawFrame();
    CHECK(FindFrameText("S2rejectedAppendEntries"));
    CHECK(FindFrameText("Warning:thelogsshortenoromit"));
}

TEST_CASE_FIXTURE(ExportFixture, "export: the command reproduces a clip") {
    ui.settings.theme = render::ThemeKind::kDark;
    for (const char* const choice : {"Clip", "Captions"}) Click(choice);
    ClickMoment("Bookmark:cutoff");
    // Other labels also end with "5 s".
    const render::Vec2 label = FindFrameText("Length").value();
    driver.Click(label + render::Vec2{8, 26});
    Settle();
    CHECK(SaveAndReproduce("raftarium-split-1.gif").starts_with("GIF89a"));
    CHECK_FALSE(Has(command, "--from 0"));
    CHECK(Has(command, "--length 5s"));
    CHECK(Has(command, "--panel caption=off --theme dark"));
}

TEST_CASE_FIXTURE(ExportFixture, "export: a clip can be a recording of Play") {
    for (const char* const choice : {"Clip", "AsinPlay"}) Click(choice);
    ClickMoment("Bookmark:cutoff");
    CHECK(SaveAndReproduce("raftarium-split-1.gif").starts_with("GIF89a"));
    CHECK(Has(command, "--speed play"));
    CHECK_FALSE(Has(command, "--length"));
}

TEST_CASE_FIXTURE(ExportFixture, "export: a clip shows its progress, and Cancel writes nothing") {
    for (const char* const choice : {"Clip", "60s", "1920", "Save"}) Click(choice);
    CHECK(FindFrameText("Exporting:"));
    Click("Cancel");
    CHECK_FALSE(ui.export_progress);
    CHECK(FindFrameText("Theexportwascancelled"));
    CHECK(folder.Names().empty());
}

TEST_CASE_FIXTURE(ExportFixture, "export: choices are remembered, and no file is lost") {
    // The view comes first, because the Markdown line for an SVG file also has the word "Terms".
    for (const char* const choice : {"Terms", "SVG", "Save"}) Click(choice);
    driver.MoveTo(FindFrameText("Views").value());
    driver.Scroll(-100);
    Settle();
    for (const char* const choice : {"Column", "Save"}) Click(choice);
    driver.Press(ImGuiKey_Escape);
    Settle();
    Open();
    Click("Save");
    CHECK(folder.Names().size() == 3);
    CHECK(folder.Read("raftarium-split-2.svg").value() ==
          folder.Read("raftarium-split-3.svg").value());
    CHECK(FindFrameText("--figurering,logs,terms"));
    driver.Press(ImGuiKey_Enter);
    Settle();
    CHECK(FindFrameText("alreadyexists"));
    Click("Replace");
    CHECK(ui.last_export_path.ends_with("raftarium-split-3.svg"));
    views::UiState next_launch;
    CHECK(core::ApplySettings(core::SettingsText(ui), next_launch).empty());
    CHECK(next_launch.settings.figure_extension == ".svg");
    CHECK(next_launch.settings.figure_width_mm == ui.settings.figure_width_mm);
}

TEST_CASE("export: a figure shows the state on screen, on the pages of every built-in script") {
    const views::UiState ui;
    for (const core::Scenario& scenario : core::Scenarios()) {
        core::Workspace workspace(core::LoadBuiltin(scenario.id).value());
        (void)workspace.run().GoToPage(5);
        const views::ExportRequest request{
            .options = {.figure = {{.times = {{.kind = views::TimeSpec::Kind::kBookmark}}}}},
            .moments = {{workspace.run().history().position(), "here"}}};
        auto replay = exports::WorkspaceFor(workspace.run(), ui, request);
        REQUIRE_MESSAGE(replay.ok(), scenario.id, ": ",
                        replay.ok() ? "" : replay.error().english());
        const core::TimeSpec here = core::ParseTimeSpec("bookmark:a").value();
        REQUIRE_MESSAGE(core::GoToTime(replay.value().run(), here).ok(), scenario.id);
        CHECK_MESSAGE(
            (StateOf(replay.value().run().cluster()) == StateOf(workspace.run().cluster())),
            scenario.id);
    }
}

TEST_CASE_FIXTURE(ExportFixture, "export: Browse chooses the folder and the name") {
    std::filesystem::create_directory("talks");
    for (const char* const label : {"SVG", "Browse", "talks"}) Click(label);
    driver.Type("vote.svg\n");
    Settle();
    CHECK_FALSE(std::filesystem::exists("talks/vote.svg"));
    for (const char* const label : {"PNG", "Save"}) Click(label);
    CHECK(std::filesystem::exists("talks/vote.png"));
    ui.Close(views::Dialog::kExport);
    Settle();
    Open();
    Click("Save");
    CHECK(std::filesystem::exists("talks/raftarium-split-1.png"));
    ui.Close(views::Dialog::kExport);
    Settle();
    Open();
    driver.Type("typed\n");
    Settle();
    CHECK(std::filesystem::exists("talks/typed.png"));
}

#ifdef __linux__
TEST_CASE_FIXTURE(ExportFixture, "export: Copy image runs the desktop's tool, or says why not") {
    const std::string path = Environment("PATH");
    const std::string display = Environment("WAYLAND_DISPLAY");
    // `script` stands in for the tool. If it is empty, the tool is missing.
    const auto copy_with = [&](const std::string& tool, const std::string& script) {
        if (!script.empty()) {
            REQUIRE(WriteFileAtomically(tool, "#!/bin/sh\n" + script).ok());
            std::filesystem::permissions(tool, std::filesystem::perms::owner_all);
        }
        setenv("PATH", (script.empty() ? "." : ".:" + path).c_str(), 1);
        setenv("WAYLAND_DISPLAY", tool == "wl-copy" ? "wayland-0" : "", 1);
        Click("Copyimage");
        setenv("PATH", path.c_str(), 1);
        setenv("WAYLAND_DISPLAY", display.c_str(), 1);
        return ui.toast_text;
    };
    for (const std::string tool : {"xclip", "wl-copy"}) {
        CHECK(Has(copy_with(tool, ""), "needs " + tool));
        CHECK(copy_with(tool, "cat >$0.png; sleep 3 &") == "The image was copied.");
        CHECK(Has(folder.Read(tool + ".png").value(), "IEND"));
        CHECK(copy_with(tool, "echo no display >&2; exit 1").ends_with(": no display"));
    }
    CHECK(Has(copy_with("xclip", "sleep 600"), "xclip did not respond"));
}
#endif

TEST_CASE("screenshot: its notice stays off the cluster and the caption") {
    core::Workspace workspace = PlayedToEnd(kPartition);
    views::UiState ui;
    InputDriver driver{workspace, ui};
    driver.DrawFrame();
    ui.toast_text = "Saved as a.png";
    driver.DrawFrame();
    CHECK(ui.layout.tabbed_panel.Contains(FindFrameText("Savedasa.png").value()));
}

TEST_CASE("screenshot: the captured frame has no menu and no toast") {
    core::Workspace workspace = PlayedToEnd(kPartition);
    views::UiState ui;
    InputDriver driver{workspace, ui};
    driver.DrawFrame();
    ui.Open(views::Dialog::kShareMenu);
    ui.recording_state = views::Recording::kOn;
    driver.DrawFrame();
    driver.DrawFrame();
    REQUIRE(FindFrameText("Takeascreenshot"));
    driver.Press(ImGuiKey_F8);
    ui.toast_text = "Earlier toast";
    driver.DrawFrame();
    CHECK(ui.screenshot.has_value());
    for (const char* const text : {"Takeascreenshot", "Earliertoast", "Recording."})
        CHECK_FALSE_MESSAGE(FindFrameText(text), std::string(text));
}

TEST_CASE_FIXTURE(ExportFixture, "export: partial positions apply only if the command gives them") {
    ui.settings.custom_server_positions = {{0.1F, 0.9F}};
    Click("SVG");
    (void)SaveAndReproduce("raftarium-split-1.svg");
    CHECK_FALSE(Has(command, "--positions"));
    const auto figure_with = [&](const std::string& positions) {
        REQUIRE(cli::RunProgram({"render", "raftarium-split-1.raft", "-o", "a.svg", "--figure",
                                 "ring", "--positions", positions},
                                {}) == 0);
        return folder.Read("a.svg").value();
    };
    CHECK((figure_with("0.1:0.9") != figure_with("0.9:0.1")));
}

TEST_CASE_FIXTURE(ExportFixture, "export: a slide's figure has its view, or says that it cannot") {
    const auto choose_figure_on = [&](std::string_view view_id) {
        ui.dialogs.clear();
        for (std::size_t page = 1; workspace.run().narration().slide.view_id != view_id; ++page) {
            REQUIRE(page < 40);
            workspace.Apply(views::GoToSlide{page});
        }
        Settle();
        ui.Open(views::Dialog::kExport);
        Settle();
        Click("FigureSummary");
        Settle();
    };
    workspace.Apply(views::OpenScenario{"lecture-1"});
    Settle();
    choose_figure_on("architecture");
    CHECK(FindFrameText("andnotthisslide"));
    choose_figure_on("roles");
    CHECK(FindFrameText("--figureroles"));
}

#ifdef __linux__
TEST_CASE_FIXTURE(ExportFixture, "export: a PowerPoint file shows its progress, and has Cancel") {
    constexpr const char* kSlowPandoc =
        "#!/bin/sh\n[ \"$1\" = --version ] && echo pandoc 3.0 || sleep 60\n";
    REQUIRE(WriteFileAtomically("pandoc", kSlowPandoc).ok());
    std::filesystem::permissions("pandoc", std::filesystem::perms::owner_all);
    const std::string path = Environment("PATH");
    setenv("PATH", (".:" + path).c_str(), 1);
    for (const char* const choice : {"Slides", "PPTXEachstep", "Save"}) {
        Click(choice);
        Settle();  // A frame in which the preview enlarges the font atlas cannot be read.
    }
    CHECK(FindFrameText("Exporting:"));
    Click("Cancel");
    setenv("PATH", path.c_str(), 1);
    CHECK_FALSE(ui.export_progress);
    CHECK(folder.Names() == Lines{"pandoc"});
}
#endif

}  // namespace app::export_test

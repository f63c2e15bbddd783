// Prints the screen position of a word in an autosaved run, for tests that click on it.
//
// Usage: locate_text FILE WIDTHxHEIGHT PANEL WORD [WHY]
//
// FILE is an autosave, or "start" for the start page. PANEL is top, actions, stage, logs,
// dock, transport, all or menu, or events or server for the dock with that tab selected.
// WHY first asks for the cause of the last event line that contains it; for
// a menu it gives the clicked server and position, as in S3@640,400. Prints "x y", the center of
// the last match (in a menu, the first). Exits with 1 if there is no match.
#include <cstdio>
#include <string>

#include "app/core/scripts/scenarios.h"
#include "app/core/workspace/open_script.h"
#include "app/export/images/offscreen.h"
#include "render/actions/cluster_actions.h"
#include "render/screen/screen.h"
#include "render/state/layout.h"
#include "render/state/view_kinds.h"
#include "tests/screen/frame_text.h"

namespace app {

namespace views = render::views;

namespace {

render::Rect PanelOf(const std::string& name, const views::ScreenLayout& layout,
                     render::Vec2 size) {
    if (name == "top") return layout.top_bar;
    if (name == "actions") return layout.action_bar;
    if (name == "stage") return layout.main_view;
    if (name == "logs") return layout.logs;
    if (name == "dock" || name == "events" || name == "server") return layout.tabbed_panel;
    if (name == "transport") return layout.playback_bar;
    return {{0, 0}, size};
}

core::LoadedScript AsShown(core::LoadedScript script, bool is_autosave) {
    if (is_autosave) script.kind = core::RunKind::kSandbox;
    script.is_resumed = is_autosave;
    return script;
}

int Find(const std::string& file, exports::PixelSize size, const std::string& panel,
         const std::string& word, const std::string& why) {
    const bool start = file == "start";
    auto script = core::LoadScript(start ? core::kDefaultScenario : file);
    if (!script.ok()) return 2;
    core::Workspace workspace(AsShown(std::move(script.value()), /*is_autosave=*/!start));
    // The window does not say that it has resumed a run, and its caption has another height.
    workspace.run().document().MarkNoticeOutdated();
    views::UiState ui;
    if (start) workspace.OpenScreen(views::Screen::kStart);
    if (const auto tab = views::FindViewById(panel == "dock" ? "events" : panel))
        ui.settings.dock_view = *tab;
    ui.lists_events = panel == "events";
    const bool menu = panel == "menu";
    unsigned server = 0;
    if (menu && std::sscanf(why.c_str(), "S%u@%f,%f", &server, &ui.picture.menu_position.x,
                            &ui.picture.menu_position.y) == 3) {
        ui.picture.menu_target = {raft::course::TargetKind::kServer, server - 1, 0};
    } else if (!why.empty()) {
        for (const raft::explain::EventLine& line :
             workspace.run().document().recent_events().Lines(false, raft::explain::Translator())) {
            if (line.sentence.find(why) == std::string::npos) continue;
            ui.why_event_id = line.event.id;
            ui.picture.selected_target = {raft::course::TargetKind::kEvent, line.event.id, 0};
        }
    }
    exports::OffscreenRenderer screen(size);
    for (int i = 0; i < 5; ++i) screen.Frame(workspace, ui);
    const render::Rect area = PanelOf(
        panel, ui.layout, {static_cast<float>(size.width), static_cast<float>(size.height)});
    bool found = false;
    render::Vec2 at;
    const FrameText picture = ReadFrameText();
    // A menu is the window that lies over all others.
    const std::size_t top = picture.words.empty() ? 0 : picture.words.back().window;
    for (const DrawnWord& written : picture.words) {
        if (menu && (written.window != top || found)) continue;
        if (written.text != word || !area.Contains(written.box.center())) continue;
        found = true;
        at = written.box.center();
    }
    if (found) std::printf("%d %d\n", static_cast<int>(at.x), static_cast<int>(at.y));
    return found ? 0 : 1;
}

}  // namespace

}  // namespace app

int main(int argc, char** argv) {
    int width = 0;
    int height = 0;
    if (argc < 5 || std::sscanf(argv[2], "%dx%d", &width, &height) != 2) return 2;
    return app::Find(argv[1], {width, height}, argv[3], argv[4], argc > 5 ? argv[5] : "");
}

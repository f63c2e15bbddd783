// The options of `raftarium render`, and the user-interface state that they describe.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/cli/common_flags.h"
#include "app/export/figure.h"
#include "app/export/video.h"
#include "render/views/ui_state.h"
#include "render/views/views.h"

namespace app {

// One --panel flag: opens or closes the panel whose visibility is stored in `panel`.
struct PanelSwitch {
    bool render::UiState::*panel = nullptr;
    bool open = false;
};

// At most one of `figure` and `video` is set. With neither, the output is a screenshot.
struct RenderOptions {
    std::string file{};
    ScriptFlags script{};
    std::string out{};             // Empty: produce what the script's `render` lines ask for.
    std::string out_dir{};         // The directory for the files of those lines.
    std::optional<TimeSpec> at{};  // Time of a screenshot. Default: the end of the script.
    std::optional<std::uint32_t> page{};  // Show this page of the script (from 1).
    PixelSize size{1600, 900};
    render::ThemeKind theme = render::ThemeKind::kLight;
    raft::Language language = raft::Language::kEnglish;
    render::Target select{};
    std::optional<render::ViewKind> view{};   // The view in the dock.
    std::optional<render::ViewKind> stage{};  // The main view.
    bool class_names = false;                 // Name the servers like pupils of a class.
    bool alone = false;                       // Draw only the main view.
    std::vector<PanelSwitch> panels{};
    std::optional<FigureOptions> figure{};
    bool text_as_paths = false;
    std::optional<VideoOptions> video{};
};

// Parses and validates the arguments of `render`.
[[nodiscard]] EarlyExit ParseRenderOptions(CommandLine& args, RenderOptions& options);

// Returns the UI state for the screenshot, figure or video that `options` describes.
[[nodiscard]] render::UiState UiStateFor(const RenderOptions& options, const LoadedScript& script);

}  // namespace app

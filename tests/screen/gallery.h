// The list of all pages and panels of the UI, with the steps that open each.
//
// gallery_test.cpp draws each of them in every theme, language and size.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "app/core/workspace/workspace.h"
#include "render/state/ui_state.h"

namespace app {

namespace views = render::views;

struct GalleryPage {
    std::string name{};        // "dock-terms"; also names its screenshot.
    std::string scenario{};    // Played to its end,
    raft::sim::Micros at = 0;  // or to this time if it is not 0.
    std::function<void(core::Workspace& workspace, views::UiState& ui)> open{};
};

[[nodiscard]] std::vector<GalleryPage> Gallery();

}  // namespace app

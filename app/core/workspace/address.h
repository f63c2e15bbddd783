// Where a link leads, and the address of what is on screen.
#pragma once

#include <string>

#include "app/core/workspace/workspace.h"
#include "render/state/ui_state.h"

namespace app::core {

struct LinkContext {
    // The link leads to a place in the user's own work: a lesson keeps their answers, and an open
    // run stays open.
    bool is_for_student = false;
    bool is_revisit = false;  // The link is a result of `AddressOf`, as after Back or a reload.
    bool is_on_top = false;   // As in `views::OpenScenario`.
    std::string downloaded_path{};  // Where the script of a `src` link is, if anywhere.
};

// Shows the target of the link `text`; "#" is the start page. On failure, puts the error in
// `UiState::toast_text`.
void OpenLink(Workspace& workspace, views::UiState& ui, const std::string& text,
              const LinkContext& context = {});

// Returns the link, from its "#", to the current screen and script. It has none of the user's
// answers or actions. Returns "" while a script is being opened, and in a bare view. A tool
// without an address has that of the screen below it.
[[nodiscard]] std::string AddressOf(const Workspace& workspace, const views::UiState& ui);

}  // namespace app::core

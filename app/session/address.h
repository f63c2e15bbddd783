// Opens links, and names what is on screen for the address bar of the web app.
#pragma once

#include <string>

#include "app/session/package_player.h"
#include "app/session/workspace.h"
#include "render/state/ui_state.h"

namespace app::session {

struct LinkContext {
    // The link leads to a place in the user's own work: a lesson keeps their answers, and an open
    // run stays open. An assignment (a lesson of a package or a teacher) is not opened beyond its
    // first unanswered question, whose answer the next page would reveal.
    bool is_for_student = false;
    bool is_revisit = false;  // The link is a result of `AddressOf`, as after Back or a reload.
    const PackagePlayer* package = nullptr;  // Its lessons take precedence. Not owned.
    std::string downloaded_path{};           // Where the script of a `src` link is, if anywhere.
};

// Shows the target of the link `text`; "#" is the start page. On failure, puts the error in
// `UiState::toast_text`.
void OpenLink(Workspace& workspace, views::UiState& ui, const std::string& text,
              const LinkContext& context = {});

// Returns the link, from its "#", to the page and script on screen. It has none of the user's
// answers or actions. Returns "" while a script is being opened, and in a bare view.
[[nodiscard]] std::string AddressOf(const Workspace& workspace, const views::UiState& ui,
                                    const PackagePlayer* package);

}  // namespace app::session

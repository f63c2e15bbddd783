// Where a link leads, and the address of what is on screen.
#pragma once

#include <string>

#include "app/core/workspace/open_script.h"
#include "app/core/workspace/workspace.h"
#include "render/state/ui_state.h"

namespace app::core {

struct LinkContext {
    // The link leads to a place in the user's own work: a lesson keeps their answers, and an open
    // run stays open.
    bool is_for_student = false;
    bool is_on_top = false;  // As in `views::OpenScenario`.
    // It is the address of a page or an embedded view, so a failure takes the place of its target.
    bool is_address = false;
    Downloads downloads{};  // For a `src` link.
};

// Shows the target of the link `text`; "#" is the start page. Unless it is an address, a failure
// that comes at once is returned, and a later one becomes the notice.
Result<Done> OpenLink(Workspace& workspace, views::UiState& ui, const std::string& text,
                      const LinkContext& context = {});

// Returns the link, from its "#", to the current screen and script. It has none of the user's
// answers or actions. A tool without an address has that of the screen below it, and a run without
// one has that of the start page. Returns "" in a bare view and after a failure.
[[nodiscard]] std::string AddressOf(const Workspace& workspace, const views::UiState& ui);

// Returns a text that changes when the browser's history needs a new entry: with the screen, the
// run and the page of a lesson. Any other script has one entry for all its pages, and so has a
// lesson on top of another run, so that Back returns as Escape does. Returns "" while a run is
// being opened.
[[nodiscard]] std::string PlaceName(const Workspace& workspace);

}  // namespace app::core

// `AuthoringQueries`: what the authoring dialog asks the workspace when it opens.
#pragma once

#include <functional>

namespace render::views {

// Kept in `UiState::view_state`, where the app sets it for each frame.
struct AuthoringQueries {
    // Returns whether the script can take a new step at the current position.
    std::function<bool()> can_add_step = [] { return true; };
};

}  // namespace render::views

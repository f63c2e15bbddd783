// `EditedPanel`: what the user has done to one panel in the export dialog.
#pragma once

#include <cstdint>
#include <optional>

#include "render/state/intent.h"

namespace render::views {

// The texts that a moment gets if the user makes it a panel.
struct PanelWording {
    raft::LocalizedText title{};
    raft::LocalizedText caption{};

    bool operator==(const PanelWording&) const = default;
};

// A panel that the user has added, removed or reworded. It lasts while the run is open, and
// applies whenever the current branch has its moment.
struct EditedPanel {
    bool is_in_summary = false;  // Otherwise it is in the figure.
    FigureMoment panel{};
    std::optional<PanelWording> wording{};
    bool has_typed_title = false;
    bool has_typed_caption = false;
    bool is_chosen = true;
    std::uint64_t moment_hash = 0;  // Of all that determines the state at the panel's position.

    bool operator==(const EditedPanel&) const = default;
};

}  // namespace render::views

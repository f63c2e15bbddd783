// The moments that the export dialog offers, and the panels that the user has made of them.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "render/state/edited_panel.h"
#include "render/state/export_options.h"
#include "render/state/view.h"

namespace render::views {

// What the panels of a figure show.
struct FigureChoices {
    std::vector<ViewKind> views{};  // In the order in which they were chosen.
    // The marks that have been switched. The others follow the window.
    std::map<raft::sim::ScreenPart, bool> marks{};
    bool shows_messages = true;
    bool shows_focus = false;
    bool lists_fields = false;
    bool hides_clients = false;  // Their lanes in a sequence diagram, and then also their cards.
    bool hides_commands = false;

    bool operator==(const FigureChoices&) const = default;
};

// What the dialog would propose for a moment that the user has edited.
struct UneditedPanel {
    bool is_chosen = false;
    std::string title{};  // This and the caption are empty if they are no longer known.
    std::string caption{};
};

// A milestone, a rejection, a bookmark, a step of the summary or the current position.
struct OfferedMoment {
    raft::sim::EventId event = 0;  // The last event before it.
    Micros at = 0;
    std::string text{};
    std::string bookmark{};
    // For a milestone, set only once it has been chosen, because finding it replays the run.
    std::optional<raft::sim::Position> position{};
    bool is_chosen = false;
    Micros story_start = at;  // For the end of an election: when the first one in a row began.
    std::optional<FigureMoment> panel{};  // Set when it is first chosen, and kept if it is dropped.
    std::optional<PanelWording> wording{};  // Unset for a bookmark or a step of the summary.
    std::optional<EditedPanel> edit{};      // A copy of its record in the workspace.
    UneditedPanel unedited{};               // Valid if it has one.
};

// Changes with the script, the cursor, the contents of its branch, the language and the annotations
// on screen.
inline auto RunVersionOf(const View& view) {
    const raft::sim::History& history = view.app_state.history;
    const raft::sim::Branch& branch = history.branches()[history.branch()];
    return std::tuple(history.branch(), history.position(), branch.end_position,
                      branch.overwrite_count, history.change_count(), history.restart_count(),
                      view.ui.settings.language, view.app_state.annotations,
                      view.app_state.edited_panels);
}
using RunVersion = decltype(RunVersionOf(std::declval<View>()));

// The choices that are valid only while the run and its position stay the same.
struct ExportRange {
    RunVersion version{};
    std::vector<OfferedMoment> moments{};  // In order. At least one is chosen.
    std::size_t current_index = 0;
    std::size_t first_listed_index = 0;
    std::optional<std::size_t> scroll_index{};  // Of the moment that the list is yet to scroll to.
    bool is_slider_held = false;
    double typing_ends_at = 0;  // In the seconds of `ImGui::GetTime`.
    Micros clip_start = 0;
    Micros clip_end = 0;
    // The time axis of a figure with one panel, and the moment for which it was proposed.
    Micros axis_start = 0;
    Micros axis_end = 0;
    const OfferedMoment* axis_moment = nullptr;
    std::set<raft::NodeId> hidden_servers{};
    std::optional<ExportRequest> previewed_request{};
    FigurePreview preview{};
};

// The summary is a second figure, which begins with the run's own panels, views and marks.
struct SummaryExport {
    ExportRange range{};
    FigureChoices choices{};
    FigureChoices proposed_choices{};
    raft::LocalizedText warning{};
};

// These return the choices for the run as it is now. They are proposed again when it changes.
[[nodiscard]] ExportRange& CurrentExportRange(const View& view);
[[nodiscard]] SummaryExport& CurrentSummaryExport(const View& view);

// Returns the index of the first chosen moment, or else the number of moments.
[[nodiscard]] std::size_t FirstPanelIndex(const ExportRange& range);
// Makes the moment with this index a panel.
void ChoosePanel(const View& view, ExportRange& range, std::size_t index);
// Records that the user has edited the panel of `moment`, which was `before`.
void NotePanelEdit(const View& view, bool is_summary, const UneditedPanel& before,
                   OfferedMoment& moment);
[[nodiscard]] bool HasEditedPanels(const ExportRange& range);
// Returns the panels of the summary in order, or none unless the user has edited them.
[[nodiscard]] std::vector<FigureMoment> EditedSummaryPanels(const View& view);

// A clip shows what happens at its first and its last moment.
[[nodiscard]] Micros ClipStartFor(Micros at);
[[nodiscard]] Micros ClipEndFor(const View& view, Micros at);

}  // namespace render::views

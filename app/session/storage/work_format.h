// The parts of a piece of work that are not commands, as JSON: its record, drafts and panels.
//
// When they are read, a field that is missing, or has another type, keeps its default.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/session/storage/work_store.h"
#include "render/state/edited_panel.h"
#include "render/state/step_drafts.h"

namespace app::session {

// Returns one line, without a newline.
[[nodiscard]] std::string FormatRecord(WorkRecord record);
// Returns nullopt unless `line` is a JSON object.
[[nodiscard]] std::optional<WorkRecord> ParseRecord(std::string_view line);

// Returns one line, or "" if nothing has been typed.
[[nodiscard]] std::string FormatDrafts(const render::views::StepDrafts& drafts);
// The result needs `StepDrafts::OnScript`.
[[nodiscard]] render::views::StepDrafts ParseDrafts(std::string_view line);

// Begins the comment line of a script that holds one edited panel.
constexpr std::string_view kPanelPrefix = "# edited-panel: ";
// Returns `script` with a line for each of `panels` at its end, in place of those that it had.
[[nodiscard]] std::string WithPanels(std::string_view script,
                                     std::vector<render::views::EditedPanel> panels);
// Returns the panels of `script`, which is untrusted.
[[nodiscard]] std::vector<render::views::EditedPanel> PanelsIn(std::string_view script);

}  // namespace app::session

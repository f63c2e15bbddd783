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

// Returns a line that begins with `kPanelPrefix` for each of `panels`.
[[nodiscard]] std::string FormatPanels(std::vector<render::views::EditedPanel> panels);
// Returns the first 200 readable panels of `lines`, which are untrusted. So are their positions.
[[nodiscard]] std::vector<render::views::EditedPanel> ParsePanels(std::string_view lines);

}  // namespace app::session

// The record of a piece of work, as JSON.
//
// When it is read, a field that is missing, or has another type, keeps its default.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "app/session/storage/work_store.h"

namespace app::session {

// Returns one line, without a newline.
[[nodiscard]] std::string FormatRecord(WorkRecord record);
// Returns nullopt unless `line` is a JSON object.
[[nodiscard]] std::optional<WorkRecord> ParseRecord(std::string_view line);

}  // namespace app::session

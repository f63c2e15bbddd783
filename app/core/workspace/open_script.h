// Opens a script by its name: a file, a link or a built-in id.
#pragma once

#include <string>

#include "app/core/scripts/scenarios.h"
#include "app/os/result.h"

namespace app::core {

// Loads `source` as a file if one exists, otherwise as a link or a built-in id.
[[nodiscard]] Result<LoadedScript> LoadScript(const std::string& source);
// Like `LoadScript`, but recovers the valid prefix of a damaged script.
[[nodiscard]] OpenedScript OpenScript(const std::string& source);
// Like `OpenScript`, for a name that was chosen or typed in the window. A built-in scenario takes
// precedence over a file of that name.
[[nodiscard]] OpenedScript OpenChosenScript(const std::string& source);

}  // namespace app::core

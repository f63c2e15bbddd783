// Opens a script by its name: a file, a link or a built-in id.
#pragma once

#include <map>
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

// What the browser has downloaded from each URL, or why it could not.
using Downloads = std::map<std::string, Result<std::string>>;
[[nodiscard]] Result<LoadedScript> DownloadedScript(const std::string& url,
                                                    const Downloads& downloads);

}  // namespace app::core

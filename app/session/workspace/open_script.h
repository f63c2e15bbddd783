// Opens a script by its name: a file, a link or a built-in id. Resumes saved sessions.
#pragma once

#include <string>

#include "app/os/result.h"
#include "app/session/scripts/scenarios.h"
#include "app/session/storage/work_store.h"

namespace app::session {

// Loads `source` as a file if one exists, otherwise as a link or a built-in id.
[[nodiscard]] Result<LoadedScript> LoadScript(const std::string& source);
// Like `LoadScript`, but recovers the valid prefix of a damaged script.
[[nodiscard]] OpenedScript OpenScript(const std::string& source);
// Like `OpenScript`, for the `path_or_id` of a script that has been open. A built-in scenario takes
// precedence over a file of that name, and an autosaved script may be larger than a link.
[[nodiscard]] OpenedScript OpenChosenScript(const std::string& source);
// Returns the script from which a saved session began, if it can be loaded; otherwise `script`.
[[nodiscard]] LoadedScript OriginalOf(const LoadedScript& script);
// Returns whether `script` has lines that a history may lack: questions and slides and, unless it
// is built in, captions, notes and whatever else its pages show.
[[nodiscard]] bool HasAuthoredLines(const LoadedScript& script);

// Turns a saved session that was left on a page back into its script, with that page and the
// answers. Unless `is_trusted`, it leads to no file, because it could name any. REQUIRES: `script`
// is a saved session.
void ResumeSession(LoadedScript& script, bool is_trusted);
// The same for the autosave with `record`.
void ResumeWork(LoadedScript& script, const WorkRecord& record);

}  // namespace app::session

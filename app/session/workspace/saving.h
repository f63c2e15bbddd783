// What Save writes, under which name, and when it asks before it replaces a file.
#pragma once

#include <string>
#include <string_view>

#include "app/session/workspace/work.h"

namespace app::session {

// Returns a plain script that replays `run`. If its script `HasAuthoredLines` and the user has not
// acted, returns that script as it is written. REQUIRES: the run does not start from a cluster
// copy.
[[nodiscard]] std::string ScriptToSave(const Run& run);

// Returns the path of the work's file, unless saving would discard lines of its script. Otherwise,
// or if it has no file, returns an unused path.
[[nodiscard]] std::string ProposedSavePath(const Work& work);

// Returns whether the script `saved` has fewer clusters, pages, choices, notes, slide titles or
// points than `source`.
[[nodiscard]] bool OmitsSteps(std::string_view source, std::string_view saved);

// Returns the question to ask before `text`, a script of `work`, replaces the existing file at
// `path`. It is empty if that is the work's own file, unchanged, and `text` has all that it has.
[[nodiscard]] raft::MsgId WhyAskBeforeSaving(const Work& work, const std::string& path,
                                             std::string_view text);

}  // namespace app::session

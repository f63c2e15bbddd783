// Where exported files go, and which files they may replace.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "app/os/result.h"

namespace app::core {

// Checks that `bytes` may overwrite the user-supplied `path`. Returns an error if the existing file
// is one of the inputs in `input_paths`, or is of another type, that is, it neither has the
// extension of `example_name` nor starts like `bytes`.
[[nodiscard]] Result<Done> CheckSafeToOverwrite(const std::string& path,
                                                const std::vector<std::string>& input_paths,
                                                const std::string& example_name,
                                                std::string_view bytes);

// The default directory for exports: the current one if it is writable, else the home directory.
[[nodiscard]] std::string ExportFolder();

// Replaces a leading "~" by the home directory, as a shell does.
[[nodiscard]] std::string WithHomeExpanded(const std::string& typed_path);

// Expands "~", resolves a relative path against `ExportFolder()`, and appends `extension` if
// missing.
[[nodiscard]] std::string FullPath(const std::string& typed_path, const std::string& extension);

// Returns `folder`/raftarium-TITLE-N with the extension `extension`. N is the first number for
// which neither that file nor its .raft companion exists.
[[nodiscard]] std::string UnusedPath(const std::string& title, const std::string& folder,
                                     const std::string& extension = ".raft");

}  // namespace app::core

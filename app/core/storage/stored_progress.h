// The JSON form of a student's progress, and the migration of its earlier forms.
//
// The settings file, the browser's localStorage and a progress file all hold an object with the
// members "format" and "progress". A progress file has no others, and begins with these two.
//
// To add a key or to change its meaning, raise `kStorageFormat`, migrate the previous format in
// `ProgressIn`, and add a sample to tests/released. A program drops the keys that it does not know.
#pragma once

#include <string>

#include "app/os/json_line.h"
#include "app/os/result.h"
#include "raft/course/catalog/student_progress.h"

namespace app::core {

// The format of the settings and the progress.
inline constexpr int kStorageFormat = 2;

// Whether a later release has written `stored`. It must then not be overwritten.
[[nodiscard]] bool HasNewerFormat(const Json& stored);

// Returns the value of the member "progress". Equal progress gives equal JSON.
[[nodiscard]] Json JsonOfProgress(const raft::course::StudentProgress& progress);
// Returns the progress in `stored`, which is untrusted. Invalid parts are ignored, and a newer
// format gives an empty result.
[[nodiscard]] raft::course::StudentProgress ProgressIn(const Json& stored);

// Returns the text of a progress file, which is also what the browser's tabs share.
[[nodiscard]] std::string ProgressText(const raft::course::StudentProgress& progress);
// Whether the file at `path` begins like a progress file of any format.
[[nodiscard]] bool IsProgressFile(const std::string& path);
// Returns an error if the file is unreadable or damaged, or has a newer format.
[[nodiscard]] Result<raft::course::StudentProgress> ReadProgressFile(const std::string& path);

}  // namespace app::core

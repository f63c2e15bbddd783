// Exports lessons for students: one HTML file that contains the web app, or a SCORM 1.2 package.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "app/os/result.h"
#include "app/session/workspace/workspace.h"
#include "render/state/intent.h"

namespace app::exports {

// Reads the file standalone.html of the web app's build. Returns an error, which says how to build
// it, if it is missing or was built from other sources than this program.
[[nodiscard]] Result<std::string> ReadWebApp(const std::string& web_app_path);

struct EncodedPackage {
    std::string bytes{};
    std::vector<std::string> unscored_names{};  // See `PackagePlayer::UnscoredScripts`.
};

// Returns the HTML file or, if `package.is_scorm`, the ZIP archive. Returns an error if
// `ReadWebApp` fails, or if `PackagePlayer::Load` rejects the package.
[[nodiscard]] Result<EncodedPackage> EncodePackage(const render::views::Package& package,
                                                   const std::string& web_app_path);

// Returns a warning about `package`, which was saved as `path`, if it has questions that earn
// nothing, or if Moodle with its default settings would refuse the upload.
[[nodiscard]] std::optional<raft::LocalizedText> PackageWarning(const EncodedPackage& package,
                                                                const std::string& path);

// Writes the result of `EncodePackage` under an unused name in the export folder, and reports the
// outcome as the session's notice.
void SavePackage(session::Workspace& workspace, const render::views::Package& package,
                 const std::string& web_app_path);

// Returns the path of standalone.html in an installation or a checkout, given the path of the
// desktop program. The file may not exist.
[[nodiscard]] std::string WebAppPathFor(const std::string& executable_path);

}  // namespace app::exports

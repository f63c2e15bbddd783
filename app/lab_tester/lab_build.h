// Builds a solution of the MIT 6.5840 Raft lab together with the harness in lab/.
//
// The build uses the student's Go and `go build -overlay`, so it changes neither the student's
// folder nor the Go installation.
//
// testing/synctest alone does not make a run repeatable, so the overlay also edits copies of the Go
// runtime's sources (lab/overlay/edits.txt). If the edits do not fit a release of Go, the tester
// still works, but a run may not repeat. Raftarium contains none of MIT's code.
#pragma once

#include <functional>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "app/os/result.h"

namespace app::lab_tester {

struct LabSource {
    std::string_view path{};  // Relative to app/lab_tester/lab: "harness/main.go".
    std::string_view bytes{};
};

// Returns the embedded files of app/lab_tester/lab, sorted by path.
[[nodiscard]] std::span<const LabSource> LabSources();

// Returns whether the work should end early. It is called at least every 50 ms.
using CancelCheck = std::function<bool()>;

// An executable that runs one plan against a solution.
struct LabProgram {
    // A temporary folder, which is removed with the last copy of this pointer.
    std::shared_ptr<const std::string> work_folder{};
    std::string executable{};
    std::string module_folder{};  // The folder of the solution's go.mod, with forward slashes.
    std::vector<std::string> package_subfolders{};  // Those of the Raft package, such as "logs".
    std::string go_version{};                       // Such as "go1.26.3".
    // Whether the runtime overlay fits this Go. Without it, a seed does not determine a run.
    bool is_deterministic = false;
    // How the lab's tester of that year treats the apply channel.
    bool calls_cond_install_snapshot = false;  // 2021 and 2022.
    bool skips_repeated_applies = false;       // 2021.
};

// Builds the Raft package in `folder`, or in its src/raft, src/raft1, raft or raft1. Returns an
// error if there is none, if Go is missing or older than 1.25, or with the compiler's messages.
[[nodiscard]] Result<LabProgram> BuildLab(const std::string& folder, const CancelCheck& canceled);

}  // namespace app::lab_tester

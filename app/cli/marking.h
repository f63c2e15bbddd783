// `raftarium run CHALLENGE SUBMISSION...`: gives each student's run a verdict.
#pragma once

#include <optional>
#include <span>
#include <string>

#include "app/core/scripts/scenarios.h"

namespace app::cli {

// Loads the first of several operands of `run`. Returns nullopt if it may be a JSON trace.
[[nodiscard]] std::optional<Result<core::LoadedScript>> LoadChallengeToMark(
    const std::string& source);

struct Marks {
    std::string text{};  // One line for each submission.
    bool are_all_solved = true;
};

// A submission is a saved run, a link, or a file that contains a link. Only a fault of `challenge`
// is an error.
[[nodiscard]] Result<Marks> Mark(const core::LoadedScript& challenge,
                                 std::span<const std::string> submissions, bool as_json,
                                 raft::Language language);

}  // namespace app::cli

// Words the user's actions as the question that they ask.
#pragma once

#include <span>
#include <string_view>

#include "raft/base/i18n.h"
#include "raft/sim/cluster/command.h"

namespace raft::course {

// A side run's history has a branch without the user's actions, whose name is this and a number.
inline constexpr std::string_view kUnchangedBranchPrefix = "unchanged-";

// Returns "What if S1 crashes and S2 times out?", naming at most two of `actions`. If one of
// those has no wording, both are quoted as script lines.
[[nodiscard]] LocalizedText WhatIfTitle(std::span<const sim::Command> actions);

}  // namespace raft::course

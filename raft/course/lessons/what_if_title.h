// Describes the user's actions as a "What if ...?" title.
#pragma once

#include <span>

#include "raft/base/i18n.h"
#include "raft/sim/types/command.h"

namespace raft::course {

// Returns "What if S1 crashes and S2 times out?", naming at most two of `actions`. If one of
// those has no wording, it names none.
[[nodiscard]] LocalizedText WhatIfTitle(std::span<const sim::Command> actions);

}  // namespace raft::course

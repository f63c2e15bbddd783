// The output of `raftarium run --rounds`: the captions that a class sees at each press of Step.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "raft/base/i18n.h"
#include "raft/sim/history/history.h"
#include "raft/sim/history/script_runner.h"

namespace app::cli {

// Runs the script of `runner` round by round, and passes the captions to `emit`. Repetitions of an
// idle round are only counted, and the list of a very long run ends early; the text says both.
void ListRounds(raft::sim::History& history, raft::sim::ScriptRunner& runner,
                raft::Language language, const std::function<void(std::string_view)>& emit);

// The line that follows a jump to another time or branch.
[[nodiscard]] std::string JumpSeparator(const raft::sim::History& history, raft::Language language);

}  // namespace app::cli

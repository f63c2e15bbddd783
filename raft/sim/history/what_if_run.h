// What-if comparison: the original run, and beside it the same run with additional actions.
//
// Both are copies, so the source history (for example, a lesson in progress) is not affected.
#pragma once

#include <deque>
#include <optional>
#include <vector>

#include "raft/sim/history/history.h"

namespace raft::sim {

class WhatIfRun {
  public:
    // Both runs start at the cursor of `history`.
    explicit WhatIfRun(const History& history) : first_(history) {}

    // The original run. Until the first action, moving its cursor chooses where the runs diverge.
    [[nodiscard]] History& first() { return first_; }
    // The alternative run, at the same time.
    [[nodiscard]] const Cluster& second() const { return second_ ? *second_ : first_.cluster(); }
    // The actions executed only in the alternative run, in order.
    [[nodiscard]] const std::vector<Command>& actions() const { return actions_; }

    // Executes an action in the alternative run. A refused action changes nothing.
    Status Do(const Command& command);
    // Advances both runs to `t`. Later actions of the original run are repeated in the alternative
    // at the same time, where possible, so that only the added actions make a difference. REQUIRES:
    // `actions()` is not empty.
    void RunUntil(Micros t);
    // Discards the actions and returns to the point of divergence. REQUIRES: `actions()` is not
    // empty.
    void TakeBack();

  private:
    // Repeats the actions in `later_` that were executed at time `at`.
    void RepeatActionsAt(Micros at);

    History first_;
    std::optional<Cluster> second_{};
    HistoryCursor fork_{};
    std::vector<Command> actions_{};
    std::deque<HistoryAction> later_{};  // Actions of the original run that are still to come.
};

}  // namespace raft::sim

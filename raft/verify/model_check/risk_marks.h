// Model-checks two points on the risk-over-time curve that random rollouts cannot establish.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "raft/verify/fuzz/rollouts.h"
#include "raft/verify/model_check/explorer.h"

namespace raft::sim {

class RiskMarks {
  public:
    // The trace length for `can_be_lost`. Without a bound, that mark would be at the start of the
    // run.
    static constexpr std::uint32_t kSteps = 6;

    // Does one slice of work and returns true when finished. REQUIRES: `moments` is a complete
    // curve for safety violations.
    bool Work(const std::map<Micros, RiskSample>& moments);

    // From this time on, a trace to a violation is known: a rollout, or one of at most `kSteps`
    // steps.
    [[nodiscard]] std::optional<Micros> can_be_lost() const { return can_be_lost_; }
    // From this time on, no trace within `SavingBounds` commits another entry without a violation.
    [[nodiscard]] std::optional<Micros> cannot_be_saved() const { return cannot_be_saved_; }
    [[nodiscard]] static Bounds SavingBounds(const Cluster& cluster);

  private:
    // The mark being computed. Each mark moves back in time for as long as a search confirms it.
    enum class Walk : std::uint8_t { kLost, kSaved, kOver };

    // Returns whether the current mark holds at `moment`, or nullopt while the search is running.
    std::optional<bool> MarkHolds(const RiskSample& moment);

    Walk walk_ = Walk::kLost;
    std::optional<Micros> can_be_lost_{};
    std::optional<Micros> cannot_be_saved_{};
    std::shared_ptr<Explorer> explorer_{};
    std::vector<Micros> made_of_{};
};

}  // namespace raft::sim

// Two marks on the curve of "when was it lost?" that chance cannot set, but a search can.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "raft/verify/fuzz/rollouts.h"
#include "raft/verify/model_check/explorer.h"

namespace raft::sim {

class LossMarks {
  public:
    // Of the runs that the first mark is about. Without a bound it would stand at the beginning.
    static constexpr std::uint32_t kSteps = 6;

    // One piece. True: nothing is left. REQUIRES: a finished curve of Hazard::kViolation.
    bool Work(const std::map<Micros, RiskSample>& moments);

    // From this moment on a run to a violation is known: a random one, or one of kSteps steps.
    [[nodiscard]] std::optional<Micros> can_be_lost() const { return can_be_lost_; }
    // From this one on, no run within SavingBounds commits another entry without a violation.
    [[nodiscard]] std::optional<Micros> cannot_be_saved() const { return cannot_be_saved_; }
    [[nodiscard]] static Bounds SavingBounds(const Cluster& cluster);

  private:
    // Each mark walks back in time for as long as a search bears it out.
    enum class Walk : std::uint8_t { kLost, kSaved, kOver };

    // Nothing while it searches.
    std::optional<bool> Bears(const RiskSample& moment);

    Walk walk_ = Walk::kLost;
    std::optional<Micros> can_be_lost_{};
    std::optional<Micros> cannot_be_saved_{};
    std::shared_ptr<Explorer> explorer_{};
    std::vector<Micros> made_of_{};
};

}  // namespace raft::sim

// Risk over time: combines the curve of random rollouts with two points that are model-checked.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "raft/base/job.h"
#include "raft/verify/fuzz/rollouts.h"
#include "raft/verify/model_check/explorer.h"

namespace raft::verify {

// Model-checks two points on the curve that random rollouts cannot establish.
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
    [[nodiscard]] static Bounds SavingBounds(const sim::Cluster& cluster);

  private:
    // The mark being computed. Each mark moves back in time for as long as a search confirms it.
    enum class Walk : std::uint8_t { kLost, kSaved, kOver };

    // Returns whether the current mark holds at `moment`, or nullopt while the search is running.
    std::optional<bool> MarkHolds(const RiskSample& moment);

    Walk walk_ = Walk::kLost;
    std::optional<Micros> can_be_lost_{};
    std::optional<Micros> cannot_be_saved_{};
    std::shared_ptr<Explorer> explorer_{};
    std::vector<Micros> made_of_{};  // Time and failure count of each sample, to detect changes.
};

// Computes a turning point if one is requested, then the curve, and then its marks.
class RiskAnalysis : public Job {
  public:
    // Sets what to compute, and keeps the results that are still valid. REQUIRES: it is called
    // before the first `Step` and after each change of `history`, which outlives those steps.
    void Follow(sim::History& history, FailureKind failure_kind, sim::Range range);
    // Starts a search between the samples at these two times. Nullopt discards the search.
    void FindTurningPoint(std::optional<sim::Range> between);

    [[nodiscard]] const RiskCurve& curve() const { return curve_; }
    // Whether the turning point search is still running.
    [[nodiscard]] bool searching() const { return stage_ == Stage::kTurningPoint; }
    [[nodiscard]] const std::optional<TurningPointSearch>& turning_point() const { return search_; }
    // Valid once the job is done, and only for `FailureKind::kViolation`.
    [[nodiscard]] const RiskMarks& marks() const { return marks_; }

  private:
    enum class Stage : std::uint8_t { kTurningPoint, kCurve, kDone };

    [[nodiscard]] bool has_work() const override { return stage_ != Stage::kDone; }
    void RunSlice(std::int64_t events) override;

    sim::History* history_ = nullptr;
    FailureKind failure_kind_ = FailureKind::kViolation;
    sim::Range range_{};
    std::vector<std::uint64_t> branch_{};  // Identifies the branch that `search_` belongs to.
    Stage stage_ = Stage::kCurve;
    RiskCurve curve_{};
    RiskMarks marks_{};
    std::optional<TurningPointSearch> search_{};
};

}  // namespace raft::verify

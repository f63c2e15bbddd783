// The search for a run in which changed rules fail, in one variant of Raft.
//
// It takes random walks (walk.h), mostly on three servers, and shrinks those that fail. Of a
// change, it knows only the section to which its rule belongs, and the known runs of
// `sim::BugNotes`.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "raft/verify/fuzz/fuzzer.h"
#include "raft/verify/fuzz/walk.h"

namespace raft::verify {

// Returns the features that belong to the rules which `bugs` alter. For the rules of Figure 2,
// these include no extension.
[[nodiscard]] Features FeaturesOfRules(const BugSet& bugs);

// A run that obeys all changed rules, and shows what goes wrong. Without any one of its steps,
// faults or features, it would not. Only the known run of a single change keeps all its steps.
struct FailingRun {
    FuzzFailure failure{};             // Its first violation, or its stall.
    std::optional<Anomaly> anomaly{};  // Where it ends, if a violation was found to lead to one.
    Counterexample counterexample{};   // Its commands create their own cluster.
    sim::Cluster final_cluster{};
    std::size_t step_count = 0;  // Deliveries, timeouts, commands and faults.
    Features features{};
    BugSet needed_bugs{};  // Its steps fail in the same way without the other changes.
    std::vector<sim::Cluster>
        outline_clusters{};  // After each step of the outline, without events.
};

struct WalkSearchOptions {
    BugSet bugs{};  // Without two alternatives to one rule.
    std::uint64_t seed = 1;
    std::optional<std::uint32_t> server_count{};  // 2 to 5; nullopt varies it.
    // In steps of walks, so that the result is the same on every machine.
    std::uint64_t steps_max = 400'000;
    // Ends the search at a stall, for a caller that knows the change to be safe.
    bool stops_at_stall = false;
    bool tries_known_runs = true;
};

class WalkSearch {
  public:
    enum class Scope : std::uint8_t {
        kOwnSections,  // Figure 2 with `FeaturesOfRules`.
        kAllExtensions,
        kAllExtensionsSafety,  // The same, without the check for stalls.
    };

    WalkSearch(const WalkSearchOptions& options, Scope scope);

    // Takes a few walks, and shrinks one that fails. REQUIRES: `!done()`.
    void RunSlice();
    // Ends the search with what it has found so far.
    void Cancel();

    [[nodiscard]] bool done() const { return step_count_ >= last_step_; }
    // The best run so far, or null. One that violates safety is better than any stall.
    [[nodiscard]] const FailingRun* run() const { return run_ ? &*run_ : nullptr; }
    [[nodiscard]] std::uint64_t step_count() const { return step_count_; }
    [[nodiscard]] std::uint64_t walk_count() const { return walk_count_; }
    // The walks after which the check for a stall came to a result.
    [[nodiscard]] std::uint64_t recovery_count() const { return recovery_count_; }
    // The walks in which a check of safety gave up.
    [[nodiscard]] std::uint64_t unchecked_walk_count() const { return unchecked_walk_count_; }

  private:
    // A walk that fails.
    struct Finding {
        WalkSetup setup{};
        std::vector<WalkStep> steps{};
        bool recovers = false;  // It fails only afterwards, when the cluster runs by itself.
        FuzzFailure failure{};
        std::optional<Anomaly>
            anomaly{};  // If set, the steps go on after the violation, up to this.

        [[nodiscard]] bool is_unsafe() const { return failure.violated_property.has_value(); }
    };
    class FindingShrinker;

    [[nodiscard]] Features RandomFeatures();
    [[nodiscard]] std::uint32_t RandomServerCount(const Features& features);
    void TryKnownRuns();
    void TakeWalks();
    // Shrinks `finding`, and keeps it if it is the best so far.
    void Consider(Finding finding);
    // Replaces `best_` with a run like `violation` that ends in an anomaly, if it can find one.
    void ContinueToAnomaly(const Finding& violation);
    void WriteRun();

    WalkSearchOptions options_;
    Scope scope_;
    Rng rng_;
    Features own_features_;
    std::uint64_t step_count_ = 0;
    std::uint64_t last_step_;         // At which the search ends.
    std::uint64_t refine_until_ = 0;  // Up to this step, it seeks a better run of `best_`'s kind.
    std::uint64_t walk_count_ = 0;
    std::uint64_t recovery_count_ = 0;
    std::uint64_t unchecked_walk_count_ = 0;
    int finding_count_ = 0;  // Of `best_`'s kind.
    std::optional<Finding> best_{};
    // The shrunk violations of `best_`'s kind. The shortest may be one that causes no anomaly.
    std::vector<Finding> violations_{};
    std::optional<FailingRun> run_{};
};

}  // namespace raft::verify

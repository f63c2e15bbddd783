// The answer to "What goes wrong if these rules of Raft are changed?". It serves the screen of
// rules, the exercise "What goes wrong?" and `fuzz --break`.
//
// The first search (walk_search.h) is about Figure 2 and the sections of the changed rules. Unless
// that is unsafe, a second one has all extensions together.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include "raft/base/job.h"
#include "raft/verify/fuzz/walk_search.h"

namespace raft::verify {

// From the worst to the best.
enum class RuleVerdict : std::uint8_t {
    kUnsafe,    // A run violates a safety property.
    kCanStall,  // None was found that does, but one stalls in which Raft makes progress.
    kNoProblemFound,
};

// The verdicts as answers to "What is the worst that can happen?", in their order.
inline constexpr std::array<MsgId, 3> kVerdictChoices{_("It can violate safety"),
                                                      _("It stays safe, but can stall"),
                                                      _("Neither; at worst it is slower")};

// The verdict for one variant of Raft.
struct RuleAnswer {
    RuleVerdict verdict = RuleVerdict::kNoProblemFound;
    // "Unsafe: a read is stale", "Can stall with leases: no leader lasts" or "No problem found".
    LocalizedText headline{};
    // Sentences on which Raft it is about, how many servers its run has, and what that violates.
    LocalizedText scope{};
    // Why `run` fails, or why nothing does. A hand-written reason is included only if it argues for
    // what the search has found, so this can be empty. With several changes, it is only about
    // their combination.
    LocalizedText reason{};
    // One of several changes.
    struct Change {
        Bug bug{};
        LocalizedText role{};      // Whether `run` needs it, and its verdict alone.
        LocalizedText argument{};  // Its hand-written reason, if that agrees with `verdict`.
    };
    std::vector<Change> changes{};    // Empty for a single change.
    const FailingRun* run = nullptr;  // Null for `kNoProblemFound`. It belongs to the search.

    // Returns the headline and the scope, as sentences.
    [[nodiscard]] LocalizedText Text() const;
    // Returns a paragraph for each of `changes`, and one for any `reason`.
    [[nodiscard]] std::vector<LocalizedText> Reasons() const;
};

// Returns the verdict for which the reason of `bug` argues, as the first of a search.
[[nodiscard]] RuleVerdict VerdictOfReason(Bug bug);
// Returns sentences on what the first verdict on `bugs` assumes. They omit a rule that is changed.
[[nodiscard]] LocalizedText DescribeAssumptions(const BugSet& bugs);

struct RuleSearchOptions : WalkSearchOptions {
    // The budget of the search with all extensions; 0 omits it.
    std::uint64_t extended_steps_max = 900'000;
};

// A slice is a few walks, and the shrinking of one that fails.
class RuleSearch : public Job {
  public:
    explicit RuleSearch(const RuleSearchOptions& options);

    // Ends the search with what it has found so far.
    void Cancel() override;

    [[nodiscard]] const RuleSearchOptions& options() const { return options_; }
    [[nodiscard]] std::optional<float> progress() const override;
    [[nodiscard]] std::uint64_t step_count() const;
    [[nodiscard]] std::uint64_t walk_count() const;

    // These describe what has been found so far, and are final once the job is done.

    // Returns the answer for Figure 2 and the sections of the changed rules, and then the one with
    // all extensions if that is worse. Empty until the first search has a run or has ended.
    [[nodiscard]] std::vector<RuleAnswer> Answers() const;
    // The worse verdict, and its run.
    [[nodiscard]] RuleVerdict verdict() const;
    [[nodiscard]] const FailingRun* run() const;
    // Returns sentences on what was searched in vain; empty if the first verdict is unsafe.
    [[nodiscard]] LocalizedText Coverage() const;

  private:
    [[nodiscard]] bool has_work() const override;
    void RunSlice(std::int64_t events) override;

    RuleSearchOptions options_;
    WalkSearch first_;
    std::optional<WalkSearch> second_{};
    bool was_cut_short_ = false;
};

}  // namespace raft::verify

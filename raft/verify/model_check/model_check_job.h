// A complete model-checking job, from the query to the worded result. Used by the model checker
// dialog, `drive` and `explore`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/base/job.h"
#include "raft/verify/model_check/counterexample.h"
#include "raft/verify/model_check/omissions.h"

namespace raft::verify {

struct ModelCheckQuery {
    sim::Cluster cluster{};
    ScriptLines setup_lines{};              // Executed on `cluster` before the search.
    std::string target_text = "violation";  // The target, in the syntax of `ParseSearchTarget`.
    Bounds bounds{};
    std::uint64_t memory_limit_bytes = std::uint64_t{256} << 20U;
    bool retry_with_fewer_messages =
        false;                     // If memory runs out, retry with fewer messages in flight.
    bool checks_liveness = false;  // Also search for cycles without progress (liveness violations).
};

// Returns the query whether a new cluster with `bugs` can reach a violation.
[[nodiscard]] ModelCheckQuery QueryOfCase(const SearchCase& search_case, const BugSet& bugs);
// Builds a query from the argument of `explore`: either a condition to be reached from
// `current_cluster`, or "break vote-without-log-check" or "fix vote-without-log-check", which check
// that rule's small model with or without the bug.
[[nodiscard]] ModelCheckQuery QueryOfText(std::string_view text,
                                          const sim::Cluster& current_cluster);
// Returns the bug if `text` is "break BUG" or "fix BUG".
[[nodiscard]] std::optional<Bug> BugOfQuery(std::string_view text);

// Runs one query incrementally, and confirms a trace by replaying it in the simulator.
class ModelCheckJob : public Job {
  public:
    enum class Answer : std::uint8_t {
        kSearching,
        kYes,
        kNo,  // Unreachable within the bounds, and the model has no omissions.
        // Cancelled, out of memory, not confirmed by replay, or not found in a model with
        // omissions or by the search for cycles, which is not exhaustive.
        kUndecided,
        kRefused,  // The set-up or the target is invalid, or no search can start from the cluster.
    };

    // Each slice is one call of `Explorer::Work` with `blocks_per_slice` and `for_each`.
    explicit ModelCheckJob(ModelCheckQuery query, std::size_t blocks_per_slice = 1,
                           ForEachTask for_each = nullptr);

    void Cancel() override;

    [[nodiscard]] const ModelCheckQuery& query() const { return query_; }
    [[nodiscard]] Answer answer() const { return answer_; }
    // Returns one sentence: the progress so far, the answer, or why there is no answer.
    [[nodiscard]] LocalizedText Headline() const;
    // Returns lines that state the initial state, the bounds and the omissions of the search.
    [[nodiscard]] std::vector<std::string> ScopeNotes(Language language) const;
    [[nodiscard]] const std::optional<Counterexample>& counterexample() const {
        return counterexample_;
    }
    // The parts of the cluster that are not modeled. Complete once the search has ended.
    [[nodiscard]] const std::vector<Omission>& omissions() const { return omissions_; }
    [[nodiscard]] std::uint32_t state_count() const { return state_count_; }
    [[nodiscard]] std::uint32_t depth() const { return depth_; }

  private:
    [[nodiscard]] bool has_work() const override { return answer_ == Answer::kSearching; }
    void RunSlice(std::int64_t events) override;
    void Conclude(Answer answer, LocalizedText headline);  // Ends the job; frees the explorer.
    // Stores the counterexample and concludes the job with `kYes`.
    void Found(Counterexample example, const LocalizedText& headline);
    void TryCycle();     // Looks for a lasso at the next state, and concludes the job if found.
    void OnEnd();        // Concludes the job or, if memory ran out, may retry with fewer messages.
    void OnExhausted();  // Concludes with `kNo`, or `kUndecided` if there are omissions.
    void OnFound();      // Replays the trace and concludes: `kYes` if confirmed, else `kUndecided`.

    ModelCheckQuery query_;
    std::size_t blocks_per_slice_;
    ForEachTask for_each_;
    PreparedCluster prepared_cluster_{sim::Cluster()};
    SearchTarget search_target_{};
    std::optional<Explorer> explorer_{};
    Answer answer_ = Answer::kSearching;
    LocalizedText headline_{};
    std::optional<Counterexample> counterexample_{};
    std::vector<Omission> omissions_{};
    bool headline_names_omissions_ = false;
    std::size_t waiting_request_count_ = 0;  // Pending client requests included in the model.
    std::uint32_t state_count_ = 0;
    std::uint32_t depth_ = 0;
    std::uint32_t states_checked_for_cycle_ = 0;  // States checked for a cycle so far.
    // Depth reached before `max_messages_in_flight` was reduced.
    std::optional<std::uint32_t> unreduced_depth_{};
};

// Returns "yes", "no" or "undecided", for machine-readable output.
[[nodiscard]] const char* ModelCheckAnswerName(ModelCheckJob::Answer answer);

}  // namespace raft::verify

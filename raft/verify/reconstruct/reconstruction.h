// Decides whether Raft can reach a given state, and finds a script that does.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/base/job.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/cluster/given_state.h"

namespace raft::verify {

class TermSearch;

// The answer does not depend on how the job is sliced, or on the machine.
class Reconstruction : public Job {
  public:
    enum class Answer : std::uint8_t {
        kUnknown,  // Also while the job runs, and after it was canceled.
        kReachable,
        kUnreachable,
    };

    // `goal` has one element for each server, S1 first; all are voters, and omitted fields are
    // unconstrained. The script calls the servers by their `names`, which may be empty.
    explicit Reconstruction(std::vector<sim::GivenServer> goal,
                            std::vector<std::string> names = {});
    // Reconstructs `sim::StatesOf(cluster)`.
    explicit Reconstruction(const sim::Cluster& cluster);
    ~Reconstruction() override;

    [[nodiscard]] Answer answer() const { return answer_; }
    // The answer in a sentence or two, with the limit that was reached if it is `kUnknown`.
    [[nodiscard]] LocalizedText summary() const;
    // What the answer assumes, in complete sentences; empty for `kUnknown`.
    [[nodiscard]] LocalizedText assumptions() const;
    // For `kReachable`: a script that was replayed from a new cluster, and ended in the goal.
    [[nodiscard]] const std::string& script() const { return script_; }
    // For `kUnreachable`: at least one reason.
    [[nodiscard]] const std::vector<sim::BrokenRule>& reasons() const { return reasons_; }
    // Returns all of the above as a script, in which everything but `script()` is a comment.
    [[nodiscard]] std::string Report(Language language) const;

    // The fraction of the work limit that has been used.
    [[nodiscard]] std::optional<float> progress() const override;

  private:
    [[nodiscard]] bool has_work() const override { return search_ != nullptr; }
    // Does a thousandth of the search, or stops earlier to replay a history.
    void RunSlice(std::int64_t events) override;
    // Once the goal is unreachable, searches again without each of its fields in turn, and omits
    // those without which it stays so. `is_unreachable` is the result of the last search.
    void NarrowDown(bool is_unreachable);

    std::vector<sim::GivenServer> goal_;
    std::vector<std::string> names_;
    bool has_omitted_entries_ = false;
    std::unique_ptr<TermSearch> search_;
    bool has_failed_replay_ = false;
    std::vector<sim::BrokenRule::Place>
        suspects_{};  // The fields that `NarrowDown` has yet to try.
    Answer answer_ = Answer::kUnknown;
    LocalizedText why_unknown_{};
    std::string script_{};
    std::vector<sim::BrokenRule> reasons_{};
};

}  // namespace raft::verify

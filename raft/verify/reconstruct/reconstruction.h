// The answer key for a table of logs: whether Raft can reach it and how, who can be elected, and
// which entries are safe, open or doomed.
//
// Reachability is decided in three stages:
//
// 1. The rules of raft/sim/given/given_state.h, which give the simplest reasons.
// 2. A search over terms (term_search.h), which proposes a history or shows that there is none.
// 3. A replay of that history on a real cluster (story_writer.h), which must end in the table.
//
// "Reachable" therefore depends only on the simulator, and "unreachable" only on the rules and on
// the argument in term_search.cpp. Every other outcome must be reported as "unknown".
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/base/job.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/given/given_state.h"
#include "raft/verify/reconstruct/answer_key.h"
#include "raft/verify/reconstruct/story_writer.h"
#include "raft/verify/reconstruct/term_search.h"

namespace raft::verify {

// Where a table comes from. With the last three, a table does not tell what can happen next.
enum class TableOrigin : std::uint8_t {
    kEntered,  // It was typed, or set up with `given`.
    kRunningCluster,
    kInjectedBug,
    kLostDiskData,
    kMembershipChange,
};

[[nodiscard]] TableOrigin OriginOf(const sim::Cluster& cluster);

// One question of an answer key, with its worked answer. The pointers are into the job.
struct KeySection {
    struct Paragraph {
        LocalizedText text{};                     // It calls the servers S1, S2 and so on.
        const Story* story = nullptr;             // The run that shows it, if any.
        const sim::BrokenRule* reason = nullptr;  // The reason that it states, if any.
        bool is_assumption = false;
    };

    MsgId question{};
    std::vector<Paragraph> paragraphs{};  // Not empty.
};

// The answer does not depend on how the job is sliced, or on the machine.
class Reconstruction : public Job {
  public:
    enum class Answer : std::uint8_t {
        kUnknown,  // Also until the search has ended, and if it was canceled.
        kReachable,
        kUnreachable,
    };

    // `goal` has one element for each server, S1 first; all are voters, and omitted fields are
    // unconstrained. The script calls the servers by their `names`, which may be empty.
    explicit Reconstruction(std::vector<sim::GivenServer> goal, std::vector<std::string> names = {},
                            TableOrigin origin = TableOrigin::kEntered);
    // Reconstructs `verify::StatesOf(cluster)`.
    explicit Reconstruction(const sim::Cluster& cluster);
    ~Reconstruction() override;

    [[nodiscard]] Answer answer() const { return answer_; }
    // The answer in a sentence or two, with the limit that was reached if it is `kUnknown`.
    [[nodiscard]] LocalizedText answer_text() const;
    // For `kUnreachable`: servers with which an entered table was found to be reachable, if any.
    [[nodiscard]] const std::vector<sim::GivenServer>& added_servers() const {
        return added_servers_;
    }
    // For `kReachable`: a run that leads from a new cluster to the goal.
    [[nodiscard]] const Story& history() const { return history_; }
    // For `kUnreachable`: at least one reason.
    [[nodiscard]] const std::vector<sim::BrokenRule>& reasons() const { return reasons_; }
    // These two are complete once the job is done. Where there is no answer, they say why.
    [[nodiscard]] const ElectionKey& elections() const { return elections_; }
    [[nodiscard]] const EntryKey& entries() const { return entries_; }
    // What the table leaves out about the cluster that it comes from; empty for `kEntered`.
    [[nodiscard]] LocalizedText caveat() const;
    // Returns all of the above in the order of a worked solution. The first section is always
    // there.
    [[nodiscard]] std::vector<KeySection> Sections() const;
    // Returns the sections as a script: the answers as comments, and then the runs.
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
    // Takes the result of a search for the last of `larger_goals_`, and goes on to the next.
    void TryLargerGoal(TermSearch::Status status);
    // Ends the search with `answer`, and answers for the entries or begins with `larger_goals_`.
    void Conclude(Answer answer);
    // Concludes with `kUnknown`.
    void GiveUp(LocalizedText why);

    // What the answer assumes, in complete sentences; empty for `kUnknown`.
    [[nodiscard]] LocalizedText Assumptions() const;

    std::vector<sim::GivenServer> goal_;
    // The goal with more servers, to be tried from the back if it is unreachable.
    std::vector<std::vector<sim::GivenServer>> larger_goals_{};
    std::vector<sim::GivenServer> added_servers_{};
    std::vector<std::string> names_;
    TableOrigin origin_;
    bool has_omitted_entries_ = false;
    Index first_index_ = 1;  // `goal_` has made-up entries before it.
    std::unique_ptr<TermSearch> search_;
    bool has_failed_replay_ = false;
    // The goal was not decided, so `search_` looks for a history of its logs alone.
    bool searches_only_logs_ = false;
    std::vector<sim::BrokenRule::Place>
        suspects_{};  // The fields that `NarrowDown` has yet to try.
    Answer answer_ = Answer::kUnknown;
    LocalizedText why_unknown_{};
    Story history_{};
    std::vector<sim::BrokenRule> reasons_{};
    ElectionKey elections_{};
    EntryKey entries_{};
};

}  // namespace raft::verify

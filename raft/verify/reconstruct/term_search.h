// Searches for a history that leads to a given state, one term at a time.
//
// Any run of Raft can be reordered so that the terms follow each other, because a server ignores
// messages of earlier terms. In one term, a majority whose logs are not more up-to-date elects a
// leader, the leader appends entries, and each other server receives some prefix of its log. Given
// the leaders and their voters, the servers are independent, so a state of the search holds the set
// of logs that each server may have. term_search.cpp has the full argument.
#pragma once

#include <bitset>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "raft/sim/given/given_state.h"

namespace raft::verify {

// The largest state that the search accepts. Entries that several logs share count once.
inline constexpr std::size_t kReconstructedServersMax = 9;
inline constexpr std::size_t kReconstructedEntriesMax = 400;
inline constexpr Term kReconstructedTermMax = 100;

// What happens in one term of a history. Servers are numbered from 0.
struct TermPlan {
    struct Part {
        // The server ends the term with this many entries of the leader's log; nullopt if its log
        // does not change. The leader has fewer than it appended if it loses the rest in a crash.
        std::optional<Index> length{};
        // If not 0, the leader commits this index, from which the server learns its commitIndex.
        Index commit_via = 0;
        bool is_last_term = false;  // The server takes no part in later terms.
    };

    Term term = 0;
    std::optional<std::size_t> leader{};
    std::vector<Part> parts{};  // One for each server.
};

class TermSearch {
  public:
    enum class Status : std::uint8_t {
        kSearching,
        kFound,      // See `history()`, which must be replayed: it may not lead to the state.
        kExhausted,  // No run of Raft leads to the state.
        kGaveUp,
    };

    enum class Purpose : std::uint8_t {
        kFindHistory,
        kRefute,  // Only the last pass runs, and with a lower limit.
    };

    // REQUIRES: `goal` is within the limits above, its logs begin at index 1, and it breaks none of
    // `sim::BrokenRules`.
    explicit TermSearch(std::vector<sim::GivenServer> goal,
                        Purpose purpose = Purpose::kFindHistory);

    // Expands one state. After `kFound`, further calls look for other histories.
    Status Step();

    // After `kFound`: the terms in ascending order, from term 0.
    [[nodiscard]] std::vector<TermPlan> history() const;
    // The fraction of the work limit that has been used, from 0 to 1.
    [[nodiscard]] float progress() const;
    // A server whose commitIndex no leader can have committed, if any. The search is then
    // exhausted.
    [[nodiscard]] std::optional<std::size_t> unfounded_commit() const { return unfounded_commit_; }

  private:
    // A log is a node of the tree of all entries; 0 is the empty log.
    using LogId = std::size_t;
    using LogSet = std::bitset<512>;
    using ServerSet = std::uint32_t;  // One bit for each server.

    struct TreeNode {
        LogId parent = 0;
        EntryId last{};
        bool is_transient = false;  // Its last entry is in none of the goal's logs.
        // Each of these includes the log itself.
        LogSet prefixes{};
        LogSet extensions{};
        LogSet not_newer{};  // The logs that are not more up-to-date.
    };
    // The log of a term's leader at its election, and with its entries that the goal shows.
    struct KnownLeader {
        LogId base = 0;
        LogId top = 0;
    };
    // The earliest term in which a server can have learned its commitIndex, and the entry of that
    // term that was committed. The term is 0 if there is nothing to learn.
    struct CommitSource {
        Term term = 0;
        LogId via = 0;
    };
    // One way for a term to go, and the state after it.
    struct Move {
        Term term = 0;
        std::optional<std::size_t> leader{};
        LogId base = 0;
        LogId top = 0;
        ServerSet ended = 0;           // The servers that take no part in later terms.
        std::vector<LogSet> before{};  // The logs with which each server can play its part.
        std::vector<LogSet> after{};
        int faults = 0;    // The leaders that the goal does not imply, and the lost writes, so far.
        int distance = 0;  // A heuristic; the smallest is tried first.
    };
    struct Frame {
        Move move{};
        std::vector<Move> untried{};  // The best one is last.
    };

    LogId Child(LogId parent, Term term, bool is_transient);
    [[nodiscard]] bool IsPrefix(LogId prefix, LogId log) const {
        return tree_[log].prefixes[prefix];
    }
    [[nodiscard]] LogId PrefixOf(LogId log, Index length) const;
    [[nodiscard]] std::vector<LogId> Members(const LogSet& logs) const;
    [[nodiscard]] std::optional<CommitSource> FindCommitSource(std::size_t server) const;
    [[nodiscard]] bool AreInterchangeable(const Move& move, std::size_t a, std::size_t b) const;

    void Expand(const Move& previous, Term term);
    void AddLeader(Move move, ServerSet ending, std::size_t leader);
    void AddElections(Move move, ServerSet ending);
    [[nodiscard]] std::optional<ServerSet> RestrictEnding(Move& move, ServerSet ending) const;
    [[nodiscard]] bool RestrictVoter(Move& move, std::size_t voter, std::size_t candidate) const;
    void AddReplication(Move move, ServerSet ending);
    [[nodiscard]] bool RestrictCommits(Move& move) const;
    [[nodiscard]] std::optional<int> DistanceOf(const Move& move) const;
    [[nodiscard]] bool IsNew(const Move& move);
    [[nodiscard]] bool IsGoal(const Move& move) const;

    std::vector<sim::GivenServer> goal_;
    std::vector<TreeNode> tree_{};
    std::map<std::pair<LogId, Term>, LogId> children_{};
    std::vector<LogId> goal_logs_{};
    std::map<Term, KnownLeader> known_leaders_{};
    std::vector<CommitSource> commit_sources_{};
    std::optional<std::size_t> unfounded_commit_{};
    Term highest_term_ = 0;  // In the goal. All later terms count as one, which may repeat.
    // The servers whose vote or role is given, but not the term that it belongs to.
    ServerSet floating_ = 0;

    std::size_t pass_ = 0;
    std::int64_t work_ = 0;  // In this pass.
    bool has_started_ = false;
    bool is_incomplete_ = false;  // A history was found, or a size limit was reached.
    std::vector<Frame> stack_{};
    std::map<std::pair<Term, ServerSet>, std::vector<Move>> visited_{};
};

}  // namespace raft::verify

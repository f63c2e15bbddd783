// Counts the writes that clients were told had succeeded, and finds those that a leader lacks.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "raft/protocol/entry.h"
#include "raft/sim/types/time.h"

namespace raft::sim {

class Servers;

// An acknowledged write is *missing* if the latest elected leader does not have its entry. Leader
// Completeness implies that this never happens. The write need not be lost for good: a follower
// that knows it to be committed keeps it. The monitor is a value of bounded size.
class DurabilityMonitor {
  public:
    // Beyond this many writes, the older half is no longer compared with new leaders.
    static constexpr std::size_t kRecentWritesMax = 128;

    struct Write {
        EntryId entry_id{};                        // The index is 0 if the reply names no entry.
        std::shared_ptr<const Payload> payload{};  // Holds a `LogCommand`.
        bool is_missing = false;
        bool was_ever_missing = false;
    };

    void OnAcknowledged(const Servers& servers, Write write, Micros now);
    void OnElected(const Servers& servers, NodeId leader);
    // A wait begins with a write of random faults, and ends with the next acknowledgment of any
    // write. Both calls do nothing if a wait has already begun or ended.
    void BeginWait(Micros now);
    void EndWait(Micros now);

    [[nodiscard]] std::uint64_t acknowledged_count() const { return acknowledged_count_; }
    // The writes that were ever missing.
    [[nodiscard]] std::uint64_t missing_count() const { return missing_count_; }
    // Whether `missing_count` may be too low, because a leader may lack forgotten writes too.
    [[nodiscard]] bool may_miss_more() const { return may_miss_more_; }
    [[nodiscard]] NodeId latest_leader() const { return latest_leader_; }
    // In the order of their acknowledgments.
    [[nodiscard]] const std::vector<Write>& recent_writes() const { return recent_writes_; }
    // Includes the wait that is in progress at `now`.
    [[nodiscard]] Micros LongestWait(Micros now) const;

  private:
    // Compares the recent writes from position `first` on with the log of the latest elected
    // leader. Does nothing if that server no longer leads.
    void Compare(const Servers& servers, std::size_t first);

    std::vector<Write> recent_writes_{};
    std::uint64_t acknowledged_count_ = 0;
    std::uint64_t missing_count_ = 0;
    bool may_miss_more_ = false;
    NodeId latest_leader_{};
    Term latest_term_ = 0;            // In which `latest_leader_` was elected,
    Index last_inherited_index_ = 0;  // and where its log ended then.
    std::optional<Micros> waiting_since_{};
    Micros longest_wait_ = 0;  // Of those that have ended.
};

}  // namespace raft::sim

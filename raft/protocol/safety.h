// Runtime checker for Raft's five safety properties (dissertation Figure 3.2, paper Figure 3).
//
// Violations are returned as data rather than asserted, because a lesson may inject a bug and watch
// a property fail. The monitor is incremental: after an append or a commit it examines only what
// changed, so the cost of these frequent checks does not grow with the length of the run.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/protocol/event.h"
#include "raft/protocol/log.h"
#include "raft/protocol/node.h"
#include "raft/protocol/types.h"

namespace raft {

// The five properties of Figure 3.2, linearizability as observed by clients, and the invariant on
// which their proof depends once the membership changes.
enum class Property : std::uint8_t {
    kElectionSafety,      // At most one leader is elected per term.
    kLeaderAppendOnly,    // A leader never overwrites or deletes its own entries.
    kLogMatching,         // Logs that share an index and term are identical up to there.
    kLeaderCompleteness,  // Committed entries are in the logs of all later leaders.
    kStateMachineSafety,  // No two servers apply different entries at one index.
    kLinearizability,     // Clients see one total order of operations (§6.3, §6.4).
    // A server uses the latest configuration in its log, and a snapshot has the one that is
    // committed as of its last entry (§4.1, §5.1).
    kConfigurationInvariant,
    // Each decision of a server follows its rule. Only the simulator checks this, and on request.
    kRuleConformance,
};

// The properties that every run checks, and those including `kRuleConformance`.
constexpr std::size_t kPropertyCount = 7;
constexpr std::size_t kAllPropertyCount = kPropertyCount + 1;

// Returns the English name, such as "Election Safety".
[[nodiscard]] const char* NameOf(Property property);
// Returns the translatable name.
[[nodiscard]] MsgId NamesOf(Property property);

// One detected violation of a property.
struct Violation {
    Property property = Property::kElectionSafety;
    NodeId server{};         // The server on which it was detected.
    LocalizedText detail{};  // One sentence that says which servers conflict, and about what.
    // The caller's id of the earlier event that this one conflicts with, or 0 if unknown.
    std::uint64_t conflicting_event = 0;
    Index index = 0;  // At which `detail` says that logs differ, or 0 if it is about no entry.

    bool operator==(const Violation&) const = default;
};

// Checks the safety properties across all servers, one event at a time.
class SafetyMonitor {
  public:
    // Returns whether `event` can violate a property. Other events need not be passed to `Check`.
    [[nodiscard]] static bool IsRelevantEvent(const NodeEvent& event);

    // Checks the change described by `event`, which `server` has just emitted. `event_id` is the
    // caller's id for the event; later violations refer to it. `nodes` holds all servers in id
    // order (S1 first), in their state after the step that emitted the event. Elements other than
    // `server`'s may be null.
    void Check(NodeId server, const NodeEvent& event, std::uint64_t event_id,
               std::span<const Node* const> nodes);
    // Checks State Machine Safety when `server` applies an entry that is not known to be committed
    // at `index`. This happens only with the bugs apply-when-appended and apply-out-of-order. With
    // the latter, the entry has another index in the log, which is `log_index`.
    void CheckUncommittedApply(NodeId server, Index index, const Entry& entry,
                               std::uint64_t event_id, std::optional<Index> log_index = {});
    // Records a client response that no linearization explains, as found by the caller.
    void ReportNotLinearizable(NodeId server, LocalizedText detail,
                               std::uint64_t conflicting_event);
    // Records a violation. Ignores a duplicate, and any beyond the limit of `violations()`.
    void Report(Property property, NodeId server, LocalizedText detail,
                std::uint64_t conflicting_event, Index index = 0);

    // Records that a violation of `property` may have gone unseen. Only the first reason is kept.
    void ReportUnchecked(Property property, LocalizedText reason);
    // Returns that reason, a clause without a period; empty if there is none.
    [[nodiscard]] LocalizedText WhyUnchecked(Property property) const;

    // An injected bug can cause any number of violations.
    static constexpr std::size_t kViolationsMax = 100;
    // Oldest first, without duplicates. Beyond `kViolationsMax`, only the first of each property.
    [[nodiscard]] const std::vector<Violation>& violations() const { return violations_; }
    // The size of `violations()` plus the number of reports that exceeded its limit.
    [[nodiscard]] std::uint64_t violation_count() const {
        return violations_.size() + surplus_count_;
    }
    // Every entry that any server has committed so far, as it was first committed.
    [[nodiscard]] const Log& committed_log() const { return committed_log_; }
    // Saves memory by sharing the storage of `committed_log()` with `other` where they are equal.
    void ShareLogWith(const Log& other) { committed_log_.ShareWith(other); }
    // Estimates the memory of a copy's records, which grow with the number of terms.
    [[nodiscard]] std::size_t MemoryBytes() const {
        return elections_.size() * sizeof(Election) + commit_marks_.size() * sizeof(CommitMark) +
               committers_.size() * sizeof(Committer);
    }

  private:
    friend class Fingerprint;

    // The server being checked, the caller's id of its event, and all servers.
    struct EventContext {
        const Node& node;
        std::uint64_t event_id;
        std::span<const Node* const> nodes;
    };
    // Records the election, and checks Election Safety and Leader Completeness.
    void CheckNewLeader(const EventContext& context);
    void CheckCompleteness(const Node& leader);
    void CheckLog(const EventContext& context, const LogChanged& change);
    // Checks that the server's configuration is the entry or snapshot that it claims to be, and
    // that the log has no later one at or after index `first`.
    void CheckConfiguration(const Node& node, Index first);
    void CheckSnapshotConfiguration(const EventContext& context);
    // Returns the configuration as of the committed entry `index`, or null if that is unknown.
    [[nodiscard]] const Configuration* CommittedConfiguration(const EventContext& context,
                                                              Index index) const;
    void CheckCommit(const EventContext& context, const CommitAdvanced& commit);
    // Compares `entry` with the committed log, or appends it if it is the next one. Returns false
    // on a conflict or a gap.
    bool CheckCommitted(const EventContext& context, Index index, const Entry& entry);
    void CheckInstalled(const EventContext& context, Index index);
    // Records a new commit up to `last` and rechecks Leader Completeness for later-term leaders.
    void RecordCommit(const EventContext& context, Index last);
    // Returns the server that first committed `index`.
    // REQUIRES: 0 < index <= committed_log().last_index().
    [[nodiscard]] NodeId FirstToCommit(Index index) const;
    // Returns the caller's id of the event that first committed `index`, or 0 if unknown.
    [[nodiscard]] std::uint64_t EventOfCommit(Index index) const;

    // The entries after the previous mark, up to `last_index`, were first committed in `term`.
    struct CommitMark {
        Index last_index = 0;
        Term term = 0;
    };
    struct Election {
        Term term = 0;
        NodeId leader{};
        std::uint64_t event_id = 0;
    };
    // The first server to commit up to this index did so in the caller's event `event_id`.
    struct CommitEventRef {
        Index index = 0;
        std::uint64_t event_id = 0;
    };
    // `server` was the first to commit the entries from index `first_index` up to the next
    // Committer's.
    struct Committer {
        Index first_index = 0;
        NodeId server{};
    };
    // An entry that was applied before it was committed.
    struct EarlyApply {
        NodeId server{};
        Index index = 0;
        Entry entry{};
        std::uint64_t event_id = 0;
        Index log_index = 0;  // See `CheckUncommittedApply`.
    };

    std::vector<Election> elections_{};  // Sorted by term.
    Log committed_log_{};
    std::vector<Index>
        configuration_indexes_{};  // The configuration entries in `committed_log_`, sorted.
    std::vector<CommitMark> commit_marks_{};  // Sorted by index.
    std::vector<Committer> committers_{};     // Sorted by index. Used only in violation messages.
    std::vector<CommitEventRef> commit_events_{};  // The most recent commits, sorted by index.
    bool dropped_commit_events_ = false;           // Whether older commits were dropped.
    std::vector<EarlyApply> early_applies_{};      // The most recent ones only.
    std::vector<Violation> violations_{};
    std::uint64_t surplus_count_ = 0;
    std::vector<std::pair<Property, LocalizedText>> unchecked_reasons_{};
};

}  // namespace raft

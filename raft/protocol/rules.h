// The injectable bugs: 24 common mistakes in Raft implementations, all disabled by default.
//
// Each enumerator names the rule that its bug violates; search for it to find the guard line. Its
// comment gives the bug's identifier and name in scripts, and what the buggy server does.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

#include "raft/base/i18n.h"

namespace raft {

enum class Rule : std::uint8_t {
    kCommitOwnTermOnly,     // G1 count-old-terms: commits earlier terms by counting replicas.
    kVoteForUpToDateLog,    // G2 vote-without-log-check: skips the up-to-date check.
    kVoteOnDisk,            // G3 forget-vote: does not persist votedFor.
    kReplyAfterPersist,     // G4 answer-before-disk: acknowledges before persisting.
    kTruncateOnConflict,    // G5 always-truncate: deletes all entries after prevLogIndex.
    kHeartbeatResetsTimer,  // G6 ignore-heartbeats: leader contact does not reset the timer.
    kRandomTimeouts,        // G7 equal-timeouts: does not randomize election timeouts.
    kNoopIsAnEntry,         // G8 noop-as-heartbeat: sends a heartbeat instead of the no-op.
    kJointConsensus,        // G9 switch-at-once: skips the joint configuration.
    kConfirmLeadership,     // G10 read-own-state: reads without confirming leadership.
    kBoundClockDrift,       // G11 lease-without-drift-bound: ignores clock drift.
    kChangeAfterOwnCommit,  // G12 change-before-commit: reconfigures before its first commit.
    kApplyCommittedOnly,    // G13 apply-when-appended: applies uncommitted entries.
    kRetryInSession,        // G14 retry-without-session: clients retry without a session.
    kCommitOnlyMatched,     // G15 commit-own-log: commits beyond the last new entry.
    kReadAfterOwnCommit,    // G16 read-before-commit: serves reads before its first commit.
    kCheckHeartbeats,       // G17 heartbeat-without-check: skips the consistency check.
    kDropAfterConflict,     // G18 keep-after-conflict: keeps the entries after a conflict.
    kIgnoreStaleReplies,    // G19 count-old-answers: accepts replies from earlier terms.
    kLeaveWhenCommitted,    // G20 leave-at-once: steps down before its removal is committed.
    kOneVotePerTerm,        // G21 vote-for-all: votes more than once in a term.
    kLastTermFirst,         // G22 longer-log-wins: compares logs by length alone.
    kRejectionKeepsTimer,   // G23 refusal-restarts-timer: a rejected vote resets the timer.
    kRejectStaleLeader,     // G24 obey-old-leader: accepts AppendEntries from a stale term.
};

constexpr std::size_t kRules = 24;

// The set of rules that a server violates, that is, its enabled bugs. Initially empty.
class Rules {
  public:
    [[nodiscard]] bool Broken(Rule rule) const { return (broken_ & Bit(rule)) != 0; }
    [[nodiscard]] bool AnyBroken() const { return broken_ != 0; }
    void Set(Rule rule, bool broken) {
        broken_ = broken ? broken_ | Bit(rule) : broken_ & ~Bit(rule);
    }

    bool operator==(const Rules&) const = default;

  private:
    static constexpr std::uint32_t Bit(Rule rule) {
        return std::uint32_t{1} << static_cast<std::uint32_t>(rule);
    }

    std::uint32_t broken_ = 0;
};

// Returns the bug's identifier, such as "G1".
[[nodiscard]] const char* RowOf(Rule rule);
// Returns the bug's name, such as "count-old-terms".
[[nodiscard]] const char* NameOf(Rule rule);
// Returns a one-sentence, translatable description of the bug.
[[nodiscard]] MsgId BugDescription(Rule rule);
// Whether violating the rule costs liveness rather than safety.
[[nodiscard]] bool GuardsLiveness(Rule rule);
// Looks up a bug by identifier or name, ignoring case. Returns nullopt if there is none.
[[nodiscard]] std::optional<Rule> RuleNamed(std::string_view word);

enum class RuleGroup : std::uint8_t { kVotes, kLogs, kCommit, kClients, kMembers };

// A rule's topic, and one sentence on what a correct server does.
struct RuleStatement {
    RuleGroup group;
    MsgId text;
};

[[nodiscard]] RuleStatement StatementOf(Rule rule);
// Returns only the sentence.
[[nodiscard]] inline MsgId CorrectRuleText(Rule rule) {
    return StatementOf(rule).text;
}

}  // namespace raft

// The identifier, name and description of each injectable bug.
#include "raft/protocol/rules.h"

#include <algorithm>

#include "raft/base/check.h"

namespace raft {

namespace {

struct RuleNames {
    const char* id;
    const char* name;
    MsgId description;
};

// NOLINTNEXTLINE(readability-function-size): a table.
RuleNames AllNamesOf(Rule rule) {
    switch (rule) {
        case Rule::kCommitOwnTermOnly:
            return {
                "G1", "count-old-terms",
                _("Believes that a majority of replicas is enough to commit, whatever the term.")};
        case Rule::kVoteForUpToDateLog:
            return {"G2", "vote-without-log-check",
                    _("Believes that a vote needs no look at the log.")};
        case Rule::kVoteOnDisk:
            return {"G3", "forget-vote", _("Believes that votedFor need not be on disk.")};
        case Rule::kReplyAfterPersist:
            return {"G4", "answer-before-disk",
                    _("Believes that a follower may answer before its write is done.")};
        case Rule::kTruncateOnConflict:
            return {"G5", "always-truncate",
                    _("Believes in dropping all behind the previous entry, then appending.")};
        case Rule::kHeartbeatResetsTimer:
            return {"G6", "ignore-heartbeats",
                    _("Believes that only granting a vote restarts the election timer.")};
        case Rule::kRandomTimeouts:
            return {"G7", "equal-timeouts", _("Believes that equal election timeouts are fine.")};
        case Rule::kNoopIsAnEntry:
            return {"G8", "noop-as-heartbeat",
                    _("Believes that a new leader's no-op is just an empty heartbeat.")};
        case Rule::kJointConsensus:
            return {"G9", "switch-at-once",
                    _("Believes in switching the configuration in one step.")};
        case Rule::kConfirmLeadership:
            return {"G10", "read-own-state",
                    _("Believes that a leader may answer reads from its own state.")};
        case Rule::kBoundClockDrift:
            return {"G11", "lease-without-drift-bound",
                    _("Believes that a lease needs no bound on clock drift.")};
        case Rule::kChangeAfterOwnCommit:
            return {"G12", "change-before-commit",
                    _("Believes that a change of members needs no committed entry of the term.")};
        case Rule::kApplyCommittedOnly:
            return {"G13", "apply-when-appended",
                    _("Believes in applying an entry as soon as it is appended.")};
        case Rule::kRetryInSession:
            return {"G14", "retry-without-session",
                    _("Believes in retrying a command without a session.")};
        case Rule::kCommitOnlyMatched:
            return {"G15", "commit-own-log",
                    _("Believes in committing as far as the own log reaches.")};
        case Rule::kReadAfterOwnCommit:
            return {"G16", "read-before-commit",
                    _("Believes that a new leader may answer reads at once.")};
        case Rule::kCheckHeartbeats:
            return {"G17", "heartbeat-without-check",
                    _("Believes that a heartbeat needs no check: restart the timer, say yes.")};
        case Rule::kDropAfterConflict:
            return {
                "G18", "keep-after-conflict",
                _("Believes in replacing the entry that conflicts, and keeping what follows it.")};
        case Rule::kIgnoreStaleReplies:
            return {"G19", "count-old-answers",
                    _("Believes that an answer counts, however old it is.")};
        case Rule::kLeaveWhenCommitted:
            return {"G20", "leave-at-once",
                    _("Believes that a leader that is removed must go at once.")};
        case Rule::kOneVotePerTerm:
            return {"G21", "vote-for-all",
                    _("Believes that every candidate of a term can have a vote.")};
        case Rule::kLastTermFirst:
            return {"G22", "longer-log-wins",
                    _("Believes that the longer log wins, whatever the last terms.")};
        case Rule::kRejectionKeepsTimer:
            return {"G23", "refusal-restarts-timer",
                    _("Believes that any request for a vote restarts the election timer.")};
        case Rule::kRejectStaleLeader:
            return {"G24", "obey-old-leader",
                    _("Believes in taking entries from a leader of an earlier term.")};
    }
    RAFT_CHECK(false);
}

bool EqualIgnoringCase(std::string_view a, std::string_view b) {
    const auto lower = [](char c) {
        return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    };
    return std::equal(a.begin(), a.end(), b.begin(), b.end(),
                      [&](char x, char y) { return lower(x) == lower(y); });
}

}  // namespace

const char* RowOf(Rule rule) {
    return AllNamesOf(rule).id;
}

const char* NameOf(Rule rule) {
    return AllNamesOf(rule).name;
}

MsgId BugDescription(Rule rule) {
    return AllNamesOf(rule).description;
}

bool GuardsLiveness(Rule rule) {
    return rule == Rule::kHeartbeatResetsTimer || rule == Rule::kRandomTimeouts ||
           rule == Rule::kNoopIsAnEntry || rule == Rule::kLeaveWhenCommitted ||
           rule == Rule::kRejectionKeepsTimer;
}

std::optional<Rule> RuleNamed(std::string_view word) {
    for (std::size_t i = 0; i < kRules; ++i) {
        const auto rule = static_cast<Rule>(i);
        if (EqualIgnoringCase(word, RowOf(rule)) || EqualIgnoringCase(word, NameOf(rule)))
            return rule;
    }
    return std::nullopt;
}

RuleStatement StatementOf(Rule rule) {
    switch (rule) {
        case Rule::kCommitOwnTermOnly:
            return {RuleGroup::kCommit,
                    _("A leader counts copies only of entries of its own term.")};
        case Rule::kVoteForUpToDateLog:
            return {RuleGroup::kVotes,
                    _("A vote goes only to a log that is not behind the voter's.")};
        case Rule::kVoteOnDisk:
            return {RuleGroup::kVotes, _("A vote is on disk before it is given.")};
        case Rule::kReplyAfterPersist:
            return {RuleGroup::kLogs, _("A follower says yes only once its disk has the entry.")};
        case Rule::kTruncateOnConflict:
            return {RuleGroup::kLogs,
                    _("A follower removes only entries that conflict with the leader's.")};
        case Rule::kHeartbeatResetsTimer:
            return {RuleGroup::kVotes, _("Each heartbeat restarts the election timer.")};
        case Rule::kRandomTimeouts:
            return {RuleGroup::kVotes, _("Election timers have random lengths.")};
        case Rule::kNoopIsAnEntry:
            return {RuleGroup::kCommit, _("A new leader writes an empty entry at once.")};
        case Rule::kJointConsensus:
            return {RuleGroup::kMembers,
                    _("While members change, both the old and the new majority must agree.")};
        case Rule::kConfirmLeadership:
            return {RuleGroup::kClients,
                    _("Before a leader answers a read, it asks whether it still leads.")};
        case Rule::kBoundClockDrift:
            return {RuleGroup::kClients, _("A lease allows for clocks that differ.")};
        case Rule::kChangeAfterOwnCommit:
            return {RuleGroup::kMembers,
                    _("A new leader commits an entry before it changes the members.")};
        case Rule::kApplyCommittedOnly:
            return {RuleGroup::kCommit, _("Only what is committed is applied.")};
        case Rule::kRetryInSession:
            return {RuleGroup::kClients, _("A command that is sent again is done once.")};
        case Rule::kCommitOnlyMatched:
            return {RuleGroup::kCommit,
                    _("A follower commits only as far as its log agrees with the leader's.")};
        case Rule::kReadAfterOwnCommit:
            return {RuleGroup::kClients,
                    _("A new leader commits an entry before it answers a read.")};
        case Rule::kCheckHeartbeats:
            return {RuleGroup::kLogs,
                    _("A heartbeat is refused, too, where the logs do not agree.")};
        case Rule::kDropAfterConflict:
            return {RuleGroup::kLogs, _("Where an entry conflicts, all that follow it go, too.")};
        case Rule::kIgnoreStaleReplies:
            return {RuleGroup::kCommit, _("Answers from an earlier term do not count.")};
        case Rule::kLeaveWhenCommitted:
            return {RuleGroup::kMembers,
                    _("A removed leader stays until its removal is committed.")};
        case Rule::kOneVotePerTerm:
            return {RuleGroup::kVotes, _("Each server has one vote in a term.")};
        case Rule::kLastTermFirst:
            return {RuleGroup::kVotes, _("The later last term beats the longer log.")};
        case Rule::kRejectionKeepsTimer:
            return {RuleGroup::kVotes,
                    _("Whoever refuses its vote goes on waiting for its own turn.")};
        case Rule::kRejectStaleLeader:
            return {RuleGroup::kLogs, _("Nobody obeys the leader of an earlier term.")};
    }
    RAFT_CHECK(false);
}

}  // namespace raft

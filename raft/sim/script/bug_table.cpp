// The table of injectable bugs.
#include "raft/sim/script/bug_table.h"

#include <algorithm>
#include <array>
#include <vector>

#include "raft/base/text.h"
#include "raft/protocol/configuration.h"

namespace raft::sim {

namespace {

constexpr std::array<BugSpec, kBugCount> kBugSpecs = {{
    {Bug::kCountOldTerms, "count-old-terms", BugTopic::kCommit,
     _("The leader commits an entry of any term once a majority stores it."),
     _("A leader counts replicas only for entries of its own term.")},
    {Bug::kVoteWithoutLogCheck, "vote-without-log-check", BugTopic::kVotes,
     _("Servers vote without checking the candidate's log."),
     _("A server votes only for a log at least as up-to-date as its own.")},
    {Bug::kForgetVote, "forget-vote", BugTopic::kVotes, _("Servers do not persist votedFor."),
     _("A server persists its vote before it replies.")},
    {Bug::kAnswerBeforeDisk, "answer-before-disk", BugTopic::kLogs,
     _("Followers acknowledge entries before they are on disk."),
     _("A follower persists entries before it acknowledges them.")},
    {Bug::kAlwaysTruncate, "always-truncate", BugTopic::kLogs,
     _("Followers delete all entries after prevLogIndex, even without a conflict."),
     _("A follower deletes entries only if there is a conflict.")},
    {Bug::kIgnoreHeartbeats, "ignore-heartbeats", BugTopic::kVotes,
     _("Heartbeats do not reset the election timer."),
     _("A heartbeat from the current leader resets the election timer."), /*liveness=*/true},
    {Bug::kEqualTimeouts, "equal-timeouts", BugTopic::kVotes,
     _("All servers use the same election timeout."), _("Election timeouts are randomized."),
     /*liveness=*/true},
    {Bug::kNoopAsHeartbeat, "noop-as-heartbeat", BugTopic::kCommit,
     _("A new leader sends a heartbeat instead of appending a no-op entry."),
     _("A new leader immediately appends a no-op entry."), /*liveness=*/true},
    {Bug::kSwitchAtOnce, "switch-at-once", BugTopic::kMembers,
     _("The leader switches configurations in one step, without joint consensus."),
     _("Joint consensus needs majorities of both configurations.")},
    {Bug::kReadOwnState, "read-own-state", BugTopic::kClients,
     _("The leader serves reads without confirming its leadership."),
     _("A leader confirms its leadership before it serves a read.")},
    {Bug::kLeaseWithoutDriftBound, "lease-without-drift-bound", BugTopic::kClients,
     _("Leases do not allow for clock drift."),
     _("A lease is shortened to allow for clock drift.")},
    {Bug::kChangeBeforeCommit, "change-before-commit", BugTopic::kMembers,
     _("A new leader changes the membership before it commits an entry of its term."),
     _("A leader commits in its own term before a membership change.")},
    {Bug::kApplyWhenAppended, "apply-when-appended", BugTopic::kCommit,
     _("Servers apply an entry as soon as they append it."),
     _("A server applies only committed entries.")},
    {Bug::kRetryWithoutSession, "retry-without-session", BugTopic::kClients,
     _("Clients retry commands without a session."),
     _("Client sessions prevent a retried command from executing twice.")},
    {Bug::kCommitOwnLog, "commit-own-log", BugTopic::kCommit,
     _("Followers commit entries that they have not checked against the leader's log."),
     _("A follower commits only entries known to match the leader's.")},
    {Bug::kReadBeforeCommit, "read-before-commit", BugTopic::kClients,
     _("A new leader serves reads before it commits an entry of its term."),
     _("A leader commits in its own term before it serves reads.")},
    {Bug::kHeartbeatWithoutCheck, "heartbeat-without-check", BugTopic::kLogs,
     _("Followers accept heartbeats without the consistency check."),
     _("The consistency check also applies to heartbeats.")},
    {Bug::kKeepAfterConflict, "keep-after-conflict", BugTopic::kLogs,
     _("Followers replace a conflicting entry, but keep the entries after it."),
     _("A follower deletes a conflicting entry and all later ones.")},
    {Bug::kCountOldAnswers, "count-old-answers", BugTopic::kCommit,
     _("Servers count replies from earlier terms."),
     _("A server ignores replies from earlier terms.")},
    {Bug::kLeaveAtOnce, "leave-at-once", BugTopic::kMembers,
     _("A leader steps down before its own removal is committed."),
     _("A removed leader stays until its removal is committed."), /*liveness=*/true},
    {Bug::kVoteForAll, "vote-for-all", BugTopic::kVotes,
     _("Servers vote for several candidates in one term."),
     _("A server votes for at most one candidate per term.")},
    {Bug::kLongerLogWins, "longer-log-wins", BugTopic::kVotes,
     _("Voters compare only the lengths of logs, not their last terms."),
     _("A voter compares the last log terms first, then the lengths.")},
    {Bug::kRefusalRestartsTimer, "refusal-restarts-timer", BugTopic::kVotes,
     _("Rejecting a vote request also resets the election timer."),
     _("Rejecting a vote does not reset the election timer."), /*liveness=*/true},
    {Bug::kObeyOldLeader, "obey-old-leader", BugTopic::kLogs,
     _("Followers accept entries from the leader of an earlier term."),
     _("A server rejects AppendEntries from earlier terms.")},
    {Bug::kForgetTerm, "forget-term", BugTopic::kVotes,
     _("Servers persist their log, but not currentTerm or votedFor."),
     _("A server persists currentTerm, so that its term never decreases.")},
    {Bug::kOverlappingChanges, "overlapping-changes", BugTopic::kMembers,
     _("The leader starts a membership change while the previous one is uncommitted."),
     _("A leader starts a membership change only once the previous one is committed.")},
}};

constexpr BugSighting kBugSightings[] = {
    {Bug::kCountOldTerms, "PySyncObj 0.3.11"},
    {Bug::kCountOldTerms, "libraft 0.15.0"},
    {Bug::kForgetVote, "PySyncObj 0.3.15"},
    {Bug::kForgetVote, "SaunaFS uraft 5.8.0"},
    {Bug::kAnswerBeforeDisk, "PySyncObj 0.3.15"},
    {Bug::kAnswerBeforeDisk, "Tarantool 2.6.3"},
    {Bug::kAnswerBeforeDisk, "NATS 2.15.1"},
    {Bug::kAlwaysTruncate, "PySyncObj 0.3.15"},
    {Bug::kReadOwnState, "Docker 28.5.2"},
    {Bug::kReadOwnState, "dqlite 1.18.7"},
    {Bug::kReadOwnState, "PySyncObj 0.3.15"},
    {Bug::kReadOwnState, "Tarantool 2.6.3"},
    {Bug::kReadOwnState, "NATS 2.15.1"},
    {Bug::kReadOwnState, "OVSDB 4.0.0"},
    {Bug::kRetryWithoutSession, "go-dqlite 3.0.4"},
    {Bug::kRetryWithoutSession, "OVSDB 4.0.0"},
    {Bug::kHeartbeatWithoutCheck, "@markwylde/liferaft 1.4.0"},
    {Bug::kCountOldAnswers, "PySyncObj 0.3.15", BugEvidence::kSource},
    {Bug::kRefusalRestartsTimer, "etcd 3.4.23"},
    {Bug::kRefusalRestartsTimer, "Docker 28.5.2"},
    {Bug::kForgetTerm, "PySyncObj 0.3.15"},
    {Bug::kOverlappingChanges, "PySyncObj 0.3.15"},
};

LocalizedText JoinSentences(const LocalizedText& first, const LocalizedText& second) {
    if (first.empty() || second.empty()) return first.empty() ? second : first;
    return FormatText(_("{first} {second}", "two sentences"),
                      {{"first", first}, {"second", second}});
}

// Returns `sentence` with the releases for which there is such evidence, or empty if there are
// none.
LocalizedText SightingsSentence(Bug bug, BugEvidence evidence, const MsgId& sentence) {
    std::string releases;
    for (const BugSighting& one : kBugSightings) {
        if (one.bug != bug || one.evidence != evidence) continue;
        releases.append(releases.empty() ? "" : ", ").append(one.release);
    }
    if (releases.empty()) return {};
    return FormatText(sentence, {{"releases", LocalizedText(releases)}});
}

// `SpecOf` indexes the table by enumerator.
static_assert(std::ranges::adjacent_find(kBugSpecs, std::ranges::greater_equal{}, &BugSpec::bug) ==
              kBugSpecs.end());

}  // namespace

const BugSpec& SpecOf(Bug bug) {
    return kBugSpecs.at(static_cast<std::size_t>(bug));
}

std::string BugNames(std::span<const Bug> bugs, std::string_view separator) {
    std::string names;
    for (const Bug bug : bugs) names.append(names.empty() ? "" : separator).append(BugName(bug));
    return names;
}

std::string BugNames(const ClusterOptions& options, std::string_view separator, std::size_t most) {
    std::vector<Bug> bugs = options.node.bugs.List();
    bugs.resize(std::min(bugs.size(), most));
    std::string names;
    for (const Bug bug : bugs) {
        names.append(names.empty() ? "" : separator).append(BugName(bug));
        if (const auto server = options.OnlyServerWith(bug))
            names += " (" + PrintServer(*server) + ")";
    }
    return names;
}

std::span<const BugSighting> BugSightings() {
    return kBugSightings;
}

LocalizedText DescribeSightings(Bug bug) {
    return JoinSentences(
        SightingsSentence(bug, BugEvidence::kMeasured, _("Measured in {releases}.")),
        SightingsSentence(bug, BugEvidence::kSource, _("Read in the source of {releases}.")));
}

LocalizedText DescribeBug(Bug bug) {
    return JoinSentences(SpecOf(bug).description, DescribeSightings(bug));
}

std::string LegacyBugId(Bug bug) {
    return "G" + std::to_string(static_cast<int>(bug) + 1);
}

std::optional<Bug> BugNamed(std::string_view word) {
    for (const BugSpec& spec : kBugSpecs) {
        if (EqualsIgnoreCase(word, spec.name) || EqualsIgnoreCase(word, LegacyBugId(spec.bug))) {
            return spec.bug;
        }
    }
    return std::nullopt;
}

}  // namespace raft::sim

// The table of injectable bugs.
#include "raft/sim/script/bug_table.h"

#include <algorithm>
#include <array>

#include "raft/base/text.h"

namespace raft::sim {

namespace {

constexpr std::array<BugSpec, kBugCount> kBugSpecs = {{
    {Bug::kCountOldTerms, "count-old-terms", BugTopic::kCommit,
     _("Believes that a majority of replicas is enough to commit, whatever the term."),
     _("A leader counts copies only of entries of its own term.")},
    {Bug::kVoteWithoutLogCheck, "vote-without-log-check", BugTopic::kVotes,
     _("Believes that a vote needs no look at the log."),
     _("A vote goes only to a log that is not behind the voter's.")},
    {Bug::kForgetVote, "forget-vote", BugTopic::kVotes,
     _("Believes that votedFor need not be on disk."), _("A vote is on disk before it is given.")},
    {Bug::kAnswerBeforeDisk, "answer-before-disk", BugTopic::kLogs,
     _("Believes that a follower may answer before its write is done."),
     _("A follower says yes only once its disk has the entry.")},
    {Bug::kAlwaysTruncate, "always-truncate", BugTopic::kLogs,
     _("Believes in dropping all behind the previous entry, then appending."),
     _("A follower removes only entries that conflict with the leader's.")},
    {Bug::kIgnoreHeartbeats, "ignore-heartbeats", BugTopic::kVotes,
     _("Believes that only granting a vote restarts the election timer."),
     _("Each heartbeat restarts the election timer."), /*liveness=*/true},
    {Bug::kEqualTimeouts, "equal-timeouts", BugTopic::kVotes,
     _("Believes that equal election timeouts are fine."),
     _("Election timers have random lengths."), /*liveness=*/true},
    {Bug::kNoopAsHeartbeat, "noop-as-heartbeat", BugTopic::kCommit,
     _("Believes that a new leader's no-op is just an empty heartbeat."),
     _("A new leader writes an empty entry at once."), /*liveness=*/true},
    {Bug::kSwitchAtOnce, "switch-at-once", BugTopic::kMembers,
     _("Believes in switching the configuration in one step."),
     _("While members change, both the old and the new majority must agree.")},
    {Bug::kReadOwnState, "read-own-state", BugTopic::kClients,
     _("Believes that a leader may answer reads from its own state."),
     _("Before a leader answers a read, it asks whether it still leads.")},
    {Bug::kLeaseWithoutDriftBound, "lease-without-drift-bound", BugTopic::kClients,
     _("Believes that a lease needs no bound on clock drift."),
     _("A lease allows for clocks that differ.")},
    {Bug::kChangeBeforeCommit, "change-before-commit", BugTopic::kMembers,
     _("Believes that a change of members needs no committed entry of the term."),
     _("A new leader commits an entry before it changes the members.")},
    {Bug::kApplyWhenAppended, "apply-when-appended", BugTopic::kCommit,
     _("Believes in applying an entry as soon as it is appended."),
     _("Only what is committed is applied.")},
    {Bug::kRetryWithoutSession, "retry-without-session", BugTopic::kClients,
     _("Believes in retrying a command without a session."),
     _("A command that is sent again is done once.")},
    {Bug::kCommitOwnLog, "commit-own-log", BugTopic::kCommit,
     _("Believes in committing as far as the own log reaches."),
     _("A follower commits only as far as its log agrees with the leader's.")},
    {Bug::kReadBeforeCommit, "read-before-commit", BugTopic::kClients,
     _("Believes that a new leader may answer reads at once."),
     _("A new leader commits an entry before it answers a read.")},
    {Bug::kHeartbeatWithoutCheck, "heartbeat-without-check", BugTopic::kLogs,
     _("Believes that a heartbeat needs no check: restart the timer, say yes."),
     _("A heartbeat is refused, too, where the logs do not agree.")},
    {Bug::kKeepAfterConflict, "keep-after-conflict", BugTopic::kLogs,
     _("Believes in replacing the entry that conflicts, and keeping what follows it."),
     _("Where an entry conflicts, all that follow it go, too.")},
    {Bug::kCountOldAnswers, "count-old-answers", BugTopic::kCommit,
     _("Believes that an answer counts, however old it is."),
     _("Answers from an earlier term do not count.")},
    {Bug::kLeaveAtOnce, "leave-at-once", BugTopic::kMembers,
     _("Believes that a leader that is removed must go at once."),
     _("A removed leader stays until its removal is committed."), /*liveness=*/true},
    {Bug::kVoteForAll, "vote-for-all", BugTopic::kVotes,
     _("Believes that every candidate of a term can have a vote."),
     _("Each server has one vote in a term.")},
    {Bug::kLongerLogWins, "longer-log-wins", BugTopic::kVotes,
     _("Believes that the longer log wins, whatever the last terms."),
     _("The later last term beats the longer log.")},
    {Bug::kRefusalRestartsTimer, "refusal-restarts-timer", BugTopic::kVotes,
     _("Believes that any request for a vote restarts the election timer."),
     _("Whoever refuses its vote goes on waiting for its own turn."), /*liveness=*/true},
    {Bug::kObeyOldLeader, "obey-old-leader", BugTopic::kLogs,
     _("Believes in taking entries from a leader of an earlier term."),
     _("Nobody obeys the leader of an earlier term.")},
}};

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

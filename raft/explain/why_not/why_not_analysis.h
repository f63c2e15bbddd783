// Internals of `why not`: the analysis in progress, and the functions that add to it.
//
// An `Explain` or `Require` function adds preconditions. A `Check` function adds an obstacle to the
// latest precondition if it finds one, and a `Report` function adds one that its caller has found.
#pragma once

#include <functional>
#include <initializer_list>
#include <optional>
#include <set>
#include <vector>

#include "raft/explain/why_not/why_not.h"
#include "raft/sim/monitors/diagnosis.h"
#include "raft/sim/types/print.h"

namespace raft::explain::why_not {

using enum Obstacle::Kind;

inline constexpr RuleCitation kNeedsBallot{
    _("A server votes once per term, and only for a candidate "
      "whose log is at least as up-to-date as its own."),
    "§5.2, §5.4.1", "§3.4, §3.6.1"};
inline constexpr RuleCitation kNeedsCopies{
    _("A leader commits an entry only after a majority has acknowledged it."), "§5.3", "§3.5"};

// The cluster in question, and what has been found about one goal so far.
struct Analysis {
    const Cluster& cluster;
    History* history = nullptr;  // May be null.
    const Simulation& sim = cluster.simulation();
    const ClusterOptions& options = cluster.options();
    bool asks_for_stability = false;  // The question is whether a leader remains stable.
    bool own_disk_reported = false;
    std::set<NodeId> needed_servers{};  // No majority of other servers can stand in for these.
    std::vector<Precondition> preconditions{};

    [[nodiscard]] const Node& NodeOf(NodeId id) const { return cluster.server(id).node(); }
    [[nodiscard]] Range ElectionTimeouts() const {
        return {options.node.election_timeout_min, options.node.election_timeout_max};
    }
    // The placeholder {since}: the time of `event`, or empty if that is unknown.
    [[nodiscard]] FormatArg Since(EventId event) const;

    void AddPrecondition(const MsgId& text, FormatArgs args, const RuleCitation& source = {}) {
        preconditions.push_back({FormatText(text, args), source});
    }
    // These four concern the latest precondition.
    std::vector<Obstacle>& obstacles() { return preconditions.back().obstacles; }
    void AddObstacle(Obstacle obstacle, const MsgId& text, FormatArgs args) {
        obstacle.text = FormatText(text, args);
        obstacles().push_back(std::move(obstacle));
    }
    [[nodiscard]] bool Met() { return obstacles().empty(); }
    // Omits a precondition that is worth mentioning only when it is not met.
    void DropIfMet() {
        if (Met()) preconditions.pop_back();
    }
    // Whether any precondition has an obstacle whose kind passes `test`.
    [[nodiscard]] bool HasObstacle(const std::function<bool(Obstacle::Kind)>& test = nullptr) const;
};

// ---- Placeholders ----

inline FormatArg A(NodeId id) {
    return {"a", PrintServer(id)};
}
inline FormatArg B(NodeId id) {
    return {"b", PrintServer(id)};
}
FormatArg Time(std::string_view name, Micros duration);  // Rounded down to whole milliseconds.
// {majority}: how many of which voters `server` needs; see `HasQuorum`.
FormatArg Quorum(const Analysis& why, NodeId server, Need need);

// ---- Servers, links and disks: why_not_faults.cpp ----

// Whether a changed rule makes the quorum of `server` for `need` differ from a majority.
[[nodiscard]] bool HasChangedQuorum(const Analysis& why, NodeId server, Need need);
// Whether the existing voters that pass `test` are enough for `server`, by the rules that it has.
[[nodiscard]] bool HasQuorum(const Analysis& why, NodeId server, Need need,
                             const std::function<bool(NodeId)>& test);
// The same for `voters`, which is sorted.
[[nodiscard]] bool IsQuorum(const Analysis& why, NodeId server, Need need,
                            const std::vector<NodeId>& voters);
// Reports those of `bugs` that are injected into this server.
void CheckChangedRules(Analysis& why, NodeId id, std::initializer_list<Bug> bugs);
// The existing voters in the configuration of `server`.
[[nodiscard]] std::vector<NodeId> VotersFor(const Analysis& why, NodeId server);
// Reports a fault that will stop this server at its next disk write.
void CheckNextWrite(Analysis& why, NodeId id);
// Reports this server if it is down or paused, or will crash even if it writes nothing.
void CheckStopped(Analysis& why, NodeId id);
void RequireRunning(Analysis& why, NodeId id);
// Reports the clock of this server if it is much too slow (`check_too_slow`) or else much too fast.
void CheckClock(Analysis& why, NodeId id, bool check_too_slow);
// Reports the election timeout of this server, if it is shorter than the others and too short.
void CheckOwnTimeout(Analysis& why, NodeId id);
// Reports the disk of this server, if it is slow, hung or failing.
void CheckDisk(Analysis& why, NodeId id);
// Reports what keeps the requests of `from`, or the replies of `to`, from arriving in time.
void CheckLink(Analysis& why, NodeId from, NodeId to, Need need = Need::kAcknowledgement);
// For a leader that the option leader-disk makes wait for its own slow disk.
void RequireOwnDisk(Analysis& why, NodeId leader, const RuleCitation& source);

// ---- The goals leader, stable and vote: why_not_leader.cpp ----

// Judges a vote by term, votedFor and log alone, since a stopped server's timers are meaningless.
[[nodiscard]] VoteJudged ByBallot(const Analysis& why, NodeId voter, NodeId candidate, Term term);
void ReportVoteRejection(Analysis& why, NodeId voter, const VoteJudged& judgement);
// Returns a server with few obstacles, as the example for an election. It need not be the winner.
[[nodiscard]] NodeId ExampleCandidate(const Analysis& why);
void ReportNonVoter(Analysis& why, NodeId id, NodeId observer);
// `must_be_this_server` means that the goal requires this particular server to be elected.
void RequireCandidacy(Analysis& why, NodeId id, bool must_be_this_server);
// For a server that must time out or, as leader, send a heartbeat.
void CheckHeldTimer(Analysis& why, NodeId id);
// Reports and returns whether this server acts as leader although it has been replaced. `kind` is
// `kNoLeader` if any leader would do.
bool CheckReplaced(Analysis& why, NodeId id, Obstacle::Kind kind = kReplaced);
// `must_be_this_server` is false if `id` is only an example.
void ExplainElection(Analysis& why, NodeId id, bool must_be_this_server);
void ExplainVote(Analysis& why, NodeId voter, NodeId id);
// For a server that has the role of leader, and has not been replaced.
void RequireFollowers(Analysis& why, NodeId leader);
void ExplainLeaderTenure(Analysis& why, NodeId leader);
void ReportNoLeader(Analysis& why);
// Returns the leader, preferring `preferred`. If there is none, explains the election.
std::optional<NodeId> RequireLeader(Analysis& why, NodeId preferred = {});
// Returns whether `id` is in a later term than `leader`.
bool CheckNewerTerm(Analysis& why, NodeId id, NodeId leader);
// If the leader is cut off from a majority, explains why the others do not replace it.
void ExplainTakeover(Analysis& why, NodeId leader);
// Reports what can depose a leader.
void ExplainDisruption(Analysis& why);

// ---- The goals commit, applied and member: why_not_commit.cpp ----

// `needs_disk_write`: an entry must be saved, too; otherwise heartbeats are enough.
void RequireQuorumContact(Analysis& why, NodeId leader, const RuleCitation& source,
                          bool needs_disk_write = true);
// Reports that the leader lacks what this server has committed, which takes a lost disk or a bug.
void CheckDiverged(Analysis& why, NodeId id, NodeId leader);
// Reports and returns whether the entry of `id` at `index` conflicts with a committed one, or
// follows such an entry.
bool CheckSuperseded(Analysis& why, NodeId id, Index index);
// REQUIRES: `id` is a leader, or has the longest log.
void RequireLogEntry(Analysis& why, NodeId id, Index index);
void RequireOwnEntry(Analysis& why, NodeId leader);
// A new leader must commit an entry of its term before it serves reads or changes membership.
void RequireFirstCommit(Analysis& why, NodeId leader);
// Also explains the commit, if `id` has not committed `index`.
void ExplainApply(Analysis& why, NodeId id, Index index);
void ExplainMembership(Analysis& why, NodeId id);

// ---- The goal answered: why_not_client.cpp ----

void ExplainClientReply(Analysis& why, ClientId client);

// ---- Imported traces: why_not_trace.cpp ----

// Analyzes an imported trace by terms, votes and logs only: it has no timers or leader state.
void AnalyzeImportedTrace(Analysis& why, const Goal& goal);

}  // namespace raft::explain::why_not

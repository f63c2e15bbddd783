// One test for each part of a cluster's state that a search does not model.
#include "raft/verify/model_check/omissions.h"
#include "raft/sim/script/bug_table.h"

#include <algorithm>
#include <utility>

namespace raft::verify {

namespace {

bool HasScheduledAction(const sim::Cluster& cluster) {
    return std::ranges::any_of(
        cluster.simulation().scheduled_commands,
        [](const sim::ScheduledCommand& scheduled) { return sim::IsAction(scheduled.command); });
}

bool HasRunningLoad(const sim::Cluster& cluster) {
    return cluster.load().commands_per_second != 0 || cluster.runs_random_faults();
}

// A request that is retried may reach any server anyway.
bool MayForwardRequest(const sim::Cluster& start, const Workload& workload) {
    return start.options().forward_to_leader &&
           std::ranges::any_of(workload.waiting_requests(), [](const WaitingRequest& request) {
               return request.request.is_single_attempt && request.request.waiting() &&
                      !request.request.read_mode;
           });
}

// The answer to a request outside of the client's queue can open or close the queue's session. If
// sessions expire, the search also does not know in which one a queued command will be sent.
bool MayChangeSession(const sim::Cluster& start) {
    return std::ranges::any_of(start.requests(), [&](const sim::Request& request) {
        if (!request.was_sent && start.options().max_sessions != 0) return true;
        const bool in_session =
            request.serial != 0 || std::get_if<OpenSession>(request.payload.get()) != nullptr;
        const auto is_queued = [&](const sim::Request& other) {
            return other.client == request.client && !other.was_sent;
        };
        return request.is_single_attempt && request.waiting() && in_session &&
               std::ranges::any_of(start.requests(), is_queued);
    });
}

// The search does not compare the values in these answers. They are right if every server applies
// the same committed log and executes each command once, so a wrong one only goes unnoticed if
// that is not checked as well, or does not hold.
bool HasUncheckedAnswer(const sim::Cluster& start, const SearchTarget& target) {
    if (target.kind != SearchTarget::Kind::kViolation ||
        (target.property_mask & ViolationBit(Property::kLinearizability)) == 0)
        return false;
    const BugSet& bugs = start.options().node.bugs;
    const bool implied_by_other_checks =
        target.property_mask == kAnyViolation && !bugs.Has(Bug::kApplyWhenAppended) &&
        !bugs.Has(Bug::kRetryWithoutSession) && !bugs.Has(Bug::kAnswerByIndex) &&
        !bugs.Has(Bug::kRememberLastRequest);
    return !implied_by_other_checks &&
           std::ranges::any_of(start.requests(), &sim::Request::waiting);
}

// PrepareForSearch lets every server finish its work. A run in which a server does not is covered
// by one in which its messages are lost, unless a crash discards the work or the goal can see the
// result.
bool NeedsUnfinishedWork(const sim::Cluster& cluster, const sim::Cluster& start,
                         const StateSpace& space) {
    const auto contribution = [&](const sim::Server& any_server) {
        return space.target().ContributionOf(any_server.node(), any_server.up());
    };
    return std::ranges::any_of(cluster.servers(), [&](const sim::Server& server) {
        const bool has_unfinished_work =
            server.disk().has_pending_writes() || server.next_stage().has_value();
        return (has_unfinished_work && space.bounds().max_crashes > 0) ||
               contribution(server) != contribution(start.server(server.id()));
    });
}

// At time 0 all timers start together, and clock jumps are an ordinary bound.
bool HasRunningTimer(const sim::Cluster& cluster) {
    const NodeOptions& options = cluster.options().node;
    return std::ranges::any_of(cluster.servers(), [&](const sim::Server& server) {
        const Leader* const leader = server.node().leading();
        if (leader != nullptr && leader->pending_change) return true;
        return DependsOnClocks(options) &&
               (cluster.now() > 0 || server.clock().rate() != kRatioOne ||
                server.node().election_timeout() < options.election_timeout_min);
    });
}

// A search that takes snapshots covers the automatic ones too, up to the bound that it states.
bool NeedsCompaction(const sim::ClusterOptions& options, const StateSpace& space) {
    return options.snapshot_threshold != 0 && space.bounds().max_snapshots == 0 &&
           space.unmodeled_behavior().max_uncompacted_entries >= options.snapshot_threshold;
}

}  // namespace

std::vector<Omission> OmissionsOf(const sim::Cluster& cluster, const sim::Cluster& start,
                                  const StateSpace& space) {
    const sim::ClusterOptions& options = cluster.options();
    const StateSpace::UnmodeledBehavior& observed = space.unmodeled_behavior();
    const std::pair<bool, Omission> candidates[] = {
        {HasScheduledAction(cluster),
         {"scheduled", _("the commands scheduled with \"at\" and the waiting membership changes")}},
        {HasRunningLoad(cluster), {"load", _("the commands of the running workload")}},
        {space.workload().truncated(), {"requests", _("all but eight of the waiting requests")}},
        {std::ranges::any_of(start.requests(), &sim::Request::awaits_leader),
         {"unsent", _("the requests that are waiting for a leader")}},
        {MayForwardRequest(start, space.workload()),
         {"forwarding", _("the forwarding of a request that was sent to one server")}},
        {observed.session_expired || MayChangeSession(start),
         {"sessions", _("a client session that expires or is opened again")}},
        {HasUncheckedAnswer(start, space.target()),
         {"answers", _("the values returned to waiting clients")}},
        {observed.merged_equal_messages,
         {"duplicates", _("the second of two equal messages in flight")}},
        {NeedsUnfinishedWork(cluster, start, space),
         {"unfinished",
          _("runs in which a server does not first finish its queued inputs and disk writes")}},
        {observed.changed_by_write && space.target().kind == SearchTarget::Kind::kPredicates,
         {"disk", _("the state of a sole voter while it writes to its disk")}},
        {options.node.bugs.Has(Bug::kContinueAfterFailedWrite) ||
             options.node.bugs.Has(Bug::kDiscardDamagedEntries),
         {"disk-faults", _("the disk faults that the injected bug needs")}},
        {options.node.bugs.Has(Bug::kRememberLastRequest),
         {"overlap", _("the overlapping requests of one client that the injected bug needs")}},
        // The model's reductions were argued only for Raft and the common bugs.
        {std::ranges::any_of(options.node.bugs.List(),
                             [](Bug bug) { return !sim::SpecOf(bug).model_check_case; }),
         {"changed-rule", _("some effects of the changed rules")}},
        {options.apply_mode == sim::DriveMode::kManual,
         {"apply", _("runs in which committed entries are applied late")}},
        {NeedsCompaction(options, space), {"compaction", _("automatic log compaction")}},
        {space.bounds().max_membership_changes > 0 && !options.node.append_noop,
         {"noop", _("the no-op that a leader appends for a requested membership change")}},
        {HasRunningTimer(cluster),
         {"timers", _("the exact times at which timers and leases expire")}},
    };
    static_assert(kWaitingRequestsMax == 8, "a text above names this number");
    std::vector<Omission> omissions;
    for (const auto& [applies, omission] : candidates) {
        if (applies) omissions.push_back(omission);
    }
    return omissions;
}

}  // namespace raft::verify

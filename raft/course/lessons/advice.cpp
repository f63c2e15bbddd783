// The wording of unmet predicates.

#include "raft/course/lessons/advice.h"

#include <algorithm>

#include "raft/explain/why_not/why_not.h"
#include "raft/sim/types/print.h"

namespace raft::course {

namespace {

// Returns a `kAnswered` predicate's command as the picture shows it, if a client has sent it.
std::string ShownCommand(const sim::Predicate& predicate, const sim::Cluster& cluster) {
    for (const sim::Request& request : cluster.requests()) {
        const auto* const command = std::get_if<LogCommand>(request.payload.get());
        if (command != nullptr &&
            sim::PrintOperation(command->operation) == predicate.property_name)
            return sim::PrintEntryContent(command->operation);
    }
    return predicate.property_name;
}

MsgId UnmetNegationText(const sim::Predicate& predicate, const sim::Cluster& cluster) {
    using enum sim::Predicate::Kind;
    if (predicate.kind == kAnswered) {
        return predicate.property_name.empty()
                   ? _("A client's request was acknowledged too early. Reset the task to try "
                       "again.")
                   : _("“{command}” completed too early. Reset the task to try again.");
    }
    if (predicate.kind == kLeader) return _("There is still a leader.");
    if (predicate.kind == kLeaderIs) return _("{server} is still the leader.");
    if (predicate.kind == kHolds && cluster.Has(predicate.server))
        return _("{server} still has {entry}.");
    return {};
}

// For `leaders N` and `running N`.
MsgId UnmetCountText(const sim::Predicate& predicate, const sim::Cluster& cluster) {
    sim::Predicate upper_bound = predicate;
    upper_bound.count_bound = sim::Predicate::Bound::kAtMost;
    const bool too_many = !cluster.Holds(upper_bound);
    if (predicate.kind == sim::Predicate::Kind::kLeaders) {
        return too_many ? _("More servers consider themselves leader than the task allows ({n}).")
                        : _("Fewer than {n} servers consider themselves leader.");
    }
    return too_many && predicate.count_bound != sim::Predicate::Bound::kAtLeast
               ? _("Crash a server: the goal is to have only {n} running.")
               : _("Restart a server: the goal is to have {n} running.");
}

MsgId UnmetCommitText(const sim::Predicate& predicate) {
    if (predicate.operand == sim::Predicate::kWholeLog)
        return _("Not every running server has committed the whole log yet.");
    return _("Not every running server has committed entry {n} yet.");
}

// Returns whether `predicate` asks for a log that the server's log has since extended.
bool HasOutgrown(const sim::Predicate& predicate, const sim::Cluster& cluster) {
    if (predicate.kind != sim::Predicate::Kind::kLog || predicate.negated ||
        predicate.log.empty() || !cluster.Has(predicate.server) || cluster.Holds(predicate))
        return false;
    const Log& log = cluster.server(predicate.server).node().log();
    return log.last_index() > predicate.log.size() &&
           log.TermAt(predicate.log.size()) == predicate.log.back().term;
}

// Returns "S1", "S1 or S2", "S1 or S2 or S3".
LocalizedText AnyOf(const std::vector<NodeId>& servers) {
    LocalizedText text;
    for (const NodeId server : servers) {
        text = text.empty() ? LocalizedText(PrintServer(server))
                            : FormatText(_("{servers} or {server}"),
                                         {{"servers", text}, {"server", PrintServer(server)}});
    }
    return text;
}

MsgId UnmetViolationText(const sim::Predicate& predicate) {
    return predicate.property_name == NameOf(Property::kElectionSafety)
               ? _("No term has had two leaders yet.")
           : predicate.property_name == NameOf(Property::kLeaderCompleteness)
               ? _("No leader lacks a committed entry yet.")
           : predicate.property_name == NameOf(Property::kLinearizability)
               ? _("No request has violated linearizability yet.")
               : _("The violation has not occurred yet.");
}

MsgId UnmetAnswerText(const sim::Predicate& predicate, const sim::Cluster& cluster) {
    if (!predicate.property_name.empty() && cluster.Holds(predicate))
        return _(
            "“{command}” was acknowledged before the rest of the goal was met. Reset the "
            "task to try again.");
    return !predicate.property_name.empty() ? _("“{command}” has not been acknowledged yet.")
           : !predicate.replying_servers.empty()
               ? _("No client's write has been acknowledged by {servers} yet.")
               : _("No client request has been acknowledged in this task yet.");
}

// Returns empty if there is no special wording; the caller then uses that of `expect`.
MsgId UnmetPredicateText(const sim::Predicate& predicate, const sim::Cluster& cluster) {
    using enum sim::Predicate::Kind;
    constexpr MsgId kNoLeader = _("There is no leader yet.");
    constexpr MsgId kNotLeader = _("{server} is not the leader yet.");
    if (predicate.negated) return UnmetNegationText(predicate, cluster);
    const bool must_lead =
        predicate.kind == kLeaderIs ||
        (predicate.kind == kRole && predicate.role == sim::Predicate::RoleWord::kLeader);
    if (must_lead && cluster.Has(predicate.server) && !cluster.server(predicate.server).up())
        return _("{server} crashed.");
    switch (predicate.kind) {
        case kLeader:
            return kNoLeader;
        case kLeaderFor:
            return cluster.leader() ? _("The leader has not stayed in office long enough yet.")
                                    : kNoLeader;
        case kCommitted:
            return _("No server has committed {entry} yet.");
        case kLeaderIs:
            return kNotLeader;
        case kRole:
            return predicate.role == sim::Predicate::RoleWord::kLeader ? kNotLeader
                   : predicate.role == sim::Predicate::RoleWord::kCrashed
                       ? _("{server} is still running.")
                       : MsgId();
        case kLeaders:
        case kRunning:
            return UnmetCountText(predicate, cluster);
        case kAnswered:
            return UnmetAnswerText(predicate, cluster);
        case kWaiting:
            return _("No client request has been waiting long enough yet.");
        case kCommit:
            return UnmetCommitText(predicate);
        case kServerCommit:
            return _("{server} has not committed entry {n} yet.");
        case kServerApplied:
            return _("{server} has not applied entry {n} yet.");
        case kLog:
            if (!predicate.log.empty()) return _("{server}'s log does not match the goal yet.");
            return cluster.server(predicate.server).node().log().base().index == 0
                       ? _("{server} has not taken a snapshot yet.")
                       : _("{server}'s snapshot was taken too early: it lacks the latest entry. "
                           "Take another one.");
        case kHolds:
            return cluster.Has(predicate.server) ? _("{server} does not have {entry} yet.")
                   : cluster.leader()
                       ? _("{leader}, the leader of term {term}, does not have {entry}.")
                       : kNoLeader;
        case kViolation:
            return UnmetViolationText(predicate);
        case kSent:
        case kDelivered:
            return _("There has been no {type} yet.");
        case kTerm:
            return _("No election has been held in term {n} yet.");
        case kServerTerm:
        case kVoted:
        case kNext:
        case kMatch:
        case kTimer:
        case kIdle:
            return {};
    }
    return {};
}

// Returns the `why not` goal that corresponds to `predicate`, or nullopt if there is none.
std::optional<sim::Goal> GoalBehind(const sim::Predicate& predicate, const sim::Cluster& cluster) {
    using enum sim::Predicate::Kind;
    using Kind = sim::Goal::Kind;
    if (predicate.negated) return std::nullopt;
    if (predicate.kind == kLeaderIs) return sim::Goal{Kind::kLeader, predicate.server};
    if (predicate.kind == kServerCommit)
        return sim::Goal{Kind::kCommit, predicate.server, predicate.operand};
    if (predicate.kind == kServerApplied)
        return sim::Goal{Kind::kApplied, predicate.server, predicate.operand};
    const auto& requests = cluster.requests();
    if (const auto request = std::ranges::find_if(requests, &sim::Request::waiting);
        predicate.kind == kAnswered && request != requests.end())
        return sim::Goal{.kind = Kind::kAnswered, .client = request->client};
    // Logs change, and properties fail, only under a leader.
    const bool needs_leader = predicate.kind == kLeader || predicate.kind == kLeaderFor ||
                              predicate.kind == kHolds || predicate.kind == kCommit ||
                              predicate.kind == kCommitted || predicate.kind == kViolation;
    return needs_leader ? std::optional(sim::Goal{}) : std::nullopt;
}

// Returns the follower that rejected the latest request, if that request is a write.
std::optional<NodeId> RejectingFollower(const sim::Cluster& cluster) {
    if (cluster.requests().empty()) return std::nullopt;
    const sim::Request& last = cluster.requests().back();
    if (last.status != sim::RequestStatus::kRefused ||
        std::get_if<LogCommand>(last.payload.get()) == nullptr ||
        !cluster.Has(last.last_contacted_server))
        return std::nullopt;
    const sim::Server& server = cluster.server(last.last_contacted_server);
    if (!server.up() || server.node().role() != Role::kFollower) return std::nullopt;
    return server.id();
}

// Returns `text`, followed by the first obstacles to `predicate` that `why not` finds.
LocalizedText WithObstacles(LocalizedText text, const sim::Predicate& predicate,
                            const sim::Cluster& cluster) {
    using enum explain::Obstacle::Kind;
    constexpr std::size_t kObstaclesMax = 2;
    const auto goal = GoalBehind(predicate, cluster);
    if (!goal) return text;
    std::vector<explain::Obstacle> obstacles;
    for (const explain::Precondition& precondition :
         explain::ExplainWhyNot(cluster, *goal).preconditions) {
        for (const explain::Obstacle& obstacle : precondition.obstacles) {
            // The page itself says that timers are held, and which rule is broken.
            const bool is_known =
                obstacle.kind == kTime || obstacle.kind == kHeld || obstacle.kind == kSetting ||
                std::ranges::count(obstacles, obstacle.text, &explain::Obstacle::text) > 0;
            // The latency to a crashed server is irrelevant.
            const bool is_moot = obstacle.kind == kSlow && cluster.Has(obstacle.other_server) &&
                                 !cluster.server(obstacle.other_server).up();
            if (!is_known && !is_moot) obstacles.push_back(obstacle);
        }
    }
    // List crashed servers last, because the picture already shows them.
    std::stable_partition(obstacles.begin(), obstacles.end(),
                          [](const explain::Obstacle& obstacle) { return obstacle.kind != kDown; });
    for (std::size_t i = 0; i < std::min(obstacles.size(), kObstaclesMax); ++i)
        text = sim::JoinSentences(text, obstacles[i].text);
    return text;
}

}  // namespace

LocalizedText DescribeUnmetPredicate(const sim::Predicate& predicate, const sim::Cluster& cluster) {
    if (const sim::Status status = cluster.CheckServersExist({{predicate}}); !status.ok())
        return status.error();
    const MsgId text = UnmetPredicateText(predicate, cluster);
    if (text.empty()) {
        return FormatText(_("Not yet: {found}."),
                          {{"found", sim::DescribeActual(cluster.simulation(), predicate)}});
    }
    LocalizedText entry;
    if (predicate.kind == sim::Predicate::Kind::kHolds ||
        predicate.kind == sim::Predicate::Kind::kCommitted) {
        const Entry& wanted_entry = *predicate.log.front().entry;
        entry = LocalizedText(sim::PrintEntryContent(wanted_entry));
        if (const Configuration* const wanted = wanted_entry.configuration())
            entry = wanted->joint() ? _("the joint configuration") : _("the new configuration");
    }
    const auto leader = cluster.leader();
    const Term leader_term = leader ? cluster.server(*leader).node().current_term() : 0;
    return FormatText(text, {{"server", PrintServer(predicate.server)},
                             {"leader", PrintServer(leader.value_or(predicate.server))},
                             {"term", leader_term},
                             {"n", predicate.operand},
                             {"entry", entry},
                             sim::VerbatimArg("command", ShownCommand(predicate, cluster)),
                             {"servers", AnyOf(predicate.replying_servers)},
                             {"type", NameOf(predicate.message_type)}});
}

LocalizedText DescribeUnmetGoal(const sim::ConditionWatch& watch, const sim::Cluster& cluster,
                                bool expects_requests) {
    using enum sim::Predicate::Kind;
    const sim::Predicate& unmet = *watch.first_unmet_predicate();
    const bool was_answered = unmet.kind == kAnswered && !unmet.negated &&
                              !unmet.property_name.empty() && cluster.Holds(unmet);
    for (const sim::Predicate& predicate : watch.condition().predicates) {
        // An acknowledgment cannot be taken back, so the rest of the goal no longer matters.
        if (predicate.kind == kAnswered && predicate.negated && !predicate.property_name.empty() &&
            !cluster.Holds(predicate))
            return DescribeUnmetPredicate(predicate, cluster);
        if (HasOutgrown(predicate, cluster)) {
            return sim::About(predicate.server,
                              _("{server}'s log now has more entries than the goal "
                                "allows. Reset the task to try again."));
        }
        if (was_answered && predicate.kind == kRunning && !predicate.negated &&
            predicate.count_bound == sim::Predicate::Bound::kAtMost) {
            return FormatText(_("“{command}” was acknowledged, but fewer running servers would "
                                "have been enough. Reset the task to try again."),
                              {sim::VerbatimArg("command", ShownCommand(unmet, cluster))});
        }
    }
    const bool needs_wrong_result = unmet.kind == kViolation && !unmet.negated &&
                                    unmet.property_name == NameOf(Property::kLinearizability);
    if (needs_wrong_result && !expects_requests && !cluster.Holds(unmet) &&
        std::ranges::none_of(cluster.requests(), &sim::Request::waiting))
        return _(
            "Every request has finished without an incorrect result. Reset the task to try again.");
    if (unmet.kind == kAnswered && !unmet.negated && unmet.property_name.empty()) {
        if (const auto server = RejectingFollower(cluster))
            return sim::About(*server,
                              _("{server} rejected the last write. Only a leader accepts writes."));
    }
    return WithObstacles(DescribeUnmetPredicate(unmet, cluster), unmet, cluster);
}

}  // namespace raft::course

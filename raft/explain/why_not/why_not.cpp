// Traces a goal back through its preconditions and describes the unmet ones.

#include "raft/explain/why_not/why_not.h"

#include <utility>

#include "raft/explain/why_not/why_not_analysis.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/script/bug_table.h"

namespace raft::explain {

namespace why_not {
namespace {

MsgId QuestionAbout(const Goal& goal) {
    switch (goal.kind) {
        case Goal::Kind::kLeader:
            return goal.server == NodeId{} ? _("Why is there no leader?")
                                           : _("Why does {a} not lead the cluster?");
        case Goal::Kind::kStable:
            return _("Why is there no stable leader?");
        case Goal::Kind::kCommit:
            return _("Why has {a} not committed index {index}?");
        case Goal::Kind::kApplied:
            return _("Why has {a} not applied index {index}?");
        case Goal::Kind::kVote:
            return _("Why does {a} not vote for {b}?");
        case Goal::Kind::kAnswered:
            return _("Why has {client}'s request not succeeded?");
        case Goal::Kind::kMember:
            return _("Why is {a} not a voter?");
    }
    RAFT_CHECK(false);
}

// What a copy of the cluster does if no action intervenes.
struct Forecast {
    Cluster end;                           // The copy, where it has stopped.
    std::optional<Micros> time_to_goal{};  // Unset if it has not reached the goal.
    bool has_election = false;             // A leader was elected on the way to the goal.
    bool is_cut_short = false;             // The copy has used up its steps.
};

// Runs `cluster` until it reaches `goal`, for at most twice the time that makes a leader stable.
Forecast RunAhead(const Cluster& cluster, const Goal& goal) {
    constexpr int kStepsMax = 20'000;  // A frame waits for them.
    const GoalWatch watch(cluster, goal);
    const Micros end_time = cluster.now() + 2 * StableLeaderDuration(cluster);
    Forecast forecast{cluster};
    Cluster& copy = forecast.end;
    copy.SetRecording(false);
    for (int step = 0; !watch.Reached(copy); ++step) {
        // A membership change that waits for the leader has already been requested.
        const bool meets_action =
            copy.next_scheduled_command_id() && !copy.simulation().HasWaitingChange();
        if (copy.NextDue().value_or(end_time) >= end_time || meets_action) return forecast;
        forecast.is_cut_short = step == kStepsMax;
        if (forecast.is_cut_short) return forecast;
        copy.StepEvent();
    }
    forecast.time_to_goal = copy.now() - cluster.now();
    forecast.has_election = copy.simulation().stall_detector.last_won_term() !=
                            cluster.simulation().stall_detector.last_won_term();
    return forecast;
}

// Whether `bug` is what keeps the cluster from reaching `goal`.
bool IsBlockedBy(Bug bug, const Cluster& cluster, const Goal& goal) {
    Cluster fixed = cluster;
    return !RunAhead(cluster, goal).time_to_goal && fixed.Do(SetBug{bug, false}).ok() &&
           RunAhead(fixed, goal).time_to_goal;
}

// Whether the goal cannot be reached before this server has written to its disk.
bool MustWrite(const Analysis& why, NodeId id, const Goal& goal) {
    if (why.cluster.server(id).disk().has_pending_writes()) return true;
    if (goal.kind == Goal::Kind::kCommit || goal.kind == Goal::Kind::kApplied)
        return why.NodeOf(id).saved_index() < goal.index;
    if (goal.kind != Goal::Kind::kAnswered) return true;
    return why.NodeOf(id).leading() != nullptr &&
           !CurrentRequestOf(why.cluster, goal.client)->read_mode;
}

// Names each fault of a server in `why.needed_servers` that no precondition has named yet.
void CheckNeededServers(Analysis& why, const Goal& goal) {
    std::set<std::pair<Obstacle::Kind, NodeId>> named;
    for (const Precondition& precondition : why.preconditions) {
        for (const Obstacle& obstacle : precondition.obstacles)
            named.emplace(obstacle.kind, obstacle.server);
    }
    for (const NodeId id : why.needed_servers) {
        why.AddPrecondition(_("No fault may stop {a}."), {A(id)});
        CheckStopped(why, id);
        // A leader can commit without its own slow disk, but does not survive a failed write.
        if (MustWrite(why, id, goal))
            why.NodeOf(id).leading() != nullptr ? CheckNextWrite(why, id) : CheckDisk(why, id);
        std::erase_if(why.obstacles(), [&](const Obstacle& obstacle) {
            return named.contains({obstacle.kind, obstacle.server});
        });
        why.DropIfMet();
    }
}

// Whether an obstacle already states the rule that `bug` changes.
bool IsRuleNamed(const Analysis& why, Bug bug) {
    const LocalizedText text =
        FormatText(_("The changed rule: {what}"), {{"what", sim::SpecOf(bug).description}});
    return std::ranges::any_of(why.preconditions, [&](const Precondition& precondition) {
        return std::ranges::count(precondition.obstacles, text, &Obstacle::text) > 0;
    });
}

void CheckSettings(Analysis& why, const Goal& goal) {
    why.AddPrecondition(_("The cluster must run by itself, and follow Raft's rules."), {});
    const bool needs_client = goal.kind == Goal::Kind::kAnswered;
    const bool needs_apply = needs_client || goal.kind == Goal::Kind::kApplied;
    const bool holds_requests = !why.sim.clients.held_requests().empty();
    for (const OptionName name : {OptionName::kClock, OptionName::kDelivery, OptionName::kPersist,
                                  OptionName::kApply, OptionName::kRequests}) {
        if (ValueOf(why.options, name).is_on || (name == OptionName::kApply && !needs_apply) ||
            (name == OptionName::kRequests && !needs_client && !holds_requests))
            continue;
        why.AddObstacle({kSetting}, _("The option {name} is set to manual."),
                        {{"name", RowOf(name).name}});
    }
    for (const Bug bug : why.options.node.bugs.List()) {
        const auto server = why.options.OnlyServerWith(bug);
        if (!sim::SpecOf(bug).violates_liveness || (server && !IsRunning(why.sim, *server)))
            continue;
        if ((!server && IsRuleNamed(why, bug)) || !IsBlockedBy(bug, why.cluster, goal)) continue;
        why.AddObstacle({kSetting},
                        server ? _("Bug {name} is injected into {a}.")
                               : _("Bug {name} is injected into all servers."),
                        {{"name", BugName(bug)}, A(server.value_or(NodeId{}))});
    }
    why.DropIfMet();
}

void Analyze(Analysis& why, const Goal& goal) {
    switch (goal.kind) {
        case Goal::Kind::kLeader:
            if (const auto old_leader = RunningLeader(why.cluster);
                old_leader && goal.server == NodeId{} &&
                !CheckReplaced(why, *old_leader, kNoLeader))
                RequireFollowers(why, *old_leader);
            ExplainElection(why, goal.server == NodeId{} ? ExampleCandidate(why) : goal.server,
                            goal.server != NodeId{});
            break;
        case Goal::Kind::kStable:
            if (const auto leader = RequireLeader(why)) ExplainLeaderTenure(why, *leader);
            break;
        case Goal::Kind::kCommit:
        case Goal::Kind::kApplied:
            ExplainApply(why, goal.server, goal.index);
            break;
        case Goal::Kind::kVote:
            ExplainVote(why, goal.server, goal.candidate);
            break;
        case Goal::Kind::kAnswered:
            ExplainClientReply(why, goal.client);
            break;
        case Goal::Kind::kMember:
            ExplainMembership(why, goal.server);
            break;
    }
    CheckNeededServers(why, goal);
    // While terms keep rising, nothing else has time to finish.
    const StallDetector& stalls = why.sim.stall_detector;
    // Failed elections are no obstacle while a leader is running.
    const bool is_churning = stalls.LeaderChurnContinues(why.sim) ||
                             (stalls.failed_election_count() > 2 && !RunningLeader(why.cluster));
    const bool is_explained = why.HasObstacle([](Obstacle::Kind kind) { return kind <= kRefuses; });
    if (goal.kind == Goal::Kind::kStable ||
        (is_churning && !is_explained && goal.kind != Goal::Kind::kVote))
        ExplainDisruption(why);
    CheckSettings(why, goal);
}

Status CheckAnswerable(const Cluster& cluster, const Goal& goal) {
    const bool works_on_trace = goal.kind != Goal::Kind::kStable && goal.kind <= Goal::Kind::kVote;
    if (cluster.imported_trace() && !(works_on_trace && cluster.imported_trace()->has_logs))
        return Refused(
            _("an imported trace does not contain enough information to answer this question"));
    for (const NodeId id : {goal.server, goal.candidate}) {
        if (id != NodeId{} && !cluster.Has(id)) return cluster.simulation().servers.CheckExists(id);
    }
    if (goal.kind != Goal::Kind::kAnswered || CurrentRequestOf(cluster, goal.client) != nullptr)
        return Status::Ok();
    return Refused(FormatText(_("{client} has not sent any request yet."),
                              {{"client", PrintClient(goal.client)}}));
}

bool IsCause(Obstacle::Kind kind) {
    return kind < kBehind;
}

// Returns the first cause among the obstacles of `why` whose kind passes `test`; may be empty.
LocalizedText FirstCause(const Analysis& why, const std::function<bool(Obstacle::Kind)>& test) {
    for (const Precondition& precondition : why.preconditions) {
        for (const Obstacle& obstacle : precondition.obstacles) {
            if (!IsCause(obstacle.kind) || !test(obstacle.kind)) continue;
            // No single one of several lost voters is the reason.
            const bool is_one_of_several = precondition.obstacles.size() > 1 &&
                                           !precondition.shortfall.empty() &&
                                           (obstacle.kind <= kCut || obstacle.kind == kRefuses);
            const LocalizedText& text = is_one_of_several ? precondition.shortfall : obstacle.text;
            // A changed rule or a setting that makes it an obstacle is listed last.
            const Obstacle& last = precondition.obstacles.back();
            return last.kind == kSetting && obstacle.kind != kSetting
                       ? JoinSentences(text, last.text)
                       : text;
        }
    }
    return {};
}

// Returns the first cause, or else the first step that is missing.
LocalizedText FirstReason(const Analysis& why) {
    LocalizedText reason = FirstCause(why, IsCause);
    for (const Precondition& precondition : why.preconditions) {
        if (reason.empty() && !precondition.obstacles.empty())
            reason = precondition.obstacles.front().text;
    }
    return reason.empty() ? _("The cause is unknown.") : reason;
}

// The short answer if the forecast does not reach the goal. It prefers a cause that waiting leaves.
LocalizedText DecisiveReason(const Analysis& why, const Goal& goal, const Forecast& forecast) {
    Analysis later{forecast.end};
    const auto request_in = [&](const Cluster& cluster) {
        const Request* const request = CurrentRequestOf(cluster, goal.client);
        return request != nullptr && goal.kind == Goal::Kind::kAnswered ? request->id : 0;
    };
    // By then, the question may be about the client's next request.
    if (request_in(later.cluster) == request_in(why.cluster)) Analyze(later, goal);
    LocalizedText lasting = FirstCause(why, [&](Obstacle::Kind kind) {
        return later.HasObstacle([&](Obstacle::Kind other) { return other == kind; });
    });
    if (!lasting.empty()) return lasting;
    if (why.HasObstacle(IsCause)) return FirstReason(why);
    if (later.HasObstacle(IsCause)) {
        return FormatText(_("If no action intervenes, this will become the obstacle: {reason}"),
                          {{"reason", FirstReason(later)}});
    }
    if (!forecast.is_cut_short) return FirstReason(why);
    return FormatText(_("If no action intervenes, it will take at least {time}."),
                      {Time("time", forecast.end.now() - why.cluster.now())});
}

// Adds the preconditions to `why`, and returns the short answer.
LocalizedText Explain(Analysis& why, const Goal& goal) {
    if (why.cluster.imported_trace()) {
        AnalyzeImportedTrace(why, goal);
        return FirstReason(why);
    }
    Analyze(why, goal);
    const Forecast forecast = RunAhead(why.cluster, goal);
    if (!forecast.time_to_goal) return DecisiveReason(why, goal, forecast);
    // A fault or a missing leader is no obstacle if the decisive message has already been sent.
    const bool blames_fault = why.HasObstacle([](Obstacle::Kind kind) {
        return kind <= kHeld || kind == kFailingDisk || kind == kScheduledCrash ||
               kind == kNoLeader || kind == kNotAsked;
    });
    const bool has_no_candidate =
        why.HasObstacle([](Obstacle::Kind kind) { return kind == kNoCandidate; });
    if (has_no_candidate || (blames_fault && !forecast.has_election)) why.preconditions.clear();
    return FormatText(
        forecast.has_election
            ? _("If no action intervenes, it will take an election, and {time} in all.")
            : _("If no action intervenes, it will take another {time}."),
        {Time("time", *forecast.time_to_goal)});
}

}  // namespace
}  // namespace why_not

WhyNotResult ExplainWhyNot(const Cluster& cluster, const Goal& goal, History* history) {
    WhyNotResult analysis;
    analysis.question =
        FormatText(why_not::QuestionAbout(goal), {{"a", PrintServer(goal.server)},
                                                  {"b", PrintServer(goal.candidate)},
                                                  {"index", goal.index},
                                                  {"client", PrintClient(goal.client)}});
    analysis.status = cluster.is_draw_only() ? Refused(kDrawingCannotRun)
                                             : why_not::CheckAnswerable(cluster, goal);
    if (!analysis.status.ok()) return analysis;
    analysis.goal_reached = GoalWatch(cluster, goal).Reached(cluster);
    if (analysis.goal_reached) return analysis;
    why_not::Analysis why{cluster, history};
    analysis.answer = why_not::Explain(why, goal);
    analysis.preconditions = std::move(why.preconditions);
    return analysis;
}

LocalizedText DescribeWhyNot(const WhyNotResult& analysis) {
    return JoinSentences(analysis.question, analysis.answer);
}

std::string FormatWhyNotResult(const WhyNotResult& analysis, Language language) {
    std::string text = analysis.question.In(language) + "\n";
    if (!analysis.status.ok()) return text + "  " + analysis.status.error().In(language) + "\n";
    if (analysis.goal_reached) return text + "  " + kGoalReachedText.In(language) + "\n";
    if (!analysis.answer.empty()) text += analysis.answer.In(language) + "\n";
    for (const Precondition& precondition : analysis.preconditions) {
        text += (precondition.obstacles.empty() ? "  [x] " : "  [ ] ") +
                precondition.text.In(language) + "\n";
        for (const Obstacle& obstacle : precondition.obstacles)
            text += "      - " + obstacle.text.In(language) + "\n";
        if (precondition.obstacles.empty() || precondition.citation.rule_text.empty()) continue;
        text += std::string("      ") +
                AppendCitation(precondition.citation.rule_text.In(language), precondition.citation,
                               language) +
                "\n";
    }
    return text;
}

std::string AppendCitation(const std::string& rule, const RuleCitation& source, Language language) {
    if (*source.dissertation_section == '\0') return rule;
    return FormatText(*source.paper_section == '\0'
                          ? _("{rule} (dissertation {dissertation})")
                          : _("{rule} (paper {paper} · dissertation {dissertation})"),
                      {{"rule", LocalizedText(rule)},
                       {"paper", source.paper_section},
                       {"dissertation", source.dissertation_section}})
        .In(language);
}

}  // namespace raft::explain

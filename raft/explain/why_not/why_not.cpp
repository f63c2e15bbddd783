// Traces a goal back through its preconditions and describes the unmet ones.

#include "raft/explain/why_not/why_not.h"

#include <utility>

#include "raft/explain/why_not/why_not_analysis.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/script/bug_table.h"

namespace raft::explain {

namespace why_not {
namespace {

MsgId QuestionAbout(const Goal& goal) {
    switch (goal.kind) {
        case Goal::Kind::kLeader:
            return goal.server == NodeId{} ? _("Why is there no leader?")
                                           : _("Why is {a} not the leader?");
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

// Whether this kind of obstacle is a cause, such as a fault or a setting, rather than a consequence
// of another obstacle or a normal step of the protocol.
bool IsCause(const Obstacle& obstacle) {
    switch (obstacle.kind) {
        case kDown:
        case kPaused:
        case kCut:
        case kHeld:
        case kLossy:
        case kSlow:
        case kSlowDisk:
        case kFailingDisk:
        case kScheduledCrash:
        case kOutside:
        case kFollows:
        case kDisturbs:
        case kNoEntry:
        case kOlderTerm:
        case kDiverged:
        case kSnapshotLoop:
        case kLogRepair:
        case kNotAsked:
        case kSetting:
            return true;
        case kRefuses:
        case kNewerTerm:
        case kReplaced:
        case kBehind:
        case kSuperseded:
        case kSnapshot:
        case kOutdatedConfiguration:
        case kNoLeader:
        case kTime:
            return false;
    }
    RAFT_CHECK(false);
}

// Returns the first obstacle that is a cause; empty if there is none.
LocalizedText MainReason(const std::vector<Precondition>& preconditions) {
    for (const Precondition& precondition : preconditions) {
        for (const Obstacle& obstacle : precondition.obstacles) {
            if (!IsCause(obstacle)) continue;
            const auto count = std::ranges::count_if(precondition.obstacles, IsCause);
            if (count == 1) return obstacle.text;
            return FormatText(_("{reason} (1 of {n} reasons)"),
                              {{"reason", obstacle.text}, {"n", count}});
        }
    }
    return {};
}

// Returns the time after which a copy of the cluster reaches `goal`, if that is within `limit` and
// needs no scheduled command first, and at most `new_leaders_max` new leaders.
std::optional<Micros> TimeToGoal(Cluster copy, const Goal& goal, Micros limit,
                                 int new_leaders_max) {
    constexpr int kStepsMax = 2000;
    const GoalWatch watch(copy, goal);
    const StallDetector& stalls = copy.simulation().stall_detector;
    Term won_term = stalls.last_won_term();
    const Micros start = copy.now();
    const Micros end = start + limit;
    int new_leader_count = 0;
    copy.SetRecording(false);
    for (int step = 0; !watch.Reached(copy); ++step) {
        if (step == kStepsMax || copy.NextDue().value_or(end) >= end ||
            copy.next_scheduled_command_id() || new_leader_count > new_leaders_max)
            return std::nullopt;
        copy.StepEvent();
        if (stalls.last_won_term() != won_term) ++new_leader_count;
        won_term = stalls.last_won_term();
    }
    return copy.now() - start;
}

// `TimeToGoal` within two election timeouts, and without a new leader.
std::optional<Micros> TimeToImminentGoal(const Cluster& cluster, const Goal& goal) {
    return TimeToGoal(cluster, goal, 2 * cluster.options().node.election_timeout_max, 0);
}

// Whether the cluster reaches `goal` under its present or first leader, without being stalled.
// Paused servers are resumed first if unchanged Raft would have to wait for them too.
bool NeedsOnlyTimeOrResume(const Cluster& cluster, const Goal& goal) {
    const bool resumes = WaitsForPausedServer(cluster, goal.server);
    if (OverdueGoal(cluster) && !resumes) return false;
    Cluster copy = cluster;
    for (const Server& server : cluster.servers()) {
        if (resumes && server.paused() && !copy.Do(Resume{server.id()}).ok()) return false;
    }
    const int new_leaders_max = RunningLeader(copy) ? 0 : 1;
    return TimeToGoal(std::move(copy), goal, 2 * StableLeaderDuration(cluster), new_leaders_max)
        .has_value();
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
        if (!server && IsRuleNamed(why, bug)) continue;
        if (NeedsOnlyTimeOrResume(why.cluster, goal)) break;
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
                old_leader && goal.server == NodeId{})
                CheckReplaced(why, *old_leader);
            ExplainElection(why, goal.server == NodeId{} ? ExampleCandidate(why) : goal.server,
                            goal.server != NodeId{});
            break;
        case Goal::Kind::kStable:
            if (const auto leader = RequireLeader(why)) ExplainLeaderTenure(why, *leader);
            break;
        case Goal::Kind::kCommit:
        case Goal::Kind::kApplied:
            why.answer = StateOfIndex(why, goal.server, goal.index);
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
    // A fault or a missing leader is no obstacle if the decisive message has already been sent.
    const bool blames_fault = why.HasObstacle([](Obstacle::Kind kind) {
        return kind <= kHeld || kind == kFailingDisk || kind == kScheduledCrash ||
               kind == kNoLeader || kind == kNotAsked;
    });
    if (const auto time = blames_fault ? TimeToImminentGoal(why.cluster, goal) : std::nullopt) {
        why.preconditions.clear();
        if (goal.kind == Goal::Kind::kVote) why.answer = {};  // It named a cleared obstacle.
        why.AddPrecondition(_("Only time must pass."), {});
        why.AddObstacle({kTime}, _("It will happen in {time}."), {Time("time", *time)});
    }
}

// Sets the preconditions and the answer of `result`.
void Explain(Analysis& why, const Goal& goal, WhyNotResult& result) {
    if (why.cluster.imported_trace()) {
        AnalyzeImportedTrace(why, goal);
    } else {
        Analyze(why, goal);
    }
    if (goal.kind == Goal::Kind::kLeader)
        why.answer = goal.server == NodeId{} ? WhoCanWin(why) : WhetherItCanWin(why, goal.server);
    result.answer = why.answer.empty() ? MainReason(why.preconditions) : std::move(why.answer);
    result.preconditions = std::move(why.preconditions);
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
    why_not::Explain(why, goal, analysis);
    return analysis;
}

LocalizedText SummarizeWhyNot(const WhyNotResult& analysis) {
    const LocalizedText reason = why_not::MainReason(analysis.preconditions);
    if (reason.empty()) return analysis.question;
    return FormatText(_("{question} {reason}"),
                      {{"question", analysis.question}, {"reason", reason}});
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

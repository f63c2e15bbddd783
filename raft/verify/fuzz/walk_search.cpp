// Chooses walks, judges and shrinks them, and continues a violation to its anomaly.
#include "raft/verify/fuzz/walk_search.h"

#include <algorithm>
#include <array>
#include <tuple>

#include "raft/base/minimize.h"
#include "raft/explain/events/translator.h"
#include "raft/explain/rules/rules.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/monitors/property_verdict.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/types/print.h"

namespace raft::verify {

namespace {

constexpr int kWalksPerSetup = 24;
constexpr int kTurnsMax = 8;
// More are shrunk only if they have a better number of servers. Each replay of a stall is long.
constexpr int kViolationsShrunkMax = 6;
constexpr int kStallsShrunkMax = 2;
constexpr std::size_t kStepsToAnomaly = 8;  // A write, and its replication after a log repair.
constexpr std::uint32_t kInsertedStepIds = 1'000'000;  // Above the ids of a walk's own steps.

// Lower is better. With two servers a majority is everybody, which hides what a quorum is for.
std::uint32_t CostOfSize(std::uint32_t server_count) {
    return server_count >= 3 ? server_count - 3 : 3;
}

// Returns the commands after which a walk's cluster runs by itself, without the old messages.
Commands CommandsOfRelease(const PreparedCluster& start) {
    static_assert(kRecoveryLatencyMax >= 10 * kMillisecond);
    Commands commands = CommandsOf({"drop all", "set latency 5ms..10ms"});
    commands.insert(commands.end(), start.restore_commands.begin(), start.restore_commands.end());
    return commands;
}

// Lets the cluster of a walk run by itself, and returns what fails. Records that in `script`.
std::optional<FuzzFailure> Recover(const PreparedCluster& start, const Features& features,
                                   sim::Cluster& cluster, FuzzScript& script) {
    RAFT_CHECK(Execute(cluster, CommandsOfRelease(start)).ok());
    return CheckRecovery(cluster, script,
                         features.Has(Feature::kReads) || features.Has(Feature::kLeases));
}

// Returns the preface of the recovery `script`, which starts from the cluster `before`.
LocalizedText DescribeLastFaults(const sim::Cluster& before, bool follows_steps,
                                 const FuzzScript& script) {
    const bool loses_messages = !before.network().InFlight().empty();
    std::vector<NodeId> crashed;
    for (const TimedCommand& each : script.commands) {
        if (const auto* const crash = each.command.As<sim::Crash>())
            crashed.push_back(crash->server);
    }
    if (!crashed.empty()) {
        LocalizedText loss;
        if (loses_messages) loss = _("The messages in flight were lost.");
        return sim::JoinSentences(
            loss, FormatText(_("The only later fault was the deliberate crash of {servers}, which "
                               "had been removed but still campaigned."),
                             {{"servers", explain::NamesOfServers(crashed)}}));
    }
    if (loses_messages) return _("The messages in flight were lost, which was the last fault.");
    return follows_steps ? _("There were no further faults.") : _("There were no faults.");
}

// Returns a sentence for each running voter that counts other voters than the most up-to-date log
// has. An outline tells only what the leader did with a configuration.
LocalizedText DescribeMissedConfigurations(const sim::Cluster& cluster) {
    const auto last_entry_of = [](const sim::Server& each) { return each.node().log().last(); };
    const Configuration& latest =
        std::ranges::max_element(cluster.servers(), {}, last_entry_of)->node().configuration();
    LocalizedText text;
    for (const sim::Server& server : cluster.servers()) {
        const Configuration& own = server.node().configuration();
        if (!server.up() || !latest.IsVoter(server.id()) || own.joint() ||
            own.voters == latest.voters)
            continue;
        text =
            sim::JoinSentences(text, FormatText(_("{server} lacked the latest configuration, "
                                                  "and still used another (voters: {voters})."),
                                                {{"server", PrintServer(server.id())},
                                                 {"voters", explain::ListOfServers(own.voters)}}));
    }
    return text;
}

// Whether `cluster` elects a leader much later. Its failed elections then came from timing alone.
bool ElectsLeaderLater(sim::Cluster cluster) {
    cluster.SetRecording(false);
    const Micros limit = cluster.now() + 300 * kSecond;
    while (!cluster.leader() && cluster.NextDue().value_or(limit) < limit) {
        if (!cluster.StepEvent()) break;
    }
    return cluster.leader().has_value();
}

// Each retry of a write that cannot commit adds a copy to the logs. Removes the retries from
// `commands`, which lead from `cluster` to `result`, if the same stall remains. Updates `result`.
void OmitRetries(sim::Cluster cluster, Commands& commands, sim::Cluster& result) {
    if (result.stalls().empty() || result.stalls().front().obstacles.empty()) return;
    Commands plain = commands;
    const std::size_t removed_count = std::erase_if(plain, [](const sim::Command& command) {
        const auto* const option = command.As<sim::SetOption>();
        return option != nullptr && option->name == sim::OptionName::kClientRetry;
    });
    if (removed_count == 0 || !Execute(cluster, plain).ok() || !cluster.violations().empty() ||
        cluster.stalls().empty() ||
        cluster.stalls().front().obstacles != result.stalls().front().obstacles)
        return;
    commands = std::move(plain);
    result = std::move(cluster);
}

// Like `Recover`, but updates `failure`, and returns the recovery as a step that ends with its
// `expect`.
StagedStep StageRecovery(const PreparedCluster& start, const Features& features, bool follows_steps,
                         sim::Cluster& cluster, FuzzFailure& failure) {
    const Micros walk_duration = cluster.now();
    const sim::Cluster before = cluster;
    FuzzScript script;
    failure = Recover(start, features, cluster, script).value_or(failure);
    // The recovery does not notice a leader that steps down at once.
    if (failure.lacks_leader && std::ranges::count(cluster.stalls(), sim::Stall::kLeaderChurn,
                                                   &sim::StallEvent::kind) > 0) {
        failure.stall_text = _("no leader lasts");
    } else if (failure.lacks_leader && ElectsLeaderLater(cluster)) {
        failure.stall_text =
            _("no leader is elected during this run, although one is if it continues");
    }
    for (TimedCommand& timed_command : script.commands) timed_command.at -= walk_duration;
    script.ends_at -= walk_duration;
    StagedStep step{CommandsOfRelease(start),
                    sim::JoinSentences(DescribeMissedConfigurations(before),
                                       DescribeLastFaults(before, follows_steps, script)),
                    /*is_preface_key=*/true, /*is_long=*/true};
    for (const sim::Command& command : ToScriptCommands(script, failure))
        step.commands.push_back(command);
    if (!failure.violated_property) OmitRetries(before, step.commands, cluster);
    return step;
}

// Takes `steps` in `walk`, and returns what fails in them or, if it `recovers`, afterwards.
std::optional<FuzzFailure> FailureOfSteps(const PreparedCluster& start, Walk& walk,
                                          const std::vector<WalkStep>& steps, bool recovers) {
    for (const WalkStep& step : steps) walk.Take(step);
    if (!recovers || !walk.cluster().violations().empty()) return SafetyFailureOf(walk.cluster());
    FuzzScript script;
    return Recover(start, walk.features(), walk.cluster(), script);
}

// Returns whether Raft itself is seen to make progress after the same steps.
bool RaftRecovers(WalkSetup setup, const std::vector<WalkStep>& steps) {
    setup.bugs = {};
    const PreparedCluster start = setup.Prepare();
    Walk walk(start.cluster, setup.features, Walk::End::kAtViolation);
    for (const WalkStep& step : steps) walk.Take(step);
    FuzzScript script;
    return !Recover(start, setup.features, walk.cluster(), script) && script.has_checked_liveness;
}

// Returns `steps` without those of `removed`, and with the later servers renumbered.
std::vector<WalkStep> WithoutServer(std::vector<WalkStep> steps, NodeId removed) {
    std::erase_if(steps, [&](const WalkStep& step) {
        return step.server == removed || step.sender == removed;
    });
    const std::uint32_t lower_bits = (1U << (Number(removed) - 1)) - 1;
    for (WalkStep& step : steps) {
        for (NodeId* const id : {&step.server, &step.sender}) {
            if (*id > removed) *id = NodeId{Number(*id) - 1};
        }
        step.server_mask = (step.server_mask & lower_bits) | (step.server_mask >> 1U & ~lower_bits);
    }
    return steps;
}

// Returns `steps` with a write wherever a leader may be elected, which takes the place of its
// no-op.
std::vector<WalkStep> WithWritesForNoops(const std::vector<WalkStep>& steps) {
    std::vector<WalkStep> result;
    for (const WalkStep& step : steps) {
        result.push_back(step);
        if (step.kind != WalkStep::Kind::kDeliver || step.type != MessageType::kRequestVoteReply)
            continue;
        // The steps that delivered the no-op then deliver the write.
        result.back().id += kInsertedStepIds;
        result.push_back({.kind = WalkStep::Kind::kPut, .server = step.server, .id = step.id});
    }
    return result;
}

// The narration stops the run wherever a step of the outline ends.
std::vector<sim::Cluster> ClustersOfOutline(const Counterexample& run) {
    std::vector<sim::Cluster> clusters;
    sim::Cluster cluster;
    cluster.SetRecording(false);
    for (const sim::Command& command : run.AllCommands(Captions::kPerOutlineStep)) {
        if (command.Is<sim::Say>()) clusters.push_back(cluster.SaveState());
        (void)cluster.Do(command);  // An `expect` changes nothing.
    }
    clusters.resize(run.outline.size(), cluster);
    return clusters;
}

}  // namespace

Features FeaturesOfRules(const BugSet& bugs) {
    using enum Feature;
    using explain::Rule;
    Features features;
    for (const Bug bug : bugs.List()) {
        const Rule rule =
            std::ranges::find(explain::RuleEdits(), bug, &explain::RuleEdit::bug)->rule;
        const std::string_view handler = explain::HandlerOf(rule).id;
        const auto add_if = [&](Feature feature, bool belongs) {
            if (belongs) features.Set(feature, true);
        };
        add_if(kMembershipChanges, handler == "membership" || rule == Rule::kLoadSnapshot);
        add_if(kLeases, handler == "lease");
        add_if(kReads, handler == "read-index");
        add_if(kCheckQuorum, rule == Rule::kCheckQuorum);
        add_if(kPreVote, handler == "pre-vote" && rule != Rule::kCheckQuorum);
        add_if(kSnapshots, handler == "install-snapshot" || rule == Rule::kCompact ||
                               rule == Rule::kSendSnapshot);
        add_if(kSessions, handler == "client-sessions");
        add_if(kDiskFaults, rule == Rule::kStopOnFailedWrite || rule == Rule::kCheckDisk);
        add_if(kCrashes, handler == "persistent-state");
        // These three wait for an entry of the leader's own term.
        add_if(kNoop, rule == Rule::kNoop || features.Has(kMembershipChanges) ||
                          features.Has(kLeases) || features.Has(kReads));
    }
    return features;
}

// ---- Shrinking ----

// Removes steps, faults, servers and features for as long as the same failure or anomaly remains.
class WalkSearch::FindingShrinker {
  public:
    FindingShrinker(const WalkSearch& search, Finding& finding)
        : search_(search), best_(finding), start_(finding.setup.Prepare()) {}

    void Run() {
        Minimizer<WalkStep> removals(best_.steps, [&](const std::vector<WalkStep>& steps) {
            return Try(best_.setup, start_, steps);
        });
        do {
            removals.RemoveChunks(best_.steps.size() / 2);
        } while (RemoveFault() || RemoveFirstAttempt() || SimplifySetup() ||
                 removals.RemoveChunks(1) || (!best_.recovers && removals.RemovePairs()));
    }

    // Removes the changes that the failure does not need. Those without any effect go first, since
    // they might otherwise take the place of the one that has caused it.
    void RemoveBugs() {
        for (const bool keeps_course : {true, false}) {
            for (const Bug bug : best_.setup.bugs.List()) {
                WalkSetup setup = best_.setup;
                setup.bugs.Set(bug, false);
                if (!setup.bugs.empty() &&
                    (!keeps_course || CourseOf(setup) == CourseOf(best_.setup)))
                    TrySetup(setup, best_.steps);
            }
        }
    }

  private:
    // Returns numbers that differ if the steps and the recovery take another course with `setup`.
    [[nodiscard]] std::pair<std::uint64_t, Term> CourseOf(const WalkSetup& setup) const {
        const PreparedCluster start = setup.Prepare();
        Walk walk(start.cluster, setup.features, Walk::End::kAtViolation);
        (void)FailureOfSteps(start, walk, best_.steps, best_.recovers);
        return {walk.cluster().last_event() - start.cluster.last_event(),
                walk.cluster().highest_term()};
    }

    bool Try(const WalkSetup& setup, const PreparedCluster& start,
             const std::vector<WalkStep>& steps) {
        Walk walk(start.cluster, setup.features,
                  best_.anomaly ? Walk::End::kAtAnomaly : Walk::End::kAtViolation);
        std::optional<FuzzFailure> failure = FailureOfSteps(start, walk, steps, best_.recovers);
        if (!failure ||
            (best_.anomaly ? walk.anomaly() != best_.anomaly : failure->name != best_.failure.name))
            return false;
        if (!best_.is_unsafe() && !RaftRecovers(setup, walk.steps())) return false;
        best_.steps = walk.steps();
        best_.failure = *std::move(failure);
        return true;
    }

    bool TrySetup(const WalkSetup& setup, const std::vector<WalkStep>& steps) {
        PreparedCluster start = setup.Prepare();
        if (!Try(setup, start, steps)) return false;
        best_.setup = setup;
        start_ = std::move(start);
        return true;
    }

    // Also tries a crash for a failed write, and a crash after the step for one during it.
    bool RemoveFault() {
        for (std::size_t i = 0; i < best_.steps.size(); ++i) {
            std::vector<WalkStep> steps = best_.steps;
            const WalkStep::Fault fault = std::exchange(steps[i].fault, WalkStep::Fault::kNone);
            if (fault == WalkStep::Fault::kNone) continue;
            if (Try(best_.setup, start_, steps)) return true;
            std::vector<WalkStep> with_crash = steps;
            with_crash[i].fault = WalkStep::Fault::kCrashBeforeWrite;
            if (fault == WalkStep::Fault::kFailedWrite && Try(best_.setup, start_, with_crash))
                return true;
            steps.insert(
                steps.begin() + static_cast<std::ptrdiff_t>(i) + 1,
                {.kind = WalkStep::Kind::kRestart, .server = steps[i].server, .id = steps[i].id});
            if (Try(best_.setup, start_, steps)) return true;
        }
        return false;
    }

    // A retry needs an earlier attempt, which can therefore go only if the retry takes its place.
    bool RemoveFirstAttempt() {
        using enum WalkStep::Kind;
        std::vector<WalkStep> steps = best_.steps;
        const auto first = std::ranges::find(steps, kIncrement, &WalkStep::kind);
        const auto retry = std::ranges::find(first, steps.end(), kRetry, &WalkStep::kind);
        if (retry == steps.end()) return false;
        retry->kind = kIncrement;
        steps.erase(first);
        return Try(best_.setup, start_, steps);
    }

    bool SimplifySetup() {
        const WalkSetup old = best_.setup;
        const bool may_remove_server = !search_.options_.server_count && old.server_count > 3;
        for (std::uint32_t n = old.server_count; n > 0 && may_remove_server; --n) {
            if (TrySetup({old.server_count - 1, old.bugs, old.features},
                         WithoutServer(best_.steps, NodeId{n})))
                return true;
        }
        bool is_simpler = false;
        for (const FeatureSpec& spec : FeatureSpecs()) {
            // Without one of its own features, the run would be about another Raft.
            if (!old.features.Has(spec.feature) || search_.own_features_.Has(spec.feature))
                continue;
            WalkSetup setup = best_.setup;
            setup.features.Set(spec.feature, false);
            if (TrySetup(setup, best_.steps) || (spec.feature == Feature::kNoop &&
                                                 TrySetup(setup, WithWritesForNoops(best_.steps))))
                is_simpler = true;
        }
        return is_simpler;
    }

    const WalkSearch& search_;
    Finding& best_;
    PreparedCluster start_;  // Of `best_`.
};

// ---- Searching ----

WalkSearch::WalkSearch(const WalkSearchOptions& options, Scope scope)
    : options_(options),
      scope_(scope),
      rng_(options.seed),
      own_features_(FeaturesOfRules(options.bugs)),
      last_step_(options.steps_max) {
    if (!options_.server_count) options_.server_count = options.bugs.FixedServerCount();
}

Features WalkSearch::RandomFeatures() {
    using enum Feature;
    Features features;
    for (const FeatureSpec& spec : FeatureSpecs()) {
        const bool is_allowed = spec.name.empty() || scope_ != Scope::kOwnSections;
        features.Set(spec.feature, rng_.Percent(own_features_.Has(spec.feature) ? 90
                                                : is_allowed                    ? spec.percent
                                                                                : 0));
    }
    // These are part of the protocol, and not something that a run may do.
    for (const Feature feature : {kNoop, kCheckQuorum, kLeases}) {
        if (own_features_.Has(feature)) features.Set(feature, true);
    }
    // Such a quorum is meant for one number of voters.
    if (options_.bugs.FixedServerCount() && !own_features_.Has(kMembershipChanges))
        features.Set(kMembershipChanges, false);
    if (!features.Has(kMembershipChanges)) features.Set(kSingleServerChanges, false);
    if (!features.Has(kSnapshots)) features.Set(kSnapshotChunks, false);
    return features;
}

std::uint32_t WalkSearch::RandomServerCount(const Features& features) {
    if (options_.server_count) return *options_.server_count;
    if (step_count_ < refine_until_) {
        const std::uint32_t best_count = best_->setup.server_count;
        return best_count == 3 || !rng_.OneIn(3) ? 3 : 4;
    }
    // Servers that leave make a cluster smaller.
    return features.Has(Feature::kMembershipChanges)
               ? rng_.Pick(std::array{2U, 2U, 3U, 3U, 4U, 4U, 4U, 4U, 4U, 5U})
               : rng_.Pick(std::array{2U, 3U, 3U, 3U, 3U, 3U, 3U, 3U, 4U, 5U});
}

void WalkSearch::RunSlice() {
    if (step_count_ == 0 && options_.tries_known_runs) TryKnownRuns();
    if (!done()) TakeWalks();
    const bool is_refined = best_ && step_count_ >= refine_until_;
    if (is_refined && options_.stops_at_stall) last_step_ = step_count_;
    if (best_ && !run_ && (is_refined || done())) WriteRun();
}

void WalkSearch::TryKnownRuns() {
    for (const Bug bug : options_.bugs.List()) {
        for (const DataValue& run : sim::NotesOf(bug).known_runs) {
            WalkSetup setup{.bugs = options_.bugs};
            const std::vector<WalkStep> steps = ReadKnownWalk(run, setup);
            if (own_features_.Has(Feature::kNoop)) setup.features.Set(Feature::kNoop, true);
            const bool is_own = setup.features.ExtensionsBeyond(own_features_).empty();
            if (is_own != (scope_ == Scope::kOwnSections) ||
                setup.server_count != options_.server_count.value_or(setup.server_count))
                continue;
            const PreparedCluster start = setup.Prepare();
            Walk walk(start.cluster, setup.features, Walk::End::kAtAnomaly);
            std::optional<FuzzFailure> failure = FailureOfSteps(start, walk, steps, false);
            if (failure && failure->violated_property) {
                Finding finding{setup, walk.steps(), false, *std::move(failure), walk.anomaly()};
                // Another change may fail much sooner.
                if (options_.bugs.List().size() > 1) return Consider(std::move(finding));
                // The run was chosen for what it teaches, so a shorter one is no better.
                best_ = std::move(finding);
                violations_ = {*best_};
                refine_until_ = last_step_ = step_count_;
                return;
            }
            if (scope_ == Scope::kAllExtensionsSafety) continue;
            failure = FailureOfSteps(start, walk, {}, true);
            if (failure) Consider({setup, walk.steps(), true, *std::move(failure)});
        }
    }
}

void WalkSearch::TakeWalks() {
    // The features of one failing walk are the most likely to yield a better one.
    const bool refines = step_count_ < refine_until_;
    Features features = RandomFeatures();
    if (refines && rng_.OneIn(2)) {
        const bool has_crashes = features.Has(Feature::kCrashes);
        features = best_->setup.features;
        features.Set(Feature::kCrashes, has_crashes);
    }
    const WalkSetup setup{RandomServerCount(features), options_.bugs, features};
    const PreparedCluster start = setup.Prepare();
    const bool seeks_stalls =
        scope_ != Scope::kAllExtensionsSafety && (!best_ || (!best_->is_unsafe() && refines));
    // A recovery takes as long as several walks, so only some have it. It is cheap on two servers.
    const int walks_per_recovery = setup.server_count == 2 ? 2 : 8;
    for (int i = 0; i < kWalksPerSetup; ++i) {
        const bool recovers = seeks_stalls && (i + 1) % walks_per_recovery == 0;
        Walk walk(start.cluster, features, Walk::End::kAtViolation);
        WalkAtRandom(walk, recovers ? rng_.Pick(std::array{0, 1, 1, 2, 2, 2, 3, 3}) : kTurnsMax,
                     rng_);
        const auto any_server = [&] {
            return NodeId{1 + static_cast<std::uint32_t>(rng_.Below(setup.server_count))};
        };
        for (std::size_t n = recovers ? rng_.Below(setup.server_count / 2 + 2) : 0; n > 0; --n)
            walk.Take({features.Has(Feature::kFastClocks) && rng_.OneIn(2)
                           ? WalkStep::Kind::kFastClock
                           : WalkStep::Kind::kStop,
                       any_server()});
        std::optional<FuzzFailure> failure = SafetyFailureOf(walk.cluster());
        const bool fails_in_walk = failure.has_value();
        const std::uint64_t delivered_count = walk.cluster().delivered_count();
        if (FuzzScript script; recovers && !failure) {
            failure = Recover(start, features, walk.cluster(), script);
            recovery_count_ += script.has_checked_liveness ? 1 : 0;
        }
        step_count_ +=
            1 + walk.steps().size() + (walk.cluster().delivered_count() - delivered_count);
        walk_count_ += 1;
        if (!sim::IncompleteChecks(walk.cluster()).empty()) unchecked_walk_count_ += 1;
        if (!failure) continue;
        return Consider({setup, walk.steps(), !fails_in_walk, *std::move(failure)});
    }
}

void WalkSearch::Cancel() {
    last_step_ = step_count_;
    if (best_ && !run_) WriteRun();
}

void WalkSearch::Consider(Finding finding) {
    const auto kind_of = [&](const Finding& each) {
        return std::tuple{!each.is_unsafe(), each.is_unsafe() && each.recovers,
                          each.setup.features.ExtensionsBeyond(own_features_).size(),
                          CostOfSize(each.setup.server_count)};
    };
    const bool is_first = !best_ || (finding.is_unsafe() && !best_->is_unsafe());
    if (!is_first &&
        finding_count_ >= (best_->is_unsafe() ? kViolationsShrunkMax : kStallsShrunkMax) &&
        CostOfSize(finding.setup.server_count) >= CostOfSize(best_->setup.server_count) &&
        (!best_->is_unsafe() || !best_->recovers || finding.recovers))
        return;
    if (!finding.is_unsafe() && !RaftRecovers(finding.setup, finding.steps)) return;
    FindingShrinker(*this, finding).Run();
    finding_count_ = is_first ? 1 : finding_count_ + 1;
    if (best_ && kind_of(finding) < kind_of(*best_)) violations_.clear();
    if (finding.is_unsafe() && (!best_ || kind_of(finding) <= kind_of(*best_)))
        violations_.push_back(finding);
    if (best_ && std::pair(kind_of(finding), finding.steps.size()) >=
                     std::pair(kind_of(*best_), best_->steps.size()))
        return;
    if (is_first || kind_of(finding) != kind_of(*best_)) {
        // A long run is worth more effort, and so is one that three servers or a plain walk may do.
        const std::uint64_t length = finding.steps.size();
        const bool may_be_plainer = (finding.is_unsafe() && finding.recovers) ||
                                    (!options_.server_count && finding.setup.server_count != 3);
        refine_until_ =
            step_count_ +
            (may_be_plainer ? 200'000 : std::max<std::uint64_t>(15'000, 100 * length * length));
        if (finding.is_unsafe()) last_step_ = std::min(refine_until_, options_.steps_max);
    }
    best_ = std::move(finding);
    run_.reset();
}

// Each attempt repeats the walk, or its first part, with more writes, and then goes on at random.
void WalkSearch::ContinueToAnomaly(const Finding& violation) {
    constexpr std::size_t kAnomalyStepsMax = 150'000;
    constexpr int kShrunkMax = 5;
    const PreparedCluster start = violation.setup.Prepare();
    const auto cost_of = [](const Finding& each) {
        return std::tuple{!each.anomaly.has_value(), each.anomaly, each.steps.size()};
    };
    std::size_t step_count = 0;
    for (int shrunk_count = 0; shrunk_count < kShrunkMax && step_count < kAnomalyStepsMax;) {
        const bool is_first = step_count == 0;
        Walk walk(start.cluster, violation.setup.features, Walk::End::kAtAnomaly);
        const std::size_t size = violation.steps.size();
        const int write_percent = is_first ? 0 : rng_.Pick(std::array{0, 10, 40});
        std::uint32_t write_id = 2 * kInsertedStepIds;
        for (const WalkStep& step :
             std::span(violation.steps)
                 .first(is_first || !rng_.OneIn(3) ? size : rng_.Below(size + 1))) {
            walk.Take(step);
            if (step.server != NodeId{} && rng_.Percent(write_percent))
                walk.Take({.kind = WalkStep::Kind::kPut, .server = step.server, .id = ++write_id});
        }
        if (!is_first) WalkAtRandom(walk, kTurnsMax / 2, rng_);
        step_count += 1 + walk.steps().size();
        if (!walk.anomaly()) continue;
        Finding finding{violation.setup, walk.steps(), false, *SafetyFailureOf(walk.cluster()),
                        walk.anomaly()};
        if (!is_first) FindingShrinker(*this, finding).Run();
        if (cost_of(finding) < cost_of(*best_)) best_ = std::move(finding);
        shrunk_count = is_first ? kShrunkMax : shrunk_count + 1;
    }
}

void WalkSearch::WriteRun() {
    std::ranges::stable_sort(violations_, {},
                             [](const Finding& each) { return each.steps.size(); });
    for (const Finding& violation : violations_) {
        // Another violation may be fewer steps away from its anomaly.
        if (!best_->anomaly || best_->steps.size() > violation.steps.size() + kStepsToAnomaly)
            ContinueToAnomaly(violation);
    }
    Finding reduced = *best_;
    FindingShrinker(*this, reduced).RemoveBugs();
    const Features& features = best_->setup.features;
    PreparedCluster start = best_->setup.Prepare();
    Walk walk(start.cluster, features,
              best_->anomaly ? Walk::End::kAtAnomaly : Walk::End::kAtViolation,
              /*keeps_commands=*/true);
    for (const WalkStep& step : best_->steps) walk.Take(step);
    std::vector<StagedStep> staged = walk.Stage(start.cluster);
    sim::Cluster cluster = start.cluster;
    for (const StagedStep& step : staged) RAFT_CHECK(Execute(cluster, step.commands).ok());
    // No time passes in a walk, so only the staged run has the times that its script shows.
    FuzzFailure failure = SafetyFailureOf(cluster).value_or(best_->failure);
    Commands expect_commands;
    if (best_->recovers) {
        staged.push_back(StageRecovery(start, features, !staged.empty(), cluster, failure));
        // The `expect` of the failure is no part of what the two clusters are compared on.
        expect_commands = {staged.back().commands.back()};
        start.restore_commands.clear();
        staged.back().commands.pop_back();
    }
    start.cluster.SetRecording(true);
    Counterexample counterexample = CounterexampleOf(
        start, staged, {.anomaly = walk.anomaly_text(), .needed_bugs = reduced.setup.bugs});
    if (best_->recovers) counterexample.expect_commands = expect_commands;
    const Commands creation = best_->setup.CreationCommands();
    counterexample.setup_commands.insert(counterexample.setup_commands.begin(), creation.begin(),
                                         creation.end());
    if (!best_->is_unsafe()) {
        counterexample.violation_descriptions = {
            FormatText(_("The cluster stalls: {what}."), {{"what", failure.stall_text}})};
    }
    const auto fault_count = std::ranges::count_if(
        best_->steps, [](const WalkStep& step) { return step.fault != WalkStep::Fault::kNone; });
    run_ = {std::move(failure),
            best_->anomaly,
            std::move(counterexample),
            std::move(cluster),
            best_->steps.size() + static_cast<std::size_t>(fault_count),
            features,
            reduced.setup.bugs};
    run_->outline_clusters = ClustersOfOutline(run_->counterexample);
}

}  // namespace raft::verify

// Chooses walks, judges and shrinks them, and words the verdict.
#include "raft/verify/fuzz/rule_search.h"

#include <algorithm>
#include <array>
#include <tuple>

#include "raft/base/minimize.h"
#include "raft/sim/cluster/print.h"
#include "raft/sim/cluster/property_verdict.h"
#include "raft/sim/events/rules.h"
#include "raft/sim/events/translator.h"
#include "raft/sim/script/bug_table.h"

namespace raft::verify {

namespace {

constexpr int kWalksPerSetup = 24;
constexpr int kTurnsMax = 8;
// The recovery takes as long as several walks, so only one walk in this many has it.
constexpr int kWalksPerRecovery = 8;
constexpr int kFindingsMax = 6;  // More are shrunk only if they have fewer servers.

// Returns the commands after which a walk's cluster runs by itself, without the old messages.
Commands CommandsOfRelease(const PreparedCluster& start) {
    static_assert(kRecoveryLatencyMax >= 10 * kMillisecond);
    Commands commands = CommandsOf({"drop all", "set latency 5ms..10ms"});
    commands.insert(commands.end(), start.restore_commands.begin(), start.restore_commands.end());
    return commands;
}

// Lets the cluster of a walk run by itself, and returns what fails. Records that in `script`.
std::optional<FuzzFailure> Recover(const PreparedCluster& start, sim::Cluster& cluster,
                                   FuzzScript& script) {
    RAFT_CHECK(Execute(cluster, CommandsOfRelease(start)).ok());
    return CheckRecovery(cluster, script);
}

// Takes `steps`, leaves in them those that were possible, and returns what fails.
std::optional<FuzzFailure> FailureOfSteps(const PreparedCluster& start,
                                          std::vector<WalkStep>& steps, bool recovers) {
    Walk walk(start.cluster);
    for (const WalkStep& step : steps) walk.Take(step);
    steps = walk.steps();
    if (!recovers || !walk.cluster().violations().empty()) return SafetyFailureOf(walk.cluster());
    FuzzScript script;
    return Recover(start, walk.cluster(), script);
}

// Returns whether Raft itself makes progress after the same steps.
bool RaftRecovers(WalkSetup setup, std::vector<WalkStep> steps) {
    setup.bugs = {};
    return !FailureOfSteps(setup.Prepare(), steps, /*recovers=*/true);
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

// Returns the features to which the rules belong that `bugs` alter.
WalkFeatures FeaturesOfRules(const BugSet& bugs) {
    const auto alters = [&](std::string_view handler_id) {
        return std::ranges::any_of(sim::RuleEdits(), [&](const sim::RuleEdit& edit) {
            return bugs.Has(edit.bug) && HandlerOf(edit.rule).id == handler_id;
        });
    };
    return {.has_crashes = alters("persistent-state"),
            .has_disk_faults = alters("persistent-state"),
            .has_snapshots = alters("install-snapshot"),
            .has_membership_changes = alters("membership"),
            .has_sessions = alters("client-sessions"),
            .has_reads = alters("read-index") || alters("lease"),
            .has_leases = alters("lease") || alters("pre-vote")};
}

// Returns how many of the steps use a feature that has nothing to do with the changed rules.
std::ptrdiff_t DetourCount(const std::vector<WalkStep>& steps, const WalkFeatures& favored) {
    using enum WalkStep::Kind;
    return std::ranges::count_if(steps, [&](const WalkStep& step) {
        return (step.kind == kChange && !favored.has_membership_changes) ||
               (step.kind == kSnapshot && !favored.has_snapshots) ||
               (step.kind == kWait && !favored.has_leases);
    });
}

}  // namespace

// ---- Shrinking ----

// Removes steps, faults, servers, settings and bugs for as long as the same failure remains.
class RuleSearch::FindingShrinker {
  public:
    FindingShrinker(Finding& finding, bool may_remove_servers)
        : best_(finding),
          may_remove_servers_(may_remove_servers),
          start_(finding.setup.Prepare()) {}

    void Run() {
        Minimizer<WalkStep> removals(best_.steps, [&](std::vector<WalkStep> steps) {
            return Try(best_.setup, start_, std::move(steps));
        });
        do {
            removals.RemoveChunks(best_.steps.size() / 2);
        } while (removals.RemoveChunks(1) || RemoveFault() || SimplifySetup() ||
                 (!best_.recovers && removals.RemovePairs()));
        // Last, so that the run still fails with all the changes.
        for (const Bug bug : best_.setup.bugs.List()) {
            WalkSetup setup = best_.setup;
            setup.bugs.Set(bug, false);
            TrySetup(setup, best_.steps);
        }
    }

  private:
    bool Try(const WalkSetup& setup, const PreparedCluster& start, std::vector<WalkStep> steps) {
        std::optional<FuzzFailure> failure = FailureOfSteps(start, steps, best_.recovers);
        if (!failure || failure->name != best_.failure.name) return false;
        if (!best_.is_unsafe() && !RaftRecovers(setup, steps)) return false;
        best_.steps = std::move(steps);
        best_.failure = *std::move(failure);
        return true;
    }

    bool TrySetup(const WalkSetup& setup, std::vector<WalkStep> steps) {
        PreparedCluster start = setup.Prepare();
        if (!Try(setup, start, std::move(steps))) return false;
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

    bool SimplifySetup() {
        const WalkSetup& old = best_.setup;
        for (std::uint32_t n = old.server_count; n > 0 && old.server_count > 2; --n) {
            if (may_remove_servers_ && TrySetup({old.server_count - 1, old.bugs, old.settings},
                                                WithoutServer(best_.steps, NodeId{n})))
                return true;
        }
        for (const std::string& setting : old.settings) {
            WalkSetup setup = old;
            std::erase(setup.settings, setting);
            if (TrySetup(setup, best_.steps)) return true;
        }
        return false;
    }

    Finding& best_;
    const bool may_remove_servers_;
    PreparedCluster start_;  // Of `best_`.
};

// ---- Searching ----

RuleSearch::RuleSearch(const RuleSearchOptions& options)
    : options_(options),
      rng_(options.seed),
      favored_features_(FeaturesOfRules(options.bugs)),
      last_step_(options.steps_max) {
    if (!options_.server_count) options_.server_count = options.bugs.FixedServerCount();
}

WalkFeatures RuleSearch::RandomFeatures() {
    const auto draw = [&](bool WalkFeatures::*feature, int percent) {
        return rng_.Percent(favored_features_.*feature ? 75 : percent);
    };
    WalkFeatures features{
        .has_crashes = draw(&WalkFeatures::has_crashes, 25),
        .has_disk_faults = rng_.Percent(favored_features_.has_disk_faults ? 25 : 5),
        .has_snapshots = draw(&WalkFeatures::has_snapshots, 10),
        .has_membership_changes = draw(&WalkFeatures::has_membership_changes, 10),
        .has_sessions = draw(&WalkFeatures::has_sessions, 5),
        .has_reads = draw(&WalkFeatures::has_reads, 15),
        .has_leases = draw(&WalkFeatures::has_leases, 5)};
    // Such a quorum is meant for one number of voters.
    if (options_.bugs.FixedServerCount() || options_.has_fixed_membership)
        features.has_membership_changes = false;
    return features;
}

std::uint32_t RuleSearch::RandomServerCount(const WalkFeatures& features) {
    if (options_.server_count) return *options_.server_count;
    // Servers that leave make a cluster smaller.
    const std::uint32_t count = features.has_membership_changes
                                    ? rng_.Pick(std::array{2U, 3U, 3U, 4U, 4U, 4U, 4U, 5U})
                                    : rng_.Pick(std::array{2U, 3U, 3U, 3U, 3U, 3U, 4U, 5U});
    if (step_count_ >= refine_until_ || best_->is_indirect) return count;
    const std::uint32_t best_count = best_->setup.server_count;
    if (finding_count_ < kFindingsMax && rng_.OneIn(best_count > 3 ? 8 : 2)) return best_count;
    return std::max(2U, best_count - (best_count == 5 && !rng_.OneIn(4) ? 2 : 1));
}

void RuleSearch::RunSlice(std::int64_t /*events*/) {
    // The features of one failing walk are the most likely to yield a better one.
    const bool refines = step_count_ < refine_until_;
    const WalkFeatures features =
        refines && !best_->is_indirect && rng_.OneIn(2) ? best_->features : RandomFeatures();
    const WalkSetup setup{RandomServerCount(features), options_.bugs,
                          RandomSettings(features, rng_)};
    const PreparedCluster start = setup.Prepare();
    const bool seeks_stalls = !best_ || (!best_->is_unsafe() && refines);
    for (int i = 0; i < kWalksPerSetup; ++i) {
        const bool recovers = seeks_stalls && i % kWalksPerRecovery == kWalksPerRecovery - 1;
        Walk walk(start.cluster);
        WalkAtRandom(walk, features, recovers ? static_cast<int>(rng_.Below(4)) : kTurnsMax, rng_);
        const auto any_server = [&] {
            return NodeId{1 + static_cast<std::uint32_t>(rng_.Below(setup.server_count))};
        };
        for (std::size_t n = recovers ? rng_.Below(setup.server_count / 2 + 2) : 0; n > 0; --n)
            walk.Take(
                {rng_.OneIn(4) ? WalkStep::Kind::kFastClock : WalkStep::Kind::kStop, any_server()});
        std::optional<FuzzFailure> failure = SafetyFailureOf(walk.cluster());
        const bool fails_in_walk = failure.has_value();
        const std::uint64_t delivered_count = walk.cluster().delivered_count();
        if (FuzzScript script; recovers && !failure) {
            failure = Recover(start, walk.cluster(), script);
            recovery_count_ += script.ends_at > script.recovery_start ? 1 : 0;
        }
        step_count_ +=
            1 + walk.steps().size() + (walk.cluster().delivered_count() - delivered_count);
        walk_count_ += 1;
        if (!sim::IncompleteChecks(walk.cluster()).empty()) unchecked_walk_count_ += 1;
        if (!failure) continue;
        Consider({features, setup, walk.steps(), !fails_in_walk, *std::move(failure)});
        break;
    }
    const bool is_refined = best_ && step_count_ >= refine_until_;
    if (is_refined && options_.stops_at_stall) last_step_ = step_count_;
    if (best_ && !run_ && (is_refined || !has_work())) WriteRun();
}

void RuleSearch::Cancel() {
    was_cut_short_ = was_cut_short_ || has_work();
    last_step_ = step_count_;
    if (best_ && !run_) WriteRun();
}

void RuleSearch::Consider(Finding finding) {
    const bool is_first = !best_ || (finding.is_unsafe() && !best_->is_unsafe());
    if (!is_first && finding_count_ >= (best_->is_indirect ? 4 : 1) * kFindingsMax &&
        finding.setup.server_count >= best_->setup.server_count)
        return;
    if (!finding.is_unsafe() && !RaftRecovers(finding.setup, finding.steps)) return;
    FindingShrinker(finding, !options_.server_count).Run();
    finding.is_indirect = (finding.is_unsafe() && finding.recovers) ||
                          DetourCount(finding.steps, favored_features_) > 0;
    finding_count_ = is_first ? 1 : finding_count_ + 1;
    const auto cost_of = [](const Finding& each) {
        return std::tuple{!each.is_unsafe(), each.is_indirect, each.setup.server_count,
                          each.steps.size()};
    };
    if (best_ && cost_of(finding) >= cost_of(*best_)) return;
    if (is_first || finding.setup.server_count < best_->setup.server_count ||
        finding.is_indirect != best_->is_indirect) {
        // Two servers have few runs, so it takes little to see whether they would do. A long run is
        // worth more effort.
        const std::uint64_t length = finding.steps.size();
        const bool may_shrink =
            finding.is_indirect || (!options_.server_count && finding.setup.server_count > 3);
        refine_until_ =
            step_count_ +
            (may_shrink ? 250'000 : std::max<std::uint64_t>(20'000, 100 * length * length));
        if (finding.is_unsafe()) last_step_ = std::min(refine_until_, options_.steps_max);
    }
    best_ = std::move(finding);
    run_.reset();
}

void RuleSearch::WriteRun() {
    PreparedCluster start = best_->setup.Prepare();
    Walk walk(start.cluster, /*keeps_commands=*/true);
    for (const WalkStep& step : best_->steps) walk.Take(step);
    std::vector<StagedStep> staged = walk.Stage(start.cluster);
    sim::Cluster cluster = start.cluster;
    for (const StagedStep& step : staged) RAFT_CHECK(Execute(cluster, step.commands).ok());
    FuzzFailure failure = best_->failure;
    Commands expect_commands;
    if (best_->recovers) {
        const Micros walk_duration = cluster.now();
        FuzzScript script;
        failure = Recover(start, cluster, script).value_or(failure);
        for (TimedCommand& timed_command : script.commands) timed_command.at -= walk_duration;
        script.ends_at -= walk_duration;
        staged.push_back({CommandsOfRelease(start), _("From here on, the cluster ran by itself."),
                          /*is_preface_key=*/true, /*is_long=*/true});
        for (const sim::Command& command : ToScriptCommands(script, failure))
            staged.back().commands.push_back(command);
        // The `expect` of the failure is no part of what the two clusters are compared on.
        expect_commands = {staged.back().commands.back()};
        start.restore_commands.clear();
        staged.back().commands.pop_back();
    }
    start.cluster.SetRecording(true);
    Counterexample counterexample = CounterexampleOf(start, staged);
    if (best_->recovers) counterexample.expect_commands = expect_commands;
    if (!best_->is_unsafe()) counterexample.violation_descriptions = {failure.stall_text};
    const auto fault_count = std::ranges::count_if(
        best_->steps, [](const WalkStep& step) { return step.fault != WalkStep::Fault::kNone; });
    run_ = {std::move(failure), std::move(counterexample), std::move(cluster),
            best_->steps.size() + static_cast<std::size_t>(fault_count), best_->is_indirect};
}

// ---- The result ----

std::optional<float> RuleSearch::progress() const {
    return done() ? 1 : static_cast<float>(step_count_) / static_cast<float>(last_step_);
}

RuleVerdict RuleSearch::verdict() const {
    if (!run_) return RuleVerdict::kNoProblemFound;
    return best_->is_unsafe() ? RuleVerdict::kUnsafe : RuleVerdict::kCanStall;
}

LocalizedText RuleSearch::Headline() const {
    if (verdict() == RuleVerdict::kUnsafe) {
        return FormatText(_("Unsafe: {property}"),
                          {{"property", NamesOf(*run_->failure.violated_property)}});
    }
    return verdict() == RuleVerdict::kCanStall ? _("Can stall") : _("No problem found");
}

LocalizedText RuleSearch::Explanation() const {
    if (!run_ || run_->counterexample.bugs == options_.bugs) return Findings();
    return sim::JoinSentences(
        Findings(), FormatText(_("This run needs only {names}."),
                               {{"names", sim::BugNames(run_->counterexample.bugs.List(), ", ")}}));
}

LocalizedText RuleSearch::Findings() const {
    if (verdict() == RuleVerdict::kUnsafe)
        return run_->counterexample.violation_descriptions.front();
    const LocalizedText servers =
        options_.server_count
            ? FormatText(_("{n} servers", "a search"), {{"n", *options_.server_count}})
            : _("2 to 5 servers");
    const LocalizedText scope =
        FormatText(options_.bugs.FixedServerCount() || options_.has_fixed_membership
                       ? _("{runs} random runs of {servers}, with lost, late and duplicated "
                           "messages, crashes, "
                           "disk faults, snapshots, reads and retries")
                       : _("{runs} random runs of {servers}, with lost, late and duplicated "
                           "messages, crashes, "
                           "disk faults, snapshots, membership changes, reads and retries"),
                   {{"runs", sim::GroupDigits(walk_count_)}, {"servers", servers}});
    LocalizedText text =
        run_ ? FormatText(_("{stall} Raft makes progress after the same steps. No safety violation "
                            "was found in {scope}."),
                          {{"stall", run_->failure.stall_text}, {"scope", scope}})
             : FormatText(_("No safety violation was found in {scope}, and no stall in the {n} of "
                            "them that were checked for one. That is not a "
                            "proof."),
                          {{"scope", scope}, {"n", sim::GroupDigits(recovery_count_)}});
    if (was_cut_short_) text = sim::JoinSentences(text, _("The search was stopped early."));
    if (unchecked_walk_count_ == 0) return text;
    return sim::JoinSentences(text, FormatText(_("In {n} of them, a check gave up."),
                                               {{"n", sim::GroupDigits(unchecked_walk_count_)}}));
}

}  // namespace raft::verify

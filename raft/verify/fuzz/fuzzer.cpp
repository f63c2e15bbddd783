// The fuzzer's generator of random runs.
//
// Each run draws its own features, actions and probabilities, and omits the rest (Groce et al.,
// "Swarm Testing", ISSTA 2012). It then repeats one step: wait for a trigger, choose a target
// server, perform an action, and send client requests. Nothing here depends on the injected bugs.
//
// Such steps rarely line up into a stale read, so every third run repeats a longer sequence: cut
// off a server just after a random action, write on the other side, and read on both.
//
// Nor do they often deliver a message of a rare type after its receiver has moved on, which the
// protocol's rarest verdicts need. So every ninth run repeats a sequence that does, and another
// ninth one that delivers old replies to a server that has restarted.
//
// Nor do they often make safety depend on what one server remembers across a restart. So every
// tenth run, of whichever kind it would be, repeats a sequence that does that instead.
//
// Judge a change to the generator by bugs that it was not written for: tests/bench/find_bugs.py
// measures the time to find each mutation, and those in tests/bench/blind_bugs were chosen without
// reading this file. tests/raft/verify/fuzz/fuzzer_verdicts_test.cpp counts how often each verdict
// is reached.
//
// Runs are independent, so that a seed alone reproduces a failure. Continuing from runs that reach
// a new abstract state (Gulcan et al., OOPSLA 2025) was tried. It found some hard bugs faster and
// others more slowly, and gained only if all seeds shared their states.

#include "raft/verify/fuzz/fuzzer.h"
#include "raft/sim/monitors/property_verdict.h"

#include <algorithm>
#include <array>
#include <tuple>
#include <utility>

#include "raft/base/random.h"
#include "raft/sim/commands/client_commands.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/message_commands.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/commands/time_commands.h"
#include "raft/sim/monitors/decision_checks.h"

namespace raft::verify {

namespace {

// What a run waits for before its next action.
enum class Trigger : std::uint8_t {
    kNothing,      // The action follows the previous one at once.
    kRoundTrips,   // A few message delays pass.
    kTimeouts,     // Up to two election timeouts pass.
    kVote,         // Any server votes,
    kElected,      // becomes leader,
    kAppend,       // appends to its log,
    kCommit,       // advances its commit index,
    kReconfigure,  // adopts a configuration,
    kCompact,      // or takes or installs a snapshot.
};

// Returns a number that rises when `trigger` happens on `node`.
std::uint64_t Observe(Trigger trigger, const Node& node) {
    switch (trigger) {
        case Trigger::kVote:
            return node.voted_for().has_value() ? node.current_term() : 0;
        case Trigger::kElected:
            return node.leading() != nullptr ? node.current_term() : 0;
        case Trigger::kAppend:
            return node.log().last_index();
        case Trigger::kCommit:
            return node.commit_index();
        case Trigger::kReconfigure:
            return node.configuration_index();
        case Trigger::kCompact:
            return node.log().base().index;
        case Trigger::kNothing:
        case Trigger::kRoundTrips:
        case Trigger::kTimeouts:
            break;
    }
    return 0;
}

// The server on which an action is performed.
enum class TargetChoice : std::uint8_t {
    kSame,  // The server of the trigger, or else of the previous action.
    kLeader,
    kAnyServer,
};

// A random choice whose probabilities are themselves random.
template <class Value>
class RandomChoice {
  public:
    // Adds `value` with one, two, four or eight times `weight`.
    void Add(Value value, Rng& rng, std::size_t weight = 1) {
        total_weight_ += weight << rng.Below(4);
        EnsureCapacity(alternatives_).push_back({value, total_weight_});
    }
    // REQUIRES: a value has been added.
    Value Draw(Rng& rng) const {
        return std::ranges::upper_bound(alternatives_, rng.Below(total_weight_), {},
                                        &Alternative::cumulative_weight)
            ->value;
    }

  private:
    struct Alternative {
        Value value;
        std::size_t cumulative_weight;  // The sum of the weights up to and including this one.
    };
    std::vector<Alternative> alternatives_{};
    std::size_t total_weight_ = 0;
};

// What a run repeats: `FuzzRun::Step`, or the sequence of actions of the same name.
enum class Strategy : std::uint8_t {
    kRandomSteps,
    kRestartBetweenMajorities,
    kCutOffAndCompare,
    kDeliverLate,
    kReplyAfterRestart,
};

// The seed decides, and not a draw, so that every 90 seeds have the same share of each strategy:
// 40% random steps, 30% `kCutOffAndCompare`, and 10% each of the others.
Strategy StrategyOf(std::uint64_t seed) {
    if (seed % 10 == 5) return Strategy::kRestartBetweenMajorities;
    if (seed % 3 == 0) return Strategy::kCutOffAndCompare;
    if (seed % 9 == 1) return Strategy::kDeliverLate;
    if (seed % 9 == 4) return Strategy::kReplyAfterRestart;
    return Strategy::kRandomSteps;
}

// The features and the workload of one run. Numbers are percentages.
struct RunFeatures {
    RunFeatures(std::uint64_t seed, Rng& rng)
        : strategy(StrategyOf(seed)),
          has_awkward_values(seed % 7 == 2),
          has_long_log(seed % 101 == 50),
          uses_leases(rng.Percent(strategy == Strategy::kCutOffAndCompare ||
                                          strategy == Strategy::kReplyAfterRestart
                                      ? 75
                                      : 30)),
          drift_bound(uses_leases ? rng.Pick(std::array<PartsPerMillion, 4>{1'100'000, 1'500'000,
                                                                            2'000'000, 3'000'000})
                                  : kRatioOne),
          membership_change_percent(rng.Percent(strategy == Strategy::kDeliverLate ? 70 : 40)
                                        ? rng.Pick(std::array{10, 50, 100})
                                        : 0),
          voter_replacement_percent(rng.Pick(std::array{0, 0, 30, 100})),
          learner_change_percent(rng.Pick(std::array{0, 30, 100})),
          read_percent(rng.Pick(std::array{0, 0, 25, 100})),
          write_percent(rng.Pick(std::array{uses_leases ? 25 : 0, uses_leases ? 100 : 0, 25, 100})),
          read_back_percent(
              rng.Pick(std::array{uses_leases ? 25 : 0, uses_leases ? 100 : 0, 25, 100})),
          increment_percent(rng.Pick(std::array{0, 30, 100})),
          send_once_percent(rng.Pick(std::array{10, 50, 100})) {}

    // Whether the run repeats a sequence of actions, which needs a working cluster, and not `Step`.
    [[nodiscard]] bool has_sequences() const { return strategy != Strategy::kRandomSteps; }

    Strategy strategy;
    bool has_awkward_values;        // Keys and values contain `kAwkwardTexts`.
    bool has_long_log;              // The run begins with `FillLogSegment`.
    bool uses_leases;               // Reads rely on leases, and so on timers and clocks.
    PartsPerMillion drift_bound;    // The clock drift that leases must allow for.
    int membership_change_percent;  // Steps that request a membership change.
    int voter_replacement_percent;  // Changes that replace the whole set of voters.
    int learner_change_percent;     // Other changes that involve a learner.
    int read_percent;               // Steps that read.
    int write_percent;              // Steps that write.
    int read_back_percent;          // Those writes that are then read from several servers.
    int increment_percent;          // Writes that are increments.
    int send_once_percent;          // Writes that are sent once to one server.
};

constexpr int kStepsMax = 150;
constexpr int kSequencesMax = 5;
constexpr int kDeliveriesMax = 8;
constexpr std::int64_t kClients = 3;
// Texts that have a meaning in a snapshot, in a script or in an increment.
constexpr std::array kAwkwardTexts{"a=b", "a b",        "\n", "\\", "\\e", "\"",
                                   "#",   "C1 serial=", "é",  "-",  "0",   ""};

bool IsLeader(const sim::Server& server) {
    return server.node().leading() != nullptr;
}

bool CanCampaign(const sim::Server& server) {
    return server.up() && !server.paused() && server.node().election_timer_runs();
}

// Most runs start with the extensions, and turn some off. That would seldom reach the default, in
// which all are off, so the other runs start there.
bool StartsExtended(std::uint64_t seed) {
    return seed % 8 != 0;
}

class FuzzRun {
  public:
    FuzzRun(std::uint64_t seed, const FuzzOptions& options, FuzzResult& result)
        : rng_(seed * 2 + 1),
          options_(options),
          features_(seed, rng_),
          cluster_(ChooseCluster(seed)),
          result_(result) {
        Record(sim::MakeCluster{cluster_.initial_membership(), StartsExtended(seed)});
        Record(sim::SetSeed{seed});
        const sim::ClusterOptions initial_options = cluster_.options();
        for (const Bug bug : options.bugs.List()) Do(sim::SetBug{bug, true});
        // The options that a bug brings along would tell the fuzzer where to look.
        for (const sim::OptionSpec& spec : sim::kOptions) {
            const sim::SetOption initial = sim::ValueOf(initial_options, spec.id);
            if (sim::ValueOf(cluster_.options(), spec.id) != initial) Do(initial);
        }
        ChooseProtocolOptions();
        ChooseTimingAndSizes();
        for (const sim::Command& setting : options.option_commands) {
            if (const auto* const option = setting.As<sim::SetOption>()) Do(*option);
        }
        target_ = AnyServer();
        if (rng_.OneIn(features_.uses_leases ? 2 : 4)) SkewClocks();
        forces_elections_ =
            !features_.uses_leases && !node_options().check_quorum && !rng_.OneIn(4);
        ChooseTriggers();
        ChooseActions();
        if (features_.has_sequences()) ChooseNotableActions();
    }

    void Run() {
        if (features_.has_long_log) FillLogSegment();
        const Micros end_time = cluster_.now() + options_.fault_phase_duration;
        const int step_count = features_.has_sequences() ? kSequencesMax : kStepsMax;
        for (int n = 0; n < step_count && cluster_.now() < end_time && !HasFailed(); ++n) {
            switch (features_.strategy) {
                case Strategy::kRandomSteps:
                    Step();
                    break;
                case Strategy::kRestartBetweenMajorities:
                    RestartBetweenMajorities();
                    break;
                case Strategy::kCutOffAndCompare:
                    CutOffAndCompare();
                    break;
                case Strategy::kDeliverLate:
                    DeliverLate();
                    break;
                case Strategy::kReplyAfterRestart:
                    ReplyAfterRestart();
                    break;
            }
        }
        if (!HasFailed()) RepairAll(rng_.OneIn(3) ? AnyMinority() : std::vector<NodeId>{});
        if (!HasFailed()) result_.failure = CheckRecovery(cluster_, result_.script);
        if (!result_.failure) {
            result_.failure = SafetyFailureOf(cluster_);
            result_.script.ends_at = cluster_.now();
        }
        if (!options_.record_script) {
            result_.script.commands.clear();
        } else if (result_.failure &&
                   result_.failure->violated_property == Property::kRuleConformance) {
            // Only this failure needs the checks in order to show again.
            sim::Command& first = result_.script.commands.front().command;
            sim::MakeCluster checked = *first.As<sim::MakeCluster>();
            checked.checks_decisions = true;
            first = checked;
        }
        result_.incomplete_checks = sim::IncompleteChecks(cluster_);
        result_.event_count = cluster_.last_event();
        result_.delivered_count = cluster_.delivered_count();
        result_.highest_term = cluster_.highest_term();
        for (const sim::Server& server : cluster_.servers()) {
            result_.highest_commit_index =
                std::max(result_.highest_commit_index, server.node().commit_index());
        }
    }

  private:
    using Action = void (FuzzRun::*)();
    using enum sim::OptionName;

    [[nodiscard]] bool HasFailed() const { return !cluster_.violations().empty(); }

    // Executes and records `command`, unless it is rejected or leaves the run's fault model.
    template <class CommandStruct>
    void Do(const CommandStruct& command) {
        const sim::Command borrowed = sim::Command::Borrowed(command);
        if (features_.uses_leases && BreaksLeaseAssumptions(cluster_, borrowed)) return;
        if (options_.record_script) return DoAndRecord(cluster_, borrowed, result_.script);
        (void)cluster_.Do(borrowed);
    }
    template <class CommandStruct>
    void Record(const CommandStruct& command) {
        if (options_.record_script) result_.script.commands.push_back({cluster_.now(), command});
    }

    void SetRange(sim::OptionName name, sim::Range range) {
        Do(sim::SetOption{.name = name, .range = range});
    }
    void SetDuration(sim::OptionName name, Micros duration) {
        SetRange(name, {duration, duration});
    }
    void SetRatio(sim::OptionName name, PartsPerMillion ratio) {
        Do(sim::SetOption{.name = name, .fraction = ratio});
    }
    void SetCount(sim::OptionName name, std::int64_t count) {
        Do(sim::SetOption{.name = name, .count = static_cast<std::uint32_t>(count)});
    }
    void SetSwitch(sim::OptionName name, bool on) { Do(sim::SetOption{.name = name, .is_on = on}); }

    [[nodiscard]] const NodeOptions& node_options() const { return cluster_.options().node; }
    [[nodiscard]] const sim::Server& target() const { return cluster_.server(target_); }

    // ---- Durations ----

    [[nodiscard]] Micros Timeout() const { return node_options().election_timeout_max; }
    // The longest time to send one message and write it to disk.
    [[nodiscard]] Micros HopDuration() const {
        return cluster_.options().latency.high + cluster_.options().fsync_duration.high;
    }
    // Returns whole milliseconds, at least one, between about 1/32 of `limit` and `limit`. Each
    // doubling is equally likely.
    Micros UpTo(Micros limit) {
        const Micros high = std::max<Micros>((limit >> rng_.In(0, 4)) / kMillisecond, 1);
        return rng_.In((high + 1) / 2, high) * kMillisecond;
    }

    // ---- Choosing the cluster, its options, triggers and actions ----

    sim::Cluster ChooseCluster(std::uint64_t seed) {
        constexpr std::array<std::uint32_t, 16> kVoters{1, 2, 2, 3, 3, 3, 3, 3,
                                                        3, 4, 4, 4, 5, 5, 5, 7};
        sim::ClusterShape shape{.voter_count = rng_.Pick(kVoters)};
        if (features_.has_sequences()) shape.voter_count = std::clamp(shape.voter_count, 3U, 5U);
        if (rng_.OneIn(features_.strategy == Strategy::kCutOffAndCompare ? 3 : 6))
            shape.learner_count = 1;
        if (features_.membership_change_percent > 0)
            shape.spare_count = static_cast<std::uint32_t>(rng_.In(0, 2));
        if (options_.server_count.has_value()) shape = {*options_.server_count, 0, 0};
        // Number the events as a replay does. There, `cluster` replaces a default cluster whose
        // servers have each emitted a start event.
        sim::Simulation simulation(shape, seed,
                                   sim::MakeCluster{shape, StartsExtended(seed)}.options(),
                                   sim::ClusterShape{}.server_count(), false);
        simulation.may_be_shown = false;
        // A changed rule is judged by what it violates, and not by being a change.
        if (options_.bugs.empty()) sim::StartDecisionChecks(simulation);
        return sim::Cluster(std::move(simulation));
    }

    // Shortens `duration` by the drift bound, as a lease is shortened.
    [[nodiscard]] Micros WithinLease(Micros duration) const {
        return duration * kRatioOne / features_.drift_bound;
    }

    void ChooseProtocolOptions() {
        if (rng_.OneIn(3)) SetRange(kElectionTimeout, kNarrowTimeouts);
        const Micros heartbeat = WithinLease(node_options().election_timeout_min) / rng_.In(2, 4);
        if (heartbeat != node_options().heartbeat_interval)
            SetDuration(kHeartbeat, heartbeat / kMillisecond * kMillisecond);
        if (rng_.OneIn(3)) SetCount(kPreVote, rng_.In(1, 2));
        if (features_.uses_leases || rng_.OneIn(4)) SetSwitch(kCheckQuorum, true);
        if (rng_.OneIn(2)) SetSwitch(kMembership, false);
        if (rng_.OneIn(3)) SetSwitch(kNoop, false);
        if (rng_.OneIn(12)) SetCount(kLeaderDisk, rng_.In(1, 2));
        if (rng_.OneIn(12)) SetSwitch(kForward, true);
        if (rng_.OneIn(12)) SetSwitch(kErrorAtStepDown, true);
    }

    void ChooseTimingAndSizes() {
        const Micros max_latency = WithinLease(16 * kMillisecond);
        const Micros latency = UpTo(max_latency);
        SetRange(kLatency, {latency, latency * rng_.In(1, 4)});
        // The sequences need quick elections and quick writes.
        const std::size_t rarity = features_.has_sequences() ? 4 : 1;
        if (rng_.OneIn(2 * rarity)) {
            const Micros fsync = UpTo(2 * max_latency);
            SetRange(kFsync, {rng_.OneIn(2) ? 0 : fsync, rng_.OneIn(4) ? fsync : 2 * fsync});
        }
        if (rng_.OneIn(4 * rarity)) SetRatio(kLoss, rng_.In(1, 30) * 10'000);
        if (rng_.OneIn(4)) SetRatio(kDuplicate, rng_.In(1, 30) * 10'000);
        if (features_.strategy == Strategy::kDeliverLate ||
            features_.strategy == Strategy::kReplyAfterRestart || rng_.OneIn(2))
            SetSwitch(kReorder, true);
        if (rng_.OneIn(3)) SetSwitch(kBackoff, false);
        if (rng_.OneIn(2)) SetCount(kMaxEntries, rng_.OneIn(2) ? 1 : rng_.In(2, 4));
        if (rng_.OneIn(2)) SetCount(kInflight, rng_.OneIn(2) ? 1 : rng_.In(2, 4));
        if (rng_.OneIn(8)) SetCount(kSessions, rng_.In(1, 3));
        if (rng_.OneIn(3)) SetCount(kSnapshotEvery, rng_.In(1, 1 << rng_.In(0, 3)));
        if (rng_.OneIn(3)) SetCount(kChunk, rng_.In(4, 32));
        if (rng_.OneIn(8 * rarity) && !IsFixed(kChunk)) ChooseSizes();
        if (!features_.uses_leases) return;
        if (rng_.OneIn(2)) SetDuration(kLease, rng_.In(50, 400) * kMillisecond);
        SetRatio(kClockDriftBound, features_.drift_bound);
    }

    // Gives puts a size, and usually limits the bandwidth of all links.
    void ChooseSizes() {
        has_large_entries_ = true;
        if (!rng_.OneIn(3)) SetCount(kBandwidth, AnyBandwidth());
        // A large snapshot would need too many small chunks.
        if (node_options().snapshot_chunk_size != 0) SetCount(kChunk, rng_.In(2, 20) * 1000);
    }
    // The largest entry takes from 20 ms to over a second.
    sim::Bandwidth AnyBandwidth() { return 16'000U << rng_.Below(7); }

    void ChooseTriggers() {
        const auto maybe_add = [&](Trigger trigger) {
            if (rng_.OneIn(2)) triggers_.Add(trigger, rng_);
        };
        triggers_.Add(Trigger::kRoundTrips, rng_);
        for (const Trigger trigger : {Trigger::kNothing, Trigger::kVote, Trigger::kElected,
                                      Trigger::kAppend, Trigger::kCommit})
            maybe_add(trigger);
        if (!forces_elections_ || rng_.OneIn(4)) maybe_add(Trigger::kTimeouts);
        if (features_.membership_change_percent > 0) maybe_add(Trigger::kReconfigure);
        if (cluster_.options().snapshot_threshold != 0) maybe_add(Trigger::kCompact);
        for (const TargetChoice target_choice :
             {TargetChoice::kSame, TargetChoice::kLeader, TargetChoice::kAnyServer})
            target_choices_.Add(target_choice, rng_);
    }

    void ChooseActions() {
        const auto maybe_add = [&](int percent, Action action, std::size_t weight = 1) {
            if (rng_.Percent(percent)) actions_.Add(action, rng_, weight);
        };
        maybe_add(30, &FuzzRun::Crash);
        maybe_add(20, &FuzzRun::CrashAtStage);
        maybe_add(40, &FuzzRun::Reboot, 2);
        maybe_add(20, &FuzzRun::Pause);
        maybe_add(20, &FuzzRun::SlowDisk);
        maybe_add(15, &FuzzRun::FailDisk);
        maybe_add(10, &FuzzRun::TearWrite);
        maybe_add(15, &FuzzRun::DamageDisk);
        maybe_add(features_.uses_leases ? 60 : 20, &FuzzRun::SkewClocks,
                  features_.uses_leases ? 4 : 1);
        maybe_add(50, &FuzzRun::Isolate, 2);
        maybe_add(50, &FuzzRun::Partition, 2);
        maybe_add(20, &FuzzRun::CutLink);
        maybe_add(20, &FuzzRun::SlowLink);
        maybe_add(20, &FuzzRun::Hold);
        maybe_add(20, &FuzzRun::Drop);
        maybe_add(20, &FuzzRun::Delay);
        maybe_add(20, &FuzzRun::Duplicate);
        maybe_add(has_large_entries_ ? 60 : 0, &FuzzRun::LimitBandwidth);
        maybe_add(25, &FuzzRun::DisturbClient, 2);
        maybe_add(80, &FuzzRun::Heal);
        maybe_add(100, &FuzzRun::RestartOrResume, 2);
        maybe_add(features_.uses_leases ? 0 : 70, &FuzzRun::FireTimeout, 2);
        maybe_add(forces_elections_ ? 100 : 60, &FuzzRun::ReplaceLeader, 8);
        maybe_add(30, &FuzzRun::Transfer);
        maybe_add(30, &FuzzRun::TakeSnapshot);
        maybe_add(25, &FuzzRun::ChangeOption, 2);
        maybe_add(features_.membership_change_percent > 0 ? 100 : 0, &FuzzRun::ChangeMembers, 2);
        maybe_add(features_.membership_change_percent > 0 ? 20 : 0, &FuzzRun::PromoteAbsent);
        maybe_add(90, &FuzzRun::Write, 2);
        maybe_add(20, &FuzzRun::Retry);
        maybe_add(10, &FuzzRun::Register);
        maybe_add(features_.uses_leases ? 100 : 50, &FuzzRun::Read, 4);
    }

    // Chooses the actions that precede and follow a cut.
    void ChooseNotableActions() {
        notable_actions_.Add(&FuzzRun::WriteAndWait, rng_);
        for (const Action action : {&FuzzRun::Read, &FuzzRun::Transfer, &FuzzRun::Reboot,
                                    &FuzzRun::Crash, &FuzzRun::ChangeOption, &FuzzRun::Step}) {
            if (rng_.OneIn(2)) notable_actions_.Add(action, rng_);
        }
        if (features_.membership_change_percent > 0)
            notable_actions_.Add(&FuzzRun::ChangeMembers, rng_, 2);
    }

    // ---- One step ----

    void Step() {
        Await(triggers_.Draw(rng_));
        const TargetChoice target_choice = target_choices_.Draw(rng_);
        if (target_choice != TargetChoice::kSame) target_ = AnyServer();
        if (target_choice == TargetChoice::kLeader)
            target_ = AnyServerWhere(IsLeader).value_or(target_);
        (this->*actions_.Draw(rng_))();
        SendRequests();
    }

    // Runs until `happened()` after an event, or for at most `limit`. Returns whether it happened.
    template <class Test>
    bool RunUntil(Micros limit, const Test& happened) {
        // A script can act only after all the events of one instant.
        constexpr Micros kResolution = 100;
        const Micros deadline = cluster_.now() + std::max(limit, kResolution);
        while (cluster_.NextDue().value_or(deadline + 1) <= deadline) {
            cluster_.StepEvent();
            if (!happened()) continue;
            cluster_.RunUntil((cluster_.now() / kResolution + 1) * kResolution);
            return true;
        }
        cluster_.RunUntil(deadline);
        return false;
    }

    // Runs for `duration`. Reads when a server first holds a lease although its log is outdated.
    void Wait(Micros duration) {
        const Micros deadline = cluster_.now() + duration;
        const auto is_outdated_holder = [&](const sim::Server& server) {
            return server.node().log().last() <
                       cluster_.simulation().safety_monitor.committed_log().last() &&
                   server.node().LeaseLeft().value_or(0) > server.TimeSinceLastTick(cluster_.now());
        };
        const auto has_outdated_holder = [&] {
            return std::ranges::any_of(cluster_.servers(), is_outdated_holder);
        };
        if (features_.uses_leases && RunUntil(duration, has_outdated_holder)) ReadEverywhere();
        if (deadline > cluster_.now()) cluster_.RunUntil(deadline);
    }

    // Runs until `trigger` happens, and makes its server the target. Returns false if it does not.
    bool Await(Trigger trigger) {
        if (trigger == Trigger::kNothing) return true;
        if (trigger <= Trigger::kTimeouts) {
            const Micros limit = trigger == Trigger::kRoundTrips
                                     ? 8 * cluster_.options().latency.high
                                     : 2 * NodeOptions{}.election_timeout_max;
            Wait(UpTo(limit));
            return true;
        }
        const std::vector<sim::Server>& servers = cluster_.servers();
        trigger_values_.clear();
        for (const sim::Server& server : servers)
            trigger_values_.push_back(Observe(trigger, server.node()));
        const Micros limit =
            3 * HopDuration() + (forces_elections_ || LeaderIsHeard() ? 0 : Timeout());
        return RunUntil(limit, [&] {
            for (std::size_t i = 0; i < trigger_values_.size(); ++i) {
                const std::uint64_t value = Observe(trigger, servers[i].node());
                if (std::exchange(trigger_values_[i], value) >= value) continue;
                target_ = servers[i].id();
                return true;
            }
            return false;
        });
    }

    // Whether no election timer is likely to expire, so that waiting for one would be in vain.
    [[nodiscard]] bool LeaderIsHeard() const {
        const auto leader = cluster_.leader();
        return leader.has_value() && !cluster_.server(*leader).paused() &&
               std::ranges::none_of(cluster_.servers(), [&](const sim::Server& server) {
                   return CanCampaign(server) && cluster_.network().IsCut(*leader, server.id());
               });
    }

    // ---- Choosing servers ----

    NodeId AnyServer() { return cluster_.servers()[rng_.Below(cluster_.servers().size())].id(); }
    // Returns a random server that satisfies `test`, if there is one.
    template <class Test>
    std::optional<NodeId> AnyServerWhere(const Test& test) {
        std::optional<NodeId> chosen;
        std::size_t count = 0;
        for (const sim::Server& server : cluster_.servers()) {
            if (test(server) && rng_.OneIn(++count)) chosen = server.id();
        }
        return chosen;
    }
    // Keeps the target if it satisfies `test`, and otherwise picks one that does. Returns false if
    // there is none.
    template <class Test>
    bool Retarget(const Test& test) {
        if (!test(target())) target_ = AnyServerWhere(test).value_or(target_);
        return test(target());
    }
    // Returns a server other than the target, if there is one.
    NodeId Peer() {
        return AnyServerWhere([&](const sim::Server& server) { return server.id() != target_; })
            .value_or(target_);
    }
    // Returns the servers whose id satisfies `test`, in order.
    template <class Test>
    std::vector<NodeId> ServersWhere(const Test& test) {
        std::vector<NodeId> ids;
        for (const sim::Server& server : cluster_.servers()) {
            if (test(server.id())) EnsureCapacity(ids).push_back(server.id());
        }
        return ids;
    }

    // ---- Server faults ----

    void Crash() {
        if (!target().up()) return Do(sim::Restart{target_});
        Do(sim::Crash{target_, std::nullopt});
    }
    void CrashAtStage() {
        if (!target().up()) return Do(sim::Restart{target_});
        Do(sim::Crash{target_, static_cast<sim::Stage>(rng_.Below(sim::kStageCount))});
    }
    void Reboot() {
        if (target().up()) Do(sim::Crash{target_, std::nullopt});
        Do(sim::Restart{target_});
    }
    void Pause() {
        if (target().paused()) return Do(sim::Resume{target_});
        if (target().up()) Do(sim::Pause{target_});
    }
    void RestartOrResume() {
        if (!Retarget([](const sim::Server& server) { return !server.up() || server.paused(); }))
            return;
        if (target().up()) return Do(sim::Resume{target_});
        Do(sim::Restart{target_});
    }
    void SlowDisk() {
        const Micros duration = rng_.OneIn(2) ? kMillisecond : UpTo(Timeout());
        Do(sim::SetServerFsync{target_, {duration, duration}});
    }
    void FailDisk() {
        using enum sim::DiskFault;
        const auto is_faulty = [](const sim::Server& server) {
            return server.disk().condition() != kOk;
        };
        if ((!rng_.OneIn(4) && Retarget(is_faulty)) || is_faulty(target()))
            return Do(sim::SetDiskFault{target_, kOk});
        Do(sim::SetDiskFault{target_, rng_.Pick(std::array{kWriteError, kFull, kHung})});
    }
    void TearWrite() {
        if (!target().up()) return Do(sim::Restart{target_});
        Do(sim::Crash{.server = target_, .torn = true});
    }
    // A server that has lost data may never run again, so this leaves a majority intact.
    void DamageDisk() {
        const auto has_lost_data = [&](NodeId id) {
            return id == target_ || cluster_.server(id).disk().has_lost_data();
        };
        const Log& log = target().disk().durable().log;
        if (!HasMajorityWithout(cluster_, ServersWhere(has_lost_data))) return;
        if (log.base().index > 0 && rng_.OneIn(4)) {
            Do(sim::SetDiskFault{target_, sim::DiskFault::kNoSnapshot});
        } else if (!log.empty()) {
            const Index index = log.last_index() - rng_.Below(log.last_index() - log.base().index);
            Do(sim::SetDiskFault{target_, sim::DiskFault::kDamaged, index});
        }
        if (!rng_.OneIn(4)) Reboot();
    }
    // Usually puts the target's clock at one end of the allowed range and all others at the other.
    // Leases assume that the range is within the drift bound (dissertation §6.4.1).
    void SkewClocks() {
        const PartsPerMillion fastest_rate =
            features_.uses_leases ? node_options().clock_drift_bound : 3 * kRatioOne;
        if (rng_.OneIn(5))
            return Do(
                sim::SetClockRate{target_, rng_.In(kRatioOne, fastest_rate) / 10'000 * 10'000});
        const bool target_is_fast = rng_.OneIn(2);
        for (const sim::Server& server : cluster_.servers()) {
            const PartsPerMillion rate =
                (server.id() == target_) == target_is_fast ? fastest_rate : kRatioOne;
            if (server.clock().rate() != rate) Do(sim::SetClockRate{server.id(), rate});
        }
    }

    // ---- Network faults ----

    // Replaces all cuts with a partition between `side`, which is sorted, and the other servers.
    void Separate(std::vector<NodeId> side) {
        std::vector<NodeId> other_side =
            ServersWhere([&](NodeId id) { return !Contains(side, id); });
        if (side.empty() || other_side.empty()) return Heal();
        Do(sim::Partition{{std::move(side), std::move(other_side)}});
    }
    void Isolate() { Separate({target_}); }
    void Partition() {
        Separate(ServersWhere([&](NodeId) { return rng_.OneIn(2); }));
    }
    void CutLink() {
        sim::Cut cut{target_, Peer(), rng_.OneIn(2)};
        if (rng_.OneIn(2)) std::swap(cut.from, cut.to);
        Do(cut);
    }
    void SlowLink() {
        const Micros latency = UpTo(Timeout());
        Do(sim::SetLinkLatency{target_, Peer(), {latency, 2 * latency}});
    }
    void LimitBandwidth() {
        Do(sim::SetLinkBandwidth{target_, Peer(), rng_.OneIn(4) ? 0 : AnyBandwidth()});
    }
    // Drops or delays clients' requests or replies, or holds or cuts those of one client.
    void DisturbClient() {
        const ClientId client = AnyClient();  // Compilers differ in the order of arguments.
        const sim::ClientHop hop = rng_.Pick(sim::HopsBetween(client, ServerToContact()));
        if (rng_.OneIn(4)) {
            if (rng_.OneIn(2)) return Do(sim::Hold{sim::FilterFor(hop)});
            return Do(sim::Cut{hop.from, hop.to, rng_.OneIn(2), hop.client});
        }
        const sim::MessageSelector selector{
            {},
            {.client_type = hop.type},
            rng_.OneIn(2) ? sim::MessageSelector::Which::kLast : sim::MessageSelector::Which::kAll};
        const auto is_in_flight = [&] {
            return !cluster_.simulation().clients.Select(selector).empty();
        };
        if (!is_in_flight()) Write();
        if (!is_in_flight() && !RunUntil(4 * HopDuration(), is_in_flight)) return;
        if (rng_.OneIn(2)) return Do(sim::Drop{selector});
        Do(sim::Delay{selector, UpTo(4 * Timeout())});
    }
    void Heal() {
        if (!cluster_.network().hold_filters().empty()) Do(sim::Release{});
        if (cluster_.network().has_cuts()) Do(sim::Heal{});
    }

    // Matches messages from or to the target.
    sim::MessageFilter TargetsMessages() {
        sim::MessageFilter filter;
        (rng_.OneIn(2) ? filter.from : filter.to) = target_;
        if (rng_.OneIn(3)) (filter.from ? filter.to : filter.from) = Peer();
        return filter;
    }
    // Selects one or all of the target's messages, if any is in flight.
    std::optional<sim::MessageSelector> SelectMessages() {
        using Which = sim::MessageSelector::Which;
        const sim::MessageFilter filter = TargetsMessages();
        if (!cluster_.network().Oldest(filter, true).has_value()) return std::nullopt;
        const Which which = rng_.Pick(std::array{Which::kFirst, Which::kLast, Which::kAll});
        return sim::MessageSelector{{}, filter, which};
    }
    void Hold() {
        if (!cluster_.network().hold_filters().empty() && rng_.OneIn(2)) return Do(sim::Release{});
        sim::MessageFilter filter = TargetsMessages();
        const auto oldest_message_id = cluster_.network().Oldest(filter, false);
        if (oldest_message_id && rng_.OneIn(2))
            filter.type = TypeOf(cluster_.network().at(*oldest_message_id).message);
        if (filter.from != filter.to) Do(sim::Hold{filter});
    }
    void Drop() {
        if (const auto selector = SelectMessages()) Do(sim::Drop{*selector});
    }
    void Delay() {
        if (const auto selector = SelectMessages()) Do(sim::Delay{*selector, UpTo(4 * Timeout())});
    }
    // Makes a copy of a message arrive much later.
    void Duplicate() {
        auto selector = SelectMessages();
        if (!selector) return;
        selector->match_choice = sim::MessageSelector::Which::kLast;
        Do(sim::Duplicate{*selector});
        Do(sim::Delay{*selector, UpTo(4 * Timeout())});
    }

    // Returns as many servers as a majority can spare, preferably the leader and those that are
    // down.
    std::vector<NodeId> AnyMinority() {
        std::vector<NodeId> order = ServersWhere([](NodeId) { return true; });
        rng_.Shuffle(order);
        if (rng_.OneIn(2)) {
            std::ranges::stable_sort(order, {}, [&](NodeId id) {
                return cluster_.server(id).up() && !IsLeader(cluster_.server(id));
            });
        }
        std::vector<NodeId> minority;
        for (const NodeId id : order) {
            minority.push_back(id);
            if (!HasMajorityWithout(cluster_, minority)) minority.pop_back();
        }
        return minority;
    }

    // Ends every fault, except that lost data stays lost and the servers in `down` crash or stay
    // down, and restores the timing that Raft needs for progress (§5.6).
    void RepairAll(const std::vector<NodeId>& down) {
        Heal();
        const sim::ClusterOptions& options = cluster_.options();
        if (options.loss_rate != 0) SetRatio(kLoss, 0);
        if (options.duplicate_rate != 0) SetRatio(kDuplicate, 0);
        if (options.bandwidth != 0) SetCount(kBandwidth, 0);
        if (HasFaultyTimeouts(cluster_))
            SetRange(kElectionTimeout, {kNarrowTimeouts.low, 2 * kNarrowTimeouts.low});
        const sim::Range fast_link{rng_.OneIn(2) ? kMillisecond : 5 * kMillisecond,
                                   5 * kMillisecond};
        if (options.latency.high > kRecoveryLatencyMax) SetRange(kLatency, fast_link);
        const std::vector<sim::LinkSettings> links = cluster_.network().link_settings();
        for (const sim::LinkSettings& link : links) {
            // Each command sets both directions, so skip the reverse entry.
            if (link.from > link.to) continue;
            if (link.latency) Do(sim::SetLinkLatency{link.from, link.to, fast_link});
            if (link.bandwidth) Do(sim::SetLinkBandwidth{link.from, link.to, 0});
        }
        const sim::Range fast_disk{kMillisecond, kMillisecond};
        if (options.fsync_duration.high > kRecoveryFsyncMax) SetRange(kFsync, fast_disk);
        for (const sim::Server& server : cluster_.servers()) {
            if (!HasTolerableClock(cluster_, server)) Do(sim::SetClockRate{server.id(), kRatioOne});
            if (server.fsync_duration_override().value_or(fast_disk).high > kRecoveryFsyncMax)
                Do(sim::SetServerFsync{server.id(), fast_disk});
            if (server.disk().condition() != sim::DiskFault::kOk)
                Do(sim::SetDiskFault{server.id()});
            // Trigger a pending crash now, so that it cannot happen during recovery.
            const bool stays_down = std::ranges::count(down, server.id()) > 0;
            if (server.up() && (stays_down || server.armed_crash_stage().has_value()))
                Do(sim::Crash{server.id(), std::nullopt});
            if (!server.up() && !stays_down) Do(sim::Restart{server.id()});
            if (server.paused()) Do(sim::Resume{server.id()});
        }
    }

    // ---- Elections and administration ----

    // Safety does not depend on when a timer fires (§5.6), except with leases; see `Do`.
    void FireTimeout() {
        if (Retarget(CanCampaign)) Do(sim::FireTimeout{target_});
    }

    // Returns `candidate` and the first servers of `order` that make it a majority, sorted, or
    // nothing if there are too few. If `only_granting`, takes only those that should grant their
    // votes.
    std::vector<NodeId> MajorityFor(const Node& candidate, const std::vector<NodeId>& order,
                                    bool only_granting) const {
        VoteReplies votes{.granted_by = {candidate.id()}};
        const auto has_won = [&] {
            return votes.TallyIn(candidate.configuration()) == Tally::kWon;
        };
        for (const NodeId id : order) {
            const sim::Server& voter = cluster_.server(id);
            if (id == candidate.id() || !candidate.configuration().IsVoter(id) || has_won())
                continue;
            const bool would_grant = voter.up() &&
                                     voter.node().log().last() <= candidate.log().last() &&
                                     !(IsLeader(voter) && node_options().check_quorum);
            if (would_grant || !only_granting) votes.Add(id, true);
        }
        if (!has_won()) return {};
        std::ranges::sort(votes.granted_by);
        return votes.granted_by;
    }

    // Elects a server with a bare majority. Random faults rarely produce a leader whose log or
    // configuration is outdated, so this prefers the least up-to-date server that can win. The new
    // leader then often reaches only a few servers.
    void ReplaceLeader() {
        std::vector<NodeId> order = ServersWhere([](NodeId) { return true; });
        rng_.Shuffle(order);
        if (!rng_.OneIn(4)) {
            std::ranges::stable_sort(
                order, {}, [&](NodeId id) { return cluster_.server(id).node().log().last(); });
        }
        const bool only_granting = !rng_.OneIn(8);
        std::vector<NodeId> side;
        for (std::size_t i = 0; i < order.size() && side.empty(); ++i) {
            target_ = order[i];
            if (CanCampaign(target())) side = MajorityFor(target().node(), order, only_granting);
        }
        if (side.empty()) return RestartOrResume();
        Separate(std::move(side));
        // The first attempt may only tell the candidate the current term.
        for (int attempt = 0; attempt < 2 && CanCampaign(target()); ++attempt) {
            FireTimeout();
            if (Await(Trigger::kElected)) break;
        }
        if (!IsLeader(target()) || rng_.OneIn(3)) return;
        Separate(ServersWhere([&](NodeId id) { return id == target_ || rng_.OneIn(3); }));
        SendRequests();
        Await(Trigger::kCommit);
    }

    void Transfer() {
        const NodeId transferee = AnyServer();
        if (Retarget(IsLeader) &&
            target().node().JudgeTransfer(transferee) == TransferReason::kStarted)
            Do(sim::TransferLeadershipCommand{transferee, target_});
    }

    void TakeSnapshot() {
        const Node& node = target().node();
        const Index base = node.log().base().index;
        if (!target().up() || node.last_applied() <= base) return;
        const Index index = base + 1 + rng_.Below(node.last_applied() - base);
        Do(sim::TakeSnapshot{target_, rng_.OneIn(2) ? std::optional(index) : std::nullopt});
    }

    // Returns a random value for the option, or nullopt if a run never changes it in this way.
    std::optional<sim::SetOption> AnyValueOf(const sim::OptionSpec& spec) {
        const auto duration = [&](Micros value) {
            return sim::SetOption{.name = spec.id, .range = {value, value}};
        };
        switch (spec.id) {
            case kElectionTimeout:
                return sim::SetOption{.name = spec.id,
                                      .range = rng_.OneIn(2) ? kShortTimeouts : kNarrowTimeouts};
            case kHeartbeat:
                return duration(rng_.In(10, 50) * kMillisecond);
            case kLease:
                return duration(rng_.OneIn(4) ? 0 : UpTo(400 * kMillisecond));
            case kClockDriftBound:
                return sim::SetOption{.name = spec.id, .fraction = kRatioOne * rng_.In(2, 6) / 2};
            case kMaxEntries:
            case kInflight:
            case kSnapshotEvery:
            case kChunk:
            case kSessions:
                return sim::SetOption{.name = spec.id,
                                      .count = static_cast<std::uint32_t>(
                                          rng_.In(0, 3) * (spec.id != kChunk    ? 1
                                                           : has_large_entries_ ? 8000
                                                                                : 8))};
            case kPreVote:
            case kCheckQuorum:
            case kNoop:
            case kBackoff:
            case kMembership:
            case kReorder:
            case kClientSessions:
            case kClientRetry:
            case kCatchUp:
            case kLeaderDisk:
            case kForward:
            case kErrorAtStepDown:
                return sim::SetChoice(spec, rng_.Below(spec.Choices().size()));
            default:
                return std::nullopt;
        }
    }

    // Changes one option, unless the user has fixed it.
    void ChangeOption() {
        constexpr std::array kLeaseOptions{kElectionTimeout, kLease, kClockDriftBound,
                                           kCheckQuorum};
        // Usually the same option again, so that it also changes back.
        if (rng_.OneIn(4)) changing_option_.reset();
        if (!changing_option_ && features_.uses_leases && rng_.OneIn(2))
            changing_option_ = rng_.Pick(kLeaseOptions);
        std::optional<sim::SetOption> option;
        while (!option || *option == sim::ValueOf(cluster_.options(), option->name)) {
            option =
                AnyValueOf(changing_option_ ? sim::RowOf(*changing_option_)
                                            : sim::kOptions[rng_.Below(std::size(sim::kOptions))]);
        }
        changing_option_ = option->name;
        if (!IsFixed(option->name)) Do(*option);
    }
    [[nodiscard]] bool IsFixed(sim::OptionName name) const {
        return std::ranges::any_of(options_.option_commands, [&](const sim::Command& setting) {
            const auto* const option = setting.As<sim::SetOption>();
            return option != nullptr && option->name == name;
        });
    }

    MembershipChange AnyChangeOf(const Configuration& current) {
        using Kind = ChangeKind;
        if (rng_.Percent(features_.voter_replacement_percent))
            return {Kind::kReplace, {}, ServersWhere([&](NodeId) { return rng_.OneIn(2); })};
        NodeId id = AnyServer();
        // Keep the cluster from dwindling to one voter.
        if (current.IsVoter(id) && current.voters.size() <= 3) id = AnyServer();
        const bool involves_learner = rng_.Percent(features_.learner_change_percent);
        if (current.IsVoter(id)) return {involves_learner ? Kind::kDemote : Kind::kRemove, id};
        if (!involves_learner) return {Kind::kAddNow, id};
        if (current.IsLearner(id)) return {rng_.OneIn(3) ? Kind::kRemove : Kind::kPromote, id};
        return {rng_.OneIn(3) ? Kind::kAddLearner : Kind::kAdd, id};
    }
    // A change that waits for the leader's no-op gets a few round trips, and is then canceled. A
    // script fails if such a change is refused in the end, so a copy of the cluster tries it first.
    void RequestChange(const sim::ChangeMembers& request) {
        const Node& node = cluster_.server(*request.via_server).node();
        if (node.JudgeChange(request.change) != ChangeVerdict::kNoOwnCommit) return Do(request);
        sim::Cluster trial = cluster_;
        Record(request);  // In case the program crashes in the trial.
        const bool succeeds =
            trial.Do(request).ok() && trial.Do(sim::RunFor{UpTo(16 * HopDuration())}).ok();
        if (options_.record_script) result_.script.commands.pop_back();
        if (!succeeds) return;
        Do(request);
        cluster_.RunUntil(trial.now());
        if (!cluster_.waiting_changes().empty())
            Do(sim::Cancel{cluster_.waiting_changes().front().id});
    }
    void ChangeMembers() {
        if (!Retarget(IsLeader)) return;
        const MembershipChange change = AnyChangeOf(target().node().configuration());
        const ChangeVerdict verdict = target().node().JudgeChange(change);
        const bool waits_for_noop =
            verdict == ChangeVerdict::kNoOwnCommit && !node_options().append_noop && rng_.OneIn(4);
        // Formatting the error would cost as much as ten events.
        if (verdict == ChangeVerdict::kAccepted || waits_for_noop) RequestChange({change, target_});
    }

    // Promotes a learner that the leader has not heard from for a while.
    void PromoteAbsent() {
        const NodeId leader = ServerToContact();
        const auto is_learner = [&](const sim::Server& server) {
            return cluster_.server(leader).node().configuration().IsLearner(server.id());
        };
        if (!Retarget(is_learner)) return;
        Isolate();
        Wait(3 * node_options().heartbeat_interval);
        RequestChange({{ChangeKind::kPromote, target_}, leader});
    }

    // ---- Client requests ----

    void SendRequests() {
        if (rng_.Percent(features_.membership_change_percent)) ChangeMembers();
        if (rng_.Percent(features_.read_percent)) Read();
        if (!rng_.Percent(features_.write_percent)) return;
        Write();
        if (rng_.Percent(features_.read_back_percent)) ReadBack();
    }

    ClientId AnyClient() { return ClientId{static_cast<std::uint32_t>(rng_.In(1, kClients))}; }
    // The target if it is a leader, and otherwise any leader, even one that has been deposed.
    NodeId ServerToContact() {
        return IsLeader(target()) ? target_ : AnyServerWhere(IsLeader).value_or(target_);
    }
    [[nodiscard]] std::string KeyName(std::int64_t number) const {
        const std::size_t choice =
            (cluster_.seed() + static_cast<std::size_t>(number)) % kAwkwardTexts.size();
        return (features_.has_awkward_values ? kAwkwardTexts.at(choice) : "k") +
               std::to_string(number);
    }
    // Returns a value that no earlier put has written.
    std::string NextValue() {
        last_put_value_ += 100;
        return (features_.has_awkward_values ? rng_.Pick(kAwkwardTexts) : "") +
               std::to_string(last_put_value_);
    }

    // Returns an increment. Some are negative, and some need more than 32 bits.
    std::int64_t NextAmount() {
        constexpr std::array<std::int64_t, 8> kFactors = {
            1, -1000, 1'000'000'000, 1, -1'000'000'000'000, 1, 1'000'000'000'000'000, 1};
        return rng_.In(1, 9) * kFactors[increment_count_++ % kFactors.size()];
    }

    // Writes until the log ends just short of a segment of its storage, so that the faults strike
    // while it crosses into the next segment.
    void FillLogSegment() {
        if (!EstablishLeader()) return;
        constexpr std::uint32_t kWritesPerSecond = 2000;
        const Micros write_count = Micros{Log::kSegmentSize} - rng_.In(4, 20);
        const Micros duration = write_count * kSecond / kWritesPerSecond;
        Do(sim::Load{kWritesPerSecond, duration});
        cluster_.RunUntil(cluster_.now() + duration + 4 * HopDuration());
    }

    // Operations on one key check each other best, but the cost of checking linearizability is
    // exponential in the number of writes whose outcome is unknown. So move on after a few.
    std::string KeyToWrite() {
        constexpr std::ptrdiff_t kUnresolvedWritesMax = 4;
        const auto is_unresolved_write = [&](const sim::Request& request) {
            return request.id > last_request_before_key_ && !request.read_mode.has_value() &&
                   request.status != sim::RequestStatus::kDone &&
                   request.status != sim::RequestStatus::kRefused;
        };
        if (std::ranges::count_if(cluster_.requests(), is_unresolved_write) >=
            kUnresolvedWritesMax) {
            key_number_ += 1;
            last_request_before_key_ = cluster_.requests().back().id;
        }
        return KeyName(key_number_);
    }

    void Write() {
        sim::ClientCommand write{.operation = {.key = KeyToWrite()}, .client = AnyClient()};
        if (rng_.Percent(features_.increment_percent)) {
            write.operation.kind = Operation::Kind::kIncrement;
            write.operation.amount = NextAmount();
        } else if (rng_.OneIn(10)) {
            write.operation.kind = Operation::Kind::kDelete;
        } else {
            write.operation.value = NextValue();
            if (has_large_entries_ && rng_.OneIn(2))
                write.operation.size = static_cast<std::uint32_t>(rng_.In(1, 20) * 1000);
        }
        if (rng_.Percent(features_.send_once_percent)) {
            write.to = ServerToContact();
            write.no_session = rng_.OneIn(2);
        }
        Do(write);
    }

    void Retry() {
        Do(sim::Retry{AnyClient(),
                      rng_.OneIn(2) ? std::optional(ServerToContact()) : std::nullopt});
    }
    void Register() {
        Do(sim::Register{AnyClient(),
                         rng_.OneIn(2) ? std::optional(ServerToContact()) : std::nullopt});
    }

    // The cheapest linearizable read that the run uses.
    [[nodiscard]] ReadMode FastestRead() const {
        if (!features_.uses_leases) return ReadMode::kReadIndex;
        return node_options().follower_lease_duration == 0 ? ReadMode::kLease
                                                           : ReadMode::kFollowerLease;
    }

    void Read() {
        sim::GetValue get{.key = KeyName(rng_.OneIn(4) ? rng_.In(1, key_number_) : key_number_)};
        get.client = AnyClient();
        if (!rng_.OneIn(16))
            get.from = rng_.OneIn(2) ? AnyServerWhere(IsLeader).value_or(target_) : target_;
        if (!rng_.OneIn(4)) {
            get.mode = FastestRead();
        } else if (rng_.OneIn(4)) {
            get.mode =
                rng_.Pick(std::array{ReadMode::kValidated, ReadMode::kSnapshot, ReadMode::kLocal});
        }
        Do(get);
    }

    // Runs until the latest write ends, or for at most `limit`. Returns whether it succeeded.
    bool AwaitWrite(Micros limit) {
        const auto latest_write = [&]() -> const sim::Request& {
            // Skip the registration that it may need first.
            return *std::find_if(
                cluster_.requests().rbegin(), cluster_.requests().rend(),
                [](const sim::Request& request) { return !request.is_implicit_registration; });
        };
        RunUntil(limit, [&] { return !latest_write().waiting(); });
        return latest_write().status == sim::RequestStatus::kDone;
    }

    // Reads the current key from every server that can answer by itself, and from some others.
    void ReadEverywhere() {
        for (const sim::Server& server : cluster_.servers()) {
            const bool has_lease = features_.uses_leases && server.node().LeaseLeft().has_value();
            if (!server.up() || !(IsLeader(server) || has_lease || rng_.OneIn(4))) continue;
            ReadMode mode = has_lease ? ReadMode::kFollowerLease : ReadMode::kReadIndex;
            if (IsLeader(server)) mode = FastestRead();
            Do(sim::GetValue{KeyName(key_number_), server.id(), AnyClient(), mode});
        }
    }

    void ReadBack() {
        if (AwaitWrite(6 * HopDuration())) ReadEverywhere();
    }

    // Sends a put to one server, and waits for as long as follower leases can delay its commit.
    bool WriteTo(NodeId server) {
        Do(sim::ClientCommand{.operation = {Operation::Kind::kPut, KeyToWrite(), NextValue()},
                              .to = server,
                              .client = AnyClient(),
                              .no_session = true});
        return AwaitWrite(8 * HopDuration() + MaxFollowerLease(node_options()));
    }
    void WriteAndWait() { WriteTo(ServerToContact()); }

    // ---- Cutting off a server, and comparing the two sides ----

    // Cuts off the leader or a lease holder just after something notable. Then writes on the other
    // side as early as possible, and reads on both.
    void CutOffAndCompare() {
        if (!EstablishLeader()) return;
        const NodeId leader = *cluster_.leader();
        // A server that has not heard from the leader for a while can campaign at any time.
        if (rng_.OneIn(3)) {
            target_ = leader;
            Separate({Peer()});
            cluster_.RunUntil(cluster_.now() + node_options().election_timeout_min);
        }
        if (rng_.OneIn(3)) {
            DoNotableAction();
            Await(triggers_.Draw(rng_));
        }
        if (!rng_.OneIn(4)) DoNotableAction();
        if (rng_.OneIn(2)) {
            HoldRecentMessages();
        } else if (rng_.OneIn(2)) {
            Await(triggers_.Draw(rng_));
        }

        const std::vector<NodeId> side = ChooseSideToCutOff(leader);
        if (features_.uses_leases && rng_.OneIn(2)) SkewClocks();
        std::vector<sim::MessageFilter> late_messages = CutOff(side);
        for (int n = 0; n < 2 && rng_.OneIn(2); ++n) DoNotableAction();
        if (!rng_.OneIn(3)) {
            if (rng_.OneIn(2)) Wait(UpTo(node_options().election_timeout_min));
            DeliverAcross(side, std::exchange(late_messages, {}));
        }
        // Its reads then wait in its queue, while its lease runs out.
        if (rng_.OneIn(6)) Do(sim::Pause{rng_.Pick(side)});

        const std::optional<NodeId> writer = ElectOutside(side);
        if (!writer.has_value()) return;
        ReadEverywhere();
        if (!WriteTo(*writer)) return;
        for (const NodeId id : side) {
            if (!cluster_.server(id).up()) Do(sim::Restart{id});
        }
        ReadEverywhere();
        cluster_.RunUntil(cluster_.now() + 2 * HopDuration());
        for (const NodeId id : side) {
            if (cluster_.server(id).paused()) Do(sim::Resume{id});
        }
        if (!late_messages.empty()) {
            DeliverAcross(side, late_messages);
            ReadEverywhere();
            Wait(4 * HopDuration());
        }
        // Leave `side` several entries behind.
        for (std::int64_t n = rng_.In(0, 2); n > 0; --n) WriteTo(*writer);
    }

    // Ends partitions and crashes, and usually lets a leader commit and obtain leases. Returns
    // whether there is a leader.
    bool EstablishLeader() {
        Heal();
        for (std::size_t i = 0; i < cluster_.servers().size(); ++i) RestartOrResume();
        if (!IsFixed(kLatency)) SetDuration(kLatency, UpTo(WithinLease(16 * kMillisecond)));
        // Watch the servers that were cut off catch up.
        if (node_options().follower_lease_duration != 0 && cluster_.leader().has_value())
            Wait(2 * node_options().heartbeat_interval);
        const std::optional<NodeId> leader = ElectOutside({});
        if (leader.has_value() && !rng_.OneIn(8)) {
            WriteTo(*leader);
            const Micros heartbeats = node_options().follower_lease_duration == 0 ? 1 : 3;
            cluster_.RunUntil(
                cluster_.now() +
                rng_.In(0, heartbeats * node_options().heartbeat_interval / kMillisecond) *
                    kMillisecond);
        }
        return cluster_.leader().has_value();
    }

    void DoNotableAction() {
        target_ = AnyServer();
        (this->*notable_actions_.Draw(rng_))();
    }

    // For a while, holds the messages that resemble a recent one or the reply to it.
    void HoldRecentMessages() {
        if (rng_.OneIn(3)) Wait(UpTo(2 * HopDuration()));
        const std::vector<const sim::InFlightMessage*> messages = cluster_.network().InFlight();
        sim::MessageFilter filter = TargetsMessages();
        if (!messages.empty()) {
            const Message& message =
                (rng_.OneIn(2) ? messages.back() : messages[rng_.Below(messages.size())])->message;
            filter = rng_.Pick(std::array{sim::MessageFilter{TypeOf(message), {}, {}},
                                          sim::MessageFilter{TypeOf(message), {}, message.to},
                                          sim::MessageFilter{{}, {}, message.from}});
        }
        Do(sim::Hold{filter});
        const Micros timeout = node_options().election_timeout_min;
        const Micros minimum = rng_.OneIn(2) ? timeout : 0;
        Wait(minimum + UpTo(timeout));
    }

    // Makes `leader` or a lease holder the target. Returns it alone, or with all the servers that
    // some candidate's majority does not need.
    std::vector<NodeId> ChooseSideToCutOff(NodeId leader) {
        const auto holds_lease = [](const sim::Server& server) {
            return !IsLeader(server) && server.node().LeaseLeft().has_value();
        };
        target_ = rng_.OneIn(3) ? leader : AnyServerWhere(holds_lease).value_or(leader);
        const std::optional<NodeId> candidate = AnyServerWhere([&](const sim::Server& server) {
            return server.id() != target_ && CanCampaign(server);
        });
        if (!candidate.has_value() || rng_.OneIn(3)) return {target_};
        std::vector<NodeId> order = ServersWhere([&](NodeId id) { return id != target_; });
        rng_.Shuffle(order);
        const std::vector<NodeId> majority =
            MajorityFor(cluster_.server(*candidate).node(), order, false);
        if (majority.empty()) return {target_};
        return ServersWhere([&](NodeId id) { return !Contains(majority, id); });
    }

    // Separates `side` from the others, and usually makes the network fast. The messages that are
    // crossing the cut are lost, or else delayed; returns the link of each delayed one.
    std::vector<sim::MessageFilter> CutOff(const std::vector<NodeId>& side) {
        const bool was_holding = !cluster_.network().hold_filters().empty();
        if (was_holding) Do(sim::Release{});
        Separate(side);
        if (!IsFixed(kLatency) && !rng_.OneIn(4)) SetDuration(kLatency, kMillisecond / 5);
        std::vector<sim::MessageFilter> links;
        if (!was_holding && rng_.OneIn(2)) return links;
        for (const sim::InFlightMessage* const in_flight : cluster_.network().InFlight()) {
            const Message& message = in_flight->message;
            if (Contains(side, message.from) != Contains(side, message.to))
                links.push_back({{}, message.from, message.to});
        }
        for (auto link = links.begin(); link != links.end(); ++link) {
            if (std::find(links.begin(), link, *link) == link)
                Do(sim::Delay{{{}, *link, sim::MessageSelector::Which::kAll}, 4 * Timeout()});
        }
        return links;
    }

    // Lets the oldest message on each of `links` through the cut around `side`.
    void DeliverAcross(const std::vector<NodeId>& side,
                       const std::vector<sim::MessageFilter>& links) {
        if (links.empty()) return;
        Heal();
        for (const sim::MessageFilter& link : links) Do(sim::Deliver{{{}, link}});
        Separate(side);
    }

    // Returns the leader of the servers outside `side`. While they have none, the most up-to-date
    // of them campaigns as early and as often as it may. Returns nullopt if that fails.
    std::optional<NodeId> ElectOutside(const std::vector<NodeId>& side) {
        const auto has_leader = [&] {
            const std::optional<NodeId> leader = cluster_.leader();
            return leader.has_value() && !Contains(side, *leader);
        };
        // An election that is under way gets its chance first.
        const auto is_campaigning = [&](const sim::Server& server) {
            return !Contains(side, server.id()) && server.node().candidate_votes() != nullptr;
        };
        if (!has_leader() && std::ranges::any_of(cluster_.servers(), is_campaigning))
            RunUntil(4 * HopDuration(), has_leader);
        const Micros deadline = cluster_.now() + Timeout() + 8 * HopDuration();
        const Micros retry_interval = 6 * HopDuration() + UpTo(Timeout() / 4);
        while (!has_leader() && cluster_.now() < deadline) {
            const sim::Server* best = nullptr;
            for (const sim::Server& server : cluster_.servers()) {
                if (Contains(side, server.id()) || !CanCampaign(server)) continue;
                const bool must_wait =
                    (features_.uses_leases || node_options().check_quorum) &&
                    BreaksLeaseAssumptions(cluster_,
                                           sim::Command::Borrowed(sim::FireTimeout{server.id()}));
                if (!must_wait &&
                    (best == nullptr || best->node().log().last() < server.node().log().last()))
                    best = &server;
            }
            if (best != nullptr) Do(sim::FireTimeout{best->id()});
            RunUntil(best != nullptr ? retry_interval : Timeout() / 100, has_leader);
        }
        return has_leader() ? cluster_.leader() : std::nullopt;
    }

    // ---- Delivering a message late ----

    // Provokes a message and keeps it, or a copy, in the network while the cluster moves on. Then
    // delivers it, and tests with reads and an election whether that has caused a violation.
    void DeliverLate() {
        using enum MessageType;
        if (!EstablishLeader()) return;
        const auto [provoke, type] = rng_.Pick(std::array{
            std::pair{&FuzzRun::LeaveBehind, kInstallSnapshot},
            std::pair{&FuzzRun::LeaveBehind, kInstallSnapshot},
            std::pair{&FuzzRun::LeaveBehind, kInstallSnapshotReply},
            std::pair{&FuzzRun::Transfer, kTimeoutNow},
            std::pair{&FuzzRun::Read, kReadIndex},
            std::pair{&FuzzRun::Read, kReadIndexReply},
            std::pair{&FuzzRun::Reelect, kAppendEntries},
            std::pair{&FuzzRun::ChangeMembers, kAppendEntriesReply},
        });
        target_ = AnyServer();
        (this->*provoke)();
        const std::optional<sim::MessageFilter> late = AwaitMessage(type);
        if (!late) return;
        const sim::MessageSelector newest{{}, *late, sim::MessageSelector::Which::kLast};
        if (rng_.OneIn(2)) Do(sim::Duplicate{newest});
        Do(sim::Delay{newest, 4 * Timeout()});

        for (std::int64_t n = rng_.In(1, 3); n > 0; --n) {
            Wait(UpTo(8 * HopDuration()));
            target_ = rng_.OneIn(2) ? *late->to : AnyServer();
            const Action action = rng_.Pick(
                std::array{provoke, provoke, &FuzzRun::DoNotableAction, actions_.Draw(rng_)});
            if (rng_.Percent(features_.membership_change_percent / 2))
                RequestChange({{ChangeKind::kRemove, *late->from}, ServerToContact()});
            (this->*action)();
            if (action == provoke && n > 1) AwaitMessage(type);
        }
        if (rng_.OneIn(2) && AwaitMessage(type)) Wait(UpTo(4 * HopDuration()));
        Do(sim::Deliver{{{}, *late}});
        ReadEverywhere();
        if (rng_.OneIn(2)) ReplaceLeader();
    }

    // Runs until a message of `type` is on its way, and returns a filter for its type and link.
    // Returns nullopt if none is sent within a few heartbeats.
    std::optional<sim::MessageFilter> AwaitMessage(MessageType type) {
        std::optional<sim::MessageFilter> filter;
        const auto is_sent = [&] {
            for (const sim::InFlightMessage* const in_flight : cluster_.network().InFlight()) {
                const Message& message = in_flight->message;
                if (TypeOf(message) == type && !in_flight->is_delayed)
                    filter = {type, message.from, message.to};
            }
            return filter.has_value();
        };
        if (!is_sent())
            RunUntil(2 * node_options().heartbeat_interval + 4 * HopDuration(), is_sent);
        return filter;
    }

    // Lets the leader win a later term.
    void Reelect() {
        if (!Retarget(IsLeader)) return;
        Reboot();
        FireTimeout();
        Await(Trigger::kElected);
    }

    // Makes a follower miss entries that the other servers then compact.
    void LeaveBehind() {
        if (!Retarget([](const sim::Server& server) { return !IsLeader(server); })) return;
        Isolate();
        for (std::int64_t n = rng_.In(1, 3); n > 0; --n) WriteAndWait();
        for (const sim::Server& server : cluster_.servers()) {
            if (IsLeader(server) || rng_.OneIn(2)) Do(sim::TakeSnapshot{server.id(), std::nullopt});
        }
        Heal();
    }

    // ---- Delivering old replies to a server that has restarted ----

    // A crash loses the messages in flight to a server, but not the replies to the requests that it
    // has just sent. This keeps those in the network until the server has restarted and missed a
    // write. It then delivers them one by one, each while a new read is waiting there.
    void ReplyAfterRestart() {
        if (!EstablishLeader()) return;
        const NodeId id = rng_.OneIn(3) ? ServerToContact() : AnyServer();
        const auto read = [&](ReadMode mode) {
            Do(sim::GetValue{KeyName(key_number_), id, AnyClient(), mode});
        };
        if (rng_.OneIn(4)) DoNotableAction();
        if (rng_.OneIn(2)) read(ReadMode::kReadIndex);
        if (rng_.OneIn(6)) Do(sim::FireTimeout{id});
        const auto has_sent = [&] { return cluster_.network().Oldest({.from = id}, true); };
        if (!has_sent()) RunUntil(node_options().heartbeat_interval + HopDuration(), has_sent);
        const bool was_leader = IsLeader(cluster_.server(id));
        Do(sim::Crash{id, std::nullopt});
        std::vector<sim::MessageFilter> old_messages = DelayMessagesTo(id);

        if (!rng_.OneIn(3)) {
            Do(sim::Restart{id});
            if (was_leader) Do(sim::FireTimeout{id});
            Wait(node_options().heartbeat_interval + 4 * HopDuration());
        }
        Separate({id});
        if (const std::optional<NodeId> writer = ElectOutside({id})) WriteTo(*writer);
        if (!cluster_.server(id).up()) Do(sim::Restart{id});
        if (rng_.OneIn(4)) Do(sim::FireTimeout{id});
        if (rng_.OneIn(2)) rng_.Shuffle(old_messages);
        for (const sim::MessageFilter& message : old_messages) {
            read(ReadMode::kReadIndex);
            Wait(HopDuration());
            DeliverAcross({id}, {message});
            if (features_.uses_leases) read(FastestRead());
        }
        Wait(2 * HopDuration());
    }

    // Delays what is sent to `id` in the next round trips or heartbeat. Returns the type and link
    // of the first few of those messages.
    std::vector<sim::MessageFilter> DelayMessagesTo(NodeId id) {
        Do(sim::Hold{{.to = id}});
        Wait(4 * HopDuration() + (rng_.OneIn(2) ? node_options().heartbeat_interval : 0));
        Do(sim::Release{});
        Do(sim::Delay{{{}, {.to = id}, sim::MessageSelector::Which::kAll}, 8 * Timeout()});
        std::vector<sim::MessageFilter> messages;
        for (const sim::Network::Slot slot : cluster_.network().Matching({.to = id})) {
            const Message& message = cluster_.network().at(slot).message;
            if (messages.size() < kDeliveriesMax)
                messages.push_back({TypeOf(message), message.from, id});
        }
        return messages;
    }

    // ---- Restarting the server that two majorities share ----

    // Raft is safe because two majorities share a server, which remembers what it has told the
    // first when the second asks (§5.2, §5.4.3). This moves one server back and forth between two
    // majorities that share as little else as possible, and restarts it each time, just after its
    // persistent state has changed.
    void RestartBetweenMajorities() {
        if (!EstablishLeader()) return;
        if (rng_.OneIn(3)) DoNotableAction();
        const NodeId shared = rng_.OneIn(2) ? ServerToContact() : AnyServer();
        std::vector<NodeId> order = ServersWhere([](NodeId) { return true; });
        rng_.Shuffle(order);
        for (std::int64_t n = rng_.In(2, 4); n > 0; --n) {
            std::ranges::reverse(order);
            const std::vector<NodeId> side =
                MajorityFor(cluster_.server(shared).node(), order, false);
            if (side.empty()) return;
            Separate(side);
            // A crash loses the messages in flight to the server, so the next majority must send
            // its own afterwards.
            Do(sim::Hold{{.to = shared}});
            for (std::int64_t k = rng_.In(1, 2); k > 0; --k) WriteOrCampaign(rng_.Pick(side));
            DeliverUntilStateChanges(shared);
            // Usually the write completes and the reply leaves before the crash.
            if (!rng_.OneIn(4)) AwaitDisk(shared);
            Do(sim::Crash{shared, std::nullopt});
            Do(sim::Release{});
            Wait(2 * HopDuration());
            Do(sim::Restart{shared});
        }
        ReadEverywhere();
    }

    // Gives `id` a reason to send requests, and waits for up to a heartbeat and its replies.
    void WriteOrCampaign(NodeId id) {
        if (IsLeader(cluster_.server(id))) {
            WriteTo(id);
        } else {
            Do(sim::FireTimeout{id});
        }
        Wait(UpTo(2 * (node_options().heartbeat_interval + HopDuration())));
    }

    // Delivers the messages in flight to `id` one by one, in random order. Stops soon after its
    // term, vote or log has changed.
    void DeliverUntilStateChanges(NodeId id) {
        const auto persistent_state = [&] {
            const Node& node = cluster_.server(id).node();
            return std::tuple{node.current_term(), node.voted_for(), node.log().last(),
                              node.log().base()};
        };
        const auto old_state = persistent_state();
        for (int n = 0; n < kDeliveriesMax; ++n) {
            const std::vector<sim::Network::Slot> slots = cluster_.network().Matching({.to = id});
            if (!slots.empty()) {
                const Message& message = cluster_.network().at(rng_.Pick(slots)).message;
                Do(sim::Deliver{{{}, {TypeOf(message), message.from, id}}});
            }
            if (persistent_state() != old_state && rng_.OneIn(2)) return;
            // Without a wait, the next message arrives while a write is still pending.
            if (slots.size() < 2 || rng_.OneIn(2)) Wait(UpTo(2 * HopDuration()));
        }
    }

    // Runs until the pending writes of `id` are durable, unless its disk is unusually slow.
    void AwaitDisk(NodeId id) {
        const auto is_synced = [&] { return !cluster_.server(id).disk().has_pending_writes(); };
        if (!is_synced()) RunUntil(2 * HopDuration(), is_synced);
    }

    Rng rng_;  // Independent of the cluster's generators.
    const FuzzOptions& options_;
    RunFeatures features_;
    sim::Cluster cluster_;  // Its initializer uses the members above.
    bool has_large_entries_ = false;
    bool forces_elections_ = false;  // The run forces elections instead of waiting for them.
    RandomChoice<Trigger> triggers_{};
    RandomChoice<TargetChoice> target_choices_{};
    RandomChoice<Action> actions_{};
    RandomChoice<Action> notable_actions_{};
    NodeId target_{};
    std::optional<sim::OptionName> changing_option_{};  // The option that changed last.
    std::vector<std::uint64_t> trigger_values_{};  // Scratch space of Await, one number per server.
    std::int64_t key_number_ = 1;                  // The number of the key that clients write.
    sim::RequestId last_request_before_key_ = 0;   // The last request before that key was chosen.
    std::uint64_t last_put_value_ = 0;  // The value of the last put, so that each is unique.
    std::size_t increment_count_ = 0;
    FuzzResult& result_;
};

}  // namespace

void RunFuzzer(std::uint64_t seed, const FuzzOptions& options, FuzzResult& result) {
    FuzzRun(seed, options, result).Run();
    if (options.record_script || !result.failure.has_value()) return;
    FuzzOptions recording_options = options;
    recording_options.record_script = true;
    result = {};
    FuzzRun(seed, recording_options, result).Run();
}

FuzzResult RunFuzzer(std::uint64_t seed, const FuzzOptions& options) {
    FuzzResult result;
    RunFuzzer(seed, options, result);
    return result;
}

}  // namespace raft::verify

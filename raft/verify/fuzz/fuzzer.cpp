// The simulation fuzzer: generates random runs, checks safety and liveness, and replays scripts.

#include "raft/verify/fuzz/fuzzer.h"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "raft/base/random.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/client_commands.h"
#include "raft/sim/script/expect_commands.h"
#include "raft/sim/script/fault_commands.h"
#include "raft/sim/script/message_commands.h"
#include "raft/sim/script/profiles.h"
#include "raft/sim/script/protocol_commands.h"
#include "raft/sim/script/script.h"
#include "raft/sim/script/setup_commands.h"
#include "raft/sim/script/time_commands.h"

namespace raft::verify {

namespace {

// ---- Safety and liveness checks ----

// Upper limits during recovery, far below the shortest election timeout.
constexpr Micros kRecoveryLatencyMax = 10 * kMillisecond;
constexpr Micros kRecoveryFsyncMax = 5 * kMillisecond;
// Electing the first leader may take a few terms. After that, the leader should not change.
constexpr Micros kFirstCheckDelay = kSecond;
constexpr Micros kCheckInterval = 2 * kSecond;
constexpr Term kTermsTooMany = 4;

// Returns the factor by which a system profile is slower than the paper's timing, which the
// constants in this file assume.
Micros TimeScaleOf(const sim::ClusterOptions& options) {
    if (options.like == 0) return 1;
    const Micros elections = options.node.LongestWait() / NodeOptions{}.election_timeout_max;
    return std::max({Micros{1}, elections, 2 * options.evict_after / kSecond});
}

FuzzFailure LivenessFailure(const char* name, std::string detail, std::vector<sim::Fact> shown) {
    return {FuzzFailure::Kind::kLiveness, name, std::move(detail),
            sim::Condition{std::move(shown)}};
}

sim::Fact FactOf(sim::Fact::Kind kind, NodeId server = {}, std::uint64_t number = 0) {
    sim::Fact fact;
    fact.kind = kind;
    fact.server = server;
    fact.number = number;
    return fact;
}

sim::Fact Not(sim::Fact fact) {
    fact.negated = true;
    return fact;
}

FuzzFailure NoLeader() {
    return LivenessFailure("No Leader", "all faults are healed, but there is no leader",
                           {Not(FactOf(sim::Fact::Kind::kLeader))});
}

FuzzFailure NoCommit(const Node& leader, Index index) {
    return LivenessFailure("No Commit",
                           "all faults are healed, but " + PrintServer(leader.id()) +
                               ", the leader of term " + std::to_string(leader.current_term()) +
                               ", does not commit index " + std::to_string(index),
                           {FactOf(sim::Fact::Kind::kLeaderIs, leader.id()),
                            Not(FactOf(sim::Fact::Kind::kServerCommit, leader.id(), index))});
}

// The key that a client writes during recovery. It must reach every member.
constexpr const char* kProbeKey = "ping";

bool HasProbeKey(const sim::Server& server) {
    return server.machine().values().contains(kProbeKey);
}

// Returns true if removed servers might disrupt leaders forever. Only CheckQuorum and pre-vote stop
// a server that does not know of its removal (dissertation §4.2.3).
bool CanDisrupt(const sim::Cluster& cluster) {
    const NodeOptions& options = cluster.options().node;
    if (options.check_quorum || options.prevote != PreVote::kOff) return false;
    const std::vector<sim::Server>& servers = cluster.servers();
    return std::any_of(servers.begin(), servers.end(), [&](const sim::Server& server) {
        return server.node().configuration() != servers.front().node().configuration();
    });
}

// Returns the first safety violation, if any.
std::optional<FuzzFailure> JudgeSafety(const sim::Cluster& cluster) {
    if (cluster.violations().empty()) return std::nullopt;
    const Violation& violation = cluster.violations().front();
    sim::Fact shown = FactOf(sim::Fact::Kind::kViolation);
    shown.name = NameOf(violation.property);
    return FuzzFailure{FuzzFailure::Kind::kSafety, shown.name, violation.detail.english(),
                       sim::Condition{{shown}}};
}

// Returns true if the server's clock is exact, or fast but with heartbeats still arriving in time.
bool HasTolerableClock(const sim::Server& server, const NodeOptions& options) {
    const PartsPerMillion rate = server.clock().rate();
    const Micros between = options.heartbeat + 2 * kRecoveryLatencyMax;
    return rate == kRatioOne ||
           (rate > kRatioOne && between * rate < options.election_timeout_min * kRatioOne);
}

// Returns true if the liveness check applies: no fault is active and no removed server can disrupt.
bool IsFaultFree(const sim::Cluster& cluster) {
    const sim::ClusterOptions& options = cluster.options();
    if (options.loss != 0 || options.duplicate != 0 || !options.node.noop) return false;
    if (options.latency.high > kRecoveryLatencyMax || options.fsync.high > kRecoveryFsyncMax)
        return false;
    const sim::Network& network = cluster.network();
    if (!network.cuts().empty() || !network.holds().empty() || CanDisrupt(cluster)) return false;
    for (const sim::LinkSettings& link : network.settings()) {
        if (link.loss.value_or(0) != 0) return false;
        if (link.latency.has_value() && link.latency->high > kRecoveryLatencyMax) return false;
    }
    return std::all_of(
        cluster.servers().begin(), cluster.servers().end(), [&](const sim::Server& server) {
            return server.up() && !server.paused() && !server.stopping() &&
                   !server.crash_at().has_value() && HasTolerableClock(server, options.node) &&
                   server.fsync().value_or(sim::Range{}).high <= kRecoveryFsyncMax;
        });
}

// Checks liveness during the recovery phase. Its functions are called in declaration order.
class LivenessChecker {
  public:
    // A client writes the probe key at `asked_at`. Until then, or to the end if it is nullopt, the
    // idle leader is checked periodically. REQUIRES: IsFaultFree(cluster).
    LivenessChecker(const sim::Cluster& cluster, std::optional<Micros> asked_at)
        : asked_at_(asked_at),
          next_(cluster.now() + kFirstCheckDelay * TimeScaleOf(cluster.options())) {}

    // Returns the time of the next periodic check, or nullopt if there are no more.
    std::optional<Micros> NextCheckTime() const {
        if (found_.has_value() || next_ > asked_at_.value_or(next_)) return std::nullopt;
        return next_;
    }

    void CheckLeader(const sim::Cluster& cluster) {
        next_ = cluster.now() + kCheckInterval * TimeScaleOf(cluster.options());
        const auto leads = cluster.leader();
        if (!leads.has_value() || found_.has_value()) return;
        // Use only the leader's term: a removed server may keep campaigning without being heard.
        const Node& leader = cluster.server(*leads).node();
        const Term term = leader.current_term();
        const Index last = leader.log().last_index();
        if (term_ != 0 && term - term_ >= kTermsTooMany) {
            found_ = LivenessFailure("Leaders Change",
                                     "all faults are healed, but " + std::to_string(term - term_) +
                                         " terms began within " +
                                         sim::PrintDuration(next_ - cluster.now()),
                                     {FactOf(sim::Fact::Kind::kTerm, {}, term)});
        } else if (term == term_ && leader.commit_index() < last) {
            found_ = NoCommit(leader, last);
        }
        term_ = term;
    }

    // Returns the liveness failure, if any, at the end of the recovery phase.
    std::optional<FuzzFailure> FinalCheck(const sim::Cluster& cluster) const {
        if (found_.has_value()) return found_;
        if (!cluster.leader().has_value()) return NoLeader();
        if (!asked_at_.has_value()) return std::nullopt;
        const sim::Server& leader = cluster.server(*cluster.leader());
        if (!HasProbeKey(leader)) return NoCommit(leader.node(), leader.node().commit_index() + 1);
        for (const NodeId id : leader.node().configuration().Members()) {
            // A forged configuration can name servers that do not exist.
            if (!cluster.Has(id) || HasProbeKey(cluster.server(id))) continue;
            const Index applied = leader.machine().last_applied();
            return LivenessFailure("Not Caught Up",
                                   "all faults are healed, but " + PrintServer(id) +
                                       " has not caught up with " + PrintServer(leader.id()),
                                   {FactOf(sim::Fact::Kind::kLeader),
                                    Not(FactOf(sim::Fact::Kind::kServerApplied, id, applied))});
        }
        return std::nullopt;
    }

  private:
    std::optional<Micros> asked_at_;
    Micros next_;
    Term term_ = 0;  // The leader's term at the previous check.
    std::optional<FuzzFailure> found_{};
};

// Extra time for a cluster that has made no progress by the end: slow progress is not a stall.
constexpr Micros kGrace = 5 * kSecond;
// How long the recovery phase runs without client requests if `FuzzTraits::idle_recovery` is set.
constexpr Micros kQuiet = 4 * kSecond;

// Runs the recovery phase up to `until` with periodic checks. Returns a safety violation, if any.
std::optional<FuzzFailure> RunRecoveryUntil(sim::Cluster& cluster, LivenessChecker& judge,
                                            Micros until) {
    while (judge.NextCheckTime().has_value() && *judge.NextCheckTime() <= until) {
        cluster.RunUntil(*judge.NextCheckTime());
        judge.CheckLeader(cluster);
    }
    cluster.RunUntil(until);
    return JudgeSafety(cluster);
}

// ---- Generating a run ----

// Relative frequencies of the kinds of action.
struct Weights {
    int fault = 25;
    int repair = 25;
    int tamper = 20;
    int command = 20;
    int read = 15;
    int members = 0;
    int protocol = 3;
};

// Parameters that are chosen once per run.
struct FuzzTraits {
    Weights weights{};
    std::int64_t gap_ms_max = 80;  // Maximum time between two actions.
    bool leases = false;           // Use lease reads; clocks stay within the drift bound.
    bool liveness = true;          // Run the recovery phase and check liveness.
    int increments = 40;           // Percent of writes that are increments.
    int once = 40;                 // Percent of writes sent once to one server.
    int noop_off = 25;             // Percent chance that leaders append no no-op.
    int leader = 33;               // Percent of faults aimed at the leader.
    int crash = 30;                // Percent of faults that are crashes.
    bool slow_disks = false;
    bool even_timeouts = false;          // Nearly equal election timeouts.
    bool quick = false;                  // Fast network and disks.
    bool drift = false;                  // Faults are clock drift close to the bound.
    bool one_fast_clock = false;         // S1's clock runs twice as fast, even during recovery.
    bool single_server_changes = false;  // Single-server membership changes.
    std::uint32_t voters = 0;            // 0: random.
    Micros timeout = 0;                  // Minimum election timeout; 0: random.
    bool idle_recovery = false;          // The recovery phase starts with a long idle period.
};

constexpr std::int64_t kClients = 3;
// The clients that send one-shot requests outside any session, and the probe write.
constexpr ClientId kNoSession{4};
constexpr ClientId kProbeClient{9};

class FuzzRun {
  public:
    FuzzRun(std::uint64_t seed, const FuzzOptions& options)
        : rng_(seed * 2 + 1), options_(options), cluster_(ChooseCluster(seed)) {
        RecordCommand(sim::MakeCluster{cluster_.shape()});
        RecordCommand(sim::SetSeed{seed});
        for (const Bug bug : options_.bugs.List()) Do(sim::SetBug{bug, true});
        if (options_.like != 0) {
            Do(sim::UseProfile{options_.like});
            traits_.noop_off = 0;
            time_scale_ = TimeScaleOf(cluster_.options());
        }
        ChooseOptions();
        if (options_.like == 0) ChooseProtocolOptions();
        if (traits_.leases) ChooseLeaseOptions();
        for (const sim::Command& setting : options_.settings) {
            if (const auto* const option = setting.As<sim::SetOption>()) Do(*option);
        }
        if (traits_.one_fast_clock) Do(sim::SetClockRate{NodeId{1}, LastingRate(NodeId{1})});
    }

    FuzzResult Run() {
        while (cluster_.now() < options_.fault_duration * time_scale_ && !Failed()) {
            Pass(rng_.In(1, traits_.gap_ms_max) * kMillisecond);
            if (!Failed()) RandomAction();
        }
        if (!Failed() && traits_.liveness) {
            Repair();
            CheckLiveness();
        } else if (!Failed()) {
            Pass(options_.recovery_duration);
            (void)Failed();
        }
        result_.script.ends_at = cluster_.now();
        result_.events = cluster_.last_event();
        result_.delivered = cluster_.delivered();
        result_.highest_term = cluster_.highest_term();
        for (const sim::Server& server : cluster_.servers()) {
            result_.committed = std::max(result_.committed, server.node().commit_index());
        }
        return std::move(result_);
    }

  private:
    // Executes and records `command`. Returns false, recording nothing, if it is rejected.
    template <class One>
    bool Do(const One& command) {
        if (!cluster_.Do(sim::Command::Borrowed(command)).ok()) return false;
        RecordCommand(command);
        return true;
    }

    template <class One>
    void RecordCommand(const One& command) {
        if (options_.record_script) result_.script.commands.push_back({cluster_.now(), command});
    }

    PartsPerMillion LastingRate(NodeId id) const {
        return traits_.one_fast_clock && id == NodeId{1} ? 2 * kRatioOne : kRatioOne;
    }

    void Pass(Micros length) { cluster_.RunUntil(cluster_.now() + length * time_scale_); }

    bool Failed() {
        if (!result_.failure.has_value() && !cluster_.violations().empty())
            result_.failure = JudgeSafety(cluster_);
        return result_.failure.has_value();
    }

    // ---- Choosing the cluster and its options ----

    // Favors alternating leaders, few servers and many membership changes.
    void BiasTowardSingleChanges() {
        traits_.single_server_changes = traits_.quick = true;
        traits_.voters = 4;
        traits_.timeout = 60 * kMillisecond;
        traits_.noop_off = 80;
        traits_.leader = 80;
        traits_.weights = {
            .fault = 20, .repair = 20, .tamper = 0, .command = 10, .read = 0, .members = 40};
    }

    // Favors clock drift and a leader that keeps serving reads while another is elected.
    void BiasTowardDrift() {
        traits_.leases = traits_.drift = traits_.quick = traits_.even_timeouts = true;
        traits_.gap_ms_max = 40;
        traits_.timeout = 400 * kMillisecond;
        traits_.voters = 3;
        traits_.leader = 80;
        traits_.weights = {.fault = 8, .repair = 8, .tamper = 0, .command = 40, .read = 60};
    }

    // Favors messages that arrive after the leader has changed.
    void BiasTowardLateMessages() {
        traits_.quick = true;
        traits_.timeout = 60 * kMillisecond;
        traits_.noop_off = 80;
        traits_.leader = 80;
        traits_.weights = {.fault = 25, .repair = 25, .tamper = 40, .command = 40, .read = 0};
    }

    void BiasTowardStall(Bug bug) {
        traits_.idle_recovery = true;
        traits_.noop_off = 0;
        traits_.even_timeouts = bug == Bug::kEqualTimeouts;
        if (bug == Bug::kRefusalRestartsTimer) {
            traits_.one_fast_clock = true;
            traits_.leader = 60;
        }
        if (bug == Bug::kLeaveAtOnce) {
            traits_.voters = 2;
            traits_.weights.members = 50;
        }
    }

    void BiasTowardFigure8() {
        traits_.noop_off = 80;
        traits_.voters = rng_.OneIn(4) ? 0 : 3;
        traits_.timeout = 60 * kMillisecond;
        traits_.quick = true;
        traits_.leader = 80;
        traits_.weights = {.fault = 20, .repair = 25, .tamper = 0, .command = 40, .read = 0};
    }

    // Biases the run toward exposing `bug`.
    void BiasToward(Bug bug) {
        Weights& weights = traits_.weights;
        switch (bug) {
            case Bug::kCountOldTerms:
                return BiasTowardFigure8();
            case Bug::kVoteWithoutLogCheck:
            case Bug::kLongerLogWins:
            case Bug::kCommitOwnLog:
            case Bug::kHeartbeatWithoutCheck:
            case Bug::kKeepAfterConflict:
                weights.fault = weights.repair = 40;
                traits_.leader = 60;
                break;
            case Bug::kForgetVote:
            case Bug::kForgetTerm:
                weights.fault = weights.repair = 50;
                traits_.crash = 70;
                traits_.even_timeouts = true;
                traits_.leader = 10;
                break;
            case Bug::kVoteForAll:
                traits_.even_timeouts = true;
                break;
            case Bug::kAnswerBeforeDisk:
                traits_.slow_disks = true;
                traits_.crash = 70;
                weights.command = 40;
                break;
            case Bug::kCountOldAnswers:
            case Bug::kObeyOldLeader:
                return BiasTowardLateMessages();
            case Bug::kAlwaysTruncate:
                weights.tamper = 40;
                weights.command = 40;
                break;
            case Bug::kIgnoreHeartbeats:
            case Bug::kEqualTimeouts:
            case Bug::kNoopAsHeartbeat:
            case Bug::kLeaveAtOnce:
            case Bug::kRefusalRestartsTimer:
                return BiasTowardStall(bug);
            case Bug::kChangeBeforeCommit:
            case Bug::kOverlappingChanges:
                return BiasTowardSingleChanges();
            case Bug::kSwitchAtOnce:
                weights.members = 50;
                weights.read = 0;
                traits_.leader = 60;
                break;
            case Bug::kLeaseWithoutDriftBound:
                return BiasTowardDrift();
            case Bug::kReadOwnState:
            case Bug::kReadBeforeCommit:
                weights.read = 50;
                weights.command = 40;
                traits_.leader = 60;
                break;
            case Bug::kApplyWhenAppended:
                weights.command = 40;
                traits_.leader = 60;
                break;
            case Bug::kRetryWithoutSession:
                traits_.increments = 80;
                traits_.once = 0;
                weights.command = 40;
                break;
        }
    }

    void ChooseTraits() {
        traits_.leases = rng_.Percent(25);
        if (rng_.Percent(40)) traits_.weights.members = 12;
        if (rng_.Percent(50)) traits_.weights.read = 0;
        for (const Bug bug : options_.bugs.List()) {
            BiasToward(bug);
            // Skip the liveness check: a safety bug can stall the cluster as a side effect.
            if (!sim::SpecOf(bug).liveness) traits_.liveness = false;
        }
    }

    sim::Cluster ChooseCluster(std::uint64_t seed) {
        ChooseTraits();
        sim::ClusterShape shape;
        shape.voters = static_cast<std::uint32_t>(
            rng_.Pick(std::array<std::int64_t, 10>{1, 2, 3, 3, 3, 4, 5, 5, 5, 7}));
        if (rng_.OneIn(4)) shape.learners = 1;
        if (traits_.weights.members > 0) shape.spare = static_cast<std::uint32_t>(rng_.In(0, 2));
        if (traits_.voters != 0) shape.voters = traits_.voters;
        if (traits_.single_server_changes) shape.spare = 2;
        if (options_.servers.has_value()) shape = {*options_.servers, 0, 0};
        // Number the events as a replay does. There, `cluster` replaces a default cluster whose
        // servers have each emitted a start event.
        return sim::Cluster(sim::Simulation(shape, seed, {}, sim::ClusterShape{}.servers(), false));
    }

    void ChooseOptions() {
        const Micros latency = rng_.In(1, traits_.quick ? 4 : 20) * kMillisecond;
        SetLengths(sim::OptionName::kLatency,
                   {latency / 2, latency * rng_.In(1, traits_.quick ? 2 : 4)});
        const Micros fsync =
            rng_.In(0, traits_.slow_disks ? 60 : (traits_.quick ? 2 : 10)) * kMillisecond;
        SetLengths(sim::OptionName::kFsync, {fsync, fsync});
        const bool lossy = !traits_.quick;
        if (rng_.OneIn(2) && lossy) SetShare(sim::OptionName::kLoss, rng_.In(1, 200) * 1000);
        if (rng_.OneIn(2) && lossy) SetShare(sim::OptionName::kDuplicate, rng_.In(1, 200) * 1000);
        if (!rng_.OneIn(4)) SetSwitch(sim::OptionName::kReorder, true);
        if (rng_.OneIn(2)) SetSwitch(sim::OptionName::kBackoff, false);
        if (rng_.Percent(traits_.noop_off)) SetSwitch(sim::OptionName::kNoop, false);
        const std::array<std::int64_t, 4> counts{0, 0, 1, 4};
        if (const auto n = rng_.Pick(counts); n != 0) SetCount(sim::OptionName::kMaxEntries, n);
        if (const auto n = rng_.Pick(counts); n != 0) SetCount(sim::OptionName::kInflight, n);
        if (rng_.OneIn(8)) SetCount(sim::OptionName::kSessions, rng_.In(1, 3));
        if (rng_.OneIn(3)) SetCount(sim::OptionName::kSnapshotEvery, rng_.In(2, 12));
        if (rng_.OneIn(3)) SetCount(sim::OptionName::kChunk, rng_.In(8, 64));
    }

    void ChooseProtocolOptions() {
        Micros timeout = rng_.Pick(std::array<Micros, 3>{150, 150, 250}) * kMillisecond;
        if (traits_.timeout != 0) timeout = traits_.timeout;
        sim::Range range{timeout, 2 * timeout};
        if (traits_.even_timeouts) range.high = timeout + 10 * kMillisecond;
        if (range != sim::Range{150 * kMillisecond, 300 * kMillisecond}) {
            SetLengths(sim::OptionName::kElectionTimeout, range);
        }
        // Short leases and fast clocks both need frequent heartbeats.
        const bool frequent = traits_.leases || traits_.one_fast_clock;
        const Micros heartbeat = timeout / (frequent ? rng_.In(4, 6) : rng_.In(2, 3));
        if (heartbeat != 50 * kMillisecond) {
            SetLengths(sim::OptionName::kHeartbeat, {heartbeat, heartbeat});
        }
        const auto prevote = rng_.In(0, 3);  // off, off, on, log-only
        if (prevote >= 2) SetCount(sim::OptionName::kPreVote, prevote - 1);
        const bool check_quorum = traits_.leases || rng_.OneIn(2);
        if (check_quorum) SetSwitch(sim::OptionName::kCheckQuorum, true);
        if (traits_.single_server_changes || rng_.OneIn(2))
            SetSwitch(sim::OptionName::kMembership, false);
        // A server that does not know of its removal campaigns repeatedly. Only CheckQuorum or
        // pre-vote keeps it from deposing the leader each time (dissertation §4.2.3).
        if (traits_.weights.members > 0 && !check_quorum && prevote < 2) traits_.liveness = false;
    }

    void ChooseLeaseOptions() {
        if (!traits_.drift && rng_.OneIn(2)) {
            const Micros lease = rng_.In(50, 400) * kMillisecond;
            SetLengths(sim::OptionName::kLease, {lease, lease});
        }
        const PartsPerMillion bound =
            rng_.Pick(std::array<PartsPerMillion, 4>{1'100'000, 1'250'000, 1'500'000, 2'000'000});
        SetShare(sim::OptionName::kClockDriftBound, traits_.drift ? 2 * kRatioOne : bound);
    }

    void SetLengths(sim::OptionName name, sim::Range range) {
        Do(sim::SetOption{.name = name, .range = range});
    }

    void SetShare(sim::OptionName name, PartsPerMillion share) {
        Do(sim::SetOption{.name = name, .share = share});
    }

    void SetCount(sim::OptionName name, std::int64_t count) {
        Do(sim::SetOption{.name = name, .count = static_cast<std::uint32_t>(count)});
    }

    void SetSwitch(sim::OptionName name, bool on) { Do(sim::SetOption{.name = name, .on = on}); }

    // ---- Faults, repairs, message tampering and membership changes ----

    void RandomAction() {
        const Weights& weights = traits_.weights;
        std::int64_t drawn =
            rng_.In(1, weights.fault + weights.repair + weights.tamper + weights.command +
                           weights.read + weights.members + weights.protocol);
        const auto falls_on = [&drawn](int weight) {
            drawn -= weight;
            return drawn <= 0;
        };
        if (falls_on(weights.fault)) return InjectFault();
        if (falls_on(weights.repair)) return RepairOneFault();
        if (falls_on(weights.tamper)) return TamperWithMessage();
        if (falls_on(weights.command)) return SubmitWrite();
        if (falls_on(weights.read)) return SubmitRead();
        if (falls_on(weights.members)) return ChangeTheMembers();
        TriggerProtocolAction();
    }

    [[nodiscard]] std::uint32_t Servers() const {
        return static_cast<std::uint32_t>(cluster_.servers().size());
    }

    NodeId AnyServer() { return NodeId{static_cast<std::uint32_t>(rng_.In(1, Servers()))}; }

    // Picks a server, favoring the leader.
    NodeId Victim() {
        const auto leader = cluster_.leader();
        return leader.has_value() && rng_.Percent(traits_.leader) ? *leader : AnyServer();
    }

    void InjectFault() {
        if (traits_.drift && cluster_.leader().has_value()) return DriftApart(*cluster_.leader());
        if (rng_.Percent(traits_.crash)) return InjectServerFault();
        switch (rng_.In(1, 6)) {
            case 1:
                return (void)Do(sim::Pause{Victim()});
            case 2: {
                const Micros length =
                    rng_.In(0, traits_.slow_disks ? 200 : 40) * kMillisecond * time_scale_;
                return (void)Do(sim::SetServerFsync{Victim(), {length, length}});
            }
            case 3: {
                // With leases, keep clock rates within the drift bound (dissertation §6.4.1).
                const PartsPerMillion bound = cluster_.options().node.clock_drift_bound;
                const PartsPerMillion rate = traits_.leases
                                                 ? rng_.In(kRatioOne, bound - kRatioOne / 100)
                                                 : rng_.In(kRatioOne / 2, 2 * kRatioOne);
                return (void)Do(sim::SetClockRate{AnyServer(), rate / 10'000 * 10'000});
            }
            default:
                return InjectLinkFault();
        }
    }

    // Makes the leader's clock slower than the others by nearly the bound, and may isolate it.
    void DriftApart(NodeId leader) {
        const PartsPerMillion fast = cluster_.options().node.clock_drift_bound - kRatioOne / 20;
        for (const sim::Server& server : cluster_.servers()) {
            const PartsPerMillion rate = server.id() == leader ? kRatioOne : fast;
            if (server.clock().rate() != rate) Do(sim::SetClockRate{server.id(), rate});
        }
        if (rng_.OneIn(2)) Do(sim::Isolate{leader});
    }

    void InjectServerFault() {
        const NodeId server = Victim();
        if (options_.like != 0 && rng_.OneIn(4)) return (void)Do(sim::StopServer{server});
        if (rng_.OneIn(2))
            return (void)Do(
                sim::Crash{server, static_cast<sim::Stage>(rng_.In(0, sim::kStages - 1))});
        // Often restart it before any other server notices.
        if (Do(sim::Crash{server, std::nullopt}) && rng_.OneIn(3)) Do(sim::Restart{server});
    }

    void InjectLinkFault() {
        const NodeId from = Victim();
        const NodeId to = AnyServer();
        switch (rng_.In(1, 7)) {
            case 1:
            case 2:
                return (void)Do(sim::Isolate{from});
            case 3:
                return (void)Do(sim::Cut{from, to, rng_.OneIn(2)});
            case 4: {
                const Micros latency = rng_.In(1, 150) * kMillisecond * time_scale_;
                return (void)Do(sim::SetLinkLatency{from, to, {latency, 2 * latency}});
            }
            case 5:
                return (void)Do(sim::SetLinkLoss{from, to, rng_.In(1, 10) * 100'000});
            default:
                return Split();
        }
    }

    void Split() {
        sim::Partition partition;
        partition.sides.resize(2);
        for (std::uint32_t n = 1; n <= Servers(); ++n) {
            EnsureCapacity(partition.sides[rng_.OneIn(2) ? 0 : 1]).push_back(NodeId{n});
        }
        if (partition.sides[0].empty() || partition.sides[1].empty()) return;
        Do(partition);
    }

    void RepairOneFault() {
        const bool holds = !cluster_.network().holds().empty();
        if (holds && rng_.OneIn(3)) return (void)Do(sim::Release{});
        if (rng_.OneIn(3)) return (void)Do(sim::Heal{});
        // Restart or resume one server that is down or paused, if there is one.
        const std::int64_t offset = rng_.In(0, Servers() - 1);
        for (std::int64_t i = 0; i < Servers(); ++i) {
            const sim::Server& server =
                cluster_.servers()[static_cast<std::size_t>((offset + i) % Servers())];
            if (!server.up()) return (void)Do(sim::Restart{server.id()});
            if (server.paused()) return (void)Do(sim::Resume{server.id()});
        }
    }

    sim::MessageFilter AnyMessages() {
        sim::MessageFilter filter;
        if (rng_.OneIn(3)) {
            filter.type = static_cast<MessageType>(
                rng_.In(0, static_cast<std::int64_t>(MessageType::kAppendEntriesReply)));
        }
        if (rng_.OneIn(3)) filter.from = AnyServer();
        if (rng_.OneIn(3)) filter.to = AnyServer();
        return filter;
    }

    void TamperWithMessage() {
        sim::MessageSelector selector;
        selector.filter = AnyMessages();
        selector.which = rng_.OneIn(2) ? sim::MessageSelector::Which::kFirst
                                       : sim::MessageSelector::Which::kLast;
        const std::int64_t how = rng_.In(1, 6);
        if (how == 4) return (void)Do(sim::Hold{selector.filter});
        const Micros delay = how > 4 ? rng_.In(1, 400) * kMillisecond * time_scale_ : 0;
        // Often none is in flight, and formatting the error would cost as much as ten events.
        if (!cluster_.network().Oldest(selector.filter, true).has_value()) return;
        if (how == 1) return (void)Do(sim::Duplicate{selector});
        if (how == 2) return (void)Do(sim::Drop{selector});
        if (how == 3) return (void)Do(sim::Deliver{selector});
        Do(sim::Delay{selector, delay});
    }

    void ChangeTheMembers() {
        sim::ChangeMembers command;
        MembershipChange& change = command.change;
        change.kind = rng_.Pick(std::array<ChangeKind, 8>{
            ChangeKind::kAdd, ChangeKind::kAddNow, ChangeKind::kAddLearner, ChangeKind::kPromote,
            ChangeKind::kDemote, ChangeKind::kRemove, ChangeKind::kReplace, ChangeKind::kReplace});
        if (traits_.single_server_changes) {
            change.kind = rng_.OneIn(2) ? ChangeKind::kAddNow : ChangeKind::kRemove;
            command.via = OldLeader();
        }
        if (change.kind == ChangeKind::kReplace) {
            for (std::uint32_t n = 1; n <= Servers(); ++n) {
                if (rng_.OneIn(2)) change.voters.push_back(NodeId{n});
            }
            if (change.voters.empty()) return;
        } else {
            change.server = AnyServer();
            // Occasionally add a new server.
            const bool joins =
                change.kind == ChangeKind::kAdd || change.kind == ChangeKind::kAddLearner;
            const bool few = Servers() < cluster_.shape().servers() + 2;
            if (joins && few && rng_.OneIn(3)) change.server = NodeId{Servers() + 1};
        }
        // Sometimes ask a random server, which may be a deposed leader that does not know it yet.
        if (!command.via.has_value() && rng_.OneIn(3)) command.via = AnyServer();
        Do(command);
    }

    void TriggerProtocolAction() {
        switch (rng_.In(1, 3)) {
            case 1:
                return (void)Do(sim::TransferLeadershipCommand{AnyServer(), std::nullopt});
            case 2:
                return (void)Do(sim::TakeSnapshot{AnyServer(), std::nullopt});
            default:
                return (void)Do(sim::SendHeartbeats{AnyServer()});
        }
    }

    // ---- Client requests ----

    // Returns true if the client awaits the reply to a write. If `beside`, counts only writes that
    // bypass its queue: one-shot requests and retries.
    bool Waits(ClientId id, bool beside) const {
        const std::vector<sim::Client>& clients = cluster_.clients();
        const auto client = std::find_if(clients.begin(), clients.end(),
                                         [id](const sim::Client& c) { return c.id == id; });
        if (client == clients.end()) return false;
        const auto queued = [&](sim::RequestId request) {
            return std::find(client->queue.begin(), client->queue.end(), request) !=
                   client->queue.end();
        };
        const std::vector<sim::Request>& requests = cluster_.requests();
        return std::any_of(requests.begin(), requests.end(), [&](const sim::Request& request) {
            return request.waiting() && request.client == id && !request.read.has_value() &&
                   !(beside && queued(request.id));
        });
    }

    void SubmitWrite() {
        const ClientId client{static_cast<std::uint32_t>(rng_.In(1, kClients))};
        // A session has one outstanding command (dissertation §6.3), and one-shot requests do not
        // queue.
        if (Waits(client, true)) return;
        if (rng_.OneIn(10) && !Waits(client, false)) {
            sim::Retry retry{client, std::nullopt};
            if (rng_.OneIn(2)) retry.to = Victim();
            return (void)Do(retry);
        }
        sim::ClientCommand ask;
        Operation& operation = ask.operation;
        if (rng_.Percent(traits_.increments)) {
            operation.kind = Operation::Kind::kIncrement;
            operation.key = "n";
            operation.amount = rng_.In(1, 9);
        } else {
            operation.kind = rng_.OneIn(8) ? Operation::Kind::kDelete : Operation::Kind::kPut;
            operation.key = rng_.OneIn(2) ? "x" : "y";
            values_ += 1;
            if (operation.kind == Operation::Kind::kPut) operation.value = std::to_string(values_);
        }
        ask.as = client;
        if (rng_.Percent(traits_.once)) {
            ask.to = Victim();
            // If a command that implicitly opens a session is resent after the session has expired,
            // it opens another one and executes twice. So avoid sessions here if they can expire.
            const bool may_expire = cluster_.options().sessions != 0;
            if (rng_.OneIn(4) || may_expire || Waits(client, false)) {
                ask.no_session = true;
                ask.as = kNoSession;
            }
        }
        Do(ask);
    }

    // Returns a server that still considers itself leader although another leads a later term.
    std::optional<NodeId> OldLeader() const {
        const auto leader = cluster_.leader();
        for (const sim::Server& server : cluster_.servers()) {
            if (server.up() && server.node().leading() != nullptr && server.id() != leader) {
                return server.id();
            }
        }
        return std::nullopt;
    }

    void SubmitRead() {
        sim::GetValue get;
        get.key = rng_.Pick(std::array<const char*, 3>{"x", "y", "n"});
        get.as = ClientId{static_cast<std::uint32_t>(rng_.In(1, kClients))};
        if (!rng_.OneIn(3)) get.from = rng_.OneIn(2) ? OldLeader().value_or(Victim()) : Victim();
        get.mode = ReadMode::kReadIndex;
        if (traits_.leases && !rng_.OneIn(4)) {
            get.mode = rng_.OneIn(2) ? ReadMode::kLease : ReadMode::kFollowerLease;
        } else if (rng_.OneIn(8)) {
            get.mode = rng_.Pick(std::array<ReadMode, 3>{ReadMode::kValidated, ReadMode::kSnapshot,
                                                         ReadMode::kLocal});
        }
        Do(get);
    }

    void WriteProbeKey() {
        sim::ClientCommand ask;
        ask.operation = {Operation::Kind::kPut, kProbeKey, "yes"};
        ask.as = kProbeClient;
        ask.no_session = true;  // The put is idempotent.
        Do(ask);
    }

    // ---- Recovery phase ----

    void Repair() {
        Do(sim::Heal{});
        if (!cluster_.network().holds().empty()) Do(sim::Release{});
        const sim::ClusterOptions& now = cluster_.options();
        if (now.loss != 0) SetShare(sim::OptionName::kLoss, 0);
        if (now.duplicate != 0) SetShare(sim::OptionName::kDuplicate, 0);
        // Without a no-op, entries of earlier terms stay uncommitted until the next command
        // (dissertation §3.6.2).
        if (!now.node.noop) SetSwitch(sim::OptionName::kNoop, true);
        if (now.reorder) SetSwitch(sim::OptionName::kReorder, false);
        const std::vector<sim::LinkSettings> links = cluster_.network().settings();
        for (const sim::LinkSettings& link : links) {
            // Each command sets both directions, so skip the reverse entry.
            if (link.to < link.from) continue;
            if (link.latency.has_value()) {
                Do(sim::SetLinkLatency{link.from, link.to, {kMillisecond, 5 * kMillisecond}});
            }
            if (link.loss.value_or(0) != 0) Do(sim::SetLinkLoss{link.from, link.to, 0});
        }
        const Micros latency = traits_.even_timeouts ? 5 * kMillisecond : kMillisecond;
        SetLengths(sim::OptionName::kLatency, {latency, 5 * kMillisecond});
        if (now.fsync.high > kMillisecond)
            SetLengths(sim::OptionName::kFsync, {kMillisecond, kMillisecond});
        for (const sim::Server& server : cluster_.servers()) {
            const PartsPerMillion rate = LastingRate(server.id());
            if (server.clock().rate() != rate) Do(sim::SetClockRate{server.id(), rate});
            if (server.fsync().has_value())
                Do(sim::SetServerFsync{server.id(), {kMillisecond, kMillisecond}});
            // Trigger a pending crash or shutdown now, so that it cannot happen during recovery.
            const bool will_be_lost = server.crash_at().has_value() || server.stopping();
            if (server.up() && will_be_lost) Do(sim::Crash{server.id(), std::nullopt});
            if (!server.up()) Do(sim::Restart{server.id()});
            if (server.paused()) Do(sim::Resume{server.id()});
        }
    }

    void CheckLiveness() {
        if (Failed()) return;
        result_.script.recovery_start = cluster_.now();
        asked_at_ = cluster_.now();
        if (traits_.idle_recovery) asked_at_ += kQuiet * time_scale_;
        LivenessChecker judge(cluster_, asked_at_);
        result_.failure = RunRecoveryUntil(cluster_, judge, asked_at_);
        if (Failed()) return;
        WriteProbeKey();
        Micros end = asked_at_ + options_.recovery_duration * time_scale_;
        result_.failure = RunRecoveryUntil(cluster_, judge, end);
        if (Failed()) return;
        result_.failure = judge.FinalCheck(cluster_);
        if (!result_.failure.has_value()) return;
        end += kGrace * time_scale_;
        result_.failure = RunRecoveryUntil(cluster_, judge, end);
        if (!Failed()) result_.failure = judge.FinalCheck(cluster_);
    }

    Rng rng_;  // Independent of the cluster's generators.
    FuzzOptions options_;
    FuzzTraits traits_{};
    Micros time_scale_ = 1;
    std::uint64_t values_ = 0;  // Gives every put a unique value.
    Micros asked_at_ = 0;       // When the probe key is written.
    sim::Cluster cluster_;      // Its initializer uses the members above.
    FuzzResult result_{};
};

}  // namespace

FuzzResult RunFuzzer(std::uint64_t seed, const FuzzOptions& options) {
    FuzzResult result = FuzzRun(seed, options).Run();
    if (options.record_script || !result.failure.has_value()) return result;
    FuzzOptions again = options;
    again.record_script = true;
    return FuzzRun(seed, again).Run();
}

// ---- Replay ----

namespace {

// Replays the script from `next` up to time `until`, removing rejected commands. On a safety
// violation, truncates the script and returns true.
bool ReplayCommands(sim::Cluster& cluster, FuzzScript& script, std::size_t& next, Micros until) {
    std::vector<TimedCommand>& commands = script.commands;
    while (next < commands.size() && commands[next].at <= until) {
        cluster.RunUntil(commands[next].at);
        if (!cluster.violations().empty()) break;
        if (!cluster.Do(commands[next].command).ok()) {
            commands.erase(commands.begin() + static_cast<std::ptrdiff_t>(next));
        } else {
            next += 1;
        }
        if (!cluster.violations().empty()) break;
    }
    if (cluster.violations().empty()) cluster.RunUntil(until);
    if (cluster.violations().empty()) return false;
    commands.resize(next);
    script.recovery_start.reset();
    script.ends_at = cluster.now();
    return true;
}

bool WritesProbeKey(const TimedCommand& timed) {
    const auto* ask = timed.command.As<sim::ClientCommand>();
    return ask != nullptr && ask->operation.key == kProbeKey;
}

std::optional<FuzzFailure> ReplayRecovery(sim::Cluster& cluster, FuzzScript& script,
                                          std::size_t next) {
    if (!IsFaultFree(cluster)) return std::nullopt;
    std::vector<TimedCommand>& commands = script.commands;
    const auto ask = std::find_if(commands.begin(), commands.end(), WritesProbeKey);
    LivenessChecker judge(cluster, ask == commands.end() ? std::nullopt : std::optional(ask->at));
    for (; next < commands.size(); ++next) {
        if (auto failure = RunRecoveryUntil(cluster, judge, commands[next].at)) return failure;
        if (!cluster.Do(commands[next].command).ok()) return std::nullopt;
    }
    if (auto failure = RunRecoveryUntil(cluster, judge, script.ends_at)) return failure;
    return judge.FinalCheck(cluster);
}

}  // namespace

std::optional<FuzzFailure> ReplayFuzzScript(FuzzScript& script) {
    sim::Cluster cluster;
    cluster.SetRecording(false);
    std::size_t next = 0;
    const Micros until = script.recovery_start.value_or(script.ends_at);
    if (ReplayCommands(cluster, script, next, until)) return JudgeSafety(cluster);
    if (!script.recovery_start.has_value()) return std::nullopt;
    return ReplayRecovery(cluster, script, next);
}

std::string KnownDeviationBehind(const FuzzScript& script) {
    const auto like =
        std::find_if(script.commands.begin(), script.commands.end(),
                     [](const TimedCommand& timed) { return timed.command.Is<sim::UseProfile>(); });
    if (like == script.commands.end()) return {};
    const std::uint8_t profile = like->command.As<sim::UseProfile>()->profile;
    using enum sim::OptionName;
    // As in the shrinker, a safety violation is replayed without the liveness check.
    FuzzScript original = script;
    original.recovery_start.reset();
    FuzzScript replayed = original;
    const bool unsafe = ReplayFuzzScript(replayed).has_value();
    std::vector<std::vector<sim::OptionName>> suspects{{kRestartFresh}};
    // The other deviations are safe, so they must never excuse a safety violation.
    if (!unsafe) {
        suspects.insert(
            suspects.end(),
            {{kVote}, {kRestartFresh, kVote}, {kConfigWhenApplied}, {kIgnoreEmptyVotes}});
    }
    for (const std::vector<sim::OptionName>& names : suspects) {
        FuzzScript patched = unsafe ? original : script;
        std::string faults;
        for (const sim::OptionName name : names) {
            const sim::SetOption fault = sim::ValueOf(sim::OptionsLike(profile), name);
            if (!fault.on) continue;
            faults += (faults.empty() ? "\"" : " and \"") + sim::Print(fault) + "\"";
            patched.commands.insert(patched.commands.begin() + (like - script.commands.begin()) + 1,
                                    {like->at, sim::SetOption{name}});
        }
        if (faults.empty() || ReplayFuzzScript(patched).has_value()) continue;
        const sim::Profile& real = sim::Profiles()[profile];
        return "the simulation of " + real.Release() +
               " deviates from Raft here: the run passes without " + faults;
    }
    return {};
}

std::vector<sim::Command> ToScriptCommands(const FuzzScript& script,
                                           const std::optional<FuzzFailure>& failure) {
    std::vector<sim::Command> commands;
    Micros now = 0;
    const auto pass = [&](Micros until) {
        if (until > now) commands.emplace_back(sim::RunFor{until - now});
        now = std::max(now, until);
    };
    for (const TimedCommand& timed : script.commands) {
        pass(timed.at);
        commands.push_back(timed.command);
    }
    if (!failure.has_value() || failure->kind == FuzzFailure::Kind::kLiveness) {
        pass(script.ends_at);
    } else if (script.ends_at > now) {
        // Stop at the event that causes the violation.
        commands.emplace_back(sim::RunUntilHolds{failure->shown, script.ends_at - now});
    }
    if (failure.has_value()) commands.emplace_back(sim::ExpectCondition{failure->shown});
    return commands;
}

}  // namespace raft::verify

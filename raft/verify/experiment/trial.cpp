// Runs one trial and measures its metric.

#include "raft/verify/experiment/trial.h"

#include <algorithm>

#include "raft/base/random.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/cluster/goal.h"
#include "raft/sim/script/client_commands.h"
#include "raft/sim/script/fault_commands.h"
#include "raft/sim/script/lesson_commands.h"
#include "raft/sim/script/protocol_commands.h"
#include "raft/sim/script/setup_commands.h"
#include "raft/sim/script/time_commands.h"

namespace raft::verify {

namespace {

class MeasuredRun {
  public:
    MeasuredRun(const TrialSetup& setup, std::uint32_t seed, std::vector<sim::Command>* script)
        : setup_(setup),
          node_(setup.options.node),
          script_(script),
          cluster_({setup.servers}, seed),
          rng_(seed),
          result_{.seed = seed} {
        cluster_.SetRecording(false);
        if (script_ != nullptr) *script_ = {sim::SetSeed{seed}, sim::MakeCluster{cluster_.shape()}};
        for (const sim::Command& command : setup.commands) Do(command);
    }

    TrialResult Measure(Metric metric) {
        if (metric == Metric::kReadLatency) AllowLeases();
        Begin();
        switch (metric) {
            case Metric::kFailover:
            case Metric::kSplitVotes:
                Prepare();
                CrashLeader();
                if (metric == Metric::kSplitVotes && result_.value != kTimedOutValue)
                    result_.value = result_.split_votes;
                break;
            case Metric::kCommitLatency:
            case Metric::kReadLatency:
                MeasureRequest(metric == Metric::kReadLatency);
                break;
            case Metric::kThroughput:
            case Metric::kMessages:
            case Metric::kTraffic:
                CountRate(metric);
                break;
            case Metric::kAdvice:
                RunWithoutCrashes();
                CrashLeader();
                break;
        }
        result_.events = static_cast<std::uint32_t>(cluster_.last_event());
        return result_;
    }

  private:
    static constexpr NodeId kFirstLeader{1};
    static constexpr ClientId kClient{2};  // C1 generates the background load.

    // The recurring stalls of one disk or pauses of one process.
    struct RecurringStall {
        NodeId server{};
        bool of_disk = false;
        Micros at = 0;  // When it next begins or ends.
        bool on = false;
        Micros period = 0;  // Start of the period that it falls in.
    };

    // Executes and records `command`. A rejected one, such as pausing a crashed server, is ignored.
    void Do(const sim::Command& command) {
        if (cluster_.Do(command).ok() && script_ != nullptr) script_->push_back(command);
    }

    void Say(const MsgId& text) {
        if (script_ != nullptr) script_->push_back(sim::Say{text});
    }

    // ---- Setup ----

    void AllowLeases() {
        if (setup_.read != ReadMode::kLease && setup_.read != ReadMode::kFollowerLease) return;
        Do(sim::SetOption{.name = sim::OptionName::kCheckQuorum, .on = true});
        if (setup_.read == ReadMode::kLease || node_.lease > 0) return;
        const Micros lease = node_.election_timeout_min * 2 / 3;
        Do(sim::SetOption{.name = sim::OptionName::kLease, .range = {lease, lease}});
    }

    void Begin() {
        const std::uint32_t running = setup_.servers - setup_.down;
        for (std::uint32_t n = 1; n <= setup_.servers; ++n) {
            sim::SetInitialState given{
                {.server = NodeId{n}, .term = 1, .vote = kFirstLeader, .commit = 1}};
            given.log.resize(setup_.unequal_logs ? setup_.servers + 1 - n : 1, {.term = 1});
            if (n == 1) given.role = Role::kLeader;
            Do(given);
        }
        for (std::uint32_t n = 1; n <= setup_.servers; ++n) {
            const NodeId id{n};
            if (n > running) Do(sim::Crash{id});
            if (n > 1 && setup_.leader_latency)
                Do(sim::SetLinkLatency{kFirstLeader, id, *setup_.leader_latency});
            if (const PartsPerMillion limit = setup_.clock_drift; limit > 0)
                Do(sim::SetClockRate{id, kRatioOne + rng_.In(-limit, limit)});
            if (setup_.stall > 0) recurring_stalls_.push_back({id, true, rng_.In(0, setup_.every)});
            if (setup_.pause > 0)
                recurring_stalls_.push_back({id, false, rng_.In(0, setup_.every)});
        }
        Do(sim::SendHeartbeats{kFirstLeader});
        if (setup_.load > 0) Do(sim::Load{setup_.load});
    }

    // ---- Time ----

    // Advances time by `length`, stopping early if `done` (checked after each step) returns true or
    // the event budget runs out. Returns whether `done` returned true.
    template <class Done>
    bool RunUntil(Micros length, Done done) {
        constexpr sim::EventId kEventsMax = 300'000;
        const sim::EventId last_event = cluster_.last_event() + kEventsMax;
        // Limit steps too: unanswered load takes steps without producing events.
        const std::uint64_t& steps = cluster_.simulation().position.steps;
        const std::uint64_t last_step = steps + kEventsMax;
        const auto out_of_budget = [&] {
            return cluster_.last_event() >= last_event || steps >= last_step;
        };
        const Micros end = cluster_.now() + std::min(length, sim::kMaxDuration);
        for (;;) {
            const auto recurring =
                std::ranges::min_element(recurring_stalls_, {}, &RecurringStall::at);
            const Micros from = cluster_.now();
            const Micros to =
                recurring == recurring_stalls_.end() ? end : std::min(end, recurring->at);
            bool reached = done();
            while (!reached && !out_of_budget() && cluster_.NextDue().value_or(to + 1) <= to) {
                cluster_.StepEvent();
                reached = done();
            }
            const bool early = reached || out_of_budget();
            cluster_.RunUntil(early ? cluster_.now() : to);
            if (script_ != nullptr) script_->push_back(sim::RunFor{cluster_.now() - from});
            if (early || to == end) return reached;
            Toggle(*recurring);
        }
    }

    void RunFor(Micros length) {
        RunUntil(length, [] { return false; });
    }

    void Toggle(RecurringStall& recurring) {
        recurring.on = !recurring.on;
        if (recurring.of_disk) {
            Do(sim::SetServerFsync{recurring.server, recurring.on
                                                         ? sim::Range{setup_.stall, setup_.stall}
                                                         : setup_.options.fsync});
        } else {
            Do(recurring.on ? sim::Command(sim::Pause{recurring.server})
                            : sim::Resume{recurring.server});
        }
        if (recurring.on) {
            recurring.at += recurring.of_disk ? setup_.stall : setup_.pause;
        } else {
            recurring.period += setup_.every;
            recurring.at = std::max(recurring.at, recurring.period + rng_.In(0, setup_.every));
        }
    }

    [[nodiscard]] Micros WaitLimit() const {
        return MaxTimeoutsToWait(setup_) * node_.LongestWait();
    }
    [[nodiscard]] Micros RoundTrip() const {
        return 2 * setup_.options.latency.high + setup_.options.fsync.high;
    }
    // Returns a time after which the servers' simultaneous start no longer matters.
    [[nodiscard]] Micros WarmUp() const {
        return 3 * (node_.heartbeat + RoundTrip() + std::max(setup_.stall, setup_.pause));
    }

    // Returns an offset within the heartbeat interval. Multiples of the golden ratio cover it more
    // evenly than random numbers would, so curves are smooth after fewer trials.
    [[nodiscard]] Micros Phase() const {
        const std::uint32_t fraction = result_.seed * 0x9E3779B9U;
        return node_.heartbeat * (fraction >> 12U) >> 20U;
    }

    // ---- Metrics ----

    // Prepares for a leader crash within the interval after a heartbeat, as in §9.3 of the paper.
    void Prepare() {
        const bool needs_warm_up = node_.timer_runs_on || setup_.options.loss > 0 ||
                                   setup_.load > 0 || !recurring_stalls_.empty();
        if (setup_.unequal_logs) {
            // Block the followers' replies, or the leader would repair their logs.
            for (std::uint32_t n = 2; n <= setup_.servers; ++n)
                Do(sim::Cut{NodeId{n}, kFirstLeader, true});
        } else if (needs_warm_up) {
            RunFor(WarmUp() + rng_.In(node_.election_timeout_max, 3 * node_.election_timeout_max));
        }
    }

    void CrashLeader() {
        RunFor(Phase());
        if (!cluster_.leader())
            RunUntil(WaitLimit(), [&] { return cluster_.leader().has_value(); });
        if (!cluster_.leader()) return;
        const auto term_led = [&] {
            const auto leader = cluster_.leader();
            return leader ? cluster_.server(*leader).node().current_term() : 0;
        };
        const Term term = term_led();
        const Micros crashed_at = cluster_.now();
        Do(sim::Crash{*cluster_.leader()});
        Say(_("The leader has crashed. The measurement starts now."));
        const bool has_leader = RunUntil(WaitLimit(), [&] { return term_led() > term; });
        result_.split_votes = static_cast<std::uint32_t>(
            (has_leader ? term_led() - 1 : cluster_.highest_term()) - term);
        result_.waited = cluster_.now() - crashed_at;
        if (has_leader) result_.value = static_cast<double>(result_.waited);
    }

    void MeasureRequest(bool reads) {
        RunFor(WarmUp() + Phase());
        if (reads) {
            sim::GetValue get{.key = "x",
                              .as = kClient,
                              .mode = setup_.read,
                              .mode_is_explicit = setup_.read == ReadMode::kReadIndex};
            if (setup_.read == ReadMode::kFollowerLease && setup_.servers > 1) get.from = NodeId{2};
            Do(get);
        } else {
            Do(sim::ClientCommand{
                .operation = {.key = "x", .value = "1"}, .as = kClient, .no_session = true});
        }
        Say(_("C2 sends its request. The measurement starts now."));
        const Micros asked_at = cluster_.now();
        sim::RequestStatus status = AwaitAnswer();
        if (status == sim::RequestStatus::kRefused) {
            // A follower without a lease redirects the client to the leader.
            Do(sim::GetValue{.key = "x", .as = kClient, .mode = ReadMode::kLease});
            status = AwaitAnswer();
        }
        result_.waited = cluster_.now() - asked_at;
        if (status == sim::RequestStatus::kDone)
            result_.value = static_cast<double>(result_.waited);
    }

    sim::RequestStatus AwaitAnswer() {
        const sim::Request* const asked = sim::CurrentRequestOf(cluster_, kClient);
        const auto status = [&, id = asked != nullptr ? asked->id : 0] {
            const sim::Request* const request = cluster_.simulation().clients.RequestOf(id);
            return request != nullptr ? request->status : sim::RequestStatus::kFailed;
        };
        RunUntil(WaitLimit(), [&] { return status() != sim::RequestStatus::kWaiting; });
        return status();
    }

    void CountRate(Metric metric) {
        const auto committed = [&] {
            return cluster_.simulation().safety.committed().last_index();
        };
        RunFor(WarmUp() + Phase());
        Say(_("From here on, messages and commits are counted."));
        const Micros from = cluster_.now();
        const Index committed_before = committed();
        const std::uint64_t delivered_before = cluster_.delivered();
        RunFor(std::max({30 * RoundTrip(), 10 * node_.heartbeat,
                         setup_.load > 0 ? 30 * kSecond / setup_.load : 0}));
        const auto commits = static_cast<double>(committed() - committed_before);
        const auto messages = static_cast<double>(cluster_.delivered() - delivered_before);
        const double divisor = metric == Metric::kMessages
                                   ? commits
                                   : static_cast<double>(cluster_.now() - from) / kSecond;
        if (divisor > 0)
            result_.value = (metric == Metric::kThroughput ? commits : messages) / divisor;
    }

    void RunWithoutCrashes() {
        Say(_("A long period without crashes follows."));
        Micros sampled_at = 0;
        bool has_leader = true;
        const auto sample = [&] {
            if (!has_leader) result_.leaderless += cluster_.now() - sampled_at;
            sampled_at = cluster_.now();
            has_leader = sim::RunningLeader(cluster_).has_value();
            return false;
        };
        RunUntil(1000 * node_.heartbeat, sample);
        sample();
        result_.crash_free_time = cluster_.now();
        result_.elections = static_cast<std::uint32_t>(cluster_.highest_term() - 1);
    }

    const TrialSetup& setup_;
    const NodeOptions& node_;
    std::vector<sim::Command>* script_;
    sim::Cluster cluster_;
    Rng rng_;
    std::vector<RecurringStall> recurring_stalls_{};
    TrialResult result_;
};

}  // namespace

TrialResult RunTrial(Metric metric, const TrialSetup& setup, std::uint32_t seed,
                     std::vector<sim::Command>* script) {
    return MeasuredRun(setup, seed, script).Measure(metric);
}

}  // namespace raft::verify

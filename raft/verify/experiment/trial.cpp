// Runs one trial and measures its metric.

#include "raft/verify/experiment/trial.h"

#include <algorithm>

#include "raft/base/random.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/commands/client_commands.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/commands/time_commands.h"
#include "raft/sim/monitors/goal.h"

namespace raft::verify {

namespace {

class MeasuredRun {
  public:
    MeasuredRun(const TrialSetup& setup, std::uint32_t seed, std::vector<sim::Command>* script)
        : setup_(setup),
          node_options_(setup.options.node),
          script_(script),
          cluster_({setup.server_count}, seed, sim::ClusterOptions()),
          rng_(seed),
          result_{.seed = seed} {
        cluster_.SetRecording(false);
        if (script_ != nullptr)
            *script_ = {sim::SetSeed{seed}, sim::MakeCluster{cluster_.initial_membership()}};
        for (const sim::Command& command : setup.setup_commands) Do(command);
    }

    TrialResult Measure(Metric metric) {
        if (metric == Metric::kReadLatency) AllowLeases();
        Begin(metric == Metric::kFailover || metric == Metric::kSplitVotes);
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
        result_.event_count = static_cast<std::uint32_t>(cluster_.last_event());
        return result_;
    }

  private:
    static constexpr NodeId kFirstLeader{1};
    static constexpr ClientId kClient{2};  // C1 generates the background load.

    // The recurring stalls of one disk or pauses of one process.
    struct RecurringStall {
        NodeId server{};
        bool is_disk_stall = false;
        Micros next_toggle_at = 0;  // When it next begins or ends.
        bool is_active = false;
        Micros period_start = 0;  // Start of the period that it falls in.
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
        if (!NeedsLease(setup_)) return;
        Do(sim::SetOption{.name = sim::OptionName::kCheckQuorum, .is_on = true});
        if (setup_.read_mode == ReadMode::kLease || node_options_.follower_lease_duration > 0)
            return;
        const Micros lease = node_options_.election_timeout_min * 2 / 3;
        Do(sim::SetOption{.name = sim::OptionName::kLease, .range = {lease, lease}});
    }

    void Begin(bool will_crash) {
        // A leader's first AppendEntries would bring the followers the entries of its own term, and
        // make the logs equal. They reject it if it was elected with these entries.
        const Term term = will_crash && setup_.unequal_logs ? 2 : 1;
        const std::uint32_t running_count = setup_.server_count - setup_.down_follower_count;
        for (std::uint32_t n = 1; n <= setup_.server_count; ++n) {
            sim::SetInitialState given{
                {.server = NodeId{n}, .term = term, .vote = kFirstLeader, .commit = 1}};
            given.log.resize(setup_.unequal_logs ? setup_.server_count + 1 - n : 1, {.term = 1});
            if (n == 1) given.role = Role::kLeader;
            Do(given);
        }
        for (std::uint32_t n = 1; n <= setup_.server_count; ++n) {
            const NodeId id{n};
            if (n > running_count) Do(sim::Crash{id});
            if (n > 1 && setup_.leader_latency)
                Do(sim::SetLinkLatency{kFirstLeader, id, *setup_.leader_latency});
            if (const PartsPerMillion limit = setup_.clock_drift; limit > 0)
                Do(sim::SetClockRate{id, kRatioOne + rng_.In(-limit, limit)});
            if (setup_.disk_stall_duration > 0)
                recurring_stalls_.push_back({id, true, rng_.In(0, setup_.stall_period)});
            if (setup_.process_pause_duration > 0)
                recurring_stalls_.push_back({id, false, rng_.In(0, setup_.stall_period)});
        }
        Do(sim::SendHeartbeats{kFirstLeader});
        if (setup_.commands_per_second > 0) Do(sim::Load{setup_.commands_per_second});
    }

    // ---- Time ----

    // Advances time by `duration`, stopping early if `is_done` (checked after each step) returns
    // true or the event budget runs out. Returns whether `is_done` returned true.
    template <class Done>
    bool RunUntil(Micros duration, Done is_done) {
        constexpr sim::EventId kEventsMax = 300'000;
        const sim::EventId last_event = cluster_.last_event() + kEventsMax;
        // Limit steps too: unanswered load takes steps without producing events.
        const std::uint64_t& steps = cluster_.simulation().position.step_count;
        const std::uint64_t last_step = steps + kEventsMax;
        const auto out_of_budget = [&] {
            return cluster_.last_event() >= last_event || steps >= last_step;
        };
        const Micros end = cluster_.now() + std::min(duration, sim::kMaxDuration);
        for (;;) {
            const auto stall =
                std::ranges::min_element(recurring_stalls_, {}, &RecurringStall::next_toggle_at);
            const Micros from = cluster_.now();
            const Micros to =
                stall == recurring_stalls_.end() ? end : std::min(end, stall->next_toggle_at);
            bool reached = is_done();
            while (!reached && !out_of_budget() && cluster_.NextDue().value_or(to + 1) <= to) {
                cluster_.StepEvent();
                reached = is_done();
            }
            const bool stopped_early = reached || out_of_budget();
            cluster_.RunUntil(stopped_early ? cluster_.now() : to);
            if (script_ != nullptr) script_->push_back(sim::RunFor{cluster_.now() - from});
            if (stopped_early || to == end) return reached;
            Toggle(*stall);
        }
    }

    void RunFor(Micros duration) {
        RunUntil(duration, [] { return false; });
    }

    void Toggle(RecurringStall& stall) {
        stall.is_active = !stall.is_active;
        if (stall.is_disk_stall) {
            Do(sim::SetServerFsync{
                stall.server,
                stall.is_active ? sim::Range{setup_.disk_stall_duration, setup_.disk_stall_duration}
                                : setup_.options.fsync_duration});
        } else {
            Do(stall.is_active ? sim::Command(sim::Pause{stall.server})
                               : sim::Resume{stall.server});
        }
        if (stall.is_active) {
            stall.next_toggle_at +=
                stall.is_disk_stall ? setup_.disk_stall_duration : setup_.process_pause_duration;
        } else {
            stall.period_start += setup_.stall_period;
            stall.next_toggle_at = std::max(stall.next_toggle_at,
                                            stall.period_start + rng_.In(0, setup_.stall_period));
        }
    }

    [[nodiscard]] Micros WaitLimit() const {
        return MaxTimeoutsToWait(setup_) * node_options_.election_timeout_max;
    }
    [[nodiscard]] Micros RoundTrip() const {
        return 2 * setup_.options.latency.high + setup_.options.fsync_duration.high;
    }
    // Returns a time after which the servers' simultaneous start no longer matters.
    [[nodiscard]] Micros WarmUp() const {
        return 3 * (node_options_.heartbeat_interval + RoundTrip() +
                    std::max(setup_.disk_stall_duration, setup_.process_pause_duration));
    }

    // Returns an offset within the heartbeat interval. Multiples of the golden ratio cover it more
    // evenly than random numbers would, so curves are smooth after fewer trials.
    [[nodiscard]] Micros Phase() const {
        const std::uint32_t fraction = result_.seed * 0x9E3779B9U;
        return node_options_.heartbeat_interval * (fraction >> 12U) >> 20U;
    }

    // ---- Metrics ----

    // Prepares for a leader crash within the interval after a heartbeat, as in §9.3 of the paper.
    void Prepare() {
        const bool needs_warm_up = setup_.options.loss_rate > 0 || setup_.commands_per_second > 0 ||
                                   !recurring_stalls_.empty();
        if (setup_.unequal_logs) {
            // Block the followers' replies, or the leader would repair their logs.
            for (std::uint32_t n = 2; n <= setup_.server_count; ++n)
                Do(sim::Cut{NodeId{n}, kFirstLeader, true});
        } else if (needs_warm_up) {
            RunFor(WarmUp() + rng_.In(node_options_.election_timeout_max,
                                      3 * node_options_.election_timeout_max));
        }
    }

    void CrashLeader() {
        RunFor(Phase());
        if (!cluster_.leader())
            RunUntil(WaitLimit(), [&] { return cluster_.leader().has_value(); });
        if (!cluster_.leader()) return;
        const auto leader_term = [&] {
            const auto leader = cluster_.leader();
            return leader ? cluster_.server(*leader).node().current_term() : 0;
        };
        const Term term = leader_term();
        const Micros crashed_at = cluster_.now();
        Do(sim::Crash{*cluster_.leader()});
        Say(_("The leader has crashed. The measurement starts now."));
        const bool has_leader = RunUntil(WaitLimit(), [&] { return leader_term() > term; });
        result_.split_votes = static_cast<std::uint32_t>(
            (has_leader ? leader_term() - 1 : cluster_.highest_term()) - term);
        result_.wait_time = cluster_.now() - crashed_at;
        if (has_leader) result_.value = static_cast<double>(result_.wait_time);
    }

    void MeasureRequest(bool is_read) {
        RunFor(WarmUp() + Phase());
        if (is_read) {
            sim::GetValue get{.key = "x",
                              .client = kClient,
                              .mode = setup_.read_mode,
                              .mode_is_explicit = setup_.read_mode == ReadMode::kReadIndex};
            if (setup_.read_mode == ReadMode::kFollowerLease && setup_.server_count > 1)
                get.from = NodeId{2};
            Do(get);
        } else {
            Do(sim::ClientCommand{
                .operation = {.key = "x", .value = "1"}, .client = kClient, .no_session = true});
        }
        Say(_("C2 sends its request. The measurement starts now."));
        const Micros asked_at = cluster_.now();
        sim::RequestStatus status = AwaitAnswer();
        if (status == sim::RequestStatus::kRefused) {
            // A follower without a lease redirects the client to the leader.
            Do(sim::GetValue{.key = "x", .client = kClient, .mode = ReadMode::kLease});
            status = AwaitAnswer();
        }
        result_.wait_time = cluster_.now() - asked_at;
        if (status == sim::RequestStatus::kDone)
            result_.value = static_cast<double>(result_.wait_time);
    }

    sim::RequestStatus AwaitAnswer() {
        const sim::Request* const sent_request = sim::CurrentRequestOf(cluster_, kClient);
        const auto status = [&, id = sent_request != nullptr ? sent_request->id : 0] {
            const sim::Request* const request = cluster_.simulation().clients.RequestOf(id);
            return request != nullptr ? request->status : sim::RequestStatus::kFailed;
        };
        RunUntil(WaitLimit(), [&] { return status() != sim::RequestStatus::kWaiting; });
        return status();
    }

    void CountRate(Metric metric) {
        const auto committed = [&] {
            return cluster_.simulation().safety_monitor.committed_log().last_index();
        };
        RunFor(WarmUp() + Phase());
        Say(_("From here on, messages and commits are counted."));
        const Micros started_at = cluster_.now();
        const Index committed_before = committed();
        const std::uint64_t delivered_before = cluster_.delivered_count();
        RunFor(std::max(
            {30 * RoundTrip(), 10 * node_options_.heartbeat_interval,
             setup_.commands_per_second > 0 ? 30 * kSecond / setup_.commands_per_second : 0}));
        const auto commits = static_cast<double>(committed() - committed_before);
        const auto messages = static_cast<double>(cluster_.delivered_count() - delivered_before);
        const double divisor = metric == Metric::kMessages
                                   ? commits
                                   : static_cast<double>(cluster_.now() - started_at) / kSecond;
        if (divisor > 0)
            result_.value = (metric == Metric::kThroughput ? commits : messages) / divisor;
    }

    void RunWithoutCrashes() {
        Say(_("A long period without crashes follows."));
        Micros sampled_at = 0;
        bool has_leader = true;
        const auto sample = [&] {
            if (!has_leader) result_.leaderless_time += cluster_.now() - sampled_at;
            sampled_at = cluster_.now();
            has_leader = sim::RunningLeader(cluster_).has_value();
            return false;
        };
        RunUntil(1000 * node_options_.heartbeat_interval, sample);
        sample();
        result_.crash_free_time = cluster_.now();
        result_.spurious_elections = static_cast<std::uint32_t>(cluster_.highest_term() - 1);
    }

    const TrialSetup& setup_;
    const NodeOptions& node_options_;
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

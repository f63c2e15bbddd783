// Runs a state under several fair schedules and looks for periodic behavior.
#include "raft/verify/model_check/lasso.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "raft/sim/script/bug_table.h"
#include "raft/sim/types/print.h"

namespace raft::verify {

namespace {

// `timeout_ranks` ranks the servers' election timeouts, which are spread evenly over their range.
ScriptLines FairScheduleLines(const sim::Cluster& cluster, std::uint32_t crashed_server,
                              const std::vector<Micros>& timeout_ranks) {
    const NodeOptions& options = cluster.options().node;
    const sim::Range latency = cluster.options().latency;
    ScriptLines lines{"drop all",
                      "set latency " + sim::PrintDuration((latency.low + latency.high) / 2)};
    if (const sim::Range fsync = cluster.options().fsync_duration; fsync.low < fsync.high)
        lines.push_back("set fsync " + sim::PrintDuration((fsync.low + fsync.high) / 2));
    if (crashed_server != 0) lines.push_back("crash " + PrintServer(NodeId{crashed_server}));
    const Micros spacing =
        (options.election_timeout_max - options.election_timeout_min) / std::ssize(timeout_ranks);
    for (std::uint32_t i = 0; i < timeout_ranks.size(); ++i) {
        if (cluster.options().BugsOn(NodeId{i + 1}).Has(Bug::kEqualTimeouts)) continue;
        lines.push_back(
            "timer " + PrintServer(NodeId{i + 1}) + " " +
            sim::PrintDuration(options.election_timeout_min + timeout_ranks[i] * spacing));
    }
    lines.insert(lines.end(), {"set delivery auto", "set clock auto"});
    return lines;
}

bool StallsWhenUndisturbed(sim::Cluster cluster) {
    cluster.SetRecording(false);
    cluster.RunUntil(cluster.now() + LivenessTimeout(cluster));
    return !cluster.stalls().empty();
}

std::uint64_t PhaseOfCycle(const sim::Cluster& cluster) {
    Fingerprint fingerprint;
    for (const sim::Server& server : cluster.servers()) {
        if (!server.up()) continue;
        const Node& node = server.node();
        fingerprint.Add(static_cast<int>(node.role()), node.voted_for(),
                        cluster.highest_term() - node.current_term(),
                        server.TimeUntilTimer(cluster.now()).value_or(-1),
                        node.commit_index() < node.log().last_index());
    }
    for (const sim::InFlightMessage* in_flight_message : cluster.network().InFlight()) {
        const Message& message = in_flight_message->message;
        fingerprint.Add(message.from, message.to, message.body.index(),
                        in_flight_message->due_at - cluster.now());
    }
    return fingerprint.value();
}

// Fills in the cycle of `lasso`. Returns false if there is none or the cluster is healthy.
bool FindPeriod(sim::Cluster cluster, Lasso& lasso) {
    constexpr std::size_t kSamples = 6000;
    std::vector<std::uint64_t> phases;
    std::vector<std::pair<Micros, Term>> samples;
    const Micros start_time = cluster.now();
    cluster.SetRecording(false);
    while (phases.size() < kSamples) {
        phases.push_back(PhaseOfCycle(cluster));
        samples.emplace_back(cluster.now(), cluster.highest_term());
        const auto next_event_time = cluster.NextDue();
        if (!next_event_time) return false;
        cluster.RunUntil(*next_event_time);
    }
    for (std::size_t cycle_length = 1; cycle_length * kCycleRepetitions < kSamples / 2;
         ++cycle_length) {
        std::size_t cycle_start = kSamples - cycle_length;
        while (cycle_start > 0 && phases[cycle_start - 1] == phases[cycle_start - 1 + cycle_length])
            --cycle_start;
        if (cycle_start > kSamples / 2) continue;
        lasso.lead_in_duration = samples[cycle_start].first - start_time;
        lasso.period = samples[cycle_start + cycle_length].first - samples[cycle_start].first;
        lasso.terms_per_period =
            samples[cycle_start + cycle_length].second - samples[cycle_start].second;
        if (lasso.terms_per_period > 0 || !cluster.leader()) return true;
        const Node& leader = cluster.server(*cluster.leader()).node();
        return leader.commit_index() < leader.log().last_index();
    }
    return false;
}

}  // namespace

sim::Cluster WithoutBugs(sim::Cluster cluster) {
    for (const Bug bug : cluster.options().node.bugs.List()) {
        (void)ExecuteLines(cluster, {std::string("fix ") + sim::BugName(bug)});
    }
    cluster.ClearEvents();
    return cluster;
}

std::optional<Lasso> LassoAt(const sim::Cluster& start, const Explorer& explorer,
                             std::uint32_t state) {
    auto stem = ReplayMoves(start, explorer.state_space(), explorer.TraceTo(state), true);
    if (!stem) return std::nullopt;
    Lasso lasso{*std::move(stem)};
    lasso.stem.final_cluster.ClearEvents();
    std::vector<Micros> timeout_ranks(start.servers().size());
    std::iota(timeout_ranks.begin(), timeout_ranks.end(), 0);
    for (std::uint32_t crashed_server = 0; crashed_server <= timeout_ranks.size();
         ++crashed_server) {
        for (std::size_t rotation = 0; rotation < timeout_ranks.size(); ++rotation) {
            sim::Cluster fair_cluster = lasso.stem.final_cluster;
            lasso.fair_schedule = FairScheduleLines(fair_cluster, crashed_server, timeout_ranks);
            std::rotate(timeout_ranks.begin(), timeout_ranks.begin() + 1, timeout_ranks.end());
            if (!ExecuteLines(fair_cluster, lasso.fair_schedule).ok() ||
                !StallsWhenUndisturbed(fair_cluster))
                continue;
            if (!StallsWhenUndisturbed(WithoutBugs(fair_cluster)) &&
                FindPeriod(fair_cluster, lasso))
                return lasso;
        }
    }
    return std::nullopt;
}

}  // namespace raft::verify

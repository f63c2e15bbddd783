// Runs a state under several fair schedules and looks for periodic behavior.
#include "raft/verify/model_check/lasso.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "raft/sim/cluster/print.h"
#include "raft/sim/script/bug_table.h"

namespace raft::verify {

namespace {

// `order` ranks the servers' election timeouts, which are spread evenly over their range.
ScriptLines FairScheduleLines(const sim::Cluster& cluster, std::uint32_t down,
                              const std::vector<Micros>& order) {
    const NodeOptions& options = cluster.options().node;
    const sim::Range latency = cluster.options().latency;
    ScriptLines lines{"drop all",
                      "set latency " + sim::PrintDuration((latency.low + latency.high) / 2)};
    if (const sim::Range fsync = cluster.options().fsync; fsync.low < fsync.high)
        lines.push_back("set fsync " + sim::PrintDuration((fsync.low + fsync.high) / 2));
    if (down != 0) lines.push_back("crash " + PrintServer(NodeId{down}));
    const Micros spacing =
        (options.election_timeout_max - options.election_timeout_min) / std::ssize(order);
    for (std::uint32_t i = 0; i < order.size(); ++i) {
        if (cluster.options().BugsOn(NodeId{i + 1}).Has(Bug::kEqualTimeouts)) continue;
        lines.push_back("timer " + PrintServer(NodeId{i + 1}) + " " +
                        sim::PrintDuration(options.election_timeout_min + order[i] * spacing));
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
                        server.UntilTimer(cluster.now()).value_or(-1),
                        node.commit_index() < node.log().last_index());
    }
    for (const sim::InFlightMessage* flight : cluster.network().InFlight()) {
        const Message& message = flight->message;
        fingerprint.Add(message.from, message.to, message.body.index(),
                        flight->due_at - cluster.now());
    }
    return fingerprint.value();
}

// Fills in the cycle of `lasso`. Returns false if there is none or the cluster is healthy.
bool FindPeriod(sim::Cluster cluster, Lasso& lasso) {
    constexpr std::size_t kSamples = 6000;
    std::vector<std::uint64_t> phases;
    std::vector<std::pair<Micros, Term>> samples;
    const Micros start = cluster.now();
    cluster.SetRecording(false);
    while (phases.size() < kSamples) {
        phases.push_back(PhaseOfCycle(cluster));
        samples.emplace_back(cluster.now(), cluster.highest_term());
        const auto due = cluster.NextDue();
        if (!due) return false;
        cluster.RunUntil(*due);
    }
    for (std::size_t length = 1; length * kLassoRounds < kSamples / 2; ++length) {
        std::size_t first = kSamples - length;
        while (first > 0 && phases[first - 1] == phases[first - 1 + length]) --first;
        if (first > kSamples / 2) continue;
        lasso.lead_in = samples[first].first - start;
        lasso.period = samples[first + length].first - samples[first].first;
        lasso.terms = samples[first + length].second - samples[first].second;
        if (lasso.terms > 0 || !cluster.leader()) return true;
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
    auto stem = ReplayMoves(start, explorer.space(), explorer.TraceTo(state), true);
    if (!stem) return std::nullopt;
    Lasso lasso{*std::move(stem)};
    lasso.stem.end.ClearEvents();
    std::vector<Micros> order(start.servers().size());
    std::iota(order.begin(), order.end(), 0);
    for (std::uint32_t down = 0; down <= order.size(); ++down) {
        for (std::size_t rotation = 0; rotation < order.size(); ++rotation) {
            sim::Cluster undisturbed = lasso.stem.end;
            lasso.fair_schedule = FairScheduleLines(undisturbed, down, order);
            std::rotate(order.begin(), order.begin() + 1, order.end());
            if (!ExecuteLines(undisturbed, lasso.fair_schedule).ok() ||
                !StallsWhenUndisturbed(undisturbed))
                continue;
            if (!StallsWhenUndisturbed(WithoutBugs(undisturbed)) && FindPeriod(undisturbed, lasso))
                return lasso;
        }
    }
    return std::nullopt;
}

}  // namespace raft::verify

// Plays the start page's cluster while the user is present.

#include "app/core/workspace/demo_cluster.h"

#include <algorithm>
#include <utility>

#include "app/core/scripts/scenarios.h"
#include "raft/sim/commands/client_commands.h"
#include "raft/sim/commands/fault_commands.h"

namespace app::core {

static bool IsRunningCandidate(const raft::sim::Server& server) {
    return server.up() && server.node().role() == raft::Role::kCandidate;
}

// With this seed, each election of the tour has a single candidate.
DemoCluster::DemoCluster() : workspace_(LoadScriptText("demo", "seed 234\ncluster 5\n").value()) {}

void DemoCluster::ContinueTour(bool skips) {
    if (tour_ > Tour::kWritten) return;
    // The times leave each caption long enough to be read.
    const raft::sim::Micros due_at = (tour_ == Tour::kBegun ? 260 : 368) * raft::kMillisecond;
    if (skips) workspace_.run().document().SkipTo(due_at);
    const auto leader = workspace_.run().cluster().leader();
    if (!leader || workspace_.run().history().now() < due_at) return;
    if (tour_ == Tour::kBegun) {
        workspace_.Apply(raft::sim::Command(
            raft::sim::ClientCommand{.operation = {.key = "x", .value = "1"}, .to = leader}));
        tour_ = Tour::kWritten;
    } else {
        workspace_.Apply(raft::sim::Command(raft::sim::Crash{*leader}));
        tour_ = Tour::kCrashed;
    }
}

void DemoCluster::Advance(raft::sim::Micros elapsed, bool had_input, bool reduced_motion) {
    const bool changed = std::exchange(changed_, false);
    idle_time_ = had_input || changed ? 0 : idle_time_ + elapsed;
    Document& document = workspace_.run().document();
    ContinueTour(reduced_motion && changed);
    if (reduced_motion && changed) {
        ContinueTour(/*skips=*/true);
        // One simulated second is enough for several rounds of an election.
        document.SkipTo(workspace_.run().history().now() + raft::sim::kSecond);
    }
    if (reduced_motion || idle_time_ >= kIdleLimit) {
        document.Pause();
    } else {
        document.Play();
    }
    workspace_.Advance(elapsed);
}

raft::LocalizedText DemoCluster::Caption() const {
    using raft::sim::Server;
    const raft::sim::Cluster& cluster = workspace_.run().cluster();
    const auto& servers = cluster.servers();
    const auto format_with_server = [](const raft::MsgId& text, raft::NodeId server) {
        return raft::FormatText(text, {{"server", raft::PrintServer(server)}});
    };
    if (2 * std::ranges::count_if(servers, &Server::up) <= std::ssize(servers))
        return _("Most servers are down. The cluster needs a majority to make any decision.");
    if (const auto leader = cluster.leader()) {
        const raft::Node& node = cluster.server(*leader).node();
        raft::MsgId text =
            _("{server} is the leader. It sends heartbeats to show that it is alive.");
        if (tour_ == Tour::kWritten && !node.log().empty()) {
            text = node.commit_index() == 0
                       ? _("{server} sends the write x=1 to the other servers.")
                       : _("{server} has committed the write x=1, so it will not be lost.");
        } else if (tour_ == Tour::kCrashed) {
            text =
                _("{server} is the new leader, and it has x=1. The write has survived the crash.");
        }
        return format_with_server(text, *leader);
    }
    const auto candidate = std::ranges::find_if(servers, IsRunningCandidate);
    if (candidate != servers.end())
        return format_with_server(
            _("{server} has started an election. It needs three of the five votes."),
            candidate->id());
    if (tour_ == Tour::kCrashed)
        return _("The leader has crashed. Without its heartbeats, the timers run out.");
    return _("There is no leader. The first server whose timer runs out will start an election.");
}

void DemoCluster::Act(const raft::sim::Command& command) {
    workspace_.Apply(command);
    tour_ = Tour::kInterrupted;
    changed_ = true;
}

}  // namespace app::core

// Plays the start page's cluster while the user is present.

#include "app/session/demo_cluster.h"

#include <algorithm>
#include <utility>

#include "app/session/scenarios.h"

namespace app::session {

DemoCluster::DemoCluster() : workspace_(LoadScriptText("demo", "seed 2\ncluster 5\n").value()) {}

void DemoCluster::Advance(raft::sim::Micros elapsed, bool had_input, bool reduced_motion) {
    const bool changed = std::exchange(changed_, false);
    idle_time_ = had_input || changed ? 0 : idle_time_ + elapsed;
    Document& document = workspace_.run().document();
    // One simulated second is enough for several rounds of an election.
    if (reduced_motion && changed)
        document.SkipTo(workspace_.run().history().now() + raft::sim::kSecond);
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
    if (const auto leader = cluster.leader())
        return format_with_server(
            _("{server} is the leader. It sends heartbeats to show that it is alive."), *leader);
    const auto candidate = std::ranges::find_if(servers, [](const Server& server) {
        return server.up() && server.node().role() == raft::Role::kCandidate;
    });
    if (candidate != servers.end())
        return format_with_server(
            _("{server} has started an election. It needs three of the five votes."),
            candidate->id());
    return _("There is no leader. The first server whose timer runs out will start an election.");
}

void DemoCluster::Act(const raft::sim::Command& command) {
    workspace_.Apply(command);
    changed_ = true;
}

}  // namespace app::session

// Plays the start page's cluster while the user is present.

#include "app/session/demo_cluster.h"

#include <utility>

#include "app/session/scenarios.h"
#include "raft/sim/script/fault_commands.h"

namespace app::session {

DemoCluster::DemoCluster() : session_(LoadScriptText("demo", "seed 2\ncluster 5\n").value()) {}

void DemoCluster::Advance(raft::sim::Micros elapsed, bool input, bool reduced_motion) {
    const bool changed = std::exchange(changed_, false);
    idle_ = input || changed ? 0 : idle_ + elapsed;
    Document& document = session_.document();
    // One simulated second is enough for several rounds of an election.
    if (reduced_motion && changed) document.SkipTo(session_.history().now() + raft::sim::kSecond);
    reduced_motion || idle_ >= kIdleLimit ? document.Pause() : document.Play();
    session_.Advance(elapsed);
}

void DemoCluster::Toggle(raft::NodeId server) {
    using raft::sim::Command;
    const bool up = session_.cluster().server(server).up();
    session_.Apply(up ? Command(raft::sim::Crash{server}) : Command(raft::sim::Restart{server}));
    changed_ = true;
}

}  // namespace app::session

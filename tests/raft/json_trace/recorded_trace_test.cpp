// Tests the script that replays a recorded trace: its header, its waits and its causes.
#include "raft/json_trace/recorded_trace.h"

#include <doctest/doctest.h>

#include <string>

#include "raft/sim/commands/lesson_commands.h"

namespace raft::json_trace::recorded_trace_test {

TEST_CASE("recorded trace: waits are split at the longest duration, and never go back") {
    RecordedTrace trace{
        .title = "Night", .initial_view_name = "terms", .server_count = 3, .comment = "A note."};
    trace.Add(sim::kMaxDuration + kSecond, sim::Observation{.server = NodeId{1}});
    trace.Add(kSecond, sim::Observation{.server = NodeId{2}});
    trace.ends_at = sim::kMaxDuration + 3 * kSecond;
    CHECK(TraceScript(trace) ==
          "# title: Night\n# view: terms\ncluster 3\nrecorded\n# A note.\n"
          "run 3600s\nrun 1s\nseen S1\nseen S2\nrun 2s\npause-here\n");
}

TEST_CASE("recorded trace: a cause is counted in observations, and dropped if it is too far back") {
    RecordedTrace trace{.server_count = 3};
    const auto cause = trace.Add(0, sim::Observation{.server = NodeId{1}});
    trace.Add(0, sim::Say{LocalizedText("Not an observation.")});
    for (std::uint32_t i = 0; i <= sim::Observation::kCauseDistanceMax; ++i)
        trace.Add(0, sim::Observation{.server = NodeId{2}, .caused_by_delivery = true}, cause);
    const std::string script = TraceScript(trace);
    CHECK(script.find("observation.\"\nseen S2 because 1\n") != std::string::npos);
    CHECK(script.ends_with("seen S2 because 256\nseen S2 because delivery\npause-here\n"));
}

}  // namespace raft::json_trace::recorded_trace_test

// Tests the JSON form of cause chains and branch comparisons, on a history with two branches.
#include <doctest/doctest.h>

#include "app/core/scripts/json.h"
#include "tests/app/helpers.h"

namespace app::json_history_test {

namespace views = render::views;

namespace {

// main: S1 crashes after 300 ms; what-if: at 300 ms S2 is paused instead.
core::Workspace Branched() {
    core::Workspace workspace(ScriptOf("run until leader\nrun 100ms\n"));
    workspace.run().document().FinishScript();
    for (const char* line :
         {"goto end", "put x 1", "run 100ms", "bookmark \"before\"", "crash S1", "run 600ms",
          "goto \"before\"", "branch what-if", "pause S2", "run 200ms"}) {
        workspace.Apply(views::RunCommandText{line});
        CHECK_MESSAGE(workspace.run().document().notice().tone != raft::explain::Tone::kBad,
                      workspace.run().document().notice().text.english());
    }
    return workspace;
}

}  // namespace

TEST_CASE("json history: why and compare in JSON") {
    core::Workspace workspace = Branched();
    raft::sim::History& history = workspace.run().history();
    const auto main = history.Find("main");
    REQUIRE(main);
    const Json compare = core::CompareJson(history, *main, history.branch());
    CHECK(compare["ok"] == true);
    CHECK(compare["left"]["branch"] == "main");
    CHECK(compare["right"]["branch"] == "what-if");
    CHECK(compare["divergence"]["left"] == "crash S1");
    CHECK(compare["divergence"]["right"] == "pause S2");
    CHECK(compare["servers"].size() == 5);
    CHECK(compare["servers"][0]["left"]["up"] == false);
    CHECK(compare["servers"][0]["differs"] == true);

    const auto last = history.branches()[history.branch()].end_event;
    const Json why = core::WhyJson(history, last);
    CHECK(why["ok"] == true);
    CHECK(why["event"]["id"] == last);
    REQUIRE(!why["chain"].empty());
    CHECK(why["chain"][0]["id"] == why["event"]["cause"]);
    CHECK(why["chain"].back()["cause"].is_null());
    CHECK(why["chain"].back().contains("text"));
}

}  // namespace app::json_history_test

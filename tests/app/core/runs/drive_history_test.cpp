// Tests the history commands and queries of `drive`: seeking, branches, bookmarks, undo, comparison
// and causes.
#include <doctest/doctest.h>

#include <string>

#include "app/core/runs/drive.h"
#include "tests/app/helpers.h"

namespace app::drive_history_test {

TEST_CASE("drive: seeking, branching and bookmarks report the new position") {
    core::JsonDriver drive;
    REQUIRE(drive.Answer("run 200ms").at("ok") == true);
    const std::string there = StateOf(drive.cluster());
    const Json back = drive.Answer("back 5");
    CHECK(back.at("branch") == "main");
    CHECK(ToJsonLine(back.at("events")) == "[]");
    CHECK(drive.Answer("goto end").at("now_us") == 200'000);
    CHECK(StateOf(drive.cluster()) == there);
    CHECK(drive.Answer("goto 100ms").at("now_us") == 100'000);
    CHECK(drive.Answer("bookmark \"half\"").at("ok") == true);
    // Running through known history reports its events again.
    const Json again = drive.Answer("run 100ms");
    CHECK_FALSE(again.at("events").empty());
    CHECK_FALSE(again.contains("branch"));
    CHECK(StateOf(drive.cluster()) == there);

    REQUIRE(drive.Answer("goto \"half\"").at("ok") == true);
    const Json crash = drive.Answer("crash S1");
    CHECK(crash.at("branch") != "main");
    REQUIRE(drive.Answer("rename \"what if\"").at("ok") == true);
    REQUIRE(drive.Answer("run 50ms").at("ok") == true);
    const Json tree = drive.Answer("branches");
    CHECK(ToJsonLine(tree) ==
          R"({"ok":true,"now_us":150000,"branch":"what if","branches":[)"
          R"({"name":"main","parent":null,"fork_us":0,"end_us":200000},)"
          R"({"name":"what if","parent":"main","fork_us":100000,"end_us":150000}],)"
          R"("bookmarks":[{"text":"half","branch":"main","at_us":100000}]})");
    CHECK(drive.Answer("state").at("branch") == "what if");
    CHECK(drive.Answer("state").at("branches") == tree.at("branches"));

    CHECK(drive.Answer("switch main").at("branch") == "main");
    CHECK(drive.Answer("prune \"what if\"").at("ok") == true);
    CHECK(drive.Answer("branches").at("branches").size() == 1);
    CHECK(drive.Answer("branches now").at("code") == "syntax");
    CHECK(drive.Answer("switch \"what if\"").at("code") == "unknown");
}

TEST_CASE("drive: a jump within known history reports no events") {
    core::JsonDriver drive;
    REQUIRE(drive.Answer("run until leader").at("ok") == true);
    REQUIRE(drive.Answer("bookmark \"led\"").at("ok") == true);
    REQUIRE(drive.Answer("load 300/s").at("ok") == true);
    REQUIRE(drive.Answer("run 1s").at("ok") == true);
    REQUIRE(drive.Answer("crash S1").at("ok") == true);
    REQUIRE(drive.Answer("run 1s").at("ok") == true);
    REQUIRE(drive.Answer("bookmark \"late\"").at("ok") == true);
    REQUIRE(drive.Answer("goto 100ms").at("ok") == true);
    REQUIRE(drive.Answer("branch other").at("ok") == true);
    const auto jump = [&](const std::string& line) {
        INFO(line);
        const Json answer = drive.Answer(line);
        CHECK(answer.at("ok") == true);
        CHECK(answer.contains("branch"));
        CHECK(ToJsonLine(answer.at("events")) == "[]");
    };
    for (const char* const line :
         {"switch main", "goto 1500ms", "back 3", "goto end", "goto \"led\"", "goto event 900",
          "undo", "redo", "switch main", "goto start", "goto 1999ms"}) {
        jump(line);
    }
    REQUIRE(drive.Answer("goto \"led\"").at("ok") == true);
    CHECK(ToJsonLine(drive.Answer("step bookmark").at("events")) == "[]");

    // A jump past the end reports only the new events.
    REQUIRE(drive.Answer("goto end").at("ok") == true);
    const raft::sim::EventId end = drive.cluster().last_event();
    REQUIRE(drive.Answer("goto 100ms").at("ok") == true);
    const Json beyond = drive.Answer("goto 3s");
    REQUIRE_FALSE(beyond.at("events").empty());
    CHECK(beyond.at("events").front().at("id") == end + 1);
}

TEST_CASE("drive: undo and redo") {
    core::JsonDriver drive;
    CHECK(drive.Answer("undo").at("code") == "refused");
    REQUIRE(drive.Answer("run 100ms").at("ok") == true);
    REQUIRE(drive.Answer("crash S1").at("ok") == true);
    REQUIRE(drive.Answer("run 10ms").at("ok") == true);
    const Json undone = drive.Answer("undo");
    CHECK(undone.at("now_us") == 100'000);
    CHECK(undone.at("branch") == "main");
    CHECK(drive.cluster().servers()[0].up());
    CHECK(drive.Answer("redo").at("now_us") == 110'000);
    CHECK(drive.Answer("redo").at("code") == "refused");
    REQUIRE(drive.Answer("cluster 3").at("ok") == true);
    CHECK(drive.Answer("undo").at("code") == "refused");
}

TEST_CASE("drive: branches can be compared, and an event's causes traced to the root") {
    core::JsonDriver drive;
    REQUIRE(drive.Answer("run until leader").at("ok") == true);
    REQUIRE(drive.Answer("run 100ms").at("ok") == true);
    const Json role = drive.Answer("back role");
    const auto event = drive.cluster().last_event();
    REQUIRE(role.at("ok") == true);
    REQUIRE(drive.Answer("branch \"what if\"").at("ok") == true);
    REQUIRE(drive.Answer("crash S1").at("ok") == true);

    const Json compared = drive.Answer("compare main");
    CHECK(compared.value("error", "") == "");
    CHECK(compared.at("servers").size() == 5);
    CHECK(drive.Answer("compare \"what if\" main").at("ok") == true);
    CHECK(drive.Answer("compare none").at("code") == "unknown");
    CHECK(drive.Answer("compare none").at("column") == 9);
    CHECK(drive.Answer("compare").at("code") == "syntax");
    CHECK(drive.Answer("compare main main main").at("column") == 19);

    const Json why = drive.Answer("why " + std::to_string(event));
    CHECK(why.value("error", "") == "");
    CHECK_FALSE(why.at("chain").empty());
    CHECK(drive.Answer("why").at("code") == "syntax");
    CHECK(drive.Answer("why S1").at("column") == 5);
    CHECK(drive.Answer("why 99999999").at("code") == "unknown");
}

}  // namespace app::drive_history_test

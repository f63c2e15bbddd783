// Tests the `drive` options for long or repeated runs: filtered replies and other seeds.
//
// A filtered reply must match the full one and report how much was omitted.
#include <doctest/doctest.h>

#include <algorithm>
#include <set>
#include <string>

#include "app/core/runs/drive.h"
#include "tests/app/helpers.h"

namespace app::drive_choice_test {

namespace {

// Executes `lines` on a cluster under load, and returns the response to "run 300ms".
Json Loaded(const Lines& lines) {
    core::JsonDriver drive;
    for (const char* line : {"run until leader S1", "load 100/s", "run 300ms"}) {
        REQUIRE(drive.Answer(line).at("ok") == true);
    }
    for (const std::string& line : lines) {
        const Json answer = drive.Answer(line);
        CHECK_MESSAGE(answer.at("ok") == true, ToJsonLine(answer));
        CHECK(answer.at("events").empty());
    }
    return drive.Answer("run 300ms");
}

}  // namespace

TEST_CASE("drive events: filters select by kind, server or count, and report what they omit") {
    const Json all = Loaded({});
    const std::size_t count = all.at("events").size();
    REQUIRE(count > 500);
    CHECK_FALSE(all.contains("omitted"));
    CHECK(Loaded({"events none", "events all"}) == all);

    const struct {
        const char* line;
        std::size_t most;
        bool (*takes)(const Json& event);
    } rows[] = {
        {"events none", 0, [](const Json&) { return false; }},
        {"events commit", count, [](const Json& event) { return event.at("kind") == "commit"; }},
        {"events S3", count, [](const Json& event) { return event.at("server") == "S3"; }},
        {"events last 10", 10, [](const Json&) { return true; }},
        {"events S2 log commit S1 last 7", 7,
         [](const Json& event) {
             return (event.at("kind") == "log" || event.at("kind") == "commit") &&
                    (event.at("server") == "S1" || event.at("server") == "S2");
         }},
    };
    for (const auto& row : rows) {
        INFO(row.line);
        Json wanted = Json::array();
        for (const Json& event : all.at("events")) {
            if (row.takes(event)) wanted.push_back(event);
        }
        if (wanted.size() > row.most) {
            wanted.erase(wanted.begin(), wanted.end() - static_cast<std::ptrdiff_t>(row.most));
        }
        const Json part = Loaded({row.line});
        CHECK((part.at("events") == wanted));
        CHECK(part.at("omitted") == count - wanted.size());
        CHECK((row.most == 0) == wanted.empty());
    }
}

TEST_CASE("drive state: some servers, some entries, or none of them") {
    core::JsonDriver drive;
    for (const char* line : {"run until leader S1", "load 100/s", "run 500ms"}) {
        REQUIRE(drive.Answer(line).at("ok") == true);
    }
    const Json whole = drive.Answer("state");
    const Json one = drive.Answer("state S3");
    REQUIRE(one.at("servers").size() == 1);
    CHECK((one.at("servers").at(0) == whole.at("servers").at(2)));
    CHECK(one.at("now_us") == whole.at("now_us"));
    CHECK_FALSE(one.contains("requests"));

    const Json part = drive.Answer("state log 10..12");
    CHECK((part.at("requests") == whole.at("requests")));
    for (const Json& server : part.at("servers")) {
        REQUIRE(server.at("log").size() == 3);
        CHECK(server.at("log").at(0).at("index") == 10);
        CHECK(server.at("last_index") > 12);
    }
    CHECK(drive.Answer("state log 10 S1 S2").at("servers").at(1).at("log").size() == 1);
    CHECK(drive.Answer("state S1 log none").at("servers").at(0).at("log").empty());
    CHECK(drive.Answer("state log 100000..200000").at("servers").at(0).at("log").empty());
}

TEST_CASE("drive: an invalid filter is rejected with its column, and changes nothing") {
    const struct {
        const char* line;
        const char* code;
        int column;
        const char* says;
    } rows[] = {
        {"events", "syntax", 7, "all, none"},
        {"events comit", "syntax", 8, "did you mean \"commit\""},
        {"events commit S9", "unknown", 15, "no server S9"},
        {"events last 0", "syntax", 13, "too small"},
        {"events none commit", "syntax", 13, "the end of the line"},
        {"state S9", "unknown", 7, "no server S9"},
        {"state log", "syntax", 10, "100..200"},
        {"state log 5..2", "syntax", 11, "100..200"},
        {"state log 1 log 2", "syntax", 13, "given twice"},
    };
    core::JsonDriver drive;
    for (const auto& row : rows) {
        const Json answer = drive.Answer(row.line);
        INFO(ToJsonLine(answer));
        CHECK(answer.at("code") == row.code);
        CHECK(answer.at("column") == row.column);
        CHECK(answer.at("error").get<std::string>().find(row.says) != std::string::npos);
    }
    CHECK_FALSE(drive.Answer("").contains("omitted"));
}

TEST_CASE("drive: each seed in a loop gives the same run as on a new driver") {
    core::JsonDriver drive;
    std::set<std::int64_t> moments;
    for (int seed = 1; seed <= 8; ++seed) {
        const std::string line = "seed " + std::to_string(seed);
        REQUIRE(drive.Answer(line).value("error", "") == "");
        REQUIRE(drive.Answer("cluster 5").at("ok") == true);
        const Json answer = drive.Answer("run until leader");
        core::JsonDriver alone;
        REQUIRE(alone.Answer(line).at("ok") == true);
        CHECK(alone.Answer("run until leader").at("now_us") == answer.at("now_us"));
        moments.insert(answer.at("now_us").get<std::int64_t>());
    }
    CHECK(moments.size() == 8);
}

}  // namespace app::drive_choice_test

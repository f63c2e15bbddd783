// Tests the ticks and labels of a time axis, and the lanes of roles that are drawn along it.
#include "render/picture/timelines/time_axis.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <set>
#include <utility>

#include "raft/sim/script/script.h"
#include "render/picture/parts/cluster_display.h"
#include "render/picture/parts/lanes.h"

namespace render::views::time_axis_test {

namespace {

constexpr double kMillisecond = 1'000;
constexpr double kSecond = 1'000'000;
constexpr double kMinute = 60 * kSecond;

struct RecordedRun {
    raft::sim::History history{};

    explicit RecordedRun(std::string_view script) { Do(script); }

    void Do(std::string_view script) {
        const auto parsed = raft::sim::ParseScript(script);
        REQUIRE(std::holds_alternative<raft::sim::Script>(parsed));
        for (const auto& line : std::get<raft::sim::Script>(parsed).lines) {
            REQUIRE_MESSAGE(history.Do(line.command).ok(), line.text);
            history.ClearEvents();
        }
    }
    [[nodiscard]] std::vector<LaneSpan> Lane(std::size_t server) const {
        return Lanes(history, Lanes::Until::kEndOfBranch).Spans(server, 0, kMinute);
    }
};

}  // namespace

TEST_CASE("lanes: they cover the path without gaps, up to now or to the end of the branch") {
    RecordedRun one(
        "cluster 3\ntimeout S1\nrun 100ms\ncrash S1\nrun 100ms\ngoto 50ms\npause S1\nrun 30ms\n"
        "crash S1\nrun 20ms\ngoto 60ms\n");
    using enum raft::sim::StateBand::State;
    const auto roles = [&](Lanes::Until until, double from, double end) {
        std::vector<DisplayRole> found;
        for (const LaneSpan& span : Lanes(one.history, until).Spans(0, from, kSecond)) {
            CHECK(span.start_time == std::exchange(from, span.end_time));
            if (span.end_time > span.start_time) found.push_back(span.role);
        }
        CHECK(from == end);
        return found;
    };
    CHECK(roles(Lanes::Until::kNow, 0, 60 * kMillisecond) ==
          std::vector{kCandidate, kLeader, kPaused});
    CHECK(roles(Lanes::Until::kEndOfBranch, 55 * kMillisecond, 100 * kMillisecond) ==
          std::vector{kPaused, kDown});
    one.Do("goto 40ms\n");
    CHECK(roles(Lanes::Until::kNow, 0, 40 * kMillisecond) == std::vector{kCandidate, kLeader});
}

TEST_CASE("lanes: they hold the roles and terms that the servers went through") {
    RecordedRun one("run until leader\nrun 50ms\ncrash S5\nrun 50ms\nrestart S5\nrun 10ms\n");
    const auto leader = one.history.cluster().leader();
    REQUIRE(leader);
    REQUIRE(*leader != raft::NodeId{5});
    REQUIRE(Lanes(one.history, Lanes::Until::kEndOfBranch).size() == 5);
    for (std::size_t server = 0; server < 5; ++server) {
        const std::vector<LaneSpan> lane = one.Lane(server);
        REQUIRE(!lane.empty());
        CHECK(lane.front().start_time == 0);
        CHECK(lane.back().end_time == doctest::Approx(static_cast<double>(one.history.now())));
        for (std::size_t i = 1; i < lane.size(); ++i)
            CHECK(lane[i - 1].end_time <= lane[i].start_time);
    }
    const std::vector<LaneSpan> own = one.Lane(raft::Number(*leader) - 1);
    CHECK(own.back().role == DisplayRole::kLeader);
    CHECK(own.back().term == one.history.cluster().server(*leader).node().current_term());
    const std::vector<LaneSpan> crashed = one.Lane(4);
    const auto down = std::find_if(crashed.begin(), crashed.end(), [](const LaneSpan& band) {
        return band.role == DisplayRole::kDown;
    });
    REQUIRE(down != crashed.end());
    CHECK(down->end_time - down->start_time == doctest::Approx(50'000));
}

TEST_CASE("time axis: tick steps are 1, 2 or 5 times a unit, and far enough apart") {
    for (const double range : {10.0, 47.0, 1'300.0, 52e3, 400e3, 1e6, 7.7e6, 33e6, 600e6, 1e11}) {
        for (const float pixels : {300.0F, 1000.0F, 3000.0F}) {
            CAPTURE(range);
            const double step = TickStep(range, pixels, 68);
            const double apart = step / range * static_cast<double>(pixels);
            CHECK(step >= 1);
            CHECK(apart >= 67.9);
            // The step is not larger than necessary.
            if (step > 1 && range < 1e10) CHECK(apart <= 68 * 3);
        }
    }
    CHECK(TickStep(520 * kMillisecond, 1000, 68) == doctest::Approx(50 * kMillisecond));
    CHECK(TickStep(2 * kSecond, 1000, 68) == doctest::Approx(200 * kMillisecond));
    CHECK(TickStep(10 * kMinute, 1000, 68) == doctest::Approx(kMinute));
    CHECK(TickStep(3 * kMinute, 1000, 68) == doctest::Approx(20 * kSecond));
}

TEST_CASE("time axis: labels from microseconds to hours") {
    CHECK(TickLabel(0, 40 * kMillisecond) == "0");
    CHECK(TickLabel(40 * kMillisecond, 40 * kMillisecond) == "40 ms");
    CHECK(TickLabel(980 * kMillisecond, 20 * kMillisecond, 2 * kSecond) == "0.980 s");
    CHECK(TickLabel(412'500, 500) == "412.5 ms");
    CHECK(TickLabel(412'650, 50) == "412.650 ms");
    CHECK(TickLabel(412'651, 1) == "412.651 ms");
    CHECK(TickLabel(1.2 * kSecond, 0.2 * kSecond) == "1.2 s");
    CHECK(TickLabel(2 * kSecond, kSecond) == "2 s");
    CHECK(TickLabel(2 * kSecond, 0.1 * kSecond) == "2.0 s");
    CHECK(TickLabel(12'345'650, 50) == "12.345650 s");
    CHECK(TickLabel(3 * kMinute + 20 * kSecond, 20 * kSecond) == "3:20");
    CHECK(TickLabel(3 * kMinute + 5.5 * kSecond, 0.5 * kSecond) == "3:05.5");
    CHECK(TickLabel(62 * kMinute + 30 * kSecond, 30 * kSecond) == "1:02:30");
    for (const double start : {0.0, 999'990.0, 59.9e6, 3599.5e6, 40 * 3600e6}) {
        for (const double range : {10.0, 1'300.0, 400e3, 7.7e6, 600e6}) {
            const double step = TickStep(range, 1200, 68);
            std::set<std::string> seen;
            // No two ticks of one axis have the same label.
            for (int i = 0; i < 12; ++i) {
                CHECK(seen.insert(TickLabel(start + i * step, step)).second);
            }
        }
    }
}

}  // namespace render::views::time_axis_test

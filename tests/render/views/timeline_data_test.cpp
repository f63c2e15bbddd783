// Tests the timeline's data model.
//
// Each event in range must appear once, at the right lane and time; merged events are counted;
// exactly the causal cone of an event is highlighted. Also covers axis ticks and zooming around the
// pointer.
#include "render/views/panels/timeline_data.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <numeric>
#include <set>
#include <utility>

#include "raft/sim/script/script.h"
#include "render/views/cluster_display.h"

namespace render::views::timeline_data_test {

namespace {

using raft::sim::Event;
using raft::sim::EventId;
using raft::sim::History;
using raft::sim::MessageEvent;
using raft::sim::MessageFate;
using raft::sim::Micros;
using raft::sim::SummaryKind;

constexpr double kMillisecond = 1'000;
constexpr double kSecond = 1'000'000;
constexpr double kMinute = 60 * kSecond;

// A history with a `TimelineBuilder`.
struct TimelineDataFixture {
    History history{};
    TimelineBuilder maker{};
    float pixels = 1000;
    EventId pointed = 0;

    explicit TimelineDataFixture(std::string_view script) { Do(script); }

    void Do(std::string_view script) {
        const auto parsed = raft::sim::ParseScript(script);
        REQUIRE(std::holds_alternative<raft::sim::Script>(parsed));
        for (const auto& line : std::get<raft::sim::Script>(parsed).lines) {
            REQUIRE_MESSAGE(history.Do(line.command).ok(), line.text);
            history.ClearEvents();
        }
    }
    std::vector<Event> Events() { return history.Events(history.branch(), 1, 1'000'000'000); }
    // Returns the data for the given range, by default up to the current time.
    const TimelineData& Look(double from = 0, double to = 0) {
        if (to <= 0) to = static_cast<double>(history.now());
        return maker.Build(history, {from, to}, pixels, pointed, false);
    }
};

const MessageEvent* MessageOf(const Event& event, MessageFate fate) {
    const auto* message = std::get_if<MessageEvent>(&event.body);
    return message != nullptr && message->fate == fate ? message : nullptr;
}

const TimelineLine* LineOf(const TimelineData& data, EventId event) {
    for (const TimelineLine& line : data.message_lines) {
        if (line.event == event) return &line;
    }
    return nullptr;
}

std::vector<TimelineMark> MarksOf(const TimelineData& data, SummaryKind kind) {
    std::vector<TimelineMark> marks;
    for (const TimelineMark& mark : data.marks) {
        if (mark.marked_item == TimelineMark::Source::kEvent && mark.kind == kind)
            marks.push_back(mark);
    }
    return marks;
}

std::vector<TimelineMark> PlacesOf(const TimelineData& data, TimelineMark::Source of) {
    std::vector<TimelineMark> marks;
    for (const TimelineMark& mark : data.marks) {
        if (mark.marked_item == of) marks.push_back(mark);
    }
    return marks;
}

std::size_t Messages(const TimelineData& data) {
    return std::accumulate(
        data.message_lines.begin(), data.message_lines.end(), std::size_t{0},
        [](std::size_t sum, const auto& line) { return sum + line.merged_count; });
}

}  // namespace

TEST_CASE("lanes: they cover the path without gaps, up to now or to the end of the branch") {
    TimelineDataFixture one(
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

TEST_CASE("timeline data: bands are the roles and terms that the servers went through") {
    TimelineDataFixture one(
        "run until leader\nrun 50ms\ncrash S5\nrun 50ms\nrestart S5\nrun 10ms\n");
    const auto leader = one.history.cluster().leader();
    REQUIRE(leader);
    REQUIRE(*leader != raft::NodeId{5});
    const TimelineData& data = one.Look();
    REQUIRE(data.lanes.size() == 5);
    for (const auto& lane : data.lanes) {
        REQUIRE(!lane.empty());
        CHECK(lane.front().start_time == 0);
        CHECK(lane.back().end_time == doctest::Approx(static_cast<double>(one.history.now())));
        for (std::size_t i = 1; i < lane.size(); ++i)
            CHECK(lane[i - 1].end_time <= lane[i].start_time);
    }
    const auto& own = data.lanes[raft::Number(*leader) - 1];
    CHECK(own.back().role == DisplayRole::kLeader);
    CHECK(own.back().term == one.history.cluster().server(*leader).node().current_term());
    const auto down =
        std::find_if(data.lanes[4].begin(), data.lanes[4].end(),
                     [](const LaneSpan& band) { return band.role == DisplayRole::kDown; });
    REQUIRE(down != data.lanes[4].end());
    CHECK(down->end_time - down->start_time == doctest::Approx(50'000));
}

TEST_CASE("timeline data: every message is a line from its sending to its end") {
    TimelineDataFixture one("run until leader\nput x 1\nrun 60ms\ncrash S2\nrun 100ms\n");
    one.pixels = 5000;
    const TimelineData& data = one.Look();
    std::size_t ended = 0;
    std::size_t lost = 0;
    for (const Event& event : one.Events()) {
        const MessageEvent* arrived = MessageOf(event, MessageFate::kDelivered);
        const MessageEvent* missed = MessageOf(event, MessageFate::kLost);
        const MessageEvent* message = arrived != nullptr ? arrived : missed;
        if (message == nullptr) continue;
        ended += 1;
        const TimelineLine* line = LineOf(data, event.id);
        if (line == nullptr) continue;  // Merged into another one.
        CHECK(line->sent_at == message->sent_at);
        CHECK(line->ends_at == event.at);
        CHECK(line->sender_number == raft::Number(message->message.from));
        CHECK(line->receiver_number == raft::Number(message->message.to));
        CHECK(line->type == raft::TypeOf(message->message));
        if (line->type == raft::MessageType::kRequestVote) {
            CHECK(line->term == message->message.term);
        }
        CHECK(line->lost == (missed != nullptr));
        CHECK((line->distance_fraction < 1) == line->lost);
        lost += line->lost ? 1 : 0;
        CHECK(!line->in_flight);
    }
    CHECK(lost > 0);
    CHECK(data.message_count == ended + one.history.cluster().network().size());
    CHECK(Messages(data) == data.message_count);
}

TEST_CASE("timeline data: a message in flight ends at the current time, also after seeking back") {
    TimelineDataFixture one("run until leader\nput x 1\nrun 5ms\n");
    const Micros end = one.history.now();
    const auto way = [&] {
        std::size_t count = 0;
        for (const TimelineLine& line :
             one.Look(0, static_cast<double>(end) + 1'000).message_lines) {
            if (!line.in_flight) continue;
            count += line.merged_count;
            CHECK(line.ends_at == end);
            CHECK(line.distance_fraction > 0);
            CHECK(line.distance_fraction < 1);
        }
        return count;
    };
    const std::size_t flights = one.history.cluster().network().size();
    REQUIRE(flights > 0);
    CHECK(way() == flights);
    one.Do("goto 20ms\n");
    CHECK(way() == flights);
    one.maker = {};
    CHECK(way() == flights);
}

TEST_CASE("timeline data: a message that crosses a short range shows in it") {
    TimelineDataFixture one("run until leader\nrun 60ms\n");
    for (const Event& event : one.Events()) {
        const MessageEvent* message = MessageOf(event, MessageFate::kDelivered);
        if (message == nullptr || event.at - message->sent_at < 2'000) continue;
        const double middle = static_cast<double>(event.at + message->sent_at) / 2;
        CHECK(LineOf(one.Look(middle - 10, middle + 10), event.id) != nullptr);
        break;
    }
}

TEST_CASE("timeline data: marks stand where elections, faults and commands were") {
    TimelineDataFixture one(
        "run until leader\nrun 50ms\npause S2\nrun 20ms\nresume S2\nrun 20ms\nisolate S3\n"
        "run 30ms\nheal\nrun 20ms\ncrash S4\nrun 20ms\nrestart S4\nput x 1\nrun 60ms\n");
    const TimelineData& data = one.Look();
    const auto elected = MarksOf(data, SummaryKind::kRole);
    REQUIRE(elected.size() == 1);
    CHECK(elected[0].server_number == raft::Number(*one.history.cluster().leader()));
    CHECK(elected[0].term == 1);
    for (const auto& [kind, server] : {std::pair{SummaryKind::kPause, 2},
                                       {SummaryKind::kResume, 2},
                                       {SummaryKind::kCrash, 4},
                                       {SummaryKind::kRestart, 4}}) {
        REQUIRE(MarksOf(data, kind).size() == 1);
        CHECK(MarksOf(data, kind)[0].server_number == server);
    }
    CHECK(!MarksOf(data, SummaryKind::kCut).empty());
    CHECK(!MarksOf(data, SummaryKind::kHeal).empty());
    CHECK(MarksOf(data, SummaryKind::kCommit).size() >= 5);
    std::vector<std::string> actions;
    for (const TimelineMark& mark : MarksOf(data, SummaryKind::kCommand))
        actions.push_back(mark.name);
    // `restart` and `put` were given at one moment and share a mark.
    CHECK(actions == std::vector<std::string>{"pause S2", "resume S2", "isolate S3", "heal",
                                              "crash S4", "restart S4"});
}

TEST_CASE("timeline data: an action's mark refers to its command event") {
    TimelineDataFixture one(
        "at 30ms crash S5\nrun 30ms\ncrash S4\nrun 40ms\nsay \"look\"\ncrash S3\nrun 10ms\n");
    const auto actions = MarksOf(one.Look(), SummaryKind::kCommand);
    for (const TimelineMark& mark : actions) {
        const auto events = one.history.Events(0, mark.event, mark.event);
        REQUIRE(events.size() == 1);
        const auto* command = std::get_if<raft::sim::CommandEvent>(&events[0].body);
        REQUIRE(command != nullptr);
        if (mark.merged_count == 1 && !mark.name.empty()) CHECK(command->text == mark.name);
    }
    CHECK(actions.back().name == "crash S3");
}

TEST_CASE("timeline data: bookmarks and forks have marks on the branches that contain them") {
    TimelineDataFixture one(
        "run 100ms\nbookmark \"the split\"\nrun 100ms\ngoto 50ms\nbranch what-if\nrun 100ms\n");
    using Of = TimelineMark::Source;
    auto forks = PlacesOf(one.Look(), Of::kBranch);
    REQUIRE(forks.size() == 1);
    CHECK(forks[0].name == "main");
    CHECK(forks[0].at == 50'000);
    CHECK(PlacesOf(one.Look(), Of::kBookmark).empty());  // It lies behind the fork.

    one.Do("switch main\n");
    forks = PlacesOf(one.Look(0, 200'000), Of::kBranch);
    REQUIRE(forks.size() == 1);
    CHECK(forks[0].name == "what-if");
    const auto bookmarks = PlacesOf(one.Look(0, 200'000), Of::kBookmark);
    REQUIRE(bookmarks.size() == 1);
    CHECK(bookmarks[0].name == "the split");
    CHECK(bookmarks[0].event == 0);
}

TEST_CASE("timeline data: a branch shows its own future behind the fork, not the old one") {
    TimelineDataFixture one("run until leader\nrun 100ms\ncrash S1\nrun 500ms\n");
    const raft::sim::Position before = one.history.branches()[0].actions.at(0).position;
    CHECK(one.Look().lanes[0].back().role == DisplayRole::kDown);
    one.history.Go({0, before});
    one.Do("pause S1\nrun 500ms\n");
    const TimelineData& data = one.Look();
    CHECK(data.lanes[0].back().role == DisplayRole::kPaused);
    CHECK(data.lanes[0].front().start_time == 0);
    CHECK(MarksOf(data, SummaryKind::kCrash).empty());
    for (const Event& event : one.Events()) {
        if (MessageOf(event, MessageFate::kDelivered) == nullptr) continue;
        const TimelineLine* line = LineOf(data, event.id);
        if (line != nullptr) CHECK(line->ends_at == event.at);
    }
}

TEST_CASE("timeline data: messages on the same pixels are merged into one line with a count") {
    TimelineDataFixture one("cluster 3\nrun until leader\nload 100/s\nrun 3s\n");
    one.pixels = 100;
    const TimelineData& data = one.Look();
    CHECK(data.message_lines.size() < data.message_count);
    CHECK(Messages(data) == data.message_count);
    CHECK_FALSE(data.omits_messages);
}

TEST_CASE("timeline data: dense traffic is omitted, except for highlighted lines") {
    TimelineDataFixture one("cluster 7\nrun until leader\nload 400/s\nrun 6s\n");
    one.pixels = 4000;
    CHECK(one.Look().message_lines.empty());
    CHECK(one.Look().omits_messages);
    CHECK(MarksOf(one.Look(), SummaryKind::kRole).size() == 1);
    CHECK(MarksOf(one.Look(), SummaryKind::kCommit).empty());

    one.pointed = one.history.cluster().last_event() / 2;
    while (one.history.FindIndexed(0, one.pointed)->summary.kind != SummaryKind::kSent)
        one.pointed += 1;
    CHECK(one.Look().highlighted_event == one.pointed);
    REQUIRE(!one.Look().message_lines.empty());
    for (const TimelineLine& line : one.Look().message_lines) CHECK(line.highlighted);
    CHECK(one.Look().omits_messages);
}

TEST_CASE("timeline data: an event's cone is exactly its causes and its effects") {
    TimelineDataFixture one("run until leader\nrun 50ms\nput x 1\nrun 100ms\nput y 2\nrun 100ms\n");
    const auto events = one.Events();
    const auto found = std::find_if(events.begin(), events.end(), [](const Event& event) {
        const auto* message = MessageOf(event, MessageFate::kDelivered);
        return message != nullptr &&
               raft::TypeOf(message->message) == raft::MessageType::kAppendEntries &&
               !raft::IsHeartbeat(message->message);
    });
    REQUIRE(found != events.end());
    one.pointed = found->id;
    std::vector<bool> in_cone(events.size() + 1, false);
    for (EventId id = found->id; id != 0; id = events[id - 1].cause) in_cone[id] = true;
    for (const Event& event : events) {
        const bool follows = event.id > found->id && event.cause >= found->id;
        if (follows && in_cone[event.cause]) in_cone[event.id] = true;
    }
    std::size_t highlighted = 0;
    for (const TimelineLine& line : one.Look().message_lines) {
        if (line.in_flight) continue;
        CHECK(line.highlighted == (in_cone[line.event] || in_cone[events[line.event - 1].cause]));
        highlighted += line.highlighted ? 1 : 0;
    }
    CHECK(highlighted >= 2);
    CHECK(highlighted < one.Look().message_lines.size());
    CHECK(one.Look().caused_event_count > 0);
    for (const TimelineMark& mark : MarksOf(one.Look(), SummaryKind::kOther))
        CHECK(mark.highlighted);
    one.pointed = 0;
    CHECK(one.Look().highlighted_event == 0);
}

TEST_CASE("timeline data: cached data equals freshly computed data") {
    TimelineDataFixture one("run until leader\nload 50/s\nrun 300ms\n");
    for (const char* next :
         {"", "crash S2\n", "goto 200ms\n", "bookmark \"here\"\n", "branch other\nrun 10ms\n"}) {
        (void)one.Look(0, 400'000);
        one.Do(next);
        const TimelineData kept = one.Look(0, 400'000);
        one.maker = {};
        const TimelineData& made = one.Look(0, 400'000);
        CHECK(kept.message_lines.size() == made.message_lines.size());
        CHECK(kept.marks.size() == made.marks.size());
        CHECK(kept.message_count == made.message_count);
        CHECK(kept.lanes[0].size() == made.lanes[0].size());
    }
}

TEST_CASE("timeline axis: tick steps are 1, 2 or 5 times a unit, and far enough apart") {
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

TEST_CASE("timeline axis: labels from microseconds to hours") {
    CHECK(TickLabel(0, 40 * kMillisecond) == "0");
    CHECK(TickLabel(40 * kMillisecond, 40 * kMillisecond) == "40 ms");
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

TEST_CASE("timeline range: zooming keeps the moment under the pointer, between two bounds") {
    const TimelineRange range{200e3, 600e3};
    for (const double moment : {200e3, 350e3, 599e3}) {
        for (const double factor : {0.5, 0.8, 1.25}) {
            const TimelineRange zoomed = Zoomed(range, 10e6, moment, factor);
            CHECK(zoomed.length() == doctest::Approx(400e3 * factor));
            CHECK((moment - zoomed.start_time) / zoomed.length() ==
                  doctest::Approx((moment - range.start_time) / range.length()));
        }
    }
    CHECK(Zoomed(range, 10e6, 400e3, 1e-12).length() == doctest::Approx(10));
    CHECK(Zoomed(range, 10e6, 400e3, 1e6) == WholeRun(10e6));
    CHECK(WholeRun(10e6).Contains(0));
    CHECK(WholeRun(10e6).Contains(10e6));
    CHECK(WholeRun(0).end_time > 1);
}

TEST_CASE("timeline range: panning keeps the length and never leaves the run behind") {
    const TimelineRange range{200e3, 600e3};
    CHECK(Panned(range, 1e6, 100e3).start_time == doctest::Approx(300e3));
    for (const double by : {-1e9, -250e3, 50e3, 1e9}) {
        const TimelineRange panned = Panned(range, 1e6, by);
        CHECK(panned.length() == doctest::Approx(400e3));
        CHECK(panned.start_time >= 0);
        CHECK(panned.start_time < 1e6);
    }
}

}  // namespace render::views::timeline_data_test

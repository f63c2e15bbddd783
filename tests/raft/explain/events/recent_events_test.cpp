// Tests the event feed: the latest lines are complete and ordered, and memory is bounded.
#include "raft/explain/events/recent_events.h"

#include <doctest/doctest.h>

#include "raft/base/i18n.h"
#include "raft/explain/events/translator.h"
#include "raft/sim/commands/fault_commands.h"
#include "tests/translation_checks.h"

namespace raft::explain::recent_events_test {

namespace {

using raft::sim::Event;
using raft::sim::EventId;

// Every third event is a timer (a minor event); the others are narration.
std::vector<Event> MakeEvents(EventId first, EventId last) {
    std::vector<Event> events;
    for (EventId id = first; id <= last; ++id) {
        Event event{.id = id, .at = static_cast<raft::sim::Micros>(id) * 1000};
        if (id % 3 == 0) {
            event.server = raft::NodeId{1};
            event.body = raft::sim::TimerFired{raft::Timer::kHeartbeat};
        } else {
            event.body = raft::sim::SayEvent{raft::LocalizedText("line " + std::to_string(id))};
        }
        events.push_back(event);
    }
    return events;
}

}  // namespace

TEST_CASE("event feed: lists major events or all events, in order") {
    raft::explain::RecentEvents recent_events;
    recent_events.Add(MakeEvents(1, 6));
    const auto& few = recent_events.Lines(false);
    REQUIRE(few.size() == 4);
    CHECK(few.front().sentence == "line 1");
    CHECK(few.back().event.id == 5);
    CHECK(few.back().time_text == "5.0 ms");
    const auto& all = recent_events.Lines(true);
    REQUIRE(all.size() == 6);
    for (std::size_t i = 0; i < all.size(); ++i) CHECK(all[i].event.id == i + 1);
}

TEST_CASE("event feed: new lines are appended, and only the latest are kept") {
    raft::explain::RecentEvents recent_events;
    recent_events.Add(MakeEvents(1, 10));
    CHECK(recent_events.Lines(true).size() == 10);
    recent_events.Add(MakeEvents(11, 300));
    const auto& lines = recent_events.Lines(true);
    REQUIRE(lines.size() == raft::explain::RecentEvents::kLinesMax);
    CHECK(lines.back().event.id == 300);
    CHECK(lines.front().event.id == 300 - raft::explain::RecentEvents::kLinesMax + 1);
    CHECK(recent_events.OmittedEventCount(true) == 300 - raft::explain::RecentEvents::kLinesMax);
    recent_events.Add(MakeEvents(301, 303));
    CHECK(recent_events.Lines(true).back().event.id == 303);
    CHECK(recent_events.Lines(true).size() == raft::explain::RecentEvents::kLinesMax);
}

TEST_CASE("event feed: a long run evicts old events") {
    raft::explain::RecentEvents recent_events;
    constexpr EventId kEvents = 100'000;
    for (EventId id = 1; id < kEvents; id += 1000) recent_events.Add(MakeEvents(id, id + 999));
    CHECK(recent_events.Find(1) == nullptr);
    REQUIRE(recent_events.Find(kEvents) != nullptr);
    CHECK(recent_events.Find(kEvents)->id == kEvents);
    CHECK(recent_events.Find(kEvents + 1) == nullptr);
    CHECK(recent_events.Find(0) == nullptr);
}

TEST_CASE("event feed: a dropped message is kept for drawing") {
    raft::explain::RecentEvents recent_events;
    Event event{.id = 1, .at = 500};
    event.body = raft::sim::MessageEvent{.fate = raft::sim::MessageFate::kDropped, .id = 17};
    recent_events.Add({event});
    REQUIRE(recent_events.lost_messages().size() == 1);
    CHECK(recent_events.lost_messages().front().message.id == 17);
    CHECK(recent_events.lost_messages().front().at == 500);
}

TEST_CASE("event feed: a heartbeat lost to a cut link is minor, a random loss is major") {
    const auto lost = [](raft::MessageBody body, raft::sim::LossReason why) {
        Event event{.id = 1, .server = raft::NodeId{2}};
        event.body = raft::sim::MessageEvent{
            .fate = raft::sim::MessageFate::kLost,
            .id = 17,
            .message = {raft::NodeId{1}, raft::NodeId{2}, 1, std::move(body)},
            .loss_reason = why};
        return raft::explain::IsMajorEvent(event);
    };
    using raft::sim::LossReason;
    CHECK_FALSE(lost(raft::AppendEntries{}, LossReason::kCut));
    CHECK_FALSE(lost(raft::AppendEntries{}, LossReason::kReceiverDown));
    CHECK_FALSE(lost(raft::AppendEntriesReply{.success = true}, LossReason::kCut));
    CHECK(lost(raft::AppendEntries{}, LossReason::kChance));
    CHECK(lost(raft::RequestVote{}, LossReason::kCut));
    CHECK(lost(raft::AppendEntries{.entries = raft::Entries({{1, nullptr}})}, LossReason::kCut));
}

TEST_CASE("text: times are truncated, not rounded, and long ones are in seconds") {
    CHECK(raft::explain::TimeText(0) == "0.0 ms");
    CHECK(raft::explain::TimeText(412'699) == "412.6 ms");
    CHECK(raft::explain::TimeText(12'413'000) == "12.413 s");
    CHECK(raft::explain::DurationText(6'240) == "6.2 ms");
    CHECK(raft::explain::DurationText(51'900) == "51 ms");
    CHECK(raft::explain::DurationText(2'500'000) == "2.5 s");
}

TEST_CASE("text: Chinese has spaces only next to Latin text") {
    const raft::explain::Translator chinese(kChinese);
    const raft::MsgId in_term = raft::_("{server} is in term {term}");
    CHECK(chinese.Say(in_term, {{"server", "S1"}, {"term", "3"}}) == "S1 在任期 3");
    CHECK(chinese.Say(in_term, {{"server", "查理"}, {"term", "3"}}) == "查理在任期 3");
    const raft::MsgId expected = raft::_("expected \"{condition}\", but {found}");
    CHECK(chinese.Say(expected, {{"condition", "leader"}, {"found", "S1"}}) ==
          "应为“leader”，但是 S1");
    CHECK(raft::explain::Translator().Say(raft::_("{S1 S2} and {n}"), {{"n", "3"}}) ==
          "{S1 S2} and 3");
}

TEST_CASE("text: classroom labels preserve plurals, capitals, property names and commands") {
    const auto said = [](const char* text, raft::Language language) {
        return raft::explain::RelabelForClass(text, language);
    };
    CHECK(said("Leaders of two terms: S3's logs, S12's log.", raft::Language::kEnglish) ==
          "Class monitors of two school terms: Charlie's notebooks, S12's notebook.");
    const std::string same =
        "Leader Completeness holds in currentTerm; bug commit-own-log; \"crash S3\"";
    CHECK(said(same.c_str(), raft::Language::kEnglish) == same);
    CHECK(said("S3 当选任期 4 的领导者，S1 的日志更旧", kChinese) ==
          "查理当选学期 4 的班长，爱丽丝的笔记本更旧");
    raft::sim::Event event;
    event.body = raft::sim::CommandEvent{raft::sim::Crash{raft::NodeId{3}}};
    CHECK(raft::explain::Translator(raft::Language::kEnglish, true).Describe(event).text ==
          "Charlie was made to crash.");
}

}  // namespace raft::explain::recent_events_test

// Tests the speeds of playback, and the line of milestones. For the pace, see
// tests/app/core/runs/pacing_test.cpp.
#include "raft/explain/captions/playback.h"

#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "raft/explain/facts/fact.h"

namespace raft::explain::playback_test {

namespace {

// The virtual time of one real second, cut into `frames` frames of whole microseconds.
Micros SecondIn(int frames, Speed speed, double pace) {
    Playback playback;
    playback.SetSpeed(speed);
    playback.Play();
    Micros virtual_time = 0;
    Micros before = 0;
    for (int i = 1; i <= frames; ++i) {
        const Micros now = kSecond * i / frames;
        virtual_time += playback.Take(now - before, pace);
        before = now;
    }
    return virtual_time;
}

Fact Crash(EventId event, std::uint32_t server) {
    return {.body = facts::Crashed{{.change = LifecycleChange::kCrashed}},
            .event = event,
            .at = static_cast<Micros>(event),
            .servers = {NodeId{server}}};
}

}  // namespace

TEST_CASE("playback: a second gives the same virtual time at 7, 10, 60 and 240 frames") {
    for (const int frames : {1, 7, 10, 60, 240}) {
        CAPTURE(frames);
        for (const int speed : {1, 3, 50, 333, 1000, 10'000})
            CHECK(SecondIn(frames, FixedSpeed(speed / 1000.0), 0.02) == speed * 1000);
        CHECK(SecondIn(frames, {2}, 0.02) == 40'000);
        CHECK(SecondIn(frames, {0.5}, 0.0001) == 50);
    }
}

TEST_CASE("playback: no time passes while paused, and none is caught up afterwards") {
    Playback playback;
    CHECK(playback.Take(kSecond, 0.05) == 0);
    playback.Play();
    CHECK(playback.Take(1000, 0.05) == 50);
    playback.Pause();
    CHECK(playback.Take(kSecond, 0.05) == 0);
}

TEST_CASE("playback: a change of speed keeps the accumulated fraction of a microsecond") {
    Playback playback;
    playback.Play();
    playback.SetSpeed(FixedSpeed(0.5));
    CHECK(playback.Take(1, 1) == 0);  // Half a microsecond.
    playback.SetSpeed({});
    CHECK(playback.Take(2, 0.25) == 1);  // The other half.
}

TEST_CASE("playback: Faster and Slower go through the presets, and stop at their ends") {
    std::string texts;
    for (std::size_t i = 0; i < kSpeedPresets.size(); ++i) {
        const Speed speed = kSpeedPresets[i];
        texts += SpeedText(speed).english() + " ";
        CHECK(Faster(speed) == kSpeedPresets[std::min(i + 1, kSpeedPresets.size() - 1)]);
        CHECK(Slower(speed) == kSpeedPresets[i > 0 ? i - 1 : 0]);
    }
    CHECK(texts == "½× 1× 2× 4× Real time ");
    // These come only from --speed.
    CHECK(SpeedText(FixedSpeed(0.05)).english() == "0.05 s/s");
    CHECK(Faster(FixedSpeed(0.05)) == FixedSpeed(0.1));
    CHECK(Faster(FixedSpeed(0.5)) == kRealTime);
    CHECK(Faster(FixedSpeed(8)) == FixedSpeed(10));
    CHECK(Slower(FixedSpeed(5)) == FixedSpeed(2.5));
    CHECK(Slower(FixedSpeed(0.001)) == FixedSpeed(0.001));
}

TEST_CASE("milestone line: it stays until it has been read, and then skips to the latest") {
    MilestoneLine line;
    std::vector<Fact> past;
    const auto text_after = [&](Micros real_time) {
        line.Update(past, std::nullopt, real_time);
        return line.text().english();
    };
    CHECK(text_after(0) == "");
    past = {Crash(10, 1)};
    CHECK(text_after(1) == "S1 crashed.");
    past = {Crash(10, 1), Crash(20, 2), Crash(30, 3), {.body = facts::Campaigned{}, .event = 40}};
    CHECK(text_after(MilestoneLine::kDurationMin - 1) == "S1 crashed.");
    CHECK(text_after(1) == "S3 crashed.");
    // The script goes back in time.
    past.resize(2);
    CHECK(text_after(1) == "S2 crashed.");
    past.clear();
    CHECK(text_after(1) == "");
}

}  // namespace raft::explain::playback_test

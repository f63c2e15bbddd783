// Tests playback speed: virtual time depends only on elapsed real time, not on the frame rate.
#include "render/views/speed.h"

#include <doctest/doctest.h>

namespace app::playback_test {

namespace {

using raft::sim::Micros;

// The virtual time of one real second, cut into `frames` frames of whole microseconds.
Micros SecondIn(int frames, render::Speed speed) {
    render::Playback playback;
    playback.SetSpeed(speed);
    playback.Play();
    Micros virtual_time = 0;
    Micros before = 0;
    for (int i = 1; i <= frames; ++i) {
        const Micros now = raft::sim::kSecond * i / frames;
        virtual_time += playback.Take(now - before);
        before = now;
    }
    return virtual_time;
}

}  // namespace

TEST_CASE("playback: a second gives the same virtual time at 7, 10, 60 and 240 frames") {
    for (const render::Speed speed : {render::Speed{1}, render::Speed{3}, render::Speed{50},
                                      render::Speed{333}, render::Speed{1000}, render::kSpeedMax}) {
        INFO(speed);
        for (const int frames : {1, 7, 10, 60, 240}) CHECK(SecondIn(frames, speed) == speed * 1000);
    }
}

TEST_CASE("playback: no time passes while paused, and none is caught up afterwards") {
    render::Playback playback;
    CHECK(playback.Take(raft::sim::kSecond) == 0);
    playback.Play();
    CHECK(playback.Take(1000) == render::kSpeedDefault);
    playback.Pause();
    CHECK(playback.Take(raft::sim::kSecond) == 0);
}

TEST_CASE("playback: a change of speed keeps the fraction that has been gathered") {
    render::Playback playback;
    playback.Play();
    playback.SetSpeed(500);
    CHECK(playback.Take(1) == 0);  // Half a microsecond.
    playback.SetSpeed(250);
    CHECK(playback.Take(2) == 1);  // The other half.
}

TEST_CASE("playback: a speed is limited to what the clock can do") {
    CHECK(render::SpeedFrom(0.02) == 20);
    CHECK(render::SpeedFrom(0) == render::kSpeedMin);
    CHECK(render::SpeedFrom(-3) == render::kSpeedMin);
    CHECK(render::SpeedFrom(1e9) == render::kSpeedMax);
    CHECK(render::ToDouble(20) == doctest::Approx(0.02));
}

TEST_CASE("playback: a speed is written as a fraction below 1, as a number above") {
    CHECK(render::SpeedText(1) == "1/1000×");
    CHECK(render::SpeedText(20) == "1/50×");
    CHECK(render::SpeedText(500) == "1/2×");
    CHECK(render::SpeedText(1000) == "1×");
    CHECK(render::SpeedText(2500) == "2.5×");
    CHECK(render::SpeedText(10'000) == "10×");
}

}  // namespace app::playback_test

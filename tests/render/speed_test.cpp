// Tests the playback speed steps from 1/1000 to 10, by key and by slider.
#include "render/views/speed.h"

#include <doctest/doctest.h>

namespace render::speed_test {

TEST_CASE("speed: faster and slower walk the same steps and stop at the ends") {
    int steps = 0;
    double speed = kSlowest;
    while (speed < kFastest) {
        const double next = Faster(speed);
        REQUIRE(next > speed);
        CHECK(Slower(next) == doctest::Approx(speed));
        speed = next;
        ++steps;
    }
    CHECK(steps == 12);
    CHECK(Faster(kFastest) == doctest::Approx(kFastest));
    CHECK(Slower(kSlowest) == doctest::Approx(kSlowest));
}

TEST_CASE("speed: one between two steps goes to the neighbours") {
    CHECK(Faster(0.3) == doctest::Approx(0.5));
    CHECK(Slower(0.3) == doctest::Approx(0.2));
}

TEST_CASE("speed: the slider spans the whole range and preserves every step") {
    CHECK(SpeedToSlider(kSlowest) == doctest::Approx(0));
    CHECK(SpeedToSlider(kFastest) == doctest::Approx(1));
    CHECK(SliderToSpeed(-1) == doctest::Approx(kSlowest));
    CHECK(SliderToSpeed(2) == doctest::Approx(kFastest));
    for (double speed = kSlowest; speed < kFastest; speed = Faster(speed)) {
        CHECK(SliderToSpeed(SpeedToSlider(speed)) == doctest::Approx(speed));
    }
}

}  // namespace render::speed_test

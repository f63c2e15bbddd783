// Goal:   who leaves a lesson to try something finds what the lesson showed.
// Method: a hand opens a lesson after a scenario that wishes for another view.
#include <doctest/doctest.h>

#include "app/session/scenarios.h"
#include "tests/screen/hand.h"

namespace app::laboratory_test {

TEST_CASE("laboratory: behind a lesson stand the ring and the logs, whatever was open before") {
    Session session{LoadScript("first-election").value()};
    render::UiState ui;
    Hand hand{session, ui};
    REQUIRE(ui.dock_view == render::ViewById("terms"));
    session.Apply(render::OpenScenario{"lesson-04-when-is-it-done"});
    hand.Picture();
    session.Apply(render::NarratorRequest{render::NarratorRequest::Wish::kFreely});
    hand.Picture();
    CHECK(ui.dock_view == render::ViewById("logs"));
    // Another choice stays.
    ui.dock_view = render::ViewById("terms");
    hand.Picture();
    CHECK(ui.dock_view == render::ViewById("terms"));
}

}  // namespace app::laboratory_test

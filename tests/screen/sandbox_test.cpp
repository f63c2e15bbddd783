// Tests that leaving a lesson for the sandbox keeps the lesson's view, even after a scenario that
// asked for another.
#include <doctest/doctest.h>

#include "app/session/scenarios.h"
#include "tests/screen/input_driver.h"

namespace app::sandbox_test {

TEST_CASE("sandbox: after a lesson it shows the ring and the logs") {
    session::Session session{session::LoadScript("first-election").value()};
    views::UiState ui;
    InputDriver driver{session, ui};
    REQUIRE(ui.dock_view == views::ViewById("terms"));
    session.Apply(views::OpenScenario{"lesson-04-log-replication"});
    driver.DrawFrame();
    session.Apply(views::NarratorRequest{views::NarratorRequest::Wish::kFreely});
    driver.DrawFrame();
    CHECK(ui.dock_view == views::ViewById("logs"));
    // A later choice by the user is kept.
    ui.dock_view = views::ViewById("terms");
    driver.DrawFrame();
    CHECK(ui.dock_view == views::ViewById("terms"));
}

}  // namespace app::sandbox_test

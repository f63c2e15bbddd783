// Tests the job dialog: it shows progress and the result, and the job can be cancelled at any time.

#include <doctest/doctest.h>

#include <vector>

#include "tests/render/find_item.h"

namespace render::views::job_dialog_test {

namespace {

using Intents = std::vector<Intent>;

Intents ClickInDialog(HeadlessScreen& screen, const char* id) {
    return ClickItem(screen, WindowRect("###work-sheet"), {id});
}

}  // namespace

TEST_CASE("job dialog: the fuzzer shows its progress and its result") {
    HeadlessScreen screen;
    FuzzProgress runs{.total_runs = 2000, .completed_runs = 812};
    screen.app_state.fuzz_progress = &runs;
    screen.Frame();
    screen.Frame();
    CHECK(screen.ShowsText("Testing your Raft with random faults"));
    CHECK(screen.ShowsText("812 of 2,000 runs"));
    CHECK(ClickInDialog(screen, "###end-work") == Intents{CancelJob{}});

    runs.found_failure = true;
    runs.violated_property = raft::Property::kLogMatching;
    screen.Frame();
    CHECK(screen.ShowsText("Your Raft failed in run 812"));
    CHECK_FALSE(screen.ShowsText("Once the faults stop"));
    CHECK(ClickInDialog(screen, "###end-work") == Intents{ChangeAnswer{}});
    CHECK(ClickInDialog(screen, "###open-found") == Intents{OpenFailingRun{}});
    runs = {.total_runs = 2000, .completed_runs = 2000};
    screen.Frame();
    CHECK(screen.ShowsText("No property was violated"));
    runs = {.total_runs = 2000, .completed_runs = 9, .cancelled = true};
    screen.Frame();
    CHECK(screen.ShowsText("9 of 2,000 runs"));
}

TEST_CASE("job dialog: Escape cancels the job, and other shortcuts are blocked") {
    HeadlessScreen screen;
    screen.app_state.job_cluster = &screen.history.cluster();
    screen.Frame();
    screen.Frame();
    CHECK(screen.ShowsText("Restoring the session"));
    CHECK(screen.Press(ImGuiKey_P).empty());
    CHECK(screen.Press(ImGuiKey_Escape) == Intents{CancelJob{}});
}

}  // namespace render::views::job_dialog_test

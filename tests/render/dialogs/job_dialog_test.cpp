// Tests the job dialog: it shows progress, and the job can be cancelled at any time.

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

TEST_CASE("job dialog: Escape cancels the job, and other shortcuts are blocked") {
    HeadlessScreen screen;
    screen.app_state.job_cluster = &screen.history.cluster();
    screen.Frame();
    screen.Frame();
    CHECK(screen.ShowsText("Resuming your run"));
    CHECK(screen.Press(ImGuiKey_P).empty());
    CHECK(ClickInDialog(screen, "###end-work") == Intents{CancelJob{}});
    CHECK(screen.Press(ImGuiKey_Escape) == Intents{CancelJob{}});
}

}  // namespace render::views::job_dialog_test

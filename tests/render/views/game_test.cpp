// Tests the UI of the sandbox games in each state: the status strip and the dialog that lists
// rules.
#include <doctest/doctest.h>

#include "render/views/views.h"
#include "tests/render/find_item.h"

namespace render::views::game_test {

namespace {

using Intents = std::vector<Intent>;
using raft::Bug;

constexpr Rect kScreen{{0, 0}, {1280, 720}};

struct GameScreen : HeadlessScreen {
    explicit GameScreen(raft::course::Game::Kind kind) {
        app_state.game.kind = kind;
        app_state.game.discoverable_rule_count = 12;
        app_state.game.hidden_bug_game_id = "7";
        Frame();
        Frame();
    }
    Intents Click(std::initializer_list<const char*> id) { return ClickItem(*this, kScreen, id); }
};

}  // namespace

TEST_CASE("challenge: the strip counts blocking rules, and the dialog replays each") {
    GameScreen screen(raft::course::Game::Kind::kChallenge);
    CHECK(screen.ShowsText("You score a point for each rule"));
    CHECK(screen.ShowsText("Score: 0 of 12 rules"));

    screen.app_state.game.prevented_violations = {
        {Bug::kForgetVote, raft::LocalizedText("S1 and S2 lead")}};
    screen.Frame();
    CHECK(screen.ShowsText("Latest: A server persists its vote before it replies."));
    CHECK(screen.Click({"###open-game"}).empty());
    CHECK(screen.ShowsText("Without this rule: S1 and S2 lead."));
    CHECK(screen.Click({"###see-0"}) == Intents{ReplayWithoutRule{0}});
    CHECK_FALSE(screen.ui.IsOpen(Dialog::kGame));
}

TEST_CASE("missing rule: a click guesses a rule, and a wrong guess cannot be repeated") {
    GameScreen screen(raft::course::Game::Kind::kMissing);
    CHECK(screen.ShowsText("Find the bug: which rule is missing?"));
    CHECK(screen.ShowsText("Score: 0. Each fault that you inject"));
    screen.Click({"###open-game"});
    CHECK(screen.Click({"###name-forget-vote"}) == Intents{GuessMissingRule{Bug::kForgetVote}});
    screen.app_state.game.wrong_guesses = {Bug::kForgetVote};
    screen.app_state.game.fault_count = 1;
    screen.Frame();
    CHECK(screen.ShowsText(
        "The servers follow this rule: A server persists its vote before it replies."));
    CHECK(screen.Click({"###name-forget-vote"}).empty());

    screen.app_state.game.found_bug = Bug::kRetryWithoutSession;
    screen.Frame();
    screen.Frame();
    CHECK(screen.ShowsText("Raftarium 7: bug found with a score of 1."));
    CHECK(screen.Click({"###copy-result"}) == Intents{CopyLink{}});
}

}  // namespace render::views::game_test

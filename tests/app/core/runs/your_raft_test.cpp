// Tests that the answers in the lesson your-raft become changed rules. rules_screen_test.cpp
// follows them to their verdict.
#include <doctest/doctest.h>

#include <algorithm>
#include <optional>
#include <vector>

#include "app/core/workspace/open_script.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/types/command.h"
#include "tests/app/helpers.h"

namespace app::your_raft_test {

namespace views = render::views;

namespace {

using raft::sim::Choice;
using State = raft::course::Narration::State;

std::vector<std::vector<Choice>> Questions() {
    auto loaded = core::LoadScript("your-raft");
    REQUIRE(loaded.ok());
    std::vector<std::vector<Choice>> questions;
    for (const auto& line : loaded.value().script.lines) {
        if (line.command.Is<raft::sim::Question>()) questions.emplace_back();
        const auto* const choice = line.command.As<Choice>();
        if (choice != nullptr) questions.back().push_back(*choice);
    }
    return questions;
}

void GoOn(core::Workspace& workspace, const views::WorkspaceIntent& intent) {
    workspace.Apply(intent);
    while (workspace.saved_run().narration().state == State::kAnimating) workspace.Advance(kFrame);
}

// Plays the lesson to its end with Raft's answers, except for the answer that injects `bug`.
core::Workspace AnswerRecord(std::optional<raft::Bug> bug) {
    core::Workspace workspace = core::Workspace(std::move(core::LoadScript("your-raft").value()));
    workspace.Narrate();
    for (const auto& choices : Questions()) {
        while (workspace.saved_run().narration().state == State::kWaiting)
            GoOn(workspace, views::PageRequest{});
        REQUIRE(workspace.saved_run().narration().state == State::kQuestion);
        const auto answer = std::find_if(choices.begin(), choices.end(), [&](const Choice& choice) {
            return choice.injected_bug && choice.injected_bug == bug;
        });
        const auto right = std::find_if(choices.begin(), choices.end(),
                                        [](const Choice& choice) { return !choice.injected_bug; });
        const auto given = answer != choices.end() ? answer : right;
        REQUIRE(given != choices.end());
        GoOn(workspace, views::GiveAnswer{static_cast<std::size_t>(given - choices.begin())});
    }
    REQUIRE(workspace.saved_run().narration().state == State::kEnded);
    return workspace;
}

}  // namespace

TEST_CASE("your raft: after Back, the chosen rule is selected, and not marked as tried") {
    core::Workspace workspace = AnswerRecord(std::nullopt);
    workspace.Apply(views::PageRequest{views::PageRequest::Kind::kBack});
    const auto choice = workspace.run().narration().choices.at(0);
    CHECK((choice.is_selected && !choice.was_chosen));
}

TEST_CASE("your raft: Raft's own answers change no rule, and every other answer changes its own") {
    CHECK(AnswerRecord(std::nullopt).run().narration().chosen_bugs == raft::BugSet());
    for (const auto& choices : Questions()) {
        for (const Choice& choice : choices) {
            if (!choice.injected_bug) continue;
            CAPTURE(choice.text.english());
            CHECK(AnswerRecord(choice.injected_bug).run().narration().chosen_bugs.value().List() ==
                  std::vector{*choice.injected_bug});
            // The page then has something to show, if need be as its second verdict.
            const raft::sim::BugSpec& spec = raft::sim::SpecOf(*choice.injected_bug);
            CHECK((!spec.is_harmless || spec.violates_liveness));
        }
    }
}

}  // namespace app::your_raft_test

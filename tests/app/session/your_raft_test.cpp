// Tests fuzzing a Raft variant built from the student's answers.
//
// Each non-Raft answer alone must cause a failure and be blamed for it. Raft's own answers must
// pass.
#include <doctest/doctest.h>

#include <algorithm>
#include <optional>
#include <vector>

#include "raft/sim/cluster/command.h"
#include "raft/sim/script/lesson_commands.h"
#include "tests/app/helpers.h"

namespace app::your_raft_test {

namespace views = render::views;

namespace {

using raft::sim::Choice;
using State = raft::course::Narration::State;
constexpr std::chrono::milliseconds kLong{2000};

std::vector<std::vector<Choice>> Questions() {
    auto loaded = session::LoadScript("your-raft");
    REQUIRE(loaded.ok());
    std::vector<std::vector<Choice>> questions;
    for (const auto& line : loaded.value().script.lines) {
        if (line.command.Is<raft::sim::Question>()) questions.emplace_back();
        const auto* const choice = line.command.As<Choice>();
        if (choice != nullptr) questions.back().push_back(*choice);
    }
    return questions;
}

void GoOn(session::Session& session, const views::SessionIntent& intent) {
    session.Apply(intent);
    while (session.narration().state == State::kAnimating) session.Advance(kFrame);
}

// Plays the lesson to its end with Raft's answers, except for the answer that injects `bug`.
session::Session AnswerRecord(std::optional<raft::Bug> bug) {
    session::Session session =
        session::Session(std::move(session::LoadScript("your-raft").value()));
    session.Narrate();
    for (const auto& choices : Questions()) {
        while (session.narration().state == State::kWaiting)
            GoOn(session, views::NarratorRequest{});
        REQUIRE(session.narration().state == State::kQuestion);
        const auto answer = std::find_if(choices.begin(), choices.end(), [&](const Choice& choice) {
            return choice.injected_bug && choice.injected_bug == bug;
        });
        const auto right = std::find_if(choices.begin(), choices.end(),
                                        [](const Choice& choice) { return !choice.injected_bug; });
        const auto given = answer != choices.end() ? answer : right;
        REQUIRE(given != choices.end());
        GoOn(session, views::GiveAnswer{static_cast<std::size_t>(given - choices.begin())});
    }
    REQUIRE(session.narration().state == State::kEnded);
    return session;
}

const views::FuzzProgress& RunOwnRulesFuzzer(session::Session& session) {
    session.Apply(views::StartFuzzing{session.narration().chosen_bugs.value()});
    while (!session.fuzz_job()->fuzz_progress().is_finished()) session.Advance(kFrame);
    return session.fuzz_job()->fuzz_progress();
}

}  // namespace

TEST_CASE("your raft: Raft's own answers pass the fuzzer") {
    session::Session session = AnswerRecord(std::nullopt);
    REQUIRE(session.narration().chosen_bugs);
    CHECK(session.narration().chosen_bugs->empty());
    CHECK_FALSE(RunOwnRulesFuzzer(session).found_failure);
}

TEST_CASE("your raft: every other answer fails the fuzzer, and can be corrected") {
    for (const auto& choices : Questions()) {
        for (const Choice& choice : choices) {
            if (!choice.injected_bug) continue;
            const std::string text = choice.text.english();
            CAPTURE(text);
            session::Session session = AnswerRecord(choice.injected_bug);
            const views::FuzzProgress& fuzz_progress = RunOwnRulesFuzzer(session);
            CHECK(fuzz_progress.found_failure);
            CHECK(fuzz_progress.violated_property.has_value() ==
                  fuzz_progress.liveness_statement.empty());
            CHECK(fuzz_progress.responsible_bugs == std::vector{*choice.injected_bug});

            session.Apply(views::OpenFailingRun{});
            REQUIRE(&session.visible_session() != &session);
            session.visible_session().document().FinishScript();
            CHECK_FALSE(session.visible_session().document().script_problem().has_value());
            session.Apply(views::NarratorRequest{views::NarratorRequest::Kind::kReturn});
            REQUIRE(&session.visible_session() == &session);

            session.Apply(views::ChangeAnswer{});
            CHECK(session.narration().state == State::kQuestion);
            const auto right = std::find_if(choices.begin(), choices.end(),
                                            [](const Choice& one) { return !one.injected_bug; });
            GoOn(session, views::GiveAnswer{static_cast<std::size_t>(right - choices.begin())});
            REQUIRE(session.narration().state == State::kEnded);
            CHECK(session.narration().chosen_bugs->empty());
        }
    }
}

}  // namespace app::your_raft_test

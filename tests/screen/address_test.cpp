// Tests the addresses of the web app, and the progress that its tabs share.
//
// tests/web/page.js tests the same in a browser, with its history and storage.
#include "app/core/workspace/address.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "app/core/scripts/link.h"
#include "app/core/scripts/scenarios.h"
#include "raft/base/text.h"
#include "tests/screen/input_driver.h"

namespace app::address_test {

namespace {

using State = raft::course::Narration::State;

const std::string kLessonId = "lesson-01-leader-election";
constexpr const char* kOwnLesson = R"(# lesson: X
cluster 3
say "Three servers."
run 1ms
ask "How many are a majority?"
choice "Two" right
choice "Three" wrong
say "Two are."
)";

struct Tab {
    core::Workspace workspace{core::LoadBuiltin(core::kDefaultScenario).value()};
    views::UiState ui{.settings = {.reduced_motion = true}};
    InputDriver driver{workspace, ui};

    void Settle() {
        workspace.FinishWork();
        while (workspace.run().narration().state == State::kAnimating)
            workspace.Apply(views::PageRequest{});
        driver.DrawFrame(0);
    }
    void Open(const std::string& link) {
        REQUIRE(core::OpenLink(workspace, ui, link, {.is_for_student = true}).ok());
        Settle();
    }
    void Do(const views::WorkspaceIntent& intent) {
        workspace.Apply(intent);
        Settle();
    }
    [[nodiscard]] std::string Address() const { return core::AddressOf(workspace, ui); }
};

}  // namespace

TEST_CASE("address: each page has one, which leads back to it in any order") {
    for (const std::string id :
         {"lesson-09-leader-completeness", "practice:who-can-win:7:2", "leader-crash"}) {
        CAPTURE(id);
        Tab tab;
        tab.Open("#" + id);
        std::vector<std::pair<std::string, std::string>> pages;  // The address and the text.
        const auto page = [&] {
            const raft::course::Narration narration = tab.workspace.saved_run().narration();
            // A task's text is its explanation once the solution has been played.
            const bool is_task =
                narration.state == State::kTask || narration.state == State::kTaskDone;
            return std::pair(tab.Address(), (is_task ? "" : narration.text.english()) +
                                                narration.prompt.english());
        };
        for (; tab.workspace.saved_run().narration().page <
               tab.workspace.saved_run().narration().page_count;
             tab.Do(views::PageRequest{})) {
            if (pages.empty() || pages.back().first != tab.Address()) pages.push_back(page());
        }
        REQUIRE_FALSE(pages.empty());
        for (std::size_t i = 0; i < pages.size(); ++i) {
            if (i % 7 == 3) tab.Open("#open=sandbox");
            const auto& wanted = pages[i * 11 % pages.size()];
            tab.Open(wanted.first);
            CHECK(page() == wanted);
        }
    }
}

TEST_CASE("address: the start page, the exam and the rules leave the run alone") {
    Tab tab;
    tab.Open("#open=sandbox");
    tab.Do(views::RunCommandText{"crash S2"});
    for (const char* const address :
         {"#", "#open=exam", "#open=rules", "#figure-8&page=2", "#open=sandbox"}) {
        tab.Open(address);
        CHECK(tab.Address() == address);
    }
    CHECK_FALSE(tab.workspace.saved_run().cluster().servers()[1].up());
}

TEST_CASE("address: it neither finishes a lesson nor counts as an attempt") {
    Tab tab;
    tab.Open("#" + kLessonId + "&page=end");
    tab.Settle();
    REQUIRE(tab.workspace.saved_run().narration().state == State::kEnded);
    for (const char* const page : {"&page=2", "&page=end"}) tab.Open("#" + kLessonId + page);
    CHECK(tab.ui.progress.completed_ids.empty());
    tab.Do(views::PageRequest{views::PageRequest::Kind::kBack});
    while (tab.workspace.saved_run().narration().state != State::kEnded)
        tab.Do(views::PageRequest{});
    CHECK(tab.ui.progress.completed_ids.contains(kLessonId));
    tab.Open("#practice:who-can-win:7:2&page=end");
    tab.Settle();
    CHECK(tab.ui.progress.ResultOf("practice:who-can-win:7:2") == nullptr);
}

TEST_CASE("address: it leads to any page of a teacher's lesson") {
    const std::string link = core::FormatLink({.embedded_script = kOwnLesson, .page = 3});
    Tab tab;
    tab.Open(link);
    CHECK(tab.Address() == link);
}

TEST_CASE("address: the answer to a question that it has skipped is not called the student's") {
    Tab tab;
    tab.Open("#" + kLessonId + "&page=8");
    const auto choices = tab.workspace.saved_run().narration().judged_answer.choices;
    REQUIRE_FALSE(choices.empty());
    CHECK(std::ranges::none_of(choices, &raft::course::Narration::Choice::was_chosen));
    CHECK(tab.ui.progress.CurrentLesson().empty());
    tab.Open("#lesson-07-log-repair&page=3");
    tab.Do(views::GiveAnswer{2});
    CHECK(tab.workspace.saved_run().narration().judged_answer.choices.at(2).was_chosen);
}

TEST_CASE("address: an answer on the page that it names moves the student's place") {
    Tab tab;
    tab.Open("#" + kLessonId + "&page=7");
    tab.Do(views::GiveAnswer{0});
    CHECK(tab.ui.progress.CurrentLesson() == kLessonId);
}

TEST_CASE(
    "address: a lesson from a file has that of the start page, and survives an Undo too many in "
    "its task") {
    Tab tab;
    tab.Open("#figure-8");
    const std::string_view text = *core::FindScenario(kLessonId);
    tab.workspace.Open(core::OpenScriptText("homework.raft", text));
    tab.workspace.run().GoToPage(9);
    REQUIRE(tab.workspace.saved_run().lesson().lesson_runner().waits_for_action());
    CHECK(tab.Address() == "#");
    for (const char* const command : {"crash S1", "undo", "undo"})
        tab.Do(views::RunCommandText{command});
    CHECK(tab.workspace.saved_run().narration().page == 9);
}

}  // namespace app::address_test

// Tests that a student's place in a lesson survives an edit of that lesson.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "app/core/scripts/link.h"
#include "app/core/workspace/address.h"
#include "app/core/workspace/learning.h"
#include "app/core/workspace/start.h"
#include "app/shell/dispatch.h"
#include "raft/base/text.h"
#include "tests/app/workspace_fixtures.h"

namespace app::edited_lesson_test {

namespace {

using State = raft::course::Narration::State;

std::string LessonText(int page_count, const std::string& word, const std::string& title = "Own") {
    std::string text = "# title: " + title + "\n# lesson: X\ncluster 3\n";
    for (int page = 1; page <= page_count; ++page)
        text += "say \"" + word + " " + std::to_string(page) + ".\"\n";
    return text;
}

enum class Medium : std::uint8_t { kFile, kAddress, kLink };

struct Student {
    // Opens `text` in a new window, with the progress of the earlier ones.
    void Open(Medium medium, const std::string& text, std::size_t linked_page = 0) {
        folder.Write("own.raft", text);
        workspace = core::Workspace(core::SandboxScript());
        workspace.NarrateLaterScripts();
        ui = {.progress = ui.progress};
        core::Link link{.page = linked_page};
        if (medium == Medium::kAddress) link.script_url = "https://example.org/own.raft";
        if (medium == Medium::kLink) link.embedded_script = text;
        if (medium == Medium::kFile) {
            workspace.Open(views::OpenScenario{folder.At("own.raft")}, ui.progress);
        } else {
            (void)core::OpenLink(workspace, ui, core::FormatLink(link),
                                 {.is_for_student = true, .downloads = {{link.script_url, text}}});
        }
        Settle();
    }
    void Settle() {
        workspace.FinishWork();
        core::NoteProgress(workspace, ui);
    }
    void TurnTo(std::size_t page) {
        while (narration().page < page || narration().state == State::kAnimating) {
            workspace.run().lesson().NextPage();
            Settle();
        }
    }
    [[nodiscard]] raft::course::Narration narration() const { return workspace.run().narration(); }

    TempDir folder{};
    core::Workspace workspace{core::SandboxScript()};
    views::UiState ui{};
};

}  // namespace

TEST_CASE("edited lesson: it continues at the same page, or at its last one") {
    for (const Medium medium : {Medium::kFile, Medium::kAddress, Medium::kLink}) {
        CAPTURE(medium);
        Student student;
        student.Open(medium, LessonText(6, "Page"));
        student.TurnTo(5);
        student.Open(medium, LessonText(8, "Reworded"));
        CHECK(student.narration().text.english() == "Reworded 5.");
        student.Open(medium, LessonText(3, "Shorter"));
        CHECK(student.narration().text.english() == "Shorter 3.");
        CHECK(student.narration().state != State::kEnded);
    }
}

TEST_CASE("edited lesson: a file keeps its place in another folder") {
    Student student;
    student.Open(Medium::kFile, LessonText(6, "Page"));
    student.TurnTo(5);
    Student elsewhere{.ui = {.progress = student.ui.progress}};
    elsewhere.Open(Medium::kFile, LessonText(6, "Reworded"));
    CHECK(elsewhere.narration().page == 5);
}

TEST_CASE("edited lesson: the desktop program resumes a link, as the web app does") {
    Student student;
    student.Open(Medium::kLink, LessonText(6, "Page"));
    student.TurnTo(5);
    const core::Link link{.embedded_script = LessonText(6, "Reworded")};
    const std::string text = core::FormatLink(link);
    for (const bool starts_afresh : {false, true}) {
        const core::StartOptions options{.file = text, .starts_afresh = starts_afresh};
        student.workspace = std::move(core::StartWorkspace(options, student.ui, "").value());
        student.workspace.FinishWork();
        CHECK(student.narration().page == (starts_afresh ? 1 : 5));
    }
    student.workspace = core::Workspace(core::SandboxScript());
    shell::Dispatch(views::Intent(views::OpenScenario{text}), student.workspace, student.ui, {});
    student.workspace.FinishWork();
    CHECK(student.narration().page == 5);
}

TEST_CASE("edited lesson: one that is finished on another device is finished after the import") {
    Student laptop;
    Student phone;
    for (Student* const student : {&laptop, &phone}) {
        student->Open(Medium::kAddress, LessonText(3, "Page"));
        student->TurnTo(2);
    }
    phone.TurnTo(3);
    phone.workspace.run().lesson().NextPage();
    phone.Settle();
    REQUIRE(phone.narration().state == State::kEnded);
    laptop.ui.progress.Import(phone.ui.progress);
    CHECK(core::PlaceIn(laptop.workspace.run().script(), laptop.ui.progress).page == 0);
}

TEST_CASE("edited lesson: a chosen rule stays with its question") {
    const std::string text(*core::FindScenario(raft::course::kFinalLessonId));
    Student student;
    student.Open(Medium::kAddress, text);
    student.TurnTo(2);
    for (int i = 0; i < 3; ++i) {
        student.workspace.Apply(views::GiveAnswer{1});
        student.TurnTo(0);
    }
    student.Settle();
    const auto chosen = [&] {
        return student.workspace.run().lesson().lesson_runner().ChosenBugs();
    };
    const raft::BugSet before = chosen().value();
    REQUIRE_FALSE(before.empty());
    student.Open(Medium::kAddress, raft::ReplaceAll(text, "\ncluster ", "\nseed 1\ncluster "));
    CHECK(chosen() == before);
}

TEST_CASE("edited lesson: the address of a page that is gone leads to the last one") {
    Student student;
    student.Open(Medium::kAddress, LessonText(3, "Shorter"), 5);
    CHECK(student.narration().text.english() == "Shorter 3.");
    student.Open(Medium::kAddress, LessonText(3, "Shorter"), core::kLinkLastPage);
    CHECK(student.narration().state == State::kEnded);
}

TEST_CASE("edited lesson: links with other titles, or with none, are other lessons") {
    for (const char* const title : {"Week 1", ""}) {
        Student student;
        student.Open(Medium::kLink, LessonText(6, "Page", title));
        student.TurnTo(5);
        student.Open(Medium::kLink, LessonText(6, "Other", *title == '\0' ? "" : "Week 2"));
        CHECK(student.narration().page == 1);
        student.Open(Medium::kLink, LessonText(6, "Page", title));
        CHECK(student.narration().page == 5);
    }
}

TEST_CASE("edited lesson: a solution that no longer fits is replaced by the author's, in silence") {
    const std::string text = R"(# lesson: X
cluster 3
say "Three servers."
run 1ms
task "Crash a server." until running 2 allows crash
crash S1
done
say "Two are left."
say "The end."
)";
    Student student;
    student.Open(Medium::kAddress, text);
    student.TurnTo(2);
    student.workspace.Apply(views::RunCommandText{"crash S3"});
    student.Settle();
    student.TurnTo(4);
    const auto is_up = [&](std::size_t slot) {
        return student.workspace.run().cluster().servers()[slot].up();
    };

    // The solution stays with its task. It is no answer to a question that moves to its line.
    const char* const question = "ask \"Who?\"\nchoice S2 half says \"Again.\"\nchoice S1 right";
    for (const char* const opening : {"say \"Reworded.\"", "run 1ms\nsay \"Longer.\"", question}) {
        CAPTURE(opening);
        student.Open(Medium::kAddress, raft::ReplaceAll(text, "say \"Three servers.\"", opening));
        CHECK(student.narration().page == 4);
        CHECK((is_up(0) && !is_up(2)));
    }
    const std::string smaller = raft::ReplaceAll(text, "cluster 3", "cluster 2");
    const std::string other_goal = raft::ReplaceAll(text, "running 2", "S1 crashed");
    const std::string refused = raft::ReplaceAll(other_goal, "run 1ms", "crash S3");
    const std::string ruled_out =
        raft::ReplaceAll(text, "crash S1", "fail S3 crashed says \"Not S3.\"\ncrash S1");
    for (const std::string& edited :
         {raft::ReplaceAll(smaller, "running 2", "running 1"), other_goal, refused, ruled_out}) {
        CAPTURE(edited);
        student.Open(Medium::kAddress, edited);
        CHECK(student.narration().text.english() == "The end.");
        CHECK_FALSE(is_up(0));
        CHECK(student.workspace.run().document().notice().tone != raft::explain::Tone::kBad);
    }
    student.Open(Medium::kAddress, other_goal);
    CHECK(is_up(2));
    // On the task's own page, the student begins again.
    for (const std::string& edited : {other_goal, refused, ruled_out}) {
        CAPTURE(edited);
        student.Open(Medium::kAddress, edited, 2);
        CHECK(student.narration().state == State::kTask);
        CHECK(is_up(2) == (edited != refused));
        CHECK(student.workspace.run().document().notice().tone != raft::explain::Tone::kBad);
    }
}

TEST_CASE("edited lesson: no page of a built-in lesson is taken for one that is gone") {
    for (const core::Scenario& lesson : core::Scenarios()) {
        if (lesson.lesson_number.empty()) continue;
        core::Run run(core::LoadBuiltin(lesson.id).value());
        run.Narrate();
        const std::size_t last_page = run.ExistingPage(core::kLinkLastPage);
        CHECK_MESSAGE(run.GoToPage(core::kLinkLastPage) == last_page, lesson.id);
    }
}

}  // namespace app::edited_lesson_test

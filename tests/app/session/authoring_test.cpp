// Tests adding captions, notes and questions to a run, and that saving and links keep them.
#include "app/session/workspace/authoring.h"

#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "app/session/runs/run_text.h"
#include "app/session/scripts/link.h"
#include "app/session/workspace/open_script.h"
#include "app/session/workspace/run_links.h"
#include "tests/app/helpers.h"

namespace app::authoring_test {

namespace {

namespace views = render::views;
using Kind = views::EditStep::Kind;

constexpr const char* kQuestion =
    "ask \"Which?\" all\nchoice \"S1\" right\nchoice \"S2\" right\nchoice \"S3\" wrong\n";

void Edit(session::Workspace& workspace, const std::string& lines, Kind kind = Kind::kAdd) {
    views::EditStep edit{kind};
    const session::LoadedScript parsed = ScriptOf(lines);
    for (const auto& line : parsed.script.lines) edit.commands.push_back(line.command);
    REQUIRE(session::EditStep(workspace, edit).ok());
    workspace.FinishWork();
}

void Type(session::Workspace& workspace, const char* line) {
    workspace.Apply(views::RunCommandText{line});
    workspace.FinishWork();
}

bool Has(const session::Workspace& workspace, const std::string& lines) {
    return session::AuthoredScriptText(workspace.run(), "", false).value().find(lines) !=
           std::string::npos;
}

}  // namespace

TEST_CASE("authoring: steps added between actions are all kept, and the cluster stays the same") {
    session::Workspace workspace = PlayedToEnd("cluster 3\nname S1 \"P1\"\nrun until leader\n");
    Edit(workspace, "say \"Elected.\"\n");
    CHECK(workspace.run().narration().text.english() == "Elected.");
    Edit(workspace, "note S1 \"here\"\n");
    Edit(workspace, kQuestion);
    CHECK(workspace.run().narration().is_open_question);
    CHECK(workspace.run().cluster().now() ==
          PlayedToEnd("cluster 3\nrun until leader\n").run().cluster().now());
    Type(workspace, "crash S2");
    Type(workspace, "run 50ms");
    Edit(workspace, "say \"Crashed.\"\n");
    CHECK(workspace.run().narration().page == 2);
    CHECK_FALSE(workspace.run().cluster().servers()[1].up());
    CHECK(Has(workspace, std::string("note S1 \"here\"\nsay \"Elected.\"\n") + kQuestion));
    CHECK(Has(workspace, "name S1 \"P1\"\n"));
}

TEST_CASE("authoring: a caption in the past keeps the later actions") {
    session::Workspace workspace = PlayedToEnd("cluster 3\n");
    for (const char* line : {"run 1s", "crash S2", "run 1s", "goto 500ms"}) Type(workspace, line);
    Edit(workspace, "say \"Before.\"\n");
    CHECK(workspace.run().cluster().now() == 500 * raft::sim::kMillisecond);
    CHECK(Has(workspace, "say \"Before.\"\nrun 500ms\ncrash S2\n"));
}

TEST_CASE("authoring: a step is replaced or deleted, and comments and checks remain") {
    session::Workspace workspace(
        ScriptOf("cluster 3\n# why\nsay \"A\"\nexpect no leader\nsay \"B\"\n"));
    workspace.run().GoToPage(2);
    Edit(workspace, "slide \"T\"\nsay \"C\"\n", Kind::kReplace);
    CHECK(Has(workspace, "# why\nsay \"A\"\nexpect no leader\nslide \"T\"\nsay \"C\"\n"));
    Edit(workspace, "", Kind::kDelete);
    CHECK(workspace.run().narration().page_count == 1);
    Type(workspace, "undo");
    CHECK(workspace.run().narration().text.english() == "C");
}

TEST_CASE("authoring: a question survives as a lesson, in a link and in the autosave") {
    session::Workspace workspace = PlayedToEnd("cluster 3\ngiven S1 term 2 log [1 2]\n");
    Edit(workspace, kQuestion);
    session::Workspace lesson(
        ScriptOf(session::AuthoredScriptText(workspace.run(), "Logs", true).value()));
    lesson.Narrate();
    CHECK(lesson.run().lesson().InLesson());
    CHECK(lesson.run().script().title.english() == "Logs");
    CHECK(lesson.run().narration().choices.size() == 3);

    const session::Link link = session::LinkToCurrentState(workspace.run()).value();
    const auto linked = session::WorkspaceAt(link, session::ScriptOf(link).value());
    CHECK(linked.value().run().narration().is_multi_select);

    CHECK(workspace.work().is_storable());
    session::LoadedScript resumed = ScriptOf(session::SessionText(workspace.run()));
    session::ResumeSession(resumed, false);
    CHECK(resumed.source_text == workspace.run().script().source_text);
}

TEST_CASE("authoring: a drawing takes a caption, a note and a question") {
    session::Workspace workspace = PlayedToEnd("cluster 3\ngiven S1 term 2 log [2 1] draw-only\n");
    REQUIRE(workspace.run().cluster().is_draw_only());
    for (const char* lines : {"say \"Logs.\"\n", "note log S1 2 \"here\"\n", kQuestion})
        Edit(workspace, lines);
    CHECK(workspace.run().document().script_error().english() == "");
    CHECK(workspace.run().narration().choices.size() == 3);
}

TEST_CASE("authoring: a bookmark is saved even if nothing else has changed") {
    session::Workspace workspace = PlayedToEnd("cluster 3\nrun 100ms\n");
    Edit(workspace, "say \"A caption.\"\n");
    Type(workspace, "bookmark \"here\"");
    CHECK(Has(workspace, "say \"A caption.\""));
    CHECK(Has(workspace, "bookmark \"here\""));
}

TEST_CASE("authoring: deleting a step leaves later points their title") {
    for (const std::string between : {"", "say \"b\"\n", "cluster 3\n"}) {
        session::Workspace workspace(
            ScriptOf("cluster 3\nslide \"T\"\nsay \"a\"\n" + between + "point \"p\"\nsay \"c\"\n"));
        workspace.run().GoToPage(1);
        Edit(workspace, "", Kind::kDelete);
        CHECK((Has(workspace, "slide \"T\"") && !Has(workspace, "say \"a\"")));
    }
}

}  // namespace app::authoring_test

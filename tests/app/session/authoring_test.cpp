// Tests adding captions, notes and questions to a run, and that saving and links keep them.
#include "app/session/authoring.h"

#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "app/session/link.h"
#include "app/session/session_file.h"
#include "tests/app/helpers.h"

namespace app::authoring_test {

namespace {

namespace views = render::views;
using Kind = views::EditStep::Kind;

constexpr const char* kQuestion =
    "ask \"Which?\" all\nchoice \"S1\" right\nchoice \"S2\" right\nchoice \"S3\" wrong\n";

void Edit(session::Session& session, const std::string& lines, Kind kind = Kind::kAdd) {
    views::EditStep edit{kind};
    const session::LoadedScript parsed = ScriptOf(lines);
    for (const auto& line : parsed.script.lines) edit.commands.push_back(line.command);
    REQUIRE(session::EditStep(session, edit).ok());
    session.FinishWork();
}

void Type(session::Session& session, const char* line) {
    session.Apply(views::RunCommandText{line});
    session.FinishWork();
}

bool Has(const session::Session& session, const std::string& lines) {
    return session::AuthoredScriptText(session, "", false).value().find(lines) != std::string::npos;
}

}  // namespace

TEST_CASE("authoring: steps added between actions are all kept, and the cluster stays the same") {
    session::Session session = PlayedToEnd("cluster 3\nname S1 \"P1\"\nrun until leader\n");
    Edit(session, "say \"Elected.\"\n");
    CHECK(session.narration().text.english() == "Elected.");
    Edit(session, "note S1 \"here\"\n");
    Edit(session, kQuestion);
    CHECK(session.narration().is_open_question);
    CHECK(session.cluster().now() == PlayedToEnd("cluster 3\nrun until leader\n").cluster().now());
    Type(session, "crash S2");
    Type(session, "run 50ms");
    Edit(session, "say \"Crashed.\"\n");
    CHECK(session.narration().page == 2);
    CHECK_FALSE(session.cluster().servers()[1].up());
    CHECK(Has(session, std::string("note S1 \"here\"\nsay \"Elected.\"\n") + kQuestion));
    CHECK(Has(session, "name S1 \"P1\"\n"));
}

TEST_CASE("authoring: a caption in the past keeps the later actions") {
    session::Session session = PlayedToEnd("cluster 3\n");
    for (const char* line : {"run 1s", "crash S2", "run 1s", "goto 500ms"}) Type(session, line);
    Edit(session, "say \"Before.\"\n");
    CHECK(session.cluster().now() == 500 * raft::sim::kMillisecond);
    CHECK(Has(session, "say \"Before.\"\nrun 500ms\ncrash S2\n"));
}

TEST_CASE("authoring: a step is replaced or deleted, and comments and checks remain") {
    session::Session session(
        ScriptOf("cluster 3\n# why\nsay \"A\"\nexpect no leader\nsay \"B\"\n"));
    session.GoToPage(2);
    Edit(session, "slide \"T\"\nsay \"C\"\n", Kind::kReplace);
    CHECK(Has(session, "# why\nsay \"A\"\nexpect no leader\nslide \"T\"\nsay \"C\"\n"));
    Edit(session, "", Kind::kDelete);
    CHECK(session.narration().page_count == 1);
    Type(session, "undo");
    CHECK(session.narration().text.english() == "C");
}

TEST_CASE("authoring: a question survives as a lesson, in a link and in the autosave") {
    session::Session session = PlayedToEnd("cluster 3\ngiven S1 term 2 log [1 2]\n");
    Edit(session, kQuestion);
    session::Session lesson(ScriptOf(session::AuthoredScriptText(session, "Logs", true).value()));
    lesson.Narrate();
    CHECK(lesson.lesson().InLesson());
    CHECK(lesson.script().title.english() == "Logs");
    CHECK(lesson.narration().choices.size() == 3);

    const session::Link link = session::LinkNavigator::LinkToCurrentState(session).value();
    const auto linked = session::LinkNavigator::At(link, session::ScriptOf(link).value());
    CHECK(linked.value().narration().is_multi_select);

    CHECK(session.document().worth_saving());
    session::LoadedScript resumed = ScriptOf(session::SessionText(session));
    session::RestoreProgress(resumed);
    CHECK(resumed.source_text == session.script().source_text);
}

TEST_CASE("authoring: a drawing takes a caption, a note and a question") {
    session::Session session = PlayedToEnd("cluster 3\ngiven S1 term 2 log [2 1] draw-only\n");
    REQUIRE(session.cluster().is_draw_only());
    for (const char* lines : {"say \"Logs.\"\n", "note log S1 2 \"here\"\n", kQuestion})
        Edit(session, lines);
    CHECK(session.document().script_error().english() == "");
    CHECK(session.narration().choices.size() == 3);
}

TEST_CASE("authoring: a bookmark is saved even if nothing else has changed") {
    session::Session session = PlayedToEnd("cluster 3\nrun 100ms\n");
    Edit(session, "say \"A caption.\"\n");
    Type(session, "bookmark \"here\"");
    CHECK(Has(session, "say \"A caption.\""));
    CHECK(Has(session, "bookmark \"here\""));
}

}  // namespace app::authoring_test

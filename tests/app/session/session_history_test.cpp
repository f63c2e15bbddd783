// Tests time travel in a session: replay, event descriptions and undo.
//
// Viewing the past must change nothing, a command in the past must start a branch, and nothing may
// be lost.
#include <doctest/doctest.h>

#include <string>

#include "app/session/session_file.h"
#include "tests/app/helpers.h"

namespace app::session_history_test {

namespace views = render::views;

namespace {

using raft::sim::kMillisecond;
using raft::sim::kSecond;
using raft::sim::Micros;

session::Session Playing(std::string_view script) {
    session::Session session(ScriptOf(script));
    session.document().Play();
    session.document().SetSpeed(1000);
    return session;
}

void Type(session::Session& session, const std::string& text) {
    session.Apply(views::RunCommandText{text});
    INFO(text);
    const bool refused = session.document().notice().tone == raft::sim::Tone::kBad;
    CHECK_MESSAGE(!refused, session.document().notice().text.english());
}

std::string BranchOf(const session::Session& session) {
    return session.history().branches()[session.history().branch()].name;
}

Lines Sentences(session::Session& session) {
    Lines lines;
    for (const auto& line : session.document().recent_events().Lines(true))
        lines.push_back(line.sentence);
    return lines;
}

}  // namespace

TEST_CASE("session: in the past playing lives the known future again, then new time") {
    session::Session session = Playing("seed 3\nrun 100ms\n");
    PlayFor(session, 300 * kMillisecond);
    Type(session, "crash S2");
    PlayFor(session, 300 * kMillisecond);
    const std::string there = StateOf(session.cluster());
    const Lines told = Sentences(session);

    Type(session, "goto 150ms");
    CHECK_FALSE(session.document().playback().playing());
    CHECK(session.cluster().servers()[1].up());
    CHECK_FALSE(session.history().at_end());
    PlayFor(session, 450 * kMillisecond);
    CHECK(StateOf(session.cluster()) == there);
    CHECK(Sentences(session) == told);
    CHECK(session.history().branches().size() == 1);
    PlayFor(session, 100 * kMillisecond);
    CHECK(session.history().branches().front().end_position.at == 700 * kMillisecond);
}

TEST_CASE("session: after every jump the story is the one that was told on the way there") {
    session::Session session = Playing("seed 4\nload 100/s\nrun 1s\n");
    PlayFor(session, 2 * kSecond);
    for (const Micros at : {1'500, 300, 1'900, 700, 1, 2'000}) {
        session.Apply(views::GoToTime{at * kMillisecond});
        INFO(at);
        session::Session fresh = Playing("seed 4\nload 100/s\nrun 1s\n");
        fresh.document().SkipTo(at * kMillisecond);
        CHECK(StateOf(session.cluster()) == StateOf(fresh.cluster()));
        CHECK(Sentences(session) == Sentences(fresh));
        CHECK(session.document().recent_events().lost_messages().size() ==
              fresh.document().recent_events().lost_messages().size());
    }
}

TEST_CASE("session: what the story has forgotten, and what comes again, is found in history") {
    session::Session session = Playing("seed 4\nload 500/s\n");
    PlayFor(session, 6 * kSecond);
    const raft::sim::EventId last = session.cluster().last_event();
    REQUIRE(last > 80'000);
    CHECK(session.document().recent_events().Find(100) == nullptr);
    REQUIRE(session.document().Find(100) != nullptr);
    CHECK(session.document().Find(100)->id == 100);
    Type(session, "goto 100ms");
    REQUIRE(session.document().Find(last) != nullptr);
    CHECK(session.document().Find(last)->id == last);
    CHECK(session.document().Find(last + 1) == nullptr);
    CHECK(session.document().Find(0) == nullptr);
}

TEST_CASE("session: acting in the past begins a branch, where the script goes on from there") {
    const char* const script = "seed 2\nrun 200ms\ncrash S5\nrun 200ms\ncut S1 S2\nrun 1s\n";
    session::Session session = Playing(script);
    PlayFor(session, 500 * kMillisecond);
    REQUIRE(session.cluster().network().cut_links().size() == 2);
    Type(session, "goto 100ms");
    Type(session, "pause S4");
    CHECK(BranchOf(session) != "main");
    PlayFor(session, 200 * kMillisecond);
    // Its own crash of S5, at 200 ms; the cut is still to come.
    CHECK_FALSE(session.cluster().servers()[4].up());
    CHECK(session.cluster().network().cut_links().empty());
    PlayFor(session, 200 * kMillisecond);
    CHECK(session.cluster().network().cut_links().size() == 2);
    CHECK(session.cluster().now() == 500 * kMillisecond);

    // On main the script stands where it stood, and passes over nothing.
    Type(session, "switch main");
    CHECK(session.cluster().now() == 100 * kMillisecond);
    PlayFor(session, 1'400 * kMillisecond);
    session::Session undisturbed = Playing(script);
    PlayFor(undisturbed, 1'500 * kMillisecond);
    CHECK(StateOf(session.cluster()) == StateOf(undisturbed.cluster()));
}

TEST_CASE("session: going to the past and back in the middle of a script changes nothing") {
    const char* const script =
        "seed 9\nrun until leader\nput x 1\nstep 7\nrun until S1 commit 2 within 5s\n"
        "crash S1\nstep message 3\nrun 100ms\nput x 2\nrun 10s\n";
    session::Session straight = Playing(script);
    PlayFor(straight, kSecond);
    session::Session session = Playing(script);
    for (int i = 0; i < 20; ++i) {
        PlayFor(session, 50 * kMillisecond);
        session.Apply(views::GoToTime{i * 13 * kMillisecond});
        // Back to the end, on foot or at once.
        if (i % 2 == 0) {
            PlayFor(session,
                    session.history().branches().front().end_position.at - session.cluster().now());
        }
        Type(session, "goto end");
    }
    CHECK(StateOf(session.cluster()) == StateOf(straight.cluster()));
    CHECK(session::SessionText(session) == session::SessionText(straight));
}

TEST_CASE("session: what was done is taken back and done again, and nothing is lost") {
    session::Session session = Playing("seed 3\nrun 100ms\n");
    PlayFor(session, 200 * kMillisecond);
    CHECK_FALSE(session.document().undo_stack().can_undo());
    Type(session, "crash S1");
    PlayFor(session, 100 * kMillisecond);
    const std::string crashed = StateOf(session.cluster());
    CHECK(session.document().undo_stack().undo_text().english() == "S1 was made to crash.");

    Type(session, "undo");
    CHECK(session.cluster().now() == 200 * kMillisecond);
    CHECK(session.cluster().servers()[0].up());
    CHECK(session.document().last_command() == "undo");
    CHECK_FALSE(session.document().undo_stack().can_undo());
    CHECK(session.document().undo_stack().redo_text().english() == "S1 was made to crash.");
    Type(session, "redo");
    CHECK(StateOf(session.cluster()) == crashed);

    // The next act takes the place of what was undone.
    Type(session, "undo");
    Type(session, "crash S2");
    PlayFor(session, 100 * kMillisecond);
    CHECK_FALSE(session.document().undo_stack().can_redo());
    CHECK(session.history().branches().size() == 1);
    CHECK(session.cluster().servers()[0].up());
    CHECK_FALSE(session.cluster().servers()[1].up());
    Type(session, "undo");
    CHECK(session.cluster().servers()[1].up());
    Type(session, "redo");
    CHECK_FALSE(session.cluster().servers()[1].up());

    // Of two that were undone, the first is done again.
    Type(session, "crash S3");
    for (const char* text : {"undo", "undo", "redo", "crash S4"}) Type(session, text);
    CHECK(session.history().branches().size() == 1);
    CHECK_FALSE(session.cluster().servers()[1].up());
    CHECK(session.cluster().servers()[2].up());
    session.Apply(views::RunCommandText{"redo"});
    CHECK(session.document().notice().text.english() == "there is nothing to redo");
}

TEST_CASE("session: names, bookmarks and branches are taken back by their opposite") {
    session::Session session = Playing("seed 3\nrun 100ms\n");
    PlayFor(session, 200 * kMillisecond);
    const auto shape = [&] { return ToJsonLine(session::BranchesJson(session.history())); };
    std::vector<std::string> shapes = {shape()};
    for (const char* text : {"bookmark \"here\"", "branch what-if", "rename other", "crash S1",
                             "switch main", "prune other", "unmark \"here\""}) {
        Type(session, text);
        shapes.push_back(shape());
    }
    // To switch is no deed, but to go elsewhere.
    const std::vector<std::size_t> deeds = {1, 2, 3, 4, 6, 7};
    for (auto deed = deeds.rbegin(); deed != deeds.rend(); ++deed) {
        INFO(*deed);
        Type(session, "undo");
        CHECK(shape() == shapes[*deed - 1]);
    }
    CHECK_FALSE(session.document().undo_stack().can_undo());
    for (const std::size_t deed : deeds) {
        INFO(deed);
        if (deed == 6) Type(session, "switch main");
        Type(session, "redo");
        CHECK(shape() == shapes[deed]);
    }
}

TEST_CASE("session: what was undone leaves no branch behind") {
    session::Session session = Playing("seed 3\nrun 100ms\n");
    PlayFor(session, 300 * kMillisecond);
    const auto names = [&] {
        Lines lines;
        for (const auto& branch : session.history().branches()) {
            if (!branch.is_pruned) lines.push_back(branch.name);
        }
        return lines;
    };
    for (int i = 0; i < 20; ++i) {
        Type(session, "crash S1");
        PlayFor(session, 50 * kMillisecond);
        Type(session, "undo");
    }
    Type(session, "goto 100ms");
    for (int i = 0; i < 20; ++i) {
        Type(session, "crash S1");
        CHECK(names() == Lines{"main", "branch-2"});
        PlayFor(session, 50 * kMillisecond);
        Type(session, "undo");
        CHECK(names() == Lines{"main"});
    }
    Type(session, "redo");
    CHECK(names() == Lines{"main", "branch-2"});
    CHECK(session.cluster().now() == 150 * kMillisecond);
}

TEST_CASE("session: what was undone stays where a bookmark leads to it") {
    session::Session session = Playing("seed 3\nrun 350ms\nbookmark \"look\"\nrun 1s\n");
    PlayFor(session, 300 * kMillisecond);
    Type(session, "crash S1");
    PlayFor(session, 100 * kMillisecond);
    Type(session, "undo");
    Type(session, "crash S2");
    CHECK(BranchOf(session) == "branch-2");
    Type(session, "goto \"look\"");
    CHECK_FALSE(session.cluster().servers()[0].up());
}

TEST_CASE("session: where an act takes the place of an undone one, the script goes on from there") {
    const char* const script = "seed 2\nrun 200ms\ncrash S5\nrun 200ms\ncut S1 S2\nrun 1s\n";
    session::Session session = Playing(script);
    PlayFor(session, 100 * kMillisecond);
    Type(session, "pause S4");
    PlayFor(session, 400 * kMillisecond);
    REQUIRE(session.cluster().network().cut_links().size() == 2);
    Type(session, "undo");
    Type(session, "pause S3");
    CHECK(session.cluster().servers()[4].up());
    PlayFor(session, 200 * kMillisecond);
    CHECK_FALSE(session.cluster().servers()[4].up());
    CHECK(session.cluster().network().cut_links().empty());
    PlayFor(session, 200 * kMillisecond);
    CHECK(session.cluster().network().cut_links().size() == 2);
    CHECK(session.history().branches().size() == 1);
}

TEST_CASE("session: a branch that was begun and left empty goes when that is taken back") {
    session::Session session = Playing("seed 3\nrun 100ms\n");
    PlayFor(session, 200 * kMillisecond);
    Type(session, "branch what-if");
    Type(session, "undo");
    CHECK(BranchOf(session) == "main");
    CHECK_FALSE(session.history().Find("what-if").has_value());
    Type(session, "redo");
    CHECK(BranchOf(session) == "what-if");
}

TEST_CASE("session: undo takes back acts, not the clock") {
    session::Session session = Playing("seed 3\nrun 100ms\n");
    PlayFor(session, 300 * kMillisecond);
    Type(session, "crash S1");
    PlayFor(session, 100 * kMillisecond);
    session.Apply(views::StepEvents{3});
    session.Apply(views::GoToTime{50 * kMillisecond});
    CHECK_FALSE(session.document().playback().playing());
    Type(session, "step");
    CHECK(session.document().undo_stack().undo_text().english() == "S1 was made to crash.");
    const auto position = session.history().position();
    Type(session, "undo");
    CHECK(session.history().position() == position);
    CHECK_FALSE(session.document().undo_stack().can_undo());
    Type(session, "redo");
    Type(session, "goto end");
    CHECK_FALSE(session.cluster().servers()[0].up());
    session.Apply(views::GoToTime{-5});
    CHECK(session.cluster().now() == 0);
}

TEST_CASE("session: an event is gone to, and steps lead to bookmarks and roles in the past") {
    session::Session session = Playing("seed 3\nrun 100ms\n");
    PlayFor(session, 100 * kMillisecond);
    Type(session, "bookmark \"early\"");
    PlayFor(session, 400 * kMillisecond);
    REQUIRE(session.cluster().leader().has_value());
    const std::string end = StateOf(session.cluster());
    session.Apply(views::GoToEvent{40});
    CHECK(session.cluster().last_event() >= 40);
    CHECK(session.document().last_command() == "goto event 40");
    session.Apply(views::GoToEvent{999'999});
    CHECK(session.document().notice().tone == raft::sim::Tone::kBad);

    Type(session, "goto start");
    session.Apply(views::StepToNext{raft::sim::StepUnit::kBookmark});
    CHECK(session.cluster().now() == 100 * kMillisecond);
    session.Apply(views::StepToNext{raft::sim::StepUnit::kBookmark});
    CHECK(session.document().notice().tone == raft::sim::Tone::kBad);
    session.Apply(views::StepToNext{raft::sim::StepUnit::kRole});
    CHECK(session.document().last_command() == "step role");
    CHECK(session.cluster().now() < 500 * kMillisecond);
    Type(session, "back role");
    Type(session, "goto end");
    CHECK(StateOf(session.cluster()) == end);
    CHECK_FALSE(session.document().modified());
}

TEST_CASE("session: a step to a bookmark plays on to one that the script has prepared") {
    session::Session session(
        ScriptOf("seed 3\nrun 200ms\nbookmark \"one\"\nrun 300ms\nbookmark \"two\"\nrun 100ms\n"));
    const auto step = [&] { session.Apply(views::StepToNext{raft::sim::StepUnit::kBookmark}); };
    step();
    CHECK(session.cluster().now() == 200 * kMillisecond);
    CHECK(session.document().notice().text.empty());
    Type(session, "goto 50ms");
    step();
    CHECK(session.cluster().now() == 200 * kMillisecond);
    Type(session, "goto 10ms");
    step();
    step();
    CHECK(session.cluster().now() == 500 * kMillisecond);
    step();
    CHECK(session.cluster().now() == 500 * kMillisecond);
    CHECK(session.document().notice().tone == raft::sim::Tone::kBad);
}

TEST_CASE("session: a script goes back by itself, and goes on from there on a new branch") {
    session::Session session(
        ScriptOf("seed 3\nrun 300ms\nbookmark \"here\"\nrun 200ms\ngoto \"here\"\n"
                 "crash S1\nrun 100ms\nswitch main\ngoto end\nput x 1\nrun 10ms\n"));
    session.document().FinishScript();
    CHECK_FALSE(session.document().script_problem().has_value());
    CHECK(BranchOf(session) == "main");
    CHECK(session.cluster().now() == 510 * kMillisecond);
    CHECK(session.cluster().servers()[0].up());
    REQUIRE(session.history().branches().size() == 2);
    CHECK(session.history().branches()[1].end_position.at == 400 * kMillisecond);
    CHECK(session.cluster().requests().size() >= 1);
}

TEST_CASE("session: what is left of a script goes on after the session was opened again") {
    const char* const script =
        "seed 2\nrun until leader\nrun 200ms\ncrash S5\nrun until not leader and S1 term 9 "
        "within 60s\nput x 1\n";
    for (const Micros at : {40, 250, 900}) {
        INFO(at);
        session::Session straight = Playing(script);
        PlayFor(straight, 3 * kSecond);
        session::Session first = Playing(script);
        PlayFor(first, at * kMillisecond);
        session::Session second(ScriptOf(session::SessionText(first)));
        CHECK_FALSE(second.document().script_problem().has_value());
        CHECK(second.document().was_resumed());
        CHECK_FALSE(second.document().playback().playing());
        second.document().SetSpeed(1000);
        PlayFor(second, 3 * kSecond - at * kMillisecond);
        CHECK(StateOf(second.cluster()) == StateOf(straight.cluster()));
    }
}

TEST_CASE("session: what was done to a cluster cannot be taken back once there is another") {
    session::Session session = Playing("run 100ms\ncluster 3\nrun 100ms\n");
    PlayFor(session, 50 * kMillisecond);
    Type(session, "crash S4");
    PlayFor(session, 100 * kMillisecond);
    REQUIRE(session.cluster().servers().size() == 3);
    session.Apply(views::RunCommandText{"undo"});
    CHECK(session.document().notice().tone == raft::sim::Tone::kBad);
}

TEST_CASE("session: who plays freely from a text and acts before it finds the text again") {
    session::Session session(ScriptOf("run 100ms\nsay \"one\"\ncluster 3\nsay \"two\"\n"));
    session.Narrate();
    session.GoToPage(1);
    session.Apply(views::NarratorRequest{views::NarratorRequest::Kind::kBeginSideRun});
    Type(session, "goto 50ms");
    Type(session, "crash S4");
    PlayFor(session, 300 * kMillisecond);
    CHECK(session.visible_session().cluster().servers().size() == 5);
    session.Apply(views::NarratorRequest{views::NarratorRequest::Kind::kReturn});
    CHECK(session.visible_session().narration().text.english() == "one");
    CHECK(session.visible_session().cluster().now() == 100 * kMillisecond);
}

TEST_CASE("session: undo during free play does not end the lesson") {
    for (const std::string back : {"undo", "switch main"}) {
        INFO(back);
        session::Session session(ScriptOf("run 100ms\nsay \"one\"\nrun 100ms\nsay \"two\"\n"));
        session.Narrate();
        Type(session, "crash S4");
        session.Apply(views::NarratorRequest{views::NarratorRequest::Kind::kBeginSideRun});
        session.Apply(views::RunCommandText{back});
        PlayFor(session, 300 * kMillisecond);
        session.Apply(views::NarratorRequest{views::NarratorRequest::Kind::kReturn});
        CHECK(session.narration().text.english() == "one");
        while (session.narration().page == 1) session.Apply(views::NarratorRequest{});
        CHECK(session.narration().text.english() == "two");
    }
}

TEST_CASE("session: a question that comes again, since somebody went back, has its text again") {
    session::Session session(
        ScriptOf("say \"one\"\nask \"why?\"\nchoice \"so\" right\nsay \"two\"\n"));
    session.Narrate();
    Type(session, "back 1");  // To between the text and its question.
    Type(session, "crash S4");
    while (session.narration().page == 1) session.Apply(views::NarratorRequest{});
    CHECK(session.narration().prompt.english() == "why?");
    CHECK(session.narration().text.english() == "one");
}

TEST_CASE("session: who reads on where nothing is told changes nothing") {
    session::Session session(ScriptOf("run 100ms\nsay \"one\"\n"));
    session.Apply(views::NarratorRequest{});
    CHECK(session.narration().state == raft::course::Narration::State::kInactive);
    CHECK(session.cluster().now() == 0);
}

TEST_CASE("session: undo returns to the run that a new cluster replaced") {
    session::Session session = PlayedToEnd("cluster 5\nrun 100ms\n");
    Type(session, "crash S5");
    Type(session, "cluster 3 simple");
    Type(session, "crash S1");
    Type(session, "undo");
    CHECK(session.undo_text().english() == "A new cluster was started.");
    Type(session, "undo");
    REQUIRE(session.cluster().servers().size() == 5);
    CHECK_FALSE(session.cluster().servers()[4].up());
    CHECK(session.undo_text().english() == "S5 was made to crash.");
    Type(session, "redo");
    CHECK(session.cluster().servers().size() == 3);
    CHECK(session.redo_text().english() == "S1 was made to crash.");
    Type(session, "undo");
    Type(session, "crash S4");
    CHECK(session.redo_text().empty());
}

TEST_CASE("session: an undone action stays undone until it is redone") {
    for (const int way : {0, 1, 2}) {
        INFO(way);
        session::Session session = PlayedToEnd("seed 3\nrun 100ms\n");
        const auto up = [&](std::size_t slot) { return session.cluster().servers()[slot].up(); };
        for (const char* text : {"crash S1", "run 50ms", "crash S2", "run 50ms", "undo"})
            Type(session, text);
        if (way == 1) session.Apply(views::StepForward{});
        if (way == 2) session.Apply(views::GoToTime{50 * kMillisecond});
        CHECK(up(1));
        session.document().SetSpeed(1000);
        PlayFor(session, 300 * kMillisecond);
        CHECK_FALSE(up(0));  // Seeking back replays the action that was not undone.
        CHECK(up(1));
        CHECK(session.history().branches().size() == 1);
        Type(session, "redo");
        CHECK_FALSE(up(1));
        Type(session, "undo");
        CHECK((up(1) && !up(0)));
        Type(session, "undo");
        Type(session, "run 1s");
        CHECK((up(1) && up(0)));
        CHECK(session.redo_text().english() == "S1 was made to crash.");
    }
}

TEST_CASE("session: playing after undo keeps a future that has a bookmark, on another branch") {
    session::Session session = Playing("seed 3\nrun 350ms\nbookmark \"look\"\nrun 1s\n");
    PlayFor(session, 300 * kMillisecond);
    Type(session, "crash S1");
    PlayFor(session, 100 * kMillisecond);
    Type(session, "undo");
    PlayFor(session, 20 * kMillisecond);
    CHECK(session.cluster().servers()[0].up());
    Type(session, "goto \"look\"");
    CHECK_FALSE(session.cluster().servers()[0].up());
}

}  // namespace app::session_history_test

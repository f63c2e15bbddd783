// Tests that the marks after a text decide how its page is shown, and that its wording does not.
#include <doctest/doctest.h>

#include <string>

#include "tests/app/helpers.h"

namespace app::wording_test {

namespace {

// Returns the first page of a scenario that consists of a cluster and `lines`.
raft::course::Narration FirstPage(const std::string& lines) {
    core::Workspace workspace(ScriptOf("cluster 3\n" + lines + "\n"));
    workspace.Narrate();
    workspace.FinishWork();
    return workspace.run().narration();
}

}  // namespace

TEST_CASE("wording: a text is a question only if it is marked as one") {
    CHECK_FALSE(FirstPage(R"(say "Who wins?")").is_open_question);
    CHECK(FirstPage(R"(say "Guess the winner." question)").is_open_question);
    CHECK(FirstPage(R"(say "Try it: who wins?" question)").is_open_question);
}

TEST_CASE("wording: only a question about commit hides the commit marks") {
    const std::string choice = "\nchoice \"Yes\" right";
    CHECK_FALSE(FirstPage(R"(ask "Is it committed?")" + choice).asks_about_commit);
    CHECK(FirstPage(R"(ask "Is it safe?" about commit)" + choice).asks_about_commit);
    CHECK(FirstPage(R"(say "Is it safe?" question about commit)").asks_about_commit);
    CHECK_FALSE(FirstPage(R"(say "It is safe." about commit)").asks_about_commit);
}

TEST_CASE("wording: a run departs from Raft only after a text that is marked not-raft") {
    CHECK_FALSE(FirstPage(R"(say "This is not Raft: two votes win.")").departs_from_raft);
    CHECK(FirstPage(R"(say "Suppose that two votes win." not-raft)").departs_from_raft);
    CHECK(FirstPage("say \"Suppose so.\" not-raft\nask \"Who wins?\"\nchoice \"S1\" right")
              .departs_from_raft);
}

}  // namespace app::wording_test

// Tests the names of servers in commands and in sentences.
#include "raft/sim/script/server_names.h"
#include "raft/explain/events/translator.h"

#include <doctest/doctest.h>

#include <string>

#include "tests/raft/sim/helpers.h"

namespace raft::sim::server_names_test {

namespace {

// Returns the last command of `script` in its printed form, or the error.
std::string LastCommandOf(const std::string& script) {
    const auto parsed = ParseScript(script);
    if (const auto* error = std::get_if<SyntaxError>(&parsed)) return error->error.english();
    const Script::Line& line = std::get<Script>(parsed).lines.back();
    // The text of a line has ids in place of names, so it parses alone.
    CHECK(std::get<Command>(ParseLine(line.text).value()) == line.command);
    return Print(line.command);
}

}  // namespace

TEST_CASE("names: a command accepts a server's name wherever it accepts its id") {
    const std::string names =
        "cluster 3\nname S1 \"leader\"\nname S2 \"P2\" zh \"乙\"\nname S3 \"old one\"\n";
    const std::pair<const char*, const char*> cases[] = {
        {"crash p2", "crash S2"},
        {"crash 乙", "crash S2"},
        {"crash \"leader\"", "crash S1"},
        {"at 1s cut leader -> P2", "at 1s cut leader -> S2"},
        {"partition {P2 \"old one\"} {S1}", "partition {S2 S3} {S1}"},
        {"expect \"old one\" voted P2", "expect S3 voted S2"},
        {"drop RequestVote P2 -> \"old one\"", "drop RequestVote S2 -> S3"},
        {"put P2 P2 to P2", "put P2 P2 to S2"},
        {"note P2 \"leader\"", "note S2 \"leader\""}};
    for (const auto& [typed, with_ids] : cases)
        CHECK(LastCommandOf(names + typed) == LastCommandOf(std::string("cluster 3\n") + with_ids));
}

TEST_CASE("names: a name such as S1 hides that id only in the window") {
    Cluster cluster({.voter_count = 3});
    DoAll(cluster, R"(name S1 "S0"; name S2 "S1"; name S3 "S2")");
    ParseContext context = ParseContextOf(cluster);
    const auto printed = [&](const char* line) {
        return Print(std::get<Command>(ParseLine(line, context).value()));
    };
    CHECK(printed("crash S0") == "crash S1");
    CHECK(printed("crash S1") == "crash S1");
    CHECK(printed("crash \"S1\"") == "crash S2");
    context.names_hide_ids = true;
    CHECK(printed("crash S1") == "crash S2");
    CHECK(explain::WithOwnNames("S1 voted for S2.", cluster) == "S0 voted for S1.");
}

TEST_CASE("names: a series continues, and a sentence leaves out a suffix after an id") {
    Cluster cluster({.voter_count = 3});
    DoAll(cluster, R"x(name S1 "S1 (old)"; name S2 "P2"; name S3 "P3")x");
    CHECK(explain::WithOwnNames("S1, S2 and S4", cluster) == "S1, P2 and P4");
    CHECK(Print(std::get<Command>(ParseLine("add P4", ParseContextOf(cluster)).value())) ==
          "add S4");
}

TEST_CASE("names: keys and values stay verbatim") {
    Cluster cluster({.voter_count = 3});
    DoAll(cluster,
          R"(name S1 "P1"; timeout S1; run 100ms; put owner S1; run 100ms; get owner; run 1s)");
    const std::vector<std::string> names = OwnNamesOf(cluster, Language::kEnglish);
    std::string story;
    for (const Event& event : cluster.events())
        story += explain::Translator(Language::kEnglish, false, &names).Describe(event).text + "\n";
    CHECK(story.find(R"("write owner="S1"" succeeded)") != std::string::npos);
    for (const char* const renamed :
         {"owner P1", "owner=P1", "owner=\"P1", "value P1", "returned P1"})
        CHECK(story.find(renamed) == std::string::npos);
    CHECK(explain::WithOwnNames(R"(expected "state S1 owner=S1")", cluster) ==
          R"(expected "state P1 owner=S1")");
    CHECK(explain::WithOwnNames(ErrorFrom(cluster, "expect state S1 owner=P1"), cluster)
              .find("of P1, owner is \"S1\"") != std::string::npos);
}

TEST_CASE("names: the sentence of a command renames servers once, and no key or value") {
    const std::vector<std::string> names{"S0", "S1", "S2"};
    const auto echo = [&](const char* line) {
        return explain::Translator(Language::kEnglish, false, &names)
            .Describe({.body = CommandEvent{std::get<Command>(*ParseLine(line))}})
            .text;
    };
    CHECK(echo("crash S2") == "S1 was made to crash.");
    CHECK(echo("delete S2 to S1") == R"(C1 asked S0 to delete the key "S2".)");
    CHECK(echo("put S2 S3 to S1") == R"(C1 asked S0 to write "S2"="S3".)");
}

}  // namespace raft::sim::server_names_test

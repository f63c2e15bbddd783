// Tests that the built-in help is complete, that its examples and defaults are correct, and that
// completion works.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "raft/base/text.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/commands/time_commands.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/script/script.h"
#include "tests/translation_checks.h"

namespace raft::sim::script_help_test {

namespace {

bool Contains(const std::string& text, const std::string& part) {
    return text.find(part) != std::string::npos;
}

bool Offers(std::string_view prefix, const std::string& line) {
    const std::vector<std::string> lines = Complete(prefix);
    return std::find(lines.begin(), lines.end(), line) != lines.end();
}

}  // namespace

TEST_CASE("help: every command is listed, explained, and shown in an example that parses") {
    const std::string all = Help();
    for (const CommandSpec& row : CommandSpecs()) {
        const std::string word = row.keyword;
        CAPTURE(word);
        CHECK(Contains(all, "  " + word + "  "));
        const auto help = Help(word);
        REQUIRE(help);
        CHECK(help->starts_with(word));
        CHECK(Contains(*help, row.description.english()));
        CHECK(Contains(*help, std::string("Example: ") + row.example));
        CHECK(UsageOf(row).starts_with(word));
        CHECK(std::string(row.description.english()).ends_with('.'));

        if (row.is_query()) continue;
        const auto parsed = ParseLine(row.example);
        REQUIRE(parsed);
        REQUIRE(std::holds_alternative<Command>(*parsed));
        CHECK(Print(std::get<Command>(*parsed)) == row.example);
    }
}

TEST_CASE("help: every option names its default, and setting that changes nothing") {
    for (const OptionSpec& row : kOptions) {
        const std::string name = row.name;
        CAPTURE(name);
        const auto help = Help(name);
        REQUIRE(help);
        CHECK(Contains(*help, "set " + name + " VALUE"));
        CHECK(Contains(*Help("set"), name));
        const SetOption value = ValueOf(ClusterOptions{}, row.id);
        CHECK(value.name == row.id);
        CHECK(Contains(*help, "Default: " + PrintOptionValue(value)));
        const auto parsed = ParseLine("set " + name + " " + PrintOptionValue(value));
        REQUIRE(parsed);
        REQUIRE(std::holds_alternative<Command>(*parsed));
        CHECK(*std::get<Command>(*parsed).As<SetOption>() == value);
    }
}

TEST_CASE("help: the values that an option suggests are stored in it, and in no other option") {
    for (const OptionSpec& spec : kOptions) {
        const std::string hint = spec.ValueHint();
        for (const std::string_view value : SplitAt(hint, '|')) {
            const std::string line = std::string("set ") + spec.name + " " + std::string(value);
            CAPTURE(line);
            const Command command = std::get<Command>(*ParseLine(line));
            ClusterOptions options;
            StoreOptionValue(options, *command.As<SetOption>());
            CHECK(Print(ValueOf(options, spec.id)) == line);
            for (const OptionSpec& other : kOptions) {
                if (other.id == spec.id) continue;
                CHECK(ValueOf(options, other.id) == ValueOf(ClusterOptions{}, other.id));
            }
        }
    }
}

TEST_CASE("help: a word that is both a command and an option explains both") {
    const auto help = Help("latency");
    REQUIRE(help);
    CHECK(Contains(*help, "latency S1 S2 DURATION"));
    CHECK(Contains(*help, "set latency VALUE"));
    CHECK(Contains(*help, "Default: 6ms..8ms"));
}

TEST_CASE("help: an unknown word has none, and case does not matter") {
    CHECK_FALSE(Help("frobnicate"));
    CHECK_FALSE(Help(""));
    CHECK(Help("CRASH") == Help("crash"));
}

TEST_CASE("completion: a prefix expands to its possible continuations") {
    CHECK(Complete("cra") == std::vector<std::string>{"crash"});
    CHECK(Complete("cras S1").empty());
    CHECK(Complete("crsh") == std::vector<std::string>{"crash"});
    CHECK(Complete("crash ", {.server_count = 2}) ==
          std::vector<std::string>{"crash S1", "crash S2", "crash leader"});
    CHECK(Complete("crash S", {.server_count = 1}) == std::vector<std::string>{"crash S1"});
    CHECK(Complete("crash S3 ") == std::vector<std::string>{"crash S3 at", "crash S3 torn"});
    CHECK(Complete("crash S3 at p") == std::vector<std::string>{"crash S3 at persist"});
    CHECK(Complete("set backoff ") ==
          std::vector<std::string>{"set backoff naive", "set backoff fast"});
    CHECK(Complete("set prevote ") ==
          std::vector<std::string>{"set prevote off", "set prevote on", "set prevote log-only"});
    CHECK(Complete("set clock-drift-bound ") ==
          std::vector<std::string>{"set clock-drift-bound 1.25"});
    CHECK(Complete("set heart") == std::vector<std::string>{"set heartbeat"});
    CHECK(Complete("at 5ms set heart") == std::vector<std::string>{"at 5ms set heartbeat"});
    CHECK(Offers("", "put"));
    CHECK(Offers("", "transfer"));
    // These commands would do nothing if typed.
    CHECK_FALSE(Offers("", "choice"));
    CHECK_FALSE(Offers("", "events"));
    CHECK(Complete("choice ").empty());
    CHECK(Offers("help ", "help choice"));
    CHECK(Offers("help ", "help heartbeat"));
    CHECK(Offers("at 1s ", "at 1s crash"));
    CHECK_FALSE(Offers("at 1s ", "at 1s run"));
    CHECK_FALSE(Offers("at 1s ", "at 1s undo"));
    CHECK_FALSE(Offers("at 1s ", "at 1s why"));
    CHECK(Offers("run until ", "run until leader"));
    CHECK(Offers("run until sent App", "run until sent AppendEntries"));
    CHECK(Offers("expect ", "expect log"));
    CHECK(Offers("deliver App", "deliver AppendEntries"));
    CHECK(Offers("deliver AppendEntries S1 ", "deliver AppendEntries S1 ->"));
    CHECK(Offers("put x 1 ", "put x 1 to"));
    CHECK(Offers("put x 1 to ", "put x 1 to S2"));
    CHECK(Complete("get x ") == std::vector<std::string>{"get x from", "get x as", "get x mode"});
    CHECK(Offers("get x from ", "get x from S3"));
    CHECK(Complete("get x mode f") == std::vector<std::string>{"get x mode follower-lease"});
    CHECK(Offers("expect read ", "expect read C1"));
    CHECK(Offers("given S1 ", "given S1 snapshot"));
    CHECK(Offers("run until S1 ", "run until S1 precandidate"));
    CHECK(Complete("partition {S1").empty());
    CHECK(Complete("say \"").empty());
}

TEST_CASE("completion: members, transfers and rules are offered with what can follow them") {
    CHECK(Offers("transfer ", "transfer S3"));
    CHECK(Complete("transfer S3 ") == std::vector<std::string>{"transfer S3 via"});
    CHECK(Offers("transfer S3 via ", "transfer S3 via S1"));
    CHECK(Complete("transfer S3 via S1 ").empty());
    CHECK(Complete("add S5 ") == std::vector<std::string>{"add S5 learner", "add S5 now",
                                                          "add S5 via", "add S5 when-ready"});
    CHECK(Complete("add S5 now ") ==
          std::vector<std::string>{"add S5 now via", "add S5 now when-ready"});
    CHECK(Complete("change ") == std::vector<std::string>{"change {"});
    CHECK(Offers("snapshot ", "snapshot S2"));
    CHECK(Complete("snapshot S2 ").empty());
    CHECK(Offers("break ", "break read-before-commit"));
    CHECK(Complete("fix forg") == std::vector<std::string>{"fix forget-vote", "fix forget-term"});
    CHECK(Complete("break count-old-terms ") ==
          std::vector<std::string>{"break count-old-terms on"});
}

TEST_CASE("suggestions: each completion comes with its usage and a description") {
    const auto crash = Suggest("cra");
    REQUIRE(crash.size() >= 1);
    CHECK(crash[0].line == "crash ");
    CHECK(crash[0].display_text == "crash SERVER [at STAGE] [torn]");
    CHECK(crash[0].description == FindCommand("crash")->description);

    const auto server = Suggest("crash S3");
    CHECK(server.empty());
    CHECK(Suggest("crash ")[2].line == "crash S3 ");
    CHECK(Suggest("crash ")[2].display_text == "crash S3");
    CHECK(Suggest("crash ")[2].description == FindCommand("crash")->description);
    CHECK(Suggest("crash S3 at pers")[0].line == "crash S3 at persist ");
    CHECK(Suggest("und")[0].line == "undo");

    const auto option = Suggest("set heart");
    REQUIRE(option.size() >= 1);
    CHECK(option[0].line == "set heartbeat ");
    CHECK(option[0].display_text == "set heartbeat 50ms");
    CHECK(option[0].description == FindOption("heartbeat")->description);
    CHECK(Suggest("set backoff ")[1].line == "set backoff fast");

    CHECK(Suggest("break read-o")[0].line == "break read-own-state ");
    CHECK(Suggest("break ")[0].description == SpecOf(Bug::kCountOldTerms).description);
    CHECK(Suggest("fix forget-v")[0].description == SpecOf(Bug::kForgetVote).description);

    const auto later = Suggest("at 5ms cra");
    REQUIRE(later.size() >= 1);
    CHECK(later[0].line == "at 5ms crash ");
    CHECK(later[0].display_text == "at 5ms crash SERVER [at STAGE] [torn]");
}

TEST_CASE("at: completion, parsing and execution agree on what can be scheduled") {
    for (const CommandSpec& row : CommandSpecs()) {
        if (row.is_query()) continue;
        const std::string line = std::string("at 1s ") + row.example;
        CAPTURE(line);
        const Command command = std::get<Command>(*ParseLine(row.example));
        CHECK(&CommandSpecOf(command) == &row);
        const bool is_accepted = Cluster().Do(At{kSecond, command}).ok();
        CHECK(std::holds_alternative<Command>(*ParseLine(line)) == is_accepted);
        if (!is_accepted) CHECK_FALSE(Offers("at 1s ", std::string("at 1s ") + row.keyword));
    }
}

TEST_CASE("suggestions: always start with the completions") {
    for (const CommandSpec& row : CommandSpecs()) {
        for (const std::string& prefix :
             {std::string(row.keyword).substr(0, 2), std::string(row.keyword),
              std::string(row.keyword) + " ", "at 5ms " + std::string(row.keyword) + " "}) {
            CAPTURE(prefix);
            const std::vector<std::string> lines = Complete(prefix);
            const std::vector<Completion> all = Suggest(prefix);
            REQUIRE(all.size() >= lines.size());
            for (std::size_t i = 0; i < lines.size(); ++i) {
                CHECK((all[i].line == lines[i] || all[i].line == lines[i] + " "));
            }
            for (const Completion& one : all) {
                CHECK_FALSE(one.display_text.empty());
                CHECK_FALSE(one.description.english().empty());
                CHECK(HasChinese(one.description.In(kChinese)));
            }
        }
    }
}

TEST_CASE("help: the History section follows the Time section") {
    const std::string all = Help();
    const std::size_t history = all.find("\nHistory\n");
    REQUIRE(history != std::string::npos);
    CHECK(history > all.find("Time\n"));
    CHECK(history < all.find("\n  back "));
    CHECK(all.find("\nFaults\n") > all.find("\n  redo "));
    CHECK(Contains(*Help("goto"), "event N"));
    CHECK(Contains(*Help("branch"), "60"));
    CHECK(Contains(*Help("why"), "Explains what caused"));
}

TEST_CASE("help: every rule that can be broken is named") {
    for (std::size_t i = 0; i < kBugCount; ++i) {
        const auto bug = static_cast<Bug>(i);
        for (const char* word : {"break", "fix"}) {
            CAPTURE(word);
            CHECK(Contains(*Help(word), BugName(bug)));
        }
    }
}

TEST_CASE("completion: no completion is itself a syntax error") {
    for (const CommandSpec& row : CommandSpecs()) {
        if (row.is_query()) continue;
        const std::string head = std::string(row.keyword) + " ";
        for (const std::string& line : Complete(head)) {
            CAPTURE(line);
            const auto parsed = ParseLine(line, {.server_count = 5});
            REQUIRE(parsed);
            const auto* error = std::get_if<SyntaxError>(&*parsed);
            // Any error must be about what is missing after the line.
            if (error != nullptr) CHECK(error->column > static_cast<int>(line.size()));
        }
    }
}

}  // namespace raft::sim::script_help_test

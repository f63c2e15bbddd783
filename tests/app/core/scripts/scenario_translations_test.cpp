// Tests the Chinese translation of the built-in scenarios.
//
// Every title, description and narration line must be translated, with the same servers and
// numbers.
#include <doctest/doctest.h>

#include <algorithm>
#include <regex>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "app/core/scripts/scenarios.h"
#include "app/core/workspace/open_script.h"
#include "raft/base/text.h"
#include "raft/sim/commands/lesson_commands.h"
#include "tests/app/helpers.h"
#include "tests/translation_checks.h"

namespace app::scenario_translations_test {

namespace {

using raft::sim::Say;
using Tokens = std::set<std::string>;

std::vector<Say> SaidIn(const raft::course::Scenario& scenario) {
    auto loaded = core::LoadScript(scenario.id);
    REQUIRE_MESSAGE(loaded.ok(), (loaded.ok() ? std::string() : loaded.error().english()));
    std::vector<Say> said;
    for (const auto& line : loaded.value().script.lines) {
        if (const auto* say = line.command.As<Say>()) said.push_back(*say);
    }
    if (loaded.value().challenge == nullptr) return said;
    for (const raft::course::Challenge::Goal& goal : loaded.value().challenge->goals) {
        said.insert(said.end(), {Say{goal.text}, Say{goal.feedback}});
        for (const raft::LocalizedText& hint : goal.hints) said.push_back({hint});
    }
    return said;
}

void CheckChinese(const std::string& text) {
    CHECK_MESSAGE(HasChinese(text), text);
    CheckChineseWording(text);
}

Tokens Found(const std::string& text, const std::regex& pattern) {
    return {std::sregex_token_iterator(text.begin(), text.end(), pattern), {}};
}

// Returns the tokens that are not translated: S1, C_old,new, x = 2, {S1 S2}, 1.25, commitIndex.
Tokens NamesIn(const std::string& text) {
    static const std::regex pattern(
        R"([SC]\d+|C_\w+(,\w+)?|\b\w+ = \w+|\{[^}]*\}|\d+(\.\d+)?|\b[A-Za-z][a-z]+[A-Z]\w+)");
    return Found(text, pattern);
}

Tokens PeersIn(const std::string& text) {
    static const std::regex pattern(R"([SC]\d+)");
    return Found(text, pattern);
}

}  // namespace

TEST_CASE("scenario texts: every title and description is translated into Chinese") {
    std::set<std::string> titles;
    for (const raft::course::Scenario& scenario : core::Scenarios()) {
        INFO(scenario.id);
        CheckChinese(scenario.title.In(kChinese));
        CheckChinese(scenario.description.In(kChinese));
        CHECK(titles.insert(scenario.title.In(kChinese)).second);
        for (const std::string& name : NamesIn(scenario.description.english())) {
            CHECK_MESSAGE(NamesIn(scenario.description.In(kChinese)).contains(name), name);
        }
    }
}

TEST_CASE("scenario texts: narration is translated with the same names and numbers") {
    for (const raft::course::Scenario& scenario : core::Scenarios()) {
        INFO(scenario.id);
        const std::vector<Say> said = SaidIn(scenario);
        CHECK_FALSE(said.empty());
        for (const Say& say : said) {
            INFO(say.text.english());
            CheckChinese(say.text.In(kChinese));
            for (const std::string& name : NamesIn(say.text.english())) {
                CHECK_MESSAGE(NamesIn(say.text.In(kChinese)).contains(name), name);
            }
            CHECK(PeersIn(say.text.In(kChinese)) == PeersIn(say.text.english()));
        }
    }
}

TEST_CASE("scenario texts: the checks of typography and names work") {
    CHECK(TypographyError("S1 的日志：x = 1，{S1 S2} 已提交。").empty());
    CHECK(TypographyError("S1的日志") == "1的");
    CHECK(TypographyError("任期2") == "期2");
    CHECK(TypographyError("提交,应用") == "交,");
    CHECK(
        NamesIn("S1 at 1.25: C_old,new and x = 2, {S1 S2}, commitIndex, TimeoutNow, said once.") ==
        Tokens{"1.25", "C_old,new", "S1", "TimeoutNow", "commitIndex", "x = 2", "{S1 S2}"});
}

}  // namespace app::scenario_translations_test

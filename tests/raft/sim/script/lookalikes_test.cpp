// Tests scripts with the characters that word processors, web pages and input methods put in them.
#include <doctest/doctest.h>

#include <random>
#include <string>

#include "raft/base/text.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/script/script.h"
#include "tests/seeds.h"

namespace raft::sim::lookalikes_test {

namespace {

std::string ErrorOf(const std::string& line) {
    const auto parsed = ParseLine(line);
    const auto* const error = parsed ? std::get_if<SyntaxError>(&*parsed) : nullptr;
    return error != nullptr ? error->error.english() : "";
}

std::string Printed(const std::string& line) {
    REQUIRE(ErrorOf(line) == "");
    return Print(std::get<Command>(*ParseLine(line)));
}

}  // namespace

TEST_CASE("look-alikes: the error names the character") {
    for (const auto& [line, wanted] : {
             std::pair{"say “Three，servers.”",
                       "column 5: replace the typographic quote “ (U+201C) with \""},
             {"say \"a，b”", "column 9: replace the typographic quote ” (U+201D)"},
             {"cut S1 –> S2", "the dash – (U+2013) with -"},
             {"set latency 5ms…10ms", "(U+2026) with .."},
             {"partition {S1} {S2，S3}", "full-width character ， (U+FF0C) with ,"},
             {"＃ 注释", "(U+FF03) with #"},
             {"crash\u3000S1；", "(U+FF1B)"},
             {"\u0441rash S1", "(U+0441)"},
             {"run 0,5s", "write it like 0.5"},
             {"```raft", "Markdown code fence"},
             {"say \"\\alpha\"", "write \\\\ for a backslash"},
         }) {
        const std::string error = ErrorOf(line);
        CHECK_MESSAGE(HasSubstring(error, wanted), error);
    }
    // Neither is the cause here.
    CHECK_FALSE(HasSubstring(ErrorOf("crsh S1 # “a”"), "U+"));
    CHECK_FALSE(HasSubstring(ErrorOf("put x O’Brien to nobody"), "U+"));
}

TEST_CASE("look-alikes: a well-formed line keeps its meaning, and may get a warning") {
    for (const auto& [line, wanted] : {
             std::pair{"put x 1\u3000to\u3000S2", "column 8: the unusual space U+3000"},
             {"put x 1\u200B", "invisible character U+200B"},
             {"put x “a”", "typographic quote"},
             {"say \"$2 \\times f$\"", "column 9: \\times is read as the escape \\t"},
             {"say \"a \\neq b\"", "\\neq"},
             {"say \"caf\uFFFD\"", "save it as UTF-8"},
         }) {
        const std::string warning = WarningAbout(line).english();
        CHECK_MESSAGE(HasSubstring(warning, wanted), warning);
    }
    const std::string saved = Printed("put x 1\u3000to\u3000S2");
    CHECK(saved == "put x \"1\u3000to\u3000S2\"");
    for (const std::string line : {saved.c_str(), "say \"a\\nnot b，“c”\" # \u00A0",
                                   "say \"\\\\times\"", "put 名字 张三", "crash\u00A0S1"})
        CHECK_MESSAGE(WarningAbout(line).empty(), line);
    const auto script = std::get<Script>(ParseScript("cluster 3\n\nsay \"\\to\"\n"));
    REQUIRE(script.warnings.size() == 1);
    CHECK(script.warnings[0].english().starts_with("line 3, column 6: "));
}

TEST_CASE("look-alikes: any spaces, case and line end give the clean command, or a warning") {
    constexpr const char* kSpaces[] = {" ",      "\t",     "  ",      "\u00A0",
                                       "\u3000", "\u2009", " \u200B", "\u202F "};
    std::mt19937_64 random(1);
    const auto space = [&] { return kSpaces[random() % std::size(kSpaces)]; };
    std::uint64_t count = 0;
    std::uint64_t warning_count = 0;
    for (std::uint64_t round = 0; round < Scaled(40); ++round) {
        for (const CommandSpec& spec : CommandSpecs()) {
            if (spec.is_query()) continue;
            std::string line = random() % 4 == 0 ? space() : "";
            bool is_in_string = false;
            std::size_t letters_left = random() % 2 * std::string_view(spec.keyword).size();
            for (const char c : std::string_view(spec.example)) {
                is_in_string = is_in_string != (c == '"');
                const bool is_capital =
                    letters_left > 0 && letters_left-- > 0 && c >= 'a' && c <= 'z';
                line += c == ' ' && !is_in_string
                            ? space()
                            : std::string(1, is_capital ? static_cast<char>(c - 'a' + 'A') : c);
            }
            line += std::string(random() % 4 == 0 ? space() : "") + (random() % 2 == 0 ? "\r" : "");
            CAPTURE(line);
            const bool is_warned = !WarningAbout(line).empty();
            if (!is_warned) CHECK(Printed(line) == spec.example);
            count += 1;
            warning_count += is_warned ? 1 : 0;
        }
    }
    CHECK(warning_count * 20 <= count);
}

}  // namespace raft::sim::lookalikes_test

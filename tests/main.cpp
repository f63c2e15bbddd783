// The main function of every test program, and the functions of tests/harness.h.
#define DOCTEST_CONFIG_IMPLEMENT
#include <doctest/doctest.h>

#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <optional>
#include <regex>
#include <set>

#include "tests/harness.h"

namespace {

bool skipped = false;

// The lines of the assertions that have run, by the address of their file's name.
std::map<const char*, std::set<int>> asserted_lines;

// The number of test cases that have run. It is unset if doctest has only printed a list or its
// help.
std::optional<long> test_case_count;

// Fills in `asserted_lines` and `test_case_count`.
struct AssertionListener : doctest::IReporter {
    explicit AssertionListener(const doctest::ContextOptions& /*options*/) {}
    void test_case_start(const doctest::TestCaseData& test) override {
        static std::set<std::string> files;
        asserted_lines[files.insert(test.m_file.c_str()).first->c_str()];
    }
    void log_assert(const doctest::AssertData& data) override {
        asserted_lines[data.m_file].insert(data.m_line);
    }
    void report_query(const doctest::QueryData& /*data*/) override {}
    void test_run_start() override {}
    void test_run_end(const doctest::TestRunStats& stats) override {
        test_case_count = static_cast<long>(stats.numTestCasesPassingFilters);
    }
    void test_case_reenter(const doctest::TestCaseData& /*data*/) override {}
    void test_case_end(const doctest::CurrentTestCaseStats& /*stats*/) override {}
    void test_case_exception(const doctest::TestCaseException& /*exception*/) override {}
    void subcase_start(const doctest::SubcaseSignature& /*signature*/) override {}
    void subcase_end() override {}
    void log_message(const doctest::MessageData& /*data*/) override {}
    void test_case_skipped(const doctest::TestCaseData& /*data*/) override {}
};
REGISTER_LISTENER("assertions", 1, AssertionListener);

// Prints each assertion in the file `path` that is on none of the lines in `asserted`, and returns
// their number. The comment "May not run: REASON" exempts the rest of its block.
int ReportIdleAssertionsIn(const std::string& path, const std::set<int>& asserted) {
    static const std::regex kAssertion(R"(^[^"/]* (CHECK|REQUIRE)\w*\()");
    constexpr std::size_t kNone = std::string::npos;
    std::ifstream file(path);
    std::size_t exempt_indent = kNone;
    int idle_count = 0;
    // Compilers differ in which line of a statement they report, so any of its lines counts.
    int first_line = 0;
    int number = 1;
    for (std::string line; std::getline(file, line); ++number) {
        const std::size_t indent = line.find_first_not_of(' ');
        if (indent < exempt_indent) exempt_indent = kNone;
        if (exempt_indent == kNone && line.find("// May not run: ") != kNone)
            exempt_indent = indent;
        if (exempt_indent == kNone && std::regex_search(line, kAssertion)) first_line = number;
        if (first_line == 0 || line.find(';') == kNone) continue;
        if (asserted.lower_bound(first_line) == asserted.upper_bound(number)) {
            std::printf("%s:%d: this assertion never ran\n", path.c_str(), first_line);
            idle_count += 1;
        }
        first_line = 0;
    }
    return idle_count;
}

// Reports the assertions of the test files that have never run, such as one in a loop over an empty
// list, and returns their number.
int ReportIdleAssertions() {
    std::map<std::string, std::set<int>> lines_by_file;
    for (const auto& [file, lines] : asserted_lines) {
        const std::string path = file;
        if (path.ends_with("_test.cpp"))
            lines_by_file[path.substr(path.rfind("tests/"))].insert(lines.begin(), lines.end());
    }
    int idle_count = 0;
    for (const auto& [path, lines] : lines_by_file)
        idle_count += ReportIdleAssertionsIn(path, lines);
    return idle_count;
}

// Returns whether the filters have selected too few test cases, and says so. The minimum is
// RAFTARIUM_TEST_CASES_MIN (default: 1).
bool ReportMissingTestCases() {
    const char* text = std::getenv("RAFTARIUM_TEST_CASES_MIN");
    const long count_min = text != nullptr ? std::strtol(text, nullptr, 10) : 1;
    if (!test_case_count || *test_case_count >= count_min) return false;
    std::printf("Test cases run: %ld; expected at least %ld.\n", *test_case_count, count_min);
    return true;
}

}  // namespace

void Skip(const std::string& reason) {
    skipped = true;
    std::printf("SKIPPED: %s\n", reason.c_str());
}

void CheckGolden(const std::string& name, const std::string& actual) {
#ifdef RAFTARIUM_OTHER_FONTS
    if (name.starts_with("figures/"))
        return Skip("only the golden files of figures, which need Debian 12's fonts");
#endif
    const std::filesystem::path golden = "tests/golden/" + name;
    std::ifstream file(golden);
    const std::string expected(std::istreambuf_iterator<char>(file), {});
    if (actual == expected) {
        CHECK_MESSAGE(!actual.empty(), (name + " is empty"));
        return;
    }
    const bool update = std::getenv("RAFTARIUM_UPDATE_GOLDEN") != nullptr;
    // The names of the reference pages lead out of tests/golden.
    const std::filesystem::path written =
        update ? golden : "build/golden" / golden.lexically_normal();
    std::filesystem::create_directories(written.parent_path());
    std::ofstream(written) << actual;
    if (update) {
        FAIL_CHECK("updated " << golden.string() << "; review it and run the test again");
        return;
    }
    std::fflush(stdout);
    const std::string diff = "diff -uN " + golden.string() + " " + written.string() + " | head -60";
    CHECK(std::system(diff.c_str()) == 0);
    FAIL_CHECK(golden.string() << " differs from " << written.string()
                               << "; RAFTARIUM_UPDATE_GOLDEN=1 accepts the change");
}

// NOLINTNEXTLINE(bugprone-exception-escape): an exception fails the test, as it should.
int main(int argc, char** argv) {
    constexpr int kSkippedStatus = 77;
    static char english[] = "LC_ALL=C";  // Tests compare English output.
    putenv(english);
    doctest::Context context(argc, argv);
    // The paths that were given to tests/run, as comma-separated patterns.
    const char* files = std::getenv("RAFTARIUM_TEST_FILES");
    if (files != nullptr && *files != '\0') context.addFilter("source-file", files);
    const int status = context.run();
    if (status != 0) return status;
    if (ReportMissingTestCases()) return 1;
    if (skipped) return kSkippedStatus;
    return std::getenv("RAFTARIUM_ALL_ASSERTIONS") != nullptr && ReportIdleAssertions() > 0 ? 1 : 0;
}

// The main function of every test program, and the functions of tests/harness.h.
#define DOCTEST_CONFIG_IMPLEMENT
#include <doctest/doctest.h>

#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <sstream>

#include "tests/harness.h"

namespace {

bool skipped = false;

// The tolerance applies up to the first quote or color of the line.
bool LinesMatch(const std::string& expected, const std::string& actual, int tolerance) {
    const char* a = expected.c_str();
    const char* b = actual.c_str();
    while (*a != '\0' && *a != '"' && *a != '#') {
        char* a_end = nullptr;
        char* b_end = nullptr;
        const long long difference = std::strtoll(a, &a_end, 10) - std::strtoll(b, &b_end, 10);
        if (a_end != a && b_end != b) {
            if (std::abs(difference) > tolerance) return false;
            a = a_end;
            b = b_end;
        } else if (*a++ != *b++) {
            return false;
        }
    }
    return std::string(a) == b;
}

// Returns `actual` with each line that matches its counterpart in `expected` replaced by that
// line, so that a diff shows only differences beyond the tolerance.
std::string Normalize(const std::string& expected, const std::string& actual, int tolerance) {
    if (tolerance == 0) return actual;
    std::istringstream expected_lines(expected);
    std::istringstream actual_lines(actual);
    std::string text;
    for (std::string a, b; std::getline(actual_lines, b);) {
        const bool matches = std::getline(expected_lines, a) && LinesMatch(a, b, tolerance);
        text += (matches ? a : b) + "\n";
    }
    return text;
}

}  // namespace

void Skip(const std::string& reason) {
    skipped = true;
    std::printf("SKIPPED: %s\n", reason.c_str());
}

void CheckGolden(const std::string& name, const std::string& actual, int tolerance) {
#ifdef RAFTARIUM_OTHER_FONTS
    if (name.starts_with("figures/") || name.starts_with("screens/"))
        return Skip("the golden files of screens and figures need Debian 12's fonts");
#endif
    const std::filesystem::path golden = "tests/golden/" + name;
    std::ifstream file(golden);
    const std::string expected(std::istreambuf_iterator<char>(file), {});
    const std::string normalized = Normalize(expected, actual, tolerance);
    if (normalized == expected) {
        CHECK_MESSAGE(!actual.empty(), (name + " is empty"));
        return;
    }
    const bool update = std::getenv("RAFTARIUM_UPDATE_GOLDEN") != nullptr;
    // The names of the reference pages lead out of tests/golden.
    const std::filesystem::path written =
        update ? golden : "build/golden" / golden.lexically_normal();
    std::filesystem::create_directories(written.parent_path());
    std::ofstream(written) << normalized;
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

int main(int argc, char** argv) {
    constexpr int kSkippedStatus = 77;
    static char english[] = "LC_ALL=C";  // Tests compare English output.
    putenv(english);
    const int status = doctest::Context(argc, argv).run();
    return status == 0 && skipped ? kSkippedStatus : status;
}

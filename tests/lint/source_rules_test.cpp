// Lint checks on the source tree: layering, layout and references to files.
//
// raft/ must be free of I/O, clocks, randomness and threads, and each folder may include only the
// layers below it.
#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <map>
#include <optional>
#include <regex>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

#include "raft/base/text.h"

namespace {

struct Ban {
    std::string_view folder;  // Applies to every file whose path has this prefix.
    std::string_view text;
    std::string_view because;
};

// clang-format off
constexpr Ban kBans[] = {
    {"raft/",   "imgui",       "the model must not depend on the views"},
    {"raft/",   "_clock::",    "time is Micros on the cluster's clock; <chrono> is for dates only"},
    {"raft/",   "<random>",    "randomness comes from raft/base/random.h"},
    {"raft/",   "<thread>",    "the cluster is single-threaded"},
    {"raft/",   "<atomic>",    "the cluster is single-threaded"},
    {"raft/",   "<mutex>",     "the cluster is single-threaded"},
    {"raft/",   "<iostream>",  "the model does no I/O"},
    {"raft/",   "<fstream>",   "the model does no I/O"},
    {"raft/",   "unordered_",  "its iteration order is not part of the seed"},
    {"raft/",   "throw ",      "errors are return values, and bugs fail a RAFT_CHECK"},
    {"raft/",   "getenv",      "a run depends on its seed and its commands alone"},
    {"raft/",   "std::rand",   "randomness comes from raft/base/random.h"},
    {"render/", "GLFW",        "a view draws the same frame without a window"},
    {"render/", "<chrono>",    "a frame depends on the cluster, not on when it is drawn"},
    {"render/", "std::clamp",  "undefined if the bounds cross in a small window; use Clamp"},
    {"render/", "imported_trace", "a view asks what the cluster knows and permits, not its origin"},
    {"app/lab_tester/",   "\"app/core/",   "the tester does not depend on the open document"},
    {"raft/verify/",    "\"raft/json_trace/", "searches run only simulated clusters"},
    {"raft/course/",    "\"raft/json_trace/", "lessons run only simulated clusters"},
    {"app/core/",    "imgui",            "only app/shell and above use Dear ImGui"},
    {"app/core/",    "ImGui",            "only app/shell and above use Dear ImGui"},
    {"app/web/",        "\"app/cli/",       "only the desktop program has a command line"},
    {"app/",    "AddCircle",   "drawing goes through render::Canvas"},
    {"",        "FIX" "ME",    "finish it before it is merged"},
};
// clang-format on

// The ways to ask where a picture is drawn. render/picture/ reads `PictureStyle` instead.
bool AsksForMode(std::string_view path, const std::string& line) {
    static const std::regex kModeTest(
        "InLesson|OnSlide|HasLessonLayout|RunKind|StudentHasControl|AcceptsActions|HidesDetails|"
        "figure_panel|is_slide|export_canvas [!=]=|recording_canvas [!=]=|IsProjected|kProjector|"
        "in_present_mode|IsEmbedded|IsPhoneWidth|WindowSize\\(\\)\\.|DisplaySize\\.|"
        "LargeText|"
        "view_?\\.shows_controls|ui_?\\.(bare_layout|layout|is_screenshot)");
    return path.starts_with("render/picture/") && std::regex_search(line, kModeTest);
}

// A picture gets only a `PictureView`, so that every screen and figure can draw it.
bool ReadsApplicationState(std::string_view path, const std::string& line) {
    static const std::regex kState(
        R"(\b(View|AppState|UiState|Narration)\b|render/state/(view|app_state|ui_state)\.h)");
    return path.starts_with("render/picture/") && std::regex_search(line, kState);
}

constexpr std::size_t kColumnsMax = 100;

bool IsSource(std::string_view path) {
    return path.ends_with(".h") || path.ends_with(".cpp");
}

bool HasChinese(const std::string& code) {  // UTF-8: the first bytes of U+4000 to U+9FFF.
    return code.find_first_of("\xE4\xE5\xE6\xE7\xE8\xE9") != std::string::npos;
}

// The layers from the bottom up. A file includes only its own layer and those before it. The
// folders of one layer, separated by spaces, may include each other.
// clang-format off
constexpr std::string_view kLayers[] = {
    "raft/base", "raft/protocol",
    "raft/sim/given", "raft/sim/types", "raft/sim/cluster raft/sim/monitors",
    "raft/sim/script raft/sim/commands", "raft/sim/history",
    "raft/explain/sim_names.h",
    "raft/explain/verdicts", "raft/explain/events", "raft/explain/rules", "raft/explain/facts",
    "raft/explain/captions", "raft/explain/summary", "raft/explain/why_not",
    "raft/json_trace", "raft/verify",
    "raft/course/catalog", "raft/course/practice", "raft/course/lessons",
    "raft/course/challenges", "raft/course/help",
    "render/widgets", "render/state",
    "render/picture/picture.h render/picture/parts", "render/picture/ring", "render/picture/logs",
    "render/picture/timelines", "render/picture/details",
    "render/actions", "render/panels", "render/course", "render/dialogs", "render/tools",
    "render/html", "render/screen",
    "app/os",
    "app/core/scripts", "app/core/storage", "app/core/runs", "app/core/workspace",
    "app/shell", "app/export", "app/lab_tester", "app/cli", "app/desktop", "app/web",
};
// clang-format on

// Returns the index in `kLayers` of the file `path`, or nullopt if no layer has its folder.
std::optional<std::size_t> LayerOf(std::string_view path) {
    for (std::size_t layer = 0; layer < std::size(kLayers); ++layer) {
        std::istringstream folders{std::string(kLayers[layer])};
        for (std::string folder; folders >> folder;) {
            if (path == folder || path.starts_with(folder + "/")) return layer;
        }
    }
    return std::nullopt;
}

// The leaf: a folder that the visualizer does not depend on.
constexpr std::string_view kLeaf = "app/lab_tester/";

// Apart from the leaf's own files, only these may include it. All are .cpp files, so that no header
// passes the leaf on.
bool MayIncludeLeaf(std::string_view path) {
    return path.starts_with(kLeaf) || (path.starts_with("app/cli/") && path.ends_with(".cpp"));
}

// Returns why `line` of the file `path` breaks the layering, or "" if it does not.
std::string_view LayeringError(std::string_view path, std::string_view line) {
    constexpr std::string_view kInclude = "#include \"";
    if (path.starts_with("tests/") || !line.starts_with(kInclude)) return "";
    const std::string_view rest = line.substr(kInclude.size());
    const std::string_view header = rest.substr(0, rest.find('"'));
    if (!LayerOf(path)) return "its folder is missing from kLayers";
    if (LayerOf(header) > LayerOf(path)) return "includes a folder of a higher layer";
    if (path.starts_with("render/widgets/") && header.starts_with("raft/") &&
        !header.starts_with("raft/base/"))
        return "widgets use only raft/base";
    if (header.starts_with(kLeaf) && !MayIncludeLeaf(path))
        return "only the subcommands may include the lab tester";
    return "";
}

bool IsSystemSpecific(const std::string& path, const std::string& line) {
    if (path.starts_with("app/os/") || path.starts_with("tests/")) return false;
    for (const char* header : {"<unistd.h>", "<fcntl.h>", "<poll.h>", "<sys/", "<windows.h>"}) {
        if (line.starts_with(std::string("#include ") + header)) return true;
    }
    return false;
}

int CountErrors(const std::string& path) {
    int errors = 0;
    const auto report = [&](std::size_t line, const std::string& what) {
        std::cerr << path << ":" << line << ": " << what << "\n";
        errors += 1;
    };
    std::ifstream file(path);
    std::string line;
    std::size_t number = 0;
    while (std::getline(file, line)) {
        number += 1;
        if (number == 1 && !line.starts_with("// ")) {
            report(number, "a file opens with one sentence on its purpose");
        }
        if (raft::Utf8Chars(line).size() > kColumnsMax) report(number, "over 100 columns");
        if (line.ends_with(' ')) report(number, "trailing space");
        if (!path.starts_with("tests/") && HasChinese(line.substr(0, line.find("//")))) {
            report(number, "Chinese belongs in assets/translations, where translators find it");
        }
        if (AsksForMode(path, line)) report(number, "add a field to PictureStyle instead");
        if (ReadsApplicationState(path, line)) report(number, "a picture gets only a PictureView");
        if (IsSystemSpecific(path, line)) report(number, "only app/os/ includes system headers");
        if (const auto error = LayeringError(path, line); !error.empty())
            report(number, std::string(error));
        for (const Ban& ban : kBans) {
            if (path.starts_with(ban.folder) && line.find(ban.text) != std::string::npos) {
                report(number, std::string(ban.text) + ": " + std::string(ban.because));
            }
        }
    }
    return errors;
}

std::string TextOf(const std::filesystem::path& path) {
    std::string text;
    std::getline(std::ifstream(path), text, '\0');
    return text;
}

// Files that a text names with their folders, but that do not exist.
int MissingFiles(const std::string& path) {
    static const std::regex kName(
        R"(\b(raft|render|app|tests|third_party|assets)/[\w/.-]*\.(h|cpp|sh|py|md|txt|cmake)\b)");
    int missing = 0;
    std::ifstream file(path);
    std::string line;
    for (std::size_t number = 1; std::getline(file, line); ++number) {
        std::smatch found;
        for (std::string rest = line; std::regex_search(rest, found, kName);
             rest = found.suffix()) {
            // The name of another folder may end the same way, as "your-raft" does.
            if (found.prefix().str().ends_with('-')) continue;
            if (std::filesystem::exists(found.str())) continue;
            std::cerr << path << ":" << number << ": there is no " << found.str() << "\n";
            missing += 1;
        }
    }
    return missing;
}

}  // namespace

TEST_CASE("lint: every source file obeys its folder's bans and the layout limits") {
    int errors = 0;
    for (const char* folder : {"raft", "render", "app", "tests"}) {
        if (!std::filesystem::exists(folder)) continue;
        for (const auto& file : std::filesystem::recursive_directory_iterator(folder)) {
            const std::string path = file.path().generic_string();
            if (IsSource(path) && !path.ends_with("source_rules_test.cpp"))
                errors += CountErrors(path);
        }
    }
    CHECK(errors == 0);
}

TEST_CASE("lint: a file includes no higher layer, and only the subcommands include the leaf") {
    const auto allowed = [](std::string_view path, const std::string& folder) {
        return LayeringError(path, "#include \"" + folder + "any.h\"").empty();
    };
    CHECK(allowed("raft/explain/facts/fact.cpp", "raft/sim/history/"));
    CHECK(allowed("raft/sim/cluster/simulation.h", "raft/sim/monitors/"));
    CHECK_FALSE(allowed("raft/sim/history/history.cpp", "raft/explain/verdicts/"));
    CHECK_FALSE(allowed("raft/sim/scripting/file", "raft/base/"));
    CHECK_FALSE(allowed("render/widgets/theme.cpp", "raft/explain/events/"));
    CHECK(allowed("app/cli/test_command.cpp", "app/lab_tester/"));
    CHECK_FALSE(allowed("app/cli/subcommands.h", "app/lab_tester/"));
    CHECK_FALSE(allowed("app/desktop/window.cpp", "app/lab_tester/"));
}

TEST_CASE("lint: the picture may not ask where it is drawn, but its hosts may") {
    for (const char* line : {"if (view.InLesson()) return;", "view_.figure_panel != nullptr",
                             "ui_.bare_layout", "!view.shows_controls"}) {
        CHECK_MESSAGE(AsksForMode("render/picture/ring/ring.cpp", line), line);
        CHECK_FALSE(AsksForMode("render/state/picture_style.cpp", line));
    }
    CHECK_FALSE(
        AsksForMode("render/picture/ring/ring.cpp", "if (!view.style.shows_controls) return;"));
}

TEST_CASE("lint: a picture does not read the application's state") {
    for (const char* line : {"void Draw(const View& view);", "const UiState& ui_;",
                             "#include \"render/state/app_state.h\""}) {
        CHECK_MESSAGE(ReadsApplicationState("render/picture/ring/ring.cpp", line), line);
        CHECK_FALSE(ReadsApplicationState("render/panels/bars.cpp", line));
    }
    CHECK_FALSE(ReadsApplicationState("render/picture/ring/ring.cpp",
                                      "void Draw(const PictureView& view);"));
}

TEST_CASE("lint: every file that documents and comments mention exists") {
    int missing = 0;
    for (const char* page :
         {"README.md", "ARCHITECTURE.md", "CONTRIBUTING.md", "third_party/README.md"}) {
        missing += MissingFiles(page);
    }
    for (const char* folder : {"raft", "render", "app", "tests"}) {
        for (const auto& file : std::filesystem::recursive_directory_iterator(folder)) {
            const std::string path = file.path().generic_string();
            if (IsSource(path)) missing += MissingFiles(path);
        }
    }
    CHECK(missing == 0);
}

TEST_CASE("lint: a folder has few files, and the folders of its tests have the same names") {
    constexpr std::ptrdiff_t kFilesMax = 30;
    for (const char* top : {"raft", "render", "app"}) {
        for (const auto& entry : std::filesystem::recursive_directory_iterator(top)) {
            const std::string path = entry.path().generic_string();
            // The protocol is one class, whose README maps each rule to its file.
            if (!entry.is_directory() || path == "raft/protocol") continue;
            const auto count = std::ranges::count_if(
                std::filesystem::directory_iterator(path),
                [](const auto& file) { return IsSource(file.path().generic_string()); });
            CHECK_MESSAGE(count <= kFilesMax, path, " needs subfolders");
        }
        const std::filesystem::path tests = std::filesystem::path("tests") / top;
        for (const auto& file : std::filesystem::recursive_directory_iterator(tests)) {
            if (!IsSource(file.path().generic_string())) continue;
            const auto folder = file.path().parent_path().lexically_relative("tests");
            CHECK_MESSAGE(std::filesystem::is_directory(folder), file.path().generic_string());
        }
    }
}

TEST_CASE("lint: file names are unique") {
    std::map<std::string, std::string> known;
    for (const char* folder : {"raft", "render", "app"}) {
        for (const auto& file : std::filesystem::recursive_directory_iterator(folder)) {
            const std::string name = file.path().filename().string();
            if (!file.is_regular_file() || name == "main.cpp" || name == "CMakeLists.txt") continue;
            const bool first = known.emplace(name, file.path().string()).second;
            CHECK_MESSAGE(first, (file.path().string() + " is called like " + known[name]));
        }
    }
}

TEST_CASE("lint: the model checker's fingerprint covers every field of a node, or says why not") {
    const std::string print = TextOf("raft/verify/model_check/fingerprint.cpp");
    const std::regex field(R"(\n    \w[^(\n=/]* (\w+)(\{\}| = [^;(]+)?;)");
    for (const auto& [path, begin] : {std::pair{"raft/protocol/node.h", "  private:"},
                                      {"raft/protocol/leader.h", "struct Leader {"},
                                      {"raft/protocol/progress.h", "struct Progress {"}}) {
        std::string text = TextOf(path);
        text.erase(0, text.find(begin));
        int fields = 0;
        for (std::sregex_iterator one(text.begin(), text.end(), field), end; one != end; ++one) {
            const std::string name = (*one)[1];
            const std::string missing = name + " of " + path + " is not in fingerprint.cpp";
            fields += 1;
            CHECK_MESSAGE(std::regex_search(print, std::regex("\\b" + name + "\\b")), missing);
        }
        CHECK(fields > 10);
    }
    // The components of a node are the other classes that let the fingerprint see their fields.
    const std::regex private_field(R"(\n    \w.* (\w+_)(\{\}| = [^;(]+)?;)");
    for (const auto& file : std::filesystem::directory_iterator("raft/protocol")) {
        if (file.path().extension() != ".h" || file.path().stem() == "safety") continue;
        std::string text = TextOf(file.path());
        text.erase(0, text.find("friend class Fingerprint;"));
        for (std::sregex_iterator match(text.begin(), text.end(), private_field), end; match != end;
             ++match) {
            const std::string name = (*match)[1];
            const std::string missing = name + " is not in fingerprint.cpp";
            CHECK_MESSAGE(std::regex_search(print, std::regex("\\b" + name + "\\b")), missing);
        }
    }
}

TEST_CASE("lint: the protocol follows the reading rules of its README") {
    const std::regex returns_emit(R"(return (outbox(\(\))?\.)?Emit)");

    for (const auto& file : std::filesystem::directory_iterator("raft/protocol")) {
        if (file.path().extension() != ".cpp") continue;
        std::ifstream source(file.path());
        for (std::string line; std::getline(source, line);) {
            CHECK_MESSAGE(!std::regex_search(line, returns_emit), line);
        }
    }
}

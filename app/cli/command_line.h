// The parsed command line: one options struct per subcommand, and the parser that produces them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "app/blackbox/test_plan.h"
#include "app/cli/seed_runner.h"
#include "app/export/figure.h"
#include "app/export/video.h"
#include "app/os/result.h"
#include "app/session/parse_values.h"
#include "app/session/session_file.h"
#include "app/session/time_spec.h"
#include "raft/protocol/bugs.h"
#include "raft/sim/cluster/time.h"
#include "raft/verify/model_check/bounds.h"
#include "render/views/intent.h"
#include "render/views/speed.h"
#include "render/views/translator.h"
#include "render/views/views.h"

namespace app {

// Options of `raftarium [FILE]`, which opens the window.
struct WindowOptions {
    StartOptions start{};
    std::optional<render::ThemeKind> theme{};
    std::optional<raft::Language> language{};
    std::optional<PixelSize> size{};
};

// Options of `raftarium run FILE`.
struct RunOptions {
    std::string file{};
    bool json = false;
    bool all = false;        // Print every event, not only the notable ones.
    bool good_part = false;  // If the file is damaged, run the part before the damage.
    raft::Language language = raft::Language::kEnglish;
    std::optional<std::uint64_t> seed{};
};

// Options of `raftarium drive`.
struct DriveOptions {};

// Options of `raftarium list`.
struct ListOptions {
    bool json = false;
    raft::Language language = raft::Language::kEnglish;
};

// One --panel flag: opens or closes the panel whose visibility is stored in `panel`.
struct PanelSwitch {
    bool render::UiState::*panel = nullptr;
    bool open = false;
};

// Options of `raftarium render FILE -o OUT`. At most one of `figure` and `video` is set; with
// neither, the output is a screenshot.
struct RenderOptions {
    std::string file{};
    std::string out{};             // Empty: produce what the script's `render` lines ask for.
    std::string into{};            // Output directory for those lines.
    std::optional<TimeSpec> at{};  // Time of a screenshot. Default: the end of the script.
    std::optional<std::uint32_t> page{};  // Show this page of the script (from 1).
    PixelSize size{1600, 900};
    render::ThemeKind theme = render::ThemeKind::kLight;
    raft::Language language = raft::Language::kEnglish;
    std::optional<std::uint64_t> seed{};
    render::Target select{};
    std::optional<render::ViewKind> view{};   // The view in the dock.
    std::optional<render::ViewKind> stage{};  // The main view.
    // Name the servers like pupils of a class.
    bool class_names = false;
    // Draw only the main view.
    bool alone = false;
    std::vector<PanelSwitch> panels{};
    // If the file is damaged, use the part before the damage.
    bool good_part = false;
    std::optional<FigureOptions> figure{};
    bool text_as_paths = false;
    std::optional<VideoOptions> video{};
};

// Options of `raftarium export SESSION -o FILE`.
struct ExportOptions {
    std::string file{};
    std::string out{};
    std::string branch{};  // Empty: export up to the session's current position.
    bool whole = false;    // Export all branches, in the saved-session format.
    raft::Language language = raft::Language::kEnglish;
};

// Options of `raftarium explore [FILE]`, the model checker.
struct ExploreOptions {
    using Bound = std::pair<std::uint32_t raft::sim::Bounds::*, std::uint32_t>;

    std::string file{};    // Search from the end of this script. Empty: from a new cluster.
    std::string sought{};  // The target predicate. Empty: any violation.
    raft::BugSet bugs{};
    std::optional<std::uint32_t> servers{};
    std::vector<std::string> settings{};  // "prevote=on"
    std::vector<Bound> bounds{};          // Bounds given on the command line.
    std::uint32_t megabytes = 2000;
    std::uint32_t jobs = 0;                   // Number of threads; 0: one per core.
    std::optional<raft::sim::Micros> time{};  // Wall-clock time limit.
    bool json = false;
    raft::Language language = raft::Language::kEnglish;
    std::string out{};
    std::uint64_t shard = 0;  // In [0, `shards`).
    std::uint64_t shards = 1;
};

// Options of `raftarium fuzz`. `raftarium test` uses them too, to choose its seeds.
struct FuzzCommandOptions : SeedOptions {
    std::optional<std::uint32_t> servers{};  // Default: chosen at random for each seed.
    std::uint32_t failures_max = 1;          // Stop after this many failures; 0: no limit.
    raft::BugSet bugs{};
    std::uint8_t like = 0;  // Index into `Profiles()`.
    bool json = false;
    raft::Language language = raft::Language::kEnglish;
    std::string out{};  // Directory for the scripts of failures. Empty: print them.
};

// Options of `raftarium experiment WORD...`.
struct ExperimentOptions {
    std::string line{};  // A valid plan, as text (raft/verify/experiment/experiment_plan.h).
    std::string out{};   // Empty: no file is written.
    bool csv = false;    // Print CSV instead of the table.
    double width = 0;    // Figure width in millimetres.
    bool serif = false;
    raft::Language language = raft::Language::kEnglish;
    std::uint32_t shard = 1;  // From 1 to `shards`.
    std::uint32_t shards = 1;
    std::uint32_t jobs = 0;  // Number of threads; 0: one per core.
};

// Options of `raftarium test PROGRAM...`, the black-box tester.
struct TestCommandOptions {
    std::vector<std::string> program{};          // The server's executable and its arguments.
    std::optional<blackbox::TestLevel> stage{};  // Default: all levels, in order.
    std::string replay{};       // A file whose steps are run instead of random seeds.
    FuzzCommandOptions runs{};  // The seeds to run at each level.
};

// Options of `raftarium grade FILE...`.
struct GradeOptions {
    std::vector<std::string> files{};  // Files or directories.
    std::string out{};                 // A CSV or JSON file to write. Empty: print the grades.
    bool csv = false;
    bool json = false;
    raft::Language language = raft::Language::kEnglish;
};

// Options of `raftarium explain FILE...`, the log analyzer.
struct ExplainOptions {
    std::vector<std::string> files{};  // Files or directories; "-" is standard input.
    std::string out{};                 // Where to write the script. Empty: no file is written.
    // Write a script that simulates the same faults, instead of the imported trace. It is printed
    // if `out` is empty.
    bool as_script = false;
    bool json = false;
    std::optional<NumberRange> terms{};
    raft::Language language = raft::Language::kEnglish;
};

// Options of `raftarium link FILE`.
struct LinkOptions {
    std::string file{};
    std::string base{};
    raft::Language language = raft::Language::kEnglish;
};

// The result of --help or --version: the text to print.
struct PrintOptions {
    std::string text{};
};

using Options =
    std::variant<WindowOptions, RunOptions, DriveOptions, ListOptions, RenderOptions,
                 FuzzCommandOptions, TestCommandOptions, ExploreOptions, ExportOptions,
                 GradeOptions, ExplainOptions, LinkOptions, ExperimentOptions, PrintOptions>;

// Returns the language given by --lang, even if the rest of the command line is invalid; otherwise
// that of the system locale.
[[nodiscard]] raft::Language LanguageFromArgs(int argc, const char* const* argv);

// Parses the arguments of `main`. Returns an error for invalid usage. REQUIRES: argc >= 1.
[[nodiscard]] Result<Options> ParseOptions(int argc, const char* const* argv);

// Returns the --help text of `subcommand`, or of the whole program if it is empty or unknown.
[[nodiscard]] std::string SubcommandHelp(std::string_view subcommand, raft::Language language);

}  // namespace app

// What the command line asks for, as one value.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "app/desktop/storm/storm_plan.h"
#include "app/figure.h"
#include "app/link.h"
#include "app/moment.h"
#include "app/result.h"
#include "app/values.h"
#include "raft/rules.h"
#include "raft/sim/cluster/time.h"
#include "raft/sim/explore/bounds.h"
#include "render/views/intent.h"
#include "render/views/speed.h"
#include "render/views/translator.h"
#include "render/views/views.h"

namespace app {

// In pixels of the picture.
struct PictureSize {
    int width = 0;
    int height = 0;

    bool operator==(const PictureSize&) const = default;
};

// raftarium [FILE]
struct WindowOptions {
    std::string file{};  // Empty: the last session, if there is one, else the default scenario.
    std::optional<Link> link{};  // If `file` is one.
    bool fresh = false;          // Not the last session.
    raft::sim::Micros at = 0;
    std::optional<render::ThemeKind> theme{};
    std::optional<raft::Language> language{};
    std::optional<double> speed{};
    std::optional<PictureSize> size{};
    std::optional<std::uint64_t> seed{};
};

// raftarium run FILE
struct RunOptions {
    std::string file{};
    bool json = false;
    bool all = false;        // Details, too.
    bool good_part = false;  // Of a file that is damaged.
    raft::Language language = raft::Language::kEnglish;
    std::optional<std::uint64_t> seed{};
};

// raftarium drive
struct DriveOptions {};

// raftarium list
struct ListOptions {
    bool json = false;
    raft::Language language = raft::Language::kEnglish;
};

// A panel to be opened or closed.
struct PanelSwitch {
    bool render::UiState::*panel = nullptr;
    bool open = false;
};

enum class FilmFormat : std::uint8_t { kGif, kWebp, kMp4, kWebm };

// It stands below a film until the next one comes.
struct FilmCaption {
    Moment from{};
    std::string text{};
};

// Of a cluster in motion, instead of one picture.
struct FilmOptions {
    FilmFormat format = FilmFormat::kGif;
    std::optional<Moment> from{};  // Else where the script begins,
    std::optional<Moment> to{};    // and ends.
    // Its pace: at most one of these three is given.
    std::optional<render::Speed> speed{};
    std::optional<raft::sim::Micros> length{};  // Of the film itself.
    bool by_texts = false;  // Each text of the script stands there until it has been read.
    std::optional<NumberRange> pages{};  // By texts: these alone.
    std::uint32_t fps = 30;
    std::string title{};
    std::vector<FilmCaption> captions{};  // In place of the script's texts.
};

// raftarium render FILE -o OUT
struct RenderOptions {
    std::string file{};
    std::string out{};                    // Empty: what the script itself asks for,
    std::string into{};                   // in this folder.
    std::optional<Moment> at{};           // Of a picture; else where the script ends.
    std::optional<std::uint32_t> page{};  // A text of the script, as its reader meets it.
    PictureSize size{1600, 900};
    render::ThemeKind theme = render::ThemeKind::kLight;
    raft::Language language = raft::Language::kEnglish;
    std::optional<std::uint64_t> seed{};
    render::Target select{};
    std::optional<render::ViewKind> view{};   // In the dock.
    std::optional<render::ViewKind> stage{};  // On the stage.
    bool class_names = false;
    bool alone = false;
    std::vector<PanelSwitch> panels{};
    bool good_part = false;
    std::optional<FigureOptions> figure{};
    bool text_as_paths = false;
    std::optional<FilmOptions> film{};
};

// raftarium export SESSION -o FILE
struct ExportOptions {
    std::string file{};
    std::string out{};
    std::string branch{};  // Empty: the one that the session stands on.
    bool whole = false;    // All branches, as a session.
    raft::Language language = raft::Language::kEnglish;
};

// raftarium explore [FILE]
struct ExploreOptions {
    using Bound = std::pair<std::uint32_t raft::sim::Bounds::*, std::uint32_t>;

    std::string file{};    // The search begins where it ends; empty: with a new cluster.
    std::string sought{};  // Empty: any harm.
    raft::Rules broken{};
    std::optional<std::uint32_t> servers{};
    std::vector<std::string> settings{};  // "prevote=on"
    std::vector<Bound> bounds{};          // Those that were given.
    std::uint32_t megabytes = 2000;
    std::uint32_t jobs = 0;                   // Threads; 0: as many as there are cores.
    std::optional<raft::sim::Micros> time{};  // Real time.
    bool json = false;
    raft::Language language = raft::Language::kEnglish;
    std::string out{};
    std::uint64_t shard = 0;  // Below `shards`.
    std::uint64_t shards = 1;
};

inline constexpr std::uint32_t kJobsMax = 1024;

// raftarium check
struct CheckOptions {
    std::uint64_t first_seed = 1;
    std::uint64_t last_seed = 10'000;
    std::uint32_t jobs = 0;   // Processes; 0: as many as there are cores.
    std::uint64_t shard = 0;  // Of `shards`: only seeds that leave this rest.
    std::uint64_t shards = 1;
    std::optional<raft::sim::Micros> time{};  // Real time; else until the seeds are done.
    std::optional<std::uint32_t> servers{};   // Else drawn.
    std::uint32_t failures_max = 1;           // Then it stops.
    raft::Rules broken{};
    std::uint8_t like = 0;  // A place in Profiles().
    bool json = false;
    raft::Language language = raft::Language::kEnglish;
    std::string out{};  // A folder for the scripts of failures; empty: they are printed.
};

// The n-th seed, from 0, of those that the options ask for; false: there are not this many.
[[nodiscard]] bool NthSeed(const CheckOptions& options, std::uint64_t n, std::uint64_t& seed);

// Whether --time forbids starting the n-th run, `seconds` after the start. The first run (n = 0) is
// always made, so that a verdict never rests on zero runs.
[[nodiscard]] bool IsOutOfTime(const CheckOptions& options, std::uint64_t n, double seconds);

// raftarium experiment WORD...
struct ExperimentOptions {
    std::string line{};  // One that can be read (raft/sim/experiment/plan.h).
    std::string out{};   // Empty: no file is written.
    bool csv = false;    // Printed in place of the table.
    double width = 0;    // Of a figure, in millimetres.
    bool serif = false;
    raft::Language language = raft::Language::kEnglish;
    std::uint32_t shard = 1;  // From 1 to `shards`.
    std::uint32_t shards = 1;
};

// raftarium storm PROGRAM...
struct StormOptions {
    std::vector<std::string> program{};      // With its arguments.
    std::optional<storm::LabStage> stage{};  // Else one after the other.
    std::string replay{};                    // A file whose steps take the place of the seeds.
    CheckOptions runs{};                     // Of each stage.
};

// raftarium grade FILE...
struct GradeOptions {
    std::vector<std::string> files{};  // Or folders.
    std::string out{};                 // A file for a spreadsheet; empty: it is printed.
    bool csv = false;
    bool json = false;
    raft::Language language = raft::Language::kEnglish;
};

// raftarium explain FILE...
struct ExplainOptions {
    std::vector<std::string> files{};  // Or folders; "-" is standard input.
    std::string out{};                 // For a script; empty: none, or it is printed.
    bool as_script = false;            // The faults to play with, in place of the recording.
    bool json = false;
    std::optional<NumberRange> terms{};
    raft::Language language = raft::Language::kEnglish;
};

// raftarium link FILE
struct LinkOptions {
    std::string file{};
    std::string base{};
    raft::Language language = raft::Language::kEnglish;
};

// Asked for help or for the version: the text to print.
struct PrintOptions {
    std::string text{};
};

using Options =
    std::variant<WindowOptions, RunOptions, DriveOptions, ListOptions, RenderOptions, CheckOptions,
                 StormOptions, ExploreOptions, ExportOptions, GradeOptions, ExplainOptions,
                 LinkOptions, ExperimentOptions, PrintOptions>;

// As the call wants it by --lang, even a call that is wrong; else as the system does.
[[nodiscard]] raft::Language LanguageOfCall(int argc, const char* const* argv);

// REQUIRES: argc >= 1, as main gets it.
[[nodiscard]] Result<Options> ParseOptions(int argc, const char* const* argv);

// The page of --help; for an empty word, that of the program.
[[nodiscard]] std::string HelpOf(std::string_view subcommand, raft::Language language);

}  // namespace app

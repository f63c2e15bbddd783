// The options of a screenshot, a figure or a video. `raftarium render` parses them from its flags,
// and the export dialog sets them with its controls.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/course/lessons/narration.h"
#include "raft/explain/captions/playback.h"
#include "raft/sim/types/command_args.h"
#include "raft/sim/types/time.h"
#include "render/widgets/geometry.h"
#include "render/widgets/theme.h"

namespace render::views {

enum class ViewKind : std::uint8_t;  // Defined in render/state/view_kinds.h.
enum class Dialog : std::uint8_t;    // Defined in render/state/ui_state.h, like `UiState`.
struct UiState;

using raft::sim::TimeSpec;

// An inclusive range.
struct NumberRange {
    std::uint64_t first = 0;
    std::uint64_t last = 0;

    bool operator==(const NumberRange&) const = default;
};

struct PixelSize {
    int width = 0;
    int height = 0;

    bool operator==(const PixelSize&) const = default;
};

// ---- Figures ----

// A part of a view that a figure can have or lack.
struct FigureMark {
    raft::sim::ScreenPart part{};
    raft::MsgId name{};
    bool is_default = false;  // Otherwise, the options or the script's `show` must ask for it.
};
inline constexpr FigureMark kFigureMarks[] = {
    {raft::sim::ScreenPart::kLinks, raft::_("Links", "a mark"), true},
    {raft::sim::ScreenPart::kVotes, raft::_("Votes", "a mark"), true},
    {raft::sim::ScreenPart::kTerms, raft::_("currentTerm", "a mark"), true},
    {raft::sim::ScreenPart::kCommit, raft::_("Commit marks"), true},
    {raft::sim::ScreenPart::kLegend, raft::_("Legend"), true},
    {raft::sim::ScreenPart::kCommitted, raft::_("Committed prefix")},
    {raft::sim::ScreenPart::kTimers, raft::_("Timers", "a mark")},
    {raft::sim::ScreenPart::kProgress, raft::_("nextIndex", "a mark")},
    {raft::sim::ScreenPart::kClients, raft::_("Client cards")},
    {raft::sim::ScreenPart::kValues, raft::_("Values", "a mark")},
    {raft::sim::ScreenPart::kDisks, raft::_("Disks", "a mark")}};

// What a figure shows, and how large it is.
struct FigureOptions {
    std::vector<ViewKind> views{ViewKind{0}};  // Default: the cluster.
    // Each view is drawn at each of these times, in order. Empty: at the run's current time.
    std::vector<TimeSpec> times{};
    // The range of views that have a time axis. Default: from the start of the run to the time
    // drawn; for the sequence diagram, the latest steps that fit.
    std::optional<TimeSpec> range_start{};
    std::optional<TimeSpec> range_end{};
    // Marks to leave out, and marks to add to the default ones. The first list takes precedence.
    std::vector<raft::sim::ScreenPart> hidden_parts{};
    std::vector<raft::sim::ScreenPart> added_parts{};
    // Mark the event in focus: its message or its check of a log, and the leader's tally.
    bool shows_focus = false;
    bool hides_messages = false;  // Leave the messages in flight out of the cluster view.
    bool lists_fields = false;    // Label the messages of a sequence diagram with their fields.
    double width_mm = 180;        // In millimetres.
    bool use_serif_font = false;

    bool operator==(const FigureOptions&) const = default;
};

// ---- Videos ----

enum class VideoFormat : std::uint8_t { kGif, kMp4, kWebm };

// Returns the video format for the file extension; nullopt if it is not a video.
[[nodiscard]] std::optional<VideoFormat> VideoFormatOf(std::string_view path);
[[nodiscard]] constexpr std::uint32_t DefaultFps(VideoFormat format) {
    return format == VideoFormat::kGif ? 20 : 30;
}

// A caption that is shown from `start_time` until the next caption starts.
struct VideoCaption {
    TimeSpec start_time{};
    std::string text{};

    bool operator==(const VideoCaption&) const = default;
};

// The format, time range, pace and texts of a video or animation.
struct VideoOptions {
    VideoFormat format = VideoFormat::kGif;
    std::optional<TimeSpec> range_start{};  // Default: the start of the script.
    std::optional<TimeSpec> range_end{};    // Default: the end of the script.
    // The pace. At most one of the next three is set; with none, the speed is automatic.
    // A `speed` that is not fixed records Play as the window shows it.
    std::optional<raft::explain::Speed> speed{};
    // Automatic speed, scaled to this playing time.
    std::optional<raft::sim::Micros> target_duration{};
    bool narrated = false;  // Stop at each text of the script, long enough for it to be read.
    std::optional<NumberRange> page_range{};  // If `narrated`: record only these pages.
    std::uint32_t fps = 30;
    std::string title{};
    std::vector<VideoCaption> captions{};  // Shown instead of the state's caption.

    bool operator==(const VideoOptions&) const = default;
};

// ---- Any export ----

// One --panel flag: opens or closes a panel, a tab or a dialog, whichever of the three is set.
struct PanelSwitch {
    bool UiState::*visibility_field = nullptr;
    bool should_open = false;
    std::optional<ViewKind> tab{};
    std::optional<Dialog> dialog{};

    bool operator==(const PanelSwitch&) const = default;
};

// At most one of `figure` and `video` is set. With neither, the output is a screenshot.
struct ExportOptions {
    std::string output_path{};                  // Its extension selects the format.
    std::optional<TimeSpec> screenshot_time{};  // Default: the end of the script.
    std::optional<std::uint32_t> page{};        // Show this page of the script (from 1).
    PixelSize size{1600, 900};
    ThemeKind theme = ThemeKind::kLight;
    raft::Language language = raft::Language::kEnglish;
    raft::course::Target selection{};
    std::string selected_name{};  // The server to select, if it is given by its name.
    std::optional<ViewKind> dock_view{};
    std::optional<ViewKind> main_view{};
    bool main_view_only = false;
    std::vector<PanelSwitch> panel_switches{};
    // As `Settings::custom_server_positions`. Empty: the servers form a ring.
    std::vector<Vec2> server_positions{};
    std::optional<FigureOptions> figure{};
    bool text_as_paths = false;
    std::optional<VideoOptions> video{};

    bool operator==(const ExportOptions&) const = default;
};

// Returns the flags of `RenderCommandOf` after the output file, each after a space.
[[nodiscard]] std::string RenderFlagsOf(const ExportOptions& options);
// Returns the `raftarium render` command that exports `script_path` with `options`, for a POSIX
// shell in the folder of both files. REQUIRES: `options` has only what the export dialog sets.
[[nodiscard]] std::string RenderCommandOf(const ExportOptions& options,
                                          std::string_view script_path);

// Returns the name of a file as one word of a shell command, which cannot be taken for a flag.
[[nodiscard]] std::string FileArgument(std::string_view path);

// Formats a number without trailing zeros: "88.9", "180".
[[nodiscard]] std::string ShortDecimal(double number);
// Returns the LaTeX command that includes a figure of `width_mm` millimetres. It fills the line,
// which is a column in `figure` and the page in `figure*`, unless it is narrower than any column.
[[nodiscard]] std::string LatexIncluding(std::string_view path, double width_mm);
// Returns the Markdown for an image.
[[nodiscard]] std::string MarkdownIncluding(std::string_view path, std::string_view alt_text);
[[nodiscard]] std::string WithoutFolder(std::string_view path);
// Returns the name under which a browser saves `typed_name`: it has no folder, and no leading dot.
[[nodiscard]] std::string DownloadName(std::string_view typed_name);

}  // namespace render::views

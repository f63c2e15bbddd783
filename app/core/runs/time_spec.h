// Time specifications of `raftarium render`: points in a run, named by a time or by an event.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/os/result.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/sim/script/script.h"
#include "raft/sim/script/token_reader.h"
#include "raft/sim/types/time.h"
#include "render/picture/parts/annotations.h"
#include "render/state/export_options.h"

namespace app::core {

class Run;
struct LoadedScript;

using raft::sim::ParseTimeSpec;
using raft::sim::TimeSpec;

using AnnotationLines = std::vector<const raft::sim::Script::Line*>;
// Returns the annotations between `bookmark` and the previous bookmark. For an empty name, returns
// those at the end of the script, which only `render` lines may follow. Those of a page count only
// while the run stays at that page's state.
[[nodiscard]] AnnotationLines AnnotationsBefore(const raft::sim::Script& script,
                                                const std::string& bookmark);
// Removes the annotations that precede a page of `script`, and so belong to it.
[[nodiscard]] AnnotationLines WithoutPageAnnotations(const raft::sim::Script& script,
                                                     AnnotationLines annotations);
// Returns how many of the script's lines decide names, fields and what is hidden: in a lesson
// or on a slide with a title, those up to its current page, and otherwise up to the next `cluster`.
[[nodiscard]] std::size_t SettingsLineCount(Run& run);
// Returns the settings of those lines. A side run hides no server or message, since any can act.
[[nodiscard]] render::views::FigureSettings FigureSettingsHere(Run& run, raft::Language language);
// Returns the annotations for the run's current position: those of its page, of a bookmark
// there, or of the end of its script.
[[nodiscard]] AnnotationLines AnnotationsHere(Run& run);

struct ScriptBookmark {
    std::string name{};
    std::size_t first_line = 0;  // The index of the line at which its annotations may begin.
    std::size_t line = 0;        // The index of the line that sets it.
};
// Returns the bookmarks that `script` sets and does not delete with `unmark` or `prune`, in the
// order of their lines. Runs the script if it has a `prune`.
[[nodiscard]] std::vector<ScriptBookmark> LastingBookmarks(const LoadedScript& script);

// Which end of an election is meant. It lasts from the first candidacy until a server wins or the
// next election starts.
enum class Edge : std::uint8_t { kBeginning, kEnd };

// Moves a newly opened run to `spec`. If the run has no such event, the error says what it
// does have.
[[nodiscard]] Result<Done> GoToTime(Run& run, const TimeSpec& spec, Edge edge = Edge::kEnd);

// Returns the simulated time of `spec`. Runs `script` unless `spec` is an absolute time.
[[nodiscard]] Result<raft::sim::Micros> TimeOf(const LoadedScript& script, const TimeSpec& spec,
                                               Edge edge);

// A range of simulated time. An end that was not specified is nullopt.
struct ResolvedTimeRange {
    std::optional<raft::sim::Micros> from{};
    std::optional<raft::sim::Micros> to{};
};
// Resolves the range from the beginning of `from` to the end of `to`. Returns an error if either
// never occurs, or if `to` is not later than `from`.
[[nodiscard]] Result<ResolvedTimeRange> RangeOf(const LoadedScript& script,
                                                const std::optional<TimeSpec>& from,
                                                const std::optional<TimeSpec>& to);

}  // namespace app::core

// Finds the shots of a figure, with their headings, captions and annotations.

#include "app/export/figures/shot.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "raft/explain/summary/summary.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/script/script.h"

namespace app::exports {

namespace {

using core::AnnotationLines;
using core::AnnotationsBefore;
using core::AnnotationsHere;
using core::WithoutPageAnnotations;

constexpr std::size_t kTimesMax = 26;

std::string LetterOf(std::size_t panel) {
    return std::string(1, static_cast<char>('a' + panel));
}

// Expands "bookmarks" to one entry per bookmark of the script.
Result<std::vector<core::TimeSpec>> ExpandBookmarks(
    const core::LoadedScript& script, const std::vector<core::TimeSpec>& requested_times) {
    std::vector<core::TimeSpec> times;
    for (const core::TimeSpec& time : requested_times) {
        if (time != core::TimeSpec{.kind = core::TimeSpec::Kind::kBookmark}) {
            times.push_back(time);
            continue;
        }
        const std::size_t count_before = times.size();
        for (const core::ScriptBookmark& bookmark : core::LastingBookmarks(script))
            times.push_back({.kind = time.kind, .bookmark_name = bookmark.name});
        if (times.size() > count_before) continue;
        return Error{
            _("this script has no bookmarks; add one with a line such as bookmark \"S1 elected\", "
              "or choose Save script in the Export dialog")};
    }
    if (times.size() <= kTimesMax) return times;
    return Error{raft::FormatText(_("a figure can show at most {most} points in time, not {n}; "
                                    "split it into several figures"),
                                  {{"most", kTimesMax}, {"n", times.size()}})};
}

// Describes the latest change in `shot` since the event `previous`, or else gives its time.
std::string TitleOf(const Shot& shot, raft::sim::EventId previous, raft::Language language) {
    raft::sim::History& history = shot.run().history();
    // The last milestone alone would not do: only a comparison of states finds "S3 catches up".
    const auto steps =
        raft::explain::Summarize(history, previous, history.cluster().last_event()).steps;
    if (steps.empty()) return raft::explain::TimeText(history.now());
    return raft::explain::Translator(language, false, &shot.settings.server_names)
        .Say(steps.back().title);
}

// Returns a run of `script` at each of `times`.
Result<Runs> RunsAt(const core::LoadedScript& script, const std::vector<core::TimeSpec>& times) {
    const raft::sim::HistoryLimits limits = LimitsForOneOf(std::max<std::size_t>(times.size(), 1));
    // Copies of one run share its logs and its checkpoints, and have only their own event index.
    const raft::sim::HistoryLimits limits_of_copy{
        .max_digests = limits.max_digests, .max_reloaded_blocks = limits.max_reloaded_blocks};
    // A run cannot seek back to a cluster that its script has replaced.
    const bool has_one_cluster =
        std::ranges::count_if(script.script.lines, &raft::sim::Command::Is<raft::sim::MakeCluster>,
                              &raft::sim::Script::Line::command) <= 1;
    std::optional<core::Run> finished;
    Runs runs;
    for (const core::TimeSpec& time : times) {
        const bool seeks_back = has_one_cluster && !time.is_absolute();
        if (seeks_back && !finished) {
            finished.emplace(script, limits_of_copy);
            finished->document().FinishScript();
        }
        core::Run& run = *runs.emplace_back(
            seeks_back ? finished->Copy() : std::make_unique<core::Run>(script, limits));
        if (const auto moved = core::GoToTime(run, time); !moved.ok()) return Error{moved.error()};
        if (run.document().script_problem()) return Error{run.document().script_problem()->message};
        if (run.history().is_budget_exhausted()) {
            return Error{
                _("reaching these points in time takes too many events for the 500 MB that they "
                  "share; choose fewer or earlier ones")};
        }
    }
    return runs;
}

// Returns whether the script's `show` lists `part`: on the page of `shot` or, without pages, in its
// last `show` line.
bool ScriptAsksFor(const Shot& shot, raft::sim::ScreenPart part) {
    auto parts = shot.run().narration().visible_parts;
    for (const raft::sim::Script::Line& line : shot.run().script().script.lines) {
        const auto* const show = line.command.As<raft::sim::Show>();
        if (show != nullptr && !shot.run().lesson().lesson_runner().active()) parts = show->parts;
    }
    return parts && std::ranges::count(*parts, part) > 0;
}

}  // namespace

std::vector<const raft::sim::Annotation*> AnnotationsIn(const AnnotationLines& lines) {
    std::vector<const raft::sim::Annotation*> annotations;
    for (const auto* line : lines) annotations.push_back(line->command.As<raft::sim::Annotation>());
    return annotations;
}

const raft::sim::Cluster* EarlierClusterOf(core::Run& run, const std::vector<Shot>& shots) {
    const raft::sim::History& history = run.history();
    for (auto shot = shots.rbegin(); shot != shots.rend(); ++shot) {
        const raft::sim::History& earlier = shot->run().history();
        const raft::sim::BranchId branch = earlier.OwnerOf(earlier.cursor());
        if (earlier.restart_count() == history.restart_count() &&
            history.HasReached({branch, earlier.position()}))
            return &earlier.cluster();
    }
    return nullptr;
}

raft::sim::HistoryLimits LimitsForOneOf(std::size_t run_count) {
    raft::sim::HistoryLimits limits;
    limits.max_bytes /= run_count;
    limits.max_checkpoint_bytes /= run_count;
    limits.max_digests /= run_count;
    limits.max_reloaded_blocks = limits.max_reloaded_blocks / run_count + 1;
    return limits;
}

Result<std::vector<Shot>> ShotsOf(core::Run& run, const FigureOptions& options,
                                  raft::Language language, Runs& runs) {
    const raft::sim::Script& script = run.script().script;
    const auto times = ExpandBookmarks(run.script(), options.times);
    if (!times.ok()) return Error{times.error()};
    auto reached = RunsAt(run.script(), times.value());
    if (!reached.ok()) return Error{reached.error()};
    runs = std::move(reached.value());
    std::vector<Shot> shots;
    for (const core::TimeSpec& time : times.value()) {
        core::Run& shot_run = *runs[shots.size()];
        const raft::sim::EventId previous =
            shots.empty() ? 0 : shots.back().run().cluster().last_event();
        const raft::sim::Cluster* const earlier_cluster = EarlierClusterOf(shot_run, shots);
        Shot& shot = shots.emplace_back(SourceOf(shot_run), options, language);
        shot.earlier_cluster = earlier_cluster;
        if (!time.bookmark_name.empty())
            shot.annotations = AnnotationsBefore(script, time.bookmark_name);
        const raft::sim::SetBookmark bookmark =
            shot_run.history().BookmarkCommand(time.offset == 0 ? time.bookmark_name : "");
        shot.heading = bookmark.title.In(language);
        shot.caption = bookmark.caption.In(language);
        if (times.value().size() == 1) break;
        const std::string letter = LetterOf(shots.size() - 1);
        // By default, the window names a bookmark after its time.
        const bool is_unnamed = bookmark.name.empty() ||
                                bookmark.name == raft::explain::TimeText(shot_run.history().now());
        const std::string name = !shot.heading.empty() ? shot.heading
                                 : is_unnamed          ? TitleOf(shot, previous, language)
                                                       : bookmark.name;
        shot.heading = name == letter || name == std::to_string(shots.size())
                           ? "(" + name + ")"
                           : "(" + letter + ") " + name;
    }
    if (shots.empty()) {
        shots.emplace_back(SourceOf(run), options, language).annotations =
            run.lesson().lesson_runner().active() ? AnnotationsHere(run)
                                                  : AnnotationsBefore(script, "");
        return shots;
    }
    // In the compact style of the Raft paper, the script's annotations replace change highlights.
    if (std::ranges::any_of(shots, [](const Shot& shot) {
            return shot.settings.hides_commands && !shot.annotations.empty();
        })) {
        for (Shot& shot : shots) shot.earlier_cluster = &shot.run().cluster();
    }
    // The annotations of the last page may be false at the chosen time.
    for (const auto* line : WithoutPageAnnotations(script, AnnotationsBefore(script, "")))
        shots.back().annotations.push_back(line);
    return shots;
}

void ChooseContent(std::vector<Shot>& shots, views::UiState& ui, const FigureOptions& options) {
    using enum raft::sim::ScreenPart;
    const bool has_client_lanes = std::ranges::count(options.hidden_parts, kClients) == 0;
    std::vector<raft::sim::ScreenPart> hidden_parts = options.hidden_parts;
    for (const views::FigureMark& mark : views::kFigureMarks) {
        const auto asks = [&](const Shot& shot) { return ScriptAsksFor(shot, mark.part); };
        if (!mark.is_default && std::ranges::count(options.added_parts, mark.part) == 0 &&
            std::ranges::none_of(shots, asks))
            hidden_parts.push_back(mark.part);
    }
    ui.show_state_machines = std::ranges::count(hidden_parts, kValues) == 0;
    ui.show_disks = std::ranges::count(hidden_parts, kDisks) == 0;
    for (Shot& shot : shots) {
        shot.hidden_parts = hidden_parts;
        shot.has_client_lanes = has_client_lanes;
        shot.hides_messages = options.hides_messages;
        shot.hides_focus = !options.shows_focus;
        shot.lists_fields = options.lists_fields;
        shot.shows_key = &shot == &shots.front();
    }
}

}  // namespace app::exports

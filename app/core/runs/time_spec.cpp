// Resolves time specifications against the history of the whole script.

#include "app/core/runs/time_spec.h"

#include <algorithm>
#include <map>
#include <vector>

#include "app/core/runs/run.h"
#include "raft/sim/commands/figure_commands.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/script/command_table.h"
#include "render/picture/parts/lanes.h"

namespace app::core {

namespace {

// The events that a `TimeSpec` can name, up to the history's current position. The maps hold the
// first event of each term in which a server entered it, campaigned, or won.
struct Landmarks {
    using ByTerm = std::map<raft::Term, raft::sim::EventId>;
    ByTerm term_starts{};
    ByTerm candidacies{};
    ByTerm election_wins{};
    std::vector<raft::sim::EventId> crashes{};
};

Landmarks LandmarksOf(const raft::sim::History& history) {
    using raft::sim::StateBand;
    Landmarks landmarks;
    views::BandReader().Read(history, [&](std::size_t /*server*/, const StateBand& band) {
        const auto keep_first = [&](Landmarks::ByTerm& events) {
            auto& first = events.try_emplace(band.term, band.previous_event).first->second;
            first = std::min(first, band.previous_event);
        };
        const bool is_leader = band.state == StateBand::State::kLeader;
        keep_first(landmarks.term_starts);
        if (is_leader || band.state == StateBand::State::kCandidate)
            keep_first(landmarks.candidacies);
        if (is_leader) keep_first(landmarks.election_wins);
        if (band.state == StateBand::State::kDown) landmarks.crashes.push_back(band.previous_event);
    });
    std::ranges::sort(landmarks.crashes);
    return landmarks;
}

Result<raft::sim::EventId> EventOf(const raft::sim::History& history, const TimeSpec& spec,
                                   Edge edge) {
    const Landmarks landmarks = LandmarksOf(history);
    const auto not_found_error = [&](const MsgId& text, std::uint64_t maximum) {
        return Error{raft::FormatText(text, {{"n", spec.number}, {"most", maximum}})};
    };
    if (spec.kind == TimeSpec::Kind::kCrash) {
        if (spec.number <= landmarks.crashes.size()) return landmarks.crashes[spec.number - 1];
        return not_found_error(_("there is no crash {n}: this run has {most}"),
                               landmarks.crashes.size());
    }
    if (spec.kind == TimeSpec::Kind::kTerm) {
        if (landmarks.term_starts.contains(spec.number))
            return landmarks.term_starts.at(spec.number);
        return not_found_error(
            _("no server reaches term {n}; the highest term in this run is {most}"),
            history.cluster().highest_term());
    }
    if (spec.number > landmarks.candidacies.size()) {
        return not_found_error(_("there is no election {n}: this run has {most}"),
                               landmarks.candidacies.size());
    }
    auto election =
        std::next(landmarks.candidacies.begin(), static_cast<std::ptrdiff_t>(spec.number - 1));
    if (edge == Edge::kBeginning) return election->second;
    if (landmarks.election_wins.contains(election->first))
        return landmarks.election_wins.at(election->first);
    return ++election != landmarks.candidacies.end() ? election->second
                                                     : history.cluster().last_event();
}

bool BeginsCluster(const raft::sim::Script::Line& line) {
    return line.command.Is<raft::sim::MakeCluster>();
}

// The annotations of a page describe its state, and are replaced by those of the next page.
bool EndsNotesOfPage(const raft::sim::Script::Line& line) {
    using enum raft::sim::CommandKind;
    if (line.command.Is<raft::sim::Annotation>()) return true;
    return !line.command.Is<raft::sim::SetBookmark, raft::sim::RemoveBookmark>() &&
           KindOf(line.command) != kLesson && KindOf(line.command) != kQuestion;
}

// Returns the bookmarks of `script` that no `unmark` deletes, in the order of their lines.
std::vector<ScriptBookmark> BookmarksWithoutUnmark(const raft::sim::Script& script) {
    std::vector<ScriptBookmark> bookmarks;
    for (std::size_t i = 0; i < script.lines.size(); ++i) {
        const raft::sim::Command& command = script.lines[i].command;
        if (const auto* const set = command.As<raft::sim::SetBookmark>()) {
            bookmarks.push_back({.name = set->name, .line = i});
        } else if (const auto* const remove = command.As<raft::sim::RemoveBookmark>()) {
            // An earlier cluster may have a bookmark of the same name.
            const auto latest = std::ranges::find(bookmarks.rbegin(), bookmarks.rend(),
                                                  remove->name, &ScriptBookmark::name);
            if (latest != bookmarks.rend()) bookmarks.erase(std::prev(latest.base()));
        }
    }
    for (std::size_t i = 1; i < bookmarks.size(); ++i)
        bookmarks[i].first_line = bookmarks[i - 1].line;
    return bookmarks;
}

// Returns the index of the first `cluster` command after `line`, or else the number of lines.
std::size_t EndOfCluster(const raft::sim::Script& script, std::size_t line) {
    while (line < script.lines.size() && !BeginsCluster(script.lines[line])) line += 1;
    return line;
}

// Runs the first `line_count` lines of `script`, and returns the names of the run's bookmarks.
// Returns nullopt if a line fails.
std::optional<std::vector<std::string>> BookmarkNamesAfter(LoadedScript script,
                                                           std::size_t line_count) {
    script.script.lines.resize(line_count);
    Run run(std::move(script));
    run.document().FinishScript();
    if (run.document().script_problem()) return std::nullopt;
    std::vector<std::string> names;
    for (const auto& branch : run.history().branches()) {
        if (branch.is_pruned) continue;
        for (const auto& bookmark : branch.bookmarks) names.push_back(bookmark.name);
    }
    return names;
}

// Truncates the script before any later `cluster` command, which would discard this bookmark.
void EndWithClusterOf(Run& run, const std::string& name) {
    const std::vector<ScriptBookmark> bookmarks = LastingBookmarks(run.script());
    const auto bookmark = std::ranges::find(bookmarks, name, &ScriptBookmark::name);
    if (bookmark == bookmarks.end()) return;
    LoadedScript script = run.script();
    const std::size_t end = EndOfCluster(script.script, bookmark->line);
    if (end == script.script.lines.size()) return;
    script.script.lines.resize(end);
    run.Begin(std::move(script));
    run.jobs().Finish();
}

}  // namespace

AnnotationLines AnnotationsBefore(const raft::sim::Script& script, const std::string& bookmark) {
    AnnotationLines annotations;
    bool previous_was_render = false;
    bool belong_to_page = false;
    std::optional<AnnotationLines> found;
    const std::vector<ScriptBookmark> bookmarks = BookmarksWithoutUnmark(script);
    auto next = bookmarks.begin();
    for (const auto& line : script.lines) {
        if (found && BeginsCluster(line)) break;
        if (EndsNotesOfPage(line) && std::exchange(belong_to_page, false)) annotations.clear();
        if (EffectOf(line.command) == raft::sim::CommandEffect::kNarration) belong_to_page = true;
        const bool is_render = line.command.Is<raft::sim::RenderCommand>();
        if (std::exchange(previous_was_render, is_render) && !is_render) annotations.clear();
        if (next != bookmarks.end() && &line == &script.lines[next->line]) {
            // If a cluster has a name twice, the first bookmark was pruned with its branch.
            if (next->name == bookmark) found = annotations;
            annotations.clear();
            ++next;
        }
        if (line.command.Is<raft::sim::Annotation>()) annotations.push_back(&line);
    }
    return bookmark.empty() ? annotations : found.value_or(AnnotationLines());
}

AnnotationLines WithoutPageAnnotations(const raft::sim::Script& script,
                                       AnnotationLines annotations) {
    for (const auto& line : script.lines) {
        if (line.command.Is<raft::sim::Say, raft::sim::Question, raft::sim::ActionPrompt>())
            std::erase_if(annotations, [&](const auto* note) { return note < &line; });
    }
    return annotations;
}

std::size_t SettingsLineCount(Run& run) {
    const std::size_t line = run.lesson().lesson_runner().page_end_line();
    if (line > 0 && (HasLessonLayout(run.script().kind) || !run.narration().slide.title.empty()))
        return line;
    const auto& lines = run.script().script.lines;
    // Before the first `cluster` has run, there is nothing else to show.
    const auto first_cluster = std::ranges::find_if(lines, BeginsCluster);
    const std::size_t end =
        line > 0
            ? line
            : std::max<std::size_t>(run.document().runner().next_line_index(run.history()),
                                    static_cast<std::size_t>(first_cluster - lines.begin()) + 1);
    return std::min(EndOfCluster(run.script().script, end), lines.size());
}

render::views::FigureSettings FigureSettingsHere(Run& run, raft::Language language) {
    // A saved attempt has no such settings of its own.
    if (const auto& challenge = run.script().challenge)
        return render::views::FigureSettingsOf(challenge->start, language,
                                               challenge->start.lines.size());
    auto settings =
        render::views::FigureSettingsOf(run.script().script, language, SettingsLineCount(run));
    if (run.lesson().has_left_page()) {
        settings.hidden_servers.clear();
        settings.hidden_messages.clear();
    }
    return settings;
}

AnnotationLines AnnotationsHere(Run& run) {
    const raft::sim::Script& script = run.script().script;
    const raft::sim::History& history = run.history();
    const raft::course::LessonRunner& lesson_runner = run.lesson().lesson_runner();
    AnnotationLines found;
    if (run.playing() || run.lesson().has_left_page() || lesson_runner.HasLeftTaskStart(history))
        return found;
    if (lesson_runner.active()) {
        for (std::size_t i = lesson_runner.page_start_line(); i < lesson_runner.page_end_line();
             ++i) {
            if (script.lines[i].command.Is<raft::sim::Annotation>())
                found.push_back(&script.lines[i]);
        }
        return found;
    }
    const raft::sim::ScriptRunner& runner = run.document().runner();
    if (runner.finished(history) && runner.ScriptCursor(history).position == history.position())
        found = AnnotationsBefore(script, "");
    // A note that precedes a page has been shown there.
    if (run.lesson().narrates()) found = WithoutPageAnnotations(script, found);
    for (const auto& bookmark : history.branches()[history.OwnerOf(history.cursor())].bookmarks) {
        if (bookmark.position != history.position()) continue;
        const AnnotationLines annotations = AnnotationsBefore(script, bookmark.name);
        found.insert(found.end(), annotations.begin(), annotations.end());
    }
    return found;
}

std::vector<ScriptBookmark> LastingBookmarks(const LoadedScript& script) {
    std::vector<ScriptBookmark> bookmarks = BookmarksWithoutUnmark(script.script);
    const auto prunes = [](const raft::sim::Script::Line& line) {
        return line.command.Is<raft::sim::PruneBranch>();
    };
    if (std::ranges::none_of(script.script.lines, prunes)) return bookmarks;
    // Only a run shows which branch owns a bookmark. Of equal names in a cluster, the last counts.
    std::size_t cluster_end = 0;
    std::optional<std::vector<std::string>> names;
    for (std::size_t i = bookmarks.size(); i-- > 0;) {
        const std::size_t end = EndOfCluster(script.script, bookmarks[i].line);
        if (std::exchange(cluster_end, end) != end) names = BookmarkNamesAfter(script, end);
        if (names && std::erase(*names, bookmarks[i].name) == 0)
            bookmarks.erase(bookmarks.begin() + static_cast<std::ptrdiff_t>(i));
    }
    return bookmarks;
}

Result<Done> GoToTime(Run& run, const TimeSpec& spec, Edge edge) {
    using raft::sim::GoTo;
    raft::sim::Micros target_time = spec.offset;
    if (!spec.is_absolute()) {
        if (spec.kind == TimeSpec::Kind::kBookmark) {
            EndWithClusterOf(run, spec.bookmark_name);
        } else if (std::ranges::count_if(run.script().script.lines, BeginsCluster) > 1) {
            return Error{
                _("this script has several clusters, each with its own elections, terms and "
                  "crashes; use a bookmark to specify the time")};
        }
        run.document().FinishScript();
        if (run.document().script_problem()) return Error{run.document().script_problem()->message};
        GoTo go_to{.kind = GoTo::Kind::kBookmark, .bookmark = spec.bookmark_name};
        if (spec.kind != TimeSpec::Kind::kBookmark) {
            const auto event = EventOf(run.history(), spec, edge);
            if (!event.ok()) return Error{event.error()};
            go_to = {.kind = GoTo::Kind::kEvent, .event = event.value()};
        }
        if (const auto status = run.lesson().Do(go_to); !status.ok()) return Error{status.error()};
        target_time += run.history().now();
    }
    if (target_time < run.history().now()) run.document().Scrub(target_time);
    run.document().SkipTo(target_time);
    return Done{};
}

Result<raft::sim::Micros> TimeOf(const LoadedScript& script, const TimeSpec& spec, Edge edge) {
    if (spec.is_absolute()) return spec.offset;
    Run run(script);
    const auto reached = GoToTime(run, spec, edge);
    if (!reached.ok()) return Error{reached.error()};
    return run.history().now();
}

Result<ResolvedTimeRange> RangeOf(const LoadedScript& script, const std::optional<TimeSpec>& from,
                                  const std::optional<TimeSpec>& to) {
    const auto start_time = TimeOf(script, from.value_or(TimeSpec()), Edge::kBeginning);
    if (!start_time.ok()) return Error{start_time.error()};
    const auto end_time = TimeOf(script, to.value_or(TimeSpec()), Edge::kEnd);
    if (!end_time.ok()) return Error{end_time.error()};
    if (to && end_time.value() <= start_time.value())
        return Error{_("--to must be later than --from")};
    ResolvedTimeRange range;
    if (from) range.from = start_time.value();
    if (to) range.to = end_time.value();
    return range;
}

}  // namespace app::core

// Chooses the panels of a summary, and writes a run and its panels as a script for `raftarium
// render`.

#include "app/core/runs/export_script.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <iomanip>
#include <sstream>
#include <tuple>
#include <utility>
#include <vector>

#include "app/core/runs/run_text.h"
#include "app/core/runs/time_spec.h"
#include "raft/course/catalog/scenario.h"
#include "raft/explain/events/translator.h"
#include "raft/explain/summary/summary.h"
#include "raft/sim/commands/figure_commands.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/history/history_script.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/script/display_settings.h"
#include "raft/sim/script/script.h"
#include "render/picture/parts/cluster_display.h"
#include "render/state/view_kinds.h"

namespace app::core {

namespace {

using views::FigureMoment;

// Returns the lines of the script that apply to the cluster on screen.
std::vector<const raft::sim::Script::Line*> LinesInForceHere(Run& run) {
    return LinesInForce(run.script().script, SettingsLineCount(run));
}

std::vector<raft::sim::Annotation> CopyAnnotations(const AnnotationLines& lines) {
    std::vector<raft::sim::Annotation> annotations;
    for (const auto* line : lines)
        annotations.push_back(*line->command.As<raft::sim::Annotation>());
    return annotations;
}

// ---- The summary ----

// Returns whether the script sets `bookmark` for a reader to find or for `goto`, and not for a
// figure. A script with texts tells its run by those, so this is true of all its plain bookmarks.
bool IsOnlyForNavigation(const raft::sim::Script& script, const raft::sim::Bookmark& bookmark) {
    if (!bookmark.title.empty() || !bookmark.caption.empty() ||
        !WithoutPageAnnotations(script, AnnotationsBefore(script, bookmark.name)).empty())
        return false;
    bool is_in_script = false;
    bool has_other_use = false;
    for (const raft::sim::Script::Line& line : script.lines) {
        const auto* const go_to = line.command.As<raft::sim::GoTo>();
        is_in_script |= line.command == raft::sim::Command(bookmark.command());
        has_other_use |= line.command.Is<raft::sim::Say>() ||
                         (go_to != nullptr && go_to->bookmark == bookmark.name);
    }
    return is_in_script && has_other_use;
}

// Returns what a caption may say about `server`, apart from its commitIndex.
auto CaptionedStateOf(const raft::sim::Server& server) {
    const raft::Node& node = server.node();
    const raft::VoteReplies* const votes =
        node.candidate_votes() != nullptr ? node.candidate_votes() : node.pre_candidate_votes();
    const raft::VoteReplies replies = votes != nullptr ? *votes : raft::VoteReplies{};
    return std::tuple(views::RoleOf(server), node.current_term(), node.voted_for(),
                      replies.granted_by, replies.rejected_by, node.log().base().index,
                      node.log().last_index(), node.log().last().term);
}

// Returns whether both panels have the same roles, terms, votes, logs, snapshots and cut links, and
// the same commitIndexes: each server's if `compares_each_commit`, and otherwise the highest.
bool ShowSameState(raft::sim::History& history, const FigureMoment& a, const FigureMoment& b,
                   bool compares_each_commit) {
    const auto state_in = [&](const FigureMoment& panel) {
        const raft::sim::Cluster cluster = history.At({history.branch(), panel.position});
        std::vector<decltype(CaptionedStateOf(cluster.servers().front()))> servers;
        std::vector<raft::Index> commits;
        for (const raft::sim::Server& server : cluster.servers()) {
            servers.push_back(CaptionedStateOf(server));
            commits.push_back(server.node().commit_index());
        }
        if (!compares_each_commit) commits.assign(1, std::ranges::max(commits));
        std::vector<raft::sim::ClientHop> cut_hops;
        for (const auto& cut : cluster.network().client_cuts()) cut_hops.push_back(cut.hop);
        return std::tuple(servers, commits, cluster.network().cut_links(), cut_hops);
    };
    return state_in(a) == state_in(b);
}

// Returns, in order, the panels of the bookmarks on the current branch, and one for any annotations
// at the end of the script.
std::vector<FigureMoment> AuthorsPanels(Run& run, raft::Language language) {
    raft::sim::History& history = run.history();
    const raft::sim::Script& script = run.script().script;
    std::vector<FigureMoment> panels;
    for (const raft::sim::BranchId id : history.PathTo(history.branch())) {
        for (const raft::sim::Bookmark& bookmark : history.branches()[id].bookmarks) {
            if (bookmark.position <= history.EndPositionOn(id, history.branch()) &&
                !IsOnlyForNavigation(script, bookmark))
                panels.push_back(PanelAt(run, bookmark.position, bookmark.name, language));
        }
    }
    const raft::sim::ScriptRunner& runner = run.document().runner();
    const auto notes =
        CopyAnnotations(WithoutPageAnnotations(script, AnnotationsBefore(script, "")));
    if (notes.empty() || !runner.finished(history)) return panels;
    const raft::sim::Position end = runner.ScriptCursor(history).position;
    const FigureMoment last{end, raft::explain::TimeText(end.at)};
    auto panel = std::ranges::upper_bound(panels, end, {}, &FigureMoment::position);
    // The annotations themselves advance the position beyond a bookmark just before them.
    const bool follows_bookmark =
        panel != panels.begin() && std::prev(panel)->position.at == end.at &&
        ShowSameState(history, *std::prev(panel), last, /*compares_each_commit=*/true);
    panel = follows_bookmark ? std::prev(panel) : panels.insert(panel, last);
    panel->annotations.insert(panel->annotations.end(), notes.begin(), notes.end());
    return panels;
}

// Merges the author's panels into `steps`. One that shows the state of the preceding step replaces
// that step, and takes from it what it lacks. Several replace all steps up to the last of them.
void MergeOwnPanels(raft::sim::History& history, const raft::explain::Summary& summary,
                    std::vector<FigureMoment> own_panels, std::vector<FigureMoment>& steps) {
    for (FigureMoment& own : own_panels) {
        const auto next =
            std::ranges::upper_bound(steps, own.position, {}, &FigureMoment::position);
        auto first_replaced = next;
        if (next != steps.begin() &&
            ShowSameState(history, *std::prev(next), own, summary.shows_commit_indexes)) {
            const FigureMoment& step = *--first_replaced;
            if (own.title == raft::explain::TimeText(own.position.at)) own.title = step.title;
            if (own.caption.empty()) own.caption = step.caption;
            if (own.annotations.empty()) own.mark = step.mark;
        }
        steps.erase(own_panels.size() > 1 ? steps.begin() : first_replaced, next);
    }
    steps.insert(steps.end(), own_panels.begin(), own_panels.end());
    std::ranges::stable_sort(steps, {}, &FigureMoment::position);
}

// Adds the optional marks that the script's last `show` lists. That of a lesson is only for a page.
void AddShownMarks(Run& run, views::FigureOptions& options) {
    std::optional<std::vector<raft::sim::ScreenPart>> parts;
    for (const raft::sim::Script::Line* line : LinesInForceHere(run)) {
        if (const auto* const show = line->command.As<raft::sim::Show>()) parts = show->parts;
    }
    if (!parts || HasLessonLayout(run.script().kind)) return;
    for (const views::FigureMark& mark : views::kFigureMarks) {
        if (!mark.is_default && std::ranges::count(*parts, mark.part) > 0 &&
            std::ranges::count(options.hidden_parts, mark.part) == 0)
            options.added_parts.push_back(mark.part);
    }
}

// Completes `options` with the view and the marks that suit `summary` and the author's annotations.
views::FigureOptions OptionsForSummary(raft::explain::Summary summary,
                                       const std::vector<FigureMoment>& panels,
                                       views::FigureOptions options) {
    using enum raft::sim::ScreenPart;
    for (const FigureMoment& panel : panels) {
        for (const raft::sim::Annotation& note : panel.annotations) {
            summary.shows_logs |= !note.targets.entries.empty();
            summary.shows_messages |= note.targets.message_filter.has_value();
        }
    }
    const auto has_view = [&](views::ViewKind view) {
        return std::ranges::count(options.views, view) > 0;
    };
    const auto is_added = [&](raft::sim::ScreenPart part) {
        return std::ranges::count(options.added_parts, part) > 0;
    };
    const auto is_chosen = [&](raft::sim::ScreenPart part) {
        return is_added(part) || std::ranges::count(options.hidden_parts, part) > 0;
    };
    const auto propose = [&](std::vector<raft::sim::ScreenPart>& parts,
                             raft::sim::ScreenPart part) {
        if (!is_chosen(part)) parts.push_back(part);
    };
    if (options.views.empty())
        options.views = {summary.shows_logs ? views::ViewById("logs") : views::ViewById("ring")};
    if (has_view(views::ViewById("logs")) && !summary.shows_commit_indexes && !is_added(kCommit)) {
        propose(options.added_parts, kCommitted);
        propose(options.hidden_parts, kCommit);
    }
    // Beside a sentence about entries, a tally of votes would be read as one of copies.
    if (summary.shows_logs) propose(options.hidden_parts, kVotes);
    propose(options.hidden_parts, kLegend);
    if (summary.shows_next_indexes) propose(options.added_parts, kProgress);
    if (summary.shows_values) propose(options.added_parts, kValues);
    options.hides_messages |=
        has_view(views::ViewById("ring")) && !summary.shows_messages && !options.shows_focus;
    options.times = {{.kind = TimeSpec::Kind::kBookmark}};
    options.range_start = options.range_end = std::nullopt;
    return options;
}

// Returns a warning if there is an action that is not on the path to the current branch.
raft::LocalizedText WarningOfOtherBranches(const raft::sim::History& history) {
    const std::vector<raft::sim::BranchId> path = history.PathTo(history.branch());
    std::vector<raft::LocalizedText> names;
    for (raft::sim::BranchId id = 0; id < history.branches().size(); ++id) {
        const raft::sim::Branch& branch = history.branches()[id];
        const raft::sim::Position shared_end = std::ranges::count(path, id) > 0
                                                   ? history.EndPositionOn(id, history.branch())
                                                   : branch.fork_position;
        const auto is_left_out = [&](const raft::sim::HistoryAction& action) {
            return IsAction(action.command) && action.position >= shared_end;
        };
        if (!branch.is_pruned && std::ranges::any_of(branch.actions, is_left_out))
            names.emplace_back(raft::sim::Quote(branch.name));
    }
    if (names.empty()) return {};
    return raft::FormatText(
        _("the summary follows the branch {name}, and leaves out what happens only on {others}"),
        {{"name", raft::sim::Quote(history.branches()[history.branch()].name)},
         {"others", raft::explain::JoinWithAnd(names)}});
}

// ---- The script ----

// Returns the line for as much of `mark` as the figure of `request` shows, which may be nothing.
std::string MarkLine(Run& run, const views::ExportRequest& request,
                     const raft::sim::Annotation& mark) {
    std::vector<raft::NodeId> hidden =
        FigureSettingsHere(run, request.options.language).hidden_servers;
    hidden.insert(hidden.end(), request.hidden_servers.begin(), request.hidden_servers.end());
    const auto shown = WithoutServers(mark, hidden);
    if (!shown || !CanDrawMark(request.options.figure.value().views, *shown)) return "";
    return raft::sim::Print(*shown) + "\n";
}

// Returns the annotations and the bookmark of the moment of `request` that has this index.
std::string PanelLines(Run& run, const views::ExportRequest& request, std::size_t index) {
    const FigureMoment& panel = request.moments.at(index);
    std::string text = panel.mark ? MarkLine(run, request, *panel.mark) : "";
    for (const raft::sim::Annotation& note : panel.annotations)
        text += raft::sim::Print(note) + "\n";
    const raft::sim::SetBookmark bookmark{
        std::string(1 + index / 26, static_cast<char>('a' + index % 26)),
        raft::LocalizedText(panel.title), raft::LocalizedText(panel.caption)};
    return text + raft::sim::Print(bookmark) + "\n\n";
}

std::string RenderLineOf(const views::ExportOptions& options) {
    const std::string file = views::WithoutFolder(options.output_path);
    std::ostringstream quoted;
    quoted << std::quoted(file, '\'');
    const std::string word = views::FileArgument(file) == file ? file : quoted.str();
    return raft::sim::Print(raft::sim::RenderCommand{word + RenderFlagsOf(options)}) + "\n";
}

// Returns the `name`, `hide` and `fields` lines that apply to the cluster on screen.
std::string StyleLinesHere(Run& run) {
    std::string text;
    for (const raft::sim::Script::Line* line : LinesInForceHere(run)) {
        // See `FigureSettingsHere`.
        if (line->command.Is<raft::sim::Hide>() && run.lesson().has_left_page()) continue;
        if (EffectOf(line->command) == raft::sim::CommandEffect::kFigureStyle)
            text += raft::sim::Print(line->command) + "\n";
    }
    return text;
}

// Like `WithExplicitSetup`, with the `given` lines as their author wrote them, since a log of bare
// terms is drawn differently.
std::vector<std::string> WithSetupAsWritten(Run& run, std::vector<std::string> replay_lines) {
    for (const raft::sim::Script::Line* line : LinesInForceHere(run)) {
        if (line->command.Is<raft::sim::SetInitialState>())
            std::ranges::replace(replay_lines, raft::sim::Print(line->command), line->text);
    }
    return WithExplicitSetup(run.history(), std::move(replay_lines));
}

}  // namespace

FigureMoment PanelAt(Run& run, raft::sim::Position position, const std::string& bookmark,
                     raft::Language language) {
    if (bookmark.empty()) {
        if (position != run.history().position()) return {position};
        return {.position = position, .annotations = CopyAnnotations(AnnotationsHere(run))};
    }
    const raft::sim::Script& script = run.script().script;
    const raft::sim::SetBookmark command = run.history().BookmarkCommand(bookmark);
    return {position, command.title.empty() ? bookmark : command.title.In(language),
            command.caption.In(language), CopyAnnotations(AnnotationsBefore(script, bookmark))};
}

static views::SummaryFigure SummaryFigureOfSteps(Run& run, raft::Language language,
                                                 views::FigureOptions chosen,
                                                 raft::sim::Micros from,
                                                 std::optional<raft::sim::Position> to,
                                                 std::size_t steps_max) {
    if (run.cluster().imported_trace())
        return {.warning = _("an imported trace has no summary; choose its moments for a figure")};
    raft::sim::History& history = run.history();
    raft::sim::HistoryCursor end =
        run.narration().has_unseen_future ? history.cursor() : EndOfRun(history);
    end.position = to.value_or(end.position);
    const raft::sim::EventId after_event =
        from > 0 ? history.At(history.CursorAt(end.branch, from - 1)).last_event() : 0;
    const raft::explain::Summary summary =
        raft::explain::Summarize(history, after_event, history.At(end).last_event(), {}, steps_max);

    const views::FigureSettings settings = FigureSettingsHere(run, language);
    const raft::explain::Translator translator(language, false, &settings.server_names);
    std::vector<FigureMoment> panels;
    for (raft::explain::SummaryStep step : summary.steps) {
        // A figure puts the servers' names into an annotation, but not into a title or a caption.
        if (step.mark) step.mark->text = raft::LocalizedText(step.mark->text.In(language));
        panels.push_back(
            {.position = history.CursorOf(end.branch, step.last_event).value_or(end).position,
             .title = translator.Say(step.title),
             .caption = translator.Say(step.text),
             .mark = step.mark});
    }
    std::vector<FigureMoment> own_panels = AuthorsPanels(run, language);
    std::erase_if(own_panels, [&](const FigureMoment& panel) {
        return panel.position.at < from || panel.position > end.position;
    });
    MergeOwnPanels(history, summary, std::move(own_panels), panels);
    if (panels.empty() && (chosen.range_start || chosen.range_end)) {
        return {
            .warning = raft::FormatText(
                from > end.position.at
                    ? _("the summary would begin at {from}, but the run ends at {to}")
                    : _("nothing notable happens from {from} to {to}; choose a longer time range"),
                {{"from", raft::explain::TimeText(from)},
                 {"to", raft::explain::TimeText(end.position.at)}})};
    }
    if (panels.empty())
        return {.warning = _("nothing notable happens in this run, so it has no summary")};
    AddShownMarks(run, chosen);
    return {panels, OptionsForSummary(summary, panels, std::move(chosen)),
            WarningOfOtherBranches(history)};
}

views::SummaryFigure SummaryFigureOf(
    Run& run, raft::Language language,
    const std::function<views::FigurePreview(const views::ExportRequest&)>& preview,
    views::FigureOptions chosen, raft::sim::Micros from, std::optional<raft::sim::Position> to) {
    constexpr std::size_t kStepsMin = 2;
    const auto with_steps = [&](std::size_t steps_max) {
        return SummaryFigureOfSteps(run, language, chosen, from, to, steps_max);
    };
    views::SummaryFigure figure = with_steps(raft::explain::kSummaryStepsMax);
    if (!chosen.views.empty() || chosen.width_mm != views::FigureOptions().width_mm) return figure;
    while (figure.moments.size() > kStepsMin) {
        views::ExportRequest request{.moments = figure.moments};
        request.options.language = language;
        request.options.figure = figure.options;
        const double page_count = preview(request).page_count;
        if (page_count <= 1) break;
        const std::size_t count = figure.moments.size();
        const auto fitting_count =
            static_cast<std::size_t>(std::lround(static_cast<double>(count) / page_count));
        views::SummaryFigure shorter = with_steps(std::clamp(fitting_count, kStepsMin, count - 1));
        // The author's panels stay, and so do those of a violation's outline.
        if (shorter.moments.size() >= count) break;
        figure = std::move(shorter);
    }
    return figure;
}

std::optional<raft::sim::Annotation> WithoutServers(raft::sim::Annotation mark,
                                                    const std::vector<raft::NodeId>& hidden) {
    for (const raft::NodeId server : hidden) {
        std::erase(mark.targets.servers, server);
        std::erase(mark.arrow_targets.servers, server);
        std::erase_if(mark.targets.entries,
                      [&](const auto& entry) { return entry.server == server; });
    }
    if (mark.targets.empty() ||
        (mark.kind == raft::sim::Annotation::Kind::kArrow && mark.arrow_targets.empty()))
        return std::nullopt;
    return mark;
}

bool CanDrawMark(const std::vector<views::ViewKind>& shown_views,
                 const raft::sim::Annotation& mark) {
    return std::ranges::any_of(shown_views, [&](views::ViewKind view) {
        return view == views::ViewById("logs") ||
               (view == views::ViewById("ring") && mark.targets.entries.empty());
    });
}

Result<std::string> ExportScriptText(Run& run, const views::UiState& ui,
                                     const views::ExportRequest& request) {
    if (run.document().starts_from_cluster_copy()) {
        return Error{
            _("this replay starts in the middle of a run and cannot be exported; return to the run "
              "and export that")};
    }
    std::vector<raft::sim::Position> positions;
    for (const views::FigureMoment& moment : request.moments) positions.push_back(moment.position);
    const raft::sim::History& history = run.history();
    const raft::sim::HistoryCursor end{
        history.branch(),
        positions.empty() ? history.branches()[history.branch()].end_position : positions.back()};
    std::string text = raft::course::HeaderComments("title", run.script().title);
    if (ui.settings.uses_classroom_names) text += "# names: class\n";
    const bool has_render_line = request.options.figure && !request.options.output_path.empty();
    // The window then has all panels as soon as it opens the script.
    if (has_render_line) text.append(raft::course::kOpensCompleteLine).append("\n");
    // The pauses mark the places of the new bookmarks.
    const std::string pause = raft::sim::Print(raft::sim::PauseHere{});
    std::size_t moment_count = 0;
    for (const std::string& line : WithSetupAsWritten(run, ScriptTo(history, end, positions))) {
        if (line == pause) {
            text += PanelLines(run, request, moment_count++);
        } else if (!line.starts_with("bookmark ")) {
            text += line + "\n";
        }
    }
    text += StyleLinesHere(run);
    if (!request.hidden_servers.empty())
        text += raft::sim::Print(raft::sim::Hide{.targets = {.servers = request.hidden_servers}}) +
                "\n";
    if (request.hides_commands) text += "hide commands\n";
    if (has_render_line) text += RenderLineOf(request.options);
    return text;
}

}  // namespace app::core

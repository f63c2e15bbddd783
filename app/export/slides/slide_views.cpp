// Derives the views and marks of slides from what their script shows and talks about.

#include "app/export/slides/slide_views.h"

#include <algorithm>
#include <cstddef>

#include "raft/course/lessons/script_pages.h"
#include "raft/explain/facts/fact_log.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/script/command_table.h"
#include "render/state/view_kinds.h"

namespace app::exports {

namespace {

using raft::sim::ScreenPart;

bool IsBuiltinScenario(const core::LoadedScript& script) {
    return !RecordsAnswers(script.kind) && core::FindScenario(script.path_or_id);
}

// Whether a text of the script is `about` this part of the picture.
bool IsAbout(const core::LoadedScript& script, ScreenPart part) {
    return std::ranges::any_of(script.script.lines, [&](const raft::sim::Script::Line& line) {
        const auto* const say = line.command.As<raft::sim::Say>();
        return say != nullptr && std::ranges::count(say->subjects, part) > 0;
    });
}

// Usually the cluster, and beside it the script's own view if that suits a slide, or else the logs.
std::vector<views::ViewKind> DefaultViews(std::span<const SlideStep> steps,
                                          const core::LoadedScript& script) {
    constexpr views::ViewKind kRing = views::ViewById("ring");
    constexpr views::ViewKind kLogs = views::ViewById("logs");
    const auto tab = views::FindViewById(script.dock_view_id);
    const auto place = tab ? views::RowOf(*tab).slide_place : views::SlidePlace::kNowhere;
    if (place == views::SlidePlace::kAlone) return {*tab};
    if (place == views::SlidePlace::kBesideRing) return {kRing, *tab};
    if (steps.front().summary != nullptr && !steps.front().summary->shows_logs) return {kRing};
    if (NeedsFolding(steps)) return {kLogs};
    // In a scenario about elections, the leader's no-op entry alone does not call for the logs.
    const bool ignores_noop_entry =
        IsBuiltinScenario(script) && !IsAbout(script, ScreenPart::kLogs);
    const auto has_logs = [&](const SlideStep& step) {
        return StepShows(step, ScreenPart::kLogs) &&
               std::ranges::any_of(step.run().cluster().servers(), [&](const auto& server) {
                   const raft::Log& log = server.node().log();
                   const bool has_only_noop =
                       log.first_index() == 1 && log.last_index() == 1 && log.At(1).is_noop();
                   return log.last_index() > 0 && !(ignores_noop_entry && has_only_noop);
               });
    };
    const auto has_ring = [](const SlideStep& step) { return StepShows(step, ScreenPart::kRing); };
    if (std::ranges::none_of(steps, has_logs)) return {kRing};
    if (std::ranges::none_of(steps, has_ring)) return {kLogs};
    return {kRing, kLogs};
}

// Returns the views that one step needs, whatever the others show; empty if it has no such need.
std::vector<views::ViewKind> OwnViews(const SlideStep& step, const DeckPart& part) {
    constexpr views::ViewKind kRing = views::ViewById("ring");
    constexpr views::ViewKind kLogs = views::ViewById("logs");
    if (!part.views.empty()) return part.views;
    const raft::course::Narration& page = step.page;
    if (const auto named_view = views::FindViewById(page.slide.view_id)) return {*named_view};
    const auto shows = [&](ScreenPart wanted) {
        return page.visible_parts && std::ranges::count(*page.visible_parts, wanted) > 0;
    };
    std::vector<views::ViewKind> required_views;
    if (!page.slide.title.empty()) {
        if (shows(ScreenPart::kRing)) required_views.push_back(kRing);
        if (shows(ScreenPart::kLogs)) required_views.push_back(kLogs);
    } else if (shows(ScreenPart::kDisks) && !HasLessonLayout(page.kind)) {
        // The tables of the disks leave no room for the logs beside them.
        required_views = {page.IsAbout(ScreenPart::kLogs) ? kLogs : kRing};
    } else if (page.asks_about_commit && part.script.dock_view_id == "members") {
        required_views = {kRing, kLogs};  // That view counts the replicas.
    }
    return required_views;
}

// Returns whether the choices on the slide of `step`, a question or its answer, must not take room
// from the slides around it. A single view has room to spare, and stays in place for the answer.
bool NeedsOwnLayout(const SlideStep& step, const DeckPart& part) {
    const raft::course::Narration& page = step.page;
    if (page.slide.title.empty()) return false;
    const bool has_choices = !page.choices.empty() || !page.judged_answer.choices.empty();
    return LacksAnswerSlide(step, part) || (has_choices && OwnViews(step, part).size() != 1);
}

}  // namespace

bool StepShows(const SlideStep& step, ScreenPart part) {
    const raft::course::Narration& page = step.page;
    return !HasLessonLayout(page.kind) || !page.visible_parts || page.played_server ||
           std::ranges::count(*page.visible_parts, part) > 0;
}

bool NeedsFolding(std::span<const SlideStep> steps) {
    const auto has_long_log = [](const raft::sim::Server& server) {
        constexpr raft::Index kUnfoldedMax = 8;
        return server.node().log().last_index() > kUnfoldedMax;
    };
    return std::ranges::any_of(steps, [&](const SlideStep& step) {
        return step.summary != nullptr &&
               std::ranges::any_of(step.run().cluster().servers(), has_long_log);
    });
}

FigureOptions FigureOptionsOf(std::span<const SlideStep> steps, const DeckPart& part,
                              bool has_slide_title, const DeckOptions& deck) {
    FigureOptions options{.views = OwnViews(steps.front(), part),
                          .hidden_parts = deck.hidden_parts};
    if (options.views.empty()) options.views = DefaultViews(steps, part.script);
    // The views lay themselves out for this printed width, and are then enlarged.
    options.width_mm = options.views.size() > 1 ? 106 : 220;
    if (has_slide_title && steps.front().page.visible_parts) return options;
    // A lesson chooses its own marks. Elsewhere, some are shown only where they are the topic.
    const raft::explain::Summary* const summary = steps.front().summary;
    if (!HasLessonLayout(part.script.kind) && !IsAbout(part.script, ScreenPart::kProgress) &&
        (summary == nullptr || !summary->shows_next_indexes))
        options.hidden_parts.push_back(ScreenPart::kProgress);
    if (IsBuiltinScenario(part.script) && !IsAbout(part.script, ScreenPart::kClients))
        options.hidden_parts.push_back(ScreenPart::kClients);
    return options;
}

bool IsAboutMessages(const SlideStep& step, const SlideStep* previous, bool was_about_messages) {
    using namespace raft::explain::facts;
    if (step.summary != nullptr) return step.summary->shows_messages;
    const raft::course::Narration& page = step.page;
    if (HasLessonLayout(page.kind) || !page.slide.title.empty() || !page.prompt.empty())
        return true;
    core::Document& document = step.run().document();
    raft::explain::BranchMilestones& milestones = document.feed().milestones();
    milestones.Update(document.history(), document.recent_events());
    if (milestones.past().empty()) return true;
    const raft::explain::Fact& latest = milestones.past().back();
    if (latest.event <= step.previous_event)
        return previous == nullptr || was_about_messages || previous->time != step.time;
    return latest.Is<Requested, Campaigned, VoteDenied>() || latest.Is(Acted::Kind::kMessageFault);
}

bool LacksAnswerSlide(const SlideStep& step, const DeckPart& part) {
    const raft::course::Narration& page = step.page;
    return !page.slide.title.empty() && !page.choices.empty() &&
           !raft::course::ExplainedNext(part.script.script, step.end_line);
}

bool InSameSection(const SlideStep& previous, const SlideStep& next, const DeckPart& part) {
    if (next.summary != nullptr) return true;
    const auto& lines = part.script.script.lines;
    const auto [first, end] = std::minmax(previous.end_line, next.end_line);
    const bool has_slide_title = !next.page.slide.title.empty();
    for (std::size_t i = first; i < end; ++i) {
        const raft::sim::Command& command = lines[i].command;
        if (command.Is<raft::sim::MakeCluster>()) return false;
        if (has_slide_title && EffectOf(command) == raft::sim::CommandEffect::kFigureStyle)
            return false;
    }
    const auto is_text_slide = [](const SlideStep& step) {
        return !step.page.slide.bullet_points.empty();
    };
    return is_text_slide(previous) == is_text_slide(next) &&
           NeedsOwnLayout(previous, part) == NeedsOwnLayout(next, part) &&
           previous.page.slide.view_id == next.page.slide.view_id &&
           OwnViews(previous, part) == OwnViews(next, part);
}

}  // namespace app::exports

// Looks forward and back from a line of a script for what belongs to its page.
#include "raft/course/lessons/script_pages.h"

#include <algorithm>
#include <span>

#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/commands/why_not_command.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/script/display_settings.h"

namespace raft::course {

// Returns whether the line only affects the display and does not start a page. A `slide` line is
// not one of these: it separates a text from the question after it.
static bool IsPresentationOnly(const sim::Script::Line& line) {
    return EffectOf(line.command) >= sim::CommandEffect::kPageDetail;
}

const sim::Say* SayIn(const sim::Script::Line& line) {
    return line.command.As<sim::Say>();
}

bool AskedNext(const sim::Script& script, std::size_t line) {
    while (line < script.lines.size() && IsPresentationOnly(script.lines[line])) line += 1;
    return line < script.lines.size() &&
           script.lines[line].command.Is<sim::Question, sim::Task, sim::ActionPrompt>();
}

const sim::Say* SayAbove(const sim::Script& script, std::size_t line) {
    while (line > 0 && IsPresentationOnly(script.lines[line - 1])) line -= 1;
    return line > 0 ? SayIn(script.lines[line - 1]) : nullptr;
}

bool StartsNewCluster(const sim::Script& script, std::size_t line) {
    return line < script.lines.size() && script.lines[line].command.Is<sim::MakeCluster>();
}

bool IsOnSlide(const sim::Script& script, std::size_t line) {
    return std::ranges::any_of(std::span(script.lines).first(line), [](const auto& earlier) {
        return earlier.command.template Is<sim::SlideTitle>();
    });
}

bool ExplainedNext(const sim::Script& script, std::size_t line) {
    for (; line < script.lines.size(); ++line) {
        const sim::Command& command = script.lines[line].command;
        if (command.Is<sim::Say>()) return true;
        if (command.Is<sim::MakeCluster, sim::Question, sim::Task, sim::PlayAsServer,
                       sim::ActionPrompt>())
            break;
    }
    return false;
}

std::optional<std::vector<sim::ScreenPart>> PartsAt(const sim::Script& script, std::size_t line) {
    const sim::Show* show = nullptr;
    for (const sim::Script::Line* const kept_line : sim::LinesInForce(script, line)) {
        if (kept_line->command.Is<sim::Show>()) show = kept_line->command.As<sim::Show>();
    }
    return show != nullptr ? std::optional(show->parts) : std::nullopt;
}

std::vector<sim::ScreenPart> ExampleParts(const sim::Script& script, std::size_t line) {
    std::vector<sim::ScreenPart> parts;
    while (line > 0 && !StartsNewCluster(script, line - 1)) line -= 1;
    for (; line < script.lines.size() && !StartsNewCluster(script, line); ++line) {
        const auto* const show = script.lines[line].command.As<sim::Show>();
        if (show != nullptr && std::ranges::count(show->parts, sim::ScreenPart::kRing) > 0)
            parts.insert(parts.end(), show->parts.begin(), show->parts.end());
    }
    return parts;
}

Narration::Slide SlideAt(const sim::Script& script, std::size_t line) {
    std::vector<LocalizedText> points;
    while (line > 0) {
        const sim::Command& command = script.lines[--line].command;
        if (const auto* const point = command.As<sim::SlidePoint>()) points.push_back(point->text);
        const auto* const slide = command.As<sim::SlideTitle>();
        if (slide == nullptr) continue;
        return {
            slide->text, slide->view ? NameOf(*slide->view) : "", {points.rbegin(), points.rend()}};
    }
    return {};
}

bool ShowsCurrentCluster(const Narration::Slide& slide) {
    using View = sim::SlideTitle::View;
    return slide.bullet_points.empty() && slide.view_id != NameOf(View::kArchitecture) &&
           slide.view_id != NameOf(View::kJointConsensus) && slide.view_id != NameOf(View::kRecap);
}

std::optional<std::vector<sim::ScreenPart>> MovingPartsAfter(const sim::Script& script,
                                                             std::size_t line) {
    while (line < script.lines.size() &&
           EffectOf(script.lines[line].command) != sim::CommandEffect::kNarration)
        line += 1;
    const Narration::Slide slide = SlideAt(script, line);
    return slide.title.empty() || !slide.view_id.empty() ? std::nullopt : PartsAt(script, line);
}

std::optional<sim::Command> PageLinkAt(const sim::Script& script, std::size_t line) {
    if (line > 0 && script.lines[line - 1].command.Is<sim::ActionPrompt>()) line -= 1;
    if (line == 0 || SayIn(script.lines[--line]) == nullptr) return std::nullopt;
    while (line > 0 && IsPresentationOnly(script.lines[--line])) {
        if (script.lines[line].command.Is<sim::LessonLink>()) return script.lines[line].command;
    }
    return std::nullopt;
}

LocalizedText FeedbackOnTask(const sim::Script& script, std::size_t line) {
    const auto* const done = script.lines[line - 1].command.As<sim::EndOfTask>();
    return done != nullptr ? done->feedback : LocalizedText();
}

sim::ScreenTargets FocusAt(const sim::Script& script, std::size_t line) {
    while (line > 0) {
        const sim::Script::Line& previous_line = script.lines[--line];
        if (const auto* const focus = previous_line.command.As<sim::Focus>()) return focus->targets;
        const bool is_page_content =
            SayIn(previous_line) != nullptr ||
            previous_line.command.Is<sim::Choice, sim::Question, sim::Task, sim::ActionPrompt,
                                     sim::Show, sim::LessonLink>();
        if (!is_page_content) break;
    }
    return {};
}

std::optional<sim::Goal> GoalAt(const sim::Script& script, std::size_t line) {
    while (line > 0) {
        const sim::Script::Line& previous_line = script.lines[--line];
        if (const auto* const why_not = previous_line.command.As<sim::AskWhyNot>())
            return why_not->goal;
        if (!previous_line.command.Is<sim::Say, sim::PauseHere>() &&
            !IsPresentationOnly(previous_line))
            break;
    }
    return std::nullopt;
}

}  // namespace raft::course

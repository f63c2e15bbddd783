// Selects the lines of a lesson that one of its questions or tasks needs.

#include "raft/course/lessons/lesson_excerpt.h"

#include <algorithm>
#include <span>
#include <utility>
#include <variant>

#include "raft/course/lessons/choices.h"
#include "raft/course/lessons/script_pages.h"
#include "raft/course/practice/practice.h"
#include "raft/sim/script/command_table.h"

namespace raft::course {

namespace {

// Returns the lines before the question or task at index `prompt`, without any texts and the marks
// that go with them. The solutions of earlier tasks remain, as ordinary commands.
std::string SetupLines(const sim::Script& script, std::size_t prompt) {
    std::string lines;
    bool has_cluster = false;
    for (const sim::Script::Line& line : std::span(script.lines).first(prompt)) {
        // Earlier clusters would only make the picture say "Example 2".
        if (line.command.Is<sim::MakeCluster>() && std::exchange(has_cluster, true)) lines.clear();
        const sim::CommandEffect effect = EffectOf(line.command);
        const bool is_part_of_page =
            effect == sim::CommandEffect::kNarration || effect == sim::CommandEffect::kPageDetail ||
            line.command.Is<sim::Choice, sim::Hint, sim::TaskFailure, sim::OptionButton>();
        if (!is_part_of_page) lines += line.text + "\n";
    }
    return lines;
}

// Returns the question or task at index `prompt`, up to its explanation, and then its scenes.
std::string PromptLines(const sim::Script& script, std::size_t prompt) {
    std::string lines = script.lines[prompt].text + "\n";
    if (const auto* const asked = script.lines[prompt].command.As<sim::Question>()) {
        sim::Question question = *asked;
        question.is_step = false;  // A step has any number of tries.
        lines = sim::Print(question) + "\n";
    }
    for (const sim::Script::Line& line : std::span(script.lines).subspan(prompt + 1)) {
        lines += line.text + "\n";
        if (line.command.Is<sim::Say, sim::EndOfTask>()) break;
    }
    const std::vector<sim::Choice> choices = ChoicesAfter(script, prompt);
    for (const sim::Script::NamedScene& scene : script.scenes) {
        if (std::ranges::count(choices, scene.name, &sim::Choice::scene_name) == 0) continue;
        lines += "scene \"" + scene.name + "\"\n";
        for (const sim::Script::Line& line : scene.lines) lines += line.text + "\n";
    }
    return lines;
}

}  // namespace

std::optional<std::string> LessonExcerpt(std::span<const Scenario> scenarios, std::string_view id) {
    const auto [lesson, page] = PageOfExercise(scenarios, id);
    if (page == nullptr || page->introduction.empty() || !ParseExerciseId(id)) return std::nullopt;
    const auto script = std::get<sim::Script>(sim::ParseScript(lesson->script_text));
    std::size_t prompt = 0;
    while (script.lines[prompt].line_number < page->line_number) prompt += 1;
    sim::Say introduction{page->introduction};
    if (const sim::Say* const own = SayAbove(script, prompt)) introduction.subjects = own->subjects;
    return "# exercise: yes\n# taught-in: " + lesson->lesson_number + "\n" +
           (lesson->use_student_names ? "# names: class\n" : "") +
           HeaderComments("title", lesson->title) + HeaderComments("learned", lesson->takeaway) +
           SetupLines(script, prompt) + sim::Print(introduction) + "\n" +
           PromptLines(script, prompt);
}

}  // namespace raft::course

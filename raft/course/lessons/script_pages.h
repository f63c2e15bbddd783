// Reads the properties of a script's pages without running it. `line` is a line index.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "raft/course/lessons/narration.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/script/script.h"

namespace raft::course {

// Returns null if `line` is another command.
[[nodiscard]] const sim::Say* SayIn(const sim::Script::Line& line);
// Returns whether a question, task or action comes next. It then shares a page with the preceding
// text.
[[nodiscard]] bool AskedNext(const sim::Script& script, std::size_t line);
// Returns the `say` that shares a page with the question, task or action at `line`, or null.
[[nodiscard]] const sim::Say* SayAbove(const sim::Script& script, std::size_t line);
[[nodiscard]] bool StartsNewCluster(const sim::Script& script, std::size_t line);
// Returns whether a slide title applies to the page that ends before `line`.
[[nodiscard]] bool IsOnSlide(const sim::Script& script, std::size_t line);
// Returns whether the first page after `line` has a text on the same cluster. Only such a text can
// explain the question that ends at `line`.
[[nodiscard]] bool ExplainedNext(const sim::Script& script, std::size_t line);
// Returns the screen parts of the `show` command that is in force before `line`.
[[nodiscard]] std::optional<std::vector<sim::ScreenPart>> PartsAt(const sim::Script& script,
                                                                  std::size_t line);
// Returns all parts that are shown beside the ring on any page of the cluster in use at `line`.
[[nodiscard]] std::vector<sim::ScreenPart> ExampleParts(const sim::Script& script,
                                                        std::size_t line);
// Returns the slide of the page that ends before `line`.
[[nodiscard]] Narration::Slide SlideAt(const sim::Script& script, std::size_t line);
// Returns false if `slide` has points, a schematic diagram, or a recap of earlier pictures.
[[nodiscard]] bool ShowsCurrentCluster(const Narration::Slide& slide);
// Returns the parts of the picture that are animated before the first page after `line`, if that
// page is a slide that selects its parts. Otherwise returns nullopt: any part may move.
[[nodiscard]] std::optional<std::vector<sim::ScreenPart>> MovingPartsAfter(
    const sim::Script& script, std::size_t line);
// Returns the link below the text that ends before `line`.
[[nodiscard]] std::optional<sim::Command> PageLinkAt(const sim::Script& script, std::size_t line);
// Returns what the `done` before `line` says to the student who has solved its task.
[[nodiscard]] LocalizedText FeedbackOnTask(const sim::Script& script, std::size_t line);
// Returns the objects highlighted by the text that ends before `line`.
[[nodiscard]] sim::ScreenTargets FocusAt(const sim::Script& script, std::size_t line);
// Returns the goal of the `why not` command before the texts that end at `line`, if any.
[[nodiscard]] std::optional<sim::Goal> GoalAt(const sim::Script& script, std::size_t line);

}  // namespace raft::course

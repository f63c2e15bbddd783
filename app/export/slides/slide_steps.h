// The steps of a script that become slides, each with a run that stands at it.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/core/runs/run.h"
#include "app/core/runs/time_spec.h"
#include "app/export/slides/deck.h"
#include "raft/explain/events/describe.h"
#include "raft/explain/summary/summary.h"
#include "raft/sim/commands/figure_commands.h"

namespace app::exports {

struct StepList {
    bool has_pages = false;
    std::vector<core::ScriptBookmark> bookmarks{};  // Empty if there are pages.
    raft::explain::Summary summary{};  // Has no steps if there are pages, bookmarks or annotations.
    bool is_edited_summary = false;    // The bookmarks take the place of the steps of `summary`.
    std::size_t count = 1;
};

// One step, with a run that has been run up to it.
struct SlideStep {
    std::shared_ptr<core::Run> run{};
    std::size_t first_line = 0;  // Indexes of the script lines since the previous step.
    std::size_t end_line = 0;
    // The last event of the previous step, if that is in this step's past.
    std::optional<raft::sim::EventId> previous_event{};
    std::string text{};
    const raft::explain::Summary* summary = nullptr;  // Set for a step of a summary.
    const raft::sim::Annotation* mark = nullptr;      // From the summary; the step's last line.
    std::string title{};  // Of a summary's step, or of a bookmark that also has a caption.
    raft::course::Example example{};  // Counted within the deck, which may skip and mix steps.
    std::vector<std::string> server_names{};  // Already substituted in `text` and `title`.

    // The result must not outlive the step.
    [[nodiscard]] raft::explain::Translator TranslatorFor(raft::Language language) const {
        return raft::explain::Translator(language, false, &server_names);
    }
    // Call once `run`, `text` and `title` are set.
    void UseServerNames(raft::Language language) {
        server_names = FigureSettingsHere(*run, language).server_names;
        text = TranslatorFor(language).Relabel(std::move(text));
        title = TranslatorFor(language).Relabel(std::move(title));
    }
};

[[nodiscard]] Error ErrorIn(const core::LoadedScript& script, const raft::LocalizedText& sentence);

[[nodiscard]] Error ErrorIn(const core::LoadedScript& script, const raft::sim::Script::Line& line,
                            const raft::LocalizedText& sentence);

// Runs the whole script, so that a failing one is rejected before anything is drawn.
[[nodiscard]] Result<StepList> ListSteps(const DeckPart& part);

// Returns the numbers of the steps to draw, in order.
[[nodiscard]] Result<std::vector<std::size_t>> SelectSteps(const DeckPart& part, std::size_t count);

// Plays a new run up to step `step_number`, with 1 / `run_count` of the usual history limit.
[[nodiscard]] Result<SlideStep> GoToStep(core::LoadedScript script, const StepList& step_list,
                                         std::size_t step_number, std::size_t run_count,
                                         raft::Language language);

// Returns the step that shows the result of the task of `task_step`, with its explanation. Returns
// nullopt if there is no task, or no explanation. Titled slides keep their numbers, so get none.
[[nodiscard]] std::optional<SlideStep> SolutionOf(const SlideStep& task_step,
                                                  raft::Language language);

// Returns nullopt if the script has no such page.
[[nodiscard]] std::optional<SlideStep> StepOfPage(const core::LoadedScript& script,
                                                  std::size_t number, raft::Language language);

}  // namespace app::exports

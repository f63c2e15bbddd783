// The steps of a script that become slides.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/core/runs/run.h"
#include "app/core/runs/time_spec.h"
#include "app/export/figures/shot.h"
#include "app/export/slides/deck.h"
#include "app/export/slides/step_player.h"
#include "raft/explain/events/describe.h"
#include "raft/explain/summary/summary.h"
#include "raft/sim/commands/figure_commands.h"

namespace app::exports {

struct SlideStep {
    RunSource run{};                 // See `StepPlayer::RunAt`. It can be slow, unlike `page`.
    raft::course::Narration page{};  // Empty unless the step is a page.
    raft::sim::EventId last_event = 0;
    raft::sim::Micros time = 0;
    std::size_t first_line = 0;  // Indexes of the script lines since the previous step.
    std::size_t end_line = 0;
    std::vector<raft::sim::Script::Line> lines{};  // Those lines.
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
};

[[nodiscard]] Error ErrorIn(const core::LoadedScript& script, const raft::LocalizedText& sentence);

[[nodiscard]] Error ErrorIn(const core::LoadedScript& script, const raft::sim::Script::Line& line,
                            const raft::LocalizedText& sentence);

// Runs the whole script, so that a failing one is rejected before anything is drawn.
[[nodiscard]] Result<StepList> ListSteps(const DeckPart& part);

// Returns the numbers of the steps to draw, in order.
[[nodiscard]] Result<std::vector<std::size_t>> SelectSteps(const DeckPart& part, std::size_t count);

// REQUIRES, for the next three: `player` outlives the result.

[[nodiscard]] Result<SlideStep> GoToStep(StepPlayer& player, std::size_t number,
                                         raft::Language language);

// Returns the step that shows the result of the task of `task_step`, with its explanation. Returns
// nullopt if there is no task, or no explanation. Titled slides keep their numbers, so get none.
[[nodiscard]] std::optional<SlideStep> SolutionOf(StepPlayer& player, const SlideStep& task_step,
                                                  raft::Language language);

// Returns the page as the window shows it, or nullopt if the script has no such page. REQUIRES: the
// steps of `player` are pages.
[[nodiscard]] std::optional<SlideStep> StepOfPage(StepPlayer& player, std::size_t number,
                                                  raft::Language language);

// Finds the pages that the recap slides of a script show. It is quickest if asked in order.
class RecapFinder {
  public:
    explicit RecapFinder(core::LoadedScript script)
        : player_(std::move(script), {.has_pages = true}) {}

    // Returns the pages before `recap` that have a picture of the same cluster: the last six at
    // most, since more would be too small to read. All their runs are valid at once.
    [[nodiscard]] std::vector<SlideStep> StepsBefore(const SlideStep& recap,
                                                     raft::Language language);

  private:
    StepPlayer player_;
    std::size_t next_page_ = 1;
    std::vector<SlideStep> pictures_{};  // The last ones before `next_page_`.
};

}  // namespace app::exports

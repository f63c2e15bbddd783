// Lays out slides: one per step of a script, with a title, a figure, a caption and speaker notes.
// Present mode shows the same slides.
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

#include "app/core/scripts/parse_values.h"
#include "app/core/scripts/scenarios.h"
#include "app/export/figures/figure.h"
#include "render/course/slide.h"

namespace app::exports {

// The steps of one script that go into a deck. A step is a page: a text, a question or a task. In
// a script without pages it is a bookmark, and without bookmarks a step of the summary. If there is
// none, or if the script annotates its end, the end is the only step.
struct DeckPart {
    core::LoadedScript script{};
    std::vector<core::NumberRange> step_ranges{};  // Numbered from 1. Empty: all.
    // Drawn side by side. Empty: the cluster and the logs, as far as the script uses them.
    std::vector<views::ViewKind> views{};
    bool is_summary = false;  // The bookmarks of the script are the panels of an edited summary.
};

struct DeckOptions {
    std::string title{};  // For a title slide. Empty: only a whole lecture gets one.
    raft::Language language = raft::Language::kEnglish;
    render::ThemeKind theme = render::ThemeKind::kLight;  // Files have a white background.
    std::vector<raft::sim::ScreenPart> hidden_parts{};    // Marks to leave out.
    bool shows_notes = false;                             // See `DrawDeckPages`.
    bool is_upright = false;  // For a phone: a view or a diagram that a slide names is tall.
    // Called before each slide is drawn, with its number (from 1) and the total. May be empty.
    std::function<void(std::size_t slide, std::size_t slides)> on_progress{};
};

struct Slide {
    views::SlideContent content{};
    views::SlideLayout layout{};               // As in the PDF.
    std::vector<std::string> speaker_notes{};  // Paragraphs. The first hold the step's full text.
    // Everything between the title and the caption, sized to its box. A text slide has none.
    Figure figure{};
    // Consecutive slides that show the same cluster have the same number here. Their servers and
    // log entries are at the same positions.
    std::size_t cluster_section_index = 0;
};

struct Deck {
    std::string title{};  // Of the title slide. Empty: there is none.
    raft::Language language = raft::Language::kEnglish;
    std::vector<Slide> slides{};                  // Without the title slide. Never empty.
    std::vector<raft::LocalizedText> warnings{};  // About what was left out, or does not fit.
};

// Runs the scripts and draws their steps in order. Returns an error if a script fails, a step does
// not exist or does not fit, or there are more than 500 slides. REQUIRES: `parts` is not empty.
[[nodiscard]] Result<Deck> DrawDeck(const std::vector<DeckPart>& parts, const DeckOptions& options);

// Draws the whole slides, including the title slide, for `EncodePdf`. With `include_notes`, each
// page is twice as wide and has the speaker notes on its right half, as in Beamer's second-screen
// mode.
[[nodiscard]] std::vector<Figure> DrawDeckPages(const Deck& deck, bool include_notes);

// Draws the first four slides in a grid, for the export dialog.
[[nodiscard]] Figure DrawDeckOverview(const Deck& deck);

// Removes the texts that invite the reader to experiment, which make no sense in an export.
void RemoveInvitations(core::LoadedScript& script);

}  // namespace app::exports

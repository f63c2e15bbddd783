// `Section`: the slides of consecutive steps that have the same layout.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "app/export/slides/picture_composer.h"
#include "app/export/slides/slide_steps.h"

namespace app::exports {

struct Section {
    std::vector<views::SlideContent> slides{};  // Not numbered yet.
    std::vector<std::string> alt_texts{};       // Of their pictures.
    std::vector<raft::LocalizedText> warnings{};
    std::vector<views::ViewKind> shown_views{};  // Empty without a `composer`.
    // If the pictures show the cluster, these draw its other states.
    std::optional<PictureComposer> composer{};
    decltype(FigureSteps::draw_other_state) draw_other_state{};
};

// REQUIRES: `steps` is not empty, and all of them have the same layout.
[[nodiscard]] Result<Section> DrawSection(std::span<const SlideStep> steps, const DeckPart& part,
                                          const DeckOptions& options, SlideText& slide_text,
                                          RecapFinder& recaps);

[[nodiscard]] render::Rect FigureBoxOf(const views::SlideContent& slide);

// Warns of the annotations among the lines from index `first` to `end`, and of the speaker notes
// too if the lines belong to no slide.
void WarnOfUnusedLines(const core::LoadedScript& script, std::size_t first, std::size_t end,
                       bool lacks_slide, std::vector<raft::LocalizedText>& warnings);

}  // namespace app::exports

// Present mode: the slides of the script in the window.
#pragma once

#include <cstddef>
#include <memory>

#include "app/core/runs/run.h"
#include "app/export/figures/figure.h"
#include "render/course/slide.h"
#include "render/state/ui_state.h"

namespace app::exports {

// These implement `Platform::slide_picture` and `Platform::slide_at`. They lay a slide out when it
// is first asked for, by replaying the script up to it, and keep the result in `ui`.
[[nodiscard]] std::shared_ptr<const views::SlidePicture> PresentedPicture(core::Run& run,
                                                                          views::UiState& ui);
[[nodiscard]] std::shared_ptr<const views::SlideContent> PresentedSlide(core::Run& run,
                                                                        views::UiState& ui,
                                                                        std::size_t number);

}  // namespace app::exports

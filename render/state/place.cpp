// Opens and closes screens, and chooses the layout of a run.
#include "render/state/place.h"

#include <algorithm>

#include "raft/course/lessons/narration.h"

namespace render::views {

Place Cover(Place& below, Screen screen) {
    Place above = below;
    above.screen = screen;
    below.was_covered = true;
    return above;
}

void OpenScreenIn(PlaceStack& places, Screen screen) {
    if (places.back().screen == Screen::kStart) places.erase(places.begin(), places.end() - 1);
    const bool is_tool = screen != Screen::kRun && screen != Screen::kStart;
    const auto first_closed =
        is_tool ? std::ranges::find(places, screen, &Place::screen) : places.begin();
    if (first_closed == places.end()) return places.push_back(Cover(places.back(), screen));
    places.erase(first_closed + 1, places.end());
    // It has its mode again, but not its look: the user may be opening it to show another tab.
    places.back().was_covered = false;
    places.back().screen = screen;
}

bool CloseScreenIn(PlaceStack& places) {
    if (places.back().screen == Screen::kRun) return false;
    if (places.size() > 1) {
        places.pop_back();
    } else {
        places.back().screen = Screen::kRun;
    }
    return true;
}

bool HasScreen(const PlaceStack& places, Screen screen) {
    return std::ranges::count(places, screen, &Place::screen) > 0;
}

bool IsPresenting(const PlaceStack& places) {
    return std::ranges::any_of(places, &Place::in_present_mode);
}

RunLayout RunLayoutOf(const Place& place, const raft::course::Narration& narration, bool is_bare) {
    if (narration.kind == raft::course::RunKind::kInset) return RunLayout::kInset;
    if (HasLessonLayout(narration.kind)) {
        const bool is_on_page = narration.state != raft::course::Narration::State::kInactive;
        if (is_on_page || (narration.has_left_page() && !place.shows_all_panels))
            return RunLayout::kLesson;
    } else if (!narration.slide.title.empty() && (place.in_present_mode || is_bare)) {
        return RunLayout::kSlide;
    }
    if (is_bare) return RunLayout::kBare;
    return place.in_present_mode ? RunLayout::kPresent : RunLayout::kPanels;
}

}  // namespace render::views

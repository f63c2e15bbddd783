// `Place`: where the user is, and the stack of places through which Escape leads back.
//
// The workspace owns that stack. Views read it, and ask for another place with an intent.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "render/widgets/theme.h"

namespace raft::course {
struct Narration;
}  // namespace raft::course

namespace render::views {

enum class ViewKind : std::uint8_t;  // Defined in render/state/view_kinds.h.

// What fills the window. Every screen but `kRun` hides the run, whose time then stands still.
enum class Screen : std::uint8_t {
    kRun,  // In one of the layouts of `RunLayout`.
    kStart,
    kMockExam,
    kTakeaways,  // "What you have learned".
    kFailure,    // Why a link or a reload cannot show what it names.
    kRules,
    kExperiments,  // This is the last one with an address of its own.
    kScenarios,
    kModelChecker,
    kStateEditor,
    kDiskEditor  // The state editor, showing the disks of the run's cluster.
};

// Returns whether `screen` belongs to the course, and so has nothing to do with the run.
[[nodiscard]] constexpr bool IsCourseScreen(Screen screen) {
    return screen == Screen::kStart || screen == Screen::kMockExam ||
           screen == Screen::kTakeaways || screen == Screen::kFailure;
}

// The settings that a return to a place brings back.
struct PlaceLook {
    ThemeKind theme{};
    ViewKind stage_view{};
    ViewKind dock_view{};
};

// A screen, and the mode in which it shows its run. A place that is opened on top of another one
// begins in the same mode.
struct Place {
    Screen screen = Screen::kRun;
    bool in_present_mode = false;    // Only the cluster, the logs and a large caption.
    bool shows_title_slide = false;  // It comes before the first page of a presented lecture.
    bool shows_all_panels = false;   // In a side run of a lesson or a slide.

    // For `Workspace::FollowLook`.
    std::optional<PlaceLook> look{};  // When it was last on screen.
    bool was_covered = false;         // Since then.
};

// Never empty. The last is on screen, and Escape leads to the one before it.
using PlaceStack = std::vector<Place>;

// Returns a place that shows `screen` on top of `below`.
[[nodiscard]] Place Cover(Place& below, Screen screen);
// These two take the places of one run. A tool or the exam goes on top, but is never open twice.
// The run and the start page close all tools. At launch, the start page is on top of the places
// that were restored, and any screen that is opened from it closes them.
void OpenScreenIn(PlaceStack& places, Screen screen);
// Closes a tool, the exam or the start page. Returns false if the run is on screen.
bool CloseScreenIn(PlaceStack& places);

// Returns whether `screen` is shown, or Escape can lead to it.
[[nodiscard]] bool HasScreen(const PlaceStack& places, Screen screen);
// Returns whether this is Present mode or a detour from it, such as a lesson.
[[nodiscard]] bool IsPresenting(const PlaceStack& places);

// How `Screen::kRun` shows the run.
enum class RunLayout : std::uint8_t {
    kPanels,   // The sandbox, with all its controls.
    kPresent,  // Present mode, away from a slide.
    kBare,     // A video, a screenshot or an embedded view of one of those two; see `BareLayout`.
    kLesson,   // Also an exercise or a counterexample.
    kSlide,
    kInset  // The cluster on the start page.
};

// `is_bare`: it is drawn for an export or an embedded view.
[[nodiscard]] RunLayout RunLayoutOf(const Place& place, const raft::course::Narration& narration,
                                    bool is_bare);

}  // namespace render::views

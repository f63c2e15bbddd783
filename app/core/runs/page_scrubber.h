// `PageScrubber`: lets the user move back and forth through the way to a lesson's page.
#pragma once

#include <array>
#include <cstdint>
#include <optional>

#include "app/core/runs/document.h"
#include "raft/course/lessons/lesson_runner.h"
#include "raft/course/lessons/page_track.h"
#include "raft/explain/events/recent_events.h"
#include "render/state/app_state.h"

namespace app::core {

// Seeks in a copy of the history, so that scrubbing cannot change the lesson, or what is saved.
class PageScrubber {
  public:
    // Follows `way`, which is `LessonRunner::WayToPage` for `document`. Cheap unless that has
    // changed.
    void Update(const Document& document,
                const std::optional<raft::course::LessonRunner::Way>& way);
    // Shows the run at `fraction` of the way, in [0, 1]. At 1, that is the page itself.
    // `recent_events` is the page's. Does nothing if there is no way.
    void Seek(float fraction, const raft::explain::RecentEvents& recent_events);
    // Shows the page itself.
    void Release() { fraction_ = 1; }

    // Whether the following two are to be drawn instead of the document's.
    [[nodiscard]] bool is_rewound() const { return fraction_ < 1; }
    [[nodiscard]] raft::sim::History& history() { return *history_; }
    [[nodiscard]] raft::explain::RecentEvents& recent_events() { return recent_events_; }
    // Returns what the views draw, given the position of the lesson's own history.
    [[nodiscard]] render::views::ScrubberState StateAt(const raft::sim::Position& position) const;

  private:
    std::optional<raft::course::LessonRunner::Way> way_{};
    std::array<std::uint64_t, 3> version_{};       // Identifies the document and its branches.
    std::optional<raft::sim::History> history_{};  // Set if there is a way.
    raft::explain::RecentEvents recent_events_{};
    raft::course::PageTrack track_{};
    float fraction_ = 1;
};

}  // namespace app::core

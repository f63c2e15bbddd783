// Keeps a copy of a lesson's run for the scrubber, and seeks in it.

#include "app/core/runs/page_scrubber.h"

#include <algorithm>

namespace app::core {

void PageScrubber::Update(const Document& document,
                          const std::optional<raft::course::LessonRunner::Way>& way) {
    const raft::sim::History& history = document.history();
    const std::array<std::uint64_t, 3> version{document.id(), history.restart_count(),
                                               history.change_count()};
    if (way == way_ && version == version_) return;
    *this = {};
    way_ = way;
    version_ = version;
    if (!way) return;
    history_ = history;
    track_ = raft::course::PageTrack(*history_, way->from, {way->branch, way->to});
}

void PageScrubber::Seek(float fraction, const raft::explain::RecentEvents& recent_events) {
    if (track_.empty() || fraction >= 1) return Release();
    if (!is_rewound()) {
        history_->Go({way_->branch, way_->to});
        recent_events_ = recent_events;
    }
    fraction_ = std::max(fraction, 0.0F);
    track_.Seek(*history_, fraction_);
    const raft::sim::Cluster& cluster = history_->cluster();
    if (!cluster.events().empty()) {
        recent_events_.Add(cluster.events());
    } else if (!recent_events_.GoBack(cluster.last_event())) {
        // Reloading would take a long replay, and a lesson's picture lists no events.
        recent_events_.Clear();
    }
    history_->ClearEvents();
}

render::views::ScrubberState PageScrubber::StateAt(const raft::sim::Position& position) const {
    if (track_.empty()) return {};
    return {.track = &track_,
            .fraction = is_rewound() ? fraction_ : track_.FractionOf(position),
            .is_rewound = is_rewound(),
            .hides_milestones = way_->ends_at_question};
}

}  // namespace app::core

// Reads the bands of all branches on the path to the current position as one sequence.
#include "render/views/lanes.h"

#include <algorithm>

namespace render::views {

using raft::sim::EventId;
using raft::sim::History;
using raft::sim::StateBand;

Lanes::Lanes(const History& history, Until until)
    : segments_(raft::sim::IndexedPath(history, history.branch()).segments()) {
    if (until == Until::kNow) {
        const EventId last = history.cluster().last_event();
        while (segments_.size() > 1 && segments_[segments_.size() - 2].last >= last)
            segments_.pop_back();
        segments_.back().last = last;
        segments_.back().until = history.now();
        size_ = history.cluster().servers().size();
    } else {
        size_ = segments_.back().own->bands().size();
    }
}

std::vector<LaneSpan> Lanes::Spans(std::size_t server, double from, double to,
                                   std::ptrdiff_t limit) const {
    std::vector<LaneSpan> spans;
    for (const auto& segment : segments_) {
        if (server >= segment.own->bands().size()) continue;
        const std::vector<StateBand>& bands = segment.own->bands()[server];
        // A branch's later bands are in the future, or beyond the fork at which the path leaves it.
        const auto end = std::ranges::partition_point(
            bands, [&](const StateBand& band) { return band.event <= segment.last; });
        const auto first_after = [&](double time) {
            return std::partition_point(bands.begin(), end, [&](const StateBand& band) {
                return static_cast<double>(band.at) <= time;
            });
        };
        auto band = first_after(from);
        if (band != bands.begin()) --band;
        const auto beyond = first_after(to);
        if (beyond - band > limit) band = beyond - limit;
        for (; band < beyond; ++band) {
            const raft::sim::Micros ends_at = band + 1 == end ? segment.until : (band + 1)->at;
            const LaneSpan span{std::max(static_cast<double>(band->at), from),
                                std::min(static_cast<double>(ends_at), to), band->state,
                                band->term};
            if (span.from <= span.to) spans.push_back(span);
        }
    }
    return spans;
}

bool BandReader::CanContinue(const History& history) const {
    return branch_ == history.branch() && changes_ == history.changes() &&
           until_ <= history.cluster().last_event();
}

void BandReader::Read(const History& history,
                      const std::function<void(std::size_t server, const StateBand&)>& visit) {
    const EventId until = history.cluster().last_event();
    if (branch_ && until == until_) return;
    branch_ = history.branch();
    changes_ = history.changes();
    until_ = until;
    marks_.resize(history.cluster().servers().size());
    const raft::sim::IndexedPath path(history, *branch_);
    const auto& segments = path.segments();
    for (std::size_t server = 0; server < marks_.size(); ++server) {
        Mark& mark = marks_[server];
        while (true) {
            const auto& segment = segments[mark.segment];
            const auto& all = segment.own->bands();
            const EventId last = std::min(segment.last, until);
            for (; server < all.size() && mark.band < all[server].size(); ++mark.band) {
                const StateBand& band = all[server][mark.band];
                if (band.event > last) break;
                visit(server, band);
            }
            // The server's remaining bands are in the future or on another branch.
            if (until <= segment.last || mark.segment + 1 == segments.size()) break;
            mark = {mark.segment + 1, 0};
        }
    }
}

EventId EventStartingBand(History& history, const StateBand& band, EventId since,
                          std::size_t server, raft::sim::SummaryKind kind) {
    // `band.event` is the last event of the step that started the band, so search backwards.
    constexpr EventId kFarthest = 2'000;
    const EventId end = std::max(since, band.event > kFarthest ? band.event - kFarthest : 0);
    for (EventId id = band.event; id > end; --id) {
        const auto indexed = history.FindIndexed(history.branch(), id);
        if (!indexed) break;
        if (indexed->summary.kind == kind && indexed->summary.server == server + 1) return id;
    }
    return 0;
}

}  // namespace render::views

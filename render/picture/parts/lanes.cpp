// Reads the bands of all branches on the path to the current position as one sequence.
#include "render/picture/parts/lanes.h"

#include <algorithm>

namespace render::views {

using raft::sim::EventId;
using raft::sim::History;
using raft::sim::StateBand;

Lanes::Lanes(const History& history, Until until)
    : segments_(raft::sim::IndexedPath(history, history.branch()).segments()) {
    if (until == Until::kNow) {
        const EventId last = history.cluster().last_event();
        while (segments_.size() > 1 && segments_[segments_.size() - 2].last_event >= last)
            segments_.pop_back();
        segments_.back().last_event = last;
        segments_.back().end_time = history.now();
        size_ = history.cluster().servers().size();
    } else {
        size_ = segments_.back().event_index->state_bands().size();
    }
}

std::vector<LaneSpan> Lanes::Spans(std::size_t server, double from, double to,
                                   std::ptrdiff_t limit) const {
    std::vector<LaneSpan> spans;
    for (const auto& segment : segments_) {
        if (server >= segment.event_index->state_bands().size()) continue;
        const std::vector<StateBand>& bands = segment.event_index->state_bands()[server];
        // A branch's later bands are in the future, or beyond the fork at which the path leaves it.
        const auto end = std::ranges::partition_point(bands, [&](const StateBand& band) {
            return band.previous_event <= segment.last_event;
        });
        const auto first_after = [&](double time) {
            return std::partition_point(bands.begin(), end, [&](const StateBand& band) {
                return static_cast<double>(band.at) <= time;
            });
        };
        auto band = first_after(from);
        if (band != bands.begin()) --band;
        const auto range_end = first_after(to);
        if (range_end - band > limit) band = range_end - limit;
        for (; band < range_end; ++band) {
            const raft::sim::Micros ends_at = band + 1 == end ? segment.end_time : (band + 1)->at;
            const LaneSpan span{std::max(static_cast<double>(band->at), from),
                                std::min(static_cast<double>(ends_at), to), band->state,
                                band->term};
            if (span.start_time <= span.end_time) spans.push_back(span);
        }
    }
    return spans;
}

bool BandReader::CanContinue(const History& history) const {
    return branch_ == history.branch() && seen_change_count_ == history.change_count() &&
           last_read_event_ <= history.cluster().last_event();
}

void BandReader::Read(const History& history,
                      const std::function<void(std::size_t server, const StateBand&)>& visit) {
    const EventId last_event = history.cluster().last_event();
    if (branch_ && last_event == last_read_event_) return;
    branch_ = history.branch();
    seen_change_count_ = history.change_count();
    last_read_event_ = last_event;
    next_bands_.resize(history.cluster().servers().size());
    const raft::sim::IndexedPath path(history, *branch_);
    const auto& segments = path.segments();
    for (std::size_t server = 0; server < next_bands_.size(); ++server) {
        Mark& mark = next_bands_[server];
        while (true) {
            const auto& segment = segments[mark.segment_index];
            const auto& bands_by_server = segment.event_index->state_bands();
            const EventId last = std::min(segment.last_event, last_event);
            for (; server < bands_by_server.size() &&
                   mark.band_index < bands_by_server[server].size();
                 ++mark.band_index) {
                const StateBand& band = bands_by_server[server][mark.band_index];
                if (band.previous_event > last) break;
                visit(server, band);
            }
            // The server's remaining bands are in the future or on another branch.
            if (last_event <= segment.last_event || mark.segment_index + 1 == segments.size())
                break;
            mark = {mark.segment_index + 1, 0};
        }
    }
}

EventId EventStartingBand(History& history, const StateBand& band, EventId since,
                          std::size_t server, raft::sim::DigestKind kind) {
    // `band.previous_event` is the last event of the step that started the band, so search
    // backwards.
    constexpr EventId kSearchDistanceMax = 2'000;
    const EventId search_limit = std::max(since, band.previous_event > kSearchDistanceMax
                                                     ? band.previous_event - kSearchDistanceMax
                                                     : 0);
    for (EventId id = band.previous_event; id > search_limit; --id) {
        const auto indexed = history.FindIndexed(history.branch(), id);
        if (!indexed) break;
        if (indexed->digest.kind == kind && indexed->digest.server_number == server + 1) return id;
    }
    return 0;
}

}  // namespace render::views

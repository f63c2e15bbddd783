// Reads the bands of all branches on the path to the current position as one sequence.
#include "render/views/bands.h"

#include <algorithm>

#include "raft/sim/history/history_queries.h"

namespace render::views {

using raft::sim::EventId;
using raft::sim::History;
using raft::sim::StateBand;

bool BandReader::CanContinue(const History& history) const {
    return branch_ == history.branch() && changes_ == history.changes() &&
           until_ <= history.cluster().last_event();
}

void BandReader::Read(const History& history,
                      const std::function<void(std::size_t server, const StateBand&)>& see) {
    const EventId until = history.cluster().last_event();
    if (branch_ && until == until_) return;
    branch_ = history.branch();
    changes_ = history.changes();
    until_ = until;
    marks_.resize(history.cluster().servers().size());
    const raft::sim::IndexedPath path(history, *branch_);
    const auto& stretches = path.stretches();
    for (std::size_t server = 0; server < marks_.size(); ++server) {
        Mark& mark = marks_[server];
        while (true) {
            const auto& stretch = stretches[mark.stretch];
            const auto& all = stretch.own->bands();
            const EventId last = std::min(stretch.last, until);
            for (; server < all.size() && mark.band < all[server].size(); ++mark.band) {
                const StateBand& band = all[server][mark.band];
                if (band.event > last) break;
                see(server, band);
            }
            // The server's remaining bands are in the future or on another branch.
            if (until <= stretch.last || mark.stretch + 1 == stretches.size()) break;
            mark = {mark.stretch + 1, 0};
        }
    }
}

EventId EventStartingBand(History& history, const StateBand& band, EventId since,
                          std::size_t server, raft::sim::SummaryKind kind) {
    // `band.event` is the last event of the step that started the band, so search backwards.
    constexpr EventId kFarthest = 2'000;
    const EventId end = std::max(since, band.event > kFarthest ? band.event - kFarthest : 0);
    for (EventId id = band.event; id > end; --id) {
        const auto noted = history.FindIndexed(history.branch(), id);
        if (!noted) break;
        if (noted->note.kind == kind && noted->note.server == server + 1) return id;
    }
    return 0;
}

}  // namespace render::views

// Implements the clicker's steps and their limits.

#include "app/session/clicker.h"

#include <algorithm>

#include "raft/sim/history/history_script.h"
#include "raft/sim/history/moments.h"

namespace app::session {

namespace {

using raft::course::Narration;

bool ClickToNextPage(Session& session, const Link& link) {
    const Narration narration = session.narration();
    // The step after a scenario's last page would end its narration.
    std::size_t last = narration.pages + (narration.lesson.empty() ? 0 : 1);
    if (link.until_page > 0) last = std::min(last, link.until_page);
    const ClickerStop here = CurrentStop(session);
    const bool at_end = session.lesson().narrator().ended() || here.page >= last ||
                        (link.until && here.at >= *link.until);
    const bool busy = session.lesson().scene() != nullptr || !narration.reply.empty() ||
                      narration.state == Narration::State::kMoves;
    if (at_end && !busy) return false;
    session.Apply(views::NarratorRequest{views::NarratorRequest::Kind::kNext});
    return true;
}

bool ClickToNextEvent(Session& session, const Link& link, const ClickerStop& start) {
    // A cluster that cannot elect a leader never settles, so stop after this many timeouts.
    constexpr int kTimeoutsMax = 5;
    Document& document = session.document();
    raft::sim::History& history = session.history();
    const raft::sim::Position from = history.position();
    const raft::sim::EventId before = session.cluster().last_event();
    const std::size_t line = document.runner().next_line(history);
    const auto actions =
        ActionsTo(history, {history.branch(), history.branches()[history.branch()].end});
    const raft::sim::Position acted =
        actions.empty() ? raft::sim::Position{} : actions.back()->after;
    const bool scripted = !document.runner().finished(history) || from < acted;
    const raft::sim::Micros limit =
        std::max(start.at, acted.at) +
        kTimeoutsMax * session.cluster().options().node.election_timeout_max;
    if (link.until ? from.at >= *link.until : !scripted && from.at >= limit) return false;

    session.Apply(views::StepForward{.coarse = true});
    if (history.position() == from) return document.runner().next_line(history) != line;
    if (link.until && history.now() > *link.until) {
        history.GoUntil(*link.until);
        document.Sync();
    }
    const auto find = [&document](raft::sim::EventId id) { return document.Find(id); };
    if (link.until || scripted ||
        raft::sim::LastMoment(find, before, session.cluster().last_event(), 0) != 0) {
        return true;
    }
    session.Apply(views::StepBack{});  // The step reached nothing but heartbeats.
    return false;
}

}  // namespace

ClickerStop CurrentStop(const Session& session) {
    const raft::course::Narrator& narrator = session.lesson().narrator();
    return {narrator.on() ? session.narration().page + (narrator.ended() ? 1 : 0) : 0,
            session.history().now()};
}

bool ClickForward(Session& session, const Link& link, const ClickerStop& start) {
    session.FinishWork();
    const bool narrated = session.lesson().narrator().on() || session.lesson().scene() != nullptr;
    return narrated ? ClickToNextPage(session, link) : ClickToNextEvent(session, link, start);
}

bool ClickBack(Session& session, const ClickerStop& start) {
    using Navigation = views::NarratorRequest::Kind;
    session.FinishWork();
    const Narration narration = session.front().narration();
    if (session.lesson().scene() != nullptr) {
        session.Apply(
            views::NarratorRequest{narration.can_go_back ? Navigation::kBack : Navigation::kLeave});
        return true;
    }
    if (session.lesson().narrator().on()) {
        const bool busy = narration.state == Narration::State::kMoves || !narration.reply.empty();
        if (!narration.can_go_back || (!busy && CurrentStop(session).page <= start.page))
            return false;
        session.Apply(views::NarratorRequest{Navigation::kBack});
        return true;
    }
    raft::sim::History& history = session.history();
    const raft::sim::Position from = history.position();
    if (from.at <= start.at) return false;
    session.Apply(views::StepBack{.coarse = true});
    if (history.now() < start.at) {
        history.GoUntil(start.at);
        session.document().Sync();
    }
    return history.position() != from;
}

}  // namespace app::session

// Log patterns for NATS JetStream. Observed in 2.15.1. The metadata, each stream and each consumer
// is a Raft group. At info level, NATS logs neither terms nor candidacies.
#include <string>
#include <utility>

#include "raft/log_analysis/log_format.h"

namespace raft::log_analysis {

constexpr Product kNatsProducts[] = {{"NATS", 4 * kSecond}};

constexpr LinePattern kNatsLines[] = {
    {LogEventKind::kStarts, "Starting nats-server", EventDetail::kLaunch},
    {LogEventKind::kBootstraps, "JetStream cluster bootstrapping"},
    {LogEventKind::kStops, "Initiating Shutdown..."},
    {LogEventKind::kStops, "Entering lame duck mode"},
    {LogEventKind::kNamesServer, "]   Name:     {self}"},
    {LogEventKind::kAlias, "Listening for route connections on {alias}|! 0.0.0.0:|! [::]:|! :"},
    {LogEventKind::kAlias, "Router connection closed|{alias} - rid:|Remote: {peer}"},
    {LogEventKind::kWins, "Self is new JetStream cluster metadata leader"},
    {LogEventKind::kWins, "cluster new stream leader for"},
    {LogEventKind::kWins, "cluster new consumer leader for"},
    {LogEventKind::kSeesLeader, "cluster new metadata leader: {peer}"},
    {LogEventKind::kHigherTerm, "_meta_] Detected another leader with higher term"},
    {LogEventKind::kHasNoLeader, "cluster no metadata leader"},
    {LogEventKind::kHasNoLeader, "has NO quorum, stalled"},
    {LogEventKind::kRemoves, "our server was removed from the cluster"},
    {LogEventKind::kStalled, "Readloop processing time: {length}| - rid:"},
    {LogEventKind::kReaches, "Route connection created|{peer} - rid:", EventDetail::kAnyAddress},
    {LogEventKind::kConnectionError, "Error trying to connect to route|dial tcp {peer}",
     EventDetail::kAnyAddress},
    {LogEventKind::kUnresponsive,
     "Router connection closed: Stale Connection|{peer} - rid:", EventDetail::kAnyAddress},
};

static std::string NatsGroupOf(std::string_view text) {
    for (const std::string_view mark : {"metadata leader", " - _meta_]"}) {
        if (text.find(mark) != std::string_view::npos) return "meta";
    }
    const std::size_t open = text.find(" '");
    const std::size_t close = text.rfind('\'');
    if (open == std::string_view::npos || close <= open + 1) return {};
    const bool consumer = text.substr(0, open).find("consumer") != std::string_view::npos;
    return (consumer ? "consumer" : "stream") + std::string(text.substr(open, close - open + 1));
}

// A leader that shuts down or is removed tries to transfer leadership, without logging that. A
// metadata leader that shuts down also logs that it has no leader. If it does not, it had already
// lost its leadership silently, which happens when it is removed.
static void InferNatsEvents(std::vector<LogEvent>& log_events, const ClusterTrace& trace) {
    using enum LogEventKind;
    std::vector<LogEvent> inferred;
    bool leads = false;
    for (std::size_t i = 0; i < log_events.size(); ++i) {
        auto next = log_events.begin() + static_cast<std::ptrdiff_t>(i) + 1;
        if (leads && log_events[i].Is(kHasNoLeader, kStops, kRemoves)) {
            while (next != log_events.end() && next->Is(kInOtherGroup, kReaches, kError)) ++next;
        }
        // A signal can end the leadership before the shutdown is announced.
        if (leads && next != log_events.end() && log_events[i].Is(kHasNoLeader) &&
            next->Is(kStops) && next->at - log_events[i].at < kSecond / 20) {
            std::swap(log_events[i], *next);
            std::swap(log_events[i].at, next->at);
        }
        const LogEvent& event = log_events[i];
        if (leads && event.Is(kStops, kRemoves)) {
            const bool steps_down =
                next != log_events.end() && next->Is(kHasNoLeader, kSeesLeader, kStops);
            const bool silent = event.Is(kStops) && trace.group == "meta" && !steps_down;
            inferred.push_back(event);
            inferred.back().event_kind = silent ? kHasNoLeader : kTransfersLeadership;
            inferred.back().peer = kNobody;
            if (silent) inferred.back().detail = EventDetail::kUnlogged;
        }
        if (event.Is(kWins, kStarts, kStops, kRemoves, kSeesLeader, kHasNoLeader, kHigherTerm))
            leads = event.Is(kWins);
        inferred.push_back(event);
    }
    log_events = std::move(inferred);
}

// A leader checks every 10 s whether it has heard from a majority within the last 10 s.
constexpr LogFormat kNats{.products = kNatsProducts,
                          .lines = kNatsLines,
                          .notice_delay_percent = 100,
                          .notice_delay_min = 18 * kSecond,
                          .sticky_leader = false,
                          .verbose_group = "meta",
                          .infer_events = InferNatsEvents,
                          .group_of = NatsGroupOf};

}  // namespace raft::log_analysis

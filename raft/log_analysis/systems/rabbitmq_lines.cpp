// Log patterns for RabbitMQ 4.2.5 and 4.3.6. Each quorum queue and the metadata store is a Raft
// group.
#include <algorithm>
#include <cstdlib>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "raft/log_analysis/log_format.h"
#include "raft/log_analysis/timestamps.h"

namespace raft::log_analysis {

constexpr Product kRabbitMqProducts[] = {{"RabbitMQ", 5 * kSecond}};

constexpr LinePattern kRabbitMqLines[] = {
    {LogEventKind::kStarts, "starting Ra system: coordination|?/coordination/{self}"},
    {LogEventKind::kNamesServer, "node           : {self}"},
    {LogEventKind::kStops, "SIGTERM received - shutting down"},
    {LogEventKind::kStops, "RabbitMQ is asked to stop"},
    {LogEventKind::kTimesOut, "setting election timeout|Leader monitor down"},
    {LogEventKind::kTimesOut, "may be down, setting pre-vote timeout"},
    {LogEventKind::kWins, "candidate -> leader in term: {term}"},
    {LogEventKind::kTransfersLeadership, "leader -> await_condition in term: {term}"},
    {LogEventKind::kHigherTerm, " abdicates term: {earlier}|leader saw |,{peer}|for term {term}",
     EventDetail::kByLeader},
    {LogEventKind::kHigherTerm, "leader -> follower in term: {term}", EventDetail::kByLeader},
    {LogEventKind::kSeesLeader, "detected a new leader |,{peer}|in term {term}"},
    {LogEventKind::kVotes, "granting vote for |,{peer}|for term {term}"},
    {LogEventKind::kRejectsVote, "declining vote for |,{peer}|for term {term}",
     EventDetail::kLogBehind},
    {LogEventKind::kUnresponsive, "': net tick |Node {peer}| missed"},
    {LogEventKind::kConnectionClosed, "Leader monitor down with shutdown,"},
    {LogEventKind::kConnectionClosed, " down: connection_closed|node {peer}"},
    {LogEventKind::kUnresponsive, " down: net_tick_timeout|node {peer}"},
    {LogEventKind::kReaches, "rabbit on node {peer}| up"},
};

static std::string RabbitMqGroupOf(std::string_view line) {
    for (const char* const name : {"queue '", "RabbitMQ metadata store", "rabbit_stream_coord"}) {
        const std::size_t at = line.find(name);
        if (at != std::string_view::npos)
            return std::string(line.substr(at, line.find(": ", at) - at));
    }
    return {};
}

static void RefineRabbitMqEvent(std::string_view line, LogEvent& log_event) {
    constexpr std::string_view kLastEntry = "last {index, term} {";  // Then "127,2}".
    const std::size_t at = line.find(kLastEntry);
    if (!log_event.Is(LogEventKind::kVotes) || at == std::string_view::npos) return;
    line.remove_prefix(at + kLastEntry.size());
    if (!TakeDigits(line, 18) || !line.starts_with(',')) return;
    line.remove_prefix(1);
    log_event.last_log_term = static_cast<Term>(TakeDigits(line, 18).value_or(0));
}

// A follower that enters a new term announces its previous leader again, with the new term. So does
// one that gives up its own pre-vote in order to vote, with the old term.
static void DropStaleLeaders(std::vector<LogEvent>& log_events) {
    std::vector<LogEvent> inferred;
    LogEvent vote;
    LogEvent known;
    bool repeated = false;  // The last event in `inferred` names a leader that was already known.
    for (const LogEvent& event : log_events) {
        if (event.Is(LogEventKind::kVotes)) {
            vote = event;
            if (repeated && event.at - inferred.back().at < kSecond / 2) inferred.pop_back();
        }
        repeated = event.Is(LogEventKind::kSeesLeader) && known.peer == event.peer &&
                   known.term == event.term && (vote.term != event.term || vote.peer == event.peer);
        if (event.Is(LogEventKind::kSeesLeader)) {
            const bool stale = vote.term == event.term
                                   ? vote.peer != event.peer
                                   : known.peer == event.peer && known.term != event.term;
            // Without an earlier line, only the next one shows that a line was stale.
            if (!stale && !inferred.empty() && inferred.back().Is(LogEventKind::kSeesLeader) &&
                inferred.back().term == event.term && inferred.back().peer != event.peer)
                inferred.pop_back();
            if (stale) continue;
            known = event;
        }
        inferred.push_back(event);
    }
    log_events = std::move(inferred);
}

// The line that reports the shutdown of the leader does not name it.
static void NameStoppedLeaders(std::vector<LogEvent>& log_events) {
    NodeId leader{};
    for (LogEvent& event : log_events) {
        if (event.Is(LogEventKind::kSeesLeader, LogEventKind::kWins, LogEventKind::kVotes,
                     LogEventKind::kStarts))
            leader = event.Is(LogEventKind::kSeesLeader) ? event.peer : kNobody;
        if (event.Is(LogEventKind::kConnectionClosed) && event.peer == kNobody && event.index == 0)
            event.peer = leader;
    }
}

// An excerpt may begin with the loss of a leader that no line names. It ran on the node that went
// down at that moment.
static void NameFirstLeader(std::vector<LogEvent>& log_events) {
    using enum LogEventKind;
    const auto first = std::ranges::find_if(
        log_events, [](const LogEvent& event) { return IsAboutElection(event.event_kind); });
    if (first == log_events.end() || !first->Is(kTimesOut)) return;
    std::set<NodeId> down;
    for (const LogEvent& event : log_events) {
        if (event.Is(kConnectionClosed) && event.peer != kNobody &&
            std::abs(event.at - first->at) < kSecond / 2)
            down.insert(event.peer);
    }
    if (down.size() != 1) return;
    LogEvent lost = *first;
    lost.event_kind = kLostLeader;
    lost.peer = *down.begin();
    log_events.insert(first, std::move(lost));
}

// Before joining the cluster, each server leads a metadata store of its own and then discards it.
static void InferRabbitMqEvents(std::vector<LogEvent>& log_events, const ClusterTrace& trace) {
    DropStaleLeaders(log_events);
    if (trace.has_timestamps) NameFirstLeader(log_events);
    NameStoppedLeaders(log_events);
    Term later = kNumberMax;
    std::optional<Micros> restart;
    for (auto log_event = log_events.rbegin(); log_event != log_events.rend(); ++log_event) {
        if (log_event->Is(LogEventKind::kStarts)) restart = log_event->at;
        const bool reset = log_event->term == 1 && restart && *restart - log_event->at < kSecond;
        if (log_event->Is(LogEventKind::kWins) && reset) later = 1;
        if (log_event->Is(LogEventKind::kWins) && log_event->term >= later)
            log_event->event_kind = LogEventKind::kBootstraps;
        // A leader that transfers leadership names itself once more.
        if (log_event->Is(LogEventKind::kWins) ||
            (log_event->Is(LogEventKind::kSeesLeader) && log_event->peer != log_event->server))
            later = log_event->term;
    }
}

constexpr LogFormat kRabbitMq{.products = kRabbitMqProducts,
                              .lines = kRabbitMqLines,
                              .sticky_leader = false,
                              .refine_event = RefineRabbitMqEvent,
                              .infer_events = InferRabbitMqEvents,
                              .group_of = RabbitMqGroupOf};

}  // namespace raft::log_analysis

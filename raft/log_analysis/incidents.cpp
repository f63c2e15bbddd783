// Finds what happened to each server: downtime, crashes, stalls, failed elections and membership.
#include <algorithm>
#include <map>
#include <utility>

#include "raft/log_analysis/log_analysis.h"

namespace raft::log_analysis {

namespace {

bool HearsFromPeer(const LogEvent& log_event) {
    using enum LogEventKind;
    return log_event.Is(kReaches, kSeesLeader, kVotes, kRejectsVote, kKeepsLeader, kCountsVote,
                        kVoteDenied, kHigherTerm, kRejectsStaleTerm);
}

// Returns the earliest sign that a peer's process ended, or null. Connections also close for other
// reasons, so only the last group of closes before a refused connection counts.
const LogEvent* SignOfEnd(LogEventIndex::Span events_about) {
    const LogEvent* closed = nullptr;
    for (const LogEvent* line : events_about) {
        if (line->Is(LogEventKind::kConnectionRefused)) return closed != nullptr ? closed : line;
        if (line->Is(LogEventKind::kConnectionClosed) &&
            (closed == nullptr || line->at - closed->at > 10 * kSecond))
            closed = line;
    }
    return closed;
}

// Returns the downtime between the server's `last` line and its next `start`, if there was any.
// `start` is null if the server does not start again.
std::optional<Incident> DownBetween(const ClusterTrace& trace, const LogEventIndex& events,
                                    NodeId server, const LogEvent* last, const LogEvent* start) {
    const Micros uncertainty = std::min(trace[server].clock.uncertainty, kSecond);
    const Micros end = start != nullptr ? start->at : trace.ends_at;
    auto events_about = events.About(server, last->at - uncertainty, end + uncertainty);
    const bool announced = last->Is(LogEventKind::kStops, LogEventKind::kCrashes);
    // A message that a peer received from it also shows that it was alive.
    const LogEvent* heard = nullptr;
    for (std::size_t i = events_about.size(); i-- > 0;) {
        if (!HearsFromPeer(*events_about[i]) ||
            (start != nullptr && events_about[i]->at > end - kSecond))
            continue;
        heard = events_about[i];
        events_about = events_about.subspan(i + 1);
        break;
    }
    // If the clocks allow that all refusals preceded its last line, they may be of an earlier
    // downtime.
    const bool refused = std::ranges::any_of(events_about, [&](const LogEvent* line) {
        return line->Is(LogEventKind::kConnectionRefused) && line->at > last->at + uncertainty;
    });
    const LogEvent* const sign = announced ? last : SignOfEnd(events_about);
    // A peer also closes a connection after a timeout, which does not show a crash.
    const bool sudden =
        sign != nullptr &&
        LogEventIndex::First(events_about, LogEventKind::kUnresponsive) == nullptr &&
        sign->at > last->at + uncertainty &&
        !trace.Covers(server, sign->at, sign->at + uncertainty);
    if (start == nullptr && !refused && !announced && !sudden) return std::nullopt;
    Incident down{Incident::Kind::kDown, server, end};
    if (sign != nullptr) down.from = std::clamp(sign->at - sign->repeats, last->at, end);
    down.evidence = {sign != nullptr ? sign : last, start};
    if (start != nullptr) {
        down.until = end;
    } else if (announced && heard != nullptr && heard->at > last->at + 2 * kSecond + uncertainty) {
        down.until = down.from;  // It came back after its log ends.
        down.count = 1;
    } else if (refused) {
        down.evidence[1] = events_about.back();
    }
    return down;
}

void FindDowns(const ClusterTrace& trace, const LogEventIndex& events, NodeId server,
               std::vector<Incident>& incidents) {
    const LogEvent* last = nullptr;
    const auto add = [&](const LogEvent* start) {
        if (last == nullptr || last->Is(LogEventKind::kBootstraps)) return;
        auto down = DownBetween(trace, events, server, last, start);
        if (!down) return;
        // What its own log shows replaces what was inferred from its peers.
        const auto overlaps = [&](const Incident& incident) {
            return incident.server == server && incident.count > 0 &&
                   *incident.until >= down->from &&
                   incident.from <= down->until.value_or(incident.from);
        };
        if (start == nullptr || start->file != last->file) std::erase_if(incidents, overlaps);
        incidents.push_back(std::move(*down));
    };
    for (const LogEvent* line : events.Of(server)) {
        if (line->Is(LogEventKind::kStarts)) add(line);
        // Lines logged during a shutdown do not show that it kept running.
        const bool stops = last != nullptr &&
                           last->Is(LogEventKind::kStops, LogEventKind::kCrashes) &&
                           line->at - last->at < 30 * kSecond;
        if (!stops || line->Is(LogEventKind::kStarts)) last = line;
    }
    add(nullptr);
}

// Merges events about one server into one incident while they are at most `gap` apart.
class IncidentMerger {
  public:
    IncidentMerger(Incident::Kind kind, Micros gap, std::vector<Incident>& incidents)
        : kind_(kind), gap_(gap), all_(incidents) {}

    void Add(NodeId server, const LogEvent& line, Micros from) {
        if (server == kNobody) return;
        if (!open_.contains(server) || from - *all_[open_[server]].until > gap_) {
            open_[server] = all_.size();
            all_.push_back({kind_, server, from, line.at, {&line, &line}});
        }
        Incident& merged = all_[open_[server]];
        merged.from = std::min(merged.from, from);
        merged.until = line.at;
        // The report gives the longest of these durations, so its line is cited.
        if (line.length > merged.longest && !line.IsConnectionError()) merged.evidence[0] = &line;
        merged.evidence[1] = &line;
        merged.count += 1;
        merged.longest = std::max(merged.longest, line.length);
    }
    // Closes the server's open incident and returns it, or null if there is none.
    Incident* End(NodeId server) {
        const auto open = open_.extract(server);
        return open.empty() ? nullptr : &all_[open.mapped()];
    }

  private:
    Incident::Kind kind_;
    Micros gap_;
    std::vector<Incident>& all_;
    std::map<NodeId, std::size_t> open_{};
};

// Infers downtime from refused connections, for the times that a server's own log does not cover.
void FindDownsFromPeers(const ClusterTrace& trace, std::vector<Incident>& incidents) {
    IncidentMerger downtimes(Incident::Kind::kDown, 12 * kSecond, incidents);
    std::map<NodeId, const LogEvent*> closed;  // The last close since the last contact.
    for (const LogEvent& event : trace.log_events) {
        if (event.peer == kNobody) continue;
        if (HearsFromPeer(event)) {
            downtimes.End(event.peer);
            closed[event.peer] = nullptr;
        }
        const LogEvent*& close = closed[event.peer];
        const bool recent = close != nullptr && event.at - close->at < 6 * kSecond;
        if (event.Is(LogEventKind::kConnectionClosed) && !recent) close = &event;
        if (!event.Is(LogEventKind::kConnectionRefused) ||
            trace.Covers(event.peer, event.at, event.at))
            continue;
        if (recent) downtimes.Add(event.peer, *close, close->at);
        close = nullptr;
        downtimes.Add(event.peer, event, event.at - event.repeats);
    }
}

void FindFailedElections(const ClusterTrace& trace, std::vector<Incident>& incidents) {
    using enum LogEventKind;
    const Micros timeout = trace.election_timeout;
    IncidentMerger elections(Incident::Kind::kFailedElections, 5 * timeout, incidents);
    std::map<NodeId, LogEventKind> before;
    std::map<NodeId, Micros> undecided;  // When each candidate last campaigned.
    const Micros longest = trace.known_program ? 5 * timeout : 60 * kSecond;
    for (const LogEvent& event : trace.log_events) {
        if (!event.Is(kAsksPreVote, kCampaigns, kWins, kSeesLeader, kStarts, kFollows, kTimesOut))
            continue;
        // A candidate that loses soon logs that, or tries again. Otherwise lines are missing.
        const auto since = undecided.extract(event.server);
        if (!since.empty() && trace.has_timestamps && event.at - since.mapped() > longest) {
            if (Incident* const open = elections.End(event.server)) open->count -= 1;
        }
        if (event.Is(kAsksPreVote, kCampaigns)) undecided[event.server] = event.at;
        const bool follows_pre_vote =
            std::exchange(before[event.server], event.event_kind) == kAsksPreVote &&
            event.Is(kCampaigns);
        if (event.Is(kAsksPreVote, kCampaigns) && !follows_pre_vote)
            elections.Add(event.server, event, event.at);
        if (!event.Is(kWins, kSeesLeader, kStarts) &&
            (!event.Is(kFollows) || event.peer == kNobody))
            continue;
        Incident* const ended = elections.End(event.server);
        if (ended != nullptr && event.Is(kWins)) ended->count -= 1;
    }
    // If the logs end during an election, its outcome is unknown.
    for (const NodeId id : trace.ids()) {
        Incident* const open = elections.End(id);
        if (open != nullptr && undecided.contains(id) &&
            (trace.log_events.back().at - *open->until < timeout || open->count == 1))
            open->count -= 1;
    }
    std::erase_if(incidents, [](const Incident& incident) {
        return incident.kind == Incident::Kind::kFailedElections && incident.count == 0;
    });
}

// Adds stalls and unresponsive periods that no known incident of either server explains.
void FindSilences(const ClusterTrace& trace, std::vector<Incident>& incidents) {
    const Micros timeout = trace.election_timeout;
    const Micros report_delay =
        11 * kSecond;  // A connection timeout is logged long after its cause.
    std::vector<Incident> found;
    IncidentMerger unresponsive(Incident::Kind::kUnresponsive, report_delay, found);
    IncidentMerger stalls(Incident::Kind::kStall, 0, found);
    std::ranges::stable_sort(incidents, {}, &Incident::from);
    std::map<NodeId, Micros> explained;  // End of each server's known incidents.
    auto next = incidents.begin();
    for (const LogEvent& event : trace.log_events) {
        for (; next != incidents.end() && next->from <= event.at + 2 * timeout; ++next) {
            const Micros until = next->until.value_or(trace.log_events.back().at) + report_delay;
            explained[next->server] = std::max(explained[next->server], until);
        }
        // A server that lost its leader may itself be the partitioned one.
        if (event.Is(LogEventKind::kTimesOut))
            explained[event.server] = std::max(explained[event.server], event.at + report_delay);
        if (event.at <= explained[event.server]) continue;
        if (event.Is(LogEventKind::kStalled) && event.length >= timeout)
            stalls.Add(event.server, event, event.at - event.length);
        if (event.Is(LogEventKind::kUnresponsive) && event.at > explained[event.peer]) {
            unresponsive.Add(event.peer, event, event.at - event.repeats - event.length);
        }
    }
    incidents.insert(incidents.end(), found.begin(), found.end());
}

void AddFaultOf(const LeaderChange& change, std::vector<Incident>& incidents) {
    using enum ChangeCause;
    const Diagnosis& diagnosis = change.diagnosis;
    const ChangeCause cause = diagnosis.cause;
    if (!diagnosis.since || diagnosis.evidence[0] == nullptr || cause < kStalled ||
        cause == kOthersDown || cause == kNewMember || change.from == kNobody)
        return;
    const auto kind = cause <= kFellSilent ? Incident::Kind::kStall
                      : cause == kCutOff   ? Incident::Kind::kCutOff
                                           : Incident::Kind::kUnresponsive;
    if (cause == kDisrupted || cause == kEitherUnreachable || cause == kExitOrPartition) return;
    incidents.push_back({kind, change.from, *diagnosis.since, diagnosis.until, diagnosis.evidence,
                         0, diagnosis.length});
}

// These are reported whether or not anything follows from them.
void FindLocalFaults(const ClusterTrace& trace, std::vector<Incident>& incidents) {
    IncidentMerger crashes(Incident::Kind::kCrashed, 600 * kSecond, incidents);
    IncidentMerger disks(Incident::Kind::kSlowDisk, 10 * kSecond, incidents);
    std::map<EventDetail, IncidentMerger> errors;
    for (const LogEvent& event : trace.log_events) {
        if (event.Is(LogEventKind::kError) ||
            (event.Is(LogEventKind::kHasNoLeader) && !trace.logs_step_down)) {
            errors.try_emplace(event.detail, Incident::Kind::kError, 60 * kSecond, incidents)
                .first->second.Add(event.server, event,
                                   event.at - std::max<Micros>(event.repeats - 1, 0));
        }
        if (event.Is(LogEventKind::kCrashes)) crashes.Add(event.server, event, event.at);
        if (event.Is(LogEventKind::kSlowDisk))
            disks.Add(event.server, event, event.at - (trace.has_timestamps ? event.length : 0));
    }
}

// Removes duplicates: every server logs each change, and etcd logs them all again at each start.
void FindMembersAndSnapshots(const ClusterTrace& trace, Micros since,
                             std::vector<Incident>& incidents) {
    using Kind = Incident::Kind;
    IncidentMerger snapshots(Kind::kSnapshot, 10 * kSecond, incidents);
    std::map<NodeId, bool> is_member;
    for (const LogEvent& event : trace.log_events) {
        if (event.Is(LogEventKind::kSendsSnapshot) && event.at > since)
            snapshots.Add(event.peer, event, event.at);
        if (event.Is(LogEventKind::kInstallsSnapshot) && event.at > since)
            snapshots.Add(event.server, event, event.at);
        if (!event.Is(LogEventKind::kAdds, LogEventKind::kRemoves) || event.peer == kNobody)
            continue;
        const bool joins = event.Is(LogEventKind::kAdds);
        const bool replayed = event.detail == EventDetail::kReplayed;
        if (is_member.contains(event.peer) && (replayed || is_member[event.peer] == joins))
            continue;
        is_member[event.peer] = joins;
        if (!replayed && event.at > since)
            incidents.push_back(
                {joins ? Kind::kJoined : Kind::kLeft, event.peer, event.at, event.at, {&event}});
    }
}

}  // namespace

std::vector<Incident> FindDowntime(const ClusterTrace& trace, const LogEventIndex& events) {
    std::vector<Incident> downtimes;
    FindDownsFromPeers(trace, downtimes);
    for (const NodeId id : trace.ids()) FindDowns(trace, events, id, downtimes);
    std::ranges::stable_sort(downtimes, {}, &Incident::from);
    return downtimes;
}

void AddOtherIncidents(const ClusterTrace& trace, Micros founded, LogAnalysis& analysis) {
    std::vector<Incident>& incidents = analysis.incidents;
    for (const LeaderChange& change : analysis.changes) AddFaultOf(change, incidents);
    FindSilences(trace, incidents);
    FindFailedElections(trace, incidents);
    FindMembersAndSnapshots(trace, founded + 3 * trace.election_timeout, incidents);
    // Ignore servers starting and stopping while the cluster is bootstrapped.
    std::erase_if(incidents, [&](const Incident& incident) {
        return incident.from <= founded && incident.kind != Incident::Kind::kFailedElections;
    });
    FindLocalFaults(trace, incidents);
    std::ranges::stable_sort(incidents, {}, &Incident::from);
}

}  // namespace raft::log_analysis

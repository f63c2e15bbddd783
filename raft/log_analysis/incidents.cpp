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
const LogEvent* SignOfEnd(LogEventIndex::Span about) {
    const LogEvent* closed = nullptr;
    for (const LogEvent* line : about) {
        if (line->Is(LogEventKind::kConnectionRefused)) return closed != nullptr ? closed : line;
        if (line->Is(LogEventKind::kConnectionClosed) &&
            (closed == nullptr || line->at - closed->at > 10 * kSecond))
            closed = line;
    }
    return closed;
}

// Returns the downtime between the server's `last` line and its next `start`, if there was any.
// `start` is null if the server does not start again.
std::optional<Incident> DownBetween(const ClusterTrace& trace, const LogEventIndex& lines,
                                    NodeId server, const LogEvent* last, const LogEvent* start) {
    const Micros uncertainty = std::min(trace[server].clock.uncertainty, kSecond);
    const Micros end = start != nullptr ? start->at : trace.ends_at;
    auto about = lines.About(server, last->at - uncertainty, end + uncertainty);
    const bool announced = last->Is(LogEventKind::kStops, LogEventKind::kCrashes);
    // A message that a peer received from it also shows that it was alive.
    const LogEvent* heard = nullptr;
    for (std::size_t i = about.size(); i-- > 0;) {
        if (!HearsFromPeer(*about[i]) || (start != nullptr && about[i]->at > end - kSecond))
            continue;
        heard = about[i];
        about = about.subspan(i + 1);
        break;
    }
    // If the clocks allow that all refusals preceded its last line, they may be of an earlier
    // downtime.
    const bool refused = std::ranges::any_of(about, [&](const LogEvent* line) {
        return line->Is(LogEventKind::kConnectionRefused) && line->at > last->at + uncertainty;
    });
    const LogEvent* const sign = announced ? last : SignOfEnd(about);
    // A peer also closes a connection after a timeout, which does not show a crash.
    const bool sudden = sign != nullptr &&
                        LogEventIndex::First(about, LogEventKind::kUnresponsive) == nullptr &&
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
        down.evidence[1] = about.back();
    }
    return down;
}

void FindDowns(const ClusterTrace& trace, const LogEventIndex& lines, NodeId server,
               std::vector<Incident>& all) {
    const LogEvent* last = nullptr;
    const auto add = [&](const LogEvent* start) {
        if (last == nullptr || last->Is(LogEventKind::kBootstraps)) return;
        auto down = DownBetween(trace, lines, server, last, start);
        if (!down) return;
        // What its own log shows replaces what was inferred from its peers.
        const auto overlaps = [&](const Incident& one) {
            return one.server == server && one.count > 0 && *one.until >= down->from &&
                   one.from <= down->until.value_or(one.from);
        };
        if (start == nullptr || start->file != last->file) std::erase_if(all, overlaps);
        all.push_back(std::move(*down));
    };
    for (const LogEvent* line : lines.Of(server)) {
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
    IncidentMerger(Incident::Kind kind, Micros gap, std::vector<Incident>& all)
        : kind_(kind), gap_(gap), all_(all) {}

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
void FindDownsFromPeers(const ClusterTrace& trace, std::vector<Incident>& all) {
    IncidentMerger downs(Incident::Kind::kDown, 12 * kSecond, all);
    std::map<NodeId, const LogEvent*> closed;  // The last close since the last contact.
    for (const LogEvent& one : trace.log_events) {
        if (one.peer == kNobody) continue;
        if (HearsFromPeer(one)) {
            downs.End(one.peer);
            closed[one.peer] = nullptr;
        }
        const LogEvent*& close = closed[one.peer];
        const bool recent = close != nullptr && one.at - close->at < 6 * kSecond;
        if (one.Is(LogEventKind::kConnectionClosed) && !recent) close = &one;
        if (!one.Is(LogEventKind::kConnectionRefused) || trace.Covers(one.peer, one.at, one.at))
            continue;
        if (recent) downs.Add(one.peer, *close, close->at);
        close = nullptr;
        downs.Add(one.peer, one, one.at - one.repeats);
    }
}

void FindFailedElections(const ClusterTrace& trace, std::vector<Incident>& all) {
    using enum LogEventKind;
    const Micros timeout = trace.election_timeout;
    IncidentMerger tries(Incident::Kind::kFailedElections, 5 * timeout, all);
    std::map<NodeId, LogEventKind> before;
    std::map<NodeId, Micros> undecided;  // When each candidate last campaigned.
    const Micros longest = trace.known_program ? 5 * timeout : 60 * kSecond;
    for (const LogEvent& one : trace.log_events) {
        if (!one.Is(kAsksPreVote, kCampaigns, kWins, kSeesLeader, kStarts, kFollows, kTimesOut))
            continue;
        // A candidate that loses soon logs that, or tries again. Otherwise lines are missing.
        const auto since = undecided.extract(one.server);
        if (!since.empty() && trace.has_timestamps && one.at - since.mapped() > longest) {
            if (Incident* const open = tries.End(one.server)) open->count -= 1;
        }
        if (one.Is(kAsksPreVote, kCampaigns)) undecided[one.server] = one.at;
        const bool goes_on =
            std::exchange(before[one.server], one.event_kind) == kAsksPreVote && one.Is(kCampaigns);
        if (one.Is(kAsksPreVote, kCampaigns) && !goes_on) tries.Add(one.server, one, one.at);
        if (!one.Is(kWins, kSeesLeader, kStarts) && (!one.Is(kFollows) || one.peer == kNobody))
            continue;
        Incident* const ended = tries.End(one.server);
        if (ended != nullptr && one.Is(kWins)) ended->count -= 1;
    }
    // If the logs end during an election, its outcome is unknown.
    for (const NodeId id : trace.ids()) {
        Incident* const open = tries.End(id);
        if (open != nullptr && undecided.contains(id) &&
            (trace.log_events.back().at - *open->until < timeout || open->count == 1))
            open->count -= 1;
    }
    std::erase_if(all, [](const Incident& one) {
        return one.kind == Incident::Kind::kFailedElections && one.count == 0;
    });
}

// Adds stalls and unresponsive periods that no known incident of either server explains.
void FindSilences(const ClusterTrace& trace, std::vector<Incident>& all) {
    const Micros timeout = trace.election_timeout;
    const Micros echo = 11 * kSecond;  // A connection timeout is logged long after its cause.
    std::vector<Incident> found;
    IncidentMerger unheard(Incident::Kind::kUnresponsive, echo, found);
    IncidentMerger stalls(Incident::Kind::kStall, 0, found);
    std::ranges::stable_sort(all, {}, &Incident::from);
    std::map<NodeId, Micros> explained;  // End of each server's known incidents.
    auto next = all.begin();
    for (const LogEvent& one : trace.log_events) {
        for (; next != all.end() && next->from <= one.at + 2 * timeout; ++next) {
            const Micros until = next->until.value_or(trace.log_events.back().at) + echo;
            explained[next->server] = std::max(explained[next->server], until);
        }
        // A server that lost its leader may itself be the partitioned one.
        if (one.Is(LogEventKind::kTimesOut))
            explained[one.server] = std::max(explained[one.server], one.at + echo);
        if (one.at <= explained[one.server]) continue;
        if (one.Is(LogEventKind::kStalled) && one.length >= timeout)
            stalls.Add(one.server, one, one.at - one.length);
        if (one.Is(LogEventKind::kUnresponsive) && one.at > explained[one.peer]) {
            unheard.Add(one.peer, one, one.at - one.repeats - one.length);
        }
    }
    all.insert(all.end(), found.begin(), found.end());
}

void AddFaultOf(const LeaderChange& change, std::vector<Incident>& all) {
    using enum ChangeCause;
    const Diagnosis& reason = change.reason;
    const ChangeCause cause = reason.cause;
    if (!reason.since || reason.evidence[0] == nullptr || cause < kStalled ||
        cause == kOthersDown || cause == kNewMember || change.from == kNobody)
        return;
    const auto kind = cause <= kFellSilent ? Incident::Kind::kStall
                      : cause == kCutOff   ? Incident::Kind::kCutOff
                                           : Incident::Kind::kUnresponsive;
    if (cause == kDisrupted || cause == kEitherUnreachable || cause == kExitOrPartition) return;
    all.push_back(
        {kind, change.from, *reason.since, reason.until, reason.evidence, 0, reason.length});
}

// These are reported whether or not anything follows from them.
void FindLocalFaults(const ClusterTrace& trace, std::vector<Incident>& all) {
    IncidentMerger crashes(Incident::Kind::kCrashed, 600 * kSecond, all);
    IncidentMerger disks(Incident::Kind::kSlowDisk, 10 * kSecond, all);
    std::map<EventDetail, IncidentMerger> errors;
    for (const LogEvent& one : trace.log_events) {
        if (one.Is(LogEventKind::kError) ||
            (one.Is(LogEventKind::kHasNoLeader) && !trace.logs_step_down)) {
            errors.try_emplace(one.detail, Incident::Kind::kError, 60 * kSecond, all)
                .first->second.Add(one.server, one, one.at - std::max<Micros>(one.repeats - 1, 0));
        }
        if (one.Is(LogEventKind::kCrashes)) crashes.Add(one.server, one, one.at);
        if (one.Is(LogEventKind::kSlowDisk))
            disks.Add(one.server, one, one.at - (trace.has_timestamps ? one.length : 0));
    }
}

// Removes duplicates: every server logs each change, and etcd logs them all again at each start.
void FindMembersAndSnapshots(const ClusterTrace& trace, Micros since, std::vector<Incident>& all) {
    using Kind = Incident::Kind;
    IncidentMerger snapshots(Kind::kSnapshot, 10 * kSecond, all);
    std::map<NodeId, bool> is_member;
    for (const LogEvent& one : trace.log_events) {
        if (one.Is(LogEventKind::kSendsSnapshot) && one.at > since)
            snapshots.Add(one.peer, one, one.at);
        if (one.Is(LogEventKind::kInstallsSnapshot) && one.at > since)
            snapshots.Add(one.server, one, one.at);
        if (!one.Is(LogEventKind::kAdds, LogEventKind::kRemoves) || one.peer == kNobody) continue;
        const bool joins = one.Is(LogEventKind::kAdds);
        const bool retold = one.detail == EventDetail::kReplayed;
        if (is_member.contains(one.peer) && (retold || is_member[one.peer] == joins)) continue;
        is_member[one.peer] = joins;
        if (!retold && one.at > since)
            all.push_back({joins ? Kind::kJoined : Kind::kLeft, one.peer, one.at, one.at, {&one}});
    }
}

}  // namespace

std::vector<Incident> FindDowntime(const ClusterTrace& trace, const LogEventIndex& lines) {
    std::vector<Incident> downs;
    FindDownsFromPeers(trace, downs);
    for (const NodeId id : trace.ids()) FindDowns(trace, lines, id, downs);
    std::ranges::stable_sort(downs, {}, &Incident::from);
    return downs;
}

void AddOtherIncidents(const ClusterTrace& trace, Micros founded, LogAnalysis& analysis) {
    std::vector<Incident>& all = analysis.incidents;
    for (const LeaderChange& change : analysis.changes) AddFaultOf(change, all);
    FindSilences(trace, all);
    FindFailedElections(trace, all);
    FindMembersAndSnapshots(trace, founded + 3 * trace.election_timeout, all);
    // Ignore servers starting and stopping while the cluster is bootstrapped.
    std::erase_if(all, [&](const Incident& one) {
        return one.from <= founded && one.kind != Incident::Kind::kFailedElections;
    });
    FindLocalFaults(trace, all);
    std::ranges::stable_sort(all, {}, &Incident::from);
}

}  // namespace raft::log_analysis

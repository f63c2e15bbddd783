// Finds the leader terms and incidents in a trace. `ExplainChange` diagnoses the causes.
#include "raft/logs/log_analysis.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <set>
#include <utility>

#include "raft/logs/log_format.h"

namespace raft::logs {

namespace {

LogEventIndex::Span LinesWithin(LogEventIndex::Span all, Micros from, Micros to) {
    constexpr std::ptrdiff_t kMost = 300;
    const auto end = std::ranges::upper_bound(all, to, {}, &LogEvent::at);
    const auto begin = std::ranges::lower_bound(all.begin(), end, from, {}, &LogEvent::at);
    return {end - std::min(end - begin, kMost), end};
}

// ---- Leaders ----

// Returns the leader at the start of the logs, for the case that no line names its term.
std::optional<LeaderTerm> InitialLeaderTerm(const ClusterTrace& trace, const LeaderTerm* first) {
    using enum LogEventKind;
    for (const LogEvent& log_event : trace.log_events) {
        if (first != nullptr && log_event.at > first->at) break;
        // A higher-term line without a term number is logged only by a leader that steps down.
        const bool leads = log_event.Is(kNoQuorum, kTransfersLeadership, kTransfersToCompact) ||
                           (log_event.Is(kHigherTerm) && log_event.term == 0);
        const NodeId leader = log_event.Is(kLostLeader, kToldToCampaign) ? log_event.peer
                              : leads                                    ? log_event.server
                                                                         : kNobody;
        if (leader == kNobody) continue;
        if (first != nullptr && !first->election_seen && first->leader == leader) break;
        return LeaderTerm{leader, 0, &log_event, trace.log_events[0].at, false};
    }
    return std::nullopt;
}

// Returns the leader terms in term order. If the winner's own line is missing, the lines of other
// servers are used.
std::vector<LeaderTerm> FindLeaderTerms(const ClusterTrace& trace) {
    using enum LogEventKind;
    std::map<std::pair<Term, NodeId>, LeaderTerm> found;
    std::map<Term, Micros> votes;  // The last sign of each term's election.
    // Time of the last voting activity in each term.
    for (const LogEvent& one : trace.log_events) {
        if (one.Is(kWins) && one.server != kNobody && one.term != 0) {
            found.insert({{one.term, one.server}, {one.server, one.term, &one, one.at}});
        }
        if (one.Is(kCampaigns, kVotes, kRejectsVote)) votes[one.term] = one.at;
        if (one.Is(kAsksPreVote)) votes[one.term + 1] = one.at;
    }
    for (const LogEvent& one : trace.log_events) {
        if (!one.Is(kSeesLeader, kLostLeader) || one.peer == kNobody || one.term == 0) continue;
        const auto next = found.lower_bound({one.term, kNobody});
        if (next != found.end() && next->first.first == one.term) continue;
        const bool voted = votes.contains(one.term);
        LeaderTerm leader_term{one.peer, one.term, &one, one.at};
        if (one.Is(kLostLeader) && voted) leader_term.at = std::min(votes[one.term], one.at);
        // If the leader's own log is present, it starts after the election.
        const bool silent = !trace.HasLog(one.peer) || trace[one.peer].shares_file;
        leader_term.election_seen =
            voted || next != found.begin() || (silent && one.Is(kSeesLeader));
        if (!leader_term.election_seen) leader_term.at = trace.log_events[0].at;
        found.insert({{one.term, one.peer}, leader_term});
    }
    std::vector<LeaderTerm> leader_terms;
    for (const auto& [key, leader_term] : found) leader_terms.push_back(leader_term);
    std::ranges::stable_sort(leader_terms, {},
                             [](const LeaderTerm& one) { return std::pair(one.term, one.at); });
    if (const auto before =
            InitialLeaderTerm(trace, leader_terms.empty() ? nullptr : leader_terms.data())) {
        leader_terms.insert(leader_terms.begin(), *before);
    }
    return leader_terms;
}

// Returns a line showing that the cluster was being bootstrapped when this leader was elected, or
// null. Vault elects a leader to initialize itself, and the same one again when it is unsealed.
const LogEvent* FindBootstrap(const ClusterTrace& trace, const LeaderTerm* old,
                              const LeaderTerm& leader_term) {
    if (old == nullptr && leader_term.term == 1) return leader_term.proof;
    if (old != nullptr && (old->leader != leader_term.leader || leader_term.term > 3))
        return nullptr;
    const LogEvent* founding = nullptr;
    for (const LogEvent& log_event : trace.log_events) {
        if (log_event.Is(LogEventKind::kToldToCampaign) && log_event.at <= leader_term.at)
            return nullptr;
        if (log_event.at > leader_term.at + (old == nullptr ? 5 * kSecond : 0)) break;
        const bool its = log_event.server == leader_term.leader || leader_term.term <= 2;
        if (log_event.Is(LogEventKind::kBootstraps) && its &&
            (old == nullptr || &log_event > old->proof))
            founding = &log_event;
    }
    return founding;
}

// ---- Incidents ----

bool HearsFromPeer(const LogEvent& log_event) {
    using enum LogEventKind;
    return log_event.Is(kReaches, kSeesLeader, kVotes, kRejectsVote, kKeepsLeader, kCountsVote,
                        kHigherTerm, kRejectsStaleTerm);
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
    const Micros end = start != nullptr ? start->at : trace.log_events.back().at;
    auto about = lines.About(server, last->at - uncertainty, end + uncertainty);
    // A message that a peer received from it also shows that it was alive.
    for (std::size_t i = about.size(); i-- > 0;) {
        if (!HearsFromPeer(*about[i]) || (start != nullptr && about[i]->at > end - kSecond))
            continue;
        about = about.subspan(i + 1);
        break;
    }
    const LogEvent* const refused = LogEventIndex::First(about, LogEventKind::kConnectionRefused);
    const LogEvent* const sign = last->Is(LogEventKind::kStops) ? last : SignOfEnd(about);
    // A peer also closes a connection after a timeout, which does not show a crash.
    const bool sudden = sign != nullptr &&
                        LogEventIndex::First(about, LogEventKind::kUnresponsive) == nullptr &&
                        sign->at > last->at + uncertainty;
    if (start == nullptr && refused == nullptr && sign != last && !sudden) return std::nullopt;
    Incident down{Incident::Kind::kDown, server, end};
    if (sign != nullptr) down.from = std::clamp(sign->at, last->at, end);
    if (start != nullptr) down.until = end;
    down.evidence = {sign != nullptr ? sign : last, start != nullptr ? start : refused};
    return down;
}

void FindDowns(const ClusterTrace& trace, const LogEventIndex& lines, NodeId server,
               std::vector<Incident>& all) {
    const LogEvent* last = nullptr;
    const auto add = [&](const LogEvent* start) {
        if (last == nullptr || last->Is(LogEventKind::kStarts, LogEventKind::kBootstraps)) return;
        if (auto down = DownBetween(trace, lines, server, last, start))
            all.push_back(std::move(*down));
    };
    for (const LogEvent* line : lines.Of(server)) {
        if (line->Is(LogEventKind::kStarts)) add(line);
        // Lines logged during a shutdown do not show that it kept running.
        const bool stops =
            last != nullptr && last->Is(LogEventKind::kStops) && line->at - last->at < 30 * kSecond;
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
        merged.until = line.at;
        merged.evidence[1] = &line;
        merged.count += 1;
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

// Infers downtime of servers without a log of their own from their peers' refused connections.
// Refusals before a server's first start are ignored.
void FindDownsFromPeers(const ClusterTrace& trace, std::vector<Incident>& all) {
    IncidentMerger downs(Incident::Kind::kDown, 12 * kSecond, all);
    std::map<NodeId, const LogEvent*> before;
    for (const LogEvent& one : trace.log_events) {
        if (one.peer == kNobody || (trace.HasLog(one.peer) && !trace[one.peer].shares_file))
            continue;
        if (HearsFromPeer(one)) downs.End(one.peer);
        const LogEvent*& earlier = before[one.peer];
        if (one.Is(LogEventKind::kConnectionRefused) && earlier != nullptr) {
            const bool closed =
                earlier->Is(LogEventKind::kConnectionClosed) && one.at - earlier->at < 10 * kSecond;
            downs.Add(one.peer, one, closed ? earlier->at : one.at - one.repeats);
        }
        if (!one.Is(LogEventKind::kConnectionRefused, LogEventKind::kLostLeader)) earlier = &one;
    }
}

void FindFailedElections(const ClusterTrace& trace, std::vector<Incident>& all) {
    using enum LogEventKind;
    const Micros timeout = trace.election_timeout;
    IncidentMerger tries(Incident::Kind::kFailedElections, 5 * timeout, all);
    std::map<NodeId, LogEventKind> before;
    for (const LogEvent& one : trace.log_events) {
        if (!one.Is(kAsksPreVote, kCampaigns, kWins, kSeesLeader, kStarts, kFollows, kTimesOut))
            continue;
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
        if (open != nullptr && trace.log_events.back().at - *open->until < timeout)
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
        if (one.Is(LogEventKind::kStalled, LogEventKind::kSlowDisk) && one.length >= timeout)
            stalls.Add(one.server, one, one.at - one.length);
        if (one.Is(LogEventKind::kUnresponsive) && one.at > explained[one.peer]) {
            unheard.Add(one.peer, one,
                        one.at - one.repeats - (one.length > 0 ? one.length : 2 * timeout));
        }
    }
    all.insert(all.end(), found.begin(), found.end());
}

void AddFaultOf(const LeaderChange& change, std::vector<Incident>& all) {
    using enum ChangeCause;
    const Diagnosis& reason = change.reason;
    const ChangeCause cause = reason.cause;
    if (!reason.since || reason.evidence[0] == nullptr || cause < kStalled || cause == kOthersDown)
        return;
    const auto kind = cause <= kFellSilent ? Incident::Kind::kStall
                      : cause == kCutOff   ? Incident::Kind::kCutOff
                                           : Incident::Kind::kUnresponsive;
    if (cause == kDisrupted || cause == kEitherUnreachable) return;
    all.push_back({kind, change.from, *reason.since, reason.until, reason.evidence});
}

// Removes duplicates: every server logs each change, and etcd logs them all again at each start.
void FindMembersAndSnapshots(const ClusterTrace& trace, Micros since, std::vector<Incident>& all) {
    using Kind = Incident::Kind;
    IncidentMerger snapshots(Kind::kSnapshot, 10 * kSecond, all);
    std::map<NodeId, bool> is_member;
    std::map<NodeId, Micros> started;
    for (const LogEvent& one : trace.log_events) {
        if (one.Is(LogEventKind::kStarts)) started[one.server] = one.at;
        if (one.Is(LogEventKind::kSendsSnapshot) && one.at > since)
            snapshots.Add(one.peer, one, one.at);
        if (one.Is(LogEventKind::kInstallsSnapshot) && one.at > since)
            snapshots.Add(one.server, one, one.at);
        if (!one.Is(LogEventKind::kAdds, LogEventKind::kRemoves) || one.peer == kNobody) continue;
        const bool joins = one.Is(LogEventKind::kAdds);
        const bool retold =
            started.contains(one.server) && one.at - started[one.server] < 2 * kSecond;
        if (is_member.contains(one.peer) && (retold || is_member[one.peer] == joins)) continue;
        is_member[one.peer] = joins;
        if (!retold && one.at > since)
            all.push_back({joins ? Kind::kJoined : Kind::kLeft, one.peer, one.at, one.at, {&one}});
    }
}

void Tidy(Evidence& evidence) {
    std::set<std::pair<std::uint32_t, std::uint64_t>> seen;
    std::erase_if(evidence, [&](const LogEvent* one) {
        return one == nullptr || !seen.insert({one->file, one->line}).second;
    });
}

}  // namespace

LogEventIndex::LogEventIndex(const ClusterTrace& trace)
    : by_server_(trace.servers.size() + 1), by_peer_(by_server_.size()) {
    for (const LogEvent& log_event : trace.log_events) {
        by_server_[Number(log_event.server)].push_back(&log_event);
        if (log_event.peer != log_event.server)
            by_peer_[Number(log_event.peer)].push_back(&log_event);
    }
}

LogEventIndex::Span LogEventIndex::Of(NodeId server, Micros from, Micros to) const {
    return LinesWithin(Of(server), from, to);
}

LogEventIndex::Span LogEventIndex::About(NodeId server, Micros from, Micros to) const {
    return LinesWithin(by_peer_[Number(server)], from, to);
}

const LogEvent* LogEventIndex::Before(const LogEvent& log_event) const {
    const Span all = Of(log_event.server);
    const auto position = std::ranges::lower_bound(all, &log_event);
    return position == all.begin() ? nullptr : *(position - 1);
}

LogAnalysis AnalyzeTrace(const ClusterTrace& trace) {
    LogAnalysis analysis;
    if (trace.log_events.empty()) return analysis;
    const LogEventIndex lines(trace);
    auto& incidents = analysis.incidents;
    for (const NodeId id : trace.ids()) FindDowns(trace, lines, id, incidents);
    FindDownsFromPeers(trace, incidents);
    std::ranges::stable_sort(incidents, {}, &Incident::from);
    const std::vector<LeaderTerm> leader_terms = FindLeaderTerms(trace);
    const LeaderTerm* old = nullptr;
    Micros founded = kDistantPast;
    for (const LeaderTerm& leader_term : leader_terms) {
        if (!leader_term.election_seen) {
            analysis.before = leader_term;
        } else if (const LogEvent* const founding = FindBootstrap(trace, old, leader_term)) {
            analysis.changes.push_back({old != nullptr ? old->leader : kNobody,
                                        leader_term,
                                        {ChangeCause::kFirstLeader, {founding}}});
            founded = leader_term.at;
        } else {
            analysis.changes.push_back(
                old == nullptr ? LeaderChange{kNobody, leader_term, {ChangeCause::kNothingBefore}}
                               : ExplainChange(trace, lines, incidents, *old, leader_term));
        }
        old = &leader_term;
    }
    if (old != nullptr) {
        LeaderChange last =
            ExplainChange(trace, lines, incidents, *old, {.at = trace.log_events.back().at});
        if (last.leaderless)
            analysis.changes.push_back(std::move(last));
        else
            analysis.now = old->leader;
    }
    for (LeaderChange& change : analysis.changes) {
        AddFaultOf(change, incidents);
        change.reason.evidence.push_back(change.to.proof);
        Tidy(change.reason.evidence);
    }
    FindSilences(trace, incidents);
    FindFailedElections(trace, incidents);
    FindMembersAndSnapshots(trace, founded + 3 * trace.election_timeout, incidents);
    // Ignore servers starting and stopping while the cluster is bootstrapped.
    std::erase_if(incidents, [&](const Incident& one) {
        return one.from <= founded && one.kind != Incident::Kind::kFailedElections;
    });
    for (Incident& incident : incidents) Tidy(incident.evidence);
    std::ranges::stable_sort(incidents, {}, &Incident::from);
    return analysis;
}

}  // namespace raft::logs

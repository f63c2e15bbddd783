// Separates clusters and Raft groups, and normalizes each server's events.
#include "raft/log_analysis/trace_builder.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "raft/log_analysis/clock_alignment.h"
#include "raft/log_analysis/log_format.h"
#include "raft/sim/cluster/options.h"

namespace raft::log_analysis {

namespace {

// ---- One server's events ----

// Rotated files overlap, and collectors deliver a line twice.
void DropCopies(std::vector<LogEvent>& log_events) {
    const auto key_of = [](const LogEvent& event) {
        return std::tie(event.at, event.event_kind, event.peer, event.term, event.length,
                        event.voters);
    };
    std::vector<LogEvent> unique;
    for (const LogEvent& log_event : log_events) {
        auto before = unique.rbegin();
        const auto near = [&] {
            return before != unique.rend() && before->at == log_event.at &&
                   before - unique.rbegin() < 60;
        };
        while (near() && key_of(*before) != key_of(log_event)) ++before;
        const bool copy = near() && (!log_event.whole_seconds || before->file != log_event.file ||
                                     before->line + 1 == log_event.line);
        if (!copy) unique.push_back(log_event);
    }
    log_events = std::move(unique);
}

// Several lines announce one start or one crash. Keeps the first.
void MergeStartsAndCrashes(std::vector<LogEvent>& log_events) {
    using enum LogEventKind;
    std::vector<LogEvent> merged;
    std::optional<Micros> starting_until;
    for (const LogEvent& event : log_events) {
        if (event.Is(kCrashes) && !merged.empty() && merged.back().Is(kCrashes) &&
            event.at - merged.back().at <= kSecond) {
            merged.back().detail = std::max(merged.back().detail, event.detail);
            continue;
        }
        if (event.Is(kStarts)) {
            const bool launch = event.detail == EventDetail::kLaunch;
            const bool same = !launch && starting_until && event.at <= *starting_until;
            // Loading a large database takes minutes.
            starting_until = event.at + (launch ? 600 : 15) * kSecond;
            if (same) continue;
        } else if (event.Is(kStops, kCrashes) ||
                   (IsAboutElection(event.event_kind) && !event.Is(kFollows))) {
            starting_until.reset();
        }
        merged.push_back(event);
    }
    log_events = std::move(merged);
}

// A server that starts or joins applies, and logs, the configuration changes in its Raft log.
void MarkReplayedChanges(std::vector<LogEvent>& log_events) {
    using enum LogEventKind;
    Micros replays_until = kDistantPast;
    LogEvent* previous = nullptr;
    for (LogEvent& event : log_events) {
        if (event.Is(kStarts)) replays_until = event.at + 60 * kSecond;
        if (event.Is(kSeesLeader, kWins))
            replays_until = std::min(replays_until, event.at + 2 * kSecond);
        if (!event.Is(kAdds, kRemoves)) continue;
        const bool burst = previous != nullptr && previous->peer != event.peer &&
                           event.at - previous->at < kSecond / 2;
        if (burst) previous->detail = EventDetail::kReplayed;
        // A server does not see its own addition happen.
        const bool adds_itself = event.Is(kAdds) && event.peer == event.server;
        if (burst || adds_itself || event.at <= replays_until)
            event.detail = EventDetail::kReplayed;
        previous = &event;
    }
}

// Copies the number of voters from each line that reports it to the events that follow.
void SpreadVoters(std::vector<LogEvent>& log_events) {
    using enum LogEventKind;
    std::uint8_t voters = 0;
    LogEvent* candidacy =
        nullptr;                 // The quorum may be logged right after a candidacy or an answer.
    bool just_reported = false;  // etcd logs the new configuration before the change.
    for (LogEvent& event : log_events) {
        if (event.Is(kReportsVoters) || event.voters != 0) voters = event.voters;
        if (event.Is(kAdds, kRemoves) && !just_reported) voters = 0;
        just_reported = event.Is(kReportsVoters);
        event.voters = voters;
        if (just_reported && voters != 0 && candidacy != nullptr) candidacy->voters = voters;
        candidacy = event.Is(kVoteDenied, kAsksPreVote, kCampaigns) ? &event : nullptr;
    }
    std::erase_if(log_events,
                  [](const LogEvent& event) { return event.Is(kReportsVoters, kAsksVote); });
}

// Uses the logged setting or, failing that, the timeouts that expired. One long timeout proves
// nothing, since the server may have stalled.
void FindElectionTimeout(std::vector<std::vector<LogEvent>>& by_server, ClusterTrace& trace) {
    Micros timeout = 0;
    std::map<Micros, int> expired;  // By their whole seconds.
    for (auto& log_events : by_server) {
        for (const LogEvent& event : log_events) {
            if (event.length < 10 * kMillisecond || event.length > 600 * kSecond) continue;
            if (event.Is(LogEventKind::kReportsTimeout)) timeout = std::max(timeout, event.length);
            if (event.Is(LogEventKind::kTimesOut))
                expired[event.length < kSecond ? event.length : event.length / kSecond * kSecond] +=
                    1;
        }
        std::erase_if(log_events, [](const LogEvent& event) {
            return event.Is(LogEventKind::kReportsTimeout);
        });
    }
    if (timeout == 0 && !expired.empty()) {
        const auto [shortest, count] = *expired.begin();
        if (count > 1 || shortest <= trace.election_timeout) timeout = shortest;
    }
    trace.timeout_logged = timeout > 0;
    if (timeout > 0) trace.election_timeout = timeout;
}

// ---- Raft groups ----

// The segments that belong to one Raft group.
struct RaftGroup {
    std::vector<const LogSegment*> segments{};
    NameId name = 0;
    bool split = false;      // It is one of several clusters that the lines do not name.
    std::size_t weight = 0;  // Number of election events.
};

bool IsWorthReporting(const LogEvent& log_event) {
    using enum LogEventKind;
    const bool about_member =
        log_event.IsConnectionError() && log_event.detail != EventDetail::kAnyAddress;
    return IsAboutElection(log_event.event_kind) || about_member ||
           log_event.Is(kCrashes, kError, kSlowDisk, kStalled, kAdds, kRemoves, kAsksVote);
}

// Returns the groups by the names in their lines. Lines that name no group are shared by the groups
// of their segment. A segment without any name joins the only named group, if there is one.
std::vector<RaftGroup> FindNamedGroups(const std::deque<LogSegment>& segments,
                                       const LogFormat* system) {
    std::map<NameId, RaftGroup> groups;
    std::vector<const LogSegment*> unnamed;
    bool unnamed_matters = false;
    for (const LogSegment& segment : segments) {
        if (segment.system != system || segment.log_events.empty()) continue;
        std::map<NameId, std::size_t> weights;
        for (const NamedLogEvent& named : segment.log_events) {
            if (!IsWorthReporting(named.log_event)) continue;
            weights[named.group] += IsAboutElection(named.log_event.event_kind) ? 1U : 0U;
        }
        if (weights.size() > 1) weights.erase(0);
        if (weights.empty() || weights.contains(0)) {
            unnamed.push_back(&segment);
            unnamed_matters |= !weights.empty();
            groups[0].weight += weights[0];
            continue;
        }
        for (const auto& [name, weight] : weights) {
            groups[name].segments.push_back(&segment);
            groups[name].weight += weight;
        }
    }
    const std::size_t unnamed_weight = groups[0].weight;
    groups.erase(0);
    if (groups.size() == 1) {
        auto& members = groups.begin()->second.segments;
        members.insert(members.end(), unnamed.begin(), unnamed.end());
    } else if (unnamed_matters && (groups.empty() || unnamed_weight > 0)) {
        groups[0] = {.segments = unnamed, .weight = unnamed_weight};
    }
    std::vector<RaftGroup> found;
    for (auto& [name, group] : groups) {
        group.name = name;
        found.push_back(std::move(group));
    }
    return found;
}

// Appends `group` to `groups`, split into clusters if its logs have no server in common. A log
// counts as a cluster only if it names both its writer and a peer, is of a single server, or is of
// another product than the first log.
void SplitIntoClusters(const RaftGroup& group, const LoggedNames& names,
                       std::vector<RaftGroup>& groups) {
    DisjointSets linked(names.texts.size() + group.segments.size());
    for (const auto& [one, other] : names.aliases) linked.Join(one, other);
    const auto id_of_segment = [&](std::size_t i) {
        return static_cast<NameId>(names.texts.size() + i);
    };
    const std::size_t fallback = group.segments[0]->system->products.size() - 1;
    const auto other_product = [&](const LogSegment* one) {
        return std::ranges::any_of(group.segments, [&](const LogSegment* other) {
            return one->system == &kHashiCorp && one->product != other->product &&
                   std::max(one->product, other->product) < fallback;
        });
    };
    std::vector<NameId> complete_logs;
    for (std::size_t i = 0; i < group.segments.size(); ++i) {
        const LogSegment& segment = *group.segments[i];
        bool complete = false;
        for (const NamedLogEvent& named : segment.log_events) {
            if (named.group != 0 && named.group != group.name) continue;
            if (named.self != 0) linked.Join(id_of_segment(i), named.self);
            if (NamesMember(named)) linked.Join(id_of_segment(i), named.peer);
            complete |=
                (NamesMember(named) && named.peer != segment.self) || named.log_event.voters == 1;
        }
        if ((complete && segment.self != 0) || other_product(&segment))
            complete_logs.push_back(id_of_segment(i));
    }
    std::set<NameId> clusters;
    for (const NameId founder : complete_logs) clusters.insert(linked.Root(founder));
    if (clusters.size() < 2) return groups.push_back(group);
    std::map<NameId, std::size_t> positions;
    for (std::size_t i = 0; i < group.segments.size(); ++i) {
        const auto [position, added] =
            positions.try_emplace(linked.Root(id_of_segment(i)), groups.size());
        if (added) groups.push_back({.name = group.name, .split = true, .weight = group.weight});
        groups[position->second].segments.push_back(group.segments[i]);
    }
}

std::vector<LogSegment> CopySegmentsOf(const RaftGroup& group, bool with_other_groups) {
    std::vector<LogSegment> copies;
    for (const LogSegment* segment : group.segments) {
        LogSegment copy{.system = segment->system,
                        .file = segment->file,
                        .host = segment->host,
                        .period = segment->period};
        for (const NamedLogEvent& named : segment->log_events) {
            if (named.group == 0 || named.group == group.name) {
                copy.log_events.push_back(named);
            } else if (with_other_groups && IsAboutElection(named.log_event.event_kind)) {
                copy.log_events.push_back(named);
                LogEvent& other = copy.log_events.back().log_event;
                other.detail =
                    other.Is(LogEventKind::kWins) ? EventDetail::kWon : EventDetail::kNone;
                other.event_kind = LogEventKind::kInOtherGroup;
            }
        }
        if (!copy.log_events.empty()) copies.push_back(std::move(copy));
    }
    // Rotated files can be given in any order, and their lines can have equal timestamps.
    std::ranges::stable_sort(copies, {}, [](const LogSegment& copied) {
        return std::pair(copied.period.from, copied.period.until);
    });
    return copies;
}

ClusterTrace BuildTrace(const RaftGroup& group, const LoggedNames& names,
                        const std::vector<std::string>& files) {
    const LogSegment& first = *group.segments[0];
    const LogFormat& system = *first.system;
    ClusterTrace trace{
        .system = &system, .group = names.texts[group.name], .files = files, .zone = first.zone};
    if (group.split) trace.group += (trace.group.empty() ? "" : ", ") + files[first.file];
    std::size_t product = first.product;
    for (const LogSegment* segment : group.segments) {
        trace.has_timestamps &= segment->has_timestamps;
        trace.has_year &= !segment->year_assumed;
        product = std::min(product, segment->product);
    }
    trace.product = system.products[product].name;
    const bool verbose = group.name != 0 && system.verbose_group == names.texts[group.name];
    trace.logs_step_down = system.verbose_group.empty() || verbose;
    trace.known_program = system.products[product].election_timeout > 0;
    trace.election_timeout =
        trace.known_program ? system.products[product].election_timeout : kSecond;
    auto by_server = IdentifyServers(CopySegmentsOf(group, verbose), names, trace);
    FindElectionTimeout(by_server, trace);
    for (std::size_t server = 1; server < by_server.size(); ++server) {
        std::vector<LogEvent>& log_events = by_server[server];
        std::ranges::stable_sort(log_events, {}, &LogEvent::at);
        DropCopies(log_events);
        if (system.infer_events != nullptr) system.infer_events(log_events, trace);
        SpreadVoters(log_events);
        MergeStartsAndCrashes(log_events);
        MarkReplayedChanges(log_events);
    }
    AlignClocks(std::move(by_server), trace);
    return trace;
}

}  // namespace

void BuildTraces(const std::deque<LogSegment>& segments, const LoggedNames& names,
                 const std::vector<std::string>& files, LogImport& result) {
    // Shared lines are copied into each group, so their total is limited, too.
    constexpr std::size_t kGroupsMax = 300;
    constexpr std::size_t kEventsMax = 450'000;
    std::vector<RaftGroup> groups;
    for (const LogFormat* system : kLogFormats) {
        for (RaftGroup& group : FindNamedGroups(segments, system))
            groups.push_back(std::move(group));
    }
    std::ranges::stable_sort(groups, std::greater(), &RaftGroup::weight);
    std::size_t events = 0;
    for (std::size_t i = 0; i < groups.size(); ++i) {
        if (i == kGroupsMax || events > kEventsMax) {
            result.caveats.push_back(FormatText(
                _("of {n} Raft groups, only the {most} least stable are reported; select the lines "
                  "of another with grep"),
                {{"n", groups.size()}, {"most", i}}));
            break;
        }
        std::vector<RaftGroup> clusters;
        SplitIntoClusters(groups[i], names, clusters);
        for (const RaftGroup& cluster : clusters) {
            ClusterTrace trace = BuildTrace(cluster, names, files);
            events += trace.log_events.size();
            if (trace.servers.size() == sim::kServersMax) {
                result.caveats.emplace_back(
                    _("these logs name 99 servers or more, which is too many for one cluster"));
            } else if (!trace.servers.empty() && !trace.log_events.empty()) {
                result.traces.push_back(std::move(trace));
            }
        }
    }
}

}  // namespace raft::log_analysis

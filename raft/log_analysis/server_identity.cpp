// Merges the names of each server (union-find) and infers the writer of anonymous log segments.
#include "raft/log_analysis/server_identity.h"

#include <algorithm>
#include <cstdlib>
#include <numeric>

#include "raft/log_analysis/log_format.h"
#include "raft/sim/cluster/options.h"

namespace raft::log_analysis {

namespace {

bool IsAddress(std::string_view name) {
    return name.find(':') != std::string_view::npos;
}

// "10.0.0.1" of "tcp:10.0.0.1:6643".
std::string HostOf(std::string_view address) {
    if (address.starts_with("tcp:") || address.starts_with("ssl:")) address.remove_prefix(4);
    return std::string(address.substr(0, address.rfind(':')));
}

// "db1" of "db1.example.org".
std::string WithoutDomain(const std::string& host) {
    const bool numeric = host.find_first_not_of("0123456789.") == std::string::npos;
    return numeric ? host : host.substr(0, host.find('.'));
}

// Returns false if the peer of the event may be its writer. NATS also connects to its own address.
bool NamesOtherServer(const LogEvent& log_event) {
    using enum LogEventKind;
    return !log_event.Is(kNamesServer, kAdds) &&
           !(log_event.Is(kReaches) && log_event.detail == EventDetail::kAnyAddress);
}

class ServerIdentifier {
  public:
    ServerIdentifier(std::vector<LogSegment> segments, const LoggedNames& names,
                     ClusterTrace& trace)
        : segments_(std::move(segments)),
          names_(names),
          trace_(trace),
          same_as_(names.texts.size() + segments_.size()) {}

    std::vector<std::vector<LogEvent>> Find() {
        JoinAliases();
        JoinLabels();
        if (trace_.system == &kHashiCorp) JoinHostNames();
        FindMembers();
        FindSharedLogs();
        for (LogSegment& segment : segments_) AttributeBySelfNames(segment);
        for (LogSegment& segment : segments_) AttributeByWins(segment);
        for (std::size_t i = 0; i < segments_.size(); ++i) AttributeByElimination(i);
        MakeServers();
        return LogEventsByServer();
    }

  private:
    NameId Root(NameId name) { return same_as_.Root(name); }

    // Merges addresses into ids. Two ids are never merged, because an address can be reused.
    void JoinAliases() {
        for (const auto& pair : names_.aliases) {
            NameId one = Root(pair.first);
            NameId other = Root(pair.second);
            if (IsAddress(names_.texts[one])) std::swap(one, other);
            if (IsAddress(names_.texts[other])) same_as_.Join(one, other);
        }
    }

    // Servers are often given their host's name as their id.
    void JoinHostNames() {
        std::vector<bool> is_peer(names_.texts.size());
        for (const LogSegment& segment : segments_) {
            for (const NamedLogEvent& named : segment.log_events) is_peer[named.peer] = true;
        }
        std::map<std::string, std::set<NameId>> by_host;
        for (NameId name = 1; name < names_.texts.size(); ++name) {
            if (!IsAddress(names_.texts[name])) continue;
            const std::string host = HostOf(names_.texts[name]);
            by_host[host].insert(Root(name));
            by_host[WithoutDomain(host)].insert(Root(name));
        }
        for (NameId name = 1; name < names_.texts.size(); ++name) {
            const auto host = by_host.find(names_.texts[name]);
            if (host == by_host.end() || host->second.size() != 1 || IsAddress(host->first))
                continue;
            const NameId address = Root(*host->second.begin());
            if (IsAddress(names_.texts[address]) && is_peer[name]) same_as_.Join(name, address);
        }
    }

    // Returns the only server with this address or on this host, or 0.
    NameId ServerAt(NameId location, const std::set<NameId>& addresses) {
        if (IsAddress(names_.texts[location]) && addresses.contains(location))
            return Root(location);
        std::set<NameId> found;
        for (const NameId address : addresses) {
            if (HostOf(names_.texts[address]) == names_.texts[location])
                found.insert(Root(address));
        }
        return found.size() == 1 ? *found.begin() : 0;
    }

    // Consul announces a leader by its node name, which Raft's own lines do not use. A winner
    // announces itself at once.
    void JoinLabels() {
        std::set<NameId> announced;
        std::set<NameId> addresses;
        for (const auto& [name, alias] : names_.aliases) {
            if (IsAddress(names_.texts[alias])) addresses.insert(alias);
        }
        for (const LogSegment& segment : segments_) {
            const NamedLogEvent* win = nullptr;
            for (const NamedLogEvent& named : segment.log_events) {
                const LogEvent& event = named.log_event;
                if (IsAddress(names_.texts[named.self])) addresses.insert(named.self);
                if (IsAddress(names_.texts[named.peer]) && NamesMember(named))
                    addresses.insert(named.peer);
                if (event.Is(LogEventKind::kNamesServer) && named.self != 0 && named.peer == 0)
                    win = &named;
                if (!event.Is(LogEventKind::kSeesLeader) || segment.system != &kHashiCorp) continue;
                announced.insert(named.peer);
                if (win != nullptr && event.at - win->log_event.at < kSecond / 10)
                    same_as_.Join(win->self, named.peer);
            }
        }
        for (const NameId name : announced) {
            for (const auto& [location, label] : names_.labels) {
                if (Root(name) != name ||
                    WithoutDomain(names_.texts[label]) != WithoutDomain(names_.texts[name]))
                    continue;
                if (const NameId server = ServerAt(location, addresses))
                    same_as_.Join(server, name);
            }
        }
    }

    void FindMembers() {
        for (LogSegment& segment : segments_) {
            for (NamedLogEvent& named : segment.log_events) {
                named.self = Root(named.self);
                named.peer = Root(named.peer);
                const LogEvent& log_event = named.log_event;
                if (NamesMember(named)) members_.try_emplace(named.peer);
                if (log_event.Is(LogEventKind::kSeesLeader, LogEventKind::kLostLeader) &&
                    log_event.term != 0) {
                    leaders_[log_event.term] = named.peer;
                }
            }
        }
    }

    void AttributeTo(LogSegment& segment, NameId writer) {
        for (NamedLogEvent& named : segment.log_events) named.self = writer;
        members_[writer].writes = true;
    }

    // Identifies a log across its rotated files.
    using LogKey = std::pair<NameId, std::string_view>;
    [[nodiscard]] LogKey KeyOf(const LogSegment& segment) const {
        return {segment.host, BeforeRotation(segment)};
    }

    // Finds the logs that several servers write, although one of their files may name only one. In
    // those, a name on an anonymous line may be that of any of the writers.
    void FindSharedLogs() {
        for (const LogSegment& segment : segments_) {
            NameId self = 0;
            const NamedLogEvent* labeled = nullptr;
            for (const NamedLogEvent& named : segment.log_events) {
                // A server may be renamed, but not within a second.
                const bool two_names = named.label != 0 && labeled != nullptr &&
                                       named.label != labeled->label && trace_.has_timestamps &&
                                       named.log_event.at - labeled->log_event.at < kSecond;
                if (two_names || (named.self != 0 && self != 0 && named.self != self))
                    shared_.insert(KeyOf(segment));
                if (named.self != 0) self = named.self;
                if (named.label != 0) labeled = &named;
            }
        }
        for (LogSegment& segment : segments_) {
            if (!shared_.contains(KeyOf(segment))) continue;
            for (NamedLogEvent& named : segment.log_events) {
                if (named.self == 0) named.label = 0;
            }
        }
    }

    // In a file shared by several servers, an anonymous line is attributed from its context.
    void AttributeBySelfNames(LogSegment& segment) {
        std::set<NameId> writers;
        for (const NamedLogEvent& named : segment.log_events) writers.insert(named.self);
        const bool all_named = writers.erase(0) == 0;
        if (writers.size() == 1 && !shared_.contains(KeyOf(segment)))
            return AttributeTo(segment, *writers.begin());
        for (const NameId self : writers) {
            members_[self].writes = true;
            members_[self].server.shares_file |= !all_named;
        }
        auto& events = segment.log_events;
        for (std::size_t i = 0; i < events.size() && !writers.empty(); ++i) {
            NamedLogEvent& named = events[i];
            if (named.self != 0) continue;
            if (writers.size() == 2 && writers.contains(named.peer)) {
                named.self = *writers.begin() + *writers.rbegin() - named.peer;
            } else if (named.log_event.Is(LogEventKind::kWins) &&
                       leaders_.contains(named.log_event.term)) {
                named.self = leaders_[named.log_event.term];
            } else if (i + 1 < events.size() &&
                       LeadsInto(named.log_event, events[i + 1].log_event)) {
                named.self = events[i + 1].self;
            }
        }
    }

    static bool LeadsInto(const LogEvent& event, const LogEvent& next) {
        using enum LogEventKind;
        if (next.at - event.at > 50 * kMillisecond) return false;
        return (event.Is(kTimesOut) && next.Is(kAsksPreVote)) ||
               (event.Is(kWins) && next.Is(kNamesServer)) ||
               (event.Is(kNoQuorum, kHigherTerm) && next.Is(kFollows));
    }

    static bool IsAttributed(const LogSegment& segment) {
        return std::ranges::any_of(segment.log_events,
                                   [](const auto& named) { return named.self != 0; });
    }

    // Attributes a segment that wins a term to the server that others name as that term's leader.
    void AttributeByWins(LogSegment& segment) {
        if (IsAttributed(segment)) return;
        for (const NamedLogEvent& named : segment.log_events) {
            if (!named.log_event.Is(LogEventKind::kWins) ||
                !leaders_.contains(named.log_event.term))
                continue;
            return AttributeTo(segment, leaders_[named.log_event.term]);
        }
    }

    // "db.log" of "db.log.2.gz".
    [[nodiscard]] std::string_view BeforeRotation(const LogSegment& segment) const {
        const std::string_view file = trace_.files[segment.file];
        return file.substr(0, file.rfind(".log"));
    }

    // Returns whether a log that overlaps `period` names `server`. At other times, it may not have
    // been a member.
    [[nodiscard]] bool IsNamedDuring(NameId server, LoggedPeriod period) const {
        constexpr Micros kClockSkew = 10 * kSecond;
        return std::ranges::any_of(segments_, [&](const LogSegment& other) {
            return other.period.from <= period.until + kClockSkew &&
                   period.from <= other.period.until + kClockSkew &&
                   std::ranges::count(other.log_events, server, &NamedLogEvent::peer) > 0;
        });
    }

    // Attributes a segment to the writer of another rotation of the same log, or to the only server
    // that it does not mention. Failing that, it is a new server.
    void AttributeByElimination(std::size_t position) {
        LogSegment& segment = segments_[position];
        if (IsAttributed(segment)) return;
        std::set<NameId> peers;
        bool has_terms = false;  // Without terms, too few members are named to tell which is left.
        std::size_t voters = 0;
        for (const NamedLogEvent& named : segment.log_events) {
            if (NamesOtherServer(named.log_event)) peers.insert(named.peer);
            has_terms |= IsAboutElection(named.log_event.event_kind) && named.log_event.term != 0;
            voters = std::max<std::size_t>(voters, named.log_event.voters);
        }
        std::set<NameId> peers_of_rotations;
        for (const LogSegment& other : segments_) {
            // The logs of several servers may have been pasted into one file.
            const bool overlaps = &other != &segment && other.file == segment.file &&
                                  other.log_events.back().self >= names_.texts.size() &&
                                  other.period.from <= segment.period.until &&
                                  segment.period.from <= other.period.until;
            if (KeyOf(other) != KeyOf(segment) || overlaps) continue;
            const NameId writer = other.log_events.back().self;
            if (writer != 0 && !peers.contains(writer)) return AttributeTo(segment, writer);
            for (const NamedLogEvent& named : other.log_events) {
                if (NamesOtherServer(named.log_event)) peers_of_rotations.insert(named.peer);
            }
        }
        std::vector<NameId> candidates;
        for (const auto& [name, member] : members_) {
            if (!member.writes && !peers.contains(name)) candidates.push_back(name);
        }
        const bool all_named =
            voters == 1 ? members_.size() == 1
                        : members_.size() >= std::max<std::size_t>(voters, 3) && peers.size() > 2;
        const bool found = has_terms && candidates.size() == 1 && all_named &&
                           !peers_of_rotations.contains(candidates[0]) &&
                           IsNamedDuring(candidates[0], segment.period);
        AttributeTo(segment,
                    found ? candidates[0] : static_cast<NameId>(names_.texts.size() + position));
    }

    struct Member {
        bool writes = false;
        TraceServer server{};
        std::vector<std::string> display_names{};  // Candidate display names, best first.
        NodeId id{};
        std::uint64_t first_line = 0;
    };

    void GatherOwnNames() {
        for (const LogSegment& segment : segments_) {
            for (const NamedLogEvent& named : segment.log_events) {
                if (named.self == 0) continue;
                Member& member = members_[named.self];
                if (member.first_line == 0) member.first_line = named.log_event.line;
                member.server.anonymous = named.self >= names_.texts.size();
                if (&named == &segment.log_events.front() && !member.server.shares_file)
                    member.server.periods.push_back(segment.period);
                if (named.label != 0) member.display_names.assign(1, names_.texts[named.label]);
                if (std::ranges::count(member.server.files, segment.file) > 0) continue;
                member.server.files.insert(
                    std::ranges::upper_bound(member.server.files, segment.file), segment.file);
                if (segment.host != 0)
                    member.display_names.push_back(WithoutDomain(names_.texts[segment.host]));
            }
        }
        for (NameId name = 1; name < names_.texts.size(); ++name) {
            const auto member = members_.find(Root(name));
            if (member == members_.end()) continue;
            // Keep only one address: OVSDB logs a different port for each connection.
            auto& known = member->second.server.other_names;
            const std::string& text = names_.texts[name];
            if (!IsAddress(text)) known.insert(known.begin(), text);
            if (std::ranges::none_of(known, IsAddress) && IsAddress(text)) known.push_back(text);
        }
    }

    void AddDisplayNames(Member& member) const {
        constexpr std::size_t kReadable = 24;  // Excludes UUIDs.
        for (std::string& name : member.server.other_names) {
            if (!IsAddress(name) && name.size() <= kReadable) member.display_names.push_back(name);
            if (!IsAddress(name)) continue;
            const std::string host = HostOf(name);
            for (const auto& [of, label] : names_.labels) {
                if (names_.texts[of] == host)
                    member.display_names.push_back(WithoutDomain(names_.texts[label]));
            }
            member.display_names.push_back(WithoutDomain(host));
            member.display_names.push_back(std::exchange(name, host));
        }
        for (const std::string& name : member.server.other_names)
            member.display_names.push_back(name);
    }

    // A file name is the last resort, and must not take another server's name away.
    void AddFileNames(Member& member) const {
        for (const std::uint32_t file : member.server.files) {
            const std::string& name = trace_.files[file];
            const std::string stem = name.substr(0, name.rfind(".log"));
            const bool taken = std::ranges::any_of(members_, [&](const auto& other) {
                return std::ranges::count(other.second.display_names, stem) > 0;
            });
            member.display_names.push_back(taken ? name : stem);
        }
        if (member.server.files.empty()) return;
        member.display_names.push_back(trace_.files[member.server.files[0]] + ":" +
                                       std::to_string(member.first_line));
    }

    void MakeServers() {
        GatherOwnNames();
        std::vector<Member*> members;
        for (const bool writes : {true, false}) {
            for (auto& [name, member] : members_) {
                if (member.writes == writes && members.size() < sim::kServersMax)
                    members.push_back(&member);
            }
        }
        for (Member* member : members) AddDisplayNames(*member);
        for (Member* member : members) AddFileNames(*member);
        for (Member* member : members) {
            const auto unique =
                std::ranges::find_if(member->display_names, [&](const std::string& name) {
                    return std::ranges::none_of(members, [&](const Member* other) {
                        return other != member &&
                               std::ranges::count(other->display_names, name) > 0;
                    });
                });
            const auto& names = member->server.other_names;
            member->server.name = unique != member->display_names.end() ? *unique
                                  : names.empty()                       ? "?"
                                                                        : names[0];
            std::erase(member->server.other_names, member->server.name);
        }
        std::ranges::stable_sort(members, {}, [](const Member* member) {
            const TraceServer& server = member->server;
            return std::tuple(server.files.empty() ? ~0U : server.files[0], server.name.size(),
                              server.name);
        });
        for (Member* member : members) {
            trace_.servers.push_back(member->server);
            member->id = NodeId{static_cast<std::uint32_t>(trace_.servers.size())};
        }
    }

    Index NumberOfAddress(NameId name) {
        const auto [known, added] = addresses_.try_emplace(name, addresses_.size() + 1);
        if (added) trace_.addresses.push_back(names_.texts[name]);
        return known->second;
    }

    std::vector<std::vector<LogEvent>> LogEventsByServer() {
        const auto id = [&](NameId name) {
            return members_.contains(name) ? members_[name].id : kNobody;
        };
        std::vector<std::vector<LogEvent>> by_server(trace_.servers.size() + 1);
        for (LogSegment& segment : segments_) {
            for (NamedLogEvent& named : segment.log_events) {
                LogEvent& log_event = named.log_event;
                log_event.server = id(named.self);
                log_event.peer = id(named.peer);
                if (log_event.Is(LogEventKind::kRemoves) && named.peer == 0)
                    log_event.peer = log_event.server;
                if (log_event.IsConnectionError() && log_event.peer == kNobody && named.peer != 0)
                    log_event.index = NumberOfAddress(named.peer);
                if (log_event.Is(LogEventKind::kNamesServer)) continue;
                // A timestamp of whole seconds must not precede the end of the previous file.
                std::vector<LogEvent>& own = by_server[Number(log_event.server)];
                if (log_event.whole_seconds && !own.empty() &&
                    own.back().at - log_event.at < kSecond)
                    log_event.at = std::max(log_event.at, own.back().at);
                own.push_back(std::move(log_event));
            }
            segment.log_events.clear();
        }
        return by_server;
    }

    std::vector<LogSegment> segments_;
    const LoggedNames& names_;
    ClusterTrace& trace_;
    DisjointSets same_as_;  // All names, then one placeholder per segment.
    std::map<NameId, Index> addresses_{};
    std::map<NameId, Member> members_{};
    std::set<LogKey> shared_{};
    std::map<Term, NameId> leaders_{};  // As named by their followers.
};

}  // namespace

DisjointSets::DisjointSets(std::size_t size) : parents_(size) {
    std::iota(parents_.begin(), parents_.end(), NameId{0});
}

NameId DisjointSets::Root(NameId element) {
    while (parents_[element] != element) element = parents_[element] = parents_[parents_[element]];
    return element;
}

std::vector<std::vector<LogEvent>> IdentifyServers(std::vector<LogSegment> segments,
                                                   const LoggedNames& names, ClusterTrace& trace) {
    return ServerIdentifier(std::move(segments), names, trace).Find();
}

}  // namespace raft::log_analysis

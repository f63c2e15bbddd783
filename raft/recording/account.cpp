// Finds the leader terms and incidents in a trace. `ExplainChange` diagnoses the causes.
#include "raft/recording/account.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <set>
#include <utility>

#include "raft/recording/system.h"

namespace raft::recording {

namespace {

Lines::Span LinesWithin(Lines::Span all, Micros from, Micros to) {
    constexpr std::ptrdiff_t kMost = 300;
    const auto end = std::ranges::upper_bound(all, to, {}, &Remark::at);
    const auto begin = std::ranges::lower_bound(all.begin(), end, from, {}, &Remark::at);
    return {end - std::min(end - begin, kMost), end};
}

// ---- Leaders ----

// Returns the leader at the start of the logs, for the case that no line names its term.
std::optional<Reign> ReignBefore(const Recording& recording, const Reign* first) {
    using enum Says;
    for (const Remark& remark : recording.remarks) {
        if (first != nullptr && remark.at > first->at) break;
        // A higher-term line without a term number is logged only by a leader that steps down.
        const bool leads = remark.Is(kNoQuorum, kHandsOver, kHandsOverToCompact) ||
                           (remark.Is(kHigherTerm) && remark.term == 0);
        const NodeId leader = remark.Is(kLostLeader, kToldToStand) ? remark.peer
                              : leads                              ? remark.server
                                                                   : kNobody;
        if (leader == kNobody) continue;
        if (first != nullptr && !first->election_seen && first->leader == leader) break;
        return Reign{leader, 0, &remark, recording.remarks[0].at, false};
    }
    return std::nullopt;
}

// Returns the leader terms in term order. If the winner's own line is missing, the lines of other
// servers are used.
std::vector<Reign> ReignsOf(const Recording& recording) {
    using enum Says;
    std::map<std::pair<Term, NodeId>, Reign> found;
    std::map<Term, Micros> votes;  // The last sign of each term's election.
    // Time of the last voting activity in each term.
    for (const Remark& one : recording.remarks) {
        if (one.Is(kWins) && one.server != kNobody && one.term != 0) {
            found.insert({{one.term, one.server}, {one.server, one.term, &one, one.at}});
        }
        if (one.Is(kStands, kVotes, kRefusesVote)) votes[one.term] = one.at;
        if (one.Is(kAsksPreVote)) votes[one.term + 1] = one.at;
    }
    for (const Remark& one : recording.remarks) {
        if (!one.Is(kSeesLeader, kLostLeader) || one.peer == kNobody || one.term == 0) continue;
        const auto next = found.lower_bound({one.term, kNobody});
        if (next != found.end() && next->first.first == one.term) continue;
        const bool voted = votes.contains(one.term);
        Reign reign{one.peer, one.term, &one, one.at};
        if (one.Is(kLostLeader) && voted) reign.at = std::min(votes[one.term], one.at);
        // If the leader's own log is present, it starts after the election.
        const bool silent = !recording.HasLog(one.peer) || recording[one.peer].shares_file;
        reign.election_seen = voted || next != found.begin() || (silent && one.Is(kSeesLeader));
        if (!reign.election_seen) reign.at = recording.remarks[0].at;
        found.insert({{one.term, one.peer}, reign});
    }
    std::vector<Reign> reigns;
    for (const auto& [key, reign] : found) reigns.push_back(reign);
    std::ranges::stable_sort(reigns, {},
                             [](const Reign& one) { return std::pair(one.term, one.at); });
    if (const auto before = ReignBefore(recording, reigns.empty() ? nullptr : reigns.data())) {
        reigns.insert(reigns.begin(), *before);
    }
    return reigns;
}

// Returns a line showing that the cluster was being bootstrapped when this leader was elected, or
// null. Vault elects a leader to initialize itself, and the same one again when it is unsealed.
const Remark* Founding(const Recording& recording, const Reign* old, const Reign& reign) {
    if (old == nullptr && reign.term == 1) return reign.proof;
    if (old != nullptr && (old->leader != reign.leader || reign.term > 3)) return nullptr;
    const Remark* founding = nullptr;
    for (const Remark& remark : recording.remarks) {
        if (remark.Is(Says::kToldToStand) && remark.at <= reign.at) return nullptr;
        if (remark.at > reign.at + (old == nullptr ? 5 * kSecond : 0)) break;
        const bool its = remark.server == reign.leader || reign.term <= 2;
        if (remark.Is(Says::kFounds) && its && (old == nullptr || &remark > old->proof))
            founding = &remark;
    }
    return founding;
}

// ---- Incidents ----

bool HearsFromPeer(const Remark& remark) {
    using enum Says;
    return remark.Is(kReaches, kSeesLeader, kVotes, kRefusesVote, kKeepsLeader, kCountsVote,
                     kHigherTerm, kIsAhead);
}

// Returns the earliest sign that a peer's process ended, or null. Connections also close for other
// reasons, so only the last group of closes before a refused connection counts.
const Remark* SignOfEnd(Lines::Span about) {
    const Remark* closed = nullptr;
    for (const Remark* line : about) {
        if (line->Is(Says::kRefused)) return closed != nullptr ? closed : line;
        if (line->Is(Says::kClosed) && (closed == nullptr || line->at - closed->at > 10 * kSecond))
            closed = line;
    }
    return closed;
}

// Returns the downtime between the server's `last` line and its next `start`, if there was any.
// `start` is null if the server does not start again.
std::optional<Incident> DownBetween(const Recording& recording, const Lines& lines, NodeId server,
                                    const Remark* last, const Remark* start) {
    const Micros doubt = std::min(recording[server].clock.doubt, kSecond);
    const Micros end = start != nullptr ? start->at : recording.remarks.back().at;
    auto about = lines.About(server, last->at - doubt, end + doubt);
    // A message that a peer received from it also shows that it was alive.
    for (std::size_t i = about.size(); i-- > 0;) {
        if (!HearsFromPeer(*about[i]) || (start != nullptr && about[i]->at > end - kSecond))
            continue;
        about = about.subspan(i + 1);
        break;
    }
    const Remark* const refused = Lines::First(about, Says::kRefused);
    const Remark* const sign = last->Is(Says::kStops) ? last : SignOfEnd(about);
    // A peer also closes a connection after a timeout, which does not show a crash.
    const bool sudden = sign != nullptr && Lines::First(about, Says::kUnheard) == nullptr &&
                        sign->at > last->at + doubt;
    if (start == nullptr && refused == nullptr && sign != last && !sudden) return std::nullopt;
    Incident down{Incident::Kind::kDown, server, end};
    if (sign != nullptr) down.from = std::clamp(sign->at, last->at, end);
    if (start != nullptr) down.until = end;
    down.evidence = {sign != nullptr ? sign : last, start != nullptr ? start : refused};
    return down;
}

void FindDowns(const Recording& recording, const Lines& lines, NodeId server,
               std::vector<Incident>& all) {
    const Remark* last = nullptr;
    const auto add = [&](const Remark* start) {
        if (last == nullptr || last->Is(Says::kStarts, Says::kFounds)) return;
        if (auto down = DownBetween(recording, lines, server, last, start))
            all.push_back(std::move(*down));
    };
    for (const Remark* line : lines.Of(server)) {
        if (line->Is(Says::kStarts)) add(line);
        // Lines logged during a shutdown do not show that it kept running.
        const bool stops =
            last != nullptr && last->Is(Says::kStops) && line->at - last->at < 30 * kSecond;
        if (!stops || line->Is(Says::kStarts)) last = line;
    }
    add(nullptr);
}

// Merges events about one server into one incident while they are at most `gap` apart.
class Spells {
  public:
    Spells(Incident::Kind kind, Micros gap, std::vector<Incident>& all)
        : kind_(kind), gap_(gap), all_(all) {}

    void Add(NodeId server, const Remark& line, Micros from) {
        if (server == kNobody) return;
        if (!open_.contains(server) || from - *all_[open_[server]].until > gap_) {
            open_[server] = all_.size();
            all_.push_back({kind_, server, from, line.at, {&line, &line}});
        }
        Incident& spell = all_[open_[server]];
        spell.until = line.at;
        spell.evidence[1] = &line;
        spell.count += 1;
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
void FindDownsByHearsay(const Recording& recording, std::vector<Incident>& all) {
    Spells downs(Incident::Kind::kDown, 12 * kSecond, all);
    std::map<NodeId, const Remark*> before;
    for (const Remark& one : recording.remarks) {
        if (one.peer == kNobody || (recording.HasLog(one.peer) && !recording[one.peer].shares_file))
            continue;
        if (HearsFromPeer(one)) downs.End(one.peer);
        const Remark*& earlier = before[one.peer];
        if (one.Is(Says::kRefused) && earlier != nullptr) {
            const bool closed = earlier->Is(Says::kClosed) && one.at - earlier->at < 10 * kSecond;
            downs.Add(one.peer, one, closed ? earlier->at : one.at - one.repeats);
        }
        if (!one.Is(Says::kRefused, Says::kLostLeader)) earlier = &one;
    }
}

void FindVainElections(const Recording& recording, std::vector<Incident>& all) {
    using enum Says;
    const Micros timeout = recording.election_timeout;
    Spells tries(Incident::Kind::kInVain, 5 * timeout, all);
    std::map<NodeId, Says> before;
    for (const Remark& one : recording.remarks) {
        if (!one.Is(kAsksPreVote, kStands, kWins, kSeesLeader, kStarts, kFollows, kTimesOut))
            continue;
        const bool goes_on =
            std::exchange(before[one.server], one.says) == kAsksPreVote && one.Is(kStands);
        if (one.Is(kAsksPreVote, kStands) && !goes_on) tries.Add(one.server, one, one.at);
        if (!one.Is(kWins, kSeesLeader, kStarts) && (!one.Is(kFollows) || one.peer == kNobody))
            continue;
        Incident* const ended = tries.End(one.server);
        if (ended != nullptr && one.Is(kWins)) ended->count -= 1;
    }
    // If the logs end during an election, its outcome is unknown.
    for (const NodeId id : recording.ids()) {
        Incident* const open = tries.End(id);
        if (open != nullptr && recording.remarks.back().at - *open->until < timeout)
            open->count -= 1;
    }
    std::erase_if(all, [](const Incident& one) {
        return one.kind == Incident::Kind::kInVain && one.count == 0;
    });
}

// Adds stalls and unresponsive periods that no known incident of either server explains.
void FindSilences(const Recording& recording, std::vector<Incident>& all) {
    const Micros timeout = recording.election_timeout;
    const Micros echo = 11 * kSecond;  // A connection timeout is logged long after its cause.
    std::vector<Incident> found;
    Spells unheard(Incident::Kind::kUnheard, echo, found);
    Spells stalls(Incident::Kind::kStill, 0, found);
    std::ranges::stable_sort(all, {}, &Incident::from);
    std::map<NodeId, Micros> explained;  // End of each server's known incidents.
    auto next = all.begin();
    for (const Remark& one : recording.remarks) {
        for (; next != all.end() && next->from <= one.at + 2 * timeout; ++next) {
            const Micros until = next->until.value_or(recording.remarks.back().at) + echo;
            explained[next->server] = std::max(explained[next->server], until);
        }
        // A server that lost its leader may itself be the partitioned one.
        if (one.Is(Says::kTimesOut))
            explained[one.server] = std::max(explained[one.server], one.at + echo);
        if (one.at <= explained[one.server]) continue;
        if (one.Is(Says::kStalled, Says::kSlowDisk) && one.length >= timeout)
            stalls.Add(one.server, one, one.at - one.length);
        if (one.Is(Says::kUnheard) && one.at > explained[one.peer]) {
            unheard.Add(one.peer, one,
                        one.at - one.repeats - (one.length > 0 ? one.length : 2 * timeout));
        }
    }
    all.insert(all.end(), found.begin(), found.end());
}

void AddFaultOf(const LeaderChange& change, std::vector<Incident>& all) {
    using enum Finding;
    const Reason& reason = change.reason;
    const Finding finding = reason.finding;
    if (!reason.since || reason.evidence[0] == nullptr || finding < kStalled ||
        finding == kOthersDown)
        return;
    const auto kind = finding <= kFellSilent ? Incident::Kind::kStill
                      : finding == kCutOff   ? Incident::Kind::kCutOff
                                             : Incident::Kind::kUnheard;
    if (finding == kDisturbed || finding == kEitherAway) return;
    all.push_back({kind, change.from, *reason.since, reason.until, reason.evidence});
}

// Removes duplicates: every server logs each change, and etcd logs them all again at each start.
void FindMembersAndSnapshots(const Recording& recording, Micros since, std::vector<Incident>& all) {
    using Kind = Incident::Kind;
    Spells snapshots(Kind::kSnapshot, 10 * kSecond, all);
    std::map<NodeId, bool> is_member;
    std::map<NodeId, Micros> started;
    for (const Remark& one : recording.remarks) {
        if (one.Is(Says::kStarts)) started[one.server] = one.at;
        if (one.Is(Says::kSendsSnapshot) && one.at > since) snapshots.Add(one.peer, one, one.at);
        if (one.Is(Says::kInstallsSnapshot) && one.at > since)
            snapshots.Add(one.server, one, one.at);
        if (!one.Is(Says::kAdds, Says::kRemoves) || one.peer == kNobody) continue;
        const bool joins = one.Is(Says::kAdds);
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
    std::erase_if(evidence, [&](const Remark* one) {
        return one == nullptr || !seen.insert({one->file, one->line}).second;
    });
}

}  // namespace

Lines::Lines(const Recording& recording)
    : by_server_(recording.servers.size() + 1), by_peer_(by_server_.size()) {
    for (const Remark& remark : recording.remarks) {
        by_server_[Number(remark.server)].push_back(&remark);
        if (remark.peer != remark.server) by_peer_[Number(remark.peer)].push_back(&remark);
    }
}

Lines::Span Lines::Of(NodeId server, Micros from, Micros to) const {
    return LinesWithin(Of(server), from, to);
}

Lines::Span Lines::About(NodeId server, Micros from, Micros to) const {
    return LinesWithin(by_peer_[Number(server)], from, to);
}

const Remark* Lines::Before(const Remark& remark) const {
    const Span all = Of(remark.server);
    const auto place = std::ranges::lower_bound(all, &remark);
    return place == all.begin() ? nullptr : *(place - 1);
}

Account AccountOf(const Recording& recording) {
    Account account;
    if (recording.remarks.empty()) return account;
    const Lines lines(recording);
    auto& incidents = account.incidents;
    for (const NodeId id : recording.ids()) FindDowns(recording, lines, id, incidents);
    FindDownsByHearsay(recording, incidents);
    std::ranges::stable_sort(incidents, {}, &Incident::from);
    const std::vector<Reign> reigns = ReignsOf(recording);
    const Reign* old = nullptr;
    Micros founded = kLongAgo;
    for (const Reign& reign : reigns) {
        if (!reign.election_seen) {
            account.before = reign;
        } else if (const Remark* const founding = Founding(recording, old, reign)) {
            account.changes.push_back({old != nullptr ? old->leader : kNobody,
                                       reign,
                                       {Finding::kFirstLeader, {founding}}});
            founded = reign.at;
        } else {
            account.changes.push_back(
                old == nullptr ? LeaderChange{kNobody, reign, {Finding::kNothingBefore}}
                               : ExplainChange(recording, lines, incidents, *old, reign));
        }
        old = &reign;
    }
    if (old != nullptr) {
        LeaderChange last =
            ExplainChange(recording, lines, incidents, *old, {.at = recording.remarks.back().at});
        if (last.leaderless)
            account.changes.push_back(std::move(last));
        else
            account.now = old->leader;
    }
    for (LeaderChange& change : account.changes) {
        AddFaultOf(change, incidents);
        change.reason.evidence.push_back(change.to.proof);
        Tidy(change.reason.evidence);
    }
    FindSilences(recording, incidents);
    FindVainElections(recording, incidents);
    FindMembersAndSnapshots(recording, founded + 3 * recording.election_timeout, incidents);
    // Ignore servers starting and stopping while the cluster is bootstrapped.
    std::erase_if(incidents, [&](const Incident& one) {
        return one.from <= founded && one.kind != Incident::Kind::kInVain;
    });
    for (Incident& incident : incidents) Tidy(incident.evidence);
    std::ranges::stable_sort(incidents, {}, &Incident::from);
    return account;
}

}  // namespace raft::recording

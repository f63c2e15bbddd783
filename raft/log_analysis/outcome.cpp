// Derives the final state of each server from its last lines, and that of the cluster from those.
#include "raft/log_analysis/outcome.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "raft/log_analysis/log_format.h"

namespace raft::log_analysis {

namespace {

bool ShowsLeader(const LogEvent& line) {
    using enum LogEventKind;
    return line.Is(kWins, kSeesLeader) || (line.Is(kFollows) && line.peer != kNobody);
}

bool ShowsNoLeader(const LogEvent& line) {
    using enum LogEventKind;
    return line.Is(kTimesOut, kAsksPreVote, kCampaigns, kNoQuorum, kLostLeader, kHasNoLeader,
                   kVoteDenied);
}

// The lines at the end of one server's log that show it without a leader.
struct LeaderlessLines {
    const LogEvent* first = nullptr;
    const LogEvent* last = nullptr;
    NodeId lost{};
    bool names_leaders = false;  // Its log would show that it has found a leader.
    bool stepped_down = false;   // It became a follower after its last campaign.
};

LeaderlessLines FindLeaderlessLines(const ClusterTrace& trace, LogEventIndex::Span own_events) {
    LeaderlessLines found;
    for (const LogEvent* line : own_events) {
        const bool logs_leaders = found.names_leaders || line->Is(LogEventKind::kSeesLeader);
        if (ShowsLeader(*line) || line->Is(LogEventKind::kStops, LogEventKind::kCrashes))
            found = {.names_leaders = logs_leaders};
        if (line->Is(LogEventKind::kFollows) && found.last != nullptr)
            found.stepped_down =
                !found.last->Is(LogEventKind::kNoQuorum, LogEventKind::kHasNoLeader);
        if (!ShowsNoLeader(*line)) continue;
        // A server that stops campaigning may have found a leader without logging that.
        const Micros longest_gap =
            trace.known_program || found.stepped_down ? 8 * trace.election_timeout : 60 * kSecond;
        if (found.last != nullptr && !logs_leaders && line->at - found.last->at > longest_gap &&
            trace.has_timestamps)
            found = {};
        if (found.first == nullptr) found.first = line;
        if (line->Is(LogEventKind::kLostLeader) && line->peer != line->server)
            found.lost = line->peer;
        found.last = line;
        found.stepped_down = false;
    }
    return found;
}

class OutcomeFinder {
  public:
    OutcomeFinder(const ClusterTrace& trace, const LogAnalysis& analysis)
        : trace_(trace),
          analysis_(analysis),
          events_(trace),
          recent_(trace.ends_at - 3 * trace.election_timeout - 5 * kSecond) {}

    Outcome Find() {
        const Micros elected = analysis_.last ? analysis_.last->at : kDistantPast;
        for (const NodeId id : trace_.ids()) {
            if (!events_.IsMember(id, trace_.ends_at)) continue;
            members_ += 1;
            if (IsDown(id)) {
                without_leader_ += 1;
            } else if (!AddOwnView(id, elected) && (!trace_.HasLog(id) || !analysis_.last)) {
                Campaign campaign =
                    ReviewCampaign(trace_, events_, id, std::max(elected, recent_), trace_.ends_at);
                const bool rejected =
                    !std::ranges::all_of(campaign.obstacles, &LogEvent::IsConnectionError);
                if (rejected) outcome_.leaderless.push_back({.campaign = std::move(campaign)});
            }
        }
        // Members beyond the number of voters have no vote, and may be those without a leader.
        const std::size_t non_voters = members_ - std::min(voters_, members_);
        // Without a logged number of voters, there may be members that the logs do not name.
        const bool blocked = voters_ > 0
                                 ? without_leader_ > non_voters + voters_ - (voters_ / 2 + 1)
                                 : without_leader_ == members_ && members_ >= 3;
        const bool deposed =
            !analysis_.changes.empty() && analysis_.changes.back().to.leader == kNobody;
        if (blocked) {
            outcome_.state = Outcome::State::kNoLeader;
        } else if (analysis_.last && !deposed && !IsInDoubt(*analysis_.last)) {
            outcome_.state = Outcome::State::kLeader;
        }
        return std::move(outcome_);
    }

  private:
    [[nodiscard]] bool IsDown(NodeId server) const {
        const auto own_events = events_.Of(server);
        for (auto incident = analysis_.incidents.rbegin(); incident != analysis_.incidents.rend();
             ++incident) {
            if (incident->kind != Incident::Kind::kDown || incident->server != server) continue;
            const LogEvent& last = *incident->evidence.back();
            const auto later = events_.About(server, last.at + 1, trace_.ends_at);
            const bool proved = last.Is(LogEventKind::kStops, LogEventKind::kCrashes,
                                        LogEventKind::kConnectionRefused);
            return proved && last.at >= recent_ &&
                   (own_events.empty() ||
                    own_events.back()->at <=
                        last.at + (last.Is(LogEventKind::kStops) ? 30 : 1) * kSecond) &&
                   std::ranges::all_of(later, [](const LogEvent* line) {
                       return line->IsConnectionError() || line->Is(LogEventKind::kLostLeader);
                   });
        }
        return false;
    }

    // Returns whether the server's own log ends without a leader.
    bool AddOwnView(NodeId server, Micros elected) {
        const auto own_events = events_.Of(server);
        if (!own_events.empty() && own_events.back()->at >= recent_)
            voters_ = std::max<std::size_t>(voters_, own_events.back()->voters);
        const LeaderlessLines found = FindLeaderlessLines(trace_, own_events);
        if (found.first == nullptr) return false;
        const Micros slack = trace_[server].clock.uncertainty + trace_.election_timeout / 2;
        if (found.last->at <= elected + slack && analysis_.last &&
            analysis_.last->timing != ElectionTiming::kLate &&
            analysis_.last->proof->server != server)
            return false;
        doubted_since_ = std::min(doubted_since_.value_or(found.first->at), found.first->at);
        const bool current =
            found.last->at >= recent_ ||
            (found.names_leaders && trace_.Covers(server, found.last->at, recent_));
        // A candidate that gave way may be following a leader that it does not log.
        if (!current || (found.stepped_down && !found.names_leaders)) return false;
        without_leader_ += 1;
        outcome_.leaderless.push_back(
            {found.first, found.lost,
             ReviewCampaign(trace_, events_, server, found.first->at, trace_.ends_at)});
        return true;
    }

    // A server that timed out, restarted, saw a higher term or lost its connection to the leader
    // may have another leader now, unless the leader's own log goes on for long enough to show its
    // fall.
    [[nodiscard]] bool IsInDoubt(const LeaderTerm& leader) const {
        std::optional<Micros> since = doubted_since_;
        for (const NodeId id : trace_.ids()) {
            const LogEvent* contradiction = nullptr;
            for (const LogEvent* line : events_.Of(id, leader.at, trace_.ends_at)) {
                const bool higher = leader.last_term != 0 && line->term > leader.last_term &&
                                    line->Is(LogEventKind::kFollows, LogEventKind::kVotes);
                if (higher && !line->Is(LogEventKind::kFollows)) return true;
                const bool lost = line->Is(LogEventKind::kLostLeader) &&
                                  line->peer == leader.leader && line >= leader.proof;
                const bool unnamed = line->Is(LogEventKind::kSeesLeader) && line->peer == kNobody;
                if (higher || lost || unnamed || line->Is(LogEventKind::kStarts))
                    contradiction = line;
                if (ShowsLeader(*line) && line->peer == leader.leader) contradiction = nullptr;
            }
            if (contradiction != nullptr)
                since = std::min(since.value_or(contradiction->at), contradiction->at);
        }
        const auto events_about = events_.About(leader.leader, leader.at, trace_.ends_at);
        if (!events_about.empty() && events_about.back()->IsConnectionError())
            since = std::min(since.value_or(events_about.back()->at), events_about.back()->at);
        if (!since) return false;
        const Micros due = std::min(*since + 3 * trace_.election_timeout, trace_.ends_at);
        return !trace_.Covers(leader.leader, std::max(*since, leader.at), due);
    }

    const ClusterTrace& trace_;
    const LogAnalysis& analysis_;
    const LogEventIndex events_;
    const Micros recent_;  // Lines from here on describe the final state.
    Outcome outcome_{};
    std::size_t members_ = 0;
    std::size_t voters_ = 0;  // 0 if not logged.
    std::size_t without_leader_ = 0;
    std::optional<Micros> doubted_since_{};
};

}  // namespace

std::size_t Campaign::unreachable() const {
    std::size_t members = 0;
    std::size_t addresses = 0;  // These may be the same servers as the members.
    for (const LogEvent* line : obstacles) {
        if (line->IsConnectionError()) (line->peer != kNobody ? members : addresses) += 1;
    }
    return std::max(members, addresses);
}

Campaign ReviewCampaign(const ClusterTrace& trace, const LogEventIndex& events, NodeId server,
                        Micros from, Micros until) {
    using enum LogEventKind;
    constexpr std::size_t kObstaclesMax = 8;
    Campaign campaign{server};
    const auto own_events = events.Of(server);
    const LogEvent* previous = nullptr;
    for (auto next = std::ranges::lower_bound(own_events, from, {}, &LogEvent::at);
         next != own_events.end() && (*next)->at <= until; ++next) {
        const LogEvent& line = **next;
        if (line.voters != 0) campaign.voters = line.voters;
        if (!line.Is(kTimesOut, kAsksPreVote, kCampaigns)) continue;
        const bool follows_pre_vote =
            line.Is(kCampaigns) && previous != nullptr && previous->Is(kAsksPreVote);
        if (!line.Is(kTimesOut) && !follows_pre_vote) campaign.rounds += 1;
        previous = &line;
        if (line.last_log_term != 0) campaign.last_request = &line;
    }
    if (campaign.voters > 0) campaign.votes_needed = campaign.voters / 2 + 1;
    // Connections break before a server times out.
    std::map<std::pair<NodeId, Index>, const LogEvent*> last;
    for (const LogEvent* line : events.Of(server, from - 3 * trace.election_timeout, until)) {
        const std::pair key(line->peer, line->peer == kNobody ? line->index : 0);
        // A closed connection to an unknown address is usually a client's.
        const bool error =
            line->IsConnectionError() && line->peer != server &&
            (line->peer != kNobody || (line->index != 0 && line->Is(kConnectionRefused)));
        if (error || (line->Is(kVoteDenied) && line->at >= from)) {
            last[key] = line;
        } else if (line->Is(kReaches, kCountsVote, kHigherTerm, kVotes, kRejectsVote) &&
                   last.contains(key) &&
                   (last[key]->IsConnectionError() || line->Is(kCountsVote))) {
            last.erase(key);
        }
    }
    // The peer's own line gives the reason.
    for (const LogEvent* line : events.About(server, from, until)) {
        if (!line->Is(kRejectsVote, kKeepsLeader) || line->server == kNobody) continue;
        const LogEvent*& known = last[{line->server, 0}];
        const Micros slack =
            known != nullptr && known->Is(kVoteDenied) ? trace.election_timeout : 0;
        if (known == nullptr || line->at + slack >= known->at) known = line;
    }
    for (const auto& [key, line] : last) {
        if (campaign.obstacles.size() < kObstaclesMax) campaign.obstacles.push_back(line);
    }
    return campaign;
}

Outcome FindOutcome(const ClusterTrace& trace, const LogAnalysis& analysis) {
    return OutcomeFinder(trace, analysis).Find();
}

}  // namespace raft::log_analysis

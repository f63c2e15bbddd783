// Chooses the omitted terms, and then the votes that keep a term from having two leaders.

#include "raft/sim/given/table_completion.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace raft::sim {

namespace {

using GivenTable = std::vector<GivenServer>;

// Returns the server that `voter` has voted for; null if there is none in the table.
const GivenServer* ChosenBy(const GivenServer& voter, const GivenTable& servers) {
    if (!voter.vote || Number(*voter.vote) > servers.size()) return nullptr;
    return &servers[Number(*voter.vote) - 1];
}

// ---- Terms ----

// Whether `leader` can be the leader of the term of its last entry.
bool CanLeadItsLastTerm(const GivenServer& leader, const GivenTable& servers) {
    const EntryId last = leader.last();
    return last.term > 0 && std::ranges::none_of(servers, [&](const GivenServer& other) {
               if (&other == &leader) return false;
               if (other.role == Role::kLeader && other.term == last.term) return true;
               for (Index index = last.index + 1; index <= other.last_index(); ++index) {
                   if (other.At(index) != nullptr && other.At(index)->term == last.term)
                       return true;
               }
               return false;
           });
}

Term HighestTermIn(const GivenTable& servers) {
    Term highest_term = 0;
    for (const GivenServer& given : servers) {
        highest_term = std::max(highest_term, given.last().term);
        if (given.role != Role::kCandidate) highest_term = std::max(highest_term, given.term);
        for (const Entry& entry : given.log) highest_term = std::max(highest_term, entry.term);
    }
    return highest_term;
}

void FillInTerms(GivenTable& servers) {
    std::vector<GivenServer*> servers_without_term;
    for (GivenServer& given : servers) {
        if (!given.has_term()) servers_without_term.push_back(&given);
    }
    Term highest_term = HighestTermIn(servers);
    // Of several leaders, all but one are deposed.
    const bool has_several_leaders =
        std::ranges::count(servers, Role::kLeader, &GivenServer::role) > 1;
    for (GivenServer* const given : servers_without_term) {
        if (given->role != Role::kLeader) continue;
        const Term last_term = given->last().term;
        const bool keeps_last_term = (has_several_leaders || last_term == highest_term) &&
                                     CanLeadItsLastTerm(*given, servers);
        given->term = keeps_last_term ? last_term : ++highest_term;
    }
    for (GivenServer* const given : servers_without_term) {
        if (given->role != Role::kLeader)
            given->term = highest_term + (given->role == Role::kCandidate ? 1 : 0);
    }
    for (GivenServer* const given : servers_without_term) {
        const GivenServer* const chosen = ChosenBy(*given, servers);
        if (given->role == Role::kFollower && chosen != nullptr)
            given->term = std::max({chosen->term, given->last().term, Term{1}});
    }
}

// ---- Votes ----

// Whether the log of `voter` allows a vote for the leader of `term`. That leader's log at its
// election is taken to be the log of `holder` without the entries of `term`.
bool CanHaveVoted(const GivenServer& voter, GivenServer holder, Term term) {
    std::erase_if(holder.log, [&](const Entry& entry) { return entry.term == term; });
    return voter.last().term == term || voter.last() <= holder.last();
}

std::optional<NodeId> ImpliedVote(const GivenServer& given, const GivenTable& servers) {
    const bool has_supporter = std::ranges::any_of(servers, [&](const GivenServer& voter) {
        return voter.vote == given.server && voter.term == given.term;
    });
    if (given.term > 0 && (given.role != Role::kFollower || has_supporter)) return given.server;
    for (const GivenServer& leader : servers) {
        if (leader.role == Role::kLeader && leader.term == given.term &&
            CanHaveVoted(given, leader, leader.term))
            return leader.server;
    }
    return std::nullopt;
}

// Whether `given` may yet ask for votes in `term`.
bool CanCampaignIn(const GivenServer& given, Term term) {
    return given.term < term || (given.term == term && given.role == Role::kCandidate);
}

bool CanStillBeWon(Term term, const GivenTable& servers) {
    const auto is_contender = [&](const GivenServer& given) { return CanCampaignIn(given, term); };
    const auto possible_votes = std::ranges::count_if(servers, [&](const GivenServer& voter) {
        if (voter.term != term) return voter.term < term;
        const GivenServer* const chosen = ChosenBy(voter, servers);
        return chosen == nullptr || is_contender(*chosen);
    });
    return std::ranges::any_of(servers, is_contender) && possible_votes > std::ssize(servers) / 2;
}

// Keeps the latest term that has had a leader from being won again. Earlier terms cannot be, since
// a majority has left them. `entered` tells which fields were omitted.
void CloseLatestElection(const GivenTable& entered, GivenTable& servers) {
    const auto led_term = [](const GivenServer& given) {
        return given.role == Role::kLeader ? given.term : given.last().term;
    };
    const GivenServer& holder = *std::ranges::max_element(servers, {}, led_term);
    const Term term = led_term(holder);
    if (!CanStillBeWon(term, servers)) return;
    const auto rank_as_winner = [&](const GivenServer& given) {
        const bool can_have_won =
            !CanCampaignIn(given, term) &&
            (given.term > term || given.vote == given.server || (!given.vote && !given.has_vote()));
        return std::tuple(can_have_won, given.role == Role::kLeader && given.term == term,
                          given.last());
    };
    const GivenServer& winner = *std::ranges::max_element(servers, {}, rank_as_winner);
    if (!std::get<0>(rank_as_winner(winner))) return;
    for (GivenServer& given : servers) {
        if (given.term == term && !given.has_vote() && CanHaveVoted(given, holder, term))
            given.vote = winner.server;
    }
    // The remaining voters must have moved on to a later term.
    for (std::size_t i = 0; i < servers.size() && CanStillBeWon(term, servers); ++i) {
        if (servers[i].term == term && !servers[i].vote && !entered[i].has_term())
            servers[i].term += 1;
    }
}

GivenTable FilledIn(const GivenTable& entered) {
    GivenTable servers = entered;
    FillInTerms(servers);
    for (GivenServer& given : servers) {
        if (!given.has_vote()) given.vote = ImpliedVote(given, servers);
    }
    CloseLatestElection(entered, servers);
    for (GivenServer& given : servers) given.stated = {.term = true, .vote = true, .commit = true};
    return servers;
}

// ---- The terms of leaders ----

// `FillInTerms` assumes that a leader is the latest one. If that breaks a rule, it may be a deposed
// leader of any earlier term.
struct LeaderTermSearch {
    GivenTable best{};
    std::size_t broken_rule_count = 0;  // Of `best`.
    int tries_left = 200;

    // Tries each term for each leader that has none.
    void Try(GivenTable servers) {
        const auto leader = std::ranges::find_if(servers, IsLeaderWithoutTerm);
        if (leader == servers.end()) {
            tries_left -= 1;
            GivenTable filled = FilledIn(servers);
            const std::size_t count = BrokenRules(filled).size();
            if (count >= broken_rule_count) return;
            best = std::move(filled);
            broken_rule_count = count;
            return;
        }
        const Term term_max = HighestTermIn(servers) + 1;
        for (leader->term = std::max<Term>(leader->last().term, 1);
             leader->term <= term_max && broken_rule_count > 0 && tries_left > 0; ++leader->term)
            Try(servers);
    }

    static bool IsLeaderWithoutTerm(const GivenServer& given) {
        return given.role == Role::kLeader && !given.has_term();
    }
};

}  // namespace

std::vector<GivenServer> CompleteTable(std::vector<GivenServer> servers) {
    if (servers.empty()) return servers;
    LeaderTermSearch search{FilledIn(servers)};
    if (std::ranges::any_of(servers, LeaderTermSearch::IsLeaderWithoutTerm)) {
        search.broken_rule_count = BrokenRules(search.best).size();
        search.Try(std::move(servers));
    }
    return std::move(search.best);
}

}  // namespace raft::sim

// Checks given states against invariants of Raft, and explains those that they break.

#include "raft/sim/given/given_state.h"

#include <algorithm>
#include <array>
#include <utility>

#include "raft/protocol/configuration.h"

namespace raft::sim {

const Entry* GivenServer::At(Index index) const {
    if (index < first_index || index > last_index() || IsHole(log[index - first_index]))
        return nullptr;
    return &log[index - first_index];
}

EntryId GivenServer::last() const {
    for (Index index = last_index(); index >= first_index; --index) {
        if (const Entry* const entry = At(index)) return {entry->term, index};
    }
    return first_index > 1 ? EntryId{1, first_index - 1} : EntryId{};
}

EntryId GivenServer::LastBefore(Term newer_term) const {
    Index index = last_index();
    while (index >= first_index && At(index)->term >= newer_term) --index;
    return {index >= first_index ? At(index)->term : Term{index > 0}, index};
}

LocalizedText DescribeLogEnd(EntryId last) {
    if (last.index == 0) return _("an empty log");
    return FormatText(_("a log that ended in term {term} at index {index}"),
                      {{"term", last.term}, {"index", last.index}});
}

LocalizedText WhyUnrepresentable(const GivenServer& given) {
    if (given.first_index < 1 || given.first_index > kFirstIndexMax) {
        return FormatText(_("the first index must be between 1 and {most}"),
                          {{"most", kFirstIndexMax}});
    }
    if (given.snapshot > given.last_index()) {
        return FormatText(_("snapshot {snapshot} is beyond the last log index, {last}"),
                          {{"snapshot", given.snapshot}, {"last", given.last_index()}});
    }
    if (given.commit > given.last_index() + kCommitBeyondLogMax) {
        return FormatText(_("commit {commit} is beyond the last log index, {last}"),
                          {{"commit", given.commit}, {"last", given.last_index()}});
    }
    if (given.next_index && given.role != Role::kLeader) return _("only a leader has a nextIndex");
    if (given.next_index && (*given.next_index < 1 || *given.next_index > given.last_index() + 1)) {
        return FormatText(_("nextIndex must be between 1 and {most}"),
                          {{"most", given.last_index() + 1}});
    }
    if (given.term > kNumberMax)
        return FormatText(_("the term is too large; the maximum is {most}"),
                          {{"most", kNumberMax}});
    return {};
}

namespace {

using GivenField = BrokenRule::Place::Field;
using GivenServers = std::span<const GivenServer>;
using MaybeBroken = std::optional<BrokenRule>;

constexpr MsgId kTermRule = _("Terms (§5.1)");
constexpr MsgId kVoteRule = _("Elections (§5.2)");
constexpr MsgId kRestrictionRule = _("Elections (§5.2, §5.4.1)");
constexpr MsgId kCommitRule = _("Commitment (§5.3)");
constexpr MsgId kLogMatchingRule = _("Log Matching (§5.3)");
constexpr MsgId kCompletenessRule = _("Leader Completeness (§5.4)");

FormatArg ServerArg(std::string_view name, const GivenServer& given) {
    return {name, PrintServer(given.server)};
}

BrokenRule::Place EntryPlace(const GivenServer& given, Index index) {
    return {given.server, GivenField::kEntry, index};
}

// ---- One server ----

MaybeBroken FindHole(const GivenServer& given) {
    const auto hole = std::ranges::find_if(given.log, IsHole);
    const Index index = given.first_index + static_cast<Index>(hole - given.log.begin());
    if (hole == given.log.end()) return std::nullopt;
    return BrokenRule{_("No holes (§5.3)"),
                      FormatText(_("{server} has a hole at index {index}. A server appends an "
                                   "entry only directly after the preceding one."),
                                 {ServerArg("server", given), {"index", index}}),
                      {EntryPlace(given, index)}};
}

MaybeBroken FindDecreasingTerm(const GivenServer& given) {
    EntryId previous_entry;
    for (Index index = given.first_index; index <= given.last_index(); ++index) {
        const Entry* const entry = given.At(index);
        if (entry == nullptr) continue;
        if (entry->term < previous_entry.term) {
            return BrokenRule{_("Order of terms (§5.3)"),
                              FormatText(_("On {server}, term {term} at index {index} follows term "
                                           "{before}. Terms cannot decrease along a log."),
                                         {ServerArg("server", given),
                                          {"term", entry->term},
                                          {"index", index},
                                          {"before", previous_entry.term}}),
                              {EntryPlace(given, previous_entry.index), EntryPlace(given, index)}};
        }
        previous_entry = {entry->term, index};
    }
    return std::nullopt;
}

MaybeBroken FindEntryOfLaterTerm(const GivenServer& given) {
    const EntryId last = given.last();
    if (last.term <= given.term_or_last()) return std::nullopt;
    return BrokenRule{
        kTermRule,
        FormatText(
            _("The log of {server} contains term {term}, so currentTerm must be at least that."),
            {ServerArg("server", given), {"term", last.term}}),
        {{given.server, GivenField::kTerm}, EntryPlace(given, last.index)}};
}

MaybeBroken FindCommitBeyondLog(const GivenServer& given) {
    if (given.commit <= given.last_index()) return std::nullopt;
    return BrokenRule{
        kCommitRule,
        FormatText(
            _("On {server}, commitIndex {commit} is beyond the last log index, {last}."),
            {ServerArg("server", given), {"commit", given.commit}, {"last", given.last_index()}}),
        {{given.server, GivenField::kCommit}}};
}

MaybeBroken FindRoleInTermZero(const GivenServer& given) {
    const bool has_campaigned = given.role == Role::kCandidate || given.role == Role::kLeader;
    if (given.term_or_last() > 0 || !has_campaigned) return std::nullopt;
    return BrokenRule{kVoteRule,
                      FormatText(_("{server} is in term 0, which has no leader or candidate."),
                                 {ServerArg("server", given)}),
                      {{given.server, GivenField::kTerm}, {given.server, GivenField::kRole}}};
}

// ---- Two servers, which may be the same one ----

MaybeBroken FindSecondLeader(const GivenServer& one, const GivenServer& other) {
    if (one.server >= other.server || one.role != Role::kLeader || other.role != Role::kLeader ||
        one.term != other.term)
        return std::nullopt;
    return BrokenRule{
        _("Election Safety (§5.2)"),
        FormatText(_("{leader} and {other} are both leaders of term {term}."),
                   {ServerArg("leader", one), ServerArg("other", other), {"term", one.term}}),
        {{one.server, GivenField::kRole}, {other.server, GivenField::kRole}}};
}

MaybeBroken FindVoteForNonCandidate(const GivenServer& voter, const GivenServer& candidate) {
    if (voter.vote != candidate.server) return std::nullopt;
    const auto make_broken_rule = [&](const MsgId& text) {
        return BrokenRule{kVoteRule,
                          FormatText(text, {ServerArg("voter", voter),
                                            ServerArg("chosen", candidate),
                                            {"term", voter.term}}),
                          {{voter.server, GivenField::kVote}}};
    };
    if (voter.term == 0)
        return make_broken_rule(_("{voter} has voted in term 0, which has no election."));
    if ((voter.role == Role::kLeader || voter.role == Role::kCandidate) && &voter != &candidate)
        return make_broken_rule(
            _("{voter} has voted for {chosen}, but a candidate votes for itself."));
    if (candidate.term < voter.term) {
        return make_broken_rule(
            _("{voter} has voted for {chosen} in term {term}, which {chosen} has not reached."));
    }
    if (candidate.term == voter.term && candidate.vote && candidate.vote != candidate.server) {
        return make_broken_rule(
            _("{voter} has voted for {chosen} in term {term}, but {chosen} did not vote "
              "for itself, so it was not a candidate."));
    }
    return std::nullopt;
}

MaybeBroken FindCandidateWithOwnTerm(const GivenServer& one, const GivenServer& other) {
    if (&one != &other || one.role != Role::kCandidate || one.term == 0 ||
        one.last().term != one.term)
        return std::nullopt;
    return BrokenRule{kVoteRule,
                      FormatText(_("{server} is a candidate in term {term}, but has an entry of "
                                   "that term. Receiving it would have made it a follower."),
                                 {ServerArg("server", one), {"term", one.term}}),
                      {{one.server, GivenField::kRole}, EntryPlace(one, one.last().index)}};
}

// Up to an entry of some term, a log is a prefix of the log of that term's leader.
MaybeBroken FindTermWithTwoHistories(const GivenServer& one, const GivenServer& other) {
    for (Index index = one.first_index; index <= one.last_index(); ++index) {
        const Entry* const entry = one.At(index);
        const Entry* const other_entry = other.At(index);
        if (entry == nullptr || other_entry == nullptr || other_entry->term >= entry->term)
            continue;
        for (Index later_index = index + 1; later_index <= other.last_index(); ++later_index) {
            if (other.At(later_index) == nullptr || other.At(later_index)->term != entry->term)
                continue;
            return BrokenRule{
                kLogMatchingRule,
                FormatText(_("Entry {index} on {server} and entry {later} on {other} come from the "
                             "leader of term {term}, so both logs must match that leader's at "
                             "index {index}. They differ there."),
                           {{"index", index},
                            ServerArg("server", one),
                            {"later", later_index},
                            ServerArg("other", other),
                            {"term", entry->term}}),
                {EntryPlace(one, index), EntryPlace(other, index), EntryPlace(other, later_index)}};
        }
    }
    return std::nullopt;
}

// Whether `holder` has an entry with the same index and term as `source`'s at `index`.
bool HoldsEntryOf(const GivenServer& holder, const GivenServer& source, Index index) {
    return holder.At(index) != nullptr && source.At(index) != nullptr &&
           holder.At(index)->term == source.At(index)->term;
}

MaybeBroken FindEntryThatItsLeaderLacks(const GivenServer& leader, const GivenServer& other) {
    if (leader.role != Role::kLeader) return std::nullopt;
    for (Index index = other.first_index; index <= other.last_index(); ++index) {
        const Entry* const entry = other.At(index);
        if (entry == nullptr || entry->term != leader.term || HoldsEntryOf(leader, other, index))
            continue;
        return BrokenRule{_("Leader Append-Only (§5.3)"),
                          FormatText(_("{other} has an entry of term {term} at index {index}, but "
                                       "{leader}, the leader of that term, does not."),
                                     {ServerArg("other", other),
                                      {"term", leader.term},
                                      {"index", index},
                                      ServerArg("leader", leader)}),
                          {EntryPlace(other, index), {leader.server, GivenField::kRole}}};
    }
    return std::nullopt;
}

MaybeBroken FindConflictingCommits(const GivenServer& one, const GivenServer& other) {
    for (Index index = one.first_index; index <= std::min(one.commit, other.commit); ++index) {
        const Entry* const entry = one.At(index);
        if (entry == nullptr || other.At(index) == nullptr || *entry == *other.At(index)) continue;
        return BrokenRule{
            _("State Machine Safety (§5.4.3)"),
            FormatText(_("{server} and {other} have committed different entries at index {index}."),
                       {ServerArg("server", one), ServerArg("other", other), {"index", index}}),
            {EntryPlace(one, index), EntryPlace(other, index)}};
    }
    return std::nullopt;
}

// A server learns of a commit no earlier than in the term in which it happened.
MaybeBroken FindIncompleteLeader(const GivenServer& leader, const GivenServer& other) {
    if (leader.role != Role::kLeader || leader.term < other.term) return std::nullopt;
    for (Index index = other.first_index; index <= other.commit; ++index) {
        if (other.At(index) == nullptr || HoldsEntryOf(leader, other, index)) continue;
        return BrokenRule{
            kCompletenessRule,
            FormatText(_("{leader} is the leader of term {term}, but lacks entry {index}, which "
                         "{other} has committed."),
                       {ServerArg("leader", leader),
                        {"term", leader.term},
                        {"index", index},
                        ServerArg("other", other)}),
            {EntryPlace(other, index), {leader.server, GivenField::kRole}}};
    }
    return std::nullopt;
}

// ---- One server and a majority ----

template <class Test>
std::size_t CountGiven(GivenServers servers, Test predicate) {
    return static_cast<std::size_t>(std::ranges::count_if(servers, predicate));
}

void AddToList(LocalizedText& list, const LocalizedText& item) {
    list =
        list.empty() ? item : FormatText(_("{first}, {last}"), {{"first", list}, {"last", item}});
}

MaybeBroken FindTermWithoutMajority(const GivenServer& given, GivenServers servers) {
    const EntryId last = given.last();
    const std::size_t servers_at_term =
        CountGiven(servers, [&](const GivenServer& voter) { return voter.term >= last.term; });
    if (servers_at_term > servers.size() / 2) return std::nullopt;
    return BrokenRule{kVoteRule,
                      FormatText(_("{server} has an entry of term {term}, so a majority has voted "
                                   "in that term. Only {n} of {all} servers have reached it."),
                                 {ServerArg("server", given),
                                  {"term", last.term},
                                  {"n", servers_at_term},
                                  {"all", servers.size()}}),
                      {EntryPlace(given, last.index)}};
}

MaybeBroken FindUnelectableLeader(const GivenServer& leader, GivenServers servers) {
    if (leader.role != Role::kLeader) return std::nullopt;
    // When it was elected, the leader had no entries of its own term.
    GivenServer candidate = leader;
    while (!candidate.log.empty() && candidate.log.back().term == leader.term)
        candidate.log.pop_back();
    const auto can_have_voted = [&](const GivenServer& voter) {
        // A server in a later term may have had any log and vote in the leader's term.
        if (voter.term != leader.term) return voter.term > leader.term;
        const bool more_up_to_date =
            voter.last().term < leader.term && voter.last() > candidate.last();
        return voter.vote.value_or(leader.server) == leader.server && !more_up_to_date;
    };
    const std::size_t possible_votes = CountGiven(servers, can_have_voted);
    if (possible_votes > servers.size() / 2) return std::nullopt;
    constexpr std::array kRefusals{_("{servers} (in an earlier term)"),
                                   _("{servers} (voted for another server)"),
                                   _("{servers} (more up-to-date log)")};
    std::array<LocalizedText, kRefusals.size()> refusers;
    for (const GivenServer& voter : servers) {
        if (can_have_voted(voter)) continue;
        const bool chose_another = voter.vote.value_or(leader.server) != leader.server;
        AddToList(refusers.at(voter.term < leader.term ? 0
                              : chose_another          ? 1
                                                       : 2),
                  LocalizedText(PrintServer(voter.server)));
    }
    LocalizedText refusals;
    for (std::size_t i = 0; i < kRefusals.size(); ++i) {
        if (!refusers.at(i).empty())
            AddToList(refusals, FormatText(kRefusals.at(i), {{"servers", refusers.at(i)}}));
    }
    return BrokenRule{kRestrictionRule,
                      FormatText(_("These servers cannot have voted for {leader} in term {term}: "
                                   "{refusals}. That leaves "
                                   "{n} of the {needed} votes needed."),
                                 {ServerArg("leader", leader),
                                  {"term", leader.term},
                                  {"refusals", refusals},
                                  {"n", possible_votes},
                                  {"needed", servers.size() / 2 + 1}}),
                      {{leader.server, GivenField::kRole}}};
}

// Ignoring entries of `term` and later, returns the last entry of each log that is more up-to-date
// than `base` and is not a prefix of another log. Equal logs count once.
std::vector<BrokenRule::Place> BranchesAhead(GivenServers servers, Term term, EntryId base) {
    std::vector<BrokenRule::Place> places;
    for (const GivenServer& given : servers) {
        const EntryId tip = given.LastBefore(term);
        const auto covers_tip = [&](const GivenServer& other) {
            const EntryId other_tip = other.LastBefore(term);
            return other_tip == tip ? other.server < given.server
                                    : other_tip > tip && HoldsEntryOf(other, given, tip.index);
        };
        if (tip > base && std::ranges::none_of(servers, covers_tip))
            places.push_back(EntryPlace(given, tip.index));
    }
    return places;
}

// An entry that is more up-to-date than a candidate's log survives that candidate's election only
// on a server that does not vote for the candidate. REQUIRES: the logs satisfy Log Matching.
MaybeBroken FindElectionWithoutVoters(const GivenServer& given, GivenServers servers) {
    for (Index index = given.first_index; index <= given.last_index(); ++index) {
        const Term term = given.At(index)->term;
        const EntryId base = given.LastBefore(term);
        if (base.index + 1 != index) continue;
        std::vector<BrokenRule::Place> places = BranchesAhead(servers, term, base);
        const std::size_t branch_count = places.size();
        if (servers.size() - branch_count > servers.size() / 2) continue;
        LocalizedText entries;
        for (const BrokenRule::Place& place : places) {
            AddToList(entries,
                      FormatText(_("entry {index} of {server}"),
                                 {{"index", place.index}, {"server", PrintServer(place.server)}}));
        }
        places.push_back(EntryPlace(given, index));
        return BrokenRule{
            kRestrictionRule,
            FormatText(branch_count == 1
                           ? _("Term {term} begins at index {index} on {server}, so its leader was "
                               "elected with {log}. The server that kept {entries} would refuse. "
                               "That leaves {n} of the {needed} votes needed.")
                           : _("Term {term} begins at index {index} on {server}, so its leader was "
                               "elected with {log}. {count} different servers kept more up-to-date "
                               "entries ({entries}), and would refuse. That leaves {n} of the "
                               "{needed} votes needed."),
                       {{"term", term},
                        {"index", index},
                        ServerArg("server", given),
                        {"log", DescribeLogEnd(base)},
                        {"count", branch_count},
                        {"entries", entries},
                        {"n", servers.size() - branch_count},
                        {"needed", servers.size() / 2 + 1}}),
            places};
    }
    return std::nullopt;
}

MaybeBroken FindUnsafeCommit(const GivenServer& given, GivenServers servers) {
    const Index index = given.commit;
    if (given.At(index) == nullptr) return std::nullopt;
    const auto holds_entry = [&](const GivenServer& other) {
        return HoldsEntryOf(other, given, index);
    };
    const std::vector<BrokenRule::Place> places{{given.server, GivenField::kCommit},
                                                EntryPlace(given, index)};
    if (const std::size_t replica_count = CountGiven(servers, holds_entry);
        replica_count <= servers.size() / 2) {
        return BrokenRule{kCommitRule,
                          FormatText(_("{server} has committed entry {index}, which is on only {n} "
                                       "of {all} servers. A committed entry is on a majority."),
                                     {ServerArg("server", given),
                                      {"index", index},
                                      {"n", replica_count},
                                      {"all", servers.size()}}),
                          places};
    }
    for (const GivenServer& rival : servers) {
        const auto would_grant_vote = [&](const GivenServer& voter) {
            return rival.last() >= voter.last();
        };
        if (holds_entry(rival) || CountGiven(servers, would_grant_vote) <= servers.size() / 2)
            continue;
        return BrokenRule{
            kCompletenessRule,
            FormatText(_("{server} has committed entry {index}, but {other} lacks it and could "
                         "still win an election, as in Figure 8 of the paper."),
                       {ServerArg("server", given), {"index", index}, ServerArg("other", rival)}),
            places};
    }
    return std::nullopt;
}

}  // namespace

MaybeBroken FindLogMismatch(const GivenServer& one, const GivenServer& other) {
    Index mismatch_index = 0;
    for (Index index = one.first_index; index <= one.last_index(); ++index) {
        const Entry* const entry = one.At(index);
        const Entry* const other_entry = other.At(index);
        if (entry == nullptr || other_entry == nullptr) continue;
        if (*entry != *other_entry) mismatch_index = index;
        if (entry->term != other_entry->term || mismatch_index == 0) continue;
        const MsgId text =
            mismatch_index == index
                ? _("{server} and {other} have different commands of term {term} at index "
                    "{index}. A leader creates only one entry for each index.")
                : _("{server} and {other} both have term {term} at index {index}, so all "
                    "earlier entries must be identical. They differ at index {earlier}.");
        return BrokenRule{kLogMatchingRule,
                          FormatText(text, {ServerArg("server", one),
                                            ServerArg("other", other),
                                            {"term", entry->term},
                                            {"index", index},
                                            {"earlier", mismatch_index}}),
                          {EntryPlace(one, index), EntryPlace(other, index),
                           EntryPlace(one, mismatch_index), EntryPlace(other, mismatch_index)}};
    }
    return std::nullopt;
}

std::vector<BrokenRule> BrokenRulesOfServer(const GivenServer& given) {
    std::vector<BrokenRule> broken_rules;
    for (const auto find : {FindHole, FindDecreasingTerm, FindEntryOfLaterTerm, FindCommitBeyondLog,
                            FindRoleInTermZero}) {
        if (MaybeBroken found = find(given)) broken_rules.push_back(std::move(*found));
    }
    return broken_rules;
}

std::vector<BrokenRule> BrokenRules(std::span<const GivenServer> servers) {
    std::vector<BrokenRule> broken_rules;
    bool fixed_membership = true;
    for (const GivenServer& given : servers) {
        for (BrokenRule& rule : BrokenRulesOfServer(given)) broken_rules.push_back(std::move(rule));
        for (const Entry& entry : given.log) fixed_membership &= entry.configuration() == nullptr;
    }
    // The arguments about several servers assume well-formed logs.
    if (!broken_rules.empty()) return broken_rules;
    const std::size_t server_count = servers.size();
    for (const auto find : {FindSecondLeader, FindVoteForNonCandidate, FindCandidateWithOwnTerm,
                            FindLogMismatch, FindTermWithTwoHistories, FindEntryThatItsLeaderLacks,
                            FindConflictingCommits, FindIncompleteLeader}) {
        MaybeBroken found;
        for (std::size_t pair = 0; pair < server_count * server_count && !found; ++pair)
            found = find(servers[pair / server_count], servers[pair % server_count]);
        if (found) broken_rules.push_back(std::move(*found));
    }
    if (!fixed_membership) return broken_rules;
    for (const auto find : {FindTermWithoutMajority, FindUnelectableLeader, FindUnsafeCommit}) {
        MaybeBroken found;
        for (std::size_t i = 0; i < server_count && !found; ++i) found = find(servers[i], servers);
        if (found) broken_rules.push_back(std::move(*found));
    }
    for (std::size_t i = 0; i < server_count && broken_rules.empty(); ++i) {
        if (MaybeBroken found = FindElectionWithoutVoters(servers[i], servers))
            broken_rules.push_back(std::move(*found));
    }
    return broken_rules;
}

}  // namespace raft::sim

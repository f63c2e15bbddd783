// Checks a fact of a step against the states before and after one stage. No event is read here.
#pragma once

#include <cctype>
#include <set>
#include <string>
#include <utility>

#include "raft/base/text.h"
#include "raft/explain/facts/fact.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/types/print.h"

namespace raft::explain::step_truth_test {

using namespace facts;  // NOLINT(google-build-using-namespace)

// Returns null if `log` has no entry at `index`, or has compacted it.
inline const Entry* EntryAt(const Log& log, Index index) {
    return index >= log.first_index() && index <= log.last_index() ? &log.At(index) : nullptr;
}

// Whether `log` has an entry at `index` that `other` has neither in its log nor in its snapshot.
inline bool IsOnlyIn(const Log& log, const Log& other, Index index) {
    return EntryAt(log, index) != nullptr && index >= other.first_index() &&
           (index > other.last_index() || other.At(index) != log.At(index));
}

inline std::size_t CountAmong(const std::vector<NodeId>& voters,
                              const std::vector<NodeId>& counted) {
    return static_cast<std::size_t>(std::ranges::count_if(
        voters, [&](NodeId id) { return std::ranges::count(counted, id) > 0; }));
}

// Whether each "3 of 5" and each "majority" in the text of `fact` is true of `counted`.
inline bool StatesTrueShares(const Fact& fact, const Configuration& configuration,
                             const std::vector<NodeId>& counted) {
    const FactText told = DescribeFact(fact);
    const std::string text =
        ReplaceAll(JoinSentences(told.sentence, told.reason).english(), "(", "");
    std::set<std::pair<std::size_t, std::size_t>> shares;
    for (const auto& voters : {configuration.voters, configuration.outgoing_voters}) {
        if (voters.empty()) continue;
        const std::size_t count = CountAmong(voters, counted);
        if (HasSubstring(text, "majority") && 2 * count <= voters.size()) return false;
        shares.emplace(count, voters.size());
    }
    const auto words = SplitWords(text);
    for (std::size_t i = 0; i + 2 < words.size(); ++i) {
        const std::string count(words[i]);
        const std::string all(words[i + 2]);
        if (words[i + 1] == "of" && std::isdigit(count[0]) != 0 && std::isdigit(all[0]) != 0 &&
            !shares.contains({std::stoul(count), std::stoul(all)}))
            return false;
    }
    return true;
}

// What `fact` says about one of its servers and, if it has a range, one of its indexes. `Holds`
// returns whether the stage from `before` to `after` shows that.
struct StageClaim {
    const Fact& fact;
    NodeId id;
    Index index;
    const Cluster& before;
    const Cluster& after;

    [[nodiscard]] const Node& was() const { return before.server(id).node(); }
    [[nodiscard]] const Node& is() const { return after.server(id).node(); }
    // Returns the message from `from` that `to` is handling, if it is a `Rpc`.
    template <class Rpc>
    [[nodiscard]] const Rpc* Handled(NodeId from, NodeId to) const {
        const Input* const input = after.server(to).current_input();
        if (input == nullptr || input->kind != Input::Kind::kMessage || input->message.from != from)
            return nullptr;
        return std::get_if<Rpc>(&input->message.body);
    }
    [[nodiscard]] bool IsNamedAsIn(const Log& log) const {
        return index < log.first_index() ||
               std::ranges::all_of(fact.entries, [&](const NamedEntry& entry) {
                   return entry.id.index != index ||
                          (index <= log.last_index() && log.At(index) == entry.content);
               });
    }
    [[nodiscard]] bool GainsEntry() const {
        // A changed rule can delete an entry and append it again at once.
        return index <= is().log().last_index() && IsNamedAsIn(is().log()) &&
               (index > was().log().last_index() || IsOnlyIn(is().log(), was().log(), index) ||
                fact.has_changed_rules);
    }
    [[nodiscard]] bool CommitsEntry() const {
        return was().commit_index() < index && index <= is().commit_index() &&
               IsNamedAsIn(is().log());
    }
    [[nodiscard]] const Progress* ProgressIn(const Cluster& cluster) const {
        const Leader* const leader = cluster.server(fact.peer).node().leading();
        return leader != nullptr ? leader->ProgressOf(id) : nullptr;
    }

    // ---- Faults ----

    [[nodiscard]] bool Holds(const Crashed& crash) const {
        if (!before.server(id).up() || after.server(id).up()) return false;
        // A changed rule can also forget what is on disk.
        const auto agrees = [&](bool is_told, bool is_lost) {
            return is_told == is_lost || (is_lost && fact.has_changed_rules);
        };
        for (Index i = was().log().first_index(); i <= was().log().last_index(); ++i) {
            if (!agrees(i >= fact.first_index && i <= fact.last_index,
                        IsOnlyIn(was().log(), is().log(), i)))
                return false;
        }
        const LifecycleEvent::Unsaved& told = crash.how.unsaved;
        const bool loses_term = is().current_term() != was().current_term();
        const bool loses_vote =
            was().voted_for() && (loses_term || is().voted_for() != was().voted_for());
        return IsNamedAsIn(was().log()) && fact.last_index <= was().log().last_index() &&
               agrees(told.term != 0, loses_term) && agrees(told.vote != NodeId{}, loses_vote) &&
               (told.term == 0 || told.term == was().current_term()) &&
               (told.vote == NodeId{} || told.vote == was().voted_for());
    }
    [[nodiscard]] bool Holds(const Restarted& /*restart*/) const {
        return !before.server(id).up() && after.server(id).up();
    }

    // ---- Elections ----

    [[nodiscard]] bool Holds(const Campaigned& campaign) const {
        // A single voter wins its pre-vote at once.
        if (campaign.is_pre_vote)
            return is().role() == Role::kPreCandidate || is().current_term() > was().current_term();
        return is().role() != Role::kFollower && is().current_term() == fact.term &&
               (was().current_term() < fact.term || fact.has_changed_rules);
    }
    [[nodiscard]] bool Holds(const Voted& vote) const {
        const NodeId candidate = Contains(fact.servers, id) ? fact.peer : vote.rival;
        const bool has_voted =
            is().current_term() == fact.term &&
            (is().voted_for() == candidate || is().options().bugs.Has(Bug::kUnrecordedVote));
        if (vote.first_choice != NodeId{}) return has_voted;
        const auto* const request = Handled<RequestVote>(candidate, id);
        return request != nullptr && request->is_pre_vote == vote.is_pre_vote &&
               (request->last_log < is().log().last()) == vote.is_log_behind &&
               (vote.is_pre_vote || has_voted);
    }
    [[nodiscard]] bool Holds(const VoteDenied& denial) const {
        const auto* const request = Handled<RequestVote>(fact.peer, id);
        if (request == nullptr || request->is_pre_vote != denial.is_pre_vote) return false;
        if (denial.verdict == VoteVerdict::kLogBehind)
            return denial.candidate_last == request->last_log &&
                   denial.own_last == is().log().last();
        if (denial.verdict == VoteVerdict::kAlreadyVoted) return is().voted_for().has_value();
        if (denial.verdict == VoteVerdict::kLeads) return is().role() == Role::kLeader;
        if (denial.verdict == VoteVerdict::kStaleTerm)
            return fact.term - (denial.is_pre_vote ? 1 : 0) < is().current_term();
        return is().voted_for() == was().voted_for() || !is().voted_for();
    }
    // Its tally is that of the end of the step, and is checked there.
    [[nodiscard]] bool Holds(const VotesArrived& /*votes*/) const {
        const auto* const reply = Handled<RequestVoteReply>(id, fact.peer);
        return reply != nullptr && reply->vote_granted == Contains(fact.servers, id);
    }
    [[nodiscard]] bool Holds(const VotesCameLate& /*votes*/) const {
        return Handled<RequestVoteReply>(id, fact.peer) != nullptr &&
               after.server(fact.peer).node().role() != Role::kCandidate;
    }
    [[nodiscard]] bool Holds(const VoteSplit& split) const {
        // milestone_random_test.cpp checks that the vote was split.
        if (split.vote_count == 0) return true;
        const std::vector<NodeId>& voters = is().configuration().voters;
        return is().candidate_votes() != nullptr && split.vote_count < split.votes_needed &&
               split.votes_needed == voters.size() / 2 + 1 &&
               split.vote_count == CountAmong(voters, is().candidate_votes()->granted_by);
    }
    [[nodiscard]] bool Holds(const Elected& election) const {
        if (is().role() != Role::kLeader || is().current_term() != fact.term ||
            (was().role() == Role::kLeader && was().current_term() == fact.term))
            return false;
        std::vector<NodeId> counted;
        if (was().candidate_votes() != nullptr) counted = was().candidate_votes()->granted_by;
        const Input* const input = after.server(id).current_input();
        counted.push_back(
            input != nullptr && input->kind == Input::Kind::kMessage ? input->message.from : id);
        return CountAmong(election.voters, counted) == election.voters.size() &&
               StatesTrueShares(fact, was().configuration(), counted);
    }
    [[nodiscard]] bool Holds(const SteppedDown& /*step_down*/) const {
        return was().role() == Role::kLeader && is().role() != Role::kLeader &&
               is().current_term() == fact.term;
    }
    [[nodiscard]] bool Holds(const Withdrew& /*withdrawal*/) const {
        return was().role() != Role::kFollower && is().role() == Role::kFollower;
    }
    [[nodiscard]] bool Holds(const TermAdopted& /*adoption*/) const {
        return was().current_term() != fact.term && is().current_term() >= fact.term;
    }
    [[nodiscard]] bool Holds(const LeaderLearned& /*news*/) const {
        const Input* const input = after.server(id).current_input();
        return is().leader() == fact.peer && input != nullptr && is().current_term() == fact.term &&
               (input->message.term == fact.term ||
                !HasSubstring(DescribeFact(fact).sentence.english(), "leader of")) &&
               (was().leader() != fact.peer || was().current_term() != fact.term);
    }

    // ---- Logs ----

    [[nodiscard]] bool Holds(const Appended& /*append*/) const {
        return GainsEntry() && (was().role() == Role::kLeader || is().role() == Role::kLeader);
    }
    [[nodiscard]] bool Holds(const Replicated& copy) const {
        const auto* const request = Handled<AppendEntries>(fact.peer, id);
        if (request == nullptr || !GainsEntry()) return false;
        return index != fact.first_index || fact.has_changed_rules ||
               (request->prev_log.index == copy.prev_index &&
                was().log().Matches(request->prev_log));
    }
    [[nodiscard]] bool Holds(const AppendRejected& rejection) const {
        const auto* const request = Handled<AppendEntries>(fact.peer, id);
        if (request == nullptr) return false;
        if (rejection.verdict == AppendVerdict::kStaleTerm)
            return is().current_term() == rejection.own_term && fact.term < rejection.own_term;
        const EntryId prev = request->prev_log;
        if (prev != rejection.prev_log) return false;
        if (rejection.verdict == AppendVerdict::kTooShort)
            return is().log().last_index() < prev.index;
        return was().log().TermAt(prev.index) == rejection.own_term &&
               rejection.own_term != prev.term;
    }
    [[nodiscard]] bool Holds(const BackedOff& backoff) const {
        return ProgressIn(before) != nullptr && ProgressIn(after) != nullptr &&
               ProgressIn(before)->next_index > backoff.next_index &&
               ProgressIn(after)->next_index == backoff.next_index;
    }
    [[nodiscard]] bool Holds(const Acknowledged& acknowledgement) const {
        // The acknowledgement can commit a configuration without the leader or the follower.
        if (ProgressIn(after) == nullptr) return ProgressIn(before) != nullptr;
        return acknowledgement.match_index > 0 &&
               ProgressIn(after)->match_index == acknowledgement.match_index;
    }
    [[nodiscard]] bool Holds(const Committed& committed) const {
        if (!CommitsEntry()) return false;
        std::vector<NodeId> holders;
        for (const Server& server : after.servers()) {
            const ServerMask bit = ServerMask{1} << (Number(server.id()) - 1);
            if ((committed.commit.stored_by_mask & ~committed.miscounted_mask & bit) == 0) continue;
            if (IsOnlyIn(is().log(), server.disk().durable().log, index)) return false;
            holders.push_back(server.id());
        }
        // One stage can commit several configurations.
        return StatesTrueShares(fact, was().configuration(), holders) ||
               StatesTrueShares(fact, is().configuration(), holders);
    }
    [[nodiscard]] bool Holds(const CommitLearned& learned) const {
        const auto* const request = Handled<AppendEntries>(fact.peer, id);
        return request != nullptr && CommitsEntry() &&
               (index != fact.last_index || request->leader_commit == learned.leader_commit);
    }
    [[nodiscard]] bool Holds(const Applied& applied) const {
        return before.server(id).state_machine().last_applied() < index &&
               after.server(id).state_machine().last_applied() >= index &&
               IsNamedAsIn(is().log()) &&
               (applied.is_early ? index > was().commit_index() : index <= is().commit_index());
    }
    [[nodiscard]] bool Holds(const Overwritten& removal) const {
        if (EntryAt(was().log(), index) == nullptr || !IsNamedAsIn(was().log())) return false;
        if (removal.reason == LogReason::kInstalled) return EntryAt(is().log(), index) == nullptr;
        return IsOnlyIn(was().log(), is().log(), fact.first_index) &&
               (removal.reason != LogReason::kConflict ||
                Handled<AppendEntries>(fact.peer, id) != nullptr);
    }
    [[nodiscard]] bool Holds(const SnapshotInstalled& /*installation*/) const {
        return Handled<InstallSnapshot>(fact.peer, id) != nullptr &&
               is().snapshot() != was().snapshot() &&
               is().snapshot()->last_included.index == fact.last_index;
    }
    [[nodiscard]] bool Holds(const Saved& /*write*/) const {
        const std::vector<Write>& waited = before.server(id).disk().pending_writes();
        const std::vector<Write>& waiting = after.server(id).disk().pending_writes();
        return !waited.empty() &&
               (waiting.empty() || waiting[0].write_number > waited[0].write_number);
    }

    // ---- Clients and messages ----

    [[nodiscard]] bool Holds(const Answered& answer) const {
        return std::ranges::any_of(after.requests(), [&](const Request& request) {
            return request.id == answer.reply->request_id &&
                   request.status == answer.reply->status &&
                   request.client == answer.operation.client &&
                   request.operand() == answer.operation.operand &&
                   request.result_value == answer.reply->value;
        });
    }
    [[nodiscard]] bool Holds(const Messaged& told) const {
        const bool is_sent = told.fate == MessageFate::kSent;
        const Network& with = (is_sent ? after : before).network();
        const Network& without = (is_sent ? before : after).network();
        const auto ends = IsReply(told.type) ? std::pair(id, fact.peer) : std::pair(fact.peer, id);
        if (told.fate == MessageFate::kDelivered &&
            told.is_waiting != after.server(ends.second).paused())
            return false;
        if (told.loss_reason == LossReason::kReceiverDown) return !after.server(ends.second).up();
        return std::ranges::any_of(with.InFlight(), [&](const InFlightMessage* in_flight) {
            const Message& message = in_flight->message;
            const auto* const append = std::get_if<AppendEntries>(&message.body);
            const bool has_entries = append != nullptr && !append->entries.empty();
            return without.Find(in_flight->id) == nullptr && TypeOf(message) == told.type &&
                   std::pair(message.from, message.to) == ends &&
                   fact.first_index == (has_entries ? append->prev_log.index + 1 : 0) &&
                   fact.last_index ==
                       (has_entries ? append->prev_log.index + append->entries.size() : 0);
        });
    }
};

// Of the other kinds, stated_causes_test.cpp checks those that give a cause, outline_truth_test.cpp
// the details, and the rest repeat a single event or command.
template <class Kind>
concept IsClaimed = requires(const StageClaim& claim, const Kind& body) {
    claim.Holds(body);
};

}  // namespace raft::explain::step_truth_test

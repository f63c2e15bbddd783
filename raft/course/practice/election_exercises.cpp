// Question generators about elections: who can win, and whose election timer is reset.

#include <algorithm>
#include <cstddef>
#include <optional>
#include <utility>
#include <vector>

#include "raft/base/check.h"
#include "raft/course/practice/exercise_generators.h"
#include "raft/protocol/configuration.h"
#include "raft/protocol/vote.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/manual_commands.h"
#include "raft/sim/commands/protocol_commands.h"

namespace raft::course::practice {

// ---- Who can win? ----

namespace {

// Returns a server that rejected the candidate because its log was not up-to-date.
std::optional<NodeId> RefuserOf(ScriptDraft& scene, NodeId candidate) {
    for (const NodeId voter : scene.Ids()) {
        const DraftArgs args = {{"V", voter}, {"S", candidate}};
        if (scene.Succeeds("expect refused {V} {S} because log", args)) return voter;
    }
    return std::nullopt;
}

void SayWhyRefused(ScriptDraft& scene, NodeId candidate, NodeId voter) {
    const EntryId candidate_last = scene.LogOf(candidate).last();
    const EntryId voter_last = scene.LogOf(voter).last();
    const DraftArgs args = {{"V", voter},
                            {"S", candidate},
                            {"i", candidate_last.index},
                            {"j", voter_last.index},
                            {"s", candidate_last.term},
                            {"t", voter_last.term}};
    scene.Do("expect refused {V} {S} because log", args).Do("focus log {S} {i} log {V} {j}", args);
    scene.Say(voter_last.term > candidate_last.term
                  ? _("{V} rejects {S}, because its own last log term, {t}, is higher than {s}.")
                  : _("{V} rejects {S}, because the last terms are equal and {V}'s log is longer."),
              args);
}

// Plays one election. It ends as soon as the candidate wins, because a follower that rejects the
// first heartbeat would seem to have refused its vote.
void PlayElection(ScriptDraft& scene, NodeId candidate) {
    constexpr Micros kElectionMilliseconds = 30;
    scene.Do("timeout {S}", {{"S", candidate}});
    if (scene.Fork().Run(kElectionMilliseconds).IsLeader(candidate)) {
        scene.Do("run until {S} leader", {{"S", candidate}});
    } else {
        scene.Run(kElectionMilliseconds);
    }
}

// Starts an election, and a second one if the first term was stale or its votes were taken.
void AskForVotes(ScriptDraft& scene, NodeId server, bool wins) {
    const DraftArgs args = {{"S", server}, {"t", scene.NodeOf(server).current_term() + 1}};
    PlayElection(scene, server);
    if (wins ? scene.IsLeader(server) : RefuserOf(scene, server).has_value()) return;
    scene.Do("focus {S}", args)
        .Say(_("{S} does not win term {t}, and starts another election."), args);
    PlayElection(scene, server);
}

// Lets one server campaign and records the outcome as its scene.
ServerChoice AttemptOf(const ScriptDraft& question_draft, NodeId server, bool wins) {
    ServerChoice attempt{
        .server = server, .is_correct = wins, .refutation_scene = question_draft.Fork()};
    ScriptDraft& scene = attempt.refutation_scene;
    const DraftArg server_arg = {"S", server};
    if (!question_draft.IsUp(server)) {
        scene.Do("focus {S}", {server_arg})
            .Run(20)
            .Do("expect {S} crashed", {server_arg})
            .Say(_("{S} is down, so it cannot request votes."), {server_arg});
        return attempt;
    }
    AskForVotes(scene, server, wins);
    if (wins) {
        scene.Do("expect {S} leader", {server_arg})
            .Do("focus {S}", {server_arg})
            .Say(_("{S} can also be elected. Its log is up-to-date enough for the votes of "
                   "{voters}, which are a majority."),
                 {server_arg, {"voters", PossibleVoters(question_draft, server)}});
    } else {
        scene.Do("expect not {S} leader", {server_arg});
        // A running candidate can lose only because of its log.
        const auto voter = RefuserOf(scene, server);
        RAFT_CHECK(voter.has_value());
        SayWhyRefused(scene, server, *voter);
    }
    return attempt;
}

// Explains who wins, who else could, and why the longest losing log loses.
void SayWhoWins(ScriptDraft& draft, std::vector<NodeId> other_winners, NodeId winner,
                NodeId loser) {
    const EntryId winner_last = draft.LogOf(winner).last();
    std::erase(other_winners, winner);
    const bool up_to_date = std::ranges::all_of(
        other_winners, [&](NodeId id) { return draft.LogOf(id).last() >= winner_last; });
    const DraftArgs args = {{"W", winner},
                            {"L", loser},
                            {"w", winner_last.index},
                            {"l", draft.LogOf(loser).last_index()},
                            {"all", sim::PrintScreenTargets({.servers = other_winners})},
                            {"others", other_winners}};
    AskForVotes(draft, winner, true);
    draft.Do("expect {W} leader", args)
        .Do("focus {W}", args)
        .Say(_("{W} requests votes, and a majority grants them."), args);
    const bool is_plural = other_winners.size() > 1;
    if (!other_winners.empty()) draft.Do("focus {all}", args);
    if (!other_winners.empty() && up_to_date) {
        draft.Say(is_plural
                      ? _("{others} could also win, because their logs are at least as up-to-date.")
                      : _("{others} could also win, because its log is at least as up-to-date."),
                  args);
    } else if (!other_winners.empty()) {
        draft.Say(is_plural
                      ? _("{others} could also win, because their logs are at least as "
                          "up-to-date as those of a majority.")
                      : _("{others} could also win, because its log is at least as up-to-date "
                          "as those of a majority."),
                  args);
    }
    draft.Do("focus log {W} {w} log {L} {l}", args)
        .Say(_("Voters compare the last terms first and then the lengths, so {W}'s "
               "log is more up-to-date than {L}'s."),
             args);
}

void WriteWhoCanWin(QuestionWriter& writer, const ScriptDraft& question_draft) {
    const std::vector<NodeId> ids = question_draft.Ids();
    writer.Ask(
        _("The figure shows all {n} servers of a cluster without a leader. No server crashes or "
          "restarts from now on. Which servers could become the next leader, possibly after "
          "several election timeouts?"),
        {{"n", ids.size()}});
    writer.Show(ids, {Column::kRole, Column::kCurrentTerm});
    writer.Explain(
        _("A server votes only for a candidate whose log is at least as up-to-date as its "
          "own: the later last term wins, and with equal last terms the longer log wins "
          "(§5.4.1). A candidate needs {m} votes, including its own."),
        {{"m", MajorityOf(ids.size())}});
    for (const NodeId id : ids) {
        const std::vector<NodeId> voters = PossibleVoters(question_draft, id);
        writer.Explain(
            question_draft.IsUp(id) ? _("{S} can get {k} ({voters}).") : _("{S} is down."),
            {{"S", id}, {"k", voters.size()}, {"voters", voters}});
    }
}

// Returns whether, with the servers in `running`, the winners have different logs, and neither the
// last term alone, nor currentTerm, nor comparing lengths before last terms separates them from the
// losers. Nor may the losers be exactly the servers with the shortest and the longest logs.
bool NeedsWholeComparison(const ScriptDraft& past, std::vector<NodeId> running) {
    const auto last_of = [&](NodeId id) { return past.LogOf(id).last(); };
    std::ranges::sort(running, {}, last_of);
    const EntryId last_needed = last_of(running[MajorityOf(past.servers().size()) - 1]);
    const auto first_winner = std::ranges::lower_bound(running, last_needed, {}, last_of);
    if (first_winner == running.begin() || last_needed == last_of(running.back())) return false;
    const auto length = [&](NodeId id) { return last_of(id).index; };
    const auto extremes = std::ranges::minmax(running, {}, length);
    const auto is_extreme = [&](NodeId id) {
        return length(id) == length(extremes.min) || length(id) == length(extremes.max);
    };
    if (std::all_of(running.begin(), first_winner, is_extreme) &&
        std::none_of(first_winner, running.end(), is_extreme))
        return false;
    const auto separates = [&](const auto& measure) {
        return AllBelow({running.begin(), first_winner}, {first_winner, running.end()}, measure);
    };
    return !separates([&](NodeId id) { return std::pair(last_of(id).index, last_of(id).term); }) &&
           !separates([&](NodeId id) { return last_of(id).term; }) &&
           !separates([&](NodeId id) { return past.NodeOf(id).current_term(); });
}

// Simulates a history in which, above level 1, the longest log is often not the most up-to-date.
ScriptDraft SimulateDivergentLogs(Rng& rng, ExerciseParams params) {
    ScriptDraft past =
        SimulatePast(rng, params.server_count(), params.level == 1 ? 2 : params.level - 1);
    if (params.level > 1) {
        // One server gets a long log with an old last term.
        const NodeId outsider = rng.Pick(past.Ids());
        SimulateTerm(past, rng, outsider, true);
        if (past.IsLeader(outsider) && past.LogOf(outsider).last_index() < 6)
            ProposeWrites(past, outsider, 1 + rng.Below(2));
        SimulateUnevenTerm(past.Run(20), rng, past.IdsExcept(outsider));
    }
    if (rng.OneIn(2)) SimulateTerm(past, rng, rng.Pick(past.Ids()), false);
    return past;
}

// Returns the servers to crash, or nullopt if no choice that was tried meets `params`.
std::optional<std::vector<NodeId>> DrawCrashes(const ScriptDraft& past, Rng& rng,
                                               ExerciseParams params) {
    std::vector<NodeId> ids = past.Ids();
    for (int attempt = 0; attempt < 8; ++attempt) {
        rng.Shuffle(ids);
        const auto running_end =
            ids.end() - static_cast<std::ptrdiff_t>(rng.Below(ids.size() / 2 + 1));
        // Three servers are too few to defeat all shortcuts at once.
        if (params.level == 1 || params.allows_shortcuts ||
            NeedsWholeComparison(past, {ids.begin(), running_end}))
            return std::vector(running_end, ids.end());
    }
    return std::nullopt;
}

}  // namespace

std::optional<Question> AskWhoCanWin(Rng& rng, ExerciseParams params) {
    ScriptDraft past = SimulateDivergentLogs(rng, params);
    const auto crashed_servers = DrawCrashes(past, rng, params);
    if (AnyLogEmpty(past) || !crashed_servers) return std::nullopt;
    ScriptDraft draft = DraftFromFinalState(std::move(past));
    for (const NodeId id : *crashed_servers) draft.Do(sim::Crash{id});

    const std::vector<NodeId> winners = PossibleLeaders(draft);
    std::vector<NodeId> losers = draft.Ids();
    std::erase_if(losers, [&](NodeId id) { return !draft.IsUp(id) || Contains(winners, id); });
    if (winners.empty() || losers.empty()) return std::nullopt;
    const auto log_length = [&](NodeId id) { return draft.LogOf(id).last_index(); };
    const NodeId winner = std::ranges::min(winners, {}, log_length);
    const NodeId loser = std::ranges::max(losers, {}, log_length);
    const bool length_misleads = log_length(loser) > log_length(winner);
    if (!length_misleads && params.level == 1 && !params.allows_shortcuts) return std::nullopt;

    std::vector<ServerChoice> choices;
    for (const NodeId id : draft.Ids())
        choices.push_back(AttemptOf(draft, id, Contains(winners, id)));
    draft.Do("show ring logs terms")
        .Ask(_("Which running servers can be elected next? Select all that apply."));
    QuestionWriter writer(draft);
    writer.OfferServers(rng, choices);
    WriteWhoCanWin(writer, draft);
    SayWhoWins(draft, winners, winner, loser);
    return writer.Finish();
}

// ---- Whose election timer is reset? ----

namespace {

struct VoteCampaign {
    NodeId candidate{};
    Term term = 0;
};

// Returns how `voter` has judged the candidate's RequestVote in `scene`.
VoteVerdict VerdictIn(ScriptDraft& scene, NodeId candidate, NodeId voter) {
    const DraftArgs args = {{"V", voter}, {"C", candidate}};
    if (scene.Succeeds("expect {V} voted {C}", args)) return VoteVerdict::kGranted;
    if (scene.Succeeds("expect refused {V} {C} because log", args)) return VoteVerdict::kLogBehind;
    return scene.Succeeds("expect refused {V} {C} because vote", args) ? VoteVerdict::kAlreadyVoted
                                                                       : VoteVerdict::kStaleTerm;
}

// Describes the voter's reply to the RequestVote and the effect on its election timer.
void SayReaction(ScriptDraft& scene, const VoteCampaign& campaign, NodeId voter) {
    const DraftArgs args = {{"V", voter},
                            {"C", campaign.candidate},
                            {"t", campaign.term},
                            {"u", scene.NodeOf(voter).current_term()}};
    const VoteVerdict verdict = VerdictIn(scene, campaign.candidate, voter);
    const bool timer_was_reset = voter == campaign.candidate || verdict == VoteVerdict::kGranted;
    scene.Do("focus {V}", args)
        .Do(timer_was_reset ? "expect {V} timer 900ms" : "expect not {V} timer 900ms", args);
    if (voter == campaign.candidate) {
        scene.Say(_("{C} reset its timer when it started the election."), args);
    } else if (verdict == VoteVerdict::kGranted) {
        scene.Say(
            _("{V} votes for {C} and resets its election timer, which gives {C} time to win."),
            args);
    } else if (verdict == VoteVerdict::kLogBehind) {
        SayWhyRefused(scene, campaign.candidate, voter);
        scene.Do("focus {V}", args).Say(_("{V}'s election timer therefore keeps running."), args);
    } else if (verdict == VoteVerdict::kAlreadyVoted) {
        scene.Say(
            _("{V} has already voted in term {t}. It rejects the request, and its timer keeps "
              "running."),
            args);
    } else {
        scene.Say(
            _("{V} is already in term {u}. It rejects the request, and its timer keeps running."),
            args);
    }
}

// Lets an earlier candidate collect the votes of a minority.
void CollectMinorityVotes(ScriptDraft& draft, const std::vector<NodeId>& minority) {
    PartitionOff(draft, minority);
    draft.Do(sim::FireTimeout{minority.front()}).Run(30).Do("heal");
}

// Returns the servers other than the candidate that have already voted in its term.
std::vector<NodeId> AlreadyVoted(const ScriptDraft& draft, const VoteCampaign& campaign) {
    std::vector<NodeId> already_voted = draft.Ids();
    std::erase_if(already_voted, [&](NodeId id) {
        const Node& node = draft.NodeOf(id);
        const bool voted = node.current_term() == campaign.term && node.voted_for().has_value();
        return !voted || id == campaign.candidate;
    });
    return already_voted;
}

void AskWhoElseResets(ScriptDraft& draft, const VoteCampaign& campaign) {
    const std::vector<NodeId> already_voted = AlreadyVoted(draft, campaign);
    const DraftArgs args = {
        {"C", campaign.candidate}, {"t", campaign.term}, {"spent", already_voted}};
    draft.Do("show ring logs timers links terms").Do("focus {C}", args);
    draft.Say(
        already_voted.empty()
            ? _("{C} requests votes for term {t}. No other server has voted in that term yet.")
            : _("{C} requests votes for term {t}. {spent} already voted in that term."),
        args);
    draft.Ask(_("{C} has reset its election timer. Which other servers will reset "
                "theirs? Select all that apply."),
              args);
}

MsgId ExplainVote(VoteVerdict verdict, bool same_last_term) {
    if (verdict == VoteVerdict::kGranted) return _("{V} grants its vote.");
    if (verdict == VoteVerdict::kStaleTerm) return _("{V} refuses: it is in a later term.");
    if (verdict == VoteVerdict::kAlreadyVoted) {
        return _("{V} refuses: it has already voted in term {t}.");
    }
    return same_last_term ? _("{V} refuses: the last terms are equal, and its log is longer.")
                          : _("{V} refuses: its log ends in a later term.");
}

// `after_delivery` is `question_draft` after the RequestVotes have arrived.
void WriteWhoseTimer(QuestionWriter& writer, const ScriptDraft& question_draft,
                     ScriptDraft& after_delivery, const VoteCampaign& campaign) {
    writer.Ask(
        _("{C} has just started an election for term {t}. Its RequestVote is the next message "
          "that each other server receives. Which servers reset their election timers because "
          "of it?"),
        {{"C", campaign.candidate}, {"t", campaign.term}});
    writer.Show(question_draft.Ids(), {Column::kRole, Column::kCurrentTerm, Column::kVotedFor});
    writer.Explain(
        _("A RequestVote resets the timer only if the vote is granted (Figure 2). A higher term "
          "clears votedFor, but does not itself reset the timer."));
    const Term last_term = question_draft.LogOf(campaign.candidate).last().term;
    for (const NodeId id : question_draft.IdsExcept(campaign.candidate)) {
        const Node& voter = question_draft.NodeOf(id);
        const VoteVerdict verdict = VerdictIn(after_delivery, campaign.candidate, id);
        // The paper does not say what happens to the timer of a candidate that only steps down.
        const bool steps_down =
            voter.role() != Role::kFollower && voter.current_term() < campaign.term;
        if (steps_down && verdict != VoteVerdict::kGranted) return writer.OmitMultipleChoice();
        writer.Explain(ExplainVote(verdict, voter.log().last().term == last_term),
                       {{"V", id}, {"t", campaign.term}});
    }
}

// Returns whether comparing only the lengths of the logs misjudges one of `voters`, and comparing
// only their last terms misjudges another.
bool NeedsLengthAndTerm(const ScriptDraft& draft, NodeId candidate,
                        const std::vector<NodeId>& voters) {
    const EntryId candidate_last = draft.LogOf(candidate).last();
    const auto misjudges = [&](auto EntryId::*field) {
        return std::ranges::any_of(voters, [&](NodeId id) {
            const EntryId last = draft.LogOf(id).last();
            return (last <= candidate_last) != (last.*field <= candidate_last.*field);
        });
    };
    return misjudges(&EntryId::index) && misjudges(&EntryId::term);
}

// Returns whether `granters` are simply the voters with the shortest logs, the longest logs or the
// lowest terms.
bool GrantersStandOut(const ScriptDraft& draft, NodeId candidate,
                      const std::vector<NodeId>& granters) {
    std::vector<NodeId> refusers = draft.IdsExcept(candidate);
    std::erase_if(refusers, [&](NodeId id) { return Contains(granters, id); });
    const auto length = [&](NodeId id) { return draft.LogOf(id).last_index(); };
    const auto term = [&](NodeId id) { return draft.NodeOf(id).current_term(); };
    return AllBelow(granters, refusers, length) || AllBelow(refusers, granters, length) ||
           AllBelow(granters, refusers, term);
}

}  // namespace

std::optional<Question> AskWhoseTimer(Rng& rng, ExerciseParams params) {
    ScriptDraft past = SimulateDivergentLogs(rng, params);
    const bool may_be_easy = params.level == 1 || params.allows_shortcuts;
    std::vector<NodeId> candidates = past.Ids();
    std::erase_if(candidates, [&](NodeId id) {
        return !may_be_easy && !NeedsLengthAndTerm(past, id, past.Ids());
    });
    if (AnyLogEmpty(past) || candidates.empty()) return std::nullopt;
    const NodeId candidate = rng.Pick(candidates);
    ScriptDraft draft = DraftFromFinalState(std::move(past));
    for (const NodeId id : draft.Ids()) draft.Do(sim::SetFixedTimeout{id, kSecond});
    draft.Do("release timers");  // Only a running timer shows that it was reset.
    std::vector<NodeId> order = draft.IdsExcept(candidate);
    rng.Shuffle(order);
    order.resize(MajorityOf(draft.servers().size()) - 1);
    if (params.outcome_selector % 3 > 0) CollectMinorityVotes(draft, order);
    draft.Run(500).Do(sim::FireTimeout{candidate}).Run(6);
    const VoteCampaign campaign{candidate, draft.NodeOf(candidate).current_term()};
    const std::vector<NodeId> already_voted = AlreadyVoted(draft, campaign);
    std::vector<NodeId> free_voters = draft.IdsExcept(candidate);
    std::erase_if(free_voters, [&](NodeId id) {
        return Contains(already_voted, id) || draft.NodeOf(id).current_term() > campaign.term;
    });
    if (!may_be_easy && !NeedsLengthAndTerm(draft, candidate, free_voters)) return std::nullopt;

    constexpr Micros kDeliveryMs = 13;  // The requests have then arrived, but no reply has.
    ScriptDraft after_delivery = draft.Fork();
    after_delivery.Run(kDeliveryMs);
    std::vector<ServerChoice> choices;
    for (const NodeId id : draft.Ids()) {
        const bool timer_was_reset = after_delivery.Succeeds("expect {V} timer 900ms", {{"V", id}});
        choices.push_back({.server = id,
                           .is_correct = timer_was_reset && id != candidate,
                           .in_multiple_choice = id != candidate,
                           .refutation_scene = after_delivery});
        SayReaction(choices.back().refutation_scene, campaign, id);
    }
    const std::vector<NodeId> granters = CorrectServers(choices);
    if (granters.empty() || granters.size() + 1 == choices.size()) return std::nullopt;
    if (!may_be_easy && GrantersStandOut(draft, candidate, granters)) return std::nullopt;
    // A server that has already voted is easy to judge. Higher levels need a rejection for another
    // reason.
    std::vector<NodeId> refusers = draft.IdsExcept(candidate);
    std::erase_if(refusers,
                  [&](NodeId id) { return Contains(granters, id) || Contains(already_voted, id); });
    if (refusers.empty() && params.level > 1) return std::nullopt;

    AskWhoElseResets(draft, campaign);
    QuestionWriter writer(draft);
    writer.OfferServers(rng, choices);
    WriteWhoseTimer(writer, draft, after_delivery, campaign);
    draft.Run(kDeliveryMs);
    for (const NodeId id : granters) draft.Do("expect {V} timer 900ms", {{"V", id}});
    draft.Do("focus {all}", {{"all", sim::PrintScreenTargets({.servers = granters})}})
        .Say(granters.size() == 1 ? _("{names} votes for {C} and resets its timer.")
                                  : _("{names} vote for {C} and reset their timers."),
             {{"names", granters}, {"C", candidate}});
    SayReaction(draft, campaign, refusers.empty() ? already_voted.front() : refusers.front());
    return writer.Finish();
}

}  // namespace raft::course::practice

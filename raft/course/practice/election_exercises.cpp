// Exercise generators about elections: who can win, and whose election timer is reset.

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "raft/base/check.h"
#include "raft/course/practice/exercise_generators.h"
#include "raft/protocol/configuration.h"
#include "raft/sim/script/fault_commands.h"
#include "raft/sim/script/manual_commands.h"
#include "raft/sim/script/protocol_commands.h"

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
    const EntryId last = scene.LogOf(candidate).last();
    const EntryId better = scene.LogOf(voter).last();
    const DraftArgs args = {{"V", voter},        {"S", candidate}, {"i", last.index},
                            {"j", better.index}, {"s", last.term}, {"t", better.term}};
    scene.Do("expect refused {V} {S} because log", args).Do("focus log {S} {i} log {V} {j}", args);
    if (better.term > last.term) {
        scene.Do(SayScriptLine(
                     _("{V} rejects {S}, because its own last log term, {t}, is higher than {s}.")),
                 args);
    } else {
        scene.Do(SayScriptLine(_(
                     "{V} rejects {S}, because the last terms are equal and {V}'s log is longer.")),
                 args);
    }
}

// Starts an election, and a second one if the first term was stale or its votes were taken.
void AskForVotes(ScriptDraft& scene, NodeId server, bool wins) {
    const DraftArgs args = {{"S", server}, {"t", scene.Of(server).current_term() + 1}};
    scene.Do("timeout {S}", args).Run(30);
    if (wins ? scene.Leads(server) : RefuserOf(scene, server).has_value()) return;
    scene.Do("focus {S}", args)
        .Do(SayScriptLine(_("{S} does not win term {t}, and starts another election.")), args)
        .Do("timeout {S}", args)
        .Run(30);
}

// Lets one server campaign and records the outcome as its scene.
ServerChoice AttemptOf(const ScriptDraft& asked, NodeId server) {
    ServerChoice attempt{.server = server, .scene = asked.Fork()};
    ScriptDraft& scene = attempt.scene;
    const DraftArg name = {"S", server};
    if (!asked.Up(server)) {
        scene.Do("focus {S}", {name})
            .Run(20)
            .Do("expect {S} crashed", {name})
            .Do(SayScriptLine(_("{S} is down, so it cannot request votes.")), {name});
        return attempt;
    }
    ScriptDraft judge = asked.Fork();
    attempt.belongs = CampaignAndWin(judge, server);
    AskForVotes(scene, server, attempt.belongs);
    if (attempt.belongs) {
        scene.Do("expect {S} leader", {name})
            .Do("focus {S}", {name})
            .Do(SayScriptLine(_("{S} can also be elected.")), {name});
    } else {
        scene.Do("expect not {S} leader", {name});
        // Nobody loses for another reason.
        const auto voter = RefuserOf(scene, server);
        RAFT_CHECK(voter.has_value());
        SayWhyRefused(scene, server, *voter);
    }
    return attempt;
}

// Explains who wins, who else could, and why the longest losing log loses.
void SayWhoWins(ScriptDraft& draft, const std::vector<ServerChoice>& attempts, NodeId winner,
                NodeId loser) {
    const EntryId last = draft.LogOf(winner).last();
    std::vector<NodeId> others;
    bool as_good = true;
    for (const ServerChoice& each : attempts) {
        if (!each.belongs || each.server == winner) continue;
        others.push_back(each.server);
        as_good = as_good && draft.LogOf(each.server).last() >= last;
    }
    const DraftArgs args = {{"W", winner},
                            {"L", loser},
                            {"w", last.index},
                            {"l", draft.LogOf(loser).last_index()},
                            {"all", sim::PrintScreenTargets({.servers = others})},
                            {"others", others}};
    AskForVotes(draft, winner, true);
    draft.Do("expect {W} leader", args)
        .Do("focus {W}", args)
        .Do(SayScriptLine(_("{W} requests votes, and a majority grants them.")), args);
    if (!others.empty()) {
        draft.Do("focus {all}", args)
            .Do(as_good
                    ? SayScriptLine(others.size() > 1 ? _("{others} could also win, because their "
                                                          "logs are at least as up-to-date.")
                                                      : _("{others} could also win, because its "
                                                          "log is at least as up-to-date."))
                    : SayScriptLine(others.size() > 1
                                        ? _("{others} could also win, because their logs are at "
                                            "least as up-to-date as those of a majority.")
                                        : _("{others} could also win, because its log is at least "
                                            "as up-to-date as those of a majority.")),
                args);
    }
    draft.Do("focus log {W} {w} log {L} {l}", args)
        .Do(SayScriptLine(_("Voters compare the last terms first and then the lengths, so {W}'s "
                            "log is more up-to-date than {L}'s.")),
            args);
}

}  // namespace

std::optional<ScriptDraft> AskWhoCanWin(Rng& rng, ExerciseParams params) {
    const std::size_t servers = params.servers();
    ScriptDraft draft = BeginAfter(SimulatePast(rng, servers, 1 + params.level + rng.Below(2)));
    if (AnyLogEmpty(draft)) return std::nullopt;
    std::vector<NodeId> order = draft.Ids();
    rng.Shuffle(order);
    const std::size_t off = rng.Below(servers - MajorityOf(draft.servers().size()) + 1);
    for (std::size_t i = 0; i < off; ++i) draft.Do(sim::Crash{order[i]});

    std::vector<ServerChoice> attempts;
    for (const NodeId id : draft.Ids()) attempts.push_back(AttemptOf(draft, id));
    const auto length = [&](const ServerChoice& each) {
        return draft.LogOf(each.server).last_index();
    };
    const ServerChoice* winner = nullptr;  // The one with the shortest log.
    const ServerChoice* loser = nullptr;   // The one with the longest.
    for (const ServerChoice& each : attempts) {
        if (each.belongs && (winner == nullptr || length(each) < length(*winner))) winner = &each;
        if (each.belongs || !draft.Up(each.server)) continue;
        if (loser == nullptr || length(each) > length(*loser)) loser = &each;
    }
    if (winner == nullptr || loser == nullptr) return std::nullopt;
    // Prefer cases in which the log length is misleading.
    if (length(*loser) <= length(*winner) && params.outcome % 4 > 0) return std::nullopt;

    draft.Do("show ring logs terms")
        .Do(AskScriptLine(_("Which servers can be elected next? Select all that apply.")));
    WriteChoicesOfSets(draft, rng, attempts);
    SayWhoWins(draft, attempts, winner->server, loser->server);
    return draft;
}

// ---- Whose timer starts afresh? ----

namespace {

struct VoteCampaign {
    NodeId candidate{};
    Term term = 0;
};

// Describes the voter's reply to the RequestVote and the effect on its election timer.
void SayReaction(ScriptDraft& scene, const VoteCampaign& appeal, NodeId voter) {
    const DraftArgs args = {{"V", voter},
                            {"C", appeal.candidate},
                            {"t", appeal.term},
                            {"u", scene.Of(voter).current_term()}};
    scene.Do("focus {V}", args);
    if (voter == appeal.candidate) {
        scene.Do("expect {V} timer 900ms", args)
            .Do(SayScriptLine(_("{C} reset its timer when it started the election.")), args);
        return;
    }
    if (scene.Succeeds("expect {V} voted {C}", args)) {
        scene.Do("expect {V} timer 900ms", args)
            .Do(SayScriptLine(_("{V} votes for {C} and resets its election timer, which gives {C} "
                                "time to win.")),
                args);
        return;
    }
    scene.Do("expect not {V} timer 900ms", args);
    if (scene.Succeeds("expect refused {V} {C} because log", args)) {
        SayWhyRefused(scene, appeal.candidate, voter);
        scene.Do("focus {V}", args)
            .Do(SayScriptLine(_("{V}'s election timer therefore keeps running.")), args);
    } else if (scene.Succeeds("expect refused {V} {C} because vote", args)) {
        scene.Do(SayScriptLine(_("{V} has already voted in term {t}. It rejects the request, and "
                                 "its timer keeps running.")),
                 args);
    } else {
        scene.Do(SayScriptLine(_("{V} is already in term {u}. It rejects the request, and its "
                                 "timer keeps running.")),
                 args);
    }
}

// Lets an earlier candidate collect the votes of a minority.
void SpendVotes(ScriptDraft& draft, const std::vector<NodeId>& near) {
    PartitionOff(draft, near);
    draft.Do(sim::FireTimeout{near.front()}).Run(30).Do("heal");
}

// Returns the servers other than the candidate that have already voted in its term.
std::vector<NodeId> SpentIn(const ScriptDraft& draft, const VoteCampaign& appeal) {
    std::vector<NodeId> spent = draft.Ids();
    std::erase_if(spent, [&](NodeId id) {
        const Node& node = draft.Of(id);
        const bool voted = node.current_term() == appeal.term && node.voted_for().has_value();
        return !voted || id == appeal.candidate;
    });
    return spent;
}

void AskWhoElseWaits(ScriptDraft& draft, const VoteCampaign& appeal) {
    const std::vector<NodeId> spent = SpentIn(draft, appeal);
    const DraftArgs args = {{"C", appeal.candidate}, {"t", appeal.term}, {"spent", spent}};
    draft.Do("show ring logs timers links terms").Do("focus {C}", args);
    if (spent.empty()) {
        draft.Do(
            SayScriptLine(
                _("{C} requests votes for term {t}. No other server has voted in that term yet.")),
            args);
    } else {
        draft.Do(SayScriptLine(
                     _("{C} requests votes for term {t}. {spent} already voted in that term.")),
                 args);
    }
    draft.Do(AskScriptLine(_("{C} has reset its election timer. Which other servers will reset "
                             "theirs? Select all that apply.")),
             args);
}

}  // namespace

std::optional<ScriptDraft> AskWhoseTimer(Rng& rng, ExerciseParams params) {
    ScriptDraft draft = BeginAfter(SimulatePast(rng, params.servers(), 1 + params.level));
    if (AnyLogEmpty(draft)) return std::nullopt;
    std::vector<NodeId> order = draft.Ids();
    for (const NodeId id : order) draft.Do(sim::SetFixedTimeout{id, kSecond});
    rng.Shuffle(order);
    const NodeId candidate = order.back();
    order.pop_back();
    order.resize(MajorityOf(draft.servers().size()) - 1);
    if (params.outcome % 3 > 0) SpendVotes(draft, order);
    draft.Run(500).Do(sim::FireTimeout{candidate}).Run(6);
    const VoteCampaign appeal{candidate, draft.Of(candidate).current_term()};

    std::vector<ServerChoice> parts;
    for (const NodeId id : draft.Ids()) {
        ServerChoice part{.server = id, .scene = draft.Fork()};
        part.scene.Run(15);
        part.belongs =
            id != candidate && part.scene.Succeeds("expect {V} timer 900ms", {{"V", id}});
        SayReaction(part.scene, appeal, id);
        parts.push_back(std::move(part));
    }
    const std::vector<NodeId> waiting = CorrectServers(parts);
    if (waiting.empty() || waiting.size() + 1 == parts.size()) return std::nullopt;
    // Servers named as having voted are easy. Higher levels need one that rejects for another
    // reason.
    const std::vector<NodeId> spent = SpentIn(draft, appeal);
    const auto refuses = [&](const ServerChoice& part) {
        return !part.belongs && part.server != candidate && !Contains(spent, part.server);
    };
    auto refuser = std::find_if(parts.begin(), parts.end(), refuses);
    if (refuser == parts.end() && params.level > 1) return std::nullopt;
    if (refuser == parts.end()) {
        refuser = std::find_if(parts.begin(), parts.end(), [&](const ServerChoice& part) {
            return part.server == spent.front();
        });
    }

    AskWhoElseWaits(draft, appeal);
    WriteChoicesOfSets(draft, rng, parts);
    draft.Run(15);
    for (const NodeId id : waiting) draft.Do("expect {V} timer 900ms", {{"V", id}});
    const bool one = waiting.size() == 1;
    draft.Do("focus {all}", {{"all", sim::PrintScreenTargets({.servers = waiting})}})
        .Do(SayScriptLine(one ? _("{names} votes for {C} and resets its timer.")
                              : _("{names} vote for {C} and reset their timers.")),
            {{"names", waiting}, {"C", candidate}});
    SayReaction(draft, appeal, refuser->server);
    return draft;
}

}  // namespace raft::course::practice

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
        scene.Do(SayScriptLine(_("{V} says no to {S}: last term {t} beats {s}.")), args);
    } else {
        scene.Do(SayScriptLine(_("{V} says no to {S}: same last term, but {V}'s log is longer.")),
                 args);
    }
}

// Starts an election, and a second one if the first term was stale or its votes were taken.
void AskForVotes(ScriptDraft& scene, NodeId server, bool wins) {
    const DraftArgs args = {{"S", server}, {"t", scene.Of(server).current_term() + 1}};
    scene.Do("timeout {S}", args).Run(30);
    if (wins ? scene.Leads(server) : RefuserOf(scene, server).has_value()) return;
    scene.Do("focus {S}", args)
        .Do(SayScriptLine(_("Term {t} is over. {S} asks again.")), args)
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
            .Do(SayScriptLine(_("{S} is off. It cannot ask for votes.")), {name});
        return attempt;
    }
    ScriptDraft judge = asked.Fork();
    attempt.belongs = CampaignAndWin(judge, server);
    AskForVotes(scene, server, attempt.belongs);
    if (attempt.belongs) {
        scene.Do("expect {S} leader", {name})
            .Do("focus {S}", {name})
            .Do(SayScriptLine(_("{S} asks, and wins, too.")), {name});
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
        .Do(SayScriptLine(_("{W} asks, and a majority says yes.")), args);
    if (!others.empty()) {
        draft.Do("focus {all}", args)
            .Do(as_good
                    ? SayScriptLine(others.size() > 1
                                        ? _("{others} could, too: their logs are as good.")
                                        : _("{others} could, too: its log is as good."))
                    : SayScriptLine(
                          others.size() > 1
                              ? _("{others} could, too: their logs are good enough for a majority.")
                              : _("{others} could, too: its log is good enough for a majority.")),
                args);
    }
    draft.Do("focus log {W} {w} log {L} {l}", args)
        .Do(SayScriptLine(_("Last terms are compared first, then lengths: {W} beats {L}.")), args);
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
        .Do(AskScriptLine(_("Who can be the next leader? Click all who can.")));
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
            .Do(SayScriptLine(_("{C} started its timer when it asked.")), args);
        return;
    }
    if (scene.Succeeds("expect {V} voted {C}", args)) {
        scene.Do("expect {V} timer 900ms", args)
            .Do(SayScriptLine(_("{V} votes for {C}, and waits afresh: {C} gets time to win.")),
                args);
        return;
    }
    scene.Do("expect not {V} timer 900ms", args);
    if (scene.Succeeds("expect refused {V} {C} because log", args)) {
        SayWhyRefused(scene, appeal.candidate, voter);
        scene.Do("focus {V}", args).Do(SayScriptLine(_("So {V}'s timer runs on.")), args);
    } else if (scene.Succeeds("expect refused {V} {C} because vote", args)) {
        scene.Do(SayScriptLine(
                     _("{V} has voted in term {t} before. It says no, and its timer runs on.")),
                 args);
    } else {
        scene.Do(SayScriptLine(_("{V} is in term {u} already. It says no, and its timer runs on.")),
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
        draft.Do(SayScriptLine(_("{C} asks for votes in term {t}. Nobody has voted in it yet.")),
                 args);
    } else {
        draft.Do(SayScriptLine(_("{C} asks for votes in term {t}. {spent} voted in it before.")),
                 args);
    }
    draft.Do(AskScriptLine(_("{C} starts its timer afresh. Who else will? Click all who will.")),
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
        .Do(SayScriptLine(one ? _("{names} votes for {C}, and waits afresh.")
                              : _("{names} vote for {C}, and wait afresh.")),
            {{"names", waiting}, {"C", candidate}});
    SayReaction(draft, appeal, refuser->server);
    return draft;
}

}  // namespace raft::course::practice

// Exercise generators about elections: who can win, and whose election timer is reset.

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "raft/check.h"
#include "raft/configuration.h"
#include "raft/course/practice/kinds.h"
#include "raft/sim/language/fault_commands.h"
#include "raft/sim/language/hand_commands.h"
#include "raft/sim/language/protocol_commands.h"

namespace raft::sim::practice {

// ---- Who can win? ----

namespace {

// Returns a server that rejected the candidate because its log was not up-to-date.
std::optional<NodeId> RefuserOf(Draft& scene, NodeId candidate) {
    for (const NodeId voter : scene.Ids()) {
        const Blanks blanks = {{"V", voter}, {"S", candidate}};
        if (scene.Obeys("expect refused {V} {S} because log", blanks)) return voter;
    }
    return std::nullopt;
}

void SayWhyRefused(Draft& scene, NodeId candidate, NodeId voter) {
    const EntryId last = scene.LogOf(candidate).last();
    const EntryId better = scene.LogOf(voter).last();
    const Blanks blanks = {{"V", voter},        {"S", candidate}, {"i", last.index},
                           {"j", better.index}, {"s", last.term}, {"t", better.term}};
    scene.Do("expect refused {V} {S} because log", blanks)
        .Do("focus log {S} {i} log {V} {j}", blanks);
    if (better.term > last.term) {
        scene.Do(Says(_("{V} says no to {S}: last term {t} beats {s}.")), blanks);
    } else {
        scene.Do(Says(_("{V} says no to {S}: same last term, but {V}'s log is longer.")), blanks);
    }
}

// Starts an election, and a second one if the first term was stale or its votes were taken.
void AskForVotes(Draft& scene, NodeId server, bool wins) {
    const Blanks blanks = {{"S", server}, {"t", scene.Of(server).current_term() + 1}};
    scene.Do("timeout {S}", blanks).Run(30);
    if (wins ? scene.Leads(server) : RefuserOf(scene, server).has_value()) return;
    scene.Do("focus {S}", blanks)
        .Do(Says(_("Term {t} is over. {S} asks again.")), blanks)
        .Do("timeout {S}", blanks)
        .Run(30);
}

// Lets one server campaign and records the outcome as its scene.
Part AttemptOf(const Draft& asked, NodeId server) {
    Part attempt{.server = server, .scene = asked.GoOn()};
    Draft& scene = attempt.scene;
    const Blank name = {"S", server};
    if (!asked.Up(server)) {
        scene.Do("focus {S}", {name})
            .Run(20)
            .Do("expect {S} crashed", {name})
            .Do(Says(_("{S} is off. It cannot ask for votes.")), {name});
        return attempt;
    }
    Draft judge = asked.GoOn();
    attempt.belongs = StandsAndWins(judge, server);
    AskForVotes(scene, server, attempt.belongs);
    if (attempt.belongs) {
        scene.Do("expect {S} leader", {name})
            .Do("focus {S}", {name})
            .Do(Says(_("{S} asks, and wins, too.")), {name});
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
void SayWhoWins(Draft& draft, const std::vector<Part>& attempts, NodeId winner, NodeId loser) {
    const EntryId last = draft.LogOf(winner).last();
    std::vector<NodeId> others;
    bool as_good = true;
    for (const Part& each : attempts) {
        if (!each.belongs || each.server == winner) continue;
        others.push_back(each.server);
        as_good = as_good && draft.LogOf(each.server).last() >= last;
    }
    const Blanks blanks = {{"W", winner},
                           {"L", loser},
                           {"w", last.index},
                           {"l", draft.LogOf(loser).last_index()},
                           {"all", PrintThings({.servers = others})},
                           {"others", others}};
    AskForVotes(draft, winner, true);
    draft.Do("expect {W} leader", blanks)
        .Do("focus {W}", blanks)
        .Do(Says(_("{W} asks, and a majority says yes.")), blanks);
    if (!others.empty()) {
        draft.Do("focus {all}", blanks)
            .Do(as_good
                    ? Says(others.size() > 1 ? _("{others} could, too: their logs are as good.")
                                             : _("{others} could, too: its log is as good."))
                    : Says(
                          others.size() > 1
                              ? _("{others} could, too: their logs are good enough for a majority.")
                              : _("{others} could, too: its log is good enough for a majority.")),
                blanks);
    }
    draft.Do("focus log {W} {w} log {L} {l}", blanks)
        .Do(Says(_("Last terms are compared first, then lengths: {W} beats {L}.")), blanks);
}

}  // namespace

std::optional<Draft> AskWhoCanWin(Luck& luck, Wish wish) {
    const std::size_t servers = wish.servers();
    Draft draft = BeginAfter(LiveThrough(luck, servers, 1 + wish.level + luck.Below(2)));
    if (AnyLogEmpty(draft)) return std::nullopt;
    std::vector<NodeId> order = draft.Ids();
    luck.Shuffle(order);
    const std::size_t off = luck.Below(servers - MajorityOf(draft.servers().size()) + 1);
    for (std::size_t i = 0; i < off; ++i) draft.Do(Crash{order[i]});

    std::vector<Part> attempts;
    for (const NodeId id : draft.Ids()) attempts.push_back(AttemptOf(draft, id));
    const auto length = [&](const Part& each) { return draft.LogOf(each.server).last_index(); };
    const Part* winner = nullptr;  // The one with the shortest log.
    const Part* loser = nullptr;   // The one with the longest.
    for (const Part& each : attempts) {
        if (each.belongs && (winner == nullptr || length(each) < length(*winner))) winner = &each;
        if (each.belongs || !draft.Up(each.server)) continue;
        if (loser == nullptr || length(each) > length(*loser)) loser = &each;
    }
    if (winner == nullptr || loser == nullptr) return std::nullopt;
    // Prefer cases in which the log length is misleading.
    if (length(*loser) <= length(*winner) && wish.outcome % 4 > 0) return std::nullopt;

    draft.Do("show ring logs terms").Do(Asks(_("Who can be the next leader? Click all who can.")));
    WriteChoicesOfSets(draft, luck, attempts);
    SayWhoWins(draft, attempts, winner->server, loser->server);
    return draft;
}

// ---- Whose timer starts afresh? ----

namespace {

struct Appeal {
    NodeId candidate{};
    Term term = 0;
};

// Describes the voter's reply to the RequestVote and the effect on its election timer.
void SayReaction(Draft& scene, const Appeal& appeal, NodeId voter) {
    const Blanks blanks = {{"V", voter},
                           {"C", appeal.candidate},
                           {"t", appeal.term},
                           {"u", scene.Of(voter).current_term()}};
    scene.Do("focus {V}", blanks);
    if (voter == appeal.candidate) {
        scene.Do("expect {V} timer 900ms", blanks)
            .Do(Says(_("{C} started its timer when it asked.")), blanks);
        return;
    }
    if (scene.Obeys("expect {V} voted {C}", blanks)) {
        scene.Do("expect {V} timer 900ms", blanks)
            .Do(Says(_("{V} votes for {C}, and waits afresh: {C} gets time to win.")), blanks);
        return;
    }
    scene.Do("expect not {V} timer 900ms", blanks);
    if (scene.Obeys("expect refused {V} {C} because log", blanks)) {
        SayWhyRefused(scene, appeal.candidate, voter);
        scene.Do("focus {V}", blanks).Do(Says(_("So {V}'s timer runs on.")), blanks);
    } else if (scene.Obeys("expect refused {V} {C} because vote", blanks)) {
        scene.Do(Says(_("{V} has voted in term {t} before. It says no, and its timer runs on.")),
                 blanks);
    } else {
        scene.Do(Says(_("{V} is in term {u} already. It says no, and its timer runs on.")), blanks);
    }
}

// Lets an earlier candidate collect the votes of a minority.
void SpendVotes(Draft& draft, const std::vector<NodeId>& near) {
    PartFrom(draft, near);
    draft.Do(FireTimeout{near.front()}).Run(30).Do("heal");
}

// Returns the servers other than the candidate that have already voted in its term.
std::vector<NodeId> SpentIn(const Draft& draft, const Appeal& appeal) {
    std::vector<NodeId> spent = draft.Ids();
    std::erase_if(spent, [&](NodeId id) {
        const Node& node = draft.Of(id);
        const bool voted = node.current_term() == appeal.term && node.voted_for().has_value();
        return !voted || id == appeal.candidate;
    });
    return spent;
}

void AskWhoElseWaits(Draft& draft, const Appeal& appeal) {
    const std::vector<NodeId> spent = SpentIn(draft, appeal);
    const Blanks blanks = {{"C", appeal.candidate}, {"t", appeal.term}, {"spent", spent}};
    draft.Do("show ring logs timers links terms").Do("focus {C}", blanks);
    if (spent.empty()) {
        draft.Do(Says(_("{C} asks for votes in term {t}. Nobody has voted in it yet.")), blanks);
    } else {
        draft.Do(Says(_("{C} asks for votes in term {t}. {spent} voted in it before.")), blanks);
    }
    draft.Do(Asks(_("{C} starts its timer afresh. Who else will? Click all who will.")), blanks);
}

}  // namespace

std::optional<Draft> AskWhoseTimer(Luck& luck, Wish wish) {
    Draft draft = BeginAfter(LiveThrough(luck, wish.servers(), 1 + wish.level));
    if (AnyLogEmpty(draft)) return std::nullopt;
    std::vector<NodeId> order = draft.Ids();
    for (const NodeId id : order) draft.Do(FixTimer{id, kSecond});
    luck.Shuffle(order);
    const NodeId candidate = order.back();
    order.pop_back();
    order.resize(MajorityOf(draft.servers().size()) - 1);
    if (wish.outcome % 3 > 0) SpendVotes(draft, order);
    draft.Run(500).Do(FireTimeout{candidate}).Run(6);
    const Appeal appeal{candidate, draft.Of(candidate).current_term()};

    std::vector<Part> parts;
    for (const NodeId id : draft.Ids()) {
        Part part{.server = id, .scene = draft.GoOn()};
        part.scene.Run(15);
        part.belongs = id != candidate && part.scene.Obeys("expect {V} timer 900ms", {{"V", id}});
        SayReaction(part.scene, appeal, id);
        parts.push_back(std::move(part));
    }
    const std::vector<NodeId> waiting = Belonging(parts);
    if (waiting.empty() || waiting.size() + 1 == parts.size()) return std::nullopt;
    // Servers named as having voted are easy. Higher levels need one that rejects for another
    // reason.
    const std::vector<NodeId> spent = SpentIn(draft, appeal);
    const auto refuses = [&](const Part& part) {
        return !part.belongs && part.server != candidate && !Contains(spent, part.server);
    };
    auto refuser = std::find_if(parts.begin(), parts.end(), refuses);
    if (refuser == parts.end() && wish.level > 1) return std::nullopt;
    if (refuser == parts.end()) {
        refuser = std::find_if(parts.begin(), parts.end(),
                               [&](const Part& part) { return part.server == spent.front(); });
    }

    AskWhoElseWaits(draft, appeal);
    WriteChoicesOfSets(draft, luck, parts);
    draft.Run(15);
    for (const NodeId id : waiting) draft.Do("expect {V} timer 900ms", {{"V", id}});
    const bool one = waiting.size() == 1;
    draft.Do("focus {all}", {{"all", PrintThings({.servers = waiting})}})
        .Do(Says(one ? _("{names} votes for {C}, and waits afresh.")
                     : _("{names} vote for {C}, and wait afresh.")),
            {{"names", waiting}, {"C", candidate}});
    SayReaction(draft, appeal, refuser->server);
    return draft;
}

}  // namespace raft::sim::practice

// Exercise generators about state lost in a crash, unanswered requests and stale reads.

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/configuration.h"
#include "raft/course/practice/kinds.h"
#include "raft/sim/language/fault_commands.h"
#include "raft/sim/language/protocol_commands.h"

namespace raft::sim::practice {

// ---- What does a crash lose? ----

namespace {

// A server's state after a restart, actual or as a student might expect it.
struct Remembered {
    std::optional<NodeId> vote{};
    Index commit = 0;
    std::vector<Entry> log{};
};

Remembered MemoryOf(const Draft& draft, NodeId id) {
    return {draft.Of(id).voted_for(), draft.Of(id).commit_index(), EntriesOf(draft.LogOf(id))};
}

void CrashAndReturn(Draft& draft, NodeId server) {
    draft.Do(Crash{server})
        .Run(20)
        .Do(SetServerFsync{server, {kMillisecond, kMillisecond}})
        .Do(Restart{server});
}

// Scene: the server forgets its vote and a rival wins the same term. nullopt if no rival can.
std::optional<Draft> PlayVoteForgotten(const Draft& asked, NodeId server, NodeId leader,
                                       const std::vector<NodeId>& far) {
    const Term term = asked.Of(leader).current_term();
    Draft scene = asked.GoOn();
    CrashAndReturn(scene, server);
    scene.Do(Pause{server}).Do("edit {F} vote none", {{"F", server}}).Do(Resume{server});
    std::vector<NodeId> side = far;
    side.push_back(server);
    PartFrom(scene, side);
    for (const NodeId rival : far) {
        Draft next = scene;
        while (next.Of(rival).current_term() < term) next.Do(FireTimeout{rival}).Run(30);
        if (!next.Leads(rival) || next.Of(rival).current_term() != term) continue;
        next.Do("expect violation \"Election Safety\"")
            .Do("focus {L} {C}", {{"L", leader}, {"C", rival}})
            .Do(Says(_("Suppose {F} forgets its vote, and votes again: two leaders in term {t}.")),
                {{"F", server}, {"t", term}});
        return next;
    }
    return std::nullopt;
}

// Scene: the server loses commitIndex and learns it again from the leader.
Draft PlayCommitForgotten(const Draft& asked, NodeId server, NodeId leader) {
    Draft scene = asked.GoOn();
    const Blanks blanks = {
        {"F", server}, {"L", leader}, {"c", asked.Of(leader).commit_index()}, {"none", 1}};
    CrashAndReturn(scene, server);
    scene.Do("expect not {F} commit {none}", blanks)
        .Do("focus {F}", blanks)
        .Do(Says(_("{F} is back. What is committed was never on its disk.")), blanks)
        .Do("run until {F} commit {c}", blanks)
        .Do(Says(_("No harm: {L} tells it again.")), blanks);
    return scene;
}

// Scene: the server restarts with exactly the persisted entries, committed or not.
Draft PlayLogKept(const Draft& asked, NodeId server) {
    Draft scene = asked.GoOn();
    const Log& log = asked.LogOf(server);
    CrashAndReturn(scene, server);
    const bool lost = scene.LogOf(server).last_index() < log.last_index();
    const Blanks blanks = {{"F", server},
                           {"log", TermsOf(EntriesOf(scene.LogOf(server)))},
                           {"e", Spoken(log.At(log.last_index()))}};
    scene.Do("expect log {F} {log}", blanks)
        .Do("focus {F}", blanks)
        .Do(lost ? Says(_("{e} never reached the disk. {F} comes back without it."))
                 : Says(_("{F} still has {e}. A disk keeps entries, committed or not.")),
            blanks);
    return scene;
}

// Each of the three fields is right in two choices, so the answer cannot be guessed by counting.
void WriteMemories(Draft& draft, Luck& luck, const Remembered& back, const Remembered& believed) {
    const auto choice = [](const Remembered& each, std::string_view verdict) {
        const Blanks blanks = {{"V", each.vote ? PrintServer(*each.vote) : ""},
                               {"c", each.commit},
                               {"log", TermsOf(each.log)},
                               {"verdict", std::string(verdict)}};
        return Filled(each.vote
                          ? Worded("choice {text} {verdict}", _("Voted {V}, commit {c}, {log}"))
                          : Worded("choice {text} {verdict}", _("No vote, commit {c}, {log}")),
                      blanks);
    };
    std::vector<std::string> lines = {
        choice(back, "right"),
        choice({std::nullopt, believed.commit, back.log}, "wrong shows \"what is committed\""),
        choice({back.vote, believed.commit, believed.log}, "wrong shows \"the log\""),
        choice({std::nullopt, back.commit, believed.log}, "wrong shows \"the vote\""),
    };
    luck.Shuffle(lines);
    for (const std::string& line : lines) draft.Do(line);
}

}  // namespace

std::optional<Draft> AskWhatACrashLoses(Luck& luck, Wish wish) {
    Draft draft = BeginAfter(LiveThrough(luck, wish.servers(), 1 + wish.level));
    std::vector<NodeId> near = draft.Ids();
    luck.Shuffle(near);
    const auto majority = static_cast<std::ptrdiff_t>(MajorityOf(near.size()));
    const std::vector<NodeId> far(near.begin() + majority, near.end());
    near.resize(static_cast<std::size_t>(majority));
    const NodeId leader = near[0];
    const NodeId server = near[1];
    PartFrom(draft, near);
    if (!StandsAndWins(draft, leader)) return std::nullopt;
    draft.Run(150);
    const bool slow = wish.outcome % 2 == 0;  // The entry has not reached the disk yet.
    if (slow) {
        draft.Do(SetServerFsync{server, {60 * kSecond, 60 * kSecond}});
        LetWrite(draft, leader, 1);
        draft.Run(40);
    }
    const Remembered now = MemoryOf(draft, server);
    Draft later = draft.GoOn();
    CrashAndReturn(later, server);
    const Remembered back = MemoryOf(later, server);
    Remembered believed = now;
    if (!slow) believed.log.resize(now.commit);  // As if only committed entries survived.
    const bool worth = draft.Of(leader).commit_index() > 0 && now.commit > 0 &&
                       now.vote == leader && believed.log.size() != back.log.size();
    const auto vote = PlayVoteForgotten(draft, server, leader, far);
    if (!worth || !vote) return std::nullopt;

    const Blanks blanks = {{"F", server},
                           {"L", leader},
                           {"c", now.commit},
                           {"e", Spoken(now.log.back())},
                           {"log", TermsOf(back.log)},
                           {"none", 1}};
    draft.Do("show ring logs links terms commit")
        .Do("focus {F}", blanks)
        .Do(slow ? Says(_("{F} voted for {L}, and has committed up to {c}. {e} is not on its disk "
                          "yet."))
                 : Says(_("{F} voted for {L}, and has committed up to {c}. Its disk has nothing "
                          "left to do.")),
            blanks)
        .Do(Asks(_("{F} crashes now, and restarts. What does it still know?")), blanks);
    draft.Scene("what is committed", PlayCommitForgotten(draft, server, leader));
    draft.Scene("the log", PlayLogKept(draft, server));
    draft.Scene("the vote", *vote);
    WriteMemories(draft, luck, back, believed);
    CrashAndReturn(draft, server);
    draft.Do("expect log {F} {log}", blanks)
        .Do("expect {F} voted {L}", blanks)
        .Do("expect not {F} commit {none}", blanks)
        .Do("focus {F}", blanks)
        .Do(Says(_("Its vote, and what had reached its disk. {L} tells it the rest.")), blanks);
    return draft;
}

// ---- No answer came. Is it done? ----

namespace {

// A command whose leader crashed before it could answer.
struct Order {
    Entry entry{};
    Index index = 0;
};

// The servers that can win the next election, with and without the entry.
struct Heirs {
    std::vector<NodeId> with{};
    std::vector<NodeId> without{};
};

bool HasOrder(const Draft& draft, NodeId id, const Order& order) {
    return draft.LogOf(id).Matches({order.entry.term, order.index});
}

Heirs HeirsIn(const Draft& asked, const Order& order) {
    Heirs heirs;
    for (const NodeId id : asked.Ids()) {
        Draft next = asked.GoOn();
        if (!asked.Up(id) || !StandsAndWins(next, id)) continue;
        (HasOrder(asked, id, order) ? heirs.with : heirs.without).push_back(id);
    }
    return heirs;
}

void Elect(Draft& draft, NodeId heir, const Order& order) {
    const bool has_it = HasOrder(draft, heir, order);
    const Blanks blanks = {{"H", heir},
                           {"k", order.index},
                           {"entry", PrintEntry(order.entry)},
                           {"e", Spoken(order.entry)}};
    StandsAndWins(draft, heir);
    draft.Run(60).Do("expect {H} leader", blanks).Do("focus {H}", blanks);
    if (has_it) {
        draft.Do("expect {H} holds {entry} and {H} commit {k}", blanks)
            .Do(Says(_("{H} wins, and has {e}. It is done, and C1 never heard so.")), blanks);
    } else {
        draft.Do("expect not {H} holds {entry}", blanks)
            .Do(Says(_("{H} wins, and does not have {e}. It is lost.")), blanks);
    }
}

// Scene: a server without the entry campaigns and loses.
Draft PlayVainAttempt(const Draft& asked, NodeId server, const Order& order) {
    Draft scene = asked.GoOn();
    const Blanks blanks = {{"S", server}, {"e", Spoken(order.entry)}};
    StandsAndWins(scene, server);
    scene.Do("expect not {S} leader", blanks)
        .Do("focus {S}", blanks)
        .Do(Says(_("{S} has no {e}, and cannot win: those who have it say no.")), blanks);
    return scene;
}

// The leader replicates a command to some followers and crashes before their replies arrive.
Order LoseTheAnswer(Draft& draft, Luck& luck, NodeId leader) {
    std::vector<NodeId> others = draft.Ids();
    std::erase(others, leader);
    luck.Shuffle(others);
    LetWrite(draft, leader, 1);
    draft.Do("run until sent AppendEntries {L}", {{"L", leader}});
    others.resize(luck.Below(others.size() + 1));
    for (const NodeId id : others) {
        if (!draft.Up(id)) continue;
        draft.Do("drop AppendEntries {L} -> {S} all", {{"L", leader}, {"S", id}});
    }
    const Index last = draft.LogOf(leader).last_index();
    Order order{draft.LogOf(leader).At(last), last};
    draft.Run(14).Do(Crash{leader}).Run(60);
    return order;
}

void WriteFates(Draft& draft, const Order& order, const Heirs& heirs) {
    const Draft asked = draft;
    const auto play = [&](const std::vector<NodeId>& some, const char* name) {
        if (some.empty()) return;
        Draft scene = asked.GoOn();
        Elect(scene, some.front(), order);
        draft.Scene(name, scene);
    };
    std::array<std::string, 3> verdicts = {"wrong shows \"without it\"", "wrong shows \"with it\"",
                                           "right"};
    if (heirs.without.empty()) {
        verdicts = {"right", "wrong shows \"with it\"", "wrong shows \"with it\""};
        for (const NodeId id : asked.Ids()) {
            if (!asked.Up(id) || HasOrder(asked, id, order)) continue;
            verdicts[2] = "wrong shows \"in vain\"";
            draft.Scene("in vain", PlayVainAttempt(asked, id, order));
            break;
        }
    } else if (heirs.with.empty()) {
        verdicts = {"wrong shows \"without it\"", "right", "wrong shows \"without it\""};
    }
    play(heirs.with, "with it");
    play(heirs.without, "without it");
    draft.Do(Worded("choice {text} {verdict}", _("Yes")), {{"verdict", verdicts[0]}})
        .Do(Worded("choice {text} {verdict}", _("No")), {{"verdict", verdicts[1]}})
        .Do(Worded("choice {text} {verdict}", _("It depends on who wins")),
            {{"verdict", verdicts[2]}});
}

}  // namespace

std::optional<Draft> AskWhetherItIsDone(Luck& luck, Wish wish) {
    Draft draft = BeginAfter(LiveThrough(luck, 5, wish.level));
    const NodeId leader = luck.Pick(draft.Ids());
    if (!StandsAndWins(draft, leader)) return std::nullopt;
    // So that the next leader commits the entries it has.
    draft.Run(150).Do("set noop on");
    // With three servers left, the vote must be unanimous, so only one outcome is possible.
    if (wish.level == 3 && wish.outcome % 3 < 2) {
        std::vector<NodeId> others = draft.Ids();
        std::erase(others, leader);
        draft.Do(Crash{luck.Pick(others)});
    }
    const Order order = LoseTheAnswer(draft, luck, leader);
    const Heirs heirs = HeirsIn(draft, order);
    const std::size_t outcome = heirs.with.empty() ? 0 : heirs.without.empty() ? 1 : 2;
    if (outcome != wish.outcome % 3 || heirs.with.size() + heirs.without.size() == 0) return {};

    const Blanks blanks = {{"L", leader}, {"e", Spoken(order.entry)}};
    draft.Do("show ring logs links terms clients")
        .Do("focus {L}", blanks)
        .Do(Says(_("C1 wants {L} to write {e}. {L} crashes before it can answer.")), blanks)
        .Do(Asks(_("{L} stays off, and another one is elected. Will {e} be done then?")), blanks);
    WriteFates(draft, order, heirs);
    const bool open = outcome == 2;
    Elect(draft, heirs.with.empty() ? heirs.without.front() : heirs.with.front(), order);
    if (!open) return draft;
    draft.Do("focus {K}", {{"K", heirs.without.front()}})
        .Do(Says(_("{K} could have won as well. Then {e} would be lost.")),
            {{"K", heirs.without.front()}, {"e", Spoken(order.entry)}});
    return draft;
}

// ---- Who answers with an old value? ----

namespace {

// Returns the value of x, the only key used here, in the server's state machine.
std::string ValueIn(const Draft& draft, NodeId id) {
    const Index commit = draft.Of(id).commit_index();
    const std::string content = commit == 0 ? "=" : PrintEntryContent(draft.LogOf(id).At(commit));
    return content.substr(content.find('=') + 1);
}

// Sends the leader's commitIndex to a random subset of the followers.
void TellSome(Draft& draft, Luck& luck, NodeId leader) {
    draft.Do(BeatHeart{leader});
    for (const NodeId id : draft.Ids()) {
        const bool heard = id == leader || draft.cluster().network().IsCut(leader, id);
        if (heard || luck.Below(2) == 0) continue;
        draft.Do("drop AppendEntries {L} -> {S} all", {{"L", leader}, {"S", id}});
    }
    draft.Run(60);
}

// Reads x from the server's local state.
void Ask(Draft& scene, NodeId server, const std::string& done) {
    const std::string value = ValueIn(scene, server);
    const Blanks blanks = {{"S", server}, {"u", value}, {"v", done}};
    scene.Do("get x from {S} as C2 mode local", blanks)
        .Run(30)
        .Do("expect read C2 x={u}", blanks)
        .Do("focus {S}", blanks)
        .Do(value == done ? Says(_("{S} says {u}: it knows that x = {v} is committed."))
                          : Says(_("{S} says {u}. It does not know that x = {v} is committed.")),
            blanks);
}

// Returns the most plausible stale server: a leader, or else the one with the most up-to-date log.
NodeId MostTempting(const Draft& draft, const std::vector<NodeId>& old) {
    return *std::max_element(old.begin(), old.end(), [&](NodeId a, NodeId b) {
        const auto trust = [&](NodeId id) {
            return std::pair(draft.Leads(id), draft.LogOf(id).last());
        };
        return trust(a) < trust(b);
    });
}

}  // namespace

std::optional<Draft> AskWhoAnswersOld(Luck& luck, Wish wish) {
    Draft draft = BeginAfter(LiveThrough(luck, wish.servers(), wish.level));
    std::vector<NodeId> order = draft.Ids();
    luck.Shuffle(order);
    const NodeId first = order.back();
    order.pop_back();
    const NodeId second = order.front();
    if (!StandsAndWins(draft, first)) return std::nullopt;
    LetWrite(draft, first, 1);
    draft.Run(200).Do("set heartbeat 10s").Run(100);
    // Either the new leader writes, or the old one has just committed a write and the new one does
    // not know that yet.
    const bool replaced = wish.outcome % 3 > 0;
    if (!replaced) {
        LetWrite(draft, first, 1);
        draft.Run(60);
        TellSome(draft, luck, first);
    }
    order.resize(MajorityOf(draft.servers().size()));
    PartFrom(draft, order);
    if (!StandsAndWins(draft, second)) return std::nullopt;
    if (replaced) {
        if (wish.level > 1) LetWrite(draft, first, 1);  // Is never replicated.
        LetWrite(draft, second, 1 + luck.Below(2));
        draft.Run(60);
        TellSome(draft, luck, second);
    }
    draft.Run(60);

    const NodeId writer = replaced ? second : first;
    const std::string done = ValueIn(draft, writer);
    std::vector<Part> parts;
    for (const NodeId id : draft.Ids()) {
        if (ValueIn(draft, id).empty()) return std::nullopt;
        Part part{.server = id, .belongs = ValueIn(draft, id) != done, .scene = draft.GoOn()};
        Ask(part.scene, id, done);
        parts.push_back(std::move(part));
    }
    const std::vector<NodeId> old = Belonging(parts);
    if (old.empty()) return std::nullopt;

    const Blanks blanks = {{"W", writer}, {"N", second}, {"v", done}, {"old", old}};
    draft.Do("show ring logs links terms commit")
        .Do("focus {W}", blanks)
        .Do(replaced ? Says(_("{N} leads now. It has told a client that x = {v} is done."))
                     : Says(_("{W} told a client that x = {v} is done. Then {N} took over.")),
            blanks)
        .Do(Asks(
            _("Each one is asked for x, and answers at once. Who says an old value? Click all.")));
    WriteChoicesOfSets(draft, luck, parts);
    Ask(draft, MostTempting(draft, old), done);
    draft.Do("focus {all}", {{"all", PrintThings({.servers = old})}})
        .Do(Says(_("Whoever has not heard of the commit is behind: {old}.")), blanks);
    return draft;
}

}  // namespace raft::sim::practice

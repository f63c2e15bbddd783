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

#include "raft/course/practice/exercise_generators.h"
#include "raft/protocol/configuration.h"
#include "raft/sim/script/fault_commands.h"
#include "raft/sim/script/protocol_commands.h"

namespace raft::course::practice {

// ---- What does a crash lose? ----

namespace {

// A server's state after a restart, actual or as a student might expect it.
struct Remembered {
    std::optional<NodeId> vote{};
    Index commit = 0;
    std::vector<Entry> log{};
};

Remembered MemoryOf(const ScriptDraft& draft, NodeId id) {
    return {draft.Of(id).voted_for(), draft.Of(id).commit_index(), EntriesOf(draft.LogOf(id))};
}

void CrashAndReturn(ScriptDraft& draft, NodeId server) {
    draft.Do(sim::Crash{server})
        .Run(20)
        .Do(sim::SetServerFsync{server, {kMillisecond, kMillisecond}})
        .Do(sim::Restart{server});
}

// Scene: the server forgets its vote and a rival wins the same term. nullopt if no rival can.
std::optional<ScriptDraft> PlayVoteForgotten(const ScriptDraft& asked, NodeId server, NodeId leader,
                                             const std::vector<NodeId>& far) {
    const Term term = asked.Of(leader).current_term();
    ScriptDraft scene = asked.Fork();
    CrashAndReturn(scene, server);
    scene.Do(sim::Pause{server}).Do("edit {F} vote none", {{"F", server}}).Do(sim::Resume{server});
    std::vector<NodeId> side = far;
    side.push_back(server);
    PartitionOff(scene, side);
    for (const NodeId rival : far) {
        ScriptDraft next = scene;
        while (next.Of(rival).current_term() < term) next.Do(sim::FireTimeout{rival}).Run(30);
        if (!next.Leads(rival) || next.Of(rival).current_term() != term) continue;
        next.Do("expect violation \"Election Safety\"")
            .Do("focus {L} {C}", {{"L", leader}, {"C", rival}})
            .Do(SayScriptLine(_("Suppose that, unlike in Raft, {F} forgot its vote. It votes "
                                "again, and term {t} has two leaders.")),
                {{"F", server}, {"t", term}});
        return next;
    }
    return std::nullopt;
}

// Scene: the server loses commitIndex and learns it again from the leader.
ScriptDraft PlayCommitForgotten(const ScriptDraft& asked, NodeId server, NodeId leader) {
    ScriptDraft scene = asked.Fork();
    const DraftArgs args = {
        {"F", server}, {"L", leader}, {"c", asked.Of(leader).commit_index()}, {"none", 1}};
    CrashAndReturn(scene, server);
    scene.Do("expect not {F} commit {none}", args)
        .Do("focus {F}", args)
        .Do(SayScriptLine(_("{F} has restarted. Its commitIndex was volatile and is lost.")), args)
        .Do("run until {F} commit {c}", args)
        .Do(SayScriptLine(_("That is safe: it learns the commitIndex again from {L}.")), args);
    return scene;
}

// Scene: the server restarts with exactly the persisted entries, committed or not.
ScriptDraft PlayLogKept(const ScriptDraft& asked, NodeId server) {
    ScriptDraft scene = asked.Fork();
    const Log& log = asked.LogOf(server);
    CrashAndReturn(scene, server);
    const bool lost = scene.LogOf(server).last_index() < log.last_index();
    const DraftArgs args = {{"F", server},
                            {"log", TermsOf(EntriesOf(scene.LogOf(server)))},
                            {"e", EntryAsProse(log.At(log.last_index()))}};
    scene.Do("expect log {F} {log}", args)
        .Do("focus {F}", args)
        .Do(lost ? SayScriptLine(
                       _("The entry {e} never reached the disk, so {F} restarts without it."))
                 : SayScriptLine(_("{F} still has {e}. The log is persistent, whether or not its "
                                   "entries are committed.")),
            args);
    return scene;
}

// Each of the three fields is right in two choices, so the answer cannot be guessed by counting.
void WriteMemories(ScriptDraft& draft, Rng& rng, const Remembered& back,
                   const Remembered& believed) {
    const auto choice = [](const Remembered& each, std::string_view verdict) {
        const DraftArgs args = {{"V", each.vote ? PrintServer(*each.vote) : ""},
                                {"c", each.commit},
                                {"log", TermsOf(each.log)},
                                {"verdict", std::string(verdict)}};
        return FormatLine(each.vote ? LocalizedLine("choice {text} {verdict}",
                                                    _("votedFor {V}, commitIndex {c}, log {log}"))
                                    : LocalizedLine("choice {text} {verdict}",
                                                    _("votedFor none, commitIndex {c}, log {log}")),
                          args);
    };
    std::vector<std::string> lines = {
        choice(back, "right"),
        choice({std::nullopt, believed.commit, back.log}, "wrong shows \"what is committed\""),
        choice({back.vote, believed.commit, believed.log}, "wrong shows \"the log\""),
        choice({std::nullopt, back.commit, believed.log}, "wrong shows \"the vote\""),
    };
    rng.Shuffle(lines);
    for (const std::string& line : lines) draft.Do(line);
}

}  // namespace

std::optional<ScriptDraft> AskWhatACrashLoses(Rng& rng, ExerciseParams params) {
    ScriptDraft draft = BeginAfter(SimulatePast(rng, params.servers(), 1 + params.level));
    std::vector<NodeId> near = draft.Ids();
    rng.Shuffle(near);
    const auto majority = static_cast<std::ptrdiff_t>(MajorityOf(near.size()));
    const std::vector<NodeId> far(near.begin() + majority, near.end());
    near.resize(static_cast<std::size_t>(majority));
    const NodeId leader = near[0];
    const NodeId server = near[1];
    PartitionOff(draft, near);
    if (!CampaignAndWin(draft, leader)) return std::nullopt;
    draft.Run(150);
    const bool slow = params.outcome % 2 == 0;  // The entry has not reached the disk yet.
    if (slow) {
        draft.Do(sim::SetServerFsync{server, {60 * kSecond, 60 * kSecond}});
        ProposeWrites(draft, leader, 1);
        draft.Run(40);
    }
    const Remembered now = MemoryOf(draft, server);
    ScriptDraft later = draft.Fork();
    CrashAndReturn(later, server);
    const Remembered back = MemoryOf(later, server);
    Remembered believed = now;
    if (!slow) believed.log.resize(now.commit);  // As if only committed entries survived.
    const bool worth = draft.Of(leader).commit_index() > 0 && now.commit > 0 &&
                       now.vote == leader && believed.log.size() != back.log.size();
    const auto vote = PlayVoteForgotten(draft, server, leader, far);
    if (!worth || !vote) return std::nullopt;

    const DraftArgs args = {{"F", server},
                            {"L", leader},
                            {"c", now.commit},
                            {"e", EntryAsProse(now.log.back())},
                            {"log", TermsOf(back.log)},
                            {"none", 1}};
    draft.Do("show ring logs links terms commit")
        .Do("focus {F}", args)
        .Do(slow ? SayScriptLine(_("{F} voted for {L}, and its commitIndex is {c}. The entry {e} "
                                   "is not on its disk yet."))
                 : SayScriptLine(_("{F} voted for {L}, and its commitIndex is {c}. It has no "
                                   "pending disk writes.")),
            args)
        .Do(AskScriptLine(_("{F} now crashes and restarts. What is its state afterwards?")), args);
    draft.Scene("what is committed", PlayCommitForgotten(draft, server, leader));
    draft.Scene("the log", PlayLogKept(draft, server));
    draft.Scene("the vote", *vote);
    WriteMemories(draft, rng, back, believed);
    CrashAndReturn(draft, server);
    draft.Do("expect log {F} {log}", args)
        .Do("expect {F} voted {L}", args)
        .Do("expect not {F} commit {none}", args)
        .Do("focus {F}", args)
        .Do(SayScriptLine(_("It keeps its vote and the entries that reached its disk. It gets the "
                            "rest from {L}.")),
            args);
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

bool HasOrder(const ScriptDraft& draft, NodeId id, const Order& order) {
    return draft.LogOf(id).Matches({order.entry.term, order.index});
}

Heirs HeirsIn(const ScriptDraft& asked, const Order& order) {
    Heirs heirs;
    for (const NodeId id : asked.Ids()) {
        ScriptDraft next = asked.Fork();
        if (!asked.Up(id) || !CampaignAndWin(next, id)) continue;
        (HasOrder(asked, id, order) ? heirs.with : heirs.without).push_back(id);
    }
    return heirs;
}

void Elect(ScriptDraft& draft, NodeId heir, const Order& order) {
    const bool has_it = HasOrder(draft, heir, order);
    const DraftArgs args = {{"H", heir},
                            {"k", order.index},
                            {"entry", sim::PrintEntry(order.entry)},
                            {"e", EntryAsProse(order.entry)}};
    CampaignAndWin(draft, heir);
    draft.Run(60).Do("expect {H} leader", args).Do("focus {H}", args);
    if (has_it) {
        draft.Do("expect {H} holds {entry} and {H} commit {k}", args)
            .Do(SayScriptLine(_("{H} is elected and has {e}. The entry is committed, although C1 "
                                "got no reply.")),
                args);
    } else {
        draft.Do("expect not {H} holds {entry}", args)
            .Do(SayScriptLine(_("{H} is elected and does not have {e}, so the write is lost.")),
                args);
    }
}

// Scene: a server without the entry campaigns and loses.
ScriptDraft PlayVainAttempt(const ScriptDraft& asked, NodeId server, const Order& order) {
    ScriptDraft scene = asked.Fork();
    const DraftArgs args = {{"S", server}, {"e", EntryAsProse(order.entry)}};
    CampaignAndWin(scene, server);
    scene.Do("expect not {S} leader", args)
        .Do("focus {S}", args)
        .Do(SayScriptLine(_("{S} lacks {e} and cannot be elected, because the servers that have it "
                            "reject {S}.")),
            args);
    return scene;
}

// The leader replicates a command to some followers and crashes before their replies arrive.
Order LoseTheAnswer(ScriptDraft& draft, Rng& rng, NodeId leader) {
    std::vector<NodeId> others = draft.Ids();
    std::erase(others, leader);
    rng.Shuffle(others);
    ProposeWrites(draft, leader, 1);
    draft.Do("run until sent AppendEntries {L}", {{"L", leader}});
    others.resize(rng.Below(others.size() + 1));
    for (const NodeId id : others) {
        if (!draft.Up(id)) continue;
        draft.Do("drop AppendEntries {L} -> {S} all", {{"L", leader}, {"S", id}});
    }
    const Index last = draft.LogOf(leader).last_index();
    Order order{draft.LogOf(leader).At(last), last};
    draft.Run(14).Do(sim::Crash{leader}).Run(60);
    return order;
}

void WriteFates(ScriptDraft& draft, const Order& order, const Heirs& heirs) {
    const ScriptDraft asked = draft;
    const auto play = [&](const std::vector<NodeId>& some, const char* name) {
        if (some.empty()) return;
        ScriptDraft scene = asked.Fork();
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
    draft.Do(LocalizedLine("choice {text} {verdict}", _("Yes")), {{"verdict", verdicts[0]}})
        .Do(LocalizedLine("choice {text} {verdict}", _("No")), {{"verdict", verdicts[1]}})
        .Do(LocalizedLine("choice {text} {verdict}", _("It depends on who is elected")),
            {{"verdict", verdicts[2]}});
}

}  // namespace

std::optional<ScriptDraft> AskWhetherItIsDone(Rng& rng, ExerciseParams params) {
    ScriptDraft draft = BeginAfter(SimulatePast(rng, 5, params.level));
    const NodeId leader = rng.Pick(draft.Ids());
    if (!CampaignAndWin(draft, leader)) return std::nullopt;
    // So that the next leader commits the entries it has.
    draft.Run(150).Do("set noop on");
    // With three servers left, the vote must be unanimous, so only one outcome is possible.
    if (params.level == 3 && params.outcome % 3 < 2) {
        std::vector<NodeId> others = draft.Ids();
        std::erase(others, leader);
        draft.Do(sim::Crash{rng.Pick(others)});
    }
    const Order order = LoseTheAnswer(draft, rng, leader);
    const Heirs heirs = HeirsIn(draft, order);
    const std::size_t outcome = heirs.with.empty() ? 0 : heirs.without.empty() ? 1 : 2;
    if (outcome != params.outcome % 3 || heirs.with.size() + heirs.without.size() == 0) return {};

    const DraftArgs args = {{"L", leader}, {"e", EntryAsProse(order.entry)}};
    draft.Do("show ring logs links terms clients")
        .Do("focus {L}", args)
        .Do(SayScriptLine(_("C1 asks {L} to write {e}. {L} crashes before it can reply.")), args)
        .Do(AskScriptLine(
                _("{L} stays down, and another server is elected. Will {e} be committed?")),
            args);
    WriteFates(draft, order, heirs);
    const bool open = outcome == 2;
    Elect(draft, heirs.with.empty() ? heirs.without.front() : heirs.with.front(), order);
    if (!open) return draft;
    draft.Do("focus {K}", {{"K", heirs.without.front()}})
        .Do(SayScriptLine(
                _("{K} could also have been elected, and then {e} would have been lost.")),
            {{"K", heirs.without.front()}, {"e", EntryAsProse(order.entry)}});
    return draft;
}

// ---- Who answers with an old value? ----

namespace {

// Returns the value of x, the only key used here, in the server's state machine.
std::string ValueIn(const ScriptDraft& draft, NodeId id) {
    const Index commit = draft.Of(id).commit_index();
    const std::string content =
        commit == 0 ? "=" : sim::PrintEntryContent(draft.LogOf(id).At(commit));
    return content.substr(content.find('=') + 1);
}

// Sends the leader's commitIndex to a random subset of the followers.
void TellSome(ScriptDraft& draft, Rng& rng, NodeId leader) {
    draft.Do(sim::SendHeartbeats{leader});
    for (const NodeId id : draft.Ids()) {
        const bool heard = id == leader || draft.cluster().network().IsCut(leader, id);
        if (heard || rng.Below(2) == 0) continue;
        draft.Do("drop AppendEntries {L} -> {S} all", {{"L", leader}, {"S", id}});
    }
    draft.Run(60);
}

// Reads x from the server's local state.
void Ask(ScriptDraft& scene, NodeId server, const std::string& done) {
    const std::string value = ValueIn(scene, server);
    const DraftArgs args = {{"S", server}, {"u", value}, {"v", done}};
    scene.Do("get x from {S} as C2 mode local", args)
        .Run(30)
        .Do("expect read C2 x={u}", args)
        .Do("focus {S}", args)
        .Do(value == done
                ? SayScriptLine(_("{S} returns {u}, because it has applied x = {v}."))
                : SayScriptLine(
                      _("{S} returns {u}, because it does not know that x = {v} is committed.")),
            args);
}

// Returns the most plausible stale server: a leader, or else the one with the most up-to-date log.
NodeId MostTempting(const ScriptDraft& draft, const std::vector<NodeId>& old) {
    return *std::max_element(old.begin(), old.end(), [&](NodeId a, NodeId b) {
        const auto trust = [&](NodeId id) {
            return std::pair(draft.Leads(id), draft.LogOf(id).last());
        };
        return trust(a) < trust(b);
    });
}

}  // namespace

std::optional<ScriptDraft> AskWhoAnswersOld(Rng& rng, ExerciseParams params) {
    ScriptDraft draft = BeginAfter(SimulatePast(rng, params.servers(), params.level));
    std::vector<NodeId> order = draft.Ids();
    rng.Shuffle(order);
    const NodeId first = order.back();
    order.pop_back();
    const NodeId second = order.front();
    if (!CampaignAndWin(draft, first)) return std::nullopt;
    ProposeWrites(draft, first, 1);
    draft.Run(200).Do("set heartbeat 10s").Run(100);
    // Either the new leader writes, or the old one has just committed a write and the new one does
    // not know that yet.
    const bool replaced = params.outcome % 3 > 0;
    if (!replaced) {
        ProposeWrites(draft, first, 1);
        draft.Run(60);
        TellSome(draft, rng, first);
    }
    order.resize(MajorityOf(draft.servers().size()));
    PartitionOff(draft, order);
    if (!CampaignAndWin(draft, second)) return std::nullopt;
    if (replaced) {
        if (params.level > 1) ProposeWrites(draft, first, 1);  // Is never replicated.
        ProposeWrites(draft, second, 1 + rng.Below(2));
        draft.Run(60);
        TellSome(draft, rng, second);
    }
    draft.Run(60);

    const NodeId writer = replaced ? second : first;
    const std::string done = ValueIn(draft, writer);
    std::vector<ServerChoice> parts;
    for (const NodeId id : draft.Ids()) {
        if (ValueIn(draft, id).empty()) return std::nullopt;
        ServerChoice part{
            .server = id, .belongs = ValueIn(draft, id) != done, .scene = draft.Fork()};
        Ask(part.scene, id, done);
        parts.push_back(std::move(part));
    }
    const std::vector<NodeId> old = CorrectServers(parts);
    if (old.empty()) return std::nullopt;

    const DraftArgs args = {{"W", writer}, {"N", second}, {"v", done}, {"old", old}};
    draft.Do("show ring logs links terms commit")
        .Do("focus {W}", args)
        .Do(replaced
                ? SayScriptLine(
                      _("{N} is the new leader. It has acknowledged a client's write of x = {v}."))
                : SayScriptLine(
                      _("{W} acknowledged a client's write of x = {v}. Then {N} became leader.")),
            args)
        .Do(AskScriptLine(_("Each server answers a read of x from its own state machine. Which "
                            "servers return a stale value? Select all that apply.")));
    WriteChoicesOfSets(draft, rng, parts);
    Ask(draft, MostTempting(draft, old), done);
    draft.Do("focus {all}", {{"all", sim::PrintScreenTargets({.servers = old})}})
        .Do(SayScriptLine(_("A server returns a stale value until it learns of the commit. Here "
                            "that applies to {old}.")),
            args);
    return draft;
}

}  // namespace raft::course::practice

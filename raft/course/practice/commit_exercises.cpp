// Exercise generators about commitment, including deposed leaders and joint consensus.

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/course/practice/exercise_generators.h"
#include "raft/protocol/configuration.h"
#include "raft/sim/script/fault_commands.h"
#include "raft/sim/script/protocol_commands.h"

namespace raft::course::practice {

// ---- How far may it commit? ----

namespace {

constexpr Micros kArrival = 40;  // Milliseconds until the replies have arrived.

// Delivers the entries in flight and delays the replies, until the markers of messages lost on
// other links have faded from the screen. The leader appends `entries` more, which are held back.
void SendReplies(ScriptDraft& draft, NodeId leader, std::size_t entries) {
    draft.Do("set latency 80ms").Run(12).Do("set latency 10ms");
    ProposeWrites(draft, leader, entries);
    draft.Do("set latency 10s").Run(45);
}

// Returns whether the replies will bring the leader new matchIndex values that agree with the logs
// on screen.
bool RepliesRevealAllLogs(const ScriptDraft& draft, NodeId leader) {
    ScriptDraft later = draft.Fork();
    later.Run(kArrival);
    if (!draft.Leads(leader) || !later.Leads(leader)) return false;
    bool news = false;
    const std::vector<Progress>& before = draft.Of(leader).leading()->progress;
    const std::vector<Progress>& after = later.Of(leader).leading()->progress;
    for (std::size_t i = 0; i < after.size(); ++i) {
        const Log& log = draft.LogOf(after[i].id);
        const Index agreed = CommonPrefixLength(draft.LogOf(leader), log);
        if (!later.LogOf(after[i].id).SameAs(log)) return false;
        if (after[i].match_index != agreed && agreed > draft.Of(leader).commit_index())
            return false;
        news = news || after[i].match_index > before[i].match_index;
    }
    return news;
}

// Extends the scene: the leader crashes, and a server wins that has `entry` or lacks it, per
// `has_it`. Returns nullopt if no such server can win.
std::optional<ScriptDraft> Succeed(const ScriptDraft& scene, NodeId leader, EntryId entry,
                                   bool has_it) {
    for (const NodeId heir : scene.Ids()) {
        if (heir == leader) continue;
        ScriptDraft next = scene;
        next.Do("crash {S}", {{"S", leader}}).Do("heal").Do("set latency 10ms");
        if (!CampaignAndWin(next, heir) || next.LogOf(heir).Matches(entry) != has_it) continue;
        next.Do("expect {S} leader", {{"S", heir}}).Do("focus {S}", {{"S", heir}});
        return next;
    }
    return std::nullopt;
}

// The commit state of a leader whose AppendEntries replies are in flight.
struct Counting {
    enum class Outcome : std::uint8_t { kStays, kGoesOn, kMisleads };

    NodeId leader{};
    Index before = 0;                // commitIndex now.
    Index right = 0;                 // commitIndex after the replies arrive.
    Index copied = 0;                // The same if replicas of earlier terms were counted.
    std::size_t copies = 0;          // Replicas of the entry at `right`.
    std::size_t copies_of_next = 0;  // Replicas of the following entry.

    Counting(const ScriptDraft& asked, NodeId id)
        : leader(id), before(asked.Of(id).commit_index()) {
        ScriptDraft rule = asked.Fork();
        rule.Run(kArrival);
        right = rule.Of(leader).commit_index();
        copies = CopiesOf(rule, right);
        copies_of_next = CopiesOf(rule, right + 1);
        ScriptDraft belief = asked.Fork();
        belief.Do("break count-old-terms").Run(kArrival);
        copied = belief.Of(leader).commit_index();
    }

    [[nodiscard]] Outcome outcome() const {
        if (copied > right) return Outcome::kMisleads;  // On a majority, but of an older term.
        return right > before ? Outcome::kGoesOn : Outcome::kStays;
    }

  private:
    // Counts the replicas known to the leader, including its own.
    [[nodiscard]] std::size_t CopiesOf(const ScriptDraft& draft, Index index) const {
        const auto& progress = draft.Of(leader).leading()->progress;
        const auto has_it = [&](const Progress& each) { return each.match_index >= index; };
        return 1 +
               static_cast<std::size_t>(std::count_if(progress.begin(), progress.end(), has_it));
    }
};

// The scene for an answer that is too low.
std::optional<ScriptDraft> PlayTooLittle(const ScriptDraft& asked, const Counting& counting) {
    const EntryId entry = {*asked.LogOf(counting.leader).TermAt(counting.right), counting.right};
    const DraftArgs args = {{"L", counting.leader},
                            {"k", counting.right},
                            {"e", EntryAsProse(asked.LogOf(counting.leader).At(counting.right))},
                            {"c", counting.copies},
                            {"n", asked.servers().size()}};
    ScriptDraft scene = asked.Fork();
    scene.Run(kArrival).Do("expect {L} commit {k}", args).Do("focus log {L} {k}", args);
    if (counting.right > counting.before) {
        scene.Do(SayScriptLine(_("{L} commits up to {e}, which {c} of {n} servers store.")), args);
    } else {
        scene.Do(SayScriptLine(_("{L} has already committed {e}.")), args);
    }
    std::optional<ScriptDraft> next = Succeed(scene, counting.leader, entry, true);
    if (!next) return std::nullopt;
    next->Do(
        SayScriptLine(_("The entry survives even if {L} crashes: {H} is elected and has {e}.")),
        {{"L", counting.leader},
         {"H", *next->cluster().leader()},
         {"e", EntryAsProse(asked.LogOf(counting.leader).At(counting.right))}});
    return next;
}

// The scene for an answer that is too high, from counting replicas (`copies`) or the leader's log.
std::optional<ScriptDraft> PlayTooMuch(const ScriptDraft& asked, const Counting& counting,
                                       bool copies) {
    const Index first = (copies ? counting.right : counting.copied) + 1;
    const Log& log = asked.LogOf(counting.leader);
    const Index shown = copies ? counting.copied : first;
    const DraftArgs args = {
        {"L", counting.leader}, {"i", shown}, {"e", EntryAsProse(log.At(shown))}};
    ScriptDraft scene = asked.Fork();
    if (copies) scene.Do("break count-old-terms");
    scene.Run(kArrival).Do("focus log {L} {i}", args);
    if (copies) {
        scene.Do("expect {L} commit {i}", args)
            .Do(SayScriptLine(_("Suppose that, unlike in Raft, a majority of replicas were always "
                                "enough. {L} then commits {e}.")),
                args);
    } else {
        scene.Do("expect not {L} commit {i}", args)
            .Do(SayScriptLine(_("Suppose that {L} treats {e} as committed, and then crashes.")),
                args);
    }
    auto next = Succeed(scene, counting.leader, {*log.TermAt(first), first}, false);
    if (!next) return std::nullopt;
    if (copies) next->Do("expect violation \"Leader Completeness\"");
    next->Do(SayScriptLine(_("{H} is elected and does not have {e}.")),
             {{"H", *next->cluster().leader()}, {"e", EntryAsProse(log.At(shown))}});
    return next;
}

// Explains the correct commit index, and why the next entry is not committed.
void SayHowFar(ScriptDraft& draft, const Counting& counting) {
    const Log& log = draft.LogOf(counting.leader);
    const Index next = counting.right + 1;
    const bool more = next <= log.last_index();
    const DraftArgs args = {{"L", counting.leader},
                            {"k", counting.right},
                            {"e", EntryAsProse(log.At(counting.right))},
                            {"c", counting.copies},
                            {"n", draft.servers().size()},
                            {"next", next},
                            {"f", more ? EntryAsProse(log.At(next)) : ""},
                            {"t", log.TermAt(next).value_or(0)},
                            {"d", counting.copies_of_next}};
    draft.Run(kArrival)
        .Do("expect {L} commit {k}", args)
        .Do("expect not {L} commit {next}", args)
        .Do("focus log {L} {k}", args);
    if (counting.right > counting.before) {
        draft.Do(SayScriptLine(_("{L} commits up to {e}, which {c} of {n} servers store.")), args);
    } else {
        draft.Do(SayScriptLine(_("The last entry that {L} has committed is still {e}.")), args);
    }
    if (!more) return;
    draft.Do("focus log {L} {next}", args);
    if (counting.copied > counting.right) {
        draft.Do(SayScriptLine(_("{d} of {n} servers store {f}, but it is from term {t}, not from "
                                 "the leader's term.")),
                 args);
    } else {
        draft.Do(SayScriptLine(_("The entry {f} is on only {d} of {n} servers.")), args);
    }
}

std::optional<ScriptDraft> WriteHowFar(ScriptDraft draft, NodeId leader) {
    const Counting counting(draft, leader);
    // Three entries to choose from, and something to decide.
    const Index last = draft.LogOf(leader).last_index();
    if (counting.right == 0 || counting.before == last || last < 3) return std::nullopt;
    draft.Do("show ring logs links terms commit")
        .Do("focus {L}", {{"L", leader}})
        .Do(SayScriptLine(
                _("{L} is the leader of term {t}. Replies to its AppendEntries are in flight.")),
            {{"L", leader}, {"t", draft.Of(leader).current_term()}})
        .Do(AskScriptLine(_("What is the commitIndex of {L} after they arrive? Click its last "
                            "committed entry.")),
            {{"L", leader}});
    const ScriptDraft asked = draft;
    for (Index index = 1; index <= last; ++index) {
        const char* const verdict = index < counting.right     ? "wrong shows \"stop there\""
                                    : index == counting.right  ? "right"
                                    : index <= counting.copied ? "wrong shows \"count copies\""
                                                               : "wrong shows \"call it done\"";
        draft.Do("choice log {L} {i} {verdict}",
                 {{"L", leader}, {"i", index}, {"verdict", verdict}});
    }
    draft.Do(
        LocalizedLine("choice other wrong says {text}", _("Click an entry in the log of {L}.")),
        {{"L", leader}});
    const auto add = [&](bool needed, const char* name, const std::optional<ScriptDraft>& scene) {
        if (needed && scene) draft.Scene(name, *scene);
        return !needed || scene.has_value();
    };
    const bool refuted =
        add(counting.right > 1, "stop there", PlayTooLittle(asked, counting)) &&
        (counting.copied == counting.right ||
         add(true, "count copies", PlayTooMuch(asked, counting, true))) &&
        (counting.copied == last || add(true, "call it done", PlayTooMuch(asked, counting, false)));
    if (!refuted) return std::nullopt;
    SayHowFar(draft, counting);
    return draft;
}

struct Returned {
    ScriptDraft draft{};
    NodeId leader{};
};

// Two successive leaders append entries that nobody else gets. The first is then re-elected and
// replicates its old entries one at a time, as in Figure 8. Returns nullopt if it cannot win.
std::optional<Returned> BringBack(Rng& rng, ExerciseParams params, bool without_other) {
    ScriptDraft past = SimulatePast(rng, params.servers(), params.level);
    std::vector<NodeId> ids = past.Ids();
    rng.Shuffle(ids);
    const NodeId leader = ids.front();
    SimulateTerm(past, rng, leader, true);
    SimulateTerm(past, rng, ids.back(), true);

    ScriptDraft draft = BeginAfter(std::move(past));
    draft.Do("set heartbeat 10s");
    draft.Do("set max-entries 1");  // So that followers get different parts of the log.
    std::size_t away = rng.Below(ids.size() - MajorityOf(ids.size()) + 1);
    if (without_other && away == 0) away = 1;
    for (; away > 0; --away) {
        draft.Do("isolate {S}", {{"S", ids.back()}});
        ids.pop_back();
    }
    if (!CampaignAndWin(draft, leader)) return std::nullopt;
    ProposeWrites(draft, leader, rng.Below(3));
    return Returned{std::move(draft), leader};
}

}  // namespace

std::optional<ScriptDraft> AskWhatMayBeApplied(Rng& rng, ExerciseParams params) {
    using enum Counting::Outcome;
    constexpr std::array kWanted = {kMisleads, kGoesOn, kMisleads, kGoesOn, kStays};
    const Counting::Outcome wanted = kWanted.at(params.outcome % kWanted.size());
    // Only the other leader can overwrite a replicated entry.
    auto returned = BringBack(rng, params, wanted == kMisleads);
    if (!returned) return std::nullopt;
    auto& [draft, leader] = *returned;

    constexpr Index kLongest = 6;
    const std::size_t more = draft.LogOf(leader).last_index() < kLongest ? rng.Below(3) : 0;
    std::vector<Micros> moments;
    ScriptDraft ahead = draft.Fork();
    for (Micros length = 5; length <= 75; length += 5) {
        ahead.Run(5);
        ScriptDraft then = ahead.Fork();
        SendReplies(then, leader, more);
        if (!RepliesRevealAllLogs(then, leader)) continue;
        if (Counting(then, leader).outcome() == wanted) moments.push_back(length);
    }
    if (moments.empty()) return std::nullopt;
    draft.Run(rng.Pick(moments));
    SendReplies(draft, leader, more);
    return WriteHowFar(std::move(draft), leader);
}

// ---- What can still get lost? ----

namespace {

// After a leader crash, an entry is safe if every server that can win the next election has it.
struct Survival {
    NodeId leader{};
    NodeId heir{};           // The possible winner with the fewest of the old leader's entries.
    Index safe = 0;          // The last of those entries that it has.
    Index copied = 0;        // The last one stored on a majority.
    std::size_t copies = 0;  // Replicas of the first entry that can be lost.

    Survival(const ScriptDraft& draft, NodeId old)
        : leader(old), safe(draft.LogOf(old).last_index()) {
        const std::vector<NodeId> ids = draft.Ids();
        const auto copies_of = [&](Index index) {
            return static_cast<std::size_t>(std::count_if(ids.begin(), ids.end(), [&](NodeId id) {
                return CommonPrefixLength(draft.LogOf(old), draft.LogOf(id)) >= index;
            }));
        };
        for (const NodeId id : ids) {
            ScriptDraft next = draft.Fork();
            const Index agreed = CommonPrefixLength(draft.LogOf(old), draft.LogOf(id));
            if (id == old || agreed >= safe || !CampaignAndWin(next, id)) continue;
            heir = id;
            safe = agreed;
        }
        while (copies_of(copied + 1) >= MajorityOf(ids.size())) ++copied;
        copies = copies_of(safe + 1);
    }
    [[nodiscard]] bool misleads() const { return copied > safe; }
};

// Elects `survival.heir` and describes which entries it has.
void ElectHeir(ScriptDraft& scene, const Survival& survival, const char* expect,
               const LocalizedLine& say) {
    const Log& log = scene.LogOf(survival.leader);
    const Entry safe = log.At(survival.safe);
    const Entry lost = log.At(survival.safe + 1);
    CampaignAndWin(scene, survival.heir);
    const DraftArgs args = {{"H", survival.heir},
                            {"i", survival.safe},
                            {"safe", sim::PrintEntry(safe)},
                            {"lost", sim::PrintEntry(lost)},
                            {"e", EntryAsProse(safe)},
                            {"f", EntryAsProse(lost)}};
    scene.Do(expect, args).Do("focus log {H} {i}", args).Do(say, args);
}

// Why the next entry is not safe.
void SayWhyLost(ScriptDraft& scene, const Survival& survival) {
    const DraftArgs args = {{"L", survival.leader},
                            {"H", survival.heir},
                            {"i", survival.safe + 1},
                            {"f", EntryAsProse(scene.LogOf(survival.leader).At(survival.safe + 1))},
                            {"d", survival.copies},
                            {"n", scene.servers().size()}};
    scene.Do("focus log {L} {i}", args)
        .Do(survival.misleads() ? SayScriptLine(_("The entry {f} is on {d} of {n} servers, but "
                                                  "{H}'s log ends in a later term."))
                                : SayScriptLine(_("The entry {f} is on only {d} of {n} servers.")),
            args);
}

}  // namespace

std::optional<ScriptDraft> AskWhatSurvives(Rng& rng, ExerciseParams params) {
    const bool misleads = params.outcome % 2 == 0;
    auto returned = BringBack(rng, params, misleads);
    if (!returned) return std::nullopt;
    auto& [draft, leader] = *returned;
    const Term term = draft.Of(leader).current_term();
    draft.Run(5 + 5 * static_cast<Micros>(rng.Below(15))).Do(sim::Crash{leader}).Do("heal").Run(60);
    const Survival survival(draft, leader);
    const Index last = draft.LogOf(leader).last_index();
    if (survival.safe == 0 || survival.safe == last || last < 3) return std::nullopt;
    if (survival.misleads() != misleads) return std::nullopt;

    draft.Do("show ring logs links terms")
        .Do("focus {L}", {{"L", leader}})
        .Do(SayScriptLine(_("{L}, the leader of term {t}, has just crashed.")),
            {{"L", leader}, {"t", term}})
        .Do(AskScriptLine(_("Which of its entries will the next leader have, whoever is elected? "
                            "Click the last such entry.")));
    const ScriptDraft asked = draft;
    for (Index index = 1; index <= last; ++index) {
        draft.Do("choice log {L} {i} {verdict}",
                 {{"L", leader},
                  {"i", index},
                  {"verdict", index < survival.safe    ? "wrong shows \"more is safe\""
                              : index == survival.safe ? "right"
                                                       : "wrong shows \"it gets lost\""}});
    }
    draft.Do(
        LocalizedLine("choice other wrong says {text}", _("Click an entry in the log of {L}.")),
        {{"L", leader}});
    if (survival.safe > 1) {
        ScriptDraft more = asked.Fork();
        ElectHeir(more, survival, "expect {H} leader and {H} holds {safe}",
                  SayScriptLine(_("No server can be elected without {e}. {H} has it.")));
        draft.Scene("more is safe", more);
    }
    ScriptDraft less = asked.Fork();
    ElectHeir(less, survival, "expect {H} leader and not {H} holds {lost}",
              SayScriptLine(_("{H} can be elected, and does not have {f}.")));
    SayWhyLost(less, survival);
    draft.Scene("it gets lost", less);
    ElectHeir(draft, survival, "expect {H} leader and {H} holds {safe} and not {H} holds {lost}",
              SayScriptLine(_("{H} can be elected. It has {e}, but not {f}.")));
    SayWhyLost(draft, survival);
    return draft;
}

// ---- The old leader's commit ----

std::optional<ScriptDraft> AskForOldLeadersCommit(Rng& rng, ExerciseParams params) {
    const std::size_t servers = params.servers();
    ScriptDraft draft = BeginAfter(SimulatePast(rng, servers, params.level));
    std::vector<NodeId> others = draft.Ids();
    rng.Shuffle(others);
    const NodeId leader = others.back();
    others.pop_back();
    if (!CampaignAndWin(draft, leader)) return std::nullopt;
    draft.Run(150).Do("set heartbeat 200ms");

    // A majority gets the entry, but not everybody.
    const std::size_t copies =
        MajorityOf(draft.servers().size()) - 1 + (servers == 5 ? rng.Below(2) : 0);
    ProposeWrites(draft, leader, 1);
    draft.Do("run until sent AppendEntries {L} {S}", {{"L", leader}, {"S", others.front()}});
    for (std::size_t i = copies; i < others.size(); ++i) {
        draft.Do("drop AppendEntries {L} -> {S} all", {{"L", leader}, {"S", others[i]}});
    }
    const Entry entry = draft.LogOf(leader).At(draft.LogOf(leader).last_index());
    const DraftArgs args = {{"L", leader},
                            {"H", others.front()},
                            {"N", others.back()},
                            {"k", draft.LogOf(leader).last_index()},
                            {"entry", sim::PrintEntry(entry)},
                            {"e", EntryAsProse(entry)}};
    for (std::size_t i = 0; i < copies; ++i) {
        draft.Do("run until {S} holds {entry}",
                 {{"S", others[i]}, {"entry", sim::PrintEntry(entry)}});
    }
    for (const NodeId id : others) {
        draft.Do("latency {L} {S} 200ms", {{"L", leader}, {"S", id}});
    }
    draft.Run(5)
        .Do("expect not {L} commit {k}", args)
        .Do("show ring logs links terms commit")
        .Do("focus AppendEntriesReply -> {L}", args)
        .Do(SayScriptLine(_("{L} replicates {e}. The followers' replies are delayed.")), args)
        .Do(LocalizedLine("task {text} until leaders 2 and {L} commit {k} and not answered",
                          _("Elect a new leader, and then let {L} commit {e}.")),
            args)
        .Do(LocalizedLine("hint {text}", _("Compare the logs to see who can be elected.")))
        .Do(LocalizedLine(
            "hint {text}",
            _("The election must finish before the replies arrive. If it is too late, go back.")))
        .Do("timeout {H}", args)
        .Do("run until {H} leader", args)
        .Do("expect not {L} commit {k}", args)
        .Do("run until {L} commit {k}", args)
        .Do("expect leaders 2 and {L} commit {k} and not answered", args)
        .Do("done")
        .Do("# other way: timeout {N}; run 50ms; timeout {H}; run until {L} commit {k}", args)
        .Do("expect leader holds {entry}", args)
        .Do(SayScriptLine(_("The new leader also has {e}.")), args);
    return draft;
}

// ---- Who must agree? ----

namespace {

// A joint configuration.
struct Change {
    NodeId leader{};
    std::vector<NodeId> old{};
    std::vector<NodeId> next{};
    std::vector<NodeId> holders{};  // Have the last entry and are connected to the leader.
};
constexpr Index kAwaited = 4;  // The index of that entry.

// Each of the five servers is in at least one configuration. Level 2 adds configurations of
// different sizes, and level 3 a leader that is removed.
Change DrawChange(Rng& rng, std::vector<NodeId> ids, std::size_t level) {
    rng.Shuffle(ids);
    Change change{.leader = ids.front()};
    const auto old = static_cast<std::ptrdiff_t>(level == 1 ? 3 : 3 + rng.Below(2));
    change.old.assign(ids.begin(), ids.begin() + old);
    change.next.assign(ids.begin() + old, ids.end());
    if (level < 3) change.next.push_back(change.leader);
    for (auto id = ids.begin() + 1; id != ids.begin() + old; ++id) {
        const bool more = level > 1 && rng.Below(3) == 0;
        if (change.next.size() < 3 || more) change.next.push_back(*id);
    }
    change.holders = {change.leader};
    for (auto id = ids.begin() + 1; id != ids.end(); ++id) {
        if (rng.Below(2) == 0) change.holders.push_back(*id);
    }
    for (auto* const list : {&change.old, &change.next, &change.holders}) {
        std::sort(list->begin(), list->end());
    }
    return change;
}

// Servers that lack the last two entries are cut off from the leader.
ScriptDraft BeginChange(const Change& change) {
    ScriptDraft draft;
    BeginWith(draft, 5);
    draft.Do("set heartbeat 200ms");
    const DraftArgs args = {{"old", PrintSet(change.old)}, {"new", PrintSet(change.next)}};
    const std::string before = FormatLine("1:config{old} 1:x=1", args);
    const std::string joint = FormatLine(" 2:config{old}->{new} 2:x=2", args);
    for (const NodeId id : draft.Ids()) {
        const bool leads = id == change.leader;
        const std::string state = " vote " + PrintServer(change.leader) + " role leader";
        draft.Do("given {S} term 2{state} log [{log}] commit 2",
                 {{"S", id},
                  {"state", leads ? state : ""},
                  {"log", Contains(change.holders, id) ? before + joint : before}});
    }
    for (const NodeId id : draft.Ids()) {
        if (!Contains(change.holders, id)) draft.Do(sim::Cut{change.leader, id});
    }
    return draft.Do(sim::SendHeartbeats{change.leader}).Run(100);
}

// "S123", as logs show it.
std::string Listed(const std::vector<NodeId>& list) {
    std::string text = "S";
    for (const NodeId id : list) text += std::to_string(Number(id));
    return text;
}

// Connects the leader to `server` too. Returns whether the entry is then committed.
bool Reach(ScriptDraft& scene, const Change& change, NodeId server) {
    const DraftArgs args = {{"L", change.leader}, {"S", server}, {"k", kAwaited}};
    if (Contains(change.holders, server)) {
        scene.Run(20)
            .Do("expect {S} holds 2:x=2 and not {L} commit {k}", args)
            .Do("focus {S}", args)
            .Do(SayScriptLine(_("{S} already has x = 2.")), args);
        return false;
    }
    scene.Do("heal {L} {S}", args).Do(sim::SendHeartbeats{change.leader}).Run(100);
    const bool done = scene.Succeeds("expect {L} commit {k}", args);
    std::vector<NodeId> holders = change.holders;
    holders.push_back(server);
    const auto count = [&](const std::vector<NodeId>& list) {
        return std::count_if(holders.begin(), holders.end(),
                             [&](NodeId id) { return Contains(list, id); });
    };
    scene.Do(done ? "expect {L} commit {k}" : "expect not {L} commit {k}", args)
        .Do("focus {L} {S}", args)
        .Do(done ? SayScriptLine(_("The entry is on {a} of {old} and on {b} of {new}, which is a "
                                   "majority of both configurations."))
                 : SayScriptLine(_("The entry is on {a} of {old} and on {b} of {new}, but it needs "
                                   "a majority of both configurations.")),
            {{"a", count(change.old)},
             {"b", count(change.next)},
             {"old", Listed(change.old)},
             {"new", Listed(change.next)}});
    return done;
}

}  // namespace

std::optional<ScriptDraft> AskWhoMustAgree(Rng& rng, ExerciseParams params) {
    const Change change = DrawChange(rng, ScriptDraft().Ids(), params.level);
    if (change.holders.size() < 2) return std::nullopt;
    ScriptDraft draft = BeginChange(change);
    std::vector<ServerChoice> parts;
    for (const NodeId id : draft.Ids()) {
        ServerChoice part{.server = id, .scene = draft.Fork()};
        part.belongs = Reach(part.scene, change, id);
        parts.push_back(std::move(part));
    }
    const std::vector<NodeId> enough = CorrectServers(parts);
    // At level 1, there are always two such servers.
    if (params.level > 1 && (enough.size() > 1) != (params.outcome % 2 > 0)) return std::nullopt;
    // There must be a plausible wrong answer.
    if (enough.empty() || enough.size() + change.holders.size() == parts.size()) {
        return std::nullopt;
    }

    std::vector<NodeId> near = change.holders;
    std::erase(near, change.leader);
    const DraftArgs args = {{"L", change.leader},
                            {"old", Listed(change.old)},
                            {"new", Listed(change.next)},
                            {"near", near}};
    draft.Do("show ring logs links")
        .Do("focus {L}", args)
        .Do(SayScriptLine(_("{L} is changing the configuration from {old} to {new} by joint "
                            "consensus. It can reach only {near}.")),
            args)
        .Do(AskScriptLine(_("The leader's link to one more server is healed. Which servers would "
                            "let it commit x = 2? Select all that apply.")));
    WriteChoicesOfSets(draft, rng, parts);
    Reach(draft, change, rng.Pick(enough));
    if (Contains(change.next, change.leader)) return draft;
    draft.Do("focus {L}", args)
        .Do(SayScriptLine(_(
                "{L} is not in the new configuration, so it does not count toward that majority.")),
            args);
    return draft;
}
}  // namespace raft::course::practice

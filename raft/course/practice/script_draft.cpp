// The script builder of the exercise generators, and the random histories that they start from.

#include "raft/course/practice/script_draft.h"

#include <algorithm>
#include <variant>

#include "raft/base/check.h"
#include "raft/base/text.h"
#include "raft/protocol/configuration.h"
#include "raft/sim/commands/protocol_commands.h"

namespace raft::course::practice {

// ---- Building a script ----

static std::string ListServers(const std::vector<NodeId>& servers, Language language) {
    constexpr MsgId kComma = _(", ", "between servers");
    constexpr MsgId kAnd = _(" and ", "between servers");
    std::string text;
    for (std::size_t i = 0; i < servers.size(); ++i) {
        if (i > 0) text += (i + 1 == servers.size() ? kAnd : kComma).In(language);
        text += PrintServer(servers[i]);
    }
    return text;
}

DraftArg::DraftArg(std::string_view placeholder, const std::vector<NodeId>& servers)
    : name(placeholder),
      text(InEachLanguage([&](Language language) { return ListServers(servers, language); })) {}

std::string FormatLine(std::string_view pattern, DraftArgs args, Language language) {
    std::string text;
    while (!pattern.empty()) {
        const auto* const arg = std::find_if(args.begin(), args.end(), [&](const DraftArg& each) {
            return pattern.front() == '{' && pattern.substr(1).starts_with(each.name) &&
                   pattern.substr(each.name.size() + 1).starts_with('}');
        });
        if (arg == args.end()) {
            text += pattern.front();
            pattern.remove_prefix(1);
        } else {
            text += arg->text.In(language);
            pattern.remove_prefix(arg->name.size() + 2);
        }
    }
    return text;
}

LocalizedText InEachLanguage(const std::function<std::string(Language)>& render) {
    LocalizedText text;
    for (const std::string_view code : Languages()) {
        const Language language = *LanguageOf(code);
        text.Write(language, render(language));
    }
    return text;
}

LocalizedText Localize(const MsgId& pattern, DraftArgs args) {
    return InEachLanguage(
        [&](Language language) { return FormatLine(pattern.In(language), args, language); });
}

std::string LocalizeForScript(const MsgId& pattern, DraftArgs args) {
    return sim::PrintPhrase(Localize(pattern, args));
}

ScriptDraft ScriptDraft::Fork() const {
    ScriptDraft copy(*this);
    copy.text_.clear();
    return copy;
}

ScriptDraft& ScriptDraft::Do(std::string_view pattern, DraftArgs args) {
    const std::string line = FormatLine(pattern, args);
    valid_ = Succeeds(line) && valid_;
    text_ += line;
    text_ += '\n';
    return *this;
}

ScriptDraft& ScriptDraft::Do(const sim::Command& command) {
    valid_ = cluster_.Do(command).ok() && valid_;
    text_ += sim::Print(command);
    text_ += '\n';
    return *this;
}

bool ScriptDraft::Succeeds(std::string_view line) {
    const auto parsed = sim::ParseLine(line, {static_cast<std::uint32_t>(servers().size())});
    if (!parsed) return true;
    RAFT_CHECK(std::holds_alternative<sim::Command>(*parsed));
    return cluster_.Do(std::get<sim::Command>(*parsed)).ok();
}

void ScriptDraft::AddScene(std::string_view name, const ScriptDraft& scene) {
    scenes_ += FormatLine("\nscene \"{name}\"\n", {{"name", std::string(name)}}) + scene.text_;
    valid_ = valid_ && scene.valid_;
}

std::vector<NodeId> ScriptDraft::Ids() const {
    std::vector<NodeId> ids;
    for (const sim::Server& server : servers()) ids.push_back(server.id());
    return ids;
}

std::vector<NodeId> ScriptDraft::IdsExcept(NodeId id) const {
    std::vector<NodeId> ids = Ids();
    std::erase(ids, id);
    return ids;
}

// ---- Inspecting and formatting logs ----

std::vector<Entry> EntriesOf(const Log& log) {
    std::vector<Entry> entries;
    for (Index index = 1; index <= log.last_index(); ++index) entries.push_back(log.At(index));
    return entries;
}

std::string TermsOf(const std::vector<Entry>& entries) {
    const auto term_of = [](const Entry& entry) { return std::to_string(entry.term); };
    return "[" + Join(entries, " ", term_of) + "]";
}

std::string LogAsScript(const std::vector<Entry>& entries) {
    return "[" + Join(entries, " ", sim::PrintEntry) + "]";
}

std::string EntryAsProse(const Entry& entry) {
    std::string text = sim::PrintEntryContent(entry);
    if (const std::size_t sign = text.find('='); sign != std::string::npos) {
        text.replace(sign, 1, " = ");
    }
    return text;
}

Index CommonPrefixLength(const Log& a, const Log& b) {
    Index index = std::min(a.last_index(), b.last_index());
    while (index > 0 && a.TermAt(index) != b.TermAt(index)) --index;
    return index;
}

bool AnyLogEmpty(const ScriptDraft& draft) {
    const std::vector<NodeId> ids = draft.Ids();
    return std::any_of(ids.begin(), ids.end(), [&](NodeId id) { return draft.LogOf(id).empty(); });
}

// ---- Random histories ----

void CreateQuietCluster(ScriptDraft& draft, std::size_t server_count) {
    draft.Do("cluster {n}", {{"n", server_count}})
        .Do("hold election timers")
        .Do("set latency 10ms");
}

bool CampaignAndWin(ScriptDraft& draft, NodeId candidate) {
    for (int i = 0; i < 2 && !draft.IsLeader(candidate); ++i) {
        // A winner's first heartbeats are then still in flight.
        draft.Do(sim::FireTimeout{candidate}).Run(28);
    }
    return draft.IsLeader(candidate);
}

void PartitionOff(ScriptDraft& draft, const std::vector<NodeId>& side) {
    std::vector<NodeId> rest = draft.Ids();
    std::erase_if(rest, [&](NodeId id) { return std::ranges::count(side, id) > 0; });
    draft.Do("heal");
    if (rest.empty()) return;
    std::vector<NodeId> sorted = side;
    std::sort(sorted.begin(), sorted.end());
    draft.Do("partition " + PrintSet(sorted) + " " + PrintSet(rest));
}

void ProposeWrites(ScriptDraft& draft, NodeId leader, std::size_t entry_count) {
    for (std::size_t i = 0; i < entry_count; ++i) {
        draft.Do("put x {v} to {S}", {{"v", draft.NewValue()}, {"S", leader}});
    }
}

void SimulateTerm(ScriptDraft& draft, Rng& rng, NodeId leader, bool isolate_leader) {
    constexpr Index kLogLengthMax = 4;
    std::vector<NodeId> side = draft.Ids();
    rng.Shuffle(side);
    std::iter_swap(side.begin(), std::find(side.begin(), side.end(), leader));
    const std::size_t majority = MajorityOf(draft.servers().size());
    side.resize(majority + rng.Below(side.size() - majority + 1));
    PartitionOff(draft, side);
    const Index last_index_before = draft.LogOf(leader).last_index();
    if (!CampaignAndWin(draft, leader)) return;
    if (!isolate_leader && last_index_before < kLogLengthMax)
        ProposeWrites(draft, leader, rng.Below(3) + (last_index_before == 0 ? 1 : 0));
    draft.Run(45);
    if ((isolate_leader || rng.Below(3) > 0) && draft.LogOf(leader).last_index() < kLogLengthMax) {
        side.resize(isolate_leader ? 1 : 1 + rng.Below(majority - 1));
        PartitionOff(draft, side);
        ProposeWrites(draft, leader, 1 + rng.Below(2));
        draft.Run(45);
    }
}

ScriptDraft SimulatePast(Rng& rng, std::size_t server_count, std::size_t term_count) {
    ScriptDraft past;
    CreateQuietCluster(past, server_count);
    for (std::size_t i = 0; i < term_count; ++i) {
        std::vector<NodeId> others = past.Ids();
        std::erase_if(others, [&](NodeId id) { return past.IsLeader(id); });
        SimulateTerm(past, rng, rng.Pick(others), false);
    }
    return past;
}

void SimulateUnevenTerm(ScriptDraft& draft, Rng& rng, std::vector<NodeId> side) {
    rng.Shuffle(side);
    RestartNonFollowers(draft);
    PartitionOff(draft, side);
    if (!CampaignAndWin(draft, side.front())) return;
    for (; !side.empty(); side.pop_back()) {
        PartitionOff(draft, side);
        ProposeWrites(draft, side.front(), rng.Below(2));
        draft.Run(65);
    }
}

void RestartNonFollowers(ScriptDraft& past) {
    for (const NodeId id : past.Ids()) {
        if (past.NodeOf(id).role() == Role::kFollower) continue;
        past.Do("crash {S}", {{"S", id}}).Do("restart {S}", {{"S", id}});
    }
}

void WriteGiven(ScriptDraft& draft, const ScriptDraft& past, NodeId id,
                const std::vector<Entry>& log, const ScriptDraft* elected) {
    const Node& node = (elected != nullptr ? *elected : past).NodeOf(id);
    const Term term = std::max(node.current_term(), log.empty() ? 0 : log.back().term);
    std::string vote = node.voted_for() ? PrintServer(*node.voted_for()) : "none";
    if (elected != nullptr && node.role() == Role::kLeader) vote += " role leader";
    draft.Do("given {S} term {t} vote {V} log {log} commit {c}",
             {{"S", id},
              {"t", term},
              {"V", vote},
              {"log", LogAsScript(log)},
              {"c", past.NodeOf(id).commit_index()}});
}

ScriptDraft DraftFromFinalState(ScriptDraft past) {
    RestartNonFollowers(past);
    ScriptDraft draft;
    draft.TakeValuesOf(past);
    CreateQuietCluster(draft, past.servers().size());
    for (const NodeId id : past.Ids()) WriteGiven(draft, past, id, EntriesOf(past.LogOf(id)));
    return draft;
}

// ---- The next election ----

std::vector<NodeId> PossibleLeaders(const ScriptDraft& draft) {
    std::vector<NodeId> leaders = draft.Ids();
    std::erase_if(leaders, [&](NodeId id) {
        if (!draft.IsUp(id)) return true;
        ScriptDraft trial = draft.Fork();
        return !CampaignAndWin(trial, id);
    });
    return leaders;
}

std::vector<NodeId> PossibleVoters(const ScriptDraft& draft, NodeId candidate) {
    std::vector<NodeId> voters = draft.Ids();
    std::erase_if(voters, [&](NodeId id) {
        return !draft.IsUp(id) || draft.LogOf(id).last() > draft.LogOf(candidate).last();
    });
    return voters;
}

}  // namespace raft::course::practice

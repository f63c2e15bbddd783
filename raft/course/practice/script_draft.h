// Shared tools of the exercise generators: random choices, a script builder and random histories.
#pragma once

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/base/random.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/commands/time_commands.h"
#include "raft/sim/script/script.h"

namespace raft::course::practice {

// ---- Building a script ----

// The value of a {placeholder} in a script line or a sentence. Unlike `FormatArg`, it can be a
// server or a list of servers, and is never abbreviated.
struct DraftArg {
    std::string_view name;
    LocalizedText text;

    DraftArg(std::string_view placeholder, LocalizedText value)
        : name(placeholder), text(std::move(value)) {}
    DraftArg(std::string_view placeholder, std::string value)
        : name(placeholder), text(std::move(value)) {}
    DraftArg(std::string_view placeholder, NodeId server)
        : DraftArg(placeholder, PrintServer(server)) {}
    DraftArg(std::string_view placeholder, std::integral auto number)
        : DraftArg(placeholder, std::to_string(number)) {}
    // "S1, S2 and S4".
    DraftArg(std::string_view placeholder, const std::vector<NodeId>& servers);
};
using DraftArgs = std::initializer_list<DraftArg>;

// Substitutes the placeholders. Braces that match no argument are kept.
[[nodiscard]] std::string FormatLine(std::string_view pattern, DraftArgs args,
                                     Language language = Language::kEnglish);
// Returns a text with the literal `render(language)` for each language.
[[nodiscard]] LocalizedText InEachLanguage(const std::function<std::string(Language)>& render);
// Substitutes the placeholders in each translation of `pattern`.
[[nodiscard]] LocalizedText Localize(const MsgId& pattern, DraftArgs args);
// Returns the result of `Localize` in script syntax, as it follows `say` or `hint`.
[[nodiscard]] std::string LocalizeForScript(const MsgId& pattern, DraftArgs args = {});

// Builds a script while executing each line on its own cluster. Later lines can thus depend on the
// effects of earlier ones, and playing the script reproduces the same run.
class ScriptDraft {
  public:
    ScriptDraft() { cluster_.SetRecording(false); }  // Its events are not needed.
    // Returns a copy with the same cluster and an empty main script, for a scene or an experiment.
    [[nodiscard]] ScriptDraft Fork() const;

    // Executes a line and appends it. If the cluster rejects it, the draft becomes invalid.
    ScriptDraft& Do(std::string_view pattern, DraftArgs args = {});
    ScriptDraft& Do(const sim::Command& command);
    ScriptDraft& Run(Micros milliseconds) { return Do(sim::RunFor{milliseconds * kMillisecond}); }
    ScriptDraft& Say(const MsgId& text, DraftArgs args = {}) {
        return Do("say " + LocalizeForScript(text, args));
    }
    ScriptDraft& Ask(const MsgId& text, DraftArgs args = {}) {
        return Do("ask " + LocalizeForScript(text, args));
    }
    // Executes a line, such as an `expect`, without appending it. Returns false if it is rejected.
    bool Succeeds(std::string_view line);
    bool Succeeds(std::string_view pattern, DraftArgs args) {
        return Succeeds(FormatLine(pattern, args));
    }
    // Adds the main script of `scene` as a named scene.
    void AddScene(std::string_view name, const ScriptDraft& scene);

    // Returns false if any appended line was rejected, in which case the script must be discarded.
    [[nodiscard]] bool valid() const { return valid_; }
    [[nodiscard]] std::string text() const { return text_ + scenes_; }

    // ---- The current state of its cluster ----

    [[nodiscard]] const sim::Cluster& cluster() const { return cluster_; }
    [[nodiscard]] const std::vector<sim::Server>& servers() const { return cluster_.servers(); }
    [[nodiscard]] const Node& NodeOf(NodeId id) const { return cluster_.server(id).node(); }
    [[nodiscard]] const Log& LogOf(NodeId id) const { return NodeOf(id).log(); }
    [[nodiscard]] bool IsUp(NodeId id) const { return cluster_.server(id).up(); }
    [[nodiscard]] bool IsLeader(NodeId id) const {
        return IsUp(id) && NodeOf(id).role() == Role::kLeader;
    }
    [[nodiscard]] std::vector<NodeId> Ids() const;
    [[nodiscard]] std::vector<NodeId> IdsExcept(NodeId id) const;
    // Returns a value that has not been written before, so that entries can be told apart.
    std::uint64_t NewValue() { return ++last_value_; }
    // Continues the value sequence of `other`.
    void TakeValuesOf(const ScriptDraft& other) { last_value_ = other.last_value_; }

  private:
    sim::Cluster cluster_{};
    std::string text_{};
    std::string scenes_{};
    bool valid_ = true;
    std::uint64_t last_value_ = 0;
};

// ---- Inspecting and formatting logs ----

// REQUIRES: `log` has not been compacted.
[[nodiscard]] std::vector<Entry> EntriesOf(const Log& log);
// Returns the terms as "[1 1 3]", which the renderer draws as a log.
[[nodiscard]] std::string TermsOf(const std::vector<Entry>& entries);
// Returns the entries in script syntax, without client ids: "[1:x=1 1:x=2]".
[[nodiscard]] std::string LogAsScript(const std::vector<Entry>& entries);
// Returns the entry's content for use in a sentence: "x = 4".
[[nodiscard]] std::string EntryAsProse(const Entry& entry);
// Returns the last index at which both logs have the same term, or 0.
[[nodiscard]] Index CommonPrefixLength(const Log& a, const Log& b);
[[nodiscard]] bool AnyLogEmpty(const ScriptDraft& draft);

// ---- Random histories ----

// Creates a cluster with fixed latency, no no-op entries, and held election timers.
void CreateQuietCluster(ScriptDraft& draft, std::size_t server_count);
// Starts an election, and a second one if the first fails. Returns whether `candidate` is leader.
bool CampaignAndWin(ScriptDraft& draft, NodeId candidate);
// Heals the network, then partitions the servers in `side` from the rest.
void PartitionOff(ScriptDraft& draft, const std::vector<NodeId>& side);
// Sends `entry_count` writes of new values to `leader`.
void ProposeWrites(ScriptDraft& draft, NodeId leader, std::size_t entry_count);
// Simulates one term: `leader` is elected if possible, appends entries, and may be partitioned. If
// `isolate_leader`, no other server receives its entries.
void SimulateTerm(ScriptDraft& draft, Rng& rng, NodeId leader, bool isolate_leader);
// Simulates `term_count` such terms with random candidates on a new cluster.
[[nodiscard]] ScriptDraft SimulatePast(Rng& rng, std::size_t server_count, std::size_t term_count);
// Simulates a term in which a server of `side` is elected by that side, if possible, and then loses
// its followers one by one. It may append an entry before each loss and after the last, so that the
// logs end at different indexes of one term.
void SimulateUnevenTerm(ScriptDraft& draft, Rng& rng, std::vector<NodeId> side);
// Crashes and restarts leaders and candidates, whose volatile state `given` cannot express.
void RestartNonFollowers(ScriptDraft& past);
// Appends a `given` line with the state of server `id` in `past`, but with this log. If `elected`
// is set, the server's term, vote and leadership are taken from that draft.
void WriteGiven(ScriptDraft& draft, const ScriptDraft& past, NodeId id,
                const std::vector<Entry>& log, const ScriptDraft* elected = nullptr);
// Returns a new draft that starts from the servers' state in `past`. Messages in flight are lost.
[[nodiscard]] ScriptDraft DraftFromFinalState(ScriptDraft past);

// ---- The next election ----

// Returns the servers that win if they campaign next, by trying each on a copy of the cluster.
[[nodiscard]] std::vector<NodeId> PossibleLeaders(const ScriptDraft& draft);
// Returns the running servers whose logs allow them to vote for `candidate`, including itself.
[[nodiscard]] std::vector<NodeId> PossibleVoters(const ScriptDraft& draft, NodeId candidate);

}  // namespace raft::course::practice

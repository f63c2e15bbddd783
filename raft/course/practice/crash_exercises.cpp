// Question generators about state lost in a crash, unanswered requests and stale reads.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/course/practice/exercise_generators.h"
#include "raft/protocol/configuration.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/protocol_commands.h"

namespace raft::course::practice {

// ---- What does a crash lose? ----

namespace {

// A server's state after a restart, actual or as a student might expect it.
struct ServerState {
    std::optional<NodeId> vote{};
    Index commit = 0;
    std::vector<Entry> log{};
};

ServerState StateOf(const ScriptDraft& draft, NodeId id) {
    return {draft.NodeOf(id).voted_for(), draft.NodeOf(id).commit_index(),
            EntriesOf(draft.LogOf(id))};
}

// Whether the log of `after` is that of `before` without its last `count` entries. A server that
// was still catching up when its disk became slow loses more than the question says.
bool LosesOnlyLast(std::size_t count, const ServerState& before, const ServerState& after) {
    return after.log.size() + count == before.log.size() &&
           std::equal(after.log.begin(), after.log.end(), before.log.begin());
}

void CrashAndRestart(ScriptDraft& draft, NodeId server) {
    draft.Do(sim::Crash{server}).Run(20);
    if (draft.cluster().server(server).fsync_duration_override())
        draft.Do(sim::SetServerFsync{server, {}});
    draft.Do(sim::Restart{server});
}

// Scene: the server forgets its vote and a rival wins the same term. nullopt if no rival can.
std::optional<ScriptDraft> PlayVoteForgotten(const ScriptDraft& question_draft, NodeId server,
                                             NodeId leader, const std::vector<NodeId>& minority) {
    const Term term = question_draft.NodeOf(leader).current_term();
    ScriptDraft scene = question_draft.Fork();
    CrashAndRestart(scene, server);
    scene.Do(sim::Pause{server}).Do("edit {F} vote none", {{"F", server}}).Do(sim::Resume{server});
    std::vector<NodeId> side = minority;
    side.push_back(server);
    PartitionOff(scene, side);
    for (const NodeId rival : minority) {
        ScriptDraft continuation = scene;
        while (continuation.NodeOf(rival).current_term() < term)
            continuation.Do(sim::FireTimeout{rival}).Run(30);
        if (!continuation.IsLeader(rival) || continuation.NodeOf(rival).current_term() != term)
            continue;
        continuation.Do("expect violation \"Election Safety\"")
            .Do("focus {L} {C}", {{"L", leader}, {"C", rival}})
            .Say(_("Suppose that, unlike in Raft, {F} forgot its vote. It votes "
                   "again, and term {t} has two leaders."),
                 {{"F", server}, {"t", term}});
        return continuation;
    }
    return std::nullopt;
}

// Scene: the server loses commitIndex and learns it again from the leader.
ScriptDraft PlayCommitForgotten(const ScriptDraft& question_draft, NodeId server, NodeId leader) {
    ScriptDraft scene = question_draft.Fork();
    const DraftArgs args = {
        {"F", server}, {"L", leader}, {"c", question_draft.NodeOf(leader).commit_index()}};
    CrashAndRestart(scene, server);
    scene.Do("expect not {F} commit 1", args)
        .Do("focus {F}", args)
        .Say(_("{F} has restarted. Its commitIndex was volatile and is lost."), args)
        .Do("run until {F} commit {c}", args)
        .Say(_("That is safe: it learns the commitIndex again from {L}."), args);
    return scene;
}

// Scene: the server restarts with exactly the persisted entries, committed or not.
ScriptDraft PlayLogKept(const ScriptDraft& question_draft, NodeId server) {
    ScriptDraft scene = question_draft.Fork();
    const Log& log = question_draft.LogOf(server);
    CrashAndRestart(scene, server);
    const bool entry_lost = scene.LogOf(server).last_index() < log.last_index();
    const DraftArgs args = {{"F", server},
                            {"log", TermsOf(EntriesOf(scene.LogOf(server)))},
                            {"e", EntryAsProse(log.At(log.last_index()))}};
    scene.Do("expect log {F} {log}", args)
        .Do("focus {F}", args)
        .Say(entry_lost ? _("The entry {e} never reached the disk, so {F} restarts without it.")
                        : _("{F} still has {e}. The log is persistent, whether or not its "
                            "entries are committed."),
             args);
    return scene;
}

constexpr const char* kLogScene = "the log";

// Returns every combination of a right or wrong log with a right or wrong second field, so that
// neither can be inferred from the other or by counting. Four choices allow that for only two
// fields, so the third is right in all. `misconceived_state` has the wrong second field, which
// `scene_name` refutes.
std::vector<TextChoice> StateChoices(const ServerState& restarted_state,
                                     const ServerState& misconceived_state,
                                     const std::vector<Entry>& wrong_log, const char* scene_name) {
    const auto describe = [](const ServerState& state) {
        return Localize(state.vote ? _("votedFor {V}, commitIndex {c}, log {log}")
                                   : _("votedFor none, commitIndex {c}, log {log}"),
                        {{"V", state.vote ? PrintServer(*state.vote) : ""},
                         {"c", state.commit},
                         {"log", TermsOf(state.log)}});
    };
    return {
        {describe(restarted_state)},
        {describe({restarted_state.vote, restarted_state.commit, wrong_log}), kLogScene},
        {describe(misconceived_state), scene_name},
        {describe({misconceived_state.vote, misconceived_state.commit, wrong_log}), scene_name}};
}

// `last_index` is that of the server's last entry, which the crash loses if `entry_lost`.
void WriteWhatACrashLoses(QuestionWriter& writer, NodeId server, Index last_index,
                          bool entry_lost) {
    const DraftArgs args = {{"F", server}, {"k", last_index}};
    writer.Ask(entry_lost
                   ? _("{F} has just received entry {k}, and has neither written it to disk nor "
                       "acknowledged it. It has replied to all earlier requests.")
                   : _("{F} has replied to every request that it has received."),
               args);
    writer.Ask(_("It now crashes and restarts. What is its state before it receives any message?"));
    writer.Show({server},
                {Column::kRole, Column::kCurrentTerm, Column::kVotedFor, Column::kCommitIndex});
    writer.Explain(
        _("currentTerm, votedFor and the log are written to disk before a server replies, "
          "whether or not the entries are committed. commitIndex is volatile and restarts "
          "at 0 (Figure 2, State)."));
    if (entry_lost) writer.Explain(_("Entry {k} never reached the disk and is lost."), args);
}

}  // namespace

std::optional<Question> AskWhatACrashLoses(Rng& rng, ExerciseParams params) {
    ScriptDraft draft =
        DraftFromFinalState(SimulatePast(rng, params.server_count(), 1 + params.level));
    std::vector<NodeId> majority = draft.Ids();
    rng.Shuffle(majority);
    const auto majority_size = static_cast<std::ptrdiff_t>(MajorityOf(majority.size()));
    const std::vector<NodeId> minority(majority.begin() + majority_size, majority.end());
    majority.resize(static_cast<std::size_t>(majority_size));
    const NodeId leader = majority[0];
    const NodeId server = majority[1];
    PartitionOff(draft, majority);
    if (!CampaignAndWin(draft, leader)) return std::nullopt;
    draft.Run(150);
    // The entry has not reached the disk yet. The right choice is then the shortest, so this is
    // only one case of three.
    const bool slow_disk = params.outcome_selector % 3 == 0;
    if (slow_disk) {
        draft.Do(sim::SetServerFsync{server, {60 * kSecond, 60 * kSecond}});
        ProposeWrites(draft, leader, 1);
        draft.Run(40);
    }
    const ServerState state_before = StateOf(draft, server);
    ScriptDraft after_restart = draft.Fork();
    CrashAndRestart(after_restart, server);
    const ServerState restarted_state = StateOf(after_restart, server);
    std::vector<Entry> wrong_log = state_before.log;
    if (!slow_disk) wrong_log.resize(state_before.commit);  // As if only committed ones survived.
    const bool suitable = draft.NodeOf(leader).commit_index() > 0 && state_before.commit > 0 &&
                          state_before.vote == leader && wrong_log != restarted_state.log &&
                          LosesOnlyLast(slow_disk ? 1 : 0, state_before, restarted_state);
    const auto vote_scene = PlayVoteForgotten(draft, server, leader, minority);
    if (!suitable || !vote_scene) return std::nullopt;

    const DraftArgs args = {{"F", server},
                            {"L", leader},
                            {"c", state_before.commit},
                            {"e", EntryAsProse(state_before.log.back())},
                            {"log", TermsOf(restarted_state.log)}};
    draft.Do("show ring logs links terms commit")
        .Do("focus {F}", args)
        .Say(slow_disk ? _("{F} voted for {L}, and its commitIndex is {c}. The entry {e} "
                           "is not on its disk yet.")
                       : _("{F} voted for {L}, and its commitIndex is {c}. It has no "
                           "pending disk writes."),
             args)
        .Ask(_("{F} now crashes and restarts. What is its state afterwards?"), args);
    const bool asks_about_vote = rng.Below(2) == 0;
    const char* const scene_name = asks_about_vote ? "the vote" : "what is committed";
    draft.AddScene(scene_name,
                   asks_about_vote ? *vote_scene : PlayCommitForgotten(draft, server, leader));
    draft.AddScene(kLogScene, PlayLogKept(draft, server));
    ServerState misconceived_state = restarted_state;
    if (asks_about_vote) misconceived_state.vote.reset();
    if (!asks_about_vote) misconceived_state.commit = state_before.commit;
    std::vector<TextChoice> choices =
        StateChoices(restarted_state, misconceived_state, wrong_log, scene_name);
    rng.Shuffle(choices);
    QuestionWriter writer(draft);
    writer.OfferTexts(choices);
    WriteWhatACrashLoses(writer, server, state_before.log.size(),
                         restarted_state.log.size() < state_before.log.size());
    CrashAndRestart(draft, server);
    draft.Do("expect log {F} {log}", args)
        .Do("expect {F} voted {L}", args)
        .Do("expect not {F} commit 1", args)
        .Do("focus {F}", args)
        .Say(_("It keeps its vote and the entries that reached its disk. It gets the "
               "rest from {L}."),
             args);
    return writer.Finish();
}

// ---- Is a write without a reply committed? ----

namespace {

// A command whose leader crashed before it could answer.
struct PendingWrite {
    Entry entry{};
    Index index = 0;
};

// The servers that can win the next election, with and without the entry.
struct Successors {
    std::vector<NodeId> all{};
    std::vector<NodeId> with_entry{};
    std::vector<NodeId> without_entry{};
};

bool HasWrite(const ScriptDraft& draft, NodeId id, const PendingWrite& write) {
    return draft.LogOf(id).Matches({write.entry.term, write.index});
}

Successors SuccessorsIn(const ScriptDraft& question_draft, const PendingWrite& write) {
    Successors successors{PossibleLeaders(question_draft)};
    for (const NodeId id : successors.all) {
        (HasWrite(question_draft, id, write) ? successors.with_entry : successors.without_entry)
            .push_back(id);
    }
    return successors;
}

void Elect(ScriptDraft& draft, NodeId successor, const PendingWrite& write) {
    const bool has_write = HasWrite(draft, successor, write);
    const DraftArgs args = {{"H", successor},
                            {"k", write.index},
                            {"entry", sim::PrintEntry(write.entry)},
                            {"e", EntryAsProse(write.entry)}};
    CampaignAndWin(draft, successor);
    draft.Run(60);
    // Each entry that a follower lacks costs a round trip.
    if (has_write && draft.NodeOf(successor).commit_index() < write.index)
        draft.Do("run until {H} commit {k}", args);
    draft.Do("expect {H} leader", args).Do("focus {H}", args);
    if (has_write) {
        draft.Do("expect {H} holds {entry} and {H} commit {k}", args)
            .Say(_("{H} is elected and has {e}. The entry is committed, although C1 "
                   "got no reply."),
                 args);
    } else {
        draft.Do("expect not {H} holds {entry}", args)
            .Say(_("{H} is elected and does not have {e}, so the write is lost."), args);
    }
}

// Scene: a server without the entry campaigns and loses.
ScriptDraft PlayLostElection(const ScriptDraft& question_draft, NodeId server,
                             const PendingWrite& write) {
    ScriptDraft scene = question_draft.Fork();
    const DraftArgs args = {{"S", server}, {"e", EntryAsProse(write.entry)}};
    CampaignAndWin(scene, server);
    scene.Do("expect not {S} leader", args)
        .Do("focus {S}", args)
        .Say(_("{S} lacks {e} and cannot be elected, because the servers that have it "
               "reject {S}."),
             args);
    return scene;
}

// The leader replicates a command to some followers and crashes before their replies arrive.
PendingWrite CrashBeforeReply(ScriptDraft& draft, Rng& rng, NodeId leader,
                              std::size_t receiver_count) {
    std::vector<NodeId> others = draft.IdsExcept(leader);
    rng.Shuffle(others);
    ProposeWrites(draft, leader, 1);
    draft.Do("run until sent AppendEntries {L}", {{"L", leader}});
    others.resize(others.size() - receiver_count);
    for (const NodeId id : others) {
        draft.Do("drop AppendEntries {L} -> {S} all", {{"L", leader}, {"S", id}});
    }
    const Index last_index = draft.LogOf(leader).last_index();
    PendingWrite write{draft.LogOf(leader).At(last_index), last_index};
    draft.Run(14).Do(sim::Crash{leader}).Run(60);
    return write;
}

// Adds the scenes that refute the wrong answers, and returns the choices.
std::vector<TextChoice> OutcomeChoices(ScriptDraft& draft, const PendingWrite& write,
                                       const Successors& successors) {
    const auto elect = [&](const std::vector<NodeId>& winners, const char* name) {
        if (winners.empty()) return;
        ScriptDraft scene = draft.Fork();
        Elect(scene, winners.front(), write);
        draft.AddScene(name, scene);
    };
    TextChoice yes{_("Yes"), successors.without_entry.empty() ? "" : "without it"};
    TextChoice no{_("No"), successors.with_entry.empty() ? "" : "with it"};
    TextChoice depends{_("It depends on who is elected")};
    if (successors.with_entry.empty()) depends.refutation_scene_name = "without it";
    if (successors.without_entry.empty()) {
        depends.refutation_scene_name = "with it";
        for (const NodeId id : draft.Ids()) {
            const auto has_write = [&](NodeId voter) { return HasWrite(draft, voter, write); };
            if (!draft.IsUp(id) || std::ranges::any_of(PossibleVoters(draft, id), has_write))
                continue;
            depends.refutation_scene_name = "in vain";
            draft.AddScene("in vain", PlayLostElection(draft, id, write));
            break;
        }
    }
    elect(successors.with_entry, "with it");
    elect(successors.without_entry, "without it");
    return {std::move(yes), std::move(no), std::move(depends)};
}

void WriteWhetherItIsDone(QuestionWriter& writer, const ScriptDraft& question_draft, NodeId leader,
                          const Successors& successors, std::uint64_t seed) {
    const EntryId write = question_draft.LogOf(leader).last();
    writer.Ask(
        _("{L}, the leader of term {t}, appended a client's write at index {k} and crashed "
          "before it could reply. The figure shows the cluster some time later, without a leader. "
          "No server crashes or restarts from now on. The next leader commits an entry of its own "
          "term. Is the write then committed?"),
        {{"L", leader}, {"t", write.term}, {"k", write.index}});
    writer.Show(question_draft.Ids(), {Column::kRole});
    const bool always_committed = successors.without_entry.empty();
    const bool never_committed = successors.with_entry.empty();
    std::vector<Question::Choice> choices = {
        {.text = _("Yes, whoever is elected"), .is_correct = always_committed},
        {.text = _("No, whoever is elected"), .is_correct = never_committed},
        {.text = _("It depends on who is elected"),
         .is_correct = !always_committed && !never_committed}};
    Rng(seed).Shuffle(choices);
    writer.ReplaceChoices(std::move(choices));
    writer.Explain(
        _("The write is committed with the new leader's entry if that leader has it "
          "(§5.4.2), and is lost otherwise."));
    writer.Explain(_("The election restriction (§5.4.1) allows only {heirs} to win."),
                   {{"heirs", successors.all}});
    writer.Explain(always_committed  ? _("Every possible winner has the write.")
                   : never_committed ? _("No possible winner has the write.")
                                     : _("Among them, the write is only on {with}."),
                   {{"with", successors.with_entry}});
}

// Whether the next leader commits the write.
enum class WriteOutcome : std::uint8_t { kNever, kAlways, kDepends };

struct WriteCase {
    WriteOutcome outcome{};
    bool on_majority = false;  // Whether a majority stores the write. Ignored at level 1.
};

// The outcome is independent of the number of replicas. `kDepends` is possible only with four
// running servers, so it is made rarer; otherwise the number of running servers would reveal it.
WriteCase WriteCaseOf(std::size_t outcome_selector) {
    const std::size_t rule_case = outcome_selector % 5;
    if (rule_case == 4) return {WriteOutcome::kDepends, outcome_selector % 2 == 0};
    return {rule_case % 2 == 0 ? WriteOutcome::kNever : WriteOutcome::kAlways, rule_case < 2};
}

// Simulates up to two more leaders after the crash, as in Figure 8, and perhaps crashes another
// server. Returns nullopt unless the write then has the replicas that its case requires. Unless
// `params` allows shortcuts, a running server must have the write, and some log a later term.
std::optional<ScriptDraft> PassLaterTerms(ScriptDraft past, Rng& rng, NodeId leader,
                                          const PendingWrite& write, ExerciseParams params) {
    const std::vector<NodeId> others = past.IdsExcept(leader);
    const auto has_write = [&](NodeId id) { return HasWrite(past, id, write); };
    using enum WriteOutcome;
    const auto [outcome, on_majority] = WriteCaseOf(params.outcome_selector);
    const bool needs_both_terms = on_majority && outcome != kAlways;
    for (const bool by_holder : {false, true}) {
        std::vector<NodeId> candidates = others;
        std::erase_if(candidates, [&](NodeId id) { return has_write(id) != by_holder; });
        if (!candidates.empty() && (needs_both_terms || !rng.OneIn(3)))
            SimulateTerm(past, rng, rng.Pick(candidates), true);
    }
    std::vector<NodeId> running = others;
    // Only after a second crash can a minority be certain to commit, or a majority certain not to.
    if (outcome == (on_majority ? kNever : kAlways)) std::erase(running, rng.Pick(others));
    const auto has_later_term = [&](NodeId id) {
        return past.LogOf(id).last().term > write.entry.term;
    };
    const bool is_easy =
        std::ranges::none_of(running, has_write) || std::ranges::none_of(others, has_later_term);
    if ((std::ranges::count_if(past.Ids(), has_write) >= 3) != on_majority ||
        (is_easy && !params.allows_shortcuts))
        return std::nullopt;
    ScriptDraft draft = DraftFromFinalState(std::move(past));
    for (const NodeId id : draft.Ids()) {
        if (!Contains(running, id)) draft.Do(sim::Crash{id});
    }
    return draft;
}

}  // namespace

std::optional<Question> AskWhetherItIsDone(Rng& rng, ExerciseParams params) {
    const bool has_later_terms = params.level > 1;
    ScriptDraft draft = DraftFromFinalState(
        SimulatePast(rng, 5, has_later_terms ? params.level - 1 : params.level));
    const NodeId leader = rng.Pick(draft.Ids());
    if (!CampaignAndWin(draft, leader)) return std::nullopt;
    draft.Run(150);
    const PendingWrite write = CrashBeforeReply(
        draft, rng, leader, has_later_terms && !params.allows_shortcuts ? 1 : rng.Below(5));
    if (has_later_terms) {
        std::optional<ScriptDraft> later;  // Most attempts fail, so they share the history so far.
        for (int attempt = 0; attempt < 4 && !later; ++attempt)
            later = PassLaterTerms(draft, rng, leader, write, params);
        if (!later) return std::nullopt;
        draft = *std::move(later);
    }
    draft.Do("set noop on");  // So that the next leader commits the entries it has.
    const Successors successors = SuccessorsIn(draft, write);
    const WriteOutcome outcome = successors.with_entry.empty()      ? WriteOutcome::kNever
                                 : successors.without_entry.empty() ? WriteOutcome::kAlways
                                                                    : WriteOutcome::kDepends;
    if (outcome != WriteCaseOf(params.outcome_selector).outcome || successors.all.empty())
        return std::nullopt;

    const DraftArgs args = {{"L", leader}, {"e", EntryAsProse(write.entry)}};
    draft.Do(has_later_terms ? "show ring logs links terms" : "show ring logs links terms clients")
        .Do("focus {L}", args)
        .Say(has_later_terms
                 ? _("Some time ago, C1 asked {L} to write {e}. {L} crashed before it could reply.")
                 : _("C1 asks {L} to write {e}. {L} crashes before it can reply."),
             args)
        .Ask(_("{L} stays down, and another server is elected. Will {e} be committed?"), args);
    QuestionWriter writer(draft);
    writer.OfferTexts(OutcomeChoices(draft, write, successors));
    WriteWhetherItIsDone(writer, draft, leader, successors, params.seed);
    Elect(draft,
          successors.with_entry.empty() ? successors.without_entry.front()
                                        : successors.with_entry.front(),
          write);
    if (outcome == WriteOutcome::kDepends) {
        draft.Do("focus {K}", {{"K", successors.without_entry.front()}})
            .Say(_("{K} could also have been elected, and then {e} would have been lost."),
                 {{"K", successors.without_entry.front()}, {"e", EntryAsProse(write.entry)}});
    }
    return writer.Finish();
}

// ---- Who returns a stale value? ----

namespace {

// Returns the value of x, the only key used here, in the server's state machine.
std::string ValueIn(const ScriptDraft& draft, NodeId id) {
    const Index commit = draft.NodeOf(id).commit_index();
    const std::string content =
        commit == 0 ? "=" : sim::PrintEntryContent(draft.LogOf(id).At(commit));
    return content.substr(content.find('=') + 1);
}

// Sends the leader's commitIndex to a random subset of the followers.
void AnnounceCommitToSome(ScriptDraft& draft, Rng& rng, NodeId leader) {
    draft.Do(sim::SendHeartbeats{leader});
    for (const NodeId id : draft.Ids()) {
        const bool skipped = id == leader || draft.cluster().network().IsCut(leader, id);
        if (skipped || rng.Below(2) == 0) continue;
        draft.Do("drop AppendEntries {L} -> {S} all", {{"L", leader}, {"S", id}});
    }
    draft.Run(60);
}

void AppendWithoutReplicating(ScriptDraft& draft, NodeId leader) {
    ProposeWrites(draft, leader, 1);
    draft.Run(14);
    for (const NodeId id : draft.IdsExcept(leader)) {
        const DraftArgs args = {{"L", leader}, {"S", id}};
        constexpr std::string_view kDrop = "drop AppendEntries {L} -> {S} all";
        if (draft.Fork().Succeeds(kDrop, args)) draft.Do(kDrop, args);
    }
    draft.Run(60);
}

// Reads x from the server's local state.
void ReadLocally(ScriptDraft& scene, NodeId server, const std::string& latest_value) {
    const std::string value = ValueIn(scene, server);
    const DraftArgs args = {{"S", server}, {"u", value}, {"v", latest_value}};
    scene.Do("get x from {S} as C2 mode local", args)
        .Run(30)
        .Do("expect read C2 x={u}", args)
        .Do("focus {S}", args)
        .Say(value == latest_value
                 ? _("{S} returns {u}, because it has applied x = {v}.")
                 : _("{S} returns {u}, because it does not know that x = {v} is committed."),
             args);
}

// Returns a choice for each server, which is correct if its value is stale. Returns none if a
// server has no value yet.
std::vector<ServerChoice> StaleReadChoices(const ScriptDraft& draft,
                                           const std::string& latest_value) {
    std::vector<ServerChoice> choices;
    for (const NodeId id : draft.Ids()) {
        if (ValueIn(draft, id).empty()) return {};
        ServerChoice choice{.server = id,
                            .is_correct = ValueIn(draft, id) != latest_value,
                            .refutation_scene = draft.Fork()};
        ReadLocally(choice.refutation_scene, id, latest_value);
        choices.push_back(std::move(choice));
    }
    return choices;
}

// Returns the most plausible stale server: a leader, or else the one with the most up-to-date log.
NodeId MostPlausible(const ScriptDraft& draft, const std::vector<NodeId>& stale_servers) {
    return *std::max_element(stale_servers.begin(), stale_servers.end(), [&](NodeId a, NodeId b) {
        const auto rank = [&](NodeId id) {
            return std::pair(draft.IsLeader(id), draft.LogOf(id).last());
        };
        return rank(a) < rank(b);
    });
}

// Returns whether the stale servers are simply all but one, or those with the lowest terms or the
// shortest logs. REQUIRES: some servers are stale, but not all.
bool StaleServersStandOut(const ScriptDraft& draft, const std::vector<NodeId>& stale_servers) {
    std::vector<NodeId> others = draft.Ids();
    std::erase_if(others, [&](NodeId id) { return Contains(stale_servers, id); });
    const auto length = [&](NodeId id) { return draft.LogOf(id).last_index(); };
    const auto term = [&](NodeId id) { return draft.NodeOf(id).current_term(); };
    return others.size() == 1 || AllBelow(stale_servers, others, term) ||
           AllBelow(stale_servers, others, length);
}

// `committer` has committed the latest write.
void WriteWhoAnswersOld(QuestionWriter& writer, const ScriptDraft& question_draft, NodeId committer,
                        const std::vector<NodeId>& stale_servers) {
    const auto last_applied_text = [&](NodeId id) {
        return EntryAsProse(question_draft.LogOf(id).At(question_draft.NodeOf(id).commit_index()));
    };
    writer.Ask(
        _("Each server has applied its log up to its commitIndex. Suppose that it answers a "
          "read of x from its own state machine, without contacting other servers. Which "
          "servers return a stale value, that is, not the latest committed one?"));
    writer.Show(question_draft.Ids(), {Column::kRole, Column::kCurrentTerm, Column::kCommitIndex},
                true);
    writer.Explain(_("The latest committed write is {e}, at index {k}."),
                   {{"e", last_applied_text(committer)},
                    {"k", question_draft.NodeOf(committer).commit_index()}});
    for (const NodeId id : stale_servers) {
        writer.Explain(_("{S} still has {e}."), {{"S", id}, {"e", last_applied_text(id)}});
    }
    writer.Explain(
        _("Neither storing an entry nor being in the leader state guarantees an up-to-date "
          "state machine (§8)."));
}

}  // namespace

std::optional<Question> AskWhoAnswersOld(Rng& rng, ExerciseParams params) {
    ScriptDraft draft = DraftFromFinalState(SimulatePast(rng, params.server_count(), params.level));
    std::vector<NodeId> others = draft.Ids();
    rng.Shuffle(others);
    const NodeId old_leader = others.back();
    others.pop_back();
    const NodeId new_leader = others.front();
    if (!CampaignAndWin(draft, old_leader)) return std::nullopt;
    ProposeWrites(draft, old_leader, 1);
    draft.Run(200).Do("hold leader timers").Run(100);
    // Either the new leader writes, or the old one has just committed a write and the new one does
    // not know that yet.
    const bool new_leader_writes = params.outcome_selector % 3 > 0;
    if (!new_leader_writes) {
        ProposeWrites(draft, old_leader, 1);
        draft.Run(60);
        AnnounceCommitToSome(draft, rng, old_leader);
    }
    others.resize(MajorityOf(draft.servers().size()));
    PartitionOff(draft, others);
    if (!CampaignAndWin(draft, new_leader)) return std::nullopt;
    if (new_leader_writes) {
        ProposeWrites(draft, new_leader, 1 + rng.Below(2));
        draft.Run(60);
        AnnounceCommitToSome(draft, rng, new_leader);
    }
    draft.Run(60);

    // An unapplied entry is no sign of a stale value: either leader may have a pending write.
    for (const NodeId leader : {old_leader, new_leader}) {
        if (!params.allows_shortcuts && !rng.OneIn(3)) AppendWithoutReplicating(draft, leader);
    }

    const NodeId committer = new_leader_writes ? new_leader : old_leader;
    const std::string latest_value = ValueIn(draft, committer);
    std::vector<ServerChoice> choices = StaleReadChoices(draft, latest_value);
    const std::vector<NodeId> stale_servers = CorrectServers(choices);
    const bool may_be_easy = params.level == 1 || params.allows_shortcuts;
    if (stale_servers.empty() || (!may_be_easy && StaleServersStandOut(draft, stale_servers)))
        return std::nullopt;

    // The text gives the index, because the entries of a long log show no commands on a phone.
    const DraftArgs args = {{"W", committer},
                            {"N", new_leader},
                            {"k", draft.NodeOf(committer).commit_index()},
                            {"v", latest_value},
                            {"old", stale_servers}};
    draft.Do("show ring logs links terms commit")
        .Do("focus {W}", args)
        .Say(new_leader_writes ? _("{N} is the new leader. It has acknowledged a client's write of "
                                   "x = {v}, at index {k}.")
                               : _("{W} acknowledged a client's write of x = {v}, at index {k}. "
                                   "Then {N} became leader."),
             args)
        .Ask(_("Each server answers a read of x from its own state machine. Which "
               "servers return a stale value? Select all that apply."));
    QuestionWriter writer(draft);
    writer.OfferServers(rng, choices);
    WriteWhoAnswersOld(writer, draft, committer, stale_servers);
    ReadLocally(draft, MostPlausible(draft, stale_servers), latest_value);
    draft.Do("focus {all}", {{"all", sim::PrintScreenTargets({.servers = stale_servers})}})
        .Say(_("A server returns a stale value until it learns of the commit. Here "
               "that applies to {old}."),
             args);
    return writer.Finish();
}

}  // namespace raft::course::practice

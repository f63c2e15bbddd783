// Question generators about commitment, including deposed leaders and joint consensus.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/course/practice/exercise_generators.h"
#include "raft/protocol/configuration.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/protocol_commands.h"

namespace raft::course::practice {

// ---- How far may it commit? ----

namespace {

constexpr Micros kReplyDelayMs = 40;  // Milliseconds until the replies have arrived.

// Delivers the entries in flight and delays the replies, until the markers of messages lost on
// other links have faded from the screen. The leader appends `entry_count` more, which are held
// back.
void SendReplies(ScriptDraft& draft, NodeId leader, std::size_t entry_count) {
    draft.Do("set latency 80ms").Run(12).Do("set latency 10ms");
    ProposeWrites(draft, leader, entry_count);
    draft.Do("set latency 10s").Run(45);
}

// Returns whether the replies will bring the leader new matchIndex values that agree with the logs
// on screen.
bool RepliesRevealAllLogs(const ScriptDraft& draft, NodeId leader) {
    ScriptDraft after_replies = draft.Fork();
    after_replies.Run(kReplyDelayMs);
    if (!draft.IsLeader(leader) || !after_replies.IsLeader(leader)) return false;
    bool match_advances = false;
    const std::vector<Progress>& progress_before = draft.NodeOf(leader).leading()->progress;
    const std::vector<Progress>& progress_after = after_replies.NodeOf(leader).leading()->progress;
    for (std::size_t i = 0; i < progress_after.size(); ++i) {
        const Log& log = draft.LogOf(progress_after[i].id);
        const Index common_length = CommonPrefixLength(draft.LogOf(leader), log);
        if (!after_replies.LogOf(progress_after[i].id).SameAs(log)) return false;
        if (progress_after[i].match_index != common_length &&
            common_length > draft.NodeOf(leader).commit_index())
            return false;
        match_advances =
            match_advances || progress_after[i].match_index > progress_before[i].match_index;
    }
    return match_advances;
}

// Extends the scene: the leader crashes, and a server wins that has `entry` or lacks it, per
// `has_entry`. Returns nullopt if no such server can win.
std::optional<ScriptDraft> ReplaceLeader(const ScriptDraft& scene, NodeId leader, EntryId entry,
                                         bool has_entry) {
    for (const NodeId successor : scene.Ids()) {
        if (successor == leader) continue;
        ScriptDraft continuation = scene;
        continuation.Do("crash {S}", {{"S", leader}}).Do("heal").Do("set latency 10ms");
        if (!CampaignAndWin(continuation, successor) ||
            continuation.LogOf(successor).Matches(entry) != has_entry)
            continue;
        continuation.Do("expect {S} leader", {{"S", successor}})
            .Do("focus {S}", {{"S", successor}});
        return continuation;
    }
    return std::nullopt;
}

// A leader's replication and commit state at one time.
struct LeaderMoment {
    std::vector<Progress> progress{};
    Index replicated_index = 0;  // The last entry that it knows to be on a majority.
    Index commit_index = 0;

    LeaderMoment(const ScriptDraft& draft, NodeId leader)
        : progress(draft.NodeOf(leader).leading()->progress),
          commit_index(draft.NodeOf(leader).commit_index()) {
        std::vector<Progress> ranked = progress;
        std::ranges::sort(ranked, {}, &Progress::match_index);
        replicated_index = ranked[ranked.size() / 2].match_index;
    }
};

// The commit state of a leader whose AppendEntries replies are in flight.
struct CommitState {
    enum class Outcome : std::uint8_t { kStays, kAdvances, kMisleads };

    NodeId leader{};
    Index commit_before = 0;             // commitIndex now.
    Index commit_after = 0;              // commitIndex after the replies arrive.
    Index replicated_index = 0;          // The same if replicas of earlier terms were counted.
    std::size_t replica_count = 0;       // Replicas of the entry at `commit_after`.
    std::size_t next_replica_count = 0;  // Replicas of the following entry.

    CommitState(const ScriptDraft& question_draft, NodeId id)
        : leader(id), commit_before(question_draft.NodeOf(id).commit_index()) {
        ScriptDraft actual = question_draft.Fork();
        actual.Run(kReplyDelayMs);
        commit_after = actual.NodeOf(leader).commit_index();
        replica_count = ReplicasOf(actual, commit_after);
        next_replica_count = ReplicasOf(actual, commit_after + 1);
        ScriptDraft with_bug = question_draft.Fork();
        with_bug.Do("break count-old-terms").Run(kReplyDelayMs);
        replicated_index = with_bug.NodeOf(leader).commit_index();
    }

    [[nodiscard]] Outcome outcome() const {
        if (replicated_index > commit_after)
            return Outcome::kMisleads;  // On a majority, but of an older term.
        return commit_after > commit_before ? Outcome::kAdvances : Outcome::kStays;
    }

  private:
    // Counts the replicas known to the leader, including its own.
    [[nodiscard]] std::size_t ReplicasOf(const ScriptDraft& draft, Index index) const {
        const auto& progress = draft.NodeOf(leader).leading()->progress;
        const auto has_entry = [&](const Progress& each) { return each.match_index >= index; };
        return 1 +
               static_cast<std::size_t>(std::count_if(progress.begin(), progress.end(), has_entry));
    }
};

// The scene for an answer that is too low.
std::optional<ScriptDraft> PlayTooLittle(const ScriptDraft& question_draft,
                                         const CommitState& commit) {
    const EntryId entry = {*question_draft.LogOf(commit.leader).TermAt(commit.commit_after),
                           commit.commit_after};
    const DraftArgs args = {
        {"L", commit.leader},
        {"k", commit.commit_after},
        {"e", EntryAsProse(question_draft.LogOf(commit.leader).At(commit.commit_after))},
        {"c", commit.replica_count},
        {"n", question_draft.servers().size()}};
    ScriptDraft scene = question_draft.Fork();
    scene.Run(kReplyDelayMs).Do("expect {L} commit {k}", args).Do("focus log {L} {k}", args);
    scene.Say(commit.commit_after > commit.commit_before
                  ? _("{L} commits up to {e}, which {c} of {n} servers store.")
                  : _("{L} has already committed {e}."),
              args);
    std::optional<ScriptDraft> continuation = ReplaceLeader(scene, commit.leader, entry, true);
    if (!continuation) return std::nullopt;
    continuation->Say(
        _("The entry survives even if {L} crashes: {H} is elected and has {e}."),
        {{"L", commit.leader},
         {"H", *continuation->cluster().leader()},
         {"e", EntryAsProse(question_draft.LogOf(commit.leader).At(commit.commit_after))}});
    return continuation;
}

// The scene for an answer that is too high, from counting replicas of earlier terms, or
// else from counting only the leader's log.
std::optional<ScriptDraft> PlayTooMuch(const ScriptDraft& question_draft, const CommitState& commit,
                                       bool count_old_terms) {
    const Index first_lost = (count_old_terms ? commit.commit_after : commit.replicated_index) + 1;
    const Log& log = question_draft.LogOf(commit.leader);
    const Index focus_index = count_old_terms ? commit.replicated_index : first_lost;
    const DraftArgs args = {
        {"L", commit.leader}, {"i", focus_index}, {"e", EntryAsProse(log.At(focus_index))}};
    ScriptDraft scene = question_draft.Fork();
    if (count_old_terms) scene.Do("break count-old-terms");
    scene.Run(kReplyDelayMs).Do("focus log {L} {i}", args);
    if (count_old_terms) {
        scene.Do("expect {L} commit {i}", args)
            .Say(_("Suppose that, unlike in Raft, a majority of replicas were always "
                   "enough. {L} then commits {e}."),
                 args);
    } else {
        scene.Do("expect not {L} commit {i}", args)
            .Say(_("Suppose that {L} treats {e} as committed, and then crashes."), args);
    }
    auto continuation =
        ReplaceLeader(scene, commit.leader, {*log.TermAt(first_lost), first_lost}, false);
    if (!continuation) return std::nullopt;
    if (count_old_terms) continuation->Do("expect violation \"Leader Completeness\"");
    continuation->Say(
        _("{H} is elected and does not have {e}."),
        {{"H", *continuation->cluster().leader()}, {"e", EntryAsProse(log.At(focus_index))}});
    return continuation;
}

// Explains the correct commit index, and why the next entry is not committed.
void SayHowFar(ScriptDraft& draft, const CommitState& commit) {
    const Log& log = draft.LogOf(commit.leader);
    const Index next_index = commit.commit_after + 1;
    const bool has_next = next_index <= log.last_index();
    const DraftArgs args = {{"L", commit.leader},
                            {"k", commit.commit_after},
                            {"e", EntryAsProse(log.At(commit.commit_after))},
                            {"c", commit.replica_count},
                            {"n", draft.servers().size()},
                            {"next", next_index},
                            {"f", has_next ? EntryAsProse(log.At(next_index)) : ""},
                            {"t", log.TermAt(next_index).value_or(0)},
                            {"d", commit.next_replica_count}};
    draft.Run(kReplyDelayMs)
        .Do("expect {L} commit {k}", args)
        .Do("expect not {L} commit {next}", args)
        .Do("focus log {L} {k}", args);
    draft.Say(commit.commit_after > commit.commit_before
                  ? _("{L} commits up to {e}, which {c} of {n} servers store.")
                  : _("The last entry that {L} has committed is still {e}."),
              args);
    if (!has_next) return;
    draft.Do("focus log {L} {next}", args)
        .Say(commit.replicated_index > commit.commit_after
                 ? _("{d} of {n} servers store {f}, but it is from term {t}, not from the leader's "
                     "term.")
                 : _("The entry {f} is on only {d} of {n} servers."),
             args);
}

// A commitIndex either stays or moves to the median matchIndex, so a question about one point in
// time could be answered by tossing a coin. The multiple-choice form therefore asks about two:
// before and after the replies. REQUIRES: the replies have arrived in `draft`.
void WriteHowFar(QuestionWriter& writer, const ScriptDraft& draft, NodeId leader,
                 Index first_commit, const LeaderMoment& before, std::uint64_t seed) {
    const LeaderMoment after(draft, leader);
    if (before.replicated_index <= first_commit ||
        after.replicated_index == before.replicated_index)
        return writer.OmitMultipleChoice();
    const Log& log = draft.LogOf(leader);
    writer.Ask(_("{L} became the leader of term {t} with commitIndex {c}. The figure shows its "
                 "matchIndex values at a first and a second moment in that term, and the logs at "
                 "the second. What is its commitIndex at each moment?"),
               {{"L", leader}, {"t", draft.NodeOf(leader).current_term()}, {"c", first_commit}});
    ServerTable& table = writer.Show(draft.Ids(), {Column::kRole});
    writer.Explain(
        _("A leader commits by counting replicas only for entries of its own term, and "
          "thereby commits all earlier entries (§5.4.2). It counts itself."));
    for (const LeaderMoment* const moment : {&before, &after}) {
        table.columns.emplace_back(moment == &before ? _("matchIndex at moment 1")
                                                     : _("matchIndex at moment 2"));
        table.rows[Number(leader) - 1].values.emplace_back(kNoValue);
        for (const Progress& progress : moment->progress) {
            table.rows[Number(progress.id) - 1].values.emplace_back(
                std::to_string(progress.match_index));
        }
        writer.Explain(
            moment == &before
                ? _("At the first moment, the last entry on a majority is entry {i}, of "
                    "term {u}, so commitIndex is {c}.")
                : _("At the second, it is entry {i}, of term {u}, so commitIndex is {c}."),
            {{"i", moment->replicated_index},
             {"u", log.TermAt(moment->replicated_index).value_or(0)},
             {"c", moment->commit_index}});
    }
    // commitIndex stays at both times, at the first or at neither, with right and wrong counts.
    const auto miscount = [&](Index index) {
        return after.replicated_index < log.last_index() ? index + 1 : index - 1;
    };
    std::vector<std::pair<Index, Index>> answers = {
        {first_commit, first_commit},
        {first_commit, after.replicated_index},
        {before.replicated_index, after.replicated_index},
        {first_commit, miscount(after.replicated_index)},
        {miscount(before.replicated_index), miscount(after.replicated_index)}};
    if (answers[3] == answers[4]) answers.pop_back();
    Rng(seed).Shuffle(answers);
    std::vector<Question::Choice> choices;
    for (const auto& [first, second] : answers) {
        choices.push_back(
            {.text = Localize(_("{a}, then {b}"), {{"a", first}, {"b", second}}),
             .is_correct = first == before.commit_index && second == after.commit_index});
    }
    writer.ReplaceChoices(std::move(choices));
}

// `first_commit` is the leader's commitIndex when it was elected.
std::optional<Question> AskHowFar(ScriptDraft& draft, NodeId leader, Index first_commit,
                                  std::uint64_t seed) {
    const LeaderMoment before_replies(draft, leader);
    const CommitState commit(draft, leader);
    // The question needs three entries to choose from, and one that is not yet committed.
    const Index last_index = draft.LogOf(leader).last_index();
    if (commit.commit_after == 0 || commit.commit_before == last_index || last_index < 3)
        return std::nullopt;
    const DraftArgs args = {{"L", leader}, {"t", draft.NodeOf(leader).current_term()}};
    draft.Do("show ring logs links terms commit")
        .Do("focus {L}", args)
        .Say(_("{L} is the leader of term {t}. Replies to its AppendEntries are in flight."), args)
        .Ask(_("What is the commitIndex of {L} after they arrive? Click its last committed entry."),
             args);
    QuestionWriter writer(draft);
    writer.OfferIndexes(leader, commit.commit_after, [&](Index index) {
        if (index < commit.commit_after) return "stop there";
        return index <= commit.replicated_index ? "count copies" : "call it done";
    });
    const auto add = [&](const char* name, const std::optional<ScriptDraft>& scene) {
        if (scene) draft.AddScene(name, *scene);
        return scene.has_value();
    };
    const bool all_refuted =
        (commit.commit_after == 1 || add("stop there", PlayTooLittle(draft, commit))) &&
        (commit.replicated_index == commit.commit_after ||
         add("count copies", PlayTooMuch(draft, commit, true))) &&
        (commit.replicated_index == last_index ||
         add("call it done", PlayTooMuch(draft, commit, false)));
    if (!all_refuted) return std::nullopt;
    SayHowFar(draft, commit);
    WriteHowFar(writer, draft, leader, first_commit, before_replies, seed);
    return writer.Finish();
}

struct ReelectedLeader {
    ScriptDraft draft{};
    NodeId leader{};
};

// Two successive leaders append entries that nobody else gets. The first is then re-elected and
// replicates its old entries one at a time, as in Figure 8. Returns nullopt if it cannot win. With
// `has_straggler`, another server misses these terms and the one before.
std::optional<ReelectedLeader> ReelectLeader(Rng& rng, ExerciseParams params, bool isolate_rival,
                                             bool has_straggler = false) {
    // Otherwise the logs would always diverge where a term of the leader's log ends.
    const bool replicates_first = params.level > 1 && rng.OneIn(2);
    const std::size_t extra_terms = (has_straggler ? 1U : 0U) + (replicates_first ? 1U : 0U);
    ScriptDraft past = SimulatePast(rng, params.server_count(), params.level - extra_terms);
    std::vector<NodeId> ids = past.Ids();
    rng.Shuffle(ids);
    const NodeId leader = ids.front();
    const NodeId straggler = ids[ids.size() - 2];
    if (has_straggler) SimulateTerm(past.Do(sim::Crash{straggler}), rng, ids[1], false);
    if (replicates_first) SimulateTerm(past, rng, leader, false);
    SimulateTerm(past, rng, leader, true);
    if (past.IsLeader(leader) && past.LogOf(leader).last_index() < 5)
        ProposeWrites(past, leader, rng.Below(2));
    past.Run(20);
    SimulateTerm(past, rng, ids.back(), true);

    ScriptDraft draft = DraftFromFinalState(std::move(past));
    draft.Do("hold leader timers");
    // So that followers get different parts of the log.
    draft.Do("set max-entries 1");
    std::size_t isolated_count = rng.Below(ids.size() - MajorityOf(ids.size()) + 1);
    if (isolate_rival && isolated_count == 0) isolated_count = 1;
    if (has_straggler) isolated_count = 2;
    for (; isolated_count > 0; --isolated_count) {
        draft.Do("isolate {S}", {{"S", ids.back()}});
        ids.pop_back();
    }
    if (!CampaignAndWin(draft, leader)) return std::nullopt;
    ProposeWrites(draft, leader, rng.Below(3));
    return ReelectedLeader{std::move(draft), leader};
}

}  // namespace

std::optional<Question> AskWhatMayBeApplied(Rng& rng, ExerciseParams params) {
    using enum CommitState::Outcome;
    // The commitIndex first advances before the replies (2), with them (1), or not at all (0).
    const std::size_t rule_case = params.outcome_selector % 3;
    CommitState::Outcome wanted_outcome = rule_case == 0 ? kMisleads : kAdvances;
    if (params.outcome_selector % 5 == 4) wanted_outcome = kStays;  // Interactive form only.
    // Only the other leader can overwrite a replicated entry. It is isolated in the other cases
    // too, or that would give the answer away.
    auto reelected =
        ReelectLeader(rng, params, wanted_outcome == kMisleads || !params.allows_shortcuts);
    if (!reelected) return std::nullopt;
    auto& [draft, leader] = *reelected;
    const Index first_commit = draft.NodeOf(leader).commit_index();

    constexpr Index kLogLengthMax = 6;
    const std::size_t extra_writes =
        draft.LogOf(leader).last_index() < kLogLengthMax ? rng.Below(3) : 0;
    std::vector<Micros> durations;
    ScriptDraft preview = draft.Fork();
    for (Micros elapsed = 5; elapsed <= 135; elapsed += 10) {
        preview.Run(elapsed == 5 ? 5 : 10);
        ScriptDraft trial = preview.Fork();
        SendReplies(trial, leader, extra_writes);
        if (!trial.IsLeader(leader)) break;
        const LeaderMoment before(trial, leader);
        const bool fits_case = before.replicated_index > first_commit &&
                               (before.commit_index > first_commit) == (rule_case == 2);
        if ((!fits_case && wanted_outcome != kStays) || !RepliesRevealAllLogs(trial, leader))
            continue;
        const CommitState commit(trial, leader);
        if (commit.outcome() == wanted_outcome &&
            (wanted_outcome == kStays || commit.replicated_index > before.replicated_index))
            durations.push_back(elapsed);
    }
    if (durations.empty()) return std::nullopt;
    draft.Run(rng.Pick(durations));
    SendReplies(draft, leader, extra_writes);
    return AskHowFar(draft, leader, first_commit, params.seed);
}

// ---- Which entries must the next leader have? ----

namespace {

// After a leader crash, the entries that every server that can win the next election has. A later
// leader may still lack them; see raft/verify/reconstruct/entry_safety.cpp.
struct Survival {
    NodeId leader{};
    std::vector<NodeId> possible_leaders{};  // The servers that can win.
    NodeId successor{};                      // The one with the fewest of the old leader's entries.
    Index safe_index = 0;                    // The last of those entries that it has.
    Index replicated_index = 0;              // The last one stored on a majority.
    std::size_t unsafe_replica_count = 0;    // Replicas of the first entry that can be lost.

    Survival(const ScriptDraft& draft, NodeId old_leader)
        : leader(old_leader), possible_leaders(PossibleLeaders(draft)) {
        if (possible_leaders.empty()) return;
        const std::vector<NodeId> ids = draft.Ids();
        const auto common_length = [&](NodeId id) {
            return CommonPrefixLength(draft.LogOf(leader), draft.LogOf(id));
        };
        const auto replicas_of = [&](Index index) {
            return static_cast<std::size_t>(
                std::ranges::count_if(ids, [&](NodeId id) { return common_length(id) >= index; }));
        };
        successor = std::ranges::min(possible_leaders, {}, common_length);
        safe_index = common_length(successor);
        while (replicas_of(replicated_index + 1) >= MajorityOf(ids.size())) ++replicated_index;
        unsafe_replica_count = replicas_of(safe_index + 1);
    }
    [[nodiscard]] bool misleads() const { return replicated_index > safe_index; }
};

// Elects `survival.successor` and describes which entries it has.
void ElectSuccessor(ScriptDraft& scene, const Survival& survival, const char* expect,
                    const MsgId& text) {
    const Log& log = scene.LogOf(survival.leader);
    const Entry safe_entry = log.At(survival.safe_index);
    const Entry lost_entry = log.At(survival.safe_index + 1);
    CampaignAndWin(scene, survival.successor);
    const DraftArgs args = {{"H", survival.successor},
                            {"i", survival.safe_index},
                            {"safe", sim::PrintEntry(safe_entry)},
                            {"lost", sim::PrintEntry(lost_entry)},
                            {"e", EntryAsProse(safe_entry)},
                            {"f", EntryAsProse(lost_entry)}};
    scene.Do(expect, args).Do("focus log {H} {i}", args).Say(text, args);
}

// Explains why the entry after `safe_index` can be lost.
void SayWhyLost(ScriptDraft& scene, const Survival& survival) {
    const DraftArgs args = {
        {"L", survival.leader},
        {"H", survival.successor},
        {"i", survival.safe_index + 1},
        {"f", EntryAsProse(scene.LogOf(survival.leader).At(survival.safe_index + 1))},
        {"d", survival.unsafe_replica_count},
        {"n", scene.servers().size()}};
    scene.Do("focus log {L} {i}", args)
        .Say(survival.misleads() ? _("The entry {f} is on {d} of {n} servers, but "
                                     "{H}'s log ends in a later term.")
                                 : _("The entry {f} is on only {d} of {n} servers."),
             args);
}

void WriteWhatSurvives(QuestionWriter& writer, const ScriptDraft& question_draft,
                       const Survival& survival, Term term) {
    const auto differs_from_successor = [&](NodeId id) {
        return question_draft.IsUp(id) &&
               CommonPrefixLength(question_draft.LogOf(survival.leader),
                                  question_draft.LogOf(id)) != survival.safe_index;
    };
    // Otherwise it would not matter who is elected.
    if (!std::ranges::any_of(question_draft.Ids(), differs_from_successor))
        return writer.OmitMultipleChoice();
    const DraftArgs args = {{"L", survival.leader},
                            {"t", term},
                            {"heirs", survival.possible_leaders},
                            {"i", survival.safe_index},
                            {"H", survival.successor},
                            {"voters", PossibleVoters(question_draft, survival.successor)},
                            {"next", survival.safe_index + 1}};
    writer.Ask(
        _("{L}, the leader of term {t}, has crashed and stays down. Up to which index is the "
          "next leader certain to have the same entries as {L}, whoever is elected? Select the "
          "highest such index."),
        args);
    writer.Show(question_draft.Ids(), {Column::kRole});
    writer.Explain(_("The election restriction (§5.4.1) allows only {heirs} to win."), args);
    writer.Explain(_("Every possible winner has {L}'s entries up to index {i}, but {H} can get the "
                     "votes of {voters} without having {L}'s entry {next}."),
                   args);
}

// Of the four running servers, the one that decides the safe index shares the second most of the
// leader's log (case 0, where counting replicas is right), the least (1) or the second least (2).
// Returns whether that fits `rule_case`, and the most up-to-date log decides only in case 1.
// It only compares logs, and so is much faster than `Survival`. REQUIRES: there are five servers.
bool FitsSurvivalCase(const ScriptDraft& draft, NodeId leader, std::size_t rule_case) {
    std::vector<NodeId> running = draft.IdsExcept(leader);
    std::ranges::stable_sort(running, {}, [&](NodeId id) { return draft.LogOf(id).last(); });
    std::vector<Index> shared;
    shared.reserve(running.size());
    for (const NodeId id : running)
        shared.push_back(CommonPrefixLength(draft.LogOf(leader), draft.LogOf(id)));
    const Index safe_index = std::min(shared[2], shared[3]);  // These two can get three votes.
    const bool best_log_tells = shared[3] == safe_index;
    std::ranges::sort(shared);
    return best_log_tells == (rule_case == 1) && shared[(rule_case + 2) % 3] == safe_index &&
           std::count(shared.begin(), shared.begin() + 3, safe_index) == 1;
}

}  // namespace

std::optional<Question> AskWhatSurvives(Rng& rng, ExerciseParams params) {
    const std::size_t rule_case = params.outcome_selector % 3;
    const bool majority_misleads = rule_case > 0;
    auto reelected =
        ReelectLeader(rng, params, majority_misleads, params.level > 1 && rule_case == 2);
    if (!reelected) return std::nullopt;
    auto& [draft, leader] = *reelected;
    const Term term = draft.NodeOf(leader).current_term();
    std::vector<NodeId> followers = draft.IdsExcept(leader);
    rng.Shuffle(followers);
    for (const NodeId id : followers) {  // So that they get different parts of the log.
        draft.Run(1 + 20 * static_cast<Micros>(rng.Below(3)));
        if (!draft.cluster().network().IsCut(leader, id)) draft.Do(sim::Cut{leader, id});
    }
    draft.Do(sim::Crash{leader}).Do("heal").Run(60);
    if (params.level > 1 && !FitsSurvivalCase(draft, leader, rule_case)) return std::nullopt;
    const Survival survival(draft, leader);
    const Index last_index = draft.LogOf(leader).last_index();
    if (survival.safe_index == 0 || survival.safe_index == last_index || last_index < 3)
        return std::nullopt;
    if (survival.misleads() != majority_misleads) return std::nullopt;

    draft.Do("show ring logs links terms")
        .Do("focus {L}", {{"L", leader}})
        .Say(_("{L}, the leader of term {t}, has just crashed."), {{"L", leader}, {"t", term}})
        .Ask(_("Which of its entries will the next leader have, whoever is elected? "
               "Click the last such entry."));
    QuestionWriter writer(draft);
    writer.OfferIndexes(leader, survival.safe_index, [&](Index index) {
        return index < survival.safe_index ? "more is safe" : "it gets lost";
    });
    WriteWhatSurvives(writer, draft, survival, term);
    if (survival.safe_index > 1) {
        ScriptDraft too_low_scene = draft.Fork();
        ElectSuccessor(too_low_scene, survival, "expect {H} leader and {H} holds {safe}",
                       _("No server can be elected without {e}. {H} has it."));
        draft.AddScene("more is safe", too_low_scene);
    }
    ScriptDraft too_high_scene = draft.Fork();
    ElectSuccessor(too_high_scene, survival, "expect {H} leader and not {H} holds {lost}",
                   _("{H} can be elected, and does not have {f}."));
    SayWhyLost(too_high_scene, survival);
    draft.AddScene("it gets lost", too_high_scene);
    ElectSuccessor(draft, survival,
                   "expect {H} leader and {H} holds {safe} and not {H} holds {lost}",
                   _("{H} can be elected. It has {e}, but not {f}."));
    SayWhyLost(draft, survival);
    return writer.Finish();
}

// ---- The old leader's commit ----

std::optional<Question> AskForOldLeadersCommit(Rng& rng, ExerciseParams params) {
    const std::size_t server_count = params.server_count();
    ScriptDraft draft = DraftFromFinalState(SimulatePast(rng, server_count, params.level));
    std::vector<NodeId> others = draft.Ids();
    rng.Shuffle(others);
    const NodeId leader = others.back();
    others.pop_back();
    if (!CampaignAndWin(draft, leader)) return std::nullopt;
    draft.Run(150).Do("hold leader timers");

    // A majority gets the entry, but not everybody.
    const std::size_t receiver_count =
        MajorityOf(draft.servers().size()) - 1 + (server_count == 5 ? rng.Below(2) : 0);
    ProposeWrites(draft, leader, 1);
    draft.Do("run until sent AppendEntries {L} {S}", {{"L", leader}, {"S", others.front()}});
    for (std::size_t i = receiver_count; i < others.size(); ++i) {
        draft.Do("drop AppendEntries {L} -> {S} all", {{"L", leader}, {"S", others[i]}});
    }
    const Entry entry = draft.LogOf(leader).At(draft.LogOf(leader).last_index());
    const DraftArgs args = {{"L", leader},
                            {"H", others.front()},
                            {"N", others.back()},
                            {"k", draft.LogOf(leader).last_index()},
                            {"entry", sim::PrintEntry(entry)},
                            {"e", EntryAsProse(entry)}};
    // The requests have left, so this delays only the replies.
    for (const NodeId id : others) {
        draft.Do("latency {L} {S} 200ms", {{"L", leader}, {"S", id}});
    }
    for (std::size_t i = 0; i < receiver_count; ++i) {
        draft.Do("run until {S} holds {entry}",
                 {{"S", others[i]}, {"entry", sim::PrintEntry(entry)}});
    }
    draft.Run(5)
        .Do("expect not {L} commit {k}", args)
        .Do("show ring logs links terms commit")
        .Do("focus AppendEntriesReply -> {L}", args)
        .Say(_("{L} replicates {e}. The followers' replies are delayed."), args)
        .Do("task " +
                LocalizeForScript(_("Elect a new leader, and then let {L} commit {e}."), args) +
                " until leaders 2 and {L} commit {k} and not answered",
            args)
        .Do("hint " + LocalizeForScript(_("Compare the logs to see who can be elected.")))
        .Do("hint " +
            LocalizeForScript(_("The election must finish before the replies arrive. If it is too "
                                "late, go back.")))
        .Do("timeout {H}", args)
        .Do("run until {H} leader", args)
        .Do("expect not {L} commit {k}", args)
        .Do("run until {L} commit {k}", args)
        .Do("expect leaders 2 and {L} commit {k} and not answered", args)
        .Do("done")
        .Do("# other way: timeout {N}; run 50ms; timeout {H}; run until {L} commit {k}", args)
        .Do("expect leader holds {entry}", args)
        .Say(_("The new leader also has {e}."), args);
    return QuestionWriter(draft).Finish();
}

// ---- Who must agree? ----

namespace {

struct JointChange {
    NodeId leader{};
    std::vector<NodeId> old_voters{};
    std::vector<NodeId> new_voters{};
    std::vector<NodeId> entry_holders{};  // Have the last entry and are connected to the leader.
};
constexpr Index kPendingIndex = 4;  // The index of that entry.

// Each of the five servers is in at least one configuration. Level 2 adds configurations of
// different sizes, and level 3 a leader that is removed.
JointChange DrawChange(Rng& rng, std::vector<NodeId> ids, std::size_t level) {
    rng.Shuffle(ids);
    JointChange change{.leader = ids.front()};
    const auto old_size = static_cast<std::ptrdiff_t>(level == 1 ? 3 : 3 + rng.Below(2));
    change.old_voters.assign(ids.begin(), ids.begin() + old_size);
    change.new_voters.assign(ids.begin() + old_size, ids.end());
    if (level < 3) change.new_voters.push_back(change.leader);
    for (auto id = ids.begin() + 1; id != ids.begin() + old_size; ++id) {
        const bool stays = level > 1 && rng.Below(3) == 0;
        if (change.new_voters.size() < 3 || stays) change.new_voters.push_back(*id);
    }
    change.entry_holders = {change.leader};
    for (auto id = ids.begin() + 1; id != ids.end(); ++id) {
        if (rng.Below(2) == 0) change.entry_holders.push_back(*id);
    }
    for (auto* const servers : {&change.old_voters, &change.new_voters, &change.entry_holders}) {
        std::sort(servers->begin(), servers->end());
    }
    return change;
}

// Servers that lack the last two entries are cut off from the leader.
ScriptDraft BeginChange(const JointChange& change) {
    ScriptDraft draft;
    CreateQuietCluster(draft, 5);
    draft.Do("hold leader timers");
    const DraftArgs args = {{"old", PrintSet(change.old_voters)},
                            {"new", PrintSet(change.new_voters)}};
    const std::string old_entries = FormatLine("1:config{old} 1:x=1", args);
    const std::string joint_entries = FormatLine(" 2:config{old}->{new} 2:x=2", args);
    for (const NodeId id : draft.Ids()) {
        const bool is_leader = id == change.leader;
        const std::string state = " vote " + PrintServer(change.leader) + " role leader";
        draft.Do("given {S} term 2{state} log [{log}] commit 2",
                 {{"S", id},
                  {"state", is_leader ? state : ""},
                  {"log", Contains(change.entry_holders, id) ? old_entries + joint_entries
                                                             : old_entries}});
    }
    for (const NodeId id : draft.Ids()) {
        if (!Contains(change.entry_holders, id)) draft.Do(sim::Cut{change.leader, id});
    }
    return draft.Do(sim::SendHeartbeats{change.leader}).Run(100);
}

// Returns how many of `voters` store the last entry once `server` has it too.
std::ptrdiff_t ReplicasWith(const JointChange& change, NodeId server,
                            const std::vector<NodeId>& voters) {
    return std::ranges::count_if(
        voters, [&](NodeId id) { return id == server || Contains(change.entry_holders, id); });
}

// Connects the leader to `server` too. Returns whether the entry is then committed.
bool HealLinkTo(ScriptDraft& scene, const JointChange& change, NodeId server) {
    const DraftArgs args = {{"L", change.leader}, {"S", server}, {"k", kPendingIndex}};
    if (Contains(change.entry_holders, server)) {
        scene.Run(20)
            .Do("expect {S} holds 2:x=2 and not {L} commit {k}", args)
            .Do("focus {S}", args)
            .Say(_("{S} already has x = 2."), args);
        return false;
    }
    scene.Do("heal {L} {S}", args).Do(sim::SendHeartbeats{change.leader}).Run(100);
    const bool committed = scene.Succeeds("expect {L} commit {k}", args);
    scene.Do(committed ? "expect {L} commit {k}" : "expect not {L} commit {k}", args)
        .Do("focus {L} {S}", args)
        .Say(committed ? _("The entry is on {a} of {old} and on {b} of {new}, which is a "
                           "majority of both configurations.")
                       : _("The entry is on {a} of {old} and on {b} of {new}, but it needs "
                           "a majority of both configurations."),
             {{"a", ReplicasWith(change, server, change.old_voters)},
              {"b", ReplicasWith(change, server, change.new_voters)},
              {"old", PrintSet(change.old_voters)},
              {"new", PrintSet(change.new_voters)}});
    return committed;
}

constexpr MsgId kLeaderDoesNotCount =
    _("{L} is not in the new configuration, so it does not count toward that majority.");

void WriteWhoMustAgree(QuestionWriter& writer, const ScriptDraft& question_draft,
                       const JointChange& change) {
    std::vector<NodeId> lagging_servers = question_draft.Ids();
    std::erase_if(lagging_servers, [&](NodeId id) { return Contains(change.entry_holders, id); });
    if (lagging_servers.size() < 3) return writer.OmitMultipleChoice();  // Too easy to guess.
    writer.Ask(
        _("The leader {L} is changing the configuration from C_old = {old} to C_new = {new}. "
          "Every server that stores entry {k} has acknowledged it. Exactly one more server now "
          "catches up and acknowledges it too. With which servers would {L} then commit entry "
          "{k}?"),
        {{"L", change.leader},
         {"old", PrintSet(change.old_voters)},
         {"new", PrintSet(change.new_voters)},
         {"k", kPendingIndex}});
    writer.Show(question_draft.Ids(), {Column::kRole}, true);
    writer.Explain(
        _("Joint consensus requires separate majorities: {a} of C_old and {b} of C_new (§6)."),
        {{"a", MajorityOf(change.old_voters.size())}, {"b", MajorityOf(change.new_voters.size())}});
    if (!Contains(change.new_voters, change.leader))
        writer.Explain(kLeaderDoesNotCount, {{"L", change.leader}});
    for (const NodeId id : lagging_servers) {
        writer.Explain(_("With {S}, the entry is on {a} of C_old and {b} of C_new."),
                       {{"S", id},
                        {"a", ReplicasWith(change, id, change.old_voters)},
                        {"b", ReplicasWith(change, id, change.new_voters)}});
    }
}

}  // namespace

std::optional<Question> AskWhoMustAgree(Rng& rng, ExerciseParams params) {
    // The entry lacks a majority of C_old (0), of C_new (1) or of both (2). Case 0 would be too
    // easy with a leader that is removed, because C_new would need two followers that have it.
    const std::size_t rule_case = params.outcome_selector % 3;
    const std::size_t level =
        rule_case == 0 ? std::min<std::size_t>(params.level, 2) : params.level;
    const JointChange change = DrawChange(rng, ScriptDraft().Ids(), level);
    if (change.entry_holders.size() < 2) return std::nullopt;
    const auto lacks_majority = [&](const std::vector<NodeId>& voters) {
        return std::cmp_less(ReplicasWith(change, change.leader, voters),
                             MajorityOf(voters.size()));
    };
    if (level > 1 && (lacks_majority(change.old_voters) != (rule_case != 1) ||
                      lacks_majority(change.new_voters) != (rule_case != 0)))
        return std::nullopt;
    ScriptDraft draft = BeginChange(change);
    std::vector<ServerChoice> choices;
    for (const NodeId id : draft.Ids()) {
        ServerChoice choice{.server = id,
                            .in_multiple_choice = !Contains(change.entry_holders, id),
                            .refutation_scene = draft.Fork()};
        choice.is_correct = HealLinkTo(choice.refutation_scene, change, id);
        choices.push_back(std::move(choice));
    }
    const std::vector<NodeId> sufficient_servers = CorrectServers(choices);
    // There must be a plausible wrong answer.
    if (sufficient_servers.empty() ||
        sufficient_servers.size() + change.entry_holders.size() == choices.size()) {
        return std::nullopt;
    }

    std::vector<NodeId> reachable = change.entry_holders;
    std::erase(reachable, change.leader);
    const DraftArgs args = {{"L", change.leader},
                            {"old", PrintSet(change.old_voters)},
                            {"new", PrintSet(change.new_voters)},
                            {"near", reachable}};
    draft.Do("show ring logs links terms")
        .Do("focus {L}", args)
        .Say(_("{L} is changing the configuration from {old} to {new} by joint "
               "consensus. It can reach only {near}."),
             args)
        .Ask(_("The leader's link to one more server is healed. Which servers would "
               "let it commit x = 2? Select all that apply."));
    QuestionWriter writer(draft);
    writer.OfferServers(rng, choices);
    WriteWhoMustAgree(writer, draft, change);
    HealLinkTo(draft, change, rng.Pick(sufficient_servers));
    if (!Contains(change.new_voters, change.leader))
        draft.Do("focus {L}", args).Say(kLeaderDoesNotCount, args);
    return writer.Finish();
}

}  // namespace raft::course::practice

// Facts: what has happened in a run, as data. They are merged and selected first, and worded last,
// so that no decision depends on a text. The caption of a step, the Events tab and the summary all
// describe facts with the sentences of `DescribeFact`.
//
// `PlainFactOf` reads a fact from one event. `FactLog` (fact_log.h) follows a whole run, and adds
// the facts that depend on several events. A "changed rule" is an injected bug.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/explain/events/describe.h"
#include "raft/sim/types/cluster_event.h"

namespace raft::explain {

// An entry that a sentence can name.
struct NamedEntry {
    EntryId id{};
    Entry content{};

    // "x=1", "the no-op of term 2" or "the configuration (voters: S1 and S2)".
    [[nodiscard]] LocalizedText Name() const;
    bool operator==(const NamedEntry&) const = default;
};

// Returns "entry 3" or "entries 3 to 5".
[[nodiscard]] LocalizedText EntriesByIndex(Index first, Index last);

// Returns why {leader} appended a no-op. REQUIRES: `IsNoopOnDemand(reason)`.
[[nodiscard]] MsgId NoopOnDemandSentence(LogReason reason);

// A sentence names at most this many entries. For more, it gives their indexes or their number.
constexpr std::size_t kNamedEntriesMax = 3;

// What a fact says about a client's read or write.
struct ClientOperation {
    ClientId client{};
    std::string operand{};  // "x=1" for a write, and the key for a read.
    bool is_read = false;
    bool is_retried = false;
    bool has_lost_reply = false;
};

// The kinds of fact. Their comments refer to the fields of `Fact`. Two facts of a kind that has
// `operator==` can be merged if they differ only in `servers`; see `MergeServers`.
namespace facts {

// ---- Actions of the user or the script ----

struct Acted {
    enum class Kind : std::uint8_t {
        kOther,
        kSetting,
        kTiming,        // A setting of a timeout or a latency at the start.
        kHold,          // Some messages were held or released.
        kMessageFault,  // Messages were dropped or duplicated.
        kCut,
        kHeal,  // The whole network was healed.
    };
    Kind kind = Kind::kOther;
    Command command{};
    std::shared_ptr<const Event> effect{};        // If set, described instead of the command.
    std::set<std::pair<NodeId, NodeId>> links{};  // The links cut at once, as by one drag.
    bool blocks_link = false;  // Later messages wait behind those that it has delayed.
};
// `client` was asked to read, or to write `entries` (with index 0). `servers` may name the target.
struct Requested {
    Command command{};
    ClientId client{};
};
// [`first_index`, `last_index`] are the entries that had not reached the disk.
struct Crashed {
    LifecycleEvent how{};
};
// `entries` are those that the server lost in the crash.
struct Restarted {
    bool includes_crash = false;
    Term saved_term = 0;
    Term forgotten_term = 0;  // Its term before the crash, if above `saved_term`; otherwise 0.
    Term forgotten_vote_term = 0;
    NodeId forgotten_vote{};
};

// ---- Elections. `peer` is the candidate or the leader. ----

struct Campaigned {
    RoleReason reason = RoleReason::kElectionTimeout;
    bool is_pre_vote = false;
    bool is_repetition = false;  // This fact also represents all further attempts.
    bool operator==(const Campaigned&) const = default;
};
// `entries` are those that the candidate lacked.
struct Voted {
    bool is_pre_vote = false;
    bool is_log_behind = false;  // The candidate's log was behind; needs a changed rule.
    NodeId first_choice{};       // Set for a second vote in one term.
    // The last terms of the two logs, if they explain why `entries` did not prevent the vote.
    Term candidate_last_term = 0;
    Term own_last_term = 0;
    // Set by merging: `rival_voters` voted for `rival`, another candidate of the same term.
    std::vector<NodeId> rival_voters{};
    NodeId rival{};
    bool operator==(const Voted&) const = default;
};
struct VoteDenied {
    VoteVerdict verdict = VoteVerdict::kAlreadyVoted;
    bool is_pre_vote = false;
    // The ends of the two logs, if the verdict depends on them.
    EntryId candidate_last{};
    EntryId own_last{};
    bool operator==(const VoteDenied&) const = default;
};
// Replies reached the candidate `peer`. `servers` granted their votes.
struct VotesArrived {
    VoteCounted tally{};  // The count after the last reply.
    std::vector<NodeId> denied_by{};
};
// Replies of `servers` reached `peer` when it was no longer a candidate.
struct VotesCameLate {
    bool operator==(const VotesCameLate&) const = default;
};
// `servers` are the candidates. See `SplitVote`.
struct VoteSplit {
    // If not 0, each candidate had counted `vote_count` votes.
    std::uint32_t vote_count = 0;
    std::uint32_t votes_needed = 0;
};
struct CannotWin {
    Diagnosis why{};
};
struct Elected {
    RoleChanged change{};
    std::vector<NodeId> voters{};         // Empty if unknown.
    std::vector<NodeId> miscounted{};     // Those of `voters` that had sent no vote.
    std::vector<NodeId> other_leaders{};  // Other servers that still acted as leaders.
};
// A leader stepped down. If `peer` is set, that server had reached `term` by repeated elections.
struct SteppedDown {
    RoleChanged change{};
};
struct Withdrew {  // A candidate became a follower.
    bool operator==(const Withdrew&) const = default;
};
struct TermAdopted {
    bool operator==(const TermAdopted&) const = default;
};
struct LeaderLearned {
    bool operator==(const LeaderLearned&) const = default;
};

// ---- Logs. Where there is a `peer`, it is the leader, and `servers` are its followers. ----

struct Appended {  // A leader appended entries to its own log.
    LogReason reason = LogReason::kProposed;
    bool stays_alone = false;  // The entries never reach another log during the run.
};
struct Replicated {
    Index prev_index = 0;
    // The leader had committed entries without the follower, which now has them all.
    bool catches_up = false;
    bool operator==(const Replicated&) const = default;
};
struct Misplaced {  // A changed rule stored an entry at another index than its leader's.
    Index leader_index = 0;
};
// `term` is the term of the rejected AppendEntries.
struct AppendRejected {
    AppendVerdict verdict = AppendVerdict::kTooShort;  // Or `kConflict` or `kStaleTerm`.
    EntryId prev_log{};
    Term own_term = 0;  // At prevLogIndex, or the currentTerm for `kStaleTerm`.
    bool operator==(const AppendRejected&) const = default;
};
struct BackedOff {
    Index next_index = 0;
    bool operator==(const BackedOff&) const = default;
};
struct Acknowledged {
    Index match_index = 0;
    bool operator==(const Acknowledged&) const = default;
};
struct Committed {  // A leader advanced its commitIndex.
    CommitAdvanced commit{};
    ServerMask miscounted_mask = 0;    // See `GroundTruth`.
    std::optional<NamedEntry> twin{};  // Their different entry with the same index and term.
    // Set if all of `entries` are configurations: the ground truth of the last one's append.
    std::shared_ptr<const GroundTruth> configuration{};
};
struct CommitLearned {
    Index leader_commit = 0;
    bool is_unfounded = false;  // No leader had committed the entries.
    bool is_applied = false;    // Set by merging: the same entries were also applied.
    bool operator==(const CommitLearned&) const = default;
};
struct Applied {
    bool is_early = false;  // The server did not know the entries to be committed.
    bool operator==(const Applied&) const = default;
};
struct HeldBack {  // A majority has the entry, but it is from an earlier term (§5.4.2).
    bool is_committed = false;  // An earlier leader had already committed it.
};
struct Stuck {  // A leader cannot commit `entries`.
    Diagnosis why{};
};
struct Overwritten {
    LogReason reason = LogReason::kConflict;
    // The next two fields describe the first removed entry; see `GroundTruth`.
    std::vector<NodeId> storing_majority{};
    std::optional<bool> was_committed{};
    bool is_figure_8 = false;
    std::optional<NamedEntry> committed_retry{};  // A committed retry of the same write.
    bool operator==(const Overwritten&) const = default;
};
struct SnapshotInstalled {
    bool operator==(const SnapshotInstalled&) const = default;
};
struct Saved {  // A disk write finished.
    bool operator==(const Saved&) const = default;
};

// ---- Clients ----

// For a stale read or a successful write, `entries` are the latest writes of the key.
struct Answered {
    ClientOperation operation{};
    std::shared_ptr<const RequestEvent> reply{};
    bool used_lease = false;
};
struct ExecutedTwice {  // The second time was at `last_index`.
    ClientOperation operation{};
};
struct Waiting {  // A leader cannot serve a read, or open the session for a write.
    ClientOperation operation{};
    Diagnosis why{};
};

// ---- Messages ----

// Requests went from `peer` to `servers`, or replies from `servers` to `peer`. An AppendEntries
// without a range of entries is a heartbeat.
struct Messaged {
    MessageType type = MessageType::kAppendEntries;
    MessageFate fate = MessageFate::kSent;  // Or `kDelivered` or `kLost`.
    LossReason loss_reason = LossReason::kNone;
    bool is_waiting = false;  // It was delivered to a paused server.
    bool operator==(const Messaged&) const = default;
};
// A late, reordered or duplicated message from `peer` reached `servers`.
struct CameLate {
    enum class How : std::uint8_t { kAfterReceiversTerm, kTwice, kOvertaken, kAfterSendersTerm };
    How how = How::kTwice;
    MessageType type = MessageType::kAppendEntries;
    Term message_term = 0;
    Term receiver_term = 0;
};

// ---- Others ----

// `entries` and `term` are those of the two facts that conflict.
struct Violated {
    ViolationEvent violation{};
};
struct Stalled {
    StallEvent stall{};
};
struct Reported {  // An event that is never merged, and keeps its own description.
    std::shared_ptr<const Event> event{};
};
struct Noted {  // A note from the caller of `OutlineOf`, which no event reports.
    enum class Kind : std::uint8_t { kSetup, kRule, kAnomaly };
    Kind kind = Kind::kSetup;
    LocalizedText text{};
};
struct Omitted {};  // Replaces facts that were discarded to bound memory in a long run.

using Body =
    std::variant<Omitted, Acted, Requested, Crashed, Restarted, Campaigned, Voted, VoteDenied,
                 VotesArrived, VotesCameLate, VoteSplit, CannotWin, Elected, SteppedDown, Withdrew,
                 TermAdopted, LeaderLearned, Appended, Replicated, Misplaced, AppendRejected,
                 BackedOff, Acknowledged, Committed, CommitLearned, Applied, HeldBack, Stuck,
                 Overwritten, SnapshotInstalled, Saved, Answered, ExecutedTwice, Waiting, Messaged,
                 CameLate, Violated, Stalled, Reported, Noted>;

}  // namespace facts

struct Fact {
    facts::Body body{};
    EventId first_event = 0;  // For the effect of an action, the event of the command.
    EventId event = 0;        // Its last event. Seeking there shows its result.
    EventId cause = 0;        // The cause of `event`, such as the delivery of a message.
    // The `event` of an earlier fact that must be mentioned too (a restart needs its crash), or 0.
    EventId needs = 0;
    Micros at = 0;

    std::vector<NodeId> servers{};  // The servers that the fact is about, sorted.
    NodeId peer{};                  // The other party, if there is one.
    Term term = 0;                  // The term that it concerns, or 0.
    // The fact is about the entries [`first_index`, `last_index`], and `entries` are those whose
    // names are known, by index. If `last_index` is 0, the fact is about exactly `entries`.
    Index first_index = 0;
    Index last_index = 0;
    std::vector<NamedEntry> entries{};

    bool has_all_followers = false;  // `servers` are followers, and all members but `peer`.
    bool is_unsaved = false;         // A vote or an entry was not on disk at the end of a step.
    bool has_changed_rules = false;  // A bug is injected, or an imported trace hides the reasons.

    template <class... Kinds>
    [[nodiscard]] bool Is() const {
        return (std::holds_alternative<Kinds>(body) || ...);
    }
    [[nodiscard]] bool Is(facts::Acted::Kind kind) const;
    // Return null if the fact is of another kind.
    template <class Kind>
    [[nodiscard]] const Kind* As() const {
        return std::get_if<Kind>(&body);
    }
    template <class Kind>
    [[nodiscard]] Kind* As() {
        return std::get_if<Kind>(&body);
    }

    // The first of `servers`, or `NodeId{}`.
    [[nodiscard]] NodeId server() const { return servers.empty() ? NodeId{} : servers.front(); }
    [[nodiscard]] bool is_action() const;
    // Whether a server did what correct Raft never does, such as voting twice in one term.
    [[nodiscard]] bool is_anomaly() const;
    [[nodiscard]] bool is_stale_read() const;
    [[nodiscard]] bool commits_configuration() const;
    // Whether it has entries, and all of them are no-ops.
    [[nodiscard]] bool is_about_noops() const;
};

// Returns a fact with the time, the cause and the server of `event`.
[[nodiscard]] Fact FactAt(const Event& event, facts::Body body, Term term = 0);
[[nodiscard]] facts::Reported ReportOf(const Event& event);

// Returns the fact that `event` alone gives, or nullopt if the event is routine or another event of
// its input covers it. `append` is the latest AppendEntries that the event's server has judged.
// Committed and applied entries have no names yet.
[[nodiscard]] std::optional<Fact> PlainFactOf(const Event& event, const AppendJudged& append);

// Adds the servers of `later` to `fact`, and makes `fact` end at the event of `later`.
void AddServers(Fact& fact, const Fact& later);
// If the two facts say the same about their servers, calls `AddServers` and returns true.
bool MergeServers(Fact& fact, const Fact& later);

// The wording of a fact. It uses the past tense, so that it stays true as the run goes on.
struct FactText {
    LocalizedText sentence{};
    LocalizedText explanation{};  // What was unusual about it; may be empty.
    LocalizedText reason{};       // Why Raft does that, in one sentence; may be empty.

    [[nodiscard]] LocalizedText WithExplanation() const;
};
[[nodiscard]] FactText DescribeFact(const Fact& fact);
[[nodiscard]] Tone ToneOf(const Fact& fact);
// Returns the scenario id of the lesson about `fact`, or an empty string.
[[nodiscard]] std::string_view LessonAbout(const Fact& fact);

}  // namespace raft::explain

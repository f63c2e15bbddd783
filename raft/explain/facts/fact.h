// Facts: what has happened in a run, as data. They are merged and selected first, and worded last,
// so that no decision depends on a text. The caption of a step, the Events tab and the summary all
// tell facts, with the sentences of `DescribeFact`.
//
// `PlainFactOf` reads a fact from one event. `FactLog` (fact_log.h) follows a whole run, and adds
// what takes several events to know.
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

// A sentence names at most this many entries. Of more, it gives the indexes or the number.
constexpr std::size_t kNamedEntriesMax = 3;

// What a fact says about a client's read or write.
struct ClientOperation {
    ClientId client{};
    std::string operand{};  // "x=1" for a write, and the key for a read.
    bool is_read = false;
    bool is_retried = false;
    bool has_lost_reply = false;
};

// The kinds of fact. The comments use the fields of `Fact`. Two facts of a kind that can be
// compared become one if they differ only in `servers`; see `MergeServers`.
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
        kHeal,  // Of the whole network.
    };
    Kind kind = Kind::kOther;
    Command command{};
    std::shared_ptr<const Event> effect{};        // If set, it is told in place of the command.
    std::set<std::pair<NodeId, NodeId>> links{};  // Those that one gesture has cut.
};
// `client` was told to read, or to write `entries`, whose index is 0. `servers` may name where.
struct Requested {
    Command command{};
    ClientId client{};
};
// The range of entries is what had not been saved.
struct Crashed {
    LifecycleEvent how{};
};
// `entries` are those that it no longer had.
struct Restarted {
    bool includes_crash = false;
    Term saved_term = 0;
    Term forgotten_term = 0;  // The higher term that it had been in, or 0.
    Term forgotten_vote_term = 0;
    NodeId forgotten_vote{};
};

// ---- Elections. `peer` is the candidate or the leader. ----

struct Campaigned {
    RoleReason reason = RoleReason::kElectionTimeout;
    bool is_pre_vote = false;
    bool is_repetition = false;  // It stands for all further attempts.
    bool operator==(const Campaigned&) const = default;
};
// `entries` are those that the candidate lacked.
struct Voted {
    bool is_pre_vote = false;
    bool is_log_behind = false;  // The candidate's; only a changed rule allows that.
    NodeId first_choice{};       // Set for a second vote in one term.
    // The last terms of the two logs, if they explain why `entries` did not prevent the vote.
    Term candidate_last_term = 0;
    Term own_last_term = 0;
    // A merged fact: other servers voted for another candidate of the term.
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
// Replies reached the candidate `peer`. Those of `servers` were votes.
struct VotesArrived {
    VoteCounted tally{};  // After the last of them.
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
    std::vector<NodeId> other_leaders{};  // That had not stepped down.
};
// Of a leader. If `peer` is set, that server had reached `term` by one election after another.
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

struct Appended {  // By a leader.
    LogReason reason = LogReason::kProposed;
    bool stays_alone = false;  // The entries reach no other log in the whole story.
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
// The request had the term `term`.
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
struct Committed {  // By a leader.
    CommitAdvanced commit{};
    ServerMask miscounted_mask = 0;    // See `GroundTruth`.
    std::optional<NamedEntry> twin{};  // What those had, with the same index and term.
    // If set, the fact is about configurations only, of which this is the last.
    std::shared_ptr<const GroundTruth> configuration{};
};
struct CommitLearned {
    Index leader_commit = 0;
    bool is_unfounded = false;  // No leader had committed the entries.
    bool is_applied = false;    // A merged fact: the same entries were also applied.
    bool operator==(const CommitLearned&) const = default;
};
struct Applied {
    bool is_early = false;  // The server did not know the entries to be committed.
    bool operator==(const Applied&) const = default;
};
struct HeldBack {  // A majority has the entry, but it is from an earlier term (§5.4.2).
    bool is_committed = false;  // By an earlier leader.
};
struct Stuck {  // A leader cannot commit `entries`.
    Diagnosis why{};
};
struct Overwritten {
    LogReason reason = LogReason::kConflict;
    // The first two are about the first of the entries; see `GroundTruth`.
    std::vector<NodeId> storing_majority{};
    std::optional<bool> was_committed{};
    bool is_figure_8 = false;
    std::optional<NamedEntry> committed_retry{};  // Another entry of the same write.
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
    bool operator==(const Messaged&) const = default;
};
// A message of `peer` reached `servers`.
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
struct Reported {  // An event that needs no merging, and is told by its own description.
    std::shared_ptr<const Event> event{};
};
struct Noted {  // What the caller of `OutlineOf` knows, and no event reports.
    enum class Kind : std::uint8_t { kSetup, kRule, kAnomaly };
    Kind kind = Kind::kSetup;
    LocalizedText text{};
};
struct Omitted {};  // Stands for the facts that a long run has made room for.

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
    EventId first_event = 0;  // For the effect of an action, its command.
    EventId event = 0;        // Its last event. Seeking there shows its result.
    EventId cause = 0;        // Of that event, such as the delivery of a message.
    // The `event` of a fact without which this one cannot be told, as a restart needs its crash.
    EventId needs = 0;
    Micros at = 0;

    std::vector<NodeId> servers{};  // Those of which it is true, sorted.
    NodeId peer{};                  // The other party, if there is one.
    Term term = 0;                  // The term that it concerns, or 0.
    // It concerns the entries [`first_index`, `last_index`], of which `entries` have names. If
    // `last_index` is 0, it concerns exactly `entries`. These are ordered by index.
    Index first_index = 0;
    Index last_index = 0;
    std::vector<NamedEntry> entries{};

    bool is_unsaved = false;         // A vote or an entry was not on disk at the end of a step.
    bool has_changed_rules = false;  // The rules of Raft need not explain it.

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

// Returns what `event` says by itself, or nullopt if another event of its input says it or nobody
// would ask. `append` is the AppendEntries that the event's server has judged last. Committed and
// applied entries have no names yet.
[[nodiscard]] std::optional<Fact> PlainFactOf(const Event& event, const AppendJudged& append);

// Adds the servers of `later` to `fact`, and extends that to the event of `later`.
void AddServers(Fact& fact, const Fact& later);
// Does so and returns true if the two say the same about their servers.
bool MergeServers(Fact& fact, const Fact& later);

// What has happened is in the past tense, so that it stays true as the run goes on.
struct FactText {
    LocalizedText sentence{};
    LocalizedText explanation{};  // What was unusual about it; may be empty.
    LocalizedText reason{};  // Why Raft does that, for a reader who is learning it; may be empty.

    [[nodiscard]] LocalizedText WithExplanation() const;
};
[[nodiscard]] FactText DescribeFact(const Fact& fact);
[[nodiscard]] Tone ToneOf(const Fact& fact);
// Returns the scenario id of the lesson about `fact`, or an empty string.
[[nodiscard]] std::string_view LessonAbout(const Fact& fact);

}  // namespace raft::explain

// Milestones: the full list of the steps of a run, in plain words. It says who was elected, what
// was committed, what the user did and what is stuck, and names no field of a message or a server.
// summary.h selects and merges them into the short form.
//
// Each sentence is in the past tense, so that it stays true as the run goes on.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/sim/cluster/cluster_event.h"
#include "raft/sim/events/recent_events.h"
#include "raft/sim/events/split_votes.h"
#include "raft/sim/history/history.h"

namespace raft::sim {

// An entry that is worth naming: a write that a command has issued, a no-op or a configuration.
// Generated load has no names.
struct NamedEntry {
    EntryId id{};
    Entry content{};

    // "x=1", "the no-op of term 2" or "the configuration (voters: S1 and S2)".
    [[nodiscard]] LocalizedText Name() const;
    bool operator==(const NamedEntry&) const = default;
};

// Returns "x=1 and x=2", or "entries 3 to 9" for many or for equal ones. REQUIRES: `entries` is
// ordered by index.
[[nodiscard]] LocalizedText NamesOf(const std::vector<NamedEntry>& entries);
// The sentences of the milestones that the short form merges. REQUIRES: `followers` is sorted.
[[nodiscard]] LocalizedText DescribeReplication(NodeId leader,
                                                const std::vector<NamedEntry>& entries,
                                                const std::vector<NodeId>& followers);
[[nodiscard]] LocalizedText DescribeOverwrite(NodeId leader, const LocalizedText& entries,
                                              const std::vector<NodeId>& followers);

struct Milestone {
    enum class Kind : std::uint8_t {
        kAction,     // A command of the user or the script that is none of the next nine.
        kRequested,  // A client was told to read or write.
        kSetting,
        kTiming,        // Only a detail: a setting of a timeout or a latency at the start.
        kHold,          // Only a detail: some messages were held or released.
        kMessageFault,  // Messages were dropped or duplicated by hand.
        kCut,
        kHealed,  // The whole network.
        kCrashed,
        kRestarted,

        kCandidacy,
        kVoteRefused,  // Because of the election restriction (§5.4.1).
        kVoted,        // A second vote in one term. As a detail, any other vote.
        kSplitVote,
        kCannotWin,  // A candidate cannot reach a majority.
        kElected,
        kSteppedDown,
        kCommitted,
        kStuck,        // A leader cannot commit an entry.
        kWaiting,      // A leader cannot serve a read, or open the session for a write.
        kOverwritten,  // By a leader's entries or its snapshot, or deleted by a changed rule.
        kSnapshotInstalled,
        kConfiguration,  // A configuration was committed.
        kAnswered,       // A read's result, a failure or a duplicate. As a detail, any other.
        kStaleRead,
        kViolation,
        kStall,
        kOther,  // A fault of a disk, a membership change or an imported event, among others.

        // These are only details.
        kLateMessage,  // Delivered twice, out of order, or after its term.
        kAppended,
        kReplicated,
        kApplied,  // Or marked as committed by a follower, or stored at a wrong index.
    };

    Kind kind = Kind::kOther;
    EventId event = 0;  // Its last event. Seeking there shows its result.
    EventId cause = 0;  // Of that event, such as the delivery of a message.
    Micros at = 0;
    Term term = 0;  // The term that it concerns, or 0.
    Tone tone = Tone::kPlain;
    LocalizedText headline{};     // What happened, usually in one sentence.
    LocalizedText explanation{};  // What was notable about it; may be empty.
    // The server that acted, if any, followed by the one that it acted on.
    std::vector<NodeId> servers{};
    // For a vote, those that the candidate lacked. For a stale read or an acknowledged write, the
    // latest writes of its key. For a proposal, its future entry, with index 0.
    std::vector<NamedEntry> entries{};
    std::optional<Property> property{};  // That a `kViolation` has violated.
    std::string_view lesson_id{};        // The scenario id of the lesson about it, or empty.
    // The headline has the usual wording for its kind, so that several can become one sentence.
    bool is_mergeable = false;

    [[nodiscard]] LocalizedText Text() const;  // The headline and the explanation.
    [[nodiscard]] bool is_action() const { return kind <= Kind::kRestarted; }
    // Whether it has entries, and all of them are no-ops.
    [[nodiscard]] bool is_about_noops() const;
};

// Derives milestones from events alone, so they do not depend on how a position was reached.
class MilestoneWriter {
  public:
    // The oldest half of the milestones is dropped when there are this many.
    static constexpr std::size_t kMilestonesMax = 2000;

    // The details are steps that are too small for the full list, but that may explain an outcome.
    explicit MilestoneWriter(bool keeps_details = false) : keeps_details_(keeps_details) {}

    // Appends a milestone, rewords the last one if it has the same time, or does neither.
    // REQUIRES: `event` follows the one added before, if any.
    void Add(const Event& event);

    // Both are ordered by `Milestone::event`.
    [[nodiscard]] const std::vector<Milestone>& milestones() const { return milestones_; }
    [[nodiscard]] const std::vector<Milestone>& details() const { return details_; }
    [[nodiscard]] bool has_dropped_milestones() const { return has_dropped_milestones_; }
    // Whether messages have been delivered by hand. It is known only if details are kept.
    [[nodiscard]] bool is_hand_delivered() const { return is_hand_delivered_; }
    // Increases whenever `milestones` changes.
    [[nodiscard]] std::uint64_t revision() const { return revision_; }

  private:
    // A read or write that a command has issued. Generated load has no milestones.
    struct Request {
        std::string command{};  // As in `RequestEvent`.
        ClientId client{};
        std::string key{};
        LocalizedText name{};  // "C1's write x=1"
        RequestId id = 0;      // 0 until its first event.
        bool is_increment = false;
        bool is_answered = false;
        bool is_read = false;
        bool is_retried = false;
        bool has_lost_reply = false;
        // The server that a read was last sent to, or that is to open the session for a write.
        NodeId awaited_server{};
        int heartbeat_rounds = 0;  // In which that server could not do that.

        // Says why a write is in the log twice, as far as that is known.
        [[nodiscard]] LocalizedText DescribeRetry() const;
    };
    struct TrackedEntry {
        NamedEntry entry{};
        LocalizedText configuration_title{};  // See `NameOfConfiguration`.
        Micros appended_at = 0;
        NodeId leader{};             // The server that appended it, if any.
        std::set<NodeId> holders{};  // The servers that are known to have it.
        bool is_committed = false;
        // Its leader has neither committed it nor been reported unable to.
        bool is_pending = true;
        int heartbeat_rounds = 0;    // Of its leader, while it is pending.
        Micros longest_latency = 0;  // Of any message, while it is pending.
    };
    struct Vote {
        Term term = 0;
        NodeId candidate{};
        bool operator==(const Vote&) const = default;
    };
    struct ServerRecord {
        Term term = 0;
        int election_count = 0;      // Since it last knew a leader.
        Term candidacy_term = 0;     // Of the latest election that it was seen to start.
        bool cannot_win = false;     // As of its last election timeout.
        ServerMask voters_mask = 0;  // Counted in that election.
        std::vector<Vote> votes{};   // The latest that it has sent, or counted for itself.
        NodeId append_sender{};      // Of the AppendEntries that it has handled last.
        // By sender, the newest message that it has received. A copy has the id of its original.
        std::map<NodeId, MessageId> newest_messages{};
    };

    void AddNodeEvent(const Event& event, const NodeEvent& body);
    void AddLifecycle(const Event& event, const LifecycleEvent& body);
    void AddViolation(const Event& event, const ViolationEvent& body);
    void AddCommand(const Event& event, const CommandEvent& body);
    void AddSetup(const Event& event, const Command& command);
    void AddCut(const Event& event, NodeId from, NodeId to);
    void RememberRequest(const Command& command);
    void AddRequest(const Event& event, const RequestEvent& body);
    void AddRegistration(const Event& event, const RequestEvent& body);
    void AddAnswer(const Event& event, const RequestEvent& body, const Request& request);
    Milestone& AddStaleRead(const Event& event, const RequestEvent& body);
    void AddMessage(const Event& event, const MessageEvent& body);
    void AddDelivery(const Event& event, const MessageEvent& body);
    void AddStuckEntries(const Event& event, const Diagnosis& why_no_commit);
    void AddWaitingRequests(const Event& event, const TimerFired& heartbeat);
    void AddElectionTimeout(const Event& event, const Diagnosis& why_no_win);
    void AddStepDown(const Event& event, const RoleChanged& body);
    void AddRoleChange(const Event& event, const RoleChanged& body);
    void AddElection(const Event& event, Term term);
    void AddCandidacy(const Event& event, const RoleChanged& body);
    void AddVote(const Event& event, const VoteJudged& body);
    bool AddSecondVote(const Event& event, Vote vote);  // Returns whether it is one.
    void AddSplitVotes(const Event& event);
    void AddLogChange(const Event& event, const LogChanged& body);
    void AddMisplacedEntry(const Event& event, const LogChanged& body);
    void AddNewEntry(const Event& event, const NamedEntry& entry, LogReason reason);
    void AddLostEntries(const Event& event, const LogChanged& body);
    void AddCommit(const Event& event, const CommitAdvanced& body);
    void AddLeaderCommit(const Event& event, const CommitAdvanced& body, Index first);
    void AddHeldBack(const Event& event, const CommitHeldBack& body);
    void AddApplied(const Event& event, const AppliedEvent& body);

    [[nodiscard]] TrackedEntry* Find(const NamedEntry& entry);
    // Notes what the log of the event's server holds from `first` on, according to the event's
    // circumstances. Returns the named entries that it no longer has.
    std::vector<NamedEntry> RemoveHolder(const Event& event, Index first);
    // Return the named entries of `server`'s log in [`first`, `last`], and that range in words.
    [[nodiscard]] std::vector<NamedEntry> NamedIn(NodeId server, Index first, Index last) const;
    [[nodiscard]] LocalizedText NameOfEntries(NodeId server, Index first, Index last) const;
    [[nodiscard]] std::vector<NamedEntry> LatestWritesOf(std::string_view key) const;
    // Whether the last milestone is that of a command at the time of `event`, and may be reworded.
    [[nodiscard]] bool AwaitsEffect(const Event& event) const;
    // If `event` already has a milestone, the new one replaces it and includes its text. The
    // result, like that of the next two, is valid until the next call.
    Milestone& Write(const Event& event, Milestone::Kind kind, Tone tone, LocalizedText headline,
                     Term term = 0);
    // REQUIRES: `keeps_details_`.
    Milestone& WriteDetail(const Event& event, Milestone::Kind kind, LocalizedText headline,
                           std::vector<NamedEntry> entries = {});
    // Lets `event` describe the command that caused it or, without one, a milestone of its own.
    Milestone& WriteEffect(const Event& event, Tone tone, LocalizedText headline);
    // Replaces the last milestone's headline, and extends it to `event`.
    void Reword(const Event& event, LocalizedText headline);

    bool keeps_details_;
    std::vector<Milestone> milestones_{};
    std::vector<Milestone> details_{};
    bool has_dropped_milestones_ = false;
    bool is_hand_delivered_ = false;
    std::uint64_t revision_ = 0;

    EventId undescribed_command_ = 0;                  // Its effect may reword its milestone.
    std::set<std::pair<NodeId, NodeId>> cut_links_{};  // Of the last milestone.
    std::vector<Request> requests_{};                  // The latest.
    std::vector<TrackedEntry> entries_{};              // The latest, oldest first.
    std::map<Term, Index> first_appended_index_{};     // For the latest terms.
    std::vector<NamedEntry> last_answer_entries_{};    // See `Milestone::entries`.
    RequestId last_lease_read_ = 0;  // The latest read that was served under a lease.

    SplitVoteDetector split_votes_{};
    std::map<NodeId, ServerRecord> servers_{};
    std::map<MessageId, MessageId> originals_{};  // Of the latest copies of messages.
    Term elected_term_ = 0;                       // The latest term with a `kElected`.
    Term refused_term_ = 0;                       // The latest term with a `kVoteRefused`.

    Index committed_index_ = 0;  // The highest commitIndex so far.
    // The latest entries that were reported as lost although a majority had stored them.
    std::vector<EntryId> lost_majority_entries_{};
    EntryId held_back_entry_{};  // The latest, with its leader's term.
};

// The milestones of a history's current branch, before and after its cursor.
class BranchMilestones {
  public:
    // Catches up with `history`, replaying the events that `recent_events` lacks. A long run is
    // covered only near the cursor. Cheap if nothing has changed.
    void Update(History& history, const RecentEvents& recent_events);

    [[nodiscard]] std::span<const Milestone> all() const { return writer_.milestones(); }
    // Those at or before the cursor of the last `Update`.
    [[nodiscard]] std::span<const Milestone> past() const { return all().first(past_count_); }
    // Whether the run may have milestones before the first of `all`.
    [[nodiscard]] bool omits_start() const {
        return starts_late_ || writer_.has_dropped_milestones();
    }
    // Increases whenever `all` changes.
    [[nodiscard]] std::uint64_t revision() const { return earlier_revisions_ + writer_.revision(); }

  private:
    MilestoneWriter writer_{/*keeps_details=*/false};
    std::uint64_t earlier_revisions_ = 0;     // Of the writers that were discarded.
    std::array<std::uint64_t, 4> version_{};  // Identifies the branch and its contents.
    EventId first_event_ = 0;                 // `writer_` has seen [`first_event_`, `last_event_`].
    EventId last_event_ = 0;
    bool starts_late_ = false;
    std::size_t past_count_ = 0;
};

}  // namespace raft::sim

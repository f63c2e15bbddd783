// The facts of a whole run. Its *milestones* are the facts that the Events tab lists: who was
// elected, what was committed, what the user did and what is stuck. The other, minor facts are too
// small for that list, but may explain an outcome. Summaries and outlines select from both.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/explain/events/recent_events.h"
#include "raft/explain/facts/fact.h"
#include "raft/explain/facts/split_votes.h"
#include "raft/sim/history/history.h"
#include "raft/sim/types/cluster_event.h"

namespace raft::explain {

// Derives facts from events alone, so they do not depend on how a position was reached. It tracks
// by name the writes that commands issue, no-ops and configurations. Generated load has no facts.
class FactLog {
  public:
    // At this many milestones, one `facts::Omitted` replaces up to half of them. The first
    // violation (or else stale read, or else overwrite) is kept, with the milestones before it.
    static constexpr std::size_t kMilestonesMax = 2000;

    explicit FactLog(bool keeps_minor_facts = false) : keeps_minor_facts_(keeps_minor_facts) {}

    // May append facts, or complete the last milestone if it has the same time.
    // REQUIRES: `event` follows the one added before, if any.
    void Add(const Event& event);

    // Both are ordered by `Fact::event`. One event can have several facts.
    [[nodiscard]] const std::vector<Fact>& milestones() const { return milestones_; }
    [[nodiscard]] const std::vector<Fact>& minor_facts() const { return minor_facts_; }
    // Whether messages have been delivered by hand. It is known only if minor facts are kept.
    [[nodiscard]] bool is_hand_delivered() const { return is_hand_delivered_; }
    // Increases whenever `milestones` changes.
    [[nodiscard]] std::uint64_t revision() const { return revision_; }

  private:
    // The record of a read or write, from the command that issued it to its answer.
    struct Request {
        ClientOperation operation{};
        std::string command{};  // As in `RequestEvent`.
        std::string key{};
        RequestId id = 0;                  // 0 until its first event.
        std::vector<EntryId> entry_ids{};  // The entries appended for its latest attempts.
        bool is_answered = false;
        // The server that a read was last sent to, or that is to open the session for a write.
        NodeId awaited_server{};
        int heartbeat_rounds = 0;  // How often that server was stuck at a heartbeat.
    };
    struct TrackedEntry {
        NamedEntry entry{};
        std::shared_ptr<const GroundTruth> configuration{};  // Of the append of a configuration.
        Micros appended_at = 0;
        NodeId leader{};             // The server that appended it, if any.
        std::set<NodeId> holders{};  // The servers that are known to have it.
        bool is_committed = false;
        // Its leader has neither committed it nor been reported unable to.
        bool is_pending = true;
        int heartbeat_rounds = 0;    // Its leader's heartbeats while the entry is pending.
        Micros longest_latency = 0;  // Of any message sent while the entry is pending.
    };
    struct Vote {
        Term term = 0;
        NodeId candidate{};
        bool operator==(const Vote&) const = default;
    };
    struct ServerRecord {
        Term term = 0;
        int election_count = 0;           // Elections started since it last knew a leader.
        Term candidacy_term = 0;          // Of the latest election that it was seen to start.
        bool cannot_win = false;          // As of its last election timeout.
        ServerMask voters_mask = 0;       // The votes that it counted in that election.
        std::vector<Vote> votes{};        // Its latest votes, including those for itself.
        bool has_missed_entries = false;  // An append to it was lost since it last caught up.
        EventId crash_event = 0;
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
    void AddAnswer(const Event& event, const RequestEvent& body, const Request* request);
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
    // Records and returns whether the server has already voted for another candidate in this term.
    bool AddSecondVote(const Event& event, Vote vote);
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
    // Removes the event's server from the holders of the entries from `first` on that, by the
    // event's ground truth, it no longer has. Returns those entries.
    std::vector<NamedEntry> RemoveHolder(const Event& event, Index first);
    // Returns the named entries of `server`'s log in [`first`, `last`].
    [[nodiscard]] std::vector<NamedEntry> NamedIn(NodeId server, Index first, Index last) const;
    // Makes `fact` concern that range of its server's log.
    void SetRange(Fact& fact, Index first, Index last) const;
    // Returns a committed entry that is another attempt at a write in `entries`, or null.
    [[nodiscard]] const NamedEntry* CommittedRetryOf(const std::vector<NamedEntry>& entries) const;
    [[nodiscard]] std::vector<NamedEntry> LatestWritesOf(std::string_view key) const;
    // REQUIRES: `event` has a plain fact.
    [[nodiscard]] Fact PlainFact(const Event& event) const;
    // Whether the last milestone is that of a command at the time of `event`, and lacks its effect.
    [[nodiscard]] bool AwaitsEffect(const Event& event) const;
    // The result of each `Write` function is valid until the next call of one.
    Fact& Write(Fact fact);
    Fact& WriteMinorFact(Fact fact);  // REQUIRES: `keeps_minor_facts_`.
    // If `AwaitsEffect(event)`, merges `fact` with the command's milestone; otherwise appends it.
    Fact& WriteEffect(const Event& event, Fact fact);
    void MakeRoom(std::vector<Fact>& list) const;

    bool keeps_minor_facts_;
    std::vector<Fact> milestones_{};
    std::vector<Fact> minor_facts_{};
    bool is_hand_delivered_ = false;
    std::uint64_t revision_ = 0;

    // The latest command, if its effect may replace its milestone.
    EventId undescribed_command_ = 0;
    EventId last_cut_event_ = 0;  // The latest cut since the network was last healed, or 0.
    AppendJudged last_append_{};
    std::vector<Request> requests_{};                // The most recent requests.
    std::vector<TrackedEntry> entries_{};            // The most recent entries, oldest first.
    std::map<Term, Index> first_appended_index_{};   // For the latest terms.
    std::vector<NamedEntry> last_answer_entries_{};  // See `facts::Answered`.
    RequestId last_lease_read_ = 0;  // The latest read that was served under a lease.

    SplitVoteDetector split_votes_{};
    std::map<NodeId, ServerRecord> servers_{};
    std::map<MessageId, MessageId> originals_{};  // The original of each recent duplicate.
    Term elected_term_ = 0;                       // The latest term with a leader.
    Term refused_term_ = 0;  // The latest term with a milestone of a denied vote.

    Index committed_index_ = 0;  // The highest commitIndex so far.
    // The latest entries that were reported as lost although a majority had stored them.
    std::vector<EntryId> lost_majority_entries_{};
    EntryId held_back_entry_{};  // The latest `facts::HeldBack`: its leader's term, and its index.
};

// The milestones of a history's current branch, before and after its cursor.
class BranchMilestones {
  public:
    // Catches up with `history`, replaying the events that `recent_events` lacks. A long run is
    // covered only near the cursor. Cheap if nothing has changed.
    void Update(History& history, const RecentEvents& recent_events);
    // Makes the next `Update` start over. Call it before passing another history.
    void Invalidate() { first_event_ = 0; }

    [[nodiscard]] std::span<const Fact> all() const { return log_.milestones(); }
    // Those at or before the cursor of the last `Update`.
    [[nodiscard]] std::span<const Fact> past() const { return all().first(past_count_); }
    // Whether the run may have milestones before the first of `all`.
    [[nodiscard]] bool omits_start() const { return starts_late_; }
    // Increases whenever `all` changes.
    [[nodiscard]] std::uint64_t revision() const { return earlier_revisions_ + log_.revision(); }

  private:
    FactLog log_{/*keeps_minor_facts=*/false};
    std::uint64_t earlier_revisions_ = 0;     // The revisions of discarded `FactLog`s.
    std::array<std::uint64_t, 3> version_{};  // Identifies the branch and its contents.
    EventId first_event_ = 0;                 // `log_` has seen [`first_event_`, `last_event_`].
    EventId last_event_ = 0;
    bool starts_late_ = false;
    std::size_t past_count_ = 0;
};

}  // namespace raft::explain

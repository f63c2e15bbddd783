// The items of a run that a summary can show. Only the summary and the outline use this header.
//
// Actions, elections and answers are read from facts. What becomes of entries is read from the
// cluster's state, as the reader of a figure does: the run is divided into intervals at its actions
// and elections, and the logs at the end of an interval are compared with those at its start. That
// treats given entries, generated load and single writes alike.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <vector>

#include "raft/explain/summary/summary.h"

namespace raft::explain {

struct SummaryItem {
    // How much it deserves a step of its own, in ascending order. Without one, a detail or a round
    // is left out, and any other item becomes a clause of the next step.
    enum class Weight : std::uint8_t {
        kAside,  // A picture would show little.
        kMinor,
        kContext,
        kReplyRound,  // It makes no sense without the round of its requests.
        kRound,
        kRoutine,
        kMajor,
        kResult,
        kFailure,  // What correct Raft never does, or a client must never see.
    };

    Weight weight = Weight::kAside;
    EventId event = 0;  // Its texts and its mark are true of the state after this event.
    LocalizedText title{};
    LocalizedText brief{};     // A sentence that can become a clause.
    LocalizedText sentence{};  // If not empty, it replaces `brief` at the end of a step.
    LocalizedText reason{};    // A further sentence, for a step that has room.
    std::optional<Annotation> mark{};
    // The `event` of an item that this one makes invisible, as a restart does a crash; or 0.
    EventId undoes = 0;
    bool is_commit = false;        // Of commands.
    bool is_about_values = false;  // Only the state machines show it.

    [[nodiscard]] bool is_optional() const {
        return weight == Weight::kMinor || weight == Weight::kReplyRound ||
               weight == Weight::kRound;
    }
};

// Replays the current branch of a copy of a history. The clusters that it returns have no events.
class StateFinder {
  public:
    explicit StateFinder(const History& history) : history_(history) {}

    // Return the state after and before the input that has emitted `event`, but none before the end
    // of the setup.
    [[nodiscard]] Cluster After(EventId event);
    [[nodiscard]] Cluster Before(EventId event);
    // Returns the messages that have met this `fate` in that input.
    [[nodiscard]] std::vector<Message> MessagesOf(EventId event, MessageFate fate);
    // Returns the state at the end of the branch, which may lie beyond the summary.
    [[nodiscard]] Cluster Last();
    // Returns the first state from the event `from` on that passes `test`, or else `After(to)`.
    [[nodiscard]] Cluster First(EventId from, EventId to,
                                const std::function<bool(const Cluster&)>& test);

    // Returns the event of the last checkpoint in (`from`, `to`) before any that passes `test`, or
    // else `from`. If `test` keeps passing once it does, `First` can start there.
    [[nodiscard]] EventId SkipAhead(EventId from, EventId to,
                                    const std::function<bool(const Cluster&)>& test) const;

  private:
    [[nodiscard]] HistoryCursor CursorAfter(EventId event);

    History history_;
};

// What is known of the whole range that is summarized.
struct SummaryContext {
    StateFinder& states;
    std::span<const Fact> facts;  // Ordered by `Fact::event`.
    Term last_given_term = 0;     // Of the entries that the logs have after the setup.
    bool shows_logs = false;
    bool is_plain = false;      // The run is one election, or writes that simply commit.
    bool tells_rounds = false;  // Of that election, or of the last write.

    // Whether `entry` only serves the protocol. A given entry without a command is not a no-op.
    [[nodiscard]] bool IsBookkeeping(const Entry& entry) const {
        return entry.open_session() != nullptr || (entry.is_noop() && entry.term > last_given_term);
    }
    // Whether the log, or one of the cluster's, has any other entry or a snapshot.
    [[nodiscard]] bool HasEntriesToShow(const Log& log) const;
    [[nodiscard]] bool HasEntriesToShow(const Cluster& state) const;
    // Returns "x=1 and y=2", or "entries 3 to 9". REQUIRES: `first` <= `last`.
    [[nodiscard]] LocalizedText NameEntries(const Log& log, Index first, Index last) const;
};

// A part of a run in which no leader is elected and nobody intervenes, except by writing.
struct RunInterval {
    Cluster start;
    Cluster end;
    std::span<const Fact> facts{};
    Index committed_before = 0;   // The last index that any server had committed before it.
    bool is_interrupted = false;  // A fault, an election or the end of the run follows.
};

// Both return their items in any order.
[[nodiscard]] std::vector<SummaryItem> ItemsOfFacts(const SummaryContext& context);
[[nodiscard]] std::vector<SummaryItem> ItemsOfIntervals(const SummaryContext& context,
                                                        std::span<const RunInterval> intervals);
// Returns what remains to be said of the final state `end`, if `last` is the last item so far.
[[nodiscard]] std::optional<SummaryItem> ItemOfOutcome(const SummaryContext& context,
                                                       const Cluster& end, const SummaryItem* last);

[[nodiscard]] bool BeginsInterval(const Fact& fact);
// Returns the event that a `facts::Reported` tells, or the effect of an action; or else null.
[[nodiscard]] const Event* ReportedEvent(const Fact& fact);
// Returns that event if it is this kind of node event, or else null.
template <class Body>
[[nodiscard]] const Body* ReportedNodeEvent(const Fact& fact) {
    const Event* const event = ReportedEvent(fact);
    return event != nullptr ? NodeEventAs<Body>(*event) : nullptr;
}
// Returns the step of a request that `fact` reports if it is `step`, or else null.
[[nodiscard]] const RequestEvent* ReportedRequest(const Fact& fact, RequestStep step);

// A box lists each of its entries, so a step marks a longer range with a note on its servers.
constexpr Index kBoxedMax = 64;
// Returns a box around the entries [`first`, `last`] of `servers`, or the last `kBoxedMax` + 1.
[[nodiscard]] Annotation BoxAround(const std::vector<NodeId>& servers, Index first, Index last,
                                   LocalizedText label);
// Adds such entries of one more server to `box`.
void ExtendBox(Annotation& box, NodeId server, Index first, Index last);
[[nodiscard]] Annotation NoteOn(std::vector<NodeId> servers, LocalizedText label);
[[nodiscard]] Annotation ArrowBetween(ScreenTargets from, ScreenTargets to, LocalizedText label);
// Returns the voters of `leader` that have its entry at `index`, and "on 2 of 3" for them.
[[nodiscard]] std::vector<NodeId> VotersWith(const Cluster& state, NodeId leader, Index index);
[[nodiscard]] Annotation BoxAroundCopies(const Cluster& state, NodeId leader, Index first,
                                         Index last);
// Whether those voters are a majority of its latest configuration.
[[nodiscard]] bool IsOnMajority(const Cluster& state, NodeId leader, Index index);
inline constexpr MsgId kJointWithAnd = _("{clause}, and {next}");
// Returns one sentence that has `sentences` as its clauses.
[[nodiscard]] LocalizedText JoinAsClauses(const std::vector<LocalizedText>& sentences,
                                          const MsgId& last_joint = kJointWithAnd);

}  // namespace raft::explain

// The items of a summary. An item is one sentence, with a title and a mark, that a summary may
// include. Only the summary and the outline use this header.
//
// Items about actions, elections and answers come from facts. Items about entries come from the
// cluster's state: the run is divided into intervals at its actions and elections, and the logs at
// the end of an interval are compared with those at its start. This works equally for entries from
// the setup ("given" entries), generated load and single writes.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <vector>

#include "raft/explain/summary/summary.h"

namespace raft::explain {

struct SummaryItem {
    // How much an item deserves a step of its own, in ascending order. An item that gets no step is
    // left out if it `is_optional`, and otherwise is mentioned in the next step.
    enum class Weight : std::uint8_t {
        kAside,       // A picture would show little, as for a changed setting.
        kMinor,       // Not needed to follow the run, such as a client's request to read.
        kContext,     // Background for later items, such as a crash or a partition.
        kReplyRound,  // The replies that confirm a read; left out before their requests are.
        kRound,       // One stage of an election, a write or a read, such as the voting.
        kRoutine,     // An expected result, such as the commit of an entry that all voters have.
        kMajor,       // An important change, such as a won election.
        kResult,      // An outcome of the run, such as an overwritten entry or a stuck leader.
        kFailure,     // What correct Raft never does, or a client must never see.
    };

    Weight weight = Weight::kAside;
    EventId event = 0;  // The texts and the mark describe the state after this event.
    LocalizedText title{};
    LocalizedText brief{};     // A short sentence, which a later step can begin with.
    LocalizedText sentence{};  // If not empty, it replaces `brief` at the end of a step.
    LocalizedText reason{};    // A further sentence, for a step that has room.
    std::optional<Annotation> mark{};
    // The `event` of an earlier item whose effect this one hides (a restart hides a crash), or 0.
    EventId undoes = 0;
    bool is_commit = false;        // It reports the commit of client commands.
    bool is_about_values = false;  // Its effect is visible only in the state machines.
    bool is_about_next_index = false;

    [[nodiscard]] bool marks_entries() const { return mark && !mark->targets.entries.empty(); }
    [[nodiscard]] bool is_optional() const {
        return weight == Weight::kMinor || weight == Weight::kReplyRound ||
               weight == Weight::kRound;
    }
};

// Replays the current branch of a copy of a history. The clusters that it returns have no events.
class StateFinder {
  public:
    explicit StateFinder(const History& history) : history_(history) {}

    // Return the state after, or before, the input that emitted `event`. Neither returns a state
    // earlier than the end of the setup.
    [[nodiscard]] Cluster After(EventId event);
    [[nodiscard]] Cluster Before(EventId event);
    // Return the events of the input that emitted `event`, or its messages that had this `fate`.
    [[nodiscard]] std::vector<Event> EventsOf(EventId event);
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
    EventId last_event = 0;       // The end of the range.
    Term last_given_term = 0;     // The highest term of any entry at the end of the setup.
    bool shows_logs = false;
    bool is_plain = false;      // The run is one election, or writes that simply commit.
    bool tells_rounds = false;  // That election, or the last write, is shown round by round.

    // Whether `entry` opens a session or is a leader's no-op. Given entries without a command look
    // like no-ops, but do not count.
    [[nodiscard]] bool IsBookkeeping(const Entry& entry) const {
        return entry.open_session() != nullptr || (entry.is_noop() && entry.term > last_given_term);
    }
    // Whether the log (or any log of the cluster) has a snapshot or an entry beyond bookkeeping.
    [[nodiscard]] bool HasEntriesToShow(const Log& log) const;
    [[nodiscard]] bool HasEntriesToShow(const Cluster& state) const;
    // Returns "x=1 and y=2", or "entries 3 to 9". REQUIRES: `first` <= `last`.
    [[nodiscard]] LocalizedText NameEntries(const Log& log, Index first, Index last) const;
};

// A part of a run without a won election, a snapshot, or any action other than a write.
struct RunInterval {
    // The state before the input that began it, and the state after. Whatever an item says has
    // happened in the interval must be absent from `before`.
    Cluster before;
    Cluster start;
    Cluster end;
    std::span<const Fact> facts{};
    bool is_interrupted = false;  // A crash, a cut, a won election or the run's end follows.
};

// Both return their items in any order. `other_items` are those of the intervals.
[[nodiscard]] std::vector<SummaryItem> ItemsOfFacts(const SummaryContext& context,
                                                    std::span<const SummaryItem> other_items);
[[nodiscard]] std::vector<SummaryItem> ItemsOfIntervals(const SummaryContext& context,
                                                        std::span<const RunInterval> intervals);
// Returns a closing item about the final state `end`, if one is needed. `last` is the last item so
// far that is not optional, or null.
[[nodiscard]] std::optional<SummaryItem> ItemOfOutcome(const SummaryContext& context,
                                                       const Cluster& end, const SummaryItem* last);

[[nodiscard]] bool BeginsInterval(const Fact& fact);
// Returns the event of a `facts::Reported` or the `effect` of a `facts::Acted`; otherwise null.
[[nodiscard]] const Event* ReportedEvent(const Fact& fact);
// Returns the body of `ReportedEvent(fact)` if it is a node event of type `Body`; otherwise null.
template <class Body>
[[nodiscard]] const Body* ReportedNodeEvent(const Fact& fact) {
    const Event* const event = ReportedEvent(fact);
    return event != nullptr ? NodeEventAs<Body>(*event) : nullptr;
}
// Returns the body of `ReportedEvent(fact)` if it is this `step` of a request; otherwise null.
[[nodiscard]] const RequestEvent* ReportedRequest(const Fact& fact, RequestStep step);

// A box lists each of its entries, so a step marks a longer range with a note on its servers.
constexpr Index kBoxedMax = 64;
// Returns a box around the entries [`first`, `last`] of `servers`, or the last `kBoxedMax` + 1.
[[nodiscard]] Annotation BoxAround(const std::vector<NodeId>& servers, Index first, Index last,
                                   LocalizedText label);
// Adds the entries [`first`, `last`] of `server` to `box`, with the same limit.
void ExtendBox(Annotation& box, NodeId server, Index first, Index last);
[[nodiscard]] Annotation NoteOn(std::vector<NodeId> servers, LocalizedText label);
[[nodiscard]] Annotation ArrowBetween(ScreenTargets from, ScreenTargets to, LocalizedText label);
// `VotersWith` returns the voters that have the entry of `leader` at `index`. `BoxAroundCopies`
// boxes the entries on the voters that have `last`, with a label such as "on 2 of 3".
[[nodiscard]] std::vector<NodeId> VotersWith(const Cluster& state, NodeId leader, Index index);
[[nodiscard]] Annotation BoxAroundCopies(const Cluster& state, NodeId leader, Index first,
                                         Index last);
// Whether the result of `VotersWith` is a majority of the latest configuration of `leader`.
[[nodiscard]] bool IsOnMajority(const Cluster& state, NodeId leader, Index index);
// Boxes the entries on the voters that the leader has counted for `commit`: "counted: 2 of 3".
[[nodiscard]] Annotation BoxAroundCounted(const CommitAdvanced& commit, Index first, Index last);

}  // namespace raft::explain

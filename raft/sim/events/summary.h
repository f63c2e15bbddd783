// The short form of a run: the few steps that its outcome depends on, selected and merged from its
// facts. Figures, slides, outlines and answer keys all tell a run by these steps.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "raft/sim/events/fact_log.h"

namespace raft::sim {

struct SummaryStep {
    // What a picture of the step must show. Of several, the last applies.
    enum class Topic : std::uint8_t {
        kServers,  // Votes, roles and faults.
        kLogs,
        kClients,  // A wrong answer, or none.
    };

    // Its events are [`first_event`, `last_event`]. Seeking to the last shows the step best.
    EventId first_event = 0;
    EventId last_event = 0;
    Micros at = 0;                  // Of `last_event`.
    std::vector<NodeId> servers{};  // Sorted.
    std::vector<NamedEntry> entries{};
    LocalizedText text{};      // One to about four sentences.
    LocalizedText headline{};  // The sentence of its main fact, for a title.
    // Not empty if a changed rule makes the difference here: what correct Raft does instead.
    LocalizedText correct_text{};
    Topic topic = Topic::kServers;
};

// Where a changed rule makes the difference.
struct RuleMark {
    Bug bug{};
    // The events [`first_event`, `last_event`] that happen at the time `at` belong to one input.
    EventId first_event = 0;
    EventId last_event = 0;
    Micros at = 0;
    // The first of them that correct Raft does not have; 0 if the rule only leaves something out,
    // or if any step of that input says more.
    EventId event = 0;
    LocalizedText text{};              // That event in words, in case it has no fact; may be empty.
    std::optional<Message> message{};  // The input, if it is a message.
};

struct SummaryOptions {
    EventId after_event = 0;  // Earlier events only supply the names of entries.
    // The run is shrunk, so each write, fault and crash matters. It delivers its messages by hand.
    bool is_minimal = false;
    std::vector<RuleMark> marks{};
    std::vector<RunFact> notes{};  // Of the kind `facts::Noted`. These are always told.
};

// Returns the short form of the events that `log` has seen, in order of time. If they have a
// violation, a stale read or a lost entry, it tells how that came about. It is empty if nothing
// notable has happened. REQUIRES: `log` keeps details.
[[nodiscard]] std::vector<SummaryStep> Summarize(const FactLog& log,
                                                 const SummaryOptions& options = {});
// The same for the events (`after_event`, `last_event`] of the current branch, which it replays.
[[nodiscard]] std::vector<SummaryStep> Summarize(History& history, EventId after_event,
                                                 EventId last_event);

// Returns one line for each step: "(1) ...".
[[nodiscard]] std::vector<LocalizedText> NumberedLines(std::span<const SummaryStep> steps);

// Returns the milestone that a video should tell, of those after `after_event`: the latest of the
// most important kind. Returns null if the picture and the situation tell them well enough.
[[nodiscard]] const RunFact* MilestoneToTell(std::span<const RunFact> milestones,
                                             EventId after_event);

}  // namespace raft::sim

// The outline of a counterexample: the chain of causes that leads to its failure. The run has been
// shrunk, so unlike a summary, the outline can leave out no write, fault or late message.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "raft/explain/facts/fact_log.h"
#include "raft/explain/summary/summary.h"

namespace raft::explain {

// An input in which a changed rule (an injected bug) makes a server deviate from correct Raft.
struct RuleMark {
    Bug bug{};
    // The events [`first_event`, `last_event`] that happen at the time `at` belong to one input.
    EventId first_event = 0;
    EventId last_event = 0;
    Micros at = 0;
    // The first of those events that correct Raft would not emit. It is 0 if the rule only omits
    // something, or if that event is a disk write, which explains little.
    EventId event = 0;
    LocalizedText text{};              // That event in words, in case it has no fact; may be empty.
    std::optional<Message> message{};  // The input, if it is a message.
};

struct OutlineOptions {
    EventId after_event = 0;  // Earlier events only supply the names of entries.
    std::vector<RuleMark> marks{};
    std::vector<Fact> notes{};  // Extra facts to include, of the kind `facts::Noted`.
    // Returns the last event of the input that emitted the given event. If this is set, the steps
    // are fit for a summary: each ends at the end of an input, and has at most two sentences.
    std::function<EventId(EventId)> end_of_input{};
};

// Returns the steps that lead to the violation, stale read or stall among the events that `log` has
// seen, in order of time. REQUIRES: `log` keeps minor facts.
[[nodiscard]] std::vector<SummaryStep> OutlineOf(const FactLog& log, const OutlineOptions& options);

}  // namespace raft::explain

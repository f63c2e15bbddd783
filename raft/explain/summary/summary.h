// The summary of a run: a few steps that end at its outcome. Figures, slides, videos and answer
// keys are all built from these steps.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <vector>

#include "raft/explain/facts/fact.h"
#include "raft/explain/facts/fact_log.h"
#include "raft/sim/commands/figure_commands.h"
#include "raft/sim/history/history.h"

namespace raft::explain {

struct SummaryStep {
    // Its events are [`first_event`, `last_event`]. Its picture shows the state after the last.
    EventId first_event = 0;
    EventId last_event = 0;
    Micros at = 0;          // The time of `last_event`.
    LocalizedText title{};  // "S3 catches up". Two steps may have the same title.
    LocalizedText text{};   // Its causes, if any, and then its result: a few whole sentences.
    // What correct Raft does instead, if a changed rule takes effect in this step; otherwise empty.
    LocalizedText correct_text{};
    // Marks the step's main change: a box around entries, a note on servers, or arrows between
    // them. The entries need not be in adjacent logs, and may be in a snapshot.
    std::optional<Annotation> mark{};
};

// The steps, and what the pictures of all of them should show.
struct Summary {
    std::vector<SummaryStep> steps{};   // In order of time, each at a different position.
    bool shows_logs = false;            // If false, the run is about elections: draw the ring.
    bool shows_messages = false;        // Some steps are the rounds of an election.
    bool shows_commit_indexes = false;  // It matters which servers know of a commit.
    bool shows_next_indexes = false;    // A leader searches for the end of a common prefix.
    bool shows_values = false;          // The state machines matter, as for a read or a retry.
};

inline constexpr std::size_t kSummaryStepsMax = 8;

// What a summary has read of a branch. With it, the summary of the following events need not replay
// the earlier ones again to learn the names of their entries.
struct SummaryProgress {
    FactLog log{/*keeps_minor_facts=*/true};
    sim::EventId last_event = 0;             // `log` has seen the events up to this one.
    std::array<std::uint64_t, 3> version{};  // Identifies the branch and its contents.
};

// Summarizes the events (`after_event`, `last_event`] of the current branch, which it replays a few
// times. It ends at a violation, or at a stall that lasts to the end. There are about four steps,
// and none if nothing notable has happened. Only the story of a violation can have more than
// `steps_max`, which is at least 2.
//
// `told_actions` are the sorted events of actions that the caller describes itself. Later steps
// repeat such an action only if they explain it. To keep the order of time, a step is split at any
// such action before its main item (unless it follows an omission), which can exceed that limit.
//
// `progress` is updated. It may be null. REQUIRES: it is new, or was used with `history`, or with
// another one that only the same script has advanced.
[[nodiscard]] Summary Summarize(History& history, EventId after_event, EventId last_event,
                                std::span<const EventId> told_actions = {},
                                std::size_t steps_max = kSummaryStepsMax,
                                SummaryProgress* progress = nullptr);

// Returns a title in the present tense: "S3 crashes".
[[nodiscard]] LocalizedText TitleOfFact(const Fact& fact);

// Returns one line for each step: "(1) ...".
[[nodiscard]] std::vector<LocalizedText> NumberedLines(std::span<const SummaryStep> steps);

}  // namespace raft::explain

// The caption of a step: what one round or one input has changed, and why.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/explain/events/event_rank.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/cluster/rounds.h"

namespace raft::explain {

struct Fact;

// The log indexes [`first`, `last`], or none if both are 0.
struct IndexRange {
    Index first = 0;
    Index last = 0;
};

// Returns the entries that the sentence of `fact` refers to, by their commands or their indexes.
[[nodiscard]] IndexRange EntriesNamedBy(const Fact& fact);

struct StepCaption {
    // A reason is left out if the caption would then have more English words than this.
    static constexpr std::size_t kWordsMax = 30;

    // The main change, in one sentence. It is empty if the step has nothing to report, as before
    // the run or after an idle leader's heartbeat; `DescribeState` then takes its place.
    LocalizedText sentence{};
    // One sentence of reason, if there is one. A step-down, a crash, a lost entry or a violation
    // that is not the main change takes its place.
    LocalizedText details{};
    // An event of the input that made the main change, or 0 if there is none.
    EventId event = 0;
    IndexRange entries{};  // Those that the main change is about.
    bool is_idle = true;   // Only heartbeats, replies and lost messages have moved.
    Micros elapsed = 0;    // Since the end of the previous step.
    int heartbeat_count = 0;

    // "+15 ms · 1 heartbeat". Empty if no time has passed and there was no heartbeat.
    [[nodiscard]] LocalizedText ElapsedText() const;
};

// Indicates that the picture hides the commands of entries, as some slides do.
struct HiddenCommands {
    RequestId last_setup_request = 0;  // The requests up to this one only prepared the picture.

    // Returns whether `fact` is about one of those requests.
    [[nodiscard]] bool Covers(const Fact& fact) const;
};
// Makes `fact` refer to its entries by index. A fact that introduces a command keeps the name.
void NameEntriesByIndex(Fact& fact);

// Returns the merged facts of the latest round or input of `cluster`, as far as it has run, with
// the main change first. `milestones` are from the run's `FactLog`; any after the cluster's last
// event are ignored. If they are empty, the result lacks the facts that depend on several events.
[[nodiscard]] std::vector<Fact> FactsOfStep(const Cluster& cluster, StepSize size,
                                            const FindEvent& find_event,
                                            std::span<const Fact> milestones);

// Describes the `FactsOfStep`. It costs about as much as simulating the step, so cache the result.
[[nodiscard]] StepCaption DescribeStep(const Cluster& cluster, StepSize size,
                                       const FindEvent& find_event,
                                       std::span<const Fact> milestones,
                                       std::optional<HiddenCommands> hidden = {});

// Returns the text of the script's `say` if that was the latest input; otherwise an empty text.
[[nodiscard]] LocalizedText ScriptTextOfStep(const Cluster& cluster, const FindEvent& find_event);

}  // namespace raft::explain

// Describes a trace found by the model checker, as text or as a script.
//
// The step at which a changed rule makes the difference is found by replaying the trace on copies
// of the cluster in which the rule is restored, and comparing the events.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "raft/explain/summary/summary.h"
#include "raft/verify/model_check/lasso.h"

namespace raft::verify {

// Which `say` commands accompany a trace. Each has its text in all languages.
enum class Captions : std::uint8_t {
    kNone,
    // The outline of a failure, or a sentence per step of a trace that only reaches a goal. Each
    // mark gets a bookmark, and a separate caption on correct Raft.
    kForPlayback,
    kPerOutlineStep,  // Exactly one for each step of the outline, as for the panels of a figure.
};

struct Counterexample {
    struct Step {
        Commands commands{};
        LocalizedText preface{};                    // As in `StagedStep`.
        std::vector<LocalizedText> descriptions{};  // All relevant events of the step.
        LocalizedText main_description{};           // The preface, or the most important event.
        sim::Micros started_at = 0;
        sim::EventId last_event = 0;   // As in `outline`.
        sim::EventId crash_event = 0;  // Of its first `crash` command; 0 if it has none.
        // Where the clusters diverge: what only the buggy cluster did (`buggy_event_text`), and
        // what only the bug-free one did (`correct_event_text`). Both are empty in other steps.
        LocalizedText buggy_event_text{};
        LocalizedText correct_event_text{};

        [[nodiscard]] bool diverges() const {
            return !buggy_event_text.empty() || !correct_event_text.empty();
        }
    };
    BugSet bugs{};
    Commands setup_commands{};
    std::vector<Step> steps{};
    // The short form of the run, with a mark for each changed rule that it needs. It ends with the
    // violation if `violates_safety`.
    std::vector<explain::SummaryStep> outline{};
    bool violates_safety = false;
    std::vector<LocalizedText> violation_descriptions{};  // Descriptions of the violations, if any.
    Commands expect_commands{};                           // These assert the violations.
    Commands restore_commands{};                          // These resume automatic operation.

    // Returns all commands of the trace. The names of its bookmarks differ from each other and from
    // those in `preceding_script`, the text of the script that the commands will follow.
    [[nodiscard]] Commands AllCommands(Captions captions,
                                       std::string_view preceding_script = {}) const;
    // `AllCommands` as script lines.
    [[nodiscard]] ScriptLines Lines(Captions captions,
                                    std::string_view preceding_script = {}) const;
    // Returns the text of a whole script: `preceding_script`, which is empty or ends in a newline,
    // followed by `Lines`. With captions, it pauses at its end.
    [[nodiscard]] std::string ScriptText(std::string preceding_script, Captions captions) const;
    // Formats the trace for a terminal: numbered steps, one sentence per line.
    [[nodiscard]] std::string Text(Language language) const;
};

// One step of a trace.
struct StagedStep {
    Commands commands{};
    LocalizedText preface{};      // Describes the part that no event reports; may be empty.
    bool is_preface_key = false;  // It belongs to `Counterexample::outline`.
    bool is_long = false;         // It has too many events to describe them.
};

// What a search has established about the failure with which its trace ends.
struct KnownFailure {
    // A clause on what the violation has done to the application; may be empty.
    LocalizedText anomaly{};
    // The changed rules that have a part in it, if that is known. Only these are marked.
    BugSet needed_bugs{};
};

// Describes the steps, which follow `prepared`. REQUIRES: its cluster records events.
[[nodiscard]] Counterexample CounterexampleOf(const PreparedCluster& prepared,
                                              const std::vector<StagedStep>& steps,
                                              KnownFailure failure);
[[nodiscard]] Counterexample CounterexampleOf(const PreparedCluster& prepared,
                                              const Witness& witness);
// Describes a lasso: the steps of its stem, one step into the cycle, and one step around it.
[[nodiscard]] Counterexample CounterexampleOf(const PreparedCluster& prepared, const Lasso& lasso);

}  // namespace raft::verify

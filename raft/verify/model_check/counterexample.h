// Describes a trace found by the model checker, as text or as a script.
//
// The step at which an injected bug first takes effect is found by replaying the trace on a
// bug-free copy of the cluster and comparing the events.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "raft/verify/model_check/lasso.h"

namespace raft::verify {

struct Counterexample {
    struct Step {
        ScriptLines lines{};
        std::vector<LocalizedText> descriptions{};  // All relevant events of the step.
        LocalizedText summary{};                    // The sentence shown during playback.
        // Where the clusters diverge: what only the buggy cluster did (`buggy_event`), and what
        // only the bug-free one did (`correct_event`). Both are empty in other steps.
        LocalizedText buggy_event{};
        LocalizedText correct_event{};

        [[nodiscard]] bool diverges() const {
            return !buggy_event.empty() || !correct_event.empty();
        }
    };
    BugSet bugs{};
    ScriptLines before{};
    std::vector<Step> steps{};
    std::vector<LocalizedText> outcome{};  // Descriptions of the violations, if any.
    ScriptLines expected{};                // Script lines that assert the violations.
    ScriptLines after{};                   // Script lines that resume automatic operation.

    // Returns the trace as script lines. `with_texts` adds a `say` line per step, in all languages,
    // and a bookmark at each step that diverges. The bookmarks' names differ from each other and
    // from those in `earlier`, the text of the script that the lines will follow.
    [[nodiscard]] ScriptLines Lines(bool with_texts, std::string_view earlier = {}) const;
    // Returns the text of a whole script: `earlier`, which is empty or ends in a newline, followed
    // by `Lines`. With `with_texts`, it pauses at its end.
    [[nodiscard]] std::string ScriptText(std::string earlier, bool with_texts) const;
    // Formats the trace for a terminal: numbered steps, one sentence per line.
    [[nodiscard]] std::string Text(Language language) const;
};

[[nodiscard]] Counterexample CounterexampleOf(const PreparedCluster& prepared, const Witness& run);
// Describes a lasso: the steps of its stem, one step into the cycle, and one step around it.
[[nodiscard]] Counterexample CounterexampleOf(const PreparedCluster& prepared, const Lasso& lasso);

}  // namespace raft::verify

// A run that a search has found, in the story's sentences, with the step where a broken rule first
// decides otherwise. That step is tried, not known: a mended cluster goes the same way beside it.
#pragma once

#include <string>
#include <vector>

#include "raft/verify/model_check/lasso.h"

namespace raft::sim {

struct Counterexample {
    struct Step {
        ScriptLines lines{};
        std::vector<LocalizedText> told{};  // All that matters of it,
        LocalizedText gist{};               // and the one sentence for its page.
        // Where the two clusters part: what only the broken one did, and only the mended one.
        LocalizedText wrong{};
        LocalizedText right{};

        [[nodiscard]] bool parts() const { return !wrong.empty() || !right.empty(); }
    };
    Rules broken{};
    ScriptLines before{};
    std::vector<Step> steps{};
    std::vector<LocalizedText> outcome{};  // The harm, if any was done.
    ScriptLines expected{};                // Lines that check it.
    ScriptLines after{};                   // These let the cluster run by itself again.

    // Its commands; `with_texts`, a page for each step, in all languages.
    [[nodiscard]] ScriptLines Lines(bool with_texts) const;
    // For a terminal: numbered steps, a sentence a line.
    [[nodiscard]] std::string Text(Language language) const;
};

[[nodiscard]] Counterexample CounterexampleOf(const InHand& hand, const Witness& run);
// Two more steps follow those of the stem: into the cycle, and once around it.
[[nodiscard]] Counterexample CounterexampleOf(const InHand& hand, const Lasso& lasso);

}  // namespace raft::sim

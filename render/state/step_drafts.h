// `StepDrafts`: what has been typed for the steps of one piece of work, and is not in its script.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "raft/base/text.h"
#include "raft/sim/script/figure_commands.h"
#include "raft/sim/script/lesson_commands.h"
#include "raft/sim/script/script.h"
#include "render/state/intent.h"

namespace render::views {

// A text that is being typed, and the text of the script that it replaces, if any.
struct AuthoredText {
    std::string typed{};
    raft::LocalizedText original{};

    void Set(const raft::LocalizedText& text, raft::Language language) {
        original = text;
        typed = text.In(language);
    }
    [[nodiscard]] std::string trimmed() const { return std::string(raft::Trim(typed)); }
    // Returns what was typed. A changed text loses its translations, which would no longer match.
    [[nodiscard]] raft::LocalizedText Result(raft::Language language) const {
        return trimmed() == raft::Trim(original.In(language)) ? original
                                                              : raft::LocalizedText(trimmed());
    }
    [[nodiscard]] bool LosesTranslation(raft::Language language) const {
        for (std::size_t i = 0; i < raft::Languages().size(); ++i) {
            if (original.In(static_cast<raft::Language>(i)) != original.In(language))
                return Result(language) != original;
        }
        return false;
    }
};

struct AuthoredChoice {
    AuthoredText text{};
    bool is_correct = false;
    raft::sim::Choice original{};  // Keeps its feedback when a question is edited.
};

// The fields of the dialog that adds a caption, a note or a question.
struct StepDraft {
    AuthoredText slide_title{};
    std::vector<AuthoredText> points{};
    std::vector<AuthoredText> speaker_notes{};
    AuthoredText caption{};
    AuthoredText note{};
    raft::sim::ScreenTargets note_targets{};
    AuthoredText question{};
    std::vector<AuthoredChoice> choices = std::vector<AuthoredChoice>(2);
    bool is_multi_select = false;

    [[nodiscard]] bool has_text() const;
    [[nodiscard]] bool LosesTranslation(raft::Language language) const;
};

// A draft that was filled from an existing step.
struct Rewording {
    // What the draft gave before anything was typed, and what it gives now.
    std::vector<raft::sim::Command> old_commands{};
    std::vector<raft::sim::Command> new_commands{};
    raft::Language language{};
    StepDraft draft{};
    // What it replaces. That identifies the step, even after other steps were added or moved.
    std::vector<raft::sim::Command> script_commands{};
    bool is_step_gone = false;  // It was changed or deleted. Undo or Redo may bring it back.

    [[nodiscard]] bool is_changed() const { return new_commands != old_commands; }
    [[nodiscard]] bool is_pending() const { return is_changed() && !is_step_gone; }
    [[nodiscard]] bool is_orphan() const { return is_changed() && is_step_gone; }
};

// Text leaves it only through `OnEdit` or a Discard button, so closing the dialog or a failed edit
// discards nothing.
struct StepDrafts {
    StepDraft new_step{};
    std::vector<Rewording> rewordings{};  // The one that was opened last is last.

    [[nodiscard]] bool has_text() const;
    // Returns the end of a typed text, where two versions of a draft usually differ.
    [[nodiscard]] std::string Excerpt() const;
    // Returns whether all pending rewordings could be continued in `script`.
    [[nodiscard]] bool CanContinueIn(const raft::sim::Script& script) const;
    // Call when `script` becomes that of the work.
    void OnScript(const raft::sim::Script& script);
    // Call once the script has `edit`. Removes the text that it was made of.
    void OnEdit(const EditStep& edit);
};

}  // namespace render::views

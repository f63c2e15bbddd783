// Finds out whether drafts have text, and removes what has been added to the script.

#include "render/state/step_drafts.h"

#include <algorithm>

namespace render::views {

template <class Predicate>
static bool AnyTextOf(const StepDraft& draft, const Predicate& holds) {
    return holds(draft.slide_title) || holds(draft.caption) || holds(draft.note) ||
           holds(draft.question) || std::ranges::any_of(draft.points, holds) ||
           std::ranges::any_of(draft.speaker_notes, holds) ||
           std::ranges::any_of(draft.choices, holds, &AuthoredChoice::text);
}

bool StepDraft::has_text() const {
    return AnyTextOf(*this, [](const AuthoredText& text) { return !text.trimmed().empty(); });
}

bool StepDraft::LosesTranslation(raft::Language language) const {
    return AnyTextOf(*this,
                     [&](const AuthoredText& text) { return text.LosesTranslation(language); });
}

bool StepDrafts::has_text() const {
    return new_step.has_text() || std::ranges::any_of(rewordings, &Rewording::is_changed);
}

std::string StepDrafts::Excerpt() const {
    constexpr std::size_t kBytesMax = 30;
    std::string typed;
    const auto take_from = [&](const StepDraft& draft, raft::Language language) {
        AnyTextOf(draft, [&](const AuthoredText& text) {
            if (typed.empty() && text.Result(language) != text.original) typed = text.trimmed();
            return !typed.empty();
        });
    };
    take_from(new_step, {});
    for (const Rewording& one : rewordings) take_from(one.draft, one.language);
    if (typed.empty()) return "…";  // Only a verdict was changed, or a text was erased.
    if (typed.size() <= kBytesMax) return typed;
    return "…" + typed.substr(raft::TruncateUtf8(typed, typed.size() - kBytesMax).size());
}

static bool HasStepOf(const Rewording& rewording, const raft::sim::Script& script) {
    return std::ranges::all_of(rewording.script_commands, [&](const raft::sim::Command& command) {
        return std::ranges::count(script.lines, command, &raft::sim::Script::Line::command) > 0;
    });
}

bool StepDrafts::CanContinueIn(const raft::sim::Script& script) const {
    return std::ranges::all_of(rewordings, [&](const Rewording& one) {
        return !one.is_pending() || HasStepOf(one, script);
    });
}

void StepDrafts::OnScript(const raft::sim::Script& script) {
    for (Rewording& one : rewordings) one.is_step_gone = !HasStepOf(one, script);
}

void StepDrafts::OnEdit(const EditStep& edit) {
    if (edit.kind == EditStep::Kind::kDelete) return;  // Undo may bring the step back.
    if (edit.kind == EditStep::Kind::kReplace) {
        std::erase_if(rewordings,
                      [&](const Rewording& one) { return one.new_commands == edit.commands; });
    } else if (edit.commands.back().Is<raft::sim::Annotation>()) {
        new_step.note = {};
    } else if (edit.commands.back().Is<raft::sim::Say>()) {
        new_step.caption = new_step.slide_title = {};
        new_step.points.clear();
        new_step.speaker_notes.clear();
    } else {
        new_step = {.caption = new_step.caption, .note = new_step.note};
    }
}

}  // namespace render::views

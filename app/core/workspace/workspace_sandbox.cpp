// The one sandbox of a `Workspace`: it is open, closed, stored by an earlier window, or yet to be
// made.

#include <utility>

#include "app/core/workspace/workspace.h"
#include "raft/base/text.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/commands/setup_commands.h"

namespace app::core {

std::optional<RunPoint> Workspace::SandboxPoint() const {
    if (SandboxIndex() < stack_.size()) return PointOf(stack_[SandboxIndex()]);
    if (closed_sandbox_) return PointOf(*closed_sandbox_);
    return std::nullopt;
}

Opening Workspace::OpeningOfSandbox() {
    if (closed_sandbox_) {
        ForgetEditedFile(*closed_sandbox_);
        return {*std::exchange(closed_sandbox_, std::nullopt)};
    }
    if (stored_sandbox_) {
        if (const auto saved = SavedRunAt(*stored_sandbox_, autosaves_); saved.ok()) {
            if (auto opening = OpeningOfAutosave(saved.value()); opening.ok())
                return std::move(opening.value());
        }
    }
    // With this seed, the first election has one candidate, as in the tutorial.
    return {NewRun(SandboxScript({raft::sim::SetSeed{10}, raft::sim::MakeCluster{}}))};
}

void Workspace::OpenSandbox() {
    if (SandboxIndex() < stack_.size()) return ReturnToRun(SandboxIndex());
    // A lecturer comes back to the slide, or to the screen that covers it.
    const Placement placement =
        script_run().script().kind == RunKind::kLecture ? Placement::kOnTop : Placement::kAlone;
    if (placement == Placement::kAlone) OpenScreen(views::Screen::kRun);
    Load(OpeningOfSandbox().next, placement);
}

void Workspace::SetSandboxRules(const raft::BugSet& rules) {
    FinishWork();  // The sandbox may be on its way to the screen.
    const auto size = rules.FixedServerCount();
    const bool needs_resize =
        size && SandboxIndex() + 1 == stack_.size() && *size != run().cluster().servers().size();
    if (needs_resize) {
        Resize(*size);
        FinishWork();
    }
    if (stored_sandbox_) {
        OpenRun loaded = OpeningOfSandbox().next;
        loaded.run->jobs().Finish();
        NoteLoaded(loaded);
        closed_sandbox_ = std::move(loaded);
        stored_sandbox_.reset();
    }
    const bool is_open = SandboxIndex() < stack_.size();
    if (!is_open && !closed_sandbox_) return;  // A first sandbox has Raft's own rules.
    OpenRun& sandbox = is_open ? stack_[SandboxIndex()] : *closed_sandbox_;
    LessonPlayer& player = sandbox.run->lesson();
    const raft::BugSet old_rules = sandbox.run->cluster().options().node.bugs;
    if (old_rules != rules) player.DiscardUndoneFuture();
    sandbox.run->document().undo_stack().BeginGesture();
    // The old ones go first, since a new one may be an alternative to them.
    for (const raft::Bug bug : old_rules.List()) {
        if (!rules.Has(bug)) (void)player.Do(raft::sim::SetBug{bug, false});
    }
    for (const raft::Bug bug : rules.List()) {
        if (!old_rules.Has(bug)) (void)player.Do(raft::sim::SetBug{bug, true});
    }
    sandbox.run->document().undo_stack().EndGesture();
    KeepChanges(sandbox, autosaves_);
    if (!needs_resize) return;
    run().document().SetNotice(
        {raft::FormatText(_("These rules need {n} servers, so the sandbox has started over."),
                          {{"n", std::size_t{*size}}})});
}

}  // namespace app::core

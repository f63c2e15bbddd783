// Sorts intents by their group, and carries out the app's own.

#include "app/shell/dispatch.h"

#include <algorithm>
#include <string>
#include <utility>
#include <variant>

#include "app/core/scripts/link.h"
#include "app/core/storage/stored_progress.h"
#include "app/core/workspace/address.h"
#include "app/core/workspace/learning.h"
#include "app/shell/file_intents.h"
#include "app/shell/follow_workspace.h"
#include "app/shell/share_link.h"
#include "app/shell/view_input.h"
#include "raft/base/text.h"
#include "raft/sim/commands/client_commands.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/types/print.h"
#include "render/state/view.h"

namespace app::shell {

namespace {

// Returns whether `target` is a server that `command` singles out. A partition names them all, and
// a client is sent to the leader without a click on it.
bool IsDirectedAt(const raft::sim::Command& command, const views::Target& target) {
    if (target.kind != views::TargetKind::kServer ||
        command.Is<raft::sim::Partition, raft::sim::ClientCommand, raft::sim::GetValue>())
        return false;
    const std::string line = raft::sim::Print(command);
    return std::ranges::count(raft::SplitWords(line), raft::PrintServer(views::NodeAt(target.id))) >
           0;
}

struct Dispatcher {
    Workspace& workspace;
    views::UiState& ui;
    const Platform& platform;
    bool is_confirmed = false;  // The user has answered a `views::Confirmation` for the intent.

    void operator()(const views::WorkspaceIntent& intent) const {
        if (std::holds_alternative<views::Quit>(intent) && !is_confirmed)
            return RequestQuit(workspace, ui);
        if (PassesTitleSlide(intent)) return;
        if (const auto* const request = std::get_if<views::OpenScenario>(&intent))
            return Open(core::ForStudent(*request, ui));
        const std::size_t redo_count = undo_stack().redo_count();
        const bool was_on_rules = workspace.place().screen == views::Screen::kRules;
        workspace.Apply(intent);
        if (was_on_rules && std::holds_alternative<views::Return>(intent)) ReportUnusedRules();
        // The click that chose the server of an action is undone with it.
        if (undo_stack().redo_count() > redo_count &&
            IsDirectedAt(undo_stack().last_undone(), ui.picture.selected_target))
            ui.picture.selected_target = {};
        if (std::holds_alternative<views::Restart>(intent)) {
            // The user's tab stays, instead of the one that the script opens with.
            const views::ViewKind tab = ui.settings.dock_view;
            FollowWorkspace(workspace, ui);
            ui.settings.dock_view = tab;
            core::NoteStartOver(ui);
        }
    }
    void operator()(const views::AnalysisIntent& intent) const {
        workspace.analyses().Apply(intent);
    }
    void operator()(const views::UiIntent& intent) const {
        const auto* const select = std::get_if<views::Select>(&intent);
        if (select != nullptr && workspace.AnswerByClick(select->target)) return;
        views::ApplyToUiState(ui, workspace.run_places(), intent);
    }
    void operator()(const views::AppIntent& intent) const {
        workspace.run().lesson().FinishStep();
        std::visit([this](const auto& alternative) { Handle(alternative); }, intent);
    }

    [[nodiscard]] const core::UndoStack& undo_stack() const {
        return workspace.run().document().undo_stack();
    }

    // Whoever has chosen an alternative may expect the sandbox to follow it.
    void ReportUnusedRules() const {
        const Run& run = workspace.run();
        if (workspace.place().screen != views::Screen::kRun || !IsFreeRun(run.script().kind) ||
            ui.changed_rules.empty() || run.cluster().options().node.bugs == ui.changed_rules)
            return;
        ui.toast_text = _("This run keeps its rules. To apply your choice, use Change a rule > Use "
                          "in sandbox.")
                            .In(ui.settings.language);
    }

    void Open(const views::OpenScenario& open) const {
        if (core::IsLink(open.path)) {
            // A link on top only looks a page up.
            const Result<Done> opened =
                OpenLink(workspace, ui, open.path,
                         {.is_for_student = !open.is_on_top, .is_on_top = open.is_on_top});
            if (!opened.ok()) ui.toast_text = opened.error().In(ui.settings.language);
        } else if (core::IsProgressFile(open.path)) {
            core::ImportProgress(open.path, workspace, ui);
        } else {
            workspace.Open(open, ui.progress);
        }
    }

    // Shows or hides the title slide, which is not a page of the script. Returns whether that is
    // all that `intent` does.
    [[nodiscard]] bool PassesTitleSlide(const views::WorkspaceIntent& intent) const {
        using Kind = views::PageRequest::Kind;
        bool& shows_title_slide = workspace.place().shows_title_slide;
        if (const auto* const jump = std::get_if<views::GoToSlide>(&intent))
            shows_title_slide = jump->number == 0;
        const auto* const request = std::get_if<views::PageRequest>(&intent);
        if (request == nullptr) return false;
        if (request->kind == Kind::kBack && !workspace.saved_run().narration().can_go_back)
            shows_title_slide = true;
        return request->kind == Kind::kNext && std::exchange(shows_title_slide, false);
    }

    void Handle(views::Confirm /*intent*/) const {
        ui.Close(views::Dialog::kConfirmation);
        // Another question may replace this one while the intent is in use.
        const views::Confirmation answered = ui.DialogState<views::Confirmation>();
        const views::AnyIntent& intent = answered.intent;
        std::visit(Dispatcher{workspace, ui, platform, true}, intent);
    }
    template <class FileIntent>
    void Handle(const FileIntent& intent) const {
        FileWriter{workspace, ui, platform, is_confirmed}.Handle(intent);
    }
    void Handle(const views::CopyFigure& copy) const {
        const Result<Done> copied = platform.save_figure(workspace.run(), ui, copy.request);
        const raft::LocalizedText message =
            copied.ok() ? _("The image was copied.") : copied.error();
        ui.toast_text = message.In(ui.settings.language);
    }
    void Handle(views::ShowExportFolder /*intent*/) const {
        if (platform.show_folder_of) platform.show_folder_of(ui.last_export_path);
    }
    void Handle(views::RecordVideo request) const {
        if (platform.record) platform.record(workspace.saved_run(), ui, request);
    }
    void Handle(views::CopyLink /*intent*/) const {
        ShareLink(workspace, LinkMedium::kClipboard, ui);
    }
    void Handle(views::ShowQrCode /*intent*/) const {
        ShareLink(workspace, LinkMedium::kQrCode, ui);
    }
    void Handle(const views::OpenState& open) const {
        auto script = ScriptOf(core::Link{.embedded_script = open.script_text});
        if (!script.ok()) return workspace.run().document().ReportError(script.error());
        workspace.Open(std::move(script.value()), core::Placement::kOnTop);
        workspace.FinishWork();
        if (open.is_story) return;
        workspace.saved_run().document().FinishScript();
        if (!open.starts_playback) workspace.Apply(views::Pause{});
    }
    void Handle(const views::ActOnDemo& act) const { DemoOf(ui)->Act(act.command); }
};

}  // namespace

void Dispatch(const views::AnyIntent& intent, Workspace& workspace, views::UiState& ui,
              const Platform& platform) {
    workspace.FollowLook(ui.settings);
    std::visit(Dispatcher{workspace, ui, platform}, intent);
}

}  // namespace app::shell

// Writes the files that the user asks for, and asks before a file or work would be lost.
#pragma once

#include <optional>
#include <string>

#include "app/shell/platform.h"

namespace app::shell {

// Carries out the intents that write a file. Each reports its result in a notice or a toast.
struct FileWriter {
    Workspace& workspace;
    views::UiState& ui;
    const Platform& platform;
    bool is_confirmed = false;  // The user has answered a `views::Confirmation` for the intent.

    void Handle(const views::SaveScript& save) const;
    void Handle(views::SaveProgress save) const;
    void Handle(const views::SaveExport& save) const;
    void Handle(const views::SaveExportScript& save) const;
    void Handle(const views::PrintSheet& sheet) const;
    void Handle(views::CancelExport cancel) const;

  private:
    // Returns whether `intent` may write `path` now. If not, a notice says why, or a question is
    // asked. Every path that the user has typed passes here; the others are chosen to be unused.
    // `question` is asked if the file exists, unless it is empty.
    [[nodiscard]] bool MayWrite(const std::string& path, const views::Intent& intent,
                                const raft::MsgId& question) const;
};

// Does the next slice of a running export, if there is one.
void AdvanceExport(Workspace& workspace, views::UiState& ui);
// See `AppState::export_script_path`.
[[nodiscard]] std::string ExportScriptPath(const std::string& stem, views::UiState& ui);

// Returns what the user would lose by quitting now, as a question; nullopt if nothing.
[[nodiscard]] std::optional<views::Confirmation> QuestionBeforeQuit(const Workspace& workspace,
                                                                    const views::UiState& ui);
// Asks that question or, if there is none, sets `Workspace::quit_requested`.
void RequestQuit(Workspace& workspace, views::UiState& ui);

}  // namespace app::shell

// The dialogs. `DrawScreen` draws only the top one, given the size of the screen.
//
// A new dialog needs an enumerator of `Dialog` and a case in render/screen/screen.cpp. Describe it
// as a `Form`, as settings_dialog.cpp does. The web app shows every dialog as HTML unless
// `HasHtmlDialog` in render/state/view.cpp excludes it, and only a form can be shown above a
// screen that has no canvas. Its fields are in a `UiState::DialogState`.
#pragma once

#include <string>
#include <vector>

#include "render/state/form.h"
#include "render/state/html_writer.h"
#include "render/state/view.h"

namespace render::views {

// Draws the dialog for the safety property of its `Evidence`.
void DrawEvidence(const View& view, Vec2 screen);
void DrawJobDialog(const View& view, Vec2 screen);
void DrawBranchList(const View& view, Vec2 screen);
// REQUIRES: `AppState::damaged_file_error` is set.
void DrawDamagedFileDialog(const View& view, Vec2 screen);
// Asks the question of its `Confirmation`.
void DrawConfirmation(const View& view, Vec2 screen);
void DrawBookmarkDialog(const View& view, Vec2 screen);
void DrawOpenDialog(const View& view, Vec2 screen);
void DrawSaveDialog(const View& view, Vec2 screen);
// Adds a button that lets the user choose `path` among folders and the files with `extension`. A
// `path` without that extension stays without it. Does nothing in the web app.
void BrowseButton(Form& form, std::string& path, const std::string& extension);
void DrawBrowseDialog(const View& view, Vec2 screen);
void DrawExportDialog(const View& view, Vec2 screen);  // It pauses playback.
// Opens the export dialog for a figure of the logs, as wide as a page if `is_page_width`, or else
// as a column.
void OpenExportDialogForLogs(const View& view, bool is_page_width);
void DrawQrCodeDialog(const View& view, Vec2 screen);
void DrawPalette(const View& view, Vec2 screen);
void DrawOptionsDialog(const View& view, Vec2 screen);
void DrawSettingsDialog(const View& view, Vec2 screen);
void DrawHelpDialog(const View& view, Vec2 screen);
void DrawLegendDialog(const View& view, Vec2 screen);

// The commands that were run from the palette, oldest first.
struct CommandHistory {
    std::vector<std::string> lines{};
};

// Writes the job dialog for screen readers. An HTML dialog would take the focus from the page.
void WriteJobDialog(const View& view, HtmlWriter& html);

}  // namespace render::views

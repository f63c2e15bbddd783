// Services of the desktop environment. Not available in the web app.
#pragma once

#include <string>

#include "app/os/result.h"

namespace app {

// Returns the locale of the system's interface, such as "zh-CN". Returns "" on Linux, where
// environment variables select it.
[[nodiscard]] std::string DesktopLocale();

// Whether the system has a file manager that `ShowFolderOf` can start.
[[nodiscard]] bool CanShowFolders();
// Opens the folder that contains `file` in the file manager, without waiting for it.
void ShowFolderOf(const std::string& file);

// Whether this system has `CopyImage`. Only Linux does.
[[nodiscard]] bool CanCopyImages();
// Puts a PNG file's bytes on the clipboard, with wl-copy under Wayland and otherwise with xclip.
// Gives up after two seconds. An error names the program. REQUIRES: `CanCopyImages()`.
[[nodiscard]] Result<Done> CopyImage(const std::string& png);

// Closes the console that Windows creates for a program that is started by a double click. A
// console that is shared with a shell stays open. Does nothing on other systems.
void CloseOwnConsole();
// Shows an error on the desktop if the program was started from there, where nobody sees standard
// error. May block until the user dismisses it.
void AlertIfUnseen(const std::string& message);

}  // namespace app

// Services of the desktop environment. Not available in the web app.
#pragma once

#include <string>

namespace app {

// Returns the locale of the system's interface, such as "zh-CN". Returns "" on Linux, where
// environment variables select it.
[[nodiscard]] std::string DesktopLocale();

// Whether the system has a file manager that `ShowFolderOf` can start.
[[nodiscard]] bool CanShowFolders();
// Opens the folder that contains `file` in the file manager, without waiting for it.
void ShowFolderOf(const std::string& file);

// Closes the console that Windows creates for a program that is started by a double click. A
// console that is shared with a shell stays open. Does nothing on other systems.
void CloseOwnConsole();
// Shows an error on the desktop if the program was started from there, where nobody sees standard
// error. May block until the user dismisses it.
void AlertIfUnseen(const std::string& message);

}  // namespace app

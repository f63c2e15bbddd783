// Diagnostic logging in the web build, to the browser's console.

#include <emscripten/console.h>

#include <string>

#include "app/os/terminal.h"

namespace app {

void LogDebug(std::string_view text) {
    emscripten_console_log(std::string(text).c_str());
}

void LogWarning(std::string_view text) {
    emscripten_console_warn(std::string(text).c_str());
}

}  // namespace app

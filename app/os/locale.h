// The language of the system locale.
#pragma once

#include <string>

#include "app/os/desktop.h"
#include "app/os/system.h"
#include "raft/base/i18n.h"

namespace app {

// Returns the language of the first of LC_ALL, LC_MESSAGES and LANG that is set, as POSIX
// specifies, or else the desktop's language. Returns English if there is no translation.
[[nodiscard]] inline raft::Language LanguageOfLocale() {
    std::string locale;
    for (const char* name : {"LC_ALL", "LC_MESSAGES", "LANG"}) {
        if (locale.empty()) locale = Environment(name);
    }
#ifndef __EMSCRIPTEN__  // The page sets LANG.
    if (locale.empty()) locale = DesktopLocale();
#endif
    // "zh" of "zh_CN" or "zh-Hans".
    return raft::LanguageOf(locale.substr(0, 2)).value_or(raft::Language::kEnglish);
}

}  // namespace app

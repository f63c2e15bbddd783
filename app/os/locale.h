// The language of the system locale.
#pragma once

#include <cstdlib>
#include <string_view>

#include "raft/base/i18n.h"

namespace app {

// Returns the language of the first of LC_ALL, LC_MESSAGES and LANG that is set, as POSIX
// specifies. Returns English if none is set or there is no translation.
[[nodiscard]] inline raft::Language LanguageOfLocale() {
    for (const char* name : {"LC_ALL", "LC_MESSAGES", "LANG"}) {
        const char* value = std::getenv(name);  // NOLINT(concurrency-mt-unsafe): never changed.
        if (value == nullptr || *value == '\0') continue;
        const std::string_view code = std::string_view(value).substr(0, 2);  // "zh" of "zh_CN".
        return raft::LanguageOf(code).value_or(raft::Language::kEnglish);
    }
    return raft::Language::kEnglish;
}

}  // namespace app

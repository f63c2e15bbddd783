// Removes the translations from the text of a script.
#pragma once

#include <string>
#include <string_view>

#include "raft/base/i18n.h"

namespace app::core {

// Returns the script `text` with every text and header field in `language` alone, or in English
// where it has no such translation. Comments and spacing stay as they are.
[[nodiscard]] std::string InOneLanguage(std::string_view text, raft::Language language);

}  // namespace app::core

// Notes the texts that an export draws, so that it can say which of them it fails to show.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "raft/base/i18n.h"
#include "render/widgets/theme.h"

namespace render {

class TextLog {
  public:
    void NoteCharacters(std::string_view text);
    // `text` has been cut off, or made too small to read.
    void NoteMisfit(std::string_view text);

    // Returns a warning that names the noted characters which `fonts` lack; empty if there is none.
    [[nodiscard]] raft::LocalizedText MissingCharacters(const UiFonts& fonts) const;
    // Returns that warning, and one for each text that did not fit.
    [[nodiscard]] std::vector<raft::LocalizedText> Warnings(const UiFonts& fonts) const;

  private:
    std::set<std::string, std::less<>> characters_{};  // Without ASCII.
    std::vector<std::string> misfit_starts_{};
};

}  // namespace render

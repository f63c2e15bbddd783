// Finds the key that a shortcut means in the user's keyboard layout, for both front ends.
#pragma once

#include <string_view>

#include "imgui.h"

namespace app::shell {

// `label` is the character of the key in the user's layout, in UTF-8; anything else is ignored.
// `us_key` is the key in the same place of a US keyboard, and is returned if the label means
// nothing here, as in another alphabet.
[[nodiscard]] ImGuiKey KeyInLayout(std::string_view label, ImGuiKey us_key);

}  // namespace app::shell

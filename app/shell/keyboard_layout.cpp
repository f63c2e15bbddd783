// Maps the characters of keys to Dear ImGui's keys.
#include "app/shell/keyboard_layout.h"

namespace app::shell {

ImGuiKey KeyInLayout(std::string_view label, ImGuiKey us_key) {
    if (label.size() != 1) return us_key;
    const char c = label[0];
    if (c >= 'a' && c <= 'z') return static_cast<ImGuiKey>(ImGuiKey_A + (c - 'a'));
    if (c >= 'A' && c <= 'Z') return static_cast<ImGuiKey>(ImGuiKey_A + (c - 'A'));
    if (c >= '0' && c <= '9') return static_cast<ImGuiKey>(ImGuiKey_0 + (c - '0'));
    // A German keyboard has a key for + alone. A French one has - on the key of the digit 6.
    if (c == '+' || c == '=') return ImGuiKey_Equal;
    if (c == '-') return ImGuiKey_Minus;
    if (c == '.') return ImGuiKey_Period;
    // Other punctuation must not act as the letter in its place. It does count as a digit, as on a
    // French keyboard, and as the period, whose US key a remote sends.
    const bool is_letter = us_key >= ImGuiKey_A && us_key <= ImGuiKey_Z;
    return is_letter ? ImGuiKey_Comma : us_key;
}

}  // namespace app::shell

// The Windows API, and conversion to its strings. Internal to app/os.
#pragma once

#include <windows.h>
#include <string>
#include <string_view>

namespace app::native {

// Converts UTF-8 to UTF-16. Invalid bytes become U+FFFD.
inline std::wstring Wide(std::string_view text) {
    std::wstring wide(text.size(), L'\0');
    const int size = static_cast<int>(text.size());
    wide.resize(static_cast<std::size_t>(
        MultiByteToWideChar(CP_UTF8, 0, text.data(), size, wide.data(), size)));
    return wide;
}

}  // namespace app::native

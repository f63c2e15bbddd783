// The environment, the user's folders and the calendar, from the C library.

#include "app/os/system.h"

#include <array>
#include <chrono>
#include <cstdlib>
#include <ctime>

namespace app {

namespace {

// Returns false if the time is out of range.
bool ToCalendar(std::time_t seconds, bool local, std::tm& parts) {
#ifdef _WIN32
    return (local ? localtime_s(&parts, &seconds) : gmtime_s(&parts, &seconds)) == 0;
#else
    return (local ? localtime_r(&seconds, &parts) : gmtime_r(&seconds, &parts)) != nullptr;
#endif
}

// Interprets `parts` as UTC.
std::int64_t FromCalendar(const std::tm& parts) {
    const std::chrono::sys_days date(std::chrono::year(parts.tm_year + 1900) / (parts.tm_mon + 1) /
                                     parts.tm_mday);
    const std::int64_t days = date.time_since_epoch().count();
    return ((days * 24 + parts.tm_hour) * 60 + parts.tm_min) * 60 + parts.tm_sec;
}

// Returns "" if `folder` is unknown.
std::string Below(const std::string& folder, const std::string& rest) {
    return folder.empty() ? "" : folder + rest;
}

}  // namespace

std::string Environment(const char* name) {
    const char* value = std::getenv(name);  // NOLINT(concurrency-mt-unsafe): nothing changes it.
    return value == nullptr ? "" : value;
}

std::string HomeFolder() {
#ifdef _WIN32
    return Environment("USERPROFILE");
#else
    return Environment("HOME");
#endif
}

std::string UserFilePath(UserFolder folder, const std::string& name) {
    const bool is_settings = folder == UserFolder::kSettings;
    const std::string xdg_folder = Environment(is_settings ? "XDG_CONFIG_HOME" : "XDG_STATE_HOME");
    if (!xdg_folder.empty()) return xdg_folder + "/raftarium/" + name;
#if defined(_WIN32)
    return Below(Environment("APPDATA"), "\\Raftarium\\" + name);
#elif defined(__APPLE__)
    return Below(HomeFolder(), "/Library/Application Support/Raftarium/" + name);
#else
    return Below(HomeFolder(),
                 (is_settings ? "/.config/raftarium/" : "/.local/state/raftarium/") + name);
#endif
}

std::string FormatUtc(std::int64_t seconds, const char* format) {
    std::tm parts{};
    if (!ToCalendar(seconds, /*local=*/false, parts)) return "";
    std::array<char, 64> text{};
    return {text.data(), std::strftime(text.data(), text.size(), format, &parts)};
}

std::int64_t ToLocalTime(std::int64_t seconds) {
    std::tm parts{};
    return ToCalendar(seconds, /*local=*/true, parts) ? FromCalendar(parts) : seconds;
}

}  // namespace app

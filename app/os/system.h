// The environment, the user's folders and the calendar. All strings are UTF-8.
#pragma once

#include <cstdint>
#include <string>

namespace app {

// Returns the environment variable, or "" if it is unset.
[[nodiscard]] std::string Environment(const char* name);

// Returns the user's home folder, or "" if it is unknown.
[[nodiscard]] std::string HomeFolder();

enum class UserFolder { kSettings, kState };

// Returns the path of Raftarium's file `name`, or "" if the user has no such folder. The folder,
// which may not exist yet, is:
//
//   Linux    ~/.config/raftarium for settings, ~/.local/state/raftarium for state
//   macOS    ~/Library/Application Support/Raftarium
//   Windows  %APPDATA%\Raftarium
//
// XDG_CONFIG_HOME and XDG_STATE_HOME take precedence on all systems.
[[nodiscard]] std::string UserFilePath(UserFolder folder, const std::string& name);

// ---- Times, in seconds since 1970 ----

// Formats a time as strftime(3) does, by default as "2026-12-23T08:18:29Z". Returns "" if the time
// is out of range. REQUIRES: the result has at most 63 bytes.
[[nodiscard]] std::string FormatUtc(std::int64_t seconds,
                                    const char* format = "%Y-%m-%dT%H:%M:%SZ");
// Adds the offset that the local time zone has at that time.
[[nodiscard]] std::int64_t ToLocalTime(std::int64_t seconds);

}  // namespace app

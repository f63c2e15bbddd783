// The saved-session format: a script whose comment lines hold the rest of the session.
//
//     # raftarium session
//     # work: {...}            only in an autosave: see `WorkRecord`
//     # format: 1
//     # title: A leader crashes
//     # title-zh: 领导者崩溃
//     # names: class
//     # scenario: leader-crash
//     # acted: yes
//     # error: line 9: ...     why the script stopped early; translated like the title
//     seed 7
//     ...                      all branches, then the commands that restore the position
//
//     # branch: main
//     # then: run 2s           a script line not yet executed on that branch
//     # original: #story=...   only in an autosave: the text of the scenario's file
//     # end
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/os/result.h"
#include "raft/course/homework.h"
#include "raft/sim/script/script.h"

namespace app::session {

using raft::course::AnswerRecord;
using raft::course::Homework;

struct LoadedScript;  // Defined in app/session/scripts/scenarios.h.

// The script lines that have not been executed yet on one branch.
struct PendingScript {
    std::string branch_name{};
    raft::sim::Script script{};
};

// The metadata of a saved session, which is stored in its comment lines.
struct SavedSession {
    std::string scenario_source{};  // The scenario or file that it started from; empty: unknown.
    bool user_acted = false;        // The user did something that was not in the scenario.
    raft::LocalizedText script_error{};  // Why the script stopped early; empty if it did not.
    std::vector<PendingScript> pending_scripts{};
    Homework homework{};  // Progress in a lesson. For other scenarios, only the current page.
    std::string original_link{};  // The text that its file had, as a link; may be empty.
    // Its scenario, if that was left at a page and can go on from there. Each pending script is
    // then the end of it, apart from the first line, which may have begun. `ResumeWork` sets it.
    std::optional<raft::sim::Script> narrated_script{};
};

// Parses the metadata of a saved session. Returns nullopt if `text` is not a saved session, and an
// error if it is a damaged one.
[[nodiscard]] Result<std::optional<SavedSession>> ParseSavedSession(std::string_view text);
// Parses the metadata of a saved session, even a truncated one (`pending_scripts` is then empty).
// Returns nullopt if `text` is not a saved session.
[[nodiscard]] std::optional<SavedSession> ParsePartialSession(std::string_view text);

// Like `PendingScript`, but as lines of text.
struct PendingLines {
    std::string branch_name{};
    std::vector<std::string> lines{};
};
// Returns the text of a saved session. `lines` are the commands that rebuild all its branches.
// `source` is written as its scenario; empty for that of `script`.
[[nodiscard]] std::string WriteSession(const LoadedScript& script, bool user_acted,
                                       const std::vector<std::string>& lines,
                                       const std::vector<PendingLines>& pending,
                                       const Homework& homework = {},
                                       const raft::LocalizedText& error = {},
                                       const std::string& source = {});
// Adds `SavedSession::original_link` to `session_text`, a result of `WriteSession`.
void AddOriginalLink(std::string& session_text, const std::string& link);

}  // namespace app::session

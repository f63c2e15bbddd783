// Script commands for time travel, branches and bookmarks. `History::Do` executes them.
#pragma once

#include <cstdint>
#include <string>

#include "raft/base/i18n.h"
#include "raft/sim/types/cluster_event.h"
#include "raft/sim/types/command.h"
#include "raft/sim/types/command_args.h"
#include "raft/sim/types/time.h"

namespace raft::sim {

// `back [N]`, `back role [N]`: goes back to just before the `count`-th previous event of kind
// `unit`.
struct GoBack {
    StepUnit unit = StepUnit::kEvent;
    std::uint32_t count = 1;

    static constexpr CommandKind kKind = CommandKind::kHistory;
    bool operator==(const GoBack&) const = default;
};

// `goto 412.6ms`, `goto start`, `goto end`, `goto "the split vote"`, `goto event 1234`: seeks in
// the history without changing it.
struct GoTo {
    enum class Kind : std::uint8_t {
        kTime,      // After everything due up to and including `at`.
        kStart,     // Just after the setup commands, before anything else has happened.
        kEnd,       // The end of the current branch.
        kBookmark,  // Searches the current branch first; otherwise switches to the one that has it.
        kEvent,     // Just after the step in which `event` happened.
    };

    Kind kind = Kind::kTime;
    Micros at = 0;
    std::string bookmark{};
    EventId event = 0;

    static constexpr CommandKind kKind = CommandKind::kHistory;
    bool operator==(const GoTo&) const = default;
};

// `branch what-if`: starts a new branch here and switches to it. The existing future is kept.
struct MakeBranch {
    std::string name{};

    static constexpr CommandKind kKind = CommandKind::kHistory;
    bool operator==(const MakeBranch&) const = default;
};

// `switch main`: moves to the last visited position on that branch, or else to its end.
struct SwitchBranch {
    std::string name{};

    static constexpr CommandKind kKind = CommandKind::kHistory;
    bool operator==(const SwitchBranch&) const = default;
};

// `rename what-if`: renames the current branch.
struct RenameBranch {
    std::string name{};

    static constexpr CommandKind kKind = CommandKind::kHistory;
    bool operator==(const RenameBranch&) const = default;
};

// `prune what-if`: deletes a branch that has no child branches.
struct PruneBranch {
    std::string name{};

    static constexpr CommandKind kKind = CommandKind::kHistory;
    bool operator==(const PruneBranch&) const = default;
};

// `bookmark "the split vote"`: names the current position.
struct SetBookmark {
    std::string name{};
    LocalizedText title{};  // The title of its panel in a figure; if empty, `name` is used.
    LocalizedText caption{};

    static constexpr CommandKind kKind = CommandKind::kHistory;
    bool operator==(const SetBookmark&) const = default;
};

// `unmark "the split vote"`: deletes a bookmark.
struct RemoveBookmark {
    std::string name{};

    static constexpr CommandKind kKind = CommandKind::kHistory;
    bool operator==(const RemoveBookmark&) const = default;
};

// `undo` and `redo` act on the user's actions, including seeks, but not on time that passed during
// playback.
struct Undo {
    static constexpr CommandKind kKind = CommandKind::kHistory;
    bool operator==(const Undo&) const = default;
};

struct Redo {
    static constexpr CommandKind kKind = CommandKind::kHistory;
    bool operator==(const Redo&) const = default;
};

}  // namespace raft::sim

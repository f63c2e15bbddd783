// Script commands that annotate and configure figures and the window. None affects the run.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/sim/types/command.h"
#include "raft/sim/types/command_args.h"
#include "raft/sim/types/time.h"

namespace raft::sim {

// `note`, `arrow`, `box`, `brace` or `group`: annotates the figure of the next bookmark or the next
// `render`, whichever comes first. In a script with pages, it annotates the next page.
struct Annotation {
    enum class Kind : std::uint8_t { kNote, kArrow, kBox, kBrace, kGroup };
    // From the beginning of `from` to the end of `to`; only an election has a duration.
    struct TimeRange {
        TimeSpec from{};
        TimeSpec to{};

        bool operator==(const TimeRange&) const = default;
    };

    Kind kind = Kind::kNote;
    ScreenTargets targets{};
    // Narrows the servers in `targets` to this time range of a sequence diagram. Not for arrows
    // or groups.
    std::optional<TimeRange> time_range{};
    // The targets of arrows. If empty, the arrows are the messages in flight that `targets`
    // matches.
    ScreenTargets arrow_targets{};
    LocalizedText text{};  // May be empty, except for a note.
    bool is_lost = false;  // An arrow ends in a cross, before it reaches its target.

    [[nodiscard]] bool has_clients() const {
        return !targets.clients.empty() || !arrow_targets.clients.empty();
    }

    static constexpr CommandKind kKind = CommandKind::kLesson;
    bool operator==(const Annotation&) const = default;
};

// The remaining commands apply to all panels of every figure that is rendered after them. In a
// lesson, they apply to the pages after them. `cluster` resets them; see display_settings.h.

// `footnote S2 at 1.5s "TEXT"`: a numbered mark on a sequence diagram, with its text below.
struct Footnote {
    NodeId server{};
    Micros at = 0;
    LocalizedText text{};

    // Not `kLesson`, so that a saved run keeps its footnotes.
    static constexpr CommandKind kKind = CommandKind::kSilentAction;
    static constexpr bool kAllowedOnTrace = true;
    static constexpr bool kAllowedInDrawing = true;
    static constexpr bool kNotAFault = true;
    bool operator==(const Footnote&) const = default;
};

// `name S1 "TEXT"`: the name under which a server is shown.
struct NameServer {
    NodeId server{};
    LocalizedText name{};  // One line, not empty.

    static constexpr CommandKind kKind = CommandKind::kLesson;
    Status Do(Simulation& sim) const;
    // Sets the server's element of `names`, which begins with S1, and extends it as needed.
    void StoreIn(std::vector<LocalizedText>& names) const;
    bool operator==(const NameServer&) const = default;
};

// `hide S4 S5`: leaves something out of the picture, in addition to what is already hidden.
struct Hide {
    enum class What : std::uint8_t {
        kCommands,   // The commands in log entries, leaving their terms.
        kFootnotes,  // All footnotes.
        kNone,       // Cancels all earlier `hide` commands.
    };

    std::optional<What> category{};
    ScreenTargets targets{};  // If `category` is unset: servers or messages.

    static constexpr CommandKind kKind = CommandKind::kLesson;
    bool operator==(const Hide&) const = default;
};

// The RPC fields that a figure can show, in the order of Figures 2 and 13 of the Raft paper. The
// last three are not in the paper; see `AppendEntriesReply`.
enum class RpcField : std::uint8_t {
    kTerm,
    kPrevLogIndex,
    kPrevLogTerm,
    kEntries,
    kLeaderCommit,
    kSuccess,
    kLastLogIndex,
    kLastLogTerm,
    kVoteGranted,
    kLastIncludedIndex,
    kLastIncludedTerm,
    kOffset,
    kDone,
    kMatchIndex,
    kConflictTerm,
    kConflictIndex,
};
// Returns a name such as "prevLogIndex", or null if `field` is out of range.
[[nodiscard]] const char* NameOf(RpcField field);

// `fields prevLogIndex prevLogTerm`: selects the RPC fields that label messages in figures.
struct SelectFields {
    std::vector<RpcField> fields{};  // In display order; empty for `fields none`.

    static constexpr CommandKind kKind = CommandKind::kLesson;
    bool operator==(const SelectFields&) const = default;
};

}  // namespace raft::sim

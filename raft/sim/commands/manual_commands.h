// Script commands for manual control: stepping a server's clock, disk and state machine, editing
// its disk, and injecting messages.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "raft/sim/types/command.h"
#include "raft/sim/types/command_args.h"
#include "raft/sim/types/time.h"

namespace raft::sim {

// `tick S1 12`: advances a running server's clock by `count` ticks. Fails unless the clock option
// is manual.
struct TickServer {
    NodeId server{};
    std::uint32_t count = 1;

    static constexpr CommandKind kKind = CommandKind::kAction;
    Status Do(Simulation& sim) const;
    bool operator==(const TickServer&) const = default;
};

// `timer S1 12ms`: fixes the server's election timeout. nullopt ("random") randomizes it again.
struct SetFixedTimeout {
    NodeId server{};
    std::optional<Micros> timeout{};

    static constexpr CommandKind kKind = CommandKind::kAction;
    static constexpr bool kIsSetting = true;
    Status Do(Simulation& sim) const;
    bool operator==(const SetFixedTimeout&) const = default;
};

// `persist S1`: completes the server's pending disk writes. Fails if there are none.
struct PersistNow {
    NodeId server{};

    static constexpr CommandKind kKind = CommandKind::kAction;
    Status Do(Simulation& sim) const;
    bool operator==(const PersistNow&) const = default;
};

// `apply S1 2`: applies up to `count` committed entries. Fails if there are none to apply.
struct ApplyNow {
    NodeId server{};
    std::uint32_t count = 1;

    static constexpr CommandKind kKind = CommandKind::kAction;
    Status Do(Simulation& sim) const;
    bool operator==(const ApplyNow&) const = default;
};

// `edit S3 term 4 vote S1 log [...]`: overwrites the persistent state of a paused or crashed
// server, which loses its volatile state. Fields that are not set keep their values.
struct Edit {
    NodeId server{};
    std::optional<Term> term{};
    std::optional<std::optional<NodeId>> vote{};  // Outer nullopt: unchanged. Inner: no vote.
    bool has_log = false;
    std::vector<Entry> log{};  // If `has_log`, replaces all entries after the snapshot.

    static constexpr CommandKind kKind = CommandKind::kAction;
    Status Do(Simulation& sim) const;
    bool operator==(const Edit&) const = default;
};

// `inject AppendEntries S3 -> S1 term=2`: puts a forged message on a link, where it waits for
// `deliver`.
struct Inject {
    Message message{};  // The sender need not exist.

    static constexpr CommandKind kKind = CommandKind::kAction;
    Status Do(Simulation& sim) const;
    bool operator==(const Inject& other) const;
};

class TokenReader;

// Parses fields such as "term=4 granted=true" into `message`, whose body must already have the
// right type. Reads to the end of the line or, if `in_braces`, through the closing "}".
void ReadFields(TokenReader& reader, Message& message, bool in_braces);
// Formats the fields that differ from their defaults, such as "transfer=true". The term comes
// first, and each field is preceded by a space.
[[nodiscard]] std::string PrintFields(const Message& message);

}  // namespace raft::sim

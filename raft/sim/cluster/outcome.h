// The result of executing a command, and errors shared by several commands.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "raft/base/i18n.h"
#include "raft/protocol/types.h"

namespace raft::sim {

// Why a command was not executed. A refused command leaves the cluster unchanged.
struct Refusal {
    // `kUnknown`: it names something that does not exist. `kRefused`: the current state forbids it.
    // `kExpect`: an expectation did not hold.
    enum class Code : std::uint8_t { kUnknown, kRefused, kExpect };

    Code code = Code::kRefused;
    LocalizedText error{};  // One sentence.
};

// Returns an error with code `kRefused`.
[[nodiscard]] inline Refusal Refused(LocalizedText why) {
    return {Refusal::Code::kRefused, std::move(why)};
}

// Formats `words`, replacing {server} with the server's name.
[[nodiscard]] LocalizedText About(NodeId server, const MsgId& words);
// Returns a format argument for text that the user can type back in. The text appears in full, up
// to 2,000 bytes.
[[nodiscard]] FormatArg VerbatimArg(std::string_view gap, std::string text);

// ---- Errors of commands that advance time ----

[[nodiscard]] Refusal DurationTooLong();
[[nodiscard]] Refusal TooManySteps(std::uint32_t most);
// The target of a `step` was not reached: the event queue is empty, or a limit was hit.
[[nodiscard]] Refusal NothingDue(bool moved);
[[nodiscard]] Refusal NotReached(std::uint32_t events);

// For `goto` and `unmark`.
[[nodiscard]] Refusal NoBookmark(const std::string& text);

// nullopt on success. Note that an `Outcome` converts to true on failure.
using Outcome = std::optional<Refusal>;

}  // namespace raft::sim

// The result of executing a command, and errors shared by several commands.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "raft/base/i18n.h"
#include "raft/protocol/types.h"

namespace raft::sim {

// Success, or why a command was not executed. A command that fails leaves the cluster unchanged.
class Status {
  public:
    enum class Code : std::uint8_t {
        kOk,
        kUnknown,        // The command names something that does not exist.
        kRefused,        // The current state forbids the command.
        kTooManyEvents,  // It was undone, because it caused too many events at once.
        kExpect,         // An expectation did not hold.
    };

    Status() = default;  // Success.
    Status(Code code, LocalizedText error) : code_(code), error_(std::move(error)) {}
    [[nodiscard]] static Status Ok() { return {}; }

    [[nodiscard]] bool ok() const { return code_ == Code::kOk; }
    [[nodiscard]] Code code() const { return code_; }
    // One sentence for the user; empty if ok().
    [[nodiscard]] const LocalizedText& error() const { return error_; }

  private:
    Code code_ = Code::kOk;
    LocalizedText error_{};
};

// Evaluates a `Status` expression, and returns it from the enclosing function unless it is ok.
#define RAFT_RETURN_IF_ERROR(...)                                                    \
    do {                                                                             \
        if (auto raft_status = (__VA_ARGS__); !raft_status.ok()) return raft_status; \
    } while (false)

[[nodiscard]] inline Status Refused(LocalizedText reason) {
    return {Status::Code::kRefused, std::move(reason)};
}

// Formats `text`, replacing {server} with the server's name.
[[nodiscard]] LocalizedText About(NodeId server, const MsgId& text);
// Returns a format argument for text that the user can type back in. The text appears in full, up
// to 2,000 bytes.
[[nodiscard]] FormatArg VerbatimArg(std::string_view placeholder, std::string text);

// ---- Errors of commands that advance time ----

[[nodiscard]] Status DurationTooLong();
[[nodiscard]] Status TooManySteps(std::uint32_t max_steps);
// The target of a `step` was not reached: the event queue is empty, or a limit was hit.
[[nodiscard]] Status NothingDue(bool has_advanced);
[[nodiscard]] Status NotReached(std::uint32_t event_limit);

// For `goto` and `unmark`.
[[nodiscard]] Status NoBookmark(const std::string& text);

}  // namespace raft::sim

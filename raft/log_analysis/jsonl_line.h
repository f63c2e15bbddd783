// Parser for one line of a JSON trace. docs/tools/json-trace.md specifies the keys.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/log_analysis/jsonl_run.h"

namespace raft::log_analysis {

inline constexpr std::size_t kJsonlLogMax = 10'000;  // The highest index of a log that is checked.
inline constexpr std::size_t kJsonlTextMax = 900;    // In bytes.

enum class JsonlFault : std::uint8_t { kCrash, kRestart, kDisconnect, kConnect, kPartition, kHeal };

struct JsonlSend {
    std::string to{};
    std::optional<Term> term{};
    JsonlMessage message{};  // Without its time, line, servers and term.
};

// The keys of one line; those that it omits are unset or empty. Server 3 has the name "S3".
struct JsonlLine {
    std::optional<Micros> at{};
    std::optional<std::string> test{};
    std::string server{};
    std::string instance{};

    std::optional<Term> term{};
    std::optional<LogEventKind> role{};
    std::optional<std::uint64_t> role_number{};
    std::optional<std::string> vote{};  // Empty for no vote.
    std::optional<std::vector<Entry>> log{};
    std::optional<Index> from{};
    std::optional<Index> snapshot{};
    std::optional<Index> commit{};

    std::optional<Index> restore{};
    std::optional<Index> apply{};
    std::shared_ptr<const Payload> command{};

    std::optional<JsonlSend> send{};
    std::optional<std::uint64_t> receive{};  // See `JsonlMessage::id`.
    std::optional<std::uint64_t> lost{};

    std::optional<JsonlFault> fault{};
    std::optional<std::vector<std::vector<std::string>>> groups{};
    std::string note{};

    std::optional<bool> passed{};  // The verdict.
    std::optional<Property> property{};
    std::string text{};

    // Returns whether any key describes the server's own state or actions.
    [[nodiscard]] bool IsFromServer() const {
        return term || role || role_number || vote || log || snapshot || commit || restore ||
               apply || send;
    }
};

// Returns whether the text appears to be a line of a JSON trace. It may still be invalid. More
// lines qualify `in_trace`, that is, after another such line of the same file.
[[nodiscard]] bool LooksLikeJsonl(std::string_view text, bool in_trace);

// Parses the JSON object in `text`, which may have other text around it. Returns what is wrong with
// it, or empty text on success.
[[nodiscard]] LocalizedText ParseJsonlLine(std::string_view text, JsonlLine& line);

// Returns `text` as one line of valid UTF-8, shortened to about `size` bytes.
[[nodiscard]] std::string PrintableLine(std::string_view text, std::size_t size);

}  // namespace raft::log_analysis
